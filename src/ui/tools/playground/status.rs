//! The status line below the stage.

use super::State;
use crate::cluster::ClientId;
use crate::ui::components::{button, tone_name, view_spans};
use crate::ui::player::{Navigation, Player, ViewId};
use crate::view::inspector::why::Topic;
use crate::view::playground::{PlaygroundStatus, WriteTone};
use crate::view::{Names, TextSpan};
use crate::words::tr;
use yew::prelude::*;

/// The least time for which a sentence stays on screen, in microseconds.
const MIN_DISPLAY_US: u64 = 1_500_000;
/// The same for a commit, if nothing has happened since. A visitor's next action often comes a moment after the commit, and
/// its sentence should not have to wait for one that says nothing new.
const COMMIT_DISPLAY_US: u64 = 8_000_000;

/// The sentence on screen. A newer one waits until it has been there long enough to be read.
#[derive(Default)]
pub struct StatusLine {
    displayed: Option<PlaygroundStatus>,
    age_us: u64,
    latest: PlaygroundStatus,
}

impl StatusLine {
    /// Returns the line of a new cluster. Its first sentence only describes the picture, so the first action replaces it at once.
    pub fn for_new_cluster() -> StatusLine {
        StatusLine {
            age_us: MIN_DISPLAY_US,
            ..StatusLine::default()
        }
    }

    /// Offers the present status. `immediate` skips the wait, for a paused run.
    pub fn set_latest(&mut self, status: PlaygroundStatus, immediate: bool) {
        self.latest = status;
        if self.displayed.is_none() {
            self.displayed = Some(self.latest.clone());
        } else if self.is_outdated() && (immediate || self.is_shown_long_enough()) {
            (self.displayed, self.age_us) = (Some(self.latest.clone()), 0);
        }
    }

    /// Counts wall-clock time. Returns whether a newer sentence is due.
    pub fn advance_timer(&mut self, wall_us: u64) -> bool {
        self.age_us += wall_us;
        self.is_outdated() && self.is_shown_long_enough()
    }

    /// Returns the client that the sentence on screen asks to write again, as long as that advice holds.
    pub fn client_to_retry(&self) -> Option<ClientId> {
        self.displayed
            .as_ref()?
            .retry_client
            .and(self.latest.retry_client)
    }

    fn is_shown_long_enough(&self) -> bool {
        let is_commit = self
            .displayed
            .as_ref()
            .is_some_and(|s| s.tone == WriteTone::Good);
        self.age_us
            >= if is_commit && self.latest.is_steady {
                COMMIT_DISPLAY_US
            } else {
                MIN_DISPLAY_US
            }
    }

    fn is_outdated(&self) -> bool {
        self.displayed.as_ref().map(|s| &s.text) != Some(&self.latest.text)
    }
}

pub fn render_status_line(state: &State, player: &Player) -> Html {
    let (error, status) = (
        player.error_for(ViewId::Stage),
        state.status.displayed.as_ref(),
    );
    let status = status.filter(|_| error.is_none());
    let why = status.map(|s| Navigation::Explain(Some(s.why_topic.unwrap_or(Topic::Leader))));
    html! {
        <div class="pg-status">
            <p>
                <span role="alert" class="pg-error">{error}</span>
                <span role="status" data-testid="status" data-tone={status.map(|s| tone_name(s.tone))}>{status.map(|s| render_markup(&s.text, &player.frame.names))}</span>
                {" "}
                {why.map(|why| button("say-why pg-why", tr!("why.page.ask"), why))}
            </p>
        </div>
    }
}

/// Renders a sentence in which `**` marks emphasis, and brackets a link to the course. Only the catalogue's own words are
/// read for these marks: a value is a [`TextSpan::Code`].
pub fn render_markup(spans: &[TextSpan], names: &Names) -> Html {
    let rendered = spans.iter().map(|span| {
        let TextSpan::Text(text) = span else {
            return view_spans(std::slice::from_ref(span), names);
        };
        let emphasized = |text: &str| -> Html {
            let parts = text.split("**").enumerate();
            let parts = parts.map(|(i, part)| match i % 2 {
                0 => html! { {part.to_owned()} },
                _ => html! { <b>{part.to_owned()}</b> },
            });
            parts.collect()
        };
        let parts = text.split(['[', ']']).enumerate();
        let parts = parts.map(|(i, part)| match i % 2 {
            0 => emphasized(part),
            _ => html! { <a href="#course">{part.to_owned()}</a> },
        });
        parts.collect()
    });
    rendered.collect()
}

//! The status line below the stage.

use super::State;
use crate::cluster::ClientId;
use crate::ui::elements::{button, sentence, tone_name};
use crate::ui::run::{Navigation, Run, ViewId};
use crate::view::inspector::why::Topic;
use crate::view::playground::{PlaygroundStatus, WriteTone};
use crate::view::{Names, TextSpan};
use crate::words::tr;
use yew::prelude::*;

/// The least time for which a sentence stays on screen, in microseconds.
const READING_US: u64 = 1_500_000;
/// The same for a commit, if nothing has happened since. A visitor's next action often comes a moment after the commit, and
/// its sentence should not have to wait for one that says nothing new.
const COMMIT_SHOWN_US: u64 = 8_000_000;

/// The sentence on screen. A newer one waits until it has been there long enough to be read.
#[derive(Default)]
pub struct StatusLine {
    shown: Option<PlaygroundStatus>,
    age_us: u64,
    latest: PlaygroundStatus,
}

impl StatusLine {
    /// Returns the line of a new cluster. Its first sentence only describes the picture, so the first action replaces it at once.
    pub fn of_new_cluster() -> StatusLine {
        StatusLine {
            age_us: READING_US,
            ..StatusLine::default()
        }
    }

    /// Offers the present status. `at_once` skips the wait, for a paused run.
    pub fn offer(&mut self, status: PlaygroundStatus, at_once: bool) {
        self.latest = status;
        if self.shown.is_none() {
            self.shown = Some(self.latest.clone());
        } else if self.is_outdated() && (at_once || self.was_read()) {
            (self.shown, self.age_us) = (Some(self.latest.clone()), 0);
        }
    }

    /// Counts wall-clock time. Returns whether a newer sentence is due.
    pub fn pass(&mut self, wall_us: u64) -> bool {
        self.age_us += wall_us;
        self.is_outdated() && self.was_read()
    }

    /// Returns the client that the sentence on screen asks to write again, as long as that advice holds.
    pub fn retry(&self) -> Option<ClientId> {
        self.shown
            .as_ref()?
            .retry_client
            .and(self.latest.retry_client)
    }

    fn was_read(&self) -> bool {
        let is_commit = self
            .shown
            .as_ref()
            .is_some_and(|it| it.tone == WriteTone::Good);
        self.age_us
            >= if is_commit && self.latest.is_steady {
                COMMIT_SHOWN_US
            } else {
                READING_US
            }
    }

    fn is_outdated(&self) -> bool {
        self.shown.as_ref().map(|it| &it.text) != Some(&self.latest.text)
    }
}

pub fn status_line(state: &State, run: &Run) -> Html {
    let (error, status) = (run.notice_at(ViewId::Stage), state.status.shown.as_ref());
    let status = status.filter(|_| error.is_none());
    let why = status.map(|it| Navigation::Why(Some(it.why_topic.unwrap_or(Topic::Leader))));
    html! {
        <div class="pg-status">
            <p>
                <span role="alert" class="pg-error">{error}</span>
                <span role="status" data-testid="status" data-tone={status.map(|it| tone_name(it.tone))}>{status.map(|it| marked_up(&it.text, &run.frame.names))}</span>
                {" "}
                {why.map(|why| button("say-why pg-why", tr!("why.page.ask"), why))}
            </p>
        </div>
    }
}

/// Renders a sentence in which `**` marks emphasis, and brackets a link to the course. Only the catalogue's own words are
/// read for these marks: a value is a [`TextSpan::Code`].
pub fn marked_up(spans: &[TextSpan], names: &Names) -> Html {
    let rendered = spans.iter().map(|span| {
        let TextSpan::Text(text) = span else {
            return sentence(std::slice::from_ref(span), names);
        };
        let emphasized = |text: &str| -> Html {
            let parts = text.split("**").enumerate();
            let parts = parts.map(|(place, part)| match place % 2 {
                0 => html! { {part.to_owned()} },
                _ => html! { <b>{part.to_owned()}</b> },
            });
            parts.collect()
        };
        let parts = text.split(['[', ']']).enumerate();
        let parts = parts.map(|(place, part)| match place % 2 {
            0 => emphasized(part),
            _ => html! { <a href="#course">{part.to_owned()}</a> },
        });
        parts.collect()
    });
    rendered.collect()
}

//! The playground's status line, which narrates events below the stage (cluster diagram).

use super::State;
use crate::cluster::ClientId;
use crate::ui::components::{button, status_color_class, view_spans};
use crate::ui::player::{Navigation, Player, ViewId};
use crate::view::inspector::why::Topic;
use crate::view::playground::{PlaygroundStatus, WriteTone};
use crate::view::{Names, TextSpan};
use crate::words::tr;
use yew::prelude::*;

/// The minimum time that a status message stays on screen, in microseconds.
const MIN_DISPLAY_US: u64 = 1_500_000;
/// The minimum time that a "write committed" status is shown before the "cluster idle" status replaces it. It is long
/// because users often act right after a commit, and a newly shown idle status would delay the status of that action.
const COMMIT_DISPLAY_US: u64 = 8_000_000;

/// The state of the status line. A newer message waits until the displayed one has been shown long enough to read.
#[derive(Default)]
pub struct StatusLine {
    displayed: Option<PlaygroundStatus>,
    age_us: u64,
    latest: PlaygroundStatus,
}

impl StatusLine {
    /// Returns the status line for a new cluster. Its first message is unimportant, so it has no minimum display time.
    pub fn for_new_cluster() -> StatusLine {
        StatusLine {
            age_us: MIN_DISPLAY_US,
            ..StatusLine::default()
        }
    }

    /// Records the latest status. It replaces the displayed status if that has been shown long enough to read, or if
    /// `immediate` is set.
    pub fn set_latest(&mut self, status: PlaygroundStatus, immediate: bool) {
        self.latest = status;
        if self.displayed.is_none() {
            self.displayed = Some(self.latest.clone());
        } else if self.is_outdated() && (immediate || self.is_shown_long_enough()) {
            (self.displayed, self.age_us) = (Some(self.latest.clone()), 0);
        }
    }

    /// Adds elapsed wall-clock time. Returns whether a newer message is due to be displayed.
    pub fn advance_timer(&mut self, wall_us: u64) -> bool {
        self.age_us += wall_us;
        self.is_outdated() && self.is_shown_long_enough()
    }

    /// Returns the client that should retry its lost write, according to the latest status. The status line can lag
    /// behind the latest status, so this returns `None` until the displayed status suggests a retry too.
    pub fn client_to_retry(&self) -> Option<ClientId> {
        let displayed = self.displayed.as_ref()?;
        displayed.retry_client.and(self.latest.retry_client)
    }

    fn is_shown_long_enough(&self) -> bool {
        let displayed = self.displayed.as_ref();
        let is_commit = displayed.is_some_and(|s| s.tone == WriteTone::Good);
        if is_commit && self.latest.is_steady {
            self.age_us >= COMMIT_DISPLAY_US
        } else {
            self.age_us >= MIN_DISPLAY_US
        }
    }

    fn is_outdated(&self) -> bool {
        self.displayed.as_ref().map(|s| &s.text) != Some(&self.latest.text)
    }
}

pub fn view_status_line(state: &State, player: &Player) -> Html {
    let error = player.error_for_view(ViewId::Stage);
    let status = state.status.displayed.as_ref().filter(|_| error.is_none());
    let why = status.map(|s| Navigation::Explain(Some(s.why_topic.unwrap_or(Topic::Leader))));
    html! {
        <div class="pg-status">
            <p>
                <span role="alert" class="pg-error">{error}</span>
                <span role="status" data-testid="status" data-tone={status.map(|s| status_color_class(s.tone))}>{status.map(|s| view_markup(&s.text, &player.frame.names))}</span>
                {" "}
                {why.map(|why| button("say-why pg-why", tr!("why.page.ask"), why))}
            </p>
        </div>
    }
}

/// Renders text in which `**bold**` is emphasized and `[brackets]` link to the course. Markup is parsed only in
/// [`TextSpan::Text`], so user-entered values, which are [`TextSpan::Code`], are shown verbatim.
pub fn view_markup(spans: &[TextSpan], names: &Names) -> Html {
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

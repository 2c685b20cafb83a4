//! The list of recent events at the bottom of the inspector's selection tab.

use crate::ui::components::{autoscroll_list, view_spans};
use crate::ui::player::Player;
use crate::ui::scheduler::{Memo, Shared, memo};
use quorum_view::{Names, RecentEvent, names};
use quorum_words::tr;
use yew::prelude::*;

/// The number of events rendered during playback, when the user is unlikely to scroll back.
const MAX_EVENTS_WHILE_PLAYING: usize = 14;

/// Renders the most recent events of the simulation run, newest last.
pub(crate) fn view(player: &Player) -> Html {
    memo(RecentEventsProps {
        events: player.side_panel_frame().recent_events.clone(),
        member_names: player.side_panel_frame().names.clone(),
        is_playing: player.playback.is_playing,
    })
}

#[derive(PartialEq)]
struct RecentEventsProps {
    events: Shared<Vec<RecentEvent>>,
    member_names: Shared<Names>,
    is_playing: bool,
}

impl Memo for RecentEventsProps {
    fn view(&self) -> Html {
        let hidden = if self.is_playing {
            self.events.len().saturating_sub(MAX_EVENTS_WHILE_PLAYING)
        } else {
            0
        };
        let events = self.events.iter().skip(hidden).map(|event| {
            // The key lets Yew reuse each row's element when newer events are appended.
            html! {
                <li key={event.trace_index} class={if event.major { "major" } else { "faint" }}>
                    <span class="mono">{names::format_seconds(event.time)}</span>
                    <span>{view_spans(&event.description, &self.member_names)}</span>
                </li>
            }
        });
        let title = tr!("look.happened");
        html! {
            <div class="sect recent">
                <h2>{title}</h2>
                {autoscroll_list("events", title, html! { <ol>{for events}</ol> })}
            </div>
        }
    }
}

//! The timeline: the picture of the run with a lane per member, the buttons that play and step, and the clock.
//!
//! The playhead and the ends of lanes are moved by [`pace`](crate::ui::pace), so nothing of the picture is drawn again
//! while nothing happens.

mod chart;
mod clock;
mod layout;
mod lesson_controls;
mod message;
mod playback_controls;
mod request_marks;
mod state;
mod svg;
#[cfg(test)]
mod tests;

pub use clock::render_clock;
pub use lesson_controls::render_lesson_controls;
pub use message::Message;
pub use playback_controls::render_playback_controls;
pub use state::State;

use crate::sim::SimTime;
use crate::ui::player::Player;
use chart::TimelineChart;
use yew::prelude::*;

/// The picture: who could write, the requests, a lane per member, what happened, the branches.
pub fn view(state: &State, player: &Player) -> Html {
    view_with_slots(state, player, Default::default())
}

/// The same, with something over the lanes, and something right below them that is as wide.
pub fn view_with_slots(state: &State, player: &Player, [overlay, below]: [Html; 2]) -> Html {
    let aria_times = match player.playback.is_playing {
        // While the run plays, a screen reader that heard each change would never stop.
        true => (SimTime::ZERO, state.timeline.window.to()),
        false => (player.scene().position().time, player.scene().end().time),
    };
    html! {
        <TimelineChart timeline={state.timeline.clone()} retried={state.retried.clone()} height={state.height} tooltip={state.tooltip.clone()}
            is_over_request={state.hovered_request.is_some()} selected={state.selected_mark} status={player.status.clone()} outage_summary={state.outage_summary.clone()}
            playhead_text={state.playhead_text.clone()} {aria_times} {overlay} footer={below} />
    }
}

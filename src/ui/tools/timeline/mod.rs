//! The timeline: a chart of the simulation run with a lane per member, undo and redo, and the clock.
//!
//! The [`scheduler`](crate::ui::scheduler) animates the playhead and the ends of the lanes, so the chart doesn't
//! re-render while the cluster is idle.

mod chart;
mod clock;
mod history_controls;
mod layout;
mod message;
mod request_marks;
mod state;
mod svg;
#[cfg(test)]
mod tests;

pub(crate) use clock::view_clock;
pub(crate) use history_controls::view_history_controls;
pub(crate) use message::Message;
pub(crate) use state::State;

use crate::ui::player::Player;
use chart::TimelineChart;
use quorum_sim::SimTime;
use yew::prelude::*;

/// Renders the timeline chart: write outages, requests, a lane per member, event markers and branches.
pub(crate) fn view(state: &State, player: &Player) -> Html {
    // During playback, keep the ARIA values steady, or a screen reader would never stop announcing them.
    let aria_times = if player.playback.is_playing {
        (SimTime::ZERO, state.timeline.window.to())
    } else {
        (player.scene().position().time, player.scene().end().time)
    };
    html! {
        <TimelineChart timeline={state.timeline.clone()} names={player.frame().names.clone()} retried_marks={state.retried_marks.clone()} height={state.height} tooltip={state.tooltip.clone()}
            is_over_request={state.hovered_request.is_some()} selected_mark={state.selected_mark} status_message={player.status.clone()} outage_summary={state.outage_summary.clone()}
            playhead_description={state.playhead_description.clone()} aria_now_and_max={aria_times} />
    }
}

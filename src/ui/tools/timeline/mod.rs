//! The timeline: the picture of the run with a lane per member, the buttons that play and step, and the clock.
//!
//! The playhead and the ends of lanes are moved by [`pace`](crate::ui::pace), so nothing of the picture is drawn again
//! while nothing happens.

mod clock;
mod drawing;
mod message;
mod picture;
mod plan;
mod signs;
mod small;
mod state;
#[cfg(test)]
mod tests;
mod transport;

pub use clock::clock;
pub use message::Message;
pub use small::small;
pub use state::State;
pub use transport::transport;

use crate::sim::SimTime;
use crate::ui::run::Run;
use picture::Picture;
use yew::prelude::*;

/// The picture: who could write, the requests, a lane per member, what happened, the branches.
pub fn view(state: &State, run: &Run) -> Html {
    view_with(state, run, Default::default())
}

/// The same, with something over the lanes, and something right below them that is as wide.
pub fn view_with(state: &State, run: &Run, [over, below]: [Html; 2]) -> Html {
    let place = match run.playback.playing {
        // While the run plays, a screen reader that heard each change would never stop.
        true => (SimTime::ZERO, state.picture.window.to()),
        false => (run.scene().position().time, run.scene().end().time),
    };
    html! {
        <Picture picture={state.picture.clone()} retried={state.retried.clone()} height={state.height} tip={state.tip.clone()}
            points={state.pointed.is_some()} selected={state.selected} status={run.status.clone()} outages={state.outages.clone()}
            playhead={state.playhead.clone()} {place} {over} {below} />
    }
}

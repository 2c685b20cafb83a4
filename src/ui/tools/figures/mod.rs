//! The *States* view and the quorum table. They are SVG, so that an image or a printout is a copy of the screen.

mod measured;
mod quorum_table;
mod shapes;
mod states;

pub(crate) use quorum_table::{view_quorum_buttons, view_quorum_still};
pub(crate) use states::view_states_still;

use crate::ui::browser::initial_element_size;
use crate::ui::components::error_alert;
use crate::ui::player::{Chunk, PlaybackHold, Player, Tool, ViewId};
use measured::Measured;
use quorum_sim::SimTime;
use quorum_timeline::Position;
use quorum_words::tr;
pub(crate) use states::StatesOptions;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    /// Reports the width and height of the figure's place.
    Resized(u32, u32),
    /// Pauses at this many microseconds after a position.
    Seek(Position, u64),
}

#[derive(Default)]
pub(crate) struct State {
    size: Option<(f64, f64)>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Controls;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::Resized(width, height) => self.size = Some((width.into(), height.into())),
            Message::Seek(from, offset_us) => {
                // A scenario's setup is not part of its playback.
                let earliest = player.script.as_ref().map_or(from, |it| it.start.max(from));
                player.seek_position(earliest);
                let time = SimTime(from.time.0 + offset_us);
                if time > earliest.time {
                    player.seek_time(time);
                }
                player.playback.hold = PlaybackHold::None;
            }
        }
    }
}

/// Renders the *States* view in the stage's place.
pub(crate) fn view_states(state: &State, player: &Player, options: StatesOptions) -> Html {
    state.view_measured(player, tr!("states.title"), &|size| {
        states::view(player, size, options)
    })
}

/// Renders the quorum table in the stage's place.
pub(crate) fn view_quorum(state: &State, player: &Player) -> Html {
    state.view_measured(player, tr!("quorum.title"), &|size| {
        view_quorum_still(player, size)
    })
}

impl State {
    fn view_measured(
        &self,
        player: &Player,
        name: &'static str,
        render: &dyn Fn((f64, f64)) -> Html,
    ) -> Html {
        let size = self.size.unwrap_or_else(initial_element_size);
        // The playground's status line shows its errors.
        let error = player
            .error_for_view(ViewId::Stage)
            .filter(|_| player.policy.shows_errors_on_stage);
        html! {
            <Measured {name}>
                <div class="scroller">if size.0 > 0.0 { {render(size)} }</div>
                {error_alert("figure-error", error)}
            </Measured>
        }
    }
}

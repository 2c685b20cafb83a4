//! A lesson's compact playback controls: step back, play/pause, step forward and speed.

use super::message::Message;
use crate::timeline::StepFilter;
use crate::ui::components::{
    STEP_BACK_ICON_PATH, STEP_FORWARD_ICON_PATH, button, play_button, svg_icon_button,
};
use crate::ui::player::{Permission, Player};
use crate::words::{key, tr};
use yew::prelude::*;

pub fn view_lesson_controls(player: &Player) -> Html {
    let play = play_button(player.playback.appears_playing(), Message::TogglePlay);
    if !player.permits(Permission::ControlPlayback) {
        return html! { <div class="small-controls">{play}</div> };
    }
    let (speed, title) = player.speed_label_and_description();
    let step = |forward| Message::Step(StepFilter::Message, forward);
    html! {
        <div class="small-controls">
            {svg_icon_button("btn ghost icon step-message", key!("time.before"), STEP_BACK_ICON_PATH, step(false))}
            {play}
            {svg_icon_button("btn ghost icon step-message", key!("time.next"), STEP_FORWARD_ICON_PATH, step(true))}
            <span class="pace" role="group" aria-label={tr!("play.speed")}>
                {button("btn ghost icon", "−", Message::Slower)}
                <output data-testid="speed" title={title}>{speed}</output>
                {button("btn ghost icon", "+", Message::Faster)}
            </span>
        </div>
    }
}

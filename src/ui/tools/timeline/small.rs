//! The transport of a lesson: a step back, play, a step forward, and the speed.

use super::message::Message;
use crate::timeline::StepFilter;
use crate::ui::elements::{BACK, FORWARD, button, play_button, shape_button};
use crate::ui::run::{Permission, Run};
use crate::words::{key, tr};
use yew::prelude::*;

pub fn small(run: &Run) -> Html {
    let play = play_button(run.playback.seems_to_play(), Message::Play);
    if !run.permits(Permission::Time) {
        return html! { <div class="small-controls">{play}</div> };
    }
    let (speed, told) = run.speed_words();
    let step = |forward| Message::Step(StepFilter::Message, forward);
    html! {
        <div class="small-controls">
            {shape_button("btn ghost icon step-message", key!("time.before"), BACK, step(false))}
            {play}
            {shape_button("btn ghost icon step-message", key!("time.next"), FORWARD, step(true))}
            <span class="pace" role="group" aria-label={tr!("play.speed")}>
                {button("btn ghost icon", "−", Message::Slower)}
                <output data-testid="speed" title={told}>{speed}</output>
                {button("btn ghost icon", "+", Message::Faster)}
            </span>
        </div>
    }
}

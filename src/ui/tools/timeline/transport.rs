//! The buttons beside the picture: play, step, undo, speed.

use super::message::Message;
use super::state::State;
use crate::timeline::StepFilter;
use crate::ui::elements::{BACK, FORWARD, choose, explained, play_button, shape_button, typed};
use crate::ui::pace::{Memo, memo};
use crate::ui::run::{Run, Speed, ask};
use crate::words::{Key, key, tr};
use yew::prelude::*;

/// `sheets`: the buttons that open parts of the page on small screens. `has_lesson`: whether a lesson sets the speed.
pub fn transport(state: &State, run: &Run, sheets: Html, has_lesson: bool) -> Html {
    let playback = &run.playback;
    let speed = (!playback.is_automatic()).then_some(playback.speed);
    html! {
        <div class="controls">
            {memo(Controls {
                playing: run.playback.playing,
                speed,
                real_speed: speed.map_or_else(|| playback.present_label(), |_| playback.label()),
                offers_automatic: !has_lesson,
                step_by: state.step_by,
            })}
            {sheets}
        </div>
    }
}

#[derive(PartialEq)]
struct Controls {
    playing: bool,
    /// The fixed speed; `None` for automatic speed.
    speed: Option<Speed>,
    /// The present speed as a label. It is lower than the chosen one if the machine is too slow.
    real_speed: String,
    offers_automatic: bool,
    step_by: StepFilter,
}

/// What the step buttons can step to, with its name.
const STEPS: [(StepFilter, Key); 6] = [
    (StepFilter::Step, key!("time.by.event")),
    (StepFilter::Message, key!("time.by.message")),
    (StepFilter::Commit, key!("time.by.commit")),
    (StepFilter::Election, key!("time.by.election")),
    (StepFilter::Action, key!("time.by.action")),
    (StepFilter::Violation, key!("time.by.violation")),
];

const UNDO: &str = "M5.5 1 1.5 5l4 4V6.2c3.5 0 5.6 1 7 4.3.3-4-1.9-6.9-7-7z";
const REDO: &str = "M8.5 1l4 4-4 4V6.2c-3.5 0-5.6 1-7 4.3-.3-4 1.9-6.9 7-7z";

impl Memo for Controls {
    fn view(&self) -> Html {
        let by = self.step_by;
        let (before, next) = match by {
            StepFilter::Step => (key!("play.step-back"), key!("play.step")),
            _ => (key!("time.before"), key!("time.next")),
        };
        html! {
            <>
                <div class="buttons">
                    {shape_button("btn icon", key!("time.undo"), UNDO, Message::Undo)}
                    {shape_button("btn icon", key!("time.redo"), REDO, Message::Redo)}
                    {shape_button("btn icon", before, BACK, Message::Step(by, false))}
                    {play_button(self.playing, Message::Play)}
                    {shape_button("btn icon", next, FORWARD, Message::Step(by, true))}
                    {self.step_by()}
                </div>
                {self.speed()}
            </>
        }
    }
}

impl Controls {
    fn step_by(&self) -> Html {
        let choices = STEPS.map(|(landmark, name)| (tr(name), landmark == self.step_by));
        let step_by = |chosen: usize| Message::StepBy(STEPS[chosen].0);
        explained(
            key!("word.step-by"),
            choose(tr!("time.by"), choices, step_by),
        )
    }

    fn speed(&self) -> Html {
        let onchange = ask().reform(|event: Event| {
            typed(&event)
                .parse()
                .map_or(Message::Automatic, Message::Speed)
        });
        let fixed = (0..=Speed::FASTEST).map(Speed::at).map(|speed| {
            // An option that the user has once chosen ignores its attribute, so the key replaces it.
            let (step, selected) = (speed.step().to_string(), Some(speed) == self.speed);
            html! { <option key={format!("{step}{selected}")} value={step.clone()} {selected}>{speed.words()}</option> }
        });
        html! {
            <div class="speed">
                <label for="speed">{tr!("play.speed")}</label>
                <select id="speed" aria-label={tr!("play.speed")} {onchange}>
                    if self.offers_automatic {
                        <option key={self.speed.is_none().to_string()} value="auto" selected={self.speed.is_none()}>{tr!("playground.auto")}</option>
                    }
                    {for fixed}
                </select>
                <output for="speed" data-testid="speed">{self.real_speed.clone()}</output>
            </div>
        }
    }
}

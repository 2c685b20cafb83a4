//! The playback controls next to the timeline: undo, redo, step, play/pause, step filter and speed.

use super::message::Message;
use super::state::State;
use crate::timeline::StepFilter;
use crate::ui::components::{
    STEP_BACK_ICON_PATH, STEP_FORWARD_ICON_PATH, dropdown, input_value, play_button,
    svg_icon_button, with_glossary_tooltip,
};
use crate::ui::player::{Player, Speed, dispatcher};
use crate::ui::scheduler::{Memo, memo};
use crate::words::{Key, key, tr};
use yew::prelude::*;

/// Renders the playback controls and appends `panel_buttons`, the buttons that open panels on small screens. If
/// `has_lesson` is set, the speed menu has no automatic option, since the lesson sets the speed.
pub fn view_playback_controls(
    state: &State,
    player: &Player,
    panel_buttons: Html,
    has_lesson: bool,
) -> Html {
    let playback = &player.playback;
    let speed = (!playback.is_auto_speed()).then_some(playback.speed);
    html! {
        <div class="controls">
            {memo(ControlsProps {
                is_playing: player.playback.is_playing,
                fixed_speed: speed,
                actual_speed_label: speed.map_or_else(|| playback.speed_label(), |_| playback.actual_speed_label()),
                offers_auto_speed: !has_lesson,
                step_filter: state.step_filter,
            })}
            {panel_buttons}
        </div>
    }
}

#[derive(PartialEq)]
struct ControlsProps {
    is_playing: bool,
    /// The playback speed that the user selected, or `None` if the speed adapts automatically.
    fixed_speed: Option<Speed>,
    /// The label of the actual playback speed, which is below the selected speed if the computer can't keep up.
    actual_speed_label: String,
    offers_auto_speed: bool,
    step_filter: StepFilter,
}

/// The options of the step filter dropdown, with the message catalogue keys of their labels.
const STEP_FILTERS: [(StepFilter, Key); 6] = [
    (StepFilter::Step, key!("time.by.event")),
    (StepFilter::Message, key!("time.by.message")),
    (StepFilter::Commit, key!("time.by.commit")),
    (StepFilter::Election, key!("time.by.election")),
    (StepFilter::Action, key!("time.by.action")),
    (StepFilter::Violation, key!("time.by.violation")),
];

const UNDO_ICON: &str = "M5.5 1 1.5 5l4 4V6.2c3.5 0 5.6 1 7 4.3.3-4-1.9-6.9-7-7z";
const REDO_ICON: &str = "M8.5 1l4 4-4 4V6.2c-3.5 0-5.6 1-7 4.3-.3-4 1.9-6.9 7-7z";

impl Memo for ControlsProps {
    fn view(&self) -> Html {
        let by = self.step_filter;
        let (before, next) = match by {
            StepFilter::Step => (key!("play.step-back"), key!("play.step")),
            _ => (key!("time.before"), key!("time.next")),
        };
        html! {
            <>
                <div class="buttons">
                    {svg_icon_button("btn icon", key!("time.undo"), UNDO_ICON, Message::Undo)}
                    {svg_icon_button("btn icon", key!("time.redo"), REDO_ICON, Message::Redo)}
                    {svg_icon_button("btn icon", before, STEP_BACK_ICON_PATH, Message::Step(by, false))}
                    {play_button(self.is_playing, Message::TogglePlay)}
                    {svg_icon_button("btn icon", next, STEP_FORWARD_ICON_PATH, Message::Step(by, true))}
                    {self.view_step_filter()}
                </div>
                {self.view_speed_select()}
            </>
        }
    }
}

impl ControlsProps {
    fn view_step_filter(&self) -> Html {
        let choices = STEP_FILTERS.map(|(filter, name)| (tr(name), filter == self.step_filter));
        let step_by = |chosen: usize| Message::SetStepFilter(STEP_FILTERS[chosen].0);
        let select = dropdown(tr!("time.by"), choices, step_by);
        with_glossary_tooltip(key!("word.step-by"), select)
    }

    fn view_speed_select(&self) -> Html {
        let onchange = dispatcher().reform(|event: Event| {
            let step = input_value(&event).parse();
            step.map_or(Message::EnableAutoSpeed, Message::SetSpeed)
        });
        let fixed = (0..=Speed::MAX_INDEX).map(Speed::from_index).map(|speed| {
            // After the user picks an option, the browser ignores `selected`. A new key makes Yew recreate the option.
            let (step, selected) = (speed.index().to_string(), Some(speed) == self.fixed_speed);
            html! { <option key={format!("{step}{selected}")} value={step.clone()} {selected}>{speed.long_label()}</option> }
        });
        html! {
            <div class="speed">
                <label for="speed">{tr!("play.speed")}</label>
                <select id="speed" aria-label={tr!("play.speed")} {onchange}>
                    if self.offers_auto_speed {
                        <option key={self.fixed_speed.is_none().to_string()} value="auto" selected={self.fixed_speed.is_none()}>{tr!("playground.auto")}</option>
                    }
                    {for fixed}
                </select>
                <output for="speed" data-testid="speed">{self.actual_speed_label.clone()}</output>
            </div>
        }
    }
}

//! The controls that the workbench adds to the playback bar: undo, redo and the step filter.

use super::message::Message;
use super::state::State;
use crate::ui::components::{dropdown, svg_icon_button, with_glossary_tooltip};
use crate::ui::scheduler::{Memo, memo};
use quorum_timeline::StepFilter;
use quorum_words::{Key, key, tr};
use yew::prelude::*;

/// The options of the step filter dropdown, with the message catalogue keys of their labels.
const STEP_FILTERS: [(Option<StepFilter>, Key); 7] = [
    (None, key!("time.by.sentence")),
    (Some(StepFilter::Step), key!("time.by.event")),
    (Some(StepFilter::Message), key!("time.by.message")),
    (Some(StepFilter::Commit), key!("time.by.commit")),
    (Some(StepFilter::Election), key!("time.by.election")),
    (Some(StepFilter::Action), key!("time.by.action")),
    (Some(StepFilter::Violation), key!("time.by.violation")),
];

const UNDO_ICON: &str = "M5.5 1 1.5 5l4 4V6.2c3.5 0 5.6 1 7 4.3.3-4-1.9-6.9-7-7z";
const REDO_ICON: &str = "M8.5 1l4 4-4 4V6.2c-3.5 0-5.6 1-7 4.3-.3-4 1.9-6.9 7-7z";

pub(crate) fn view_history_controls(state: &State) -> Html {
    memo(HistoryControlsProps(state.step_filter))
}

#[derive(PartialEq)]
struct HistoryControlsProps(Option<StepFilter>);

impl Memo for HistoryControlsProps {
    fn view(&self) -> Html {
        let choices = STEP_FILTERS.map(|(filter, name)| (tr(name), filter == self.0));
        let step_by = |chosen: usize| Message::SetStepFilter(STEP_FILTERS[chosen].0);
        html! {
            <div class="history-controls">
                {svg_icon_button("btn icon", key!("time.undo"), UNDO_ICON, Message::Undo)}
                {svg_icon_button("btn icon", key!("time.redo"), REDO_ICON, Message::Redo)}
                <span aria-hidden="true">{tr!("time.by")}</span>
                {with_glossary_tooltip(key!("word.step-by"), dropdown(tr!("time.by"), choices, step_by))}
            </div>
        }
    }
}

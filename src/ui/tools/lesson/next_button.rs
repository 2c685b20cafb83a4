//! The lesson's *Next* button, and the scrolling of the lesson text. If a quiz question's choices are out of view, the
//! button scrolls to them. If the cluster diagram is laid out above the text, it shrinks so that the question fits.

use super::{Message, feedback};
use crate::ui::browser::{
    InViewObserver, SizeObserver, query_selector, reveal_in_container, scroll_range_into_view,
    window_size,
};
use crate::ui::player::dispatcher;
use quorum_lessons::StepPhase;
use quorum_words::tr;
use std::cell::Cell;
use yew::prelude::*;

const TEXT_SELECTOR: &str = ".lesson-text";
const LAST_CHOICE_SELECTOR: &str = ".choice:last-child";
/// The space left above a quiz question that is scrolled into view.
const QUESTION_MARGIN_PX: f64 = 8.0;

#[derive(Properties, PartialEq)]
pub(crate) struct NextButtonProps {
    /// The button's label, used unless a quiz question's choices are out of view.
    pub label: String,
    /// Whether the button is styled as the primary action.
    pub is_primary: bool,
    /// Whether the button lets the student retry the step, because their answer broke a Raft rule.
    pub is_retry: bool,
    /// Whether the button starts the step's script.
    pub plays_script: bool,
    /// The lesson's name and step number, as one string. A new value causes the cluster diagram above the lesson text
    /// to be resized.
    pub step_id: String,
    pub phase: StepPhase,
}

impl NextButtonProps {
    /// Returns whether a quiz question is waiting for an answer.
    fn is_asking(&self) -> bool {
        self.phase == StepPhase::Asking
    }
}

pub(crate) enum ButtonMessage {
    Pressed,
    /// Reports whether the quiz question's last choice is in view.
    ChoicesVisible(bool),
    /// Reports that the lesson's width changed.
    LessonResized,
}

#[derive(Default)]
pub(crate) struct NextButton {
    /// The lesson name and step number for which the diagram above the lesson text was last resized.
    last_step_id: String,
    has_hidden_choices: bool,
    in_view_observer: Option<InViewObserver>,
    size_observer: Option<SizeObserver>,
}

impl Component for NextButton {
    type Message = ButtonMessage;
    type Properties = NextButtonProps;

    fn create(_: &Context<Self>) -> Self {
        NextButton::default()
    }

    fn update(&mut self, ctx: &Context<Self>, message: ButtonMessage) -> bool {
        match message {
            ButtonMessage::ChoicesVisible(is_visible) => self.has_hidden_choices = !is_visible,
            ButtonMessage::LessonResized => {
                if ctx.props().is_asking() {
                    shrink_diagram_for_quiz(true);
                }
                scroll_lesson_text("#lesson-next");
                return false;
            }
            ButtonMessage::Pressed if ctx.props().is_asking() && self.has_hidden_choices => {
                reveal_in_container(LAST_CHOICE_SELECTOR, TEXT_SELECTOR)
            }
            ButtonMessage::Pressed if ctx.props().phase.is_playing() => {
                dispatcher().emit(Message::SkipPlayback)
            }
            ButtonMessage::Pressed => dispatcher().emit(Message::Next),
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let (props, link) = (ctx.props(), ctx.link());
        if let Some(lesson) = query_selector(".lesson > main").filter(|_| first) {
            let (link, last_width) = (link.clone(), Cell::new(0.0));
            // Ignore height changes: a phone's toolbars appear and disappear while the user scrolls.
            let notify = move |width, _| {
                if last_width.replace(width) != width {
                    link.send_message(ButtonMessage::LessonResized);
                }
            };
            self.size_observer = Some(SizeObserver::new(lesson, notify));
        }
        if self.last_step_id != props.step_id {
            self.last_step_id.clone_from(&props.step_id);
            shrink_diagram_for_quiz(props.is_asking());
            self.in_view_observer = None;
        }
        if props.is_asking() != self.in_view_observer.is_some() {
            let link = link.clone();
            let notify = move |visible| link.send_message(ButtonMessage::ChoicesVisible(visible));
            let elements = query_selector(LAST_CHOICE_SELECTOR).zip(query_selector(TEXT_SELECTOR));
            self.in_view_observer = elements
                .filter(|_| props.is_asking())
                .map(|(last, text)| InViewObserver::new(&last, &text, notify));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let (name, path) = if props.is_asking() && self.has_hidden_choices {
            (tr!("lesson.answers"), "M8 3v10M4 9l4 4 4-4")
        } else if props.is_retry {
            (&props.label[..], "M3 6h6.5a3.5 3.5 0 0 1 0 7H6M6 3L3 6l3 3")
        } else {
            (&props.label[..], "M3 8h10M9 4l4 4-4 4")
        };
        // The first click of a double click has opened this question, task or summary.
        let needs_own_click = matches!(
            props.phase,
            StepPhase::Asking | StepPhase::Solving | StepPhase::Finished
        );
        let onclick = ctx.link().batch_callback(move |event: MouseEvent| {
            (event.detail() < 2 || !needs_own_click).then_some(ButtonMessage::Pressed)
        });
        html! {
            <button type="button" class={classes!("btn", "big", "forward", props.is_primary.then_some("primary"))} id="lesson-next"
                data-press="next" data-plays={props.phase.is_playing().to_string()} {onclick}>
                if props.plays_script { <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" class="arrow filled"><path d="M4 3v10l9-5z" /></svg> }
                <span>{name.to_owned()}</span>
                if !props.plays_script { {view_arrow(path)} }
            </button>
        }
    }
}

pub(super) fn view_arrow(path: &'static str) -> Html {
    html! {
        <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" class="arrow"><path d={path} /></svg>
    }
}

/// Shrinks a diagram above the lesson text so that a quiz question fits, within the limits of the style sheet. The
/// height then stays fixed for the lesson step, even if the text changes.
fn shrink_diagram_for_quiz(is_asking: bool) {
    let Some(lesson) = query_selector(".lesson > main") else {
        return;
    };
    // Without an inline style, the style sheet determines the diagram's height.
    let _ = lesson.remove_attribute("style");
    let elements = query_selector(".lesson-picture").zip(query_selector(TEXT_SELECTOR));
    if let Some((diagram, text)) = elements.filter(|_| is_asking) {
        let overflow = text.scroll_height() - text.client_height();
        let (left, height) = (diagram.client_height() - overflow, window_size().1.max(1));
        let _ = lesson.set_attribute("style", &format!("--picture:calc(100cqh*{left}/{height})"));
    }
}

/// Scrolls the lesson text after a focus change; `focused` is the CSS selector of the newly focused element. If a quiz
/// question has been answered, shows the question and its feedback, preferring the feedback if both don't fit.
/// Until there is feedback, keeps the chosen answer in view. Otherwise scrolls to the start of the text.
pub(crate) fn scroll_lesson_text(focused: &str) {
    if !["#lesson-question", "#lesson-words", "#lesson-next"].contains(&focused) {
        return;
    }
    let Some(text) = query_selector(TEXT_SELECTOR) else {
        return;
    };
    let rect = |selector| query_selector(selector).map(|found| found.get_bounding_client_rect());
    let (top, bottom) = (text.get_bounding_client_rect().top(), text.client_height());
    let question_and_feedback = rect(".lesson-question").zip(rect(".choice-reply"));
    let from = f64::from(text.scroll_top()) - top;
    let scroll_for = |edge: f64| edge + from - f64::from(bottom);
    let chosen = rect(".choice.chosen").map_or(0.0, |it| scroll_for(it.bottom()));
    let down = question_and_feedback.map_or(chosen, |(question, feedback_rect)| {
        // The outcome of a decision or the right answer may be below the feedback, and must not push it out of view.
        let outcome = rect(".consequence")
            .or_else(|| rect(".choice[data-right=true]"))
            .map(|rect| {
                scroll_for(rect.bottom() + QUESTION_MARGIN_PX).min(feedback_rect.top() + from)
            });
        let min_scroll = scroll_for(feedback_rect.bottom()).max(outcome.unwrap_or(0.0));
        // If the feedback is taller than the text area, show its start.
        let min_scroll = min_scroll.min(feedback_rect.top() + from);
        min_scroll.max(question.top() + from - QUESTION_MARGIN_PX)
    });
    text.set_scroll_top(down.ceil() as i32);
    feedback::scroll_into_view();
    // The table row that the text mentions may be out of view.
    scroll_table_to_row(".stored [data-spoken=true]", ".lesson-table");
    scroll_table_to_row(".cell.asked", ".scroller");
}

/// Scrolls a table by the minimum needed to bring a row into view. Both arguments are CSS selectors.
fn scroll_table_to_row(row: &str, table: &str) {
    let row = query_selector(row);
    let table = row.as_ref().and_then(|row| row.closest(table).ok()?);
    if let (Some(row), Some(table)) = (row, table) {
        let inner = row.get_bounding_client_rect();
        let outer = table.get_bounding_client_rect();
        let top = (inner.top() - outer.top()) as i32 + table.scroll_top();
        scroll_range_into_view(&table, top, inner.height() as i32 + 2);
    }
}

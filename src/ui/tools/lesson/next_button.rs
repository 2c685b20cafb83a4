//! The button that leads forward. While answers to a question are below the edge of the text, it leads to them; and where
//! the picture is above the text, they get the room that it can spare.

use super::{Message, feedback};
use crate::lessons::StepPhase;
use crate::ui::browser::{
    InViewObserver, SizeObserver, query_selector, scroll_range_into_view, scroll_to, window_size,
};
use crate::ui::player::dispatcher;
use crate::words::tr;
use std::cell::Cell;
use yew::prelude::*;

/// The text, and the last answer in it.
const TEXT_SELECTOR: &str = ".lesson-text";
const LAST_CHOICE: &str = ".choice:last-child";
/// The space above a question to which the text is scrolled, in pixels.
const SCROLL_MARGIN_PX: f64 = 8.0;

#[derive(Properties, PartialEq)]
pub struct NextButtonProps {
    /// What the button says while no answer is below the edge.
    pub label: String,
    /// Whether it is the thing to do.
    pub is_primary: bool,
    /// Whether it leads back to a decision.
    pub is_retry: bool,
    /// The lesson and its step.
    pub step_id: String,
    pub phase: StepPhase,
}

impl NextButtonProps {
    /// Whether a question is open.
    fn is_asking(&self) -> bool {
        self.phase == StepPhase::Asking
    }
}

pub enum ButtonMessage {
    Pressed,
    /// Whether the last answer is in sight.
    ChoicesVisible(bool),
    /// The lesson has another width.
    Resized,
}

pub struct NextButton {
    /// The place for which the picture has its height.
    step_id: String,
    has_hidden_choices: bool,
    choices_observer: Option<InViewObserver>,
    size_observer: Option<SizeObserver>,
}

impl Component for NextButton {
    type Message = ButtonMessage;
    type Properties = NextButtonProps;

    fn create(_: &Context<Self>) -> Self {
        NextButton {
            step_id: String::new(),
            has_hidden_choices: false,
            choices_observer: None,
            size_observer: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: ButtonMessage) -> bool {
        match event {
            ButtonMessage::ChoicesVisible(is_visible) => self.has_hidden_choices = !is_visible,
            ButtonMessage::Resized => {
                if ctx.props().is_asking() {
                    fit_diagram_height(true);
                }
                scroll_after_focus("#lesson-next");
                return false;
            }
            ButtonMessage::Pressed if ctx.props().is_asking() && self.has_hidden_choices => {
                scroll_to(LAST_CHOICE, TEXT_SELECTOR)
            }
            ButtonMessage::Pressed if ctx.props().phase.is_playing() => {
                dispatcher().emit(Message::Skip)
            }
            ButtonMessage::Pressed => dispatcher().emit(Message::Next),
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let (props, link) = (ctx.props(), ctx.link());
        if let Some(lesson) = query_selector(".lesson > main").filter(|_| first) {
            let (link, last_width) = (link.clone(), Cell::new(0.0));
            // The toolbars of a phone come and go while somebody scrolls, which changes only the height.
            let notify = move |width, _| {
                if last_width.replace(width) != width {
                    link.send_message(ButtonMessage::Resized);
                }
            };
            self.size_observer = Some(SizeObserver::new(lesson, notify));
        }
        if self.step_id != props.step_id {
            self.step_id.clone_from(&props.step_id);
            fit_diagram_height(props.is_asking());
            self.choices_observer = None;
        }
        if props.is_asking() != self.choices_observer.is_some() {
            let link = link.clone();
            let notify =
                move |is_visible| link.send_message(ButtonMessage::ChoicesVisible(is_visible));
            let answers = query_selector(LAST_CHOICE)
                .zip(query_selector(TEXT_SELECTOR))
                .filter(|_| props.is_asking());
            self.choices_observer =
                answers.map(|(last, text)| InViewObserver::new(&last, &text, notify));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let (name, path) = match props.is_asking() && self.has_hidden_choices {
            true => (tr!("lesson.answers"), "M8 3v10M4 9l4 4 4-4"),
            false if props.is_retry => {
                (&props.label[..], "M3 6h6.5a3.5 3.5 0 0 1 0 7H6M6 3L3 6l3 3")
            }
            false => (&props.label[..], "M3 8h10M9 4l4 4-4 4"),
        };
        let onclick = ctx.link().callback(|_| ButtonMessage::Pressed);
        html! {
            <button type="button" class={classes!("btn", "big", "forward", props.is_primary.then_some("primary"))} id="lesson-next"
                data-press="next" data-plays={props.phase.is_playing().to_string()} {onclick}><span>{name.to_owned()}</span>{view_arrow(path)}</button>
        }
    }
}

pub(super) fn view_arrow(path: &'static str) -> Html {
    html! {
        <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" class="arrow"><path d={path} /></svg>
    }
}

/// Chooses the height of a picture that is above the text: what the text of a question leaves of it, within the limits of
/// the style sheet. A step keeps that height, whatever its text says later.
fn fit_diagram_height(is_asking: bool) {
    let Some(lesson) = query_selector(".lesson > main") else {
        return;
    };
    // Without it, the style sheet says how high the picture is.
    let _ = lesson.remove_attribute("style");
    let diagram = query_selector(".lesson-picture")
        .zip(query_selector(TEXT_SELECTOR))
        .filter(|_| is_asking);
    if let Some((diagram, text)) = diagram {
        let overflow = text.scroll_height() - text.client_height();
        let (left, height) = (diagram.client_height() - overflow, window_size().1.max(1));
        let _ = lesson.set_attribute("style", &format!("--picture:calc(100cqh*{left}/{height})"));
    }
}

/// Scrolls the text of the lesson when a new place has got the focus: to its top, or to a question with the reply below it.
/// The question stands at the top then, unless the reply needs more room.
pub fn scroll_after_focus(focused: &str) {
    if !["#lesson-question", "#lesson-words", "#lesson-next"].contains(&focused) {
        return;
    }
    let Some(text) = query_selector(TEXT_SELECTOR) else {
        return;
    };
    let rect = |selector| query_selector(selector).map(|found| found.get_bounding_client_rect());
    let (top, bottom) = (text.get_bounding_client_rect().top(), text.client_height());
    let replied = rect(".lesson-question").zip(rect(".choice-reply"));
    let down = replied.map_or(0.0, |(question, reply)| {
        let from = f64::from(text.scroll_top()) - top;
        let shows = |edge: f64| edge + from - f64::from(bottom);
        // What has come of a decision stands below the reply, and must not push that out.
        let outcome = rect(".consequence")
            .map(|rect| shows(rect.bottom() + SCROLL_MARGIN_PX).min(reply.top() + from));
        let least = shows(reply.bottom()).max(outcome.unwrap_or(0.0));
        // A reply that is higher than the text area shows its beginning.
        let least = least.min(reply.top() + from);
        least.max(question.top() + from - SCROLL_MARGIN_PX)
    });
    text.set_scroll_top(down.ceil() as i32);
    feedback::scroll_into_view();
    // What the words speak of may be further down in a table.
    scroll_to_row(".stored [data-spoken=true]", ".lesson-table");
    scroll_to_row(".cell.asked", ".scroller");
}

/// Scrolls a table, as little as needed, until this row of it is in sight.
fn scroll_to_row(row: &str, table: &str) {
    let row = query_selector(row);
    let table = row.as_ref().and_then(|row| row.closest(table).ok()?);
    if let (Some(row), Some(table)) = (row, table) {
        let (inner, outer) = (
            row.get_bounding_client_rect(),
            table.get_bounding_client_rect(),
        );
        let top = (inner.top() - outer.top()) as i32 + table.scroll_top();
        scroll_range_into_view(&table, top, inner.height() as i32 + 2);
    }
}

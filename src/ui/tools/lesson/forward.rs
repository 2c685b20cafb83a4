//! The button that leads forward. While answers to a question are below the edge of the text, it leads to them; and where
//! the picture is above the text, they get the room that it can spare.

use super::{Message, feedback};
use crate::lessons::StepPhase;
use crate::ui::browser::{ScrollWatch, SizeWatch, find, reveal, scroll_to, window_size};
use crate::ui::run::ask;
use crate::words::tr;
use std::cell::Cell;
use yew::prelude::*;

/// The text, and the last answer in it.
const TEXT: &str = ".lesson-text";
const LAST: &str = ".choice:last-child";
/// The space above a question to which the text is scrolled, in pixels.
const ROOM: f64 = 8.0;

#[derive(Properties, PartialEq)]
pub struct ForwardProps {
    /// What the button says while no answer is below the edge.
    pub name: String,
    /// Whether it is the thing to do.
    pub leads: bool,
    /// Whether it leads back to a decision.
    pub returns: bool,
    /// The lesson and its step.
    pub place: String,
    pub phase: StepPhase,
}

impl ForwardProps {
    /// Whether a question is open.
    fn asks(&self) -> bool {
        self.phase == StepPhase::Asking
    }
}

pub enum ForwardMessage {
    Pressed,
    /// Whether the last answer is in sight.
    Seen(bool),
    /// The lesson has another width.
    Resized,
}

pub struct Forward {
    /// The place for which the picture has its height.
    place: String,
    is_below: bool,
    answers: Option<ScrollWatch>,
    size: Option<SizeWatch>,
}

impl Component for Forward {
    type Message = ForwardMessage;
    type Properties = ForwardProps;

    fn create(_: &Context<Self>) -> Self {
        Forward {
            place: String::new(),
            is_below: false,
            answers: None,
            size: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: ForwardMessage) -> bool {
        match event {
            ForwardMessage::Seen(is_seen) => self.is_below = !is_seen,
            ForwardMessage::Resized => {
                if ctx.props().asks() {
                    share_room(true);
                }
                settle("#lesson-next");
                return false;
            }
            ForwardMessage::Pressed if ctx.props().asks() && self.is_below => scroll_to(LAST, TEXT),
            ForwardMessage::Pressed if ctx.props().phase.is_playing() => ask().emit(Message::Skip),
            ForwardMessage::Pressed => ask().emit(Message::Next),
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let (props, link) = (ctx.props(), ctx.link());
        if let Some(lesson) = find(".lesson > main").filter(|_| first) {
            let (link, known) = (link.clone(), Cell::new(0.0));
            // The toolbars of a phone come and go while somebody scrolls, which changes only the height.
            let tell = move |width, _| {
                if known.replace(width) != width {
                    link.send_message(ForwardMessage::Resized);
                }
            };
            self.size = Some(SizeWatch::new(lesson, tell));
        }
        if self.place != props.place {
            self.place.clone_from(&props.place);
            share_room(props.asks());
            self.answers = None;
        }
        if props.asks() != self.answers.is_some() {
            let link = link.clone();
            let tell = move |is_seen| link.send_message(ForwardMessage::Seen(is_seen));
            let answers = find(LAST).zip(find(TEXT)).filter(|_| props.asks());
            self.answers = answers.map(|(last, text)| ScrollWatch::new(&last, &text, tell));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let (name, way) = match props.asks() && self.is_below {
            true => (tr!("lesson.answers"), "M8 3v10M4 9l4 4 4-4"),
            false if props.returns => (&props.name[..], "M3 6h6.5a3.5 3.5 0 0 1 0 7H6M6 3L3 6l3 3"),
            false => (&props.name[..], "M3 8h10M9 4l4 4-4 4"),
        };
        let onclick = ctx.link().callback(|_| ForwardMessage::Pressed);
        html! {
            <button type="button" class={classes!("btn", "big", "forward", props.leads.then_some("primary"))} id="lesson-next"
                data-press="next" data-plays={props.phase.is_playing().to_string()} {onclick}><span>{name.to_owned()}</span>{arrow(way)}</button>
        }
    }
}

pub(super) fn arrow(path: &'static str) -> Html {
    html! {
        <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" class="arrow"><path d={path} /></svg>
    }
}

/// Chooses the height of a picture that is above the text: what the text of a question leaves of it, within the limits of
/// the style sheet. A step keeps that height, whatever its text says later.
fn share_room(asks: bool) {
    let Some(lesson) = find(".lesson > main") else {
        return;
    };
    // Without it, the style sheet says how high the picture is.
    let _ = lesson.remove_attribute("style");
    let picture = find(".lesson-picture").zip(find(TEXT)).filter(|_| asks);
    if let Some((picture, text)) = picture {
        let lacking = text.scroll_height() - text.client_height();
        let (left, height) = (picture.client_height() - lacking, window_size().1.max(1));
        let _ = lesson.set_attribute("style", &format!("--picture:calc(100cqh*{left}/{height})"));
    }
}

/// Scrolls the text of the lesson when a new place has got the focus: to its top, or to a question with the reply below it.
/// The question stands at the top then, unless the reply needs more room.
pub fn settle(focused: &str) {
    if !["#lesson-question", "#lesson-words", "#lesson-next"].contains(&focused) {
        return;
    }
    let Some(text) = find(TEXT) else {
        return;
    };
    let edges = |selector| find(selector).map(|found| found.get_bounding_client_rect());
    let (top, bottom) = (text.get_bounding_client_rect().top(), text.client_height());
    let replied = edges(".lesson-question").zip(edges(".choice-reply"));
    let down = replied.map_or(0.0, |(question, reply)| {
        let from = f64::from(text.scroll_top()) - top;
        let shows = |edge: f64| edge + from - f64::from(bottom);
        // What has come of a decision stands below the reply, and must not push that out.
        let outcome =
            edges(".consequence").map(|it| shows(it.bottom() + ROOM).min(reply.top() + from));
        let least = shows(reply.bottom()).max(outcome.unwrap_or(0.0));
        // A reply that is higher than the text area shows its beginning.
        let least = least.min(reply.top() + from);
        least.max(question.top() + from - ROOM)
    });
    text.set_scroll_top(down.ceil() as i32);
    feedback::reveal();
    // What the words speak of may be further down in a table.
    show_row(".stored [data-spoken=true]", ".lesson-table");
    show_row(".cell.asked", ".scroller");
}

/// Scrolls a table, as little as needed, until this row of it is in sight.
fn show_row(row: &str, table: &str) {
    let row = find(row);
    let table = row.as_ref().and_then(|row| row.closest(table).ok()?);
    if let (Some(row), Some(table)) = (row, table) {
        let (inner, outer) = (
            row.get_bounding_client_rect(),
            table.get_bounding_client_rect(),
        );
        let top = (inner.top() - outer.top()) as i32 + table.scroll_top();
        reveal(&table, top, inner.height() as i32 + 2);
    }
}

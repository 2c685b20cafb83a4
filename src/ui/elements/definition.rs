//! Tooltips that define a term in one sentence, on hover and on focus. Words that have one are underlined with dots.

use crate::ui::browser::window_size;
use crate::words::{Key, tr};
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget};
use yew::prelude::*;

/// The open tooltip, and the callback that draws it.
#[derive(Default)]
struct Open {
    /// The definition, and the left and lower edge of the element that it explains, in pixels of the window.
    word: Option<(&'static str, (i32, i32))>,
    draw: Option<Callback<()>>,
}

thread_local! {
    static OPEN: RefCell<Open> = RefCell::default();
}

/// Shows another definition, or none. Returns whether one was open before.
fn show(word: Option<(&'static str, (i32, i32))>) -> bool {
    let (before, draw) = OPEN.with_borrow_mut(|open| {
        let before = std::mem::replace(&mut open.word, word);
        (before, open.draw.clone())
    });
    if before != word
        && let Some(draw) = draw
    {
        draw.emit(());
    }
    before.is_some()
}

/// Closes the open definition. Returns `false` if none was open.
pub fn close_definition() -> bool {
    show(None)
}

/// A word with a dotted underline. `word` is its definition in the catalogue: `word.quorum`.
pub fn define(word: Key, text: impl Into<AttrValue>) -> Html {
    let open = move |event: MouseEvent| open(tr(word), event.target());
    let text = text.into();
    explained(
        word,
        html! { <button type="button" class="define" onclick={open}>{text}</button> },
    )
}

/// Renders a term in running text. Unlike the button of [`define`], it can wrap and keeps the line's height.
pub(crate) fn define_inline(definition: &'static str, text: &str) -> Html {
    // Not `mouseover`, which also fires when new text appears under a resting pointer.
    let point = Callback::from(move |event: MouseEvent| open(definition, event.target()));
    let focus = move |event: FocusEvent| open(definition, event.target());
    html! {
        <span class="inline-term" tabindex="0" onclick={point.clone()} onmousemove={point} onmouseout={leave} onfocusin={focus} onfocusout={blur}>
            {text.to_owned()}
        </span>
    }
}

/// Wraps an element, so that it shows a definition on hover and on focus.
pub fn explained(word: Key, content: Html) -> Html {
    let over = move |event: MouseEvent| open(tr(word), event.target());
    let focus = move |event: FocusEvent| open(tr(word), event.target());
    html! {
        <span class="explained" onmouseover={over} onmouseout={leave} onfocusin={focus} onfocusout={blur}>{content}</span>
    }
}

/// Closes the definition when the pointer leaves its element, unless that has the focus.
fn leave(event: MouseEvent) {
    let element = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok());
    let has_focus = element.is_some_and(|element| element.matches(":focus").unwrap_or(false));
    if !has_focus {
        show(None);
    }
}

fn blur(_: FocusEvent) {
    show(None);
}

/// Shows a definition below an element.
fn open(word: &'static str, target: Option<EventTarget>) {
    if let Some(element) = target.and_then(|target| target.dyn_into::<Element>().ok()) {
        let area = element.get_bounding_client_rect();
        show(Some((word, (area.left() as i32, area.bottom() as i32))));
    }
}

/// The component that shows definitions: below their words, or above them near the bottom of the window. The page has
/// one. Its element always exists, so that a screen reader notices when the text changes.
pub struct DefinitionBox;

impl Component for DefinitionBox {
    type Message = ();
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let draw = ctx.link().callback(|()| ());
        OPEN.with_borrow_mut(|open| open.draw = Some(draw));
        DefinitionBox
    }

    fn view(&self, _: &Context<Self>) -> Html {
        const WIDTH: i32 = 280;
        let Some((word, (x, y))) = OPEN.with_borrow(|open| open.word) else {
            return html! { <div class="definition" role="status" hidden=true></div> };
        };
        let (width, height) = window_size();
        let left = x.min(width - WIDTH - 12).max(8);
        let place = match y > height - 130 {
            true => format!("bottom:{}px", height - y + 26),
            false => format!("top:{}px", y + 6),
        };
        html! {
            <div class="definition" role="status" style={format!("left:{left}px;{place};width:{WIDTH}px")}>
                {word}
            </div>
        }
    }
}

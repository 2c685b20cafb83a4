//! Glossary tooltips: a term with a dotted underline shows its one-sentence definition on hover and on focus.

use crate::ui::browser::window_size;
use quorum_words::{Key, tr};
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget};
use yew::prelude::*;

/// The open tooltip, and the callback that re-renders [`DefinitionTooltip`].
#[derive(Default)]
struct TooltipState {
    /// The open tooltip, if any: `(definition, (x, y))`. The position is the bottom left corner of the glossary term,
    /// in viewport pixels.
    current: Option<(&'static str, (i32, i32))>,
    rerender: Option<Callback<()>>,
}

thread_local! {
    static TOOLTIP: RefCell<TooltipState> = RefCell::default();
}

/// Shows a tooltip, given as `(definition, (x, y))`, or closes it if `tooltip` is `None`. Returns whether a tooltip was
/// open before.
fn set_tooltip(tooltip: Option<(&'static str, (i32, i32))>) -> bool {
    let (before, rerender) = TOOLTIP.with_borrow_mut(|state| {
        let before = std::mem::replace(&mut state.current, tooltip);
        (before, state.rerender.clone())
    });
    if before != tooltip
        && let Some(rerender) = rerender
    {
        rerender.emit(());
    }
    before.is_some()
}

/// Closes the definition tooltip. Returns `false` if none was open.
pub(crate) fn close_glossary_tooltip() -> bool {
    set_tooltip(None)
}

/// Renders a glossary term as a button that shows its definition. `definition` is a translation key like `word.quorum`.
pub(crate) fn glossary_term_button(definition: Key, text: impl Into<AttrValue>) -> Html {
    let onclick = move |event: MouseEvent| show_definition(tr(definition), event.target());
    let button = html! { <button type="button" class="define" {onclick}>{text.into()}</button> };
    with_glossary_tooltip(definition, button)
}

/// Renders a glossary term with a definition tooltip, for use inside a paragraph. Unlike a [`glossary_term_button`], the term
/// can wrap across lines and doesn't change the line height.
pub(crate) fn inline_glossary_term(definition: &'static str, text: &str) -> Html {
    // Not `mouseover`, which also fires when new text appears under a resting pointer.
    let on_pointer =
        Callback::from(move |event: MouseEvent| show_definition(definition, event.target()));
    let focus = move |event: FocusEvent| show_definition(definition, event.target());
    html! {
        <span class="inline-term" tabindex="0" onclick={on_pointer.clone()} onmousemove={on_pointer} onmouseout={on_mouse_out} onfocusin={focus} onfocusout={on_blur}>
            {text.to_owned()}
        </span>
    }
}

/// Wraps `content` so that it shows a definition tooltip on hover and on focus.
pub(crate) fn with_glossary_tooltip(definition: Key, content: Html) -> Html {
    let over = move |event: MouseEvent| show_definition(tr(definition), event.target());
    let focus = move |event: FocusEvent| show_definition(tr(definition), event.target());
    html! {
        <span class="explained" onmouseover={over} onmouseout={on_mouse_out} onfocusin={focus} onfocusout={on_blur}>{content}</span>
    }
}

/// Closes the tooltip when the pointer leaves the term, unless the term has the focus.
fn on_mouse_out(event: MouseEvent) {
    let element = event.target_dyn_into::<Element>();
    let has_focus = element.is_some_and(|element| element.matches(":focus").unwrap_or(false));
    if !has_focus {
        set_tooltip(None);
    }
}

fn on_blur(_: FocusEvent) {
    set_tooltip(None);
}

/// Opens the tooltip for the element `target`.
fn show_definition(definition: &'static str, target: Option<EventTarget>) {
    if let Some(element) = target.and_then(|target| target.dyn_into::<Element>().ok()) {
        let rect = element.get_bounding_client_rect();
        let corner = (rect.left() as i32, rect.bottom() as i32);
        set_tooltip(Some((definition, corner)));
    }
}

/// The app's single definition tooltip, shown below the term, or above it near the bottom of the window. Its element is
/// always in the DOM, so that screen readers announce changes to its text.
pub(crate) struct DefinitionTooltip;

impl Component for DefinitionTooltip {
    type Message = ();
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let rerender = ctx.link().callback(|()| ());
        TOOLTIP.with_borrow_mut(|state| state.rerender = Some(rerender));
        DefinitionTooltip
    }

    fn view(&self, _: &Context<Self>) -> Html {
        const WIDTH_PX: i32 = 280;
        let Some((definition, (x, y))) = TOOLTIP.with_borrow(|state| state.current) else {
            return html! { <div class="definition" role="status" hidden=true></div> };
        };
        let (width, height) = window_size();
        let left = x.min(width - WIDTH_PX - 12).max(8);
        let vertical = if y > height - 130 {
            format!("bottom:{}px", height - y + 26)
        } else {
            format!("top:{}px", y + 6)
        };
        html! {
            <div class="definition" role="status" style={format!("left:{left}px;{vertical};width:{WIDTH_PX}px")}>
                {definition}
            </div>
        }
    }
}

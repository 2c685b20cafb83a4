//! Space and the arrow keys. They control playback only while the playground has the focus, and otherwise scroll the page.

use crate::ui::player::{Control, Navigation, Permission, Player, dispatcher};
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlElement};
use yew::prelude::*;

fn closest(event: &Event, selectors: &str) -> Option<Element> {
    event
        .target_dyn_into::<Element>()?
        .closest(selectors)
        .ok()?
}

/// Returns the `keydown` handler of the playground's root element.
pub(crate) fn on_key_down(player: &Player) -> Callback<KeyboardEvent> {
    let may_step = player.permits(Permission::ControlPlayback);
    Callback::from(move |event: KeyboardEvent| {
        let is_modified =
            event.alt_key() || event.ctrl_key() || event.meta_key() || event.shift_key();
        if is_modified
            || event.default_prevented()
            || closest(&event, "[type=text], select").is_some()
        {
            return;
        }
        match &event.key()[..] {
            " " if closest(&event, "button, summary").is_none() => {
                dispatcher().emit(Navigation::Press(Control::PlayOrPause))
            }
            key @ ("ArrowLeft" | "ArrowRight") if may_step => {
                dispatcher().emit(Navigation::StepStatusLine(key == "ArrowRight"))
            }
            _ => return,
        }
        event.prevent_default();
    })
}

/// Moves the focus from a clicked button to the playground, so that Space pauses instead of pressing the button again.
pub(crate) fn on_mouse_up(event: MouseEvent) {
    const ROOT: &str = ".pg:has(:focus:is(.btn, .pg-link, .request-row, .stage [role=button]))";
    if let Some(root) = closest(&event, ROOT) {
        let options = FocusOptions::new();
        options.set_prevent_scroll(true);
        // Focusing doesn't fail.
        let _ = root
            .unchecked_ref::<HtmlElement>()
            .focus_with_options(&options);
    }
}

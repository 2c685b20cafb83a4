//! Handles keyboard shortcuts. In an iframe, `start/slides.js` forwards the key events that are not cancelled here.

use super::{App, preferences};
use crate::ui::browser::{has_focused_element, now_ms, query_selector};
use crate::ui::components::close_glossary_tooltip;
use crate::ui::pages::{FocusKind, Page, TargetRoute, key_combo, shortcut_message};
use crate::ui::player::{Navigation, Permission, ViewId};
use crate::ui::tools::{Message, help};
use web_sys::KeyboardEvent;

impl App {
    /// Runs the key's shortcut, if it has one. Returns whether to re-render.
    pub(super) fn on_keydown(&mut self, event: &KeyboardEvent) -> bool {
        if has_focused_element() && event.key() != "Tab" {
            self.last_keydown_ms = now_ms();
        }
        if event.alt_key() || event.default_prevented() || event.is_composing() {
            return false;
        }
        let page = &mut *self.page;
        page.layout.sidebar_ignores_escape =
            preferences::is_desktop() && query_selector("#left:focus-within").is_none();
        let command = event.ctrl_key() || event.meta_key();
        let key = key_combo(&event.key(), event.shift_key(), command);
        let focus = FocusKind::from_event(event);
        let is_used = match shortcut_message(&key, focus, page.player.selected_member()) {
            Some(message) if key == "Escape" => escape(page, message) || self.host.is_none(),
            Some(message) if is_enabled(page, &key, &message) => {
                page.update(message);
                true
            }
            _ => return false,
        };
        if is_used {
            event.prevent_default();
        }
        true
    }
}

/// Handles the message of the Escape key, and returns whether it has closed anything.
fn escape(page: &mut Page, message: Message) -> bool {
    // Closing a menu or a list emits an effect that moves the focus.
    let state = |page: &Page| {
        let (card, has_error) = (page.tools.cards.target(), page.player.error.is_some());
        (page.layout.clone(), card, has_error, page.effects.len())
    };
    let before = state(page);
    close_glossary_tooltip() || {
        page.update(message);
        state(page) != before
    }
}

fn is_enabled(page: &Page, key: &str, message: &Message) -> bool {
    let has_view = |view| page.route.route_for_view(page, view) != TargetRoute::Unavailable;
    let is_available = match message {
        Message::Navigate(Navigation::OpenView(it) | Navigation::ToggleView(it)) => has_view(*it),
        Message::Navigate(Navigation::ExplainStatusLine) => has_view(ViewId::Why),
        Message::Navigate(Navigation::ToggleMemberView) => page.member_view_toggle().is_some(),
        Message::Timeline(_) => page.player.permits(Permission::ControlPlayback),
        Message::Navigate(Navigation::ChooseSides) => page.player.permits(Permission::Partition),
        _ => true,
    };
    is_available
        && page.route.info().has_shortcuts
        && page.shows_run_or_incident()
        // Keys that are meant for the console must not crash a member.
        && !page.is_console_loading()
        && (key.len() > 1 || help::has_single_key_shortcuts())
}

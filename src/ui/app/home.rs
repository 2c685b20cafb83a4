//! Connects the app to the static HTML in `index.html`. Replaces the prerendered preview with
//! the live app, handles clicks on static buttons, and removes the home page's HTML when another route opens.

use super::{App, AppMessage, preferences};
use crate::ui::browser;
use crate::ui::layout::Message;
use crate::ui::tools::work_file;
use yew::Context;

impl App {
    /// Handles the latest click on a button in the static HTML of `index.html`. Returns `false` if no click is pending,
    /// or if the click must wait until the initial lesson has loaded.
    pub(super) fn handle_static_click(&mut self) -> bool {
        if self.page.tools.lesson.is_awaiting_lesson() {
            return false;
        }
        let Some(name) = browser::take_static_click() else {
            return false;
        };
        let page = &mut *self.page;
        match (&name[..], preferences::document_language()) {
            ("language", Some(language)) => page.update(Message::SetLanguage(language).into()),
            ("import-work", _) => browser::take_imported_file()
                .iter()
                .for_each(work_file::read),
            ("reload", _) => page.reload(),
            _ => page.press_static_button(&name, browser::previewed_step()),
        }
        true
    }

    /// Replaces the prerendered HTML shown during startup with the live app. Does so only once, and not before the
    /// initial lesson, if any, has loaded.
    pub(super) fn replace_preview(&mut self, ctx: &Context<Self>) {
        if !self.page.tools.lesson.is_awaiting_lesson()
            && !std::mem::replace(&mut self.has_replaced_preview, true)
        {
            ctx.link().send_message(AppMessage::StaticClick);
            browser::dispatch_ready_event();
        }
    }

    pub(super) fn remove_static_home(&mut self) {
        if !self.page.route.info().needs_static_html
            && !std::mem::replace(&mut self.has_removed_home, true)
        {
            browser::remove_static_home();
        }
    }
}

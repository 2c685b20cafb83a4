//! Connects the app to the static parts of `index.html`: starts the playground, takes over from the preview, handles the static
//! buttons, and removes the home page when another page opens.

use super::{App, AppMessage, preferences};
use crate::ui::browser::{self, PlaygroundUrl};
use crate::ui::layout;
use crate::ui::pages::{Page, chunks};
use crate::ui::run::Chunk;
use yew::Context;

/// Creates the playground if the URL asks for it, and otherwise the workbench.
pub(super) fn first_page() -> Page {
    let create = |url| {
        chunks::playground::create(
            url == PlaygroundUrl::Alone,
            preferences::has_finished_tour(),
        )
    };
    // The URL may have changed since the chunks were chosen.
    let url = browser::playground_url().filter(|_| Chunk::Playground.is_loaded());
    url.and_then(create).unwrap_or_else(Page::first_workbench)
}

impl App {
    /// Handles the latest press of a static button, unless it is for a lesson that is still loading. Returns whether it did.
    pub(super) fn handle_press(&mut self) -> bool {
        if self.page.tools.lesson.is_coming() {
            return false;
        }
        let Some(name) = browser::take_press() else {
            return false;
        };
        match (&name[..], preferences::marked_language()) {
            ("language", Some(language)) => {
                self.page.update(layout::Message::Speak(language).into())
            }
            ("reload", _) => self.reload(),
            _ => self.page.press_static(&name, browser::previewed_step()),
        }
        true
    }

    /// Takes over from the preview, once the page that the URL asks for is drawn.
    pub(super) fn take_over(&mut self, ctx: &Context<Self>) {
        if !self.page.tools.lesson.is_coming() && !std::mem::replace(&mut self.has_taken_over, true)
        {
            ctx.link().send_message(AppMessage::Pressed);
            browser::announce_ready();
        }
    }

    /// Reloads the page to get the current release, and keeps the run.
    fn reload(&mut self) {
        let page = &*self.page;
        // A frame may have no storage, and a lesson's URL restores only the lesson's run.
        let is_restored = !(page.is_playground()
            || page.is_embedded
            || browser::is_framed()
            || browser::names_run());
        let needs_link = !is_restored && !page.tools.lesson.is_here() && page.kind.has_run();
        match needs_link.then(|| page.run.link()).transpose() {
            Ok(link) => browser::reload(link.as_deref()),
            Err(why) => self.page.tools.share.tell_trouble(why),
        }
    }

    pub(super) fn leave_home(&mut self) {
        if !self.page.is_playground() && !std::mem::replace(&mut self.has_left_home, true) {
            browser::leave_home();
        }
    }
}

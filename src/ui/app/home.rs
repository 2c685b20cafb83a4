//! Connects the app to the static HTML in `index.html`. Creates the initial page, replaces the prerendered preview with
//! the live app, handles clicks on static buttons, and removes the home page's HTML when another route opens.

use super::{App, AppMessage, preferences};
use crate::ui::browser::{self, PlaygroundUrlKind};
use crate::ui::layout::Message;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::Chunk;
use yew::Context;

/// Creates the initial app state: the playground (the home page's interactive cluster) if the URL asks for it, and
/// otherwise the workbench (the full simulator).
pub(super) fn initial_page() -> Page {
    let create = |url| {
        let is_standalone = url == PlaygroundUrlKind::Standalone;
        chunks::playground::create(is_standalone, preferences::has_finished_tour())
    };
    // The URL may have changed since the chunks were chosen.
    let url = browser::playground_url_kind().filter(|_| Chunk::Playground.is_loaded());
    url.and_then(create).unwrap_or_else(|| {
        if browser::is_in_iframe() || browser::query_param("show").is_some() {
            Page::embedded_workbench()
        } else {
            Page::default_workbench()
        }
    })
}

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
            ("reload", _) => self.reload(),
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

    /// Reloads the page to get the latest version of the app. If the reload would lose the simulation run, encodes the
    /// run in the URL first.
    fn reload(&mut self) {
        let page = &*self.page;
        // An iframe may have no storage, and a lesson's URL restores only the lesson's run.
        let is_restored = !(page.is_playground()
            || page.is_embedded
            || browser::is_in_iframe()
            || browser::has_run_or_lesson());
        let needs_link = !is_restored && !page.tools.lesson.is_active() && page.route.shows_run();
        match needs_link.then(|| page.player.share_fragment()).transpose() {
            Ok(link) => browser::reload(link.as_deref()),
            Err(error) => self.page.tools.share.set_error(error),
        }
    }

    pub(super) fn remove_static_home(&mut self) {
        if !self.page.is_playground() && !std::mem::replace(&mut self.has_removed_home, true) {
            browser::remove_static_home();
        }
    }
}

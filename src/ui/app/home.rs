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
    /// Opens the playground's first run: the one in `link`, or else this tab's, or else the one that the URL describes.
    pub(super) fn start_playground(&mut self, link: Option<String>) {
        let is_home = !self.page.is_embedded;
        if let Some(link) = link {
            self.page.tools.playground.pending_state = is_home.then(Default::default);
            return self.open_run_link(link);
        }
        let starts_experiment = is_home && browser::query_param("experiment").is_some();
        let storage = self
            .playground_storage
            .as_ref()
            .filter(|_| !starts_experiment);
        if !storage.is_some_and(|it| it.restore(self.page)) {
            self.page.apply_url_parameters();
        }
        if is_home && browser::query_param("playground").is_some() {
            browser::clear_query_and_fragment();
        }
    }

    pub(super) fn save_playground(&mut self) {
        if let Some(storage) = &mut self.playground_storage {
            storage.save(self.page);
        }
    }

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
        // The preview would cover the notice that a lesson's chunk has failed.
        if (!self.page.tools.lesson.is_awaiting_lesson()
            || self.page.has_chunk_failed(Chunk::LogEditor))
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
        let is_kept = page.is_playground()
            && self
                .playground_storage
                .as_ref()
                .is_some_and(|it| !it.has_failed);
        let is_restored = is_kept
            || !(page.is_playground()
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

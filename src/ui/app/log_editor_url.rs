//! Keeps the URL and *Edit logs* in step, so that the address bar is a link to the typed logs and *Back* returns to them.

use super::App;
use crate::ui::browser;
use crate::ui::pages::LogEditorRoute;
use crate::ui::player::{Chunk, ViewId};
use crate::ui::tools::log_editor::Message;

impl App {
    /// Opens or leaves the editor to match the URL. Returns whether it is open.
    pub(super) fn follow_logs_url(&mut self) -> bool {
        let page = &mut *self.page;
        self.logs_query = None;
        let Some(logs) = browser::query_param("logs").filter(|_| !browser::has_run_or_lesson())
        else {
            if page.is_log_editor() {
                page.set_route(page.simulation_route());
            }
            return false;
        };
        if browser::is_in_iframe() && !page.is_embedded {
            (page.is_embedded, page.layout.embed_views) = (true, vec![ViewId::Write]);
        }
        let hides_answers = browser::query_param("answers").as_deref() == Some("hidden");
        page.set_route(&LogEditorRoute);
        page.update(
            Message::OpenUrl {
                logs,
                hides_answers,
            }
            .into(),
        );
        true
    }

    /// Adds a history entry when the editor opens or closes, and updates it as the user types. An embed keeps its URL.
    pub(super) fn update_logs_url(&mut self) {
        let page = &*self.page;
        let query = page.is_log_editor().then_some(&page.tools.log_editor.query);
        if query == self.logs_query.as_ref()
            || page.is_embedded
            || browser::is_in_iframe()
            || !Chunk::LogEditor.is_loaded()
        {
            return;
        }
        self.logs_query = query.cloned();
        let with_settings = |query: &str| {
            let settings = ["lang", "theme", "allow"]
                .into_iter()
                .filter_map(|name| Some(format!("&{name}={}", browser::query_param(name)?)));
            settings.fold(query.to_owned(), |url, setting| url + &setting)
        };
        match (query, browser::query_param("logs").is_some()) {
            (Some(Some(query)), true) => browser::replace_state(&with_settings(query)),
            (Some(query), false) => {
                browser::push_query(&with_settings(query.as_deref().unwrap_or("?logs")))
            }
            (None, true) if page.layout.stage_view == ViewId::Logs => {
                browser::push_query(&with_settings("?workbench&view=logs"))
            }
            (None, true) => browser::push_query(&with_settings("?workbench")),
            _ => {}
        }
    }
}

//! Keeps the playground's run in session storage, so that it lasts as long as the tab. An iframe keeps nothing, because
//! several can share one tab.

use crate::ui::browser::{is_in_iframe, load_session, save_session, window};
use crate::ui::pages::{Page, chunks};
use crate::ui::tools::playground::{Notice, SavedState};

/// The place of one playground's run in session storage.
pub struct PlaygroundStorage {
    /// The keys of the encoded run and of the other state. The crash dialog in `index.html` uses them too.
    keys: [&'static str; 2],
    /// The query of a standalone playground. Its run is restored only for the same one.
    url: String,
    /// Whether the last attempt to save failed.
    pub has_failed: bool,
}

impl PlaygroundStorage {
    /// Returns `None` unless the page starts as a playground that is kept.
    pub fn new(page: &Page) -> Option<PlaygroundStorage> {
        let (keys, url) = if page.is_embedded {
            let location = window().location();
            // A standalone playground with a recording always opens at that recording.
            location.hash().ok().filter(String::is_empty)?;
            (
                ["quorum.playground.alone.run", "quorum.playground.alone.at"],
                location.search().ok()?,
            )
        } else {
            (
                ["quorum.playground.home.run", "quorum.playground.home.at"],
                String::new(),
            )
        };
        (page.is_playground() && !is_in_iframe()).then_some(PlaygroundStorage {
            keys,
            url,
            has_failed: false,
        })
    }

    /// Starts to open the saved run. Returns `false` if there is none.
    pub fn restore(&self, page: &mut Page) -> bool {
        let [run, state] = self.keys.map(load_session);
        let state = SavedState(state.unwrap_or_default());
        let run = run.filter(|_| state.get("url").unwrap_or_default() == self.url);
        run.is_some_and(|run| chunks::playground::restore(page, run, state))
    }

    /// Saves the run if the playground still shows it, and tells the user when that begins to fail.
    pub fn save(&mut self, page: &mut Page) {
        if page.is_playground()
            && let Some((run, mut state)) = chunks::playground::save(page)
        {
            state.set("url", &self.url);
            let is_saved = save_session(self.keys[0], &run) && save_session(self.keys[1], &state.0);
            if !std::mem::replace(&mut self.has_failed, !is_saved) && !is_saved {
                page.tools.playground.notice = Some(Notice::SaveFailed);
            }
        }
    }
}

//! Moves runs into and out of the playground: links, experiments in the URL, and the run that is saved for this tab.

use super::{Page, chunks};
use crate::timeline::Saved;
use crate::ui::player::{Chunk, ViewId};
use crate::ui::tools::playground::{Notice, SavedState};
use crate::ui::tools::{experiments, share};
use crate::view::playground::{TOUR_CLUSTER_SIZE, new_paper_cluster, supports_session};
use crate::words::tr;

impl Page {
    /// Returns the encoded run and the rest of the playground's state, or `None` if there is nothing to keep.
    pub(super) fn save_playground(&self) -> Option<(String, SavedState)> {
        let (state, player) = (&self.tools.playground, &self.player);
        (state.is_edited && state.pending_state.is_none()).then(|| {
            let mut saved = SavedState::capture(state, player);
            if let Some(name) = self.tools.experiments.active_name(player) {
                saved.set("experiment", &name);
            }
            if self.layout.is_open(ViewId::Logs) {
                saved.set("view", &"logs");
            }
            (player.session.save_branch().to_base64url(), saved)
        })
    }

    /// Starts to open the output of [`Page::save_playground`]. Returns `false` if the run is damaged.
    pub(super) fn restore_playground(&mut self, run: String, saved: SavedState) -> bool {
        if Saved::from_text(&run).is_err() {
            self.tools.playground.notice = Some(Notice::RestoreFailed);
            return false;
        }
        // The parameters describe the start of the visit.
        self.url_parameters = None;
        self.layout.stage_view = if saved.get("view") == Some("logs") {
            ViewId::Logs
        } else {
            ViewId::Stage
        };
        self.tools.playground.pending_state = Some(saved);
        self.update(share::Message::OpenRun(run).into());
        true
    }

    /// Continues the run that has just been opened in the playground. Returns `false` if it wasn't meant for the
    /// playground, or uses features that the playground has no controls for.
    pub(super) fn adopt_run(&mut self) -> bool {
        let (state, player) = (&mut self.tools.playground, &mut self.player);
        let saved = state.pending_state.take();
        if !(saved.is_some() || self.is_embedded) || !supports_session(&player.session) {
            return false;
        }
        state.initial_session = saved.is_none().then(|| Box::new(player.session.clone()));
        let saved = saved.unwrap_or_default();
        saved.restore(state, player);
        self.tools.experiments.started = saved
            .get("experiment")
            .map(|name| (name.to_owned(), player.run_generation));
        true
    }

    /// Replaces the playground's first cluster with one that has the preset *Basic Raft (Figure 2)*.
    pub(super) fn start_paper_cluster(&mut self) {
        self.player
            .replace_session(new_paper_cluster(TOUR_CLUSTER_SIZE), true);
        self.tools
            .playground
            .init_for_session(&mut self.player, false);
        // A reload shows the first election again. The home page has to keep the run, because it clears its URL.
        self.tools.playground.is_edited = !self.is_embedded;
    }

    /// Starts the experiment that the URL names, or reports why it can't.
    pub(super) fn open_experiment(&mut self, name: String) {
        // `start/chunks.js` loads the chunk first for such a URL.
        let error = if self.is_playground() && Chunk::Explore.is_loaded() {
            chunks::explore::url_error(&name, &self.player)
        } else {
            let expected = format!("playground&experiment={name}");
            Some(tr!(
                "embed.mistake",
                name = "experiment",
                value = name,
                expected = expected
            ))
        };
        match error {
            Some(error) => self.url_errors.push(error),
            None => self.update(experiments::Message::Start(name).into()),
        }
    }
}

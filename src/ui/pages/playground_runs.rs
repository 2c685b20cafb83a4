//! Moves runs into and out of the playground: links, files, experiments, and the run that is saved for this tab.

use super::url_parameters::invalid_value_error;
use super::{Page, chunks};
use crate::timeline::Session;
use crate::ui::player::{Chunk, Lifecycle, ViewId};
use crate::ui::router::{Location, Parameter};
use crate::ui::storage::{RunSlot, StoredRun};
use crate::ui::tools::experiments;
use crate::ui::tools::playground::{Notice, SavedState};
use crate::view::playground::{TOUR_CLUSTER_SIZE, new_paper_cluster, supports_session};

impl Page {
    /// Returns the encoded current branch, and the rest of the playground's state.
    pub(super) fn encode_playground(&self) -> (String, String) {
        let (tools, player) = (&self.tools, &self.player);
        let mut saved = SavedState::capture(&tools.playground, &tools.client.settings, player);
        if let Some(name) = tools.experiments.active_name(player) {
            saved.set("experiment", &name);
        }
        if self.layout.is_open(ViewId::Logs) {
            saved.set("view", &"logs");
        }
        saved.set(
            "url",
            &self.location.clone().with_fragment(String::new()).to_url(),
        );
        (player.session.save_branch().to_base64url(), saved.0)
    }

    /// Starts to open this tab's run, unless it is open or the URL asks for another.
    pub(super) fn restore_playground(&mut self) {
        let slot = self
            .player
            .policy
            .storage
            .filter(|_| self.claimed_slot().is_none());
        let Some(run) = slot.and_then(|it| self.runs.store.load(it)) else {
            return;
        };
        let is_wanted = match run.slot {
            RunSlot::Home => {
                self.location.run().is_some()
                    || self
                        .location
                        .get(Parameter::Experiment)
                        .or(self.location.get(Parameter::Paper))
                        .is_none()
            }
            _ => Location::parse(
                SavedState(run.state.clone()).get("url").unwrap_or_default(),
                false,
            )
            .has_same_start(&self.location),
        };
        if is_wanted && run.actions().is_none() {
            self.tools.playground.notice = Some(Notice::RestoreFailed);
            self.runs.store.set_aside(&run);
        } else if is_wanted {
            // The parameters describe the start of the visit.
            self.url_parameters = None;
            self.open_stored_run(run);
        }
    }

    /// Continues the run that has just been opened in the playground. Returns `false` if it uses features that the
    /// playground has no controls for, or if the user had it in the workbench and can return there.
    pub(super) fn adopt_run(&mut self, stored: Option<&StoredRun>) -> bool {
        let (tools, player, is_standalone) = (&mut self.tools, &mut self.player, self.is_embedded);
        let is_from_workbench =
            stored.is_some_and(|it| matches!(it.slot, RunSlot::Workbench | RunSlot::Lesson));
        if is_from_workbench && !is_standalone || !supports_session(&player.session) {
            return false;
        }
        if is_standalone && stored.is_none() {
            tools.playground.initial_session = Some(Box::new(player.session.clone()));
        }
        let saved = SavedState(stored.map(|it| it.state.clone()).unwrap_or_default());
        saved.restore(&mut tools.playground, &mut tools.client.settings, player);
        tools.experiments.started = saved
            .get("experiment")
            .map(|name| (name.to_owned(), player.run_generation()));
        if saved.get("view") == Some("logs") {
            self.layout.stage_view = ViewId::Logs;
        }
        true
    }

    /// Replaces the run with a new cluster. A pause lasts, unless an experiment starts.
    pub(super) fn restart_cluster(
        &mut self,
        session: Session,
        with_tour: bool,
        experiment: Option<String>,
    ) {
        self.save_before_leaving();
        let (tools, player) = (&mut self.tools, &mut self.player);
        player.replace_session(
            session,
            (player.playback.is_playing || experiment.is_some()) && !self.starts_paused,
        );
        if experiment.is_some() {
            // At a fixed speed, the moments that a prompt is about can pass between two frames.
            player.playback.enable_auto_speed();
        }
        chunks::apply_lifecycle(tools, Lifecycle::Reset);
        tools.client.start(player);
        tools.playground.init_for_session(player, with_tour);
        tools.experiments.started = experiment.map(|name| (name, player.run_generation()));
        self.layout.close(ViewId::Why);
        self.layout.close_overlays();
    }

    /// Replaces the playground's first cluster with one that has the preset *Basic Raft (Figure 2)*.
    pub(super) fn start_paper_cluster(&mut self) {
        self.restart_cluster(new_paper_cluster(TOUR_CLUSTER_SIZE), false, None);
        // A reload shows the first election again. The home page has to keep the run, because it clears its URL.
        if self.is_embedded {
            self.runs.initial_generation = self.player.run_generation();
        }
    }

    /// Starts the experiment that the URL names, or reports why it can't. A linked run of that experiment continues.
    pub(super) fn open_experiment(&mut self, name: String) {
        // `start/chunks.js` loads the chunk first for such a URL.
        let error =
            if Parameter::Experiment.applies_to(self.route.id()) && Chunk::Controls.is_loaded() {
                chunks::controls::experiment_url_error(&name, &self.player)
            } else {
                let expected = format!("playground&experiment={name}");
                Some(invalid_value_error("experiment", &name, &expected))
            };
        match error {
            Some(error) => self.url_errors.push(error),
            None if self.location.run().is_some() => {
                self.update(experiments::Message::Continue(name).into())
            }
            None => self.update(experiments::Message::Start(name).into()),
        }
    }
}

//! App startup: applies the URL parameters and restores the simulation run saved on the last visit.

use super::url_parameters::invalid_step_error;
use super::{Page, SavedPosition, TargetRoute, chunks, decode_saved_run};
use crate::cluster::EtcdVersion;
use crate::timeline::Session;
use crate::ui::player::{FastForwardTarget, Speed, ViewId};
use crate::ui::tools::{lesson, what_if};
use crate::view::settings::Preset;
use crate::words::tr;

/// The cluster size and seed of the workbench on a first visit.
const DEFAULT_MEMBERS_AND_SEED: (usize, u64) = (5, 7);

impl Page {
    /// Creates the workbench as it appears on a first visit.
    pub(crate) fn default_workbench() -> Page {
        Page::workbench_with_version(EtcdVersion::LATEST)
    }

    /// Creates the workbench for an embed. An embed that has no run or lesson names no etcd version, so it gets the
    /// default: the page around it may tell readers which commands to type.
    pub(crate) fn embedded_workbench() -> Page {
        Page::workbench_with_version(EtcdVersion::default())
    }

    fn workbench_with_version(version: EtcdVersion) -> Page {
        let (members, seed) = DEFAULT_MEMBERS_AND_SEED;
        let options = Preset::default().options_with_members(members);
        let session = Session::with_etcd_version(options, seed, version);
        let mut page = Page::new(session.expect("the default cluster is valid"));
        page.player.playback.enable_auto_speed();
        page
    }

    /// Applies the pending URL parameters, once. Call it after the run or lesson that they refer to has loaded.
    pub fn apply_url_parameters(&mut self) {
        let Some(parameters) = self.url_parameters.take() else {
            return;
        };
        if parameters.uses_paper_preset && !self.player.session.world().uses_paper_preset() {
            if self.is_playground()
                && self.player.run_generation == 0
                && parameters.experiment.is_none()
            {
                chunks::playground::start_paper_cluster(self);
            } else {
                self.url_errors.push(tr!("embed.paper-alone").to_owned());
            }
        }
        if parameters.shows_logs_view {
            self.layout.stage_view = ViewId::Logs;
        }
        if let Some(name) = parameters.experiment {
            self.open_experiment(name);
        }
        if let Some(speed) = parameters.speed {
            self.player.playback.set_speed(speed);
        }
        let position = self.tools.lesson.name_step_and_count();
        if let (Some(step), Some((.., steps))) = (parameters.step, position) {
            // `step == steps` is valid: it is the lesson's end screen.
            self.url_errors
                .extend((step > steps).then(|| invalid_step_error(step, steps)));
            self.update(lesson::Message::GoToStep(step).into());
        }
        if let Some(at) = parameters.seek_to {
            self.player.seek_time(at);
        }
        self.starts_paused = self.is_embedded && parameters.autoplay == Some(false);
        // Lessons control their own playback.
        let was_started = parameters.started_from_poster && !self.tools.lesson.is_active();
        if let Some(play) = parameters.autoplay.or(was_started.then_some(true)) {
            self.player.playback.is_playing =
                play && self.tools.lesson.pending_decision(&self.player).is_none();
        }
        if let Some(at) = parameters.seek_to {
            // A new run must first be simulated up to this time.
            self.player.fast_forward_to(FastForwardTarget::Time(at));
        }
        if let Some(code) = parameters
            .what_if_code
            .filter(|_| self.route.route_for_view(self, ViewId::WhatIf) != TargetRoute::Unavailable)
        {
            self.update(what_if::Message::OpenEncoded(code).into());
        }
        self.refresh();
    }

    /// Restores the simulation run saved in browser storage, if `code` can be decoded. `last_position` is its saved
    /// playhead and playback state.
    pub fn restore_saved_run(&mut self, code: String, last_position: Option<SavedPosition>) {
        let saved = decode_saved_run(&code, last_position.as_ref());
        self.pending_position = last_position.map(|position| {
            let is_same_run = position.belongs_to(&code);
            (position, is_same_run)
        });
        let share = &mut self.tools.share;
        share.restore_last_visit(code, saved, &mut self.player);
        self.apply_effects();
        if self.tools.share.replay_progress().is_none() {
            // The saved run could not be decoded, so the URL parameters apply to the default run.
            self.apply_url_parameters();
        }
        self.refresh();
    }

    /// Lets the user reopen the simulation run saved on their last visit, when the app starts without restoring that
    /// run.
    pub fn offer_last_run(&mut self, code: &str, last_position: Option<&SavedPosition>) {
        let saved = decode_saved_run(code, last_position);
        self.tools.share.set_last_visit_run(code.to_owned(), &saved);
        // The playground has its own run from the start, so the saved run becomes the "previous run" immediately.
        self.refresh_tools();
    }

    /// Switches to the restored `session` and reapplies its saved playback state.
    pub(super) fn resume_saved_run(&mut self, session: Session) {
        // Applied last, because URL parameters override the saved state.
        let parameters = self.url_parameters.take();
        self.replace_session(session, false);
        if let Some((position, is_same_run)) = self.pending_position.take() {
            self.player.playback.is_playing = position.is_playing;
            match position.speed_index {
                Some(step) => self.player.playback.set_speed(Speed::from_index(step)),
                None => self.player.playback.enable_auto_speed(),
            }
            if let Some((watched, open)) = position.scenario.filter(|_| is_same_run) {
                chunks::workbench::restore_scenario(self, watched);
                self.layout.sidebar_open = open;
            }
        }
        self.url_parameters = parameters;
        self.apply_url_parameters();
    }
}

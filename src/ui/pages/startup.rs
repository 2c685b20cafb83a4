//! What the page begins with: what its address asks for, and the run of the last visit.

use super::url_parameters::invalid_step_error;
use super::{Page, SavedPosition, ViewPlacement, decode_saved_run};
use crate::timeline::Session;
use crate::ui::player::{FastForwardTarget, Speed, ViewId};
use crate::ui::tools::{lesson, what_if};
use crate::view::settings::Preset;

/// The workbench's cluster for a new visitor: the number of members, and the seed.
const DEFAULT_MEMBERS_AND_SEED: (usize, u64) = (5, 7);

impl Page {
    /// Creates the workbench as a new visitor gets it.
    pub(crate) fn default_workbench() -> Page {
        let (members, seed) = DEFAULT_MEMBERS_AND_SEED;
        let session = Session::new(Preset::default().with_members(members), seed);
        let mut page = Page::new(session.expect("the first cluster is a valid one"));
        page.player.playback.enable_auto_speed();
        page
    }

    /// Applies what the address asks for, as soon as its run or its lesson is loaded.
    pub fn apply_url_parameters(&mut self) {
        let Some(parameters) = self.url_parameters.take() else {
            return;
        };
        if let Some(speed) = parameters.speed {
            self.player.playback.set_speed(speed);
        }
        if let (Some(step), Some((.., steps))) =
            (parameters.step, self.tools.lesson.step_position())
        {
            // The end of the lesson counts as one more.
            self.url_errors
                .extend((step > steps).then(|| invalid_step_error(step, steps)));
            self.update(lesson::Message::GoToStep(step).into());
        }
        if let Some(at) = parameters.seek_to {
            self.player.seek_time(at);
        }
        // A lesson decides by itself when it plays.
        let was_started = parameters.started_from_poster && !self.tools.lesson.is_active();
        if let Some(play) = parameters.autoplay.or(was_started.then_some(true)) {
            self.player.playback.is_playing =
                play && self.tools.lesson.pending_decision(&self.player).is_none();
        }
        if let Some(at) = parameters.seek_to {
            // A run that has just begun has to reach this moment first.
            self.player.fast_forward_to(FastForwardTarget::Time(at));
        }
        if let Some(code) = parameters
            .what_if_code
            .filter(|_| self.route.placement(self, ViewId::WhatIf) != ViewPlacement::Unavailable)
        {
            self.update(what_if::Message::OpenEncoded(code).into());
        }
        self.refresh();
    }

    /// Restores the run that the browser has stored, if it can be read. `last_position`: where it was, and how it played.
    pub fn restore_saved_run(&mut self, code: String, last_position: Option<SavedPosition>) {
        let saved = decode_saved_run(&code, last_position.as_ref());
        self.pending_position = last_position.map(|position| {
            let is_same_run = position.belongs_to(&code);
            (position, is_same_run)
        });
        self.tools
            .share
            .restore_last_visit(code, saved, &mut self.player);
        self.apply_effects();
        if self.tools.share.open_progress().is_none() {
            // The run could not be read, so the address is about the first run.
            self.apply_url_parameters();
        }
        self.refresh();
    }

    /// Keeps the stored run available while something else is shown.
    pub fn offer_last_run(&mut self, code: &str, last_position: Option<&SavedPosition>) {
        let saved = decode_saved_run(code, last_position);
        self.tools.share.set_last_visit_run(code.to_owned(), &saved);
        // The playground's run is in use from the start, so the stored one becomes the run before it at once.
        self.refresh_tools();
    }

    /// Continues the stored run as it was left.
    pub(super) fn resume_saved_run(&mut self, session: Session) {
        // The address counts more than how the run was left.
        let parameters = self.url_parameters.take();
        self.replace_session(session, false);
        if let Some((position, is_same_run)) = self.pending_position.take() {
            self.player.playback.is_playing = position.is_playing;
            match position.speed_step {
                Some(step) => self.player.playback.set_speed(Speed::from_step(step)),
                None => self.player.playback.enable_auto_speed(),
            }
            if let Some((watched, open)) = position.scenario.filter(|_| is_same_run) {
                self.tools.scenarios.restore(watched, &self.player);
                self.layout.sidebar_open = open;
            }
        }
        self.url_parameters = parameters;
        self.apply_url_parameters();
    }
}

//! What the page begins with: what its address asks for, and the run of the last visit.

use super::url_parameters::no_such_step;
use super::{Page, Place, SavedPosition, saved_run};
use crate::timeline::Session;
use crate::ui::run::{Goal, Speed, ViewId};
use crate::ui::tools::{lesson, what_if};
use crate::view::settings::Preset;

/// The workbench's cluster for a new visitor: the number of members, and the seed.
const FIRST: (usize, u64) = (5, 7);

impl Page {
    /// Creates the workbench as a new visitor gets it.
    pub(crate) fn first_workbench() -> Page {
        let (members, seed) = FIRST;
        let first = Session::new(Preset::default().with_members(members), seed);
        let mut page = Page::new(first.expect("the first cluster is a valid one"));
        page.run.playback.set_automatic();
        page
    }

    /// Applies what the address asks for, as soon as its run or its lesson is loaded.
    pub fn apply_url_parameters(&mut self) {
        let Some(parameters) = self.url_parameters.take() else {
            return;
        };
        if let Some(speed) = parameters.speed {
            self.run.playback.set_speed(speed);
        }
        if let (Some(step), Some((.., steps))) = (parameters.step, self.tools.lesson.place()) {
            // The end of the lesson counts as one more.
            self.mistakes
                .extend((step > steps).then(|| no_such_step(step, steps)));
            self.update(lesson::Message::Step(step).into());
        }
        if let Some(at) = parameters.at {
            self.run.go_to(at);
        }
        // A lesson decides by itself when it plays.
        let was_started = parameters.has_poster && !self.tools.lesson.is_here();
        if let Some(play) = parameters.play.or(was_started.then_some(true)) {
            self.run.playback.playing = play && self.tools.lesson.decides(&self.run).is_none();
        }
        if let Some(at) = parameters.at {
            // A run that has just begun has to reach this moment first.
            self.run.rush(Goal::Time(at));
        }
        if let Some(code) = parameters
            .compare
            .filter(|_| self.kind.place(self, ViewId::WhatIf) != Place::Nowhere)
        {
            self.update(what_if::Message::Open(code).into());
        }
        self.refresh();
    }

    /// Restores the run that the browser has stored, if it can be read. `as_left`: where it was, and how it played.
    pub fn restore(&mut self, code: String, as_left: Option<SavedPosition>) {
        let saved = saved_run(&code, as_left.as_ref());
        self.left = as_left.map(|position| {
            let fits = position.is_of(&code);
            (position, fits)
        });
        self.tools.share.restore(code, saved, &mut self.run);
        self.carry_out();
        if self.tools.share.progress().is_none() {
            // The run could not be read, so the address is about the first run.
            self.apply_url_parameters();
        }
        self.refresh();
    }

    /// Keeps the stored run available while something else is shown.
    pub fn keep_last_visit(&mut self, code: &str, as_left: Option<&SavedPosition>) {
        let saved = saved_run(code, as_left);
        self.tools.share.keep_last_visit(code.to_owned(), &saved);
        // The playground's run is in use from the start, so the stored one becomes the run before it at once.
        self.refresh_tools();
    }

    /// Continues the stored run as it was left.
    pub(super) fn resume(&mut self, session: Session) {
        // The address counts more than how the run was left.
        let parameters = self.url_parameters.take();
        self.adopt(session, false);
        if let Some((position, fits)) = self.left.take() {
            self.run.playback.playing = position.playing;
            match position.speed {
                Some(step) => self.run.playback.set_speed(Speed::at(step)),
                None => self.run.playback.set_automatic(),
            }
            if let Some((watched, open)) = position.scenario.filter(|_| fits) {
                self.tools.scenarios.watch_again(watched, &self.run);
                self.layout.sidebar_open = open;
            }
        }
        self.url_parameters = parameters;
        self.apply_url_parameters();
    }
}

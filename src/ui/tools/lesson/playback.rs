//! Pauses and resumes the simulation as the student moves through a lesson, and updates the screen reader announcement.

use super::quiz_result::score_text;
use super::{CERTAINTY_UI_PARTS, OpenLesson, State, client_requests, decision, rich_text};
use crate::ui::components::close_glossary_tooltip;
use crate::ui::player::{Effect, Navigation, PlaybackHold, Player, ViewId};
use quorum_kv::Request;
use quorum_lesson_view as view;
use quorum_lesson_view::StudentRun;
use quorum_lessons::{Guide, GuideEvent, StepPhase};
use quorum_timeline::{RecordedAction, Session};
use quorum_view::playground;
use quorum_view::replication::ShownKey;
use quorum_words::tr;
use std::rc::Rc;

impl State {
    /// Advances the lesson by `wall_us` of wall-clock time. Returns whether its state changed without user input.
    pub(crate) fn tick(&mut self, wall_us: u64, player: &mut Player) -> bool {
        if self.pacer.tick_solution_delay(wall_us) {
            self.play_solution(player);
        }
        if self.tick_rewind(wall_us, player) {
            return true;
        }
        let Some(OpenLesson { guide, .. }) = &mut self.open_lesson else {
            return false;
        };
        // Resuming playback after the lesson has paused it counts as pressing *Next*.
        if guide.phase() == StepPhase::Stopped && !guide.is_exploring(&player.session) {
            guide.next(&mut player.session);
            self.enter_phase(player);
            return true;
        }
        if let Some(event) = guide.poll(&mut player.session) {
            self.handle_guide_event(event, player);
            return true;
        }
        let has_new_hint = self.pacer.tick_hint_timer(wall_us, guide, &player.session);
        if has_new_hint {
            self.announcement = last_hint_text(guide);
        }
        let has_new_events = self.pacer.pause_after_events(guide, player);
        self.pacer.update_speed(guide, player);
        has_new_hint || has_new_events
    }

    /// Plays the task's solution from its start, which undoes the student's attempt.
    fn play_solution(&mut self, player: &mut Player) {
        self.finish_rewind(player);
        let Some(OpenLesson { guide, .. }) = &mut self.open_lesson else {
            return;
        };
        let own_run = StudentRun::at_playhead(&player.session);
        let generation = guide.session_generation();
        guide.play_solution(&mut player.session);
        self.pacer.enter_phase(guide, player);
        let is_same_session = guide.session_generation() == generation;
        if let Some(run) = own_run {
            self.abandon_run(run, is_same_session, player);
        }
    }

    /// Checks the task's goals after a step, and reveals the first hint if the student's action doesn't lead to them.
    pub(crate) fn after_user_input(&mut self, player: &mut Player) {
        if self.is_rewinding() {
            return;
        }
        if let Some(OpenLesson { guide, .. }) = &mut self.open_lesson
            && guide.phase() == StepPhase::Solving
            && !player.playback.is_playing
            && let Some(event) = guide.poll(&mut player.session)
        {
            self.handle_guide_event(event, player);
        }
        if let Some(OpenLesson { guide, .. }) = &mut self.open_lesson
            && self.pacer.is_off_track(guide, player)
            && guide.revealed_hints().is_empty()
            && guide.reveal_hint()
        {
            self.pacer.reset_hint_timer();
            self.announcement = last_hint_text(guide);
        }
    }

    /// Handles a lesson state change caused by the simulation rather than by the user.
    fn handle_guide_event(&mut self, event: GuideEvent, player: &mut Player) {
        match event {
            GuideEvent::AutoPaused => player.playback.is_playing = false,
            GuideEvent::Unfrozen => player.playback.hold = PlaybackHold::None,
            GuideEvent::GoalReached | GuideEvent::TaskCompleted => {
                self.pacer.reset_hint_timer();
                self.shows_wait_hint = false;
                if let Some(open) = &mut self.open_lesson {
                    open.save_completed_run(player);
                }
                let is_frozen = self.guide().is_some_and(Guide::is_frozen);
                player.playback.hold = if is_frozen {
                    PlaybackHold::ForUser
                } else {
                    PlaybackHold::None
                };
                self.announcement = tr!("lesson.reached").to_owned();
            }
            GuideEvent::PlaybackStopped | GuideEvent::StepOpened => {
                self.enter_phase_and_focus(player)
            }
        }
    }

    /// Calls `enter_phase`, then moves the keyboard focus to the *Next* button. If a quiz question or task is waiting,
    /// focuses that instead, so that pressing Enter doesn't skip it.
    pub(super) fn enter_phase_and_focus(&mut self, player: &mut Player) {
        self.enter_phase(player);
        player.emit(Navigation::CloseView(ViewId::Why));
        // The selection belongs to the previous phase.
        player.emit(Effect::CloseCard);
        player.emit(Effect::Focus(self.focus_target()));
    }

    fn focus_target(&self) -> &'static str {
        match self.phase() {
            Some(StepPhase::Asking) => "#lesson-question",
            Some(StepPhase::Solving) => "#lesson-words",
            _ => "#lesson-next",
        }
    }

    /// Returns the element to focus if a link has opened another step than the student's own.
    pub(crate) fn focus_target_of_link(&self) -> Option<&'static str> {
        let open = self.open_lesson.as_ref()?;
        (open.guide.screen_index() != open.work.progress.resume_step()).then(|| self.focus_target())
    }

    /// Pauses or resumes playback for the lesson step's current phase (reading, answering, watching, …), and updates
    /// the screen reader announcement. Must be called after every change of step or phase.
    pub(crate) fn enter_phase(&mut self, player: &mut Player) {
        let Some(open) = &mut self.open_lesson else {
            return;
        };
        open.continue_retry(&mut player.session);
        let generation = open.guide.session_generation();
        if std::mem::replace(&mut open.run_generation, generation) != generation {
            // The page has saved the old run.
            drop(open.guide.take_replaced_session());
            player.emit(Effect::SessionReplaced);
        }
        let guide = &open.guide;
        player.lesson_step_start = Some(match guide.phase() {
            StepPhase::Finished => guide.played_step().end.time,
            _ => guide.played_step().start.time,
        });
        player.status_filter = None;
        if let Some(&vocabulary) = open.vocabulary.get(guide.step_index()) {
            player.status_filter = Some(Rc::new(move |it| vocabulary.restrict(it)));
        }
        // A glossary term that is removed from the DOM gets no event that would close its tooltip.
        close_glossary_tooltip();
        self.pacer.reset_hint_timer();
        self.submission_form = std::mem::take(&mut open.next_form);
        let is_deciding = guide.phase() == StepPhase::Asking && guide.decision().is_some();
        if is_deciding {
            // The workbench would reveal more than the deciding member knows.
            player.emit(Effect::ShowLessonOnly);
        }
        if guide.broken_rule().is_some() {
            open.wrong_decision_steps.insert(guide.step_index());
        }
        player.playback.is_playing = guide.phase() != StepPhase::Stopped && !is_deciding;
        self.pacer.enter_phase(guide, player);
        (player.error, player.status) = (None, None);
        if self.legend_checked_for != Some((open.name.clone(), guide.step_index())) {
            self.legend_checked_for = Some((open.name.clone(), guide.step_index()));
            self.known_symbols.end_step();
            // A quiz question or task has enough text already, so new legend symbols wait for a step about the diagram.
            if guide.phase() == StepPhase::Reading && is_about_cluster_diagram(guide) {
                let parts = guide.visible_parts();
                self.known_symbols.start_step(&player.session, &parts);
            }
        }
        if let StepPhase::Reading | StepPhase::Asking | StepPhase::Solving = guide.phase() {
            self.step_start_revision = view::newest_revision(player.session.world());
        }
        if guide.phase() == StepPhase::Solving {
            let (key, value) = initial_key_value(&guide.played_step().actions, &player.session);
            player.emit(Effect::PrefillWriteForm(key, value));
            player.reset_endpoint();
        }
        self.pacer.update_speed(guide, player);
        let is_correct = self.is_answer_correct();
        if let Some(open) = &mut self.open_lesson {
            open.save_step(is_correct, player);
        }
        self.update_announcement(player);
    }

    /// Recomputes the screen reader announcement, and the consequences of a Raft rule that the student chose to break.
    pub(super) fn update_announcement(&mut self, player: &Player) {
        let Some(open) = &mut self.open_lesson else {
            return;
        };
        let guide = &open.guide;
        let is_over = guide.broken_rule().is_some() && guide.phase() == StepPhase::Stopped;
        open.rule_violation = is_over
            .then(|| view::rule_impact(guide, &player.session))
            .flatten();
        self.announcement = rich_text::announcement(&view::step_page(guide, &player.session))
            + &decision::outcome_announcement(open);
        if let Some(score) = score_text(open).filter(|_| guide.phase() == StepPhase::Finished) {
            self.announcement.insert_str(0, &format!("{score}. "));
        }
    }
}

/// Returns whether the lesson step plays a script or highlights something, so that the student is looking at the
/// cluster diagram. Always `false` if the step shows a chart in place of the diagram.
fn is_about_cluster_diagram(guide: &Guide) -> bool {
    let step = guide.step();
    let has_chart = step
        .ui_parts()
        .any(|part| CERTAINTY_UI_PARTS.contains(&part));
    !has_chart && (!step.script.is_empty() || !guide.highlights().is_empty())
}

fn last_hint_text(guide: &Guide) -> String {
    let hints = guide.revealed_hints();
    let last = hints.last();
    last.map_or_else(String::new, |hint| rich_text::plain_text(hint.text))
}

/// Returns the key and value that prefill the write form for a task: those of the first request in the task's solution,
/// or else the key of the latest write, without a value.
fn initial_key_value(actions: &[RecordedAction], session: &Session) -> (String, Option<String>) {
    let first = client_requests(actions).find_map(|request| {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let value = match request {
            Request::Put(put) => text(&put.value),
            _ => String::new(),
        };
        Some((text(request.key()?), Some(value)))
    });
    first.unwrap_or_else(|| {
        let mut written = ShownKey::default();
        written.update(session);
        let key = Some(written.get()).filter(|key| !key.is_empty());
        (key.unwrap_or(playground::KEY).to_owned(), None)
    })
}

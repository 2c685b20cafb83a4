//! Follows the run of a lesson: stops it where the lesson needs it, and sets the text for a screen reader.

use super::submission::SubmissionForm;
use super::{CERTAINTY_PARTS, OpenLesson, State, client_requests, decision, rich_text};
use crate::kv::Request;
use crate::lessons::{Guide, GuideEvent, StepPhase};
use crate::timeline::RecordedAction;
use crate::ui::components::close_definition;
use crate::ui::player::{Effect, Navigation, Player, ViewId, Wait};
use crate::view::lesson as view;
use crate::words::tr;

impl State {
    /// Checks how far the lesson has got after this much wall-clock time. Returns whether something has changed by
    /// itself.
    pub fn tick(&mut self, wall_us: u64, player: &mut Player) -> bool {
        let Some(OpenLesson { guide, .. }) = &mut self.open else {
            return false;
        };
        // Somebody who plays a run that the lesson has stopped wants to go on.
        if guide.phase() == StepPhase::Stopped && !guide.is_exploring(&player.session) {
            guide.next(&mut player.session);
            self.enter_phase(player);
            return true;
        }
        if self.pacer.tick_highlight(wall_us) {
            guide.show_me(&mut player.session);
            self.pacer.enter_phase(guide, player);
        }
        if let Some(event) = guide.poll(&mut player.session) {
            self.handle_guide_event(event, player);
            return true;
        }
        let is_new = self.pacer.tick_hint_timer(wall_us, guide, &player.session);
        if is_new {
            self.announcement = last_hint_text(guide);
        }
        let has_news = self.pacer.pause_after_events(guide, player);
        self.pacer.update_speed(guide, player);
        is_new || has_news
    }

    /// Looks at what a person has just done. What does not lead to the goal brings a hint at once.
    pub fn hint_if_off_track(&mut self, player: &Player) {
        if let Some(OpenLesson { guide, .. }) = &mut self.open
            && self.pacer.is_off_track(guide, player)
            && guide.revealed_hints().is_empty()
            && guide.reveal_hint()
        {
            self.pacer.reset_hint_timer();
            self.announcement = last_hint_text(guide);
        }
    }

    /// Reacts to a change that nobody has asked for.
    fn handle_guide_event(&mut self, event: GuideEvent, player: &mut Player) {
        match event {
            GuideEvent::Rested => player.playback.is_playing = false,
            GuideEvent::Moved => player.playback.wait = Wait::None,
            GuideEvent::Reached | GuideEvent::Done => {
                self.pacer.reset_hint_timer();
                self.shows_wait_hint = false;
                if let Some(open) = &mut self.open {
                    open.save_completed_run(player);
                }
                let is_frozen = self
                    .open
                    .as_ref()
                    .is_some_and(|open| open.guide.is_frozen());
                player.playback.wait = if is_frozen { Wait::ForUser } else { Wait::None };
                self.announcement = tr!("lesson.reached").to_owned();
            }
            GuideEvent::Stopped | GuideEvent::Opened => self.enter_phase_and_focus(player),
        }
    }

    /// Shows another place. The question or the task gets the focus, so that Enter does not skip it, or else the button
    /// that leads on.
    pub(super) fn enter_phase_and_focus(&mut self, player: &mut Player) {
        self.enter_phase(player);
        player.emit(Navigation::Close(ViewId::Why));
        // What was selected belongs to the place before.
        player.emit(Effect::CloseActionBar);
        player.emit(Effect::Focus(match self.phase() {
            Some(StepPhase::Asking) => "#lesson-question",
            Some(StepPhase::Doing) => "#lesson-words",
            _ => "#lesson-next",
        }));
    }

    /// Must be called when the lesson is at another place: pauses or plays the run as needed there, and sets the text
    /// for a screen reader.
    pub fn enter_phase(&mut self, player: &mut Player) {
        let Some(open) = &mut self.open else {
            return;
        };
        if std::mem::replace(&mut open.run_generation, open.guide.session_generation())
            != open.run_generation
        {
            player.emit(Effect::SessionReplaced(open.guide.take_replaced_session()));
        }
        let guide = &open.guide;
        // A term that leaves the page gets no event to close its tooltip.
        close_definition();
        self.pacer.reset_hint_timer();
        self.submission_form = SubmissionForm::default();
        let decides = guide.phase() == StepPhase::Asking && guide.decision().is_some();
        if decides {
            // The workbench would show everything.
            player.emit(Effect::ShowLesson);
        }
        if guide.broken_rule().is_some() {
            open.rule_breaking_steps.insert(guide.step_index());
        }
        player.playback.is_playing = guide.phase() != StepPhase::Stopped && !decides;
        self.pacer.enter_phase(guide, player);
        (player.error, player.status) = (None, None);
        if self.legend_step != Some((open.name.clone(), guide.step_index())) {
            self.legend_step = Some((open.name.clone(), guide.step_index()));
            self.symbols.end_step();
            // A step with a question or a task has enough to read, so the legend waits for one that is about the ring.
            if guide.phase() == StepPhase::Reading && is_about_cluster_diagram(guide) {
                self.symbols
                    .start_step(&player.session, &guide.visible_parts());
            }
        }
        if matches!(
            guide.phase(),
            StepPhase::Reading | StepPhase::Asking | StepPhase::Doing
        ) {
            self.step_start_revision = view::newest_revision(player.session.world());
        }
        match guide.phase() {
            StepPhase::Finished => self.progress.mark_finished(&open.name),
            _ => self.progress.record_step(&open.name, guide.step_index()),
        }
        if guide.phase() == StepPhase::Doing {
            let (key, value) = initial_key_value(&guide.played_step().actions);
            player.emit(Effect::PrefillWriteForm(key, value));
            player.reset_endpoint();
        }
        self.pacer.update_speed(guide, player);
        self.update_announcement(player);
    }

    /// Puts into words what has come of an answer, and sets the text for a screen reader.
    pub(super) fn update_announcement(&mut self, player: &Player) {
        let Some(open) = &mut self.open else {
            return;
        };
        let guide = &open.guide;
        let is_over = guide.broken_rule().is_some() && guide.phase() == StepPhase::Stopped;
        open.rule_violation = is_over
            .then(|| view::rule_impact(guide, &player.session))
            .flatten();
        self.announcement = rich_text::announcement(&view::page(guide, &player.session))
            + &decision::outcome_announcement(open);
    }
}

/// Whether the step plays a script or points at something, and no chart takes the place of the ring.
fn is_about_cluster_diagram(guide: &Guide) -> bool {
    let step = guide.step();
    let has_chart = step.parts().any(|part| CERTAINTY_PARTS.contains(&part));
    !has_chart && (!step.story.is_empty() || !guide.highlights().is_empty())
}

fn last_hint_text(guide: &Guide) -> String {
    let hints = guide.revealed_hints();
    { hints.last() }.map_or_else(String::new, |hint| rich_text::plain_text(hint.text))
}

/// The key that a task asks for first, and its value, so that the form has both already. A task that asks for none has
/// those with which every form begins.
fn initial_key_value(actions: &[RecordedAction]) -> (String, String) {
    let first = client_requests(actions).find_map(|request| {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let value = match request {
            Request::Put(put) => text(&put.value),
            _ => String::new(),
        };
        Some((text(request.key()?), value))
    });
    first.unwrap_or_else(|| ("name".to_owned(), "joe".to_owned()))
}

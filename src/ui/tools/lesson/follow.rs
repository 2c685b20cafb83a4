//! Follows the run of a lesson: stops it where the lesson needs it, and sets the text for a screen reader.

use super::proof::Proved;
use super::{CERTAINTY, Open, State, decision, requests, words};
use crate::kv::Request;
use crate::lessons::{Guide, GuideEvent, StepPhase};
use crate::timeline::RecordedAction;
use crate::ui::elements::close_definition;
use crate::ui::run::{Effect, Navigation, Run, ViewId, Wait};
use crate::view::lesson as view;
use crate::words::tr;

impl State {
    /// Checks how far the lesson has got after this much wall-clock time. Returns whether something has changed by
    /// itself.
    pub fn pass(&mut self, wall_us: u64, run: &mut Run) -> bool {
        let Some(Open { guide, .. }) = &mut self.open else {
            return false;
        };
        // Somebody who plays a run that the lesson has stopped wants to go on.
        if guide.phase() == StepPhase::Stopped && !guide.is_exploring(&run.session) {
            guide.next(&mut run.session);
            self.arrive(run);
            return true;
        }
        if self.pace.has_shown_control(wall_us) {
            guide.show_me(&mut run.session);
            self.pace.begin(guide, run);
        }
        if let Some(event) = guide.poll(&mut run.session) {
            self.react(event, run);
            return true;
        }
        let is_new = self.pace.wait(wall_us, guide, &run.session);
        if is_new {
            self.said = last_hint(guide);
        }
        let has_news = self.pace.follow_story(guide, run);
        self.pace.set_speed(guide, run);
        is_new || has_news
    }

    /// Looks at what a person has just done. What does not lead to the goal brings a hint at once.
    pub fn look(&mut self, run: &Run) {
        if let Some(Open { guide, .. }) = &mut self.open
            && self.pace.is_astray(guide, run)
            && guide.revealed_hints().is_empty()
            && guide.reveal_hint()
        {
            self.pace.progress();
            self.said = last_hint(guide);
        }
    }

    /// Reacts to a change that nobody has asked for.
    fn react(&mut self, event: GuideEvent, run: &mut Run) {
        match event {
            GuideEvent::Rested => run.playback.playing = false,
            GuideEvent::Moved => run.playback.wait = Wait::Not,
            GuideEvent::Reached | GuideEvent::Done => {
                self.pace.progress();
                self.needs_time = false;
                if let Some(open) = &mut self.open {
                    open.keep_run(run);
                }
                let stands = self
                    .open
                    .as_ref()
                    .is_some_and(|open| open.guide.is_frozen());
                run.playback.wait = if stands { Wait::Acts } else { Wait::Not };
                self.said = tr!("lesson.reached").to_owned();
            }
            GuideEvent::Stopped | GuideEvent::Opened => self.show_place(run),
        }
    }

    /// Shows another place. The question or the task gets the focus, so that Enter does not skip it, or else the button
    /// that leads on.
    pub(super) fn show_place(&mut self, run: &mut Run) {
        self.arrive(run);
        run.ask(Navigation::Close(ViewId::Why));
        // What was selected belongs to the place before.
        run.ask(Effect::CloseBar);
        run.ask(Effect::Focus(match self.phase() {
            Some(StepPhase::Asking) => "#lesson-question",
            Some(StepPhase::Doing) => "#lesson-words",
            _ => "#lesson-next",
        }));
    }

    /// Must be called when the lesson is at another place: pauses or plays the run as needed there, and sets the text
    /// for a screen reader.
    pub fn arrive(&mut self, run: &mut Run) {
        let Some(open) = &mut self.open else {
            return;
        };
        if std::mem::replace(&mut open.runs, open.guide.session_generation()) != open.runs {
            run.ask(Effect::Replaced(open.guide.take_replaced_session()));
        }
        let guide = &open.guide;
        // A term that leaves the page gets no event to close its tooltip.
        close_definition();
        self.pace.progress();
        self.proved = Proved::default();
        let decides = guide.phase() == StepPhase::Asking && guide.decision().is_some();
        if decides {
            // The workbench would show everything.
            run.ask(Effect::ShowLesson);
        }
        if guide.broken_rule().is_some() {
            open.tried.insert(guide.step_index());
        }
        run.playback.playing = guide.phase() != StepPhase::Stopped && !decides;
        self.pace.begin(guide, run);
        (run.notice, run.status) = (None, None);
        if self.explained != Some((open.name.clone(), guide.step_index())) {
            self.explained = Some((open.name.clone(), guide.step_index()));
            self.met.leave();
            // A step with a question or a task has enough to read, so the legend waits for one that is about the ring.
            if guide.phase() == StepPhase::Reading && is_about_ring(guide) {
                self.met.begin(&run.session, &guide.visible_parts());
            }
        }
        if matches!(
            guide.phase(),
            StepPhase::Reading | StepPhase::Asking | StepPhase::Doing
        ) {
            self.began = view::newest_revision(run.session.world());
        }
        match guide.phase() {
            StepPhase::Finished => self.progress.finish(&open.name),
            _ => self.progress.reach(&open.name, guide.step_index()),
        }
        if guide.phase() == StepPhase::Doing {
            let (key, value) = written(&guide.played_step().actions);
            run.ask(Effect::Fill(key, value));
            run.talk_to_anybody();
        }
        self.pace.set_speed(guide, run);
        self.tell(run);
    }

    /// Puts into words what has come of an answer, and sets the text for a screen reader.
    pub(super) fn tell(&mut self, run: &Run) {
        let Some(open) = &mut self.open else {
            return;
        };
        let guide = &open.guide;
        let is_over = guide.broken_rule().is_some() && guide.phase() == StepPhase::Stopped;
        open.harm = is_over
            .then(|| view::rule_impact(guide, &run.session))
            .flatten();
        self.said = words::said(&view::page(guide, &run.session)) + &decision::said(open);
    }
}

/// Whether the step plays a script or points at something, and no chart takes the place of the ring.
fn is_about_ring(guide: &Guide) -> bool {
    let step = guide.step();
    let has_chart = step.parts().any(|part| CERTAINTY.contains(&part));
    !has_chart && (!step.story.is_empty() || !guide.highlights().is_empty())
}

fn last_hint(guide: &Guide) -> String {
    let hints = guide.revealed_hints();
    { hints.last() }.map_or_else(String::new, |hint| words::plain(hint.text))
}

/// The key that a task asks for first, and its value, so that the form has both already. A task that asks for none has
/// those with which every form begins.
fn written(story: &[RecordedAction]) -> (String, String) {
    let first = requests(story).find_map(|request| {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let value = match request {
            Request::Put(put) => text(&put.value),
            _ => String::new(),
        };
        Some((text(request.key()?), value))
    });
    first.unwrap_or_else(|| ("name".to_owned(), "joe".to_owned()))
}

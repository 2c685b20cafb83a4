//! The events that the app reports to the host page.

use crate::ui::pages::Page;
use crate::ui::tools::scenario_bar::StopProgress;
use quorum_lessons::StepPhase;
use serde_json::{Value, json};

/// The app state that is compared between updates to generate events for the host page.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct ReportedState {
    leader: Option<(String, u64)>,
    commit_index: u64,
    has_violation: bool,
    is_playing: bool,
    /// The current lesson step, as the JSON payload of the `step`, `goal` and `end` events.
    step_payload: Option<Value>,
    is_answer_correct: Option<bool>,
    lesson_phase: Option<StepPhase>,
    load_error: Option<String>,
    /// The progress of a code block. Other embeds don't report it.
    progress: Option<StopProgress>,
}

impl ReportedState {
    pub(crate) fn capture(page: &Page) -> ReportedState {
        // The run that is loaded until a scenario opens is never shown.
        let problem = page.tools.scenario_bar.problems.first();
        if problem.is_some() || page.navigator.is_opening_scenario() {
            return ReportedState {
                load_error: problem.map(|it| it.text()),
                ..ReportedState::default()
            };
        }
        let (frame, lesson) = (page.player.frame(), &page.tools.lesson);
        let vitals = &frame.health;
        let leader = vitals.leader.map(|id| frame.names.member(id));
        let commits = frame.members.iter().map(|member| member.commit.0);
        let step = lesson.name_step_and_count().zip(lesson.guide());
        let step = step.map(|((lesson, step, steps), guide)| {
            json!({
                "lesson": lesson,
                "step": step + 1,
                "steps": steps,
                "asks": guide.step().is_interactive(),
                "asking": guide.lesson().interactive_step_count(),
            })
        });
        ReportedState {
            leader: leader.map(|name| (name, vitals.term.0)),
            commit_index: commits.max().unwrap_or_default(),
            has_violation: vitals.has_violation,
            is_playing: page.player.playback.is_playing,
            step_payload: step,
            is_answer_correct: lesson.is_answer_correct(),
            lesson_phase: lesson.phase(),
            load_error: { lesson.error().or(page.tools.share.error()) }.map(str::to_owned),
            progress: page
                .layout
                .block_mode
                .and(page.tools.scenario_bar.shown_step)
                .map(|it| it.progress),
        }
    }

    /// Returns the name and JSON payload of each host event caused by the change from `self` to `now`.
    pub(crate) fn diff_events(&self, now: &ReportedState) -> Vec<(&'static str, Value)> {
        let mut events = Vec::new();
        if self.is_playing != now.is_playing {
            events.push(("play", json!({ "playing": now.is_playing })));
        }
        if self.leader != now.leader {
            let (member, term) = now.leader.clone().unzip();
            events.push(("leader", json!({ "member": member, "term": term })));
        }
        if self.commit_index < now.commit_index {
            events.push(("commit", json!({ "index": now.commit_index })));
        }
        if !self.has_violation && now.has_violation {
            events.push(("violation", json!({})));
        }
        // `step` precedes `answer`, so that a host page that connects late knows which question was answered.
        if self.step_payload != now.step_payload
            && let Some(step) = &now.step_payload
        {
            events.push(("step", step.clone()));
        }
        if self.is_answer_correct != now.is_answer_correct
            && let Some(right) = now.is_answer_correct
        {
            events.push(("answer", json!({ "right": right })));
        }
        if let Some(step) = &now.step_payload {
            let entered =
                |phase| self.lesson_phase != now.lesson_phase && now.lesson_phase == Some(phase);
            if entered(StepPhase::Done { by_student: true }) {
                events.push(("goal", step.clone()));
            } else if entered(StepPhase::Finished) {
                events.push(("end", step.clone()));
            }
        }
        if self.progress != now.progress
            && let Some(it) = now.progress
        {
            let details = json!({ "stop": it.stop, "lastStop": it.last_stop, "isUnderWay": it.is_before_stop });
            events.push(("progress", details));
        }
        if self.load_error != now.load_error
            && let Some(error) = &now.load_error
        {
            events.push(("error", json!({ "message": error })));
        }
        events
    }
}

//! The embedding API: method calls from the host page (around the iframe), and the events reported back to it.

use super::url_parameters::parse_seconds;
use super::{Page, chunks};
use crate::lessons::StepPhase;
use crate::ui::browser::HostCall;
use crate::ui::player::{Chunk, Effect, Speed};
use crate::ui::tools::{lesson, share};
use crate::words::tr;
use serde_json::{Value, json};
use std::collections::VecDeque;

/// The methods that the host page can call, listed in the error for an unknown one.
const METHODS: [&str; 9] = [
    "connect",
    "play",
    "pause",
    "seek",
    "speed",
    "step",
    "act",
    "load",
    "recording",
];

/// A function that returns the error of the last attempt to load a lesson or a run.
type PageLoadErrorFn = fn(&Page) -> Option<&str>;

/// Calls from the host page that have no response yet.
#[derive(Default)]
pub struct HostCallQueue {
    /// The calls not yet started, oldest first.
    pending: VecDeque<HostCall>,
    /// The id of the `load` call in progress, and the function that returns its error.
    load_in_progress: Option<(f64, PageLoadErrorFn)>,
}

impl HostCallQueue {
    /// Returns the Wasm chunk that the next call is waiting for, if any.
    pub(super) fn missing_chunk(&self) -> Option<Chunk> {
        self.pending.front().and_then(missing_chunk)
    }
}

/// Returns the Wasm chunk that must still be loaded before `call` can run, if any.
fn missing_chunk(call: &HostCall) -> Option<Chunk> {
    let needs_lesson = match &call.method[..] {
        "act" => true,
        "load" => !is_run_link_or_script(&call.argument),
        _ => false,
    };
    (needs_lesson && !Chunk::Lesson.is_loaded()).then_some(Chunk::Lesson)
}

/// Returns whether the argument of the host page's `load` call is a share link or a script, rather than a lesson name.
fn is_run_link_or_script(argument: &str) -> bool {
    argument.contains("r=") || argument.split_whitespace().count() > 1
}

impl Page {
    /// Queues a call from the host page. Its response is pushed to [`Page::effects`], immediately or later.
    pub fn enqueue_host_call(&mut self, call: HostCall) {
        if missing_chunk(&call).is_some() {
            self.retry_failed_chunks();
        }
        self.host_calls.pending.push_back(call);
        self.process_host_calls();
    }

    /// Executes the queued calls from the host page (around the iframe) in order.
    ///
    /// The queue waits while a lesson or run is loading, so that later calls act on the loaded content. It also waits
    /// while the next call's Wasm chunk loads. If that chunk can't be loaded, the call fails.
    pub fn process_host_calls(&mut self) {
        while !self.tools.lesson.is_loading()
            && !self.is_opening_scenario()
            && self.tools.share.replay_progress().is_none()
        {
            if let Some((id, load_error)) = self.host_calls.load_in_progress.take() {
                let error = load_error(self).map(str::to_owned);
                let result = error.map_or(Ok(Value::Null), Err);
                self.effects.push(Effect::RespondToHost(id, result));
            } else if let Some(chunk) = self.host_calls.missing_chunk()
                && !self.has_chunk_failed(chunk)
            {
                return;
            } else if let Some(call) = self.host_calls.pending.pop_front() {
                self.execute_host_call(&call);
            } else {
                return;
            }
        }
    }

    fn execute_host_call(&mut self, call: &HostCall) {
        let (id, method, argument) = (call.id, &call.method[..], &call.argument[..]);
        let result = match method {
            _ if missing_chunk(call).is_some() => Err(tr!("chunk.failed").to_owned()),
            "act" => chunks::lesson::run_statement(argument, &mut self.player)
                .map_or(Ok(Value::Null), Err),
            "load" if argument.contains("#s=") => {
                Err("load can't open a script; set the script attribute instead".to_owned())
            }
            "load" => return self.load_lesson_or_run(id, argument),
            "connect" => Ok(Value::Null),
            // Only `embed/scorm.js` calls this, so it is not in `METHODS`.
            "restore-answers" => {
                self.update(lesson::Message::RestoreGradedAnswers(argument.to_owned()).into());
                Ok(Value::Null)
            }
            "play" | "pause" => {
                let playback = &mut self.player.playback;
                if playback.appears_playing() != (method == "play") {
                    playback.toggle();
                }
                Ok(Value::Null)
            }
            "seek" => self.seek(argument),
            "speed" => self.set_speed(argument),
            "step" => self.go_to_step(argument),
            "recording" => self.player.share_fragment().map(Value::from),
            _ => Err(format!(
                "unknown method {method}; expected one of: {}",
                METHODS.join(", ")
            )),
        };
        self.effects.push(Effect::RespondToHost(id, result));
        self.refresh();
    }

    /// Starts loading `source`, which is a lesson name or a simulation run as text. `id` identifies the host page's
    /// request, which is answered when loading ends.
    fn load_lesson_or_run(&mut self, id: f64, source: &str) {
        if is_run_link_or_script(source) {
            self.host_calls.load_in_progress = Some((id, |page| page.tools.share.error()));
            self.update(share::Message::OpenRun(source.to_owned()).into());
        } else {
            self.host_calls.load_in_progress = Some((id, |page| page.tools.lesson.error()));
            self.update(lesson::Message::Open(source.to_owned()).into());
        }
    }

    fn seek(&mut self, to: &str) -> Result<Value, String> {
        let time = parse_seconds(to)
            .ok_or_else(|| format!("seek needs a time in seconds, for example 1.5, not {to}"))?;
        self.player.seek_time(time);
        Ok(Value::Null)
    }

    fn set_speed(&mut self, label: &str) -> Result<Value, String> {
        let speed = Speed::from_label(label).ok_or_else(|| {
            format!("speed must be a preset from 1/1000 to 10, for example 1/50, not {label}")
        })?;
        self.player.playback.set_speed(speed);
        Ok(Value::Null)
    }

    fn go_to_step(&mut self, number: &str) -> Result<Value, String> {
        let progress = self.tools.lesson.name_step_and_count();
        let (_, _, steps) = progress.ok_or("step needs an open lesson")?;
        let step = number.parse().ok();
        let step = step.filter(|step| (1..=steps).contains(step));
        let step =
            step.ok_or_else(|| format!("step must be a number from 1 to {steps}, not {number}"))?;
        self.update(lesson::Message::GoToStep(step - 1).into());
        Ok(Value::Null)
    }
}

/// The app state that is compared between updates to generate events for the host page.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ReportedState {
    leader: Option<(String, u64)>,
    commit_index: u64,
    has_violation: bool,
    is_playing: bool,
    /// The current lesson step, as the JSON payload of the `step`, `goal` and `end` events.
    step_payload: Option<Value>,
    is_answer_right: Option<bool>,
    lesson_phase: Option<StepPhase>,
    load_error: Option<String>,
}

impl ReportedState {
    pub fn capture(page: &Page) -> ReportedState {
        // The run that is loaded until a scenario opens is never shown.
        let problem = page.tools.scenario_bar.problems.first();
        if problem.is_some() || page.is_opening_scenario() {
            return ReportedState {
                load_error: problem.map(|it| it.text()),
                ..ReportedState::default()
            };
        }
        let (frame, lesson) = (page.player.frame(), &page.tools.lesson);
        let vitals = &frame.vitals;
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
            has_violation: vitals.violated,
            is_playing: page.player.playback.is_playing,
            step_payload: step,
            is_answer_right: lesson.is_answer_correct(),
            lesson_phase: lesson.phase(),
            load_error: { lesson.error().or(page.tools.share.error()) }.map(str::to_owned),
        }
    }

    /// Returns the name and JSON payload of each host event caused by the change from `self` to `now`.
    pub fn diff_events(&self, now: &ReportedState) -> Vec<(&'static str, Value)> {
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
        if self.is_answer_right != now.is_answer_right
            && let Some(right) = now.is_answer_right
        {
            events.push(("answer", json!({ "right": right })));
        }
        if let Some(step) = &now.step_payload {
            let entered =
                |phase| self.lesson_phase != now.lesson_phase && now.lesson_phase == Some(phase);
            if entered(StepPhase::Done { by_learner: true }) {
                events.push(("goal", step.clone()));
            } else if entered(StepPhase::Finished) {
                events.push(("end", step.clone()));
            }
        }
        if self.load_error != now.load_error
            && let Some(error) = &now.load_error
        {
            events.push(("error", json!({ "message": error })));
        }
        events
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;
    use crate::timeline::Session;

    fn send_call(page: &mut Page, id: f64, method: &str, argument: &str) {
        page.enqueue_host_call(HostCall {
            id,
            method: method.to_owned(),
            argument: argument.to_owned(),
        });
    }

    fn take_responses(page: &mut Page) -> Vec<(f64, Result<Value, String>)> {
        page.take_effects(|effect| match effect {
            Effect::RespondToHost(id, answer) => Some((*id, answer.clone())),
            _ => None,
        })
    }

    #[test]
    fn host_calls_are_answered_in_order_and_changes_become_events() {
        let mut page = Page::new(Session::new(WorldOptions::with_members(3), 7).unwrap());
        page.player.session.advance(3_000_000);
        page.refresh();
        let before = ReportedState::capture(&page);
        send_call(&mut page, 1.0, "act", "crash leader");
        send_call(&mut page, 2.0, "act", "crush leader");
        send_call(&mut page, 3.0, "seek", "soon");
        send_call(&mut page, 4.0, "recording", "");
        send_call(&mut page, 5.0, "dance", "");
        let answers = take_responses(&mut page);
        let ids: Vec<f64> = answers.iter().map(|(id, _)| *id).collect();
        assert_eq!(ids, [1.0, 2.0, 3.0, 4.0, 5.0]);
        assert_eq!(answers[0].1, Ok(Value::Null));
        let error = |index: usize| answers[index].1.clone().unwrap_err();
        assert!(error(1).contains("crash"), "{}", error(1));
        assert!(error(2).contains("1.5") && error(4).contains("recording"));
        assert!(matches!(&answers[3].1, Ok(Value::String(link)) if link.starts_with("#r=")));
        let events = before.diff_events(&ReportedState::capture(&page));
        let leader = events.iter().find(|(event, _)| *event == "leader").unwrap();
        assert_eq!(leader.1["member"], Value::Null);
    }

    #[test]
    fn calls_made_while_a_lesson_loads_wait_and_apply_to_it() {
        let mut page = Page::new(Session::new(WorldOptions::with_members(3), 7).unwrap());
        let finish_load = |page: &mut Page, text: Result<String, String>| {
            let wanted = page.take_effects(|effect| match effect {
                Effect::Fetch(address, _) => Some(address.clone()),
                _ => None,
            });
            let from = wanted.last().unwrap().clone();
            page.update(lesson::Message::Loaded(from, text).into());
            page.process_host_calls();
            take_responses(page)
        };
        let lesson = std::fs::read_to_string("lessons/leader-crashes/en.md").unwrap();
        send_call(&mut page, 1.0, "load", "leader-crashes");
        send_call(&mut page, 2.0, "act", "crash leader");
        send_call(&mut page, 3.0, "step", "99");
        send_call(&mut page, 4.0, "step", "2");
        assert_eq!(take_responses(&mut page), []);
        let results = finish_load(&mut page, Ok(lesson));
        assert_eq!(results[0], (1.0, Ok(Value::Null)));
        assert_eq!(results[1], (2.0, Ok(Value::Null)));
        let error = results[2].1.clone().unwrap_err();
        assert!(error.contains("from 1 to 3"), "{error}");
        assert_eq!(results[3], (4.0, Ok(Value::Null)));

        send_call(&mut page, 5.0, "load", "keyz");
        let results = finish_load(&mut page, Err("404".to_owned()));
        assert!(matches!(&results[..], [(5.0, Err(message))] if message.contains("keyz")));
        send_call(&mut page, 6.0, "load", "#r=nothing");
        assert!(matches!(&take_responses(&mut page)[..], [(6.0, Err(_))]));
        send_call(&mut page, 7.0, "load", "#s=K0gsKsnMzwMA");
        let results = take_responses(&mut page);
        assert!(matches!(&results[..], [(7.0, Err(it))] if it.contains("script attribute")));
    }
}

//! The embedding page: it can do what a person can, and is told what happens.

use super::url_parameters::seconds;
use super::{Page, chunks};
use crate::lessons::StepPhase;
use crate::ui::browser::Call;
use crate::ui::run::{Chunk, Effect, Speed};
use crate::ui::tools::{lesson, share};
use crate::words::tr;
use serde_json::{Value, json};
use std::collections::VecDeque;

/// The methods that the embedding page can call.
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

/// Asks a tool why a lesson or a run could not be loaded.
type Trouble = fn(&Page) -> Option<&str>;

/// Calls of the embedding page that are not answered yet.
#[derive(Default)]
pub struct Calls {
    /// In order of arrival.
    waiting: VecDeque<Call>,
    /// The call that is loading a lesson or a run, and where to find out why that failed.
    opening: Option<(f64, Trouble)>,
}

impl Calls {
    /// The chunk that the next call is waiting for, if any.
    pub(super) fn missing_chunk(&self) -> Option<Chunk> {
        self.waiting.front().and_then(missing_chunk)
    }
}

/// The chunk that a call needs, unless it is loaded.
fn missing_chunk(call: &Call) -> Option<Chunk> {
    let needs_lesson = match &call.method[..] {
        "act" => true,
        "load" => !is_run(&call.argument),
        _ => false,
    };
    (needs_lesson && !Chunk::Lesson.is_loaded()).then_some(Chunk::Lesson)
}

/// Whether the argument of `load` is the text of a run, and not the name of a lesson.
fn is_run(what: &str) -> bool {
    what.contains("r=") || what.split_whitespace().count() > 1
}

impl Page {
    /// Takes a call of the embedding page. The answer appears in [`Page::effects`], at once or later.
    pub fn call(&mut self, call: Call) {
        if missing_chunk(&call).is_some() {
            self.try_again();
        }
        self.calls.waiting.push_back(call);
        self.answer_calls();
    }

    /// Carries out the waiting calls. While a lesson or a run is loading they wait, since they are about that one.
    /// A call that needs a missing chunk waits for it, and so do the calls after it. It fails if the chunk cannot be loaded.
    pub fn answer_calls(&mut self) {
        while !self.tools.lesson.is_wanted() && self.tools.share.progress().is_none() {
            if let Some((id, trouble)) = self.calls.opening.take() {
                let answer = trouble(self).map_or(Ok(Value::Null), |why| Err(why.to_owned()));
                self.effects.push(Effect::Answer(id, answer));
            } else if { self.calls.missing_chunk() }.is_some_and(|chunk| !self.has_failed(chunk)) {
                return;
            } else if let Some(call) = self.calls.waiting.pop_front() {
                self.answer_call(&call);
            } else {
                return;
            }
        }
    }

    fn answer_call(&mut self, call: &Call) {
        let (id, method, argument) = (call.id, &call.method[..], &call.argument[..]);
        let answer = match method {
            _ if missing_chunk(call).is_some() => Err(tr!("chunk.failed").to_owned()),
            "act" => {
                chunks::lesson::run_statement(argument, &mut self.run).map_or(Ok(Value::Null), Err)
            }
            "load" => return self.open_for(id, argument),
            "connect" => Ok(Value::Null),
            "play" | "pause" => {
                let playback = &mut self.run.playback;
                if playback.seems_to_play() != (method == "play") {
                    playback.toggle();
                }
                Ok(Value::Null)
            }
            "seek" => self.seek(argument),
            "speed" => self.set_speed(argument),
            "step" => self.open_step(argument),
            "recording" => self.run.link().map(Value::from),
            _ => Err(format!(
                "unknown method {method}; expected one of: {}",
                METHODS.join(", ")
            )),
        };
        self.effects.push(Effect::Answer(id, answer));
        self.refresh();
    }

    /// Opens a lesson by its name, or a run by its text.
    fn open_for(&mut self, id: f64, what: &str) {
        if is_run(what) {
            self.calls.opening = Some((id, |page| page.tools.share.trouble()));
            self.update(share::Message::Open(what.to_owned()).into());
        } else {
            self.calls.opening = Some((id, |page| page.tools.lesson.trouble()));
            self.update(lesson::Message::Choose(what.to_owned()).into());
        }
    }

    fn seek(&mut self, to: &str) -> Result<Value, String> {
        let time = seconds(to)
            .ok_or_else(|| format!("seek needs a time in seconds, for example 1.5, not {to}"))?;
        self.run.go_to(time);
        Ok(Value::Null)
    }

    fn set_speed(&mut self, times: &str) -> Result<Value, String> {
        let speed = Speed::labelled(times).ok_or_else(|| {
            format!("speed must be a preset from 1/1000 to 10, for example 1/50, not {times}")
        })?;
        self.run.playback.set_speed(speed);
        Ok(Value::Null)
    }

    fn open_step(&mut self, number: &str) -> Result<Value, String> {
        let place = self.tools.lesson.place();
        let (_, _, steps) = place.ok_or("step needs an open lesson")?;
        let step = number
            .parse()
            .ok()
            .filter(|step| (1..=steps).contains(step));
        let step =
            step.ok_or_else(|| format!("step must be a number from 1 to {steps}, not {number}"))?;
        self.update(lesson::Message::Step(step - 1).into());
        Ok(Value::Null)
    }
}

/// The values whose changes are reported to the embedding page.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Reported {
    leader: Option<(String, u64)>,
    committed: u64,
    violated: bool,
    playing: bool,
    /// The step of a lesson, as the events about it have it.
    step: Option<Value>,
    answered: Option<bool>,
    phase: Option<StepPhase>,
    trouble: Option<String>,
}

impl Reported {
    /// The present values.
    pub fn of(page: &Page) -> Reported {
        let (vitals, lesson) = (&page.run.frame.vitals, &page.tools.lesson);
        let commits = page.run.frame.members.iter().map(|member| member.commit.0);
        let step = lesson.place().zip(lesson.guide());
        let step = step.map(|((lesson, step, steps), guide)| {
            json!({
                "lesson": lesson,
                "step": step + 1,
                "steps": steps,
                "asks": guide.step().is_interactive(),
                "asking": guide.lesson().interactive_step_count(),
            })
        });
        Reported {
            leader: vitals
                .leader
                .map(|id| (page.run.frame.names.member(id), vitals.term.0)),
            committed: commits.max().unwrap_or_default(),
            violated: vitals.violated,
            playing: page.run.playback.playing,
            step,
            answered: lesson.answered(),
            phase: lesson.phase(),
            trouble: { lesson.trouble().or(page.tools.share.trouble()) }.map(str::to_owned),
        }
    }

    /// The events that lead from these values to those of `now`, with their details.
    pub fn until(&self, now: &Reported) -> Vec<(&'static str, Value)> {
        let mut events = Vec::new();
        if self.playing != now.playing {
            events.push(("play", json!({ "playing": now.playing })));
        }
        if self.leader != now.leader {
            let (member, term) = now.leader.clone().unzip();
            events.push(("leader", json!({ "member": member, "term": term })));
        }
        if self.committed < now.committed {
            events.push(("commit", json!({ "index": now.committed })));
        }
        if !self.violated && now.violated {
            events.push(("violation", json!({})));
        }
        // A page that connects after an answer needs the step first, to know the question.
        if let Some(step) = now.step.as_ref().filter(|_| self.step != now.step) {
            events.push(("step", step.clone()));
        }
        if let Some(right) = now.answered.filter(|_| self.answered != now.answered) {
            events.push(("answer", json!({ "right": right })));
        }
        if let Some(step) = &now.step {
            let begins = |phase| self.phase != now.phase && now.phase == Some(phase);
            let happened = [
                ("goal", begins(StepPhase::Done { by_learner: true })),
                ("end", begins(StepPhase::Finished)),
            ];
            let happened = happened.into_iter().filter(|(_, has)| *has);
            events.extend(happened.map(|(event, _)| (event, step.clone())));
        }
        if let Some(trouble) = now.trouble.as_ref().filter(|_| self.trouble != now.trouble) {
            events.push(("error", json!({ "message": trouble })));
        }
        events
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;
    use crate::timeline::Session;

    fn call(page: &mut Page, id: f64, method: &str, argument: &str) {
        page.call(Call {
            id,
            method: method.to_owned(),
            argument: argument.to_owned(),
        });
    }

    fn answers(page: &mut Page) -> Vec<(f64, Result<Value, String>)> {
        page.take_effects(|effect| match effect {
            Effect::Answer(id, answer) => Some((*id, answer.clone())),
            _ => None,
        })
    }

    #[test]
    fn a_page_around_this_one_does_what_a_person_can_and_hears_of_it() {
        let mut page = Page::new(Session::new(WorldOptions::with_members(3), 7).unwrap());
        page.run.session.advance(3_000_000);
        page.refresh();
        let before = Reported::of(&page);
        call(&mut page, 1.0, "act", "crash leader");
        call(&mut page, 2.0, "act", "crush leader");
        call(&mut page, 3.0, "seek", "soon");
        call(&mut page, 4.0, "recording", "");
        call(&mut page, 5.0, "dance", "");
        let answers = answers(&mut page);
        let ids: Vec<f64> = answers.iter().map(|(id, _)| *id).collect();
        assert_eq!(ids, [1.0, 2.0, 3.0, 4.0, 5.0]);
        assert_eq!(answers[0].1, Ok(Value::Null));
        let error = |place: usize| answers[place].1.clone().unwrap_err();
        assert!(error(1).contains("crash"), "{}", error(1));
        assert!(error(2).contains("1.5") && error(4).contains("recording"));
        assert!(matches!(&answers[3].1, Ok(Value::String(link)) if link.starts_with("#r=")));
        let events = before.until(&Reported::of(&page));
        let leader = events.iter().find(|(event, _)| *event == "leader").unwrap();
        assert_eq!(leader.1["member"], Value::Null);
    }

    #[test]
    fn what_is_asked_while_a_lesson_is_on_its_way_is_about_the_lesson() {
        let mut page = Page::new(Session::new(WorldOptions::with_members(3), 7).unwrap());
        let come = |page: &mut Page, text: Result<String, String>| {
            let wanted = page.take_effects(|effect| match effect {
                Effect::Load(address, _) => Some(address.clone()),
                _ => None,
            });
            let from = wanted.last().unwrap().clone();
            page.update(lesson::Message::Loaded(from, text).into());
            page.answer_calls();
            answers(page)
        };
        let lesson = std::fs::read_to_string("lessons/leader-crashes/en.md").unwrap();
        call(&mut page, 1.0, "load", "leader-crashes");
        call(&mut page, 2.0, "act", "crash leader");
        call(&mut page, 3.0, "step", "99");
        call(&mut page, 4.0, "step", "2");
        assert_eq!(answers(&mut page), []);
        let told = come(&mut page, Ok(lesson));
        assert_eq!(told[0], (1.0, Ok(Value::Null)));
        assert_eq!(told[1], (2.0, Ok(Value::Null)));
        let error = told[2].1.clone().unwrap_err();
        assert!(error.contains("from 1 to 3"), "{error}");
        assert_eq!(told[3], (4.0, Ok(Value::Null)));

        call(&mut page, 5.0, "load", "keyz");
        let told = come(&mut page, Err("404".to_owned()));
        assert!(matches!(&told[..], [(5.0, Err(why))] if why.contains("keyz")));
        call(&mut page, 6.0, "load", "#r=nothing");
        assert!(matches!(&answers(&mut page)[..], [(6.0, Err(_))]));
    }
}

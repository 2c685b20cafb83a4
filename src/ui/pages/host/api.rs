//! [`HostApi`]: the queue of method calls from the host page.

use crate::ui::browser::HostCall;
use crate::ui::layout;
use crate::ui::pages::chunks::{self, queue::ChunkQueue};
use crate::ui::pages::navigation::url_parameters::parse_seconds;
use crate::ui::player::{BlockMode, Chunk, Effect, Player, Speed};
use crate::ui::tools::{Message, Tools, image_export, lesson, scenario_bar, share};
use quorum_words::tr;
use serde_json::Value;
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
type LoadErrorFn = fn(&Tools) -> Option<&str>;

/// The calls from the host page that have no response yet.
#[derive(Default)]
pub(crate) struct HostApi {
    /// The calls not yet started, oldest first.
    pending: VecDeque<HostCall>,
    /// The id of the `load` call in progress, and the function that returns its error.
    load_in_progress: Option<(f64, LoadErrorFn)>,
}

/// The part of a call that is left to the page: a message for a tool, and then the response.
pub(crate) struct HostStep {
    pub message: Option<Message>,
    /// `None` if a later step has the response.
    pub response: Option<Effect>,
}

impl HostApi {
    /// Queues `call`. If it needs a chunk that has failed to load, that is retried.
    pub(crate) fn enqueue(&mut self, call: HostCall, chunk_queue: &mut ChunkQueue) {
        if missing_chunk(&call).is_some() {
            chunk_queue.retry_failed();
        }
        self.pending.push_back(call);
    }

    /// Returns the Wasm chunk that the next call is waiting for, if any.
    pub(crate) fn missing_chunk(&self) -> Option<Chunk> {
        self.pending.front().and_then(missing_chunk)
    }

    /// Executes the next call, or answers the `load` that has ended.
    ///
    /// Returns `None` while a lesson or run is loading, so that later calls act on the loaded content, and while the
    /// next call's Wasm chunk loads. If that chunk can't be loaded, the call fails.
    pub(crate) fn next_step(
        &mut self,
        player: &mut Player,
        tools: &Tools,
        chunk_queue: &ChunkQueue,
    ) -> Option<HostStep> {
        if tools.lesson.is_loading() || tools.share.replay_progress().is_some() {
            return None;
        }
        if let Some((id, load_error)) = self.load_in_progress.take() {
            let result = load_error(tools)
                .map(str::to_owned)
                .map_or(Ok(Value::Null), Err);
            return Some(HostStep {
                message: None,
                response: Some(Effect::RespondToHost(id, result)),
            });
        }
        if self
            .missing_chunk()
            .is_some_and(|chunk| !chunk_queue.has_failed(chunk))
        {
            return None;
        }
        let call = self.pending.pop_front()?;
        Some(self.execute(&call, player, tools))
    }

    fn execute(&mut self, call: &HostCall, player: &mut Player, tools: &Tools) -> HostStep {
        let (method, argument) = (&call.method[..], &call.argument[..]);
        let mut message = None;
        let result = match method {
            _ if missing_chunk(call).is_some() => Err(tr!("chunk.failed").to_owned()),
            "act" => chunks::lesson::run_statement(argument, player).map_or(Ok(Value::Null), Err),
            "load" if argument.contains("#s=") => {
                Err("load can't open a script; set the script attribute instead".to_owned())
            }
            "load" => return self.start_loading(call.id, argument.to_owned()),
            "connect" => Ok(Value::Null),
            // Only `embed/scorm.js` calls this, so it is not in `METHODS`.
            "restore-answers" => {
                message = Some(lesson::Message::RestoreGradedAnswers(argument.to_owned()).into());
                Ok(Value::Null)
            }
            // Only `embed/blocks` calls the next three.
            "draw-handout" => {
                return HostStep {
                    message: Some(
                        image_export::Message::DrawForHost(call.id, argument.to_owned()).into(),
                    ),
                    response: None,
                };
            }
            "set-block-mode" => {
                let mode = match argument {
                    "slide" => BlockMode::Slide,
                    "full-screen" => BlockMode::FullScreen,
                    _ => BlockMode::Inline,
                };
                message = Some(layout::Message::SetBlockMode(mode).into());
                Ok(Value::Null)
            }
            "go-to-stop" | "play-to-stop" => {
                let stop = argument.parse().unwrap_or_default();
                message = Some(Message::from(if method == "go-to-stop" {
                    scenario_bar::Message::GoToStop(stop)
                } else {
                    scenario_bar::Message::PlayToStop(stop)
                }));
                Ok(Value::Null)
            }
            "play" | "pause" => {
                if player.playback.appears_playing() != (method == "play") {
                    player.playback.toggle();
                }
                Ok(Value::Null)
            }
            "seek" => seek(argument, player),
            "speed" => set_speed(argument, player),
            "step" => step_message(argument, tools).map(|step| {
                message = Some(step);
                Value::Null
            }),
            "recording" => player.share_fragment().map(Value::from),
            _ => Err(format!(
                "unknown method {method}; expected one of: {}",
                METHODS.join(", ")
            )),
        };
        HostStep {
            message,
            response: Some(Effect::RespondToHost(call.id, result)),
        }
    }

    /// Starts loading `source`, which is a lesson name or a run as text. The call `id` is answered when loading ends.
    fn start_loading(&mut self, id: f64, source: String) -> HostStep {
        let (message, load_error): (Message, LoadErrorFn) = if is_run_link_or_script(&source) {
            (share::Message::OpenRun(source).into(), |tools| {
                tools.share.error()
            })
        } else {
            (lesson::Message::Open(source).into(), |tools| {
                tools.lesson.error()
            })
        };
        self.load_in_progress = Some((id, load_error));
        HostStep {
            message: Some(message),
            response: None,
        }
    }
}

/// Returns the Wasm chunk that must still be loaded before `call` can run, if any.
fn missing_chunk(call: &HostCall) -> Option<Chunk> {
    let chunk = match &call.method[..] {
        "act" => Chunk::Lesson,
        "load" if !is_run_link_or_script(&call.argument) => Chunk::Lesson,
        "draw-handout" => Chunk::Export,
        _ => Chunk::Core,
    };
    (!chunk.is_loaded()).then_some(chunk)
}

/// Returns whether the argument of the host page's `load` call is a share link or a script, rather than a lesson name.
fn is_run_link_or_script(argument: &str) -> bool {
    argument.contains("r=") || argument.split_whitespace().count() > 1
}

fn seek(to: &str, player: &mut Player) -> Result<Value, String> {
    let time = parse_seconds(to)
        .ok_or_else(|| format!("seek needs a time in seconds, for example 1.5, not {to}"))?;
    player.seek_time(time);
    Ok(Value::Null)
}

fn set_speed(label: &str, player: &mut Player) -> Result<Value, String> {
    let speed = Speed::from_label(label).ok_or_else(|| {
        format!("speed must be a preset from 1/1000 to 10, for example 1/50, not {label}")
    })?;
    player.playback.set_speed(speed);
    Ok(Value::Null)
}

/// Returns the message that shows step `number` of the open lesson or scenario. A scenario's setup is step 0.
fn step_message(number: &str, tools: &Tools) -> Result<Message, String> {
    let parse = |first: usize, last: usize| {
        let step = number
            .parse()
            .ok()
            .filter(|step| (first..=last).contains(step));
        step.ok_or_else(|| format!("step must be a number from {first} to {last}, not {number}"))
    };
    if let Some((_, _, steps)) = tools.lesson.name_step_and_count() {
        return Ok(lesson::Message::GoToStep(parse(1, steps)? - 1).into());
    }
    let steps = tools
        .scenario_bar
        .step_count()
        .ok_or("step needs an open lesson or scenario")?;
    Ok(scenario_bar::Message::ShowStep(parse(0, steps)?).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Fixture {
        api: HostApi,
        player: Player,
        tools: Tools,
        chunk_queue: ChunkQueue,
    }

    impl Fixture {
        /// Queues `calls`, whose ids count from 1.
        fn new(calls: &[(&str, &str)]) -> Fixture {
            let (mut api, mut chunk_queue) = (HostApi::default(), ChunkQueue::default());
            for (id, (method, argument)) in (1..).zip(calls) {
                let call = HostCall {
                    id: f64::from(id),
                    method: method.to_string(),
                    argument: argument.to_string(),
                };
                api.enqueue(call, &mut chunk_queue);
            }
            Fixture {
                api,
                player: Player::for_test(),
                tools: Tools::default(),
                chunk_queue,
            }
        }

        fn step(&mut self) -> Option<HostStep> {
            self.api
                .next_step(&mut self.player, &self.tools, &self.chunk_queue)
        }

        fn response(&mut self) -> Option<(f64, Result<Value, String>)> {
            match self.step()?.response {
                Some(Effect::RespondToHost(id, result)) => Some((id, result)),
                _ => panic!("the step has no response"),
            }
        }
    }

    #[test]
    fn playback_calls_act_on_the_player_in_order() {
        let mut fixture = Fixture::new(&[("pause", ""), ("speed", "1/50"), ("step", "2")]);
        assert_eq!(fixture.response(), Some((1.0, Ok(Value::Null))));
        assert!(!fixture.player.playback.is_playing);
        assert_eq!(fixture.response(), Some((2.0, Ok(Value::Null))));
        assert_eq!(
            Some(fixture.player.playback.speed),
            Speed::from_label("1/50")
        );
        assert_eq!(
            fixture.response(),
            Some((3.0, Err("step needs an open lesson or scenario".to_owned())))
        );
        assert_eq!(fixture.response(), None);
    }

    #[test]
    fn call_waits_for_its_chunk_and_fails_with_it() {
        Chunk::unload_all();
        let mut fixture = Fixture::new(&[("act", "crash infra1"), ("connect", "")]);
        assert_eq!(fixture.response(), None);
        assert_eq!(fixture.api.missing_chunk(), Some(Chunk::Lesson));
        fixture.chunk_queue.record_failure(Chunk::Lesson);
        assert_eq!(
            fixture.response(),
            Some((1.0, Err(tr!("chunk.failed").to_owned())))
        );
        assert_eq!(fixture.response(), Some((2.0, Ok(Value::Null))));
    }

    #[test]
    fn load_is_answered_with_the_error_of_its_tool() {
        let mut fixture = Fixture::new(&[("load", "#r=AA")]);
        let step = fixture.step().unwrap();
        assert_eq!(
            step.message,
            Some(share::Message::OpenRun("#r=AA".to_owned()).into())
        );
        assert!(step.response.is_none());
        fixture.tools.share.set_error("damaged".to_owned());
        assert_eq!(fixture.response(), Some((1.0, Err("damaged".to_owned()))));
    }
}

//! The bar above a scenario in the playground or an embed: its captions, and the button that plays each step.
//!
//! The tool also opens the scenario. An author's script is recorded in slices, so that the host page stays responsive.

mod stops;
mod view;

pub(crate) use stops::StopProgress;
pub(crate) use view::{view_bar, view_problems};

use crate::ui::player::{Chunk, Effect, Player, ScriptPlayback, Tool, script_slice};
use quorum_script::BlockView;
use quorum_sharing::image_export::animation::CaptionedScript;
use quorum_timeline::{Position, Session};
use quorum_view::scenarios::{
    CaptionedRun, CaptionedTimeline, HeartbeatSteps, ScriptLoader, ScriptProblem,
    position_on_branch,
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    OpenScript(String),
    OpenBuiltIn(String),
    /// Records the next slice of the script that is being opened.
    ContinueOpening,
    /// Plays the rest of the current step, or else the next one. During that playback, jumps to the step's end.
    Next,
    /// Plays the first step again.
    Replay,
    /// Pauses at the end of the setup.
    Reset,
    /// Pauses at the end of the step with this number, starting at 1. The setup has 0.
    ShowStep(usize),
    /// Pauses at a [stop](StopProgress::stop).
    GoToStop(usize),
    /// Plays from the previous stop to this one.
    PlayToStop(usize),
    /// Returns to the moment at which the reader left the scenario.
    ReturnToScript,
}

struct OpenScenario {
    outline: CaptionedTimeline,
    playback: ScriptPlayback,
    heartbeat_steps: HeartbeatSteps,
    /// The number of actions in the scripted run. An action after its end doesn't fork a branch, but adds to these.
    action_count: usize,
    /// The index of the step whose caption is shown.
    step: usize,
    /// Whether the run has the reader's actions.
    has_reader_actions: bool,
}

/// The step whose caption is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ShownStep {
    pub index: usize,
    pub view: BlockView,
    /// The step's start and end, or `None` once the reader has left the script.
    pub range: Option<(Position, Position)>,
    pub progress: StopProgress,
}

#[derive(Default)]
pub(crate) struct State {
    pub shown_step: Option<ShownStep>,
    open: Option<OpenScenario>,
    /// The scenario that becomes `open` once the page has switched to its run.
    pending: Option<OpenScenario>,
    loader: Option<Box<ScriptLoader>>,
    /// The reasons why the last scenario can't play.
    pub problems: Vec<ScriptProblem>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Lesson;

    fn update(&mut self, message: Message, player: &mut Player) {
        player.error = None;
        if matches!(message, Message::OpenScript(_) | Message::OpenBuiltIn(_)) {
            player.playback.is_playing = false;
        }
        match message {
            Message::OpenScript(text) => match ScriptLoader::new(&text) {
                Ok(loader) => self.record_slice(Box::new(loader), player),
                Err(problems) => self.fail(problems, player),
            },
            Message::OpenBuiltIn(name) => match CaptionedRun::built_in(&name) {
                Ok(run) => self.show(run, player),
                Err(problem) => self.fail(vec![problem], player),
            },
            Message::ContinueOpening => {
                if let Some(loader) = self.loader.take() {
                    self.record_slice(loader, player);
                }
            }
            _ => {
                if let Some(open) = &mut self.open {
                    open.control_playback(message, player);
                }
            }
        }
    }

    fn refresh(&mut self, player: &Player) {
        self.shown_step = self.open.as_mut().map(|open| {
            open.refresh(player);
            let (outline, index) = (&open.outline, open.step);
            let range = (outline.timeline.steps[index].start, outline.end_of(index));
            ShownStep {
                index,
                view: outline.view_of(index).unwrap_or_default(),
                range: (!open.has_reader_actions).then_some(range),
                progress: open.progress(player),
            }
        });
    }

    fn reset(&mut self) {
        *self = State {
            open: self.pending.take(),
            ..State::default()
        };
    }

    fn next_background_message(&self) -> Option<(Message, u32)> {
        self.is_opening().then_some((Message::ContinueOpening, 0))
    }
}

impl State {
    pub(crate) fn is_opening(&self) -> bool {
        self.loader.is_some()
    }

    /// Returns the number of steps of the open scenario, without its conclusion.
    pub(crate) fn step_count(&self) -> Option<usize> {
        Some(self.open.as_ref()?.outline.step_count())
    }

    pub(crate) fn script(&self) -> Option<CaptionedScript> {
        let OpenScenario {
            outline,
            playback,
            heartbeat_steps,
            ..
        } = self.open.as_ref()?;
        let script = CaptionedScript::of_block(outline, playback.branch);
        Some(script.with_heartbeat_steps(heartbeat_steps.clone()))
    }

    pub(crate) fn cancel_opening(&mut self) {
        self.loader = None;
    }

    /// Starts playback if the reader's first action finds it paused between two steps, where the reader didn't pause it.
    pub(crate) fn after_reader_action(&mut self, player: &mut Player) {
        if let Some(open) = self.open.as_mut().filter(|it| !it.has_reader_actions) {
            let position = position_on_branch(&player.session, open.playback.branch);
            let step_start = open.outline.timeline.steps[open.step].start;
            player.playback.is_playing |=
                position == step_start || position >= open.outline.end_of(open.step);
            open.refresh(player);
        }
    }

    fn record_slice(&mut self, mut loader: Box<ScriptLoader>, player: &mut Player) {
        match loader.advance(&mut script_slice()) {
            Ok(Some(run)) => self.show(run, player),
            Ok(None) => self.loader = Some(loader),
            Err(problem) => self.fail(vec![problem], player),
        }
    }

    fn show(&mut self, mut run: CaptionedRun, player: &mut Player) {
        let (outline, mut step) = (run.captioned_timeline.clone(), 0);
        // An author who is editing the script stays at the same step.
        if let Some(before) = self.open.as_ref().filter(|it| {
            (&it.outline.title, &it.outline.captions[0]) == (&outline.title, &outline.captions[0])
        }) && player.session.position() > before.outline.start()
        {
            step = before.step.min(outline.step_count() - 1);
            run.session.seek_position(outline.end_of(step));
        }
        self.pending = Some(OpenScenario {
            outline,
            playback: ScriptPlayback::new(run.session.current_branch()),
            heartbeat_steps: run.usage.heartbeat_steps.clone(),
            action_count: count_actions(&run.session),
            step,
            has_reader_actions: false,
        });
        player.emit(Effect::ShowScenario(Box::new(run)));
    }

    fn fail(&mut self, problems: Vec<ScriptProblem>, player: &mut Player) {
        (self.problems, self.loader) = (problems, None);
        player.playback.is_playing = false;
    }
}

impl OpenScenario {
    fn refresh(&mut self, player: &Player) {
        self.playback.refresh(&self.outline.timeline, player);
        self.has_reader_actions = self.playback.progress.has_branched
            || count_actions(&player.session) != self.action_count;
        if !self.has_reader_actions {
            self.step = self.outline.step_at(player.session.position(), self.step);
        }
    }

    fn control_playback(&mut self, message: Message, player: &mut Player) {
        self.refresh(player);
        if self.has_reader_actions {
            self.return_to_script(player);
        }
        match message {
            Message::Next => self.play_step(player),
            Message::Replay => {
                self.show_end_of(None, player);
                self.play_step(player);
            }
            Message::Reset => self.show_end_of(None, player),
            Message::ShowStep(number) => self.show_end_of(number.checked_sub(1), player),
            Message::GoToStop(stop) => self.go_to_stop(stop, player),
            Message::PlayToStop(stop) => self.play_to_stop(stop, player),
            _ => {}
        }
    }

    /// Pauses at the end of the step with this index, or of the setup.
    fn show_end_of(&mut self, step: Option<usize>, player: &mut Player) {
        let end = step.map_or(self.outline.start(), |it| self.outline.end_of(it));
        self.playback.seek(end, player);
        self.step = step.unwrap_or(0);
    }

    fn return_to_script(&mut self, player: &mut Player) {
        let end = self.outline.timeline.end;
        let left_at = position_on_branch(&player.session, self.playback.branch).min(end);
        self.playback.return_to_script(player);
        if count_actions(&player.session) != self.action_count {
            self.playback.seek(end, player);
            player.session.fork();
            self.playback = ScriptPlayback::new(player.session.current_branch());
        }
        self.playback.seek(left_at, player);
    }

    fn play_step(&mut self, player: &mut Player) {
        if player.session.position() < self.outline.start() {
            self.playback.seek(self.outline.start(), player);
        }
        let position = player.session.position();
        if position >= self.outline.end_of(self.step) && !self.is_at_last_caption() {
            self.step += 1;
        }
        // A step of only `expect` statements takes no time, and just shows its caption.
        if position < self.outline.end_of(self.step) {
            self.playback.play_step(&self.outline.timeline, player);
        }
    }

    fn is_at_last_caption(&self) -> bool {
        self.step + 1 == self.outline.captions.len()
    }
}

/// Returns the number of actions on the current branch.
fn count_actions(session: &Session) -> usize {
    let mut branches = session.branches();
    let current = branches.find(|it| it.id == session.current_branch());
    current.map_or(0, |it| it.actions)
}

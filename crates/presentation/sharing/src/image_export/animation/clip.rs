//! The range of a run to export, and the frames of its animation. Both are computed in slices, since a run can be long.

use super::markers::{ActionMarker, action_markers};
use super::pacer::{
    AnimationFrame, Caption, LAST_FRAME_MS, MAX_DURATION_MS, Pacer, PacerGoal, READING_MS,
};
use crate::image_export::storyboard::TimeRange;
use quorum_base::SharedSort;
use quorum_sim::SimTime;
use quorum_timeline::{BranchId, Position, RecordedAction, Session};
use quorum_view::frame;
use quorum_view::heartbeat_steps::HeartbeatSteps;
use quorum_view::playground::EventTrack;
use quorum_view::playground_setup::is_setup_write;
use quorum_view::scenarios::{CaptionedTimeline, position_on_branch};
use std::rc::Rc;

/// The time after the last action within which its outcome is searched.
const MAX_OUTCOME_US: u64 = 15_000_000;
/// The distance from the default start within which a handle snaps to it: half of the slider's step.
const SNAP_PERCENT: f64 = 0.25;
/// The number of requests and other events before the end at which the search for the last 60 s starts.
const INITIAL_LOOK_BACK: usize = 16;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RangeHandle {
    Start,
    End,
}

/// The captions of a scenario, and the place of its run in a session.
pub struct CaptionedScript {
    title: String,
    captions: Vec<Caption>,
    branch: BranchId,
    end: Position,
    heartbeat_steps: HeartbeatSteps,
}

impl CaptionedScript {
    pub fn new(captions: Vec<Caption>, branch: BranchId, end: Position) -> CaptionedScript {
        CaptionedScript {
            title: String::new(),
            captions,
            branch,
            end,
            heartbeat_steps: HeartbeatSteps::default(),
        }
    }

    /// Returns the captions of a code block whose run is on `branch`.
    pub fn of_block(captioned_timeline: &CaptionedTimeline, branch: BranchId) -> CaptionedScript {
        let steps = captioned_timeline
            .timeline
            .steps
            .iter()
            .zip(&captioned_timeline.captions);
        let captions = steps.enumerate().map(|(index, (step, text))| Caption {
            step: Some((
                captioned_timeline.end_of(index),
                captioned_timeline.view_of(index).unwrap_or_default(),
            )),
            ..Caption::new(step.start, text)
        });
        CaptionedScript::new(captions.collect(), branch, captioned_timeline.timeline.end)
            .with_title(&captioned_timeline.title)
    }

    #[must_use]
    pub fn with_title(self, title: &str) -> CaptionedScript {
        CaptionedScript {
            title: title.to_owned(),
            ..self
        }
    }

    /// Returns whether the current branch of `session` is the script's run, without any action of the user's.
    pub fn is_unmodified_run(&self, session: &Session) -> bool {
        self.branch == session.current_branch()
            && self
                .first_user_action(session, &user_actions(session))
                .is_none()
    }

    #[must_use]
    pub fn with_heartbeat_steps(self, heartbeat_steps: HeartbeatSteps) -> CaptionedScript {
        CaptionedScript {
            heartbeat_steps,
            ..self
        }
    }

    /// Returns the index of the first action that isn't the script's. One after its end doesn't fork a branch.
    fn first_user_action(&self, session: &Session, actions: &[RecordedAction]) -> Option<usize> {
        let mut live = session.clone();
        live.go_live();
        let left_at = position_on_branch(&live, self.branch).min(self.end);
        actions.iter().position(|it| it.step > left_at.step)
    }
}

enum PlanningJob {
    FindOutcome,
    /// Plans from the start of the range, and moves the end if the animation is too long.
    KeepStart,
    /// Plans from the given number of events before the end, and from earlier ones until there are enough frames.
    KeepEnd(usize),
}

/// A copy of a run, continued to the outcome of its last action, and a range of it.
pub struct Clip {
    session: Session,
    title: Rc<str>,
    captions: Rc<[Caption]>,
    heartbeat_steps: HeartbeatSteps,
    /// The user's actions, or a scenario's after its setup.
    actions: Vec<RecordedAction>,
    /// The default start, which can lie between two steps of one moment.
    start: Position,
    /// The default end.
    outcome_time: SimTime,
    range: TimeRange,
    track: EventTrack,
    markers: Vec<ActionMarker>,
    frames: Rc<[AnimationFrame]>,
    is_shortened: bool,
    has_log: bool,
    job: Option<(PlanningJob, Pacer)>,
}

impl Clip {
    /// Starts to plan the animation from the user's first action to the outcome of the last. A `script` in which the user
    /// hasn't acted plays from its first caption to its end.
    pub fn new(session: &Session, script: Option<CaptionedScript>) -> Clip {
        let mut actions = user_actions(session);
        let own_start = script
            .as_ref()
            .and_then(|it| it.first_user_action(session, &actions));
        actions.drain(..own_start.unwrap_or(0));
        let script = script.filter(|it| it.is_unmodified_run(session));
        let title = script.as_ref().map_or("", |it| &it.title).into();
        let heartbeat_steps = script.as_ref().map(|it| it.heartbeat_steps.clone());
        let (captions, script_end) = script.map(|it| (it.captions, it.end.time)).unzip();
        let captions = captions.unwrap_or_default();
        let first_action = actions.first().map(RecordedAction::position_before);
        let start = captions
            .first()
            .map(|it| it.from)
            .or(first_action)
            .unwrap_or(Position::START);
        actions.retain(|it| it.step > start.step);
        let last_action = actions.last().map(RecordedAction::position_before);
        let mut clip = Clip {
            session: session.clone(),
            title,
            captions: captions.into(),
            heartbeat_steps: heartbeat_steps.unwrap_or_default(),
            actions,
            start,
            outcome_time: start.time,
            range: TimeRange {
                from: start.time,
                to: start.time,
            },
            track: EventTrack::default(),
            markers: Vec::new(),
            frames: Rc::new([]),
            is_shortened: false,
            has_log: true,
            job: None,
        };
        match (script_end, last_action) {
            (None, Some(at)) => {
                let pacer = clip.pacer(at, at.time.after(MAX_OUTCOME_US), PacerGoal::Outcome);
                clip.job = Some((PlanningJob::FindOutcome, pacer));
            }
            _ => clip.set_outcome(script_end.unwrap_or(session.end().time)),
        }
        clip
    }

    /// Returns the run. Its playhead is at no particular position.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// Returns the scenario's title, which is empty once the user has acted.
    pub fn title(&self) -> &Rc<str> {
        &self.title
    }

    /// Returns whether any log has an entry by the end of the range. All frames then keep room for the logs.
    pub fn has_log(&self) -> bool {
        self.has_log
    }

    pub fn captions(&self) -> &Rc<[Caption]> {
        &self.captions
    }

    /// Returns whether anything happens in the run, apart from its setup.
    pub fn has_actions(&self) -> bool {
        !self.actions.is_empty() || !self.captions.is_empty() && self.outcome_time > self.start.time
    }

    /// Returns the scale for the range's handles.
    pub fn track(&self) -> &EventTrack {
        &self.track
    }

    pub fn markers(&self) -> &[ActionMarker] {
        &self.markers
    }

    /// Returns the chosen range, or `None` until the outcome is known.
    pub fn range(&self) -> Option<TimeRange> {
        (!matches!(self.job, Some((PlanningJob::FindOutcome, _)))).then_some(self.range)
    }

    /// Returns the part of [`Clip::range`] that the animation covers.
    pub fn animated_range(&self) -> Option<TimeRange> {
        match &self.frames[..] {
            [first, .., last] if self.is_shortened => Some(TimeRange {
                from: first.position.time,
                to: last.position.time,
            }),
            _ => self.range(),
        }
    }

    /// Returns the animation, which is empty until it is planned.
    pub fn frames(&self) -> &Rc<[AnimationFrame]> {
        &self.frames
    }

    pub fn duration_ms(&self) -> u32 {
        total_ms(&self.frames)
    }

    /// Returns whether the range is too long, so that the animation has only a part of it.
    pub fn is_shortened(&self) -> bool {
        self.is_shortened
    }

    /// Returns the position at which a range that starts at `time` begins.
    pub fn position_at(&self, time: SimTime) -> Position {
        if time == self.start.time {
            return self.start;
        }
        let mut session = self.session.clone();
        session.seek(time);
        session.position()
    }

    /// Moves one end of `range` to a place on the track, and returns the result. Handles snap to the default start.
    pub fn range_with_handle_at(
        &self,
        range: TimeRange,
        handle: RangeHandle,
        percent: f64,
    ) -> TimeRange {
        let is_at_start = (percent - self.track.percent_at(self.start.time)).abs() < SNAP_PERCENT;
        let time = if is_at_start {
            self.start.time
        } else {
            self.track.time_at(percent)
        };
        match handle {
            RangeHandle::Start => TimeRange {
                from: time.min(range.to),
                ..range
            },
            RangeHandle::End => TimeRange {
                to: time.max(range.from),
                ..range
            },
        }
    }

    /// Starts to plan `range`. If it is too long, the animation keeps the end that `handle` has just set.
    pub fn set_range(&mut self, range: TimeRange, handle: RangeHandle) {
        (self.range, self.frames, self.is_shortened) = (range, Rc::new([]), false);
        let mut end = self.session.clone();
        end.seek(range.to);
        self.has_log = frame(&end).members.iter().any(|it| it.log.is_some());
        self.job = Some(match handle {
            RangeHandle::Start => {
                let start = self.position_at(range.from);
                (
                    PlanningJob::KeepStart,
                    self.pacer(start, range.to, PacerGoal::EndOrMaxDuration),
                )
            }
            RangeHandle::End => self.look_back_job(INITIAL_LOOK_BACK),
        });
    }

    pub fn is_planning(&self) -> bool {
        self.job.is_some()
    }

    /// Continues to plan until the frames are ready or `should_yield` returns `true`.
    pub fn plan(&mut self, should_yield: &mut dyn FnMut() -> bool) {
        while let Some((_, pacer)) = &mut self.job {
            if !pacer.advance()
                && let Some((job, pacer)) = self.job.take()
            {
                self.complete_job(job, pacer);
            }
            if should_yield() {
                return;
            }
        }
    }

    fn complete_job(&mut self, job: PlanningJob, pacer: Pacer) {
        let mut frames = pacer.frames;
        let planned = frames.len();
        match job {
            PlanningJob::FindOutcome => return self.set_outcome(pacer.shown_until),
            PlanningJob::KeepStart => drop_last_frames(&mut frames),
            PlanningJob::KeepEnd(events)
                if events < usize::MAX && pacer.duration_ms <= MAX_DURATION_MS =>
            {
                self.job = Some(self.look_back_job(2 * events));
                return;
            }
            PlanningJob::KeepEnd(_) => drop_first_frames(&mut frames),
        }
        (self.is_shortened, self.frames) = (frames.len() < planned, frames.into());
    }

    fn set_outcome(&mut self, outcome: SimTime) {
        self.session.go_live();
        // This also runs the remaining events of the last moment, which the frames may include.
        self.session
            .advance(outcome.since(self.session.now()).max(1));
        let has_setup = !self.captions.is_empty() || setup_write_time(&self.session).is_some();
        self.track = EventTrack::new(&self.session, has_setup.then_some(self.start));
        self.markers = action_markers(&self.actions, &self.track);
        self.outcome_time = outcome;
        self.range.to = outcome.max(self.range.from);
        self.set_range(self.range, RangeHandle::End);
    }

    /// Returns the job that plans from so many events before the end of the range, or from its start if it has fewer.
    fn look_back_job(&self, events: usize) -> (PlanningJob, Pacer) {
        let TimeRange { from, to } = self.range;
        let requests = self.session.branch_operations().iter().map(|it| it.called);
        let markers = self
            .session
            .summary()
            .non_commit_markers()
            .iter()
            .map(|it| it.at.time);
        let times = self
            .actions
            .iter()
            .map(|it| it.time)
            .chain(requests)
            .chain(markers);
        let mut times: Vec<SimTime> = times.filter(|at| from < *at && *at < to).collect();
        times.shared_sort();
        let (events, start) = match times.len().checked_sub(events) {
            Some(index) => (events, times[index]),
            None => (usize::MAX, from),
        };
        (
            PlanningJob::KeepEnd(events),
            self.pacer(self.position_at(start), to, PacerGoal::End),
        )
    }

    fn pacer(&self, start: Position, end: SimTime, goal: PacerGoal) -> Pacer {
        let mut session = self.session.clone();
        session.seek_position(start);
        Pacer::new(
            session,
            end,
            goal,
            self.captions.clone(),
            self.heartbeat_steps.clone(),
        )
    }
}

/// Returns the actions of the current branch, without the setup and the playground's own first write.
fn user_actions(session: &Session) -> Vec<RecordedAction> {
    let mut actions = session.recording().actions;
    actions.retain(|it| !it.action.is_setup() && !it.action.is_scheduling_decision());
    if actions
        .first()
        .is_some_and(|it| Some(it.time) == setup_write_time(session))
    {
        actions.remove(0);
    }
    actions
}

fn setup_write_time(session: &Session) -> Option<SimTime> {
    let first = session.branch_operations().iter().next()?;
    is_setup_write(session, first).then_some(first.called)
}

fn total_ms(frames: &[AnimationFrame]) -> u32 {
    frames.iter().map(|it| it.duration_ms).sum()
}

fn hold_last_frame(frames: &mut [AnimationFrame]) {
    if let Some(last) = frames.last_mut() {
        last.duration_ms = last.duration_ms.max(LAST_FRAME_MS);
    }
}

/// Shortens an animation to [`MAX_DURATION_MS`] at its end, and holds its last frame.
fn drop_last_frames(frames: &mut Vec<AnimationFrame>) {
    hold_last_frame(frames);
    while total_ms(frames) > MAX_DURATION_MS {
        frames.pop();
        hold_last_frame(frames);
    }
}

/// Shortens an animation to [`MAX_DURATION_MS`] at its start, and holds its last frame.
fn drop_first_frames(frames: &mut Vec<AnimationFrame>) {
    hold_last_frame(frames);
    let mut left_ms = total_ms(frames);
    let mut first = frames
        .iter()
        .take_while(|it| {
            let is_dropped = left_ms > MAX_DURATION_MS;
            left_ms -= it.duration_ms;
            is_dropped
        })
        .count();
    // The rest of a sentence may be too short to read.
    let rest = &frames[first..];
    if let Some(length) = rest.iter().position(|it| it.starts_sentence)
        && total_ms(&rest[..length]) < READING_MS
    {
        first += length;
    }
    frames.drain(..first);
}

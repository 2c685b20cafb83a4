//! Plays a copy of a run from one event to the next, and records the frames of its animation.

use quorum_script::BlockView;
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session};
use quorum_view::auto_speed::{
    KEY_EVENT_PAUSE_US, SpeedInputs, SpeedLevel, has_workload, is_under_steady_load,
};
use quorum_view::heartbeat_steps::HeartbeatSteps;
use quorum_view::members::running_nodes;
use quorum_view::narrator::{READING_US, Scanner, SentenceId};
use std::rc::Rc;

pub const MAX_DURATION_MS: u32 = 60_000;
/// The duration of a moving frame. GIF counts in hundredths of a second, so this is the first rate above 15 per second.
pub(super) const FRAME_MS: u32 = 60;
pub(super) const READING_MS: u32 = (READING_US / 1_000) as u32;
/// The time for which the last frame stays before the animation loops.
pub(super) const LAST_FRAME_MS: u32 = 3_000;
/// The time for which a new caption is shown before its step plays: per character, and at most.
const CAPTION_MS_PER_CHAR: u32 = 30;
const MAX_CAPTION_MS: u32 = 4_000;
/// The part of a wait for a timeout that is shown. It covers etcd's default election timeout.
const MAX_WAIT_US: u64 = 2_000_000;
/// The time without news after which a cluster that waits for a timeout counts as quiet. A request times out after 7 s.
const QUIET_WAIT_US: u64 = 10_000_000;
/// The time for which the outcome of an action follows a workload.
const WORKLOAD_OUTCOME_US: u64 = 100_000;
/// The time before a recorded commit or election at which a cut ends.
const LEAD_IN_US: u64 = 500_000;

/// A text that a scenario shows from a position on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Caption {
    pub from: Position,
    pub text: String,
    /// The end of the step, and its view, if the caption is a code block's.
    pub step: Option<(Position, BlockView)>,
}

impl Caption {
    pub fn new(from: Position, text: impl Into<String>) -> Caption {
        Caption {
            from,
            text: text.into(),
            step: None,
        }
    }
}

/// The way in which an image draws the messages in flight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageMotion {
    /// At a free place near their position, as while paused.
    Resting,
    Moving,
    /// Like `Moving`, but heartbeats are too fast to follow, so their links glow instead.
    Fast,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct AnimationFrame {
    pub position: Position,
    pub duration_ms: u32,
    /// The index of the caption, if the run has captions.
    pub caption: Option<usize>,
    pub motion: MessageMotion,
    pub(super) starts_sentence: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PacerGoal {
    /// Plays to the end.
    End,
    /// Also stops once the animation is too long.
    EndOrMaxDuration,
    /// Also stops once nothing happens any more.
    Outcome,
}

pub(super) struct Pacer {
    pub frames: Vec<AnimationFrame>,
    pub duration_ms: u32,
    /// The end of the last moment that wasn't cut.
    pub shown_until: SimTime,
    scanner: Scanner,
    inputs: SpeedInputs,
    end: SimTime,
    goal: PacerGoal,
    captions: Rc<[Caption]>,
    next_caption: usize,
    heartbeat_steps: HeartbeatSteps,
    /// The sentence of the last frame, and the time for which it has been shown. An action ends it.
    sentence: (Option<SentenceId>, u32),
    /// The sentences since the last action.
    known_sentences: Vec<SentenceId>,
    /// The time of the last new sentence.
    last_new_sentence_at: SimTime,
    /// The part of [`MAX_WAIT_US`] that has been shown since then.
    waited_us: u64,
    /// The start of the current cut, or the end of the last jump within it.
    quiet_since: SimTime,
    /// The wall-clock time until the next frame is due.
    until_frame_us: u64,
}

impl Pacer {
    /// Starts at the playhead of `session`.
    pub(crate) fn new(
        session: Session,
        end: SimTime,
        goal: PacerGoal,
        captions: Rc<[Caption]>,
        heartbeat_steps: HeartbeatSteps,
    ) -> Pacer {
        let start = session.position();
        let inputs = SpeedInputs::new(&session, Some(&heartbeat_steps));
        let earlier = captions.partition_point(|it| it.from < start);
        let is_mid_step = captions.get(earlier).is_none_or(|it| it.from != start);
        let scanner = Scanner::new(session);
        let mut pacer = Pacer {
            frames: Vec::new(),
            duration_ms: 0,
            shown_until: start.time,
            sentence: (None, 0),
            known_sentences: vec![scanner.sentence()],
            scanner,
            inputs,
            end,
            goal,
            captions,
            heartbeat_steps,
            next_caption: earlier.saturating_sub(usize::from(is_mid_step)),
            last_new_sentence_at: start.time,
            waited_us: 0,
            quiet_since: start.time,
            until_frame_us: 0,
        };
        pacer.show_due_captions();
        pacer.show_playhead();
        pacer
    }

    /// Plays up to the next event. Returns `false` once the goal is reached.
    pub(crate) fn advance(&mut self) -> bool {
        let session = self.scanner.session();
        let (from, applied) = (session.position(), applied_entries(session));
        let is_quiet = self.is_quiet();
        match self.goal {
            PacerGoal::Outcome if is_quiet || self.has_followed_workload() => return false,
            PacerGoal::EndOrMaxDuration if self.duration_ms > MAX_DURATION_MS => return false,
            _ => {}
        }
        let next = self
            .scanner
            .next_time()
            .map_or(self.end, |at| at.min(self.end));
        let caption = self.captions.get(self.next_caption).map(|it| it.from);
        let caption = caption.filter(|at| at.step == from.step && at.time <= next);
        self.play(caption.map_or(next, |at| at.time).since(from.time));
        if let Some(at) = caption {
            self.scanner.jump(|session| session.seek_position(at));
            self.next_caption += 1;
            self.show_caption();
        } else if is_quiet && let Some(at) = self.skip_target_time() {
            self.scanner.jump(|session| session.seek(at));
            self.quiet_since = at;
        } else if !self.scanner.advance(self.end) {
            self.finish();
            return false;
        }
        self.push_frame_if_changed(applied);
        self.show_due_captions();
        true
    }

    fn finish(&mut self) {
        if self.goal != PacerGoal::Outcome {
            let end = self.end;
            self.scanner.jump(|session| session.seek(end));
            self.show_playhead();
        }
    }

    /// Returns the speed at the playhead, or `None` if the time is cut.
    fn speed(&self) -> Option<SpeedLevel> {
        let session = self.scanner.session();
        let is_between_requests =
            is_under_steady_load(session) && session.world().pending_operations().next().is_none();
        match self.inputs.speed() {
            SpeedLevel::Idle => None,
            SpeedLevel::RealTime if self.waited_us >= MAX_WAIT_US => None,
            _ if is_between_requests => None,
            speed => Some(speed),
        }
    }

    /// Records the frames for the next `us` of simulated time, in which no event happens.
    fn play(&mut self, us: u64) {
        let Some(speed) = self.speed() else {
            self.until_frame_us = 0;
            return;
        };
        let (from, slowdown) = (
            self.scanner.session().position(),
            u64::from(speed.slowdown()),
        );
        let mut shown_us = us;
        if speed == SpeedLevel::RealTime {
            shown_us = us.min(MAX_WAIT_US - self.waited_us);
            self.waited_us += shown_us;
        }
        let mut offset_us = self.until_frame_us;
        while offset_us < shown_us * slowdown {
            self.push_frame(Position {
                time: from.time.after(offset_us / slowdown),
                ..from
            });
            offset_us += 1_000 * u64::from(FRAME_MS);
        }
        self.until_frame_us = offset_us - shown_us * slowdown;
        self.shown_until = from.time.after(shown_us);
        self.quiet_since = self.shown_until;
    }

    /// Records a frame if the last step has brought something new. `applied` is [`applied_entries`] before it.
    fn push_frame_if_changed(&mut self, applied: u64) {
        let (session, sentence) = (self.scanner.session(), self.scanner.sentence());
        let world = session.world();
        let is_key_event = self.inputs.elects_or_commits_by(world);
        let is_action = session
            .last_action()
            .is_some_and(|it| (it.step, it.time) == (session.steps(), session.now()));
        let has_applied =
            !has_workload(world) && !world.has_kubernetes() && applied != applied_entries(session);
        self.inputs = SpeedInputs::new(session, Some(&self.heartbeat_steps));
        if is_action {
            self.known_sentences.clear();
            self.sentence.0 = None;
        }
        let is_new =
            !self.known_sentences.contains(&sentence) && (is_action || !self.scanner.is_steady());
        if is_new {
            self.known_sentences.push(sentence);
            (self.last_new_sentence_at, self.waited_us) = (session.now(), 0);
        }
        if is_new || is_key_event || has_applied && self.speed().is_none() {
            self.show_playhead();
        }
        if is_key_event {
            self.hold((KEY_EVENT_PAUSE_US / 1_000) as u32);
        }
    }

    fn show_due_captions(&mut self) {
        let position = self.scanner.session().position();
        while self
            .captions
            .get(self.next_caption)
            .is_some_and(|it| it.from <= position)
        {
            self.next_caption += 1;
            self.show_caption();
        }
    }

    /// Holds the playhead under the latest caption. The sentence before it is the result of the previous step.
    fn show_caption(&mut self) {
        let length = self.captions[self.next_caption - 1].text.chars().count() as u32;
        self.finish_sentence();
        self.show_playhead();
        self.hold(
            length
                .saturating_mul(CAPTION_MS_PER_CHAR)
                .clamp(READING_MS, MAX_CAPTION_MS),
        );
    }

    fn show_playhead(&mut self) {
        let position = self.scanner.session().position();
        self.push_frame(position);
        self.until_frame_us = 1_000 * u64::from(FRAME_MS);
        (self.shown_until, self.quiet_since) = (position.time, position.time);
    }

    fn push_frame(&mut self, position: Position) {
        let (sentence, caption) = (self.scanner.sentence(), self.next_caption.checked_sub(1));
        if self
            .frames
            .last()
            .is_some_and(|last| (last.position, last.caption) == (position, caption))
        {
            return;
        }
        let starts_sentence = Some(sentence) != self.sentence.0;
        if starts_sentence {
            self.finish_sentence();
            self.sentence = (Some(sentence), 0);
        }
        self.frames.push(AnimationFrame {
            position,
            duration_ms: 0,
            caption,
            motion: match self.speed() {
                Some(SpeedLevel::RealTime) | None => MessageMotion::Fast,
                Some(_) => MessageMotion::Moving,
            },
            starts_sentence,
        });
        self.hold(FRAME_MS);
    }

    fn finish_sentence(&mut self) {
        self.hold(READING_MS.saturating_sub(self.sentence.1));
    }

    /// Extends the last frame.
    fn hold(&mut self, ms: u32) {
        if let Some(last) = self.frames.last_mut() {
            last.duration_ms += ms;
            self.duration_ms += ms;
            self.sentence.1 += ms;
        }
    }

    /// Returns whether nothing has been shown for so long that no timeout can still be running.
    fn is_quiet(&self) -> bool {
        let session = self.scanner.session();
        let limit_us = match self.inputs.speed() {
            SpeedLevel::Idle => 1_500 * session.options().raft.election_timeout_max.max(1_000),
            _ => QUIET_WAIT_US,
        };
        session.now().since(self.quiet_since) > limit_us
    }

    fn has_followed_workload(&self) -> bool {
        let session = self.scanner.session();
        is_under_steady_load(session)
            && self.shown_until.since(self.last_new_sentence_at) > WORKLOAD_OUTCOME_US
    }

    /// Returns a time shortly before the next action, caption, commit or election, unless that is imminent.
    fn skip_target_time(&self) -> Option<SimTime> {
        let session = self.scanner.session();
        let summary = session.summary();
        let markers = if session.world().has_kubernetes() {
            summary.non_commit_markers()
        } else {
            summary.markers()
        };
        let marker = markers.get(markers.partition_point(|it| it.at.step <= session.steps()));
        let times = [
            marker.map(|it| it.at.time),
            session.next_action().map(|it| it.time),
            self.captions.get(self.next_caption).map(|it| it.from.time),
        ];
        let next = times.into_iter().flatten().fold(self.end, SimTime::min);
        Some(SimTime(next.0.saturating_sub(LEAD_IN_US))).filter(|at| *at > session.now())
    }
}

/// Returns the number of entries that the running members have applied.
fn applied_entries(session: &Session) -> u64 {
    running_nodes(session.world())
        .map(|node| node.applied_index().0)
        .sum()
}

//! Lesson pacing: playback speed, pauses after key events, and the timing of hints.

use crate::ui::player::{Highlights, PlaybackHold, Player, Speed};
use quorum_cluster::Action;
use quorum_lessons::{Guide, Highlight, StepPhase, UiPart};
use quorum_timeline::{Position, Session};
use std::mem::discriminant;

/// A lesson's normal playback speed. Like all speeds in this module, it is a [`Speed`] level; higher is faster.
const DEFAULT_SPEED: usize = 4;
/// Slow motion (`SLOW_MOTION_SPEED`) starts this much simulated time before an important event of a lesson.
const SLOW_MOTION_LEAD_US: u64 = 25_000;
const SLOW_MOTION_SPEED: usize = 2;
/// The simulated duration above which a lesson step counts as long. In long steps, slow motion is one speed level
/// faster, to limit the student's wait.
const LONG_PLAYBACK_US: u64 = 75_000;
/// The fast-forward speeds, as `(gap, speed level)` pairs. A speed applies while the lesson's next important event is
/// at least `gap` simulated microseconds away; the first match wins.
const FAST_FORWARD_TIERS: [(u64, usize); 2] = [(300_000, 8), (120_000, 7)];
/// Within this much simulated time of an important event, playback drops by `IDLE_SPEED_DROP` speed levels if no
/// message is in flight. Otherwise the election timers would expire too fast to watch.
const IDLE_SLOWDOWN_LEAD_US: u64 = 120_000;
const IDLE_SPEED_DROP: usize = 2;
/// The wall-clock time that a student must be stuck before the lesson gives the next hint or offers the solution.
const HINT_DELAY_US: u64 = 20_000_000;
/// The time for which a UI control is highlighted before the lesson uses it to demonstrate a task's solution.
const CONTROL_HIGHLIGHT_US: u64 = 1_600_000;
/// The pause before a step's script starts, so that the student can look from the text to the diagram.
const START_DELAY_US: u64 = 700_000;
/// The pause after the script acts on the cluster, so that the student sees the action before the next event.
const ACTION_PAUSE_WALL_US: u64 = 1_500_000;
/// The pause after an event that the lesson's script waits for, such as the outcome of an action.
const OUTCOME_PAUSE_WALL_US: u64 = 700_000;

#[derive(Default)]
pub(crate) struct Pacer {
    /// The wall-clock time since the student last made progress.
    hint_timer_us: u64,
    /// Whether the lesson offers the *Show me* button, which plays the task's solution.
    pub offers_solution: bool,
    /// The number of actions in the simulation run when `is_off_track` last ran. Its next call checks only the actions
    /// added since then.
    last_action_count: usize,
    was_paused: bool,
    /// The time until the task's solution (*Show me*) starts playing. Meanwhile, the first control it uses is
    /// highlighted.
    solution_delay_us: Option<u64>,
    /// The playhead position when `pause_after_events` last ran, so that each scripted event causes only one pause.
    last_playhead: Option<Position>,
    action_highlights: Vec<Highlight>,
    /// The number of speed steps by which the user has overridden the lesson's speed. Positive is faster.
    speed_offset: isize,
    last_speed: Option<Speed>,
}

impl Pacer {
    /// Restarts the countdown to the next hint, and hides the *Show me* button, which plays the task's solution.
    pub(crate) fn reset_hint_timer(&mut self) {
        self.hint_timer_us = 0;
        self.offers_solution = false;
    }

    /// Advances the hint timer by `wall_us`. Returns whether a new hint or the offer to show the solution appeared.
    pub(crate) fn tick_hint_timer(
        &mut self,
        wall_us: u64,
        guide: &mut Guide,
        session: &Session,
    ) -> bool {
        if !gives_automatic_hints(guide, session) {
            return false;
        }
        self.hint_timer_us += wall_us;
        if self.hint_timer_us < HINT_DELAY_US {
            return false;
        }
        self.hint_timer_us = 0;
        let hints = guide.revealed_hints().len();
        let (is_new, offered) = (guide.reveal_hint(), self.offers_solution);
        self.offers_solution |= hints > 0 || !is_new;
        is_new || !offered
    }

    /// Returns whether the student has just taken a kind of action that the task's solution doesn't use, ignoring
    /// client requests and changes to manifests. Also `true` if the student paused playback when the task is to pause a
    /// member, a common mix-up.
    pub(crate) fn is_off_track(&mut self, guide: &Guide, player: &Player) -> bool {
        if !gives_automatic_hints(guide, &player.session) {
            return false;
        }
        let actions = player.session.recording().actions;
        let is_paused = !player.playback.is_playing;
        let seen = std::mem::replace(&mut self.last_action_count, actions.len());
        let was_paused = std::mem::replace(&mut self.was_paused, is_paused);
        let script = &guide.played_step().actions;
        let is_partition_action =
            |it: &Action| matches!(it, Action::Partition { .. } | Action::CutLinks { .. });
        let heals = |it: &Action| matches!(it, Action::Heal | Action::MendLinks { .. });
        let needs = |action: &Action| {
            let is_same_kind = |needed| {
                discriminant(needed) == discriminant(action)
                    || is_partition_action(needed) && is_partition_action(action)
                    || heals(needed) && heals(action)
            };
            // Scripts don't edit manifests. They stop and start etcd, as the kubelet does after an edit.
            is_client_action(action)
                || matches!(action, Action::SetKubelet { .. })
                || script.iter().any(|item| is_same_kind(&item.action))
        };
        let has_unneeded_action = actions.iter().skip(seen).any(|item| !needs(&item.action));
        let is_pause = |action: &Action| matches!(action, Action::Pause { .. });
        let pauses = script.iter().any(|item| is_pause(&item.action));
        has_unneeded_action || is_paused && !was_paused && pauses
    }

    /// Starts demonstrating the task's solution (*Show me*), by highlighting the first UI control that it uses.
    pub(crate) fn start_solution(&mut self) {
        self.solution_delay_us = Some(CONTROL_HIGHLIGHT_US);
    }

    /// Counts down the delay before the task's solution (*Show me*) plays. Returns `true` once, when the time is up.
    pub(crate) fn tick_solution_delay(&mut self, wall_us: u64) -> bool {
        if let Some(left) = &mut self.solution_delay_us {
            *left = left.saturating_sub(wall_us);
        }
        self.solution_delay_us.take_if(|left| *left == 0).is_some()
    }

    /// Returns the UI controls to highlight, if any: the control that the task's solution (*Show me*) is about to use,
    /// or else the controls that correspond to the script's latest actions.
    pub(crate) fn highlights(&self, guide: &Guide) -> Option<Highlights> {
        let first = guide.played_step().actions.first();
        let items = match self.solution_delay_us {
            Some(_) => vec![highlight_for_action(&first?.action)?],
            None => self.action_highlights.clone(),
        };
        (!items.is_empty()).then_some(Highlights {
            items,
            is_reading: false,
            student_member: guide.decision().map(|decision| decision.member),
        })
    }

    /// Resets the pacer when a lesson step enters a new phase (reading, playing, …), and sets the initial pause.
    pub(crate) fn enter_phase(&mut self, guide: &Guide, player: &mut Player) {
        self.action_highlights.clear();
        self.last_action_count = player.session.recording().actions.len();
        self.was_paused = !player.playback.is_playing;
        self.last_playhead = Some(player.session.position());
        player.playback.hold = match guide.phase() {
            StepPhase::Playing => PlaybackHold::Timed(START_DELAY_US),
            // Give the student time to read the new text, which says what to watch.
            StepPhase::Continuing => PlaybackHold::Timed(ACTION_PAUSE_WALL_US),
            _ if guide.is_frozen() => PlaybackHold::ForUser,
            _ => PlaybackHold::None,
        };
    }

    /// Pauses playback briefly if the lesson's script has just acted on the cluster or finished a `wait until`, so that
    /// the student sees each event. Returns whether a re-render is needed.
    pub(crate) fn pause_after_events(&mut self, guide: &Guide, player: &mut Player) -> bool {
        let plays = matches!(guide.phase(), StepPhase::Playing | StepPhase::Demonstrating);
        if !plays || player.playback.is_on_hold() || guide.is_exploring(&player.session) {
            return false;
        }
        let was_shown = !std::mem::take(&mut self.action_highlights).is_empty();
        let (now, played) = (player.session.position(), guide.played_step());
        let before = self.last_playhead.replace(now);
        let Some(before) = before.filter(|before| *before < now) else {
            return was_shown;
        };
        let is_new = |step: u64| before.step < step && step <= now.step;
        let actions = played.actions.iter().filter(|item| is_new(item.step));
        let mut actions: Vec<&Action> = actions.map(|item| &item.action).collect();
        // Requests need no highlight, since their messages are visible.
        actions.retain(|action| !is_client_action(action));
        player.playback.hold = if !actions.is_empty() {
            PlaybackHold::Timed(ACTION_PAUSE_WALL_US)
        } else if played.key_moments.iter().any(|moment| is_new(moment.step)) {
            PlaybackHold::Timed(OUTCOME_PAUSE_WALL_US)
        } else {
            return was_shown;
        };
        self.action_highlights = actions
            .into_iter()
            .filter_map(highlight_for_action)
            .collect();
        true
    }

    /// Sets the playback speed for the current point in the lesson, keeping any offset that the user has applied.
    pub(crate) fn update_speed(&mut self, guide: &Guide, player: &mut Player) {
        if player.playback.is_speed_pinned {
            (self.last_speed, self.speed_offset) = (None, 0);
            return;
        }
        let chosen = player.playback.speed;
        if let Some(set) = self.last_speed.filter(|set| *set != chosen) {
            self.speed_offset += chosen.index() as isize - set.index() as isize;
        }
        let left = guide.us_until_key_moment(&player.session).unwrap_or(0);
        // After a decision the whole script matters, not just its end.
        let left = match guide.decision() {
            Some(_) if left < FAST_FORWARD_TIERS[0].0 => 0,
            _ => left,
        };
        let is_idle = player.playback.is_sped_up() && (1..IDLE_SLOWDOWN_LEAD_US).contains(&left);
        let slowdown = if is_idle { IDLE_SPEED_DROP } else { 0 };
        let has_kubernetes = player.kubernetes().is_some();
        let far = match guide.phase() {
            _ if left > 0 || has_kubernetes => left,
            // No key moment remains before the next step or the end of the task.
            StepPhase::Continuing => guide.played_step().end.time.since(player.session.now()),
            StepPhase::Demonstrating => guide.played_step().stop.time.since(player.session.now()),
            _ => 0,
        };
        let base = match FAST_FORWARD_TIERS.iter().find(|(from, _)| far >= *from) {
            Some((_, step)) => *step,
            // Events in the Kubernetes demo take seconds, and no single message is decisive.
            None if has_kubernetes => DEFAULT_SPEED + 1,
            None if left == 0 => DEFAULT_SPEED,
            None => speed_before_key_moment(guide, &player.session, left),
        };
        let step = base.saturating_sub(slowdown);
        let speed = Speed::from_index(step.saturating_add_signed(self.speed_offset));
        if speed != chosen || player.playback.is_auto_speed() {
            player.playback.set_speed(speed);
        }
        self.last_speed = Some(speed);
    }
}

/// Returns whether the student is working on a task with automatic hints. Puzzles give hints only on request.
fn gives_automatic_hints(guide: &Guide, session: &Session) -> bool {
    guide.phase() == StepPhase::Solving && !guide.is_exploring(session) && !guide.is_puzzle()
}

/// Returns the playback speed level to use `left_us` before a key moment (an event that the lesson's script waits for).
///
/// Slow motion before every key moment would be tedious, so it is limited to three cases: the student chooses a
/// member's next action in this step; the moment is the last of a quiz or task; or the step has only one key moment.
/// There is no slow motion while the simulation plays on to the next step.
fn speed_before_key_moment(guide: &Guide, session: &Session, left_us: u64) -> usize {
    let played = guide.played_step();
    let mut moments = played.key_moments.iter().filter(|at| **at <= played.stop);
    let soon_after = session.now().after(left_us + SLOW_MOTION_LEAD_US);
    let is_decisive = match guide.phase() {
        StepPhase::Continuing => false,
        _ if guide.decision().is_some() => true,
        _ if guide.step().is_interactive() => moments.all(|moment| moment.time <= soon_after),
        _ => moments.count() == 1,
    };
    let is_long = played.stop.time.since(played.start.time) > LONG_PLAYBACK_US;
    match (is_decisive, left_us < SLOW_MOTION_LEAD_US) {
        (true, true) => SLOW_MOTION_SPEED + usize::from(is_long),
        (true, false) | (false, true) => DEFAULT_SPEED,
        (false, false) => DEFAULT_SPEED + 1,
    }
}

/// Returns whether an action is a client request or console input, rather than a change to the cluster.
fn is_client_action(action: &Action) -> bool {
    use Action::{Feed, Request, Run};
    matches!(action, Request { .. } | Run { .. } | Feed { .. })
}

/// Returns a highlight for the control that the user would click to perform `action`, if there is one.
fn highlight_for_action(action: &Action) -> Option<Highlight> {
    Some(match action {
        Action::Request { .. } => Highlight::Part(UiPart::Write),
        Action::Run { .. }
        | Action::Feed { .. }
        | Action::SaveSnapshot { .. }
        | Action::Data { .. } => Highlight::Part(UiPart::Console),
        Action::Crash { member }
        | Action::Restart { member }
        | Action::Pause { member }
        | Action::Resume { member } => Highlight::Members(vec![*member]),
        Action::Partition { groups } => {
            Highlight::Members(groups.iter().min_by_key(|group| group.len())?.clone())
        }
        _ => Highlight::Part(UiPart::Worker(action.target_worker()?)),
    })
}

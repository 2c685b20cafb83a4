//! Replays the actions of a recorded run at the same times in a new simulation, for a what-if comparison.

use super::member_map::MemberMap;
use super::metrics::{MessageCounter, RunMetrics};
use quorum_cluster::{Action, ActionError, Packet, TraceEventKind, WorldOptions};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, MemberStatus, RecordedAction, Session};

/// The timed actions of a simulation run, and the time at which the run ended.
#[derive(Debug)]
pub(crate) struct ActionSchedule {
    /// Each action, with the member that was the leader when it was applied.
    actions: Vec<(RecordedAction, Option<NodeId>)>,
    end: SimTime,
}

impl ActionSchedule {
    /// Extracts the actions from the session's current branch of history.
    pub(crate) fn from_session(session: &Session) -> ActionSchedule {
        let recording = session.recording();
        let actions = recording.actions_after_setup().iter().cloned();
        // Chosen timeouts would override the settings that are being compared.
        let actions = actions.filter(|it| !it.action.is_scheduling_decision());
        let with_leader = |action: RecordedAction| {
            let leader = leader_before(session, action.step);
            (action, leader)
        };
        ActionSchedule {
            actions: actions.map(with_leader).collect(),
            end: session.end().time,
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.actions.len()
    }
}

/// Returns the leader with the highest term just before `step`.
fn leader_before(session: &Session, step: u64) -> Option<NodeId> {
    let lanes = session.summary().member_timelines().iter();
    let leads = lanes.filter_map(|lane| {
        let intervals = &lane.stretches;
        let before = intervals.partition_point(|interval| interval.from.step < step);
        let interval = intervals[..before].last()?;
        (interval.standing == MemberStatus::Leader).then_some((interval.term, lane.member))
    });
    leads.max().map(|(_, member)| member)
}

/// The longest that replayed actions wait for the first leader, in election timeouts.
const MAX_LEADER_WAIT_TIMEOUTS: u64 = 10;

/// A simulation run in progress that replays an [`ActionSchedule`].
#[derive(Debug)]
pub(crate) struct ScheduleReplay {
    session: Session,
    /// Whether the options and seed are those of the recorded run. If so, each action is applied at its recorded
    /// simulation step, rather than just at its recorded time.
    has_original_settings: bool,
    member_map: MemberMap,
    /// The index of the next action to apply.
    next_action: usize,
    /// The replayed actions that the simulation rejected, with the member IDs that they had in the recorded run.
    rejected_actions: Vec<Action>,
    /// The delay of the actions relative to the original run, caused by waiting for the first leader.
    leader_wait_us: u64,
    message_counter: MessageCounter,
    /// The number of trace events already counted in `message_counter`.
    counted_events: usize,
}

/// A completed [`ScheduleReplay`]: its run, the actions that were rejected, and the time spent waiting for a leader.
#[derive(Debug)]
pub(crate) struct FinishedReplay {
    pub session: Box<Session>,
    pub rejected_actions: Vec<Action>,
    pub leader_wait_us: u64,
}

impl ScheduleReplay {
    /// Starts a replay in a new simulation, or returns `None` if `options` is invalid. `is_original` means that the
    /// options and seed are those of the recorded run.
    pub(crate) fn new(
        options: WorldOptions,
        seed: u64,
        original_actions: &[RecordedAction],
        is_original: bool,
    ) -> Option<ScheduleReplay> {
        Some(ScheduleReplay {
            session: Session::with_setup_of(options, seed, original_actions).ok()?,
            has_original_settings: is_original,
            member_map: MemberMap::default(),
            next_action: 0,
            rejected_actions: Vec::new(),
            leader_wait_us: 0,
            message_counter: MessageCounter::default(),
            counted_events: 0,
        })
    }

    /// Simulates at most `steps` steps. Returns whether the replay has finished.
    pub(crate) fn advance(&mut self, schedule: &ActionSchedule, steps: u64) -> bool {
        let is_over = (0..steps).any(|_| !self.step(schedule));
        let trace = self.session.trace();
        let between_members = |kind: &TraceEventKind| matches!(kind, TraceEventKind::Sent { packet, .. } if matches!(**packet, Packet::Raft(_)));
        for event in trace.iter_from(self.counted_events) {
            self.message_counter.messages += u64::from(between_members(&event.fact));
        }
        self.counted_events = trace.len();
        is_over
    }

    /// Processes the next event or action. Returns `false` if the schedule has ended.
    fn step(&mut self, schedule: &ActionSchedule) -> bool {
        let next = schedule.actions.get(self.next_action);
        let until = next.map_or(schedule.end, |(next, _)| next.time);
        let until = until.after(self.leader_wait_us);
        let event = self.session.world().next_time();
        let event_first = match next {
            Some((next, _)) if self.has_original_settings => self.session.steps() + 1 < next.step,
            _ => event.is_some_and(|time| time <= until),
        };
        let had_leader = next.is_some_and(|(_, leader)| leader.is_some());
        let waits = !event_first && had_leader && self.waits_for_leader();
        if (event_first || waits) && event.is_some() {
            self.session.step();
            if waits {
                self.leader_wait_us += self.session.now().since(until);
            }
            return true;
        }
        self.session.advance(until.since(self.session.now()));
        let Some((next, leader)) = next else {
            return false;
        };
        self.apply_action(&next.action, *leader);
        true
    }

    /// Returns whether this replay is still waiting for its first leader. While it waits, it postpones any action that
    /// was recorded when the cluster had a leader. Otherwise a leader crash would be replayed as a follower crash.
    fn waits_for_leader(&self) -> bool {
        let timeout_us = 1_000 * self.session.options().raft.election_timeout_max;
        let markers = || self.session.summary().markers().iter();
        !self.has_original_settings
            && self.leader_wait_us < MAX_LEADER_WAIT_TIMEOUTS * timeout_us
            && !markers().any(|marker| matches!(marker.what, MarkerKind::Elected(..)))
    }

    fn apply_action(&mut self, action: &Action, leader: Option<NodeId>) {
        let world = self.session.world();
        let mut translated = if self.has_original_settings {
            action.clone()
        } else {
            self.member_map.align_leaders(leader, world);
            self.member_map.remap_action(action, world)
        };
        // A scheduled action's target time is delayed by the same amount.
        if let Action::At { time, .. } = &mut translated {
            *time = time.after(self.leader_wait_us);
        }
        if let Err(error) = self.session.act(translated)
            && !is_no_op_error(&error)
        {
            self.rejected_actions.push(action.clone());
        }
        self.next_action += 1;
    }

    /// Returns the run's metrics, or `None` if an action was rejected, which makes the run incomparable.
    pub(crate) fn metrics(&self) -> Option<RunMetrics> {
        let is_comparable = self.rejected_actions.is_empty();
        is_comparable.then(|| RunMetrics::measure(&self.session, &self.message_counter))
    }

    pub(crate) fn finish(self) -> FinishedReplay {
        FinishedReplay {
            session: Box::new(self.session),
            rejected_actions: self.rejected_actions,
            leader_wait_us: self.leader_wait_us,
        }
    }
}

/// Returns whether `error` only means that the action had nothing to act on, such as healing an intact network or
/// signalling a process that has exited.
fn is_no_op_error(error: &ActionError) -> bool {
    use ActionError::{
        NoProcess, NoSuchRun, NotCut, NotHeld, NothingToHeal, NothingToReset, ReadsNothing,
    };
    matches!(
        error,
        NoProcess(_)
            | NoSuchRun(_)
            | ReadsNothing(_)
            | NotCut
            | NotHeld
            | NothingToHeal
            | NothingToReset
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::{send, three_members};
    use quorum_kv::Request;

    #[test]
    fn same_settings_reproduce_the_trace() {
        let (mut session, leader) = three_members();
        for number in 0..40 {
            let request = Request::put("a", number.to_string());
            send(&mut session, 0, leader, request);
            // Some requests fall between two events with the same timestamp.
            session.step();
        }
        session.act(Action::Crash { member: leader }).unwrap();
        session.advance(2_345_678);
        let schedule = ActionSchedule::from_session(&session);
        let (options, setup) = (session.options().clone(), session.recording().actions);
        let mut replay = ScheduleReplay::new(options, session.seed(), &setup, true).unwrap();
        while !replay.advance(&schedule, 100) {}
        assert_eq!(replay.session.trace_hash(), session.trace_hash());
        let finished = replay.finish();
        assert_eq!(
            (finished.rejected_actions.len(), finished.leader_wait_us),
            (0, 0)
        );
    }

    #[test]
    fn chosen_timeouts_are_not_replayed() {
        let script =
            quorum_script::Script::parse("start 3 members\nelect infra2\ncrash infra1").unwrap();
        let mut session = script.session(None).unwrap();
        quorum_script::Runner::new(script).run(&mut session);
        assert_eq!(ActionSchedule::from_session(&session).len(), 1);
    }
}

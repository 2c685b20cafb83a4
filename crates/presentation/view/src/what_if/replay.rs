//! A run in which the actions of another run are repeated at the same times.

use super::member_map::MemberMap;
use super::metrics::{MessageCounter, RunMetrics};
use quorum_cluster::{Action, ActionError, Packet, TraceEventKind, WorldOptions};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, MemberStatus, RecordedAction, Session};

/// The actions of a run, and when it ended.
#[derive(Debug)]
pub struct ActionSchedule {
    /// Each action with the member that was leader at the time.
    actions: Vec<(RecordedAction, Option<NodeId>)>,
    end: SimTime,
}

impl ActionSchedule {
    /// The actions of the current branch.
    pub fn from_session(session: &Session) -> ActionSchedule {
        let actions = session.recording().actions.into_iter();
        let with_leader = |action: RecordedAction| {
            let leader = leader_before(session, action.step);
            (action, leader)
        };
        ActionSchedule {
            actions: actions.map(with_leader).collect(),
            end: session.end().time,
        }
    }

    pub fn len(&self) -> usize {
        self.actions.len()
    }
}

/// The leader with the highest term just before this step.
fn leader_before(session: &Session, step: u64) -> Option<NodeId> {
    let lanes = session.summary().member_timelines().iter();
    let leads = lanes.filter_map(|lane| {
        let before = lane
            .stretches
            .partition_point(|interval| interval.from.step < step);
        let interval = lane.stretches[..before].last()?;
        (interval.standing == MemberStatus::Leader).then_some((interval.term, lane.member))
    });
    leads.max().map(|(_, member)| member)
}

/// How many election timeouts actions wait for the first leader.
const MAX_LEADER_WAIT_TIMEOUTS: u64 = 10;

/// The run in which the actions are repeated.
#[derive(Debug)]
pub struct ScheduleReplay {
    session: Session,
    /// Whether it has the settings of the original run. Then each action comes between the same two events as it did
    /// there.
    is_original: bool,
    member_map: MemberMap,
    /// How many actions were tried.
    next_action: usize,
    /// The actions that were impossible, as they were in the original run.
    rejected_actions: Vec<Action>,
    /// How much later than in the original run the actions come, in microseconds.
    delay_us: u64,
    counter: MessageCounter,
    /// How many facts of the trace are already counted in `tally`.
    counted_events: usize,
}

impl ScheduleReplay {
    /// Returns `None` if the options are invalid.
    pub fn new(options: WorldOptions, seed: u64, is_original: bool) -> Option<ScheduleReplay> {
        Some(ScheduleReplay {
            session: Session::new(options, seed).ok()?,
            is_original,
            member_map: MemberMap::default(),
            next_action: 0,
            rejected_actions: Vec::new(),
            delay_us: 0,
            counter: MessageCounter::default(),
            counted_events: 0,
        })
    }

    /// Plays up to this many steps. Returns whether the run is over.
    pub fn advance(&mut self, schedule: &ActionSchedule, steps: u64) -> bool {
        let is_over = (0..steps).any(|_| !self.step(schedule));
        let trace = self.session.trace();
        let between_members = |kind: &TraceEventKind| matches!(kind, TraceEventKind::Sent { packet, .. } if matches!(**packet, Packet::Raft(_)));
        for event in trace.iter_from(self.counted_events) {
            self.counter.messages += u64::from(between_members(&event.fact));
        }
        self.counted_events = trace.len();
        is_over
    }

    /// Plays the next event or action. Returns false if there is none.
    fn step(&mut self, schedule: &ActionSchedule) -> bool {
        let next = schedule.actions.get(self.next_action);
        let until = next.map_or(schedule.end, |(next, _)| next.time);
        let until = until.after(self.delay_us);
        let event = self.session.world().next_time();
        let event_first = match next {
            Some((next, _)) if self.is_original => self.session.steps() + 1 < next.step,
            _ => event.is_some_and(|time| time <= until),
        };
        let had_leader = next.is_some_and(|(_, leader)| leader.is_some());
        let waits = !event_first && had_leader && self.waits_for_leader();
        if (event_first || waits) && event.is_some() {
            self.session.step();
            if waits {
                self.delay_us += self.session.now().since(until);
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

    /// Whether an action waits that was done to a cluster with a leader: for the first leader of this one, or the crash of
    /// a leader would be compared with that of a follower.
    fn waits_for_leader(&self) -> bool {
        let timeout_us = 1_000 * self.session.options().raft.election_timeout_max;
        let markers = || self.session.summary().markers().iter();
        !self.is_original
            && self.delay_us < MAX_LEADER_WAIT_TIMEOUTS * timeout_us
            && !markers().any(|marker| matches!(marker.what, MarkerKind::Elected(..)))
    }

    fn apply_action(&mut self, action: &Action, leader: Option<NodeId>) {
        let world = self.session.world();
        let mut translated = if self.is_original {
            action.clone()
        } else {
            self.member_map.align_leaders(leader, world);
            self.member_map.translate(action, world)
        };
        // What was planned is as late as the plan.
        if let Action::At { time, .. } = &mut translated {
            *time = time.after(self.delay_us);
        }
        if let Err(error) = self.session.act(translated)
            && !is_no_op_error(&error)
        {
            self.rejected_actions.push(action.clone());
        }
        self.next_action += 1;
    }

    /// What was measured; `None` if some actions were impossible, so that the two runs cannot be compared.
    pub fn metrics(&self) -> Option<RunMetrics> {
        let is_comparable = self.rejected_actions.is_empty();
        is_comparable.then(|| RunMetrics::measure(&self.session, &self.counter))
    }

    /// The run, the actions that were impossible in it, and how much later they came, in microseconds.
    pub fn finish(self) -> (Box<Session>, Vec<Action>, u64) {
        (Box::new(self.session), self.rejected_actions, self.delay_us)
    }
}

/// Whether an action was refused since what it was to end had ended by itself, or had not begun.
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
            send(
                &mut session,
                0,
                leader,
                Request::put("a", number.to_string()),
            );
            // Some requests come between two events of the same moment.
            session.step();
        }
        session.act(Action::Crash { member: leader }).unwrap();
        session.advance(2_345_678);
        let schedule = ActionSchedule::from_session(&session);
        let mut replay =
            ScheduleReplay::new(session.options().clone(), session.seed(), true).unwrap();
        while !replay.advance(&schedule, 100) {}
        assert_eq!(replay.session.trace_hash(), session.trace_hash());
        let (_, refused, delay_us) = replay.finish();
        assert_eq!((refused.len(), delay_us), (0, 0));
    }
}

//! A run in which the actions of another run are repeated at the same times.

use super::figures::{Figures, Tally};
use super::member_map::MemberMap;
use quorum_cluster::{Action, ActionError, Packet, TraceEventKind, WorldOptions};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, MemberStatus, RecordedAction, Session};

/// The actions of a run, and when it ended.
#[derive(Debug)]
pub struct Course {
    /// Each action with the member that was leader at the time.
    actions: Vec<(RecordedAction, Option<NodeId>)>,
    end: SimTime,
}

impl Course {
    /// The actions of the current branch.
    pub fn of(session: &Session) -> Course {
        let actions = session.recording().actions.into_iter();
        let with_leader = |action: RecordedAction| {
            let leader = leader_before(session, action.step);
            (action, leader)
        };
        Course {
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
            .partition_point(|stretch| stretch.from.step < step);
        let stretch = lane.stretches[..before].last()?;
        (stretch.standing == MemberStatus::Leader).then_some((stretch.term, lane.member))
    });
    leads.max().map(|(_, member)| member)
}

/// How many election timeouts actions wait for the first leader.
const PATIENCE_TIMEOUTS: u64 = 10;

/// The run in which the actions are repeated.
#[derive(Debug)]
pub struct Trial {
    session: Session,
    /// Whether it has the settings of the original run. Then each action comes between the same two events as it did
    /// there.
    is_same: bool,
    members: MemberMap,
    /// How many actions were tried.
    tried: usize,
    /// The actions that were impossible, as they were in the original run.
    refused: Vec<Action>,
    /// How much later than in the original run the actions come, in microseconds.
    late_us: u64,
    tally: Tally,
    /// How many facts of the trace are already counted in `tally`.
    facts: usize,
}

impl Trial {
    /// Returns `None` if the options are invalid.
    pub fn new(options: WorldOptions, seed: u64, is_same: bool) -> Option<Trial> {
        Some(Trial {
            session: Session::new(options, seed).ok()?,
            is_same,
            members: MemberMap::default(),
            tried: 0,
            refused: Vec::new(),
            late_us: 0,
            tally: Tally::default(),
            facts: 0,
        })
    }

    /// Plays up to this many steps. Returns whether the run is over.
    pub fn go_on(&mut self, course: &Course, steps: u64) -> bool {
        let is_over = (0..steps).any(|_| !self.step(course));
        let trace = self.session.trace();
        let between_members = |fact: &TraceEventKind| matches!(fact, TraceEventKind::Sent { packet, .. } if matches!(**packet, Packet::Raft(_)));
        for event in trace.iter_from(self.facts) {
            self.tally.messages += u64::from(between_members(&event.fact));
        }
        self.facts = trace.len();
        is_over
    }

    /// Plays the next event or action. Returns false if there is none.
    fn step(&mut self, course: &Course) -> bool {
        let next = course.actions.get(self.tried);
        let until = next.map_or(course.end, |(next, _)| next.time);
        let until = until.after(self.late_us);
        let event = self.session.world().next_time();
        let event_first = match next {
            Some((next, _)) if self.is_same => self.session.steps() + 1 < next.step,
            _ => event.is_some_and(|time| time <= until),
        };
        let had_leader = next.is_some_and(|(_, led)| led.is_some());
        let waits = !event_first && had_leader && self.waits_for_leader();
        if (event_first || waits) && event.is_some() {
            self.session.step();
            if waits {
                self.late_us += self.session.now().since(until);
            }
            return true;
        }
        self.session.advance(until.since(self.session.now()));
        let Some((next, led)) = next else {
            return false;
        };
        self.act(&next.action, *led);
        true
    }

    /// Whether an action waits that was done to a cluster with a leader: for the first leader of this one, or the crash of
    /// a leader would be compared with that of a follower.
    fn waits_for_leader(&self) -> bool {
        let timeout_us = 1_000 * self.session.options().raft.election_timeout_max;
        let marks = || self.session.summary().markers().iter();
        !self.is_same
            && self.late_us < PATIENCE_TIMEOUTS * timeout_us
            && !marks().any(|mark| matches!(mark.what, MarkerKind::Elected(..)))
    }

    fn act(&mut self, action: &Action, led: Option<NodeId>) {
        let world = self.session.world();
        let mut translated = match self.is_same {
            true => action.clone(),
            false => {
                self.members.give_lead(led, world);
                self.members.translate(action, world)
            }
        };
        // What was planned is as late as the plan.
        if let Action::At { time, .. } = &mut translated {
            *time = time.after(self.late_us);
        }
        if let Err(error) = self.session.act(translated)
            && !is_needless(&error)
        {
            self.refused.push(action.clone());
        }
        self.tried += 1;
    }

    /// What was measured; `None` if some actions were impossible, so that the two runs cannot be compared.
    pub fn figures(&self) -> Option<Figures> {
        let is_comparable = self.refused.is_empty();
        is_comparable.then(|| Figures::of(&self.session, &self.tally))
    }

    /// The run, the actions that were impossible in it, and how much later they came, in microseconds.
    pub fn end(self) -> (Box<Session>, Vec<Action>, u64) {
        (Box::new(self.session), self.refused, self.late_us)
    }
}

/// Whether an action was refused since what it was to end had ended by itself, or had not begun.
fn is_needless(error: &ActionError) -> bool {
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
    use crate::trial::{ask, three};
    use quorum_kv::Request;

    #[test]
    fn the_run_itself_is_had_again_to_the_last_fact() {
        let (mut session, leader) = three();
        for number in 0..40 {
            ask(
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
        let course = Course::of(&session);
        let mut trial = Trial::new(session.options().clone(), session.seed(), true).unwrap();
        while !trial.go_on(&course, 100) {}
        assert_eq!(trial.session.trace_hash(), session.trace_hash());
        let (_, refused, late_us) = trial.end();
        assert_eq!((refused.len(), late_us), (0, 0));
    }
}

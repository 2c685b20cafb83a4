//! Writes the exact form of a transcript, which repeats the run event by event.
//!
//! Scheduling decisions have no statements of their own. The writer repeats the `elect` or `split-vote` that took them,
//! and runs it to learn when it ends, because the next wait counts from there.

use super::literals::duration;
use super::readable::ROUND_US;
use super::replay::{RunReplay, approach, initial_session};
use super::{Transcript, TranscriptError};
use crate::election::ChosenElection;
use crate::members::{Members, MembersItem, Target};
use crate::resolver::{MemberResolver, NameBindings};
use crate::syntax::StatementKind;
use crate::waits::{Poll, quorum_leader};
use quorum_cluster::MAX_DURATION_US;
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{RecordedAction, Session};

/// An exact transcript in progress.
pub(super) struct ExactWriter {
    session: Session,
    /// The set-up, and then the steps.
    parts: Vec<Vec<String>>,
    /// The index of the next action, without set-up.
    next: usize,
    election: Option<ChosenElection>,
    /// The index from which scheduling decisions are left to the random timeouts.
    random_from: usize,
    /// The time that the statements so far reach.
    written_until: SimTime,
    /// The number of events at the current time that have run since the last statement.
    simultaneous_events: u64,
    /// The time of the actions of the last step.
    step_time: Option<SimTime>,
}

impl ExactWriter {
    /// Begins a transcript with the statement `start`. `elect` fails if the user has kept its member from winning, so
    /// `omits_last_election` writes only waits in its place.
    pub(super) fn new(
        replay: &RunReplay,
        start: String,
        omits_last_election: bool,
    ) -> Result<ExactWriter, TranscriptError> {
        let is_decision = |it: &RecordedAction| it.action.is_scheduling_decision();
        let mut actions = replay.recording.actions_after_setup();
        if omits_last_election {
            let last = actions
                .iter()
                .rposition(is_decision)
                .ok_or(TranscriptError::Differs)?;
            let before = actions[..last].iter().rposition(|it| !is_decision(it));
            actions = &actions[..before.map_or(0, |it| it + 1)];
        }
        Ok(ExactWriter {
            session: initial_session(&replay.recording)?,
            parts: vec![vec![start]],
            next: 0,
            election: None,
            random_from: actions.len(),
            written_until: SimTime::ZERO,
            simultaneous_events: 0,
            step_time: None,
        })
    }

    /// Replays one event or action. Returns the transcript after the last action.
    pub(super) fn step(
        &mut self,
        replay: &RunReplay,
    ) -> Result<Option<Transcript>, TranscriptError> {
        if self.election.is_some() {
            return self.continue_election(replay).map(|()| None);
        }
        let Some(next) = replay.recording.actions_after_setup().get(self.next) else {
            return Ok(Some(self.finish(replay)));
        };
        let is_decision = next.action.is_scheduling_decision();
        if is_decision && (next.step <= self.session.steps() || self.next >= self.random_from) {
            self.next += 1;
            return Ok(None);
        }
        let before = self.session.now();
        let is_due = approach(&mut self.session, next);
        if self.session.now() > before {
            self.simultaneous_events = 0;
        }
        if !is_due {
            self.simultaneous_events += 1;
            return Ok(None);
        }
        if self.next >= replay.history_len {
            self.write_wait();
            if is_decision {
                self.next += 1;
                self.mark_written();
                return self.begin_election(replay, next.step).map(|()| None);
            }
            if self.step_time.replace(next.time) != Some(next.time) {
                self.parts.push(Vec::new());
            }
            for statement in &replay.statements[self.next] {
                statement.append_to(self.lines());
            }
        }
        self.next += 1;
        self.mark_written();
        let acted = self.session.act(next.action.clone());
        acted.map(|()| None).map_err(|_| TranscriptError::Differs)
    }

    fn lines(&mut self) -> &mut Vec<String> {
        let last = self.parts.len() - 1;
        &mut self.parts[last]
    }

    fn mark_written(&mut self) {
        (self.written_until, self.simultaneous_events) = (self.session.now(), 0);
    }

    /// Writes the statements that take the script to the session's position.
    fn write_wait(&mut self) {
        let now = self.session.now();
        let us = now.since(self.written_until);
        // `wait` runs all events of its last microsecond, but a user who steps through a run can act between them.
        let is_between_events = us == 0 || self.session.world().next_time() == Some(now);
        if is_between_events && self.simultaneous_events > 0 {
            self.write_duration(us.saturating_sub(1));
            let line = format!("step {}", self.simultaneous_events);
            self.lines().push(line);
        } else {
            self.write_duration(us);
        }
    }

    fn write_duration(&mut self, mut us: u64) {
        while us > 0 {
            let part_us = us.min(MAX_DURATION_US);
            self.lines().push(format!("wait {}", duration(part_us)));
            us -= part_us;
        }
    }

    /// Begins the statement that took the scheduling decision in this simulation step, which its result reveals.
    fn begin_election(&mut self, replay: &RunReplay, step: u64) -> Result<(), TranscriptError> {
        let leader = replay.observer.leaders.iter().find(|it| it.step > step);
        let later = || replay.candidates.iter().filter(|it| it.step > step);
        let failed_term = later().next().map(|it| it.term);
        let failed_term = failed_term.filter(|term| leader.is_none_or(|it| it.term > *term));
        let is_rival =
            |id: &NodeId| later().any(|it| it.member == *id && Some(it.term) == failed_term);
        let world = self.session.world();
        let rivals: Vec<NodeId> = world.members().map(|it| it.id()).filter(is_rival).collect();
        let (line, kind) = if rivals.len() > 1 {
            let names: Vec<String> = rivals.iter().map(|it| world.display_name(*it)).collect();
            let items = rivals
                .iter()
                .map(|it| MembersItem::One(Target::Member(*it)));
            let members = Members {
                items: items.collect(),
                except: Vec::new(),
            };
            (
                format!("split-vote {}", names.join(" ")),
                StatementKind::SplitVote(members),
            )
        } else {
            // The decision can also come while `elect` waits for its winner to repair the other logs.
            let current = quorum_leader(world);
            let winner = current
                .or(leader.map(|it| it.member))
                .ok_or(TranscriptError::Differs)?;
            (
                format!("elect {}", world.display_name(winner)),
                StatementKind::Elect(Target::Member(winner)),
            )
        };
        let names = &NameBindings::new();
        let election = ChosenElection::new(&MemberResolver { world, names }, &kind);
        self.election = Some(election.map_err(|_| TranscriptError::Differs)?);
        self.lines().push(line);
        Ok(())
    }

    fn continue_election(&mut self, replay: &RunReplay) -> Result<(), TranscriptError> {
        match self.election.as_mut().map(|it| it.poll(&mut self.session)) {
            Some(Ok(Poll::Advanced)) => {}
            Some(Ok(Poll::Pending)) => return self.step_election(replay),
            Some(Ok(Poll::Done)) => {
                self.election = None;
                self.mark_written();
            }
            _ => return Err(TranscriptError::Differs),
        }
        Ok(())
    }

    /// Runs the next event of an election, or the user's action that comes before it. No statement can interrupt
    /// `elect`, so that action is scheduled in the line above.
    fn step_election(&mut self, replay: &RunReplay) -> Result<(), TranscriptError> {
        let mut actions = replay
            .recording
            .actions_after_setup()
            .iter()
            .enumerate()
            .skip(self.next);
        let Some((index, next)) = actions.find(|(_, it)| !it.action.is_scheduling_decision())
        else {
            return self
                .session
                .step()
                .then_some(())
                .ok_or(TranscriptError::Differs);
        };
        if !approach(&mut self.session, next) {
            return Ok(());
        }
        let delay = duration(next.time.since(self.written_until.min(next.time)));
        let lines = self.lines();
        for statement in &replay.statements[index] {
            lines.insert(lines.len() - 1, format!("after {delay} {}", statement.text));
        }
        self.next = index + 1;
        let acted = self.session.act(next.action.clone());
        acted.map_err(|_| TranscriptError::Differs)
    }

    /// Adds the wait until the run has settled. It is round, because nothing depends on its exact end.
    fn finish(&mut self, replay: &RunReplay) -> Transcript {
        let since_written = |time: SimTime| time.since(self.written_until.min(time));
        let round_us = (since_written(replay.active_at) + 1).next_multiple_of(ROUND_US);
        // A cluster that never settles must stop where the replay did.
        let us = match replay.session.world().next_time() {
            Some(_) => round_us.min(since_written(replay.session.now())),
            None => round_us,
        };
        self.write_duration(us);
        let mut steps = std::mem::take(&mut self.parts);
        let mut setup = steps.remove(0);
        if steps.is_empty() {
            steps.push(setup.split_off(1));
        }
        Transcript {
            setup,
            steps,
            is_exact: true,
        }
    }
}

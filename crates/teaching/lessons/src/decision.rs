//! Plays a decision: the same story with its rule and without it. The two runs are the same up to the moment at which the
//! member decides.

use super::lesson::{Decision, Lesson, Moral, Step};
use super::play::{Halo, PlayedStep, halos};
use quorum_cluster::{Address, TraceEvent, TraceEventKind};
use quorum_raft::NodeId;
use quorum_raft::rules::Rule;
use quorum_sim::SimTime;
use quorum_timeline::{Position, RecordedAction, Session};

/// Returns the moral of each step in the file of a lesson. The list is empty if the lesson has errors.
pub fn morals(lesson: &str) -> Vec<Option<Moral>> {
    let steps = Lesson::read(lesson).map_or_else(|_| Vec::new(), |(_, besides)| besides);
    steps.into_iter().map(|step| step.decision?.moral).collect()
}

/// A decision in the run of its lesson.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PlayedDecision {
    /// Who decides.
    pub member: NodeId,
    /// The last moment before the member decides.
    pub moment: Position,
    /// The arrival of the message that it decides about. `None` if a timer makes it decide.
    pub arrival: Option<TraceEvent>,
}

/// The story of a step, played without a rule.
#[derive(Clone, Debug)]
pub(super) struct Without {
    /// It ends at the time at which the story stops.
    pub(super) session: Session,
    /// `None` if the two runs are the same up to there.
    pub(super) difference: Option<Difference>,
}

/// The first event that differs between two runs.
#[derive(Clone, Debug)]
pub(super) struct Difference {
    pub(super) time: SimTime,
    /// The member that acts otherwise.
    pub(super) member: Option<NodeId>,
    /// How many facts both runs have before the event.
    pub(super) facts: usize,
    arrival: Option<TraceEvent>,
}

impl Decision {
    /// Finds the moment of the decision. `session` has the run of the step.
    pub(super) fn play(&self, place: &PlayedStep, session: &Session) -> Option<PlayedDecision> {
        let mut session = session.clone();
        session.seek_position(place.from);
        let member = self.member.resolve(session.world(), &place.names)?;
        let asked = session.trace().len();
        let rules = self.without.iter().flatten();
        let runs = rules.filter_map(|rule| Without::play(*rule, place.stop, &session));
        let first = runs
            .filter_map(|run| run.difference)
            .min_by_key(|it| it.facts);
        // `check` reports the others.
        let first = first.filter(|first| first.member == Some(member) && first.facts >= asked);
        Some(PlayedDecision {
            member,
            moment: first.as_ref().map_or(place.from, |first| {
                first.before(&mut session).max(place.from)
            }),
            arrival: first.and_then(|first| first.arrival),
        })
    }
}

impl Without {
    /// Repeats what the current branch does up to `stop`, each action at its time. One that is impossible now is left out.
    pub(super) fn play(rule: Rule, stop: Position, with: &Session) -> Option<Without> {
        let story = with.recording().truncated_to(stop);
        let mut options = story.options;
        options.raft.rules = options.raft.rules.without(rule);
        let mut session = Session::new(options, story.seed).ok()?;
        for RecordedAction { step, time, action } in story.actions {
            let step = step - 1;
            reach(&mut session, with, Position { step, time });
            let _ = session.act(action);
        }
        reach(&mut session, with, stop);
        let difference = Difference::between(with, &session, stop);
        Some(Without {
            session,
            difference,
        })
    }

    /// Where the step is in this run.
    pub(super) fn place(&mut self, step: &Step, with: &PlayedStep) -> PlayedStep {
        let session = &mut self.session;
        session.go_live();
        let stop = session.position();
        let choices = step.question.iter().flat_map(|question| &question.choices);
        let replies: Vec<Vec<Halo>> = choices
            .map(|choice| halos(&choice.reply, session, &with.names))
            .collect();
        let mut actions = session.recording().actions;
        actions.drain(..actions.len().saturating_sub(with.actions.len()));
        let from = match &self.difference {
            Some(difference) => difference.before(session),
            None => with.from.min(stop),
        };
        PlayedStep {
            from,
            stop,
            end: stop,
            moments: Vec::new(),
            actions,
            replies,
            ..with.clone()
        }
    }
}

/// Lets time pass up to a position of another run. Of the facts at that very time, as many happen as there. The numbers of
/// steps would not do, since a rule may have a timer of its own.
fn reach(session: &mut Session, other: &Session, Position { step, time }: Position) {
    let then = other.branch_trace().between(time, time.after(1));
    let wanted = then.take_while(|event| event.step <= step).count();
    let lacks = |session: &Session| session.trace().between(time, time.after(1)).count() < wanted;
    while lacks(session) && session.world().next_time().is_some_and(|next| next <= time) {
        session.step();
    }
    if session.now() < time {
        session.advance(time.since(session.now()));
    }
}

impl Difference {
    fn between(with: &Session, without: &Session, stop: Position) -> Option<Difference> {
        let one: Vec<&TraceEvent> = { with.branch_trace().iter() }
            .take_while(|event| event.step <= stop.step)
            .collect();
        let other: Vec<&TraceEvent> = without.branch_trace().iter().collect();
        let pairs = one.iter().zip(&other);
        let same = pairs
            .take_while(|(one, other)| (one.time, &one.fact) == (other.time, &other.fact))
            .count();
        // In one run the member does something. The other may go on with anything, a little later.
        let begins = |facts: &[&TraceEvent]| {
            let event = facts.get(same)?;
            let first = facts.partition_point(|before| before.step < event.step);
            let arrives = matches!(facts[first].fact, TraceEventKind::Delivered { .. });
            Some(Difference {
                time: event.time,
                member: member(&event.fact),
                facts: first,
                arrival: arrives.then(|| facts[first].clone()),
            })
        };
        let both = [begins(&one), begins(&other)].into_iter().flatten();
        both.min_by_key(|difference| (difference.time, difference.facts))
    }

    /// Moves the playhead of either run to just before the difference.
    fn before(&self, session: &mut Session) -> Position {
        let last = self
            .facts
            .checked_sub(1)
            .and_then(|last| session.branch_trace().get(last));
        match last.map_or((0, SimTime::ZERO), |last| (last.step, last.time)) {
            (step, time) if time == self.time => session.seek_step(step),
            _ => session.seek(SimTime(self.time.0 - 1)),
        }
        session.position()
    }
}

/// The member that does what a fact says.
fn member(fact: &TraceEventKind) -> Option<NodeId> {
    match fact {
        TraceEventKind::Learned { member, .. }
        | TraceEventKind::Wrote { member, .. }
        | TraceEventKind::Synced { member, .. }
        | TraceEventKind::Applied { member, .. }
        | TraceEventKind::Held { member, .. }
        | TraceEventKind::Sent {
            from: Address::Member(member),
            ..
        } => Some(*member),
        _ => None,
    }
}

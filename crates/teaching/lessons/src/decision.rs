//! Plays a decision: the same story with its rule and without it. The two runs are the same up to the moment at which the
//! member decides.

use super::lesson::{Decision, Lesson, Moral, Step};
use super::play::{Highlight, PlayedStep, resolve_highlights};
use quorum_cluster::{Address, TraceEvent, TraceEventKind};
use quorum_raft::NodeId;
use quorum_raft::rules::Rule;
use quorum_sim::SimTime;
use quorum_timeline::{Position, RecordedAction, Session};

/// Returns the moral of each step in the file of a lesson. The list is empty if the lesson has errors.
pub fn morals(lesson: &str) -> Vec<Option<Moral>> {
    let steps = Lesson::parse_with_extras(lesson).map_or_else(|_| Vec::new(), |(_, extras)| extras);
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
pub(super) struct RuleOffRun {
    /// It ends at the time at which the story stops.
    pub(super) session: Session,
    /// `None` if the two runs are the same up to there.
    pub(super) divergence: Option<Divergence>,
}

/// The first event that differs between two runs.
#[derive(Clone, Debug)]
pub(super) struct Divergence {
    pub(super) time: SimTime,
    /// The member that acts otherwise.
    pub(super) member: Option<NodeId>,
    /// How many facts both runs have before the event.
    pub(super) shared_events: usize,
    delivery: Option<TraceEvent>,
}

impl Decision {
    /// Finds the moment of the decision. `session` has the run of the step.
    pub(super) fn locate(&self, played: &PlayedStep, session: &Session) -> Option<PlayedDecision> {
        let mut session = session.clone();
        session.seek_position(played.from);
        let member = self.member.resolve(session.world(), &played.names)?;
        let prior_events = session.trace().len();
        let rules = self.broken_rules.iter().flatten();
        let runs = rules.filter_map(|rule| RuleOffRun::play(*rule, played.stop, &session));
        let first = runs
            .filter_map(|run| run.divergence)
            .min_by_key(|divergence| divergence.shared_events);
        // `check` reports the others.
        let first = first
            .filter(|first| first.member == Some(member) && first.shared_events >= prior_events);
        Some(PlayedDecision {
            member,
            moment: first.as_ref().map_or(played.from, |first| {
                first.seek_before(&mut session).max(played.from)
            }),
            arrival: first.and_then(|first| first.delivery),
        })
    }
}

impl RuleOffRun {
    /// Repeats what the current branch does up to `stop`, each action at its time. One that is impossible now is left out.
    pub(super) fn play(rule: Rule, stop: Position, original: &Session) -> Option<RuleOffRun> {
        let recording = original.recording().truncated_to(stop);
        let mut options = recording.options;
        options.raft.rules = options.raft.rules.without(rule);
        let mut session = Session::new(options, recording.seed).ok()?;
        for RecordedAction { step, time, action } in recording.actions {
            let step = step - 1;
            advance_to_match(&mut session, original, Position { step, time });
            let _ = session.act(action);
        }
        advance_to_match(&mut session, original, stop);
        let divergence = Divergence::between(original, &session, stop);
        Some(RuleOffRun {
            session,
            divergence,
        })
    }

    /// Where the step is in this run.
    pub(super) fn locate_step(&mut self, step: &Step, original: &PlayedStep) -> PlayedStep {
        let session = &mut self.session;
        session.go_live();
        let stop = session.position();
        let choices = step.question.iter().flat_map(|question| &question.choices);
        let replies: Vec<Vec<Highlight>> = choices
            .map(|choice| resolve_highlights(&choice.reply, session, &original.names))
            .collect();
        let mut actions = session.recording().actions;
        actions.drain(..actions.len().saturating_sub(original.actions.len()));
        let from = match &self.divergence {
            Some(divergence) => divergence.seek_before(session),
            None => original.from.min(stop),
        };
        PlayedStep {
            from,
            stop,
            end: stop,
            moments: Vec::new(),
            actions,
            replies,
            ..original.clone()
        }
    }
}

/// Lets time pass up to a position of another run. Of the facts at that very time, as many happen as there. The numbers of
/// steps would not do, since a rule may have a timer of its own.
fn advance_to_match(session: &mut Session, other: &Session, Position { step, time }: Position) {
    let events = other.branch_trace().between(time, time.after(1));
    let wanted = events.take_while(|event| event.step <= step).count();
    let is_behind =
        |session: &Session| session.trace().between(time, time.after(1)).count() < wanted;
    while is_behind(session) && session.world().next_time().is_some_and(|next| next <= time) {
        session.step();
    }
    if session.now() < time {
        session.advance(time.since(session.now()));
    }
}

impl Divergence {
    fn between(with: &Session, without: &Session, stop: Position) -> Option<Divergence> {
        let ours: Vec<&TraceEvent> = { with.branch_trace().iter() }
            .take_while(|event| event.step <= stop.step)
            .collect();
        let theirs: Vec<&TraceEvent> = without.branch_trace().iter().collect();
        let pairs = ours.iter().zip(&theirs);
        let same = pairs
            .take_while(|(ours, theirs)| (ours.time, &ours.fact) == (theirs.time, &theirs.fact))
            .count();
        // In one run the member does something. The other may go on with anything, a little later.
        let diverge = |events: &[&TraceEvent]| {
            let event = events.get(same)?;
            let first = events.partition_point(|before| before.step < event.step);
            let is_delivery = matches!(events[first].fact, TraceEventKind::Delivered { .. });
            Some(Divergence {
                time: event.time,
                member: acting_member(&event.fact),
                shared_events: first,
                delivery: is_delivery.then(|| events[first].clone()),
            })
        };
        let both = [diverge(&ours), diverge(&theirs)].into_iter().flatten();
        both.min_by_key(|difference| (difference.time, difference.shared_events))
    }

    /// Moves the playhead of either run to just before the difference.
    fn seek_before(&self, session: &mut Session) -> Position {
        let last = self
            .shared_events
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
fn acting_member(event: &TraceEventKind) -> Option<NodeId> {
    match event {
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

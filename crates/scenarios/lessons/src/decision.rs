//! Decision questions, in which the student answers as one Raft member. The step's script is played with and without a
//! Raft rule; the two simulation runs diverge at the moment the member decides.

use super::lesson::{DecisionQuestion, Step};
use super::play::{Highlight, PlayedStep, resolve_highlights};
use quorum_cluster::{Address, TraceEvent, TraceEventKind};
use quorum_raft::NodeId;
use quorum_raft::rules::Rule;
use quorum_sim::SimTime;
use quorum_timeline::{Position, RecordedAction, Session};

/// The point in a lesson's simulation run at which a member makes the decision that the student is asked about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PlayedDecision {
    /// The member that decides.
    pub member: NodeId,
    /// The last position in the run before the member decides.
    pub position: Position,
    /// The delivery of the message that the member must decide on, or `None` if a timer triggers the decision.
    pub triggering_delivery: Option<TraceEvent>,
}

/// A replay of a lesson step's script with one Raft rule disabled.
#[derive(Clone, Debug)]
pub(super) struct RuleOffRun {
    /// The replayed run. It ends at the simulated time at which the lesson step pauses to show the quiz feedback.
    pub(super) session: Session,
    /// The first difference from the original run, or `None` if the runs are identical.
    pub(super) divergence: Option<Divergence>,
}

/// The first trace event that differs between two simulation runs.
#[derive(Clone, Debug)]
pub(super) struct Divergence {
    pub(super) time: SimTime,
    /// The member that behaves differently, if a member caused the event.
    pub(super) member: Option<NodeId>,
    /// The number of trace events before the simulation step in which the runs diverge.
    pub(super) common_event_count: usize,
    /// The message delivery that starts the diverging simulation step, if any.
    triggering_delivery: Option<TraceEvent>,
}

impl DecisionQuestion {
    /// Finds the position in the run at which the member decides. `session` must hold the run of the lesson step.
    pub(super) fn locate(&self, played: &PlayedStep, session: &Session) -> Option<PlayedDecision> {
        let mut session = session.clone();
        session.seek_position(played.start);
        let member = self
            .member
            .resolve(session.world(), &played.name_bindings)?;
        let prior_events = session.trace().len();
        let rules = self.broken_rule_by_choice.iter().flatten();
        let runs = rules.filter_map(|rule| RuleOffRun::play(*rule, played.stop, &session));
        let first = runs
            .filter_map(|run| run.divergence)
            .min_by_key(|divergence| divergence.common_event_count);
        // Any other divergence is an authoring error, which `check` reports.
        let first = first.filter(|first| {
            first.member == Some(member) && first.common_event_count >= prior_events
        });
        let before = first.as_ref().map(|first| first.seek_before(&mut session));
        Some(PlayedDecision {
            member,
            position: before.map_or(played.start, |before| before.max(played.start)),
            triggering_delivery: first.and_then(|first| first.triggering_delivery),
        })
    }
}

impl RuleOffRun {
    /// Replays the actions of `original`'s current branch up to `stop` with `rule` disabled, each at its original time.
    /// Actions that are no longer possible are skipped.
    pub(super) fn play(rule: Rule, stop: Position, original: &Session) -> Option<RuleOffRun> {
        let recording = original.recording().truncated_to(stop);
        let mut options = recording.options.clone();
        options.raft.rules = options.raft.rules.without(rule);
        let mut session =
            Session::with_setup_of(options, recording.seed, &recording.actions).ok()?;
        for RecordedAction { step, time, action } in recording.actions_after_setup().iter().cloned()
        {
            let step = step - 1;
            advance_to_equivalent_position(&mut session, original, Position { step, time });
            let _ = session.act(action);
        }
        advance_to_equivalent_position(&mut session, original, stop);
        let divergence = Divergence::between(original, &session, stop);
        Some(RuleOffRun {
            session,
            divergence,
        })
    }

    /// Adapts `original`, a lesson step played with all Raft rules, to this run, in which one rule is disabled. Returns
    /// a copy with this run's positions, actions and quiz feedback highlights.
    pub(super) fn remap_played_step(&mut self, step: &Step, original: &PlayedStep) -> PlayedStep {
        let session = &mut self.session;
        session.go_live();
        let stop = session.position();
        let choices = step.question.iter().flat_map(|question| &question.choices);
        let feedback: Vec<Vec<Highlight>> = choices
            .map(|choice| resolve_highlights(&choice.feedback, session, &original.name_bindings))
            .collect();
        let mut actions = session.recording().actions;
        actions.retain(|it| !it.action.is_scheduling_decision());
        actions.drain(..actions.len().saturating_sub(original.actions.len()));
        let start = match &self.divergence {
            Some(divergence) => divergence.seek_before(session),
            None => original.start.min(stop),
        };
        PlayedStep {
            start,
            stop,
            end: stop,
            key_moments: Vec::new(),
            actions,
            feedback,
            ..original.clone()
        }
    }
}

/// Advances `session` to the point that corresponds to the given position in `other`. Several trace events can share a
/// timestamp, so this matches both the time and the number of events at that time. Step numbers can't be used:
/// disabling a Raft rule may remove a timer, which shifts them.
fn advance_to_equivalent_position(
    session: &mut Session,
    other: &Session,
    Position { step, time }: Position,
) {
    let events = other.branch_trace().between(time, time.after(1));
    let target_count = events.take_while(|event| event.step <= step).count();
    let is_behind =
        |session: &Session| session.trace().between(time, time.after(1)).count() < target_count;
    while is_behind(session) && session.world().next_time().is_some_and(|next| next <= time) {
        session.step();
    }
    if session.now() < time {
        session.advance(time.since(session.now()));
    }
}

impl Divergence {
    fn between(original: &Session, rule_off: &Session, stop: Position) -> Option<Divergence> {
        let ours: Vec<&TraceEvent> = { original.branch_trace().iter() }
            .take_while(|event| event.step <= stop.step)
            .collect();
        let theirs: Vec<&TraceEvent> = rule_off.branch_trace().iter().collect();
        let pairs = ours.iter().zip(&theirs);
        let same = pairs
            .take_while(|(ours, theirs)| (ours.time, &ours.fact) == (theirs.time, &theirs.fact))
            .count();
        // In one run the member acts, while the other run's next event may be unrelated and later. Take the earlier.
        let diverge = |events: &[&TraceEvent]| {
            let event = events.get(same)?;
            let first = events.partition_point(|before| before.step < event.step);
            let is_delivery = matches!(events[first].fact, TraceEventKind::Delivered { .. });
            Some(Divergence {
                time: event.time,
                member: event_actor(&event.fact),
                common_event_count: first,
                triggering_delivery: is_delivery.then(|| events[first].clone()),
            })
        };
        let both = [diverge(&ours), diverge(&theirs)].into_iter().flatten();
        both.min_by_key(|difference| (difference.time, difference.common_event_count))
    }

    /// Seeks `session` to just before two runs diverge, and returns that position. `session` may be either run.
    fn seek_before(&self, session: &mut Session) -> Position {
        let last = self.common_event_count.checked_sub(1);
        let last = last.and_then(|last| session.branch_trace().get(last));
        match last.map_or((0, SimTime::ZERO), |last| (last.step, last.time)) {
            (step, time) if time == self.time => session.seek_step(step),
            _ => session.seek(SimTime(self.time.0 - 1)),
        }
        session.position()
    }
}

/// Returns the member that performed a trace event, if any.
fn event_actor(event: &TraceEventKind) -> Option<NodeId> {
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

//! Why does a command wait, why did it fail, and why is its answer old?

use super::case::{Case, LOOK_BACK, acted, envelope, reason};
use super::life::{Copy, CopyState, Life, is_there, life_of};
use super::vote::MessageFate;
use super::{Reason, Tone, Topic, Why, leader, lease};
use crate::attempts::{is_retried, operation};
use crate::frame::Span;
use crate::members::leading;
use crate::packets::{at, carries, flight_of};
use crate::wording::labels::call_line;
use crate::wording::names::duration;
use crate::wording::phrase::{phrase, word};
use quorum_base::SharedSort;
use quorum_cluster::{
    Action, Call, ClientError, Operation, OperationId, Outcome, Packet, TraceEvent, TraceEventKind,
};
use quorum_kv::{Request, Revision};
use quorum_raft::rules::Rule;
use quorum_raft::{Event, NodeId};
use quorum_timeline::{EntryOutcome, Position};
use quorum_words::key;

/// A disk that takes longer for a write is slow, in microseconds.
const SLOW_US: u64 = 10_000;
/// So many operations before a read are looked at for what clients knew.
const KNOWN: usize = 200;

/// The question. `old`: the answer shows an older state than there was.
fn question(case: &Case, operation: &Operation, old: bool) -> Why {
    let outcome = operation.returned.as_ref().map(|(_, outcome)| outcome);
    let command = [("command", Span::Code(call_line(&operation.call)))];
    let (key, tone) = match outcome {
        None => (key!("why.operation.waits?"), Tone::Open),
        Some(Outcome::Answered(_)) if old => (key!("why.operation.old?"), Tone::Open),
        Some(Outcome::Answered(_)) => (key!("why.operation.done?"), Tone::Good),
        Some(Outcome::Failed(_)) if is_retried(case.session, operation) => {
            (key!("why.operation.retried?"), Tone::Open)
        }
        Some(Outcome::Failed(error)) if error.is_definite_failure() => {
            (key!("why.operation.failed?"), Tone::Bad)
        }
        Some(Outcome::Failed(_)) => (key!("why.operation.failed?"), Tone::Open),
    };
    Why::new(tone, key, &command)
}

/// The question, as far as the clients themselves know what to ask.
pub(super) fn offer(case: &Case, id: OperationId) -> Why {
    match operation(case.session.operations(), id) {
        Some(operation) => question(case, operation, is_outdated(case, operation)),
        None => Why::new(Tone::Open, key!("why.operation.none"), &[]),
    }
}

/// Whether a client had been told of a newer state before this was asked.
fn is_outdated(case: &Case, operation: &Operation) -> bool {
    let revision = |operation: &Operation| match &operation.returned {
        Some((at, Outcome::Answered(answer))) => Some((*at, answer.revision())),
        _ => None,
    };
    let (Some((_, shown)), Some(Request::Range(_))) = (revision(operation), operation.request())
    else {
        return false;
    };
    let place = usize::try_from(operation.id.0).unwrap_or(usize::MAX);
    let latest = place.saturating_sub(KNOWN)..place;
    let all = case.session.operations();
    let mut known = latest.filter_map(|place| revision(all.get(place)?));
    known.any(|(at, known)| at <= operation.called && known > shown)
}

pub(super) fn why(case: &Case, id: OperationId) -> Why {
    let Some(operation) = operation(case.session.operations(), id) else {
        return offer(case, id);
    };
    let case = &case.for_request(Some(operation));
    let facts = facts(case, id);
    let outcome = operation.returned.as_ref().map(|(_, outcome)| outcome);
    let life = entry_of(case, id);
    let old = stale(case, operation, &facts);
    let mut why = question(case, operation, old.is_some());
    if let Some(stale) = &old {
        why.chain.extend(stale.before.iter().cloned());
    }
    let find =
        |is: fn(&TraceEventKind) -> bool| facts.iter().copied().find(|event| is(&event.fact));
    why.tell(
        case,
        find(|fact| matches!(fact, TraceEventKind::Called { .. })),
    );
    let arrived = why.travel(case, &facts, |it| matches!(it, Packet::Request { .. }));
    why.tell(
        case,
        find(|fact| matches!(fact, TraceEventKind::Held { .. })),
    );
    if let Some(stale) = old {
        why.chain.extend(stale.answer);
        why.rule = stale.rule.and_then(|rule| case.rule(rule));
    } else if arrived {
        match operation.call.is_write() {
            true => why.write(case, operation, &facts, life.as_ref()),
            false => why.read(case, operation),
        }
    }
    why.travel(case, &facts, |it| matches!(it, Packet::Response { .. }));
    if let Some(time) = case.world.next_retry_time(id) {
        let member = case.member(operation.member);
        let fills = [("member", member), ("time", word(time))];
        why.say(None, key!("why.operation.again"), &fills);
    }
    why.tell(
        case,
        find(|fact| matches!(fact, TraceEventKind::Returned { .. })),
    );
    if is_retried(case.session, operation) {
        why.retried(case, operation);
    } else if let Some(Outcome::Failed(error)) = outcome {
        why.failed(case, operation, *error, &facts);
    } else if let Some(life) = &life {
        why.overwritten(case, operation, life);
    }
    why
}

/// Whether an operation is a read that the member answers by itself.
fn is_local(operation: &Operation) -> bool {
    matches!(operation.request(), Some(Request::Range(range)) if range.serializable)
}

/// The facts that name the operation, oldest first.
fn facts<'a>(case: &Case<'a>, id: OperationId) -> Vec<&'a TraceEvent> {
    let called = |fact: &TraceEventKind| matches!(fact, TraceEventKind::Called { operation, .. } if *operation == id);
    let about = |fact: &TraceEventKind| match fact {
        TraceEventKind::Held { operation, .. } | TraceEventKind::Returned { operation, .. } => {
            *operation == id
        }
        TraceEventKind::Applied { operation, .. } => *operation == Some(id),
        fact => flight_of(fact).is_some_and(|(_, packet)| carries(packet, id)),
    };
    case.since(&called, &about)
}

/// The latest message among these facts for which `is` returns true, and what became of it.
fn way<'a>(case: &Case<'a>, facts: &[&'a TraceEvent], is: fn(&Packet) -> bool) -> MessageFate<'a> {
    let mut latest = facts.iter().rev().copied();
    let sent =
        latest.find(|e| matches!(&e.fact, TraceEventKind::Sent { packet, .. } if is(packet)));
    MessageFate::of(case, sent)
}

impl Why {
    /// Explains what became of the latest message of this kind, if it did not arrive. Returns whether it did.
    fn travel(&mut self, case: &Case, facts: &[&TraceEvent], is: fn(&Packet) -> bool) -> bool {
        let way = way(case, facts, is);
        let end = way.end.map(|end| &end.fact);
        let has_arrived = matches!(end, Some(TraceEventKind::Delivered { .. }));
        if !has_arrived {
            self.fate(case, way);
        }
        has_arrived
    }

    /// Explains a write, which has to be in the log, committed and applied.
    fn write(
        &mut self,
        case: &Case,
        operation: &Operation,
        facts: &[&TraceEvent],
        life: Option<&Life>,
    ) {
        self.rule = case.rule(Rule::MajorityQuorum);
        let node = case.world.member(operation.member).and_then(|m| m.server());
        let proposed = way(case, facts, |packet| envelope(packet).is_some());
        if let Some(life) = life {
            let (index, term) = (life.index, life.term);
            let fills = [("index", word(index)), ("term", word(term))];
            let at = life.proposed.map(|(_, at)| at);
            let entry = reason(at, key!("why.operation.entry"), &fills);
            self.forwarded(case, proposed);
            self.add(Some(entry.about(Topic::Entry(index, term))));
            if overwriter(case, operation, life).is_some() {
                return;
            }
            if !life.is_committed {
                return match is_there(case, index, term) {
                    true => self.add_open(case, life),
                    false => self.replaced(case, life),
                };
            }
            let committed = life.committed.map(|(_, at)| at);
            let copies = life.copies.iter();
            let stored_until =
                |at| copies.filter(move |copy| copy.stored.is_some() && copy.stored <= at);
            // The copy that was durable last before that completed the majority.
            let last = stored_until(committed).max_by_key(|copy| copy.stored);
            self.slow_disk(case, life, last);
            self.say(committed, key!("why.operation.committed"), &fills);
            let own = life.copy(operation.member);
            // A member applies what is on its own disk.
            self.slow_disk(case, life, own.filter(|copy| copy.stored > committed));
            let applied = own.and_then(|copy| copy.applied);
            if applied.is_some() {
                let key = key!("why.operation.applied");
                self.chain.push(case.of(operation.member, applied, key));
            } else {
                let key = key!("why.operation.not-applied");
                self.chain.push(case.of(operation.member, None, key));
                self.add(case.down(operation.member));
                self.add(case.awaits_disk(operation.member));
            }
            return;
        }
        self.fate(case, proposed);
        let dropped = case.recent(&|fact| {
            matches!(fact, TraceEventKind::Learned { event, .. } if matches!(event, Event::Dropped { .. }))
        });
        let since = facts.first().map_or(0, |called| called.step);
        self.tell(case, dropped.filter(|event| event.step >= since));
        self.add(case.down(operation.member));
        self.add(case.paused(operation.member));
        self.add(case.awaits_disk(operation.member));
        let knows_none = node.is_some_and(|server| server.node().leader().is_none());
        if operation.returned.is_none() && knows_none {
            self.chain.extend(leader::why(case).chain);
        }
    }

    /// Adds that the write has waited for this copy to be durable, if that was most of its time.
    fn slow_disk(&mut self, case: &Case, life: &Life, copy: Option<&Copy>) {
        let times = copy.and_then(|copy| Some((copy.member, copy.received?, copy.stored?)));
        let (Some((_, proposed)), Some((member, received, stored))) = (life.proposed, times) else {
            return;
        };
        let took = stored.time.since(received.time);
        if 2 * took > stored.time.since(proposed.time) && took >= SLOW_US {
            let fills = [
                ("member", case.member(member)),
                ("time", word(duration(took))),
            ];
            self.say(Some(stored), key!("why.operation.disk"), &fills);
        }
    }

    /// Adds that the member that was asked forwarded the write to the leader.
    fn forwarded(&mut self, case: &Case, proposed: MessageFate) {
        let found = proposed.sent.and_then(|sent| {
            let (_, packet) = flight_of(&sent.fact)?;
            Some((at(sent), envelope(packet)?))
        });
        if let Some((at, envelope)) = found {
            let fills = [
                ("member", case.member(envelope.from)),
                ("leader", case.member(envelope.to)),
            ];
            self.say(Some(at), key!("why.operation.forwarded"), &fills);
        }
    }

    /// Explains a read, which a majority has to confirm.
    fn read(&mut self, case: &Case, operation: &Operation) {
        if is_local(operation) {
            let local = case.of(operation.member, None, key!("why.operation.local"));
            return self.chain.push(local);
        }
        self.rule = case.rule(Rule::ReadFreshRound);
        if operation.returned.is_some() {
            return;
        }
        self.add(case.down(operation.member));
        self.add(case.paused(operation.member));
        let Some(leader) = leading(case.world) else {
            self.chain.extend(leader::why(case).chain);
            return;
        };
        self.add(case.barrier(operation.member, leader.id()));
        self.add(case.barrier(leader.id(), operation.member));
        self.add(case.awaits_disk(operation.member));
        self.add(case.awaits_disk(leader.id()));
        let own = leader.term_at(leader.commit_index()) == Some(leader.term());
        let (key, rule) = match own {
            true => (key!("why.operation.unconfirmed"), Rule::ReadFreshRound),
            false => (
                key!("why.operation.no-own-commit"),
                Rule::ReadAfterOwnCommit,
            ),
        };
        self.rule = case.rule(rule);
        self.say(None, key, &[("leader", case.member(leader.id()))]);
        for id in &leader.conf().voters {
            self.add(case.barrier(leader.id(), *id));
        }
    }

    /// Explains the loss of an acknowledged write, if it is lost.
    fn overwritten(&mut self, case: &Case, operation: &Operation, life: &Life) {
        let Some(member) = overwriter(case, operation, life) else {
            return;
        };
        let command = [("command", Span::Code(call_line(&operation.call)))];
        self.question = phrase(key!("why.operation.lost?"), &command);
        self.tone = Tone::Bad;
        // The loss follows the answer, where `case` stops looking.
        let case = &Case::new(case.session);
        self.replaced(case, life);
        let commits = |event: &&TraceEvent| {
            matches!(event.fact, TraceEventKind::Learned { member: own, event: Event::Committed { index } }
                if own == member && index >= life.index)
        };
        let committed = case.back().take(LOOK_BACK).filter(commits).last();
        let fills = [("member", case.member(member)), ("index", word(life.index))];
        self.say(committed.map(at), key!("why.operation.overwritten"), &fills);
        let rules = case.session.options().raft.rules;
        let off = Rule::ALL.into_iter().find(|rule| !rules.is_on(*rule));
        self.rule = off.and_then(|rule| case.rule(rule));
    }

    /// Explains an attempt that the client retries: the request's outcome is that of its last attempt.
    fn retried(&mut self, case: &Case, attempt: &Operation) {
        // Retries after the playhead are not among the operations.
        let retries = case.session.summary().retries_of_request(attempt.id);
        let retries = retries.map_while(|id| operation(case.session.operations(), id));
        let Some(last) = retries.last() else {
            self.say(None, key!("why.operation.retry-due"), &[]);
            return;
        };
        let key = match &last.returned {
            Some((_, Outcome::Answered(_))) => key!("why.operation.retry-succeeded"),
            Some(_) if !is_retried(case.session, last) => key!("why.operation.retry-failed"),
            _ => key!("why.operation.retry-open"),
        };
        let mut then = case
            .session
            .trace()
            .between(last.called, last.called.after(1));
        let called = then.find(
            |event| matches!(event.fact, TraceEventKind::Called { operation, .. } if operation == last.id),
        );
        let retry = case.of(last.member, called.map(at), key);
        self.add(Some(retry.about(Topic::Operation(last.id))));
    }

    /// Explains an error: whether the write was executed all the same, or may still be. Its client cannot know that.
    fn failed(
        &mut self,
        case: &Case,
        operation: &Operation,
        error: ClientError,
        facts: &[&TraceEvent],
    ) {
        let was_applied = facts
            .iter()
            .any(|it| matches!(it.fact, TraceEventKind::Applied { .. }));
        let fate = case
            .session
            .summary()
            .write_outcome(operation.id, case.session.position());
        // These never become entries.
        let is_logged = !matches!(*operation.call, Call::Defragment | Call::MoveLeader(_));
        let key = match fate {
            _ if error.is_definite_failure() => Some(key!("why.operation.certain")),
            _ if !operation.call.is_write() => None,
            _ if !is_logged => Some(key!("why.operation.unknown")),
            Some(EntryOutcome::Gone(_)) if was_applied => {
                self.tone = Tone::Bad;
                Some(key!("why.operation.undone"))
            }
            _ if was_applied => Some(key!("why.operation.executed")),
            Some(EntryOutcome::Certain(_)) => Some(key!("why.operation.will-be")),
            Some(EntryOutcome::Open) => Some(key!("why.operation.open")),
            None if case.world.is_write_in_flight(operation.id) => Some(key!("why.operation.open")),
            Some(EntryOutcome::Gone(_)) | None => {
                if fate.is_none() {
                    self.say(None, key!("why.operation.no-entry"), &[]);
                }
                self.tone = Tone::Bad;
                Some(key!("why.operation.never"))
            }
        };
        if let Some(key) = key {
            self.say(None, key, &[]);
        }
        if self.rule.is_none() && !is_local(operation) {
            self.rule = case.rule(Rule::MajorityQuorum);
        }
    }
}

/// Returns a member that has committed another entry in the place of an acknowledged write. That takes a safety violation.
fn overwriter(case: &Case, write: &Operation, life: &Life) -> Option<NodeId> {
    if !matches!(write.returned, Some((_, Outcome::Answered(_)))) {
        return None;
    }
    let mut others = life
        .copies
        .iter()
        .filter(|copy| matches!(copy.state, CopyState::Other(_)));
    let has_committed = |id| {
        case.world
            .member(id)
            .is_some_and(|it| it.commit_index() >= life.index)
    };
    others
        .find(|copy| has_committed(copy.member))
        .map(|copy| copy.member)
}

/// The life of the entry of a write, as soon as a leader has put it into its log. No log need have it any more.
fn entry_of(case: &Case, write: OperationId) -> Option<Life> {
    let (index, term) = case.session.summary().entry_for_write(write)?;
    // The outline of the run knows the future as well.
    let life = life_of(case, index, term);
    life.proposed.is_some().then_some(life)
}

/// Why the answer to a read shows an older state than there was when the client asked.
struct Stale {
    /// What happened before the client asked.
    before: Vec<Reason>,
    /// How the member answered.
    answer: Vec<Reason>,
    rule: Option<Rule>,
}

/// `None` if the answer to an operation shows no older state than there was when the client asked.
fn stale(case: &Case, operation: &Operation, facts: &[&TraceEvent]) -> Option<Stale> {
    let (_, Outcome::Answered(response)) = operation.returned.as_ref()? else {
        return None;
    };
    if !matches!(operation.request(), Some(Request::Range(_))) {
        return None;
    }
    let called = facts.first()?.step;
    let (newer_at, member, revision) = newer_before(case, called, response.revision())?;
    let fills = |member: NodeId, revision: Revision| {
        [
            ("member", case.member(member)),
            ("revision", word(revision.0)),
        ]
    };
    let newer = fills(member, revision);
    let mut before = vec![reason(Some(newer_at), key!("why.operation.newer"), &newer)];
    let cut = case.recent(&|fact| {
        matches!(
            acted(fact),
            Some(Action::Partition { .. } | Action::CutLinks { .. } | Action::Pause { .. })
        )
    });
    if let Some(cut) = cut.filter(|cut| cut.step < called) {
        before.extend(case.fact(cut));
    }
    let answered = facts.iter().find(|event| {
        matches!(&event.fact, TraceEventKind::Sent { packet, .. }
            if matches!(**packet, Packet::Response { .. }))
    });
    let answered = answered.map(|event| at(event));
    let then = answered.map(|at| case.around(at));
    let lease = then.and_then(|then| lease::explain(&then, operation, called));
    before.extend(lease.iter().flat_map(|lease| lease.before.iter().cloned()));
    before.shared_sort_by_key(|reason| reason.at);
    let own = fills(operation.member, response.revision());
    // A local read promises nothing that a rule could protect.
    let (mut answer, rule) = match lease {
        _ if is_local(operation) => {
            let told = reason(None, key!("why.operation.local"), &own[..1]);
            (vec![told], None)
        }
        Some(lease) => (lease.relied, Some(lease.rule)),
        None => {
            let told = reason(None, key!("why.operation.must-be-fresh"), &own[..1]);
            (vec![told], Some(Rule::ReadFreshRound))
        }
    };
    answer.push(reason(answered, key!("why.operation.behind"), &own));
    Some(Stale {
        before,
        answer,
        rule,
    })
}

/// The latest application of an entry before a step that led to a newer revision than this one.
fn newer_before(case: &Case, step: u64, than: Revision) -> Option<(Position, NodeId, Revision)> {
    let before = case.back().filter(|event| event.step < step);
    let mut before = before.take(LOOK_BACK);
    before.find_map(|event| match event.fact {
        TraceEventKind::Applied {
            member, revision, ..
        } if revision > than => Some((at(event), member, revision)),
        _ => None,
    })
}

//! The properties that are checked after every step: how often each was checked, with what result, and for a violation
//! the two observations that contradict each other, with their moments.

#[cfg(test)]
mod tests;

use super::keys::clipped;
use super::operations::{contradiction, position, share_keys};
use crate::attempts::operation;
use crate::client::operation_view;
use crate::frame::OutcomeView;
use crate::member_names::Names;
use crate::rules;
use crate::wording::labels::client_name;
use quorum_check::linear::BUDGET;
use quorum_cluster::{
    Evidence, Operation, OperationId, Outcome, Property, TraceEventKind, Violation,
};
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session};
use quorum_words::tr;

/// How many violations of a property are shown; the rest is only counted.
const SHOWN: usize = 3;
/// How many answers of a violation are shown.
const MOST_ANSWERS: usize = 6;

/// The results of all checks.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ChecksView {
    /// The properties in the order in which they are shown.
    pub rows: Vec<CheckRow>,
    /// The rules of Raft that are switched off in this run.
    pub rules: Vec<RuleOff>,
    /// The number of checks of all properties.
    pub checked: u64,
    /// How many properties are violated.
    pub violated: usize,
    /// Where the playhead is.
    pub now: Position,
}

/// The result of checking a property.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// There was nothing to check yet.
    NotYet,
    /// The property holds so far.
    Holds,
    Violated,
    /// The check gave up on some groups of keys, since it would take too many steps.
    Unknown {
        /// How many steps of the specification one answer may take.
        budget: u64,
        /// How many groups of keys are undecided.
        groups: u64,
    },
}

/// A property, with the results of its checks.
#[derive(Clone, PartialEq, Debug)]
pub struct CheckRow {
    pub property: Property,
    pub name: String,
    /// What it demands.
    pub demand: &'static str,
    pub checked: u64,
    /// How often it did not hold.
    pub violated: u64,
    pub verdict: Verdict,
    /// The first violations on this branch, even those after the playhead. Each is a list of observations that
    /// contradict each other, the latest last.
    pub violations: Vec<Vec<EvidenceView>>,
    /// When the first violation is found, if that is after the playhead.
    pub later: Option<Position>,
}

/// An observation that contradicts another one.
#[derive(Clone, PartialEq, Debug)]
pub struct EvidenceView {
    /// Half a sentence, or a request with its answer.
    pub claim: String,
    pub at: Position,
    /// The operation that it is about.
    pub operation: Option<OperationId>,
}

/// A rule of Raft that is switched off.
#[derive(Clone, PartialEq, Debug)]
pub struct RuleOff {
    /// The rule in one sentence.
    pub sentence: &'static str,
    /// Where it comes from.
    pub section: &'static str,
    /// The property that it protects.
    pub property: String,
    /// What goes wrong without it.
    pub without: &'static str,
}

/// A promise that a run breaks: a property that must always hold, and when it first did not.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Broken {
    pub property: Property,
    pub at: Position,
}

impl Broken {
    /// `Leader Completeness is violated`
    pub fn sentence(self) -> String {
        tr!("checks.is-violated", property = rules::name(self.property))
    }
}

/// The promises that the current branch breaks, even those after the playhead, the first before the others.
pub fn broken(session: &Session) -> Vec<Broken> {
    let mut broken: Vec<Broken> = Vec::new();
    for violation in session.branch_violations() {
        let property = violation.property;
        if broken.iter().all(|it| it.property != property) {
            let at = position(&violation.later);
            broken.push(Broken { property, at });
        }
    }
    broken
}

/// The results of all checks up to the playhead.
pub fn checks(session: &Session) -> ChecksView {
    let checker = session.checker();
    let undecided = checker.undecided_count();
    let mut view = ChecksView {
        now: session.position(),
        ..ChecksView::default()
    };
    for property in Property::ALL {
        let count = checker.count(property);
        let unknown = property == Property::Linearizability && undecided > 0;
        let verdict = match count.checked {
            _ if count.violated > 0 => Verdict::Violated,
            _ if unknown => Verdict::Unknown {
                budget: BUDGET,
                groups: undecided,
            },
            0 => Verdict::NotYet,
            _ => Verdict::Holds,
        };
        let found = session.branch_violations().iter();
        let mut found = found
            .filter(|violation| violation.property == property)
            .peekable();
        let first = found.peek().map(|violation| position(&violation.later));
        view.checked += count.checked;
        view.violated += usize::from(count.violated > 0);
        view.rows.push(CheckRow {
            property,
            name: rules::name(property),
            demand: rules::demand(property),
            checked: count.checked,
            violated: count.violated,
            verdict,
            later: first.filter(|at| at.step > view.now.step),
            violations: found.take(SHOWN).map(|it| evidence(session, it)).collect(),
        });
    }
    let off = session.options().raft.rules.switched_off();
    view.rules = off
        .map(|rule| RuleOff {
            sentence: rules::sentence(rule),
            section: rules::section(rule),
            property: rules::protects(rule).to_owned(),
            without: rules::without(rule),
        })
        .collect();
    view
}

/// The observations that contradict each other, the latest last. If they are answers to clients, the requests and
/// answers themselves are shown, which say it best.
pub(crate) fn evidence(session: &Session, violation: &Violation) -> Vec<EvidenceView> {
    let names = Names::of(session.world());
    let answers = answers(session, violation);
    let last = answers.last().map(|operation| operation.id);
    let of_answer = |operation: &&Operation| EvidenceView {
        claim: in_short(operation),
        at: match Some(operation.id) == last {
            true => position(&violation.later),
            false => answered_at(session, operation),
        },
        operation: Some(operation.id),
    };
    let of_claim = |evidence: &Evidence| EvidenceView {
        claim: names.wording(&evidence.claim),
        at: position(evidence),
        operation: None,
    };
    match answers.is_empty() {
        false => answers.iter().map(of_answer).collect(),
        true => [&violation.earlier, &violation.later].map(of_claim).into(),
    }
}

/// A violation in one sentence.
pub(crate) fn in_words(session: &Session, violation: &Violation, names: &Names) -> String {
    let answers = answers(session, violation);
    let claim = |evidence: &Evidence, answer: Option<&&Operation>| match answer {
        Some(answer) => in_short(answer),
        None => names.wording(&evidence.claim),
    };
    let earlier = claim(&violation.earlier, answers.first());
    let later = claim(&violation.later, answers.last());
    let violated = violation
        .property
        .violation_message(earlier.into(), later.into());
    names.wording(&violated)
}

/// The operations whose answers contradict each other: two at least, or none.
fn answers<'a>(session: &'a Session, violation: &Violation) -> Vec<&'a Operation> {
    let (against, ordered) = contradiction(violation);
    let mut before = ordered.first().copied();
    if violation.property == Property::Linearizability {
        // A single answer contradicts what was settled before its request: most clearly the latest write.
        before = match against {
            [wrong] => write_before(session, *wrong),
            _ => None,
        };
    }
    let ids = before.iter().chain(against).take(MOST_ANSWERS);
    let answers: Vec<&Operation> = ids
        .filter_map(|id| operation(session.branch_operations(), *id))
        .collect();
    match answers.len() {
        1 => Vec::new(),
        _ => answers,
    }
}

/// The latest write of the same keys that was answered before an operation was called.
#[doc(hidden)]
pub fn write_before(session: &Session, id: OperationId) -> Option<OperationId> {
    let wrong = operation(session.branch_operations(), id)?;
    (1..id.0).rev().map(OperationId).find(|id| {
        operation(session.branch_operations(), *id).is_some_and(|other| {
            let answered =
                matches!(&other.returned, Some((at, Outcome::Answered(_))) if *at <= wrong.called);
            answered && other.call.is_write() && share_keys(&other.call, &wrong.call)
        })
    })
}

/// A client, its request and the answer, in one line.
fn in_short(operation: &Operation) -> String {
    let view = operation_view(operation);
    let answer = match view.outcome {
        OutcomeView::Pending => "…".to_owned(),
        OutcomeView::Done(lines) if lines.is_empty() => tr!("write.no-key").to_owned(),
        OutcomeView::Done(lines) => lines.join(" "),
        OutcomeView::Failed(text) | OutcomeView::Unknown(text) => text,
    };
    let asked = format!("{} → {answer}", view.command);
    format!(
        "{}: {}",
        client_name(operation.client),
        clipped(&asked, 100)
    )
}

/// The moment at which the answer came.
fn answered_at(session: &Session, operation: &Operation) -> Position {
    let time = operation
        .returned
        .as_ref()
        .map_or(operation.called, |(at, _)| *at);
    let is_it = |fact: &TraceEventKind| matches!(fact, TraceEventKind::Returned { operation: id, .. } if *id == operation.id);
    let trace = session.branch_trace();
    let mut then = trace.between(time, SimTime(time.0 + 1));
    let step = then
        .find(|event| is_it(&event.fact))
        .map_or(0, |event| event.step);
    Position { step, time }
}

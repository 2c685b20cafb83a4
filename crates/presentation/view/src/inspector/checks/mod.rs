//! The properties that are checked after every step: how often each was checked, with what result, and for a violation
//! the two observations that contradict each other, with their moments.

#[cfg(test)]
mod tests;

use super::keys::clipped;
use super::operations::{conflict_and_order, observed_at, share_keys};
use crate::client::operation_view;
use crate::frame::OutcomeView;
use crate::member_names::Names;
use crate::retries::find_operation;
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
const MAX_VIOLATIONS_SHOWN: usize = 3;
/// How many answers of a violation are shown.
const MAX_OPERATIONS: usize = 6;

/// The results of all checks.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ChecksView {
    /// The properties in the order in which they are shown.
    pub rows: Vec<CheckRow>,
    /// The rules of Raft that are switched off in this run.
    pub rules: Vec<DisabledRule>,
    /// The number of checks of all properties.
    pub checked: u64,
    /// How many properties are violated.
    pub violated: usize,
    /// Where the playhead is.
    pub now: Position,
}

/// The result of checking a property.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CheckStatus {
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
    pub verdict: CheckStatus,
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
pub struct DisabledRule {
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
pub struct ViolatedProperty {
    pub property: Property,
    pub at: Position,
}

impl ViolatedProperty {
    /// `Leader Completeness is violated`
    pub fn description(self) -> String {
        tr!(
            "checks.is-violated",
            property = rules::property_name(self.property)
        )
    }
}

/// The promises that the current branch breaks, even those after the playhead, the first before the others.
pub fn violated_properties(session: &Session) -> Vec<ViolatedProperty> {
    let mut violated: Vec<ViolatedProperty> = Vec::new();
    for violation in session.branch_violations() {
        let property = violation.property;
        if violated.iter().all(|known| known.property != property) {
            let at = observed_at(&violation.later);
            violated.push(ViolatedProperty { property, at });
        }
    }
    violated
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
            _ if count.violated > 0 => CheckStatus::Violated,
            _ if unknown => CheckStatus::Unknown {
                budget: BUDGET,
                groups: undecided,
            },
            0 => CheckStatus::NotYet,
            _ => CheckStatus::Holds,
        };
        let found = session.branch_violations().iter();
        let mut found = found
            .filter(|violation| violation.property == property)
            .peekable();
        let first = found.peek().map(|violation| observed_at(&violation.later));
        view.checked += count.checked;
        view.violated += usize::from(count.violated > 0);
        view.rows.push(CheckRow {
            property,
            name: rules::property_name(property),
            demand: rules::property_description(property),
            checked: count.checked,
            violated: count.violated,
            verdict,
            later: first.filter(|at| at.step > view.now.step),
            violations: found
                .take(MAX_VIOLATIONS_SHOWN)
                .map(|v| evidence_views(session, v))
                .collect(),
        });
    }
    let off = session.options().raft.rules.switched_off();
    view.rules = off
        .map(|rule| DisabledRule {
            sentence: rules::description(rule),
            section: rules::rule_source(rule),
            property: rules::protected_property(rule).to_owned(),
            without: rules::consequence_if_off(rule),
        })
        .collect();
    view
}

/// The observations that contradict each other, the latest last. If they are answers to clients, the requests and
/// answers themselves are shown, which say it best.
pub(crate) fn evidence_views(session: &Session, violation: &Violation) -> Vec<EvidenceView> {
    let names = Names::from_world(session.world());
    let ops = conflicting_operations(session, violation);
    let last = ops.last().map(|operation| operation.id);
    let from_operation = |operation: &&Operation| EvidenceView {
        claim: format_operation(operation),
        at: if Some(operation.id) == last {
            observed_at(&violation.later)
        } else {
            response_position(session, operation)
        },
        operation: Some(operation.id),
    };
    let from_claim = |evidence: &Evidence| EvidenceView {
        claim: names.localize(&evidence.claim),
        at: observed_at(evidence),
        operation: None,
    };
    if ops.is_empty() {
        [&violation.earlier, &violation.later]
            .map(from_claim)
            .into()
    } else {
        ops.iter().map(from_operation).collect()
    }
}

/// A violation in one sentence.
pub(crate) fn describe_violation(
    session: &Session,
    violation: &Violation,
    names: &Names,
) -> String {
    let ops = conflicting_operations(session, violation);
    let claim = |evidence: &Evidence, op: Option<&&Operation>| match op {
        Some(op) => format_operation(op),
        None => names.localize(&evidence.claim),
    };
    let earlier = claim(&violation.earlier, ops.first());
    let later = claim(&violation.later, ops.last());
    let violated = violation
        .property
        .violation_message(earlier.into(), later.into());
    names.localize(&violated)
}

/// The operations whose answers contradict each other: two at least, or none.
fn conflicting_operations<'a>(session: &'a Session, violation: &Violation) -> Vec<&'a Operation> {
    let (conflicting, ordered) = conflict_and_order(violation);
    let mut before = ordered.first().copied();
    if violation.property == Property::Linearizability {
        // A single answer contradicts what was settled before its request: most clearly the latest write.
        before = match conflicting {
            [id] => last_write_before(session, *id),
            _ => None,
        };
    }
    let ids = before.iter().chain(conflicting).take(MAX_OPERATIONS);
    let ops: Vec<&Operation> = ids
        .filter_map(|id| find_operation(session.branch_operations(), *id))
        .collect();
    match ops.len() {
        1 => Vec::new(),
        _ => ops,
    }
}

/// The latest write of the same keys that was answered before an operation was called.
#[doc(hidden)]
pub fn last_write_before(session: &Session, id: OperationId) -> Option<OperationId> {
    let target = find_operation(session.branch_operations(), id)?;
    (1..id.0).rev().map(OperationId).find(|id| {
        find_operation(session.branch_operations(), *id).is_some_and(|other| {
            let answered =
                matches!(&other.returned, Some((at, Outcome::Answered(_))) if *at <= target.called);
            answered && other.call.is_write() && share_keys(&other.call, &target.call)
        })
    })
}

/// A client, its request and the answer, in one line.
fn format_operation(operation: &Operation) -> String {
    let view = operation_view(operation);
    let response = match view.outcome {
        OutcomeView::Pending => "…".to_owned(),
        OutcomeView::Done(lines) if lines.is_empty() => tr!("write.no-key").to_owned(),
        OutcomeView::Done(lines) => lines.join(" "),
        OutcomeView::Failed(text) | OutcomeView::Unknown(text) => text,
    };
    let line = format!("{} → {response}", view.command);
    format!("{}: {}", client_name(operation.client), clipped(&line, 100))
}

/// The moment at which the answer came.
fn response_position(session: &Session, operation: &Operation) -> Position {
    let time = operation
        .returned
        .as_ref()
        .map_or(operation.called, |(at, _)| *at);
    let is_return = |kind: &TraceEventKind| matches!(kind, TraceEventKind::Returned { operation: id, .. } if *id == operation.id);
    let trace = session.branch_trace();
    let mut events = trace.between(time, SimTime(time.0 + 1));
    let step = events
        .find(|event| is_return(&event.fact))
        .map_or(0, |event| event.step);
    Position { step, time }
}

quorum_base::deprecated_aliases! {
    "CheckStatus" => pub use self::CheckStatus as Verdict;
    "DisabledRule" => pub type RuleOff = DisabledRule;
    "ViolatedProperty" => pub type Broken = ViolatedProperty;
    "violated_properties" => pub fn broken(session: &quorum_timeline::Session) -> Vec<crate::inspector::checks::ViolatedProperty> { violated_properties(session) }
}

//! View model of the inspector's page of safety checks. For each safety property, the page shows how often it was
//! checked, whether it holds, and the evidence for any violations.

#[cfg(test)]
mod tests;

use super::keys::clipped;
use super::operations::{conflicting_and_linearized_ops, evidence_position, have_common_key};
use crate::facts::client::operation_view;
use crate::model::frame::OutcomeView;
use crate::model::member_names::Names;
use crate::model::operation_lookup::find_operation;
use crate::text::rules;
use crate::text::wording::labels::client_name;
use quorum_check::linear::BUDGET;
use quorum_cluster::{
    Evidence, Operation, OperationId, Outcome, Property, TraceEventKind, Violation,
};
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session};
use quorum_words::tr;

/// The maximum number of violations listed per property. The rest are only counted.
const MAX_VIOLATIONS_SHOWN: usize = 3;
/// The maximum number of client operations listed as evidence for one violation.
const MAX_EVIDENCE_OPERATIONS: usize = 6;

/// The results of checking all safety properties.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ChecksView {
    /// One row per property, in display order.
    pub rows: Vec<CheckRow>,
    /// The Raft rules that are switched off in this simulation run.
    pub disabled_rules: Vec<DisabledRule>,
    /// The total number of checks over all properties.
    pub check_count: u64,
    /// The number of violated properties.
    pub violated_property_count: usize,
    /// The current position on the timeline (the playhead).
    pub now: Position,
}

/// The result of checking a safety property.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CheckStatus {
    /// There was nothing to check yet.
    NotChecked,
    /// The property holds so far.
    Holds,
    Violated,
    /// The result is inconclusive, typically because a linearizability search exceeded its step limit.
    Inconclusive {
        /// The step limit of a linearizability search.
        budget: u64,
        /// The number of linearizability checks that ended without a result. There is one check per group of keys that
        /// are accessed together.
        groups: u64,
    },
}

/// A safety property and the results of checking it.
#[derive(Clone, PartialEq, Debug)]
pub struct CheckRow {
    pub property: Property,
    pub name: String,
    /// A description of what the property requires.
    pub description: &'static str,
    pub check_count: u64,
    /// The number of failed checks.
    pub violation_count: u64,
    pub status: CheckStatus,
    /// The first few distinct violations in the run, including any after the playhead. Each is a list of observations
    /// that contradict each other, oldest first.
    pub violations: Vec<Vec<EvidenceView>>,
    /// The timeline position of the property's first violation. `None` unless that violation is after the playhead.
    pub upcoming_violation: Option<Position>,
}

/// One of the contradicting observations that make up a safety violation.
#[derive(Clone, PartialEq, Debug)]
pub struct EvidenceView {
    /// The text to display: either a description of what was observed, or a client request with its response.
    pub description: String,
    pub at: Position,
    /// The client operation that was observed, if any.
    pub operation: Option<OperationId>,
}

/// A Raft rule that is switched off in the simulation run.
#[derive(Clone, PartialEq, Debug)]
pub struct DisabledRule {
    /// A one-sentence statement of the rule.
    pub description: &'static str,
    /// The source of the rule, such as a section of the Raft paper.
    pub section: &'static str,
    /// The name of the safety property that the rule protects.
    pub property: String,
    /// A description of what can go wrong with the rule switched off.
    pub consequence: &'static str,
}

/// A violated safety property, and the timeline position of its first violation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ViolatedProperty {
    pub property: Property,
    pub at: Position,
}

impl ViolatedProperty {
    /// Returns a message such as `Leader Completeness is violated`.
    pub fn description(self) -> String {
        let name = rules::property_name(self.property);
        tr!("checks.is-violated", property = name)
    }
}

/// Returns the safety properties violated anywhere in the run, even after the playhead, in order of first violation.
pub fn violated_properties(session: &Session) -> Vec<ViolatedProperty> {
    let mut violated: Vec<ViolatedProperty> = Vec::new();
    for violation in session.branch_violations() {
        let property = violation.property;
        if violated.iter().all(|known| known.property != property) {
            let at = evidence_position(&violation.later);
            violated.push(ViolatedProperty { property, at });
        }
    }
    violated
}

/// Returns the results of all safety checks up to the playhead.
pub fn checks_view(session: &Session) -> ChecksView {
    let checker = session.checker();
    let undecided = checker.undecided_count();
    let mut view = ChecksView {
        now: session.position(),
        ..ChecksView::default()
    };
    for property in Property::ALL {
        let count = checker.count(property);
        let unknown = property == Property::Linearizability && undecided > 0;
        let status = match count.checked {
            _ if count.violated > 0 => CheckStatus::Violated,
            _ if unknown => CheckStatus::Inconclusive {
                budget: BUDGET,
                groups: undecided,
            },
            0 => CheckStatus::NotChecked,
            _ => CheckStatus::Holds,
        };
        let all = session.branch_violations().iter();
        let mut found = all.filter(|v| v.property == property).peekable();
        let first = found
            .peek()
            .map(|violation| evidence_position(&violation.later));
        let mut distinct: Vec<&Violation> = Vec::new();
        for violation in found {
            if !distinct.iter().any(|known| violation.repeats(known)) {
                distinct.push(violation);
            }
        }
        view.check_count += count.checked;
        view.violated_property_count += usize::from(count.violated > 0);
        view.rows.push(CheckRow {
            property,
            name: rules::property_name(property),
            description: rules::property_description(property),
            check_count: count.checked,
            violation_count: count.violated,
            status,
            upcoming_violation: first.filter(|at| at.step > view.now.step),
            violations: distinct
                .into_iter()
                .take(MAX_VIOLATIONS_SHOWN)
                .map(|v| evidence_views(session, v))
                .collect(),
        });
    }
    let off = session.options().raft.rules.switched_off();
    view.disabled_rules = off
        .map(|rule| DisabledRule {
            description: rules::description(rule),
            section: rules::rule_citation(rule),
            property: rules::protected_property(rule).to_owned(),
            consequence: rules::consequence_if_off(rule),
        })
        .collect();
    view
}

/// Returns the evidence for a safety violation, oldest first. If client responses contradict each other, each item
/// quotes a request and its response. Otherwise, the items describe the safety checker's two conflicting observations.
pub(crate) fn evidence_views(session: &Session, violation: &Violation) -> Vec<EvidenceView> {
    let names = Names::from_world(session.world());
    let ops = conflicting_operations(session, violation);
    let last = ops.last().map(|operation| operation.id);
    let from_operation = |operation: &&Operation| EvidenceView {
        description: format_operation(operation),
        at: if Some(operation.id) == last {
            evidence_position(&violation.later)
        } else {
            response_position(session, operation)
        },
        operation: Some(operation.id),
    };
    let from_claim = |evidence: &Evidence| EvidenceView {
        description: names.localize(&evidence.claim),
        at: evidence_position(evidence),
        operation: None,
    };
    if ops.is_empty() {
        Vec::from([&violation.earlier, &violation.later].map(from_claim))
    } else {
        ops.iter().map(from_operation).collect()
    }
}

/// Describes a safety violation in one sentence.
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
    let earlier = claim(&violation.earlier, ops.first()).into();
    let later = claim(&violation.later, ops.last()).into();
    names.localize(&violation.property.violation_message(earlier, later))
}

/// Returns the client operations whose responses contradict each other. Empty if fewer than two are found.
fn conflicting_operations<'a>(session: &'a Session, violation: &Violation) -> Vec<&'a Operation> {
    let (conflicting, ordered) = conflicting_and_linearized_ops(violation);
    let mut before = ordered.first().copied();
    if violation.property == Property::Linearizability {
        // A lone response contradicts writes that completed before its request. The latest one shows that best.
        before = match conflicting {
            [id] => last_write_before(session, *id),
            _ => None,
        };
    }
    let ids = before
        .iter()
        .chain(conflicting)
        .take(MAX_EVIDENCE_OPERATIONS);
    let ops: Vec<&Operation> = ids
        .filter_map(|id| find_operation(session.branch_operations(), *id))
        .collect();
    if ops.len() == 1 { Vec::new() } else { ops }
}

/// Returns the latest write that shares a key with operation `id` and was acknowledged before `id` was invoked.
pub fn last_write_before(session: &Session, id: OperationId) -> Option<OperationId> {
    let target = find_operation(session.branch_operations(), id)?;
    (1..id.0).rev().map(OperationId).find(|id| {
        find_operation(session.branch_operations(), *id).is_some_and(|other| {
            let answered =
                matches!(&other.returned, Some((at, Outcome::Answered(_))) if *at <= target.called);
            answered && other.call.is_write() && have_common_key(&other.call, &target.call)
        })
    })
}

/// Formats a client operation on one line: `client A: get a → a old`.
fn format_operation(operation: &Operation) -> String {
    let view = operation_view(operation);
    let response = match view.outcome {
        OutcomeView::Pending => "…".to_owned(),
        OutcomeView::Succeeded(lines) if lines.is_empty() => tr!("write.no-key").to_owned(),
        OutcomeView::Succeeded(lines) => lines.join(" "),
        OutcomeView::Failed(text) | OutcomeView::Indeterminate(text) => text,
    };
    let line = format!("{} → {response}", view.command);
    format!("{}: {}", client_name(operation.client), clipped(&line, 100))
}

/// Returns the timeline position at which the client received the operation's response.
fn response_position(session: &Session, operation: &Operation) -> Position {
    let returned = operation.returned.as_ref();
    let time = returned.map_or(operation.called, |(at, _)| *at);
    let is_return = |kind: &TraceEventKind| matches!(kind, TraceEventKind::Returned { operation: id, .. } if *id == operation.id);
    let trace = session.branch_trace();
    let mut events = trace.between(time, SimTime(time.0 + 1));
    let event = events.find(|event| is_return(&event.fact));
    let step = event.map_or(0, |event| event.step);
    Position { step, time }
}

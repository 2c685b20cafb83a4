//! The view model of the certainty diagram, which shows when a write becomes *certain*: impossible to lose (the Raft
//! paper's "committed"). The leader learns this only later, and the client last.

mod scenarios;
#[cfg(test)]
mod tests;

pub use scenarios::{FailureScenario, SurvivalCount, scenario_actions};

use crate::explanations::inspector::why::{EntryHistory, entry_history_until_response};
use crate::model::frame::TextSpan;
use crate::model::member_names::Names;
use crate::model::operation_lookup::find_operation;
use crate::text::wording::labels::{client_name, format_call};
use crate::text::wording::names::{format_duration, format_seconds};
use crate::text::wording::spans::{text_span, tr_spans};
use quorum_base::SharedSort;
use quorum_cluster::{Operation, OperationId, Outcome};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::{EntryOutcome, Position, Session};
use quorum_words::{key, tr};

/// The view model of a diagram that shows whether one log entry can still be lost, with the entry's history so far.
#[derive(Clone, PartialEq, Debug)]
pub struct CertaintyDiagram {
    /// The entry formatted as a command, e.g. `put name joe`.
    pub command: String,
    /// Whether the entry is the no-op that starts a leader's term.
    pub is_noop: bool,
    /// The origin of the entry, e.g. `client A through infra1 at 2.863 s · entry 48`.
    pub origin: String,
    pub status: CertaintyStatus,
    /// The status as a headline, e.g. `Certain after 20 ms`.
    pub headline: String,
    /// A sentence that says when the leader and client learned of the commit, or else how the entry could be lost.
    pub remark: String,
    /// One scenario for each bare majority that could restart after a cluster-wide power outage. Empty if there are too
    /// many to list, or if the set of voters changes during the period shown.
    pub failure_scenarios: Vec<FailureScenario>,
    /// The number of power-outage scenarios that the entry would survive, over time: one item per change, oldest first.
    pub survival_counts: Vec<SurvivalCount>,
    /// The labelled points on the diagram's time axis, oldest first.
    pub milestones: Vec<Milestone>,
    pub axis: LogScaleTimeAxis,
    /// The events in the entry's history, oldest first.
    pub events: Vec<EntryEvent>,
    /// Whether the entry's history is complete, so that continuing the run adds no more events.
    pub is_complete: bool,
}

/// Whether a log entry can no longer be lost (`Certain`), is undecided (`Open`) or has been overwritten (`Gone`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CertaintyStatus {
    Certain,
    Undecided,
    Lost,
}

/// A labelled moment on a log entry's time axis: the entry becomes impossible to lose, or a member or client learns
/// that the entry is committed.
#[derive(Clone, PartialEq, Debug)]
pub struct Milestone {
    pub at_us: u64,
    /// Whether the entry becomes certain (impossible to lose) at this point.
    pub is_certain: bool,
    /// The label: the word "certain" if `is_certain`, or else the name of the member or client learning of the commit.
    pub label: String,
}

/// An event in the history of a log entry, such as a member persisting it.
#[derive(Clone, PartialEq, Debug)]
pub struct EntryEvent {
    pub at: SimTime,
    /// The time since the write began, formatted in milliseconds, e.g. `19.7`.
    pub elapsed_ms_text: String,
    pub description: Vec<TextSpan>,
}

/// The logarithmic time axis for a log entry's history. The scale keeps the first milliseconds, in which the entry is
/// replicated, readable even if the leader learns of the commit seconds later.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct LogScaleTimeAxis {
    pub begin: SimTime,
    pub span_us: u64,
    /// The duration up to which the axis is roughly linear.
    linear_range_us: u64,
}

impl LogScaleTimeAxis {
    /// Returns the position on the axis, from 0 to 1, of the time `us` microseconds after `begin`.
    pub fn fraction_at(&self, us: u64) -> f64 {
        let log_scale = |us: u64| (1.0 + us as f64 / self.linear_range_us as f64).ln();
        (log_scale(us) / log_scale(self.span_us)).min(1.0)
    }

    /// Returns the time at a position on the axis, from 0 to 1.
    pub fn time_at(&self, fraction: f64) -> SimTime {
        let total = (1.0 + self.span_us as f64 / self.linear_range_us as f64).ln();
        let us = ((fraction.clamp(0.0, 1.0) * total).exp() - 1.0) * self.linear_range_us as f64;
        self.begin.after(us as u64)
    }
}

/// Returns the index and term of the latest client write that a leader has appended, as of the playback position.
pub fn latest_write_entry(session: &Session) -> Option<(Index, Term)> {
    let summary = session.summary();
    let count = session.operations().len() as u64;
    let mut writes = (1..=count).rev().map(OperationId);
    let is_logged = |id: &OperationId| summary.write_outcome(*id, session.position()).is_some();
    summary.entry_for_write(writes.find(is_logged)?)
}

/// Builds the diagram that shows when a log entry became impossible to lose. Returns `None` if the entry doesn't exist,
/// or if the event of its proposal is no longer in the session's history.
pub fn certainty_diagram(session: &Session, index: Index, term: Term) -> Option<CertaintyDiagram> {
    let write = session.summary().write_for_entry(index, term);
    let request = write.and_then(|id| find_operation(session.operations(), id));
    let mut history = entry_history_until_response(session, (index, term), request);
    // Term 0 stands for an entry in a snapshot, whose term is unknown.
    let (leader, proposed) = history.proposed.filter(|_| term > Term(0))?;
    if let Some(request) = request {
        history.command = format_call(&request.call);
    }
    let start = request.map_or(proposed.time, |request| request.called);
    let outcome = history.outcome(session);
    let responded_at = request.and_then(|request| match request.returned.as_ref()? {
        (at, Outcome::Answered(_)) => Some(*at),
        _ => None,
    });
    let names = Names::from_world(session.world());
    let mut milestones: Vec<Milestone> = Vec::new();
    let mut mark = |at: SimTime, is_certain: bool, label: String| {
        let at_us = at.since(start);
        milestones.push(Milestone {
            at_us,
            is_certain,
            label,
        });
    };
    if let EntryOutcome::Certain(at) = outcome {
        mark(at.time, true, tr!("certain.mark").to_owned());
    }
    if let Some((member, at)) = history.committed {
        mark(at.time, false, names.member(member));
    }
    if let (Some(request), Some(at)) = (request, responded_at) {
        mark(at, false, client_name(request.client));
    }
    milestones.shared_sort_by_key(|mark| mark.at_us);
    // While the outcome is undecided, the diagram extends to the playhead.
    let end = match outcome {
        EntryOutcome::Open => session.position(),
        EntryOutcome::Certain(at) | EntryOutcome::Gone(at) => at,
    };
    let last = milestones.last().map_or(0, |mark| mark.at_us);
    let span_us = (end.time.since(start).max(last) * 5 / 4).max(1_000);
    let certain = milestones.iter().find(|mark| mark.is_certain);
    let linear_range_us = certain.map_or(span_us / 4, |mark| mark.at_us).max(1_000);
    let from = Position {
        time: start,
        ..proposed
    };
    let analysis = scenarios::analyze(session, (index, term), [from, end]);
    let survival = analysis
        .survival_over_time
        .last()
        .copied()
        .unwrap_or_default();
    let (status, headline) = describe_outcome(outcome, start, survival);
    let has_returned = request.is_none_or(|request| request.returned.is_some());
    let is_complete = match outcome {
        EntryOutcome::Open => false,
        EntryOutcome::Gone(_) => true,
        EntryOutcome::Certain(_) => history.committed.is_some() && has_returned,
    };
    let persisted = &analysis.persisted_at;
    Some(CertaintyDiagram {
        is_complete,
        origin: describe_origin(&history, request, &names, leader),
        remark: describe_commit_delays(&milestones, status, survival),
        events: entry_events(&history, outcome, persisted, (request, responded_at), start),
        command: history.command,
        is_noop: history.is_noop,
        status,
        headline,
        failure_scenarios: analysis.scenarios,
        survival_counts: analysis.survival_over_time,
        milestones,
        axis: LogScaleTimeAxis {
            begin: start,
            span_us,
            linear_range_us,
        },
    })
}

fn describe_origin(
    history: &EntryHistory,
    request: Option<&Operation>,
    names: &Names,
    leader: NodeId,
) -> String {
    let (index, term) = (history.index, history.term);
    match request {
        Some(request) => tr!(
            "certain.about",
            client = client_name(request.client),
            member = names.member(request.member),
            time = format_seconds(request.called),
            index = index
        ),
        None => tr!(
            "certain.own",
            member = names.member(leader),
            term = term,
            index = index
        ),
    }
}

fn describe_outcome(
    outcome: EntryOutcome,
    start: SimTime,
    survival: SurvivalCount,
) -> (CertaintyStatus, String) {
    match outcome {
        EntryOutcome::Certain(at) => {
            let after = format_duration(at.time.since(start));
            (CertaintyStatus::Certain, tr!("certain.after", time = after))
        }
        EntryOutcome::Gone(at) => {
            let after = format_duration(at.time.since(start));
            (CertaintyStatus::Lost, tr!("certain.gone", time = after))
        }
        EntryOutcome::Open => {
            let text = tr!(
                "certain.open",
                kept = survival.survived,
                all = survival.total
            );
            (CertaintyStatus::Undecided, text)
        }
    }
}

/// Describes how soon the leader and client learned that an entry was safe from loss, as in
/// `infra1 knew it 10 ms later, client B 15 ms later.` If the entry was lost or still could be, says that instead.
fn describe_commit_delays(
    milestones: &[Milestone],
    status: CertaintyStatus,
    count: SurvivalCount,
) -> String {
    let certain = milestones.iter().find(|mark| mark.is_certain);
    let since = certain.map_or(u64::MAX, |mark| mark.at_us);
    // An entry that can still be lost is committed or acknowledged only if a Raft rule is switched off.
    if let Some(early) = milestones.iter().find(|mark| mark.at_us < since) {
        let time = format_duration(early.at_us);
        return tr!("certain.early", who = early.label, time = time);
    }
    let mut later = milestones.iter().filter(|mark| !mark.is_certain);
    let after = |mark: &Milestone| format_duration(mark.at_us - since);
    match (status, later.next(), later.next()) {
        (CertaintyStatus::Lost, ..) => tr!("certain.never").to_owned(),
        (CertaintyStatus::Undecided, ..) if count.survived == 0 => {
            tr!("certain.would-be-lost").to_owned()
        }
        (CertaintyStatus::Undecided, ..) if count.survived == count.total => {
            tr!("certain.may-be-replaced").to_owned()
        }
        (CertaintyStatus::Undecided, ..) => tr!("certain.may-be-lost").to_owned(),
        (_, None, _) => tr!("certain.unheard").to_owned(),
        (_, Some(first), None) => tr!("certain.knew", who = first.label, time = after(first)),
        (_, Some(first), Some(second)) => tr!(
            "certain.knew-both",
            who = first.label,
            time = after(first),
            other = second.label,
            later = after(second)
        ),
    }
}

/// Lists the events in the entry's history, from the client's request to the response, in time order.
fn entry_events(
    history: &EntryHistory,
    outcome: EntryOutcome,
    persisted: &[(NodeId, Position)],
    (request, responded_at): (Option<&Operation>, Option<SimTime>),
    start: SimTime,
) -> Vec<EntryEvent> {
    let member = |id: NodeId| [("member", TextSpan::Member(id, history.term))];
    let mut events: Vec<(SimTime, Vec<TextSpan>)> = Vec::new();
    if let Some(request) = request {
        let args = [
            ("client", text_span(client_name(request.client))),
            ("member", TextSpan::Member(request.member, history.term)),
        ];
        events.push((request.called, tr_spans(key!("certain.sends"), &args)));
    } else if let Some((leader, at)) = history.proposed {
        events.push((at.time, tr_spans(key!("certain.writes"), &member(leader))));
    }
    for (id, at) in persisted {
        let key = if outcome == EntryOutcome::Certain(*at) {
            key!("certain.stores-last")
        } else {
            key!("certain.stores")
        };
        events.push((at.time, tr_spans(key, &member(*id))));
    }
    let is_persist_step = |at: Position| persisted.iter().any(|(_, position)| *position == at);
    if let EntryOutcome::Certain(at) = outcome
        && !is_persist_step(at)
    {
        events.push((at.time, tr_spans(key!("certain.with-later"), &[])));
    }
    if let EntryOutcome::Gone(at) = outcome {
        events.push((at.time, tr_spans(key!("certain.replaced"), &[])));
    }
    if let Some((leader, at)) = history.committed {
        events.push((at.time, tr_spans(key!("certain.commits"), &member(leader))));
    }
    if let (Some(request), Some(at)) = (request, responded_at) {
        let client = [("client", text_span(client_name(request.client)))];
        events.push((at, tr_spans(key!("certain.hears"), &client)));
    }
    events.shared_sort_by_key(|(at, _)| *at);
    let events = events.into_iter().map(|(at, description)| {
        let us = at.since(start);
        let elapsed_ms_text = format!("{}.{}", us / 1_000, us / 100 % 10);
        EntryEvent {
            at,
            elapsed_ms_text,
            description,
        }
    });
    events.collect()
}

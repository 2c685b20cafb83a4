//! The line of certainty: the moment from which nothing can undo a write. The leader learns of it later, and the client last.

mod scenarios;
#[cfg(test)]
mod tests;

pub use scenarios::{FailureScenario, SurvivalCount, scenario_actions};

use crate::frame::TextSpan;
use crate::inspector::why::{EntryHistory, entry_history_until_response};
use crate::member_names::Names;
use crate::retries::find_operation;
use crate::wording::labels::{client_name, format_call};
use crate::wording::names::{duration, seconds};
use crate::wording::spans::{text_span, tr_spans};
use quorum_base::SharedSort;
use quorum_cluster::{Operation, OperationId, Outcome};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::{EntryOutcome, Position, Session};
use quorum_words::{key, tr};

/// What has become of an entry until the playhead, and how.
#[derive(Clone, PartialEq, Debug)]
pub struct Certainty {
    /// The entry as a command: `put name joe`.
    pub command: String,
    /// Whether it is the no-op with which a new leader begins its term.
    pub is_empty: bool,
    /// `client A through infra1 at 2.863 s · entry 48`
    pub about: String,
    pub verdict: CertaintyStatus,
    /// The verdict in words: `Certain after 20 ms`.
    pub answer: String,
    /// Who learned of it, and when.
    pub remark: String,
    /// A row for each future; none if there are too many, or if the voters change meanwhile.
    pub futures: Vec<FailureScenario>,
    /// In how many futures the entry stays, oldest first.
    pub shares: Vec<SurvivalCount>,
    /// The moments that the picture names, oldest first.
    pub marks: Vec<Milestone>,
    pub axis: LogTimeAxis,
    /// What happened, oldest first.
    pub told: Vec<EntryEvent>,
    /// Whether nothing more will be told, however the run goes on.
    pub is_over: bool,
}

/// What becomes of an entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CertaintyStatus {
    Certain,
    Open,
    Gone,
}

/// A moment that the picture names.
#[derive(Clone, PartialEq, Debug)]
pub struct Milestone {
    pub at_us: u64,
    /// Whether it is the moment from which the entry is certain.
    pub is_certain: bool,
    /// Who learns of it then, or `certain`.
    pub name: String,
}

/// Something that happened to the entry.
#[derive(Clone, PartialEq, Debug)]
pub struct EntryEvent {
    pub at: SimTime,
    /// The milliseconds since the beginning: `19.7`.
    pub ms: String,
    pub sentence: Vec<TextSpan>,
}

/// The time of the picture. What happens until the entry is certain takes much of it, although the leader may learn of that
/// seconds later.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct LogTimeAxis {
    pub begin: SimTime,
    pub span_us: u64,
    /// Times that are shorter than this are nearly to scale.
    linear_range_us: u64,
}

impl LogTimeAxis {
    /// The place of a time after the beginning, from 0 to 1.
    pub fn fraction_at(&self, us: u64) -> f64 {
        let stretched = |us: u64| (1.0 + us as f64 / self.linear_range_us as f64).ln();
        (stretched(us) / stretched(self.span_us)).min(1.0)
    }

    /// The time at a place.
    pub fn time_at(&self, fraction: f64) -> SimTime {
        let total = (1.0 + self.span_us as f64 / self.linear_range_us as f64).ln();
        let us = ((fraction.clamp(0.0, 1.0) * total).exp() - 1.0) * self.linear_range_us as f64;
        self.begin.after(us as u64)
    }
}

/// The entry of the latest write that a leader has put into its log until the playhead.
pub fn latest_write(session: &Session) -> Option<(Index, Term)> {
    let summary = session.summary();
    let mut writes = (1..=session.operations().len() as u64)
        .rev()
        .map(OperationId);
    let is_logged = |id: &OperationId| summary.write_outcome(*id, session.position()).is_some();
    summary.entry_for_write(writes.find(is_logged)?)
}

/// `None` if the run no longer tells when the entry was made, or if there is none.
pub fn certainty(session: &Session, index: Index, term: Term) -> Option<Certainty> {
    let write = session.summary().write_for_entry(index, term);
    let request = write.and_then(|id| find_operation(session.operations(), id));
    let mut life = entry_history_until_response(session, (index, term), request);
    // Of an entry in a snapshot nobody knows the term.
    let (leader, proposed) = life.proposed.filter(|_| term > Term(0))?;
    if let Some(request) = request {
        life.command = format_call(&request.call);
    }
    let start = request.map_or(proposed.time, |request| request.called);
    let fate = life.outcome(session);
    let answered = request.and_then(|request| match request.returned.as_ref()? {
        (at, Outcome::Answered(_)) => Some(*at),
        _ => None,
    });
    let names = Names::from_world(session.world());
    let mut marks: Vec<Milestone> = Vec::new();
    let mut mark = |at: SimTime, is_certain: bool, name: String| {
        let at_us = at.since(start);
        marks.push(Milestone {
            at_us,
            is_certain,
            name,
        });
    };
    if let EntryOutcome::Certain(at) = fate {
        mark(at.time, true, tr!("certain.mark").to_owned());
    }
    if let Some((member, at)) = life.committed {
        mark(at.time, false, names.member(member));
    }
    if let (Some(request), Some(at)) = (request, answered) {
        mark(at, false, client_name(request.client));
    }
    marks.shared_sort_by_key(|mark| mark.at_us);
    // While it is open, the picture goes on to the present moment.
    let end = match fate {
        EntryOutcome::Open => session.position(),
        EntryOutcome::Certain(at) | EntryOutcome::Gone(at) => at,
    };
    let last = marks.last().map_or(0, |mark| mark.at_us);
    let span_us = (end.time.since(start).max(last) * 5 / 4).max(1_000);
    let certain_us = marks.iter().find(|mark| mark.is_certain);
    let near_us = certain_us.map_or(span_us / 4, |mark| mark.at_us).max(1_000);
    let from = Position {
        time: start,
        ..proposed
    };
    let analysis = scenarios::analyze(session, (index, term), [from, end]);
    let share = analysis.survival_counts.last().copied().unwrap_or_default();
    let (verdict, answer) = describe_outcome(fate, start, share);
    let is_over = match fate {
        EntryOutcome::Open => false,
        EntryOutcome::Gone(_) => true,
        EntryOutcome::Certain(_) => {
            let returned = request.is_none_or(|request| request.returned.is_some());
            life.committed.is_some() && returned
        }
    };
    Some(Certainty {
        is_over,
        about: describe_origin(session, &life, request, &names, leader),
        remark: describe_knowledge(&marks, verdict, share),
        told: entry_events(
            &life,
            fate,
            &analysis.persisted_at,
            (request, answered),
            start,
        ),
        command: life.command,
        is_empty: life.is_empty,
        verdict,
        answer,
        futures: analysis.scenarios,
        shares: analysis.survival_counts,
        marks,
        axis: LogTimeAxis {
            begin: start,
            span_us,
            linear_range_us: near_us,
        },
    })
}

fn describe_origin(
    session: &Session,
    life: &EntryHistory,
    request: Option<&Operation>,
    names: &Names,
    leader: NodeId,
) -> String {
    let called = request.map_or_else(|| session.now(), |request| request.called);
    let (index, term) = (life.index, life.term);
    match request {
        Some(request) => tr!(
            "certain.about",
            client = client_name(request.client),
            member = names.member(request.member),
            time = seconds(called),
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
    fate: EntryOutcome,
    start: SimTime,
    share: SurvivalCount,
) -> (CertaintyStatus, String) {
    match fate {
        EntryOutcome::Certain(at) => {
            let after = duration(at.time.since(start));
            (CertaintyStatus::Certain, tr!("certain.after", time = after))
        }
        EntryOutcome::Gone(at) => {
            let after = duration(at.time.since(start));
            (CertaintyStatus::Gone, tr!("certain.gone", time = after))
        }
        EntryOutcome::Open => {
            let text = tr!("certain.open", kept = share.kept, all = share.all);
            (CertaintyStatus::Open, text)
        }
    }
}

/// Who learned of it, and how much later: `infra1 knew it 10 ms later, client B 15 ms later.`
fn describe_knowledge(
    marks: &[Milestone],
    verdict: CertaintyStatus,
    share: SurvivalCount,
) -> String {
    let certain = marks.iter().find(|mark| mark.is_certain);
    let since = certain.map_or(u64::MAX, |mark| mark.at_us);
    // Only without a rule of Raft somebody relies on a write that can still be lost.
    let early = marks.iter().find(|mark| mark.at_us < since);
    if let Some(early) = early {
        return tr!(
            "certain.early",
            who = early.name,
            time = duration(early.at_us)
        );
    }
    let mut later = marks.iter().filter(|mark| !mark.is_certain);
    let after = |mark: &Milestone| duration(mark.at_us - since);
    match (verdict, later.next(), later.next()) {
        (CertaintyStatus::Gone, ..) => tr!("certain.never").to_owned(),
        (CertaintyStatus::Open, ..) if share.kept == 0 => tr!("certain.would-be-lost").to_owned(),
        (CertaintyStatus::Open, ..) if share.kept == share.all => {
            tr!("certain.may-be-replaced").to_owned()
        }
        (CertaintyStatus::Open, ..) => tr!("certain.may-be-lost").to_owned(),
        (_, None, _) => tr!("certain.unheard").to_owned(),
        (_, Some(first), None) => tr!("certain.knew", who = first.name, time = after(first)),
        (_, Some(first), Some(second)) => tr!(
            "certain.knew-both",
            who = first.name,
            time = after(first),
            other = second.name,
            later = after(second)
        ),
    }
}

/// What happened until the client heard of it.
fn entry_events(
    life: &EntryHistory,
    fate: EntryOutcome,
    stored: &[(NodeId, Position)],
    (request, answered): (Option<&Operation>, Option<SimTime>),
    start: SimTime,
) -> Vec<EntryEvent> {
    let member = |id: NodeId| [("member", TextSpan::Member(id, life.term))];
    let mut events: Vec<(SimTime, Vec<TextSpan>)> = Vec::new();
    if let Some(request) = request {
        let args = [
            ("client", text_span(client_name(request.client))),
            ("member", TextSpan::Member(request.member, life.term)),
        ];
        events.push((request.called, tr_spans(key!("certain.sends"), &args)));
    } else if let Some((leader, at)) = life.proposed {
        events.push((at.time, tr_spans(key!("certain.writes"), &member(leader))));
    }
    for (id, at) in stored {
        let key = if fate == EntryOutcome::Certain(*at) {
            key!("certain.stores-last")
        } else {
            key!("certain.stores")
        };
        events.push((at.time, tr_spans(key, &member(*id))));
    }
    let is_persist_step = |at: Position| stored.iter().any(|(_, stored)| *stored == at);
    if let EntryOutcome::Certain(at) = fate
        && !is_persist_step(at)
    {
        events.push((at.time, tr_spans(key!("certain.with-later"), &[])));
    }
    if let EntryOutcome::Gone(at) = fate {
        events.push((at.time, tr_spans(key!("certain.replaced"), &[])));
    }
    if let Some((leader, at)) = life.committed {
        events.push((at.time, tr_spans(key!("certain.commits"), &member(leader))));
    }
    if let (Some(request), Some(at)) = (request, answered) {
        let client = [("client", text_span(client_name(request.client)))];
        events.push((at, tr_spans(key!("certain.hears"), &client)));
    }
    events.shared_sort_by_key(|(at, _)| *at);
    let events = events.into_iter().map(|(at, sentence)| {
        let us = at.since(start);
        EntryEvent {
            at,
            ms: format!("{}.{}", us / 1_000, us / 100 % 10),
            sentence,
        }
    });
    events.collect()
}

quorum_base::deprecated_aliases! {
    "CertaintyStatus" => pub use self::CertaintyStatus as Verdict;
    "EntryEvent" => pub type Told = EntryEvent;
    "FailureScenario" => pub type Future = FailureScenario;
    "LogTimeAxis" => pub type Axis = LogTimeAxis;
    "Milestone" => pub type Mark = Milestone;
    "SurvivalCount" => pub type Share = SurvivalCount;
    "scenario_actions" => pub fn actions(world: &quorum_cluster::World, without: &[quorum_raft::NodeId]) -> Vec<quorum_cluster::Action> { scenario_actions(world, without) }
}

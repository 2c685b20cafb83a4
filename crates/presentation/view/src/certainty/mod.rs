//! The line of certainty: the moment from which nothing can undo a write. The leader learns of it later, and the client last.

mod futures;
#[cfg(test)]
mod tests;

pub use futures::{Future, Share, actions};

use crate::attempts::operation;
use crate::frame::Span;
use crate::inspector::why::{Life, life_until_answer};
use crate::member_names::Names;
use crate::wording::labels::{call_line, client_name};
use crate::wording::names::{duration, seconds};
use crate::wording::phrase::{phrase, word};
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
    pub verdict: Verdict,
    /// The verdict in words: `Certain after 20 ms`.
    pub answer: String,
    /// Who learned of it, and when.
    pub remark: String,
    /// A row for each future; none if there are too many, or if the voters change meanwhile.
    pub futures: Vec<Future>,
    /// In how many futures the entry stays, oldest first.
    pub shares: Vec<Share>,
    /// The moments that the picture names, oldest first.
    pub marks: Vec<Mark>,
    pub axis: Axis,
    /// What happened, oldest first.
    pub told: Vec<Told>,
    /// Whether nothing more will be told, however the run goes on.
    pub is_over: bool,
}

/// What becomes of an entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    Certain,
    Open,
    Gone,
}

/// A moment that the picture names.
#[derive(Clone, PartialEq, Debug)]
pub struct Mark {
    pub at_us: u64,
    /// Whether it is the moment from which the entry is certain.
    pub is_certain: bool,
    /// Who learns of it then, or `certain`.
    pub name: String,
}

/// Something that happened to the entry.
#[derive(Clone, PartialEq, Debug)]
pub struct Told {
    pub at: SimTime,
    /// The milliseconds since the beginning: `19.7`.
    pub ms: String,
    pub sentence: Vec<Span>,
}

/// The time of the picture. What happens until the entry is certain takes much of it, although the leader may learn of that
/// seconds later.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Axis {
    pub begin: SimTime,
    pub span_us: u64,
    /// Times that are shorter than this are nearly to scale.
    near_us: u64,
}

impl Axis {
    /// The place of a time after the beginning, from 0 to 1.
    pub fn place(&self, us: u64) -> f64 {
        let stretched = |us: u64| (1.0 + us as f64 / self.near_us as f64).ln();
        (stretched(us) / stretched(self.span_us)).min(1.0)
    }

    /// The time at a place.
    pub fn moment(&self, place: f64) -> SimTime {
        let whole = (1.0 + self.span_us as f64 / self.near_us as f64).ln();
        let us = ((place.clamp(0.0, 1.0) * whole).exp() - 1.0) * self.near_us as f64;
        self.begin.after(us as u64)
    }
}

/// The entry of the latest write that a leader has put into its log until the playhead.
pub fn latest_write(session: &Session) -> Option<(Index, Term)> {
    let chronicle = session.summary();
    let mut writes = (1..=session.operations().len() as u64)
        .rev()
        .map(OperationId);
    let is_logged = |id: &OperationId| chronicle.write_outcome(*id, session.position()).is_some();
    chronicle.entry_for_write(writes.find(is_logged)?)
}

/// `None` if the run no longer tells when the entry was made, or if there is none.
pub fn certainty(session: &Session, index: Index, term: Term) -> Option<Certainty> {
    let write = session.summary().write_for_entry(index, term);
    let request = write.and_then(|id| operation(session.operations(), id));
    let mut life = life_until_answer(session, (index, term), request);
    // Of an entry in a snapshot nobody knows the term.
    let (leader, proposed) = life.proposed.filter(|_| term > Term(0))?;
    if let Some(request) = request {
        life.command = call_line(&request.call);
    }
    let begin = request.map_or(proposed.time, |request| request.called);
    let fate = life.fate(session);
    let answered = request.and_then(|request| match request.returned.as_ref()? {
        (at, Outcome::Answered(_)) => Some(*at),
        _ => None,
    });
    let names = Names::of(session.world());
    let mut marks: Vec<Mark> = Vec::new();
    let mut mark = |at: SimTime, is_certain: bool, name: String| {
        let at_us = at.since(begin);
        marks.push(Mark {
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
    let span_us = (end.time.since(begin).max(last) * 5 / 4).max(1_000);
    let certain_us = marks.iter().find(|mark| mark.is_certain);
    let near_us = certain_us.map_or(span_us / 4, |mark| mark.at_us).max(1_000);
    let from = Position {
        time: begin,
        ..proposed
    };
    let futures = futures::futures(session, (index, term), [from, end]);
    let share = futures.shares.last().copied().unwrap_or_default();
    let (verdict, answer) = verdict(fate, begin, share);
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
        about: about(session, &life, request, &names, leader),
        remark: remark(&marks, verdict, share),
        told: told(&life, fate, &futures.stored, (request, answered), begin),
        command: life.command,
        is_empty: life.is_empty,
        verdict,
        answer,
        futures: futures.rows,
        shares: futures.shares,
        marks,
        axis: Axis {
            begin,
            span_us,
            near_us,
        },
    })
}

fn about(
    session: &Session,
    life: &Life,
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

fn verdict(fate: EntryOutcome, begin: SimTime, share: Share) -> (Verdict, String) {
    match fate {
        EntryOutcome::Certain(at) => {
            let after = duration(at.time.since(begin));
            (Verdict::Certain, tr!("certain.after", time = after))
        }
        EntryOutcome::Gone(at) => {
            let after = duration(at.time.since(begin));
            (Verdict::Gone, tr!("certain.gone", time = after))
        }
        EntryOutcome::Open => {
            let told = tr!("certain.open", kept = share.kept, all = share.all);
            (Verdict::Open, told)
        }
    }
}

/// Who learned of it, and how much later: `infra1 knew it 10 ms later, client B 15 ms later.`
fn remark(marks: &[Mark], verdict: Verdict, share: Share) -> String {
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
    let after = |mark: &Mark| duration(mark.at_us - since);
    match (verdict, later.next(), later.next()) {
        (Verdict::Gone, ..) => tr!("certain.never").to_owned(),
        (Verdict::Open, ..) if share.kept == 0 => tr!("certain.would-be-lost").to_owned(),
        (Verdict::Open, ..) if share.kept == share.all => tr!("certain.may-be-replaced").to_owned(),
        (Verdict::Open, ..) => tr!("certain.may-be-lost").to_owned(),
        (_, None, _) => tr!("certain.unheard").to_owned(),
        (_, Some(one), None) => tr!("certain.knew", who = one.name, time = after(one)),
        (_, Some(one), Some(other)) => tr!(
            "certain.knew-both",
            who = one.name,
            time = after(one),
            other = other.name,
            later = after(other)
        ),
    }
}

/// What happened until the client heard of it.
fn told(
    life: &Life,
    fate: EntryOutcome,
    stored: &[(NodeId, Position)],
    (request, answered): (Option<&Operation>, Option<SimTime>),
    begin: SimTime,
) -> Vec<Told> {
    let member = |id: NodeId| [("member", Span::Member(id, life.term))];
    let mut told: Vec<(SimTime, Vec<Span>)> = Vec::new();
    if let Some(request) = request {
        let fills = [
            ("client", word(client_name(request.client))),
            ("member", Span::Member(request.member, life.term)),
        ];
        told.push((request.called, phrase(key!("certain.sends"), &fills)));
    } else if let Some((leader, at)) = life.proposed {
        told.push((at.time, phrase(key!("certain.writes"), &member(leader))));
    }
    for (id, at) in stored {
        let key = match fate == EntryOutcome::Certain(*at) {
            true => key!("certain.stores-last"),
            false => key!("certain.stores"),
        };
        told.push((at.time, phrase(key, &member(*id))));
    }
    let is_own = |at: Position| stored.iter().any(|(_, stored)| *stored == at);
    if let EntryOutcome::Certain(at) = fate
        && !is_own(at)
    {
        told.push((at.time, phrase(key!("certain.with-later"), &[])));
    }
    if let EntryOutcome::Gone(at) = fate {
        told.push((at.time, phrase(key!("certain.replaced"), &[])));
    }
    if let Some((leader, at)) = life.committed {
        told.push((at.time, phrase(key!("certain.commits"), &member(leader))));
    }
    if let (Some(request), Some(at)) = (request, answered) {
        let client = [("client", word(client_name(request.client)))];
        told.push((at, phrase(key!("certain.hears"), &client)));
    }
    told.shared_sort_by_key(|(at, _)| *at);
    let told = told.into_iter().map(|(at, sentence)| {
        let us = at.since(begin);
        Told {
            at,
            ms: format!("{}.{}", us / 1_000, us / 100 % 10),
            sentence,
        }
    });
    told.collect()
}

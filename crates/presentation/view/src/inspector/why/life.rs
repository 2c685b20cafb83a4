//! The life of an entry: proposed, stored where and when, committed, applied.

use super::case::Case;
use crate::attempts::operation;
use crate::members::{entry, last_index, stored_index, term_of};
use crate::packets::at;
use crate::wording::labels::{call_line, command_line};
use quorum_cluster::{self as cluster, Member, Operation, OperationId, TraceEventKind};
use quorum_raft::{Event, Index, NodeId, Payload, Role, Term};
use quorum_timeline::{EntryOutcome, Position, Session};

/// The life of an entry up to the playhead.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Life {
    pub index: Index,
    /// Its term; 0 if it is only in snapshots.
    pub term: Term,
    /// The request as a person would type it, or the label of an entry of Raft's own.
    pub command: String,
    /// Whether it is the no-op with which a new leader begins its term.
    pub is_empty: bool,
    /// The operation of a client that it belongs to.
    pub operation: Option<OperationId>,
    /// The leader that first had it in its log, and since when.
    pub proposed: Option<(NodeId, Position)>,
    /// The member that first knew it to be committed, and since when.
    pub committed: Option<(NodeId, Position)>,
    /// Whether any member knows it to be committed.
    pub is_committed: bool,
    /// The entry at each member, in the order of the ids.
    pub copies: Vec<Copy>,
}

/// An entry at one member.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Copy {
    pub member: NodeId,
    /// Decides the hue of the member.
    pub term: Term,
    pub state: CopyState,
    /// When it took the entry into its log.
    pub received: Option<Position>,
    /// When it was durable on the member's disk.
    pub stored: Option<Position>,
    /// When a leader learned that it is durable there.
    pub acked: Option<Position>,
    /// When the member learned that it is committed.
    pub committed: Option<Position>,
    /// When the member applied it.
    pub applied: Option<Position>,
}

/// Whether a member has an entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum CopyState {
    /// On its disk.
    Stored,
    /// In its log, not durable yet.
    Unsynced,
    /// Inside its snapshot.
    Snapshot,
    /// Another entry is there, of this term.
    Other(Term),
    /// Nothing is there.
    #[default]
    Missing,
}

impl CopyState {
    /// Whether the member has the entry in some form.
    pub fn is_there(self) -> bool {
        matches!(
            self,
            CopyState::Stored | CopyState::Unsynced | CopyState::Snapshot
        )
    }
}

/// The life of an entry up to the playhead.
pub fn life(session: &Session, index: Index, term: Term) -> Life {
    life_of(&Case::new(session), index, term)
}

/// The same, but only up to the answer to its request, if there is one. That is quick however long ago it was.
pub(crate) fn life_until_answer(
    session: &Session,
    (index, term): (Index, Term),
    request: Option<&Operation>,
) -> Life {
    life_of(&Case::new(session).for_request(request), index, term)
}

pub(super) fn life_of(case: &Case, index: Index, term: Term) -> Life {
    let copy = |member: &Member| Copy {
        member: member.id(),
        term: term_of(case.world, member.id()),
        state: state(case, member, index, term),
        ..Copy::default()
    };
    let mut life = Life {
        index,
        term,
        is_committed: is_committed(case, index, term),
        copies: case.world.members().map(copy).collect(),
        ..Life::default()
    };
    life.name_command(case);
    Reading::new(&mut life).read(case);
    if life.command.is_empty()
        && let Some(id) = life.operation
        && let Some(operation) = operation(case.session.operations(), id)
    {
        life.command = call_line(&operation.call);
    }
    life
}

/// Whether anybody knows the entry to be committed.
pub(super) fn is_committed(case: &Case, index: Index, term: Term) -> bool {
    let mut members = case.world.members();
    members
        .any(|member| index <= member.commit_index() && state(case, member, index, term).is_there())
}

/// Whether anybody has the entry.
pub(super) fn is_there(case: &Case, index: Index, term: Term) -> bool {
    let mut members = case.world.members();
    members.any(|member| state(case, member, index, term).is_there())
}

/// Whether a member has the entry.
fn state(case: &Case, member: &Member, index: Index, term: Term) -> CopyState {
    // A snapshot does not say which entries it stands for.
    let is_gone = || {
        let (chronicle, now) = (case.session.summary(), case.session.position());
        term > Term(0)
            && matches!(
                chronicle.entry_outcome((index, term), now, now),
                EntryOutcome::Gone(_)
            )
    };
    match entry(member, index) {
        Some(held) if held.term != term => CopyState::Other(held.term),
        Some(_) if index <= stored_index(member) => CopyState::Stored,
        Some(_) => CopyState::Unsynced,
        None if index <= last_index(member) && !is_gone() => CopyState::Snapshot,
        None => CopyState::Missing,
    }
}

impl Life {
    fn name_command(&mut self, case: &Case) {
        let (index, term) = (self.index, self.term);
        let mut entries = case.world.members().filter_map(|it| entry(it, index));
        let Some(entry) = entries.find(|entry| entry.term == term) else {
            return;
        };
        self.command = case.names.entry_label(entry);
        self.is_empty = entry.payload == Payload::Noop;
        if let Payload::Command(data) = &entry.payload
            && let Some(command) = cluster::Command::decode(data)
        {
            if let Some(request) = command.request() {
                self.command = command_line(request);
            }
            // The cluster's own commands belong to no client.
            self.operation = Some(command.operation).filter(|id| id.0 > 0);
        }
    }

    /// What has become of the entry until the playhead; open if the run does not tell when it was made.
    pub(crate) fn fate(&self, session: &Session) -> EntryOutcome {
        match self.proposed.filter(|_| self.term > Term(0)) {
            Some((_, made)) => {
                session
                    .summary()
                    .entry_outcome((self.index, self.term), made, session.position())
            }
            None => EntryOutcome::Open,
        }
    }

    pub fn copy(&self, member: NodeId) -> Option<&Copy> {
        self.copies.iter().find(|copy| copy.member == member)
    }
}

/// Reads the trace backwards: what is seen last is what happened first.
struct Reading<'a> {
    life: &'a mut Life,
    /// Members whose earlier facts are about another entry at this index.
    before: Vec<NodeId>,
    /// Members that lost writes: what they appended before may have been another entry.
    doubtful: Vec<NodeId>,
    /// When a member last put an entry at this index into its log as a leader.
    appended: Vec<(NodeId, Position)>,
}

impl<'a> Reading<'a> {
    fn new(life: &'a mut Life) -> Self {
        let missing = life.copies.iter().filter(|copy| !copy.state.is_there());
        Reading {
            before: missing.map(|copy| copy.member).collect(),
            doubtful: Vec::new(),
            appended: Vec::new(),
            life,
        }
    }

    fn read(&mut self, case: &Case) {
        for event in case.back() {
            let at = at(event);
            if let TraceEventKind::Learned { member, event } = &event.fact
                && self.learned(*member, event, at)
            {
                break;
            }
            match &event.fact {
                TraceEventKind::Synced {
                    member,
                    entries: Some((first, last)),
                } if (*first..=*last).contains(&self.life.index) => {
                    self.note(*member, |copy| copy.stored = Some(at));
                }
                TraceEventKind::Applied {
                    member,
                    index,
                    operation,
                    ..
                } if *index == self.life.index && self.life.is_committed => {
                    self.life.operation = self.life.operation.or(*operation);
                    self.always(*member, |copy| copy.applied = Some(at));
                }
                TraceEventKind::Crashed {
                    member,
                    lost_writes: 1..,
                } => self.doubtful.push(*member),
                _ => {}
            }
        }
        // What was committed before this entry was proposed was another entry.
        let since = self.life.proposed.map(|(_, at)| at);
        let is_late = |at: &Position| since.is_none_or(|since| *at >= since);
        for copy in &mut self.life.copies {
            copy.committed = copy.committed.filter(is_late);
            copy.acked = copy.acked.filter(is_late);
        }
        let first = self.life.copies.iter();
        self.life.committed = first
            .filter_map(|copy| Some((copy.member, copy.committed?)))
            .min_by_key(|(_, at)| *at);
    }

    /// Returns whether the proposal was found.
    fn learned(&mut self, member: NodeId, event: &Event, at: Position) -> bool {
        let index = self.life.index;
        match event {
            Event::Appended { first, last } if (*first..=*last).contains(&index) => {
                self.appended.retain(|(other, _)| *other != member);
                self.appended.push((member, at));
                let known = !self.before.contains(&member) && !self.doubtful.contains(&member);
                if known {
                    self.proposed(member, at);
                }
                return known;
            }
            Event::RoleChanged {
                role: Role::Leader,
                term,
                ..
            } if *term == self.life.term => {
                let appended = self.appended.iter().find(|(other, _)| *other == member);
                if let Some((_, at)) = appended.copied() {
                    self.proposed(member, at);
                }
                return true;
            }
            Event::Accepted { last, .. } if *last >= index => {
                self.note(member, |copy| copy.received = Some(at));
            }
            Event::SnapshotRestored { index: last, .. } if *last >= index => {
                self.note(member, |copy| {
                    copy.received = Some(at);
                    copy.stored = copy.stored.or(Some(at));
                });
                self.before.push(member);
            }
            Event::Truncated { from, to } if (*from..=*to).contains(&index) => {
                self.before.push(member);
            }
            Event::Matched { node, match_index } if *match_index >= index => {
                self.note(*node, |copy| copy.acked = Some(at));
            }
            Event::Committed { index: commit } if *commit >= index && self.life.is_committed => {
                self.always(member, |copy| copy.committed = Some(at));
            }
            _ => {}
        }
        false
    }

    fn proposed(&mut self, member: NodeId, at: Position) {
        self.life.proposed = Some((member, at));
        self.always(member, |copy| {
            if copy.state.is_there() {
                copy.received = Some(at);
            }
        });
    }

    /// Notes a fact of a member that is about this entry only while the member holds it.
    fn note(&mut self, member: NodeId, note: impl FnOnce(&mut Copy)) {
        if !self.before.contains(&member) {
            self.always(member, note);
        }
    }

    fn always(&mut self, member: NodeId, note: impl FnOnce(&mut Copy)) {
        let mut copies = self.life.copies.iter_mut();
        if let Some(copy) = copies.find(|copy| copy.member == member) {
            note(copy);
        }
    }
}

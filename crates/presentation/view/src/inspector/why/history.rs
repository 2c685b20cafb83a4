//! The life of an entry: proposed, stored where and when, committed, applied.

use super::context::Context;
use crate::members::{last_index, log_entry, persisted_index, term_of};
use crate::packets::position_of;
use crate::retries::find_operation;
use crate::wording::labels::{command_line, format_call};
use quorum_cluster::{self as cluster, Member, Operation, OperationId, TraceEventKind};
use quorum_raft::{Event, Index, NodeId, Payload, Role, Term};
use quorum_timeline::{EntryOutcome, Position, Session};

/// The life of an entry up to the playhead.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct EntryHistory {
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
    pub copies: Vec<EntryCopy>,
}

/// An entry at one member.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct EntryCopy {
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
    pub fn is_present(self) -> bool {
        matches!(
            self,
            CopyState::Stored | CopyState::Unsynced | CopyState::Snapshot
        )
    }
}

/// The life of an entry up to the playhead.
pub fn entry_history(session: &Session, index: Index, term: Term) -> EntryHistory {
    build_history(&Context::new(session), index, term)
}

/// The same, but only up to the answer to its request, if there is one. That is quick however long ago it was.
pub(crate) fn entry_history_until_response(
    session: &Session,
    (index, term): (Index, Term),
    request: Option<&Operation>,
) -> EntryHistory {
    build_history(&Context::new(session).for_request(request), index, term)
}

pub(super) fn build_history(ctx: &Context, index: Index, term: Term) -> EntryHistory {
    let copy = |member: &Member| EntryCopy {
        member: member.id(),
        term: term_of(ctx.world, member.id()),
        state: copy_state(ctx, member, index, term),
        ..EntryCopy::default()
    };
    let mut history = EntryHistory {
        index,
        term,
        is_committed: is_committed(ctx, index, term),
        copies: ctx.world.members().map(copy).collect(),
        ..EntryHistory::default()
    };
    history.fill_in_command(ctx);
    TraceScanner::new(&mut history).scan(ctx);
    if history.command.is_empty()
        && let Some(id) = history.operation
        && let Some(operation) = find_operation(ctx.session.operations(), id)
    {
        history.command = format_call(&operation.call);
    }
    history
}

/// Whether anybody knows the entry to be committed.
pub(super) fn is_committed(ctx: &Context, index: Index, term: Term) -> bool {
    let mut members = ctx.world.members();
    members.any(|member| {
        index <= member.commit_index() && copy_state(ctx, member, index, term).is_present()
    })
}

/// Whether anybody has the entry.
pub(super) fn any_member_has(ctx: &Context, index: Index, term: Term) -> bool {
    let mut members = ctx.world.members();
    members.any(|member| copy_state(ctx, member, index, term).is_present())
}

/// Whether a member has the entry.
fn copy_state(ctx: &Context, member: &Member, index: Index, term: Term) -> CopyState {
    // A snapshot does not say which entries it stands for.
    let is_gone = || {
        let (summary, now) = (ctx.session.summary(), ctx.session.position());
        term > Term(0)
            && matches!(
                summary.entry_outcome((index, term), now, now),
                EntryOutcome::Gone(_)
            )
    };
    match log_entry(member, index) {
        Some(held) if held.term != term => CopyState::Other(held.term),
        Some(_) if index <= persisted_index(member) => CopyState::Stored,
        Some(_) => CopyState::Unsynced,
        None if index <= last_index(member) && !is_gone() => CopyState::Snapshot,
        None => CopyState::Missing,
    }
}

impl EntryHistory {
    fn fill_in_command(&mut self, ctx: &Context) {
        let (index, term) = (self.index, self.term);
        let mut entries = ctx
            .world
            .members()
            .filter_map(|member| log_entry(member, index));
        let Some(entry) = entries.find(|entry| entry.term == term) else {
            return;
        };
        self.command = ctx.names.entry_label(entry);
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
    pub(crate) fn outcome(&self, session: &Session) -> EntryOutcome {
        match self.proposed.filter(|_| self.term > Term(0)) {
            Some((_, proposed)) => session.summary().entry_outcome(
                (self.index, self.term),
                proposed,
                session.position(),
            ),
            None => EntryOutcome::Open,
        }
    }

    pub fn copy(&self, member: NodeId) -> Option<&EntryCopy> {
        self.copies.iter().find(|copy| copy.member == member)
    }
}

/// Reads the trace backwards: what is seen last is what happened first.
struct TraceScanner<'a> {
    history: &'a mut EntryHistory,
    /// Members whose earlier facts are about another entry at this index.
    other_entry_members: Vec<NodeId>,
    /// Members that lost writes: what they appended before may have been another entry.
    lost_write_members: Vec<NodeId>,
    /// When a member last put an entry at this index into its log as a leader.
    leader_appends: Vec<(NodeId, Position)>,
}

impl<'a> TraceScanner<'a> {
    fn new(history: &'a mut EntryHistory) -> Self {
        let missing = history
            .copies
            .iter()
            .filter(|copy| !copy.state.is_present());
        TraceScanner {
            other_entry_members: missing.map(|copy| copy.member).collect(),
            lost_write_members: Vec::new(),
            leader_appends: Vec::new(),
            history,
        }
    }

    fn scan(&mut self, ctx: &Context) {
        for event in ctx.events_rev() {
            let at = position_of(event);
            if let TraceEventKind::Learned { member, event } = &event.fact
                && self.handle_raft_event(*member, event, at)
            {
                break;
            }
            match &event.fact {
                TraceEventKind::Synced {
                    member,
                    entries: Some((first, last)),
                } if (*first..=*last).contains(&self.history.index) => {
                    self.update_if_held(*member, |copy| copy.stored = Some(at));
                }
                TraceEventKind::Applied {
                    member,
                    index,
                    operation,
                    ..
                } if *index == self.history.index && self.history.is_committed => {
                    self.history.operation = self.history.operation.or(*operation);
                    self.update_copy(*member, |copy| copy.applied = Some(at));
                }
                TraceEventKind::Crashed {
                    member,
                    lost_writes: 1..,
                } => self.lost_write_members.push(*member),
                _ => {}
            }
        }
        // What was committed before this entry was proposed was another entry.
        let since = self.history.proposed.map(|(_, at)| at);
        let is_late = |at: &Position| since.is_none_or(|since| *at >= since);
        for copy in &mut self.history.copies {
            copy.committed = copy.committed.filter(is_late);
            copy.acked = copy.acked.filter(is_late);
        }
        let first = self.history.copies.iter();
        self.history.committed = first
            .filter_map(|copy| Some((copy.member, copy.committed?)))
            .min_by_key(|(_, at)| *at);
    }

    /// Returns whether the proposal was found.
    fn handle_raft_event(&mut self, member: NodeId, event: &Event, at: Position) -> bool {
        let index = self.history.index;
        match event {
            Event::Appended { first, last } if (*first..=*last).contains(&index) => {
                self.leader_appends.retain(|(other, _)| *other != member);
                self.leader_appends.push((member, at));
                let known = !self.other_entry_members.contains(&member)
                    && !self.lost_write_members.contains(&member);
                if known {
                    self.record_proposal(member, at);
                }
                return known;
            }
            Event::RoleChanged {
                role: Role::Leader,
                term,
                ..
            } if *term == self.history.term => {
                let appended = self
                    .leader_appends
                    .iter()
                    .find(|(other, _)| *other == member);
                if let Some((_, at)) = appended.copied() {
                    self.record_proposal(member, at);
                }
                return true;
            }
            Event::Accepted { last, .. } if *last >= index => {
                self.update_if_held(member, |copy| copy.received = Some(at));
            }
            Event::SnapshotRestored { index: last, .. } if *last >= index => {
                self.update_if_held(member, |copy| {
                    copy.received = Some(at);
                    copy.stored = copy.stored.or(Some(at));
                });
                self.other_entry_members.push(member);
            }
            Event::Truncated { from, to } if (*from..=*to).contains(&index) => {
                self.other_entry_members.push(member);
            }
            Event::Matched { node, match_index } if *match_index >= index => {
                self.update_if_held(*node, |copy| copy.acked = Some(at));
            }
            Event::Committed { index: commit } if *commit >= index && self.history.is_committed => {
                self.update_copy(member, |copy| copy.committed = Some(at));
            }
            _ => {}
        }
        false
    }

    fn record_proposal(&mut self, member: NodeId, at: Position) {
        self.history.proposed = Some((member, at));
        self.update_copy(member, |copy| {
            if copy.state.is_present() {
                copy.received = Some(at);
            }
        });
    }

    /// Notes a fact of a member that is about this entry only while the member holds it.
    fn update_if_held(&mut self, member: NodeId, update: impl FnOnce(&mut EntryCopy)) {
        if !self.other_entry_members.contains(&member) {
            self.update_copy(member, update);
        }
    }

    fn update_copy(&mut self, member: NodeId, update: impl FnOnce(&mut EntryCopy)) {
        let mut copies = self.history.copies.iter_mut();
        if let Some(copy) = copies.find(|copy| copy.member == member) {
            update(copy);
        }
    }
}

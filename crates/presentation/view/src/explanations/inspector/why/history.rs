//! Reconstructs a log entry's history from the trace: when it was proposed, persisted, committed and applied.

use super::context::Context;
use crate::model::members::{last_index, log_entry, persisted_index, term_of};
use crate::model::operation_lookup::find_operation;
use crate::model::packets::event_timeline_position;
use crate::text::wording::labels::{format_call, format_etcdctl_command};
use quorum_cluster::{self as cluster, Member, Operation, OperationId, TraceEventKind};
use quorum_raft::{Event, Index, NodeId, Payload, Role, Term};
use quorum_timeline::{EntryOutcome, Position, Session};

/// The history of a Raft log entry up to the playhead.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct EntryHistory {
    pub index: Index,
    /// The entry's term, or 0 if the entry survives only in snapshots.
    pub term: Term,
    /// The client request as a command line, or a label if the entry is internal to Raft.
    pub command: String,
    /// Whether the entry is the no-op that starts a leader's term.
    pub is_noop: bool,
    /// The client operation that the entry belongs to, if any.
    pub operation: Option<OperationId>,
    /// The leader that proposed the entry, and when it did so.
    pub proposed: Option<(NodeId, Position)>,
    /// The first member to learn that the entry is committed, and when it learned that.
    pub committed: Option<(NodeId, Position)>,
    /// Whether any member knows the entry to be committed.
    pub is_committed: bool,
    /// The entry's state on each member, ordered by member ID.
    pub copies: Vec<EntryCopy>,
}

/// The state and history of a log entry on one member.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct EntryCopy {
    pub member: NodeId,
    /// The member's current Raft term. The UI colours members by term.
    pub term: Term,
    pub state: CopyState,
    /// The moment at which the member appended the entry to its log.
    pub received: Option<Position>,
    /// The moment at which the entry became durable on the member's disk.
    pub persisted: Option<Position>,
    /// The moment at which a leader learned that the member had persisted the entry.
    pub acked: Option<Position>,
    /// The moment at which the member learned that the entry is committed.
    pub committed: Option<Position>,
    /// The moment at which the member applied the entry.
    pub applied: Option<Position>,
}

/// The state of a log entry on one member.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum CopyState {
    /// Persisted on the member's disk.
    Persisted,
    /// Appended to the member's log, but not durable yet.
    Unsynced,
    /// Covered by the member's snapshot.
    Snapshot,
    /// The member has a conflicting entry, of the given term, at the same index.
    Other(Term),
    /// The member has no entry at this index.
    #[default]
    Missing,
}

impl CopyState {
    /// Returns whether the member has the entry, in its log or in its snapshot.
    pub(crate) fn is_present(self) -> bool {
        matches!(self, Self::Persisted | Self::Unsynced | Self::Snapshot)
    }
}

/// Reconstructs the history of a log entry up to the playhead.
pub fn entry_history(session: &Session, index: Index, term: Term) -> EntryHistory {
    build_history(&Context::new(session), index, term)
}

/// Like [`entry_history`], but ignores events after the successful response to `request`. The backward scan of the
/// trace then starts at that response, so it is fast even for an old entry.
pub(crate) fn entry_history_until_response(
    session: &Session,
    (index, term): (Index, Term),
    request: Option<&Operation>,
) -> EntryHistory {
    build_history(
        &Context::new(session).until_response_to(request),
        index,
        term,
    )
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

/// Returns whether any member knows the entry to be committed.
pub(super) fn is_committed(ctx: &Context, index: Index, term: Term) -> bool {
    let mut members = ctx.world.members();
    members.any(|member| {
        index <= member.commit_index() && copy_state(ctx, member, index, term).is_present()
    })
}

pub(super) fn any_member_has(ctx: &Context, index: Index, term: Term) -> bool {
    let mut members = ctx.world.members();
    members.any(|member| copy_state(ctx, member, index, term).is_present())
}

fn copy_state(ctx: &Context, member: &Member, index: Index, term: Term) -> CopyState {
    // A snapshot doesn't record the terms of the entries it covers, so ask the run summary.
    let is_lost = || {
        let (summary, now) = (ctx.session.summary(), ctx.session.position());
        let outcome = || summary.entry_outcome((index, term), now, now);
        term > Term(0) && matches!(outcome(), EntryOutcome::Gone(_))
    };
    match log_entry(member, index) {
        Some(held) if held.term != term => CopyState::Other(held.term),
        Some(_) if index <= persisted_index(member) => CopyState::Persisted,
        Some(_) => CopyState::Unsynced,
        None if index <= last_index(member) && !is_lost() => CopyState::Snapshot,
        None => CopyState::Missing,
    }
}

impl EntryHistory {
    fn fill_in_command(&mut self, ctx: &Context) {
        let members = ctx.world.members();
        let mut entries = members.filter_map(|member| log_entry(member, self.index));
        let Some(entry) = entries.find(|entry| entry.term == self.term) else {
            return;
        };
        self.command = ctx.names.entry_label(entry);
        self.is_noop = entry.payload == Payload::Noop;
        if let Payload::Command(data) = &entry.payload
            && let Some(command) = cluster::Command::decode(data)
        {
            if let Some(request) = command.request() {
                self.command = format_etcdctl_command(request);
            }
            // The cluster's internal commands have operation ID 0.
            self.operation = Some(command.operation).filter(|id| id.0 > 0);
        }
    }

    /// Returns whether the entry is certain to survive, lost or undecided, as of the playhead. An entry whose proposal
    /// or term is unknown counts as undecided.
    pub(crate) fn outcome(&self, session: &Session) -> EntryOutcome {
        let (summary, now) = (session.summary(), session.position());
        match self.proposed.filter(|_| self.term > Term(0)) {
            Some((_, proposed)) => summary.entry_outcome((self.index, self.term), proposed, now),
            None => EntryOutcome::Open,
        }
    }

    pub(crate) fn copy_on_member(&self, member: NodeId) -> Option<&EntryCopy> {
        self.copies.iter().find(|copy| copy.member == member)
    }
}

/// Fills in an [`EntryHistory`] by scanning the trace backward. If an event repeats, its earliest occurrence wins.
struct TraceScanner<'a> {
    history: &'a mut EntryHistory,
    /// The members that lacked the entry at the time of the trace event being scanned. Their earlier events for the
    /// same log index concern a different entry.
    other_entry_members: Vec<NodeId>,
    /// The members that lost unsynced writes in a crash. Before crashing, they may have had a different entry at the
    /// log index being examined.
    lost_write_members: Vec<NodeId>,
    /// The appends that may be the entry's proposal: for each leader, its earliest append found at the entry's index.
    leader_appends: Vec<(NodeId, Position)>,
}

impl<'a> TraceScanner<'a> {
    fn new(history: &'a mut EntryHistory) -> Self {
        let copies = history.copies.iter();
        let missing = copies.filter(|copy| !copy.state.is_present());
        TraceScanner {
            other_entry_members: missing.map(|copy| copy.member).collect(),
            lost_write_members: Vec::new(),
            leader_appends: Vec::new(),
            history,
        }
    }

    fn scan(&mut self, ctx: &Context) {
        for event in ctx.events_rev() {
            let at = event_timeline_position(event);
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
                    self.update_copy_if_present(*member, |copy| copy.persisted = Some(at));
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
        // Commits and acknowledgements from before the proposal concern a different entry.
        let since = self.history.proposed.map(|(_, at)| at);
        let is_late = |at: &Position| since.is_none_or(|since| *at >= since);
        for copy in &mut self.history.copies {
            copy.committed = copy.committed.filter(is_late);
            copy.acked = copy.acked.filter(is_late);
        }
        let copies = self.history.copies.iter();
        let commits = copies.filter_map(|copy| Some((copy.member, copy.committed?)));
        self.history.committed = commits.min_by_key(|(_, at)| *at);
    }

    /// Records a Raft event in the entry's history. Returns `true` if the scan has reached the proposal and can stop.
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
                let mut appends = self.leader_appends.iter();
                if let Some(&(_, at)) = appends.find(|(other, _)| *other == member) {
                    self.record_proposal(member, at);
                }
                return true;
            }
            Event::Accepted { last, .. } if *last >= index => {
                self.update_copy_if_present(member, |copy| copy.received = Some(at));
            }
            Event::SnapshotRestored { index: last, .. } if *last >= index => {
                self.update_copy_if_present(member, |copy| {
                    copy.received = Some(at);
                    copy.persisted = copy.persisted.or(Some(at));
                });
                self.other_entry_members.push(member);
            }
            Event::Truncated { from, to } if (*from..=*to).contains(&index) => {
                self.other_entry_members.push(member);
            }
            Event::Matched { node, match_index } if *match_index >= index => {
                self.update_copy_if_present(*node, |copy| copy.acked = Some(at));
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

    /// Updates a member's copy of the entry, unless the member held a different entry at this point in the trace.
    fn update_copy_if_present(&mut self, member: NodeId, update: impl FnOnce(&mut EntryCopy)) {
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

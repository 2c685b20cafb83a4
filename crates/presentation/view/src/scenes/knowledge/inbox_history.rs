//! [`InboxHistory`]: the messages that a member has received, and its latest reaction, read from the trace.

use quorum_cluster::{Address, Packet, TraceEvent, TraceEventKind};
use quorum_raft::{Envelope, Event, Message, NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use std::collections::BTreeMap;

/// The age beyond which messages are ignored, so that a long trace never has to be read in full.
pub(super) const LOOKBACK_US: u64 = 10_000_000;
/// The age, in microseconds, of the older copy that a new `InboxHistory` saves to make short rewinds cheap.
const CHECKPOINT_AGE_US: u64 = 300_000;

/// A summary of the messages that one member has received up to the playhead. Invalid once the run's past is rewritten.
#[derive(Clone, Debug)]
pub struct InboxHistory {
    pub(super) member: NodeId,
    /// The number of trace events processed so far.
    processed_event_count: usize,
    /// A slightly earlier copy of the history, used as the starting point when the playhead moves back.
    checkpoint: Option<Box<InboxHistory>>,
    /// The time at which the member last started or crashed. `None` if the processed trace events include neither.
    last_start_or_crash: Option<SimTime>,
    pub(super) contacts: BTreeMap<NodeId, PeerContact>,
    /// The trace event in which the member last received a message.
    pub(super) last_delivery: Option<TraceEvent>,
    /// The member's latest decision (a vote, append, commit and so on) since `last_delivery`.
    pub(super) last_reaction_event: Option<TraceEvent>,
}

/// A member's record of one peer: when it last heard from the peer, the peer's term, and whether the peer was leader.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PeerContact {
    pub(super) at: SimTime,
    pub(super) term: Option<Term>,
    pub(super) was_leader: bool,
}

impl InboxHistory {
    /// Builds the member's message history as of the playhead.
    pub fn new(session: &Session, member: NodeId) -> InboxHistory {
        let trace = session.trace();
        let before = |us: u64| SimTime(session.now().0.saturating_sub(us));
        let checkpoint_at = before(CHECKPOINT_AGE_US);
        let read = trace.len() - trace.between(checkpoint_at, SimTime(u64::MAX)).count();
        let mut checkpoint = InboxHistory::empty(member, read);
        let older = trace.between(before(CHECKPOINT_AGE_US + LOOKBACK_US), checkpoint_at);
        older.for_each(|event| checkpoint.record_event(event));
        InboxHistory::from_checkpoint(checkpoint, session)
    }

    fn from_checkpoint(checkpoint: InboxHistory, session: &Session) -> InboxHistory {
        let mut history = checkpoint.clone();
        history.read_new_events(session);
        history.checkpoint = Some(Box::new(checkpoint));
        history
    }

    fn empty(member: NodeId, read: usize) -> InboxHistory {
        InboxHistory {
            member,
            processed_event_count: read,
            checkpoint: None,
            last_start_or_crash: None,
            contacts: BTreeMap::new(),
            last_delivery: None,
            last_reaction_event: None,
        }
    }

    /// Updates the history after the playhead has moved; short moves are cheap. Build a new history instead if the
    /// timeline has branched, as it does when the user rewinds and then acts.
    pub fn sync_to_playhead(&mut self, session: &Session) {
        let is_shortly_before = |history: &InboxHistory| {
            let last = session
                .trace()
                .get(history.processed_event_count.saturating_sub(1));
            last.is_some_and(|last| session.now().since(last.time) <= LOOKBACK_US)
        };
        if is_shortly_before(self) {
            return self.read_new_events(session);
        }
        *self = match self.checkpoint.take().filter(|it| is_shortly_before(it)) {
            Some(checkpoint) => InboxHistory::from_checkpoint(*checkpoint, session),
            None => InboxHistory::new(session, self.member),
        };
    }

    fn read_new_events(&mut self, session: &Session) {
        let new = session.trace().iter_from(self.processed_event_count);
        new.for_each(|event| self.record_event(event));
        self.processed_event_count = session.trace().len();
    }

    /// Returns whether the history covers every message since the member's process started.
    pub(super) fn covers_uptime(&self, now: SimTime) -> bool {
        matches!(self.last_start_or_crash, Some(at) if now.since(at) <= LOOKBACK_US)
    }

    pub(super) fn record_event(&mut self, event: &TraceEvent) {
        match &event.fact {
            // Received messages aren't persisted, so a crash or restart clears the history.
            TraceEventKind::Started { member } | TraceEventKind::Crashed { member, .. }
                if *member == self.member =>
            {
                *self = InboxHistory::empty(self.member, self.processed_event_count);
                self.last_start_or_crash = Some(event.time);
            }
            TraceEventKind::Delivered {
                from, to, packet, ..
            } if *to == Address::Member(self.member) => {
                if let Address::Member(from) = from {
                    let contact = self.contacts.entry(*from).or_default();
                    contact.at = event.time;
                    if let Packet::Raft(envelope) = &**packet {
                        contact.update_from(envelope);
                    }
                }
                (self.last_delivery, self.last_reaction_event) = (Some(event.clone()), None);
            }
            TraceEventKind::Learned {
                member,
                event: learned,
            } if *member == self.member && is_member_reaction(learned) => {
                self.last_reaction_event = Some(event.clone());
            }
            _ => {}
        }
    }
}

impl PeerContact {
    fn update_from(&mut self, Envelope { term, message, .. }: &Envelope) {
        match message {
            // A pre-vote carries a term that hasn't started yet.
            Message::PreVoteRequest { .. } => self.was_leader = false,
            Message::PreVoteResponse { .. } => {}
            // These messages reveal nothing about whether their sender is the leader.
            Message::Propose { .. }
            | Message::TransferLeader { .. }
            | Message::Committed { .. } => {}
            Message::ReadIndexResponse { .. } | Message::TimeoutNow => self.was_leader = true,
            _ => (self.term, self.was_leader) = (term.or(self.term), message.is_from_leader()),
        }
    }
}

/// Returns whether a Raft event is a decision by the member (a vote, append, commit…) rather than bookkeeping.
pub(super) fn is_member_reaction(event: &Event) -> bool {
    matches!(
        event,
        Event::RoleChanged { .. }
            | Event::VoteRefused { .. }
            | Event::Appended { .. }
            | Event::Accepted { .. }
            | Event::AppendRefused { .. }
            | Event::Truncated { .. }
            | Event::Committed { .. }
            | Event::SnapshotRestored { .. }
            | Event::ReadConfirmed { .. }
            | Event::VoteGranted { .. }
    )
}

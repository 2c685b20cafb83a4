//! The messages that a member has got, and what it did then.

use quorum_cluster::{Address, Packet, TraceEvent, TraceEventKind};
use quorum_raft::{Envelope, Event, Message, NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use std::collections::BTreeMap;

/// How far back messages count, in microseconds. So nobody has to read all of a long run.
pub(super) const LOOKBACK_US: u64 = 10_000_000;
/// How far somebody can step back before all of that is read again, in microseconds.
const CHECKPOINT_AGE_US: u64 = 300_000;

/// What a member remembers of its messages. It follows one branch of a run.
#[derive(Clone, Debug)]
pub struct MessageHistory {
    pub(super) member: NodeId,
    /// How many facts of the trace it has read.
    events_read: usize,
    /// The same a little earlier, from which a step back goes on.
    checkpoint: Option<Box<MessageHistory>>,
    /// When the process began, if that was read.
    started_at: Option<SimTime>,
    pub(super) contacts: BTreeMap<NodeId, PeerContact>,
    /// The arrival of the last message.
    pub(super) last_delivery: Option<TraceEvent>,
    /// What the member has decided since.
    pub(super) last_decision: Option<TraceEvent>,
}

/// What the messages of another member have told.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PeerContact {
    pub(super) at: SimTime,
    pub(super) term: Option<Term>,
    pub(super) was_leader: bool,
}

impl MessageHistory {
    /// The mailbox of a member at the playhead.
    pub fn new(session: &Session, member: NodeId) -> MessageHistory {
        let trace = session.trace();
        let before = |us: u64| SimTime(session.now().0.saturating_sub(us));
        let read = trace.len()
            - trace
                .between(before(CHECKPOINT_AGE_US), SimTime(u64::MAX))
                .count();
        let mut checkpoint = MessageHistory::empty(member, read);
        let older = trace.between(
            before(CHECKPOINT_AGE_US + LOOKBACK_US),
            before(CHECKPOINT_AGE_US),
        );
        older.for_each(|event| checkpoint.record_event(event));
        MessageHistory::from_checkpoint(checkpoint, session)
    }

    fn from_checkpoint(checkpoint: MessageHistory, session: &Session) -> MessageHistory {
        let mut history = checkpoint.clone();
        history.read_new_events(session);
        history.checkpoint = Some(Box::new(checkpoint));
        history
    }

    fn empty(member: NodeId, read: usize) -> MessageHistory {
        MessageHistory {
            member,
            events_read: read,
            checkpoint: None,
            started_at: None,
            contacts: BTreeMap::new(),
            last_delivery: None,
            last_decision: None,
        }
    }

    /// Goes to the playhead, which is on the same branch as before. On a short way it reads only a few facts.
    pub fn sync_to_playhead(&mut self, session: &Session) {
        let is_shortly_before = |history: &MessageHistory| {
            let last = session.trace().get(history.events_read.saturating_sub(1));
            last.is_some_and(|last| session.now().since(last.time) <= LOOKBACK_US)
        };
        if is_shortly_before(self) {
            return self.read_new_events(session);
        }
        *self = match self.checkpoint.take().filter(|it| is_shortly_before(it)) {
            Some(checkpoint) => MessageHistory::from_checkpoint(*checkpoint, session),
            None => MessageHistory::new(session, self.member),
        };
    }

    fn read_new_events(&mut self, session: &Session) {
        let new = session.trace().iter_from(self.events_read);
        new.for_each(|event| self.record_event(event));
        self.events_read = session.trace().len();
    }

    /// Whether it has all messages since the process began.
    pub(super) fn is_complete(&self, now: SimTime) -> bool {
        self.started_at
            .is_some_and(|at| now.since(at) <= LOOKBACK_US)
    }

    pub(super) fn record_event(&mut self, event: &TraceEvent) {
        match &event.fact {
            // Messages are not on the disk.
            TraceEventKind::Started { member } | TraceEventKind::Crashed { member, .. }
                if *member == self.member =>
            {
                *self = MessageHistory::empty(self.member, self.events_read);
                self.started_at = Some(event.time);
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
                (self.last_delivery, self.last_decision) = (Some(event.clone()), None);
            }
            TraceEventKind::Learned {
                member,
                event: learned,
            } if *member == self.member && is_decision(learned) => {
                self.last_decision = Some(event.clone());
            }
            _ => {}
        }
    }
}

impl PeerContact {
    fn update_from(&mut self, Envelope { term, message, .. }: &Envelope) {
        match message {
            // A pre-vote is about a term that has not begun.
            Message::PreVoteRequest { .. } => self.was_leader = false,
            Message::PreVoteResponse { .. } => {}
            // These go both ways, or come from anybody.
            Message::Propose { .. }
            | Message::TransferLeader { .. }
            | Message::Committed { .. } => {}
            Message::ReadIndexResponse { .. } | Message::TimeoutNow => self.was_leader = true,
            _ => (self.term, self.was_leader) = (term.or(self.term), message.is_from_leader()),
        }
    }
}

/// Whether a member decides something, and does not only take note.
pub(super) fn is_decision(event: &Event) -> bool {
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

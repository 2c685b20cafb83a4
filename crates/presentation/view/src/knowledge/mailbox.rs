//! The messages that a member has got, and what it did then.

use quorum_cluster::{Address, Packet, TraceEvent, TraceEventKind};
use quorum_raft::{Envelope, Event, Message, NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use std::collections::BTreeMap;

/// How far back messages count, in microseconds. So nobody has to read all of a long run.
pub(super) const MEMORY_US: u64 = 10_000_000;
/// How far somebody can step back before all of that is read again, in microseconds.
const NEAR_US: u64 = 300_000;

/// What a member remembers of its messages. It follows one branch of a run.
#[derive(Clone, Debug)]
pub struct Mailbox {
    pub(super) member: NodeId,
    /// How many facts of the trace it has read.
    read: usize,
    /// The same a little earlier, from which a step back goes on.
    earlier: Option<Box<Mailbox>>,
    /// When the process began, if that was read.
    started: Option<SimTime>,
    pub(super) heard: BTreeMap<NodeId, Heard>,
    /// The arrival of the last message.
    pub(super) last: Option<TraceEvent>,
    /// What the member has decided since.
    pub(super) deed: Option<TraceEvent>,
}

/// What the messages of another member have told.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Heard {
    pub(super) at: SimTime,
    pub(super) term: Option<Term>,
    pub(super) led: bool,
}

impl Mailbox {
    /// The mailbox of a member at the playhead.
    pub fn of(session: &Session, member: NodeId) -> Mailbox {
        let trace = session.trace();
        let before = |us: u64| SimTime(session.now().0.saturating_sub(us));
        let read = trace.len() - trace.between(before(NEAR_US), SimTime(u64::MAX)).count();
        let mut earlier = Mailbox::empty(member, read);
        let older = trace.between(before(NEAR_US + MEMORY_US), before(NEAR_US));
        older.for_each(|event| earlier.take(event));
        Mailbox::after(earlier, session)
    }

    fn after(earlier: Mailbox, session: &Session) -> Mailbox {
        let mut mailbox = earlier.clone();
        mailbox.read_on(session);
        mailbox.earlier = Some(Box::new(earlier));
        mailbox
    }

    fn empty(member: NodeId, read: usize) -> Mailbox {
        Mailbox {
            member,
            read,
            earlier: None,
            started: None,
            heard: BTreeMap::new(),
            last: None,
            deed: None,
        }
    }

    /// Goes to the playhead, which is on the same branch as before. On a short way it reads only a few facts.
    pub fn follow(&mut self, session: &Session) {
        let is_shortly_before = |mailbox: &Mailbox| {
            let last = session.trace().get(mailbox.read.saturating_sub(1));
            last.is_some_and(|last| session.now().since(last.time) <= MEMORY_US)
        };
        if is_shortly_before(self) {
            return self.read_on(session);
        }
        *self = match self.earlier.take().filter(|it| is_shortly_before(it)) {
            Some(earlier) => Mailbox::after(*earlier, session),
            None => Mailbox::of(session, self.member),
        };
    }

    fn read_on(&mut self, session: &Session) {
        let new = session.trace().iter_from(self.read);
        new.for_each(|event| self.take(event));
        self.read = session.trace().len();
    }

    /// Whether it has all messages since the process began.
    pub(super) fn is_whole(&self, now: SimTime) -> bool {
        self.started.is_some_and(|at| now.since(at) <= MEMORY_US)
    }

    pub(super) fn take(&mut self, event: &TraceEvent) {
        match &event.fact {
            // Messages are not on the disk.
            TraceEventKind::Started { member } | TraceEventKind::Crashed { member, .. }
                if *member == self.member =>
            {
                *self = Mailbox::empty(self.member, self.read);
                self.started = Some(event.time);
            }
            TraceEventKind::Delivered {
                from, to, packet, ..
            } if *to == Address::Member(self.member) => {
                if let Address::Member(from) = from {
                    let heard = self.heard.entry(*from).or_default();
                    heard.at = event.time;
                    if let Packet::Raft(envelope) = &**packet {
                        heard.learn(envelope);
                    }
                }
                (self.last, self.deed) = (Some(event.clone()), None);
            }
            TraceEventKind::Learned {
                member,
                event: learned,
            } if *member == self.member && is_deed(learned) => {
                self.deed = Some(event.clone());
            }
            _ => {}
        }
    }
}

impl Heard {
    fn learn(&mut self, Envelope { term, message, .. }: &Envelope) {
        match message {
            // A pre-vote is about a term that has not begun.
            Message::PreVoteRequest { .. } => self.led = false,
            Message::PreVoteResponse { .. } => {}
            // These go both ways, or come from anybody.
            Message::Propose { .. }
            | Message::TransferLeader { .. }
            | Message::Committed { .. } => {}
            Message::ReadIndexResponse { .. } | Message::TimeoutNow => self.led = true,
            _ => (self.term, self.led) = (term.or(self.term), message.is_from_leader()),
        }
    }
}

/// Whether a member decides something, and does not only take note.
pub(super) fn is_deed(event: &Event) -> bool {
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

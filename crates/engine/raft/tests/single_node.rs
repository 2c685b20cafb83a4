//! A harness for testing a single node. The test sends the messages of all other members.

use crate::cluster::{id, paper_options};
use bytes::Bytes;
use quorum_raft::*;
use rand_pcg::Pcg32;
use std::sync::Arc;

pub(crate) struct TestNode {
    pub node: Node,
    pub disk: PersistentState,
    pub events: Vec<Event>,
    pub applied: Vec<Entry>,
    pub reads: Vec<ReadState>,
}

/// Creates member 1 of three voters. `log` gives the term of each log entry; the last one is also the current term.
pub(crate) fn test_node(log: &[u64]) -> TestNode {
    test_node_with_options(log, paper_options())
}

pub(crate) fn test_node_with_options(log: &[u64], options: Options) -> TestNode {
    let conf = ConfState::from_voters((1..=3).map(NodeId));
    start_node(disk_with_log(log, conf), options)
}

pub(crate) fn disk_with_log(log: &[u64], conf: ConfState) -> PersistentState {
    let mut disk = PersistentState::new(conf);
    disk.entries = entries(1, log).into_iter().collect();
    disk.hard_state.term = Term(log.last().copied().unwrap_or(0));
    disk
}

pub(crate) fn start_node(disk: PersistentState, options: Options) -> TestNode {
    let rng = Pcg32::new(7, 7);
    let node = Node::new(id(1), options, disk.clone(), rng).expect("valid");
    TestNode {
        node,
        disk,
        events: Vec::new(),
        applied: Vec::new(),
        reads: Vec::new(),
    }
}

/// Creates one entry for each of `terms`, starting at index `first`.
pub(crate) fn entries(first: u64, terms: &[u64]) -> Vec<Entry> {
    let entry = |(position, term): (usize, &u64)| Entry {
        term: Term(*term),
        index: Index(first + position as u64),
        payload: Payload::Command(Bytes::from(format!("x{term}"))),
    };
    terms.iter().enumerate().map(entry).collect()
}

/// Creates an AppendEntries request with one entry for each of `terms`. `prev` is the preceding entry's index and term.
pub(crate) fn append_request(prev: (u64, u64), terms: &[u64], commit: u64) -> Message {
    Message::AppendRequest {
        prev_index: Index(prev.0),
        prev_term: Term(prev.1),
        entries: Arc::from(entries(prev.0 + 1, terms)),
        commit: Index(commit),
    }
}

pub(crate) fn heartbeat(commit: u64) -> Message {
    Message::Heartbeat {
        commit: Index(commit),
        round: None,
        sent_at: 0,
    }
}

pub(crate) fn vote_request(index: u64, term: u64) -> Message {
    Message::VoteRequest {
        last_index: Index(index),
        last_term: Term(term),
        transfer: false,
    }
}

pub(crate) fn pre_vote_request(index: u64, term: u64) -> Message {
    Message::PreVoteRequest {
        last_index: Index(index),
        last_term: Term(term),
    }
}

pub(crate) fn vote_granted() -> Message {
    Message::VoteResponse {
        verdict: VoteVerdict::Granted,
    }
}

pub(crate) fn append_accepted(index: u64) -> Message {
    Message::AppendAccepted {
        match_index: Index(index),
    }
}

/// Creates a rejection of the request with previous index `prev`. `hint` is the follower's hint as (index, term).
pub(crate) fn append_rejected(prev: u64, hint: (u64, u64)) -> Message {
    Message::AppendRejected {
        prev_index: Index(prev),
        hint_index: Index(hint.0),
        hint_term: Term(hint.1),
    }
}

impl TestNode {
    /// Delivers a message and returns the messages that the node sends. Disk writes complete immediately.
    pub(crate) fn step_and_flush(
        &mut self,
        from: u64,
        term: u64,
        message: Message,
    ) -> Vec<Envelope> {
        self.step(from, Some(term), message);
        self.flush()
    }

    pub(crate) fn step(&mut self, from: u64, term: Option<u64>, message: Message) {
        self.node.step(Envelope {
            from: id(from),
            to: id(1),
            term: term.map(Term),
            message,
        });
    }

    /// Processes all pending output of the node, and returns the messages that it sent.
    pub(crate) fn flush(&mut self) -> Vec<Envelope> {
        let mut sent = Vec::new();
        while self.node.has_ready() {
            let ready = self.node.ready();
            sent.extend(ready.messages);
            self.events.extend(ready.events);
            self.reads.extend(ready.reads);
            if let Some(write) = ready.write {
                self.disk.apply_write(&write);
                sent.extend(write.after_sync);
                self.node.report_persisted(write.done);
            }
            if let Some(last) = ready.committed.last() {
                let index = last.index;
                self.applied.extend(ready.committed);
                self.node.report_applied(index);
            }
        }
        sent
    }

    /// Makes the node the leader of the next term, and returns the messages that it sent as leader.
    pub(crate) fn win_election(&mut self) -> Vec<Envelope> {
        self.node.campaign();
        self.flush();
        let term = self.node.term().0;
        let sent = self.step_and_flush(2, term, vote_granted());
        assert_eq!(self.node.role(), Role::Leader);
        sent
    }

    pub(crate) fn propose(&mut self, data: &'static str) -> Vec<Envelope> {
        let data = Bytes::from_static(data.as_bytes());
        self.node.propose(data).expect("the proposal is accepted");
        self.flush()
    }

    pub(crate) fn log_terms(&self) -> Vec<u64> {
        self.node.entries(..).map(|entry| entry.term.0).collect()
    }

    pub(crate) fn restart(&mut self) {
        let options = self.node.options().clone();
        *self = start_node(self.disk.clone(), options);
    }

    pub(crate) fn tick(&mut self, ticks: u64) -> Vec<Envelope> {
        self.node.tick(ticks);
        self.flush()
    }
}

/// Returns the messages addressed to member `number`.
pub(crate) fn messages_to(sent: &[Envelope], number: u64) -> Vec<Message> {
    let matching = sent.iter().filter(|e| e.to == id(number));
    matching.map(|e| e.message.clone()).collect()
}

/// Returns the only message in `sent`. Panics unless there is exactly one.
pub(crate) fn only_message(sent: &[Envelope]) -> Message {
    assert_eq!(sent.len(), 1, "{sent:?}");
    sent[0].message.clone()
}

pub(crate) fn is_append(message: &Message) -> bool {
    matches!(message, Message::AppendRequest { .. })
}

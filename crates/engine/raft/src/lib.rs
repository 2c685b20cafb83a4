//! An implementation of the Raft consensus algorithm: a replicated log that tolerates crashes, lost messages and slow
//! disks.
//!
//! # Raft in brief
//!
//! Each member of a cluster keeps a log of commands. If the logs match, and every member applies its log in order,
//! their state machines match too. To keep the logs consistent, the members elect a **leader**, which decides the order
//! of entries and replicates its log to the others. An entry of the leader's term is **committed** once a majority has
//! persisted it, and so are all entries before it. Every later leader has these entries, because any two majorities
//! overlap and no member votes for a candidate whose log is behind its own. Time is divided into **terms**, each with
//! at most one leader. A member that sees a higher term becomes a follower in that term.
//!
//! The crate also implements pipelining, log compaction, membership changes, and reads that need no log entry. It
//! follows Ongaro and Ousterhout's *In Search of an Understandable Consensus Algorithm* (the extended version), called
//! "the paper" here; Ongaro's dissertation *Consensus: Bridging Theory and Practice*; and, where those two leave a
//! choice, etcd's raft library.
//!
//! # Sans-IO
//!
//! A [`Node`] is one member, as a plain value. It owns no socket, file, clock or thread. The code that embeds it and
//! does its I/O is called the **driver**. The driver passes in messages, ticks and requests through methods, and
//! [`Node::ready`] returns the resulting work as a [`Ready`], whose documentation lists the driver's duties. A node is
//! deterministic: the same inputs and seed always produce the same outputs. A test can therefore simulate any network,
//! disk and schedule, and a UI can show each step.
//!
//! # The life of a write
//!
//! 1. A client submits a command to a member with [`Node::propose`]. A follower forwards it to the leader.
//! 2. The leader appends the command to its log. The next `Ready` contains both a write for the leader's disk and
//!    [`Message::AppendRequest`]s for the followers, so the disks work in parallel.
//! 3. A follower runs the consistency check, truncates any conflicting entries, and appends the new entry. It responds
//!    with [`Message::AppendAccepted`] once the write is durable.
//! 4. The leader counts replicas: its own when its write is durable ([`Node::report_persisted`]), and a follower's when
//!    the acknowledgement arrives. Once a majority has an entry from the leader's term, the entry is committed.
//! 5. The leader returns the entry in [`Ready::committed`], and the application applies it and responds to the client.
//!    The followers learn the new commit index from the next message, and apply the entry too.
//!
//! # The files, in reading order
//!
//! For the basic algorithm, read [`types`](self), [`message`], and in `node/` the files `step`, `election`, `follower`,
//! `leader` and `replication`. `docs/raft-paper.md` maps each rule of the paper to its function and test.
//!
//! | file | contents |
//! |---|---|
//! | [`types`](self) | IDs, terms, indexes, entries, persistent state |
//! | [`message`] | the messages between members |
//! | [`ready`] | a node's output: work for the driver, and events |
//! | [`rules`] | the safety argument: each rule, the property it protects, and the failure it prevents |
//! | [`quorum`] | majority and joint-majority arithmetic |
//! | [`progress`] | the leader's replication state for one follower |
//! | `log` | the in-memory log, with its persisted, commit and applied indexes |
//! | [`node`](Node) | the state of a member |
//! | `node/step.rs` | term checks and dispatch for incoming messages |
//! | `node/election.rs` | elections, voting, role changes (paper §5.2, §5.4.1) |
//! | `node/follower.rs` | receiving entries and snapshots (paper §5.3, §7) |
//! | `node/leader.rs` | proposals and commits (paper §5.3, §5.4.2) |
//! | `node/replication.rs` | sending entries to followers and handling their responses |
//! | `node/reads.rs` | ReadIndex and lease reads (dissertation §6.4) |
//! | `node/transfer.rs` | leadership transfer (dissertation §3.10) |
//! | [`membership`](ConfChange), `node/conf.rs` | learners, membership changes, joint consensus (paper §6) |
//! | `node/timer.rs`, `node/output.rs` | ticks and timers; building a `Ready` |
//! | [`options`](Options) | a node's settings |
//!
//! # Differences from the paper and from etcd
//!
//! - **A configuration takes effect when its entry is applied**, as in etcd. In the paper, it takes effect when the
//!   entry is appended. Only committed entries are applied, so a configuration never has to be rolled back;
//!   `node/conf.rs` explains the trade-off.
//! - **Votes are requested only after the candidate's own vote is durable**, as in the paper and in etcd's server.
//!   (etcd's library with asynchronous storage writes sends the requests immediately. A candidate that then crashes may
//!   campaign again in the same term with a shorter log, and count votes that were granted for the longer one.)
//! - **A new member receives a snapshot first**, even if the log was never compacted, because it needs the cluster's
//!   initial configuration, which is not in the log.
//! - **A change to the commit index alone causes no disk write.** The next write includes it; a member that restarts
//!   before then learns it again. Only the commit of a membership change is persisted immediately.
//! - **A voter can send its commit index to a candidate** ([`Message::Committed`]), so that the candidate stops
//!   counting removed members. In etcd only a leader sends the commit index. If that leader removes itself and stops
//!   before the others learn of the commit, a cluster of two, or of four with one member down, never elects a leader
//!   again: see `node/conf.rs`.
//! - **Membership changes wait until an entry from the leader's term is committed.** etcd only requires that the leader
//!   has applied every entry that may be an earlier change.
//! - **A leader lease starts at the send time of a heartbeat that a quorum acknowledged**, and is shortened to allow
//!   for clock drift; etcd relies on CheckQuorum alone. With lease-based reads, a restarted voter waits one election
//!   timeout before it votes, so that any lease has expired. A leadership transfer ends the lease for the rest of the
//!   term.
//! - **Timers keep running while a process is paused**, and fire when it resumes. etcd's timers continue where they
//!   stopped: see `node/timer.rs`.
//! - **A candidate with a stale term gets a response**, as in the paper, so that it learns the current term.
//!
//! # Limits
//!
//! Chunked snapshots (one message carries the whole snapshot), witnesses, flexible quorums and authentication are not
//! implemented. A node does not panic on malformed messages, but Raft does not tolerate Byzantine faults.
//!
//! # Example: three members in memory
//!
//! ```
//! use bytes::Bytes;
//! use quorum_raft::*;
//! use rand_pcg::Pcg32;
//!
//! /// A member: the node, its disk, and the commands that its state machine has applied.
//! struct Member {
//!     node: Node,
//!     disk: PersistentState,
//!     applied: Vec<Bytes>,
//! }
//!
//! /// Processes the node's pending output and returns the messages to send.
//! fn drive(member: &mut Member) -> Vec<Envelope> {
//!     let mut messages = Vec::new();
//!     while member.node.has_ready() {
//!         let ready = member.node.ready();
//!         messages.extend(ready.messages);
//!         if let Some(write) = ready.write {
//!             // An in-memory write is durable immediately, so its messages can be sent now.
//!             member.disk.apply_write(&write);
//!             messages.extend(write.after_sync);
//!             member.node.report_persisted(write.done);
//!         }
//!         for entry in ready.committed {
//!             if let Payload::Command(command) = entry.payload {
//!                 member.applied.push(command);
//!             }
//!             member.node.report_applied(entry.index);
//!         }
//!     }
//!     messages
//! }
//!
//! /// Drives all members and delivers their messages until none are left.
//! fn settle(members: &mut [Member]) {
//!     loop {
//!         let messages: Vec<Envelope> = members.iter_mut().flat_map(drive).collect();
//!         if messages.is_empty() {
//!             return;
//!         }
//!         for envelope in messages {
//!             let position = envelope.to.0 as usize - 1;
//!             members[position].node.step(envelope);
//!         }
//!     }
//! }
//!
//! let conf = ConfState::from_voters((1..=3).map(NodeId));
//! let mut members = Vec::new();
//! for id in 1..=3 {
//!     let disk = PersistentState::new(conf.clone());
//!     let rng = Pcg32::new(id, 0);
//!     let node = Node::new(NodeId(id), Options::default(), disk.clone(), rng)?;
//!     members.push(Member { node, disk, applied: Vec::new() });
//! }
//!
//! // Advance only the first member's clock, so that it times out and wins the election.
//! let ticks = members[0].node.ticks_until_timer().expect("a voter has an election timer");
//! members[0].node.tick(ticks);
//! settle(&mut members);
//! assert_eq!(members[0].node.role(), Role::Leader);
//!
//! // Propose a command at a follower, which forwards it to the leader.
//! members[2].node.propose(Bytes::from("x = 1")).expect("the leader is known");
//! settle(&mut members);
//! assert!(members.iter().all(|member| member.applied == ["x = 1"]));
//! # Ok::<(), OptionsError>(())
//! ```

#![warn(missing_docs)]

pub mod message;
pub mod progress;
pub mod quorum;
pub mod ready;
pub mod rules;

mod log;
mod membership;
mod node;
mod options;
mod snapshot_data;
mod types;

pub use membership::*;
pub use message::*;
pub use node::*;
pub use options::*;
pub use progress::*;
pub use ready::*;
pub use snapshot_data::{SnapshotData, SnapshotSource};
pub use types::*;

//! Observations: statements about members, messages and clients, such as "infra1 is the leader of term 2". The safety
//! checks report a violation as two observations that contradict each other.

use super::client::OperationId;
use super::localized_enums::{impl_to_phrase_value, localized_enums, phrase};
use bytes::Bytes;
use quorum_base::{Localize, Phrase};
use quorum_kv::Revision;
use quorum_raft::{ConfState, Index, NodeId, Term};
use quorum_sim::FlightId;
use serde::Serialize;

impl_to_phrase_value! {
    Counter | Box<Observation>: it => it.phrase();
}

localized_enums! {
    /// A statement about a member, a message or a client, used as evidence in a [`Violation`](crate::Violation).
    ///
    /// It is displayed as a clause, such as "infra1 is the leader of term 2", so that a violation's message can join
    /// two contradicting observations into one sentence.
    ///
    /// Later versions may add variants, so match it with a `_` arm.
    #[derive(Clone, PartialEq, Eq, Debug, Serialize)]
    pub enum Observation {
        /// A member is the leader of a term.
        #[doc(alias = "IsLeader")]
        Leads {
            /// The member that was observed to be the leader.
            member: NodeId,
            /// The term in which the member is the leader.
            term: Term,
        } => phrase!("claim.leads",
            "{member} is the leader of term {term}", member, term);
        /// A member voted for a candidate in a term.
        Voted {
            /// The member that granted its vote.
            member: NodeId,
            /// The candidate that received the vote.
            candidate: NodeId,
            /// The term of the election.
            term: Term,
        } => phrase!("claim.voted",
            "{member} votes for {candidate} in term {term}", member, candidate, term);
        /// A member's log contains an entry.
        #[doc(alias = "HasEntry")]
        Holds {
            /// The member whose log contains the entry.
            member: NodeId,
            /// The index of the entry found in the member's log.
            index: Index,
            /// The term of the entry found in the member's log.
            term: Term,
            /// The term of the entry at `index - 1` in the member's log.
            prev_term: Term,
            /// A hash of the payload of the log entry at `index`.
            digest: u64,
        } => phrase!("claim.holds",
            "{member} has entry {index} from term {term} (hash {digest}), preceded by an entry from term {before}",
            member, index, term, digest = short_digest(*digest), before = prev_term);
        /// A leader's log is missing an entry that it must contain: one that is committed, or that the leader had
        /// earlier.
        #[doc(alias = "MissingEntry")]
        Lacks {
            /// The leader whose log is missing an entry that is committed, or that the leader had earlier.
            member: NodeId,
            /// The leader's current term. It can differ from the term of the entry that the leader's log is missing.
            term: Term,
            /// The index of the entry that is missing from the leader's log.
            index: Index,
            /// The term of the entry that the leader has at `index` instead of the expected entry. `None` if it has no
            /// entry there.
            #[doc(alias = "actual_term")]
            instead: Option<Term>,
        } => match instead {
            None => phrase!("claim.lacks",
                "{member} is in term {term} and has no entry at index {index}", member, term, index),
            Some(other) => phrase!("claim.lacks-instead",
                "{member} is in term {term} and has an entry from term {other} at index {index}", member, term, other, index),
        };
        /// A member considers an entry committed.
        Committed {
            /// The member that considers the entry at `index` committed.
            member: NodeId,
            /// The member's own term when it learned that the entry at `index` is committed.
            term: Term,
            /// The index of the log entry that the member considers committed.
            index: Index,
            /// The term of the log entry that the member considers committed.
            entry_term: Term,
        } => phrase!("claim.committed",
            "{member} is in term {term} and considers entry {index} (from term {of}) committed",
            member, term, index, of = entry_term);
        /// A member has applied all log entries up to an index.
        Applied {
            /// The member that has applied its log up to `index`.
            member: NodeId,
            /// The log index of the last applied entry.
            index: Index,
            /// A hash of the applied log prefix: all entries up to and including `index`.
            #[doc(alias = "prefix_hash")]
            prefix: u64,
            /// The revision of the member's key-value store after it applied the log up to `index`.
            revision: Revision,
        } => phrase!("claim.applied",
            "{member} has applied entries up to {index} (hash {digest}) and is at revision {revision}",
            member, index, digest = short_digest(*prefix), revision);
        /// A member has taken or received a snapshot.
        Snapshotted {
            /// The member that took or received a snapshot.
            member: NodeId,
            /// The index of the last log entry that the snapshot covers.
            index: Index,
            /// The term of the last log entry that the snapshot covers.
            term: Term,
            /// A hash of the snapshot's data and cluster configuration.
            digest: u64,
        } => phrase!("claim.snapshotted",
            "{member} has a snapshot up to entry {index} from term {term} (hash {digest})",
            member, index, term, digest = short_digest(*digest));
        /// An entry is persisted only on the listed members, which are not a quorum.
        DurableOn {
            /// The index of the log entry that is persisted on fewer members than a quorum.
            index: Index,
            /// The members that have persisted the entry at `index`. They are not a quorum.
            members: Vec<NodeId>,
            /// The cluster configuration that defines the quorum. The members that have persisted the entry are not a
            /// quorum of it.
            conf: ConfState,
        } => phrase!("claim.durable-on",
            "entry {index} is persisted on {members}, which is not a quorum of {conf}", index, members, conf);
        /// One of a member's monotonic counters stands at a given value. For example, its term is 2 or its commit index
        /// is 7.
        #[doc(alias = "CounterValue")]
        Stands {
            /// The member whose term, commit index or other [`Counter`] was observed.
            member: NodeId,
            /// The part of the member's Raft state that was observed, such as its term or commit index.
            counter: Counter,
            /// The observed value of `counter`: a term or a log index.
            value: u64,
        } => phrase!("claim.stands",
            "{member}'s {counter} is {n}", member, counter, n = value);
        /// A leader believes that a follower has persisted all entries up to an index (the paper's `matchIndex`).
        #[doc(alias = "MatchIndex")]
        Matches {
            /// The leader that tracks the follower's progress.
            leader: NodeId,
            /// The term in which `leader` recorded the follower's match index.
            term: Term,
            /// The follower. According to the leader, this follower has persisted all entries up to `index`.
            member: NodeId,
            /// The leader's match index for the follower.
            index: Index,
        } => phrase!("claim.matches",
            "{leader}, leader of term {term}, believes {member} has persisted entries up to {index}",
            leader, term, member, index);
        /// A member's disk is missing a log entry, although the member has applied the entry or a leader counts it as
        /// replicated there.
        NotDurable {
            /// The member whose disk is missing a log entry that it should have persisted.
            member: NodeId,
            /// The index of the log entry that is missing from the member's disk.
            index: Index,
            /// The term of the entry that the member's disk has at `index` instead of the expected entry. `None` if it
            /// has no entry there.
            #[doc(alias = "actual_term")]
            instead: Option<Term>,
        } => match instead {
            None => phrase!("claim.not-durable",
                "{member}'s disk has no entry at index {index}", member, index),
            Some(other) => phrase!("claim.not-durable-instead",
                "{member}'s disk has an entry from term {other} at index {index}", member, other, index),
        };
        /// A member uses the given cluster configuration to determine quorums.
        #[doc(alias = "ActiveConfig")]
        InForce {
            /// The member that uses the cluster configuration `conf` to determine quorums.
            member: NodeId,
            /// The member's active cluster configuration.
            conf: ConfState,
        } => phrase!("claim.in-force",
            "{member} needs a majority of {conf}", member, conf);
        /// A message arrived at its receiver.
        Arrived {
            /// The id of the network message that arrived.
            flight: FlightId,
        } => phrase!("claim.arrived",
            "message {n} arrives", n = flight.0);
        /// A message is not in flight: it was never sent, or was already delivered or lost.
        #[doc(alias = "NotInFlight")]
        NotUnderWay {
            /// The id of the network message that was never sent, or is no longer in flight.
            flight: FlightId,
        } => phrase!("claim.not-under-way",
            "message {n} was never sent or is no longer in flight", n = flight.0);
        /// A message changed in transit: it arrived with a different sender, receiver or content than it was sent with.
        #[doc(alias = "SentDifferently")]
        SentOtherwise {
            /// The id of the network message that changed in transit.
            flight: FlightId,
        } => phrase!("claim.sent-otherwise",
            "message {n} was sent with different contents", n = flight.0);
        /// A client received a response with the given store revision.
        #[doc(alias = "ObservedRevision")]
        Saw {
            /// The client operation whose response carried `revision`.
            operation: OperationId,
            /// The store revision that the client saw in the response to `operation`.
            revision: Revision,
        } => phrase!("claim.saw",
            "operation {n} returns revision {revision}", n = operation.0, revision);
        /// The clients' operations were linearizable up to a point. A linearizability violation pairs this with an
        /// [`Observation::Contradict`], which lists the operations that can't be linearized.
        #[doc(alias = "Linearizable")]
        Ordered {
            /// The last few operations of the longest linearization (valid sequential order) that the checker found.
            /// Empty if no operation could be linearized.
            operations: Vec<OperationId>,
        } => phrase!("claim.ordered",
            "the earlier responses are consistent with each other");
        /// The responses to these operations are not linearizable: no order of the operations explains all of them.
        #[doc(alias = "NotLinearizable")]
        Contradict {
            /// The client operations that can't be linearized together, in the order in which they completed.
            operations: Vec<OperationId>,
        } => phrase!("claim.contradict",
            "the response to operation {n} contradicts the earlier responses, no matter how the operations are ordered",
            n = operations.last().map_or(0, |operation| operation.0));
        /// The true state of a key at a store revision. A violation pairs this with an [`Observation::Read`] that
        /// returned a different state.
        #[doc(alias = "KeyState")]
        Stood {
            /// The store revision at which the key was in this state.
            revision: u64,
            /// The key for which a client's read returned the wrong state.
            key: Bytes,
            /// The key's fingerprint: the revision that last modified it and a hash of its value. `None` if the key
            /// didn't exist at `revision`.
            #[doc(alias = "digest")]
            print: Option<(u64, u64)>,
        } => describe_key_state(revision, key, *print);
        /// A key's state at a store revision, according to the response to a client's read.
        Read {
            /// The client operation that read the key.
            operation: OperationId,
            /// The store revision at which the client's read was served.
            revision: u64,
            /// The key that was read.
            key: Bytes,
            /// The key's fingerprint in the response to a read: the revision that last modified it and a hash of its
            /// value. `None` if the response didn't contain the key.
            #[doc(alias = "digest")]
            print: Option<(u64, u64)>,
        } => phrase!("claim.told-that",
            "operation {n} reports that {claim}", n = operation.0, claim = describe_key_state(revision, key, *print));
        /// The watched keys that actually changed at a store revision. A violation pairs this with an
        /// [`Observation::Told`], in which the watch reported different keys.
        Changed {
            /// The store revision that changed `keys`.
            revision: u64,
            /// The keys in a watch's range that `revision` changed. Empty if it changed none of them.
            keys: Vec<Bytes>,
        } => match &keys[..] {
            [] => phrase!("claim.changed-none",
                "revision {revision} does not change any watched key", revision),
            keys => phrase!("claim.changed",
                "revision {revision} changes the keys {keys}", revision, keys = format_keys(keys)),
        };
        /// A client's watch has received all events before a given revision.
        #[doc(alias = "WatchProgress")]
        Knows {
            /// The operation that opened the watch.
            operation: OperationId,
            /// The next revision that the watch expects. It has received the events of all revisions before this one.
            #[doc(alias = "next_revision")]
            before: u64,
        } => phrase!("claim.knows",
            "the watch (operation {n}) received all events before revision {revision}",
            n = operation.0, revision = before);
        /// A watch told its client which keys a revision changed, or that nothing changed up to that revision.
        #[doc(alias = "WatchReported")]
        Told {
            /// The operation that opened the watch.
            operation: OperationId,
            /// The revision at which `keys` changed, according to the watch. If `keys` is empty, the watch reported
            /// that nothing changed up to this revision.
            revision: u64,
            /// The keys that a watch reported as changed at `revision`. Empty if it reported no events up to
            /// `revision`.
            keys: Vec<Bytes>,
        } => match &keys[..] {
            [] => phrase!("claim.told-none",
                "the watch (operation {n}) reports no events up to revision {revision}", n = operation.0, revision),
            keys => phrase!("claim.told",
                "the watch (operation {n}) reports that revision {revision} changes the keys {keys}",
                n = operation.0, revision, keys = format_keys(keys)),
        };
        /// A wrapper for an observation made after a disaster recovery, such as restoring a backup. A recovery can
        /// discard committed writes, which may explain the violation.
        #[doc(alias = "AfterRecovery")]
        AfterLoss {
            /// The disaster recovery procedure that an operator used, which may have lost committed writes.
            #[doc(alias = "recovery_method")]
            loss: RecoveryMethod,
            /// The wrapped observation, which was made after an operator's disaster recovery.
            #[doc(alias = "observation")]
            claim: Box<Observation>,
        } => match loss {
            RecoveryMethod::Restored => phrase!("claim.after-restore",
                "{claim} (an operator has restored a snapshot; as in real etcd, this discards all writes made after the snapshot)",
                claim),
            RecoveryMethod::Forced => phrase!("claim.after-force",
                "{claim} (an operator has used --force-new-cluster; as in real etcd, this discards writes that only the other members had)",
                claim),
        };
    }

    /// A value in a member's Raft state that must never decrease.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
    pub enum Counter {
        /// The current term of a running member.
        Term => phrase!("counter.term", "term");
        /// The term persisted on the member's disk.
        #[doc(alias = "PersistedTerm")]
        StoredTerm => phrase!("counter.stored-term", "persisted term");
        /// The commit index of a running member.
        Commit => phrase!("counter.commit", "commit index");
        /// The applied index of a running member.
        Applied => phrase!("counter.applied", "applied index");
        /// The last log index covered by the snapshot on the member's disk.
        #[doc(alias = "PersistedSnapshot")]
        StoredSnapshot => phrase!("counter.snapshot", "persisted snapshot index");
        /// A leader's match index for the given follower: the last index at which their logs are known to match.
        Match(member: NodeId) => phrase!("counter.match", "match index for {member}", member);
    }
}

/// A disaster recovery procedure that starts a new cluster, and may lose the old cluster's latest writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum RecoveryMethod {
    /// The cluster was restored from a snapshot backup with `snapshot restore`.
    Restored,
    /// A surviving member was restarted with `--force-new-cluster`.
    Forced,
}

/// Describes the state of a key at a revision. `version` holds the revision that last modified the key and a hash of
/// its value, or is `None` if the key doesn't exist.
fn describe_key_state(revision: &u64, key: &Bytes, version: Option<(u64, u64)>) -> Phrase {
    let key = key.escape_ascii();
    match version {
        Some((modified, value)) => phrase!(
            "claim.stood",
            "at revision {revision}, key {key} has a value (hash {digest}) that was written at revision {modified}",
            revision,
            key = key,
            digest = short_digest(value),
            modified = modified
        ),
        None => phrase!(
            "claim.stood-none",
            "at revision {revision}, key {key} does not exist",
            revision,
            key = key
        ),
    }
}

/// Formats the upper 32 bits of a hash as hex, which is enough for a reader to tell two hashes apart.
fn short_digest(digest: u64) -> String {
    format!("{:08x}", digest >> 32)
}

fn format_keys(keys: &[Bytes]) -> String {
    let keys = keys.iter().map(|key| key.escape_ascii().to_string());
    keys.collect::<Vec<_>>().join(", ")
}

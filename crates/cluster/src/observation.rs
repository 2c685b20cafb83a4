//! Claims: observations about members, messages and clients. Two that contradict each other make a
//! violation.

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
    /// An observation about a member, a message or a client. It says half a sentence, since a violation joins two claims.
    ///
    /// Later versions may add variants, so match it with a `_` arm.
    #[derive(Clone, PartialEq, Eq, Debug, Serialize)]
    pub enum Observation {
        /// A member leads a term.
        Leads { member: NodeId, term: Term } => phrase!("claim.leads",
            "{member} is the leader of term {term}", member, term);
        /// A member has granted its vote.
        Voted { member: NodeId, candidate: NodeId, term: Term } => phrase!("claim.voted",
            "{member} votes for {candidate} in term {term}", member, candidate, term);
        /// A member's log holds an entry, after one of the term `prev_term`.
        Holds { member: NodeId, index: Index, term: Term, prev_term: Term, digest: u64 } => phrase!("claim.holds",
            "{member} has entry {index} from term {term} (hash {digest}), preceded by an entry from term {before}",
            member, index, term, digest = short_digest(*digest), before = prev_term);
        /// A member that is in this term lacks an entry that its log should hold. There may be one of another term instead.
        Lacks { member: NodeId, term: Term, index: Index, instead: Option<Term> } => match instead {
            None => phrase!("claim.lacks",
                "{member} is in term {term} and has no entry at index {index}", member, term, index),
            Some(other) => phrase!("claim.lacks-instead",
                "{member} is in term {term} and has an entry from term {other} at index {index}", member, term, other, index),
        };
        /// A member that was in this term considers an entry committed.
        Committed { member: NodeId, term: Term, index: Index, entry_term: Term } => phrase!("claim.committed",
            "{member} is in term {term} and considers entry {index} (from term {of}) committed",
            member, term, index, of = entry_term);
        /// A member has applied an entry. `prefix` is the fingerprint of all entries up to this one, and `revision` that of
        /// the store afterwards.
        Applied { member: NodeId, index: Index, prefix: u64, revision: Revision } => phrase!("claim.applied",
            "{member} has applied entries up to {index} (hash {digest}) and is at revision {revision}",
            member, index, digest = short_digest(*prefix), revision);
        /// A member has taken or received a snapshot.
        Snapshotted { member: NodeId, index: Index, term: Term, digest: u64 } => phrase!("claim.snapshotted",
            "{member} has a snapshot up to entry {index} from term {term} (hash {digest})",
            member, index, term, digest = short_digest(*digest));
        /// Only these members have an entry on their disks.
        DurableOn { index: Index, members: Vec<NodeId>, conf: ConfState } => phrase!("claim.durable-on",
            "entry {index} is persisted on {members}, which is not a quorum of {conf}", index, members, conf);
        /// A number of a member that must never decrease has this value.
        Stands { member: NodeId, counter: Counter, value: u64 } => phrase!("claim.stands",
            "{member}'s {counter} is {n}", member, counter, n = value);
        /// A leader believes that a member has stored all entries up to an index.
        Matches { leader: NodeId, term: Term, member: NodeId, index: Index } => phrase!("claim.matches",
            "{leader}, leader of term {term}, believes {member} has persisted entries up to {index}",
            leader, term, member, index);
        /// A member's disk does not hold an entry. There may be one of another term instead.
        NotDurable { member: NodeId, index: Index, instead: Option<Term> } => match instead {
            None => phrase!("claim.not-durable",
                "{member}'s disk has no entry at index {index}", member, index),
            Some(other) => phrase!("claim.not-durable-instead",
                "{member}'s disk has an entry from term {other} at index {index}", member, other, index),
        };
        /// A configuration is in force at a member.
        InForce { member: NodeId, conf: ConfState } => phrase!("claim.in-force",
            "{member} needs a majority of {conf}", member, conf);
        /// A message arrived.
        Arrived { flight: FlightId } => phrase!("claim.arrived",
            "message {n} arrives", n = flight.0);
        /// No message with this id is on its way: it was never sent, or it has arrived or got lost
        /// already.
        NotUnderWay { flight: FlightId } => phrase!("claim.not-under-way",
            "message {n} was never sent or is no longer in flight", n = flight.0);
        /// The message with this id was sent with another sender, receiver or content.
        SentOtherwise { flight: FlightId } => phrase!("claim.sent-otherwise",
            "message {n} was sent with different contents", n = flight.0);
        /// A client got an answer that shows this revision of the store.
        Saw { operation: OperationId, revision: Revision } => phrase!("claim.saw",
            "operation {n} returns revision {revision}", n = operation.0, revision);
        /// The answers to these operations fit into one order of events: the end of the longest one
        /// that was found. There are none if the first one fits nowhere.
        Ordered { operations: Vec<OperationId> } => phrase!("claim.ordered",
            "the earlier responses are consistent with each other");
        /// No order of events explains the answers to all these operations, which are in the order in
        /// which they returned.
        Contradict { operations: Vec<OperationId> } => phrase!("claim.contradict",
            "the response to operation {n} contradicts the earlier responses, no matter how the operations are ordered",
            n = operations.last().map_or(0, |operation| operation.0));
        /// The state of a key when a revision was the newest: the revision that changed the key last, and the
        /// fingerprint of its value; `None` if the key did not exist.
        Stood { revision: u64, key: Bytes, print: Option<(u64, u64)> } => describe_key_state(revision, key, *print);
        /// An answer shows this state of a key, which is given as in [`Observation::Stood`].
        Read { operation: OperationId, revision: u64, key: Bytes, print: Option<(u64, u64)> } => phrase!("claim.told-that",
            "operation {n} reports that {claim}", n = operation.0, claim = describe_key_state(revision, key, *print));
        /// A revision changed these keys, among those that are watched.
        Changed { revision: u64, keys: Vec<Bytes> } => match &keys[..] {
            [] => phrase!("claim.changed-none",
                "revision {revision} does not change any watched key", revision),
            keys => phrase!("claim.changed",
                "revision {revision} changes the keys {keys}", revision, keys = format_keys(keys)),
        };
        /// A watch has been told everything before a revision. The operation is the one that began the watch.
        Knows { operation: OperationId, before: u64 } => phrase!("claim.knows",
            "the watch (operation {n}) received all events before revision {revision}",
            n = operation.0, revision = before);
        /// A watch is told that a revision changed these keys; or, if there are none, that nothing happened up to that
        /// revision.
        Told { operation: OperationId, revision: u64, keys: Vec<Bytes> } => match &keys[..] {
            [] => phrase!("claim.told-none",
                "the watch (operation {n}) reports no events up to revision {revision}", n = operation.0, revision),
            keys => phrase!("claim.told",
                "the watch (operation {n}) reports that revision {revision} changes the keys {keys}",
                n = operation.0, revision, keys = format_keys(keys)),
        };
        /// A claim after an operator has given up what the cluster had agreed on.
        AfterLoss { loss: RecoveryMethod, claim: Box<Observation> } => match loss {
            RecoveryMethod::Restored => phrase!("claim.after-restore",
                "{claim} (an operator has restored a snapshot; as in real etcd, this discards all writes made after the snapshot)",
                claim),
            RecoveryMethod::Forced => phrase!("claim.after-force",
                "{claim} (an operator has used --force-new-cluster; as in real etcd, this discards writes that only the other members had)",
                claim),
        };
    }

    /// A number that must never decrease.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
    pub enum Counter {
        /// The term of a running process.
        Term => phrase!("counter.term", "term");
        /// The term on the disk.
        StoredTerm => phrase!("counter.stored-term", "persisted term");
        /// The commit index of a running process.
        Commit => phrase!("counter.commit", "commit index");
        /// The applied index of a running process.
        Applied => phrase!("counter.applied", "applied index");
        /// The index of the snapshot on the disk.
        StoredSnapshot => phrase!("counter.snapshot", "persisted snapshot index");
        /// The index up to which a leader believes this member's log to agree with its own.
        Match(member: NodeId) => phrase!("counter.match", "match index for {member}", member);
    }
}

/// How an operator begins a cluster anew, without the latest writes of the old one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum RecoveryMethod {
    /// `snapshot restore`
    Restored,
    /// `--force-new-cluster`
    Forced,
}

/// The state of a key at a revision, as in [`Observation::Stood`].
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

/// The first half of a fingerprint, which is enough to tell two apart.
fn short_digest(digest: u64) -> String {
    format!("{:08x}", digest >> 32)
}

fn format_keys(keys: &[Bytes]) -> String {
    let keys = keys.iter().map(|key| key.escape_ascii().to_string());
    keys.collect::<Vec<_>>().join(", ")
}

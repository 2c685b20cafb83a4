//! Reads Show One Revision: every read, even a serializable or historical one, returns the keys as of one committed
//! revision.
//!
//! According to etcd's API guarantees, a serializable read is served by one member alone and may be stale "with respect
//! to the quorum". Even so, it must follow two rules:
//!
//! 1. The response matches the store at one committed revision: the requested one, or else the one in the response
//!    header.
//! 2. Successive reads from a running member never see an older state, because its store's revision never decreases.
//!    After a restart, the member may return an older state than before.
//!
//! The `linearizability` module checks that linearizable reads are recent enough, but it can't always check their
//! contents. It sees only client responses, so it can't tell when a leased key expired or which keys a sorted or
//! filtered read should omit. This module therefore also checks rule 1 for the linearizable reads that a lease, a sort
//! order or a filter may affect.

use super::key_history::{KeyHistory, RecordDigest};
use super::linearizability::{is_sorted_by_key, is_unfiltered_range};
use super::read_freshness::ObservedRevision;
use super::report::Report;
use super::spec::Span;
use bytes::Bytes;
use quorum_cluster::{Observation, OperationId, Property};
use quorum_kv::{KeyValue, RangeRequest, RangeResponse, Revision};
use quorum_raft::NodeId;
use quorum_sim::SmallMap;

/// Checks that each read returns the keys as of one revision, and that a member's serializable reads never return an
/// older revision than before, unless it restarts.
#[derive(Clone, Debug, Default)]
pub(super) struct ReadAtomicityChecker {
    member_processes: SmallMap<NodeId, MemberProcess>,
    pending_reads: Vec<PendingRead>,
}

/// A member's current process, which a restart replaces. The revisions that one process returns for serializable reads
/// must never decrease.
#[derive(Clone, Copy, Debug, Default)]
struct MemberProcess {
    /// The number of times the member has started, which identifies the current process.
    starts: u64,
    /// The highest revision that this process has returned for a serializable read.
    highest_served_revision: Option<ObservedRevision>,
}

/// A read that is waiting for its response.
#[derive(Clone, Debug)]
struct PendingRead {
    operation: OperationId,
    request: RangeRequest,
    /// The lowest revision that a serializable read may return, or `None` for other reads.
    monotonic_read_bound: Option<MonotonicReadBound>,
}

/// A lower bound on the revision of a serializable read. It applies only if the member doesn't restart during the read.
#[derive(Clone, Copy, Debug)]
struct MonotonicReadBound {
    member: NodeId,
    /// The number of times `member` had started when the read was invoked. A higher count at the time of the response
    /// means that the member has restarted.
    starts: u64,
    /// The lowest revision that this read may return: the highest one that the member had already returned for a
    /// serializable read. `None` if the member had served no such read since it last started.
    min_revision: Option<ObservedRevision>,
}

impl ReadAtomicityChecker {
    /// Records that `member` has started, which allows its serializable reads to return older revisions than before.
    pub(crate) fn on_member_started(&mut self, member: NodeId) {
        let process = self
            .member_processes
            .get_or_insert(member, MemberProcess::default());
        process.starts += 1;
        process.highest_served_revision = None;
    }

    /// Remembers a read so that `on_return` can check its response, unless the linearizability checker covers it fully.
    ///
    /// That checker covers linearizable reads of the current revision that use no filter or custom sort order. It can't
    /// see lease expiries, so it covers no read fully once any key has had a lease.
    pub(crate) fn on_invoke(
        &mut self,
        history: &KeyHistory,
        operation: OperationId,
        member: NodeId,
        range: &RangeRequest,
    ) {
        let checked_by_search =
            !range.serializable && range.revision <= 0 && is_unfiltered_range(range);
        if checked_by_search && !history.ever_had_leased_keys {
            return;
        }
        let bound = range.serializable.then(|| {
            let process = self
                .member_processes
                .get_or_insert(member, MemberProcess::default());
            MonotonicReadBound {
                member,
                starts: process.starts,
                min_revision: process.highest_served_revision,
            }
        });
        self.pending_reads.push(PendingRead {
            operation,
            request: range.clone(),
            monotonic_read_bound: bound,
        });
    }

    /// Checks that the response to a read matches `history`. For a serializable read, also checks that the revision is
    /// no older than those of the member's earlier serializable reads. Ignores reads that `on_invoke` skipped.
    ///
    /// `result` holds the header revision and the response, or is `None` if the read failed.
    pub(crate) fn on_return(
        &mut self,
        report: &mut Report,
        history: &KeyHistory,
        operation: OperationId,
        result: Option<(Revision, &RangeResponse)>,
    ) {
        let pending = |pending: &PendingRead| pending.operation == operation;
        let Some(position) = self.pending_reads.iter().position(pending) else {
            return;
        };
        let pending = self.pending_reads.swap_remove(position);
        let Some((revision, response)) = result else {
            return;
        };
        if !history.is_incomplete {
            check_against_history(report, history, &pending, revision, response);
        }
        let Some(bound) = pending.monotonic_read_bound else {
            return;
        };
        if let Some(process) = self.member_processes.get_mut(&bound.member)
            && process.starts == bound.starts
        {
            let observed = ObservedRevision {
                operation,
                revision,
                observed_at: report.now(),
            };
            observed.check_not_stale(
                report,
                Property::OneRevision,
                bound.min_revision,
                &mut process.highest_served_revision,
            );
        }
    }
}

/// Checks that a read's response matches `history` at the requested revision, or at `header_revision` if none was
/// requested.
fn check_against_history(
    report: &mut Report,
    history: &KeyHistory,
    pending: &PendingRead,
    header_revision: Revision,
    response: &RangeResponse,
) {
    let range = &pending.request;
    let read_revision = match u64::try_from(range.revision) {
        Ok(requested) if requested > 0 => requested,
        _ => header_revision.0,
    };
    let span = Span::range(&range.key, &range.range_end);
    let expected = history.range_at_revision(&span, read_revision);
    let mismatch = if header_revision.0 > history.current_revision {
        // The response claims a revision that doesn't exist yet.
        Some(Bytes::new())
    } else {
        first_mismatched_key(range, &expected, response)
    };
    report.check(Property::OneRevision, mismatch.is_none(), || {
        let key = mismatch.unwrap_or_default();
        let actual_state = expected.iter().find(|(other, _)| *other == key);
        let read = response.kvs.iter().find(|kv| kv.key == key);
        let observed_at = history
            .changes_at(read_revision)
            .map(|changes| changes.observed_at);
        let actual_state = Observation::Stood {
            revision: read_revision,
            key: key.clone(),
            print: actual_state.map(|(_, digest)| (digest.mod_revision, digest.value_hash)),
        };
        let read = Observation::Read {
            operation: pending.operation,
            revision: read_revision,
            key,
            print: read
                .map(RecordDigest::from_key_value)
                .map(|digest| (digest.mod_revision, digest.value_hash)),
        };
        (
            observed_at.unwrap_or_default().to_evidence(actual_state),
            read,
        )
    });
}

/// Compares a range response with the `expected` records, honouring the request's filters and limit. Returns `None` if
/// the response is correct, or else a key to show in the violation.
fn first_mismatched_key(
    range: &RangeRequest,
    expected: &[(Bytes, RecordDigest)],
    response: &RangeResponse,
) -> Option<Bytes> {
    let within = |low: i64, high: i64, number: u64| {
        let number = i64::try_from(number).unwrap_or(i64::MAX);
        (low == 0 || number >= low) && (high == 0 || number <= high)
    };
    let matching = expected.iter().filter(|(_, digest)| {
        let (modified, created) = (digest.mod_revision, digest.create_revision);
        within(range.min_mod_revision, range.max_mod_revision, modified)
            && within(
                range.min_create_revision,
                range.max_create_revision,
                created,
            )
    });
    let matching: Vec<&(Bytes, RecordDigest)> = matching.collect();
    let limit = match range.limit {
        _ if range.count_only => 0,
        ..=0 => usize::MAX,
        limit => usize::try_from(limit).unwrap_or(usize::MAX),
    };
    let count = matching.len().min(limit);
    for kv in &response.kvs {
        let same = |(key, digest): &&&(Bytes, RecordDigest)| {
            let returned = RecordDigest::from_key_value(kv);
            let value_omitted = range.keys_only && kv.value.is_empty();
            let value = if value_omitted {
                digest.value_hash
            } else {
                returned.value_hash
            };
            *key == kv.key
                && *digest
                    == RecordDigest {
                        value_hash: value,
                        ..returned
                    }
        };
        if matching.iter().find(same).is_none() {
            return Some(kv.key.clone());
        }
    }
    let is_returned = |key: &Bytes| response.kvs.iter().any(|kv| kv.key == *key);
    let left_out = || {
        matching
            .iter()
            .map(|(key, _)| key)
            .find(|key| !is_returned(key))
    };
    let duplicate = response
        .kvs
        .windows(2)
        .find(|pair| pair[0].key == pair[1].key);
    let in_order = |pair: &[KeyValue]| pair[0].key < pair[1].key;
    let mut pairs = response.kvs.iter().zip(&matching);
    let mut are_first = || pairs.all(|(kv, (key, _))| kv.key == *key);
    let is_correct = response.kvs.len() == count
        && response.count == expected.len() as u64
        && response.more == (count < matching.len() && !range.count_only)
        && duplicate.is_none()
        && (!is_sorted_by_key(range) || (response.kvs.windows(2).all(in_order) && are_first()));
    let culprit = || left_out().or(expected.first().map(|(key, _)| key));
    (!is_correct).then(|| culprit().cloned().unwrap_or_default())
}

#[cfg(test)]
mod tests;

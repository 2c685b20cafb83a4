//! Reads show one revision. Every read promises this, even one that may be stale, or one of the
//! past.
//!
//! etcd says of serializable reads that they are answered by the member alone and may be stale
//! "with respect to the quorum" (API guarantees). What is left is this: the answer is a state that
//! the cluster was in, with all keys as one committed revision left them, which is the one in the
//! header or the one that was asked for. And since a store never goes back while its process runs,
//! a client that asks the same process again sees no older state. (A process that has restarted may
//! be behind its predecessor.)
//!
//! How recent the state must be that a linearizable read shows is checked by the histories. That it
//! is a state of the cluster is checked here where the histories cannot: they know only what
//! clients were told, not when a key with a lease has expired, nor what a sorted or filtered answer
//! leaves out.

use super::answers::Shown;
use super::histories::{is_by_key, is_plain};
use super::past::{Past, Print};
use super::report::Report;
use super::spec::Span;
use bytes::Bytes;
use quorum_cluster::{Observation, OperationId, Property};
use quorum_kv::{KeyValue, RangeRequest, RangeResponse, Revision};
use quorum_raft::NodeId;
use quorum_sim::SmallMap;

/// The reads that are under way, and the newest state that each process has shown.
#[derive(Clone, Debug, Default)]
pub(super) struct OneRevision {
    processes: SmallMap<NodeId, Process>,
    open: Vec<Asked>,
}

/// The present process of a member.
#[derive(Clone, Copy, Debug, Default)]
struct Process {
    starts: u64,
    /// The newest state that it has shown in an answer that may be stale.
    newest: Option<Shown>,
}

/// A read that waits for its answer.
#[derive(Clone, Debug)]
struct Asked {
    operation: OperationId,
    range: RangeRequest,
    /// For a read that may be stale: the member, the number of its start, and what it had shown by
    /// then.
    floor: Option<(NodeId, u64, Option<Shown>)>,
}

impl OneRevision {
    /// Called when a process starts.
    pub fn started(&mut self, member: NodeId) {
        let process = self.processes.get_or_insert(member, Process::default());
        process.starts += 1;
        process.newest = None;
    }

    /// Called when a client reads keys.
    pub fn called(
        &mut self,
        past: &Past,
        operation: OperationId,
        member: NodeId,
        range: &RangeRequest,
    ) {
        let judged = !range.serializable && range.revision <= 0 && is_plain(range);
        if judged && !past.leased {
            return;
        }
        let floor = range.serializable.then(|| {
            let process = self.processes.get_or_insert(member, Process::default());
            (member, process.starts, process.newest)
        });
        self.open.push(Asked {
            operation,
            range: range.clone(),
            floor,
        });
    }

    /// Checks the answer to a read.
    pub fn returned(
        &mut self,
        report: &mut Report,
        past: &Past,
        operation: OperationId,
        answer: Option<(Revision, &RangeResponse)>,
    ) {
        let asked = |asked: &Asked| asked.operation == operation;
        let Some(place) = self.open.iter().position(asked) else {
            return;
        };
        let asked = self.open.swap_remove(place);
        let Some((revision, found)) = answer else {
            return;
        };
        if !past.blind {
            expect_state(report, past, &asked, revision, found);
        }
        let Some((member, starts, floor)) = asked.floor else {
            return;
        };
        if let Some(process) = self.processes.get_mut(&member)
            && process.starts == starts
        {
            let shown = Shown {
                operation,
                revision,
                when: report.now(),
            };
            shown.expect_fresh(report, Property::OneRevision, floor, &mut process.newest);
        }
    }
}

/// Checks that the answer is the state after one revision.
fn expect_state(
    report: &mut Report,
    past: &Past,
    asked: &Asked,
    shown: Revision,
    found: &RangeResponse,
) {
    let range = &asked.range;
    let at = match u64::try_from(range.revision) {
        Ok(wanted) if wanted > 0 => wanted,
        _ => shown.0,
    };
    let span = Span::range(&range.key, &range.range_end);
    let there = past.at(&span, at);
    let wrong = match () {
        // This revision does not exist yet.
        () if shown.0 > past.revision => Some(Bytes::new()),
        () => first_difference(range, &there, found),
    };
    report.expect(Property::OneRevision, wrong.is_none(), || {
        let key = wrong.unwrap_or_default();
        let stood = there.iter().find(|(other, _)| *other == key);
        let read = found.kvs.iter().find(|kv| kv.key == key);
        let seen = past.changes(at).map(|changes| changes.seen);
        let stood = Observation::Stood {
            revision: at,
            key: key.clone(),
            print: stood.map(|(_, print)| (print.modified, print.value)),
        };
        let read = Observation::Read {
            operation: asked.operation,
            revision: at,
            key,
            print: read
                .map(Print::of_told)
                .map(|print| (print.modified, print.value)),
        };
        (seen.unwrap_or_default().saw(stood), read)
    });
}

/// The first key for which the answer differs from the state.
fn first_difference(
    range: &RangeRequest,
    there: &[(Bytes, Print)],
    found: &RangeResponse,
) -> Option<Bytes> {
    let within = |low: i64, high: i64, number: u64| {
        let number = i64::try_from(number).unwrap_or(i64::MAX);
        (low == 0 || number >= low) && (high == 0 || number <= high)
    };
    let wanted = there.iter().filter(|(_, print)| {
        let (modified, created) = (print.modified, print.created);
        within(range.min_mod_revision, range.max_mod_revision, modified)
            && within(
                range.min_create_revision,
                range.max_create_revision,
                created,
            )
    });
    let wanted: Vec<&(Bytes, Print)> = wanted.collect();
    let limit = match range.limit {
        _ if range.count_only => 0,
        ..=0 => usize::MAX,
        limit => usize::try_from(limit).unwrap_or(usize::MAX),
    };
    let count = wanted.len().min(limit);
    for kv in &found.kvs {
        let same = |(key, print): &&&(Bytes, Print)| {
            let told = Print::of_told(kv);
            let hidden = range.keys_only && kv.value.is_empty();
            let value = if hidden { print.value } else { told.value };
            *key == kv.key && *print == Print { value, ..told }
        };
        if wanted.iter().find(same).is_none() {
            return Some(kv.key.clone());
        }
    }
    let is_told = |key: &Bytes| found.kvs.iter().any(|kv| kv.key == *key);
    let left_out = || wanted.iter().map(|(key, _)| key).find(|key| !is_told(key));
    let twice = found.kvs.windows(2).find(|two| two[0].key == two[1].key);
    let in_order = |two: &[KeyValue]| two[0].key < two[1].key;
    let mut pairs = found.kvs.iter().zip(&wanted);
    let mut are_first = || pairs.all(|(kv, (key, _))| kv.key == *key);
    let right = found.kvs.len() == count
        && found.count == there.len() as u64
        && found.more == (count < wanted.len() && !range.count_only)
        && twice.is_none()
        && (!is_by_key(range) || (found.kvs.windows(2).all(in_order) && are_first()));
    let some = || left_out().or(there.first().map(|(key, _)| key));
    (!right).then(|| some().cloned().unwrap_or_default())
}

#[cfg(test)]
mod tests;

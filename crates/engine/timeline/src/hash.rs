//! Trace hashes, used to verify that two runs are identical.

use quorum_cluster::TraceEvent;
use xxhash_rust::xxh3::Xxh3;

/// Returns a 64-bit hash of a sequence of trace events.
///
/// The hash is the same on every machine, and almost certainly changes if a single bit of the trace differs.
pub fn trace_hash<'a>(trace: impl IntoIterator<Item = &'a TraceEvent>) -> u64 {
    let mut hasher = TraceHasher::default();
    trace.into_iter().for_each(|event| hasher.add(event));
    hasher.finish()
}

/// An incremental form of [`trace_hash`] that takes one event at a time.
#[derive(Default)]
pub(super) struct TraceHasher(Xxh3);

impl TraceHasher {
    pub(crate) fn add(&mut self, event: &TraceEvent) {
        let bytes = postcard::to_vec(event).expect("trace events are serializable");
        self.0.update(&bytes);
    }

    pub(crate) fn finish(&self) -> u64 {
        self.0.digest()
    }
}

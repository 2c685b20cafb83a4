//! Settings for workloads, in which a client continuously generates random requests.

use super::localized_enums::{localized_enums, phrase};
use quorum_base::codec::{
    Codec, Coder, DecodeError, decode, encode, impl_enum_codec, serde_as_bytes,
};
use quorum_raft::NodeId;
use thiserror::Error;

/// The settings of a workload, in which a client continuously generates random requests. Each workload has its own
/// random number stream, so unrelated changes to the simulation don't affect its requests.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Workload {
    /// The average number of requests per second, from 1 to [`Workload::MAX_PER_SECOND`]. The interval between requests
    /// is uniformly distributed between zero and twice the mean.
    pub per_second: u64,
    /// The number of distinct keys, from 1 to [`Workload::MAX_KEYS`]. The keys are named `load/0`, `load/1`, and so on.
    pub keys: u64,
    /// The distribution from which each request's key is sampled.
    #[doc(alias = "distribution")]
    pub choice: KeyChoice,
    /// The percentage of requests that are reads.
    pub reads: u64,
    /// The percentage of requests that are compare-and-swaps, which write a key only if it is unchanged since the
    /// client last saw it. Requests that are neither reads nor compare-and-swaps are plain puts.
    #[doc(alias = "compare_and_swap")]
    pub swaps: u64,
    /// The minimum size of a written value, in bytes. Shorter values are padded.
    pub value_bytes: u64,
    /// The members to send requests to, in round-robin order. Empty means all members.
    pub members: Vec<NodeId>,
    /// The percentage of reads that are serializable (possibly stale) rather than linearizable.
    #[doc(alias = "serializable")]
    pub stale: u64,
    /// The percentage of puts that attach a lease. The client switches to a new lease after
    /// [`Workload::PUTS_PER_LEASE`] such puts. It revokes every second lease, and lets the others expire.
    pub leased: u64,
}

/// The distribution from which a workload samples its keys.
#[doc(alias = "KeyDistribution")]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum KeyChoice {
    /// All keys are equally likely.
    #[default]
    Uniform,
    /// A Zipf distribution: the *n*th key is sampled with a probability proportional to 1/*n*.
    Zipf,
}

impl Default for Workload {
    fn default() -> Self {
        Workload {
            per_second: 20,
            keys: 10,
            choice: KeyChoice::Uniform,
            reads: 50,
            swaps: 10,
            value_bytes: 0,
            members: Vec::new(),
            stale: 0,
            leased: 0,
        }
    }
}

localized_enums! {
    /// An error returned for an invalid [`Workload`].
    #[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
    pub enum WorkloadError {
        /// The request rate is not between 1 and [`Workload::MAX_PER_SECOND`].
        Rate(n: u64) => phrase!("error.workload-rate",
            "a client's request rate must be between 1 and {most} per second (got {n})", most = Workload::MAX_PER_SECOND, n);
        /// The number of keys is not between 1 and [`Workload::MAX_KEYS`].
        Keys(n: u64) => phrase!("error.workload-keys",
            "a workload must use between 1 and {most} keys (got {n})", most = Workload::MAX_KEYS, n);
        /// The percentages of reads and compare-and-swaps add up to more than 100.
        Shares(n: u64) => phrase!("error.workload-shares",
            "reads and compare-and-swaps together cannot exceed 100% (got {n}%)", n);
        /// The percentage of serializable reads, or of puts with a lease, exceeds 100.
        Share(n: u64) => phrase!("error.workload-share",
            "the percentage of serializable reads, or of puts with a lease, cannot exceed 100% (got {n}%)", n);
        /// The value size exceeds [`Workload::MAX_VALUE_BYTES`].
        Value(n: u64) => phrase!("error.workload-value",
            "a workload's value size cannot exceed {most} bytes (got {n})", most = Workload::MAX_VALUE_BYTES, n);
    }
}

impl Workload {
    /// The maximum request rate, in requests per second.
    pub const MAX_PER_SECOND: u64 = 1_000;
    /// The maximum number of distinct keys.
    pub const MAX_KEYS: u64 = 1_000;
    /// The maximum value size, in bytes.
    pub const MAX_VALUE_BYTES: u64 = 65_536;
    /// The number of puts that share one lease before the workload moves on to a new lease.
    pub const PUTS_PER_LEASE: u64 = 8;
    /// The time to live that a workload requests for its leases, in seconds. The granted time can be longer, because a
    /// member never grants less than 1.5 election timeouts.
    pub const LEASE_SECONDS: i64 = 2;

    /// Checks that all settings are within their limits.
    ///
    /// # Errors
    /// Returns an error for the first invalid setting. Its message states the allowed range.
    pub fn validate(&self) -> Result<(), WorkloadError> {
        let shares = self.reads.saturating_add(self.swaps);
        if !(1..=Workload::MAX_PER_SECOND).contains(&self.per_second) {
            Err(WorkloadError::Rate(self.per_second))
        } else if !(1..=Workload::MAX_KEYS).contains(&self.keys) {
            Err(WorkloadError::Keys(self.keys))
        } else if shares > 100 {
            Err(WorkloadError::Shares(shares))
        } else if self.stale.max(self.leased) > 100 {
            Err(WorkloadError::Share(self.stale.max(self.leased)))
        } else if self.value_bytes > Workload::MAX_VALUE_BYTES {
            Err(WorkloadError::Value(self.value_bytes))
        } else {
            Ok(())
        }
    }
}

impl_enum_codec! { KeyChoice { 0 => Uniform, 1 => Zipf } }

/// Encodes a workload, omitting `stale` and `leased` if both are 0.
///
/// Users share simulation runs as URLs that contain this encoding. URLs from the first release lack the two fields, and
/// must give the same bytes when they are decoded and encoded again.
impl Codec for Workload {
    fn code(&mut self, coder: &mut Coder<'_>) {
        self.per_second.code(coder);
        self.keys.code(coder);
        self.choice.code(coder);
        self.reads.code(coder);
        self.swaps.code(coder);
        self.value_bytes.code(coder);
        self.members.code(coder);
        let has_optional_fields = if coder.is_decoding() {
            !coder.is_at_end()
        } else {
            (self.stale, self.leased) != (0, 0)
        };
        if has_optional_fields {
            self.stale.code(coder);
            self.leased.code(coder);
        }
    }
}

serde_as_bytes!(Workload);

impl Workload {
    /// Serializes the workload.
    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    /// Deserializes a workload.
    ///
    /// # Errors
    /// Returns an error if the bytes were not produced by [`Workload::encode`].
    pub fn decode(bytes: &[u8]) -> Result<Workload, DecodeError> {
        decode(bytes)
    }
}

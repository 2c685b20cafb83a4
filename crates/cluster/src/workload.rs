//! Workloads: requests that a client sends by itself, again and again.

use super::localized_enums::{localized_enums, phrase};
use quorum_base::codec::{
    Codec, Coder, DecodeError, decode, encode, impl_enum_codec, serde_as_bytes,
};
use quorum_raft::NodeId;
use thiserror::Error;

/// Describes the requests that a client makes up. They are drawn from a random stream of their own,
/// so that they do not change when something else in the world does.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Workload {
    /// The average number of requests per second, from 1 to [`Workload::MAX_PER_SECOND`]. The gaps
    /// between them vary from nothing to twice the mean.
    pub per_second: u64,
    /// The number of keys, from 1 to [`Workload::MAX_KEYS`]: `load/0`, `load/1`, ….
    pub keys: u64,
    /// How the keys are chosen.
    pub choice: KeyChoice,
    /// The percentage of requests that read.
    pub reads: u64,
    /// The percentage of requests that compare and swap: they put a new value if the key is still
    /// as the client last saw it. The remaining requests put a new value in any case.
    pub swaps: u64,
    /// The smallest size of a value, in bytes.
    pub value_bytes: u64,
    /// The members that are asked, in turn; empty for all members.
    pub members: Vec<NodeId>,
    /// The percentage of reads that may be stale (serializable reads).
    pub stale: u64,
    /// The percentage of puts with a lease. The client grants itself a lease, uses it for
    /// [`Workload::PUTS_PER_LEASE`] puts, and then revokes it or lets it expire, in turn.
    pub leased: u64,
}

/// How keys are chosen.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum KeyChoice {
    /// All keys are equally likely.
    #[default]
    Uniform,
    /// The first key is the most likely, the second half as likely, the third a third as likely, …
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
    /// Why a workload is refused.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
    pub enum WorkloadError {
        /// Too few or too many requests.
        Rate(n: u64) => phrase!("error.workload-rate",
            "a client's request rate must be between 1 and {most} per second (got {n})", most = Workload::MAX_PER_SECOND, n);
        /// Too few or too many keys.
        Keys(n: u64) => phrase!("error.workload-keys",
            "a workload must use between 1 and {most} keys (got {n})", most = Workload::MAX_KEYS, n);
        /// Reads and swaps together are more than 100 percent.
        Shares(n: u64) => phrase!("error.workload-shares",
            "reads and compare-and-swaps together cannot exceed 100% (got {n}%)", n);
        /// The stale reads, or the puts with a lease, are more than 100 percent.
        Share(n: u64) => phrase!("error.workload-share",
            "the percentage of serializable reads, or of puts with a lease, cannot exceed 100% (got {n}%)", n);
        /// The values are too large.
        Value(n: u64) => phrase!("error.workload-value",
            "a workload's value size cannot exceed {most} bytes (got {n})", most = Workload::MAX_VALUE_BYTES, n);
    }
}

impl Workload {
    /// The most requests in a second.
    pub const MAX_PER_SECOND: u64 = 1_000;
    /// The most keys.
    pub const MAX_KEYS: u64 = 1_000;
    /// The largest value, in bytes.
    pub const MAX_VALUE_BYTES: u64 = 65_536;
    /// The number of puts for which a lease is used.
    pub const PUTS_PER_LEASE: u64 = 8;
    /// The time to live of such a lease, in seconds. Members may make it longer.
    pub const LEASE_SECONDS: i64 = 2;

    /// Checks the limits.
    ///
    /// # Errors
    /// The first invalid number, with what is allowed.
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

/// The last fields are written only if they are used: links of the first release do not have them,
/// and must be written as they were read.
impl Codec for Workload {
    fn code(&mut self, coder: &mut Coder<'_>) {
        self.per_second.code(coder);
        self.keys.code(coder);
        self.choice.code(coder);
        self.reads.code(coder);
        self.swaps.code(coder);
        self.value_bytes.code(coder);
        self.members.code(coder);
        let more = match coder.is_decoding() {
            true => !coder.is_at_end(),
            false => (self.stale, self.leased) != (0, 0),
        };
        if more {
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
    /// The bytes were not made by [`Workload::encode`].
    pub fn decode(bytes: &[u8]) -> Result<Workload, DecodeError> {
        decode(bytes)
    }
}

//! Leases. A lease expires unless a client keeps renewing it, and its attached keys are then deleted.
//!
//! The store records only which leases exist. It has no clock, so the members track the remaining time.

use quorum_base::codec::impl_struct_codec;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The ID of a lease. 0 means no lease ([`LeaseId::NONE`]).
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct LeaseId(pub i64);

impl LeaseId {
    /// The ID 0, which stands for no lease.
    pub const NONE: LeaseId = LeaseId(0);

    /// Returns whether the ID is not [`LeaseId::NONE`].
    pub fn is_some(self) -> bool {
        self != LeaseId::NONE
    }
}

/// Formats the ID as etcdctl does: 16 hexadecimal digits.
impl fmt::Display for LeaseId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

/// A granted lease. Keys attached to a lease are deleted when the lease expires or is revoked.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Lease {
    /// The lease's unique ID.
    pub id: LeaseId,
    /// The granted time to live, in seconds. It does not count down.
    pub ttl: i64,
}

impl quorum_base::codec::Codec for LeaseId {
    fn code(&mut self, coder: &mut quorum_base::codec::Coder<'_>) {
        self.0.code(coder);
    }
}

impl_struct_codec! { Lease { id, ttl } }

//! Leases: their keys are deleted unless somebody keeps renewing them. The store knows which leases
//! there are. The members keep track of the time that is left, since they have clocks.

use quorum_base::codec::impl_struct_codec;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The id of a lease; 0 stands for none.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct LeaseId(pub i64);

impl LeaseId {
    pub const NONE: LeaseId = LeaseId(0);

    /// Returns whether this is the id of a lease, and not [`LeaseId::NONE`].
    pub fn is_some(self) -> bool {
        self != LeaseId::NONE
    }
}

/// Formats the id as etcdctl does: 16 hexadecimal digits.
impl fmt::Display for LeaseId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

/// A lease that was granted.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Lease {
    pub id: LeaseId,
    /// The time to live that was granted, in seconds.
    pub ttl: i64,
}

impl quorum_base::codec::Codec for LeaseId {
    fn code(&mut self, coder: &mut quorum_base::codec::Coder<'_>) {
        self.0.code(coder);
    }
}

impl_struct_codec! { Lease { id, ttl } }

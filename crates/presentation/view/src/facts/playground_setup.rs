//! The seed and the write with which the playground prepares its cluster.

use super::shown_key::DEFAULT_KEY;
use quorum_cluster::{Operation, OperationId};
use quorum_kv::Request;
use quorum_timeline::Session;

/// The random seed of the playground's simulation. It is chosen so that, with five members, both clients start out
/// connected to followers, and each election in the guided tour takes one round.
pub(crate) const SEED: u64 = 11;

pub(crate) fn setup_write() -> Request {
    Request::put(DEFAULT_KEY, "joe")
}

/// Returns whether the playground sent a request before it opened. Recordings don't mark it, so this goes by its content.
pub fn is_setup_write(session: &Session, operation: &Operation) -> bool {
    operation.id == OperationId(1)
        && session.seed() == SEED
        && !session.world().uses_paper_preset()
        && operation.request() == Some(&setup_write())
}

//! Finds writes that were confirmed and are lost.

use super::member_state::MemberState;
use quorum_cluster::{Command, Operation, Outcome};
use quorum_kv::Request;
use quorum_raft::{Entry, Payload};
use quorum_timeline::Moment;

/// A write that a client was told is done, although some member has committed something else in its place.
pub fn lost_write(moment: Moment<'_>) -> Option<&Operation> {
    // As long as no promise of Raft is broken, nothing is lost.
    if !moment.checker().is_violated() {
        return None;
    }
    let members = || moment.world().members();
    let members = || members().map(|member| MemberState { member });
    let is_replaced = |entry: &&Entry| members().any(|other| other.has_committed_conflict(entry));
    let replaced = members().flat_map(MemberState::entries).filter(is_replaced);
    { replaced }.find_map(|entry| {
        let Payload::Command(data) = &entry.payload else {
            return None;
        };
        let id = Command::decode(data)?.operation;
        let mut operations = moment.operations().iter();
        operations.find(|operation| operation.id == id && is_acknowledged_write(operation))
    })
}

fn is_acknowledged_write(operation: &Operation) -> bool {
    let is_write = !matches!(operation.request(), None | Some(Request::Range(_)));
    is_write && matches!(operation.returned, Some((_, Outcome::Answered(_))))
}

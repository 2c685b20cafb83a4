//! Ongaro's dissertation: leadership transfer, membership, reads, pre-vote.

mod membership;
mod pre_vote;
mod reads;

use crate::cluster::*;
use crate::single_node::*;
use bytes::Bytes;
use quorum_raft::*;

fn etcd_options() -> Options {
    test_options()
}

fn lease_options() -> Options {
    Options {
        read_mode: ReadMode::LeaseBased,
        ..test_options()
    }
}

fn conf_with_voters(count: u64) -> ConfState {
    ConfState::from_voters((1..=count).map(NodeId))
}

fn single_change(step: ConfChangeStep) -> ConfChange {
    ConfChange::single(step)
}

fn pre_vote_granted() -> Message {
    Message::PreVoteResponse {
        verdict: VoteVerdict::Granted,
    }
}

//! Deprecated aliases that keep released names compiling. The workspace itself uses none of them.

use crate::membership::ConfError;
use crate::node::Node;
use crate::options::Options;
use crate::progress::Progress;
use crate::quorum::JointConfig;
use crate::ready::{Compaction, Write, WriteDone};
use crate::rules::{Rule, Rules};
use crate::snapshot_data::{SnapshotData, SnapshotSource};
use crate::types::{
    ConfChange, ConfState, Entry, HardState, Index, NodeId, Payload, PersistentState, Snapshot,
    Term,
};
use std::sync::Arc;

quorum_base::deprecated_aliases! {
    "quorum" => pub mod electorate { pub use crate::quorum::*; }
    "SnapshotSource" => pub use crate::snapshot_data::SnapshotSource as Frozen;
    "SnapshotData" => pub use crate::snapshot_data::SnapshotData as Image;
    "PersistentState" => pub type Stored = PersistentState;
}

impl ConfState {
    quorum_base::deprecated_aliases! {
        "ConfState::with_change" => pub fn changed(&self, change: &ConfChange) -> Result<ConfState, ConfError> { self.with_change(change) }
        "ConfState::from_voters" => pub fn voters(ids: impl IntoIterator<Item = NodeId>) -> ConfState { Self::from_voters(ids) }
    }
}

impl Node {
    quorum_base::deprecated_aliases! {
        "Node::persisted_index" => pub fn stored_index(&self) -> Index { self.persisted_index() }
        "Node::is_removed_leader" => pub fn is_leaving(&self) -> bool { self.is_removed_leader() }
        "Node::report_applied" => pub fn applied(&mut self, index: Index) { self.report_applied(index) }
        "Node::report_persisted" => pub fn stored(&mut self, done: WriteDone) { self.report_persisted(done) }
        "Node::advance_election_timer" => pub fn advance_election(&mut self, ticks: u64) { self.advance_election_timer(ticks) }
    }
}

impl Payload {
    quorum_base::deprecated_aliases! {
        "Payload::byte_len" => pub fn bytes(&self) -> u64 { self.byte_len() }
    }
}

impl PersistentState {
    quorum_base::deprecated_aliases! {
        "PersistentState::apply_write" => pub fn write(&mut self, write: &Write) { self.apply_write(write) }
        "PersistentState::apply_write_parts" => pub fn write_parts(&mut self, hard_state: Option<HardState>, snapshot: Option<&Arc<Snapshot>>, entries: &[Entry], compaction: Option<&Compaction>) { self.apply_write_parts(hard_state, snapshot, entries, compaction) }
    }
}

impl Progress {
    quorum_base::deprecated_aliases! {
        "Progress::update_match_index" => pub fn matched(&mut self, index: Index, allow_decrease: bool) -> bool { self.update_match_index(index, allow_decrease) }
        "Progress::handle_rejection" => pub fn refused(&mut self, prev: Index, hint: Index) -> bool { self.handle_rejection(prev, hint) }
        "Progress::record_sent" => pub fn sent(&mut self, last: Index, bytes: u64, commit: Index) { self.record_sent(last, bytes, commit) }
        "Progress::mark_active" => pub fn heard(&mut self) -> bool { self.mark_active() }
        "Progress::handle_heartbeat_response" => pub fn heard_heartbeat(&mut self, behind: bool) { self.handle_heartbeat_response(behind) }
    }
}

impl Rules {
    quorum_base::deprecated_aliases! {
        "Rules::voters_for_quorum" => pub fn electorate(self, conf: &ConfState) -> JointConfig<'_> { self.voters_for_quorum(conf) }
        "Rules::may_vote_for" => pub fn has_vote_for(self, candidate: NodeId, vote: Option<NodeId>, leader: Option<NodeId>) -> bool { self.may_vote_for(candidate, vote, leader) }
        "Rules::may_count_vote" => pub fn counts_vote_of(self, vote_term: Term, campaign_term: Term) -> bool { self.may_count_vote(vote_term, campaign_term) }
        "Rules::is_in_leader_lease" => pub fn is_loyal(self, options: &Options, leader: Option<NodeId>, elapsed: u64, transfer: bool) -> bool { self.is_in_leader_lease(options, leader, elapsed, transfer) }
        "Rules::must_wait_after_restart" => pub fn may_have_promised(self, options: &Options, restarted: bool, clock: u64) -> bool { self.must_wait_after_restart(options, restarted, clock) }
        "Rules::passes_consistency_check" => pub fn may_attach(self, local_term: Option<Term>, prev_term: Term) -> bool { self.passes_consistency_check(local_term, prev_term) }
        "Rules::may_skip_duplicate_append" => pub fn keeps_agreeing(self, matching: usize, sent: usize) -> bool { self.may_skip_duplicate_append(matching, sent) }
        "Rules::may_change_conf_again" => pub fn may_change_again(self, pending: Index, applied: Index) -> bool { self.may_change_conf_again(pending, applied) }
        "Rules::may_change_conf_in_term" => pub fn may_change_in_term(self, own_term_committed: bool) -> bool { self.may_change_conf_in_term(own_term_committed) }
        "Rules::is_on" => pub const fn on(self, rule: Rule) -> bool { self.is_on(rule) }
    }
}

impl SnapshotData {
    quorum_base::deprecated_aliases! {
        "SnapshotData::new" => pub fn of(state: impl SnapshotSource) -> SnapshotData { Self::new(state) }
        "SnapshotData::downcast_ref" => pub fn copy<T: SnapshotSource>(&self) -> Option<&T> { self.downcast_ref() }
    }
}

impl<'a> JointConfig<'a> {
    quorum_base::deprecated_aliases! {
        "JointConfig::quorum_value" => pub fn reached<T: Ord + Copy>(&self, value: impl Fn(NodeId) -> T) -> Option<T> { self.quorum_value(value) }
        "JointConfig::is_sole_voter" => pub fn is_only(&self, id: NodeId) -> bool { self.is_sole_voter(id) }
    }
}

/// Deprecated items of [`crate::quorum`].
pub(crate) mod quorum {
    use crate::quorum::JointConfig;

    quorum_base::deprecated_aliases! {
        "JointConfig" => pub type Electorate<'a> = JointConfig<'a>;
    }
}

/// Deprecated items of [`crate::ready`].
pub(crate) mod ready {
    quorum_base::deprecated_aliases! {
        "InvalidMessage" => pub use crate::ready::InvalidMessage as Nonsense;
    }
}

//! Deprecated items of [`crate::inspector::member`].

use crate::explanations::inspector::member::{
    disk_view, log_range_text, lost_writes_text, stopped_log_text, synced_index_text,
};

quorum_base::deprecated_aliases! {
    "disk_view" => pub fn disk(session: &quorum_timeline::Session, member: quorum_raft::NodeId) -> Option<crate::explanations::inspector::member::DiskView> { disk_view(session, member) }
    "stopped_log_text" => pub fn log_on_disk(log: Option<(quorum_raft::Index, quorum_raft::Index)>) -> String { stopped_log_text(log) }
    "log_range_text" => pub fn log_range(log: Option<(quorum_raft::Index, quorum_raft::Index)>, commit: quorum_raft::Index) -> String { log_range_text(log, commit) }
    "lost_writes_text" => pub fn lost(writes: usize) -> Option<String> { lost_writes_text(writes) }
    "synced_index_text" => pub fn synced(synced: quorum_raft::Index) -> String { synced_index_text(synced) }
}

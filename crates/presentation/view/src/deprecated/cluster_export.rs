//! Deprecated items of [`crate::cluster_export`].

use crate::workbench::cluster_export::{
    ClusterExport, console_start_command, export_cluster, multiline_start_command,
};

quorum_base::deprecated_aliases! {
    "ClusterExport" => pub type Real = ClusterExport;
    "ExportTarget" => pub use crate::workbench::cluster_export::ExportTarget as Form;
    "console_start_command" => pub fn start_line(world: &quorum_cluster::World, member: quorum_raft::NodeId) -> String { console_start_command(world, member) }
    "export_cluster" => pub fn real(session: &quorum_timeline::Session, target: crate::workbench::cluster_export::ExportTarget) -> crate::workbench::cluster_export::ClusterExport { export_cluster(session, target) }
    "multiline_start_command" => pub fn command(world: &quorum_cluster::World, member: quorum_raft::NodeId) -> String { multiline_start_command(world, member) }
}

//! Deprecated items of [`crate::log`].

use crate::logs::log::build_matrix;
use crate::model::frame::LogMatrix;
use crate::model::member_names::Names;
use quorum_cluster::World;
use quorum_raft::Index;

/// Builds the grid of all members' Raft logs for the indexes `first..=last`.
#[deprecated = "the app no longer uses it"]
pub fn log_matrix(world: &World, first: Index, last: Index) -> LogMatrix {
    build_matrix(world, (first, last), &Names::from_world(world))
}

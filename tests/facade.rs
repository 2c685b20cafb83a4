//! The paths of the library that are not plain re-exports of a crate.

use quorum::raft::*;

/// The glob imports a module named `quorum`, which must not make the crate's name ambiguous.
#[test]
fn glob_import_of_raft_leaves_both_meanings_of_quorum_usable() {
    use quorum::cluster::WorldOptions;
    use quorum::raft::quorum::majority;

    assert_eq!(majority(WorldOptions::with_members(5).members), 3);
    assert_eq!(quorum::majority(4), 3);
    assert_eq!(NodeId(1), quorum::raft::NodeId(1));
}

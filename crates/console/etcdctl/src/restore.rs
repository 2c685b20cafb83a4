//! `snapshot restore`, which creates a new member's data directory from a snapshot file without starting the member.
//! The checks, their order and their messages match etcd's.

use crate::command::{Invocation, NextStep};
use crate::flags::Flag;
use crate::go;
use crate::output::{StopReason, exit, fail};
use bytes::Bytes;
use quorum_cluster::{DataChange, InitialCluster, Restore, check_url};

/// The flags of `snapshot restore`, shared by etcdctl and etcdutl.
pub(crate) const RESTORE_FLAGS: &[Flag] = &[
    Flag::text("data-dir", "the data directory to create"),
    Flag::text("wal-dir", "the WAL directory, if separate"),
    Flag::text("initial-cluster", "the members of the new cluster")
        .with_default("default=http://localhost:2380"),
    Flag::text("initial-cluster-token", "the new cluster's token").with_default("etcd-cluster"),
    Flag::text("initial-advertise-peer-urls", "this member's peer URLs")
        .with_default("http://localhost:2380"),
    Flag::text("name", "the member's name").with_default("default"),
    Flag::bool_off("skip-hash-check", "skip the snapshot's integrity check"),
    Flag::uint("bump-revision", "how much to increase the revision"),
    Flag::bool_off("mark-compacted", "mark earlier revisions as compacted"),
    Flag::uint("initial-memory-map-size", "the size of the memory map"),
];

/// Runs `snapshot restore` for etcdctl or etcdutl.
pub(crate) fn restore(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let [path] = call.args() else {
        let message = "snapshot restore requires exactly one argument";
        return fail(exit::BAD_ARGS, message);
    };
    let path = path.clone();
    let bump = go::parse_uint(call.flag_text("bump-revision"), 0).unwrap_or_default();
    if (bump > 0) != call.flag_bool("mark-compacted") {
        let message = "--mark-compacted required if --revision-bump > 0";
        return fail(exit::BAD_ARGS, message);
    }
    let name = call.flag_text("name").to_owned();
    let data_dir = match call.flag_text("data-dir") {
        "" => format!("{name}.etcd"),
        directory => directory.trim_end_matches('/').to_owned(),
    };
    check_initial_cluster(call, &name).or_else(|reason| fail(exit::ERROR, reason))?;
    if call.env.path_exists(&data_dir) && !call.env.is_empty_directory(&data_dir) {
        let quoted = go::quote(data_dir.as_bytes());
        let message = format!("data-dir {quoted} not empty or could not be read");
        return fail(exit::ERROR, message);
    }
    let wal_dir = call.flag_text("wal-dir");
    if !wal_dir.is_empty() && call.env.path_exists(wal_dir) {
        let quoted = go::quote(wal_dir.as_bytes());
        return fail(exit::ERROR, format!("wal-dir {quoted} exists"));
    }
    let Some(file) = call.env.snapshot_file(&path) else {
        let message = format!("open {path}: no such file or directory");
        return fail(exit::ERROR, message);
    };
    let mut restore = Restore {
        directory: call.env.data_dir_name(&data_dir),
        snapshot: file.content.clone(),
        name,
        initial_cluster: call.flag_text("initial-cluster").to_owned(),
        token: call.flag_text("initial-cluster-token").to_owned(),
        bump_revision: bump,
    };
    let mut stop = StopReason::Exit(0);
    if !file.has_checksum && !call.flag_bool("skip-hash-check") {
        // etcd leaves a data directory with an empty store behind.
        restore.snapshot = Bytes::new();
        let reason = "snapshot missing hash but --skip-hash-check=false".to_owned();
        stop = StopReason::Fail(exit::ERROR, reason);
    }
    Ok(NextStep::ModifyDataDir(DataChange::Restore(restore), stop))
}

/// Checks that `--initial-cluster` lists the member `name` with its advertised peer URLs, and has no duplicates.
fn check_initial_cluster(call: &Invocation, name: &str) -> Result<(), String> {
    let advertised = call.flag_text("initial-advertise-peer-urls").split(',');
    let advertised: Vec<String> = advertised.map(|url| url.trim().to_owned()).collect();
    advertised.iter().try_for_each(|url| check_url(url))?;
    let cluster = InitialCluster::parse(call.flag_text("initial-cluster"))?;
    cluster.check_has_member(name)?;
    cluster.check_advertised_urls(name, &advertised)?;
    cluster.has_no_duplicates()
}

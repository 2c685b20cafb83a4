//! Encoding of [`WorldOptions`] as numbered fields.
//!
//! A value is omitted if it equals the default that the format defines for it. Those defaults never change, even if
//! `WorldOptions::default` does, so that old recordings keep their meaning.

use super::error::OpenError;
use super::field_codec::FieldCodec;
use quorum_cluster::WorldOptions;
use quorum_raft::ReadMode;
use quorum_raft::rules::{Rule, Rules};

/// Reads or writes the [`WorldOptions`]. The default values in this function must never change, because recordings in
/// format version 1 omit every option that equals its default.
pub(super) fn visit_options(coder: &mut FieldCodec<'_>, options: &mut WorldOptions) {
    let WorldOptions {
        members,
        raft,
        network,
        client_network,
        disk,
        client_timeout_us,
        request_timeout_us,
        client_retries,
        as_etcd,
        quota_bytes,
        edition,
    } = options;
    *members = coder.visit_usize(5, 1, *members, "the number of members");
    coder.visit_u64_with_default(150, 2, &mut raft.election_timeout);
    coder.visit_u64_with_default(300, 3, &mut raft.election_timeout_max);
    coder.visit_u64_with_default(50, 4, &mut raft.heartbeat_interval);
    coder.visit_bool(true, 5, &mut raft.pre_vote);
    coder.visit_bool(true, 6, &mut raft.check_quorum);
    let mut leases = raft.read_mode == ReadMode::LeaseBased;
    coder.visit_bool(false, 7, &mut leases);
    raft.read_mode = if leases {
        ReadMode::LeaseBased
    } else {
        ReadMode::Safe
    };
    coder.visit_u64_with_default(9_000, 8, &mut network.latency_us);
    coder.visit_u64_with_default(3_000, 9, &mut network.jitter_us);
    coder.visit_u64_with_default(4_000, 10, &mut client_network.latency_us);
    coder.visit_u64_with_default(1_000, 11, &mut client_network.jitter_us);
    coder.visit_u64_with_default(3_000, 12, &mut disk.sync_us);
    coder.visit_u64_with_default(2_000, 13, &mut disk.jitter_us);
    coder.visit_u64_with_default(1_500_000, 14, client_timeout_us);
    coder.visit_u64_with_default(2_100_000, 15, request_timeout_us);
    visit_disabled_rules(coder, 16, &mut raft.rules);
    coder.visit_u64_with_default(100, 17, &mut raft.clock_drift_permille);
    coder.visit_u64_with_default(512 * 1024, 18, &mut raft.max_bytes_per_message);
    let inflight = &mut raft.max_inflight_messages;
    *inflight = coder.visit_usize(512, 19, *inflight, "max_inflight_messages");
    coder.visit_u64_with_default(u64::MAX, 20, &mut raft.max_inflight_bytes);
    coder.visit_u64_with_default(64 * 1024 * 1024, 21, &mut raft.max_uncommitted_bytes);
    coder.visit_bool(true, 22, &mut raft.forward_proposals);
    coder.visit_u64_with_default(5_000, 23, &mut raft.compaction_tail);
    coder.visit_u64_with_default(1_000, 24, &mut disk.write_us);
    coder.visit_ppm(25, &mut network.loss_ppm);
    coder.visit_ppm(26, &mut network.duplicate_ppm);
    coder.visit_ppm(27, &mut client_network.loss_ppm);
    coder.visit_ppm(28, &mut client_network.duplicate_ppm);
    coder.visit_u64_with_default(10_000, 29, &mut raft.compaction_distance);
    coder.visit_bool(false, 30, as_etcd);
    coder.visit_u64_with_default(0, 31, quota_bytes);
    coder.visit_bool(false, 32, client_retries);
    coder.visit_u64_with_default(0, 33, edition);
    coder.visit_bool(true, 34, &mut raft.async_storage_writes);
}

/// Reads or writes the names of the disabled Raft rules, as a repeated string field.
fn visit_disabled_rules(coder: &mut FieldCodec<'_>, field: u32, rules: &mut Rules) {
    if !coder.is_reading() {
        for rule in rules.switched_off() {
            coder.visit_string(field, &mut rule.info().name.to_owned());
        }
        return;
    }
    *rules = Rules::all();
    while coder.peek_field_number(0) == field {
        let mut name = String::new();
        coder.visit_string(field, &mut name);
        match Rule::by_name(&name) {
            Some(rule) => *rules = rules.without(rule),
            None => return coder.fail(OpenError::Unknown),
        }
    }
}

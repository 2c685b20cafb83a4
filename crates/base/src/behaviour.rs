//! Feature flags for changes in simulated behaviour.
//!
//! Each change that brings the simulation closer to etcd belongs to a numbered edition. A recording must replay under
//! the edition that it was made with, so the affected code checks a flag on [`Behaviour`].

/// The feature flags of an edition, which is a numbered version of member and client behaviour. Later editions are
/// closer to etcd; earlier editions keep old recordings reproducible.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Behaviour(u64);

impl Behaviour {
    /// Returns the flags of `edition`. An edition newer than the latest behaves like the latest.
    pub fn of_edition(edition: u64) -> Behaviour {
        Behaviour(edition)
    }
}

/// Defines a `bool` method on [`Behaviour`] for each flag in `since EDITION { flag, … }`. The method returns `true` for
/// that edition and later editions.
macro_rules! behaviour_flags {
    ($(since $edition:literal { $($(#[$meaning:meta])* $name:ident,)* })*) => {
        impl Behaviour {
            $($(
                $(#[$meaning])*
                pub fn $name(self) -> bool {
                    self.0 >= $edition
                }
            )*)*
        }
    };
}

behaviour_flags! {
    since 1 {
        /// Returns whether a leader rejects renewals of a lease that it has started to revoke, and starts tracking
        /// lease expiry only after its first commit.
        revoking_lease_is_not_renewed,
        /// Returns whether clients retry the same RPCs as etcd's client, authenticate again for each stream, and try
        /// another endpoint when a learner rejects a request.
        clients_retry_like_etcd,
        /// Returns whether a transaction may combine puts with a delete whose key range has no upper bound.
        txn_allows_put_with_open_ended_delete,
    }
    since 2 {
        /// Returns whether a member with an empty disk fails to start if its peers already know it as a member.
        empty_disk_fails_startup,
        /// Returns whether a member exits when it receives a commit index beyond the end of its log, which means that
        /// its disk lost entries.
        lost_log_ends_process,
        /// Returns whether a corrupt WAL record is reported with etcd 3.5's error message.
        corrupt_wal_uses_etcd_error,
        /// Returns whether a leader postpones log compaction while it is sending a snapshot.
        snapshot_send_defers_compaction,
        /// Returns whether the initial members' names are known before those members publish them through the log.
        first_members_are_named,
        /// Returns whether a starting member refuses client connections until it is ready to serve.
        port_closed_until_serving,
        /// Returns whether a starting member shortens its first election timeout once it reaches its peers.
        startup_fast_forwards_election,
        /// Returns whether the age of a peer connection is reset when the member at either end restarts.
        peer_restart_resets_connection_age,
        /// Returns whether a member cancels a pending request when the client's deadline expires.
        expired_calls_are_forgotten,
        /// Returns whether responses report the term of the last applied entry. Otherwise they report the member's
        /// current term, which may never have had a leader.
        responses_report_applied_term,
        /// Returns whether a member without a leader fails lease keep-alive requests with a "no leader" error.
        keep_alive_needs_leader,
        /// Returns whether a client's first lease keep-alive request has a timeout, and `lease keep-alive --once`
        /// accepts the first response without retrying.
        first_keep_alive_has_timeout,
        /// Returns whether clients never retry a transaction, even a read-only one.
        txns_are_sent_once,
        /// Returns whether `etcdctl member add` skips the follow-up request for the member list.
        member_add_skips_member_list,
        /// Returns whether every endpoint syntax of etcdctl is accepted, and the peer port also serves clients.
        parses_endpoints_like_etcdctl,
        /// Returns whether script conditions treat a client as awaiting a response for as long as its command runs,
        /// even before the command sends a request.
        running_commands_are_pending,
        /// Returns whether the checkers verify, when a member starts, that it still has the entries that it helped to
        /// commit.
        checks_durability_on_start,
    }
    since 3 {
        /// Returns whether a removed leader keeps leading, and exits only once another member knows of the removal.
        /// This ensures that the remaining members can elect a new leader.
        removed_leader_keeps_leading,
        /// Returns whether a leader treats a snapshot as conveying the commit index, and so sends no redundant commit
        /// update after the snapshot.
        snapshot_counts_as_commit_update,
        /// Returns whether a member that is started under a different name publishes the new name to the cluster.
        new_names_are_announced,
        /// Returns whether peer messages in flight to a process that has exited are dropped, rather than delivered to
        /// the restarted process.
        connections_end_with_process,
        /// Returns whether an endpoint that matches several members resolves to the member on its machine's default
        /// client port.
        endpoint_prefers_default_port,
        /// Returns whether "the leader" means the leader of the largest cluster when several clusters are running.
        prefers_largest_cluster_leader,
        /// Returns whether `etcdctl endpoint health` reports the latency of its first RPC only.
        health_times_first_rpc_only,
        /// Returns whether `etcdctl --cluster` uses the first endpoint's TLS certificates for all members that it
        /// discovers.
        cluster_flag_reuses_certificates,
        /// Returns whether an added member starts with the name that was passed to `etcdctl member add`.
        added_members_keep_names,
        /// Returns whether `majority` in a script counts only the current voters, rather than all members that ever
        /// existed.
        majority_excludes_removed_members,
        /// Returns whether the checkers attribute data that is missing after a snapshot restore to that restore.
        attributes_data_loss_to_restore,
        /// Returns whether a cluster that is bootstrapped alongside the original cluster is checked separately, rather
        /// than compared with the original.
        checks_clusters_separately,
    }
    since 4 {
        /// Returns whether a removed member exits after one second, even if no other member knows of the removal.
        /// Applies only with the `as_etcd` option.
        removed_member_exits_like_etcd,
    }
}

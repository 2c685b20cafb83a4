//! Feature flags for changes in simulated behaviour.
//!
//! Each change that brings the simulation closer to etcd belongs to a numbered edition. A recording must replay under
//! the edition that it was made with, so the affected code checks a flag on [`Behaviour`].

/// The feature flags of an *edition*: a numbered version of how simulated members and clients behave.
///
/// Later editions are closer to etcd. Earlier editions are kept so that a saved run replays exactly as it was recorded.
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
        /// Returns whether two lease rules apply. A leader rejects the renewal of a lease that it has started to
        /// revoke, and a new leader expires no leases until it has applied an entry from its own term.
        revoking_lease_is_not_renewed,
        /// Returns whether clients follow etcd's Go client in three ways: they retry the same RPCs, they authenticate
        /// again for each stream, and they try another endpoint when a learner rejects a request.
        clients_retry_like_etcd,
        /// Returns whether a transaction may both put a key and delete a range that covers it, if the range has no
        /// upper bound. etcd's duplicate-key check ignores such ranges.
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
        /// Returns whether the initial members know each other's names from the start. Otherwise a name is unknown
        /// until its member publishes it through the Raft log.
        first_members_are_named,
        /// Returns whether a starting member refuses client connections until it is ready to serve.
        port_closed_until_serving,
        /// Returns whether a starting member shortens its first election timeout once it reaches its peers.
        startup_fast_forwards_election,
        /// Returns whether a member's own restart resets the age of its connections to peers. Otherwise only the peer's
        /// restart does. Members use this age to judge whether the cluster is healthy.
        peer_restart_resets_connection_age,
        /// Returns whether a member cancels a pending request when the client's deadline expires.
        expired_calls_are_forgotten,
        /// Returns whether responses report the term of the last applied entry. Otherwise they report the member's
        /// current term, which may never have had a leader.
        responses_report_applied_term,
        /// Returns whether a member without a leader fails lease keep-alive requests with a "no leader" error.
        keep_alive_needs_leader,
        /// Returns whether a client's first keep-alive request for a lease has a timeout. If so, `etcdctl lease
        /// keep-alive --once` also accepts a member's first response, even an error, without retrying.
        first_keep_alive_has_timeout,
        /// Returns whether clients never retry a transaction, even a read-only one.
        txns_are_sent_once,
        /// Returns whether `etcdctl member add` skips the follow-up request for the member list.
        member_add_skips_member_list,
        /// Returns whether client endpoints are parsed as in etcdctl, where `:2379` means localhost, for example. If
        /// so, a client can also connect to a member's peer port.
        parses_endpoints_like_etcdctl,
        /// Returns whether a test script sees a client's response as pending for as long as the client's command (such
        /// as `etcdctl put`) is running. Otherwise the script looks only at the latest request that the client has
        /// sent.
        running_commands_are_pending,
        /// Returns whether the checkers verify, when a member starts, that it still has the entries that it helped to
        /// commit.
        checks_durability_on_start,
    }
    since 3 {
        /// Returns whether a leader that was removed from the cluster stays in office until another member knows of the
        /// removal. If it exited earlier, the others might still need its vote and never elect a new leader.
        removed_leader_keeps_leading,
        /// Returns whether a leader assumes that a follower learns the commit index from a snapshot. The leader then
        /// sends no separate message to announce that index.
        snapshot_counts_as_commit_update,
        /// Returns whether a member that is started under a different name publishes the new name to the cluster.
        new_names_are_announced,
        /// Returns whether peer messages in flight to a process that has exited are dropped, rather than delivered to
        /// the restarted process.
        connections_end_with_process,
        /// Returns whether, if several members listen on an endpoint's port, a client prefers the member whose machine
        /// uses that port by default.
        endpoint_prefers_default_port,
        /// Returns whether `World::leader` prefers the cluster with the most running members when several clusters have
        /// a leader, as can happen after a snapshot restore.
        prefers_largest_cluster_leader,
        /// Returns whether `etcdctl endpoint health` reports the latency of its test read alone, excluding the request
        /// for the alarm list that follows.
        health_times_first_rpc_only,
        /// Returns whether `etcdctl --cluster` uses the first endpoint's TLS certificates for all members that it
        /// discovers.
        cluster_flag_reuses_certificates,
        /// Returns whether an added member starts with the name that was passed to `etcdctl member add`.
        added_members_keep_names,
        /// Returns whether the word `majority` in a test script means a majority of the current voters, rather than of
        /// all members that ever existed.
        majority_excludes_removed_members,
        /// Returns whether safety violations found after a snapshot restore or `--force-new-cluster` name that
        /// operation as their cause.
        attributes_data_loss_to_restore,
        /// Returns whether a second cluster, bootstrapped alongside the original one, gets its own safety checks.
        /// Otherwise the checkers treat both as one cluster.
        checks_clusters_separately,
    }
    since 4 {
        /// Returns whether a removed member exits after one second, as in etcd, even if no other member knows of the
        /// removal. Applies only if `WorldOptions::as_etcd` is set.
        removed_member_exits_like_etcd,
    }
}

//! What has changed in the behaviour of members and clients, and since when. Recorded runs play by the rules of their
//! time, so the code asks here what those were.

/// The behaviour of members and clients in a run, by the number of its edition. Higher ones are closer to etcd.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Behaviour(u64);

impl Behaviour {
    /// The behaviour of this edition. One that does not exist yet behaves as the newest.
    pub fn of_edition(edition: u64) -> Behaviour {
        Behaviour(edition)
    }
}

/// `since EDITION { /// What it means. name, … }`: a method for each name, which returns whether the run behaves so.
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
        /// A leader keeps track of leases from its first commit on. A lease that it has begun to revoke can't be renewed
        /// any more.
        revoking_lease_is_not_renewed,
        /// Clients repeat all calls that etcd's clients repeat, log in again for each stream, and try another endpoint
        /// when a learner refuses.
        clients_retry_like_etcd,
        /// A transaction may put keys, and also delete all keys from one on.
        txn_allows_put_with_open_ended_delete,
    }
    since 2 {
        /// A member whose disk is empty refuses to start, if the others know it.
        empty_disk_fails_startup,
        /// A process ends when it is told of commits beyond its log. Its disk has lost something.
        lost_log_ends_process,
        /// A disk with a damaged record is reported in the words of etcd 3.5.
        corrupt_wal_uses_etcd_error,
        /// A leader keeps its log while it sends a snapshot.
        snapshot_send_defers_compaction,
        /// The first members are known by name before they announce themselves.
        first_members_are_named,
        /// The port of a process is closed until it serves clients.
        port_closed_until_serving,
        /// A process shortens its first election timeout if it finds the others.
        startup_fast_forwards_election,
        /// A connection between members is no older than either of its ends.
        peer_restart_resets_connection_age,
        /// Members forget a call when the client's time is up.
        expired_calls_are_forgotten,
        /// Clients are told the term of the last applied entry, not one in which nobody was elected.
        responses_report_applied_term,
        /// A member without a leader says so when a lease should be kept alive.
        keep_alive_needs_leader,
        /// The first question to keep a lease alive has a time limit, and `lease keep-alive --once` takes the first answer.
        first_keep_alive_has_timeout,
        /// Clients never repeat a transaction, even one that only reads.
        txns_are_sent_once,
        /// `member add` doesn't ask for the list of members as well.
        member_add_skips_member_list,
        /// Endpoints can be written in every way that etcdctl understands. The port for members answers clients, too.
        parses_endpoints_like_etcdctl,
        /// A client has no answer yet while its command runs, even before that has asked anything.
        running_commands_are_pending,
        /// The checkers look at whether a member that starts still has what it helped to commit.
        checks_durability_on_start,
    }
    since 3 {
        /// A removed leader goes on leading, and its process ends only when another member knows of the removal. So the
        /// others can always elect the next leader.
        removed_leader_keeps_leading,
        /// After a snapshot, no message repeats what the snapshot said.
        snapshot_counts_as_commit_update,
        /// A member that was started with another name announces it.
        new_names_are_announced,
        /// A message over a connection to a process that has ended doesn't reach the next process.
        connections_end_with_process,
        /// An endpoint means the member that listens at the usual port of its machine, if several could be meant.
        endpoint_prefers_default_port,
        /// The leader of the largest cluster is the one that counts, if several clusters run.
        prefers_largest_cluster_leader,
        /// `endpoint health` tells the time of its first question alone.
        health_times_first_rpc_only,
        /// `--cluster` shows the certificates to all members.
        cluster_flag_reuses_certificates,
        /// An added member starts with the name that `member add` was given.
        added_members_keep_names,
        /// A majority is one of the voters, not of all members that ever existed.
        majority_excludes_removed_members,
        /// What clients miss after a snapshot was restored is reported as lost by that.
        attributes_data_loss_to_restore,
        /// Clusters that are founded beside the first one aren't compared with it.
        checks_clusters_separately,
    }
    since 4 {
        /// With `as_etcd`, a removed member's process ends after a second, whoever knows of the removal.
        removed_member_exits_like_etcd,
    }
}

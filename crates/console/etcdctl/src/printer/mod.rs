//! The state that a running command needs to print its responses: `Printer` and `Subcommand`.

pub(super) mod v2;

use super::kubectl::KubectlArgs;
use super::output::{Format, Output};
use super::version::Release;
use bytes::Bytes;
use quorum_cluster::{Header, Input, Status};
use quorum_kv::{AlarmMember, LeaseId};
use v2::V2Printer;

/// Prints the cluster's responses to a running command.
#[derive(Default, Debug)]
pub(crate) struct Printer {
    pub subcommand: Subcommand,
    pub format: Format,
    pub hex: bool,
    pub release: &'static Release,
    /// The output that the shell hasn't collected yet.
    pub out: Output,
    /// The child commands that the shell still has to run, in order.
    pub pending_spawns: Vec<ChildCommand>,
    /// Requests that `watch -i` has already read from standard input, to be sent as soon as the simulated client
    /// starts.
    pub initial_watch_requests: Vec<Input>,
    /// The snapshot that `snapshot save` has received: the file path, the contents, and the sending member's ID.
    pub received_snapshot: Option<(String, Bytes, u64)>,
}

/// A child command that `watch`, `exec-watch` or `lock` runs.
#[derive(Debug)]
pub(crate) struct ChildCommand {
    pub argv: Vec<String>,
    /// Additional environment variables, as names and values.
    pub env: Vec<(&'static str, String)>,
}

/// The running subcommand, with the state needed to print its responses.
#[derive(Default, Debug)]
pub(crate) enum Subcommand {
    /// A command that needs no state, such as `put`.
    #[default]
    Stateless,
    /// `get`. `usage_error` holds the message for an invalid combination of flags. If set, it is printed in place of
    /// the response.
    Get {
        value_only: bool,
        usage_error: Option<&'static str>,
    },
    /// `compaction`, with the revision to compact to.
    Compaction(i64),
    /// `watch`. `commands[i]` is the child command to run for each event of watch `i`, and may be empty.
    Watch {
        exec_commands: Vec<Vec<String>>,
        interactive: bool,
    },
    /// The `lease grant` command.
    LeaseGrant,
    /// `lease revoke`, with the ID of the lease to revoke.
    LeaseRevoke(LeaseId),
    /// `lease timetolive`, `lease list` or `lease keep-alive --once`.
    LeaseReadOrRenew { show_keys: bool },
    /// `lease keep-alive` without `--once`.
    KeepAlive,
    /// `lock`, with the child command to run while the lock is held.
    Lock { command: Vec<String>, held: bool },
    /// `elect`. `listen` is the `--listen` flag. `held` is set once the leader's key has been printed; without
    /// `--listen`, that means this client has won the election.
    Elect {
        listen: bool,
        has_printed_leader: bool,
    },
    /// `endpoint health`, with the endpoints as the user typed them.
    Health {
        endpoints: Vec<String>,
        rows: Vec<HealthRow>,
    },
    /// `endpoint status`, with the responses so far and whether any endpoint has failed. `quotas` has the ID and the
    /// quota in bytes of each member whose quota is not the default.
    Status {
        rows: Vec<StatusRow>,
        failed: bool,
        quotas: Vec<(u64, u64)>,
    },
    /// `endpoint hashkv`, with the value of `--rev`, the responses so far and the latest endpoint error.
    HashKv {
        revision: i64,
        rows: Vec<HashKvRow>,
        error: Option<String>,
    },
    /// `defrag`, with whether any endpoint has failed. Events carry no times, so the printed duration is `timeout_us`
    /// after a timeout, and otherwise `round_trip_us`, the configured latency to a member and back.
    Defrag {
        failed: bool,
        round_trip_us: u64,
        timeout_us: u64,
    },
    /// The `member list` command.
    MemberList,
    /// `member add`, with the new member's name and the raw value of `--peer-urls`.
    MemberAdd { name: String, urls: String },
    /// `member remove`, `member update` or `member promote`. The success message is `Member <id> <verb> cluster …`,
    /// where `verb` is a phrase such as `removed from`.
    MemberChange { id: u64, verb: &'static str },
    /// `move-leader`, with the new leader's member ID and the endpoints to name in an error message.
    MoveLeader { target: u64, endpoints: Vec<String> },
    /// The `alarm list` command.
    AlarmList,
    /// `alarm disarm`, with the alarms disarmed so far.
    AlarmDisarm(Vec<AlarmMember>),
    /// `snapshot save`, which downloads to a temporary file and then renames it to `path`. If `path` is unusable (a
    /// directory, for example), `rename_error` holds the error to report after the download.
    SnapshotSave {
        path: String,
        rename_error: Option<&'static str>,
    },
    /// A command that prints a fixed message on success, regardless of the output format. Holds the message.
    FixedMessage(String),
    /// A command that changes users or roles, with its success message for the `simple` format.
    AuthChange(String),
    /// `user get`, with the user's name.
    UserGet(String),
    /// The `user list` command.
    UserList,
    /// `user get --detail`. `roles` is a stack of the roles still to print.
    UserDetail {
        name: String,
        pending_roles: Vec<String>,
    },
    /// `role get`, with the role's name.
    RoleGet(String),
    /// The `role list` command.
    RoleList,
    /// A v2 API command.
    V2(V2Printer),
    /// A `kubectl` command.
    Kubectl(KubectlArgs),
}

/// A row of the `endpoint health` output.
#[derive(Debug)]
pub(crate) struct HealthRow {
    pub endpoint: String,
    /// The request latency, formatted as a Go duration.
    pub took: String,
    /// The error message, or an empty string if the endpoint is healthy.
    pub error: String,
}

/// A row of the `endpoint status` output.
#[derive(Debug)]
pub(crate) struct StatusRow {
    pub endpoint: String,
    pub header: Header,
    pub status: Box<Status>,
}

/// A row of the `endpoint hashkv` output.
#[derive(Debug)]
pub(crate) struct HashKvRow {
    pub endpoint: String,
    pub header: Header,
    pub hash: u32,
    /// The last revision that the hash covers.
    pub hash_revision: i64,
    pub compact_revision: i64,
}

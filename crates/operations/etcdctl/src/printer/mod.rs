//! What a running command has to know to print its results.

pub(super) mod v2;

use super::kubectl::KubectlArgs;
use super::output::{Format, Output};
use bytes::Bytes;
use quorum_cluster::{Header, Input, Status};
use quorum_kv::{AlarmMember, LeaseId};
use v2::V2Printer;

/// Prints what the cluster answers to a command.
#[derive(Default, Debug)]
pub(crate) struct Printer {
    pub subcommand: Subcommand,
    pub format: Format,
    pub hex: bool,
    /// What it has printed since the last event.
    pub out: Output,
    /// The commands to run after the last event, one after the other.
    pub pending_spawns: Vec<ChildCommand>,
    /// Inputs for its program as soon as that has started.
    pub initial_inputs: Vec<Input>,
    /// What `snapshot save` has received: the path of the file, what to write to it, and the id of the member that sent it.
    pub received_snapshot: Option<(String, Bytes, u64)>,
}

/// A command that `watch`, `exec-watch` or `lock` runs.
#[derive(Debug)]
pub(crate) struct ChildCommand {
    /// The command and its arguments.
    pub argv: Vec<String>,
    /// Additional environment variables: names and values.
    pub env: Vec<(&'static str, String)>,
}

/// The command, with what it has to remember.
#[derive(Default, Debug)]
pub(crate) enum Subcommand {
    /// One that has nothing to remember, such as `put`
    #[default]
    Stateless,
    /// `get`; prints the `complaint`, if there is one, instead of the answer
    Get {
        value_only: bool,
        usage_error: Option<&'static str>,
    },
    /// `compaction`
    Compaction(i64),
    /// `watch`, with the command of each watch that runs at its events
    Watch {
        commands: Vec<Vec<String>>,
        interactive: bool,
    },
    /// `lease grant`
    LeaseGrant,
    /// `lease revoke`
    LeaseRevoke(LeaseId),
    /// `lease timetolive`, `lease list` and `lease keep-alive --once`
    LeaseQuery { show_keys: bool },
    /// `lease keep-alive`
    KeepAlive,
    /// `lock`, with the command to run while it is held
    Lock { command: Vec<String>, held: bool },
    /// `elect`
    Elect { listen: bool, held: bool },
    /// `endpoint health`, with the endpoints as typed
    Health {
        endpoints: Vec<String>,
        rows: Vec<HealthRow>,
    },
    /// `endpoint status`
    Status {
        rows: Vec<(String, Header, Box<Status>)>,
        failed: bool,
    },
    /// `endpoint hashkv`
    HashKv {
        rows: Vec<(String, Header, u32, i64)>,
        error: Option<String>,
    },
    /// `defrag`
    Defrag { failed: bool },
    /// `member list`
    MemberList,
    /// `member add`
    MemberAdd { name: String, urls: String },
    /// `member remove`, `member update` and `member promote`
    MemberChange { id: u64, verb: &'static str },
    /// `move-leader`
    MoveLeader { target: u64, endpoints: Vec<String> },
    /// `alarm list`
    AlarmList,
    /// `alarm disarm`, with those that were disarmed
    AlarmDisarm(Vec<AlarmMember>),
    /// `snapshot save`, and why the file cannot have that name
    SnapshotSave {
        path: String,
        rename_error: Option<&'static str>,
    },
    /// Prints the same in every format
    FixedMessage(String),
    /// A change of users or roles, with the message for the simple format
    AuthChange(String),
    /// `user get`
    UserGet(String),
    /// `user list`
    UserList,
    /// `user get --detail`, with the roles that are not printed yet, the next one last
    UserDetail { name: String, roles: Vec<String> },
    /// `role get`
    RoleGet(String),
    /// `role list`
    RoleList,
    /// A command of the version 2 API
    V2(V2Printer),
    /// `kubectl`
    Kubectl(KubectlArgs),
}

/// A row of `endpoint health`.
#[derive(Debug)]
pub(crate) struct HealthRow {
    pub endpoint: String,
    /// How long the request took, as Go prints it.
    pub took: String,
    /// Empty if the endpoint is healthy.
    pub error: String,
}

//! A simulated cluster: members, clients, and the world that connects them.
//!
//! [`World`] is the whole simulated cluster. [`Action`] is the only way into it, the trace of
//! [`TraceEvent`]s the only way out. A [`Member`] joins a Raft node, a store and a disk; clients
//! send requests to any member and wait for answers.
//!
//! The life of a write: a client's packet reaches a member. The member puts the request into a log
//! entry and proposes it, through the leader if it is not the leader itself. Raft stores the entry
//! on a majority and commits it. Every member applies it to its store. The member that took the
//! request recognises its own entry and answers the client.

#![warn(missing_docs)]

mod action;
mod action_error;
mod address;
mod call;
mod client;
mod client_runtime;
mod command;
mod command_cache;
mod data_change;
mod deprecated;
mod endpoint;
mod environment;
mod fault;
mod flags;
mod identity;
pub mod kubernetes;
mod launch;
mod localized_enums;
mod member;
mod observation;
mod options;
mod program;
mod require;
mod retry;
mod trace;
mod traced_reason;
mod violation;
mod workload;
mod world;

pub use action::{Action, Links, MAX_DELAY_US, MAX_JUMP_US, Signal};
pub use action_error::ActionError;
pub use address::Address;
pub use call::{
    Call, CallResponse, CallResponseBody, Header, MemberUrls, NewMember, Status, TimeToLive,
    V2Wait, WatchCall, WatchRequest, WatchResponse,
};
pub use client::{ClientError, ClientId, Operation, OperationId, Outcome};
pub use command::{Command, CommandKind, Publish};
pub use data_change::{Certificates, DataChange, DataCopy, LogCut, Restore};
#[expect(deprecated, reason = "released names, for programs that use them")]
pub use deprecated::*;
pub use endpoint::{Security, strip_tls_prefix, with_tls_prefix};
pub use fault::{Fault, LinkFault, MemberFault, MessageFault, backup_data_dir};
pub use flags::{launch_flags, member_flags};
pub use identity::{
    CLUSTER_ID, DataDirOwner, MemberInfo, default_client_url, default_name, default_peer_url,
    machine_listening_at, member_id,
};
pub use launch::{
    CLUSTER_TOKEN, InitialCluster, Launch, LaunchSettings, check_url, default_data_dir,
};
pub use member::{
    ClusterMembership, Directory, Member, MemberSettings, Server, StateSnapshot, SyncCompletion,
    WalRecord,
};
pub use observation::{Counter, Observation, RecoveryMethod};
pub use options::{
    EDITION, MAX_DURATION_US, MAX_MEMBERS, TICK_US, WorldOptions, WorldOptionsError,
};
pub use program::{
    ClientSubcommand, Elect, Input, Lock, Login, ProcessId, Program, ProgramError, ProgramEvent,
    ProgramExit, ProgramRefusal, RpcId, V2ClientSubcommand, V2Failure,
};
pub use trace::{LossReason, Packet, StreamRequest, TraceEvent, TraceEventKind, WaitReason};
pub use violation::{Evidence, Property, Violation};
pub use workload::{KeyChoice, Workload, WorkloadError};
pub use world::{ActiveFault, RunningProgram, World};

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
mod claim;
mod client;
mod command;
mod data;
mod deprecated;
mod endpoint;
mod environment;
mod fault;
mod flags;
mod identity;
mod launch;
mod member;
mod options;
mod program;
mod recent;
mod require;
mod retry;
mod running;
mod sentences;
pub mod shop;
mod trace;
mod traced_reason;
mod violation;
mod workload;
mod world;

pub use action::{Action, Links, MAX_DELAY_US, MAX_JUMP_US, Signal};
pub use action_error::ActionError;
pub use address::Address;
pub use call::{
    Answer, AnswerBody, Call, Header, MemberUrls, NewMember, Status, TimeToLive, V2Wait,
    WatchAnswer, WatchCall, WatchRequest,
};
pub use claim::{Claim, Counter, Loss};
pub use client::{ClientError, ClientId, Operation, OperationId, Outcome};
pub use command::{Command, Order, Publish};
pub use data::{Certificates, DataChange, DataCopy, LogCut, Restore};
#[expect(deprecated, reason = "released names, for programs that use them")]
pub use deprecated::*;
pub use endpoint::{Security, as_typed, secured};
pub use fault::{Fault, LinkFault, MemberFault, MessageFault, kept_data_dir};
pub use flags::{flags, launch_flags};
pub use identity::{
    CLUSTER_ID, MemberInfo, Owner, machine_listening_at, member_id, usual_client_url, usual_name,
    usual_peer_url,
};
pub use launch::{
    CLUSTER_TOKEN, InitialCluster, Launch, LaunchSettings, check_url, usual_data_dir,
};
pub use member::{Directory, Member, MemberSettings, Receipt, Record, Roster, Server, StateCopy};
pub use options::{
    EDITION, MAX_DURATION_US, MAX_MEMBERS, TICK_US, WorldOptions, WorldOptionsError,
};
pub use program::{
    Elect, End, Input, Job, Lock, Login, Program, ProgramError, ProgramEvent, ProgramRefusal,
    Question, RunId, V2Failure, V2Job,
};
pub use trace::{Fact, LossReason, Packet, TraceEvent, Upstream, WaitReason};
pub use violation::{Evidence, Property, Violation};
pub use workload::{KeyChoice, Workload, WorkloadError};
pub use world::{ActiveFault, RunningProgram, World};

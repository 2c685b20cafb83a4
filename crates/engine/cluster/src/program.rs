//! Client programs, which simulate `etcdctl` commands from start to exit.
//!
//! A [`Program`] is plain data. The simulation runs it as a client process that behaves like `etcdctl` and etcd's
//! client library: it connects to its endpoints, sends requests, retries when that is safe, and gives up at its
//! deadline. The process reports [`ProgramEvent`]s, which appear in the trace as
//! [`TraceEventKind::Ran`](super::TraceEventKind::Ran).

use super::call::{Call, CallResponse, Header, MemberUrls, NewMember, V2Wait, WatchRequest};
use super::client::ClientError;
use super::localized_enums::{impl_to_phrase_value, localized_enums, phrase};
use bytes::Bytes;
use quorum_base::codec::{decode, encode, impl_enum_codec, impl_struct_codec, serde_as_bytes};
use quorum_kv::{DecodeError, LeaseId, Request};
use serde::Serialize;

/// The id of a client process (a running [`Program`]). Ids start at 1 and are unique within a simulation run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct ProcessId(pub u64);

/// Prints `RunId(1)` rather than `ProcessId(1)`. The text must stay the same, because it appears in the expected output
/// of tests and in the output of the `quorum-headless chaos` command.
impl std::fmt::Debug for ProcessId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("RunId").field(&self.0).finish()
    }
}

impl_to_phrase_value! {
    ProcessId: id => id.0;
}

/// The id of a remote procedure call (RPC) made by a client process. An RPC keeps its id across retries, while each
/// attempt is a separate [`Operation`](crate::Operation).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct RpcId {
    /// The client process that makes the RPC.
    #[doc(alias = "process")]
    pub run: ProcessId,
    /// The sequence number of the RPC within its process, starting at 1.
    pub number: u64,
}

/// A parsed `etcdctl` command for a simulated client to run: a subcommand and the global flags.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Program {
    /// The addresses to connect to (`--endpoints`), such as `127.0.0.1:2379` or `http://localhost:22379`.
    pub endpoints: Vec<String>,
    /// The credentials to log in with (`--user`), or `None` to skip authentication.
    pub user: Option<Login>,
    /// The timeout for each call, in microseconds (`--command-timeout`). For the v2 API, it limits the whole command.
    /// Some subcommands, such as [`ClientSubcommand::Patient`], ignore it.
    pub command_timeout_us: u64,
    /// The `etcdctl` subcommand to execute, such as `put` or `watch`, with its arguments.
    #[doc(alias = "subcommand")]
    pub job: ClientSubcommand,
}

/// The credentials with which a client logs in.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Login {
    /// The name of the user.
    pub name: String,
    /// The password, in plaintext.
    pub password: String,
}

/// The `etcdctl` subcommand that a [`Program`] executes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum ClientSubcommand {
    /// Sends one call to any endpoint, and reports the response as [`ProgramEvent::Answered`].
    Call(Call),
    /// Sends one call to any endpoint, waits for the response without a timeout, and reports it as
    /// [`ProgramEvent::Answered`]. Used for `txn`, `snapshot save`, `lease list`, `lease timetolive`, `lease keep-alive
    /// --once`, and all `user` and `role` commands.
    #[doc(alias = "CallWithoutTimeout")]
    Patient(Call),
    /// Sends a call to each endpoint in turn, each time with the command timeout. Used for `endpoint status`, `endpoint
    /// hashkv` and `defrag`. Reports [`ProgramEvent::Answered`] or [`ProgramEvent::Failed`] for each endpoint.
    #[doc(alias = "EachEndpoint")]
    Each(Call),
    /// Fetches the member list, and sends a call to each member in turn (`--cluster`). Reports
    /// [`ProgramEvent::Answered`] or [`ProgramEvent::Failed`] for each member.
    EachMember(Call),
    /// Checks concurrently whether each endpoint can get an entry committed (`endpoint health`). Reports a
    /// [`ProgramEvent::Health`] for each endpoint.
    Health,
    /// Fetches the member list, and checks the health of every member (`endpoint health --cluster`). Reports a
    /// [`ProgramEvent::Health`] for each member.
    HealthOfMembers,
    /// Watches keys until all watches are canceled or the command is interrupted. As in etcd's client library, a watch
    /// fails over to another member if its member goes down. More watches can be added while the command runs, with
    /// [`Input::Watch`].
    Watch(Vec<WatchRequest>),
    /// Keeps renewing a lease (`etcdctl lease keep-alive`) until the lease expires or is revoked, or the command is
    /// interrupted.
    KeepAlive(LeaseId),
    /// Waits to acquire a distributed lock (`etcdctl lock`), and then reports [`ProgramEvent::Locked`].
    Lock(Lock),
    /// Competes with other clients in a named election (`etcdctl elect`), which is unrelated to Raft elections. The
    /// client enters by creating a key. When it wins, it reports that key as [`ProgramEvent::Answered`]. It remains the
    /// winner until the command is interrupted.
    Elect(Elect),
    /// Follows the named election among clients, without competing in it (`etcdctl elect --listen`). Reports each
    /// winner's key as [`ProgramEvent::Answered`], until the command is interrupted.
    Observe(Bytes),
    /// Finds the leader among the endpoints, and asks it to transfer leadership to the member with this etcd member id
    /// (`move-leader`). Reports [`ProgramEvent::Moved`] or [`ProgramEvent::NoLeaderEndpoint`].
    MoveLeader(u64),
    /// Adds a member to the cluster, and reports the response as [`ProgramEvent::Answered`].
    MemberAdd(NewMember),
    /// Disarms all alarms (`alarm disarm`), and reports a [`ProgramEvent::Answered`] for each alarm.
    #[default]
    Disarm,
    /// Fetches a user and its roles (`user get --detail`). Reports the response for the user, and then a response for
    /// each role, sorted by role name.
    UserDetail(String),
    /// Enables authentication, creating the `root` role and granting it to the root user if necessary. Reports one
    /// [`ProgramEvent::Answered`].
    AuthEnable,
    /// Runs a subcommand of etcd's legacy v2 API. The client fetches the member list from the endpoints, and then sends
    /// its request to those members. It fails with [`ProgramError::Unavailable`] if none of them responds.
    V2(V2ClientSubcommand),
}

/// The arguments of `etcdctl lock`, which acquires a distributed lock.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Lock {
    /// The name of the lock.
    pub name: Bytes,
    /// The time to live of the lock's lease, in seconds (`--ttl`).
    pub ttl: i64,
    /// Whether to hold the lock until `etcdctl lock` is interrupted. If `false`, the lock is released as soon as it is
    /// acquired, as if `etcdctl lock NAME COMMAND` ran a command that exits at once.
    pub hold: bool,
}

/// The arguments of `etcdctl elect`, which lets clients compete to become the leader of their own application. This is
/// unrelated to Raft elections.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Elect {
    /// The name of the election among clients (`etcdctl elect NAME`). Clients that use the same name compete with each
    /// other.
    pub name: Bytes,
    /// The value that the client publishes if it wins the election among clients (`etcdctl elect NAME PROPOSAL`). It is
    /// not a Raft proposal.
    pub proposal: Bytes,
    /// The time to live of the client's lease, in seconds. The client drops out of the `etcdctl elect` election if this
    /// lease expires.
    pub ttl: i64,
}

/// An `etcdctl` subcommand for the v2 API.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum V2ClientSubcommand {
    /// Sends one call, and reports the response as [`ProgramEvent::Answered`].
    Call(Call),
    /// Waits for the next change to a key, and reports it as [`ProgramEvent::Answered`].
    Watch(V2Wait),
    /// Reports every future change to a key (`watch --forever`).
    WatchForever(V2Wait),
    /// Lists the members. Reports two [`ProgramEvent::Answered`] events: the member list, and then the leader.
    #[default]
    Members,
    /// Checks `/health` on every member. Reports the member list as [`ProgramEvent::Answered`], followed by
    /// [`ProgramEvent::Answered`] or [`ProgramEvent::Failed`] for each client URL.
    ClusterHealth,
    /// Adds a member with this peer URL. Reports two [`ProgramEvent::Answered`] events: the old member list, and then
    /// the new member with the updated list.
    MemberAdd(String),
    /// Removes the member with this id. Reports the old member list as [`ProgramEvent::Answered`]. If the member was in
    /// that list, also reports the updated list.
    MemberRemove(u64),
    /// Changes a member's peer URLs. Reports the old member list as [`ProgramEvent::Answered`]. If the member was in
    /// that list, also reports the updated list.
    MemberUpdate(MemberUrls),
}

/// Interactive input for a running `etcdctl` command, sent with [`Action::Feed`](crate::Action::Feed).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Input {
    /// Adds a watch, like typing a `watch` line in `etcdctl watch -i`.
    Watch(WatchRequest),
    /// Requests a progress notification for all watches, like typing `progress` in `etcdctl watch -i`.
    #[default]
    Progress,
    /// Kills the `etcdctl` process without any cleanup. A lock that it holds isn't released until its lease expires.
    Exit,
}

impl_enum_codec! {
    ClientSubcommand {
        0 => Call(it), 1 => Patient(it), 2 => Each(it), 3 => EachMember(it), 4 => Health,
        5 => HealthOfMembers, 6 => Watch(it), 7 => KeepAlive(it), 8 => Lock(it), 9 => Elect(it),
        10 => Observe(it), 11 => MoveLeader(it), 12 => MemberAdd(it), 13 => Disarm,
        14 => UserDetail(it), 15 => AuthEnable, 16 => V2(it),
    }
    V2ClientSubcommand {
        0 => Call(it), 1 => Watch(it), 2 => WatchForever(it), 3 => Members, 4 => ClusterHealth,
        5 => MemberAdd(it), 6 => MemberRemove(it), 7 => MemberUpdate(it),
    }
    Input { 0 => Watch(it), 1 => Progress, 2 => Exit }
}

impl_struct_codec! {
    Program { endpoints, user, command_timeout_us, job }
    Login { name, password }
    Lock { name, ttl, hold }
    Elect { name, proposal, ttl }
}

serde_as_bytes!(Program, Input);

/// An event reported by a running [`Program`]: the structured equivalent of `etcdctl`'s output.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum ProgramEvent {
    /// A long-running `etcdctl` command has finished its setup:
    ///
    /// - `watch` has created all its watches.
    /// - `lock` or `elect` has joined the queue of competing clients, possibly at the front.
    /// - `elect --listen` has looked up the current winner.
    /// - `lease keep-alive` has renewed its lease once.
    Ready,
    /// A call received a successful response.
    #[doc(alias = "Response")]
    Answered {
        /// The endpoint that responded, for a command that queries each endpoint separately, such as `endpoint status`.
        /// Empty for other commands.
        endpoint: String,
        /// The response to the call.
        #[doc(alias = "response")]
        answer: CallResponse,
    },
    /// A watch received a message: key changes, a progress notification (without events), or a cancellation.
    #[doc(alias = "WatchResponse")]
    Watched {
        /// The index of the watch that received the message, among the watches of one `etcdctl watch` command. Starts
        /// at 0.
        watch: u64,
        /// The watch message. Its body is a [`CallResponseBody::Watch`](super::CallResponseBody::Watch).
        #[doc(alias = "response")]
        answer: CallResponse,
    },
    /// A call to one endpoint failed, in a command that queries each endpoint separately. The command continues with
    /// the next endpoint.
    Failed {
        /// The endpoint that failed.
        endpoint: String,
        /// The error that the call to this endpoint failed with.
        error: ProgramError,
    },
    /// The result of `etcdctl endpoint health` for one endpoint.
    Health {
        /// The endpoint whose health was checked.
        endpoint: String,
        /// The duration of the endpoint's health check, in microseconds.
        took_us: u64,
        /// etcd's error message, or `None` if the endpoint is healthy.
        error: Option<String>,
    },
    /// An `etcdctl lock` command acquired its lock.
    Locked {
        /// The response to the client's final read of the lock's `key`. The client makes that read to confirm that it
        /// owns the lock.
        #[doc(alias = "response")]
        answer: CallResponse,
        /// The key that `etcdctl lock` created. The client owns the lock for as long as this key exists.
        key: Bytes,
    },
    /// An `etcdctl lease keep-alive` command renewed its lease.
    KeptAlive {
        /// The response header, which identifies the responding member.
        header: Header,
        /// The id of the renewed lease.
        id: LeaseId,
        /// The lease's new time to live, in seconds.
        ttl: i64,
    },
    /// The lease that a `lease keep-alive`, `lock` or `elect` command was renewing has expired or been revoked.
    #[doc(alias = "LeaseExpired")]
    LeaseGone {
        /// The id of the expired or revoked lease.
        id: LeaseId,
    },
    /// A leadership transfer (`move-leader`) succeeded.
    #[doc(alias = "LeadershipTransferred")]
    Moved {
        /// The etcd member id of the leader before the transfer.
        from: u64,
        /// The etcd member id of the leader after the transfer.
        to: u64,
    },
    /// A leadership transfer (`move-leader`) is impossible because none of the endpoints is the leader.
    NoLeaderEndpoint,
    /// The `etcdctl` command exited. This is always its last event.
    #[doc(alias = "Exited")]
    Ended(ProgramExit),
}

/// The exit status of a simulated `etcdctl` command ([`Program`]).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum ProgramExit {
    /// The command ran to completion. If it queries each endpoint separately, some endpoints may still have failed.
    Done,
    /// The command exited with an error.
    Failed(ProgramError),
    /// The command was interrupted, as by Ctrl-C, and exited after cleaning up.
    Interrupted,
}

/// An error in a simulated `etcdctl` command ([`Program`]), or in one of its calls.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum ProgramError {
    /// A call to the cluster failed.
    Call(ClientError),
    /// The client couldn't log in with the credentials from `--user`. etcdctl exits with code 2 in this case.
    Login(ClientError),
    /// A command with `--cluster` couldn't fetch the member list from its endpoints.
    Members(ClientError),
    /// The server canceled a watch. The preceding [`ProgramEvent::Watched`] contains the reason.
    WatchCanceled,
    /// The lease of an `etcdctl lock` command expired before the command acquired the lock. etcd calls this lease a
    /// session.
    SessionExpired,
    /// The command has no endpoints to connect to: [`Program::endpoints`] is empty.
    NoEndpoints,
    /// `snapshot save` requires exactly one endpoint, but was given the listed endpoints.
    ManyEndpoints(Vec<String>),
    /// No endpoint responded to a v2 API command.
    Unavailable {
        /// Whether the command failed while syncing the member list. A command for etcd's v2 API fetches that list
        /// before it sends its own request.
        at_sync: bool,
        /// The address and failure of each endpoint, in the order in which they were tried.
        endpoints: Vec<(String, V2Failure)>,
    },
    /// One endpoint was unreachable during a command for etcd's legacy v2 API. Only commands that query each endpoint
    /// separately, such as `cluster-health`, report this error.
    V2(V2Failure),
}

impl From<ClientError> for ProgramError {
    fn from(error: ClientError) -> ProgramError {
        ProgramError::Call(error)
    }
}

/// The reason why an endpoint failed to respond to a v2 API request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum V2Failure {
    /// The connection was refused, because no process is listening at the endpoint.
    Refused,
    /// The client timed out waiting for the response header.
    HeaderTimeout,
    /// The member doesn't know of a leader.
    NoLeader,
}

localized_enums! {
    /// The reason why a simulated `etcdctl` command ([`Program`]) is rejected before it starts.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
    pub enum ProgramRefusal {
        /// The number of endpoints or watches exceeds [`Program::MAX_ENDPOINTS_OR_WATCHES`].
        TooMany(n: usize) => phrase!("error.program",
            "a command cannot have more than {most} endpoints or watches (got {n})", most = Program::MAX_ENDPOINTS_OR_WATCHES, n);
    }
}

impl Program {
    /// The maximum number of endpoints in one `etcdctl` command. The same limit applies to the watches that `etcdctl
    /// watch` starts with.
    pub const MAX_ENDPOINTS_OR_WATCHES: usize = 256;

    /// Checks the number of endpoints and watches.
    ///
    /// # Errors
    /// Returns an error if either number exceeds [`Program::MAX_ENDPOINTS_OR_WATCHES`].
    pub fn validate(&self) -> Result<(), ProgramRefusal> {
        let watches = match &self.job {
            ClientSubcommand::Watch(watches) => watches.len(),
            _ => 0,
        };
        match self.endpoints.len().max(watches) {
            count if count > Program::MAX_ENDPOINTS_OR_WATCHES => {
                Err(ProgramRefusal::TooMany(count))
            }
            _ => Ok(()),
        }
    }

    /// etcdctl's default `--command-timeout`, in microseconds.
    pub const COMMAND_TIMEOUT_US: u64 = 5_000_000;

    /// Creates an `etcdctl` command that runs the subcommand `job` against `endpoints`, with the default timeout and
    /// without credentials.
    pub fn new(endpoints: Vec<String>, job: ClientSubcommand) -> Program {
        Program {
            endpoints,
            user: None,
            command_timeout_us: Program::COMMAND_TIMEOUT_US,
            job,
        }
    }

    /// Creates an `etcdctl` command that sends a single key-value request to one of `endpoints`.
    pub fn request(endpoints: Vec<String>, request: Request) -> Program {
        Program::new(endpoints, ClientSubcommand::Call(Call::Store(request)))
    }

    /// Serializes this `etcdctl` command to bytes that [`Program::decode`] can read.
    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    /// Deserializes an `etcdctl` command.
    ///
    /// # Errors
    /// Returns an error if the bytes were not produced by [`Program::encode`].
    pub fn decode(bytes: &[u8]) -> Result<Program, DecodeError> {
        decode(bytes)
    }
}

impl Input {
    /// Serializes this input to bytes that [`Input::decode`] can read.
    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    /// Deserializes input for a running `etcdctl` command.
    ///
    /// # Errors
    /// Returns an error if the bytes were not produced by [`Input::encode`].
    pub fn decode(bytes: &[u8]) -> Result<Input, DecodeError> {
        decode(bytes)
    }
}

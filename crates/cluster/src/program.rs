//! Programs: what a client does from the moment when somebody types a command until the command
//! ends.
//!
//! A [`Program`] is data. The world runs it on the client's actor, as etcd's client library and
//! `etcdctl` would: it connects to the endpoints, asks, waits, asks again where that is safe, and
//! gives up when its time is over. What comes out are [`ProgramEvent`]s, in the trace as
//! [`Fact::Ran`](super::Fact::Ran).

use super::call::{Call, CallResponse, Header, MemberUrls, NewMember, V2Wait, WatchRequest};
use super::client::ClientError;
use super::localized_enums::{impl_to_phrase_value, localized_enums, phrase};
use bytes::Bytes;
use quorum_base::codec::{decode, encode, impl_enum_codec, impl_struct_codec, serde_as_bytes};
use quorum_kv::{DecodeError, LeaseId, Request};
use serde::Serialize;

/// The id of a run of a program, unique in a world and counted from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct ProcessId(pub u64);

/// Prints `RunId(1)`: the golden files of links and the output of `quorum-headless chaos` contain the released name.
impl std::fmt::Debug for ProcessId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("RunId").field(&self.0).finish()
    }
}

impl_to_phrase_value! {
    ProcessId: id => id.0;
}

/// A question of a program. Several operations may be needed to answer it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct RpcId {
    /// The run that asks.
    pub run: ProcessId,
    /// The number of the question in that run, from 1.
    pub number: u64,
}

/// A command, with the settings that `etcdctl` takes from its flags.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Program {
    /// The addresses to talk to, as typed: `127.0.0.1:2379`, `http://localhost:22379`.
    pub endpoints: Vec<String>,
    /// The user who asks (`--user`); `None` without a login.
    pub user: Option<Login>,
    /// The time limit of a call, in microseconds (`--command-timeout`; in version 2, the limit for
    /// the whole command). Some jobs ignore it.
    pub command_timeout_us: u64,
    /// What the command does.
    pub job: ClientSubcommand,
}

/// A user with a password.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Login {
    /// The name of the user.
    pub name: String,
    /// The password, as typed.
    pub password: String,
}

/// What a command does.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum ClientSubcommand {
    /// One call to any endpoint. The event is [`ProgramEvent::Answered`].
    Call(Call),
    /// The same without the command timeout: `txn`, `snapshot save`, `lease list`, `lease
    /// timetolive`, `lease keep-alive --once` and all `user` and `role` commands wait for as long
    /// as it takes.
    Patient(Call),
    /// The same call to each endpoint, one after the other, each with the command timeout:
    /// `endpoint status`, `endpoint hashkv`, `defrag`. For each endpoint there is an
    /// [`ProgramEvent::Answered`] or a [`ProgramEvent::Failed`].
    Each(Call),
    /// The same for all members that the endpoints know, instead of the endpoints (`--cluster`).
    EachMember(Call),
    /// Asks all endpoints at once whether they can get an entry committed. For each there is a
    /// [`ProgramEvent::Health`].
    Health,
    /// The same for all members that the endpoints know (`--cluster`).
    HealthOfMembers,
    /// Watches keys until all watches are cancelled or the program is interrupted. As with etcd's
    /// client library, a watch whose member is gone goes on at another one.
    /// [`Action::Feed`](super::Action::Feed) can add more watches.
    Watch(Vec<WatchRequest>),
    /// Keeps a lease alive until it is gone or the program is interrupted.
    KeepAlive(LeaseId),
    /// Waits for a lock: [`ProgramEvent::Locked`].
    Lock(Lock),
    /// Campaigns in an election, and leads until the program is interrupted. The event is
    /// [`ProgramEvent::Answered`] with the key of this candidate.
    Elect(Elect),
    /// Reports who wins the elections of this name, until the program is interrupted: each time a
    /// [`ProgramEvent::Answered`] with the winner's key.
    Observe(Bytes),
    /// Looks for the leader among the endpoints, and asks it to transfer the leadership to the
    /// member with this id: [`ProgramEvent::Moved`] or [`ProgramEvent::NoLeaderEndpoint`].
    MoveLeader(u64),
    /// Adds a member: [`ProgramEvent::Answered`].
    MemberAdd(NewMember),
    /// Disarms all alarms: a [`ProgramEvent::Answered`] for each.
    #[default]
    Disarm,
    /// Shows a user and its roles (`user get --detail`): the answer about the user, then one about
    /// each role, in the order of the names.
    UserDetail(String),
    /// Enables authentication. The role of root is created and granted if it is missing. One
    /// [`ProgramEvent::Answered`].
    AuthEnable,
    /// A command of the version 2 API. It first asks the endpoints for the members, and then the
    /// members for the answer. If none answers, it fails with [`ProgramError::Unavailable`].
    V2(V2ClientSubcommand),
}

/// A lock to wait for.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Lock {
    /// The name of the lock.
    pub name: Bytes,
    /// The time to live of the lease, in seconds (`--ttl`).
    pub ttl: i64,
    /// Whether the lock is held until the program is interrupted. If not, it is released at once,
    /// as after a command that takes no time.
    pub hold: bool,
}

/// An election to win.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Elect {
    /// The name of the election.
    pub name: Bytes,
    /// The value that the winner proclaims.
    pub proposal: Bytes,
    /// The time to live of the lease, in seconds.
    pub ttl: i64,
}

/// What a command of the version 2 API does.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum V2ClientSubcommand {
    /// One call: [`ProgramEvent::Answered`].
    Call(Call),
    /// Waits for the next change of a key: [`ProgramEvent::Answered`].
    Watch(V2Wait),
    /// Reports all changes of a key from now on (`--forever`).
    WatchForever(V2Wait),
    /// Lists the members, and which of them leads: two [`ProgramEvent::Answered`], the list and the
    /// leader.
    #[default]
    Members,
    /// Lists the members, then asks for `/health` at each: a [`ProgramEvent::Answered`] with the
    /// list, then for each client URL a [`ProgramEvent::Answered`] or [`ProgramEvent::Failed`].
    ClusterHealth,
    /// Adds a member with this peer URL: [`ProgramEvent::Answered`] with the members before, then
    /// with the new one and those after.
    MemberAdd(String),
    /// Removes a member: [`ProgramEvent::Answered`] with the members before, then, if it is among
    /// them, with those after.
    MemberRemove(u64),
    /// Changes the peer URLs of a member: the same events.
    MemberUpdate(MemberUrls),
}

/// Input for a running program.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Input {
    /// Adds a watch (a line of `watch -i`).
    Watch(WatchRequest),
    /// Asks for the progress of all watches (`progress` in `watch -i`).
    #[default]
    Progress,
    /// Ends the process at once, without cleaning up: its locks are held until its lease expires.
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

/// An event that a program reports.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum ProgramEvent {
    /// The program is set up: all watches are created, a lock is held or waited for, an election is
    /// waited for, or a lease was kept alive once.
    Ready,
    /// A call was answered.
    Answered {
        /// The endpoint, if the program asks each of them; otherwise empty.
        endpoint: String,
        /// The answer. For a watch: events, progress, or the end.
        answer: CallResponse,
    },
    /// A watch has received a message: events, progress (no events), or its end.
    Watched {
        /// The number of the watch in the program, from 0.
        watch: u64,
        /// The answer; its body is [`CallResponseBody::Watch`](super::CallResponseBody::Watch).
        answer: CallResponse,
    },
    /// An endpoint failed, and the program goes on with the next.
    Failed {
        /// The endpoint.
        endpoint: String,
        /// Why it failed.
        error: ProgramError,
    },
    /// The result of a health check.
    Health {
        /// The endpoint.
        endpoint: String,
        /// The duration of the check, in microseconds.
        took_us: u64,
        /// The problem, in etcd's words; `None` if the endpoint is healthy.
        error: Option<String>,
    },
    /// The program holds a lock.
    Locked {
        /// The answer to the last read of the program's own key.
        answer: CallResponse,
        /// The key of this program, which stands for the lock.
        key: Bytes,
    },
    /// A lease was kept alive.
    KeptAlive {
        /// The header of the answer, with the member that gave it.
        header: Header,
        /// The id of the lease.
        id: LeaseId,
        /// Its time to live, in seconds.
        ttl: i64,
    },
    /// A lease that the program wanted to keep alive is gone.
    LeaseGone {
        /// The id of the lease.
        id: LeaseId,
    },
    /// The leadership was transferred.
    Moved {
        /// The id of the old leader.
        from: u64,
        /// The id of the new leader.
        to: u64,
    },
    /// None of the endpoints leads.
    NoLeaderEndpoint,
    /// The program has ended. This is its last event.
    Ended(ProgramExit),
}

/// How a program ended.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum ProgramExit {
    /// The program did everything that it had to do. (Calls to single endpoints may have failed.)
    Done,
    /// The program gave up.
    Failed(ProgramError),
    /// The program was interrupted, and has cleaned up.
    Interrupted,
}

/// Why a program, or a part of it, failed.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum ProgramError {
    /// A call failed.
    Call(ClientError),
    /// The client could not log in (`--user`); etcdctl ends with exit code 2.
    Login(ClientError),
    /// The endpoints did not name the members (`--cluster`).
    Members(ClientError),
    /// The server cancelled a watch; the event before this one says why.
    WatchCanceled,
    /// The lease of a lock or an election ran out before it was won.
    SessionExpired,
    /// The program has no endpoints.
    NoEndpoints,
    /// A snapshot can only be taken from a single endpoint.
    ManyEndpoints(Vec<String>),
    /// The version 2 API: no endpoint answered.
    Unavailable {
        /// Whether already the question for the members failed.
        at_sync: bool,
        /// The address and the failure of each endpoint, in the order in which they were asked.
        endpoints: Vec<(String, V2Failure)>,
    },
    /// The version 2 API: the endpoint could not be reached, in a command that asks each of them.
    V2(V2Failure),
}

impl From<ClientError> for ProgramError {
    fn from(error: ClientError) -> ProgramError {
        ProgramError::Call(error)
    }
}

/// Why an endpoint of the version 2 API gave no answer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum V2Failure {
    /// No process listens there.
    Refused,
    /// The answer's header did not come in time.
    HeaderTimeout,
    /// The member knows no leader.
    NoLeader,
}

localized_enums! {
    /// Why a program is refused before it begins.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
    pub enum ProgramRefusal {
        /// Too many endpoints or watches.
        TooMany(n: usize) => phrase!("error.program",
            "a command cannot have more than {most} endpoints or watches (got {n})", most = Program::MAX_ENDPOINTS_OR_WATCHES, n);
    }
}

impl Program {
    /// The most endpoints of a program, and the most watches with which it can begin.
    pub const MAX_ENDPOINTS_OR_WATCHES: usize = 256;

    /// Checks the limits.
    ///
    /// # Errors
    /// The first limit that is exceeded.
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

    /// A command with the default settings.
    pub fn new(endpoints: Vec<String>, job: ClientSubcommand) -> Program {
        Program {
            endpoints,
            user: None,
            command_timeout_us: Program::COMMAND_TIMEOUT_US,
            job,
        }
    }

    /// A command that sends one request to the store.
    pub fn request(endpoints: Vec<String>, request: Request) -> Program {
        Program::new(endpoints, ClientSubcommand::Call(Call::Store(request)))
    }

    /// Serializes the program.
    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    /// Deserializes a program.
    ///
    /// # Errors
    /// The bytes were not made by [`Program::encode`].
    pub fn decode(bytes: &[u8]) -> Result<Program, DecodeError> {
        decode(bytes)
    }
}

impl Input {
    /// Serializes the input.
    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    /// Deserializes an input.
    ///
    /// # Errors
    /// The bytes were not made by [`Input::encode`].
    pub fn decode(bytes: &[u8]) -> Result<Input, DecodeError> {
        decode(bytes)
    }
}

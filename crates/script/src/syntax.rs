//! The content of a script, as typed values. Whatever can be checked without running it has been checked: member names
//! exist, keys and values keep etcd's limits, options fit together.

use super::comparison::NumericPredicate;
use super::faults::{Fault, Timing};
use super::members::{MemberSelection, Members, Target};
use bytes::Bytes;
use quorum_cluster::kubernetes::Kubectl;
use quorum_cluster::{ClientId, Signal, WorldOptions};
use quorum_kv::Request;
use quorum_raft::{Index, NodeId, Term};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Script {
    /// The cluster that it starts.
    pub start: Start,
    /// Everything after that, in order.
    pub statements: Vec<Statement>,
}

impl Script {
    /// Whether the script itself tests for `safe`. If it does, a violated safety property alone does not fail it.
    pub(super) fn has_safety_predicate(&self) -> bool {
        self.statements
            .iter()
            .any(|statement| match &statement.kind {
                StatementKind::Expect(condition) | StatementKind::WaitUntil { condition, .. } => {
                    let mut predicates = condition.tests.iter();
                    predicates.any(|(_, predicate)| *predicate == Predicate::Safe)
                }
                _ => false,
            })
    }
}

/// The first statement: `start 5 members seed 7`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Start {
    /// Its line, from 1.
    pub line: usize,
    /// The options of the world; they have been validated.
    pub options: WorldOptions,
    /// The seed; 1 if none is given.
    pub seed: u64,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Statement {
    /// Its line, from 1.
    pub line: usize,
    /// As it was written, without comment and surrounding space.
    pub text: String,
    pub kind: StatementKind,
}

/// What a statement does.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StatementKind {
    /// `put`, `get`, `delete`: a client sends a request.
    Request {
        request: Request,
        /// The member that is asked.
        via: Target,
        client: ClientId,
    },
    /// `add`, `remove`, `promote`: a client asks for a change of the membership.
    Membership {
        change: MembershipChange,
        /// The member that is asked.
        via: Target,
        client: ClientId,
    },
    /// `compact`, `defrag`, `disarm`, `move-leader`: a client asks for maintenance.
    Maintenance {
        work: Maintenance,
        /// The member that is asked.
        via: Target,
        client: ClientId,
    },
    /// `pause client A`, `resume client A`, `kill client A`
    Client(Signal, ClientId),
    /// `restore`: creates data directories from the copy that `keep` has made of a member's.
    Restore(Members, Target),
    /// `join`: members that were added start for the first time.
    Join(Members),
    /// `crash`
    Crash(Members),
    /// `restart`
    Restart(Members),
    /// `cut`: at least two groups; `None` stands for `others`, all members not named.
    Cut(Vec<Option<Members>>),
    /// `heal`
    Heal,
    /// `time-out`
    TimeOut(Target),
    /// A fault begins or ends.
    Fault(Fault),
    /// A statement that is done later, or undone later.
    Timed(Box<StatementKind>, Timing),
    /// `let`: gives a name to the member that the target means now.
    Let {
        name: String,
        /// The member that gets the name.
        target: Target,
    },
    /// `wait`: time passes, in microseconds.
    Wait(u64),
    /// `wait until`
    WaitUntil {
        condition: Condition,
        /// How long it may take, in microseconds.
        within_us: u64,
    },
    /// `step`: lets this many events happen.
    Step(u64),
    /// `expect`
    Expect(Condition),
    /// `start` in a step of a lesson: another cluster takes the place of the session, and all names are forgotten.
    Start(Box<Start>),
    /// `shop 3 workers 6 pods`
    Shop { workers: u8, pods: u8 },
    /// `crash worker3`
    CrashWorkers(Vec<ClientId>),
    /// `restart worker3`
    RestartWorkers(Vec<ClientId>),
    /// `kubectl get pods`, and the line as it was written.
    Kubectl(Kubectl, String),
}

/// Maintenance that a client asks for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Maintenance {
    /// `compact 5`: discards the history before this revision.
    Compact(u64),
    /// `defrag`: releases the free space in the member's database.
    Defrag,
    /// `disarm`: clears all alarms.
    Disarm,
    /// `move-leader`: transfers the leadership.
    MoveLeader(Target),
}

/// A change of the membership.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MembershipChange {
    /// `add`
    Add {
        /// The number that the new member will have.
        member: NodeId,
        /// Whether it is a learner at first.
        learner: bool,
        /// The peer URL that the others will use, if that is not the real one.
        at: Option<String>,
    },
    /// `remove`
    Remove(Target),
    /// `promote`
    Promote(Target),
}

/// Something that is true or false at a moment: all of its tests hold, joined by `and`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Condition {
    /// As it was written.
    pub text: String,
    /// The tests, and whether `not` stands before each of them.
    pub tests: Vec<(bool, Predicate)>,
}

/// A single test.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Predicate {
    /// `leader`: a running member leads, and a majority of the voters, itself included, know it as the leader of its
    /// term and are not cut off from it.
    LeaderKnown,
    /// `leader is infra2`: both are the same member.
    Same(Target, Target),
    /// Whether something is true of these members.
    Members(MemberSelection, MemberPredicate),
    /// `term >= 2` without `at`: the highest number that any member has.
    Highest(NumericPredicate),
    /// `logs equal`, `stores equal`
    Equal(ComparedState, Members),
    /// `safe`: the checkers have found no violated safety property so far.
    Safe,
    /// `answer of client A …`: the client's latest request.
    Answer(ClientId, ExpectedResponse),
    /// `answer of any …`: the latest request of at least one client.
    AnyAnswer(ExpectedResponse),
    /// `answer of client A was stale`: it was the answer to a read, and a newer write had been acknowledged before the
    /// client asked. Without a client, the latest answer of any client.
    Stale(Option<ClientId>),
    /// `answer of client A lacks own write`: the same, and the newer write was the client's own.
    LacksOwnWrite(Option<ClientId>),
    /// `answer to put name joe is pending`: a client has asked for this write, and still waits.
    Awaited(Request),
    /// `somebody can write`: a write that is sent now would be confirmed, although no fault ended.
    CanWrite,
    /// Whether something is true of the shop.
    Shop(KubernetesPredicate),
}

/// Something that can be true of a shop. Numbers are exact.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum KubernetesPredicate {
    /// `6 pods run`: they really do, whatever etcd says.
    PodsRun(usize),
    /// `6 customers are served`
    CustomersAreServed(usize),
    /// `2 customers wait`: they are sent to pods that do not run.
    CustomersWait(usize),
    /// `worker3 is running`
    WorkerRuns(ClientId),
    /// `controllers have given up`: they could not write their lease.
    ControllersHaveGivenUp,
}

/// Something that can be true of a single member.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MemberPredicate {
    /// `leads`, `is crashed`, …
    Role(ExpectedRole),
    /// `follows infra2`, or just `follows`: it is a follower and knows its leader.
    Follows(Option<Target>),
    /// `reaches infra2`: messages to all of these would arrive now.
    Reaches(Members),
    /// `commit >= 3`
    Number(NumericPredicate),
    /// `value name = joe`: its store has this value under the key; with `None`, no value.
    Value(Bytes, Option<Bytes>),
    /// `entry 4 of term 2 is committed`
    Entry(Index, Option<Term>, EntryState),
    /// `log has put name joe`: an entry with this command is in its log.
    LogHas(Request),
    /// `log has lost write`: the member's log has a write that can never commit, since another member has committed a
    /// different entry at its index.
    LostWrite,
}

/// The state of a member as it sees itself.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExpectedRole {
    Leader,
    Follower,
    /// Asks for votes.
    Candidate,
    /// Asks for pre-votes.
    PreCandidate,
    Running,
    /// The process does not run.
    Crashed,
}

/// The state of an entry at a member.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryState {
    /// In the log, on the disk or on its way there.
    Stored,
    /// Durable on the disk.
    Synced,
    /// The member knows that it is committed.
    Committed,
    /// Applied to the member's store.
    Applied,
    /// Not in the log.
    Missing,
}

/// What is compared between members.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ComparedState {
    /// Their logs, entry by entry.
    Logs,
    /// Their stores, with all revisions. A crashed member has none.
    Stores,
}

/// The answer to a client's request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ExpectedResponse {
    /// Any answer, even an error.
    Given,
    /// No answer yet.
    Pending,
    /// This text: `OK` for a put, the value for a get, the number of deleted keys for a delete.
    Is(String),
    /// The key has no value.
    Nothing,
    /// An error; with this text, if one is given.
    Fails(Option<String>),
}

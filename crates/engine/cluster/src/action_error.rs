//! Errors for invalid actions.
//!
//! The simulation records some error messages in its trace, the list of events in a run. A run is identified by a hash
//! of its trace, so the recorded text must not change between releases. Before you reword an error message, copy its
//! current text to `traced_reason.rs`. The trace then keeps using that copy.

use super::action::{MAX_DELAY_US, MAX_JUMP_US};
use super::address::Address;
use super::client::ClientId;
use super::kubernetes::{MAX_PODS, MAX_WORKERS};
use super::localized_enums::{localized_enums, phrase};
use super::program::{ProcessId, ProgramRefusal};
use super::workload::WorkloadError;
use quorum_base::Phrase;
use quorum_kv::KvError;
use quorum_raft::NodeId;
use quorum_sim::{ClockRate, FlightId, PPM, SimTime};
use thiserror::Error;

localized_enums! {
    /// The reason for rejecting an [`Action`](crate::Action). A rejected action has no effect on the simulation.
    ///
    /// Later versions may add variants, so match it with a `_` arm.
    #[derive(Clone, PartialEq, Eq, Debug, Error)]
    pub enum ActionError {
        /// The member doesn't exist. The second field is the number of members.
        NoSuchMember(member: NodeId, last: usize) => phrase!("error.no-such-member",
            "there is no member {member}; this cluster's members are infra1 to {last}", member, last = format!("infra{last}"));
        /// The client id is out of range: only ids 0 to 25 (clients A to Z) are allowed.
        NoSuchClient(client: ClientId) => phrase!("error.no-such-client",
            "there is no {client}; clients are named A to Z", client);
        /// The member can't be crashed because it is already down.
        AlreadyCrashed(member: NodeId) => phrase!("error.crashed-already",
            "{member} is already down; restart it first", member);
        /// The member can't be started because it is already running.
        AlreadyRunning(member: NodeId) => phrase!("error.running-already",
            "{member} is already running; stop or crash it first", member);
        /// The action requires a running member, but the member is down.
        NotRunning(member: NodeId) => phrase!("error.not-running",
            "{member} is down; restart it first", member);
        /// The member can't be forced into an election timeout because it is the leader.
        IsLeader(member: NodeId) => phrase!("error.is-leader",
            "{member} is the leader; only a follower or candidate can time out", member);
        /// A partition lists the same member more than once.
        InTwoGroups(member: NodeId) => phrase!("error.two-groups",
            "{member} is in two groups; list each member only once", member);
        /// A partition puts all members on the same side.
        OneSided => phrase!("error.one-sided",
            "this partition has only one side; put some members, but not all, in the group");
        /// There is no partition to heal, because no link is cut.
        NothingToHeal => phrase!("error.nothing-to-heal",
            "there is no partition to heal");
        /// The key-value request is invalid or exceeds one of etcd's limits.
        Request(#[from] error: KvError) => Phrase::untranslated(error);
        /// The client process (a running `etcdctl` command) doesn't exist, or has already exited.
        #[doc(alias = "NoSuchProcess")]
        NoSuchRun(n: ProcessId) => phrase!("error.no-such-run",
            "command {n} is not running", n);
        /// Input was sent to a running `etcdctl` command that doesn't accept input. Only `etcdctl watch` accepts it.
        #[doc(alias = "NotAcceptingInput")]
        ReadsNothing(n: ProcessId) => phrase!("error.reads-nothing",
            "command {n} is not accepting input", n);
        /// The `etcdctl` command has too many endpoints or watches.
        Program(#[from] error: ProgramRefusal) => error.phrase();
        /// Too many client processes (`etcdctl` commands) are already running. The field is the limit.
        #[doc(alias = "TooManyProcesses")]
        TooManyRuns(n: usize) => phrase!("error.too-many-runs",
            "at most {n} commands can run at once", n);
        /// The member can't join as a new member because it has been started before.
        #[doc(alias = "AlreadyStarted")]
        HasStarted(member: NodeId) => phrase!("error.has-started",
            "{member} has already been started; if it is down, restart it instead", member);
        /// The member can't join because it hasn't been added with `member add`.
        NotAdded(member: NodeId) => phrase!("error.not-added",
            "{member} has not been added to the cluster; run member add first", member);
        /// Another member can't be started, because the simulation run has reached its limit on members. Members that
        /// were removed from the cluster still count. The field is the limit.
        TooManyMembers(n: usize) => phrase!("error.too-many-members",
            "at most {n} members can be started in one run", n);
        /// The settings of a [`Workload`](crate::Workload), which generates a client's random requests, are invalid.
        #[doc(alias = "InvalidWorkload")]
        Load(#[from] error: WorkloadError) => error.phrase();
        /// The client has no [`Workload`](crate::Workload) (a stream of random requests) to stop.
        #[doc(alias = "NoWorkload")]
        NoLoad(client: ClientId) => phrase!("error.no-load",
            "{client} has no workload", client);
        /// The client has no process to receive a Unix signal: it has no running `etcdctl` command, no
        /// [`Workload`](crate::Workload) and no pending request.
        NoProcess(client: ClientId) => phrase!("error.no-process",
            "{client} is not running a command", client);
        /// The action is not allowed while the client is paused (SIGSTOP).
        #[doc(alias = "ClientPaused")]
        IsStopped(client: ClientId) => phrase!("error.is-paused-client",
            "{client} is paused; resume it first", client);
        /// The client can't be resumed because it isn't paused.
        #[doc(alias = "ClientNotPaused")]
        NotStopped(client: ClientId) => phrase!("error.not-paused-client",
            "{client} is not paused", client);
        /// The link doesn't exist: it would connect two clients, or a member to itself.
        NoSuchLink(from: Address, to: Address) => phrase!("error.no-such-link",
            "there is no link from {from} to {to}; a link connects two members, or a member and a client",
            from, to);
        /// The action's set of links is empty.
        NoLinks => phrase!("error.no-links", "specify at least one link");
        /// All of the given links are already cut.
        AlreadyCut => phrase!("error.already-cut",
            "these links are already cut");
        /// None of the given links is cut, so there is nothing to restore.
        NotCut => phrase!("error.not-cut",
            "there is nothing to restore: these links are not cut");
        /// An earlier [`Action::HoldLinks`](crate::Action::HoldLinks) is already holding back messages on all of the
        /// given links.
        AlreadyHeld => phrase!("error.already-held",
            "messages on these links are already being held");
        /// There is nothing to release, because [`Action::HoldLinks`](crate::Action::HoldLinks) isn't holding back
        /// messages on any of the given links.
        NotHeld => phrase!("error.not-held",
            "there is nothing to release: no messages are being held on these links");
        /// The network can't be reset because all links already have their initial settings.
        NothingToReset => phrase!("error.nothing-to-reset",
            "all links are already at their initial settings");
        /// The probability of dropping or duplicating a message exceeds 100%. The field is the rejected value in parts
        /// per million, where 100% is [`PPM`].
        #[doc(alias = "ProbabilityTooHigh")]
        TooProbable(n: u32) => phrase!("error.too-probable",
            "a probability cannot exceed {most} parts per million (got {n})", most = PPM, n);
        /// A link latency, disk latency or processing delay exceeds [`MAX_DELAY_US`]. The field is the rejected value,
        /// in microseconds.
        #[doc(alias = "DelayTooLong")]
        TooSlow(us: u64) => phrase!("error.too-slow",
            "a delay cannot exceed {most} s (got {n} ms)", most = MAX_DELAY_US / 1_000_000, n = us / 1_000);
        /// The message is not in flight: it was already delivered or lost, or was never sent.
        NoSuchMessage(n: FlightId) => phrase!("error.no-such-message",
            "message {n} is not in flight", n);
        /// The message is already suspended by [`Action::HoldMessage`](crate::Action::HoldMessage).
        MessageHeld(n: FlightId) => phrase!("error.message-held",
            "message {n} is already on hold", n);
        /// The message can't be released because it isn't suspended by
        /// [`Action::HoldMessage`](crate::Action::HoldMessage).
        MessageNotHeld(n: FlightId) => phrase!("error.message-not-held",
            "message {n} is not on hold", n);
        /// The message can't be delivered because its link is cut.
        LinkIsCut(from: Address, to: Address) => phrase!("error.link-is-cut",
            "the link from {from} to {to} is cut; restore it before delivering a message", from, to);
        /// The action is not allowed while the member is paused.
        IsPaused(member: NodeId) => phrase!("error.is-paused",
            "{member} is paused; resume it first", member);
        /// The member can't be resumed because it isn't paused.
        NotPaused(member: NodeId) => phrase!("error.not-paused",
            "{member} is not paused", member);
        /// The member's disk is already stalled.
        DiskStalled(member: NodeId) => phrase!("error.disk-stalled",
            "{member}'s disk is already stalled", member);
        /// The member's disk can't be resumed because it isn't stalled.
        DiskNotStalled(member: NodeId) => phrase!("error.disk-not-stalled",
            "{member}'s disk is not stalled", member);
        /// A torn write is impossible because the member's disk has no write in progress.
        #[doc(alias = "NoWriteInProgress")]
        NothingWritten(member: NodeId) => phrase!("error.nothing-written",
            "{member}'s disk has no write in progress, so a torn write is not possible", member);
        /// The write-ahead log record to corrupt doesn't exist.
        NoSuchRecord {
            /// The member whose write-ahead log doesn't have the requested record.
            member: NodeId,
            /// The number of durable records in the member's write-ahead log.
            records: u64,
        } => phrase!("error.no-such-record",
            "there is no such record; records are numbered from 0 (the newest), and {member}'s disk has {records}", member, records);
        /// The disk or data directory can't be changed because a running member is using it.
        DiskInUse(member: NodeId) => phrase!("error.disk-in-use",
            "{member} is running; crash it before replacing its disk", member);
        /// The member's disk can't be wiped because it is already empty.
        DiskIsEmpty(member: NodeId) => phrase!("error.disk-is-empty",
            "{member}'s disk is already empty", member);
        /// No data directory has the given name.
        NoSuchDirectory(name: String) => phrase!("error.no-such-directory",
            "there is no data directory {name}", name);
        /// The member has no certificates to expire or renew, because it doesn't use TLS.
        NoCertificates(member: NodeId) => phrase!("error.no-certificates",
            "{member} has no certificates; start it with https URLs first", member);
        /// The member's certificates are already in the requested state (expired or valid).
        SameCertificates(member: NodeId) => phrase!("error.same-certificates",
            "this would have no effect on {member}'s certificates", member);
        /// The snapshot backup can't be restored. The field is the error message.
        CannotRestore(why: String) => Phrase::untranslated(why);
        /// The clock drift is outside the range from [`ClockRate::SLOWEST`] to [`ClockRate::FASTEST`].
        ClockRate(rate: ClockRate) => phrase!("error.clock-rate",
            "clock drift must be between {least} and {most} ppm (got {n})",
            least = ClockRate::SLOWEST.0, most = ClockRate::FASTEST.0, n = rate.0);
        /// The clock jump exceeds [`MAX_JUMP_US`] in either direction.
        ClockJump => phrase!("error.clock-jump",
            "a clock cannot jump by more than {n} h at a time", n = MAX_JUMP_US / 3_600_000_000);
        /// An [`Action::During`](crate::Action::During) wraps an action that can't be undone when the duration ends,
        /// such as wiping a disk.
        #[doc(alias = "NotReversible")]
        CannotEnd => phrase!("error.cannot-end",
            "this action cannot be undone, so it cannot have a duration");
        /// The duration of an [`Action::During`](crate::Action::During) is 0.
        #[doc(alias = "ZeroDuration")]
        NoTime => phrase!("error.no-time", "the duration must be greater than 0");
        /// A scheduled action ([`Action::At`](crate::Action::At)) would itself schedule another action.
        #[doc(alias = "NestedSchedule")]
        PlanOfPlan => phrase!("error.plan-of-plan",
            "a scheduled action cannot schedule another action");
        /// An action is scheduled for a time in the past. The fields are the requested time and the current time.
        InThePast(time: SimTime, now: SimTime) => phrase!("error.in-the-past",
            "{time} is in the past; the current time is {now}", time, now);
        /// Too many actions are already scheduled with [`Action::At`](crate::Action::At). The field is the limit.
        #[doc(alias = "TooManyScheduledActions")]
        TooManyPlans(n: usize) => phrase!("error.too-many-plans",
            "at most {n} actions can be scheduled at once", n);
        /// The number of worker nodes or Pods for the [Kubernetes demo](crate::kubernetes) (the "shop") is out of
        /// range.
        #[doc(alias = "InvalidKubernetesSize")]
        ShopSize => phrase!("error.shop-size",
            "the Kubernetes demo supports 1 to {workers} worker nodes and up to {pods} Pods", workers = MAX_WORKERS, pods = MAX_PODS);
        /// The [Kubernetes demo](crate::kubernetes) (the "shop") is already running.
        #[doc(alias = "KubernetesAlreadyRunning")]
        HasShop => phrase!("error.has-shop", "the Kubernetes demo is already running");
        /// The action requires the [Kubernetes demo](crate::kubernetes) (the "shop"), which isn't running.
        #[doc(alias = "KubernetesNotRunning")]
        NoShop => phrase!("error.no-shop", "the Kubernetes demo is not running; start it first");
        /// The [Kubernetes demo](crate::kubernetes) has no worker node with this client id. For example, the action
        /// targets worker 3, but the demo has only two workers.
        NoSuchWorker(client: ClientId) => phrase!("error.no-such-worker", "{client} does not exist in the Kubernetes demo", client);
        /// The action would crash or restart a client that isn't a worker node of the [Kubernetes
        /// demo](crate::kubernetes).
        ///
        /// In particular, the demo's controllers can't crash. Real Kubernetes replicates them on every control plane
        /// node, so the demo treats them as always available.
        #[doc(alias = "NotAWorker")]
        NoWorker(client: ClientId) => phrase!("error.no-worker",
            "{client} cannot be crashed or restarted; only worker nodes and members can", client);
        /// The Kubernetes worker node can't be crashed because it is already down.
        WorkerIsDown(client: ClientId) => phrase!("error.worker-is-down",
            "{client} is already down; restart it first", client);
        /// The Kubernetes worker node can't be restarted because it is already running.
        #[doc(alias = "WorkerAlreadyRunning")]
        WorkerRuns(client: ClientId) => phrase!("error.worker-runs",
            "{client} is already running; crash it first", client);
        /// The etcd version can't be set, because the run has already begun.
        VersionIsFixed => phrase!("error.version-is-fixed",
            "the etcd version or preset of a running cluster cannot change; create a new cluster");
    }
}

impl ActionError {
    /// Returns whether the action would also be rejected at any later time. For example, [`ActionError::TooProbable`]
    /// is permanent. [`ActionError::NotRunning`] is not, because the member may be restarted.
    pub fn is_permanent(&self) -> bool {
        use ActionError::*;
        match self {
            NoSuchMember(..) | NoSuchClient(_) | InTwoGroups(_) | OneSided | Request(_)
            | Load(_) | Program(_) | ReadsNothing(_) | NoSuchLink(..) | NoLinks
            | TooProbable(_) | TooSlow(_) | CannotRestore(_) | ClockRate(_) | ClockJump
            | CannotEnd | NoTime | PlanOfPlan | InThePast(..) | ShopSize | HasShop
            | NoSuchWorker(_) | NoWorker(_) | VersionIsFixed => true,
            AlreadyCrashed(_) | NoSuchRun(_) | TooManyRuns(_) | HasStarted(_) | NotAdded(_)
            | TooManyMembers(_) | NoLoad(_) | NoProcess(_) | IsStopped(_) | NotStopped(_)
            | AlreadyRunning(_) | NotRunning(_) | IsLeader(_) | NothingToHeal | AlreadyCut
            | NotCut | AlreadyHeld | NotHeld | NothingToReset | NoSuchMessage(_)
            | MessageHeld(_) | MessageNotHeld(_) | LinkIsCut(..) | IsPaused(_) | NotPaused(_)
            | DiskStalled(_) | DiskNotStalled(_) | NothingWritten(_) | DiskInUse(_)
            | DiskIsEmpty(_) | NoSuchDirectory(_) | NoCertificates(_) | SameCertificates(_)
            | TooManyPlans(_) | NoShop | WorkerIsDown(_) | WorkerRuns(_) => false,
            NoSuchRecord { .. } => false,
        }
    }
}

/// Checks that no delay exceeds [`MAX_DELAY_US`].
pub(super) fn check_delays<const N: usize>(delays_us: [u64; N]) -> Result<(), ActionError> {
    match delays_us.into_iter().find(|us| *us > MAX_DELAY_US) {
        Some(us) => Err(ActionError::TooSlow(us)),
        None => Ok(()),
    }
}

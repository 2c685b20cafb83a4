//! Errors for invalid actions. Some of these messages reach the trace: read `traced_reason.rs` before you reword one.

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
    /// Why an action is impossible. A refused action changes nothing.
    ///
    /// Later versions may add variants, so match it with a `_` arm.
    #[derive(Clone, PartialEq, Eq, Debug, Error)]
    pub enum ActionError {
        /// There is no such member. The second number says how many there are.
        NoSuchMember(member: NodeId, last: usize) => phrase!("error.no-such-member",
            "there is no member {member}; this cluster's members are infra1 to {last}", member, last = format!("infra{last}"));
        /// There is no such client.
        NoSuchClient(client: ClientId) => phrase!("error.no-such-client",
            "there is no {client}; clients are named A to Z", client);
        /// A crashed member cannot crash.
        AlreadyCrashed(member: NodeId) => phrase!("error.crashed-already",
            "{member} has already crashed; restart it first", member);
        /// A running member cannot be restarted.
        AlreadyRunning(member: NodeId) => phrase!("error.running-already",
            "{member} is running; only a crashed member can be restarted", member);
        /// A crashed member has no process.
        NotRunning(member: NodeId) => phrase!("error.not-running",
            "{member} is down; restart it first", member);
        /// A leader has no election timer.
        IsLeader(member: NodeId) => phrase!("error.is-leader",
            "{member} is the leader; only a follower or candidate can time out", member);
        /// A member is named twice.
        InTwoGroups(member: NodeId) => phrase!("error.two-groups",
            "{member} is in two groups; list each member only once", member);
        /// All members are in one group.
        OneSided => phrase!("error.one-sided",
            "this partition has only one side; put some members, but not all, in the group");
        /// No link is cut.
        NothingToHeal => phrase!("error.nothing-to-heal",
            "there is no partition to heal");
        /// The request breaks one of etcd's limits.
        Request(#[from] error: KvError) => Phrase::untranslated(error);
        /// There is no such program, or it has ended.
        NoSuchRun(n: ProcessId) => phrase!("error.no-such-run",
            "command {n} is not running", n);
        /// The program takes no more input.
        ReadsNothing(n: ProcessId) => phrase!("error.reads-nothing",
            "command {n} is not accepting input", n);
        /// The program is too large.
        Program(#[from] error: ProgramRefusal) => error.phrase();
        /// Too many programs run.
        TooManyRuns(n: usize) => phrase!("error.too-many-runs",
            "at most {n} commands can run at once", n);
        /// The member has been started before.
        HasStarted(member: NodeId) => phrase!("error.has-started",
            "{member} has already been started; if it is down, restart it instead", member);
        /// The cluster does not know of the member.
        NotAdded(member: NodeId) => phrase!("error.not-added",
            "{member} has not been added to the cluster; run member add first", member);
        /// Too many members were added.
        TooManyMembers(n: usize) => phrase!("error.too-many-members",
            "at most {n} members can be started in one run", n);
        /// The options of the workload are invalid.
        Load(#[from] error: WorkloadError) => error.phrase();
        /// The client has no workload.
        NoLoad(client: ClientId) => phrase!("error.no-load",
            "{client} has no workload", client);
        /// No program runs at the client.
        NoProcess(client: ClientId) => phrase!("error.no-process",
            "{client} is not running a command", client);
        /// The client is paused, so it cannot begin anything.
        IsStopped(client: ClientId) => phrase!("error.is-paused-client",
            "{client} is paused; resume it first", client);
        /// The client is not paused.
        NotStopped(client: ClientId) => phrase!("error.not-paused-client",
            "{client} is not paused", client);
        /// There is no such link.
        NoSuchLink(from: Address, to: Address) => phrase!("error.no-such-link",
            "there is no link from {from} to {to}; a link connects two members, or a member and a client",
            from, to);
        /// No link is named.
        NoLinks => phrase!("error.no-links", "specify at least one link");
        /// All links are cut already.
        AlreadyCut => phrase!("error.already-cut",
            "these links are already cut");
        /// None of the links is cut.
        NotCut => phrase!("error.not-cut",
            "there is nothing to restore: these links are not cut");
        /// All links are held already.
        AlreadyHeld => phrase!("error.already-held",
            "messages on these links are already being held");
        /// None of the links is held.
        NotHeld => phrase!("error.not-held",
            "there is nothing to release: no messages are being held on these links");
        /// Every link is as it was at the start.
        NothingToReset => phrase!("error.nothing-to-reset",
            "all links are already at their initial settings");
        /// The probability is above 1, which is [`PPM`] parts per million.
        TooProbable(n: u32) => phrase!("error.too-probable",
            "a probability cannot exceed {most} parts per million (got {n})", most = PPM, n);
        /// A delay is too long, in microseconds.
        TooSlow(us: u64) => phrase!("error.too-slow",
            "a delay cannot exceed {most} s (got {n} ms)", most = MAX_DELAY_US / 1_000_000, n = us / 1_000);
        /// The message has arrived, is lost, or was never sent.
        NoSuchMessage(n: FlightId) => phrase!("error.no-such-message",
            "message {n} is not in flight", n);
        /// The message is held by hand already.
        MessageHeld(n: FlightId) => phrase!("error.message-held",
            "message {n} is already on hold", n);
        /// The message is not held by hand.
        MessageNotHeld(n: FlightId) => phrase!("error.message-not-held",
            "message {n} is not on hold", n);
        /// The link is cut.
        LinkIsCut(from: Address, to: Address) => phrase!("error.link-is-cut",
            "the link from {from} to {to} is cut; restore it before delivering a message", from, to);
        /// A paused process cannot do this.
        IsPaused(member: NodeId) => phrase!("error.is-paused",
            "{member} is paused; resume it first", member);
        /// The process is not paused.
        NotPaused(member: NodeId) => phrase!("error.not-paused",
            "{member} is not paused", member);
        /// The disk has stalled already.
        DiskStalled(member: NodeId) => phrase!("error.disk-stalled",
            "{member}'s disk is already stalled", member);
        /// The disk has not stalled.
        DiskNotStalled(member: NodeId) => phrase!("error.disk-not-stalled",
            "{member}'s disk is not stalled", member);
        /// Nothing is being written, so no write can be torn.
        NothingWritten(member: NodeId) => phrase!("error.nothing-written",
            "{member}'s disk has no write in progress, so a torn write is not possible", member);
        /// The disk has fewer records than that.
        NoSuchRecord { member: NodeId, records: u64 } => phrase!("error.no-such-record",
            "there is no such record; records are numbered from 0 (the newest), and {member}'s disk has {records}", member, records);
        /// A running process uses its disk.
        DiskInUse(member: NodeId) => phrase!("error.disk-in-use",
            "{member} is running; crash it before replacing its disk", member);
        /// The disk is empty.
        DiskIsEmpty(member: NodeId) => phrase!("error.disk-is-empty",
            "{member}'s disk is already empty", member);
        /// There is no such data directory.
        NoSuchDirectory(name: String) => phrase!("error.no-such-directory",
            "there is no data directory {name}", name);
        /// The member does not use TLS.
        NoCertificates(member: NodeId) => phrase!("error.no-certificates",
            "{member} has no certificates; start it with https URLs first", member);
        /// The certificates have expired already, or are still valid: nothing would change.
        SameCertificates(member: NodeId) => phrase!("error.same-certificates",
            "this would have no effect on {member}'s certificates", member);
        /// The snapshot cannot be restored, for this reason.
        CannotRestore(why: String) => Phrase::untranslated(why);
        /// The rate of a clock is too low or too high.
        ClockRate(rate: ClockRate) => phrase!("error.clock-rate",
            "clock drift must be between {least} and {most} ppm (got {n})",
            least = ClockRate::SLOWEST.0, most = ClockRate::FASTEST.0, n = rate.0);
        /// A clock may not be set that far forwards or backwards.
        ClockJump => phrase!("error.clock-jump",
            "a clock cannot jump by more than {n} h at a time", n = MAX_JUMP_US / 3_600_000_000);
        /// The action cannot be limited to a while, because nothing about it can be undone.
        CannotEnd => phrase!("error.cannot-end",
            "this action cannot be undone, so it cannot have a duration");
        /// The action would be undone at once: its duration is 0.
        NoTime => phrase!("error.no-time", "the duration must be greater than 0");
        /// A planned action cannot plan another one.
        PlanOfPlan => phrase!("error.plan-of-plan",
            "a scheduled action cannot schedule another action");
        /// The planned time, which comes first, has passed already.
        InThePast(time: SimTime, now: SimTime) => phrase!("error.in-the-past",
            "{time} is in the past; the current time is {now}", time, now);
        /// Too many actions are planned.
        TooManyPlans(n: usize) => phrase!("error.too-many-plans",
            "at most {n} actions can be scheduled at once", n);
        /// A shop has too few or too many workers, or too many pods.
        ShopSize => phrase!("error.shop-size",
            "the Kubernetes demo supports 1 to {workers} worker nodes and up to {pods} Pods", workers = MAX_WORKERS, pods = MAX_PODS);
        /// There is a shop already.
        HasShop => phrase!("error.has-shop", "the Kubernetes demo is already running");
        /// There is no shop.
        NoShop => phrase!("error.no-shop", "the Kubernetes demo is not running; start it first");
        /// The shop has fewer workers.
        NoSuchWorker(client: ClientId) => phrase!("error.no-such-worker", "{client} does not exist in the Kubernetes demo", client);
        /// Only workers crash and restart. The controllers run on every control-plane machine.
        NoWorker(client: ClientId) => phrase!("error.no-worker",
            "{client} cannot be crashed or restarted; only worker nodes and members can", client);
        /// The worker is down already.
        WorkerIsDown(client: ClientId) => phrase!("error.worker-is-down",
            "{client} is already down; restart it first", client);
        /// The worker runs already.
        WorkerRuns(client: ClientId) => phrase!("error.worker-runs",
            "{client} is already running; crash it first", client);
    }
}

impl ActionError {
    /// Returns whether the action will never be possible, whatever happens.
    pub fn is_permanent(&self) -> bool {
        use ActionError::*;
        match self {
            NoSuchMember(..) | NoSuchClient(_) | InTwoGroups(_) | OneSided | Request(_)
            | Load(_) | Program(_) | ReadsNothing(_) | NoSuchLink(..) | NoLinks
            | TooProbable(_) | TooSlow(_) | CannotRestore(_) | ClockRate(_) | ClockJump
            | CannotEnd | NoTime | PlanOfPlan | InThePast(..) | ShopSize | HasShop
            | NoSuchWorker(_) | NoWorker(_) => true,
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

/// Refuses delays that are longer than [`MAX_DELAY_US`].
pub(super) fn check_delays<const N: usize>(delays_us: [u64; N]) -> Result<(), ActionError> {
    match delays_us.into_iter().find(|us| *us > MAX_DELAY_US) {
        Some(us) => Err(ActionError::TooSlow(us)),
        None => Ok(()),
    }
}

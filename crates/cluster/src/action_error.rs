//! Why an action is refused.

use super::action::{MAX_DELAY_US, MAX_JUMP_US};
use super::address::Address;
use super::client::ClientId;
use super::program::{ProgramRefusal, RunId};
use super::sentences::{phrase, sentences};
use super::shop::{MAX_PODS, MAX_WORKERS};
use super::workload::WorkloadError;
use quorum_base::Phrase;
use quorum_kv::KvError;
use quorum_raft::NodeId;
use quorum_sim::{ClockRate, FlightId, PPM, SimTime};
use thiserror::Error;

sentences! {
    /// Why an action is impossible. A refused action changes nothing.
    ///
    /// Later versions may add variants, so match it with a `_` arm.
    #[derive(Clone, PartialEq, Eq, Debug, Error)]
    pub enum ActionError {
        /// There is no such member. The second number says how many there are.
        NoSuchMember(member: NodeId, last: usize) => phrase!("error.no-such-member",
            "there is no member {member}; this cluster has infra1 to {last}", member, last = format!("infra{last}"));
        /// There is no such client.
        NoSuchClient(client: ClientId) => phrase!("error.no-such-client",
            "there is no {client}; clients are named A to Z", client);
        /// A crashed member cannot crash.
        AlreadyCrashed(member: NodeId) => phrase!("error.crashed-already",
            "{member} has crashed already; restart it first", member);
        /// A running member cannot be restarted.
        AlreadyRunning(member: NodeId) => phrase!("error.running-already",
            "{member} is running; only a crashed member can be restarted", member);
        /// A crashed member has no process.
        NotRunning(member: NodeId) => phrase!("error.not-running",
            "{member} is down; restart it first", member);
        /// A leader has no election timer.
        IsLeader(member: NodeId) => phrase!("error.is-leader",
            "{member} leads; only a follower or a candidate can time out", member);
        /// A member is named twice.
        InTwoGroups(member: NodeId) => phrase!("error.two-groups",
            "{member} is in two groups; name every member at most once", member);
        /// All members are in one group.
        OneSided => phrase!("error.one-sided",
            "this cut has only one side; put some members, not all of them, into the group");
        /// No link is cut.
        NothingToHeal => phrase!("error.nothing-to-heal",
            "the network is whole; there is no cut to heal");
        /// The request breaks one of etcd's limits.
        Request(#[from] error: KvError) => Phrase::untranslated(error);
        /// There is no such program, or it has ended.
        NoSuchRun(n: RunId) => phrase!("error.no-such-run",
            "command {n} does not run", n);
        /// The program takes no more input.
        ReadsNothing(n: RunId) => phrase!("error.reads-nothing",
            "command {n} takes no more input", n);
        /// The program is too large.
        Program(#[from] error: ProgramRefusal) => error.phrase();
        /// Too many programs run.
        TooManyRuns(n: usize) => phrase!("error.too-many-runs",
            "at most {n} commands can run at once", n);
        /// The member has been started before.
        HasStarted(member: NodeId) => phrase!("error.has-started",
            "{member} is not a new member; restart it if it is down", member);
        /// The cluster does not know of the member.
        NotAdded(member: NodeId) => phrase!("error.not-added",
            "{member} was not added to the cluster; add it first (member add)", member);
        /// Too many members were added.
        TooManyMembers(n: usize) => phrase!("error.too-many-members",
            "at most {n} members can be started in one run", n);
        /// The options of the workload are invalid.
        Load(#[from] error: WorkloadError) => error.phrase();
        /// The client has no workload.
        NoLoad(client: ClientId) => phrase!("error.no-load",
            "{client} sends no requests by itself", client);
        /// No program runs at the client.
        NoProcess(client: ClientId) => phrase!("error.no-process",
            "{client} does nothing now: no command of it runs", client);
        /// The client is paused, so it cannot begin anything.
        IsStopped(client: ClientId) => phrase!("error.is-paused-client",
            "{client} is paused; resume it first", client);
        /// The client is not paused.
        NotStopped(client: ClientId) => phrase!("error.not-paused-client",
            "{client} is not paused", client);
        /// There is no such link.
        NoSuchLink(from: Address, to: Address) => phrase!("error.no-such-link",
            "there is no link from {from} to {to}; links lead from member to member and between members and clients",
            from, to);
        /// No link is named.
        NoLinks => phrase!("error.no-links", "no link is named; name at least one");
        /// All links are cut already.
        AlreadyCut => phrase!("error.already-cut",
            "nothing would change: all of this is cut already");
        /// None of the links is cut.
        NotCut => phrase!("error.not-cut",
            "there is nothing to mend: none of this is cut");
        /// All links are held already.
        AlreadyHeld => phrase!("error.already-held",
            "nothing would change: all of this is held already");
        /// None of the links is held.
        NotHeld => phrase!("error.not-held",
            "there is nothing to release: none of this is held");
        /// Every link is as it was at the start.
        NothingToReset => phrase!("error.nothing-to-reset",
            "every link is as it was at the start");
        /// The probability is above 1, which is [`PPM`] parts per million.
        TooProbable(n: u32) => phrase!("error.too-probable",
            "a probability is at most {most} parts per million, not {n}", most = PPM, n);
        /// A delay is too long, in microseconds.
        TooSlow(us: u64) => phrase!("error.too-slow",
            "a delay is at most {most} s, not {n} ms", most = MAX_DELAY_US / 1_000_000, n = us / 1_000);
        /// The message has arrived, is lost, or was never sent.
        NoSuchMessage(n: FlightId) => phrase!("error.no-such-message",
            "message {n} is not on its way", n);
        /// The message is held by hand already.
        MessageHeld(n: FlightId) => phrase!("error.message-held",
            "message {n} is held already", n);
        /// The message is not held by hand.
        MessageNotHeld(n: FlightId) => phrase!("error.message-not-held",
            "message {n} is not held", n);
        /// The link is cut.
        LinkIsCut(from: Address, to: Address) => phrase!("error.link-is-cut",
            "the link from {from} to {to} is cut; mend it before something is delivered over it", from, to);
        /// A paused process cannot do this.
        IsPaused(member: NodeId) => phrase!("error.is-paused",
            "{member} is paused; resume it first", member);
        /// The process is not paused.
        NotPaused(member: NodeId) => phrase!("error.not-paused",
            "{member} is not paused", member);
        /// The disk has stalled already.
        DiskStalled(member: NodeId) => phrase!("error.disk-stalled",
            "the disk of {member} has stalled already", member);
        /// The disk has not stalled.
        DiskNotStalled(member: NodeId) => phrase!("error.disk-not-stalled",
            "the disk of {member} has not stalled", member);
        /// Nothing is being written, so no write can be torn.
        NothingWritten(member: NodeId) => phrase!("error.nothing-written",
            "the disk of {member} writes nothing now, so there is nothing to tear", member);
        /// The disk has fewer records than that.
        NoSuchRecord { member: NodeId, records: u64 } => phrase!("error.no-such-record",
            "the disk of {member} has {records} records; count back from 0, the newest", member, records);
        /// A running process uses its disk.
        DiskInUse(member: NodeId) => phrase!("error.disk-in-use",
            "{member} is running; crash it before its disk is replaced", member);
        /// The disk is empty.
        DiskIsEmpty(member: NodeId) => phrase!("error.disk-is-empty",
            "the disk of {member} is empty already", member);
        /// There is no such data directory.
        NoSuchDirectory(name: String) => phrase!("error.no-such-directory",
            "there is no data directory {name}", name);
        /// The member does not use TLS.
        NoCertificates(member: NodeId) => phrase!("error.no-certificates",
            "{member} has no certificates; start it with https URLs first", member);
        /// The certificates have expired already, or are still valid: nothing would change.
        SameCertificates(member: NodeId) => phrase!("error.same-certificates",
            "nothing would change about the certificates of {member}", member);
        /// The snapshot cannot be restored, for this reason.
        CannotRestore(why: String) => Phrase::untranslated(why);
        /// The rate of a clock is too low or too high.
        ClockRate(rate: ClockRate) => phrase!("error.clock-rate",
            "a clock runs at {least} to {most} ppm beside the right rate, not {n}",
            least = ClockRate::SLOWEST.0, most = ClockRate::FASTEST.0, n = rate.0);
        /// A clock may not be set that far forwards or backwards.
        ClockJump => phrase!("error.clock-jump",
            "a clock is set by at most {n} h at once", n = MAX_JUMP_US / 3_600_000_000);
        /// The action cannot be limited to a while, because nothing about it can be undone.
        CannotEnd => phrase!("error.cannot-end",
            "this cannot be given for a while, since nothing about it could be undone");
        /// The action would be undone at once: its duration is 0.
        NoTime => phrase!("error.no-time", "a while is longer than 0 µs");
        /// A planned action cannot plan another one.
        PlanOfPlan => phrase!("error.plan-of-plan",
            "only what is done at once can be planned, not another plan");
        /// The planned time, which comes first, has passed already.
        InThePast(time: SimTime, now: SimTime) => phrase!("error.in-the-past",
            "{time} is over; it is {now} now", time, now);
        /// Too many actions are planned.
        TooManyPlans(n: usize) => phrase!("error.too-many-plans",
            "at most {n} actions can be planned at once", n);
        /// A shop has too few or too many workers, or too many pods.
        ShopSize => phrase!("error.shop-size",
            "a shop has 1 to {workers} workers, and at most {pods} pods", workers = MAX_WORKERS, pods = MAX_PODS);
        /// There is a shop already.
        HasShop => phrase!("error.has-shop", "this cluster has a shop already");
        /// There is no shop.
        NoShop => phrase!("error.no-shop", "this cluster has no shop; open one first");
        /// The shop has fewer workers.
        NoSuchWorker(client: ClientId) => phrase!("error.no-such-worker", "this shop has no {client}", client);
        /// Only workers crash and restart. The controllers run on every control-plane machine.
        NoWorker(client: ClientId) => phrase!("error.no-worker",
            "only a worker or a member can crash and restart, not {client}", client);
        /// The worker is down already.
        WorkerIsDown(client: ClientId) => phrase!("error.worker-is-down",
            "{client} is down already; restart it first", client);
        /// The worker runs already.
        WorkerRuns(client: ClientId) => phrase!("error.worker-runs",
            "{client} runs already; crash it first", client);
    }
}

impl ActionError {
    /// Returns whether the action will never be possible, whatever happens.
    pub fn is_for_good(&self) -> bool {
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
pub(super) fn short_enough<const N: usize>(delays_us: [u64; N]) -> Result<(), ActionError> {
    match delays_us.into_iter().find(|us| *us > MAX_DELAY_US) {
        Some(us) => Err(ActionError::TooSlow(us)),
        None => Ok(()),
    }
}

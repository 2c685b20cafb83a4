//! Faults: what can be done to a member, to links or to a message.
//!
//! Scripts, buttons, random runs and the world have these nouns in common. A run is told of an [`Action`], and records
//! it: the table below says which action each fault is, and is read in both directions.

use super::action::{Action, Links};
use super::data_change::{Certificates, DataChange, DataCopy};
use super::identity::default_name;
use super::launch::{Launch, default_data_dir};
use super::options::WorldOptions;
use quorum_raft::NodeId;
use quorum_sim::{ClockRate, DiskOptions, FlightId, LinkChange};

/// A fault, or what ends one, with what it is done to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fault {
    /// Something is done to a member.
    Member(NodeId, MemberFault),
    /// Something is done to links.
    Links(Links, LinkFault),
    /// Something is done to a message that is on its way.
    Message(FlightId, MessageFault),
}

/// What can be done to a member.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MemberFault {
    /// `isolate`: nothing from or to the other members is delivered.
    Isolate,
    /// `rejoin`: undoes `isolate`.
    Rejoin,
    /// `pause`: the process stands still.
    Pause,
    /// `resume`: a paused process goes on.
    Resume,
    /// `slow 5ms`: this many microseconds for everything that it receives.
    Slow(u64),
    /// `clock 10% fast`
    ClockRate(ClockRate),
    /// `clock forward 2s`, in microseconds.
    ClockJump(i64),
    /// `disk sync 20ms`
    Disk(DiskOptions),
    /// `stall`: its disk stands still.
    Stall,
    /// `unstall`: its disk goes on.
    Unstall,
    /// `tear`: crash in the middle of a write.
    Tear,
    /// `damage record 2`, counted back from the newest, which is 0.
    Damage(u64),
    /// `wipe`: its disk is replaced by an empty one.
    Wipe,
    /// `stop`: the process is asked to end (SIGTERM).
    Stop,
    /// `start-alone`: with `--force-new-cluster`.
    StartAlone,
    /// `start-kubeadm`: with the flags that kubeadm uses.
    StartKubeadm,
    /// `keep`: its data directory is copied.
    Keep,
    /// `put-back`: its data directory is replaced by the copy that `keep` made.
    PutBack,
    /// `start-existing`: as a new member of a cluster that is running.
    StartExisting,
    /// `expire`: its certificates run out.
    Expire,
    /// `renew`: it gets new certificates.
    Renew,
    /// `join`: after it was added, it starts for the first time.
    Join,
    /// `crash`: the process ends at once.
    Crash,
    /// `restart`: a crashed member starts again from its disk.
    Restart,
    /// `time-out`: it behaves as if its election timer had run out.
    TimeOut,
}

/// What can be done to links.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkFault {
    /// `cut`: nothing is delivered any more.
    Cut,
    /// `mend`: undoes `cut`.
    Mend,
    /// `hold`: messages wait at the end of the link.
    Hold,
    /// `release`: the messages that wait are delivered.
    Release,
    /// `delay 20ms jitter 5ms`, in microseconds.
    Delay(u64, u64),
    /// `lose 10%`, in parts per million.
    Lose(u32),
    /// `duplicate 10%`, in parts per million.
    Duplicate(u32),
}

/// What can be done to a message that is on its way.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageFault {
    /// `drop messages`
    Drop,
    /// `hold messages`
    Hold,
    /// `release messages`
    Release,
    /// `duplicate messages`
    Duplicate,
    /// `deliver messages`
    Deliver,
}

/// Defines by a table the number of each fault in recordings, which [`Action`] it is, and whether it can end by itself.
/// Numbers never change, and no other action has the same one. After the table of a noun come its variants that stand for
/// an action of another kind. The actions that are no faults are named first: `World::check`, `World::execute_action` and
/// `wire::action` of the timeline have a line for each of these. Each variant has to be somewhere, or this does not compile.
macro_rules! define_faults {
    (none { $($none:ident)+ } $($object:ident($of:ident: $id:ty = $blank:expr) $noun:ident {
        $($number:literal: $fault:ident $(($($value:ident),+))? => $action:ident, ends: $can_end:literal;)+
    } {
        $($other:ident => $made_of:expr;)*
    })+) => {
        impl Action {
            /// The fault that this is; `None` if it is none of those that [`Fault`] has.
            pub fn fault(&self) -> Option<Fault> {
                Some(match self {
                    $(Action::$none { .. })|+ => return None,
                    $($(Action::$action { $of, $($($value),+)? } => {
                        let fault = $noun::$fault $(($($value.to_owned()),+))?;
                        Fault::$object($of.to_owned(), fault)
                    })+)+
                })
            }

            /// What the table of faults says: the number in recordings, and whether it can end. `None` if this is none.
            pub fn fault_row(&self) -> Option<(u32, bool)> {
                match self {
                    $(Action::$none { .. })|+ => None,
                    $($(Action::$action { .. } => Some(($number, $can_end)),)+)+
                }
            }
        }

        impl Fault {
            /// The fault with this number in recordings. What it is done to, and its parameters, are to be filled in.
            pub fn numbered(number: u32) -> Option<Fault> {
                Some(match number {
                    $($($number => {
                        $($(let $value = Default::default();)+)?
                        Fault::$object($blank, $noun::$fault $(($($value),+))?)
                    })+)+
                    _ => return None,
                })
            }
        }

        $(impl $noun {
            /// The action that does this.
            pub fn action(self, $of: $id) -> Action {
                match self {
                    $($noun::$fault $(($($value),+))? => Action::$action { $of, $($($value),+)? },)+
                    $($noun::$other => $made_of,)*
                }
            }
        })+
    };
}

define_faults! {
    none {
        Request Run Feed Interrupt SetLoad Signal Launch Data Partition Heal ResetNetwork During At
        OpenShop RestartWorker
    }
    Member(member: NodeId = NodeId(0)) MemberFault {
        41: Join => Join, ends: false;
        6: Crash => Crash, ends: true;
        26: Tear => TearWrite, ends: true;
        7: Restart => Restart, ends: false;
        43: Stop => Stop, ends: false;
        32: Pause => Pause, ends: true;
        33: Resume => Resume, ends: false;
        34: Slow(delay_us) => SlowDown, ends: true;
        10: TimeOut => TimeOutNow, ends: false;
        35: ClockRate(rate) => SetClockRate, ends: true;
        36: ClockJump(by_us) => JumpClock, ends: false;
        31: Disk(disk) => SetDisk, ends: true;
        29: Stall => StallDisk, ends: true;
        30: Unstall => ResumeDisk, ends: false;
        27: Damage(back) => DamageDisk, ends: false;
        28: Wipe => WipeDisk, ends: false;
    } {
        Isolate => LinkFault::Cut.action(Links::Of(member));
        Rejoin => LinkFault::Mend.action(Links::Of(member));
        StartAlone => launch_action(member, Launch {
            force_new_cluster: true,
            ..Launch::for_machine(member, &WorldOptions::default())
        });
        StartExisting => launch_action(member, Launch {
            existing: true,
            ..Launch::for_machine(member, &WorldOptions::with_members(member.0 as usize))
        });
        StartKubeadm => launch_action(member, Launch::kubeadm());
        Keep => copy_dir_action(default_data_dir(&default_name(member)), backup_data_dir(member));
        PutBack => copy_dir_action(backup_data_dir(member), default_data_dir(&default_name(member)));
        Expire => certificates_action(member, true);
        Renew => certificates_action(member, false);
    }
    Links(links: Links = Links::BetweenMembers) LinkFault {
        14: Cut => CutLinks, ends: true;
        15: Mend => MendLinks, ends: false;
        16: Hold => HoldLinks, ends: true;
        17: Release => ReleaseLinks, ends: false;
        18: Delay(latency_us, jitter_us) => SetDelay, ends: true;
        19: Lose(loss_ppm) => SetLoss, ends: true;
        20: Duplicate(duplicate_ppm) => SetDuplication, ends: true;
    } {}
    Message(flight: FlightId = FlightId(0)) MessageFault {
        21: Drop => DropMessage, ends: false;
        22: Hold => HoldMessage, ends: true;
        23: Release => ReleaseMessage, ends: false;
        24: Duplicate => DuplicateMessage, ends: false;
        25: Deliver => DeliverMessage, ends: false;
    } {}
}

impl Fault {
    /// The action that does this.
    pub fn action(self) -> Action {
        match self {
            Fault::Member(member, fault) => fault.action(member),
            Fault::Links(links, fault) => fault.action(links),
            Fault::Message(flight, fault) => fault.action(flight),
        }
    }
}

impl MemberFault {
    /// What makes a member healthy again, whatever of the table was done to it, with a disk this fast. A disk that was
    /// damaged or replaced stays so.
    pub fn recovery_steps(disk: DiskOptions) -> impl Iterator<Item = MemberFault> + Clone {
        [
            MemberFault::Resume,
            MemberFault::Unstall,
            MemberFault::Disk(disk),
            MemberFault::Slow(0),
            MemberFault::ClockRate(ClockRate::default()),
            MemberFault::Restart,
        ]
        .into_iter()
    }

    /// The words of scripts for the faults that need nothing but their members.
    pub const SCRIPT_KEYWORDS: [(&str, MemberFault); 16] = [
        ("start-existing", MemberFault::StartExisting),
        ("expire", MemberFault::Expire),
        ("renew", MemberFault::Renew),
        ("start-kubeadm", MemberFault::StartKubeadm),
        ("stop", MemberFault::Stop),
        ("start-alone", MemberFault::StartAlone),
        ("keep", MemberFault::Keep),
        ("put-back", MemberFault::PutBack),
        ("isolate", MemberFault::Isolate),
        ("rejoin", MemberFault::Rejoin),
        ("pause", MemberFault::Pause),
        ("resume", MemberFault::Resume),
        ("stall", MemberFault::Stall),
        ("unstall", MemberFault::Unstall),
        ("tear", MemberFault::Tear),
        ("wipe", MemberFault::Wipe),
    ];
}

/// The setting of a link that a fault changes.
impl From<LinkFault> for LinkChange {
    fn from(fault: LinkFault) -> LinkChange {
        match fault {
            LinkFault::Cut => LinkChange::Cut(true),
            LinkFault::Mend => LinkChange::Cut(false),
            LinkFault::Hold => LinkChange::Held(true),
            LinkFault::Release => LinkChange::Held(false),
            LinkFault::Delay(latency_us, jitter_us) => LinkChange::Delay {
                latency_us,
                jitter_us,
            },
            LinkFault::Lose(ppm) => LinkChange::Loss(ppm),
            LinkFault::Duplicate(ppm) => LinkChange::Duplication(ppm),
        }
    }
}

/// The data directory into which `keep` copies that of a member.
pub fn backup_data_dir(member: NodeId) -> String {
    format!("{}.kept", default_data_dir(&default_name(member)))
}

fn launch_action(machine: NodeId, launch: Launch) -> Action {
    Action::Launch {
        machine,
        launch: Box::new(launch),
    }
}

fn copy_dir_action(from: String, to: String) -> Action {
    Action::Data {
        change: Box::new(DataChange::Copy(DataCopy { from, to })),
    }
}

fn certificates_action(machine: NodeId, expired: bool) -> Action {
    let machine = machine.0;
    Action::Data {
        change: Box::new(DataChange::Certificates(Certificates { machine, expired })),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_sim::Change;

    #[test]
    fn recovery_steps_undo_every_temporary_member_fault() {
        let remedies = MemberFault::recovery_steps(DiskOptions::default());
        let mut ended = 0;
        for number in 0..100 {
            let Some(Fault::Member(member, fault)) = Fault::numbered(number) else {
                continue;
            };
            let crashes = matches!(fault, MemberFault::Crash | MemberFault::Tear);
            let sets_back = |remedy: MemberFault| match crashes {
                true => remedy == MemberFault::Restart,
                false => remedy.same_setting(fault),
            };
            if fault.action(member).can_end() {
                ended += 1;
                let is_ended = remedies.clone().any(sets_back);
                assert!(
                    is_ended,
                    "add what ends {fault:?} to `MemberFault::recovery_steps`"
                );
            }
        }
        assert!(ended >= 7);
    }
}

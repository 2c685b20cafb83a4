//! Why a run fails.

use super::certainty::CertaintyViolation;
use quorum_cluster::Violation;
use std::fmt;
use std::mem::discriminant;

/// How many election timeouts the healed cluster may take to elect a leader. (In one of some thousand runs, the two
/// members that are left of three split their votes ten times in a row before they elect one.)
pub(super) const MAX_ELECTION_TIMEOUTS: u64 = 20;

/// What went wrong in a chaos run.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Failure {
    /// A property did not hold.
    Violated(Box<Violation>),
    /// An entry was not as certain as [`Certainty`](quorum_timeline::Certainty) says.
    Uncertain(CertaintyViolation),
    /// The judge of [`play_with_predicate`](super::play_with_predicate) said so.
    Met,
    /// The linearizability check gave up, since it would take too many steps.
    Undecided,
    /// The cluster made no progress after all faults were healed.
    Stuck(Stuck),
    /// The simulator itself panicked.
    Panicked(String),
}

impl Failure {
    /// Whether two failures are of the same kind, whatever the details.
    pub fn is_same_kind(&self, other: &Failure) -> bool {
        match (self, other) {
            (Failure::Violated(one), Failure::Violated(other)) => one.property == other.property,
            (Failure::Stuck(one), Failure::Stuck(other)) => {
                discriminant(one) == discriminant(other)
            }
            _ => discriminant(self) == discriminant(other),
        }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Failure::Violated(violation) => violation.fmt(f),
            Failure::Uncertain(CertaintyViolation::Early(member, index)) => {
                write!(
                    f,
                    "{member} considered entry {index} committed while it could still be lost"
                )
            }
            Failure::Uncertain(CertaintyViolation::Lost(member, index)) => {
                write!(
                    f,
                    "entry {index} was certain to survive, but {member} was elected without it"
                )
            }
            Failure::Met => f.write_str("the forbidden condition occurred"),
            Failure::Undecided => f.write_str(
                "the linearizability check was inconclusive: it exceeded its step budget",
            ),
            Failure::Stuck(stuck) => stuck.fmt(f),
            Failure::Panicked(message) => write!(f, "the simulator panicked: {message}"),
        }
    }
}

/// How a healed cluster failed to make progress.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Stuck {
    /// The members do not agree on a single leader.
    NoLeader {
        /// The role and the term of each member.
        members: String,
    },
    /// Some requests of clients were not answered.
    Unanswered {
        /// How many timed out or are still waiting.
        requests: usize,
    },
    /// The logs do not end with the same entry, or some member has not applied all of its log.
    LogsDiffer {
        /// The last index and the commit index of each member.
        members: String,
    },
    /// Some watches did not receive all events.
    WatchesBehind {
        /// How many watches.
        watches: usize,
    },
}

impl fmt::Display for Stuck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Stuck::NoLeader { members } => write!(
                f,
                "still no leader {MAX_ELECTION_TIMEOUTS} election timeouts after all faults ended: {members}"
            ),
            Stuck::Unanswered { requests } => write!(
                f,
                "{requests} requests got no response after all faults ended"
            ),
            Stuck::LogsDiffer { members } => {
                write!(f, "the logs still differ after all faults ended: {members}")
            }
            Stuck::WatchesBehind { watches } => write!(
                f,
                "{watches} watches were still missing events after all faults ended"
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Evidence, Observation, Property};
    use quorum_sim::{FlightId, SimTime};

    #[test]
    fn violations_of_different_properties_differ_in_kind() {
        let violated = |property| {
            let evidence = Evidence {
                step: 1,
                time: SimTime(1),
                claim: Observation::NotUnderWay {
                    flight: FlightId(1),
                },
            };
            let (earlier, later) = (evidence.clone(), evidence);
            let violation = Violation {
                property,
                earlier,
                later,
            };
            Failure::Violated(violation.into())
        };
        let [one, other] = [Property::ElectionSafety, Property::FreshAnswers].map(violated);
        assert!(one.is_same_kind(&one) && !one.is_same_kind(&other));
    }
}

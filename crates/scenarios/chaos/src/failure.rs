//! The ways in which a chaos run can fail.

use super::certainty::CertaintyViolation;
use quorum_cluster::Violation;
use std::fmt;
use std::mem::discriminant;

/// The time limit for electing a leader after all faults are healed, in election timeouts.
///
/// A limit of 10 would fail a correct cluster about once in a few thousand runs: if only two of three members are
/// running, they can split the vote ten times in a row.
pub(super) const MAX_ELECTION_TIMEOUTS: u64 = 20;

/// The reason that a chaos run failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Failure {
    /// A checker found a violation of a safety property.
    SafetyViolation(Box<Violation>),
    /// Quorum's [`Certainty`](quorum_timeline::Certainty) analysis gave a wrong result. The analysis computes which log
    /// entries can no longer be lost, and a commit or an election in this run contradicted it.
    CertaintyViolation(CertaintyViolation),
    /// The caller's own failure condition was met: the predicate passed to
    /// [`play_with_predicate`](super::play_with_predicate) returned `true`.
    PredicateMatched,
    /// The linearizability check was inconclusive, for example because its search for a valid order of operations
    /// exceeded its budget.
    LinearizabilityInconclusive,
    /// A liveness failure: the cluster made no progress after all faults were healed.
    LivenessFailure(LivenessFailure),
    /// The simulator itself panicked with this message.
    Panicked(String),
}

impl Failure {
    /// Returns whether two failures are of the same kind, ignoring their details. Safety violations must concern the
    /// same property, and liveness failures must have the same [`LivenessFailure`] variant.
    pub fn is_same_kind(&self, other: &Failure) -> bool {
        match (self, other) {
            (Failure::SafetyViolation(one), Failure::SafetyViolation(other)) => {
                one.property == other.property
            }
            (Failure::LivenessFailure(one), Failure::LivenessFailure(other)) => {
                discriminant(one) == discriminant(other)
            }
            _ => discriminant(self) == discriminant(other),
        }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Failure::SafetyViolation(violation) => violation.fmt(f),
            Failure::CertaintyViolation(CertaintyViolation::CommittedTooEarly(member, index)) => {
                write!(
                    f,
                    "{member} considered entry {index} committed while it could still be lost"
                )
            }
            Failure::CertaintyViolation(CertaintyViolation::CertainEntryLost(member, index)) => {
                write!(
                    f,
                    "entry {index} was certain to survive, but {member} was elected without it"
                )
            }
            Failure::PredicateMatched => f.write_str("the forbidden condition occurred"),
            Failure::LinearizabilityInconclusive => f.write_str(
                "the linearizability check was inconclusive: it exceeded its step budget",
            ),
            Failure::LivenessFailure(failure) => failure.fmt(f),
            Failure::Panicked(message) => write!(f, "the simulator panicked: {message}"),
        }
    }
}

/// A liveness failure of a cluster after all faults were healed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LivenessFailure {
    /// The members do not agree on a single leader.
    NoLeader {
        /// The role and term of each running member, as text for the failure message.
        members: String,
    },
    /// Some client requests got no response.
    RequestsTimedOut {
        /// The number of client requests that timed out or were still pending after all faults were healed.
        requests: usize,
    },
    /// The members' logs did not converge: they end with different entries, or a member has not applied its whole log.
    LogsDiffer {
        /// The last log index and commit index of each running member, as text for the failure message.
        members: String,
    },
    /// Some watches did not receive all events.
    WatchesBehind {
        /// The number of watches that are missing events.
        watches: usize,
    },
}

impl fmt::Display for LivenessFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LivenessFailure::NoLeader { members } => write!(
                f,
                "still no leader {MAX_ELECTION_TIMEOUTS} election timeouts after all faults ended: {members}"
            ),
            LivenessFailure::RequestsTimedOut { requests } => write!(
                f,
                "{requests} requests got no response after all faults ended"
            ),
            LivenessFailure::LogsDiffer { members } => {
                write!(f, "the logs still differ after all faults ended: {members}")
            }
            LivenessFailure::WatchesBehind { watches } => write!(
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
            Failure::SafetyViolation(violation.into())
        };
        let [one, other] = [Property::ElectionSafety, Property::FreshAnswers].map(violated);
        assert!(one.is_same_kind(&one) && !one.is_same_kind(&other));
    }
}

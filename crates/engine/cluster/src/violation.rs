//! Safety properties and their violations.
//!
//! These types are plain data. The `check` crate finds violations, and the `timeline` crate adds them to the trace as
//! [`TraceEventKind::Violated`](super::TraceEventKind::Violated). Their messages come from the `Display`
//! implementations of [`Violation`] and [`Observation`].

use super::observation::Observation;
use quorum_base::{Localize, Phrase, Value, phrase};
use quorum_sim::SimTime;
use serde::Serialize;
use std::fmt;

/// Defines [`Property`] from a table that gives each property's display name, source and one-sentence definition.
macro_rules! define_properties {
    ($($(#[$attr:meta])* $property:ident => $name:literal, $origin:literal, $sentence:literal;)+) => {
        /// A safety property that must hold in every simulation run of correct Raft. An experiment can break it by
        /// deliberately disabling a Raft [`Rule`](quorum_raft::rules::Rule), such as the election restriction.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
        pub enum Property {
            $(#[doc = concat!($name, ": ", $sentence, " (", $origin, ")")] $(#[$attr])* $property,)+
        }

        impl Property {
            /// All properties, in display order.
            pub const ALL: [Property; 15] = [$(Property::$property),+];

            /// Returns the property's display name, such as "Election Safety".
            pub fn name(self) -> &'static str {
                match self {
                    $(Property::$property => $name,)+
                }
            }

            /// Returns the source that defines the property, such as a section of the Raft paper.
            #[doc(alias = "source")]
            pub fn origin(self) -> &'static str {
                match self {
                    $(Property::$property => $origin,)+
                }
            }

            /// Returns the property's definition in one sentence.
            #[doc(alias = "definition")]
            pub fn sentence(self) -> &'static str {
                match self {
                    $(Property::$property => $sentence,)+
                }
            }
        }
    };
}

define_properties! {
    ElectionSafety => "Election Safety", "paper §5.2, Figure 3",
        "At most one leader is elected in a term.";
    OneVotePerTerm => "One Vote per Term", "paper §5.2, Figure 2",
        "A member votes for at most one candidate per term, even if it restarts.";
    LeaderAppendOnly => "Leader Append-Only", "paper §5.3, Figure 3",
        "A leader never overwrites or deletes entries in its log; it only appends.";
    LogMatching => "Log Matching", "paper §5.3, Figure 3",
        "If two logs have an entry with the same index and term, they are identical up to that index.";
    LeaderCompleteness => "Leader Completeness", "paper §5.4, Figure 3",
        "An entry committed in one term is in the log of every leader of a later term.";
    StateMachineSafety => "State Machine Safety", "paper §5.4.3, Figure 3",
        "No two members commit or apply different entries at the same index.";
    CommittedIsDurable => "Committed Is Durable", "paper §5.3",
        "A committed entry is persisted on a quorum of voters, and on every member that applies it.";
    #[doc(alias = "Monotonicity")]
    NothingGoesBack => "Monotonicity", "paper Figure 2",
        "Terms, commit indexes and applied indexes never decrease.";
    #[doc(alias = "MatchIndexAccuracy")]
    MatchIsTrue => "Match Index Accuracy", "paper Figure 2",
        "A follower has persisted every entry that the leader counts as replicated to it.";
    QuorumsOverlap => "Quorums Overlap", "dissertation §4.1",
        "Any quorum that makes a decision overlaps every quorum of the latest configuration.";
    #[doc(alias = "MessageIntegrity")]
    NothingUnsent => "Message Integrity", "paper §2",
        "Every message that arrives was sent, and arrives unchanged.";
    #[doc(alias = "NoStaleResponses")]
    FreshAnswers => "Fresh Answers", "dissertation §6.4",
        "No response shows a state older than one observed before the request was sent.";
    Linearizability => "Linearizability", "Herlihy and Wing 1990",
        "Every operation appears to take effect atomically at some point between its request and its response.";
    #[doc(alias = "ReadAtomicity")]
    OneRevision => "Reads Show One Revision", "etcd, API guarantees",
        "A read returns the keys as of one committed revision. A serializable read is never older than an earlier response from the same process.";
    #[doc(alias = "WatchCompleteness")]
    WholeWatches => "Watch Completeness", "etcd, API guarantees",
        "A watch delivers every change to its keys once and in order, and never splits a revision.";
}

impl Property {
    /// Returns the translatable message for a violation of this property, such as "Election Safety is violated:
    /// `earlier`, but `later`". The arguments are the texts of the two observations that contradict each other.
    pub fn violation_message(self, earlier: Value, later: Value) -> Phrase {
        phrase!(
            "claim.violated",
            "{property} is violated: {earlier}, but {later}",
            property = Phrase::from_english(self.name()),
            earlier = earlier,
            later = later
        )
    }
}

impl fmt::Display for Property {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// A violation of a safety property, shown by two observations that contradict each other, such as "infra1 is the
/// leader of term 2" and "infra3 is the leader of term 2".
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Violation {
    /// The property that was violated.
    pub property: Property,
    /// The first of the two observations that contradict each other.
    pub earlier: Evidence,
    /// The later observation, which contradicts the earlier observation.
    pub later: Evidence,
}

impl Violation {
    /// Returns whether `other` states the same contradiction, possibly at another time. The checkers find a lasting
    /// contradiction again whenever they check it.
    pub fn repeats(&self, other: &Violation) -> bool {
        self.property == other.property
            && self.earlier.claim == other.earlier.claim
            && self.later.claim == other.later.claim
    }
}

/// Builds the translatable violation message. Unlike `Display`, it omits the step numbers and times, which the UI
/// displays separately.
impl Localize for Violation {
    fn phrase(&self) -> Phrase {
        let [earlier, later] = [&self.earlier, &self.later].map(|evidence| evidence.claim.phrase());
        self.property
            .violation_message(earlier.into(), later.into())
    }
}

/// Formats the violation as `Election Safety is violated: infra1 is the leader of term 2 (step 7, 0.012 s), but …`.
impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Violation {
            property,
            earlier,
            later,
        } = self;
        write!(f, "{property} is violated: {earlier}, but {later}")
    }
}

/// One of the two contradicting observations in a [`Violation`], with the simulation step and time at which it was
/// made.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Evidence {
    /// The number of the [simulation step](crate::TraceEvent::step) in which the observation was made, starting at 1.
    pub step: u64,
    /// The simulated time at which the observation was made.
    pub time: SimTime,
    /// The observed statement, such as "infra1 is the leader of term 2".
    #[doc(alias = "observation")]
    pub claim: Observation,
}

impl fmt::Display for Evidence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} (step {}, {})", self.claim, self.step, self.time)
    }
}

//! Violations: a property that must always hold did not, with the two claims that contradict each
//! other.
//!
//! Plain data. The crate `check` finds violations, and `timeline` puts them into the trace as
//! [`Fact::Violated`](super::Fact::Violated). The words come from the `Display` of [`Violation`]
//! and [`Observation`].

use super::observation::Observation;
use quorum_base::{Localize, Phrase, Value, phrase};
use quorum_sim::SimTime;
use serde::Serialize;
use std::fmt;

/// Defines [`Property`] by a table: the name of each, for display, where it comes from, and what it demands, in one
/// sentence.
macro_rules! define_properties {
    ($($property:ident => $name:literal, $origin:literal, $sentence:literal;)+) => {
        /// What must hold in every run in which all rules of Raft are in force.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
        pub enum Property {
            $(#[doc = concat!($sentence, " (", $origin, ")")] $property,)+
        }

        impl Property {
            /// All properties, in the order in which they are shown.
            pub const ALL: [Property; 15] = [$(Property::$property),+];

            /// The name of the property, for display.
            pub fn name(self) -> &'static str {
                match self {
                    $(Property::$property => $name,)+
                }
            }

            /// Where the property comes from, such as a section of the paper.
            pub fn origin(self) -> &'static str {
                match self {
                    $(Property::$property => $origin,)+
                }
            }

            /// What the property demands, in one sentence.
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
    NothingGoesBack => "Monotonicity", "paper Figure 2",
        "Terms, commit indexes and applied indexes never decrease.";
    MatchIsTrue => "Match Index Accuracy", "paper Figure 2",
        "A follower has persisted every entry that the leader counts as replicated to it.";
    QuorumsOverlap => "Quorums Overlap", "dissertation §4.1",
        "Any quorum that makes a decision overlaps every quorum of the latest configuration.";
    NothingUnsent => "Message Integrity", "paper §2",
        "Every message that arrives was sent, and arrives unchanged.";
    FreshAnswers => "Fresh Answers", "dissertation §6.4",
        "No response shows a state older than one observed before the request was sent.";
    Linearizability => "Linearizability", "Herlihy and Wing 1990",
        "Every operation appears to take effect atomically at some point between its request and its response.";
    OneRevision => "Reads Show One Revision", "etcd, API guarantees",
        "A read returns the keys as of one committed revision. A serializable read is never older than an earlier response from the same process.";
    WholeWatches => "Watch Completeness", "etcd, API guarantees",
        "A watch delivers every change to its keys once and in order, and never splits a revision.";
}

impl Property {
    /// The sentence that says that the property is violated, by two claims that contradict each
    /// other.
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

/// A property that did not hold.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Violation {
    /// The property that was violated.
    pub property: Property,
    /// The observation that came first.
    pub earlier: Evidence,
    /// The observation that contradicts it.
    pub later: Evidence,
}

/// Leaves out the steps and times, which the page shows beside the sentence.
impl Localize for Violation {
    fn phrase(&self) -> Phrase {
        let [earlier, later] = [&self.earlier, &self.later].map(|evidence| evidence.claim.phrase());
        self.property
            .violation_message(earlier.into(), later.into())
    }
}

/// `Election Safety is violated: infra1 leads term 2 (step 7, 0.012 s), and infra2 leads …`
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

/// A claim, with the step and the time at which it was observed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Evidence {
    /// The step of the run, counted from 1.
    pub step: u64,
    /// The time of that step.
    pub time: SimTime,
    /// What was observed.
    pub claim: Observation,
}

impl fmt::Display for Evidence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} (step {}, {})", self.claim, self.step, self.time)
    }
}

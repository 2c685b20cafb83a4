//! Text for the writes that a correct disaster recovery has discarded. The checkers report them as violations, but
//! showing them as a failure of Raft would be a false alarm.

use quorum_check::Checker;
use quorum_cluster::RecoveryMethod;
use quorum_words::tr;

/// The description of the writes that a recovery has discarded.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DiscardedWrites {
    /// A short label, such as `restore discarded writes`.
    pub label: &'static str,
    /// The explanation, without a final full stop.
    pub description: &'static str,
}

/// Describes the discarded writes, if they account for all violations that `checker` has found.
pub fn discarded_writes(checker: &Checker) -> Option<DiscardedWrites> {
    let (label, description) = match checker.discarding_recovery()? {
        RecoveryMethod::Restored => (
            tr!("vital.restore-discarded"),
            tr!("said.restore-discarded"),
        ),
        RecoveryMethod::Forced => (tr!("vital.force-discarded"), tr!("said.force-discarded")),
    };
    Some(DiscardedWrites { label, description })
}

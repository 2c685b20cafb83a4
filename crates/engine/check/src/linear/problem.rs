//! The input of a linearizability search. The `search`, `pruning` and `fast_path` modules all read it.

use super::Operation;

/// The input of a linearizability search: the operations to linearize, and a cutoff time.
#[derive(Clone, Copy, Debug)]
pub(super) struct SearchProblem<'a> {
    /// The operations known to have taken effect, sorted by call time. Each must be linearized between its call and its
    /// return.
    pub completed_ops: &'a [Operation],
    /// The operations that may or may not have taken effect. The slice doesn't need to be sorted.
    pub indeterminate_ops: &'a [Operation],
    /// The time at which the history is cut off. The search must linearize every operation that returned before this
    /// time, and may leave out the others.
    pub cutoff_time: u64,
}

//! The input of a linearizability search, shared by the search, its pruning and the fast path.

use super::Operation;

/// The input of a linearizability search: the operations to linearize, and a cutoff time.
#[derive(Clone, Copy, Debug)]
pub(super) struct SearchProblem<'a> {
    /// The operations known to have taken effect, sorted by call time. Each must be linearized between its call and its
    /// return.
    pub completed_ops: &'a [Operation],
    /// The operations that may or may not have taken effect, in any order.
    pub indeterminate_ops: &'a [Operation],
    /// The exclusive end of the history to check. An operation that returns at or after this time needn't be linearized
    /// yet.
    pub cutoff_time: u64,
}

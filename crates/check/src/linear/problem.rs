//! The task of a search.

use super::Operation;

/// The operations that a search must put in order.
#[derive(Clone, Copy, Debug)]
pub(super) struct SearchProblem<'a> {
    /// Operations with an answer, in the order of their calls. Each must take place between call and
    /// return.
    pub completed_ops: &'a [Operation],
    /// Operations whose outcome is unknown, in any order.
    pub indeterminate_ops: &'a [Operation],
    /// Only returns before this time count: an operation that returns later may wait.
    pub cutoff_time: u64,
}

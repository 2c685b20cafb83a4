//! A linearizability checker for key-value histories.
//!
//! A history is linearizable if its operations can be ordered so that each takes effect between its call and its
//! return, and every response is legal according to the [sequential specification](crate::spec). [`check_linearizable`]
//! checks a complete history, and returns a minimal counterexample if there is no such order.
//!
//! # Example
//!
//! A read that misses a completed write is linearizable only if the two operations overlap:
//!
//! ```
//! use quorum_check::linear::{BUDGET, Operation, Verdict, check_linearizable};
//! use quorum_check::spec::{Input, Output, Reply, Span};
//!
//! let write = Operation {
//!     id: 1,
//!     input: Input::Put { key: "x".into(), value: Some("1".into()), lease: Some(0) },
//!     reply: Reply { revision: None, output: Some(Output::Put { before: None }) },
//!     called: 0,
//!     returned: Some(10),
//! };
//! let empty_read = |called| Operation {
//!     id: 2,
//!     input: Input::Get { span: Span::key(&"x".into()), limit: 0, filtered: false },
//!     reply: Reply { revision: None, output: Some(Output::Got { records: vec![], count: None }) },
//!     called,
//!     returned: Some(20),
//! };
//!
//! let concurrent = [write.clone(), empty_read(5)];
//! assert_eq!(check_linearizable(&concurrent, BUDGET), Verdict::Linearizable);
//!
//! let stale = [write, empty_read(15)];
//! assert!(matches!(check_linearizable(&stale, BUDGET), Verdict::NotLinearizable(_)));
//! ```
//!
//! # Algorithm
//!
//! The checker uses the search of Wing and Gong ("Testing and Verifying Concurrent Objects", 1993) with Lowe's
//! memoization ("Testing for linearizability", 2017). It keeps the calls and returns in a linked list, lifts an
//! operation out of the list when it linearizes it, and caches the states it has visited. Porcupine, a linearizability
//! checker written in Go, uses the same algorithm. This checker differs from it in three ways:
//!
//! - An *indeterminate* operation (one without a response, Jepsen's `:info`) may take effect at any time after its
//!   call, or never. Instead of giving it a return at the end of the history, the search leaves it out until it is
//!   needed to explain a response. The search also skips a state if an earlier visit reached it using only a subset of
//!   the same indeterminate operations, because that visit had at least as many options left.
//! - The search can return all end states instead of stopping at the first. This allows checking a history
//!   incrementally during a run, and discarding the checked prefix.
//! - If all responses carry distinct revisions, the revisions determine the order and no search is needed.
//!
//! | private module | purpose |
//! |---|---|
//! | `verdict` | checks a complete history |
//! | `key_group` | checks a growing history incrementally |
//! | `key_partition` | partitions the keys into groups that can be checked independently |
//! | `fast_path` | orders operations by revision, without a search |
//! | `search` | the backtracking search |
//! | `search_state`, `entry_list`, `visited`, `bitset` | the search's data structures |
//! | `pruning` | skips indeterminate writes that no operation reads |
//! | `shrink` | minimizes a counterexample |

mod bitset;
mod entry_list;
mod fast_path;
mod key_group;
mod key_partition;
mod problem;
mod pruning;
mod search;
mod search_state;
mod shrink;
mod verdict;
mod visited;

pub(super) use key_group::{CheckError, KeyGroupHistory, LogOutcome};
pub(super) use key_partition::KeyPartition;
pub use verdict::{BUDGET, Contradiction, Verdict, check_linearizable};

use super::spec::{Input, Output, Reply};

/// One operation in a history: a client's request, its response, and the times of its call and return.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Operation {
    /// A caller-chosen ID that identifies the operation in a [`Contradiction`].
    pub id: u64,
    /// The request that the client sent.
    pub input: Input,
    /// The response that the client received, with `None` for any unknown part.
    pub reply: Reply,
    /// The time of the call (Jepsen's invocation), in any unit. All call and return times in a history must be
    /// distinct.
    #[doc(alias = "invoked")]
    pub called: u64,
    /// The time of the return (Jepsen's completion). `None` marks an indeterminate operation, which may take effect at
    /// any time after its call, or never.
    #[doc(alias = "completed")]
    pub returned: Option<u64>,
}

impl Operation {
    /// Returns whether the operation can't have modified the store. If a transaction's response shows whether `then` or
    /// `otherwise` ran, only the requests that ran count.
    fn is_read_only(&self) -> bool {
        match (&self.input, &self.reply.output) {
            (
                Input::Txn {
                    then, otherwise, ..
                },
                Some(Output::Txn { succeeded, .. }),
            ) => {
                let branch = if *succeeded { then } else { otherwise };
                !branch.iter().any(Input::is_write)
            }
            (input, _) => !input.is_write(),
        }
    }

    /// Returns the operations to add to a history for a request whose outcome is unknown, for example after a timeout.
    ///
    /// A read yields none, because it has no effect. A plain write yields one. A transaction yields up to two, because
    /// either of its branches may have run: one if `then` contains a write, and one if `otherwise` does.
    pub fn indeterminate_alternatives(id: u64, input: Input, called: u64) -> Vec<Operation> {
        let operation_with = |input: Input, output| Operation {
            id,
            input,
            reply: Reply {
                revision: None,
                output,
            },
            called,
            returned: None,
        };
        let Input::Txn {
            then, otherwise, ..
        } = &input
        else {
            return if input.is_write() {
                vec![operation_with(input, None)]
            } else {
                Vec::new()
            };
        };
        let branches = [(true, then), (false, otherwise)];
        let writes = branches
            .into_iter()
            .filter(|(_, branch)| branch.iter().any(Input::is_write));
        let alternatives = writes.map(|(succeeded, _)| {
            let outputs = None;
            operation_with(input.clone(), Some(Output::Txn { succeeded, outputs }))
        });
        alternatives.collect()
    }
}

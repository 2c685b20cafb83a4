//! Linearizability: whether operations can be put in an order, each between its call and its
//! return, in which every reply is right.
//!
//! The search is that of Wing and Gong ("Testing and Verifying Concurrent Objects", 1993) with
//! Lowe's memoization ("Testing for linearizability", 2017), as in porcupine: a linked list of
//! calls and returns, from which operations are taken out when they get their place in the order,
//! and a table of the states that were reached before (`search`, `list`). Three things are
//! different here:
//!
//! - An operation whose outcome is unknown may take place at any time after its call, or never. It
//!   is not put at the end of the history, but left out until it explains something. If a state was
//!   reached with fewer of them, there is no point in reaching it with more.
//! - A search can ask for all end states instead of one. Then it can go on from there later, and
//!   forget what was before, while a run goes on (`key_group`).
//! - Writes that show their revisions give the order themselves, and need no search (`in_order`).
//!
//! [`judge`](judge()) judges whole histories, and also finds the shortest contradiction (`core`).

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

/// A request of a client, and what the client knows of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Operation {
    /// The id by which results refer to the operation.
    pub id: u64,
    pub input: Input,
    pub reply: Reply,
    /// When it was called. No two calls or returns have the same time.
    pub called: u64,
    /// When the answer came; `None` if none did: the operation may have taken place, may do so yet,
    /// or never does.
    pub returned: Option<u64>,
}

impl Operation {
    /// Returns whether the operation has changed nothing, whatever the state was.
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

    /// The operations that stand for one whose outcome is unknown: none for a read; for a
    /// transaction one for each branch that writes.
    pub fn indeterminate(id: u64, input: Input, called: u64) -> Vec<Operation> {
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
            return match input.is_write() {
                true => vec![operation_with(input, None)],
                false => Vec::new(),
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

quorum_base::renamed! {
    "check_linearizable" => pub fn judge(operations: &[Operation], budget: u64) -> Verdict { check_linearizable(operations, budget) }
}

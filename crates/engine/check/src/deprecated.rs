//! Deprecated aliases that keep released names working. Quorum itself doesn't use them.

use crate::checker::Checker;
use crate::linear::Operation;
use crate::spec::{Input, Reply, State};
use bytes::Bytes;

impl Checker {
    quorum_base::deprecated_aliases! {
        "Checker::undecided_count" => pub fn undecided(&self) -> u64 { self.undecided_count() }
    }
}

impl Input {
    quorum_base::deprecated_aliases! {
        "Input::blind_write_key" => pub fn overwrites(&self) -> Option<&Bytes> { self.blind_write_key() }
    }
}

impl Operation {
    quorum_base::deprecated_aliases! {
        "Operation::indeterminate_alternatives" => pub fn unknown(id: u64, input: Input, called: u64) -> Vec<Operation> { Self::indeterminate_alternatives(id, input, called) }
    }
}

impl State {
    quorum_base::deprecated_aliases! {
        "State::new_tracking_only_values" => pub fn without_numbers() -> State { Self::new_tracking_only_values() }
        "State::set_hidden_writes" => pub fn set_blurred(&mut self, hidden_writes: bool) { self.set_hidden_writes(hidden_writes) }
        "State::step_in_place" => pub fn take(&mut self, input: &Input, reply: &Reply) -> bool { self.step_in_place(input, reply) }
    }
}

/// Deprecated items of [`crate::linear`].
pub(crate) mod linear {
    use crate::linear::{Operation, Verdict, check_linearizable};

    quorum_base::deprecated_aliases! {
        "check_linearizable" => pub fn judge(operations: &[Operation], budget: u64) -> Verdict { check_linearizable(operations, budget) }
    }
}

/// Deprecated items of [`crate::spec`].
pub(crate) mod spec {
    use crate::spec::ObservedRecord;

    quorum_base::deprecated_aliases! {
        "ObservedRecord" => pub type Seen = ObservedRecord;
        "RevisionBound" => pub use crate::spec::RevisionBound as Mark;
    }
}

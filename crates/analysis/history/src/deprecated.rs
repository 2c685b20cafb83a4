//! Deprecated aliases that keep released names working. Quorum itself does not use them.

use crate::events::{History, ParseError};
use crate::initial::InitialValues;

quorum_base::deprecated_aliases! {
    "CheckOutcome" => pub use crate::CheckOutcome as Outcome;
    "InitialValues" => pub type Initial = InitialValues;
    "ParseError" => pub type Unreadable = ParseError;
}

impl History {
    quorum_base::deprecated_aliases! {
        "History::with_initial_values" => pub fn beginning_with(self, initial: &InitialValues) -> Result<History, String> { self.with_initial_values(initial) }
    }
}

//! Deprecated aliases of released names. The project itself uses none of them.

use crate::events::{History, ParseError};
use crate::initial::InitialValues;

quorum_base::renamed! {
    "ParseError" => pub type Unreadable = ParseError;
    "InitialValues" => pub type Initial = InitialValues;
}

impl History {
    quorum_base::renamed! {
        "History::with_initial_values" => pub fn beginning_with(self, initial: &InitialValues) -> Result<History, String> { self.with_initial_values(initial) }
    }
}

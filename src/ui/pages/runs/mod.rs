//! The rules for saving the current run, and the formats of its state. `ui::storage` has the slots, and
//! `app/autosave.rs` limits the rate of writes.

pub(crate) mod encoder;
pub(crate) mod keeper;
pub(super) mod limits;
pub(crate) mod playground_state;
pub(crate) mod saved_position;

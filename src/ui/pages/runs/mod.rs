//! The rules for saving the current run, and the formats of its state. `ui::storage` has the slots, and
//! `app/autosave.rs` limits the rate of writes.

pub mod encoder;
pub mod keeper;
pub(super) mod limits;
pub mod playground_state;
pub mod saved_position;

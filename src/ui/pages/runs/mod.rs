//! The saving of the current run: its times, and the formats of its state. `ui::storage` has the slots.

pub mod encoder;
pub mod keeper;
pub mod playground_state;
pub mod saved_position;

//! The data behind the stage (cluster diagram): its geometry, partition lines and regions, machine and link faults,
//! ARIA labels, and the look-ahead at upcoming messages.

pub mod aria_labels;
pub mod fault_views;
pub mod geometry;
mod hit_test;
pub(crate) mod look_ahead;
pub mod message_placement;
pub mod meter_size;
pub mod partition_areas;
mod partition_draft;
pub mod partition_lines;
pub(crate) mod partition_side_order;
pub mod playground_layout;
pub mod side_letters;

pub use look_ahead::LookAhead;
pub use partition_draft::SideAssignment;

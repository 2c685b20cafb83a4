//! The data behind the stage (cluster diagram): its geometry, partition lines and regions, machine and link faults,
//! ARIA labels, and the look-ahead at upcoming messages.

pub mod aria_labels;
pub mod cut;
mod draft;
pub mod geometry;
pub(crate) mod look_ahead;
pub(crate) mod machine;
pub mod regions;
pub(crate) mod sides;

pub use draft::CutDraft;
pub use look_ahead::{LookAhead, look_ahead};

quorum_base::deprecated_aliases! {
    "aria_labels" => pub mod wording { pub use crate::stage::aria_labels::*; }
}

//! The geometry and the content of the stage (cluster diagram), the timeline and the sequence diagram.

pub(crate) mod replication;
pub mod sequence;
pub mod stage;
pub mod timeline;

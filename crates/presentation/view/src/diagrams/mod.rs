//! The geometry and the content of the stage (cluster diagram), the timeline, the sequence diagram, the
//! *States* view and the quorum table.

pub mod figure;
pub mod quorum_table;
pub(crate) mod replication;
pub mod sequence;
pub mod stage;
pub mod states;
pub mod timeline;

//! View models for the UI: frames, table rows, text, labels and geometry, all as plain data.
//!
//! A [`Scene`] is anything with a time axis that can be drawn, such as a simulation run. Its [`Frame`] has all the data
//! needed to draw one moment. Data for a single UI panel is in the module named after that panel. Terminology follows
//! the Raft paper and etcd.
//!
//! The source folders are layers, which `ARCHITECTURE.md` lists. They are private: this file has all public paths.
//!
//! Log analysis, lessons and homework have their own `*-view` crates. `quorum-workbench` runs further simulations, and
//! `quorum-sharing` encodes files.

mod diagrams;
mod explanations;
mod facts;
mod forms;
mod guided;
mod logs;
mod model;
mod requests;
mod scenes;
#[cfg(test)]
mod test_support;
mod text;

pub use diagrams::{figure, quorum_table, sequence, stage, states, timeline};
pub use explanations::{certainty, inspector, narrator};
pub use facts::{
    auto_speed, flights, heartbeat_steps, kubernetes, playground_setup, unhealthy_cluster,
};
pub use forms::{commands, settings};
pub use guided::{playground, scenarios};
pub use logs::{log, log_columns, logs_view};
pub use model::{members, operation_lookup, packets};
pub use requests::request_form;
pub use scenes::knowledge;
pub use text::{recovery, rules, text_layout, wording};

/// The replication of one key, as the stage (cluster diagram) shows it: each member's value, the counts of votes and
/// acknowledgements, and the sides of a partition.
// The labeller builds a whole frame, so it is in a later layer than the rest.
pub mod replication {
    pub use crate::diagrams::replication::*;
    pub use crate::model::replication::*;
    pub use crate::scenes::message_labels::ValueLabeller;
}

pub use explanations::inspector::message::{MessageState, MessageView, message_view};
pub use facts::client::{client_views, operation_view};
pub use model::frame::*;
pub use model::member_names::Names;
pub use scenes::frame_builder::frame;
pub use scenes::scene::Scene;
pub use text::wording::describe::EventDescription;
pub use text::wording::labels::{MessageLabel, client_name, lossy_text};
pub use text::wording::{ToLocalizedString, names};

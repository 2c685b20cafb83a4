//! View models for the UI: frames, table rows, text, labels and geometry, all as plain data.
//!
//! This crate is internal. The docs of `quorum` say which items keep working.
//!
//! A [`Scene`] is anything with a time axis that can be drawn, such as a simulation run. Its [`Frame`] has all the data
//! needed to draw one moment. Data for a single UI panel is in the module named after that panel. Terminology follows
//! the Raft paper and etcd.
//!
//! The source folders are layers, which `ARCHITECTURE.md` lists. They are private: this file has all public paths.
//!
//! Log analysis, lessons and homework have their own `*-view` crates: `quorum-incident-view`, `quorum-lesson-view` and
//! `quorum-homework-view`.

mod diagrams;
mod explanations;
mod facts;
mod forms;
mod guided;
mod logs;
mod model;
mod requests;
mod scenes;
mod sharing;
#[cfg(test)]
mod test_support;
mod text;
mod workbench;

#[doc(hidden)]
pub use diagrams::{figure, quorum_table, states};
pub use diagrams::{sequence, stage, timeline};
pub use explanations::{certainty, inspector, narrator};
pub use facts::{auto_speed, kubernetes};
pub use forms::{commands, settings};
pub use guided::{playground, scenarios};
pub use logs::{log, log_columns, logs_view};
pub use requests::request_form;
pub use scenes::knowledge;
#[doc(hidden)]
pub use sharing::notes;
pub use sharing::{embed, image_export};
pub use text::{recovery, rules, wording};
#[doc(hidden)]
pub use workbench::membership_change;
pub use workbench::{cluster_export, planner, search, topology, what_if, worker_tasks};

/// The replication of one key, as the stage (cluster diagram) shows it: each member's value, the counts of votes and
/// acknowledgements, and the sides of a partition.
// The labeller builds a whole frame, so it is in a later layer than the rest.
pub mod replication {
    pub use crate::diagrams::replication::*;
    pub use crate::scenes::message_labels::ValueLabeller;
}

pub use explanations::inspector::message::{MessageState, MessageView, message_view};
pub use facts::client::{client_views, operation_view};
pub use model::frame::*;
pub use model::member_names::Names;
pub use scenes::frame_builder::{LOG_COLUMNS, frame};
pub use scenes::scene::Scene;
pub use text::wording::describe::EventDescription;
pub use text::wording::labels::{
    MessageLabel, client_name, format_etcdctl_command, lossy_text, response_lines,
};
pub use text::wording::spans::{text_span, tr_spans};
pub use text::wording::{Wording, names};

/// Building blocks for the `*-view` crates. Not public API.
#[doc(hidden)]
pub mod internal {
    pub use crate::diagrams::sequence::labels::{LabelPlacer, LabelPriority};
    pub use crate::diagrams::sequence::lanes::{draw_grid_and_lanes, draw_markers};
    pub use crate::diagrams::sequence::messages::{DeliveryStatus, MessageArrow};
    pub use crate::diagrams::stage::aria_labels::member_label;
    pub use crate::facts::flights::flight_view;
    pub use crate::model::members::term_of;
    pub use crate::text::wording::labels::client_letter;
}

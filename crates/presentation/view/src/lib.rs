//! View models for the UI: frames, table rows, text, labels and geometry, all as plain data.
//!
//! This crate is internal. Its released items keep working, except hidden ones added after commit 551ebc13.
//!
//! A [`Scene`] is anything with a time axis that can be drawn, such as a simulation run. Its [`Frame`] has all the data
//! needed to draw one moment. Data for a single UI panel is in the module named after that panel. Terminology follows
//! the Raft paper and etcd.
//!
//! Log analysis, lessons and homework have their own `*-view` crates: `quorum-incident-view`, `quorum-lesson-view` and
//! `quorum-homework-view`.

mod ballots;
mod client;
mod course;
mod deprecated;
mod enum_table;
mod facts;
mod fault_tolerance;
mod flights;
mod frame;
mod frame_builder;
mod member_moves;
mod member_names;
mod members;
mod operation_lookup;
mod packets;
mod recent_events;
pub mod recovery;
mod scene;
#[cfg(test)]
mod test_support;

pub mod auto_speed;
pub mod certainty;
pub mod cluster_export;
pub mod commands;
pub mod embed;
pub mod image_export;
pub mod inspector;
pub mod knowledge;
pub mod kubernetes;
pub mod log;
pub mod log_columns;
pub mod logs_view;
pub mod narrator;
pub mod planner;
pub mod playground;
pub mod replication;
pub mod request_form;
pub mod rules;
pub mod scenarios;
pub mod search;
pub mod sequence;
pub mod settings;
pub mod stage;
pub mod timeline;
pub mod topology;
pub mod what_if;
pub mod wording;
pub mod worker_tasks;

pub use client::{client_views, operation_view};
#[expect(deprecated, reason = "released names, for programs that use them")]
pub use deprecated::root::*;
pub use frame::*;
pub use frame_builder::{LOG_COLUMNS, frame};
pub use inspector::message::{MessageState, MessageView, message_view};
pub use member_names::Names;
pub use scene::Scene;
pub use wording::describe::EventDescription;
pub use wording::labels::{
    MessageLabel, client_name, format_etcdctl_command, lossy_text, response_lines,
};
pub use wording::spans::{text_span, tr_spans};
pub use wording::{Wording, names};

/// Building blocks for the `*-view` crates. Not public API.
#[doc(hidden)]
pub mod internal {
    pub use crate::flights::flight_view;
    pub use crate::members::term_of;
    pub use crate::sequence::labels::{LabelPlacer, LabelPriority};
    pub use crate::sequence::lanes::{draw_grid_and_lanes, draw_markers};
    pub use crate::sequence::messages::{DeliveryStatus, MessageArrow};
    pub use crate::stage::aria_labels::member_label;
    pub use crate::wording::labels::client_letter;
}

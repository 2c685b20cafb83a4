//! Everything that the page draws, as plain data: frames, rows, sentences, labels, geometry.
//!
//! Internal: what is new here may change at any time. The head of the package `quorum` says more.
//!
//! A [`Scene`] is anything with a time axis. Its [`Frame`] is all that is needed to draw a moment. The words are those of
//! the Raft paper and of etcd. Data for a single part of the page is in the module with that part's name.

mod attempts;
mod ballots;
mod client;
mod compose;
mod deprecated;
mod flights;
mod frame;
mod member_names;
mod members;
mod news;
mod packets;
mod quorums;
mod reach;
mod scene;
mod table;
#[cfg(test)]
mod trial;

pub mod aside;
pub mod auto_speed;
pub mod certainty;
pub mod commands;
pub mod embed;
pub mod inspector;
pub mod knowledge;
pub mod log;
pub mod picture;
pub mod places;
pub mod planner;
pub mod playground;
pub mod real;
pub mod replication;
pub mod rules;
pub mod scenarios;
pub mod search;
pub mod sequence;
pub mod settings;
pub mod shop;
pub mod stage;
pub mod timeline;
pub mod what_if;
pub mod wording;
pub mod write;

pub use client::{client_views, operation_view};
pub use compose::{LOG_COLUMNS, frame};
#[expect(deprecated, reason = "released names, for programs that use them")]
pub use deprecated::*;
pub use frame::*;
pub use inspector::message::{MessageState, MessageView, message_view};
pub use log::log_matrix;
pub use member_names::Names;
pub use scene::Scene;
pub use wording::describe::Described;
pub use wording::labels::{MessageLabel, client_name, command_line, response_lines, text};
pub use wording::phrase::{phrase, word};
pub use wording::{Wording, names};

/// Building blocks for the `*-view` crates. Not public API.
#[doc(hidden)]
pub mod internal {
    pub use crate::flights::flight_view;
    pub use crate::members::term_of;
    pub use crate::sequence::labels::{Labels, Priority};
    pub use crate::sequence::lanes::{background, marks};
    pub use crate::sequence::messages::{End, Journey};
    pub use crate::stage::wording::member_label;
    pub use crate::wording::labels::client_letter;
}

//! Items that exist only because they were released. A live module re-exports the file with its name, so their paths stay.
#![allow(deprecated, reason = "the deprecated items use each other")]

pub(crate) mod aria_labels;
pub(crate) mod certainty;
pub(crate) mod checks;
pub(crate) mod cluster_export;
pub(crate) mod commands;
pub(crate) mod embed;
pub(crate) mod geometry;
pub(crate) mod image_export;
pub(crate) mod keys;
pub(crate) mod knowledge;
pub(crate) mod kubernetes;
pub(crate) mod log;
pub(crate) mod member;
pub(crate) mod names;
pub(crate) mod narrator;
pub(crate) mod operations;
pub(crate) mod partition_areas;
pub(crate) mod partition_lines;
pub(crate) mod planner;
pub(crate) mod playground;
pub(crate) mod replication;
pub(crate) mod request_form;
pub(crate) mod root;
pub(crate) mod rules;
pub(crate) mod scenarios;
pub(crate) mod search;
pub(crate) mod sequence;
pub(crate) mod settings;
pub(crate) mod stage;
pub(crate) mod timeline;
pub(crate) mod topology;
pub(crate) mod what_if;
pub(crate) mod why;
pub(crate) mod worker_tasks;

mod keyword_search;
mod methods;
mod poster;
mod responses;
mod slowest;
mod small_ring;

//! Quorum: an etcd cluster that runs inside a web page, made to be broken and understood.
//!
//! `ARCHITECTURE.md` has a map of the code. This package holds the web app. Everything else is in separate crates,
//! which are re-exported here.
//!
//! **The stable API**, which changes only with a major version, is [`raft`], [`kv`], [`cluster`], [`timeline`], [`script`] and
//! [`check`]. Each begins with an introduction and an example. `examples/partition.rs` is a complete program.
//!
//! The other crates are internal. They may change in any release.
//!
//! In all crates, `#[doc(hidden)]` items serve Quorum's own crates, and may change at any time. The exceptions are
//! deprecated aliases, and the hidden items that the release of 2027-01-01 had.
//!
//! Some enums grow, such as [`cluster::Action`], [`cluster::TraceEventKind`] and [`raft::Message`]: their documentation says so, and your
//! `match` needs a `_` arm for them.

#![recursion_limit = "512"]

// crates/foundation
pub use quorum_base as base;
pub use quorum_words as words;

// crates/engine
pub use quorum_check as check;
pub use quorum_cluster as cluster;
pub use quorum_kv as kv;
#[cfg(doc)]
pub use quorum_raft as raft;
pub use quorum_sim as sim;
pub use quorum_timeline as timeline;

/// The items of [`quorum_raft`], which has the introduction.
//
// That crate has a module named `quorum`. `use quorum::raft::*` would import it, and make this crate's name ambiguous.
// Here both names mean this crate, whose root therefore has the module's items. The docs show the plain re-export.
#[cfg(not(doc))]
pub mod raft {
    pub use crate as quorum;
    pub use quorum_raft::*;
}
#[cfg(not(doc))]
pub use quorum_raft::quorum::*;

// crates/console
pub use quorum_etcdctl as etcdctl;

// crates/analysis
pub use quorum_history as history;
pub use quorum_incident as incident;
pub use quorum_raft_logs as raft_logs;

// crates/scenarios
pub use quorum_chaos as chaos;
pub use quorum_lessons as lessons;
pub use quorum_script as script;

// crates/presentation
/// View models: everything that the app renders, as plain data. This facade combines `quorum-view` with the view crates
/// of log analysis, lessons and homework.
pub mod view {
    pub use quorum_homework_view as submissions;
    pub use quorum_incident_view as incident;
    pub use quorum_lesson_view as lesson;
    pub use quorum_view::*;
}

// crates/cli
pub use quorum_benchmark as benchmark;
#[cfg(not(target_arch = "wasm32"))]
pub use quorum_headless as headless;

// The UI runs only in a browser, so native builds compile it only for tests and docs.
#[cfg(all(feature = "page", any(target_arch = "wasm32", test, doc)))]
pub mod ui;

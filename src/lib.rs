//! Quorum: an etcd cluster that runs inside a web page, made to be broken and understood.
//!
//! The library has six stable crates: [`raft`], [`kv`], [`cluster`], [`timeline`], [`script`] and [`check`]. Each begins
//! with an introduction and an example. `examples/partition.rs` is a complete program. [`lessons`] reads the links of
//! lessons and homework. The other modules have the remaining types in those signatures, such as [`sim::SimTime`].
//!
//! A program that uses what these docs show keeps working. If a release breaks that, `CHANGELOG.md` has the upgrade step.
//! Items that are `#[doc(hidden)]`, and the workspace's other crates, may change at any time. `ARCHITECTURE.md` has a map
//! of them.
//!
//! Some enums grow, such as [`cluster::Action`], [`cluster::TraceEventKind`] and [`raft::Message`]: their documentation says so, and your
//! `match` needs a `_` arm for them.

pub use quorum_check as check;
pub use quorum_cluster as cluster;
pub use quorum_kv as kv;
#[cfg(doc)]
pub use quorum_raft as raft;
pub use quorum_script as script;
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

/// Utility types.
pub mod base {
    pub use quorum_base::{Behaviour, Localize, Phrase, SharedVec, Value};

    /// The binary encoding of commands and recordings.
    pub mod codec {
        pub use quorum_base::codec::{Codec, Coder, DecodeError};
    }
}

/// The links of shared lessons and of homework submissions.
pub mod lessons {
    pub use quorum_lessons::{Homework, LessonLinkError, SharedLesson, SubmissionError};
}

/// The history that produces the logs of a script's `start logs`.
pub mod raft_logs {
    pub use quorum_raft_logs::LogHistory;
}

/// Virtual time, and the network, disks and clocks of a simulated cluster.
pub mod sim {
    pub use quorum_sim::{
        Change, Clock, ClockRate, Corruption, Disk, DiskOptions, FaultId, Flight, FlightId, HeldBy,
        Hold, Link, LinkChange, LinkOptions, LinkSettings, SimTime, Wal, WalEnd, WriteTimes,
    };
}

/// The keys of translated messages.
pub mod words {
    pub use quorum_words::Key;
}

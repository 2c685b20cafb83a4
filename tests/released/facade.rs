//! Released paths of items that now live in other crates.

use quorum::view::incident::{IncidentScene, Night, Replay};
use quorum::view::lesson::{LessonPage, harm, story};
use quorum::view::proofs::{Class, Verdict, sheet};

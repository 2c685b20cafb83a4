//! Answers for a picture of Raft logs: whether it is possible, who can be elected, and which entries survive.
//!
//! | module | job |
//! |---|---|
//! | `input` | parses typed or pasted logs |
//! | `analysis` | computes the answers from the terms alone, without the engine |
//! | `notation` | keeps the names and indexes of the question |
//! | `replay` | plays a history on the engine, using ordinary actions |
//! | [`text`] | puts the answers into words |
//!
//! Members are numbered from 0 here, and shown as S1, S2 and so on, unless the input names them.

mod analysis;
mod input;
mod notation;
mod replay;
#[cfg(test)]
mod tests;
pub mod text;

pub use analysis::LogVerdict;
pub use analysis::{
    DemonstrationGoal, EntryFate, EntryId, Feasibility, GivenLogs, Impossibility, LeaderTerm,
    LogHistory,
};
pub use input::{LogInput, MAX_INPUT_BYTES};
pub use notation::Notation;
pub use replay::{Demonstration, ReplayFailure};

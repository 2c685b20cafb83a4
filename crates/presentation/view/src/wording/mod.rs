//! What the page says. A sentence of a single part is in the folder of that part; what several parts say is here.
//!
//! | you write | file |
//! |---|---|
//! | the name of a member, a time, a number | `names` |
//! | a few words for a card: a message, an entry | `labels` |
//! | a sentence for something that happened | `describe` |
//! | a sentence with members in it that can be clicked | `phrase` |
//! | an error of the engine | nothing: `engine` translates it |
//!
//! The texts themselves are in the catalogue, `crates/presentation/words`.

pub(crate) mod describe;
pub(crate) mod labels;
mod localize;
pub mod names;
pub(crate) mod spans;

pub use localize::Wording;

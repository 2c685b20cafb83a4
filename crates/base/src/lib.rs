//! Helpers that several crates share: a list that is cheap to clone, one sort for all types, the encoding of values as bytes,
//! etcd's quoting, the calendar, the decoding of text files and of pasted texts, the escaping of markup,
//! and sentences that can be translated.
//!
//! Internal: what is new here may change at any time. The head of the package `quorum` says more.

mod behaviour;
pub mod calendar;
pub mod codec;
mod deprecated;
pub mod pasted;
mod phrase;
mod quote;
mod renamed;
mod shared_vec;
mod sort;
mod text;
pub mod varint;

pub use behaviour::Behaviour;
pub use phrase::{Localize, Phrase, Value};
pub use quote::quote;
pub use shared_vec::SharedVec;
pub use sort::{CollectByInsert, SharedSort};
pub use text::{NotText, decode_text, escape_markup};

pub use deprecated::*;

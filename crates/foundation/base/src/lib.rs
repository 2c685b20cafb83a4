//! Utilities shared by Quorum's crates.
//!
//! - Collections: [`SharedVec`] is cheap to clone. [`SharedSort`] and [`CollectByInsert`] reduce code size.
//! - Binary encoding: [`codec`] and [`varint`].
//! - Text: [`decode_text`], [`CsvReader`], [`pasted`], [`escape_markup`], [`quote()`] and [`calendar`].
//! - Localization: [`Phrase`] and [`Localize`].
//! - Replaying simulation runs that older versions saved: [`Behaviour`].

mod behaviour;
pub mod calendar;
pub mod codec;
mod csv;
mod encoding;
mod enum_table;
pub mod pasted;
mod phrase;
mod quote;
mod shared_vec;
mod sort;
mod text;
pub mod varint;

pub use behaviour::Behaviour;
pub use csv::CsvReader;
pub use encoding::{BOM, InvalidText, Utf8Transcoder, decode_text};
pub use phrase::{Localize, Phrase, Value};
pub use quote::quote;
pub use shared_vec::SharedVec;
pub use sort::{CollectByInsert, SharedSort, insertion_sort};
pub use text::{escape_markup, split_digits};

//! The text format of saved sessions, used in links, browser storage and files.
//!
//! Every later version must be able to read this version's output, so the format is not derived from the Rust types. It
//! uses numbered fields. A later version may add fields, but never removes one or reuses its number.
//! `docs/recording.md` is the specification.
//!
//! - An **encoded session** is base64url text that contains compressed Protocol Buffers messages and a checksum. See
//!   [`session_codec`] and [`link_codec`].
//! - A **link** is the URL fragment `#r=` followed by an encoded session.
//! - A **file** is a short human-readable header followed by a link.
//!
//! The text is untrusted input. [`Saved::from_text`] limits its length, uses time and memory proportional to that
//! length, and returns an error for malformed text. It doesn't check that the session describes a valid run. That check
//! happens when the session is replayed.

mod action;
mod error;
mod field_codec;
pub mod link_codec;
mod options;
mod session_codec;

pub use error::OpenError;

use super::saved::Saved;
use quorum_base::BOM;

/// The version of the format in which sessions are saved to links and files.
pub const FORMAT_VERSION: u32 = 1;

/// The maximum length of the text that [`Saved::from_text`] accepts, in bytes.
pub const MAX_TEXT: usize = 16 * 1024 * 1024;

/// The maximum length of the text after `#r=` in a link from [`Saved::to_link`], in characters. Browsers accept longer
/// URLs, but many applications through which people share them don't.
pub const MAX_LINK: usize = 30_000;

/// The file name suffix of a saved session. It ends in `.txt` so that every system opens the file as text.
///
/// The suffix is only a convention, because files are recognized by their content. A saved session opens even with the
/// suffix `.quorum`, which test scripts use.
pub const FILE_ENDING: &str = ".quorum.txt";

/// The text with which every recording file starts.
const FILE_HEADER: &str = "quorum recording, version";

/// The key that precedes the encoded session in a URL fragment.
const URL_FRAGMENT_KEY: &str = "r=";

/// Returns whether `text` is a saved session in any form: a file's contents, a link or bare base64url text. A caller
/// that expects other input, such as a test script, can use this to give a more helpful error.
///
/// Text that starts with the header of a saved file counts even if the rest is corrupt. Other multi-line text doesn't
/// count, even if it contains a link.
pub fn is_recording(text: &str) -> bool {
    let text = text.trim_start_matches(BOM).trim();
    text.starts_with(FILE_HEADER) || !text.contains('\n') && Saved::from_text(text).is_ok()
}

impl Saved {
    /// Encodes the session as unpadded base64url text (letters, digits, `-` and `_`).
    pub fn to_base64url(&self) -> String {
        session_codec::encode_session(self)
    }

    /// Encodes the session as a URL fragment: `#r=…`.
    ///
    /// # Errors
    /// Returns [`OpenError::TooLongForALink`] if the encoded session exceeds [`MAX_LINK`] characters.
    pub fn to_link(&self) -> Result<String, OpenError> {
        let encoded = self.to_base64url();
        if encoded.len() > MAX_LINK {
            return Err(OpenError::TooLongForALink(encoded.len()));
        }
        Ok(format!("#{URL_FRAGMENT_KEY}{encoded}"))
    }

    /// Encodes the session as the contents of a file: a human-readable header followed by a link. The length limit
    /// [`MAX_LINK`] doesn't apply.
    pub fn to_file(&self) -> String {
        let actions = self
            .branches
            .iter()
            .map(|branch| branch.actions_after_setup().len());
        format!(
            "{FILE_HEADER} {FORMAT_VERSION}\n\
             members: {}, seed: {}, branches: {}, actions: {}\n\
             Open this file on the page of Quorum, or put what follows behind the page's address.\n\
             #{URL_FRAGMENT_KEY}{}\n",
            self.options.members,
            self.seed,
            self.branches.len(),
            actions.sum::<usize>(),
            self.to_base64url()
        )
    }

    /// Parses a saved session from a file's contents, a URL, a URL fragment or bare base64url text.
    ///
    /// # Errors
    /// Returns an error if the text is not a recording, is too long or corrupt, or was written by a newer version.
    pub fn from_text(text: &str) -> Result<Saved, OpenError> {
        if text.len() > MAX_TEXT {
            return Err(OpenError::TooLong);
        }
        let text = text.trim_start_matches(BOM).trim();
        if text.is_empty() {
            return Err(OpenError::Empty);
        }
        let fragment = text.rsplit_once('#').map_or(text, |(_, fragment)| fragment);
        let mut fields = fragment.split('&');
        let named = fields.find_map(|field| field.strip_prefix(URL_FRAGMENT_KEY));
        session_codec::decode_session(named.unwrap_or(fragment))
    }
}

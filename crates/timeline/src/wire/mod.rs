//! Saved sessions as text: for links, the browser's storage and files.
//!
//! Every later version has to read what this one writes, so the format is not derived from the
//! program's own types. It has numbered fields, and they are only ever added to;
//! `docs/recording.md` is the specification.
//!
//! - A **code** is for machines: numbered fields (Protocol Buffers), compressed, with a checksum,
//!   in letters that are safe in a link. See [`code`].
//! - A **file** is for people too: a few words for those who open it in an editor, then the link.
//!
//! The text may come from anywhere. [`Saved::from_text`] takes time and memory in proportion to its
//! length, which is limited, and returns a reason if it refuses the text. Whether the session is
//! possible is only checked when it is replayed.

mod action;
mod error;
mod field_codec;
pub mod link_codec;
mod network_links;
mod options;
mod session_codec;

pub use error::OpenError;

use super::saved::Saved;

/// The version of the format, for codes, links and files.
pub const FORMAT_VERSION: u32 = 1;

/// The longest text that is read, in bytes.
pub const MAX_TEXT: usize = 16 * 1024 * 1024;

/// The longest code that is put into a link, in characters. Browsers accept longer links, but many
/// programs that pass them on do not.
pub const MAX_LINK: usize = 30_000;

/// The end of a saved run's file name. The file is a text, and every system opens it as one.
/// Scripts end in `.quorum` instead; saved runs with such names can be opened too, as only the
/// content counts.
pub const FILE_ENDING: &str = ".quorum.txt";

/// The start of a file.
const FILE_HEADER: &str = "quorum recording, version";

/// The name of the code in the fragment of a link.
const URL_FRAGMENT_KEY: &str = "r=";

/// Returns whether a text is a saved run, a link or a code, so that an error message can say so
/// where another kind of text is expected. A file counts even if it is damaged; a text of several
/// lines that contains a link does not count.
pub fn is_recording(text: &str) -> bool {
    let text = text.trim_start_matches('\u{feff}').trim();
    text.starts_with(FILE_HEADER) || !text.contains('\n') && Saved::from_text(text).is_ok()
}

impl Saved {
    /// Encodes the session as letters, digits, `-` and `_`.
    pub fn to_base64url(&self) -> String {
        session_codec::encode_session(self)
    }

    /// Encodes the session as the fragment of a link: `#r=…`.
    ///
    /// # Errors
    /// The session is too long for a link.
    pub fn to_link(&self) -> Result<String, OpenError> {
        let encoded = self.to_base64url();
        if encoded.len() > MAX_LINK {
            return Err(OpenError::TooLongForALink(encoded.len()));
        }
        Ok(format!("#{URL_FRAGMENT_KEY}{encoded}"))
    }

    /// Encodes the session as the text of a file: a description, and its link, however long.
    pub fn to_file(&self) -> String {
        let actions = self.branches.iter().map(|branch| branch.actions.len());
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

    /// Reads a session from a code, a link (all of it, or what follows the `#`) or a file.
    ///
    /// # Errors
    /// The text is none of these, is damaged, or was made by a later version.
    pub fn from_text(text: &str) -> Result<Saved, OpenError> {
        if text.len() > MAX_TEXT {
            return Err(OpenError::TooLong);
        }
        let text = text.trim_start_matches('\u{feff}').trim();
        if text.is_empty() {
            return Err(OpenError::Empty);
        }
        let fragment = text.rsplit_once('#').map_or(text, |(_, fragment)| fragment);
        let mut fields = fragment.split('&');
        let named = fields.find_map(|field| field.strip_prefix(URL_FRAGMENT_KEY));
        session_codec::decode_session(named.unwrap_or(fragment))
    }
}

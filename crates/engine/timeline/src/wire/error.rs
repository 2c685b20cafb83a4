//! User-facing errors from decoding and encoding saved sessions.

use super::MAX_LINK;
use quorum_base::{Phrase, phrase};
use quorum_cluster::localized_enums;
use thiserror::Error;

localized_enums! {
    /// An error from parsing text as a saved session, or from encoding a session as a link.
    #[derive(Clone, PartialEq, Eq, Debug, Error)]
    pub enum OpenError {
        /// The text is empty or contains only whitespace.
        Empty => phrase!("error.open-empty",
            "there is nothing to open: the link or file is empty");
        /// The text or its decompressed contents exceed the size limit for a recording.
        TooLong => phrase!("error.open-too-long",
            "this link or file is too large to be a recording");
        /// The text is not a Quorum recording.
        Foreign => phrase!("error.open-foreign",
            "this is not a Quorum recording; if it is a script, run it with quorum-headless run");
        /// The recording is truncated or corrupt.
        #[doc(alias = "Corrupt")]
        Damaged => phrase!("error.open-damaged",
            "this recording is incomplete or corrupt; copy the whole link again");
        /// The recording uses the given format version, which is newer than this build supports.
        Newer(format: u32) => phrase!("error.open-newer",
            "this recording was made by a newer version of Quorum (format {n}); open it in that version, or reload this page to update",
            n = format);
        /// The recording contains a field or value that this version of Quorum does not support.
        #[doc(alias = "Unsupported")]
        Unknown => phrase!("error.open-unknown",
            "this recording uses a feature that this version of Quorum does not support; open it in a newer version");
        /// A value in the recording is invalid or out of range. The string says which one, in English.
        Value(what: &'static str) => phrase!("error.open-value",
            "this recording has an invalid value: {what}", what = Phrase::from_english(what));
        /// The encoded session has the given number of characters, which exceeds [`MAX_LINK`].
        TooLongForALink(n: usize) => phrase!("error.open-link-too-long",
            "this session is too long for a link ({n} characters; the limit is {most}); save it as a file instead",
            n = n, most = MAX_LINK);
    }
}

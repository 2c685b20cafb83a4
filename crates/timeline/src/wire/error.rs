//! Why a text cannot be opened, as messages for the user.

use super::MAX_LINK;
use quorum_base::{Phrase, phrase};
use quorum_cluster::localized_enums;
use thiserror::Error;

localized_enums! {
    /// Why a text cannot be opened as a session, or a session cannot be made into a link. Nothing has changed.
    #[derive(Clone, PartialEq, Eq, Debug, Error)]
    pub enum OpenError {
        /// The text is empty.
        Empty => phrase!("error.open-empty",
            "there is nothing to open: the link or file is empty");
        /// The text is longer than any recording.
        TooLong => phrase!("error.open-too-long",
            "this link or file is too large to be a recording");
        /// The text is something else.
        Foreign => phrase!("error.open-foreign",
            "this is not a Quorum recording; if it is a script, run it with quorum-headless run");
        /// A part of the recording is missing or changed.
        Damaged => phrase!("error.open-damaged",
            "this recording is incomplete or corrupt; copy the whole link again");
        /// The recording was made by a later version of the format.
        Newer(format: u32) => phrase!("error.open-newer",
            "this recording was made by a newer version of Quorum (format {n}); open it in that version, or reload this page to update",
            n = format);
        /// The recording has a field or a value that this version does not know.
        Unknown => phrase!("error.open-unknown",
            "this recording uses a feature that this version of Quorum does not support; open it in a newer version");
        /// A value in the recording is out of range.
        Value(what: &'static str) => phrase!("error.open-value",
            "this recording has an invalid value: {what}", what = Phrase::from_english(what));
        /// The session is too long for a link.
        TooLongForALink(n: usize) => phrase!("error.open-link-too-long",
            "this session is too long for a link ({n} characters; the limit is {most}); save it as a file instead",
            n = n, most = MAX_LINK);
    }
}

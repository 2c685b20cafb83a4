//! Deprecated items of [`crate::embed`].

pub use super::poster::poster_svg;
use crate::sharing::embed::{EmbedOptions, POSTER_FILE_NAME, ShareableLesson, roles_url_value};

quorum_base::deprecated_aliases! {
    "EmbedContent" => pub use crate::sharing::embed::EmbedContent as Subject;
    "EmbedFormat" => pub use crate::sharing::embed::EmbedFormat as Form;
    "EmbedOptions" => pub type Embedding = EmbedOptions;
    "POSTER_FILE_NAME" => pub const PICTURE: &str = POSTER_FILE_NAME;
    "ShareableLesson" => pub type Lesson = ShareableLesson;
    "poster_svg" => pub fn picture(frame: &crate::model::frame::Frame) -> String { poster_svg(frame) }
    "roles_url_value" => pub fn letters(members: &[crate::model::frame::MemberView]) -> String { roles_url_value(members) }
}

//! What is open on the page, the edges that a person moves, and what the top bars of all pages share.
//!
//! The layout knows the tools of the page only by the [`ViewId`](super::player::ViewId)s of their views. `pages` draws them
//! where they stand.

mod splitter;
mod state;
mod topbar;

pub use splitter::{Splitter, restore_pane_sizes, view_splitter};
pub use state::Layout;
pub use topbar::{
    view_brand, view_language_button, view_lesson_switch, view_plain_topbar, view_theme_button,
};
pub(crate) use topbar::{view_logo, view_theme_icon};

pub use super::player::PageArea;
use crate::words::Language;

/// What a person asks of the layout.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Message {
    /// Opens or closes the sidebar, with the page that it had.
    ToggleSidebar,
    /// Opens an area as a sheet, or closes it.
    ToggleSheet(PageArea),
    /// Shows the lesson alone (true), or in the workbench.
    SetLessonOnly(bool),
    /// Switches between the dark and the light theme.
    ToggleTheme,
    /// Opens the run of an embedded page in a new tab.
    OpenInNewTab,
    /// Closes the note about the address.
    DismissUrlErrors,
    /// Prints the lesson or the run.
    Print,
    /// Tries again to load the chunks of the program that have failed.
    RetryChunks,
    /// Changes the language of the page.
    SetLanguage(Language),
    /// Closes what was opened last.
    Escape,
}

//! What is open on the page, the edges that a person moves, and what the top bars of all pages share.
//!
//! The layout knows the tools of the page only by the [`ViewId`](super::run::ViewId)s of their views. `pages` draws them
//! where they stand.

mod edges;
mod state;
mod topbar;

pub use edges::{Edge, edge, restore_edges};
pub use state::Layout;
pub use topbar::{brand, language_button, lesson_switch, plain_bar, theme_button};
pub(crate) use topbar::{logo, theme_icon};

pub use super::run::Area;
use crate::words::Language;

/// What a person asks of the layout.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Message {
    /// Opens or closes the sidebar, with the page that it had.
    ToggleSidebar,
    /// Opens an area as a sheet, or closes it.
    ToggleSheet(Area),
    /// Shows the lesson alone (true), or in the workbench.
    ShowLesson(bool),
    /// Switches between the dark and the light theme.
    ToggleTheme,
    /// Opens the run of an embedded page in a new tab.
    Full,
    /// Closes the note about the address.
    Understood,
    /// Prints the lesson or the run.
    Print,
    /// Tries again to load the chunks of the program that have failed.
    TryAgain,
    /// Changes the language of the page.
    Speak(Language),
    /// Closes what was opened last.
    Escape,
}

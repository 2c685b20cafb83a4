//! The page layout: the state of its panels (open or closed), the splitters, and the top bar.
//!
//! The layout refers to panels only by [`ViewId`](super::player::ViewId). The `pages` module renders them.

mod splitter;
mod state;
mod topbar;

pub(crate) use splitter::{Splitter, restore_pane_sizes, view_splitter};
pub(crate) use state::Layout;
pub(crate) use topbar::{Section, TopBar, next_language, view_brand, view_share_button};

pub(crate) use super::player::PageArea;
use crate::ui::player::BlockMode;
use quorum_words::Language;

/// A message for the page as a whole (layout, theme, language) rather than for one UI panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    /// Opens or closes the sidebar, keeping its selected tab.
    ToggleSidebar,
    /// Opens or closes the given page area as a sheet: an overlay that covers the cluster diagram in small windows.
    ToggleSheet(PageArea),
    /// Shows the lesson on its own (`true`), or in the sidebar of the full simulator (`false`).
    SetLessonOnly(bool),
    ToggleTheme,
    /// Opens the current simulation run in a new browser tab. Used when the app is in an iframe.
    OpenInNewTab,
    /// Closes the notice about invalid URL parameters.
    DismissUrlErrors,
    /// Prints the lesson or the run.
    Print,
    /// Retries the Wasm chunks that failed to load.
    RetryChunks,
    SetLanguage(Language),
    SetBlockMode(BlockMode),
    /// Handles the Escape key: closes the topmost dialog, panel or error message.
    Escape,
}

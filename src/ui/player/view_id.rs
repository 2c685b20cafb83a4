//! What can be opened on the page, and closed. `tools/mod.rs` has a row for each view.

use crate::words::Key;

/// An area of the page. Where there is little room, some of them are sheets that cover the stage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PageArea {
    /// The middle: the ring, or messages over time.
    Stage,
    Log,
    /// The form or the console, below the logs.
    Dock,
    /// The inspector, with one of its pages.
    Inspector,
    /// The panel at the side, with one of its pages.
    Sidebar,
    /// A panel or dialog over everything else.
    Overlay,
}

/// What the layout knows of a view. Elements are given by selectors, which are empty if there are none.
pub struct ViewInfo {
    pub area: PageArea,
    pub title: Key,
    /// The id of its tab, if its area has tabs.
    pub tab_id: &'static str,
    /// What gets the focus when the view is opened.
    pub focus_selector: &'static str,
    /// The button that opens the view. The focus returns to it when the view is closed.
    pub opener_selector: &'static str,
    /// The key that opens and closes it, and what the help says of that.
    pub shortcut: Option<(&'static str, Key)>,
}

/// A view, by the place of its row.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ViewId(pub(in crate::ui) u8);

//! IDs and metadata of views: the panels, tabs and dialogs that the user can open. `tools/mod.rs` registers each.

use quorum_words::Key;

/// An area of the page layout. In small windows, some areas open as sheets that cover the stage (cluster diagram).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum PageArea {
    /// The central area, with the cluster diagram or the sequence diagram.
    Stage,
    Log,
    /// The panel below the Raft logs, with the write form or the console.
    Dock,
    /// The tabbed panel with details of the selection, keys, clients and checks.
    Inspector,
    /// The tabbed panel with the lesson, scenarios and other tools.
    Sidebar,
    /// A panel or dialog over everything else.
    Overlay,
}

/// The static metadata of a view (panel, tab or dialog). A CSS selector field is empty if it doesn't apply to the view.
pub(crate) struct ViewInfo {
    pub area: PageArea,
    pub title: Key,
    /// The DOM `id` of the view's tab, if its area has tabs.
    pub tab_id: &'static str,
    /// The selector of the element to focus when the view opens.
    pub focus_selector: &'static str,
    /// The selector of the button that opens the view, which gets the focus back when the view closes.
    pub opener_selector: &'static str,
    /// The keyboard shortcut that toggles the view, and its description in the help dialog.
    pub shortcut: Option<(&'static str, Key)>,
}

/// The ID of a view (panel, tab or dialog): its row index in the table in `tools/mod.rs`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ViewId(pub(in crate::ui) u8);

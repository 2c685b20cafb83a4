//! The views in which a code block can show its run.

/// A view of a run, as the `view` statement and the `view` URL parameter name it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub enum BlockView {
    /// The cluster diagram.
    #[default]
    Ring,
    /// The members' Raft logs.
    Logs,
    /// The state diagram and the timeline of terms.
    States,
    /// The sequence diagram of messages.
    Sequence,
    /// The table of quorum sizes.
    Quorum,
}

impl BlockView {
    /// All views, in the order of [`BlockView::NAMES`].
    pub const ALL: [BlockView; 5] = [
        BlockView::Ring,
        BlockView::Logs,
        BlockView::States,
        BlockView::Sequence,
        BlockView::Quorum,
    ];

    /// The names of all views.
    pub const NAMES: [&'static str; 5] = ["ring", "logs", "states", "sequence", "quorum"];

    /// Returns the view with this name.
    pub fn from_name(name: &str) -> Option<BlockView> {
        BlockView::ALL.into_iter().find(|view| view.name() == name)
    }

    /// Returns the view's name in scripts and URLs.
    pub fn name(self) -> &'static str {
        BlockView::NAMES[self as usize]
    }
}

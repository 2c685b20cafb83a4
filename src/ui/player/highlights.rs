//! Highlights: the members, links, log entries and UI parts that the current lesson text refers to.

use quorum_lessons::{Highlight, UiPart};
use quorum_raft::{Index, NodeId};

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Highlights {
    pub items: Vec<Highlight>,
    /// Whether the student is reading, and so isn't offered to start a member.
    pub is_reading: bool,
    /// The member that the student plays, in a lesson step that asks them to choose a member's next action.
    pub student_member: Option<NodeId>,
}

impl Highlights {
    pub(crate) fn has_member(&self, id: NodeId) -> bool {
        let mut items = self.items.iter();
        items.any(|item| matches!(item, Highlight::Members(members) if members.contains(&id)))
    }

    pub(crate) fn has_messages(&self) -> bool {
        self.items.contains(&Highlight::Messages)
    }

    pub(crate) fn links(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.items.iter().filter_map(|item| match item {
            Highlight::Link(from, to) => Some((*from, *to)),
            _ => None,
        })
    }

    /// Returns the indexes of the highlighted log entries.
    pub(crate) fn log_indexes(&self) -> Vec<Index> {
        let entries = self.items.iter().filter_map(|item| match item {
            Highlight::Entry(index) => Some(*index),
            _ => None,
        });
        entries.collect()
    }

    pub(crate) fn has_ui_part(&self, part: UiPart) -> bool {
        self.items.contains(&Highlight::Part(part))
    }
}

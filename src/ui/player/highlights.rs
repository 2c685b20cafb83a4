//! What the text of a lesson refers to: the page highlights it with a halo.

use crate::cluster::Address;
use crate::lessons::{Highlight, UiPart};
use crate::raft::{Index, NodeId};

#[derive(Clone, PartialEq, Debug, Default)]
pub struct Highlights {
    pub items: Vec<Highlight>,
    /// Whether everything else is dimmed.
    pub dims_others: bool,
    /// The member as which the learner has decided.
    pub student_member: Option<NodeId>,
}

impl Highlights {
    pub fn has_member(&self, id: NodeId) -> bool {
        let mut items = self.items.iter();
        items.any(|item| matches!(item, Highlight::Members(members) if members.contains(&id)))
    }

    pub fn has_messages(&self) -> bool {
        self.items.contains(&Highlight::Messages)
    }

    pub fn links(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.items.iter().filter_map(|item| match item {
            Highlight::Link(from, to) => Some((*from, *to)),
            _ => None,
        })
    }

    /// Whether a message between these two has a halo. `Some(false)`: it has none, but is not dimmed, since one end has
    /// one.
    pub fn message_highlight(&self, from: Address, to: Address) -> Option<bool> {
        let ends = [from, to].into_iter().any(|end| match end {
            Address::Member(id) => self.has_member(id),
            Address::Client(_) => false,
        });
        if self.has_messages() {
            Some(true)
        } else {
            ends.then_some(false)
        }
    }

    /// The log entries that have a halo.
    pub fn log_indexes(&self) -> Vec<Index> {
        let entries = self.items.iter().filter_map(|item| match item {
            Highlight::Entry(index) => Some(*index),
            _ => None,
        });
        entries.collect()
    }

    /// Whether a part of the page has a halo.
    pub fn has_part(&self, part: UiPart) -> bool {
        self.items.contains(&Highlight::Part(part))
    }
}

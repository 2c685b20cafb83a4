//! What the text of a lesson refers to: the page highlights it with a halo.

use crate::cluster::Address;
use crate::lessons::{Highlight, UiPart};
use crate::raft::{Index, NodeId};

#[derive(Clone, PartialEq, Debug, Default)]
pub struct Highlights {
    pub halos: Vec<Highlight>,
    /// Whether everything else is dimmed.
    pub alone: bool,
    /// The member as which the learner has decided.
    pub you: Option<NodeId>,
}

impl Highlights {
    pub fn member(&self, id: NodeId) -> bool {
        let mut halos = self.halos.iter();
        halos.any(|halo| matches!(halo, Highlight::Members(members) if members.contains(&id)))
    }

    pub fn has_messages(&self) -> bool {
        self.halos.contains(&Highlight::Messages)
    }

    pub fn links(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.halos.iter().filter_map(|halo| match halo {
            Highlight::Link(from, to) => Some((*from, *to)),
            _ => None,
        })
    }

    /// Whether a message between these two has a halo. `Some(false)`: it has none, but is not dimmed, since one end has
    /// one.
    pub fn flight(&self, from: Address, to: Address) -> Option<bool> {
        let ends = [from, to].into_iter().any(|end| match end {
            Address::Member(id) => self.member(id),
            Address::Client(_) => false,
        });
        match self.has_messages() {
            true => Some(true),
            false => ends.then_some(false),
        }
    }

    /// The log entries that have a halo.
    pub fn entries(&self) -> Vec<Index> {
        let entries = self.halos.iter().filter_map(|halo| match halo {
            Highlight::Entry(index) => Some(*index),
            _ => None,
        });
        entries.collect()
    }

    /// Whether a part of the page has a halo.
    pub fn part(&self, part: UiPart) -> bool {
        self.halos.contains(&Highlight::Part(part))
    }
}

//! What the text of a lesson refers to: the page highlights it with a halo.

use crate::cluster::Address;
use crate::lessons::{Halo, Part};
use crate::raft::{Index, NodeId};

#[derive(Clone, PartialEq, Debug, Default)]
pub struct Highlights {
    pub halos: Vec<Halo>,
    /// Whether everything else is dimmed.
    pub alone: bool,
    /// The member as which the learner has decided.
    pub you: Option<NodeId>,
}

impl Highlights {
    pub fn member(&self, id: NodeId) -> bool {
        let mut halos = self.halos.iter();
        halos.any(|halo| matches!(halo, Halo::Members(members) if members.contains(&id)))
    }

    pub fn has_messages(&self) -> bool {
        self.halos.contains(&Halo::Messages)
    }

    pub fn links(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.halos.iter().filter_map(|halo| match halo {
            Halo::Link(from, to) => Some((*from, *to)),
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
            Halo::Entry(index) => Some(*index),
            _ => None,
        });
        entries.collect()
    }

    /// Whether a part of the page has a halo.
    pub fn part(&self, part: Part) -> bool {
        self.halos.contains(&Halo::Part(part))
    }
}

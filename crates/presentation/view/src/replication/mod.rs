//! The replication of one key, as the stage (cluster diagram) shows it: each member's value, the quorum meters and the
//! sides of a partition.
//!
//! This data is kept outside [`Frame`], the main view model, because adding a field there would be a breaking change.

pub(crate) mod entries;
mod key;
mod log;
mod messages;
pub(crate) mod meter;
mod sides;
#[cfg(test)]
mod tests;
mod text;
mod values;

pub use key::ShownKey;
pub use log::{OverwrittenEntry, value_rows};
pub use messages::MessageLabels;
pub use meter::{Meter, MeterState, MeterSubject, Tally};
pub use sides::PartitionSide;
pub use text::{display_width, truncate, truncate_key};
pub use values::{MemberValue, UnappliedWrite};

use crate::frame::Frame;
use crate::members::{connected_groups, running_nodes};
use crate::reachability;
use quorum_raft::{NodeId, Role};
use quorum_timeline::Session;

/// The state of one key's replication at the playhead.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Replication {
    /// The etcd key whose values are shown, or empty if there is none.
    pub key: String,
    /// Each member's value for the key, ordered by member id.
    pub values: Vec<MemberValue>,
    /// The quorum meters, at most one per group of connected members.
    pub meters: Vec<Meter>,
    /// The sides of a network partition, largest first. Empty unless the network is cleanly split, with all links
    /// between the sides cut in both directions and none cut within a side.
    pub sides: Vec<PartitionSide>,
    /// The links that carry heartbeats, as `(leader, follower)` pairs.
    pub heartbeat_links: Vec<(NodeId, NodeId)>,
    /// The log entries that were overwritten just before the playhead.
    pub overwritten: Vec<OverwrittenEntry>,
}

/// A cache for the parts of a [`Replication`] that are too expensive to compute for every frame.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Cache {
    overwrites: log::OverwriteCache,
    crashed_stores: values::CrashedStores,
}

impl Replication {
    /// Computes the state of `key` at the playhead. Pass the same `cache` for all frames of a run.
    pub fn new(session: &Session, key: &str, cache: &mut Cache) -> Replication {
        let overwritten = cache.overwrites.recent(session, key).to_vec();
        let world = session.world();
        let groups = connected_groups(world);
        let leaders = running_nodes(world).filter(|node| node.role() == Role::Leader);
        let heartbeats = leaders.flat_map(|leader| {
            let followers = reachability::reachable_members(world, leader).into_iter();
            let followers = followers.filter(|id| *id != leader.id());
            followers.map(|follower| (leader.id(), follower))
        });
        let stores = &mut cache.crashed_stores;
        Replication {
            key: key.to_owned(),
            values: values::member_values(session, key, &groups, &overwritten, stores),
            meters: groups
                .iter()
                .filter_map(|group| meter::group_meter(session, key, group))
                .collect(),
            sides: sides::partition_sides(world, &groups),
            heartbeat_links: heartbeats.collect(),
            overwritten,
        }
    }

    /// Builds a `Replication` for a frame derived from a real cluster's etcd logs. It contains only the vote count of
    /// the highest-term candidate, since the logs don't reveal the other data.
    pub fn from_incident(frame: &Frame) -> Replication {
        let candidates = frame.members.iter().filter(|it| !it.ballots.is_empty());
        let latest = candidates.max_by_key(|member| member.term);
        Replication {
            meters: latest.map(meter::from_ballots).into_iter().collect(),
            ..Replication::default()
        }
    }

    pub fn value(&self, member: NodeId) -> Option<&MemberValue> {
        self.values.iter().find(|value| value.member == member)
    }

    /// Returns the index of the member's side in [`Replication::sides`], or `None` if there is no partition.
    pub fn side_index(&self, member: NodeId) -> Option<usize> {
        let mut sides = self.sides.iter();
        sides.position(|side| side.members.contains(&member))
    }
}

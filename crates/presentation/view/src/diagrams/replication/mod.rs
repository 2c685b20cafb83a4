//! The replication of one key, as the stage (cluster diagram) shows it: each member's value, the counts of votes and
//! acknowledgements, and the sides of a partition.

mod log;
#[cfg(test)]
mod tests;
mod values;

pub use crate::facts::shown_key::ShownKey;
pub use crate::text::wording::text_width::{display_width, truncate, truncate_key};
pub use crate::text::wording::{
    abbreviations::Abbreviations,
    text_width::{truncate_command, truncate_value},
};
pub use log::show_values;

use crate::facts::{quorum_meter, reachability, sides};
use crate::model::frame::MemberView;
use crate::model::members::{connected_groups, running_nodes};
use crate::model::replication::{MemberValue, ReplicationView};
use quorum_raft::{NodeId, Role};
use quorum_timeline::Session;

/// A cache for the parts of a [`ReplicationView`] that are too expensive to compute for every frame.
#[derive(Clone, Debug, Default)]
pub struct Cache {
    overwrites: log::OverwriteCache,
    crashed_stores: values::CrashedStoreCache,
}

impl ReplicationView {
    /// Computes the state of `key` at the playhead. Pass the same `cache` for all frames of a run.
    pub fn new(session: &Session, key: &str, cache: &mut Cache) -> ReplicationView {
        let overwritten = cache.overwrites.recently_overwritten(session, key).to_vec();
        let world = session.world();
        let groups = connected_groups(world);
        let leaders = running_nodes(world).filter(|node| node.role() == Role::Leader);
        let heartbeats = leaders.flat_map(|leader| {
            let followers = reachability::reachable_members(world, leader).into_iter();
            let followers = followers.filter(|id| *id != leader.id());
            followers.map(|follower| (leader.id(), follower))
        });
        let stores = &mut cache.crashed_stores;
        ReplicationView {
            key: key.to_owned(),
            values: values::member_values(session, key, &groups, &overwritten, stores),
            quorum_meters: groups
                .iter()
                .filter_map(|group| {
                    quorum_meter::meter_for_connected_group(session, key, group)
                        .filter(|meter| !quorum_meter::is_superseded(session, meter, group))
                })
                .map(|meter| quorum_meter::deciding_meter(session, &meter, key).unwrap_or(meter))
                .collect(),
            partition_sides: sides::partition_sides(world, &groups),
            heartbeat_links: heartbeats.collect(),
            overwritten,
        }
    }

    /// Builds a `ReplicationView` for a frame derived from a real cluster's etcd logs. Only the vote count of the
    /// highest-term candidate is filled in, since the logs don't reveal values, acknowledgements or partitions.
    pub fn from_incident(members: &[MemberView]) -> ReplicationView {
        let candidates = members.iter().filter(|it| !it.ballots.is_empty());
        let latest = candidates.max_by_key(|member| member.term);
        ReplicationView {
            quorum_meters: latest
                .map(quorum_meter::meter_from_ballots)
                .into_iter()
                .collect(),
            ..ReplicationView::default()
        }
    }

    /// Fills in [`MemberValue::other_keys`], which takes time linear in the number of keys.
    pub(crate) fn count_other_keys(&mut self, session: &Session, cache: &Cache) {
        for value in &mut self.values {
            let member = session.world().member(value.member);
            if let Some(store) = member.and_then(|it| cache.crashed_stores.kv_store_of(it)) {
                value.other_keys = store
                    .iter()
                    .filter(|it| it.key != self.key.as_bytes())
                    .count();
            }
        }
    }

    pub fn member_value(&self, member: NodeId) -> Option<&MemberValue> {
        self.values.iter().find(|value| value.member == member)
    }

    /// Returns the index of the member's side in [`Self::partition_sides`], or `None` if there is no partition.
    pub(crate) fn side_index(&self, member: NodeId) -> Option<usize> {
        let mut sides = self.partition_sides.iter();
        sides.position(|side| side.members.contains(&member))
    }
}

//! Finds the member, or the side of a partition, under the pointer.

use super::geometry::{Point, StageLayout};
use super::partition_areas::{PartitionArea, PartitionLayout, contains_point};
use quorum_raft::NodeId;

impl StageLayout {
    /// Returns the member whose circle or election timer contains `point`.
    pub fn member_at(&self, point: Point) -> Option<NodeId> {
        let mut members = self.members.iter();
        members
            .find(|it| it.position.distance(point) <= self.outer_radius())
            .map(|it| it.id)
    }
}

impl PartitionLayout {
    /// Returns the side whose region contains `point`, or `None` if there is no partition.
    pub fn side_at(&self, point: Point) -> Option<&PartitionArea> {
        self.side_areas
            .iter()
            .find(|it| contains_point(&it.polygons, point))
    }
}

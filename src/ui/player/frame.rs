//! [`SharedFrame`]: the view model of one moment, in a form that is cheap to pass as props.

use crate::ui::scheduler::{Shared, SharedList};
use quorum_raft::{Index, NodeId};
use quorum_sim::SimTime;
use quorum_view::replication::ReplicationView;
use quorum_view::{
    ClientView, ClusterHealth, Frame, InFlightMessageView, LinkView, LogRow, LostMessageView,
    MemberView, Names, RecentEvent, TextSpan, TimedFaultView,
};

/// A [`Frame`] (the view model of one moment) split into [`Shared`] parts, so that a component re-renders only when its
/// part changes. [`Frame`] documents the fields.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct SharedFrame {
    pub time: SimTime,
    /// The number of simulation events so far.
    pub event_count: u64,
    pub health: Shared<ClusterHealth>,
    pub names: Shared<Names>,
    pub members: SharedList<MemberView>,
    pub member_ids: Shared<Vec<NodeId>>,
    pub partition_groups: Shared<Vec<Vec<NodeId>>>,
    pub partition_sides: Shared<Vec<Vec<NodeId>>>,
    pub faulty_links: Shared<Vec<LinkView>>,
    pub unstarted_members: Shared<Vec<(NodeId, String)>>,
    pub faults: Shared<Vec<TimedFaultView>>,
    pub messages_in_flight: SharedList<InFlightMessageView>,
    pub lost_messages: SharedList<LostMessageView>,
    pub clients: SharedList<ClientView>,
    pub status_line: Shared<Vec<TextSpan>>,
    pub replication: Shared<ReplicationView>,
    /// The first and last index shown in the table of the members' Raft logs.
    pub log_range: (Index, Index),
    /// The index of the last log entry that can no longer be lost.
    pub certain_index: Index,
    pub log_rows: SharedList<LogRow>,
    pub recent_events: Shared<Vec<RecentEvent>>,
}

impl SharedFrame {
    /// Updates `self` from `frame`. Unchanged parts keep their allocation, so their components don't re-render.
    pub(crate) fn update_from(&mut self, frame: Frame) {
        self.time = frame.time;
        self.event_count = frame.event_count;
        self.health.set_if_changed(frame.health);
        let member_ids = frame.members.iter().map(|m| m.id).collect();
        self.member_ids.set_if_changed(member_ids);
        self.names.set_if_changed(frame.names);
        Shared::reconcile_list(&mut self.members, frame.members, |m| m.id);
        self.partition_groups.set_if_changed(frame.partition_groups);
        self.partition_sides.set_if_changed(frame.partition_sides);
        self.faulty_links.set_if_changed(frame.faulty_links);
        self.unstarted_members
            .set_if_changed(frame.unstarted_members);
        self.faults.set_if_changed(frame.faults);
        Shared::reconcile_list(
            &mut self.messages_in_flight,
            frame.messages_in_flight,
            |f| f.id,
        );
        Shared::reconcile_list(&mut self.lost_messages, frame.lost_messages, |l| {
            l.message.id
        });
        Shared::reconcile_list(&mut self.clients, frame.clients, |c| c.id);
        self.status_line.set_if_changed(frame.status_line);
        self.replication.set_if_changed(frame.replication);
        self.log_range = (frame.log.first, frame.log.last);
        self.certain_index = frame.log.certain_index;
        Shared::reconcile_list(&mut self.log_rows, frame.log.rows, |r| r.member);
        self.recent_events.set_if_changed(frame.recent_events);
    }

    pub(crate) fn member(&self, id: NodeId) -> Option<&Shared<MemberView>> {
        self.members.iter().find(|member| member.id == id)
    }
}

use crate::raft::{Index, NodeId};
use crate::sim::SimTime;
use crate::ui::scheduler::{Shared, SharedList};
use crate::view::{
    ClientView, FaultView, FlightView, Frame, LinkView, LogRow, LossView, MemberView, Names,
    RecentEvent, TextSpan, Vitals,
};

/// A [`Frame`] in pieces, each shared with the tools that draw it. Fields without a comment are those of [`Frame`].
#[derive(Clone, PartialEq, Debug, Default)]
pub struct SharedFrame {
    /// When the frame was made.
    pub time: SimTime,
    /// How many events had happened.
    pub step: u64,
    pub vitals: Shared<Vitals>,
    pub names: Shared<Names>,
    pub members: SharedList<MemberView>,
    pub member_ids: Shared<Vec<NodeId>>,
    pub groups: Shared<Vec<Vec<NodeId>>>,
    pub sides: Shared<Vec<Vec<NodeId>>>,
    pub links: Shared<Vec<LinkView>>,
    pub unstarted: Shared<Vec<(NodeId, String)>>,
    pub faults: Shared<Vec<FaultView>>,
    pub flights: SharedList<FlightView>,
    pub losses: SharedList<LossView>,
    pub clients: SharedList<ClientView>,
    pub sentence: Shared<Vec<TextSpan>>,
    /// The first and last column of the log matrix.
    pub log_range: (Index, Index),
    /// The last certain entry.
    pub certain_index: Index,
    pub log_rows: SharedList<LogRow>,
    pub recent: Shared<Vec<RecentEvent>>,
}

impl SharedFrame {
    pub fn new(frame: Frame) -> SharedFrame {
        let mut shared = SharedFrame::default();
        shared.refresh(frame);
        shared
    }

    /// Replaces the frame, but keeps the pieces that have not changed.
    pub fn refresh(&mut self, frame: Frame) {
        self.time = frame.time;
        self.step = frame.step;
        self.vitals.set_if_changed(frame.vitals);
        self.member_ids
            .set_if_changed(frame.members.iter().map(|m| m.id).collect());
        self.names.set_if_changed(frame.names);
        Shared::reconcile(&mut self.members, frame.members, |m| m.id);
        self.groups.set_if_changed(frame.groups);
        self.sides.set_if_changed(frame.sides);
        self.links.set_if_changed(frame.links);
        self.unstarted.set_if_changed(frame.unstarted);
        self.faults.set_if_changed(frame.faults);
        Shared::reconcile(&mut self.flights, frame.flights, |f| f.id);
        Shared::reconcile(&mut self.losses, frame.losses, |l| l.flight.id);
        Shared::reconcile(&mut self.clients, frame.clients, |c| c.id);
        self.sentence.set_if_changed(frame.sentence);
        self.log_range = (frame.log.first, frame.log.last);
        self.certain_index = frame.log.certain;
        Shared::reconcile(&mut self.log_rows, frame.log.rows, |r| r.member);
        self.recent.set_if_changed(frame.recent);
    }

    pub fn member(&self, id: NodeId) -> Option<&Shared<MemberView>> {
        self.members.iter().find(|member| member.id == id)
    }
}

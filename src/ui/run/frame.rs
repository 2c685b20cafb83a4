use crate::raft::{Index, NodeId};
use crate::sim::SimTime;
use crate::ui::pace::{Shared, SharedList};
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
    pub ids: Shared<Vec<NodeId>>,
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
    pub columns: (Index, Index),
    /// The last certain entry.
    pub certain: Index,
    pub rows: SharedList<LogRow>,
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
        self.vitals.refresh(frame.vitals);
        self.ids
            .refresh(frame.members.iter().map(|m| m.id).collect());
        self.names.refresh(frame.names);
        Shared::refresh_all(&mut self.members, frame.members, |m| m.id);
        self.groups.refresh(frame.groups);
        self.sides.refresh(frame.sides);
        self.links.refresh(frame.links);
        self.unstarted.refresh(frame.unstarted);
        self.faults.refresh(frame.faults);
        Shared::refresh_all(&mut self.flights, frame.flights, |f| f.id);
        Shared::refresh_all(&mut self.losses, frame.losses, |l| l.flight.id);
        Shared::refresh_all(&mut self.clients, frame.clients, |c| c.id);
        self.sentence.refresh(frame.sentence);
        self.columns = (frame.log.first, frame.log.last);
        self.certain = frame.log.certain;
        Shared::refresh_all(&mut self.rows, frame.log.rows, |r| r.member);
        self.recent.refresh(frame.recent);
    }

    pub fn member(&self, id: NodeId) -> Option<&Shared<MemberView>> {
        self.members.iter().find(|member| member.id == id)
    }
}

//! The incident of a real cluster, drawn by the same parts of the page that show simulated runs. They need no simulated
//! world: the timeline and the lanes of the sequence view draw a [`RunSummary`], the stage draws a
//! [`Frame`](quorum_view::Frame), and both are made here from the logs.
//!
//! A [`SimTime`] is in microseconds since the midnight before the first line here, in the time of the logs.

mod axis;
mod deprecated;
mod incident_frame;
mod scene;
mod script;
mod sequence;
mod speed;
#[cfg(test)]
mod tests;

pub use axis::format_timestamp;
pub use deprecated::*;
pub use incident_frame::frame;
pub use scene::{IncidentPlayback, IncidentScene};
pub use script::{replay, script, simulate};
pub use sequence::sequence;
pub use speed::AdaptiveSpeed;

use quorum_base::SharedSort;
use quorum_incident::stamp::{SECOND, Timestamp};
use quorum_incident::{FindingKind, Incident, MemberState};
use quorum_raft::{NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::{
    Marker, MarkerKind, MemberTimeline, Outage, PartitionInterval, Position, RemovalInterval,
    RunSummary, StatusInterval,
};
use quorum_view::Names;
use quorum_view::timeline::{TimelineView, Window, lay_out, outage_labels};

/// An incident, prepared for drawing.
#[derive(Debug, Default)]
pub struct DrawnIncident {
    pub incident: Incident,
    pub chronicle: RunSummary,
    midnight: Timestamp,
}

/// The released name of [`DrawnIncident`].
#[deprecated(note = "now `view::incident::DrawnIncident`")]
pub type Night = DrawnIncident;

/// The id with which the member at this index of [`Incident::members`] is drawn.
pub fn member_id(index: usize) -> NodeId {
    NodeId(index as u64 + 1)
}

impl DrawnIncident {
    pub fn new(incident: Incident) -> DrawnIncident {
        const DAY_US: i64 = 86_400 * SECOND;
        let mut drawn = DrawnIncident {
            midnight: incident.span.0.div_euclid(DAY_US) * DAY_US,
            incident,
            chronicle: RunSummary::default(),
        };
        drawn.chronicle = drawn.build_summary();
        drawn
    }

    /// Converts a time of the logs to one of the drawing.
    pub fn sim_time(&self, at: Timestamp) -> SimTime {
        SimTime(u64::try_from(at - self.midnight).unwrap_or(0))
    }

    /// Converts a time of the drawing to one of the logs.
    pub fn timestamp(&self, time: SimTime) -> Timestamp {
        self.midnight + time.0 as i64
    }

    /// The times of the first and the last line.
    pub fn span(&self) -> (SimTime, SimTime) {
        let (from, to) = self.incident.span;
        (self.sim_time(from), self.sim_time(to))
    }

    /// What the members are called, as in the logs.
    pub fn names(&self) -> Names {
        let members = self.incident.members.iter().enumerate();
        Names::new(members.map(|(index, member)| (member_id(index), member.name.clone())))
    }

    /// Everything, with a little room on both sides.
    pub fn full_window(&self) -> Window {
        let (from, to) = self.span();
        let span = to.since(from).max(1_000_000);
        Window {
            from: SimTime(from.0.saturating_sub(span / 50)),
            span_us: span + span / 25,
        }
    }

    /// The timeline of this window, `width` pixels wide.
    pub fn timeline(&self, window: Window, width: u32) -> TimelineView {
        let names = |outage: &Outage| outage_labels(outage, self.span().1);
        let mut view = lay_out(&self.chronicle, window, width, self.span().1, &names);
        view.axis = axis::tick_labels(self, window, width);
        view.concluded = self.inferred_ranges(window, width);
        view
    }

    /// The parts of the lanes that no line of the member itself supports: the member, and from where to where, in
    /// pixels.
    fn inferred_ranges(&self, window: Window, width: u32) -> Vec<(NodeId, u32, u32)> {
        let x_at = |at: Timestamp| window.x_at(self.sim_time(at), width);
        let mut inferred = Vec::new();
        for (lane, intervals) in self.incident.lanes.iter().enumerate() {
            for (index, interval) in intervals.iter().enumerate() {
                let from = x_at(interval.from);
                let next = intervals.get(index + 1);
                let to = next.map_or(width, |next| x_at(next.from));
                let is_known = interval.standing != MemberState::Unknown;
                if interval.is_concluded && is_known && from < to {
                    inferred.push((member_id(lane), from, to));
                }
            }
        }
        inferred
    }

    fn position(&self, at: Timestamp) -> Position {
        position(self.sim_time(at))
    }

    fn build_summary(&self) -> RunSummary {
        let incident = &self.incident;
        let (mut lanes, mut markers, mut absences) = (Vec::new(), Vec::new(), Vec::new());
        for (index, intervals) in incident.lanes.iter().enumerate() {
            let member = member_id(index);
            let mut lane = Vec::new();
            let mut was_down = false;
            for (i, interval) in intervals.iter().enumerate() {
                let from = self.position(interval.from);
                let is_down = interval.standing == MemberState::Down;
                let change = match (was_down, is_down) {
                    (false, true) => Some(MarkerKind::Crashed(member)),
                    (true, false) => Some(MarkerKind::Restarted(member)),
                    _ => None,
                };
                markers.extend(change.map(|kind| Marker {
                    at: from,
                    what: kind,
                }));
                was_down = is_down;
                if interval.standing == MemberState::Unknown {
                    let to = intervals.get(i + 1).map(|next| self.position(next.from));
                    absences.push(RemovalInterval { member, from, to });
                }
                lane.push(StatusInterval {
                    from,
                    term: Term(interval.term),
                    standing: member_status(interval.standing),
                });
            }
            lanes.push(MemberTimeline {
                member,
                stretches: lane,
            });
        }
        let elected = incident.reigns.iter().filter(|reign| reign.elected);
        markers.extend(elected.map(|reign| Marker {
            at: self.position(reign.from),
            what: MarkerKind::Elected(member_id(reign.leader), Term(reign.term)),
        }));
        markers.shared_sort_by_key(|marker| marker.at);
        let partitions = incident
            .findings
            .iter()
            .filter(|finding| matches!(finding.what, FindingKind::CutOff { .. }));
        let mut partitions: Vec<PartitionInterval> = partitions
            .map(|cut| PartitionInterval {
                from: self.position(cut.from),
                to: cut.until.map(|until| self.position(until)),
            })
            .collect();
        partitions.shared_sort_by_key(|cut| cut.from);
        RunSummary::from_parts(lanes, markers, partitions, absences, self.outages())
    }

    /// The times in which certainly nobody could write.
    fn outages(&self) -> Vec<Outage> {
        let outages = self.incident.outages();
        let all = outages.certain.iter().map(|(from, to)| Outage {
            from: self.position(*from),
            to: (!outages.lasts || *to < self.incident.span.1).then(|| self.position(*to)),
        });
        all.collect()
    }
}

/// The steps of an incident are its microseconds.
fn position(time: SimTime) -> Position {
    Position { step: time.0, time }
}

fn member_status(state: MemberState) -> quorum_timeline::MemberStatus {
    match state {
        MemberState::Unknown | MemberState::Follower => quorum_timeline::MemberStatus::Follower,
        MemberState::Candidate => quorum_timeline::MemberStatus::Candidate,
        MemberState::Leader => quorum_timeline::MemberStatus::Leader,
        MemberState::Paused => quorum_timeline::MemberStatus::Paused,
        MemberState::Down => quorum_timeline::MemberStatus::Crashed,
    }
}

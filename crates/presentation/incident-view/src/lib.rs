//! View models for an incident (what the logs of a real etcd cluster show). `quorum::view` re-exports this crate as
//! `incident`.
//!
//! Incidents are drawn by the same components as simulation runs: the timeline and the sequence diagram from a
//! [`RunSummary`], the stage (cluster diagram) from a [`Frame`](quorum_view::Frame). This crate builds both from the
//! logs. A [`SimTime`] here counts microseconds from the last midnight before the first log line.

mod axis;
mod incident_frame;
mod scene;
mod script;
mod sequence;
mod speed;
#[cfg(test)]
mod tests;

pub(crate) use incident_frame::frame;
pub use scene::{IncidentPlayback, IncidentScene};
pub use script::replay;
pub(crate) use sequence::sequence_diagram;
pub use speed::AdaptiveSpeed;

use quorum_base::SharedSort;
use quorum_incident::stamp::{SECOND, Timestamp};
use quorum_incident::{FindingKind, Incident, MemberState};
use quorum_raft::{NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::{
    Marker, MarkerKind, MemberStatus, MemberTimeline, Outage, PartitionInterval, Position,
    RemovalInterval, RunSummary, StatusInterval,
};
use quorum_view::Names;
use quorum_view::timeline::Window;

/// An incident read from etcd logs, together with the summary that the timeline and the sequence diagram draw.
#[derive(Debug, Default)]
pub struct IncidentViewModel {
    pub incident: Incident,
    /// The data that the timeline draws (member states, events, partitions, outages), in a simulation run's format.
    pub summary: RunSummary,
    midnight: Timestamp,
}

/// Returns the `NodeId` that the views use for the member at `index` in [`Incident::members`].
pub(crate) fn member_id(index: usize) -> NodeId {
    NodeId(index as u64 + 1)
}

impl IncidentViewModel {
    pub fn new(incident: Incident) -> IncidentViewModel {
        const DAY_US: i64 = 86_400 * SECOND;
        let mut model = IncidentViewModel {
            midnight: incident.span.0.div_euclid(DAY_US) * DAY_US,
            incident,
            summary: RunSummary::default(),
        };
        model.summary = model.build_run_summary();
        model
    }

    /// Converts a log timestamp to a time on the timeline.
    pub fn sim_time(&self, at: Timestamp) -> SimTime {
        SimTime(u64::try_from(at - self.midnight).unwrap_or(0))
    }

    /// Converts a time on the timeline to a log timestamp.
    pub(crate) fn timestamp(&self, time: SimTime) -> Timestamp {
        self.midnight + time.0 as i64
    }

    /// Returns the times of the first and the last log line.
    pub(crate) fn span(&self) -> (SimTime, SimTime) {
        let (from, to) = self.incident.span;
        (self.sim_time(from), self.sim_time(to))
    }

    /// Returns the member names that the logs use.
    pub(crate) fn names(&self) -> Names {
        let members = self.incident.members.iter().enumerate();
        Names::new(members.map(|(index, member)| (member_id(index), member.name.clone())))
    }

    /// Returns the time window that shows the entire incident, with a small margin on both sides.
    pub(crate) fn full_window(&self) -> Window {
        let (from, to) = self.span();
        let span = to.since(from).max(1_000_000);
        Window {
            from: SimTime(from.0.saturating_sub(span / 50)),
            span_us: span + span / 25,
        }
    }

    /// Returns the pixel ranges of the timeline in which a member's state is inferred rather than read from its own
    /// log, as `(member, from_x, to_x)`.
    fn inferred_pixel_ranges(&self, window: Window, width: u32) -> Vec<(NodeId, u32, u32)> {
        let x_at = |at: Timestamp| window.x_at(self.sim_time(at), width);
        let mut inferred = Vec::new();
        for (lane, intervals) in self.incident.state_timelines.iter().enumerate() {
            for (index, interval) in intervals.iter().enumerate() {
                let from = x_at(interval.from);
                let next = intervals.get(index + 1);
                let to = next.map_or(width, |next| x_at(next.from));
                let is_known = interval.state != MemberState::Unknown;
                if interval.is_inferred && is_known && from < to {
                    inferred.push((member_id(lane), from, to));
                }
            }
        }
        inferred
    }

    fn timeline_position(&self, at: Timestamp) -> Position {
        sim_time_to_position(self.sim_time(at))
    }

    fn build_run_summary(&self) -> RunSummary {
        let incident = &self.incident;
        let (mut lanes, mut markers, mut absences) = (Vec::new(), Vec::new(), Vec::new());
        for (index, intervals) in incident.state_timelines.iter().enumerate() {
            let member = member_id(index);
            let mut lane = Vec::new();
            let mut was_down = false;
            for (i, interval) in intervals.iter().enumerate() {
                let from = self.timeline_position(interval.from);
                let is_down = interval.state == MemberState::Down;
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
                if interval.state == MemberState::Unknown {
                    let to = intervals
                        .get(i + 1)
                        .map(|next| self.timeline_position(next.from));
                    absences.push(RemovalInterval { member, from, to });
                }
                lane.push(StatusInterval {
                    from,
                    term: Term(interval.term),
                    standing: state_to_status(interval.state),
                });
            }
            lanes.push(MemberTimeline {
                member,
                stretches: lane,
            });
        }
        let elected = incident
            .leaderships
            .iter()
            .filter(|leadership| leadership.is_election_logged);
        markers.extend(elected.map(|leadership| Marker {
            at: self.timeline_position(leadership.from),
            what: MarkerKind::Elected(member_id(leadership.leader), Term(leadership.term)),
        }));
        markers.shared_sort_by_key(|marker| marker.at);
        let findings = incident.findings.iter();
        let cuts =
            findings.filter(|finding| matches!(finding.kind, FindingKind::Partitioned { .. }));
        let mut partitions: Vec<PartitionInterval> = cuts
            .map(|cut| PartitionInterval {
                from: self.timeline_position(cut.from),
                to: cut.until.map(|until| self.timeline_position(until)),
            })
            .collect();
        partitions.shared_sort_by_key(|cut| cut.from);
        RunSummary::from_parts(lanes, markers, partitions, absences, self.outages())
    }

    /// Returns the intervals in which the logs prove that the cluster could not commit writes.
    fn outages(&self) -> Vec<Outage> {
        let outages = self.incident.outages();
        let all = outages.certain.iter().map(|(from, to)| Outage {
            from: self.timeline_position(*from),
            to: (!outages.is_ongoing || *to < self.incident.span.1)
                .then(|| self.timeline_position(*to)),
        });
        all.collect()
    }
}

/// Converts `time` to a `Position`, which pairs a time with a simulation step number. Real logs have no steps, so the
/// time in microseconds also serves as the step number.
fn sim_time_to_position(time: SimTime) -> Position {
    Position { step: time.0, time }
}

fn state_to_status(state: MemberState) -> MemberStatus {
    match state {
        MemberState::Unknown | MemberState::Follower => MemberStatus::Follower,
        MemberState::Candidate => MemberStatus::Candidate,
        MemberState::Leader => MemberStatus::Leader,
        MemberState::Paused => MemberStatus::Paused,
        MemberState::Down => MemberStatus::Crashed,
    }
}

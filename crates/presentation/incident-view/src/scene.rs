//! Implements `Scene` for an incident, so that the timeline and the playback controls work on real etcd logs.

use super::{
    AdaptiveSpeed, IncidentViewModel, axis, frame, sequence_diagram, sim_time_to_position,
};
use quorum_incident::stamp::Timestamp;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, Position, RunSummary, StepFilter};
use quorum_view::sequence::{Diagram, DiagramOptions, TimeWindow};
use quorum_view::timeline::{TimelineView, Window};
use quorum_view::{Frame, Names, Scene};
use quorum_words::tr;
use std::rc::Rc;

/// The playback state of an incident read from etcd logs: the incident, the current time and the playback speed.
#[derive(Clone, Debug, Default)]
pub struct IncidentScene {
    pub model: Rc<IncidentViewModel>,
    speed: AdaptiveSpeed,
    now: SimTime,
}

impl IncidentScene {
    /// Creates a scene with the playhead at the incident's most severe finding.
    pub fn new(model: Rc<IncidentViewModel>) -> IncidentScene {
        let most_severe = model.incident.findings.first();
        let from = most_severe.map_or(model.incident.span.0, |most_severe| most_severe.from);
        IncidentScene {
            speed: AdaptiveSpeed::new(&model),
            now: model.sim_time(from),
            model,
        }
    }
}

/// Playback of an incident. The app holds it as a trait object, so that the implementation can be loaded lazily.
pub trait IncidentPlayback: Scene {
    fn model(&self) -> &Rc<IncidentViewModel>;

    /// Replaces the incident after its members were renamed. `drawn` must be identical to the old one apart from names.
    fn set_model(&mut self, model: Rc<IncidentViewModel>);

    /// Lays out the sequence diagram of the incident's vote messages.
    fn sequence_diagram(&self, request: &DiagramOptions) -> Diagram;

    /// Returns the playback speed, in log microseconds per real millisecond, and the time at which it next changes.
    fn speed(&self) -> (f64, SimTime);

    /// Plays for `wall_us` of real time, at `factor` times the speed. Returns `false` at the end of the incident.
    fn advance(&mut self, wall_us: u64, factor: f64) -> bool;
}

impl IncidentPlayback for IncidentScene {
    fn model(&self) -> &Rc<IncidentViewModel> {
        &self.model
    }

    fn set_model(&mut self, model: Rc<IncidentViewModel>) {
        self.model = model;
    }

    fn sequence_diagram(&self, request: &DiagramOptions) -> Diagram {
        let (view, size) = (request.window, request.size);
        sequence_diagram(&self.model, view, size, self.now, request.member)
    }

    fn speed(&self) -> (f64, SimTime) {
        self.speed.speed_at(self.now)
    }

    fn advance(&mut self, wall_us: u64, factor: f64) -> bool {
        self.seek(self.speed.advance(self.now, wall_us, factor));
        self.now < self.model.span().1
    }
}

impl Scene for IncidentScene {
    fn position(&self) -> Position {
        sim_time_to_position(self.now)
    }

    fn end(&self) -> Position {
        sim_time_to_position(self.model.span().1)
    }

    fn full_window(&self) -> Window {
        self.model.full_window()
    }

    fn seek(&mut self, to: SimTime) {
        let (from, end) = self.model.span();
        self.now = to.clamp(from, end);
    }

    fn seek_position(&mut self, to: Position) {
        self.seek(to.time);
    }

    /// Seeks to the next or previous event in the logs. Step filters apply only to simulation runs and are ignored.
    fn step(&mut self, _: StepFilter, forward: bool) -> bool {
        let target = self.speed.adjacent_event(self.now, forward);
        target.into_iter().for_each(|target| self.seek(target));
        target.is_some()
    }

    fn frame(&self) -> Frame {
        frame(&self.model, self.now)
    }

    fn names(&self) -> Names {
        self.model.names()
    }

    fn summary(&self) -> &RunSummary {
        &self.model.summary
    }

    fn add_timeline_details(&self, view: &mut TimelineView) {
        view.axis = axis::tick_labels(&self.model, view.window, view.width);
        view.inferred = self.model.inferred_pixel_ranges(view.window, view.width);
    }

    fn max_span_us(&self) -> u64 {
        120_000_000
    }

    /// Returns the initial time window, which shows the finding (diagnosed problem) nearest to the playhead. The window
    /// extends to the leader change that the problem caused or, if there was none, to the problem's end.
    fn initial_window(&self) -> Option<TimeWindow> {
        const MARGIN_US: Timestamp = 500_000;
        let now = self.model.timestamp(self.now);
        let findings = self.model.incident.findings.iter();
        let finding = findings.min_by_key(|finding| (finding.from - now).abs())?;
        let ends = [finding.leader_change.map(|change| change.at), finding.until];
        let mut ends = ends.into_iter().flatten();
        let to = ends.find(|end| *end > finding.from).unwrap_or(finding.from);
        let span_us = (to - finding.from + 2 * MARGIN_US).unsigned_abs();
        Some(TimeWindow {
            from: self.model.sim_time(finding.from - MARGIN_US).0 as i64,
            span_us: span_us.min(self.max_span_us()),
        })
    }

    /// Describes a timeline event. `Crashed` reads "went down", because incidents use it for clean shutdowns too.
    fn describe_marker(&self, kind: MarkerKind) -> String {
        match kind {
            MarkerKind::Crashed(member) => {
                tr!("time.went-down", member = self.names().member(member))
            }
            kind => self.names().describe_marker(kind),
        }
    }

    fn format_time(&self, at: SimTime) -> String {
        axis::format_datetime(self.model.timestamp(at))
    }
}

//! An incident as a scene.

use super::{AdaptiveSpeed, DrawnIncident, axis, frame, position, sequence};
use quorum_incident::stamp::Timestamp;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, Position, RunSummary, StepFilter};
use quorum_view::Frame;
use quorum_view::Names;
use quorum_view::Scene;
use quorum_view::sequence::{Diagram, DiagramOptions, TimeWindow};
use quorum_view::timeline::{TimelineView, Window};
use quorum_words::tr;
use std::rc::Rc;

/// An incident with a playhead.
#[derive(Clone, Debug, Default)]
pub struct IncidentScene {
    pub drawn: Rc<DrawnIncident>,
    speed: AdaptiveSpeed,
    now: SimTime,
}

impl IncidentScene {
    /// The incident at its worst finding.
    pub fn new(drawn: Rc<DrawnIncident>) -> IncidentScene {
        let worst = drawn.incident.findings.first();
        let from = worst.map_or(drawn.incident.span.0, |worst| worst.from);
        IncidentScene {
            speed: AdaptiveSpeed::new(&drawn),
            now: drawn.sim_time(from),
            drawn,
        }
    }
}

/// How an incident plays. The page holds it by this trait, so it needs none of its code until there is one.
pub trait IncidentPlayback: Scene {
    fn drawn(&self) -> &Rc<DrawnIncident>;

    /// Takes the same incident with other names.
    fn set_drawn(&mut self, drawn: Rc<DrawnIncident>);

    /// Messages over time.
    fn messages(&self, request: &DiagramOptions) -> Diagram;

    /// How fast it plays, in microseconds of the logs per millisecond, and until when.
    fn pace(&self) -> (f64, SimTime);

    /// Plays for this much real time, in microseconds. Returns `false` at the end. `factor`: a factor for the speed.
    fn pass(&mut self, wall_us: u64, factor: f64) -> bool;
}

impl IncidentPlayback for IncidentScene {
    fn drawn(&self) -> &Rc<DrawnIncident> {
        &self.drawn
    }

    fn set_drawn(&mut self, drawn: Rc<DrawnIncident>) {
        self.drawn = drawn;
    }

    fn messages(&self, request: &DiagramOptions) -> Diagram {
        sequence(
            &self.drawn,
            request.view,
            request.size,
            self.now,
            request.member,
        )
    }

    fn pace(&self) -> (f64, SimTime) {
        self.speed.speed_at(self.now)
    }

    fn pass(&mut self, wall_us: u64, factor: f64) -> bool {
        self.seek(self.speed.advance(self.now, wall_us, factor));
        self.now < self.drawn.span().1
    }
}

impl Scene for IncidentScene {
    fn position(&self) -> Position {
        position(self.now)
    }

    fn end(&self) -> Position {
        position(self.drawn.span().1)
    }

    fn whole(&self) -> Window {
        self.drawn.full_window()
    }

    fn seek(&mut self, to: SimTime) {
        let (from, end) = self.drawn.span();
        self.now = to.clamp(from, end);
    }

    fn seek_position(&mut self, to: Position) {
        self.seek(to.time);
    }

    /// Logs know no landmarks, so it goes to the next line that changed anything.
    fn step(&mut self, _: StepFilter, forward: bool) -> bool {
        let target = self.speed.adjacent_event(self.now, forward);
        target.into_iter().for_each(|target| self.seek(target));
        target.is_some()
    }

    fn frame(&self) -> Frame {
        frame(&self.drawn, self.now)
    }

    fn names(&self) -> Names {
        self.drawn.names()
    }

    fn outline(&self) -> &RunSummary {
        &self.drawn.chronicle
    }

    fn timeline(&self, window: Window, width: u32) -> TimelineView {
        self.drawn.timeline(window, width)
    }

    fn longest_view_us(&self) -> u64 {
        120_000_000
    }

    /// The finding at the playhead, with what its change of leader took.
    fn first_view(&self) -> Option<TimeWindow> {
        /// Before it and after it, in microseconds.
        const MARGIN_US: Timestamp = 500_000;
        let now = self.drawn.timestamp(self.now);
        let findings = self.drawn.incident.findings.iter();
        let finding = findings.min_by_key(|finding| (finding.from - now).abs())?;
        let ends = [finding.change.map(|change| change.at), finding.until];
        let mut ends = ends.into_iter().flatten();
        let to = ends.find(|end| *end > finding.from).unwrap_or(finding.from);
        let span_us = (to - finding.from + 2 * MARGIN_US).unsigned_abs();
        Some(TimeWindow {
            from: self.drawn.sim_time(finding.from - MARGIN_US).0 as i64,
            span_us: span_us.min(self.longest_view_us()),
        })
    }

    /// The timeline marks whoever goes down alike, also a member that was stopped in order.
    fn happening_words(&self, kind: MarkerKind) -> String {
        match kind {
            MarkerKind::Crashed(member) => {
                tr!("time.went-down", member = self.names().member(member))
            }
            kind => self.names().describe_marker(kind),
        }
    }

    fn clock(&self, at: SimTime) -> String {
        axis::format_timestamp(self.drawn.timestamp(at))
    }
}

//! The [`Scene`] trait, which lets the UI display a simulation run or a real cluster's logs in the same way.

use crate::diagrams::sequence::TimeWindow;
use crate::diagrams::timeline::{
    self, TimelineFormatter, TimelineView, Window, describe_last_action,
};
use crate::forms::commands::{self, CommandTarget, CommandView, Direction};
use crate::model::frame::Frame;
use crate::model::member_names::Names;
use crate::scenes::frame_builder::frame;
use crate::text::recovery::discarded_writes;
use quorum_cluster::OperationId;
use quorum_sim::SimTime;
use quorum_timeline::{Marker, MarkerKind, Outage, Position, RunSummary, Session, StepFilter};
use quorum_words::tr;

/// A cluster history with a time axis and a playhead, such as a simulation run or an incident parsed from etcd logs.
/// Methods describe the moment at the playhead unless noted otherwise.
pub trait Scene {
    fn position(&self) -> Position;

    /// Returns the end of the scene's time axis. For a simulation run, this is as far as it has been simulated.
    fn end(&self) -> Position;

    /// Returns a timeline window that shows the entire scene, with a margin.
    fn full_window(&self) -> Window;

    fn seek(&mut self, to: SimTime);

    fn seek_position(&mut self, to: Position);

    /// Moves the playhead to the next or previous event that matches `to`. Returns `false` if there is none.
    fn step(&mut self, to: StepFilter, forward: bool) -> bool;

    /// Undoes the last user action and returns its description, or `None` if there is nothing to undo.
    fn undo(&mut self) -> Option<String> {
        None
    }

    /// Redoes the next user action and returns its description, or `None` if there is nothing to redo.
    fn redo(&mut self) -> Option<String> {
        None
    }

    /// Builds the view model of the moment at the playhead.
    fn frame(&self) -> Frame;

    /// Returns the display names of the members.
    fn names(&self) -> Names;

    /// Returns a summary of the entire scene, regardless of the playhead.
    fn summary(&self) -> &RunSummary;

    /// Adds what only this kind of scene has to a timeline of its summary.
    fn add_timeline_details(&self, view: &mut TimelineView);

    /// Returns the longest time span that the message sequence diagram may show, in microseconds.
    fn max_span_us(&self) -> u64 {
        10_000_000
    }

    /// Returns the initial time range of the message sequence diagram, or `None` to let the range follow the playhead.
    fn initial_window(&self) -> Option<TimeWindow> {
        None
    }

    /// Returns the actions that the UI offers for a member, link, message or other target. Empty for read-only scenes.
    fn commands(&self, _: CommandTarget, _: Direction) -> Vec<CommandView> {
        Vec::new()
    }

    /// Formats a time for display.
    fn format_time(&self, at: SimTime) -> String {
        at.to_string()
    }

    /// Describes a timeline marker in a short clause, such as "infra2 crashed".
    fn describe_marker(&self, kind: MarkerKind) -> String {
        self.names().describe_marker(kind)
    }

    /// Describes a timeline marker like [`Scene::describe_marker`], taking its cause into account.
    fn marker_text(&self, marker: &Marker) -> String {
        self.describe_marker(marker.what)
    }

    /// Returns alternative labels for an outage on the timeline, longest first.
    fn outage_labels(&self, outage: &Outage) -> Vec<String> {
        timeline::outage_texts(outage, self.end().time)
    }

    /// Describes a client request and its latency. If the request is still pending at the given time, reports its wait
    /// so far. Returns `None` for an unknown id.
    fn describe_request(&self, _: OperationId, _: SimTime) -> Option<String> {
        None
    }
}

// As methods of the trait, these would be part of the download of every page that has a scene.
impl dyn Scene + '_ {
    /// Lays out the timeline for the time range `window`, `width` pixels wide.
    pub fn timeline(&self, window: Window, width: u32) -> TimelineView {
        let labels = |outage: &Outage| self.outage_labels(outage);
        let mut view = timeline::lay_out(self.summary(), window, width, self.end().time, &labels);
        self.add_timeline_details(&mut view);
        view
    }

    /// Returns the hover text for position `x` on the timeline: the time, followed by the events at that time.
    pub fn describe_hover(&self, view: &TimelineView, x: u32) -> String {
        with_timeline_formatter(self, &|texts| {
            timeline::describe_hover(self.summary(), texts, view, x)
        })
    }

    /// Describes the playhead position for screen readers, such as `4.120 s of 20.000 s, last: infra2 crashed`. Also
    /// mentions any current outage and the oldest pending request.
    pub fn describe_playhead(&self) -> String {
        let (summary, now) = (self.summary(), self.position().time);
        let text = with_timeline_formatter(self, &|texts| {
            timeline::describe_playhead(summary, texts, now)
        });
        let oldest = timeline::oldest_pending_request(summary, now);
        match oldest.and_then(|id| self.describe_request(id, now)) {
            Some(request) => format!("{text} · {request}"),
            None => text,
        }
    }
}

/// Calls `f` with a `TimelineFormatter` that delegates to the scene's formatting methods.
fn with_timeline_formatter(scene: &dyn Scene, f: &dyn Fn(&TimelineFormatter) -> String) -> String {
    f(&TimelineFormatter {
        format_time: &|at| scene.format_time(at),
        describe_marker: &|marker| scene.marker_text(marker),
        label_outage: &|outage| scene.outage_labels(outage),
        end: scene.end().time,
    })
}

impl Scene for Session {
    fn marker_text(&self, marker: &Marker) -> String {
        match marker.what {
            MarkerKind::Crashed(id) if self.branch_world().is_shutdown_step(marker.at.step) => {
                tr!("said.shut-down", member = self.names().member(id))
            }
            MarkerKind::Violated if let Some(writes) = discarded_writes(self.branch_checker()) => {
                writes.label.to_owned()
            }
            kind => self.describe_marker(kind),
        }
    }

    fn position(&self) -> Position {
        self.position()
    }

    fn end(&self) -> Position {
        self.end()
    }

    fn full_window(&self) -> Window {
        Window::full(self.latest_end_time())
    }

    fn seek(&mut self, to: SimTime) {
        self.seek(to);
    }

    fn seek_position(&mut self, to: Position) {
        self.seek_position(to);
    }

    fn step(&mut self, to: StepFilter, forward: bool) -> bool {
        if forward {
            self.step_forward(to)
        } else {
            self.step_back(to)
        }
    }

    fn undo(&mut self) -> Option<String> {
        let text = describe_last_action(self)?;
        self.undo().then_some(text)
    }

    fn redo(&mut self) -> Option<String> {
        self.redo()
            .then(|| describe_last_action(self).unwrap_or_default())
    }

    fn frame(&self) -> Frame {
        frame(self)
    }

    fn names(&self) -> Names {
        Names::from_world(self.world())
    }

    fn summary(&self) -> &RunSummary {
        self.summary()
    }

    fn add_timeline_details(&self, view: &mut TimelineView) {
        timeline::add_session_details(self, view);
    }

    fn describe_request(&self, id: OperationId, now: SimTime) -> Option<String> {
        timeline::describe_request(self, id, now)
    }

    fn commands(&self, target: CommandTarget, direction: Direction) -> Vec<CommandView> {
        commands::command_views(self.world(), target, direction)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Action, Launch, WorldOptions};
    use quorum_raft::NodeId;

    /// Returns a session whose second member is named `blue`.
    fn session_with_renamed_member() -> Session {
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let machine = NodeId(2);
        session.act(Action::Crash { member: machine }).unwrap();
        let launch = Launch {
            name: "blue".to_owned(),
            ..Launch::for_machine(machine, session.world().options())
        };
        let launch = Box::new(launch);
        session.act(Action::Launch { machine, launch }).unwrap();
        session
    }

    #[test]
    fn a_session_uses_the_names_that_members_were_launched_with() {
        let run = session_with_renamed_member();
        let ids = [1, 2].map(NodeId);
        assert_eq!(
            Scene::frame(&run).names.comma_separated(&ids),
            "infra1, blue"
        );
        let cut = Action::Partition {
            groups: vec![ids.into()],
        };
        assert!(run.names().action_text(&cut).contains("infra1, blue"));
    }
}

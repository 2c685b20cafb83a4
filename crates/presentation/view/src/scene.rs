//! Anything with a time axis that can be drawn: a simulated run, or an incident of a real cluster.

use crate::commands::{self, CommandTarget, CommandView, Direction};
use crate::frame::Frame;
use crate::frame_builder::build_frame;
use crate::member_names::Names;
use crate::sequence::TimeWindow;
use crate::timeline::{
    self, TimelineFormatter, TimelineView, Window, describe_last_action, timeline,
};
use quorum_cluster::OperationId;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, Outage, Position, RunSummary, Session, StepFilter};

/// A scene has a playhead. What it returns is about that moment, unless it says something else.
pub trait Scene {
    fn position(&self) -> Position;

    /// How far the scene goes, as far as is known.
    fn end(&self) -> Position;

    /// All of the scene, with a little room around it.
    fn whole(&self) -> Window;

    fn seek(&mut self, to: SimTime);

    fn seek_position(&mut self, to: Position);

    /// Goes to the next landmark of a kind, or to the one before. Returns `false` if there is none.
    fn step(&mut self, to: StepFilter, forward: bool) -> bool;

    /// Takes back the last action, and says what it was. `None` if there is none.
    fn undo(&mut self) -> Option<String> {
        None
    }

    /// Repeats the next action, and says what it was. `None` if there is none.
    fn redo(&mut self) -> Option<String> {
        None
    }

    /// What the stage draws.
    fn frame(&self) -> Frame;

    /// What the members are called.
    fn names(&self) -> Names;

    /// What happened, from the beginning to the end.
    fn outline(&self) -> &RunSummary;

    /// The timeline, in a picture of this width.
    fn timeline(&self, window: Window, width: u32) -> TimelineView;

    /// The longest time in which messages can be told apart, in microseconds.
    fn longest_view_us(&self) -> u64 {
        10_000_000
    }

    /// What messages over time show at first, if that is not the time before the playhead.
    fn first_view(&self) -> Option<TimeWindow> {
        None
    }

    /// What can be done to something. Most scenes can only be watched.
    fn commands(&self, _: CommandTarget, _: Direction) -> Vec<CommandView> {
        Vec::new()
    }

    /// A moment, as a clock shows it.
    fn clock(&self, at: SimTime) -> String {
        at.to_string()
    }

    /// What a mark of the timeline stands for, as a clause.
    fn happening_words(&self, kind: MarkerKind) -> String {
        self.names().describe_marker(kind)
    }

    /// What a time is called in which nobody could write: the longest name first.
    fn outage_names(&self, outage: &Outage) -> Vec<String> {
        timeline::outage_labels(outage, self.end().time)
    }

    /// A request, and how long it took or had waited at a moment. `None` if nothing is known of it.
    fn request_words(&self, _: OperationId, _: SimTime) -> Option<String> {
        None
    }

    /// Describes a place of the timeline: its moment, then what happened there.
    fn under_words(&self, view: &TimelineView, x: u32) -> String {
        with_timeline_text(self, &|texts| {
            timeline::describe_hover(self.outline(), texts, view, x)
        })
    }

    /// Where the playhead is, for a screen reader: `4.120 s of 20.000 s, last: infra2 crashed`. Then whether nobody could
    /// write, and who had waited longest.
    fn playhead_words(&self) -> String {
        let (outline, now) = (self.outline(), self.position().time);
        let text = with_timeline_text(self, &|texts| {
            timeline::describe_playhead(outline, texts, now)
        });
        let longest = timeline::oldest_pending_request(outline, now);
        let waits = longest.and_then(|id| self.request_words(id, now));
        [Some(text), waits]
            .into_iter()
            .flatten()
            .collect::<Vec<String>>()
            .join(" · ")
    }
}

/// Passes on how a scene tells what its timeline shows.
fn with_timeline_text<S: Scene + ?Sized>(
    scene: &S,
    f: &dyn Fn(&TimelineFormatter) -> String,
) -> String {
    f(&TimelineFormatter {
        format_time: &|at| scene.clock(at),
        describe_marker: &|kind| scene.happening_words(kind),
        outage_labels: &|outage| scene.outage_names(outage),
        end: scene.end().time,
    })
}

impl Scene for Session {
    fn position(&self) -> Position {
        self.position()
    }

    fn end(&self) -> Position {
        self.end()
    }

    fn whole(&self) -> Window {
        Window::whole(self.latest_end_time())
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
        build_frame(self)
    }

    fn names(&self) -> Names {
        Names::from_world(self.world())
    }

    fn outline(&self) -> &RunSummary {
        self.summary()
    }

    fn timeline(&self, window: Window, width: u32) -> TimelineView {
        timeline(self, window, width)
    }

    fn request_words(&self, id: OperationId, now: SimTime) -> Option<String> {
        timeline::describe_request(self, id, now)
    }

    fn commands(&self, target: CommandTarget, way: Direction) -> Vec<CommandView> {
        commands::commands(self.world(), target, way)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wording::names;
    use quorum_cluster::{Action, Launch, WorldOptions};
    use quorum_raft::NodeId;

    /// A run whose second member is called blue.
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
        assert_eq!(Scene::frame(&run).names.members(&ids), "infra1, blue");
        let cut = Action::Partition {
            groups: vec![ids.into()],
        };
        assert!(run.names().action_text(&cut).contains("infra1, blue"));
    }

    #[test]
    #[expect(deprecated, reason = "programs use these functions")]
    fn deprecated_functions_use_names_of_the_latest_frame() {
        crate::frame(&session_with_renamed_member());
        assert_eq!(names::member(NodeId(2)), "blue");
        names::call(&["etcd-0".to_owned()]);
        assert_eq!(names::names(&[NodeId(1), NodeId(2)]), "etcd-0, blue");
        names::call(&[]);
        assert_eq!(names::member(NodeId(1)), "infra1");
    }
}

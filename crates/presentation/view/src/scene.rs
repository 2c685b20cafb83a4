//! Anything with a time axis that can be drawn: a simulated run, or an incident of a real cluster.

use crate::commands::{self, CommandView, Target, Way};
use crate::compose::compose;
use crate::frame::Frame;
use crate::member_names::Names;
use crate::sequence::View;
use crate::timeline::{self, TimelineView, Told, Window, last_action_words, timeline};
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
    fn first_view(&self) -> Option<View> {
        None
    }

    /// What can be done to something. Most scenes can only be watched.
    fn commands(&self, _: Target, _: Way) -> Vec<CommandView> {
        Vec::new()
    }

    /// A moment, as a clock shows it.
    fn clock(&self, at: SimTime) -> String {
        at.to_string()
    }

    /// What a mark of the timeline stands for, as a clause.
    fn happening_words(&self, what: MarkerKind) -> String {
        self.names().happening_words(what)
    }

    /// What a time is called in which nobody could write: the longest name first.
    fn outage_names(&self, outage: &Outage) -> Vec<String> {
        timeline::outage_names(outage, self.end().time)
    }

    /// A request, and how long it took or had waited at a moment. `None` if nothing is known of it.
    fn request_words(&self, _: OperationId, _: SimTime) -> Option<String> {
        None
    }

    /// Describes a place of the timeline: its moment, then what happened there.
    fn under_words(&self, picture: &TimelineView, x: u32) -> String {
        told(self, &|told| {
            timeline::words_under(self.outline(), told, picture, x)
        })
    }

    /// Where the playhead is, for a screen reader: `4.120 s of 20.000 s, last: infra2 crashed`. Then whether nobody could
    /// write, and who had waited longest.
    fn playhead_words(&self) -> String {
        let (outline, now) = (self.outline(), self.position().time);
        let words = told(self, &|told| timeline::words_at(outline, told, now));
        let longest = timeline::longest_wait(outline, now);
        let waits = longest.and_then(|id| self.request_words(id, now));
        [Some(words), waits]
            .into_iter()
            .flatten()
            .collect::<Vec<String>>()
            .join(" · ")
    }
}

/// Passes on how a scene tells what its timeline shows.
fn told<S: Scene + ?Sized>(scene: &S, tell: &dyn Fn(&Told) -> String) -> String {
    tell(&Told {
        clock: &|at| scene.clock(at),
        happened: &|what| scene.happening_words(what),
        outage: &|outage| scene.outage_names(outage),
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
        match forward {
            true => self.step_forward(to),
            false => self.step_back(to),
        }
    }

    fn undo(&mut self) -> Option<String> {
        let what = last_action_words(self)?;
        self.undo().then_some(what)
    }

    fn redo(&mut self) -> Option<String> {
        self.redo()
            .then(|| last_action_words(self).unwrap_or_default())
    }

    fn frame(&self) -> Frame {
        compose(self)
    }

    fn names(&self) -> Names {
        Names::of(self.world())
    }

    fn outline(&self) -> &RunSummary {
        self.summary()
    }

    fn timeline(&self, window: Window, width: u32) -> TimelineView {
        timeline(self, window, width)
    }

    fn request_words(&self, id: OperationId, now: SimTime) -> Option<String> {
        timeline::request_words(self, id, now)
    }

    fn commands(&self, target: Target, way: Way) -> Vec<CommandView> {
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
    fn blue() -> Session {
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
        let run = blue();
        let ids = [1, 2].map(NodeId);
        assert_eq!(Scene::frame(&run).names.members(&ids), "infra1, blue");
        let cut = Action::Partition {
            groups: vec![ids.into()],
        };
        assert!(run.names().action_words(&cut).contains("infra1, blue"));
    }

    #[test]
    #[expect(deprecated, reason = "programs use these functions")]
    fn released_functions_know_the_names_of_the_latest_frame() {
        crate::frame(&blue());
        assert_eq!(names::member(NodeId(2)), "blue");
        names::call(&["etcd-0".to_owned()]);
        assert_eq!(names::names(&[NodeId(1), NodeId(2)]), "etcd-0, blue");
        names::call(&[]);
        assert_eq!(names::member(NodeId(1)), "infra1");
    }
}

//! The sequence view of the stage: messages over time. [`crate::view::sequence`] makes the picture; this module says
//! what it has to show, and handles clicks on it.

use crate::cluster::Address;
use crate::sim::{FlightId, SimTime};
use crate::timeline::{BranchId, Position};
use crate::ui::elements::chart::{Chart, ChartNames, ChartProps, Did, Gesture, Pane, REACH};
use crate::ui::pace::Shared;
use crate::ui::run::{Effect, Navigation, Priority, Run, Tool, ViewId, ask};
use crate::view::commands::CommandTarget;
use crate::view::inspector::why::Topic;
use crate::view::sequence::{Diagram, DiagramOptions, Selectable, TimeWindow, sequence, svg};
use crate::view::stage::geometry::Point;
use crate::view::{Names, names};
use crate::words::{key, tr_with};
use yew::prelude::*;

/// The size of the picture that is saved as a file, in pixels.
const PAPER: (f64, f64) = (1120.0, 520.0);

const NAMES: &ChartNames = &ChartNames {
    class: "stage sequence",
    test: "sequence",
    prefix: "sq",
    label: key!("sequence.plot"),
    left_out: key!("sequence.left-out"),
    can_be_saved: true,
};

/// Of what is no run there is no file: its owner saves it.
const STILL: &ChartNames = &ChartNames {
    can_be_saved: false,
    ..*NAMES
};

/// What a person does with the chart.
pub type Message = Gesture;

pub struct State {
    /// The picture; `None` until its size is known.
    pub picture: Option<Shared<Diagram>>,
    pub pane: Pane,
    /// What the picture was made from.
    made_of: Option<(BranchId, u64, Names, DiagramOptions)>,
    /// The playhead when the picture was made.
    made_at: SimTime,
}

impl Default for State {
    fn default() -> State {
        State {
            picture: None,
            pane: Pane::new(TimeWindow::default(), 0),
            made_of: None,
            made_at: SimTime::ZERO,
        }
    }
}

impl Tool for State {
    type Message = Message;
    const PRIORITY: Priority = Priority::Stage;

    fn update(&mut self, message: Message, run: &mut Run) {
        // The picture may have moved since it was made, so positions have to be updated first.
        self.refresh(run);
        let selected = match message {
            Gesture::Save => return run.ask(save(self, run)),
            Gesture::Fit => {
                if let Some(view) = run.scene().first_view() {
                    (self.pane.view, self.pane.follows) = (view, false);
                }
                None
            }
            Gesture::Choose(forward) => {
                let chosen = chosen(run).map(Selectable::Message);
                let picture = self.picture.as_ref();
                let next = picture.and_then(|picture| picture.next_target(chosen, forward));
                next.and_then(|spot| target(spot.thing))
            }
            gesture => {
                let scene = run.scene();
                let (now, end) = (scene.position().time, scene.end().time);
                match self
                    .pane
                    .gesture(gesture, self.picture.as_deref(), now, end)
                {
                    Did::Clicked(at) => self.click(at, run),
                    Did::Nothing | Did::Moved => None,
                }
            }
        };
        if let Some(target) = selected {
            run.ask(Navigation::Select(target, false));
        }
    }

    fn refresh(&mut self, run: &Run) {
        if !run.views.contains(&ViewId::Sequence) {
            return;
        }
        let (scene, Position { step, time: now }) = (run.scene(), run.scene().position());
        self.pane.longest_us = scene.longest_view_us();
        self.pane.follow(now);
        let wanted = DiagramOptions {
            view: self.pane.view,
            size: self.pane.size,
            member: Some(run.member),
            message: chosen(run),
            entry: run.asked_entry(),
        };
        let made_of = Some((run.session.current_branch(), step, scene.names(), wanted));
        if self.pane.is_measured() && self.made_of != made_of {
            self.made_of = made_of;
            self.made_at = now;
            self.picture = Some(Shared::new(match &run.incident {
                Some(incident) => incident.messages(&wanted),
                None => sequence(&run.session, &wanted),
            }));
        }
    }

    fn reset(&mut self) {
        *self = State {
            pane: self.pane.for_another_run(),
            ..State::default()
        };
    }

    fn forget_words(&mut self) {
        self.made_of = None;
    }
}

impl State {
    /// A click selects the message there; on the axis it goes to that moment.
    fn click(&mut self, at: Point, run: &mut Run) -> Option<CommandTarget> {
        let plot = self.pane.plot();
        if at.y < plot.vertical_extent().0 {
            self.pane.follows = false;
            run.go_to(plot.time_at(at.x));
            return None;
        }
        let spot = self.picture.as_ref()?.hit_test(at, REACH)?;
        if run.incident.is_some() {
            // Of these messages only their times are known.
            self.pane.follows = false;
            run.go_to(plot.time_at(spot.from.x));
            return None;
        }
        target(spot.thing)
    }
}

/// Saves the picture as a file.
fn save(state: &State, run: &Run) -> Effect {
    let file = format!("quorum-{}.svg", names::seconds(run.session.now()));
    Effect::Save(file, paper(state, run))
}

/// What is in sight, as the text of an SVG file.
pub fn paper(state: &State, run: &Run) -> String {
    let (view, session) = (state.pane.view, &run.session);
    let wanted = DiagramOptions {
        view,
        size: PAPER,
        member: None,
        message: chosen(run),
        entry: run.asked_entry(),
    };
    let picture = sequence(session, &wanted);
    let members = picture.lanes.iter();
    let members = members.filter(|lane| matches!(lane.of, Some(Address::Member(_))));
    let fills: [(&str, &dyn std::fmt::Display); 4] = [
        ("members", &members.count()),
        ("seed", &session.seed()),
        ("from", &view.start()),
        ("to", &view.to().min(session.now())),
    ];
    let name = tr_with(key!("sequence.paper.run"), &fills);
    svg(&picture, PAPER, &name)
}

/// The message that is selected, or that the open question is about.
fn chosen(run: &Run) -> Option<FlightId> {
    match (run.selection.target, run.question) {
        (CommandTarget::Message(flight), _) | (_, Some(Topic::Message(flight))) => Some(flight),
        _ => None,
    }
}

/// What a click on something in the picture selects.
fn target(thing: Selectable) -> Option<CommandTarget> {
    match thing {
        Selectable::Message(flight) => Some(CommandTarget::Message(flight)),
        Selectable::Operation(_) | Selectable::Deed(_) => None,
    }
}

pub fn view(state: &State, run: &Run) -> Html {
    let props = ChartProps {
        names: if run.incident.is_some() { STILL } else { NAMES },
        picture: state.picture.clone(),
        pane: state.pane.clone(),
        drawn_at: state.made_at,
        chosen: chosen(run).map(Selectable::Message),
        can_fit: false,
        send: ask(),
        by_key: false,
    };
    html! { <Chart ..props /> }
}

#[cfg(test)]
mod tests;

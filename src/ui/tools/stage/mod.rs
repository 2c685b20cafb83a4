//! The stage: the members on a ring, the clients outside it, and everything that flies between.
//!
//! Positions come from [`crate::view::stage`], facts from the frame of the run. `ring` puts the picture together from
//! members, links, clients, messages and perhaps a shop, each of which renders itself. `pointer` interprets strokes and clicks, and
//! `cuts` cuts the network accordingly. Units are CSS pixels: the picture has the size of its element.

mod client;
mod controls;
mod cut_panel;
mod cuts;
mod flight;
mod ground;
mod keys;
mod labels;
mod machine;
mod member;
mod meter;
mod network;
mod places;
mod pointer;
mod ring;
mod shop;
mod sides;
#[cfg(test)]
mod tests;
mod value;

use crate::cluster::{Action, ClientId};
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::ui::pace::{Shared, StillAt};
use crate::ui::run::{
    Chunk, Highlights, Navigation, Permission, Priority, Run, Selection, SharedFrame, Tool, ViewId,
};
use crate::view::commands::{CommandTarget, Direction};
use crate::view::kubernetes::KubernetesView;
use crate::view::replication::Replication;
use crate::view::stage::CutDraft;
pub(crate) use controls::has_action_bar;
pub use controls::{notice, tools};
pub use cut_panel::cut_panel;
pub use cuts::Fault;
pub(crate) use ground::{Surroundings, layout};
use ring::Ring;
pub(crate) use ring::zoom;
use yew::prelude::*;

/// What a person can ask of the stage.
#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Select the message that was sent after the selected one.
    NextMessage,
    /// Select the next link of the selected member.
    NextLink,
    /// Cut the links between these members and the others.
    CutOff(Vec<NodeId>),
    MoveCut {
        /// The members that the cut is around now.
        around: Vec<NodeId>,
        /// The members that the cut will be around. If there are none, it is healed.
        to: Vec<NodeId>,
    },
    /// Put a member into the next group of the cut that is being prepared.
    NextGroup(NodeId),
    /// Prepare a cut into this many groups.
    Groups(usize),
    /// Prepare a cut in these directions between the first group and the others.
    Way(Direction),
    /// Cut the network as it was prepared.
    Cut,
    /// Apply a fault to the links between the prepared groups.
    Disturb(Fault),
    /// Heal all cuts. The place says where somebody has asked for it.
    Heal(ViewId),
    /// Start a member that was added.
    Join(NodeId),
    CloseBar,
}

#[derive(Default)]
pub struct State {
    /// Whether the action bar is open, beside the selected thing.
    pub bar: bool,
    /// The cut that is being prepared.
    pub cut: Shared<CutDraft>,
    /// The directions in which the prepared cut works.
    pub way: Direction,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;
    const PRIORITY: Priority = Priority::Stage;

    fn update(&mut self, message: Message, run: &mut Run) {
        let mut next = None;
        // Whether the panel that cuts has done its work.
        let mut is_done = false;
        match message {
            Message::NextMessage => next = keys::next_message(run),
            Message::NextLink => next = keys::next_link(run),
            Message::CutOff(members) => cuts::cut_off(&members, run),
            Message::MoveCut { around, to } => cuts::move_cut(&around, &to, run),
            Message::NextGroup(member) => self.change_cut(run, |cut| cut.cycle_group(member)),
            Message::Groups(groups) => self.change_cut(run, |cut| cut.set_groups(groups)),
            Message::Way(way) => self.way = way,
            Message::Disturb(fault) => is_done = cuts::disturb(&self.cut, self.way, fault, run),
            Message::Cut if self.way == Direction::Both => {
                is_done = cuts::cut_into(self.cut.sides(), run);
            }
            Message::Cut => is_done = cuts::disturb(&self.cut, self.way, Fault::Cut, run),
            Message::Heal(place) => {
                is_done = run.try_action(Action::Heal, place) && place == ViewId::Cut;
            }
            Message::Join(member) => {
                run.try_action(Action::Join { member }, ViewId::Stage);
            }
            Message::CloseBar => self.bar = false,
        }
        if let Some(target) = next {
            run.ask(Navigation::Select(target, true));
        }
        if is_done {
            run.ask(Navigation::Close(ViewId::Cut));
        }
    }

    /// Proposes another cut if the prepared one is for other members.
    fn refresh(&mut self, run: &Run) {
        if run.views.contains(&ViewId::Cut) && !self.cut.is_for(&run.frame.ids) {
            self.prepare_cut(run);
        }
    }

    fn reset(&mut self) {
        *self = State::default();
    }
}

impl State {
    /// Must be called when something was selected, here or elsewhere. Opens the action bar, if the selected thing is on
    /// the stage.
    pub fn select(&mut self, target: CommandTarget) {
        self.bar = target != CommandTarget::Network;
    }

    /// Closes the action bar. Returns `false` if it was not open.
    pub fn close_bar(&mut self) -> bool {
        std::mem::take(&mut self.bar)
    }

    /// Proposes a cut, when the panel that cuts is opened.
    pub fn prepare_cut(&mut self, run: &Run) {
        let learners = run.frame.members.iter().filter(|member| member.learner);
        let learners: Vec<NodeId> = learners.map(|member| member.id).collect();
        let proposed = CutDraft::proposed(&run.frame.ids, &learners, &run.frame.sides);
        self.cut.refresh(proposed);
        self.way = Direction::Both;
    }

    fn change_cut(&mut self, run: &mut Run, change: impl FnOnce(&mut CutDraft)) {
        let mut cut = (*self.cut).clone();
        change(&mut cut);
        self.cut.refresh(cut);
        run.notice = None;
    }
}

/// What the picture of the ring shows.
#[derive(Properties, PartialEq)]
pub struct RingProps {
    pub frame: SharedFrame,
    pub shop: Option<Shared<KubernetesView>>,
    /// The member that was selected last, even if something else is selected now.
    pub member: NodeId,
    pub selection: Shared<Selection>,
    pub highlights: Shared<Highlights>,
    /// Whether the action bar is open.
    pub bar: bool,
    /// Whether the person may cut the network.
    pub can_cut: bool,
    /// Whether the page leads to what one member knows.
    pub can_be: bool,
    /// Whether this is the stage of a lesson, which has other places for the controls.
    pub in_lesson: bool,
    /// Whether the panel that cuts is open.
    pub cuts: bool,
    /// An error to show over the stage.
    pub notice: Option<String>,
    /// The size of the picture, if it does not have that of its place.
    pub size: Option<(f64, f64)>,
    pub(crate) is_embedded: bool,
    pub(crate) replication: Shared<Replication>,
    /// Whether the meters, the tints of the sides and the *stale* badges are left out, since a question is open.
    pub(crate) hides_verdicts: bool,
    /// Whether heartbeats are too frequent to watch, so that their links glow instead.
    pub(crate) has_steady_heartbeats: bool,
    /// The playhead, while no time passes.
    pub(crate) stopped_at: Option<SimTime>,
    /// Whether automatic playback holds a commit or an election win.
    pub(crate) is_holding: bool,
    /// The wires of the playground's two clients. `None` on other pages, where the stage draws the clients itself.
    pub(crate) wires: Option<Vec<Wire>>,
}

/// The connection of a client whose card is in an upper corner, over the stage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Wire {
    pub client: ClientId,
    pub member: NodeId,
    /// Whether the client waits for a response.
    pub is_active: bool,
}

/// Renders the playground's stage. A click on a member crashes or restarts it. The two upper corners stay free for the cards
/// at the ends of the `wires`. Without a `size`, the stage fills its element.
pub(crate) fn of_playground(run: &Run, wires: Vec<Wire>, size: Option<(f64, f64)>) -> Html {
    let props = RingProps {
        member: NodeId(0),
        in_lesson: true,
        size,
        wires: Some(wires),
        ..live(&State::default(), run)
    };
    html! { <Ring ..props /> }
}

/// Renders the stage, with its controls over the picture. `can_be`: see [`RingProps`].
pub fn view(state: &State, run: &Run, can_be: bool) -> Html {
    let props = RingProps {
        can_be,
        ..with_controls(state, run)
    };
    html! { <Ring ..props /> }
}

/// Renders the stage of an embedded page, which has fewer controls.
pub(crate) fn of_embed(state: &State, run: &Run) -> Html {
    let props = RingProps {
        is_embedded: true,
        ..with_controls(state, run)
    };
    html! { <Ring ..props /> }
}

/// Renders the stage of a lesson, which has other places for the controls: see [`tools`], [`cut_panel`] and [`notice`].
/// `asks`: whether a question is open.
pub fn picture(state: &State, run: &Run, asks: bool) -> Html {
    let props = RingProps {
        hides_verdicts: asks,
        in_lesson: true,
        ..live(state, run)
    };
    html! { <Ring ..props /> }
}

/// Renders a picture of this size in which nothing moves, and nothing is selected.
pub fn still(run: &Run, size: (f64, f64)) -> Html {
    still_of_step(run, size, false)
}

/// Like [`still`], for a step of a lesson. `asks`: whether the step has a question.
pub(crate) fn still_of_step(run: &Run, size: (f64, f64), asks: bool) -> Html {
    let props = RingProps {
        hides_verdicts: asks,
        has_steady_heartbeats: false,
        stopped_at: Some(run.frame.time),
        member: NodeId(0),
        can_cut: false,
        in_lesson: true,
        size: Some(size),
        ..live(&State::default(), run)
    };
    let (time, style) = (
        run.frame.time,
        format!("width:{}px;height:{}px", size.0, size.1),
    );
    html! {
        <div class="still" {style} inert=true>
            // Another moment needs other elements: they ask for it only once.
            <ContextProvider<StillAt> key={time.0} context={StillAt(time)}><Ring ..props /></ContextProvider<StillAt>>
        </div>
    }
}

fn with_controls(state: &State, run: &Run) -> RingProps {
    RingProps {
        cuts: run.views.contains(&ViewId::Cut),
        notice: run.notice_at(ViewId::Stage),
        ..live(state, run)
    }
}

fn live(state: &State, run: &Run) -> RingProps {
    /// The highest rate at which single heartbeats are drawn, in microseconds of the run per millisecond.
    const FASTEST_HEARTBEATS: f64 = 200.0;
    let (playback, rate) = (&run.playback, run.rate());
    // A fixed speed hurries between two heartbeats, and still shows each of them.
    let shown_rate = match playback.is_automatic() {
        true => rate,
        false => rate.min(playback.speed.us_per_ms()),
    };
    RingProps {
        frame: run.frame.clone(),
        shop: run.shop.clone(),
        member: run.member,
        selection: run.selection.clone(),
        highlights: run.highlights.clone(),
        bar: state.bar,
        can_cut: run.permits(Permission::Cut),
        can_be: false,
        in_lesson: false,
        cuts: false,
        notice: None,
        size: None,
        is_embedded: false,
        replication: run.replication.clone(),
        hides_verdicts: false,
        has_steady_heartbeats: shown_rate > FASTEST_HEARTBEATS && run.incident.is_none(),
        stopped_at: (rate == 0.0).then(|| run.scene().position().time),
        is_holding: playback.is_automatic() && playback.waits(),
        wires: None,
    }
}

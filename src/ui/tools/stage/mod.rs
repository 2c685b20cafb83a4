//! The stage: the members on a ring, the clients outside it, and everything that flies between.
//!
//! Positions come from [`crate::view::stage`], facts from the frame of the run. `ring` puts the picture together from
//! members, links, clients, messages and perhaps a shop, each of which renders itself. `pointer` interprets strokes and clicks, and
//! `cuts` cuts the network accordingly. Units are CSS pixels: the picture has the size of its element.

mod base_layout;
mod client;
mod controls;
mod diagram;
mod fault_badges;
mod gesture;
mod kubernetes;
mod member;
mod member_value;
mod message_labels;
mod messages;
mod network;
mod partition;
mod partition_panel;
mod partition_sides;
mod positions;
mod quorum_meter;
mod shortcuts;
#[cfg(test)]
mod tests;

use crate::cluster::{Action, ClientId};
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::ui::player::{
    Chunk, Highlights, Navigation, Permission, Player, RefreshPriority, Selection, SharedFrame,
    Tool, ViewId,
};
use crate::ui::scheduler::{FrozenAt, Shared};
use crate::view::commands::{CommandTarget, Direction};
use crate::view::kubernetes::KubernetesView;
use crate::view::replication::Replication;
use crate::view::stage::CutDraft;
pub(crate) use base_layout::{PageKind, layout_members};
pub(crate) use controls::has_action_bar;
pub use controls::{render_error, render_lesson_toolbar};
use diagram::StageDiagram;
pub(crate) use diagram::zoom_factor;
pub use partition::GroupLinkFault;
pub use partition_panel::render_partition_panel;
use yew::prelude::*;

/// What a person can ask of the stage.
#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Select the message that was sent after the selected one.
    SelectNextMessage,
    /// Select the next link of the selected member.
    SelectNextLink,
    /// Cut the links between these members and the others.
    Isolate(Vec<NodeId>),
    MoveCut {
        /// The members that the cut is around now.
        from: Vec<NodeId>,
        /// The members that the cut will be around. If there are none, it is healed.
        to: Vec<NodeId>,
    },
    /// Put a member into the next group of the cut that is being prepared.
    CycleGroup(NodeId),
    /// Prepare a cut into this many groups.
    SetGroupCount(usize),
    /// Prepare a cut in these directions between the first group and the others.
    SetDirection(Direction),
    /// Cut the network as it was prepared.
    ApplyPartition,
    /// Apply a fault to the links between the prepared groups.
    ApplyLinkFault(GroupLinkFault),
    /// Heal all cuts. The place says where somebody has asked for it.
    Heal(ViewId),
    /// Start a member that was added.
    StartMember(NodeId),
    CloseActionBar,
}

#[derive(Default)]
pub struct State {
    /// Whether the action bar is open, beside the selected thing.
    pub is_bar_open: bool,
    /// The cut that is being prepared.
    pub draft: Shared<CutDraft>,
    /// The directions in which the prepared cut works.
    pub direction: Direction,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;
    const PRIORITY: RefreshPriority = RefreshPriority::Stage;

    fn update(&mut self, message: Message, player: &mut Player) {
        let mut next = None;
        // Whether the panel that cuts has done its work.
        let mut is_done = false;
        match message {
            Message::SelectNextMessage => next = shortcuts::next_message(player),
            Message::SelectNextLink => next = shortcuts::next_link(player),
            Message::Isolate(members) => partition::isolate_members(&members, player),
            Message::MoveCut { from, to } => partition::move_cut(&from, &to, player),
            Message::CycleGroup(member) => self.edit_draft(player, |cut| cut.cycle_group(member)),
            Message::SetGroupCount(groups) => self.edit_draft(player, |cut| cut.set_groups(groups)),
            Message::SetDirection(direction) => self.direction = direction,
            Message::ApplyLinkFault(fault) => {
                is_done = partition::apply_link_fault(&self.draft, self.direction, fault, player)
            }
            Message::ApplyPartition if self.direction == Direction::Both => {
                is_done = partition::apply_partition(self.draft.sides(), player);
            }
            Message::ApplyPartition => {
                is_done = partition::apply_link_fault(
                    &self.draft,
                    self.direction,
                    GroupLinkFault::Cut,
                    player,
                )
            }
            Message::Heal(view) => {
                is_done = player.try_action(Action::Heal, view) && view == ViewId::Cut;
            }
            Message::StartMember(member) => {
                player.try_action(Action::Join { member }, ViewId::Stage);
            }
            Message::CloseActionBar => self.is_bar_open = false,
        }
        if let Some(target) = next {
            player.emit(Navigation::Select(target, true));
        }
        if is_done {
            player.emit(Navigation::Close(ViewId::Cut));
        }
    }

    /// Proposes another cut if the prepared one is for other members.
    fn refresh(&mut self, player: &Player) {
        if player.open_views.contains(&ViewId::Cut) && !self.draft.is_for(&player.frame.member_ids)
        {
            self.propose_partition(player);
        }
    }

    fn reset(&mut self) {
        *self = State::default();
    }
}

impl State {
    /// Must be called when something was selected, here or elsewhere. Opens the action bar, if the selected thing is on
    /// the stage.
    pub fn on_select(&mut self, target: CommandTarget) {
        self.is_bar_open = target != CommandTarget::Network;
    }

    /// Closes the action bar. Returns `false` if it was not open.
    pub fn close_action_bar(&mut self) -> bool {
        std::mem::take(&mut self.is_bar_open)
    }

    /// Proposes a cut, when the panel that cuts is opened.
    pub fn propose_partition(&mut self, player: &Player) {
        let learners = player.frame.members.iter().filter(|member| member.learner);
        let learners: Vec<NodeId> = learners.map(|member| member.id).collect();
        let proposed = CutDraft::proposed(&player.frame.member_ids, &learners, &player.frame.sides);
        self.draft.set_if_changed(proposed);
        self.direction = Direction::Both;
    }

    fn edit_draft(&mut self, player: &mut Player, change: impl FnOnce(&mut CutDraft)) {
        let mut cut = (*self.draft).clone();
        change(&mut cut);
        self.draft.set_if_changed(cut);
        player.error = None;
    }
}

/// What the picture of the ring shows.
#[derive(Properties, PartialEq)]
pub struct StageProps {
    pub frame: SharedFrame,
    pub kubernetes: Option<Shared<KubernetesView>>,
    /// The member that was selected last, even if something else is selected now.
    pub selected_member: NodeId,
    pub selection: Shared<Selection>,
    pub highlights: Shared<Highlights>,
    /// Whether the action bar is open.
    pub is_bar_open: bool,
    /// Whether the person may cut the network.
    pub can_cut: bool,
    /// Whether the page leads to what one member knows.
    pub offers_member_view: bool,
    /// Whether this is the stage of a lesson, which has other places for the controls.
    pub in_lesson: bool,
    /// Whether the panel that cuts is open.
    pub is_cut_panel_open: bool,
    /// An error to show over the stage.
    pub error: Option<String>,
    /// The size of the picture, if it does not have that of its place.
    pub fixed_size: Option<(f64, f64)>,
    pub(crate) is_embedded: bool,
    pub(crate) replication: Shared<Replication>,
    /// Whether the meters, the tints of the sides and the *stale* badges are left out, since a question is open.
    pub(crate) hides_spoilers: bool,
    /// Whether heartbeats are too frequent to watch, so that their links glow instead.
    pub(crate) has_fast_heartbeats: bool,
    /// The playhead, while no time passes.
    pub(crate) paused_at: Option<SimTime>,
    /// Whether automatic playback holds a commit or an election win.
    pub(crate) is_auto_paused: bool,
    /// The wires of the playground's two clients. `None` on other pages, where the stage draws the clients itself.
    pub(crate) client_links: Option<Vec<ClientLink>>,
}

/// The connection of a client whose card is in an upper corner, over the stage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ClientLink {
    pub client: ClientId,
    pub member: NodeId,
    /// Whether the client waits for a response.
    pub is_waiting: bool,
}

/// Renders the playground's stage. A click on a member crashes or restarts it. The two upper corners stay free for the cards
/// at the ends of the `client_links`. Without a `size`, the stage fills its element.
pub(crate) fn render_for_playground(
    player: &Player,
    client_links: Vec<ClientLink>,
    size: Option<(f64, f64)>,
) -> Html {
    let props = StageProps {
        selected_member: NodeId(0),
        in_lesson: true,
        fixed_size: size,
        client_links: Some(client_links),
        ..base_props(&State::default(), player)
    };
    html! { <StageDiagram ..props /> }
}

/// Renders the stage, with its controls over the picture. `offers_member_view`: see [`StageProps`].
pub fn view(state: &State, player: &Player, offers_member_view: bool) -> Html {
    let props = StageProps {
        offers_member_view,
        ..props_with_controls(state, player)
    };
    html! { <StageDiagram ..props /> }
}

/// Renders the stage of an embedded page, which has fewer controls.
pub(crate) fn render_for_embed(state: &State, player: &Player) -> Html {
    let props = StageProps {
        is_embedded: true,
        ..props_with_controls(state, player)
    };
    html! { <StageDiagram ..props /> }
}

/// Renders the stage of a lesson, which has other places for the controls: see [`render_lesson_toolbar`], [`cut_panel`] and [`notice`].
/// `has_question`: whether a question is open.
pub fn render_for_lesson(state: &State, player: &Player, has_question: bool) -> Html {
    let props = StageProps {
        hides_spoilers: has_question,
        in_lesson: true,
        ..base_props(state, player)
    };
    html! { <StageDiagram ..props /> }
}

/// Renders a picture of this size in which nothing moves, and nothing is selected.
pub fn render_static(player: &Player, size: (f64, f64)) -> Html {
    render_static_step(player, size, false)
}

/// Like [`render_static`], for a step of a lesson. `has_question`: whether the step has a question.
pub(crate) fn render_static_step(player: &Player, size: (f64, f64), has_question: bool) -> Html {
    let props = StageProps {
        hides_spoilers: has_question,
        has_fast_heartbeats: false,
        paused_at: Some(player.frame.time),
        selected_member: NodeId(0),
        can_cut: false,
        in_lesson: true,
        fixed_size: Some(size),
        ..base_props(&State::default(), player)
    };
    let (time, style) = (
        player.frame.time,
        format!("width:{}px;height:{}px", size.0, size.1),
    );
    html! {
        <div class="still" {style} inert=true>
            // Another moment needs other elements: they ask for it only once.
            <ContextProvider<FrozenAt> key={time.0} context={FrozenAt(time)}><StageDiagram ..props /></ContextProvider<FrozenAt>>
        </div>
    }
}

fn props_with_controls(state: &State, player: &Player) -> StageProps {
    StageProps {
        is_cut_panel_open: player.open_views.contains(&ViewId::Cut),
        error: player.error_for(ViewId::Stage),
        ..base_props(state, player)
    }
}

fn base_props(state: &State, player: &Player) -> StageProps {
    /// The highest rate at which single heartbeats are drawn, in microseconds of the run per millisecond.
    const MAX_HEARTBEAT_DRAW_RATE: f64 = 200.0;
    let (playback, rate) = (&player.playback, player.rate());
    // A fixed speed hurries between two heartbeats, and still shows each of them.
    let shown_rate = if playback.is_auto_speed() {
        rate
    } else {
        rate.min(playback.speed.us_per_ms())
    };
    StageProps {
        frame: player.frame.clone(),
        kubernetes: player.kubernetes.clone(),
        selected_member: player.selected_member,
        selection: player.selection.clone(),
        highlights: player.highlights.clone(),
        is_bar_open: state.is_bar_open,
        can_cut: player.permits(Permission::Partition),
        offers_member_view: false,
        in_lesson: false,
        is_cut_panel_open: false,
        error: None,
        fixed_size: None,
        is_embedded: false,
        replication: player.replication.clone(),
        hides_spoilers: false,
        has_fast_heartbeats: shown_rate > MAX_HEARTBEAT_DRAW_RATE && player.incident.is_none(),
        paused_at: (rate == 0.0).then(|| player.scene().position().time),
        is_auto_paused: playback.is_auto_speed() && playback.is_waiting(),
        client_links: None,
    }
}

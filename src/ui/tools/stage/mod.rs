//! The stage (SVG cluster diagram): the members in a ring, the clients outside it, and the messages between them.
//!
//! Geometry comes from [`crate::view::stage`], and the cluster's current state from `Player::frame`. `diagram` is the
//! Yew component that assembles the members, links, clients, messages and Kubernetes demo. `gesture` interprets drags
//! and clicks, and `partition` turns them into network actions. Units are CSS pixels, since the SVG has the size of its
//! container.

mod base_layout;
mod client;
mod controls;
mod diagram;
mod fault_badges;
mod gesture;
mod kubernetes;
mod label_schedule;
mod member;
mod member_value;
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
    Chunk, Highlights, Navigation, Permission, Player, RefreshFrequency, Selection, SharedFrame,
    Tool, ViewId,
};
use crate::ui::scheduler::{FrozenAt, Shared};
use crate::view::commands::{CommandTarget, Direction, move_member_action};
use crate::view::kubernetes::KubernetesView;
use crate::view::replication::ReplicationView;
use crate::view::stage::CutDraft;
pub(crate) use base_layout::{PageKind, layout_members};
pub(crate) use controls::is_action_bar_visible;
pub use controls::{view_error, view_lesson_toolbar};
use diagram::StageDiagram;
pub(crate) use diagram::zoom_for_size;
pub use partition::GroupLinkFault;
pub use partition_panel::view_partition_panel;
use yew::prelude::*;

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Selects the next in-flight message, in the order of sending.
    SelectNextMessage,
    /// Selects the next link of the selected member.
    SelectNextLink,
    /// Cuts the links between the given members and all others.
    Isolate(Vec<NodeId>),
    /// Replaces any partition with one between these two sides.
    Split(Vec<NodeId>, Vec<NodeId>),
    /// Moves a member to the side of the partition that `peer` is on.
    MoveMember {
        member: NodeId,
        peer: NodeId,
    },
    MovePartitionLine {
        /// The members that the partition line encloses now.
        from_members: Vec<NodeId>,
        /// The members that the partition line will enclose. An empty list heals the partition.
        to_members: Vec<NodeId>,
    },
    /// Moves a member to the next group in the partition panel, without changing the network yet.
    CycleMemberGroup(NodeId),
    /// Sets the number of groups into which the partition panel divides the members.
    SetGroupCount(usize),
    /// Sets the direction in which the partition panel cuts or degrades links, relative to the first group of members.
    SetCutDirection(Direction),
    /// Partitions the network into the groups of members chosen in the partition panel.
    ApplyPartition,
    /// Applies a fault to the links between the groups of members chosen in the partition panel.
    ApplyGroupFault(GroupLinkFault),
    /// Heals all cut links. If that fails, the error is shown in the given view.
    Heal(ViewId),
    /// Starts a member that was added to the cluster but isn't running yet.
    StartMember(NodeId),
    CloseActionBar,
}

#[derive(Default)]
pub struct State {
    /// Whether the action bar next to the selected item is open.
    pub is_action_bar_open: bool,
    /// The partition that the user is setting up in the partition panel.
    pub partition_draft: Shared<CutDraft>,
    /// The direction in which the partition panel cuts or degrades links, relative to the first group of members.
    pub cut_direction: Direction,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;
    const REFRESH_FREQUENCY: RefreshFrequency = RefreshFrequency::EveryFrame;

    fn update(&mut self, message: Message, player: &mut Player) {
        let mut next = None;
        // Whether to close the partition panel.
        let mut is_done = false;
        match message {
            Message::SelectNextMessage => next = shortcuts::next_message(player),
            Message::SelectNextLink => next = shortcuts::next_link(player),
            Message::Isolate(members) => partition::isolate_members(&members, player),
            Message::Split(larger, smaller) => partition::split(larger, smaller, player),
            Message::MoveMember { member, peer } => {
                if let Some(action) = move_member_action(player.session.world(), member, Some(peer))
                {
                    player.try_action(action, ViewId::Stage);
                }
            }
            Message::MovePartitionLine {
                from_members: from,
                to_members: to,
            } => partition::move_partition_line(&from, &to, player),
            Message::CycleMemberGroup(member) => {
                self.edit_draft(player, |cut| cut.cycle_group(member))
            }
            Message::SetGroupCount(groups) => {
                self.edit_draft(player, |cut| cut.set_group_count(groups))
            }
            Message::SetCutDirection(direction) => self.cut_direction = direction,
            Message::ApplyGroupFault(fault) => {
                is_done = partition::apply_link_fault(
                    &self.partition_draft,
                    self.cut_direction,
                    fault,
                    player,
                )
            }
            Message::ApplyPartition if self.cut_direction == Direction::Both => {
                is_done = partition::apply_partition(self.partition_draft.sides(), player);
            }
            Message::ApplyPartition => {
                let fault = GroupLinkFault::Cut;
                is_done = partition::apply_link_fault(
                    &self.partition_draft,
                    self.cut_direction,
                    fault,
                    player,
                );
            }
            Message::Heal(view) => {
                is_done = player.try_action(Action::Heal, view) && view == ViewId::Cut;
            }
            Message::StartMember(member) => {
                player.try_action(Action::Join { member }, ViewId::Stage);
            }
            Message::CloseActionBar => self.is_action_bar_open = false,
        }
        if let Some(target) = next {
            player.emit(Navigation::Select(target, true));
        }
        if is_done {
            player.emit(Navigation::CloseView(ViewId::Cut));
        }
    }

    /// Resets the groups in the open partition panel if the cluster's membership has changed.
    fn refresh(&mut self, player: &Player) {
        let is_panel_open = player.open_views.contains(&ViewId::Cut);
        if is_panel_open
            && !self
                .partition_draft
                .has_same_members(&player.frame.member_ids)
        {
            self.init_partition_draft(player);
        }
    }

    fn reset(&mut self) {
        *self = State::default();
    }
}

impl State {
    /// Opens the bar of action buttons for the newly selected `target`, or closes it if `target` is the whole network.
    /// Must be called whenever the user selects something, even outside the cluster diagram.
    pub fn on_select(&mut self, target: CommandTarget) {
        self.is_action_bar_open = target != CommandTarget::Network;
    }

    /// Closes the action bar. Returns `false` if it was not open.
    pub fn close_action_bar(&mut self) -> bool {
        std::mem::take(&mut self.is_action_bar_open)
    }

    /// Fills the partition panel with the current partition, or else a suggested one. Called when the panel opens.
    pub fn init_partition_draft(&mut self, player: &Player) {
        let learners = player.frame.members.iter().filter(|member| member.learner);
        let learners: Vec<NodeId> = learners.map(|member| member.id).collect();
        let proposed = CutDraft::initial(
            &player.frame.member_ids,
            &learners,
            &player.frame.partition_sides,
        );
        self.partition_draft.set_if_changed(proposed);
        self.cut_direction = Direction::Both;
    }

    fn edit_draft(&mut self, player: &mut Player, change: impl FnOnce(&mut CutDraft)) {
        let mut cut = (*self.partition_draft).clone();
        change(&mut cut);
        self.partition_draft.set_if_changed(cut);
        player.error = None;
    }
}

#[derive(Properties, PartialEq)]
pub struct StageProps {
    pub frame: SharedFrame,
    pub kubernetes: Option<Shared<KubernetesView>>,
    /// The most recently selected member, even if the current selection isn't a member.
    pub last_selected_member: NodeId,
    pub selection: Shared<Selection>,
    pub highlights: Shared<Highlights>,
    pub is_action_bar_open: bool,
    /// Whether the user may partition the network.
    pub can_cut: bool,
    /// Whether a member's action bar has the *Be this member* button, which shows what that member knows.
    pub offers_member_perspective: bool,
    /// Whether the diagram is in a lesson or the playground. Those pages supply the buttons, so the diagram has none.
    pub hides_controls: bool,
    pub is_cut_panel_open: bool,
    /// An error to show over the stage.
    pub error: Option<String>,
    /// The stage's width and height in pixels, or `None` to fill its container.
    pub fixed_size: Option<(f64, f64)>,
    pub(crate) is_embedded: bool,
    pub(crate) replication_status: Shared<ReplicationView>,
    /// Whether to hide clues to a quiz answer: vote and acknowledgement counts, quorum colours and *stale* badges.
    pub(crate) hides_spoilers: bool,
    /// Whether heartbeats are too frequent to draw individually, so that their links glow instead.
    pub(crate) has_fast_heartbeats: bool,
    /// The time of the playhead while playback is paused, or `None` while it advances.
    pub(crate) paused_at: Option<SimTime>,
    /// Whether playback has paused itself briefly to show a commit or an election win (in automatic speed mode).
    pub(crate) is_auto_paused: bool,
    /// The lines from the playground page's two clients to their endpoints. That page renders the clients itself.
    /// `None` on all other pages, where the diagram draws the clients.
    pub(crate) playground_links: Option<Vec<ClientLink>>,
    /// Whether playback waits for the user.
    pub(crate) is_paused: bool,
    pub(crate) has_power_buttons: bool,
    pub(crate) open_card: Option<OpenCard>,
}

/// The card of a member or a message.
#[derive(Clone, PartialEq)]
pub(crate) struct OpenCard {
    pub target: CommandTarget,
    /// The card to draw beside `target`, or `None` if the page shows it elsewhere.
    pub content: Option<Html>,
}

/// A line from a client on the playground page to its endpoint. The client sits in an upper corner of the diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ClientLink {
    pub client: ClientId,
    pub member: NodeId,
    /// Whether the client is waiting for a response.
    pub is_waiting: bool,
}

/// Renders the cluster diagram for the playground page, where each member has a power button. The upper
/// corners are left free for the page's two clients. If `size` is `None`, the diagram fills its container.
pub(crate) fn view_for_playground(
    player: &Player,
    client_links: Vec<ClientLink>,
    open_card: Option<OpenCard>,
    size: Option<(f64, f64)>,
) -> Html {
    let props = StageProps {
        has_power_buttons: player.permits(Permission::Crash),
        open_card,
        hides_controls: true,
        fixed_size: size,
        playground_links: Some(client_links),
        ..base_props(&State::default(), player)
    };
    html! { <StageDiagram ..props /> }
}

/// Renders the stage (cluster diagram) with its controls overlaid. See [`StageProps::offers_member_perspective`].
pub fn view(state: &State, player: &Player, offers_member_view: bool) -> Html {
    let props = StageProps {
        offers_member_perspective: offers_member_view,
        ..props_with_controls(state, player)
    };
    html! { <StageDiagram ..props /> }
}

/// Renders the cluster diagram with a reduced set of controls, for embedding in another site.
pub(crate) fn view_for_embed(state: &State, player: &Player) -> Html {
    let props = StageProps {
        is_embedded: true,
        ..props_with_controls(state, player)
    };
    html! { <StageDiagram ..props /> }
}

/// Renders a lesson's stage without controls; see [`view_lesson_toolbar`], [`view_partition_panel`] and
/// [`view_error`] for those. `has_question` hides details that would give away a quiz answer.
pub fn view_for_lesson(state: &State, player: &Player, has_question: bool) -> Html {
    let props = StageProps {
        hides_spoilers: has_question,
        hides_controls: true,
        ..base_props(state, player)
    };
    html! { <StageDiagram ..props /> }
}

/// Renders the stage as a still image of the given size, without animation or selection.
pub fn view_static(player: &Player, size: (f64, f64)) -> Html {
    view_static_step(player, size, false)
}

/// Renders a still image of the stage for a lesson step. `has_question` hides details that would give away a quiz
/// answer.
pub(crate) fn view_static_step(player: &Player, size: (f64, f64), has_question: bool) -> Html {
    let props = StageProps {
        hides_spoilers: has_question,
        has_fast_heartbeats: false,
        paused_at: Some(player.frame.time),
        last_selected_member: NodeId(0),
        can_cut: false,
        hides_controls: true,
        fixed_size: Some(size),
        ..base_props(&State::default(), player)
    };
    let time = player.frame.time;
    let style = format!("width:{}px;height:{}px", size.0, size.1);
    html! {
        <div class="still" {style} inert=true>
            // Animated elements read the context only once, so the key recreates them when the time changes.
            <ContextProvider<FrozenAt> key={time.0} context={FrozenAt(time)}><StageDiagram ..props /></ContextProvider<FrozenAt>>
        </div>
    }
}

fn props_with_controls(state: &State, player: &Player) -> StageProps {
    StageProps {
        is_cut_panel_open: player.open_views.contains(&ViewId::Cut),
        error: player.error_for_view(ViewId::Stage),
        ..base_props(state, player)
    }
}

fn base_props(state: &State, player: &Player) -> StageProps {
    /// The fastest playback at which individual heartbeats are drawn, in simulated microseconds per millisecond.
    const MAX_HEARTBEAT_DRAW_RATE: f64 = 200.0;
    let (playback, rate) = (&player.playback, player.rate());
    // At a fixed speed, playback fast-forwards between heartbeats but shows each one at the chosen speed.
    let shown_rate = if playback.is_auto_speed() {
        rate
    } else {
        rate.min(playback.speed.us_per_ms())
    };
    StageProps {
        frame: player.frame.clone(),
        kubernetes: player.kubernetes.clone(),
        last_selected_member: player.selected_member,
        selection: player.selection.clone(),
        highlights: player.highlights.clone(),
        is_action_bar_open: state.is_action_bar_open,
        can_cut: player.permits(Permission::Partition),
        offers_member_perspective: false,
        hides_controls: false,
        is_cut_panel_open: false,
        error: None,
        fixed_size: None,
        is_embedded: false,
        replication_status: player.key_replication.clone(),
        hides_spoilers: false,
        has_fast_heartbeats: shown_rate > MAX_HEARTBEAT_DRAW_RATE && player.incident.is_none(),
        paused_at: (rate == 0.0).then(|| player.scene().position().time),
        is_auto_paused: playback.is_auto_speed() && playback.is_on_hold(),
        playground_links: None,
        is_paused: !playback.appears_playing(),
        has_power_buttons: false,
        open_card: None,
    }
}

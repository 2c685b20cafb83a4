//! The stage (SVG cluster diagram): the members in a ring, the clients outside it, and the messages between them.
//!
//! Geometry comes from [`quorum_view::stage`], and the cluster's current state from `Player::frame`. `diagram` is the
//! Yew component that assembles the members, links, clients, messages and Kubernetes demo. `gesture` interprets drags
//! and clicks. Units are CSS pixels, since the SVG has the size of its container.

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
mod message_layer;
mod messages;
mod network;
mod partition_sides;
mod positions;
mod quorum_meter;
mod shortcuts;
#[cfg(test)]
mod tests;

use crate::ui::player::{
    Chunk, Effect, Highlights, Permission, Player, Policy, Selection, SharedFrame, StageCorners,
    Tool, ViewId,
};
use crate::ui::scheduler::{FrozenAt, Shared};
pub(crate) use base_layout::layout_members;
use diagram::StageDiagram;
pub(crate) use diagram::zoom_for_size;
use quorum_cluster::{Action, ActionError, ClientId};
use quorum_raft::NodeId;
use quorum_sharing::image_export::animation::MessageMotion;
use quorum_sim::SimTime;
use quorum_view::ClientView;
use quorum_view::commands::{CommandTarget, move_member_action};
use quorum_view::kubernetes::KubernetesView;
use quorum_view::playground::CLIENT_IDS;
use quorum_view::request_form::RequestRow;
use quorum_view::stage::geometry::format_coord;
use quorum_view::stage::partition_lines::groups_after_drag;
use quorum_view::stage::side_letters::side_letters;
use yew::prelude::*;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    /// Selects the next in-flight message, in the order of sending.
    SelectNextInFlight,
    /// Selects the next link of the selected member.
    SelectNextLink,
    /// Replaces any partition with one between these two sides.
    Split(Vec<NodeId>, Vec<NodeId>),
    /// Moves a member to the side of the partition that `peer` is on.
    MoveMember { member: NodeId, peer: NodeId },
    MovePartitionLine {
        /// The members that the partition line encloses now.
        from_members: Vec<NodeId>,
        /// The members that the partition line will enclose. An empty list heals the partition.
        to_members: Vec<NodeId>,
    },
    /// Starts a member that was added to the cluster but isn't running yet.
    StartMember(NodeId),
    /// A click on the background, which closes a card or a menu.
    ClickBackground,
    /// A change of size while a card is open. The page renders again, since the card may need another place.
    Resized,
}

#[derive(Default)]
pub(crate) struct State;

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;

    fn update(&mut self, message: Message, player: &mut Player) {
        let mut next = None;
        match message {
            Message::SelectNextInFlight => next = shortcuts::next_message(player),
            Message::SelectNextLink => next = shortcuts::next_link(player),
            Message::Split(_, smaller) if smaller.is_empty() => {
                player.set_error(&ActionError::OneSided, ViewId::Stage)
            }
            Message::Split(larger, smaller) => player.repartition(vec![larger, smaller]),
            Message::MoveMember { member, peer } => {
                if let Some(action) = move_member_action(player.session.world(), member, Some(peer))
                {
                    player.act_keeping_cut_links(action);
                }
            }
            Message::MovePartitionLine {
                from_members,
                to_members,
            } => player.repartition(groups_after_drag(
                &player.frame().partition_sides,
                &from_members,
                &to_members,
            )),
            Message::StartMember(member) => {
                _ = player.try_action(Action::Join { member }, ViewId::Stage)
            }
            Message::ClickBackground | Message::Resized => {}
        }
        if let Some(target) = next {
            player.emit(Effect::OpenCard(target));
        }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct StageProps {
    pub frame: SharedFrame,
    pub kubernetes: Option<Shared<KubernetesView>>,
    /// The most recently selected member, even if the current selection isn't a member.
    pub last_selected_member: NodeId,
    pub selection: Shared<Selection>,
    pub highlights: Shared<Highlights>,
    /// Whether the user may partition the network.
    pub can_partition: bool,
    pub(crate) can_select_links: bool,
    pub(crate) corners: StageCorners,
    pub(crate) shows_roles: bool,
    /// An error to show over the stage.
    pub error: Option<String>,
    /// The stage's width and height in pixels, or `None` to fill its container.
    pub fixed_size: Option<(f64, f64)>,
    /// Whether to hide clues to a quiz answer: vote and acknowledgement counts, quorum colours and *stale* badges.
    pub(crate) hides_spoilers: bool,
    /// Whether heartbeats are too frequent to draw individually, so that their links glow instead.
    pub(crate) has_fast_heartbeats: bool,
    /// The time of the playhead while playback is paused, or `None` while it advances.
    pub(crate) paused_at: Option<SimTime>,
    /// Whether playback has paused itself briefly to show a commit or an election win (in automatic speed mode), or this is
    /// a frame of an animation.
    pub(crate) is_auto_paused: bool,
    /// The lines from the clients' forms in the corners to their endpoints.
    pub(crate) client_links: Vec<ClientLink>,
    /// Each client's latest request.
    pub(crate) requests: Shared<Vec<RequestRow>>,
    /// Whether playback waits for the user.
    pub(crate) is_paused: bool,
    pub(crate) has_power_buttons: bool,
    pub(crate) open_card: Option<OpenCard>,
}

/// The card of a member, a message, a link, a client or the network.
#[derive(Clone, PartialEq)]
pub(crate) struct OpenCard {
    pub target: CommandTarget,
    /// The card to draw beside `target`, or `None` if the page shows it elsewhere.
    pub content: Option<Html>,
    /// The sides that the user is choosing, which the stage draws instead of the actual ones.
    pub draft_sides: Option<Vec<Vec<NodeId>>>,
}

impl StageProps {
    fn card_target(&self) -> Option<CommandTarget> {
        self.open_card.as_ref().map(|it| it.target)
    }

    /// Returns whether to mark `target` as selected.
    fn is_shown_as_selected(&self, target: CommandTarget) -> bool {
        self.card_target() == Some(target)
            || self.shows_selection() && self.selection.target == target
    }

    /// Returns whether the selection is marked even without a card, because shortcuts and the inspector act on it.
    fn shows_selection(&self) -> bool {
        self.corners == StageCorners::Buttons
    }

    /// Returns the clients that the diagram draws itself, each with its latest request.
    fn drawn_clients(&self) -> impl Iterator<Item = (&Shared<ClientView>, Option<&RequestRow>)> {
        let clients = self
            .frame
            .clients
            .iter()
            .filter(|_| self.corners != StageCorners::Clients);
        clients.filter_map(|client| {
            let request = self.requests.iter().find(|it| it.client == client.id);
            let has_program = client.busy || client.paused || client.requests_per_second.is_some();
            (request.is_some() || has_program).then_some((client, request))
        })
    }

    /// Returns the sides of the partition, or of the one that the user is choosing, and their letters.
    fn sides_and_letters(&self) -> partition_sides::LetteredSides<'_> {
        let sides = self.draft_sides().unwrap_or(&self.frame.partition_sides);
        let clients = self.frame.clients.iter().map(|it| it.id);
        let clients: Vec<ClientId> = clients.chain(CLIENT_IDS).collect();
        (
            sides,
            side_letters(sides.len(), &self.frame.names, &clients),
        )
    }

    fn draft_sides(&self) -> Option<&Vec<Vec<NodeId>>> {
        self.open_card.as_ref()?.draft_sides.as_ref()
    }
}

/// A line from a client on the playground page to its endpoint. The client sits in an upper corner of the diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ClientLink {
    pub client: ClientId,
    pub member: NodeId,
    /// Whether the client is waiting for a response.
    pub is_waiting: bool,
}

/// Renders the cluster diagram for the playground page. `client_links` are those of the forms in its corners.
/// If `size` is `None`, the diagram fills its container.
pub(crate) fn view_for_playground(
    player: &Player,
    client_links: Vec<ClientLink>,
    open_card: Option<OpenCard>,
    size: Option<(f64, f64)>,
) -> Html {
    let props = StageProps {
        open_card,
        fixed_size: size,
        client_links,
        ..base_props(player, &player.policy)
    };
    html! { <StageDiagram ..props /> }
}

/// Renders the stage of any other page. `has_question` hides details that would give away a quiz answer.
pub(crate) fn view(player: &Player, open_card: Option<OpenCard>, has_question: bool) -> Html {
    let props = StageProps {
        open_card,
        hides_spoilers: has_question,
        error: player.error_for_view(ViewId::Stage),
        ..base_props(player, &player.policy)
    };
    html! { <StageDiagram ..props /> }
}

/// Renders a second run beside the one that `policy` is for.
pub(crate) fn view_variant(player: &Player, policy: &Policy) -> Html {
    html! { <StageDiagram ..base_props(player, policy) /> }
}

/// Renders the stage as a still image of the given size, without animation or selection.
pub(crate) fn view_static(player: &Player, size: (f64, f64)) -> Html {
    view_static_step(player, size, false)
}

/// Renders a still image of the stage for a lesson step. `has_question` hides details that would give away a quiz
/// answer.
pub(crate) fn view_static_step(player: &Player, size: (f64, f64), has_question: bool) -> Html {
    view_frozen(StageProps {
        hides_spoilers: has_question,
        ..frozen_props(player, size)
    })
}

/// Renders the stage for an exported image or a frame of an animation.
pub(crate) fn view_for_image(player: &Player, size: (f64, f64), motion: MessageMotion) -> Html {
    view_frozen(StageProps {
        has_fast_heartbeats: motion == MessageMotion::Fast,
        is_auto_paused: motion != MessageMotion::Resting,
        ..frozen_props(player, size)
    })
}

fn frozen_props(player: &Player, size: (f64, f64)) -> StageProps {
    StageProps {
        has_fast_heartbeats: false,
        paused_at: Some(player.frame().time),
        last_selected_member: NodeId(0),
        can_partition: false,
        has_power_buttons: false,
        is_paused: false,
        fixed_size: Some(size),
        corners: StageCorners::Free,
        ..base_props(player, &player.policy)
    }
}

fn view_frozen(props: StageProps) -> Html {
    let style = props.fixed_size.map(|(width, height)| {
        format!(
            "width:{}px;height:{}px",
            format_coord(width),
            format_coord(height)
        )
    });
    html! {
        <div class="still" {style} inert=true>
            <ContextProvider<FrozenAt> context={FrozenAt(props.frame.time)}><StageDiagram ..props /></ContextProvider<FrozenAt>>
        </div>
    }
}

fn base_props(player: &Player, policy: &Policy) -> StageProps {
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
        frame: player.frame().clone(),
        kubernetes: player.kubernetes().clone(),
        last_selected_member: player.selected_member(),
        selection: player.selection().clone(),
        highlights: player.highlights().clone(),
        can_partition: player.permits(Permission::Partition),
        can_select_links: policy.has_inspector_commands,
        corners: policy.corners,
        shows_roles: policy.shows_roles,
        error: None,
        fixed_size: None,
        hides_spoilers: false,
        has_fast_heartbeats: shown_rate > MAX_HEARTBEAT_DRAW_RATE && player.incident.is_none(),
        paused_at: (rate == 0.0).then(|| player.scene().position().time),
        is_auto_paused: playback.is_auto_speed() && playback.is_on_hold(),
        client_links: Vec::new(),
        requests: player.latest_requests().clone(),
        is_paused: !playback.appears_playing(),
        has_power_buttons: player.permits(Permission::Crash),
        open_card: None,
    }
}

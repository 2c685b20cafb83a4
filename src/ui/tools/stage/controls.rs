//! The cluster diagram's buttons: partition, heal, and a bar of actions for the selected item. They overlay the
//! diagram, except in lessons, which have a separate toolbar.

use super::positions::Positions;
use super::{Message, StageProps, State};
use crate::ui::browser::media_matches;
use crate::ui::components::{
    button, close_button, error_alert, is_action_bar_command, member_view_button, on_click,
    target_name, view_action_bar,
};
use crate::ui::player::{Navigation, Permission, Player, Selection, SharedFrame, ViewId};
use crate::view::commands::CommandTarget;
use crate::view::stage::geometry::{Point, Rect, flight_fraction, format_coord};
use crate::words::tr;
use yew::prelude::*;

/// Renders the buttons in the cluster diagram's corner: inspect the network, partition it, start a member, and heal.
pub fn view_corner_buttons(props: &StageProps) -> Html {
    let has_network = props.frame.member_ids.len() > 1 && props.can_cut;
    html! {
        <div class="stagebar">
            if has_network && !props.is_embedded {
                <button type="button" class="btn" id="network"
                    onclick={on_click(Navigation::Select(CommandTarget::Network, true))}>{tr!("network.button")}</button>
            }
            if has_network { {view_partition_toggle(props.is_cut_panel_open)} }
            {view_start_member_button(&props.frame)}
            if has_cut_link(&props.frame) && props.can_cut { {view_heal_button()} }
        </div>
    }
}

fn has_cut_link(frame: &SharedFrame) -> bool {
    frame.faulty_links.iter().any(|link| link.cut)
}

/// Renders the button that toggles the partition panel.
fn view_partition_toggle(is_open: bool) -> Html {
    html! {
        <button type="button" class="btn" id="cut" aria-expanded={is_open.to_string()}
            onclick={on_click(Navigation::ToggleView(ViewId::Cut))}>
            <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
                <path d="M9 1 5 13M1 7h3M10 7h3" stroke="currentColor" stroke-width="1.5" fill="none" />
            </svg>
            {tr!("stage.cut")}
        </button>
    }
}

fn view_heal_button() -> Html {
    button("btn", tr!("stage.heal"), Message::Heal(ViewId::Stage))
}

/// Renders the button that starts a newly added member. Renders nothing if no member is waiting to be started.
fn view_start_member_button(frame: &SharedFrame) -> Html {
    let Some((member, name)) = frame.unstarted_members.first() else {
        return Html::default();
    };
    let text = tr!("stage.join", member = name);
    button("btn primary", text, Message::StartMember(*member))
}

/// Returns whether to show the bar of action buttons beside the selected item: it must be open and not empty.
fn shows_action_bar(is_open: bool, selection: &Selection) -> bool {
    is_open && selection.commands.iter().any(is_action_bar_command)
}

pub(crate) fn is_action_bar_visible(state: &State, player: &Player) -> bool {
    shows_action_bar(state.is_action_bar_open, &player.selection)
}

/// Renders the toolbar next to a lesson's cluster diagram, or returns `None` if it would be empty. `cuts` is whether
/// the toolbar may include the button that opens the partition panel.
pub fn view_lesson_toolbar(state: &State, player: &Player, cuts: bool) -> Option<Html> {
    let frame = &player.frame;
    // While the lesson focuses on a highlight or the student plays a member, only the action bar is offered.
    let is_free = !player.highlights.dims_others && player.highlights.student_member.is_none();
    let may_cut = is_free && player.permits(Permission::Partition);
    let has_bar = shows_action_bar(state.is_action_bar_open, &player.selection);
    let (cuts, heals) = (may_cut && cuts, may_cut && has_cut_link(frame));
    let joins = is_free && !frame.unstarted_members.is_empty();
    (has_bar || cuts || heals || joins).then(|| {
        html! {
            <>
                if has_bar {
                    <div class="action-bar">
                        <b aria-hidden="true">{target_name(player.selection.target, &frame.names)}</b>
                        {view_action_bar(&player.selection, &frame.names, ViewId::Stage)}
                        {close_button("close-bar", Message::CloseActionBar)}
                    </div>
                }
                if joins { {view_start_member_button(frame)} }
                if heals { {view_heal_button()} }
                if cuts { {view_partition_toggle(player.open_views.contains(&ViewId::Cut))} }
            </>
        }
    })
}

/// Renders the error from the user's last failed action on the cluster diagram. Lessons show it outside the diagram.
pub fn view_error(player: &Player) -> Html {
    error_alert("stage-error", player.error_for_view(ViewId::Stage))
}

/// Renders the action bar next to the selected item. `zoom` is the stage's scale factor.
pub fn view_selection_bar(props: &StageProps, positions: &Positions, zoom: f64) -> Html {
    let selection = &props.selection;
    let anchor =
        positions.selection_anchor_circle(selection.target, &props.frame.messages_in_flight);
    let Some(anchor) = anchor.filter(|_| shows_action_bar(props.is_action_bar_open, selection))
    else {
        return Html::default();
    };
    let commands = selection.commands.iter();
    let buttons = commands.filter(|view| is_action_bar_command(view)).count();
    let has_view_button =
        props.offers_member_perspective && matches!(selection.target, CommandTarget::Member(_));
    let size = action_bar_size(selection.target, buttons, has_view_button);
    // A worker node's bar lies on the API server band and shows the node's name, so that it isn't taken for a member's.
    let kubernetes = positions.kubernetes.as_ref();
    let kubernetes = kubernetes.filter(|_| selection.target.is_worker_node());
    let (layout, half_width) = (&positions.member_layout, size.0 / 2.0);
    let at = match kubernetes {
        Some(kubernetes) => {
            let x = anchor.0.x.min(layout.width - half_width).max(half_width);
            Point::new(x, size.1 / 2.0 / zoom - kubernetes.border)
        }
        None => layout.place_box_avoiding(anchor, size, &positions.occupied_areas),
    };
    let left = format_coord(at.x * zoom);
    let top = format_coord((at.y + positions.kubernetes_height()) * zoom);
    let width = format_coord(size.0);
    html! {
        <div class="action-bar" style={format!("left:{left}px;top:{top}px;max-width:{width}px")}>
            if kubernetes.is_some() { <b aria-hidden="true">{target_name(selection.target, &props.frame.names)}</b> }
            {view_action_bar(selection, &props.frame.names, ViewId::Stage)}
            <button type="button" class="btn inspect" onclick={on_click(Navigation::OpenView(ViewId::Selected))}>
                {tr!("command.more")}
            </button>
            if has_view_button { {member_view_button()} }
            {close_button("close-bar", Message::CloseActionBar)}
        </div>
    }
}

/// Returns the pixel width and height of the bar of action buttons for `target`. The sizes must match the style sheet.
/// `has_view_button` adds a row for the button that shows the cluster from the member's point of view.
fn action_bar_size(target: CommandTarget, buttons: usize, has_view_button: bool) -> (f64, f64) {
    // Add the button that opens the inspector.
    let buttons = buttons + 1;
    let is_touch = media_matches("(pointer: coarse)");
    let row_height = if is_touch { 68.0 } else { 36.0 };
    let (width, rows) = match target {
        CommandTarget::Link(..) => (276.0, 3.0),
        _ if target.is_worker_node() => (256.0, 1.0),
        _ if buttons <= 2 => (160.0, 1.0),
        _ if buttons == 3 => (236.0, 1.0),
        _ => (236.0, 2.0),
    };
    let rows = rows + f64::from(u8::from(has_view_button));
    (width, rows * row_height + 8.0)
}

/// Renders the open card beside its member or message, where it covers the least.
pub(super) fn view_open_card(props: &StageProps, positions: &Positions, zoom: f64) -> Option<Html> {
    /// The width and the greatest height of a card, as in `styles/cards.css`.
    const CARD_SIZE: (f64, f64) = (236.0, 300.0);
    let card = props.open_card.as_ref()?;
    let flights = &props.frame.messages_in_flight;
    let (mut centre, mut radius) = positions.selection_anchor_circle(card.target, flights)?;
    if let Some(flight) = flights
        .iter()
        .find(|it| card.target == CommandTarget::Message(it.id))
    {
        let path = positions.message_path(flight)?;
        let progress = flight_fraction(flight.sent.0, flight.arrives.0, props.paused_at?.0);
        (centre, radius) = (
            path.start_point
                .lerp(path.end_point, progress.min(path.max_progress)),
            2.0 * radius,
        );
    }
    // The card's own subject counts several times, so that anything else is covered first.
    let taken = [
        &positions.occupied_areas[..],
        &[Rect::around(centre, 2.0 * radius, 2.0 * radius); 20],
    ]
    .concat();
    let size = (CARD_SIZE.0 / zoom, CARD_SIZE.1 / zoom);
    let at = positions
        .member_layout
        .place_box_avoiding((centre, radius), size, &taken);
    let style = format!(
        "left:{}px;top:{}px",
        format_coord(at.x * zoom),
        format_coord(at.y * zoom)
    );
    Some(html! { <div class="card-place" {style}>{card.content.clone()?}</div> })
}

//! The HTML over the cluster diagram: the buttons in its corner, and the open card.

use super::positions::Positions;
use super::{Message, StageProps};
use crate::ui::components::{button, on_click};
use crate::ui::player::{Navigation, StageCorners};
use quorum_view::commands::CommandTarget;
use quorum_view::stage::geometry::{Rect, flight_fraction, format_coord};
use quorum_words::tr;
use yew::prelude::*;

/// Renders the buttons that inspect the network and start a newly added member.
pub(crate) fn view_corner_buttons(props: &StageProps) -> Html {
    html! {
        <div class="stagebar">
            if props.corners == StageCorners::Buttons && props.frame.member_ids.len() > 1 && props.can_partition {
                <button type="button" class="btn" id="network"
                    onclick={on_click(Navigation::Select(CommandTarget::Network, true))}>{tr!("network.button")}</button>
            }
            if let Some((member, name)) = props.frame.unstarted_members.first().filter(|_| !props.highlights.is_reading) {
                {button("btn primary", tr!("stage.join", member = name), Message::StartMember(*member))}
            }
        </div>
    }
}

/// Renders the open card beside its subject, where it covers the least.
pub(super) fn view_open_card(props: &StageProps, positions: &Positions, zoom: f64) -> Option<Html> {
    /// The width and the greatest height of a card, as in `styles/controls/cards.css`.
    const CARD_SIZE: (f64, f64) = (236.0, 300.0);
    let card = props.open_card.as_ref().filter(|it| it.content.is_some())?;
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
    let at = positions
        .member_layout
        .place_box((centre, radius), CARD_SIZE, &taken);
    let style = format!(
        "left:{}px;top:{}px;scale:{zoom:.2}",
        format_coord(at.x * zoom),
        format_coord(at.y * zoom)
    );
    Some(html! { <div class="card-place" {style}>{card.content.clone()?}</div> })
}

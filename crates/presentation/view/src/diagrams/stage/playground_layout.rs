//! The layout of the stage (cluster diagram), on which nothing may overlap.
//!
//! The status line repeats a quorum meter's count, so a meter that doesn't fit shrinks, or is omitted.

use super::geometry::{Rect, StageLayout, fits_full_client_cards};
use super::partition_areas::{ClientRectAndEndpoint, Packing, PartitionLayout, divide_stage};
use quorum_raft::NodeId;

/// Returns the areas of the two client cards on a stage of `size`, both in stage coordinates. The cards aren't scaled
/// by `zoom`, the stage's scale factor. Their sizes must match `styles/playground/clients.css`.
pub fn client_card_areas(size: (f64, f64), zoom: f64) -> [Rect; 2] {
    let (inset, width, height) = if fits_full_client_cards(size) {
        (10.0, 212.0, 154.0)
    } else {
        (6.0, 126.0, 82.0)
    };
    let card = |left: f64| Rect {
        left,
        top: 0.0,
        right: left + width / zoom,
        bottom: height / zoom,
    };
    [card(inset / zoom), card(size.0 - (inset + width) / zoom)]
}

/// Places the members and their power buttons clear of the client `cards`.
pub fn layout_members(ids: &[NodeId], size: (f64, f64), cards: &[Rect]) -> StageLayout {
    StageLayout::with_large_members(ids, size, cards)
}

/// Like [`layout_members`], but prefers smaller members with their roles and terms to larger ones without.
pub fn layout_members_with_roles(
    ids: &[NodeId],
    size: (f64, f64),
    reserved: &[Rect],
) -> StageLayout {
    let default_layout = layout_members(ids, size, reserved);
    if default_layout.fits_key_name() {
        return default_layout;
    }
    StageLayout::small_ring_with_roles(ids, size, reserved, default_layout.radius)
        .or_else(|| {
            reserved
                .is_empty()
                .then(|| ring_beside_meter(ids, &default_layout))?
        })
        .unwrap_or(default_layout)
}

/// Returns a narrower ring if `usual` leaves no room for the quorum meter, as above a lesson's log on a phone.
fn ring_beside_meter(ids: &[NodeId], default_layout: &StageLayout) -> Option<StageLayout> {
    first_side_without_meter(&layout_partition(default_layout, &[], &[]))?;
    let room = default_layout.quorum_meter_size(1).width + 4.0;
    let mut ring = layout_members(
        ids,
        (default_layout.width - room, default_layout.height),
        &[],
    );
    ring.width = default_layout.width;
    (ring.radius >= default_layout.radius - 2.0 && ring.fits_values()).then_some(ring)
}

/// Divides the stage among the `sides` of a partition, and places the meters and labels where they cover nothing.
/// `sides` must be ordered largest first.
pub(crate) fn layout_partition(
    layout: &StageLayout,
    sides: &[Vec<NodeId>],
    cards: &[ClientRectAndEndpoint],
) -> PartitionLayout {
    layout_partition_avoiding(layout, sides, cards, &[])
}

/// Like `layout_partition`, but also keeps the `reserved` areas free.
pub fn layout_partition_avoiding(
    layout: &StageLayout,
    sides: &[Vec<NodeId>],
    cards: &[ClientRectAndEndpoint],
    reserved: &[Rect],
) -> PartitionLayout {
    let buttons = layout.members.iter().map(|it| layout.power_button_area(it));
    let buttons: Vec<Rect> = buttons.chain(reserved.iter().copied()).collect();
    let roomy = divide_stage(layout, sides, cards, &buttons, Packing::Roomy);
    if let Some(side) = first_side_without_meter(&roomy) {
        let tight = divide_stage(layout, sides, cards, &buttons, Packing::Tight);
        if first_side_without_meter(&tight).is_none_or(|other| other > side) {
            return tight;
        }
    }
    roomy
}

fn first_side_without_meter(partition: &PartitionLayout) -> Option<usize> {
    let mut sides = partition.side_areas.iter();
    sides.position(|side| side.quorum_meter_centre.is_none())
}

#[cfg(test)]
mod tests;

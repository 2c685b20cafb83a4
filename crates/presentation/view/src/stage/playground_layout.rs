//! The layout of the playground's stage (cluster diagram), on which nothing may overlap.
//!
//! Other pages draw every quorum meter at full size, even over a member, because lessons refer to it. The playground's
//! status line repeats the count, so a meter that doesn't fit shrinks, or is omitted.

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
    StageLayout::largest_ring(ids, size, cards, true)
}

/// Returns the areas of the clients' name tags, which replace the cards when the clients' forms are beside the stage.
#[doc(hidden)]
pub fn client_tag_areas(size: (f64, f64)) -> [Rect; 2] {
    let (inset, width, height) = (6.0, 62.0, 20.0);
    [inset, size.0 - inset - width].map(|left| Rect {
        left,
        top: inset,
        right: left + width,
        bottom: inset + height,
    })
}

/// Like [`layout_members`], but prefers smaller members with their roles and terms to larger ones without.
#[doc(hidden)]
pub fn layout_members_with_roles(ids: &[NodeId], size: (f64, f64), tags: &[Rect]) -> StageLayout {
    let usual = layout_members(ids, size, tags);
    if usual.fits_key_name() {
        return usual;
    }
    StageLayout::small_ring_with_roles(ids, size, tags).unwrap_or(usual)
}

/// Divides the stage among the `sides` of a partition, and places the meters and labels where they cover nothing.
/// `sides` must be ordered largest first.
pub fn layout_partition(
    layout: &StageLayout,
    sides: &[Vec<NodeId>],
    cards: &[ClientRectAndEndpoint],
) -> PartitionLayout {
    let buttons = layout.members.iter().map(|it| layout.power_button_area(it));
    let buttons: Vec<Rect> = buttons.collect();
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

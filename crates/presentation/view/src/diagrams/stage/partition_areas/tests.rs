//! Tests of the regions, meters and labels at common stage sizes.

use super::position_search::total_overlap;
use super::*;
use crate::diagrams::stage::playground_layout;

/// The stage sizes on a desktop, laptop, tablet, iframe and phone, each with the size of a client card.
const STAGE_SIZES: [((f64, f64), (f64, f64)); 5] = [
    ((993.0, 620.0), (202.0, 128.0)),
    ((883.0, 470.0), (202.0, 128.0)),
    ((706.0, 526.0), (202.0, 128.0)),
    ((540.0, 390.0), (120.0, 82.0)),
    ((390.0, 340.0), (120.0, 82.0)),
];

/// Calls `check` with the layout and client cards for every combination of cluster size and stage size.
fn for_each_layout(check: impl Fn(&StageLayout, &[ClientRectAndEndpoint])) {
    for (size, (width, bottom)) in STAGE_SIZES {
        for count in 1..=9 {
            let ids: Vec<NodeId> = (1..=count).map(NodeId).collect();
            let cards = [0.0, size.0 - width].map(|left| Rect {
                left,
                top: 0.0,
                right: left + width,
                bottom,
            });
            let via = if count > 2 { [count, 2] } else { [1, count] };
            let wired = [(cards[0], NodeId(via[0])), (cards[1], NodeId(via[1]))];
            check(&StageLayout::with_large_members(&ids, size, &cards), &wired);
        }
    }
}

fn meter_overlap(layout: &StageLayout, cards: &[ClientRectAndEndpoint], meter: Point) -> f64 {
    let size = layout.quorum_meter_size(1);
    let taken = occupied_areas(layout, cards);
    total_overlap(&Rect::around(meter, size.width, size.height), &taken)
}

#[test]
fn members_are_readable_and_the_meter_covers_none_of_them() {
    for_each_layout(|layout, cards| {
        assert!(layout.radius >= 16.0, "{layout:?}");
        let PartitionLayout {
            cuts,
            side_areas: regions,
            ..
        } = playground_layout::layout_partition_avoiding(layout, &[], cards, &[]);
        let overlap = meter_overlap(layout, cards, regions[0].quorum_meter_centre.unwrap());
        assert_eq!((cuts.len(), overlap), (0, 0.0), "{layout:?}");
    });
}

#[test]
fn a_single_member_has_room_for_a_pod_phase() {
    for size in [(390.0, 148.0), (250.0, 530.0)] {
        let layout = StageLayout::with_large_members(&[NodeId(1)], size, &[]);
        let columns = layout.member_metrics().max_value_chars();
        assert!(columns >= "Running".len(), "{layout:?}");
    }
}

#[test]
fn both_sides_of_five_members_have_a_label_and_a_free_meter() {
    for_each_layout(|layout, cards| {
        if layout.members.len() != 5 {
            return;
        }
        for minority in [[2, 3], [4, 5]] {
            let (minority, majority) = (1..=5).map(NodeId).partition(|id| minority.contains(&id.0));
            for region in playground_layout::layout_partition_avoiding(
                layout,
                &[majority, minority],
                cards,
                &[],
            )
            .side_areas
            {
                let meter = region.quorum_meter_centre.unwrap();
                assert!(region.label_placement.is_some(), "{layout:?}");
                assert!(contains_point(&region.polygons, meter), "{layout:?}");
                assert!(meter_overlap(layout, cards, meter) < 100.0, "{layout:?}");
            }
        }
    });
}

#[test]
fn meters_of_three_sides_cover_nothing() {
    let sides = [1, 2, 3].map(|id| vec![NodeId(id)]);
    for (size, meters) in [((390.0, 160.0), 0..=3), ((900.0, 500.0), 3..=3)] {
        let layout = StageLayout::with_large_members(&sides.concat(), size, &[]);
        let partition = playground_layout::layout_partition(&layout, &sides, &[]);
        // Each member has a power button and a letter.
        let (members, meters_and_labels) = partition
            .occupied_rects
            .split_at(occupied_areas(&layout, &[]).len() + 2 * letter_areas(&layout).count());
        let areas = partition.side_areas.iter();
        let count = areas.filter_map(|it| it.quorum_meter_centre).count();
        assert!(meters.contains(&count), "{count} meters at {size:?}");
        for area in &meters_and_labels[..count] {
            assert_eq!(total_overlap(area, members), 0.0, "{size:?}");
        }
    }
}

#[test]
fn every_member_lies_in_the_region_of_its_own_side_only() {
    for_each_layout(|layout, cards| {
        let ids: Vec<NodeId> = layout.members.iter().map(|member| member.id).collect();
        let mut partitions: Vec<Vec<Vec<NodeId>>> = Vec::new();
        for start in 0..ids.len() {
            let is_valid = |size: &usize| (1..ids.len()).contains(size);
            for size in [1, ids.len() / 2].into_iter().filter(is_valid) {
                let mut ring = ids.clone();
                ring.rotate_left(start);
                partitions.push(vec![ring.split_off(size), ring]);
            }
        }
        if ids.len() >= 4 {
            let every_third = |rest| ids.iter().copied().filter(move |id| id.0 % 3 == rest);
            partitions.push((0..3).map(|rest| every_third(rest).collect()).collect());
        }
        for sides in partitions {
            let (_, regions) = side_outlines(
                layout,
                &sides,
                &occupied_areas(layout, cards),
                cards,
                Packing::Roomy,
            );
            for (side, region) in sides.iter().zip(&regions) {
                for member in &layout.members {
                    let is_inside = contains_point(region, member.position);
                    let is_on_side = side.contains(&member.id);
                    assert_eq!(is_inside, is_on_side, "{member:?} {sides:?} {region:?}");
                }
            }
        }
    });
}

#[test]
fn client_cards_shrink_instead_of_covering_anything() {
    let mut seen = Vec::new();
    for size in [
        (900.0, 540.0),
        (540.0, 540.0),
        (427.0, 336.0),
        (390.0, 240.0),
    ] {
        for count in 1..=9 {
            let ids: Vec<NodeId> = (1..=count).map(NodeId).collect();
            let layout = playground_layout::layout_members_with_roles(&ids, size, &[]);
            let (minority, majority) = ids.iter().partition(|id| 2 * id.0 <= count);
            let sides: Vec<Vec<NodeId>> = vec![majority, minority];
            for sides in [&sides[..0], &sides[..usize::from(count > 1) * 2]] {
                let partition = playground_layout::layout_partition(&layout, sides, &[]);
                let endpoints = [NodeId(1), NodeId(count)];
                let cards = partition.fit_client_cards(&layout, &endpoints);
                for (i, (card, area)) in cards.iter().enumerate() {
                    seen.push(*card);
                    assert!(layout.stage_rect().contains_rect(area), "{size:?} {count}");
                    if *card != ClientCardSize::NameOnly {
                        let taken = [partition.reserved_areas(), &[cards[0].1][..i]].concat();
                        assert_eq!(total_overlap(area, &taken), 0.0, "{size:?} {count}");
                    }
                    if size.0 == 900.0 && count <= 5 {
                        assert_eq!(*card, ClientCardSize::Full, "{count} {sides:?}");
                    }
                }
            }
        }
    }
    assert!(seen.contains(&ClientCardSize::Compact) && seen.contains(&ClientCardSize::NameOnly));
}

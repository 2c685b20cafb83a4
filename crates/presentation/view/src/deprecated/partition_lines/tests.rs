//! Tests of partition lines at several stage sizes.

use super::*;
use crate::diagrams::stage::partition_lines::tests::{group, layout};

/// Returns every way to split `count` members into two groups, larger group first.
fn all_bipartitions(count: u64) -> Vec<Vec<Vec<NodeId>>> {
    (1..(1u64 << count) - 1)
        .map(|bits| {
            let (a, b): (Vec<u64>, Vec<u64>) = (1..=count).partition(|i| bits >> (i - 1) & 1 == 1);
            let mut groups = vec![group(&a), group(&b)];
            groups.sort_by_key(|g| std::cmp::Reverse(g.len()));
            groups
        })
        .collect()
}

#[test]
fn every_link_between_the_sides_crosses_a_cut() {
    for count in 2..=7 {
        let layout = layout(count);
        for groups in all_bipartitions(count) {
            let cuts = cuts(&layout, &groups);
            for a in &groups[0] {
                for b in &groups[1] {
                    let (a, b) = (layout.member(*a).unwrap().at, layout.member(*b).unwrap().at);
                    assert!(cut_crossing_fraction(&cuts, a, b).is_some(), "{groups:?}");
                }
            }
        }
    }
}

#[test]
fn no_link_within_the_majority_crosses_a_cut() {
    for count in 3..=7 {
        let layout = layout(count);
        let groups = vec![group(&(3..=count).collect::<Vec<_>>()), group(&[1, 2])];
        let cuts = cuts(&layout, &groups);
        assert_eq!(cuts.len(), 1);
        for a in &groups[0] {
            for b in &groups[0] {
                let (a, b) = (layout.member(*a).unwrap().at, layout.member(*b).unwrap().at);
                let crossing = cut_crossing_fraction(&cuts, a, b);
                assert_eq!(crossing, None, "{count} members, {a:?} {b:?}");
            }
        }
    }
}

#[test]
fn second_stroke_splits_existing_groups() {
    let groups = [group(&[1, 2, 3]), group(&[4, 5])];
    let parts = split_off_members(&groups, &group(&[3, 4]));
    let expected = [group(&[1, 2]), group(&[5]), group(&[3]), group(&[4])];
    assert_eq!(parts, expected, "the first two keep their indexes");
    assert_eq!(split_off_members(&groups, &group(&[4, 5])), groups);
}

#[test]
fn dragging_a_cut_past_a_member_changes_its_side() {
    let layout = layout(5);
    let groups = [group(&[1, 2, 3]), group(&[4, 5])];
    let cut = cuts(&layout, &groups).remove(0);
    let middle = cut.points[cut.points.len() / 2];
    let still = points_after_drag(&cut.points, middle, middle);
    assert_eq!(split_by_stroke(&layout, &still).unwrap().1, group(&[4, 5]));
    let first = layout.member(NodeId(1)).unwrap().at;
    let end = cut.points[cut.points.len() - 1];
    let end = if end.distance(first) < cut.points[0].distance(first) {
        end
    } else {
        cut.points[0]
    };
    let over = points_after_drag(&cut.points, end, first.moved(90.0, -60.0));
    let (near, far) = split_by_stroke(&layout, &over).unwrap();
    let expected = group(&[1, 4, 5]);
    assert!(near == expected || far == expected, "{near:?} {far:?}");
}

#[test]
fn unpartitioned_network_has_no_cut() {
    assert!(cuts(&layout(5), &[group(&[1, 2, 3, 4, 5])]).is_empty());
}

#[test]
fn members_that_are_not_neighbours_get_a_cut_each() {
    let cuts = cuts(&layout(5), &[group(&[2, 4, 5]), group(&[1, 3])]);
    assert_eq!(cuts.len(), 2);
    assert_eq!(cuts[0].behind, group(&[1]));
    assert_eq!(cuts[1].behind, group(&[3]));
}

#[test]
fn cuts_stay_clear_of_the_members() {
    for count in 2..=9 {
        let layout = layout(count);
        for groups in all_bipartitions(count) {
            for cut in cuts(&layout, &groups) {
                for member in &layout.members {
                    let distances = cut.points.iter().map(|point| point.distance(member.at));
                    let nearest = distances.fold(f64::INFINITY, f64::min);
                    let is_clear = nearest > layout.radius;
                    assert!(is_clear, "{count} members, {groups:?}: {nearest}");
                }
            }
        }
    }
}

/// With five members, the names are below the circles.
#[test]
fn cut_passes_below_member_names() {
    let layout = StageLayout::new(&group(&[1, 2, 3, 4, 5]), 780.0, 378.0);
    let cut = cuts(&layout, &[group(&[1, 2, 5]), group(&[3, 4])]).remove(0);
    for id in [2, 5] {
        let at = layout.member(NodeId(id)).unwrap().at;
        let near = |point: &&Point| (point.x - at.x).abs() < 45.0;
        let highest = cut.points.iter().filter(near).map(|point| point.y);
        let below = highest.fold(f64::INFINITY, f64::min) - at.y;
        assert!(below > layout.radius + 44.0, "{below}");
    }
}

#[test]
fn lines_run_through_no_member_and_no_name() {
    let mut detoured = 0;
    for (width, height) in [(780.0, 377.0), (960.0, 692.0), (390.0, 516.0)] {
        for count in 3..=6 {
            let ids: Vec<NodeId> = (1..=count).map(NodeId).collect();
            let layout = StageLayout::new(&ids, width, height);
            let taken = layout.all_member_areas();
            let is_taken = |point: &Point| taken.iter().any(|area| area.has_point(*point));
            let runs_through = |cut: &Cut| cut.points.iter().any(is_taken);
            for size in 1..=count / 2 {
                for first in 0..count {
                    let few: Vec<u64> = (0..size).map(|i| (first + i) % count + 1).collect();
                    let rest: Vec<u64> = (1..=count).filter(|id| !few.contains(id)).collect();
                    let groups = [group(&rest), group(&few)];
                    let clear = !cuts(&layout, &groups).iter().any(runs_through);
                    assert!(clear, "{width}x{height} {groups:?}");
                    let plain = cuts_ignoring_obstacles(&layout, &groups);
                    detoured += plain.into_iter().filter(runs_through).count();
                }
            }
        }
    }
    assert!(detoured > 0, "no line needed a detour");
}

/// Isolates each member in turn, with a client connected to it. Returns the total number of line points that overlap
/// the client's card, without and with card avoidance, and the number of lines that have space for a label.
fn count_card_overlaps_and_labels(count: u64, (width, height): (f64, f64)) -> ([usize; 2], usize) {
    let ids: Vec<NodeId> = (1..=count).map(NodeId).collect();
    let layout = StageLayout::new(&ids, width, height);
    let (mut hidden, mut labels) = ([0; 2], 0);
    for id in &ids {
        let rest = ids.iter().copied().filter(|other| other != id).collect();
        let groups = [rest, vec![*id]];
        let cards = layout.place_clients(&[*id]);
        let card = Rect::around(cards[0], CLIENT_CARD_SIZE.0, CLIENT_CARD_SIZE.1);
        let both = [&[][..], &cards].map(|cards| cuts_avoiding(&layout, &groups, cards).remove(0));
        for (hidden, cut) in hidden.iter_mut().zip(&both) {
            let overlapping = cut.points.iter().filter(|point| card.has_point(**point));
            *hidden += overlapping.count();
        }
        let label = layout.free_label_beside(&both[1].points, (191.0, 18.0), &cards);
        labels += usize::from(label.is_some());
    }
    (hidden, labels)
}

#[test]
fn cut_avoids_cards_and_is_labelled_only_in_free_space() {
    let on_desktop = count_card_overlaps_and_labels(5, (1096.0, 420.0));
    assert_eq!(on_desktop, ([0, 0], 5));
    let ([before, now], labels) = count_card_overlaps_and_labels(5, (390.0, 336.0));
    assert!(2 * now <= before, "{now} of {before}");
    assert_eq!(labels, 3, "a phone has no space for the other labels");
}

/// Three client cards leave little free space around five or six members.
#[test]
fn cut_avoids_members_even_with_many_clients() {
    for (count, (width, height)) in [
        (5, (780.0, 377.0)),
        (6, (780.0, 377.0)),
        (8, (1096.0, 420.0)),
    ] {
        let ids: Vec<NodeId> = (1..=count).map(NodeId).collect();
        let layout = StageLayout::new(&ids, width, height);
        for first in 0..count {
            let from = |first: u64, step: u64| {
                let all = (0..count).map(move |i| (first + i * step) % count + 1);
                all.map(NodeId)
            };
            let cards = layout.place_clients(&from(first, 2).take(3).collect::<Vec<_>>());
            for start in 0..count {
                let mut ring = from(start, 1);
                let behind: Vec<NodeId> = ring.by_ref().take(count as usize / 2).collect();
                let sides = [ring.collect(), behind];
                let cuts = cuts_avoiding(&layout, &sides, &cards);
                for a in &sides[0] {
                    for b in &sides[1] {
                        let [a, b] = [a, b].map(|id| layout.member(*id).unwrap().at);
                        let crossing = cut_crossing_fraction(&cuts, a, b);
                        assert!(crossing.is_some(), "{sides:?}, {cards:?}");
                    }
                }
                for cut in cuts {
                    for member in &layout.members {
                        let through = |point: &Point| point.distance(member.at) < layout.radius;
                        let is_clear = !cut.points.iter().any(through);
                        assert!(is_clear, "{count} members: {:?}, {cards:?}", cut.behind);
                    }
                }
            }
        }
    }
}

#[test]
fn client_card_stays_on_the_side_of_its_isolated_member() {
    let ids: Vec<NodeId> = (1..=5).map(NodeId).collect();
    let (isolated, rest) = (ids[2], [&ids[..2], &ids[3..]].concat());
    let endpoints = [ids[4], isolated];
    let mut moved = 0;
    for width in (700..1_200).step_by(23) {
        for height in (280..800).step_by(37) {
            let layout = StageLayout::of_lesson(&ids, f64::from(width), f64::from(height));
            let initial = layout.place_clients(&endpoints);
            let (cuts, cards) =
                place_cuts_and_clients(&layout, &[rest.clone(), vec![isolated]], &endpoints);
            assert_eq!(cards[0], initial[0], "the other card must not move");
            let card = Rect::around(cards[1], CLIENT_CARD_SIZE.0, CLIENT_CARD_SIZE.1);
            let member = layout.member(isolated).unwrap().at;
            let is_parted = cut_crossing_fraction(&cuts, member, cards[1]).is_some();
            let is_crossed = cuts[0].points.iter().any(|point| card.has_point(*point));
            assert!(!is_parted && !is_crossed, "{width}×{height}");
            let covers =
                |other: &MemberPlace| card.overlap(&Rect::around(other.at, 40.0, 40.0)) > 0.0;
            assert!(!layout.members.iter().any(covers), "{width}×{height}");
            moved += usize::from(cards != initial);
        }
    }
    assert!(moved > 0, "no card needed to move");
}

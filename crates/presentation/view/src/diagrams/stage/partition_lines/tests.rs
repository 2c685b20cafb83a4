//! Tests of isolated groups and pointer strokes.

use super::*;
use std::f64::consts::TAU;

pub(crate) fn layout(count: u64) -> StageLayout {
    let ids: Vec<NodeId> = (1..=count).map(NodeId).collect();
    StageLayout::with_large_members(&ids, (1000.0, 500.0), &[])
}

pub(crate) fn group(ids: &[u64]) -> Vec<NodeId> {
    ids.iter().copied().map(NodeId).collect()
}

/// Returns a cut link from each member in `from` to each member in `to`.
fn cut_links(from: &[u64], to: &[u64]) -> Vec<LinkView> {
    let pairs = from.iter().flat_map(|a| to.iter().map(move |b| (*a, *b)));
    pairs
        .map(|(a, b)| LinkView {
            from: Address::Member(NodeId(a)),
            to: Address::Member(NodeId(b)),
            cut: true,
            is_tls_rejected: false,
            held: false,
            loss_ppm: 0,
            duplicate_ppm: 0,
            delay_us: None,
            label: String::new(),
        })
        .collect()
}

#[test]
fn group_is_isolated_only_if_cut_in_both_directions() {
    let groups = [group(&[1, 2, 3]), group(&[4, 5])];
    let mut links = cut_links(&[4, 5], &[1, 2, 3]);
    assert_eq!(isolated_groups(&groups, &links), [group(&[]), group(&[])]);
    links.extend(cut_links(&[1, 2, 3], &[4, 5]));
    let both = isolated_groups(&groups, &links);
    assert_eq!(both, [group(&[]), group(&[4, 5])]);
    assert!(is_pair_separated(&both, NodeId(1), NodeId(4)));
    assert!(!is_pair_separated(&both, NodeId(4), NodeId(5)));
    links.pop();
    assert_eq!(isolated_groups(&groups, &links)[1], group(&[]));
}

#[test]
fn moving_a_cut_regroups_members() {
    let groups = [group(&[3, 4, 5]), group(&[1, 2])];
    let run = group(&[1, 2]);
    let moved = groups_after_drag(&groups, &run, &group(&[2, 3]));
    assert_eq!(moved, [group(&[1, 4, 5]), group(&[2, 3])]);
    let healed = groups_after_drag(&groups, &run, &[]);
    assert_eq!(healed, [group(&[1, 2, 3, 4, 5])]);
    let three = [group(&[4, 5]), group(&[1, 3]), group(&[2])];
    let partly_healed = groups_after_drag(&three, &group(&[3]), &[]);
    assert_eq!(partly_healed, [group(&[3, 4, 5]), group(&[1]), group(&[2])]);
}

#[test]
fn a_stroke_across_the_ring_has_two_sides() {
    let layout = layout(5);
    let stroke = [Point::new(430.0, 10.0), Point::new(430.0, 490.0)];
    let (near, far) = split_by_stroke(&layout, &stroke).unwrap();
    assert_eq!(near, group(&[1, 2, 3]));
    assert_eq!(far, group(&[4, 5]));
}

#[test]
fn stroke_that_ends_inside_the_ring_is_extended() {
    let layout = layout(5);
    let stroke = [Point::new(430.0, 200.0), Point::new(430.0, 300.0)];
    let (_, far) = split_by_stroke(&layout, &stroke).unwrap();
    assert_eq!(far, group(&[4, 5]));
}

#[test]
fn closed_stroke_isolates_the_enclosed_members() {
    let layout = layout(5);
    let at = layout.member(NodeId(3)).unwrap().position;
    let stroke: Vec<Point> = (0..=20)
        .map(|i| {
            let angle = TAU * f64::from(i) / 20.0;
            at.moved(60.0 * angle.cos(), 60.0 * angle.sin())
        })
        .collect();
    let (near, far) = split_by_stroke(&layout, &stroke).unwrap();
    assert_eq!(far, group(&[3]));
    assert_eq!(near.len(), 4);
}

#[test]
fn a_click_is_not_a_stroke() {
    let stroke = [Point::new(430.0, 200.0), Point::new(433.0, 202.0)];
    assert_eq!(split_by_stroke(&layout(5), &stroke), None);
}

#[test]
fn a_stroke_beside_the_ring_has_an_empty_side() {
    let stroke = [Point::new(5.0, 10.0), Point::new(5.0, 490.0)];
    let (near, far) = split_by_stroke(&layout(5), &stroke).unwrap();
    assert_eq!((near.len(), far.len()), (5, 0));
}

//! Stage geometry tests, mainly that nothing overlaps or leaves the stage at any size.

use super::*;
use quorum_raft::NodeId;

fn ids(count: usize) -> Vec<NodeId> {
    (1..=count as u64).map(NodeId).collect()
}

pub(super) fn member_areas(layout: &StageLayout) -> Vec<Rect> {
    let size = 2.0 * layout.outer_radius();
    let members = layout.members.iter();
    members
        .map(|it| Rect::around(it.position, size, size))
        .collect()
}

/// The stage sizes that the design targets, in pixels.
const STAGE_SIZES: [(f64, f64); 5] = [
    (1096.0, 420.0),
    (760.0, 380.0),
    (1024.0, 330.0),
    (390.0, 560.0),
    (800.0, 350.0),
];

#[test]
fn box_stays_on_the_stage_and_off_its_member() {
    for (width, height) in STAGE_SIZES {
        for count in [1, 3, 5, 9, 25] {
            let layout = StageLayout::with_large_members(&ids(count), (width, height), &[]);
            for member in &layout.members {
                let size = (210.0, 64.0);
                let at = layout.place_box(
                    (member.position, layout.outer_radius()),
                    size,
                    &member_areas(&layout),
                );
                let area = Rect::around(at, size.0, size.1);
                let case = format!("{count} on {width}×{height}");
                assert!(layout.stage_rect().contains_rect(&area), "{case}");
                let centre = Rect::around(member.position, 12.0, 12.0);
                assert_eq!(area.overlap(&centre), 0.0, "{case}");
            }
        }
    }
}

#[test]
fn marker_labels_cover_neither_members_nor_each_other() {
    for (width, height) in STAGE_SIZES {
        for count in [3, 5, 7, 9] {
            let layout = StageLayout::with_large_members(&ids(count), (width, height), &[]);
            // Put a marker halfway along each link from the first member, where a partition line would cross it.
            let first = layout.members[0].position;
            let others = layout.members[1..].iter();
            let mark = |member: &MemberPlace| StageMarker {
                position: first.lerp(member.position, 0.5),
                label_width: 60.0,
                side: LabelSide::Left,
            };
            let marks: Vec<StageMarker> = others.map(mark).collect();
            let sides = layout.marker_label_sides(&marks, member_areas(&layout));
            let names = marks.iter().zip(&sides).filter_map(|(mark, side)| {
                let off = match (*side)? {
                    LabelSide::Left => -LABEL_OFFSET_PX - 30.0,
                    LabelSide::Right => LABEL_OFFSET_PX + 30.0,
                };
                Some(Rect::around(mark.position.moved(off, 0.0), 60.0, 11.0))
            });
            let names: Vec<Rect> = names.collect();
            let on = format!("{count} on {width}×{height}");
            for (i, name) in names.iter().enumerate() {
                let circle =
                    |m: &MemberPlace| Rect::around(m.position, layout.radius, layout.radius);
                let others = names[i + 1..].iter().copied();
                let taken = others.chain(layout.members.iter().map(circle));
                let covered: f64 = taken.map(|area| area.overlap(name)).sum();
                assert_eq!(covered, 0.0, "{on}");
            }
            if (width, count) == (1096.0, 3) {
                assert_eq!(sides, [Some(LabelSide::Left), Some(LabelSide::Left)]);
            }
        }
    }
}

#[test]
fn marker_label_flips_or_hides_without_space() {
    let layout = StageLayout::with_large_members(&ids(1), (800.0, 400.0), &[]);
    let mark = |x: f64, y: f64| StageMarker {
        position: Point::new(x, y),
        label_width: 60.0,
        side: LabelSide::Left,
    };
    // The first marker is only 50 pixels from the left edge. The second has the edge on its left, and the first
    // marker's label on its right. Nothing obstructs the third.
    let marks = [mark(50.0, 300.0), mark(50.0, 309.0), mark(200.0, 300.0)];
    let sides = layout.marker_label_sides(&marks, member_areas(&layout));
    assert_eq!(sides, [Some(LabelSide::Right), None, Some(LabelSide::Left)]);
    let nameless = StageMarker {
        label_width: 0.0,
        ..marks[2]
    };
    let taken = [
        nameless,
        StageMarker {
            position: Point::new(200.0, 300.0),
            ..marks[0]
        },
    ];
    assert_eq!(
        layout.marker_label_sides(&taken, member_areas(&layout))[1],
        Some(LabelSide::Left)
    );
}

#[test]
fn the_first_member_is_on_top_and_the_others_follow_clockwise() {
    let layout = StageLayout::with_large_members(&ids(4), (800.0, 500.0), &[]);
    let at: Vec<Point> = layout.members.iter().map(|m| m.position).collect();
    assert!(at[0].y < at[1].y && at[1].y < at[2].y);
    assert!(at[1].x > at[0].x && at[3].x < at[0].x);
}

#[test]
fn single_member_is_centred() {
    let layout = StageLayout::with_large_members(&ids(1), (800.0, 400.0), &[]);
    assert_eq!(layout.members[0].position.x, 400.0);
    assert!((layout.members[0].position.y - 200.0).abs() < 30.0);
}

#[test]
fn a_timer_fills_its_circle_at_the_longest_timeout() {
    assert_eq!(elapsed_fraction(100, 100, 300), 0.0);
    assert_eq!(elapsed_fraction(100, 250, 300), 0.5);
    assert_eq!(elapsed_fraction(100, 400, 300), 1.0);
    assert_eq!(elapsed_fraction(100, 900, 300), 1.0);
    assert_eq!(elapsed_fraction(400, 100, 300), 0.0);
}

#[test]
fn flight_fraction_is_clamped_to_zero_and_one() {
    assert_eq!(flight_fraction(10, 20, 5), 0.0);
    assert_eq!(flight_fraction(10, 20, 15), 0.5);
    assert_eq!(flight_fraction(10, 20, 25), 1.0);
    assert_eq!(flight_fraction(10, 10, 10), 1.0);
}

#[test]
fn message_path_starts_and_ends_outside_the_members() {
    let (a, b) = (Point::new(0.0, 0.0), Point::new(400.0, 0.0));
    let (start, end) = message_path((a, 40.0), (b, 40.0), (60.0, 18.0));
    assert_eq!((start.x, end.x), (64.0, 336.0));
    let near = message_path((a, 40.0), (Point::new(50.0, 0.0), 40.0), (60.0, 18.0));
    assert!(near.0.x < near.1.x, "a short path must not run backwards");
}

#[test]
fn numbers_have_at_most_one_decimal() {
    let cases = [
        (0.0, "0"),
        (-0.04, "0"),
        (12.34, "12.3"),
        (-12.36, "-12.4"),
        (7.0, "7"),
    ];
    for (value, text) in cases {
        assert_eq!(format_coord(value), text);
    }
}

#[test]
fn an_arc_starts_at_twelve_and_goes_clockwise() {
    assert_eq!(arc(10.0, 0.0), "M0 0");
    assert_eq!(arc(10.0, 0.25), "M0 -10A10 10 0 0 1 10 0");
    assert_eq!(arc(10.0, 0.75), "M0 -10A10 10 0 1 1 -10 0");
    assert_eq!(arc(10.0, 1.0), "M0 -10A10 10 0 1 1 0 -10");
}

#[test]
fn opposite_message_paths_do_not_overlap() {
    let (a, b) = (Point::new(0.0, 0.0), Point::new(100.0, 0.0));
    let forward = message_path((a, 20.0), (b, 20.0), (0.0, 0.0));
    let back = message_path((b, 20.0), (a, 20.0), (0.0, 0.0));
    assert_eq!(forward.0, Point::new(20.0, 7.0));
    assert_eq!(forward.1, Point::new(80.0, 7.0));
    assert_eq!(back.0, Point::new(80.0, -7.0));
}

#[test]
fn distance_to_segment_uses_its_nearest_point() {
    let (a, b) = (Point::new(0.0, 0.0), Point::new(100.0, 0.0));
    assert_eq!(distance_to_segment(Point::new(50.0, 8.0), a, b), 8.0);
    assert_eq!(distance_to_segment(Point::new(104.0, 3.0), a, b), 5.0);
    assert_eq!(distance_to_segment(Point::new(3.0, 4.0), a, a), 5.0);
}

#[test]
fn a_wave_goes_from_one_end_to_the_other() {
    let path = wavy_line_path(Point::new(0.0, 0.0), Point::new(12.0, 0.0));
    assert_eq!(path, "M0 0Q3 -4 6 0Q9 4 12 0");
    assert_eq!(
        wavy_line_path(Point::new(0.0, 0.0), Point::new(1.0, 0.0)),
        "M0 0"
    );
}

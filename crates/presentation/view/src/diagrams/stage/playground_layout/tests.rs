//! Checks that nothing on the playground's stage overlaps. `QUORUM_GEOMETRY_RUNS` sets the number of random states.

use super::*;
use crate::diagrams::stage::geometry::{Point, QuorumMeterSize, message_path, stage_zoom};
use crate::diagrams::stage::message_placement::{StationaryMessage, place_stationary_messages};
use crate::diagrams::stage::partition_areas::{FULL_LABEL_SIZE, SHORT_LABEL_SIZE, contains_point};
use crate::diagrams::stage::side_letters::{letter_areas, needs_letters};
use crate::model::replication::{MeterState, MeterSubject, QuorumMeter, Tally};
use crate::test_support::Xorshift;
use quorum_raft::Term;
use std::cmp::Reverse;

const LAPTOP: (f64, f64) = (883.0, 521.0);
const PHONE: (f64, f64) = (390.0, 340.0);
/// Stage sizes measured in a browser. The last three are a small phone, an iframe, and a laptop at 200% zoom.
const REAL_SIZES: [(f64, f64); 6] = [
    LAPTOP,
    (993.0, 700.0),
    PHONE,
    (320.0, 320.0),
    (440.0, 406.0),
    (380.0, 222.0),
];

#[derive(Debug)]
struct State {
    size: (f64, f64),
    ids: Vec<NodeId>,
    /// The sides of the partition, largest first.
    sides: Vec<Vec<NodeId>>,
    endpoints: [NodeId; 2],
}

struct Stage {
    cards: [Rect; 2],
    layout: StageLayout,
    partition: PartitionLayout,
    messages: Vec<StationaryMessage>,
    /// The start of each message's path, and its position before it was moved.
    message_origins: Vec<[Point; 2]>,
}

/// Returns the size of the stage in a random window, following `styles/playground/layout.css`.
fn random_size(random: &mut Xorshift) -> (f64, f64) {
    let kind = random.below(4);
    let mut between = |min: u64, max: u64| (min + random.below(max - min + 1)) as f64;
    let (width, height) = match kind {
        0 => return random.pick(&REAL_SIZES).unwrap(),
        1 => (between(320, 639), between(568, 950)),
        2 => (between(640, 1_280), between(360, 720)),
        _ => (between(640, 2_560), between(360, 1_440)),
    };
    if width < 640.0 {
        // An experiment's prompt takes up to 64 pixels from the stage.
        return (
            width,
            (height - between(324, 388)).clamp(276.0, 1.2 * width),
        );
    }
    let (min_side, max_side) = if width < 1_200.0 {
        (260.0, 340.0)
    } else {
        (340.0, 480.0)
    };
    // The height of the header, status line and buttons varies with the window, and an iframe has no header.
    let bars = between(94, 200);
    (
        width - (0.31 * width).clamp(min_side, max_side),
        (height - bars).max(222.0),
    )
}

impl State {
    fn random(seed: u64) -> State {
        let mut random = Xorshift::new(seed);
        let size = random_size(&mut random);
        let ids: Vec<NodeId> = (1..=1 + random.below(9)).map(NodeId).collect();
        let count = 1 + random.below(5);
        let mut sides = vec![Vec::new(); count as usize];
        for id in &ids {
            sides[random.below(count) as usize].push(*id);
        }
        sides.retain(|side| !side.is_empty());
        sides.sort_by_key(|side| Reverse(side.len()));
        let endpoints = [(); 2].map(|()| random.pick(&ids).unwrap());
        State {
            size,
            ids,
            sides,
            endpoints,
        }
    }

    /// Creates a cluster of `count` members, of which `cut_off` adjacent ones from index `start` form a second side.
    fn with_adjacent_sides(size: (f64, f64), count: u64, start: usize, cut_off: usize) -> State {
        let ids: Vec<NodeId> = (1..=count).map(NodeId).collect();
        let mut ring = ids.clone();
        ring.rotate_left(start);
        let mut sides = vec![ring.split_off(cut_off), ring];
        sides.retain(|side| !side.is_empty());
        let endpoints = [NodeId(count), NodeId(count.min(2))];
        State {
            size,
            ids,
            sides,
            endpoints,
        }
    }

    fn lay_out(&self) -> Stage {
        let zoom = stage_zoom(self.size);
        let size = (self.size.0 / zoom, self.size.1 / zoom);
        let cards = client_card_areas(size, zoom);
        let layout = layout_members(&self.ids, size, &cards);
        let wired = [0, 1].map(|i| (cards[i], self.endpoints[i]));
        let partition = layout_partition(&layout, &self.sides, &wired);
        Stage {
            cards,
            layout,
            partition,
            messages: Vec::new(),
            message_origins: Vec::new(),
        }
    }
}

impl Stage {
    /// Places the meter of an election on a side. With one candidate, it is as large as the meter of a write.
    fn meter(&self, side: usize, candidates: usize) -> Option<(Point, QuorumMeterSize)> {
        let area = &self.partition.side_areas[side];
        let voters: Vec<NodeId> = self.layout.members.iter().map(|it| it.id).collect();
        let (id, tally) = (area.members[0], Tally::new(&voters, &[]));
        let rows = if candidates > 1 { candidates } else { 0 };
        let meter = QuorumMeter {
            leader_or_candidate: id,
            term: Term(2),
            subject: MeterSubject::Votes,
            tallies: vec![tally.clone()],
            state: MeterState::Counting,
            candidates: vec![(id, tally); rows],
            attempt_number: None,
            shown_until: None,
            finished_at: None,
        };
        area.meter_placement(&meter, &self.layout)
    }

    /// Returns the name and area of everything drawn. A member's parts share a name, as do all sizes of a meter.
    fn items(&self) -> Vec<(String, Rect)> {
        let mut items = [0, 1]
            .map(|i| (format!("card {i}"), self.cards[i]))
            .to_vec();
        for member in &self.layout.members {
            let parts = self.layout.member_part_areas(member).into_iter();
            let parts = parts.chain([self.layout.power_button_area(member)]);
            items.extend(parts.map(|part| (format!("member {}", member.id), part)));
        }
        if self.has_letters() {
            let letters = self.layout.members.iter().zip(letter_areas(&self.layout));
            items.extend(letters.map(|(member, area)| (format!("member {}", member.id), area)));
        }
        for (side, area) in self.partition.side_areas.iter().enumerate() {
            for (at, size) in (1..=area.members.len()).filter_map(|count| self.meter(side, count)) {
                items.push((
                    format!("meter {side}"),
                    Rect::around(at, size.width, size.height),
                ));
            }
            if let Some((at, is_full)) = area.label_placement {
                let (width, height) = if is_full {
                    FULL_LABEL_SIZE
                } else {
                    SHORT_LABEL_SIZE
                };
                items.push((format!("label {side}"), Rect::around(at, width, height)));
            }
        }
        items
    }

    fn has_letters(&self) -> bool {
        let sides = self
            .partition
            .side_areas
            .iter()
            .map(|it| it.members.clone());
        needs_letters(&self.layout, &sides.collect::<Vec<_>>())
    }

    /// Pauses a broadcast from each of the `senders`, after a fraction of the way, with labels of `columns` characters.
    fn pause_broadcasts(&mut self, senders: &[NodeId], fraction: f64, columns: usize) {
        let layout = &self.layout;
        let label = layout.member_metrics().text_badge_size(columns);
        for from in senders.iter().filter_map(|id| layout.member(*id)) {
            for to in layout.members.iter().filter(|it| it.id != from.id) {
                let path = message_path(
                    (from.position, layout.outer_radius()),
                    (to.position, layout.outer_radius()),
                    label,
                );
                let at = path.0.lerp(path.1, fraction);
                self.messages
                    .push(StationaryMessage::new(path, at, Some(label)));
                self.message_origins.push([path.0, at]);
            }
        }
        let mut obstacles = [
            &self.partition.foreground_areas(layout, &|_| true)[..],
            &self.cards,
        ]
        .concat();
        obstacles.extend(
            self.items()
                .iter()
                .filter(|it| it.0.starts_with("meter"))
                .map(|it| it.1),
        );
        place_stationary_messages(layout, &self.partition, &obstacles, &mut self.messages);
    }

    fn first_defect(&self) -> Option<String> {
        let mut items = self.items();
        items.extend(
            self.messages
                .iter()
                .enumerate()
                .map(|(i, it)| (format!("message {i}"), it.area())),
        );
        let stage = Rect {
            left: 0.0,
            top: 0.0,
            right: self.layout.width,
            bottom: self.layout.height,
        };
        for (name, area) in &items {
            if !stage.contains_rect(area) {
                return Some(format!("{name} leaves the stage"));
            }
            let mut others = items.iter().filter(|(other, _)| other != name);
            if let Some((other, _)) = others.find(|(_, other)| area.overlap(other) > 0.0) {
                return Some(format!("{other} covers {name}"));
            }
        }
        let sides = &self.partition.side_areas;
        if sides.len() == 1 {
            return self
                .meter(0, 1)
                .is_none()
                .then(|| "the only meter is omitted".to_owned());
        }
        for member in &self.layout.members {
            if sides.iter().any(|side| {
                contains_point(&side.polygons, member.position) != side.members.contains(&member.id)
            }) {
                return Some(format!("member {} is on another side", member.id));
            }
        }
        for (i, (message, origins)) in self.messages.iter().zip(&self.message_origins).enumerate() {
            let has_entered = |polygons| {
                contains_point(polygons, message.at)
                    && !origins.iter().any(|it| contains_point(polygons, *it))
            };
            if sides.iter().any(|side| has_entered(&side.polygons)) {
                return Some(format!("message {i} was moved to another side"));
            }
        }
        let parts: usize = sides.iter().map(|side| side.polygons.len()).sum();
        if self.has_letters() != (parts > 2) {
            return Some(format!("the letters don't suit {parts} parts"));
        }
        let stray = sides.iter().position(|side| {
            side.quorum_meter_centre
                .is_some_and(|at| !contains_point(&side.polygons, at))
        });
        stray.map(|side| format!("meter {side} is on another side"))
    }
}

#[test]
fn nothing_overlaps_or_leaves_the_stage_in_random_states() {
    let runs = std::env::var("QUORUM_GEOMETRY_RUNS").map_or(200, |runs| runs.parse().unwrap());
    let check = |seed| {
        let state = State::random(seed);
        let mut stage = state.lay_out();
        stage.pause_broadcasts(
            &state.endpoints[..1 + seed as usize % 2],
            (seed % 11) as f64 / 10.0,
            [1, 3, 9][seed as usize % 3],
        );
        let defect = stage.first_defect()?;
        Some(format!("seed {seed}: {defect} in {state:?}"))
    };
    let defects: Vec<String> = (0..runs).filter_map(check).collect();
    assert!(
        defects.is_empty(),
        "{} of {runs} states failed:\n{}",
        defects.len(),
        defects.join("\n")
    );
}

#[test]
fn unpartitioned_cluster_has_a_free_meter_at_real_sizes() {
    for size in REAL_SIZES {
        for count in 1..=9 {
            let state = State::with_adjacent_sides(size, count, 0, 0);
            assert_eq!(state.lay_out().first_defect(), None, "{state:?}");
        }
    }
}

#[test]
fn two_adjacent_sides_both_have_a_meter_on_a_laptop_and_a_phone() {
    for size in [LAPTOP, PHONE] {
        for (count, cut_off) in [(5, 1), (5, 2), (6, 1), (6, 2), (6, 3)] {
            for start in 0..count as usize {
                let state = State::with_adjacent_sides(size, count, start, cut_off);
                let stage = state.lay_out();
                assert_eq!(stage.first_defect(), None, "{state:?}");
                assert!(
                    stage.meter(0, 1).and(stage.meter(1, 1)).is_some(),
                    "{state:?}"
                );
            }
        }
    }
}

#[test]
fn five_members_stay_large_at_real_sizes() {
    let radius = |size| {
        State::with_adjacent_sides(size, 5, 0, 0)
            .lay_out()
            .layout
            .radius
    };
    assert_eq!(REAL_SIZES.map(radius), [41.0, 50.0, 26.0, 25.0, 32.0, 16.0]);
}

#[test]
fn paused_write_keeps_its_labels_unless_they_crowd() {
    let labels = |size, count, columns, tenths| {
        let mut stage = State::with_adjacent_sides(size, count, 0, 0).lay_out();
        stage.pause_broadcasts(&[NodeId(3)], f64::from(tenths) / 10.0, columns);
        assert_eq!(stage.first_defect(), None);
        stage.messages.iter().filter_map(|it| it.label_size).count()
    };
    for tenths in 0..=10 {
        assert_eq!(labels(LAPTOP, 5, 3, tenths), 4, "{tenths}");
        assert!(labels(PHONE, 5, 3, tenths) >= 3, "{tenths}");
        assert!(labels(PHONE, 9, 9, tenths) < 8, "{tenths}");
    }
}

#[test]
fn members_keep_their_roles_in_a_text_column() {
    for (members, width) in (1..=9).flat_map(|it| {
        (560..=760)
            .step_by(8)
            .map(move |width| (it, f64::from(width)))
    }) {
        // The preferred sizes in styles/playground/docked.css.
        let height = (members as f64 * 44.0 + 116.0).clamp(262.0, 420.0);
        let size = (
            if members > 6 {
                width
            } else {
                width - (width * 0.39).max(228.0)
            },
            height,
        );
        let ids: Vec<NodeId> = (1..=members).map(NodeId).collect();
        let layout = layout_members_with_roles(&ids, size, &[]);
        assert!(layout.fits_key_name(), "{members} members at {size:?}");
    }
}

#[test]
fn low_ring_leaves_room_for_the_meter_beside_it() {
    let ids: Vec<NodeId> = (1..=5).map(NodeId).collect();
    for height in (140..=200).step_by(5) {
        let layout = layout_members_with_roles(&ids, (390.0, f64::from(height)), &[]);
        let meter = layout_partition(&layout, &[], &[]).side_areas[0].quorum_meter_centre;
        assert!(meter.is_some() && layout.fits_values(), "{height}");
    }
}

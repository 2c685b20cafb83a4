//! The quorum table: the quorum and the fault tolerance of each cluster size.

use super::figure::{Align, Label};
use super::stage::geometry::Rect;
use crate::text::text_layout::StyledText;
use quorum_raft::quorum::majority;
use quorum_words::tr;

/// The largest size that always has a row.
const LISTED_SIZES: usize = 7;
const MAX_WIDTH: f64 = 400.0;
const MIN_WIDTH: f64 = 280.0;
const ROWS_TOP: f64 = 56.0;
const MIN_ROW_HEIGHT: f64 = 22.0;
const MAX_ROW_HEIGHT: f64 = 32.0;
const NOTE_HEIGHT: f64 = 50.0;
/// The widths of the columns: members, quorum and fault tolerance. The dots take the rest.
const COLUMN_WIDTHS: [f64; 3] = [62.0, 54.0, 68.0];

/// The quorum arithmetic of one cluster size.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct QuorumSize {
    /// The number of voters.
    pub members: usize,
    pub quorum: usize,
    /// The number of voters that can fail without the cluster losing quorum.
    pub fault_tolerance: usize,
}

impl QuorumSize {
    pub fn of(members: usize) -> QuorumSize {
        let quorum = majority(members);
        QuorumSize {
            members,
            quorum,
            fault_tolerance: members.saturating_sub(quorum),
        }
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct QuorumRow {
    pub size: QuorumSize,
    pub is_current: bool,
    pub rect: Rect,
    /// The three numbers.
    pub cells: [Label; 3],
    /// One dot per member. Those of the quorum come first.
    pub dots: Vec<Rect>,
    /// The line after the quorum's dots.
    pub threshold: Rect,
    /// The row as a sentence, for a screen reader.
    pub description: String,
}

/// The laid-out table. It is drawn at `scale` times its size.
#[derive(Clone, PartialEq, Debug)]
pub struct QuorumTable {
    pub size: (f64, f64),
    pub scale: f64,
    pub formula: Label,
    pub headings: [Label; 3],
    pub rows: Vec<QuorumRow>,
    pub note: Label,
}

impl QuorumTable {
    /// Lays out the table within `room`, with the row for `voters` marked. `starts_clusters` says whether rows are buttons.
    pub fn new(voters: usize, room: (f64, f64), starts_clusters: bool) -> QuorumTable {
        let sizes = (1..=LISTED_SIZES).chain((voters > LISTED_SIZES).then_some(voters));
        let count = sizes.clone().count() as f64;
        let height_with = |row_height: f64| ROWS_TOP + count * row_height + NOTE_HEIGHT;
        let scale_to =
            |width: f64, row_height: f64| (room.0 / width).min(room.1 / height_with(row_height));
        let scale = scale_to(MIN_WIDTH, MIN_ROW_HEIGHT)
            .clamp(0.1, 1.0)
            .max(scale_to(MAX_WIDTH, MAX_ROW_HEIGHT));
        let width = (room.0 / scale).clamp(MIN_WIDTH, MAX_WIDTH);
        let row_height =
            ((room.1 / scale - height_with(0.0)) / count).clamp(MIN_ROW_HEIGHT, MAX_ROW_HEIGHT);
        let rows = sizes.zip(0..).map(|(members, index)| {
            let rect = Rect::sized(
                0.0,
                ROWS_TOP + f64::from(index) * row_height,
                width,
                row_height,
            );
            QuorumRow::new(QuorumSize::of(members), members == voters, rect)
        });
        let headings = [
            tr!("quorum.members"),
            tr!("quorum.quorum"),
            tr!("playground.tolerance"),
        ];
        let heading_areas = columns(Rect::between(0.0, 24.0, width, ROWS_TOP - 2.0));
        let height = height_with(row_height);
        let mut note = tr!("quorum.note").to_owned();
        if starts_clusters {
            note = note + " " + tr!("quorum.start");
        }
        let note_area = Rect::between(0.0, height - NOTE_HEIGHT + 4.0, width, height);
        QuorumTable {
            size: (width, height),
            scale,
            formula: Label::plain(
                tr!("quorum.formula"),
                Rect::sized(0.0, 0.0, width, 22.0),
                15.0,
                Align::Start,
            ),
            headings: [0, 1, 2].map(|it| {
                Label::new(
                    &StyledText::plain(headings[it]),
                    heading_areas[it],
                    12.0,
                    (Align::Middle, Align::End),
                )
            }),
            rows: rows.collect(),
            note: Label::plain(&note, note_area, 12.0, Align::Start),
        }
    }
}

impl QuorumRow {
    fn new(size: QuorumSize, is_current: bool, rect: Rect) -> QuorumRow {
        const THRESHOLD_WIDTH: f64 = 6.0;
        let (areas, numbers) = (
            columns(rect),
            [size.members, size.quorum, size.fault_tolerance],
        );
        let left = areas[0].right;
        let room = areas[1].left - left - THRESHOLD_WIDTH;
        let pitch = (room / size.members.max(LISTED_SIZES) as f64).min(19.0);
        let (diameter, middle) = (pitch * 0.74, rect.centre().y);
        let dot = |index: usize| {
            let gap = if index < size.quorum {
                0.0
            } else {
                THRESHOLD_WIDTH
            };
            Rect::sized(
                left + index as f64 * pitch + gap,
                middle - diameter / 2.0,
                diameter,
                diameter,
            )
        };
        let threshold = dot(size.quorum).left - (pitch - diameter + THRESHOLD_WIDTH) / 2.0;
        let mut description = tr!(
            "quorum.row",
            members = size.members,
            quorum = size.quorum,
            tolerance = size.fault_tolerance
        );
        if is_current {
            description = description + " " + tr!("quorum.current");
        }
        QuorumRow {
            size,
            is_current,
            rect,
            cells: [0, 1, 2]
                .map(|it| Label::plain(&numbers[it].to_string(), areas[it], 15.0, Align::Middle)),
            dots: (0..size.members).map(dot).collect(),
            threshold: Rect::sized(threshold - 1.0, middle - 8.0, 2.0, 16.0),
            description,
        }
    }
}

/// Returns the areas of the three columns of numbers in `row`.
fn columns(row: Rect) -> [Rect; 3] {
    let [members, quorum, tolerance] = COLUMN_WIDTHS;
    let places = [
        (0.0, members),
        (row.width() - tolerance - quorum, quorum),
        (row.width() - tolerance, tolerance),
    ];
    places.map(|(x, width)| Rect::sized(x, row.top, width, row.height()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rows(voters: usize) -> Vec<(usize, usize, usize, bool)> {
        let rows = QuorumTable::new(voters, (400.0, 400.0), false).rows;
        let numbers = |it: &QuorumRow| {
            (
                it.size.members,
                it.size.quorum,
                it.size.fault_tolerance,
                it.is_current,
            )
        };
        rows.iter().map(numbers).collect()
    }

    #[test]
    fn table_lists_one_to_seven_members_and_marks_the_current_size() {
        let expected = [
            (1, 1, 0),
            (2, 2, 0),
            (3, 2, 1),
            (4, 3, 1),
            (5, 3, 2),
            (6, 4, 2),
            (7, 4, 3),
        ];
        assert_eq!(
            rows(4),
            expected.map(|(members, quorum, tolerance)| (members, quorum, tolerance, members == 4))
        );
    }

    #[test]
    fn larger_cluster_adds_its_own_row() {
        assert_eq!(rows(7).len(), 7);
        assert_eq!(rows(9)[6..], [(7, 4, 3, false), (9, 5, 4, true)]);
    }

    #[test]
    fn table_fits_its_room_and_the_threshold_follows_the_quorum() {
        for (voters, room) in [
            (3, (200.0, 150.0)),
            (25, (366.0, 270.0)),
            (9, (1_400.0, 900.0)),
            (5, (300.0, f64::INFINITY)),
        ] {
            let table = QuorumTable::new(voters, room, true);
            assert!(
                table.size.0 * table.scale <= room.0 + 0.01
                    && table.size.1 * table.scale <= room.1 + 0.01
            );
            for row in table.rows {
                let before = row
                    .dots
                    .iter()
                    .filter(|it| it.right < row.threshold.left)
                    .count();
                let after = row
                    .dots
                    .iter()
                    .filter(|it| it.left > row.threshold.right)
                    .count();
                assert_eq!((before, after), (row.size.quorum, row.size.fault_tolerance));
                assert!(row.dots.last().unwrap().right <= row.cells[1].bounds.left);
            }
        }
    }
}

//! The sizes and positions in the *Logs* view, in pixels. As space runs out, the values go first, then the notes move
//! below the cells or go, and only then do columns collapse and rows scroll.

/// The height of the row of indexes.
pub const HEADER_HEIGHT: f64 = 18.0;
/// The height of the strip that names a side of a partition.
pub const SIDE_LABEL_HEIGHT: f64 = 15.0;
const NOTE_WIDTH: f64 = 262.0;
const NOTE_HEIGHT: f64 = 13.0;
/// The narrowest column whose cells show a value in a row of any height.
const VALUE_COLUMN_WIDTH: f64 = 58.0;
/// The number of columns that take precedence over notes beside them. Figure 7 has as many.
const PREFERRED_COLUMNS: f64 = 12.0;

pub(super) struct Content {
    pub rows: usize,
    pub side_labels: usize,
    pub last_index: u64,
    pub last_term: u64,
    pub has_short_names: bool,
    pub is_beside_ring: bool,
    pub keeps_values: bool,
}

/// The place of a row's note, relative to its cells.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NotePlace {
    Beside,
    Below,
    /// There is room only for the marks on the cells.
    Hidden,
}

/// The geometry that all rows share. Vertical positions are relative to the top of a row.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Layout {
    pub width: f64,
    pub row_height: f64,
    /// Whether a row has room for its member's role, and not only for the name and the term.
    pub shows_roles: bool,
    /// The centre of the lane, left of the cells, in which messages without entries travel.
    pub lane_x: f64,
    pub cells_left: f64,
    pub column_width: f64,
    pub max_columns: u32,
    pub cell_top: f64,
    pub cell_width: f64,
    pub cell_height: f64,
    /// The height below the cells that nextIndex and matchIndex take.
    pub progress_markers_height: f64,
    pub term_font_size: f64,
    pub shows_values: bool,
    /// Whether a value is below its term, and not beside it.
    pub stacks_values: bool,
    pub note_place: NotePlace,
    pub note_left: f64,
}

impl Layout {
    pub(super) fn new(width: f64, height: f64, content: &Content) -> Layout {
        let free_height = height - HEADER_HEIGHT - content.side_labels as f64 * SIDE_LABEL_HEIGHT;
        let row_height = (free_height / content.rows.max(1) as f64)
            .floor()
            .clamp(24.0, 112.0);
        // A short log leaves room to grow, so that the first writes move nothing.
        let needed_columns = content.last_index.max(4) as f64;
        let preferred_columns = needed_columns.min(PREFERRED_COLUMNS);
        let shows_roles = row_height >= 32.0
            && width >= (176.0 + NOTE_WIDTH + 34.0 * preferred_columns).max(640.0);
        let cells_left = match (shows_roles, content.has_short_names) {
            (true, _) => 176.0,
            (false, true) => 82.0,
            (false, false) => 104.0,
        };
        let beside_notes = (width - cells_left - NOTE_WIDTH) / preferred_columns;
        let note_place = match (beside_notes, row_height >= 43.0) {
            _ if content.is_beside_ring => NotePlace::Hidden,
            (30.0.., _) | (26.0.., false) => NotePlace::Beside,
            (_, true) => NotePlace::Below,
            (_, false) => NotePlace::Hidden,
        };
        let is_beside = note_place == NotePlace::Beside;
        let cells_width = width - cells_left - if is_beside { NOTE_WIDTH } else { 8.0 };
        let digits = |number: u64| f64::from(number.max(1).ilog10() + 1);
        let narrowest = (cells_width / PREFERRED_COLUMNS)
            .floor()
            .clamp(18.0, 30.0)
            .max(if content.keeps_values {
                VALUE_COLUMN_WIDTH
            } else {
                0.0
            })
            .max(7.5 * digits(content.last_index) + 3.0)
            .max(8.0 * digits(content.last_term) + 7.0);
        let max_columns = (cells_width / narrowest).floor().max(3.0);
        let count = needed_columns.min(max_columns);
        let column_width = (cells_width / count).floor().min(124.0).max(narrowest);
        let cell_width = column_width - if column_width < 34.0 { 2.0 } else { 4.0 };

        let above_note = row_height
            - if note_place == NotePlace::Below {
                NOTE_HEIGHT
            } else {
                0.0
            };
        let progress_markers_height = (above_note * 0.21).round().clamp(6.0, 15.0);
        let cell_height = ((above_note - progress_markers_height) * 0.88)
            .round()
            .min(68.0)
            .min(1.3 * cell_width);
        let stacks_values = cell_width >= 50.0 && cell_height >= 34.0;
        let term_height = cell_height - if stacks_values { 12.0 } else { 0.0 };
        let term_width = (cell_width - 4.0) / digits(content.last_term);
        Layout {
            width,
            row_height,
            shows_roles,
            lane_x: cells_left - 11.0,
            cells_left,
            column_width,
            max_columns: max_columns as u32,
            cell_top: ((above_note - progress_markers_height - cell_height) * 0.8).round(),
            cell_width,
            cell_height,
            progress_markers_height,
            term_font_size: (0.8 * term_height)
                .min(0.72 * cell_width)
                .min(1.5 * term_width)
                .floor()
                .clamp(11.0, 24.0),
            shows_values: stacks_values || cell_width >= 54.0,
            stacks_values,
            note_place,
            note_left: cells_left
                + if is_beside {
                    count * column_width + 14.0
                } else {
                    0.0
                },
        }
    }

    /// Returns the left edge of the cells in the column at `position`.
    pub fn column_left(&self, position: usize) -> f64 {
        self.cells_left + position as f64 * self.column_width
    }

    pub fn column_centre(&self, position: usize) -> f64 {
        self.column_left(position) + self.cell_width / 2.0
    }

    pub fn cell_middle(&self) -> f64 {
        self.cell_top + self.cell_height / 2.0
    }
}

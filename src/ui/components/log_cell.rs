//! What the cell of a log entry says.

use crate::cluster::kubernetes::is_lease_key;
use crate::view::{CellState, LogCell};
use crate::words::{Key, key, tr, tr_with};

/// The label of the entry that starts a term, in a frame.
const NO_OP_LABEL: &str = "∅";

pub fn cell_text(cell: &LogCell) -> String {
    let text = match cell.state {
        CellState::Snapshot => tr!("log.snap"),
        CellState::Missing => "",
        // Until it is stored, a crash would take it away.
        CellState::Unsynced => "…",
        _ if cell.label == NO_OP_LABEL => tr!("value.no-op"),
        _ => shorten_label(&cell.label),
    };
    text.to_owned()
}

/// The state as a word for styles and tests.
pub fn cell_state_name(state: CellState) -> &'static str {
    state_name_and_key(state).0
}

/// What fits into a cell: of a long `key=value` the value, which tells the entries of a key apart. "I am alive" is only a
/// dot, so that the other writes of a shop are seen.
fn shorten_label(label: &str) -> &str {
    match label.split_once('=') {
        Some((key, _)) if is_lease_key(key.as_bytes()) => "·",
        Some((_, value)) if label.len() > 8 && !value.is_empty() => value,
        _ => label,
    }
}

/// What a screen reader says of a cell.
pub fn cell_aria_label(index: u64, cell: &LogCell) -> String {
    let key = match cell.state {
        CellState::Missing | CellState::Snapshot => key!("log.cell-none"),
        _ => key!("log.cell"),
    };
    let label = match &cell.label[..] {
        NO_OP_LABEL => tr!("value.no-op"),
        label => label,
    };
    let state = tr(state_name_and_key(cell.state).1);
    tr_with(
        key,
        &[
            ("index", &index),
            ("term", &cell.term),
            ("label", &label),
            ("state", &state),
        ],
    )
}

/// A cell's state as a word for styles and tests, and as one for people.
fn state_name_and_key(state: CellState) -> (&'static str, Key) {
    match state {
        CellState::Committed => ("committed", key!("log.committed")),
        CellState::Stored => ("stored", key!("log.stored")),
        CellState::Unsynced => ("unsynced", key!("log.unsynced")),
        CellState::Missing => ("missing", key!("log.missing")),
        CellState::Snapshot => ("snapshot", key!("log.snapshot")),
    }
}

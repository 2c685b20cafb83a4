//! The text, state name and ARIA label of a cell (one entry) in the Raft log view.

use quorum_cluster::kubernetes::is_lease_key;
use quorum_view::replication::Abbreviations;
use quorum_view::{CellState, LogCell};
use quorum_words::{Key, key, tr, tr_with};
use yew::prelude::*;

/// The label that a [`LogCell`] has for the no-op entry that starts a term.
const RAW_NO_OP_LABEL: &str = "∅";

pub(crate) fn cell_text(cell: &LogCell, abbreviations: &Abbreviations) -> String {
    let text = match cell.state {
        CellState::Snapshot => tr!("log.snap"),
        CellState::Missing => "",
        _ if cell.label == RAW_NO_OP_LABEL => tr!("value.no-op"),
        // A Kubernetes Lease renewal is a dot, so that other writes stand out.
        _ if cell
            .label
            .split_once('=')
            .is_some_and(|it| is_lease_key(it.0.as_bytes())) =>
        {
            "·"
        }
        _ => abbreviations.get(&cell.label),
    };
    text.to_owned()
}

/// Renders the inside of a log cell: the entry's term, and `text` unless it is empty.
pub(crate) fn view_cell_content(cell: &LogCell, text: String) -> Html {
    html! {
        <>
            if cell.term.0 > 0 { <b class="cell-term">{cell.term.0}</b> }
            if !text.is_empty() { {" "}<span class="cell-value">{text}</span> }
        </>
    }
}

/// Returns the `data-state` attribute of a log cell, for CSS and tests.
pub(crate) fn cell_state_attribute(state: CellState) -> &'static str {
    state_attribute_and_label(state).0
}

/// Returns a cell's whole label.
pub(crate) fn entry_label(cell: &LogCell) -> &str {
    match &cell.label[..] {
        RAW_NO_OP_LABEL => tr!("value.no-op"),
        label => label,
    }
}

pub(crate) fn cell_aria_label(index: u64, cell: &LogCell) -> String {
    let key = match cell.state {
        CellState::Missing | CellState::Snapshot => key!("log.cell-none"),
        _ => key!("log.cell"),
    };
    let label = entry_label(cell);
    let state = tr(state_attribute_and_label(cell.state).1);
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

/// Returns the `data-state` attribute of a log cell and the translation key of the state's displayed name.
fn state_attribute_and_label(state: CellState) -> (&'static str, Key) {
    match state {
        CellState::Committed => ("committed", key!("log.committed")),
        CellState::Persisted => ("stored", key!("log.stored")),
        CellState::Unsynced => ("unsynced", key!("log.unsynced")),
        CellState::Missing => ("missing", key!("log.missing")),
        CellState::Snapshot => ("snapshot", key!("log.snapshot")),
    }
}

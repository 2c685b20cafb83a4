//! A cell of the *Logs* view.

use super::{view_lines, view_rect, view_text};
use crate::ui::components::{cell_aria_label, cell_state_attribute, cell_text, term_style};
use quorum_view::logs_view::{Cell, Layout, LogsView};
use quorum_view::replication::{Abbreviations, truncate};
use quorum_view::{CellState, LogCell};
use quorum_words::tr;
use yew::prelude::*;

/// The width of a character of a value.
const CHAR_WIDTH: f64 = 6.7;

pub(crate) fn view_cell(
    cell: &Cell,
    position: usize,
    layout: &Layout,
    abbreviations: &Abbreviations,
    is_highlighted: bool,
) -> Html {
    let (column, entry) = (cell.column, &cell.entry);
    let (left, top, centre, middle) = (
        layout.column_left(position),
        layout.cell_top,
        layout.column_centre(position),
        layout.cell_middle(),
    );
    let (width, height) = (layout.cell_width, layout.cell_height);
    let corner = width.min(height) / if cell.is_configuration { 2.0 } else { 7.0 };
    let frame = view_rect(
        "",
        (left + 1.0, top + 1.0),
        (width - 2.0, height - 2.0),
        corner,
    );
    let view_term = |y: f64, text: String| {
        view_text("cell-term", (centre, y), Some(layout.term_font_size), text)
    };
    let (mut class, mut term, mut label) =
        ("cell", entry.term, cell_aria_label(column.first, entry));
    let content = if column.is_collapsed {
        (class, label) = (
            "collapsed",
            tr!("log.collapsed", first = column.first, last = column.last),
        );
        html! { if entry.state != CellState::Missing { {view_term(middle, "…".to_owned())} } }
    } else if let Some(deleted) = cell.deleted_term {
        (class, term, label) = (
            "cell deleted",
            deleted,
            tr!("logs.deleted", index = column.first, term = deleted),
        );
        html! { <>{view_lines("strike", &[&[(left + 1.0, top + height - 1.0), (left + width - 1.0, top + 1.0)]])}{view_term(middle, deleted.to_string())}</> }
    } else if term.0 == 0 {
        Html::default()
    } else if layout.stacks_values {
        let value = fitted_value(entry, abbreviations, width - 6.0);
        html! { <>{view_term(middle - 6.0, term.to_string())}{view_text("cell-value", (centre, middle + 0.4 * layout.term_font_size + 2.0), None, value)}</> }
    } else if layout.shows_values {
        let term_width = term_width(term.0, layout);
        let value = fitted_value(entry, abbreviations, width - term_width - 3.0);
        html! {
            <>
                {view_text("cell-term", (left + term_width / 2.0 + 1.0, middle), Some(layout.term_font_size), term.to_string())}
                {view_text("cell-value", (centre + term_width / 2.0 - 1.0, middle), None, value)}
            </>
        }
    } else {
        view_term(middle, term.to_string())
    };
    html! {
        <g class={classes!(class, is_highlighted.then_some("asked"), cell.is_configuration.then_some("configuration"))} role="gridcell" tabindex="-1" style={term_style(term)}
            data-index={column.last.to_string()} data-state={cell_state_attribute(entry.state)} data-term={term.to_string()}>
            <title>{label}</title>{frame}{content}
        </g>
    }
}

/// Returns the width of a term that stands beside its entry's value.
fn term_width(term: u64, layout: &Layout) -> f64 {
    0.65 * layout.term_font_size * term.to_string().len() as f64 + 8.0
}

/// Shortens the labels of all entries in view to the width of a cell.
pub(crate) fn abbreviate_labels(logs: &LogsView) -> Abbreviations {
    let layout = &logs.layout;
    let cells = logs
        .rows
        .iter()
        .flat_map(|row| &row.cells)
        .filter(|it| layout.shows_values && !it.column.is_collapsed);
    let last_term = cells.clone().map(|it| it.entry.term.0).fold(0, u64::max);
    let taken = if layout.stacks_values {
        6.0
    } else {
        term_width(last_term, layout) + 3.0
    };
    Abbreviations::of_entries(
        &mut cells.map(|it| &it.entry.label[..]),
        ((layout.cell_width - taken) / CHAR_WIDTH) as usize,
    )
}

fn fitted_value(entry: &LogCell, abbreviations: &Abbreviations, width: f64) -> String {
    let mut entry = entry.clone();
    if entry.state == CellState::Unsynced {
        entry.state = CellState::Persisted;
    }
    truncate(
        &cell_text(&entry, abbreviations),
        (width / CHAR_WIDTH) as usize,
    )
}

/// Renders one bar behind the cells that a snapshot has replaced.
pub(crate) fn view_snapshot(cells: &[Cell], layout: &Layout) -> Html {
    let covered = || {
        cells
            .iter()
            .take_while(|it| it.entry.state == CellState::Snapshot)
    };
    let Some(last) = covered().count().checked_sub(1) else {
        return Html::default();
    };
    let is_blank = |cell: &Cell| !cell.column.is_collapsed && cell.entry.term.0 == 0;
    let start = covered().position(is_blank).unwrap_or(0);
    let blank_width =
        covered().skip(start).take_while(|it| is_blank(it)).count() as f64 * layout.column_width;
    let width = last as f64 * layout.column_width + layout.cell_width;
    html! {
        <>
            {view_rect("snapshot", (layout.cells_left + 1.0, layout.cell_top + 1.0), (width - 2.0, layout.cell_height - 2.0), 2.0)}
            if blank_width >= 52.0 && !(layout.shows_values && cells[last].entry.term.0 > 0) {
                {view_text("snapshot-label", (layout.column_left(start) + blank_width / 2.0, layout.cell_middle()), None, tr!("log.snap").to_owned())}
            }
        </>
    }
}

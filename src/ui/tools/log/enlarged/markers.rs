//! The marks on a row of the *Logs* view: nextIndex, matchIndex, compared entries, and the entries that replace deleted
//! ones. Each differs in shape, so that none depends on colour.

use super::messages::view_small_entry;
use super::{view_lines, view_rect};
use quorum_raft::Index;
use quorum_view::logs_view::{Layout, Row};
use yew::prelude::*;

pub(crate) fn view_markers(row: &Row, layout: &Layout) -> Html {
    let compared = row.compared_entries.iter().filter_map(|(index, is_ok)| {
        Some(view_comparison(
            position(row, *index)?,
            *index,
            *is_ok,
            layout,
        ))
    });
    let cells = row.cells.iter().enumerate();
    let replacing = cells.filter(|(_, it)| it.deleted_term.is_some() && it.entry.term.0 > 0);
    html! {
        <>
            {view_progress(row, layout)}
            {for replacing.map(|(cell_index, cell)| view_small_entry(cell_index, cell.entry.term, layout))}
            {for compared}
        </>
    }
}

fn position(row: &Row, index: Index) -> Option<usize> {
    row.cells.iter().position(|it| it.column.contains(index.0))
}

fn view_progress(row: &Row, layout: &Layout) -> Option<Html> {
    let (matched, next) = row.progress?;
    let (top, height) = (
        layout.cell_top + layout.cell_height + 1.0,
        layout.progress_markers_height - 2.0,
    );
    let x = layout.column_centre(position(row, next)?);
    let triangle = |class, x: f64| {
        let half = (0.6 * height).max(4.0);
        view_lines(
            class,
            &[&[
                (x, top),
                (x + half, top + height),
                (x - half, top + height),
                (x, top),
            ]],
        )
    };
    let bar = position(row, matched).map(|cell_index| {
        let part = if row.cells[cell_index].column.last == matched.0 {
            1.0
        } else {
            0.5
        };
        let width = cell_index as f64 * layout.column_width + part * layout.cell_width;
        view_rect(
            "match-index",
            (layout.cells_left, top + 0.25 * height),
            (width, (0.3 * height).clamp(2.0, 3.0)),
            0.0,
        )
    });
    let previous_next_marker = row.previous_next_index.and_then(|index| position(row, index)).map(|cell_index| {
        let (from, to, y) = (layout.column_centre(cell_index), x + height, top + 0.6 * height);
        html! { <>{view_lines("retreat", &[&[(from, y), (to, y)], &[(to + 5.0, y - 3.0), (to, y), (to + 5.0, y + 3.0)]])}{triangle("previous-next", from)}</> }
    });
    Some(
        html! { <g data-match={matched.to_string()} data-next={next.to_string()}>{bar}{previous_next_marker}{triangle("next-index", x)}</g> },
    )
}

/// Renders a frame around a cell, with a tick or a cross at its corner.
fn view_comparison(position: usize, index: Index, is_ok: bool, layout: &Layout) -> Html {
    let (x, y) = (layout.column_left(position), layout.cell_top);
    let radius = (0.2 * layout.cell_height).clamp(5.5, 8.0);
    let arm = 0.42 * radius;
    let symbol = if is_ok {
        view_lines(
            "",
            &[&[
                (x - 1.2 * arm, y),
                (x - 0.3 * arm, y + arm),
                (x + 1.2 * arm, y - arm),
            ]],
        )
    } else {
        view_lines(
            "",
            &[
                &[(x - arm, y - arm), (x + arm, y + arm)],
                &[(x - arm, y + arm), (x + arm, y - arm)],
            ],
        )
    };
    html! {
        <g class="compared" data-compared={index.to_string()} data-ok={is_ok.to_string()}>
            {view_rect("outline", (x - 2.0, y - 2.0), (layout.cell_width + 4.0, layout.cell_height + 4.0), radius)}
            {view_rect("verdict", (x - radius, y - radius), (2.0 * radius, 2.0 * radius), radius)}
            {symbol}
        </g>
    }
}

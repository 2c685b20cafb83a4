//! Renders the quorum table.

use super::shapes::{view_centred, view_label, view_rect, view_svg};
use crate::ui::player::Player;
use quorum_view::quorum_table::{QuorumRow, QuorumTable};
use quorum_words::tr;
use yew::prelude::*;

const MARGIN: f64 = 8.0;
/// The size for which the table with buttons is laid out. CSS scales it to its place.
const BUTTONS_SIZE: (f64, f64) = (340.0, 316.0);

/// Renders the table in the middle of an area of `size`.
pub(crate) fn view_quorum_still(player: &Player, size: (f64, f64)) -> Html {
    view_centred(
        size,
        view(player, (size.0 - 2.0 * MARGIN, size.1 - 2.0 * MARGIN), None),
    )
}

/// Renders the table with rows that pass their number of members to `on_select`.
pub(crate) fn view_quorum_buttons(player: &Player, on_select: &Callback<usize>) -> Html {
    view(player, BUTTONS_SIZE, Some(on_select))
}

fn view(player: &Player, room: (f64, f64), on_select: Option<&Callback<usize>>) -> Html {
    let table = QuorumTable::new(player.frame().health.voters, room, on_select.is_some());
    let content = html! {
        <>
            <g role="img" aria-label={tr!("quorum.formula")}>{view_label("figure-title", &table.formula)}</g>
            {for table.headings.iter().map(|it| view_label("figure-note", it))}
            {for table.rows.iter().map(|it| view_row(it, on_select))}
            <g role="img" aria-label={tr!("quorum.note")}>{view_label("figure-note", &table.note)}</g>
        </>
    };
    view_svg("quorum-table", table.size, table.scale, content)
}

fn view_row(row: &QuorumRow, on_select: Option<&Callback<usize>>) -> Html {
    let members = row.size.members;
    let onkeydown = on_select.cloned().map(|callback| {
        Callback::from(move |event: KeyboardEvent| {
            if matches!(&event.key()[..], "Enter" | " ") {
                event.prevent_default();
                callback.emit(members);
            }
        })
    });
    let dots = row.dots.iter().enumerate().map(|(index, dot)| {
        view_rect(
            if index < row.size.quorum {
                "dot needed"
            } else {
                "dot"
            },
            *dot,
            dot.width() / 2.0,
        )
    });
    html! {
        <g class="quorum-row" data-current={row.is_current.then_some("")}>
            <g role={if on_select.is_some() { "button" } else { "img" }} tabindex={on_select.map(|_| "0")} aria-label={row.description.clone()}
                aria-current={row.is_current.then_some("true")} onclick={on_select.map(|it| it.reform(move |_| members))} {onkeydown}>
                {view_rect("row-ground", row.rect, 4.0)}
                {for dots}
                {view_rect("threshold", row.threshold, 0.0)}
            </g>
            {for row.cells.iter().map(|it| view_label("number", it))}
        </g>
    }
}

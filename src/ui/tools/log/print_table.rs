//! The members' Raft logs as a static table for printing.

use crate::ui::components::{cell_state_attribute, cell_text, term_style};
use crate::ui::player::Player;
use crate::words::tr;
use yew::prelude::*;

/// Renders the members' logs as a printable table of at most `max_entries` log indexes. The table shows the latest
/// entries, unless it must start earlier to include the first highlighted entry.
pub fn view_print_table(player: &Player, max_entries: u64) -> Html {
    let frame = &player.frame;
    let (first, last) = (frame.log_range.0.0, frame.log_range.1.0);
    if last < first.max(1) {
        return Html::default();
    }
    let highlighted = player.highlights.log_indexes();
    let highlighted = highlighted.into_iter().map(|index| index.0).min();
    let from = (last + 1)
        .saturating_sub(max_entries)
        .min(highlighted.unwrap_or(last))
        .max(first);
    let indexes = from..=last.min(from + max_entries - 1);
    let rows = frame.log_rows.iter().zip(frame.members.iter()).map(|(row, member)| {
        let cells = indexes.clone().filter_map(|index| row.cells.get((index - first) as usize));
        let cells = cells.map(|cell| {
            html! { <td><span class="cell" style={term_style(cell.term)} data-state={cell_state_attribute(cell.state)}>{cell_text(cell)}</span></td> }
        });
        html! { <tr><th scope="row">{member.name.clone()}</th>{for cells}</tr> }
    });
    html! {
        <table class="log-table">
            <thead><tr><th scope="col">{tr!("play.sheet-log")}</th>{for indexes.clone().map(|index| html! { <th scope="col">{index}</th> })}</tr></thead>
            <tbody>{for rows}</tbody>
        </table>
    }
}

//! The logs on paper, where nothing scrolls: the last entries, or those from the first one that a lesson speaks of.

use crate::ui::elements::{cell_state, cell_text, term_style};
use crate::ui::run::Run;
use crate::words::tr;
use yew::prelude::*;

/// `most`: how many entries have room.
pub fn table(run: &Run, most: u64) -> Html {
    let frame = &run.frame;
    let (first, last) = (frame.columns.0.0, frame.columns.1.0);
    if last < first.max(1) {
        return Html::default();
    }
    let spoken = run
        .highlights
        .entries()
        .into_iter()
        .map(|index| index.0)
        .min();
    let from = (last + 1)
        .saturating_sub(most)
        .min(spoken.unwrap_or(last))
        .max(first);
    let indexes = from..=last.min(from + most - 1);
    let rows = frame.rows.iter().zip(frame.members.iter()).map(|(row, member)| {
        let cells = indexes.clone().filter_map(|index| row.cells.get((index - first) as usize));
        let cells = cells.map(|cell| {
            html! { <td><span class="cell" style={term_style(cell.term)} data-state={cell_state(cell.state)}>{cell_text(cell)}</span></td> }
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

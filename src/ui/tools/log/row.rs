//! One member's row of the log matrix.

use crate::raft::{Index, Term};
use crate::ui::elements::{cell_label, cell_state, cell_text, role_name, term_style};
use crate::ui::pace::{Memo, Shared};
use crate::view::{CellState, LogCell, LogRow, RoleView};
use crate::words::tr;
use yew::prelude::*;

/// The style of a row with `count` columns of this width, of which those before `from` are not rendered.
pub fn offset(from: usize, count: usize, column: u32) -> String {
    let (left, width) = (from * column as usize, count * column as usize);
    format!("padding-left:{left}px;width:{width}px")
}

/// One member's log, with its name before it.
#[derive(PartialEq)]
pub struct Row {
    pub row: Shared<LogRow>,
    pub name: String,
    pub term: Term,
    pub role: RoleView,
    /// The index of the first column.
    pub first: u64,
    /// The columns that exist as elements, from the first one on.
    pub columns: (usize, usize),
    /// The width of a column.
    pub column: u32,
    pub selected: bool,
    /// The entry that is asked about.
    pub asked: Option<Index>,
    /// The entries that a lesson speaks of, by index and term. Without a term, all with this index.
    pub spoken: Vec<(Index, Option<Term>)>,
    /// Whether the labels of the cells are values, which are shown as they are.
    pub has_values: bool,
    /// The cells whose entries were just overwritten.
    pub overwritten: Vec<Index>,
}

impl Memo for Row {
    fn view(&self) -> Html {
        let cells = &self.row.cells;
        let (from, to) = (self.columns.0, self.columns.1.min(cells.len()));
        let shown = (from..to).map(|i| self.cell(self.first + i as u64, &cells[i]));
        let crashed = (self.role == RoleView::Crashed).then_some("crashed");
        html! {
            <div class={classes!("logrow", crashed, self.selected.then_some("selected"))} role="row" data-role={role_name(self.role)} data-member={self.row.member.to_string()}>
                <span class="rowname" role="rowheader">
                    <b>{self.name.clone()}</b>{" "}
                    <span class="term" style={term_style(self.term)}>{format!("T{}", self.term)}</span>
                </span>
                <div class="cells" style={offset(from.min(cells.len()), cells.len(), self.column)}>{for shown}</div>
            </div>
        }
    }
}

impl Row {
    fn cell(&self, index: u64, cell: &LogCell) -> Html {
        // A lesson speaks of an entry where it is stored.
        let has_it = !matches!(cell.state, CellState::Missing | CellState::Unsynced);
        let mut spoken = self.spoken.iter();
        let is_spoken = has_it
            && spoken.any(|(at, term)| at.0 == index && term.is_none_or(|term| term == cell.term));
        let asked = (is_spoken || self.asked == Some(Index(index))).then_some("asked");
        let is_overwritten = self.overwritten.contains(&Index(index));
        let label = match is_overwritten {
            true => tr!("value.overwritten", index = index, label = cell.label),
            false => cell_label(index, cell),
        };
        let has_value = self.has_values && cell.state != CellState::Snapshot;
        let text = if has_value {
            cell.label.clone()
        } else {
            cell_text(cell)
        };
        let is_no_op = text == tr!("value.no-op");
        let class = classes!(
            "cell",
            asked,
            is_overwritten.then_some("overwritten"),
            is_no_op.then_some("no-op")
        );
        html! {
            <span {class} role="gridcell" key={index} style={term_style(cell.term)}
                tabindex="-1" data-index={index.to_string()} data-state={cell_state(cell.state)}
                data-term={cell.term.to_string()} aria-label={label}>{text}</span>
        }
    }
}

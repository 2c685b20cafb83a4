//! One member's row of the log matrix.

use super::matrix_columns::MatrixColumns;
use crate::ui::components::{
    cell_aria_label, cell_state_attribute, cell_text, entry_label, role_attribute, term_style,
    view_cell_content,
};
use crate::ui::scheduler::{Memo, Shared};
use quorum_raft::{Index, Term};
use quorum_view::log_columns::Column;
use quorum_view::replication::Abbreviations;
use quorum_view::{CellState, LogCell, LogRow, RoleView};
use quorum_words::tr;
use std::rc::Rc;
use yew::prelude::*;

/// The length above which a value gets a smaller font, so that an entry such as `age=ann` fits into its cell.
const MAX_SHORT_VALUE_BYTES: usize = 4;

#[derive(PartialEq)]
pub(crate) struct LogRowProps {
    pub row: Shared<LogRow>,
    pub name: String,
    pub term: Term,
    pub role: RoleView,
    /// The log index of the first of `row`'s cells.
    pub first_index: u64,
    pub columns: MatrixColumns,
    pub abbreviations: Rc<Abbreviations>,
    pub is_selected: bool,
    /// The index of the log entry whose *Why?* explanation is open.
    pub explained_index: Option<Index>,
    /// The log entries that the lesson highlights, by index and term. A term of `None` matches any term.
    pub highlighted_entries: Vec<(Index, Option<Term>)>,
    /// The indexes of the entries that were just overwritten.
    pub overwritten_indexes: Vec<Index>,
}

impl Memo for LogRowProps {
    fn view(&self) -> Html {
        let cells = &self.row.cells;
        let shown = self.columns.rendered.iter().map(|column| {
            let cell = &cells[(column.first - self.first_index) as usize];
            if column.is_collapsed {
                view_collapsed(column, cell)
            } else {
                self.view_cell(column.first, cell)
            }
        });
        let crashed = (self.role == RoleView::Crashed).then_some("crashed");
        html! {
            <div class={classes!("logrow", crashed, self.is_selected.then_some("selected"))} role="row" data-role={role_attribute(self.role)} data-member={self.row.member.to_string()}>
                <span class="rowname" role="rowheader">
                    <b>{self.name.clone()}</b>{" "}
                    <span class="term" style={term_style(self.term)}>{format!("T{}", self.term)}</span>
                </span>
                <div class="cells" style={self.columns.style.clone()}>{for shown}</div>
            </div>
        }
    }
}

impl LogRowProps {
    fn view_cell(&self, index: u64, cell: &LogCell) -> Html {
        // Highlight an entry only on the members that have persisted it.
        let is_persisted = !matches!(cell.state, CellState::Missing | CellState::Unsynced);
        let is_match = |(at, term): &(Index, Option<Term>)| {
            at.0 == index && term.is_none_or(|term| term == cell.term)
        };
        let is_highlighted = is_persisted && self.highlighted_entries.iter().any(is_match);
        let emphasis =
            (is_highlighted || self.explained_index == Some(Index(index))).then_some("asked");
        let is_overwritten = self.overwritten_indexes.contains(&Index(index));
        let text = if self.columns.has_values {
            cell_text(cell, &self.abbreviations)
        } else {
            String::new()
        };
        let label = if is_overwritten {
            tr!(
                "log.cell-overwritten",
                index = index,
                term = cell.term,
                label = entry_label(cell)
            )
        } else if text != cell.label && text == self.abbreviations.get(&cell.label) {
            // An accessible name has to contain the visible text, which is abbreviated.
            cell_aria_label(
                index,
                &LogCell {
                    label: format!("{text} ({})", cell.label),
                    ..*cell
                },
            )
        } else {
            cell_aria_label(index, cell)
        };
        let is_no_op = text == tr!("value.no-op");
        let class = classes!(
            "cell",
            emphasis,
            is_overwritten.then_some("overwritten"),
            is_no_op.then_some("no-op"),
            (text.len() > MAX_SHORT_VALUE_BYTES).then_some("long")
        );
        html! {
            <span {class} role="gridcell" key={index} style={term_style(cell.term)}
                tabindex="-1" data-index={index.to_string()} data-state={cell_state_attribute(cell.state)}
                data-term={cell.term.to_string()} aria-label={label}>{view_cell_content(cell, text)}</span>
        }
    }
}

fn view_collapsed(column: &Column, first: &LogCell) -> Html {
    let label = tr!("log.collapsed", first = column.first, last = column.last);
    html! {
        <span class="collapsed" role="gridcell" key={column.first} tabindex="-1" data-index={column.last.to_string()} title={label.clone()} aria-label={label}>
            if first.state != CellState::Missing { {"…"} }
        </span>
    }
}

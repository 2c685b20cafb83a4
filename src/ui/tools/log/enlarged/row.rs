//! One member's row in the *Logs* view: its power button, name, cells and note.

use super::cell::{view_cell, view_snapshot};
use super::markers::view_markers;
use super::{view_lines, view_rect, view_text};
use crate::ui::components::{
    election_timer_arc, leader_crown, member_shape, on_activation_key, on_click, role_attribute,
    term_style,
};
use crate::ui::player::{Navigation, PlayerMessage};
use crate::ui::scheduler::Memo;
use quorum_raft::{Index, Term};
use quorum_view::commands::CommandTarget;
use quorum_view::logs_view::{Layout, NotePlace, NoteText, Row, SIDE_LABEL_HEIGHT};
use quorum_view::replication::{Abbreviations, truncate};
use quorum_view::stage::geometry::{Point, svg_translate};
use quorum_view::{CellState, RoleView, TimerView};
use quorum_words::tr;
use std::rc::Rc;
use yew::prelude::*;

/// An upper estimate of the average width of a character in small text.
const CHAR_WIDTH: f64 = 5.7;

#[derive(PartialEq)]
pub(crate) struct RowProps {
    pub row: Row,
    pub layout: Layout,
    pub abbreviations: Rc<Abbreviations>,
    pub name: String,
    pub role: RoleView,
    pub role_name: &'static str,
    pub is_learner: bool,
    pub term: Term,
    /// The election timer, unless a leader keeps resetting it.
    pub timer: Option<TimerView>,
    pub has_power_button: bool,
    /// Whether the member's card is open.
    pub is_card_open: bool,
    pub is_last_selected: bool,
    pub is_highlighted: bool,
    /// The entries that a lesson or an answer refers to. A term of `None` matches any term.
    pub highlighted_entries: Vec<(Index, Option<Term>)>,
}

impl Memo for RowProps {
    fn view(&self) -> Html {
        let (row, layout) = (&self.row, &self.layout);
        let cells = row.cells.iter().enumerate().map(|(position, cell)| {
            let is_match = |(index, term): &(Index, Option<Term>)| {
                cell.column.contains(index.0) && term.is_none_or(|term| term == cell.entry.term)
            };
            let is_persisted =
                !matches!(cell.entry.state, CellState::Missing | CellState::Unsynced);
            view_cell(
                cell,
                position,
                layout,
                &self.abbreviations,
                is_persisted && self.highlighted_entries.iter().any(is_match),
            )
        });
        html! {
            <g class="logrow" role="row" transform={svg_translate(Point::new(0.0, row.top))} data-member={row.member.to_string()} data-role={role_attribute(self.role)}>
                <g aria-hidden="true">{self.view_background()}{view_snapshot(&row.cells, layout)}</g>
                <g role="rowheader" style={term_style(self.term)}>{self.view_power_button()}{self.view_name()}</g>
                <g>{for cells}</g>
                <g class="row-marks" aria-hidden="true">{view_markers(row, layout)}</g>
                if let Some(note) = &row.note { <g role="gridcell">{self.view_note(note)}</g> }
            </g>
        }
    }
}

impl RowProps {
    fn view_background(&self) -> Html {
        let (row, width, height) = (&self.row, self.layout.width, self.layout.row_height);
        let top = row.side_label.as_ref().map_or(0.0, |_| -SIDE_LABEL_HEIGHT);
        html! {
            <>
                if let Some(has_quorum) = row.side_has_quorum {
                    {view_rect(if has_quorum { "row-side quorum" } else { "row-side" }, (0.0, top), (width, height - top), 0.0)}
                }
                if let Some(label) = &row.side_label {
                    if row.top > SIDE_LABEL_HEIGHT { {view_lines("row-partition", &[&[(0.0, top), (width, top)]])} }
                    {view_text("row-side-label", (8.0, top / 2.0 + 1.0), None, truncate(label, ((width - 16.0) / CHAR_WIDTH) as usize))}
                }
                if self.layout.note_place == NotePlace::Below { {view_lines("row-border", &[&[(0.0, height - 1.5), (width, height - 1.5)]])} }
                if self.role == RoleView::Leader { {view_rect("row-leader", (1.5, 0.5), (width - 3.0, height - 2.0), 6.0)} }
            </>
        }
    }

    fn view_power_button(&self) -> Html {
        let label = match self.role {
            RoleView::Crashed => tr!("value.restart", member = self.name),
            _ => tr!("value.crash", member = self.name),
        };
        let toggle = PlayerMessage::TogglePower(self.row.member);
        let (x, radius) = if self.layout.shows_roles {
            (22.0, 12.0)
        } else {
            (15.0, 9.0)
        };
        html! {
            <g transform={svg_translate(Point::new(x, self.layout.cell_middle()))}>
                if let Some(timer) = self.timer { {election_timer_arc(timer, radius + 2.0, 0.6, false)} }
                if self.has_power_button {
                    <g class="power" role="button" tabindex="0" data-power={self.row.member.to_string()} aria-label={label.clone()}
                        onclick={on_click(toggle)} onkeydown={on_activation_key(toggle, true)}>
                        <title>{label}</title>
                        {view_rect("target", (-13.0, -12.0), (26.0, 24.0), 0.0)}
                        {member_shape(self.is_learner, "power-ring", radius)}
                        <path d="M-3.2 -3a4.6 4.6 0 1 0 6.4 0M0 -5.4v4.6" />
                    </g>
                }
            </g>
        }
    }

    fn view_name(&self) -> Html {
        let (layout, target) = (&self.layout, CommandTarget::Member(self.row.member));
        let term = tr!("value.term", term = self.term);
        let mut label = format!("{}, {}, {term}", self.name, self.role_name);
        label.extend(
            self.row
                .progress
                .map(|(matched, next)| format!(", matchIndex {matched}, nextIndex {next}")),
        );
        label.extend(self.row.side_label.as_ref().map(|side| format!(", {side}")));
        let (x, size) = if layout.shows_roles {
            (42.0, 17.0)
        } else {
            (31.0, 13.0)
        };
        let (y, short_term) = (layout.cell_middle().max(12.0), format!("T{}", self.term));
        let (status, crown) = if layout.shows_roles {
            let full = format!("{} · {term}", self.role_name);
            let status = if full.chars().count() <= 20 {
                full
            } else {
                format!("{} · {short_term}", truncate(self.role_name, 14))
            };
            (
                status,
                Point::new(x + 9.0 * self.name.chars().count() as f64 + 18.0, y + 2.0),
            )
        } else {
            (
                short_term.clone(),
                Point::new(x + 6.5 * short_term.len() as f64 + 9.0, y + 13.0),
            )
        };
        html! {
            <>
                <g class="member" role="button" tabindex="0" data-member={self.row.member.to_string()} data-role={role_attribute(self.role)} aria-label={label}
                    aria-pressed={self.is_card_open.to_string()} data-last-selected={self.is_last_selected.then_some("true")} data-spoken={self.is_highlighted.then_some("true")}
                    onclick={on_click(Navigation::Select(target, false))} onkeydown={on_activation_key(Navigation::Select(target, true), true)}>
                    {view_rect("target", (x - 3.0, y - 1.5 * size + 7.5), (layout.lane_x - x - 5.0, 3.0 * size - 15.0), 4.0)}
                </g>
                <g class="row-marks">
                    {view_text("row-name", (x, y - 0.42 * size), Some(size), self.name.clone())}
                    {view_text("row-status", (x, y + 0.85 * size - 4.5), None, status)}
                    if self.role == RoleView::Leader { <g transform={svg_translate(crown)}>{leader_crown(0.0, size / 22.0)}</g> }
                </g>
            </>
        }
    }

    fn view_note(&self, note: &NoteText) -> Html {
        let layout = &self.layout;
        let full = if note.detail.is_empty() {
            note.title.clone()
        } else {
            format!("{} · {}", note.title, note.detail)
        };
        let (x, y) = (layout.note_left, layout.cell_middle());
        let fitted = || {
            if full.chars().count() as f64 * CHAR_WIDTH <= layout.width - x {
                full.clone()
            } else {
                note.title.clone()
            }
        };
        let has_two_lines = layout.note_place == NotePlace::Beside && layout.row_height >= 32.0;
        let lines = match layout.note_place {
            _ if has_two_lines && note.detail.is_empty() => {
                view_text("note-title", (x, y), Some(14.0), note.title.clone())
            }
            _ if has_two_lines => {
                html! { <>{view_text("note-title", (x, y - 7.0), Some(14.0), note.title.clone())}{view_text("note-detail", (x, y + 9.0), None, note.detail.clone())}</> }
            }
            NotePlace::Beside => view_text("note-title", (x, y), Some(11.0), fitted()),
            NotePlace::Below => view_text(
                "note-title",
                (x, layout.row_height - 9.5),
                Some(11.0),
                fitted(),
            ),
            _ => return html! { <title>{full}</title> },
        };
        let select = |by_keyboard| {
            note.message_id
                .map(|id| Navigation::Select(CommandTarget::Message(id), by_keyboard))
        };
        html! {
            <g class="row-note" data-ok={note.is_ok.map(|it| it.to_string())} role={note.message_id.map(|_| "button")} tabindex={note.message_id.map(|_| "0")}
                onclick={select(false).map(on_click)} onkeydown={select(true).map(|it| on_activation_key(it, true))}>{lines}</g>
        }
    }
}

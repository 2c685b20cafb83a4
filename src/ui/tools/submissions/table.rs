//! Renders the grade table of one lesson, with a row for each student and a column for each task.

use super::{CellPosition, Message};
use crate::ui::browser::copy_field;
use crate::ui::components::{copy_status_text, on_click};
use crate::ui::player::dispatcher;
use quorum_homework_view::{Cell, Column, GradeTable, StudentRow, TaskGrade, to_tsv};
use quorum_view::ToLocalizedString;
use quorum_words::tr;
use yew::prelude::*;

/// Renders the grade table at index `number`. `copied` is whether copying it to the clipboard succeeded, if tried.
/// `played` is the cell whose run was last played back; its button regains the focus.
pub(crate) fn view_table(
    number: usize,
    table: &GradeTable,
    copied: Option<bool>,
    played: Option<CellPosition>,
) -> Html {
    let on_copy = dispatcher().reform(move |_: MouseEvent| {
        Message::TableCopied(number, copy_field(&format!("#proofs-cells-{number}")))
    });
    let has_other = table.rows.iter().any(|row| !row.other_text.is_empty());
    let total = table.student_count();
    let columns = table.columns.iter().enumerate().map(|(index, column)| {
        html! {
            <th scope="col" data-asks={column.question.is_some().to_string()}>
                {column.title.clone()}
                <small>{tr!("proofs.done", n = table.column_completion_count(index), all = total)}</small>
                if column.question.is_some() { <small>{column.explain_prompt_text()}</small> }
            </th>
        }
    });
    let rows = table.rows.iter().enumerate().map(|(index, row)| {
        let cells = table.columns.iter().zip(&row.cells).enumerate();
        let cells = cells.map(|(at, (column, cell))| view_cell(CellPosition { table_index: number, row: index, column: at }, played, row, column, cell));
        html! {
            <tr>
                {view_student_header(row)}
                {for cells}
                if has_other { <td data-title={tr!("proofs.other")}>{for row.other_text.iter().map(|text| view_explanation(text))}</td> }
            </tr>
        }
    });
    html! {
        <div class="result">
            <div class="row between">
                <h2 aria-live="polite">{tr!("proofs.sum", n = table.finished_student_count(), all = total)}<small>{table.title.clone()}</small></h2>
                <span class="row">
                    <b role="status">{copy_status_text(copied)}</b>
                    <button type="button" class="btn" onclick={on_copy}>{tr!("proofs.copy")}</button>
                </span>
            </div>
            <textarea id={format!("proofs-cells-{number}")} class="visually-hidden" readonly=true tabindex="-1" aria-hidden="true"
                value={to_tsv(table)} />
            <table>
                <thead><tr>
                    <th scope="col">{tr!("proofs.name")}</th>
                    {for columns}
                    if has_other { <th scope="col">{tr!("proofs.other")}</th> }
                </tr></thead>
                <tbody>{for rows}</tbody>
            </table>
            if !table.absent.is_empty() { <p class="dim">{tr!("proofs.absent", who = table.absent.join(", "))}</p> }
        </div>
    }
}

fn view_student_header(row: &StudentRow) -> Html {
    html! {
        <th scope="row">
            <b>{row.name.clone()}</b>
            <small class={if row.is_finished { "reached" } else { "unfinished" }}>{row.status.clone()}</small>
            {view_remarks(&row.remarks)}
            if !row.details.is_empty() { <small>{row.details.join(" · ")}</small> }
        </th>
    }
}

fn view_cell(
    position: CellPosition,
    played: Option<CellPosition>,
    row: &StudentRow,
    column: &Column,
    cell: &Cell,
) -> Html {
    let label = tr!("proofs.play-of", who = row.name, task = column.title);
    html! {
        <td data-title={column.title.clone()}>
            if column.has_task && cell.has_graded_submission {
                <div class="proof-verdict">
                    {view_grade(cell)}
                    if let Some((_, TaskGrade::Graded(..))) = cell.run {
                        <button type="button" class="quiet" id={(played == Some(position)).then_some("played")} aria-label={label}
                            onclick={on_click(Message::PlayRun(Some(position)))}>
                            {tr!("play.play")}
                        </button>
                    }
                </div>
            }
            if let Some((_, TaskGrade::Ungradable(error))) = &cell.run { <small>{error.localize()}</small> }
            {view_student_explanation(column, cell)}
            {view_remarks(&cell.remarks)}
        </td>
    }
}

/// Renders a cell's grade and the number of actions that the student took.
pub(super) fn view_grade(cell: &Cell) -> Html {
    match &cell.run {
        Some((_, TaskGrade::Graded(grade, _))) => html! {
            <span>
                <b class={grade.is_solved.then_some("reached")}>{cell.grade_label()}</b>
                <small>{tr!("proofs.in-actions", n = grade.action_count)}</small>
            </span>
        },
        Some(_) => html! { <b class="unclear">{cell.grade_label()}</b> },
        None => html! { <span class="dim">{cell.grade_label()}</span> },
    }
}

/// Renders the student's written explanation, or a note if the lesson step requires one and it is missing.
pub(super) fn view_student_explanation(column: &Column, cell: &Cell) -> Html {
    match &cell.explanation[..] {
        "" if column.question.is_some() && cell.has_graded_submission => {
            html! { <small>{tr!("proofs.not-explained")}</small> }
        }
        "" => Html::default(),
        text => view_explanation(text),
    }
}

fn view_explanation(text: &str) -> Html {
    html! { <p class="explanation" dir="auto">{text.to_owned()}</p> }
}

pub(super) fn view_remarks(remarks: &[String]) -> Html {
    remarks
        .iter()
        .map(|remark| html! { <small class="unclear">{remark.clone()}</small> })
        .collect()
}

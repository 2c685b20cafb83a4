//! The results of one lesson: a row for each student, and a column for each task.

use super::{Message, Place};
use crate::ui::browser::copy;
use crate::ui::elements::{click, copied_words};
use crate::ui::run::ask;
use crate::view::Wording;
use crate::view::proofs::{Cell, Column, GradeTable, StudentRow, TaskGrade, to_tsv};
use crate::words::tr;
use yew::prelude::*;

/// `played`: the cell whose button gets the focus back after its run.
pub fn table(
    number: usize,
    table: &GradeTable,
    copied: Option<bool>,
    played: Option<Place>,
) -> Html {
    let copies = ask().reform(move |_: MouseEvent| {
        Message::Copied(number, copy(&format!("#proofs-cells-{number}")))
    });
    let has_other = table.rows.iter().any(|row| !row.other.is_empty());
    let all = table.rows.len();
    let columns = table.columns.iter().enumerate().map(|(place, column)| {
        html! {
            <th scope="col" data-asks={column.question.is_some().to_string()}>
                {column.title.clone()}
                <small>{tr!("proofs.done", n = table.done_count(place), all = all)}</small>
                if column.question.is_some() { <small>{column.question_text()}</small> }
            </th>
        }
    });
    let rows = table.rows.iter().enumerate().map(|(place, row)| {
        let cells = table.columns.iter().zip(&row.cells).enumerate();
        let cells = cells.map(|(at, (column, one))| cell(Place { table: number, row: place, column: at }, played, row, column, one));
        html! {
            <tr>
                {student(row)}
                {for cells}
                if has_other { <td data-title={tr!("proofs.other")}>{for row.other.iter().map(|text| explanation(text))}</td> }
            </tr>
        }
    });
    html! {
        <div class="result">
            <div class="row between">
                <h2 aria-live="polite">{tr!("proofs.sum", n = table.finished_count(), all = all)}<small>{table.title.clone()}</small></h2>
                <span class="row">
                    <b role="status">{copied_words(copied)}</b>
                    <button type="button" class="btn" onclick={copies}>{tr!("proofs.copy")}</button>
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

fn student(row: &StudentRow) -> Html {
    html! {
        <th scope="row">
            <b>{row.name.clone()}</b>
            <small class={if row.is_finished { "reached" } else { "unfinished" }}>{row.standing.clone()}</small>
            {remarks(&row.remarks)}
            if !row.details.is_empty() { <small>{row.details.join(" · ")}</small> }
        </th>
    }
}

fn cell(
    place: Place,
    played: Option<Place>,
    row: &StudentRow,
    column: &Column,
    cell: &Cell,
) -> Html {
    let plays = tr!("proofs.play-of", who = row.name, task = column.title);
    html! {
        <td data-title={column.title.clone()}>
            if column.has_task && cell.is_known {
                <div class="proof-verdict">
                    {verdict(cell)}
                    if let Some((_, TaskGrade::Judged(..))) = cell.run {
                        <button type="button" class="quiet" id={(played == Some(place)).then_some("played")} aria-label={plays}
                            onclick={click(Message::Play(Some(place)))}>
                            {tr!("play.play")}
                        </button>
                    }
                </div>
            }
            if let Some((_, TaskGrade::Unclear(why))) = &cell.run { <small>{why.wording()}</small> }
            {explained(column, cell)}
            {remarks(&cell.remarks)}
        </td>
    }
}

/// What the run is worth, and how many actions it took.
pub(super) fn verdict(cell: &Cell) -> Html {
    match &cell.run {
        Some((_, TaskGrade::Judged(judged, _))) => html! {
            <span>
                <b class={judged.is_reached.then_some("reached")}>{cell.grade_label()}</b>
                <small>{tr!("proofs.in-actions", n = judged.actions)}</small>
            </span>
        },
        Some(_) => html! { <b class="unclear">{cell.grade_label()}</b> },
        None => html! { <span class="dim">{cell.grade_label()}</span> },
    }
}

/// The explanation, or that the one is missing which the step asks for.
pub(super) fn explained(column: &Column, cell: &Cell) -> Html {
    match &cell.explanation[..] {
        "" if column.question.is_some() && cell.is_known => {
            html! { <small>{tr!("proofs.not-explained")}</small> }
        }
        "" => Html::default(),
        text => explanation(text),
    }
}

fn explanation(text: &str) -> Html {
    html! { <p class="explanation" dir="auto">{text.to_owned()}</p> }
}

pub(super) fn remarks(remarks: &[String]) -> Html {
    remarks
        .iter()
        .map(|remark| html! { <small class="unclear">{remark.clone()}</small> })
        .collect()
}

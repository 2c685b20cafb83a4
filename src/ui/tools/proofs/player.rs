//! Plays the run of a student beside their explanation. The run has a frame of its own, so the table stays as it is.

use super::table::{explained, remarks, verdict};
use super::{Message, Place};
use crate::ui::browser::home;
use crate::ui::elements::{Dialog, close_button};
use crate::ui::run::ask;
use crate::view::proofs::{GradeTable, TaskGrade};
use crate::words::{language, tr};
use yew::prelude::*;

pub fn player(tables: &[GradeTable], place: Place) -> Option<Html> {
    let table = tables.get(place.table)?;
    let (row, column) = (table.rows.get(place.row)?, table.columns.get(place.column)?);
    let cell = row.cells.get(place.column)?;
    let Some((code, TaskGrade::Judged(_, began))) = &cell.run else {
        return None;
    };
    let at = format!("{}.{:06}", began.0 / 1_000_000, began.0 % 1_000_000);
    let lang = language().code();
    let src = format!(
        "{}?show=log&allow=time&speed=1/10&play=yes&at={at}&lang={lang}#r={code}",
        home()
    );
    let title = tr!("proofs.play-of", who = row.name, task = column.title);
    Some(html! {
        <Dialog label={tr!("proofs.run")} class="proof-run" close={ask().reform(|()| Message::Play(None))}>
            <div class="proof-text">
                <div class="row between">
                    <h2>{row.name.clone()}<small>{column.title.clone()}</small></h2>
                    {close_button("close-run", Message::Play(None))}
                </div>
                <div class="proof-verdict">{verdict(cell)}</div>
                if column.question.is_some() { <small>{column.question_text()}</small> }
                {explained(column, cell)}
                {remarks(&cell.remarks)}
            </div>
            <iframe {src} {title}></iframe>
        </Dialog>
    })
}

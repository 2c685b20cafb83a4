//! The dialog that plays a student's run beside their explanation. It uses an iframe, so the grade table is unaffected.

use super::table::{view_grade, view_remarks, view_student_explanation};
use super::{CellPosition, Message};
use crate::ui::browser::base_url;
use crate::ui::components::{Dialog, close_button};
use crate::ui::player::dispatcher;
use crate::ui::router::{Location, Parameter, RouteId};
use quorum_homework_view::{GradeTable, TaskGrade};
use quorum_words::{language, tr};
use yew::prelude::*;

pub(crate) fn view_playback(tables: &[GradeTable], position: CellPosition) -> Option<Html> {
    let table = tables.get(position.table_index)?;
    let row = table.rows.get(position.row)?;
    let column = table.columns.get(position.column)?;
    let cell = row.cells.get(position.column)?;
    let Some((code, TaskGrade::Graded(_, start))) = &cell.run else {
        return None;
    };
    let at = format!("{}.{:06}", start.0 / 1_000_000, start.0 % 1_000_000);
    let parameters = [
        (Parameter::Show, "log"),
        (Parameter::Allow, "time"),
        (Parameter::Speed, "1/10"),
        (Parameter::Play, "yes"),
        (Parameter::At, &at),
        (Parameter::Lang, language().code()),
    ];
    let embed = Location::new(RouteId::Embed).with_fragment(format!("#r={code}"));
    let src = base_url()
        + &parameters
            .iter()
            .fold(embed, |it, (parameter, value)| it.with(*parameter, value))
            .to_url();
    let title = tr!("proofs.play-of", who = row.name, task = column.title);
    Some(html! {
        <Dialog label={tr!("proofs.run")} class="proof-run" on_close={dispatcher().reform(|()| Message::PlayRun(None))}>
            <div class="proof-text">
                <div class="row between">
                    <h2>{row.name.clone()}<small>{column.title.clone()}</small></h2>
                    {close_button("close-run", Message::PlayRun(None))}
                </div>
                <div class="proof-verdict">{view_grade(cell)}</div>
                if column.question.is_some() { <small>{column.explain_prompt_text()}</small> }
                {view_student_explanation(column, cell)}
                {view_remarks(&cell.remarks)}
            </div>
            <iframe {src} {title}></iframe>
        </Dialog>
    })
}

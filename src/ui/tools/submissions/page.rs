//! Renders the grading page: the text area for submission links, and the grade tables below it.

use super::playback_dialog::view_playback;
use super::table::view_table;
use super::{Message, State, read_files};
use crate::ui::components::{file_button, on_input};
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view(state: &State) -> Html {
    let is_empty = state.tables.is_empty();
    let tables = state.tables.iter().enumerate().map(|(index, table)| {
        let copied = state
            .table_copy_result
            .filter(|(table_index, _)| *table_index == index);
        let copied = copied.map(|(_, copied)| copied);
        view_table(index, table, copied, state.last_played_cell)
    });
    html! {
        <main class="proofs" data-empty={is_empty.to_string()}>
            <section class="paste">
                <h1>{tr!("proofs.title")}</h1>
                <p id="proofs-about" class="proofs-about">{tr!("proofs.about")}</p>
                <textarea aria-labelledby="proofs-about" wrap="off" spellcheck="false" value={state.input.clone()}
                    oninput={on_input(Message::SetInput)} />
                <p class="small row between">
                    {tr!("proofs.local")}
                    {file_button(tr!("proofs.file"), ".csv,.tsv,.txt,text/csv,text/plain", false, read_files)}
                </p>
            </section>
            <section class="results" aria-label={tr!("proofs.results")}>
                if state.gradebook.needs_lesson() {
                    <p class="row between">
                        {tr!("proofs.own")}
                        {file_button(tr!("lesson.file"), ".md,text/markdown,text/plain", true, read_files)}
                    </p>
                }
                if let Some(error) = &state.file_error { <pre role="alert" class="mistakes">{error.clone()}</pre> }
                if is_empty && !state.input.trim().is_empty() { <p role="status">{tr!("proofs.none")}</p> }
                {for tables}
            </section>
            {state.last_played_cell.filter(|_| state.is_playback_open).and_then(|cell| view_playback(&state.tables, cell)).unwrap_or_default()}
        </main>
    }
}

//! The field for the proofs, and the results below it.

use super::player::player;
use super::table::table;
use super::{Message, State, read};
use crate::ui::elements::{file_button, typing};
use crate::words::tr;
use yew::prelude::*;

pub fn view(state: &State) -> Html {
    let has_nothing = state.tables.is_empty();
    let tables = state.tables.iter().enumerate().map(|(number, one)| {
        let copied = state.copied.filter(|(which, _)| *which == number);
        table(number, one, copied.map(|(_, copied)| copied), state.played)
    });
    html! {
        <main class="proofs" data-empty={has_nothing.to_string()}>
            <section class="paste">
                <h1>{tr!("proofs.title")}</h1>
                <p id="proofs-about" class="proofs-about">{tr!("proofs.about")}</p>
                <textarea aria-labelledby="proofs-about" wrap="off" spellcheck="false" value={state.text.clone()}
                    oninput={typing(Message::Paste)} />
                <p class="small row between">
                    {tr!("proofs.local")}
                    {file_button(tr!("proofs.file"), ".csv,.tsv,.txt,text/csv,text/plain", false, read)}
                </p>
            </section>
            <section class="results" aria-label={tr!("proofs.results")}>
                if state.class.needs_lesson() {
                    <p class="row between">
                        {tr!("proofs.own")}
                        {file_button(tr!("lesson.file"), ".md,text/markdown,text/plain", true, read)}
                    </p>
                }
                if let Some(trouble) = &state.trouble { <pre role="alert" class="mistakes">{trouble.clone()}</pre> }
                if has_nothing && !state.text.trim().is_empty() { <p role="status">{tr!("proofs.none")}</p> }
                {for tables}
            </section>
            {state.played.filter(|_| state.plays).and_then(|place| player(&state.tables, place)).unwrap_or_default()}
        </main>
    }
}

//! The form that takes logs: files that are chosen or dropped, or text that is pasted.

use super::{Message, State};
use crate::ui::browser::{Reading, chosen_files, read_pieces};
use crate::ui::elements::{button, typing};
use crate::ui::run::ask;
use crate::words::tr;
use web_sys::File;
use yew::prelude::*;

pub fn read(files: Vec<File>) {
    if files.is_empty() {
        return;
    }
    let reading = Reading::default();
    let bytes: f64 = files.iter().map(|file| file.size()).sum();
    ask().emit(Message::Open(reading.clone(), bytes as u64));
    let of = reading.clone();
    let send = ask().reform(move |piece| Message::Piece(of.clone(), piece));
    read_pieces(files, reading, send);
}

/// The form that is shown as long as there is no incident.
pub fn form(state: &State) -> Html {
    let onchange = |event: Event| read(chosen_files(&event));
    html! {
        <section class="incident-open" aria-labelledby="incident-title">
            <h1 id="incident-title">{tr!("incident.title")}</h1>
            <p>{tr!("incident.about")}</p>
            <div class="files">
                <label class="btn file primary">
                    {tr!("incident.choose")}
                    <input type="file" id="incident-files" multiple=true {onchange} />
                </label>
                <p>{tr!("incident.drop")}</p>
            </div>
            <div role="status">if let Some((_, read, all)) = &state.reading { {progress(*read, *all)} }</div>
            <p class="error" role="alert">{state.error.clone()}</p>
            <label for="incident-text">{tr!("incident.paste")}</label>
            <textarea id="incident-text" wrap="off" spellcheck="false" placeholder={tr!("incident.example")}
                oninput={typing(Message::Paste)} />
            <p class="small">{tr!("incident.local")}</p>
        </section>
    }
}

/// The button for more logs.
pub fn add() -> Html {
    let onchange = |event: Event| read(chosen_files(&event));
    html! {
        <label class="btn file">
            {tr!("incident.add")}
            <input type="file" id="incident-files" multiple=true {onchange} />
        </label>
    }
}

/// How much was read, in bytes.
pub fn progress(read: u64, all: u64) -> Html {
    let mb = |bytes: u64| format!("{}.{}", bytes >> 20, ((bytes % (1 << 20)) * 10) >> 20);
    let words = tr!("incident.reads", read = mb(read), all = mb(all));
    html! {
        <div class="row" data-testid="incident-progress">
            <progress max={all.to_string()} value={read.to_string()} aria-label={tr!("incident.title")} />
            <span>{words}</span>
            {button("btn", tr!("what-if.stop"), Message::Stop)}
        </div>
    }
}

/// Whether a file that is dropped on a run is a log, by its name. Runs and lessons have other endings.
pub fn is_log(name: &str) -> bool {
    let endings = [".log", ".gz", ".json", ".jsonl", ".csv", ".quorum-incident"];
    name.contains(".log.") || endings.iter().any(|end| name.ends_with(end))
}

//! The form for opening etcd logs, by choosing or dropping files or by pasting text.

use super::{Message, State};
use crate::ui::browser::{AbortHandle, stream_files, take_selected_files};
use crate::ui::components::{button, on_input};
use crate::ui::player::dispatcher;
use quorum_words::tr;
use web_sys::File;
use yew::prelude::*;

pub(crate) fn read_files(files: Vec<File>) {
    if files.is_empty() {
        return;
    }
    let handle = AbortHandle::default();
    let bytes: f64 = files.iter().map(|file| file.size()).sum();
    dispatcher().emit(Message::ReadStarted(handle.clone(), bytes as u64));
    let sender = handle.clone();
    let send = dispatcher().reform(move |event| Message::ReadProgress(sender.clone(), event));
    stream_files(files, handle, send);
}

/// Renders the form for opening etcd logs, which is shown until an incident is loaded.
pub(crate) fn view_form(state: &State) -> Html {
    let onchange = |event: Event| read_files(take_selected_files(&event));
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
            <div role="status">if let Some(read) = &state.active_read { {view_progress(read.bytes_read, read.total_bytes)} }</div>
            <p class="error" role="alert">{state.error.clone()}</p>
            <label for="incident-text">{tr!("incident.paste")}</label>
            <textarea id="incident-text" wrap="off" spellcheck="false" placeholder={tr!("incident.example")}
                oninput={on_input(Message::Paste)} />
            <p class="small">{tr!("incident.local")}</p>
        </section>
    }
}

/// Renders the file picker that adds more logs to the open incident.
pub(crate) fn view_add_button() -> Html {
    let onchange = |event: Event| read_files(take_selected_files(&event));
    html! {
        <label class="btn file">
            {tr!("incident.add")}
            <input type="file" id="incident-files" multiple=true {onchange} />
        </label>
    }
}

/// Renders the progress bar and cancel button of a file read. `read` and `total` are in bytes.
pub(crate) fn view_progress(read: u64, total: u64) -> Html {
    let mb = |bytes: u64| format!("{}.{}", bytes >> 20, ((bytes % (1 << 20)) * 10) >> 20);
    let text = tr!("incident.reads", read = mb(read), all = mb(total));
    html! {
        <div class="row" data-testid="incident-progress">
            <progress max={total.to_string()} value={read.to_string()} aria-label={tr!("incident.title")} />
            <span>{text}</span>
            {button("btn", tr!("what-if.stop"), Message::CancelRead)}
        </div>
    }
}

/// Returns whether a dropped file's name marks it as an etcd log or a saved incident, rather than a run or a lesson.
pub(crate) fn is_log_or_incident_file(name: &str) -> bool {
    let extensions = [".log", ".gz", ".json", ".jsonl", ".csv", ".quorum-incident"];
    name.contains(".log.") || extensions.iter().any(|end| name.ends_with(end))
}

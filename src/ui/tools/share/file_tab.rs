//! Renders the *File* tab, which saves and opens runs and lessons.

use super::{Message, State};
use crate::ui::browser::{download_text, fetch_text, is_single_file};
use crate::ui::components::{button, file_button};
use crate::ui::player::dispatcher;
use crate::ui::router::{Location, Parameter, RouteId};
use quorum_base::escape_markup;
use quorum_sharing::embed::ShareableLesson;
use quorum_words::{key, tr};
use yew::prelude::*;

/// Renders the tab. A screen that doesn't show a run has nothing to save.
pub(crate) fn view(state: &State, shows_run: bool, recent_runs: Html) -> Html {
    let is_lesson = state.lesson_to_share().is_some();
    html! {
        <>
            <div class="row">
                if shows_run {
                    {button("btn primary", tr!("recording.save"), Message::SaveFile)}
                    {view_save_lesson_button(state)}
                }
                {file_button(tr!("recording.open"), ".quorum,.md,text/plain", true, |files| dispatcher().emit(Message::OpenFiles(files.to_vec())))}
            </div>
            if is_lesson && is_single_file() { <p class="dim">{tr!("share.needs-site")}</p> }
            <p class="dim">{tr(match (shows_run, is_lesson) {
                (false, _) => key!("share.file.logs"),
                (true, true) => key!("share.file.lesson"),
                (true, false) => key!("recording.about"),
            })}</p>
            {recent_runs}
            <p><a href={RouteId::Incident.url()}>{tr!("incident.open")}</a></p>
        </>
    }
}

/// Renders the button that saves the shared lesson as a standalone HTML file, for a class without a web server.
fn view_save_lesson_button(state: &State) -> Html {
    let Some(ShareableLesson {
        name: Ok(name),
        title,
        ..
    }) = state.lesson_to_share()
    else {
        return Html::default();
    };
    let url = Location::of_lesson(name)
        .with(Parameter::Alone, "")
        .to_url();
    let title = title.clone();
    let onclick = Callback::from(move |_: MouseEvent| save_standalone_lesson(&title, &url));
    html! { <button type="button" class="btn" disabled={is_single_file()} {onclick}>{tr!("share.page")}</button> }
}

/// Downloads the single-file build of the app, with a `<meta>` tag that makes it open the relative `url` on startup.
fn save_standalone_lesson(title: &str, url: &str) {
    const HEAD: &str = "<meta charset=\"utf-8\" />";
    let url = escape_markup(url);
    let opens = format!("{HEAD}<meta name=\"opens\" content=\"{url}\" />");
    let name = format!("{}.html", title.replace(['/', '\\', ':'], " "));
    let save = move |page: Result<String, String>| match page {
        Ok(page) => download_text(&name, &page.replacen(HEAD, &opens, 1)),
        Err(_) => dispatcher().emit(Message::ReportFailure(tr!("embed.no-site").to_owned())),
    };
    fetch_text("quorum.html", Callback::from(save));
}

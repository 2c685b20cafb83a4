//! Renders the share panel, with the link and the save and open buttons, and the *Share* button that toggles it.

use super::{Message, State};
use crate::base::escape_markup;
use crate::ui::browser::{
    base_url, download_text, fetch_text, is_localhost_or_file, is_sandboxed, is_single_file,
    static_pages_url,
};
use crate::ui::components::{
    self, AutoCopyField, close_button, copy_status_text, file_button, segment_button,
};
use crate::ui::layout::view_share_button;
use crate::ui::player::{Navigation, ViewId, dispatcher};
use crate::ui::router::{Location, RouteId};
use crate::view::embed::{EmbedContent, ShareableLesson};
use crate::view::lesson::page_url;
use crate::words::{key, tr};
use yew::prelude::*;

/// Renders the *Share* button, which toggles the share panel.
pub fn view_panel_toggle(is_open: bool) -> Html {
    view_share_button(Some(is_open), tr!("recording.share").into())
}

/// Renders the share panel. A link to the run opens at `destination`. `image_buttons` are for images and printing.
pub fn view_panel(
    state: &State,
    destination: Location,
    image_buttons: Html,
    recent_runs: Html,
) -> Html {
    html! {
        <section class="panel share" aria-label={tr!("recording.share")}>
            <div class="row between">
                <h2>{tr!("recording.share")}</h2>
                {close_button("close-share", Navigation::CloseView(ViewId::Share))}
            </div>
            if let Some(lesson) = &state.lesson {
                <div class="segments" role="group" aria-label={tr!("share.what")}>
                    {segment_button(lesson.title.clone(), !state.prefers_run, Message::SetPreferRun(false))}
                    {segment_button(tr!("embed.moment"), state.prefers_run, Message::SetPreferRun(true))}
                </div>
            }
            {view_link(state, destination)}
            <div class="row">
                {components::button("btn", tr!("embed.open"), Navigation::OpenView(ViewId::Embed))}
                {components::button("btn", tr!("recording.save"), Message::SaveFile)}
                {view_save_lesson_button(state)}
                {file_button(tr!("recording.open"), ".quorum,.md,text/plain", true, |files| dispatcher().emit(Message::OpenFiles(files.to_vec())))}
            </div>
            if state.lesson_to_share().is_some() && is_single_file() { <p class="dim">{tr!("share.needs-site")}</p> }
            if is_sandboxed() { <p class="dim">{tr!("share.sandboxed")}</p> }
            <p class="dim">{tr(match state.lesson_to_share() {
                Some(_) => key!("share.lesson"),
                None => key!("recording.about"),
            })}</p>
            {image_buttons}
            {recent_runs}
            <p><a href={RouteId::Incident.url()}>{tr!("incident.open")}</a></p>
        </section>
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
    let url = Location::of_lesson(name).with("alone", "").to_url();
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

/// Returns the URL of a lesson's static page, if it has one. Unlike a link to the app, it gets a link preview in chats.
fn static_lesson_url(subject: &EmbedContent) -> Option<String> {
    let EmbedContent::Lesson(name, 1) = subject else {
        return None;
    };
    let mut link = static_pages_url()? + &page_url(name)?;
    // The web server may not serve a directory index.
    if link.ends_with('/') && base_url().ends_with("/index.html") {
        link += "index.html";
    }
    Some(link)
}

fn view_link(state: &State, destination: Location) -> Html {
    let Some(link) = &state.link_target else {
        return Html::default();
    };
    let name = match state.lesson_to_share() {
        Some(_) => key!("share.lesson-link"),
        None => key!("recording.link"),
    };
    match link {
        Ok(subject) => {
            let home = base_url();
            let location = match subject {
                EmbedContent::Run(run) => destination.with_fragment(run.clone()),
                EmbedContent::Lesson(name, _) => Location::of_lesson(name),
            };
            let link =
                static_lesson_url(subject).unwrap_or_else(|| home.clone() + &location.to_url());
            let length = tr!("recording.length", n = link.len());
            html! {
                <>
                    <div class="row">
                        <AutoCopyField id="share-link" aria_label={tr(name)} text={link} succeeded={state.copy_succeeded}
                            on_result={dispatcher().reform(Message::LinkCopied)} />
                        {components::button("btn primary", tr!("recording.copy"), Message::CopyLink)}
                    </div>
                    <p><span data-testid="link-length">{length}</span>{" "}<b role="status">{copy_status_text(state.copy_succeeded)}</b></p>
                    if is_localhost_or_file() { <p class="dim">{tr!("embed.home", address = home)}</p> }
                </>
            }
        }
        Err(error) => html! { <p class="error" role="alert">{error.clone()}</p> },
    }
}

//! The panel with the link and the files, and the button that opens it.

use super::{Message, State, read};
use crate::base::escape_markup;
use crate::ui::browser::{home, is_here_only, load_text, save_file, site};
use crate::ui::elements::{
    self, LinkField, click, close_button, copied_words, file_button, segment,
};
use crate::ui::run::{Navigation, ViewId, ask};
use crate::view::embed::{EmbedContent, ShareableLesson};
use crate::view::lesson::page_url;
use crate::words::{key, tr};
use yew::prelude::*;

/// The button that opens the panel with a link, or closes it.
pub fn button(is_open: bool) -> Html {
    let name = tr!("recording.share");
    html! {
        <button type="button" class="btn" id="share" data-press="share" aria-expanded={is_open.to_string()}
            onclick={click(Navigation::Toggle(ViewId::Share))} title={name}>
            <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
                <path d="M2 8v4.5h10V8M7 9.5V1.5M4 4l3-3 3 3" stroke="currentColor" stroke-width="1.5" fill="none" />
            </svg>
            <span class="share-text">{name}</span>
        </button>
    }
}

/// `pictures`: the buttons that save and print them.
pub fn panel(state: &State, pictures: Html) -> Html {
    html! {
        <section class="panel share" aria-label={tr!("recording.share")}>
            <div class="row between">
                <h2>{tr!("recording.share")}</h2>
                {close_button("close-share", Navigation::Close(ViewId::Share))}
            </div>
            if let Some(lesson) = &state.lesson {
                <div class="segments" role="group" aria-label={tr!("share.what")}>
                    {segment(lesson.title.clone(), !state.shares_moment, Message::Moment(false))}
                    {segment(tr!("embed.moment"), state.shares_moment, Message::Moment(true))}
                </div>
            }
            {link(state)}
            <div class="row">
                {elements::button("btn", tr!("embed.open"), Navigation::Open(ViewId::Embed))}
                {elements::button("btn", tr!("recording.save"), Message::Save)}
                {page(state)}
                {file_button(tr!("recording.open"), ".quorum,text/plain", false, read)}
                if state.has_way_back() && state.lesson().is_none() {
                    {elements::button("btn", tr!("recording.back"), Message::Back)}
                }
            </div>
            <p class="dim">{tr(match state.lesson() {
                Some(_) => key!("share.lesson"),
                None => key!("recording.about"),
            })}</p>
            {pictures}
            <p><a href="?incident">{tr!("incident.open")}</a></p>
        </section>
    }
}

/// The button that saves the lesson as a page of its own, for a class without a server.
fn page(state: &State) -> Html {
    let Some(ShareableLesson {
        name: Ok(name),
        title,
        ..
    }) = state.lesson()
    else {
        return Html::default();
    };
    let address = EmbedContent::Lesson(name.clone(), 1).url("", &[("alone", String::new())]);
    let title = title.clone();
    let onclick = Callback::from(move |_: MouseEvent| save_page(&title, &address));
    html! { <button type="button" class="btn" {onclick}>{tr!("share.page")}</button> }
}

/// Saves the page that is one file, told to open this address of its own.
fn save_page(title: &str, address: &str) {
    const HEAD: &str = "<meta charset=\"utf-8\" />";
    let opens = format!(
        "{HEAD}<meta name=\"opens\" content=\"{}\" />",
        escape_markup(address)
    );
    let name = format!("{}.html", title.replace(['/', '\\', ':'], " "));
    let save = move |page: Result<String, String>| match page {
        Ok(page) => save_file(&name, &page.replacen(HEAD, &opens, 1)),
        Err(_) => ask().emit(Message::File(Err(tr!("embed.no-site").to_owned()))),
    };
    load_text("quorum.html", Callback::from(save));
}

/// The address of the page that a lesson has of its own. Unlike the program, it has a preview wherever the link is pasted.
fn page_link(to: &EmbedContent) -> Option<String> {
    let EmbedContent::Lesson(name, 1) = to else {
        return None;
    };
    let mut link = site()? + &page_url(name)?;
    // The host may have no page for a folder.
    if link.ends_with('/') && home().ends_with("/index.html") {
        link += "index.html";
    }
    Some(link)
}

fn link(state: &State) -> Html {
    let Some(link) = &state.link else {
        return Html::default();
    };
    let name = match state.lesson() {
        Some(_) => key!("share.lesson-link"),
        None => key!("recording.link"),
    };
    match link {
        Ok(to) => {
            let home = home();
            let link = page_link(to).unwrap_or_else(|| to.url(&home, &[]));
            let length = tr!("recording.length", n = link.len());
            html! {
                <>
                    <div class="row">
                        <LinkField id="share-link" name={tr(name)} {link} copied={state.copied}
                            tell={ask().reform(Message::Copied)} />
                        {elements::button("btn primary", tr!("recording.copy"), Message::Link)}
                    </div>
                    <p><span data-testid="link-length">{length}</span>{" "}<b role="status">{copied_words(state.copied)}</b></p>
                    if is_here_only() { <p class="dim">{tr!("embed.home", address = home)}</p> }
                </>
            }
        }
        Err(error) => html! { <p class="error" role="alert">{error.clone()}</p> },
    }
}

//! The controls of an editor's draft: the other drafts, *Discard* and its undo, and the warning that storage is full.

use super::{button, selected_index};
use crate::ui::player::{Dispatch, dispatcher};
use crate::ui::storage::{Draft, DraftMessage};
use quorum_view::replication::truncate;
use quorum_words::tr;
use yew::prelude::*;

/// The maximum width of a draft's title, in monospace columns.
const MAX_TITLE_WIDTH: usize = 40;

/// Returns the elements that take the focus after `message`, whose own button may be gone.
pub(crate) fn focus_after_draft_message(message: DraftMessage) -> &'static str {
    match message {
        DraftMessage::Select(_) => ".draft-bar select, .own textarea",
        DraftMessage::Discard => ".draft-undo",
        DraftMessage::Undo => ".own textarea",
    }
}

pub(crate) fn view_draft_bar<R: Dispatch + Clone>(
    draft: &Draft,
    discard_label: &'static str,
    request: fn(DraftMessage) -> R,
) -> Html {
    let shown = draft
        .all()
        .iter()
        .position(|it| Some(&it[..]) == draft.text());
    let has_others = draft.all().len() > usize::from(shown.is_some());
    let options = draft.all().iter().enumerate().map(|(index, text)| {
        html! { <option selected={shown == Some(index)}>{tr!("draft.numbered", n = index + 1, title = title(text))}</option> }
    });
    let unlisted = match draft.text() {
        Some(_) if draft.is_file() => tr!("draft.file").to_owned(),
        Some(text) => title(text),
        None => tr!("draft.example").to_owned(),
    };
    let onchange = dispatcher()
        .reform(move |event: Event| request(DraftMessage::Select(selected_index(&event))));
    html! {
        <div class="draft-bar">
            if has_others {
                <select aria-label={tr!("draft.list")} {onchange}>
                    {for options}
                    if shown.is_none() { <option selected=true>{unlisted}</option> }
                </select>
            }
            if draft.text().is_some() && !draft.is_file() { {button("quiet", discard_label, request(DraftMessage::Discard))} }
            if draft.can_undo() { {button("quiet draft-undo", tr!("draft.undo"), request(DraftMessage::Undo))} }
        </div>
    }
}

pub(crate) fn view_storage_warning(is_shown: bool) -> Html {
    html! { if is_shown { <p class="error storage-warning" role="alert">{tr!("work.not-stored")}</p> } }
}

/// Returns a lesson's title, or else the first line with a word, which in a script is its title.
fn title(text: &str) -> String {
    let titled = text.lines().find_map(|line| line.strip_prefix("title:"));
    let line = titled.or(text
        .lines()
        .find(|line| line.contains(char::is_alphanumeric)));
    truncate(
        line.unwrap_or_default().trim_matches([' ', '#']),
        MAX_TITLE_WIDTH,
    )
    .to_string()
}

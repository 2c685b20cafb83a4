//! Renders the *Link* tab, which copies its link when it first appears.

use super::{Message, State};
use crate::ui::browser::{base_url, is_localhost_or_file, static_pages_url};
use crate::ui::components::{AutoCopyField, button, copy_status_text};
use crate::ui::player::dispatcher;
use crate::ui::router::Location;
use quorum_lesson_view::page_url;
use quorum_sharing::embed::EmbedContent;
use quorum_words::tr;
use yew::prelude::*;

/// Renders the tab for a run, a scenario or a lesson. A link to the run opens at `destination`.
pub(crate) fn view(state: &State, destination: Location) -> Html {
    if let Some(scenario) = state.scenario_to_share() {
        let (link, label) = (base_url() + &scenario.to_url(), tr!("share.scenario-link"));
        return view_link(state, link, label, tr!("share.link.scenario"));
    }
    match &state.link_target {
        Some(Ok(EmbedContent::Run(run))) => {
            let link = base_url() + &destination.with_fragment(run.clone()).to_url();
            view_link(state, link, tr!("recording.link"), tr!("share.link.run"))
        }
        Some(Ok(content @ EmbedContent::Lesson(name, _))) => {
            let link = static_lesson_url(content)
                .unwrap_or_else(|| base_url() + &Location::of_lesson(name).to_url());
            view_link(
                state,
                link,
                tr!("share.lesson-link"),
                tr!("share.link.lesson"),
            )
        }
        Some(Err(error)) => html! { <p class="error" role="alert">{error.clone()}</p> },
        None => Html::default(),
    }
}

/// Renders the tab for *Edit logs*.
pub(crate) fn view_for_logs(state: &State, logs: &Location) -> Html {
    view_link(
        state,
        base_url() + &logs.to_url(),
        tr!("share.logs-link"),
        tr!("share.link.logs"),
    )
}

/// Returns the URL of a lesson's static page, if it has one. Unlike a link to the app, it gets a link preview in chats.
fn static_lesson_url(content: &EmbedContent) -> Option<String> {
    let EmbedContent::Lesson(name, 1) = content else {
        return None;
    };
    let mut link = static_pages_url()? + &page_url(name)?;
    // The web server may not serve a directory index.
    if link.ends_with('/') && base_url().ends_with("/index.html") {
        link += "index.html";
    }
    Some(link)
}

fn view_link(
    state: &State,
    link: String,
    aria_label: &'static str,
    description: &'static str,
) -> Html {
    // A link that has changed, as when the answers are hidden, is copied again.
    let result = state.copy_result.as_ref().filter(|it| it.0 == link);
    let (succeeded, copied) = (result.map(|it| it.1), link.clone());
    let on_result =
        dispatcher().reform(move |succeeded| Message::LinkCopied(copied.clone(), succeeded));
    let length = tr!("recording.length", n = link.len());
    html! {
        <>
            <div class="row">
                <AutoCopyField id="share-link" {aria_label} text={link} {succeeded} {on_result} />
                {button("btn primary", tr!("recording.copy"), Message::CopyLink)}
            </div>
            <p class="row between">
                <span><b role="status">{copy_status_text(succeeded)}</b>{" "}{description}</span>
                <span class="dim" data-testid="link-length">{length}</span>
            </p>
            if is_localhost_or_file() { <p class="dim">{tr!("embed.home", address = base_url())}</p> }
        </>
    }
}

//! Renders the *Share* dialog around the content of a tab, and the button that opens it.

use super::{Message, State};
use crate::ui::browser::is_sandboxed;
use crate::ui::components::{Dialog, close_button, segment_button, tab_button};
use crate::ui::layout::view_share_button;
use crate::ui::player::{Navigation, ViewId, dispatcher};
use quorum_words::tr;
use yew::prelude::*;

const CLOSE: Navigation = Navigation::CloseView(ViewId::Share);

pub(crate) fn view_button(is_open: bool) -> Html {
    view_share_button(Some(is_open), tr!("recording.share").into())
}

/// Renders the dialog with the tab `open`. `options` apply to more than one tab. Only a run has a code block.
pub(crate) fn view_dialog(open: ViewId, shows_run: bool, options: Html, content: Html) -> Html {
    let (title, id) = (tr!("recording.share"), open.info().tab_id);
    let tabs = ViewId::SHARE_TABS
        .into_iter()
        .filter(|tab| shows_run || *tab != ViewId::CodeBlock)
        .map(|tab| tab_button(tab, tab == open, tr(tab.info().title)));
    let is_wide = [ViewId::Image, ViewId::Embed].contains(&open);
    html! {
        <Dialog label={title} class="share" on_close={dispatcher().reform(|()| CLOSE)}>
            <div class="share-head">
                <h2>{title}</h2>
                <div class="tabs" role="tablist" aria-label={title}>{for tabs}</div>
                {close_button("close-share", CLOSE)}
            </div>
            <div class={classes!("share-body", is_wide.then_some("wide"))} key={id} role="tabpanel" aria-labelledby={id}>
                <div class="share-options">{options}</div>
                if is_sandboxed() { <p class="dim">{tr!("share.sandboxed")}</p> }
                {content}
            </div>
        </Dialog>
    }
}

/// Renders the choice between the open lesson or scenario and its run. A scenario's file is always its run.
pub(crate) fn view_content_switch(state: &State, tab: ViewId) -> Html {
    let scenario = state.scenario.as_ref().filter(|_| tab != ViewId::File);
    let lesson = state.lesson.as_ref().map(|it| &it.title[..]);
    html! {
        if let Some(subject) = lesson.or(scenario.map(|_| tr!("share.scenario"))) {
            <div class="segments" role="group" aria-label={tr!("share.what")}>
                {segment_button(subject.to_owned(), !state.prefers_run, Message::SetPreferRun(false))}
                {segment_button(tr!("embed.moment"), state.prefers_run, Message::SetPreferRun(true))}
            </div>
        }
    }
}

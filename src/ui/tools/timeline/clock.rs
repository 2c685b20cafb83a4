//! The timeline's clock: the playhead's time, the live indicator and the button that opens the branches panel.

use super::message::Message;
use crate::ui::components::{on_click, with_glossary_tooltip};
use crate::ui::player::{Navigation, Player, ViewId};
use crate::ui::scheduler::{MotionKind, view_animated};
use quorum_words::{key, tr};
use yew::prelude::*;

pub(crate) fn view_clock(player: &Player, branches_open: bool) -> Html {
    let branches = match player.session.branches().count() {
        1 => tr!("time.branches").to_owned(),
        count => format!("{} ({count})", tr!("time.branches")),
    };
    let live = if player.session.is_live() {
        html! { <b class="live">{tr!("time.live")}</b> }
    } else {
        html! {
            <button type="button" class="btn ghost to-live" title={tr!("time.to-live")}
                onclick={on_click(Message::SeekToEnd)}>{tr!("time.past")}</button>
        }
    };
    html! {
        <div class="clock" data-step={player.side_panel_frame().event_count.to_string()} data-seed={player.session.seed().to_string()}>
            <b class="time" data-testid="clock" role="timer" aria-label={tr!("play.time")}>
                {view_animated("span", "", MotionKind::ClockText, Html::default())}
            </b>
            <span class="where">
                {live}
                {with_glossary_tooltip(key!("word.branch"), html! {
                    <button type="button" class="btn ghost" id="branches" aria-expanded={branches_open.to_string()}
                        onclick={on_click(Navigation::ToggleView(ViewId::Branches))}>{branches}</button>
                })}
            </span>
        </div>
    }
}

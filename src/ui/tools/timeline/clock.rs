//! The time of the playhead, and the button for the branches.

use super::message::Message;
use crate::ui::elements::{click, explained};
use crate::ui::pace::{Moving, mover};
use crate::ui::run::{Navigation, Run, ViewId};
use crate::words::{key, tr};
use yew::prelude::*;

/// `branches_open`: whether the panel of the branches is open.
pub fn clock(run: &Run, branches_open: bool) -> Html {
    let branches = match run.session.branches().count() {
        1 => tr!("time.branches").to_owned(),
        count => format!("{} ({count})", tr!("time.branches")),
    };
    let live = match run.session.is_live() {
        true => html! { <b class="live">{tr!("time.live")}</b> },
        false => html! {
            <button type="button" class="btn ghost to-live" title={tr!("time.to-live")}
                onclick={click(Message::Live)}>{tr!("time.past")}</button>
        },
    };
    html! {
        <div class="clock" data-step={run.side_frame.step.to_string()} data-seed={run.session.seed().to_string()}>
            <b class="time" data-testid="clock" role="timer" aria-label={tr!("play.time")}>
                {mover("span", "", Moving::Clock, Html::default())}
            </b>
            <span class="where">
                {live}
                {explained(key!("word.branch"), html! {
                    <button type="button" class="btn ghost" id="branches" aria-expanded={branches_open.to_string()}
                        onclick={click(Navigation::Toggle(ViewId::Branches))}>{branches}</button>
                })}
            </span>
        </div>
    }
}

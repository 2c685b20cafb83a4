//! The legend of the marks on the stage and in the logs. The browser opens it by itself, without the program.

use super::pod::{customer, pod};
use crate::ui::pace::{Memo, memo};
use crate::words::{Key, key, tr};
use yew::prelude::*;

/// The value in the example of a log entry.
const VALUE: &str = "joe";

/// Something that is drawn on the stage or in the logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mark {
    /// The crown of the leader.
    Leader,
    /// The plain circle of a follower.
    Follower,
    /// The dashed circle of a candidate.
    Candidate,
    /// The cross over a crashed member.
    Crashed,
    /// The arc of a timer, with its tick.
    Timer,
    /// The term of a member.
    Term,
    /// A message with a request.
    Request,
    /// A message with an answer.
    Answer,
    Committed,
    Stored,
    /// A pod with its customer.
    Pod,
    /// A customer before a pod that does not run.
    Unanswered,
    /// A heartbeat, or another routine message.
    Alive,
    /// The value in a member's circle.
    Value,
    /// The quorum meter.
    Meter,
}

impl Mark {
    /// The marks of every cluster, in the order in which they are explained.
    pub const ALL: [Mark; 13] = [
        Mark::Leader,
        Mark::Follower,
        Mark::Candidate,
        Mark::Crashed,
        Mark::Timer,
        Mark::Term,
        Mark::Value,
        Mark::Meter,
        Mark::Request,
        Mark::Answer,
        Mark::Alive,
        Mark::Committed,
        Mark::Stored,
    ];

    /// The marks that only a cluster with a shop has.
    const OF_SHOP: [Mark; 2] = [Mark::Pod, Mark::Unanswered];

    /// What it looks like, and its meaning: a name, a full stop, and more about it.
    fn explained(self) -> (Html, Key) {
        let member = |role: &'static str, more: Html| {
            html! {
                <svg viewBox="-36 -22 72 40" width="72" height="40" aria-hidden="true">
                    <g class="member" data-role={role} style="--term:var(--t1)">{more}</g>
                </svg>
            }
        };
        let disc = || html! { <circle class="disc" r="13" /> };
        let cell = |state: &'static str| {
            html! { <i class="cell" data-state={state} style="--term:var(--t1)">{VALUE}</i> }
        };
        let message = |class: &'static str, text: &'static str| {
            html! { <i class={classes!("message", class)} style="--term:var(--t1)">{text}</i> }
        };
        let shop = |runs: bool| {
            html! { <svg viewBox="-26 -64 120 66" width="72" height="40" aria-hidden="true">{pod(runs)}{customer(runs)}</svg> }
        };
        match self {
            Mark::Pod => (shop(true), key!("marks.pod")),
            Mark::Unanswered => (shop(false), key!("marks.unanswered")),
            Mark::Alive => {
                let dot = html! { <g class="flight dot"><circle r="4" /></g> };
                (member("follower", dot), key!("marks.alive"))
            }
            Mark::Leader => {
                let crown =
                    html! { <>{disc()}<path class="crown" d="M-6 -15l2 -6l4 4l4 -4l2 6z" /></> };
                (member("leader", crown), key!("marks.leader"))
            }
            Mark::Follower => (member("follower", disc()), key!("marks.follower")),
            Mark::Candidate => (member("candidate", disc()), key!("marks.candidate")),
            Mark::Value => {
                let value = html! { <>{disc()}<text class="applied" text-anchor="middle" y="4" font-size="11">{VALUE}</text></> };
                (member("follower", value), key!("marks.value"))
            }
            Mark::Meter => {
                let slots = [(-26, true), (-13, true), (0, false), (16, false), (29, false)].map(|(x, is_filled)| {
                    html! { <g class="slot" data-filled={is_filled.to_string()}><circle cx={x.to_string()} r="5" /></g> }
                });
                let meter = html! { <g class="meter">{for slots}<rect class="meter-tick" x="7" y="-8" width="2" height="16" /></g> };
                (member("follower", meter), key!("marks.meter"))
            }
            Mark::Crashed => {
                let cross = html! { <>{disc()}<path class="cross" d="M-8 -8L8 8M8 -8L-8 8" /></> };
                (member("crashed", cross), key!("marks.crashed"))
            }
            Mark::Timer => {
                let timer = html! {
                    <g class="timer" stroke-width="3">
                        <circle class="track" r="15" /><path class="arc" d="M0 -15A15 15 0 0 1 13 7" /><path class="tick" d="M-14 12l5 -4" />
                    </g>
                };
                (member("follower", timer), key!("marks.timer"))
            }
            Mark::Term => {
                let term = html! { <text class="term" text-anchor="middle" y="4">{"T1"}</text> };
                (member("follower", term), key!("marks.term"))
            }
            Mark::Request => (message("request", VALUE), key!("marks.request")),
            Mark::Answer => (message("", "✓"), key!("marks.answer")),
            Mark::Committed => (cell("committed"), key!("marks.committed")),
            Mark::Stored => (cell("stored"), key!("marks.stored")),
        }
    }
}

/// A button that opens the legend.
pub fn marks_button(has_shop: bool) -> Html {
    html! {
        <details class="marks">
            <summary class="btn">{tr!("marks.title")}</summary>
            <div class="marks-sheet" tabindex="0">{legend(has_shop)}</div>
        </details>
    }
}

/// The legend of all marks. With a shop, it also says what that leaves out.
pub fn legend(has_shop: bool) -> Html {
    html! {
        <>
            if has_shop {
                {marks(&Mark::OF_SHOP)}
                <p class="marks-note">{tr!("marks.shop-leaves-out")}</p>
            }
            {marks(&Mark::ALL)}
        </>
    }
}

/// The legend of some marks.
pub fn marks(marks: &[Mark]) -> Html {
    memo(marks.to_vec())
}

impl Memo for Vec<Mark> {
    fn view(&self) -> Html {
        let lines = self.iter().map(|mark| {
            let (picture, text) = mark.explained();
            let (name, more) = tr(text).split_once(". ").unwrap_or((tr(text), ""));
            html! { <li>{picture}<span><b>{name}{". "}</b>{more}</span></li> }
        });
        html! { <ul class="marks-list">{for lines}</ul> }
    }
}

//! The legend of the symbols in the cluster diagram and the Raft logs.

use super::pod::{customer_icon, pod_icon};
use crate::ui::scheduler::{Memo, memo};
use quorum_words::{Key, key, tr};
use yew::prelude::*;

/// The value shown in the legend's sample entries, messages and members. No lesson writes it, so a sample can't be taken
/// for a statement about the run.
const EXAMPLE_VALUE: &str = "abc";

/// A symbol that the legend explains.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum LegendSymbol {
    /// The crown of the leader.
    Leader,
    /// The plain circle of a follower.
    Follower,
    /// The dashed circle of a candidate.
    Candidate,
    /// The cross over a crashed member.
    Crashed,
    /// The arc that shows a member's election timer, with a tick mark where the timer expires.
    Timer,
    Term,
    Request,
    /// A response message.
    Response,
    /// The cross at the place where a message was dropped.
    LostMessage,
    Committed,
    /// A log entry that is persisted but not yet committed.
    Persisted,
    /// A running Kubernetes Pod, drawn as a storefront with a customer outside.
    Pod,
    /// A Kubernetes Pod that is not running, drawn as the outline of a storefront with a customer outside.
    StoppedPod,
    /// A heartbeat, or another routine message.
    Heartbeat,
    /// The value of an etcd key as a member has applied it, shown inside that member's circle.
    Value,
    /// The quorum meter: a row of dots that counts votes or acknowledgements, with a tick mark at the number needed.
    QuorumMeter,
    /// A log entry that is not yet on disk.
    Unsynced,
    NoOp,
}

impl LegendSymbol {
    /// The symbols that apply to every cluster, in legend order.
    pub(crate) const CLUSTER_SYMBOLS: [LegendSymbol; 16] = [
        LegendSymbol::Leader,
        LegendSymbol::Follower,
        LegendSymbol::Candidate,
        LegendSymbol::Crashed,
        LegendSymbol::Timer,
        LegendSymbol::Term,
        LegendSymbol::Value,
        LegendSymbol::QuorumMeter,
        LegendSymbol::Request,
        LegendSymbol::Response,
        LegendSymbol::LostMessage,
        LegendSymbol::Heartbeat,
        LegendSymbol::Committed,
        LegendSymbol::Persisted,
        LegendSymbol::Unsynced,
        LegendSymbol::NoOp,
    ];

    /// The additional symbols of the Kubernetes demo.
    const KUBERNETES: [LegendSymbol; 2] = [LegendSymbol::Pod, LegendSymbol::StoppedPod];

    /// Returns the symbol's icon and the translation key of its text, which has the form "Name. Details".
    fn icon_and_text(self) -> (Html, Key) {
        let member = |role: &'static str, content: Html| {
            html! {
                <svg viewBox="-36 -22 72 40" width="72" height="40" aria-hidden="true">
                    <g class="member" data-role={role} style="--term:var(--t1)">{content}</g>
                </svg>
            }
        };
        let disc = || html! { <circle class="disc" r="13" /> };
        let cell = |state: &'static str| {
            html! { <i class="cell" data-state={state} style="--term:var(--t1)"><b class="cell-term">{1}</b><span class="cell-value">{EXAMPLE_VALUE}</span></i> }
        };
        let message = |class: &'static str, text: &'static str| {
            html! { <i class={classes!("message", class)} style="--term:var(--t1)">{text}</i> }
        };
        let storefront = |is_running: bool| {
            html! { <svg viewBox="-26 -64 120 66" width="72" height="40" aria-hidden="true">{pod_icon(is_running)}{customer_icon(is_running)}</svg> }
        };
        match self {
            LegendSymbol::Pod => (storefront(true), key!("marks.pod")),
            LegendSymbol::StoppedPod => (storefront(false), key!("marks.unanswered")),
            LegendSymbol::Heartbeat => {
                let dot = html! { <g class="flight dot"><circle r="4" /></g> };
                (member("follower", dot), key!("marks.alive"))
            }
            LegendSymbol::Leader => {
                let crown =
                    html! { <>{disc()}<path class="crown" d="M-6 -15l2 -6l4 4l4 -4l2 6z" /></> };
                (member("leader", crown), key!("marks.leader"))
            }
            LegendSymbol::Follower => (member("follower", disc()), key!("marks.follower")),
            LegendSymbol::Candidate => (member("candidate", disc()), key!("marks.candidate")),
            LegendSymbol::Value => {
                let value = html! { <>{disc()}<text class="applied" text-anchor="middle" y="4" font-size="11">{EXAMPLE_VALUE}</text></> };
                (member("follower", value), key!("marks.value"))
            }
            LegendSymbol::QuorumMeter => {
                let slots = [(-26, true), (-13, true), (0, false), (16, false), (29, false)].map(|(x, is_filled)| {
                    html! { <g class="slot" data-filled={is_filled.to_string()}><circle cx={x.to_string()} r="5" /></g> }
                });
                let meter = html! { <g class="meter">{for slots}<rect class="meter-tick" x="7" y="-8" width="2" height="16" /></g> };
                (member("follower", meter), key!("marks.meter"))
            }
            LegendSymbol::Crashed => {
                let cross = html! { <>{disc()}<path class="cross" d="M-8 -8L8 8M8 -8L-8 8" /></> };
                (member("crashed", cross), key!("marks.crashed"))
            }
            LegendSymbol::Timer => {
                let timer = html! {
                    <g class="timer" stroke-width="3">
                        <circle class="track" r="15" /><path class="arc" d="M0 -15A15 15 0 0 1 13 7" /><path class="tick" d="M-14 12l5 -4" />
                    </g>
                };
                (member("follower", timer), key!("marks.timer"))
            }
            LegendSymbol::Term => {
                let term = html! { <text class="term" text-anchor="middle" y="4">{tr!("value.term", term = 1)}</text> };
                (member("follower", term), key!("marks.term"))
            }
            LegendSymbol::Request => (message("request", EXAMPLE_VALUE), key!("marks.request")),
            LegendSymbol::Response => (message("", "✓"), key!("marks.answer")),
            LegendSymbol::LostMessage => {
                let cross = html! { <g class="loss"><path d="M-6 -6L6 6M6 -6L-6 6" /></g> };
                (member("follower", cross), key!("marks.lost-message"))
            }
            LegendSymbol::Committed => (cell("committed"), key!("marks.committed")),
            LegendSymbol::Unsynced => (cell("unsynced"), key!("marks.unsynced")),
            LegendSymbol::NoOp => {
                let content = html! { <><b class="cell-term">{1}</b><span class="cell-value">{tr!("value.no-op")}</span></> };
                (
                    html! { <i class="cell no-op" data-state="committed" style="--term:var(--t1)">{content}</i> },
                    key!("marks.no-op"),
                )
            }
            LegendSymbol::Persisted => (cell("stored"), key!("marks.stored")),
        }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct LegendButtonProps {
    #[prop_or_default]
    pub has_kubernetes: bool,
}

/// The button that opens the legend. Escape closes it.
#[function_component]
pub(crate) fn LegendButton(props: &LegendButtonProps) -> Html {
    let is_open = use_state(|| false);
    let (toggled, escaped) = (is_open.clone(), is_open.clone());
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" && *escaped {
            event.stop_propagation();
            escaped.set(false);
        }
    };
    html! {
        <div class="marks" {onkeydown}>
            <button type="button" aria-expanded={is_open.to_string()} onclick={move |_| toggled.set(!*toggled)}>{tr!("marks.title")}</button>
            if *is_open { <div class="marks-sheet" tabindex="0" role="group" aria-label={tr!("marks.title")}>{view_legend(props.has_kubernetes)}</div> }
        </div>
    }
}

/// Renders the full legend. For the Kubernetes demo, it adds the Pod symbols and a note on what the demo omits.
pub(crate) fn view_legend(has_kubernetes: bool) -> Html {
    html! {
        <>
            if has_kubernetes {
                {view_symbols(&LegendSymbol::KUBERNETES)}
                <p class="marks-note">{tr!("marks.shop-leaves-out")}</p>
            }
            {view_symbols(&LegendSymbol::CLUSTER_SYMBOLS)}
        </>
    }
}

/// Renders a legend of only the given symbols.
pub(crate) fn view_symbols(symbols: &[LegendSymbol]) -> Html {
    memo(symbols.to_vec())
}

impl Memo for Vec<LegendSymbol> {
    fn view(&self) -> Html {
        let lines = self.iter().map(|symbol| {
            let (icon, text) = symbol.icon_and_text();
            let (name, details) = tr(text).split_once(". ").unwrap_or((tr(text), ""));
            html! { <li>{icon}<span><b>{name}{". "}</b>{details}</span></li> }
        });
        html! { <ul class="marks-list">{for lines}</ul> }
    }
}

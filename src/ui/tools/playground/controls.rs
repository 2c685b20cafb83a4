//! The controls that only the playground has: *Crash the leader*, the rewind slider, *Reset* and the cluster size.

use super::{Message, State};
use crate::ui::components::{PlaybackBar, input_value, on_click, term_style};
use crate::ui::player::{Permission, Player, dispatcher};
use quorum_view::names::format_duration;
use quorum_view::playground::{
    CLUSTER_SIZES, CrashButton, TourHighlight, TrackSegment, crashed_members,
};
use quorum_view::quorum_table::QuorumSize;
use quorum_view::stage::geometry::format_coord;
use quorum_words::tr;
use yew::prelude::*;

/// The resolution of the rewind slider.
const STEPS_PER_PERCENT: f64 = 10.0;

/// Renders the playback bar with the playground's additions, followed by `extra`.
pub(crate) fn view_playback_bar(
    state: &State,
    player: &Player,
    suggested: Option<TourHighlight>,
    extra: Html,
) -> Html {
    let crash = match state.crash_button {
        _ if crashed_members(player.session.world()).len() > 1 => {
            tr!("playground.restart-all").to_owned()
        }
        CrashButton::Restart(id) => tr!("value.restart", member = player.frame().names.member(id)),
        _ => tr!("playground.crash-leader").to_owned(),
    };
    let class = classes!(
        "btn",
        (suggested == Some(TourHighlight::Crash)).then_some("suggested")
    );
    let bar = PlaybackBar {
        start: html! {
            if player.permits(Permission::Crash) && player.script.is_none() {
                // It stays clickable while disabled, so that a click can show the reason.
                <button type="button" {class} data-press="crash" aria-disabled={(state.crash_button == CrashButton::NoLeader).then_some("true")}
                    onclick={on_click(Message::CrashOrRestart)}>{crash}</button>
            }
        },
        track: html! { if player.permits(Permission::ControlPlayback) { {view_rewind_slider(state, player)} } },
        end: html! { <><button type="button" class="btn ghost" data-press="reset" onclick={on_click(Message::Reset)}>{tr!("playground.reset")}</button>{extra}</> },
        suggested,
        ..PlaybackBar::default()
    };
    bar.view(player)
}

fn view_rewind_slider(state: &State, player: &Player) -> Html {
    let (track, scale) = (&state.track, state.track.clone());
    let oninput = dispatcher().reform(move |event: InputEvent| {
        let steps: u32 = input_value(&event).parse().unwrap_or_default();
        Message::Seek(scale.time_at(f64::from(steps) / STEPS_PER_PERCENT))
    });
    let markers: String = track
        .action_markers
        .iter()
        .map(|at| format!("M{} 0v1", format_coord(*at)))
        .collect();
    let steps = |percent: f64| ((percent * STEPS_PER_PERCENT).round() as u32).to_string();
    let render_segment = |segment: &TrackSegment| {
        html! {
            <rect x={format!("{}%", format_coord(segment.start_percent))} width={format!("{}%", format_coord(segment.length_percent))} height="100%"
                class={if segment.term.is_some() { "led" } else { "outage" }} style={segment.term.map(term_style)} />
        }
    };
    let now = player.session.now();
    let clock = format_duration(now.0);
    let is_empty = player.session.end().time.0 == 0;
    html! {
        <>
            <label class="pg-rewind" title={tr!("playground.rewind")}>
                <span class="pg-track">
                    <svg aria-hidden="true">
                        <pattern id="outage" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                            <rect width="5" height="5" /><rect class="stripe" width="2" height="5" />
                        </pattern>
                        {for track.segments.iter().map(render_segment)}
                        // A coming outage would answer the question in a scenario's caption.
                        if player.script.is_some() { <rect class="ahead" x={format!("{}%", format_coord(track.percent_at(now)))} width="100%" height="100%" /> }
                    </svg>
                    <svg class="pg-marks" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true"><path d={markers} /></svg>
                    <input type="range" min="0" max={steps(100.0)} value={steps(track.percent_at(now))} data-us={now.0.to_string()} aria-valuetext={clock.clone()}
                        aria-label={tr!("playground.rewind")} aria-disabled={is_empty.then_some("true")} {oninput} />
                </span>
            </label>
            <span class="pg-clock" title={tr!("play.time")}>{clock}</span>
        </>
    }
}

/// Renders the member count with its − and + buttons, the quorum, and the number of further members that can fail.
/// These two open the quorum table.
pub(crate) fn view_cluster_size(state: &State, player: &Player) -> Html {
    let members = player.frame().member_ids.len();
    let QuorumSize {
        quorum,
        fault_tolerance,
        ..
    } = QuorumSize::of(members);
    let vitals = &player.frame().health;
    let tolerance = match vitals.reachable.checked_sub(quorum) {
        _ if vitals.reachable == members => {
            html! { <>{tr!("playground.tolerance")}{" "}<b>{fault_tolerance}</b></> }
        }
        Some(0) => html! { <b>{tr!("playground.none-can-fail")}</b> },
        Some(1) => html! { <b>{tr!("playground.one-can-fail")}</b> },
        Some(n) => html! { <b>{tr!("playground.more-can-fail", n = n)}</b> },
        None => html! { <b class="warn">{tr!("playground.quorum-lost")}</b> },
    };
    let resize = |grows: bool| {
        let (id, name, symbol, limit) = if grows {
            ("more", tr!("playground.more"), "+", CLUSTER_SIZES.end())
        } else {
            ("fewer", tr!("playground.fewer"), "−", CLUSTER_SIZES.start())
        };
        html! {
            <button type="button" class="btn" data-press={id} aria-label={name} title={name}
                aria-disabled={(members == *limit).then_some("true")} onclick={on_click(Message::GrowOrShrinkCluster(grows))}>{symbol}</button>
        }
    };
    let count = match members {
        1 => tr!("playground.one-member").to_owned(),
        n => tr!("playground.members", n = n),
    };
    html! {
        <section class="pg-size" aria-label={tr!("playground.size")}>
            {resize(false)}<b role="status">{count}</b>{resize(true)}
            <button type="button" class="pg-quorum-button" data-press="quorum-table" title={tr!("quorum.title")}
                aria-expanded={state.shows_quorum_table.to_string()} onclick={on_click(Message::ToggleQuorumTable)}>
                <span>{tr!("playground.quorum")}{" "}<b>{quorum}</b></span>
                {" "}
                <span data-testid="tolerance">{tolerance}</span>
            </button>
        </section>
    }
}

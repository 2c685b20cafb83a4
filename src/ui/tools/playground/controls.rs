//! The playground's controls: fault buttons, playback buttons, rewind slider, speed menu and cluster size.

use super::{Message, State};
use crate::raft::quorum::majority;
use crate::ui::components::{
    STEP_BACK_ICON_PATH, STEP_FORWARD_ICON_PATH, glossary_term_button, input_value, on_click,
    selected_index, term_style,
};
use crate::ui::player::{Navigation, Permission, Player, Speed, dispatcher};
use crate::view::names::format_duration;
use crate::view::playground::{
    CLUSTER_SIZES, CrashButton, TourHighlight, TrackSegment, crashed_members,
};
use crate::view::stage::geometry::format_coord;
use crate::words::{key, tr};
use yew::prelude::*;

/// The fixed speeds in the speed menu, as [`Speed`] indexes. They range from 1/200 of real time to real time.
const FIXED_SPEEDS: [usize; 5] = [2, 4, 6, 8, 9];
/// The resolution of the rewind slider.
const STEPS_PER_PERCENT: f64 = 10.0;

/// Renders a button that stays focusable and clickable while disabled, so that a click can show the reason.
fn view_button(
    id: &'static str,
    class: Classes,
    is_disabled: bool,
    message: Message,
    content: Html,
) -> Html {
    html! {
        <button type="button" class={classes!("btn", class)} data-press={id} aria-disabled={is_disabled.then_some("true")}
            onclick={on_click(message)}>{content}</button>
    }
}

/// Renders *Crash the leader*, *Partition the network* and the playback buttons.
pub fn view_fault_and_play_buttons(
    state: &State,
    player: &Player,
    suggested: Option<TourHighlight>,
) -> Html {
    let class = |control| classes!((suggested == Some(control)).then_some("suggested"));
    let crash = match state.crash_button {
        _ if crashed_members(player.session.world()).len() > 1 => {
            tr!("playground.restart-all").to_owned()
        }
        CrashButton::Restart(id) => tr!("value.restart", member = player.frame.names.member(id)),
        _ => tr!("playground.crash-leader").to_owned(),
    };
    let network = if player.frame.partition_groups.len() > 1 {
        html! { {tr!("playground.heal")} }
    } else {
        html! {
            <>
                <span class="pg-long">{tr!("playground.partition")}</span>
                <span class="pg-short">{tr!("playground.partition-short")}</span>
            </>
        }
    };
    let has_no_leader = state.crash_button == CrashButton::NoLeader;
    html! {
        <div class="pg-actions">
            if player.permits(Permission::Crash) {
                {view_button("crash", class(TourHighlight::Crash), has_no_leader, Message::CrashOrRestart, html! { {crash} })}
            }
            if player.permits(Permission::Partition) {
                {view_button("network", class(TourHighlight::Partition), player.frame.member_ids.len() < 2, Message::PartitionOrHeal, network)}
            }
            {view_playback_buttons(player, class(TourHighlight::Play))}
        </div>
    }
}

/// Renders the play button between the two step buttons.
fn view_playback_buttons(player: &Player, play_class: Classes) -> Html {
    let icon_button = |id: &'static str,
                       class: Classes,
                       (name, shape): (&'static str, &'static str),
                       onclick: Callback<MouseEvent>| {
        html! {
            <button type="button" class={classes!("btn", class)} data-press={id} aria-label={name} title={name}
                data-speed={(id == "play").then(|| player.playback.speed_label())} {onclick}>
                <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"><path d={shape} fill="currentColor" /></svg>
            </button>
        }
    };
    let step = |id, look, forward| {
        let may_step = player.permits(Permission::ControlPlayback);
        may_step.then(|| {
            icon_button(
                id,
                classes!("ghost", "pg-step"),
                look,
                on_click(Navigation::StepSentence(forward)),
            )
        })
    };
    let play = if player.playback.appears_playing() {
        (tr!("play.pause"), "M2.5 1H6v12H2.5zM8 1h3.5v12H8z")
    } else {
        (tr!("play.play"), "M3.5 1l10 6-10 6z")
    };
    html! {
        <div class="pg-playback">
            {step("step-back", (tr!("play.step-back"), STEP_BACK_ICON_PATH), false)}
            {icon_button("play", classes!("pg-play", play_class), play, on_click(Message::PlayOrPause))}
            {step("step-forward", (tr!("play.step"), STEP_FORWARD_ICON_PATH), true)}
        </div>
    }
}

/// Renders the rewind slider, the speed menu and *Reset*, followed by `extra`.
pub fn view_rewind_bar(state: &State, player: &Player, extra: Html) -> Html {
    html! {
        <div class="pg-transport">
            if player.permits(Permission::ControlPlayback) {
                {view_rewind_slider(state, player)}
                {view_speed_menu(player)}
            }
            {view_button("reset", classes!("ghost"), false, Message::Reset, html! { {tr!("playground.reset")} })}
            {extra}
        </div>
    }
}

fn view_rewind_slider(state: &State, player: &Player) -> Html {
    let (track, scale) = (&state.track, state.track.clone());
    let oninput = dispatcher().reform(move |event: InputEvent| {
        let steps: u32 = input_value(&event).parse().unwrap_or_default();
        Message::Seek(scale.time_at(f64::from(steps) / STEPS_PER_PERCENT))
    });
    let marks: String = track
        .action_marks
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
    html! {
        <>
            <label class="pg-rewind" title={tr!("playground.rewind")}>
                <span class="pg-track">
                    <svg aria-hidden="true">
                        <pattern id="outage" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                            <rect width="5" height="5" /><rect class="stripe" width="2" height="5" />
                        </pattern>
                        {for track.segments.iter().map(render_segment)}
                    </svg>
                    <svg class="pg-marks" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true"><path d={marks} /></svg>
                    <input type="range" min="0" max={steps(100.0)} value={steps(track.percent_at(now))} data-us={now.0.to_string()} aria-valuetext={clock.clone()}
                        aria-label={tr!("playground.rewind")} {oninput} />
                </span>
            </label>
            <span class="pg-clock" title={tr!("play.time")}>{clock}</span>
        </>
    }
}

/// Renders the speed menu: a label that shows the actual playback speed, overlaid with an invisible `<select>`. A
/// visible `<select>` could only show the chosen option, which may just say "automatic".
fn view_speed_menu(player: &Player) -> Html {
    let playback = &player.playback;
    let fixed = (!playback.is_auto_speed()).then_some(playback.speed);
    // A URL can set a speed that the menu does not offer.
    let all = (0..=Speed::MAX_INDEX).map(Speed::from_index);
    let offered =
        all.filter(|speed| FIXED_SPEEDS.contains(&speed.index()) || Some(*speed) == fixed);
    let choices: Vec<Option<Speed>> = [None].into_iter().chain(offered.map(Some)).collect();
    let options = choices.iter().map(|choice| {
        let text = choice.map_or(tr!("playground.auto").to_owned(), Speed::long_label);
        html! { <option selected={*choice == fixed}>{text}</option> }
    });
    let options: Html = options.collect();
    let onchange =
        dispatcher().reform(move |event: Event| Message::SetSpeed(choices[selected_index(&event)]));
    let current = if playback.appears_playing() {
        playback.long_speed_label()
    } else {
        tr!("playground.paused").to_owned()
    };
    html! {
        <span class="pg-speed">
            <span data-testid="speed">{current}</span>
            <select aria-label={tr!("play.speed")} {onchange}>{options}</select>
        </span>
    }
}

/// Renders the member count with its − and + buttons, the quorum and the fault tolerance.
pub fn view_cluster_size(player: &Player) -> Html {
    let members = player.frame.member_ids.len();
    let quorum = majority(members);
    let resize = |grows: bool| {
        let (id, name, sign, limit) = if grows {
            ("more", tr!("playground.more"), "+", CLUSTER_SIZES.end())
        } else {
            ("fewer", tr!("playground.fewer"), "−", CLUSTER_SIZES.start())
        };
        html! {
            <button type="button" class="btn" data-press={id} aria-label={name} title={name}
                aria-disabled={(members == *limit).then_some("true")} onclick={on_click(Message::GrowOrShrinkCluster(grows))}>{sign}</button>
        }
    };
    let count = match members {
        1 => tr!("playground.one-member").to_owned(),
        n => tr!("playground.members", n = n),
    };
    html! {
        <section class="pg-size" aria-label={tr!("playground.size")}>
            {resize(false)}<b role="status">{count}</b>{resize(true)}
            <p>
                <span>{glossary_term_button(key!("word.quorum"), tr!("playground.quorum"))}{" "}<b>{quorum}</b></span>
                <span>{tr!("playground.tolerance")}{" "}<b>{members - quorum}</b></span>
            </p>
        </section>
    }
}

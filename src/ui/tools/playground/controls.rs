//! The buttons below the stage, the rewind slider with the speed menu, and the cluster size.

use super::{Message, State};
use crate::raft::quorum::majority;
use crate::sim::SimTime;
use crate::ui::elements::{chosen, click, define, term_style, typed};
use crate::ui::run::{Permission, Run, Speed, ask};
use crate::view::names::duration;
use crate::view::playground::{CLUSTER_SIZES, CrashButton, TourButton, TrackSegment};
use crate::view::stage::geometry::format_coord;
use crate::words::{key, tr};
use yew::prelude::*;

/// The fixed speeds of the menu, as steps of [`Speed`]: from 200× slower to real time.
const FIXED_SPEEDS: [usize; 5] = [2, 4, 6, 8, 9];
/// The slider's step, in milliseconds: about one hop of a message.
const SLIDER_STEP_MS: u64 = 10;

/// A button that stays focusable while it has nothing to do. A press then says why.
fn button(
    press: &'static str,
    class: Classes,
    is_idle: bool,
    message: Message,
    content: Html,
) -> Html {
    html! {
        <button type="button" class={classes!("btn", class)} data-press={press} aria-disabled={is_idle.then_some("true")}
            onclick={click(message)}>{content}</button>
    }
}

/// Renders *Crash the leader*, *Partition the network* and the play button.
pub fn actions(state: &State, run: &Run) -> Html {
    let class = |control| classes!((state.highlight() == Some(control)).then_some("suggested"));
    let crash = match state.crash_button {
        CrashButton::Restart(id) => tr!("value.restart", member = run.frame.names.member(id)),
        _ => tr!("playground.crash-leader").to_owned(),
    };
    let network = if run.frame.groups.len() > 1 {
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
            if run.permits(Permission::Crash) {
                {button("crash", class(TourButton::Crash), has_no_leader, Message::CrashOrRestart, html! { {crash} })}
            }
            if run.permits(Permission::Cut) {
                {button("network", class(TourButton::Partition), run.frame.ids.len() < 2, Message::PartitionOrHeal, network)}
            }
            {play_button(run)}
        </div>
    }
}

fn play_button(run: &Run) -> Html {
    let (name, shape) = if run.playback.seems_to_play() {
        (tr!("play.pause"), "M2.5 1H6v12H2.5zM8 1h3.5v12H8z")
    } else {
        (tr!("play.play"), "M3.5 1l10 6-10 6z")
    };
    html! {
        <button type="button" class="btn pg-play" data-press="play" aria-label={name} title={name}
            data-speed={run.playback.present_label()} onclick={click(Message::PlayOrPause)}>
            <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"><path d={shape} fill="currentColor" /></svg>
        </button>
    }
}

/// Renders the rewind slider, the speed menu and *Reset*.
pub fn transport(state: &State, run: &Run) -> Html {
    html! {
        <div class="pg-transport">
            if run.permits(Permission::Time) {
                {slider(state, run)}
                {speed_menu(run)}
            }
            {button("reset", classes!("ghost"), false, Message::Reset, html! { {tr!("playground.reset")} })}
        </div>
    }
}

fn slider(state: &State, run: &Run) -> Html {
    let rewind = &state.rewind;
    let step_us = SLIDER_STEP_MS * 1_000;
    let steps = |time: SimTime| time.since(rewind.from).div_ceil(step_us).to_string();
    let from = rewind.from;
    let oninput = ask().reform(move |event: InputEvent| {
        let steps: u64 = typed(&event).parse().unwrap_or_default();
        Message::Seek(from.after(steps * step_us))
    });
    let band = |band: &TrackSegment| {
        html! {
            <rect x={format!("{}%", format_coord(band.start))} width={format!("{}%", format_coord(band.length))} height="100%"
                class={if band.term.is_some() { "led" } else { "outage" }} style={band.term.map(term_style)} />
        }
    };
    let now = run.session.now();
    let clock = duration(now.0);
    html! {
        <>
            <label class="pg-rewind">
                <span>{tr!("playground.rewind")}</span>
                <span class="pg-track">
                    <svg aria-hidden="true">
                        <pattern id="outage" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                            <rect width="5" height="5" /><rect class="stripe" width="2" height="5" />
                        </pattern>
                        {for rewind.segments.iter().map(band)}
                    </svg>
                    <input type="range" min="0" max={steps(rewind.to)} value={steps(now)} aria-valuetext={clock.clone()}
                        aria-label={tr!("playground.rewind")} {oninput} />
                </span>
            </label>
            <span class="pg-clock" title={tr!("play.time")}>{clock}</span>
        </>
    }
}

/// Renders the present speed, over an invisible menu: a closed `<select>` could only show the chosen option.
fn speed_menu(run: &Run) -> Html {
    let playback = &run.playback;
    let fixed = (!playback.is_automatic()).then_some(playback.speed);
    // A URL can set a speed that the menu does not offer.
    let all = (0..=Speed::FASTEST).map(Speed::at);
    let offered = all.filter(|speed| FIXED_SPEEDS.contains(&speed.step()) || Some(*speed) == fixed);
    let choices: Vec<Option<Speed>> = [None].into_iter().chain(offered.map(Some)).collect();
    let options = choices.iter().map(|choice| {
        let text = choice.map_or(tr!("playground.auto").to_owned(), Speed::words);
        html! { <option selected={*choice == fixed}>{text}</option> }
    });
    let options: Html = options.collect();
    let onchange = ask().reform(move |event: Event| Message::SetSpeed(choices[chosen(&event)]));
    let present = if playback.seems_to_play() {
        playback.present_words()
    } else {
        tr!("playground.paused").to_owned()
    };
    html! {
        <span class="pg-speed">
            <span data-testid="speed">{present}</span>
            <select aria-label={tr!("play.speed")} {onchange}>{options}</select>
        </span>
    }
}

/// Renders the number of members, with the quorum and the fault tolerance.
pub fn size(run: &Run) -> Html {
    let members = run.frame.ids.len();
    let quorum = majority(members);
    let resize = |grows: bool| {
        let (press, name, sign, limit) = if grows {
            ("more", tr!("playground.more"), "+", CLUSTER_SIZES.end())
        } else {
            ("fewer", tr!("playground.fewer"), "−", CLUSTER_SIZES.start())
        };
        html! {
            <button type="button" class="btn" data-press={press} aria-label={name} title={name}
                aria-disabled={(members == *limit).then_some("true")} onclick={click(Message::Resize(grows))}>{sign}</button>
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
                <span>{define(key!("word.quorum"), tr!("playground.quorum"))}{" "}<b>{quorum}</b></span>
                <span>{tr!("playground.tolerance")}{" "}<b>{members - quorum}</b></span>
            </p>
        </section>
    }
}

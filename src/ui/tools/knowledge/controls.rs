//! What leads to another member, and through the time of this one.

use super::{Message, State};
use crate::base::CollectByInsert;
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::timeline::{MemberStatus, StatusInterval};
use crate::ui::elements::{BACK, FORWARD, chosen, shape_button, term_style, typing};
use crate::ui::pace::{Moving, mover};
use crate::ui::run::{Navigation, Run, ask};
use crate::view::commands::CommandTarget;
use crate::words::{key, tr};
use std::collections::BTreeMap;
use yew::prelude::*;

/// Says who somebody is, and lets them be another member that this one knows of.
pub fn chooser(state: &State, run: &Run) -> Html {
    let Some(known) = &state.known else {
        return Html::default();
    };
    let ids: Vec<NodeId> = known.ring.iter().map(|peer| peer.id).collect();
    let onchange = ask().reform(move |event: Event| {
        Navigation::Select(CommandTarget::Member(ids[chosen(&event)]), false)
    });
    let options = known.ring.iter().map(|peer| {
        html! { <option key={peer.id.0} selected={peer.id == run.member}>{tr!("know.title", member = peer.name)}</option> }
    });
    html! { <select id="know-who" aria-label={tr!("know.who")} {onchange}>{for options}</select> }
}

/// What the member has just done.
pub fn sentence(state: &State, run: &Run) -> Html {
    let said = match &state.known {
        Some(known) => known
            .deed
            .clone()
            .unwrap_or_else(|| tr!("know.only").to_owned()),
        None => tr!("know.absent", member = run.frame.names.member(run.member)),
    };
    // A screen reader would never stop while the run plays.
    let live = if run.playback.playing {
        "off"
    } else {
        "polite"
    };
    html! { <div class="say"><p data-testid="deed" aria-live={live}>{said}</p></div> }
}

/// The steps, the roles that the member had over time, and the clock. `play`: the button between the steps.
pub fn transport(run: &Run, play: Html) -> Html {
    let session = &run.session;
    let end = session.end().time.0.max(1);
    let mut lanes = session.summary().member_timelines().iter();
    let stretches = lanes
        .find(|lane| lane.member == run.member)
        .map_or(&[][..], |lane| &lane.stretches);
    // Each lies on the one before, and reaches to the end. Of those that begin at the same place only the last is seen.
    let places = stretches
        .iter()
        .map(|it| (1_000 * it.from.time.0 / end, it));
    let places: BTreeMap<u64, &StatusInterval> = places.collect_by_insert();
    let bars = places.into_iter().map(|(thousandths, stretch)| {
        let left = thousandths as f64 / 10.0;
        let standing = match stretch.standing {
            MemberStatus::Leader => "leads",
            MemberStatus::Candidate => "asks",
            MemberStatus::Follower => "follows",
            MemberStatus::Paused | MemberStatus::Crashed => "away",
        };
        html! { <i class={standing} style={format!("left:{left:.1}%;{}", term_style(stretch.term))} /> }
    });
    let oninput = typing(|us| Message::Seek(SimTime(us.parse::<f64>().unwrap_or(0.0) as u64)));
    html! {
        <>
            <div class="small-controls">
                {shape_button("btn ghost icon", key!("know.before"), BACK, Message::Step(false))}
                {play}
                {shape_button("btn ghost icon", key!("know.next"), FORWARD, Message::Step(true))}
            </div>
            <div class="own-time">
                <div aria-hidden="true">{for bars}</div>
                <input type="range" min="0" max={end.to_string()} step="any" value={session.now().0.to_string()}
                    aria-label={tr!("know.line")} aria-valuetext={session.now().to_string()} {oninput} />
            </div>
            <b class="time" data-testid="clock" role="timer" aria-label={tr!("play.time")}>
                {mover("span", "", Moving::Clock, Html::default())}
            </b>
        </>
    }
}

//! What leads to another member, and through the time of this one.

use super::{Message, State};
use crate::base::CollectByInsert;
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::timeline::{MemberStatus, StatusInterval};
use crate::ui::components::{
    STEP_BACK_ICON, STEP_FORWARD_ICON, on_input, selected_index, svg_button, term_style,
};
use crate::ui::player::{Navigation, Player, dispatcher};
use crate::ui::scheduler::{MotionKind, view_animated};
use crate::view::commands::CommandTarget;
use crate::words::{key, tr};
use std::collections::BTreeMap;
use yew::prelude::*;

/// Says who somebody is, and lets them be another member that this one knows of.
pub fn view_member_picker(state: &State, player: &Player) -> Html {
    let Some(known) = &state.knowledge else {
        return Html::default();
    };
    let ids: Vec<NodeId> = known.ring.iter().map(|peer| peer.id).collect();
    let onchange = dispatcher().reform(move |event: Event| {
        Navigation::Select(CommandTarget::Member(ids[selected_index(&event)]), false)
    });
    let options = known.ring.iter().map(|peer| {
        html! { <option key={peer.id.0} selected={peer.id == player.selected_member}>{tr!("know.title", member = peer.name)}</option> }
    });
    html! { <select id="know-who" aria-label={tr!("know.who")} {onchange}>{for options}</select> }
}

/// What the member has just done.
pub fn view_status_line(state: &State, player: &Player) -> Html {
    let text = match &state.knowledge {
        Some(known) => known
            .deed
            .clone()
            .unwrap_or_else(|| tr!("know.only").to_owned()),
        None => tr!(
            "know.absent",
            member = player.frame.names.member(player.selected_member)
        ),
    };
    // A screen reader would never stop while the run plays.
    let live = if player.playback.is_playing {
        "off"
    } else {
        "polite"
    };
    html! { <div class="say"><p data-testid="deed" aria-live={live}>{text}</p></div> }
}

/// The steps, the roles that the member had over time, and the clock. `play`: the button between the steps.
pub fn view_transport(player: &Player, play: Html) -> Html {
    let session = &player.session;
    let end = session.end().time.0.max(1);
    let mut lanes = session.summary().member_timelines().iter();
    let intervals = lanes
        .find(|lane| lane.member == player.selected_member)
        .map_or(&[][..], |lane| &lane.stretches);
    // Each lies on the one before, and reaches to the end. Of those that begin at the same place only the last is seen.
    let starts = intervals
        .iter()
        .map(|it| (1_000 * it.from.time.0 / end, it));
    let starts: BTreeMap<u64, &StatusInterval> = starts.collect_by_insert();
    let bars = starts.into_iter().map(|(thousandths, interval)| {
        let left = thousandths as f64 / 10.0;
        let class = match interval.standing {
            MemberStatus::Leader => "leads",
            MemberStatus::Candidate => "asks",
            MemberStatus::Follower => "follows",
            MemberStatus::Paused | MemberStatus::Crashed => "away",
        };
        html! { <i class={class} style={format!("left:{left:.1}%;{}", term_style(interval.term))} /> }
    });
    let oninput = on_input(|us| Message::Seek(SimTime(us.parse::<f64>().unwrap_or(0.0) as u64)));
    html! {
        <>
            <div class="small-controls">
                {svg_button("btn ghost icon", key!("know.before"), STEP_BACK_ICON, Message::Step(false))}
                {play}
                {svg_button("btn ghost icon", key!("know.next"), STEP_FORWARD_ICON, Message::Step(true))}
            </div>
            <div class="own-time">
                <div aria-hidden="true">{for bars}</div>
                <input type="range" min="0" max={end.to_string()} step="any" value={session.now().0.to_string()}
                    aria-label={tr!("know.line")} aria-valuetext={session.now().to_string()} {oninput} />
            </div>
            <b class="time" data-testid="clock" role="timer" aria-label={tr!("play.time")}>
                {view_animated("span", "", MotionKind::ClockText, Html::default())}
            </b>
        </>
    }
}

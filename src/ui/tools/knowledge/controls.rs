//! The controls of the single-member view: member picker, status line and time slider.

use super::{Message, State};
use crate::ui::components::{on_input, selected_index, term_style};
use crate::ui::player::{Navigation, Player, dispatcher};
use crate::ui::scheduler::{MotionKind, view_animated};
use quorum_base::CollectByInsert;
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{MemberStatus, StatusInterval};
use quorum_view::commands::CommandTarget;
use quorum_words::tr;
use std::collections::BTreeMap;
use yew::prelude::*;

/// Renders the dropdown for switching to another member's point of view. It omits members unknown to the current one.
pub(crate) fn view_member_picker(state: &State, player: &Player) -> Html {
    let Some(known) = &state.knowledge else {
        return Html::default();
    };
    let ids: Vec<NodeId> = known.peers.iter().map(|peer| peer.id).collect();
    let onchange = dispatcher().reform(move |event: Event| {
        Navigation::Select(CommandTarget::Member(ids[selected_index(&event)]), false)
    });
    let options = known.peers.iter().map(|peer| {
        html! { <option key={peer.id.0} selected={peer.id == player.selected_member()}>{tr!("know.title", member = peer.name)}</option> }
    });
    html! { <select id="know-who" aria-label={tr!("know.who")} {onchange}>{for options}</select> }
}

/// Renders a status line that describes the selected member's most recent action.
pub(crate) fn view_status_line(state: &State, player: &Player) -> Html {
    let text = match state.knowledge.as_ref().map(|known| &known.last_decision) {
        Some(Some(action)) => action.clone(),
        Some(None) => tr!("know.only").to_owned(),
        None => {
            let member = player.frame().names.member(player.selected_member());
            tr!("know.absent", member = member)
        }
    };
    // During playback, a live region would make a screen reader talk constantly.
    let is_playing = player.playback.is_playing;
    let live = if is_playing { "off" } else { "polite" };
    html! { <div class="say"><p data-testid="deed" aria-live={live}>{text}</p></div> }
}

/// Renders a time slider that shows the member's roles over time, and the clock.
pub(crate) fn view_time_slider(player: &Player) -> Html {
    let session = &player.session;
    let end = session.end().time.0.max(1);
    let mut lanes = session.summary().member_timelines().iter();
    let lane = lanes.find(|lane| lane.member == player.selected_member());
    let intervals = lane.map_or(&[][..], |lane| &lane.stretches);
    // Each bar extends to the end and covers the previous one, so keep only the last bar for each start position.
    let starts = intervals.iter().map(|i| (1_000 * i.from.time.0 / end, i));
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
    // Rust's float parser would add 10 kB to the download.
    let oninput = on_input(|us| Message::Seek(SimTime(web_sys::js_sys::parse_float(&us) as u64)));
    html! {
        <>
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

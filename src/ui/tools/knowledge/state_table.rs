//! The table of one member's log, role, vote and timer. Its peers' logs, which it cannot see, are placeholders.

use super::diagram::view_term_colored_text;
use super::{CROWDED_MEMBER_COUNT, Message, State};
use crate::ui::components::{
    button, cell_aria_label, cell_state_attribute, cell_text, term_style, view_cell_content,
};
use quorum_raft::Index;
use quorum_view::LogCell;
use quorum_view::knowledge::{Knowledge, Peer};
use quorum_view::replication::Abbreviations;
use quorum_words::tr;
use yew::prelude::*;

/// Renders the table of one member's state. `can_seek` is whether the user is allowed to move the playhead.
pub(crate) fn view_own_state(state: &State, can_seek: bool) -> Html {
    let Some(known) = &state.knowledge else {
        return html! { <section class="has" /> };
    };
    // In a large cluster, the peers' rows would push the member's state out of view. They go below it instead, and only
    // if something is known about the peer's log.
    let is_first =
        |peer: &&Peer| peer.id == known.member || known.peers.len() < CROWDED_MEMBER_COUNT;
    let (first, mut rest): (Vec<&Peer>, Vec<&Peer>) = known.peers.iter().partition(is_first);
    rest.retain(|peer| peer.match_index.is_some());
    let rows = first.into_iter().map(|peer| {
        if peer.id == known.member {
            view_own_log(known, peer)
        } else {
            view_peer_log(peer)
        }
    });
    let state_rows = known.own_state.iter().map(|state_row| {
        html! {
            <div data-vote={state_row.has_voted.map(|_| "true")}>
                <dt>{state_row.name}</dt>
                <dd>
                    {view_term_colored_text(&state_row.line)}
                    if state_row.has_voted == Some(true) && can_seek { {" "}{button("quiet", tr!("know.vote.go"), Message::SeekToVote)} }
                </dd>
            </div>
        }
    });
    html! {
        <section class="has" tabindex="0" aria-label={tr!("know.has")} data-testid="has">
            <h2>{tr!("know.has")}</h2>
            <ul>{for rows}</ul>
            <dl>{for state_rows}</dl>
            if !rest.is_empty() { <ul>{for rest.into_iter().map(view_peer_log)}</ul> }
        </section>
    }
}

fn view_own_log(known: &Knowledge, me: &Peer) -> Html {
    const MAX_LABEL_WIDTH: usize = 6;
    let abbreviations = Abbreviations::of_entries(
        &mut known.log.iter().map(|it| &it.1.label[..]),
        MAX_LABEL_WIDTH,
    );
    let entry = |(index, cell): &(Index, LogCell)| {
        html! {
            <span class="entry" style={term_style(cell.term)} role="img" aria-label={cell_aria_label(index.0, cell)}>
                <span class="index">{index.to_string()}</span>
                <span class="cell" data-state={cell_state_attribute(cell.state)}>{view_cell_content(cell, cell_text(cell, &abbreviations))}</span>
            </span>
        }
    };
    html! {
        <li class="mine">
            <b>{me.name.clone()}</b>
            <span class="entries">
                if known.log.is_empty() { <span class="dim">{tr!("know.log.empty")}</span> }
                {for known.log.iter().map(entry)}
            </span>
        </li>
    }
}

fn view_peer_log(peer: &Peer) -> Html {
    let text = match peer.match_index {
        Some(index) => tr!("know.stored", index = index),
        None => tr!("know.unseen").to_owned(),
    };
    html! { <li><span>{peer.name.clone()}</span>{" "}<span class="cloth">{text}</span></li> }
}

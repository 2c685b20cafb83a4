//! What one member has: its log between those that it cannot see, its role, its vote and its timer.

use super::picture::line;
use super::{CROWD, Message, State};
use crate::raft::Index;
use crate::ui::elements::{button, cell_label, cell_state, cell_text, term_style};
use crate::view::LogCell;
use crate::view::knowledge::{Knowledge, Peer};
use crate::words::tr;
use yew::prelude::*;

/// `travels`: whether a person may go to other moments.
pub fn table(state: &State, travels: bool) -> Html {
    let Some(known) = &state.known else {
        return html! { <section class="has" /> };
    };
    // In a crowd, the rows of the others would push the facts out of sight. Those that say something come behind them.
    let stands_first = |peer: &&Peer| peer.id == known.member || known.ring.len() < CROWD;
    let (first, mut behind): (Vec<&Peer>, Vec<&Peer>) = known.ring.iter().partition(stands_first);
    behind.retain(|peer| peer.stored.is_some());
    let rows = first.into_iter().map(|peer| match peer.id == known.member {
        true => own(known, peer),
        false => other(peer),
    });
    let facts = known.facts.iter().map(|fact| {
        html! {
            <div data-vote={fact.has_voted.map(|_| "true")}>
                <dt>{fact.name}</dt>
                <dd>
                    {line(&fact.line)}
                    if fact.has_voted == Some(true) && travels { {" "}{button("quiet", tr!("know.vote.go"), Message::Vote)} }
                </dd>
            </div>
        }
    });
    html! {
        <section class="has" tabindex="0" aria-label={tr!("know.has")} data-testid="has">
            <h2>{tr!("know.has")}</h2>
            <ul>{for rows}</ul>
            <dl>{for facts}</dl>
            if !behind.is_empty() { <ul>{for behind.into_iter().map(other)}</ul> }
        </section>
    }
}

fn own(known: &Knowledge, me: &Peer) -> Html {
    let entry = |(index, cell): &(Index, LogCell)| {
        html! {
            <span class="entry" style={term_style(cell.term)} role="img" aria-label={cell_label(index.0, cell)}>
                <span class="index">{index.to_string()}if cell.term.0 > 0 { <b>{format!(" T{}", cell.term)}</b> }</span>
                <span class="cell" data-state={cell_state(cell.state)}>{cell_text(cell)}</span>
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

fn other(peer: &Peer) -> Html {
    let said = match peer.stored {
        Some(index) => tr!("know.stored", index = index),
        None => tr!("know.unseen").to_owned(),
    };
    html! { <li><span>{peer.name.clone()}</span>{" "}<span class="cloth">{said}</span></li> }
}

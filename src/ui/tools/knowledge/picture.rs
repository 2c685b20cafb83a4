//! The ring as one member has heard of it, with the last message in its middle.

use super::{CROWD, State};
use crate::cluster::Address;
use crate::ui::elements::{crown, role_name, term_style, timer};
use crate::view::knowledge::{Knowledge, Peer, ReceivedMessage, TermSentence};
use crate::view::stage::geometry::{Point, ring_angle};
use crate::view::{RoleView, names};
use crate::words::tr;
use yew::prelude::*;

/// The radius of a member in its own small picture, and that of its timer.
const RADIUS: f64 = 30.0;
const TIMER: f64 = 38.0;

pub fn picture(state: &State) -> Html {
    let Some(known) = &state.known else {
        return html! { <div class="knows" /> };
    };
    let count = known.ring.len();
    let place = |id| {
        known
            .ring
            .iter()
            .position(|peer| peer.id == id)
            .map(|at| place(at, count))
    };
    let me = place(known.member).unwrap_or_default();
    let sender = match &known.message {
        Ok(ReceivedMessage {
            from: Address::Member(id),
            ..
        }) => place(*id),
        _ => None,
    };
    let peers = known.ring.iter().map(|peer| {
        let at = place(peer.id).unwrap_or_default();
        let is_me = peer.id == known.member;
        html! {
            <li class={if is_me { "me" } else { "peer" }} data-led={peer.led.to_string()} key={peer.id.0} style={placed(at)} data-place={side(at)}>
                {if is_me { own(known, peer) } else { other(peer) }}
            </li>
        }
    });
    let hue = known.message.as_ref().ok().and_then(|message| message.term);
    let hue = hue.map_or("--term:var(--ink2)", term_style);
    // From the sender through the card to the member.
    let way = sender.into_iter().chain([Point::default(), me]);
    let way: Vec<String> = way.map(|at| format!("{:.3},{:.3}", at.x, at.y)).collect();
    html! {
        <div class="knows" data-crowded={(count >= CROWD).to_string()} data-testid="knows">
            <div class="circle" style={format!("{};--count:{count}", placed(me))}>
                if known.message.is_ok() {
                    <svg class="way" viewBox="-1 -1 2 2" preserveAspectRatio="none" style={hue} aria-hidden="true">
                        <polyline points={way.join(" ")} />
                    </svg>
                }
                {match &known.message {
                    Ok(message) => html! {
                        <div class="mail" style={hue} data-testid="mail">
                            <p class="from"><b>{message.sender.clone()}</b>{" "}<span>{message.label.clone()}</span></p>
                            {for message.lines.iter().map(|said| html! { <p>{line(said)}</p> })}
                        </div>
                    },
                    Err(silence) => html! { <div class="mail none" data-testid="mail"><p>{silence.clone()}</p></div> },
                }}
                <ul>{for peers}</ul>
            </div>
        </div>
    }
}

/// Where a member is, from -1 to 1 in both directions. The ring is nearly a square, which leaves its middle to the message.
fn place(member: usize, count: usize) -> Point {
    let at = Point::at_angle(ring_angle(member, count));
    let edge = at.x.abs().max(at.y.abs());
    Point::new(at.x / edge, at.y / edge)
}

/// For the style sheet, which puts a name where the message is not.
fn side(at: Point) -> &'static str {
    match (at.x.abs(), at.y) {
        (..0.01, ..0.0) => "top",
        (_, ..0.01) => "above",
        _ => "below",
    }
}

fn placed(at: Point) -> String {
    format!("--x:{:.3};--y:{:.3}", at.x, at.y)
}

fn own(known: &Knowledge, me: &Peer) -> Html {
    let role = role_name(known.role);
    html! {
        <>
            <svg viewBox="-50 -50 100 100" style={term_style(known.term)} role="img"
                aria-label={format!("{}, {}", me.name, names::role(known.role, known.term))}>
                <circle class="spoken-ring" r="47" />
                <g class="member" data-role={role}>
                    if let Some(running) = known.timer { {timer(running, TIMER, 1.0)} }
                    if known.role == RoleView::Leader { {crown(RADIUS - 3.0, 1.0)} }
                    <circle class="disc" r={RADIUS.to_string()} />
                </g>
                <g class="member-text" data-role={role}>
                    <text class="number" y="0">{me.sign.clone()}</text>
                    <text class="term-number" y="17">{format!("T{}", known.term)}</text>
                </g>
            </svg>
            <p><b>{tr!("know.you")}</b></p>
        </>
    }
}

fn other(peer: &Peer) -> Html {
    html! {
        <>
            <svg viewBox="-50 -50 100 100" aria-hidden="true">
                if peer.led { {crown(RADIUS - 3.0, 1.0)} }
                <circle class="disc" r={RADIUS.to_string()} />
                <text class="number" y={if peer.term.is_some() { "0" } else { "7" }}>{peer.sign.clone()}</text>
                if let Some(term) = peer.term { <text class="term-number" y="17">{format!("T{term}")}</text> }
            </svg>
            <p><b>{peer.name.clone()}</b>{" "}<span>{peer.heard.clone()}</span></p>
            if let Some(term) = peer.term { <p class="visually-hidden">{" "}{tr!("know.term", n = term)}</p> }
        </>
    }
}

/// A sentence whose term has its hue.
pub(super) fn line(line: &TermSentence) -> Html {
    html! {
        <>
            {line.before.clone()}
            if let Some((term, words)) = &line.term { <b class="term" style={term_style(*term)}>{words.clone()}</b> }
            {line.after.clone()}
        </>
    }
}

//! The cluster diagram as one member knows it, with the last message that it received in the center.

use super::{CROWDED_MEMBER_COUNT, State};
use crate::ui::components::{election_timer_arc, leader_crown, role_attribute, term_style};
use quorum_cluster::Address;
use quorum_view::knowledge::{Knowledge, Peer, TermColouredText};
use quorum_view::stage::geometry::{Point, ring_angle};
use quorum_view::{RoleView, names};
use quorum_words::tr;
use yew::prelude::*;

/// The radius of the circle that represents a member. Each member is a separate SVG with a 100 × 100 view box.
const MEMBER_RADIUS: f64 = 30.0;
const TIMER_RADIUS: f64 = 38.0;

pub(crate) fn view_diagram(state: &State) -> Html {
    let Some(known) = &state.knowledge else {
        return html! { <div class="knows" /> };
    };
    let count = known.peers.len();
    let position_of = |id| {
        let index = known.peers.iter().position(|peer| peer.id == id)?;
        Some(member_position(index, count))
    };
    let me = position_of(known.member).unwrap_or_default();
    let sender = match known.message.as_ref().map(|message| message.from) {
        Ok(Address::Member(id)) => position_of(id),
        _ => None,
    };
    let peers = known.peers.iter().map(|peer| {
        let at = position_of(peer.id).unwrap_or_default();
        let is_me = peer.id == known.member;
        html! {
            <li class={if is_me { "me" } else { "peer" }} data-led={peer.was_leader.to_string()} key={peer.id.0} style={position_style(at)} data-place={label_side(at)}>
                {if is_me { view_self(known, peer) } else { view_peer(peer) }}
            </li>
        }
    });
    let hue = known.message.as_ref().ok().and_then(|message| message.term);
    let hue = hue.map_or("--term:var(--ink2)", term_style);
    // The line runs from the sender through the message card to the receiving member.
    let path = sender.into_iter().chain([Point::default(), me]);
    let path: Vec<String> = path.map(|at| format!("{:.3},{:.3}", at.x, at.y)).collect();
    html! {
        <div class="knows" data-crowded={(count >= CROWDED_MEMBER_COUNT).to_string()} data-testid="knows">
            <div class="circle" style={format!("{};--count:{count}", position_style(me))}>
                if known.message.is_ok() {
                    <svg class="way" viewBox="-1 -1 2 2" preserveAspectRatio="none" style={hue} aria-hidden="true">
                        <polyline points={path.join(" ")} />
                    </svg>
                }
                {match &known.message {
                    Ok(message) => html! {
                        <div class="mail" style={hue} data-testid="mail">
                            <p class="from"><b>{message.sender.clone()}</b>{" "}<span>{message.label.clone()}</span></p>
                            {for message.lines.iter().map(|text| html! { <p>{view_term_colored_text(text)}</p> })}
                        </div>
                    },
                    Err(empty_text) => html! { <div class="mail none" data-testid="mail"><p>{empty_text.clone()}</p></div> },
                }}
                <ul>{for peers}</ul>
            </div>
        </div>
    }
}

/// Returns a member's position, with both coordinates from -1 to 1. The members lie on a square instead of a circle,
/// which leaves more space for the message in the center.
fn member_position(member: usize, count: usize) -> Point {
    let at = Point::on_unit_circle(ring_angle(member, count));
    let edge = at.x.abs().max(at.y.abs());
    Point::new(at.x / edge, at.y / edge)
}

/// Returns the `data-place` attribute, which puts a member's name above or below its circle. `at` is the member's
/// position. The side is chosen so that the name doesn't overlap the message in the diagram's center.
fn label_side(at: Point) -> &'static str {
    match (at.x.abs(), at.y) {
        (..0.01, ..0.0) => "top",
        (_, ..0.01) => "above",
        _ => "below",
    }
}

fn position_style(at: Point) -> String {
    format!("--x:{:.3};--y:{:.3}", at.x, at.y)
}

fn view_self(known: &Knowledge, me: &Peer) -> Html {
    let role = role_attribute(known.role);
    html! {
        <>
            <svg viewBox="-50 -50 100 100" style={term_style(known.term)} role="img"
                aria-label={format!("{}, {}", me.name, names::role_and_term_text(known.role, known.term))}>
                <circle class="spoken-ring" r="47" />
                <g class="member" data-role={role}>
                    if let Some(running) = known.timer { {election_timer_arc(running, TIMER_RADIUS, 1.0, false)} }
                    if known.role == RoleView::Leader { {leader_crown(MEMBER_RADIUS - 3.0, 1.0)} }
                    <circle class="disc" r={MEMBER_RADIUS.to_string()} />
                </g>
                <g class="member-text" data-role={role}>
                    <text class="number" y="0">{me.monogram.clone()}</text>
                    <text class="term-number" y="17">{format!("T{}", known.term)}</text>
                </g>
            </svg>
            <p><b>{tr!("know.you")}</b></p>
        </>
    }
}

fn view_peer(peer: &Peer) -> Html {
    html! {
        <>
            <svg viewBox="-50 -50 100 100" aria-hidden="true">
                if peer.was_leader { {leader_crown(MEMBER_RADIUS - 3.0, 1.0)} }
                <circle class="disc" r={MEMBER_RADIUS.to_string()} />
                <text class="number" y={if peer.term.is_some() { "0" } else { "7" }}>{peer.monogram.clone()}</text>
                if let Some(term) = peer.term { <text class="term-number" y="17">{format!("T{term}")}</text> }
            </svg>
            <p><b>{peer.name.clone()}</b>{" "}<span>{peer.last_contact_text.clone()}</span></p>
            if let Some(term) = peer.term { <p class="visually-hidden">{" "}{tr!("know.term", n = term)}</p> }
        </>
    }
}

/// Renders a sentence in which the Raft term, if there is one, is shown in that term's color.
pub(super) fn view_term_colored_text(line: &TermColouredText) -> Html {
    html! {
        <>
            {line.before.clone()}
            if let Some((term, text)) = &line.term { <b class="term" style={term_style(*term)}>{text.clone()}</b> }
            {line.after.clone()}
        </>
    }
}

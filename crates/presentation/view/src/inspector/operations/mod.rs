//! The operations of clients in lanes, one per key, with the faults on the same time axis, like the pictures of
//! porcupine: a bar from the call to the return, open at its end if nobody knows the result, a mark where a write takes
//! effect, and a frame around operations that contradict each other.
//!
//! It is a [`Picture`] like that of the sequence view, with a row per member on top that shows who is leader and who is
//! down. Unlike there, operations after the playhead are drawn too (under a veil), so that they stay in sight when
//! somebody steps from one to the next.

mod bars;
mod fit;
mod lanes;
mod slowest;
#[cfg(test)]
mod tests;

pub use bars::{OperationPage, operation_page};
pub use fit::{LEAST_US, span};
#[expect(deprecated, reason = "released names, for programs that use them")]
pub use slowest::{Cause, Slow, slowest};

use super::keys::{clipped, legible};
use crate::member_names::Names;
use crate::packets::at;
use crate::sequence::lanes::{HALF_MOMENT, background, marks};
use crate::sequence::{Form, LaneView, Look, Picture, Plot, Spot, Thing, View};
use crate::stage::geometry::Point;
use bars::Drawn;
#[doc(hidden)]
pub use lanes::share_keys;
use lanes::{LaneKey, lanes_of};
use quorum_cluster::{
    Action, Address, Evidence, Observation, OperationId, TraceEventKind, Violation,
};
use quorum_raft::{NodeId, Term};
use quorum_timeline::{MemberStatus, Position, Session};

/// The height of a member's row, in pixels.
const MEMBER: f64 = 15.0;
/// The height of a row of operations, and of a bar in it, in pixels.
const ROW: f64 = 19.0;
const BAR: f64 = 14.0;
/// The distance between two lanes, in pixels.
const GAP: f64 = 9.0;
/// If there are more members than this, those that are followers all the time are left out.
const MEMBERS: usize = 7;
/// The most characters of a key that fit beside its lane.
const NAME: usize = 40;

/// What is to be drawn.
#[derive(Clone, PartialEq, Debug)]
pub struct Wanted {
    /// The time in sight.
    pub view: View,
    /// Width and height of the picture, in pixels.
    pub size: (f64, f64),
    /// Only keys that begin with this are shown.
    pub prefix: String,
    /// The operation that is selected.
    pub chosen: Option<OperationId>,
}

pub fn clients(session: &Session, wanted: &Wanted) -> Picture {
    let plot = Plot::new(wanted.view, wanted.size);
    let mut picture = Picture {
        playhead: plot.x(session.now()),
        ..Picture::default()
    };
    let (names, (top, _)) = (Names::of(session.world()), plot.edges());
    // Leaves room for the mark of an election above the row.
    let mut y = top + 16.0;
    for (id, term) in shown_members(session, &plot) {
        picture.lanes.push(LaneView {
            of: Some(Address::Member(id)),
            name: names.member(id),
            y: y + MEMBER / 2.0,
            term,
            ..LaneView::default()
        });
        y += MEMBER;
    }
    actions(&mut picture, session, &plot, (top + 4.0, &names));
    y += GAP;
    let mut lanes = lanes_of(session, wanted, &plot, &mut picture.left_out);
    for lane in &mut lanes {
        let rows = lane.stack(&plot);
        let height = rows as f64 * ROW;
        picture.lanes.push(LaneView {
            name: name(&lane.key),
            y: y + height / 2.0,
            ..LaneView::default()
        });
        let edge = Form::Path(format!(
            "M0 {}H{}",
            (y - GAP / 2.0) as i64,
            plot.width as i64
        ));
        picture.add(Look::Grid, edge, None);
        lane.y = y;
        y += height + GAP;
    }
    picture.height = y + GAP;
    // Lines that cross all lanes go down to the end of the last one.
    let plot = Plot::new(
        wanted.view,
        (wanted.size.0, wanted.size.1.max(picture.height)),
    );
    let (chronicle, now) = (session.summary(), session.position());
    picture.axis = plot.axis();
    background(&mut picture, chronicle, now.time, &plot, HALF_MOMENT);
    marks(&mut picture, chronicle, now, &plot, false);
    Drawn::new(session, wanted, &plot).draw(&mut picture, &lanes);
    picture.sort();
    picture
}

fn name(key: &LaneKey) -> String {
    match key {
        LaneKey::Span(key, end) if end.is_empty() => clipped(&legible(key), NAME),
        LaneKey::Span(key, end) if *end == quorum_kv::prefix_end(key) && !key.is_empty() => {
            format!("{}*", clipped(&legible(key), NAME))
        }
        LaneKey::Span(key, end) if end[..] == [0] => format!("≥ {}", clipped(&legible(key), NAME)),
        LaneKey::Span(key, end) => {
            let (key, end) = (legible(key), legible(end));
            format!("{}…{}", clipped(&key, NAME / 2), clipped(&end, NAME / 2))
        }
        LaneKey::None => "–".to_owned(),
    }
}

/// The members that have a row, with their terms.
fn shown_members(session: &Session, plot: &Plot) -> Vec<(NodeId, Term)> {
    let lanes = session.summary().member_timelines();
    let mut shown = Vec::new();
    for lane in lanes {
        let first = lane
            .stretches
            .partition_point(|s| s.from.time <= plot.view.start());
        let in_sight = lane.stretches[first.saturating_sub(1)..].iter();
        let mut in_sight = in_sight.take_while(|s| s.from.time <= plot.view.to());
        if lanes.len() <= MEMBERS || in_sight.any(|s| s.standing != MemberStatus::Follower) {
            shown.push((
                lane.member,
                crate::members::term_of(session.world(), lane.member),
            ));
        }
    }
    shown
}

/// Marks the actions on the time axis, except for requests.
fn actions(picture: &mut Picture, session: &Session, plot: &Plot, (y, names): (f64, &Names)) {
    let facts = session
        .branch_trace()
        .between(plot.view.start(), plot.view.to());
    for event in facts {
        let TraceEventKind::Acted(action) = &event.fact else {
            continue;
        };
        if matches!(
            **action,
            Action::Request { .. }
                | Action::Run { .. }
                | Action::Feed { .. }
                | Action::Interrupt { .. }
        ) {
            continue;
        }
        let place = Point::new(plot.x(event.time), y);
        let mark = Form::Text(place.moved(0.0, 4.0), "▾".to_owned());
        picture.add(Look::Mark, mark, None);
        let spot = Spot {
            thing: Thing::Deed(at(event)),
            from: place,
            to: place,
            description: names.fact_words(event).unwrap_or_default(),
        };
        add_spot(picture, spot);
    }
}

/// Adds something that can be pointed at. Spots are sorted from left to right. There are few, so inserting one is
/// cheap.
fn add_spot(picture: &mut Picture, spot: Spot) {
    let place = picture
        .spots
        .partition_point(|other| other.from.x <= spot.from.x);
    picture.spots.insert(place, spot);
}

/// The moment at which something was observed.
pub(crate) fn position(evidence: &Evidence) -> Position {
    Position {
        step: evidence.step,
        time: evidence.time,
    }
}

/// The operations of a violation that contradict each other, and the others in an order that makes sense.
pub fn contradiction(violation: &Violation) -> (&[OperationId], &[OperationId]) {
    fn operations(claim: &Observation) -> &[OperationId] {
        match claim {
            Observation::Contradict { operations } | Observation::Ordered { operations } => {
                operations
            }
            // Two single answers contradict each other: the later one shows an older state.
            Observation::Saw { operation, .. } => std::slice::from_ref(operation),
            _ => &[],
        }
    }
    let [against, ordered] = [&violation.later, &violation.earlier];
    (operations(&against.claim), operations(&ordered.claim))
}

//! The *States* view: Raft's state diagram with each member in the box of its role, above the timeline of terms.
//!
//! The boxes have the roles of the frame's members. The arrows and the terms come from the run's election events, which
//! `transitions` and `terms` read. `layout`, `chips` and `bars` place them.

mod bars;
mod chip_size;
mod chips;
mod layout;
mod terms;
#[cfg(test)]
mod tests;
mod transitions;

pub use bars::{Bar, Segment, SegmentKind, StaleLeaderSpan, TermsTimeline};
pub use chips::Chip;
pub use transitions::Transition;

use super::figure::Label;
use super::stage::geometry::{Point, Rect};
use crate::model::frame::{MemberView, RoleView};
use crate::model::member_names::Names;
use crate::model::replication::ReplicationView;
use crate::text::text_layout::StyledText;
use layout::{Layout, Route};
use quorum_raft::{Role, Term};
use quorum_timeline::{ElectionEvent, Position, Session};
use quorum_words::tr;
use transitions::{RoleHistory, role_title};

/// The room for the view, and the part of the run that it may show.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Viewport {
    pub size: (f64, f64),
    /// Whether the drawing may be higher than `size`, instead of becoming too small to read.
    pub can_scroll: bool,
    /// Whether the terms after the playhead are drawn. In a lesson or a scenario they would answer its questions.
    pub shows_future: bool,
    /// Whether the members' names keep their full size while the rest of the drawing shrinks, as far as there is room.
    pub is_slide: bool,
}

/// The box of one role, or the tray of the crashed members.
#[derive(Clone, PartialEq, Debug)]
pub struct RoleBox {
    pub role: RoleView,
    pub rect: Rect,
    pub title: Label,
    /// The role and its members, for a screen reader.
    pub description: String,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Arrow {
    pub transition: Transition,
    /// The corners of the line. The head is at the last one.
    pub points: Vec<Point>,
    /// The conditions of the transition. `None` if the arrow joins one that has the same.
    pub label: Option<Label>,
    /// The term of the member that took the arrow, if that was the latest change.
    pub just_taken_term: Option<Term>,
    pub description: String,
}

/// The laid-out view. It is drawn at `scale` times its size.
#[derive(Clone, PartialEq, Debug)]
pub struct StatesView {
    pub size: (f64, f64),
    pub scale: f64,
    pub boxes: Vec<RoleBox>,
    /// The arrows in drawing order: those that were just taken come last.
    pub arrows: Vec<Arrow>,
    /// The members, ordered by id.
    pub chips: Vec<Chip>,
    pub terms: TermsTimeline,
}

impl StatesView {
    /// Lays out the view at the playhead of `session`, to which `members` and `replication` belong.
    pub fn new(
        session: &Session,
        members: &[&MemberView],
        replication: &ReplicationView,
        viewport: Viewport,
    ) -> StatesView {
        let (now, names) = (session.position(), Names::from_world(session.world()));
        let until = if viewport.shows_future {
            session.end().max(now)
        } else {
            now
        };
        let history = RoleHistory::new(events_until(session, now), &session.world().options().raft);
        let layout = Layout::new(&history.transitions, members.len(), viewport);
        let mut arrows = Vec::new();
        // An arrow that was just taken is drawn over those that share its line.
        for is_taken in [false, true] {
            let routes = layout
                .routes
                .iter()
                .filter(|it| history.latest_change(it.transition).is_some() == is_taken);
            arrows.extend(routes.map(|it| Arrow::new(it, &history, &names, layout.font_size)));
        }
        // Of two arrows that share a label, the later one keeps it.
        if let Some(joined) = layout.shared_label {
            let first = arrows.iter_mut().find(|it| joined.contains(&it.transition));
            first.into_iter().for_each(|it| it.label = None);
        }
        let boxes = layout.boxes.iter().map(|place| {
            let inside = members.iter().filter(|it| it.role == place.role);
            let names = names.comma_separated(&inside.map(|it| it.id).collect::<Vec<_>>());
            let title = role_title(place.role);
            RoleBox {
                role: place.role,
                rect: place.rect,
                title: Label::plain(title, place.title, place.title_size, place.title_align),
                description: format!(
                    "{title}: {}",
                    if names.is_empty() {
                        tr!("states.nobody")
                    } else {
                        &names
                    }
                ),
            }
        });
        let terms = terms::term_records(events_until(session, until));
        StatesView {
            size: layout.size,
            scale: layout.scale,
            boxes: boxes.collect(),
            arrows,
            chips: chips::place_chips(
                &layout,
                members,
                &names,
                session.world(),
                replication,
                &history,
            ),
            terms: TermsTimeline::new(&terms, now, until, &names, layout.terms),
        }
    }
}

impl Arrow {
    fn new(route: &Route, history: &RoleHistory, names: &Names, font_size: f64) -> Arrow {
        let (transition, change) = (route.transition, history.latest_change(route.transition));
        let text = history.label(transition);
        let [from, to] = [transition.from, Some(transition.to)].map(|it| role_title(role_view(it)));
        let mut description = tr!(
            "states.arrow",
            from = from,
            to = to,
            text = text.replace("**", "")
        );
        if let Some(change) = change {
            description =
                description + " " + &tr!("states.taken", member = names.member(change.member));
        }
        Arrow {
            transition,
            points: route.points.clone(),
            label: Some(Label::new(
                &StyledText::with_emphasis(&text),
                route.label,
                font_size,
                route.label_align,
            )),
            just_taken_term: change.map(|it| it.term),
            description,
        }
    }
}

fn events_until(session: &Session, until: Position) -> &[ElectionEvent] {
    let events = session.summary().election_events();
    &events[..events.partition_point(|it| it.at.step <= until.step)]
}

/// Returns the box of `role`, which is `None` for a member that is down.
fn role_view(role: Option<Role>) -> RoleView {
    match role {
        None => RoleView::Crashed,
        Some(Role::Follower) => RoleView::Follower,
        Some(Role::PreCandidate) => RoleView::PreCandidate,
        Some(Role::Candidate) => RoleView::Candidate,
        Some(Role::Leader) => RoleView::Leader,
    }
}

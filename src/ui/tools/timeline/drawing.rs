//! The picture itself: bands, marks of requests, lanes with what happened in them. However long the run is, this is some
//! thirty elements: everything with the same look is one path.

use super::plan::Plan;
use super::signs::{lines, marks};
use crate::timeline::MemberStatus;
use crate::ui::elements::term_style;
use crate::ui::pace::{Memo, Shared};
use crate::view::timeline::{RequestMark, TickKind, TimelineView};
use std::fmt::Write;
use yew::prelude::*;

/// The picture, drawn again only when it has changed.
#[derive(PartialEq)]
pub struct Drawing {
    pub picture: Shared<TimelineView>,
    /// The marks of attempts that were retried.
    pub retried: Shared<Vec<RequestMark>>,
    /// Its height in pixels.
    pub height: u32,
}

impl Memo for Drawing {
    fn view(&self) -> Html {
        let (picture, height) = (&*self.picture, self.height);
        let plan = Plan::of(height, picture);
        let mut looks = Vec::new();
        for outage in &picture.outages {
            let band = path_of(&mut looks, "tl-outage", "");
            rectangle(band, outage.from, 0, outage.to - outage.from, height);
        }
        let mut lanes = Lanes {
            picture,
            edges: plan.lanes,
            looks,
        };
        lanes.bars();
        lanes.concluded();
        lanes.cuts();
        lanes.ticks();
        let paths = lanes.looks.into_iter().map(|look| {
            html! { <path class={look.class} style={look.style} d={look.path} /> }
        });
        html! {
            <svg viewBox={format!("0 0 {} {height}", picture.width)} preserveAspectRatio="none"
                aria-hidden="true" data-testid="timeline">
                {for paths}
                if picture.has_marks {
                    <path class="tl-lines" d={lines(plan, picture.width)} />
                    {marks(picture, &self.retried, plan)}
                }
            </svg>
        }
    }
}

/// The bars, or the ticks, of one look.
struct Look {
    class: &'static str,
    style: &'static str,
    path: String,
}

/// The path of the look with this class and style.
fn path_of<'a>(
    looks: &'a mut Vec<Look>,
    class: &'static str,
    style: &'static str,
) -> &'a mut String {
    let known = looks
        .iter()
        .position(|look| look.class == class && look.style == style);
    let place = known.unwrap_or_else(|| {
        looks.push(Look {
            class,
            style,
            path: String::new(),
        });
        looks.len() - 1
    });
    &mut looks[place].path
}

fn rectangle(path: &mut String, x: u32, y: u32, width: u32, height: u32) {
    // Writing to a string cannot fail.
    let _ = write!(path, "M{x} {y}h{width}v{height}h-{width}z");
}

/// The lanes of the members while they are drawn.
struct Lanes<'a> {
    picture: &'a TimelineView,
    /// The top and the bottom.
    edges: (u32, u32),
    looks: Vec<Look>,
}

impl Lanes<'_> {
    /// The path of the look with this class.
    fn path(&mut self, class: &'static str) -> &mut String {
        path_of(&mut self.looks, class, "")
    }

    /// The top and the height of a lane.
    fn lane(&self, place: usize) -> (u32, u32) {
        let (top, bottom) = self.edges;
        // With one or two lanes, each is as high as with three.
        let count = self.picture.lanes.len().max(3) as u32;
        let edge = |place: u32| top + (bottom - top) * place / count;
        let place = place as u32;
        (edge(place), (edge(place + 1) - edge(place)).max(1))
    }

    fn bars(&mut self) {
        for (place, lane) in self.picture.lanes.iter().enumerate() {
            let (top, pitch) = self.lane(place);
            for bar in &lane.bars {
                let (class, share) = match bar.standing {
                    MemberStatus::Leader => ("tl-leader", 84),
                    MemberStatus::Follower => ("tl-follower", 60),
                    MemberStatus::Candidate => ("tl-candidate", 60),
                    MemberStatus::Paused => ("tl-paused", 60),
                    MemberStatus::Crashed => ("tl-crashed", 10),
                };
                let style = match bar.standing {
                    MemberStatus::Crashed => "",
                    _ => term_style(bar.term),
                };
                let height = (pitch * share / 100).max(1);
                // A gap of one pixel between two bars.
                let width = (bar.to - bar.from).saturating_sub(1).max(1);
                let path = path_of(&mut self.looks, class, style);
                rectangle(path, bar.from, top + (pitch - height) / 2, width, height);
            }
        }
    }

    /// A dashed frame around what no line says.
    fn concluded(&mut self) {
        for (member, from, to) in &self.picture.concluded {
            let mut lanes = self.picture.lanes.iter();
            if let Some(place) = lanes.position(|lane| lane.member == *member) {
                let (top, pitch) = self.lane(place);
                let path = self.path("tl-concluded");
                rectangle(path, *from, top + pitch / 10, to - from, pitch * 8 / 10);
            }
        }
    }

    /// An edge around the lanes while the network is cut.
    fn cuts(&mut self) {
        let (top, bottom) = self.edges;
        for (from, to) in &self.picture.cuts {
            let _ = write!(
                self.path("tl-cut"),
                "M{from} {bottom}V{}H{to}V{bottom}",
                top + 1
            );
        }
    }

    fn ticks(&mut self) {
        let (top, bottom) = self.edges;
        for tick in &self.picture.ticks {
            let x = tick.x.saturating_sub(1);
            let lane = tick.lane.map(|lane| self.lane(lane));
            let (top, height) = lane.unwrap_or((top, bottom - top));
            let middle = top + height / 2;
            match tick.kind {
                TickKind::Elected => rectangle(self.path("tl-elected"), x, top, 4, height),
                TickKind::Crashed => {
                    let path = self.path("tl-crash");
                    let _ = write!(path, "M{} {middle}m-4-4l8 8m0-8l-8 8", tick.x);
                }
                TickKind::Restarted => {
                    let path = self.path("tl-restart");
                    let _ = write!(path, "M{} {middle}m0-4l5 4-5 4", tick.x);
                }
                TickKind::Violated => rectangle(self.path("tl-violation"), x, 0, 3, bottom),
                TickKind::Committed => {}
            }
        }
    }
}

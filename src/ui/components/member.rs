//! Parts shared by the views of a member: its shape, the leader's crown, the election timer and the role name.

use super::button;
use crate::ui::player::Navigation;
use crate::ui::scheduler::{MotionKind, view_animated};
use quorum_view::stage::geometry::{Point, elapsed_fraction, format_coord};
use quorum_view::stage::partition_lines::polyline;
use quorum_view::{RoleView, TimerView};
use quorum_words::tr;
use std::f64::consts::{FRAC_PI_2, TAU};
use yew::prelude::*;

/// Renders a member's outline: a circle for a voter, or a square for a learner.
pub(crate) fn member_shape(is_learner: bool, class: &'static str, radius: f64) -> Html {
    if !is_learner {
        return html! { <circle {class} r={format_coord(radius)} /> };
    }
    let half = radius * 0.86;
    let (start, side) = (format_coord(-half), format_coord(2.0 * half));
    html! { <rect {class} x={start.clone()} y={start} width={side.clone()} height={side} rx="3" /> }
}

/// Renders the cross on a crashed member.
pub(crate) fn crash_cross(radius: f64) -> Html {
    let r = format_coord(radius * 0.7);
    html! { <path class="cross" d={format!("M-{r} -{r}L{r} {r}M{r} -{r}L-{r} {r}")} /> }
}

pub(crate) fn view_centred_rect((width, height): (f64, f64), corner: f64) -> Html {
    html! {
        <rect x={format_coord(-width / 2.0)} y={format_coord(-height / 2.0)} width={format_coord(width)} height={format_coord(height)}
            rx={format_coord(corner)} />
    }
}

pub(crate) fn leader_crown(radius: f64, scale: f64) -> Html {
    let (y, scale) = (format_coord(-radius - 6.0 * scale), format_coord(scale));
    let transform = format!("translate(0 {y})scale({scale})");
    html! { <path class="crown" {transform} d="M-11 0l4 -11l7 7l7 -7l4 11z" /> }
}

/// Renders the election timer as an arc that starts at 12 o'clock, with a tick mark where the timer expires. `scale`
/// multiplies the stroke width and the mark's length. A timer that `is_steady` is reset too often to draw its arc.
pub(crate) fn election_timer_arc(
    timer: TimerView,
    radius: f64,
    scale: f64,
    is_steady: bool,
) -> Html {
    let fires = elapsed_fraction(timer.started.0, timer.expires_at.0, timer.max_timeout_us);
    let angle = TAU * fires - FRAC_PI_2;
    let at = Point::on_unit_circle(angle);
    let end = |r: f64| Point::new(r * at.x, r * at.y);
    html! {
        <g class="timer" stroke-width={format_coord(4.0 * scale)}>
            <circle class="track" r={format_coord(radius)} />
            if !is_steady { {view_animated("path", "arc", MotionKind::TimerArc(timer, radius), Html::default())} }
            <path class="tick" d={polyline(&[end(radius - 4.0 * scale), end(radius + 4.0 * scale)])} />
        </g>
    }
}

/// Returns a member's `data-role` attribute, for CSS and tests.
pub(crate) fn role_attribute(role: RoleView) -> &'static str {
    match role {
        RoleView::Follower => "follower",
        RoleView::PreCandidate => "pre-candidate",
        RoleView::Candidate => "candidate",
        RoleView::Leader => "leader",
        RoleView::Crashed => "crashed",
    }
}

/// Renders the button that toggles the member view, which shows only what the selected member knows.
pub(crate) fn member_view_button() -> Html {
    button("btn be", tr!("know.be"), Navigation::ToggleMemberView)
}

//! A member: its role as a shape, its term as a hue, its election timer as an arc.

use super::machine;
use super::places::Places;
use super::value::{ValueMark, power_button};
use crate::ui::elements::{click, crown, role_name, term_style, timer};
use crate::ui::pace::{Memo, Shared};
use crate::ui::run::{Control, Navigation, Request, ask};
use crate::view::commands::{Command, Target};
use crate::view::stage::geometry::{
    LabelPlace, MemberPlace, Point, StageLayout, ring_angle, tenths, translate,
};
use crate::view::stage::wording::member_label;
use crate::view::{BallotView, MemberView, RoleView, names};
use crate::words::{say, tell};
use yew::prelude::*;

/// The width of the frame around a short name, in pixels.
const SHORTEST_TAG: f64 = 56.0;

#[derive(PartialEq)]
pub struct MemberMark {
    pub member: Shared<MemberView>,
    /// What stands in its circle.
    pub sign: String,
    pub places: Shared<Places>,
    /// Whether the inspector shows it.
    pub selected: bool,
    /// Whether the text of a lesson refers to the member.
    pub highlighted: bool,
    /// Whether the learner has decided as this member.
    pub is_you: bool,
    /// Its side of the cut.
    pub side: Option<char>,
    /// Its value, if the stage shows values. A click then crashes or restarts it.
    pub value: Option<ValueMark>,
}

impl Memo for MemberMark {
    fn view(&self) -> Html {
        let member = &self.member;
        let layout = &self.places.layout;
        let (radius, arc, scale) = (layout.radius, layout.timer_radius(), layout.scale());
        let Some(place) = layout.member(member.id) else {
            return Html::default();
        };
        if let Some(value) = &self.value {
            return self.with_value(value, place);
        }
        let select = Navigation::Select(Target::Member(member.id), false);
        let onkeydown = by_key(select, self.selected);
        let select = click(select);
        let hue = hue(member);
        let number = (radius * 0.5).clamp(11.0, 15.0);
        let with_term = member.ballots.is_empty() && radius >= 20.0 && member.knows_term();
        // The texts are outside the button, whose accessible name has them in words and in another order.
        html! {
            <>
                <g class="member" role="button" tabindex="0" transform={translate(place.at)}
                    style={hue} data-member={member.id.to_string()} data-role={role_name(member.role)}
                    data-paused={member.machine.paused.to_string()}
                    data-spoken={self.highlighted.to_string()}
                    data-term={member.term.to_string()} aria-pressed={self.selected.to_string()}
                    aria-label={member_label(member, self.side)} onclick={select.clone()} {onkeydown}>
                    {disc(member.learner, "focus-ring", arc + 8.0 * scale)}
                    if self.highlighted { <circle class="spoken-ring" r={tenths(arc + 10.0 * scale)} /> }
                    if self.selected { {brackets(arc + 7.0 * scale, scale)} }
                    if let Some(running) = member.timer { {timer(running, arc, scale)} }
                    if member.role == RoleView::Leader { {crown(radius, scale)} }
                    {disc(member.learner, "disc", radius)}
                    if member.machine.paused { {disc(member.learner, "hatching", radius)} }
                    if member.role == RoleView::Crashed {
                        <path class="cross" d={cross(radius * 0.62)} />
                    }
                    {ballots(member, radius * 0.7)}
                </g>
                <g class="member-text" aria-hidden="true" data-of={member.id.to_string()} transform={translate(place.at)} style={hue}
                    data-role={role_name(member.role)} data-paused={member.machine.paused.to_string()}
                    data-spoken={self.highlighted.to_string()} onclick={select}>
                    <text class="number" font-size={tenths(number)} y={tenths(number_height(with_term, radius, number))}>
                        {self.sign.clone()}
                    </text>
                    if with_term {
                        <text class="term-number" y={tenths(radius * 0.45)}>{format!("T{}", member.term)}</text>
                    }
                    {machine::badges(&member.machine, radius, scale)}
                    {self.label(place)}
                </g>
            </>
        }
    }
}

fn hue(member: &MemberView) -> &'static str {
    match member.role {
        RoleView::Crashed => "--term:var(--t0)",
        _ => term_style(member.term),
    }
}

/// The shape of a member: a circle, or a square for a learner.
fn disc(learner: bool, class: &'static str, radius: f64) -> Html {
    if !learner {
        return html! { <circle {class} r={tenths(radius)} /> };
    }
    let half = radius * 0.86;
    let (start, side) = (tenths(-half), tenths(2.0 * half));
    html! { <rect {class} x={start.clone()} y={start} width={side.clone()} height={side} rx="3" /> }
}

fn by_key<R: Request + Copy>(select: R, selected: bool) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        // On the selected member, the space bar does nothing but play and pause.
        let here = event.key() == "Enter" || (event.key() == " " && !selected);
        if here {
            event.prevent_default();
            ask().emit(select);
        }
    })
}

fn number_height(with_term: bool, radius: f64, size: f64) -> f64 {
    if with_term {
        -radius * 0.06
    } else {
        size * 0.35
    }
}

fn cross(reach: f64) -> String {
    let r = tenths(reach);
    format!("M-{r} -{r}L{r} {r}M{r} -{r}L-{r} {r}")
}

impl MemberMark {
    /// Renders the member with its value in the circle.
    fn with_value(&self, mark: &ValueMark, place: &MemberPlace) -> Html {
        let (member, layout) = (&self.member, &self.places.layout);
        let (radius, arc, scale) = (
            layout.radius,
            layout.timer_radius(),
            layout.large_sizes().decoration,
        );
        let toggle = Control::Switch(Command::Crash, member.id);
        let action = match member.role {
            RoleView::Crashed => tell!("value.restart", member = member.name),
            _ => tell!("value.crash", member = member.name),
        };
        let (role, value) = (
            names::role(member.role, member.term),
            mark.value.description(mark.key),
        );
        let label = format!("{action} ({role}, {value})");
        let (at, role) = (translate(place.at), role_name(member.role));
        html! {
            <>
                <g class="member" role="button" tabindex="0" transform={at.clone()} style={hue(member)}
                    data-member={member.id.to_string()} data-role={role} data-term={member.term.to_string()}
                    data-stale-leader={mark.value.is_stale_leader.to_string()} aria-label={label}
                    onclick={click(toggle)} onkeydown={by_key(toggle, false)}>
                    <title>{action}</title>
                    {disc(member.learner, "focus-ring", arc + 6.0)}
                    if let Some(running) = member.timer {
                        <g data-steady={mark.has_steady_timer.to_string()}>
                            <title>{say!("word.election-timer")}</title>
                            {timer(running, arc, (radius / 50.0).max(0.6))}
                        </g>
                    }
                    if member.role == RoleView::Leader { {crown(radius - 3.0 * scale, scale)} }
                    {disc(member.learner, "disc", radius)}
                    if place.label == LabelPlace::Below { {power_button(radius)} }
                </g>
                <g class="member-text" aria-hidden="true" data-of={member.id.to_string()} transform={at} style={hue(member)}
                    data-role={role} onclick={click(toggle)}>
                    {mark.view(member, place, layout)}
                </g>
            </>
        }
    }

    /// The name, and a note below it.
    fn label(&self, place: &MemberPlace) -> Html {
        let (member, layout) = (&self.member, &self.places.layout);
        // The label stays outside the ring around a member that a lesson highlights.
        let ring = if self.highlighted {
            14.0 * layout.scale()
        } else {
            0.0
        };
        let beside = layout.timer_radius() + 8.0 + ring;
        let below = layout.radius + 12.0 + 13.0 * layout.scale();
        let (x, y, anchor) = match place.label {
            LabelPlace::Below | LabelPlace::Name => (0.0, below, "middle"),
            LabelPlace::Left => (-beside, -2.0, "end"),
            LabelPlace::Right => (beside, -2.0, "start"),
            // Learners have to find themselves, however small the ring is.
            LabelPlace::Hidden if self.is_you => (aside(layout, place.at, beside), 5.0, "middle"),
            LabelPlace::Hidden => return Html::default(),
        };
        let name = match self.is_you {
            true => say!("know.you").to_owned(),
            false => member.name.clone(),
        };
        let side = self.side.map(|side| format!(" · {side}"));
        let note = format!("{}{}", member.note, side.unwrap_or_default());
        html! {
            <>
                if self.highlighted { {tag(&name, Point::new(x, y), anchor)} }
                <text class="name" x={tenths(x)} y={tenths(y)} text-anchor={anchor}>{name}</text>
                if !matches!(place.label, LabelPlace::Name | LabelPlace::Hidden) {
                    <text class="note" x={tenths(x)} y={tenths(y + 14.0)} text-anchor={anchor}>{note}</text>
                }
            </>
        }
    }
}

/// How far to the right of a member the middle of a short name is: outside the ring, unless the stage ends there.
fn aside(layout: &StageLayout, at: Point, beside: f64) -> f64 {
    let half = SHORTEST_TAG / 2.0;
    let outside = (beside + half - 12.0).copysign(at.x - layout.centre.x);
    match (half..=layout.width - half).contains(&(at.x + outside)) {
        true => outside,
        false => -outside,
    }
}

/// The frame around the name of a member that a lesson highlights.
fn tag(name: &str, at: Point, anchor: &str) -> Html {
    let width = (name.chars().count() as f64 * 8.0 + 18.0).max(SHORTEST_TAG);
    let left = match anchor {
        "start" => at.x - 9.0,
        "end" => at.x - width + 9.0,
        _ => at.x - width / 2.0,
    };
    html! { <rect class="tag" x={tenths(left)} y={tenths(at.y - 16.0)} width={tenths(width)} height="22" rx="11" /> }
}

/// The mark of the selected member: four corners.
fn brackets(reach: f64, scale: f64) -> Html {
    let (r, s) = (tenths(reach), tenths(reach - 9.0 * scale));
    let d = format!("M-{r} -{s}V-{r}H-{s}M{s} -{r}H{r}V-{s}M{r} {s}V{r}H{s}M-{s} {r}H-{r}V{s}");
    html! { <path class="brackets" {d} /> }
}

/// The ballots of a candidate, placed as the members are.
fn ballots(member: &MemberView, radius: f64) -> Html {
    let ballots = &member.ballots;
    // No two of them touch, on the smallest circle too.
    let size = (radius * 2.0 / ballots.len().max(1) as f64).min(0.16 * radius);
    let size = size.max(1.2);
    let pips = ballots.iter().enumerate().map(|(i, (voter, ballot))| {
        let angle = ring_angle(i, ballots.len());
        let at = Point::at_angle(angle);
        let place = translate(Point::new(radius * at.x, radius * at.y));
        let (state, mark) = match ballot {
            BallotView::NotAsked => ("not-asked", circle(size * 0.42)),
            BallotView::InFlight => ("in-flight", circle(size)),
            BallotView::Granted => ("granted", circle(size)),
            BallotView::Refused => ("refused", html! { <path d={cross(size)} /> }),
        };
        html! {
            <g class="ballot" transform={place} data-voter={voter.to_string()} data-ballot={state}>
                {mark}
            </g>
        }
    });
    pips.collect()
}

fn circle(radius: f64) -> Html {
    html! { <circle r={tenths(radius)} /> }
}

//! A member on the stage: a circle styled by role and coloured by term, with an arc for its election timer.

use super::base_layout::NOTE_CHAR_WIDTH_PX;
use super::fault_badges;
use super::member_value::KeyValueProps;
use super::partition_sides::view_letter;
use super::positions::{MIN_TWO_LINE_RADIUS_PX, Positions};
use crate::ui::components::{
    crash_cross, election_timer_arc, leader_crown, member_shape, on_activation_key, on_click,
    role_attribute, term_style,
};
use crate::ui::player::{Navigation, PlayerMessage};
use crate::ui::scheduler::{Memo, Shared};
use quorum_view::commands::CommandTarget;
use quorum_view::playground::CLUSTER_SIZES;
use quorum_view::replication::{display_width, truncate, truncate_key, truncate_value};
use quorum_view::stage::aria_labels::member_label;
use quorum_view::stage::geometry::{
    LabelPlace, MemberPlace, StageLayout, format_coord, svg_translate,
};
use quorum_view::stage::side_letters::letter_badge;
use quorum_view::{MemberView, RoleView};
use quorum_words::tr;
use yew::prelude::*;

/// The radius below which the power buttons of a large cluster would hide its members, in pixels. The card still has *Crash*.
const MIN_POWER_RADIUS_PX: f64 = 13.0;
/// The maximum width of a member's name in columns. Labels must not overlap.
const MAX_NAME_WIDTH: usize = 16;
/// The same for a few members on a large stage, which fits a name such as `infra2-washington`.
const MAX_LONG_NAME_WIDTH: usize = 20;

/// The average width of a character in a member's name.
const NAME_CHAR_WIDTH_EM: f64 = 0.56;

#[derive(PartialEq)]
pub(crate) struct MemberProps {
    pub member: Shared<MemberView>,
    /// The member's abbreviated name, shown in its circle when no etcd value is shown there.
    pub short_name: String,
    pub positions: Shared<Positions>,
    pub is_selected: bool,
    /// Whether the focus returns to this member when a card closes.
    pub is_last_selected: bool,
    pub has_power_button: bool,
    /// Whether the lesson highlights the member.
    pub is_highlighted: bool,
    /// Whether the student is playing the role of this member.
    pub is_played_by_student: bool,
    /// The letter of the member's side of the partition, or `None` if there is no partition.
    pub side_letter: Option<String>,
    /// Whether the member's side of the partition has a quorum. `None` if the side isn't tinted.
    pub side_has_quorum: Option<bool>,
    /// This member's value for the etcd key that the diagram shows. `None` if the diagram depicts real etcd logs.
    pub key_value: Option<KeyValueProps>,
    pub hides_spoilers: bool,
    /// Whether the member's role and term may be shown.
    pub shows_role: bool,
    /// Whether the stage is in an image, where a label at the edge moves inwards instead of being cut off.
    pub is_in_image: bool,
    /// Whether heartbeats reset the member's election timer too often to animate it.
    pub has_fast_heartbeats: bool,
}

impl Memo for MemberProps {
    fn view(&self) -> Html {
        let (member, layout) = (&self.member, &self.positions.member_layout);
        let Some(pos) = layout.member(member.id) else {
            return Html::default();
        };
        let (radius, arc) = (layout.radius, layout.timer_radius());
        let (scale, decoration) = (
            layout.decoration_scale(),
            layout.member_metrics().decoration_scale,
        );
        let target = CommandTarget::Member(member.id);
        let onclick = on_click(Navigation::Select(target, false));
        // On the selected member, Space is left to the play/pause shortcut.
        let onkeydown = on_activation_key(Navigation::Select(target, true), !self.is_selected);
        let (at, hue) = (svg_translate(pos.position), color_style(member));
        let chip_top = self
            .key_value
            .as_ref()
            .and_then(|it| it.chip_top_at_crown(pos, layout));
        let crown_base = chip_top.unwrap_or(0.0).max(radius);
        let role = role_attribute(member.role);
        let paused = member.machine.paused.to_string();
        let highlighted = self.is_highlighted.to_string();
        // The text is outside the button, whose accessible name words and orders it differently.
        html! {
            <>
                <g class="member" role="button" tabindex="0" transform={at.clone()} style={hue}
                    data-member={member.id.to_string()} data-role={role} data-term={member.term.to_string()}
                    data-paused={paused.clone()} data-spoken={highlighted.clone()} data-stale-leader={self.is_stale_leader().to_string()}
                    aria-pressed={self.is_selected.to_string()} data-last-selected={self.is_last_selected.then_some("")}
                    aria-label={self.accessible_name()} onclick={onclick.clone()} {onkeydown}>
                    {member_shape(member.learner, "focus-ring", arc + 6.0 * scale)}
                    if self.is_highlighted { {member_shape(member.learner, "spoken-ring", arc + 7.0 * scale)} }
                    if self.is_selected { {view_selection_brackets(arc + 2.0 * scale, scale)} }
                    if let Some(running) = member.timer {
                        <g>
                            <title>{tr!("word.election-timer")}</title>
                            {election_timer_arc(running, arc, (radius / 50.0).max(0.6 * scale), self.has_fast_heartbeats)}
                        </g>
                    }
                    if member.role == RoleView::Leader { {leader_crown(crown_base - 3.0 * decoration, decoration)} }
                    {member_shape(member.learner, "disc", radius)}
                    if member.machine.paused { {member_shape(member.learner, "hatching", radius)} }
                    if member.role == RoleView::Crashed { {crash_cross(radius)} }
                </g>
                <g class="member-text" aria-hidden="true" data-of={member.id.to_string()} transform={at} style={hue}
                    data-role={role} data-paused={paused} data-spoken={highlighted} {onclick}>
                    {self.view_inner_text(pos, layout)}
                    {self.view_label(pos, layout)}
                    // A learner never has a crown, so that place is free.
                    if member.learner && pos.label != LabelPlace::Below {
                        <text class="note learner" y={format_coord(-arc - 3.0)}>{tr!("role.learner")}</text>
                    }
                    if let Some(value) = &self.key_value { {value.view_badges(pos, layout, self.hides_spoilers)} }
                    {fault_badges::view_badges(&member.machine, radius, scale)}
                    {self.side_letter.as_ref().filter(|_| self.positions.has_side_letters).map(|it| view_letter(it, letter_badge(layout)))}
                </g>
                if self.has_power_button && (layout.members.len() <= *CLUSTER_SIZES.end() || radius >= MIN_POWER_RADIUS_PX) { {self.view_power_button(pos, layout)} }
            </>
        }
    }
}

/// Returns the number of columns above a member's value that stay clear of the power button.
fn key_columns(radius: f64) -> usize {
    (radius.min(30.0) / 4.2).max(radius / 4.8) as usize
}

/// Returns whether `key =` stays clear of the power button. In a larger circle, the key is shortened instead.
fn fits_equals_sign(key: &str, radius: f64) -> bool {
    radius > 30.0 || display_width(key) + 2 <= key_columns(radius)
}

fn color_style(member: &MemberView) -> &'static str {
    match member.role {
        RoleView::Crashed => "--term:var(--t0)",
        _ => term_style(member.term),
    }
}

impl MemberProps {
    fn is_stale_leader(&self) -> bool {
        !self.hides_spoilers
            && self
                .key_value
                .as_ref()
                .is_some_and(|v| v.value.is_stale_leader)
    }

    /// Returns the key and value to show in the member's circle. `None` if there is no key or the circle is too small.
    fn shown_value(&self) -> Option<&KeyValueProps> {
        let value = self.key_value.as_ref().filter(|v| !v.key.is_empty());
        value.filter(|_| self.positions.member_layout.fits_values())
    }

    /// Renders the button at the upper left of the member, which crashes or restarts it.
    fn view_power_button(&self, pos: &MemberPlace, layout: &StageLayout) -> Html {
        let label = match self.member.role {
            RoleView::Crashed => tr!("value.restart", member = self.member.name),
            _ => tr!("value.crash", member = self.member.name),
        };
        let (offset, radius) = layout.member_metrics().power_button();
        let toggle = PlayerMessage::TogglePower(self.member.id);
        html! {
            <g class="power" role="button" tabindex="0" transform={svg_translate(pos.position.moved(offset.x, offset.y))} data-power={self.member.id.to_string()}
                aria-label={label.clone()} onclick={on_click(toggle)} onkeydown={on_activation_key(toggle, true)}>
                <title>{label}</title>
                // A larger target for a finger, which reaches away from the member.
                <circle class="power-target" cx="-3" cy="-3" r={format_coord(radius + 5.0)} />
                <circle class="power-ring" r={format_coord(radius)} />
                <path d="M-3.6 -3.4a5.2 5.2 0 1 0 7.2 0M0 -6v5" transform={format!("scale({})", format_coord(radius / 12.0))} />
            </g>
        }
    }

    fn accessible_name(&self) -> String {
        let mut name = member_label(&self.member, None);
        if let Some(side) = &self.side_letter {
            name += &tr!("stage.side", side = side);
        }
        if let Some(shown) = self.key_value.as_ref().filter(|v| !v.key.is_empty()) {
            name += ", ";
            name += &truncate(&shown.value.description(&shown.key), 200);
        }
        name
    }

    /// Renders the text in a member's circle. The main line is the member's value for the displayed etcd key, or else
    /// its short name. A smaller line above may show the key, the short name or the term.
    fn view_inner_text(&self, pos: &MemberPlace, layout: &StageLayout) -> Html {
        let (member, radius, value) = (&self.member, layout.radius, self.shown_value());
        let min_font = if radius < 24.0 { 9.0 } else { 10.0 };
        let font = (radius * 0.28).clamp(min_font, 12.0);
        let heading = match value {
            Some(value) if layout.fits_key_name() && fits_equals_sign(&value.key, radius) => {
                let columns = (radius * 1.5 / (font * 0.56)) as usize - 1;
                let key = truncate_key(&value.key, columns);
                Some(("applied-key", format!("{key} =")))
            }
            Some(value) if pos.label != LabelPlace::Hidden && radius >= MIN_TWO_LINE_RADIUS_PX => {
                Some((
                    "applied-key",
                    truncate_key(&value.key, key_columns(radius).max(5)),
                ))
            }
            Some(_) if pos.label == LabelPlace::Hidden => Some(("number", self.short_name.clone())),
            // The label below the circle already shows the term.
            _ if layout.fits_key_name() || !self.shows_role => None,
            _ => (radius >= MIN_TWO_LINE_RADIUS_PX && member.knows_term())
                .then(|| ("term-number", format!("T{}", member.term))),
        };
        let other_keys = value.and_then(|it| it.view_other_keys(layout));
        let lift = if other_keys.is_some() { 4.0 } else { 0.0 };
        let drop = heading.as_ref().map_or(0.0, |_| (radius * 0.1).max(5.0)) - lift;
        let number = (radius * 0.56).max(11.0);
        html! {
            <>
                if let Some((class, text)) = heading {
                    <text {class} y={format_coord((-radius * 0.28).min(-4.0) - 0.7 * lift)} font-size={format_coord(font)}>{text}</text>
                }
                if let Some(value) = value {
                    {value.view_applied_value(layout, drop)}{other_keys}
                } else {
                    <text class="number" font-size={format_coord(number)} y={format_coord(number * 0.35 + drop)}>{self.short_name.clone()}</text>
                }
            </>
        }
    }

    /// Renders a member's label: its name, with its role and term below.
    fn view_label(&self, pos: &MemberPlace, layout: &StageLayout) -> Html {
        let (member, sizes) = (&self.member, layout.member_metrics());
        // The student's own member is labelled even when the other labels are hidden.
        let name = if self.is_played_by_student {
            tr!("know.you").to_owned()
        } else if pos.label == LabelPlace::Hidden {
            return Html::default();
        } else if layout.fits_details() && layout.members.len() <= 5 {
            truncate_value(&member.name, MAX_LONG_NAME_WIDTH)
        } else {
            truncate_value(&member.name, MAX_NAME_WIDTH)
        };
        let is_stale_leader = self
            .key_value
            .as_ref()
            .is_some_and(|v| v.value.is_stale_leader);
        let (role, tooltip) = match member.role {
            _ if member.machine.paused => (member.status_label, None),
            RoleView::Leader if self.is_stale_leader() => {
                (tr!("value.stale-leader"), Some(tr!("word.stale-leader")))
            }
            RoleView::Leader if is_stale_leader => (tr!("role.leader"), None),
            RoleView::PreCandidate => (tr!("value.pre-candidate"), None),
            _ => (member.status_label, None),
        };
        let has_term = member.role != RoleView::Crashed && member.knows_term();
        let term = has_term.then(|| tr!("value.term", term = member.term));
        let note_chars = display_width(role) + term.as_ref().map_or(0, |it| display_width(it) + 3);
        let shift = |width: f64| {
            let half = (width / 2.0 + 3.0).min(layout.width / 2.0);
            let x = pos.position.x.clamp(half, layout.width - half) - pos.position.x;
            (self.is_in_image && x != 0.0).then(|| format_coord(x))
        };
        let name_x = shift(display_width(&name) as f64 * NAME_CHAR_WIDTH_EM * sizes.name_font_size);
        // A layout with hidden labels leaves no space below the lowest members.
        let is_above = pos.label == LabelPlace::Hidden && pos.position.y > layout.centre.y;
        let baseline = if is_above {
            -layout.timer_radius() - 10.0
        } else {
            sizes.name_baseline
        };
        let quorum = self.side_has_quorum.map(|has| has.to_string());
        html! {
            <g class={classes!("member-label", (!layout.fits_details() && !self.is_in_image).then_some("small"))} data-quorum={quorum} font-size={format_coord(sizes.name_font_size)}>
                <text class="name" x={name_x} y={format_coord(baseline)}>{name}</text>
                if pos.label == LabelPlace::Below && (self.shows_role || member.role == RoleView::Crashed) {
                    <text class="note" x={shift(note_chars as f64 * NOTE_CHAR_WIDTH_PX)} y={format_coord(sizes.role_baseline)}>
                        if let Some(tooltip) = tooltip { <tspan><title>{tooltip}</title>{role}</tspan> } else { {role} }
                        if let Some(term) = term {
                            {" · "}
                            <tspan><title>{tr!("word.term")}</title>{term}</tspan>
                        }
                    </text>
                }
            </g>
        }
    }
}

/// Renders the four corner brackets around the selected member.
fn view_selection_brackets(extent: f64, scale: f64) -> Html {
    let (r, s) = (format_coord(extent), format_coord(extent - 9.0 * scale));
    let d = format!("M-{r} -{s}V-{r}H-{s}M{s} -{r}H{r}V-{s}M{r} {s}V{r}H{s}M-{s} {r}H-{r}V{s}");
    html! { <path class="brackets" {d} /> }
}

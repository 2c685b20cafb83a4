//! Renders the *States* view: the state diagram, and the timeline of terms.

use super::Message;
use super::shapes::{path_to, view_centred, view_label, view_optional_label, view_rect, view_svg};
use crate::ui::components::{on_activation_key, on_click, role_attribute, term_style};
use crate::ui::player::{CardPlacement, Navigation, Permission, Player, dispatcher};
use quorum_raft::NodeId;
use quorum_view::MemberView;
use quorum_view::commands::CommandTarget;
use quorum_view::stage::geometry::{Point, Rect, format_coord};
use quorum_view::states::{
    Arrow, Chip, RoleBox, Segment, SegmentKind, StaleLeaderSpan, StatesView, TermsTimeline,
    Viewport,
};
use quorum_words::tr;
use web_sys::Element;
use yew::prelude::*;

const CORNER_RADIUS: f64 = 8.0;
const ARROW_HEAD_LENGTH: f64 = 8.0;
const HATCH_SPACING: f64 = 7.0;

#[derive(Clone, Copy, Default)]
pub(crate) struct StatesOptions {
    /// The member whose card is open.
    pub open_member: Option<NodeId>,
    /// Whether the terms after the playhead are drawn.
    pub shows_future: bool,
    pub is_slide: bool,
}

/// Renders the view with its controls.
pub(super) fn view(player: &Player, size: (f64, f64), options: StatesOptions) -> Html {
    let mut viewport = Viewport::default();
    (viewport.size, viewport.can_scroll, viewport.shows_future) =
        (size, true, options.shows_future);
    viewport.is_slide = options.is_slide;
    let drawing = Drawing {
        player,
        open_member: options.open_member,
        opens_cards: player.policy.cards != CardPlacement::None,
        can_seek: player.permits(Permission::ControlPlayback),
    };
    drawing.view(viewport)
}

/// Renders the view without controls in an area of `size`, for an image or a printout.
pub(crate) fn view_states_still(player: &Player, size: (f64, f64)) -> Html {
    let viewport = Viewport {
        size,
        ..Viewport::default()
    };
    view_centred(
        size,
        Drawing {
            player,
            open_member: None,
            opens_cards: false,
            can_seek: false,
        }
        .view(viewport),
    )
}

struct Drawing<'a> {
    player: &'a Player,
    open_member: Option<NodeId>,
    opens_cards: bool,
    can_seek: bool,
}

impl Drawing<'_> {
    fn view(&self, viewport: Viewport) -> Html {
        let player = self.player;
        let members: Vec<&MemberView> = player.frame().members.iter().map(|it| &**it).collect();
        let states = StatesView::new(
            &player.session,
            &members,
            &player.frame().replication,
            viewport,
        );
        let content = html! {
            <>
                <g role="group" aria-label={tr!("states.diagram")}>
                    <g>{for states.boxes.iter().map(view_box)}</g>
                    <g>{for states.arrows.iter().map(view_arrow)}</g>
                    <g>{for states.chips.iter().map(|it| self.view_chip(it, viewport.size.0))}</g>
                </g>
                {self.view_terms(&states.terms)}
            </>
        };
        view_svg("states", states.size, states.scale, content)
    }

    /// Renders a chip. Its key has the view's width, so that it jumps to its place after a resize instead of moving there.
    fn view_chip(&self, chip: &Chip, view_width: f64) -> Html {
        let select = |by_keyboard| {
            self.opens_cards.then_some(Navigation::Select(
                CommandTarget::Member(chip.member),
                by_keyboard,
            ))
        };
        let (width, height) = (chip.rect.width(), chip.rect.height());
        // A CSS transform, so that a transition moves the chip to its next box.
        let style = format!(
            "{};transform:translate({}px,{}px)",
            term_style(chip.term),
            format_coord(chip.rect.left),
            format_coord(chip.rect.top)
        );
        let corner = if chip.is_learner {
            2.0
        } else {
            (height / 2.0).min(width / 6.0).min(14.0)
        };
        let is_highlighted = self.player.highlights().has_member(chip.member);
        html! {
            <g key={format!("{} {}", chip.member, view_width as u32)} class="member-chip" {style}>
                <g class="member" role={if self.opens_cards { "button" } else { "img" }} tabindex={self.opens_cards.then_some("0")}
                    aria-label={chip.description.clone()} aria-pressed={self.opens_cards.then(|| (self.open_member == Some(chip.member)).to_string())}
                    data-member={chip.member.to_string()} data-role={role_attribute(chip.role)} data-moved={chip.has_changed_role.then_some("")}
                    data-last-selected={(self.player.selected_member() == chip.member).then_some("true")}
                    onclick={select(false).map(on_click)} onkeydown={select(true).map(|it| on_activation_key(it, true))}>
                    if is_highlighted { {view_rect("chip-highlight", Rect::sized(-6.0, -3.0, width + 12.0, height + 6.0), corner + 3.0)} }
                    {view_rect("chip-shape", Rect::sized(0.0, 0.0, width, height), corner)}
                </g>
                {view_label("chip-name", &chip.name)}
                {view_optional_label("chip-term", chip.term_label.as_ref())}
                {view_optional_label("chip-note", chip.note.as_ref())}
            </g>
        }
    }

    fn view_terms(&self, terms: &TermsTimeline) -> Html {
        let bars = terms.bars.iter().map(|bar| {
            html! {
                <g class="term-bar" style={term_style(bar.term.unwrap_or_default())}>
                    {view_label("term-title", &bar.title)}
                    {for bar.segments.iter().map(|it| self.view_segment(it))}
                </g>
            }
        });
        let future = terms.after_playhead;
        html! {
            <g role="group" aria-label={tr!("states.terms")}>
                {view_label("figure-title", &terms.title)}
                {view_label("figure-note", &terms.legend)}
                <g>{for bars}</g>
                <g>{for terms.stale_leader_spans.iter().map(view_tail)}</g>
                if !terms.bars.is_empty() {
                    {view_rect("term-future", future, 0.0)}
                    {view_rect("term-playhead", Rect::sized(future.left - 1.0, future.top - 3.0, 2.0, future.height() + 3.0), 0.0)}
                }
            </g>
        }
    }

    fn view_segment(&self, segment: &Segment) -> Html {
        let (from, duration_us) = (segment.from, segment.duration_us);
        let onclick = self.can_seek.then(|| {
            dispatcher().reform(move |event: MouseEvent| {
                // CSS makes the segment's ground the target.
                let area = event
                    .target_unchecked_into::<Element>()
                    .get_bounding_client_rect();
                let fraction = (f64::from(event.client_x()) - area.left()) / area.width();
                Message::Seek(
                    from,
                    (duration_us.saturating_sub(1) as f64 * fraction.clamp(0.0, 1.0)) as u64,
                )
            })
        });
        let kind = match segment.kind {
            SegmentKind::Election => "election",
            SegmentKind::Leadership => "led",
            SegmentKind::Leaderless => "vacant",
            _ => "collapsed",
        };
        html! {
            <g data-kind={kind}>
                <g class="term-segment" role={if self.can_seek { "button" } else { "img" }} tabindex={self.can_seek.then_some("0")}
                    aria-label={segment.description.clone()} {onclick} onkeydown={self.can_seek.then(|| on_activation_key(Message::Seek(from, 0), true))}>
                    <title>{segment.description.clone()}</title>
                    {view_rect("segment-ground", segment.rect, 2.0)}
                    if segment.kind == SegmentKind::Election {
                        <path class="hatch" d={hatch(segment.rect)} />
                        if let Some(label) = &segment.label { {view_rect("label-ground", label.bounds, 2.0)} }
                    }
                </g>
                {view_optional_label("segment-label", segment.label.as_ref())}
            </g>
        }
    }
}

fn view_box(role_box: &RoleBox) -> Html {
    html! {
        <g class="role-box" role="img" aria-label={role_box.description.clone()} data-box={role_attribute(role_box.role)}>
            {view_rect("box-shape", role_box.rect, (role_box.rect.height() / 4.0).min(12.0))}
            {view_label("figure-title", &role_box.title)}
        </g>
    }
}

fn view_arrow(arrow: &Arrow) -> Html {
    let [start, .., tip] = arrow.points[..] else {
        return Html::default();
    };
    let towards =
        |from: Point, to: Point, length: f64| from.lerp(to, (length / from.distance(to)).min(0.5));
    let corners = arrow.points.windows(3).map(|it| {
        path_to("L", towards(it[1], it[0], CORNER_RADIUS))
            + &path_to("Q", it[1])
            + &path_to(" ", towards(it[1], it[2], CORNER_RADIUS))
    });
    let before = arrow.points[arrow.points.len() - 2];
    let length = ARROW_HEAD_LENGTH
        * if arrow.just_taken_term.is_some() {
            1.4
        } else {
            1.0
        };
    let base = tip.lerp(before, length / tip.distance(before));
    let (across_x, across_y) = ((tip.y - base.y) / 2.0, (base.x - tip.x) / 2.0);
    let line = path_to("M", start) + &corners.collect::<String>() + &path_to("L", base);
    let head = path_to("M", tip)
        + &path_to("L", base.moved(across_x, across_y))
        + &path_to("L", base.moved(-across_x, -across_y))
        + "z";
    html! {
        <g class="transition" role="img" aria-label={arrow.description.clone()} style={arrow.just_taken_term.map(term_style)} data-taken={arrow.just_taken_term.map(|_| "")}>
            <path class="arrow-line" d={line} />
            <path class="arrow-head" d={head} />
            {view_optional_label("arrow-label", arrow.label.as_ref())}
        </g>
    }
}

fn view_tail(tail: &StaleLeaderSpan) -> Html {
    let rect = tail.rect;
    let line = path_to("M", Point::new(rect.left, rect.top))
        + &path_to("L", Point::new(rect.left, rect.bottom))
        + &path_to("L", Point::new(rect.right, rect.bottom));
    html! {
        <g class="term-tail" role="img" aria-label={tail.description.clone()} style={term_style(tail.term)}>
            <path d={line} />
            {view_optional_label("tail-label", tail.label.as_ref())}
        </g>
    }
}

/// Returns diagonal lines that fill `rect`. Unlike a pattern, they need no id that is unique on the page.
fn hatch(rect: Rect) -> String {
    let count = ((rect.width() + rect.height()) / HATCH_SPACING) as u32;
    let line = |index: u32| {
        let offset = f64::from(index) * HATCH_SPACING;
        let (down, across) = (offset.min(rect.height()), offset.min(rect.width()));
        path_to("M", Point::new(rect.left + offset - down, rect.top + down))
            + &path_to(
                "L",
                Point::new(rect.left + across, rect.top + offset - across),
            )
    };
    (1..=count).map(line).collect()
}

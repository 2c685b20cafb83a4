//! Renders the network on the stage: links between members, link faults and partition lines.

use super::Message;
use super::positions::{DEFAULT_CUT_FRACTION, Positions};
use crate::ui::browser::focus;
use crate::ui::player::{Highlights, dispatcher};
use crate::ui::scheduler::{Memo, Shared};
use quorum_cluster::Address;
use quorum_raft::NodeId;
use quorum_view::commands::CommandTarget;
use quorum_view::stage::geometry::{Point, format_coord, svg_translate, wavy_line_path};
use quorum_view::stage::partition_lines::{self, Cut, polyline};
use quorum_view::{LinkView, Names};
use quorum_words::tr;
use yew::prelude::*;

/// The maximum number of faulty links that get text labels. If there are more, none is labelled.
const MAX_LABELLED_LINKS: usize = 8;

#[derive(PartialEq)]
pub(crate) struct LinksProps {
    pub positions: Shared<Positions>,
    pub selected: Option<CommandTarget>,
    pub highlights: Shared<Highlights>,
    pub names: Shared<Names>,
    /// The link under the pointer.
    pub hovered: Option<CommandTarget>,
    /// `(links, glow)`: the pairs of members that exchange heartbeats, and whether their links glow because the
    /// heartbeats are too frequent to draw individually.
    pub heartbeat_links_and_is_glowing: (Vec<(NodeId, NodeId)>, bool),
}

impl Memo for LinksProps {
    fn view(&self) -> Html {
        let positions = &self.positions;
        let members = &positions.member_layout.members;
        let lines = members.iter().enumerate().flat_map(|(i, a)| {
            members[i + 1..].iter().map(move |b| {
                let cut =
                    partition_lines::is_pair_separated(&positions.isolated_groups, a.id, b.id);
                let (links, glow) = &self.heartbeat_links_and_is_glowing;
                let class = if links.contains(&(a.id, b.id)) || links.contains(&(b.id, a.id)) {
                    if *glow {
                        "link heartbeats glow"
                    } else {
                        "link heartbeats"
                    }
                } else if cut {
                    "link cut"
                } else {
                    "link"
                };
                view_line(class, a.position, b.position)
            })
        });
        let is_on_partition = |link: &&LinkView| match (link.from, link.to) {
            (Address::Member(a), Address::Member(b)) => {
                partition_lines::is_pair_separated(&positions.isolated_groups, a, b)
            }
            _ => false,
        };
        let faulty = positions.faulty_links.iter();
        let faulty: Vec<&LinkView> = faulty.filter(|link| !is_on_partition(link)).collect();
        let has_labels = faulty.len() <= MAX_LABELLED_LINKS;
        html! {
            <g class="links">
                {for self.highlights.links().filter_map(|(from, to)| {
                    let ends = (Address::Member(from), Address::Member(to));
                    self.view_highlight("link spoken", Some(CommandTarget::Link(ends.0, ends.1)))
                })}
                {for lines}
                {self.view_highlight("link hover", self.hovered)}
                {self.view_highlight("link selected", self.selected)}
                {for faulty.iter().filter_map(|link| if is_cut_both_ways(link, &faulty) {
                    view_cut_link(positions, link, &self.names)
                } else {
                    view_link_faults(positions, link, has_labels && !should_omit_duplicate_label(positions, link, &faulty), &self.names)
                })}
            </g>
        }
    }
}

pub(crate) fn view_line(class: &'static str, from: Point, to: Point) -> Html {
    html! {
        <line {class} x1={format_coord(from.x)} y1={format_coord(from.y)} x2={format_coord(to.x)} y2={format_coord(to.y)} />
    }
}

impl LinksProps {
    /// Renders a highlight line along `target`, or returns `None` if `target` isn't a link.
    fn view_highlight(&self, class: &'static str, target: Option<CommandTarget>) -> Option<Html> {
        let Some(CommandTarget::Link(from, to)) = target else {
            return None;
        };
        let from = self.positions.centre_and_radius(from)?.0;
        Some(view_line(
            class,
            from,
            self.positions.centre_and_radius(to)?.0,
        ))
    }
}

/// Returns whether a link is cut in both directions and has no other fault.
fn is_cut_both_ways(link: &LinkView, faulty: &[&LinkView]) -> bool {
    let is_reverse = |other: &&LinkView| (other.from, other.to) == (link.to, link.from);
    let mut links = faulty.iter().copied();
    link.is_only_cut() && links.find(is_reverse).is_some_and(LinkView::is_only_cut)
}

/// Renders a link that is cut both ways as one line with a cross. This is called once per direction, so it returns
/// `None` if `link.to < link.from` to avoid drawing the line twice.
fn view_cut_link(positions: &Positions, link: &LinkView, names: &Names) -> Option<Html> {
    if link.to < link.from {
        return None;
    }
    let (a, a_radius) = positions.centre_and_radius(link.from)?;
    let (b, b_radius) = positions.centre_and_radius(link.to)?;
    let length = a.distance(b).max(1.0);
    let start = a.lerp(b, a_radius / length);
    let end = b.lerp(a, b_radius / length);
    let (from, to) = (names.address_name(link.from), names.address_name(link.to));
    Some(html! {
        <g class="trouble cut" role="img" aria-label={format!("{from} ↔ {to}: {}", link.label)} data-link={format!("{from}-{to}")}>
            <path class="lane" d={polyline(&[start, end])} />
            {view_cross(start.lerp(end, DEFAULT_CUT_FRACTION))}
        </g>
    })
}

fn view_cross(at: Point) -> Html {
    html! { <path class="cross" d="M-5 -5L5 5M5 -5L-5 5" transform={svg_translate(at)} /> }
}

/// Returns whether to omit a link's label because the reverse link has the same one. Of the two labels, the one nearer
/// the diagram's centre is omitted, since the vote and acknowledgement counter is drawn there.
fn should_omit_duplicate_label(positions: &Positions, link: &LinkView, all: &[&LinkView]) -> bool {
    let is_reverse_link = |other: &&LinkView| {
        (other.to, other.from, &other.label) == (link.from, link.to, &link.label)
    };
    let is_inner = |(start, end): (Point, Point)| {
        let centre = positions.member_layout.centre;
        (end.x - start.x) * (centre.y - start.y) > (end.y - start.y) * (centre.x - start.x) + 1.0
    };
    let segment = || positions.link_segment(link.from, link.to, (0.0, 0.0));
    all.iter().any(is_reverse_link) && segment().is_some_and(is_inner)
}

/// Renders a directed link's faults along its path: dashes and a cross if it is cut, a wave for delay, dots for loss, a
/// double line for duplication, and bars at the end if messages are held.
fn view_link_faults(
    positions: &Positions,
    link: &LinkView,
    has_label: bool,
    names: &Names,
) -> Option<Html> {
    let (start, end) = positions.link_segment(link.from, link.to, (0.0, 0.0))?;
    let length = start.distance(end).max(1.0);
    let (x, y) = ((end.x - start.x) / length, (end.y - start.y) / length);
    let path = match link.delay_us {
        Some(_) => wavy_line_path(start, end),
        None => polyline(&[start, end]),
    };
    let across = |at: Point, reach: f64| {
        let (dx, dy) = (y * reach, x * reach);
        polyline(&[at.moved(-dx, dy), at.moved(dx, -dy)])
    };
    let held = |back: f64| across(end.moved(-x * back, -y * back), 7.0);
    let middle = start.lerp(end, DEFAULT_CUT_FRACTION);
    let is_cut = link.cut || link.is_tls_rejected;
    // The arrow ends where messages stop. At the far end of a cut link, a ring around the member would hide it.
    let tip = if is_cut {
        middle.moved(-x * 8.0, -y * 8.0)
    } else {
        end
    };
    let head = polyline(&[
        tip.moved(-x * 8.0 - y * 4.0, -y * 8.0 + x * 4.0),
        tip,
        tip.moved(-x * 8.0 + y * 4.0, -y * 8.0 - x * 4.0),
    ]);
    let lossy = (link.loss_ppm > 0).then_some("lossy");
    let class = classes!("trouble", is_cut.then_some("cut"), lossy);
    let (from, to) = (names.address_name(link.from), names.address_name(link.to));
    let label = format!("{from} → {to}: {}", link.label);
    // The cross already shows a cut, and a badge on the member shows expired certificates.
    let needs_label = !link.is_only_cut() && !link.is_only_refused();
    Some(html! {
        <g {class} role="img" aria-label={label} data-link={format!("{from}-{to}")}>
            <path class="lane" d={path.clone()} />
            <path class="arrowhead" d={head} />
            if link.duplicate_ppm > 0 {
                <path class="lane" d={path} transform={svg_translate(Point::new(-y * 4.0, x * 4.0))} />
            }
            if link.held { <path d={held(3.0)} /><path d={held(8.0)} /> }
            if is_cut { {view_cross(middle)} }
            if has_label && needs_label {
                <text x={format_coord(middle.x - y * 12.0)} y={format_coord(middle.y + x * 12.0 + 3.0)}>{link.label.clone()}</text>
            }
        </g>
    })
}

/// Returns the SVG path of a partition line. Neighbouring lines share a border, which both draw from the hub outwards so
/// that their dashes coincide.
fn partition_line_path(cut: &Cut, positions: &Positions) -> AttrValue {
    match cut.points[..] {
        [first_exit, first_gap, hub, gap, exit] if positions.partition_lines().len() > 1 => {
            (polyline(&[hub, first_gap, first_exit]) + &polyline(&[hub, gap, exit])).into()
        }
        _ => cut.path().into(),
    }
}

/// Renders the partition lines. With `on_grab`, each line can be dragged, or clicked to heal it, and `on_grab` receives
/// the line's index on `pointerdown`. Without it, the lines are read-only.
pub(crate) fn view_partition_lines(
    positions: &Positions,
    names: &Names,
    on_grab: Option<&Callback<(usize, PointerEvent)>>,
) -> Html {
    let Some(on_grab) = on_grab else {
        let lines = positions.partition_lines().iter().map(|cut| {
            let path = partition_line_path(cut, positions);
            html! {
                <g class="wall" role="img" data-testid="wall" aria-label={names.cut_label(&cut.isolated_members)}>
                    <path class="wall-glow" d={path.clone()} />
                    <path class="wall-line" d={path} />
                </g>
            }
        });
        return html! { <g>{for lines}</g> };
    };
    let cuts = positions.partition_lines().iter().enumerate().map(|(i, cut)| {
        let members = cut.isolated_members.clone();
        let on_key = move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                // The line is about to disappear.
                focus("[data-press=network]");
                let (from, to) = (members.clone(), Vec::new());
                dispatcher().emit(Message::MovePartitionLine { from_members: from, to_members: to });
            }
        };
        let on_grab = on_grab.reform(move |event: PointerEvent| (i, event));
        let path = partition_line_path(cut, positions);
        html! {
            <g class="wall" role="button" tabindex="0" data-testid="wall" onpointerdown={on_grab}
                onkeydown={on_key} aria-label={names.cut_label(&cut.isolated_members)}>
                <title>{tr!("wall.label")}</title>
                <path class="wall-hit" d={path.clone()} />
                <path class="wall-glow" d={path.clone()} />
                <path class="wall-line" d={path} />
            </g>
        }
    });
    html! { <g>{for cuts}</g> }
}

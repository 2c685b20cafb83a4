//! SVG diagrams for the FAQ pages: a simplified, fixed-size version of the stage (cluster diagram).

use crate::raft::quorum::majority;
use crate::ui::components::{customer_icon, pod_icon};
use crate::ui::prerender::content::{
    ClientOutcome, ClusterState, FaqMember, FaqQuestion, FaqRole, NonCrashFault, SceneEvent,
};
use crate::view::stage::geometry::{Point, format_coord, ring_angle, svg_translate};
use crate::view::stage::partition_lines::polyline;
use crate::words::tr;
use std::collections::BTreeMap;
use yew::prelude::*;

const WIDTH: f64 = 460.0;
const HEIGHT: f64 = 400.0;

/// Returns the CSS class for the colour of a Raft term.
pub(super) fn term_color_class(term: u64) -> String {
    format!("h{}", term.checked_sub(1).map_or(0, |term| 1 + term % 7))
}

fn member_color_class(member: &FaqMember) -> String {
    let is_running = member.role.is_running();
    term_color_class(if is_running { member.term } else { 0 })
}

/// Returns the radius of a member's circle, and the centres of `count` members arranged in a ring.
fn ring_layout(count: usize) -> (f64, Vec<Point>) {
    let radius = match count {
        ..5 => 44.0,
        5 => 39.0,
        _ => 32.0,
    };
    let unit: Vec<Point> = (0..count)
        .map(|i| Point::on_unit_circle(ring_angle(i, count)))
        .collect();
    let widest = unit.iter().fold(0.1, |widest, at| at.x.max(widest));
    let lowest = unit.iter().fold(0.0, |lowest, at| at.y.max(lowest));
    let top = radius + 26.0;
    let y_radius = (HEIGHT - radius - 66.0 - top) / (1.0 + lowest);
    let points = unit.iter().map(|at| {
        let y = if count > 2 {
            top + (1.0 + at.y) * y_radius
        } else {
            190.0
        };
        Point::new((WIDTH / 2.0 + 150.0 * at.x / widest).round(), y.round())
    });
    (radius, points.collect())
}

fn centroid(points: &[Point]) -> Point {
    let count = points.len() as f64;
    points.iter().fold(Point::new(0.0, 0.0), |sum, at| {
        sum.moved(at.x / count, at.y / count)
    })
}

/// Returns the point reached by starting at `from` and moving `distance` units towards `to`.
fn step_towards(from: Point, to: Point, distance: f64) -> Point {
    from.lerp(to, distance / from.distance(to).max(1.0))
}

/// The fixed positions of all members that appear in an FAQ animation.
pub(super) struct DiagramLayout {
    member_radius: f64,
    positions: BTreeMap<u64, Point>,
    /// Whether links are labelled with their port numbers.
    shows_ports: bool,
}

impl DiagramLayout {
    /// Lays out a question's members. A new member takes the position of a removed one.
    pub fn new(question: &FaqQuestion) -> DiagramLayout {
        // `occupants` maps each ring slot to its latest member, and `slots` maps each member to its slot.
        let (mut occupants, mut slots) = (Vec::new(), BTreeMap::new());
        for keyframe in question.scenes.iter().flat_map(|scene| &scene.keyframes) {
            let SceneEvent::StateChanged(state) = &keyframe.event else {
                continue;
            };
            for id in state.members.keys() {
                slots.entry(*id).or_insert_with(|| {
                    let is_removed = |id: &u64| !state.members.contains_key(id);
                    let free = occupants.iter().position(is_removed);
                    let slot = free.unwrap_or(occupants.len());
                    occupants.resize(occupants.len().max(slot + 1), *id);
                    occupants[slot] = *id;
                    slot
                });
            }
        }
        let (radius, points) = ring_layout(occupants.len());
        let positions = slots.into_iter().map(|(id, slot)| (id, points[slot]));
        DiagramLayout {
            member_radius: radius,
            positions: positions.collect(),
            shows_ports: question.config.ports,
        }
    }

    /// Returns the centre and radius of a member (named by its id) or a client (`A` or `B`, in the top corners).
    fn center_and_radius(&self, name: &str) -> (Point, f64) {
        match name.parse().ok().and_then(|id| self.positions.get(&id)) {
            Some(at) => (*at, self.member_radius + 8.0),
            None if name == "A" => (Point::new(WIDTH - 40.0, 40.0), 30.0),
            None => (Point::new(40.0, 40.0), 30.0),
        }
    }

    /// Returns the start and end points of a message's path, at the edges of its sender and recipient.
    pub fn message_ends(&self, from: &str, to: &str) -> [Point; 2] {
        let ((from, from_radius), (to, to_radius)) =
            (self.center_and_radius(from), self.center_and_radius(to));
        [
            step_towards(from, to, from_radius),
            step_towards(to, from, to_radius),
        ]
    }

    pub fn draw_cluster(&self, state: &ClusterState) -> Html {
        let voters = state.voter_count();
        let members = state.members.iter();
        let members = members
            .map(|(id, member)| self.draw_member(*id, member, member_caption(member, voters)));
        let (tints, labels) = draw_partition_sides(state, &self.positions, self.member_radius);
        html! { <>{tints}{self.draw_network(state)}{for members}{labels}</> }
    }

    fn draw_network(&self, state: &ClusterState) -> Html {
        let members = state.members.iter();
        let started = members.filter(|(_, member)| member.role != FaqRole::Unstarted);
        let side_of = |id: &u64| {
            state
                .partition_sides
                .iter()
                .position(|ids| ids.contains(id))
        };
        // The position and partition side of each connected member.
        let nodes: Vec<(Point, usize)> = started
            .filter_map(|(id, _)| Some((self.positions[id], side_of(id)?)))
            .collect();
        let mut links = Vec::new();
        for (i, (from, side)) in nodes.iter().enumerate() {
            let peers = nodes[i + 1..].iter().filter(|(_, other)| other == side);
            links.extend(peers.map(|(to, _)| [*from, *to]));
        }
        let active = state
            .clients
            .iter()
            .filter(|(_, client)| !client.was_answered_earlier);
        let wires: Vec<[Point; 2]> = active
            .filter_map(|(name, client)| {
                let member = *self.positions.get(&client.member)?;
                Some([self.center_and_radius(name).0, member])
            })
            .collect();
        let peer_ports = links.iter().map(|line| (line, 2380));
        let ports = peer_ports.chain(wires.iter().map(|line| (line, 2379)));
        let ports = ports.filter(|_| self.shows_ports).map(|(line, port)| {
            let at = centroid(line);
            html! { <text class="port" x={format_coord(at.x)} y={format_coord(at.y + 4.0)}>{port}</text> }
        });
        html! { <>{draw_lines("links", &links)}{draw_lines("wires", &wires)}{for ports}{draw_lines("cut", &divider_segments(&nodes))}</> }
    }

    fn draw_member(&self, id: u64, member: &FaqMember, caption: Option<&'static str>) -> Html {
        let (radius, role) = (self.member_radius, member.role);
        let (corner, side) = (format_coord(1.0 - radius), format_coord(2.0 * radius - 2.0));
        html! {
            <g class={classes!("one", role.acts_as_leader().then_some("leads"), member_color_class(member))} data-role={role.name()}
                transform={svg_translate(self.positions[&id])}>
                if role.acts_as_leader() {
                    <circle class="glow" r={format_coord(radius + 12.0)} />
                    <path class="crown" d={format!("M-16 {}l5 -15l11 10l11 -10l5 15z", -radius - 7.0)} />
                }
                if role == FaqRole::Learner {
                    <rect class="disc" x={corner.clone()} y={corner} width={side.clone()} height={side} rx="8" />
                } else {
                    <circle class="disc" r={format_coord(radius)} />
                }
                {draw_vote_meter(&member.granted_by_voter, -radius - 14.0)}
                if matches!(role, FaqRole::Crashed | FaqRole::RefusesToStart) { <path class="cross" d="M-18 -18l36 36m0 -36l-36 36" /> }
                <text class="number" y="8">{id}</text>
                <text class="name" y={format_coord(radius + 21.0)}>{format!("infra{id}")}</text>
                if let Some(caption) = caption { <text class="role" y={format_coord(radius + 38.0)}>{caption}</text> }
                {draw_write_chips(&member.latest_writes, radius + if caption.is_some() { 58.0 } else { 41.0 })}
            </g>
        }
    }
}

fn draw_lines(class: &'static str, lines: &[[Point; 2]]) -> Html {
    html! { if !lines.is_empty() { <path {class} d={lines.iter().map(|line| polyline(line)).collect::<String>()} /> } }
}

/// Returns the lines that divide the sides of a network partition. `nodes` has each member's position and side index.
fn divider_segments(nodes: &[(Point, usize)]) -> Vec<[Point; 2]> {
    let center = centroid(&nodes.iter().map(|(at, _)| *at).collect::<Vec<_>>());
    if let [(_, side), (_, other)] = nodes
        && side != other
    {
        return vec![[Point::new(center.x, 60.0), Point::new(center.x, 290.0)]];
    }
    let neighbors = nodes.iter().zip(nodes.iter().cycle().skip(1));
    let separated = neighbors.filter(|((_, side), (_, other))| side != other);
    separated
        .map(|((a, _), (b, _))| [center, step_towards(center, centroid(&[*a, *b]), 190.0)])
        .collect()
}

/// Returns the role or fault to show below a member's name. Returns `None` if its latest writes should be shown there
/// instead, because the role is evident from the drawing or the diagram is crowded.
fn member_caption(member: &FaqMember, voters: usize) -> Option<&'static str> {
    let is_needless = match member.role {
        FaqRole::Leader | FaqRole::Follower | FaqRole::Crashed => true,
        FaqRole::Candidate | FaqRole::Learner => voters > 4,
        _ => false,
    };
    Some(match (member.fault, member.role) {
        (Some(NonCrashFault::Paused), _) => tr!("state.paused"),
        (Some(NonCrashFault::ExpiredCertificate), _) => tr!("state.expired"),
        (Some(NonCrashFault::SlowDisk), _) => tr!("question.slow-disk"),
        _ if is_needless && !member.latest_writes.is_empty() => return None,
        (_, FaqRole::Leader) => tr!("role.leader"),
        (_, FaqRole::StaleLeader) => tr!("role.believes"),
        (_, FaqRole::Follower) => tr!("role.follower"),
        (_, FaqRole::Candidate) => tr!("question.asks"),
        (_, FaqRole::Learner) => tr!("role.learner"),
        (_, FaqRole::Crashed) => tr!("question.down"),
        (_, FaqRole::RefusesToStart) => tr!("state.refuses-to-start"),
        (_, FaqRole::Unstarted) => tr!("question.new-member"),
    })
}

/// Draws a member's latest values side by side, filled if they are committed.
fn draw_write_chips(writes: &[(String, bool)], y: f64) -> Html {
    const GAP: f64 = 4.0;
    let width = |value: &str| value.chars().count() as f64 * 7.5 + 14.0;
    let total: f64 = writes.iter().map(|(value, _)| width(value) + GAP).sum();
    let mut next = (GAP - total) / 2.0;
    let chips = writes.iter().map(|(value, is_committed)| {
        let (x, width) = (next, width(value));
        next += width + GAP;
        html! {
            <g class={classes!("write", is_committed.then_some("committed"))}>
                <rect x={format_coord(x)} y={format_coord(y - 13.0)} width={format_coord(width)} height="18" rx="3" />
                <text x={format_coord(x + width / 2.0)} y={format_coord(y)}>{value.clone()}</text>
            </g>
        }
    });
    chips.collect()
}

/// Renders a card for each client, with its command and response. Skips clients that were answered in an earlier scene.
pub(super) fn view_client_cards(question: &FaqQuestion, state: &ClusterState) -> Html {
    let mut scenes = question.scenes.iter();
    let has_several = scenes.any(|scene| scene.end_state.clients.len() > 1);
    let title = question.config.client.as_ref().map(|title| title.get());
    let active = state
        .clients
        .iter()
        .filter(|(_, client)| !client.was_answered_earlier);
    let cards = active.map(|(name, client)| {
        let (outcome, response) = match &client.outcome {
            ClientOutcome::Pending => ("pending", "…".to_owned()),
            ClientOutcome::Ok(value) => ("ok", format!("✓ {value}")),
            ClientOutcome::Error(error) => ("error", error.clone()),
        };
        html! {
            <p class="client" data-client={name.clone()} data-outcome={outcome}>
                <small class={(title.is_none() && !has_several).then_some("plain")}>
                    {title.clone().unwrap_or_else(|| tr!("question.client").to_owned())}
                    if has_several { {" "}{name.clone()} }
                </small>
                <span><code>{abbreviate_key_paths(&client.command)}</code>{" "}<small>{format!("→\u{a0}infra{}", client.member)}</small></span>
                <b>{response}</b>
            </p>
        }
    });
    cards.collect()
}

/// Shortens each long etcd key in a command to its last two path segments.
fn abbreviate_key_paths(command: &str) -> String {
    let words = command
        .split(' ')
        .map(|word| match word.rmatch_indices('/').nth(1) {
            Some((at, _)) if at > 0 && word.starts_with('/') => format!("…{}", &word[at..]),
            _ => word.to_owned(),
        });
    words.collect::<Vec<_>>().join(" ")
}

fn wrap_in_svg(content: Html) -> Html {
    html! { <svg viewBox={format!("0 0 {WIDTH} {HEIGHT}")} role="img" aria-labelledby="says"><g>{content}</g></svg> }
}

/// Draws the cluster state that an FAQ page shows before its animation plays.
pub(super) fn draw_initial_state(question: &FaqQuestion) -> Html {
    let state = question.initial_state();
    wrap_in_svg(if question.config.shop {
        draw_kubernetes(state)
    } else {
        DiagramLayout::new(question).draw_cluster(state)
    })
}

/// Draws a cluster of `count` identical members, for link preview images.
pub fn draw_plain_cluster(count: usize) -> Html {
    let (radius, points) = ring_layout(count);
    let layout = DiagramLayout {
        member_radius: radius,
        positions: (1..).zip(points).collect(),
        shows_ports: false,
    };
    let member = FaqMember {
        role: FaqRole::Follower,
        term: 1,
        granted_by_voter: Vec::new(),
        fault: None,
        latest_writes: Vec::new(),
    };
    let ids: Vec<u64> = layout.positions.keys().copied().collect();
    let members = ids.iter().map(|id| (*id, member.clone())).collect();
    let network = layout.draw_network(&ClusterState {
        members,
        partition_sides: vec![ids.clone()],
        ..ClusterState::default()
    });
    let members = ids.iter().map(|id| layout.draw_member(*id, &member, None));
    wrap_in_svg([network].into_iter().chain(members).collect())
}

/// Draws three Kubernetes worker nodes with their Pods, the API server, and its etcd members.
fn draw_kubernetes(state: &ClusterState) -> Html {
    const GROUND_Y: f64 = 72.0;
    const API_SERVER_BOTTOM: f64 = 142.0;
    let points = [(230.0, 196.0), (345.0, 316.0), (115.0, 316.0)].map(|(x, y)| Point::new(x, y));
    let layout = DiagramLayout {
        member_radius: 28.0,
        positions: (1..).zip(points).collect(),
        shows_ports: false,
    };
    let mut state = ClusterState {
        clients: BTreeMap::new(),
        ..state.clone()
    };
    let members = &mut state.members;
    members.retain(|id, _| layout.positions.contains_key(id));
    // Hide the latest writes, which are only the kubelets' Lease renewals.
    for member in members.values_mut() {
        member.latest_writes.clear();
    }
    let is_leaderless = state.leader().is_none();
    let workers = [80.0, 230.0, 380.0].into_iter().zip(1..).map(|(x, number): (f64, u8)| html! {
        <>
            {for [x - 59.0, x + 3.0].map(|x| html! {
                <g transform={svg_translate(Point::new(x, GROUND_Y)) + " scale(0.82)"}>{pod_icon(true)}{customer_icon(true)}</g>
            })}
            <rect class="slab" x={format_coord(x - 69.0)} y={format_coord(GROUND_Y)} width="138" height="6" rx="3" />
            <text class="name" x={format_coord(x)} y={format_coord(GROUND_Y + 27.0)}>{format!("worker{number}")}</text>
        </>
    });
    let wires = points.map(|at| {
        let top = Point::new(at.x, API_SERVER_BOTTOM);
        [top, at.moved(0.0, -layout.member_radius - 4.0)]
    });
    let kubernetes = html! {
        <g class={classes!("shop", is_leaderless.then_some("waits"))}>
            {for workers}{draw_lines("wires", &wires)}
            <rect class="border" x="4" y={format_coord(API_SERVER_BOTTOM - 30.0)} width={format_coord(WIDTH - 8.0)} height="30" rx="6" />
            <text class="api" x={format_coord(WIDTH / 2.0)} y={format_coord(API_SERVER_BOTTOM - 10.0)}>
                {if is_leaderless { tr!("shop.api-server-waits") } else { tr!("shop.api-server") }}
            </text>
        </g>
    };
    html! { <>{kubernetes}{layout.draw_cluster(&state)}</> }
}

/// Draws a thumbnail that shows only the members' roles.
pub(super) fn draw_thumbnail(state: &ClusterState) -> Html {
    let (_, points) = ring_layout(state.members.len());
    let members = state.members.values().zip(points).map(|(member, at)| {
        let letter = match member.role {
            FaqRole::Candidate => "c",
            role if role.acts_as_leader() => "L",
            role if role.is_running() => "f",
            _ => "x",
        };
        html! {
            <g class={classes!(letter, member_color_class(member))} transform={svg_translate(at)}>
                if letter == "L" { <path class="crown" d="M-10 -30l3 -9 7 6 7 -6 3 9z" /> }
                <circle r="52" />
                if letter == "x" { <path d="M-26 -26l52 52m0 -52l-52 52" /> }
            </g>
        }
    });
    html! { <svg class="mini" viewBox={format!("0 0 {WIDTH} {HEIGHT}")} aria-hidden="true">{for members}</svg> }
}

/// Draws a candidate's votes as a row of circles at height `y`, one per voter. Each granted vote fills a circle,
/// starting from the left. A vertical line marks the number of votes needed to win.
fn draw_vote_meter(votes: &[bool], y: f64) -> Html {
    const SLOT_SPACING: f64 = 15.0;
    const TICK_GAP: f64 = 6.0;
    if votes.is_empty() {
        return Html::default();
    }
    let granted = votes.iter().filter(|vote| **vote).count();
    let quorum = majority(votes.len());
    let left = -(votes.len() as f64 * SLOT_SPACING + TICK_GAP) / 2.0;
    let slots = (0..votes.len()).map(|slot| {
        let x = left + (slot as f64 + 0.5) * SLOT_SPACING + if slot < quorum { 0.0 } else { TICK_GAP };
        html! { <circle class={classes!("vote", (slot < granted).then_some("yes"))} r="5" cx={format_coord(x)} cy={format_coord(y)} /> }
    });
    let tick = Point::new(left + quorum as f64 * SLOT_SPACING + TICK_GAP / 2.0, y);
    html! { <>{for slots}<path class="tick" d={polyline(&[tick.moved(0.0, -9.0), tick.moved(0.0, 9.0)])} /></> }
}

/// Draws the sides of a network partition. Returns the background tints, and the labels that count each side's running
/// voters. Both are empty if there is no partition.
fn draw_partition_sides(
    state: &ClusterState,
    positions: &BTreeMap<u64, Point>,
    radius: f64,
) -> (Html, Html) {
    let started = |id: &&u64| {
        let member = state.members.get(id);
        member.is_some_and(|member| member.role != FaqRole::Unstarted)
    };
    let sides = state.partition_sides.iter();
    let sides = sides.map(|side| side.iter().filter(started).copied().collect());
    let sides: Vec<Vec<u64>> = sides.filter(|side: &Vec<u64>| !side.is_empty()).collect();
    if sides.len() < 2 {
        return Default::default();
    }
    let points = |ids: &[u64]| -> Vec<Point> { ids.iter().map(|id| positions[id]).collect() };
    let center = centroid(&points(&sides.concat()));
    let total = state.voter_count();
    let drawn = sides.iter().map(|side| {
        let roles = side.iter().map(|id| state.members[id].role);
        let running = roles.filter(|role| role.is_running() && *role != FaqRole::Learner).count();
        let has_quorum = (running >= majority(total)).then_some("quorum");
        let points = points(side);
        let at = step_towards(center, centroid(&points), 42.0);
        let tint = html! {
            <path class={classes!("tint", has_quorum)} d={polyline(&points) + "z"} stroke-width={format_coord(2.0 * radius + 30.0)} />
        };
        let label = html! {
            <text class={classes!("side", has_quorum)} x={format_coord(at.x)} y={format_coord(at.y + 5.0)}>
                {tr!("meter.count", n = running, total = total)}
            </text>
        };
        (tint, label)
    });
    let (tints, labels): (Vec<Html>, Vec<Html>) = drawn.unzip();
    (html! { {for tints} }, html! { {for labels} })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::prerender::content::FaqMember;

    fn render(html: Html) -> String {
        futures::executor::block_on(crate::ui::components::render_to_string(html))
    }

    #[test]
    fn meter_fills_from_the_left_and_marks_the_quorum() {
        let html = render(draw_vote_meter(&[false, true, false, true, false], 0.0));
        let circles = html.split("<circle").skip(1);
        let filled: Vec<bool> = circles.map(|circle| circle.contains("yes")).collect();
        assert_eq!(filled, [true, true, false, false, false]);
        // The tick is between the third slot (x = -3) and the fourth (x = 18).
        assert!(html.contains("M7.5"), "{html}");
    }

    #[test]
    fn side_counts_only_its_running_members() {
        for (third, label, green) in [
            (FaqRole::Follower, "3 of 5", 1),
            (FaqRole::Crashed, "2 of 5", 0),
        ] {
            let member = |id| FaqMember {
                role: if id == 3 { third } else { FaqRole::Follower },
                term: 1,
                granted_by_voter: Vec::new(),
                fault: None,
                latest_writes: Vec::new(),
            };
            let state = ClusterState {
                members: (1..=5).map(|id| (id, member(id))).collect(),
                partition_sides: vec![vec![1, 2, 3], vec![4, 5]],
                ..ClusterState::default()
            };
            let positions = (1..=5).map(|id| (id, Point::new(id as f64, 0.0))).collect();
            let (tints, labels) = draw_partition_sides(&state, &positions, 40.0);
            assert_eq!(render(tints).matches("quorum").count(), green);
            let labels = render(labels);
            assert!(labels.split("</text>").next().unwrap().contains(label));
        }
    }
}

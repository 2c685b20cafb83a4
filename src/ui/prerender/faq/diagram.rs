//! SVG diagrams for the FAQ pages: a simplified, fixed-size version of the stage (cluster diagram). Members and
//! partitions have the stage's classes, and are styled by `styles/stage/members.css` and `values.css`.

use crate::ui::components::{
    crash_cross, customer_icon, leader_crown, member_shape, pod_icon, view_centred_rect,
};
use crate::ui::prerender::content::FaqQuestion;
use quorum_cluster::{Address, ClientId};
use quorum_lesson_view::{ClientOutcome, ClusterState, FaqMember, FaqRole, KeyframeContent};
use quorum_raft::quorum::majority;
use quorum_view::replication::{display_width, truncate, truncate_key};
use quorum_view::stage::geometry::{MemberMetrics, Point, format_coord, ring_angle, svg_translate};
use quorum_view::stage::partition_lines::polyline;
use quorum_words::tr;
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
    let y_radius = (HEIGHT - radius - 50.0 - top) / (1.0 + lowest);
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
#[derive(Default)]
pub(super) struct DiagramLayout {
    member_radius: f64,
    positions: BTreeMap<u64, Point>,
    /// Whether links are labelled with their port numbers.
    shows_ports: bool,
    /// The key whose value the members show.
    key: Option<String>,
}

impl DiagramLayout {
    /// Lays out a question's members. A new member takes the position of a removed one.
    pub(crate) fn new(question: &FaqQuestion) -> DiagramLayout {
        // `occupants` maps each ring slot to its latest member, and `slots` maps each member to its slot.
        let (mut occupants, mut slots) = (Vec::new(), BTreeMap::new());
        for keyframe in question.scenes.iter().flat_map(|scene| &scene.keyframes) {
            let KeyframeContent::State(state) = &keyframe.content else {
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
            shows_ports: question.config.shows_ports,
            key: question.written_key().map(str::to_owned),
        }
    }

    /// Returns the centre and radius of a member or a client.
    fn center_and_radius(&self, address: Address) -> (Point, f64) {
        match address {
            Address::Member(id) if let Some(at) = self.positions.get(&id.0) => {
                (*at, self.member_radius + 8.0)
            }
            _ => (client_center(address == Address::Client(ClientId(0))), 30.0),
        }
    }

    /// Returns the start and end points of a message's path, at the edges of its sender and recipient.
    pub(crate) fn message_ends(&self, from: Address, to: Address) -> [Point; 2] {
        let ((from, from_radius), (to, to_radius)) =
            (self.center_and_radius(from), self.center_and_radius(to));
        [
            step_towards(from, to, from_radius),
            step_towards(to, from, to_radius),
        ]
    }

    pub(crate) fn draw_cluster(&self, state: &ClusterState) -> Html {
        let members = state.members.iter();
        let members = members.map(|(id, member)| self.draw_member(*id, member, state));
        let (tints, labels) = draw_partition_sides(state, &self.positions);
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
                Some([client_center(name == "A"), member])
            })
            .collect();
        let peer_ports = links.iter().map(|line| (line, 2380));
        let ports = peer_ports.chain(wires.iter().map(|line| (line, 2379)));
        let ports = ports.filter(|_| self.shows_ports).map(|(line, port)| {
            // A client's card covers the first half of its line.
            let at = line[0].lerp(line[1], if port == 2379 { 0.66 } else { 0.5 });
            html! { <text class="port" x={format_coord(at.x)} y={format_coord(at.y + 4.0)}>{port}</text> }
        });
        html! { <>{draw_lines("link", &links)}{draw_lines("wires", &wires)}{for ports}</> }
    }

    fn draw_member(&self, id: u64, member: &FaqMember, state: &ClusterState) -> Html {
        let (radius, sizes) = (self.member_radius, MemberMetrics::new(self.member_radius));
        let role = role_attribute(member.role);
        let has_values = state
            .members
            .values()
            .any(|it| !it.latest_writes.is_empty());
        let sides = started_sides(state);
        let side = sides.iter().find(|side| side.contains(&id));
        html! {
            <g class={classes!("member", "member-text", member_color_class(member))} data-role={role}
                data-stale-leader={(member.role == FaqRole::StaleLeader).then_some("true")} transform={svg_translate(self.positions[&id])}>
                if role == "leader" { {leader_crown(radius - 3.0 * sizes.decoration_scale, sizes.decoration_scale)} }
                {member_shape(member.role == FaqRole::Learner, "disc", radius)}
                if role == "crashed" && member.role != FaqRole::Unstarted { {crash_cross(radius)} }
                {draw_vote_meter(&member.granted_by_voter, -radius - 14.0)}
                if has_values {
                    {self.draw_values(member, sizes, self.positions[&id])}
                } else {
                    <text class="number" dy="0.35em" font-size={format_coord(sizes.value_font_size(1))}>{id}</text>
                }
                <g class="member-label" data-quorum={side.map(|side| has_quorum(state, side).to_string())} font-size={format_coord(sizes.name_font_size)}>
                    <text class="name" y={format_coord(sizes.name_baseline)}>{format!("infra{id}")}</text>
                    <text class="note" y={format_coord(sizes.role_baseline)}>{member.caption()}</text>
                </g>
            </g>
        }
    }

    /// Draws the latest committed value in a member's circle, and a badge for each uncommitted one, in log order.
    fn draw_values(&self, member: &FaqMember, sizes: MemberMetrics, center: Point) -> Html {
        let (radius, writes) = (self.member_radius, member.latest_writes.iter());
        let (committed, pending): (Vec<_>, Vec<_>) =
            writes.partition(|(_, is_committed)| *is_committed);
        let value = committed.last().map_or("–", |(value, _)| value);
        let value = truncate(value, sizes.max_value_chars());
        let badges = pending.iter().zip(0..).map(|((value, _), row)| {
            let size = sizes.text_badge_size(display_width(value) + 1);
            let at = sizes.unapplied_badge_centre(size.0, WIDTH - center.x);
            // A client's card covers the space at the upper right of the top member.
            let at = Point::new(at.x, if center.y < HEIGHT / 4.0 { -at.y } else { at.y });
            html! {
                <g class="unapplied" transform={svg_translate(at.moved(0.0, f64::from(row) * size.1))}>
                    {view_centred_rect(size, 5.0)}<text dy="0.34em" font-size={format_coord(sizes.badge_font_size)}>{format!("+{value}")}</text>
                </g>
            }
        });
        html! {
            <>
                if let Some(key) = &self.key {
                    <text class="applied-key" y={format_coord(-radius * 0.28)} font-size="11">{truncate_key(key, 8) + " ="}</text>
                }
                <text class="applied" y="5" dy="0.33em" font-size={format_coord(sizes.value_font_size(display_width(&value)))}>{value.clone()}</text>
                {for badges}
            </>
        }
    }
}

/// Returns the centre of client A or B, each in a top corner.
fn client_center(is_a: bool) -> Point {
    Point::new(if is_a { WIDTH - 40.0 } else { 40.0 }, 40.0)
}

fn role_attribute(role: FaqRole) -> &'static str {
    match role {
        FaqRole::Candidate => "candidate",
        _ if role.acts_as_leader() => "leader",
        _ if role.is_running() => "follower",
        _ => "crashed",
    }
}

fn draw_lines(class: &'static str, lines: &[[Point; 2]]) -> Html {
    html! { if !lines.is_empty() { <path {class} d={lines.iter().map(|line| polyline(line)).collect::<String>()} /> } }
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
            ClientOutcome::Ok(value) => ("ok", format!("✓ {value}")),
            ClientOutcome::Failed(error) | ClientOutcome::Indeterminate(error) => ("error", error.clone()),
_ => ("pending", "…".to_owned()),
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
    wrap_in_svg(if question.config.shows_kubernetes_demo {
        draw_kubernetes(state)
    } else {
        DiagramLayout::new(question).draw_cluster(state)
    })
}

/// Draws a cluster of `count` identical members, for link preview images.
pub(crate) fn draw_plain_cluster(count: usize) -> Html {
    let (radius, points) = ring_layout(count);
    let layout = DiagramLayout {
        member_radius: radius,
        positions: (1..).zip(points).collect(),
        ..DiagramLayout::default()
    };
    wrap_in_svg(layout.draw_cluster(&ClusterState::of_followers(count as u64)))
}

/// Draws three Kubernetes worker nodes with their Pods, the API server, and its etcd members.
fn draw_kubernetes(state: &ClusterState) -> Html {
    const GROUND_Y: f64 = 72.0;
    const API_SERVER_BOTTOM: f64 = 142.0;
    let points = [(230.0, 196.0), (345.0, 316.0), (115.0, 316.0)].map(|(x, y)| Point::new(x, y));
    let layout = DiagramLayout {
        member_radius: 28.0,
        positions: (1..).zip(points).collect(),
        ..DiagramLayout::default()
    };
    let mut state = state.clone();
    state.clients.clear();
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
        let role = role_attribute(member.role);
        html! {
            <g class={classes!(role, member_color_class(member))} transform={svg_translate(at)}>
                if role == "leader" { {leader_crown(42.0, 2.4)} }
                <circle r="52" />
                if role == "crashed" { {crash_cross(42.0)} }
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

/// Returns the started members of each side of a network partition, or nothing if there is no partition.
fn started_sides(state: &ClusterState) -> Vec<Vec<u64>> {
    let started =
        |id: &u64| (state.members.get(id)).is_some_and(|it| it.role != FaqRole::Unstarted);
    let mut sides = state.partition_sides.clone();
    sides.iter_mut().for_each(|side| side.retain(started));
    sides.retain(|side| !side.is_empty());
    if sides.len() < 2 { Vec::new() } else { sides }
}

fn running_voters(state: &ClusterState, side: &[u64]) -> usize {
    let votes = |role: FaqRole| role.is_running() && role != FaqRole::Learner;
    side.iter()
        .filter(|id| votes(state.members[id].role))
        .count()
}

fn has_quorum(state: &ClusterState, side: &[u64]) -> bool {
    running_voters(state, side) >= majority(state.voter_count())
}

/// Draws the sides of a network partition, in which each member has a sector of the plane. Returns the tints with the
/// lines between them, and the labels that count each side's running voters.
fn draw_partition_sides(state: &ClusterState, positions: &BTreeMap<u64, Point>) -> (Html, Html) {
    let sides = started_sides(state);
    let middle = |ids: &[u64]| centroid(&ids.iter().map(|id| positions[id]).collect::<Vec<_>>());
    let mut ring = sides.concat();
    let center = middle(&ring);
    let angle = |id: &u64| (positions[id].y - center.y).atan2(positions[id].x - center.x);
    ring.sort_by(|a, b| angle(a).total_cmp(&angle(b)));
    let id = |i: usize| ring[i % ring.len()];
    let far = |at| step_towards(center, at, 4.0 * WIDTH);
    // The border after a member. The outward offset gives it a direction if the next member is directly opposite.
    let border = |i| {
        let (a, b) = (positions[&id(i)], positions[&id(i + 1)]);
        far(centroid(&[a, b]).moved((b.y - a.y) / 100.0, (a.x - b.x) / 100.0))
    };
    let (mut tints, mut walls, mut labels) = (Vec::new(), Vec::new(), Vec::new());
    for side in &sides {
        let mut d = String::new();
        for i in (1..=ring.len()).filter(|i| side.contains(&id(*i))) {
            d += &polyline(&[center, border(i - 1), far(positions[&id(i)]), border(i)]);
            walls.extend((!side.contains(&id(i + 1))).then(|| [center, border(i)]));
        }
        let quorum = has_quorum(state, side).to_string();
        tints.push(html! { <path class="side-tint" data-quorum={quorum.clone()} {d} /> });
        labels.push(html! {
            <text class="side-title" data-quorum={quorum} y="5" transform={svg_translate(step_towards(center, middle(side), 42.0))}>
                {tr!("meter.count", n = running_voters(state, side), total = state.voter_count())}
            </text>
        });
    }
    let background = html! { <>{for tints}{draw_lines("wall-line", &walls)}</> };
    (background, labels.into_iter().collect())
}

#[cfg(test)]
mod tests {
    use super::*;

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
            let mut state = ClusterState::of_followers(5);
            state.members.insert(3, FaqMember::new(third, 1));
            state.partition_sides = vec![vec![1, 2, 3], vec![4, 5]];
            let positions = (1..=5).map(|id| (id, Point::new(id as f64, 0.0))).collect();
            let (tints, labels) = draw_partition_sides(&state, &positions);
            assert_eq!(render(tints).matches("quorum=\"true").count(), green);
            let labels = render(labels);
            assert!(labels.split("</text>").next().unwrap().contains(label));
        }
    }
}

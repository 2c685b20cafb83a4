//! Quorum indicators in FAQ diagrams: a candidate's vote meter, and the sides of a network partition.

use super::diagram::{centroid, step_towards};
use crate::raft::quorum::majority;
use crate::ui::prerender::content::{ClusterState, FaqRole};
use crate::view::stage::geometry::{Point, format_coord};
use crate::view::stage::partition_lines::polyline;
use crate::words::tr;
use std::collections::BTreeMap;
use yew::prelude::*;

/// Draws a candidate's votes as a row of circles at height `y`, one per voter. Each granted vote fills a circle,
/// starting from the left. A vertical line marks the number of votes needed to win.
pub fn draw_vote_meter(votes: &[bool], y: f64) -> Html {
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
pub fn draw_partition_sides(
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

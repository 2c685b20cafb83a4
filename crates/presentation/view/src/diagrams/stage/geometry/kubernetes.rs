//! The layout of the Kubernetes demo: worker nodes above a bar for the API server, with the etcd members below. `y = 0`
//! is the bottom of that bar, so worker nodes have a negative `y` and don't affect the members' coordinates.

use super::{Point, Rect};

/// The width and height of a Pod's symbol before scaling, in pixels.
pub const POD_SIZE: (f64, f64) = (68.0, 62.0);
/// The width and height of the controls in each upper corner of the stage (cluster diagram), in pixels.
const CORNER_CONTROLS_SIZE: (f64, f64) = (230.0, 40.0);
/// The `(min, max)` width per worker node, in pixels. If less than `min` is available between the controls in the
/// diagram's upper corners, the worker nodes move below those controls.
const WORKER_WIDTH_RANGE: (f64, f64) = (200.0, 300.0);
/// The number of Pods that fit on a worker node without shrinking.
const MAX_FULL_SIZE_PODS: f64 = 3.0;
/// The distance between the left edges of adjacent Pods, as a multiple of a Pod's width.
const POD_SPACING_FACTOR: f64 = 1.12;

/// The pixel layout of the Kubernetes demo: its worker nodes, API server, kubectl and controllers.
#[derive(Clone, PartialEq, Debug)]
pub struct KubernetesLayout {
    /// The total height of the demo above the etcd members, including the API server's bar.
    pub height: f64,
    /// The height of the API server's bar, which separates the worker nodes from the etcd members.
    pub api_server_height: f64,
    /// The base font size of the Kubernetes demo's labels, such as the names of worker nodes, in pixels.
    pub font_size: f64,
    /// One platform per worker node, on which its Pods are drawn.
    pub worker_platforms: Vec<Rect>,
    /// The two boxes that represent kubectl and the controllers, in the upper corners of the etcd members' area.
    pub cards: [Rect; 2],
    /// The width of a Pod, unless it shrinks to fit on a crowded worker node.
    pod_width: f64,
}

impl KubernetesLayout {
    /// Lays out `workers` worker nodes on a stage (cluster diagram) of the given size. Unless `in_lesson` is set, they
    /// avoid the controls in the stage's upper corners.
    pub fn new(workers: usize, (width, height): (f64, f64), in_lesson: bool) -> KubernetesLayout {
        let [full, between] =
            [width, width - 2.0 * CORNER_CONTROLS_SIZE.0].map(|w| w / workers.max(1) as f64);
        let (controls, pitch) = if in_lesson {
            (0.0, full)
        } else if between >= WORKER_WIDTH_RANGE.0 {
            (0.0, between)
        } else {
            (CORNER_CONTROLS_SIZE.1, full)
        };
        let (space, pitch) = (height - controls, pitch.min(WORKER_WIDTH_RANGE.1));
        let slab = pitch * 0.92;
        let pod = { space * 0.21 - 26.0 }.clamp(24.0, 74.0);
        let pod = pod.min(slab / (MAX_FULL_SIZE_PODS * POD_SPACING_FACTOR));
        let font = { 10.5 + pod / 16.0 }.clamp(12.0, 15.0);
        let (api_server_height, thickness) = (font * 2.0 - 2.0, (pod / 9.0).max(4.0));
        let platform_top = -api_server_height - font * 1.6 - pod * 0.16 - thickness;
        let left = (width - pitch * workers as f64 + pitch - slab) / 2.0;
        let slab = |i: usize| Rect {
            left: left + pitch * i as f64,
            right: left + pitch * i as f64 + slab,
            top: platform_top,
            bottom: platform_top + thickness,
        };
        let card = { width * 0.2 }.clamp(font * 9.0, 176.0);
        let margin = { width * 0.08 - 26.0 }.clamp(4.0, 56.0);
        let card = |left: f64| Rect {
            left,
            right: left + card,
            top: 9.0,
            bottom: 50.0,
        };
        let first = card(margin);
        KubernetesLayout {
            // Leave space for a caption above the Pods.
            height: controls + font * 1.9 + pod * (POD_SIZE.1 / POD_SIZE.0 + 0.06) - platform_top,
            api_server_height,
            font_size: font,
            worker_platforms: (0..workers).map(slab).collect(),
            cards: [first, card(width - first.right)],
            pod_width: pod,
        }
    }

    /// Returns the bottom left corners of `count` Pods on a worker node's platform, and the width of each Pod.
    pub fn pod_positions(&self, slab: &Rect, count: usize) -> (Vec<Point>, f64) {
        let (space, count) = (slab.right - slab.left, count as u32);
        let width = self
            .pod_width
            .min(space / (f64::from(count) * POD_SPACING_FACTOR));
        let total = width * (f64::from(count) * POD_SPACING_FACTOR - (POD_SPACING_FACTOR - 1.0));
        let left = slab.left + (space - total) / 2.0;
        let at = |i: u32| Point::new(left + width * POD_SPACING_FACTOR * f64::from(i), slab.top);
        ((0..count).map(at).collect(), width)
    }

    /// Returns the corner of the connection from the API server to a member whose top is at `end`. The connection runs
    /// down to that corner, across, and down again. It avoids the cards, which would seem to be connected to etcd.
    pub fn connection_corner(&self, end: Point) -> Point {
        const GAP: f64 = 8.0;
        let [left, right] = self.cards;
        let y = left.bottom + GAP;
        if end.y < y {
            return end;
        }
        Point::new(end.x.max(left.right + GAP).min(right.left - GAP), y)
    }

    /// Returns the midpoint of the baseline of a worker node's name.
    pub fn worker_name_position(&self, slab: &Rect) -> Point {
        let middle = (slab.bottom - self.api_server_height) / 2.0;
        Point::new(
            (slab.left + slab.right) / 2.0,
            middle + self.font_size * 0.33,
        )
    }

    /// Returns the bounding box of a worker node, including its Pods, their caption and its name.
    pub fn worker_bounds(&self, slab: &Rect) -> Rect {
        Rect {
            top: slab.top - self.pod_width * POD_SIZE.1 / POD_SIZE.0 - self.font_size * 1.8,
            bottom: -self.api_server_height - 2.0,
            ..*slab
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn connection_to_a_member_below_a_card_avoids_that_card() {
        for size in [(390.0, 292.0), (918.0, 477.0)] {
            let layout = KubernetesLayout::new(3, size, true);
            let [left, right] = layout.cards;
            for x in [left.left + 5.0, size.0 / 2.0, right.left + 5.0] {
                let corner = layout.connection_corner(Point::new(x, 150.0));
                assert!(left.right < corner.x && corner.x < right.left && corner.y > left.bottom);
                assert_eq!(corner.x == x, x == size.0 / 2.0);
            }
        }
    }

    #[test]
    fn layout_fits_in_half_the_stage_without_overlaps() {
        let sizes = [
            (320.0, 250.0),
            (390.0, 292.0),
            (918.0, 477.0),
            (1400.0, 620.0),
        ];
        for (size, workers) in sizes.into_iter().flat_map(|it| [1, 3, 5].map(|n| (it, n))) {
            let layout = KubernetesLayout::new(workers, size, true);
            assert!(layout.height <= size.1 / 2.0, "{size:?}: {}", layout.height);
            let mut right = 0.0;
            for slab in &layout.worker_platforms {
                let is_in_order = right < slab.left && slab.right < size.0;
                assert!(is_in_order, "{size:?} {slab:?}");
                assert!(layout.worker_bounds(slab).top >= -layout.height);
                right = slab.right;
                for count in 1..=12 {
                    let (pods, width) = layout.pod_positions(slab, count);
                    assert!(pods[0].x >= slab.left && pods[count - 1].x + width <= slab.right);
                    assert!(pods.windows(2).all(|pair| pair[0].x + width < pair[1].x));
                }
            }
            let [left, right] = layout.cards;
            assert!(0.0 < left.left && left.right < right.left && right.right < size.0);
        }
    }
}

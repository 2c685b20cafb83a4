//! The expensive part of the cluster diagram's layout, cached until the diagram's size, members or partition change.

use super::StageProps;
use crate::ui::player::StageCorners;
use quorum_raft::NodeId;
use quorum_view::replication::display_width;
use quorum_view::stage::geometry::{KubernetesLayout, Rect, StageLayout};
use quorum_view::stage::partition_areas::{ClientRectAndEndpoint, PartitionLayout};
use quorum_view::stage::{partition_lines, playground_layout, side_letters};
use quorum_words::tr;

/// The stage width below which the corner controls are stacked. Must match `styles/stage/controls.css`.
const NARROW_WIDTH_PX: f64 = 520.0;

/// The stage's zoom from which `styles/projector.css` enlarges the client cards, and the factor by which it does.
const ENLARGED_CARDS: (f64, f64) = (1.2, 1.3);

/// The average width of a character in the line below a member's name.
pub(super) const NOTE_CHAR_WIDTH_PX: f64 = 6.15;

/// Returns the width of a pre-candidate's role and term, which is the longest such line.
fn longest_role_line_px() -> f64 {
    let (role, term) = (tr!("value.pre-candidate"), tr!("value.term", term = 1));
    (display_width(role) + 3 + display_width(&term)) as f64 * NOTE_CHAR_WIDTH_PX
}

impl StageCorners {
    fn place_members(self, ids: &[NodeId], size: (f64, f64), corners: &[Rect]) -> StageLayout {
        // Beside the forms, members that were small enough for their roles would be hard to tap on a phone.
        if self == StageCorners::Clients {
            playground_layout::layout_members(ids, size, corners)
        } else {
            playground_layout::layout_members_with_roles(ids, size, corners)
        }
    }

    /// Returns the rectangles in the cluster diagram's upper corners that are hidden behind the controls.
    /// `zoom` is the diagram's scale factor. The hard-coded sizes must match the style sheets.
    fn covered_corners(self, size: (f64, f64), zoom: f64) -> Vec<Rect> {
        let (inset, [left, right]) = match self {
            StageCorners::Free => return Vec::new(),
            StageCorners::Clients => {
                let (min_zoom, factor) = ENLARGED_CARDS;
                let zoom = if zoom >= min_zoom {
                    zoom / factor
                } else {
                    zoom
                };
                return playground_layout::client_card_areas(size, zoom).to_vec();
            }
            StageCorners::Buttons if size.0 < NARROW_WIDTH_PX => {
                (4.0, [(158.0, 46.0), (92.0, 46.0)])
            }
            StageCorners::Buttons => (8.0, [(270.0, 70.0), (100.0, 50.0)]),
        };
        let area = |start: f64, (width, height): (f64, f64)| Rect {
            left: start,
            top: 0.0,
            right: start + width / zoom,
            bottom: height / zoom,
        };
        let end = size.0 - (inset + right.0) / zoom;
        vec![area(inset / zoom, left), area(end, right)]
    }
}

/// Lays out a cluster diagram that shows only etcd members, with no Kubernetes components above them.
pub(crate) fn layout_members(
    ids: &[NodeId],
    size: (f64, f64),
    zoom: f64,
    corners: StageCorners,
) -> StageLayout {
    corners.place_members(ids, size, &corners.covered_corners(size, zoom))
}

/// The inputs of a [`BaseLayout`], which also serve as its cache key.
#[derive(PartialEq)]
pub(crate) struct LayoutInputs {
    size: (f64, f64),
    zoom: f64,
    member_ids: Vec<NodeId>,
    corners: StageCorners,
    worker_node_count: Option<usize>,
    /// The members on each side of the network partition. At most one side if there is no partition.
    partition_sides: Vec<Vec<NodeId>>,
    /// The member that each client is connected to, if the clients are in the corners.
    client_endpoints: Vec<NodeId>,
    /// The width of a member's longest role line, which depends on the language.
    role_line_width: f64,
}

impl LayoutInputs {
    pub(crate) fn new(size: (f64, f64), zoom: f64, props: &StageProps) -> LayoutInputs {
        let frame = &props.frame;
        // If some links are cut one way only, just the fully isolated groups get a line.
        let mut sides =
            partition_lines::isolated_groups(&frame.partition_groups, &frame.faulty_links);
        sides.retain(|side| !side.is_empty());
        let members = frame.member_ids.iter();
        let rest = members.filter(|id| sides.iter().all(|side| !side.contains(id)));
        sides.insert(0, rest.copied().collect());
        if !props.frame.replication.partition_sides.is_empty() {
            sides = frame.partition_groups.to_vec();
        }
        if let Some(draft) = props.draft_sides() {
            sides = draft.clone();
            // The first side is the one without a line around it.
            let largest = (0..sides.len())
                .rev()
                .max_by_key(|index| sides[*index].len());
            sides.swap(0, largest.unwrap_or(0));
        }
        let client_links = props.client_links.iter();
        LayoutInputs {
            size,
            zoom,
            member_ids: frame.member_ids.to_vec(),
            corners: props.corners,
            worker_node_count: props.kubernetes.as_ref().map(|demo| demo.workers.len()),
            partition_sides: sides,
            client_endpoints: client_links.map(|link| link.member).collect(),
            role_line_width: longest_role_line_px(),
        }
    }
}

pub(crate) struct BaseLayout {
    pub inputs: LayoutInputs,
    /// The layout of the Kubernetes demo, if shown. The demo is drawn above the etcd members, at negative y.
    pub kubernetes: Option<KubernetesLayout>,
    pub member_layout: StageLayout,
    /// The areas in the stage's upper corners that controls or cards cover.
    pub covered_corners: Vec<Rect>,
    pub partition_layout: PartitionLayout,
    /// Whether the members and the labels show the letters of their sides.
    pub has_side_letters: bool,
}

impl BaseLayout {
    pub(crate) fn new(inputs: LayoutInputs) -> BaseLayout {
        let (ids, size, controls) = (&inputs.member_ids, inputs.size, inputs.corners);
        let workers = inputs.worker_node_count;
        let kubernetes =
            workers.map(|count| KubernetesLayout::new(count, size, controls == StageCorners::Free));
        let (corners, size) = match &kubernetes {
            Some(demo) => (demo.cards.to_vec(), (size.0, size.1 - demo.height)),
            None => (controls.covered_corners(size, inputs.zoom), size),
        };
        let layout = controls.place_members(ids, size, &corners);
        let endpoints = inputs.client_endpoints.iter().copied();
        let cards: Vec<ClientRectAndEndpoint> = corners.iter().copied().zip(endpoints).collect();
        let sides = &inputs.partition_sides;
        let mut partition =
            playground_layout::layout_partition_avoiding(&layout, sides, &cards, &corners);
        partition.keep_labels_clear_of_roles(&layout, &cards, inputs.role_line_width);
        BaseLayout {
            has_side_letters: side_letters::needs_letters(&layout, sides),
            inputs,
            kubernetes,
            member_layout: layout,
            covered_corners: corners,
            partition_layout: partition,
        }
    }
}

//! The part of the stage that changes only with its size, its members or a partition. It is expensive to compute.

use super::StageProps;
use crate::raft::NodeId;
use crate::view::stage::cut;
use crate::view::stage::geometry::{KubernetesLayout, Rect, StageLayout, fits_full_cards};
use crate::view::stage::regions::{self, ConnectedCard, PartitionLayout};

/// The width below which the controls in the corners are stacked. `styles/stage/controls.css` agrees.
const NARROW_WIDTH_PX: f64 = 520.0;

/// The page around a stage, which decides what covers its upper corners.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum PageKind {
    Lesson,
    /// The switch between the views, and the buttons for the network.
    Workbench,
    /// Only the buttons for a partition.
    Embed,
    /// The cards of the two clients.
    Playground,
}

impl PageKind {
    fn from_props(props: &StageProps) -> PageKind {
        match (&props.client_links, props.in_lesson) {
            (Some(_), _) => PageKind::Playground,
            (None, true) => PageKind::Lesson,
            (None, false) if props.is_embedded => PageKind::Embed,
            (None, false) => PageKind::Workbench,
        }
    }

    /// Returns the covered corners of a stage that is enlarged by `zoom`. The style sheets agree.
    fn covered_corners(self, size: (f64, f64), zoom: f64) -> Vec<Rect> {
        let (inset, [left, right]) = match self {
            PageKind::Lesson => return Vec::new(),
            PageKind::Playground if fits_full_cards(size) => (14.0, [(188.0, 128.0); 2]),
            PageKind::Playground => (8.0, [(112.0, 82.0); 2]),
            PageKind::Embed if size.0 < NARROW_WIDTH_PX => (4.0, [(0.0, 0.0), (108.0, 44.0)]),
            PageKind::Embed => (8.0, [(0.0, 0.0), (144.0, 50.0)]),
            PageKind::Workbench if size.0 < NARROW_WIDTH_PX => (4.0, [(92.0, 46.0), (132.0, 88.0)]),
            PageKind::Workbench => (8.0, [(160.0, 70.0), (272.0, 50.0)]),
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

/// Places the members on a stage without a shop.
pub(crate) fn layout_members(
    ids: &[NodeId],
    size: (f64, f64),
    zoom: f64,
    page: PageKind,
) -> StageLayout {
    StageLayout::with_large_members(ids, size, &page.covered_corners(size, zoom))
}

/// Everything that a [`BaseLayout`] depends on.
#[derive(PartialEq)]
pub struct LayoutInputs {
    size: (f64, f64),
    zoom: f64,
    member_ids: Vec<NodeId>,
    page: PageKind,
    worker_nodes: Option<usize>,
    /// The groups of members that lines separate. Empty or a single one without a partition.
    partition_sides: Vec<Vec<NodeId>>,
    /// The members that the playground's clients are connected to.
    client_endpoints: Vec<NodeId>,
}

impl LayoutInputs {
    pub fn new(size: (f64, f64), zoom: f64, props: &StageProps) -> LayoutInputs {
        let frame = &props.frame;
        // Beside one-way cuts, only the groups that are completely cut off get a line.
        let mut sides = cut::isolated_groups(&frame.groups, &frame.links);
        sides.retain(|side| !side.is_empty());
        let rest = frame
            .member_ids
            .iter()
            .filter(|id| sides.iter().all(|side| !side.contains(id)));
        sides.insert(0, rest.copied().collect());
        if !props.replication.sides.is_empty() {
            sides = frame.groups.to_vec();
        }
        LayoutInputs {
            size,
            zoom,
            member_ids: frame.member_ids.to_vec(),
            page: PageKind::from_props(props),
            worker_nodes: props.kubernetes.as_ref().map(|shop| shop.workers.len()),
            partition_sides: sides,
            client_endpoints: props
                .client_links
                .iter()
                .flatten()
                .map(|wire| wire.member)
                .collect(),
        }
    }
}

pub struct BaseLayout {
    pub inputs: LayoutInputs,
    /// The positions in the shop, if there is one. The origin is below it.
    pub kubernetes: Option<KubernetesLayout>,
    pub layout: StageLayout,
    /// The areas in the upper corners that something else covers.
    pub covered_corners: Vec<Rect>,
    pub partition: PartitionLayout,
}

impl BaseLayout {
    pub fn new(inputs: LayoutInputs) -> BaseLayout {
        let (ids, size, page) = (&inputs.member_ids, inputs.size, inputs.page);
        let in_lesson = page == PageKind::Lesson;
        let kubernetes = inputs
            .worker_nodes
            .map(|count| KubernetesLayout::new(count, size, in_lesson));
        let (corners, size) = match &kubernetes {
            Some(kubernetes) => (
                kubernetes.cards.to_vec(),
                (size.0, size.1 - kubernetes.height),
            ),
            None => (page.covered_corners(size, inputs.zoom), size),
        };
        let layout = StageLayout::with_large_members(ids, size, &corners);
        let wired = corners
            .iter()
            .copied()
            .zip(inputs.client_endpoints.iter().copied());
        let wired: Vec<ConnectedCard> = wired.collect();
        let partition = regions::layout_partition(
            &layout,
            &inputs.partition_sides,
            &wired,
            &corners[wired.len()..],
        );
        BaseLayout {
            inputs,
            kubernetes,
            layout,
            covered_corners: corners,
            partition,
        }
    }
}

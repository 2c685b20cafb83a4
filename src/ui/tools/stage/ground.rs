//! The part of the stage that changes only with its size, its members or a partition. It is expensive to compute.

use super::RingProps;
use crate::raft::NodeId;
use crate::view::stage::cut;
use crate::view::stage::geometry::{KubernetesLayout, Rect, StageLayout, fits_full_cards};
use crate::view::stage::regions::{self, ConnectedCard, PartitionLayout};

/// The width below which the controls in the corners are stacked. `styles/stage/controls.css` agrees.
const NARROW: f64 = 520.0;

/// The page around a stage, which decides what covers its upper corners.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Surroundings {
    Lesson,
    /// The switch between the views, and the buttons for the network.
    Workbench,
    /// Only the buttons for a partition.
    Embed,
    /// The cards of the two clients.
    Playground,
}

impl Surroundings {
    fn of(props: &RingProps) -> Surroundings {
        match (&props.wires, props.in_lesson) {
            (Some(_), _) => Surroundings::Playground,
            (None, true) => Surroundings::Lesson,
            (None, false) if props.is_embedded => Surroundings::Embed,
            (None, false) => Surroundings::Workbench,
        }
    }

    /// Returns the covered corners of a stage that is enlarged by `zoom`. The style sheets agree.
    fn corners(self, size: (f64, f64), zoom: f64) -> Vec<Rect> {
        let (inset, [left, right]) = match self {
            Surroundings::Lesson => return Vec::new(),
            Surroundings::Playground if fits_full_cards(size) => (14.0, [(188.0, 128.0); 2]),
            Surroundings::Playground => (8.0, [(112.0, 82.0); 2]),
            Surroundings::Embed if size.0 < NARROW => (4.0, [(0.0, 0.0), (108.0, 44.0)]),
            Surroundings::Embed => (8.0, [(0.0, 0.0), (144.0, 50.0)]),
            Surroundings::Workbench if size.0 < NARROW => (4.0, [(92.0, 46.0), (132.0, 88.0)]),
            Surroundings::Workbench => (8.0, [(160.0, 70.0), (272.0, 50.0)]),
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
pub(crate) fn layout(
    ids: &[NodeId],
    size: (f64, f64),
    zoom: f64,
    page: Surroundings,
) -> StageLayout {
    StageLayout::with_large_members(ids, size, &page.corners(size, zoom))
}

/// Everything that a [`Ground`] depends on.
#[derive(PartialEq)]
pub struct Inputs {
    size: (f64, f64),
    zoom: f64,
    ids: Vec<NodeId>,
    page: Surroundings,
    workers: Option<usize>,
    /// The groups of members that lines separate. Empty or a single one without a partition.
    sides: Vec<Vec<NodeId>>,
    /// The members that the playground's clients are connected to.
    wired: Vec<NodeId>,
}

impl Inputs {
    pub fn new(size: (f64, f64), zoom: f64, props: &RingProps) -> Inputs {
        let frame = &props.frame;
        // Beside one-way cuts, only the groups that are completely cut off get a line.
        let mut sides = cut::isolated_groups(&frame.groups, &frame.links);
        sides.retain(|side| !side.is_empty());
        let rest = frame
            .ids
            .iter()
            .filter(|id| sides.iter().all(|side| !side.contains(id)));
        sides.insert(0, rest.copied().collect());
        if !props.replication.sides.is_empty() {
            sides = frame.groups.to_vec();
        }
        Inputs {
            size,
            zoom,
            ids: frame.ids.to_vec(),
            page: Surroundings::of(props),
            workers: props.shop.as_ref().map(|shop| shop.workers.len()),
            sides,
            wired: props.wires.iter().flatten().map(|it| it.member).collect(),
        }
    }
}

pub struct Ground {
    pub inputs: Inputs,
    /// The positions in the shop, if there is one. The origin is below it.
    pub shop: Option<KubernetesLayout>,
    pub layout: StageLayout,
    /// The areas in the upper corners that something else covers.
    pub corners: Vec<Rect>,
    pub division: PartitionLayout,
}

impl Ground {
    pub fn new(inputs: Inputs) -> Ground {
        let (ids, size, page) = (&inputs.ids, inputs.size, inputs.page);
        let in_lesson = page == Surroundings::Lesson;
        let shop = inputs
            .workers
            .map(|it| KubernetesLayout::new(it, size, in_lesson));
        let (corners, size) = match &shop {
            Some(shop) => (shop.cards.to_vec(), (size.0, size.1 - shop.height)),
            None => (page.corners(size, inputs.zoom), size),
        };
        let layout = StageLayout::with_large_members(ids, size, &corners);
        let wired = corners.iter().copied().zip(inputs.wired.iter().copied());
        let wired: Vec<ConnectedCard> = wired.collect();
        let division =
            regions::layout_partition(&layout, &inputs.sides, &wired, &corners[wired.len()..]);
        Ground {
            inputs,
            shop,
            layout,
            corners,
            division,
        }
    }
}

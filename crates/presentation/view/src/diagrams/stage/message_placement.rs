//! Places the messages of a paused run.
//!
//! Messages are drawn below meters and names, where they could be neither read nor clicked. A message that has stopped
//! there moves to the nearest free position on its side of a partition, and keeps its label only if that fits too.

use super::geometry::{Point, Rect, StageLayout};
use super::partition_areas::PartitionLayout;

/// The width and height of a message without a label, in pixels.
pub const UNLABELLED_SIZE: (f64, f64) = (15.0, 10.0);
/// The most messages that avoid each other and can have labels, which takes quadratic time.
const MAX_SEPARATED_MESSAGES: usize = 48;
/// The distance between the positions that are tried, in pixels.
const STEP_PX: f64 = 4.0;
const MESSAGE_MAX_OFFSET: MaxOffset = MaxOffset {
    along: 160.0,
    across: 200.0,
    past_ends: 1.0,
};
/// The reach on a side of a partition that is too small to have room beside the link.
const EXTENDED_MAX_OFFSET: MaxOffset = MaxOffset {
    past_ends: 160.0,
    ..MESSAGE_MAX_OFFSET
};
/// The reach for making room for a label.
const LABEL_MAX_OFFSET: MaxOffset = MaxOffset {
    along: 56.0,
    across: 24.0,
    ..MESSAGE_MAX_OFFSET
};
/// The share of the stage that the labels of moving messages can fill before they crowd.
const MAX_LABEL_SHARE: f64 = 0.025;

/// The greatest distances that a message moves relative to its link, in pixels.
struct MaxOffset {
    along: f64,
    across: f64,
    past_ends: f64,
}

/// A message on its link.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct StationaryMessage {
    path: (Point, Point),
    pub at: Point,
    /// The width and height of the label, or `None` if the message shows none.
    pub label_size: Option<(f64, f64)>,
}

impl StationaryMessage {
    pub fn new(
        path: (Point, Point),
        at: Point,
        label_size: Option<(f64, f64)>,
    ) -> StationaryMessage {
        StationaryMessage {
            path,
            at,
            label_size,
        }
    }

    pub(super) fn area(&self) -> Rect {
        let (width, height) = self.label_size.unwrap_or(UNLABELLED_SIZE);
        Rect::around(self.at, width, height)
    }

    /// Returns the nearest position within reach at which the message overlaps nothing. Any position on the link is
    /// better than one beside it. The message may return to its sender's side of the `partition`, but enters no other.
    fn free_position(
        &self,
        max_offset: MaxOffset,
        stage: &Rect,
        partition: &PartitionLayout,
        taken: &[Rect],
    ) -> Option<Point> {
        let (start, end) = self.path;
        let length = start.distance(end);
        let direction = Point::on_unit_circle((end.y - start.y).atan2(end.x - start.x));
        let (x, y) = (direction.x, direction.y);
        let travelled = (self.at.x - start.x) * x + (self.at.y - start.y) * y;
        let (width, height) = self.label_size.unwrap_or(UNLABELLED_SIZE);
        let sides = [self.at, start].map(|it| partition.side_at(it));
        let span = -max_offset.past_ends..length + max_offset.past_ends;
        for aside in offsets(max_offset.across) {
            for ahead in offsets(max_offset.along).filter(|it| span.contains(&(travelled + it))) {
                let at = self.at.moved(x * ahead - y * aside, y * ahead + x * aside);
                let outline = Rect::around(at, width + 3.0, height + 3.0);
                if stage.contains_rect(&outline)
                    && taken.iter().all(|it| it.overlap(&outline) == 0.0)
                    && sides.contains(&partition.side_at(at))
                {
                    return Some(at);
                }
            }
        }
        None
    }
}

/// Returns 0, and then positive and negative offsets in turn up to `reach`.
fn offsets(max_offset: f64) -> impl Iterator<Item = f64> {
    (0..=2 * (max_offset / STEP_PX) as u32)
        .map(|i| f64::from(i.div_ceil(2)) * if i % 2 == 0 { -STEP_PX } else { STEP_PX })
}

/// Moves the `messages` clear of the `obstacles` and of each other, and removes the labels that don't fit. Earlier
/// messages choose first.
pub fn place_stationary_messages(
    layout: &StageLayout,
    partition: &PartitionLayout,
    obstacles: &[Rect],
    messages: &mut [StationaryMessage],
) {
    let (stage, mut taken) = (layout.stage_rect(), obstacles.to_vec());
    let labels: Vec<_> = messages.iter_mut().map(|it| it.label_size.take()).collect();
    let place = |message: &mut StationaryMessage, taken: &[Rect]| {
        let free = |max_offset, taken| message.free_position(max_offset, &stage, partition, taken);
        message.at = free(MESSAGE_MAX_OFFSET, taken)
            .or_else(|| free(EXTENDED_MAX_OFFSET, taken))
            .or_else(|| free(EXTENDED_MAX_OFFSET, obstacles))
            .unwrap_or(message.at);
        message.area()
    };
    if messages.len() > MAX_SEPARATED_MESSAGES {
        for message in messages {
            place(message, obstacles);
        }
        return;
    }
    // Every message gets a position before any label takes room. Those without a label are routine, and come last.
    let labelled: Vec<usize> = (0..labels.len()).filter(|i| labels[*i].is_some()).collect();
    for &i in &labelled {
        taken.push(place(&mut messages[i], &taken));
    }
    for &i in &labelled {
        // The areas after the obstacles are a queue, with this message's at the front.
        taken.remove(obstacles.len());
        let with_label = StationaryMessage {
            label_size: labels[i],
            ..messages[i]
        };
        if let Some(at) = with_label.free_position(LABEL_MAX_OFFSET, &stage, partition, &taken) {
            messages[i] = StationaryMessage { at, ..with_label };
        }
        taken.push(messages[i].area());
    }
    for i in (0..labels.len()).filter(|i| labels[*i].is_none()) {
        taken.push(place(&mut messages[i], &taken));
    }
}

/// Returns whether labels with a total of `area` square pixels are too many to show along their whole paths.
pub fn are_labels_crowded(layout: &StageLayout, area: f64) -> bool {
    area > MAX_LABEL_SHARE * layout.width * layout.height
}

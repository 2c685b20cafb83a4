//! Chooses the messages that the stage draws, and the position and label of each.

use super::StageProps;
use super::label_schedule::LabelSchedule;
use super::messages::{LostMessageProps, MessageProps};
use super::positions::Positions;
use crate::ui::scheduler::{MessagePath, Shared, keyed_memo};
use quorum_base::SharedSort;
use quorum_sim::SimTime;
use quorum_view::commands::CommandTarget;
use quorum_view::replication::display_width;
use quorum_view::stage::geometry::{Point, Rect};
use quorum_view::stage::message_placement::{StationaryMessage, place_stationary_messages};
use quorum_view::{InFlightMessageView, MessageShape};
use yew::prelude::*;

/// The minimum height of a stage on which highlighted messages have their labels along the whole path.
const MIN_LABELLED_HEIGHT_PX: f64 = 195.0;

#[derive(Default)]
pub(crate) struct MessageLayer {
    /// Whether the user prefers reduced motion, in which case messages stay near the midpoint of their path.
    reduced_motion: bool,
    labels: LabelSchedule,
}

impl MessageLayer {
    pub(crate) fn new(reduced_motion: bool) -> MessageLayer {
        MessageLayer {
            reduced_motion,
            labels: LabelSchedule::default(),
        }
    }

    pub(crate) fn refresh(&mut self, props: &StageProps, positions: &Positions) {
        let labelled = props.frame.messages_in_flight.iter().filter_map(|flight| {
            let size = label_size(flight, positions)?;
            Some((
                flight.id,
                self.path_while_playing(positions.message_path(flight)?, positions),
                size,
            ))
        });
        self.labels.refresh(
            positions,
            &labelled.collect::<Vec<_>>(),
            !self.reduced_motion,
        );
    }

    /// Renders the messages in flight. `meters` are the areas of the visible quorum meters.
    pub(crate) fn view(&self, props: &StageProps, positions: &Positions, meters: &[Rect]) -> Html {
        // Messages that moved aside for a brief automatic pause would seem to jitter.
        let resting_at = props
            .paused_at
            .filter(|_| props.is_paused || props.fixed_size.is_some() && !props.is_auto_paused);
        let flights = props
            .frame
            .messages_in_flight
            .iter()
            .filter(|it| is_drawn(it, props));
        let mut messages: Vec<MessageProps> = flights
            .filter_map(|it| message_props(it, props, positions))
            .collect();
        if let Some(now) = resting_at {
            self.place_at_rest(&mut messages, now, props, positions, meters);
        }
        let messages = messages.into_iter().map(|mut it| {
            if resting_at.is_none() {
                it.path = self.path_while_playing(it.path, positions);
                it.label_path = self.labels.label_path(it.message.id, &it.path);
            }
            // The user has to identify a held message.
            if it.is_selected
                || it.path.held_since.is_some()
                || resting_at.is_none() && shows_highlight_label(it.is_highlighted, positions)
            {
                it.label_path = Some(it.path);
            }
            keyed_memo(it.message.id.0, it)
        });
        messages.collect()
    }

    /// Returns `path`, unless the message stands still during playback. It then keeps clear of any meter that may appear.
    fn path_while_playing(&self, path: MessagePath, positions: &Positions) -> MessagePath {
        if !self.reduced_motion && path.held_since.is_none() {
            return path;
        }
        let mut resting =
            [self.resting_message(&path, path.held_since.unwrap_or(path.sent_at), None)];
        place_stationary_messages(
            &positions.member_layout,
            &positions.partition_layout,
            positions.partition_layout.reserved_areas(),
            &mut resting,
        );
        fixed_at(path, resting[0].at)
    }

    /// Gives each message of a paused run a free position, and its label if there is room.
    fn place_at_rest(
        &self,
        messages: &mut [MessageProps],
        now: SimTime,
        props: &StageProps,
        positions: &Positions,
        meters: &[Rect],
    ) {
        let mut visible: Vec<_> = messages
            .iter_mut()
            .filter(|it| it.path.is_visible(now))
            .collect();
        visible.shared_sort_by_key(|it| !it.is_highlighted && it.path.held_since.is_none());
        let mut resting = Vec::from_iter(
            visible
                .iter()
                .map(|it| self.resting_message(&it.path, now, label_size(&it.message, positions))),
        );
        let layout = &positions.member_layout;
        let has_unapplied_write = |id| {
            props
                .frame
                .replication
                .member_value(id)
                .is_some_and(|it| it.unapplied.is_some())
        };
        let obstacles = [
            meters,
            &positions.occupied_areas,
            &positions
                .partition_layout
                .foreground_areas(layout, &has_unapplied_write),
        ]
        .concat();
        place_stationary_messages(
            layout,
            &positions.partition_layout,
            &obstacles,
            &mut resting,
        );
        for (message, place) in visible.into_iter().zip(resting) {
            message.path = fixed_at(message.path, place.at);
            message.label_path = place.label_size.map(|_| message.path);
        }
    }

    fn resting_message(
        &self,
        path: &MessagePath,
        now: SimTime,
        label_size: Option<(f64, f64)>,
    ) -> StationaryMessage {
        let point = |fraction| path.start_point.lerp(path.end_point, fraction);
        // A message that a partition line has stopped rests just before it, so that its side is unambiguous.
        let end = if path.max_progress < 1.0 {
            0.95 * path.max_progress
        } else {
            1.0
        };
        let at = point(path.progress(now, self.reduced_motion).min(end));
        StationaryMessage::new((path.start_point, point(end)), at, label_size)
    }
}

fn fixed_at(path: MessagePath, at: Point) -> MessagePath {
    MessagePath {
        start_point: at,
        end_point: at,
        ..path
    }
}

fn label_size(flight: &InFlightMessageView, positions: &Positions) -> Option<(f64, f64)> {
    let metrics = positions.member_layout.member_metrics();
    (!flight.label.is_empty()).then(|| metrics.text_badge_size(display_width(&flight.label)))
}

fn is_drawn(flight: &InFlightMessageView, props: &StageProps) -> bool {
    // During a pause on a commit, messages sent at that instant would pile up on their sender.
    let is_at_sender = props.is_auto_paused && Some(flight.sent) == props.paused_at;
    !(is_at_sender || flight.label.is_empty() && props.has_fast_heartbeats)
}

/// Returns whether a lesson is about the message, and the stage has room for its label.
fn shows_highlight_label(is_highlighted: bool, positions: &Positions) -> bool {
    is_highlighted && positions.member_layout.height >= MIN_LABELLED_HEIGHT_PX
}

/// Returns the props of a message on its whole path, without a label.
fn message_props(
    flight: &Shared<InFlightMessageView>,
    props: &StageProps,
    positions: &Positions,
) -> Option<MessageProps> {
    // A lesson that highlights messages means the requests, not the replies.
    let is_highlighted = props.highlights.has_messages() && flight.shape == MessageShape::Request;
    Some(MessageProps {
        path: positions.message_path(flight)?,
        message: flight.clone(),
        is_selected: props.is_shown_as_selected(CommandTarget::Message(flight.id)),
        is_highlighted,
        label_path: None,
        names: props.frame.names.clone(),
        is_button: props.is_paused,
        size_metrics: positions.member_layout.member_metrics(),
        unlabelled_scale: positions.member_layout.decoration_scale(),
    })
}

/// Renders a cross for each lost message. Its label is omitted if it would overlap another item in the diagram or one
/// of `meters`, the bounding boxes of the vote and acknowledgement counters.
pub(crate) fn view_lost_messages(
    props: &StageProps,
    positions: &Positions,
    meters: Vec<Rect>,
) -> Html {
    if props.frame.lost_messages.is_empty() {
        return Html::default();
    }
    let losses = props.frame.lost_messages.iter().filter_map(|loss| {
        let path = positions.message_path(&loss.message)?;
        Some((loss, LostMessageProps::marker_placement(loss, &path)))
    });
    let (losses, markers): (Vec<_>, Vec<_>) = losses.unzip();
    let occupied = [positions.occupied_areas.clone(), meters].concat();
    let sides = positions
        .member_layout
        .marker_label_sides(&markers, occupied);
    let losses = losses.into_iter().zip(markers.iter().zip(sides));
    let losses = losses.map(|(loss, (marker, label_side))| {
        let cross = LostMessageProps {
            loss: loss.clone(),
            position: marker.position,
            label_side,
        };
        keyed_memo(loss.message.id.0, cross)
    });
    losses.collect()
}

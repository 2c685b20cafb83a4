//! The marks for the user's actions on the track of an animation's range.

use quorum_cluster::Action;
use quorum_kv::Request;
use quorum_timeline::RecordedAction;
use quorum_view::playground::EventTrack;
pub(crate) use quorum_view::wording::labels::lossy_text;
pub(crate) use quorum_view::wording::text_width::{display_width, truncate_value};
use quorum_words::tr;

/// The width of a label's character on a phone, in percent of the track.
const CHAR_WIDTH_PERCENT: f64 = 2.2;
const MAX_VALUE_COLUMNS: usize = 8;

#[derive(Clone, PartialEq, Debug)]
pub struct ActionMarker {
    pub percent: f64,
    /// The name of the action, or `None` if it has no room.
    pub label: Option<String>,
}

pub(super) fn action_markers(actions: &[RecordedAction], track: &EventTrack) -> Vec<ActionMarker> {
    let (mut marks, mut free_from) = (Vec::<ActionMarker>::new(), 0.0);
    for recorded in actions {
        let percent = track.percent_at(recorded.time);
        if marks
            .last()
            .is_some_and(|last| percent - last.percent < 1.0)
        {
            continue;
        }
        let label = label(&recorded.action).filter(|label| {
            // A label shifts by its place on the track, so that it stays inside at both ends.
            let width = CHAR_WIDTH_PERCENT * (display_width(label) + 1) as f64;
            let left = percent - width * percent / 100.0;
            let fits = left >= free_from;
            if fits {
                free_from = left + width;
            }
            fits
        });
        marks.push(ActionMarker { percent, label });
    }
    marks
}

fn label(action: &Action) -> Option<String> {
    let name = match action {
        Action::Request {
            request: Request::Put(put),
            ..
        } => {
            let value = truncate_value(&lossy_text(&put.value), MAX_VALUE_COLUMNS);
            return Some(tr!("image.mark.write", value = value));
        }
        Action::Request {
            request: Request::Range(_),
            ..
        } => tr!("image.mark.read"),
        Action::Crash { .. } => tr!("recent.crash"),
        Action::Restart { .. } => tr!("image.mark.restart"),
        Action::Partition { .. } => tr!("recent.partition"),
        Action::Heal => tr!("image.mark.heal"),
        _ => return None,
    };
    Some(name.to_owned())
}

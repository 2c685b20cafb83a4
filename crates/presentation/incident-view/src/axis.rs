//! Ticks and labels of an incident's time axis, which shows the time of day in the etcd logs.

use super::IncidentViewModel;
use quorum_incident::stamp::{self, Timestamp};
use quorum_sim::SimTime;
use quorum_view::timeline::{self, Window, decimal_places};

/// The candidate tick intervals below one second. Longer ones are in `TICK_STEPS_SECS`.
const TICK_STEPS_US: [u64; 12] = [
    1, 10, 100, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000,
];
const TICK_STEPS_SECS: [u64; 14] = [
    1, 2, 5, 10, 30, 60, 300, 600, 1_800, 3_600, 10_800, 21_600, 43_200, 86_400,
];

const MIN_TICK_GAP_PX: u64 = 100;

/// Returns the tick times of an axis that is `width` pixels wide, and the number of decimals that their labels need.
pub(super) fn tick_times(
    from: SimTime,
    to: SimTime,
    width: u64,
) -> (impl Iterator<Item = SimTime>, usize) {
    let span = to.since(from).max(1);
    let max_labels = (width / MIN_TICK_GAP_PX).max(1);
    let mut steps = TICK_STEPS_US
        .into_iter()
        .chain(TICK_STEPS_SECS.map(|step| step * 1_000_000));
    let step = steps.find(|step| span / step <= max_labels);
    let step = step.unwrap_or(86_400_000_000);
    let digits = decimal_places(step);
    // A very long span has more days than labels fit, so only every nth day gets one.
    let step = step * (span / step / max_labels).max(1);
    (timeline::tick_times(from, to, step), digits)
}

/// Returns the x position, in pixels, and the text of each label below the timeline.
pub(super) fn tick_labels(
    model: &IncidentViewModel,
    window: Window,
    width: u32,
) -> Vec<(u32, String)> {
    let (ticks, digits) = tick_times(window.from, window.to(), width.into());
    let label = |time| stamp::format_time(model.timestamp(time), digits);
    let labels = ticks.map(|time| (window.x_at(time, width), label(time)));
    labels.collect()
}

/// Formats a timestamp as date and time, with milliseconds.
pub(crate) fn format_datetime(at: Timestamp) -> String {
    format!("{} {}", stamp::format_date(at), stamp::format_time(at, 3))
}

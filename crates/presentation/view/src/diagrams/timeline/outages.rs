//! Write outages (periods in which the cluster can't commit writes) as labelled bands on the timeline.

use super::Window;
use crate::text::wording::names::format_duration;
use quorum_sim::SimTime;
use quorum_timeline::{Outage, RunSummary};
use quorum_words::tr;

/// The estimated width of one character of a band's label.
const CHAR_WIDTH_PX: u32 = 7;

const MIN_BAND_WIDTH_PX: u32 = 2;

/// A band on the timeline for a period in which the cluster was unavailable for writes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OutageView {
    /// The left edge, in pixels.
    pub from: u32,
    /// The right edge, in pixels. An ongoing outage extends to the right edge of the timeline.
    pub to: u32,
    /// The longest description of the outage that fits in the band, or empty if none fits.
    pub label: String,
}

/// A function that returns the candidate labels of an outage, longest first.
pub(crate) type OutageLabelsFn<'a> = &'a dyn Fn(&Outage) -> Vec<String>;

/// Lays out the outages that overlap `window`. `end` is the end of the run.
pub(crate) fn outage_bands(
    all: &[Outage],
    window: Window,
    width: u32,
    end: SimTime,
    labels: OutageLabelsFn,
) -> Vec<OutageView> {
    let first = all.partition_point(|it| it.to.is_some_and(|to| to.time < window.from));
    let visible = all[first..].iter();
    let mut views: Vec<OutageView> = Vec::new();
    for outage in visible.take_while(|it| it.from.time <= window.to()) {
        let x_at = |time| window.x_at(time, width);
        let from = x_at(outage.from.time);
        let to = outage.to.map_or(width, |to| x_at(to.time));
        // Even the shortest outage stays visible. A narrow band that touches the previous one is merged into it.
        let is_narrow = to < from + MIN_BAND_WIDTH_PX;
        let to = to.max(from + MIN_BAND_WIDTH_PX);
        match views.last_mut() {
            _ if outage.to.is_some_and(|to| to.time == outage.from.time) => {}
            Some(last) if is_narrow && from <= last.to => last.to = last.to.max(to),
            _ => {
                let max_width = to.min(x_at(end)).saturating_sub(from);
                let fits =
                    |name: &String| name.chars().count() as u32 * CHAR_WIDTH_PX + 8 <= max_width;
                let label = labels(outage).into_iter().find(fits).unwrap_or_default();
                views.push(OutageView { from, to, label });
            }
        }
    }
    views
}

/// Returns the candidate labels of an outage, longest first: `write outage · 1.6 s`, `1.6 s`. An ongoing outage is
/// measured up to `end`.
pub(crate) fn outage_texts(outage: &Outage, end: SimTime) -> Vec<String> {
    let time = format_duration(outage.duration_us(end));
    if outage.is_startup() {
        vec![
            tr!("time.starting-for", time = time),
            tr!("time.starting").to_owned(),
        ]
    } else {
        vec![tr!("time.outage", time = time), time]
    }
}

/// Summarizes the total write downtime after startup, e.g. `Writes unavailable for 3.5 s out of 11.0 s`. Returns `None`
/// if there was none.
pub fn outage_summary(summary: &RunSummary, end: SimTime) -> Option<String> {
    let sum = |is_startup: bool| -> u64 {
        let outages = summary.outages().iter();
        let matching = outages.filter(|outage| outage.is_startup() == is_startup);
        matching.map(|outage| outage.duration_us(end)).sum()
    };
    let (startup, downtime) = (sum(true), sum(false));
    let total = end.0.saturating_sub(startup);
    (downtime > 0).then(|| {
        let (time, whole) = (format_duration(downtime), format_duration(total));
        tr!("time.outages", time = time, whole = whole)
    })
}

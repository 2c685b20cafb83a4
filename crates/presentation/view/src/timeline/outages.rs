//! The times in which nobody could write, as bands.

use super::{Window, leaderless_text};
use crate::wording::names::duration;
use quorum_sim::SimTime;
use quorum_timeline::{Outage, RunSummary};
use quorum_words::tr;

/// The width of a letter in a band, in pixels.
const CHAR_WIDTH_PX: u32 = 7;

/// Bands are at least this wide, in pixels.
const MIN_BAND_WIDTH_PX: u32 = 2;

/// A time in which nobody could write.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OutageView {
    /// Its left edge in pixels.
    pub from: u32,
    /// Its right edge. If nobody can write yet, that of the picture.
    pub to: u32,
    /// What it was and how long it took, or as much of that as there is room for.
    pub label: String,
}

/// What an outage is called: the longest name first.
pub(crate) type OutageLabelsFn<'a> = &'a dyn Fn(&Outage) -> Vec<String>;

/// The bands in the window. `end`: how far the run goes.
pub(super) fn outage_bands(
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
        let (from, to) = (
            x_at(outage.from.time),
            outage.to.map_or(width, |to| x_at(to.time)),
        );
        // However short it was, it is seen. Of many narrow ones, each widens the band that it touches.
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

/// The names of an outage of a run that goes on until `end`: `nobody could write · 1.6 s`, then `1.6 s`.
pub fn outage_labels(outage: &Outage, end: SimTime) -> Vec<String> {
    let time = duration(outage.duration_us(end));
    if outage.is_startup() {
        vec![
            tr!("time.starting-for", time = time),
            tr!("time.starting").to_owned(),
        ]
    } else {
        vec![tr!("time.outage", time = time), time]
    }
}

/// What a time without a leader is called: `no leader for 1.6 s`, then `1.6 s`. If no line tells of the next leader, it is
/// not known how long it took.
pub(crate) fn leaderless_labels(outage: &Outage) -> Vec<String> {
    match outage.to {
        Some(to) => {
            let lasted = to.time.since(outage.from.time);
            vec![leaderless_text(lasted), duration(lasted)]
        }
        None => vec![tr!("time.vacant").to_owned()],
    }
}

/// How long nobody could write since the first leader: `Nobody could write: 3.5 s of 11.0 s`. `None` if somebody always
/// could.
pub fn outage_summary(summary: &RunSummary, end: SimTime) -> Option<String> {
    let (starts, outages): (Vec<&Outage>, Vec<&Outage>) = summary
        .outages()
        .iter()
        .partition(|outage| outage.is_startup());
    let sum = |all: &[&Outage]| {
        all.iter()
            .map(|outage| outage.duration_us(end))
            .sum::<u64>()
    };
    let (start, lasted) = (sum(&starts), sum(&outages));
    let total = end.0.saturating_sub(start);
    (lasted > 0).then(|| {
        tr!(
            "time.outages",
            time = duration(lasted),
            whole = duration(total)
        )
    })
}

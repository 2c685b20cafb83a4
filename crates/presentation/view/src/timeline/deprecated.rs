//! Released names, for programs that use them.

use super::outages::outage_bands;
use super::{
    OutageView, TimelineFormatter, TimelineView, Window, describe_hover, describe_playhead,
    lay_out, leaderless_labels, outage_texts,
};
use crate::member_names::Names;
use crate::wording::names::{known, named};
use quorum_sim::SimTime;
use quorum_timeline::{Comparison, MarkerKind, RunSummary, Session};

named! {
    happening_words = describe_marker(what: MarkerKind) -> String
    comparison_words = describe_branch_comparison(comparison: &Comparison, first: &str, second: &str, at: SimTime) -> Vec<String>
}

/// A time without a leader.
#[deprecated(note = "use `OutageView`")]
pub type VacancyView = OutageView;

/// The part of an outline that lies in the window. How far the run goes is not known here, so it goes to the end of the window.
#[deprecated(note = "now `view::Scene::timeline`")]
pub fn outline(chronicle: &RunSummary, window: Window, width: u32) -> TimelineView {
    let end = window.to();
    lay_out(chronicle, window, width, end, &|it| outage_texts(it, end))
}

/// A picture with nothing but the times without a leader.
#[expect(deprecated, reason = "programs still read the released field")]
pub(super) fn with_vacancies(chronicle: &RunSummary, window: Window, width: u32) -> TimelineView {
    let all = chronicle.vacancies();
    TimelineView {
        vacancies: outage_bands(all, window, width, window.to(), &leaderless_labels),
        ..TimelineView::default()
    }
}

/// Now [`Scene::under_words`](crate::Scene::under_words).
#[deprecated(note = "now `view::Scene::under_words`")]
pub fn under_words(chronicle: &RunSummary, picture: &TimelineView, x: u32) -> String {
    // How far the run goes is not known here, so an outage that is not over is left out.
    with_names(&known(), SimTime::ZERO, &|told| {
        describe_hover(chronicle, told, picture, x)
    })
}

/// Now [`Scene::playhead_words`](crate::Scene::playhead_words).
#[deprecated(note = "now `view::Scene::playhead_words`")]
pub fn playhead_words(session: &Session) -> String {
    let names = Names::from_world(session.world());
    with_names(&names, session.end().time, &|told| {
        describe_playhead(session.summary(), told, session.now())
    })
}

fn with_names(names: &Names, end: SimTime, tell: &dyn Fn(&TimelineFormatter) -> String) -> String {
    tell(&TimelineFormatter {
        format_time: &|at| at.to_string(),
        describe_marker: &|marker| names.describe_marker(marker.what),
        label_outage: &|outage| outage_texts(outage, end),
        end,
    })
}

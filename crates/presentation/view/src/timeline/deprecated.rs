//! Released names, for programs that use them.

use super::outages::bands;
use super::{
    OutageView, TimelineView, Told, Window, leaderless_names, outage_names, picture, words_at,
    words_under,
};
use crate::member_names::Names;
use crate::wording::names::{known, named};
use quorum_sim::SimTime;
use quorum_timeline::{Comparison, MarkerKind, RunSummary, Session};

named! {
    happening_words(what: MarkerKind) -> String
    comparison_words(comparison: &Comparison, first: &str, second: &str, at: SimTime) -> Vec<String>
}

/// A time without a leader.
#[deprecated(note = "use `OutageView`")]
pub type VacancyView = OutageView;

/// The part of an outline that lies in the window. How far the run goes is not known here, so it goes to the end of the window.
#[deprecated(note = "now `view::Scene::timeline`")]
pub fn outline(chronicle: &RunSummary, window: Window, width: u32) -> TimelineView {
    let end = window.to();
    picture(chronicle, window, width, end, &|it| outage_names(it, end))
}

/// A picture with nothing but the times without a leader.
#[expect(deprecated, reason = "programs still read the released field")]
pub(super) fn with_vacancies(chronicle: &RunSummary, window: Window, width: u32) -> TimelineView {
    let all = chronicle.vacancies();
    TimelineView {
        vacancies: bands(all, window, width, window.to(), &leaderless_names),
        ..TimelineView::default()
    }
}

/// Now [`Scene::under_words`](crate::Scene::under_words).
#[deprecated(note = "now `view::Scene::under_words`")]
pub fn under_words(chronicle: &RunSummary, picture: &TimelineView, x: u32) -> String {
    // How far the run goes is not known here, so an outage that is not over is left out.
    with_names(&known(), SimTime::ZERO, &|told| {
        words_under(chronicle, told, picture, x)
    })
}

/// Now [`Scene::playhead_words`](crate::Scene::playhead_words).
#[deprecated(note = "now `view::Scene::playhead_words`")]
pub fn playhead_words(session: &Session) -> String {
    let names = Names::of(session.world());
    with_names(&names, session.end().time, &|told| {
        words_at(session.summary(), told, session.now())
    })
}

fn with_names(names: &Names, end: SimTime, tell: &dyn Fn(&Told) -> String) -> String {
    tell(&Told {
        clock: &|at| at.to_string(),
        happened: &|what| names.happening_words(what),
        outage: &|outage| outage_names(outage, end),
        end,
    })
}

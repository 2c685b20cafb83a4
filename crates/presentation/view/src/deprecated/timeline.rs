//! Deprecated items of [`crate::timeline`].

use super::names::named;
use crate::diagrams::timeline::outages::outage_bands;
use crate::diagrams::timeline::{
    EventTickView, OutageView, TimelineFormatter, TimelineView, Window, describe_hover,
    describe_last_action, describe_playhead, is_partitioned, is_time_dependent, lay_out,
    leaderless_text, markers_near, outage_texts, seek_target,
};
use crate::model::member_names::Names;
use crate::text::wording::names::format_duration;
use crate::text::wording::thread_names::known;
use quorum_sim::SimTime;
use quorum_timeline::{Comparison, MarkerKind, Outage, RunSummary, Session};
use quorum_words::tr;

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
pub(crate) fn with_vacancies(chronicle: &RunSummary, window: Window, width: u32) -> TimelineView {
    let all = chronicle.vacancies();
    TimelineView {
        vacancies: outage_bands(all, window, width, window.to(), &leaderless_labels),
        ..TimelineView::default()
    }
}

/// Now `Scene::under_words`.
#[deprecated(note = "now `view::Scene::under_words`")]
pub fn under_words(chronicle: &RunSummary, picture: &TimelineView, x: u32) -> String {
    // How far the run goes is not known here, so an outage that is not over is left out.
    with_names(&known(), SimTime::ZERO, &|told| {
        describe_hover(chronicle, told, picture, x)
    })
}

/// Now `Scene::playhead_words`.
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

/// Returns the candidate labels of a leaderless period, longest first: `no leader for 1.6 s`, `1.6 s`. The duration is
/// omitted if the etcd logs don't show the next leader.
fn leaderless_labels(outage: &Outage) -> Vec<String> {
    match outage.to {
        Some(to) => {
            let lasted = to.time.since(outage.from.time);
            vec![leaderless_text(lasted), format_duration(lasted)]
        }
        None => vec![tr!("time.vacant").to_owned()],
    }
}

quorum_base::deprecated_aliases! {
    "EventTickView" => pub type TickView = EventTickView;
    "is_time_dependent" => pub fn grows(summary: &quorum_timeline::RunSummary, end: quorum_sim::SimTime) -> bool { is_time_dependent(summary, end) }
    "describe_last_action" => pub fn last_action_words(session: &quorum_timeline::Session) -> Option<String> { describe_last_action(session) }
    "is_partitioned" => pub fn is_cut(summary: &quorum_timeline::RunSummary, time: quorum_sim::SimTime) -> bool { is_partitioned(summary, time) }
    "leaderless_text" => pub fn vacancy_words(duration_us: u64) -> String { leaderless_text(duration_us) }
    "markers_near" => pub fn under(summary: &quorum_timeline::RunSummary, window: crate::diagrams::timeline::Window, width: u32, x: u32) -> Vec<quorum_timeline::Marker> { markers_near(summary, window, width, x) }
    "seek_target" => pub fn landing(summary: &quorum_timeline::RunSummary, window: crate::diagrams::timeline::Window, width: u32, x: u32) -> Result<quorum_timeline::Position, quorum_sim::SimTime> { seek_target(summary, window, width, x) }
}

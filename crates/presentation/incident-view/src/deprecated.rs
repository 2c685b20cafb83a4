//! Items that exist only because they were released. The project itself uses none of them.

use crate::IncidentViewModel;
use crate::script::execute_script;
use quorum_timeline::{Position, Session};

quorum_base::deprecated_aliases! {
    "AdaptiveSpeed" => pub type Pace = crate::AdaptiveSpeed;
    "IncidentPlayback" => pub use crate::IncidentPlayback as Replay;
    "IncidentViewModel" => pub type DrawnIncident = crate::IncidentViewModel;
    "format_datetime" => pub fn clock(at: quorum_base::calendar::Timestamp) -> String { crate::format_datetime(at) }
    "member_id" => pub fn member(index: usize) -> quorum_raft::NodeId { crate::member_id(index) }
}

impl crate::AdaptiveSpeed {
    quorum_base::deprecated_aliases! {
        "AdaptiveSpeed::adjacent_event" => pub fn step(&self, now: quorum_sim::SimTime, forward: bool) -> Option<quorum_sim::SimTime> { self.adjacent_event(now, forward) }
        "AdaptiveSpeed::advance" => pub fn pass(&self, now: quorum_sim::SimTime, wall_us: u64, factor: f64) -> quorum_sim::SimTime { self.advance(now, wall_us, factor) }
        "AdaptiveSpeed::new" => pub fn of(drawn: &crate::IncidentViewModel) -> crate::AdaptiveSpeed { Self::new(drawn) }
        "AdaptiveSpeed::speed_at" => pub fn at(&self, now: quorum_sim::SimTime) -> (f64, quorum_sim::SimTime) { self.speed_at(now) }
    }
}

impl crate::IncidentViewModel {
    quorum_base::deprecated_aliases! {
        "DrawnIncident::full_window" => pub fn whole(&self) -> quorum_view::timeline::Window { self.full_window() }
        "DrawnIncident::sim_time" => pub fn time(&self, at: quorum_base::calendar::Timestamp) -> quorum_sim::SimTime { self.sim_time(at) }
        "DrawnIncident::timestamp" => pub fn moment(&self, time: quorum_sim::SimTime) -> quorum_base::calendar::Timestamp { self.timestamp(time) }
    }
}

/// The released name of [`IncidentViewModel`].
#[deprecated(note = "now `view::incident::IncidentViewModel`")]
pub type Night = IncidentViewModel;

/// Runs a script to its end and rewinds the session to the start. Returns `None` if the script is invalid.
#[deprecated = "use `script::Runner`"]
pub fn simulate(script: &str) -> Option<Session> {
    let mut session = execute_script(script, None)?;
    session.seek_position(Position::START);
    Some(session)
}

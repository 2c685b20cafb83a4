//! Deprecated items of [`crate::certainty`].

use crate::explanations::certainty::{
    CertaintyDiagram, EntryEvent, FailureScenario, LogScaleTimeAxis, Milestone, SurvivalCount,
    certainty_diagram, latest_write_entry, scenario_actions,
};

quorum_base::deprecated_aliases! {
    "CertaintyDiagram" => pub type Certainty = CertaintyDiagram;
    "CertaintyStatus" => pub use crate::explanations::certainty::CertaintyStatus as Verdict;
    "EntryEvent" => pub type Told = EntryEvent;
    "FailureScenario" => pub type Future = FailureScenario;
    "LogScaleTimeAxis" => pub type Axis = LogScaleTimeAxis;
    "Milestone" => pub type Mark = Milestone;
    "SurvivalCount" => pub type Share = SurvivalCount;
    "certainty_diagram" => pub fn certainty(session: &quorum_timeline::Session, index: quorum_raft::Index, term: quorum_raft::Term) -> Option<crate::explanations::certainty::CertaintyDiagram> { certainty_diagram(session, index, term) }
    "latest_write_entry" => pub fn latest_write(session: &quorum_timeline::Session) -> Option<(quorum_raft::Index, quorum_raft::Term)> { latest_write_entry(session) }
    "scenario_actions" => pub fn actions(world: &quorum_cluster::World, without: &[quorum_raft::NodeId]) -> Vec<quorum_cluster::Action> { scenario_actions(world, without) }
}

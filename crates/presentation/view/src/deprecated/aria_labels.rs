//! Deprecated items of [`crate::stage::aria_labels`].

use super::names::named;
use crate::diagrams::stage::aria_labels::lost_message_label;
use crate::model::frame::Vitals;
use quorum_raft::NodeId;

named! {
    stage_label = stage_label(vitals: &Vitals, groups: &[Vec<NodeId>]) -> String
    cut_label = cut_label(behind: &[NodeId]) -> String
}

quorum_base::deprecated_aliases! {
    "lost_message_label" => pub fn loss_label(loss: &crate::model::frame::LossView) -> String { lost_message_label(loss) }
}

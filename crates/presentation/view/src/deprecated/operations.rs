//! Deprecated items of [`crate::inspector::operations`].

pub use super::slowest::{Cause, Slow, slowest};

use crate::explanations::inspector::operations::{
    MIN_SPAN_US, OperationChartOptions, OperationDetails, active_range,
    conflicting_and_linearized_ops, draw_chart, operation_details,
};

quorum_base::deprecated_aliases! {
    "MIN_SPAN_US" => pub const LEAST_US: u64 = MIN_SPAN_US;
    "OperationChartOptions" => pub type Wanted = OperationChartOptions;
    "OperationDetails" => pub type OperationPage = OperationDetails;
    "active_range" => pub fn span(session: &quorum_timeline::Session, prefix: &str) -> Option<(quorum_sim::SimTime, quorum_sim::SimTime)> { active_range(session, prefix) }
    "conflicting_and_linearized_ops" => pub fn contradiction(violation: &quorum_cluster::Violation) -> (&[quorum_cluster::OperationId], &[quorum_cluster::OperationId]) { conflicting_and_linearized_ops(violation) }
    "draw_chart" => pub fn clients(session: &quorum_timeline::Session, options: &crate::explanations::inspector::operations::OperationChartOptions) -> crate::diagrams::sequence::Diagram { draw_chart(session, options) }
    "operation_details" => pub fn operation_page(session: &quorum_timeline::Session, id: quorum_cluster::OperationId) -> Option<crate::explanations::inspector::operations::OperationDetails> { operation_details(session, id) }
}

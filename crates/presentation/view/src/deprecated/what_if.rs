//! Deprecated items of [`crate::what_if`].

use crate::workbench::what_if::{
    ComparisonReport, ComparisonRow, MAX_SEEDS, ViolationLink, ViolationMoment, ViolationReport,
};

quorum_base::deprecated_aliases! {
    "ComparisonReport" => pub type Found = ComparisonReport;
    "ComparisonRow" => pub type Row = ComparisonRow;
    "MAX_SEEDS" => pub const MANY: usize = MAX_SEEDS;
    "Metric" => pub use crate::workbench::what_if::Metric as Figure;
    "ViolationLink" => pub type BrokenPlace = ViolationLink;
    "ViolationMoment" => pub type BrokenMoment = ViolationMoment;
    "ViolationReport" => pub type BrokenPromise = ViolationReport;
}

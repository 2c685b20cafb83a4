//! Deprecated items of [`crate::search`].

use crate::workbench::search::{
    CounterexampleView, LOST_WRITE_CONDITION, MAX_RUNS, PRESET_CONDITIONS, SearchProgress,
    SearchQuery, SearchShard, ShardReport, parse_condition,
};
use quorum_words::Key;

/// The conditions of an earlier release.
#[deprecated(note = "now `PRESET_CONDITIONS`")]
pub const OFTEN: [(Key, &str); 4] = [
    PRESET_CONDITIONS[4],
    PRESET_CONDITIONS[2],
    PRESET_CONDITIONS[3],
    PRESET_CONDITIONS[1],
];

quorum_base::deprecated_aliases! {
    "CounterexampleView" => pub type Found = CounterexampleView;
    "LOST_WRITE_CONDITION" => pub const LOST_WRITE: &str = LOST_WRITE_CONDITION;
    "MAX_RUNS" => pub const MOST: u64 = MAX_RUNS;
    "PRESET_CONDITIONS" => pub const SOUGHT: [(quorum_words::Key, &str); 5] = PRESET_CONDITIONS;
    "SearchProgress" => pub type Progress = SearchProgress;
    "SearchQuery" => pub type Wanted = SearchQuery;
    "SearchShard" => pub type Hunt = SearchShard;
    "ShardReport" => pub type Report = ShardReport;
    "parse_condition" => pub fn condition(text: &str) -> Result<Option<quorum_script::Condition>, String> { parse_condition(text) }
}

//! The scenarios from the Raft paper. They open paused, at the moment that the paper shows.

use super::script_timeline;
use quorum_script::{SCENARIOS, Scenario};
use quorum_timeline::Position;

/// Each scenario's name, and for a figure of logs, the start of the comment at which it opens.
const PAPER_SCENARIOS: [(&str, Option<&str>); 5] = [
    ("first-election", None),
    ("split-vote", None),
    ("figure-7", Some("# The seven logs")),
    ("figure-8", Some("# (a)")),
    ("figure-8e", Some("# (c)")),
];

/// The moment and the view in which a scenario from the Raft paper opens.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct PaperOpening {
    pub position: Position,
    /// Whether the scenario opens in the *Logs* view instead of the ring.
    pub shows_logs: bool,
}

impl PaperOpening {
    /// Returns `None` unless the scenario is from the Raft paper.
    pub fn of(scenario: &Scenario) -> Option<PaperOpening> {
        let (_, comment) = PAPER_SCENARIOS.iter().find(|it| it.0 == scenario.name)?;
        let position = match comment {
            None => Position::START,
            Some(comment) => {
                let line = 1 + scenario
                    .script
                    .lines()
                    .position(|it| it.starts_with(comment))?;
                script_timeline(scenario)
                    .steps
                    .iter()
                    .find(|it| it.line > line)?
                    .from
            }
        };
        Some(PaperOpening {
            position,
            shows_logs: comment.is_some(),
        })
    }
}

pub(super) fn paper_scenarios() -> Vec<&'static Scenario> {
    let is_listed = |scenario: &&Scenario| PAPER_SCENARIOS.iter().any(|it| it.0 == scenario.name);
    SCENARIOS.iter().filter(is_listed).collect()
}

//! Scenarios to watch: each is a run that was played to its end, with the moment at which each line of its script
//! begins.
//!
//! The run is a recording like any other, with the playhead at its beginning. People who only play and rewind it change
//! nothing. Those who act on the way are on a branch of their own.
//!
//! The page plays the recordings, and not the scripts. The tests play each script, judge its expectations and compare
//! the run.

mod found;

#[expect(deprecated, reason = "a released name, for programs that use it")]
pub use found::found;

use crate::wording::Wording;
use quorum_script::{SCENARIOS, Scenario, Theme};
use quorum_timeline::{BranchId, Position, Saved, Session};
use quorum_words::translation;

/// The scenarios that the page lists. Lessons and questions tell what the others do: those open with the runs that name them.
const LISTED: [&str; 9] = [
    "figure-7",
    "slow-disk-power-failure",
    "one-disk-lost",
    "removed-member",
    "mistyped-url",
    "old-images",
    "disk-full",
    "old-certificates",
    "kubeadm",
];

/// The scenarios that the page lists, by theme.
pub fn listed() -> impl Iterator<Item = (Theme, Vec<&'static Scenario>)> {
    let themes = Theme::ALL.into_iter().map(|theme| {
        let all = SCENARIOS.iter().filter(|one| one.theme == theme);
        let listed = all.filter(|one| LISTED.contains(&one.name));
        (theme, listed.collect())
    });
    themes.filter(|(_, listed): &(_, Vec<_>)| !listed.is_empty())
}

/// A statement of a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// Its line, from 1.
    pub line: usize,
    /// Where the run was when the statement began.
    pub from: Position,
}

/// The run of a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Played {
    /// The statements, in order, without `start`.
    pub steps: Vec<Step>,
    /// Where the run was at the end.
    pub end: Position,
}

/// The run of a scenario, with the playhead at the beginning.
///
/// # Errors
/// Why what was recorded cannot be read or played again.
pub fn open(scenario: &Scenario) -> Result<(Session, Played), String> {
    let (code, _) = scenario.played.split_once('\n').unwrap_or_default();
    let saved = Saved::from_text(code).map_err(|error| error.wording())?;
    let session = saved.replay().map_err(|error| error.wording())?;
    Ok((session, played(scenario)))
}

/// When each statement of a scenario begins.
pub fn played(scenario: &Scenario) -> Played {
    let (_, numbers) = scenario.played.split_once('\n').unwrap_or_default();
    let numbers = numbers.split_ascii_whitespace();
    let numbers: Vec<u64> = numbers.map_while(|number| number.parse().ok()).collect();
    let mut end = Position::START;
    let mut positions: Vec<Position> = Vec::new();
    for [steps, time_us] in numbers.as_chunks().0 {
        end.step += steps;
        end.time.0 += time_us;
        positions.push(end);
    }
    let steps = statements(scenario.script).zip(positions);
    let steps = steps.map(|(line, from)| Step { line, from });
    Played {
        steps: steps.collect(),
        end,
    }
}

/// The lines of a script that are statements, without `start`; they count from 1.
fn statements(script: &str) -> impl Iterator<Item = usize> {
    let lines = script.lines().enumerate();
    let lines = lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'));
    lines.map(|(at, _)| at + 1).skip(1)
}

/// A comment of a script in the language of the page. Scripts are in English. `line` counts from 1.
pub fn comment(scenario: &Scenario, line: usize, english: &'static str) -> &'static str {
    translation(&format!("script.{}.{line}", scenario.name), english)
}

impl Played {
    /// The same run in larger steps: one for each comment of the script, with all statements that the comment is about.
    pub fn in_sentences(&self, scenario: &Scenario) -> Played {
        let lines: Vec<&str> = scenario.script.lines().collect();
        let mut steps: Vec<Step> = Vec::new();
        for step in &self.steps {
            let mut before = lines[..step.line].iter();
            let line = before
                .rposition(|line| line.starts_with('#'))
                .map_or(step.line, |at| at + 1);
            if steps.last().is_none_or(|last| last.line != line) {
                steps.push(Step {
                    line,
                    from: step.from,
                });
            }
        }
        Played {
            steps,
            end: self.end,
        }
    }

    /// How many statements are done at this position of the run.
    pub fn done(&self, here: Position) -> usize {
        let begun = self.steps.partition_point(|step| step.from <= here);
        // A statement is done where the next one begins.
        begun.saturating_sub(usize::from(here < self.end))
    }

    /// The nearest place before this one at which a statement begins.
    pub fn before(&self, here: Position) -> Option<Position> {
        let mut earlier = self.steps.iter().rev().map(|step| step.from);
        earlier.find(|place| *place < here)
    }

    /// The nearest place after this one at which a statement begins, or the script ends.
    pub fn next(&self, here: Position) -> Option<Position> {
        let mut later = self.steps.iter().map(|step| step.from).chain([self.end]);
        later.find(|place| *place > here)
    }
}

/// How far along a script the playhead is, and whose run it is.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Reached {
    /// How many statements are done. What the person did on a branch of their own does not count.
    pub done: usize,
    /// Whether the person has acted on the way: the run is on a branch of their own.
    pub is_own: bool,
    /// Whether there is a place to go back to, and one to go on to.
    pub ends: (bool, bool),
}

/// How far along a script the playhead is. `branch` is the one on which it was played; it may be gone.
pub fn reached(played: &Played, session: &Session, branch: BranchId) -> Reached {
    let mut here = session.position();
    let mut current = session.current_branch();
    let is_own = current != branch;
    while current != branch {
        let parent = session.branches().find(|info| info.id == current);
        let Some((parent, fork)) = parent.and_then(|info| Some((info.parent?, info.fork))) else {
            break;
        };
        here = here.min(fork);
        current = parent;
    }
    let ends = [played.before(here), played.next(here)];
    let [back, on] = ends.map(|place| place.is_some());
    Reached {
        done: played.done(here),
        is_own,
        ends: (back, on),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::Action;
    use quorum_raft::NodeId;
    use quorum_script::{Progress, Runner, Script, Verdict};
    use quorum_sim::SimTime;
    use std::fmt::Write;
    use std::path::Path;

    /// Plays a script with the script language itself, and writes down when each statement begins.
    fn play(script: &str) -> (Session, String) {
        let mut runner = Runner::new(Script::parse(script).unwrap());
        let mut session = runner.script().session(None).unwrap();
        let mut numbers = String::new();
        let (mut lines, mut before) = (Vec::new(), Position::START);
        loop {
            let progress = runner.next(&mut session, SimTime(u64::MAX));
            let here = session.position();
            if !matches!(progress, Progress::Moved | Progress::Paused) {
                let (steps, time) = (here.step - before.step, here.time.0 - before.time.0);
                write!(numbers, "{steps} {time} ").unwrap();
                before = here;
            }
            match progress {
                Progress::Began { line } => lines.push(line),
                Progress::Moved | Progress::Paused => {}
                Progress::Finished(verdict) => {
                    assert_eq!(verdict, Verdict::Passed);
                    break;
                }
            }
        }
        assert!(statements(script).eq(lines));
        session.seek_step(0);
        let code = session.save_branch().to_base64url();
        (session, format!("{code}\n{}\n", numbers.trim_end()))
    }

    fn named(name: &str) -> (Session, Played) {
        let mut all = SCENARIOS.iter();
        open(all.find(|scenario| scenario.name == name).unwrap()).unwrap()
    }

    /// `UPDATE_GOLDEN=1` writes the files again. That is necessary whenever a script leads to another run.
    #[test]
    fn what_the_page_has_is_what_the_scripts_do() {
        for scenario in SCENARIOS {
            let (mut session, written) = play(scenario.script);
            let file = format!(
                "crates/automation/script/src/scenarios/{}.played",
                scenario.name
            );
            let file = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../..")).join(file);
            if std::env::var_os("UPDATE_GOLDEN").is_some() {
                std::fs::write(file, written).unwrap();
                continue;
            }
            assert_eq!(std::fs::read_to_string(file).unwrap(), written);
            let (mut shown, played) = open(scenario).unwrap();
            assert_eq!(shown.position(), Position::START);
            assert!(!shown.is_live(), "the whole story lies ahead");
            shown.go_live();
            session.go_live();
            assert_eq!(played.end, session.position());
            assert_eq!(
                shown.trace_hash(),
                session.trace_hash(),
                "{}",
                scenario.name
            );
            assert_eq!(shown.recording(), session.recording(), "{}", scenario.name);
        }
    }

    #[test]
    fn every_place_can_be_gone_to_and_says_which_statements_are_done() {
        for scenario in SCENARIOS {
            let (mut session, played) = open(scenario).unwrap();
            let mut here = Position::START;
            while let Some(place) = played.next(here) {
                session.seek_position(place);
                assert_eq!(session.position(), place, "{}", scenario.name);
                assert!(played.before(place).is_some_and(|before| before < place));
                let done = played.steps.iter().filter(|step| step.from < place).count();
                assert!(played.done(place) >= done, "{}", scenario.name);
                here = place;
            }
            assert!(session.is_live(), "{}", scenario.name);
            assert_eq!(played.done(here), played.steps.len(), "{}", scenario.name);
            let all = statements(scenario.script).count();
            assert_eq!(played.steps.len(), all, "{}", scenario.name);
        }
    }

    #[test]
    fn each_scenario_that_the_page_lists_is_there() {
        let listed: Vec<&str> = listed()
            .flat_map(|(_, all)| all)
            .map(|one| one.name)
            .collect();
        assert_eq!(listed, LISTED);
    }

    #[test]
    fn a_statement_is_done_when_the_playhead_has_come_to_its_end() {
        let (mut session, played) = named("leader-crash");
        let branch = session.current_branch();
        assert_eq!(reached(&played, &session, branch).done, 0);
        let next = session
            .branch_trace()
            .iter()
            .find_map(|event| match &event.fact {
                quorum_cluster::TraceEventKind::Acted(action)
                    if matches!(**action, Action::Crash { .. }) =>
                {
                    Some(event.step)
                }
                _ => None,
            });
        let crash = played
            .steps
            .iter()
            .rposition(|step| step.from.step < next.unwrap())
            .unwrap();
        session.seek_position(played.steps[crash].from);
        assert_eq!(
            reached(&played, &session, branch).done,
            crash,
            "it is about to crash"
        );
        session.step();
        assert_eq!(reached(&played, &session, branch).done, crash + 1);
        assert!(reached(&played, &session, branch).ends.0);
    }

    #[test]
    fn whoever_acts_on_the_way_has_a_run_of_their_own() {
        let (mut session, played) = named("leader-crash");
        let branch = session.current_branch();
        session.seek_position(played.steps[2].from);
        let there = reached(&played, &session, branch);
        assert!(!there.is_own);
        session.act(Action::Crash { member: NodeId(1) }).unwrap();
        session.advance(5_000_000);
        let own = reached(&played, &session, branch);
        assert!(own.is_own);
        assert_eq!(own.done, there.done, "what was true where the person left");
        session.switch_branch(branch).unwrap();
        assert!(!reached(&played, &session, branch).is_own);
    }

    #[test]
    fn what_cannot_be_read_is_told() {
        let broken = Scenario {
            played: "nonsense\n1 2 3",
            ..SCENARIOS[0]
        };
        assert!(open(&broken).is_err());
    }
}

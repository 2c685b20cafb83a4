//! Scenarios to watch: each is a run that was played to its end, with the moment at which each line of its script
//! begins.
//!
//! The run is a recording like any other, with the playhead at its beginning. People who only play and rewind it change
//! nothing. Those who act on the way are on a branch of their own.
//!
//! The page plays the recordings, and not the scripts. The tests play each script, judge its expectations and compare
//! the run.

mod keyword_search;

#[expect(deprecated, reason = "a released name, for programs that use it")]
pub use keyword_search::found;

use crate::wording::Wording;
use quorum_script::{SCENARIOS, Scenario, Theme};
use quorum_timeline::{BranchId, Position, Saved, Session};
use quorum_words::translation;

/// The scenarios that the page lists. Lessons and questions tell what the others do: those open with the runs that name them.
const LISTED_NAMES: [&str; 9] = [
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
pub fn listed_by_theme() -> impl Iterator<Item = (Theme, Vec<&'static Scenario>)> {
    let themes = Theme::ALL.into_iter().map(|theme| {
        let all = SCENARIOS.iter().filter(|scenario| scenario.theme == theme);
        let listed = all.filter(|scenario| LISTED_NAMES.contains(&scenario.name));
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
pub struct ScriptTimeline {
    /// The statements, in order, without `start`.
    pub steps: Vec<Step>,
    /// Where the run was at the end.
    pub end: Position,
}

/// The run of a scenario, with the playhead at the beginning.
///
/// # Errors
/// Why what was recorded cannot be read or played again.
pub fn open(scenario: &Scenario) -> Result<(Session, ScriptTimeline), String> {
    let (code, _) = scenario.played.split_once('\n').unwrap_or_default();
    let saved = Saved::from_text(code).map_err(|error| error.wording())?;
    let session = saved.replay().map_err(|error| error.wording())?;
    Ok((session, script_timeline(scenario)))
}

/// When each statement of a scenario begins.
pub fn script_timeline(scenario: &Scenario) -> ScriptTimeline {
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
    let steps = statement_lines(scenario.script).zip(positions);
    let steps = steps.map(|(line, from)| Step { line, from });
    ScriptTimeline {
        steps: steps.collect(),
        end,
    }
}

/// The lines of a script that are statements, without `start`; they count from 1.
fn statement_lines(script: &str) -> impl Iterator<Item = usize> {
    let lines = script.lines().enumerate();
    let lines = lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'));
    lines.map(|(index, _)| index + 1).skip(1)
}

/// A comment of a script in the language of the page. Scripts are in English. `line` counts from 1.
pub fn translate_comment(scenario: &Scenario, line: usize, english: &'static str) -> &'static str {
    translation(&format!("script.{}.{line}", scenario.name), english)
}

impl ScriptTimeline {
    /// The same run in larger steps: one for each comment of the script, with all statements that the comment is about.
    pub fn grouped_by_comment(&self, scenario: &Scenario) -> ScriptTimeline {
        let lines: Vec<&str> = scenario.script.lines().collect();
        let mut steps: Vec<Step> = Vec::new();
        for step in &self.steps {
            let mut before = lines[..step.line].iter();
            let line = before
                .rposition(|line| line.starts_with('#'))
                .map_or(step.line, |index| index + 1);
            if steps.last().is_none_or(|last| last.line != line) {
                steps.push(Step {
                    line,
                    from: step.from,
                });
            }
        }
        ScriptTimeline {
            steps,
            end: self.end,
        }
    }

    /// How many statements are done at this position of the run.
    pub fn completed_steps(&self, position: Position) -> usize {
        let started = self.steps.partition_point(|step| step.from <= position);
        // A statement is done where the next one begins.
        started.saturating_sub(usize::from(position < self.end))
    }

    /// The nearest place before this one at which a statement begins.
    pub fn previous_boundary(&self, position: Position) -> Option<Position> {
        let mut earlier = self.steps.iter().rev().map(|step| step.from);
        earlier.find(|boundary| *boundary < position)
    }

    /// The nearest place after this one at which a statement begins, or the script ends.
    pub fn next_boundary(&self, position: Position) -> Option<Position> {
        let mut later = self.steps.iter().map(|step| step.from).chain([self.end]);
        later.find(|boundary| *boundary > position)
    }
}

/// How far along a script the playhead is, and whose run it is.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ScriptProgress {
    /// How many statements are done. What the person did on a branch of their own does not count.
    pub done: usize,
    /// Whether the person has acted on the way: the run is on a branch of their own.
    pub is_own: bool,
    /// Whether there is a place to go back to, and one to go on to.
    pub ends: (bool, bool),
}

/// How far along a script the playhead is. `branch` is the one on which it was played; it may be gone.
pub fn script_progress(
    timeline: &ScriptTimeline,
    session: &Session,
    branch: BranchId,
) -> ScriptProgress {
    let mut position = session.position();
    let mut current = session.current_branch();
    let is_own = current != branch;
    while current != branch {
        let parent = session.branches().find(|info| info.id == current);
        let Some((parent, fork)) = parent.and_then(|info| Some((info.parent?, info.fork))) else {
            break;
        };
        position = position.min(fork);
        current = parent;
    }
    let ends = [
        timeline.previous_boundary(position),
        timeline.next_boundary(position),
    ];
    let [back, forward] = ends.map(|boundary| boundary.is_some());
    ScriptProgress {
        done: timeline.completed_steps(position),
        is_own,
        ends: (back, forward),
    }
}

quorum_base::deprecated_aliases! {
    "ScriptProgress" => pub type Reached = ScriptProgress;
    "ScriptTimeline" => pub type Played = ScriptTimeline;
    "listed_by_theme" => pub fn listed() -> impl Iterator<Item = (quorum_script::Theme, Vec<&'static quorum_script::Scenario>)> { listed_by_theme() }
    "script_progress" => pub fn reached(timeline: &crate::scenarios::ScriptTimeline, session: &quorum_timeline::Session, branch: quorum_timeline::BranchId) -> crate::scenarios::ScriptProgress { script_progress(timeline, session, branch) }
    "script_timeline" => pub fn played(scenario: &quorum_script::Scenario) -> crate::scenarios::ScriptTimeline { script_timeline(scenario) }
    "translate_comment" => pub fn comment(scenario: &quorum_script::Scenario, line: usize, english: &'static str) -> &'static str { translate_comment(scenario, line, english) }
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
    fn record_script(script: &str) -> (Session, String) {
        let mut runner = Runner::new(Script::parse(script).unwrap());
        let mut session = runner.script().session(None).unwrap();
        let mut numbers = String::new();
        let (mut lines, mut before) = (Vec::new(), Position::START);
        loop {
            let progress = runner.next(&mut session, SimTime(u64::MAX));
            let position = session.position();
            if !matches!(progress, Progress::Moved | Progress::Paused) {
                let (steps, time) = (position.step - before.step, position.time.0 - before.time.0);
                write!(numbers, "{steps} {time} ").unwrap();
                before = position;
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
        assert!(statement_lines(script).eq(lines));
        session.seek_step(0);
        let code = session.save_branch().to_base64url();
        (session, format!("{code}\n{}\n", numbers.trim_end()))
    }

    fn open_by_name(name: &str) -> (Session, ScriptTimeline) {
        let mut all = SCENARIOS.iter();
        open(all.find(|scenario| scenario.name == name).unwrap()).unwrap()
    }

    /// `UPDATE_GOLDEN=1` writes the files again. That is necessary whenever a script leads to another run.
    #[test]
    fn stored_recordings_match_scripts() {
        for scenario in SCENARIOS {
            let (mut session, written) = record_script(scenario.script);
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
            let (mut shown, timeline) = open(scenario).unwrap();
            assert_eq!(shown.position(), Position::START);
            assert!(!shown.is_live(), "the whole story lies ahead");
            shown.go_live();
            session.go_live();
            assert_eq!(timeline.end, session.position());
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
    fn every_boundary_is_seekable_and_counts_completed_steps() {
        for scenario in SCENARIOS {
            let (mut session, timeline) = open(scenario).unwrap();
            let mut position = Position::START;
            while let Some(boundary) = timeline.next_boundary(position) {
                session.seek_position(boundary);
                assert_eq!(session.position(), boundary, "{}", scenario.name);
                assert!(
                    timeline
                        .previous_boundary(boundary)
                        .is_some_and(|before| before < boundary)
                );
                let done = timeline
                    .steps
                    .iter()
                    .filter(|step| step.from < boundary)
                    .count();
                assert!(
                    timeline.completed_steps(boundary) >= done,
                    "{}",
                    scenario.name
                );
                position = boundary;
            }
            assert!(session.is_live(), "{}", scenario.name);
            assert_eq!(
                timeline.completed_steps(position),
                timeline.steps.len(),
                "{}",
                scenario.name
            );
            let all = statement_lines(scenario.script).count();
            assert_eq!(timeline.steps.len(), all, "{}", scenario.name);
        }
    }

    #[test]
    fn every_listed_scenario_exists() {
        let listed: Vec<&str> = listed_by_theme()
            .flat_map(|(_, all)| all)
            .map(|scenario| scenario.name)
            .collect();
        assert_eq!(listed, LISTED_NAMES);
    }

    #[test]
    fn statement_completes_when_playhead_reaches_its_end() {
        let (mut session, timeline) = open_by_name("leader-crash");
        let branch = session.current_branch();
        assert_eq!(script_progress(&timeline, &session, branch).done, 0);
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
        let crash = timeline
            .steps
            .iter()
            .rposition(|step| step.from.step < next.unwrap())
            .unwrap();
        session.seek_position(timeline.steps[crash].from);
        assert_eq!(
            script_progress(&timeline, &session, branch).done,
            crash,
            "it is about to crash"
        );
        session.step();
        assert_eq!(script_progress(&timeline, &session, branch).done, crash + 1);
        assert!(script_progress(&timeline, &session, branch).ends.0);
    }

    #[test]
    fn user_action_branches_off_the_scenario() {
        let (mut session, timeline) = open_by_name("leader-crash");
        let branch = session.current_branch();
        session.seek_position(timeline.steps[2].from);
        let before = script_progress(&timeline, &session, branch);
        assert!(!before.is_own);
        session.act(Action::Crash { member: NodeId(1) }).unwrap();
        session.advance(5_000_000);
        let branched = script_progress(&timeline, &session, branch);
        assert!(branched.is_own);
        assert_eq!(
            branched.done, before.done,
            "what was true where the person left"
        );
        session.switch_branch(branch).unwrap();
        assert!(!script_progress(&timeline, &session, branch).is_own);
    }

    #[test]
    fn invalid_recording_is_an_error() {
        let broken = Scenario {
            played: "nonsense\n1 2 3",
            ..SCENARIOS[0]
        };
        assert!(open(&broken).is_err());
    }
}

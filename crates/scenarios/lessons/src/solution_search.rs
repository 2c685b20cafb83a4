//! Random search for a puzzle solution with fewer moves than the author's reference solution.

use super::goal_tracker::GoalTracker;
use super::lesson::{Lesson, Task};
use super::play::{PlayedStep, play_and_seek_to_step};
use quorum_cluster::{Action, World};
use quorum_raft::NodeId;
use quorum_script::Failure;
use quorum_timeline::Session;
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_pcg::Pcg32;

/// The delays between two moves from which the solution search picks at random.
const MOVE_DELAYS_US: [u64; 5] = [0, 15_000, 60_000, 200_000, 600_000];
/// The simulated time to wait for the goal after the last move.
const GOAL_TIMEOUT_US: u64 = 2_500_000;

/// The result of searching for a puzzle solution with fewer moves than the reference solution.
#[derive(Clone, PartialEq, Debug)]
pub struct SolutionSearchResult {
    /// The number of random simulation runs tried.
    pub runs: usize,
    /// The moves of the shorter solution, or `None` if none was found.
    pub moves: Option<Vec<Action>>,
}

/// Tries up to `runs` random simulation runs, looking for one that solves the task at the 0-based index `step` in fewer
/// moves than the reference solution.
///
/// # Errors
/// Returns the failure if a statement of the lesson's script fails.
pub fn find_shorter_solution(
    lesson: &Lesson,
    step: usize,
    runs: usize,
) -> Result<SolutionSearchResult, Failure> {
    let (mut session, played) = play_and_seek_to_step(lesson, step)?;
    let nothing = SolutionSearchResult {
        runs: 0,
        moves: None,
    };
    let task = lesson.steps.get(step).and_then(|step| step.task.as_ref());
    let (Some(played), Some(task)) = (played.steps.get(step), task) else {
        return Ok(nothing);
    };
    session.seek_position(played.start);
    session.fork();
    let max = played.actions.len().saturating_sub(1);
    // With zero moves there is only one possible run: waiting.
    let runs = if max == 0 { 1 } else { runs };
    let mut random = Pcg32::new(0, 0);
    for run in 0..runs {
        if let Some(moves) = try_random_moves(session.clone(), played, task, max, &mut random) {
            return Ok(SolutionSearchResult {
                runs: run + 1,
                moves: Some(moves),
            });
        }
    }
    Ok(SolutionSearchResult { runs, ..nothing })
}

/// Plays up to `max` random moves. Returns the moves made if they reach all of the task's goals.
fn try_random_moves(
    mut session: Session,
    played: &PlayedStep,
    task: &Task,
    max: usize,
    random: &mut Pcg32,
) -> Option<Vec<Action>> {
    let mut tracker = GoalTracker::new(&session);
    let mut moves = Vec::new();
    for number in 0..=max {
        let pause = match number {
            0 => 0,
            _ => *MOVE_DELAYS_US.choose(random)?,
        };
        let is_last = number == max;
        session.advance(if is_last { GOAL_TIMEOUT_US } else { pause });
        tracker.update(&session, &task.goals, &played.name_bindings);
        if tracker.reached_count() == task.goals.len() {
            return Some(moves);
        }
        if number < max {
            let candidates = candidate_moves(session.world(), played);
            let chosen = candidates.get(random.random_range(0..candidates.len()))?;
            if session.act(chosen.clone()).is_ok() {
                moves.push(chosen.clone());
            }
        }
    }
    None
}

/// Returns the moves to choose from: member faults, network partitions, healing and the reference solution's actions.
fn candidate_moves(world: &World, played: &PlayedStep) -> Vec<Action> {
    let ids: Vec<NodeId> = world.visible_members().map(|member| member.id()).collect();
    let mut actions = vec![Action::Heal];
    for (number, &member) in ids.iter().enumerate() {
        actions.extend([
            Action::Crash { member },
            Action::Restart { member },
            Action::Pause { member },
            Action::Resume { member },
            Action::TimeOutNow { member },
            Action::Partition {
                groups: vec![vec![member]],
            },
        ]);
        let pairs = ids[number + 1..].iter().map(|&other| Action::Partition {
            groups: vec![vec![member, other]],
        });
        actions.extend(pairs);
    }
    let scripted = played.actions.iter().map(|recorded| &recorded.action);
    for action in scripted {
        // A request can go to any member.
        match action {
            Action::Request {
                client, request, ..
            } => actions.extend(ids.iter().map(|&member| Action::Request {
                client: *client,
                member,
                request: request.clone(),
            })),
            other if !actions.contains(other) => actions.push(other.clone()),
            _ => {}
        }
    }
    actions
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a lesson whose puzzle is to crash two members, with `solution` as its reference script.
    fn puzzle_source(solution: &str) -> String {
        format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members seed 7\n\
             wait until leader\n```\n## Read\nWords.\n## Stop it\n```puzzle\ngoal 2 are crashed\n```\n\
             ```quorum\n{solution}\nwait 1ms\n```\n"
        )
    }

    #[test]
    fn shorter_solution_is_found_only_if_one_exists() {
        let text = puzzle_source("crash infra1\nrestart infra1\ncrash infra2\ncrash infra3");
        let long = find_shorter_solution(&Lesson::parse(&text).unwrap(), 1, 500).unwrap();
        assert!(long.moves.unwrap().len() < 4);
        let short = puzzle_source("crash infra1 infra2");
        let short = find_shorter_solution(&Lesson::parse(&short).unwrap(), 1, 300).unwrap();
        assert_eq!((short.moves, short.runs), (None, 300));
    }
}

//! The search for a shorter way through a puzzle. Its story is the shortest that its author knows.

use super::goal_tracker::GoalTracker;
use super::lesson::{Lesson, Task};
use super::play::{PlayedStep, play_for_step};
use quorum_cluster::{Action, World};
use quorum_raft::NodeId;
use quorum_script::Failure;
use quorum_timeline::Session;
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_pcg::Pcg32;

/// How long a search waits before a move, in microseconds.
const MOVE_DELAYS_US: [u64; 5] = [0, 15_000, 60_000, 200_000, 600_000];
/// How long it waits for the goal after the last move, in microseconds.
const GOAL_TIMEOUT_US: u64 = 2_500_000;

/// What a search for a shorter way has found.
#[derive(Clone, PartialEq, Debug)]
pub struct ShorterSolution {
    /// How many runs it has tried.
    pub runs: usize,
    /// The moves that reach the goal, and are fewer than those of the story.
    pub moves: Option<Vec<Action>>,
}

/// Plays random runs with fewer moves than the story of a task has, and looks whether one reaches its goals. `step` is the
/// number of the step, from 0.
///
/// # Errors
/// The statement that fails in the lesson's story.
pub fn find_shorter_solution(
    lesson: &Lesson,
    step: usize,
    runs: usize,
) -> Result<ShorterSolution, Failure> {
    let (mut session, played) = play_for_step(lesson, step)?;
    let nothing = ShorterSolution {
        runs: 0,
        moves: None,
    };
    let found = played.steps.get(step).zip(lesson.steps.get(step));
    let Some((played_step, task)) =
        found.and_then(|(played_step, step)| Some((played_step, step.task.as_ref()?)))
    else {
        return Ok(nothing);
    };
    session.seek_position(played_step.from);
    session.fork();
    let max = played_step.actions.len().saturating_sub(1);
    // Without moves there is one run: to wait.
    let runs = if max == 0 { 1 } else { runs };
    let mut random = Pcg32::new(0, 0);
    for run in 0..runs {
        if let Some(moves) =
            try_random_moves(session.clone(), (played_step, task), max, &mut random)
        {
            return Ok(ShorterSolution {
                runs: run + 1,
                moves: Some(moves),
            });
        }
    }
    Ok(ShorterSolution { runs, ..nothing })
}

/// Plays a run with so many random moves. Returns those that were made until the goal was reached.
fn try_random_moves(
    mut session: Session,
    (played, task): (&PlayedStep, &Task),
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
        session.advance(if number == max {
            GOAL_TIMEOUT_US
        } else {
            pause
        });
        tracker.update(&session, &task.goals, &played.names);
        if tracker.reached() == task.goals.len() {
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

/// What a person could do now: to the members, to the network, and what the story does.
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
    use crate::puzzle_flags;

    /// A puzzle: two members have to crash. `solution` is how its author does it.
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
        assert_eq!(puzzle_flags(&text), [false, true]);
        let long = find_shorter_solution(&Lesson::parse(&text).unwrap(), 1, 500).unwrap();
        assert!(long.moves.unwrap().len() < 4);
        let short = puzzle_source("crash infra1 infra2");
        let short = find_shorter_solution(&Lesson::parse(&short).unwrap(), 1, 300).unwrap();
        assert_eq!((short.moves, short.runs), (None, 300));
    }
}

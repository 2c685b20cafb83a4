//! The search for a shorter way through a puzzle. Its story is the shortest that its author knows.

use super::lesson::{Lesson, Task};
use super::play::{PlayedStep, play_for};
use super::watch::Watch;
use quorum_cluster::{Action, World};
use quorum_raft::NodeId;
use quorum_script::Failure;
use quorum_timeline::Session;
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_pcg::Pcg32;

/// How long a search waits before a move, in microseconds.
const PAUSES: [u64; 5] = [0, 15_000, 60_000, 200_000, 600_000];
/// How long it waits for the goal after the last move, in microseconds.
const PATIENCE_US: u64 = 2_500_000;

/// What a search for a shorter way has found.
#[derive(Clone, PartialEq, Debug)]
pub struct Shorter {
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
pub fn shorter(lesson: &Lesson, step: usize, runs: usize) -> Result<Shorter, Failure> {
    let (mut session, played) = play_for(lesson, step)?;
    let nothing = Shorter {
        runs: 0,
        moves: None,
    };
    let found = played.steps.get(step).zip(lesson.steps.get(step));
    let Some((place, task)) = found.and_then(|(place, step)| Some((place, step.task.as_ref()?)))
    else {
        return Ok(nothing);
    };
    session.seek_position(place.from);
    session.fork();
    let most = place.actions.len().saturating_sub(1);
    // Without moves there is one run: to wait.
    let runs = if most == 0 { 1 } else { runs };
    let mut random = Pcg32::new(0, 0);
    for run in 0..runs {
        if let Some(moves) = try_moves(session.clone(), (place, task), most, &mut random) {
            return Ok(Shorter {
                runs: run + 1,
                moves: Some(moves),
            });
        }
    }
    Ok(Shorter { runs, ..nothing })
}

/// Plays a run with so many random moves. Returns those that were made until the goal was reached.
fn try_moves(
    mut session: Session,
    (place, task): (&PlayedStep, &Task),
    most: usize,
    random: &mut Pcg32,
) -> Option<Vec<Action>> {
    let mut watch = Watch::new(&session);
    let mut moves = Vec::new();
    for number in 0..=most {
        let pause = match number {
            0 => 0,
            _ => *PAUSES.choose(random)?,
        };
        session.advance(if number == most { PATIENCE_US } else { pause });
        watch.look(&session, &task.goals, &place.names);
        if watch.reached() == task.goals.len() {
            return Some(moves);
        }
        if number < most {
            let possible = possible(session.world(), place);
            let chosen = possible.get(random.random_range(0..possible.len()))?;
            if session.act(chosen.clone()).is_ok() {
                moves.push(chosen.clone());
            }
        }
    }
    None
}

/// What a person could do now: to the members, to the network, and what the story does.
fn possible(world: &World, place: &PlayedStep) -> Vec<Action> {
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
    let told = place.actions.iter().map(|recorded| &recorded.action);
    for action in told {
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
    use crate::puzzles;

    /// A puzzle: two members have to crash. `story` is how its author does it.
    fn lesson(story: &str) -> String {
        format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members seed 7\n\
             wait until leader\n```\n## Read\nWords.\n## Stop it\n```puzzle\ngoal 2 are crashed\n```\n\
             ```quorum\n{story}\nwait 1ms\n```\n"
        )
    }

    #[test]
    fn a_shorter_way_turns_up_if_there_is_one() {
        let text = lesson("crash infra1\nrestart infra1\ncrash infra2\ncrash infra3");
        assert_eq!(puzzles(&text), [false, true]);
        let long = shorter(&Lesson::parse(&text).unwrap(), 1, 500).unwrap();
        assert!(long.moves.unwrap().len() < 4);
        let short = lesson("crash infra1 infra2");
        let short = shorter(&Lesson::parse(&short).unwrap(), 1, 300).unwrap();
        assert_eq!((short.moves, short.runs), (None, 300));
    }
}

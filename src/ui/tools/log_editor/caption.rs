//! The captions of a run that the editor has opened: one sentence per term, and the outcome.

use crate::raft_logs::{Demonstration, LogHistory, WatchGoal, text};
use crate::timeline::{BranchId, Position};
use crate::ui::player::Player;
use crate::words::tr;

pub(super) struct Captions {
    pub run_generation: u64,
    branch: BranchId,
    history: LogHistory,
    term_starts: Vec<Position>,
    given_at: Position,
    goal: Option<WatchGoal>,
    end: Position,
}

impl Captions {
    pub fn new(run: &Demonstration, goal: Option<WatchGoal>, run_generation: u64) -> Captions {
        Captions {
            run_generation,
            branch: run.session.current_branch(),
            history: run.history.clone(),
            term_starts: run.term_starts.clone(),
            given_at: run.given_at,
            goal,
            end: run.session.end(),
        }
    }

    /// Returns `None` once the user has left the prepared run.
    pub fn at_playhead(&self, player: &Player) -> Option<String> {
        let now = player.session.position();
        if (player.run_generation(), player.session.current_branch())
            != (self.run_generation, self.branch)
            || now.step > self.end.step
        {
            return None;
        }
        Some(match self.goal {
            Some(goal) if now.step == self.end.step => text::outcome(goal),
            _ if now.step == self.given_at.step => tr!("given.ready").to_owned(),
            _ => {
                let position = self
                    .term_starts
                    .partition_point(|start| *start <= now)
                    .saturating_sub(1);
                let line = text::history_line(&self.history, position);
                format!("{}: {}", line.heading, line.sentence)
            }
        })
    }
}

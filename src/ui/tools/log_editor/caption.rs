//! The captions of a run that the editor has opened: one sentence per term, and the outcome.

use crate::ui::player::Player;
use quorum_raft_logs::{Demonstration, DemonstrationGoal, LogHistory, Notation};
use quorum_sharing::image_export::animation::{Caption, CaptionedScript};
use quorum_timeline::{BranchId, Position};
use quorum_words::tr;

pub(super) struct Captions {
    pub run_generation: u64,
    branch: BranchId,
    history: LogHistory,
    notation: Notation,
    term_starts: Vec<Position>,
    given_at: Position,
    goal: Option<DemonstrationGoal>,
    end: Position,
}

impl Captions {
    pub(crate) fn new(
        run: &Demonstration,
        goal: Option<DemonstrationGoal>,
        notation: Notation,
        run_generation: u64,
    ) -> Captions {
        Captions {
            run_generation,
            branch: run.session.current_branch(),
            history: run.history.clone(),
            notation,
            term_starts: run.term_starts.clone(),
            given_at: run.given_logs_position,
            goal,
            end: run.session.end(),
        }
    }

    /// Returns `None` once the user has left the prepared run.
    pub(crate) fn at_playhead(&self, player: &Player) -> Option<String> {
        let now = player.session.position();
        let is_on_branch = (player.run_generation(), player.session.current_branch())
            == (self.run_generation, self.branch);
        (is_on_branch && now.step <= self.end.step).then(|| self.text_at(now))
    }

    /// Returns the captions of the part that plays when the run opens.
    pub(crate) fn script(&self) -> CaptionedScript {
        let start = if self.goal.is_some() {
            self.given_at
        } else {
            Position::START
        };
        let later = self
            .term_starts
            .iter()
            .filter(|it| start < **it && it.step < self.end.step);
        let positions = [&start].into_iter().chain(later).chain([&self.end]);
        let mut captions: Vec<Caption> = positions
            .map(|at| Caption::new(*at, self.text_at(*at)))
            .collect();
        captions.dedup_by(|a, b| a.text == b.text);
        CaptionedScript::new(captions, self.branch, self.end)
    }

    fn text_at(&self, now: Position) -> String {
        match self.goal {
            Some(goal) if now.step == self.end.step => self.notation.describe_outcome(goal),
            _ if now.step == self.given_at.step => tr!("given.ready").to_owned(),
            _ => {
                let position = self
                    .term_starts
                    .partition_point(|start| *start <= now)
                    .saturating_sub(1);
                let line = self.notation.history_line(&self.history, position);
                format!("{}: {}", line.heading, line.description)
            }
        }
    }
}

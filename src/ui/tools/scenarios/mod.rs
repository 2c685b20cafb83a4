//! Ready-made scenarios: the list, or the one that is being watched, with its script.

mod page;
#[cfg(test)]
mod tests;

use crate::script::Scenario;
use crate::timeline::{BranchId, Position};
use crate::ui::player::{Effect, Player, Tool};
use crate::view::scenarios::{
    ScriptProgress, ScriptTimeline, open, script_progress, script_timeline,
};
use crate::words::tr;
use yew::Html;

/// What a person can ask of the scenarios.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    Open(&'static Scenario),
    /// Show the list of scenarios.
    ShowList,
    /// Go to where this statement begins.
    Seek(Position),
    /// Play to where the next statement begins, or the script ends. If the run already plays to there, jump there.
    NextStep,
    /// Go to where the previous statement begins.
    PreviousStep,
    /// Leave one's own branch, and return to that of the scenario.
    ReturnToScript,
    /// Show the script, or its sentences.
    ToggleScript,
}

/// A scenario that is being watched.
struct ActiveScenario {
    scenario: &'static Scenario,
    shows_script: bool,
    /// The branch on which it was played. It may be deleted.
    branch: BranchId,
    /// How far the playhead is.
    progress: ScriptProgress,
}

impl ActiveScenario {
    fn new(scenario: &'static Scenario, branch: BranchId) -> ActiveScenario {
        ActiveScenario {
            scenario,
            shows_script: false,
            branch,
            progress: ScriptProgress::default(),
        }
    }

    /// How it went: statement by statement if the script is shown, otherwise in sentences.
    fn timeline(&self) -> ScriptTimeline {
        let statements = script_timeline(self.scenario);
        if self.shows_script {
            statements
        } else {
            statements.grouped_by_comment(self.scenario)
        }
    }
}

/// A scenario that is being watched, as the browser stores it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SavedScenario {
    pub scenario: &'static Scenario,
    /// The branch on which it was played, counted from 1; 0 if that was deleted.
    pub branch_number: usize,
    /// Whether the list of scenarios is open instead.
    pub shows_list: bool,
}

#[derive(Default)]
pub struct State {
    /// The scenario of the present run.
    active: Option<ActiveScenario>,
    /// The scenario that will be watched once its run has replaced the present one.
    pending: Option<ActiveScenario>,
    /// Whether the list is open although a scenario is being watched.
    shows_list: bool,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::Open(scenario) => self.open_scenario(scenario, player),
            Message::ShowList => {
                self.shows_list = true;
                player.emit(Effect::Focus(".scenario[aria-current], .scenario"));
            }
            Message::Seek(position) => {
                self.return_to_script(player);
                seek_and_pause(player, position);
            }
            Message::NextStep => {
                self.move_to_step(player, ScriptTimeline::next_boundary, |player, position| {
                    player.play_to(position);
                    player.status = None;
                })
            }
            Message::PreviousStep => {
                self.move_to_step(player, ScriptTimeline::previous_boundary, seek_and_pause)
            }
            Message::ToggleScript => {
                if let Some(active) = &mut self.active {
                    active.shows_script = !active.shows_script;
                }
            }
            Message::ReturnToScript => {
                self.return_to_script(player);
                player.playback.is_playing = false;
                player.status = None;
            }
        }
    }

    fn refresh(&mut self, player: &Player) {
        if let Some(active) = &mut self.active {
            active.progress = script_progress(&active.timeline(), &player.session, active.branch);
        }
    }

    /// The next run has a scenario only if it was opened for one.
    fn reset(&mut self) {
        (self.active, self.shows_list) = (self.pending.take(), false);
    }

    fn view(&self, _: &Player) -> Html {
        page::view(self)
    }
}

impl State {
    /// Whether the page of a scenario is open.
    pub fn is_scenario_open(&self) -> bool {
        self.active.is_some() && !self.shows_list
    }

    fn open_scenario(&mut self, scenario: &'static Scenario, player: &mut Player) {
        let session = match open(scenario) {
            Ok((session, _)) => session,
            Err(error) => return player.emit(Effect::ShowOpenError(error)),
        };
        self.pending = Some(ActiveScenario::new(scenario, session.current_branch()));
        let title = tr(scenario.title);
        player.status = Some(tr!("scenario.opened", title = title));
        player.emit(Effect::ReplaceSession(Box::new(session), true));
        player.emit(Effect::Focus("#scenario-next"));
    }

    fn move_to_step(
        &self,
        player: &mut Player,
        find: fn(&ScriptTimeline, Position) -> Option<Position>,
        seek: fn(&mut Player, Position),
    ) {
        self.return_to_script(player);
        let current = player.session.position();
        let active = self.active.as_ref();
        if let Some(position) = active.and_then(|active| find(&active.timeline(), current)) {
            seek(player, position);
        }
    }

    /// Returns to the branch of the script.
    fn return_to_script(&self, player: &mut Player) {
        let branch = self.active.as_ref().map(|active| active.branch);
        if let Some(branch) = branch.filter(|branch| *branch != player.session.current_branch()) {
            // If the branch was deleted, the playhead stays where it is.
            let _ = player.session.switch_branch(branch);
        }
    }

    /// The scenario that is being watched, for the browser to store.
    pub fn save(&self, player: &Player) -> Option<SavedScenario> {
        let active = self.active.as_ref()?;
        let mut branches = player.session.branches();
        let branch = branches.position(|branch| branch.id == active.branch);
        Some(SavedScenario {
            scenario: active.scenario,
            branch_number: branch.map_or(0, |index| index + 1),
            shows_list: self.shows_list,
        })
    }

    /// Continues a stored scenario in the restored run.
    pub fn restore(&mut self, saved: SavedScenario, player: &Player) {
        let branch = saved.branch_number.checked_sub(1);
        let branch = branch.and_then(|index| player.session.branches().nth(index));
        // No branch has this id, so a deleted branch is never the current one.
        let branch = branch.map_or(BranchId(u32::MAX), |branch| branch.id);
        self.active = Some(ActiveScenario::new(saved.scenario, branch));
        self.shows_list = saved.shows_list;
    }
}

/// Jumps to a position in the script, and pauses.
fn seek_and_pause(player: &mut Player, position: Position) {
    player.seek(position);
    player.status = None;
}

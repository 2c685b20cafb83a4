//! The scenarios panel: lists the built-in scenarios, and steps through the script of the open one.

mod page;
#[cfg(test)]
mod tests;

pub use page::view_panel_buttons;

use crate::script::Scenario;
use crate::timeline::{BranchId, Position};
use crate::ui::browser::media_matches;
use crate::ui::player::{Effect, Navigation, Player, Tool, ViewId};
use crate::view::scenarios::{
    PaperOpening, ScriptProgress, ScriptTimeline, find_panel, follows_script, load_recording,
    script_progress, script_timeline,
};
use crate::words::tr;
use yew::Html;

/// Media query for windows in which a figure of logs needs the sidebar's place. Its captions then appear above it.
const NO_ROOM_FOR_FIGURE_QUERY: &str = "(width < 100em)";

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    Open(&'static Scenario),
    ShowList,
    /// Shows the panel of Figure 8 with this label, and opens the other ending if necessary.
    ShowPanel(&'static str),
    /// Switches to the history branch that holds the scenario's scripted run, seeks to the given position, and pauses.
    Seek(Position),
    /// Plays up to the next script step, or the script's end. If sent again during that playback, jumps straight there.
    NextStep,
    /// Seeks to the start of the previous script step.
    PreviousStep,
    /// Switches back to the scenario's scripted run, after the user has acted and so forked a new history branch.
    ReturnToScript,
    /// Switches between showing the script's source and showing only its comments as captions.
    ToggleScript,
}

/// The state of the scenario that is loaded in the player.
struct ActiveScenario {
    scenario: &'static Scenario,
    shows_script: bool,
    /// The history branch that holds the scenario's scripted run. The user may have deleted the branch.
    branch: BranchId,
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

    /// Returns the scenario's steps: one per statement if the script is shown, otherwise one per comment.
    fn script_steps(&self) -> ScriptTimeline {
        let statements = script_timeline(self.scenario);
        if self.shows_script {
            statements
        } else {
            statements.grouped_by_comment(self.scenario)
        }
    }
}

/// The state of the open scenario that is persisted in browser storage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SavedScenario {
    pub scenario: &'static Scenario,
    /// The 1-based number of the history branch with the scenario's scripted run, or 0 if that branch was deleted.
    pub branch_number: usize,
    /// Whether the panel shows the scenario list instead of this scenario.
    pub shows_list: bool,
}

#[derive(Default)]
pub struct State {
    /// The scenario that the current simulation run belongs to.
    active: Option<ActiveScenario>,
    /// A newly opened scenario. It moves to `active` once the app has switched to the scenario's simulation run.
    pending_scenario: Option<ActiveScenario>,
    /// Whether the panel shows the scenario list even though a scenario is active.
    shows_list: bool,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::Open(scenario) => self.open_scenario(scenario, player),
            Message::ShowPanel(label) => self.show_panel(label, player),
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
            active.progress =
                script_progress(&active.script_steps(), &player.session, active.branch);
        }
    }

    /// Closes the active scenario and activates `pending_scenario`, if any. Called when the simulation run is replaced.
    fn reset(&mut self) {
        (self.active, self.shows_list) = (self.pending_scenario.take(), false);
    }

    fn view(&self, _: &Player) -> Html {
        page::view(self)
    }
}

impl State {
    /// Returns whether the panel shows a scenario rather than the list.
    #[cfg(test)]
    pub fn is_scenario_open(&self) -> bool {
        self.active.is_some() && !self.shows_list
    }

    /// Returns the script's comment at the playhead, unless the user has left the scripted run.
    pub fn current_caption(&self) -> Option<&'static str> {
        let active = self.active.as_ref().filter(|it| !it.progress.is_own)?;
        active
            .script_steps()
            .caption(active.scenario, active.progress.done)
    }

    fn open_scenario(&mut self, scenario: &'static Scenario, player: &mut Player) {
        let mut session = match load_recording(scenario) {
            Ok((session, _)) => session,
            Err(error) => return player.emit(Effect::ShowOpenError(error)),
        };
        self.pending_scenario = Some(ActiveScenario::new(scenario, session.current_branch()));
        let title = tr(scenario.title);
        player.status = Some(tr!("scenario.opened", title = title));
        let opening = PaperOpening::of(scenario);
        if let Some(opening) = opening {
            session.seek_position(opening.position);
            player.status = Some(tr!("scenario.step-keys").to_owned());
        } else if scenario.name == "kubeadm" {
            // Its script is only set-up. A command in the console needs the certificates and keys.
            session.seek_position(session.end());
        }
        player.emit(Effect::ReplaceSession(Box::new(session), opening.is_none()));
        select_view(opening, player);
        if opening.is_some_and(|it| it.shows_logs) && media_matches(NO_ROOM_FOR_FIGURE_QUERY) {
            player.emit(Navigation::CloseView(ViewId::Scenarios));
        }
        player.emit(Effect::Focus("#scenario-next, [data-press=step-forward]"));
    }

    fn show_panel(&mut self, label: &str, player: &mut Player) {
        let Some(active) = &self.active else { return };
        let Some((scenario, position)) = find_panel(active.scenario, label) else {
            return;
        };
        if scenario == active.scenario && player.session.switch_branch(active.branch).is_ok() {
            return seek_and_pause(player, position);
        }
        match load_recording(scenario) {
            Ok((mut session, _)) => {
                session.seek_position(position);
                self.pending_scenario =
                    Some(ActiveScenario::new(scenario, session.current_branch()));
                player.emit(Effect::ReplaceSession(Box::new(session), false));
                player.emit(Effect::SetStageView(ViewId::Logs));
            }
            Err(error) => player.emit(Effect::ShowOpenError(error)),
        }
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
        if let Some(position) = active.and_then(|active| find(&active.script_steps(), current)) {
            seek(player, position);
        }
    }

    /// Switches to the history branch that holds the scenario's scripted run.
    fn return_to_script(&self, player: &mut Player) {
        let branch = self.active.as_ref().map(|active| active.branch);
        if let Some(branch) = branch.filter(|branch| *branch != player.session.current_branch()) {
            // If the branch was deleted, the playhead stays where it is.
            let _ = player.session.switch_branch(branch);
        }
    }

    /// Returns the active scenario's state for browser storage, or `None` if there is no active scenario.
    pub fn to_saved(&self, player: &Player) -> Option<SavedScenario> {
        let active = self.active.as_ref()?;
        let mut branches = player.session.branches();
        let branch = branches.position(|branch| branch.id == active.branch);
        Some(SavedScenario {
            scenario: active.scenario,
            branch_number: branch.map_or(0, |index| index + 1),
            shows_list: self.shows_list,
        })
    }

    /// Reactivates a saved scenario after its run has been restored into `player`.
    pub fn restore(&mut self, saved: SavedScenario, player: &mut Player) {
        let opening = PaperOpening::of(saved.scenario);
        select_view(
            opening.filter(|_| player.session.world().uses_paper_preset()),
            player,
        );
        let branch = saved.branch_number.checked_sub(1);
        let branch = branch.and_then(|index| player.session.branches().nth(index));
        // No branch has this id, so a deleted branch is never the current one.
        let branch = branch.map_or(BranchId(u32::MAX), |branch| branch.id);
        // Earlier releases had other scripts for these scenarios. Such a run plays, but today's captions aren't its own.
        if opening.is_some() && !follows_script(saved.scenario, &player.session, branch) {
            return;
        }
        self.active = Some(ActiveScenario::new(saved.scenario, branch));
        self.shows_list = saved.shows_list;
    }
}

fn select_view(opening: Option<PaperOpening>, player: &mut Player) {
    let shows_logs = opening.is_some_and(|it| it.shows_logs);
    if opening.is_some() || player.open_views.contains(&ViewId::Logs) {
        player.emit(Effect::SetStageView(if shows_logs {
            ViewId::Logs
        } else {
            ViewId::Stage
        }));
    }
}

fn seek_and_pause(player: &mut Player, position: Position) {
    player.seek_position(position);
    player.status = None;
}

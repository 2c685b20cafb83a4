//! The scenarios panel: lists the built-in scenarios, and steps through the script of the open one.

mod page;
#[cfg(test)]
mod tests;

pub(crate) use page::view_panel_buttons;

use crate::ui::browser::media_matches;
use crate::ui::player::{Effect, Navigation, Player, ScriptPlayback, Tool, ViewId};
use quorum_script::Scenario;
use quorum_sharing::image_export::animation::{Caption, CaptionedScript};
use quorum_timeline::{BranchId, Position};
use quorum_view::scenarios::{
    PaperOpening, ScriptTimeline, find_panel, follows_script, load_recording, opening_position,
    script_timeline,
};
use quorum_words::tr;
use yew::Html;

/// Media query for windows in which a figure of logs needs the sidebar's place. Its captions then appear above it.
const NO_ROOM_FOR_FIGURE_QUERY: &str = "(width < 100em)";

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Message {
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
    playback: ScriptPlayback,
}

impl ActiveScenario {
    fn new(scenario: &'static Scenario, branch: BranchId) -> ActiveScenario {
        ActiveScenario {
            scenario,
            shows_script: false,
            playback: ScriptPlayback::new(branch),
        }
    }

    fn control_playback(&self, message: Message, player: &mut Player) {
        let playback = &self.playback;
        playback.return_to_script(player);
        match message {
            Message::Seek(position) => playback.seek(position, player),
            Message::NextStep => playback.play_step(&self.script_steps(), player),
            Message::PreviousStep => {
                let position = player.session.position();
                if let Some(start) = self.script_steps().previous_boundary(position) {
                    playback.seek(start, player);
                }
            }
            _ => (player.playback.is_playing, player.status) = (false, None),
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
pub(crate) struct SavedScenario {
    pub scenario: &'static Scenario,
    /// The 1-based number of the history branch with the scenario's scripted run, or 0 if that branch was deleted.
    pub branch_number: usize,
    /// Whether the panel shows the scenario list instead of this scenario.
    pub shows_list: bool,
}

#[derive(Default)]
pub(crate) struct State {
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
            Message::ToggleScript => {
                if let Some(active) = &mut self.active {
                    active.shows_script = !active.shows_script;
                }
            }
            _ => {
                if let Some(active) = &self.active {
                    active.control_playback(message, player);
                }
            }
        }
    }

    fn refresh(&mut self, player: &Player) {
        if let Some(active) = &mut self.active {
            active.playback.refresh(&active.script_steps(), player);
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
    pub(crate) fn is_scenario_open(&self) -> bool {
        self.active.is_some() && !self.shows_list
    }

    /// Returns the script's comment at the playhead, unless the user has left the scripted run.
    pub(crate) fn current_caption(&self) -> Option<&'static str> {
        let active = self
            .active
            .as_ref()
            .filter(|it| !it.playback.progress.has_branched)?;
        active.script_steps().caption(
            active.scenario,
            active.playback.progress.completed_statements,
        )
    }

    pub(crate) fn active_name(&self) -> Option<&'static str> {
        Some(self.active.as_ref()?.scenario.name)
    }

    /// Returns the open scenario's captions, from its opening position on.
    pub(crate) fn script(&self) -> Option<CaptionedScript> {
        let ActiveScenario {
            scenario, playback, ..
        } = self.active.as_ref()?;
        let timeline = script_timeline(scenario).grouped_by_comment(scenario);
        let opening = opening_position(scenario);
        let steps = timeline
            .steps
            .iter()
            .enumerate()
            .filter(|(_, step)| step.start >= opening);
        let captions = steps.filter_map(|(index, step)| {
            Some(Caption::new(step.start, timeline.caption(scenario, index)?))
        });
        let script = CaptionedScript::new(captions.collect(), playback.branch, timeline.end);
        Some(script.with_title(tr(scenario.title)))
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
        session.seek_position(opening_position(scenario));
        if opening.is_some() {
            player.status = Some(tr!("scenario.step-keys").to_owned());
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
        if scenario == active.scenario
            && player.session.switch_branch(active.playback.branch).is_ok()
        {
            return active.playback.seek(position, player);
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

    /// Returns the active scenario's state for browser storage, or `None` if there is no active scenario.
    pub(crate) fn to_saved(&self, player: &Player) -> Option<SavedScenario> {
        let active = self.active.as_ref()?;
        let mut branches = player.session.branches();
        let branch = branches.position(|branch| branch.id == active.playback.branch);
        Some(SavedScenario {
            scenario: active.scenario,
            branch_number: branch.map_or(0, |index| index + 1),
            shows_list: self.shows_list,
        })
    }

    /// Reactivates a saved scenario after its run has been restored into `player`.
    pub(crate) fn restore(&mut self, saved: SavedScenario, player: &mut Player) {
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

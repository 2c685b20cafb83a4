//! The playground's experiments: their list, and the prompt of the one in progress.

mod view;

pub(crate) use view::{view, view_list_button};

use crate::ui::player::{Chunk, Effect, Permission, PlaybackHold, Player, Tool, ViewId};
use crate::ui::storage::RunActions;
use quorum_cluster::Action;
use quorum_view::playground::experiments::{EXPERIMENTS, Experiment, ExperimentPrompt};
use quorum_view::playground::{ClientSettings, RequestView};
use quorum_words::tr;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    ToggleList,
    /// Replaces the run with that of the named experiment.
    Start(String),
    /// Shows the prompts of the named experiment for the current run, or starts it if the run has another setup.
    Continue(String),
    /// Takes the actions of the prompt's button.
    Act(Vec<Action>),
}

#[derive(Default)]
pub(crate) struct State {
    /// The name of the experiment that was started last, and the `Player::run_generation` of its run.
    pub started: Option<(String, u64)>,
    pub is_list_open: bool,
    pub prompt: Option<ExperimentPrompt>,
    /// Whether playback has already stopped for the current prompt.
    has_paused_for_prompt: bool,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Controls;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::ToggleList => {
                self.is_list_open = !self.is_list_open;
                player.emit(Effect::Focus(
                    ".pg-experiments, .pg-experiment, #welcome-experiments, .pg [data-press=experiments]",
                ));
            }
            Message::Start(name) => {
                if let Some(experiment) = Experiment::named(&name) {
                    player.emit(Effect::RestartCluster {
                        session: Box::new(experiment.new_session()),
                        with_tour: false,
                        experiment: Some(name),
                    });
                    // The prompts refer to the ring.
                    player.emit(Effect::SetStageView(ViewId::Stage));
                    player.emit(Effect::Focus(".pg-experiment .btn, .pg-experiment"));
                }
            }
            Message::Continue(name) => {
                let setup =
                    Experiment::named(&name).map(|it| RunActions::new(it.new_session().save()));
                if setup.is_some_and(|it| RunActions::new(player.session.save()).contains(&it)) {
                    self.started = Some((name, player.run_generation()));
                } else {
                    self.update(Message::Start(name), player);
                }
            }
            Message::Act(actions) => {
                for action in actions {
                    player.try_action(action, ViewId::Stage);
                }
                player.emit(Effect::Focus(":focus, .pg-experiment"));
            }
        }
    }

    fn reset(&mut self) {
        (self.is_list_open, self.prompt) = (false, None);
    }
}

impl State {
    /// Records that the player's new run belongs to the experiment `name`, or to none.
    pub(crate) fn begin(&mut self, name: Option<String>, player: &mut Player) {
        if name.is_some() {
            // At a fixed speed, the moments that a prompt is about can pass between two frames.
            player.playback.enable_auto_speed();
        }
        self.started = name.map(|name| (name, player.run_generation()));
    }

    /// Returns the name of the experiment to which the current run belongs.
    pub(crate) fn active_name(&self, player: &Player) -> Option<&str> {
        let (name, generation) = self.started.as_ref()?;
        (*generation == player.run_generation()).then_some(name)
    }

    fn active(&self, player: &Player) -> Option<&'static Experiment> {
        Experiment::named(self.active_name(player)?)
    }

    /// Recomputes the prompt, and holds playback if the user has to act at this moment.
    pub(crate) fn refresh_prompt(
        &mut self,
        player: &mut Player,
        requests: &[RequestView],
        clients: &ClientSettings,
    ) {
        let Some(experiment) = self.active(player) else {
            return;
        };
        let prompt = experiment.prompt(
            &player.session,
            requests,
            clients,
            !player.playback.is_playing,
        );
        if prompt.is_conclusion && self.prompt.as_ref().is_none_or(|it| !it.is_conclusion) {
            player.saved_work.finish_experiments(&[experiment.name]);
        }
        let is_due = prompt.is_urgent && player.session.next_action().is_none();
        if !std::mem::replace(&mut self.has_paused_for_prompt, is_due) && is_due {
            player.playback.hold = PlaybackHold::ForUser;
        }
        self.prompt = Some(prompt);
    }
}

/// Returns the reason why `?experiment=NAME` can't be opened, if any.
pub(crate) fn url_error(name: &str, player: &Player) -> Option<String> {
    let Some(experiment) = Experiment::named(name) else {
        let names: Vec<&str> = EXPERIMENTS.iter().map(|it| it.name).collect();
        let expected = format!("experiment={}", names.join(", "));
        return Some(tr!(
            "embed.mistake",
            name = "experiment",
            value = name,
            expected = expected
        ));
    };
    let missing = missing_permissions(experiment, player);
    (!missing.is_empty()).then(|| tr!("experiment.not-allowed", names = missing.join(",")))
}

/// Returns the values that `allow` lacks for an experiment.
fn missing_permissions(experiment: &Experiment, player: &Player) -> Vec<&'static str> {
    let is_needed = |permission| match permission {
        Permission::Write => true,
        Permission::Crash => experiment.needs_crashes(),
        Permission::Partition => experiment.needs_partitions(),
        Permission::ControlPlayback | Permission::OtherFaults => false,
    };
    let missing = Permission::ALL
        .iter()
        .filter(|(_, it)| is_needed(*it) && !player.permits(*it));
    missing.map(|(name, _)| *name).collect()
}

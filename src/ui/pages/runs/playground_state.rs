//! The state that the playground saves beside its run: the clients, the tour, the experiment, the view and the URL.

use crate::ui::layout::Layout;
use crate::ui::player::{Player, ViewId};
use crate::ui::router::{Location, Parameter};
use crate::ui::storage::{RunSlot, StoredRun};
use crate::ui::tools::Tools;
use crate::ui::tools::playground::SavedState;
use quorum_script::BlockView;
use quorum_timeline::Session;
use quorum_view::playground::supports_session;

pub(crate) fn encode(
    tools: &Tools,
    layout: &Layout,
    player: &Player,
    location: &Location,
) -> String {
    let mut saved = SavedState::capture(&tools.playground, &tools.client.settings, player);
    if let Some(name) = tools.experiments.active_name(player) {
        saved.set("experiment", &name);
    }
    if let Some(view) = layout
        .stage_view
        .block_view()
        .filter(|it| *it != BlockView::Ring)
    {
        saved.set("view", &view.name());
    }
    saved.set(
        "url",
        &location.clone().with_fragment(String::new()).to_url(),
    );
    saved.0
}

/// Returns whether `location` resumes the playground's stored `run`, instead of asking for another.
pub(crate) fn belongs_to(run: &StoredRun, location: &Location) -> bool {
    if run.slot == RunSlot::Home {
        return location.run_fragment().is_some()
            || !location.has(Parameter::Experiment) && !location.has(Parameter::Paper);
    }
    let saved = SavedState(run.state.clone());
    Location::parse(saved.get("url").unwrap_or_default(), false).has_same_start(location)
}

/// Returns whether the playground continues `session`. It doesn't if the run uses features that it has no controls for,
/// or if the user had the run in the workbench and can return there.
pub(crate) fn can_adopt(
    session: &Session,
    stored: Option<&StoredRun>,
    is_standalone: bool,
) -> bool {
    let is_from_workbench =
        stored.is_some_and(|run| matches!(run.slot, RunSlot::Workbench | RunSlot::Lesson));
    (is_standalone || !is_from_workbench) && supports_session(session)
}

/// Prepares the playground for the run that has just been opened, from `stored` or else from a link or a file.
pub(crate) fn restore(
    stored: Option<&StoredRun>,
    is_standalone: bool,
    tools: &mut Tools,
    layout: &mut Layout,
    player: &mut Player,
) {
    if is_standalone && stored.is_none() {
        tools.playground.initial_session = Some(Box::new(player.session.clone()));
    }
    let saved = SavedState(stored.map(|run| run.state.clone()).unwrap_or_default());
    saved.restore(&mut tools.playground, &mut tools.client.settings, player);
    let experiment = saved.get("experiment");
    tools.experiments.started = experiment.map(|name| (name.to_owned(), player.run_generation()));
    if let Some(view) = saved.get("view").and_then(BlockView::from_name) {
        layout.stage_view = ViewId::of(view);
    }
}

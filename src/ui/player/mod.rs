//! [`Player`], the state that all tools (UI panels) share: the simulation session, playback, the selection and the
//! current view model. Also the [`Tool`] trait, [`Effect`]s and the message [`dispatcher`]. Uses no browser API.

mod auto_speed;
mod chunk;
mod control;
mod dispatch;
mod effect;
mod endpoint;
mod fast_forward;
mod frame;
mod highlights;
mod parked;
mod partition;
mod permissions;
mod playback;
mod policy;
mod script_playback;
mod selected;
mod selection;
mod tool;
mod transport;
mod view_id;
mod view_models;
mod why;

pub(crate) use chunk::Chunk;
pub(crate) use chunk::chunk_table;
pub(crate) use control::PlayerMessage;
pub(crate) use dispatch::impl_dispatch;
pub(crate) use dispatch::{Control, Dispatch, Navigation, dispatcher};
pub(crate) use effect::Effect;
pub(crate) use fast_forward::FastForwardTarget;
pub(crate) use frame::SharedFrame;
pub(crate) use highlights::Highlights;
pub(crate) use parked::ParkedScene;
pub(crate) use permissions::{Permission, Permissions};
pub(crate) use playback::{PauseReason, Playback, PlaybackHold, Speed};
pub(crate) use policy::{
    BlockMode, CardPlacement, Exports, Policy, StageCorners, StepMode, WhyPlacement,
};
pub(crate) use script_playback::{ScriptPlayback, script_slice};
pub(crate) use selection::{DURATION_INPUT_SPEC, START_TIME_INPUT_SPEC, Selection};
pub(crate) use tool::{CachedTool, Lifecycle, RefreshFrequency, Tool};
pub(crate) use view_id::{PageArea, ViewId, ViewInfo};
pub(crate) use why::WhyQuery;

use crate::ui::storage::SavedWork;
use endpoint::EndpointChoice;
use quorum_cluster::{Action, ActionError};
use quorum_incident_view::IncidentPlayback;
use quorum_raft::Index;
use quorum_sim::SimTime;
use quorum_timeline::{BranchId, Session};
use quorum_view::ToLocalizedString;
use quorum_view::inspector::why::Topic;
use quorum_view::narrator::{EntryNaming, Narration};
use quorum_view::scenarios::ScriptUsage;
use quorum_words::{key, language, tr, tr_with};
use selected::Selected;
use std::{fmt::Display, rc::Rc};
use transport::Pacing;
use view_models::ViewModels;

/// A function with which a lesson shortens the status line. A direct call would put the glossary into the core Wasm chunk.
pub(crate) type StatusFilter = Rc<dyn Fn(&mut Narration)>;

/// The state that all tools (UI panels) share: the simulation run, its playback, the selection and the view model.
///
/// A field is public only if any value is valid. The others are grouped by job, each with its methods in one file.
pub(crate) struct Player {
    pub session: Session,
    /// The incident (a replay of real etcd logs) that is shown instead of `session`, if any.
    pub incident: Option<Box<dyn IncidentPlayback>>,
    pub playback: Playback,
    pub permissions: Permissions,
    /// The current route's policy.
    pub policy: Policy,
    /// The UI panels that are in the DOM. The data of all other panels is not refreshed.
    pub open_views: Vec<ViewId>,
    pub why: WhyQuery,
    /// The latest error message, and the view that displays it.
    pub error: Option<(ViewId, String)>,
    /// The status message about the user's last command, such as stepping, undoing, branching or opening a file.
    pub status: Option<String>,
    /// The setup, clients and key of the run's script, if the run is a scenario with captions.
    pub script: Option<ScriptUsage>,
    pub status_filter: Option<StatusFilter>,
    /// The time at which the open lesson's step starts. See [`Player::shows_request`].
    pub lesson_step_start: Option<SimTime>,
    /// The user's progress, homework and drafts.
    pub saved_work: Rc<SavedWork>,
    run_generation: u64,
    selected: Selected,
    endpoint: EndpointChoice,
    models: ViewModels,
    pacing: Pacing,
    /// The effects that tools have emitted and the page has yet to apply.
    effects: Vec<Effect>,
}

impl Player {
    /// Creates a player that is playing `session`, with the first member selected.
    pub(crate) fn new(session: Session) -> Player {
        let mut player = Player {
            playback: Playback::new_playing(),
            run_generation: 0,
            permissions: Permissions::default(),
            policy: Policy::default(),
            open_views: Vec::new(),
            why: WhyQuery::None,
            error: None,
            status: None,
            script: None,
            status_filter: None,
            lesson_step_start: None,
            saved_work: Rc::default(),
            selected: Selected::first_member(&session),
            endpoint: EndpointChoice::default(),
            models: ViewModels::default(),
            pacing: Pacing::default(),
            effects: Vec::new(),
            incident: None,
            session,
        };
        player.init_view_models();
        player
    }

    /// Creates a paused player, for rendering a still image.
    pub(crate) fn new_paused(session: Session) -> Player {
        let mut player = Player::new(session);
        player.playback.is_playing = false;
        player
    }

    /// Creates a paused player for an exported image of `session`, which labels the run as this player does.
    pub(crate) fn copy_for_image(&self, session: Session) -> Player {
        let mut copy = Player::new_paused(session);
        (copy.policy, copy.script) = (self.policy, self.script.clone());
        (copy.status_filter, copy.lesson_step_start) =
            (self.status_filter.clone(), self.lesson_step_start);
        copy.models.shown_key = self.models.shown_key.clone();
        copy.set_highlights(self.highlights().clone());
        copy.refresh(0);
        copy
    }

    /// Returns a paused player that labels the run as a code block does. The *Logs* view names entries by index.
    pub(crate) fn of_block(session: Session, usage: &ScriptUsage, shows_logs: bool) -> Player {
        let mut player = Player::new_paused(session);
        player.policy.clients = usage.clients;
        player.policy.has_inspector_commands = false;
        if shows_logs {
            player.policy.entry_naming = EntryNaming::Index;
        }
        player.script = Some(usage.clone());
        player.copy_for_image(player.session.clone())
    }

    /// Returns whether the user has `permission`. A replay of real etcd logs permits only playback control.
    pub(crate) fn permits(&self, permission: Permission) -> bool {
        match self.incident {
            Some(_) => permission == Permission::ControlPlayback,
            None => self.policy.has_controls && self.permissions.permits(permission),
        }
    }

    /// Queues an effect, which the page applies after the current `update`.
    pub(crate) fn emit(&mut self, effect: impl Into<Effect>) {
        self.effects.push(effect.into());
    }

    /// Removes and returns the queued effects.
    pub(crate) fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }

    /// Returns the number of runs that the app has shown before the current one.
    pub(crate) fn run_generation(&self) -> u64 {
        self.run_generation
    }

    /// Returns a value that compares unequal after any change to state that several tools depend on.
    pub(crate) fn change_token(&self) -> impl PartialEq + use<> {
        let session = &self.session;
        let branch = (
            self.run_generation,
            session.current_branch(),
            session.edits(),
        );
        let views = self.open_views.clone();
        let shown = (self.selection().clone(), self.why, views);
        let shown = (shown, self.models.shown_key.clone(), self.policy);
        let incident = self.incident.as_ref();
        let incident = incident.map(|replay| Rc::as_ptr(replay.model()));
        let position = (self.scene().position(), incident);
        (position, branch, self.playback, shown, language())
    }

    /// Returns the index of the log entry that the open *Why?* explanation is about, if any.
    pub(crate) fn explained_entry(&self) -> Option<Index> {
        match self.why.topic() {
            Some(Topic::Entry(index, _)) => Some(index),
            _ => None,
        }
    }

    /// Encodes the current timeline branch and the playhead position as the URL fragment of a share link.
    ///
    /// # Errors
    /// Returns a message for the user if the run is too long to replay or to fit in a link.
    pub(crate) fn share_fragment(&self) -> Result<String, String> {
        let saved = self.session.save_branch();
        saved.check().map_err(|error| error.localize())?;
        saved.to_link().map_err(|error| error.localize())
    }

    /// Replaces the session and returns the old one. Keeps the speed, the permissions and [`Player::status`], which the
    /// caller may have set to describe the replacement.
    pub(crate) fn replace_session(&mut self, session: Session, plays: bool) -> Session {
        let mut next = Player::new(session);
        next.playback.set_speed(self.playback.speed);
        if self.playback.is_auto_speed() {
            next.playback.enable_auto_speed();
        }
        next.playback.is_playing = plays;
        next.run_generation = self.run_generation + 1;
        next.status = self.status.take();
        next.permissions = self.permissions.clone();
        next.policy = self.policy;
        next.saved_work = self.saved_work.clone();
        std::mem::replace(self, next).session
    }

    /// Clears the per-run state after `session` was replaced in place.
    pub(crate) fn reset_for_new_run(&mut self) {
        self.run_generation += 1;
        (self.models.shown_key, self.models.replication_cache) = Default::default();
        self.selected = Selected::first_member(&self.session);
        (self.why, self.pacing) = Default::default();
    }

    /// Applies an action at the playhead. If it is rejected, returns `false` and shows the error in `view`.
    pub(crate) fn try_action(&mut self, action: Action, view: ViewId) -> bool {
        // Without action buttons, gestures and keyboard shortcuts still arrive here.
        if self.incident.is_some() || !self.policy.has_controls {
            return false;
        }
        if !self.permissions.permits_action(&action) {
            self.error = Some((view, tr!("embed.not-allowed").to_owned()));
            return false;
        }
        let branch = self.session.current_branch();
        self.pacing.auto_pause_at = None;
        let result = self.session.act(action);
        self.status = None;
        self.report_new_branch(branch);
        let rejection = result.err();
        self.error = rejection.map(|error| (view, self.scene().names().localize(&error)));
        self.error.is_none()
    }

    /// Shows an action's error in `view`.
    pub(crate) fn set_error(&mut self, error: &ActionError, view: ViewId) {
        self.error = Some((view, self.scene().names().localize(error)));
    }

    /// Returns the error message that `view` should display, if any.
    pub(crate) fn error_for_view(&self, view: ViewId) -> Option<String> {
        let (error_view, text) = self.error.as_ref()?;
        (*error_view == view).then(|| text.clone())
    }

    /// Switches to another timeline branch. On failure, [`Player::status`] holds the reason.
    pub(crate) fn switch_branch(&mut self, id: BranchId) {
        match self.session.switch_branch(id) {
            Ok(()) => (self.status, self.error) = (None, None),
            Err(error) => self.status = Some(error.localize()),
        }
    }

    /// Sets [`Player::status`] to announce a new timeline branch, if the current branch is no longer `before`.
    pub(crate) fn report_new_branch(&mut self, before: BranchId) {
        let current = self.session.current_branch();
        if current != before {
            let (branch, parent) = (self.branch_name(current), self.branch_name(before));
            let args: [(&str, &dyn Display); 2] = [("branch", &branch), ("parent", &parent)];
            self.status = Some(tr_with(key!("time.branched"), &args));
        }
    }

    /// Returns the name of a timeline branch, or an empty string if it no longer exists.
    pub(crate) fn branch_name(&self, id: BranchId) -> String {
        let mut branches = self.session.branches();
        let branch = branches.find(|branch| branch.id == id);
        branch.map(|branch| branch.name).unwrap_or_default()
    }
}

#[cfg(test)]
impl Player {
    /// Creates a player with a three-member cluster and a fixed seed.
    pub(crate) fn for_test() -> Player {
        let options = quorum_cluster::WorldOptions::with_members(3);
        Player::new(Session::new(options, 7).unwrap())
    }

    /// Plays for `wall_us` of wall-clock time without yielding.
    pub(crate) fn advance(&mut self, wall_us: u64) {
        self.advance_time_slice(wall_us, &|| false);
    }
}

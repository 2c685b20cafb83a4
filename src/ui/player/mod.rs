//! [`Player`], the state that all tools (UI panels) share: the simulation session, playback, the selection and the
//! current view model. Also the [`Tool`] trait, [`Effect`]s and the message [`dispatcher`]. Uses no browser API.

mod auto_speed;
mod chunk;
mod control;
mod dispatch;
mod effect;
mod fast_forward;
mod frame;
mod highlights;
mod partition;
mod permissions;
mod playback;
mod selection;
mod tool;
mod transport;
mod view_id;

pub use chunk::Chunk;
pub use control::PlayerMessage;
pub(crate) use dispatch::impl_dispatch;
pub use dispatch::{Control, Dispatch, Navigation, dispatcher};
pub use effect::Effect;
pub use fast_forward::FastForwardTarget;
pub use frame::SharedFrame;
pub use highlights::Highlights;
pub use permissions::{Permission, Permissions};
pub use playback::{PauseReason, Playback, PlaybackHold, Speed};
pub use selection::{DURATION_INPUT_SPEC, START_TIME_INPUT_SPEC, Selection, parse_number_input};
pub use tool::{CachedTool, Lifecycle, RefreshFrequency, Tool};
pub use view_id::{PageArea, ViewId, ViewInfo};

use super::scheduler::Shared;
use crate::cluster::{Action, ActionError};
use crate::raft::{Index, NodeId};
use crate::sim::SimTime;
use crate::timeline::{BranchId, Position, Session};
use crate::view::commands::{self, CommandTarget, Direction};
use crate::view::incident::IncidentPlayback;
use crate::view::inspector::why::Topic;
use crate::view::kubernetes::{KubernetesView, kubernetes_view};
use crate::view::narrator::{Narration, ReadingTimer, narrate};
use crate::view::playground;
use crate::view::replication::{self, ReplicationView, ShownKey, ValueLabeller};
use crate::view::stage::LookAhead;
use crate::view::{Frame, MessageView, Wording, WriteAvailability, message_view};
use crate::words::{key, language, tr, tr_with};
use std::{fmt::Display, rc::Rc};

/// The state that all tools (UI panels) share: the simulation run, its playback, the selection and the view model.
pub struct Player {
    pub session: Session,
    /// The incident (a replay of real etcd logs) that is shown instead of `session`, if any.
    pub incident: Option<Box<dyn IncidentPlayback>>,
    pub playback: Playback,
    /// The number of simulation runs that the app has shown before the current one.
    pub run_generation: u64,
    /// The member that was selected last, even if something else is selected now.
    pub selected_member: NodeId,
    pub selection: Shared<Selection>,
    /// The selected network message, in flight or in its final state.
    pub selected_message: Option<Shared<MessageView>>,
    /// The items that the current lesson text highlights.
    pub highlights: Shared<Highlights>,
    /// The topic that the open *Why?* panel explains, such as a log entry or a message. Other panels highlight that
    /// item.
    pub why_topic: Option<Topic>,
    /// Whether *Why?* explains the current sentence in the status line, instead of `why_topic`.
    pub explains_status_line: bool,
    /// Whether the *Why?* panel is open. `open_views` also lists it while it is the tab of a closed inspector.
    pub is_why_open: bool,
    /// The UI panels that are in the DOM. The data of all other panels is not refreshed.
    pub open_views: Vec<ViewId>,
    /// The member that client requests and console commands are sent to.
    pub endpoint: NodeId,
    is_endpoint_pinned: bool,
    pub permissions: Permissions,
    /// The latest error message, and the view that displays it.
    pub error: Option<(ViewId, String)>,
    /// The status message about the user's last command, such as stepping, undoing, branching or opening a file.
    pub status: Option<String>,
    /// The effects that tools have emitted and the page has yet to apply.
    pub effects: Vec<Effect>,
    /// The view model for the stage (cluster diagram).
    pub frame: SharedFrame,
    /// The view model for the side panels: a copy of `frame` that is updated less often while the cluster stays busy.
    pub side_panel_frame: SharedFrame,
    /// The view model of the Kubernetes demo, if the run has one, at the same moment as [`Player::frame`].
    pub kubernetes: Option<Shared<KubernetesView>>,
    /// Whether the playground (the home page's cluster) shows the run. Its members show the key that was last used, and
    /// its log shows values.
    pub is_playground: bool,
    /// The etcd key whose value each member shows in the cluster diagram, except in the playground.
    pub displayed_etcd_key: ShownKey,
    /// Each member's value of the etcd key shown in the cluster diagram, and the replication progress, at the same
    /// moment as [`Player::frame`].
    pub key_replication: Shared<ReplicationView>,
    replication_cache: replication::Cache,
    /// The status line, at the same moment as [`Player::frame`].
    pub narration: Narration,
    reading_timer: ReadingTimer,
    /// The events predicted for the next [`Player::look_ahead_us`] of simulated time. Predicted network messages are
    /// stored in `frame` instead.
    predicted_events: LookAhead,
    /// The time of the next simulation event, while playback is sped up because no message is in flight.
    idle_until: Option<SimTime>,
    /// Whether the user is waiting for a console command, such as `sleep`. Automatic speed then plays idle time in real
    /// time.
    pub is_console_waiting: bool,
    /// The position at which playback pauses automatically.
    pub auto_pause_at: Option<Position>,
    fast_forward: Option<fast_forward::FastForward>,
    /// The simulated time past the playhead for which `frame` includes upcoming messages.
    pub look_ahead_us: u64,
    /// A refresh counter for each [`RefreshFrequency`].
    refresh_counters: [u64; 3],
}

impl Player {
    /// Creates a player that is playing `session`, with the first member selected.
    pub fn new(session: Session) -> Player {
        let mut player = Player {
            playback: Playback::new_playing(),
            run_generation: 0,
            selected_member: NodeId(1),
            selection: Shared::new(Selection::first_member(&session)),
            selected_message: None,
            highlights: Shared::default(),
            why_topic: None,
            explains_status_line: false,
            is_why_open: false,
            open_views: Vec::new(),
            endpoint: NodeId(1),
            is_endpoint_pinned: false,
            permissions: Permissions::default(),
            error: None,
            status: None,
            effects: Vec::new(),
            side_panel_frame: SharedFrame::default(),
            frame: SharedFrame::default(),
            kubernetes: kubernetes_view(&session).map(Shared::new),
            is_playground: false,
            displayed_etcd_key: ShownKey::default(),
            key_replication: Shared::default(),
            replication_cache: replication::Cache::default(),
            narration: Narration::default(),
            reading_timer: ReadingTimer::default(),
            predicted_events: LookAhead::default(),
            idle_until: None,
            is_console_waiting: false,
            auto_pause_at: None,
            fast_forward: None,
            look_ahead_us: 0,
            refresh_counters: [0; 3],
            incident: None,
            session,
        };
        let frame = player.build_frame(0);
        player.frame.update_from(frame);
        player.side_panel_frame = player.frame.clone();
        player
    }

    /// Creates a paused player, for rendering a still image.
    pub fn new_paused(session: Session) -> Player {
        let mut player = Player::new(session);
        player.playback.is_playing = false;
        player
    }

    /// Returns the status line, which describes the latest event, as plain text.
    pub fn status_line_text(&self) -> String {
        let frame = &self.frame;
        frame.names.plain_text(&frame.status_line)
    }

    /// Returns whether the user has `permission`. A replay of real etcd logs permits only playback control.
    pub fn permits(&self, permission: Permission) -> bool {
        match self.incident {
            Some(_) => permission == Permission::ControlPlayback,
            None => self.permissions.permits(permission),
        }
    }

    /// Queues an effect, which the page applies after the current `update`.
    pub fn emit(&mut self, effect: impl Into<Effect>) {
        self.effects.push(effect.into());
    }

    /// Returns a value that compares unequal after any change to state that several tools depend on.
    pub fn change_token(&self) -> impl PartialEq + use<> {
        let session = &self.session;
        let branch = (
            self.run_generation,
            session.current_branch(),
            session.edits(),
        );
        let views = self.open_views.clone();
        let shown = (self.selection.clone(), self.why_topic, views);
        let shown = (shown, self.displayed_etcd_key.clone(), self.is_playground);
        let incident = self.incident.as_ref();
        let incident = incident.map(|replay| Rc::as_ptr(replay.drawn()));
        let position = (self.scene().position(), incident);
        (position, branch, self.playback, shown, language())
    }

    /// Returns a counter that increases whenever the UI panels with the given refresh frequency need a refresh.
    pub fn refresh_counter(&self, priority: RefreshFrequency) -> u64 {
        self.refresh_counters[priority as usize]
    }

    /// Returns the index of the log entry that the open *Why?* explanation is about, if any.
    pub fn explained_entry(&self) -> Option<Index> {
        match self.why_topic {
            Some(Topic::Entry(index, _)) => Some(index),
            _ => None,
        }
    }

    /// Returns whether this is still the app's initial run, with no user actions in it.
    pub fn is_unedited_first_run(&self) -> bool {
        self.run_generation == 0 && self.session.edits() == 0
    }

    /// Encodes the current timeline branch and the playhead position as the URL fragment of a share link.
    ///
    /// # Errors
    /// Returns a message for the user if the run is too long to replay or to fit in a link.
    pub fn share_fragment(&self) -> Result<String, String> {
        let saved = self.session.save_branch();
        saved.check().map_err(|error| error.wording())?;
        saved.to_link().map_err(|error| error.wording())
    }

    /// Returns the URL parameter with which a link opens in the current view, unless that is the default.
    pub fn view_parameter(&self) -> Option<(&'static str, String)> {
        self.open_views
            .contains(&ViewId::Logs)
            .then(|| ("view", "logs".to_owned()))
    }

    /// Replaces the session and returns the old one. Keeps the speed, the permissions and [`Player::status`], which the
    /// caller may have set to describe the replacement.
    pub fn replace_session(&mut self, session: Session, plays: bool) -> Session {
        let mut next = Player::new(session);
        next.playback.set_speed(self.playback.speed);
        if self.playback.is_auto_speed() {
            next.playback.enable_auto_speed();
        }
        next.playback.is_playing = plays;
        next.run_generation = self.run_generation + 1;
        next.status = self.status.take();
        next.permissions = self.permissions.clone();
        std::mem::replace(self, next).session
    }

    /// Clears the per-run state after `session` was replaced in place.
    pub fn reset_for_new_run(&mut self) {
        self.run_generation += 1;
        (self.displayed_etcd_key, self.replication_cache) = Default::default();
        self.selection = Shared::new(Selection::first_member(&self.session));
        (self.why_topic, self.auto_pause_at) = (None, None);
        (self.idle_until, self.fast_forward) = (None, None);
        (self.reading_timer, self.explains_status_line) = (ReadingTimer::default(), false);
    }

    /// Recomputes the cluster diagram's view model at the playhead, including messages to be sent within `ahead_us`.
    pub fn refresh(&mut self, ahead_us: u64) {
        self.look_ahead_us = ahead_us;
        self.fast_forward = self.fast_forward.filter(|_| self.playback.is_playing);
        self.refresh_counters[RefreshFrequency::EveryFrame as usize] += 1;
        if let Some(incident) = &self.incident {
            let frame = incident.frame();
            let replication = ReplicationView::from_incident(&frame);
            self.key_replication.set_if_changed(replication);
            self.frame.update_from(frame);
            self.kubernetes = None;
            return self.refresh_selection();
        }
        self.speed_up_if_idle();
        let frame = self.build_frame(ahead_us);
        self.frame.update_from(frame);
        Shared::set_option_if_changed(&mut self.kubernetes, kubernetes_view(&self.session));
        self.auto_select_endpoint();
        self.refresh_selection();
    }

    /// Builds the view model at the playhead, and updates `self.key_replication` and `self.predicted_events`. If a
    /// network message carries a value for the etcd key shown in the cluster diagram, it is labelled with that value.
    fn build_frame(&mut self, ahead_us: u64) -> Frame {
        let session = &self.session;
        self.displayed_etcd_key.update_with_reads(session);
        let key = if self.is_playground {
            playground::last_used_key(session)
        } else {
            self.displayed_etcd_key.get()
        };
        let is_about_messages = self.highlights.has_messages()
            || !self.is_playground && matches!(self.selection.target, CommandTarget::Message(_));
        let labelling = ValueLabeller::new(key, is_about_messages);
        self.narration = narrate(session);
        let mut frame = labelling.build_narrated_frame(session, &self.narration);
        let mut state = ReplicationView::new(session, key, &mut self.replication_cache);
        if self.is_playground {
            state.count_other_keys(session, &self.replication_cache);
            let columns = (frame.log.first, frame.log.last);
            frame.log.rows = replication::log_rows_with_values(
                session,
                playground::KEY,
                columns,
                &state.overwritten,
            );
        }
        self.key_replication.set_if_changed(state);
        self.predicted_events = match ahead_us {
            0 => LookAhead::default(),
            us => labelling.labelled_look_ahead(session, us),
        };
        self.trim_messages_at_speed_change();
        frame.flights.append(&mut self.predicted_events.flights);
        frame
    }

    /// Sets the items that the lesson highlights. Refreshes the cluster diagram if needed, because heartbeats are
    /// labelled only while network messages are highlighted or selected.
    pub fn set_highlights(&mut self, highlights: Shared<Highlights>) {
        let before = std::mem::replace(&mut self.highlights, highlights);
        if before.has_messages() != self.highlights.has_messages() {
            self.refresh(self.look_ahead_us);
        }
    }

    /// Sends client requests and console commands to `member` from now on.
    pub fn pin_endpoint(&mut self, member: NodeId) {
        (self.endpoint, self.is_endpoint_pinned) = (member, true);
    }

    /// Unpins the endpoint and resets it to the first member.
    pub fn reset_endpoint(&mut self) {
        let first = self.frame.member_ids.first().copied();
        (self.endpoint, self.is_endpoint_pinned) = (first.unwrap_or(self.endpoint), false);
    }

    /// During a network partition, moves the endpoint (the member that receives client requests) to the majority side.
    /// An endpoint that the user has chosen is kept, unless that member is no longer in the cluster.
    fn auto_select_endpoint(&mut self) {
        if !self.frame.member_ids.contains(&self.endpoint) {
            // The member was removed, or has not joined yet.
            self.reset_endpoint();
        }
        let members = self.frame.member_ids.len();
        if let Some(largest) = self.frame.partition_groups.first()
            && 2 * largest.len() > members
            && !self.is_endpoint_pinned
            && !largest.contains(&self.endpoint)
        {
            self.endpoint = largest[0];
        }
    }

    /// Copies the cluster diagram's view model to the side panels, and marks those panels as needing a refresh.
    pub fn sync_side_panels(&mut self) {
        self.refresh_counters[RefreshFrequency::WithSidePanels as usize] += 1;
        self.side_panel_frame = self.frame.clone();
    }

    /// Marks the tools with [`RefreshFrequency::Throttled`] as stale, so that they recompute their expensive data.
    pub fn invalidate_detail_panels(&mut self) {
        self.refresh_counters[RefreshFrequency::Throttled as usize] += 1;
    }

    /// Returns whether a simulation event has happened since [`Player::refresh`], or will within `ahead_us`.
    pub fn needs_refresh(&self, ahead_us: u64) -> bool {
        let until = self.session.now().after(ahead_us);
        let next = self.session.world().next_time();
        let is_near = next.is_some_and(|at| at <= until) && self.incident.is_none();
        self.scene().position().step != self.frame.event_count
            || is_near
            || self.is_outage_duration_stale()
            || self.incident.is_none() && self.narration.is_expired_at(self.session.now())
    }

    /// Returns whether the displayed duration of the current write outage is noticeably out of date. The duration grows
    /// even when no simulation event happens.
    fn is_outage_duration_stale(&self) -> bool {
        let WriteAvailability::NoneFor(us) = self.frame.vitals.writes else {
            return false;
        };
        let grown = self.scene().position().time.since(self.frame.time);
        grown >= (us / 10).clamp(10_000, 100_000)
    }

    /// Returns whether the side panels' view model is older than the cluster diagram's.
    pub fn are_panels_stale(&self) -> bool {
        self.side_panel_frame.event_count != self.frame.event_count
            || self.side_panel_frame.vitals.writes != self.frame.vitals.writes
    }

    /// Applies an action at the playhead. If it is rejected, returns `false` and shows the error in `view`.
    pub fn try_action(&mut self, action: Action, view: ViewId) -> bool {
        // The incident route has no action buttons, but keyboard shortcuts still arrive here.
        if self.incident.is_some() {
            return false;
        }
        if !self.permissions.permits_action(&action) {
            self.error = Some((view, tr!("embed.not-allowed").to_owned()));
            return false;
        }
        let branch = self.session.current_branch();
        self.auto_pause_at = None;
        let result = self.session.act(action);
        self.status = None;
        self.report_new_branch(branch);
        let refused = result.err();
        self.error = refused.map(|error| (view, self.scene().names().localize(&error)));
        self.error.is_none()
    }

    /// Shows an action's error in `view`.
    pub fn set_error(&mut self, error: &ActionError, view: ViewId) {
        self.error = Some((view, self.scene().names().localize(error)));
    }

    /// Returns the error message that `view` should display, if any.
    pub fn error_for_view(&self, view: ViewId) -> Option<String> {
        let (at, text) = self.error.as_ref()?;
        (*at == view).then(|| text.clone())
    }

    /// Switches to another timeline branch. On failure, [`Player::status`] holds the reason.
    pub fn switch_branch(&mut self, id: BranchId) {
        match self.session.switch_branch(id) {
            Ok(()) => (self.status, self.error) = (None, None),
            Err(error) => self.status = Some(error.wording()),
        }
    }

    /// Sets [`Player::status`] to announce a new timeline branch, if the current branch is no longer `before`.
    pub fn report_new_branch(&mut self, before: BranchId) {
        let current = self.session.current_branch();
        if current != before {
            let (branch, parent) = (self.branch_name(current), self.branch_name(before));
            let args: [(&str, &dyn Display); 2] = [("branch", &branch), ("parent", &parent)];
            self.status = Some(tr_with(key!("time.branched"), &args));
        }
    }

    /// Returns the name of a timeline branch, or an empty string if it no longer exists.
    pub fn branch_name(&self, id: BranchId) -> String {
        let mut branches = self.session.branches();
        let branch = branches.find(|branch| branch.id == id);
        branch.map(|branch| branch.name).unwrap_or_default()
    }

    /// Selects `target`. Returns `false` for an unknown member or a link from a member to itself.
    pub fn select(&mut self, target: CommandTarget) -> bool {
        match target {
            CommandTarget::Member(member) if !self.frame.member_ids.contains(&member) => {
                return false;
            }
            CommandTarget::Member(member) => self.selected_member = member,
            CommandTarget::Link(from, to) if from == to => {
                self.set_error(&ActionError::NoLinks, ViewId::Selected);
                return false;
            }
            _ => {}
        }
        self.modify_selection(|selection| {
            selection.target = target;
            selection.direction = Direction::Both;
        });
        self.refresh_selection();
        if matches!(self.error, Some((ViewId::Selected | ViewId::Stage, _))) {
            self.error = None;
        }
        true
    }

    /// Applies `change` to the selection, then recomputes the commands that are available and permitted for it.
    pub fn modify_selection(&mut self, change: impl FnOnce(&mut Selection)) {
        let mut selection = (*self.selection).clone();
        change(&mut selection);
        selection.refresh_commands(self.scene());
        let (world, target, way) = (self.session.world(), selection.target, selection.direction);
        selection.commands.retain(|view| {
            let action = commands::build_action(world, target, way, view.command, &[]);
            self.permissions.permits_action(&action)
        });
        self.selection.set_if_changed(selection);
    }

    fn refresh_selection(&mut self) {
        let found = match self.selection.target {
            CommandTarget::Message(id) if self.incident.is_none() => {
                message_view(&self.session, id)
            }
            _ => None,
        };
        Shared::set_option_if_changed(&mut self.selected_message, found);
        self.modify_selection(|_| {});
    }
}

#[cfg(test)]
impl Player {
    /// Creates a player with a three-member cluster and a fixed seed.
    pub fn for_test() -> Player {
        let options = crate::cluster::WorldOptions::with_members(3);
        Player::new(Session::new(options, 7).unwrap())
    }

    /// Plays for `wall_us` of wall-clock time without yielding.
    pub fn advance(&mut self, wall_us: u64) {
        self.advance_time_slice(wall_us, &|| false);
    }
}

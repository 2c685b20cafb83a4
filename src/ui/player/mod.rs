//! The run that all tools look at: the session with its playhead, the playback, the selection, and the latest notices.
//! Uses no browser API.

mod auto_speed;
mod chunk;
mod control;
mod dispatch;
mod effect;
mod fast_forward;
mod frame;
mod highlights;
mod permissions;
mod playback;
mod selection;
mod tool;
mod transport;
mod view_id;

pub use chunk::Chunk;
pub use control::PlayerMessage;
pub(crate) use dispatch::impl_dispatch;
pub use dispatch::{Dispatch, Navigation, dispatcher};
pub use effect::Effect;
pub use fast_forward::FastForwardTarget;
pub use frame::SharedFrame;
pub use highlights::Highlights;
pub use permissions::{Permission, Permissions};
pub use playback::{Playback, Speed, Wait};
pub use selection::{DURATION_SPEC, START_TIME_SPEC, Selection, parse_input};
pub use tool::{Cached, Lifecycle, RefreshPriority, Tool};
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
use crate::view::replication::{self, MessageLabels, Replication, ShownKey};
use crate::view::stage::LookAhead;
use crate::view::{Frame, MessageView, Wording, WriteAvailability, message_view};
use crate::words::{key, language, tr, tr_with};
use std::rc::Rc;

/// The run, and what all tools know of it.
pub struct Player {
    pub session: Session,
    /// The incident of a real cluster, while that is shown. The run waits below it.
    pub incident: Option<Box<dyn IncidentPlayback>>,
    /// Whether and how fast time passes.
    pub playback: Playback,
    /// How many runs the page has shown before this one.
    pub generation: u64,
    /// The member that was selected last, even if something else is selected now.
    pub selected_member: NodeId,
    /// What is selected, and what can be done to it.
    pub selection: Shared<Selection>,
    /// The selected message, as it is now or as it ended.
    pub selected_message: Option<Shared<MessageView>>,
    /// What the text of a lesson refers to.
    pub highlights: Shared<Highlights>,
    /// The open question about the run. Parts highlight what it is about.
    pub why_topic: Option<Topic>,
    /// The views that are on the page. For others, tools look up nothing.
    pub open_views: Vec<ViewId>,
    /// The member that requests and commands go to.
    pub endpoint: NodeId,
    is_endpoint_pinned: bool,
    /// What a person may do.
    pub permissions: Permissions,
    /// The latest error, and the place that it belongs to.
    pub error: Option<(ViewId, String)>,
    /// The result of the last step, undo, branch or file, as a sentence.
    pub status: Option<String>,
    /// What tools have asked of the rest of the page, which will do it next.
    pub effects: Vec<Effect>,
    /// What the stage shows.
    pub frame: SharedFrame,
    /// What the tools beside the stage show: the same, but under a steady load a little older.
    pub panel_frame: SharedFrame,
    /// The shop above the ring, at the same moment as [`Player::frame`].
    pub kubernetes: Option<Shared<KubernetesView>>,
    /// The only key of the playground, whose log cells show just its values. `None` on other pages.
    pub playground_key: Option<&'static str>,
    /// The key that the members show on other pages.
    pub shown_key: ShownKey,
    /// The replication of the key, at the same moment as [`Player::frame`].
    pub replication: Shared<Replication>,
    replication_cache: replication::Cache,
    /// What will happen until [`Player::look_ahead_us`] is over. Its messages are in the frame.
    look_ahead: LookAhead,
    /// The end of a quiet time, if it is a long one. Until then time passes faster.
    idle_until: Option<SimTime>,
    /// Where the playback stops by itself.
    pub stops_at: Option<Position>,
    /// Where the run goes as fast as it can.
    fast_forward: Option<fast_forward::FastForward>,
    /// How far the stage looks ahead, in microseconds.
    pub look_ahead_us: u64,
    /// How often something was looked up of the run, for each [`RefreshPriority`].
    versions: [u64; 3],
}

impl Player {
    /// Plays a session, with its first member selected.
    pub fn new(session: Session) -> Player {
        let mut player = Player {
            playback: Playback::playing(),
            generation: 0,
            selected_member: NodeId(1),
            selection: Shared::new(Selection::new(&session)),
            selected_message: None,
            highlights: Shared::default(),
            why_topic: None,
            open_views: Vec::new(),
            endpoint: NodeId(1),
            is_endpoint_pinned: false,
            permissions: Permissions::default(),
            error: None,
            status: None,
            effects: Vec::new(),
            panel_frame: SharedFrame::default(),
            frame: SharedFrame::default(),
            kubernetes: kubernetes_view(&session).map(Shared::new),
            playground_key: None,
            shown_key: ShownKey::default(),
            replication: Shared::default(),
            replication_cache: replication::Cache::default(),
            look_ahead: LookAhead::default(),
            idle_until: None,
            stops_at: None,
            fast_forward: None,
            look_ahead_us: 0,
            versions: [0; 3],
            incident: None,
            session,
        };
        let frame = player.build_frame(0);
        player.frame.refresh(frame);
        player.panel_frame = player.frame.clone();
        player
    }

    /// A run for a picture: it stands still.
    pub fn paused(session: Session) -> Player {
        let mut player = Player::new(session);
        player.playback.is_playing = false;
        player
    }

    /// What just happened, as plain text.
    pub fn status_line_text(&self) -> String {
        self.panel_frame
            .names
            .plain_text(&self.panel_frame.sentence)
    }

    /// Whether a person may do such things now. What happened to a real cluster can only be watched.
    pub fn permits(&self, permission: Permission) -> bool {
        match self.incident {
            Some(_) => permission == Permission::ControlPlayback,
            None => self.permissions.permits(permission),
        }
    }

    /// Has the page do something that concerns other tools, as soon as the tool that asks is done.
    pub fn emit(&mut self, effect: impl Into<Effect>) {
        self.effects.push(effect.into());
    }

    /// Changes whenever something changes that concerns more than one tool.
    pub fn change_token(&self) -> impl PartialEq + use<> {
        let session = &self.session;
        let branch = (self.generation, session.current_branch(), session.edits());
        let shown = (
            self.selection.clone(),
            self.why_topic,
            self.open_views.clone(),
        );
        let shown = (shown, self.shown_key.clone());
        let incident = self
            .incident
            .as_ref()
            .map(|replay| Rc::as_ptr(replay.drawn()));
        let position = (self.scene().position(), incident);
        (position, branch, self.playback, shown, language())
    }

    /// The version that tools of this priority show. Time that passes makes a new one only when it is due.
    pub fn version(&self, priority: RefreshPriority) -> u64 {
        self.versions[priority as usize]
    }

    /// The log entry that the open question is about.
    pub fn explained_entry(&self) -> Option<Index> {
        match self.why_topic {
            Some(Topic::Entry(index, _)) => Some(index),
            _ => None,
        }
    }

    /// Whether this is the first run of the page, and nobody has done anything in it.
    pub fn is_untouched(&self) -> bool {
        self.generation == 0 && self.session.edits() == 0
    }

    /// The run up to this moment as the fragment of a link.
    ///
    /// # Errors
    /// The run is too long to be played again, or for a link.
    pub fn share_fragment(&self) -> Result<String, String> {
        let saved = self.session.save_branch();
        saved.check().map_err(|error| error.wording())?;
        saved.to_link().map_err(|error| error.wording())
    }

    /// Replaces the session, at the same speed, and returns the old one. [`Player::status`] stays: the caller has set it to
    /// say what has happened.
    pub fn replace_session(&mut self, session: Session, plays: bool) -> Session {
        let mut next = Player::new(session);
        next.playback.set_speed(self.playback.speed);
        if self.playback.is_auto_speed() {
            next.playback.enable_auto_speed();
        }
        next.playback.is_playing = plays;
        next.generation = self.generation + 1;
        next.status = self.status.take();
        next.permissions = self.permissions.clone();
        std::mem::replace(self, next).session
    }

    /// Forgets what belongs to the run that the session was before.
    pub fn reset_for_new_run(&mut self) {
        self.generation += 1;
        (self.shown_key, self.replication_cache) = Default::default();
        self.selection = Shared::new(Selection::new(&self.session));
        (
            self.why_topic,
            self.stops_at,
            self.idle_until,
            self.fast_forward,
        ) = (None, None, None, None);
    }

    /// Updates what is shown: the present moment, and the messages that will be sent within `ahead_us` microseconds.
    pub fn refresh(&mut self, ahead_us: u64) {
        self.look_ahead_us = ahead_us;
        self.fast_forward = self.fast_forward.filter(|_| self.playback.is_playing);
        self.versions[RefreshPriority::Stage as usize] += 1;
        if let Some(incident) = &self.incident {
            let frame = incident.frame();
            self.replication
                .set_if_changed(Replication::from_incident(&frame));
            self.frame.refresh(frame);
            self.kubernetes = None;
            return self.refresh_selection();
        }
        self.speed_up_if_idle();
        let frame = self.build_frame(ahead_us);
        self.frame.refresh(frame);
        match (&mut self.kubernetes, kubernetes_view(&self.session)) {
            (Some(shown), Some(shop)) => shown.set_if_changed(shop),
            (_, shop) => self.kubernetes = shop.map(Shared::new),
        }
        self.auto_select_endpoint();
        self.refresh_selection();
    }

    /// Computes the replication of the shown key, and returns a frame whose messages are labelled with its values.
    fn build_frame(&mut self, ahead_us: u64) -> Frame {
        let session = &self.session;
        self.shown_key.update(session);
        let key = self.playground_key.unwrap_or(self.shown_key.get());
        let is_about_messages = self.highlights.has_messages()
            || matches!(self.selection.target, CommandTarget::Message(_));
        let labelling = MessageLabels::new(key, is_about_messages);
        let mut frame = labelling.frame(session);
        let state = Replication::new(session, key, &mut self.replication_cache);
        if self.playground_key.is_some() {
            let columns = (frame.log.first, frame.log.last);
            frame.log.rows = replication::value_rows(session, key, columns, &state.overwritten);
        }
        self.replication.set_if_changed(state);
        self.look_ahead = match ahead_us {
            0 => LookAhead::default(),
            us => labelling.look_ahead(session, us),
        };
        self.drop_flights_after_speed_change();
        frame.flights.append(&mut self.look_ahead.flights);
        frame
    }

    /// Sets the highlights. Heartbeats get their labels while a lesson refers to the messages.
    pub fn set_highlights(&mut self, highlights: Shared<Highlights>) {
        let before = std::mem::replace(&mut self.highlights, highlights);
        if before.has_messages() != self.highlights.has_messages() {
            self.refresh(self.look_ahead_us);
        }
    }

    /// Sends requests and commands to this member from now on.
    pub fn pin_endpoint(&mut self, member: NodeId) {
        (self.endpoint, self.is_endpoint_pinned) = (member, true);
    }

    /// Forgets the member that a person has chosen for requests.
    pub fn reset_endpoint(&mut self) {
        let first = self.frame.member_ids.first().copied();
        (self.endpoint, self.is_endpoint_pinned) = (first.unwrap_or(self.endpoint), false);
    }

    /// Unless a person has chosen a member, requests go to the side of a cut that has a majority.
    fn auto_select_endpoint(&mut self) {
        if !self.frame.member_ids.contains(&self.endpoint) {
            // The member was removed, or has not joined yet.
            self.is_endpoint_pinned = false;
            self.endpoint = self
                .frame
                .member_ids
                .first()
                .copied()
                .unwrap_or(self.endpoint);
        }
        let groups = &self.frame.groups;
        let largest = groups
            .first()
            .filter(|group| 2 * group.len() > self.frame.member_ids.len());
        if let Some(side) =
            largest.filter(|side| !self.is_endpoint_pinned && !side.contains(&self.endpoint))
        {
            self.endpoint = side[0];
        }
    }

    /// Updates the tools beside the stage to what the stage shows.
    pub fn refresh_panels(&mut self) {
        self.versions[RefreshPriority::Panels as usize] += 1;
        self.panel_frame = self.frame.clone();
    }

    /// Has what takes long looked up for the present moment.
    pub fn refresh_details(&mut self) {
        self.versions[RefreshPriority::Details as usize] += 1;
    }

    /// Whether something has happened since [`Player::refresh`], or will happen within `ahead_us` microseconds.
    pub fn needs_refresh(&self, ahead_us: u64) -> bool {
        let until = self.session.now().after(ahead_us);
        let next = self.session.world().next_time();
        let is_near = next.is_some_and(|at| at <= until) && self.incident.is_none();
        self.scene().position().step != self.frame.step || is_near || self.has_outage_grown()
    }

    /// Whether nobody can write, for noticeably longer than the frame says. Time passes although nothing happens.
    fn has_outage_grown(&self) -> bool {
        let WriteAvailability::NoneFor(us) = self.frame.vitals.writes else {
            return false;
        };
        let grown = self.scene().position().time.since(self.frame.time);
        grown >= (us / 10).clamp(10_000, 100_000)
    }

    /// Whether the tools beside the stage are older than the stage.
    pub fn are_panels_stale(&self) -> bool {
        self.panel_frame.step != self.frame.step
            || self.panel_frame.vitals.writes != self.frame.vitals.writes
    }

    /// Carries out an action now. If it is impossible, returns `false` and says why at `place`.
    pub fn try_action(&mut self, action: Action, view: ViewId) -> bool {
        // Its page has no button for actions, but keys are there.
        if self.incident.is_some() {
            return false;
        }
        if !self.permissions.permits_action(&action) {
            self.error = Some((view, tr!("embed.not-allowed").to_owned()));
            return false;
        }
        let branch = self.session.current_branch();
        self.stops_at = None;
        let result = self.session.act(action);
        self.status = None;
        self.report_new_branch(branch);
        let refused = result.err();
        self.error = refused.map(|error| (view, self.scene().names().localize(&error)));
        self.error.is_none()
    }

    /// Says at `place` why an action is impossible.
    pub fn set_error(&mut self, error: &ActionError, view: ViewId) {
        self.error = Some((view, self.scene().names().localize(error)));
    }

    /// The notice that belongs to a place.
    pub fn error_for(&self, view: ViewId) -> Option<String> {
        let (at, text) = self.error.as_ref()?;
        (*at == view).then(|| text.clone())
    }

    /// Makes another branch the current one. [`Player::status`] has the reason if that fails.
    pub fn switch_branch(&mut self, id: BranchId) {
        match self.session.switch_branch(id) {
            Ok(()) => (self.status, self.error) = (None, None),
            Err(error) => self.status = Some(error.wording()),
        }
    }

    /// Sets [`Player::status`] if the current branch is no longer `before`.
    pub fn report_new_branch(&mut self, before: BranchId) {
        let current = self.session.current_branch();
        if current != before {
            let (branch, parent) = (self.branch_name(current), self.branch_name(before));
            let names: [(&str, &dyn std::fmt::Display); 2] =
                [("branch", &branch), ("parent", &parent)];
            self.status = Some(tr_with(key!("time.branched"), &names));
        }
    }

    /// The name of a branch; empty if the branch is gone.
    pub fn branch_name(&self, id: BranchId) -> String {
        let mut branches = self.session.branches();
        let branch = branches.find(|branch| branch.id == id);
        branch.map(|branch| branch.name).unwrap_or_default()
    }

    /// Selects something. `false` if there is no such thing.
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
        self.update_selection(|selection| {
            selection.target = target;
            selection.direction = Direction::Both;
        });
        self.refresh_selection();
        if matches!(self.error, Some((ViewId::Selected | ViewId::Stage, _))) {
            self.error = None;
        }
        true
    }

    /// Changes the values that are typed for the selected thing, or the selected direction of a link.
    pub fn update_selection(&mut self, change: impl FnOnce(&mut Selection)) {
        let mut selection = (*self.selection).clone();
        change(&mut selection);
        selection.refresh(self.scene());
        let (world, target, way) = (self.session.world(), selection.target, selection.direction);
        selection.commands.retain(|view| {
            let action = commands::action(world, target, way, view.command, &[]);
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
        Shared::set_option(&mut self.selected_message, found);
        self.update_selection(|_| {});
    }
}

#[cfg(test)]
impl Player {
    /// A run for tests that need none in particular.
    pub fn for_test() -> Player {
        let options = crate::cluster::WorldOptions::with_members(3);
        Player::new(Session::new(options, 7).unwrap())
    }

    /// Advances the run by this much wall-clock time, however long that takes.
    pub fn advance(&mut self, wall_us: u64) {
        self.advance_time_slice(wall_us, &|| false);
    }
}

//! The run that all tools look at: the session with its playhead, the playback, the selection, and the latest notices.
//! Uses no browser API.

mod allowed;
mod ask;
mod auto_speed;
mod chunk;
mod control;
mod effect;
mod frame;
mod highlights;
mod playback;
mod player;
mod rush;
mod selection;
mod tool;
mod view_id;

pub use allowed::{Allowed, Permission};
pub(crate) use ask::requests;
pub use ask::{Navigation, Request, ask};
pub use chunk::Chunk;
pub use control::Control;
pub use effect::Effect;
pub use frame::SharedFrame;
pub use highlights::Highlights;
pub use playback::{Playback, Speed, Wait};
pub use rush::Goal;
pub use selection::{AT, LASTS, Selection, read};
pub use tool::{Priority, Tool, Tracked, Upkeep};
pub use view_id::{Area, ViewId, ViewRow};

use super::pace::Shared;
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
pub struct Run {
    pub session: Session,
    /// The incident of a real cluster, while that is shown. The run waits below it.
    pub incident: Option<Box<dyn IncidentPlayback>>,
    /// Whether and how fast time passes.
    pub playback: Playback,
    /// How many runs the page has shown before this one.
    pub number: u64,
    /// The member that was selected last, even if something else is selected now.
    pub member: NodeId,
    /// What is selected, and what can be done to it.
    pub selection: Shared<Selection>,
    /// The selected message, as it is now or as it ended.
    pub message: Option<Shared<MessageView>>,
    /// What the text of a lesson refers to.
    pub highlights: Shared<Highlights>,
    /// The open question about the run. Parts highlight what it is about.
    pub question: Option<Topic>,
    /// The views that are on the page. For others, tools look up nothing.
    pub views: Vec<ViewId>,
    /// The member that requests and commands go to.
    pub through: NodeId,
    through_chosen: bool,
    /// What a person may do.
    pub allowed: Allowed,
    /// The latest error, and the place that it belongs to.
    pub notice: Option<(ViewId, String)>,
    /// The result of the last step, undo, branch or file, as a sentence.
    pub status: Option<String>,
    /// What tools have asked of the rest of the page, which will do it next.
    pub effects: Vec<Effect>,
    /// What the stage shows.
    pub frame: SharedFrame,
    /// What the tools beside the stage show: the same, but under a steady load a little older.
    pub side_frame: SharedFrame,
    /// The shop above the ring, at the same moment as [`Run::frame`].
    pub shop: Option<Shared<KubernetesView>>,
    /// The only key of the playground, whose log cells show just its values. `None` on other pages.
    pub key: Option<&'static str>,
    /// The key that the members show on other pages.
    pub shown_key: ShownKey,
    /// The replication of the key, at the same moment as [`Run::frame`].
    pub replication: Shared<Replication>,
    cache: replication::Cache,
    /// What will happen until [`Run::ahead_us`] is over. Its messages are in the frame.
    ahead: LookAhead,
    /// The end of a quiet time, if it is a long one. Until then time passes faster.
    wakes: Option<SimTime>,
    /// Where the playback stops by itself.
    pub stops_at: Option<Position>,
    /// Where the run goes as fast as it can.
    rush: Option<rush::Rush>,
    /// How far the stage looks ahead, in microseconds.
    pub ahead_us: u64,
    /// How often something was looked up of the run, for each [`Priority`].
    versions: [u64; 3],
}

impl Run {
    /// Plays a session, with its first member selected.
    pub fn new(session: Session) -> Run {
        let mut run = Run {
            playback: Playback::playing(),
            number: 0,
            member: NodeId(1),
            selection: Shared::new(Selection::new(&session)),
            message: None,
            highlights: Shared::default(),
            question: None,
            views: Vec::new(),
            through: NodeId(1),
            through_chosen: false,
            allowed: Allowed::default(),
            notice: None,
            status: None,
            effects: Vec::new(),
            side_frame: SharedFrame::default(),
            frame: SharedFrame::default(),
            shop: kubernetes_view(&session).map(Shared::new),
            key: None,
            shown_key: ShownKey::default(),
            replication: Shared::default(),
            cache: replication::Cache::default(),
            ahead: LookAhead::default(),
            wakes: None,
            stops_at: None,
            rush: None,
            ahead_us: 0,
            versions: [0; 3],
            incident: None,
            session,
        };
        let frame = run.compose(0);
        run.frame.refresh(frame);
        run.side_frame = run.frame.clone();
        run
    }

    /// A run for a picture: it stands still.
    pub fn still(session: Session) -> Run {
        let mut run = Run::new(session);
        run.playback.playing = false;
        run
    }

    /// What just happened, as plain text.
    pub fn sentence(&self) -> String {
        self.side_frame.names.plain_text(&self.side_frame.sentence)
    }

    /// Whether a person may do such things now. What happened to a real cluster can only be watched.
    pub fn permits(&self, permission: Permission) -> bool {
        match self.incident {
            Some(_) => permission == Permission::Time,
            None => self.allowed.permits(permission),
        }
    }

    /// Has the page do something that concerns other tools, as soon as the tool that asks is done.
    pub fn ask(&mut self, effect: impl Into<Effect>) {
        self.effects.push(effect.into());
    }

    /// Changes whenever something changes that concerns more than one tool.
    pub fn fingerprint(&self) -> impl PartialEq + use<> {
        let session = &self.session;
        let branch = (self.number, session.current_branch(), session.edits());
        let shown = (self.selection.clone(), self.question, self.views.clone());
        let shown = (shown, self.shown_key.clone());
        let incident = self.incident.as_ref().map(|it| Rc::as_ptr(it.drawn()));
        let position = (self.scene().position(), incident);
        (position, branch, self.playback, shown, language())
    }

    /// The version that tools of this priority show. Time that passes makes a new one only when it is due.
    pub fn version(&self, priority: Priority) -> u64 {
        self.versions[priority as usize]
    }

    /// The log entry that the open question is about.
    pub fn asked_entry(&self) -> Option<Index> {
        match self.question {
            Some(Topic::Entry(index, _)) => Some(index),
            _ => None,
        }
    }

    /// Whether this is the first run of the page, and nobody has done anything in it.
    pub fn is_untouched(&self) -> bool {
        self.number == 0 && self.session.edits() == 0
    }

    /// The run up to this moment as the fragment of a link.
    ///
    /// # Errors
    /// The run is too long to be played again, or for a link.
    pub fn link(&self) -> Result<String, String> {
        let saved = self.session.save_branch();
        saved.check().map_err(|error| error.wording())?;
        saved.to_link().map_err(|error| error.wording())
    }

    /// Replaces the session, at the same speed, and returns the old one. [`Run::status`] stays: the caller has set it to
    /// say what has happened.
    pub fn adopt(&mut self, session: Session, plays: bool) -> Session {
        let mut next = Run::new(session);
        next.playback.set_speed(self.playback.speed);
        if self.playback.is_automatic() {
            next.playback.set_automatic();
        }
        next.playback.playing = plays;
        next.number = self.number + 1;
        next.status = self.status.take();
        next.allowed = self.allowed.clone();
        std::mem::replace(self, next).session
    }

    /// Forgets what belongs to the run that the session was before.
    pub fn renew(&mut self) {
        self.number += 1;
        (self.shown_key, self.cache) = Default::default();
        self.selection = Shared::new(Selection::new(&self.session));
        (self.question, self.stops_at, self.wakes, self.rush) = (None, None, None, None);
    }

    /// Updates what is shown: the present moment, and the messages that will be sent within `ahead_us` microseconds.
    pub fn refresh(&mut self, ahead_us: u64) {
        self.ahead_us = ahead_us;
        self.rush = self.rush.filter(|_| self.playback.playing);
        self.versions[Priority::Stage as usize] += 1;
        if let Some(incident) = &self.incident {
            let frame = incident.frame();
            self.replication.refresh(Replication::from_incident(&frame));
            self.frame.refresh(frame);
            self.shop = None;
            return self.refresh_selection();
        }
        self.hurry();
        let frame = self.compose(ahead_us);
        self.frame.refresh(frame);
        match (&mut self.shop, kubernetes_view(&self.session)) {
            (Some(shown), Some(shop)) => shown.refresh(shop),
            (_, shop) => self.shop = shop.map(Shared::new),
        }
        self.talk_to_majority();
        self.refresh_selection();
    }

    /// Computes the replication of the shown key, and returns a frame whose messages are labelled with its values.
    fn compose(&mut self, ahead_us: u64) -> Frame {
        let session = &self.session;
        self.shown_key.update(session);
        let key = self.key.unwrap_or(self.shown_key.get());
        let is_about_messages = self.highlights.has_messages()
            || matches!(self.selection.target, CommandTarget::Message(_));
        let labelling = MessageLabels::new(key, is_about_messages);
        let mut frame = labelling.frame(session);
        let state = Replication::new(session, key, &mut self.cache);
        if self.key.is_some() {
            let columns = (frame.log.first, frame.log.last);
            frame.log.rows = replication::value_rows(session, key, columns, &state.overwritten);
        }
        self.replication.refresh(state);
        self.ahead = match ahead_us {
            0 => LookAhead::default(),
            us => labelling.look_ahead(session, us),
        };
        self.drop_flights_after_speed_change();
        frame.flights.append(&mut self.ahead.flights);
        frame
    }

    /// Sets the highlights. Heartbeats get their labels while a lesson refers to the messages.
    pub fn highlight(&mut self, highlights: Shared<Highlights>) {
        let before = std::mem::replace(&mut self.highlights, highlights);
        if before.has_messages() != self.highlights.has_messages() {
            self.refresh(self.ahead_us);
        }
    }

    /// Sends requests and commands to this member from now on.
    pub fn talk_to(&mut self, member: NodeId) {
        (self.through, self.through_chosen) = (member, true);
    }

    /// Forgets the member that a person has chosen for requests.
    pub fn talk_to_anybody(&mut self) {
        let first = self.frame.ids.first().copied();
        (self.through, self.through_chosen) = (first.unwrap_or(self.through), false);
    }

    /// Unless a person has chosen a member, requests go to the side of a cut that has a majority.
    fn talk_to_majority(&mut self) {
        if !self.frame.ids.contains(&self.through) {
            // The member was removed, or has not joined yet.
            self.through_chosen = false;
            self.through = self.frame.ids.first().copied().unwrap_or(self.through);
        }
        let groups = &self.frame.groups;
        let largest = groups
            .first()
            .filter(|group| 2 * group.len() > self.frame.ids.len());
        if let Some(side) =
            largest.filter(|side| !self.through_chosen && !side.contains(&self.through))
        {
            self.through = side[0];
        }
    }

    /// Updates the tools beside the stage to what the stage shows.
    pub fn refresh_side(&mut self) {
        self.versions[Priority::Side as usize] += 1;
        self.side_frame = self.frame.clone();
    }

    /// Has what takes long looked up for the present moment.
    pub fn refresh_details(&mut self) {
        self.versions[Priority::Details as usize] += 1;
    }

    /// Whether something has happened since [`Run::refresh`], or will happen within `ahead_us` microseconds.
    pub fn is_behind(&self, ahead_us: u64) -> bool {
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
    pub fn is_side_behind(&self) -> bool {
        self.side_frame.step != self.frame.step
            || self.side_frame.vitals.writes != self.frame.vitals.writes
    }

    /// Carries out an action now. If it is impossible, returns `false` and says why at `place`.
    pub fn try_action(&mut self, action: Action, view: ViewId) -> bool {
        // Its page has no button for actions, but keys are there.
        if self.incident.is_some() {
            return false;
        }
        if !self.allowed.permits_action(&action) {
            self.notice = Some((view, tr!("embed.not-allowed").to_owned()));
            return false;
        }
        let branch = self.session.current_branch();
        self.stops_at = None;
        let result = self.session.act(action);
        self.status = None;
        self.report_branch(branch);
        let refused = result.err();
        self.notice = refused.map(|error| (view, self.scene().names().localize(&error)));
        self.notice.is_none()
    }

    /// Says at `place` why an action is impossible.
    pub fn refuse(&mut self, error: &ActionError, view: ViewId) {
        self.notice = Some((view, self.scene().names().localize(error)));
    }

    /// The notice that belongs to a place.
    pub fn notice_at(&self, view: ViewId) -> Option<String> {
        let (at, text) = self.notice.as_ref()?;
        (*at == view).then(|| text.clone())
    }

    /// Makes another branch the current one. [`Run::status`] has the reason if that fails.
    pub fn switch_branch(&mut self, id: BranchId) {
        match self.session.switch_branch(id) {
            Ok(()) => (self.status, self.notice) = (None, None),
            Err(error) => self.status = Some(error.wording()),
        }
    }

    /// Sets [`Run::status`] if the current branch is no longer `before`.
    pub fn report_branch(&mut self, before: BranchId) {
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
            CommandTarget::Member(member) if !self.frame.ids.contains(&member) => return false,
            CommandTarget::Member(member) => self.member = member,
            CommandTarget::Link(from, to) if from == to => {
                self.refuse(&ActionError::NoLinks, ViewId::Selected);
                return false;
            }
            _ => {}
        }
        self.change_selection(|selection| {
            selection.target = target;
            selection.way = Direction::Both;
        });
        self.refresh_selection();
        if matches!(self.notice, Some((ViewId::Selected | ViewId::Stage, _))) {
            self.notice = None;
        }
        true
    }

    /// Changes the values that are typed for the selected thing, or the selected direction of a link.
    pub fn change_selection(&mut self, change: impl FnOnce(&mut Selection)) {
        let mut selection = (*self.selection).clone();
        change(&mut selection);
        selection.refresh(self.scene());
        let (world, target, way) = (self.session.world(), selection.target, selection.way);
        selection.commands.retain(|view| {
            let action = commands::action(world, target, way, view.command, &[]);
            self.allowed.permits_action(&action)
        });
        self.selection.refresh(selection);
    }

    fn refresh_selection(&mut self) {
        let found = match self.selection.target {
            CommandTarget::Message(id) if self.incident.is_none() => {
                message_view(&self.session, id)
            }
            _ => None,
        };
        Shared::refresh_option(&mut self.message, found);
        self.change_selection(|_| {});
    }
}

#[cfg(test)]
impl Run {
    /// A run for tests that need none in particular.
    pub fn any() -> Run {
        let options = crate::cluster::WorldOptions::with_members(3);
        Run::new(Session::new(options, 7).unwrap())
    }

    /// Advances the run by this much wall-clock time, however long that takes.
    pub fn pass(&mut self, wall_us: u64) {
        self.pass_until(wall_us, &|| false);
    }
}

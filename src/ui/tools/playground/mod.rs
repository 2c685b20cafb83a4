//! The playground's controls and panels: the clients, the fault buttons, the rewind slider, the status line, the list of
//! writes and the tour. [`crate::view::playground`] decides what they show.

mod clients;
mod controls;
mod status;
mod tour;
mod writes;

pub use clients::client_cards;
pub use controls::{actions, size, transport};
pub use status::status_line;
pub use tour::{restart_tour, tour};
pub use writes::writes;

use crate::cluster::{Action, ClientId};
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::timeline::{BranchId, Session};
use crate::ui::pace::Shared;
use crate::ui::run::{Chunk, Effect, Priority, Run, Speed, Tool, ViewId, Wait};
use crate::view::playground::{
    self, CLIENTS, CLUSTER_SIZES, ClientCard, ClientSettings, CrashButton, KEY, Prompt,
    RewindTrack, TOUR_MEMBERS, Tour, TourButton, WriteTracker, WriteView,
};
use crate::words::tr;
use status::StatusLine;

/// The time for which an error stays in the status line of a playing run, in microseconds.
const ERROR_SHOWN_US: u64 = 5_000_000;

#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub enum Message {
    Write(ClientId),
    /// The text in a client's field has changed.
    Type(ClientId, String),
    /// Connects a client to another member.
    Connect(ClientId, NodeId),
    /// Crashes the leader, or restarts the member that the button names.
    CrashOrRestart,
    PartitionOrHeal,
    /// Starts a new cluster of the same size.
    Reset,
    /// Starts a new cluster with one more member (`true`), or one fewer.
    Resize(bool),
    /// Starts a new cluster with the tour at its first step.
    RestartTour,
    PlayOrPause,
    /// Moves the playhead, and pauses unless it is at the end.
    Seek(SimTime),
    /// Moves the playhead, and plays.
    Replay(SimTime),
    /// Sets a fixed speed, or automatic speed.
    SetSpeed(Option<Speed>),
}

#[non_exhaustive]
pub struct State {
    clients: ClientSettings,
    /// The tour, while it is shown.
    tour: Option<Tour>,
    /// Whether the tour has been finished, in this visit or an earlier one.
    pub has_finished_tour: bool,
    /// The cached outcomes, with the run and the branch that they belong to.
    outcomes: (Option<(u64, BranchId)>, WriteTracker),
    /// The run's number and edit count at the last call of [`State::resume_after_action`].
    edits: (u64, u64),
    /// The wall-clock time for which the present error has been shown, in microseconds.
    error_age_us: u64,
    status: StatusLine,
    pub cards: Vec<ClientCard>,
    writes: Shared<Vec<WriteView>>,
    prompt: Option<Prompt>,
    crash_button: CrashButton,
    rewind: RewindTrack,
    /// The run that the URL has opened, which *Reset* returns to.
    origin: Option<Box<Session>>,
}

impl Default for State {
    fn default() -> State {
        State {
            clients: ClientSettings::new(TOUR_MEMBERS),
            tour: None,
            has_finished_tour: false,
            outcomes: Default::default(),
            edits: (0, 0),
            error_age_us: 0,
            status: StatusLine::default(),
            cards: Vec::new(),
            writes: Shared::default(),
            prompt: None,
            crash_button: CrashButton::NoLeader,
            rewind: RewindTrack::default(),
            origin: None,
        }
    }
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Playground;
    const PRIORITY: Priority = Priority::Stage;

    fn update(&mut self, message: Message, run: &mut Run) {
        (run.notice, self.error_age_us) = (None, 0);
        if let Err(error) = self.handle(message, run) {
            run.notice = Some((ViewId::Stage, error));
        }
    }

    fn refresh(&mut self, run: &Run) {
        if run.key.is_none() {
            return;
        }
        let (replication, session) = (&run.replication, &run.session);
        let branch = Some((run.number, session.current_branch()));
        if self.outcomes.0 != branch {
            self.outcomes = (branch, WriteTracker::default());
        }
        self.writes.refresh(self.outcomes.1.recent_writes(session));
        if !session.is_live() {
            self.clients.sync_endpoints(&self.writes);
        }
        self.clients.fail_over(session.world());
        let (clients, writes) = (&self.clients, &self.writes[..]);
        self.cards = CLIENTS.map(|client| clients.card(client, writes)).to_vec();
        let status = playground::status_line(session, replication, writes, clients);
        self.status.offer(status, !run.playback.playing);
        self.prompt = self.tour.as_mut().map(|tour| {
            tour.update_progress(session, replication, writes);
            tour.prompt(session, replication, writes, clients)
        });
        self.has_finished_tour |= self.tour.as_ref().is_some_and(Tour::is_finished);
        self.crash_button = playground::crash_button(session);
        self.rewind = RewindTrack::new(session);
    }

    fn forget_words(&mut self) {
        self.status = StatusLine::default();
    }
}

impl State {
    /// Takes over a recorded run and plays it. Returns `false` if the playground cannot show it.
    pub(crate) fn take_over(&mut self, run: &mut Run) -> bool {
        let can_continue = playground::supports_session(&run.session);
        if can_continue {
            self.origin = Some(Box::new(run.session.clone()));
            run.playback.playing = true;
            self.start(run, false);
        }
        can_continue
    }

    /// Begins with the present run.
    pub fn start(&mut self, run: &mut Run, with_tour: bool) {
        run.key = Some(KEY);
        self.clients = ClientSettings::from_session(&run.session);
        self.tour = with_tour.then(Tour::default);
        self.status = StatusLine::of_new_cluster();
        self.edits = (run.number, run.session.edits());
    }

    /// Counts wall-clock time while the run plays. Returns whether the status line has to change.
    pub fn pass(&mut self, wall_us: u64, run: &mut Run) -> bool {
        self.error_age_us = run
            .notice
            .as_ref()
            .map_or(0, |_| self.error_age_us + wall_us);
        let has_expired = self.error_age_us >= ERROR_SHOWN_US && run.notice.take().is_some();
        self.status.pass(wall_us) || has_expired
    }

    /// Resumes playback after an action, so that its result is seen, unless the tour waits for a write first. Returns
    /// whether there was an action since the last call.
    pub fn resume_after_action(&mut self, run: &mut Run) -> bool {
        let edits = (run.number, run.session.edits());
        let has_acted = std::mem::replace(&mut self.edits, edits) != edits;
        if has_acted {
            let waits = { self.tour.as_ref() }.is_some_and(|it| it.awaits_write(&run.session));
            run.playback.playing = true;
            run.playback.wait = if waits { Wait::Acts } else { Wait::Not };
        }
        has_acted
    }

    /// Returns the button that the status line or the tour points to.
    fn highlight(&self) -> Option<TourButton> {
        let retry = self.status.retry().map(TourButton::Write);
        retry.or(self.prompt.as_ref().and_then(|prompt| prompt.highlight))
    }

    fn handle(&mut self, message: Message, run: &mut Run) -> Result<(), String> {
        let (world, members) = (run.session.world(), run.session.options().members);
        let action = match message {
            Message::Write(client) => {
                let card = self.clients.card(client, &self.writes);
                self.clients.write_action(&card, world)?
            }
            Message::CrashOrRestart => match playground::crash_button(&run.session) {
                CrashButton::Crash(member) => Action::Crash { member },
                CrashButton::Restart(member) => Action::Restart { member },
                _ => return Err(tr!("playground.no-leader").to_owned()),
            },
            Message::PartitionOrHeal if playground::is_partitioned(world) => Action::Heal,
            Message::PartitionOrHeal => playground::partition_action(world, &mut self.clients)
                .ok_or(tr!("playground.no-network"))?,
            other => return self.adjust(other, members, run),
        };
        run.try_action(action, ViewId::Stage);
        Ok(())
    }

    /// Handles the messages that are no action of the run.
    fn adjust(&mut self, message: Message, members: usize, run: &mut Run) -> Result<(), String> {
        match message {
            Message::Type(client, text) => self.clients.set_value(client, text),
            Message::Connect(client, member) => self.clients.connect(client, member),
            Message::Reset => {
                let with_tour = self.tour.as_ref().is_some_and(|it| !it.is_finished());
                self.restart(members, with_tour, run);
            }
            Message::Resize(grows) => {
                let members = if grows { members + 1 } else { members - 1 };
                if !CLUSTER_SIZES.contains(&members) {
                    return Err(tr!("playground.size-limit").to_owned());
                }
                self.restart(members, false, run);
            }
            Message::RestartTour => {
                self.restart(TOUR_MEMBERS, true, run);
                run.ask(Effect::Focus("[data-press=write-a]"));
            }
            Message::PlayOrPause => run.toggle(),
            Message::Seek(time) | Message::Replay(time) => {
                run.go_to(time);
                run.playback.wait = Wait::Not;
                run.playback.playing = message == Message::Replay(time) || run.session.is_live();
                self.status = StatusLine::default();
            }
            Message::SetSpeed(Some(speed)) => run.playback.set_speed(speed),
            Message::SetSpeed(None) => run.playback.set_automatic(),
            Message::Write(_) | Message::CrashOrRestart | Message::PartitionOrHeal => {}
        }
        Ok(())
    }

    fn restart(&mut self, members: usize, with_tour: bool, run: &mut Run) {
        let origin = self
            .origin
            .as_deref()
            .filter(|it| it.options().members == members);
        let session = origin
            .cloned()
            .unwrap_or_else(|| playground::new_cluster(members));
        run.adopt(session, true);
        self.start(run, with_tour);
        run.ask(Effect::Restarted);
    }
}

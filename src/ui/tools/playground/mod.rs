//! The playground's controls and panels: client cards, fault buttons, rewind slider, status line, write list and guided
//! tour. Their view models are in [`crate::view::playground`].

mod clients;
mod controls;
mod status;
mod tour;
mod write_list;

pub use clients::view_client_cards;
pub use controls::{view_cluster_size, view_fault_and_play_buttons, view_rewind_bar};
pub use status::view_status_line;
pub use tour::{view_restart_tour_button, view_tour};
pub use write_list::view_writes;

use crate::cluster::{Action, ClientId, EtcdVersion};
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::timeline::{BranchId, Session};
use crate::ui::player::{
    Chunk, Effect, PlaybackHold, Player, RefreshFrequency, Speed, Tool, ViewId,
};
use crate::ui::scheduler::Shared;
use crate::view::playground::{
    self, CLIENT_IDS, CLUSTER_SIZES, ClientCard, ClientSettings, CrashButton, KEY, Prompt,
    RewindTrack, TOUR_CLUSTER_SIZE, Tour, TourHighlight, WriteTracker, WriteView,
};
use crate::words::tr;

/// The time that an error stays in the status line during playback, in wall-clock microseconds.
const ERROR_DISPLAY_US: u64 = 5_000_000;

#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub enum Message {
    Write(ClientId),
    /// Sets the text in a client's value input.
    SetValue(ClientId, String),
    /// Connects a client to another member.
    SetEndpoint(ClientId, NodeId),
    /// Crashes the leader or restarts a crashed member, whichever the playground's crash button currently offers.
    CrashOrRestart,
    PartitionOrHeal,
    /// Starts a new cluster of the same size.
    Reset,
    /// Starts a new cluster with one more member (`true`), or one fewer.
    GrowOrShrinkCluster(bool),
    /// Starts a new cluster and restarts the guided tour from its first step.
    RestartTour,
    PlayOrPause,
    /// Moves the playhead. Pauses playback, unless the playhead is then at the end of the run.
    Seek(SimTime),
    /// Moves the playhead and starts playback.
    PlayFrom(SimTime),
    /// Sets a fixed playback speed, or automatic speed for `None`.
    SetSpeed(Option<Speed>),
}

#[non_exhaustive]
pub struct State {
    client_settings: ClientSettings,
    /// The guided tour, or `None` if it isn't shown.
    tour: Option<Tour>,
    /// Whether the user has finished the guided tour, in this visit or an earlier one.
    pub has_finished_tour: bool,
    /// A cache of the outcomes of client writes, as `(key, cache)`. The key is `Player::run_generation` and the branch.
    write_outcome_cache: (Option<(u64, BranchId)>, WriteTracker),
    /// The values of `Player::run_generation` and `Session::edits` when [`State::resume_after_action`] last ran. A
    /// change in either counter means that the user has acted.
    last_generation_and_edits: (u64, u64),
    /// The time that the current error has been shown, in wall-clock microseconds.
    error_age_us: u64,
    /// The client that the status line tells to write again.
    retry_client: Option<ClientId>,
    pub client_cards: Vec<ClientCard>,
    writes: Shared<Vec<WriteView>>,
    tour_prompt: Option<Prompt>,
    crash_button: CrashButton,
    rewind_track: RewindTrack,
    /// The recorded session loaded from the URL, if any. *Reset* returns to it.
    initial_session: Option<Box<Session>>,
}

impl Default for State {
    fn default() -> State {
        State {
            client_settings: ClientSettings::new(TOUR_CLUSTER_SIZE),
            tour: None,
            has_finished_tour: false,
            write_outcome_cache: Default::default(),
            last_generation_and_edits: (0, 0),
            error_age_us: 0,
            retry_client: None,
            client_cards: Vec::new(),
            writes: Shared::default(),
            tour_prompt: None,
            crash_button: CrashButton::NoLeader,
            rewind_track: RewindTrack::default(),
            initial_session: None,
        }
    }
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Playground;
    const REFRESH_FREQUENCY: RefreshFrequency = RefreshFrequency::EveryFrame;

    fn update(&mut self, message: Message, player: &mut Player) {
        (player.error, self.error_age_us) = (None, 0);
        if let Err(error) = self.handle(message, player) {
            player.error = Some((ViewId::Stage, error));
        }
    }

    fn refresh(&mut self, player: &Player) {
        if player.playground_etcd_key.is_none() {
            return;
        }
        let (replication, session) = (&player.key_replication, &player.session);
        let branch = Some((player.run_generation, session.current_branch()));
        if self.write_outcome_cache.0 != branch {
            self.write_outcome_cache = (branch, WriteTracker::default());
        }
        let recent = self.write_outcome_cache.1.recent_writes(session);
        self.writes.set_if_changed(recent);
        if !session.is_live() {
            self.client_settings.follow_pending_writes(&self.writes);
        }
        self.client_settings.fail_over(session.world());
        let (clients, writes) = (&self.client_settings, &self.writes[..]);
        self.client_cards = CLIENT_IDS
            .map(|client| clients.card(client, writes))
            .to_vec();
        self.retry_client = player.narration.retry_client;
        self.tour_prompt = self.tour.as_mut().map(|tour| {
            tour.update_progress(session, replication, writes);
            tour.prompt(session, replication, writes, clients)
        });
        self.has_finished_tour |= self.tour.as_ref().is_some_and(Tour::is_finished);
        self.crash_button = playground::crash_button(session);
        self.rewind_track = RewindTrack::new(session);
    }
}

impl State {
    /// Starts the playground with the simulation run in `player`, instead of a new cluster. Returns `false` and does
    /// nothing if the run uses features that the playground has no controls for.
    pub(crate) fn try_adopt_session(&mut self, player: &mut Player) -> bool {
        let can_continue = playground::supports_session(&player.session);
        if can_continue {
            self.initial_session = Some(Box::new(player.session.clone()));
            player.playback.is_playing = true;
            self.init_for_session(player, false);
        }
        can_continue
    }

    /// Initializes the playground for the player's current session.
    pub fn init_for_session(&mut self, player: &mut Player, with_tour: bool) {
        player.playground_etcd_key = Some(KEY);
        self.client_settings = ClientSettings::from_session(&player.session);
        self.tour = with_tour.then(Tour::default);
        self.last_generation_and_edits = (player.run_generation, player.session.edits());
    }

    /// Ages the error in the status line by `wall_us` of playback. Returns whether that has removed it.
    pub fn advance_timers(&mut self, wall_us: u64, player: &mut Player) -> bool {
        let age_us = self.error_age_us + wall_us;
        self.error_age_us = if player.error.is_some() { age_us } else { 0 };
        self.error_age_us >= ERROR_DISPLAY_US && player.error.take().is_some()
    }

    /// Resumes playback if the user has acted since the last call, and returns whether they have. The simulation stays
    /// frozen, however, while the guided tour is waiting for the user to send a write.
    pub fn resume_after_action(&mut self, player: &mut Player) -> bool {
        let edits = (player.run_generation, player.session.edits());
        let has_acted = std::mem::replace(&mut self.last_generation_and_edits, edits) != edits;
        if has_acted {
            let tour = self.tour.as_ref();
            let waits = tour.is_some_and(|tour| tour.awaits_write(&player.session));
            player.playback.is_playing = true;
            player.playback.hold = if waits {
                PlaybackHold::ForUser
            } else {
                PlaybackHold::None
            };
        }
        has_acted
    }

    /// Returns the button that the status line or the guided tour suggests pressing next.
    fn suggested_button(&self) -> Option<TourHighlight> {
        let retry = self.retry_client.map(TourHighlight::Write);
        retry.or(self.tour_prompt.as_ref().and_then(|p| p.highlight))
    }

    fn handle(&mut self, message: Message, player: &mut Player) -> Result<(), String> {
        let world = player.session.world();
        let action = match message {
            Message::Write(client) => {
                let card = self.client_settings.card(client, &self.writes);
                self.client_settings.write_action(&card, world)?
            }
            Message::CrashOrRestart => match playground::crash_button(&player.session) {
                CrashButton::Crash(member) => Action::Crash { member },
                CrashButton::Restart(member) => Action::Restart { member },
                _ => return Err(tr!("playground.no-leader").to_owned()),
            },
            Message::PartitionOrHeal if playground::is_partitioned(world) => Action::Heal,
            Message::PartitionOrHeal => {
                playground::partition_action(world, &mut self.client_settings)
                    .ok_or(tr!("playground.no-network"))?
            }
            other => return self.handle_non_action_message(other, player),
        };
        player.try_action(action, ViewId::Stage);
        Ok(())
    }

    /// Handles the messages that don't map to a simulation [`Action`].
    fn handle_non_action_message(
        &mut self,
        message: Message,
        player: &mut Player,
    ) -> Result<(), String> {
        let members = player.session.options().members;
        match message {
            Message::SetValue(client, text) => self.client_settings.set_value(client, text),
            Message::SetEndpoint(client, member) => {
                self.client_settings.set_endpoint(client, member)
            }
            Message::Reset => {
                let with_tour = self.tour.as_ref().is_some_and(|tour| !tour.is_finished());
                self.start_new_cluster(members, with_tour, player);
            }
            Message::GrowOrShrinkCluster(grows) => {
                let members = if grows { members + 1 } else { members - 1 };
                if !CLUSTER_SIZES.contains(&members) {
                    return Err(tr!("playground.size-limit").to_owned());
                }
                self.start_new_cluster(members, false, player);
            }
            Message::RestartTour => {
                self.start_new_cluster(TOUR_CLUSTER_SIZE, true, player);
                player.emit(Effect::Focus("[data-press=write-a]"));
            }
            Message::PlayOrPause => player.toggle_playback(),
            Message::Seek(time) | Message::PlayFrom(time) => {
                player.seek_time(time);
                player.playback.hold = PlaybackHold::None;
                player.playback.is_playing =
                    message == Message::PlayFrom(time) || player.session.is_live();
            }
            Message::SetSpeed(Some(speed)) => player.playback.set_speed(speed),
            Message::SetSpeed(None) => player.playback.enable_auto_speed(),
            Message::Write(_) | Message::CrashOrRestart | Message::PartitionOrHeal => {}
        }
        Ok(())
    }

    fn start_new_cluster(&mut self, members: usize, with_tour: bool, player: &mut Player) {
        let initial = self.initial_session.as_deref();
        let initial = initial.filter(|s| s.options().members == members).cloned();
        let session = initial
            .unwrap_or_else(|| playground::new_cluster_with_version(members, EtcdVersion::LATEST));
        player.replace_session(session, true);
        self.init_for_session(player, with_tour);
        player.emit(Effect::ClusterRestarted);
    }
}

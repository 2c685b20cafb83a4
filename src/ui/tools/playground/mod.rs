//! The playground's controls and panels: client cards, *Crash the leader*, rewind slider, status line and guided tour.
//! Their view models are in [`crate::view::playground`].

mod clients;
mod controls;
mod keyboard;
mod notice;
mod saved_state;
mod status;
mod tour;
mod update;

pub use clients::view_client_cards;
pub use controls::{view_cluster_size, view_playback_bar};
pub use keyboard::{on_key_down, on_mouse_up};
pub use notice::{Notice, view_notice};
pub use saved_state::SavedState;
pub use status::view_status_line;
pub use tour::{view_restart_tour_button, view_tour};

use crate::cluster::ClientId;
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::timeline::{BranchId, Session};
use crate::ui::player::{Chunk, Player, RefreshFrequency, Tool, ViewId};
use crate::ui::scheduler::Shared;
use crate::view::playground::{
    self, CLIENT_IDS, ClientCard, ClientCommand, ClientSettings, CrashButton, EventTrack, Prompt,
    RequestView, TOUR_CLUSTER_SIZE, Tour, TourHighlight, WriteTracker, WriteView,
};

/// The time that an error stays in the status line during playback, in wall-clock microseconds.
const ERROR_DISPLAY_US: u64 = 5_000_000;

#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub enum Message {
    /// Sends a request for the key in a client's card.
    Send(ClientId, ClientCommand),
    /// Repeats a client's failed read as a serializable read of this key.
    RetrySerializable(ClientId, String),
    /// Sets the text in a client's key input.
    SetKey(ClientId, String),
    /// Sets the text in a client's value input.
    SetValue(ClientId, String),
    /// Connects a client to another member.
    SetEndpoint(ClientId, NodeId),
    /// Opens or closes a client's menu. On a small stage, the menu has the client's fields too.
    ToggleMenu(ClientId),
    /// Crashes the leader or restarts crashed members, whichever the playground's crash button currently offers.
    CrashOrRestart,
    PartitionOrHeal,
    /// Starts a new cluster of the same size.
    Reset,
    /// Starts a new cluster with one more member (`true`), or one fewer.
    GrowOrShrinkCluster(bool),
    /// Starts a new cluster and restarts the guided tour from its first step.
    RestartTour,
    PlayOrPause,
    /// Moves the playhead and pauses.
    Seek(SimTime),
    /// Takes back an action in the past, and restores the actions that it replaced.
    Undo,
    DismissNotice,
}

#[non_exhaustive]
pub struct State {
    pub client_settings: ClientSettings,
    pub open_menu: Option<ClientId>,
    /// The guided tour, or `None` if it isn't shown.
    tour: Option<Tour>,
    /// Whether the user has finished the guided tour, in this visit or an earlier one.
    pub has_finished_tour: bool,
    /// A cache of the outcomes of client writes, as `(key, cache)`. The key is `Player::run_generation` and the branch.
    write_outcome_cache: (Option<(u64, BranchId)>, WriteTracker),
    /// The branch and `Session::edits` when [`State::after_update`] last ran. A change means that the user has acted.
    last_edit: Option<(BranchId, u64)>,
    /// Whether the user has changed the run with which the page started.
    pub is_edited: bool,
    /// Whether the user has acted since pausing.
    awaits_play: bool,
    pub notice: Option<Notice>,
    has_shown_partition_hint: bool,
    /// The time that the current error has been shown, in wall-clock microseconds.
    error_age_us: u64,
    pub client_cards: Vec<ClientCard>,
    pub requests: Shared<Vec<RequestView>>,
    tour_prompt: Option<Prompt>,
    crash_button: CrashButton,
    track: Shared<EventTrack>,
    /// The recorded session that an embed loaded from its URL, if any. *Reset* returns to it.
    pub initial_session: Option<Box<Session>>,
    /// The state to continue with, once the run that is being opened is ready.
    pub pending_state: Option<SavedState>,
}

impl Default for State {
    fn default() -> State {
        State {
            client_settings: ClientSettings::new(TOUR_CLUSTER_SIZE),
            open_menu: None,
            tour: None,
            has_finished_tour: false,
            write_outcome_cache: Default::default(),
            last_edit: None,
            is_edited: false,
            awaits_play: false,
            notice: None,
            has_shown_partition_hint: false,
            error_age_us: 0,
            client_cards: Vec::new(),
            requests: Shared::default(),
            tour_prompt: None,
            crash_button: CrashButton::NoLeader,
            track: Shared::default(),
            initial_session: None,
            pending_state: None,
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
        if !player.is_playground {
            return;
        }
        let (replication, session) = (&player.key_replication, &player.session);
        let branch = Some((player.run_generation, session.current_branch()));
        if self.write_outcome_cache.0 != branch {
            self.write_outcome_cache = (branch, WriteTracker::default());
        }
        let recent = self.write_outcome_cache.1.recent_requests(session);
        self.client_settings.rewind_to(session);
        // While the past stands still, the user may choose another endpoint.
        if !session.is_live() && *self.requests != recent {
            self.client_settings.follow_pending_requests(&recent);
        }
        self.requests.set_if_changed(recent);
        self.client_settings.fail_over(session.world());
        let (clients, requests) = (&self.client_settings, &self.requests[..]);
        self.client_cards = CLIENT_IDS
            .map(|client| clients.card_for_requests(client, requests))
            .to_vec();
        self.tour_prompt = self.tour.as_mut().map(|tour| {
            let writes: Vec<WriteView> = requests
                .iter()
                .filter_map(RequestView::as_write)
                .cloned()
                .collect();
            tour.update_progress(session, replication, &writes);
            let mut prompt = tour.prompt(session, replication, &writes, clients);
            if let Some(client) = player.narration.retry_client {
                prompt.defer_to_retry(client);
            }
            prompt
        });
        self.has_finished_tour |= self.tour.as_ref().is_some_and(Tour::is_finished);
        self.crash_button = playground::crash_button(session);
        self.track.set_if_changed(EventTrack::new(session));
    }
}

impl State {
    /// Initializes the playground for the player's current session.
    pub fn init_for_session(&mut self, player: &mut Player, with_tour: bool) {
        let session = &player.session;
        player.is_playground = true;
        self.client_settings = ClientSettings::from_session(session);
        self.tour = with_tour.then(Tour::default);
        self.last_edit = Some((session.current_branch(), session.edits()));
        self.is_edited = player.run_generation > 0;
        (self.open_menu, self.notice, self.awaits_play) = (None, None, false);
    }

    /// Ages the error in the status line by `wall_us` of playback. Returns whether that has removed it.
    pub fn advance_timers(&mut self, wall_us: u64, player: &mut Player) -> bool {
        let age_us = self.error_age_us + wall_us;
        self.error_age_us = if player.error.is_some() { age_us } else { 0 };
        self.error_age_us >= ERROR_DISPLAY_US && player.error.take().is_some()
    }

    /// Returns the button to press next: *Play* if an action waits for it, or else the suggestion of the status line or
    /// the guided tour.
    pub fn suggested_button(&self, player: &Player) -> Option<TourHighlight> {
        let play = self.awaits_play.then_some(TourHighlight::Play);
        let retry = player.narration.retry_client.map(TourHighlight::Write);
        play.or(retry)
            .or(self.tour_prompt.as_ref().and_then(|p| p.highlight))
    }
}

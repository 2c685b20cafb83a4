//! The playground's controls and panels: *Crash the leader*, rewind slider, status line and guided tour.
//! Their view models are in [`quorum_view::playground`].

mod controls;
mod keyboard;
mod notice;
mod saved_state;
mod status;
mod tour;
mod update;

pub(crate) use controls::{view_cluster_size, view_playback_bar};
pub(crate) use keyboard::{on_key_down, on_mouse_up};
pub(crate) use notice::{Notice, view_notice};
pub(crate) use saved_state::SavedState;
pub(crate) use status::view_status_line;
pub(crate) use tour::{view_restart_tour_button, view_tour};

use crate::ui::player::{Chunk, Player, Tool, ViewId};
use crate::ui::scheduler::Shared;
use quorum_sim::SimTime;
use quorum_timeline::{BranchId, Session};
use quorum_view::playground::{
    self, ClientSettings, CrashButton, EventTrack, Prompt, RequestView, Tour, TourHighlight,
    WriteView,
};

/// The time that an error stays in the status line during playback, in wall-clock microseconds.
const ERROR_DISPLAY_US: u64 = 5_000_000;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    /// Crashes the leader or restarts crashed members, whichever the playground's crash button currently offers.
    CrashOrRestart,
    /// Starts a new cluster of the same size.
    Reset,
    /// Starts a new cluster with one more member (`true`), or one fewer.
    GrowOrShrinkCluster(bool),
    /// Starts a new cluster with this many members.
    StartCluster(usize),
    ToggleQuorumTable,
    /// Starts a new cluster and restarts the guided tour from its first step.
    RestartTour,
    PlayOrPause,
    /// Moves the playhead and pauses.
    Seek(SimTime),
    /// Takes back an action in the past, and restores the actions that it replaced.
    Undo,
    DismissNotice,
}

pub(crate) struct State {
    /// The guided tour, or `None` if it isn't shown.
    tour: Option<Tour>,
    /// Whether the user has finished the guided tour, in this visit or an earlier one.
    pub has_finished_tour: bool,
    /// The clients' revision at the last refresh, or `None` if a message has arrived since.
    clients_revision: Option<u64>,
    /// The branch and `Session::edits` when [`State::after_update`] last ran. A change means that the user has acted.
    last_edit: Option<(BranchId, u64)>,
    /// Whether the user has acted since pausing.
    awaits_play: bool,
    pub notice: Option<Notice>,
    has_shown_partition_hint: bool,
    pub shows_quorum_table: bool,
    /// The time that the current error has been shown, in wall-clock microseconds.
    error_age_us: u64,
    tour_prompt: Option<Prompt>,
    crash_button: CrashButton,
    track: Shared<EventTrack>,
    /// The recorded session that an embed loaded from its URL, if any. *Reset* returns to it.
    pub initial_session: Option<Box<Session>>,
}

impl Default for State {
    fn default() -> State {
        State {
            tour: None,
            has_finished_tour: false,
            clients_revision: None,
            last_edit: None,
            awaits_play: false,
            notice: None,
            has_shown_partition_hint: false,
            shows_quorum_table: false,
            error_age_us: 0,
            tour_prompt: None,
            crash_button: CrashButton::NoLeader,
            track: Shared::default(),
            initial_session: None,
        }
    }
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;

    fn update(&mut self, message: Message, player: &mut Player) {
        player.error = None;
        if let Err(error) = self.handle(message, player) {
            player.error = Some((ViewId::Stage, error));
        }
    }

    /// Ends the tour for a scenario, whose captions take its place.
    fn start_run(&mut self, player: &Player) {
        if player.script.is_some() {
            self.init_for_session(player, false);
        }
    }
}

impl State {
    /// Recomputes the view models, unless the clients are still at the `revision` of the last call.
    pub(crate) fn refresh_with_clients(
        &mut self,
        player: &Player,
        requests: &[RequestView],
        clients: &ClientSettings,
        revision: u64,
    ) {
        if self.clients_revision.replace(revision) == Some(revision) {
            return;
        }
        let (replication, session) = (&player.frame().replication, &player.session);
        self.tour_prompt = self.tour.as_mut().map(|tour| {
            let writes: Vec<WriteView> = requests
                .iter()
                .filter_map(RequestView::as_write)
                .cloned()
                .collect();
            tour.update_progress(session, replication, &writes);
            let mut prompt = tour.prompt(session, replication, &writes, clients);
            if let Some(client) = player.narration().retry_client {
                prompt.defer_to_retry(client);
            }
            prompt
        });
        self.has_finished_tour |= self.tour.as_ref().is_some_and(Tour::is_finished);
        self.crash_button = playground::crash_button(session);
        let setup_end = player.script.as_ref().map(|it| it.start);
        self.track
            .set_if_changed(EventTrack::new(session, setup_end));
    }

    /// Initializes the playground for the player's current session.
    pub(crate) fn init_for_session(&mut self, player: &Player, with_tour: bool) {
        let session = &player.session;
        self.tour = with_tour.then(Tour::default);
        self.last_edit = Some((session.current_branch(), session.edits()));
        (self.clients_revision, self.notice, self.awaits_play) = (None, None, false);
    }

    /// Ages the error in the status line by `wall_us` of playback. Returns whether that has removed it.
    pub(crate) fn advance_timers(&mut self, wall_us: u64, player: &mut Player) -> bool {
        let age_us = self.error_age_us + wall_us;
        self.error_age_us = if player.error.is_some() { age_us } else { 0 };
        self.error_age_us >= ERROR_DISPLAY_US && player.error.take().is_some()
    }

    /// Returns the button to press next: *Play* if an action waits for it, or else the suggestion of the status line or
    /// the guided tour.
    pub(crate) fn suggested_button(&self, player: &Player) -> Option<TourHighlight> {
        let play = self.awaits_play.then_some(TourHighlight::Play);
        let retry = player.narration().retry_client.map(TourHighlight::Write);
        play.or(retry)
            .or(self.tour_prompt.as_ref().and_then(|p| p.highlight))
    }
}

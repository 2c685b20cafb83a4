//! The playground's state besides its run, as it is kept in session storage.

use super::State;
use crate::ui::player::{Player, Speed};
use quorum_raft::NodeId;
use quorum_view::playground::{CLIENT_IDS, ClientSettings, Tour};

/// Lines of the form `name value`. A line that is missing or malformed leaves the default.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct SavedState(pub String);

/// The names of each client's endpoint and key.
const CLIENT_FIELDS: [(&str, &str); 2] = [("via-a", "key-a"), ("via-b", "key-b")];

impl SavedState {
    pub(crate) fn capture(state: &State, clients: &ClientSettings, player: &Player) -> SavedState {
        let mut saved = SavedState::default();
        if !player.playback.appears_playing() {
            saved.set("paused", &"");
        }
        if !player.playback.is_auto_speed() {
            saved.set("speed", &player.playback.speed.index());
        }
        if let Some(tour) = state.tour.as_ref().filter(|it| !it.is_finished()) {
            saved.set("tour", &tour.to_bits());
        }
        for (client, (via, key)) in CLIENT_IDS.into_iter().zip(CLIENT_FIELDS) {
            saved.set(via, &clients.endpoint(client).0);
            saved.set(key, &clients.key(client));
        }
        saved
    }

    /// Initializes the playground for the player's session, which is the run that was saved with this state.
    pub(crate) fn restore(
        &self,
        state: &mut State,
        clients: &mut ClientSettings,
        player: &mut Player,
    ) {
        let number = |name| self.get(name)?.parse::<u64>().ok();
        state.init_for_session(player, false);
        state.tour = number("tour").map(Tour::from_bits);
        player.playback.is_playing = self.get("paused").is_none();
        state.awaits_play = !player.playback.is_playing;
        if let Some(index) = number("speed") {
            player.playback.set_speed(Speed::from_index(index as usize));
        }
        for (client, (via, key)) in CLIENT_IDS.into_iter().zip(CLIENT_FIELDS) {
            if let Some(member) =
                number(via).and_then(|id| player.session.world().member(NodeId(id)))
            {
                clients.set_endpoint(client, member.id());
            }
            if let Some(key) = self.get(key) {
                clients.set_key(client, key.to_owned());
            }
        }
    }

    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.0
            .split('\n')
            .find_map(|line| line.strip_prefix(name)?.strip_prefix(' '))
    }

    /// Adds a line. Text fields can't contain line breaks.
    pub(crate) fn set(&mut self, name: &str, value: &dyn std::fmt::Display) {
        self.0 += &format!("{name} {value}\n");
    }
}

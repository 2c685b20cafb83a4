//! Fixtures shared by the inspector's tests.

use crate::ui::player::Player;
use quorum_cluster::{Action, ClientId, WorldOptions};
use quorum_kv::Request;
use quorum_timeline::Session;
use quorum_view::commands::CommandTarget;

/// Returns a paused player with three members, the leader selected, and `keys` keys named `key0000`, `key0001`, …
pub(crate) fn player_with_keys(keys: usize) -> Player {
    let mut player = Player::new(Session::new(WorldOptions::with_members(3), 1).unwrap());
    player.playback.is_playing = false;
    player.session.advance(1_000_000);
    for key in 0..keys {
        put(&mut player, &format!("key{key:04}"));
    }
    advance(&mut player, 200_000);
    let leader = player.session.world().leader().unwrap().id();
    assert!(player.select(CommandTarget::Member(leader)));
    player
}

/// Sends a put request for `key` to the leader and advances the simulation by 5 ms.
pub(crate) fn put(player: &mut Player, key: &str) {
    let action = Action::Request {
        client: ClientId(0),
        member: player.session.world().leader().unwrap().id(),
        request: Request::put(key.to_owned(), "v"),
    };
    player.session.act(action).unwrap();
    player.session.advance(5_000);
}

/// Advances the simulation by `us` microseconds and refreshes the player's frames.
pub(crate) fn advance(player: &mut Player, us: u64) {
    player.session.advance(us);
    player.refresh(0);
    player.sync_side_panels();
}

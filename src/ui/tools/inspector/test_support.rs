//! A run for the tests of the pages.

use crate::cluster::{Action, ClientId, WorldOptions};
use crate::kv::Request;
use crate::timeline::Session;
use crate::ui::player::Player;
use crate::view::commands::CommandTarget;

/// Three members with a leader, which is selected and has this many keys: `key0000`, `key0001`, …
pub fn player_with_keys(keys: usize) -> Player {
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

/// A client puts a key at the leader.
pub fn put(player: &mut Player, key: &str) {
    let action = Action::Request {
        client: ClientId(0),
        member: player.session.world().leader().unwrap().id(),
        request: Request::put(key.to_owned(), "v"),
    };
    player.session.act(action).unwrap();
    player.session.advance(5_000);
}

/// Advances the run by `us` microseconds, and refreshes what it shows.
pub fn advance(player: &mut Player, us: u64) {
    player.session.advance(us);
    player.refresh(0);
    player.refresh_panels();
}

//! A run for the tests of the pages.

use crate::cluster::{Action, ClientId, WorldOptions};
use crate::kv::Request;
use crate::timeline::Session;
use crate::ui::run::Run;
use crate::view::commands::CommandTarget;

/// Three members with a leader, which is selected and has this many keys: `key0000`, `key0001`, …
pub fn written(keys: usize) -> Run {
    let mut run = Run::new(Session::new(WorldOptions::with_members(3), 1).unwrap());
    run.playback.playing = false;
    run.session.advance(1_000_000);
    for key in 0..keys {
        put(&mut run, &format!("key{key:04}"));
    }
    pass(&mut run, 200_000);
    let leader = run.session.world().leader().unwrap().id();
    assert!(run.select(CommandTarget::Member(leader)));
    run
}

/// A client puts a key at the leader.
pub fn put(run: &mut Run, key: &str) {
    let action = Action::Request {
        client: ClientId(0),
        member: run.session.world().leader().unwrap().id(),
        request: Request::put(key.to_owned(), "v"),
    };
    run.session.act(action).unwrap();
    run.session.advance(5_000);
}

/// Advances the run by `us` microseconds, and refreshes what it shows.
pub fn pass(run: &mut Run, us: u64) {
    run.session.advance(us);
    run.refresh(0);
    run.refresh_side();
}

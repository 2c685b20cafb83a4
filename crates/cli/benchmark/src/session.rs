//! A benchmark of a session, the rewindable simulation run that the web app uses.

use quorum_cluster::{Action, ClientId, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::Session;

const SECOND: u64 = 1_000_000;

/// The total client write rate, per simulated second.
const WRITES_PER_SECOND: u64 = 20;

/// A benchmark workload that records a rewindable [`Session`] while clients send 20 writes per simulated second, spread
/// over all members.
#[derive(Clone, Debug)]
pub struct SessionLoad {
    session: Session,
    member_count: u64,
    writes: u64,
}

impl SessionLoad {
    /// Creates the workload with a new rewindable simulation ([`Session`]) of a cluster of size `members`.
    ///
    /// # Panics
    /// Panics if `members` is not a valid cluster size.
    pub fn new(members: u64) -> SessionLoad {
        let options = WorldOptions::with_members(members as usize);
        SessionLoad {
            session: Session::new(options, 1).expect("the cluster size is valid"),
            member_count: members,
            writes: 0,
        }
    }

    pub fn session(&self) -> &Session {
        &self.session
    }

    pub fn session_mut(&mut self) -> &mut Session {
        &mut self.session
    }

    /// Runs the workload for `seconds` of simulated time, and returns the number of steps executed.
    pub fn play(&mut self, seconds: u64) -> u64 {
        let before = self.session.steps();
        for _ in 0..seconds * WRITES_PER_SECOND {
            self.writes += 1;
            let number = self.writes;
            let key = format!("key/{}", number * 7 % 50);
            let request = Request::put(key, format!("value number {number}"));
            let result = self.session.act(Action::Request {
                client: ClientId((number % 4) as u8),
                member: NodeId(number % self.member_count + 1),
                request,
            });
            result.expect("the member exists");
            self.session.advance(SECOND / WRITES_PER_SECOND);
        }
        self.session.steps() - before
    }

    /// Jumps to a point in the recorded run, given in thousandths of the run's duration: 0 is the start and 1,000 is
    /// the end.
    ///
    /// Then reads the 100 most recent trace events, as the web app does after a jump. Returns the number of trace
    /// events before those 100.
    pub fn seek(&mut self, thousandth: u64) -> usize {
        let end = self.session.end().time.0;
        self.session.seek(SimTime(end / 1_000 * thousandth));
        let trace = self.session.trace();
        trace.len() - trace.iter().rev().take(100).count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seek_rewinds_after_play() {
        let mut load = SessionLoad::new(3);
        assert!(load.play(2) > 40 * 10);
        let trace_len = load.session().trace().len();
        assert!(load.seek(500) < trace_len);
        assert!(!load.session().is_live());
    }
}

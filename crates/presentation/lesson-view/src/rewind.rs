//! The visible return from a student's own run to the lesson's scripted run.
//!
//! The playhead moves back through the student's branch to the position at which the runs diverge, and then forward
//! through the lesson's branch. Neither branch changes.

use crate::key_table::store_of;
use quorum_cluster::{Member, World};
use quorum_kv::Revision;
use quorum_raft::{NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::{BranchId, Position, Session};

/// The wall-clock duration of each direction of a [`Rewind`].
const LEG_WALL_US: u64 = 1_200_000;

/// The state of a cluster that a lesson shows. Timers, messages and the ends of the logs are left out, because they differ
/// between two runs even if the student did what the lesson's script does.
#[derive(Clone, PartialEq, Eq, Debug)]
struct VisibleState {
    members: Vec<MemberState>,
    leader: Option<NodeId>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct MemberState {
    id: NodeId,
    /// The current term, or `None` if the member is down.
    term: Option<Term>,
    revision: Revision,
    keys_and_values: Vec<(Vec<u8>, Vec<u8>)>,
    reachable: Vec<NodeId>,
}

impl VisibleState {
    fn new(world: &World) -> VisibleState {
        let state = |member: &Member| {
            let (id, store) = (member.id(), store_of(world, member));
            let peers = world.members().map(Member::id);
            MemberState {
                id,
                term: member.server().map(|server| server.node().term()),
                revision: store.revision(),
                keys_and_values: store
                    .iter()
                    .map(|it| (it.key.to_vec(), it.value.to_vec()))
                    .collect(),
                reachable: peers.filter(|peer| world.connected(id, *peer)).collect(),
            }
        };
        VisibleState {
            members: world.members().map(state).collect(),
            leader: world.leader().map(Member::id),
        }
    }
}

/// A branch on which the student has acted, at the position at which they leave it.
#[derive(Clone, Debug)]
pub struct StudentRun {
    branch: BranchId,
    position: Position,
    /// The time at which the branch leaves the lesson's.
    fork: SimTime,
    /// The times of the student's actions, most recent first.
    action_times: Vec<SimTime>,
    state: VisibleState,
}

impl StudentRun {
    /// Returns the run at the playhead, or `None` if it has no action of the student. The session's first branch must be
    /// the lesson's.
    pub fn at_playhead(session: &Session) -> Option<StudentRun> {
        let branch = session.current_branch();
        let info = |id| session.branches().find(|it| it.id == id);
        let ancestors = std::iter::successors(info(branch), |it| info(it.parent?));
        let forks = ancestors.filter(|it| it.parent.is_some());
        let fork = forks.map(|it| it.fork).min()?;
        let actions = session.past_actions().take_while(|it| it.step > fork.step);
        let action_times: Vec<SimTime> = actions.map(|it| it.time).collect();
        (!action_times.is_empty()).then(|| StudentRun {
            branch,
            position: session.position(),
            fork: fork.time,
            action_times,
            state: VisibleState::new(session.world()),
        })
    }

    /// Returns whether the cluster at the playhead looks different from the student's.
    pub fn differs_from(&self, session: &Session) -> bool {
        self.state != VisibleState::new(session.world())
    }

    /// Moves the playhead to the position at which the student left the run, unless its branch has been deleted.
    pub fn restore_playhead(&self, session: &mut Session) {
        seek_on_branch(self.branch, self.position, session);
    }
}

/// The animation from a [`StudentRun`] to a position in the lesson's run.
#[derive(Clone, Debug)]
pub struct Rewind {
    /// The times through which the playhead moves backward, at equal intervals. The student's actions are among them, so
    /// that a long idle period doesn't take up the whole animation.
    backward_waypoints: Vec<SimTime>,
    /// The time at which the playhead changes its direction and its branch.
    turnaround_time: SimTime,
    target_branch: BranchId,
    target: Position,
    elapsed_wall_us: u64,
}

impl Rewind {
    /// Starts an animation that ends at the current playhead, and moves the playhead to its start.
    pub fn start(from: &StudentRun, session: &mut Session) -> Rewind {
        let (target_branch, target) = (session.current_branch(), session.position());
        let turnaround_time = from.fork.min(target.time);
        from.restore_playhead(session);
        Rewind {
            backward_waypoints: [
                &[from.position.time],
                &from.action_times[..],
                &[turnaround_time],
            ]
            .concat(),
            turnaround_time,
            target_branch,
            target,
            elapsed_wall_us: 0,
        }
    }

    /// Returns whether the playhead is still on the student's branch.
    pub fn is_going_back(&self) -> bool {
        self.elapsed_wall_us < LEG_WALL_US
    }

    /// Moves the playhead on by `wall_us` of wall-clock time. Returns `false` once it is time for [`Rewind::finish`].
    pub fn advance(&mut self, wall_us: u64, session: &mut Session) -> bool {
        self.elapsed_wall_us += wall_us;
        if self.is_going_back() {
            session.seek(interpolate(&self.backward_waypoints, self.elapsed_wall_us));
            return true;
        }
        let elapsed = self.elapsed_wall_us - LEG_WALL_US;
        let continues = elapsed < LEG_WALL_US
            && self.turnaround_time < self.target.time
            && (session.current_branch() == self.target_branch
                || session.switch_branch(self.target_branch).is_ok());
        if continues {
            session.seek(interpolate(
                &[self.turnaround_time, self.target.time],
                elapsed,
            ));
        }
        continues
    }

    /// Moves the playhead to the end of the animation.
    pub fn finish(self, session: &mut Session) {
        seek_on_branch(self.target_branch, self.target, session);
    }
}

fn seek_on_branch(branch: BranchId, position: Position, session: &mut Session) {
    if session.switch_branch(branch).is_ok() {
        session.seek_position(position);
    }
}

/// Returns the time after `wall_us` of a leg that passes through `times`. Needs two times, and less than a whole leg.
fn interpolate(times: &[SimTime], wall_us: u64) -> SimTime {
    let progress = wall_us * (times.len() as u64 - 1);
    let (index, part) = ((progress / LEG_WALL_US) as usize, progress % LEG_WALL_US);
    let (from, to) = (times[index].0, times[index + 1].0);
    SimTime((from * (LEG_WALL_US - part) + to * part) / LEG_WALL_US)
}

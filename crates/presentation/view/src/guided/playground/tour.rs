//! The playground's five-step guided tour, which suggests one action at a time. A step is complete as soon as its goal
//! (such as a new leader) is reached in the simulation, even if the user did the steps in a different order.

use super::faults::{CrashButton, crash_button, crashed_members, is_partitioned};
use super::has_settled;
use crate::diagrams::replication::truncate_value;
use crate::facts::entries::{find_commit, latest_election, was_leader_at_crash};
use crate::facts::reachability::{leader_with_quorum, reaches_quorum};
use crate::model::frame::TextSpan;
use crate::model::members::{leader_node, running_nodes};
use crate::model::replication::ReplicationView;
use crate::requests::client_cards::{CLIENT_IDS, ClientSettings, is_running, letter};
use crate::requests::writes::{Response, WriteState, WriteView};
use crate::text::wording::spans::{text_span, tr_spans};
use quorum_cluster::{Action, ClientId, Member};
use quorum_timeline::{MemberStatus, Session};
use quorum_words::{Key, key};

/// The cluster size that the tour's texts assume.
pub const TOUR_CLUSTER_SIZE: usize = 5;
pub const TOUR_STEP_COUNT: usize = 5;

const STEP_WRITE: usize = 0;
const STEP_FAILOVER: usize = 1;
const STEP_MINORITY_PUT: usize = 2;
const STEP_MAJORITY_PUT: usize = 3;
const STEP_HEAL: usize = 4;

/// The user's progress through the playground's guided tour.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Tour {
    done_by_step: [bool; TOUR_STEP_COUNT],
    /// Whether a new leader has been elected while the previous leader was down.
    has_failed_over: bool,
}

/// The instruction that the playground's guided tour currently shows.
#[derive(Clone, PartialEq, Debug)]
pub struct Prompt {
    /// The zero-based index of the current tour step, or [`TOUR_STEP_COUNT`] once the tour is finished.
    pub step: usize,
    /// The instruction. Text between two `**` is emphasized, and text between `[` and `]` links to the course.
    pub text: Vec<TextSpan>,
    pub highlight: Option<TourHighlight>,
}

/// A playground button that the guided tour or an experiment can highlight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TourHighlight {
    Write(ClientId),
    Crash,
    Partition,
    Read(ClientId),
    SerializableRead(ClientId),
    Endpoint(ClientId),
    Play,
    /// The power buttons of all members.
    Power,
}

impl Prompt {
    /// Makes the prompt agree with a status line that tells `client` to write again.
    pub fn defer_to_retry(&mut self, client: ClientId) {
        let retry = TourHighlight::Write(client);
        if self.highlight.is_some_and(|it| it != retry) {
            self.text = tr_spans(key!("tour.retry"), &[("client", text_span(letter(client)))]);
            self.highlight = Some(retry);
        }
    }
}

impl Tour {
    fn current_step(&self) -> usize {
        self.done_by_step.iter().take_while(|done| **done).count()
    }

    /// Encodes the progress for [`Tour::from_bits`].
    pub fn to_bits(&self) -> u64 {
        let done = self.done_by_step.iter().rev();
        done.fold(u64::from(self.has_failed_over), |bits, done| {
            bits << 1 | u64::from(*done)
        })
    }

    pub fn from_bits(bits: u64) -> Tour {
        let is_set = |bit: usize| bits >> bit & 1 == 1;
        Tour {
            done_by_step: std::array::from_fn(is_set),
            has_failed_over: is_set(TOUR_STEP_COUNT),
        }
    }

    pub fn is_finished(&self) -> bool {
        self.current_step() == TOUR_STEP_COUNT
    }

    /// Marks the tour steps whose results are visible at the playhead as done. `writes` must be ordered newest first.
    pub fn update_progress(
        &mut self,
        session: &Session,
        replication: &ReplicationView,
        writes: &[WriteView],
    ) {
        let world = session.world();
        let user_writes = &writes[..writes.len().saturating_sub(1)];
        let succeeded = |write: &WriteView| matches!(write.response, Response::Ok(_));
        self.done_by_step[STEP_WRITE] |= user_writes.iter().any(succeeded);

        self.has_failed_over |= leader_with_quorum(world).is_some() && is_old_leader_down(session);
        self.done_by_step[STEP_FAILOVER] |= self.has_failed_over
            && world.members().all(|member| member.server().is_some())
            && world.is_converged();

        let partitioned = session.past_actions().find_map(|it| match it.action {
            Action::Partition { .. } => Some(it.time),
            _ => None,
        });
        if replication.partition_sides.is_empty() {
            self.done_by_step[STEP_HEAL] |=
                self.done_by_step[STEP_MAJORITY_PUT] && has_settled(world);
            return;
        }
        let is_during_partition = |write: &&WriteView| Some(write.sent_at) >= partitioned;
        let mut during = user_writes.iter().filter(is_during_partition);
        let is_stuck = |write: &WriteView| {
            let index = replication.side_index(write.via);
            let side = index.map(|index| &replication.partition_sides[index]);
            // The write has either reached every running member of the minority, or can't be replicated there at all.
            side.is_some_and(|side| match write.state {
                WriteState::NoQuorum => write.persisted_count >= side.running_voters,
                WriteState::Sending => false,
                _ => !side.has_quorum,
            })
        };
        self.done_by_step[STEP_MINORITY_PUT] |= during.clone().any(is_stuck);
        self.done_by_step[STEP_MAJORITY_PUT] |= during.any(succeeded);
    }

    /// Returns whether playback should pause until the user sends a write. This happens in the tour's third step, right
    /// after a partition isolates the leader. Without the pause, the leader would step down within two seconds.
    pub fn awaits_write(&self, session: &Session) -> bool {
        let world = session.world();
        let last = session.last_action().filter(|it| it.time == session.now());
        self.current_step() == STEP_MINORITY_PUT
            && last.is_some_and(|it| matches!(it.action, Action::Partition { .. }))
            && leader_node(world).is_some_and(|leader| !reaches_quorum(world, leader))
    }

    pub fn prompt(
        &self,
        session: &Session,
        replication: &ReplicationView,
        writes: &[WriteView],
        clients: &ClientSettings,
    ) -> Prompt {
        let world = session.world();
        let leader = leader_with_quorum(world);
        let can_commit = running_nodes(world).any(|node| reaches_quorum(world, node));
        let client_on = |majority: bool| {
            CLIENT_IDS.into_iter().find(|client| {
                let via = clients.endpoint(*client);
                let side = replication
                    .side_index(via)
                    .map(|it| &replication.partition_sides[it]);
                is_running(world, via) && side.is_none_or(|side| side.has_quorum == majority)
            })
        };
        let (split, button) = (is_partitioned(world), crash_button(session));
        // If the user has partitioned the network early, show the partition steps first.
        let step = match self.current_step() {
            STEP_WRITE | STEP_FAILOVER if split => (STEP_MINORITY_PUT..STEP_HEAL)
                .find(|step| !self.done_by_step[*step])
                .unwrap_or(STEP_HEAL),
            step => step,
        };
        let is_writing = writes.iter().any(|write| match write.state {
            WriteState::Sending | WriteState::Replicating => true,
            WriteState::Committed => write.response == Response::Waiting,
            WriteState::NoQuorum => step == STEP_MINORITY_PUT,
            _ => false,
        });
        let write_with =
            |client: Option<ClientId>| client.filter(|_| !is_writing).map(TourHighlight::Write);
        let (crash, network) = (Some(TourHighlight::Crash), Some(TourHighlight::Partition));
        let restarts_all = crashed_members(world).len() > 1;
        let offers_restart = restarts_all || matches!(button, CrashButton::Restart(_));
        let latest = writes
            .iter()
            .filter(|it| it.state.is_committed())
            .max_by_key(|it| session.summary().entry_for_write(it.operation))
            .filter(|it| !it.is_delete);
        let mut client = None;
        let (text, highlight): (Key, _) = match step {
            TOUR_STEP_COUNT => (key!("tour.end"), None),
            _ if !can_commit && split => (key!("tour.heal-first"), network),
            _ if !can_commit => (key!("tour.restart-first"), crash),
            STEP_WRITE => (key!("tour.write"), write_with(leader.and(client_on(true)))),
            STEP_FAILOVER if self.has_failed_over => {
                let are_all_up = world.members().all(|it| it.server().is_some());
                let has_survived = latest.is_some_and(|it| has_survived_failover(session, it));
                let text = match (are_all_up, has_survived) {
                    (true, true) => key!("tour.restarted"),
                    (true, false) => key!("tour.all-running"),
                    _ if !is_old_leader_down(session) => key!("tour.restart-rest"),
                    (false, true) => key!("tour.restart"),
                    (false, false) => key!("tour.restart-leader"),
                };
                (text, crash.filter(|_| offers_restart))
            }
            STEP_FAILOVER if leader.is_none() => (key!("tour.watch-election"), None),
            STEP_FAILOVER if restarts_all => (key!("tour.restart-rest"), crash),
            STEP_FAILOVER if latest.is_none() => (key!("tour.crash-any"), crash),
            STEP_FAILOVER => (key!("tour.crash"), crash),
            STEP_MINORITY_PUT | STEP_MAJORITY_PUT if !split => (key!("tour.partition"), network),
            STEP_MINORITY_PUT => {
                client = client_on(false);
                let leader_side = leader_node(world).map(|it| replication.side_index(it.id()));
                let text = match client.map(|it| replication.side_index(clients.endpoint(it))) {
                    None => key!("tour.connect-minority"),
                    side if side == leader_side => key!("tour.write-minority"),
                    _ => key!("tour.write-minority-late"),
                };
                (text, write_with(client))
            }
            STEP_MAJORITY_PUT if leader.is_none() => (key!("tour.watch-majority"), None),
            STEP_MAJORITY_PUT => {
                client = client_on(true);
                let text = client.map_or(key!("tour.connect-majority"), |_| {
                    key!("tour.write-majority")
                });
                (text, write_with(client))
            }
            STEP_HEAL if split => (key!("tour.heal"), network),
            _ => (key!("tour.healed"), None),
        };

        let value = truncate_value(
            &latest.map(WriteView::short_command).unwrap_or_default(),
            10,
        );
        let args = [
            ("value", TextSpan::Code(value)),
            ("client", text_span(client.map(letter).unwrap_or_default())),
        ];
        Prompt {
            step: self.current_step(),
            text: tr_spans(text, &args),
            highlight,
        }
    }
}

fn is_old_leader_down(session: &Session) -> bool {
    let mut members = session.world().members().map(Member::id);
    members.any(|id| was_leader_at_crash(session, id))
}

/// Returns whether a leader has crashed since a write committed, and another has been elected.
fn has_survived_failover(session: &Session, write: &WriteView) -> bool {
    let Some((index, _)) = session.summary().entry_for_write(write.operation) else {
        return false;
    };
    let committed = find_commit(session, index).map(|(_, at)| at);
    let elected = latest_election(session).map(|(.., at)| at.step);
    let timelines = session.summary().member_timelines().iter();
    timelines
        .flat_map(|it| it.stretches.windows(2))
        .any(|pair| {
            (pair[0].standing, pair[1].standing) == (MemberStatus::Leader, MemberStatus::Crashed)
                && Some(pair[1].from.step) < elected
                && committed.is_some_and(|at| at <= pair[1].from.time)
        })
}

//! The playground: a cluster with two key-value clients, a guided tour and experiments.
//!
//! This module has the view models for everything around the cluster diagram. The diagram itself shows a
//! [`ReplicationView`].

mod event_track;
pub mod experiments;
pub(crate) mod faults;
#[cfg(test)]
mod tests;
mod tour;
pub(crate) mod track_segments;

pub use crate::facts::reads::ReadResult;
pub use crate::requests::client_cards::{CLIENT_IDS, ClientCard, ClientSettings};
pub use crate::requests::outcomes::WriteTracker;
pub use crate::requests::request_views::{ClientCommand, ReadView, RequestHeader, RequestView};
pub use crate::requests::writes::{DropCause, Response, WriteState, WriteTone, WriteView};
pub use event_track::EventTrack;
pub use faults::{CrashButton, crash_button, crashed_members, partition_action};
pub use tour::{Prompt, TOUR_CLUSTER_SIZE, TOUR_STEP_COUNT, Tour, TourHighlight};
pub use track_segments::TrackSegment;

use crate::diagrams::replication::Cache;
use crate::facts::auto_speed::has_workload;
use crate::facts::playground_setup::{SEED, setup_write};
use crate::forms::settings::Preset;
use crate::model::frame::{LinkView, MemberView};
use crate::model::replication::ReplicationView;
use quorum_cluster::{Action, EtcdVersion, Member, World, WorldOptions};
use quorum_raft::{ConfState, NodeId};
use quorum_timeline::{Session, Setup};
use std::ops::RangeInclusive;

/// The key that both playground clients start with.
pub const KEY: &str = crate::facts::shown_key::DEFAULT_KEY;
/// The numbers of members that the playground supports.
pub const CLUSTER_SIZES: RangeInclusive<usize> = 1..=9;

/// Returns a session whose cluster has elected a leader and replicated a first value. `members` is clamped to
/// [`CLUSTER_SIZES`].
pub fn new_cluster(members: usize, version: EtcdVersion) -> Session {
    let members = members.clamp(*CLUSTER_SIZES.start(), *CLUSTER_SIZES.end());
    let options = Preset::default().options_with_members(members);
    let session = Session::with_etcd_version(options, SEED, version);
    let mut session = session.expect("the default options are valid");
    let settle = |session: &mut Session| {
        /// Long enough for all replies to arrive, so that the first frame shows no count in progress.
        const SETTLE_US: u64 = 200_000;
        while is_unsettled_or_pending(session.world()) && session.step() {}
        session.advance(SETTLE_US);
    };
    settle(&mut session);
    let first = Action::Request {
        client: CLIENT_IDS[0],
        member: ClientSettings::new(members).endpoint(CLIENT_IDS[0]),
        request: setup_write(),
    };
    let result = session.act(first);
    assert!(result.is_ok(), "the first write is invalid");
    settle(&mut session);
    session
}

/// Returns a session with the preset *Basic Raft (Figure 2)*, before its first election. `members` is clamped to
/// [`CLUSTER_SIZES`].
pub fn new_paper_cluster(members: usize) -> Session {
    let members = members.clamp(*CLUSTER_SIZES.start(), *CLUSTER_SIZES.end());
    let options = WorldOptions::with_members(members).with_paper_rules();
    let setup = Setup::new(EtcdVersion::LATEST).with_paper_preset(true);
    Session::with_setup(options, SEED, setup).expect("the preset's options are valid")
}

/// Returns whether a simulation run can be opened in the playground, which has controls and status messages only for
/// basic clusters. The run must have no workload, no membership changes, and no faults except crashes and partitions.
pub fn supports_session(session: &Session) -> bool {
    let (world, frame) = (
        session.world(),
        crate::scenes::frame_builder::frame(session),
    );
    let size = session.options().members;
    let ids: Vec<NodeId> = (1..=size as u64).map(NodeId).collect();
    let is_plain = |member: &MemberView| {
        member.machine.fault_labels.is_empty() && member.machine.startup_error.is_none()
    };
    let replication = ReplicationView::new(session, "", &mut Cache::default());
    let is_partition = !replication.partition_sides.is_empty();
    let is_partition_cut = |link: &LinkView| is_partition && link.is_only_cut();
    CLUSTER_SIZES.contains(&size)
        && world.conf_state() == ConfState::from_voters(ids.clone())
        && world.members().map(Member::id).eq(ids)
        && !world.has_kubernetes()
        && !has_workload(world)
        && frame.clients.iter().all(|client| !client.busy)
        && frame.members.iter().all(is_plain)
        && frame.faulty_links.iter().all(is_partition_cut)
        && frame.faults.is_empty()
        && frame.health.disabled_rules.is_empty()
}

fn is_unsettled_or_pending(world: &World) -> bool {
    !has_settled(world) || world.pending_operations().next().is_some()
}

/// Returns whether there is a leader and all running members have applied its whole log.
pub(crate) fn has_settled(world: &World) -> bool {
    let leader = crate::model::members::leader_node(world);
    leader.is_some_and(|leader| leader.applied_index() == leader.last_index())
        && world.is_converged()
}

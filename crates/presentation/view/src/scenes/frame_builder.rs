//! Builds the [`Frame`] (view model) for the current moment of a session.

use crate::diagrams::stage::{fault_views, partition_side_order::ordered_sides};
use crate::explanations::inspector::member::first_keys;
use crate::explanations::narrator::{Narration, narrate};
use crate::facts::ballots::ballot_views;
use crate::facts::client::client_views;
use crate::facts::flights::{MessageLabeller, default_label, labelled_flight, recent_loss_views};
use crate::facts::recent_events::recent_events;
use crate::logs::log::build_matrix;
use crate::model::fault_tolerance::{best_connected_voters, fault_tolerance};
use crate::model::frame::*;
use crate::model::member_names::Names;
use crate::model::members::{
    connected_groups, is_stale_leader, last_index, leader_node, main_cluster_leader,
    persisted_index, voters,
};
use quorum_cluster::{Member, Server, World};
use quorum_raft::quorum::majority;
use quorum_raft::{Index, Role};
use quorum_timeline::Session;
use quorum_words::tr;

/// The maximum number of columns in the grid of members' Raft logs. The grid shows the latest indexes, one per column.
pub(crate) const LOG_COLUMNS: u64 = 100;

/// Builds the view model of the cluster at the playhead.
pub fn frame(session: &Session) -> Frame {
    build_frame(session, &default_label, &narrate(session))
}

pub(crate) fn build_frame(
    session: &Session,
    label: MessageLabeller,
    narration: &Narration,
) -> Frame {
    let world = session.world();
    let partition_groups = connected_groups(world);
    let last_indexes = world.visible_members().map(last_index);
    let last = last_indexes.max().unwrap_or_default();
    let removed = world.removed_members();
    let unstarted_members = world.unstarted_members();
    let names = Names::from_world(world);
    let first = Index(last.0.saturating_sub(LOG_COLUMNS - 1).max(1));
    Frame {
        time: world.now(),
        event_count: world.steps(),
        health: ClusterHealth {
            write_availability: write_availability(session),
            has_violation: session.checker().is_violated()
                && session.checker().discarding_recovery().is_none(),
            ..cluster_health(world)
        },
        members: world
            .visible_members()
            .map(|member| {
                let mut view = member_view(world, member);
                if removed.contains(&member.id()) {
                    view.status_label = tr!("label.removed");
                }
                let node = member.server().map(Server::node);
                view.ballots = node.map_or_else(Vec::new, |node| ballot_views(session, node));
                view
            })
            .collect(),
        partition_sides: ordered_sides(session, &partition_groups),
        partition_groups,
        faulty_links: fault_views::faulty_links(world),
        unstarted_members,
        faults: fault_views::timed_fault_views(world, &names),
        messages_in_flight: world
            .messages_in_flight()
            .map(|flight| labelled_flight(flight, world, &names, label))
            .collect(),
        lost_messages: recent_loss_views(session, &names, label),
        clients: client_views(session),
        status_line: narration.without_emphasis(),
        replication: Default::default(),
        log: LogMatrix {
            certain_index: session.summary().certain_index_at(session.position()),
            ..build_matrix(world, (first, last), &names)
        },
        recent_events: recent_events(session, &names),
        names,
    }
}

fn write_availability(session: &Session) -> WriteAvailability {
    match session.summary().outage_at(session.position()) {
        None => WriteAvailability::Available,
        Some(outage) if outage.is_startup() => WriteAvailability::Starting,
        Some(outage) => WriteAvailability::Unavailable(outage.duration_us(session.now())),
    }
}

fn cluster_health(world: &World) -> ClusterHealth {
    let cluster = world.main_cluster();
    let running = || {
        let members = cluster.into_iter().flat_map(|id| world.members_of(id));
        members.filter_map(Member::server)
    };
    let leader = main_cluster_leader(world);
    let furthest = running().max_by_key(|server| server.node().applied_index());
    let most_current_server = leader.and_then(Member::server).or(furthest);
    let voters = most_current_server.map_or_else(
        || voters(world),
        |server| server.node().conf().voters.clone(),
    );
    // Use the worst-case fault tolerance, since a cut link can make one particular member indispensable.
    let quorum = majority(voters.len());
    let reachable = match fault_tolerance(world, &voters) {
        Some(more) => quorum + more,
        None => best_connected_voters(world, &voters).len(),
    };
    let terms = running().map(|server| server.node().term());
    let revisions = running().map(|server| server.store().revision().0);
    ClusterHealth {
        write_availability: WriteAvailability::default(),
        term: terms.max().unwrap_or_default(),
        leader: leader.map(Member::id),
        quorum,
        voters: voters.len(),
        reachable,
        revision: revisions.max().unwrap_or(1),
        disabled_rules: crate::forms::settings::modified_rule_names(world),
        has_violation: false,
    }
}

fn member_view(world: &World, member: &Member) -> MemberView {
    let id = member.id();
    let mut view = MemberView {
        id,
        name: world.display_name(member.id()),
        address: strip_scheme(member.client_url()),
        role: RoleView::Crashed,
        term: member.persistent_state().hard_state.term,
        voted_for: member.persistent_state().hard_state.vote,
        commit: member.commit_index(),
        synced: persisted_index(member),
        revision: 1,
        status_label: tr!("state.crashed"),
        learner: is_learner(world, member),
        machine: fault_views::machine_fault_view(world, member),
        ..MemberView::default()
    };
    if member.failure().is_some() {
        view.status_label = tr!("state.refuses-to-start");
    } else if member.is_shut_down() {
        view.status_label = tr!("state.shut-down");
    }
    let last = last_index(member);
    if last > Index(0) {
        let stored = &member.persistent_state().entries;
        let first = match member.server() {
            Some(server) => server.node().first_index(),
            None => stored.first().map_or(last, |entry| entry.index),
        };
        view.log = Some((first, last));
    }
    view.progress = leader_node(world)
        .filter(|leader| leader.id() != id)
        .and_then(|leader| leader.progress(id))
        .map(|progress| (progress.match_index, progress.next_index));
    if let Some(server) = member.server() {
        fill_from_server(world, member, server, &mut view);
    }
    view
}

/// Returns whether `member` is a learner, according to the leader or, if there is no leader, to `member` itself.
fn is_learner(world: &World, member: &Member) -> bool {
    let node = leader_node(world).or(member.server().map(Server::node));
    node.is_some_and(|node| node.conf().learners.contains(&member.id()))
}

fn fill_from_server(world: &World, member: &Member, server: &Server, view: &mut MemberView) {
    let node = server.node();
    view.term = node.term();
    view.voted_for = node.vote();
    view.leader = node.leader();
    view.commit = node.commit_index();
    view.applied = node.applied_index();
    view.revision = server.store().revision().0;
    view.keys = first_keys(server.store());
    (view.role, view.status_label) = match node.role() {
        Role::Follower if view.learner => (RoleView::Follower, tr!("role.learner")),
        Role::Follower => (RoleView::Follower, tr!("role.follower")),
        Role::PreCandidate => (RoleView::PreCandidate, tr!("role.asks-pre-votes")),
        Role::Candidate => (RoleView::Candidate, tr!("role.candidate")),
        Role::Leader if is_stale_leader(world, member) => (RoleView::Leader, tr!("role.believes")),
        Role::Leader => (RoleView::Leader, tr!("role.leader")),
    };
    if member.settings().paused {
        view.status_label = tr!("state.paused");
    } else if view.role != RoleView::Leader {
        view.timer = election_timer_view(world, member, server);
    }
}

pub(crate) fn election_timer_view(
    world: &World,
    member: &Member,
    server: &Server,
) -> Option<TimerView> {
    let timer = server.node().election_timer()?;
    let started = server.tick_count().saturating_sub(timer.elapsed);
    Some(TimerView {
        started: member.time_of_tick(started)?,
        expires_at: member.time_of_tick(started + timer.timeout)?,
        // A script can choose a timeout above the configured range.
        max_timeout_us: world.options().raft.election_timeout_max.max(timer.timeout)
            * quorum_cluster::TICK_US,
    })
}

/// Removes the scheme from a URL: `http://127.0.0.1:2379` becomes `127.0.0.1:2379`.
fn strip_scheme(url: &str) -> String {
    let after = url.split_once("://").map_or(url, |(_, address)| address);
    after.to_owned()
}

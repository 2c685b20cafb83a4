//! Makes a [`Frame`] of a session.

use super::ballots::ballots;
use super::client::client_views;
use super::flights::{Labeller, label, labelled_flight, labelled_losses};
use super::frame::*;
use super::inspector::member::first_keys;
use super::log::matrix;
use super::member_names::Names;
use super::members::{groups, last_index, leader, leading, stored_index, voters};
use super::news::{recent_events, sentence};
use super::quorums::{best_placed, can_lose};
use super::stage::{machine, sides::sides};
use super::wording::names::remember;
use quorum_cluster::{Member, Server, World};
use quorum_raft::quorum::majority;
use quorum_raft::{Index, Role};
use quorum_timeline::Session;
use quorum_words::tr;

/// How many columns of the log a frame holds: the latest ones.
pub const LOG_COLUMNS: u64 = 100;

/// Everything that the page draws of the session's current moment. It is [`Scene::frame`](crate::Scene::frame), and from now on
/// released functions without a frame, such as [`plain`](crate::plain), know its names.
pub fn frame(session: &Session) -> Frame {
    let frame = compose(session);
    remember(&frame.names);
    frame
}

pub(crate) fn compose(session: &Session) -> Frame {
    compose_labelled(session, &label)
}

pub(crate) fn compose_labelled(session: &Session, label: Labeller) -> Frame {
    let world = session.world();
    let groups = groups(world);
    let last = world
        .visible_members()
        .map(last_index)
        .max()
        .unwrap_or_default();
    let removed = world.removed_members();
    let unstarted = world.unstarted_members();
    let names = Names::of(world);
    let first = Index(last.0.saturating_sub(LOG_COLUMNS - 1).max(1));
    Frame {
        time: world.now(),
        step: world.steps(),
        vitals: Vitals {
            writes: writes(session),
            violated: session.checker().is_violated(),
            ..vitals(world)
        },
        members: world
            .visible_members()
            .map(|member| {
                let mut view = member_view(world, member);
                if removed.contains(&member.id()) {
                    view.note = tr!("label.removed");
                }
                let node = member.server().map(Server::node);
                view.ballots = node.map_or_else(Vec::new, |node| ballots(session, node));
                view
            })
            .collect(),
        sides: sides(session, &groups),
        groups,
        links: machine::links(world),
        unstarted,
        faults: machine::faults(world, &names),
        flights: world
            .messages_in_flight()
            .map(|flight| labelled_flight(flight, world, &names, label))
            .collect(),
        losses: labelled_losses(session, &names, label),
        clients: client_views(session),
        sentence: sentence(session, &names),
        log: LogMatrix {
            certain: session.summary().certain_index_at(session.position()),
            ..matrix(world, (first, last), &names)
        },
        recent: recent_events(session, &names),
        names,
    }
}

fn writes(session: &Session) -> WritesView {
    match session.summary().outage_at(session.position()) {
        None => WritesView::Possible,
        Some(outage) if outage.is_startup() => WritesView::Starting,
        Some(outage) => WritesView::NoneFor(outage.duration_us(session.now())),
    }
}

fn vitals(world: &World) -> Vitals {
    let cluster = world.main_cluster();
    let running = || {
        let members = cluster.into_iter().flat_map(|it| world.members_of(it));
        members.filter_map(Member::server)
    };
    let leader = leader(world);
    let furthest = running().max_by_key(|server| server.node().applied_index());
    let informed = leader.and_then(Member::server).or(furthest);
    let voters = informed.map_or_else(
        || voters(world),
        |server| server.node().conf().voters.clone(),
    );
    // Those who may fail are counted, whoever they are: a cut link can make one of them indispensable.
    let quorum = majority(voters.len());
    let reachable = match can_lose(world, &voters) {
        Some(more) => quorum + more,
        None => best_placed(world, &voters).len(),
    };
    let terms = running().map(|server| server.node().term());
    let revisions = running().map(|server| server.store().revision().0);
    Vitals {
        writes: WritesView::default(),
        term: terms.max().unwrap_or_default(),
        leader: leader.map(Member::id),
        quorum,
        voters: voters.len(),
        reachable,
        revision: revisions.max().unwrap_or(1),
        modified: super::settings::modified(world.options()),
        violated: false,
    }
}

fn member_view(world: &World, member: &Member) -> MemberView {
    let id = member.id();
    let mut view = MemberView {
        id,
        name: member.name(),
        address: address(member.client_url()),
        role: RoleView::Crashed,
        term: member.persistent_state().hard_state.term,
        voted_for: member.persistent_state().hard_state.vote,
        commit: member.commit_index(),
        synced: stored_index(member),
        revision: 1,
        note: tr!("state.crashed"),
        learner: is_learner(world, member),
        machine: machine::machine(world, member),
        ..MemberView::default()
    };
    if member.failure().is_some() {
        view.note = tr!("state.refuses-to-start");
    }
    let last = last_index(member);
    if last > Index(0) {
        let stored = member
            .persistent_state()
            .entries
            .first()
            .map(|entry| entry.index);
        let first = match member.server() {
            Some(server) => server.node().first_index(),
            None => stored.unwrap_or(last),
        };
        view.log = Some((first, last));
    }
    view.progress = leading(world)
        .filter(|leader| leader.id() != id)
        .and_then(|leader| leader.progress(id))
        .map(|progress| (progress.match_index, progress.next_index));
    if let Some(server) = member.server() {
        fill_running(world, member, server, &mut view);
    }
    view
}

/// Whether the leader counts a member among the learners; without a leader, whether it does so itself.
fn is_learner(world: &World, member: &Member) -> bool {
    let node = leading(world).or(member.server().map(Server::node));
    node.is_some_and(|node| node.conf().learners.contains(&member.id()))
}

fn fill_running(world: &World, member: &Member, server: &Server, view: &mut MemberView) {
    let node = server.node();
    view.term = node.term();
    view.voted_for = node.vote();
    view.leader = node.leader();
    view.commit = node.commit_index();
    view.applied = node.applied_index();
    view.revision = server.store().revision().0;
    view.keys = first_keys(server.store());
    // Without some rule, two may lead the same term.
    let newest = world
        .leader_of(member.data_dir_owner().cluster)
        .and_then(Member::server);
    let is_replaced = newest.is_none_or(|newest| newest.node().term() > node.term());
    (view.role, view.note) = match node.role() {
        Role::Follower if view.learner => (RoleView::Follower, tr!("role.learner")),
        Role::Follower => (RoleView::Follower, tr!("role.follower")),
        Role::PreCandidate => (RoleView::PreCandidate, tr!("role.asks-pre-votes")),
        Role::Candidate => (RoleView::Candidate, tr!("role.candidate")),
        Role::Leader if is_replaced => (RoleView::Leader, tr!("role.believes")),
        Role::Leader => (RoleView::Leader, tr!("role.leader")),
    };
    if member.settings().paused {
        view.note = tr!("state.paused");
    } else if view.role != RoleView::Leader {
        view.timer = timer(world, member, server);
    }
}

pub(crate) fn timer(world: &World, member: &Member, server: &Server) -> Option<TimerView> {
    let timer = server.node().election_timer()?;
    let started = server.tick_count().saturating_sub(timer.elapsed);
    Some(TimerView {
        started: member.time_of_tick(started)?,
        fires: member.time_of_tick(started + timer.timeout)?,
        scale_us: world.options().raft.election_timeout_max * quorum_cluster::TICK_US,
    })
}

/// A client URL without the scheme: `127.0.0.1:2379`.
fn address(url: &str) -> String {
    let after = url.split_once("://").map_or(url, |(_, address)| address);
    after.to_owned()
}

//! Builds the `Frame` that the stage (cluster diagram) draws for one moment of an incident. It contains only what the
//! etcd logs show, so members have no Raft log and no timers.

use super::sequence::{MAX_VOTE_FLIGHT_US, vote_label, votes_between};
use super::{IncidentViewModel, member_id};
use quorum_base::SharedSort;
use quorum_cluster::Address;
use quorum_incident::stamp::{self, Timestamp};
use quorum_incident::{Finding, FindingKind, MemberState, StateInterval, sentences};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::{FlightId, SimTime};
use quorum_view::flights::flight_view;
use quorum_view::{
    BallotView, ClusterHealth, Frame, InFlightMessageView, LinkView, LogMatrix, LostMessageView,
    MachineView, MemberView, RoleView, TextSpan,
};
use quorum_words::tr;
use std::collections::BTreeSet;

/// The longest member name that fits on the stage (cluster diagram).
const MAX_NAME_CHARS: usize = 16;
/// The time for which a lost vote message stays visible, in microseconds of log time.
const LOST_MESSAGE_VISIBLE_US: i64 = 3_000;
/// The maximum age of a vote message that counts as part of the current election.
const ELECTION_WINDOW_US: i64 = 200_000;

pub(crate) fn frame(model: &IncidentViewModel, now: SimTime) -> Frame {
    let at = model.timestamp(now);
    let incident = &model.incident;
    let ids: Vec<NodeId> = (0..incident.members.len()).map(member_id).collect();
    let names = model.names().abbreviate_all(&ids, MAX_NAME_CHARS);
    let view = |(index, name)| member_view(model, index, name, at);
    let members: Vec<MemberView> = names.into_iter().enumerate().map(view).collect();
    let leader = members
        .iter()
        .filter(|member| member.role == RoleView::Leader)
        .max_by_key(|member| member.term);
    let cut = cut_links(model, at);
    let is_running = |view: &&MemberView| view.role != RoleView::Crashed && !view.machine.paused;
    let running = members.iter().filter(is_running).count();
    let partition_groups = connected_groups(&members, &cut);
    let known_voters = Some(incident.max_voters).filter(|count| *count > 0);
    let voters = known_voters.unwrap_or(members.len());
    let term = members.iter().map(|member| member.term).max();
    let largest = partition_groups.iter().map(Vec::len).max().unwrap_or(0);
    let (messages_in_flight, lost_messages) = flights_and_losses(model, at);
    Frame {
        replication: quorum_view::replication::ReplicationView::from_incident(&members),
        partition_sides: partition_groups.clone(),
        time: now,
        event_count: now.0,
        health: ClusterHealth {
            term: term.unwrap_or_default(),
            leader: leader.map(|leader| leader.id),
            quorum: voters / 2 + 1,
            voters,
            reachable: running.min(largest),
            ..ClusterHealth::default()
        },
        names: model.names(),
        members,
        faulty_links: link_views(&cut),
        partition_groups,
        messages_in_flight,
        lost_messages,
        status_line: vec![TextSpan::Text(status_text(model, at))],
        log: LogMatrix {
            first: Index(1),
            ..LogMatrix::default()
        },
        ..Frame::default()
    }
}

fn state_interval_at(
    model: &IncidentViewModel,
    index: usize,
    at: Timestamp,
) -> Option<&StateInterval> {
    let intervals = &model.incident.state_timelines[index];
    let after = intervals.partition_point(|interval| interval.from <= at);
    intervals[..after].last()
}

fn member_view(model: &IncidentViewModel, index: usize, name: String, at: Timestamp) -> MemberView {
    let interval = state_interval_at(model, index, at).copied();
    let state = match interval {
        // A log may start in the middle of a term. The member's role is unknown until a line names the term.
        Some(interval) if (interval.state, interval.term) != (MemberState::Follower, 0) => {
            interval.state
        }
        _ => MemberState::Unknown,
    };
    let is_inferred = interval.is_none_or(|interval| interval.is_inferred);
    let role = match state {
        MemberState::Unknown | MemberState::Follower | MemberState::Paused => RoleView::Follower,
        MemberState::Candidate => RoleView::Candidate,
        MemberState::Leader => RoleView::Leader,
        MemberState::Down => RoleView::Crashed,
    };
    let status_label = match (state, is_inferred) {
        (MemberState::Unknown, _) => tr!("incident.note-unknown"),
        (MemberState::Paused, _) => tr!("incident.note-paused"),
        (MemberState::Down, true) => tr!("incident.note-ended"),
        (MemberState::Down, false) => tr!("incident.note-stopped"),
        (MemberState::Leader, false) => tr!("role.leader"),
        (MemberState::Follower, false) => tr!("role.follower"),
        (MemberState::Candidate, false) => tr!("role.candidate"),
        (_, true) => tr!("incident.note-others"),
    };
    let info = &model.incident.members[index];
    MemberView {
        id: member_id(index),
        name,
        address: info.peer_urls.first().cloned().unwrap_or_default(),
        role,
        term: Term(interval.map_or(0, |interval| interval.term)),
        ballots: match role {
            RoleView::Candidate => candidate_ballots(model, index, at),
            _ => Vec::new(),
        },
        status_label,
        machine: MachineView {
            paused: state == MemberState::Paused,
            ..MachineView::default()
        },
        ..MemberView::default()
    }
}

/// Returns the state of each member's vote in the latest election that `candidate` started before `at`.
fn candidate_ballots(
    model: &IncidentViewModel,
    candidate: usize,
    at: Timestamp,
) -> Vec<(NodeId, BallotView)> {
    let ballot = |voter: usize| {
        if voter == candidate {
            return BallotView::Granted;
        }
        let between = votes_between(model, at - ELECTION_WINDOW_US, at).map(|(_, vote)| vote);
        let between = between.filter(|vote| {
            (vote.from, vote.to) == (candidate, voter) || (vote.from, vote.to) == (voter, candidate)
        });
        let last = between.last();
        match last.and_then(|vote| Some((vote.granted?, vote.arrived?))) {
            Some((true, arrived)) if arrived <= at => BallotView::Granted,
            Some((false, arrived)) if arrived <= at => BallotView::Refused,
            _ if last.is_some() => BallotView::InFlight,
            _ => BallotView::NotAsked,
        }
    };
    let voters = 0..model.incident.members.len();
    let ballots = voters.map(|voter| (member_id(voter), ballot(voter)));
    ballots.collect()
}

/// Returns the network links that are cut at time `at`, each in both directions.
fn cut_links(model: &IncidentViewModel, at: Timestamp) -> BTreeSet<(NodeId, NodeId)> {
    let findings = model.incident.findings.iter();
    let cuts = findings.filter(|finding| matches!(finding.kind, FindingKind::Partitioned { .. }));
    let mut links = BTreeSet::new();
    for cut in cuts.filter(|cut| cut.from <= at && cut.until.is_none_or(|until| at < until)) {
        for id in cut.members.iter().copied().map(member_id) {
            let others = cut.kind.other_members().into_iter().map(member_id);
            links.extend(others.flat_map(|other| [(id, other), (other, id)]));
        }
    }
    links
}

/// Returns the groups of members that can reach each other, directly or through other members, largest group first.
fn connected_groups(members: &[MemberView], cut: &BTreeSet<(NodeId, NodeId)>) -> Vec<Vec<NodeId>> {
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for member in members {
        let is_linked = |other: &NodeId| !cut.contains(&(member.id, *other));
        let reached = groups.extract_if(.., |group| group.iter().any(is_linked));
        let mut joined: Vec<NodeId> = reached.flatten().chain([member.id]).collect();
        joined.shared_sort();
        groups.push(joined);
    }
    groups.shared_sort_by_key(|group| std::cmp::Reverse(group.len()));
    groups
}

fn link_views(cut: &BTreeSet<(NodeId, NodeId)>) -> Vec<LinkView> {
    let view = |&(from, to): &(NodeId, NodeId)| LinkView {
        from: Address::Member(from),
        to: Address::Member(to),
        cut: true,
        is_tls_rejected: false,
        held: false,
        loss_ppm: 0,
        duplicate_ppm: 0,
        delay_us: None,
        label: tr!("state.cut").to_owned(),
    };
    cut.iter().map(view).collect()
}

/// Returns the vote messages in flight at time `at`, and the recently lost vote messages that are still displayed.
fn flights_and_losses(
    model: &IncidentViewModel,
    at: Timestamp,
) -> (Vec<InFlightMessageView>, Vec<LostMessageView>) {
    let (mut flights, mut losses) = (Vec::new(), Vec::new());
    for (id, vote) in votes_between(model, at - MAX_VOTE_FLIGHT_US, at) {
        let arrives = vote.arrived.unwrap_or(vote.sent + LOST_MESSAGE_VISIBLE_US);
        if arrives < at {
            continue;
        }
        let ends = [vote.from, vote.to].map(|index| Address::Member(member_id(index)));
        let times = (model.sim_time(vote.sent), model.sim_time(arrives));
        let message = flight_view(FlightId(id as u64), ends.into(), times, vote_label(vote));
        match vote.arrived {
            Some(_) => flights.push(message),
            None => losses.push(LostMessageView {
                at: message.sent.after(LOST_MESSAGE_VISIBLE_US as u64 / 2),
                message,
                reason: tr!("incident.no-answer").to_owned(),
            }),
        }
    }
    (flights, losses)
}

/// Returns the status line for time `at`. It describes the most recent event: a member becoming leader or candidate, or
/// the start of a problem diagnosed from the logs.
fn status_text(model: &IncidentViewModel, at: Timestamp) -> String {
    let incident = &model.incident;
    let name = |index: usize| &incident.members[index].name;
    let with_time =
        |from: Timestamp, text: String| (from, format!("{}: {text}", stamp::format_time(from, 3)));
    let leaderships = incident
        .leaderships
        .iter()
        .filter(|leadership| leadership.from <= at);
    let elected = leaderships.map(|leadership| {
        let (member, term) = (name(leadership.leader), leadership.term);
        let text = match (leadership.is_election_logged, term) {
            (true, _) => tr!("time.elected", member = member, term = term),
            (false, 0) => tr!("question.leads", who = member),
            (false, _) => tr!("stage.leads", member = member, term = term),
        };
        with_time(leadership.from, text)
    });
    let campaigns = incident
        .state_timelines
        .iter()
        .enumerate()
        .filter_map(|(index, _)| {
            let interval = state_interval_at(model, index, at)
                .filter(|interval| interval.state == MemberState::Candidate)?;
            let text = tr!("incident.campaigns", who = name(index));
            Some(with_time(interval.from, text))
        });
    let summary = sentences::describe_findings(incident);
    let started = incident.findings.iter().zip(summary);
    // An ordinary start is no event, but one with `--force-new-cluster` is.
    let is_event =
        |finding: &Finding| finding.kind != FindingKind::ClusterStarted || finding.until.is_some();
    let started = started.filter(|(finding, _)| finding.from <= at && is_event(finding));
    let started = started.map(|(finding, summary)| (finding.from, summary.headline));
    let events = elected.chain(campaigns).chain(started);
    let last = events.max_by_key(|(from, _)| *from);
    last.map_or_else(String::new, |(_, text)| text)
}

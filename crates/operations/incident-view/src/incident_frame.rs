//! One moment of an incident, as the stage draws it. What no line says is not invented: the members have no logs and no
//! timers here.

use super::sequence::{VOTE_LOOKBACK_US, vote_label, votes_between};
use super::{DrawnIncident, member_id};
use quorum_base::SharedSort;
use quorum_cluster::Address;
use quorum_incident::stamp::{self, Timestamp};
use quorum_incident::{FindingKind, MemberState, StateInterval, sentences};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::{FlightId, SimTime};
use quorum_view::internal::flight_view;
use quorum_view::{
    BallotView, FlightView, Frame, LinkView, LogMatrix, LossView, MachineView, MemberView,
    RoleView, TextSpan, Vitals,
};
use quorum_words::tr;
use std::collections::BTreeSet;

/// As many letters of a name have room on the ring.
const MAX_NAME_CHARS: usize = 16;
/// How long a lost message is shown, in microseconds of the logs.
const LOSS_VISIBLE_US: i64 = 3_000;
/// Only votes that were sent within this time, in microseconds, belong to the current election.
const ELECTION_WINDOW_US: i64 = 200_000;

pub fn frame(drawn: &DrawnIncident, now: SimTime) -> Frame {
    let at = drawn.timestamp(now);
    let incident = &drawn.incident;
    let ids: Vec<NodeId> = (0..incident.members.len()).map(member_id).collect();
    let names = drawn
        .names()
        .abbreviated(&ids, MAX_NAME_CHARS)
        .into_iter()
        .enumerate();
    let members: Vec<MemberView> = names
        .map(|(index, name)| member_view(drawn, index, name, at))
        .collect();
    let leader = members
        .iter()
        .filter(|member| member.role == RoleView::Leader)
        .max_by_key(|member| member.term);
    let cut = cut_links(drawn, at);
    let running = members
        .iter()
        .filter(|member| member.role != RoleView::Crashed && !member.machine.paused);
    let running = running.count();
    let groups = connected_groups(&members, &cut);
    let voters = Some(incident.voters)
        .filter(|known| *known > 0)
        .unwrap_or(members.len());
    let largest = groups.iter().map(Vec::len).max().unwrap_or(0);
    let (flights, losses) = flights_and_losses(drawn, at);
    Frame {
        sides: groups.clone(),
        time: now,
        step: now.0,
        vitals: Vitals {
            term: members
                .iter()
                .map(|member| member.term)
                .max()
                .unwrap_or_default(),
            leader: leader.map(|leader| leader.id),
            quorum: voters / 2 + 1,
            voters,
            reachable: running.min(largest),
            ..Vitals::default()
        },
        names: drawn.names(),
        members,
        links: link_views(&cut),
        groups,
        flights,
        losses,
        sentence: vec![TextSpan::Text(status_text(drawn, at))],
        log: LogMatrix {
            first: Index(1),
            ..LogMatrix::default()
        },
        ..Frame::default()
    }
}

fn interval_at(drawn: &DrawnIncident, index: usize, at: Timestamp) -> Option<&StateInterval> {
    let intervals = &drawn.incident.lanes[index];
    let after = intervals.partition_point(|interval| interval.from <= at);
    intervals[..after].last()
}

fn member_view(drawn: &DrawnIncident, index: usize, name: String, at: Timestamp) -> MemberView {
    let interval = interval_at(drawn, index, at).copied();
    let state = match interval {
        // A log may begin in the middle of a term. Until a line names it, nobody knows whether the member follows.
        Some(interval) if (interval.standing, interval.term) != (MemberState::Follower, 0) => {
            interval.standing
        }
        _ => MemberState::Unknown,
    };
    let is_inferred = interval.is_none_or(|interval| interval.is_concluded);
    let role = match state {
        MemberState::Unknown | MemberState::Follower | MemberState::Paused => RoleView::Follower,
        MemberState::Candidate => RoleView::Candidate,
        MemberState::Leader => RoleView::Leader,
        MemberState::Down => RoleView::Crashed,
    };
    let note = match (state, is_inferred) {
        (MemberState::Unknown, _) => tr!("incident.note-unknown"),
        (MemberState::Paused, _) => tr!("incident.note-paused"),
        (MemberState::Down, true) => tr!("incident.note-ended"),
        (MemberState::Down, false) => tr!("incident.note-stopped"),
        (MemberState::Leader, false) => tr!("role.leader"),
        (MemberState::Follower, false) => tr!("role.follower"),
        (MemberState::Candidate, false) => tr!("role.candidate"),
        (_, true) => tr!("incident.note-others"),
    };
    let info = &drawn.incident.members[index];
    MemberView {
        id: member_id(index),
        name,
        address: info.addresses.first().cloned().unwrap_or_default(),
        role,
        term: Term(interval.map_or(0, |interval| interval.term)),
        ballots: match role {
            RoleView::Candidate => ballots(drawn, index, at),
            _ => Vec::new(),
        },
        note,
        machine: MachineView {
            paused: state == MemberState::Paused,
            ..MachineView::default()
        },
        ..MemberView::default()
    }
}

/// What each member has answered in the latest election of a candidate.
fn ballots(drawn: &DrawnIncident, candidate: usize, at: Timestamp) -> Vec<(NodeId, BallotView)> {
    let voters = 0..drawn.incident.members.len();
    let ballot = |voter: usize| {
        if voter == candidate {
            return BallotView::Granted;
        }
        let between = votes_between(drawn, at - ELECTION_WINDOW_US, at).map(|(_, vote)| vote);
        let between = between.filter(|vote| {
            (vote.from, vote.to) == (candidate, voter) || (vote.from, vote.to) == (voter, candidate)
        });
        let last = between.last();
        match last.and_then(|vote| Some((vote.answer?, vote.arrived?))) {
            Some((granted, arrived)) if arrived <= at => {
                if granted {
                    BallotView::Granted
                } else {
                    BallotView::Refused
                }
            }
            _ if last.is_some() => BallotView::InFlight,
            _ => BallotView::NotAsked,
        }
    };
    voters
        .map(|voter| (member_id(voter), ballot(voter)))
        .collect()
}

/// The links that are cut, in both directions.
fn cut_links(drawn: &DrawnIncident, at: Timestamp) -> BTreeSet<(NodeId, NodeId)> {
    let findings = drawn.incident.findings.iter();
    let cuts = findings.filter(|finding| matches!(finding.what, FindingKind::CutOff { .. }));
    let mut links = BTreeSet::new();
    for cut in cuts.filter(|cut| cut.from <= at && cut.until.is_none_or(|until| at < until)) {
        for id in cut.members.iter().copied().map(member_id) {
            let others = cut.what.other_members().into_iter().map(member_id);
            links.extend(others.flat_map(|other| [(id, other), (other, id)]));
        }
    }
    links
}

/// The groups of members that can reach each other, if only through others, the largest first.
fn connected_groups(members: &[MemberView], cut: &BTreeSet<(NodeId, NodeId)>) -> Vec<Vec<NodeId>> {
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for member in members {
        let is_reached = |group: &mut Vec<NodeId>| {
            group
                .iter()
                .any(|other| !cut.contains(&(member.id, *other)))
        };
        let mut joined: Vec<NodeId> = groups
            .extract_if(.., is_reached)
            .flatten()
            .chain([member.id])
            .collect();
        joined.shared_sort();
        groups.push(joined);
    }
    groups.shared_sort_by_key(|group| std::cmp::Reverse(group.len()));
    groups
}

fn link_views(cut: &BTreeSet<(NodeId, NodeId)>) -> Vec<LinkView> {
    cut.iter()
        .copied()
        .map(|(from, to)| LinkView {
            from: Address::Member(from),
            to: Address::Member(to),
            cut: true,
            refused: false,
            held: false,
            loss_ppm: 0,
            duplicate_ppm: 0,
            delay_us: None,
            label: tr!("state.cut").to_owned(),
        })
        .collect()
}

/// The votes that are in flight, and those that were lost just now.
fn flights_and_losses(drawn: &DrawnIncident, at: Timestamp) -> (Vec<FlightView>, Vec<LossView>) {
    let (mut flights, mut losses) = (Vec::new(), Vec::new());
    for (id, vote) in votes_between(drawn, at - VOTE_LOOKBACK_US, at) {
        let arrives = vote.arrived.unwrap_or(vote.sent + LOSS_VISIBLE_US);
        if arrives < at {
            continue;
        }
        let ends = [vote.from, vote.to].map(|index| Address::Member(member_id(index)));
        let flight = flight_view(
            FlightId(id as u64),
            ends.into(),
            (drawn.sim_time(vote.sent), drawn.sim_time(arrives)),
            vote_label(vote),
        );
        match vote.arrived {
            Some(_) => flights.push(flight),
            None => losses.push(LossView {
                at: flight.sent.after(LOSS_VISIBLE_US as u64 / 2),
                flight,
                reason: tr!("incident.no-answer").to_owned(),
            }),
        }
    }
    (flights, losses)
}

/// Says what happened last.
fn status_text(drawn: &DrawnIncident, at: Timestamp) -> String {
    let incident = &drawn.incident;
    let name = |index: usize| &incident.members[index].name;
    let with_time =
        |from: Timestamp, text: String| (from, format!("{}: {text}", stamp::format_time(from, 3)));
    let elected = incident
        .reigns
        .iter()
        .filter(|reign| reign.from <= at)
        .map(|reign| {
            let (member, term) = (name(reign.leader), reign.term);
            let text = match (reign.elected, term) {
                (true, _) => tr!("time.elected", member = member, term = term),
                (false, 0) => tr!("question.leads", who = member),
                (false, _) => tr!("stage.leads", member = member, term = term),
            };
            with_time(reign.from, text)
        });
    let campaigns = incident.lanes.iter().enumerate().filter_map(|(index, _)| {
        let interval = interval_at(drawn, index, at)
            .filter(|interval| interval.standing == MemberState::Candidate)?;
        Some(with_time(
            interval.from,
            tr!("incident.campaigns", who = name(index)),
        ))
    });
    let summary = sentences::describe_findings(incident);
    let started = incident.findings.iter().zip(summary);
    let started =
        started.filter(|(finding, _)| finding.from <= at && finding.what != FindingKind::Began);
    let started = started.map(|(finding, summary)| (finding.from, summary.what));
    let last = elected
        .chain(campaigns)
        .chain(started)
        .max_by_key(|(from, _)| *from);
    last.map_or_else(String::new, |(_, text)| text)
}

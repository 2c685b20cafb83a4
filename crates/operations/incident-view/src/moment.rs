//! One moment of an incident, as the stage draws it. What no line says is not invented: the members have no logs and no
//! timers here.

use super::sequence::{LONGEST, label, sent_between};
use super::{DrawnIncident, member};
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
const LETTERS: usize = 16;
/// How long a lost message is shown, in microseconds of the logs.
const SEEN: i64 = 3_000;
/// Only votes that were sent within this time, in microseconds, belong to the current election.
const ELECTION: i64 = 200_000;

pub fn frame(drawn: &DrawnIncident, now: SimTime) -> Frame {
    let at = drawn.moment(now);
    let incident = &drawn.incident;
    let ids: Vec<NodeId> = (0..incident.members.len()).map(member).collect();
    let names = drawn
        .names()
        .abbreviated(&ids, LETTERS)
        .into_iter()
        .enumerate();
    let members: Vec<MemberView> = names
        .map(|(place, name)| member_view(drawn, place, name, at))
        .collect();
    let leader = members
        .iter()
        .filter(|member| member.role == RoleView::Leader)
        .max_by_key(|member| member.term);
    let cut = cut(drawn, at);
    let running = members
        .iter()
        .filter(|member| member.role != RoleView::Crashed && !member.machine.paused);
    let running = running.count();
    let groups = groups(&members, &cut);
    let voters = Some(incident.voters)
        .filter(|known| *known > 0)
        .unwrap_or(members.len());
    let largest = groups.iter().map(Vec::len).max().unwrap_or(0);
    let (flights, losses) = flights(drawn, at);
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
        links: links(&cut),
        groups,
        flights,
        losses,
        sentence: vec![TextSpan::Text(sentence(drawn, at))],
        log: LogMatrix {
            first: Index(1),
            ..LogMatrix::default()
        },
        ..Frame::default()
    }
}

fn stretch(drawn: &DrawnIncident, place: usize, at: Timestamp) -> Option<&StateInterval> {
    let stretches = &drawn.incident.lanes[place];
    let after = stretches.partition_point(|stretch| stretch.from <= at);
    stretches[..after].last()
}

fn member_view(drawn: &DrawnIncident, place: usize, name: String, at: Timestamp) -> MemberView {
    let stretch = stretch(drawn, place, at).copied();
    let standing = match stretch {
        // A log may begin in the middle of a term. Until a line names it, nobody knows whether the member follows.
        Some(stretch) if (stretch.standing, stretch.term) != (MemberState::Follower, 0) => {
            stretch.standing
        }
        _ => MemberState::Unknown,
    };
    let concluded = stretch.is_none_or(|stretch| stretch.is_concluded);
    let role = match standing {
        MemberState::Unknown | MemberState::Follower | MemberState::Paused => RoleView::Follower,
        MemberState::Candidate => RoleView::Candidate,
        MemberState::Leader => RoleView::Leader,
        MemberState::Down => RoleView::Crashed,
    };
    let note = match (standing, concluded) {
        (MemberState::Unknown, _) => tr!("incident.note-unknown"),
        (MemberState::Paused, _) => tr!("incident.note-paused"),
        (MemberState::Down, true) => tr!("incident.note-ended"),
        (MemberState::Down, false) => tr!("incident.note-stopped"),
        (MemberState::Leader, false) => tr!("role.leader"),
        (MemberState::Follower, false) => tr!("role.follower"),
        (MemberState::Candidate, false) => tr!("role.candidate"),
        (_, true) => tr!("incident.note-others"),
    };
    let one = &drawn.incident.members[place];
    MemberView {
        id: member(place),
        name,
        address: one.addresses.first().cloned().unwrap_or_default(),
        role,
        term: Term(stretch.map_or(0, |stretch| stretch.term)),
        ballots: match role {
            RoleView::Candidate => ballots(drawn, place, at),
            _ => Vec::new(),
        },
        note,
        machine: MachineView {
            paused: standing == MemberState::Paused,
            ..MachineView::default()
        },
        ..MemberView::default()
    }
}

/// What each member has answered in the latest election of a candidate.
fn ballots(drawn: &DrawnIncident, candidate: usize, at: Timestamp) -> Vec<(NodeId, BallotView)> {
    let places = 0..drawn.incident.members.len();
    let ballot = |voter: usize| {
        if voter == candidate {
            return BallotView::Granted;
        }
        let between = sent_between(drawn, at - ELECTION, at).map(|(_, vote)| vote);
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
    places.map(|voter| (member(voter), ballot(voter))).collect()
}

/// The links that are cut, in both directions.
fn cut(drawn: &DrawnIncident, at: Timestamp) -> BTreeSet<(NodeId, NodeId)> {
    let findings = drawn.incident.findings.iter();
    let cuts = findings.filter(|finding| matches!(finding.what, FindingKind::CutOff { .. }));
    let mut links = BTreeSet::new();
    for cut in cuts.filter(|cut| cut.from <= at && cut.until.is_none_or(|until| at < until)) {
        for one in cut.members.iter().copied().map(member) {
            let others = cut.what.other_members().into_iter().map(member);
            links.extend(others.flat_map(|other| [(one, other), (other, one)]));
        }
    }
    links
}

/// The groups of members that can reach each other, if only through others, the largest first.
fn groups(members: &[MemberView], cut: &BTreeSet<(NodeId, NodeId)>) -> Vec<Vec<NodeId>> {
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for one in members {
        let is_reached =
            |group: &mut Vec<NodeId>| group.iter().any(|other| !cut.contains(&(one.id, *other)));
        let mut joined: Vec<NodeId> = groups
            .extract_if(.., is_reached)
            .flatten()
            .chain([one.id])
            .collect();
        joined.shared_sort();
        groups.push(joined);
    }
    groups.shared_sort_by_key(|group| std::cmp::Reverse(group.len()));
    groups
}

fn links(cut: &BTreeSet<(NodeId, NodeId)>) -> Vec<LinkView> {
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
fn flights(drawn: &DrawnIncident, at: Timestamp) -> (Vec<FlightView>, Vec<LossView>) {
    let (mut flights, mut losses) = (Vec::new(), Vec::new());
    for (number, vote) in sent_between(drawn, at - LONGEST, at) {
        let arrives = vote.arrived.unwrap_or(vote.sent + SEEN);
        if arrives < at {
            continue;
        }
        let ends = [vote.from, vote.to].map(|place| Address::Member(member(place)));
        let flight = flight_view(
            FlightId(number as u64),
            ends.into(),
            (drawn.time(vote.sent), drawn.time(arrives)),
            label(vote),
        );
        match vote.arrived {
            Some(_) => flights.push(flight),
            None => losses.push(LossView {
                at: flight.sent.after(SEEN as u64 / 2),
                flight,
                reason: tr!("incident.no-answer").to_owned(),
            }),
        }
    }
    (flights, losses)
}

/// Says what happened last.
fn sentence(drawn: &DrawnIncident, at: Timestamp) -> String {
    let incident = &drawn.incident;
    let name = |place: usize| &incident.members[place].name;
    let told_at =
        |from: Timestamp, what: String| (from, format!("{}: {what}", stamp::format_time(from, 3)));
    let elected = incident
        .reigns
        .iter()
        .filter(|reign| reign.from <= at)
        .map(|reign| {
            let (member, term) = (name(reign.leader), reign.term);
            let what = match (reign.elected, term) {
                (true, _) => tr!("time.elected", member = member, term = term),
                (false, 0) => tr!("question.leads", who = member),
                (false, _) => tr!("stage.leads", member = member, term = term),
            };
            told_at(reign.from, what)
        });
    let asks = incident.lanes.iter().enumerate().filter_map(|(place, _)| {
        let stretch = stretch(drawn, place, at)
            .filter(|stretch| stretch.standing == MemberState::Candidate)?;
        Some(told_at(
            stretch.from,
            tr!("incident.campaigns", who = name(place)),
        ))
    });
    let told = sentences::describe_findings(incident);
    let begun = incident.findings.iter().zip(told);
    let begun =
        begun.filter(|(finding, _)| finding.from <= at && finding.what != FindingKind::Began);
    let begun = begun.map(|(finding, told)| (finding.from, told.what));
    let last = elected
        .chain(asks)
        .chain(begun)
        .max_by_key(|(from, _)| *from);
    last.map_or_else(String::new, |(_, what)| what)
}

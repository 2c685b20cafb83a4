//! Why is there no leader, or why does this one lead?

use super::case::{Case, LOOK_BACK, reason};
use super::{Reason, Tone, Topic, Why};
use crate::members::{campaigner, leading, next_timeout, unfinished_write, voters};
use crate::packets::at;
use crate::quorums::best_placed;
use crate::wording::phrase::word;
use quorum_cluster::{TICK_US, TraceEvent, TraceEventKind};
use quorum_raft::quorum::majority;
use quorum_raft::rules::Rule;
use quorum_raft::{Ballot, Event, Node, NodeId, Role, RoleReason, Term, VoteRefusal, VoteVerdict};
use quorum_timeline::{MarkerKind, Position};
use quorum_words::key;

pub(super) fn why(case: &Case) -> Why {
    match leading(case.world) {
        Some(leader) => leads(case, leader),
        None => nobody(case),
    }
}

/// The question: why this one leads, or why nobody does.
pub(super) fn question(case: &Case) -> Why {
    match leading(case.world) {
        Some(leader) => {
            let name = [("member", case.member(leader.id()))];
            Why::new(Tone::Good, key!("why.leader.leads?"), &name)
        }
        None => Why::new(Tone::Open, key!("why.leader.none?"), &[]),
    }
}

/// How the leader was elected.
fn leads(case: &Case, leader: &Node) -> Why {
    let (id, term) = (leader.id(), leader.term());
    let mut why = question(case);
    // It may have been elected long ago.
    let elected = case.marked(&|what| *what == MarkerKind::Elected(id, term));
    let case = &case.around(elected.unwrap_or(case.session.position()));
    let campaign = |fact: &TraceEventKind| role_of(fact) == Some((id, Role::Candidate, term));
    let votes = |fact: &TraceEventKind| match fact {
        TraceEventKind::Learned { member, event } if *member == id => match event {
            Event::VoteCounted { verdict, pre, .. } => !pre && *verdict == VoteVerdict::Granted,
            Event::RoleChanged { term: changed, .. } => *changed == term,
            _ => false,
        },
        _ => false,
    };
    let election = case.since(&campaign, &votes);
    why.add(election.first().and_then(|first| silent(case, first)));
    let began = election.first().filter(|first| campaign(&first.fact));
    why.add(began.and_then(|began| first_timer(case, id, began)));
    for event in &election {
        why.tell(case, Some(event));
        if began == Some(event) {
            let fills = [
                ("member", case.member(id)),
                ("needed", word(majority(voters(case.world).len()))),
            ];
            why.say(Some(at(event)), key!("why.leader.own-vote"), &fills);
        }
    }
    why.rule = case.rule(Rule::MajorityQuorum);
    why
}

/// Why it was this member that campaigned: its timer ran out before those of the others. `None` if it was told to.
fn first_timer(case: &Case, id: NodeId, campaign: &TraceEvent) -> Option<Reason> {
    let ran_out = case.last(&|fact| {
        matches!(fact, TraceEventKind::Learned { member, event: Event::RoleChanged { reason, .. } }
            if (*member, *reason) == (id, RoleReason::ElectionTimeout))
    })?;
    let raft = &case.world.options().raft;
    let longest_us = raft.election_timeout_max * TICK_US;
    // Only a pre-vote lies between the timeout and the campaign, which takes less time than another timeout.
    if campaign.time.since(ran_out.time) > longest_us {
        return None;
    }
    let fills = [
        ("member", case.member(id)),
        ("from", word(raft.election_timeout)),
        ("to", word(raft.election_timeout_max)),
    ];
    let at = Some(at(ran_out));
    Some(reason(at, key!("why.leader.first-timer"), &fills))
}

/// Why the others heard nothing of the last leader before this campaign: it was waiting for its disk.
fn silent(case: &Case, campaign: &TraceEvent) -> Option<Reason> {
    let raft = &case.world.options().raft;
    if raft.async_storage_writes {
        return None;
    }
    let before = || {
        let facts = case.back().take(LOOK_BACK);
        facts.skip_while(|event| event.step >= campaign.step)
    };
    let roles = before().filter_map(|event| role_of(&event.fact));
    let (leader, ..) = { roles }.find(|(_, role, _)| *role == Role::Leader)?;
    let began = unfinished_write(before(), leader).map(at);
    let heartbeat_us = raft.heartbeat_interval * TICK_US;
    let is_long = |began: &Position| campaign.time.since(began.time) >= heartbeat_us;
    let began = began.filter(is_long)?;
    Some(case.of(leader, Some(began), key!("why.leader.silent")))
}

/// The member, its new role and its term, if the fact is a change of role.
pub(super) fn role_of(fact: &TraceEventKind) -> Option<(NodeId, Role, Term)> {
    match fact {
        TraceEventKind::Learned {
            member,
            event: Event::RoleChanged { role, term, .. },
        } => Some((*member, *role, *term)),
        _ => None,
    }
}

fn nobody(case: &Case) -> Why {
    let mut why = question(case);
    why.last_leader(case);
    if why.too_few(case) {
        return why;
    }
    match campaigner(case.world) {
        Some(candidate) => why.campaign(case, candidate),
        None => why.timers(case),
    }
    why
}

impl Why {
    /// Adds who led before, and how that ended. The outline of the run knows when, since a long run takes long to read.
    fn last_leader(&mut self, case: &Case) {
        let is_election = |what: &MarkerKind| matches!(what, MarkerKind::Elected(..));
        let Some(at) = case.marked(&is_election) else {
            self.say(None, key!("why.leader.never"), &[]);
            return;
        };
        let led =
            |fact: &TraceEventKind| role_of(fact).filter(|(_, role, _)| *role == Role::Leader);
        let elected = case.around(at).last(&|fact| led(fact).is_some());
        let leader = elected.and_then(|event| led(&event.fact));
        self.tell(case, elected);
        if let (Some((leader, ..)), Some(at)) = (leader, case.vacant_since()) {
            let ended = case.around(at).last(&|fact| concerns(fact, leader));
            self.tell(case, ended);
        }
    }

    /// Whether no side of the network has a running majority. If so, explains it.
    fn too_few(&mut self, case: &Case) -> bool {
        let voters = voters(case.world);
        let needed = majority(voters.len());
        let together = best_placed(case.world, &voters);
        let most = together.len();
        if most >= needed {
            return false;
        }
        let fills = [
            ("most", word(most)),
            ("voters", word(voters.len())),
            ("needed", word(needed)),
        ];
        self.say(None, key!("why.leader.too-few"), &fills);
        for id in &voters {
            self.add(case.down(*id));
            self.add(case.paused(*id));
        }
        // Running voters that are cut off from these, in either direction.
        if let Some(centre) = together.first() {
            let runs = |id: NodeId| case.down(id).is_none() && case.paused(id).is_none();
            let mut apart = voters
                .iter()
                .filter(|id| !together.contains(id) && runs(**id));
            let cut = apart.find_map(|other| {
                let there = case.barrier(*centre, *other);
                there.or_else(|| case.barrier(*other, *centre))
            });
            self.add(cut);
        }
        self.rule = case.rule(Rule::MajorityQuorum);
        true
    }

    /// Explains a campaign that is under way.
    fn campaign(&mut self, case: &Case, candidate: &Node) {
        let (id, pre) = (candidate.id(), candidate.role() == Role::PreCandidate);
        let began = case.last(&|fact| {
            role_of(fact).is_some_and(|(member, role, _)| (member, role) == (id, candidate.role()))
        });
        let ballots = candidate.ballots();
        let granted = |(_, ballot): &&(NodeId, Option<Ballot>)| *ballot == Some(Ballot::Granted);
        let fills = [
            ("member", case.member(id)),
            ("votes", word(ballots.iter().filter(granted).count())),
            ("needed", word(majority(ballots.len()))),
        ];
        let (key, rule) = match pre {
            true => (key!("why.leader.pre-campaign"), Rule::PreVote),
            false => (key!("why.leader.campaign"), Rule::MajorityQuorum),
        };
        let term = match pre {
            true => candidate.term().next(),
            false => candidate.term(),
        };
        self.say(began.map(at), key, &fills);
        self.rule = case.rule(rule);
        for (voter, ballot) in ballots {
            if voter == id || ballot == Some(Ballot::Granted) {
                continue;
            }
            let vote = Topic::Vote {
                candidate: id,
                voter,
                term,
                pre,
            };
            let refused = refusal(case, (id, voter), term, pre);
            if let Some((event, reason)) = refused {
                if let VoteRefusal::LogBehind { .. } = reason {
                    self.rule = case.rule(Rule::UpToDateLog);
                }
                self.add(case.fact(event).map(|told| told.about(vote)));
            } else if let Some(obstacle) = case.barrier(id, voter).or(case.awaits_disk(voter)) {
                self.add(Some(obstacle.about(vote)));
            } else {
                let fills = [("voter", case.member(voter)), ("member", case.member(id))];
                let silence = reason(None, key!("why.leader.no-answer"), &fills);
                self.add(Some(silence.about(vote)));
            }
        }
    }

    /// Explains that nobody campaigns yet, since the election timers are still running.
    fn timers(&mut self, case: &Case) {
        let changed = case.last(&|fact| role_of(fact).is_some());
        let split = changed.filter(|event| {
            matches!(&event.fact, TraceEventKind::Learned { event: Event::RoleChanged { reason, .. }, .. }
                if *reason == RoleReason::ElectionLost)
        });
        self.tell(case, split);
        if let Some((false, ticks, id)) = next_timeout(case.world) {
            let fills = [("member", case.member(id)), ("ms", word(ticks))];
            self.say(None, key!("why.leader.timer"), &fills);
        }
        self.rule = case.rule(Rule::RandomTimeouts);
    }
}

/// Whether a fact ends a leadership of this member.
fn concerns(fact: &TraceEventKind, leader: NodeId) -> bool {
    match fact {
        TraceEventKind::Crashed { member, .. } => *member == leader,
        _ => role_of(fact).is_some_and(|(member, ..)| member == leader),
    }
}

/// The refusal of a vote, and its reason.
pub(super) fn refusal<'a>(
    case: &Case<'a>,
    (candidate, voter): (NodeId, NodeId),
    term: Term,
    pre: bool,
) -> Option<(&'a TraceEvent, VoteRefusal)> {
    let wanted = |fact: &TraceEventKind| match fact {
        TraceEventKind::Learned {
            member,
            event:
                Event::VoteRefused {
                    candidate: asks,
                    term: for_term,
                    pre: only_pre,
                    reason,
                },
        } if (*member, *asks, *for_term, *only_pre) == (voter, candidate, term, pre) => {
            Some(*reason)
        }
        _ => None,
    };
    let event = case.recent(&|fact| wanted(fact).is_some())?;
    let reason = wanted(&event.fact)?;
    Some((event, reason))
}

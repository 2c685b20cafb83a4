//! The *Why?* explanation for leadership: how the current leader was elected, or why there is no leader.

use super::context::{Context, MAX_SCAN_EVENTS, as_action, new_reason};
use super::{Explanation, OutcomeTone, Reason, Topic};
use crate::model::fault_tolerance::best_connected_voters;
use crate::model::members::{
    highest_term_candidate, leader_node, next_to_time_out, unsynced_write_event, voters,
};
use crate::model::packets::event_timeline_position;
use crate::text::wording::spans::text_span;
use quorum_cluster::{Action, TICK_US, TraceEvent, TraceEventKind};
use quorum_raft::quorum::majority;
use quorum_raft::rules::Rule;
use quorum_raft::{Ballot, Event, Node, NodeId, Role, RoleReason, Term, VoteRefusal, VoteVerdict};
use quorum_timeline::{MarkerKind, Position};
use quorum_words::key;

pub(super) fn explain(ctx: &Context) -> Explanation {
    match leader_node(ctx.world) {
        Some(leader) => explain_election(ctx, leader),
        None => explain_no_leader(ctx),
    }
}

/// Creates an explanation that has only its question so far: why this member is the leader, or why there is no leader.
pub(super) fn question_only_explanation(ctx: &Context) -> Explanation {
    match leader_node(ctx.world) {
        Some(leader) => {
            let name = [("member", ctx.name_span(leader.id()))];
            Explanation::new(OutcomeTone::Good, key!("why.leader.leads?"), &name)
        }
        None => Explanation::new(OutcomeTone::Pending, key!("why.leader.none?"), &[]),
    }
}

fn explain_election(ctx: &Context, leader: &Node) -> Explanation {
    let (id, term) = (leader.id(), leader.term());
    let mut explanation = question_only_explanation(ctx);
    // The election may have been long ago, so the search starts at its marker.
    let elected = ctx.last_marker_position(&|kind| *kind == MarkerKind::Elected(id, term));
    let ctx = &ctx.with_latest_time(elected.unwrap_or(ctx.session.position()));
    let campaign =
        |kind: &TraceEventKind| as_role_change(kind) == Some((id, Role::Candidate, term));
    let votes = |kind: &TraceEventKind| match kind {
        TraceEventKind::Learned { member, event } if *member == id => match event {
            Event::VoteCounted { verdict, pre, .. } => !pre && *verdict == VoteVerdict::Granted,
            Event::RoleChanged { term: changed, .. } => *changed == term,
            _ => false,
        },
        _ => false,
    };
    let election = ctx.events_since_last_match(&campaign, &votes);
    let first = election.first();
    explanation.add(first.and_then(|first| old_leader_disk_reason(ctx, first)));
    let start = first.filter(|first| campaign(&first.fact));
    explanation.add(start.and_then(|start| first_timeout_reason(ctx, id, start)));
    for event in &election {
        explanation.add_event(ctx, Some(event));
        if start == Some(event) {
            let args = [
                ("member", ctx.name_span(id)),
                ("needed", text_span(majority(voters(ctx.world).len()))),
            ];
            explanation.add_text(
                Some(event_timeline_position(event)),
                key!("why.leader.own-vote"),
                &args,
            );
        }
    }
    explanation.rule = ctx.rule_view(Rule::MajorityQuorum);
    explanation
}

/// Explains that member `id` campaigned because its election timer fired first. Returns `None` if the campaign had
/// another trigger, such as a leadership transfer.
fn first_timeout_reason(ctx: &Context, id: NodeId, campaign: &TraceEvent) -> Option<Reason> {
    let timeout = ctx.last_event(&|kind| {
        matches!(kind, TraceEventKind::Learned { member, event: Event::RoleChanged { reason, .. } }
            if (*member, *reason) == (id, RoleReason::ElectionTimeout))
    })?;
    let raft = &ctx.world.options().raft;
    let longest_us = raft.election_timeout_max * TICK_US;
    // Only a pre-vote can come between the timeout and the campaign, and it takes less than another timeout.
    if campaign.time.since(timeout.time) > longest_us {
        return None;
    }
    let args = [
        ("member", ctx.name_span(id)),
        ("from", text_span(raft.election_timeout)),
        ("to", text_span(raft.election_timeout_max)),
    ];
    let at = Some(event_timeline_position(timeout));
    let key = if is_scripted_timeout(ctx, id, timeout) {
        key!("why.leader.chosen-timer")
    } else {
        key!("why.leader.first-timer")
    };
    Some(new_reason(at, key, &args))
}

/// Returns whether a script has chosen the timeout with which the timer of member `id` expired in the event `timeout`.
fn is_scripted_timeout(ctx: &Context, id: NodeId, timeout: &TraceEvent) -> bool {
    let events = ctx.events_rev().take(MAX_SCAN_EVENTS);
    let mut before = events.skip_while(|event| event.step >= timeout.step);
    let chosen = before.find_map(|event| match as_action(&event.fact)? {
        Action::SetElectionTimeouts { timeouts } => {
            Some((event.time, timeouts.iter().find(|it| it.0 == id)?.1))
        }
        _ => None,
    });
    chosen.is_some_and(|(at, ticks)| timeout.time.since(at) <= ticks * TICK_US)
}

/// Checks whether the previous leader was blocked on a disk write before `campaign`, and so sent no heartbeats. Returns
/// a sentence that says so, or `None` if it wasn't blocked.
fn old_leader_disk_reason(ctx: &Context, campaign: &TraceEvent) -> Option<Reason> {
    let raft = &ctx.world.options().raft;
    if raft.async_storage_writes {
        return None;
    }
    let before = || {
        let events = ctx.events_rev().take(MAX_SCAN_EVENTS);
        events.skip_while(|event| event.step >= campaign.step)
    };
    let roles = before().filter_map(|event| as_role_change(&event.fact));
    let (leader, ..) = { roles }.find(|(_, role, _)| *role == Role::Leader)?;
    let start = unsynced_write_event(before(), leader).map(event_timeline_position);
    let heartbeat_us = raft.heartbeat_interval * TICK_US;
    let is_long = |start: &Position| campaign.time.since(start.time) >= heartbeat_us;
    let start = start.filter(is_long)?;
    Some(ctx.member_reason(leader, Some(start), key!("why.leader.silent")))
}

/// Returns the member, its new role and its term if the trace event is a role change.
pub(super) fn as_role_change(kind: &TraceEventKind) -> Option<(NodeId, Role, Term)> {
    match kind {
        TraceEventKind::Learned {
            member,
            event: Event::RoleChanged { role, term, .. },
        } => Some((*member, *role, *term)),
        _ => None,
    }
}

fn explain_no_leader(ctx: &Context) -> Explanation {
    let mut explanation = question_only_explanation(ctx);
    explanation.explain_last_leader(ctx);
    if explanation.explain_if_no_quorum(ctx) {
        return explanation;
    }
    match highest_term_candidate(ctx.world) {
        Some(candidate) => explanation.explain_missing_votes(ctx, candidate),
        None => explanation.explain_election_timers(ctx),
    }
    explanation
}

impl Explanation {
    /// Explains how the previous leader was elected and what ended its leadership.
    fn explain_last_leader(&mut self, ctx: &Context) {
        let is_election = |kind: &MarkerKind| matches!(kind, MarkerKind::Elected(..));
        let Some(at) = ctx.last_marker_position(&is_election) else {
            self.add_text(None, key!("why.leader.never"), &[]);
            return;
        };
        let as_election = |kind: &TraceEventKind| {
            as_role_change(kind).filter(|(_, role, _)| *role == Role::Leader)
        };
        let election_ctx = ctx.with_latest_time(at);
        let elected = election_ctx.last_event(&|kind| as_election(kind).is_some());
        let leader = elected.and_then(|event| as_election(&event.fact));
        self.add_event(ctx, elected);
        if let (Some((leader, ..)), Some(at)) = (leader, ctx.leaderless_since()) {
            let is_end = |kind: &TraceEventKind| ends_leadership(kind, leader);
            let ended = ctx.with_latest_time(at).last_event(&is_end);
            self.add_event(ctx, ended);
        }
    }

    /// If no majority of voters is running and connected, explains that quorum is lost and returns `true`.
    fn explain_if_no_quorum(&mut self, ctx: &Context) -> bool {
        let voters = voters(ctx.world);
        let needed = majority(voters.len());
        let connected = best_connected_voters(ctx.world, &voters);
        let largest = connected.len();
        if largest >= needed {
            return false;
        }
        let args = [
            ("most", text_span(largest)),
            ("voters", text_span(voters.len())),
            ("needed", text_span(needed)),
        ];
        let key = match largest {
            0 => key!("why.leader.none-running"),
            _ => key!("why.leader.too-few"),
        };
        self.add_text(None, key, &args);
        for id in &voters {
            self.add(ctx.down_reason(*id));
            self.add(ctx.paused_reason(*id));
        }
        // Adds one running voter that is cut off from the largest connected group, in either direction.
        if let Some(centre) = connected.first() {
            let is_running =
                |id: NodeId| ctx.down_reason(id).is_none() && ctx.paused_reason(id).is_none();
            let outsiders = voters.iter().filter(|id| !connected.contains(id));
            let mut cut_off = outsiders.filter(|id| is_running(**id));
            let cut = cut_off.find_map(|other| {
                let outbound = ctx.unreachable_reason(*centre, *other);
                outbound.or_else(|| ctx.unreachable_reason(*other, *centre))
            });
            self.add(cut);
        }
        self.rule = ctx.rule_view(Rule::MajorityQuorum);
        true
    }

    /// Explains an election or pre-vote in progress, with a reason for each vote that the candidate lacks.
    fn explain_missing_votes(&mut self, ctx: &Context, candidate: &Node) {
        let (id, pre) = (candidate.id(), candidate.role() == Role::PreCandidate);
        let start = ctx.last_event(&|kind| {
            as_role_change(kind)
                .is_some_and(|(member, role, _)| (member, role) == (id, candidate.role()))
        });
        let ballots = candidate.ballots();
        let granted = |(_, ballot): &&(NodeId, Option<Ballot>)| *ballot == Some(Ballot::Granted);
        let args = [
            ("member", ctx.name_span(id)),
            ("votes", text_span(ballots.iter().filter(granted).count())),
            ("needed", text_span(majority(ballots.len()))),
        ];
        let term = candidate.term();
        let (key, rule, term) = if pre {
            (key!("why.leader.pre-campaign"), Rule::PreVote, term.next())
        } else {
            (key!("why.leader.campaign"), Rule::MajorityQuorum, term)
        };
        self.add_text(start.map(event_timeline_position), key, &args);
        self.rule = ctx.rule_view(rule);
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
            let refusal = find_vote_refusal(ctx, (id, voter), term, pre);
            if let Some((event, reason)) = refusal {
                if let VoteRefusal::LogBehind { .. } = reason {
                    self.rule = ctx.rule_view(Rule::UpToDateLog);
                }
                self.add(ctx.event_reason(event).map(|r| r.with_topic(vote)));
            } else if let Some(obstacle) = ctx
                .unreachable_reason(id, voter)
                .or(ctx.disk_wait_reason(voter))
            {
                self.add(Some(obstacle.with_topic(vote)));
            } else {
                let args = [
                    ("voter", ctx.name_span(voter)),
                    ("member", ctx.name_span(id)),
                ];
                let no_response = new_reason(None, key!("why.leader.no-answer"), &args);
                self.add(Some(no_response.with_topic(vote)));
            }
        }
    }

    /// Explains that no member is campaigning yet because the election timers are still running.
    fn explain_election_timers(&mut self, ctx: &Context) {
        let changed = ctx.last_event(&|kind| as_role_change(kind).is_some());
        let split = changed.filter(|event| {
            matches!(&event.fact, TraceEventKind::Learned { event: Event::RoleChanged { reason, .. }, .. }
                if *reason == RoleReason::ElectionLost)
        });
        self.add_event(ctx, split);
        if let Some((id, ticks)) = next_to_time_out(ctx.world) {
            let args = [("member", ctx.name_span(id)), ("ms", text_span(ticks))];
            self.add_text(None, key!("why.leader.timer"), &args);
        }
        self.rule = ctx.rule_view(Rule::RandomTimeouts);
    }
}

/// Returns whether a trace event is a crash or role change of `leader`, either of which ends its leadership.
fn ends_leadership(kind: &TraceEventKind, leader: NodeId) -> bool {
    match kind {
        TraceEventKind::Crashed { member, .. } => *member == leader,
        _ => as_role_change(kind).is_some_and(|(member, ..)| member == leader),
    }
}

/// Finds the recent trace event in which `voter` rejected `candidate`'s vote request, and the reason it gave.
pub(super) fn find_vote_refusal<'a>(
    ctx: &Context<'a>,
    (candidate, voter): (NodeId, NodeId),
    term: Term,
    pre: bool,
) -> Option<(&'a TraceEvent, VoteRefusal)> {
    let as_refusal = |kind: &TraceEventKind| match kind {
        TraceEventKind::Learned {
            member,
            event:
                Event::VoteRefused {
                    candidate: requester,
                    term: for_term,
                    pre: only_pre,
                    reason,
                },
        } if (*member, *requester, *for_term, *only_pre) == (voter, candidate, term, pre) => {
            Some(*reason)
        }
        _ => None,
    };
    let event = ctx.find_recent_event(&|kind| as_refusal(kind).is_some())?;
    Some((event, as_refusal(&event.fact)?))
}

//! The status line below the stage (cluster diagram), and the list of recent events.

use super::frame::{RecentEvent, TextSpan};
use super::inspector::checks::describe_violation;
use super::kubernetes;
use super::member_names::Names;
use super::members::{
    highest_term_candidate, leader_node, log_entry, main_cluster_leader, next_to_time_out,
    running_nodes, term_of, voters,
};
use super::packets::event_endpoints;
use super::reachability::reaches_quorum;
use super::wording::describe::Arg::{Member as Name, Text};
use super::wording::describe::{HEADLINE_VISIBLE_US, SpanBuilder};
use quorum_cluster::{
    Address, ClientId, Member, OperationId, Packet, TraceEvent, TraceEventKind, World,
};
use quorum_raft::quorum::majority;
use quorum_raft::{Ballot, Event, Index, Message, Node, NodeId, Role};
use quorum_sim::Flight;
use quorum_timeline::{EntryOutcome, Session};
use quorum_words::{key, tr};

const MAX_RECENT_EVENTS: usize = 60;

/// Builds the status line, which describes the latest major event or else what the cluster is waiting for.
pub(super) fn status_line(session: &Session, names: &Names) -> Vec<TextSpan> {
    let demo_status = kubernetes::status_text(session);
    if let Some(text) = demo_status.filter(|_| !kubernetes::has_user_request(session)) {
        return latest_headline(session, names, is_notable_for_kubernetes)
            .unwrap_or_else(|| vec![TextSpan::Text(text)]);
    }
    let outage = session.summary().outage_at(session.position());
    // Under a workload, an outage matters more than the individual requests.
    let has_load = |id| session.world().workload_of(ClientId(id)).is_some();
    // Members without a quorum retry pre-votes indefinitely, so report the cause rather than each round.
    if let Some(cause) = outage.and_then(|_| describe_quorum_loss(session.world())) {
        return latest_headline(session, names, is_notable_without_quorum).unwrap_or(cause);
    }
    let filter = if outage.is_some() && (0..ClientId::COUNT).any(has_load) {
        is_notable_under_load
    } else {
        is_not_kubernetes_traffic
    };
    let line = latest_headline(session, names, filter)
        .or_else(|| outage.and_then(|_| describe_outage(session, names)));
    line.unwrap_or_else(|| describe_current_state(session.world(), names))
}

/// Returns the "no quorum" status if members are running, but none is a leader or can reach a quorum.
fn describe_quorum_loss(world: &World) -> Option<Vec<TextSpan>> {
    let has_chance = |node: &Node| node.role() == Role::Leader || reaches_quorum(world, node);
    if running_nodes(world).next().is_none() || running_nodes(world).any(has_chance) {
        return None;
    }
    let total = voters(world).len();
    let text = tr!("said.quorum-lost", quorum = majority(total), total = total);
    Some(vec![TextSpan::Text(text)])
}

fn is_notable_without_quorum(kind: &TraceEventKind) -> bool {
    match kind {
        TraceEventKind::Learned { event, .. } => {
            matches!(event, Event::RoleChanged { role, .. } if *role == Role::Follower)
        }
        _ => is_notable_under_load(kind),
    }
}

/// Returns `false` for the background traffic of the Kubernetes demo's kubelets and controllers.
fn is_not_kubernetes_traffic(kind: &TraceEventKind) -> bool {
    match kind {
        TraceEventKind::Called { client, .. } | TraceEventKind::Returned { client, .. } => {
            !client.is_kube_component()
        }
        _ => !event_endpoints(kind).is_some_and(kubernetes::has_component_end),
    }
}

/// Returns whether a trace event is important enough to replace the Kubernetes demo's status text.
fn is_notable_for_kubernetes(kind: &TraceEventKind) -> bool {
    match kind {
        TraceEventKind::Learned { event, .. } => {
            matches!(event, Event::RoleChanged { role, .. } if *role == Role::Leader)
        }
        _ => is_notable_under_load(kind),
    }
}

/// Returns whether a trace event is of a kind that stays rare under a workload, such as a role change or a crash.
fn is_notable_under_load(kind: &TraceEventKind) -> bool {
    match kind {
        TraceEventKind::Learned { event, .. } => matches!(event, Event::RoleChanged { .. }),
        _ => matches!(
            kind,
            TraceEventKind::Acted(_)
                | TraceEventKind::Crashed { .. }
                | TraceEventKind::Violated(_)
                | TraceEventKind::FailedToStart { .. }
        ),
    }
}

/// Describes the latest trace events, oldest first. Routine events such as heartbeats are skipped.
pub(super) fn recent_events(session: &Session, names: &Names) -> Vec<RecentEvent> {
    let trace = session.trace();
    let numbers = (0..trace.len() as u64).rev();
    let mut recent: Vec<RecentEvent> = trace
        .iter()
        .rev()
        .zip(numbers)
        .filter(|(event, _)| !is_routine(&event.fact))
        .filter_map(|(event, number)| {
            let described = names.describe_in_session(session, event)?;
            Some(RecentEvent {
                number,
                time: event.time,
                major: described.major,
                sentence: described.sentence,
            })
        })
        .take(MAX_RECENT_EVENTS)
        .collect();
    recent.reverse();
    recent
}

/// Returns whether a trace event would only clutter the list of recent events: a send (the delivery is listed instead),
/// a heartbeat, or background traffic of the Kubernetes demo.
fn is_routine(kind: &TraceEventKind) -> bool {
    match kind {
        TraceEventKind::Sent { .. } => true,
        _ if !is_not_kubernetes_traffic(kind) => true,
        TraceEventKind::Delivered { packet, .. } | TraceEventKind::Lost { packet, .. } => {
            matches!(&**packet, Packet::Raft(envelope) if matches!(
                envelope.message,
                Message::Heartbeat { .. } | Message::HeartbeatResponse { .. }
            ))
        }
        _ => false,
    }
}

/// Describes the latest major event within the last `HEADLINE_VISIBLE_US`. If one simulation step has several major
/// events, the first is described, except that a safety violation or a member's failure to start takes precedence.
fn latest_headline(
    session: &Session,
    names: &Names,
    filter: fn(&TraceEventKind) -> bool,
) -> Option<Vec<TextSpan>> {
    let since = session.now().0.saturating_sub(HEADLINE_VISIBLE_US);
    let events = session.trace().iter().rev();
    let fresh = events.take_while(|event| event.time.0 >= since);
    let mut latest: Option<(u64, Vec<TextSpan>)> = None;
    for event in fresh.filter(|event| filter(&event.fact)) {
        if latest.as_ref().is_some_and(|(step, _)| *step != event.step) {
            break;
        }
        if let Some(spans) = describe_major_event(session, event, names) {
            latest = Some((event.step, spans));
        }
        // The result of an action matters more than the action.
        if matches!(
            event.fact,
            TraceEventKind::Violated(_) | TraceEventKind::FailedToStart { .. }
        ) {
            break;
        }
    }
    latest.map(|(_, spans)| spans)
}

/// Describes a trace event for the status line, or returns `None` if it is a minor event.
fn describe_major_event(
    session: &Session,
    event: &TraceEvent,
    names: &Names,
) -> Option<Vec<TextSpan>> {
    let world = session.world();
    if let TraceEventKind::Learned {
        member,
        event: Event::Committed { index },
    } = &event.fact
    {
        return describe_commit(world, *member, *index, names);
    }
    if let TraceEventKind::Violated(violation) = &event.fact {
        let text = describe_violation(session, violation, names);
        return Some(vec![TextSpan::Text(text)]);
    }
    let description = names.describe_in_session(session, event)?;
    description.major.then_some(description.sentence)
}

/// Describes the leader committing the entry at `index`. Returns `None` if `member` is not the leader.
fn describe_commit(
    world: &World,
    member: NodeId,
    index: Index,
    names: &Names,
) -> Option<Vec<TextSpan>> {
    let leader = leader_node(world).filter(|leader| leader.id() == member)?;
    let term_of = |id| term_of(world, id);
    let mut out = SpanBuilder::new(names, &term_of);
    let voters = voters(world).len();
    // Show the count at the time of the commit. Later acknowledgements would change the text while the user reads it.
    let needed = majority(voters);
    let key = match voters {
        1 => key!("said.commits-alone"),
        // The majority rule is disabled, or the set of voters has just changed.
        _ if replica_count(leader, index) < needed => key!("said.knows-commit"),
        _ => key!("said.commits"),
    };
    let args = [
        ("member", Name(member)),
        ("index", Text(&index)),
        ("copies", Text(&needed)),
        ("voters", Text(&voters)),
    ];
    out.push_tr(key, &args);
    Some(out.spans)
}

/// Returns the number of voters, including the leader, whose match index is at least `index`.
fn replica_count(leader: &Node, index: Index) -> usize {
    let voters = leader.conf().voters.iter();
    voters
        .filter_map(|id| leader.progress(*id))
        .filter(|progress| progress.match_index >= index)
        .count()
}

/// Explains why writes are blocked during an outage. Returns `None` if there is no leader.
fn describe_outage(session: &Session, names: &Names) -> Option<Vec<TextSpan>> {
    let world = session.world();
    let leader = main_cluster_leader(world)?;
    let (server, certain) = (leader.server()?, count_writes_certain_to_commit(session));
    let node = server.node();
    let term_of = |id| term_of(world, id);
    let mut out = SpanBuilder::new(names, &term_of);
    let is_stalled = |id: NodeId| world.member(id).is_some_and(|m| m.settings().stalled);
    let key = if leader.settings().paused {
        key!("said.no-writes-paused")
    } else if !server.store().alarms().is_empty() {
        key!("said.no-writes-alarm")
    } else if node.transfer_target().is_some() {
        key!("said.no-writes-transfer")
    } else if leader.settings().stalled && node.awaits_disk() {
        key!("said.no-writes-disk")
    } else if voters(world).into_iter().any(is_stalled) {
        key!("said.no-writes-disks")
    } else if certain == 0 && node.commit_index() < node.last_index() {
        // It is more informative to say what the first uncommitted entry is waiting for.
        out.push_tr(key!("said.no-writes"), &[]);
        out.push_text(" ");
        return Some([out.spans, describe_current_state(world, names)].concat());
    } else {
        key!("said.no-writes-alone")
    };
    out.push_tr_with_member(key, leader.id());
    let key = match certain {
        0 => return Some(out.spans),
        1 => key!("said.certain-unheard-one"),
        _ => key!("said.certain-unheard"),
    };
    out.push_text(" ");
    out.push_tr(key, &[("n", Text(&certain))]);
    Some(out.spans)
}

/// Counts the writes in the leader's log that can no longer be lost, although no member knows that they are committed.
fn count_writes_certain_to_commit(session: &Session) -> usize {
    let (world, summary) = (session.world(), session.summary());
    let known = world.members().map(Member::commit_index).max();
    let open = known.unwrap_or_default().next()..=summary.certain_index_at(session.position());
    let entries = leader_node(world).map(|leader| leader.entries(open));
    let entries = entries.into_iter().flatten();
    let writes = entries.filter_map(|entry| OperationId::from_payload(&entry.payload));
    // A stale leader may have different entries at these indexes, so check each write.
    let outcomes = writes.map(|write| summary.write_outcome(write, session.position()));
    outcomes
        .filter(|outcome| matches!(outcome, Some(EntryOutcome::Certain(_))))
        .count()
}

/// Describes the progress of replication or of the election, for times when there is no recent event to report.
fn describe_current_state(world: &World, names: &Names) -> Vec<TextSpan> {
    let term_of = |id| term_of(world, id);
    let mut out = SpanBuilder::new(names, &term_of);
    if let Some(leader) = leader_node(world) {
        let member = ("member", Name(leader.id()));
        let is_from_leader =
            |(_, flight): (_, &Flight<_, _>)| flight.from == Address::Member(leader.id());
        if leader.awaits_disk() && !world.messages_in_flight().any(is_from_leader) {
            out.push_tr(key!("why.awaits-disk"), &[member]);
            return out.spans;
        }
        let next = leader.commit_index().next();
        if next > leader.last_index() {
            let term = leader.term();
            out.push_tr(key!("said.leads"), &[member, ("term", Text(&term))]);
            push_logs_match_text(&mut out, world, leader);
            return out.spans;
        }
        let copies = replica_count(leader, next);
        let quorum = majority(leader.conf().voters.len());
        let args = [
            member,
            ("copies", Text(&copies)),
            ("quorum", Text(&quorum)),
            ("index", Text(&next)),
        ];
        out.push_tr(key!("said.copies"), &args);
        out.push_text(" ");
        let missing = quorum.saturating_sub(copies);
        let key = match missing {
            0 => key!("said.copies-older"),
            1 => key!("said.copies-one-more"),
            _ => key!("said.copies-more"),
        };
        out.push_tr(key, &[("n", Text(&missing))]);
        return out.spans;
    }
    if let Some(candidate) = highest_term_candidate(world) {
        let ballots = candidate.ballots();
        let quorum = majority(ballots.len());
        let granted = ballots
            .into_iter()
            .filter(|(_, ballot)| *ballot == Some(Ballot::Granted))
            .count();
        let key = match candidate.role() {
            Role::PreCandidate => key!("said.has-pre-votes"),
            _ => key!("said.has-votes"),
        };
        let args = [
            ("member", Name(candidate.id())),
            ("votes", Text(&granted)),
            ("quorum", Text(&quorum)),
        ];
        out.push_tr(key, &args);
        return out.spans;
    }
    match next_to_time_out(world) {
        Some((.., id)) => out.push_tr_with_member(key!("said.next-timer"), id),
        None => out.push_tr(key!("said.all-crashed"), &[]),
    }
    out.spans
}

/// Appends a sentence that says whether all logs match the leader's. By Log Matching (Raft paper §5.3), comparing the
/// last entry is enough. The user can break that property by disabling a Raft rule, so the entry's content is compared
/// as well as its term.
fn push_logs_match_text(out: &mut SpanBuilder, world: &World, leader: &Node) {
    let last = leader.last_index();
    let members = leader.conf().members();
    let has = |member: &Member| match (log_entry(member, last), leader.entry(last)) {
        (Some(theirs), Some(leaders)) => theirs == leaders,
        // One of the two logs has compacted the entry, so compare terms. A crashed member's log is read from disk.
        (theirs, _) => {
            let server = member.server();
            let term = server.and_then(|server| server.node().term_at(last));
            term.or(theirs.map(|entry| entry.term)) == leader.term_at(last)
        }
    };
    let lacks = |id: &&NodeId| !world.member(**id).is_some_and(has);
    let behind = members.iter().filter(lacks).count();
    let key = match behind {
        0 if members.len() == 1 => key!("said.alone"),
        0 => key!("said.agree"),
        1 => key!("said.one-behind"),
        _ => key!("said.behind"),
    };
    out.push_text(" ");
    out.push_tr(key, &[("index", Text(&last)), ("n", Text(&behind))]);
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Action, Links, Workload, WorldOptions};

    #[test]
    fn outage_is_reported_under_heavy_load() {
        let (mut session, leader) = crate::test_support::three_members();
        let load = Some(Workload {
            per_second: 1_000,
            ..Workload::default()
        });
        let client = ClientId(0);
        session.act(Action::SetLoad { client, load }).unwrap();
        session.advance(100_000);
        let links = Links::To(leader);
        session.act(Action::CutLinks { links }).unwrap();
        session.advance(60_000);
        let text = Names::default().plain_text(&status_line(&session, &Names::default()));
        assert!(text.contains("so no write can commit"), "{text}");
        for member in [1, 2, 3].map(NodeId) {
            session.act(Action::Crash { member }).unwrap();
        }
        session.advance(500_000);
        let text = Names::default().plain_text(&status_line(&session, &Names::default()));
        assert!(text.starts_with("All members are down"), "{text}");
    }

    #[test]
    fn status_line_never_puts_a_number_after_a_sentence_that_ends_in_one() {
        let mut session = Session::new(WorldOptions::with_members(5), 1).unwrap();
        session.advance(1_000_000);
        let leader = session.world().leader().unwrap().id();
        let followers = (1..=5).map(NodeId).filter(|id| *id != leader);
        for member in followers {
            session.act(Action::Crash { member }).unwrap();
            crate::test_support::send(&mut session, 0, leader, quorum_kv::Request::put("a", "1"));
            for _ in 0..10 {
                session.advance(20_000);
                let text = Names::default().plain_text(&status_line(&session, &Names::default()));
                let is_ambiguous =
                    |bytes: &[u8]| matches!(bytes, [b'0'..=b'9', b'.', b' ', b'0'..=b'9']);
                assert!(!text.as_bytes().windows(4).any(is_ambiguous), "{text}");
            }
        }
    }

    #[test]
    fn paused_member_is_not_named_as_next_to_time_out() {
        let mut session = Session::new(WorldOptions::with_members(3), 1).unwrap();
        session.advance(20_000);
        let first = |session: &Session| {
            let spans = describe_current_state(session.world(), &Names::default());
            spans.into_iter().find_map(|span| match span {
                TextSpan::Member(id, _) => Some(id),
                _ => None,
            })
        };
        let member = first(&session).expect("the status line should name a member");
        session.act(Action::Pause { member }).unwrap();
        assert!(first(&session).is_some_and(|next| next != member));
    }
}

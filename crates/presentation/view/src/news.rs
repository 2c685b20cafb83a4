//! The one sentence under the stage: what just happened, or what the cluster is waiting for.

use super::frame::{RecentEvent, Span};
use super::inspector::checks::in_words;
use super::member_names::Names;
use super::members::{campaigner, entry, leader, leading, next_timeout, nodes, term_of, voters};
use super::packets::ends_of;
use super::reach::reaches_quorum;
use super::shop;
use super::wording::describe::Fill::{Member as Name, Word};
use super::wording::describe::{NEWS_US, Words};
use quorum_cluster::{
    Address, ClientId, Member, OperationId, Packet, TraceEvent, TraceEventKind, World,
};
use quorum_raft::quorum::majority;
use quorum_raft::{Ballot, Event, Index, Message, Node, NodeId, Role};
use quorum_sim::Flight;
use quorum_timeline::{EntryOutcome, Session};
use quorum_words::{key, tr};

/// How many recent events a frame has.
const RECENT: usize = 60;

/// What just happened, or what the cluster is waiting for.
pub(super) fn sentence(session: &Session, names: &Names) -> Vec<Span> {
    if let Some(of_shop) = shop::sentence(session).filter(|_| !shop::others_ask(session)) {
        return news(session, names, is_turn).unwrap_or_else(|| vec![Span::Text(of_shop)]);
    }
    let outage = session.summary().outage_at(session.position());
    // That nobody can write matters more than the next of many requests.
    let has_load = |id| session.world().workload_of(ClientId(id)).is_some();
    // Members without a quorum repeat their pre-votes in vain, and the cause matters more than each round.
    if let Some(cause) = outage.and_then(|_| no_quorum(session.world())) {
        return news(session, names, is_cause_or_result).unwrap_or(cause);
    }
    let is_told = match outage.is_some() && (0..ClientId::COUNT).any(has_load) {
        true => is_rare,
        false => is_of_interest,
    };
    let told =
        news(session, names, is_told).or_else(|| outage.and_then(|_| no_writes(session, names)));
    told.unwrap_or_else(|| waiting(session.world(), names))
}

/// Returns the sentence for a cluster without a leader, in which no member can reach a quorum.
fn no_quorum(world: &World) -> Option<Vec<Span>> {
    let has_chance = |node: &Node| node.role() == Role::Leader || reaches_quorum(world, node);
    if nodes(world).next().is_none() || nodes(world).any(has_chance) {
        return None;
    }
    let total = voters(world).len();
    let sentence = tr!("said.quorum-lost", quorum = majority(total), total = total);
    Some(vec![Span::Text(sentence)])
}

fn is_cause_or_result(fact: &TraceEventKind) -> bool {
    match fact {
        TraceEventKind::Learned { event, .. } => {
            matches!(event, Event::RoleChanged { role, .. } if *role == Role::Follower)
        }
        _ => is_rare(fact),
    }
}

/// Whether a fact is more than the routine of a shop.
fn is_of_interest(fact: &TraceEventKind) -> bool {
    match fact {
        TraceEventKind::Called { client, .. } | TraceEventKind::Returned { client, .. } => {
            !client.is_kube_component()
        }
        _ => !ends_of(fact).is_some_and(shop::is_with_resident),
    }
}

/// Whether a fact changes what a shop can expect.
fn is_turn(fact: &TraceEventKind) -> bool {
    match fact {
        TraceEventKind::Learned { event, .. } => matches!(
            event,
            Event::RoleChanged {
                role: Role::Leader,
                ..
            }
        ),
        _ => is_rare(fact),
    }
}

/// Whether a fact is rare, however many requests there are.
fn is_rare(fact: &TraceEventKind) -> bool {
    match fact {
        TraceEventKind::Learned { event, .. } => matches!(event, Event::RoleChanged { .. }),
        _ => matches!(
            fact,
            TraceEventKind::Acted(_)
                | TraceEventKind::Crashed { .. }
                | TraceEventKind::Violated(_)
                | TraceEventKind::FailedToStart { .. }
        ),
    }
}

/// The latest facts worth telling, oldest first.
pub(super) fn recent_events(session: &Session, names: &Names) -> Vec<RecentEvent> {
    let trace = session.trace();
    let numbers = (0..trace.len() as u64).rev();
    let mut recent: Vec<RecentEvent> = trace
        .iter()
        .rev()
        .zip(numbers)
        .filter(|(event, _)| !is_routine(&event.fact))
        .filter_map(|(event, number)| {
            let described = names.describe_in(session, event)?;
            Some(RecentEvent {
                number,
                time: event.time,
                major: described.major,
                sentence: described.sentence,
            })
        })
        .take(RECENT)
        .collect();
    recent.reverse();
    recent
}

/// Whether a fact would only hide the others: sent messages, since their delivery is listed, heartbeats, and what the
/// programs of a shop ask and hear.
fn is_routine(fact: &TraceEventKind) -> bool {
    match fact {
        TraceEventKind::Sent { .. } => true,
        _ if !is_of_interest(fact) => true,
        TraceEventKind::Delivered { packet, .. } | TraceEventKind::Lost { packet, .. } => {
            matches!(&**packet, Packet::Raft(envelope) if matches!(
                envelope.message,
                Message::Heartbeat { .. } | Message::HeartbeatResponse { .. }
            ))
        }
        _ => false,
    }
}

/// The first major fact of the latest step that has one, if it is fresh; a violation, or that a member refuses to
/// start, before all others.
fn news(
    session: &Session,
    names: &Names,
    is_told: fn(&TraceEventKind) -> bool,
) -> Option<Vec<Span>> {
    let since = session.now().0.saturating_sub(NEWS_US);
    let fresh = session
        .trace()
        .iter()
        .rev()
        .take_while(|event| event.time.0 >= since);
    let mut news: Option<(u64, Vec<Span>)> = None;
    for event in fresh.filter(|event| is_told(&event.fact)) {
        if news.as_ref().is_some_and(|(step, _)| *step != event.step) {
            break;
        }
        if let Some(sentence) = headline(session, event, names) {
            news = Some((event.step, sentence));
        }
        // The result of an action matters more than the action.
        if matches!(
            event.fact,
            TraceEventKind::Violated(_) | TraceEventKind::FailedToStart { .. }
        ) {
            break;
        }
    }
    news.map(|(_, sentence)| sentence)
}

/// A major fact in words.
fn headline(session: &Session, event: &TraceEvent, names: &Names) -> Option<Vec<Span>> {
    let world = session.world();
    if let TraceEventKind::Learned {
        member,
        event: Event::Committed { index },
    } = &event.fact
    {
        return committed(world, *member, *index, names);
    }
    if let TraceEventKind::Violated(violation) = &event.fact {
        return Some(vec![Span::Text(in_words(session, violation, names))]);
    }
    names
        .describe_in(session, event)
        .filter(|described| described.major)
        .map(|described| described.sentence)
}

/// The moment at which a majority has the entry. Only the leader's commit index shows that.
fn committed(world: &World, member: NodeId, index: Index, names: &Names) -> Option<Vec<Span>> {
    let leader = leading(world).filter(|leader| leader.id() == member)?;
    let term_of = |id| term_of(world, id);
    let mut words = Words::new(names, &term_of);
    let voters = voters(world).len();
    // The count at the commit. Later acknowledgements would change the sentence while it is being read.
    let needed = majority(voters);
    let key = match voters {
        1 => key!("said.commits-alone"),
        // The majority rule is switched off, or the voters have just changed.
        _ if copies(leader, index) < needed => key!("said.knows-commit"),
        _ => key!("said.commits"),
    };
    let fills = [
        ("member", Name(member)),
        ("index", Word(&index)),
        ("copies", Word(&needed)),
        ("voters", Word(&voters)),
    ];
    words.say(key, &fills);
    Some(words.spans)
}

/// On how many voters the leader knows the entry to be stored, itself included.
fn copies(leader: &Node, index: Index) -> usize {
    let voters = leader.conf().voters.iter();
    voters
        .filter_map(|id| leader.progress(*id))
        .filter(|progress| progress.match_index >= index)
        .count()
}

/// Why nobody can write during an outage; `None` if nobody leads.
fn no_writes(session: &Session, names: &Names) -> Option<Vec<Span>> {
    let world = session.world();
    let leader = leader(world)?;
    let (server, unheard) = (leader.server()?, unheard(session));
    let node = server.node();
    let term_of = |id| term_of(world, id);
    let mut words = Words::new(names, &term_of);
    let is_stalled = |id: NodeId| world.member(id).is_some_and(|it| it.settings().stalled);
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
    } else if unheard == 0 && node.commit_index() < node.last_index() {
        // What the first open entry lacks says more.
        words.say(key!("said.no-writes"), &[]);
        words.text(" ");
        return Some([words.spans, waiting(world, names)].concat());
    } else {
        key!("said.no-writes-alone")
    };
    words.of(key, leader.id());
    let key = match unheard {
        0 => return Some(words.spans),
        1 => key!("said.certain-unheard-one"),
        _ => key!("said.certain-unheard"),
    };
    words.text(" ");
    words.say(key, &[("n", Word(&unheard))]);
    Some(words.spans)
}

/// How many writes in the log of the leader are certain, although no member knows it.
fn unheard(session: &Session) -> usize {
    let (world, chronicle) = (session.world(), session.summary());
    let known = world.members().map(Member::commit_index).max();
    let open = known.unwrap_or_default().next()..=chronicle.certain_index_at(session.position());
    let entries = leading(world).map(|leader| leader.entries(open));
    let writes = entries
        .into_iter()
        .flatten()
        .filter_map(|entry| OperationId::from_payload(&entry.payload));
    // A leader that was replaced has other entries at these places.
    let fates = writes.map(|write| chronicle.write_outcome(write, session.position()));
    fates
        .filter(|fate| matches!(fate, Some(EntryOutcome::Certain(_))))
        .count()
}

/// What the cluster is waiting for.
fn waiting(world: &World, names: &Names) -> Vec<Span> {
    let term_of = |id| term_of(world, id);
    let mut words = Words::new(names, &term_of);
    if let Some(leader) = leading(world) {
        let it = ("member", Name(leader.id()));
        let is_heard =
            |(_, flight): (_, &Flight<_, _>)| flight.from == Address::Member(leader.id());
        if leader.awaits_disk() && !world.messages_in_flight().any(is_heard) {
            words.say(key!("why.awaits-disk"), &[it]);
            return words.spans;
        }
        let next = leader.commit_index().next();
        if next > leader.last_index() {
            words.say(key!("said.leads"), &[it, ("term", Word(&leader.term()))]);
            agreement(&mut words, world, leader);
            return words.spans;
        }
        let copies = copies(leader, next);
        let quorum = majority(leader.conf().voters.len());
        let fills = [
            it,
            ("copies", Word(&copies)),
            ("quorum", Word(&quorum)),
            ("index", Word(&next)),
        ];
        words.say(key!("said.copies"), &fills);
        words.text(" ");
        let missing = quorum.saturating_sub(copies);
        let key = match missing {
            0 => key!("said.copies-older"),
            1 => key!("said.copies-one-more"),
            _ => key!("said.copies-more"),
        };
        words.say(key, &[("n", Word(&missing))]);
        return words.spans;
    }
    if let Some(candidate) = campaigner(world) {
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
        let fills = [
            ("member", Name(candidate.id())),
            ("votes", Word(&granted)),
            ("quorum", Word(&quorum)),
        ];
        words.say(key, &fills);
        return words.spans;
    }
    match next_timeout(world) {
        Some((.., id)) => words.of(key!("said.next-timer"), id),
        None => words.say(key!("said.all-crashed"), &[]),
    }
    words.spans
}

/// Logs with the same last entry agree everywhere, by Log Matching (paper §5.3). A run without some rule may break that, so
/// the whole entries are compared.
fn agreement(words: &mut Words, world: &World, leader: &Node) {
    let last = leader.last_index();
    let members = leader.conf().members();
    let has = |member: &Member| match (entry(member, last), leader.entry(last)) {
        (Some(theirs), Some(own)) => theirs == own,
        // One of them has it in a snapshot. A crashed member has what is on its disk.
        (theirs, _) => {
            let running = member
                .server()
                .and_then(|server| server.node().term_at(last));
            running.or(theirs.map(|entry| entry.term)) == leader.term_at(last)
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
    words.text(" ");
    words.say(key, &[("index", Word(&last)), ("n", Word(&behind))]);
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Action, Links, Workload, WorldOptions};

    #[test]
    fn many_requests_do_not_hide_that_nobody_can_write() {
        let (mut session, leader) = crate::trial::three();
        let load = Some(Workload {
            per_second: 1_000,
            ..Workload::default()
        });
        session
            .act(Action::SetLoad {
                client: ClientId(0),
                load,
            })
            .unwrap();
        session.advance(100_000);
        session
            .act(Action::CutLinks {
                links: Links::To(leader),
            })
            .unwrap();
        session.advance(60_000);
        let told = Names::default().plain(&sentence(&session, &Names::default()));
        assert!(told.contains("so no write can commit"), "{told}");
        for member in [1, 2, 3].map(NodeId) {
            session.act(Action::Crash { member }).unwrap();
        }
        session.advance(500_000);
        let told = Names::default().plain(&sentence(&session, &Names::default()));
        assert!(told.starts_with("All members are down"), "{told}");
    }

    #[test]
    fn status_line_never_puts_a_number_after_a_sentence_that_ends_in_one() {
        let mut session = Session::new(WorldOptions::with_members(5), 1).unwrap();
        session.advance(1_000_000);
        let leader = session.world().leader().unwrap().id();
        let followers = (1..=5).map(NodeId).filter(|id| *id != leader);
        for member in followers {
            session.act(Action::Crash { member }).unwrap();
            crate::trial::ask(&mut session, 0, leader, quorum_kv::Request::put("a", "1"));
            for _ in 0..10 {
                session.advance(20_000);
                let told = Names::default().plain(&sentence(&session, &Names::default()));
                let is_ambiguous = |it: &[u8]| matches!(it, [b'0'..=b'9', b'.', b' ', b'0'..=b'9']);
                assert!(!told.as_bytes().windows(4).any(is_ambiguous), "{told}");
            }
        }
    }

    #[test]
    fn the_timer_of_a_paused_member_does_not_run_out_first() {
        let mut session = Session::new(WorldOptions::with_members(3), 1).unwrap();
        session.advance(20_000);
        let first = |session: &Session| {
            let sentence = waiting(session.world(), &Names::default());
            sentence.into_iter().find_map(|span| match span {
                Span::Member(id, _) => Some(id),
                _ => None,
            })
        };
        let member = first(&session).expect("somebody is the first");
        session.act(Action::Pause { member }).unwrap();
        assert!(first(&session).is_some_and(|next| next != member));
    }
}

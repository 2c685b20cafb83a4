//! The cluster from one member's point of view: its own state, plus whatever received messages reveal about its peers.
//!
//! This module never reads another member's state or the network, so two runs that differ only in ways that the member
//! can't observe produce the same [`Knowledge`].

mod inbox_history;
mod message;
mod navigation;
mod own_state;
#[cfg(test)]
mod tests;

pub use inbox_history::InboxHistory;
pub use message::{ReceivedMessage, TermColouredText};
pub use navigation::{seek_member_event, vote_timeline_position};

use crate::logs::log::build_cell;
use crate::model::frame::{LogCell, RoleView, TimerView};
use crate::model::member_names::Names;
use crate::model::members::last_index;
use crate::scenes::frame_builder::election_timer_view;
use crate::text::wording::names::{self, format_duration};
use inbox_history::LOOKBACK_US;
use quorum_base::CollectByInsert;
use quorum_cluster::{Member, Server, TICK_US, TraceEvent};
use quorum_raft::{Index, Node, NodeId, Role, Term};
use quorum_timeline::Session;
use quorum_words::tr;
use std::collections::BTreeSet;

/// The number of entries shown from the end of the member's log.
const MAX_LOG_ENTRIES: u64 = 4;
/// The time, in heartbeat intervals, for which the UI keeps showing the last message that a member received. An older
/// message is replaced by a note on how long ago it arrived.
const MESSAGE_VISIBLE_HEARTBEATS: u64 = 3;

/// The state of the cluster as one member knows it at a point in time.
#[derive(Clone, PartialEq, Debug)]
pub struct Knowledge {
    pub member: NodeId,
    /// The role that the member believes it has. A stale leader still counts as a leader.
    pub role: RoleView,
    pub term: Term,
    pub timer: Option<TimerView>,
    /// The member itself and all peers that it knows of, sorted by ID.
    pub peers: Vec<Peer>,
    /// The message that the member has just received. If there is none, `Err` holds the text to show instead.
    pub message: Result<ReceivedMessage, String>,
    /// The latest entries of the member's log.
    pub log: Vec<(Index, LogCell)>,
    /// Descriptions of the member's role, log, vote and election timer.
    pub own_state: Vec<OwnStateRow>,
    /// A description of the member's latest decision, such as granting a vote. `None` if the member has made no
    /// decision since it last received a message.
    pub last_decision: Option<String>,
}

/// A cluster member, as another member knows it from the messages that it has received.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Peer {
    pub id: NodeId,
    pub name: String,
    /// The abbreviated name shown in the peer's circle.
    pub monogram: String,
    /// The peer's term, or `None` if no recent message has revealed it.
    pub term: Option<Term>,
    /// Whether the peer was the leader according to its latest messages.
    pub was_leader: bool,
    /// The age of the peer's last message as text, e.g. `heard 45 ms ago`.
    pub last_contact_text: String,
    /// The leader's match index for this peer. `None` if it is 0, or if the cluster is viewed from a non-leader.
    pub match_index: Option<Index>,
}

/// A labelled row that describes a member's own role, log, vote or election timer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OwnStateRow {
    pub name: &'static str,
    pub line: TermColouredText,
    /// Whether the member has voted in its current term. `None` in all rows but the one about the vote.
    pub has_voted: Option<bool>,
}

/// Returns the cluster as `history.member` knows it at the playhead, or `None` if that member doesn't exist then.
/// `arrival` is an optional extra message delivery, which is shown as received although the member hasn't processed it.
pub fn knowledge(
    session: &Session,
    history: &InboxHistory,
    arrival: Option<&TraceEvent>,
) -> Option<Knowledge> {
    let (world, now) = (session.world(), session.now());
    let member = world
        .visible_members()
        .find(|member| member.id() == history.member)?;
    let mut history = history.clone();
    if let Some(event) = arrival {
        history.record_event(event);
    }
    let names = Names::from_world(world);
    let node = member.server().map(Server::node);
    let role = match node.map(Node::role) {
        None => RoleView::Crashed,
        Some(Role::Follower) => RoleView::Follower,
        Some(Role::PreCandidate) => RoleView::PreCandidate,
        Some(Role::Candidate) => RoleView::Candidate,
        Some(Role::Leader) => RoleView::Leader,
    };
    let waiting = member
        .server()
        .filter(|_| role != RoleView::Leader && !member.settings().paused);
    let timer = waiting.and_then(|server| election_timer_view(world, member, server));
    let max_age_us = MESSAGE_VISIBLE_HEARTBEATS * world.options().raft.heartbeat_interval * TICK_US;
    let age_us = |event: &TraceEvent| now.since(event.time);
    let last = history.last_delivery.as_ref();
    let last = last.filter(|last| age_us(last) <= LOOKBACK_US);
    let recent = last.filter(|last| age_us(last) <= max_age_us);
    let no_message_text = || match (node, last) {
        (None, _) => tr!("know.down").to_owned(),
        (_, Some(last)) => tr!("know.silence", time = format_duration(age_us(last))),
        _ if history.covers_uptime(now) => tr!("know.no-message").to_owned(),
        _ => tr!("know.long-silence", n = LOOKBACK_US / 1_000_000),
    };
    let end = last_index(member).0;
    let log = (end.saturating_sub(MAX_LOG_ENTRIES) + 1..=end).map(Index);
    // The labels omit the remaining time of leases, which only the leader knows.
    let cell = |index| build_cell(member, index, |entry| names.entry_label(entry));
    let decision = history.last_reaction_event.as_ref();
    let decision = decision.filter(|decision| age_us(decision) <= max_age_us);
    let decision = decision.and_then(|decision| names.describe(decision, &|_| Term(0)));
    let timer_us = timer.map(|timer| timer.expires_at.since(now));
    Some(Knowledge {
        member: member.id(),
        role,
        term: node.map_or(member.persistent_state().hard_state.term, Node::term),
        timer,
        peers: known_peers(session, member, &history, &names),
        message: recent
            .and_then(|last| message::describe_delivery(last, now, &names))
            .ok_or_else(no_message_text),
        log: log.map(|index| (index, cell(index))).collect(),
        own_state: own_state::describe_own_state(member, timer_us, &names),
        last_decision: decision.map(|decision| names.plain_text(&decision.spans)),
    })
}

fn known_peers(
    session: &Session,
    member: &Member,
    history: &InboxHistory,
    names: &Names,
) -> Vec<Peer> {
    let (now, node) = (session.now(), member.server().map(Server::node));
    let conf = node.map_or(&member.persistent_state().snapshot.conf, Node::conf);
    let contact = |id: &NodeId| {
        let contact = history.contacts.get(id);
        contact.filter(|contact| now.since(contact.at) <= LOOKBACK_US)
    };
    let senders = history.contacts.keys().filter(|id| contact(id).is_some());
    let configured = conf.voters.iter().chain(&conf.learners);
    let mut ids: BTreeSet<NodeId> = configured.chain(senders).copied().collect_by_insert();
    ids.insert(member.id());
    let labels: Vec<String> = ids.iter().map(|id| names.member(*id)).collect();
    let monograms =
        names::ascii_monograms(&labels.iter().map(String::as_str).collect::<Vec<&str>>());
    let peer = |((id, name), monogram): ((NodeId, String), String)| Peer {
        id,
        name,
        monogram,
        term: contact(&id).and_then(|contact| contact.term),
        was_leader: contact(&id).is_some_and(|contact| contact.was_leader),
        last_contact_text: match contact(&id)
            .map(|contact| (now.since(contact.at), contact.was_leader))
        {
            Some((..500, true)) => tr!("know.leads-now").to_owned(),
            Some((..500, false)) => tr!("know.heard-now").to_owned(),
            Some((us, true)) => tr!("know.led-ago", time = format_duration(us)),
            Some((us, false)) => tr!("know.heard", time = format_duration(us)),
            None if node.is_none() => String::new(),
            None if history.covers_uptime(now) => tr!("know.not-heard").to_owned(),
            None => tr!("know.long-not-heard", n = LOOKBACK_US / 1_000_000),
        },
        match_index: { node.and_then(|node| node.progress(id)) }
            .map(|progress| progress.match_index)
            .filter(|index| *index > Index(0)),
    };
    ids.into_iter()
        .zip(labels)
        .zip(monograms)
        .map(peer)
        .collect()
}

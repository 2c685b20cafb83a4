//! What one member knows: its own state, and of the others only their messages.
//!
//! Nothing here looks at another member or at the network. So two runs that differ only in what the member cannot know
//! give the same [`Knowledge`].

mod mailbox;
mod message;
mod navigation;
mod own_state;
#[cfg(test)]
mod tests;

pub use mailbox::MessageHistory;
pub use message::{ReceivedMessage, TermSentence};
pub use navigation::{seek_member_event, vote_position};

use crate::frame::{LogCell, RoleView, TimerView};
use crate::frame_builder::election_timer_view;
use crate::log::build_cell;
use crate::member_names::Names;
use crate::members::last_index;
use crate::wording::names::{self, duration};
use mailbox::LOOKBACK_US;
use quorum_base::CollectByInsert;
use quorum_cluster::{Member, Server, TICK_US, TraceEvent};
use quorum_raft::{Index, Node, NodeId, Role, Term};
use quorum_timeline::Session;
use quorum_words::tr;
use std::collections::BTreeSet;

/// How many entries of the log are shown: the latest ones.
const MAX_LOG_ENTRIES: u64 = 4;
/// For how many heartbeats the last message is news. After that the silence is.
const MAX_MESSAGE_AGE_HEARTBEATS: u64 = 3;

/// One moment, as one member knows it.
#[derive(Clone, PartialEq, Debug)]
pub struct Knowledge {
    pub member: NodeId,
    /// What it takes itself for. A leader that has been replaced is a leader here.
    pub role: RoleView,
    pub term: Term,
    pub timer: Option<TimerView>,
    /// The members that it knows of and itself, in the order of their ids.
    pub ring: Vec<Peer>,
    /// The message that has just come, or else a sentence about the silence.
    pub message: Result<ReceivedMessage, String>,
    /// The latest entries of its log.
    pub log: Vec<(Index, LogCell)>,
    /// Its role, its log, its vote and its timer, in words.
    pub facts: Vec<OwnStateRow>,
    /// What it has done since that message came.
    pub deed: Option<String>,
}

/// A member as it was when its last message came.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Peer {
    pub id: NodeId,
    pub name: String,
    /// What stands in its circle.
    pub sign: String,
    /// `None` if no message has told it.
    pub term: Option<Term>,
    pub led: bool,
    /// When it was heard: `heard 45 ms ago`.
    pub heard: String,
    /// Up to which entry it has told the leader that it has the log. Only the leader knows that.
    pub stored: Option<Index>,
}

/// Something that a member knows of itself.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OwnStateRow {
    pub name: &'static str,
    pub line: TermSentence,
    /// If this is about its vote: whether it has given one.
    pub has_voted: Option<bool>,
}

/// What the owner of a mailbox knows at the playhead. `arrival`: a message that is at its door, and that it has not acted on.
/// `None` if there is no such member now.
pub fn knowledge(
    session: &Session,
    history: &MessageHistory,
    arrival: Option<&TraceEvent>,
) -> Option<Knowledge> {
    let (world, now) = (session.world(), session.now());
    let member = world
        .visible_members()
        .find(|member| member.id() == history.member)?;
    let mut history = history.clone();
    arrival
        .into_iter()
        .for_each(|event| history.record_event(event));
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
    let max_age_us = MAX_MESSAGE_AGE_HEARTBEATS * world.options().raft.heartbeat_interval * TICK_US;
    let last = history
        .last_delivery
        .as_ref()
        .filter(|last| now.since(last.time) <= LOOKBACK_US);
    let recent = last.filter(|last| now.since(last.time) <= max_age_us);
    let silence = || match (node, last) {
        (None, _) => tr!("know.down").to_owned(),
        (_, Some(last)) => tr!("know.silence", time = duration(now.since(last.time))),
        _ if history.is_complete(now) => tr!("know.no-message").to_owned(),
        _ => tr!("know.long-silence", n = LOOKBACK_US / 1_000_000),
    };
    let end = last_index(member).0;
    let log = (end.saturating_sub(MAX_LOG_ENTRIES) + 1..=end).map(Index);
    let decision = history
        .last_decision
        .as_ref()
        .filter(|decision| now.since(decision.time) <= max_age_us);
    let decision = decision.and_then(|decision| names.describe(decision, &|_| Term(0)));
    Some(Knowledge {
        member: member.id(),
        role,
        term: node.map_or(member.persistent_state().hard_state.term, Node::term),
        timer,
        ring: known_peers(session, member, &history, &names),
        message: recent
            .and_then(|last| message::describe_delivery(last, now, &names))
            .ok_or_else(silence),
        // Only the leader knows how long a lease lives.
        log: log
            .map(|index| {
                (
                    index,
                    build_cell(member, index, |entry| names.entry_label(entry)),
                )
            })
            .collect(),
        facts: own_state::describe_own_state(
            member,
            timer.map(|timer| timer.fires.since(now)),
            &names,
        ),
        deed: decision.map(|decision| names.plain_text(&decision.sentence)),
    })
}

fn known_peers(
    session: &Session,
    member: &Member,
    history: &MessageHistory,
    names: &Names,
) -> Vec<Peer> {
    let (now, node) = (session.now(), member.server().map(Server::node));
    let conf = node.map_or(&member.persistent_state().snapshot.conf, Node::conf);
    let heard = |id: &NodeId| {
        history
            .contacts
            .get(id)
            .filter(|heard| now.since(heard.at) <= LOOKBACK_US)
    };
    let senders = history.contacts.keys().filter(|id| heard(id).is_some());
    let mut ids: BTreeSet<NodeId> = conf
        .voters
        .iter()
        .chain(&conf.learners)
        .chain(senders)
        .copied()
        .collect_by_insert();
    ids.insert(member.id());
    let labels: Vec<String> = ids.iter().map(|id| names.member(*id)).collect();
    let signs = names::monograms(&labels.iter().map(String::as_str).collect::<Vec<&str>>());
    let peer = |((id, name), sign): ((NodeId, String), String)| Peer {
        id,
        name,
        sign,
        term: heard(&id).and_then(|heard| heard.term),
        led: heard(&id).is_some_and(|heard| heard.was_leader),
        heard: match heard(&id).map(|heard| (now.since(heard.at), heard.was_leader)) {
            Some((..500, true)) => tr!("know.leads-now").to_owned(),
            Some((..500, false)) => tr!("know.heard-now").to_owned(),
            Some((us, true)) => tr!("know.led-ago", time = duration(us)),
            Some((us, false)) => tr!("know.heard", time = duration(us)),
            None if node.is_none() => String::new(),
            None if history.is_complete(now) => tr!("know.not-heard").to_owned(),
            None => tr!("know.long-not-heard", n = LOOKBACK_US / 1_000_000),
        },
        stored: { node.and_then(|node| node.progress(id)) }
            .map(|progress| progress.match_index)
            .filter(|index| *index > Index(0)),
    };
    ids.into_iter().zip(labels).zip(signs).map(peer).collect()
}

quorum_base::deprecated_aliases! {
    "MessageHistory" => pub type Mailbox = MessageHistory;
    "OwnStateRow" => pub type Fact = OwnStateRow;
    "ReceivedMessage" => pub type Received = ReceivedMessage;
    "TermSentence" => pub type Line = TermSentence;
    "seek_member_event" => pub fn next_moment(session: &mut quorum_timeline::Session, member: quorum_raft::NodeId, forward: bool) -> bool { seek_member_event(session, member, forward) }
    "vote_position" => pub fn vote_moment(session: &quorum_timeline::Session, id: quorum_raft::NodeId) -> Option<quorum_timeline::Position> { vote_position(session, id) }
}

//! What one member knows: its own state, and of the others only their messages.
//!
//! Nothing here looks at another member or at the network. So two runs that differ only in what the member cannot know
//! give the same [`Knowledge`].

mod facts;
mod mailbox;
mod message;
mod moments;
#[cfg(test)]
mod tests;

pub use mailbox::Mailbox;
pub use message::{Line, Received};
pub use moments::{next_moment, vote_moment};

use crate::compose::timer;
use crate::frame::{LogCell, RoleView, TimerView};
use crate::log::cell;
use crate::member_names::Names;
use crate::members::last_index;
use crate::wording::names::{self, duration};
use mailbox::MEMORY_US;
use quorum_base::CollectByInsert;
use quorum_cluster::{Member, Server, TICK_US, TraceEvent};
use quorum_raft::{Index, Node, NodeId, Role, Term};
use quorum_timeline::Session;
use quorum_words::tr;
use std::collections::BTreeSet;

/// How many entries of the log are shown: the latest ones.
const ENTRIES: u64 = 4;
/// For how many heartbeats the last message is news. After that the silence is.
const NEWS_BEATS: u64 = 3;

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
    pub message: Result<Received, String>,
    /// The latest entries of its log.
    pub log: Vec<(Index, LogCell)>,
    /// Its role, its log, its vote and its timer, in words.
    pub facts: Vec<Fact>,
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
pub struct Fact {
    pub name: &'static str,
    pub line: Line,
    /// If this is about its vote: whether it has given one.
    pub has_voted: Option<bool>,
}

/// What the owner of a mailbox knows at the playhead. `arrival`: a message that is at its door, and that it has not acted on.
/// `None` if there is no such member now.
pub fn knowledge(
    session: &Session,
    mailbox: &Mailbox,
    arrival: Option<&TraceEvent>,
) -> Option<Knowledge> {
    let (world, now) = (session.world(), session.now());
    let member = world
        .visible_members()
        .find(|member| member.id() == mailbox.member)?;
    let mut mailbox = mailbox.clone();
    arrival.into_iter().for_each(|event| mailbox.take(event));
    let names = Names::of(world);
    let node = member.server().map(Server::node);
    let role = match node.map(Node::role) {
        None => RoleView::Crashed,
        Some(Role::Follower) => RoleView::Follower,
        Some(Role::PreCandidate) => RoleView::PreCandidate,
        Some(Role::Candidate) => RoleView::Candidate,
        Some(Role::Leader) => RoleView::Leader,
    };
    let waits = member
        .server()
        .filter(|_| role != RoleView::Leader && !member.settings().paused);
    let timer = waits.and_then(|server| timer(world, member, server));
    let news_us = NEWS_BEATS * world.options().raft.heartbeat_interval * TICK_US;
    let last = mailbox
        .last
        .as_ref()
        .filter(|last| now.since(last.time) <= MEMORY_US);
    let news = last.filter(|last| now.since(last.time) <= news_us);
    let silence = || match (node, last) {
        (None, _) => tr!("know.down").to_owned(),
        (_, Some(last)) => tr!("know.silence", time = duration(now.since(last.time))),
        _ if mailbox.is_whole(now) => tr!("know.no-message").to_owned(),
        _ => tr!("know.long-silence", n = MEMORY_US / 1_000_000),
    };
    let end = last_index(member).0;
    let log = (end.saturating_sub(ENTRIES) + 1..=end).map(Index);
    let deed = mailbox
        .deed
        .as_ref()
        .filter(|deed| now.since(deed.time) <= news_us);
    let deed = deed.and_then(|deed| names.describe(deed, &|_| Term(0)));
    Some(Knowledge {
        member: member.id(),
        role,
        term: node.map_or(member.persistent_state().hard_state.term, Node::term),
        timer,
        ring: ring(session, member, &mailbox, &names),
        message: news
            .and_then(|last| message::received(last, now, &names))
            .ok_or_else(silence),
        // Only the leader knows how long a lease lives.
        log: log
            .map(|index| (index, cell(member, index, |entry| names.entry_label(entry))))
            .collect(),
        facts: facts::facts(member, timer.map(|timer| timer.fires.since(now)), &names),
        deed: deed.map(|deed| names.plain(&deed.sentence)),
    })
}

fn ring(session: &Session, member: &Member, mailbox: &Mailbox, names: &Names) -> Vec<Peer> {
    let (now, node) = (session.now(), member.server().map(Server::node));
    let conf = node.map_or(&member.persistent_state().snapshot.conf, Node::conf);
    let heard = |id: &NodeId| {
        mailbox
            .heard
            .get(id)
            .filter(|heard| now.since(heard.at) <= MEMORY_US)
    };
    let senders = mailbox.heard.keys().filter(|id| heard(id).is_some());
    let mut ids: BTreeSet<NodeId> = conf
        .voters
        .iter()
        .chain(&conf.learners)
        .chain(senders)
        .copied()
        .collect_by_insert();
    ids.insert(member.id());
    let called: Vec<String> = ids.iter().map(|id| names.member(*id)).collect();
    let signs = names::signs(&called.iter().map(String::as_str).collect::<Vec<&str>>());
    let peer = |((id, name), sign): ((NodeId, String), String)| Peer {
        id,
        name,
        sign,
        term: heard(&id).and_then(|heard| heard.term),
        led: heard(&id).is_some_and(|heard| heard.led),
        heard: match heard(&id).map(|heard| (now.since(heard.at), heard.led)) {
            Some((..500, true)) => tr!("know.leads-now").to_owned(),
            Some((..500, false)) => tr!("know.heard-now").to_owned(),
            Some((us, true)) => tr!("know.led-ago", time = duration(us)),
            Some((us, false)) => tr!("know.heard", time = duration(us)),
            None if node.is_none() => String::new(),
            None if mailbox.is_whole(now) => tr!("know.not-heard").to_owned(),
            None => tr!("know.long-not-heard", n = MEMORY_US / 1_000_000),
        },
        stored: { node.and_then(|node| node.progress(id)) }
            .map(|progress| progress.match_index)
            .filter(|index| *index > Index(0)),
    };
    ids.into_iter().zip(called).zip(signs).map(peer).collect()
}

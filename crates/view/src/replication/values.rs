//! The value that each member has for a key, and whether it is stale.

use super::entries::{Put, newest_entries, newest_puts, past_marks, written_value};
use super::log::Overwritten;
use crate::members::stored_index;
use crate::wording::labels::text;
use quorum_cluster::{Fact, Member, Outcome, StateCopy, TICK_US};
use quorum_raft::{NodeId, Role, Term};
use quorum_timeline::{Happening, Session};
use quorum_words::{say, tell};

/// One member's copy of the key.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct MemberValue {
    pub member: NodeId,
    /// The applied value; for a crashed member, the last one. `None` if the member does not have the key.
    pub applied: Option<String>,
    /// Whether the member has applied a write a moment ago.
    pub is_new: bool,
    /// The newest write that the member has persisted but not applied.
    pub unapplied: Option<Unapplied>,
    /// Whether the member lacks an acknowledged write for longer than replication normally takes.
    pub is_stale: bool,
    /// Whether the member acts as leader although another one was elected in a later term.
    pub is_stale_leader: bool,
}

/// A write in a member's log that is not applied yet.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Unapplied {
    pub value: String,
    pub term: Term,
    /// Whether the member has overwritten it a moment ago.
    pub is_discarded: bool,
}

impl MemberValue {
    /// Describes the value for a screen reader.
    pub fn description(&self, key: &str) -> String {
        let applied = match &self.applied {
            Some(value) => format!("{key} = {value}"),
            None => say!("value.none").to_owned(),
        };
        let unapplied = self.unapplied.as_ref().filter(|write| !write.is_discarded);
        let unapplied = unapplied.map(|write| tell!("value.unapplied", value = write.value));
        let stale = self.is_stale || self.is_stale_leader;
        let stale = stale.then(|| say!("value.stale").to_owned());
        let parts: Vec<String> = [Some(applied), unapplied, stale]
            .into_iter()
            .flatten()
            .collect();
        parts.join(", ")
    }
}

pub(super) fn values(
    session: &Session,
    key: &str,
    groups: &[Vec<NodeId>],
    overwritten: &[Overwritten],
) -> Vec<MemberValue> {
    let latest_term = past_marks(session).find_map(|mark| match mark.what {
        Happening::Elected(_, term) => Some(term),
        _ => None,
    });
    let value = |member: &Member| {
        let node = member.server().map(|server| server.node());
        let group = groups.iter().find(|group| group.contains(&member.id()));
        MemberValue {
            member: member.id(),
            applied: applied(member, key),
            is_new: has_just_applied(session, member.id()),
            unapplied: discarded(member.id(), overwritten).or_else(|| unapplied(member, key)),
            is_stale: group.is_some_and(|group| is_stale(session, member, key, group)),
            is_stale_leader: node
                .is_some_and(|node| node.role() == Role::Leader && Some(node.term()) < latest_term),
        }
    };
    session.world().present().map(value).collect()
}

fn applied(member: &Member, key: &str) -> Option<String> {
    let stored = |store: &quorum_kv::Store| Some(text(&store.get(key.as_bytes())?.value));
    if let Some(server) = member.server() {
        return stored(server.store());
    }
    // The store is gone with the process, but the disk has the entries that it was built from.
    let committed = newest_puts(member, key).find(|put| put.index <= member.applied_index());
    let in_snapshot = || stored(StateCopy::of(&member.stored().snapshot.data)?.store());
    committed.map(|put| put.value).or_else(in_snapshot)
}

fn has_just_applied(session: &Session, id: NodeId) -> bool {
    const JUST_US: u64 = 10_000;
    let events = session.trace().iter().rev();
    let mut recent = events.take_while(|event| session.now().since(event.time) <= JUST_US);
    recent.any(|event| matches!(event.fact, Fact::Applied { member, operation: Some(_), .. } if member == id))
}

fn unapplied(member: &Member, key: &str) -> Option<Unapplied> {
    let put = newest_entries(member)
        .take_while(|entry| entry.index > member.applied_index())
        .filter(|entry| entry.index <= stored_index(member))
        .find_map(|entry| Put::of(entry, key))?;
    Some(Unapplied {
        value: put.value,
        term: put.term,
        is_discarded: false,
    })
}

fn discarded(member: NodeId, overwritten: &[Overwritten]) -> Option<Unapplied> {
    let mut own = overwritten.iter().rev().filter(|it| it.member == member);
    own.find_map(|entry| {
        Some(Unapplied {
            value: entry.value.clone()?,
            term: entry.term,
            is_discarded: true,
        })
    })
}

/// Returns whether a running member lacks a write whose client got an OK. A follower normally applies a write a moment
/// after that OK. So it gets a heartbeat interval, unless no member of its `group` has applied the write either.
fn is_stale(session: &Session, member: &Member, key: &str, group: &[NodeId]) -> bool {
    /// The number of recent operations that are checked.
    const WINDOW: usize = 200;
    let world = session.world();
    let revision = |member: &Member| Some(member.server()?.store().revision());
    let Some(own) = revision(member) else {
        return false;
    };
    let peers = group.iter().filter_map(|id| revision(world.member(*id)?));
    let newest_nearby = peers.max().unwrap_or(own);
    let grace_us = world.options().raft.heartbeat_interval * TICK_US;
    let mut recent = session.operations().iter().rev().take(WINDOW);
    recent.any(|operation| {
        let Some((at, Outcome::Answered(answer))) = &operation.returned else {
            return false;
        };
        let writes_key = |request| written_value(request, key).is_some();
        answer.revision() > own
            && (answer.revision() > newest_nearby || session.now().since(*at) > grace_us)
            && operation.request().is_some_and(writes_key)
    })
}

//! Helpers that find the puts of a key in Raft log entries, and the past commits, elections and crashes.

use crate::model::members::{last_index, log_entry};
use crate::text::wording::labels::lossy_text;
use quorum_cluster::{Command, Member, OperationId};
use quorum_kv::Request;
use quorum_raft::{Entry, Index, NodeId, Payload, Term};
use quorum_sim::SimTime;
use quorum_timeline::{Marker, MarkerKind, MemberStatus, Position, Session};

/// A Raft log entry that puts a value to the key shown on the stage (cluster diagram).
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct PutEntry {
    pub operation: OperationId,
    pub index: Index,
    pub term: Term,
    pub value: String,
}

impl PutEntry {
    pub(crate) fn from_entry(entry: &Entry, key: &str) -> Option<PutEntry> {
        let Payload::Command(data) = &entry.payload else {
            return None;
        };
        let command = Command::decode(data)?;
        Some(PutEntry {
            operation: command.operation,
            index: entry.index,
            term: entry.term,
            value: written_value(command.request()?, key)?,
        })
    }
}

/// Returns the value that a request puts to `key`, or `None` for any other request.
pub(crate) fn written_value(request: &Request, key: &str) -> Option<String> {
    match request {
        Request::Put(put) if put.key == key.as_bytes() => Some(lossy_text(&put.value)),
        _ => None,
    }
}

/// Returns the entries of a member's log that are not compacted, newest first.
pub(crate) fn entries_newest_first(member: &Member) -> impl Iterator<Item = &Entry> {
    let indexes = (1..=last_index(member).0).rev();
    indexes.map_while(|index| log_entry(member, Index(index)))
}

/// Returns the timeline markers (elections, crashes and commits) up to the playhead, newest first.
pub(crate) fn markers_newest_first(session: &Session) -> impl Iterator<Item = &Marker> {
    let markers = session.summary().markers();
    let past = markers.partition_point(|marker| marker.at.step <= session.steps());
    markers[..past].iter().rev()
}

/// Returns `(new commit index, time)` for each advance of a leader's commit index before the playhead, newest first.
fn commits_newest_first(session: &Session) -> impl Iterator<Item = (Index, SimTime)> {
    markers_newest_first(session).filter_map(|marker| match marker.what {
        MarkerKind::Committed(index) => Some((index, marker.at.time)),
        _ => None,
    })
}

/// Returns the last index that any leader has committed. A member's own commit index may be lower after a restart.
pub(crate) fn committed_index(session: &Session) -> Index {
    commits_newest_first(session)
        .next()
        .map_or(Index(0), |(index, _)| index)
}

/// Returns the last index that any leader had committed before `time`.
pub(crate) fn committed_index_before(session: &Session, time: SimTime) -> Index {
    let earlier = commits_newest_first(session).find(|(_, at)| *at < time);
    earlier.map_or(Index(0), |(index, _)| index)
}

/// Finds the moment when a leader's commit index first reached or passed `index`. Returns that commit index and the
/// time, or `None` if the entry isn't committed yet.
pub(crate) fn find_commit(session: &Session, index: Index) -> Option<(Index, SimTime)> {
    let covering = commits_newest_first(session).take_while(|(reached, _)| *reached >= index);
    covering.last()
}

/// Returns the winner, term and position of the latest election up to the playhead.
pub(crate) fn latest_election(session: &Session) -> Option<(NodeId, Term, Position)> {
    let markers = session.summary().non_commit_markers();
    let past = markers.partition_point(|marker| marker.at.step <= session.steps());
    markers[..past].iter().rev().find_map(|it| match it.what {
        MarkerKind::Elected(id, term) => Some((id, term, it.at)),
        _ => None,
    })
}

/// Returns whether a member is down and was the leader when it crashed.
pub(crate) fn was_leader_at_crash(session: &Session, member: NodeId) -> bool {
    let mut timelines = session.summary().member_timelines().iter();
    let Some(timeline) = timelines.find(|timeline| timeline.member == member) else {
        return false;
    };
    let past = timeline.stretches.iter().rev();
    let past = past.skip_while(|interval| interval.from.step > session.steps());
    let latest = past.take(2).map(|interval| interval.standing);
    latest.eq([MemberStatus::Crashed, MemberStatus::Leader])
}

//! View model of the inspector's member page: summaries of the Raft log, and the disk contents of a stopped member.

use crate::model::frame::KeyView;
use crate::text::wording::labels::{lossy_text, preview_value};
use crate::text::wording::names::format_index_range;
use quorum_cluster::{Member, TraceEventKind};
use quorum_kv::Store;
use quorum_raft::{Index, NodeId};
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, Session};
use quorum_words::{key, tr, tr_with};
use std::cmp::Ordering;

/// The maximum number of keys on the member page. The key browser (`inspector::keys`) lists all of them.
const MAX_KEYS_SHOWN: usize = 12;

/// The disk contents of a stopped member, from which it will restart.
#[derive(Clone, PartialEq, Debug)]
pub struct DiskView {
    pub member: NodeId,
    /// The store's revision after applying every entry that the member knows to be committed.
    pub revision: u64,
    /// The first `MAX_KEYS_SHOWN` keys of the member's key-value store.
    pub keys: Vec<KeyView>,
    /// The number of keys omitted from `keys`.
    pub omitted_keys: usize,
    /// The number of unsynced disk writes that were lost in the crash.
    pub lost_writes: usize,
}

/// Reads the disk of a stopped member, in time linear in the length of its log. Returns `None` if it is running.
pub fn disk_view(session: &Session, member: NodeId) -> Option<DiskView> {
    let world = session.world();
    let down = world.member(member).filter(|m| m.server().is_none())?;
    let store = down.clone_data_directory().store(world.options());
    let keys = first_keys(&store);
    Some(DiskView {
        member,
        revision: store.revision().0,
        omitted_keys: store.iter().count() - keys.len(),
        keys,
        lost_writes: count_lost_writes(session, down),
    })
}

pub(crate) fn first_keys(store: &Store) -> Vec<KeyView> {
    let first = store.iter().take(MAX_KEYS_SHOWN);
    let keys = first.map(|kv| KeyView {
        key: lossy_text(&kv.key),
        value: preview_value(&kv.value),
        mod_revision: kv.mod_revision.0,
    });
    keys.collect()
}

/// Returns the number of unsynced writes that a member lost in its latest crash before the playhead.
fn count_lost_writes(session: &Session, member: &Member) -> usize {
    let markers = session.summary().markers().iter().rev();
    let mut past = markers.filter(|marker| marker.at.step <= session.steps());
    let crash = past.find(|marker| marker.what == MarkerKind::Crashed(member.id()));
    let lost = crash.and_then(|crash| {
        let time = crash.at.time;
        let mut events = session.trace().between(time, SimTime(time.0 + 1)).rev();
        events.find_map(|event| match event.fact {
            TraceEventKind::Crashed {
                member: crashed,
                lost_writes,
            } if crashed == member.id() => Some(lost_writes),
            _ => None,
        })
    });
    lost.unwrap_or(0)
}

/// Describes how many unsynced writes a crash lost. Returns `None` for zero.
pub fn lost_writes_text(writes: usize) -> Option<String> {
    match writes {
        0 => None,
        1 => Some(tr!("look.lost-one").to_owned()),
        _ => Some(tr!("look.lost", n = writes)),
    }
}

/// Describes a stopped member's log, such as `1–8, on disk`. `log` is the first and last index, or `None` if the log is
/// empty. The text omits the commit index, which is volatile state in Raft.
pub fn stopped_log_text(log: Option<(Index, Index)>) -> String {
    match log {
        Some((first, last)) => tr!("look.log-on-disk", range = format_index_range(first, last)),
        None => tr!("look.log-empty").to_owned(),
    }
}

/// Describes a Raft log, such as `1–8 (entry 8 not committed)`. `log` is the first and last index, or `None` if the log
/// is empty.
pub fn log_range_text(log: Option<(Index, Index)>, commit: Index) -> String {
    let Some((first, last)) = log else {
        return tr!("look.log-empty").to_owned();
    };
    let all = format_index_range(first, last);
    let uncommitted = Index(commit.0.max(first.0.saturating_sub(1))).next();
    let key = match uncommitted.cmp(&last) {
        Ordering::Greater => return all,
        Ordering::Equal => key!("look.log-open"),
        Ordering::Less => key!("look.log-open-many"),
    };
    let open = format_index_range(uncommitted, last);
    tr_with(key, &[("range", &all), ("open", &open)])
}

/// Describes up to which index the log is synced to disk.
pub fn synced_index_text(synced: Index) -> String {
    match synced.0 {
        0 => tr!("look.nothing-synced").to_owned(),
        _ => tr!("look.synced", index = synced),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::{send, three_members};
    use quorum_cluster::Action;
    use quorum_kv::Request;

    #[test]
    fn log_of_stopped_member_omits_commit_index() {
        assert_eq!(stopped_log_text(Some((Index(1), Index(3)))), "1–3, on disk");
        assert_eq!(stopped_log_text(None), "empty");
    }

    /// Crashes a follower after two synced writes and one unsynced write. Also returns the follower's commit index and
    /// revision before the third write.
    fn crash_with_unsynced_write() -> (Session, NodeId, (Index, u64)) {
        let (mut session, leader) = three_members();
        for (key, value) in [("a", "1"), ("b", "2")] {
            send(&mut session, 0, leader, Request::put(key, value));
            session.advance(500_000);
        }
        let world = session.world();
        let follower = world.members().find(|member| member.id() != leader);
        let member = follower.unwrap().id();
        let server = follower.unwrap().server().unwrap();
        let before = (server.node().commit_index(), server.store().revision().0);
        session.act(Action::StallDisk { member }).unwrap();
        send(&mut session, 0, leader, Request::put("c", "3"));
        session.advance(50_000);
        session.act(Action::Crash { member }).unwrap();
        (session, member, before)
    }

    #[test]
    fn crashed_member_shows_disk_contents_and_lost_writes() {
        let (mut session, member, (commit, revision)) = crash_with_unsynced_write();
        let on_disk = disk_view(&session, member).unwrap();
        assert_eq!((on_disk.revision, revision), (3, 3));
        let keys = on_disk.keys.iter().map(|key| (&*key.key, &*key.value));
        assert!(keys.eq([("a", "1"), ("b", "2")]));
        assert_eq!((on_disk.omitted_keys, on_disk.lost_writes), (0, 1));
        let frame = crate::frame(&session);
        let view = frame.members.iter().find(|view| view.id == member);
        assert_eq!(view.unwrap().commit, commit);
        session.advance(60_000_000);
        // The disk does not change while the member is down.
        assert_eq!(disk_view(&session, member), Some(on_disk));
        session.act(Action::Restart { member }).unwrap();
        assert_eq!(disk_view(&session, member), None);
    }

    #[test]
    fn wiped_disk_is_empty() {
        let (mut session, member, _) = crash_with_unsynced_write();
        session.act(Action::WipeDisk { member }).unwrap();
        let on_disk = disk_view(&session, member).unwrap();
        assert_eq!((on_disk.revision, on_disk.keys.len()), (1, 0));
    }

    #[test]
    fn log_range_names_uncommitted_entries() {
        let text = |last, commit| log_range_text(Some((Index(1), Index(last))), Index(commit));
        assert_eq!(log_range_text(None, Index(0)), "empty");
        assert_eq!(text(8, 8), "1–8");
        assert_eq!(text(8, 7), "1–8 (entry 8 not committed)");
        assert_eq!(text(8, 5), "1–8 (entries 6–8 not committed)");
        assert_eq!(text(1, 0), "1 (entry 1 not committed)");
    }
}

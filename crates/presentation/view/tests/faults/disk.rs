//! Tests of disk faults: lost and torn writes, corrupt records, and wiped, stalled and slow disks.

use super::*;
use quorum_cluster::{
    Action, ActionError, Address, Member, Packet, TraceEventKind, WorldOptions, member_id,
};
use quorum_raft::{Envelope, Index, Message, NodeId};
use quorum_sim::{DiskOptions, SimTime};
use quorum_timeline::Session;
use quorum_view as view;

/// Returns a cluster with one fully replicated write, and a follower that hasn't yet fsynced a second one.
fn session_with_unsynced_write() -> (Session, NodeId) {
    let mut session = cluster(3, 11);
    let (l, f) = (leader(&session), followers(&session)[0]);
    let write = put(&mut session, l, "joe");
    session.advance(SECOND);
    assert!(answered(&session, write));
    put(&mut session, l, "john");
    while member(&session, f).disk().unsynced() == 0 {
        assert!(session.step());
    }
    (session, f)
}

fn durable_index(session: &Session, id: NodeId) -> Index {
    let entries = &member(session, id).persistent_state().entries;
    entries.last().map_or(Index(0), |entry| entry.index)
}

fn restart(session: &mut Session, id: NodeId) {
    act(session, Action::Restart { member: id });
}

#[test]
fn reading_disk_returns_persistent_state() {
    let (mut session, _) = session_with_unsynced_write();
    for _ in 0..100 {
        for member in session.world().members() {
            assert_eq!(member.read_disk().as_ref(), Ok(member.persistent_state()));
        }
        session.step();
    }
}

#[test]
fn crash_loses_unsynced_writes() {
    for torn in [false, true] {
        let (mut session, f) = session_with_unsynced_write();
        let before = durable_index(&session, f);
        session.advance(MS);
        let disk = member(&session, f).disk();
        assert_eq!(disk.written_unsynced_count(session.now()), 1);
        let crash = if torn {
            Action::TearWrite { member: f }
        } else {
            Action::Crash { member: f }
        };
        act(&mut session, crash);
        assert_eq!(durable_index(&session, f), before);
        let crashed = session.now();
        restart(&mut session, f);
        let repaired =
            |(_, kind): &(SimTime, TraceEventKind)| matches!(kind, TraceEventKind::Repaired { .. });
        assert_eq!(events_since(&session, crashed).iter().any(repaired), torn);
        let log = member(&session, f).server().unwrap().node();
        assert_eq!(log.last_index(), before, "must match the persisted log");
        session.advance(SECOND);
        let value = stored_value(&session, f);
        assert_eq!(value.as_deref(), Some("john"), "must catch up");
    }
}

#[test]
fn tear_write_needs_an_unsynced_write() {
    let mut session = cluster(3, 11);
    let f = followers(&session)[0];
    assert_eq!(
        expect_error(&mut session, Action::TearWrite { member: f }),
        ActionError::NothingWritten(f)
    );
}

#[test]
fn corrupt_record_prevents_restart() {
    for back in [0, 1, 2] {
        let (mut session, f) = session_with_unsynced_write();
        act(&mut session, Action::DamageDisk { member: f, back });
        session.advance(SECOND);
        let value = stored_value(&session, f);
        assert_eq!(value.as_deref(), Some("john"), "unaffected until a restart");
        act(&mut session, Action::Crash { member: f });
        restart(&mut session, f);
        let failure = member(&session, f).failure().expect("startup must fail");
        assert_eq!(failure, "discovery failed: walpb: crc mismatch");
        let shown = &view::frame(&session).members[f.0 as usize - 1];
        assert_eq!(shown.role, view::RoleView::Crashed);
        assert_eq!(shown.status_label, "refuses to start");
        assert_eq!(shown.machine.startup_error.as_deref(), Some(failure));
        restart(&mut session, f);
        assert!(member(&session, f).server().is_none(), "must fail again");
    }
}

#[test]
fn corrupting_a_missing_record_is_rejected() {
    let (mut session, f) = session_with_unsynced_write();
    let records = member(&session, f).disk().durable().len();
    let damage = |back| Action::DamageDisk { member: f, back };
    assert_eq!(
        expect_error(&mut session, damage(records)),
        ActionError::NoSuchRecord { member: f, records }
    );
    act(&mut session, damage(records - 1));
}

/// Crashes a follower and wipes its disk, checking that a disk can't be wiped while in use or already empty.
fn crash_and_wipe(session: &mut Session, f: NodeId) {
    let wipe = Action::WipeDisk { member: f };
    assert_eq!(
        expect_error(session, wipe.clone()),
        ActionError::DiskInUse(f)
    );
    act(session, Action::Crash { member: f });
    act(session, wipe.clone());
    assert_eq!(expect_error(session, wipe), ActionError::DiskIsEmpty(f));
}

/// Matches the recording of real etcd in `wiped-follower-new.session`.
#[test]
fn wiped_member_known_to_peers_refuses_to_start() {
    let (mut session, f) = session_with_unsynced_write();
    session.advance(SECOND);
    crash_and_wipe(&mut session, f);
    for _ in 0..2 {
        restart(&mut session, f);
        let id = member_id(f);
        let failure = member(&session, f).failure().map(str::to_owned);
        let expected = format!("discovery failed: member {id:x} has already been bootstrapped");
        assert_eq!(failure, Some(expected));
        assert!(member(&session, f).server().is_none());
    }
}

/// Real etcd behaves the same: no peer can tell the isolated member that it was already bootstrapped, so it starts
/// without the writes that it had acknowledged.
#[test]
fn isolated_wiped_member_starts_without_log_or_vote() {
    let (mut session, f) = session_with_unsynced_write();
    session.advance(SECOND);
    crash_and_wipe(&mut session, f);
    let ids = session.world().members().map(Member::id);
    let rest = ids.filter(|id| *id != f);
    let groups = vec![rest.collect(), vec![f]];
    act(&mut session, Action::Partition { groups });
    restart(&mut session, f);
    let node = member(&session, f).server().unwrap().node();
    assert_eq!((node.last_index(), node.vote()), (Index(0), None));
    // The leader still has the member's old match index.
    act(&mut session, Action::Heal);
    session.advance(SECOND);
    let failure = member(&session, f).failure().expect("the member must exit");
    assert!(failure.starts_with("tocommit("), "{failure}");
    assert!(failure.ends_with("Was the raft log corrupted, truncated, or lost?"));
}

#[test]
fn wiped_member_rejoins_in_edition_1() {
    let options = WorldOptions {
        edition: 1,
        ..WorldOptions::with_members(3)
    };
    let mut session = Session::new(options, 11).unwrap();
    session.advance(SECOND);
    let f = followers(&session)[0];
    crash_and_wipe(&mut session, f);
    restart(&mut session, f);
    session.advance(SECOND);
    assert!(member(&session, f).server().is_some(), "must keep running");
}

#[test]
fn stalled_disks_block_commit_until_resumed() {
    let (mut session, f) = session_with_unsynced_write();
    let l = leader(&session);
    let other = followers(&session)[1];
    let before = durable_index(&session, f);
    for id in [f, other] {
        act(&mut session, Action::StallDisk { member: id });
    }
    let write = put(&mut session, l, "jane");
    let since = session.now();
    session.advance(60 * MS);
    assert!(!answered(&session, write), "not persisted by a majority");
    assert_eq!(durable_index(&session, f), before);
    assert_eq!(
        expect_error(&mut session, Action::StallDisk { member: f }),
        ActionError::DiskStalled(f)
    );
    let shown = &view::frame(&session).members[f.0 as usize - 1].machine;
    assert!(shown.disk_stalled && shown.unsynced_entries > 0);
    assert_eq!(shown.fault_labels, ["disk stalled"]);
    act(&mut session, Action::ResumeDisk { member: f });
    session.advance(200 * MS);
    assert!(answered(&session, write));
    let synced = events_since(&session, since).into_iter().filter(
        |(_, kind)| matches!(kind, TraceEventKind::Synced { member, .. } if *member == other),
    );
    assert_eq!(synced.count(), 0, "the other disk is still stalled");
    expect_error(&mut session, Action::ResumeDisk { member: f });
}

/// Real etcd logs a warning for this case: "leader failed to send out heartbeat on time [...] likely from slow disk".
#[test]
fn leader_with_stalled_disk_stops_heartbeats_and_is_replaced() {
    let mut session = cluster(3, 12);
    let l = leader(&session);
    let stall = Action::StallDisk { member: l };
    act(&mut session, stall);
    session.advance(2 * SECOND);
    assert_eq!(leader(&session), l, "an idle leader doesn't need its disk");
    put(&mut session, l, "joe");
    let since = session.now();
    session.advance(SECOND);
    assert_ne!(leader(&session), l);
    let heartbeats = events_since(&session, since).into_iter().filter(|(_, kind)| {
        matches!(kind, TraceEventKind::Sent { from, packet, .. } if *from == Address::Member(l)
            && matches!(&**packet, Packet::Raft(Envelope { message: Message::Heartbeat { .. }, .. })))
    });
    assert!(heartbeats.count() <= 2, "heartbeats must stop at the write");
    act(&mut session, Action::ResumeDisk { member: l });
    session.advance(SECOND);
    let node = member(&session, l).server().unwrap().node();
    assert_eq!(node.leader(), Some(leader(&session)), "must step down");
}

#[test]
fn slow_disk_batches_pending_entries() {
    let mut session = cluster(3, 12);
    let (l, f) = (leader(&session), followers(&session)[0]);
    let disk = DiskOptions {
        write_us: 0,
        sync_us: 80 * MS,
        jitter_us: 0,
    };
    act(&mut session, Action::SetDisk { member: f, disk });
    let (since, first) = (session.now(), durable_index(&session, f).0 + 1);
    for _ in 0..4 {
        put(&mut session, l, "joe");
        session.advance(10 * MS);
    }
    session.advance(20 * MS);
    let shown = &view::frame(&session).members[f.0 as usize - 1].machine;
    assert_eq!(shown.unsynced_entries, 4);
    session.advance(SECOND);
    let events = events_since(&session, since).into_iter();
    let (mut wrote, mut acked) = (Vec::new(), Vec::new());
    for (_, kind) in events {
        match kind {
            TraceEventKind::Wrote {
                member, entries, ..
            } if member == f => wrote.extend(entries.map(|(a, b)| (a.0 - first, b.0 - first))),
            TraceEventKind::Sent { from, packet, .. } if from == Address::Member(f) => {
                if let Packet::Raft(envelope) = &*packet
                    && let Message::AppendAccepted { match_index } = envelope.message
                    && !acked.contains(&(match_index.0 - first))
                {
                    acked.push(match_index.0 - first);
                }
            }
            _ => {}
        }
    }
    assert_eq!(wrote, [(0, 0), (1, 3)], "two writes for four entries");
    assert_eq!(acked, [0, 3], "one acknowledgement per disk write");
}

#[test]
fn disk_latency_matches_its_options() {
    let mut session = cluster(3, 12);
    let (l, f) = (leader(&session), followers(&session)[0]);
    let disk = DiskOptions {
        write_us: 5 * MS,
        sync_us: 70 * MS,
        jitter_us: 0,
    };
    act(&mut session, Action::SetDisk { member: f, disk });
    let shown = view::frame(&session).members.into_iter();
    let slow = shown.filter(|member| member.machine.disk_slow);
    assert!(slow.map(|member| member.id).eq([f]));
    let since = session.now();
    put(&mut session, l, "joe");
    session.advance(SECOND);
    let wrote = events_since(&session, since)
        .into_iter()
        .find_map(|(time, kind)| match kind {
            TraceEventKind::Wrote {
                member,
                written_at,
                synced_at,
                ..
            } if member == f => Some((written_at.since(time), synced_at.since(time), synced_at)),
            _ => None,
        });
    let (written, synced, at) = wrote.expect("the follower must write to its disk");
    assert_eq!((written, synced), (5 * MS, 75 * MS));
    let durable = events_since(&session, at).into_iter().any(|(time, kind)| {
        time == at && matches!(kind, TraceEventKind::Synced { member, .. } if member == f)
    });
    assert!(durable, "the fsync must complete at `synced_at`");
    let mut disk = disk;
    disk.sync_us = u64::MAX;
    expect_error(&mut session, Action::SetDisk { member: f, disk });
}

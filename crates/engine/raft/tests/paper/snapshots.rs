//! Figure 13, InstallSnapshot RPC. (Chunks are not used: a snapshot is one message.)

use super::*;

fn snapshot_request(index: u64, term: u64) -> Message {
    let snapshot = Snapshot {
        index: Index(index),
        term: Term(term),
        conf: ConfState::from_voters((1..=4).map(NodeId)),
        data: Bytes::from_static(b"state").into(),
    };
    Message::SnapshotRequest {
        snapshot: Arc::new(snapshot),
    }
}

#[test]
fn install_snapshot_1_rejects_stale_term() {
    let mut solo = test_node(&[5]);
    let sent = solo.step_and_flush(2, 4, snapshot_request(9, 4));
    assert_eq!(only_message(&sent), append_rejected(9, (0, 0)));
    assert_eq!(sent[0].term, Some(Term(5)));
    assert_eq!(solo.node.snapshot_index(), Index(0));
}

#[test]
fn install_snapshot_5_ignores_older_snapshot() {
    let mut solo = test_node(&[1, 1, 1]);
    solo.step_and_flush(2, 1, append_request((3, 1), &[], 3));
    assert_eq!(
        only_message(&solo.step_and_flush(2, 1, snapshot_request(2, 1))),
        append_accepted(3)
    );
    assert_eq!(
        only_message(&solo.step_and_flush(2, 1, snapshot_request(3, 1))),
        append_accepted(3)
    );
    assert_eq!(solo.node.snapshot_index(), Index(0));
}

#[test]
fn install_snapshot_6_keeps_log_if_last_entry_matches() {
    let mut solo = test_node(&[1, 1, 1]);
    assert_eq!(
        only_message(&solo.step_and_flush(2, 1, snapshot_request(2, 1))),
        append_accepted(2)
    );
    assert_eq!(solo.log_terms(), [1, 1, 1]);
    assert_eq!(solo.node.commit_index(), Index(2));
}

#[test]
fn install_snapshot_7_discards_conflicting_log() {
    let mut solo = test_node(&[1, 1, 1]);
    assert_eq!(
        only_message(&solo.step_and_flush(2, 2, snapshot_request(2, 2))),
        append_accepted(2)
    );
    assert_eq!(solo.log_terms(), [0; 0]);
    assert_eq!(solo.node.first_index(), Index(3));
    assert_eq!(solo.node.last_index(), Index(2));
    assert_eq!(solo.node.term_at(Index(2)), Some(Term(2)));
    assert!(solo.disk.entries.is_empty());
    assert_eq!(solo.disk.snapshot.index, Index(2));
}

#[test]
fn install_snapshot_8_restores_state_and_conf() {
    let mut solo = test_node(&[1]);
    solo.step(2, Some(2), snapshot_request(7, 2));
    let ready = solo.node.ready();
    let snapshot = ready.snapshot.expect("a snapshot to restore");
    assert_eq!(snapshot.data.bytes(), Bytes::from_static(b"state"));
    assert_eq!(ready.write.expect("a disk write").snapshot, Some(snapshot));
    assert_eq!(solo.node.conf().voters.len(), 4);
    assert_eq!(solo.node.applied_index(), Index(7));
    assert_eq!(solo.node.commit_index(), Index(7));
}

#[test]
fn install_snapshot_allows_subsequent_appends() {
    let mut solo = test_node(&[]);
    solo.step_and_flush(2, 2, snapshot_request(7, 2));
    assert_eq!(
        only_message(&solo.step_and_flush(2, 2, append_request((7, 2), &[2, 2], 8))),
        append_accepted(9)
    );
    assert_eq!(solo.node.commit_index(), Index(8));
    assert_eq!(solo.applied.len(), 1);
}

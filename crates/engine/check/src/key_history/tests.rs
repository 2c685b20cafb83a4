use super::super::spec::{Compare, Relation, Target};
use super::*;
use quorum_cluster::{CommandKind, OperationId};
use quorum_kv::{Caller, LeaseId};
use quorum_raft::Term;

fn put(key: &'static str, value: &'static str, lease: i64) -> Input {
    Input::Put {
        key: key.into(),
        value: Some(value.into()),
        lease: Some(lease),
    }
}

fn delete(key: &'static str, end: &'static str) -> Input {
    let span = Span::range(&key.into(), &end.into());
    Input::Delete { span }
}

/// Builds a history from log entries given as `(resulting revision, request)`.
fn history_of(entries: &[(u64, Input)]) -> KeyHistory {
    let mut history = KeyHistory::default();
    for (index, (revision, input)) in (1..).zip(entries) {
        history.apply_input(
            StepTime::default(),
            Index(index),
            *revision,
            Some(input),
            None,
        );
    }
    history
}

fn changed_keys(history: &KeyHistory, revision: u64) -> Vec<(String, bool)> {
    let changes = history
        .changes_at(revision)
        .expect("the revision was recorded");
    let text = |change: &KeyChange| String::from_utf8_lossy(&change.key).into_owned();
    let list = changes.key_changes.iter();
    list.map(|change| (text(change), change.new_record.is_some()))
        .collect()
}

#[test]
fn history_keeps_changes_and_state_of_each_revision() {
    let history = history_of(&[
        (2, put("b", "1", 0)),
        (3, put("a", "1", 0)),
        (4, put("b", "2", 0)),
        (5, delete("a", "c")),
        (5, delete("a", "c")),
        (6, put("a", "3", 0)),
    ]);
    assert!(!history.is_incomplete);
    assert_eq!(
        changed_keys(&history, 5),
        [("a".into(), false), ("b".into(), false)]
    );
    let all = Span::range(&"a".into(), &"z".into());
    let records_at = |revision| -> Vec<(u64, u64)> {
        let found = history.range_at_revision(&all, revision);
        found
            .iter()
            .map(|(_, p)| (p.mod_revision, p.version))
            .collect()
    };
    assert_eq!(records_at(1), []);
    assert_eq!(records_at(3), [(3, 1), (2, 1)]);
    assert_eq!(records_at(4), [(3, 1), (4, 2)]);
    assert_eq!(records_at(5), []);
    assert_eq!(records_at(6), [(6, 1)]);
}

#[test]
fn lease_revoke_deletes_only_attached_keys() {
    let revoke = Input::Revoke { lease: 7 };
    let moved = put("c", "2", 8);
    let history = history_of(&[
        (2, put("b", "1", 7)),
        (3, put("a", "1", 7)),
        (4, put("c", "1", 7)),
        (5, moved),
        (6, revoke),
    ]);
    assert_eq!(
        changed_keys(&history, 6),
        [("a".into(), false), ("b".into(), false)]
    );
}

#[test]
fn revoke_leaving_keys_marks_incomplete_unless_auth_enabled() {
    let enable = Request::Auth(AuthRequest::Enable);
    let revoke_after = |before: &[Request]| {
        let mut history = history_of(&[(2, put("a", "1", 7))]);
        let revoke = |lease| Request::LeaseRevoke(LeaseId(lease));
        let requests = before.iter().cloned().chain([revoke(8), revoke(7)]);
        let incomplete = (2..).zip(requests).map(|(index, request)| {
            let command = Command {
                operation: OperationId(0),
                caller: Caller::default(),
                order: CommandKind::Request(request),
            };
            let payload = Payload::Command(command.encode());
            let (term, index) = (Term(1), Index(index));
            let entry = Entry {
                term,
                index,
                payload,
            };
            history.apply_entry(StepTime::default(), index, Some(&entry), Revision(2));
            history.is_incomplete
        });
        incomplete.collect::<Vec<_>>()
    };
    assert_eq!(revoke_after(&[]), [false, true]);
    assert_eq!(revoke_after(&[enable]), [false, false, false]);
}

#[test]
fn nested_txn_compares_before_any_write() {
    let missing = |then: Vec<Input>, otherwise: Vec<Input>| Input::Txn {
        compare: vec![Compare {
            span: Span::key(&"a".into()),
            relation: Relation::Equal,
            target: Target::Version(0),
        }],
        then,
        otherwise,
    };
    let inner = missing(vec![put("b", "then", 0)], vec![put("c", "otherwise", 0)]);
    let txn = missing(vec![put("a", "1", 0), inner], Vec::new());
    let history = history_of(&[(2, txn.clone()), (2, txn)]);
    assert_eq!(
        changed_keys(&history, 2),
        [("a".into(), true), ("b".into(), true)]
    );
}

#[test]
fn skipped_entry_marks_history_incomplete() {
    let mut history = history_of(&[(2, put("a", "1", 0))]);
    assert!(!history.is_incomplete);
    let input = put("a", "2", 0);
    history.apply_input(StepTime::default(), Index(3), 3, Some(&input), None);
    assert!(history.is_incomplete);
}

#[test]
fn unexplained_revision_marks_history_incomplete() {
    let mut history = KeyHistory::default();
    let input = delete("a", "");
    history.apply_input(StepTime::default(), Index(1), 2, Some(&input), None);
    assert!(history.is_incomplete);
}

use super::*;
use crate::SnapshotData;
use proptest::prelude::*;

fn log_with_terms(terms: &[u64]) -> Log {
    let mut state = PersistentState::new(Default::default());
    state.entries = entries(1, terms).into_iter().collect();
    state.hard_state.term = Term(99);
    Log::new(state).expect("valid")
}

fn entries(first: u64, terms: &[u64]) -> Vec<Entry> {
    let entry = |(position, term): (usize, &u64)| Entry {
        term: Term(*term),
        index: Index(first + position as u64),
        payload: Payload::Noop,
    };
    terms.iter().enumerate().map(entry).collect()
}

fn push_noop(log: &mut Log, term: u64) {
    let index = log.last_index().next();
    let payload = Payload::Noop;
    log.push(Entry {
        term: Term(term),
        index,
        payload,
    });
}

fn snapshot(index: u64, term: u64) -> Arc<Snapshot> {
    Arc::new(Snapshot {
        index: Index(index),
        term: Term(term),
        conf: Default::default(),
        data: SnapshotData::default(),
    })
}

fn take_committed(log: &mut Log, rules: Rules) -> Vec<Entry> {
    let mut list = Vec::new();
    log.take_committed(rules, &mut list);
    list
}

fn start_write(log: &mut Log) -> WriteDone {
    let index = log
        .take_snapshot_and_mark_applied()
        .map(|snapshot| snapshot.index);
    log.begin_write(HardState::default(), index).1
}

#[derive(Clone, Debug)]
enum LogOp {
    Push(u64),
    Truncate(u64),
    Commit(u64),
    Compact(u64, u64),
    Write,
    Synced,
}

fn arb_log_op() -> impl Strategy<Value = LogOp> {
    prop_oneof![
        4 => (0u64..2).prop_map(LogOp::Push),
        2 => (1u64..40).prop_map(LogOp::Truncate),
        1 => (0u64..40).prop_map(LogOp::Commit),
        1 => ((0u64..40), (0u64..5)).prop_map(|(index, tail)| LogOp::Compact(index, tail)),
        2 => Just(LogOp::Write),
        2 => Just(LogOp::Synced),
    ]
}

/// The reference model of a log: the term of every entry from index 1, in memory and on disk.
#[derive(Default)]
struct Model {
    log_terms: Vec<u64>,
    disk_terms: Vec<u64>,
    pending_writes: VecDeque<ModelWrite>,
}

/// A disk write in the reference model that is not synced yet.
struct ModelWrite {
    number: u64,
    /// The position in `disk_terms` of the first entry to write.
    first: usize,
    terms: Vec<u64>,
}

impl Model {
    /// Returns the length of the log prefix that is also on disk.
    fn durable_len(&self) -> usize {
        let same = self.log_terms.iter().zip(&self.disk_terms);
        same.take_while(|(one, other)| one == other).count()
    }
}

fn apply_op(log: &mut Log, model: &mut Model, change: LogOp) {
    let rules = Rules::all();
    match change {
        LogOp::Push(more) => {
            let term = model.log_terms.last().unwrap_or(&1) + more;
            push_noop(log, term);
            model.log_terms.push(term);
        }
        LogOp::Truncate(from) => {
            let from = Index(from).max(log.committed().next());
            if from <= log.last_index() {
                log.truncate_from(from);
                model.log_terms.truncate(from.0 as usize - 1);
            }
        }
        LogOp::Commit(index) => {
            log.commit_to(Index(index).min(log.last_index()), rules);
            log.take_committed(rules, &mut Vec::new());
            log.applied_to(log.committed());
        }
        LogOp::Compact(index, tail) => {
            let index = Index(index).min(log.applied());
            if index > log.snapshot().index {
                let term = log.term_at(index).expect("not compacted").0;
                log.record_snapshot_and_compact(snapshot(index.0, term), tail);
            }
        }
        LogOp::Write => {
            let (entries, done) = log.begin_write(HardState::default(), None);
            let first = entries
                .first()
                .map_or(model.log_terms.len(), |e| e.index.0 as usize - 1);
            let terms = entries.iter().map(|entry| entry.term.0).collect();
            model.pending_writes.push_back(ModelWrite {
                number: done.number,
                first,
                terms,
            });
        }
        LogOp::Synced => {
            if let Some(ModelWrite {
                number,
                first,
                terms,
            }) = model.pending_writes.pop_front()
            {
                if !terms.is_empty() {
                    model.disk_terms.truncate(first);
                    model.disk_terms.extend(terms);
                }
                log.finish_write(number);
            }
        }
    }
}

proptest! {
    /// The log behaves like a plain vector, and never counts an entry as durable that is not on disk.
    #[test]
    fn log_matches_reference_model(changes in prop::collection::vec(arb_log_op(), 1..80)) {
        let (mut log, mut model) = (log_with_terms(&[]), Model::default());
        for change in changes {
            apply_op(&mut log, &mut model, change);
            prop_assert_eq!(log.last_index().0 as usize, model.log_terms.len());
            for index in log.first_index().prev().0..=log.last_index().0 + 1 {
                let term = match index {
                    0 => Some(0),
                    _ => model.log_terms.get(index as usize - 1).copied(),
                };
                prop_assert_eq!(log.term_at(Index(index)), term.map(Term));
            }
            prop_assert!(log.persisted().0 as usize <= model.durable_len(), "{:?}", log.persisted());
            prop_assert!(log.committed() <= log.last_index() && log.applied() <= log.committed());
        }
        // In the end everything is durable.
        apply_op(&mut log, &mut model, LogOp::Write);
        while !model.pending_writes.is_empty() {
            apply_op(&mut log, &mut model, LogOp::Synced);
        }
        prop_assert_eq!(log.persisted(), log.last_index());
        // The disk may keep leftovers of a truncated suffix until the next write removes them.
        prop_assert!(model.disk_terms.starts_with(&model.log_terms));
        prop_assert!(!log.has_unwritten() || log.unwritten_compaction.is_some());
        prop_assert_eq!(log.last_in_flight_write(), None);
    }

    #[test]
    fn find_conflict_by_term_matches_linear_search(
        mut terms in prop::collection::vec(1u64..8, 0..20), index in 0u64..25, term in 0u64..9,
    ) {
        terms.sort();
        let (at, own) = log_with_terms(&terms).find_conflict_by_term(Index(index), Term(term));
        let fits = |i: &u64| *i == 0 || terms[*i as usize - 1] <= term;
        let expected = (0..=index.min(terms.len() as u64)).rev().find(fits).expect("index 0 always matches");
        prop_assert_eq!(at, Index(expected));
        prop_assert_eq!(log_with_terms(&terms).term_at(at), Some(own));
    }
}

#[test]
fn replaced_suffix_is_durable_only_after_its_own_write() {
    let mut log = log_with_terms(&[1]);
    push_noop(&mut log, 1);
    let first = start_write(&mut log);
    log.truncate_from(Index(2));
    push_noop(&mut log, 2);
    let second = start_write(&mut log);
    // A third leader restores the first leader's entry: the ABA problem.
    log.truncate_from(Index(2));
    push_noop(&mut log, 1);
    let third = start_write(&mut log);
    assert_eq!(first.last, third.last);
    assert!(!log.finish_write(first.number));
    assert!(!log.finish_write(second.number));
    assert_eq!(log.persisted(), Index(1));
    assert!(log.finish_write(third.number));
    assert_eq!(log.persisted(), Index(2));
    assert!(
        !log.finish_write(third.number),
        "a duplicate completion changes nothing"
    );
}

#[test]
fn finishing_later_write_finishes_earlier_writes() {
    let mut log = log_with_terms(&[]);
    push_noop(&mut log, 1);
    start_write(&mut log);
    push_noop(&mut log, 1);
    let second = start_write(&mut log);
    assert_eq!(log.last_in_flight_write(), Some(second.number));
    assert!(log.finish_write(second.number));
    assert_eq!(
        (log.persisted(), log.last_in_flight_write()),
        (Index(2), None)
    );
}

#[test]
fn restore_keeps_committed_prefix_persisted() {
    let mut log = log_with_terms(&[1, 1, 1]);
    log.commit_to(Index(2), Rules::all());
    push_noop(&mut log, 1);
    let before = start_write(&mut log);
    log.restore(snapshot(9, 2));
    assert_eq!(log.persisted(), Index(2));
    assert!(log.has_pending_snapshot() && log.has_unwritten());
    let done = start_write(&mut log);
    assert_eq!((done.snapshot, done.last), (Some(Index(9)), None));
    assert!(!log.finish_write(before.number));
    assert!(log.has_pending_snapshot());
    assert!(log.finish_write(done.number));
    assert_eq!(log.persisted(), Index(9));
    assert!(!log.has_pending_snapshot());
    assert_eq!((log.first_index(), log.last_index()), (Index(10), Index(9)));
    assert_eq!(log.last_position().term, Term(2));
}

/// If the snapshot counted as applied earlier, reads would be served from the outdated state machine.
#[test]
fn restored_snapshot_counts_as_applied_once_taken() {
    let mut log = log_with_terms(&[1, 1]);
    log.commit_to(Index(2), Rules::all());
    log.take_committed(Rules::all(), &mut Vec::new());
    log.applied_to(Index(1));
    log.restore(snapshot(9, 2));
    assert_eq!((log.committed(), log.applied()), (Index(9), Index(1)));
    assert!(log.take_snapshot_and_mark_applied().is_some());
    assert_eq!(log.applied(), Index(9));
    assert!(log.take_snapshot_and_mark_applied().is_none());
}

#[test]
fn restore_discards_unwritten_compaction() {
    let mut log = log_with_terms(&[1, 1]);
    log.commit_to(Index(2), Rules::all());
    log.take_committed(Rules::all(), &mut Vec::new());
    log.applied_to(Index(2));
    log.record_snapshot_and_compact(snapshot(1, 1), 0);
    log.restore(snapshot(9, 2));
    assert_eq!(log.take_compaction(), None);
}

#[test]
fn take_committed_returns_durable_entries_once() {
    let rules = Rules::all();
    let mut log = log_with_terms(&[1, 1]);
    push_noop(&mut log, 1);
    log.commit_to(Index(3), rules);
    assert_eq!(log.max_appliable_index(rules), Some(Index(2)));
    assert_eq!(take_committed(&mut log, rules), entries(1, &[1, 1]));
    assert_eq!(take_committed(&mut log, rules), []);
    log.applied_to(Index(9));
    assert_eq!(log.applied(), Index(2));
    log.applied_to(Index(1));
    assert_eq!(log.applied(), Index(2));
    let done = start_write(&mut log);
    log.finish_write(done.number);
    assert_eq!(take_committed(&mut log, rules), entries(3, &[1]));
}

#[test]
fn conf_change_is_unapplied_between_commit_and_apply() {
    let mut log = log_with_terms(&[1]);
    let change = Entry {
        term: Term(1),
        index: Index(2),
        payload: Payload::ConfChange(Default::default()),
    };
    log.push(change);
    push_noop(&mut log, 1);
    log.persisted = Index(3);
    assert!(!log.has_unapplied_conf_change());
    log.commit_to(Index(2), Rules::all());
    assert!(log.has_unapplied_conf_change());
    log.take_committed(Rules::all(), &mut Vec::new());
    log.applied_to(Index(1));
    assert!(log.has_unapplied_conf_change());
    log.applied_to(Index(2));
    log.commit_to(Index(3), Rules::all());
    assert!(!log.has_unapplied_conf_change());
}

#[test]
#[should_panic(expected = "contiguous")]
fn push_with_index_gap_panics() {
    log_with_terms(&[1]).push(entries(3, &[1]).remove(0));
}

#[test]
#[should_panic(expected = "cannot truncate committed")]
fn truncating_committed_entries_panics() {
    let mut log = log_with_terms(&[1, 1]);
    log.commit_to(Index(2), Rules::all());
    log.truncate_from(Index(2));
}

#[test]
#[should_panic(expected = "beyond the end of the log")]
fn commit_beyond_last_index_panics() {
    log_with_terms(&[1, 1]).commit_to(Index(3), Rules::all());
}

#[test]
fn write_reuses_cached_batch_only_on_exact_match() {
    let message = |first, terms: &[u64]| -> Arc<[Entry]> { entries(first, terms).into() };
    let take = |log: &mut Log, sent: &Arc<[Entry]>| {
        sent.iter().for_each(|entry| log.push(entry.clone()));
        log.cache_batch_for_disk_write(sent.clone());
    };
    let written = |log: &mut Log| log.begin_write(HardState::default(), None).0;

    let mut log = log_with_terms(&[1]);
    let sent = message(2, &[1, 1]);
    take(&mut log, &sent);
    assert!(Arc::ptr_eq(&written(&mut log), &sent));
    assert!(written(&mut log).is_empty(), "already written");

    // Two messages, one write.
    take(&mut log, &message(4, &[1]));
    take(&mut log, &message(5, &[1, 1]));
    assert_eq!(written(&mut log)[..], entries(4, &[1, 1, 1]));

    // Truncated entries are not written, though their replacement ends at the same index.
    take(&mut log, &message(7, &[1, 1]));
    log.truncate_from(Index(7));
    (entries(7, &[2, 2]).into_iter()).for_each(|entry| log.push(entry));
    assert_eq!(written(&mut log)[..], entries(7, &[2, 2]));

    // Restoring a snapshot discards the cached entries.
    take(&mut log, &message(9, &[2]));
    log.restore(snapshot(8, 2));
    log.push(entries(9, &[3]).remove(0));
    assert_eq!(written(&mut log)[..], entries(9, &[3]));
}

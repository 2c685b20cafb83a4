//! The state of the model key-value store ([`State`]), and the rules by which each request changes it.

use super::compare::three_valued_and;
use super::{Compare, Input, ObservedRecord, Output, Reply, Span};
use bytes::Bytes;
use quorum_base::SharedSort;

/// A revision that is known either exactly or only by a lower bound.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum RevisionBound {
    /// Exactly the given revision.
    Is(u64),
    /// An unknown revision strictly greater than the given one.
    After(u64),
}

/// The value and metadata of one key in the model [`State`].
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Record {
    /// The value written by the last put.
    pub value: Bytes,
    /// The revision that created the key (etcd's `create_revision`), or `None` if unknown.
    #[doc(alias = "create_revision")]
    pub created: Option<u64>,
    /// The revision of the last put to the key (etcd's `mod_revision`), or a lower bound on it.
    #[doc(alias = "mod_revision")]
    pub modified: RevisionBound,
    /// The number of puts to the key since its creation, or `None` if unknown.
    pub version: Option<u64>,
    /// The ID of the key's lease, or 0 for none. A leased key may expire at any time, without a request.
    pub lease: i64,
}

/// The state of the model key-value store, or of a subset of its keys. The default is an empty store.
#[doc(alias = "Model")]
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct State {
    /// A lower bound on the store's revision: the highest revision that it is known to have reached.
    min_revision: u64,
    /// Whether the store may have executed writes that this state doesn't reflect, such as puts that timed out. If so,
    /// the model can't predict a key's version or create revision after a put, and records them as unknown.
    hidden_writes_possible: bool,
    /// The records, sorted by key.
    records: Vec<(Bytes, Record)>,
}

/// The error for a response that the specification doesn't allow in the current state.
struct ImpossibleReply;

/// Executes one request against a [`State`] and validates its response.
struct RequestExecutor<'a> {
    state: &'a mut State,
    /// The store's revision after the request, if known.
    revision: Option<u64>,
    has_written: bool,
    /// Whether a leased key disappears only through an [`Input::Revoke`]. This is true when replaying the Raft log,
    /// where every expiry is an entry. In a client history, a key may expire without any request.
    explicit_lease_expiry: bool,
    on_key_changed: &'a mut dyn FnMut(&Bytes, Option<&Record>),
}

impl State {
    /// Creates an empty store for histories in which clients see only values. It doesn't predict a key's `version` or
    /// `create_revision`.
    pub fn new_tracking_only_values() -> State {
        State {
            hidden_writes_possible: true,
            ..State::default()
        }
    }

    /// Sets whether the real store may have executed writes that this model doesn't know about. For example, a put that
    /// timed out may have taken effect without any client learning of it.
    ///
    /// Such a write may create a key or increment its version, which makes both its version and its create revision
    /// unpredictable. While `hidden_writes` is true, the model records them as unknown after each put.
    pub fn set_hidden_writes(&mut self, hidden_writes: bool) {
        self.hidden_writes_possible = hidden_writes;
    }

    /// Returns all keys and their records, sorted by key.
    pub fn records(&self) -> &[(Bytes, Record)] {
        &self.records
    }

    /// Returns the state after executing `input`, or `None` if `reply` isn't a legal response to it in this state.
    pub fn step(&self, input: &Input, reply: &Reply) -> Option<State> {
        let mut next = self.clone();
        next.step_in_place(input, reply).then_some(next)
    }

    /// Executes `input` on this state, and returns whether `reply` is a legal response to it. Unlike [`State::step`],
    /// this doesn't copy the state.
    ///
    /// After a result of `false`, the state may be partially updated, and must be discarded.
    pub fn step_in_place(&mut self, input: &Input, reply: &Reply) -> bool {
        let min_revision = self.min_revision;
        let mut executor = RequestExecutor {
            state: self,
            revision: reply.revision,
            has_written: false,
            explicit_lease_expiry: false,
            on_key_changed: &mut |_, _| (),
        };
        if executor.execute(input, reply.output.as_ref()).is_err() {
            return false;
        }
        let wrote = executor.has_written;
        let Some(revision) = reply.revision else {
            return true;
        };
        self.min_revision = revision;
        if wrote {
            revision > min_revision
        } else {
            revision >= min_revision
        }
    }

    /// Applies `input`, a request from the committed Raft log. `revision` is the store's revision after the request.
    /// Returns `false` if the request can't be executed in this state.
    ///
    /// Calls `on_key_changed` for each changed key with its new record, or with `None` for a deletion.
    pub(crate) fn apply_committed(
        &mut self,
        input: &Input,
        revision: u64,
        on_key_changed: &mut dyn FnMut(&Bytes, Option<&Record>),
    ) -> bool {
        let mut executor = RequestExecutor {
            state: self,
            revision: Some(revision),
            has_written: false,
            explicit_lease_expiry: true,
            on_key_changed,
        };
        executor.execute(input, None).is_ok()
    }

    /// Returns whether all comparisons hold, or `None` if that depends on an unknown version or revision.
    pub(crate) fn evaluate_compares(&self, compare: &[Compare]) -> Option<bool> {
        let records = |compare: &Compare| &self.records[self.index_range(&compare.span)];
        three_valued_and(
            compare
                .iter()
                .map(|compare| compare.holds(records(compare))),
        )
    }

    /// Returns the union of two states, which must cover disjoint sets of keys.
    pub fn join(&self, other: &State) -> State {
        let both = self.records.iter().chain(&other.records);
        let mut records: Vec<(Bytes, Record)> = both.cloned().collect();
        records.shared_sort_by(|one, other| one.0.cmp(&other.0));
        State {
            min_revision: self.min_revision.min(other.min_revision),
            hidden_writes_possible: self.hidden_writes_possible || other.hidden_writes_possible,
            records,
        }
    }

    fn find_key(&self, key: &Bytes) -> Result<usize, usize> {
        self.records.binary_search_by(|(other, _)| other.cmp(key))
    }

    fn index_range(&self, span: &Span) -> std::ops::Range<usize> {
        let start = self.records.partition_point(|(key, _)| *key < span.start);
        let inside = &self.records[start..];
        start..start + inside.partition_point(|(key, _)| span.contains(key))
    }
}

impl RequestExecutor<'_> {
    fn execute(&mut self, input: &Input, output: Option<&Output>) -> Result<(), ImpossibleReply> {
        match (input, output) {
            (Input::Get { .. }, None) => Ok(()),
            (
                Input::Get {
                    span,
                    limit,
                    filtered,
                },
                Some(Output::Got { records, count }),
            ) => self.get(span, *limit, *filtered, records, *count),
            (Input::Put { key, value, lease }, output) => {
                let before = match output {
                    None => None,
                    Some(Output::Put { before }) => before.as_ref(),
                    Some(_) => return Err(ImpossibleReply),
                };
                self.put(key, value.as_ref(), *lease, before)
            }
            (Input::Delete { span }, None) => self.delete(span, None, None),
            (Input::Delete { span }, Some(Output::Deleted { count, before })) => {
                self.delete(span, *count, before.as_deref())
            }
            (Input::Revoke { lease }, _) => {
                let has_lease =
                    |(_, record): &mut (Bytes, Record)| record.lease == *lease && *lease != 0;
                for (key, _) in self.state.records.extract_if(.., has_lease) {
                    self.has_written = true;
                    (self.on_key_changed)(&key, None);
                }
                Ok(())
            }
            (Input::Txn { .. }, output) => self.txn(input, output),
            (Input::Get { .. } | Input::Delete { .. }, Some(_)) => Err(ImpossibleReply),
        }
    }

    /// Checks the result of a read against the records in `span`. Each record must be returned correctly, unless the
    /// limit, a filter or a lease expiry explains its absence.
    fn get(
        &mut self,
        span: &Span,
        limit: u64,
        filtered: bool,
        observed: &[(Bytes, ObservedRecord)],
        count: Option<u64>,
    ) -> Result<(), ImpossibleReply> {
        let indexes = self.state.index_range(span);
        // Sort by key, because the request may have specified another order.
        let mut observed: Vec<&(Bytes, ObservedRecord)> = observed.iter().collect();
        observed.shared_sort_by(|one, other| one.0.cmp(&other.0));
        let is_truncated = limit > 0 && observed.len() as u64 == limit;
        let last = observed.last().map(|(key, _)| key.clone());
        let mut observed = observed.into_iter().peekable();
        let mut index = indexes.start;
        let mut found = 0;
        for _ in indexes {
            let (key, record) = &mut self.state.records[index];
            if let Some((_, observed_record)) = observed.next_if(|(other, _)| other == key) {
                refine_record(record, observed_record, self.revision)?;
            } else if filtered || (is_truncated && last.as_ref().is_some_and(|last| last < key)) {
                // A filter or the limit explains why the response omits this record.
            } else if record.lease != 0 {
                self.state.records.remove(index);
                continue;
            } else {
                return Err(ImpossibleReply);
            }
            index += 1;
            found += 1;
        }
        // Every record in the response must exist in the store.
        ensure(observed.next().is_none())?;
        self.check_count(span, found, count)
    }

    /// Checks the key `count` that a response reports against `found`, the model's number of keys in `span`. The count
    /// may be lower by up to the number of leased keys, because those may have expired.
    fn check_count(
        &self,
        span: &Span,
        found: u64,
        count: Option<u64>,
    ) -> Result<(), ImpossibleReply> {
        let Some(count) = count else {
            return Ok(());
        };
        let records = &self.state.records[self.state.index_range(span)];
        let leased = records.iter().filter(|(_, record)| record.lease != 0);
        ensure(count <= found && count + leased.count() as u64 >= found)
    }

    fn put(
        &mut self,
        key: &Bytes,
        value: Option<&Bytes>,
        lease: Option<i64>,
        before: Option<&Option<ObservedRecord>>,
    ) -> Result<(), ImpossibleReply> {
        let hidden_writes = self.state.hidden_writes_possible;
        let mut index = self.state.find_key(key);
        if let (Ok(at), Some(observed)) = (index, before) {
            let record = &mut self.state.records[at].1;
            match observed {
                Some(observed) => refine_record(record, observed, self.revision)?,
                None if record.lease != 0 => {
                    self.state.records.remove(at);
                    index = Err(at);
                }
                None => return Err(ImpossibleReply),
            }
        }
        let old = index.ok().map(|index| &self.state.records[index].1);
        ensure(old.is_some() || before.is_none_or(Option::is_none))?;
        let revision = self.revision;
        let if_exact = |number: Option<u64>| number.filter(|_| !hidden_writes);
        // A leased key may have expired unobserved, in which case this put creates it again.
        let may_be_new = |old: &Record| old.lease != 0 && !self.explicit_lease_expiry;
        let record = Record {
            value: match (value, old) {
                (Some(value), _) => value.clone(),
                (None, Some(old)) => old.value.clone(),
                (None, None) => return Err(ImpossibleReply),
            },
            created: if_exact(match old {
                Some(old) if may_be_new(old) => None,
                Some(old) => old.created,
                None => revision,
            }),
            modified: match revision {
                Some(revision) => RevisionBound::Is(revision),
                None => RevisionBound::After(self.state.min_revision),
            },
            version: if_exact(match old {
                Some(old) if may_be_new(old) => None,
                Some(old) => old.version.map(|version| version + 1),
                None => Some(1),
            }),
            lease: match (lease, old) {
                (Some(lease), _) => lease,
                (None, Some(old)) => old.lease,
                (None, None) => return Err(ImpossibleReply),
            },
        };
        self.has_written = true;
        (self.on_key_changed)(key, Some(&record));
        match index {
            Ok(index) => self.state.records[index].1 = record,
            Err(index) => self.state.records.insert(index, (key.clone(), record)),
        }
        Ok(())
    }

    fn delete(
        &mut self,
        span: &Span,
        count: Option<u64>,
        before: Option<&[(Bytes, ObservedRecord)]>,
    ) -> Result<(), ImpossibleReply> {
        if let Some(before) = before {
            self.get(span, 0, false, before, None)?;
        }
        let indexes = self.state.index_range(span);
        let found = indexes.len() as u64;
        self.check_count(span, found, count)?;
        if count == Some(0) {
            self.state.records.drain(indexes);
        } else {
            self.remove_records(indexes);
        }
        Ok(())
    }

    fn remove_records(&mut self, indexes: std::ops::Range<usize>) {
        for (key, _) in self.state.records.drain(indexes) {
            self.has_written = true;
            (self.on_key_changed)(&key, None);
        }
    }

    /// Executes a transaction. All comparisons, including those of nested transactions, are evaluated before any write.
    fn txn(&mut self, input: &Input, output: Option<&Output>) -> Result<(), ImpossibleReply> {
        let mut operations = Vec::new();
        self.resolve_txn_branches(input, output, &mut operations)?;
        let mut operations = operations.into_iter();
        operations.try_for_each(|(input, output)| self.execute(input, output))
    }

    /// Selects the branch of a transaction and of each nested transaction. Appends the requests to execute to
    /// `operations`, each with its output if known.
    fn resolve_txn_branches<'a>(
        &mut self,
        input: &'a Input,
        output: Option<&'a Output>,
        operations: &mut Vec<(&'a Input, Option<&'a Output>)>,
    ) -> Result<(), ImpossibleReply> {
        let Input::Txn {
            compare,
            then,
            otherwise,
        } = input
        else {
            operations.push((input, output));
            return Ok(());
        };
        let (reported, outputs) = match output {
            None => (None, None),
            Some(Output::Txn { succeeded, outputs }) => (Some(*succeeded), outputs.as_ref()),
            Some(_) => return Err(ImpossibleReply),
        };
        if let Some(succeeded) = reported {
            self.infer_lease_expiry(compare, succeeded);
        }
        let succeeded = match (reported, self.state.evaluate_compares(compare)) {
            (Some(reported), holds) => {
                ensure(holds.is_none_or(|holds| holds == reported))?;
                reported
            }
            (None, Some(holds)) => holds,
            // Neither the response nor the state determines the branch. To try both, the caller must pass each result
            // in `output`.
            (None, None) => return Err(ImpossibleReply),
        };
        let branch = if succeeded { then } else { otherwise };
        ensure(outputs.is_none_or(|outputs| outputs.len() == branch.len()))?;
        for (index, input) in branch.iter().enumerate() {
            let output = outputs.map(|outputs| &outputs[index]);
            self.resolve_txn_branches(input, output, operations)?;
        }
        Ok(())
    }

    /// Removes leased keys that must have expired, judging by whether a transaction `succeeded`.
    ///
    /// For example, suppose that a transaction requires a leased key to be absent. If it succeeded while the model
    /// still has the key, the lease must have expired.
    fn infer_lease_expiry(&mut self, compare: &[Compare], succeeded: bool) {
        for compare in compare {
            let indexes = self.state.index_range(&compare.span);
            let records = &self.state.records[indexes.clone()];
            let leased = !records.is_empty() && records.iter().all(|(_, r)| r.lease != 0);
            let holds = compare.holds(records);
            if leased && holds == Some(!succeeded) && compare.holds_without_record() == succeeded {
                self.state.records.drain(indexes);
            }
        }
    }
}

fn ensure(holds: bool) -> Result<(), ImpossibleReply> {
    if holds { Ok(()) } else { Err(ImpossibleReply) }
}

/// Fills in the unknown metadata of `record` from `observed`, the same key as seen in a response. Fails if the two
/// contradict each other.
///
/// `revision` is the response's header revision, if known. The key can't have been modified later than that.
fn refine_record(
    record: &mut Record,
    observed: &ObservedRecord,
    revision: Option<u64>,
) -> Result<(), ImpossibleReply> {
    let same = |value: &Bytes| *value == record.value;
    ensure(observed.value.as_ref().is_none_or(same))?;
    ensure(observed.lease.is_none_or(|lease| lease == record.lease))?;
    if let Some(observed_revision) = observed.modified {
        ensure(match record.modified {
            RevisionBound::Is(known) => known == observed_revision,
            RevisionBound::After(min_revision) => {
                observed_revision > min_revision
                    && revision.is_none_or(|now| observed_revision <= now)
            }
        })?;
        record.modified = RevisionBound::Is(observed_revision);
    }
    refine_number(&mut record.created, observed.created)?;
    refine_number(&mut record.version, observed.version)
}

fn refine_number(known: &mut Option<u64>, observed: Option<u64>) -> Result<(), ImpossibleReply> {
    let Some(observed) = observed else {
        return Ok(());
    };
    ensure(known.is_none_or(|known| known == observed))?;
    *known = Some(observed);
    Ok(())
}

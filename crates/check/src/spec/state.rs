//! The contents of the store, as far as the replies to clients show them.

use super::compare::all;
use super::{Compare, Input, Output, Reply, Seen, Span};
use bytes::Bytes;
use quorum_base::SharedSort;

/// A revision that is known exactly, or only to be above another one.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Mark {
    /// Exactly this revision.
    Is(u64),
    /// A revision above this one.
    After(u64),
}

/// What is stored under a key.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Record {
    pub value: Bytes,
    /// The revision that created the key; `None` if it is unknown.
    pub created: Option<u64>,
    /// The revision of the last put.
    pub modified: Mark,
    /// The number of puts since the key was created; `None` if it is unknown.
    pub version: Option<u64>,
    /// 0 for no lease. A record with a lease may be gone without any request.
    pub lease: i64,
}

/// The state of a store, or of some of its keys.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct State {
    /// The highest revision that the store is known to have had.
    floor: u64,
    /// Whether there may be writes that nobody knows of. Then versions cannot be counted.
    blurred: bool,
    records: Vec<(Bytes, Record)>,
}

/// The reply is impossible.
struct Impossible;

/// Carries out a request.
struct Turn<'a> {
    state: &'a mut State,
    /// The revision of the store afterwards, if it is known.
    revision: Option<u64>,
    wrote: bool,
    /// Whether keys with a lease end only by a request.
    leases_known: bool,
    changed: &'a mut dyn FnMut(&Bytes, Option<&Record>),
}

impl State {
    /// An empty store of which clients only ever see values.
    pub fn without_numbers() -> State {
        State {
            blurred: true,
            ..State::default()
        }
    }

    /// Sets whether there may be writes from now on that nobody knows of.
    pub fn set_blurred(&mut self, blurred: bool) {
        self.blurred = blurred;
    }

    /// All records, in the order of their keys.
    pub fn records(&self) -> &[(Bytes, Record)] {
        &self.records
    }

    /// The state after the request; `None` if the reply is impossible.
    pub fn step(&self, input: &Input, reply: &Reply) -> Option<State> {
        let mut next = self.clone();
        next.take(input, reply).then_some(next)
    }

    /// Carries out the request in place. Returns `false` if the reply is impossible; then the state
    /// must not be used any more.
    pub fn take(&mut self, input: &Input, reply: &Reply) -> bool {
        let floor = self.floor;
        let mut turn = Turn {
            state: self,
            revision: reply.revision,
            wrote: false,
            leases_known: false,
            changed: &mut |_, _| (),
        };
        if turn.run(input, reply.output.as_ref()).is_err() {
            return false;
        }
        let wrote = turn.wrote;
        let Some(revision) = reply.revision else {
            return true;
        };
        self.floor = revision;
        if wrote {
            revision > floor
        } else {
            revision >= floor
        }
    }

    /// Carries out a request of the log, which has created this revision. `changed` is called for each change of a key,
    /// with its record afterwards. Returns `false` if the request is impossible.
    pub(crate) fn carry_out(
        &mut self,
        input: &Input,
        revision: u64,
        changed: &mut dyn FnMut(&Bytes, Option<&Record>),
    ) -> bool {
        let mut turn = Turn {
            state: self,
            revision: Some(revision),
            wrote: false,
            leases_known: true,
            changed,
        };
        turn.run(input, None).is_ok()
    }

    /// Returns whether all comparisons hold; `None` if that depends on unknown numbers.
    pub(crate) fn holds(&self, compare: &[Compare]) -> Option<bool> {
        let records = |compare: &Compare| &self.records[self.places_in(&compare.span)];
        all(compare
            .iter()
            .map(|compare| compare.holds(records(compare))))
    }

    /// The state of the keys of both.
    pub fn join(&self, other: &State) -> State {
        let both = self.records.iter().chain(&other.records);
        let mut records: Vec<(Bytes, Record)> = both.cloned().collect();
        records.shared_sort_by(|one, other| one.0.cmp(&other.0));
        State {
            floor: self.floor.min(other.floor),
            blurred: self.blurred || other.blurred,
            records,
        }
    }

    fn place_of(&self, key: &Bytes) -> Result<usize, usize> {
        self.records.binary_search_by(|(other, _)| other.cmp(key))
    }

    fn places_in(&self, span: &Span) -> std::ops::Range<usize> {
        let start = self.records.partition_point(|(key, _)| *key < span.start);
        let inside = &self.records[start..];
        start..start + inside.partition_point(|(key, _)| span.contains(key))
    }
}

impl Turn<'_> {
    fn run(&mut self, input: &Input, output: Option<&Output>) -> Result<(), Impossible> {
        match (input, output) {
            (Input::Get { .. }, None) => Ok(()),
            (
                Input::Get {
                    span,
                    limit,
                    filtered,
                },
                Some(Output::Got { records, count }),
            ) => self.get(span, (*limit, *filtered), records, *count),
            (Input::Put { key, value, lease }, output) => {
                let before = match output {
                    None => None,
                    Some(Output::Put { before }) => before.as_ref(),
                    Some(_) => return Err(Impossible),
                };
                self.put(key, value.as_ref(), *lease, before)
            }
            (Input::Delete { span }, None) => self.delete(span, None, None),
            (Input::Delete { span }, Some(Output::Deleted { count, before })) => {
                self.delete(span, *count, before.as_deref())
            }
            (Input::Revoke { lease }, _) => {
                let ends =
                    |(_, record): &mut (Bytes, Record)| record.lease == *lease && *lease != 0;
                for (key, _) in self.state.records.extract_if(.., ends) {
                    self.wrote = true;
                    (self.changed)(&key, None);
                }
                Ok(())
            }
            (Input::Txn { .. }, output) => self.txn(input, output),
            (Input::Get { .. } | Input::Delete { .. }, Some(_)) => Err(Impossible),
        }
    }

    /// Checks a read: every record must be in the answer, and be as the answer says.
    fn get(
        &mut self,
        span: &Span,
        (limit, filtered): (u64, bool),
        seen: &[(Bytes, Seen)],
        count: Option<u64>,
    ) -> Result<(), Impossible> {
        let places = self.state.places_in(span);
        // Sorted by key, since a request may ask for another order.
        let mut seen: Vec<&(Bytes, Seen)> = seen.iter().collect();
        seen.shared_sort_by(|one, other| one.0.cmp(&other.0));
        let cut = limit > 0 && seen.len() as u64 == limit;
        let last = seen.last().map(|(key, _)| key.clone());
        let mut seen = seen.into_iter().peekable();
        let mut place = places.start;
        let mut found = 0;
        for _ in places {
            let (key, record) = &mut self.state.records[place];
            if let Some((_, shown)) = seen.next_if(|(other, _)| other == key) {
                learn(record, shown, self.revision)?;
            } else if filtered || (cut && last.as_ref().is_some_and(|last| last < key)) {
                // The answer may leave it out.
            } else if record.lease != 0 {
                self.state.records.remove(place);
                continue;
            } else {
                return Err(Impossible);
            }
            place += 1;
            found += 1;
        }
        // Every record in the answer must exist.
        expect(seen.next().is_none())?;
        self.expect_count(span, found, count)
    }

    /// Compares the number of records with the one in the answer. Records with a lease may have
    /// expired.
    fn expect_count(&self, span: &Span, found: u64, count: Option<u64>) -> Result<(), Impossible> {
        let Some(count) = count else {
            return Ok(());
        };
        let records = &self.state.records[self.state.places_in(span)];
        let leased = records.iter().filter(|(_, record)| record.lease != 0);
        expect(count <= found && count + leased.count() as u64 >= found)
    }

    fn put(
        &mut self,
        key: &Bytes,
        value: Option<&Bytes>,
        lease: Option<i64>,
        before: Option<&Option<Seen>>,
    ) -> Result<(), Impossible> {
        let blurred = self.state.blurred;
        let mut place = self.state.place_of(key);
        if let (Ok(at), Some(shown)) = (place, before) {
            let record = &mut self.state.records[at].1;
            match shown {
                Some(shown) => learn(record, shown, self.revision)?,
                None if record.lease != 0 => {
                    self.state.records.remove(at);
                    place = Err(at);
                }
                None => return Err(Impossible),
            }
        }
        let old = place.ok().map(|place| &self.state.records[place].1);
        expect(old.is_some() || before.is_none_or(Option::is_none))?;
        let revision = self.revision;
        let certain = |number: Option<u64>| number.filter(|_| !blurred);
        // The key may have expired in between.
        let may_be_new = |old: &Record| old.lease != 0 && !self.leases_known;
        let record = Record {
            value: match (value, old) {
                (Some(value), _) => value.clone(),
                (None, Some(old)) => old.value.clone(),
                (None, None) => return Err(Impossible),
            },
            created: certain(match old {
                Some(old) if may_be_new(old) => None,
                Some(old) => old.created,
                None => revision,
            }),
            modified: match revision {
                Some(revision) => Mark::Is(revision),
                None => Mark::After(self.state.floor),
            },
            version: certain(match old {
                Some(old) if may_be_new(old) => None,
                Some(old) => old.version.map(|version| version + 1),
                None => Some(1),
            }),
            lease: match (lease, old) {
                (Some(lease), _) => lease,
                (None, Some(old)) => old.lease,
                (None, None) => return Err(Impossible),
            },
        };
        self.wrote = true;
        (self.changed)(key, Some(&record));
        match place {
            Ok(place) => self.state.records[place].1 = record,
            Err(place) => self.state.records.insert(place, (key.clone(), record)),
        }
        Ok(())
    }

    fn delete(
        &mut self,
        span: &Span,
        count: Option<u64>,
        before: Option<&[(Bytes, Seen)]>,
    ) -> Result<(), Impossible> {
        if let Some(before) = before {
            self.get(span, (0, false), before, None)?;
        }
        let places = self.state.places_in(span);
        let found = places.len() as u64;
        self.expect_count(span, found, count)?;
        if count == Some(0) {
            self.state.records.drain(places);
        } else {
            self.remove(places);
        }
        Ok(())
    }

    fn remove(&mut self, places: std::ops::Range<usize>) {
        for (key, _) in self.state.records.drain(places) {
            self.wrote = true;
            (self.changed)(&key, None);
        }
    }

    /// Carries out a transaction. All comparisons, including those of nested transactions, are made
    /// before anything is written.
    fn txn(&mut self, input: &Input, output: Option<&Output>) -> Result<(), Impossible> {
        let mut operations = Vec::new();
        self.decide(input, output, &mut operations)?;
        let mut operations = operations.into_iter();
        operations.try_for_each(|(input, output)| self.run(input, output))
    }

    /// Decides for a transaction, and for those in it, whether all comparisons hold. Collects the operations that are
    /// to be carried out then, each with its answer if that is known.
    fn decide<'a>(
        &mut self,
        input: &'a Input,
        output: Option<&'a Output>,
        operations: &mut Vec<(&'a Input, Option<&'a Output>)>,
    ) -> Result<(), Impossible> {
        let Input::Txn {
            compare,
            then,
            otherwise,
        } = input
        else {
            operations.push((input, output));
            return Ok(());
        };
        let (told, outputs) = match output {
            None => (None, None),
            Some(Output::Txn { succeeded, outputs }) => (Some(*succeeded), outputs.as_ref()),
            Some(_) => return Err(Impossible),
        };
        if let Some(succeeded) = told {
            self.let_leases_end(compare, succeeded);
        }
        let succeeded = match (told, self.state.holds(compare)) {
            (Some(told), holds) => {
                expect(holds.is_none_or(|holds| holds == told))?;
                told
            }
            (None, Some(holds)) => holds,
            // The client was not told, and the state does not decide it. To try both, a caller puts
            // the result into `output`.
            (None, None) => return Err(Impossible),
        };
        let branch = if succeeded { then } else { otherwise };
        expect(outputs.is_none_or(|outputs| outputs.len() == branch.len()))?;
        for (place, input) in branch.iter().enumerate() {
            let output = outputs.map(|outputs| &outputs[place]);
            self.decide(input, output, operations)?;
        }
        Ok(())
    }

    /// Removes records with a lease if only their expiry explains the result of a transaction.
    fn let_leases_end(&mut self, compare: &[Compare], succeeded: bool) {
        for compare in compare {
            let places = self.state.places_in(&compare.span);
            let records = &self.state.records[places.clone()];
            let leased = !records.is_empty() && records.iter().all(|(_, r)| r.lease != 0);
            let holds = compare.holds(records);
            if leased && holds == Some(!succeeded) && compare.holds_without_record() == succeeded {
                self.state.records.drain(places);
            }
        }
    }
}

fn expect(holds: bool) -> Result<(), Impossible> {
    if holds { Ok(()) } else { Err(Impossible) }
}

/// Takes over what a reply shows of a record, unless that contradicts what is known.
fn learn(record: &mut Record, seen: &Seen, revision: Option<u64>) -> Result<(), Impossible> {
    let same = |value: &Bytes| *value == record.value;
    expect(seen.value.as_ref().is_none_or(same))?;
    expect(seen.lease.is_none_or(|lease| lease == record.lease))?;
    if let Some(shown) = seen.modified {
        expect(match record.modified {
            Mark::Is(known) => known == shown,
            Mark::After(floor) => shown > floor && revision.is_none_or(|now| shown <= now),
        })?;
        record.modified = Mark::Is(shown);
    }
    learn_number(&mut record.created, seen.created)?;
    learn_number(&mut record.version, seen.version)
}

fn learn_number(known: &mut Option<u64>, shown: Option<u64>) -> Result<(), Impossible> {
    let Some(shown) = shown else {
        return Ok(());
    };
    expect(known.is_none_or(|known| known == shown))?;
    *known = Some(shown);
    Ok(())
}

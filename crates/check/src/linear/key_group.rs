//! The history of some keys while a run goes on.

use super::super::spec::{Input, Output, Reply};
use super::Operation;
use super::config::Config;
use super::core::contradiction;
use super::in_order::only_end;
use super::judge::{BUDGET, Contradiction};
use super::problem::Problem;
use super::search::Search;
use quorum_base::SharedSort;

/// Up to this many unsettled answers, the history is checked at every answer.
const AT_ONCE: usize = 4;

/// Why the history of some keys is not checked any more.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(in super::super) enum CheckError {
    /// The history is not linearizable.
    Contradiction(Contradiction),
    /// It takes too many steps to decide that.
    Undecided,
}

/// The operations on keys that must be judged together, and every way to put them in order so far.
///
/// Operations that were answered before the earliest open call are settled: whatever the open ones
/// turn out to be, they come later. The settled ones are forgotten, and only the configurations are
/// kept that may be their result.
#[derive(Clone, Debug, Default)]
pub(in super::super) struct KeyGroup {
    settled: Vec<Config>,
    /// Answered but not settled, in the order of their calls.
    answered: Vec<Operation>,
    /// Ended without an answer; they may have taken place, or may do so yet.
    unknown: Vec<Operation>,
    /// Waiting for an answer, in the order of their calls.
    #[expect(clippy::vec_box, reason = "those behind one that is answered move up")]
    open: Vec<Box<Open>>,
    /// The number of unsettled answers at the last check.
    looked: usize,
    /// Whether the history is not checked any more.
    given_up: bool,
    /// Whether the log is trusted to say which of the operations without an answer have taken place
    /// (see [`KeyGroup::took_place`]). If no order fits what it says, all possibilities are tried from
    /// then on.
    by_log: bool,
}

#[derive(Clone, Debug)]
struct Open {
    /// Without an answer.
    operation: Operation,
    fate: Option<Fate>,
}

/// The outcome of an operation, according to the log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in super::super) enum Fate {
    /// The operation was refused, or had nothing to change.
    Nothing,
    /// The operation has created this revision. For a transaction, also whether its comparisons
    /// held.
    Made(u64, Option<bool>),
}

impl Open {
    /// The operation as one that has taken place, if the log says so.
    fn taken_place(&self) -> Option<Operation> {
        taken_place(self.operation.clone(), self.fate?)
    }
}

fn taken_place(operation: Operation, fate: Fate) -> Option<Operation> {
    let Fate::Made(revision, succeeded) = fate else {
        return None;
    };
    let outputs = None;
    let reply = Reply {
        revision: Some(revision),
        output: succeeded.map(|succeeded| Output::Txn { succeeded, outputs }),
    };
    Some(Operation { reply, ..operation })
}

impl KeyGroup {
    /// An empty history. `by_log` says that the log will tell what has taken place.
    pub fn new(by_log: bool) -> KeyGroup {
        KeyGroup {
            settled: vec![Config::default()],
            by_log,
            ..KeyGroup::default()
        }
    }

    /// Notes the outcome of an operation according to the log. Operations without an answer make
    /// the search long, and the log knows which of them have taken place, and when: an order that
    /// fits it is as good as any other. The log only suggests an order. Whether that fits the
    /// answers is checked here.
    pub fn took_place(&mut self, id: u64, fate: Fate) {
        if let Some(open) = self.open.iter_mut().find(|open| open.operation.id == id) {
            open.fate = Some(fate);
            return;
        }
        let found = self.unknown.iter().find(|operation| operation.id == id);
        let Some(found) = found.filter(|_| self.by_log).cloned() else {
            return;
        };
        self.unknown.retain(|operation| operation.id != id);
        if let Some(operation) = taken_place(found, fate) {
            self.insert(operation);
        }
    }

    /// Returns whether the outcome of the operation is unknown.
    pub fn wonders(&self, id: u64) -> bool {
        self.unknown.iter().any(|operation| operation.id == id)
    }

    fn insert(&mut self, operation: Operation) {
        let place = self
            .answered
            .partition_point(|other| other.called < operation.called);
        self.answered.insert(place, operation);
        self.insert_undone(place);
    }

    /// Called when a client sends a request. `called` is later than every time before.
    pub fn called(&mut self, id: u64, input: Input, called: u64) {
        let operation = Operation {
            id,
            input,
            reply: Reply::default(),
            called,
            returned: None,
        };
        let fate = None;
        self.open.push(Box::new(Open { operation, fate }));
    }

    /// Called when a client gets an answer. Checks the history.
    pub fn answered(&mut self, id: u64, reply: Reply, returned: u64) -> Result<(), CheckError> {
        let Some(open) = self.close(id).filter(|_| !self.given_up) else {
            return Ok(());
        };
        self.insert(Operation {
            reply,
            returned: Some(returned),
            ..open.operation
        });
        self.look()
    }

    /// Called when an operation has ended without an answer. `never` says that it certainly did
    /// nothing, and never will.
    pub fn failed(&mut self, id: u64, never: bool) -> Result<(), CheckError> {
        let Some(open) = self.close(id).filter(|_| !self.given_up) else {
            return Ok(());
        };
        let never = never || (self.by_log && open.fate == Some(Fate::Nothing));
        match open.taken_place().filter(|_| self.by_log) {
            _ if never => {}
            Some(operation) => self.insert(operation),
            None => {
                let Operation { input, called, .. } = open.operation;
                self.unknown.extend(Operation::unknown(id, input, called));
                self.blur();
            }
        }
        self.look()
    }

    /// Merges another group into this one: from now on, the keys of both are judged together.
    pub fn absorb(&mut self, other: &KeyGroup) -> Result<(), CheckError> {
        self.open.extend_from_slice(&other.open);
        self.open.shared_sort_by_key(|open| open.operation.called);
        if self.given_up || other.given_up {
            self.give_up();
            return Ok(());
        }
        if (self.settled.len() * other.settled.len()) as u64 > BUDGET / 100 {
            self.give_up();
            return Err(CheckError::Undecided);
        }
        let (mine, my_unknown) = (self.answered.len(), self.unknown.len());
        let both = self.answered.iter().chain(&other.answered).cloned();
        let mut order: Vec<(usize, Operation)> = both.enumerate().collect();
        order.shared_sort_by_key(|(_, operation)| operation.called);
        let places: Vec<Option<usize>> = order.iter().map(|(before, _)| Some(*before)).collect();
        let joined = self.settled.iter().flat_map(|one| {
            other
                .settled
                .iter()
                .map(|other| one.join(other, mine, my_unknown).with_done(&places))
        });
        self.settled = joined.collect();
        self.answered = order.into_iter().map(|(_, operation)| operation).collect();
        self.unknown.extend_from_slice(&other.unknown);
        self.by_log &= other.by_log;
        self.blur();
        Ok(())
    }

    fn close(&mut self, id: u64) -> Option<Box<Open>> {
        let place = self.open.iter().position(|open| open.operation.id == id)?;
        let closed = self.open.remove(place);
        if self.open.is_empty() {
            self.open = Vec::new();
        }
        Some(closed)
    }

    /// Adapts the configurations when an operation was put into the list of answered ones, before
    /// others.
    fn insert_undone(&mut self, place: usize) {
        let is_last = place + 1 == self.answered.len();
        if is_last || self.settled.iter().all(|config| config.done.is_empty()) {
            return;
        }
        let moved = |now: usize| match now {
            now if now < place => Some(now),
            now if now == place => None,
            now => Some(now - 1),
        };
        let places: Vec<Option<usize>> = (0..self.answered.len()).map(moved).collect();
        for config in &mut self.settled {
            *config = std::mem::take(config).with_done(&places);
        }
    }

    /// While there are unknown writes, nobody can count versions.
    fn blur(&mut self) {
        let blurred = !self.by_log && !self.unknown.is_empty();
        for config in &mut self.settled {
            config.state.set_blurred(blurred);
        }
    }

    fn give_up(&mut self) {
        self.given_up = true;
        self.settled.clear();
        self.answered.clear();
        self.unknown.clear();
    }

    /// Settles what can be settled, and checks that the rest is possible so far.
    fn look(&mut self) -> Result<(), CheckError> {
        let found = self.settle().and_then(|()| self.look_ahead());
        if found.is_err() {
            self.give_up();
        }
        found
    }

    fn settle(&mut self) -> Result<(), CheckError> {
        let oldest = self.open.first();
        let until = oldest.map_or(u64::MAX, |open| open.operation.called);
        let is_due = |o: &Operation| o.returned.is_some_and(|returned| returned < until);
        let (due, answered) = (
            self.answered.iter().filter(|o| is_due(o)).count(),
            self.answered.len(),
        );
        // While much is open, at least half of the answers must be due: so the work for each stays
        // the same.
        if due == 0 || (answered > AT_ONCE && due * 2 < answered) {
            return Ok(());
        }
        let problem = Problem {
            certain: &self.answered,
            unknown: if self.by_log { &[] } else { &self.unknown },
            until,
        };
        let ends = match only_end(problem, &self.settled) {
            Some(end) => vec![end],
            None => {
                let mut search = Search::new(problem, BUDGET);
                match search.ends(&self.settled) {
                    Some(ends) if !ends.is_empty() => ends,
                    _ if self.by_log => {
                        self.stop_believing();
                        return self.settle();
                    }
                    Some(_) => return Err(explain(problem, &self.settled, &search)),
                    None => return Err(CheckError::Undecided),
                }
            }
        };
        let is_over = |place: usize| {
            let operation = &self.answered[place];
            let done = || ends.iter().all(|end| end.done.contains(place));
            is_due(operation) || (operation.returned.is_none() && done())
        };
        let keep: Vec<Option<usize>> = (0..self.answered.len())
            .filter(|place| !is_over(*place))
            .map(Some)
            .collect();
        let everywhere = |place: &usize| ends.iter().all(|end| end.used.contains(*place));
        let still: Vec<Option<usize>> = (0..self.unknown.len())
            .filter(|place| !everywhere(place))
            .map(Some)
            .collect();
        self.settled = ends
            .into_iter()
            .map(|end| end.with_done(&keep).with_used(&still))
            .collect();
        keep_places(&mut self.answered, keep);
        if self.answered.is_empty() {
            // Copies of the run hold a group for each key, and most have nothing under way. So the
            // memory is released.
            self.answered = Vec::new();
        }
        keep_places(&mut self.unknown, still);
        self.blur();
        Ok(())
    }

    /// Checks that there is an order of everything that was answered, whatever the open operations
    /// turn out to be. While much is open, this is done only when there is twice as much as last
    /// time: then a contradiction is found later, but the work for each answer stays the same.
    fn look_ahead(&mut self) -> Result<(), CheckError> {
        let answered = self.answered.len();
        self.looked = self.looked.min(answered);
        if answered == 0 || (self.looked >= AT_ONCE && answered < self.looked * 2) {
            return Ok(());
        }
        self.looked = answered;
        if self.by_log {
            // What the log does not know has not taken place yet.
            let mut ahead = KeyGroup {
                settled: self.settled.clone(),
                answered: self.answered.clone(),
                ..KeyGroup::default()
            };
            for operation in self.open.iter().filter_map(|open| open.taken_place()) {
                ahead.insert(operation);
            }
            let problem = Problem {
                certain: &ahead.answered,
                unknown: &[],
                until: u64::MAX,
            };
            let is_right = only_end(problem, &ahead.settled).is_some()
                || Search::new(problem, BUDGET).any(&ahead.settled) == Some(true);
            if is_right {
                return Ok(());
            }
            self.stop_believing();
        }
        let mut unknown = self.unknown.clone();
        let open = self.open.iter().map(|open| &open.operation);
        unknown.extend(open.flat_map(|o| Operation::unknown(o.id, o.input.clone(), o.called)));
        let from: Vec<Config> = self.settled.iter().map(Config::blurred).collect();
        let problem = Problem {
            certain: &self.answered,
            unknown: &unknown,
            until: u64::MAX,
        };
        let mut search = Search::new(problem, BUDGET);
        match search.any(&from) {
            Some(true) => Ok(()),
            Some(false) => Err(explain(problem, &from, &search)),
            None => Err(CheckError::Undecided),
        }
    }

    /// No order fits what the log says: from now on, all others are tried.
    fn stop_believing(&mut self) {
        self.by_log = false;
        self.blur();
    }
}

/// Keeps only the operations at these places, which must be in ascending order.
fn keep_places(list: &mut Vec<Operation>, places: Vec<Option<usize>>) {
    let mut places = places.into_iter().flatten().peekable();
    let mut place = 0..;
    list.retain(|_| {
        let place = place.next().unwrap_or(0);
        places.next_if_eq(&place).is_some()
    });
}

fn explain(problem: Problem<'_>, from: &[Config], search: &Search<'_>) -> CheckError {
    CheckError::Contradiction(Contradiction {
        operations: contradiction(problem, from, BUDGET),
        longest: search.longest(),
    })
}

//! Statements and tests about a shop. Their words mean something only after `shop`, and a name that `let` has given comes first.

use super::super::error::ScriptError;
use super::super::syntax::{ShopTest, StatementKind, Test};
use super::Context;
use super::cursor::{Cursor, Parsed, is_digits, next_word, plain_number};
use quorum_cluster::ClientId;
use quorum_cluster::kubernetes::{MAX_PODS, MAX_WORKERS};
use quorum_etcdctl::read_kubectl;

const OPEN_ONE: &str = "start it first: shop 3 workers 6 pods";

/// `shop NUMBER workers NUMBER pods`
pub(super) fn shop(cursor: &mut Cursor<'_>, known: &mut Context) -> Parsed<StatementKind> {
    // After a bad line, the next ones are read as if the shop were there.
    if known.workers.replace(MAX_WORKERS).is_some() {
        let place = cursor.place_of(cursor.position() - 1);
        return Err(cursor.error_at(place, "the Kubernetes demo is already running"));
    }
    let workers = cursor.number("the number of workers", 1, MAX_WORKERS.into())? as u8;
    either(cursor, "workers", "worker")?;
    let pods = cursor.number("the number of Pods", 0, MAX_PODS.into())? as u8;
    either(cursor, "pods", "pod")?;
    known.workers = Some(workers);
    Ok(StatementKind::Shop { workers, pods })
}

/// Takes the next word, which has to be one of the two.
fn either(cursor: &mut Cursor<'_>, many: &'static str, one: &str) -> Parsed<()> {
    if cursor.peek_word() == Some(one) {
        cursor.advance();
        return Ok(());
    }
    cursor.need(many)
}

/// `kubectl`, and the rest of the line as in the console
pub(super) fn kubectl(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<StatementKind> {
    let start = cursor.position() - 1;
    while cursor.advance().is_some() {}
    let (typed, place) = (cursor.text_since(start), cursor.place_since(start));
    if known.workers.is_none() {
        let error = cursor.error_at(place, "kubectl needs the Kubernetes demo");
        return Err(error.with_help(OPEN_ONE));
    }
    let words: Vec<String> = typed.split_whitespace().map(str::to_owned).collect();
    let command = read_kubectl(&words[1..]).map_err(|why| cursor.error_at(place, why))?;
    Ok(StatementKind::Kubectl(command, typed))
}

/// The number in `worker3`.
fn number_in(word: &str) -> Option<u64> {
    plain_number(word.strip_prefix("worker")?)
}

pub(super) fn is_worker_next(cursor: &Cursor<'_>, known: &Context) -> bool {
    let is_worker = |word: &str| number_in(word).is_some() && !known.names.contains(word);
    known.workers.is_some() && next_word(cursor).is_some_and(is_worker)
}

/// `worker3`, which has to be next
pub(super) fn worker(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<ClientId> {
    let (word, workers) = (
        next_word(cursor).unwrap_or_default(),
        known.workers.unwrap_or(0),
    );
    let number = number_in(word).and_then(|number| u8::try_from(number).ok());
    let Some(number) = number.filter(|number| *number <= workers) else {
        let message = format!("there is no {word}; the last worker node is worker{workers}");
        return Err(cursor.error_here(message));
    };
    cursor.advance();
    Ok(ClientId::worker(number))
}

/// `WORKER { WORKER }`
pub(super) fn workers(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Vec<ClientId>> {
    let mut workers = Vec::new();
    while is_worker_next(cursor, known) {
        let worker = worker(cursor, known)?;
        if !workers.contains(&worker) {
            workers.push(worker);
        }
    }
    if next_word(cursor).is_some_and(|word| word != "for") {
        let error = cursor.error_here(format!("expected a worker, found {}", cursor.found()));
        return Err(error.with_help("use a separate statement for members"));
    }
    Ok(workers)
}

/// The error for a word of a shop where a member has to stand.
pub(super) fn no_member(cursor: &Cursor<'_>, word: &str, known: &Context) -> Option<ScriptError> {
    let is_of_shop =
        number_in(word).is_some() || ["pods", "api-server", "controllers"].contains(&word);
    let (message, help) = match known.workers {
        _ if !is_of_shop => return None,
        None => (format!("`{word}` needs the Kubernetes demo"), OPEN_ONE),
        Some(_) => (
            format!("`{word}` is not a member"),
            "a worker node can only crash or restart, in a separate statement: crash worker1",
        ),
    };
    Some(cursor.error_here(message).with_help(help))
}

/// `NUMBER pods run`, `NUMBER customers are served`, `NUMBER customers wait`, `WORKER is crashed`, `WORKER is running`,
/// `controllers have given up`; and whether the test has to fail. `None` if another test begins here.
pub(super) fn test(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Option<(bool, Test)>> {
    let test = |inverted: bool, test: ShopTest| Ok(Some((inverted, Test::Shop(test))));
    if is_worker_next(cursor, known) {
        let worker = worker(cursor, known)?;
        cursor.need("is")?;
        let is_crashed = cursor.one_of(&[("crashed", true), ("running", false)]);
        return test(
            is_crashed.ok_or_else(|| cursor.unexpected())?,
            ShopTest::WorkerRuns(worker),
        );
    }
    let (first, second) = (
        cursor.peek_word().unwrap_or_default(),
        cursor.peek_second_word(),
    );
    if (first, second) == ("controllers", Some("have")) && known.workers.is_some() {
        for word in ["controllers", "have", "given", "up"] {
            cursor.need(word)?;
        }
        return test(false, ShopTest::ControllersHaveGivenUp);
    }
    let are_pods = match second {
        Some("pods" | "pod") if is_digits(first) => true,
        Some("customers" | "customer") if is_digits(first) => false,
        _ => return Ok(None),
    };
    if known.workers.is_none() {
        return Err(cursor
            .error_here("this condition needs the Kubernetes demo")
            .with_help(OPEN_ONE));
    }
    let number = cursor.number("a number", 0, MAX_PODS.into())? as usize;
    cursor.advance();
    if are_pods {
        either(cursor, "run", "runs")?;
        return test(false, ShopTest::PodsRun(number));
    }
    if cursor.keyword("wait") || cursor.keyword("waits") {
        return test(false, ShopTest::CustomersWait(number));
    }
    either(cursor, "are", "is")?;
    cursor.need("served")?;
    test(false, ShopTest::CustomersAreServed(number))
}

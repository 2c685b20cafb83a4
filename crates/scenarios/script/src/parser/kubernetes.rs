//! Parses the statements and predicates of the Kubernetes demo, which the `shop` statement starts.
//!
//! Words such as `pods` and `worker1` are keywords only after that statement, and only if `let` hasn't defined them as
//! names.

use super::super::error::ScriptError;
use super::super::syntax::{KubernetesPredicate, Predicate, StatementKind};
use super::cursor::{
    Cursor, ParseResult, is_digits, parse_positive_number, peek_word_without_comma,
};
use super::{ParseContext, ParsedPredicate};
use quorum_cluster::ClientId;
use quorum_cluster::kubernetes::{MAX_PODS, MAX_WORKERS};
use quorum_etcdctl::parse_kubectl_command;

const START_DEMO_HELP: &str = "start it first: shop 3 workers 6 pods";

/// Parses the rest of `shop NUMBER workers NUMBER pods`, which starts the Kubernetes demo.
pub(super) fn parse_start_demo(
    cursor: &mut Cursor<'_>,
    context: &mut ParseContext,
) -> ParseResult<StatementKind> {
    // Mark the demo as started first, so that an error in this line doesn't cause follow-on errors.
    if context.worker_count.replace(MAX_WORKERS).is_some() {
        let span = cursor.span_at(cursor.token_index() - 1);
        return Err(cursor.error_at(span, "the Kubernetes demo is already running"));
    }
    let workers = cursor.expect_number("the number of workers", 1, MAX_WORKERS.into())? as u8;
    expect_plural_or_singular(cursor, "workers", "worker")?;
    let pods = cursor.expect_number("the number of Pods", 0, MAX_PODS.into())? as u8;
    expect_plural_or_singular(cursor, "pods", "pod")?;
    context.worker_count = Some(workers);
    Ok(StatementKind::Shop { workers, pods })
}

/// Consumes either the `plural` or the `singular` keyword, or returns an error.
fn expect_plural_or_singular(
    cursor: &mut Cursor<'_>,
    plural: &'static str,
    singular: &str,
) -> ParseResult<()> {
    if cursor.peek_word() == Some(singular) {
        cursor.advance();
        return Ok(());
    }
    cursor.expect_keyword(plural)
}

/// Parses the rest of the line as the arguments of `kubectl`, with the same syntax as in the web app's console.
pub(super) fn parse_kubectl(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
) -> ParseResult<StatementKind> {
    let start = cursor.token_index() - 1;
    while cursor.advance().is_some() {}
    let (command_line, span) = (cursor.text_since(start), cursor.span_since(start));
    if context.worker_count.is_none() {
        let error = cursor.error_at(span, "kubectl needs the Kubernetes demo");
        return Err(error.with_help(START_DEMO_HELP));
    }
    let words: Vec<String> = command_line.split_whitespace().map(str::to_owned).collect();
    let command =
        parse_kubectl_command(&words[1..]).map_err(|message| cursor.error_at(span, message))?;
    Ok(StatementKind::Kubectl(command, command_line))
}

/// Returns the number in a worker name, such as 3 for `worker3`, or `None` if `word` isn't a worker name.
fn parse_worker_number(word: &str) -> Option<u64> {
    parse_positive_number(word.strip_prefix("worker")?)
}

pub(super) fn is_worker_next(cursor: &Cursor<'_>, context: &ParseContext) -> bool {
    let is_worker = |word: &str| parse_worker_number(word).is_some() && !context.is_name(word);
    context.worker_count.is_some() && peek_word_without_comma(cursor).is_some_and(is_worker)
}

/// Parses a worker node's name, such as `worker3`, and returns the ID of the etcd client that simulates its kubelet.
/// Fails if there is no such worker.
pub(super) fn parse_worker(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
) -> ParseResult<ClientId> {
    let (word, workers) = (
        peek_word_without_comma(cursor).unwrap_or_default(),
        context.worker_count.unwrap_or(0),
    );
    let number = parse_worker_number(word).and_then(|number| u8::try_from(number).ok());
    let Some(number) = number.filter(|number| *number <= workers) else {
        let message = format!("there is no {word}; the last worker node is worker{workers}");
        return Err(cursor.error_here(message));
    };
    cursor.advance();
    Ok(ClientId::worker(number))
}

/// Parses a list of worker node names, dropping duplicates.
pub(super) fn parse_workers(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
) -> ParseResult<Vec<ClientId>> {
    let mut workers = Vec::new();
    while is_worker_next(cursor, context) {
        let worker = parse_worker(cursor, context)?;
        if !workers.contains(&worker) {
            workers.push(worker);
        }
    }
    if peek_word_without_comma(cursor).is_some_and(|word| word != "for") {
        let error = cursor.error_here(format!(
            "expected a worker, found {}",
            cursor.describe_next_token()
        ));
        return Err(error.with_help("use a separate statement for members"));
    }
    Ok(workers)
}

/// Returns the error to report if the parser expected an etcd member but `word` is a Kubernetes name, such as `worker1`
/// or `pods`. Returns `None` for any other word.
pub(super) fn not_a_member_error(
    cursor: &Cursor<'_>,
    word: &str,
    context: &ParseContext,
) -> Option<ScriptError> {
    let is_kubernetes_word = parse_worker_number(word).is_some()
        || ["pods", "api-server", "controllers"].contains(&word);
    let (message, help) = match context.worker_count {
        _ if !is_kubernetes_word => return None,
        None => (
            format!("`{word}` needs the Kubernetes demo"),
            START_DEMO_HELP,
        ),
        Some(_) => (
            format!("`{word}` is not a member"),
            "a worker node can only crash or restart, in a separate statement: crash worker1",
        ),
    };
    Some(cursor.error_here(message).with_help(help))
}

/// Parses a predicate on the Kubernetes demo. Returns `None` and consumes nothing for any other predicate. The forms
/// are:
///
/// - `NUMBER pods run`
/// - `NUMBER customers are served` and `NUMBER customers wait`
/// - `WORKER is running` and its negation, `WORKER is crashed`
/// - `controllers have given up`
pub(super) fn maybe_parse_predicate(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
) -> ParseResult<Option<ParsedPredicate>> {
    let predicate = |inverted: bool, predicate: KubernetesPredicate| {
        Ok(Some(ParsedPredicate {
            predicate: Predicate::Shop(predicate),
            inverted,
        }))
    };
    if is_worker_next(cursor, context) {
        let worker = parse_worker(cursor, context)?;
        cursor.expect_keyword("is")?;
        let is_crashed = cursor.eat_one_of(&[("crashed", true), ("running", false)]);
        return predicate(
            is_crashed.ok_or_else(|| cursor.unexpected_token())?,
            KubernetesPredicate::WorkerRuns(worker),
        );
    }
    let (first, second) = (
        cursor.peek_word().unwrap_or_default(),
        cursor.peek_second_word(),
    );
    if (first, second) == ("controllers", Some("have")) && context.worker_count.is_some() {
        for word in ["controllers", "have", "given", "up"] {
            cursor.expect_keyword(word)?;
        }
        return predicate(false, KubernetesPredicate::ControllersHaveGivenUp);
    }
    let are_pods = match second {
        Some("pods" | "pod") if is_digits(first) => true,
        Some("customers" | "customer") if is_digits(first) => false,
        _ => return Ok(None),
    };
    if context.worker_count.is_none() {
        return Err(cursor
            .error_here("this condition needs the Kubernetes demo")
            .with_help(START_DEMO_HELP));
    }
    let number = cursor.expect_number("a number", 0, MAX_PODS.into())? as usize;
    cursor.advance();
    if are_pods {
        expect_plural_or_singular(cursor, "run", "runs")?;
        return predicate(false, KubernetesPredicate::PodsRun(number));
    }
    if cursor.eat_keyword("wait") || cursor.eat_keyword("waits") {
        return predicate(false, KubernetesPredicate::CustomersWait(number));
    }
    expect_plural_or_singular(cursor, "are", "is")?;
    cursor.expect_keyword("served")?;
    predicate(false, KubernetesPredicate::CustomersAreServed(number))
}

//! What comes of a rule that a learner has broken: a broken promise or none, and the clients who suffer.

use crate::client::operation_view;
use crate::frame::OutcomeView;
use crate::inspector::checks::{Broken, broken, write_before};
use crate::inspector::operations::share_keys;
use crate::wording::labels::client_name;
use quorum_cluster::{Operation, Outcome};
use quorum_timeline::Session;
use quorum_words::say;

/// How long a client may wait for an answer that is not in vain, in microseconds.
const PATIENCE_US: u64 = 10_000_000;
/// How many requests are shown.
const MOST: usize = 4;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Harm {
    /// The first property that is violated. Without one, the harm is that clients wait in vain.
    pub broken: Option<Broken>,
    /// The requests that show it, in the order in which they were sent.
    pub clients: Vec<Exchange>,
}

/// A request and its answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Exchange {
    pub client: String,
    pub command: String,
    pub answer: String,
    /// Whether the client suffers by this one. The others say what it could expect.
    pub is_bad: bool,
}

/// The harm at the end of the first branch, wherever the playhead is. `None` if nothing is violated, and no client waits
/// in vain.
pub fn harm(session: &Session) -> Option<Harm> {
    let first = session.branches().next()?.id;
    let session = &mut session.clone();
    session.switch_branch(first).ok()?;
    session.go_live();
    let broken = broken(session).first().copied();
    let mut clients = match broken {
        Some(_) => misled(session).unwrap_or_default(),
        None => waiting(session),
    };
    clients.drain(..clients.len().saturating_sub(MOST));
    (broken.is_some() || !clients.is_empty()).then_some(Harm { broken, clients })
}

/// The first answer that violates a property, with the other answers about its keys since the last confirmed write.
fn misled(session: &Session) -> Option<Vec<Exchange>> {
    let mut violations = session.whole_violations().iter();
    let wrong = violations.find_map(|violation| {
        let ends_then =
            |it: &&Operation| matches!(it.returned, Some((at, _)) if at == violation.later.time);
        session.operations().iter().find(ends_then)
    })?;
    let id = wrong.id;
    let since = write_before(session, id);
    let matters = |other: &&Operation| {
        is_answered(other) && Some(other.id) >= since && share_keys(&other.call, &wrong.call)
    };
    let related: Vec<&Operation> = session.operations().iter().filter(matters).collect();
    // Who reads finds out. An OK shows nothing, unless nobody reads after it.
    let finds_out = |other: &Operation| other.id >= id && !other.call.is_write();
    let is_read = related.iter().any(|other| finds_out(other));
    let told = |other: &&Operation| exchange(other, finds_out(other) || !is_read && other.id == id);
    Some(related.iter().map(told).collect())
}

/// The requests that wait, and will never be answered.
fn waiting(session: &Session) -> Vec<Exchange> {
    let mut later = session.clone();
    later.advance(PATIENCE_US);
    let pairs = session.operations().iter().zip(later.operations().iter());
    let vain = pairs.filter(|(now, later)| now.returned.is_none() && !is_answered(later));
    vain.map(|(now, _)| exchange(now, true)).collect()
}

fn is_answered(operation: &Operation) -> bool {
    matches!(operation.returned, Some((_, Outcome::Answered(_))))
}

fn exchange(operation: &Operation, is_bad: bool) -> Exchange {
    let view = operation_view(operation);
    Exchange {
        client: client_name(operation.client),
        command: view.command,
        answer: match view.outcome {
            // A read prints the key, and then the value.
            OutcomeView::Done(mut lines) => lines
                .pop()
                .unwrap_or_else(|| say!("write.no-key").to_owned()),
            _ => say!("lesson.no-answer").to_owned(),
        },
        is_bad,
    }
}

//! Checks that the messages and log entries highlighted by a lesson's text are visible when the text is shown.

use super::lesson::Step;
use super::lint::Lint;
use super::play::{Highlight, PlayedStep};
use quorum_cluster::{Address, Member, Server, World};
use quorum_raft::Index;
use quorum_timeline::Session;

/// The percentage of its path that a message must have travelled so that it no longer overlaps its sender in the
/// diagram.
const MIN_MESSAGE_TRAVEL_PERCENT: u64 = 12;

/// Returns a lint for each message or log entry that a lesson step highlights while it is not visible. Checks the
/// step's text, quiz question and feedback.
pub(super) fn lint_hidden_highlights(
    step: &Step,
    played: &PlayedStep,
    session: &mut Session,
) -> Vec<Lint> {
    let first = played
        .text_highlights
        .iter()
        .chain(&played.question_highlights);
    let feedback = played.feedback.iter().flatten();
    let mut lints = Vec::new();
    for (at, highlights) in [
        (played.start, first.collect::<Vec<_>>()),
        (played.stop, feedback.collect()),
    ] {
        session.seek_position(at);
        let world = session.world();
        let highlights = highlights.into_iter();
        for message in highlights.filter_map(|highlight| highlight_hidden_reason(highlight, world))
        {
            let lint = Lint::at_step(step, message);
            if !lints.contains(&lint) {
                lints.push(lint);
            }
        }
    }
    lints
}

/// Returns the reason why a highlight's target is not visible, or `None` if it is visible.
fn highlight_hidden_reason(highlight: &Highlight, world: &World) -> Option<String> {
    match highlight {
        Highlight::Messages => messages_hidden_reason(world),
        Highlight::Entry(index) => entry_hidden_reason(*index, world),
        Highlight::Members(_) | Highlight::Link(..) | Highlight::Part(_) => None,
    }
}

/// Returns the reason why a log entry cannot be highlighted, if any. The UI highlights only persisted entries.
fn entry_hidden_reason(index: Index, world: &World) -> Option<String> {
    let is_saved = |member: &Member| match member.server().map(Server::node) {
        Some(node) => node.entry(index).map(|_| index <= node.persisted_index()),
        None => member.persistent_state().entry(index).map(|_| true),
    };
    match world.members().filter_map(is_saved).max() {
        None => Some(format!("no member has entry {index} at this point")),
        Some(false) => Some(format!(
            "entry {index} is not persisted yet, so it cannot be highlighted; end the preceding \
             script with `wait until entry {index} is synced at any`"
        )),
        Some(true) => None,
    }
}

fn messages_hidden_reason(world: &World) -> Option<String> {
    let is_member = |address: Address| matches!(address, Address::Member(_));
    let between = { world.messages_in_flight() }
        .filter(|(_, flight)| is_member(flight.from) && is_member(flight.to));
    let covered = between.map(|(_, flight)| {
        let total = flight.arrives.since(flight.departs).max(1);
        100 * world.now().since(flight.departs) / total
    });
    match covered.max() {
        None => Some("no message is in flight at this point".to_owned()),
        Some(covered) if covered < MIN_MESSAGE_TRAVEL_PERCENT => {
            let message = "the messages have only just been sent, so they overlap; end the preceding \
                           script with `wait 8ms`";
            Some(message.to_owned())
        }
        Some(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use crate::{Lesson, check};

    /// Lints a lesson whose quiz feedback highlights `refers_to` after `script` has played, and returns the messages.
    fn lint_messages(refers_to: &str, script: &str) -> Vec<String> {
        let text = format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 2 members seed 7\n```\n## One\n```ask\nWhat?\n\
             - This. | See [it](#{refers_to}).\n+ That. | Yes.\n```\n```quorum\n{script}\n```\n"
        );
        let lints = check(&Lesson::parse(&text).unwrap());
        lints.into_iter().map(|lint| lint.message).collect()
    }

    #[test]
    fn invisible_highlight_is_reported() {
        // At this point, only the first entry is being replicated.
        let elected = "wait until any leads";
        assert!(lint_messages("entry-1", elected)[0].contains("is synced at any"));
        let saved = format!("{elected}\nwait until entry 1 is synced at any");
        assert_eq!(lint_messages("entry-1", &saved), [""; 0]);
        assert!(lint_messages("entry-9", elected)[0].contains("no member has entry 9"));
        assert!(lint_messages("messages", elected)[0].contains("wait 8ms"));
        let later = format!("{elected}\nwait 5ms");
        assert_eq!(lint_messages("messages", &later), [""; 0]);
        let crashed = "crash infra1 infra2\nwait 100ms";
        assert!(lint_messages("messages", crashed)[0].contains("no message"));
    }
}

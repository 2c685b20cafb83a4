//! Finds the changes that an FAQ animation shows between two frames.

use super::scene::{Change, ClientOutcome, ClusterState, FaqMember, FaqRole, NonCrashFault};
pub(crate) use quorum_view::wording::labels::client_letter;
use quorum_view::{BallotView, CellState, Frame, LogRow, MemberView, OutcomeView, RoleView};

const MAX_WRITES_SHOWN: usize = 2;
const MAX_VALUE_CHARS: usize = 9;

/// Makes `state` that of `frame`, and returns the changes: first those of members, then the sides, then clients.
pub(super) fn update_state(state: &mut ClusterState, frame: &Frame) -> Vec<Change> {
    let mut changes = member_changes(state, frame);
    let sides = frame
        .partition_groups
        .iter()
        .map(|side| side.iter().map(|id| id.0).collect());
    let sides: Vec<Vec<u64>> = sides.collect();
    if sides != state.partition_sides {
        changes.push(Change::PartitionSides(sides));
    }
    changes.extend(client_changes(state, frame));
    for change in &changes {
        state.apply(change);
    }
    changes
}

fn member_changes(state: &ClusterState, frame: &Frame) -> Vec<Change> {
    let started = frame.members.iter().zip(&frame.log.rows);
    let started = started.map(|(member, log)| (member.id.0, faq_member(member, log, frame)));
    let unstarted = frame
        .unstarted_members
        .iter()
        .map(|(id, _)| (id.0, FaqMember::new(FaqRole::Unstarted, 0)));
    let members: Vec<(u64, FaqMember)> = started.chain(unstarted).collect();
    let mut removed: Vec<u64> = state.members.keys().copied().collect();
    removed.retain(|id| members.iter().all(|(other, _)| other != id));
    // The format of `story.txt` orders them as text.
    removed.sort_by_key(u64::to_string);
    members
        .into_iter()
        .filter(|(id, member)| state.members.get(id) != Some(member))
        .map(|(id, member)| Change::Member(id, member))
        .chain(removed.into_iter().map(Change::MemberRemoved))
        .collect()
}

fn client_changes(state: &ClusterState, frame: &Frame) -> Vec<Change> {
    let mut changes = Vec::new();
    for client in &frame.clients {
        let Some(operation) = client.operation.as_ref().or(client.last_completed.as_ref()) else {
            continue;
        };
        let (letter, member) = (client_letter(client.id), client.member.0);
        let (command, outcome) = (
            truncate(&operation.command),
            client_outcome(&operation.outcome),
        );
        let before = state.clients.get(&letter);
        if before.is_none_or(|before| before.member != member || before.command != command) {
            changes.push(Change::Request {
                client: letter.clone(),
                member,
                command,
            });
        }
        if before.is_none_or(|before| before.outcome != outcome) {
            changes.push(Change::Outcome(letter, outcome));
        }
    }
    changes
}

fn client_outcome(outcome: &OutcomeView) -> ClientOutcome {
    let message = |error: &str| error.trim_start_matches("Error: ").to_owned();
    match outcome {
        OutcomeView::Pending => ClientOutcome::Pending,
        OutcomeView::Succeeded(lines) => {
            ClientOutcome::Ok(truncate(lines.last().map_or("", String::as_str)))
        }
        OutcomeView::Failed(error) => ClientOutcome::Failed(message(error)),
        OutcomeView::Indeterminate(error) => ClientOutcome::Indeterminate(message(error)),
    }
}

fn truncate(text: &str) -> String {
    const MAX_CHARS: usize = 60;
    text.chars().take(MAX_CHARS).collect()
}

fn faq_member(member: &MemberView, log: &LogRow, frame: &Frame) -> FaqMember {
    let machine = &member.machine;
    let role = match member.role {
        RoleView::Crashed if machine.startup_error.is_some() => FaqRole::RefusesToStart,
        RoleView::Crashed => FaqRole::Crashed,
        RoleView::Leader if frame.health.leader == Some(member.id) => FaqRole::Leader,
        RoleView::Leader => FaqRole::StaleLeader,
        RoleView::Candidate | RoleView::PreCandidate => FaqRole::Candidate,
        RoleView::Follower if member.learner => FaqRole::Learner,
        RoleView::Follower => FaqRole::Follower,
    };
    let ballots = member.ballots.iter().filter(|_| role == FaqRole::Candidate);
    FaqMember {
        role,
        term: member.term.0,
        granted_by_voter: ballots
            .map(|(_, ballot)| matches!(ballot, BallotView::Granted))
            .collect(),
        fault: match member.role {
            RoleView::Crashed => None,
            _ if machine.paused => Some(NonCrashFault::Paused),
            _ if machine.has_expired_certificates => Some(NonCrashFault::ExpiredCertificate),
            _ if machine.disk_stalled || machine.disk_slow => Some(NonCrashFault::SlowDisk),
            _ => None,
        },
        latest_writes: latest_writes(member, log),
    }
}

/// Returns the latest values written on a member, each with whether it is committed. Reads the Raft log, or the
/// key-value store if the log has no writes, as after a snapshot restore.
fn latest_writes(member: &MemberView, log: &LogRow) -> Vec<(String, bool)> {
    let mut written: Vec<(&str, &str, bool)> = Vec::new();
    for cell in &log.cells {
        let is_committed = match cell.state {
            CellState::Committed => true,
            CellState::Persisted => false,
            _ => continue,
        };
        if let Some((key, value)) = cell.label.split_once('=') {
            written.push((key, value, is_committed));
        } else if let Some(deleted) = cell.label.strip_prefix("del ") {
            written.retain(|(key, ..)| *key != deleted);
        }
    }
    if written.is_empty() {
        let keys = member.keys.iter();
        written.extend(keys.map(|pair| (&*pair.key, &*pair.value, true)));
    }
    let latest = &written[written.len().saturating_sub(MAX_WRITES_SHOWN)..];
    let clipped = latest.iter().map(|(_, value, is_committed)| {
        let word = value.split(' ').next().unwrap_or_default();
        (word.chars().take(MAX_VALUE_CHARS).collect(), *is_committed)
    });
    clipped.collect()
}

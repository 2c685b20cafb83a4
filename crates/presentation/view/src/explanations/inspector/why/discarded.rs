//! Explains why a log entry was discarded: too few members received it, usually because of a network partition.

use super::Explanation;
use super::context::{Context, raft_envelope};
use super::history::EntryHistory;
use crate::text::wording::spans::text_span;
use quorum_cluster::TraceEventKind;
use quorum_raft::quorum::majority;
use quorum_raft::{Message, NodeId};
use quorum_timeline::{EntryOutcome, Position};
use quorum_words::key;
use std::collections::BTreeSet;

impl Explanation {
    /// Explains that a discarded entry reached too few voters, and names the network partition responsible, if any.
    /// Does nothing if the entry may still commit, or if a majority had it.
    pub(super) fn explain_too_few_copies(&mut self, ctx: &Context, history: &EntryHistory) {
        let (Some((leader, proposed)), EntryOutcome::Gone(gone)) =
            (history.proposed, history.outcome(ctx.session))
        else {
            return;
        };
        // A stale leader can propose an entry whose index is already taken.
        let until = gone.max(proposed);
        let holders = members_that_had_entry(ctx, history, leader, proposed);
        let voters = super::entry::voters_at_step(ctx, leader, proposed.step);
        let (had, lacked): (Vec<NodeId>, Vec<NodeId>) =
            voters.iter().partition(|id| holders.contains(id));
        let needed = majority(voters.len());
        if had.len() >= needed {
            return;
        }
        if let Some((at, partitioned)) = ctx.find_partition(leader, &lacked, proposed..=until) {
            let args = [
                ("leader", ctx.name_span(leader)),
                (
                    "members",
                    text_span(ctx.names.comma_separated(&partitioned)),
                ),
            ];
            self.add_text(Some(at), key!("why.entry.partitioned"), &args);
        }
        let args = [
            ("copies", text_span(had.len())),
            ("voters", text_span(voters.len())),
            ("members", text_span(ctx.names.comma_separated(&had))),
            ("needed", text_span(needed)),
        ];
        self.add_text(None, key!("why.entry.had-too-few"), &args);
    }
}

/// Returns the members that ever had the entry in their log. Logs may have been truncated since, so this examines past
/// messages: a member had the entry if it sent it as leader, or acknowledged it to such a leader.
fn members_that_had_entry(
    ctx: &Context,
    history: &EntryHistory,
    leader: NodeId,
    proposed: Position,
) -> BTreeSet<NodeId> {
    let mut holders = BTreeSet::from([leader]);
    let mut terms = BTreeSet::from([Some(history.term)]);
    let end = ctx.session.now().after(1);
    for event in ctx.session.trace().between(proposed.time, end) {
        let TraceEventKind::Sent { packet, .. } = &event.fact else {
            continue;
        };
        let Some(sent) = raft_envelope(packet) else {
            continue;
        };
        let has_entry = match &sent.message {
            Message::AppendRequest { entries, .. } => entries
                .iter()
                .any(|entry| (entry.index, entry.term) == (history.index, history.term)),
            Message::AppendAccepted { match_index } => {
                *match_index >= history.index && terms.contains(&sent.term)
            }
            _ => false,
        };
        if has_entry {
            holders.insert(sent.from);
            terms.insert(sent.term);
        }
    }
    holders
}

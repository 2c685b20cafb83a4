//! The cause of a discarded entry: too few members got it, usually because of a network partition.

use super::Why;
use super::case::{Case, envelope};
use super::life::Life;
use crate::wording::phrase::word;
use quorum_cluster::TraceEventKind;
use quorum_raft::quorum::majority;
use quorum_raft::{Message, NodeId};
use quorum_timeline::{EntryOutcome, Position};
use quorum_words::key;
use std::collections::BTreeSet;

impl Why {
    /// Adds how many voters ever had a discarded entry, and the partition that kept it from the
    /// others. Adds nothing if the entry may still commit, or if a majority had it.
    pub(super) fn too_few_copies(&mut self, case: &Case, life: &Life) {
        let (Some((leader, proposed)), EntryOutcome::Gone(gone)) =
            (life.proposed, life.fate(case.session))
        else {
            return;
        };
        // A stale leader can propose an entry whose index is already taken.
        let until = gone.max(proposed);
        let holders = holders(case, life, leader, proposed);
        let voters = super::entry::voters_then(case, leader, proposed.step);
        let (had, lacked): (Vec<NodeId>, Vec<NodeId>) =
            voters.iter().partition(|id| holders.contains(id));
        let needed = majority(voters.len());
        if had.len() >= needed {
            return;
        }
        if let Some((at, apart)) = case.partition(leader, &lacked, proposed..=until) {
            let fills = [
                ("leader", case.member(leader)),
                ("members", word(case.names.members(&apart))),
            ];
            self.say(Some(at), key!("why.entry.partitioned"), &fills);
        }
        let fills = [
            ("copies", word(had.len())),
            ("voters", word(voters.len())),
            ("members", word(case.names.members(&had))),
            ("needed", word(needed)),
        ];
        self.say(None, key!("why.entry.had-too-few"), &fills);
    }
}

/// Returns the members that have ever had an entry. Their logs may have been truncated since, so this reads the messages: the
/// leaders that sent the entry, and the followers that acknowledged it to one of those.
fn holders(case: &Case, life: &Life, leader: NodeId, proposed: Position) -> BTreeSet<NodeId> {
    let (mut holders, mut terms) = (BTreeSet::from([leader]), BTreeSet::from([Some(life.term)]));
    for event in case
        .session
        .trace()
        .between(proposed.time, case.session.now().after(1))
    {
        let TraceEventKind::Sent { packet, .. } = &event.fact else {
            continue;
        };
        let Some(sent) = envelope(packet) else {
            continue;
        };
        let has_entry = match &sent.message {
            Message::AppendRequest { entries, .. } => entries
                .iter()
                .any(|it| (it.index, it.term) == (life.index, life.term)),
            Message::AppendAccepted { match_index } => {
                *match_index >= life.index && terms.contains(&sent.term)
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

//! Checks claims about acknowledgements and commits.

use super::*;
use crate::explanations::narrator::subjects::commits::CommitClaim;
use crate::facts::write_state::EntryId;
use quorum_cluster::{Outcome, Packet};
use quorum_raft::{Index, Message, Payload, Role};
use std::collections::BTreeSet;

impl Oracle<'_> {
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn check_commit_claim(&self, claim: &CommitClaim) {
        let world = self.world;
        let voters = &world.conf_state().voters;
        self.begin("", claim);
        match *claim {
            CommitClaim::Replicating {
                leader,
                entry,
                ref acks,
                is_sent,
            } => {
                let is_in_flight = world.messages_in_flight().any(|(_, it)| matches!(&*it.payload, Packet::Raft(sent)
                    if matches!(&sent.message, Message::AppendRequest { entries, .. } if entries.iter().any(|it| (it.index, it.term) == (entry.index, entry.term)))));
                assert_eq!(
                    is_sent,
                    is_in_flight || holders(world, entry.index, entry.term).len() > 1
                );
                self.assert_uncommitted_at(leader, entry);
                self.check_needs(leader, entry.index, entry.index, acks);
            }
            CommitClaim::CannotCommit {
                leader,
                entry,
                ref reachable,
                acks: ref tally,
                is_durable,
            } => {
                let counter = node(world, leader);
                assert_tally(tally, &counter.conf().voters, &acks(counter, entry.index));
                self.assert_uncommitted_at(leader, entry);
                self.check_cut_off(leader, reachable);
                self.check_durable(entry, is_durable);
                self.predict("no commit", claim, |fork| {
                    let term = node(world, leader).term();
                    let commits = |it: &Fork| {
                        is_leader_of(&it.world, leader, term)
                            && node(&it.world, leader).commit_index() >= entry.index
                    };
                    fork.assert_never(1, commits)
                });
            }
            CommitClaim::EarlierTerm {
                leader,
                term,
                entry,
                ref current_term_entry,
                has_majority,
            } => {
                let acked = acks(node(world, leader), entry.index);
                assert_eq!(
                    has_majority,
                    2 * voters.iter().filter(|it| acked.contains(it)).count() > voters.len()
                );
                self.assert_uncommitted_at(leader, entry);
                assert!(entry.term < term && is_leader_of(world, leader, term));
                if let Some((index, acks)) = current_term_entry {
                    self.check_needs(leader, entry.index, *index, acks);
                } else {
                    let node = node(world, leader);
                    let (next, quorum) =
                        (node.last_index().next(), node.conf().voters.len() / 2 + 1);
                    self.predict("commits with the next write", claim, |fork| {
                        let mut fork = fork.repaired();
                        fork.write(leader);
                        is_leader_of(&fork.world, leader, term)
                            && fork.commits_with_acks(leader, entry.index, next, quorum)
                    });
                }
            }
            CommitClaim::Uncommitted {
                entry,
                holders: ref tally,
                is_durable,
            } => {
                let holders = holders(world, entry.index, entry.term);
                let synced = members_where(world, |it| {
                    it.server()
                        .is_none_or(|it| it.node().persisted_index() >= entry.index)
                });
                assert_tally(tally, voters, &(&holders & &synced));
                assert!(!self.truth.committed.contains(&(entry.index, entry.term)));
                assert!(
                    nodes(world).all(|it| it.role() != Role::Leader || !holders.contains(&it.id()))
                );
                self.check_durable(entry, is_durable);
            }
            CommitClaim::Committed {
                leader,
                term,
                entry,
                acks: ref tally,
                is_late,
            } => {
                let node = self.assert_has_entry(leader, entry);
                assert!(node.term() == term && node.commit_index() >= entry.index);
                assert_tally(tally, &node.conf().voters, &acks(node, entry.index));
                assert!(tally.counted_voters.len() >= tally.quorum);
                assert!(
                    !is_late
                        || matches!(
                            self.operation_by_id(entry.write.unwrap()).returned,
                            Some((_, Outcome::Failed(_)))
                        )
                );
            }
            CommitClaim::Discarded(entry) => {
                self.check_discarded(entry.write.unwrap());
                let ends: BTreeSet<_> = nodes(world)
                    .map(|it| (it.last_index(), it.term_at(it.last_index())))
                    .collect();
                assert_eq!(ends.len(), 1);
            }
            CommitClaim::NoopCommitted {
                leader,
                entry,
                acks: ref tally,
            } => {
                let node = self.assert_has_entry(leader, entry);
                let first = node.entries(..).find(|it| it.term == node.term()).unwrap();
                assert_eq!((first.index, &first.payload), (entry.index, &Payload::Noop));
                assert!(self.truth.committed.contains(&(entry.index, entry.term)));
                assert_tally(tally, &node.conf().voters, &acks(node, entry.index));
                assert_eq!(self.votes_won(leader, false), tally.quorum);
            }
        }
    }

    pub(crate) fn check_discarded(&self, write: OperationId) {
        assert!(
            self.truth.appended.contains(&write) && !self.truth.committed_writes.contains(&write)
        );
        self.predict("never commits", write, |fork| {
            fork.assert_write_is_lost(write)
        });
    }

    fn check_durable(&self, entry: EntryId, is_durable: bool) {
        if is_durable {
            self.note("durable ", entry);
            self.predict("survives", entry, |fork| {
                fork.assert_entry_survives(entry.index, entry.term)
            });
        }
    }

    fn assert_has_entry(&self, leader: NodeId, entry: EntryId) -> &quorum_raft::Node {
        let node = leader_node(self.world, leader);
        let found = node.entry(entry.index).unwrap();
        assert_eq!(
            (found.term, OperationId::from_payload(&found.payload)),
            (entry.term, entry.write)
        );
        node
    }

    fn assert_uncommitted_at(&self, leader: NodeId, entry: EntryId) {
        assert!(self.assert_has_entry(leader, entry).commit_index() < entry.index);
    }

    /// Checks that entry `index` commits exactly when the count for entry `counted` is complete.
    pub(crate) fn check_needs(&self, leader: NodeId, index: Index, counted: Index, tally: &Tally) {
        let node = leader_node(self.world, leader);
        assert_tally(tally, &node.conf().voters, &acks(node, counted));
        self.predict(
            "commits at the quorum",
            (leader, node.term(), index, counted, tally),
            |fork| fork.commits_with_acks(leader, index, counted, tally.quorum),
        );
    }
}

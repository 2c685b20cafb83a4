//! Checks claims about the repair of a follower's log.

use super::*;
use crate::explanations::narrator::subjects::repair::RepairClaim;
use quorum_cluster::Packet;
use quorum_raft::{Message, Role};

impl Oracle<'_> {
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn check_repair_claim(&self, claim: &RepairClaim) {
        let world = self.world;
        self.begin("", claim);
        match *claim {
            RepairClaim::Restarted {
                member,
                term,
                last_index,
            } => {
                assert!(
                    self.recent()
                        .any(|it| it.fact == TraceEventKind::Started { member })
                );
                let node = node(world, member);
                assert_eq!(
                    (node.role(), node.term(), node.last_index()),
                    (Role::Follower, term, last_index)
                );
            }
            RepairClaim::Behind {
                leader,
                ref members,
            } => {
                self.assert_latest_leader(leader);
                let commit = node(world, leader).commit_index();
                assert!(
                    members
                        .iter()
                        .all(|id| node(world, *id).applied_index() < commit)
                );
            }
            RepairClaim::AppendRejected {
                member,
                leader,
                index,
                expected,
                found,
                is_empty,
            } => {
                assert!(self.recent().any(|it| matches!(&it.fact, TraceEventKind::Delivered { packet, .. }
                    if matches!(&**packet, Packet::Raft(sent) if sent.to == member
                        && matches!(&sent.message, Message::AppendRequest { prev_index, entries, .. } if (*prev_index, entries.is_empty()) == (index, is_empty))))));
                self.assert_decided(member, |it| {
                    *it == Event::AppendRefused {
                        leader,
                        prev_index: index,
                    }
                });
                assert_eq!(node(world, member).entry(index).map(|it| it.term), found);
                assert_ne!(found, Some(expected));
                if is_leader_of(world, leader, node(world, member).term()) {
                    assert!(
                        node(world, leader)
                            .term_at(index)
                            .is_none_or(|it| it == expected)
                    );
                }
            }
            RepairClaim::NextIndexLowered {
                leader,
                member,
                next_index: next,
            } => {
                self.assert_decided(leader, |it| matches!(*it, Event::Mismatched { node, next_index, prev_index } if (node, next_index) == (member, next) && next <= prev_index));
                leader_node(world, leader);
            }
            RepairClaim::Truncated {
                member,
                leader,
                from,
                to,
            } => {
                self.assert_decided(member, |it| *it == Event::Truncated { from, to });
                self.assert_decided(
                    member,
                    |it| matches!(*it, Event::Accepted { leader: id, .. } if id == leader),
                );
            }
        }
    }
}

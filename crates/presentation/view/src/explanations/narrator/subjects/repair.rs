//! The repair of a follower's log, after a restart or a change of leader.

use crate::explanations::narrator::context::{Facts, safety_properties_hold};
use crate::explanations::narrator::placeholders::Placeholders;
use crate::explanations::narrator::statement::Source::Raft;
use crate::explanations::narrator::statement::{Instance, Statement, new_statement, why};
use crate::facts::reachability::connected_nodes;
use crate::model::members::node_of;
use crate::text::wording::describe::entry_range_text;
use quorum_cluster::{Action, TraceEvent};
use quorum_raft::rules::Rule;
use quorum_raft::{Event, Index, Message, Node, NodeId, Role, Term};
use quorum_words::key;

#[derive(Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(strum::VariantNames))]
pub(in crate::explanations::narrator) enum RepairClaim {
    /// The member has just restarted as a follower, and is in `term` with a log that ends at `last`.
    Restarted {
        member: NodeId,
        term: Term,
        last_index: Index,
    },
    /// The members are connected to the leader, but haven't applied all that it has committed.
    Behind {
        leader: NodeId,
        members: Vec<NodeId>,
    },
    /// A follower has just rejected AppendEntries, because it has the term `found` at `index` instead of `expected`.
    AppendRejected {
        member: NodeId,
        leader: NodeId,
        index: Index,
        expected: Term,
        found: Option<Term>,
        /// Whether the request had no entries, like one that only announces a commit.
        is_empty: bool,
    },
    /// After a rejection, the leader has just set a follower's next index to `next`.
    NextIndexLowered {
        leader: NodeId,
        member: NodeId,
        next_index: Index,
    },
    /// A follower has just deleted the entries `from..=to`.
    Truncated {
        member: NodeId,
        leader: NodeId,
        from: Index,
        to: Index,
    },
}

impl RepairClaim {
    #[rustfmt::skip]
    pub(crate) fn describe(&self, args: &mut Placeholders) -> Statement {
        match *self {
            Self::Restarted { member, term, last_index } => {
                args.member("member", member).text("term", &term).text("index", &last_index);
                new_statement(key!("status.restarted"), why!("answer.restarted?", "answer.restarted", Raft(Rule::DurableVote), CATCHING_UP))
            }
            Self::Behind { leader, ref members } => {
                args.leader(leader).member("member", members[0]).text("n", &members.len()).list(members);
                let message = if members.len() == 1 { key!("status.one-behind") } else { key!("status.behind") };
                new_statement(message, why!("answer.behind?", "answer.behind", Raft(Rule::ConsistencyCheck), CATCHING_UP)).with_gist_message(key!("status.behind"))
            }
            Self::AppendRejected { member, leader, index, expected, found, is_empty } => {
                args.member("member", member).leader(leader).text("index", &index).text("term", &expected);
                let rule = Raft(Rule::ConsistencyCheck);
                let statement = if is_empty {
                    new_statement(key!("status.rejects-empty"), why!("answer.rejects-empty?", "answer.rejects-empty", rule, CATCHING_UP))
                } else if let Some(found) = found {
                    args.text("old", &found);
                    new_statement(key!("status.rejects-conflict"), why!("answer.rejects?", "answer.rejects-conflict", rule, DIFFERENT_LOGS))
                } else {
                    new_statement(key!("status.rejects-gap"), why!("answer.rejects?", "answer.rejects-gap", rule, CATCHING_UP))
                };
                statement.with_gist_message(key!("status.rejects-gap")).with_instance(Instance::Mismatch(index))
            }
            Self::NextIndexLowered { leader, member, next_index } => {
                args.leader(leader).member("member", member).text("index", &next_index);
                new_statement(key!("status.backs-up"), why!("answer.backs-up?", "answer.backs-up", Raft(Rule::ConsistencyCheck), DIFFERENT_LOGS))
                    .with_instance(Instance::Mismatch(next_index))
            }
            Self::Truncated { member, leader, from, to } => {
                args.member("member", member).leader(leader).text("index", &from).text("entries", &entry_range_text(Some((from, to))));
                let answer = if safety_properties_hold(args.session) {
                    why!("answer.truncates?", "answer.truncates", Raft(Rule::TruncateOnConflict), DIFFERENT_LOGS)
                } else {
                    why!("answer.truncates?", "answer.truncates-unsafe", Raft(Rule::TruncateOnConflict), DIFFERENT_LOGS)
                };
                new_statement(key!("status.truncates"), answer).with_instance(Instance::Mismatch(from))
            }
        }
    }
}

impl Facts<'_> {
    pub(crate) fn restart(&self, action: &Action) -> Option<RepairClaim> {
        let Action::Restart { member } = *action else {
            return None;
        };
        // Once the member has heard from a leader, its state is no longer the one from its disk.
        let node = node_of(self.world, member)
            .filter(|it| it.role() == Role::Follower && it.leader().is_none())?;
        Some(RepairClaim::Restarted {
            member,
            term: node.term(),
            last_index: node.last_index(),
        })
    }

    pub(crate) fn log_decision(
        &self,
        event: &TraceEvent,
        member: NodeId,
        decision: &Event,
    ) -> Option<RepairClaim> {
        let node = node_of(self.world, member).filter(|_| !self.has_load)?;
        match *decision {
            // A new member rejects index 0 to ask for a snapshot.
            Event::AppendRefused { leader, prev_index } if prev_index > node.snapshot_index() => {
                let ((index, expected), message) =
                    self.position_in_request(event, leader, member)?;
                let found = node.term_at(index);
                (index == prev_index && found != Some(expected)).then_some(RepairClaim::AppendRejected {
                    member,
                    leader,
                    index,
                    expected,
                    found,
                    is_empty: matches!(message, Message::AppendRequest { entries, .. } if entries.is_empty()),
                })
            }
            Event::Mismatched {
                node: follower,
                next_index,
                prev_index,
            } if node.role() == Role::Leader && next_index <= prev_index => {
                // A late rejection is no news if the follower has caught up meanwhile.
                let matches = |it: &Node| it.term_at(prev_index) == node.term_at(prev_index);
                (!node_of(self.world, follower).is_some_and(matches)).then_some(
                    RepairClaim::NextIndexLowered {
                        leader: member,
                        member: follower,
                        next_index,
                    },
                )
            }
            Event::Truncated { from, to } => Some(RepairClaim::Truncated {
                member,
                leader: node.leader()?,
                from,
                to,
            }),
            _ => None,
        }
    }

    pub(crate) fn members_behind(&self) -> Option<RepairClaim> {
        // With background traffic, the followers are always slightly behind.
        let leader = self.leader.filter(|_| !self.has_background_traffic())?;
        let is_behind = |node: &&Node| {
            node.id() != leader.id()
                && leader.progress(node.id()).is_some()
                && node.applied_index() < leader.commit_index()
        };
        let behind = connected_nodes(self.world, leader.id()).filter(is_behind);
        let members: Vec<NodeId> = behind.map(Node::id).collect();
        (!members.is_empty()).then(|| RepairClaim::Behind {
            leader: leader.id(),
            members,
        })
    }
}

//! Checks reads: their confirmations, their results and their staleness.

use super::*;
use crate::explanations::narrator::subjects::reads::ReadClaim;
use crate::guided::playground::ReadResult;
use crate::text::wording::labels::{lossy_text, response_lines};
use quorum_cluster::{Outcome, Packet};
use quorum_kv::Request;
use quorum_raft::{Message, Term};

impl Oracle<'_> {
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn check_read_claim(&self, claim: &ReadClaim) {
        self.begin("", claim);
        match *claim {
            ReadClaim::Read {
                read,
                is_serializable,
                ref response,
            } => {
                let read = self.operation(read);
                assert!(
                    matches!(read.request(), Some(Request::Range(it)) if it.serializable == is_serializable)
                );
                assert_eq!(
                    read.returned.as_ref().map(|it| it.0),
                    response.as_ref().map(|it| it.time)
                );
            }
            ReadClaim::ConfirmsRead {
                read,
                leader,
                ref acks,
            } => {
                assert!(self.operation(read).returned.is_none());
                self.check_confirmations(leader, read.id, acks);
            }
            ReadClaim::ReadAwaitsCommit {
                read,
                leader,
                term,
                has_timed_out,
            } => self.check_read_awaits_commit(self.operation(read), leader, term, has_timed_out),
            ReadClaim::ReadWithoutQuorum {
                read,
                has_timed_out,
            } => self.check_read_without_quorum(self.operation(read), has_timed_out),
            ReadClaim::ReadReturned {
                read, ref result, ..
            } => self.check_read_result(self.operation(read), result),
        }
    }

    /// Checks that the counted followers have answered one round of heartbeats, and that a quorum of them confirms a read.
    pub(crate) fn check_confirmations(&self, leader: NodeId, read: OperationId, tally: &Tally) {
        let (node, read) = (leader_node(self.world, leader), self.operation_by_id(read));
        assert!(matches!(read.request(), Some(Request::Range(it)) if !it.serializable));
        assert_eq!(tally.quorum, node.conf().voters.len() / 2 + 1);
        let counted: Ids = tally
            .counted_voters
            .iter()
            .copied()
            .filter(|id| *id != leader)
            .collect();
        self.check_once((leader, read.id, tally), || {
            let (mut rounds, mut is_confirmed) = (BTreeMap::<u64, Ids>::new(), false);
            for event in self.session.trace().iter() {
                if let TraceEventKind::Delivered { packet, .. } = &event.fact
                    && let Packet::Raft(sent) = &**packet
                    && let Message::HeartbeatResponse {
                        round: Some(round), ..
                    } = sent.message
                    && (sent.to, sent.term) == (leader, Some(node.term()))
                {
                    rounds.entry(round.0).or_default().insert(sent.from);
                }
                if let TraceEventKind::Learned {
                    member,
                    event: Event::ReadConfirmed { read: context, .. },
                } = event.fact
                {
                    is_confirmed |= event.time >= read.called
                        && (member, context.node) == (leader, read.member);
                }
            }
            assert!(counted.is_empty() || rounds.values().any(|it| it.is_superset(&counted)));
            if tally.counted_voters.len() >= tally.quorum {
                assert!(is_confirmed);
            } else {
                assert!(node.unconfirmed_reads().any(|it| it.0.node == read.member));
            }
        });
    }

    pub(crate) fn check_read_without_quorum(&self, read: &Operation, has_timed_out: bool) {
        assert!(matches!(read.request(), Some(Request::Range(it)) if !it.serializable));
        assert!(matches!(
            (&read.returned, has_timed_out),
            (None, false) | (Some((_, Outcome::Failed(_))), true)
        ));
        self.predict("no read succeeds", read.member, |fork| {
            fork.assert_read_is_not_confirmed(read.member)
        });
    }

    /// Checks that the read gets no result for as long as `leader` leads `term` without committing in it.
    pub(crate) fn check_read_awaits_commit(
        &self,
        read: &Operation,
        leader: NodeId,
        term: Term,
        has_timed_out: bool,
    ) {
        let is_waiting = |world: &World| {
            is_leader_of(world, leader, term)
                && nodes(world).all(|it| it.term_at(it.commit_index()) < Some(term))
        };
        assert!(is_waiting(self.world));
        assert!(matches!(read.request(), Some(Request::Range(it)) if !it.serializable));
        assert_eq!(read.returned.is_some(), has_timed_out);
        self.predict("no result", read.id, |_| {
            let mut future = self.session.clone();
            for _ in 0..200 {
                if !future.step() || !is_waiting(future.world()) {
                    return false;
                }
                let later = future.operations().iter().find(|it| it.id == read.id);
                assert!(!matches!(
                    later.unwrap().returned,
                    Some((_, Outcome::Answered(_)))
                ));
            }
            true
        });
    }

    /// Checks that a result is marked as stale exactly if the key didn't have that value at any time during the read.
    pub(crate) fn check_read_result(&self, read: &Operation, result: &ReadResult) {
        let Some((returned, Outcome::Answered(answer))) = &read.returned else {
            panic!("the read has no result");
        };
        assert_eq!(response_lines(answer).get(1), result.value.as_ref());
        let mut values = vec![None];
        for (write, at) in self.truth.commits.values().filter(|it| it.1 < *returned) {
            let write = self.session.operations().iter().find(|it| it.id == *write);
            let Some(request) = write
                .and_then(|it| it.request())
                .filter(|it| it.key() == read.request().unwrap().key())
            else {
                continue;
            };
            if *at < read.called {
                values.clear();
            }
            values.push(match request {
                Request::Put(put) => Some(lossy_text(&put.value)),
                _ => None,
            });
        }
        let is_stale = !values.contains(&result.value);
        // Without the write's entry, or among transactions, the narrator claims less.
        let may_not_know = self.world.has_kubernetes()
            || self.session.operations().iter().any(|it| it.client.0 > 1)
            || self.world.options().raft.compaction_distance < 100;
        assert!(
            result.is_stale == is_stale || is_stale && may_not_know,
            "{result:?} among {values:?}"
        );
        self.note("stale ", result.is_stale);
    }
}

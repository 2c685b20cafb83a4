//! Checks claims about a write's way to the leader, and about its response.

use super::*;
use crate::explanations::narrator::subjects::writes::WriteClaim;
use crate::guided::playground::DropCause;
use crate::text::wording::labels::response_lines;
use quorum_cluster::{Address, LossReason, Outcome};
use quorum_kv::Request;

/// The age up to which an idle cluster may report a response.
const LINGERING_US: u64 = 600_000;

impl Oracle<'_> {
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn check_write_claim(&self, claim: &WriteClaim) {
        let world = self.world;

        self.begin("", claim);
        match *claim {
            WriteClaim::SentToDownMember(write) | WriteClaim::Reconnecting(write) => {
                self.assert_waits_outside_logs(write);
                assert!(nodes(world).all(|it| it.id() != write.via));
            }
            WriteClaim::AwaitsLeader(write) => {
                self.assert_waits_outside_logs(write);
                assert_eq!(node(world, write.via).leader(), None);
            }
            WriteClaim::Lost { write, cause } => {
                self.check_lost(self.operation(write), cause);
                self.note("lost ", cause);
            }
            WriteClaim::CanRetry {
                write,
                cause,
                leader,
            } => {
                self.check_lost(self.operation(write), cause);
                assert_eq!(node(world, write.via).leader(), Some(leader));
                self.record("commits", self.fork().assert_write_commits(write.via));
            }
            WriteClaim::Sending(write) => self.assert_waits_outside_logs(write),
            WriteClaim::Forwarded { write, leader } => {
                self.assert_waits_outside_logs(write);
                let ends = (Address::Member(write.via), Address::Member(leader));
                assert!(self.session.trace().iter().rev().any(
                    |it| matches!(&it.fact, TraceEventKind::Sent { from, to, packet, .. }
                    if (*from, *to) == ends && packet.carries_request(write.id))
                ));
            }
            WriteClaim::GaveUp(write) => {
                let Some((at, Outcome::Failed(error))) = self.operation(write).returned else {
                    panic!("the write has not failed")
                };
                assert!(!error.is_definite_failure() && world.now().since(at) <= LINGERING_US);
            }
            WriteClaim::Succeeded {
                write,
                entry,
                voters,
                has_deleted,
            } => {
                let operation = self.operation(write);
                let Some((at, Outcome::Answered(answer))) = &operation.returned else {
                    panic!("the client has no OK")
                };
                let (committed, time) = self.truth.commits[&entry.index];
                assert!(
                    committed == write.id && time <= *at && world.now().since(*at) <= LINGERING_US
                );
                let is_delete = matches!(operation.request(), Some(Request::DeleteRange(_)));
                assert_eq!(
                    has_deleted,
                    is_delete.then(|| response_lines(answer) == ["1"])
                );
                self.check_once(claim, || {
                    let mut past = self.session.clone();
                    past.seek(quorum_sim::SimTime(time.0 - 1));
                    assert_eq!(past.world().conf_state().voters.len(), voters);
                });
            }
        }
    }

    #[track_caller]
    fn assert_waits_outside_logs(&self, write: ClientRequest) {
        assert!(self.operation(write).returned.is_none());
        assert!(
            !self.truth.appended.contains(&write.id),
            "the write is in a log"
        );
    }

    pub(crate) fn check_lost(&self, write: &Operation, cause: DropCause) {
        assert!(
            !self.truth.appended.contains(&write.id),
            "the write has been in a log"
        );
        self.predict("never commits", (write.id, cause), |fork| {
            let has_event = |test: &dyn Fn(&TraceEventKind) -> bool| self.session.trace().between(write.called, self.world.now().after(1)).any(|it| test(&it.fact));
            let was_lost = |id, why| has_event(&|it| matches!(it, TraceEventKind::Lost { to, packet, reason, .. }
                if (*to, *reason) == (Address::Member(id), why) && packet.carries_request(write.id)));
            assert!(match cause {
                DropCause::CutLinkToLeader(id) => was_lost(id, LossReason::Cut),
                DropCause::SentToDeadLeader(id) => was_lost(id, LossReason::ReceiverCrashed),
                DropCause::NoLeader => has_event(&|it| matches!(it, TraceEventKind::Held { operation, .. } if *operation == write.id)),
                DropCause::SentToFormerLeader(id) => {
                    let mut events = self.session.trace().iter().rev();
                    let delivery = events.find(|it| matches!(&it.fact, TraceEventKind::Delivered { packet, .. } if packet.carries_request(write.id)));
                    let mut past = self.session.clone();
                    past.seek_step(delivery.unwrap().step);
                    node(past.world(), id).leader().is_none()
                }
                DropCause::Other => true,
            });
            fork.assert_write_is_lost(write.id)
        });
    }
}

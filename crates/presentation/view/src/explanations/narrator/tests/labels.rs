//! The oracle's checks of the labels beside the sentence: partition sides, meters and write states.

use super::oracle::{Oracle, assert_tally};
use super::truth::*;
use crate::guided::playground::{WriteState, WriteView};
use crate::model::replication::{MeterState, MeterSubject, PartitionSide, QuorumMeter, SideState};
use quorum_cluster::OperationId;
use quorum_raft::{Node, Role};

impl Oracle<'_> {
    pub(crate) fn check_side(&self, side: &PartitionSide) {
        self.begin("side ", side.state);
        let world = self.world;
        let members = &running(world) & &side.members.iter().copied().collect();
        let has_leader = members
            .iter()
            .any(|id| node(world, *id).role() == Role::Leader);
        match side.state {
            SideState::CanCommit => {
                // The result depends on the timers, so try it at every step, each time through another voter.
                let voters: Vec<_> = members
                    .iter()
                    .filter(|id| node(world, **id).conf().is_voter(**id))
                    .collect();
                let via = *voters[world.steps() as usize % voters.len()];
                self.record("commits", self.fork().assert_write_commits(via));
            }
            SideState::HasLeader => assert!(has_leader),
            SideState::NoLeader => assert!(!has_leader),
            SideState::CannotCommit => self.predict("no write commits", side, |fork| {
                fork.assert_no_write_commits(&members, |_| true)
            }),
        }
    }

    pub(crate) fn check_meter(&self, meter: &QuorumMeter) {
        self.begin("meter ", meter.state);
        let (node, tally) = (
            node(self.world, meter.leader_or_candidate),
            &meter.tallies[0],
        );
        if let MeterSubject::Read(read) = meter.subject {
            assert_eq!(
                meter.state == MeterState::Confirmed,
                tally.counted_voters.len() >= tally.quorum
            );
            return self.check_confirmations(node.id(), read, tally);
        }
        let (MeterSubject::Write { index, .. } | MeterSubject::OtherEntry(index)) = meter.subject
        else {
            assert_eq!(
                meter.state == MeterState::Elected,
                node.role() == Role::Leader
            );
            meter
                .candidates
                .iter()
                .for_each(|(id, votes)| self.check_votes(*id, meter.term, votes));
            return self.check_votes(node.id(), meter.term, tally);
        };
        assert_tally(tally, &node.conf().voters, &acks(node, index));
        match meter.state {
            MeterState::Counting | MeterState::NoQuorum => {
                self.check_needs(node.id(), index, index, tally)
            }
            MeterState::EarlierTerm => {
                assert!(node.commit_index() < index && node.term_at(index) < Some(node.term()))
            }
            MeterState::Committed => {
                assert!(node.commit_index() >= index && tally.counted_voters.len() >= tally.quorum)
            }
            MeterState::Elected | MeterState::Confirmed => panic!("not a state of an entry"),
        }
    }

    fn check_dots(&self, write: &WriteView) {
        let Some((index, term)) = self
            .session
            .summary()
            .entry_for_write(write.operation)
            .filter(|_| write.term.is_some())
        else {
            return assert_eq!(write.persisted_count, 0);
        };
        let counted = if write.is_counted_from_disks {
            let on_disk = members_where(self.world, |it| {
                it.persistent_state()
                    .entry(index)
                    .is_some_and(|it| it.term == term)
            });
            // As in the log, a copy counts once its sync has returned. That takes longer in a paused or slow member.
            let has_returned = members_where(self.world, |it| {
                it.server()
                    .is_none_or(|it| it.node().persisted_index() >= index)
            });
            &(&on_disk & &has_returned) & &holders(self.world, index, term)
        } else {
            let leader = nodes(self.world).find(|it| is_leader_of(self.world, it.id(), term));
            acks(leader.unwrap(), index)
        };
        let voters: Ids = self.world.conf_state().voters.into_iter().collect();
        assert_eq!(
            write.persisted_count,
            (&counted & &voters).len(),
            "{write:?}"
        );
    }

    pub(crate) fn check_write(&self, write: &WriteView) {
        self.begin("write ", write.state);
        let (world, id) = (self.world, write.operation);
        let (operation, is_appended) =
            (self.operation_by_id(id), self.truth.appended.contains(&id));
        let has_it = |node: &&Node| {
            node.entries(..)
                .any(|it| OperationId::from_payload(&it.payload) == Some(id))
        };
        assert_eq!(
            write.state.is_committed(),
            self.truth.committed_writes.contains(&id),
            "{write:?}"
        );
        self.check_dots(write);
        let holds = match write.state {
            WriteState::Sending => !is_appended,
            WriteState::Reconnecting => !is_appended && nodes(world).all(|it| it.id() != write.via),
            WriteState::NoLeader => !is_appended && node(world, write.via).leader().is_none(),
            WriteState::Replicating => nodes(world)
                .filter(has_it)
                .any(|it| it.role() == Role::Leader),
            WriteState::NoQuorum => {
                self.predict("no commit", id, |fork| {
                    fork.assert_never(3, |it| it.truth.committed_writes.contains(&id))
                });
                let conf = world.conf_state();
                is_appended
                    && 2 * nodes(world)
                        .filter(has_it)
                        .filter(|it| conf.is_voter(it.id()))
                        .count()
                        <= conf.voters.len()
            }
            WriteState::Uncommitted | WriteState::Committed => is_appended,
            WriteState::Indeterminate | WriteState::CommittedLate => operation.returned.is_some(),
            WriteState::Discarded => return self.check_discarded(id),
            WriteState::RequestLost(cause) => return self.check_lost(operation, cause),
        };
        assert!(holds, "{write:?}");
    }
}

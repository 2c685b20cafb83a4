//! Checks claims about the cluster's leader and quorum.

use super::*;
use crate::explanations::narrator::subjects::health::HealthClaim;
use crate::explanations::narrator::subjects::health::{Blocker, Health, QuorumLoss};
use quorum_raft::Role;

impl Oracle<'_> {
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn check_health_claim(&self, claim: &HealthClaim) {
        let world = self.world;
        let voters = &world.conf_state().voters;
        self.begin("", claim);
        match *claim {
            HealthClaim::NoQuorum {
                running: ref tally,
                ref cause,
            } => {
                assert_tally(tally, voters, &running(world));
                self.check_quorum_loss(tally, cause);
                self.predict("no write commits", claim, |fork| {
                    fork.assert_no_write_commits(&running(world), |_| true)
                });
            }
            HealthClaim::LeaderDown(id) => {
                assert!(nodes(world).all(|it| it.role() != Role::Leader && it.id() != id));
                assert_eq!(self.truth.leaders.last().unwrap().1, id);
                self.predict("timeout", claim, Fork::assert_member_times_out);
            }
            HealthClaim::NoLeader { next_to_time_out } => {
                assert!(nodes(world).all(|it| it.role() != Role::Leader));
                let deadline = |id| {
                    let member = world.member(id)?;
                    let timer = node(world, id)
                        .election_timer()
                        .filter(|_| !node(world, id).awaits_disk())?;
                    member.time_of_tick(
                        member.server()?.tick_count()
                            + timer.timeout.saturating_sub(timer.elapsed).max(1),
                    )
                };
                assert_eq!(
                    next_to_time_out.and_then(deadline),
                    running(world).into_iter().filter_map(deadline).min()
                );
            }
            HealthClaim::TwoLeaders {
                leader,
                other,
                term,
            } => {
                assert!(
                    leader != other
                        && is_leader_of(world, leader, term)
                        && is_leader_of(world, other, term)
                );
            }
            HealthClaim::LeaderWithoutQuorum {
                leader,
                ref reachable,
            } => {
                self.assert_latest_leader(leader);
                self.check_cut_off(leader, reachable);
            }
            HealthClaim::StaleLeader {
                member,
                term,
                higher_term: (other, later),
            } => {
                assert!(is_leader_of(world, member, term) && term < later);
                let other = world.member(other).unwrap();
                assert_eq!(
                    other
                        .server()
                        .map_or(other.persistent_state().hard_state.term, |it| it
                            .node()
                            .term()),
                    later
                );
            }
            HealthClaim::Blocked { leader, cause } => self.check_blocked(leader, cause),
            HealthClaim::LeadsMajority { leader, ref side } => {
                self.assert_latest_leader(leader);
                let (inside, outside): (Ids, Ids) = running(world)
                    .into_iter()
                    .partition(|id| world.connected(leader, *id));
                assert_tally(side, voters, &inside);
                assert!(side.counted_voters.len() >= side.quorum);
                self.predict("no write commits", claim, |fork| {
                    fork.assert_no_write_commits(&outside, |_| true)
                });
            }
            HealthClaim::Leads {
                leader,
                term,
                ref health,
            } => {
                assert!(is_leader_of(world, leader, term));
                self.assert_latest_leader(leader);
                self.check_health(leader, health);
            }
        }
    }

    fn check_quorum_loss(&self, running: &Tally, cause: &QuorumLoss) {
        self.begin("", cause);
        let count = running.counted_voters.len();
        match cause {
            QuorumLoss::AllDown => assert_eq!(nodes(self.world).count(), 0),
            QuorumLoss::TooFewRunning => assert!(count < running.quorum),
            QuorumLoss::Disconnected => assert!(count >= running.quorum),
            QuorumLoss::Partition(sides) => {
                for side in sides {
                    assert!(
                        side.iter()
                            .filter(|id| running.counted_voters.contains(id))
                            .count()
                            < running.quorum
                    );
                    assert!(
                        sides
                            .concat()
                            .iter()
                            .all(|id| self.world.connected(side[0], *id) == side.contains(id))
                    );
                }
            }
        }
    }

    fn check_blocked(&self, leader: NodeId, cause: Blocker) {
        self.begin("", cause);
        self.assert_latest_leader(leader);
        let term = node(self.world, leader).term();
        let sync = self.world.member(leader).unwrap().disk().next_sync();
        let lasts = |world: &World| {
            let member = world.member(leader).unwrap();
            is_leader_of(world, leader, term)
                && nodes(world).all(|it| it.role() != Role::Leader || it.term() <= term)
                && match cause {
                    Blocker::Paused => member.settings().paused,
                    Blocker::Alarm => !member.server().unwrap().store().alarms().is_empty(),
                    Blocker::Transfer => node(world, leader).transfer_target().is_some(),
                    Blocker::SlowDisk => {
                        node(world, leader).awaits_disk() && member.disk().next_sync() == sync
                    }
                    Blocker::OwnDisk => member.settings().stalled,
                    Blocker::StalledDisks => world.members().any(|it| it.settings().stalled),
                }
        };
        assert!(lasts(self.world));
        self.predict(
            "no write succeeds",
            (leader, term, cause),
            |fork| match cause {
                // A put commits during an alarm, and is rejected when it is applied.
                Blocker::Alarm => fork.assert_put_has_no_effect(leader),
                _ => fork.assert_no_write_commits(&Ids::from([leader]), lasts),
            },
        );
    }

    fn check_health(&self, leader: NodeId, health: &Health) {
        self.begin("", health);
        let (world, node) = (self.world, node(self.world, leader));
        match health {
            Health::Degraded(tally) => {
                assert_tally(tally, &node.conf().voters, &running(world));
                assert!((tally.quorum..tally.voter_count).contains(&tally.counted_voters.len()));
            }
            Health::Value { key, value, copies } => {
                let have = members_where(world, |member| {
                    member
                        .server()
                        .and_then(|it| it.store().get(key.as_bytes()))
                        .is_some_and(|it| it.value == value.as_bytes())
                });
                assert_tally(copies, &node.conf().voters, &have);
            }
            Health::LogsMatch(last) => {
                for member in node
                    .conf()
                    .members()
                    .into_iter()
                    .map(|id| world.member(id).unwrap())
                {
                    let compacted = member
                        .server()
                        .map_or(member.persistent_state().snapshot.index, |it| {
                            it.node().snapshot_index()
                        });
                    assert!(
                        node.entries(..=*last)
                            .all(|it| it.index <= compacted
                                || entry_at(member, it.index) == Some(it))
                    );
                }
            }
            Health::CommitIndex(index) => assert_eq!(node.commit_index(), *index),
        }
    }
}

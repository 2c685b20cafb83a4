//! Claims about elections, the leader and the quorum.

use super::choose::{Facts, is_safe};
use super::claim::{Blocker, Claim, Health, QuorumLoss};
use crate::facts::entries::{latest_election, was_leader_at_crash};
use crate::facts::quorum_meter::{
    MeterState, MeterSubject, QuorumMeter, Tally, has_pre_vote_in_flight,
};
use crate::facts::reachability::{
    active_nodes, connected_nodes, could_lead, has_standard_quorums, is_quorum, reachable_members,
    reaches_quorum,
};
use crate::facts::shown_key::ShownKey;
use crate::facts::sides::{SideState, partition_sides};
use crate::members::{
    is_running_unpaused, leader_node, log_entry, main_cluster_leader, next_to_time_out, node_of,
    running_nodes, term_of,
};
use crate::operation_lookup::single_key_read;
use crate::wording::labels::lossy_text;
use quorum_cluster::Member;
use quorum_raft::{Node, NodeId, Role};

/// The duration of a disk write from which waiting for it is worth a sentence.
const SLOW_DISK_US: u64 = 50_000;

impl Facts<'_> {
    /// Reports an election that can reach a quorum, or its result until the user acts.
    pub fn election(&self) -> Option<Claim> {
        self.meters
            .iter()
            .find_map(|meter| self.metered_election(meter))
    }

    fn metered_election(&self, meter: &QuorumMeter) -> Option<Claim> {
        let pre = match meter.subject {
            MeterSubject::Votes => false,
            MeterSubject::PreVotes
                if has_pre_vote_in_flight(self.world, meter.leader_or_candidate) =>
            {
                true
            }
            _ => return None,
        };
        let (member, term, votes) = (
            meter.leader_or_candidate,
            meter.term,
            meter.tallies[0].clone(),
        );
        node_of(self.world, member).filter(|node| reaches_quorum(self.world, node))?;
        if !meter.candidates.is_empty() {
            let is_split = meter.is_split_vote();
            return Some(Claim::Rivals {
                term,
                candidates: meter.candidates.clone(),
                is_split,
            });
        }
        if meter.state == MeterState::Elected {
            let acted = self.session.last_action().map_or(0, |action| action.step);
            let is_news = acted <= latest_election(self.session)?.2.step && votes.missing() == 0;
            return is_news.then_some(Claim::Elected {
                leader: member,
                term,
                votes,
            });
        }
        let term = if pre { term.next() } else { term };
        Some(Claim::Campaign {
            candidate: member,
            term,
            pre,
            votes,
        })
    }

    pub fn blocked_leader(&self) -> Option<Claim> {
        let member = main_cluster_leader(self.world)?;
        if latest_election(self.session).is_some_and(|(id, ..)| id != member.id()) {
            return None;
        }
        let server = member.server()?;
        let (node, disk) = (server.node(), member.settings().disk);
        let mut working = reachable_members(self.world, node);
        working.retain(|id| {
            self.world
                .member(*id)
                .is_some_and(|it| !it.settings().stalled)
        });
        let cause = if member.settings().paused {
            Blocker::Paused
        } else if self.leader.is_none() {
            return None;
        } else if node.transfer_target().is_some() {
            Blocker::Transfer
        } else if member.settings().stalled && node.awaits_disk() {
            Blocker::OwnDisk
        } else if node.awaits_disk() && disk.write_us + disk.sync_us >= SLOW_DISK_US {
            Blocker::SlowDisk
        } else if !is_quorum(node.conf(), &working) {
            Blocker::StalledDisks
        } else if !server.store().alarms().is_empty() {
            Blocker::Alarm
        } else {
            return None;
        };
        Some(Claim::Blocked {
            leader: member.id(),
            cause,
        })
    }

    pub fn quorum_loss(&self) -> Option<Claim> {
        if self.leader.is_some()
            || active_nodes(self.world).any(|node| could_lead(self.world, node))
        {
            return None;
        }
        let running = self.running_voters();
        let sides = partition_sides(self.world, &self.groups);
        let cause = if running_nodes(self.world).next().is_none() {
            QuorumLoss::AllDown
        } else if running.missing() > 0 {
            QuorumLoss::TooFewRunning
        } else if !sides.is_empty() && sides.iter().all(|it| it.running_voters < running.quorum) {
            let sides = self
                .groups
                .iter()
                .map(|side| Tally::new(&running.counted_voters, side).counted_voters);
            QuorumLoss::Partition(sides.filter(|side| !side.is_empty()).collect())
        } else {
            QuorumLoss::Disconnected
        };
        Some(Claim::NoQuorum { running, cause })
    }

    fn running_voters(&self) -> Tally {
        self.tally(&mut active_nodes(self.world).map(Node::id))
    }

    /// Reports a leader that has been replaced, or that is about to hear of a higher term.
    pub fn stale_leader(&self) -> Option<Claim> {
        let cluster_of = |id| Some(self.world.member(id)?.data_dir_owner().cluster);
        let winner = latest_election(self.session).map(|(id, ..)| id);
        let mut leaders = running_nodes(self.world).filter(|node| node.role() == Role::Leader);
        leaders.find_map(|leader| {
            let (member, term) = (leader.id(), leader.term());
            let winner = winner.filter(|id| cluster_of(*id) == cluster_of(member));
            let others = winner
                .into_iter()
                .chain(connected_nodes(self.world, member).map(Node::id));
            let ahead = others
                .map(|id| (id, term_of(self.world, id)))
                .find(|it| it.1 > term)?;
            Some(Claim::StaleLeader {
                member,
                term,
                ahead,
            })
        })
    }

    pub fn leader_cut_off(&self) -> Option<Claim> {
        let leader = leader_node(self.world)?;
        let reachable = self.reach_if_cut_off(leader)?;
        Some(Claim::LeaderCutOff {
            leader: leader.id(),
            reachable,
        })
    }

    /// Returns the voters that an active leader is connected to, if they are less than a quorum.
    pub fn reach_if_cut_off(&self, leader: &Node) -> Option<Tally> {
        self.world
            .member(leader.id())
            .filter(|it| is_running_unpaused(it))?;
        let connected: Vec<NodeId> = connected_nodes(self.world, leader.id())
            .map(Node::id)
            .collect();
        Some(Tally::new(&leader.conf().voters, &connected)).filter(|it| it.missing() > 0)
    }

    pub fn members_behind(&self) -> Option<Claim> {
        // With background traffic, the followers are always slightly behind.
        let leader = self
            .leader
            .filter(|_| !self.has_load && !self.world.has_kubernetes())?;
        let is_behind = |node: &&Node| {
            node.id() != leader.id()
                && leader.progress(node.id()).is_some()
                && node.applied_index() < leader.commit_index()
        };
        let behind = connected_nodes(self.world, leader.id()).filter(is_behind);
        let members: Vec<NodeId> = behind.map(Node::id).collect();
        (!members.is_empty()).then(|| Claim::Behind {
            leader: leader.id(),
            members,
        })
    }

    pub fn majority_side(&self) -> Option<Claim> {
        let leader = self.leader?.id();
        let mut sides = partition_sides(self.world, &self.groups);
        sides.retain(|side| side.state != SideState::CannotCommit);
        let [side] = &sides[..] else {
            return None;
        };
        let running = active_nodes(self.world).map(Node::id);
        let side = self.tally(&mut running.filter(|id| side.members.contains(id)));
        Some(Claim::LeadsMajority { leader, side })
    }

    pub fn leader_or_none(&self) -> Claim {
        if let Some(node) = leader_node(self.world) {
            return Claim::Leads {
                leader: node.id(),
                term: node.term(),
                health: self.health(node),
            };
        }
        let is_awaited = |id: NodeId| {
            let mut followers = active_nodes(self.world).filter(|node| node.leader() == Some(id));
            followers.any(|node| node.election_timer().is_some())
        };
        let previous = latest_election(self.session).map(|(id, ..)| id);
        let crashed =
            previous.filter(|id| was_leader_at_crash(self.session, *id) && is_awaited(*id));
        crashed.map_or_else(
            || Claim::NoLeader {
                next: next_to_time_out(self.world).map(|(id, _)| id),
            },
            Claim::LeaderDown,
        )
    }

    pub fn two_leaders(&self) -> Option<Claim> {
        let node = self
            .session
            .checker()
            .is_violated()
            .then(|| leader_node(self.world))??;
        let (leader, term) = (node.id(), node.term());
        let members = self.world.members_of(self.world.main_cluster()?);
        let mut nodes = members.filter_map(|it| Some(it.server()?.node()));
        let other =
            nodes.find(|it| it.id() != leader && (it.role(), it.term()) == (Role::Leader, term))?;
        Some(Claim::TwoLeaders {
            leader,
            other: other.id(),
            term,
        })
    }

    fn health(&self, leader: &Node) -> Health {
        let running = self.running_voters();
        if running.counted_voters.len() < running.voter_count && has_standard_quorums(self.world) {
            return Health::Degraded(running);
        }
        let quiet = || {
            self.latest_value(leader)
                .or_else(|| self.matching_logs(leader))
        };
        let quiet = (!self.has_load).then(quiet).flatten();
        quiet.unwrap_or(Health::CommitIndex(leader.commit_index()))
    }

    /// Counts the voters that agree with the leader on the key that the user wrote last.
    fn latest_value(&self, leader: &Node) -> Option<Health> {
        let mut shown = ShownKey::default();
        shown.update(self.session);
        let key = shown.get();
        // The playground's members now show the key that was read.
        let read = self.recent_requests().next().and_then(single_key_read);
        if read.is_some_and(|it| it.key != key.as_bytes()) {
            return None;
        }
        let value_at = |id| {
            Some(
                self.world
                    .member(id)?
                    .server()?
                    .store()
                    .get(key.as_bytes())?
                    .value
                    .clone(),
            )
        };
        let value = value_at(leader.id())?;
        let voters = self.voters.iter().copied();
        let copies = self.tally(&mut voters.filter(|id| value_at(*id).as_ref() == Some(&value)));
        Some(Health::Value {
            key: key.to_owned(),
            value: lossy_text(&value),
            copies,
        })
    }

    /// Checks whether all members have the leader's last entry, which by Log Matching implies the earlier ones.
    fn matching_logs(&self, leader: &Node) -> Option<Health> {
        let last = leader.last_index();
        let has_last = |member: &Member| {
            let compacted = || member.server()?.node().term_at(last);
            log_entry(member, last).map(|it| it.term).or_else(compacted) == leader.term_at(last)
        };
        let members = leader.conf().members();
        let all_match = members
            .iter()
            .all(|id| self.world.member(*id).is_some_and(has_last));
        (all_match && last.0 > 0 && is_safe(self.session)).then_some(Health::LogsMatch(last))
    }
}

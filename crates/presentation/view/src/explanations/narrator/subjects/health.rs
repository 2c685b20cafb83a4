//! The state of the cluster: its leader, its quorum, and anything that blocks writes.

use super::elections::leader_topic;
use crate::explanations::narrator::context::{Facts, safety_properties_hold};
use crate::explanations::narrator::placeholders::{Placeholders, key_and_value};
use crate::explanations::narrator::statement::Source::Raft;
use crate::explanations::narrator::statement::{
    ALARM, LEADER, Statement, TRANSFER, new_statement, why,
};
use crate::facts::entries::{latest_election, was_leader_at_crash};
use crate::facts::reachability::{
    active_nodes, connected_nodes, could_lead, has_standard_quorums, is_quorum, reachable_members,
};
use crate::facts::shown_key::ShownKey;
use crate::facts::sides::partition_sides;
use crate::model::members::{
    leader_node, log_entry, main_cluster_leader, next_to_time_out, running_nodes, term_of,
};
use crate::model::replication::SideState;
use crate::model::replication::Tally;
use crate::text::wording::labels::lossy_text;
use quorum_cluster::Member;
use quorum_raft::rules::Rule;
use quorum_raft::{Index, Node, NodeId, Role, Term};
use quorum_words::{key, tr};

/// The duration of a disk write from which waiting for it is worth a sentence.
const SLOW_DISK_US: u64 = 50_000;

#[derive(Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(strum::VariantNames))]
pub(in crate::explanations::narrator) enum HealthClaim {
    /// No new write can commit, because no member is connected to a quorum. `running` excludes paused members.
    NoQuorum { running: Tally, cause: QuorumLoss },
    /// There is no leader, because this one is down. One of its followers will time out.
    LeaderDown(NodeId),
    /// There is no leader. Of the running election timers, that of `next` has the least time left.
    NoLeader { next_to_time_out: Option<NodeId> },
    /// Two members lead the same term, which takes a disabled rule or a lost disk.
    TwoLeaders {
        leader: NodeId,
        other: NodeId,
        term: Term,
    },
    /// The leader is connected only to `reachable`, which is less than a quorum.
    LeaderWithoutQuorum { leader: NodeId, reachable: Tally },
    /// The member acts as the leader of `term`, although the member `ahead` is in a later term.
    StaleLeader {
        member: NodeId,
        term: Term,
        higher_term: (NodeId, Term),
    },
    /// The leader acknowledges no new write for as long as `cause` lasts.
    Blocked { leader: NodeId, cause: Blocker },
    /// The leader is on the only side of a partition that has a quorum. `side` counts its running voters.
    LeadsMajority { leader: NodeId, side: Tally },
    /// The member is the leader of the highest term.
    Leads {
        leader: NodeId,
        term: Term,
        health: Health,
    },
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(strum::VariantNames))]
pub(in crate::explanations::narrator) enum QuorumLoss {
    AllDown,
    TooFewRunning,
    /// A partition splits the running voters into these sides, none of which is a quorum.
    Partition(Vec<Vec<NodeId>>),
    /// Enough voters are running, but they can't connect, for example because of one-way cuts or expired certificates.
    Disconnected,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(strum::VariantNames))]
pub(in crate::explanations::narrator) enum Blocker {
    Paused,
    Alarm,
    Transfer,
    /// The leader is waiting for its own disk, which is stalled.
    OwnDisk,
    /// The leader is waiting for its own disk, which is slow.
    SlowDisk,
    /// Too few of the voters that the leader reaches have a working disk.
    StalledDisks,
}

/// The most notable fact about a cluster that has a leader.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(strum::VariantNames))]
pub(in crate::explanations::narrator) enum Health {
    /// Only these voters are running and not paused.
    Degraded(Tally),
    /// These voters have applied the key's value.
    Value {
        key: String,
        value: String,
        copies: Tally,
    },
    /// Every member's log matches the leader's up to this index.
    LogsMatch(Index),
    /// The leader has committed its log up to this index.
    CommitIndex(Index),
}

impl HealthClaim {
    #[rustfmt::skip]
    pub(crate) fn describe(&self, args: &mut Placeholders) -> Statement {
        match *self {
            Self::NoQuorum { ref running, ref cause } =>
                describe_quorum_loss(cause, args.tally(running)).with_details(leader_topic(args.session, None)).warning(),
            Self::LeaderDown(leader) => {
                args.leader(leader);
                new_statement(key!("status.leader-crashed"), why!("answer.leader-crashed?", "answer.leader-crashed", Raft(Rule::RandomTimeouts), LEADER_CRASHES))
                    .with_details(leader_topic(args.session, None))
            }
            Self::NoLeader { next_to_time_out } => {
                args.member("member", next_to_time_out.unwrap_or_default());
                let message = if next_to_time_out.is_some() { key!("status.next-timer") } else { key!("status.awaiting-election") };
                new_statement(message, why!("answer.awaiting-election?", "answer.awaiting-election", Raft(Rule::RandomTimeouts), CHOOSING_A_LEADER))
                    .with_gist_message(key!("status.next-timer")).with_details(leader_topic(args.session, None))
            }
            Self::TwoLeaders { leader, other, term } => {
                args.leader(leader).member("other", other).text("term", &term);
                new_statement(key!("status.two-leaders"), why!("answer.two-leaders?", "answer.two-leaders", Raft(Rule::OneVotePerTerm), YOU_ARE_INFRA3))
            }
            Self::LeaderWithoutQuorum { leader, ref reachable } => {
                args.leader(leader).tally(reachable);
                new_statement(key!("status.leader-cut-off"), why!("answer.leader-cut-off?", "answer.leader-cut-off", LEADER, SPLIT_NETWORK))
            }
            Self::StaleLeader { member, term, higher_term: (other, later) } => {
                args.member("member", member).text("term", &term).member("other", other).text("new", &later);
                new_statement(key!("status.stale-leader"), why!("answer.stale-leader?", "answer.stale-leader", Raft(Rule::StepDown), SPLIT_NETWORK))
            }
            Self::Blocked { leader, cause } => {
                args.leader(leader);
                describe_blocker(cause)
            }
            Self::LeadsMajority { leader, ref side } => {
                args.leader(leader).tally(side);
                new_statement(key!("status.partitioned"), why!("answer.partitioned?", "answer.partitioned", Raft(Rule::MajorityQuorum), SPLIT_NETWORK))
            }
            Self::Leads { leader, term, ref health } => {
                args.leader(leader).text("term", &term);
                describe_health(health, args).with_gist_message(key!("status.healthy")).with_details(leader_topic(args.session, Some(leader)))
            }
        }
    }
}

#[rustfmt::skip]
fn describe_quorum_loss(cause: &QuorumLoss, args: &mut Placeholders) -> Statement {
    let rule = Raft(Rule::MajorityQuorum);
    match cause {
        QuorumLoss::AllDown => new_statement(key!("status.all-down"), why!("answer.all-down?", "answer.all-down", rule, HOW_MANY_MAY_FAIL)),
        QuorumLoss::TooFewRunning => new_statement(key!("status.no-quorum"), why!("answer.no-quorum?", "answer.no-quorum", rule, HOW_MANY_MAY_FAIL)),
        QuorumLoss::Disconnected => new_statement(key!("status.disconnected"), why!("answer.no-quorum?", "answer.disconnected", rule, SPLIT_NETWORK)),
        QuorumLoss::Partition(sides) => {
            let names = args.names();
            let sides = Vec::from_iter(sides.iter().map(|it| format!("({})", names.comma_separated(it))));
            args.text("list", &sides.join(&format!(" {} ", tr!("status.and"))));
            new_statement(key!("status.no-side"), why!("answer.no-quorum?", "answer.no-side", rule, SPLIT_NETWORK))
        }
    }
}

#[rustfmt::skip]
fn describe_blocker(cause: Blocker) -> Statement {
    let disk = Raft(Rule::DurableAck);
    match cause {
        Blocker::Paused => new_statement(key!("status.blocked-paused"), why!("answer.blocked?", "answer.blocked-paused", LEADER, CHOOSING_A_LEADER)),
        Blocker::Alarm => new_statement(key!("status.blocked-alarm"), why!("answer.blocked-alarm?", "answer.blocked-alarm", ALARM, SNAPSHOTS)),
        Blocker::Transfer => new_statement(key!("status.blocked-transfer"), why!("answer.blocked?", "answer.blocked-transfer", TRANSFER, CHANGING_MEMBERS)),
        Blocker::SlowDisk => new_statement(key!("status.slow-disk"), why!("answer.persisting?", "answer.slow-disk", disk, SLOW_DISKS)),
        Blocker::OwnDisk => new_statement(key!("status.blocked-disk"), why!("answer.blocked?", "answer.blocked-disk", disk, SLOW_DISKS)),
        Blocker::StalledDisks => new_statement(key!("status.blocked-disks"), why!("answer.blocked?", "answer.blocked-disks", disk, SLOW_DISKS)),
    }
}

#[rustfmt::skip]
fn describe_health(health: &Health, args: &mut Placeholders) -> Statement {
    let leads = why!("answer.leads?", "answer.leads", Raft(Rule::MajorityQuorum), CHOOSING_A_LEADER);
    match health {
        Health::Degraded(running) => {
            args.tally(running);
            new_statement(key!("status.degraded"), why!("answer.degraded?", "answer.degraded", LEADER, HOW_MANY_MAY_FAIL))
        }
        Health::Value { key, value, copies } => {
            args.add("value", key_and_value(key, value)).tally(copies);
            if copies.voter_count == 1 {
                new_statement(key!("status.alone"), why!("answer.alone?", "answer.alone", Raft(Rule::MajorityQuorum), ONE_MEMBER))
            } else {
                new_statement(key!("status.healthy"), leads)
            }
        }
        Health::LogsMatch(index) => {
            args.text("index", index);
            new_statement(key!("status.logs-match"), leads)
        }
        Health::CommitIndex(index) => {
            args.text("index", index);
            new_statement(key!("status.commit-index"), leads)
        }
    }
}

impl Facts<'_> {
    pub(crate) fn blocked_leader(&self) -> Option<HealthClaim> {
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
        Some(HealthClaim::Blocked {
            leader: member.id(),
            cause,
        })
    }

    pub(crate) fn quorum_loss(&self) -> Option<HealthClaim> {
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
        Some(HealthClaim::NoQuorum { running, cause })
    }

    fn running_voters(&self) -> Tally {
        self.tally(&mut active_nodes(self.world).map(Node::id))
    }

    /// Reports a leader that has been replaced, or that is about to hear of a higher term.
    pub(crate) fn stale_leader(&self) -> Option<HealthClaim> {
        let cluster_of = |id| Some(self.world.member(id)?.data_dir_owner().cluster);
        let winner = latest_election(self.session).map(|(id, ..)| id);
        let mut leaders = running_nodes(self.world).filter(|node| node.role() == Role::Leader);
        leaders.find_map(|leader| {
            let (member, term) = (leader.id(), leader.term());
            let winner = winner.filter(|id| cluster_of(*id) == cluster_of(member));
            let others = winner
                .into_iter()
                .chain(connected_nodes(self.world, member).map(Node::id));
            let higher_term = others
                .map(|id| (id, term_of(self.world, id)))
                .find(|it| it.1 > term)?;
            Some(HealthClaim::StaleLeader {
                member,
                term,
                higher_term,
            })
        })
    }

    pub(crate) fn leader_without_quorum(&self) -> Option<HealthClaim> {
        let leader = leader_node(self.world)?;
        let reachable = self.reachable_voters_if_no_quorum(leader)?;
        Some(HealthClaim::LeaderWithoutQuorum {
            leader: leader.id(),
            reachable,
        })
    }

    pub(crate) fn majority_side(&self) -> Option<HealthClaim> {
        let leader = self.leader?.id();
        let mut sides = partition_sides(self.world, &self.groups);
        sides.retain(|side| side.state != SideState::CannotCommit);
        let [side] = &sides[..] else {
            return None;
        };
        let running = active_nodes(self.world).map(Node::id);
        let side = self.tally(&mut running.filter(|id| side.members.contains(id)));
        Some(HealthClaim::LeadsMajority { leader, side })
    }

    pub(crate) fn leader_or_none(&self) -> HealthClaim {
        if let Some(node) = leader_node(self.world) {
            return HealthClaim::Leads {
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
            || HealthClaim::NoLeader {
                next_to_time_out: next_to_time_out(self.world).map(|(id, _)| id),
            },
            HealthClaim::LeaderDown,
        )
    }

    pub(crate) fn two_leaders(&self) -> Option<HealthClaim> {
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
        Some(HealthClaim::TwoLeaders {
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
        // After a read of another key, the members show that one.
        let mut on_stage = ShownKey::default();
        on_stage.update_with_reads(self.session);
        if on_stage.get() != key {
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
        (all_match && last.0 > 0 && safety_properties_hold(self.session))
            .then_some(Health::LogsMatch(last))
    }
}

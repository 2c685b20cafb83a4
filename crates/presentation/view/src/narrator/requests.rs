//! Claims about client requests and their log entries.

use super::choose::{Facts, is_safe};
use super::claim::{Claim, ClientRequest};
use crate::facts::entries::{committed_index, find_commit, latest_election};
use crate::facts::quorum_meter::{
    MeterState, MeterSubject, QuorumMeter, Tally, acked_members, can_reach_ack_quorum,
    meter_for_write,
};
use crate::facts::reachability::reachable_members;
use crate::facts::readiness::will_commit_writes;
use crate::facts::write_state::{EntryId, WriteState, drop_cause, write_state};
use crate::members::{node_of, running_nodes};
use crate::operation_lookup::find_operation;
use quorum_cluster::{Action, Member, Operation};
use quorum_kv::Request;
use quorum_raft::{Node, Role};
use quorum_sim::SimTime;
use quorum_timeline::EntryOutcome;

/// The number of recent requests and actions that the narrator considers.
const MAX_RECENT: usize = 16;
/// The simulated time for which an idle cluster reports its last commit or read: about eight seconds at automatic speed.
pub(super) const RESULT_SHOWN_US: u64 = 600_000;

impl<'a> Facts<'a> {
    /// Returns whether a request comes from neither a workload nor a Kubernetes component.
    pub fn is_from_user(&self, operation: &Operation) -> bool {
        !operation.client.is_kube_component() && self.world.workload_of(operation.client).is_none()
    }

    /// Returns the user's recent requests, newest first.
    pub fn recent_requests(&self) -> impl Iterator<Item = &'a Operation> {
        let recent = self.session.operations().iter().rev().take(MAX_RECENT);
        recent.filter(|it| !self.has_load && self.is_from_user(it))
    }

    fn recent_writes(&self) -> impl Iterator<Item = (&'a Operation, WriteState)> {
        let writes = self
            .recent_requests()
            .filter(|it| it.request().is_some_and(Request::is_write));
        writes.map(|write| (write, write_state(self.session, write)))
    }

    /// Returns whether the user has taken an action that matches `test` at or after `time`.
    pub fn has_acted_since(&self, time: SimTime, test: fn(&Action) -> bool) -> bool {
        let recent = self.session.past_actions().take(MAX_RECENT);
        recent
            .take_while(|it| it.time >= time)
            .any(|it| test(&it.action))
    }

    /// Reports the commit that a meter shows, unless the user has acted since or the leader is blocked.
    pub fn just_committed(&self) -> Option<Claim> {
        let meter = self
            .meters
            .iter()
            .find(|it| it.state == MeterState::Committed)?;
        self.commit(meter)
            .filter(|_| self.blocked_leader().is_none())
    }

    /// Keeps reporting a commit for a while after its meter has gone, so that there is time to ask *Why?*.
    pub fn lingering_commit(&self) -> Option<Claim> {
        let leader = self
            .leader
            .filter(|_| self.commit_shown_until().is_some())?;
        let entry = leader
            .entry(leader.commit_index())
            .filter(|it| it.term == leader.term())?;
        self.recent_writes()
            .find(|(write, _)| Some(write.id) == EntryId::new(entry).write)?;
        self.commit(&meter_for_write(self.session, leader, entry, ""))
    }

    pub fn commit_shown_until(&self) -> Option<SimTime> {
        // The playground opens just after a run's first write, and must start idle.
        self.recent_requests().nth(1)?;
        let (_, at) = find_commit(self.session, committed_index(self.session))?;
        Some(at.after(RESULT_SHOWN_US)).filter(|until| *until >= self.session.now())
    }

    fn commit(&self, meter: &QuorumMeter) -> Option<Claim> {
        let (leader, entry) = self.metered_entry(meter)?;
        let (_, at) = find_commit(self.session, entry.index)?;
        let write = find_operation(self.session.operations(), entry.write?)?;
        let acks = meter.tallies[0].clone();
        (acks.missing() == 0 && !self.has_acted_since(at, |_| true)).then(|| Claim::Committed {
            leader: leader.id(),
            term: leader.term(),
            entry,
            acks,
            is_late: write_state(self.session, write) == WriteState::CommittedLate,
        })
    }

    fn metered_entry(&self, meter: &QuorumMeter) -> Option<(&'a Node, EntryId)> {
        let (MeterSubject::OtherEntry(index) | MeterSubject::Write { index, .. }) = meter.subject
        else {
            return None;
        };
        let leader = node_of(self.world, meter.leader_or_candidate).filter(|_| !self.has_load)?;
        Some((leader, EntryId::new(leader.entry(index)?)))
    }

    /// Suggests sending a lost write again, once that would work and until the user does something else.
    pub fn retry_hint(&self) -> Option<Claim> {
        let leader = self.leader?;
        let reachable = reachable_members(self.world, leader);
        let mut writes = self
            .recent_writes()
            .take_while(|(_, state)| !state.is_committed());
        let (write, state) = writes.find(|(write, _)| reachable.contains(&write.member))?;
        let last = self.session.last_action()?;
        let is_current =
            last.action == Action::Heal || last.step < latest_election(self.session)?.2.step;
        let is_due = matches!(state, WriteState::RequestLost(_))
            && is_current
            && leader.conf().is_voter(write.member)
            && leader.commit_index() == leader.last_index()
            && will_commit_writes(self.world, leader);
        is_due.then(|| Claim::CanRetry {
            cause: drop_cause(self.session, write),
            write: ClientRequest::new(write),
            leader: leader.id(),
        })
    }

    /// Reports the entry that a meter is counting, or else the oldest write that is on its way to a log.
    pub fn write_in_progress(&self) -> Option<Claim> {
        let counting = self.meters.iter().find_map(|meter| self.replication(meter));
        counting.or_else(|| {
            let sending = self
                .recent_writes()
                .filter(|(_, state)| *state == WriteState::Sending);
            let (write, _) = sending.last()?;
            let Some(leader) = node_of(self.world, write.member).map(Node::leader) else {
                return Some(Claim::SentToDownMember(ClientRequest::new(write)));
            };
            Some(Claim::Sending {
                write: ClientRequest::new(write),
                leader,
            })
        })
    }

    /// Reports what an uncommitted entry needs, unless its leader can't get the acknowledgements.
    fn replication(&self, meter: &QuorumMeter) -> Option<Claim> {
        let (node, entry) = self.metered_entry(meter)?;
        let (leader, term, acks) = (node.id(), node.term(), meter.tallies[0].clone());
        match meter.state {
            MeterState::Counting if acks.missing() > 0 => Some(Claim::Replicating {
                is_sent: entry.links_in_flight(self.world).next().is_some()
                    || entry.holders(self.world).any(|it| it.id() != leader),
                leader,
                entry,
                acks,
            }),
            MeterState::EarlierTerm => {
                let own = node.entries(entry.index..).find(|it| it.term == term);
                if own.is_some_and(|own| !can_reach_ack_quorum(self.world, node, own.index)) {
                    return None;
                }
                let tally = |index| Tally::new(&node.conf().voters, &acked_members(node, index));
                let own = own.map(|own| (own.index, tally(own.index)));
                Some(Claim::EarlierTerm {
                    leader,
                    term,
                    entry,
                    own,
                    has_majority: acks.missing() == 0,
                })
            }
            _ => None,
        }
    }

    /// Reports an uncommitted entry that has no meter, such as a new leader's no-op entry.
    pub fn uncommitted_tail(&self) -> Option<Claim> {
        let leader = self
            .leader
            .filter(|_| !self.has_load && !self.world.has_kubernetes())?;
        let first = leader
            .commit_index()
            .max(committed_index(self.session))
            .next();
        let meter = meter_for_write(self.session, leader, leader.entry(first)?, "");
        self.replication(&meter)
            .filter(|_| meter.tallies.len() == 1)
    }

    /// Reports a request that is not making progress. Later news about the cluster takes priority.
    pub fn waiting_request(&self) -> Option<Claim> {
        let elected = latest_election(self.session).map(|(.., at)| at.time);
        let is_news = |request: &Operation| {
            let is_fault = |action: &Action| !matches!(action, Action::Request { .. });
            elected < Some(request.called)
                && !self.has_acted_since(request.called.after(1), is_fault)
        };
        let awaits_election = || self.leader.is_none() && self.quorum_loss().is_none();
        let mut waiting = self.recent_requests().filter_map(|request| {
            let is_waiting = request.returned.is_none();
            // A crash of the client's member ends the request, but the next leader may still commit it.
            let is_relevant = is_waiting && is_news(request)
                || elected < Some(request.called) && awaits_election();
            is_relevant.then(|| self.stuck_request(request))?
        });
        let newest = waiting.next()?;
        // A lost write is the greater surprise, and no meter shows it.
        let is_lost = |claim: &Claim| matches!(claim, Claim::Lost { .. });
        if is_lost(&newest) {
            Some(newest)
        } else {
            waiting.find(is_lost).or(Some(newest))
        }
    }

    fn stuck_request(&self, operation: &Operation) -> Option<Claim> {
        let (request, is_waiting) = (ClientRequest::new(operation), operation.returned.is_none());
        match operation.request()? {
            Request::Range(range) if is_waiting => {
                self.read_outcome(operation).or(Some(Claim::Read {
                    read: request,
                    is_serializable: range.serializable,
                    response: None,
                }))
            }
            other if !other.is_write() => None,
            _ => match write_state(self.session, operation) {
                WriteState::Reconnecting => Some(Claim::Reconnecting(request)),
                WriteState::NoLeader => Some(Claim::AwaitsLeader(request)),
                WriteState::RequestLost(_) if is_waiting => Some(Claim::Lost {
                    write: request,
                    cause: drop_cause(self.session, operation),
                }),
                WriteState::NoMajority | WriteState::Uncommitted | WriteState::Unknown => {
                    self.stuck_entry(operation)
                }
                _ => None,
            },
        }
    }

    fn stuck_entry(&self, write: &Operation) -> Option<Claim> {
        let (entry, outcome) =
            EntryId::of_write(self.session, write.id).filter(|_| is_safe(self.session))?;
        let is_durable = matches!(outcome, EntryOutcome::Certain(_));
        let Some(leader) = entry.leader(self.world) else {
            let holders = Tally::new(&self.voters, &entry.replicas(self.world));
            return (!holders.counted_voters.is_empty()).then_some(Claim::Uncommitted {
                entry,
                holders,
                is_durable,
            });
        };
        let reachable = self.reach_if_cut_off(leader)?;
        // Over a one-way link, or from a queue, an acknowledgement may still arrive.
        let may_ack = |member: &Member| {
            let is_outside = leader.conf().is_voter(member.id())
                && !reachable.counted_voters.contains(&member.id());
            member
                .server()
                .is_some_and(|server| match server.node().role() {
                    Role::Leader => server.inbox_len() > 0,
                    _ => is_outside && self.world.connected(member.id(), leader.id()),
                })
        };
        let is_stuck = !can_reach_ack_quorum(self.world, leader, entry.index)
            && !entry.holders(self.world).any(may_ack);
        is_stuck.then(|| Claim::CannotCommit {
            leader: leader.id(),
            entry,
            reachable,
            is_durable,
        })
    }

    /// Reports the newest write that was sent since the previous healing, and is discarded now that the network has
    /// healed again.
    pub fn discarded_by_healing(&self) -> Option<Claim> {
        let leader = self.leader.filter(|_| is_safe(self.session))?;
        let mut actions = self.session.past_actions().take(MAX_RECENT);
        actions.next().filter(|last| last.action == Action::Heal)?;
        let since = actions
            .find(|it| it.action == Action::Heal)
            .map(|it| it.time);
        let mut writes = self
            .recent_writes()
            .take_while(|(it, _)| Some(it.called) > since);
        let (write, _) = writes.find(|(_, state)| *state == WriteState::Discarded)?;
        let (entry, _) = EntryId::of_write(self.session, write.id)?;
        let end = |node: &Node| (node.last_index(), node.term_at(node.last_index()));
        running_nodes(self.world)
            .all(|node| end(node) == end(leader))
            .then_some(Claim::Discarded(entry))
    }
}

//! The facts and queries that all subjects share.

use crate::facts::auto_speed::has_workload;
use crate::facts::entries::markers_newest_first;
use crate::facts::quorum_meter::meter_for_connected_group;
use crate::facts::reachability::{connected_nodes, leader_with_quorum};
use crate::facts::write_state::{WriteState, write_state};
use crate::model::members::{connected_groups, is_running_unpaused};
use crate::model::replication::{QuorumMeter, Tally};
use quorum_cluster::{
    Action, ClientId, Operation, OperationId, Packet, TraceEvent, TraceEventKind, World,
};
use quorum_kv::Request;
use quorum_raft::rules::Rule;
use quorum_raft::{Index, Message, Node, NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, MemberStatus, Session};

/// The number of recent requests and actions that the narrator considers.
pub(super) const MAX_RECENT: usize = 16;
/// The simulated time for which an idle cluster reports its last request: about eight seconds at automatic speed.
pub(super) const RESULT_SHOWN_US: u64 = 600_000;

/// The facts from which a claim is chosen. The side labels and the meters are drawn from the same ones.
pub(super) struct Facts<'a> {
    pub session: &'a Session,
    pub world: &'a World,
    /// The current leader, if it can reach a quorum.
    pub leader: Option<&'a Node>,
    pub voters: Vec<NodeId>,
    /// The connected components of the network, and their quorum meters.
    pub groups: Vec<Vec<NodeId>>,
    pub meters: Vec<QuorumMeter>,
    /// Whether a workload sends more requests than the user could read about.
    pub has_load: bool,
}

impl<'a> Facts<'a> {
    pub(crate) fn new(session: &'a Session) -> Facts<'a> {
        let world = session.world();
        let (leader, has_load) = (leader_with_quorum(world), has_workload(world));
        let groups = connected_groups(world);
        let counted = groups.iter().filter(|_| !has_load || leader.is_none());
        let meters = counted.filter_map(|group| meter_for_connected_group(session, "", group));
        Facts {
            session,
            world,
            leader,
            voters: world.conf_state().voters,
            // A sentence has no room for the two counts of a joint configuration.
            meters: meters.filter(|meter| meter.tallies.len() == 1).collect(),
            groups,
            has_load,
        }
    }

    /// Counts the voters among `members`.
    pub(crate) fn tally(&self, members: &mut dyn Iterator<Item = NodeId>) -> Tally {
        Tally::new(&self.voters, &members.collect::<Vec<_>>())
    }

    /// Returns whether a request comes from neither a workload nor a Kubernetes component.
    pub(crate) fn is_from_user(&self, operation: &Operation) -> bool {
        !operation.client.is_kube_component() && self.world.workload_of(operation.client).is_none()
    }

    /// Returns the user's recent requests, newest first.
    pub(crate) fn recent_requests(&self) -> impl Iterator<Item = &'a Operation> {
        let recent = self.session.operations().iter().rev().take(MAX_RECENT);
        recent.filter(|it| !self.has_load && self.is_from_user(it))
    }

    pub(crate) fn recent_writes(&self) -> impl Iterator<Item = (&'a Operation, WriteState)> {
        let writes = self
            .recent_requests()
            .filter(|it| it.request().is_some_and(Request::is_write));
        writes.map(|write| (write, write_state(self.session, write)))
    }

    /// Returns whether the user has taken an action that matches `test` at or after `time`.
    pub(crate) fn has_acted_since(&self, time: SimTime, test: fn(&Action) -> bool) -> bool {
        let recent = self.session.past_actions().take(MAX_RECENT);
        recent
            .take_while(|it| it.time >= time)
            .any(|it| test(&it.action))
    }

    /// Returns the user's last request if it has just ended and the user hasn't acted since, and the last moment to
    /// report it. That leaves time to ask *Why?*.
    pub(crate) fn lingering_request(&self) -> Option<(&'a Operation, SimTime)> {
        let request = self.recent_requests().next()?;
        let (at, _) = request.returned.as_ref()?;
        let until = at.after(RESULT_SHOWN_US);
        (until >= self.session.now() && !self.has_acted_since(*at, |_| true))
            .then_some((request, until))
    }

    /// Returns whether a member has become leader or lost that role after `time`. An earlier result is then old news.
    pub(crate) fn has_leader_changed_since(&self, time: SimTime) -> bool {
        self.session
            .summary()
            .member_timelines()
            .iter()
            .any(|timeline| {
                let changes = timeline
                    .stretches
                    .windows(2)
                    .rev()
                    .take_while(|pair| pair[1].from.time > time);
                changes
                    .filter(|pair| pair[1].from.step <= self.session.steps())
                    .flatten()
                    .any(|it| it.standing == MemberStatus::Leader)
            })
    }

    /// Returns the commit, election or crash that happens at the very position of the playhead.
    pub(crate) fn marker_at_playhead(&self) -> Option<&'a MarkerKind> {
        let latest = markers_newest_first(self.session).next()?;
        (latest.at == self.session.position()).then_some(&latest.what)
    }

    /// Returns whether a workload or the Kubernetes demo writes all the time.
    pub(crate) fn has_background_traffic(&self) -> bool {
        self.has_load || self.world.has_kubernetes()
    }

    /// Returns the voters that an active leader is connected to, if they are less than a quorum.
    pub(crate) fn reachable_voters_if_no_quorum(&self, leader: &Node) -> Option<Tally> {
        self.world
            .member(leader.id())
            .filter(|it| is_running_unpaused(it))?;
        let connected: Vec<NodeId> = connected_nodes(self.world, leader.id())
            .map(Node::id)
            .collect();
        Some(Tally::new(&leader.conf().voters, &connected)).filter(|it| it.missing() > 0)
    }

    /// Returns the index and term in the request that `decision` answers: a candidate's last entry, or the entry that
    /// precedes those in an AppendEntries request. Also returns the request. Returns `None` unless the step delivered
    /// exactly one such request.
    pub(crate) fn position_in_request(
        &self,
        decision: &TraceEvent,
        from: NodeId,
        to: NodeId,
    ) -> Option<((Index, Term), &Message)> {
        let events = self
            .session
            .trace()
            .between(decision.time, decision.time.after(1));
        let mut positions = events
            .filter(|it| it.step == decision.step)
            .filter_map(|event| {
                let TraceEventKind::Delivered { packet, .. } = &event.fact else {
                    return None;
                };
                match &**packet {
                    Packet::Raft(sent) if (sent.from, sent.to) == (from, to) => {
                        match sent.message {
                            Message::AppendRequest {
                                prev_index,
                                prev_term,
                                ..
                            } => Some(((prev_index, prev_term), &sent.message)),
                            Message::VoteRequest {
                                last_index,
                                last_term,
                                ..
                            }
                            | Message::PreVoteRequest {
                                last_index,
                                last_term,
                            } => Some(((last_index, last_term), &sent.message)),
                            _ => None,
                        }
                    }
                    _ => None,
                }
            });
        positions.next().filter(|_| positions.next().is_none())
    }
}

/// Returns whether Raft's safety properties hold in this run. Claims about an entry's future depend on them.
pub(super) fn safety_properties_hold(session: &Session) -> bool {
    use Rule::{CheckQuorum, LeaderStickiness, NoopAtStart, PreVote, RandomTimeouts};
    let mut disabled = session.options().raft.rules.switched_off();
    !session.checker().is_violated()
        && disabled.all(|rule| {
            matches!(
                rule,
                CheckQuorum | LeaderStickiness | NoopAtStart | PreVote | RandomTimeouts
            )
        })
}

/// A client's request, and the member that it was sent to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct ClientRequest {
    pub id: OperationId,
    pub client: ClientId,
    pub via: NodeId,
}

impl ClientRequest {
    pub(crate) fn new(operation: &Operation) -> ClientRequest {
        ClientRequest {
            id: operation.id,
            client: operation.client,
            via: operation.member,
        }
    }
}

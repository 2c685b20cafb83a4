//! The playground's status line: one sentence about the most important event at the playhead.

use super::KEY;
use super::clients::{CLIENT_IDS, ClientSettings, is_running};
use super::faults::was_leader_at_crash;
use super::writes::{DropCause, Response, WriteState, WriteTone, WriteView};
use crate::frame::TextSpan;
use crate::inspector::why::Topic;
use crate::members::{leader_node, running_nodes, term_of};
use crate::reachability::reaches_quorum;
use crate::replication::entries::markers_newest_first;
use crate::replication::{MeterState, MeterSubject, QuorumMeter, ReplicationView, truncate};
use crate::wording::spans::{text_span, tr_spans};
use quorum_cluster::{Action, ClientId, Member, World};
use quorum_raft::quorum::majority;
use quorum_raft::{Node, NodeId, Role};
use quorum_timeline::{MarkerKind, Session};
use quorum_words::{Key, key};

/// The maximum width of a value in the status line, in monospace columns.
const MAX_VALUE_WIDTH: usize = 12;

/// The content of the playground's status line.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct PlaygroundStatus {
    /// The status message. Text between two `**` is emphasized.
    pub text: Vec<TextSpan>,
    /// The topic that the *Why?* button explains. `None` selects the default topic, the current leader.
    pub why_topic: Option<Topic>,
    /// The client whose write was lost but would commit if retried.
    pub retry_client: Option<ClientId>,
    /// The colour of the emphasized text.
    pub tone: WriteTone,
    /// Whether the status only describes an idle cluster, rather than an event.
    pub is_steady: bool,
}

/// Returns the playground's status line at the playhead. `writes` must be ordered newest first.
pub fn status_line(
    session: &Session,
    replication: &ReplicationView,
    writes: &[WriteView],
    clients: &ClientSettings,
) -> PlaygroundStatus {
    let world = session.world();
    let context = StatusContext {
        session,
        world,
        replication,
        writes,
        leader: leader_node(world).filter(|leader| reaches_quorum(world, leader)),
        voter_count: world.conf_state().voters.len(),
    };
    None.or_else(|| context.committed_status())
        .or_else(|| context.retry_hint_status(clients))
        .or_else(|| context.election_status())
        .or_else(|| context.lost_write_status())
        .or_else(|| context.pending_write_status())
        .unwrap_or_else(|| match context.leader {
            Some(leader) => context.available_status(leader),
            None => PlaygroundStatus {
                tone: WriteTone::Warning,
                ..context.unavailable_status()
            },
        })
}

struct StatusContext<'a> {
    session: &'a Session,
    world: &'a World,
    replication: &'a ReplicationView,
    writes: &'a [WriteView],
    /// The current leader, if it can reach a quorum.
    leader: Option<&'a Node>,
    voter_count: usize,
}

impl StatusContext<'_> {
    /// Builds a status line from the translation of `text`. Fills in `args`, plus the placeholders `{quorum}` (the
    /// quorum size) and `{total}` (the number of voters).
    fn status_from_key(&self, text: Key, args: &[(&str, TextSpan)]) -> PlaygroundStatus {
        let sizes = [
            ("quorum", text_span(majority(self.voter_count))),
            ("total", text_span(self.voter_count)),
        ];
        PlaygroundStatus {
            text: tr_spans(text, &[args, &sizes].concat()),
            ..PlaygroundStatus::default()
        }
    }

    /// Builds a status line about a write from the translation of `text`. Fills in `args`, plus the write's `{value}`,
    /// `{client}` and `{via}` (the member that it was sent to).
    fn status_for_write(
        &self,
        write: &WriteView,
        text: Key,
        args: &[(&str, TextSpan)],
    ) -> PlaygroundStatus {
        let value = truncate(&write.value, MAX_VALUE_WIDTH);
        let common = [
            ("value", TextSpan::Code(value)),
            ("client", text_span(write.client_letter())),
            ("via", self.member_text_span(write.via)),
        ];
        PlaygroundStatus {
            why_topic: Some(Topic::Operation(write.operation)),
            tone: write.state.tone(),
            ..self.status_from_key(text, &[args, &common].concat())
        }
    }

    fn leader_arg(&self, id: NodeId) -> (&'static str, TextSpan) {
        ("leader", self.member_text_span(id))
    }

    fn member_text_span(&self, id: NodeId) -> TextSpan {
        TextSpan::Member(id, term_of(self.world, id))
    }

    fn is_partitioned(&self) -> bool {
        !self.replication.partition_sides.is_empty()
    }

    fn find_quorum_meter(&self, state: MeterState) -> Option<&QuorumMeter> {
        let mut meters = self.replication.quorum_meters.iter();
        meters.find(|meter| meter.state == state)
    }

    fn write_for_meter(&self, meter: &QuorumMeter) -> Option<&WriteView> {
        let MeterSubject::Write { operation, .. } = meter.subject else {
            return None;
        };
        self.writes.iter().find(|it| it.operation == operation)
    }

    /// Returns the status line for a write that a quorum has just acknowledged. Returns `None` if the cluster diagram
    /// no longer shows the acknowledgements, or if the user has acted again since the client got its response.
    fn committed_status(&self) -> Option<PlaygroundStatus> {
        if let Some(meter) = self.find_quorum_meter(MeterState::EarlierTerm) {
            let args = [("term", text_span(meter.term))];
            let write = self.write_for_meter(meter)?;
            return Some(self.status_for_write(write, key!("status.earlier-term"), &args));
        }
        let write = self.write_for_meter(self.find_quorum_meter(MeterState::Committed)?)?;
        let acted = self.session.last_action()?.time;
        let is_superseded =
            matches!(write.response, Response::Ok(us) if acted >= write.sent_at.after(us));
        let text = match (write.state, self.voter_count) {
            (WriteState::CommittedLate, _) => key!("status.committed-late"),
            (_, 1) => key!("status.committed-alone"),
            _ => key!("status.committed"),
        };
        (!is_superseded).then(|| self.status_for_write(write, text, &[]))
    }

    /// Suggests retrying a lost write, if its client is now connected to a member that can reach the leader.
    fn retry_hint_status(&self, clients: &ClientSettings) -> Option<PlaygroundStatus> {
        let leader = self.leader?.id();
        let is_settled = |write: &&WriteView| {
            let is_moving = matches!(write.state, WriteState::Sending | WriteState::Replicating);
            !write.state.is_committed() && !is_moving
        };
        let since_success = self.writes.iter().take_while(is_settled);
        let mut lost = since_success.filter(|it| matches!(it.state, WriteState::RequestLost(_)));
        let write = lost.find(|write| {
            let via = clients.endpoint(write.client);
            CLIENT_IDS.contains(&write.client)
                && self.replication.side_index(via) == self.replication.side_index(leader)
        })?;
        let text = if self.is_partitioned() {
            key!("status.retry-majority")
        } else {
            key!("status.retry")
        };
        Some(PlaygroundStatus {
            retry_client: Some(write.client),
            tone: WriteTone::Neutral,
            ..self.status_for_write(write, text, &[self.leader_arg(leader)])
        })
    }

    /// Reports the progress of an election that can still reach a quorum.
    fn election_status(&self) -> Option<PlaygroundStatus> {
        let mut meters = self.replication.quorum_meters.iter();
        let meter = meters.find(|meter| {
            matches!(meter.subject, MeterSubject::Votes | MeterSubject::PreVotes)
                && meter.state != MeterState::NoQuorum
        })?;
        let is_candidate =
            |node: &&Node| node.role() == Role::Candidate && node.term() == meter.term;
        let text = match (meter.state, &meter.subject) {
            (MeterState::Elected, _) if self.has_acted_since_election() => return None,
            (MeterState::Elected, _) => key!("status.elected"),
            (_, MeterSubject::PreVotes) => key!("status.pre-vote"),
            _ if running_nodes(self.world).filter(is_candidate).count() > 1 => {
                key!("status.rivals")
            }
            _ => key!("status.vote"),
        };
        let args = [
            ("member", self.member_text_span(meter.leader_or_candidate)),
            ("term", text_span(meter.term)),
        ];
        Some(self.status_from_key(text, &args))
    }

    fn has_acted_since_election(&self) -> bool {
        let acted = self.session.last_action().map(|action| action.step);
        let elected = markers_newest_first(self.session)
            .find(|mark| matches!(mark.what, MarkerKind::Elected(..)));
        acted > elected.map(|mark| mark.at.step)
    }

    /// Reports a write that was lost because it was forwarded to an unreachable or crashed leader.
    fn lost_write_status(&self) -> Option<PlaygroundStatus> {
        let mut waiting = self
            .writes
            .iter()
            .filter(|write| write.response == Response::Waiting);
        waiting.find_map(|write| {
            let (text, leader) = match write.state {
                WriteState::RequestLost(DropCause::CutLinkToLeader(id)) => {
                    (key!("status.lost-old-leader"), id)
                }
                WriteState::RequestLost(DropCause::SentToDeadLeader(id)) => {
                    (key!("status.lost-crashed-leader"), id)
                }
                _ => return None,
            };
            let is_cut_off = self.leader.is_none_or(|leader| {
                self.replication.side_index(leader.id()) != self.replication.side_index(write.via)
            });
            is_cut_off.then(|| self.status_for_write(write, text, &[self.leader_arg(leader)]))
        })
    }

    /// Reports the oldest write that is making progress, or else the newest one that is stuck.
    fn pending_write_status(&self) -> Option<PlaygroundStatus> {
        let oldest = |state| self.writes.iter().rev().find(|it| it.state == state);
        if let Some(write) = oldest(WriteState::Replicating).or(oldest(WriteState::Sending)) {
            let believed = self.world.member(write.via)?.server()?.node().leader();
            let counting = self
                .find_quorum_meter(MeterState::Counting)
                .map(|meter| meter.leader_or_candidate);
            let (text, leader) = match (write.state, counting.or(believed)) {
                (_, None) => (key!("status.sending"), write.via),
                _ if self.voter_count == 1 => (key!("status.sending"), write.via),
                (_, Some(leader)) if leader == write.via => (key!("status.direct"), leader),
                (WriteState::Sending, Some(_)) => (key!("status.forwarding"), believed?),
                (_, Some(leader)) => (key!("status.replicating"), leader),
            };
            return Some(self.status_for_write(write, text, &[self.leader_arg(leader)]));
        }
        // Once the majority side has a leader, reporting that takes priority over an older stuck write.
        let mut waiting = self.writes.iter();
        let write = waiting.find(|write| write.response == Response::Waiting)?;
        let is_old_news = self.leader.is_some() && !self.is_latest_action(write);
        let text = match write.state {
            _ if is_old_news => return None,
            // `unavailable_status` explains the loss of quorum.
            WriteState::NoMajority if self.running_count() < majority(self.voter_count) => {
                return None;
            }
            WriteState::NoMajority => key!("status.no-majority"),
            WriteState::NoLeader => key!("status.no-leader"),
            WriteState::Reconnecting => key!("status.member-down"),
            _ => return None,
        };
        Some(self.status_for_write(write, text, &[]))
    }

    /// Returns whether a write is the user's latest action and no outage has ended since it was sent.
    fn is_latest_action(&self, write: &WriteView) -> bool {
        let outages = self.session.summary().outages().iter();
        let mut ends = outages.filter_map(|outage| outage.to);
        let recovered = ends.any(|end| (write.sent_at..=self.session.now()).contains(&end.time));
        let acted = self.session.last_action().map(|action| action.time);
        !recovered && acted == Some(write.sent_at)
    }

    fn running_count(&self) -> usize {
        running_nodes(self.world).count()
    }

    fn unavailable_status(&self) -> PlaygroundStatus {
        let running = [("running", text_span(self.running_count()))];
        if self.running_count() == 0 {
            return self.status_from_key(key!("status.all-down"), &[]);
        }
        if self.running_count() < majority(self.voter_count) {
            return self.status_from_key(key!("status.no-quorum"), &running);
        }
        if !running_nodes(self.world).any(|node| reaches_quorum(self.world, node)) {
            return self.status_from_key(key!("status.no-side"), &[]);
        }
        let mut members = self.world.members().map(Member::id);
        let crashed = members.find(|id| was_leader_at_crash(self.session, *id));
        match (leader_node(self.world).map(Node::id), crashed) {
            (Some(old), _) if self.is_partitioned() => {
                self.status_from_key(key!("status.leader-cut-off"), &[self.leader_arg(old)])
            }
            (None, Some(old)) if !self.is_partitioned() => {
                self.status_from_key(key!("status.leader-crashed"), &[self.leader_arg(old)])
            }
            _ => self.status_from_key(key!("status.awaiting-election"), &[]),
        }
    }

    fn available_status(&self, leader: &Node) -> PlaygroundStatus {
        let values = &self.replication.values;
        let leader_arg = self.leader_arg(leader.id());
        if let Some(stale) = values.iter().find(|value| value.is_stale_leader) {
            let args = [leader_arg, ("member", self.member_text_span(stale.member))];
            return self.status_from_key(key!("status.stale-leader"), &args);
        }
        if let Some(side) = self
            .replication
            .partition_sides
            .iter()
            .find(|side| side.has_quorum)
        {
            let args = [leader_arg, ("running", text_span(side.running_voters))];
            return self.status_from_key(key!("status.partitioned"), &args);
        }
        let last_action = self.session.last_action().map(|recorded| recorded.action);
        let is_behind = |node: &Node| node.applied_index() < leader.commit_index();
        match last_action {
            Some(Action::Heal) if !self.world.is_converged() => {
                return self.status_from_key(key!("status.healed"), &[leader_arg]);
            }
            Some(Action::Restart { member })
                if running_nodes(self.world).any(|node| node.id() == member && is_behind(node)) =>
            {
                let args = [leader_arg, ("member", self.member_text_span(member))];
                return self.status_from_key(key!("status.catching-up"), &args);
            }
            Some(Action::Heal) => {
                if let Some(write) = self.write_discarded_by_heal() {
                    return self.status_for_write(write, key!("status.discarded"), &[]);
                }
            }
            _ => {}
        }
        let running = values.iter().filter(|it| is_running(self.world, it.member));
        let on_leader = self.replication.member_value(leader.id());
        let applied = on_leader.and_then(|value| value.applied.as_ref());
        let agreeing = running.filter(|it| it.applied.as_ref() == applied).count();
        let value = truncate(applied.map_or("", String::as_str), MAX_VALUE_WIDTH);
        let args = [
            leader_arg,
            ("running", text_span(self.running_count())),
            ("copies", text_span(agreeing)),
            ("value", TextSpan::Code(format!("{KEY} = {value}"))),
        ];
        let text = if applied.is_none() && self.running_count() == self.voter_count {
            key!("status.no-value")
        } else if self.voter_count == 1 {
            key!("status.alone")
        } else if self.running_count() < self.voter_count {
            key!("status.degraded")
        } else {
            key!("status.healthy")
        };
        PlaygroundStatus {
            is_steady: true,
            ..self.status_from_key(text, &args)
        }
    }

    /// Returns the newest write that was sent during the just-healed network partition and then discarded. The
    /// partition is assumed to have started at the previous `Action::Heal`, or else at the start of the run.
    fn write_discarded_by_heal(&self) -> Option<&WriteView> {
        let earlier = self.session.past_actions().skip(1);
        let mut earlier = earlier.filter(|recorded| recorded.action == Action::Heal);
        let since = earlier.next().map(|recorded| recorded.time);
        let mut recent = self.writes.iter().take_while(|it| Some(it.sent_at) > since);
        recent.find(|write| write.state == WriteState::Discarded)
    }
}

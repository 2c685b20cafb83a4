//! The status line: one sentence about the event that matters most at the playhead.

use super::KEY;
use super::clients::{CLIENTS, Clients, is_running};
use super::faults::crashed_as_leader;
use super::writes::{LossCause, Response, Tone, WriteState, WriteView};
use crate::frame::Span;
use crate::inspector::why::Topic;
use crate::members::{leading, nodes, term_of};
use crate::reach::reaches_quorum;
use crate::replication::entries::past_marks;
use crate::replication::{Meter, MeterState, Replication, Subject, truncate};
use crate::wording::phrase::{phrase, word};
use quorum_cluster::{Action, ClientId, Member, World};
use quorum_raft::quorum::majority;
use quorum_raft::{Node, NodeId, Role};
use quorum_timeline::{MarkerKind, Session};
use quorum_words::{Key, key};

/// The width of a value in a sentence, in columns.
const VALUE_COLUMNS: usize = 12;

#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Status {
    /// Text between two `**` is emphasized.
    pub sentence: Vec<Span>,
    /// The question that *Why?* asks; `None` for the one about the leader.
    pub topic: Option<Topic>,
    /// The client whose write was lost, and would commit if it were sent again.
    pub retry: Option<ClientId>,
    /// The colour of the emphasized text.
    pub tone: Tone,
    /// Whether the sentence only describes a cluster in which nothing is happening.
    pub is_steady: bool,
}

/// Returns the status at the playhead. `writes` has the newest first.
pub fn status(
    session: &Session,
    replication: &Replication,
    writes: &[WriteView],
    clients: &Clients,
) -> Status {
    let world = session.world();
    let situation = Situation {
        session,
        world,
        replication,
        writes,
        leader: leading(world).filter(|leader| reaches_quorum(world, leader)),
        voters: world.conf_state().voters.len(),
    };
    None.or_else(|| situation.commit())
        .or_else(|| situation.retry(clients))
        .or_else(|| situation.election())
        .or_else(|| situation.lost_write())
        .or_else(|| situation.pending_write())
        .unwrap_or_else(|| match situation.leader {
            Some(leader) => situation.available(leader),
            None => Status {
                tone: Tone::Warning,
                ..situation.unavailable()
            },
        })
}

struct Situation<'a> {
    session: &'a Session,
    world: &'a World,
    replication: &'a Replication,
    writes: &'a [WriteView],
    /// The leader that reaches a quorum.
    leader: Option<&'a Node>,
    voters: usize,
}

impl Situation<'_> {
    /// Fills in a sentence. Every sentence can use `{quorum}` and `{total}`.
    fn say(&self, text: Key, fills: &[(&str, Span)]) -> Status {
        let sizes = [
            ("quorum", word(majority(self.voters))),
            ("total", word(self.voters)),
        ];
        Status {
            sentence: phrase(text, &[fills, &sizes].concat()),
            ..Status::default()
        }
    }

    /// Fills in a sentence about a write, which can also use `{value}`, `{client}` and `{via}`.
    fn say_of(&self, write: &WriteView, text: Key, fills: &[(&str, Span)]) -> Status {
        let own = [
            ("value", Span::Code(truncate(&write.value, VALUE_COLUMNS))),
            ("client", word(write.letter())),
            ("via", self.member(write.via)),
        ];
        Status {
            topic: Some(Topic::Operation(write.operation)),
            tone: write.state.tone(),
            ..self.say(text, &[fills, &own].concat())
        }
    }

    fn member(&self, id: NodeId) -> Span {
        Span::Member(id, term_of(self.world, id))
    }

    fn is_partitioned(&self) -> bool {
        !self.replication.sides.is_empty()
    }

    fn meter(&self, state: MeterState) -> Option<&Meter> {
        let mut meters = self.replication.meters.iter();
        meters.find(|meter| meter.state == state)
    }

    fn write_of(&self, meter: &Meter) -> Option<&WriteView> {
        let Subject::Write { operation, .. } = meter.subject else {
            return None;
        };
        self.writes.iter().find(|it| it.operation == operation)
    }

    /// Announces a commit while the meter shows it, unless the visitor has done something else since its client's answer.
    fn commit(&self) -> Option<Status> {
        if let Some(meter) = self.meter(MeterState::EarlierTerm) {
            let fills = [("term", word(meter.term))];
            return Some(self.say_of(self.write_of(meter)?, key!("status.earlier-term"), &fills));
        }
        let write = self.write_of(self.meter(MeterState::Committed)?)?;
        let acted = self.session.last_action()?.time;
        let is_superseded =
            matches!(write.response, Response::Ok(us) if acted >= write.called.after(us));
        let text = match (write.state, self.voters) {
            (WriteState::CommittedLate, _) => key!("status.committed-late"),
            (_, 1) => key!("status.committed-alone"),
            _ => key!("status.committed"),
        };
        (!is_superseded).then(|| self.say_of(write, text, &[]))
    }

    /// Asks for another write if a client's last one was lost, and its member now reaches a leader.
    fn retry(&self, clients: &Clients) -> Option<Status> {
        let leader = self.leader?.id();
        let is_settled = |write: &&WriteView| {
            let is_moving = matches!(write.state, WriteState::Sending | WriteState::Replicating);
            !write.state.is_committed() && !is_moving
        };
        let since_success = self.writes.iter().take_while(is_settled);
        let mut lost = since_success.filter(|it| matches!(it.state, WriteState::Lost(_)));
        let write = lost.find(|write| {
            let via = clients.via(write.client);
            CLIENTS.contains(&write.client)
                && self.replication.side_of(via) == self.replication.side_of(leader)
        })?;
        let text = if self.is_partitioned() {
            key!("status.retry-majority")
        } else {
            key!("status.retry")
        };
        Some(Status {
            retry: Some(write.client),
            tone: Tone::Neutral,
            ..self.say_of(write, text, &[("leader", self.member(leader))])
        })
    }

    /// Follows an election that can succeed.
    fn election(&self) -> Option<Status> {
        let mut meters = self.replication.meters.iter();
        let meter = meters.find(|meter| {
            matches!(meter.subject, Subject::Votes | Subject::PreVotes)
                && meter.state != MeterState::NoQuorum
        })?;
        let is_candidate =
            |node: &&Node| node.role() == Role::Candidate && node.term() == meter.term;
        let text = match (meter.state, &meter.subject) {
            (MeterState::Elected, _) if self.has_acted_since_election() => return None,
            (MeterState::Elected, _) => key!("status.elected"),
            (_, Subject::PreVotes) => key!("status.pre-vote"),
            _ if nodes(self.world).filter(is_candidate).count() > 1 => key!("status.rivals"),
            _ => key!("status.vote"),
        };
        let fills = [
            ("member", self.member(meter.member)),
            ("term", word(meter.term)),
        ];
        Some(self.say(text, &fills))
    }

    fn has_acted_since_election(&self) -> bool {
        let acted = self.session.last_action().map(|action| action.step);
        let elected =
            past_marks(self.session).find(|mark| matches!(mark.what, MarkerKind::Elected(..)));
        acted > elected.map(|mark| mark.at.step)
    }

    /// Explains a write that a member has forwarded to a leader that it cannot reach.
    fn lost_write(&self) -> Option<Status> {
        let waiting = self.writes.iter();
        let mut waiting = waiting.filter(|write| write.response == Response::Waiting);
        waiting.find_map(|write| {
            let (text, leader) = match write.state {
                WriteState::Lost(LossCause::OldLeader(id)) => (key!("status.lost-old-leader"), id),
                WriteState::Lost(LossCause::CrashedLeader(id)) => {
                    (key!("status.lost-crashed-leader"), id)
                }
                _ => return None,
            };
            let is_cut_off = self.leader.is_none_or(|leader| {
                self.replication.side_of(leader.id()) != self.replication.side_of(write.via)
            });
            is_cut_off.then(|| self.say_of(write, text, &[("leader", self.member(leader))]))
        })
    }

    /// Follows the oldest write that is making progress, or else the newest one that is stuck.
    fn pending_write(&self) -> Option<Status> {
        let oldest = |state| self.writes.iter().rev().find(|it| it.state == state);
        if let Some(write) = oldest(WriteState::Replicating).or(oldest(WriteState::Sending)) {
            let believed = self.world.member(write.via)?.server()?.node().leader();
            let counting = self.meter(MeterState::Counting).map(|meter| meter.member);
            let (text, leader) = match (write.state, counting.or(believed)) {
                (_, None) => (key!("status.sending"), write.via),
                _ if self.voters == 1 => (key!("status.sending"), write.via),
                (_, Some(leader)) if leader == write.via => (key!("status.direct"), leader),
                (WriteState::Sending, Some(_)) => (key!("status.forwarding"), believed?),
                (_, Some(leader)) => (key!("status.replicating"), leader),
            };
            return Some(self.say_of(write, text, &[("leader", self.member(leader))]));
        }
        // Once the majority has a leader, that is the news.
        let mut waiting = self.writes.iter();
        let write = waiting.find(|write| write.response == Response::Waiting)?;
        let is_old_news = self.leader.is_some() && !self.is_latest_action(write);
        let text = match write.state {
            _ if is_old_news => return None,
            // The general sentence says why.
            WriteState::NoMajority if self.running() < majority(self.voters) => return None,
            WriteState::NoMajority => key!("status.no-majority"),
            WriteState::NoLeader => key!("status.no-leader"),
            WriteState::MemberDown => key!("status.member-down"),
            _ => return None,
        };
        Some(self.say_of(write, text, &[]))
    }

    /// Returns whether a write was sent in the present leader's term, and nothing was done since.
    fn is_latest_action(&self, write: &WriteView) -> bool {
        let outages = self.session.summary().outages().iter();
        let mut ends = outages.filter_map(|outage| outage.to);
        let recovered = ends.any(|end| (write.called..=self.session.now()).contains(&end.time));
        !recovered
            && self
                .session
                .last_action()
                .is_some_and(|it| it.time == write.called)
    }

    fn running(&self) -> usize {
        nodes(self.world).count()
    }

    fn unavailable(&self) -> Status {
        let running = [("running", word(self.running()))];
        if self.running() == 0 {
            return self.say(key!("status.all-down"), &[]);
        }
        if self.running() < majority(self.voters) {
            return self.say(key!("status.no-quorum"), &running);
        }
        if !nodes(self.world).any(|node| reaches_quorum(self.world, node)) {
            return self.say(key!("status.no-side"), &[]);
        }
        let mut members = self.world.members().map(Member::id);
        let crashed = members.find(|id| crashed_as_leader(self.session, *id));
        match (leading(self.world).map(Node::id), crashed) {
            (Some(old), _) if self.is_partitioned() => self.say(
                key!("status.leader-cut-off"),
                &[("leader", self.member(old))],
            ),
            (None, Some(old)) if !self.is_partitioned() => self.say(
                key!("status.leader-crashed"),
                &[("leader", self.member(old))],
            ),
            _ => self.say(key!("status.awaiting-election"), &[]),
        }
    }

    fn available(&self, leader: &Node) -> Status {
        let values = &self.replication.values;
        let leads = ("leader", self.member(leader.id()));
        if let Some(stale) = values.iter().find(|value| value.is_stale_leader) {
            let fills = [leads, ("member", self.member(stale.member))];
            return self.say(key!("status.stale-leader"), &fills);
        }
        if let Some(side) = self.replication.sides.iter().find(|side| side.has_quorum) {
            let fills = [leads, ("running", word(side.running))];
            return self.say(key!("status.partitioned"), &fills);
        }
        let last_action = self.session.last_action().map(|recorded| recorded.action);
        let is_behind = |node: &Node| node.applied_index() < leader.commit_index();
        match last_action {
            Some(Action::Heal) if !self.world.is_converged() => {
                return self.say(key!("status.healed"), &[leads]);
            }
            Some(Action::Restart { member })
                if nodes(self.world).any(|node| node.id() == member && is_behind(node)) =>
            {
                let fills = [leads, ("member", self.member(member))];
                return self.say(key!("status.catching-up"), &fills);
            }
            Some(Action::Heal) => {
                if let Some(write) = self.discarded_by_healing() {
                    return self.say_of(write, key!("status.discarded"), &[]);
                }
            }
            _ => {}
        }
        let running = values.iter().filter(|it| is_running(self.world, it.member));
        let applied = self
            .replication
            .value(leader.id())
            .and_then(|it| it.applied.as_ref());
        let agreeing = running.filter(|it| it.applied.as_ref() == applied).count();
        let value = truncate(applied.map_or("", String::as_str), VALUE_COLUMNS);
        let fills = [
            leads,
            ("running", word(self.running())),
            ("copies", word(agreeing)),
            ("value", Span::Code(format!("{KEY} = {value}"))),
        ];
        let text = if applied.is_none() && self.running() == self.voters {
            key!("status.no-value")
        } else if self.voters == 1 {
            key!("status.alone")
        } else if self.running() < self.voters {
            key!("status.degraded")
        } else {
            key!("status.healthy")
        };
        Status {
            is_steady: true,
            ..self.say(text, &fills)
        }
    }

    /// Returns the newest discarded write among those of the partition that has just healed.
    fn discarded_by_healing(&self) -> Option<&WriteView> {
        let earlier = self.session.past_actions().skip(1);
        let mut earlier = earlier.filter(|recorded| recorded.action == Action::Heal);
        let since = earlier.next().map(|recorded| recorded.time);
        let mut recent = self.writes.iter().take_while(|it| Some(it.called) > since);
        recent.find(|write| write.state == WriteState::Discarded)
    }
}

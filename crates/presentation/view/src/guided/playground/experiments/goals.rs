//! The goals of an experiment's steps, and the search for them in a run.

use super::Step;
use super::network::{FaultPeriod, Situation};
use crate::facts::entries::{find_commit, markers_newest_first};
use crate::facts::reachability::leader_with_quorum;
use crate::facts::write_state::EntryId;
use crate::guided::playground::KEY;
use crate::model::operation_lookup::find_operation;
use crate::requests::request_views::{ClientCommand, RequestView};
use crate::requests::writes::{DropCause, Response, WriteState, WriteView};
use quorum_cluster::{ClientId, OperationId, Packet};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{EntryOutcome, MarkerKind, Session};

/// The condition that completes a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Goal {
    Holds(State),
    Observed(Observation),
}

/// A goal that has to hold at the playhead, so its prompt returns if the student undoes it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum State {
    Paused,
    /// Exactly this many members are down.
    Down(usize),
    /// The network has sides of these sizes.
    Split(&'static [usize]),
    /// A put is pending.
    Writing,
    /// Both clients have put the same key at overlapping times, and at least one is still waiting.
    Racing,
    /// A put is in flight from a follower to the leader.
    Forwarding,
    /// A put is on the disks of a majority, but the leader that appended it hasn't committed it yet.
    PersistedOnMajority,
}

/// A goal that is found in the past, and also completes the states before it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Observation {
    /// A request succeeded, and its member was in the situation all the while.
    Succeeds(ClientCommand, Situation),
    TimesOut(ClientCommand, Situation),
    /// Two racing puts succeeded.
    Raced,
    /// The leader crashed after a put was sent, and before it arrived.
    LostWithLeader,
    /// The leader crashed between appending a put and committing it, and a later leader committed it.
    SurvivedLeader,
    /// All members were down at once.
    AllMembersDown,
}

/// The part of a run that an experiment has accounted for.
pub(super) struct Progress<'a> {
    pub session: &'a Session,
    /// The recent requests, newest first.
    requests: &'a [RequestView],
    periods: Vec<FaultPeriod>,
    /// The time of the last observation, or else the end of the setup.
    since: SimTime,
    /// The key of the last observed request. Reads must use it.
    pub key: &'a str,
    /// The values that the observed requests wrote or read. `None` for a key that was not found.
    pub values: Vec<Option<&'a str>>,
    /// The last committed write of a race's key, if it comes after both racing puts.
    pub later_winner: Option<&'a WriteView>,
}

impl<'a> Progress<'a> {
    /// Starts after the first `setup_requests` requests of the run.
    pub(crate) fn new(
        session: &'a Session,
        requests: &'a [RequestView],
        setup_requests: usize,
    ) -> Self {
        let count = requests.partition_point(|it| it.header().operation.0 > setup_requests as u64);
        Progress {
            session,
            requests: &requests[..count],
            periods: FaultPeriod::all(session),
            since: SimTime::ZERO,
            key: KEY,
            values: Vec::new(),
            later_winner: None,
        }
    }

    /// Collects the observations, and returns the index of the first step that is not complete.
    pub(crate) fn advance(&mut self, steps: &[Step], is_paused: bool) -> usize {
        let mut current = 0;
        for (index, step) in steps.iter().enumerate() {
            match step.goal {
                Goal::Holds(state) if self.holds(state, is_paused) => {}
                Goal::Holds(_) => continue,
                Goal::Observed(observation) => match self.observe(observation) {
                    Some(time) => self.since = time,
                    None => break,
                },
            }
            current = index + 1;
        }
        current
    }

    pub(crate) fn faults(&self) -> &FaultPeriod {
        &self.periods[self.periods.len() - 1]
    }

    /// Returns the requests since the last observation, oldest first.
    pub(crate) fn new_requests(&self) -> impl Iterator<Item = &'a RequestView> + use<'a> {
        let since = self.since;
        self.requests
            .iter()
            .rev()
            .filter(move |it| it.header().sent_at >= since)
    }

    pub(crate) fn new_puts(&self) -> impl Iterator<Item = &'a WriteView> + use<'a> {
        self.new_requests()
            .filter_map(RequestView::as_write)
            .filter(|it| !it.is_delete)
    }

    /// Returns whether a client's last write was lost, so that its field still has that value.
    pub(crate) fn has_lost_write(&self, client: ClientId) -> bool {
        let mut writes = self.requests.iter().filter_map(RequestView::as_write);
        writes
            .find(|it| it.client == client)
            .is_some_and(|it| matches!(it.state, WriteState::RequestLost(_)))
    }

    /// Returns the oldest new put that can still succeed.
    pub(crate) fn pending_put(&self) -> Option<&'a WriteView> {
        self.new_puts().find(|it| is_in_flight(it))
    }

    /// Returns whether a request is of the given kind, and its member has been in the situation while it was pending.
    pub(crate) fn matches(
        &self,
        request: &RequestView,
        command: ClientCommand,
        situation: Situation,
    ) -> bool {
        let header = request.header();
        let first = self
            .periods
            .partition_point(|it| it.since <= header.sent_at)
            - 1;
        let end = self.response_time(header.operation);
        header.command == command
            && (command == ClientCommand::Write || header.key == self.key)
            && self.periods[first..]
                .iter()
                .all(|it| it.since >= end || it.matches_situation(situation, header.via))
    }

    fn holds(&self, state: State, is_paused: bool) -> bool {
        let (world, faults) = (self.session.world(), self.faults());
        let mut pending = self.new_puts().filter(|it| is_in_flight(it));
        let leader = leader_with_quorum(world).map(|it| it.id());
        match state {
            State::Paused => is_paused,
            State::Down(count) => faults.down.len() == count,
            State::Split(sizes) => faults.has_sides(sizes),
            State::Writing => pending.next().is_some(),
            State::Racing => pending.any(|put| {
                self.concurrent_puts(put)
                    .any(|it| is_in_flight(it) || has_succeeded(it))
            }),
            State::Forwarding => pending.any(|put| {
                let mut packets = world.messages_in_flight().map(|(_, it)| &*it.payload);
                packets.any(|it| {
                    matches!(it, Packet::Raft(sent) if Some(sent.to) == leader)
                        && it.carries_request(put.operation)
                })
            }),
            State::PersistedOnMajority => pending.any(|put| {
                let outcome = EntryId::of_write(self.session, put.operation).map(|it| it.1);
                put.state == WriteState::Replicating
                    && !put.is_counted_from_disks
                    && matches!(outcome, Some(EntryOutcome::Certain(_)))
            }),
        }
    }

    /// Finds the earliest instance of an observation, notes its values and returns its time.
    fn observe(&mut self, goal: Observation) -> Option<SimTime> {
        let (put, time) = match goal {
            Observation::Succeeds(command, situation)
            | Observation::TimesOut(command, situation) => {
                let has_response = |response| match goal {
                    Observation::Succeeds(..) => matches!(response, Response::Ok(_)),
                    _ => response == Response::TimedOut,
                };
                let found = self.new_requests().filter(|it| {
                    has_response(it.header().response) && self.matches(it, command, situation)
                });
                let request = found.min_by_key(|it| self.response_time(it.header().operation))?;
                let time = self.response_time(request.header().operation);
                match request {
                    RequestView::Write(put) => (put, time),
                    RequestView::Read(read) => {
                        self.values
                            .extend(read.result.as_ref().map(|it| it.value.as_deref()));
                        return Some(time);
                    }
                }
            }
            Observation::Raced => {
                let index = |put: &WriteView| self.session.summary().entry_for_write(put.operation);
                let (first, second) =
                    self.new_puts()
                        .filter(|it| has_succeeded(it))
                        .find_map(|put| {
                            Some((
                                put,
                                self.concurrent_puts(put)
                                    .find(|it| has_succeeded(it) && index(it) > index(put))?,
                            ))
                        })?;
                self.values.push(Some(&first.value));
                let writes = self.new_requests().filter_map(RequestView::as_write);
                self.later_winner = writes
                    .filter(|it| {
                        it.key == second.key && it.state.is_committed() && index(it) > index(second)
                    })
                    .max_by_key(|it| index(it));
                (second, self.response_time(second.operation))
            }
            Observation::LostWithLeader => self.new_puts().find_map(|put| match put.state {
                WriteState::RequestLost(DropCause::SentToDeadLeader(leader)) => {
                    Some((put, self.next_crash(leader, put.sent_at)?.after(1)))
                }
                _ => None,
            })?,
            Observation::SurvivedLeader => self
                .new_puts()
                .find_map(|put| Some((put, self.commit_after_crash(put)?)))?,
            Observation::AllMembersDown => {
                let members = self.session.options().members;
                let mut cuts = self.periods.iter().filter(|it| it.down.len() == members);
                return cuts.find(|it| it.since >= self.since).map(|it| it.since);
            }
        };
        self.values.push(Some(&put.value));
        self.key = &put.key;
        Some(time)
    }

    /// Returns the other client's puts of the same key that were pending together with `put`.
    fn concurrent_puts(&self, put: &WriteView) -> impl Iterator<Item = &'a WriteView> {
        self.new_puts().filter(move |other| {
            other.client != put.client
                && other.key == put.key
                && other.sent_at < self.response_time(put.operation)
                && put.sent_at < self.response_time(other.operation)
        })
    }

    /// Returns the time at which a put committed, if the leader that appended it had crashed before.
    fn commit_after_crash(&self, put: &WriteView) -> Option<SimTime> {
        let (entry, _) =
            EntryId::of_write(self.session, put.operation).filter(|_| put.state.is_committed())?;
        let (_, committed) = find_commit(self.session, entry.index)?;
        let crashed = markers_newest_first(self.session).find_map(|marker| match marker.what {
            MarkerKind::Elected(id, term) if term == entry.term => {
                self.next_crash(id, marker.at.time)
            }
            _ => None,
        })?;
        (crashed < committed).then_some(committed)
    }

    /// Returns the time of a member's first crash from `time` on, or `None` if it was down already.
    fn next_crash(&self, member: NodeId, time: SimTime) -> Option<SimTime> {
        let first = self
            .periods
            .partition_point(|it| it.since < time)
            .saturating_sub(1);
        let down = self.periods[first..]
            .iter()
            .find(|it| it.down.contains(&member))?;
        Some(down.since).filter(|since| *since >= time)
    }

    /// Returns the time of a request's response, or the end of time while it is pending.
    fn response_time(&self, id: OperationId) -> SimTime {
        let returned =
            find_operation(self.session.operations(), id).and_then(|it| it.returned.as_ref());
        returned.map_or(SimTime(u64::MAX), |(at, _)| *at)
    }
}

/// Returns whether a put is pending and can still succeed.
pub(super) fn is_in_flight(put: &WriteView) -> bool {
    put.response == Response::Waiting
        && !matches!(
            put.state,
            WriteState::RequestLost(_) | WriteState::Discarded
        )
}

fn has_succeeded(put: &WriteView) -> bool {
    matches!(put.response, Response::Ok(_))
}

//! A write as its client sees it: the way to the leader, and the response. `commits` covers its time in the log.

use crate::explanations::narrator::context::{ClientRequest, Facts};
use crate::explanations::narrator::placeholders::Placeholders;
use crate::explanations::narrator::statement::{
    CLIENT, LEADER, Statement, StopPolicy, new_statement, why,
};
use crate::facts::entries::latest_election;
use crate::facts::reachability::reachable_members;
use crate::facts::readiness::will_commit_writes;
use crate::facts::write_state::{DropCause, EntryId, WriteState, drop_cause, write_state};
use crate::model::members::node_of;
use crate::model::operation_lookup::is_retried;
use quorum_cluster::{Action, CallResponseBody, Operation, Outcome, Packet, TraceEventKind};
use quorum_kv::{Request, ResponseBody};
use quorum_raft::{Event, NodeId};
use quorum_words::key;

#[derive(Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(strum::VariantNames))]
pub(in crate::explanations::narrator) enum WriteClaim {
    /// The write is in no log yet, and is in flight to its member or queued there.
    Sending(ClientRequest),
    /// The write is in no log yet. Its member has forwarded it to `leader`, which may no longer lead.
    Forwarded {
        write: ClientRequest,
        leader: NodeId,
    },
    /// The write is in no log yet, and is in flight to or from a member that is now down.
    SentToDownMember(ClientRequest),
    /// The write's member is down, and the client keeps trying to connect.
    Reconnecting(ClientRequest),
    /// The write is in no log, and its member doesn't know of a leader.
    AwaitsLeader(ClientRequest),
    /// The write reached no log, and never will.
    Lost {
        write: ClientRequest,
        cause: DropCause,
    },
    /// The write is lost, but `leader` will commit another one that is sent to the same member.
    CanRetry {
        write: ClientRequest,
        cause: DropCause,
        leader: NodeId,
    },
    /// The client has just given up on a write, with an error that leaves its outcome open.
    GaveUp(ClientRequest),
    /// The client has just received the OK for a put or a delete, which a quorum of `voters` members committed.
    Succeeded {
        write: ClientRequest,
        entry: EntryId,
        voters: usize,
        /// Whether the key existed, if the write deletes one key.
        has_deleted: Option<bool>,
    },
}

impl WriteClaim {
    #[rustfmt::skip]
    pub(crate) fn describe(&self, args: &mut Placeholders) -> Statement {
        match *self {
            Self::Sending(write) => {
                args.request(write);
                new_statement(key!("status.sending"), why!("answer.sending?", "answer.sending", LEADER, ANY_MEMBER)).about_request(write)
            }
            Self::Forwarded { write, leader } => {
                args.request(write).leader(leader);
                new_statement(key!("status.forwarding"), why!("answer.forwarding?", "answer.forwarding", LEADER, ANY_MEMBER))
                    .with_gist_message(key!("status.sending")).with_stop_policy(StopPolicy::Always).about_request(write)
            }
            Self::SentToDownMember(write) => {
                args.request(write);
                new_statement(key!("status.sent-to-down"), why!("answer.sent-to-down?", "answer.sent-to-down", CLIENT, ANY_MEMBER)).about_request(write)
            }
            Self::Reconnecting(write) => {
                args.request(write);
                new_statement(key!("status.member-down"), why!("answer.member-down?", "answer.member-down", CLIENT, ANY_MEMBER)).about_request(write)
            }
            Self::AwaitsLeader(write) => {
                args.request(write);
                new_statement(key!("status.no-leader"), why!("answer.no-leader?", "answer.no-leader", LEADER, ANY_MEMBER)).about_request(write)
            }
            Self::Lost { write, cause } => describe_loss(cause, args.request(write)).about_request(write).warning(),
            Self::CanRetry { write, cause, leader } => {
                args.request(write).leader(leader);
                let answer = match cause {
                    DropCause::CutLinkToLeader(_) => why!("answer.retry?", "answer.retry-dropped", CLIENT, SPLIT_NETWORK),
                    _ => why!("answer.retry?", "answer.retry", CLIENT, LEADER_CRASHES),
                };
                new_statement(key!("status.retry"), answer).about_request(write)
            }
            Self::GaveUp(write) => {
                args.request(write);
                new_statement(key!("status.gave-up"), why!("answer.gave-up?", "answer.gave-up", CLIENT, ANY_MEMBER)).about_request(write)
            }
            Self::Succeeded { write, entry, voters, has_deleted } => {
                args.request(write).voters(voters);
                let message = match has_deleted {
                    Some(true) => key!("status.ok-deleted"),
                    Some(false) => key!("status.ok-nothing-deleted"),
                    None if voters <= 2 => key!("status.ok-from-all"),
                    None => key!("status.ok"),
                };
                new_statement(message, why!("answer.ok?", "answer.ok", CLIENT, MAJORITY_COMMIT)).about_entry(entry).good()
            }
        }
    }
}

#[rustfmt::skip]
fn describe_loss(cause: DropCause, args: &mut Placeholders) -> Statement {
    match cause {
        DropCause::CutLinkToLeader(leader) => {
            args.leader(leader);
            new_statement(key!("status.dropped"), why!("answer.dropped?", "answer.dropped", CLIENT, SPLIT_NETWORK))
        }
        DropCause::SentToDeadLeader(leader) => {
            args.leader(leader);
            new_statement(key!("status.lost-crashed-leader"), why!("answer.lost?", "answer.lost-crashed-leader", CLIENT, LEADER_CRASHES))
        }
        DropCause::SentToFormerLeader(leader) => {
            args.leader(leader);
            new_statement(key!("status.lost-former-leader"), why!("answer.lost?", "answer.lost-former-leader", CLIENT, ANY_MEMBER))
        }
        DropCause::NoLeader | DropCause::Other => new_statement(key!("status.lost"), why!("answer.lost?", "answer.lost", CLIENT, ANY_MEMBER)),
    }
}

impl Facts<'_> {
    /// Reports the oldest write that is on its way to a log.
    pub(crate) fn write_in_flight(&self) -> Option<WriteClaim> {
        let (operation, _) = self
            .recent_writes()
            .filter(|(_, state)| *state == WriteState::Sending)
            .last()?;
        let write = ClientRequest::new(operation);
        if node_of(self.world, write.via).is_none() {
            return Some(WriteClaim::SentToDownMember(write));
        }
        let forwarded = self
            .events_since_call(operation)
            .find_map(|fact| match fact {
                TraceEventKind::Sent { packet, .. } if packet.carries_request(write.id) => {
                    match &**packet {
                        Packet::Raft(sent) => Some(WriteClaim::Forwarded {
                            write,
                            leader: sent.to,
                        }),
                        _ => None,
                    }
                }
                _ => None,
            });
        Some(forwarded.unwrap_or(WriteClaim::Sending(write)))
    }

    /// Reports a pending write that is in no log, and is not on its way to one.
    pub(crate) fn stuck_write(&self, operation: &Operation) -> Option<WriteClaim> {
        let write = ClientRequest::new(operation);
        match write_state(self.session, operation) {
            WriteState::Reconnecting => Some(WriteClaim::Reconnecting(write)),
            WriteState::NoLeader => Some(WriteClaim::AwaitsLeader(write)),
            WriteState::RequestLost(_) if operation.returned.is_none() => Some(WriteClaim::Lost {
                write,
                cause: drop_cause(self.session, operation),
            }),
            _ => None,
        }
    }

    /// Reports a write that has ended with an error that leaves its outcome open.
    pub(crate) fn gave_up(&self, operation: &Operation) -> Option<WriteClaim> {
        let is_open = matches!(operation.returned, Some((_, Outcome::Failed(error))) if !error.is_definite_failure());
        (is_open && operation.request()?.is_write() && !is_retried(self.session, operation))
            .then(|| WriteClaim::GaveUp(ClientRequest::new(operation)))
    }

    /// Keeps reporting a write's error, unless there is news about the cluster.
    pub(crate) fn lingering_error(&self) -> Option<WriteClaim> {
        let (write, _) = self.leader.and(self.lingering_request())?;
        let (at, _) = write.returned.as_ref()?;
        self.gave_up(write)
            .filter(|_| !self.has_leader_changed_since(*at))
    }

    /// Reports the OK for a put or a delete, unless a membership change leaves its quorum in doubt.
    pub(crate) fn success(&self, operation: &Operation) -> Option<WriteClaim> {
        let (_, Outcome::Answered(answer)) = operation.returned.as_ref()? else {
            return None;
        };
        let CallResponseBody::Store(response) = &answer.body else {
            return None;
        };
        let has_deleted = match (operation.request()?, &response.body) {
            (Request::Put(_), _) => None,
            (Request::DeleteRange(delete), ResponseBody::DeleteRange(result)) => {
                delete.range_end.is_empty().then_some(result.deleted > 0)
            }
            _ => return None,
        };
        let conf = node_of(self.world, operation.member)
            .map_or_else(|| self.world.conf_state(), |it| it.conf().clone());
        let changes_voters = |fact: &TraceEventKind| {
            matches!(
                fact,
                TraceEventKind::Learned {
                    event: Event::ConfChanged { .. },
                    ..
                }
            )
        };
        let is_stable = conf.voters_outgoing.is_empty()
            && !self.events_since_call(operation).any(changes_voters);
        is_stable.then_some(WriteClaim::Succeeded {
            write: ClientRequest::new(operation),
            entry: EntryId::of_write(self.session, operation.id)?.0,
            voters: conf.voters.len(),
            has_deleted,
        })
    }

    /// Reports the latest OK, provided that the write in `entry` has had its own.
    pub(crate) fn success_since(&self, entry: EntryId) -> Option<WriteClaim> {
        let answered = || {
            self.recent_requests().filter(|it| {
                it.call.is_write() && matches!(it.returned, Some((_, Outcome::Answered(_))))
            })
        };
        answered().find(|it| Some(it.id) == entry.write)?;
        self.success(answered().max_by_key(|it| it.returned.as_ref().map(|(at, _)| *at))?)
    }

    fn events_since_call(&self, operation: &Operation) -> impl Iterator<Item = &TraceEventKind> {
        self.session
            .trace()
            .between(operation.called, self.session.now().after(1))
            .map(|it| &it.fact)
    }

    /// Suggests sending a lost put again, once that would work and until the user does something else.
    pub(crate) fn retry_hint(&self) -> Option<WriteClaim> {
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
            && matches!(write.request(), Some(Request::Put(_)))
            && is_current
            && leader.conf().is_voter(write.member)
            && leader.commit_index() == leader.last_index()
            && will_commit_writes(self.world, leader);
        is_due.then(|| WriteClaim::CanRetry {
            cause: drop_cause(self.session, write),
            write: ClientRequest::new(write),
            leader: leader.id(),
        })
    }
}

//! Fills the placeholders of a message with a claim's members, entry and counts.

use super::claim::{Claim, ClientRequest, Health, QuorumLoss};
use crate::facts::attempts::attempt_number;
use crate::facts::quorum_meter::Tally;
use crate::facts::shown_key::is_clear_without_key;
use crate::facts::write_state::{DropCause, EntryId};
use crate::frame::TextSpan;
use crate::member_names::Names;
use crate::members::term_of;
use crate::operation_lookup::find_operation;
use crate::wording::describe::entry_range_text;
use crate::wording::labels::{client_name, format_call, lossy_text};
use crate::wording::spans::{text_span, tr_spans};
use crate::wording::text_width::{truncate, truncate_key};
use quorum_cluster::OperationId;
use quorum_kv::Request;
use quorum_raft::{NodeId, VoteRefusal};
use quorum_timeline::Session;
use quorum_words::{Key, TemplatePart, template_parts, tr};
use std::fmt::Display;

/// The maximum width of a key or value, and of a whole command, in monospace columns.
const MAX_VALUE_WIDTH: usize = 12;
const MAX_COMMAND_WIDTH: usize = 32;

/// The values for the placeholders of a claim's messages.
pub(super) struct Placeholders<'a> {
    session: &'a Session,
    values: Vec<(&'static str, TextSpan)>,
    /// The number that tells a write apart from identical ones, if there are any.
    attempt: Option<usize>,
}

impl<'a> Placeholders<'a> {
    pub fn new(session: &'a Session, claim: &Claim) -> Placeholders<'a> {
        let mut all = Placeholders {
            session,
            values: Vec::new(),
            attempt: None,
        };
        all.add_claim(claim);
        // The first value of a name wins, so this only provides the counts that the claim lacks.
        let conf = session.world().conf_state();
        let noun = if conf.learners.is_empty() {
            tr!("status.members")
        } else {
            tr!("status.voters")
        };
        all.tally(&Tally::new(&conf.voters, &[]))
            .text("members", &noun);
        all
    }

    /// Translates a message, and capitalizes its first word unless that is a name or a value.
    pub fn fill(&self, key: Key) -> Vec<TextSpan> {
        let is_filled = |part| !matches!(part, TemplatePart::Place(name) if self.values.iter().all(|it| it.0 != name));
        debug_assert!(
            template_parts(key).all(is_filled),
            "{key:?} has an unknown placeholder"
        );
        let mut spans = tr_spans(key, &self.values);
        spans.retain(|span| !matches!(span, TextSpan::Text(text) if text.is_empty()));
        if let Some((n, at)) = self
            .attempt
            .zip(spans.iter().position(|it| matches!(it, TextSpan::Code(_))))
        {
            spans.insert(
                at + 1,
                TextSpan::Text(format!(" {}", tr!("status.attempt", n = n))),
            );
        }
        if let Some(TextSpan::Text(text)) = spans.first_mut()
            && let Some(initial) = text.get_mut(..1)
        {
            initial.make_ascii_uppercase();
        }
        spans
    }

    fn add_claim(&mut self, claim: &Claim) -> &mut Self {
        match claim {
            Claim::Event(_) | Claim::Failure(_) | Claim::Kubernetes(_) => self,
            Claim::VoteDenied {
                voter,
                candidate,
                term,
                pre,
                reason,
                candidate_last,
            } => {
                let vote = if *pre {
                    tr!("status.a-pre-vote")
                } else {
                    tr!("status.a-vote")
                };
                self.member("member", *voter)
                    .member("candidate", *candidate);
                self.text("index", &candidate_last.0)
                    .text("old", &candidate_last.1);
                self.text("term", term).text("vote", &vote).refusal(reason)
            }
            Claim::AppendRejected {
                member,
                leader,
                index,
                expected,
                found,
                ..
            } => {
                self.member("member", *member)
                    .leader(*leader)
                    .text("index", index);
                self.text("term", expected)
                    .text("old", &found.unwrap_or_default())
            }
            Claim::BacksUp {
                leader,
                member,
                next,
            } => self
                .leader(*leader)
                .member("member", *member)
                .text("index", next),
            Claim::Truncated {
                member,
                leader,
                from,
                to,
            } => {
                self.member("member", *member)
                    .leader(*leader)
                    .text("index", from);
                self.text("entries", &entry_range_text(Some((*from, *to))))
            }
            Claim::Restarted { member, term, last } => self
                .member("member", *member)
                .text("term", term)
                .text("index", last),
            Claim::SteppedDown {
                member,
                higher_term,
            } => {
                let (other, term) = higher_term.unwrap_or_default();
                self.member("member", *member)
                    .member("other", other)
                    .text("new", &term)
            }
            Claim::Sending {
                write,
                leader: Some(leader),
            }
            | Claim::CanRetry { write, leader, .. }
            | Claim::Lost {
                write,
                cause:
                    DropCause::CutLinkToLeader(leader)
                    | DropCause::SentToDeadLeader(leader)
                    | DropCause::SentToFormerLeader(leader),
            } => self.request(*write).leader(*leader),
            Claim::Sending { write, .. }
            | Claim::Lost { write, .. }
            | Claim::SentToDownMember(write)
            | Claim::Reconnecting(write)
            | Claim::AwaitsLeader(write)
            | Claim::GaveUp(write) => self.request(*write),
            Claim::Read { read, .. } | Claim::ReadWithoutQuorum { read, .. } => self.request(*read),
            Claim::ReadAwaitsCommit {
                read, leader, term, ..
            } => self.request(*read).leader(*leader).text("term", term),
            Claim::ConfirmsRead { read, leader, acks } => {
                self.request(*read).leader(*leader).tally(acks)
            }
            Claim::ReadReturned { read, result, .. } => self
                .read_value(read.id, result.value.as_deref())
                .request(*read),
            Claim::Replicating {
                leader,
                entry,
                acks: tally,
                ..
            }
            | Claim::CannotCommit {
                leader,
                entry,
                reachable: tally,
                ..
            } => self.leader(*leader).entry(*entry).tally(tally),
            Claim::EarlierTerm {
                leader,
                term,
                entry,
                own,
                ..
            } => {
                if let Some((index, acks)) = own {
                    self.text("last", index).tally(acks);
                }
                self.leader(*leader).text("term", term).entry(*entry)
            }
            Claim::Uncommitted { entry, holders, .. } => self.entry(*entry).tally(holders),
            Claim::Committed {
                leader,
                term,
                entry,
                acks,
                ..
            } => self
                .leader(*leader)
                .text("term", term)
                .entry(*entry)
                .tally(acks),
            Claim::Discarded(entry) => self.entry(*entry),
            Claim::Campaign {
                candidate: member,
                term,
                votes,
                ..
            }
            | Claim::Elected {
                leader: member,
                term,
                votes,
            } => self
                .member("member", *member)
                .text("term", term)
                .tally(votes),
            Claim::Rivals {
                term, candidates, ..
            } => {
                let names = self.names();
                let count = |(id, votes): &(NodeId, Tally)| {
                    tr!(
                        "status.has-votes",
                        member = names.member(*id),
                        n = votes.counted_voters.len()
                    )
                };
                let counts: Vec<String> = candidates.iter().map(count).collect();
                self.text("list", &counts.join(", "))
                    .text("n", &counts.len());
                self.text("term", term).tally(&candidates[0].1)
            }
            Claim::NoQuorum { running, cause } => {
                if let QuorumLoss::Partition(sides) = cause {
                    let names = self.names();
                    let sides: Vec<String> = sides
                        .iter()
                        .map(|it| format!("({})", names.comma_separated(it)))
                        .collect();
                    self.text("list", &sides.join(&format!(" {} ", tr!("status.and"))));
                }
                self.tally(running)
            }
            Claim::NoLeader { next } => self.member("member", next.unwrap_or_default()),
            Claim::TwoLeaders {
                leader,
                other,
                term,
            } => self
                .leader(*leader)
                .member("other", *other)
                .text("term", term),
            Claim::LeaderCutOff {
                leader,
                reachable: tally,
            }
            | Claim::LeadsMajority {
                leader,
                side: tally,
            } => self.leader(*leader).tally(tally),
            Claim::StaleLeader {
                member,
                term,
                ahead,
            } => {
                self.member("member", *member).text("term", term);
                self.member("other", ahead.0).text("new", &ahead.1)
            }
            Claim::Blocked { leader, .. } | Claim::LeaderDown(leader) => self.leader(*leader),
            Claim::Behind { leader, members } => {
                self.leader(*leader).member("member", members[0]);
                self.text("n", &members.len()).list(members)
            }
            Claim::Leads {
                leader,
                term,
                health,
            } => self.leader(*leader).text("term", term).health(health),
        }
    }

    fn refusal(&mut self, reason: &VoteRefusal) -> &mut Self {
        match reason {
            VoteRefusal::StaleTerm { current } => self.text("new", current),
            VoteRefusal::AlreadyVoted { vote } => self.member("other", *vote),
            VoteRefusal::KnowsLeader { leader } | VoteRefusal::LeaderIsAlive { leader } => {
                self.leader(*leader)
            }
            VoteRefusal::LogBehind {
                last_index,
                last_term,
            } => self.text("last", last_index).text("new", last_term),
            VoteRefusal::MayHavePromised => self,
        }
    }

    fn health(&mut self, health: &Health) -> &mut Self {
        match health {
            Health::Degraded(running) => self.tally(running),
            Health::Value { key, value, copies } => {
                self.add("value", key_and_value(key, value)).tally(copies)
            }
            Health::LogsMatch(index) | Health::CommitIndex(index) => self.text("index", index),
        }
    }

    fn request(&mut self, request: ClientRequest) -> &mut Self {
        let operation = find_operation(self.session.operations(), request.id);
        let command = || {
            Some(TextSpan::Code(truncate(
                &format_call(&operation?.call),
                MAX_COMMAND_WIDTH,
            )))
        };
        self.attempt = operation.and_then(|it| attempt_number(self.session, it));
        let value = self.put_value(request.id).or_else(command);
        self.values.extend(value.map(|value| ("value", value)));
        self.text("client", &client_name(request.client))
            .member("via", request.via)
    }

    fn read_value(&mut self, read: OperationId, value: Option<&str>) -> &mut Self {
        let key =
            find_operation(self.session.operations(), read).and_then(|it| it.request()?.key());
        let key = key.map(|it| lossy_text(it)).unwrap_or_default();
        let text = match value {
            Some(value) => key_and_value(&key, value),
            None => TextSpan::Code(truncate_key(&key, MAX_VALUE_WIDTH)),
        };
        self.add("value", text)
    }

    fn entry(&mut self, entry: EntryId) -> &mut Self {
        let write = entry
            .write
            .and_then(|id| find_operation(self.session.operations(), id));
        self.attempt = write.and_then(|it| attempt_number(self.session, it));
        let value = entry.write.and_then(|id| self.put_value(id));
        let number = || text_span(entry_range_text(Some((entry.index, entry.index))));
        self.add("value", value.unwrap_or_else(number));
        self.text("index", &entry.index).text("old", &entry.term)
    }

    /// Returns the key and value of a put. The key that the playground and most lessons use goes without saying.
    fn put_value(&self, write: OperationId) -> Option<TextSpan> {
        let Request::Put(put) = find_operation(self.session.operations(), write)?.request()? else {
            return None;
        };
        let (key, value) = (lossy_text(&put.key), lossy_text(&put.value));
        Some(if is_clear_without_key(&key, &value) {
            TextSpan::Code(truncate(&value, MAX_VALUE_WIDTH))
        } else {
            key_and_value(&key, &value)
        })
    }

    fn tally(&mut self, tally: &Tally) -> &mut Self {
        self.text("n", &tally.counted_voters.len())
            .text("total", &tally.voter_count);
        self.text("quorum", &tally.quorum)
            .text("missing", &tally.missing());
        self.list(&tally.counted_voters)
    }

    fn list(&mut self, members: &[NodeId]) -> &mut Self {
        match members {
            [] => self.text("list", &tr!("vital.none")),
            _ => self.text("list", &self.names().comma_separated(members)),
        }
    }

    fn names(&self) -> Names {
        Names::from_world(self.session.world())
    }

    fn leader(&mut self, id: NodeId) -> &mut Self {
        self.member("leader", id)
    }

    fn member(&mut self, name: &'static str, id: NodeId) -> &mut Self {
        self.add(
            name,
            TextSpan::Member(id, term_of(self.session.world(), id)),
        )
    }

    fn text(&mut self, name: &'static str, value: &dyn Display) -> &mut Self {
        self.add(name, text_span(value))
    }

    fn add(&mut self, name: &'static str, value: TextSpan) -> &mut Self {
        self.values.push((name, value));
        self
    }
}

fn key_and_value(key: &str, value: &str) -> TextSpan {
    let (key, value) = (
        truncate_key(key, MAX_VALUE_WIDTH),
        truncate(value, MAX_VALUE_WIDTH),
    );
    TextSpan::Code(format!("{key} = {value}"))
}

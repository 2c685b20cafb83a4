//! The oracle's check of the message card. The card reads the trace, and the oracle applies Figure 2 to the receiver.

use super::oracle::Oracle;
use super::truth::*;
use crate::explanations::inspector::receiver_checks::CheckOutcome::{
    self, Failed, NotNeeded, NotReached, Passed,
};
use crate::explanations::inspector::receiver_checks::ReceiverChecks;
use quorum_cluster::{Packet, TraceEventKind};
use quorum_raft::rules::Rule;
use quorum_raft::{Envelope, Event, Message, Node, Role};

/// A rule's outcome, and the numbers in its detail unless they are not checked.
type Expected = (CheckOutcome, Option<Vec<u64>>);

impl Oracle<'_> {
    /// Checks the card of the message that the last step delivered, and its forecast one step earlier.
    pub(crate) fn check_receiver_checks(&self) {
        let (mut events, mut delivery) = (Vec::new(), None);
        for event in self
            .session
            .trace()
            .iter()
            .rev()
            .take_while(|it| it.step == self.session.steps())
        {
            match &event.fact {
                // The receiver changed or exited in the same step, for another reason.
                TraceEventKind::Learned {
                    event:
                        Event::RoleChanged {
                            role: Role::Candidate | Role::PreCandidate,
                            ..
                        },
                    ..
                }
                | TraceEventKind::Crashed { .. } => return,
                TraceEventKind::Learned { event, .. } => events.push(std::mem::discriminant(event)),
                TraceEventKind::Delivered { flight, packet, .. } => {
                    delivery = Some((*flight, &**packet))
                }
                _ => {}
            }
        }
        let Some((flight, Packet::Raft(sent))) = delivery else {
            return;
        };
        let kind = match sent.message {
            Message::AppendRequest { .. } => "append",
            Message::VoteRequest { .. } => "vote",
            _ => return,
        };
        self.check_once((kind, events), || {
            let card = ReceiverChecks::new(self.session, flight).unwrap();
            let mut past = self.session.clone();
            past.seek_step(self.session.steps() - 1);
            let (before, after) = (node(past.world(), sent.to), node(self.world, sent.to));
            let mut expected = if card.not_reached_reason.is_some() {
                assert_eq!(before.last_index(), after.last_index());
                assert!(after.vote().is_none() || after.vote() == before.vote());
                Vec::new()
            } else {
                apply_figure_2(before, sent)
            };
            expected.resize(card.checks.len(), (NotReached, Some(Vec::new())));
            for ((check, (outcome, numbers)), rule) in card.checks.iter().zip(expected).zip(1..) {
                let shown = check
                    .detail
                    .split(|it: char| !it.is_ascii_digit())
                    .filter_map(|it| it.parse::<u64>().ok());
                assert_eq!(check.outcome, outcome, "{card:?}");
                assert!(numbers.is_none_or(|it| shown.eq(it)), "{card:?}");
                self.note(&format!("{kind} {rule} "), outcome);
            }
            if past
                .world()
                .messages_in_flight()
                .any(|it| it.0 == flight && it.1.held.is_none())
            {
                assert_eq!(
                    ReceiverChecks::new(&past, flight).unwrap().checks,
                    card.checks
                );
            }
        });
    }
}

fn apply_figure_2(node: &Node, sent: &Envelope) -> Vec<Expected> {
    let check = |holds: bool, numbers| (if holds { Passed } else { Failed }, numbers);
    let (term, last) = (sent.term.unwrap(), node.last_index());
    let mut rules = vec![check(
        term >= node.term(),
        Some(vec![term.0, node.term().0]),
    )];
    match sent.message {
        Message::VoteRequest {
            last_index,
            last_term,
            ..
        } => {
            let is_free = term > node.term()
                || node
                    .vote()
                    .map_or(node.leader().is_none(), |it| it == sent.from);
            let own_term = node.term_at(last).unwrap();
            let numbers = if last_term == own_term {
                [last_index.0, last.0]
            } else {
                [last_term.0, own_term.0]
            };
            rules.extend([
                if is_free || node.options().rules.is_on(Rule::OneVotePerTerm) {
                    check(is_free, None)
                } else {
                    (NotNeeded, None)
                },
                check(
                    (last_term, last_index) >= (own_term, last),
                    (numbers != [0, 0]).then(|| numbers.to_vec()),
                ),
            ]);
        }
        // Like etcd, a follower doesn't check entries that it has committed.
        Message::AppendRequest { prev_index, .. } if prev_index < node.commit_index() => {
            rules.push((NotNeeded, Some(vec![node.commit_index().0])))
        }
        Message::AppendRequest {
            prev_index,
            prev_term,
            ref entries,
            commit,
        } => {
            let found = node.term_at(prev_index);
            let numbers = found.map_or(vec![prev_index.0], |it| {
                vec![prev_index.0, it.0, prev_term.0]
            });
            let new = entries
                .iter()
                .find(|it| node.term_at(it.index) != Some(it.term))
                .map(|it| it.index.0);
            let end = prev_index.0 + entries.len() as u64;
            let up_to = |to: u64| match new.filter(|from| *from <= to) {
                Some(from) => (
                    Passed,
                    Some(if from == to {
                        vec![from]
                    } else {
                        vec![from, to]
                    }),
                ),
                None => (NotNeeded, Some(Vec::new())),
            };
            let (old, new) = (node.commit_index().0, commit.0.min(end));
            rules.extend([
                check(
                    found == Some(prev_term),
                    (prev_index.0 > 0).then_some(numbers),
                ),
                up_to(last.0),
                up_to(end),
                if new > old {
                    (Passed, Some(vec![old, new]))
                } else {
                    (NotNeeded, Some(vec![old]))
                },
            ]);
        }
        _ => unreachable!(),
    }
    let reached = rules
        .iter()
        .position(|it| it.0 == Failed)
        .map_or(rules.len(), |at| at + 1);
    rules.truncate(reached);
    rules
}

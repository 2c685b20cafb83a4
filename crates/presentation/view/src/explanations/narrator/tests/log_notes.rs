//! The oracle's checks of the notes beside the rows of the *Logs* view.

use super::oracle::Oracle;
use super::truth::*;
use crate::logs::logs_view::notes::{Note, Notes};
use quorum_cluster::{Member, Packet, TraceEventKind};
use quorum_raft::{Event, Index, Message, Node, NodeId, Role, VoteRefusal, VoteVerdict};

impl Oracle<'_> {
    pub(crate) fn check_log_notes(&self) {
        // Most steps only pass a heartbeat.
        let mut step = self
            .session
            .trace()
            .iter()
            .rev()
            .take_while(|it| it.step == self.session.steps());
        if !step.any(|it| {
            matches!(
                it.fact,
                TraceEventKind::Learned { .. } | TraceEventKind::Acted(_)
            )
        }) {
            return;
        }
        let notes = Notes::new(self.session);
        for member in self.world.visible_members() {
            if let Some(note) = notes.member_note(member) {
                self.check_log_note(member, notes.leader_of(member.id()), &note);
                self.note("note ", note);
            }
        }
    }

    #[track_caller]
    fn assert_has_emitted(&self, id: NodeId, test: impl Fn(&Event) -> bool) {
        let mut recent = self
            .session
            .trace()
            .iter()
            .rev()
            .take_while(|it| self.world.now().since(it.time) <= 400_000);
        assert!(recent.any(|it| matches!(&it.fact, TraceEventKind::Learned { member, event } if *member == id && test(event))));
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn check_log_note(&self, member: &Member, leader: Option<&Node>, note: &Note) {
        let (world, id) = (self.world, member.id());
        let own = || node(world, id);
        let assert_matches_up_to = |last: Index| {
            assert!(own().last_index() >= last);
            assert!(own().entries(..=last).all(|it| {
                leader
                    .unwrap()
                    .entry(it.index)
                    .is_none_or(|theirs| theirs == it)
            }));
        };
        let mut incoming = world.messages_in_flight().filter_map(|(flight, it)| {
            if let Packet::Raft(sent) = &*it.payload {
                (sent.to == id).then_some((flight, &sent.message))
            } else {
                None
            }
        });
        match *note {
            Note::Crashed => assert!(member.server().is_none() && !member.is_shut_down()),
Note::ShutDown => assert!(member.server().is_none() && member.is_shut_down()),
            Note::Paused => assert!(member.settings().paused),
            Note::Partitioned(other) => assert!(node(world, other).role() == Role::Leader && !(world.connected(id, other) && world.connected(other, id))),
            Note::Campaigns { is_pre_vote, votes, voters } => {
                assert_eq!(own().role(), if is_pre_vote { Role::PreCandidate } else { Role::Candidate });
                assert!(voters.is_none_or(|it| it == own().conf().voters.len()));
                let supporters = members_where(world, |it| {
                    let state = it.persistent_state().hard_state;
                    state.term != own().term() || state.vote == Some(id)
                });
                assert!(is_pre_vote || votes <= supporters.len());
            }
            Note::Votes { candidate, is_pre_vote, verdict, candidate_last, own_last, .. } => {
                let is_up_to_date = (candidate_last.1, candidate_last.0) >= (own_last.1, own_last.0);
                assert_eq!(own_last.0, own().last_index());
                assert!(node(world, candidate).term_at(candidate_last.0).is_none_or(|it| it == candidate_last.1));
                match verdict {
                    VoteVerdict::Granted => {
                        assert!(is_up_to_date);
                        self.assert_has_emitted(id, |it| matches!(*it, Event::VoteGranted { candidate: to, pre: is_pre, .. } if (to, is_pre) == (candidate, is_pre_vote)));
                    }
                    VoteVerdict::Refused(why) => {
                        assert!(!(is_up_to_date && matches!(why, VoteRefusal::LogBehind { .. })));
                        self.assert_has_emitted(id, |it| matches!(*it, Event::VoteRefused { candidate: to, reason, .. } if (to, reason) == (candidate, why)));
                    }
                }
            }
            Note::HasVoted(candidate) => assert_eq!((own().vote(), own().term()), (Some(candidate), node(world, candidate).term())),
            Note::AwaitsCommit { index, acks: count, voters, own_term } => {
                let (node, counted) = (leader_node(world, id), acks(own(), index));
                assert!(index > node.commit_index());
                assert_eq!((count, voters), (node.conf().voters.iter().filter(|it| counted.contains(it)).count(), node.conf().voters.len()));
                assert_eq!(own_term, Some(node.term()).filter(|it| node.entry(index).unwrap().term < *it));
                // The engine would have committed any other entry that a majority has.
                assert!(own_term.is_some() || 2 * count <= voters);
            }
            Note::Committed { index, is_new } => {
                assert_eq!(index, own().commit_index());
                if is_new {
                    self.assert_has_emitted(id, |it| *it == Event::Committed { index });
                }
            }
            Note::Rejects { leader, index, found, expected, .. } => {
                self.assert_has_emitted(id, |it| *it == Event::AppendRefused { leader, prev_index: index });
                assert_eq!(found, entry_at(member, index).map(|it| it.term));
                assert!(found != Some(expected) && leader_node(world, leader).term_at(index).is_none_or(|it| it == expected));
            }
            Note::Accepts { last, deleted, .. } => {
                assert_matches_up_to(last);
                if let Some((from, to)) = deleted {
                    self.assert_has_emitted(id, |it| *it == Event::Truncated { from, to });
                }
            }
            Note::InFlight { message_id, previous, last, previous_next_index } => {
                assert!(incoming.any(|it| it.0 == message_id && matches!(it.1, Message::AppendRequest { prev_index, prev_term, entries, .. }
                    if (*prev_index, *prev_term) == previous && prev_index.0 + entries.len() as u64 == last.0)));
                if let Some(next) = previous_next_index {
                    self.assert_has_emitted(leader.unwrap().id(), |it| *it == Event::Mismatched { node: id, prev_index: next.prev(), next_index: previous.0.next() });
                }
            }
            Note::Snapshot { index, is_installed: true } => assert_eq!(own().snapshot_index(), index),
            Note::Snapshot { index, .. } => assert!(incoming.any(|it| matches!(it.1, Message::SnapshotRequest { snapshot } if snapshot.index == index))),
            Note::Matches { index, extra_last_index } => {
                assert_matches_up_to(index);
                assert!(extra_last_index.is_none_or(|it| it == own().last_index() && leader.unwrap().last_index() == index));
            }
        }
    }
}

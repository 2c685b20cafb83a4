//! Localized descriptions of the events that Raft nodes report.

use super::{Arg, SpanBuilder, entry_range_text};
use Arg::{Member, Members, Text};
use quorum_raft::{
    CampaignRefusal, Event, InvalidMessage, NodeId, Role, RoleReason, Term, VoteVerdict,
};
use quorum_words::{Key, key, tr};
use std::fmt::Display;

impl SpanBuilder<'_> {
    /// Appends the description of a Raft event, and returns whether the event is important enough for the status line.
    /// Returns `None` if the event gets no description.
    pub(super) fn push_raft_event(&mut self, member: NodeId, event: &Event) -> Option<bool> {
        // Besides `member`, most templates mention a second member, a value, or both.
        let (is_major, key, other, value): (bool, Key, NodeId, &dyn Display) = match event {
            Event::RoleChanged {
                role,
                term,
                leader,
                reason,
            } => return self.push_role_change(member, *role, *term, *leader, *reason),
            Event::VoteGranted {
                candidate,
                term,
                pre,
            } => {
                let key = match (pre, *candidate == member) {
                    (false, false) => key!("said.votes"),
                    (false, true) => key!("said.votes-itself"),
                    (true, false) => key!("said.would-vote"),
                    (true, true) => key!("said.would-vote-itself"),
                };
                (*candidate != member, key, *candidate, term)
            }
            Event::VoteRefused {
                candidate,
                term,
                pre,
                reason,
            } => {
                let key = if *pre {
                    key!("said.refuses-pre-vote")
                } else {
                    key!("said.refuses-vote")
                };
                let args = [
                    ("member", Member(member)),
                    ("other", Member(*candidate)),
                    ("term", Text(term)),
                    ("reason", Text(&self.names.vote_refusal_text(reason))),
                ];
                self.push_tr(key, &args);
                return Some(true);
            }
            Event::VoteCounted { voter, .. } if *voter == member => return None,
            Event::VoteCounted {
                voter,
                verdict,
                pre,
            } => {
                let key = match (verdict, pre) {
                    (VoteVerdict::Granted, false) => key!("said.counts-vote"),
                    (VoteVerdict::Granted, true) => key!("said.counts-pre-vote"),
                    (VoteVerdict::Refused(_), false) => key!("said.lacks-vote"),
                    (VoteVerdict::Refused(_), true) => key!("said.lacks-pre-vote"),
                };
                (false, key, *voter, &"")
            }
            Event::Appended { first, last } => {
                let range = Some((*first, *last));
                (true, key!("said.appends"), member, &entry_range_text(range))
            }
            Event::Truncated { from, to } => {
                let range = Some((*from, *to));
                (
                    true,
                    key!("said.truncates"),
                    member,
                    &entry_range_text(range),
                )
            }
            Event::Accepted { leader, last } => (false, key!("said.takes-over"), *leader, last),
            Event::AppendRefused { leader, prev_index } => {
                (true, key!("said.refuses-append"), *leader, prev_index)
            }
            Event::StaleMessage { from, term } => (false, key!("said.ignores-late"), *from, term),
            Event::Matched { node, .. } if *node == member => return None,
            Event::Matched { node, match_index } => {
                (false, key!("said.knows-match"), *node, match_index)
            }
            Event::Mismatched {
                node, prev_index, ..
            } => (false, key!("said.knows-mismatch"), *node, prev_index),
            Event::Committed { index } => (false, key!("said.knows-commit"), member, index),
            Event::SnapshotRestored { index, .. } => (true, key!("said.restores"), member, index),
            Event::SnapshotSent { to, index } => (true, key!("said.sends-snapshot"), *to, index),
            Event::Compacted { index } => (true, key!("said.compacts"), member, index),
            Event::Stored { .. } | Event::HeardFrom { .. } | Event::ReadWaits { .. } => {
                return None;
            }
            Event::ReadConfirmed { index, .. } => (false, key!("said.may-answer"), member, index),
            Event::ConfChanged { conf } => {
                let key = key!("said.conf-changed");
                let voters = Members(&conf.voters);
                self.push_tr(key, &[("member", Member(member)), ("voters", voters)]);
                return Some(true);
            }
            Event::ConfChangeIgnored { index } => (true, key!("said.conf-ignored"), member, index),
            Event::ConfChangeRefused { reason } => {
                let key = key!("said.conf-refused");
                (true, key, member, &self.names.localize(reason))
            }
            Event::CampaignRefused { reason } => {
                let key = key!("said.no-campaign");
                (true, key, member, &campaign_refusal_text(*reason))
            }
            Event::Nonsense { from, reason } => {
                let key = key!("said.nonsense");
                (true, key, *from, &invalid_message_text(*reason))
            }
            Event::Dropped { reason } => {
                let key = key!("said.drops-request");
                (true, key, member, &self.names.localize(reason))
            }
            Event::TransferStarted { target } => (true, key!("said.transfers"), *target, &""),
            Event::TransferAborted { target } => {
                (true, key!("said.transfer-aborted"), *target, &"")
            }
        };
        self.push_tr_with_value(key, member, other, value);
        Some(is_major)
    }

    /// Appends the localized message `key`. `member` and `other` fill the placeholders `{member}` and `{other}`.
    /// `value` fills whichever of `{index}`, `{term}`, `{reason}`, `{what}` and `{n}` the message has.
    pub(super) fn push_tr_with_value(
        &mut self,
        key: Key,
        member: NodeId,
        other: NodeId,
        value: &dyn Display,
    ) {
        let mut args = vec![("member", Member(member)), ("other", Member(other))];
        args.extend(["index", "term", "reason", "what", "n"].map(|name| (name, Text(value))));
        self.push_tr(key, &args);
    }

    fn push_role_change(
        &mut self,
        member: NodeId,
        role: Role,
        term: Term,
        leader: Option<NodeId>,
        reason: RoleReason,
    ) -> Option<bool> {
        let mut other = leader.unwrap_or(member);
        let key = match (role, reason) {
            (_, RoleReason::Started) => return None,
            (Role::Leader, _) => key!("said.wins"),
            (Role::PreCandidate, RoleReason::ElectionTimeout) => key!("said.asks-first-timeout"),
            (Role::PreCandidate, _) => key!("said.asks-first"),
            (Role::Candidate, RoleReason::PreVoteWon) => key!("said.campaigns-could-win"),
            (Role::Candidate, RoleReason::ElectionTimeout) => key!("said.campaigns-timeout"),
            (Role::Candidate, _) => key!("said.campaigns"),
            (Role::Follower, RoleReason::LostQuorum) => key!("said.lost-quorum"),
            (Role::Follower, RoleReason::ElectionLost) => key!("said.cannot-win"),
            (Role::Follower, RoleReason::Removed) => key!("said.removed"),
            (Role::Follower, RoleReason::HigherTerm { from }) => {
                other = from;
                key!("said.higher-term")
            }
            (Role::Follower, _) if leader.is_some() => key!("said.follows"),
            (Role::Follower, _) => key!("said.is-follower"),
        };
        // A pre-candidate hasn't incremented its term yet, so show the term that it would campaign in.
        let term = match role {
            Role::PreCandidate => term.next(),
            _ => term,
        };
        self.push_tr_with_value(key, member, other, &term);
        Some(key != key!("said.higher-term"))
    }
}

fn invalid_message_text(reason: InvalidMessage) -> &'static str {
    tr(match reason {
        InvalidMessage::WrongAddress => key!("said.because.wrong-address"),
        InvalidMessage::NoTerm => key!("said.because.no-term"),
        InvalidMessage::SecondLeader => key!("said.because.second-leader"),
        InvalidMessage::Malformed => key!("said.because.malformed"),
        InvalidMessage::BeyondLog => key!("said.because.beyond-log"),
    })
}

fn campaign_refusal_text(reason: CampaignRefusal) -> &'static str {
    tr(match reason {
        CampaignRefusal::Leads => key!("said.because.leads"),
        CampaignRefusal::NotPromotable => key!("said.because.not-promotable"),
        CampaignRefusal::UnappliedChange => key!("said.because.unapplied-change"),
        CampaignRefusal::Promised => key!("said.because.promised"),
        CampaignRefusal::TermsExhausted => key!("said.because.last-term"),
    })
}

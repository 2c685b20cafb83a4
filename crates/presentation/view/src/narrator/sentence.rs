//! Puts a claim into words.

use super::claim::{Blocker, Claim, Health, QuorumLoss};
use super::placeholders::Placeholders;
use crate::facts::quorum_meter::Tally;
use crate::facts::write_state::{DropCause, WriteTone};
use crate::frame::TextSpan;
use crate::inspector::checks::describe_violation;
use crate::member_names::Names;
use quorum_cluster::{TraceEvent, TraceEventKind};
use quorum_raft::VoteRefusal;
use quorum_timeline::Session;
use quorum_words::key;

/// The most candidates whose counts fit into a sentence. The meter shows all of them.
const MAX_LISTED_CANDIDATES: usize = 3;

pub(super) fn sentence(session: &Session, claim: &Claim) -> Vec<TextSpan> {
    let key = match claim {
        Claim::Event(event)
        | Claim::Failure(event)
        | Claim::Read {
            response: Some(event),
            ..
        } => return describe(session, event),
        Claim::Kubernetes(demo) => return vec![TextSpan::Text(demo.text())],

        Claim::VoteDenied { reason, voter, .. } => match reason {
            VoteRefusal::StaleTerm { .. } => key!("status.denied-term"),
            VoteRefusal::AlreadyVoted { .. } => key!("status.denied-voted"),
            VoteRefusal::KnowsLeader { .. } => key!("status.denied-decided"),
            VoteRefusal::LogBehind { .. } => key!("status.denied-log"),
            VoteRefusal::LeaderIsAlive { leader } if leader == voter => {
                key!("status.denied-by-leader")
            }
            VoteRefusal::LeaderIsAlive { .. } => key!("status.denied-heartbeat"),
            VoteRefusal::MayHavePromised => key!("status.denied-lease"),
        },
        Claim::AppendRejected { is_empty: true, .. } => key!("status.rejects-empty"),
        Claim::AppendRejected { found: None, .. } => key!("status.rejects-gap"),
        Claim::AppendRejected { .. } => key!("status.rejects-conflict"),
        Claim::Restarted { .. } => key!("status.restarted"),
        Claim::BacksUp { .. } => key!("status.backs-up"),
        Claim::Truncated { .. } => key!("status.truncates"),
        Claim::SteppedDown {
            higher_term: None, ..
        } => key!("status.check-quorum"),
        Claim::SteppedDown { .. } => key!("status.higher-term"),

        Claim::Sending { write, leader } if leader.is_some_and(|id| id != write.via) => {
            key!("status.forwarding")
        }
        Claim::Sending { .. } => key!("status.sending"),
        Claim::SentToDownMember(_) => key!("status.sent-to-down"),
        Claim::Reconnecting(_) => key!("status.member-down"),
        Claim::AwaitsLeader(_) => key!("status.no-leader"),
        Claim::Lost { cause, .. } => match cause {
            DropCause::CutLinkToLeader(_) => key!("status.dropped"),
            DropCause::SentToDeadLeader(_) => key!("status.lost-crashed-leader"),
            DropCause::SentToFormerLeader(_) => key!("status.lost-former-leader"),
            DropCause::NoLeader | DropCause::Other => key!("status.lost"),
        },
        Claim::CanRetry { .. } => key!("status.retry"),
        Claim::GaveUp(_) => key!("status.gave-up"),
        Claim::Read { .. } => key!("status.reading"),
        Claim::ConfirmsRead { acks, .. } if acks.missing() == 0 => key!("status.read-confirmed"),
        Claim::ConfirmsRead { .. } => key!("status.read-confirming"),
        Claim::ReadWithoutQuorum {
            has_timed_out: true,
            ..
        } => key!("status.read-timed-out"),
        Claim::ReadWithoutQuorum { .. } => key!("status.read-blocked"),
        Claim::ReadAwaitsCommit {
            has_timed_out: true,
            ..
        } => key!("status.read-no-commit-timed-out"),
        Claim::ReadAwaitsCommit { .. } => key!("status.read-no-commit"),
        Claim::ReadReturned { result, .. } => match (&result.value, result.is_stale) {
            (Some(_), false) => key!("status.read-value"),
            (Some(_), true) => key!("status.read-stale"),
            (None, false) => key!("status.read-missing"),
            (None, true) => key!("status.read-missing-stale"),
        },

        Claim::Replicating { acks, .. } if acks.voter_count == 1 => key!("status.persisting"),
        Claim::Replicating { is_sent: false, .. } => key!("status.appended"),
        Claim::Replicating { .. } => key!("status.replicating"),
        Claim::CannotCommit {
            is_durable: true, ..
        } => key!("status.no-majority-durable"),
        Claim::CannotCommit { .. } => key!("status.no-majority"),
        Claim::EarlierTerm {
            own: None,
            has_majority: true,
            ..
        } => key!("status.earlier-term-majority"),
        Claim::EarlierTerm { own: None, .. } => key!("status.earlier-term"),
        Claim::EarlierTerm { .. } => key!("status.earlier-term-counting"),
        Claim::Uncommitted {
            is_durable: true, ..
        } => key!("status.durable"),
        Claim::Uncommitted { .. } => key!("status.uncommitted"),
        Claim::Committed { is_late: true, .. } => key!("status.committed-late"),
        Claim::Committed { entry, term, .. } if entry.term < *term => {
            key!("status.committed-indirectly")
        }
        Claim::Committed { acks, .. } if acks.voter_count == 1 => key!("status.committed-alone"),
        Claim::Committed { acks, .. } if acks.counted_voters.len() > acks.quorum => {
            key!("status.committed-more")
        }
        Claim::Committed { .. } => key!("status.committed"),
        Claim::Discarded(_) => key!("status.discarded"),

        Claim::Campaign { pre: true, .. } => key!("status.pre-vote"),
        Claim::Campaign { votes, .. } if is_campaign_start(session, votes) => {
            key!("status.campaign-start")
        }
        Claim::Campaign { .. } => key!("status.vote"),
        Claim::Rivals { candidates, .. } if candidates.len() > MAX_LISTED_CANDIDATES => {
            key!("status.many-rivals")
        }
        Claim::Rivals { is_split: true, .. } => key!("status.split-vote"),
        Claim::Rivals { .. } => key!("status.rivals"),
        Claim::Elected { .. } => key!("status.elected"),
        Claim::NoQuorum { cause, .. } => match cause {
            QuorumLoss::AllDown => key!("status.all-down"),
            QuorumLoss::TooFewRunning => key!("status.no-quorum"),
            QuorumLoss::Partition(_) => key!("status.no-side"),
            QuorumLoss::Disconnected => key!("status.disconnected"),
        },
        Claim::NoLeader { next: None } => key!("status.awaiting-election"),
        Claim::NoLeader { .. } => key!("status.next-timer"),
        Claim::TwoLeaders { .. } => key!("status.two-leaders"),
        Claim::LeaderDown(_) => key!("status.leader-crashed"),
        Claim::LeaderCutOff { .. } => key!("status.leader-cut-off"),
        Claim::StaleLeader { .. } => key!("status.stale-leader"),
        Claim::Blocked { cause, .. } => match cause {
            Blocker::Paused => key!("status.blocked-paused"),
            Blocker::Alarm => key!("status.blocked-alarm"),
            Blocker::Transfer => key!("status.blocked-transfer"),
            Blocker::SlowDisk => key!("status.slow-disk"),
            Blocker::OwnDisk => key!("status.blocked-disk"),
            Blocker::StalledDisks => key!("status.blocked-disks"),
        },
        Claim::LeadsMajority { .. } => key!("status.partitioned"),
        Claim::Behind { members, .. } if members.len() == 1 => key!("status.one-behind"),
        Claim::Behind { .. } => key!("status.behind"),
        Claim::Leads { health, .. } => match health {
            Health::Degraded(_) => key!("status.degraded"),
            Health::Value { copies, .. } if copies.voter_count == 1 => key!("status.alone"),
            Health::Value { .. } => key!("status.healthy"),
            Health::LogsMatch(_) => key!("status.logs-match"),
            Health::CommitIndex(_) => key!("status.commit-index"),
        },
    };
    Placeholders::new(session, claim).fill(key)
}

/// Returns whether a candidate's own vote is still on its way to disk, and gets a sentence. With pre-vote, an election
/// has enough sentences already.
pub(super) fn is_campaign_start(session: &Session, votes: &Tally) -> bool {
    session.world().uses_paper_preset() && votes.counted_voters.is_empty()
}

pub(super) fn tone(claim: &Claim) -> WriteTone {
    match claim {
        Claim::Committed { .. } => WriteTone::Good,
        Claim::Lost { .. }
        | Claim::ReadWithoutQuorum { .. }
        | Claim::ReadAwaitsCommit { .. }
        | Claim::ReadReturned { .. }
        | Claim::CannotCommit { .. }
        | Claim::NoQuorum { .. }
        | Claim::Rivals { .. } => WriteTone::Warning,
        _ => WriteTone::Neutral,
    }
}

fn describe(session: &Session, event: &TraceEvent) -> Vec<TextSpan> {
    let names = Names::from_world(session.world());
    if let TraceEventKind::Violated(violation) = &event.fact
        && session.checker().discarding_recovery().is_none()
    {
        return vec![TextSpan::Text(describe_violation(
            session, violation, &names,
        ))];
    }
    let description = names.describe_in_session(session, event);
    description.map(|it| it.sentence).unwrap_or_default()
}

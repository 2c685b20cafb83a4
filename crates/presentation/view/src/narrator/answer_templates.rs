//! The question, answer, rule and lesson for each kind of claim.

use super::claim::{Blocker, Claim, Health, QuorumLoss};
use crate::course::*;
use crate::facts::write_state::DropCause;
use Source::{Raft, Text};
use quorum_raft::VoteRefusal;
use quorum_raft::rules::Rule;
use quorum_words::{Key, key};

pub(super) struct AnswerTemplate {
    pub question: Key,
    pub text: Key,
    pub source: Source,
    pub lesson: CourseLesson,
}

/// The rule that an answer cites.
pub(super) enum Source {
    /// A rule that the user can disable.
    Raft(Rule),
    /// Any other rule, with its section in the paper.
    Text(Key),
}

const LEADER: Source = Text(key!("answer.rule.leader"));
const CLIENT: Source = Text(key!("answer.rule.client"));
const COMMIT: Source = Text(key!("answer.rule.commit"));
const ALARM: Source = Text(key!("answer.rule.alarm"));
const TRANSFER: Source = Text(key!("answer.rule.transfer"));

macro_rules! template {
    ($question:literal, $text:literal, $source:expr, $lesson:expr) => {
        AnswerTemplate {
            question: key!($question),
            text: key!($text),
            source: $source,
            lesson: $lesson,
        }
    };
}

/// Returns the template that explains a claim. `is_safe` says whether it may argue from Raft's safety properties.
#[rustfmt::skip]
pub(super) fn template_for(claim: &Claim, is_safe: bool) -> Option<AnswerTemplate> {
    Some(match claim {
        Claim::Event(_) | Claim::Failure(_) | Claim::Kubernetes(_) => return None,
        Claim::VoteDenied { reason, voter, pre, .. } => match reason {
            VoteRefusal::LogBehind { .. } =>
                template!("answer.denied?", "answer.denied-log", Raft(Rule::UpToDateLog), DIFFERENT_LOGS),
            VoteRefusal::StaleTerm { .. } =>
                template!("answer.denied?", "answer.denied-term", Raft(Rule::StepDown), CHOOSING_A_LEADER),
            VoteRefusal::AlreadyVoted { .. } if *pre =>
                template!("answer.denied?", "answer.denied-voted-pre", Raft(Rule::OneVotePerTerm), PRE_VOTE),
            VoteRefusal::AlreadyVoted { .. } =>
                template!("answer.denied?", "answer.denied-voted", Raft(Rule::OneVotePerTerm), TWO_CANDIDATES),
            VoteRefusal::KnowsLeader { .. } =>
                template!("answer.denied?", "answer.denied-decided", Raft(Rule::OneVotePerTerm), TWO_CANDIDATES),
            VoteRefusal::LeaderIsAlive { leader } if leader == voter =>
                template!("answer.denied?", "answer.denied-by-leader", Raft(Rule::LeaderStickiness), PRE_VOTE),
            VoteRefusal::LeaderIsAlive { .. } =>
                template!("answer.denied?", "answer.denied-heartbeat", Raft(Rule::LeaderStickiness), PRE_VOTE),
            VoteRefusal::MayHavePromised =>
                template!("answer.denied?", "answer.denied-lease", Raft(Rule::RestartedVoterWaits), OLD_READS),
        },
        Claim::AppendRejected { is_empty: true, .. } =>
            template!("answer.rejects-empty?", "answer.rejects-empty", Raft(Rule::ConsistencyCheck), CATCHING_UP),
        Claim::AppendRejected { found: None, .. } =>
            template!("answer.rejects?", "answer.rejects-gap", Raft(Rule::ConsistencyCheck), CATCHING_UP),
        Claim::AppendRejected { .. } =>
            template!("answer.rejects?", "answer.rejects-conflict", Raft(Rule::ConsistencyCheck), DIFFERENT_LOGS),
        Claim::Restarted { .. } =>
            template!("answer.restarted?", "answer.restarted", Raft(Rule::DurableVote), CATCHING_UP),
        Claim::BacksUp { .. } =>
            template!("answer.backs-up?", "answer.backs-up", Raft(Rule::ConsistencyCheck), DIFFERENT_LOGS),
        Claim::Truncated { .. } if !is_safe =>
            template!("answer.truncates?", "answer.truncates-unsafe", Raft(Rule::TruncateOnConflict), DIFFERENT_LOGS),
        Claim::Committed { .. } if !is_safe =>
            template!("answer.committed-unsafe?", "answer.committed-unsafe", COMMIT, MAJORITY_COMMIT),
        Claim::Truncated { .. } =>
            template!("answer.truncates?", "answer.truncates", Raft(Rule::TruncateOnConflict), DIFFERENT_LOGS),
        Claim::SteppedDown { higher_term: None, .. } =>
            template!("answer.steps-down?", "answer.check-quorum", Raft(Rule::CheckQuorum), SPLIT_NETWORK),
        Claim::SteppedDown { .. } =>
            template!("answer.steps-down?", "answer.higher-term", Raft(Rule::StepDown), YOU_ARE_INFRA3),
        Claim::Sending { write, leader } if leader.is_some_and(|id| id != write.via) =>
            template!("answer.forwarding?", "answer.forwarding", LEADER, ANY_MEMBER),
        Claim::Sending { .. } =>
            template!("answer.sending?", "answer.sending", LEADER, ANY_MEMBER),
        Claim::SentToDownMember(_) =>
            template!("answer.sent-to-down?", "answer.sent-to-down", CLIENT, ANY_MEMBER),
        Claim::Reconnecting(_) =>
            template!("answer.member-down?", "answer.member-down", CLIENT, ANY_MEMBER),
        Claim::AwaitsLeader(_) =>
            template!("answer.no-leader?", "answer.no-leader", LEADER, ANY_MEMBER),
        Claim::Lost { cause: DropCause::CutLinkToLeader(_), .. } =>
            template!("answer.dropped?", "answer.dropped", CLIENT, SPLIT_NETWORK),
        Claim::Lost { cause: DropCause::SentToDeadLeader(_), .. } =>
            template!("answer.lost?", "answer.lost-crashed-leader", CLIENT, LEADER_CRASHES),
        Claim::Lost { cause: DropCause::SentToFormerLeader(_), .. } =>
            template!("answer.lost?", "answer.lost-former-leader", CLIENT, ANY_MEMBER),
        Claim::Lost { .. } =>
            template!("answer.lost?", "answer.lost", CLIENT, ANY_MEMBER),
        Claim::CanRetry { cause: DropCause::CutLinkToLeader(_), .. } =>
            template!("answer.retry?", "answer.retry-dropped", CLIENT, SPLIT_NETWORK),
        Claim::CanRetry { .. } =>
            template!("answer.retry?", "answer.retry", CLIENT, LEADER_CRASHES),
        Claim::GaveUp(_) =>
            template!("answer.gave-up?", "answer.gave-up", CLIENT, ANY_MEMBER),
        Claim::ConfirmsRead { .. } => template!("answer.read-confirming?", "answer.read-confirming", Raft(Rule::ReadFreshRound), OLD_READS),
        Claim::ReadAwaitsCommit { .. } =>
            template!("answer.read-no-commit?", "answer.read-no-commit", Raft(Rule::ReadAfterOwnCommit), STORED_IS_NOT_COMMITTED),
        Claim::ReadWithoutQuorum { .. } => template!("answer.read-blocked?", "answer.read-blocked", Raft(Rule::ReadFreshRound), OLD_READS),
        Claim::Read { is_serializable: true, .. } | Claim::ReadReturned { is_serializable: true, .. } =>
            template!("answer.read?", "answer.serializable", CLIENT, OLD_READS),
        Claim::Read { .. } | Claim::ReadReturned { .. } =>
            template!("answer.read?", "answer.linearizable", Raft(Rule::ReadFreshRound), OLD_READS),
        Claim::Replicating { acks, .. } if acks.voter_count == 1 =>
            template!("answer.persisting?", "answer.persisting", Raft(Rule::DurableAck), ONE_MEMBER),
        Claim::Replicating { .. } =>
            template!("answer.replicating?", "answer.replicating", COMMIT, MAJORITY_COMMIT),
        Claim::CannotCommit { is_durable: true, .. } =>
            template!("answer.no-majority-durable?", "answer.no-majority-durable", COMMIT, WHEN_CERTAIN),
        Claim::CannotCommit { .. } =>
            template!("answer.no-majority-durable?", "answer.no-majority", COMMIT, SPLIT_NETWORK),
        Claim::EarlierTerm { .. } =>
            template!("answer.earlier-term?", "answer.earlier-term", Raft(Rule::CommitOwnTerm), STORED_IS_NOT_COMMITTED),
        Claim::Uncommitted { is_durable: true, .. } =>
            template!("answer.durable?", "answer.durable", Raft(Rule::UpToDateLog), WHEN_CERTAIN),
        Claim::Uncommitted { .. } =>
            template!("answer.uncommitted?", "answer.uncommitted", COMMIT, DIFFERENT_LOGS),
        Claim::Committed { is_late: true, .. } =>
            template!("answer.committed-late?", "answer.committed-late", CLIENT, WHEN_CERTAIN),
        Claim::Committed { entry, term, .. } if entry.term < *term =>
            template!("answer.committed-indirectly?", "answer.committed-indirectly", Raft(Rule::CommitOwnTerm), STORED_IS_NOT_COMMITTED),
        Claim::Committed { acks, .. } if acks.voter_count == 1 =>
            template!("answer.committed-alone?", "answer.committed-alone", COMMIT, ONE_MEMBER),
        Claim::Committed { .. } =>
            template!("answer.committed?", "answer.committed", COMMIT, MAJORITY_COMMIT),
        Claim::Discarded(_) =>
            template!("answer.discarded?", "answer.discarded", Raft(Rule::TruncateOnConflict), SPLIT_NETWORK),
        Claim::Campaign { pre: true, .. } =>
            template!("answer.pre-vote?", "answer.pre-vote", Raft(Rule::PreVote), PRE_VOTE),
        Claim::Campaign { .. } =>
            template!("answer.vote?", "answer.vote", Raft(Rule::OneVotePerTerm), CHOOSING_A_LEADER),
        Claim::Rivals { is_split: true, .. } =>
            template!("answer.split-vote?", "answer.split-vote", Raft(Rule::RandomTimeouts), TWO_CANDIDATES),
        Claim::Rivals { .. } =>
            template!("answer.rivals?", "answer.rivals", Raft(Rule::RandomTimeouts), TWO_CANDIDATES),
        Claim::Elected { .. } =>
            template!("answer.elected?", "answer.elected", Raft(Rule::OneVotePerTerm), CHOOSING_A_LEADER),
        Claim::NoQuorum { cause, .. } => match cause {
            QuorumLoss::AllDown =>
                template!("answer.all-down?", "answer.all-down", Raft(Rule::MajorityQuorum), HOW_MANY_MAY_FAIL),
            QuorumLoss::TooFewRunning =>
                template!("answer.no-quorum?", "answer.no-quorum", Raft(Rule::MajorityQuorum), HOW_MANY_MAY_FAIL),
            QuorumLoss::Partition(_) =>
                template!("answer.no-quorum?", "answer.no-side", Raft(Rule::MajorityQuorum), SPLIT_NETWORK),
            QuorumLoss::Disconnected =>
                template!("answer.no-quorum?", "answer.disconnected", Raft(Rule::MajorityQuorum), SPLIT_NETWORK),
        },
        Claim::NoLeader { .. } =>
            template!("answer.awaiting-election?", "answer.awaiting-election", Raft(Rule::RandomTimeouts), CHOOSING_A_LEADER),
        Claim::TwoLeaders { .. } =>
            template!("answer.two-leaders?", "answer.two-leaders", Raft(Rule::OneVotePerTerm), YOU_ARE_INFRA3),
        Claim::LeaderDown(_) =>
            template!("answer.leader-crashed?", "answer.leader-crashed", Raft(Rule::RandomTimeouts), LEADER_CRASHES),
        Claim::LeaderCutOff { .. } =>
            template!("answer.leader-cut-off?", "answer.leader-cut-off", LEADER, SPLIT_NETWORK),
        Claim::StaleLeader { .. } =>
            template!("answer.stale-leader?", "answer.stale-leader", Raft(Rule::StepDown), SPLIT_NETWORK),
        Claim::Blocked { cause, .. } => match cause {
            Blocker::Paused =>
                template!("answer.blocked?", "answer.blocked-paused", LEADER, CHOOSING_A_LEADER),
            Blocker::Alarm =>
                template!("answer.blocked-alarm?", "answer.blocked-alarm", ALARM, SNAPSHOTS),
            Blocker::Transfer =>
                template!("answer.blocked?", "answer.blocked-transfer", TRANSFER, CHANGING_MEMBERS),
            Blocker::SlowDisk =>
                template!("answer.persisting?", "answer.slow-disk", Raft(Rule::DurableAck), SLOW_DISKS),
            Blocker::OwnDisk =>
                template!("answer.blocked?", "answer.blocked-disk", Raft(Rule::DurableAck), SLOW_DISKS),
            Blocker::StalledDisks =>
                template!("answer.blocked?", "answer.blocked-disks", Raft(Rule::DurableAck), SLOW_DISKS),
        },
        Claim::LeadsMajority { .. } =>
            template!("answer.partitioned?", "answer.partitioned", Raft(Rule::MajorityQuorum), SPLIT_NETWORK),
        Claim::Behind { .. } =>
            template!("answer.behind?", "answer.behind", Raft(Rule::ConsistencyCheck), CATCHING_UP),
        Claim::Leads { health: Health::Degraded(_), .. } =>
            template!("answer.degraded?", "answer.degraded", LEADER, HOW_MANY_MAY_FAIL),
        Claim::Leads { health: Health::Value { copies, .. }, .. } if copies.voter_count == 1 =>
            template!("answer.alone?", "answer.alone", Raft(Rule::MajorityQuorum), ONE_MEMBER),
        Claim::Leads { .. } =>
            template!("answer.leads?", "answer.leads", Raft(Rule::MajorityQuorum), CHOOSING_A_LEADER),
    })
}

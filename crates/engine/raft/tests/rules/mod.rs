//! Checks for every Raft rule that the failure described in the rule table occurs with the rule disabled, and does not
//! with it enabled.

mod elections;
mod membership;
mod reads;
mod replication;

use crate::cluster::*;
use bytes::Bytes;
use elections::*;
use membership::*;
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::*;
use reads::*;
use replication::*;
use std::sync::Arc;

/// Runs the scenario for `rule` with `rules` enabled, and returns whether the rule's property was violated.
fn violates_property(rule: Rule, rules: Rules) -> bool {
    let base = Options {
        rules,
        ..paper_options()
    };
    let lease = Options {
        check_quorum: true,
        read_mode: ReadMode::LeaseBased,
        ..base.clone()
    };
    match rule {
        Rule::MajorityQuorum => both_halves_elect_leaders(base),
        Rule::OneVotePerTerm => double_vote_elects_two_leaders(base),
        Rule::DurableVote => vote_lost_in_crash_elects_two_leaders(base),
        Rule::VotesOfOwnTerm => stale_votes_elect_two_leaders(base),
        Rule::UpToDateLog => member_missing_committed_entry_wins(base),
        Rule::StepDown => stale_leader_keeps_leading(base),
        Rule::CommitOwnTerm => figure_8_loses_committed_entry(base),
        Rule::ConsistencyCheck => append_violates_log_matching(base),
        Rule::TruncateOnConflict => delayed_append_truncates_log(base),
        Rule::CommitWithinMatch => append_commits_stale_entries(base),
        Rule::SafeHeartbeatCommit => heartbeat_commits_stale_entries(base),
        Rule::MonotonicCommit => delayed_heartbeat_lowers_commit_index(base),
        Rule::MonotonicMatch => delayed_ack_lowers_match_index(base),
        Rule::LearnersDoNotCount => learner_acks_commit_entry(base),
        Rule::DurableAck => acknowledged_entry_is_lost(base),
        Rule::ApplyDurable => entry_is_applied_before_persisted(Options {
            async_storage_writes: true,
            ..base
        }),
        Rule::NoopAtStart => old_entries_stay_uncommitted(base),
        Rule::ReadAfterOwnCommit => new_leader_serves_stale_read(base),
        Rule::ReadFreshRound => stale_leader_serves_stale_read(base),
        Rule::BoundedLease => expired_lease_serves_stale_read(lease),
        Rule::LeaseEndsOnTransfer => lease_after_transfer_serves_stale_read(lease),
        Rule::RestartedVoterWaits => restarted_voter_causes_stale_read(lease),
        Rule::OneChangeAtATime => concurrent_conf_changes_elect_two_leaders(base),
        Rule::ChangeAfterOwnCommit => early_conf_change_loses_committed_entry(Options {
            rules: rules.without(Rule::ConfAtApply),
            ..base
        }),
        Rule::JointMajorities => joint_halves_elect_two_leaders(base),
        Rule::ConfAtApply => truncated_conf_change_stays_active(base),
        Rule::CampaignAfterConf => unapplied_conf_change_elects_two_leaders(base),
        Rule::SnapshotOnlyNewer => delayed_snapshot_lowers_commit_index(base),
        Rule::RandomTimeouts => split_votes_prevent_election(base),
        Rule::PreVote => rejoining_member_disrupts_leader(Options {
            pre_vote: true,
            check_quorum: true,
            ..base
        }),
        Rule::LeaderStickiness => partially_partitioned_member_disrupts_leader(Options {
            check_quorum: true,
            ..base
        }),
        Rule::CheckQuorum => isolated_leader_keeps_leading(Options {
            check_quorum: true,
            ..base
        }),
    }
}

#[test]
fn each_property_is_violated_only_with_its_rule_disabled() {
    let mut wrong = Vec::new();
    for rule in Rule::ALL {
        if violates_property(rule, Rules::all()) {
            wrong.push(format!("{rule:?} is enabled, but its property is violated"));
        }
        if !violates_property(rule, Rules::all().without(rule)) {
            wrong.push(format!("{rule:?} is disabled, but its property holds"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn every_rule_has_info_and_is_found_by_name() {
    for rule in Rule::ALL {
        let info = rule.info();
        assert_eq!(info.rule, rule);
        assert_eq!(Rule::by_name(info.name), Some(rule));
        for text in [info.sentence, info.without] {
            assert!(text.ends_with('.'), "{text}");
        }
        assert!(!info.section.is_empty() && !info.property.is_empty());
        let off = Rules::all().without(rule);
        assert!(!off.is_on(rule) && !off.all_on() && off != Rules::default());
        assert!(off.switched_off().eq([rule]));
        assert_eq!(format!("{off:?}"), format!("all without [{rule:?}]"));
    }
    assert_eq!(Rule::by_name("no such rule"), None);
    assert_eq!(format!("{:?}", Rules::all()), "all");
    assert!(Rules::all().all_on());
    assert_eq!(Rules::all().switched_off().count(), 0);
}

// Helpers for the scenarios.

fn is_leader(cluster: &mut Cluster, number: u64) -> bool {
    cluster.node(number).role() == Role::Leader
}

/// Returns whether both members are leaders of the same term.
fn both_lead_same_term(cluster: &mut Cluster, one: u64, other: u64) -> bool {
    is_leader(cluster, one)
        && is_leader(cluster, other)
        && cluster.node(one).term() == cluster.node(other).term()
}

/// Returns whether the member confirmed read `read` with a read index below the committed `index`.
fn has_stale_read(cluster: &mut Cluster, number: u64, read: u64, index: u64) -> bool {
    let reads = &cluster.member(number).reads;
    (reads.iter()).any(|state| state.read.id == read && state.index < Index(index))
}

fn add_member_with_log(
    cluster: &mut Cluster,
    number: u64,
    terms: &[u64],
    voters: u64,
    options: &Options,
) {
    let entry = |(position, term): (usize, &u64)| Entry {
        term: Term(*term),
        index: Index(position as u64 + 1),
        payload: Payload::Command(Bytes::from(format!("x{term}"))),
    };
    let mut disk = PersistentState::new(ConfState::from_voters((1..=voters).map(NodeId)));
    disk.entries = terms.iter().enumerate().map(entry).collect();
    disk.hard_state.term = Term(terms.last().copied().unwrap_or(0));
    cluster.add(id(number), options.clone(), disk);
}

fn cut_both_directions(cluster: &mut Cluster, one: u64, other: u64) {
    cluster.cut_links.insert((id(one), id(other)));
    cluster.cut_links.insert((id(other), id(one)));
}

/// Runs the cluster, delivering only the messages that `passes` accepts. Returns the withheld messages.
fn stabilize_with_filter(
    cluster: &mut Cluster,
    passes: impl Fn(&Envelope) -> bool,
) -> Vec<Envelope> {
    let mut kept = Vec::new();
    let ids: Vec<NodeId> = cluster.members.keys().copied().collect();
    for _ in 0..100 {
        for id in &ids {
            cluster.process_ready(*id);
            if cluster.auto_sync {
                while cluster.sync_one(*id) {}
            }
        }
        for envelope in std::mem::take(&mut cluster.network) {
            if passes(&envelope) {
                cluster.deliver(envelope);
            } else {
                kept.push(envelope);
            }
        }
    }
    kept
}

fn is_append(envelope: &Envelope) -> bool {
    matches!(envelope.message, Message::AppendRequest { .. })
}

//! The table of Raft rules. For each rule, it gives a citation, the property that the rule protects, and the failure
//! that it prevents.

/// The name and description of a Raft rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RuleInfo {
    /// The rule that this record describes.
    pub rule: Rule,
    /// A short name, such as `one-vote-per-term`. It must not change, because saved simulation runs and scripts refer
    /// to the rule by this name.
    pub name: &'static str,
    /// A one-sentence statement of the rule.
    #[doc(alias = "description")]
    pub sentence: &'static str,
    /// The source of the rule: a section of the Raft paper or Ongaro's dissertation, or a part of etcd.
    pub section: &'static str,
    /// The safety or liveness property that the rule protects, such as "Election Safety". Names follow Figure 3 of the
    /// Raft paper where possible.
    pub property: &'static str,
    /// A one-sentence description of the failure that can occur with the rule disabled.
    pub without: &'static str,
}

macro_rules! define_rules {
    ($($rule:ident, $name:literal, $section:literal, $property:literal,
       $sentence:literal, $without:literal;)*) => {
        /// A rule of Raft that can be disabled for an experiment. [`Rule::info`] gives the property that it protects
        /// and the failure that it prevents.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        #[repr(u8)]
        pub enum Rule {
            $(#[doc = $sentence] $rule,)*
        }

        impl Rule {
            /// All rules, in declaration order.
            pub const ALL: [Rule; [$($name),*].len()] = [$(Rule::$rule),*];

            /// Returns the rule's name and description.
            pub const fn info(self) -> &'static RuleInfo {
                match self {
                    $(Rule::$rule => &RuleInfo {
                        rule: Rule::$rule,
                        name: $name,
                        sentence: $sentence,
                        section: $section,
                        property: $property,
                        without: $without,
                    },)*
                }
            }

            /// Finds a rule by its [`RuleInfo::name`].
            pub fn by_name(name: &str) -> Option<Rule> {
                Rule::ALL.into_iter().find(|rule| rule.info().name == name)
            }
        }
    };
}

define_rules! {
    MajorityQuorum, "majority-quorum", "paper §5.2, §5.3", "Election Safety",
        "Electing a leader and committing an entry each require a majority of the voters.",
        "Two groups with no member in common can both decide, so one term can have two leaders.";
    OneVotePerTerm, "one-vote-per-term", "paper §5.2", "Election Safety",
        "A member votes for at most one candidate per term.",
        "One member can give two candidates a majority in the same term.";
    DurableVote, "durable-vote", "paper Figure 2 (persistent state)", "Election Safety",
        "A member persists its term and vote before telling any other member about them.",
        "A member that crashes forgets its vote and votes again in the same term.";
    VotesOfOwnTerm, "votes-of-own-term", "paper §5.1", "Election Safety",
        "A candidate counts only votes cast in its current term.",
        "A delayed vote from an earlier election can elect a leader that has no majority in this term.";
    UpToDateLog, "up-to-date-log", "paper §5.4.1", "Leader Completeness",
        "A member votes only for a candidate whose log is at least as up to date as its own, comparing last terms first, then lengths.",
        "A member that missed committed entries becomes leader and overwrites them.";
    StepDown, "step-down", "paper §5.1", "Leader Append-Only",
        "A member that sees a higher term immediately becomes a follower in that term.",
        "A stale leader keeps acting as leader and never learns what the others commit.";
    CommitOwnTerm, "commit-own-term", "paper §5.4.2, Figure 8", "Leader Completeness",
        "A leader commits by counting replicas only for entries from its own term.",
        "An old entry on a majority is treated as committed, but a later leader overwrites it.";
    ConsistencyCheck, "consistency-check", "paper §5.3", "Log Matching",
        "A follower accepts entries only if it has the preceding entry, with the same term.",
        "Two logs agree at an index and differ before it.";
    TruncateOnConflict, "truncate-on-conflict", "paper §5.3, Figure 2", "Leader Completeness",
        "A follower truncates its log only where an entry conflicts with the leader's.",
        "A delayed message makes a follower delete entries that it has acknowledged.";
    CommitWithinMatch, "commit-within-match", "paper Figure 2 (AppendEntries, 5)", "State Machine Safety",
        "A follower never commits past the last entry known to match the leader's log.",
        "A follower applies an old leader's uncommitted entries because they are below the commit index.";
    SafeHeartbeatCommit, "safe-heartbeat-commit", "etcd raft (heartbeat)", "State Machine Safety",
        "A heartbeat's commit index never exceeds the follower's match index.",
        "Heartbeats have no consistency check, so a follower applies an old leader's uncommitted entries.";
    MonotonicCommit, "monotonic-commit", "paper Figure 2 (commitIndex)", "State Machine Safety",
        "The commit index never decreases.",
        "A delayed message makes a member forget that an entry is committed.";
    MonotonicMatch, "monotonic-match", "paper Figure 2 (matchIndex)", "Progress",
        "A follower's match index never decreases.",
        "A delayed response makes the leader forget an acknowledgement, so an entry on a majority stays uncommitted.";
    LearnersDoNotCount, "learners-do-not-count", "dissertation §4.2.1", "Leader Completeness",
        "Learners do not count towards the quorum for elections or commits.",
        "A committed entry may be on too few voters, so a leader can be elected without it.";
    DurableAck, "durable-ack", "paper Figure 2 (persistent state)", "Leader Completeness",
        "A member acknowledges entries, and a leader counts its own copy, only after persisting them.",
        "A committed entry is lost when the members that acknowledged it crash.";
    ApplyDurable, "apply-durable", "etcd raft (asynchronous storage writes)", "State Machine Safety",
        "A member applies a committed entry only after persisting it.",
        "After a crash, the state machine is ahead of the member's own log.";
    NoopAtStart, "noop-at-start", "paper §8, dissertation §6.4", "Progress",
        "A leader starts its term by appending a no-op entry.",
        "Entries from earlier terms stay uncommitted, and reads block, until a client writes.";
    ReadAfterOwnCommit, "read-after-own-commit", "paper §8, dissertation §6.4", "Linearizable Reads",
        "A leader serves reads only after committing an entry from its own term.",
        "A new leader does not yet know what its predecessor committed, so it serves stale reads.";
    ReadFreshRound, "read-fresh-round", "dissertation §6.4", "Linearizable Reads",
        "A leader serves a read only after a quorum confirms its leadership in a round started after the read arrived.",
        "A leader that does not know it has been replaced serves stale reads.";
    BoundedLease, "bounded-lease", "dissertation §6.4.1", "Linearizable Reads",
        "A leader lease lasts one election timeout, minus clock drift, from when the last acknowledged heartbeat was sent.",
        "An isolated leader serves reads while its successor is already accepting writes.";
    LeaseEndsOnTransfer, "lease-ends-on-transfer", "dissertation §6.4.1", "Linearizable Reads",
        "A leader gives up its lease when it tells another member to take over.",
        "The successor is elected before the lease expires, and both serve reads.";
    RestartedVoterWaits, "restarted-voter-waits", "dissertation §6.4.1", "Linearizable Reads",
        "With leader leases, a restarted member does not vote for one election timeout.",
        "A restarted member helps elect a new leader before the old leader's lease expires.";
    OneChangeAtATime, "one-change-at-a-time", "dissertation §4.1", "Election Safety",
        "A membership change is proposed only after the previous one has been applied.",
        "Configurations two changes apart can have majorities that do not overlap.";
    ChangeAfterOwnCommit, "change-after-own-commit", "Ongaro, raft-dev 2015", "Election Safety",
        "A leader changes the membership only after committing an entry from its own term.",
        "If changes take effect when appended, two leaders can each make one change and end up with configurations two changes apart.";
    JointMajorities, "joint-majorities", "paper §6", "Election Safety",
        "In a joint configuration, decisions need a majority of both the old and the new voters.",
        "The old and the new voters each elect a leader in the same term.";
    ConfAtApply, "conf-at-apply", "etcd raft (apply-time configuration)", "Election Safety",
        "A configuration takes effect when its entry is applied, so it is already committed.",
        "A change stays in effect on some members even after its entry is truncated.";
    CampaignAfterConf, "campaign-after-conf", "etcd raft (campaign)", "Election Safety",
        "A member starts an election only after applying every membership change it knows is committed.",
        "A candidate counts its majority in an outdated configuration.";
    SnapshotOnlyNewer, "snapshot-only-newer", "paper Figure 13", "State Machine Safety",
        "A member installs a snapshot only if it is ahead of the member's commit index.",
        "A delayed snapshot rolls the state machine back.";
    RandomTimeouts, "random-timeouts", "paper §5.2", "Progress",
        "Election timeouts are randomized.",
        "Members start elections at the same time and split the vote repeatedly.";
    PreVote, "pre-vote", "dissertation §9.6", "Stable Leader",
        "A member starts an election only after a quorum says it would vote for it.",
        "A member that returns from a partition with a higher term forces a healthy leader to step down.";
    LeaderStickiness, "leader-stickiness", "paper §6, dissertation §4.2.3", "Stable Leader",
        "A member ignores vote requests while it is hearing from a leader.",
        "A member that does not know it was removed disrupts the cluster with elections.";
    CheckQuorum, "check-quorum", "dissertation §6.2", "Progress",
        "A leader that has not heard from a quorum for an election timeout steps down.",
        "An isolated leader keeps its clients waiting indefinitely.";
}

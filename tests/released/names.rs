//! Every name that the first release offered to programs: items, variants, fields, functions. That this compiles is the
//! test. Nothing is ever taken out or changed here; a name that goes gets a successor and stays where it was, as
//! deprecated (in each crate's `deprecated`). Functions with type parameters cannot be named alone, and are left out.

#![allow(clippy::unneeded_wildcard_pattern, reason = "naming each field is the test")]

macro_rules! variants {
    ($type:ident: $($variant:ident),*) => { { use $type::{$($variant),*}; } };
}

macro_rules! fields {
    ($type:ident: $($field:ident),*) => { let _ = |$type { $($field: _,)* .. }: $type| {}; };
}

/// Functions and constants.
macro_rules! values {
    ($($path:path),*) => { $(let _ = || $path;)* };
}


const _: () = {
    use quorum::base::{SharedVec};
};
const _: () = {
    use quorum::base::varint::{write, read, folded, unfolded};
    values!(write, read, folded, unfolded);
};
const _: () = {
    use quorum::raft::{Frozen, Image, ConfError, Envelope, Message, ReadContext, ReadRound, VoteVerdict, VoteRefusal,
        CompactError, Timer, Node, Ballot, Options, ReadMode, OptionsError, Progress, ProgressState, Inflight, Ready,
        Write, Compaction, WriteDone, ReadState, Role, SoftState, Event, RoleReason, DropReason, ConfChangeRefusal,
        Nonsense, CampaignRefusal, NodeId, Term, Index, Entry, Payload, ConfChange, Transition, ConfChangeStep,
        ConfState, HardState, Snapshot, Stored};
    variants!(ConfError: StillJoint, NotJoint, NoVoters, NoId);
    fields!(Envelope: from, to, term, message);
    variants!(Message: AppendRequest, AppendAccepted, AppendRejected, Heartbeat, HeartbeatResponse, VoteRequest,
        VoteResponse, PreVoteRequest, PreVoteResponse, SnapshotRequest, TimeoutNow, Propose, ReadIndexRequest,
        ReadIndexResponse, TransferLeader);
    fields!(ReadContext: node, id);
    variants!(VoteVerdict: Granted, Refused);
    variants!(VoteRefusal: StaleTerm, AlreadyVoted, KnowsLeader, LogBehind, LeaderIsAlive, MayHavePromised);
    variants!(CompactError: NotApplied, Older);
    fields!(Timer: elapsed, timeout);
    variants!(Ballot: Granted, Refused);
    fields!(Options: election_timeout, election_timeout_max, heartbeat_interval, pre_vote, check_quorum, read_mode,
        clock_drift_permille, max_bytes_per_message, max_inflight_messages, max_inflight_bytes, max_uncommitted_bytes,
        forward_proposals, compaction_distance, compaction_tail, async_storage_writes, rules);
    variants!(ReadMode: Safe, LeaseBased);
    variants!(OptionsError: NoHeartbeat, HeartbeatTooSlow, EmptyRange, NothingInFlight, LeaseWithoutCheckQuorum,
        DriftTooLarge, NoId, Stored);
    fields!(Progress: match_index, next_index, state, recent_active, sent_commit, confirmed_at);
    variants!(ProgressState: Probe, Replicate, Snapshot);
    fields!(Ready: soft_state, messages, write, snapshot, committed, reads, events);
    fields!(Write: hard_state, snapshot, entries, compaction, after_sync, done);
    fields!(Compaction: snapshot, prev_index, prev_term);
    fields!(WriteDone: number, last, snapshot, term);
    fields!(ReadState: read, index);
    variants!(Role: Follower, PreCandidate, Candidate, Leader);
    fields!(SoftState: role, leader);
    variants!(Event: RoleChanged, VoteGranted, VoteRefused, VoteCounted, Appended, Accepted, Truncated, AppendRefused,
        StaleMessage, Stored, Matched, Mismatched, HeardFrom, ReadWaits, Committed, SnapshotSent, Compacted,
        SnapshotRestored, ReadConfirmed, ConfChanged, ConfChangeIgnored, ConfChangeRefused, CampaignRefused, Nonsense,
        Dropped, TransferStarted, TransferAborted);
    variants!(RoleReason: Started, ElectionTimeout, ToldToCampaign, PreVoteWon, ElectionWon, ElectionLost, HigherTerm,
        FoundLeader, LostQuorum, Removed);
    variants!(DropReason: NoLeader, Transferring, TooMuchUncommitted, ForwardingDisabled, NotAVoter);
    variants!(ConfChangeRefusal: Dropped, Pending, NothingCommittedYet, Invalid);
    variants!(Nonsense: WrongAddress, NoTerm, SecondLeader, Malformed, BeyondLog);
    variants!(CampaignRefusal: Leads, NotPromotable, UnappliedChange, Promised, TermsExhausted);
    fields!(Entry: term, index, payload);
    variants!(Payload: Noop, Command, ConfChange);
    fields!(ConfChange: transition, changes, context);
    variants!(Transition: Auto, JointImplicit, JointExplicit);
    variants!(ConfChangeStep: AddVoter, AddLearner, Remove);
    fields!(ConfState: voters, learners, voters_outgoing, learners_next, auto_leave);
    fields!(HardState: term, vote, commit);
    fields!(Snapshot: index, term, conf, data);
    fields!(Stored: hard_state, snapshot, entries, prev_term, applied);
    values!(Image::bytes, Node::applied, Node::campaign, Node::propose, Node::propose_conf_change, Node::has_ready,
        Node::ready, Node::ready_into, Node::share_log, Node::stored, Node::snapshot_due, Node::compact,
        Node::awaits_disk, Node::read_index, Node::report_unreachable, Node::report_snapshot, Node::tick,
        Node::ticks_until_timer, Node::election_timer, Node::transfer_leader, Node::new, Node::id, Node::options,
        Node::term, Node::vote, Node::role, Node::leader, Node::soft_state, Node::hard_state, Node::commit_index,
        Node::applied_index, Node::stored_index, Node::first_index, Node::last_index, Node::snapshot,
        Node::snapshot_index, Node::entry, Node::term_at, Node::conf, Node::progress, Node::transfer_target,
        Node::ballots, Options::validate, Options::lease_ticks, Progress::new, Progress::become_probe,
        Progress::become_replicate, Progress::become_snapshot, Progress::snapshot_lost, Progress::matched,
        Progress::refused, Progress::sent, Progress::heard, Progress::heard_heartbeat, Progress::may_send_entries,
        Inflight::add, Inflight::free_up_to, Inflight::len, Inflight::is_empty, Inflight::bytes, Inflight::is_full,
        Term::next, Index::next, Index::prev, Payload::bytes, ConfChange::single, ConfChange::leave,
        ConfChange::is_leave, ConfState::is_joint, ConfState::is_voter, ConfState::is_member, ConfState::members,
        ConfState::changed, Stored::write, Stored::write_parts, Stored::new, Stored::share_log, Stored::entry);
};
const _: () = {
    use quorum::raft::electorate::{majority, VoteResult, Electorate};
    variants!(VoteResult: Pending, Won, Lost);
    values!(majority, Electorate::contains, Electorate::voters, Electorate::is_only);
};
const _: () = {
    use quorum::raft::message::{Envelope, Message, ReadContext, ReadRound, VoteVerdict, VoteRefusal};
    fields!(Envelope: from, to, term, message);
    variants!(Message: AppendRequest, AppendAccepted, AppendRejected, Heartbeat, HeartbeatResponse, VoteRequest,
        VoteResponse, PreVoteRequest, PreVoteResponse, SnapshotRequest, TimeoutNow, Propose, ReadIndexRequest,
        ReadIndexResponse, TransferLeader);
    fields!(ReadContext: node, id);
    variants!(VoteVerdict: Granted, Refused);
    variants!(VoteRefusal: StaleTerm, AlreadyVoted, KnowsLeader, LogBehind, LeaderIsAlive, MayHavePromised);
};
const _: () = {
    use quorum::raft::progress::{Progress, ProgressState, Inflight};
    fields!(Progress: match_index, next_index, state, recent_active, sent_commit, confirmed_at);
    variants!(ProgressState: Probe, Replicate, Snapshot);
    values!(Progress::new, Progress::become_probe, Progress::become_replicate, Progress::become_snapshot,
        Progress::snapshot_lost, Progress::matched, Progress::refused, Progress::sent, Progress::heard,
        Progress::heard_heartbeat, Progress::may_send_entries, Inflight::add, Inflight::free_up_to, Inflight::len,
        Inflight::is_empty, Inflight::bytes, Inflight::is_full);
};
const _: () = {
    use quorum::raft::ready::{Ready, Write, Compaction, WriteDone, ReadState, Role, SoftState, Event, RoleReason,
        DropReason, ConfChangeRefusal, Nonsense, CampaignRefusal};
    fields!(Ready: soft_state, messages, write, snapshot, committed, reads, events);
    fields!(Write: hard_state, snapshot, entries, compaction, after_sync, done);
    fields!(Compaction: snapshot, prev_index, prev_term);
    fields!(WriteDone: number, last, snapshot, term);
    fields!(ReadState: read, index);
    variants!(Role: Follower, PreCandidate, Candidate, Leader);
    fields!(SoftState: role, leader);
    variants!(Event: RoleChanged, VoteGranted, VoteRefused, VoteCounted, Appended, Accepted, Truncated, AppendRefused,
        StaleMessage, Stored, Matched, Mismatched, HeardFrom, ReadWaits, Committed, SnapshotSent, Compacted,
        SnapshotRestored, ReadConfirmed, ConfChanged, ConfChangeIgnored, ConfChangeRefused, CampaignRefused, Nonsense,
        Dropped, TransferStarted, TransferAborted);
    variants!(RoleReason: Started, ElectionTimeout, ToldToCampaign, PreVoteWon, ElectionWon, ElectionLost, HigherTerm,
        FoundLeader, LostQuorum, Removed);
    variants!(DropReason: NoLeader, Transferring, TooMuchUncommitted, ForwardingDisabled, NotAVoter);
    variants!(ConfChangeRefusal: Dropped, Pending, NothingCommittedYet, Invalid);
    variants!(Nonsense: WrongAddress, NoTerm, SecondLeader, Malformed, BeyondLog);
    variants!(CampaignRefusal: Leads, NotPromotable, UnappliedChange, Promised, TermsExhausted);
};
const _: () = {
    use quorum::raft::rules::{LogPosition, RuleInfo, Rule, Rules};
    fields!(LogPosition: term, index);
    fields!(RuleInfo: rule, name, sentence, section, property, without);
    variants!(Rule: MajorityQuorum, OneVotePerTerm, DurableVote, VotesOfOwnTerm, UpToDateLog, StepDown, CommitOwnTerm,
        ConsistencyCheck, TruncateOnConflict, CommitWithinMatch, SafeHeartbeatCommit, MonotonicCommit, MonotonicMatch,
        LearnersDoNotCount, DurableAck, ApplyDurable, NoopAtStart, ReadAfterOwnCommit, ReadFreshRound, BoundedLease,
        LeaseEndsOnTransfer, RestartedVoterWaits, OneChangeAtATime, ChangeAfterOwnCommit, JointMajorities,
        ConfAtApply, CampaignAfterConf, SnapshotOnlyNewer, RandomTimeouts, PreVote, LeaderStickiness, CheckQuorum);
    values!(Rule::ALL, Rule::info, Rule::by_name, Rules::electorate, Rules::has_vote_for, Rules::is_up_to_date,
        Rules::counts_vote_of, Rules::is_loyal, Rules::may_have_promised, Rules::election_timeout,
        Rules::may_commit_by_counting, Rules::may_attach, Rules::keeps_agreeing, Rules::commit_of_follower,
        Rules::commit_in_heartbeat, Rules::may_move_commit, Rules::may_apply_up_to, Rules::may_restore,
        Rules::may_change_again, Rules::may_change_in_term, Rules::may_campaign, Rules::may_read, Rules::lease_holds,
        Rules::all, Rules::without, Rules::on, Rules::all_on, Rules::switched_off);
};
const _: () = {
    use quorum::kv::{Auth, AuthRequest, AuthResponse, AuthStatus, Caller, Credentials, Permission, PermissionType,
        RoleName, RolePermission, UserAddRequest, UserName, UserRole, password_digest, CodeError, KvError, Lease,
        LeaseId, KeyRange, prefix_end, AlarmAction, AlarmRequest, AlarmType, CompactionRequest, Compare,
        CompareResult, CompareTarget, DeleteRangeRequest, LeaseGrantRequest, MAX_LEASE_TTL, MAX_REQUEST_BYTES,
        MAX_TXN_OPS, PutRequest, RangeRequest, Request, RequestOp, SortOrder, SortTarget, TxnRequest, AlarmMember,
        DeleteRangeResponse, Event, EventType, KeyValue, RangeResponse, Response, ResponseBody, Revision, TxnResponse,
        HashKv, Store, V2Action, V2Error, V2Event, V2Method, V2Node, V2Request, V2Response, V2Store, WatchBatch,
        WatchFilter};
    variants!(AuthRequest: Enable, Disable, Status, Authenticate, UserAdd, UserGet, UserList, UserDelete,
        UserChangePassword, UserGrantRole, UserRevokeRole, RoleAdd, RoleGet, RoleList, RoleDelete,
        RoleGrantPermission, RoleRevokePermission);
    variants!(AuthResponse: Done, Status, Names, Permissions);
    fields!(AuthStatus: enabled, revision);
    fields!(Caller: user, revision);
    fields!(Credentials: name, password);
    fields!(Permission: kind, key, range_end);
    variants!(PermissionType: Read, Write, ReadWrite);
    fields!(RolePermission: role, permission);
    fields!(UserAddRequest: name, password);
    fields!(UserRole: user, role);
    variants!(KvError: EmptyKey, KeyNotFound, ValueProvided, LeaseProvided, TooManyOps, DuplicateKey, Compacted,
        FutureRev, NoSpace, LeaseNotFound, LeaseExists, LeaseTtlTooLarge, TooLarge, RootUserNotExist,
        RootRoleNotExist, UserAlreadyExists, UserEmpty, UserNotFound, RoleAlreadyExists, RoleNotFound, RoleEmpty,
        AuthFailed, NoPasswordUser, PermissionNotGiven, PermissionDenied, RoleNotGranted, PermissionNotGranted,
        AuthNotEnabled, InvalidAuthToken, InvalidAuthMgmt, AuthOldRevision, Corrupt);
    fields!(Lease: id, ttl);
    fields!(KeyRange: key, range_end);
    variants!(AlarmAction: Get, Activate, Deactivate);
    fields!(AlarmRequest: action, member, alarm);
    variants!(AlarmType: None, NoSpace, Corrupt);
    fields!(CompactionRequest: revision, physical);
    fields!(Compare: key, range_end, result, target);
    variants!(CompareResult: Equal, Greater, Less, NotEqual);
    variants!(CompareTarget: Version, Create, Mod, Value, Lease);
    fields!(DeleteRangeRequest: key, range_end, prev_kv);
    fields!(LeaseGrantRequest: ttl, id);
    fields!(PutRequest: key, value, lease, prev_kv, ignore_value, ignore_lease);
    fields!(RangeRequest: key, range_end, limit, revision, sort_order, sort_target, serializable, keys_only,
        count_only, min_mod_revision, max_mod_revision, min_create_revision, max_create_revision);
    variants!(Request: Range, Put, DeleteRange, Txn, Compaction, LeaseGrant, LeaseRevoke, Alarm, Auth, V2);
    variants!(RequestOp: Range, Put, DeleteRange, Txn);
    variants!(SortOrder: None, Ascend, Descend);
    variants!(SortTarget: Key, Version, Create, Mod, Value);
    fields!(TxnRequest: compare, success, failure);
    fields!(AlarmMember: member, alarm);
    fields!(DeleteRangeResponse: deleted, prev_kvs);
    fields!(Event: kind, kv, prev_kv);
    variants!(EventType: Put, Delete);
    fields!(KeyValue: key, value, create_revision, mod_revision, version, lease);
    fields!(RangeResponse: kvs, more, count);
    fields!(Response: revision, body);
    variants!(ResponseBody: Range, Put, DeleteRange, Txn, Compaction, LeaseGrant, LeaseRevoke, Alarm, Auth, V2);
    fields!(TxnResponse: succeeded, responses);
    fields!(HashKv: hash, compact_revision);
    variants!(V2Action: Get, Create, Set, Update, Delete, CompareAndSwap, CompareAndDelete, Expire);
    fields!(V2Error: code, cause, index);
    fields!(V2Event: action, node, prev_node, etcd_index, refresh);
    variants!(V2Method: Get, Put, Post, Delete, Sync);
    fields!(V2Node: key, value, dir, expiration, ttl, nodes, modified_index, created_index);
    fields!(V2Request: method, path, value, dir, prev_value, prev_index, prev_exist, recursive, sorted, refresh,
        expiration, time);
    variants!(V2Response: Event, Error, Synced);
    fields!(WatchBatch: events, next);
    fields!(WatchFilter: range, prev_kv, no_put, no_delete);
    values!(Auth::check_admin, Auth::status, Auth::check_password, password_digest, LeaseId::NONE, LeaseId::is_some,
        KeyRange::new, KeyRange::is_point, KeyRange::is_open, KeyRange::contains, KeyRange::bounds, prefix_end,
        Request::encode, Request::decode, Request::name, Request::key, Request::validate, Request::validate_and,
        Request::is_write, Request::is_serializable, Request::cost, TxnRequest::is_read_only, Store::save,
        Store::restore, Store::without_keys, Store::since_copy, Store::revision, Store::compact_revision, Store::get,
        Store::iter, Store::newest, Store::history, Store::size_in_use, Store::versions, Store::hash_kv, Store::lease,
        Store::leases, Store::lease_keys, Store::alarms, Store::auth_status, Store::auth, Store::v2,
        Store::count_v2_records, Store::apply, Store::apply_as, Store::read, Store::check, Store::check_range,
        Store::check_lease_keys, Store::watch, V2Action::name, V2Error::KEY_NOT_FOUND, V2Error::TEST_FAILED,
        V2Error::NOT_FILE, V2Error::NOT_DIR, V2Error::NODE_EXIST, V2Error::ROOT_READ_ONLY, V2Error::DIR_NOT_EMPTY,
        V2Error::RAFT_INTERNAL, V2Error::EVENT_INDEX_CLEARED, V2Error::message, V2Store::index,
        V2Store::next_expiration, V2Store::get, V2Store::watch, V2Store::next_event);
};
const _: () = {
    use quorum::sim::{Clock, ClockRate, Disk, DiskOptions, WriteTimes, Change, FaultId, Layered, Link, LinkChange,
        LinkOptions, LinkSettings, LinkVerdict, PPM, Departure, Flight, FlightId, HeldBy, Hold, Network, EventKey,
        EventQueue, stream, SmallMap, SimTime, Damage, Wal, WalEnd};
    fields!(DiskOptions: write_us, sync_us, jitter_us);
    fields!(WriteTimes: written, synced);
    variants!(LinkChange: Delay, Loss, Duplication, Cut, Held);
    fields!(LinkOptions: latency_us, jitter_us, loss_ppm, duplicate_ppm);
    fields!(LinkSettings: options, cut, held);
    variants!(LinkVerdict: Open, Cut, Lost, Held);
    fields!(Departure: flight, arrives, copy);
    variants!(HeldBy: Link, Hand);
    fields!(Hold: by, since);
    fields!(Damage: record, expected, computed);
    variants!(WalEnd: Whole, Torn);
    values!(Clock::rate, Clock::read, Clock::offset, Clock::when, Clock::set_rate, Clock::jump, ClockRate::SLOWEST,
        ClockRate::FASTEST, Link::settings, Link::usual, Link::is_usual, EventKey::time, stream, SimTime::ZERO,
        SimTime::after, SimTime::since);
};
const _: () = {
    use quorum::cluster::{Action, Links, MAX_DELAY_US, MAX_JUMP_US, ActionError, Answer, AnswerBody, Call, Header,
        MemberUrls, NewMember, Status, TimeToLive, V2Wait, WatchAnswer, WatchCall, WatchRequest, Claim, Counter,
        ClientError, ClientId, Operation, OperationId, Outcome, Command, Order, Publish, flags, CLUSTER_ID,
        MemberInfo, member_id, usual_client_url, usual_name, usual_peer_url, KeyChoice, Load, LoadError, Member,
        MemberSettings, Receipt, Record, Roster, Server, StateCopy, TICK_US, EDITION, MAX_DURATION_US, MAX_MEMBERS,
        WorldOptions, WorldOptionsError, Elect, End, Input, Job, Lock, Login, Program, ProgramError, ProgramEvent,
        ProgramRefusal, Question, RunId, V2Failure, V2Job, Address, Fact, LossReason, Packet, TraceEvent, Upstream,
        WaitReason, Evidence, Property, Violation, ActiveFault, RunningProgram, World};
    variants!(Action: Request, Run, Feed, Interrupt, Join, SetLoad, Crash, Restart, Partition, Heal, TimeOutNow,
        SetDelay, SetLoss, SetDuplication, CutLinks, MendLinks, HoldLinks, ReleaseLinks, ResetNetwork, DropMessage,
        HoldMessage, ReleaseMessage, DuplicateMessage, DeliverMessage, TearWrite, DamageDisk, WipeDisk, StallDisk,
        ResumeDisk, SetDisk, Pause, Resume, SlowDown, SetClockRate, JumpClock, During, At);
    variants!(Links: BetweenMembers, Of, From, To, List);
    variants!(ActionError: NoSuchMember, NoSuchClient, AlreadyCrashed, AlreadyRunning, NotRunning, IsLeader,
        InTwoGroups, OneSided, NothingToHeal, Request, NoSuchRun, ReadsNothing, Program, TooManyRuns, HasStarted,
        NotAdded, TooManyMembers, Load, NoLoad, NoSuchLink, NoLinks, AlreadyCut, NotCut, AlreadyHeld, NotHeld,
        NothingToReset, TooProbable, TooSlow, NoSuchMessage, MessageHeld, MessageNotHeld, LinkIsCut, IsPaused,
        NotPaused, DiskStalled, DiskNotStalled, NothingWritten, NoSuchRecord, DiskInUse, DiskIsEmpty, ClockRate,
        ClockJump, CannotEnd, NoTime, PlanOfPlan, InThePast, TooManyPlans);
    fields!(Answer: header, body);
    variants!(AnswerBody: Store, Watch, KeptAlive, TimeToLive, Leases, Members, Status, HashKv, Done, Snapshot,
        Leader, Health, V2, Token);
    variants!(Call: Store, Watch, LeaseKeepAlive, LeaseTimeToLive, LeaseList, MemberList, MemberAdd, MemberRemove,
        MemberUpdate, MemberPromote, Status, HashKv, Defragment, Snapshot, MoveLeader, V2Leader, V2Health, V2Wait,
        V2Get);
    fields!(Header: cluster_id, member_id, revision, raft_term);
    fields!(MemberUrls: id, peer_urls);
    fields!(NewMember: peer_urls, learner);
    fields!(Status: db_size, db_size_in_use, leader, raft_index, raft_term, raft_applied_index, errors, is_learner);
    fields!(TimeToLive: id, keys);
    fields!(V2Wait: key, recursive, index);
    fields!(WatchAnswer: created, canceled, compact_revision, events);
    fields!(WatchCall: request, require_leader);
    fields!(WatchRequest: key, range_end, start_revision, prev_kv, progress_notify, no_put, no_delete);
    variants!(Claim: Leads, Voted, Holds, Lacks, Committed, Applied, Snapshotted, DurableOn, Stands, Matches,
        NotDurable, InForce, Arrived, NotUnderWay, SentOtherwise, Saw, Ordered, Contradict, Stood, Read, Changed,
        Knows, Told);
    variants!(Counter: Term, StoredTerm, Commit, Applied, StoredSnapshot, Match);
    variants!(ClientError: DeadlineExceeded, Canceled, RequestTimedOut, TooManyRequests, NotLeader, Refused, NoLeader,
        LeaderChanged, ConnectionLost, NotSupportedForLearner, BadTransferee, TimeoutLeaderTransfer, UnhealthyCluster,
        NotEnoughStarted, MemberExists, PeerUrlExists, MemberNotFound, BadUrls, NotLearner, LearnerNotReady,
        TooManyLearners, ConnectionRefused);
    fields!(Operation: id, client, member, call, called, returned);
    variants!(Outcome: Answered, Failed);
    fields!(Command: operation, caller, order);
    variants!(Order: Request, Publish, MoveMember, ClusterVersion);
    fields!(Publish: member, start, name, client_urls);
    fields!(MemberInfo: id, name, peer_urls, client_urls, is_learner);
    variants!(KeyChoice: Uniform, Zipf);
    fields!(Load: per_second, keys, choice, reads, swaps, value_bytes, members, stale, leased);
    variants!(LoadError: Rate, Keys, Shares, Share, Value);
    fields!(MemberSettings: disk, stalled, paused, delay_us, clock);
    fields!(Receipt: after_sync, done);
    fields!(Record: hard_state, snapshot, entries, compaction);
    fields!(WorldOptions: members, raft, network, client_network, disk, client_timeout_us, request_timeout_us,
        client_retries, as_etcd, quota_bytes, edition);
    variants!(WorldOptionsError: Members, TooLong, Edition, Raft);
    fields!(Elect: name, proposal, ttl);
    variants!(End: Done, Failed, Interrupted);
    variants!(Input: Watch, Progress, Exit);
    variants!(Job: Call, Patient, Each, EachMember, Health, HealthOfMembers, Watch, KeepAlive, Lock, Elect, Observe,
        MoveLeader, MemberAdd, Disarm, UserDetail, AuthEnable, V2);
    fields!(Lock: name, ttl, hold);
    fields!(Login: name, password);
    fields!(Program: endpoints, user, command_timeout_us, job);
    variants!(ProgramError: Call, Login, Members, WatchCanceled, SessionExpired, NoEndpoints, ManyEndpoints,
        Unavailable, V2);
    variants!(ProgramEvent: Ready, Answered, Watched, Failed, Health, Locked, KeptAlive, LeaseGone, Moved,
        NoLeaderEndpoint, Ended);
    variants!(ProgramRefusal: TooMany);
    fields!(Question: run, number);
    variants!(V2Failure: Refused, HeaderTimeout, NoLeader);
    variants!(V2Job: Call, Watch, WatchForever, Members, ClusterHealth, MemberAdd, MemberRemove, MemberUpdate);
    variants!(Address: Member, Client);
    variants!(Fact: Acted, Started, Crashed, Sent, Delivered, Lost, Learned, Wrote, Synced, Applied, Called, Held,
        Returned, Violated, Duplicated, Waiting, Torn, Repaired, FailedToStart, Ran, Ended, Refused);
    variants!(LossReason: Cut, ReceiverCrashed, Chance, Dropped, Repeated);
    variants!(Packet: Raft, Request, Response, Streamed, Upstream, Removed, Dial, Accepted, Closed);
    fields!(TraceEvent: time, step, fact);
    variants!(Upstream: Cancel, Ping, Progress);
    variants!(WaitReason: LinkHeld, Hand, Paused, Busy);
    fields!(Evidence: step, time, claim);
    variants!(Property: ElectionSafety, OneVotePerTerm, LeaderAppendOnly, LogMatching, LeaderCompleteness,
        StateMachineSafety, CommittedIsDurable, NothingGoesBack, MatchIsTrue, QuorumsOverlap, NothingUnsent,
        FreshAnswers, Linearizability, OneRevision, WholeWatches);
    fields!(Violation: property, earlier, later);
    fields!(ActiveFault: id, action, until);
    fields!(RunningProgram: run, client, program);
    values!(Action::during, Action::at, Action::can_end, Links::between, ActionError::is_for_good, Answer::response,
        Answer::revision, Call::request, Call::name, Call::is_write, ClientError::is_certain, ClientId::COUNT,
        Operation::request, Command::encode, Command::decode, Command::request, flags, member_id, usual_client_url,
        usual_name, usual_peer_url, Load::MAX_PER_SECOND, Load::MAX_KEYS, Load::MAX_VALUE_BYTES, Load::PUTS_PER_LEASE,
        Load::LEASE_SECONDS, Load::validate, Load::encode, Load::decode, Member::read_disk, Member::id, Member::name,
        Member::client_url, Member::server, Member::stored, Member::failure, Member::was_removed, Member::disk,
        Member::clock, Member::settings, Member::time_of_tick, Roster::members, Roster::get, Roster::was_removed,
        Server::lease_ends, Server::node, Server::store, Server::roster, Server::is_serving, Server::waiting,
        Server::ticked, StateCopy::new, StateCopy::of, StateCopy::store, StateCopy::without_keys,
        WorldOptions::with_members, WorldOptions::etcd, WorldOptions::validate, WorldOptions::read_retry_us,
        WorldOptions::member_ids, Input::encode, Input::decode, Program::MAX_PARTS, Program::validate,
        Program::COMMAND_TIMEOUT_US, Program::new, Program::request, Program::encode, Program::decode, Property::ALL,
        Property::name, Property::sentence, World::act, World::unstarted, World::roster, World::next_try,
        World::check, World::load_of, World::programs, World::program, World::next_run, World::listener,
        World::active_faults, World::plans, World::new, World::options, World::seed, World::now, World::steps,
        World::next_time, World::members, World::member, World::leader, World::flights, World::connected,
        World::links, World::waiting, World::share, World::is_level, World::take_trace, World::swap_trace,
        World::step, World::advance_to, World::wait_until);
};
const _: () = {
    use quorum::etcdctl::{Completion, Env, Output, Stream, Process, Reaction, is_set_up, was_killed, Entered, Shell,
        SavedFile, Inspection, inspect};
    fields!(Completion: from, words);
    fields!(Output: texts);
    variants!(Stream: Out, Err);
    fields!(Reaction: output, start, feed, interrupt, files, exit);
    variants!(Entered: Done, Clear, Begun, More);
    fields!(Shell: env);
    fields!(SavedFile: hash, revision, keys, size);
    fields!(Inspection: path, api, endpoints, cluster, help);
    values!(Completion::common, Env::talk_to, Env::export, Env::suggest, Env::unset, Env::save, Output::print,
        Output::line, Output::error, Output::append, Output::all, Process::ended, Process::reads, Process::input,
        Process::close_input, Process::interrupt, Process::event, is_set_up, was_killed, Shell::new, Shell::prompt,
        Shell::history, Shell::typed, Shell::status, Shell::ended, Shell::complete, Shell::abandon, Shell::enter,
        Shell::enter_with_input, inspect);
    const _: quorum::etcdctl::JobSignal = quorum::etcdctl::JobSignal::End;
};
const _: () = {
    use quorum::check::{Checker, Count};
    fields!(Count: checked, violated);
    values!(Checker::count, Checker::is_violated, Checker::undecided, Checker::watches_behind, Checker::observe);
};
const _: () = {
    use quorum::check::linear::{BUDGET, Contradiction, Verdict, judge, Operation};
    fields!(Contradiction: operations, longest);
    variants!(Verdict: Linearizable, NotLinearizable, Unknown);
    fields!(Operation: id, input, reply, called, returned);
    values!(judge, Operation::unknown);
};
const _: () = {
    use quorum::check::spec::{Compare, Relation, Target, Span, Mark, Record, State, Input, Output, Seen, Reply};
    fields!(Compare: span, relation, target);
    variants!(Relation: Equal, NotEqual, Greater, Less);
    variants!(Target: Value, Version, Created, Modified, Lease);
    fields!(Span: start, end);
    variants!(Mark: Is, After);
    fields!(Record: value, created, modified, version, lease);
    variants!(Input: Get, Put, Delete, Revoke, Txn);
    variants!(Output: Got, Put, Deleted, Txn);
    fields!(Seen: value, created, modified, version, lease);
    fields!(Reply: revision, output);
    values!(Compare::holds, Compare::holds_without_record, Span::key, Span::range, Span::is_key, Span::contains,
        Span::overlaps, Span::join, State::without_numbers, State::set_blurred, State::records, State::step,
        State::take, State::join, Input::is_write, Input::overwrites, Input::spans);
};
const _: () = {
    use quorum::timeline::{Chronicle, Cut, Happening, Lane, Mark, Standing, Stretch, trace_hash, Landmark, Operations,
        Position, RecordedAction, Recording, MAX_ACTIONS, MAX_BRANCHES, MAX_STEPS, MAX_TIME, Progress, Replay,
        ReplayError, Replayer, Saved, SavedBranch, Aspect, BranchError, BranchId, BranchInfo, Comparison, Difference,
        Session, Trace, FORMAT_VERSION, MAX_LINK, MAX_TEXT, OpenError};
    fields!(Cut: from, to);
    variants!(Happening: Elected, Crashed, Restarted, Committed, Violated);
    fields!(Lane: member, stretches);
    fields!(Mark: at, what);
    variants!(Standing: Follower, Candidate, Leader, Paused, Crashed);
    fields!(Stretch: from, term, standing);
    variants!(Landmark: Step, Message, Commit, Election, Action, Violation);
    fields!(Position: step, time);
    fields!(RecordedAction: step, time, action);
    fields!(Recording: options, seed, actions, end);
    fields!(Progress: done, total);
    variants!(Replay: Running, Done);
    variants!(ReplayError: Options, Action, Place, TooManySteps, TooLate, TooManyActions, Branches, Parent, Name);
    fields!(Saved: options, seed, branches, current, playhead);
    fields!(SavedBranch: name, parent, fork, actions, end);
    variants!(Aspect: Running, Role, Term, Leader, LastIndex, Commit, Revision, Keys);
    variants!(BranchError: NoSuchBranch, IsCurrent, NameTaken, NameLength);
    fields!(BranchInfo: id, name, parent, fork, end, actions);
    fields!(Comparison: first_difference, facts, differences);
    fields!(Difference: member, aspect, first, second);
    variants!(OpenError: Empty, TooLong, Foreign, Damaged, Newer, Unknown, Value, TooLongForALink);
    values!(Chronicle::lanes, Chronicle::marks, Chronicle::cuts, Chronicle::changes, Chronicle::last_before,
        Landmark::ALL, Position::START, Recording::replay, Replayer::new, Replayer::progress, Replayer::advance,
        Saved::replay, Saved::to_code, Saved::to_link, Saved::to_file, Saved::from_text, Aspect::ALL, Session::save,
        Session::save_branch, Session::branches, Session::longest_end, Session::current_branch,
        Session::switch_branch, Session::rename_branch, Session::delete_branch, Session::compare_branches,
        Session::seek, Session::seek_step, Session::seek_position, Session::go_live, Session::step_forward,
        Session::look_ahead, Session::step_back, Session::last_action, Session::next_action, Session::undo,
        Session::redo, Session::FIRST_BRANCH, Session::new, Session::world, Session::options, Session::seed,
        Session::now, Session::steps, Session::position, Session::end, Session::is_live, Session::trace,
        Session::whole_trace, Session::chronicle, Session::trace_hash, Session::operations, Session::whole_operations,
        Session::whole_violations, Session::checker, Session::recording, Session::act, Session::edits, Session::step,
        Session::advance, Session::advance_within, Session::fork, Trace::len, Trace::is_empty, Trace::get,
        Trace::last, Trace::iter, Trace::from_position, Trace::between);
};
const _: () = {
    use quorum::chaos::{Stuck, Campaign, Finding, Tally, Case, Profile, Deed, Failure, Outcome, Story, play, replay,
        Script, script_for, shrink};
    variants!(Stuck: NoLeader, Unanswered, LogsDiffer, WatchesBehind);
    fields!(Campaign: case, seeds, threads, stop_at_failure);
    fields!(Finding: case, failure, story);
    fields!(Tally: seeds, events, findings);
    fields!(Case: seed, members, events, profile, rules);
    variants!(Profile: Calm, Lossy, Partitions, Crashes, Disks, Clocks, Membership, Everything, Snapshots);
    fields!(Deed: time, action);
    variants!(Failure: Violated, Undecided, Stuck, Panicked);
    fields!(Outcome: story, recording, steps, failure);
    fields!(Story: options, seed, deeds, end);
    values!(Finding::shrink, Case::options, Profile::ALL, Profile::name, Failure::is_like, script_for);
};
const _: () = {
    use quorum::load::{CoreLoad, SessionLoad, WorldLoad, WorldWork, minutes};
    fields!(WorldWork: events, writes);
    values!(CoreLoad::new, CoreLoad::run, SessionLoad::new, SessionLoad::session, SessionLoad::session_mut,
        SessionLoad::play, SessionLoad::seek, WorldLoad::new, WorldLoad::run, WorldLoad::is_violated, minutes);
};
const _: () = {
    use quorum::lesson::{Place, ScriptError, ScriptErrors, Ends, Fault, LinkFault, MemberFault, MessageFault, Side,
        Timing, When, MAX_SCRIPT_BYTES, MAX_STATEMENTS, Failure, FailureKind, Progress, Runner, Verdict, SCENARIOS,
        Scenario, Answer, Comparison, Condition, EntryState, Equality, Group, Members, MembersItem, Number,
        Quantifier, Quantity, RoleWord, Script, Start, Statement, StatementKind, Target, Test, Trait, Who};
    fields!(Place: line, column, length);
    fields!(ScriptError: place, source, message, help);
    fields!(ScriptErrors: errors);
    fields!(Ends: from, to, both);
    variants!(Fault: Members, Links, Messages, ResetNetwork);
    variants!(LinkFault: Cut, Mend, Hold, Release, Delay, Lose, Duplicate);
    variants!(MemberFault: Isolate, Rejoin, Pause, Resume, Slow, ClockRate, ClockJump, Disk, Stall, Unstall, Tear,
        Damage, Wipe);
    variants!(MessageFault: Drop, Hold, Release, Duplicate, Deliver);
    variants!(Side: Members, Client);
    fields!(Timing: for_us, when);
    variants!(When: At, After);
    fields!(Failure: line, statement, kind, found, time, state);
    variants!(FailureKind: Expectation, Timeout, Impossible, Violation);
    variants!(Progress: Began, Moved, Paused, Finished);
    variants!(Verdict: Passed, Failed);
    fields!(Scenario: name, title, text, script, played);
    variants!(Answer: Given, Pending, Is, Nothing, Fails);
    variants!(Comparison: Equal, Different, Less, AtMost, Greater, AtLeast);
    fields!(Condition: text, tests);
    variants!(EntryState: Stored, Synced, Committed, Applied, Missing);
    variants!(Equality: Logs, Stores);
    variants!(Group: All, Running, Crashed, Followers, Candidates, Majority, Minority);
    fields!(Members: items, except);
    variants!(MembersItem: One, Group);
    fields!(Number: quantity, comparison, number);
    variants!(Quantifier: All, Any, None);
    variants!(Quantity: Term, Commit, Applied, Last, Synced, Revision);
    variants!(RoleWord: Leader, Follower, Candidate, PreCandidate, Running, Crashed);
    fields!(Script: start, statements);
    fields!(Start: line, options, seed);
    fields!(Statement: line, text, kind);
    variants!(StatementKind: Request, Membership, Join, Crash, Restart, Cut, Heal, TimeOut, Fault, Timed, Let, Wait,
        WaitUntil, Step, Expect);
    variants!(Target: Member, Leader, LeaderOf, Nth, Name);
    variants!(Test: LeaderKnown, Same, Members, Highest, Equal, Safe, Answer);
    variants!(Trait: Role, Follows, Reaches, Number, Value, Entry, LogHas);
    fields!(Who: quantifier, members);
    values!(ScriptError::render, ScriptErrors::render, Runner::new, Runner::script, Runner::statement, Runner::run,
        Runner::next, Comparison::holds, Script::session, Script::parse);
};
const _: () = {
    use quorum::words::{Language, speak, language, lines, Key, say, place, say_at, Piece, pieces, tell, other,
        translate};
    variants!(Language: English, Portuguese);
    variants!(Piece: Words, Place);
    values!(Language::ALL, Language::tag, Language::name, Language::of_tag, Language::file, speak, language, lines,
        Key::named, say, place, say_at, pieces, tell, other, translate);
};
const _: () = {
    use quorum::view::{LOG_COLUMNS, frame, operation_view, Described, describe, plain, MessageLabel, address_name,
        client_name, command_line, entry_label, message_label, packet_label, refusal_words, response_lines, text,
        log_matrix, MessageState, MessageView, message_view, Outlook, outlook, phrase, word, Frame, Vitals,
        MemberView, MachineView, LinkView, FaultView, KeyView, RoleView, TimerView, BallotView, ActorView, FlightView,
        MessageShape, LossView, ClientView, OperationView, OutcomeView, Span, RecentEvent, LogMatrix, LogRow, LogCell,
        CellState};
    fields!(Described: sentence, major);
    fields!(MessageLabel: shape, term, label, description);
    variants!(MessageState: Flying, Held, Arrived, Lost);
    fields!(MessageView: id, from, to, label, shape, term, kind, fields, sent, state);
    fields!(Outlook: flights, turn, news);
    fields!(Frame: time, step, vitals, members, groups, links, unstarted, faults, flights, losses, clients, sentence,
        log, recent);
    fields!(Vitals: term, leader, quorum, voters, reachable, revision, modified, violated);
    fields!(MemberView: id, name, address, role, term, voted_for, leader, log, commit, applied, synced, revision,
        timer, ballots, note, learner, machine, progress, keys);
    fields!(MachineView: remarks, paused, delay_us, inbox, clock_rate_ppm, clock_offset_us, disk_stalled, unsynced,
        failure);
    fields!(LinkView: from, to, cut, held, loss_ppm, duplicate_ppm, delay_us, label);
    fields!(FaultView: sentence, at, planned);
    fields!(KeyView: key, value, mod_revision, version);
    variants!(RoleView: Follower, PreCandidate, Candidate, Leader, Crashed);
    fields!(TimerView: started, fires, scale_us);
    variants!(BallotView: NotAsked, InFlight, Granted, Refused);
    variants!(ActorView: Member, Client);
    fields!(FlightView: id, from, to, sent, arrives, stopped, shape, term, label, description);
    variants!(MessageShape: Request, Granted, Refused);
    fields!(LossView: flight, at, reason);
    fields!(ClientView: id, name, member, operation, pending, last, load);
    fields!(OperationView: id, command, called, returned, outcome);
    variants!(OutcomeView: Pending, Done, Failed, Unknown);
    variants!(Span: Text, Member, Code);
    fields!(RecentEvent: number, time, major, sentence);
    fields!(LogMatrix: first, last, rows);
    fields!(LogRow: member, cells);
    fields!(LogCell: state, term, label);
    variants!(CellState: Committed, Stored, Unsynced, Missing, Snapshot);
    values!(frame, operation_view, describe, plain, address_name, client_name, command_line, entry_label,
        message_label, packet_label, refusal_words, response_lines, text, log_matrix, message_view, outlook, phrase,
        Vitals::can_lose);
};
const _: () = {
    use quorum::view::checks::{ChecksView, Verdict, CheckRow, EvidenceView, RuleOff, checks};
    fields!(ChecksView: rows, rules, checked, violated, now);
    variants!(Verdict: NotYet, Holds, Violated, Unknown);
    fields!(CheckRow: property, name, demand, checked, violated, verdict, violations, later);
    fields!(EvidenceView: claim, at, operation);
    fields!(RuleOff: sentence, section, property, without);
    values!(checks);
};
const _: () = {
    use quorum::view::clients::{LEAST_US, span, OperationPage, operation_page, Wanted, clients, contradiction};
    fields!(OperationPage: id, client, command, member, called, returned, answer, unknown, effect, against);
    fields!(Wanted: view, size, prefix, chosen);
    values!(span, operation_page, clients, contradiction);
};
const _: () = {
    use quorum::view::deeds::{KNOBS, Knob, KnobError, Unit, parse_knob, Target, Way, Deed, Section, DeedView, deeds,
        is_isolated, action, usual};
    fields!(Knob: name, unit, usual, least, most);
    variants!(KnobError: NoNumber, OutOfRange);
    variants!(Unit: Seconds, Millis, Percent, Count);
    variants!(Target: Network, Member, Link, Message, Client);
    variants!(Way: Both, There, Back);
    variants!(Deed: Crash, Restart, Pause, Resume, Isolate, Rejoin, TimeOut, Transfer, Slow, Stall, ResumeDisk,
        SlowDisk, Tear, Damage, Wipe, ClockRate, ClockJump, Cut, Mend, Hold, Release, Delay, Loss, Duplication, Heal,
        Reset, Drop, HoldMessage, ReleaseMessage, Duplicate, Deliver, StartLoad, StopLoad);
    variants!(Section: Main, Process, Disk, Clock, Traffic, Load);
    fields!(DeedView: deed, refused, can_end, changed);
    values!(Unit::scale, Unit::sign, Unit::write, parse_knob, Deed::name, Deed::section, Deed::knobs, Section::FORM,
        Section::title, deeds, is_isolated, action, usual);
};
const _: () = {
    use quorum::view::geometry::{CLIENT_CARD, LabelPlace, MemberPlace, StageLayout, Mark, NAME_OFF, Side, Point, Area,
        ring_angle, timer_fraction, flight_fraction, lane, off_the_way, wave, arc, translate, tenths};
    variants!(LabelPlace: Below, Name, Left, Right, Hidden);
    fields!(MemberPlace: id, at, angle, label);
    fields!(StageLayout: width, height, centre, axes, radius, members);
    fields!(Mark: at, name, side);
    variants!(Side: Left, Right);
    fields!(Point: x, y);
    fields!(Area: left, top, right, bottom);
    values!(StageLayout::new, StageLayout::member, StageLayout::timer_radius, StageLayout::below_name,
        StageLayout::rim, StageLayout::scale, StageLayout::angle_before, StageLayout::on_ring, StageLayout::clients,
        StageLayout::box_beside, StageLayout::label_beside, StageLayout::sides, Point::new, Point::towards,
        Point::distance, Point::at_angle, Point::moved, Area::around, Area::overlap, Area::contains, ring_angle,
        timer_fraction, flight_fraction, lane, off_the_way, wave, arc, translate, tenths);
};
const _: () = {
    use quorum::view::keys::{Formatted, Kind, clipped, formatted, legible, Filter, Wanted, KeysView, StoreView,
        KeyRow, Standing, Lag, Elsewhere, KeyPage, KeyRevision, LeaseView, listing, page};
    fields!(Formatted: kind, text, left_out);
    variants!(Kind: Text, Json, Yaml, Binary);
    variants!(Filter: Present, Deleted, Different);
    fields!(Wanted: member, prefix, filter);
    fields!(KeysView: member, running, revision, compacted, stores, total, first, rows, open, leases, more_leases);
    fields!(StoreView: member, term, revision, behind);
    fields!(KeyRow: key, name, here, elsewhere);
    variants!(Standing: There, Deleted, Absent);
    variants!(Lag: Behind, Ahead, Conflict);
    fields!(Elsewhere: member, term, lag, there);
    fields!(KeyPage: row, place, value, history, older, compacted);
    fields!(KeyRevision: revision, version, value);
    fields!(LeaseView: id, granted, left, keys, first_key);
    values!(clipped, formatted, legible, listing, page);
};
const _: () = {
    use quorum::view::planner::{MOST, CHANCES, USUAL_CHANCE, tolerated, Split, splits, outage, available, Span,
        yearly_outage, nines, split_cluster};
    fields!(Split: sides, ways, spare);
    variants!(Span: Days, Hours, Minutes, Seconds);
    values!(tolerated, splits, outage, available, yearly_outage, nines, split_cluster);
};
const _: () = {
    use quorum::view::real::{Form, File, Real, real, command};
    variants!(Form: Procfile, Systemd, Compose);
    fields!(File: name, text);
    fields!(Real: files, remarks);
    values!(real, command);
};
const _: () = {
    use quorum::view::rules::{sentence, without, name, demand};
    values!(sentence, without, name, demand);
};
const _: () = {
    use quorum::view::scenario::{Step, Played, open, played, comment, Reached, reached};
    fields!(Step: line, from);
    fields!(Played: steps, end);
    fields!(Reached: done, is_own, ends);
    values!(Played::done, Played::before, Played::next, open, played, comment, reached);
};
const _: () = {
    use quorum::view::sequence::{GUTTER, Plot, View, svg, Wanted, Picture, LaneView, Thing, Spot, Shape, Form, Look,
        sequence};
    fields!(Plot: view, width, height);
    fields!(View: from, span_us);
    fields!(Wanted: view, size, member, message, entry);
    fields!(Picture: lanes, axis, shapes, spots, left_out, playhead, height);
    fields!(LaneView: of, name, y, term, selected);
    variants!(Thing: Message, Operation, Deed);
    fields!(Spot: thing, from, to, description);
    fields!(Shape: look, form, term, selected);
    variants!(Form: Path, Rect, Text);
    variants!(Look: Cut, Grid, Client, Follower, Candidate, Leader, Paused, Crashed, Operation, Write, Refused, Open,
        Effect, Contradiction, Request, Reply, Flying, Lost, Crash, Elected, Commit, Violation, Label, Mark, Future,
        Playhead);
    values!(Plot::new, Plot::scale, Plot::x, Plot::x_within, Plot::moment, Plot::share, Plot::y, Plot::edges,
        Plot::axis, View::following, View::to, View::start, View::around, View::scaled, View::moved, svg,
        Picture::spot_at, Picture::next_spot, Look::moves, Look::class, sequence);
};
const _: () = {
    use quorum::view::settings::{Group, Setting, SETTINGS, GROUPS, written, set, PRESETS, preset, warnings, modified};
    fields!(Group: title, settings);
    variants!(Setting: Number, Limit, Switch);
    values!(Setting::name, written, set, preset, warnings, modified);
};
const _: () = {
    use quorum::view::timeline::{Window, comparison_words, happening_words, playhead_words, under_words, TimelineView,
        LaneView, BarView, TickKind, TickView, BranchView, timeline, branches, under, is_cut, landing};
    fields!(Window: from, span_us);
    fields!(TimelineView: window, width, lanes, ticks, cuts, axis, branches);
    fields!(LaneView: member, bars);
    fields!(BarView: from, to, term, standing);
    variants!(TickKind: Elected, Crashed, Restarted, Committed, Violated);
    fields!(TickView: x, lane, kind, count);
    fields!(BranchView: id, name, from, to, current, fork, end, actions);
    values!(Window::whole, Window::to, Window::place, Window::moment, Window::zoomed, Window::scaled, Window::moved,
        Window::showing, comparison_words, happening_words, playhead_words, under_words, timeline, branches, under,
        is_cut, landing);
};
const _: () = {
    use quorum::view::wall::{Wall, polyline, is_cut, walled, separates, refined, regrouped, walls, meets_wall,
        dragged, sides};
    fields!(Wall: points, behind);
    values!(Wall::path, polyline, is_cut, walled, separates, refined, regrouped, walls, meets_wall, dragged, sides);
};
const _: () = {
    use quorum::view::why::{Copy, CopyState, Life, life, Offer, offers, Topic, Why, Tone, Reason, RuleView, why};
    fields!(Copy: member, term, state, received, stored, acked, committed, applied);
    variants!(CopyState: Stored, Unsynced, Snapshot, Other, Missing);
    fields!(Life: index, term, command, operation, proposed, committed, is_committed, copies);
    fields!(Offer: topic, question);
    variants!(Topic: Entry, Message, Vote, Leader, Operation, Start, Violation);
    fields!(Why: question, tone, chain, rule);
    variants!(Tone: Good, Open, Bad);
    fields!(Reason: sentence, at, topic);
    fields!(RuleView: sentence, property, section, off);
    values!(CopyState::is_there, Life::copy, life, offers, why);
};
const _: () = {
    use quorum::headless::{run_etcdctl_session, Arguments, main, execute};
    values!(run_etcdctl_session, main);
};

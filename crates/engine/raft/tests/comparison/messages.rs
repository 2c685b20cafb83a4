//! Gives both implementations the same state and the same requests, and compares their responses and new states.
//!
//! Each pair of members gets several requests, with pauses and campaigns in between. This also covers the state that is
//! not persistent: the role, the known leader and the time since its last message.

use crate::history::{History, RECEIVER};
use crate::member::{Disk, DrivenMember, Implementation, Settings};
use crate::tikv::convert::REJECTED;
use crate::{number_from_env, seeds};
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::*;
use rand::RngExt;
use rand_pcg::Pcg32;
use std::collections::BTreeMap;

const REQUESTS_PER_SEED: u64 = 8;
const ELECTION_TIMEOUT: u64 = 10;

/// The state of a member after all its writes are durable.
#[derive(Clone, PartialEq, Eq, Debug)]
struct State {
    soft_state: SoftState,
    /// The term, vote and log on disk. The commit index is the one in memory, since it need not be durable.
    disk: Disk,
}

#[derive(PartialEq, Eq, Debug)]
struct Outcome {
    /// The messages sent, without hints.
    sent: Vec<Envelope>,
    state: State,
}

/// Completes a member's writes, and returns what it sent and its state.
fn settle(member: &mut DrivenMember) -> Outcome {
    while member.sync() {}
    let mut sent = member.take_output().sent;
    for envelope in &mut sent {
        match &mut envelope.message {
            Message::AppendRejected {
                hint_index,
                hint_term,
                ..
            } => (*hint_index, *hint_term) = (Index(0), Term(0)),
            Message::VoteResponse { verdict } | Message::PreVoteResponse { verdict }
                if *verdict != VoteVerdict::Granted =>
            {
                *verdict = REJECTED;
            }
            _ => {}
        }
    }
    sent.sort_by_key(|envelope| envelope.to);
    let mut disk = member.durable.clone();
    disk.hard_state.commit = member.node.hard_state().commit;
    let soft_state = member.node.soft_state();
    let state = State { soft_state, disk };
    Outcome { sent, state }
}

/// A known difference. In each, the request has a stale term, neither state changes, and Quorum responds with its term.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Exception {
    /// TiKV ignores a RequestVote.
    VoteIgnored,
    /// Without pre-vote and CheckQuorum, TiKV ignores an AppendEntries or a heartbeat.
    LeaderIgnored,
    /// With either, it responds to both with its term in an acknowledgement of index 0.
    LeaderAcknowledged,
}

impl Exception {
    /// Returns the exception that applies to a request, with the exact responses of Quorum and of TiKV.
    fn find(
        request: &Envelope,
        term: Term,
        options: &Options,
    ) -> Option<(Exception, Message, Option<Message>)> {
        if request.term >= Some(term) {
            return None;
        }
        let ours = match request.message {
            Message::VoteRequest { .. } => {
                let ours = Message::VoteResponse { verdict: REJECTED };
                return Some((Exception::VoteIgnored, ours, None));
            }
            Message::AppendRequest { prev_index, .. } => Message::AppendRejected {
                prev_index,
                hint_index: Index(0),
                hint_term: Term(0),
            },
            Message::Heartbeat { sent_at, .. } => Message::HeartbeatResponse {
                round: None,
                sent_at,
            },
            _ => return None,
        };
        Some(if options.pre_vote || options.check_quorum {
            let match_index = Index(0);
            let theirs = Message::AppendAccepted { match_index };
            (Exception::LeaderAcknowledged, ours, Some(theirs))
        } else {
            (Exception::LeaderIgnored, ours, None)
        })
    }
}

/// The number of requests with each result.
#[derive(Default, Debug)]
struct Counts {
    equal: BTreeMap<&'static str, u64>,
    exceptions: BTreeMap<Exception, u64>,
    by_role: BTreeMap<String, u64>,
}

/// Names the case that a request exercised, so that the test can require each one.
fn case_name(request: &Envelope, before: &State, outcome: &Outcome) -> &'static str {
    let (old, new) = (&before.disk, &outcome.state.disk);
    let Some(response) = outcome.sent.first() else {
        return "vote or pre-vote ignored while the leader is alive";
    };
    match response.message {
        Message::VoteResponse { verdict: REJECTED } if new.hard_state.vote.is_some() => {
            "vote rejected after voting"
        }
        Message::VoteResponse { verdict: REJECTED } => "vote rejected without voting",
        Message::VoteResponse { .. } => "vote granted",
        Message::PreVoteResponse { .. } if request.term < response.term => "pre-vote stale",
        Message::PreVoteResponse { verdict: REJECTED } => "pre-vote rejected",
        Message::PreVoteResponse { .. } => "pre-vote granted",
        Message::AppendRejected { .. } => "append rejected",
        Message::AppendAccepted { .. } if !new.log.starts_with(&old.log) => "append truncates",
        Message::AppendAccepted { .. } if new.log != old.log => "append extends",
        Message::AppendAccepted { .. } if new.hard_state.commit > old.hard_state.commit => {
            "append only commits"
        }
        Message::AppendAccepted { .. } => "append changes no entry",
        _ if new.hard_state.commit > old.hard_state.commit => "heartbeat commits",
        _ => "heartbeat",
    }
}

/// The number of names that [`case_name`] has.
const CASES: usize = 14;

/// One member of each implementation, in the same state.
struct Pair {
    members: [DrivenMember; 2],
    settings: Settings,
    state: State,
}

impl Pair {
    fn new(settings: Settings, disk: Disk, rng: &Pcg32) -> Pair {
        let members = [Implementation::Quorum, Implementation::Tikv]
            .map(|kind| DrivenMember::start(kind, RECEIVER, &settings, &disk, rng.clone()));
        let soft_state = SoftState::default();
        Pair {
            members,
            settings,
            state: State { soft_state, disk },
        }
    }

    /// Gives both members an input, and returns their outcomes.
    fn apply(&mut self, input: impl Fn(&mut DrivenMember)) -> [Outcome; 2] {
        self.members.each_mut().map(|member| {
            input(member);
            settle(member)
        })
    }

    /// Gives both members an input that prepares the next request. Their states must stay equal.
    fn prepare(&mut self, input: impl Fn(&mut DrivenMember)) -> Result<(), String> {
        let [ours, theirs] = self.apply(input).map(|outcome| outcome.state);
        if ours != theirs {
            let before = &self.state;
            return Err(format!(
                "state {before:?}\nQuorum {ours:?}\nTiKV {theirs:?}"
            ));
        }
        self.state = ours;
        Ok(())
    }

    /// Grants the vote or pre-vote of every other member.
    fn grant_votes(&mut self) -> Result<(), String> {
        let (term, verdict) = (self.state.disk.hard_state.term, VoteVerdict::Granted);
        let (term, message) = match self.state.soft_state.role {
            Role::PreCandidate => (term.next(), Message::PreVoteResponse { verdict }),
            _ => (term, Message::VoteResponse { verdict }),
        };
        (2..=self.settings.size).try_for_each(|voter| {
            let response = Envelope {
                from: NodeId(voter),
                to: RECEIVER,
                term: Some(term),
                message: message.clone(),
            };
            self.prepare(|member| member.node.step(&response))
        })
    }

    /// Lets time pass, or takes a step towards leadership, or does nothing.
    fn prepare_at_random(&mut self, history: &History, rng: &mut Pcg32) -> Result<(), String> {
        let Disk { hard_state, log } = &self.state.disk;
        match (self.state.soft_state.role, rng.random_range(0..10)) {
            (Role::Follower, 0..2) => {
                let ticks = rng.random_range(1..=ELECTION_TIMEOUT + 1);
                self.prepare(|member| (0..ticks).for_each(|_| member.node.tick()))
            }
            (Role::Follower, 2..4) => self.prepare(|member| member.node.campaign()),
            (Role::PreCandidate, 0..7) => self.grant_votes(),
            (Role::Candidate, 0..7) if history.allows_leader(hard_state.term, log) => {
                self.grant_votes()
            }
            _ => Ok(()),
        }
    }

    /// Compares the results of a request, and counts it.
    fn compare(&mut self, request: &Envelope, counts: &mut Counts) -> Result<(), String> {
        let [ours, theirs] = self.apply(|member| member.node.step(request));
        let before = std::mem::replace(&mut self.state, ours.state.clone());
        let (term, options) = (before.disk.hard_state.term, &self.settings.options);
        let unchanged = |response: Option<Message>| Outcome {
            sent: Vec::from_iter(response.map(|message| Envelope {
                from: RECEIVER,
                to: request.from,
                term: Some(term),
                message,
            })),
            state: before.clone(),
        };
        if ours == theirs {
            let name = case_name(request, &before, &ours);
            *counts.equal.entry(name).or_default() += 1;
        } else if let Some((exception, our_response, their_response)) =
            Exception::find(request, term, options)
            && ours == unchanged(Some(our_response))
            && theirs == unchanged(their_response)
        {
            *counts.exceptions.entry(exception).or_default() += 1;
        } else {
            return Err(format!(
                "state {before:?}\nrequest {request:?}\nQuorum {ours:?}\nTiKV {theirs:?}"
            ));
        }
        let role = format!("{:?}", before.soft_state.role);
        *counts.by_role.entry(role).or_default() += 1;
        Ok(())
    }
}

/// Compares at least so many requests, with these rules in Quorum. Returns the first unknown difference as an error.
fn compare_requests(requests: u64, rules: Rules) -> Result<Counts, String> {
    let mut counts = Counts::default();
    for seed in seeds().take(requests.div_ceil(REQUESTS_PER_SEED) as usize) {
        let rng = &mut Pcg32::new(seed, 1);
        let settings = Settings {
            size: rng.random_range(3..=7),
            options: Options {
                election_timeout: ELECTION_TIMEOUT,
                // Leader stickiness ends after the minimum timeout, but no election timer expires.
                election_timeout_max: 1 << 60,
                heartbeat_interval: 1,
                pre_vote: rng.random(),
                check_quorum: rng.random(),
                async_storage_writes: rng.random(),
                rules,
                ..Options::default()
            },
        };
        let history = History::random(rng, settings.size);
        let mut pair = Pair::new(settings, history.random_disk(rng), rng);
        for _ in 0..REQUESTS_PER_SEED {
            let result = pair.prepare_at_random(&history, rng).and_then(|()| {
                let request = history.random_request(rng, &pair.state.disk);
                pair.compare(&request, &mut counts)
            });
            result.map_err(|error| format!("seed {seed}, {:?}\n{error}", pair.settings))?;
        }
    }
    Ok(counts)
}

#[test]
fn same_request_gets_same_response_and_state() {
    let requests = number_from_env("QUORUM_COMPARED_MESSAGES", 100_000);
    let counts = compare_requests(requests, Rules::all()).unwrap_or_else(|error| panic!("{error}"));
    println!("{requests} messages: {counts:#?}");
    assert_eq!(counts.equal.len(), CASES, "a case was never compared");
    assert_eq!(counts.by_role.len(), 4, "a role was never compared");
    assert_eq!(counts.exceptions.len(), 3, "an exception is obsolete");
}

#[test]
fn disabled_rule_changes_a_response() {
    for (rule, response) in [
        (Rule::UpToDateLog, "verdict: Granted"),
        (Rule::ConsistencyCheck, "AppendAccepted"),
        (Rule::OneVotePerTerm, "verdict: Granted"),
    ] {
        let difference = compare_requests(10_000, Rules::all().without(rule));
        let difference = difference.expect_err("the comparison must notice the disabled rule");
        let (ours, theirs) = difference.split_once("\nTiKV").expect("both outcomes");
        assert!(
            ours.contains(response) && !theirs.contains(response),
            "{rule:?}: {difference}"
        );
    }
}

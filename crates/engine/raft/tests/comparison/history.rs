//! A random history of a correct cluster, from which a member's state and the requests to it are drawn.
//!
//! It uses neither implementation. Each term has at most one leader, whose log extends a prefix of an earlier leader's
//! and contains every committed entry.

use crate::member::Disk;
use quorum_raft::*;
use rand::RngExt;
use rand_pcg::Pcg32;

/// The member that receives the requests. It is none of the history's leaders.
pub(crate) const RECEIVER: NodeId = NodeId(1);

pub(crate) struct History {
    size: u64,
    last_term: Term,
    /// The leaders, by ascending term.
    leaders: Vec<Leader>,
}

/// A leader at the end of its term.
struct Leader {
    id: NodeId,
    term: Term,
    log: Vec<Entry>,
    /// The number of entries that are committed.
    commit: usize,
}

fn common_prefix(a: &[Entry], b: &[Entry]) -> usize {
    a.iter().zip(b).take_while(|(a, b)| a == b).count()
}

fn last_position(log: &[Entry]) -> (Index, Term) {
    (log.last()).map_or((Index(0), Term(0)), |entry| (entry.index, entry.term))
}

/// Returns a number from `min` to `max`. It is often `max`, since most members are up to date.
fn often_max(rng: &mut Pcg32, min: usize, max: usize) -> usize {
    if rng.random_ratio(1, 3) {
        max
    } else {
        rng.random_range(min..=max)
    }
}

impl History {
    pub(crate) fn random(rng: &mut Pcg32, size: u64) -> History {
        let mut history = History {
            size,
            last_term: Term(rng.random_range(1..=8)),
            leaders: Vec::new(),
        };
        for term in (1..=history.last_term.0).map(Term) {
            if term == Term(1) || rng.random_ratio(3, 4) {
                history.elect(rng, term);
            }
        }
        history
    }

    fn elect(&mut self, rng: &mut Pcg32, term: Term) {
        let committed = self.committed_by(term);
        let mut log = self.random_log(rng, term, committed);
        let (inherited, mut commit) = (log.len(), committed.len());
        for index in inherited + 1..=inherited + rng.random_range(0..=3) {
            log.push(Entry {
                term,
                index: Index(index as u64),
                payload: Payload::Command(format!("{term}.{index}").into()),
            });
        }
        // A leader commits only by counting the replicas of its own entries.
        if log.len() > inherited && rng.random_ratio(1, 3) {
            commit = rng.random_range(inherited + 1..=log.len());
        }
        self.leaders.push(Leader {
            id: self.random_peer(rng),
            term,
            log,
            commit,
        });
    }

    fn random_peer(&self, rng: &mut Pcg32) -> NodeId {
        NodeId(rng.random_range(2..=self.size))
    }

    /// Returns the entries that are committed by the end of `term`.
    fn committed_by(&self, term: Term) -> &[Entry] {
        let last = self.leaders.iter().rfind(|leader| leader.term <= term);
        last.map_or(&[], |leader| &leader.log[..leader.commit])
    }

    /// Returns a log that a member can have at the end of `term`, and that begins with `prefix`.
    fn random_log(&self, rng: &mut Pcg32, term: Term, prefix: &[Entry]) -> Vec<Entry> {
        let fits = |leader: &&Leader| leader.term <= term && leader.log.starts_with(prefix);
        let sources: Vec<&Leader> = self.leaders.iter().filter(fits).collect();
        if sources.is_empty() {
            return Vec::new();
        }
        let log = &sources[rng.random_range(0..sources.len())].log;
        log[..often_max(rng, prefix.len(), log.len())].to_vec()
    }

    /// Returns whether the receiver can win the election of `term` with this log.
    pub(crate) fn allows_leader(&self, term: Term, log: &[Entry]) -> bool {
        self.leaders.iter().all(|leader| leader.term != term)
            && log.starts_with(self.committed_by(term))
    }

    /// Returns a persistent state that the receiver can have.
    pub(crate) fn random_disk(&self, rng: &mut Pcg32) -> Disk {
        let term = Term(rng.random_range(0..=self.last_term.0));
        let log = self.random_log(rng, term, &[]);
        let commit = rng.random_range(0..=common_prefix(&log, self.committed_by(term)));
        let has_voted = term > Term(0) && rng.random_bool(0.5);
        let hard_state = HardState {
            term,
            vote: has_voted.then(|| NodeId(rng.random_range(1..=self.size))),
            commit: Index(commit as u64),
        };
        Disk { hard_state, log }
    }

    /// Returns a request that a member can have sent to the receiver, whose state is `disk`.
    pub(crate) fn random_request(&self, rng: &mut Pcg32, disk: &Disk) -> Envelope {
        // Any term is possible, but those next to the receiver's are the most interesting.
        let current = disk.hard_state.term.0;
        let term = Term(match rng.random_range(0..4) {
            0 => rng.random_range(1..=self.last_term.0),
            1 => current + 1,
            _ => current.max(1),
        });
        let leader = self.leaders.iter().rfind(|leader| leader.term <= term);
        let leader = leader.expect("term 1 has a leader");
        let (from, term, message) = match rng.random_range(0..8) {
            0..3 => (leader.id, leader.term, leader.random_append(rng)),
            3 => (leader.id, leader.term, leader.random_heartbeat(rng, disk)),
            _ => (self.random_peer(rng), term, self.random_vote(rng, term)),
        };
        Envelope {
            from,
            to: RECEIVER,
            term: Some(term),
            message,
        }
    }

    fn random_vote(&self, rng: &mut Pcg32, term: Term) -> Message {
        let (last_index, last_term) = last_position(&self.random_log(rng, Term(term.0 - 1), &[]));
        if rng.random_bool(0.5) {
            return Message::PreVoteRequest {
                last_index,
                last_term,
            };
        }
        Message::VoteRequest {
            last_index,
            last_term,
            transfer: rng.random_ratio(1, 5),
        }
    }
}

impl Leader {
    fn random_append(&self, rng: &mut Pcg32) -> Message {
        let start = rng.random_range(0..=self.log.len());
        let (prev_index, prev_term) = last_position(&self.log[..start]);
        Message::AppendRequest {
            prev_index,
            prev_term,
            entries: self.log[start..often_max(rng, start, self.log.len())].into(),
            commit: Index(often_max(rng, 0, self.commit) as u64),
        }
    }

    fn random_heartbeat(&self, rng: &mut Pcg32, receiver: &Disk) -> Message {
        // The commit index is capped at the match index, which is 0 until the receiver has responded in this term.
        let matched = if receiver.hard_state.term < self.term {
            0
        } else {
            common_prefix(&self.log, &receiver.log)
        };
        Message::Heartbeat {
            commit: Index(often_max(rng, 0, self.commit.min(matched)) as u64),
            round: (rng.random_bool(0.5)).then(|| ReadRound(rng.random_range(1..100))),
            sent_at: rng.random_range(0..100),
        }
    }
}

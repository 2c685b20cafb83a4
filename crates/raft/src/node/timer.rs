//! Time. A node has no clock of its own: the driver tells it how many ticks have passed, and asks
//! it when the next timer runs out.

use super::{Node, RoleState};
use crate::message::Message;
use crate::quorum::VoteResult;
use crate::ready::{Event, RoleReason};
use crate::rules::Rule;

/// The clock and the timers of a node, in ticks.
#[derive(Clone, Debug, Default)]
pub(super) struct Timers {
    /// Ticks since the node started.
    pub clock: u64,
    /// A follower's time since it heard from its leader or began to campaign; a leader's time
    /// since its last CheckQuorum or since a transfer began.
    pub election_elapsed: u64,
    /// How long a follower waits for its leader this time; drawn at random.
    pub election_timeout: u64,
    /// A leader's time since its last heartbeat.
    pub heartbeat_elapsed: u64,
    /// The clock when the node last led or heard from a leader.
    pub leader_seen_at: u64,
}

/// The state of a timer, for display.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Timer {
    /// Ticks since the timer started.
    pub elapsed: u64,
    /// Ticks after which the timer runs out.
    pub timeout: u64,
}

impl Node {
    /// Advances the member's clock.
    ///
    /// With at most [`ticks_until_timer`](Node::ticks_until_timer) ticks, this does exactly what
    /// that many single ticks would do. With more, the process was paused: each timer that ran out
    /// meanwhile fires once, late, and then starts again. (etcd counts only the ticks that it
    /// received, since Go's ticker drops the others, so after a pause its timers continue where
    /// they stopped. But a leader that was paused must not rely on a lease that has ended.) The
    /// same applies to a node that waits for its disk.
    pub fn tick(&mut self, ticks: u64) {
        if ticks == 0 {
            return;
        }
        let timers = &mut self.timers;
        timers.clock = timers.clock.saturating_add(ticks);
        timers.election_elapsed = timers.election_elapsed.saturating_add(ticks);
        if let RoleState::Leader(_) = self.role {
            timers.heartbeat_elapsed = timers.heartbeat_elapsed.saturating_add(ticks);
        }
        self.fire_timers();
    }

    /// Advances only the election timer: a member that has just started and finds the others
    /// running need not wait for a whole election timeout. (etcd does so,
    /// `--initial-election-tick-advance`.) Does nothing while a leader's lease may rest on this
    /// member.
    pub fn advance_election_timer(&mut self, ticks: u64) {
        if !matches!(self.role, RoleState::Leader(_)) && !self.is_bound_by_leader_lease() {
            let elapsed = self.timers.election_elapsed.saturating_add(ticks);
            self.timers.election_elapsed = elapsed;
            self.fire_timers();
        }
    }

    /// Acts on every timer that has expired.
    pub(super) fn fire_timers(&mut self) {
        if self.awaits_disk() {
            return;
        }
        match self.role {
            RoleState::Leader(_) => self.tick_leader(),
            _ => self.tick_election(),
        }
    }

    /// The number of ticks, at least one, until the next timer runs out if nothing happens before.
    /// `None` if no timer runs, or while the node waits for its disk.
    pub fn ticks_until_timer(&self) -> Option<u64> {
        if self.awaits_disk() {
            return None;
        }
        let timers = &self.timers;
        let left = |timeout: u64, elapsed: u64| timeout.saturating_sub(elapsed).max(1);
        match &self.role {
            RoleState::Leader(leader) => {
                let heartbeat = left(self.options.heartbeat_interval, timers.heartbeat_elapsed);
                if !self.is_check_quorum_enabled()
                    && leader.transfer_target.is_none()
                    && !self.is_removed_leader()
                {
                    return Some(heartbeat);
                }
                let check = left(self.options.election_timeout, timers.election_elapsed);
                Some(heartbeat.min(check))
            }
            _ => self
                .election_timer()
                .map(|timer| left(timer.timeout, timer.elapsed)),
        }
    }

    /// The election timer. `None` for a leader and for a member that may not campaign.
    pub fn election_timer(&self) -> Option<Timer> {
        if matches!(self.role, RoleState::Leader(_)) || !self.is_promotable() {
            return None;
        }
        Some(Timer {
            elapsed: self.timers.election_elapsed,
            timeout: self.timers.election_timeout,
        })
    }

    /// Restarts the election timer with a new random timeout.
    pub(super) fn reset_election_timer(&mut self) {
        self.timers.election_elapsed = 0;
        self.timers.election_timeout =
            (self.options.rules).election_timeout(&self.options, &mut self.rng);
    }

    fn is_check_quorum_enabled(&self) -> bool {
        self.options.check_quorum && self.rules().is_on(Rule::CheckQuorum)
    }

    fn tick_election(&mut self) {
        let timers = &mut self.timers;
        // Test: followers_become_candidates, candidates_begin_anew
        if timers.election_elapsed < timers.election_timeout || !self.is_promotable() {
            return;
        }
        self.timers.election_elapsed = 0;
        self.start_campaign(RoleReason::ElectionTimeout);
    }

    fn tick_leader(&mut self) {
        if self.timers.election_elapsed >= self.options.election_timeout {
            self.timers.election_elapsed = 0;
            // Test: section_4_2_2_a_removed_leader
            if self.is_removed_leader() {
                return self.become_follower(self.term, None, RoleReason::Removed);
            }
            if self.is_check_quorum_enabled() {
                self.check_quorum();
            }
            self.abort_transfer();
        }
        let is_leader = matches!(self.role, RoleState::Leader(_));
        // Test: leaders_speak
        if is_leader && self.timers.heartbeat_elapsed >= self.options.heartbeat_interval {
            self.timers.heartbeat_elapsed = 0;
            self.send_heartbeats();
        }
    }

    /// Makes a leader step down that has not heard from a quorum for an election timeout
    /// (dissertation §6.2): another leader may exist by now, and clients should look for it.
    fn check_quorum(&mut self) {
        let self_id = self.id;
        let config = self.options.rules.joint_config(&self.conf);
        let RoleState::Leader(leader) = &mut self.role else {
            return;
        };
        let active = |id| {
            let progress = leader.progress(id);
            Some(id == self_id || progress.is_some_and(|p| p.recent_active))
        };
        let result = config.vote_result(active);
        for (id, progress) in &mut leader.progress {
            progress.recent_active = *id == self_id;
        }
        // Test: section_6_2_a_leader_without_a_quorum
        if result != VoteResult::Won {
            self.become_follower(self.term, None, RoleReason::LostQuorum);
        }
    }

    /// Sends a heartbeat to every follower. It carries the round of the latest read, which the
    /// answers confirm.
    pub(super) fn send_heartbeats(&mut self) {
        let RoleState::Leader(leader) = &mut self.role else {
            return;
        };
        self.timers.leader_seen_at = self.timers.clock;
        let round = leader.reads.latest_round();
        leader.reads.needs_heartbeat_round = false;
        for (id, progress) in &leader.progress {
            if *id == self.id {
                continue;
            }
            let commit = self.log.committed();
            let commit = (self.options.rules).commit_in_heartbeat(commit, progress.match_index);
            let heartbeat = Message::Heartbeat {
                commit,
                round,
                sent_at: self.timers.clock,
            };
            self.outbox.send(self.id, *id, self.term, heartbeat);
        }
    }

    /// Gives up the transfer that is under way, if any.
    pub(super) fn abort_transfer(&mut self) {
        if let RoleState::Leader(leader) = &mut self.role
            && let Some(target) = leader.transfer_target.take()
        {
            self.outbox.emit(Event::TransferAborted { target });
        }
    }
}

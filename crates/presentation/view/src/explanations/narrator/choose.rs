//! Chooses the most important claim at the playhead.

use super::claim::Claim::{self, Commit, Election, Event, Health, Read, Repair, Write};
use super::context::Facts;
use super::subjects::commits::CommitClaim;
use super::subjects::elections::ElectionClaim;
use super::subjects::events::EventClaim;
use super::subjects::writes::WriteClaim;
use crate::facts::entries::latest_election;
use crate::facts::kubernetes::{DemoClaim, has_user_request};
use crate::facts::reachability::has_standard_quorums;
use quorum_cluster::{Action, Operation};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// Returns the claim at the playhead, and the time after which it may change even if no event happens.
pub(super) fn choose_claim(session: &Session) -> (Claim, Option<SimTime>) {
    let facts = Facts::new(session);
    let demo = DemoClaim::new(session).filter(|_| !has_user_request(session));
    let ends = facts.meters.iter().filter_map(|it| it.shown_until);
    if let Some((claim, until)) = facts.latest_decision(demo.is_some()) {
        return (claim, ends.chain([until]).min());
    }
    let until = ends
        .chain(facts.marker_at_playhead().map(|_| session.now()))
        .chain(facts.commit_shown_until())
        .chain(facts.lingering_request().map(|it| it.1))
        .chain(facts.first_failing_pre_vote().map(|it| it.1))
        .min();
    let claim = match demo {
        Some(demo) => Event(EventClaim::Kubernetes(demo)),
        None => facts
            .two_leaders()
            .map_or_else(|| facts.state_claim(), Health),
    };
    (claim, until)
}

impl Facts<'_> {
    fn state_claim(&self) -> Claim {
        if !has_standard_quorums(self.world) {
            return Health(self.stale_leader().unwrap_or_else(|| self.leader_or_none()));
        }
        let last_request = self.lingering_request().map(|it| it.0);
        let or_campaign = |state| {
            self.campaign_without_quorum()
                .map_or(Health(state), Election)
        };
        None.or_else(|| self.commit_in_last_step().map(Commit))
            .or_else(|| self.election_in_last_step().map(Election))
            .or_else(|| self.just_committed().map(|it| self.commit_or_response(it)))
            .or_else(|| self.retry_hint().map(Write))
            .or_else(|| self.election().map(|it| self.election_or_first_commit(it)))
            .or_else(|| self.blocked_leader().map(Health))
            .or_else(|| self.entry_in_progress().map(Commit))
            .or_else(|| self.write_in_flight().map(Write))
            .or_else(|| self.read_in_progress().map(Read))
            .or_else(|| self.read_outcome(last_request?).map(Read))
            .or_else(|| self.waiting_request())
            .or_else(|| self.quorum_loss().map(or_campaign))
            .or_else(|| self.stale_leader().map(Health))
            .or_else(|| self.leader_without_quorum().map(Health))
            .or_else(|| self.uncommitted_tail().map(Commit))
            .or_else(|| self.members_behind().map(Repair))
            .or_else(|| {
                self.lingering_commit()
                    .map(|it| self.commit_or_response(it))
            })
            .or_else(|| self.lingering_error().map(Write))
            .or_else(|| self.majority_side().map(or_campaign))
            .or_else(|| self.discarded_by_healing().map(Commit))
            .unwrap_or_else(|| Health(self.leader_or_none()))
    }

    /// Moves on from a commit once its client has the OK.
    fn commit_or_response(&self, claim: CommitClaim) -> Claim {
        match claim {
            CommitClaim::Committed { entry, .. } => {
                self.success_since(entry).map_or(Commit(claim), Write)
            }
            _ => Commit(claim),
        }
    }

    /// Moves on from a won election once the winner has committed its no-op entry.
    fn election_or_first_commit(&self, claim: ElectionClaim) -> Claim {
        match claim {
            ElectionClaim::Elected { leader, .. } => {
                self.no_op_commit(leader).map_or(Election(claim), Commit)
            }
            _ => Election(claim),
        }
    }

    /// Reports a request that is not making progress. Later news about the cluster takes priority.
    fn waiting_request(&self) -> Option<Claim> {
        let elected = latest_election(self.session).map(|(.., at)| at.time);
        let is_new = |request: &Operation| {
            let is_fault = |action: &Action| !matches!(action, Action::Request { .. });
            elected < Some(request.called)
                && !self.has_acted_since(request.called.after(1), is_fault)
        };
        let awaits_election = || self.leader.is_none() && self.quorum_loss().is_none();
        let mut waiting = self.recent_requests().filter_map(|request| {
            let is_waiting = request.returned.is_none();
            // A crash of the client's member ends the request, but the next leader may still commit it.
            let is_relevant = is_waiting && is_new(request)
                || elected < Some(request.called) && awaits_election();
            is_relevant.then(|| self.stuck_request(request))?
        });
        let newest = waiting.next()?;
        // A lost write is the greater surprise, and no meter shows it.
        let is_lost = |claim: &Claim| matches!(claim, Write(WriteClaim::Lost { .. }));
        if is_lost(&newest) {
            Some(newest)
        } else {
            waiting.find(is_lost).or(Some(newest))
        }
    }

    fn stuck_request(&self, operation: &Operation) -> Option<Claim> {
        if operation.request()?.is_write() {
            self.stuck_write(operation)
                .map(Write)
                .or_else(|| self.stuck_entry(operation).map(Commit))
        } else if operation.returned.is_none() {
            self.read_status(operation, None).map(Read)
        } else {
            None
        }
    }
}

//! Checks a claim: statements about the present against the world, and predictions by trying them on a fork.
//!
//! There is one module per subject. Its `match` has no wildcard, so a new claim doesn't compile without a check.

mod commits;
mod elections;
mod events;
mod health;
mod reads;
mod repair;
mod writes;

use super::coverage::Coverage;
use super::fork::Fork;
use super::truth::*;
use crate::explanations::narrator::claim::Claim;
use crate::explanations::narrator::context::ClientRequest;
use crate::model::replication::Tally;
use quorum_cluster::{Operation, OperationId, TraceEvent, TraceEventKind, World};
use quorum_raft::{Event, NodeId};
use quorum_timeline::Session;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::Debug;

/// The age up to which an event may be reported as current.
const RECENT_US: u64 = 12_000;

pub(crate) struct Oracle<'a> {
    pub session: &'a Session,
    pub world: &'a World,
    pub truth: &'a Truth,
    /// The expensive checks since the last action, and whether each was conclusive. A fork covers the steps up to the
    /// next action.
    pub tried: &'a RefCell<BTreeMap<String, bool>>,
    pub coverage: &'a RefCell<Coverage>,
    /// The kind of claim or label that is being checked.
    pub kind: RefCell<String>,
}

#[track_caller]
pub(crate) fn assert_tally(tally: &Tally, voters: &[NodeId], members: &Ids) {
    let expected: Vec<NodeId> = members
        .iter()
        .copied()
        .filter(|id| voters.contains(id))
        .collect();
    let mut counted = tally.counted_voters.clone();
    counted.sort();
    assert_eq!(
        (counted, tally.voter_count, tally.quorum),
        (expected, voters.len(), voters.len() / 2 + 1)
    );
}

fn variant_name(prefix: &str, variant: impl Debug) -> String {
    let text = format!("{variant:?}");
    format!(
        "{prefix}{}",
        text.split(|c: char| !c.is_alphabetic()).next().unwrap()
    )
}

impl Oracle<'_> {
    pub(crate) fn check_claim(&self, claim: &Claim) {
        match claim {
            Claim::Commit(claim) => self.check_commit_claim(claim),
            Claim::Election(claim) => self.check_election_claim(claim),
            Claim::Event(claim) => self.check_event_claim(claim),
            Claim::Health(claim) => self.check_health_claim(claim),
            Claim::Read(claim) => self.check_read_claim(claim),
            Claim::Repair(claim) => self.check_repair_claim(claim),
            Claim::Write(claim) => self.check_write_claim(claim),
        }
    }

    pub(crate) fn fork(&self) -> Fork {
        Fork::new(self.world, self.truth)
    }

    /// Starts the checks of a kind of claim or label, under which its predictions are counted.
    pub(crate) fn begin(&self, prefix: &str, variant: impl Debug) {
        self.kind.replace(variant_name(prefix, variant));
        self.coverage.borrow_mut().record(&self.kind.borrow(), true);
    }

    /// Notes that an enum's variant has occurred.
    pub(crate) fn note(&self, prefix: &str, variant: impl Debug) {
        self.coverage
            .borrow_mut()
            .record(&variant_name(prefix, variant), true);
    }

    /// Tries a prediction about `subject`. The experiment returns whether it was conclusive.
    pub(crate) fn predict(
        &self,
        prediction: &str,
        subject: impl Debug,
        experiment: impl FnOnce(Fork) -> bool,
    ) {
        let key = format!("{prediction} {subject:?}");
        let is_conclusive = *self
            .tried
            .borrow_mut()
            .entry(key.clone())
            .or_insert_with(|| experiment(self.fork()));
        // A claim and a label can share an experiment.
        self.check_once((self.kind.borrow(), key), || {
            self.record(prediction, is_conclusive)
        });
    }

    pub(crate) fn record(&self, prediction: &str, is_conclusive: bool) {
        self.coverage.borrow_mut().record(
            &format!("{}: {prediction}", self.kind.borrow()),
            is_conclusive,
        );
    }

    /// Runs a check about `subject` only once between two actions.
    pub(crate) fn check_once(&self, subject: impl Debug, check: impl FnOnce()) {
        if self
            .tried
            .borrow_mut()
            .insert(format!("{subject:?}"), true)
            .is_none()
        {
            check();
        }
    }

    fn recent(&self) -> impl Iterator<Item = &TraceEvent> {
        self.session
            .trace()
            .iter()
            .rev()
            .take_while(|it| self.world.now().since(it.time) <= RECENT_US)
    }

    #[track_caller]
    fn assert_decided(&self, id: NodeId, test: impl Fn(&Event) -> bool) {
        assert!(self.recent().any(|it| matches!(&it.fact, TraceEventKind::Learned { member, event } if *member == id && test(event))));
    }

    /// Asserts that "the leader" can only mean this member.
    #[track_caller]
    fn assert_latest_leader(&self, id: NodeId) {
        assert_eq!(
            leader_node(self.world, id).term(),
            self.truth.leaders.last().unwrap().0,
            "it has been replaced"
        );
    }

    pub(crate) fn operation_by_id(&self, id: OperationId) -> &Operation {
        self.session
            .operations()
            .iter()
            .rev()
            .find(|it| it.id == id)
            .unwrap()
    }

    fn operation(&self, request: ClientRequest) -> &Operation {
        let operation = self.operation_by_id(request.id);
        assert_eq!(
            (operation.client, operation.member),
            (request.client, request.via)
        );
        operation
    }

    fn check_cut_off(&self, leader: NodeId, reachable: &Tally) {
        assert_tally(
            reachable,
            &leader_node(self.world, leader).conf().voters,
            &linked(self.world, leader),
        );
        assert!(reachable.counted_voters.len() < reachable.quorum);
    }
}

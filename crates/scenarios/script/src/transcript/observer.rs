//! The outcome of a run, which its transcript must repeat: the leaders, the request results and the final values.

use quorum_cluster::{CallResponse, Operation, OperationId, Outcome, World};
use quorum_kv::{KeyValue, ResponseBody};
use quorum_raft::{NodeId, Role, Term};
use quorum_timeline::Session;

/// A member's role in a term, and the simulation step in which it took that role.
#[derive(Clone, Copy)]
pub(super) struct RoleInTerm {
    pub(super) member: NodeId,
    pub(super) term: Term,
    pub(super) step: u64,
    /// The number of times that the member had started. One that has lost its disk goes through the same terms again.
    starts: u64,
}

/// A record of the leaders and requests of a run.
#[derive(Default)]
pub(super) struct RunObserver {
    pub(super) leaders: Vec<RoleInTerm>,
    /// The latest attempt of each request. The number of retries depends on timing, so it isn't compared.
    requests: Vec<OperationId>,
    operation_count: usize,
}

impl RunObserver {
    /// Records the changes of the latest simulation step. Call it after each one.
    pub(super) fn observe(&mut self, session: &Session) {
        let (world, operations) = (session.world(), session.operations());
        record_role(&mut self.leaders, world, Role::Leader, &|_| true);
        while let Some(operation) = operations.get(self.operation_count) {
            self.operation_count += 1;
            let previous = world.previous_attempt(operation);
            match self.requests.iter_mut().find(|it| Some(**it) == previous) {
                Some(attempt) => *attempt = operation.id,
                None => self.requests.push(operation.id),
            }
        }
    }

    /// Returns the latest attempt of each request, in the order of their first attempts.
    pub(super) fn requests<'a>(
        &'a self,
        session: &'a Session,
    ) -> impl Iterator<Item = &'a Operation> {
        let ids = self.requests.iter();
        ids.filter_map(|id| session.operations().get(id.0 as usize - 1))
    }

    /// Returns whether the run of `session` has the same outcome as the one that `other` has observed.
    pub(super) fn agrees(&self, session: &Session, other: (&RunObserver, &Session)) -> bool {
        let (ours, theirs) = (session.world(), other.1.world());
        let leader = |it: &RoleInTerm| it.member;
        let mut requests = self.requests(session).zip(other.0.requests(other.1));
        (self.leaders.iter().map(leader)).eq(other.0.leaders.iter().map(leader))
            && self.requests.len() == other.0.requests.len()
            && requests.all(|(a, b)| is_same_result(result(ours, a), result(theirs, b)))
            && have_same_values(ours, theirs)
    }
}

/// Adds the members that have newly taken `role` in their term, and that `accepts` selects, to `list`.
pub(super) fn record_role(
    list: &mut Vec<RoleInTerm>,
    world: &World,
    role: Role,
    accepts: &dyn Fn(NodeId) -> bool,
) {
    for (starts, node) in world
        .members()
        .filter_map(|it| Some((it.starts(), it.server()?.node())))
    {
        let (member, term, step) = (node.id(), node.term(), world.steps());
        let is_known = |it: &RoleInTerm| (it.member, it.term, it.starts) == (member, term, starts);
        if node.role() == role && !list.iter().rev().any(is_known) && accepts(member) {
            list.push(RoleInTerm {
                member,
                term,
                step,
                starts,
            });
        }
    }
}

/// Returns the result of a request's latest attempt, unless the client is still waiting or will try again.
pub(super) fn result<'a>(world: &World, operation: &'a Operation) -> Option<&'a Outcome> {
    let (_, outcome) = operation.returned.as_ref()?;
    (!world.awaits_retry(operation)).then_some(outcome)
}

/// Compares what a client prints. Response headers contain terms, which depend on the number of failed elections.
fn is_same_result(a: Option<&Outcome>, b: Option<&Outcome>) -> bool {
    fn body(response: &CallResponse) -> Option<&ResponseBody> {
        response.response().map(|it| &it.body)
    }
    match (a, b) {
        (Some(Outcome::Answered(a)), Some(Outcome::Answered(b))) => match (body(a), body(b)) {
            (Some(ResponseBody::Range(a)), Some(ResponseBody::Range(b))) => {
                a.kvs.iter().map(pair).eq(b.kvs.iter().map(pair))
            }
            (Some(ResponseBody::DeleteRange(a)), Some(ResponseBody::DeleteRange(b))) => {
                a.deleted == b.deleted
            }
            _ => true,
        },
        (Some(Outcome::Failed(a)), Some(Outcome::Failed(b))) => a == b,
        _ => a.is_none() && b.is_none(),
    }
}

/// Returns whether the same members are running, and each has the same keys and values in both worlds.
fn have_same_values(a: &World, b: &World) -> bool {
    let mut members = a.members().zip(b.members());
    a.members().count() == b.members().count()
        && members.all(|(a, b)| match (a.server(), b.server()) {
            (Some(a), Some(b)) => a.store().iter().map(pair).eq(b.store().iter().map(pair)),
            (a, b) => a.is_none() && b.is_none(),
        })
}

fn pair(it: &KeyValue) -> (&[u8], &[u8]) {
    (&it.key, &it.value)
}

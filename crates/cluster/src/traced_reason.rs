//! The reason in [`Fact::Refused`](super::Fact::Refused).
//!
//! The reason is part of the trace hash, which submissions are identified by, so it keeps the wording of the first
//! release. Before you reword an [`ActionError`] that a planned action can fail with, add its current text here.

use super::action_error::ActionError;
use quorum_base::{Phrase, Say};

impl ActionError {
    /// Returns the message as the trace records it.
    pub(super) fn traced_reason(&self) -> String {
        self.phrase().say(&released_template)
    }
}

/// Omits errors that are always caught when an action is planned, because they never reach the trace.
#[rustfmt::skip]
fn released_template(phrase: &Phrase) -> &'static str {
    match phrase.key {
        "error.is-leader" => "{member} leads; only a follower or a candidate can time out",
        "error.nothing-to-heal" => "the network is whole; there is no cut to heal",
        "error.no-such-run" => "command {n} does not run",
        "error.no-load" => "{client} sends no requests by itself",
        "error.no-process" => "{client} does nothing now: no command of it runs",
        "error.already-cut" => "nothing would change: all of this is cut already",
        "error.not-cut" => "there is nothing to mend: none of this is cut",
        "error.already-held" => "nothing would change: all of this is held already",
        "error.not-held" => "there is nothing to release: none of this is held",
        "error.nothing-to-reset" => "every link is as it was at the start",
        "error.no-such-message" => "message {n} is not on its way",
        "error.link-is-cut" => "the link from {from} to {to} is cut; mend it before something is delivered over it",
        "error.disk-stalled" => "the disk of {member} has stalled already",
        "error.disk-not-stalled" => "the disk of {member} has not stalled",
        "error.nothing-written" => "the disk of {member} writes nothing now, so there is nothing to tear",
        "error.no-such-record" => "the disk of {member} has {records} records; count back from 0, the newest",
        "error.disk-in-use" => "{member} is running; crash it before its disk is replaced",
        "error.disk-is-empty" => "the disk of {member} is empty already",
        "error.same-certificates" => "nothing would change about the certificates of {member}",
        "error.has-shop" => "this cluster has a shop already",
        "error.no-shop" => "this cluster has no shop; open one first",
        "error.no-such-worker" => "this shop has no {client}",
        "error.worker-runs" => "{client} runs already; crash it first",
        "error.workload-rate" => "a client makes 1 to {most} requests in a second, not {n}",
        "error.workload-keys" => "a load has 1 to {most} keys, not {n}",
        "error.workload-shares" => "reads and swaps together are at most 100 of 100 requests, not {n}",
        "error.workload-share" => "at most 100 of 100 requests of a load are stale reads or go with a lease, not {n}",
        "error.workload-value" => "a value of a load has at most {most} bytes, not {n}",
        _ => phrase.english,
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Action, Fact, World, WorldOptions};
    use quorum_sim::SimTime;

    #[test]
    fn refused_plan_is_traced_with_the_released_wording() {
        let mut world = World::new(WorldOptions::default(), 1).unwrap();
        let (action, time) = (Box::new(Action::Heal), SimTime(1));
        world.act(Action::At { action, time }).unwrap();
        world.advance_to(time);
        let mut facts = world.take_trace().into_iter().map(|event| event.fact);
        let reason = facts.find_map(|fact| match fact {
            Fact::Refused { reason, .. } => Some(reason),
            _ => None,
        });
        let released = "the network is whole; there is no cut to heal";
        assert_eq!(reason.as_deref(), Some(released));
    }
}

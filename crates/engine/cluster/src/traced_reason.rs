//! Stable error messages for the trace events that record a rejected action
//! ([`TraceEventKind::Refused`](super::TraceEventKind::Refused)).
//!
//! A stored run has the same trace hash in every release, and the trace includes these messages. Before you reword an
//! [`ActionError`], add its current text here.

use super::action_error::ActionError;
use quorum_base::{Localize, Phrase};

impl ActionError {
    /// Returns the error message to record in the trace. Unlike the displayed message, it is never reworded, because
    /// that would change the hashes of existing traces.
    pub(super) fn traced_reason(&self) -> String {
        self.phrase().render(&released_template)
    }
}

/// Returns the English text, with placeholders, that an error message had in the first release. The `match` lists only
/// the messages that have been reworded; all others use their current text.
#[rustfmt::skip]
fn released_template(phrase: &Phrase) -> &'static str {
    match phrase.key {
        "error.no-such-member" => "there is no member {member}; this cluster has infra1 to {last}",
        "error.crashed-already" => "{member} has crashed already; restart it first",
        "error.running-already" => "{member} is running; only a crashed member can be restarted",
        "error.is-leader" => "{member} leads; only a follower or a candidate can time out",
        "error.two-groups" => "{member} is in two groups; name every member at most once",
        "error.one-sided" => "this cut has only one side; put some members, not all of them, into the group",
        "error.nothing-to-heal" => "the network is whole; there is no cut to heal",
        "error.no-such-run" => "command {n} does not run",
        "error.reads-nothing" => "command {n} takes no more input",
        "error.has-started" => "{member} is not a new member; restart it if it is down",
        "error.not-added" => "{member} was not added to the cluster; add it first (member add)",
        "error.no-load" => "{client} sends no requests by itself",
        "error.no-process" => "{client} does nothing now: no command of it runs",
        "error.no-such-link" => "there is no link from {from} to {to}; links lead from member to member and between members and clients",
        "error.no-links" => "no link is named; name at least one",
        "error.already-cut" => "nothing would change: all of this is cut already",
        "error.not-cut" => "there is nothing to mend: none of this is cut",
        "error.already-held" => "nothing would change: all of this is held already",
        "error.not-held" => "there is nothing to release: none of this is held",
        "error.nothing-to-reset" => "every link is as it was at the start",
        "error.too-probable" => "a probability is at most {most} parts per million, not {n}",
        "error.too-slow" => "a delay is at most {most} s, not {n} ms",
        "error.no-such-message" => "message {n} is not on its way",
        "error.message-held" => "message {n} is held already",
        "error.message-not-held" => "message {n} is not held",
        "error.link-is-cut" => "the link from {from} to {to} is cut; mend it before something is delivered over it",
        "error.disk-stalled" => "the disk of {member} has stalled already",
        "error.disk-not-stalled" => "the disk of {member} has not stalled",
        "error.nothing-written" => "the disk of {member} writes nothing now, so there is nothing to tear",
        "error.no-such-record" => "the disk of {member} has {records} records; count back from 0, the newest",
        "error.disk-in-use" => "{member} is running; crash it before its disk is replaced",
        "error.disk-is-empty" => "the disk of {member} is empty already",
        "error.same-certificates" => "nothing would change about the certificates of {member}",
        "error.clock-rate" => "a clock runs at {least} to {most} ppm beside the right rate, not {n}",
        "error.clock-jump" => "a clock is set by at most {n} h at once",
        "error.cannot-end" => "this cannot be given for a while, since nothing about it could be undone",
        "error.no-time" => "a while is longer than 0 µs",
        "error.plan-of-plan" => "only what is done at once can be planned, not another plan",
        "error.in-the-past" => "{time} is over; it is {now} now",
        "error.too-many-plans" => "at most {n} actions can be planned at once",
        "error.shop-size" => "a shop has 1 to {workers} workers, and at most {pods} pods",
        "error.has-shop" => "this cluster has a shop already",
        "error.no-shop" => "this cluster has no shop; open one first",
        "error.no-such-worker" => "this shop has no {client}",
        "error.no-worker" => "only a worker or a member can crash and restart, not {client}",
        "error.worker-is-down" => "{client} is down already; restart it first",
        "error.worker-runs" => "{client} runs already; crash it first",
        _ => phrase.english,
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Action, TraceEventKind, World, WorldOptions};
    use quorum_sim::SimTime;

    #[test]
    fn rejected_scheduled_action_keeps_released_wording() {
        let mut world = World::new(WorldOptions::default(), 1).unwrap();
        let (action, time) = (Box::new(Action::Heal), SimTime(1));
        world.act(Action::At { action, time }).unwrap();
        world.advance_to(time);
        let mut kinds = world.take_trace().into_iter().map(|event| event.fact);
        let reason = kinds.find_map(|kind| match kind {
            TraceEventKind::Refused { reason, .. } => Some(reason),
            _ => None,
        });
        let released = "the network is whole; there is no cut to heal";
        assert_eq!(reason.as_deref(), Some(released));
    }
}

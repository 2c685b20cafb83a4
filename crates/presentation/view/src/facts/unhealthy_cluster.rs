//! The reasons for etcd's error `unhealthy cluster`, taken from the health check of the member that returns it.

use crate::model::frame::TextSpan;
use crate::model::members::term_of;
use crate::model::packets::event_timeline_position;
use crate::text::wording::names::format_duration;
use crate::text::wording::spans::{text_span, tr_spans};
use quorum_cluster::{
    Call, ClientError, HealthCheck, Operation, Outcome, Packet, TraceEventKind, World,
};
use quorum_raft::NodeId;
use quorum_timeline::{Position, Session};
use quorum_words::key;

/// A failed health check, with its reasons as sentences.
pub struct Rejection {
    check: HealthCheck,
    /// The condition that the change has to meet.
    requirement: Vec<TextSpan>,
    /// One sentence for each voter that is not connected.
    pub disconnected: Vec<Vec<TextSpan>>,
    /// One sentence for each group of voters whose connections are equally recent.
    recently_connected: Vec<Vec<TextSpan>>,
}

impl Rejection {
    /// Returns the position at which a member answered `operation` with `unhealthy cluster`, and the check that it made.
    /// The connections may have changed since, so this replays the run to that position.
    pub fn of(session: &Session, operation: &Operation) -> Option<(Position, Rejection)> {
        let (returned, Outcome::Failed(ClientError::UnhealthyCluster)) =
            operation.returned.as_ref()?
        else {
            return None;
        };
        let mut events = session.trace().between(operation.called, returned.after(1));
        let response = events.find(|event| {
            matches!(&event.fact, TraceEventKind::Sent { packet, .. }
                if matches!(**packet, Packet::Response { operation: id, .. } if id == operation.id))
        });
        let at = event_timeline_position(response?);
        let check_in = |world: &World| {
            let server = world.member(operation.member)?.server()?;
            let mut members = server.membership().members();
            let removed = members.find(|(_, info)| *operation.call == Call::MemberRemove(info.id));
            let removed = removed.map(|(id, _)| id);
            let check = server.check_health(world.now(), removed);
            Rejection::new(world, operation.member, removed, check)
        };
        let mut rejection = None;
        session.visit_range(at, at, &mut |world| rejection = check_in(world));
        Some((at, rejection?))
    }

    /// Returns the check with which `member` would now reject the removal of `removed`, or else an addition. Returns
    /// `None` if the check would pass, or the member is down.
    pub fn predict(world: &World, member: NodeId, removed: Option<NodeId>) -> Option<Rejection> {
        let check = world.predict_health_check(member, removed)?;
        Rejection::new(world, member, removed, check)
    }

    fn new(
        world: &World,
        member: NodeId,
        removed: Option<NodeId>,
        check: HealthCheck,
    ) -> Option<Rejection> {
        if check.passes() {
            return None;
        }
        let name = |id| TextSpan::Member(id, term_of(world, id));
        let requirement = tr_spans(
            if removed.is_some() {
                key!("why.unhealthy.remove")
            } else {
                key!("why.unhealthy.add")
            },
            &[
                ("member", name(member)),
                ("interval", text_span(format_duration(check.interval_us))),
                ("needed", text_span(check.needed)),
                ("voters", text_span(check.voters)),
                ("healthy", text_span(check.healthy())),
            ],
        );
        let (mut disconnected, mut ages) = (Vec::new(), Vec::<(String, String)>::new());
        for &(peer, age_us) in &check.unhealthy {
            let Some(age_us) = age_us else {
                let (key, peer) = match world.member(peer).map(|it| it.server()) {
                    None => (
                        key!("why.unhealthy.unstarted"),
                        text_span(unstarted_name(world, peer)),
                    ),
                    Some(None) => (key!("why.unhealthy.down"), name(peer)),
                    Some(Some(_)) => (key!("why.unhealthy.disconnected"), name(peer)),
                };
                disconnected.push(tr_spans(key, &[("member", name(member)), ("peer", peer)]));
                continue;
            };
            let (age, peer) = (format_rounded_down(age_us), world.display_name(peer));
            match ages.iter_mut().find(|(other, _)| *other == age) {
                Some((_, peers)) => *peers = format!("{peers}, {peer}"),
                None => ages.push((age, peer)),
            }
        }
        let recent = ages.into_iter().map(|(age, peers)| {
            let args = [
                ("member", name(member)),
                ("peers", text_span(peers)),
                ("time", text_span(age)),
            ];
            tr_spans(key!("why.unhealthy.recent"), &args)
        });
        Some(Rejection {
            check,
            requirement,
            disconnected,
            recently_connected: recent.collect(),
        })
    }

    /// Returns the requirement, followed by the reasons why it is not met.
    pub fn sentences(&self) -> Vec<Vec<TextSpan>> {
        let requirement = std::slice::from_ref(&self.requirement);
        [requirement, &self.disconnected, &self.recently_connected].concat()
    }

    /// Returns the time until the check passes if no connection changes, or `None` if it never will.
    pub fn remaining_us(&self) -> Option<u64> {
        let ages = || {
            self.check
                .unhealthy
                .iter()
                .filter_map(|(_, age_us)| *age_us)
        };
        let missing = self.check.needed - self.check.healthy();
        let suffices = |age_us: &u64| ages().filter(|other| other >= age_us).count() >= missing;
        Some(self.check.interval_us - ages().filter(suffices).max()?)
    }
}

/// Formats a duration without rounding up, so that 4.97 s doesn't appear to satisfy an interval of 5.0 s.
fn format_rounded_down(us: u64) -> String {
    let unit_us = if us < 1_000_000 { 1_000 } else { 100_000 };
    format_duration(us - us % unit_us)
}

fn unstarted_name(world: &World, member: NodeId) -> String {
    let mut unstarted = world.unstarted_members().into_iter();
    let found = unstarted.find(|(id, _)| *id == member);
    found.map_or_else(|| world.display_name(member), |(_, name)| name)
}

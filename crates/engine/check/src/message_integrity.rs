//! Message Integrity: every message that arrives was sent, and arrives unchanged.

use super::report::Report;
use quorum_cluster::{Address, Observation, Packet, Property};
use quorum_sim::FlightId;
use rustc_hash::FxHashMap;
use std::sync::Arc;

/// Checks that every message that arrives was sent and is unchanged (Message Integrity). Keeps a copy of each message
/// in flight for the comparison.
#[derive(Clone, Debug, Default)]
pub(super) struct MessageIntegrityChecker {
    in_flight: FxHashMap<FlightId, SentMessage>,
}

/// A message's sender, receiver and contents at the time it was sent.
#[derive(Clone, Debug)]
pub(super) struct SentMessage {
    pub from: Address,
    pub to: Address,
    pub packet: Arc<Packet>,
}

impl MessageIntegrityChecker {
    /// Records a message as in flight.
    pub(crate) fn on_sent(&mut self, id: FlightId, message: SentMessage) {
        self.in_flight.insert(id, message);
    }

    /// Checks that a delivered or lost message was in flight and is unchanged, then stops tracking it.
    pub(crate) fn on_delivered_or_lost(
        &mut self,
        report: &mut Report,
        id: FlightId,
        from: Address,
        to: Address,
        packet: &Arc<Packet>,
    ) {
        let sent = self.in_flight.remove(&id);
        let same = sent
            .as_ref()
            .is_some_and(|sent| sent.matches(from, to, packet));
        let now = report.now();
        report.check(Property::NothingUnsent, same, || {
            let earlier = match sent {
                Some(_) => Observation::SentOtherwise { flight: id },
                None => Observation::NotUnderWay { flight: id },
            };
            (
                now.to_evidence(earlier),
                Observation::Arrived { flight: id },
            )
        });
    }
}

impl SentMessage {
    fn matches(&self, from: Address, to: Address, packet: &Arc<Packet>) -> bool {
        let same_packet = Arc::ptr_eq(&self.packet, packet) || self.packet == *packet;
        self.from == from && self.to == to && same_packet
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Call, ClientId, OperationId};
    use quorum_kv::Request;
    use quorum_raft::NodeId;

    fn message(key: &'static str) -> SentMessage {
        let packet = Packet::Request {
            operation: OperationId(1),
            call: Call::Store(Request::delete(key)).into(),
            caller: Default::default(),
        };
        SentMessage {
            from: Address::Client(ClientId(0)),
            to: Address::Member(NodeId(1)),
            packet: Arc::new(packet),
        }
    }

    fn deliver(
        messages: &mut MessageIntegrityChecker,
        report: &mut Report,
        id: u64,
        message: &SentMessage,
    ) {
        messages.on_delivered_or_lost(
            report,
            FlightId(id),
            message.from,
            message.to,
            &message.packet,
        );
    }

    fn violations(act: impl FnOnce(&mut MessageIntegrityChecker, &mut Report)) -> Vec<Property> {
        let mut messages = MessageIntegrityChecker::default();
        let mut report = Report::default();
        messages.on_sent(FlightId(1), message("a"));
        act(&mut messages, report.begin_test_step(2));
        report.take_violated_properties()
    }

    #[test]
    fn sent_message_may_arrive_only_once() {
        let once = |messages: &mut MessageIntegrityChecker, report: &mut Report| {
            deliver(messages, report, 1, &message("a"));
        };
        assert_eq!(violations(once), []);
        let twice = |messages: &mut MessageIntegrityChecker, report: &mut Report| {
            deliver(messages, report, 1, &message("a"));
            deliver(messages, report, 1, &message("a"));
        };
        assert_eq!(violations(twice), [Property::NothingUnsent]);
    }

    #[test]
    fn unsent_message_is_reported() {
        let forged = |messages: &mut MessageIntegrityChecker, report: &mut Report| {
            deliver(messages, report, 2, &message("a"));
        };
        assert_eq!(violations(forged), [Property::NothingUnsent]);
    }

    #[test]
    fn reordered_messages_arrive_once_and_are_released() {
        let (mut messages, mut report) = (MessageIntegrityChecker::default(), Report::default());
        for id in 0..1_000 {
            messages.on_sent(FlightId(id), message("a"));
        }
        for id in (0..1_000).map(|number| number * 7 % 1_000) {
            deliver(&mut messages, report.begin_test_step(2), id, &message("a"));
            deliver(&mut messages, report.begin_test_step(3), id, &message("a"));
        }
        assert!(messages.in_flight.is_empty());
        let count = report.count(Property::NothingUnsent);
        assert_eq!((count.checked, count.violated), (2_000, 1_000));
    }

    #[test]
    fn message_altered_in_flight_is_reported() {
        let altered = |messages: &mut MessageIntegrityChecker, report: &mut Report| {
            deliver(messages, report, 1, &message("b"));
        };
        assert_eq!(violations(altered), [Property::NothingUnsent]);
        let misrouted = |messages: &mut MessageIntegrityChecker, report: &mut Report| {
            let mut misrouted = message("a");
            misrouted.to = Address::Member(NodeId(2));
            deliver(messages, report, 1, &misrouted);
        };
        assert_eq!(violations(misrouted), [Property::NothingUnsent]);
    }
}

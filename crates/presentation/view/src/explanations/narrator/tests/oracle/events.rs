//! Checks claims about faults, failures and the Kubernetes demo.

use super::*;
use crate::explanations::narrator::subjects::events::Content;
use crate::explanations::narrator::subjects::events::EventClaim;
use crate::facts::kubernetes::DemoClaim;
use quorum_cluster::kubernetes::Controllers;
use quorum_cluster::{Action, ClientId, Packet};
use quorum_raft::Message;

impl Oracle<'_> {
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn check_event_claim(&self, claim: &EventClaim) {
        let world = self.world;
        self.begin("", claim);
        match *claim {
            EventClaim::Event(ref event) => {
                assert!(self.recent().any(|it| it == event));
                assert!(!matches!(
                    event.fact,
                    TraceEventKind::Sent { .. } | TraceEventKind::Delivered { .. }
                ));
            }
            EventClaim::Failure(ref event) => {
                assert!(self.recent().any(|it| it == event));
                assert!(
                    self.session.checker().is_violated()
                        || world.members().any(|it| it.failure().is_some())
                );
            }
            EventClaim::Kubernetes(demo) => self.check_demo(demo),
            EventClaim::Dropped {
                flight,
                from,
                to,
                content,
            } => self.check_once(claim, || {
                let drop = self
                    .session
                    .past_actions()
                    .find(|it| it.action == Action::DropMessage { flight })
                    .unwrap();
                let mut past = self.session.clone();
                past.seek_step(drop.step - 1);
                let (_, message) = past
                    .world()
                    .messages_in_flight()
                    .find(|it| it.0 == flight)
                    .unwrap();
                assert_eq!((message.from, message.to), (from, to));
                assert!(has_content(&message.payload, content));
            }),
        }
    }

    fn check_demo(&self, claim: DemoClaim) {
        let kube = self.world.kubernetes_status().unwrap();
        let worker = |id| kube.workers.iter().find(|it| it.client == id).unwrap();
        let serving = kube
            .pods()
            .filter(|pod| pod.runs && pod.has_address)
            .count();
        let is_read_only =
            !self.world.is_write_available() || kube.controllers == Controllers::AreRefused;
        assert!(match claim {
            DemoClaim::Starting => kube.controllers == Controllers::Open,
            DemoClaim::NoWorker => kube.workers.iter().all(|it| !it.runs) && serving == 0,
            DemoClaim::CannotSync(id) => is_read_only && worker(id).runs,
            DemoClaim::CannotReplace(id) => is_read_only && !worker(id).runs,
            DemoClaim::ReadOnly { is_serving } => is_read_only && is_serving == (serving > 0),
            DemoClaim::KubectlFails =>
                is_read_only
                    && serving > 0
                    && self
                        .session
                        .operations()
                        .iter()
                        .any(|it| it.client == ClientId::KUBECTL),
            DemoClaim::ControllersWait =>
                self.world.leader().is_some() && kube.controllers == Controllers::HearNothing,
            DemoClaim::WorkerDown {
                worker: id,
                gets_traffic,
            } =>
                !worker(id).runs && worker(id).pods.iter().any(|it| it.has_address) == gets_traffic,
            DemoClaim::Reconciling { running, desired } =>
                (
                    kube.pods().filter(|it| it.runs).count(),
                    kube.wanted.unwrap_or(0)
                ) == (running, desired),
            DemoClaim::Serving(count) => serving == count,
            DemoClaim::Created(count) => kube.pods().filter(|it| it.is_new).count() == count,
        });
    }
}

fn has_content(packet: &Packet, content: Content) -> bool {
    match (content, packet) {
        (Content::Request(request), _) => packet.carries_request(request.id),
        (Content::Response(request), Packet::Response { operation, .. }) => {
            *operation == request.id
        }
        (_, Packet::Raft(sent)) => match (content, &sent.message) {
            (Content::Entry(entry), Message::AppendRequest { entries, .. }) => entries
                .iter()
                .any(|it| (it.index, it.term) == (entry.index, entry.term)),
            (Content::Acknowledgement, Message::AppendAccepted { .. })
            | (Content::Heartbeat, Message::Heartbeat { .. })
            | (Content::Other, _) => true,
            (Content::Vote { is_request, pre }, Message::VoteRequest { .. }) => is_request && !pre,
            (Content::Vote { is_request, pre }, Message::VoteResponse { .. }) => {
                !is_request && !pre
            }
            (Content::Vote { is_request, pre }, Message::PreVoteRequest { .. }) => {
                is_request && pre
            }
            (Content::Vote { is_request, pre }, Message::PreVoteResponse { .. }) => {
                !is_request && pre
            }
            _ => false,
        },
        _ => false,
    }
}

//! The list of recent trace events.

use crate::facts::kubernetes;
use crate::model::frame::RecentEvent;
use crate::model::member_names::Names;
use crate::model::packets::event_endpoints;
use quorum_cluster::{Packet, TraceEventKind};
use quorum_raft::Message;
use quorum_timeline::Session;

const MAX_RECENT_EVENTS: usize = 60;

/// Describes the latest trace events, oldest first. Routine events such as heartbeats are skipped, and so are
/// repetitions of a violation.
pub(crate) fn recent_events(session: &Session, names: &Names) -> Vec<RecentEvent> {
    let trace = session.trace();
    let events = trace.iter().rev().zip((0..trace.len() as u64).rev());
    let mut recent: Vec<RecentEvent> = Vec::new();
    for (event, trace_index) in events.filter(|(event, _)| !is_routine(&event.fact)) {
        let Some(described) = names.describe_in_session(session, event) else {
            continue;
        };
        if matches!(event.fact, TraceEventKind::Violated(_)) {
            recent.retain(|later| later.description != described.spans);
        }
        recent.push(RecentEvent {
            trace_index,
            time: event.time,
            major: described.major,
            description: described.spans,
        });
        if recent.len() == MAX_RECENT_EVENTS {
            break;
        }
    }
    recent.reverse();
    recent
}

/// Returns whether a trace event would only clutter the list of recent events: a send (the delivery is listed instead),
/// a heartbeat, or background traffic of the Kubernetes demo.
fn is_routine(kind: &TraceEventKind) -> bool {
    match kind {
        TraceEventKind::Sent { .. } => true,
        _ if !is_not_kubernetes_traffic(kind) => true,
        TraceEventKind::Delivered { packet, .. } | TraceEventKind::Lost { packet, .. } => {
            matches!(&**packet, Packet::Raft(envelope) if matches!(
                envelope.message,
                Message::Heartbeat { .. } | Message::HeartbeatResponse { .. }
            ))
        }
        _ => false,
    }
}

/// Returns `false` for the background traffic of the Kubernetes demo's kubelets and controllers.
fn is_not_kubernetes_traffic(kind: &TraceEventKind) -> bool {
    match kind {
        TraceEventKind::Called { client, .. } | TraceEventKind::Returned { client, .. } => {
            !client.is_kube_component()
        }
        _ => !event_endpoints(kind).is_some_and(kubernetes::has_component_end),
    }
}

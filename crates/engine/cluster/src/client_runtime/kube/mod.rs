//! The components of the Kubernetes demo: a kubelet on each worker, and the controller manager.
//!
//! Each component is an etcd client. It lists all Kubernetes objects, caches them, and watches them for changes. It
//! also renews its Kubernetes Lease periodically. If the etcd member that it is connected to fails or stops responding,
//! the component reconnects, possibly to another member, and keeps its cache in the meantime.
//!
//! The components use no randomness.

mod controllers;
mod kubelet;

pub(crate) use controllers::ControllerManager;
pub(crate) use kubelet::Kubelet;

use super::{ClientProgram, ConnectionState, ProcessTimer, Rpc, RpcResult, Step};
use crate::call::{Call, CallResponse, CallResponseBody, WatchCall, WatchRequest};
use crate::client::ClientError;
use crate::environment::ProgramContext;
use crate::kubernetes::{Objects, Timings, keys, prefix_range};
use quorum_kv::{EventType, Request, ResponseBody, prefix_end};
use quorum_sim::SimTime;

/// The state of a running kubelet or controller manager.
#[derive(Clone, Debug)]
pub(crate) struct KubeComponent {
    pub role: ComponentRole,
    /// The component's cache of Kubernetes objects, filled by a list request and updated by watches.
    pub object_cache: Objects,
    pub timings: Timings,
    lease_renewals: u64,
}

#[derive(Clone, Debug)]
pub(crate) enum ComponentRole {
    Kubelet(Kubelet),
    Controllers(ControllerManager),
}

/// The purpose of an RPC sent by a kubelet or controller manager, which determines how the result is handled.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::client_runtime) enum KubeStep {
    RenewLease,
    ListObjects,
    /// Watching the Kubernetes objects in etcd for changes. The RPC only completes when the watch ends.
    WatchObjects,
    /// Writing one of the controller manager's changes to etcd, such as creating or deleting a pod.
    WriteChange,
}

impl ClientProgram {
    /// Starts the program as a kubelet or controller manager. The component renews its Kubernetes Lease immediately,
    /// again at `first_tick`, and periodically after that.
    pub(crate) fn start_kube_component(
        &mut self,
        ctx: &mut ProgramContext,
        role: ComponentRole,
        timings: Timings,
        first_tick: SimTime,
    ) {
        self.kube_component = Some(Box::new(KubeComponent {
            role,
            object_cache: Objects::default(),
            timings,
            lease_renewals: 0,
        }));
        self.add_connections(self.program.endpoints.clone());
        ctx.set_timer(first_tick, ProcessTimer::KubernetesHeartbeat);
        self.renew_kube_lease(ctx);
    }

    pub(super) fn handle_kube_tick(&mut self, ctx: &mut ProgramContext) {
        let Some(component) = &mut self.kube_component else {
            return;
        };
        let timings = component.timings;
        let next = ctx.now.after(match &mut component.role {
            ComponentRole::Kubelet(_) => timings.worker_renews_us,
            ComponentRole::Controllers(controllers) => {
                controllers.check_lease_expiry(ctx.now, timings);
                timings.controllers_renew_us
            }
        });
        ctx.set_timer(next, ProcessTimer::KubernetesHeartbeat);
        let is_overdue = |rpc: &Rpc| {
            !rpc.watch_created && ctx.now.since(rpc.last_heard_at) >= timings.worker_renews_us
        };
        if self.pending_rpcs.iter().any(is_overdue) {
            self.reset_connections(ctx, ClientError::DeadlineExceeded);
        }
        self.renew_kube_lease(ctx);
        self.reconcile(ctx);
    }

    fn is_awaiting_kube_step(&self, expected: KubeStep) -> bool {
        let is_match = |rpc: &Rpc| matches!(rpc.continuation, Step::Kube(step) if step == expected);
        self.pending_rpcs.iter().any(is_match)
    }

    /// Renews the component's Kubernetes Lease as a heartbeat, unless the previous renewal is still pending.
    fn renew_kube_lease(&mut self, ctx: &mut ProgramContext) {
        let is_in_flight = self.is_awaiting_kube_step(KubeStep::RenewLease);
        let Some(component) = self.kube_component.as_mut().filter(|_| !is_in_flight) else {
            return;
        };
        component.lease_renewals += 1;
        let key = match component.role {
            ComponentRole::Kubelet(_) => format!("{}{}", keys::NODE_LEASES, self.client),
            ComponentRole::Controllers(_) => keys::CONTROLLERS_LEASE.to_owned(),
        };
        let call = Call::Store(Request::put(key, component.lease_renewals.to_string()));
        self.start_rpc_without_deadline(ctx, Step::Kube(KubeStep::RenewLease), call);
    }

    /// Aborts all pending RPCs and resets the connections, so that the next RPC may reach a different member.
    fn reset_connections(&mut self, ctx: &mut ProgramContext, error: ClientError) {
        for rpc in std::mem::take(&mut self.pending_rpcs) {
            let error = if rpc.watch_created {
                ClientError::Canceled
            } else {
                error
            };
            self.abort_rpc(ctx, &rpc, error);
        }
        for connection in &mut self.connections {
            connection.state = ConnectionState::Idle;
        }
    }

    /// Handles the result of an RPC that a kubelet or controller manager started.
    pub(in crate::client_runtime) fn handle_kube_step(
        &mut self,
        ctx: &mut ProgramContext,
        step: KubeStep,
        result: RpcResult,
    ) {
        let is_rejected = matches!(result, Err(ClientError::Refused(_)));
        if step == KubeStep::WatchObjects || result.is_err() && !is_rejected {
            return self.reset_connections(ctx, ClientError::Canceled);
        }
        let Some(component) = &mut self.kube_component else {
            return;
        };
        match (step, &mut component.role, &result) {
            (KubeStep::RenewLease, ComponentRole::Controllers(controllers), _) => {
                controllers.handle_lease_renewal(ctx.now, component.timings, is_rejected);
            }
            (KubeStep::WriteChange, ComponentRole::Controllers(controllers), Ok(response)) => {
                controllers.set_last_write_revision(response.revision());
            }
            (KubeStep::ListObjects, _, Ok(response)) => self.handle_object_list(ctx, response),
            _ => {}
        }
        if step == KubeStep::RenewLease
            && !self.is_awaiting_kube_step(KubeStep::ListObjects)
            && !self.is_awaiting_kube_step(KubeStep::WatchObjects)
        {
            let call = Call::Store(prefix_range(keys::REGISTRY_PREFIX));
            self.start_rpc_without_deadline(ctx, Step::Kube(KubeStep::ListObjects), call);
        }
        // A rejected write is retried on the next tick.
        if !is_rejected {
            self.reconcile(ctx);
        }
    }

    /// Replaces the object cache with the result of a list request, and starts watching from the next revision.
    fn handle_object_list(&mut self, ctx: &mut ProgramContext, response: &CallResponse) {
        let body = response
            .response()
            .map(|store_response| &store_response.body);
        let (Some(component), Some(ResponseBody::Range(range))) = (&mut self.kube_component, body)
        else {
            return;
        };
        component.object_cache = Objects::from_kvs(&range.kvs, response.revision());
        let prefixes: &[&'static str] = match &mut component.role {
            ComponentRole::Kubelet(_) => &[keys::PODS, keys::ENDPOINT_SLICE],
            ComponentRole::Controllers(controllers) => {
                controllers.set_last_write_revision(response.revision());
                &[keys::REGISTRY_PREFIX]
            }
        };
        for prefix in prefixes {
            let request = WatchRequest {
                key: (*prefix).into(),
                range_end: prefix_end(prefix.as_bytes()),
                start_revision: response.header.revision as i64 + 1,
                ..WatchRequest::default()
            };
            let call = Call::Watch(WatchCall {
                request,
                require_leader: false,
            });
            self.start_rpc_without_deadline(ctx, Step::Kube(KubeStep::WatchObjects), call);
        }
    }

    /// Applies the events in a watch response to the cache of Kubernetes objects, and then lets the kubelet or
    /// controller manager act on the changes.
    pub(in crate::client_runtime) fn handle_object_events(
        &mut self,
        ctx: &mut ProgramContext,
        response: &CallResponse,
    ) {
        let (Some(component), CallResponseBody::Watch(watch_response)) =
            (&mut self.kube_component, &response.body)
        else {
            return;
        };
        for event in &watch_response.events {
            let kv = &event.kv;
            let value = (event.kind != EventType::Delete).then_some(&kv.value[..]);
            component
                .object_cache
                .apply_change(&kv.key, value, kv.mod_revision);
        }
        self.reconcile(ctx);
    }

    /// Acts on the cached Kubernetes objects: a kubelet starts and stops pods, and the controller manager writes its
    /// next change to etcd. Does nothing without an active watch, because the cache may then be stale.
    fn reconcile(&mut self, ctx: &mut ProgramContext) {
        let (is_current, is_writing) = (
            self.is_awaiting_kube_step(KubeStep::WatchObjects),
            self.is_awaiting_kube_step(KubeStep::WriteChange),
        );
        let Some(component) = self.kube_component.as_mut().filter(|_| is_current) else {
            return;
        };
        let objects = &component.object_cache;
        match &mut component.role {
            ComponentRole::Kubelet(kubelet) => {
                if kubelet.sync_pods(objects, ctx.now) {
                    self.renew_kube_lease(ctx);
                }
            }
            ComponentRole::Controllers(_) if is_writing => {}
            ComponentRole::Controllers(controllers) => {
                if let Some(request) = controllers.next_change(objects, ctx.now, component.timings)
                {
                    self.start_rpc_without_deadline(
                        ctx,
                        Step::Kube(KubeStep::WriteChange),
                        Call::Store(request),
                    );
                }
            }
        }
    }
}

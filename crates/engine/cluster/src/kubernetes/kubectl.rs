//! The simulated `kubectl` commands, and the etcd requests that they send.

use super::{API_SERVER_PLACEHOLDER_ENDPOINT, keys, prefix_range};
use crate::options::WorldOptions;
use crate::program::Program;
use quorum_kv::{
    AlarmType, Compare, CompareResult, CompareTarget, DeleteRangeRequest, PutRequest, Request,
    RequestOp, Store, TxnRequest,
};

/// A `kubectl` command in the Kubernetes demo. Each command sends one request to etcd.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Kubectl {
    /// Lists the objects of one resource type, as in `kubectl get pods`.
    Get(Resource),
    /// Sets the desired number of Pods, as in `kubectl scale deployment shop --replicas=4`.
    Scale(u8),
    /// Deletes the Pod with this name, as in `kubectl delete pod shop-1`.
    DeletePod(String),
}

/// A Kubernetes resource type that `kubectl get` can list.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Resource {
    /// Pods (`kubectl get pods`).
    Pods,
    /// Worker nodes (`kubectl get nodes`).
    Nodes,
    /// Deployments (`kubectl get deployments`).
    Deployments,
}

impl Kubectl {
    /// Returns whether `program` was created by [`Kubectl::program`].
    pub fn is_kubectl_program(program: &Program) -> bool {
        program.endpoints == [API_SERVER_PLACEHOLDER_ENDPOINT]
    }

    /// Converts this command to a [`Program`] that sends its etcd request. Run it as the client
    /// [`ClientId::KUBECTL`](crate::ClientId::KUBECTL).
    ///
    /// The program's timeout is longer than the member's request timeout, so a stuck request fails with etcd's timeout
    /// error rather than a client-side one.
    pub fn program(&self, options: &WorldOptions) -> Program {
        api_server_program(self.to_request(), options)
    }

    /// Like [`Kubectl::program`], but the program can't delete a Pod if `store` has an active `NOSPACE` alarm.
    ///
    /// Kubernetes updates a Pod before it deletes it, and the alarm forbids the update. Without the alarm, the demo
    /// leaves the update out, so that scripts keep their trace hashes.
    pub(crate) fn program_for_store(&self, options: &WorldOptions, store: &Store) -> Program {
        let mut alarms = store.alarms().iter();
        let is_full = alarms.any(|active| active.alarm == AlarmType::NoSpace);
        let request = match self.to_request() {
            Request::DeleteRange(delete) if is_full && store.get(&delete.key).is_some() => {
                delete_that_needs_space(delete)
            }
            request => request,
        };
        api_server_program(request, options)
    }

    fn to_request(&self) -> Request {
        match self {
            // Read all objects, because a Pod's status depends on its node's Lease as well as on its own key.
            Kubectl::Get(_) => prefix_range(keys::REGISTRY_PREFIX),
            Kubectl::Scale(pods) => Request::Txn(TxnRequest {
                compare: vec![Compare {
                    key: keys::DEPLOYMENT.into(),
                    result: CompareResult::Greater,
                    target: CompareTarget::Version(0),
                    ..Compare::default()
                }],
                success: vec![RequestOp::Put(PutRequest {
                    key: keys::DEPLOYMENT.into(),
                    value: pods.to_string().into(),
                    ..PutRequest::default()
                })],
                failure: Vec::new(),
            }),
            Kubectl::DeletePod(name) => Request::delete(format!("{}{name}", keys::PODS)),
        }
    }
}

fn api_server_program(request: Request, options: &WorldOptions) -> Program {
    Program {
        command_timeout_us: options.request_timeout_us + options.client_timeout_us,
        ..Program::request(vec![API_SERVER_PLACEHOLDER_ENDPOINT.to_owned()], request)
    }
}

/// Returns a transaction that etcd rejects during a `NOSPACE` alarm, and that otherwise only runs `delete`. The put
/// never runs, but etcd checks both branches against the quota.
fn delete_that_needs_space(delete: DeleteRangeRequest) -> Request {
    let update = PutRequest {
        key: delete.key.clone(),
        ..PutRequest::default()
    };
    Request::Txn(TxnRequest {
        compare: Vec::new(),
        success: vec![RequestOp::DeleteRange(delete)],
        failure: vec![RequestOp::Put(update)],
    })
}

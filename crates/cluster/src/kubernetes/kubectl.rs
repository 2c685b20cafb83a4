//! What `kubectl` asks of etcd.

use super::{API_SERVER_ENDPOINT, keys, prefix_range};
use crate::options::WorldOptions;
use crate::program::Program;
use quorum_kv::{
    Compare, CompareResult, CompareTarget, PutRequest, Request, RequestOp, TxnRequest,
};

/// A command of `kubectl`. Each is one request.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Kubectl {
    /// `kubectl get pods`
    Get(Resource),
    /// `kubectl scale deployment shop --replicas=4`
    Scale(u8),
    /// `kubectl delete pod shop-1`
    DeletePod(String),
}

/// What `kubectl get` lists.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Resource {
    /// `pods`
    Pods,
    /// `nodes`
    Nodes,
    /// `deployments`
    Deployments,
}

impl Kubectl {
    /// Returns whether a program is one that [`Kubectl::program`] has made.
    pub fn is_kubectl_program(program: &Program) -> bool {
        program.endpoints == [API_SERVER_ENDPOINT]
    }

    /// The program for [`ClientId::KUBECTL`](crate::ClientId::KUBECTL). It waits longer than the member, so that it gets etcd's
    /// own error.
    pub fn program(&self, options: &WorldOptions) -> Program {
        Program {
            command_timeout_us: options.request_timeout_us + options.client_timeout_us,
            ..Program::request(vec![API_SERVER_ENDPOINT.to_owned()], self.to_request())
        }
    }

    fn to_request(&self) -> Request {
        match self {
            // Whether a pod has started follows from the lease of its worker, so each list needs more than its own keys.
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

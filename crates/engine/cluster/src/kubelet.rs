//! The state of the kubelet on a kubeadm control plane node, which runs etcd as a static Pod.
//!
//! The console parses the manifests and decides when etcd stops and starts. The simulation only stores the result, so
//! that it is rewound, branched and saved with the run.

use super::launch::Launch;
use quorum_base::codec::impl_struct_codec;
use serde::Serialize;

/// The static Pod manifests of one machine, and the etcd Pod that its kubelet last read from them.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Kubelet {
    /// The manifests, including those that were copied or moved out of the kubelet's directory.
    pub manifests: Vec<ManifestFile>,
    /// Whether the kubelet's service is stopped. Its containers keep running, but it ignores changes to the manifests.
    pub is_stopped: bool,
    /// A hash of the etcd Pod that the kubelet last read. The Pod is recreated when the hash changes.
    pub pod_hash: u64,
    /// The flags with which the Pod starts etcd, or `None` if it can't start.
    pub launch: Option<Launch>,
    /// The reason why the Pod can't start. Empty if there is a `launch`.
    pub problem: String,
}

/// A static Pod manifest on a machine's disk.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct ManifestFile {
    /// The absolute path.
    pub path: String,
    /// The contents, which need not be valid YAML.
    pub text: String,
}

impl ManifestFile {
    /// Creates a manifest at the absolute `path`.
    pub fn new(path: String, text: String) -> ManifestFile {
        ManifestFile { path, text }
    }
}

impl_struct_codec! {
    Kubelet { manifests, is_stopped, pod_hash, launch, problem }
    ManifestFile { path, text }
}

//! The static Pod manifest that kubeadm writes for etcd, `/etc/kubernetes/manifests/etcd.yaml`.

use quorum_base::SharedSort;
use quorum_cluster::{World, member_flags};
use quorum_raft::NodeId;

pub(super) const PATH: &str = "/etc/kubernetes/manifests/etcd.yaml";

/// The etcd flags that kubeadm puts in etcd's Pod manifest, with their values. A member's own flags take precedence.
const KUBEADM_FLAGS: [(&str, &str); 12] = [
    ("--cert-file", "/etc/kubernetes/pki/etcd/server.crt"),
    ("--client-cert-auth", "true"),
    ("--experimental-initial-corrupt-check", "true"),
    ("--experimental-watch-progress-notify-interval", "5s"),
    ("--key-file", "/etc/kubernetes/pki/etcd/server.key"),
    ("--listen-metrics-urls", "http://127.0.0.1:2381"),
    ("--peer-cert-file", "/etc/kubernetes/pki/etcd/peer.crt"),
    ("--peer-client-cert-auth", "true"),
    ("--peer-key-file", "/etc/kubernetes/pki/etcd/peer.key"),
    ("--peer-trusted-ca-file", "/etc/kubernetes/pki/etcd/ca.crt"),
    ("--snapshot-count", "10000"),
    ("--trusted-ca-file", "/etc/kubernetes/pki/etcd/ca.crt"),
];

/// Renders the manifest for the member that runs on `machine` or last ran there, or `None` if there is no such member.
pub(super) fn render_manifest(world: &World, machine: NodeId) -> Option<String> {
    let member = world.member_on_machine(machine)?;
    let data_dir = member.data_dir();
    let mut all = member_flags(world, member.id());
    // kubeadm leaves the cluster token, and the state of a new cluster, at etcd's defaults.
    all.retain(|(flag, value)| {
        *flag != "--initial-cluster-token"
            && (*flag, &value[..]) != ("--initial-cluster-state", "new")
    });
    all.push(("--data-dir", data_dir.clone()));
    for (flag, value) in KUBEADM_FLAGS {
        if all.iter().all(|(given, _)| *given != flag) {
            all.push((flag, value.to_owned()));
        }
    }
    all.shared_sort();
    let line = |(flag, value): &(&str, String)| format!("    - {flag}={value}\n");
    let flags: String = all.iter().map(line).collect();
    let clients = member.client_url();
    Some(format!(
        "\
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubeadm.kubernetes.io/etcd.advertise-client-urls: {clients}
  labels:
    component: etcd
    tier: control-plane
  name: etcd
  namespace: kube-system
spec:
  containers:
  - command:
    - etcd
{flags}    image: registry.k8s.io/etcd:{version}-0
    imagePullPolicy: IfNotPresent
    name: etcd
    volumeMounts:
    - mountPath: {data_dir}
      name: etcd-data
    - mountPath: /etc/kubernetes/pki/etcd
      name: etcd-certs
  hostNetwork: true
  priorityClassName: system-node-critical
  volumes:
  - hostPath:
      path: /etc/kubernetes/pki/etcd
      type: DirectoryOrCreate
    name: etcd-certs
  - hostPath:
      path: {data_dir}
      type: DirectoryOrCreate
    name: etcd-data
",
        version = super::version::ETCD_VERSION
    ))
}

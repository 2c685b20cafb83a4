//! The file by which kubeadm has a member run: `/etc/kubernetes/manifests/etcd.yaml`.

use quorum_base::SharedSort;
use quorum_cluster::{World, member_flags};
use quorum_raft::NodeId;

pub(super) const PATH: &str = "/etc/kubernetes/manifests/etcd.yaml";

/// What kubeadm writes besides the member's own flags.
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

/// The manifest on a machine, with the flags of the member that runs there or ran there last.
pub(super) fn render_manifest(world: &World, machine: NodeId) -> Option<String> {
    let member = world.member_on_machine(machine)?;
    let data_dir = member.data_dir();
    let flags_of_member = member_flags(world, member.id())
        .into_iter()
        .filter(|(flag, value)| {
            // kubeadm leaves these at etcd's defaults.
            *flag != "--initial-cluster-token"
                && (*flag, &value[..]) != ("--initial-cluster-state", "new")
        });
    let mut all: Vec<(&str, String)> = flags_of_member.collect();
    all.push(("--data-dir", data_dir.clone()));
    for (flag, value) in KUBEADM_FLAGS {
        if all.iter().all(|(given, _)| *given != flag) {
            all.push((flag, value.to_owned()));
        }
    }
    all.shared_sort();
    let flags = all
        .iter()
        .map(|(flag, value)| format!("    - {flag}={value}\n"));
    let flags: String = flags.collect();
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
        version = super::version::VERSION
    ))
}

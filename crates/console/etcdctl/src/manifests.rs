//! The static Pod manifests that kubeadm writes to `/etc/kubernetes/manifests`.

use crate::paths::absolute;
use crate::timers::check_timers;
use crate::version::Release;
use quorum_base::SharedSort;
use quorum_cluster::{Kubelet, Launch, ManifestFile, Member, World, member_flags};
use quorum_raft::NodeId;

pub(crate) const MANIFEST_DIRECTORY: &str = "/etc/kubernetes/manifests";
pub(crate) const ETCD_MANIFEST: &str = "/etc/kubernetes/manifests/etcd.yaml";

/// The etcd flags that kubeadm puts in etcd's Pod manifest, with their values. A member's own flags take precedence.
const KUBEADM_FLAGS: [(&str, &str); 10] = [
    ("--cert-file", "/etc/kubernetes/pki/etcd/server.crt"),
    ("--client-cert-auth", "true"),
    ("--key-file", "/etc/kubernetes/pki/etcd/server.key"),
    ("--listen-metrics-urls", "http://127.0.0.1:2381"),
    ("--peer-cert-file", "/etc/kubernetes/pki/etcd/peer.crt"),
    ("--peer-client-cert-auth", "true"),
    ("--peer-key-file", "/etc/kubernetes/pki/etcd/peer.key"),
    ("--peer-trusted-ca-file", "/etc/kubernetes/pki/etcd/ca.crt"),
    ("--snapshot-count", "10000"),
    ("--trusted-ca-file", "/etc/kubernetes/pki/etcd/ca.crt"),
];

const TIMER_FLAGS: [&str; 2] = ["--heartbeat-interval", "--election-timeout"];

/// Returns the kubelet as kubeadm would have set it up for the member that runs on `machine` or last ran there, or
/// `None` if there is no such member. Its `pod_hash` is not set.
pub(crate) fn initial_state(world: &World, machine: NodeId, release: &Release) -> Option<Kubelet> {
    let member = world.member_on_machine(machine)?;
    let api_server_flags = format!(
        "    - --etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt
    - --etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt
    - --etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key
    - --etcd-servers={}
",
        member.client_url()
    );
    let file = |name: &str, text| ManifestFile::new(format!("{MANIFEST_DIRECTORY}/{name}"), text);
    let stand_in =
        |name: &str, flags| file(&format!("{name}.yaml"), render_stub_manifest(name, flags));
    let mut state = Kubelet::default();
    state.manifests = vec![
        // The kubelet's package installs this file, so that the directory exists without any manifest.
        file(".kubelet-keep", String::new()),
        file("etcd.yaml", render_etcd(world, member, release)),
        stand_in("kube-apiserver", &api_server_flags),
        stand_in("kube-controller-manager", ""),
        stand_in("kube-scheduler", ""),
    ];
    state.launch = Some(member.launch_config().cloned().unwrap_or_else(|| Launch {
        data_dir: member.data_dir(),
        ..Launch::for_machine(machine, world.options())
    }));
    Some(state)
}

/// Renders a short manifest for a control plane component that isn't simulated. Restore procedures move these files.
fn render_stub_manifest(name: &str, flags: &str) -> String {
    format!(
        "\
# Quorum doesn't simulate {name}. This manifest is abridged, and its flags have no effect.
apiVersion: v1
kind: Pod
metadata:
  name: {name}
  namespace: kube-system
spec:
  containers:
  - command:
    - {name}
{flags}    name: {name}
"
    )
}

fn render_etcd(world: &World, member: &Member, release: &Release) -> String {
    let data_dir = absolute(&member.data_dir());
    let mut all = member_flags(world, member.id());
    // kubeadm leaves the cluster token, and the state of a new cluster, at etcd's defaults.
    all.retain(|(flag, value)| {
        *flag != "--initial-cluster-token"
            && (*flag, &value[..]) != ("--initial-cluster-state", "new")
    });
    // The simulation's own timers may be outside etcd's limits, like the Raft paper's. They apply without flags too.
    let raft = &world.options().raft;
    if check_timers(raft.heartbeat_interval, raft.election_timeout).is_err() {
        let inherited = [raft.heartbeat_interval, raft.election_timeout].map(|ms| ms.to_string());
        all.retain(|(flag, value)| !(TIMER_FLAGS.contains(flag) && inherited.contains(value)));
    }
    all.push(("--data-dir", data_dir.clone()));
    for &(flag, value) in KUBEADM_FLAGS.iter().chain(release.kubeadm_flags) {
        if all.iter().all(|(given, _)| *given != flag) {
            all.push((flag, value.to_owned()));
        }
    }
    all.shared_sort();
    let line = |(flag, value): &(&str, String)| format!("    - {flag}={value}\n");
    let flags: String = all.iter().map(line).collect();
    let clients = member.client_url();
    format!(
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
        version = release.version.release()
    )
}

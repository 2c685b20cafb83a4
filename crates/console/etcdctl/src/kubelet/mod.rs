//! The kubelet of a kubeadm control plane node, as far as it runs etcd as a static Pod.
//!
//! The shell calls [`sync`] after each command. It compares the manifests with the Pod that the kubelet last read, and
//! returns the steps that stop and start etcd. A real kubelet needs up to 20 seconds to notice a change, and retries a
//! failed container with a growing delay. This one acts at once, and retries when the cause may be gone.

mod pod;
mod tls;
mod volumes;
pub(crate) mod yaml;

pub(crate) use pod::{Pod, defines_pod};

use crate::env::Env;
use crate::manifests::ETCD_MANIFEST;
use crate::service::ServiceStep;
use pod::{Container, SEE_CONTAINER_LOG};
use quorum_cluster::{Action, DataChange, Kubelet, Member};

/// The `Kubelet::problem` after the files of a running etcd have disappeared.
const DATA_MISSING_PROBLEM: &str = "its files were deleted or moved away while it was running. A real kubelet restarts it within a minute, with an empty database unless you have restored one by then. Here it waits until the directory has data again, or until `systemctl restart kubelet`.";

/// Applies changes to the manifests or the data directories. Returns no steps if there is nothing to do.
pub(crate) fn sync(env: &mut Env) -> Vec<ServiceStep> {
    let Some(known) = env.kubelet() else {
        return Vec::new();
    };
    let may_recover = !known.is_stopped && env.is_kubelet_recorded() && !is_etcd_running(env);
    if !may_recover && !env.has_changed_manifests() {
        return Vec::new();
    }
    let known_hash = pod_hash(known);
    let Some(mut state) = known_state(env) else {
        return Vec::new();
    };
    state.manifests = env.manifests();
    if !state.is_stopped {
        let note = shadowing_copy_note(&state).filter(|_| env.has_changed_manifests());
        let steps = reconcile(env, state, false).into_iter();
        return steps.chain(note.map(ServiceStep::Hint)).collect();
    }
    let is_deferred = pod_hash(&state) != known_hash;
    let note = "the kubelet is stopped, so etcd is unaffected until `systemctl start kubelet`.";
    let note = is_deferred.then(|| ServiceStep::Hint(note.to_owned()));
    record_state(env, state).into_iter().chain(note).collect()
}

/// Returns a warning if the kubelet takes the Pod from another file although `etcd.yaml` exists.
fn shadowing_copy_note(state: &Kubelet) -> Option<String> {
    let path = Pod::find(&state.manifests).ok()?.path;
    (path != ETCD_MANIFEST && has_etcd_manifest(state)).then(|| {
        format!("the kubelet uses {path} instead of etcd.yaml. It reads every file in that directory, so keep copies elsewhere.")
    })
}

fn has_etcd_manifest(state: &Kubelet) -> bool {
    state
        .manifests
        .iter()
        .any(|file| file.path == ETCD_MANIFEST)
}

/// Stops the kubelet's service, which leaves its containers running.
pub(crate) fn stop(env: &mut Env) -> Vec<ServiceStep> {
    let Some(mut state) = known_state(env) else {
        return Vec::new();
    };
    state.is_stopped = true;
    let note = "etcd keeps running, because stopping the kubelet doesn't stop its containers. To stop etcd, move its manifest away while the kubelet is running.";
    let note = is_etcd_running(env).then(|| ServiceStep::Hint(note.to_owned()));
    record_state(env, state).into_iter().chain(note).collect()
}

/// Starts or restarts the kubelet's service. It starts etcd if that is down, but doesn't restart an unchanged Pod.
pub(crate) fn start(env: &mut Env) -> Vec<ServiceStep> {
    let Some(mut state) = known_state(env) else {
        return Vec::new();
    };
    state.is_stopped = false;
    let is_unchanged = pod_hash(&state) == state.pod_hash;
    let expected = state.launch.as_ref().map(|launch| launch.data_dir.clone());
    let actual = running_etcd(env).map(Member::data_dir);
    let mut steps = reconcile(env, state, true);
    if let Some(actual) = actual.filter(|actual| is_unchanged && Some(actual) != expected.as_ref())
    {
        steps.push(ServiceStep::Hint(moved_while_running(&actual)));
    }
    steps
}

/// Returns the steps that precede the deletion of the running etcd's files: its process exits.
pub(crate) fn exit_without_data(env: &mut Env) -> Vec<ServiceStep> {
    let (Some(mut state), Some(member)) = (known_state(env), running_etcd(env)) else {
        return Vec::new();
    };
    let member = member.id();
    (state.launch, state.problem) = (None, DATA_MISSING_PROBLEM.to_owned());
    let mut steps = record_state(env, state);
    steps.push(ServiceStep::Act(Action::Crash { member }));
    steps.push(ServiceStep::Hint(format!(
        "etcd is down: {DATA_MISSING_PROBLEM}"
    )));
    steps
}

/// Returns the steps that rename the running etcd's data directory to `to`. The Pod keeps its `hostPath`.
pub(crate) fn move_open_data_dir(env: &mut Env, to: String) -> Vec<ServiceStep> {
    let (Some(state), Some(member)) = (known_state(env), running_etcd(env)) else {
        return Vec::new();
    };
    let member = member.id();
    let is_back = state
        .launch
        .as_ref()
        .is_some_and(|launch| launch.data_dir == to);
    let note = (!is_back).then(|| ServiceStep::Hint(moved_while_running(&to)));
    let moved = ServiceStep::Act(Action::MoveDataDir { member, to });
    record_state(env, state)
        .into_iter()
        .chain([moved])
        .chain(note)
        .collect()
}

fn moved_while_running(data_dir: &str) -> String {
    format!(
        "etcd is still running with the files that are now in {data_dir}. Restarting the kubelet doesn't restart it; move {ETCD_MANIFEST} away and back."
    )
}

/// Returns the reason why the Pod's etcd is down, or `None` if it is running or the kubelet isn't the cause.
pub(crate) fn outage_reason(env: &Env) -> Option<String> {
    let state = env.kubelet().filter(|_| env.is_kubelet_recorded())?;
    let member = env.host_member()?;
    match (&state.launch, member.failure()) {
        _ if member.server().is_some() => None,
        _ if state.is_stopped => Some(
            "etcd is down, and the kubelet is stopped. Run `systemctl start kubelet`.".to_owned(),
        ),
        (None, _) => Some(format!("etcd is down: {}", state.problem)),
        (Some(launch), failure) => Some(format!(
            "etcd is down: it exits with: {}. Check the data in {} and {ETCD_MANIFEST}. {SEE_CONTAINER_LOG}",
            failure?, launch.data_dir
        )),
    }
}

/// Stops and starts etcd so that it matches the manifests in `state`. `has_just_started` is whether the kubelet's
/// service has just started, which makes it retry a Pod that is down for any reason.
fn reconcile(env: &mut Env, mut state: Kubelet, has_just_started: bool) -> Vec<ServiceStep> {
    let pod = Pod::find(&state.manifests);
    let hash = pod.as_ref().map_or(0, Pod::hash);
    let container = pod
        .as_ref()
        .map_err(String::clone)
        .and_then(|pod| pod.container(env));
    let was_running = is_etcd_running(env);
    let is_due = match &container {
        _ if hash != state.pod_hash => true,
        Err(error) => !was_running && *error != state.problem,
        Ok(container) => !was_running && (has_just_started || can_recover(env, &state, container)),
    };
    if !is_due {
        let is_changed = known_state(env).as_ref() != Some(&state);
        return if is_changed {
            record_state(env, state)
        } else {
            Vec::new()
        };
    }
    state.pod_hash = hash;
    state.launch = container.as_ref().ok().map(|found| found.launch.clone());
    state.problem = container.as_ref().err().cloned().unwrap_or_default();
    let is_removed = !has_etcd_manifest(&state);
    let mut steps = record_state(env, state);
    steps.push(ServiceStep::Stop);
    match (pod, container) {
        (Ok(pod), Ok(container)) => steps.extend(start_steps(env, &pod, container, was_running)),
        (Err(_), Err(error)) if is_removed && was_running => {
            steps.push(ServiceStep::Hint(format!(
                "the kubelet stopped etcd: {error}"
            )));
        }
        // The restart fails, which shows the reason in the cluster view too.
        _ => steps.extend([ServiceStep::Restart, ServiceStep::ReportPod(String::new())]),
    }
    steps
}

/// Returns whether an unchanged Pod that failed may start now, because its volume or its data has appeared.
fn can_recover(env: &Env, state: &Kubelet, container: &Container) -> bool {
    let data_dir = &container.launch.data_dir;
    match state.launch {
        None => state.problem != DATA_MISSING_PROBLEM || env.has_data_dir(data_dir),
        Some(_) => {
            let member = env.host_member();
            member.is_some_and(|member| member.failure().is_some()) && env.is_new_data_dir(data_dir)
        }
    }
}

/// Returns the steps that start a Pod's container, and then say which data it uses.
fn start_steps(env: &Env, pod: &Pod, container: Container, was_running: bool) -> Vec<ServiceStep> {
    let (path, data_dir) = (&pod.path, &container.launch.data_dir);
    let has_data = env.has_data_dir(data_dir);
    let started = if was_running { "restarted" } else { "started" };
    let mut steps = Vec::new();
    let mut note = format!("the kubelet {started} etcd with ");
    if let Some(inside) = &container.unmounted_data_dir {
        if has_data {
            let change = Box::new(DataChange::Remove(data_dir.clone()));
            steps.push(ServiceStep::Act(Action::Data { change }));
        }
        note += &format!(
            "an empty database: its --data-dir, {inside}, is a path inside the container, and no volume is mounted there. In {path}, make --data-dir equal to the mountPath, and set the hostPath to your data."
        );
    } else if has_data {
        note += &format!("the data in {data_dir}.");
        if env.is_new_data_dir(data_dir) && env.is_restored_data_dir(data_dir) {
            note += " Writes made after the backup are lost.";
        }
    } else {
        note += &format!(
            "an empty database, because {data_dir} had no etcd data. Check that your restore succeeded, and that its --data-dir is the hostPath in {path}."
        );
    }
    let (machine, launch) = (env.host_machine(), Box::new(container.launch));
    steps.push(ServiceStep::Act(Action::Launch { machine, launch }));
    steps.push(ServiceStep::ReportPod(note));
    steps
}

/// Returns the kubelet's state, with the manifests as it last saw them.
fn known_state(env: &Env) -> Option<Kubelet> {
    let mut state = env.kubelet()?.clone();
    if !env.is_kubelet_recorded() {
        state.pod_hash = pod_hash(&state);
    }
    Some(state)
}

/// Makes `state` the kubelet's state, and returns the step that stores it in the simulation.
fn record_state(env: &mut Env, state: Kubelet) -> Vec<ServiceStep> {
    if env.is_kubelet_recorded() && env.kubelet() == Some(&state) {
        return Vec::new();
    }
    env.set_kubelet(state.clone());
    let (machine, kubelet) = (env.host_machine(), Box::new(state));
    vec![ServiceStep::Act(Action::SetKubelet { machine, kubelet })]
}

/// Returns the hash of the etcd Pod in the manifests of `state`, or 0 if there is none.
fn pod_hash(state: &Kubelet) -> u64 {
    Pod::find(&state.manifests).map_or(0, |pod| pod.hash())
}

fn running_etcd(env: &Env) -> Option<&Member> {
    let member = env.host_member();
    member.filter(|member| member.server().is_some())
}

fn is_etcd_running(env: &Env) -> bool {
    running_etcd(env).is_some()
}

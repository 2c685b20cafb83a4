//! `kubectl get pod` and `kubectl describe pod` for etcd's static Pods. The answers come from the machines' manifests.

use super::api_server;
use super::describe::describe;
use super::print::{not_found_error, print_table};
use crate::env::Env;
use crate::kubelet::{Pod, yaml::text};
use crate::manifests::initial_state;
use crate::output::{HINT_PREFIX, Output, Stream};
use quorum_cluster::{Member, World};
use quorum_shell::options::{OptionSpec, ParsedArgs};

const UNSUPPORTED_ERROR: &str = "kubectl: Kubernetes itself is not simulated; only get pod, describe pod and exec work, for etcd's Pod: kubectl -n kube-system get pods";

const NAMESPACE: &str = "kube-system";

pub(crate) const HELP: &str = "\
kubectl -n kube-system get pod [NAME] [-l LABEL=VALUE] [-o wide|name|yaml]
kubectl -n kube-system describe pod [NAME]
kubectl -n kube-system exec NAME -- etcdctl …";

const OPTIONS: OptionSpec = OptionSpec {
    flags: "AH",
    flags_with_value: "nloKC",
    long: &[
        ("all-namespaces", 'A'),
        ("no-headers", 'H'),
        ("namespace", 'n'),
        ("selector", 'l'),
        ("output", 'o'),
        ("kubeconfig", 'K'),
        ("context", 'C'),
    ],
};

/// The API server's copy of a static Pod.
struct MirrorPod {
    name: String,
    node: String,
    pod: Pod,
    manifest: String,
    is_running: bool,
    /// Whether the manifest has changed while the kubelet was stopped.
    is_unapplied: bool,
}

/// Runs a `kubectl` command on a control plane node. Fails with the text for standard error.
pub(crate) fn run(args: &[String], env: &Env, out: &mut Output) -> Result<(), String> {
    let unsupported = || UNSUPPORTED_ERROR.to_owned();
    let options = OPTIONS
        .parse("kubectl", args)
        .map_err(|message| format!("{message}. These commands work:\n{HELP}"))?;
    let words: Vec<&str> = options
        .operands
        .iter()
        .flat_map(|it| it.splitn(2, '/'))
        .collect();
    let [
        verb @ ("get" | "describe"),
        "pod" | "pods" | "po",
        ref names @ ..,
    ] = words[..]
    else {
        return Err(unsupported());
    };
    let has_namespace = options.has('A') || options.value('n') == Some(NAMESPACE);
    if names.iter().any(|name| !name.starts_with("etcd")) || names.is_empty() && !has_namespace {
        return Err(unsupported());
    }
    let world = api_server::connect(env)?;
    let mut pods: Vec<MirrorPod> = world
        .members()
        .filter_map(|it| mirror_pod(it, world, env))
        .collect();
    // `describe` also accepts the start of a name.
    let is_named = |pod: &MirrorPod, name: &str| {
        pod.name == name || verb == "describe" && pod.name.starts_with(name)
    };
    if let Some(name) = names
        .iter()
        .find(|name| !has_namespace || !pods.iter().any(|pod| is_named(pod, name)))
    {
        let error = not_found_error("pods", name);
        return Err(format!(
            "{error}\n{HINT_PREFIX}etcd's Pods need -n {NAMESPACE}. List them with `kubectl -n {NAMESPACE} get pods`."
        ));
    }
    pods.retain(|pod| names.is_empty() || names.iter().any(|name| is_named(pod, name)));
    for selector in options.values('l').flat_map(|all| all.split(',')) {
        let equality = selector
            .split_once('=')
            .filter(|(label, _)| !label.ends_with('!'));
        let (label, value) = equality.ok_or_else(unsupported)?;
        pods.retain(|it| {
            text(&it.pod.definition["metadata"]["labels"][label]) == value.trim_start_matches('=')
        });
    }
    match (verb, options.value('o'), &pods[..]) {
        (.., []) => out.eprintln(&format!("No resources found in {NAMESPACE} namespace.")),
        ("describe", None, _) => {
            let texts = pods
                .iter()
                .map(|it| describe(&it.name, &it.node, &it.pod.definition, it.is_running));
            out.print(Stream::Stdout, &texts.collect::<Vec<_>>().join("\n\n"));
        }
        ("get", None | Some("wide"), _) => print_list(&pods, &options, out),
        ("get", Some("name"), _) => pods
            .iter()
            .for_each(|it| out.println(&format!("pod/{}", it.name))),
        ("get", Some("yaml"), [pod]) => {
            let name = format!("\n  name: {}\n", pod.name);
            out.print(
                Stream::Stdout,
                &pod.manifest.replacen("\n  name: etcd\n", &name, 1),
            );
        }
        _ => {
            let formats = "-o wide, -o name, or -o yaml for one Pod";
            return Err(format!("kubectl: in this console, get takes {formats}"));
        }
    }
    if pods.iter().any(|it| it.is_unapplied) {
        out.hint("this shows a manifest that the stopped kubelet hasn't applied yet. Real kubectl would show the previous one.");
    } else if names.is_empty() && (pods.is_empty() || !options.has('l')) {
        out.hint("only etcd's Pods are listed.");
    }
    Ok(())
}

/// Returns the Pod of `member`, unless its machine has another member now, or no manifest for etcd.
fn mirror_pod(member: &Member, world: &World, env: &Env) -> Option<MirrorPod> {
    let machine = member.machine();
    world
        .member_on_machine(machine)
        .filter(|it| it.id() == member.id())?;
    let recorded = world.kubelet(machine).cloned();
    let state = recorded.or_else(|| initial_state(world, machine, env.release()))?;
    let pod = Pod::find(&state.manifests).ok()?;
    let file = state.manifests.iter().find(|file| file.path == pod.path)?;
    Some(MirrorPod {
        name: format!("etcd-{}", member.name()),
        node: member.name(),
        manifest: file.text.clone(),
        is_running: member.server().is_some(),
        is_unapplied: state.is_stopped && state.pod_hash != pod.hash(),
        pod,
    })
}

fn print_list(pods: &[MirrorPod], options: &ParsedArgs<'_>, out: &mut Output) {
    let columns = usize::from(!options.has('A'))..4 + usize::from(options.has('o'));
    let rows = pods.iter().map(|pod| {
        let (ready, status) = if pod.is_running {
            ("1/1", "Running")
        } else {
            ("0/1", "Error")
        };
        [NAMESPACE, &pod.name, ready, status, &pod.node].map(str::to_owned)[columns.clone()]
            .to_vec()
    });
    let rows: Vec<Vec<String>> = rows.collect();
    let mut table = Output::default();
    print_table(
        &["NAMESPACE", "NAME", "READY", "STATUS", "NODE"][columns],
        &rows,
        &mut table,
    );
    for line in table
        .stream_text(Stream::Stdout)
        .lines()
        .skip(usize::from(options.has('H')))
    {
        out.println(line);
    }
}

//! A minimal `kubectl` for the simulated Kubernetes cluster. It supports `get`, `scale` and `delete pod` for the demo,
//! and `get` and `describe` for etcd's static Pods. Other commands fail with a hint.

pub(crate) mod api_server;
mod describe;
mod parse;
mod print;
pub(crate) mod static_pods;

pub(crate) use parse::KubectlArgs;
pub use parse::parse_kubectl_command;

use quorum_cluster::kubernetes::pod_number;

/// Returns the tab completions for the word after `args`. Pod names are taken from `keys`, the keys stored in etcd.
pub(crate) fn completions(args: &[String], keys: &[String]) -> Vec<String> {
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let words: &[&str] = match args[..] {
        [] => &["get", "scale", "delete"],
        ["get"] => &["pods", "nodes", "deployments"],
        ["scale"] => &["deployment"],
        ["scale", _] => &["shop"],
        ["scale", _, _] => &["--replicas"],
        ["delete"] => &["pod"],
        ["delete", _] => {
            let names = keys.iter().filter_map(|key| key.rsplit('/').next());
            let pods = names.filter(|name| pod_number(name).is_some());
            return pods.map(str::to_owned).collect();
        }
        _ => &[],
    };
    words.iter().map(|word| (*word).to_owned()).collect()
}

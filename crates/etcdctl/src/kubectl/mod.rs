//! As much of `kubectl` as a [shop](quorum_cluster::shop) has: `get`, `scale` and `delete pod`. It says what it does not know.

mod print;
mod read;

pub(crate) use read::Line;
pub use read::read_kubectl;

use crate::command::Step;
use crate::env::Env;
use crate::output::{Output, Stop, exit};
use crate::printer::{Printer, Subcommand};
use quorum_cluster::shop::pod_number;

const HELP: &str = "\
kubectl get pods|nodes|deployments [NAME] [-o wide]
kubectl scale deployment shop --replicas=N
kubectl delete pod NAME";

const NO_SHOP: &str = "kubectl: this cluster has no shop. Choose \"With a shop\" in \"New cluster\", or write in a script: shop 3 workers 6 pods";

const ONLY_EXEC: &str = "kubectl: Kubernetes itself is not simulated in this cluster; here it runs commands in etcd's container: kubectl exec etcd-controlplane -- etcdctl …";

/// Runs `kubectl` with these arguments.
pub(crate) fn call(args: &[String], env: &Env) -> (Output, Result<Step, Stop>) {
    let mut out = Output::default();
    let is_help = |word: &String| ["help", "--help", "-h"].contains(&word.as_str());
    let read = match env.of_shop() {
        None if env.is_control_plane() => Err(ONLY_EXEC.to_owned()),
        None => Err(NO_SHOP.to_owned()),
        Some(_) if args.is_empty() || args.iter().any(is_help) => {
            out.line(HELP);
            return (out, Ok(Step::Done));
        }
        Some(options) => match Line::read(args) {
            Ok(line) => Ok((line.command.program(options), line)),
            Err(why) => Err(format!("error: {why}")),
        },
    };
    let step = match read {
        Ok((program, line)) => {
            let printer = Printer {
                subcommand: Subcommand::Kubectl(line),
                ..Printer::default()
            };
            Ok(Step::Run(Box::new(program), Box::new(printer)))
        }
        Err(why) => {
            out.error(&why);
            Err(Stop::Exit(exit::ERROR))
        }
    };
    (out, step)
}

/// The words that can follow these arguments. `keys`: those that etcd has.
pub(crate) fn next_words(args: &[String], keys: &[String]) -> Vec<String> {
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

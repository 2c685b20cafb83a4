//! The shell's `kubectl` command, which needs a kubeadm cluster or the Kubernetes demo.

use crate::command::NextStep;
use crate::env::Env;
use crate::kubectl::{KubectlArgs, static_pods};
use crate::output::{Output, StopReason, exit};
use crate::printer::{Printer, Subcommand};
use quorum_cluster::World;
use quorum_cluster::kubernetes::{Kubectl, pod_name};

const HELP: &str = "\
kubectl get pods|nodes|deployments [NAME] [-o wide]
kubectl scale deployment shop --replicas=N
kubectl delete pod NAME

The messages are those of Kubernetes 1.33. A deleted or replaced Pod disappears
at once. Kubernetes lists it as Terminating until its node has stopped it.";

const ERR_DEMO_NOT_RUNNING: &str = "kubectl: the Kubernetes demo is not running. Select it under \"New cluster\", or add to your script: shop 3 workers 6 pods";

/// Parses `kubectl`'s arguments. Returns the text to print at once (help or an error message), and the next step:
/// starting a simulated client that executes the command, or exiting.
pub(super) fn run(args: &[String], env: &Env) -> (Output, Result<NextStep, StopReason>) {
    let mut out = Output::default();
    let is_help = |word: &String| ["help", "--help", "-h"].contains(&word.as_str());
    let parsed = match env.world().filter(|world| world.has_kubernetes()) {
        None if env.is_control_plane() && (args.is_empty() || args.iter().any(is_help)) => {
            out.println(static_pods::HELP);
            return (out, Ok(NextStep::Done));
        }
        None if env.is_control_plane() => match static_pods::run(args, env, &mut out) {
            Ok(()) => return (out, Ok(NextStep::Done)),
            Err(error) => Err(error),
        },
        None => Err(ERR_DEMO_NOT_RUNNING.to_owned()),
        Some(_) if args.is_empty() || args.iter().any(is_help) => {
            out.println(HELP);
            return (out, Ok(NextStep::Done));
        }
        Some(world) => match KubectlArgs::parse(args) {
            Ok(mut line) => {
                line.is_node_down = deletes_pod_of_crashed_node(&line.command, world);
                Ok((world.kubectl_program(&line.command), line))
            }
            Err(error) => Err(format!("error: {error}")),
        },
    };
    let step = match parsed {
        Ok((program, line)) => {
            let printer = Printer {
                subcommand: Subcommand::Kubectl(line),
                ..Printer::default()
            };
            Ok(NextStep::RunClient(Box::new(program), Box::new(printer)))
        }
        Err(error) => {
            out.eprintln(&error);
            Err(StopReason::Exit(exit::ERROR))
        }
    };
    (out, step)
}

fn deletes_pod_of_crashed_node(command: &Kubectl, world: &World) -> bool {
    let (Kubectl::DeletePod(name), Some(status)) = (command, world.kubernetes_status()) else {
        return false;
    };
    let crashed = status.workers.iter().filter(|worker| !worker.runs);
    let mut pods = crashed.flat_map(|worker| &worker.pods);
    pods.any(|pod| pod_name(pod.number) == *name)
}

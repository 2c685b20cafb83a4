//! The shell's `kubectl` command, which needs a kubeadm cluster or the Kubernetes demo.

use crate::command::NextStep;
use crate::env::Env;
use crate::kubectl::{KubectlArgs, static_pods};
use crate::output::{Output, StopReason, exit};
use crate::printer::{Printer, Subcommand};

const HELP: &str = "\
kubectl get pods|nodes|deployments [NAME] [-o wide]
kubectl scale deployment shop --replicas=N
kubectl delete pod NAME";

const ERR_DEMO_NOT_RUNNING: &str = "kubectl: the Kubernetes demo is not running. Select it under \"New cluster\", or add to your script: shop 3 workers 6 pods";

/// Parses `kubectl`'s arguments. Returns the text to print at once (help or an error message), and the next step:
/// starting a simulated client that executes the command, or exiting.
pub(super) fn run(args: &[String], env: &Env) -> (Output, Result<NextStep, StopReason>) {
    let mut out = Output::default();
    let is_help = |word: &String| ["help", "--help", "-h"].contains(&word.as_str());
    let parsed = match env.options_if_kubernetes() {
        None if env.is_control_plane() && (args.is_empty() || args.iter().any(is_help)) => {
            out.println(static_pods::HELP);
            return (out, Ok(NextStep::Done));
        }
        None if env.is_control_plane() => match static_pods::run(args, env, &mut out) {
            Ok(()) => return (out, Ok(NextStep::Done)),
            Err(why) => Err(why),
        },
        None => Err(ERR_DEMO_NOT_RUNNING.to_owned()),
        Some(_) if args.is_empty() || args.iter().any(is_help) => {
            out.println(HELP);
            return (out, Ok(NextStep::Done));
        }
        Some(options) => match KubectlArgs::parse(args) {
            Ok(line) => Ok((line.command.program(options), line)),
            Err(why) => Err(format!("error: {why}")),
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
        Err(why) => {
            out.eprintln(&why);
            Err(StopReason::Exit(exit::ERROR))
        }
    };
    (out, step)
}

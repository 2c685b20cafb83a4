//! Starts `kubectl`, or says why there is nothing for it to ask.

use crate::command::Step;
use crate::env::Env;
use crate::kubectl::Line;
use crate::output::{Output, Stop, exit};
use crate::printer::{Printer, Subcommand};

const HELP: &str = "\
kubectl get pods|nodes|deployments [NAME] [-o wide]
kubectl scale deployment shop --replicas=N
kubectl delete pod NAME";

const NO_SHOP: &str = "kubectl: the Kubernetes demo is not running. Select it under \"New cluster\", or add to your script: shop 3 workers 6 pods";

const ONLY_EXEC: &str = "kubectl: Kubernetes itself is not simulated; you can only run commands in etcd's container: kubectl exec etcd-controlplane -- etcdctl …";

/// Runs `kubectl` with these arguments.
pub(super) fn call(args: &[String], env: &Env) -> (Output, Result<Step, Stop>) {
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

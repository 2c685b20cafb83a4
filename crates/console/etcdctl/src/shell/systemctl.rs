//! `systemctl` and `service`, for the units `etcd` and `kubelet` on the console's machine.

use super::{LineResult, Shell};
use crate::env::Env;
use crate::etcd_flags::ExitError;
use crate::kubelet;
use crate::manifests::MANIFEST_DIRECTORY;
use crate::output::Output;
use crate::paths::absolute;
use crate::service::ServiceStep;

/// The exit status of `systemctl` for a unit that doesn't exist.
const EXIT_NO_UNIT: u8 = 5;

impl Shell {
    /// Runs `systemctl VERB UNIT…` or `service UNIT VERB`.
    pub(super) fn run_systemctl(
        &mut self,
        program: &str,
        args: &[String],
    ) -> Result<LineResult, ExitError> {
        let mut words: Vec<&str> = args.iter().map(String::as_str).collect();
        if program == "service" {
            words.reverse();
        }
        let mut out = Output::default();
        let (verb, units) = match words[..] {
            // There are no unit files to reload.
            ["daemon-reload"] => return Ok(self.finish(out, 0)),
            [verb @ ("start" | "stop" | "restart"), ref units @ ..]
                if !units.is_empty() && !units.iter().any(|unit| unit.starts_with('-')) =>
            {
                (verb, units)
            }
            _ => {
                let message = format!(
                    "{program}: this console supports only systemctl start, stop and restart, for etcd and kubelet. To check etcd, use etcdctl endpoint health"
                );
                return Err((1, message));
            }
        };
        let has_static_pod = self.env.has_static_pod();
        let mut code = 0;
        for unit in units {
            let unit = unit.strip_suffix(".service").unwrap_or(unit);
            let steps = match (unit, verb) {
                ("kubelet", "stop") if has_static_pod => kubelet::stop(&mut self.env),
                ("kubelet", _) if has_static_pod => kubelet::start(&mut self.env),
                ("etcd", _) if !has_static_pod => etcd_unit_steps(verb, &self.env),
                ("etcd" | "kube-apiserver" | "kube-controller-manager" | "kube-scheduler", _)
                    if has_static_pod =>
                {
                    let state = if verb == "stop" { "loaded" } else { "found" };
                    out.eprintln(&format!(
                        "Failed to {verb} {unit}.service: Unit {unit}.service not {state}."
                    ));
                    out.hint(&format!(
                        "kubeadm runs {unit} as a static Pod. To stop it, move {unit}.yaml out of {MANIFEST_DIRECTORY}. To start it, move the file back."
                    ));
                    code = EXIT_NO_UNIT;
                    continue;
                }
                _ => {
                    let known = if has_static_pod { "kubelet" } else { "etcd" };
                    let message = format!(
                        "{program}: the only unit on this simulated machine is {known}, not {unit}"
                    );
                    return Err((EXIT_NO_UNIT, message));
                }
            };
            self.services.extend(steps);
        }
        Ok(self.finish(out, code))
    }
}

/// Returns the steps that start, stop or restart the unit `etcd`. They name its data directory, because there is no
/// unit file to look it up in.
fn etcd_unit_steps(verb: &str, env: &Env) -> Vec<ServiceStep> {
    let Some(data_dir) = env.host_member().map(|member| absolute(&member.data_dir())) else {
        return Vec::new();
    };
    let mut note = format!("etcd's data directory on this machine is {data_dir}.");
    if env.is_data_dir_locked(&data_dir).is_none() {
        note += " It has no etcd data.";
    }
    let mut steps = vec![ServiceStep::Hint(note)];
    if verb != "start" {
        steps.push(ServiceStep::Stop);
    }
    if verb != "stop" {
        steps.extend([ServiceStep::Restart, ServiceStep::ReportUnit]);
    }
    steps
}

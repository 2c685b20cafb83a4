//! Finds etcd's static Pod among the manifests, and derives the `etcd` process from its command and volumes.

use super::tls::{self, TlsProblem};
use super::volumes::Mounts;
use super::yaml::{self, list, text};
use crate::env::Env;
use crate::etcd_flags::{EtcdCommand, parse_command};
use crate::manifests::{ETCD_MANIFEST, MANIFEST_DIRECTORY};
use crate::paths::{absolute, split_parent};
use quorum_cluster::{Launch, ManifestFile};
use serde_json::Value;

/// The advice for errors that a real kubelet writes to its own log.
const SEE_KUBELET_LOG: &str = "On a real node, the error is in `journalctl -u kubelet`.";
/// The advice for errors that etcd writes to its container's log.
pub(super) const SEE_CONTAINER_LOG: &str =
    "On a real node, find the container with `crictl ps -a`, and read `crictl logs ID`.";

/// A manifest that defines the Pod `etcd`.
pub(crate) struct Pod {
    /// The path of the manifest.
    pub path: String,
    pub definition: Value,
}

/// A Pod's `etcd` process.
pub(super) struct Container {
    /// The flags, with the data directory's path on the machine.
    pub launch: Launch,
    /// The value of `--data-dir`, if no volume is mounted there. The data then lasts only as long as the container.
    pub unmounted_data_dir: Option<String>,
}

impl Pod {
    /// Finds the Pod `etcd` in the kubelet's directory. Like the kubelet, it reads every file that isn't hidden,
    /// whatever its extension. If several files define the Pod, the last in alphabetical order wins.
    ///
    /// # Errors
    /// Returns the reason why there is no such Pod.
    pub(crate) fn find(manifests: &[ManifestFile]) -> Result<Pod, String> {
        let mut problem = format!(
            "{MANIFEST_DIRECTORY} has no manifest for it. To start it, put etcd.yaml there."
        );
        for file in manifests
            .iter()
            .rev()
            .filter(|file| is_read_by_kubelet(file))
        {
            let (_, name) = split_parent(&file.path);
            let path = file.path.clone();
            match parse_pod(&file.text) {
                Ok(definition) if definition["metadata"]["name"] == "etcd" => {
                    return Ok(Pod { path, definition });
                }
                Ok(_) if path == ETCD_MANIFEST => {
                    problem = format!("{path} must have the metadata.name etcd in this console.");
                }
                Err(reason) if name.contains("etcd") && reason.ends_with(yaml::NO_ALIASES) => {
                    problem = format!("{path}, {reason}.");
                }
                Err(reason) if name.contains("etcd") => {
                    problem =
                        format!("the kubelet can't parse {path}: {reason}. {SEE_KUBELET_LOG}");
                }
                _ => {}
            }
        }
        Err(problem)
    }

    /// Returns a nonzero hash of the Pod. Comments and indentation don't affect it.
    pub(crate) fn hash(&self) -> u64 {
        let json = self.definition.to_string();
        1 + u64::from(crc::Crc::<u32>::new(&crc::CRC_32_ISCSI).checksum(json.as_bytes()))
    }

    /// Resolves the Pod's volumes and parses its command.
    ///
    /// # Errors
    /// Returns the reason why the container doesn't start, and where to look.
    pub(super) fn container(&self, env: &Env) -> Result<Container, String> {
        let path = &self.path;
        let rejected = |reason| {
            format!("the kubelet can't start the Pod: {reason}. Check {path}. {SEE_KUBELET_LOG}")
        };
        let exits = |reason| format!("it exits with: {reason}. Check {path}. {SEE_CONTAINER_LOG}");
        let mounts = Mounts::resolve(&self.definition["spec"], env).map_err(rejected)?;
        let args = self.etcd_args().map_err(rejected)?;
        self.check_supported(env)
            .map_err(|reason| format!("{reason}. Check {path}."))?;
        let mut launch = match parse_command(&args, &env.without_variables()) {
            Ok(EtcdCommand::Start(machine, launch, _)) if machine == env.host_machine() => *launch,
            Ok(EtcdCommand::Start(..)) => {
                return Err(exits("the URLs belong to another machine".to_owned()));
            }
            Ok(EtcdCommand::Print(_)) => return Err(exits("its version or help text".to_owned())),
            Err((_, reason)) => {
                return Err(exits(reason.lines().next().unwrap_or_default().to_owned()));
            }
        };
        tls::check(&args, &mounts, env).map_err(|problem| match problem {
            TlsProblem::Exits(reason) => exits(reason),
            TlsProblem::Untrusted(reason) => format!(
                "{reason}. Real etcd would start, but TLS handshakes would fail; this console keeps it down instead. Check {path}."
            ),
        })?;
        let inside = absolute(&launch.data_dir);
        if mounts.is_read_only(&inside) {
            return Err(exits(format!(
                "cannot access data directory: open {inside}/.touch: read-only file system"
            )));
        }
        let mounted = mounts.host_path(&inside);
        let unmounted_data_dir = mounted.is_none().then(|| inside.clone());
        let in_container = || format!("/run/containerd/etcd{}{inside}", env.host_machine());
        launch.data_dir = env.data_dir_name(&mounted.unwrap_or_else(in_container));
        Ok(Container {
            launch,
            unmounted_data_dir,
        })
    }

    fn first_container(&self) -> &Value {
        &self.definition["spec"]["containers"][0]
    }

    /// Rejects a Pod that a real kubelet might run, but that can't be simulated.
    fn check_supported(&self, env: &Env) -> Result<(), String> {
        let (image, version) = (text(&self.first_container()["image"]), env.etcd_version());
        let (repository, tag) = split_parent(image).1.split_once(':').unwrap_or_default();
        if repository != "etcd"
            || !tag
                .trim_start_matches('v')
                .starts_with(&format!("{version}."))
        {
            return Err(format!(
                "this console can run only an etcd {version} image here, not {image:?}"
            ));
        }
        if !yaml::is_true(&self.definition["spec"]["hostNetwork"]) {
            return Err("this console needs hostNetwork: true".to_owned());
        }
        Ok(())
    }

    /// Returns the arguments of the container's `etcd` command.
    fn etcd_args(&self) -> Result<Vec<String>, String> {
        let container = self.first_container();
        let words = list(&container["command"])
            .iter()
            .chain(list(&container["args"]));
        let words: Option<Vec<&str>> = words.map(Value::as_str).collect();
        let words = words.ok_or("each item of command must be one word, such as - --name=a")?;
        match words[..] {
            ["etcd" | "/usr/local/bin/etcd", ref args @ ..] => {
                Ok(args.iter().map(|arg| (*arg).to_owned()).collect())
            }
            [other, ..] => Err(format!(
                "exec: {other:?}: executable file not found in $PATH"
            )),
            [] => Err("the container has no command".to_owned()),
        }
    }
}

/// Returns whether a manifest in the kubelet's directory defines the Pod `name`.
pub(crate) fn defines_pod(manifests: &[ManifestFile], name: &str) -> bool {
    let mut files = manifests.iter().filter(|file| is_read_by_kubelet(file));
    files.any(|file| parse_pod(&file.text).is_ok_and(|pod| pod["metadata"]["name"] == name))
}

fn is_read_by_kubelet(file: &ManifestFile) -> bool {
    let (directory, name) = split_parent(&file.path);
    directory == MANIFEST_DIRECTORY && !name.starts_with('.')
}

fn parse_pod(text: &str) -> Result<Value, String> {
    let pod = yaml::parse(text)?;
    if pod["apiVersion"] != "v1" || pod["kind"] != "Pod" {
        return Err("it must begin with the lines `apiVersion: v1` and `kind: Pod`".to_owned());
    }
    if !pod["spec"]["containers"][0].is_object() {
        return Err("spec.containers: Required value".to_owned());
    }
    Ok(pod)
}

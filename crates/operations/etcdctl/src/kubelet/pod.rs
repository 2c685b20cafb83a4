//! Finds etcd's static Pod among the manifests, and derives the `etcd` process from its command and volumes.

use super::yaml;
use crate::env::Env;
use crate::etcd_flags::{EtcdCommand, parse_command};
use crate::manifests::{ETCD_MANIFEST, MANIFEST_DIRECTORY};
use crate::paths::{absolute, is_within, split_parent};
use quorum_cluster::{Launch, ManifestFile};
use serde_json::Value;

/// The flags that name a file which etcd must be able to read.
const FILE_FLAG_SUFFIXES: [&str; 3] = ["cert-file", "key-file", "trusted-ca-file"];

/// The advice for errors that a real kubelet writes to its own log.
const SEE_KUBELET_LOG: &str = "On a real node, the error is in `journalctl -u kubelet`.";
/// The advice for errors that etcd writes to its container's log.
pub(super) const SEE_CONTAINER_LOG: &str =
    "On a real node, find the container with `crictl ps -a`, and read `crictl logs ID`.";

/// A manifest that defines the Pod `etcd`.
pub(super) struct Pod {
    /// The path of the manifest.
    pub path: String,
    definition: Value,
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
    pub fn find(manifests: &[ManifestFile]) -> Result<Pod, String> {
        let mut problem = format!(
            "{MANIFEST_DIRECTORY} has no manifest for it. To start it, put etcd.yaml there."
        );
        for file in manifests.iter().rev() {
            let (directory, name) = split_parent(&file.path);
            if directory != MANIFEST_DIRECTORY || name.starts_with('.') {
                continue;
            }
            let path = file.path.clone();
            match parse_pod(&file.text) {
                Ok(definition) if definition["metadata"]["name"] == "etcd" => {
                    return Ok(Pod { path, definition });
                }
                Ok(_) if path == ETCD_MANIFEST => {
                    problem = format!("{path} must have the metadata.name etcd in this console.");
                }
                Err(why) if name.contains("etcd") && why.ends_with(yaml::NO_ALIASES) => {
                    problem = format!("{path}, {why}.");
                }
                Err(why) if name.contains("etcd") => {
                    problem = format!("the kubelet can't parse {path}: {why}. {SEE_KUBELET_LOG}");
                }
                _ => {}
            }
        }
        Err(problem)
    }

    /// Returns a nonzero hash of the Pod. Comments and indentation don't affect it.
    pub fn hash(&self) -> u64 {
        let json = self.definition.to_string();
        1 + u64::from(crc::Crc::<u32>::new(&crc::CRC_32_ISCSI).checksum(json.as_bytes()))
    }

    /// Resolves the Pod's volumes and parses its command.
    ///
    /// # Errors
    /// Returns the reason why the container doesn't start, and where to look.
    pub fn container(&self, env: &Env) -> Result<Container, String> {
        let path = &self.path;
        let rejected = |why| {
            format!("the kubelet can't start the Pod: {why}. Check {path}. {SEE_KUBELET_LOG}")
        };
        let exits = |why| format!("it exits with: {why}. Check {path}. {SEE_CONTAINER_LOG}");
        let mounts = self.mounts(env).map_err(rejected)?;
        let args = self.etcd_args().map_err(rejected)?;
        self.check_supported(env)
            .map_err(|why| format!("{why}. Check {path}."))?;
        let mut launch = match parse_command(&args, &env.without_variables()) {
            Ok(EtcdCommand::Start(machine, launch, _)) if machine == env.host_machine() => *launch,
            Ok(EtcdCommand::Start(..)) => {
                return Err(exits("the URLs belong to another machine".to_owned()));
            }
            Ok(EtcdCommand::Print(_)) => return Err(exits("its version or help text".to_owned())),
            Err((_, why)) => return Err(exits(why.lines().next().unwrap_or_default().to_owned())),
        };
        for (flag, file) in args.iter().filter_map(|arg| arg.split_once('=')) {
            let is_read = FILE_FLAG_SUFFIXES.iter().any(|end| flag.ends_with(end));
            if is_read && !host_path(&mounts, file).is_some_and(|file| env.path_exists(&file)) {
                return Err(exits(format!("open {file}: no such file or directory")));
            }
        }
        let inside = absolute(&launch.data_dir);
        let mounted = host_path(&mounts, &inside);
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
        let host_network = text(&self.definition["spec"]["hostNetwork"]).to_ascii_lowercase();
        if !["true", "yes", "on"].contains(&&host_network[..]) {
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

    /// Returns each mounted volume as `(path in the container, path on the machine)`.
    fn mounts(&self, env: &Env) -> Result<Vec<(String, String)>, String> {
        let volumes = list(&self.definition["spec"]["volumes"]);
        let mut mounts = Vec::new();
        for (index, mount) in list(&self.first_container()["volumeMounts"])
            .iter()
            .enumerate()
        {
            let (name, inside) = (text(&mount["name"]), text(&mount["mountPath"]));
            let field = format!("spec.containers[0].volumeMounts[{index}]");
            let Some(volume) = volumes.iter().find(|volume| volume["name"] == name) else {
                return Err(format!("{field}.name: Not found: {name:?}"));
            };
            if inside.is_empty() {
                return Err(format!("{field}.mountPath: Required value"));
            }
            let path = check_host_path(&volume["hostPath"], env);
            let path = path.map_err(|why| format!("volume {name:?}: {why}"))?;
            mounts.push((absolute(&format!("/{inside}")), path));
        }
        Ok(mounts)
    }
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

/// Checks a `hostPath` volume source, and returns its normalized path.
fn check_host_path(source: &Value, env: &Env) -> Result<String, String> {
    let path = text(&source["path"]);
    if path.is_empty() {
        return Err("hostPath.path: Required value".to_owned());
    }
    if !path.starts_with('/') {
        return Err(format!(
            "hostPath.path must be an absolute path, not {path}"
        ));
    }
    let is_usable = match text(&source["type"]) {
        "" | "DirectoryOrCreate" => env.is_directory(path) || !env.path_exists(path),
        "Directory" => env.is_directory(path),
        other => {
            return Err(format!(
                "hostPath.type must be DirectoryOrCreate or Directory, not {other}"
            ));
        }
    };
    if !is_usable {
        return Err(format!(
            "hostPath type check failed: {path} is not a directory"
        ));
    }
    Ok(absolute(path))
}

/// Translates a path in the container to the path on the machine. Returns `None` if no volume is mounted there.
fn host_path(mounts: &[(String, String)], path: &str) -> Option<String> {
    let path = absolute(&format!("/{path}"));
    let containing = mounts.iter().filter(|(inside, _)| is_within(&path, inside));
    let (inside, host) = containing.max_by_key(|(inside, _)| inside.len())?;
    Some(absolute(&format!("{host}/{}", &path[inside.len()..])))
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

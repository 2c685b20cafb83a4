//! Validation of a Pod's volumes, and translation of paths in its container to paths on the machine.

use super::yaml::{is_true, list, text};
use crate::env::Env;
use crate::paths::{absolute, is_within, join};
use serde_json::Value;

/// The volumes that are mounted in a Pod's first container.
pub(super) struct Mounts(Vec<Mount>);

struct Mount {
    container_path: String,
    host_path: String,
    is_read_only: bool,
}

impl Mounts {
    /// Resolves the mounts of the Pod with this `spec`. Fails with the reason why the kubelet rejects them.
    pub(crate) fn resolve(spec: &Value, env: &Env) -> Result<Mounts, String> {
        let volumes = list(&spec["volumes"]);
        let mut mounts: Vec<Mount> = Vec::new();
        for (index, mount) in list(&spec["containers"][0]["volumeMounts"])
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
            let container_path = join("/", inside);
            if mounts.iter().any(|it| it.container_path == container_path) {
                return Err(format!(
                    "{field}.mountPath: Invalid value: {inside:?}: must be unique"
                ));
            }
            let path = check_host_path(&volume["hostPath"], env);
            mounts.push(Mount {
                container_path,
                host_path: path.map_err(|reason| format!("volume {name:?}: {reason}"))?,
                is_read_only: is_true(&mount["readOnly"]),
            });
        }
        check_names(volumes)?;
        Ok(Mounts(mounts))
    }

    /// Translates a path in the container to the path on the machine. Returns `None` if no volume is mounted there.
    pub(crate) fn host_path(&self, path: &str) -> Option<String> {
        let path = join("/", path);
        let mount = self.containing(&path)?;
        let below = &path[mount.container_path.len()..];
        Some(absolute(&format!("{}/{below}", mount.host_path)))
    }

    /// Returns whether the absolute `path` in the container is on a read-only mount.
    pub(crate) fn is_read_only(&self, path: &str) -> bool {
        self.containing(path).is_some_and(|it| it.is_read_only)
    }

    fn containing(&self, path: &str) -> Option<&Mount> {
        let above = self
            .0
            .iter()
            .filter(|it| is_within(path, &it.container_path));
        above.max_by_key(|it| it.container_path.len())
    }
}

/// Checks that the volumes' names are distinct DNS labels.
fn check_names(volumes: &[Value]) -> Result<(), String> {
    for (index, volume) in volumes.iter().enumerate() {
        let name = text(&volume["name"]);
        let is_label = name.len() < 64
            && name.trim_matches('-') == name
            && name
                .chars()
                .all(|c| matches!(c, 'a'..='z' | '0'..='9' | '-'));
        let reason = if name.is_empty() {
            "Required value".to_owned()
        } else if !is_label {
            format!(
                "Invalid value: {name:?}: use up to 63 lowercase letters, digits and inner hyphens"
            )
        } else if volumes[..index].iter().any(|other| other["name"] == name) {
            format!("Duplicate value: {name:?}")
        } else {
            continue;
        };
        return Err(format!("spec.volumes[{index}].name: {reason}"));
    }
    Ok(())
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

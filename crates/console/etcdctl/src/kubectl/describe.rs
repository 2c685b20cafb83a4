//! The output of `kubectl describe pod`, without the fields that aren't simulated, such as probes and events.

use crate::kubelet::yaml::{is_true, list, text};
use serde_json::Value;

/// Describes the Pod `name` on `node`, whose manifest is `pod`.
pub(super) fn describe(name: &str, node: &str, pod: &Value, is_running: bool) -> String {
    let (metadata, spec) = (&pod["metadata"], &pod["spec"]);
    let pairs = |map: &Value, separator: &str| {
        let pairs = map.as_object().into_iter().flatten();
        let pairs = pairs.map(|(key, value)| format!("{key}{separator}{}", text(value)));
        pairs.collect::<Vec<_>>().join(&format!("\n{:22}", ""))
    };
    let fields = [
        ("Name:", name),
        ("Namespace:", text(&metadata["namespace"])),
        ("Priority Class Name:", text(&spec["priorityClassName"])),
        ("Node:", node),
        ("Labels:", &pairs(&metadata["labels"], "=")),
        ("Annotations:", &pairs(&metadata["annotations"], ": ")),
        // A Pod's phase stays `Running` while its container restarts.
        ("Status:", "Running"),
        ("Controlled By:", &format!("Node/{node}")),
    ];
    let mut out = fields
        .map(|(label, value)| format!("{label:22}{value}\n"))
        .concat();
    out += "Containers:\n";
    out += &describe_container(&spec["containers"][0], is_running);
    out += "Volumes:\n";
    for volume in list(&spec["volumes"]) {
        out += &format!("  {}:\n", text(&volume["name"]));
        if let Some(source) = volume.get("hostPath") {
            out += "    Type:          HostPath (bare host directory volume)\n";
            out += &format!("    Path:          {}\n", text(&source["path"]));
            out += &format!("    HostPathType:  {}\n", text(&source["type"]));
        }
    }
    out
}

fn describe_container(container: &Value, is_running: bool) -> String {
    let (name, image) = (text(&container["name"]), text(&container["image"]));
    let mut out = format!("  {name}:\n    Image:  {image}\n");
    for (label, field) in [("Command", "command"), ("Args", "args")] {
        if let Some(words) = container.get(field) {
            out += &format!("    {label}:\n");
            out.extend(
                list(words)
                    .iter()
                    .map(|word| format!("      {}\n", text(word))),
            );
        }
    }
    let (state, ready) = if is_running {
        ("Running", "True")
    } else {
        ("Terminated", "False")
    };
    out += &format!("    State:  {state}\n    Ready:  {ready}\n    Mounts:\n");
    for mount in list(&container["volumeMounts"]) {
        let (path, volume) = (text(&mount["mountPath"]), text(&mount["name"]));
        let mode = if is_true(&mount["readOnly"]) {
            "ro"
        } else {
            "rw"
        };
        out += &format!("      {path} from {volume} ({mode})\n");
    }
    out
}

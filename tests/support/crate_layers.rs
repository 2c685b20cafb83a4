//! Compares the dependencies between crates with the table of layers in `ARCHITECTURE.md`.

use serde_json::Value;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A crate and the local crates that it uses, as paths from the repository's root.
pub(crate) struct Crate {
    pub folder: PathBuf,
    pub dependencies: Vec<PathBuf>,
}

/// Returns the crates under `crates/`. Optional, build, test and target-specific dependencies count too.
pub(crate) fn workspace_crates() -> Vec<Crate> {
    let output = Command::new(env!("CARGO"))
        .args(["metadata", "--format-version=1", "--no-deps", "--offline"])
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    let metadata: Value = serde_json::from_slice(&output.stdout).unwrap();
    let root = metadata["workspace_root"].as_str().unwrap();
    let relative = |path: &Value| {
        Some(
            Path::new(path.as_str()?)
                .strip_prefix(root)
                .ok()?
                .to_owned(),
        )
    };
    let crates = metadata["packages"]
        .as_array()
        .unwrap()
        .iter()
        .map(|package| {
            let manifest = relative(&package["manifest_path"]).unwrap();
            let dependencies = package["dependencies"].as_array().unwrap().iter();
            Crate {
                folder: manifest.parent().unwrap().to_owned(),
                dependencies: dependencies
                    .filter_map(|it| relative(&it["path"]))
                    .collect(),
            }
        });
    crates
        .filter(|it| it.folder.starts_with("crates"))
        .collect()
}

/// Maps each crate's folder to the position of its layer in the table.
fn parse_layers(markdown: &str) -> BTreeMap<PathBuf, usize> {
    let table = markdown
        .lines()
        .skip_while(|it| !it.starts_with("| folder | crate |"));
    let (mut layers, mut group, mut position) = (BTreeMap::new(), "", 0);
    for row in table.skip(2).take_while(|it| it.starts_with('|')) {
        let cells: Vec<&str> = row
            .split('|')
            .map(|it| it.trim_matches([' ', '`']))
            .collect();
        if !cells[1].is_empty() {
            (group, position) = (cells[1], position + 1);
        }
        layers.extend(
            cells[2]
                .split("`, `")
                .map(|name| (Path::new(group).join(name), position)),
        );
    }
    layers
}

/// Returns a message for each crate that the table lacks, and for each dependency that it doesn't allow.
pub(crate) fn violations(markdown: &str, crates: &[Crate]) -> Vec<String> {
    let layers = parse_layers(markdown);
    let mut found = Vec::new();
    for Crate {
        folder,
        dependencies,
    } in crates
    {
        let Some(own) = layers.get(folder) else {
            found.push(format!("add {folder:?} to the map in ARCHITECTURE.md"));
            continue;
        };
        let forbidden = dependencies
            .iter()
            .filter(|it| layers.get(*it).is_none_or(|layer| layer > own));
        found.extend(
            forbidden.map(|it| {
                format!("{folder:?} must not use {it:?}: see the map in ARCHITECTURE.md")
            }),
        );
    }
    found
}

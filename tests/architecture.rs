//! Checks what the compiler does not: crates cannot import each other in a cycle, but the files of a crate can. The
//! page has no cycles, and its files import only what the table of floors in `ARCHITECTURE.md` allows: see
//! [`ui_respects_layers_and_has_no_cycles`].

mod support {
    pub mod imports;
    pub mod sources;
}

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use support::imports::{self, ImportTarget};
use support::sources;

/// For each floor of the page, everything that it may import.
type AllowedImports = BTreeMap<String, BTreeSet<String>>;

/// The module that a file holds, from the root of its crate.
fn module_path(file: &Path) -> Vec<String> {
    let file = file.with_extension("");
    let parts = file.iter().map(|part| part.to_string_lossy().into_owned());
    let mut modules: Vec<String> = parts.skip_while(|part| part != "src").skip(1).collect();
    modules.pop_if(|last| last == "mod" || last == "lib");
    modules
}

#[test]
fn file_path_maps_to_module_path() {
    for (file, expected) in [
        ("src/ui/mod.rs", vec!["ui"]),
        (
            "src/ui/scheduler/frame.rs",
            vec!["ui", "scheduler", "frame"],
        ),
        ("crates/presentation/view/src/lib.rs", vec![]),
        ("crates/presentation/view/src/stage/mod.rs", vec!["stage"]),
    ] {
        assert_eq!(module_path(Path::new(file)), expected, "{file}");
    }
}

/// The first and the last cell of a table's row.
fn first_and_last_cell(line: &str) -> Option<(&str, &str)> {
    let cells = line.trim().strip_prefix('|')?.strip_suffix('|')?;
    let (first, _) = cells.split_once('|')?;
    let (_, last) = cells.rsplit_once('|')?;
    Some((first.trim(), last.trim()))
}

/// For each row, everything that it imports, and everything that those may import.
fn transitive_imports<'a>(table: impl Iterator<Item = (&'a str, &'a str)>) -> AllowedImports {
    let mut rows: Vec<(String, BTreeSet<String>)> = Vec::new();
    for (folder, imports) in table {
        let above = || rows.iter().map(|(folder, _)| folder.clone());
        let mut imports: BTreeSet<String> = match imports {
            "–" => BTreeSet::new(),
            "all of the above" | "everything" => above().collect(),
            named => named
                .split(',')
                .map(|name| name.trim().to_owned())
                .collect(),
        };
        for import in imports.clone() {
            let row = rows.iter().find(|(folder, _)| *folder == import);
            let (_, lower) = row.unwrap_or_else(|| {
                panic!("ARCHITECTURE.md: {folder} imports {import}, which is not above it")
            });
            imports.extend(lower.iter().cloned());
        }
        rows.push((folder.to_owned(), imports));
    }
    rows.into_iter().collect()
}

/// A file of the page: where it is, and what it says.
type ModuleFile = (Vec<String>, String);

/// Each floor of `src/ui` imports only from those below it, and tools do not import each other. Within a floor or a
/// tool, no files import each other in a cycle.
#[test]
fn ui_respects_layers_and_has_no_cycles() {
    let files = module_files("src/ui");
    let layers = parse_layers(&sources::read("ARCHITECTURE.md"));
    assert!(
        !layers.is_empty(),
        "ARCHITECTURE.md has a table of the floors of src/ui: floor, owns, imports"
    );
    let mut found = find_cycles(import_edges(&files));
    for (modules, text) in &files {
        found.extend(layer_violations(modules, text, &layers));
    }
    assert!(found.is_empty(), "\n{}\n", found.join("\n"));
}

/// Plain types are below, and behaviour is above: in a crate, neither files nor folders import each other in a cycle.
#[test]
fn crates_have_no_import_cycles() {
    for folder in crate_source_dirs() {
        let files = without_tests(module_files(&folder));
        let edges = import_edges(&files);
        let top = |module: &str| module.split("::").next().unwrap_or_default().to_owned();
        let folders = edges.iter().map(|(from, to)| (top(from), top(to)));
        let folders = folders.filter(|(from, to)| from != to && !is_allowed_cycle(from, to));
        let mut found = find_cycles(edges.clone());
        found.extend(find_cycles(folders.collect()));
        assert!(found.is_empty(), "{folder}\n{}\n", found.join("\n"));
    }
}

/// Folders that belong together: requests can be about users, and users have to be allowed to make requests; the options
/// say which rules are on, and the rules look at the options.
fn is_allowed_cycle(a: &str, b: &str) -> bool {
    let pairs = [("auth", "request"), ("options", "rules")];
    pairs.contains(&(a, b)) || pairs.contains(&(b, a))
}

/// The sources of all crates.
fn crate_source_dirs() -> Vec<String> {
    let files = sources::rust_files("crates")
        .into_iter()
        .map(|(path, _)| path);
    let roots = files.filter(|path| path.ends_with("src/lib.rs"));
    let folders: Vec<String> = roots
        .map(|root| root.with_file_name("").display().to_string())
        .collect();
    assert!(folders.len() >= 16, "only {folders:?}");
    folders
}

/// The root of a crate exports what the others need. Its own files name the file that has it, so that you see what stands
/// above what.
#[test]
fn files_do_not_import_from_the_root_of_their_crate() {
    let mut found: Vec<String> = Vec::new();
    for folder in ["crates/engine/cluster/src", "crates/presentation/view/src"] {
        let files = without_tests(module_files(folder));
        let is_module = |name: &String| files.iter().any(|(other, _)| other.first() == Some(name));
        for (modules, text) in files.iter().filter(|(modules, _)| !modules.is_empty()) {
            let name = modules.join("::");
            for path in imports::collect(&name, modules, text) {
                if let ImportTarget::BelowRoot(to) = path.target
                    && !is_module(&to[0])
                {
                    found.push(format!("{folder}: {name}: {}", path.segments.join("::")));
                }
            }
        }
    }
    assert!(found.is_empty(), "name the file:\n{}\n", found.join("\n"));
}

/// Cuts off the tests of each file, which may import whatever they need.
fn without_tests(mut files: Vec<ModuleFile>) -> Vec<ModuleFile> {
    for (_, text) in &mut files {
        text.truncate(text.find("#[cfg(test)]\nmod tests {").unwrap_or(text.len()));
    }
    files
}

/// The files below a folder that hold modules.
fn module_files(folder: &str) -> Vec<ModuleFile> {
    let files = sources::rust_files(folder).into_iter();
    files
        .map(|(path, text)| (module_path(&path), text))
        .collect()
}

/// Reads the table of the floors of `src/ui`, lowest first: what each may import.
fn parse_layers(markdown: &str) -> AllowedImports {
    let rows = markdown.lines().map(first_and_last_cell);
    let table = rows.skip_while(|row| *row != Some(("floor", "imports")));
    // The header, and the line below it.
    let rows = table.skip(2).map_while(|row| row);
    transitive_imports(
        rows.map(|(layer, imports)| (layer.trim_matches('`').trim_end_matches('/'), imports)),
    )
}

/// Everything in a file of the page that its floor does not allow.
fn layer_violations(modules: &[String], text: &str, layers: &AllowedImports) -> Vec<String> {
    // The root of the page imports all floors.
    let [_, layer, subpath @ ..] = modules else {
        return Vec::new();
    };
    let name = modules.join("::");
    let Some(lower) = layers.get(layer) else {
        return vec![format!("{name}: {layer} is no floor of ARCHITECTURE.md")];
    };
    let mut found = Vec::new();
    for path in imports::collect(&name, modules, text) {
        let ImportTarget::BelowRoot(to) = path.target else {
            continue;
        };
        let problem = match &to[..] {
            [ui, ..] if ui != "ui" => None,
            [_, to, _part @ ..] if to != layer => {
                (!lower.contains(to)).then(|| format!("{layer} must not import from {to}"))
            }
            [_, _, to @ ..] if layer == "tools" && !tool_may_import(subpath, to) => {
                Some("a tool knows no other tool".to_owned())
            }
            [_, _, ..] => None,
            _ => Some("name a floor, not the root of the page".to_owned()),
        };
        let written = path.segments.join("::");
        found.extend(problem.map(|problem| format!("{name}: {written}: {problem}")));
    }
    found
}

/// The pages of the inspector, which do not import each other. They share the other files in its folder.
const INSPECTOR_PAGES: [&str; 9] = [
    "checks",
    "client",
    "keys",
    "link",
    "member",
    "message",
    "network",
    "operations",
    "why",
];

/// Whether a tool may import from another place below `tools`. The inspector imports its pages; they do not import each
/// other.
fn tool_may_import(from: &[String], target: &[String]) -> bool {
    match (from, target) {
        // `tools/mod.rs` declares them all.
        ([], _) => true,
        ([from, page, ..], [target, to @ ..]) if from == "inspector" && from == target => {
            let is_page = |name: &String| INSPECTOR_PAGES.contains(&&name[..]);
            to.first() == Some(page) || !is_page(page) || !to.first().is_some_and(is_page)
        }
        _ => from.first() == target.first(),
    }
}

/// Who imports whom.
type ImportEdges = Vec<(String, String)>;

/// Which file imports which. The root of a folder and the files below it may import each other, so that is left out.
fn import_edges(files: &[ModuleFile]) -> ImportEdges {
    let mut edges: ImportEdges = Vec::new();
    for (modules, text) in files {
        for path in imports::collect(&modules.join("::"), modules, text) {
            let ImportTarget::BelowRoot(to) = path.target else {
                continue;
            };
            let prefixes = (1..=to.len()).rev().map(|end| &to[..end]);
            let file = |prefix: &&[String]| files.iter().any(|(other, _)| other == prefix);
            if let Some(to) = prefixes.into_iter().find(file)
                && !to.starts_with(modules)
                && !modules.starts_with(to)
            {
                edges.push((modules.join("::"), to.join("::")));
            }
        }
    }
    edges
}

/// Those that import each other in a cycle.
fn find_cycles(mut edges: ImportEdges) -> Vec<String> {
    // A file that nobody imports, or that imports nothing, is in no cycle.
    loop {
        let from: BTreeSet<String> = edges.iter().map(|(from, _)| from.clone()).collect();
        let to: BTreeSet<String> = edges.iter().map(|(_, to)| to.clone()).collect();
        let before = edges.len();
        edges.retain(|(source, target)| to.contains(source) && from.contains(target));
        if edges.len() == before {
            break;
        }
    }
    let edges: BTreeSet<_> = edges.into_iter().collect();
    let lines = edges.into_iter();
    lines
        .map(|(from, to)| format!("{from} imports {to}, which is part of a circle with it"))
        .collect()
}

/// A table of floors to test this test with.
const SAMPLE_LAYERS: &str = "
| folder | owns | imports |
|---|---|---|
| `src/ui` | the page | – |

| floor | owns | imports |
|---|---|---|
| `browser` | storage | – |
| `scheduler` | frames | browser |
| `tools/` | tools | scheduler |
| `app` | the root | all of the above |

| floor | of another table |
";

fn module_file(modules: &str, text: &str) -> ModuleFile {
    let modules = modules.split("::").map(str::to_owned).collect();
    (modules, text.to_owned())
}

#[test]
fn forbidden_imports_are_reported() {
    for (modules, text) in [
        ("ui::browser", "use crate::ui::scheduler::Frame;"),
        ("ui::scheduler::frame", "use super::super::app::Model;"),
        ("ui::tools::log", "use crate::ui::tools::timeline::State;"),
        ("ui::tools::log::state", "use super::super::timeline;"),
        ("ui::tools::log", "use super::State;"),
        ("ui::tools::log", "use crate::ui::tools;"),
        ("ui::tools::log", "fn f() { crate::ui::app::start(); }"),
        ("ui::tools::inspector::keys", "use super::member::State;"),
        ("ui::tools::inspector", "use super::log::State;"),
        ("ui::tools::log", "use crate::ui::tools::inspector::keys;"),
        ("ui::scheduler", "use crate::ui::start;"),
        ("ui::scheduler", "use crate::ui;"),
        ("ui::novel", "fn f() {}"),
    ] {
        let (modules, text) = module_file(modules, text);
        let found = layer_violations(&modules, &text, &parse_layers(SAMPLE_LAYERS));
        assert_eq!(found.len(), 1, "in {modules:?}: {text}\n{found:?}");
    }
}

#[test]
fn imports_from_lower_layers_are_accepted() {
    for (modules, text) in [
        ("ui", "mod app; pub use app::start;"),
        ("ui::tools", "pub mod log; use log::State;"),
        (
            "ui::tools::log",
            "use crate::ui::browser::Storage; use crate::view::Frame;",
        ),
        (
            "ui::tools::log",
            "mod state; use state::State; mod tests { use super::*; }",
        ),
        (
            "ui::tools::log::state",
            "use super::Message; use crate::ui::tools::log::Message;",
        ),
        (
            "ui::tools::inspector",
            "use keys::State; use super::inspector::member;",
        ),
        ("ui::tools::inspector::keys", "mod tests { use super::*; }"),
        (
            "ui::app",
            "use crate::ui::tools::{log, timeline}; use super::scheduler;",
        ),
    ] {
        let (modules, text) = module_file(modules, text);
        let found = layer_violations(&modules, &text, &parse_layers(SAMPLE_LAYERS));
        assert!(found.is_empty(), "in {modules:?}: {text}\n{found:?}");
    }
}

#[test]
fn import_cycles_between_files_are_reported() {
    let count = |files: &[(&str, &str)]| {
        let files = files
            .iter()
            .map(|(modules, text)| module_file(modules, text));
        find_cycles(import_edges(&files.collect::<Vec<_>>())).len()
    };
    let root = ("ui::scheduler", "mod a; mod b; mod c; pub use a::A;");
    let (a, b) = (
        ("ui::scheduler::a", "use super::b::B;"),
        ("ui::scheduler::b", "use super::c::C;"),
    );
    assert_eq!(
        count(&[root, a, b, ("ui::scheduler::c", "use super::a::A;")]),
        3
    );
    assert_eq!(
        count(&[
            root,
            a,
            b,
            ("ui::scheduler::c", "fn f() { crate::ui::scheduler::a::A; }")
        ]),
        3
    );
    assert_eq!(
        count(&[
            root,
            a,
            b,
            ("ui::scheduler::c", "use super::A; use crate::view::a;")
        ]),
        0
    );
    assert_eq!(count(&[root, a, b, ("ui::scheduler::c", "")]), 0);
}

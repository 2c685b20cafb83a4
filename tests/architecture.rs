//! Checks the rules that the compiler does not: the modules of a crate have no import cycles, crates, `view` and `src/ui`
//! import only what the tables of layers in `ARCHITECTURE.md` allow, and exported type names are specific.

use crate::support::imports::{self, ImportTarget};
use crate::support::{crate_layers, sources};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// Map from each layer of `src/ui` to the layers that it may import.
type AllowedImports = BTreeMap<String, BTreeSet<String>>;

/// Returns a source file's module path, relative to its crate root.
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
        ("crates/presentation/view/src/logs/mod.rs", vec!["logs"]),
    ] {
        assert_eq!(module_path(Path::new(file)), expected, "{file}");
    }
}

/// Returns the first and last cell of a Markdown table row, or `None` if `line` is not a row.
fn first_and_last_cell(line: &str) -> Option<(&str, &str)> {
    let cells = line.trim().strip_prefix('|')?.strip_suffix('|')?;
    let (first, _) = cells.split_once('|')?;
    let (_, last) = cells.rsplit_once('|')?;
    Some((first.trim(), last.trim()))
}

/// Computes the transitive closure of a table of `(layer, imports)` rows, listed lowest layer first.
fn transitive_imports<'a>(table: impl Iterator<Item = (&'a str, &'a str)>) -> AllowedImports {
    let mut rows: Vec<(String, BTreeSet<String>)> = Vec::new();
    for (layer, imports) in table {
        let above = || rows.iter().map(|(layer, _)| layer.clone());
        let mut imports: BTreeSet<String> = match imports {
            "–" => BTreeSet::new(),
            "all of the above" | "everything" => above().collect(),
            names => names.split(',').map(str::trim).map(String::from).collect(),
        };
        for import in imports.clone() {
            let row = rows.iter().find(|(layer, _)| *layer == import);
            let (_, lower) = row.unwrap_or_else(|| {
                panic!("ARCHITECTURE.md: {layer} imports {import}, which is not above it")
            });
            imports.extend(lower.iter().cloned());
        }
        rows.push((layer.to_owned(), imports));
    }
    rows.into_iter().collect()
}

#[test]
fn crates_use_only_their_own_layer_and_those_above() {
    let crates = crate_layers::workspace_crates();
    assert_eq!(crates.len(), crate_source_dirs().len());
    assert!(crates.iter().any(|it| !it.dependencies.is_empty()));
    let found = crate_layers::violations(&sources::read("ARCHITECTURE.md"), &crates);
    assert!(found.is_empty(), "\n{}\n", found.join("\n"));
}

#[test]
fn crate_that_is_unlisted_or_uses_a_later_layer_is_reported() {
    let table = "| folder | crate | contents |\n|---|---|---|\n\
        | `crates/x` | `a` | |\n| | `b`, `c` | |\n| `crates/y` | `d` | |";
    for (folder, dependency, expected) in [
        ("crates/x/a", "crates/x/c", 0),
        ("crates/y/d", "crates/x/b", 0),
        ("crates/x/c", "crates/y/d", 1),
        ("crates/y/a", "crates/x/b", 1),
        // The root package.
        ("crates/y/d", "", 1),
    ] {
        let member = crate_layers::Crate {
            folder: folder.into(),
            dependencies: vec![dependency.into()],
        };
        let found = crate_layers::violations(table, &[member]);
        assert_eq!(found.len(), expected, "{folder}: {found:?}");
    }
}

/// A source file's module path and contents.
type ModuleFile = (Vec<String>, String);

/// Each layer of `src/ui` imports only lower layers, tools don't import each other, and no files form an import cycle.
#[test]
fn ui_respects_layers_and_has_no_cycles() {
    let files = module_files("src/ui");
    let layers = parse_layers(&sources::read("ARCHITECTURE.md"));
    assert!(
        !layers.is_empty(),
        "ARCHITECTURE.md needs a table of the layers of src/ui: layer, contents, imports"
    );
    let mut found = find_cycles(import_edges(&files));
    for (modules, text) in &files {
        found.extend(layer_violations(modules, text, &layers));
    }
    assert!(found.is_empty(), "\n{}\n", found.join("\n"));
}

/// Differences between screens belong in a route or its policy.
#[test]
fn tools_never_check_the_current_screen_and_other_code_rarely_does() {
    const CHECKS: [&str; 10] = [
        ".is_embedded",
        ".is_playground",
        ".is_workbench",
        ".is_lesson(",
        ".is_on(RouteId",
        "match self.route.id()",
        "== RouteId::",
        "!= RouteId::",
        "slot == RunSlot::",
        ".is_framed",
    ];
    let mut found = Vec::new();
    for (modules, text) in without_tests(module_files("src/ui")) {
        // The router decides between the screens.
        let is_check = |line: &&str| {
            modules.get(1).is_none_or(|it| it != "router")
                && CHECKS.iter().any(|it| line.contains(it))
        };
        found.extend(
            text.lines()
                .filter(is_check)
                .map(|line| format!("{}: {}", modules.join("::"), line.trim())),
        );
    }
    assert!(
        found.len() <= 30 && found.iter().all(|it| it.starts_with("ui::pages")),
        "{found:#?}"
    );
}

/// Neither the files nor the top-level folders of a crate form a cycle, which keeps plain types below behaviour.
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

/// A folder counts as one module here, so that a cycle through two of its files is found too.
#[test]
fn view_has_no_cycles_between_the_modules_of_a_layer_or_of_the_narrator() {
    let edges = import_edges(&without_tests(module_files(VIEW)));
    let layers = view_layers(&sources::read("ARCHITECTURE.md"));
    let edges_within = |parent: &str| -> ImportEdges {
        let child = |path: &str| {
            Some(
                path.strip_prefix(parent)?
                    .strip_prefix("::")?
                    .split("::")
                    .next()?
                    .to_owned(),
            )
        };
        let inner = edges
            .iter()
            .filter_map(|(from, to)| child(from).zip(child(to)));
        inner.filter(|(from, to)| from != to).collect()
    };
    let narrator = "explanations::narrator";
    assert!(!edges_within("facts").is_empty() && !edges_within(narrator).is_empty());
    for parent in layers.iter().map(String::as_str).chain([narrator]) {
        assert_eq!(find_cycles(edges_within(parent)), [""; 0], "{parent}");
    }
}

const VIEW: &str = "crates/presentation/view/src";

/// Parses the folders of `view` from their table in `ARCHITECTURE.md`, which lists the lowest layer first.
fn view_layers(markdown: &str) -> Vec<String> {
    let rows = markdown.lines().map(first_and_last_cell);
    let table = rows.skip_while(|row| *row != Some(("folder of `view`", "contents")));
    let rows = table.skip(2).map_while(|row| row);
    rows.map(|(folder, _)| folder.trim_matches('`').to_owned())
        .collect()
}

/// Returns a message for each import in a file of `view` from a later layer, or one if the file is in no layer.
fn view_layer_violations((modules, text): &ModuleFile, layers: &[String]) -> Vec<String> {
    let rank = |folder: &String| layers.iter().position(|layer| layer == folder);
    let name = modules.join("::");
    // The root has the public paths of all layers.
    if modules.is_empty() || name.ends_with("_tests") {
        return Vec::new();
    }
    let Some(own_rank) = rank(&modules[0]) else {
        return vec![format!("{name} is in no layer of ARCHITECTURE.md")];
    };
    let imports = imports::collect(&name, modules, text).into_iter();
    let forbidden = imports.filter(|path| match &path.target {
        ImportTarget::BelowRoot(to) => rank(&to[0]).is_none_or(|rank| rank > own_rank),
        _ => true,
    });
    forbidden
        .map(|path| format!("{name} must not import {}", path.segments.join("::")))
        .collect()
}

#[test]
fn folders_of_view_use_only_those_above() {
    let layers = view_layers(&sources::read("ARCHITECTURE.md"));
    let files = without_tests(module_files(VIEW));
    let found: Vec<String> = files
        .iter()
        .flat_map(|file| view_layer_violations(file, &layers))
        .collect();
    assert!(found.is_empty(), "\n{}\n", found.join("\n"));
    let root = sources::read(format!("{VIEW}/lib.rs"));
    for layer in layers {
        assert!(
            root.contains(&format!("\nmod {layer};")),
            "{layer} must be private"
        );
        assert!(
            sources::read(format!("{VIEW}/{layer}/mod.rs")).starts_with("//! "),
            "{layer} must say what belongs there"
        );
    }
}

#[test]
fn backward_import_in_view_is_reported() {
    let layers = view_layers(
        "| folder of `view` | contents |\n|---|---|\n| `model` | a |\n| `facts` | b |\n",
    );
    for (modules, text, expected) in [
        (
            "facts::reads",
            "use crate::model::frame::Frame; use super::sides;",
            0,
        ),
        ("model::frame", "use crate::facts::reads;", 1),
        (
            "model::frame",
            "fn f() { super::super::facts::reads::f() }",
            1,
        ),
        // A public path hides the layer.
        ("facts::reads", "use crate::narrator::narrate;", 1),
        ("loose", "", 1),
    ] {
        let found = view_layer_violations(&module_file(modules, text), &layers);
        assert_eq!(found.len(), expected, "{modules}: {text}\n{found:?}");
    }
}

/// Views only read the page, and the types that it owns don't know it.
#[test]
fn page_has_methods_only_in_its_folder_and_its_parts_do_not_depend_on_it() {
    let files = without_tests(module_files("src/ui"));
    let files_with = |needle: &str| -> Vec<String> {
        let found = files.iter().filter(|(_, text)| text.contains(needle));
        found.map(|(modules, _)| modules.join("::")).collect()
    };
    let with_methods = files_with("\nimpl Page {");
    assert!(!with_methods.is_empty());
    assert!(
        with_methods
            .iter()
            .all(|name| name.starts_with("ui::pages::page")),
        "{with_methods:#?}"
    );
    let may_change = ["ui::pages::routes", "ui::pages::chunks", "ui::app"];
    let changing = files_with("&mut Page");
    assert!(
        changing
            .iter()
            .all(|name| may_change.iter().any(|folder| name.starts_with(folder))),
        "{changing:#?}"
    );
    for part in [
        "navigation/navigator",
        "runs/keeper",
        "chunks/queue",
        "host/api",
    ] {
        let text = sources::read(format!("src/ui/pages/{part}.rs"));
        assert!(
            !text
                .split(|c: char| !c.is_alphanumeric())
                .any(|word| word == "Page"),
            "{part}"
        );
    }
}

/// Returns whether two top-level modules may import each other. Requests can manage users, who need permission to make
/// requests. Options enable rules, and rules read the options.
fn is_allowed_cycle(a: &str, b: &str) -> bool {
    let pairs = [("auth", "request"), ("options", "rules")];
    pairs.contains(&(a, b)) || pairs.contains(&(b, a))
}

/// Returns the `src` directory of every crate under `crates/`.
fn crate_source_dirs() -> Vec<String> {
    let files = sources::rust_files("crates");
    let roots = files
        .iter()
        .filter(|(path, _)| path.ends_with("src/lib.rs"));
    let folders = roots.map(|(path, _)| path.with_file_name("").display().to_string());
    let folders: Vec<String> = folders.collect();
    assert!(folders.len() >= 16, "only {folders:?}");
    folders
}

/// A crate root's re-exports are for other crates. The crate's own files import from the defining module, so that their
/// dependencies are visible.
#[test]
fn files_do_not_import_from_the_root_of_their_crate() {
    let mut found: Vec<String> = Vec::new();
    for folder in ["crates/engine/cluster/src", VIEW] {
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
    let list = found.join("\n");
    assert!(found.is_empty(), "name the defining module:\n{list}\n");
}

/// The `Message` and `State` that every tool has don't count.
#[test]
fn no_exported_type_name_has_more_than_two_meanings() {
    let mut definitions: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (path, text) in ["src", "crates"].into_iter().flat_map(sources::rust_files) {
        for line in text.lines() {
            // The app exports nothing, so its crate-wide types count.
            let line = if path.starts_with("src/ui") {
                line.replace("pub(crate)", "pub")
            } else {
                line.to_owned()
            };
            let words: Vec<&str> = line.split([' ', '<', '(', ';', ':']).collect();
            // An enum inside `enum_table!` is indented, and the macro adds the `pub`.
            let (["pub", "struct" | "enum" | "trait" | "type", name, ..]
            | ["", "", "", "", "enum", name, ..]) = words[..]
            else {
                continue;
            };
            let name = name.trim_end_matches(',');
            if !(path.starts_with("src/ui") && matches!(name, "Message" | "State")) {
                let files = definitions.entry(name.to_owned()).or_default();
                files.push(path.display().to_string());
            }
        }
    }
    assert!(definitions.contains_key("WorkerPool"));
    definitions.retain(|_, files| files.len() > 2);
    assert!(definitions.is_empty(), "{definitions:#?}");
}

#[test]
fn view_depends_on_neither_lessons_nor_log_analysis() {
    let manifest = sources::read("crates/presentation/view/Cargo.toml");
    assert!(!manifest.contains("quorum-lesson") && !manifest.contains("quorum-incident"));
}

/// Removes each file's `tests` module, which is exempt from the import rules.
fn without_tests(mut files: Vec<ModuleFile>) -> Vec<ModuleFile> {
    files.retain(|(modules, _)| {
        modules
            .iter()
            .all(|name| name != "tests" && name != "test_support")
    });
    for (_, text) in &mut files {
        text.truncate(text.find("#[cfg(test)]\nmod tests {").unwrap_or(text.len()));
    }
    files
}

/// Returns the module path and contents of every Rust file under `folder`.
fn module_files(folder: &str) -> Vec<ModuleFile> {
    let files = sources::rust_files(folder).into_iter();
    files
        .map(|(path, text)| (module_path(&path), text))
        .collect()
}

/// Parses the table of `src/ui` layers in `ARCHITECTURE.md`, which lists the lowest layer first.
fn parse_layers(markdown: &str) -> AllowedImports {
    let rows = markdown.lines().map(first_and_last_cell);
    let table = rows.skip_while(|row| *row != Some(("layer", "imports")));
    // Skip the header and the delimiter row.
    let rows = table.skip(2).map_while(|row| row);
    transitive_imports(
        rows.map(|(layer, imports)| (layer.trim_matches('`').trim_end_matches('/'), imports)),
    )
}

/// Returns a message for each import in a `src/ui` file that the file's layer does not allow.
fn layer_violations(modules: &[String], text: &str, layers: &AllowedImports) -> Vec<String> {
    // The root module `ui` may import all layers.
    let [_, layer, subpath @ ..] = modules else {
        return Vec::new();
    };
    let name = modules.join("::");
    let Some(lower) = layers.get(layer) else {
        return vec![format!("{name}: {layer} is not a layer in ARCHITECTURE.md")];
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
                Some("a tool must not import another tool".to_owned())
            }
            [_, _, ..] => None,
            _ => Some("import from a layer, not from the root of `ui`".to_owned()),
        };
        let written = path.segments.join("::");
        found.extend(problem.map(|problem| format!("{name}: {written}: {problem}")));
    }
    found
}

/// Inspector pages, which must not import each other. They may share the other modules in the inspector's folder.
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

/// Returns whether the module `from` may import `target`, both relative to `ui::tools`. A tool may import only its own
/// modules, and one inspector page may not import another.
fn tool_may_import(from: &[String], target: &[String]) -> bool {
    match (from, target) {
        // `tools/mod.rs` declares all tools.
        ([], _) => true,
        ([from, page, ..], [target, to @ ..]) if from == "inspector" && from == target => {
            let is_page = |name: &String| INSPECTOR_PAGES.contains(&&name[..]);
            to.first() == Some(page) || !is_page(page) || !to.first().is_some_and(is_page)
        }
        _ => from.first() == target.first(),
    }
}

/// Import graph, as `(importer, imported)` pairs of module paths.
type ImportEdges = Vec<(String, String)>;

/// Returns the import graph of `files`, without the edges between a module and its own ancestors or descendants.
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

/// Returns a message for each edge of the import graph that is on a cycle or between two cycles.
fn find_cycles(mut edges: ImportEdges) -> Vec<String> {
    // Repeatedly drop modules that lack incoming or outgoing edges, since they can't be on a cycle.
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
    let describe = |(from, to)| format!("{from} imports {to}, which is part of a cycle with it");
    edges.into_iter().map(describe).collect()
}

/// Sample `ARCHITECTURE.md` for testing the layer check itself.
const SAMPLE_LAYERS: &str = "
| folder | contents | imports |
|---|---|---|
| `src/ui` | the app | – |

| layer | contents | imports |
|---|---|---|
| `browser` | storage | – |
| `scheduler` | frames | browser |
| `tools/` | tools | scheduler |
| `app` | the root | all of the above |

| layer | of another table |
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
    // `a` imports `b`, which imports `c`, whose text varies.
    let count = |text: &str| {
        let files = [
            module_file("ui::scheduler", "mod a; mod b; mod c; pub use a::A;"),
            module_file("ui::scheduler::a", "use super::b::B;"),
            module_file("ui::scheduler::b", "use super::c::C;"),
            module_file("ui::scheduler::c", text),
        ];
        find_cycles(import_edges(&files)).len()
    };
    assert_eq!(count("use super::a::A;"), 3);
    assert_eq!(count("fn f() { crate::ui::scheduler::a::A; }"), 3);
    assert_eq!(count("use super::A; use crate::view::a;"), 0);
    assert_eq!(count(""), 0);
}

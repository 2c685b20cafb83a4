//! Checks what the compiler does not: crates cannot import each other in a cycle, but the files of a crate can. The
//! page has no cycles, and its files import only what the table of floors in `ARCHITECTURE.md` allows: see
//! [`the_page_has_no_circles`].

mod support {
    pub mod imports;
    pub mod sources;
}

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use support::imports::{self, Target};
use support::sources;

/// For each floor of the page, everything that it may import.
type Allowed = BTreeMap<String, BTreeSet<String>>;

/// The module that a file holds, from the root of its crate.
fn modules(file: &Path) -> Vec<String> {
    let file = file.with_extension("");
    let parts = file.iter().map(|part| part.to_string_lossy().into_owned());
    let mut modules: Vec<String> = parts.skip_while(|part| part != "src").skip(1).collect();
    modules.pop_if(|last| last == "mod" || last == "lib");
    modules
}

#[test]
fn files_are_modules() {
    for (file, expected) in [
        ("src/ui/mod.rs", vec!["ui"]),
        (
            "src/ui/scheduler/frame.rs",
            vec!["ui", "scheduler", "frame"],
        ),
        ("crates/presentation/view/src/lib.rs", vec![]),
        ("crates/presentation/view/src/stage/mod.rs", vec!["stage"]),
    ] {
        assert_eq!(modules(Path::new(file)), expected, "{file}");
    }
}

/// The first and the last cell of a table's row.
fn ends(line: &str) -> Option<(&str, &str)> {
    let cells = line.trim().strip_prefix('|')?.strip_suffix('|')?;
    let (first, _) = cells.split_once('|')?;
    let (_, last) = cells.rsplit_once('|')?;
    Some((first.trim(), last.trim()))
}

/// For each row, everything that it imports, and everything that those may import.
fn closed<'a>(table: impl Iterator<Item = (&'a str, &'a str)>) -> Allowed {
    let mut rows: Vec<(String, BTreeSet<String>)> = Vec::new();
    for (folder, imports) in table {
        let above = || rows.iter().map(|(folder, _)| folder.clone());
        let mut imports: BTreeSet<String> = match imports {
            "–" => BTreeSet::new(),
            "all of the above" | "everything" => above().collect(),
            named => named.split(',').map(|one| one.trim().to_owned()).collect(),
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
type PageFile = (Vec<String>, String);

/// Each floor of `src/ui` imports only from those below it, and tools do not import each other. Within a floor or a
/// tool, no files import each other in a cycle.
#[test]
fn the_page_has_no_circles() {
    let files = module_files("src/ui");
    let floors = floors(&sources::text("ARCHITECTURE.md"));
    assert!(
        !floors.is_empty(),
        "ARCHITECTURE.md has a table of the floors of src/ui: floor, owns, imports"
    );
    let mut found = circles(arrows(&files));
    for (modules, text) in &files {
        found.extend(climbs(modules, text, &floors));
    }
    assert!(found.is_empty(), "\n{}\n", found.join("\n"));
}

/// Plain types are below, and behaviour is above: in a crate, neither files nor folders import each other in a cycle.
#[test]
fn crates_have_no_circles() {
    for folder in crates() {
        let files = without_tests(module_files(&folder));
        let arrows = arrows(&files);
        let top = |module: &str| module.split("::").next().unwrap_or_default().to_owned();
        let folders = arrows.iter().map(|(from, to)| (top(from), top(to)));
        let folders = folders.filter(|(from, to)| from != to && !is_pair(from, to));
        let mut found = circles(arrows.clone());
        found.extend(circles(folders.collect()));
        assert!(found.is_empty(), "{folder}\n{}\n", found.join("\n"));
    }
}

/// Folders that belong together: requests can be about users, and users have to be allowed to make requests; the options
/// say which rules are on, and the rules look at the options.
fn is_pair(one: &str, other: &str) -> bool {
    let pairs = [("auth", "request"), ("options", "rules")];
    pairs.contains(&(one, other)) || pairs.contains(&(other, one))
}

/// The sources of all crates.
fn crates() -> Vec<String> {
    let files = sources::files("crates").into_iter().map(|(path, _)| path);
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
            for path in imports::of(&name, modules, text) {
                if let Target::Below(to) = path.target
                    && !is_module(&to[0])
                {
                    found.push(format!("{folder}: {name}: {}", path.written.join("::")));
                }
            }
        }
    }
    assert!(found.is_empty(), "name the file:\n{}\n", found.join("\n"));
}

/// Cuts off the tests of each file, which may import whatever they need.
fn without_tests(mut files: Vec<PageFile>) -> Vec<PageFile> {
    for (_, text) in &mut files {
        text.truncate(text.find("#[cfg(test)]\nmod tests {").unwrap_or(text.len()));
    }
    files
}

/// The files below a folder that hold modules.
fn module_files(folder: &str) -> Vec<PageFile> {
    let files = sources::files(folder).into_iter();
    files.map(|(path, text)| (modules(&path), text)).collect()
}

/// Reads the table of the floors of `src/ui`, lowest first: what each may import.
fn floors(map: &str) -> Allowed {
    let rows = map.lines().map(ends);
    let table = rows.skip_while(|row| *row != Some(("floor", "imports")));
    // The header, and the line below it.
    let rows = table.skip(2).map_while(|row| row);
    closed(rows.map(|(floor, imports)| (floor.trim_matches('`').trim_end_matches('/'), imports)))
}

/// Everything in a file of the page that its floor does not allow.
fn climbs(modules: &[String], text: &str, floors: &Allowed) -> Vec<String> {
    // The root of the page imports all floors.
    let [_, floor, place @ ..] = modules else {
        return Vec::new();
    };
    let name = modules.join("::");
    let Some(lower) = floors.get(floor) else {
        return vec![format!("{name}: {floor} is no floor of ARCHITECTURE.md")];
    };
    let mut found = Vec::new();
    for path in imports::of(&name, modules, text) {
        let Target::Below(to) = path.target else {
            continue;
        };
        let problem = match &to[..] {
            [ui, ..] if ui != "ui" => None,
            [_, to, _part @ ..] if to != floor => {
                (!lower.contains(to)).then(|| format!("{floor} must not import from {to}"))
            }
            [_, _, to @ ..] if floor == "tools" && !may_know(place, to) => {
                Some("a tool knows no other tool".to_owned())
            }
            [_, _, ..] => None,
            _ => Some("name a floor, not the root of the page".to_owned()),
        };
        let written = path.written.join("::");
        found.extend(problem.map(|problem| format!("{name}: {written}: {problem}")));
    }
    found
}

/// The pages of the inspector, which do not import each other. They share the other files in its folder.
const PAGES: [&str; 9] = [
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
fn may_know(own: &[String], other: &[String]) -> bool {
    match (own, other) {
        // `tools/mod.rs` declares them all.
        ([], _) => true,
        ([own, page, ..], [other, to @ ..]) if own == "inspector" && own == other => {
            let is_page = |name: &String| PAGES.contains(&&name[..]);
            to.first() == Some(page) || !is_page(page) || !to.first().is_some_and(is_page)
        }
        _ => own.first() == other.first(),
    }
}

/// Who imports whom.
type Arrows = Vec<(String, String)>;

/// Which file imports which. The root of a folder and the files below it may import each other, so that is left out.
fn arrows(files: &[PageFile]) -> Arrows {
    let mut arrows: Arrows = Vec::new();
    for (modules, text) in files {
        for path in imports::of(&modules.join("::"), modules, text) {
            let Target::Below(to) = path.target else {
                continue;
            };
            let ends = (1..=to.len()).rev().map(|end| &to[..end]);
            let file = |place: &&[String]| files.iter().any(|(other, _)| other == place);
            if let Some(to) = ends.into_iter().find(file)
                && !to.starts_with(modules)
                && !modules.starts_with(to)
            {
                arrows.push((modules.join("::"), to.join("::")));
            }
        }
    }
    arrows
}

/// Those that import each other in a cycle.
fn circles(mut arrows: Arrows) -> Vec<String> {
    // A file that nobody imports, or that imports nothing, is in no cycle.
    loop {
        let from: BTreeSet<String> = arrows.iter().map(|(from, _)| from.clone()).collect();
        let to: BTreeSet<String> = arrows.iter().map(|(_, to)| to.clone()).collect();
        let before = arrows.len();
        arrows.retain(|(one, other)| to.contains(one) && from.contains(other));
        if arrows.len() == before {
            break;
        }
    }
    let arrows: BTreeSet<_> = arrows.into_iter().collect();
    let lines = arrows.into_iter();
    lines
        .map(|(from, to)| format!("{from} imports {to}, which is part of a circle with it"))
        .collect()
}

/// A table of floors to test this test with.
const FLOORS: &str = "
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

fn page_file(modules: &str, text: &str) -> PageFile {
    let modules = modules.split("::").map(str::to_owned).collect();
    (modules, text.to_owned())
}

#[test]
fn the_test_finds_what_climbs() {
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
        let (modules, text) = page_file(modules, text);
        let found = climbs(&modules, &text, &floors(FLOORS));
        assert_eq!(found.len(), 1, "in {modules:?}: {text}\n{found:?}");
    }
}

#[test]
fn the_test_accepts_floors_below() {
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
        let (modules, text) = page_file(modules, text);
        let found = climbs(&modules, &text, &floors(FLOORS));
        assert!(found.is_empty(), "in {modules:?}: {text}\n{found:?}");
    }
}

#[test]
fn the_test_finds_circles_of_files() {
    let count = |files: &[(&str, &str)]| {
        let files = files.iter().map(|(modules, text)| page_file(modules, text));
        circles(arrows(&files.collect::<Vec<_>>())).len()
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

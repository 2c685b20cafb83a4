//! Checks that the functions and tests named in `docs/raft-paper.md` and in `// Test: …` comments exist.

use std::fs;
use std::path::{Path, PathBuf};

fn list_files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).expect("a folder");
    let paths = entries.map(|entry| entry.expect("readable").path());
    let all = paths.flat_map(|path| {
        if path.is_dir() {
            list_files(&path)
        } else {
            vec![path]
        }
    });
    all.collect()
}

/// Returns whether `file` is the golden file `name`, defines a function `name`, or has a test whose name starts with
/// `name`.
fn file_defines(file: &Path, name: &str) -> bool {
    let text = fs::read_to_string(file).expect(name);
    let is_story = file == Path::new("tests/stories").join(name).with_extension("txt");
    let has_test = || file.starts_with("tests") && text.contains(&format!("fn {name}_"));
    is_story || text.contains(&format!("fn {name}(")) || has_test()
}

#[test]
fn names_in_raft_paper_doc_exist() {
    let page = fs::read_to_string("../../../docs/raft-paper.md").expect("the page");
    let links: Vec<&str> = page.split("[`").skip(1).collect();
    assert!(links.len() > 100, "only {} names", links.len());
    for link in links {
        let (name, rest) = link.split_once("`](../crates/engine/raft/").expect(link);
        let file = Path::new(rest.split(')').next().expect(link));
        let (module, function) = name.split_once("::").unwrap_or(("", name));
        let is_there = module.is_empty() || file.file_stem().is_some_and(|stem| stem == module);
        assert!(
            is_there && file_defines(file, function),
            "{name} in {file:?}"
        );
    }
}

#[test]
fn tests_named_in_comments_exist() {
    let tests = list_files(Path::new("tests"));
    for file in list_files(Path::new("src")) {
        let text = fs::read_to_string(&file).expect("text");
        let comments = text.lines().filter_map(|line| line.split_once("// Test: "));
        for name in comments.flat_map(|(_, names)| names.split(", ")) {
            assert!(
                tests.iter().any(|test| file_defines(test, name)),
                "{name} in {file:?}"
            );
        }
    }
}

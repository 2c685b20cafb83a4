//! Checks that the relative links, anchors and repository paths in the documentation exist.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use std::fs;
use std::path::{Path, PathBuf};

const ROOT: &str = env!("CARGO_MANIFEST_DIR");
const SOURCE_FOLDERS: [&str; 13] = [
    ".ci",
    ".github",
    "crates",
    "docs",
    "embed",
    "examples",
    "lessons",
    "questions",
    "scripts",
    "src",
    "start",
    "styles",
    "tests",
];
/// Paths in the docs that look like this repository's, but belong to the reader's site.
const EXAMPLE_PATHS: [&str; 5] = [
    "astro.config.mjs",
    "docs/quorum",
    "docs/raft.md",
    "scripts/quorum.js",
    "src/quorum",
];

/// Returns the files in the repository's root, and everything in its source folders.
fn repository_paths() -> Vec<PathBuf> {
    let entries = |folder: &Path| fs::read_dir(folder).unwrap().map(|it| it.unwrap().path());
    let mut paths: Vec<_> = entries(Path::new(ROOT)).filter(|it| it.is_file()).collect();
    let mut pending = SOURCE_FOLDERS
        .map(|name| Path::new(ROOT).join(name))
        .to_vec();
    while let Some(path) = pending.pop() {
        if path.is_dir() && !path.ends_with("node_modules") {
            pending.extend(entries(&path));
        }
        paths.push(path);
    }
    paths
}

/// Returns the anchors that GitHub gives to the headings of a page.
fn anchors(page: &Path) -> Vec<String> {
    let (mut anchors, mut heading) = (Vec::new(), String::new());
    for event in Parser::new(&fs::read_to_string(page).unwrap()) {
        match event {
            Event::Start(Tag::Heading { .. }) => heading.clear(),
            Event::Text(text) | Event::Code(text) => heading += &text,
            Event::End(TagEnd::Heading(_)) => {
                heading.retain(|c| c.is_alphanumeric() || " -_".contains(c));
                anchors.push(heading.to_lowercase().replace(' ', "-"));
            }
            _ => {}
        }
    }
    anchors
}

fn is_broken_link(page: &Path, url: &str) -> bool {
    let (path, anchor) = url.split_once('#').unwrap_or((url, ""));
    let target = if path.is_empty() {
        page.to_owned()
    } else {
        page.with_file_name(path)
    };
    let has_anchor = || anchor.is_empty() || anchors(&target).iter().any(|it| it == anchor);
    !(url.contains("://") || target.exists() && has_anchor())
}

/// Returns whether `word` looks like a repository path, but matches none. A source file may be named by the end of its
/// path. Of a pattern, only the folder before the first placeholder is checked.
fn is_broken_path(page: &Path, word: &str, known: &[PathBuf]) -> bool {
    let is_rooted = word
        .split_once('/')
        .is_some_and(|(top, _)| SOURCE_FOLDERS.contains(&top));
    let is_source = word.ends_with(".rs") || word.ends_with(".mjs");
    let parts = word
        .split('/')
        .take_while(|part| !part.contains(['*', '…']) && !part.contains("NAME"));
    let path: PathBuf = parts.collect();
    (is_rooted || is_source)
        && !word.contains("://")
        && !EXAMPLE_PATHS.contains(&word)
        && !page.with_file_name(&path).exists()
        && !known.iter().any(|it| it.ends_with(&path))
}

fn broken_references(page: &Path, text: &str, known: &[PathBuf]) -> Vec<String> {
    let mut broken = Vec::new();
    for event in Parser::new_ext(text, Options::ENABLE_TABLES) {
        match event {
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. })
                if is_broken_link(page, &dest_url) =>
            {
                broken.push(dest_url.to_string());
            }
            // Text includes code blocks.
            Event::Code(text) | Event::Text(text) => {
                let words = text
                    .split_whitespace()
                    .map(|it| it.trim_end_matches(['.', ',', ':', ')']));
                broken.extend(
                    words
                        .filter(|it| is_broken_path(page, it, known))
                        .map(str::to_owned),
                );
            }
            _ => {}
        }
    }
    broken
}

#[test]
fn links_and_paths_in_the_documentation_exist() {
    let known = repository_paths();
    // Lessons have their own checker, and their links are highlights.
    let is_lesson = |path: &Path| {
        let mut folders = path.strip_prefix(ROOT).unwrap().iter();
        folders.any(|it| it == "lesson" || it == "lessons" || it == "questions")
    };
    let pages: Vec<_> = known
        .iter()
        .filter(|it| it.extension() == Some("md".as_ref()) && !is_lesson(it))
        .collect();
    assert!(pages.iter().any(|it| it.ends_with("docs/lessons.md")));
    let mut report = String::new();
    for page in pages {
        for reference in broken_references(page, &fs::read_to_string(page).unwrap(), &known) {
            report += &format!("{}: {reference}\n", page.display());
        }
    }
    assert!(report.is_empty(), "these don't exist:\n{report}");
}

#[test]
fn missing_files_anchors_and_paths_are_reported() {
    let text =
        "[a](cli.md#run) [b](cli.md#gone) [c](#gone) ![d](gone.png) [e](https://example.org/#f)
`node scripts/gone.mjs` `lessons/NAME/en.md` `src/gone/*.rs` `node/leader.rs` `gone.rs`";
    assert_eq!(
        broken_references(
            &Path::new(ROOT).join("docs/rules.md"),
            text,
            &repository_paths()
        ),
        [
            "cli.md#gone",
            "#gone",
            "gone.png",
            "scripts/gone.mjs",
            "src/gone/*.rs",
            "gone.rs"
        ]
    );
}

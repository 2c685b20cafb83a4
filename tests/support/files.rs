//! The files in `tests/`: the input of runs, and the expected results. `UPDATE_GOLDEN=1` updates the results; use it
//! only if you can say why they have changed.

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

/// The path of a file in `tests/`.
pub fn path(name: &str) -> PathBuf {
    // The tests of the crates use this, too.
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    let root = folders.find(|folder| folder.join("Cargo.lock").is_file());
    root.expect("the lock file is at the root")
        .join("tests")
        .join(name)
}

/// The files of a folder of `tests/` with one of these endings, in the order of their names.
pub fn list(folder: &str, extensions: &[&str]) -> Vec<PathBuf> {
    let folder = path(folder);
    let files =
        fs::read_dir(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    let mut files: Vec<PathBuf> = files
        .map(|file| file.expect("it can be listed").path())
        .filter(|path| {
            extensions
                .iter()
                .any(|end| path.extension().is_some_and(|ext| ext == *end))
        })
        .collect();
    files.sort();
    assert!(!files.is_empty(), "{} is empty", folder.display());
    files
}

pub fn read(path: impl AsRef<Path>) -> String {
    let path = path.as_ref();
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The name of a file without its extension.
pub fn stem(path: &Path) -> &str {
    let stem = path.file_stem().expect("it is a file");
    stem.to_str().expect("it is called in UTF-8")
}

/// Compares a result with the expected one in a file. A missing file counts as empty.
#[track_caller]
pub fn compare(path: &Path, actual: &str) {
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        fs::write(path, actual).expect("it can be written");
    } else if let Some(difference) = diff(&fs::read_to_string(path).unwrap_or_default(), actual) {
        panic!(
            "{}:\n{difference}If you meant to change this, run the test again with UPDATE_GOLDEN=1.",
            path.display()
        );
    }
}

/// The first lines that differ.
pub fn diff(expected: &str, actual: &str) -> Option<String> {
    if expected == actual {
        return None;
    }
    let mut text = String::new();
    let expected: Vec<&str> = expected.split('\n').collect();
    let actual: Vec<&str> = actual.split('\n').collect();
    let same = expected
        .iter()
        .zip(&actual)
        .take_while(|(a, b)| a == b)
        .count();
    let from = same.saturating_sub(3);
    for line in &expected[from..same] {
        let _ = writeln!(text, "    {line}");
    }
    for line in expected.iter().skip(same).take(6) {
        let _ = writeln!(text, "  - {line}");
    }
    for line in actual.iter().skip(same).take(6) {
        let _ = writeln!(text, "  + {line}");
    }
    Some(text)
}

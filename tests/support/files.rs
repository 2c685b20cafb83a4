//! Helpers for the fixtures and golden files in `tests/`. `UPDATE_EXPECT=1` rewrites the golden files; use it only if
//! you can explain the change.

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the path of `name` in the workspace's `tests/` folder.
pub(crate) fn path(name: &str) -> PathBuf {
    // Tests of the member crates include this module too, so search upwards for the workspace root.
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    let root = folders.find(|folder| folder.join("Cargo.lock").is_file());
    root.expect("the lock file is at the root")
        .join("tests")
        .join(name)
}

/// Returns the sorted paths of the files in `tests/<folder>` that have one of `extensions`. Panics if there are none.
pub(crate) fn list(folder: &str, extensions: &[&str]) -> Vec<PathBuf> {
    let folder = path(folder);
    let files =
        fs::read_dir(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    let mut files: Vec<PathBuf> = files
        .map(|file| file.expect("the folder is readable").path())
        .filter(|path| {
            extensions
                .iter()
                .any(|ext| path.extension() == Some(ext.as_ref()))
        })
        .collect();
    files.sort();
    assert!(!files.is_empty(), "{} is empty", folder.display());
    files
}

pub(crate) fn read(path: impl AsRef<Path>) -> String {
    let path = path.as_ref();
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

pub(crate) fn stem(path: &Path) -> &str {
    let stem = path.file_stem().expect("the path has a file name");
    stem.to_str().expect("the file name is UTF-8")
}

/// Asserts that `actual` equals the golden file at `path`, or rewrites the file if `UPDATE_EXPECT` is set. A missing
/// file counts as empty.
#[track_caller]
pub(crate) fn compare(path: &Path, actual: &str) {
    expect_test::expect_file![path].assert_eq(actual);
}

//! Reads the project's own source files, for tests that lint them.

use std::path::{Path, PathBuf};

pub(crate) fn project_root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Reads a file, given its path relative to the project root.
pub(crate) fn read(file: impl AsRef<Path>) -> String {
    let path = project_root().join(file);
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns the project-relative path and contents of every Rust file under `folder`, sorted by path.
pub(crate) fn rust_files(folder: &str) -> Vec<(PathBuf, String)> {
    files_with_extension(folder, "rs")
}

/// Returns the project-relative path and contents of every file under `folder` with `extension`, sorted by path.
pub(crate) fn files_with_extension(folder: &str, extension: &str) -> Vec<(PathBuf, String)> {
    let mut paths = Vec::new();
    let mut folders = vec![project_root().join(folder)];
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(folder).expect("the folder is readable") {
            let path = entry.expect("the folder is readable").path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|end| end == extension) {
                let relative = path.strip_prefix(project_root());
                paths.push(relative.expect("the file is in the project").to_owned());
            }
        }
    }
    paths.sort();
    let with_text = |path: PathBuf| (path.clone(), read(path));
    paths.into_iter().map(with_text).collect()
}

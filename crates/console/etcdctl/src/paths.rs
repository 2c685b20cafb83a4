//! Path helpers and well-known paths for the shell's simulated file system.

pub(crate) use quorum_shell::HOME;

/// Standard Linux directories that always exist, along with their parents.
pub(crate) const STANDARD_DIRS: [&str; 12] = [
    HOME,
    "/etc",
    "/home",
    "/media",
    "/mnt",
    "/opt",
    "/srv",
    "/tmp",
    "/usr/local",
    "/var/lib",
    "/var/log",
    "/var/tmp",
];

/// Resolves `path` against the home directory, to which the simulation's names of data directories are relative. For a
/// path that the user typed, use `Env::resolve`.
pub(crate) fn absolute(path: &str) -> String {
    join(HOME, path)
}

/// Returns the normalized absolute form of `path`. In `/root`, `./a`, `a/` and `/root/b/../a` all become `/root/a`.
pub(crate) fn join(directory: &str, path: &str) -> String {
    let base = if path.starts_with('/') { "" } else { directory };
    let mut parts: Vec<&str> = Vec::new();
    for part in base.split('/').chain(path.split('/')) {
        match part {
            "" | "." => {}
            ".." => _ = parts.pop(),
            part => parts.push(part),
        }
    }
    format!("/{}", parts.join("/"))
}

/// Splits an absolute path into its parent directory and file name. Both are empty for `/`.
pub(crate) fn split_parent(absolute: &str) -> (&str, &str) {
    match absolute.rsplit_once('/') {
        Some(("", name)) if !name.is_empty() => ("/", name),
        Some(parts) => parts,
        None => ("", absolute),
    }
}

/// Returns whether `path` is `directory` or lies below it. Both must be absolute.
pub(crate) fn is_within(path: &str, directory: &str) -> bool {
    let rest = path.strip_prefix(directory.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_normalized_split_and_compared() {
        for path in ["a", "./a", "a/", "/root/a", "/root//b/../a", "../root/a"] {
            assert_eq!(absolute(path), "/root/a", "{path}");
        }
        assert_eq!((absolute("/"), absolute("../..")), ("/".into(), "/".into()));
        assert_eq!(split_parent("/a"), ("/", "a"));
        assert_eq!(split_parent("/a/b"), ("/a", "b"));
        assert!(is_within("/a/b", "/a") && is_within("/a", "/") && is_within("/a", "/a"));
        assert!(!is_within("/ab", "/a"));
    }
}

//! Paths of files on the machine on which the console is.

pub(crate) use quorum_shell::HOME;

/// Directories of every Linux machine in which people keep files. Those around them exist, too.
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

/// The path from the root, in the only way to write it: `./a`, `a/` and `/root/b/../a` are all `/root/a`.
pub(crate) fn absolute(path: &str) -> String {
    let base = if path.starts_with('/') { "" } else { HOME };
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

/// The directory that contains this file, and the name that it has there. Both are empty for the root.
pub(crate) fn split_parent(absolute: &str) -> (&str, &str) {
    match absolute.rsplit_once('/') {
        Some(("", name)) if !name.is_empty() => ("/", name),
        Some(parts) => parts,
        None => ("", absolute),
    }
}

/// Whether a path is the directory, or something in it. Both are absolute.
pub(crate) fn is_within(path: &str, directory: &str) -> bool {
    let rest = path.strip_prefix(directory.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// The paths of the certificates without `.crt` and `.key`. A certificate authority (CA) has signed each of them, and
/// itself: that of etcd those with `etcd` in their path, that of Kubernetes the others.
pub(super) const CERT_PATH_STEMS: [&str; 7] = [
    "/etc/kubernetes/pki/etcd/ca",
    "/etc/kubernetes/pki/etcd/server",
    "/etc/kubernetes/pki/etcd/peer",
    "/etc/kubernetes/pki/etcd/healthcheck-client",
    "/etc/kubernetes/pki/apiserver-etcd-client",
    "/etc/kubernetes/pki/ca",
    "/etc/kubernetes/pki/apiserver-kubelet-client",
];

/// The files with certificates and keys on the machines of such a cluster.
pub(super) fn certificate_files() -> impl Iterator<Item = String> {
    let endings = |name| [".crt", ".key"].map(|ending| format!("{name}{ending}"));
    CERT_PATH_STEMS.into_iter().flat_map(endings)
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

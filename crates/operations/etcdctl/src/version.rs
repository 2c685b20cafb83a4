//! The version of etcd that members and etcdctl report.

pub(super) const VERSION: &str = "3.5.16";

/// What `etcd --version` says of the program that the project gives out for Linux.
pub(super) const BUILD_INFO: &str =
    "Git SHA: f20bbad\nGo Version: go1.22.7\nGo OS/Arch: linux/amd64";

//! The version of etcd that members and etcdctl report.

pub(super) const ETCD_VERSION: &str = "3.5.16";

/// The build details that `etcd --version` prints in the official Linux release.
pub(super) const BUILD_INFO: &str =
    "Git SHA: f20bbad\nGo Version: go1.22.7\nGo OS/Arch: linux/amd64";

//! The differences between etcd versions, as one table with a column for each version. The rest of the crate asks the
//! table, and never compares versions.

use crate::env::Env;
use quorum_cluster::EtcdVersion;

pub(super) const ETCD_VERSION: &str = "3.5.16";

/// The build details that `etcd --version` prints in the official Linux release.
pub(super) const BUILD_INFO: &str =
    "Git SHA: f20bbad\nGo Version: go1.22.7\nGo OS/Arch: linux/amd64";

/// The behaviour of one etcd release, as far as it differs from another.
#[derive(Debug)]
pub(crate) struct Release {
    pub version: EtcdVersion,
    /// Whether kubeadm's etcd image has `sh`.
    pub image_has_shell: bool,
    /// The flags in kubeadm's manifest whose names depend on the version, with their values.
    pub kubeadm_flags: &'static [(&'static str, &'static str)],
}

const V3_5: Release = Release {
    version: EtcdVersion::V3_5,
    image_has_shell: true,
    kubeadm_flags: &[
        ("--experimental-initial-corrupt-check", "true"),
        ("--experimental-watch-progress-notify-interval", "5s"),
    ],
};

const V3_6: Release = Release {
    version: EtcdVersion::V3_6,
    image_has_shell: false,
    kubeadm_flags: &[
        ("--feature-gates", "InitialCorruptCheck=true"),
        ("--watch-progress-notify-interval", "5s"),
    ],
};

static RELEASES: [Release; 2] = [V3_5, V3_6];

impl Release {
    pub fn of(version: EtcdVersion) -> &'static Release {
        let found = RELEASES.iter().find(|release| release.version == version);
        found.expect("every version has a column in the table")
    }
}

impl Env {
    /// Returns the release of the cluster's members, and of `etcdctl` and `etcdutl`.
    pub(crate) fn release(&self) -> &'static Release {
        Release::of(self.etcd_version())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_version_has_a_release() {
        for &version in EtcdVersion::ALL {
            assert_eq!(Release::of(version).version, version);
        }
    }
}

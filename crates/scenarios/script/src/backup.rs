//! The statements and predicates for snapshot backups, which mirror the console's backup and restore commands.

use super::members::Target;
use super::resolver::{MemberResolver, ResolveError};
use quorum_cluster::{Action, Call, DataChange, Launch, Outcome, Restore};
use quorum_timeline::Moment;

/// A step in backing up a member or in restoring it.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Backup {
    /// `snapshot save FILE via MEMBER`: writes the member's store to a file.
    Save(String, Target),
    /// `snapshot restore FILE to DIRECTORY`: creates a data directory for a new one-member cluster.
    Restore(String, String),
    /// `start-kubeadm MEMBER at DIRECTORY`: starts etcd on the member's machine with kubeadm's flags and this data
    /// directory.
    StartKubeadm(Target, String),
}

impl Backup {
    pub(super) fn to_action(&self, resolver: &MemberResolver<'_>) -> Result<Action, ResolveError> {
        Ok(match self {
            Backup::Save(path, via) => Action::SaveSnapshot {
                member: resolver.resolve_target(via)?,
                path: path.clone(),
            },
            Backup::Restore(path, directory) => {
                let mut files = resolver.world.saved_snapshots();
                let (_, snapshot) = files.find(|(saved, _)| saved == path).ok_or_else(|| {
                    format!("there is no file {path}; create it with `snapshot save`")
                })?;
                // The defaults of `etcdutl snapshot restore`.
                let change = Box::new(DataChange::Restore(Restore {
                    directory: directory.clone(),
                    snapshot: snapshot.clone(),
                    name: "default".to_owned(),
                    initial_cluster: "default=http://localhost:2380".to_owned(),
                    token: "etcd-cluster".to_owned(),
                    bump_revision: 0,
                }));
                Action::Data { change }
            }
            Backup::StartKubeadm(member, directory) => {
                let mut launch = Box::new(Launch::kubeadm());
                launch.data_dir.clone_from(directory);
                let machine = resolver.resolve_target(member)?;
                Action::Launch { machine, launch }
            }
        })
    }
}

/// Returns whether a script's `snapshot save` or a client's `etcdctl snapshot save` has succeeded.
pub(super) fn is_snapshot_saved(moment: Moment<'_>) -> bool {
    let mut operations = moment.operations().iter();
    moment.world().saved_snapshots().next().is_some()
        || operations.any(|operation| {
            matches!(*operation.call, Call::Snapshot)
                && matches!(operation.returned, Some((_, Outcome::Answered(_))))
        })
}

/// Returns whether a data directory exists that was restored from a snapshot backup.
pub(super) fn is_snapshot_restored(moment: Moment<'_>) -> bool {
    let directories = moment.world().data_dirs();
    directories.iter().any(|(.., data)| data.is_restored())
}

#[cfg(test)]
mod tests {
    use crate::{Runner, Script, Verdict};

    const PRELUDE: &str = "start 1 member
        crash infra1
        start-kubeadm infra1
        wait until leader
        put name joe via infra1
        wait until answer is OK\n";

    /// Runs `statements` on a kubeadm cluster, and returns the first parse error or failure, if any.
    fn run(statements: &str) -> Result<(), String> {
        let script = Script::parse(&format!("{PRELUDE}{statements}"));
        let script = script.map_err(|errors| errors.errors[0].message.clone())?;
        let mut session = script.session(None).unwrap();
        match Runner::new(script).run(&mut session) {
            Verdict::Passed => Ok(()),
            Verdict::Failed(failure) => Err(failure.to_string()),
        }
    }

    #[test]
    fn member_has_the_saved_keys_only_after_it_starts_on_the_restored_directory() {
        let drill = "expect not snapshot is saved
            snapshot save /tmp/a.db via leader
            expect snapshot is saved and not snapshot is restored
            put name ann via infra1
            wait until answer is OK
            snapshot restore /tmp/a.db to /var/lib/new
            expect snapshot is restored and value name = ann at leader
            crash infra1
            start-kubeadm infra1 at /var/lib/new
            wait until value name = joe at leader and snapshot is restored";
        assert_eq!(run(drill), Ok(()));
    }

    #[test]
    fn snapshot_remains_valid_as_a_name() {
        let script = "let snapshot be leader
            let saved be leader
            expect snapshot is saved and snapshot is running";
        assert_eq!(run(script), Ok(()));
    }

    #[test]
    fn mistakes_are_explained() {
        for (statement, expected) in [
            ("snapshot restore /a.db to /new", "there is no file /a.db"),
            ("snapshot save a.db via leader", "an absolute path"),
            ("start-kubeadm infra1 at /new/", "extra slashes"),
            ("snapshot status /a.db", "`save` or `restore`"),
            ("expect snapshot is taken", "`saved` or `restored`"),
            ("expect snapshot is saved", "none is"),
        ] {
            let error = run(statement).unwrap_err();
            assert!(error.contains(expected), "{statement}: {error}");
        }
    }
}

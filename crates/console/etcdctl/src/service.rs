//! The steps with which systemd and the kubelet stop and start etcd on the console's machine.
//!
//! The shell runs them between two commands, and keeps the exit status of the first. Ctrl-C only shortens the shutdown.

use quorum_cluster::Action;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ServiceStep {
    Act(Action),
    /// Sends SIGTERM to etcd if it is running, and waits until it has exited.
    Stop,
    /// Waits for etcd to exit. The field is the time waited so far, in microseconds.
    AwaitExit(u64),
    /// Starts etcd with its previous flags, or those of its static Pod, unless it is running.
    Restart,
    /// Prints Quorum's explanation of what happened.
    Hint(String),
    /// Prints why the static Pod's etcd is down, or this hint if it is running.
    ReportPod(String),
    /// Fails `systemctl` if etcd has exited.
    ReportUnit,
}

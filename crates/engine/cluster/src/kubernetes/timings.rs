//! The intervals and timeouts of the Kubernetes demo.

use crate::options::{TICK_US, WorldOptions};

/// The intervals and timeouts of the Kubernetes demo, in microseconds.
///
/// They are shorter than in Kubernetes, and scale with the Raft election timeout. As in a real cluster, they are long
/// enough for the Kubernetes controllers to keep working through an etcd leader election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Timings {
    /// The interval at which a worker node renews its Kubernetes Lease as a heartbeat (10 s in Kubernetes). The
    /// kubelets and controllers also use it as the timeout of their etcd requests.
    pub worker_renews_us: u64,
    /// The interval at which the Kubernetes controllers renew their leader-election Lease (2 s in Kubernetes). They may
    /// only act while they hold this Lease.
    pub controllers_renew_us: u64,
    /// The deadline for the Kubernetes controllers to renew their leader-election Lease, measured from the last renewal
    /// (10 s in Kubernetes). If they miss it, they give up and stop acting.
    #[doc(alias = "renew_deadline")]
    pub gives_up_us: u64,
    /// The time for which a worker node may be silent (not renew its Lease) before it is marked `NotReady` and its Pods
    /// stop receiving traffic (50 s in Kubernetes).
    #[doc(alias = "node_monitor_grace_period")]
    pub silent_us: u64,
    /// The time that a worker node stays `NotReady` before its Pods are evicted and replaced (300 s in Kubernetes).
    #[doc(alias = "pod_eviction_timeout")]
    pub replaced_us: u64,
}

impl Timings {
    /// Derives the timings from the maximum election timeout in `options`.
    pub fn from_options(options: &WorldOptions) -> Timings {
        // The base unit is 0.1 s with the default election timeouts, which the lessons use.
        let tenth = options.raft.election_timeout_max.max(300) * TICK_US / 3;
        Timings {
            worker_renews_us: 5 * tenth,
            controllers_renew_us: 2 * tenth,
            gives_up_us: 10 * tenth,
            silent_us: 20 * tenth,
            replaced_us: 30 * tenth,
        }
    }
}

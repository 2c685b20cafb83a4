//! Highlight targets: the members, links, log entries and UI parts that a lesson's text can point at.

use quorum_cluster::ClientId;
use quorum_raft::Index;
use quorum_script::{Members, Target};

/// A UI panel or diagram element that a lesson can open or highlight. Each variant's docs start with its keyword.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum UiPart {
    /// `write`: the form that writes and reads keys.
    Write,
    /// `log`: the Raft logs of all members.
    Log,
    /// `keys`: the contents of each member's key-value store.
    Keys,
    /// `timeline`: the timeline with all branches.
    Timeline,
    /// `console`: the `etcdctl` console.
    Console,
    /// `futures`: the chart that shows which combinations of member failures the latest write would survive.
    FailureScenarios,
    /// `pods`: the Pods of the Kubernetes demo. The demo is drawn in the cluster diagram, so a lesson can highlight it
    /// without opening a panel.
    Pods,
    /// `api-server`: the API server of the Kubernetes demo.
    ApiServer,
    /// `controllers`: the controllers of the Kubernetes demo.
    Controllers,
    /// `worker3`: a worker node of the Kubernetes demo.
    Worker(ClientId),
    /// `milestones`: the times at which the latest write became durable, was committed and was acknowledged.
    WriteMilestones,
    /// `logs-view`: the *Logs* view, which takes the place of the cluster diagram and of `log`.
    LogsView,
    /// `states-view`: the *States* view, which takes the place of the cluster diagram.
    StatesView,
    /// `quorum-table`: the table of quorum sizes, which takes the place of the cluster diagram.
    QuorumTable,
}

/// An unresolved highlight target in a lesson's text. Names such as `leader` are resolved against the cluster's state
/// at the moment that the text describes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum HighlightTarget {
    /// One or more members, selected as in a script: `infra1`, `leader`.
    Members(Members),
    /// `link infra1 infra2`: the network link between two members.
    Link(Target, Target),
    /// `messages`: all messages in flight.
    Messages,
    /// `entry 5`: the Raft log entry with the given index.
    Entry(Index),
    Part(UiPart),
}

//! What a text can refer to.

use quorum_cluster::ClientId;
use quorum_raft::Index;
use quorum_script::{Members, Target};

/// A part of the page that a lesson can open.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum UiPart {
    /// `write`: the form that writes and reads keys.
    Write,
    /// `log`: the logs of all members.
    Log,
    /// `keys`: what the members have stored.
    Keys,
    /// `timeline`: the line of time with all branches.
    Timeline,
    /// `console`: `etcdctl`.
    Console,
    /// `futures`: the line of certainty of the latest write.
    Futures,
    /// `pods`: those of the shop. This and the next three are on the stage, and no task has to open them.
    Pods,
    /// `api-server`
    ApiServer,
    /// `controllers`
    Controllers,
    /// `worker3`
    Worker(ClientId),
    /// `milestones`: the events of the latest write, before and after it became certain.
    Milestones,
}

/// Something that a text refers to. Which member is the leader, say, is decided at the moment that the text describes.
///
/// Later versions may add variants, so match it with a `_` arm.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum HighlightTarget {
    /// Members, as the script language names them.
    Members(Members),
    /// `link infra1 infra2`: the link between two members.
    Link(Target, Target),
    /// `messages`: all messages in flight.
    Messages,
    /// `entry 5`: this entry of the logs.
    Entry(Index),
    /// A part of the page.
    Part(UiPart),
}

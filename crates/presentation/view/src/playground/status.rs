//! The released interface of the playground's status line, on top of the [narrator](crate::narrator).

use super::clients::ClientSettings;
use super::writes::{WriteTone, WriteView};
use crate::frame::TextSpan;
use crate::inspector::why::Topic;
use crate::narrator::{answer, narrate};
use crate::replication::ReplicationView;
use quorum_cluster::ClientId;
use quorum_timeline::Session;

/// The content of the playground's status line.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct PlaygroundStatus {
    /// The status message. Text between two `**` is emphasized.
    pub text: Vec<TextSpan>,
    /// The topic that the *Why?* button explains. `None` selects the default topic, the current leader.
    pub why_topic: Option<Topic>,
    /// The client whose write was lost but would commit if retried.
    pub retry_client: Option<ClientId>,
    /// The colour of the emphasized text.
    pub tone: WriteTone,
    /// Whether the status only describes an idle cluster, rather than an event.
    pub is_steady: bool,
}

/// Returns the playground's status line at the playhead, which depends only on `session`.
#[deprecated = "use `narrator::narrate`"]
pub fn status_line(
    session: &Session,
    _: &ReplicationView,
    _: &[WriteView],
    _: &ClientSettings,
) -> PlaygroundStatus {
    let narration = narrate(session);
    PlaygroundStatus {
        why_topic: answer(session).and_then(|answer| answer.details),
        retry_client: narration.retry_client,
        tone: narration.tone,
        is_steady: narration.is_steady,
        text: narration.text,
    }
}

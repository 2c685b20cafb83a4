//! Deprecated items of [`crate::playground`].

use crate::diagrams::replication::ReplicationView;
use crate::explanations::inspector::why::Topic;
use crate::explanations::narrator::{answer, narrate};
use crate::facts::entries::written_value;
use crate::guided::playground::track_segments::track_segments;
use crate::guided::playground::{
    CLIENT_IDS, ClientCard, ClientCommand, ClientSettings, KEY, RequestHeader, RequestView,
    TrackSegment, WriteTone, WriteTracker, WriteView,
};
use crate::model::frame::TextSpan;
use crate::requests::client_cards::letter;
use crate::requests::outcomes::MAX_LISTED_REQUESTS;
use quorum_cluster::{Action, ClientId, World};
use quorum_sim::SimTime;
use quorum_timeline::Session;

impl WriteView {
    /// Returns the letter of the client that sent the write.
    #[deprecated = "the app no longer uses it"]
    pub fn client_letter(&self) -> char {
        letter(self.client)
    }
}

impl RequestHeader<'_> {
    /// Returns the letter of the client that sent the request.
    #[deprecated = "the app no longer uses it"]
    pub fn client_letter(&self) -> char {
        letter(self.client)
    }
}

impl ClientSettings {
    /// Returns the action that sends `command` for the key in a client's card. A write resets the value's field.
    ///
    /// # Errors
    /// Returns a message for the user if the key or the value is empty or too long, or if the client's member is down.
    #[deprecated = "the app no longer uses it"]
    pub fn request_action(
        &mut self,
        card: &ClientCard,
        command: ClientCommand,
        world: &World,
    ) -> Result<Action, String> {
        let request = command.to_request(&card.key, &card.input, card.letter())?;
        card.check_endpoint(world)?;
        if command == ClientCommand::Write {
            self.clear_value(card.id);
        }
        Ok(Action::Request {
            client: card.id,
            member: card.via,
            request,
        })
    }

    /// Like [`Self::follow_pending_requests`], for clients that only write.
    #[deprecated = "use `follow_pending_requests`"]
    pub fn follow_pending_writes(&mut self, writes: &[WriteView]) {
        self.follow_pending_requests(&as_requests(writes));
    }

    /// Reconnects each client that is connected to a stopped member, preferably to one that the other client isn't using.
    #[deprecated = "use `failover_target`"]
    pub fn fail_over(&mut self, world: &World) {
        self.fail_over_clients(&CLIENT_IDS, world);
    }

    /// Builds the card of a client that only writes. `writes` must be ordered newest first.
    #[deprecated = "use `card_for_requests`"]
    pub fn card(&self, client: ClientId, writes: &[WriteView]) -> ClientCard {
        self.card_for_requests(client, &as_requests(writes))
    }

    /// Returns the action that writes the value in a client's input field, and resets the field.
    ///
    /// # Errors
    /// See [`Self::request_action`].
    #[deprecated = "the app no longer uses it"]
    pub fn write_action(&mut self, card: &ClientCard, world: &World) -> Result<Action, String> {
        self.request_action(card, ClientCommand::Write, world)
    }
}

fn as_requests(writes: &[WriteView]) -> Vec<RequestView> {
    writes.iter().cloned().map(RequestView::Write).collect()
}

impl WriteTracker {
    /// Returns the puts, deletes and reads of any key up to the playhead, newest first.
    #[deprecated = "use `RequestRow::recent`"]
    pub fn recent_requests(&mut self, session: &Session) -> Vec<RequestView> {
        let newest = session.operations().iter().rev().take(MAX_LISTED_REQUESTS);
        let views = newest.filter_map(|operation| match operation.request()? {
            quorum_kv::Request::Put(_) | quorum_kv::Request::DeleteRange(_) => self
                .write_views(session, vec![operation])
                .pop()
                .map(RequestView::Write),
            _ => {
                crate::guided::playground::ReadView::new(session, operation).map(RequestView::Read)
            }
        });
        views.collect()
    }

    /// Returns the writes to the playground's key up to the playhead, newest first. The tracker caches results, so it
    /// must not be reused on another timeline branch.
    #[deprecated = "use `RequestRow::recent`"]
    pub fn recent_writes(&mut self, session: &Session) -> Vec<WriteView> {
        let newest = session.operations().iter().rev().take(MAX_LISTED_REQUESTS);
        let writes =
            newest.filter(|it| it.request().and_then(|it| written_value(it, KEY)).is_some());
        self.write_views(session, writes.collect())
    }
}

impl WriteView {
    /// Returns the client's response as text, such as `OK after 41 ms`.
    #[deprecated = "the app no longer uses it"]
    pub fn response_text(&self) -> String {
        self.response.text_with_latency()
    }
}

/// The minimum time span of the rewind track, in microseconds. A shorter simulation run fills only part of it.
const MIN_TRACK_US: u64 = 6_000_000;

/// The time range of the rewind slider, and the terms and outages drawn on its track.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
#[deprecated = "use `EventTrack`"]
pub struct RewindTrack {
    pub from: SimTime,
    pub to: SimTime,
    /// The bands on the slider's track, in drawing order: first the leaders' terms, then the outages.
    pub segments: Vec<TrackSegment>,
}

impl RewindTrack {
    /// Builds the track for the current timeline branch, starting at its first client request.
    pub fn new(session: &Session) -> RewindTrack {
        let first = session.branch_operations().iter().next();
        let from = first.map_or(SimTime::ZERO, |op| op.called);
        let end = session.end().time;
        let to = end.max(from.after(MIN_TRACK_US));
        let percent = |at: SimTime| 100.0 * at.since(from) as f64 / to.since(from) as f64;
        RewindTrack {
            from,
            to,
            segments: track_segments(session, &percent),
        }
    }
}

/// The content of the playground's status line.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
#[deprecated = "use `narrator::Narration`"]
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

/// Returns the key of the latest request before the playhead, which the playground's members show.
#[deprecated = "use `ShownKey`"]
pub fn last_used_key(session: &Session) -> &str {
    let mut keys = session
        .operations()
        .iter()
        .rev()
        .filter_map(|it| it.request()?.key());
    keys.next()
        .and_then(|key| std::str::from_utf8(key).ok())
        .unwrap_or(KEY)
}

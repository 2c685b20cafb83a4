//! The rows of the list of requests: reads, and the writes of [`super::writes`].

use super::writes::{Response, WriteTone, WriteView};
use crate::facts::reads::{ReadResult, read_result};
use crate::model::operation_lookup::single_key_read;
use crate::text::wording::labels::lossy_text;
use quorum_cluster::{ClientId, Operation, OperationId};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::Session;
use quorum_words::tr;

/// A request that a playground client can send.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientCommand {
    Write,
    Read,
    SerializableRead,
    Delete,
}

/// A client's request and its progress.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RequestView {
    Write(WriteView),
    Read(ReadView),
}

/// A client's read of one key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReadView {
    pub operation: OperationId,
    pub client: ClientId,
    /// The member that the client sent the read to.
    pub via: NodeId,
    pub key: String,
    pub is_serializable: bool,
    pub sent_at: SimTime,
    pub response: Response,
    /// `None` unless the read has succeeded.
    pub result: Option<ReadResult>,
}

/// The fields that reads and writes have in common.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RequestHeader<'a> {
    pub operation: OperationId,
    pub client: ClientId,
    pub via: NodeId,
    pub key: &'a str,
    pub command: ClientCommand,
    pub sent_at: SimTime,
    pub response: Response,
}

impl RequestView {
    pub fn header(&self) -> RequestHeader<'_> {
        match self {
            RequestView::Write(it) => RequestHeader {
                operation: it.operation,
                client: it.client,
                via: it.via,
                key: &it.key,
                command: if it.is_delete {
                    ClientCommand::Delete
                } else {
                    ClientCommand::Write
                },
                sent_at: it.sent_at,
                response: it.response,
            },
            RequestView::Read(it) => RequestHeader {
                operation: it.operation,
                client: it.client,
                via: it.via,
                key: &it.key,
                command: if it.is_serializable {
                    ClientCommand::SerializableRead
                } else {
                    ClientCommand::Read
                },
                sent_at: it.sent_at,
                response: it.response,
            },
        }
    }

    pub fn as_write(&self) -> Option<&WriteView> {
        match self {
            RequestView::Write(write) => Some(write),
            RequestView::Read(_) => None,
        }
    }

    pub fn as_read(&self) -> Option<&ReadView> {
        match self {
            RequestView::Read(read) => Some(read),
            RequestView::Write(_) => None,
        }
    }
}

impl ReadView {
    pub(crate) fn new(session: &Session, operation: &Operation) -> Option<ReadView> {
        let range = single_key_read(operation)?;
        Some(ReadView {
            operation: operation.id,
            client: operation.client,
            via: operation.member,
            key: lossy_text(&range.key),
            is_serializable: range.serializable,
            sent_at: operation.called,
            response: Response::from_operation(operation),
            result: read_result(session, operation),
        })
    }

    /// Returns the value that was read, or else the reason why there is none.
    pub(crate) fn result_text(&self) -> &str {
        match &self.result {
            Some(result) => result.value.as_deref().unwrap_or(tr!("response.not-found")),
            None => self.response.text(),
        }
    }

    pub fn is_stale(&self) -> bool {
        self.result.as_ref().is_some_and(|it| it.is_stale)
    }

    pub(crate) fn tone(&self) -> WriteTone {
        match self.response {
            Response::Waiting => WriteTone::Neutral,
            Response::Ok(_) if !self.is_stale() => WriteTone::Good,
            _ => WriteTone::Warning,
        }
    }

    /// Returns whether a serializable read may succeed where this read has failed.
    pub fn suggests_serializable(&self) -> bool {
        !self.is_serializable && self.response == Response::TimedOut
    }
}

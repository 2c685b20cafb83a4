//! Deprecated items of [`crate::knowledge`].

use crate::scenes::knowledge::{
    InboxHistory, OwnStateRow, ReceivedMessage, TermColorText, seek_member_event,
    vote_timeline_position,
};

quorum_base::deprecated_aliases! {
    "InboxHistory" => pub type Mailbox = InboxHistory;
    "OwnStateRow" => pub type Fact = OwnStateRow;
    "ReceivedMessage" => pub type Received = ReceivedMessage;
    "TermColorText" => pub type Line = TermColorText;
    "seek_member_event" => pub fn next_moment(session: &mut quorum_timeline::Session, member: quorum_raft::NodeId, forward: bool) -> bool { seek_member_event(session, member, forward) }
    "vote_timeline_position" => pub fn vote_moment(session: &quorum_timeline::Session, id: quorum_raft::NodeId) -> Option<quorum_timeline::Position> { vote_timeline_position(session, id) }
}

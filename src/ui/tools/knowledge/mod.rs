//! The single-member view: shows only what one member knows, namely its own state and what it has heard from its peers.
//!
//! To avoid revealing more, everything is rendered from [`Knowledge`], never from the view model of the whole cluster.

mod controls;
mod diagram;
mod state_table;

pub(crate) use controls::{view_member_picker, view_status_line, view_time_slider};
pub(crate) use diagram::view_diagram;
pub(crate) use state_table::view_own_state;

use crate::ui::player::{Chunk, Player, Tool};
use quorum_cluster::TraceEvent;
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::BranchId;
use quorum_view::knowledge::{
    InboxHistory, Knowledge, knowledge, seek_member_event, vote_timeline_position,
};

/// The cluster size from which there is no longer enough space to show every member's name.
const CROWDED_MEMBER_COUNT: usize = 8;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    /// Seeks to the selected member's next event (`true`) or previous event (`false`).
    StepToMemberEvent(bool),
    /// Seeks to the time when the selected member cast its vote.
    SeekToVote,
    Seek(SimTime),
}

/// The cache key of a [`InboxHistory`]: the member, the simulation run's number ([`Player::run_generation`]), the
/// timeline branch, and the number of edits made to the run.
type HistoryCacheKey = (NodeId, u64, BranchId, u64);

#[derive(Default)]
pub(crate) struct State {
    message_history: Option<(HistoryCacheKey, InboxHistory)>,
    /// The displayed member's knowledge, or `None` if the member does not exist at the playhead.
    pub knowledge: Option<Knowledge>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Lesson;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::StepToMemberEvent(forward) => {
                let member = player.selected_member();
                seek_member_event(&mut player.session, member, forward);
                player.seek_position(player.session.position());
            }
            Message::SeekToVote => {
                if let Some(vote) =
                    vote_timeline_position(&player.session, player.selected_member())
                {
                    player.seek_position(vote);
                }
            }
            Message::Seek(time) => player.seek_time(time),
        }
    }

    fn reset(&mut self) {
        *self = State::default();
    }
}

impl State {
    /// Recomputes what `member` knows at the playhead. `arrival` is a message that it has received but not processed.
    pub(crate) fn refresh_member(
        &mut self,
        player: &Player,
        member: NodeId,
        arrival: Option<&TraceEvent>,
    ) {
        let session = &player.session;
        let branch = session.current_branch();
        let key = (member, player.run_generation(), branch, session.edits());
        let cache = &mut self.message_history;
        cache.take_if(|(cached_key, _)| *cached_key != key);
        let (_, history) = cache.get_or_insert_with(|| (key, InboxHistory::new(session, member)));
        history.sync_to_playhead(session);
        self.knowledge = knowledge(session, history, arrival);
    }
}

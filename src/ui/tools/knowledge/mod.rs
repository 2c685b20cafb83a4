//! What one member knows: the ring as it has heard of it, what it has, and its own time.
//!
//! Everything here is drawn from [`Knowledge`], and nothing from the frame of the run.

mod controls;
mod diagram;
mod table;

pub use controls::{view_member_picker, view_status_line, view_transport};
pub use diagram::view_diagram;
pub use table::view_table;

use crate::cluster::TraceEvent;
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::timeline::BranchId;
use crate::ui::player::{Chunk, Player, Tool};
use crate::view::knowledge::{
    Knowledge, MessageHistory, knowledge, seek_member_event, vote_position,
};

/// From so many members on there is no room for the names of all.
const CROWDED_MEMBER_COUNT: usize = 8;

/// What a person can ask who is a member.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Message {
    /// Goes to the next thing that happens to the member (`true`), or to the one before.
    Step(bool),
    /// Goes to the moment of its vote.
    SeekToVote,
    Seek(SimTime),
}

/// Whose mailbox it is, and in which run: the number of the run, its branch, and how often it was edited.
type HistoryCacheKey = (NodeId, u64, BranchId, u64);

#[derive(Default)]
pub struct State {
    message_history: Option<(HistoryCacheKey, MessageHistory)>,
    /// `None` if there is no such member at this moment.
    pub knowledge: Option<Knowledge>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Lesson;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::Step(forward) => {
                seek_member_event(&mut player.session, player.selected_member, forward);
                player.seek(player.session.position());
            }
            Message::SeekToVote => {
                if let Some(vote) = vote_position(&player.session, player.selected_member) {
                    player.seek(vote);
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
    /// Looks up what a member knows now. `arrival`: a message at its door.
    pub fn refresh_member(
        &mut self,
        player: &Player,
        member: NodeId,
        arrival: Option<&TraceEvent>,
    ) {
        let session = &player.session;
        let cache_key = (
            member,
            player.generation,
            session.current_branch(),
            session.edits(),
        );
        self.message_history
            .take_if(|(other, _)| *other != cache_key);
        let (_, history) = { &mut self.message_history }
            .get_or_insert_with(|| (cache_key, MessageHistory::new(session, member)));
        history.sync_to_playhead(session);
        self.knowledge = knowledge(session, history, arrival);
    }
}

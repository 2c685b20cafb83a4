//! What one member knows: the ring as it has heard of it, what it has, and its own time.
//!
//! Everything here is drawn from [`Knowledge`], and nothing from the frame of the run.

mod controls;
mod picture;
mod table;

pub use controls::{chooser, sentence, transport};
pub use picture::picture;
pub use table::table;

use crate::cluster::TraceEvent;
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::timeline::BranchId;
use crate::ui::run::{Chunk, Run, Tool};
use crate::view::knowledge::{
    Knowledge, MessageHistory, knowledge, seek_member_event, vote_position,
};

/// From so many members on there is no room for the names of all.
const CROWD: usize = 8;

/// What a person can ask who is a member.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Message {
    /// Goes to the next thing that happens to the member (`true`), or to the one before.
    Step(bool),
    /// Goes to the moment of its vote.
    Vote,
    Seek(SimTime),
}

/// Whose mailbox it is, and in which run: the number of the run, its branch, and how often it was edited.
type Owner = (NodeId, u64, BranchId, u64);

#[derive(Default)]
pub struct State {
    mailbox: Option<(Owner, MessageHistory)>,
    /// `None` if there is no such member at this moment.
    pub known: Option<Knowledge>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Lesson;

    fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::Step(forward) => {
                seek_member_event(&mut run.session, run.member, forward);
                run.go(run.session.position());
            }
            Message::Vote => {
                if let Some(vote) = vote_position(&run.session, run.member) {
                    run.go(vote);
                }
            }
            Message::Seek(time) => run.go_to(time),
        }
    }

    fn reset(&mut self) {
        *self = State::default();
    }
}

impl State {
    /// Looks up what a member knows now. `arrival`: a message at its door.
    pub fn look(&mut self, run: &Run, member: NodeId, arrival: Option<&TraceEvent>) {
        let session = &run.session;
        let owner = (
            member,
            run.number,
            session.current_branch(),
            session.edits(),
        );
        self.mailbox.take_if(|(other, _)| *other != owner);
        let (_, mailbox) = { &mut self.mailbox }
            .get_or_insert_with(|| (owner, MessageHistory::new(session, member)));
        mailbox.sync_to_playhead(session);
        self.known = knowledge(session, mailbox, arrival);
    }
}

//! Questions and answers: the questions that make sense now, or one of them with its answer.
//!
//! The answers come from [`crate::view::inspector::why`].

mod line;
mod milestones;
mod panel;
#[cfg(test)]
mod tests;

use crate::cluster::OperationId;
use crate::raft::{Index, NodeId, Term};
use crate::sim::SimTime;
use crate::timeline::{BranchId, Position, RequestEnd, Session};
use crate::ui::run::{Run, ViewId};
use crate::view::certainty::{Certainty, certainty, latest_write, scenario_actions};
use crate::view::inspector::why::{
    Explanation, OutcomeTone, SuggestedQuestion, Topic, explain, suggest_questions,
};
use crate::words::tr;
pub use milestones::milestones;
pub use panel::{futures, panel};

/// What a person can ask of an answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    /// Goes to a moment of the answer, which stays as it is.
    Go(Position),
    /// Goes to a time of the life of an entry.
    Time(SimTime),
    /// Goes back to the moment in which the answer was given, also from a future.
    Back,
    /// Plays a future: at this time the power fails everywhere, and these members never return.
    Watch(SimTime, Vec<NodeId>),
}

/// The line of certainty of an entry.
#[derive(Default)]
struct Line {
    certainty: Option<Certainty>,
    /// For what it was looked up: the entry, the branch, the playhead.
    made_of: Option<((Index, Term), BranchId, Position)>,
}

impl Line {
    /// To look at the disks takes long, so that is done only if there may be something new to tell.
    fn refresh(&mut self, entry: Option<(Index, Term)>, session: &Session) {
        let (branch, now) = (session.current_branch(), session.position());
        let is_over = self.certainty.as_ref().is_some_and(|it| it.is_over);
        let stays = self.made_of.is_some_and(|(known, own, then)| {
            (Some(known), own) == (entry, branch) && (then == now || is_over && then < now)
        });
        if !stays {
            self.certainty = entry.and_then(|(index, term)| certainty(session, index, term));
            self.made_of = entry.map(|entry| (entry, branch, now));
        }
    }
}

#[derive(Default)]
pub struct State {
    /// All questions that make sense now, unless one was asked.
    offers: Vec<SuggestedQuestion>,
    why: Option<Explanation>,
    /// Whether the question is about an entry, and not about a request.
    is_about_entry: bool,
    /// What becomes of the entry that the question is about.
    line: Line,
    /// The same of the latest write, while a lesson shows its futures.
    latest: Line,
    /// The question and the branch, if the answer is final. To give it again would read the run back to its subject.
    is_final_for: Option<(Topic, BranchId)>,
    /// The moment for which the question was asked.
    asked: Position,
    /// The playhead.
    pub(super) now: Position,
    /// The branch in whose past somebody follows the links of the answer. Meanwhile the answer stays as it is.
    frozen: Option<BranchId>,
    /// Where somebody was before they watched a future.
    left: Option<(BranchId, Position)>,
}

impl State {
    /// Opens a question, or the list of questions.
    pub fn ask(&mut self, topic: Option<Topic>, run: &mut Run) {
        run.question = topic;
        (self.frozen, self.left) = (None, None);
        self.refresh(run);
    }

    pub fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::Go(position) => {
                self.frozen = Some(run.session.current_branch());
                run.go(position);
            }
            Message::Time(time) => {
                self.frozen = Some(run.session.current_branch());
                run.go_to(time);
            }
            Message::Watch(time, without) => {
                self.left = self
                    .left
                    .or(Some((run.session.current_branch(), self.asked)));
                watch(time, &without, run);
            }
            Message::Back => {
                self.frozen = None;
                // Somebody may have deleted that branch.
                let left = self
                    .left
                    .take()
                    .filter(|(branch, _)| run.session.switch_branch(*branch).is_ok());
                run.go(left.map_or(self.asked, |(_, at)| at));
                run.status = None;
            }
        }
    }

    /// Refreshes the answer, unless somebody follows its links.
    pub fn refresh(&mut self, run: &Run) {
        let session = &run.session;
        self.now = session.position();
        self.left
            .take_if(|(branch, _)| *branch == session.current_branch());
        let is_followed = self.now < self.asked && self.frozen == Some(session.current_branch());
        if is_followed {
            return;
        }
        let branch = session.current_branch();
        let stays = self.is_final_for == run.question.map(|topic| (topic, branch))
            && self.asked <= self.now;
        self.frozen = None;
        self.asked = self.now;
        if stays && run.question.is_some() {
            return;
        }
        self.offers = match run.question {
            None => suggest_questions(session),
            Some(_) => Vec::new(),
        };
        self.why = run.question.map(|topic| explain(session, topic));
        self.is_about_entry = matches!(run.question, Some(Topic::Entry(..)));
        let entry = match run.question {
            Some(Topic::Entry(index, term)) => Some((index, term)),
            Some(Topic::Operation(id)) => session.summary().entry_for_write(id),
            _ => None,
        };
        self.line.refresh(entry, session);
        let topic = run.question.filter(|topic| self.is_final(*topic, session));
        self.is_final_for = topic.map(|topic| (topic, branch));
    }

    /// Whether the answer stays as it is, however the run goes on.
    fn is_final(&self, topic: Topic, session: &Session) -> bool {
        let is_over = self.line.certainty.as_ref().is_some_and(|it| it.is_over);
        let tone = self.why.as_ref().map(|why| why.tone);
        match topic {
            Topic::Entry(..) => is_over && tone == Some(OutcomeTone::Good),
            Topic::Operation(id) => session.summary().request(id).is_some_and(|request| {
                let has_ended = request.returned.is_some_and(|at| at < session.now());
                has_ended
                    && !is_being_retried(id, session)
                    && (request.end != RequestEnd::Unknown
                        || is_over
                        || tone == Some(OutcomeTone::Bad))
            }),
            _ => false,
        }
    }

    /// Looks up the futures of the latest write.
    pub fn refresh_futures(&mut self, run: &Run) {
        self.latest
            .refresh(latest_write(&run.session), &run.session);
    }

    /// Forgets all texts, since the page has another language.
    pub fn forget_words(&mut self) {
        (self.line, self.latest, self.is_final_for) = Default::default();
    }
}

/// Returns whether the client is still retrying a request at the playhead.
fn is_being_retried(id: OperationId, session: &Session) -> bool {
    let last = session
        .summary()
        .retries_of_request(id)
        .last()
        .unwrap_or(id);
    let last = session.operations().get(last.0 as usize - 1);
    last.is_none_or(|last| last.returned.is_none() || session.world().awaits_retry(last))
}

fn watch(time: SimTime, without: &[NodeId], run: &mut Run) {
    let all = scenario_actions(run.session.world(), without);
    if let Some(refused) = all.into_iter().find(|it| !run.allowed.permits_action(it)) {
        // That says why not.
        run.try_action(refused, ViewId::Stage);
        return;
    }
    // In a future in which the entry is never made, its write can still be asked about.
    if let Some(Topic::Entry(index, term)) = run.question
        && let Some(write) = run.session.summary().write_for_entry(index, term)
    {
        run.question = Some(Topic::Operation(write));
    }
    run.go_to(time);
    // In the past, the first action opens a branch.
    if run.session.is_live() {
        run.session.fork();
    }
    for action in scenario_actions(run.session.world(), without) {
        // What is not broken needs no repair.
        let _ = run.session.act(action);
    }
    run.status = Some(match without {
        [] => tr!("certain.watched-all").to_owned(),
        _ => {
            let names = run.scene().names();
            tr!("certain.watched", members = names.members(without))
        }
    });
    run.playback.playing = true;
}

/// The entry that a person means by an index: that of the leader, or else one of the latest term.
pub fn entry(index: Index, run: &Run) -> Option<Topic> {
    let world = run.session.world();
    let leader = world.leader().map(|member| member.id());
    let terms = world.members().filter_map(|member| {
        let entry = match member.server() {
            Some(server) => server.node().entry(index),
            None => member.persistent_state().entry(index),
        };
        Some((Some(member.id()) == leader, entry?.term))
    });
    // An entry that nobody has any more is in all snapshots.
    let in_snapshot = index < run.frame.columns.1;
    match terms.max() {
        Some((_, term)) => Some(Topic::Entry(index, term)),
        None => in_snapshot.then_some(Topic::Entry(index, Term(0))),
    }
}

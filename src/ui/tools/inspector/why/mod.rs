//! Questions and answers: the questions that make sense now, or one of them with its answer.
//!
//! The answers come from [`crate::view::inspector::why`].

mod certainty_chart;
mod milestones;
mod panel;
#[cfg(test)]
mod tests;

use crate::cluster::OperationId;
use crate::raft::{Index, NodeId, Term};
use crate::sim::SimTime;
use crate::timeline::{BranchId, Position, RequestEnd, Session};
use crate::ui::player::{Player, ViewId};
use crate::view::certainty::{Certainty, certainty, latest_write, scenario_actions};
use crate::view::inspector::why::{
    Explanation, OutcomeTone, SuggestedQuestion, Topic, explain, suggest_questions,
};
use crate::words::tr;
pub use milestones::view_milestones;
pub use panel::{view_panel, view_scenarios};

/// What a person can ask of an answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    /// Goes to a moment of the answer, which stays as it is.
    SeekPosition(Position),
    /// Goes to a time of the life of an entry.
    SeekTime(SimTime),
    /// Goes back to the moment in which the answer was given, also from a future.
    ReturnToQueryTime,
    /// Plays a future: at this time the power fails everywhere, and these members never return.
    PlayScenario(SimTime, Vec<NodeId>),
}

/// The line of certainty of an entry.
#[derive(Default)]
struct CachedCertainty {
    certainty: Option<Certainty>,
    /// For what it was looked up: the entry, the branch, the playhead.
    cache_key: Option<((Index, Term), BranchId, Position)>,
}

impl CachedCertainty {
    /// To look at the disks takes long, so that is done only if there may be something new to tell.
    fn refresh(&mut self, entry: Option<(Index, Term)>, session: &Session) {
        let (branch, now) = (session.current_branch(), session.position());
        let is_over = self.certainty.as_ref().is_some_and(|cached| cached.is_over);
        let is_fresh = self
            .cache_key
            .is_some_and(|(cached_entry, cached_branch, then)| {
                (Some(cached_entry), cached_branch) == (entry, branch)
                    && (then == now || is_over && then < now)
            });
        if !is_fresh {
            self.certainty = entry.and_then(|(index, term)| certainty(session, index, term));
            self.cache_key = entry.map(|entry| (entry, branch, now));
        }
    }
}

#[derive(Default)]
pub struct State {
    /// All questions that make sense now, unless one was asked.
    suggestions: Vec<SuggestedQuestion>,
    explanation: Option<Explanation>,
    /// Whether the question is about an entry, and not about a request.
    is_about_entry: bool,
    /// What becomes of the entry that the question is about.
    queried_entry: CachedCertainty,
    /// The same of the latest write, while a lesson shows its futures.
    latest_write: CachedCertainty,
    /// The question and the branch, if the answer is final. To give it again would read the run back to its subject.
    finalized_query: Option<(Topic, BranchId)>,
    /// The moment for which the question was asked.
    asked_at: Position,
    /// The playhead.
    pub(super) playhead: Position,
    /// The branch in whose past somebody follows the links of the answer. Meanwhile the answer stays as it is.
    frozen_branch: Option<BranchId>,
    /// Where somebody was before they watched a future.
    return_position: Option<(BranchId, Position)>,
}

impl State {
    /// Opens a question, or the list of questions.
    pub fn open_query(&mut self, topic: Option<Topic>, player: &mut Player) {
        player.why_topic = topic;
        (self.frozen_branch, self.return_position) = (None, None);
        self.refresh(player);
    }

    pub fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::SeekPosition(position) => {
                self.frozen_branch = Some(player.session.current_branch());
                player.seek(position);
            }
            Message::SeekTime(time) => {
                self.frozen_branch = Some(player.session.current_branch());
                player.seek_time(time);
            }
            Message::PlayScenario(time, without) => {
                self.return_position = self
                    .return_position
                    .or(Some((player.session.current_branch(), self.asked_at)));
                play_scenario(time, &without, player);
            }
            Message::ReturnToQueryTime => {
                self.frozen_branch = None;
                // Somebody may have deleted that branch.
                let origin = self
                    .return_position
                    .take()
                    .filter(|(branch, _)| player.session.switch_branch(*branch).is_ok());
                player.seek(origin.map_or(self.asked_at, |(_, at)| at));
                player.status = None;
            }
        }
    }

    /// Refreshes the answer, unless somebody follows its links.
    pub fn refresh(&mut self, player: &Player) {
        let session = &player.session;
        self.playhead = session.position();
        self.return_position
            .take_if(|(branch, _)| *branch == session.current_branch());
        let is_frozen =
            self.playhead < self.asked_at && self.frozen_branch == Some(session.current_branch());
        if is_frozen {
            return;
        }
        let branch = session.current_branch();
        let is_fresh = self.finalized_query == player.why_topic.map(|topic| (topic, branch))
            && self.asked_at <= self.playhead;
        self.frozen_branch = None;
        self.asked_at = self.playhead;
        if is_fresh && player.why_topic.is_some() {
            return;
        }
        self.suggestions = match player.why_topic {
            None => suggest_questions(session),
            Some(_) => Vec::new(),
        };
        self.explanation = player.why_topic.map(|topic| explain(session, topic));
        self.is_about_entry = matches!(player.why_topic, Some(Topic::Entry(..)));
        let entry = match player.why_topic {
            Some(Topic::Entry(index, term)) => Some((index, term)),
            Some(Topic::Operation(id)) => session.summary().entry_for_write(id),
            _ => None,
        };
        self.queried_entry.refresh(entry, session);
        let topic = player
            .why_topic
            .filter(|topic| self.is_explanation_final(*topic, session));
        self.finalized_query = topic.map(|topic| (topic, branch));
    }

    /// Whether the answer stays as it is, however the run goes on.
    fn is_explanation_final(&self, topic: Topic, session: &Session) -> bool {
        let is_over = self
            .queried_entry
            .certainty
            .as_ref()
            .is_some_and(|certainty| certainty.is_over);
        let tone = self.explanation.as_ref().map(|why| why.tone);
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
    pub fn refresh_latest_write(&mut self, player: &Player) {
        self.latest_write
            .refresh(latest_write(&player.session), &player.session);
    }

    /// Forgets all texts, since the page has another language.
    pub fn language_changed(&mut self) {
        (self.queried_entry, self.latest_write, self.finalized_query) = Default::default();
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

fn play_scenario(time: SimTime, without: &[NodeId], player: &mut Player) {
    let all = scenario_actions(player.session.world(), without);
    if let Some(refused) = all
        .into_iter()
        .find(|action| !player.permissions.permits_action(action))
    {
        // That says why not.
        player.try_action(refused, ViewId::Stage);
        return;
    }
    // In a future in which the entry is never made, its write can still be asked about.
    if let Some(Topic::Entry(index, term)) = player.why_topic
        && let Some(write) = player.session.summary().write_for_entry(index, term)
    {
        player.why_topic = Some(Topic::Operation(write));
    }
    player.seek_time(time);
    // In the past, the first action opens a branch.
    if player.session.is_live() {
        player.session.fork();
    }
    for action in scenario_actions(player.session.world(), without) {
        // What is not broken needs no repair.
        let _ = player.session.act(action);
    }
    player.status = Some(match without {
        [] => tr!("certain.watched-all").to_owned(),
        _ => {
            let names = player.scene().names();
            tr!("certain.watched", members = names.members(without))
        }
    });
    player.playback.is_playing = true;
}

/// The entry that a person means by an index: that of the leader, or else one of the latest term.
pub fn topic_for_index(index: Index, player: &Player) -> Option<Topic> {
    let world = player.session.world();
    let leader = world.leader().map(|member| member.id());
    let terms = world.members().filter_map(|member| {
        let entry = match member.server() {
            Some(server) => server.node().entry(index),
            None => member.persistent_state().entry(index),
        };
        Some((Some(member.id()) == leader, entry?.term))
    });
    // An entry that nobody has any more is in all snapshots.
    let in_snapshot = index < player.frame.log_range.1;
    match terms.max() {
        Some((_, term)) => Some(Topic::Entry(index, term)),
        None => in_snapshot.then_some(Topic::Entry(index, Term(0))),
    }
}

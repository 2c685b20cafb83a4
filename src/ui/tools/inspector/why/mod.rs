//! The inspector's *Why?* tab: the answer to the status line, the explanation for one query, or suggested queries.
//!
//! The explanations are computed by [`quorum_view::narrator`] and [`quorum_view::inspector::why`].

mod answer;
mod certainty_chart;
mod milestones;
mod panel;
#[cfg(test)]
mod tests;

use crate::ui::player::{Player, ViewId, WhyQuery};
pub(crate) use milestones::view_milestones;
pub(crate) use panel::{view_latest_write_chart, view_panel};
use quorum_cluster::OperationId;
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::{BranchId, Position, RequestEnd, Session};
use quorum_view::certainty::{
    CertaintyDiagram, certainty_diagram, latest_write_entry, scenario_actions,
};
use quorum_view::inspector::why::{
    Explanation, OutcomeTone, SuggestedQuestion, Topic, explain, suggest_questions,
};
use quorum_view::narrator::{self, Answer};
use quorum_words::tr;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    /// Seeks to a position that the *Why?* explanation links to, without recomputing the explanation.
    SeekPosition(Position),
    /// Seeks to the time of an event in a log entry's life, without recomputing the *Why?* explanation.
    SeekTime(SimTime),
    /// Returns to the time when the user asked *Why?*. If the user has since played a failure scenario, also switches
    /// back to the original timeline branch.
    ReturnToQueryTime,
    ToggleDetails,
    /// Plays a failure scenario: all members lose power at the given time, and the listed members never restart.
    PlayFailureScenario(SimTime, Vec<NodeId>),
}

/// The cached analysis of which failure scenarios a log entry survives.
#[derive(Default)]
struct CachedCertainty {
    certainty: Option<CertaintyDiagram>,
    /// The log entry, branch and playhead that `certainty` was computed for.
    cache_key: Option<((Index, Term), BranchId, Position)>,
}

impl CachedCertainty {
    /// Recomputes the analysis only if the result may have changed, because inspecting the members' disks is slow.
    fn refresh(&mut self, entry: Option<(Index, Term)>, session: &Session) {
        let (branch, now) = (session.current_branch(), session.position());
        let is_over = self
            .certainty
            .as_ref()
            .is_some_and(|cached| cached.is_complete);
        let is_fresh = self.cache_key.is_some_and(|(old_entry, old_branch, then)| {
            (Some(old_entry), old_branch) == (entry, branch)
                && (then == now || is_over && then < now)
        });
        if !is_fresh {
            self.certainty =
                entry.and_then(|(index, term)| certainty_diagram(session, index, term));
            self.cache_key = entry.map(|entry| (entry, branch, now));
        }
    }
}

#[derive(Default)]
pub(crate) struct State {
    /// The *Why?* questions to suggest for the state at the playhead. Empty while an explanation is shown.
    suggestions: Vec<SuggestedQuestion>,
    explanation: Option<Explanation>,
    /// The short answer. If there is one, `explanation` is shown under *Details*.
    answer: Option<Answer>,
    /// Whether the user has expanded *Details*.
    shows_details: bool,
    /// The analysis of whether the log entry in the displayed *Why?* explanation can still be lost.
    queried_entry_certainty: CachedCertainty,
    /// The analysis of whether the latest write can still be lost. It is refreshed only while a lesson displays it.
    latest_write_certainty: CachedCertainty,
    /// The topic and timeline branch of the *Why?* explanation, set once the explanation can no longer change. A
    /// refresh can then skip rescanning the trace.
    final_explanation_key: Option<(Topic, BranchId)>,
    /// The playhead position that the *Why?* explanation was computed for.
    asked_at: Position,
    pub(super) current_position: Position,
    /// The timeline branch on which the user clicked a timestamp in the *Why?* explanation. The explanation is not
    /// recomputed while the playhead is on that branch and before `asked_at`.
    explanation_frozen_on_branch: Option<BranchId>,
    /// The branch and position to return to after playing a failure scenario.
    scenario_origin: Option<(BranchId, Position)>,
}

impl State {
    /// Opens the *Why?* explanation for `topic`, or the list of suggested queries for `None`.
    pub(crate) fn open_query(&mut self, topic: Option<Topic>, player: &mut Player) {
        self.open(topic.into(), player);
    }

    /// Explains the sentence in the status line, and keeps doing so when the sentence changes.
    pub(crate) fn follow_status_line(&mut self, player: &mut Player) {
        self.shows_details = false;
        self.open(WhyQuery::StatusLine, player);
    }

    fn open(&mut self, query: WhyQuery, player: &mut Player) {
        (player.why, self.final_explanation_key) = (query, None);
        (self.explanation_frozen_on_branch, self.scenario_origin) = (None, None);
        self.refresh(player);
    }

    pub(crate) fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::SeekPosition(position) => {
                self.explanation_frozen_on_branch = Some(player.session.current_branch());
                player.seek_position(position);
            }
            Message::ToggleDetails => self.shows_details ^= true,
            Message::SeekTime(time) => {
                self.explanation_frozen_on_branch = Some(player.session.current_branch());
                player.seek_time(time);
            }
            Message::PlayFailureScenario(time, failed_members) => {
                if player.why == WhyQuery::StatusLine {
                    player.why = self
                        .answer
                        .as_ref()
                        .and_then(|answer| answer.details)
                        .into();
                }
                let origin = (player.session.current_branch(), self.asked_at);
                self.scenario_origin.get_or_insert(origin);
                play_failure_scenario(time, &failed_members, player);
            }
            Message::ReturnToQueryTime => {
                self.explanation_frozen_on_branch = None;
                // The user may have deleted the original branch.
                let origin = self.scenario_origin.take();
                let origin = origin.filter(|(id, _)| player.session.switch_branch(*id).is_ok());
                player.seek_position(origin.map_or(self.asked_at, |(_, at)| at));
                player.status = None;
            }
        }
    }

    /// Recomputes the *Why?* explanation for the playhead. Keeps the current explanation if it can no longer change, or
    /// if the user has rewound by clicking one of its timestamps.
    pub(crate) fn refresh(&mut self, player: &Player) {
        let (session, mut topic) = (&player.session, player.why.topic());
        let branch = session.current_branch();
        self.current_position = session.position();
        self.scenario_origin.take_if(|(home, _)| *home == branch);
        let is_frozen = self.current_position < self.asked_at
            && self.explanation_frozen_on_branch == Some(branch);
        if is_frozen {
            return;
        }
        if player.why == WhyQuery::StatusLine {
            self.answer = narrator::answer(session, player.policy.entry_naming);
            topic = self.answer.as_ref().and_then(|answer| answer.details);
        }
        let query = topic.map(|topic| (topic, branch));
        let is_fresh =
            self.final_explanation_key == query && self.asked_at <= self.current_position;
        self.explanation_frozen_on_branch = None;
        self.asked_at = self.current_position;
        if is_fresh && topic.is_some() {
            return;
        }
        self.suggestions = match topic {
            None if player.why != WhyQuery::StatusLine || self.answer.is_none() => {
                suggest_questions(session)
            }
            _ => Vec::new(),
        };
        self.explanation = topic.map(|topic| explain(session, topic));
        if player.why != WhyQuery::StatusLine {
            let is_success = self
                .explanation
                .as_ref()
                .is_some_and(|explanation| explanation.tone == OutcomeTone::Good);
            self.answer = topic.filter(|_| is_success).and_then(|it| {
                narrator::answer_for_commit(session, it, player.policy.entry_naming)
                    .or_else(|| narrator::answer_for_missing_key(session, it))
            });
            let no_op = topic.and_then(|it| narrator::answer_for_no_op(session, it));
            self.answer = no_op.or(self.answer.take());
        }
        let entry = match topic {
            Some(Topic::Entry(index, term)) => Some((index, term)),
            Some(Topic::Operation(id)) => session.summary().entry_for_write(id),
            _ => None,
        };
        self.queried_entry_certainty.refresh(entry, session);
        self.final_explanation_key =
            query.filter(|&(topic, _)| self.is_explanation_final(topic, session));
    }

    /// Returns whether the explanation for `topic` can no longer change as the simulation continues.
    fn is_explanation_final(&self, topic: Topic, session: &Session) -> bool {
        let certainty = self.queried_entry_certainty.certainty.as_ref();
        let is_over = certainty.is_some_and(|certainty| certainty.is_complete);
        let tone = self
            .explanation
            .as_ref()
            .map(|explanation| explanation.tone);
        match topic {
            Topic::Entry(..) => is_over && tone == Some(OutcomeTone::Good),
            Topic::Operation(id) => session.summary().request(id).is_some_and(|request| {
                let has_ended = request.returned.is_some_and(|at| at < session.now());
                let has_failed = tone == Some(OutcomeTone::Bad);
                let is_settled = request.end != RequestEnd::Unknown || is_over || has_failed;
                has_ended && !is_being_retried(id, session) && is_settled
            }),
            _ => false,
        }
    }

    /// Recomputes which failure scenarios the latest write survives.
    pub(crate) fn refresh_latest_write_certainty(&mut self, player: &Player) {
        let session = &player.session;
        self.latest_write_certainty
            .refresh(latest_write_entry(session), session);
    }

    /// Invalidates the cached results, which contain translated text.
    pub(crate) fn language_changed(&mut self) {
        (
            self.queried_entry_certainty,
            self.latest_write_certainty,
            self.final_explanation_key,
        ) = Default::default();
    }
}

/// Returns whether the client is still retrying a request at the playhead.
fn is_being_retried(id: OperationId, session: &Session) -> bool {
    let summary = session.summary();
    let last = summary.retries_of_request(id).last().unwrap_or(id);
    let last = session.operations().get(last.0 as usize - 1);
    last.is_none_or(|last| last.returned.is_none() || session.world().awaits_retry(last))
}

/// Plays a failure scenario on a new branch: all members lose power at `time`, and those in `without` never restart.
fn play_failure_scenario(time: SimTime, failed_members: &[NodeId], player: &mut Player) {
    let mut actions = scenario_actions(player.session.world(), failed_members).into_iter();
    if let Some(forbidden) = actions.find(|action| !player.permissions.permits_action(action)) {
        // Trying the action shows the user why it is not allowed.
        player.try_action(forbidden, ViewId::Stage);
        return;
    }
    // The entry may never be created in the scenario, so query the client's write instead.
    if let Some(Topic::Entry(index, term)) = player.why.topic()
        && let Some(write) = player.session.summary().write_for_entry(index, term)
    {
        player.why = WhyQuery::Topic(Topic::Operation(write));
    }
    player.seek_time(time);
    // When the playhead is in the past, the first action creates a branch by itself.
    if player.session.is_live() {
        player.session.fork();
    }
    for action in scenario_actions(player.session.world(), failed_members) {
        // Ignore errors from actions that repair something that isn't broken.
        let _ = player.session.act(action);
    }
    player.status = Some(match failed_members {
        [] => tr!("certain.watched-all").to_owned(),
        _ => {
            let names = player.scene().names();
            tr!(
                "certain.watched",
                members = names.comma_separated(failed_members)
            )
        }
    });
    player.playback.is_playing = true;
}

/// Returns the `Topic` with which the *Why?* tab explains the log entry at `index`, or `None` if there is no entry yet.
/// If the members' logs differ, picks the leader's entry, or else the entry with the highest term.
pub(crate) fn topic_for_log_index(index: Index, player: &Player) -> Option<Topic> {
    let world = player.session.world();
    let leader = world.leader().map(|member| member.id());
    let terms = world.members().filter_map(|member| {
        let entry = match member.server() {
            Some(server) => server.node().entry(index),
            None => member.persistent_state().entry(index),
        };
        Some((Some(member.id()) == leader, entry?.term))
    });
    // An entry that is no longer in any member's log has been compacted into their snapshots.
    let in_snapshot = index < player.frame().log_range.1;
    match terms.max() {
        Some((_, term)) => Some(Topic::Entry(index, term)),
        None => in_snapshot.then_some(Topic::Entry(index, Term(0))),
    }
}

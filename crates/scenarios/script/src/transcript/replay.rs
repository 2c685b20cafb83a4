//! Plays a recording again, and divides it into episodes: one for each moment at which the user acted.
//!
//! The replay ignores where the recording ends. It continues after the last action until the cluster has settled, so a
//! run has the same transcript whether it is shared in the middle of a write or ten minutes later.

use super::TranscriptError;
use super::log_history::start_with_logs;
use super::observer::{RoleInTerm, RunObserver, record_role, result};
use super::progress::{
    MemberProgress, has_timed_actions, is_busy, is_election_due, member_progress,
};
use super::start_line::StartLine;
use super::statements::{StatementText, action_statements, request_statement};
use crate::block::Block;
use crate::waits::{has_connected_quorum, quorum_leader, reaches_quorum};
use quorum_cluster::{Action, ClientId, Fault, Outcome, TICK_US, World};
use quorum_raft::{NodeId, Role, Term};
use quorum_sim::SimTime;
use quorum_timeline::{RecordedAction, Recording, Session};

/// The longest continuation beyond the end of the recording, in election timeouts. The client timeout is added to it.
const MAX_CONTINUATION_TIMEOUTS: u64 = 20;

/// The actions of one moment, and their effects until the next action.
#[derive(Default)]
pub(super) struct ReplayEpisode {
    pub(super) time: SimTime,
    pub(super) statements: Vec<String>,
    /// The last statement without `via`, if it is the only request and went to the leader of a quorum.
    pub(super) plain_request: Option<String>,
    /// Whether the episode has other actions than key-value requests.
    pub(super) has_faults: bool,
    /// The names of the members that were elected.
    pub(super) leaders: Vec<String>,
    /// The time from the last action or election until the last change of a member.
    pub(super) reaction_us: u64,
    /// Whether a running member has lost its leader, and found no other.
    pub(super) has_lost_leader: bool,
    /// The clients with a request that failed, or that was sent in an earlier episode and has now finished.
    pub(super) slow_clients: Vec<ClientId>,
    /// Whether a request of this episode succeeded.
    pub(super) has_response: bool,
    /// Whether a request of this episode is still pending at its end.
    pub(super) has_pending_request: bool,
}

/// A replay in progress, and the reference for all candidate scripts once it has finished.
pub(super) struct RunReplay {
    pub(super) recording: Recording,
    pub(super) session: Session,
    pub(super) observer: RunObserver,
    pub(super) start: Result<StartLine, TranscriptError>,
    /// The number of actions that `start logs` takes by itself.
    pub(super) history_len: usize,
    /// The statements of each action so far, without set-up. Scheduling decisions have none.
    pub(super) statements: Vec<Vec<StatementText>>,
    /// The finished episodes. The first has no actions, and lasts from the start until the first action.
    pub(super) episodes: Vec<ReplayEpisode>,
    /// The candidates that reached a quorum.
    pub(super) candidates: Vec<RoleInTerm>,
    /// Whether an action has interrupted something or affected a single message, or the run never settles.
    pub(super) depends_on_timing: bool,
    /// The first action whose statement may have a wider effect.
    pub(super) approximated: Option<RecordedAction>,
    /// The time of the latest action, response or change of a member.
    pub(super) active_at: SimTime,
    /// The leader and its term at the end of the recording.
    final_leadership: Option<(NodeId, Term)>,
    episode: ReplayEpisode,
    /// The time of the latest action or election.
    cause_time: SimTime,
    members: Vec<MemberProgress>,
    /// The members that knew a leader when the episode began.
    led_members: Vec<NodeId>,
    /// For each request before this episode, whether it had finished when the episode began.
    finished_requests: Vec<bool>,
}

impl RunReplay {
    pub(super) fn new(run: &Session) -> Result<RunReplay, TranscriptError> {
        let recording = run.recording();
        let session = initial_session(&recording)?;
        Ok(RunReplay {
            recording,
            start: StartLine::with_members(session.world()),
            session,
            observer: RunObserver::default(),
            history_len: 0,
            statements: Vec::new(),
            episodes: Vec::new(),
            candidates: Vec::new(),
            depends_on_timing: false,
            approximated: None,
            active_at: SimTime::ZERO,
            final_leadership: leadership(run.branch_world()),
            episode: ReplayEpisode::default(),
            cause_time: SimTime::ZERO,
            members: Vec::new(),
            led_members: Vec::new(),
            finished_requests: Vec::new(),
        })
    }

    /// Replays one event or action. Returns whether the run has settled after its last action.
    pub(super) fn step(&mut self) -> Result<bool, TranscriptError> {
        if let Some(next) = self
            .recording
            .actions_after_setup()
            .get(self.statements.len())
        {
            if approach(&mut self.session, next) {
                self.act(next.clone())?;
            }
        } else if self.has_ended() || !self.session.step() {
            // Some faults make leaders alternate forever, and then only the time tells where the script ends.
            let world = self.session.world();
            self.depends_on_timing |=
                world.has_kubernetes() || !self.is_calm() && has_connected_quorum(world);
            self.end_episode();
            return Ok(true);
        }
        self.observe();
        Ok(false)
    }

    fn act(&mut self, recorded: RecordedAction) -> Result<(), TranscriptError> {
        let action = &recorded.action;
        let mut statements = Vec::new();
        if !action.is_scheduling_decision() {
            statements = action_statements(&self.session, action)
                .ok_or_else(|| TranscriptError::Action(Box::new(recorded.clone())))?;
            self.add_to_episode(&recorded, &statements);
        }
        self.statements.push(statements);
        // Each step takes at least three lines.
        if self.episodes.len() > Block::MAX_LINES / 3 {
            return Err(TranscriptError::TooLong);
        }
        let acted = self.session.act(recorded.action);
        acted.map_err(|_| TranscriptError::Differs)?;
        self.maybe_end_history();
        Ok(())
    }

    fn add_to_episode(&mut self, recorded: &RecordedAction, statements: &[StatementText]) {
        if self.episode.statements.is_empty() || self.episode.time != recorded.time {
            self.end_episode();
            self.episode.time = recorded.time;
            self.depends_on_timing |= is_busy(self.session.world());
        }
        (self.cause_time, self.active_at) = (recorded.time, recorded.time);
        let (world, episode) = (self.session.world(), &mut self.episode);
        let is_first_request =
            self.observer.requests(&self.session).count() == self.finished_requests.len();
        episode.plain_request = None;
        match &recorded.action {
            Action::Request {
                client,
                member,
                request,
            } => {
                if is_first_request && quorum_leader(world) == Some(*member) {
                    episode.plain_request = request_statement(request, None, *client);
                }
            }
            _ => episode.has_faults = true,
        }
        if let Some(Fault::Message(..)) = recorded.action.fault() {
            self.depends_on_timing = true;
            self.approximated.get_or_insert_with(|| recorded.clone());
        }
        for statement in statements {
            statement.append_to(&mut episode.statements);
        }
    }

    /// Replaces the episodes so far with `start logs`, if that takes the same actions.
    fn maybe_end_history(&mut self) {
        let done = &self.recording.actions_after_setup()[..self.statements.len()];
        if let Some(start) = start_with_logs(self.session.world(), done) {
            (self.start, self.history_len) = (Ok(start), done.len());
            self.end_episode();
            self.episodes.clear();
            self.depends_on_timing = false;
        }
    }

    fn observe(&mut self) {
        let (world, now) = (self.session.world(), self.session.now());
        let known = self.observer.leaders.len();
        self.observer.observe(&self.session);
        for leader in &self.observer.leaders[known..] {
            self.episode.leaders.push(world.display_name(leader.member));
            self.cause_time = now;
        }
        record_role(&mut self.candidates, world, Role::Candidate, &|id| {
            let server = world.member(id).and_then(|it| it.server());
            server.is_some_and(|it| reaches_quorum(world, it.node()))
        });
        if !member_progress(world).eq(self.members.iter().copied()) {
            self.members = member_progress(world).collect();
            (self.episode.reaction_us, self.active_at) = (now.since(self.cause_time), now);
        }
    }

    fn end_episode(&mut self) {
        let world = self.session.world();
        let mut episode = std::mem::take(&mut self.episode);
        let earlier = std::mem::take(&mut self.finished_requests);
        for (index, request) in self.observer.requests(&self.session).enumerate() {
            let result = result(world, request);
            match (earlier.get(index), result) {
                (Some(true), _) | (Some(false), None) => {}
                (None, None) => episode.has_pending_request = true,
                (None, Some(Outcome::Answered(_))) => episode.has_response = true,
                _ if episode.slow_clients.contains(&request.client) => {}
                _ => episode.slow_clients.push(request.client),
            }
            self.finished_requests.push(result.is_some());
            let returned_at = request.returned.as_ref().map(|(time, _)| *time);
            self.active_at = self.active_at.max(returned_at.unwrap_or_default());
        }
        let mut leaderless = self.members.iter().filter(|it| it.leader.is_none());
        episode.has_lost_leader = leaderless.any(|it| self.led_members.contains(&it.id));
        let led = self.members.iter().filter(|it| it.leader.is_some());
        self.led_members = led.map(|it| it.id).collect();
        self.episodes.push(episode);
    }

    /// Returns whether no member has changed for so long that no reaction to the last change is still to come. A leader
    /// notices the loss of its quorum within one election timeout, and its followers within another.
    fn is_calm(&self) -> bool {
        let timeout_us = self.recording.options.raft.election_timeout_max * TICK_US;
        self.session.now().since(self.active_at) > 3 * timeout_us
    }

    /// Returns whether nothing more will happen, or the continuation has reached its limit.
    fn has_ended(&self) -> bool {
        let (world, now, end) = (
            self.session.world(),
            self.session.now(),
            self.recording.end.time,
        );
        let options = world.options();
        let timeout_us = options.raft.election_timeout_max * TICK_US;
        // Kubernetes renews its Leases forever, so its cluster never settles.
        let timeouts = if world.has_kubernetes() {
            1
        } else {
            MAX_CONTINUATION_TIMEOUTS
        };
        let limit = end.after(timeouts * timeout_us + options.client_timeout_us);
        let is_waiting = |it| result(world, it).is_none();
        // With lost messages or a partly connected network, a long calm can end in another election.
        let has_seen_all_leaders = || now >= end || leadership(world) == self.final_leadership;
        world.next_time().is_none_or(|next| next > limit)
            || self.is_calm()
                && !self.observer.requests(&self.session).any(is_waiting)
                && !has_timed_actions(world)
                && !is_election_due(world)
                && has_seen_all_leaders()
    }
}

fn leadership(world: &World) -> Option<(NodeId, Term)> {
    let node = world.leader()?.server()?.node();
    Some((node.id(), node.term()))
}

/// Returns the session of `recording` at time 0.
pub(super) fn initial_session(recording: &Recording) -> Result<Session, TranscriptError> {
    Session::with_setup_of(
        recording.options.clone(),
        recording.seed,
        &recording.actions,
    )
    .map_err(|_| TranscriptError::Differs)
}

/// Runs one event that precedes `action`, or else advances the clock to it. Returns whether the action is due.
pub(super) fn approach(session: &mut Session, action: &RecordedAction) -> bool {
    let remaining_us = action.time.since(session.now().min(action.time));
    match session.world().next_time() {
        Some(next)
            if next < action.time || next == action.time && session.steps() + 1 < action.step =>
        {
            session.step();
            return false;
        }
        // The clock can't reach the time of an event without running it.
        Some(next) if next == action.time && remaining_us == 0 => {}
        Some(next) if next == action.time => session.advance(remaining_us - 1),
        _ => session.advance(remaining_us),
    }
    true
}

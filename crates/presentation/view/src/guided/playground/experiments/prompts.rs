//! Chooses an experiment's prompt: the instruction of its current step, or else the reason why that has to wait.

use super::goals::Goal::{self, Holds, Observed};
use super::goals::{Observation::*, Progress, State::*, is_in_flight};
use super::network::Situation;
use super::{Experiment, Step};
use crate::facts::reachability::{active_nodes, could_lead, leader_with_quorum};
use crate::guided::playground::faults::{CrashButton, crash_button};
use crate::guided::playground::tour::TourHighlight;
use crate::model::frame::TextSpan;
use crate::model::members::{leader_node, node_of, term_of};
use crate::requests::client_cards::{CLIENT_IDS, ClientSettings, letter};
use crate::requests::request_views::{ClientCommand, RequestView};
use crate::requests::writes::{Response, WriteState};
use crate::text::wording::spans::{text_span, tr_spans};
use crate::text::wording::text_width::{truncate_key, truncate_value};
use quorum_cluster::{Action, ClientId, Member};
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_words::{Key, key, tr};

/// The maximum width of a key or a value in a prompt, in monospace columns.
const MAX_VALUE_WIDTH: usize = 12;

/// The content of an experiment's panel.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ExperimentPrompt {
    /// The number of steps that are complete.
    pub step: usize,
    /// The instruction or the conclusion. Text between two `**` is emphasized.
    pub text: Vec<TextSpan>,
    pub is_conclusion: bool,
    pub highlight: Option<TourHighlight>,
    /// The label and the actions of a button that carries out the step.
    pub button: Option<(&'static str, Vec<Action>)>,
    /// Whether the step has to be carried out at this moment, so that playback should wait.
    pub is_urgent: bool,
    /// Whether the next step is urgent. It lasts for only one message delay, so the prompt needs frequent updates.
    pub precedes_urgent: bool,
    /// Whether the cluster no longer suits the step, so that the student should start again.
    pub needs_restart: bool,
}

/// A reason why the student can't carry out a step yet.
enum Obstacle {
    PendingRequest,
    Election,
    /// The crash that follows would leave no quorum.
    TooManyDown,
    /// No client is connected to a suitable member, such as this one.
    Endpoint(NodeId),
    /// The cluster has other faults than the step needs.
    Faults,
}

impl Experiment {
    /// Returns the prompt at the playhead. `requests` must be ordered newest first.
    pub fn prompt(
        &self,
        session: &Session,
        requests: &[RequestView],
        clients: &ClientSettings,
        is_paused: bool,
    ) -> ExperimentPrompt {
        let setup = (self.setup)();
        // Every playground cluster starts with one write.
        let setup_requests = 1 + setup
            .iter()
            .filter(|it| matches!(it, Action::Request { .. }))
            .count();
        let mut progress = Progress::new(session, requests, setup_requests);
        let index = progress.advance(self.steps, is_paused);
        let prompt = match self.steps.get(index) {
            None => self.conclude(&progress),
            Some(step) => match choose_client(step.goal, &progress, clients) {
                Ok(_) if step.goal == Observed(Raced) && !is_paused => {
                    explain(Obstacle::PendingRequest, session, false)
                }
                Ok(client) => instruct(step, client, &progress),
                Err(obstacle) => explain(obstacle, session, is_paused),
            },
        };
        ExperimentPrompt {
            step: index,
            precedes_urgent: self.steps.get(index + 1).is_some_and(is_urgent),
            ..prompt
        }
    }

    fn conclude(&self, progress: &Progress) -> ExperimentPrompt {
        let values = &progress.values;
        let winner = progress.later_winner.map(|it| {
            if it.is_delete {
                it.command()
            } else {
                it.value.clone()
            }
        });
        let spans = values
            .iter()
            .copied()
            .chain(winner.as_deref().map(Some))
            .map(|value| match value {
                Some(value) => TextSpan::Code(truncate_value(value, MAX_VALUE_WIDTH)),
                None => text_span(tr!("value.none")),
            });
        let args: Vec<(&str, TextSpan)> = ["first", "second", "third"]
            .into_iter()
            .zip(spans)
            .collect();
        let if_equal = self
            .conclusion_if_equal
            .filter(|_| values.first() == values.get(1));
        let if_overwritten = winner
            .is_some()
            .then_some(key!("experiment.race.end-later"));
        ExperimentPrompt {
            text: tr_spans(
                if_overwritten.or(if_equal).unwrap_or(self.conclusion),
                &args,
            ),
            is_conclusion: true,
            ..ExperimentPrompt::default()
        }
    }
}

/// Returns the client with which to reach a goal. For a goal that needs no request, any will do.
fn choose_client(
    goal: Goal,
    progress: &Progress,
    clients: &ClientSettings,
) -> Result<ClientId, Obstacle> {
    let (world, faults) = (progress.session.world(), progress.faults());
    let needs_leader = !matches!(
        goal,
        Observed(TimesOut(..) | Succeeds(ClientCommand::SerializableRead, _))
    );
    let unpartitioned = Situation::WithDown(faults.down.len());
    let (situation, is_pending) = match goal {
        Observed(Succeeds(command, situation) | TimesOut(command, situation)) => {
            let is_pending = |request: &RequestView| {
                request.header().response == Response::Waiting
                    && progress.matches(request, command, situation)
                    && (!needs_leader || request.as_write().is_none_or(is_in_flight))
            };
            (situation, progress.new_requests().any(is_pending))
        }
        Holds(Forwarding | PersistedOnMajority) => {
            let mut puts = progress.new_puts();
            (
                unpartitioned,
                puts.any(|it| is_in_flight(it) || it.state == WriteState::Indeterminate),
            )
        }
        Holds(Paused | Writing | Racing) => (unpartitioned, false),
        _ => return Ok(CLIENT_IDS[0]),
    };
    let leader = leader_with_quorum(world).map(|it| it.id());
    // The leader doesn't forward its own clients' writes.
    let is_suitable = |id: &NodeId| {
        faults.matches_situation(situation, *id)
            && (goal != Holds(Forwarding) || Some(*id) != leader)
    };
    let has_quorum = active_nodes(world).any(|it| could_lead(world, it));
    let member = world.members().map(Member::id).find(is_suitable);
    let member = member
        .filter(|_| has_quorum || !needs_leader)
        .ok_or(Obstacle::Faults)?;
    if is_pending {
        return Err(Obstacle::PendingRequest);
    }
    if matches!(goal, Holds(Forwarding | PersistedOnMajority))
        && 2 * (faults.down.len() + 1) >= world.members().count()
    {
        return Err(Obstacle::TooManyDown);
    }
    let is_writing = |client: &ClientId| {
        progress
            .pending_put()
            .is_some_and(|it| it.client == *client)
    };
    let is_waiting = |client: &ClientId| world.pending_operations().any(|it| it.client == *client);
    // A write that reaches the leader shows how far its count gets. Any other is just dropped.
    let is_cut_off = |client: &ClientId| {
        let via = clients.endpoint(*client);
        matches!(situation, Situation::Split(_))
            && leader_node(world).is_some_and(|it| it.id() != via && !world.connected(via, it.id()))
    };
    let connected = CLIENT_IDS
        .into_iter()
        .filter(|it| is_suitable(&clients.endpoint(*it)));
    let client = connected
        .min_by_key(|it| {
            (
                is_writing(it),
                is_waiting(it),
                progress.has_lost_write(*it),
                is_cut_off(it),
            )
        })
        .ok_or(Obstacle::Endpoint(member))?;
    let known = node_of(world, clients.endpoint(client)).and_then(|it| it.leader());
    if needs_leader && (leader.is_none() || known != leader) {
        return Err(Obstacle::Election);
    }
    Ok(client)
}

fn is_urgent(step: &Step) -> bool {
    matches!(step.goal, Observed(LostWithLeader | SurvivedLeader))
}

fn instruct(step: &Step, client: ClientId, progress: &Progress) -> ExperimentPrompt {
    let session = progress.session;
    let down = progress.faults().down.len();
    let crashes_leader = down < 2 && matches!(crash_button(session), CrashButton::Crash(_));
    let mut button = step
        .button
        .map(|it| (tr(it.label), (it.actions)(session.world())));
    // After a crash, the playground's own button offers a restart instead.
    if is_urgent(step) && !crashes_leader {
        button = leader_with_quorum(session.world()).map(|it| {
            (
                tr!("playground.crash-leader"),
                vec![Action::Crash { member: it.id() }],
            )
        });
    }
    let highlight = match step.goal {
        Holds(Split(_)) => None,
        _ if button.is_some() => None,
        Holds(Paused) | Observed(Raced) => Some(TourHighlight::Play),
        Holds(Down(0)) if down > 1 => Some(TourHighlight::Crash),
        Observed(LostWithLeader | SurvivedLeader) => Some(TourHighlight::Crash),
        Holds(Down(_)) | Observed(AllMembersDown) => Some(TourHighlight::Power),
        Observed(Succeeds(ClientCommand::Read, _) | TimesOut(ClientCommand::Read, _)) => {
            Some(TourHighlight::Read(client))
        }
        Observed(Succeeds(ClientCommand::SerializableRead, _)) => {
            Some(TourHighlight::SerializableRead(client))
        }
        _ => Some(TourHighlight::Write(client)),
    };
    let rival = progress
        .pending_put()
        .filter(|_| step.goal == Holds(Racing));
    let key = rival.map_or(progress.key, |it| &it.key);
    let args = [
        ("client", text_span(letter(client))),
        ("key", TextSpan::Code(truncate_key(key, MAX_VALUE_WIDTH))),
    ];
    ExperimentPrompt {
        text: tr_spans(step.prompt, &args),
        highlight,
        button,
        is_urgent: is_urgent(step),
        ..ExperimentPrompt::default()
    }
}

fn explain(obstacle: Obstacle, session: &Session, is_paused: bool) -> ExperimentPrompt {
    let mut args = Vec::new();
    let (text, highlight): (Key, _) = match obstacle {
        Obstacle::Faults => (key!("experiment.changed"), None),
        Obstacle::TooManyDown => (key!("experiment.restart-first"), Some(TourHighlight::Crash)),
        Obstacle::Endpoint(id) => {
            args.push(("member", TextSpan::Member(id, term_of(session.world(), id))));
            (
                key!("experiment.connect"),
                Some(TourHighlight::Endpoint(CLIENT_IDS[0])),
            )
        }
        _ if is_paused => (key!("experiment.play"), Some(TourHighlight::Play)),
        Obstacle::PendingRequest => (key!("experiment.watch"), None),
        Obstacle::Election => (key!("experiment.wait-for-leader"), None),
    };
    ExperimentPrompt {
        text: tr_spans(text, &args),
        highlight,
        needs_restart: matches!(obstacle, Obstacle::Faults),
        ..ExperimentPrompt::default()
    }
}

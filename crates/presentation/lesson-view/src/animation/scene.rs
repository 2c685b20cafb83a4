//! The scenes of an FAQ animation, as plain data.

use quorum_cluster::Address;
use quorum_view::MessageShape;
use quorum_words::tr;
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FaqRole {
    Leader,
    StaleLeader,
    Follower,
    Candidate,
    Learner,
    Crashed,
    RefusesToStart,
    Unstarted,
}

impl FaqRole {
    pub fn acts_as_leader(self) -> bool {
        matches!(self, FaqRole::Leader | FaqRole::StaleLeader)
    }

    pub fn is_running(self) -> bool {
        use FaqRole::{Crashed, RefusesToStart, Unstarted};
        !matches!(self, Crashed | RefusesToStart | Unstarted)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NonCrashFault {
    Paused,
    ExpiredCertificate,
    SlowDisk,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FaqMember {
    pub role: FaqRole,
    pub term: u64,
    /// For a candidate, whether each voter has granted its vote, in the order of their ids.
    pub granted_by_voter: Vec<bool>,
    pub fault: Option<NonCrashFault>,
    /// The values of the member's latest writes, each with whether it is committed.
    pub latest_writes: Vec<(String, bool)>,
}

impl FaqMember {
    /// Creates a member without votes, faults or writes.
    pub fn new(role: FaqRole, term: u64) -> FaqMember {
        FaqMember {
            role,
            term,
            granted_by_voter: Vec::new(),
            fault: None,
            latest_writes: Vec::new(),
        }
    }

    /// Returns the line below the member's name: its fault, or its role and term.
    pub fn caption(&self) -> String {
        let state = match (self.fault, self.role) {
            (Some(NonCrashFault::Paused), _) => tr!("state.paused"),
            (Some(NonCrashFault::ExpiredCertificate), _) => tr!("state.expired"),
            (Some(NonCrashFault::SlowDisk), _) => tr!("question.slow-disk"),
            (_, FaqRole::Leader) => tr!("role.leader"),
            (_, FaqRole::StaleLeader) => tr!("value.stale-leader"),
            (_, FaqRole::Follower) => tr!("role.follower"),
            (_, FaqRole::Candidate) => tr!("role.candidate"),
            (_, FaqRole::Learner) => tr!("role.learner"),
            (_, FaqRole::Crashed) => tr!("role.crashed"),
            (_, FaqRole::RefusesToStart) => tr!("state.refuses-to-start"),
            (_, FaqRole::Unstarted) => tr!("question.new-member"),
        };
        if self.fault.is_some() || !self.role.is_running() {
            return state.to_owned();
        }
        format!("{state} · {}", tr!("value.term", term = self.term))
    }
}

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub enum ClientOutcome {
    #[default]
    Pending,
    Ok(String),
    /// An error after which the request has no effect.
    Failed(String),
    /// An error after which the request may still take effect.
    Indeterminate(String),
}

#[derive(Clone, Default, Debug)]
pub struct FaqClient {
    pub member: u64,
    pub command: String,
    pub outcome: ClientOutcome,
    /// Whether the client got its response in an earlier scene.
    pub was_answered_earlier: bool,
}

#[derive(Clone, Default, Debug)]
pub struct ClusterState {
    pub members: BTreeMap<u64, FaqMember>,
    /// The sides of the partition, or one side with all members.
    pub partition_sides: Vec<Vec<u64>>,
    /// The clients that have sent a request, by their letters.
    pub clients: BTreeMap<String, FaqClient>,
}

impl ClusterState {
    /// Creates a cluster of `count` connected followers.
    pub fn of_followers(count: u64) -> ClusterState {
        let follower = |id| (id, FaqMember::new(FaqRole::Follower, 1));
        ClusterState {
            members: (1..=count).map(follower).collect(),
            partition_sides: vec![(1..=count).collect()],
            clients: BTreeMap::new(),
        }
    }

    /// Returns the leader, ignoring stale leaders.
    pub fn leader(&self) -> Option<&FaqMember> {
        let mut members = self.members.values();
        members.find(|member| member.role == FaqRole::Leader)
    }

    pub fn voter_count(&self) -> usize {
        let roles = self.members.values().map(|member| member.role);
        roles.filter(|role| *role != FaqRole::Learner).count()
    }

    pub(super) fn apply(&mut self, change: &Change) {
        match change {
            Change::Member(id, member) => _ = self.members.insert(*id, member.clone()),
            Change::MemberRemoved(id) => _ = self.members.remove(id),
            Change::PartitionSides(sides) => self.partition_sides.clone_from(sides),
            Change::Request {
                client,
                member,
                command,
            } => {
                let client = self.activate_client(client);
                (client.member, client.command) = (*member, command.clone());
            }
            Change::Outcome(client, outcome) => {
                self.activate_client(client).outcome = outcome.clone()
            }
        }
    }

    fn activate_client(&mut self, letter: &str) -> &mut FaqClient {
        let client = self.clients.entry(letter.to_owned()).or_default();
        client.was_answered_earlier = false;
        client
    }
}

/// A change of a [`ClusterState`]. A client is named by its letter.
#[derive(Clone, Debug)]
pub(super) enum Change {
    Member(u64, FaqMember),
    MemberRemoved(u64),
    PartitionSides(Vec<Vec<u64>>),
    Request {
        client: String,
        member: u64,
        command: String,
    },
    Outcome(String, ClientOutcome),
}

#[derive(Clone, Debug)]
pub struct FaqMessage {
    pub from: Address,
    pub to: Address,
    /// The shape of a message that arrives, or `None` if it is lost.
    pub shape: Option<MessageShape>,
    pub term: u64,
    pub duration_ms: u64,
    pub label: String,
}

/// A recorded event, from which both the keyframes and `story.txt` are made.
#[derive(Clone, Debug)]
pub(super) enum Event {
    Change(Change),
    Message(FaqMessage),
}

#[derive(Debug)]
pub enum KeyframeContent {
    /// The cluster's state after a change.
    State(ClusterState),
    /// A message that is sent.
    Message(FaqMessage),
}

#[derive(Debug)]
pub struct Keyframe {
    /// The time since the start of the scene.
    pub at_ms: u64,
    pub content: KeyframeContent,
}

/// The animation of one scripted step.
#[derive(Debug)]
pub struct FaqScene {
    /// The keyframes in time order, starting with the state at 0 ms.
    pub keyframes: Vec<Keyframe>,
    pub end_state: ClusterState,
    /// The letter of the client that got the scene's last response.
    pub last_answered_client: Option<String>,
    /// The URL fragment that encodes the run at the scene's end. `None` if the run is too long for a link.
    pub run_fragment: Option<String>,
    /// The events in time order, each with its time in milliseconds.
    pub(super) events: Vec<(u64, Event)>,
}

impl FaqScene {
    /// Creates the scene that applies `events` to the end state of the `previous` one.
    pub(super) fn new(
        previous: Option<&FaqScene>,
        events: Vec<(u64, Event)>,
        run_fragment: Option<String>,
    ) -> FaqScene {
        let mut state = previous
            .map(|scene| scene.end_state.clone())
            .unwrap_or_default();
        for client in state.clients.values_mut() {
            client.was_answered_earlier = client.outcome != ClientOutcome::Pending;
        }
        let mut keyframes = vec![Keyframe {
            at_ms: 0,
            content: KeyframeContent::State(state.clone()),
        }];
        let mut last_answered_client = None;
        for &(at_ms, ref event) in &events {
            let content = match event {
                Event::Message(message) => KeyframeContent::Message(message.clone()),
                Event::Change(change) => {
                    state.apply(change);
                    if let Change::Outcome(client, outcome) = change
                        && *outcome != ClientOutcome::Pending
                    {
                        last_answered_client = Some(client.clone());
                    }
                    // Simultaneous changes collapse into one keyframe.
                    keyframes.retain(|other| {
                        other.at_ms != at_ms || matches!(other.content, KeyframeContent::Message(_))
                    });
                    KeyframeContent::State(state.clone())
                }
            };
            keyframes.push(Keyframe { at_ms, content });
        }
        FaqScene {
            keyframes,
            end_state: state,
            last_answered_client,
            run_fragment,
            events,
        }
    }

    /// Returns the time of the last change, or of the last message's arrival if that is later.
    pub fn end_ms(&self) -> u64 {
        let ends = self
            .keyframes
            .iter()
            .map(|keyframe| match &keyframe.content {
                KeyframeContent::Message(message) => keyframe.at_ms + message.duration_ms,
                KeyframeContent::State(_) => keyframe.at_ms,
            });
        ends.max().unwrap_or_default()
    }
}

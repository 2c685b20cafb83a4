//! The scenes of an FAQ animation, parsed from the text rows that [`crate::view::lesson::animation_rows`] returns.

use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq, Eq)]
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
    /// The roles' names in FAQ animation data.
    const NAMES: [(&str, FaqRole); 8] = [
        ("leader", FaqRole::Leader),
        ("believes", FaqRole::StaleLeader),
        ("follower", FaqRole::Follower),
        ("candidate", FaqRole::Candidate),
        ("learner", FaqRole::Learner),
        ("crashed", FaqRole::Crashed),
        ("refuses", FaqRole::RefusesToStart),
        ("new", FaqRole::Unstarted),
    ];

    pub fn acts_as_leader(self) -> bool {
        matches!(self, FaqRole::Leader | FaqRole::StaleLeader)
    }

    pub fn is_running(self) -> bool {
        use FaqRole::{Crashed, RefusesToStart, Unstarted};
        !matches!(self, Crashed | RefusesToStart | Unstarted)
    }
}

#[derive(Clone, Copy)]
pub enum NonCrashFault {
    Paused,
    ExpiredCertificate,
    SlowDisk,
}

#[derive(Clone)]
pub struct FaqMember {
    pub role: FaqRole,
    pub term: u64,
    /// For a candidate, whether each voter has granted its vote.
    pub granted_by_voter: Vec<bool>,
    pub fault: Option<NonCrashFault>,
    /// The values of the member's latest writes, each with whether it is committed.
    pub latest_writes: Vec<(String, bool)>,
}

#[derive(Clone, Default, PartialEq, Eq)]
pub enum ClientOutcome {
    #[default]
    Pending,
    Ok(String),
    /// The request has failed, or its outcome is unknown.
    Error(String),
}

#[derive(Clone, Default)]
pub struct FaqClient {
    pub member: u64,
    pub command: String,
    pub outcome: ClientOutcome,
    /// Whether the client got its response in an earlier scene.
    pub was_answered_earlier: bool,
}

#[derive(Clone, Default)]
pub struct ClusterState {
    pub members: BTreeMap<u64, FaqMember>,
    /// The sides of the partition, or one side with all members.
    pub partition_sides: Vec<Vec<u64>>,
    pub clients: BTreeMap<String, FaqClient>,
}

impl ClusterState {
    /// Returns the leader, ignoring stale leaders.
    pub fn leader(&self) -> Option<&FaqMember> {
        let mut members = self.members.values();
        members.find(|member| member.role == FaqRole::Leader)
    }

    pub fn voter_count(&self) -> usize {
        let roles = self.members.values().map(|member| member.role);
        roles.filter(|role| *role != FaqRole::Learner).count()
    }
}

pub struct FaqMessage {
    /// The sender: a member's id, such as `1`, or a client's name, such as `A`.
    pub from: String,
    pub to: String,
    /// One of `request`, `granted`, `refused` or `lost`.
    pub status: String,
    pub term: u64,
    pub duration_ms: u64,
    pub label: String,
}

pub enum SceneEvent {
    /// The cluster state after a change.
    StateChanged(ClusterState),
    MessageSent(FaqMessage),
}

pub struct Keyframe {
    /// The time since the start of the scene.
    pub at_ms: u64,
    pub event: SceneEvent,
}

#[derive(Default)]
pub struct Scene {
    /// The keyframes in time order, starting with the state at 0 ms.
    pub keyframes: Vec<Keyframe>,
    pub end_state: ClusterState,
    /// The name of the client that got the scene's last response, such as `A`.
    pub last_answered_client: Option<String>,
    /// The URL fragment that encodes the simulation run at the scene's end. `None` if the run is too long for a link.
    pub run_fragment: Option<String>,
}

/// Parses the text form of an FAQ animation, one event per line, into scenes. The error is the first invalid line.
pub fn parse(text: &str) -> Result<Vec<Scene>, &str> {
    let mut scenes = Vec::new();
    for line in text.trim().lines() {
        parse_line(line, &mut scenes).ok_or(line)?;
    }
    Ok(scenes)
}

fn parse_line(line: &str, scenes: &mut Vec<Scene>) -> Option<()> {
    let words: Vec<&str> = line.split(' ').collect();
    let at_ms = words[0].parse().ok()?;
    if words[1..] == ["scene"] {
        let previous = scenes.last().map(|scene| scene.end_state.clone());
        let mut end_state = previous.unwrap_or_default();
        for client in end_state.clients.values_mut() {
            client.was_answered_earlier = client.outcome != ClientOutcome::Pending;
        }
        scenes.push(Scene {
            end_state,
            ..Scene::default()
        });
    }
    let scene = scenes.last_mut()?;
    let state = &mut scene.end_state;
    match words[1..] {
        ["scene"] => {}
        ["link", link] => {
            scene.run_fragment = Some(link.to_owned());
            return Some(());
        }
        ["sends", from, to, kind, term, duration_ms, ref label @ ..] => {
            let event = SceneEvent::MessageSent(FaqMessage {
                from: from.to_owned(),
                to: to.to_owned(),
                status: kind.to_owned(),
                term: term.parse().ok()?,
                duration_ms: duration_ms.parse().ok()?,
                label: label.join(" "),
            });
            scene.keyframes.push(Keyframe { at_ms, event });
            return Some(());
        }
        ["member", id, "gone", _] => _ = state.members.remove(&id.parse().ok()?),
        ["member", id, role, term, ref writes @ ..] => {
            let member = parse_member(role, term, writes)?;
            state.members.insert(id.parse().ok()?, member);
        }
        ["sides", ref sides @ ..] => {
            let ids = |side: &&str| side.split(',').map(|id| id.parse().ok()).collect();
            state.partition_sides = sides.iter().map(ids).collect::<Option<_>>()?;
        }
        ["asks", name, member, ref command @ ..] => {
            let client = state.clients.entry(name.to_owned()).or_default();
            client.member = member.parse().ok()?;
            client.command = command.join(" ");
            client.was_answered_earlier = false;
        }
        ["gets", name, kind, ref response @ ..] => {
            let client = state.clients.entry(name.to_owned()).or_default();
            client.was_answered_earlier = false;
            client.outcome = match kind {
                "nothing" => ClientOutcome::Pending,
                "ok" => ClientOutcome::Ok(response.join(" ")),
                _ => ClientOutcome::Error(response.join(" ")),
            };
            if client.outcome != ClientOutcome::Pending {
                scene.last_answered_client = Some(name.to_owned());
            }
        }
        _ => return None,
    }
    // Simultaneous state changes collapse into one keyframe.
    scene.keyframes.retain(|keyframe| {
        keyframe.at_ms != at_ms || matches!(keyframe.event, SceneEvent::MessageSent(_))
    });
    let event = SceneEvent::StateChanged(scene.end_state.clone());
    scene.keyframes.push(Keyframe { at_ms, event });
    Some(())
}

/// Parses a member's state from the words of a line such as `candidate:011!disk 2 =joe -ann`. This is a candidate with
/// votes from the second and third voter, a slow disk, term 2, the committed value `joe` and the uncommitted value
/// `ann`.
fn parse_member(role: &str, term: &str, writes: &[&str]) -> Option<FaqMember> {
    let (role, fault) = role.split_once('!').unwrap_or((role, ""));
    let (role, votes) = role.split_once(':').unwrap_or((role, ""));
    let write = |write: &&str| Some((write.get(1..)?.to_owned(), write.starts_with('=')));
    Some(FaqMember {
        role: FaqRole::NAMES.iter().find(|(name, _)| *name == role)?.1,
        term: term.parse().ok()?,
        granted_by_voter: votes.chars().map(|vote| vote == '1').collect(),
        fault: match fault {
            "" => None,
            "paused" => Some(NonCrashFault::Paused),
            "expired" => Some(NonCrashFault::ExpiredCertificate),
            "disk" => Some(NonCrashFault::SlowDisk),
            _ => return None,
        },
        latest_writes: writes.iter().map(write).collect::<Option<_>>()?,
    })
}

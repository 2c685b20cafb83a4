//! The scenes of a question, parsed from the rows that [`crate::view::lesson::story()`] returns and documents.

use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Leader,
    StaleLeader,
    Follower,
    Candidate,
    Learner,
    Crashed,
    RefusesToStart,
    Unstarted,
}

impl Role {
    /// The names in the rows and in the style sheets, in the order of the variants.
    const NAMES: [(&str, Role); 8] = [
        ("leader", Role::Leader),
        ("believes", Role::StaleLeader),
        ("follower", Role::Follower),
        ("candidate", Role::Candidate),
        ("learner", Role::Learner),
        ("crashed", Role::Crashed),
        ("refuses", Role::RefusesToStart),
        ("new", Role::Unstarted),
    ];

    pub fn name(self) -> &'static str {
        Role::NAMES[self as usize].0
    }

    pub fn acts_as_leader(self) -> bool {
        matches!(self, Role::Leader | Role::StaleLeader)
    }

    pub fn is_running(self) -> bool {
        !matches!(self, Role::Crashed | Role::RefusesToStart | Role::Unstarted)
    }
}

#[derive(Clone, Copy)]
pub enum Trouble {
    Paused,
    ExpiredCertificate,
    SlowDisk,
}

#[derive(Clone)]
pub struct Member {
    pub role: Role,
    pub term: u64,
    /// For a candidate, whether each voter has granted its vote.
    pub votes: Vec<bool>,
    pub trouble: Option<Trouble>,
    /// The latest values, and whether each is committed.
    pub writes: Vec<(String, bool)>,
}

#[derive(Clone, Default, PartialEq, Eq)]
pub enum Outcome {
    #[default]
    Pending,
    Ok(String),
    /// The request has failed, or its outcome is unknown.
    Error(String),
}

#[derive(Clone, Default)]
pub struct Client {
    pub member: u64,
    pub command: String,
    pub outcome: Outcome,
    /// Whether it got its response in an earlier scene.
    pub is_idle: bool,
}

#[derive(Clone, Default)]
pub struct State {
    pub members: BTreeMap<u64, Member>,
    /// The sides of the partition, or one side with all members.
    pub sides: Vec<Vec<u64>>,
    pub clients: BTreeMap<String, Client>,
}

pub struct Message {
    /// A member's id or a client's letter.
    pub from: String,
    pub to: String,
    /// `request`, `granted`, `refused` or `lost`.
    pub shape: String,
    pub term: u64,
    pub duration_ms: u64,
    pub label: String,
}

pub enum Event {
    /// The state after a change.
    Changed(State),
    Sent(Message),
}

pub struct Row {
    /// The time since the start of the scene.
    pub ms: u64,
    pub event: Event,
}

#[derive(Default)]
pub struct Scene {
    /// Starts with the state at 0 ms.
    pub rows: Vec<Row>,
    pub end: State,
    /// The letter of the client that got the scene's last response.
    pub last_answered: Option<String>,
    /// The URL fragment of the run at the end of the scene, unless the run is too long for one.
    pub link: Option<String>,
}

/// Parses the scenes. The error is the first invalid line.
pub fn parse(text: &str) -> Result<Vec<Scene>, &str> {
    let mut scenes = Vec::new();
    for line in text.trim().lines() {
        parse_line(line, &mut scenes).ok_or(line)?;
    }
    Ok(scenes)
}

fn parse_line(line: &str, scenes: &mut Vec<Scene>) -> Option<()> {
    let words: Vec<&str> = line.split(' ').collect();
    let ms = words[0].parse().ok()?;
    if words[1..] == ["scene"] {
        let mut end = scenes
            .last()
            .map(|scene| scene.end.clone())
            .unwrap_or_default();
        for client in end.clients.values_mut() {
            client.is_idle = client.outcome != Outcome::Pending;
        }
        scenes.push(Scene {
            end,
            ..Scene::default()
        });
    }
    let scene = scenes.last_mut()?;
    let state = &mut scene.end;
    match words[1..] {
        ["scene"] => {}
        ["link", link] => {
            scene.link = Some(link.to_owned());
            return Some(());
        }
        ["sends", from, to, shape, term, duration_ms, ref label @ ..] => {
            let event = Event::Sent(Message {
                from: from.to_owned(),
                to: to.to_owned(),
                shape: shape.to_owned(),
                term: term.parse().ok()?,
                duration_ms: duration_ms.parse().ok()?,
                label: label.join(" "),
            });
            scene.rows.push(Row { ms, event });
            return Some(());
        }
        ["member", id, "gone", _] => _ = state.members.remove(&id.parse().ok()?),
        ["member", id, role, term, ref writes @ ..] => {
            state
                .members
                .insert(id.parse().ok()?, parse_member(role, term, writes)?);
        }
        ["sides", ref sides @ ..] => {
            let ids = |side: &&str| side.split(',').map(|id| id.parse().ok()).collect();
            state.sides = sides.iter().map(ids).collect::<Option<_>>()?;
        }
        ["asks", name, member, ref command @ ..] => {
            let client = state.clients.entry(name.to_owned()).or_default();
            client.member = member.parse().ok()?;
            client.command = command.join(" ");
            client.is_idle = false;
        }
        ["gets", name, kind, ref response @ ..] => {
            let client = state.clients.entry(name.to_owned()).or_default();
            client.is_idle = false;
            client.outcome = match kind {
                "nothing" => Outcome::Pending,
                "ok" => Outcome::Ok(response.join(" ")),
                _ => Outcome::Error(response.join(" ")),
            };
            if client.outcome != Outcome::Pending {
                scene.last_answered = Some(name.to_owned());
            }
        }
        _ => return None,
    }
    // Changes at the same time make one row.
    scene
        .rows
        .retain(|row| row.ms != ms || matches!(row.event, Event::Sent(_)));
    let event = Event::Changed(scene.end.clone());
    scene.rows.push(Row { ms, event });
    Some(())
}

/// Parses the parts of a row such as `candidate:011!disk 2 =joe -ann`.
fn parse_member(role: &str, term: &str, writes: &[&str]) -> Option<Member> {
    let (role, trouble) = role.split_once('!').unwrap_or((role, ""));
    let (role, votes) = role.split_once(':').unwrap_or((role, ""));
    let write = |write: &&str| Some((write.get(1..)?.to_owned(), write.starts_with('=')));
    Some(Member {
        role: Role::NAMES.iter().find(|(name, _)| *name == role)?.1,
        term: term.parse().ok()?,
        votes: votes.chars().map(|vote| vote == '1').collect(),
        trouble: match trouble {
            "" => None,
            "paused" => Some(Trouble::Paused),
            "expired" => Some(Trouble::ExpiredCertificate),
            "disk" => Some(Trouble::SlowDisk),
            _ => return None,
        },
        writes: writes.iter().map(write).collect::<Option<_>>()?,
    })
}

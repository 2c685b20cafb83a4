//! The run of a lesson as the static pages play it: rows with a time in milliseconds, what happens, and to whom.
//!
//! Each step with a story is a scene. Its time begins at 0, and is not that of the run: while a message that is shown is on
//! its way, time passes slowly, and otherwise fast. The prerenderer turns these rows into keyframes.
//!
//! | row | meaning |
//! |---|---|
//! | `0 scene` | the next scene begins |
//! | `500 member 2 follower 1 =joe -ann` | from now on a member looks so: its role, its term, the latest writes in its log, committed (`=`) or only stored (`-`) |
//! | `500 member 2 candidate:011!disk 2` | the same; the second and the third voter have voted for it, and its disk is slow |
//! | `500 member 2 gone 0` | it is no member any more |
//! | `500 sides 1,2 3,4,5` | who reaches whom |
//! | `500 asks A 1 put name joe` | a client asks a member |
//! | `900 gets A ok OK` | it gets an answer (`ok`) or an error, after which a write is undone (`failed`) or perhaps done (`unknown`). `nothing`: it waits |
//! | `500 sends 1 2 request 1 650 append 4` | a message goes from one to the other, in a term, and takes so long. An answer is `granted` or `refused`, and what doesn't arrive is `lost` |
//! | `0 link #r=…` | a link to the run as it is at the end of the scene |

use quorum_cluster::{Address, Packet, TraceEventKind};
use quorum_lessons::{Lesson, play};
use quorum_script::Failure;
use quorum_sim::{FlightId, SimTime};
use quorum_timeline::{Position, Saved, Session};
use quorum_view::Names;
use quorum_view::frame;
use quorum_view::internal::client_letter;
use quorum_view::internal::flight_view;
use quorum_view::{
    BallotView, CellState, FlightView, Frame, LogRow, MemberView, MessageShape, OutcomeView,
    RoleView,
};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// How long a message is on its way, and how long nothing may happen, in milliseconds of the page.
const FLIGHT_MS: u64 = 650;
const SILENCE_MS: u64 = 350;
/// When the first thing happens in a scene, so that its sentence is seen first.
const LEAD_MS: u64 = 500;
/// The longest scene.
const SCENE_MS: u64 = 6_000;
/// The beginning of each story.
pub const STORY_BEGINS: &str = "0 scene\n";
/// How many writes of a log are shown.
const WRITES: usize = 2;
/// How many letters of a value are shown.
const LETTERS: usize = 9;

/// Everything that a scene shows, with its time in the run.
#[derive(Default)]
struct Scene {
    /// What has changed before it begins: at first everything.
    before: Vec<String>,
    changes: Vec<(SimTime, String)>,
    flights: Vec<FlightView>,
    lost: BTreeSet<FlightId>,
}

/// Plays a lesson, and returns the rows of its scenes.
///
/// # Errors
/// The statement that fails.
pub fn story(lesson: &Lesson) -> Result<String, Failure> {
    let (mut session, played) = play(lesson)?;
    let (mut rows, mut shown) = (String::new(), BTreeMap::new());
    for place in played.steps.iter().filter(|step| step.from < step.end) {
        session.seek_position(place.from);
        let is_first = rows.is_empty();
        let mut scene = scene(&mut session, place.end, &mut shown);
        // Nobody has seen what clients asked before.
        let is_client = |row: &String| row.starts_with("asks") || row.starts_with("gets");
        scene.before.retain(|row| !is_first || !is_client(row));
        scene.write(&mut rows);
        // A run that is too long for a link has none.
        if let Ok(link) = Saved::from(session.recording().truncated_to(place.end)).to_link() {
            rows += &format!("0 link {link}\n");
        }
    }
    Ok(rows)
}

/// Plays the run up to a position. `shown` has the latest row about each thing, so that only changes are told.
fn scene(session: &mut Session, end: Position, shown: &mut BTreeMap<String, String>) -> Scene {
    let mut scene = Scene::default();
    let mut told = session.trace().len();
    scene.before = news(session, shown);
    while session.steps() < end.step && session.step() {
        let now = session.now();
        let news = news(session, shown).into_iter();
        scene.changes.extend(news.map(|row| (now, row)));
        for event in session.trace().iter_from(told) {
            scene.hear(&event.fact, event.time);
        }
        told = session.trace().len();
    }
    scene.look_ahead(session, told);
    scene.choose();
    scene
}

/// What has changed since the last time.
fn news(session: &Session, shown: &mut BTreeMap<String, String>) -> Vec<String> {
    let mut rows = Vec::new();
    for (what, row) in state(&frame(session), shown) {
        if shown.get(&what) != Some(&row) {
            rows.push(format!("{what}{row}"));
            shown.insert(what, row);
        }
    }
    rows
}

/// What is to be seen at a moment: the beginning of each row, which says what it is about, and the rest.
fn state(frame: &Frame, shown: &BTreeMap<String, String>) -> Vec<(String, String)> {
    let mut rows: Vec<(String, String)> = Vec::new();
    for (member, log) in frame.members.iter().zip(&frame.log.rows) {
        let (look, term) = (look(member, frame), member.term);
        let (votes, trouble) = (votes(member), trouble(member));
        let row = format!("{look}{votes}{trouble} {term}{}", writes(member, log));
        rows.push((format!("member {} ", member.id), row));
    }
    for (id, _) in &frame.unstarted {
        rows.push((format!("member {id} "), "new 0".to_owned()));
    }
    let left = shown.keys().filter(|what| what.starts_with("member "));
    let left = left.filter(|what| !rows.iter().any(|(known, _)| known == *what));
    let left: Vec<_> = left
        .map(|what| (what.clone(), "gone 0".to_owned()))
        .collect();
    rows.extend(left);
    let sides = frame.groups.iter().map(|side| {
        let ids: Vec<String> = side.iter().map(ToString::to_string).collect();
        format!(" {}", ids.join(","))
    });
    rows.push(("sides".to_owned(), sides.collect()));
    for client in &frame.clients {
        let Some(operation) = client.operation.as_ref().or(client.last.as_ref()) else {
            continue;
        };
        let name = client_letter(client.id);
        let asked = format!("{} {}", client.member, clip(&operation.command));
        rows.push((format!("asks {name} "), asked));
        let gets = match &operation.outcome {
            OutcomeView::Pending => "nothing".to_owned(),
            OutcomeView::Done(lines) => {
                format!("ok {}", lines.last().map_or("", |line| clip(line)))
            }
            OutcomeView::Failed(message) => {
                format!("failed {}", message.trim_start_matches("Error: "))
            }
            OutcomeView::Unknown(message) => {
                format!("unknown {}", message.trim_start_matches("Error: "))
            }
        };
        rows.push((format!("gets {name} "), gets));
    }
    rows
}

/// The beginning of a command or an answer.
fn clip(text: &str) -> &str {
    const LONGEST: usize = 60;
    let end = text.char_indices().nth(LONGEST);
    end.map_or(text, |(end, _)| &text[..end])
}

/// How a member looks: its role, or why it has none.
fn look(member: &MemberView, frame: &Frame) -> &'static str {
    match member.role {
        RoleView::Crashed if member.machine.failure.is_some() => "refuses",
        RoleView::Crashed => "crashed",
        RoleView::Leader if frame.vitals.leader == Some(member.id) => "leader",
        RoleView::Leader => "believes",
        RoleView::Candidate | RoleView::PreCandidate => "candidate",
        RoleView::Follower if member.learner => "learner",
        RoleView::Follower => "follower",
    }
}

/// What is wrong with the machine of a running member: `!disk`.
fn trouble(member: &MemberView) -> &'static str {
    let machine = &member.machine;
    match member.role {
        RoleView::Crashed => "",
        _ if machine.paused => "!paused",
        _ if machine.expired => "!expired",
        _ if machine.disk_stalled || machine.disk_slow => "!disk",
        _ => "",
    }
}

/// For a candidate, which voters have voted for it, in the order of their ids: `:101`.
fn votes(member: &MemberView) -> String {
    if !matches!(member.role, RoleView::Candidate | RoleView::PreCandidate) {
        return String::new();
    }
    let ballots = member.ballots.iter().map(|(_, ballot)| match ballot {
        BallotView::Granted => '1',
        _ => '0',
    });
    [':'].into_iter().chain(ballots).collect()
}

/// The latest values that a member has: those in its log, or, after a restore, those in its store.
fn writes(member: &MemberView, log: &LogRow) -> String {
    let mut written: Vec<(&str, char, &str)> = Vec::new();
    for cell in &log.cells {
        let sign = match cell.state {
            CellState::Committed => '=',
            CellState::Stored => '-',
            _ => continue,
        };
        if let Some((key, value)) = cell.label.split_once('=') {
            written.push((key, sign, value));
        } else if let Some(deleted) = cell.label.strip_prefix("del ") {
            written.retain(|(key, ..)| *key != deleted);
        }
    }
    if written.is_empty() {
        let keys = member.keys.iter();
        written.extend(keys.map(|one| (&*one.key, '=', &*one.value)));
    }
    let latest = &written[written.len().saturating_sub(WRITES)..];
    let row = latest.iter().map(|(_, sign, value)| {
        let word = value.split(' ').next().unwrap_or_default();
        let letters: String = word.chars().take(LETTERS).collect();
        format!(" {sign}{letters}")
    });
    row.collect()
}

impl Scene {
    /// Takes a message, or learns that it was lost.
    fn hear(&mut self, fact: &TraceEventKind, now: SimTime) {
        match fact {
            TraceEventKind::Sent {
                flight,
                from,
                to,
                arrives,
                packet,
            } => {
                let is_shown = matches!(
                    **packet,
                    Packet::Raft(_) | Packet::Request { .. } | Packet::Response { .. }
                );
                if is_shown {
                    let label = Names::default().packet_label(packet);
                    let (ends, times) = ((*from, *to), (now, *arrives));
                    self.flights.push(flight_view(*flight, ends, times, label));
                }
            }
            TraceEventKind::Lost { flight, .. } => drop(self.lost.insert(*flight)),
            _ => {}
        }
    }

    /// Learns what becomes of the messages that are still on their way at the end.
    fn look_ahead(&mut self, session: &Session, told: usize) {
        let latest = self.flights.iter().map(|one| one.arrives).max();
        let later = session.branch_trace().iter_from(told);
        for event in later.take_while(|event| Some(event.time) <= latest) {
            if matches!(event.fact, TraceEventKind::Lost { .. }) {
                self.hear(&event.fact, event.time);
            }
        }
    }

    /// Keeps the first of several messages that say the same on the same way. Heartbeats are shown only where no entries are
    /// sent, and their answers only with them.
    fn choose(&mut self) {
        let sends_entries = self
            .flights
            .iter()
            .any(|one| one.label.starts_with("append"));
        let heartbeats: BTreeSet<(Address, Address, SimTime)> = { self.flights.iter() }
            .filter(|one| one.label == "heartbeat")
            .map(|one| (one.to, one.from, one.arrives))
            .collect();
        let is_asked = |one: &FlightView| {
            let mut asked = heartbeats.iter();
            asked.any(|(from, to, arrives)| {
                (*from, *to) == (one.from, one.to) && *arrives <= one.sent
            })
        };
        let mut known = BTreeSet::new();
        self.flights.retain(|one| match &*one.label {
            "heartbeat" | "✓" if sends_entries => false,
            "✓" if !is_asked(one) => false,
            label => known.insert((one.from, one.to, label.to_owned())),
        });
    }

    /// Writes the rows in the order of their times on the page.
    fn write(self, rows: &mut String) {
        let clock = Clock::new(&self);
        let mut timed: Vec<(u64, String)> = Vec::new();
        timed.extend(self.before.iter().map(|row| (0, row.clone())));
        for (time, row) in &self.changes {
            timed.push((clock.at(*time), row.clone()));
        }
        for one in &self.flights {
            let (from, to) = (clock.at(one.sent), clock.at(one.arrives));
            let [sender, receiver] = [one.from, one.to].map(name);
            let shape = match one.shape {
                _ if self.lost.contains(&one.id) => "lost",
                MessageShape::Request => "request",
                MessageShape::Granted => "granted",
                MessageShape::Refused => "refused",
            };
            let (term, takes) = (one.term.unwrap_or_default(), (to - from).max(1));
            let row = format!(
                "sends {sender} {receiver} {shape} {term} {takes} {}",
                one.label
            );
            timed.push((from, row));
        }
        timed.sort_by_key(|(ms, _)| *ms);
        rows.push_str(STORY_BEGINS);
        for (ms, row) in timed {
            // Writing to a string cannot fail.
            let _ = writeln!(rows, "{ms} {row}");
        }
    }
}

/// `1` for a member, `A` for a client.
fn name(address: Address) -> String {
    match address {
        Address::Member(id) => id.to_string(),
        Address::Client(id) => client_letter(id),
    }
}

/// When something is shown: moments of the run with their milliseconds on the page.
struct Clock(Vec<(SimTime, u64)>);

impl Clock {
    fn new(scene: &Scene) -> Clock {
        let changes = scene.changes.iter().map(|(time, _)| *time);
        let flights = scene.flights.iter().flat_map(|one| [one.sent, one.arrives]);
        let times: BTreeSet<SimTime> = changes.chain(flights).collect();
        let times: Vec<SimTime> = times.into_iter().collect();
        let lengths = scene.flights.iter().map(|one| one.arrives.since(one.sent));
        let mut lengths: Vec<u64> = lengths.collect();
        lengths.sort_unstable();
        let usual = lengths.get(lengths.len() / 2).copied().unwrap_or(1).max(1);
        let mut passed = 0;
        let mut moments = Vec::new();
        for pair in times.windows(2) {
            moments.push((pair[0], passed));
            let is_on_its_way = |one: &FlightView| one.sent <= pair[0] && pair[1] <= one.arrives;
            let longest = match scene.flights.iter().any(is_on_its_way) {
                true => FLIGHT_MS,
                false => SILENCE_MS,
            };
            passed += (pair[1].since(pair[0]) * FLIGHT_MS / usual).min(longest);
        }
        moments.extend(times.last().map(|last| (*last, passed)));
        for (_, ms) in &mut moments {
            *ms = LEAD_MS + *ms * SCENE_MS.min(passed) / passed.max(1);
        }
        Clock(moments)
    }

    fn at(&self, time: SimTime) -> u64 {
        let found = self.0.binary_search_by_key(&time, |(time, _)| *time);
        found.map_or(0, |place| self.0[place].1)
    }
}

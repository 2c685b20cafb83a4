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
const MESSAGE_FLIGHT_MS: u64 = 650;
const MAX_IDLE_MS: u64 = 350;
/// When the first thing happens in a scene, so that its sentence is seen first.
const LEAD_IN_MS: u64 = 500;
/// The longest scene.
const MAX_SCENE_MS: u64 = 6_000;
/// The beginning of each story.
pub const SCENE_HEADER: &str = "0 scene\n";
/// How many writes of a log are shown.
const MAX_WRITES_SHOWN: usize = 2;
/// How many letters of a value are shown.
const MAX_VALUE_CHARS: usize = 9;

/// Everything that a scene shows, with its time in the run.
#[derive(Default)]
struct Scene {
    /// What has changed before it begins: at first everything.
    initial_rows: Vec<String>,
    changes: Vec<(SimTime, String)>,
    flights: Vec<FlightView>,
    lost_flights: BTreeSet<FlightId>,
}

/// Plays a lesson, and returns the rows of its scenes.
///
/// # Errors
/// The statement that fails.
pub fn animation_rows(lesson: &Lesson) -> Result<String, Failure> {
    let (mut session, played) = play(lesson)?;
    let (mut rows, mut last_rows) = (String::new(), BTreeMap::new());
    for span in played.steps.iter().filter(|step| step.from < step.end) {
        session.seek_position(span.from);
        let is_first = rows.is_empty();
        let mut scene = record_scene(&mut session, span.end, &mut last_rows);
        // Nobody has seen what clients asked before.
        let is_client = |row: &String| row.starts_with("asks") || row.starts_with("gets");
        scene
            .initial_rows
            .retain(|row| !is_first || !is_client(row));
        scene.write_rows(&mut rows);
        // A run that is too long for a link has none.
        if let Ok(link) = Saved::from(session.recording().truncated_to(span.end)).to_link() {
            rows += &format!("0 link {link}\n");
        }
    }
    Ok(rows)
}

/// Plays the run up to a position. `last_rows` has the latest row about each thing, so that only changes are told.
fn record_scene(
    session: &mut Session,
    end: Position,
    last_rows: &mut BTreeMap<String, String>,
) -> Scene {
    let mut scene = Scene::default();
    let mut cursor = session.trace().len();
    scene.initial_rows = changed_rows(session, last_rows);
    while session.steps() < end.step && session.step() {
        let now = session.now();
        let changed = changed_rows(session, last_rows).into_iter();
        scene.changes.extend(changed.map(|row| (now, row)));
        for event in session.trace().iter_from(cursor) {
            scene.record_event(&event.fact, event.time);
        }
        cursor = session.trace().len();
    }
    scene.record_later_losses(session, cursor);
    scene.drop_redundant_flights();
    scene
}

/// What has changed since the last time.
fn changed_rows(session: &Session, last_rows: &mut BTreeMap<String, String>) -> Vec<String> {
    let mut rows = Vec::new();
    for (prefix, row) in state_rows(&frame(session), last_rows) {
        if last_rows.get(&prefix) != Some(&row) {
            rows.push(format!("{prefix}{row}"));
            last_rows.insert(prefix, row);
        }
    }
    rows
}

/// What is to be seen at a moment: the beginning of each row, which says what it is about, and the rest.
fn state_rows(frame: &Frame, last_rows: &BTreeMap<String, String>) -> Vec<(String, String)> {
    let mut rows: Vec<(String, String)> = Vec::new();
    for (member, log) in frame.members.iter().zip(&frame.log.rows) {
        let (role, term) = (role_name(member, frame), member.term);
        let (votes, fault) = (votes_suffix(member), fault_suffix(member));
        let row = format!("{role}{votes}{fault} {term}{}", recent_writes(member, log));
        rows.push((format!("member {} ", member.id), row));
    }
    for (id, _) in &frame.unstarted {
        rows.push((format!("member {id} "), "new 0".to_owned()));
    }
    let left = last_rows
        .keys()
        .filter(|prefix| prefix.starts_with("member "));
    let left = left.filter(|prefix| !rows.iter().any(|(known, _)| known == *prefix));
    let left: Vec<_> = left
        .map(|prefix| (prefix.clone(), "gone 0".to_owned()))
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
        let asked = format!("{} {}", client.member, truncate(&operation.command));
        rows.push((format!("asks {name} "), asked));
        let gets = match &operation.outcome {
            OutcomeView::Pending => "nothing".to_owned(),
            OutcomeView::Done(lines) => {
                format!("ok {}", lines.last().map_or("", |line| truncate(line)))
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
fn truncate(text: &str) -> &str {
    const MAX_CHARS: usize = 60;
    let end = text.char_indices().nth(MAX_CHARS);
    end.map_or(text, |(end, _)| &text[..end])
}

/// How a member looks: its role, or why it has none.
fn role_name(member: &MemberView, frame: &Frame) -> &'static str {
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
fn fault_suffix(member: &MemberView) -> &'static str {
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
fn votes_suffix(member: &MemberView) -> String {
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
fn recent_writes(member: &MemberView, log: &LogRow) -> String {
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
        written.extend(keys.map(|pair| (&*pair.key, '=', &*pair.value)));
    }
    let latest = &written[written.len().saturating_sub(MAX_WRITES_SHOWN)..];
    let row = latest.iter().map(|(_, sign, value)| {
        let word = value.split(' ').next().unwrap_or_default();
        let clipped: String = word.chars().take(MAX_VALUE_CHARS).collect();
        format!(" {sign}{clipped}")
    });
    row.collect()
}

impl Scene {
    /// Takes a message, or learns that it was lost.
    fn record_event(&mut self, event: &TraceEventKind, now: SimTime) {
        match event {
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
            TraceEventKind::Lost { flight, .. } => drop(self.lost_flights.insert(*flight)),
            _ => {}
        }
    }

    /// Learns what becomes of the messages that are still on their way at the end.
    fn record_later_losses(&mut self, session: &Session, cursor: usize) {
        let latest = self.flights.iter().map(|flight| flight.arrives).max();
        let later = session.branch_trace().iter_from(cursor);
        for event in later.take_while(|event| Some(event.time) <= latest) {
            if matches!(event.fact, TraceEventKind::Lost { .. }) {
                self.record_event(&event.fact, event.time);
            }
        }
    }

    /// Keeps the first of several messages that say the same on the same way. Heartbeats are shown only where no entries are
    /// sent, and their answers only with them.
    fn drop_redundant_flights(&mut self) {
        let sends_entries = self
            .flights
            .iter()
            .any(|flight| flight.label.starts_with("append"));
        let heartbeats: BTreeSet<(Address, Address, SimTime)> = { self.flights.iter() }
            .filter(|flight| flight.label == "heartbeat")
            .map(|flight| (flight.to, flight.from, flight.arrives))
            .collect();
        let is_heartbeat_reply = |flight: &FlightView| {
            let mut asked = heartbeats.iter();
            asked.any(|(from, to, arrives)| {
                (*from, *to) == (flight.from, flight.to) && *arrives <= flight.sent
            })
        };
        let mut known = BTreeSet::new();
        self.flights.retain(|flight| match &*flight.label {
            "heartbeat" | "✓" if sends_entries => false,
            "✓" if !is_heartbeat_reply(flight) => false,
            label => known.insert((flight.from, flight.to, label.to_owned())),
        });
    }

    /// Writes the rows in the order of their times on the page.
    fn write_rows(self, rows: &mut String) {
        let clock = TimeMap::new(&self);
        let mut timed: Vec<(u64, String)> = Vec::new();
        timed.extend(self.initial_rows.iter().map(|row| (0, row.clone())));
        for (time, row) in &self.changes {
            timed.push((clock.animation_ms(*time), row.clone()));
        }
        for flight in &self.flights {
            let (from, to) = (
                clock.animation_ms(flight.sent),
                clock.animation_ms(flight.arrives),
            );
            let [sender, receiver] = [flight.from, flight.to].map(address_label);
            let shape = match flight.shape {
                _ if self.lost_flights.contains(&flight.id) => "lost",
                MessageShape::Request => "request",
                MessageShape::Granted => "granted",
                MessageShape::Refused => "refused",
            };
            let (term, duration) = (flight.term.unwrap_or_default(), (to - from).max(1));
            let row = format!(
                "sends {sender} {receiver} {shape} {term} {duration} {}",
                flight.label
            );
            timed.push((from, row));
        }
        timed.sort_by_key(|(ms, _)| *ms);
        rows.push_str(SCENE_HEADER);
        for (ms, row) in timed {
            // Writing to a string cannot fail.
            let _ = writeln!(rows, "{ms} {row}");
        }
    }
}

/// `1` for a member, `A` for a client.
fn address_label(address: Address) -> String {
    match address {
        Address::Member(id) => id.to_string(),
        Address::Client(id) => client_letter(id),
    }
}

/// When something is shown: moments of the run with their milliseconds on the page.
struct TimeMap(Vec<(SimTime, u64)>);

impl TimeMap {
    fn new(scene: &Scene) -> TimeMap {
        let changes = scene.changes.iter().map(|(time, _)| *time);
        let flights = scene
            .flights
            .iter()
            .flat_map(|flight| [flight.sent, flight.arrives]);
        let times: BTreeSet<SimTime> = changes.chain(flights).collect();
        let times: Vec<SimTime> = times.into_iter().collect();
        let lengths = scene
            .flights
            .iter()
            .map(|flight| flight.arrives.since(flight.sent));
        let mut lengths: Vec<u64> = lengths.collect();
        lengths.sort_unstable();
        let median = lengths.get(lengths.len() / 2).copied().unwrap_or(1).max(1);
        let mut elapsed = 0;
        let mut points = Vec::new();
        for pair in times.windows(2) {
            points.push((pair[0], elapsed));
            let is_in_flight =
                |flight: &FlightView| flight.sent <= pair[0] && pair[1] <= flight.arrives;
            let longest = if scene.flights.iter().any(is_in_flight) {
                MESSAGE_FLIGHT_MS
            } else {
                MAX_IDLE_MS
            };
            elapsed += (pair[1].since(pair[0]) * MESSAGE_FLIGHT_MS / median).min(longest);
        }
        points.extend(times.last().map(|last| (*last, elapsed)));
        for (_, ms) in &mut points {
            *ms = LEAD_IN_MS + *ms * MAX_SCENE_MS.min(elapsed) / elapsed.max(1);
        }
        TimeMap(points)
    }

    fn animation_ms(&self, time: SimTime) -> u64 {
        let found = self.0.binary_search_by_key(&time, |(time, _)| *time);
        found.map_or(0, |index| self.0[index].1)
    }
}

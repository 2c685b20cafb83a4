//! Converts a lesson's simulation run into the animation on its static FAQ page. The output is text rows, each a time
//! in milliseconds and an event, which the prerenderer turns into keyframes.
//!
//! Each scripted step is a scene with its own clock, which starts at 0. Simulated time is slowed down while a visible
//! message is in flight, and sped up otherwise.
//!
//! | row | meaning |
//! |---|---|
//! | `0 scene` | the next scene starts |
//! | `500 member 2 follower 1 =joe -ann` | a member's new state: role, term and latest writes, committed (`=`) or only persisted (`-`) |
//! | `500 member 2 candidate:011!disk 2` | a candidate that has the votes of the second and third voter, and a slow disk |
//! | `500 member 2 gone 0` | the member was removed |
//! | `500 sides 1,2 3,4,5` | the sides of a network partition |
//! | `500 asks A 1 put name joe` | a client sends a request to a member |
//! | `900 gets A ok OK` | the client's outcome: `ok`, `failed` (no effect), `unknown` (indeterminate) or `nothing` (pending) |
//! | `500 sends 1 2 request 1 650 append 4` | a message: sender, receiver, shape (`request`, `granted`, `refused` or `lost`), term, duration and label |
//! | `0 link #r=…` | a link that opens the run at the end of the scene |

use quorum_cluster::{Address, Packet, TraceEventKind};
use quorum_lessons::{Lesson, play};
use quorum_script::Failure;
use quorum_sim::{FlightId, SimTime};
use quorum_timeline::{Position, Saved, Session};
use quorum_view::internal::{client_letter, flight_view};
use quorum_view::{
    BallotView, CellState, FlightView, Frame, LogRow, MemberView, MessageShape, Names, OutcomeView,
    RoleView, frame,
};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// The animation time that a message with the median latency spends in flight.
const MESSAGE_FLIGHT_MS: u64 = 650;
/// The longest pause between two events in the animation while no message is in flight.
const MAX_IDLE_MS: u64 = 350;
/// The delay before a scene's first event, so that the viewer sees the caption first.
const LEAD_IN_MS: u64 = 500;
/// The maximum duration of a scene after its lead-in. Longer scenes are sped up.
const MAX_SCENE_MS: u64 = 6_000;
/// The row that starts each scene in the output of [`animation_rows`].
pub const SCENE_HEADER: &str = "0 scene\n";
const MAX_WRITES_SHOWN: usize = 2;
const MAX_VALUE_CHARS: usize = 9;

/// The events of one scene (one scripted lesson step) of an FAQ animation, in simulated time.
#[derive(Default)]
struct Scene {
    /// The output lines that set the cluster's state at the start of the scene. The first scene lists the complete
    /// state, and later scenes only the changes.
    initial_state_rows: Vec<String>,
    timed_state_rows: Vec<(SimTime, String)>,
    flights: Vec<FlightView>,
    lost_flights: BTreeSet<FlightId>,
}

/// Runs a lesson's script and returns the text rows that describe its FAQ page animation, one scene per scripted step.
///
/// # Errors
/// Returns the failure if a statement of the script fails.
pub fn animation_rows(lesson: &Lesson) -> Result<String, Failure> {
    let (mut session, played) = play(lesson)?;
    let (mut rows, mut last_rows) = (String::new(), BTreeMap::new());
    for span in played.steps.iter().filter(|step| step.from < step.end) {
        session.seek_position(span.from);
        let is_first = rows.is_empty();
        let mut scene = record_scene(&mut session, span.end, &mut last_rows);
        // Omit client requests from the setup script, which the viewer has not seen.
        let is_client = |row: &String| row.starts_with("asks") || row.starts_with("gets");
        if is_first {
            scene.initial_state_rows.retain(|row| !is_client(row));
        }
        scene.append_rows_to(&mut rows);
        // Omit the link if the run is too long to fit in a URL.
        if let Ok(link) = Saved::from(session.recording().truncated_to(span.end)).to_link() {
            rows += &format!("0 link {link}\n");
        }
    }
    Ok(rows)
}

/// Advances `session` to `end` and records the events as an animation scene. Only state changes are recorded:
/// `last_rows` holds the last recorded state of each member, each client and the network partition.
fn record_scene(
    session: &mut Session,
    end: Position,
    last_rows: &mut BTreeMap<String, String>,
) -> Scene {
    let mut scene = Scene::default();
    let mut cursor = session.trace().len();
    scene.initial_state_rows = changed_rows(session, last_rows);
    while session.steps() < end.step && session.step() {
        let now = session.now();
        let changed = changed_rows(session, last_rows).into_iter();
        scene.timed_state_rows.extend(changed.map(|row| (now, row)));
        for event in session.trace().iter_from(cursor) {
            scene.record_send_or_loss(&event.fact, event.time);
        }
        cursor = session.trace().len();
    }
    scene.record_later_losses(session, cursor);
    scene.drop_redundant_flights();
    scene
}

/// Returns an animation output line for each member, client or partition state that has changed. `last_rows` holds the
/// previous states, and is updated.
fn changed_rows(session: &Session, last_rows: &mut BTreeMap<String, String>) -> Vec<String> {
    let mut rows = Vec::new();
    for (prefix, row) in encode_state(&frame(session), last_rows) {
        if last_rows.get(&prefix) != Some(&row) {
            rows.push(format!("{prefix}{row}"));
            last_rows.insert(prefix, row);
        }
    }
    rows
}

/// Describes the cluster state in `frame` as animation output lines. Each is split into `(subject, state)`, such as
/// `("member 2 ", "follower 1")`.
fn encode_state(frame: &Frame, last_rows: &BTreeMap<String, String>) -> Vec<(String, String)> {
    let mut rows: Vec<(String, String)> = Vec::new();
    for (member, log) in frame.members.iter().zip(&frame.log.rows) {
        let (role, term) = (role_keyword(member, frame), member.term);
        let (votes, fault) = (votes_suffix(member), fault_suffix(member));
        let row = format!(
            "{role}{votes}{fault} {term}{}",
            recent_writes_suffix(member, log)
        );
        rows.push((format!("member {} ", member.id), row));
    }
    for (id, _) in &frame.unstarted {
        rows.push((format!("member {id} "), "new 0".to_owned()));
    }
    for prefix in last_rows.keys() {
        if prefix.starts_with("member ") && !rows.iter().any(|(known, _)| known == prefix) {
            rows.push((prefix.clone(), "gone 0".to_owned()));
        }
    }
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
            OutcomeView::Failed(error) => format!("failed {}", error.trim_start_matches("Error: ")),
            OutcomeView::Unknown(error) => {
                format!("unknown {}", error.trim_start_matches("Error: "))
            }
        };
        rows.push((format!("gets {name} "), gets));
    }
    rows
}

fn truncate(text: &str) -> &str {
    const MAX_CHARS: usize = 60;
    let end = text.char_indices().nth(MAX_CHARS);
    end.map_or(text, |(end, _)| &text[..end])
}

/// Returns the keyword for a member's role in the animation output, such as `follower`. The keyword for a stale leader
/// is `believes`, and the keyword for a member that failed to start is `refuses`.
fn role_keyword(member: &MemberView, frame: &Frame) -> &'static str {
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

/// Returns the suffix that marks a running member's fault, such as `!disk`, or "" if there is none.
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

/// Returns a candidate's votes as one digit per voter in ID order, such as `:101`, or "" for any other role.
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

/// Formats the latest values written on a member, as in ` =joe -ann` (`=` is committed, `-` only persisted). Reads the
/// Raft log, or the key-value store if the log has no writes, as after a snapshot restore.
fn recent_writes_suffix(member: &MemberView, log: &LogRow) -> String {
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
    /// Records a sent message, or the loss of one. Other trace events are ignored.
    fn record_send_or_loss(&mut self, event: &TraceEventKind, now: SimTime) {
        match event {
            TraceEventKind::Sent {
                flight,
                from,
                to,
                arrives,
                packet,
            } => {
                if let Packet::Raft(_) | Packet::Request { .. } | Packet::Response { .. } = **packet
                {
                    let label = Names::default().packet_label(packet);
                    let (ends, times) = ((*from, *to), (now, *arrives));
                    self.flights.push(flight_view(*flight, ends, times, label));
                }
            }
            TraceEventKind::Lost { flight, .. } => drop(self.lost_flights.insert(*flight)),
            _ => {}
        }
    }

    /// Marks the messages still in flight at the end of the scene as lost if the trace after `cursor` shows their loss.
    fn record_later_losses(&mut self, session: &Session, cursor: usize) {
        let latest = self.flights.iter().map(|flight| flight.arrives).max();
        let later = session.branch_trace().iter_from(cursor);
        for event in later.take_while(|event| Some(event.time) <= latest) {
            if matches!(event.fact, TraceEventKind::Lost { .. }) {
                self.record_send_or_loss(&event.fact, event.time);
            }
        }
    }

    /// Removes messages that would clutter the animation. Keeps only the first message with a given sender, receiver
    /// and label. Drops all heartbeats if the scene sends log entries, and drops any heartbeat response whose heartbeat
    /// isn't shown.
    fn drop_redundant_flights(&mut self) {
        let is_append = |flight: &FlightView| flight.label.starts_with("append");
        let sends_entries = self.flights.iter().any(is_append);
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

    /// Appends the scene's rows to `rows`, sorted by animation time.
    fn append_rows_to(self, rows: &mut String) {
        let clock = TimeMap::new(&self);
        let mut timed: Vec<(u64, String)> = Vec::new();
        timed.extend(self.initial_state_rows.iter().map(|row| (0, row.clone())));
        for (time, row) in &self.timed_state_rows {
            timed.push((clock.animation_ms(*time), row.clone()));
        }
        for flight in &self.flights {
            let [from, to] = [flight.sent, flight.arrives].map(|time| clock.animation_ms(time));
            let [sender, receiver] = [flight.from, flight.to].map(address_label);
            let shape = match flight.shape {
                _ if self.lost_flights.contains(&flight.id) => "lost",
                MessageShape::Request => "request",
                MessageShape::Granted => "granted",
                MessageShape::Refused => "refused",
            };
            let (term, duration) = (flight.term.unwrap_or_default(), (to - from).max(1));
            let label = &flight.label;
            let row = format!("sends {sender} {receiver} {shape} {term} {duration} {label}");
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

/// Returns an address as the animation rows write it: `1` for a member, `A` for a client.
fn address_label(address: Address) -> String {
    match address {
        Address::Member(id) => id.to_string(),
        Address::Client(id) => client_letter(id),
    }
}

/// A sorted map from the simulated time of each event in a scene to its animation time in milliseconds.
struct TimeMap(Vec<(SimTime, u64)>);

impl TimeMap {
    fn new(scene: &Scene) -> TimeMap {
        let flights = || scene.flights.iter();
        let changes = scene.timed_state_rows.iter().map(|(time, _)| *time);
        let ends = flights().flat_map(|flight| [flight.sent, flight.arrives]);
        let times: BTreeSet<SimTime> = changes.chain(ends).collect();
        let times: Vec<SimTime> = times.into_iter().collect();
        let lengths = flights().map(|flight| flight.arrives.since(flight.sent));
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

//! Who is a witness of what, from when to when. A member repeats a line as long as something lasts, and another line may
//! say that it is over: together they are one [`Episode`]. The conclusions are drawn from these.

use super::log_event::{LogEvent, LoggedRole, PeerError, Record, SlowOp, Symptom, VoteReply};
use super::members::MemberLog;
use super::processes::ProcessLog;
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use std::collections::HashMap;

/// While something lasts, etcd says so at least this often, in microseconds.
pub const LOG_REPEAT_US: i64 = 7 * SECOND;
/// Connections that break this shortly before a long log ends, in microseconds, are ignored: members are often stopped to
/// save their logs.
pub const SHUTDOWN_GRACE_US: i64 = 3 * SECOND;

#[derive(Clone, Debug)]
pub struct Episode<'a> {
    pub symptom: Symptom,
    /// The witnesses: one, unless several agree.
    pub observers: Vec<usize>,
    /// The member that it is about; `None` if it is about the cluster, or no line names the member.
    pub subject: Option<usize>,
    /// The lines that say it, in order. There is at least one.
    pub lines: Vec<&'a Record>,
    /// The time of the first line, and until when it lasted for certain by these lines.
    pub from: Timestamp,
    pub last_seen: Timestamp,
    /// The line that says that it is over.
    pub end_line: Option<&'a Record>,
    /// Until when a witness would have said more.
    pub observed_until: Timestamp,
    /// Whether a witness logs more than warnings. Otherwise a missing line proves nothing.
    pub has_info_lines: bool,
    /// Whether the process of the witness, or the cluster, had only just started. Then it has to find the others first.
    pub is_starting: bool,
    /// After this time without a line, in microseconds, it is over.
    max_gap_us: i64,
}

/// What a line is a witness of, and about whom. `own_id`: the id of its writer.
fn event_symptom(event: LogEvent, own_id: u64, has_leader: bool) -> Option<(Symptom, u64)> {
    Some(match event {
        LogEvent::Misses { peer, why } | LogEvent::HasMissed { peer, why }
            if why != PeerError::Stopping =>
        {
            (Symptom::PeerUnreachable, peer)
        }
        LogEvent::Closes | LogEvent::Misses { .. } | LogEvent::HasMissed { .. } => {
            (Symptom::Unknown(0), 0)
        }
        LogEvent::Unannounced if has_leader => (Symptom::Stalled, own_id),
        LogEvent::Unannounced
        | LogEvent::Campaigns { .. }
        | LogEvent::Becomes(LoggedRole::PreCandidate | LoggedRole::Candidate, _)
        | LogEvent::Asks(_)
        | LogEvent::StepsDown
        | LogEvent::Follows { leader: 0, .. } => (Symptom::Leaderless, own_id),
        LogEvent::Answers(ballot, VoteReply::Ignored) => (Symptom::Ignored, ballot.peer),
        LogEvent::Answers(ballot, _) if !ballot.pre && !has_leader => (Symptom::Leaderless, own_id),
        LogEvent::Slow(SlowOp::Read, _) => (Symptom::SlowReads, own_id),
        LogEvent::Slow(..) => (Symptom::Slow, own_id),
        LogEvent::Lives { id, joins, .. } if joins && id != own_id => (Symptom::MemberAdded, id),
        LogEvent::Tells {
            topic: symptom,
            peer,
            ..
        } => match symptom {
            Symptom::Leaderless | Symptom::Stalled | Symptom::Defragmented => (symptom, own_id),
            Symptom::Full | Symptom::Corrupt => (symptom, 0),
            _ => (symptom, peer),
        },
        _ => return None,
    })
}

/// The member from which a line has heard, so that its process ran.
pub fn contacted_by(event: LogEvent) -> Option<u64> {
    match event {
        LogEvent::Reaches { peer }
        | LogEvent::IsBehind { peer, .. }
        | LogEvent::TakesOver { peer, .. }
        | LogEvent::GotStore { peer, .. }
        | LogEvent::Follows { leader: peer, .. } => Some(peer),
        LogEvent::Answers(ballot, _) | LogEvent::Hears(ballot, _) => Some(ballot.peer),
        _ => None,
    }
}

/// After this time without a line, in microseconds, the next one tells of something new.
fn max_gap_us(symptom: Symptom, election: i64) -> i64 {
    match symptom {
        // Etcd checks a connection every 30 seconds, and every 5 seconds once it has failed.
        Symptom::PeerUnreachable => 40 * SECOND,
        Symptom::MemberAdded | Symptom::Removed => 60 * SECOND,
        Symptom::Stalled => 15 * SECOND,
        Symptom::Ignored => 2 * election + SECOND,
        Symptom::Slow => 5 * SECOND,
        Symptom::Defragmented => 0,
        _ => i64::MAX / 2,
    }
}

/// When it began what a line tells of. Etcd logs a slow operation when it ends.
pub fn operation_start(record: &Record) -> Timestamp {
    match record.event {
        LogEvent::Slow(_, us) => record.at - us,
        _ => record.at,
    }
}

/// Why a line says that another member was not reached.
pub fn peer_error(record: &Record) -> PeerError {
    match record.event {
        LogEvent::Misses { why, .. } | LogEvent::HasMissed { why, .. } => why,
        _ => PeerError::Other,
    }
}

impl<'a> Episode<'a> {
    pub fn has_event(&self, event: LogEvent) -> bool {
        self.lines.iter().any(|line| line.event == event)
    }

    /// When the witness asked for votes.
    pub fn campaign_times(&self) -> impl Iterator<Item = Timestamp> {
        let is_try = |line: &&&Record| matches!(line.event, LogEvent::Campaigns { .. });
        self.lines.iter().filter(is_try).map(|line| line.at)
    }

    /// Why a member was not reached: the first reason that is logged. Later ones can be those of new connections.
    pub fn first_error(&self) -> PeerError {
        let early = self
            .lines
            .iter()
            .take_while(|line| line.at - self.from <= SECOND);
        let why = early
            .map(|line| peer_error(line))
            .find(|why| *why != PeerError::Other);
        why.unwrap_or(PeerError::Other)
    }

    /// When it was over; `None` if it lasts as long as it is watched. If no line tells when: the latest possible time,
    /// and the earliest one.
    pub fn end_bounds(&self) -> (Option<Timestamp>, Option<Timestamp>) {
        let last = self.last_seen;
        // A new connection would be logged, but not that an old one works again.
        let would_log = self.has_info_lines && self.first_error() <= PeerError::Refused;
        match self.end_line {
            Some(end) if matches!(end.event, LogEvent::Misses { .. }) => (Some(end.at), Some(last)),
            Some(end) => (Some(end.at), None),
            None if would_log || self.observed_until - last < LOG_REPEAT_US => (None, None),
            None => (
                Some(self.observed_until.min(last + self.max_gap_us)),
                Some(last),
            ),
        }
    }

    /// Until when it lasted for certain.
    pub fn earliest_end(&self) -> Timestamp {
        let (until, earliest) = self.end_bounds();
        earliest.or(until).unwrap_or(self.observed_until)
    }

    /// Takes the next line about the same. Returns false if that begins a new testimony.
    fn try_extend(&mut self, line: &'a Record) -> bool {
        let silence = operation_start(line) - self.lines[self.lines.len() - 1].at;

        // Only a connection that was made can break, so the member was back before. Nor does a machine that is away
        // show its certificate.
        let was_back = match peer_error(line) {
            PeerError::Certificate => self.first_error() != PeerError::Certificate,
            why => why < PeerError::Refused && silence > 2 * SECOND,
        };
        match self.end_line {
            // Lines of the last moment come late.
            Some(end) => return line.at - end.at < SECOND && self.symptom != Symptom::Leaderless,
            None if silence > self.max_gap_us => return false,
            None if was_back => {
                self.end_line = Some(line);
                return false;
            }
            None => {}
        }
        // A check that is reported has failed up to 5 seconds earlier.
        let age = 5 * SECOND * i64::from(matches!(line.event, LogEvent::HasMissed { .. }));
        self.last_seen = self.last_seen.max(line.at - age);
        self.lines.push(line);
        true
    }
}

/// Everything that one member is a witness of.
pub fn find_episodes<'a>(
    logs: &[MemberLog],
    by: usize,
    processes: &[ProcessLog<'a>],
    election: i64,
) -> Vec<Episode<'a>> {
    let (id, has_info_lines) = (logs[by].id, logs[by].has_info_lines());
    let leaderless = (Symptom::Leaderless, id);
    let end = processes.last().map_or(0, |process| process.last().at);
    let mut episodes: Vec<Episode<'a>> = Vec::new();
    // The latest testimony about each topic and member, and when it last heard from each member.
    let mut latest: HashMap<(Symptom, u64), usize> = HashMap::new();
    let mut contacts: HashMap<u64, Timestamp> = HashMap::new();
    let lines = processes.iter().flat_map(|process| process.records);
    let last_contacts: HashMap<u64, Timestamp> = lines
        .filter_map(|line| Some((contacted_by(line.event)?, line.at)))
        .collect();
    for process in processes {
        latest.remove(&leaderless);
        let (mut has_leader, ready) = (false, process.ready_at());
        let closes = process.find(|event| {
            matches!(
                event,
                LogEvent::ToldToStop(_) | LogEvent::Fails(_) | LogEvent::GotStore { .. }
            )
        });
        for line in process.records {
            let ended = match line.event {
                LogEvent::Runs => continue,
                LogEvent::Follows { leader: 1.., .. }
                | LogEvent::Becomes(LoggedRole::Leader, _)
                | LogEvent::Ready => Some(leaderless),
                LogEvent::Disarmed(symptom) => Some((symptom, 0)),
                _ => None,
            };
            contacts.extend(contacted_by(line.event).map(|peer| (peer, line.at)));
            let reached = contacted_by(line.event).map(|peer| (Symptom::PeerUnreachable, peer));
            for index in [ended, reached]
                .map(|key| latest.get(&key?))
                .into_iter()
                .flatten()
            {
                episodes[*index].end_line.get_or_insert(line);
            }
            let key = event_symptom(line.event, id, has_leader);
            has_leader = (has_leader || ended == Some(leaderless)) && key != Some(leaderless);
            let Some((symptom, subject)) = key else {
                continue;
            };
            let is_starting = process.has_start && ready.is_none_or(|ready| ready > line.at);
            let is_old = match (symptom, line.event) {
                // A process closes its connections when it stops, and after a snapshot.
                (_, LogEvent::Closes) => closes.is_some() || is_starting,
                (Symptom::Unknown(_), LogEvent::Misses { peer, .. }) => {
                    let is_back = last_contacts.get(&peer) > Some(&(line.at - 10 * SECOND));
                    is_back || closes.is_some() || is_starting
                }
                // After a member is back, etcd repeats for some seconds that its checks have failed.
                (_, LogEvent::HasMissed { .. }) => contacts
                    .get(&subject)
                    .is_some_and(|at| line.at - at < 10 * SECOND),
                // A process that starts logs all earlier changes of the members again, until it is ready.
                (Symptom::MemberAdded | Symptom::Removed, _) => {
                    ready.map_or(process.has_start, |ready| line.at <= ready + SECOND)
                }
                _ => false,
            };
            let open = latest.get(&(symptom, subject));
            if is_old || open.is_some_and(|open| episodes[*open].try_extend(line)) {
                continue;
            }
            latest.insert((symptom, subject), episodes.len());
            let own_end = (symptom == Symptom::Leaderless).then_some(process.last().at);
            episodes.push(Episode {
                symptom,
                observers: vec![by],
                subject: logs.iter().position(|log| log.id == subject),
                lines: vec![line],
                from: line.at,
                last_seen: line.at,
                end_line: None,
                observed_until: own_end.unwrap_or(end),
                has_info_lines,
                max_gap_us: max_gap_us(symptom, election),
                is_starting: is_starting || line.event == LogEvent::Campaigns { term: 1 },
            });
        }
    }
    episodes.retain(|episode| {
        let broke = matches!(
            episode.first_error(),
            PeerError::Ended | PeerError::Left | PeerError::Other
        );
        let is_last = end - episode.from < SHUTDOWN_GRACE_US
            && end - processes[0].first().at > SHUTDOWN_GRACE_US;
        !(is_last && broke && matches!(episode.lines[0].event, LogEvent::Misses { .. }))
    });
    episodes
}

/// Joins the testimonies of different witnesses about the same thing at the same time. They have one topic, and come in
/// order of time.
pub fn merge_episodes<'a>(episodes: &[Episode<'a>]) -> Vec<Episode<'a>> {
    let mut joined: Vec<Episode<'a>> = Vec::new();
    for next in episodes {
        let lasts = |known: &&mut Episode<'_>| match (known.end_line, known.symptom) {
            (Some(end), _) => next.from <= end.at,
            (None, Symptom::PeerUnreachable) => next.from <= known.last_seen + LOG_REPEAT_US,
            (None, _) => next.from <= known.last_seen + known.max_gap_us,
        };
        let known = joined
            .iter_mut()
            .rfind(|known| known.subject == next.subject);
        let Some(known) = known
            .filter(lasts)
            .filter(|known| known.observers != next.observers)
        else {
            joined.push(next.clone());
            continue;
        };
        known.observers.extend(&next.observers);
        known.observers.shared_sort();
        known.observers.dedup();
        known.lines.extend(&next.lines);
        known.lines.shared_sort_by_key(|line| line.at);
        let ends = known.end_line.into_iter().chain(next.end_line);
        known.end_line = ends.min_by_key(|end| end.at);
        (known.last_seen, known.observed_until) = (
            known.last_seen.max(next.last_seen),
            known.observed_until.max(next.observed_until),
        );
        known.has_info_lines |= next.has_info_lines;
    }
    joined
}

//! Merges a member's repeated log lines into one [`Episode`] per symptom. etcd repeats a line while a condition lasts,
//! and may log another line when it ends. Findings are derived from episodes.

use super::log_event::{LogEvent, LoggedRole, PeerError, Record, SlowOp, Symptom, VoteReply};
use super::members::MemberLog;
use super::processes::ProcessLog;
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use std::collections::HashMap;

/// The longest interval at which etcd repeats a log line while a condition lasts.
pub(crate) const LOG_REPEAT_US: i64 = 7 * SECOND;
/// The period at the end of a log in which broken connections are ignored. Operators often stop etcd to collect logs.
pub(crate) const LOG_END_GRACE_US: i64 = 3 * SECOND;

/// A continuous period in which one or more members logged the same symptom.
#[derive(Clone, Debug)]
pub(crate) struct Episode<'a> {
    pub symptom: Symptom,
    /// The indices of the members that logged the symptom. There are several only after `merge_episodes`.
    pub observers: Vec<usize>,
    /// The index of the member that the symptom is about, or `None` if it concerns the cluster or names no member.
    pub subject_member: Option<usize>,
    /// The log lines that report the symptom, in chronological order. Never empty.
    pub lines: Vec<&'a Record>,
    /// The time of the first log line that reports the symptom. `last_seen` is the latest time at which the symptom is
    /// known to have been present.
    pub from: Timestamp,
    pub last_seen: Timestamp,
    /// The log line that shows the end of the symptom, if any.
    pub recovery_line: Option<&'a Record>,
    /// The time at which the reporting members' logs end; nothing is known about the symptom afterwards. For
    /// `Symptom::Leaderless`, it is the time of the reporting etcd process's last line, even if etcd restarted later.
    pub observed_until: Timestamp,
    /// Whether a reporting member's log has info-level lines. In a log of only warnings, a missing line proves nothing.
    pub has_info_lines: bool,
    /// Whether the symptom began while the reporting member was starting up, or in the cluster's very first election.
    pub is_during_startup: bool,
    /// The longest gap between two log lines of the same episode.
    max_gap_us: i64,
}

/// Returns the symptom that `event` reports and the affected member's ID. `own_id` is the member that logged `event`.
/// `has_leader` is `None` until the process has logged whether it has a leader.
fn event_symptom(event: LogEvent, own_id: u64, has_leader: Option<bool>) -> Option<(Symptom, u64)> {
    Some(match event {
        LogEvent::PeerConnectionFailed { peer, error }
        | LogEvent::PeerProbeFailed { peer, error } => match error {
            PeerError::Stopping => return None,
            _ => (Symptom::PeerUnreachable, peer),
        },
        // Publishing also times out while the member has a leader, for example during a snapshot transfer.
        LogEvent::PublishFailed if has_leader != Some(false) => (Symptom::RequestTimeouts, own_id),
        LogEvent::PublishFailed
        | LogEvent::ElectionStarted { .. }
        | LogEvent::RoleChanged(LoggedRole::PreCandidate | LoggedRole::Candidate, _)
        | LogEvent::VoteRequestSent(_)
        | LogEvent::StepsDown
        | LogEvent::LeaderChanged { leader: 0, .. } => (Symptom::Leaderless, own_id),
        LogEvent::VoteRequestHandled(ballot, VoteReply::Ignored) => {
            (Symptom::VoteRequestIgnored, ballot.peer)
        }
        LogEvent::VoteRequestHandled(ballot, _)
            if !ballot.is_pre_vote && has_leader != Some(true) =>
        {
            (Symptom::Leaderless, own_id)
        }
        LogEvent::Slow(SlowOp::Read, _) => (Symptom::SlowReads, own_id),
        LogEvent::Slow(..) => (Symptom::Slow, own_id),
        LogEvent::PeerUrls { id, is_added, .. } if is_added && id != own_id => {
            (Symptom::MemberAdded, id)
        }
        LogEvent::SymptomReported { symptom, peer, .. } => match symptom {
            Symptom::Leaderless | Symptom::RequestTimeouts | Symptom::Defragmented => {
                (symptom, own_id)
            }
            Symptom::NoSpace | Symptom::Corrupt => (symptom, 0),
            _ => (symptom, peer),
        },
        _ => return None,
    })
}

/// Returns the sender's ID if `event` shows that a message arrived from a peer, which proves that the peer was running.
pub(crate) fn heard_from_id(event: LogEvent) -> Option<u64> {
    match event {
        LogEvent::PeerConnected { peer }
        | LogEvent::HigherTermSeen { peer, .. }
        | LogEvent::TimeoutNowReceived { peer, .. }
        | LogEvent::SnapshotReceiveStarted { peer }
        | LogEvent::SnapshotReceived { peer, .. }
        | LogEvent::LeaderChanged { leader: peer, .. } => Some(peer),
        LogEvent::VoteRequestHandled(ballot, _) | LogEvent::VoteResponseReceived(ballot, _) => {
            Some(ballot.peer)
        }
        _ => None,
    }
}

/// Returns the gap between log lines after which `symptom` starts a new episode. `election` is the logged election
/// timeout, or 0.
fn max_gap_us(symptom: Symptom, election: i64) -> i64 {
    match symptom {
        // etcd probes a connection every 30 seconds, and every 5 seconds after a failure.
        Symptom::PeerUnreachable => 40 * SECOND,
        Symptom::MemberAdded | Symptom::MemberRemoved => 60 * SECOND,
        Symptom::RequestTimeouts => 15 * SECOND,
        // k3s and RKE2 set the timeout to 5 seconds.
        Symptom::VoteRequestIgnored if election == 0 => 11 * SECOND,
        Symptom::VoteRequestIgnored => 2 * election + SECOND,
        Symptom::Slow => 5 * SECOND,
        Symptom::Defragmented => 0,
        _ => i64::MAX / 2,
    }
}

/// Returns the start time of the operation in `record`. etcd logs a slow operation only when it ends.
pub(crate) fn operation_start(record: &Record) -> Timestamp {
    match record.event {
        LogEvent::Slow(_, us) => record.at - us,
        _ => record.at,
    }
}

/// Returns the connection error in `record`, or `PeerError::Other` if it has none.
pub(crate) fn peer_error(record: &Record) -> PeerError {
    match record.event {
        LogEvent::PeerConnectionFailed { error, .. } | LogEvent::PeerProbeFailed { error, .. } => {
            error
        }
        _ => PeerError::Other,
    }
}

impl<'a> Episode<'a> {
    pub(crate) fn has_event(&self, event: LogEvent) -> bool {
        self.lines.iter().any(|line| line.event == event)
    }

    /// Returns the times of the episode's log lines that report the start of an election.
    pub(crate) fn campaign_times(&self) -> impl Iterator<Item = Timestamp> {
        let is_campaign = |line: &&&Record| matches!(line.event, LogEvent::ElectionStarted { .. });
        self.lines.iter().filter(is_campaign).map(|line| line.at)
    }

    /// Returns the first specific connection error of the episode. Later errors may come from reconnection attempts.
    pub(crate) fn first_error(&self) -> PeerError {
        let is_early = |line: &&Record| line.at - self.from <= SECOND;
        let early = self.lines.iter().copied().take_while(is_early);
        let error = early
            .map(peer_error)
            .find(|error| *error != PeerError::Other);
        error.unwrap_or(PeerError::Other)
    }

    /// Returns `(latest, earliest)`, the bounds on when the symptom ended. `latest` is `None` if the symptom is still
    /// ongoing. `earliest` is `None` unless the end time is uncertain.
    pub(crate) fn end_bounds(&self) -> (Option<Timestamp>, Option<Timestamp>) {
        let last = self.last_seen;
        // etcd logs a new connection, but not the recovery of an existing one.
        let would_log = self.has_info_lines && self.first_error() <= PeerError::Refused;
        match self.recovery_line {
            Some(end) if matches!(end.event, LogEvent::PeerConnectionFailed { .. }) => {
                (Some(end.at), Some(last))
            }
            Some(end) => (Some(end.at), None),
            None if would_log || self.observed_until - last < LOG_REPEAT_US => (None, None),
            None => {
                let latest = self.observed_until.min(last + self.max_gap_us);
                (Some(latest), Some(last))
            }
        }
    }

    /// Returns the time up to which the symptom certainly lasted.
    pub(crate) fn earliest_end(&self) -> Timestamp {
        let (until, earliest) = self.end_bounds();
        earliest.or(until).unwrap_or(self.observed_until)
    }

    /// Adds the next log line about the same symptom. Returns `false` if the line starts a new episode instead.
    fn try_extend(&mut self, line: &'a Record) -> bool {
        let silence = operation_start(line) - self.lines[self.lines.len() - 1].at;

        // Only an established connection can break, so the peer must have been back in between. Likewise, only a
        // reachable peer can cause a certificate error.
        let was_back = match peer_error(line) {
            PeerError::Certificate => self.first_error() != PeerError::Certificate,
            error => error < PeerError::Refused && silence > 2 * SECOND,
        };
        match self.recovery_line {
            // Lines about the last moments of an episode may be logged after its end.
            Some(end) => return line.at - end.at < SECOND && self.symptom != Symptom::Leaderless,
            None if silence > self.max_gap_us => return false,
            None if was_back => {
                self.recovery_line = Some(line);
                return false;
            }
            None => {}
        }
        // A failed health check is reported up to 5 seconds late.
        let age = 5 * SECOND * i64::from(matches!(line.event, LogEvent::PeerProbeFailed { .. }));
        self.last_seen = self.last_seen.max(line.at - age);
        self.lines.push(line);
        true
    }
}

/// Returns the periods in which member `by` logged each symptom. `election` is the logged election timeout, or 0.
pub(crate) fn find_episodes<'a>(
    logs: &[MemberLog],
    observer: usize,
    processes: &[ProcessLog<'a>],
    election: i64,
) -> Vec<Episode<'a>> {
    let (id, has_info_lines) = (logs[observer].id, logs[observer].has_info_lines());
    let leaderless = (Symptom::Leaderless, id);
    let end = processes.last().map_or(0, |process| process.last().at);
    let mut episodes: Vec<Episode<'a>> = Vec::new();
    // The index of the latest episode for each symptom and subject, and the time of the last contact with each peer.
    let mut latest: HashMap<(Symptom, u64), usize> = HashMap::new();
    let mut contacts: HashMap<u64, Timestamp> = HashMap::new();
    for process in processes {
        latest.remove(&leaderless);
        let (mut has_leader, ready) = (None, process.ready_at());
        let mut removed_at = None;
        for line in process.records {
            let is_starting = process.has_start && ready.is_none_or(|ready| ready > line.at);
            let ended = match line.event {
                LogEvent::Routine => continue,
                LogEvent::LeaderChanged { leader: 1.., .. }
                | LogEvent::RoleChanged(LoggedRole::Leader, _)
                | LogEvent::SnapshotReceiveStarted { .. }
                | LogEvent::Ready => Some(leaderless),
                LogEvent::AlarmDisarmed(symptom) => Some((symptom, 0)),
                _ => None,
            };
            contacts.extend(heard_from_id(line.event).map(|peer| (peer, line.at)));
            let reached = heard_from_id(line.event).map(|peer| (Symptom::PeerUnreachable, peer));
            let finished = [ended, reached].map(|key| latest.get(&key?));
            for index in finished.into_iter().flatten() {
                episodes[*index].recovery_line.get_or_insert(line);
            }
            let key = event_symptom(line.event, id, has_leader);
            if [ended, key].contains(&Some(leaderless)) {
                has_leader = Some(key != Some(leaderless));
            }
            let Some((symptom, subject)) = key else {
                continue;
            };
            if symptom == Symptom::MemberRemoved {
                removed_at = Some(line.at);
            }
            let is_expected = match (symptom, line.event) {
                // A removal closes connections.
                (_, LogEvent::PeerConnectionFailed { .. }) => {
                    removed_at.is_some_and(|at| line.at - at < SECOND)
                }
                // etcd keeps reporting failed health checks for some seconds after a peer is back.
                (_, LogEvent::PeerProbeFailed { .. }) => contacts
                    .get(&subject)
                    .is_some_and(|at| line.at - at < 10 * SECOND),
                // A starting process logs all earlier membership changes again while it replays its log. An excerpt
                // may begin during that replay.
                (Symptom::MemberAdded | Symptom::MemberRemoved, _) => {
                    ready.map_or(process.has_start, |ready| line.at <= ready + SECOND)
                        || ready.is_none() && line.at - process.first().at < LOG_REPEAT_US
                }
                _ => false,
            };
            let open = latest.get(&(symptom, subject));
            if is_expected || open.is_some_and(|open| episodes[*open].try_extend(line)) {
                continue;
            }
            latest.insert((symptom, subject), episodes.len());
            let own_end = (symptom == Symptom::Leaderless).then_some(process.last().at);
            episodes.push(Episode {
                symptom,
                observers: vec![observer],
                subject_member: logs.iter().position(|log| log.id == subject),
                lines: vec![line],
                from: line.at,
                last_seen: line.at,
                recovery_line: None,
                observed_until: own_end.unwrap_or(end),
                has_info_lines,
                max_gap_us: max_gap_us(symptom, election),
                is_during_startup: is_starting
                    || line.event == LogEvent::ElectionStarted { term: 1 },
            });
        }
    }
    episodes.retain(|episode| {
        let error = episode.first_error();
        let is_connection_broken = matches!(
            error,
            PeerError::ConnectionReset | PeerError::Closed | PeerError::Other
        );
        let is_last = end - episode.from < LOG_END_GRACE_US
            && end - processes[0].first().at > LOG_END_GRACE_US;
        !(is_last
            && is_connection_broken
            && matches!(
                episode.lines[0].event,
                LogEvent::PeerConnectionFailed { .. }
            ))
    });
    episodes
}

/// Merges overlapping episodes (periods with a symptom) that different members logged about one member, as when two
/// peers can't reach a third. `episodes` must all have the same symptom and be sorted by start time.
pub(crate) fn merge_episodes<'a>(episodes: &[Episode<'a>]) -> Vec<Episode<'a>> {
    let mut joined: Vec<Episode<'a>> = Vec::new();
    for next in episodes {
        let is_ongoing = |known: &&mut Episode<'_>| match (known.recovery_line, known.symptom) {
            (Some(end), _) => next.from <= end.at,
            (None, Symptom::PeerUnreachable) => next.from <= known.last_seen + LOG_REPEAT_US,
            (None, _) => next.from <= known.last_seen + known.max_gap_us,
        };
        let latest = joined
            .iter_mut()
            .rfind(|episode| episode.subject_member == next.subject_member);
        let ongoing = latest.filter(is_ongoing);
        let Some(known) = ongoing.filter(|known| known.observers != next.observers) else {
            joined.push(next.clone());
            continue;
        };
        known.observers.extend(&next.observers);
        known.observers.shared_sort();
        known.observers.dedup();
        known.lines.extend(&next.lines);
        known.lines.shared_sort_by_key(|line| line.at);
        let ends = known.recovery_line.into_iter().chain(next.recovery_line);
        known.recovery_line = ends.min_by_key(|end| end.at);
        known.last_seen = known.last_seen.max(next.last_seen);
        known.observed_until = known.observed_until.max(next.observed_until);
        known.has_info_lines |= next.has_info_lines;
    }
    joined
}

//! The input to diagnosis: the members' logs, and the restarts, symptoms, leaders and voters extracted from them.

use super::episodes::{Episode, find_episodes, heard_from_id, merge_episodes};
use super::leaders::{Leadership, find_leaderships};
use super::log_event::{LogEvent, Record, Symptom, TextsAndConfig};
use super::log_format::Level;
use super::members::MemberLog;
use super::processes::{ProcessLog, split_processes};
use super::quote::summarize_line;
use super::raft_messages::parse_voters;
use super::reader::{File, LogStream, Reader};
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use std::collections::{BTreeMap, BTreeSet};
use std::{ops::Range, slice::Iter};

/// The parsed and indexed logs of all members, from which `diagnose` derives findings.
#[derive(Debug)]
pub(crate) struct IndexedLogs<'a> {
    /// The log of each member, with timestamps corrected for clock skew.
    pub logs: &'a [MemberLog],
    /// The processes of each member, in chronological order.
    pub processes: Vec<Vec<ProcessLog<'a>>>,
    pub metadata: &'a TextsAndConfig,
    files: &'a [File],
    /// The records as they were read, including other programs' warnings, without correction for clock skew.
    streams: &'a [LogStream],
    /// The periods during which each symptom was logged, sorted by start time.
    episodes: BTreeMap<Symptom, Vec<Episode<'a>>>,
    /// Pairs of a member's ID and a time at which another member heard from it.
    heard_from_times: BTreeSet<(u64, Timestamp)>,
    /// The history of the cluster's voter set, as `(time of the log line, voter IDs)` in chronological order.
    voter_history: Vec<(Timestamp, Vec<u64>)>,
    /// The tenure of each leader, in chronological order.
    pub leaderships: Vec<Leadership<'a>>,
    /// The election timeout. Defaults to one second if it isn't logged.
    pub election_timeout_us: i64,
    /// The time of the first log line. `to` is the time of the last.
    pub from: Timestamp,
    pub to: Timestamp,
}

impl<'a> IndexedLogs<'a> {
    pub(crate) fn new(
        logs: &'a [MemberLog],
        streams: &'a [LogStream],
        reader: &'a Reader,
    ) -> IndexedLogs<'a> {
        let lines = logs.iter().flat_map(|log| &log.records);
        let (times, metadata) = (lines.map(|line| line.at), &reader.metadata);
        let from = times.clone().min().unwrap_or(0);
        let logged = metadata.election_timeout_us;
        let election_us = if logged > 0 { logged } else { SECOND };
        let mut this = IndexedLogs {
            logs,
            processes: Vec::new(),
            metadata,
            files: &reader.files,
            streams,
            episodes: BTreeMap::new(),
            heard_from_times: BTreeSet::new(),
            voter_history: Vec::new(),
            leaderships: find_leaderships(logs, election_us, from),
            election_timeout_us: election_us,
            from,
            to: times.max().unwrap_or(0),
        };
        for (member, log) in logs.iter().enumerate() {
            this.processes.push(split_processes(&log.records));
            for episode in find_episodes(logs, member, &this.processes[member], logged) {
                let episodes = this.episodes.entry(episode.symptom).or_default();
                episodes.push(episode);
            }
            let peer = |line: &Record| heard_from_id(line.event).filter(|id| *id != log.id);
            let contact = |line: &Record| Some((peer(line)?, line.at));
            this.heard_from_times
                .extend(log.records.iter().filter_map(contact));
            this.voter_history.extend(voter_lists(log, metadata));
        }
        for episodes in this.episodes.values_mut() {
            episodes.shared_sort_by_key(|episode| episode.from);
        }
        this.voter_history.shared_sort();
        this
    }

    pub(crate) fn member_indices(&self) -> Range<usize> {
        0..self.logs.len()
    }

    pub(crate) fn has_log(&self, member: usize) -> bool {
        self.logs[member].member.has_log
    }

    /// Returns whether the log of `member` begins no later than `from`, and ends no earlier than `to`.
    pub(crate) fn log_covers(&self, member: usize, from: Timestamp, to: Timestamp) -> bool {
        let records = &self.logs[member].records;
        let ends = records.first().zip(records.last());
        ends.is_some_and(|(first, last)| first.at <= from && to <= last.at)
    }

    /// Returns the records that `member` logged in `from..=to`.
    pub(crate) fn lines_between(
        &self,
        member: usize,
        from: Timestamp,
        to: Timestamp,
    ) -> Iter<'a, Record> {
        self.logs[member].lines_between(from, to).iter()
    }

    /// Returns the message of a log line. It is reread from the log file, unless the parsed event already holds it.
    pub(crate) fn message_text(&self, line: &Record) -> String {
        use LogEvent::{FatalError, ProcessExited, Rebooted, ShutdownSignal};
        if let FatalError(id) | ProcessExited(id) | Rebooted(id) | ShutdownSignal(id) = line.event {
            return self.metadata.texts.get(id).to_owned();
        }
        let text = self.raw_text(line);
        summarize_line(&text).map_or(text, |summary| summary.message)
    }

    /// Returns a line as it is in the log file.
    pub(crate) fn raw_text(&self, line: &Record) -> String {
        let archive = &self.files[usize::from(line.file)].archive;
        archive.read_lines(line.line_number, 1).concat()
    }

    /// Returns a fatal line that `program` logged within two seconds of `line`, on the same machine.
    pub(crate) fn fatal_line_near(&self, line: &Record, program: &str) -> Option<&'a Record> {
        let archive = &self.files[usize::from(line.file)].archive;
        let mut streams = self.streams.iter().filter(|it| it.file == line.file);
        streams.find_map(|LogStream { records, .. }| {
            let index = records
                .iter()
                .position(|it| it.line_number == line.line_number)?;
            let is_near = |other: &&Record| (other.at - records[index].at).abs() <= 2 * SECOND;
            let before = records[..index].iter().rev().take_while(is_near);
            // Some exports have the newest line first.
            let after = records[index..].iter().take_while(is_near);
            before.chain(after).find(|other| {
                other.level == Level::Fatal
                    && archive
                        .read_lines(other.line_number, 1)
                        .concat()
                        .contains(program)
            })
        })
    }

    /// Returns the periods during which a member logged `symptom`. Reports from different members aren't merged.
    pub(crate) fn episodes_of(
        &self,
        symptom: Symptom,
    ) -> impl Iterator<Item = &Episode<'a>> + Clone {
        self.episodes.get(&symptom).into_iter().flatten()
    }

    /// Returns the periods during which members logged a symptom that `is_wanted` accepts. Overlapping reports of the
    /// same problem from different members are merged into one period.
    pub(crate) fn merged_episodes(
        &self,
        is_selected: impl Fn(Symptom) -> bool,
    ) -> Vec<Episode<'a>> {
        let episodes = self.episodes.values();
        let selected = episodes.filter(|episodes| is_selected(episodes[0].symptom));
        selected.flat_map(|list| merge_episodes(list)).collect()
    }

    /// Returns whether `member` had no leader at some time in `from..=to`.
    pub(crate) fn was_leaderless(&self, member: usize, from: Timestamp, to: Timestamp) -> bool {
        let mut episodes = self.episodes_of(Symptom::Leaderless);
        episodes.any(|episode| {
            episode.observers[0] == member && episode.from <= to && episode.earliest_end() >= from
        })
    }

    pub(crate) fn member_index(&self, id: u64) -> Option<usize> {
        self.logs.iter().position(|log| log.id == id)
    }

    pub(crate) fn has_info_lines(&self, member: usize) -> bool {
        self.logs[member].has_info_lines()
    }

    /// Returns whether another member heard from `member` before `at`.
    pub(crate) fn was_heard_before(&self, member: usize, at: Timestamp) -> bool {
        let first = self.first_heard_after(member, Timestamp::MIN);
        first.is_some_and(|first| first < at)
    }

    /// Returns the first time after `at` at which another member heard from `member`.
    pub(crate) fn first_heard_after(&self, member: usize, at: Timestamp) -> Option<Timestamp> {
        let id = self.logs[member].id;
        let mut later = self
            .heard_from_times
            .range((id, at + 1)..(id, Timestamp::MAX));
        Some(later.next()?.1)
    }

    /// Returns the process of `member` whose first and last log lines enclose `at`.
    pub(crate) fn process_at(&self, member: usize, at: Timestamp) -> Option<&ProcessLog<'a>> {
        let mut processes = self.processes[member].iter();
        processes.find(|process| (process.first().at..=process.last().at).contains(&at))
    }

    /// Returns the index of the member that was most recently elected leader as of `at`.
    pub(crate) fn leader_at(&self, at: Timestamp) -> Option<usize> {
        let mut before = self.leaderships.iter().rev();
        before
            .find(|leadership| leadership.from <= at)
            .map(|leadership| leadership.leader)
    }

    /// Returns the size of the largest voter set in the logs, or 0 if they show none.
    pub(crate) fn max_voters(&self) -> usize {
        let counts = self.voter_history.iter().map(|(_, ids)| ids.len());
        counts.max().unwrap_or(0)
    }

    /// Returns the IDs of the voters at time `at`, if an earlier line shows them.
    pub(crate) fn voters_at(&self, at: Timestamp) -> Option<&[u64]> {
        let (_, ids) = self.voter_history.iter().rfind(|(since, _)| *since <= at)?;
        Some(ids)
    }

    /// Returns whether losing the members listed in `without` would leave the cluster with no quorum at time `at`.
    /// Returns `false` if the logs don't show the voter set.
    pub(crate) fn lacks_quorum_without(&self, absent_members: &[usize], at: Timestamp) -> bool {
        let history = &self.voter_history;
        let known = history.partition_point(|(since, _)| *since <= at);
        history.get(known.max(1) - 1).is_some_and(|(_, ids)| {
            let voters = ids.iter().filter_map(|id| self.member_index(*id));
            2 * voters
                .filter(|voter| absent_members.contains(voter))
                .count()
                >= ids.len()
        })
    }
}

/// Returns the `(time, voter IDs)` history in `log`, from configuration changes and the recipients of vote requests.
fn voter_lists(log: &MemberLog, metadata: &TextsAndConfig) -> Vec<(Timestamp, Vec<u64>)> {
    let mut lists: Vec<(Timestamp, Vec<u64>)> = Vec::new();
    let is_campaign = |line: &Record| matches!(line.event, LogEvent::ElectionStarted { .. });
    let rounds = log.records.split(is_campaign);
    let count = rounds.clone().count();
    for (round, lines) in rounds.enumerate() {
        let mut asked: BTreeSet<u64> = BTreeSet::from([log.id]);
        for line in lines {
            match line.event {
                LogEvent::VoteRequestSent(ballot) if round > 0 => asked.extend([ballot.peer]),
                LogEvent::Voters(list) => {
                    // A starting process logs the list again for each voter that it adds.
                    lists.pop_if(|(at, _)| line.at - *at < SECOND);
                    lists.push((line.at, parse_voters(metadata.texts.get(list))));
                }
                _ => {}
            }
        }
        // The log may end in the middle of a round, or be an excerpt with lines missing.
        let is_complete = asked.len() > 2 || asked.len() == 2 && round + 1 < count;
        if is_complete && lists.last().is_none_or(|(_, ids)| ids.len() < asked.len()) {
            lists.push((lines[0].at, asked.into_iter().collect()));
        }
    }
    lists.retain(|(_, ids)| !ids.is_empty());
    lists
}

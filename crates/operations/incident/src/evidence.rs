//! What the conclusions are drawn from: the members with their lines by one clock, their processes, what each is a witness
//! of, and who was leader when.

use super::episodes::{Episode, contacted_by, find_episodes, merge_episodes};
use super::leaders::{Leadership, find_leaderships};
use super::log_event::{LogEvent, LogMetadata, Record, Symptom};
use super::members::MemberLog;
use super::processes::{ProcessLog, split_processes};
use super::quote::summarize_line;
use super::raft_messages::parse_voters;
use super::reader::{File, Reader};
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The input of everything in `conclude`.
#[derive(Debug)]
pub struct Evidence<'a> {
    /// The members. The times of their lines are corrected to one clock.
    pub logs: &'a [MemberLog],
    /// The processes of each member, in order.
    pub processes: Vec<Vec<ProcessLog<'a>>>,
    /// Texts and settings that the lines refer to.
    pub metadata: &'a LogMetadata,
    files: &'a [File],
    /// For each topic in the order in which they begin.
    episodes: BTreeMap<Symptom, Vec<Episode<'a>>>,
    /// The id of a member, and each time that another one heard from it.
    contacts: BTreeSet<(u64, Timestamp)>,
    /// The ids of the voters, each time that a line tells them, in order.
    voter_history: Vec<(Timestamp, Vec<u64>)>,
    /// Who was leader, in order of time.
    pub leaderships: Vec<Leadership<'a>>,
    /// The election timeout, in microseconds: one second if no line names it.
    pub election_us: i64,
    /// The times of the first and the last line.
    pub from: Timestamp,
    pub to: Timestamp,
}

impl<'a> Evidence<'a> {
    pub fn new(logs: &'a [MemberLog], reader: &'a Reader) -> Evidence<'a> {
        let lines = logs.iter().flat_map(|log| &log.records);
        let (times, metadata) = (lines.map(|line| line.at), &reader.metadata);
        let from = times.clone().min().unwrap_or(0);
        let election_us = Some(metadata.election_us)
            .filter(|us| *us > 0)
            .unwrap_or(SECOND);
        let mut this = Evidence {
            logs,
            processes: Vec::new(),
            metadata,
            files: &reader.files,
            episodes: BTreeMap::new(),
            contacts: BTreeSet::new(),
            voter_history: Vec::new(),
            leaderships: find_leaderships(logs, election_us, from),
            election_us,
            from,
            to: times.max().unwrap_or(0),
        };
        for (by, log) in logs.iter().enumerate() {
            this.processes.push(split_processes(&log.records));
            for episode in find_episodes(logs, by, &this.processes[by], election_us) {
                this.episodes
                    .entry(episode.symptom)
                    .or_default()
                    .push(episode);
            }
            let others = |line: &Record| {
                Some((
                    contacted_by(line.event).filter(|id| *id != log.id)?,
                    line.at,
                ))
            };
            this.contacts.extend(log.records.iter().filter_map(others));
            this.voter_history.extend(voter_lists(log, metadata));
        }
        for symptom in this.episodes.values_mut() {
            symptom.shared_sort_by_key(|episode| episode.from);
        }
        this.voter_history.shared_sort();
        this
    }

    pub fn members(&self) -> Range<usize> {
        0..self.logs.len()
    }

    pub fn has_log(&self, member: usize) -> bool {
        self.logs[member].member.has_log
    }

    /// The lines of a member between two moments, both included.
    pub fn lines_between(
        &self,
        member: usize,
        from: Timestamp,
        to: Timestamp,
    ) -> std::slice::Iter<'a, Record> {
        self.logs[member].lines_between(from, to).iter()
    }

    /// What a line says: the text that was kept of it, or else that in its file.
    pub fn message_text(&self, line: &Record) -> String {
        if let LogEvent::Fails(id)
        | LogEvent::Exits(id)
        | LogEvent::Rebooted(id)
        | LogEvent::ToldToStop(id) = line.event
        {
            return self.metadata.texts.get(id).to_owned();
        }
        let archive = &self.files[usize::from(line.file)].archive;
        let text = archive.read(line.line_number, 1).concat();
        summarize_line(&text).map_or(text, |gist| gist.words)
    }

    /// What single members say about a topic.
    pub fn episodes(&self, symptom: Symptom) -> impl Iterator<Item = &Episode<'a>> + Clone {
        self.episodes.get(&symptom).into_iter().flatten()
    }

    /// What all of them say together about some topics.
    pub fn merged_episodes(&self, is_wanted: impl Fn(Symptom) -> bool) -> Vec<Episode<'a>> {
        let episodes = self.episodes.values();
        let wanted = episodes.filter(|episodes| is_wanted(episodes[0].symptom));
        wanted
            .flat_map(|episodes| merge_episodes(episodes))
            .collect()
    }

    /// Whether a member had no leader at any moment between these.
    pub fn was_leaderless(&self, member: usize, from: Timestamp, to: Timestamp) -> bool {
        let mut episodes = self.episodes(Symptom::Leaderless);
        episodes.any(|episode| {
            episode.observers[0] == member && episode.from <= to && episode.earliest_end() >= from
        })
    }

    /// The index of the member with this id.
    pub fn member_index(&self, id: u64) -> Option<usize> {
        self.logs.iter().position(|log| log.id == id)
    }

    pub fn has_info_lines(&self, member: usize) -> bool {
        self.logs[member].has_info_lines()
    }

    /// Whether others had heard from a member before this moment.
    pub fn had_contact_before(&self, member: usize, at: Timestamp) -> bool {
        let first = self.first_contact_after(member, Timestamp::MIN);
        first.is_some_and(|first| first < at)
    }

    /// When others first heard from a member after this moment.
    pub fn first_contact_after(&self, member: usize, at: Timestamp) -> Option<Timestamp> {
        let id = self.logs[member].id;
        Some(
            self.contacts
                .range((id, at + 1)..(id, Timestamp::MAX))
                .next()?
                .1,
        )
    }

    /// The process of a member that wrote lines before and after this moment.
    pub fn process_at(&self, member: usize, at: Timestamp) -> Option<&ProcessLog<'a>> {
        let mut processes = self.processes[member].iter();
        processes.find(|process| (process.first().at..=process.last().at).contains(&at))
    }

    /// Who was elected last before this moment.
    pub fn leader_at(&self, at: Timestamp) -> Option<usize> {
        let mut before = self.leaderships.iter().rev();
        before.find(|led| led.from <= at).map(|led| led.leader)
    }

    /// The most voters that there were; 0 if no line tells.
    pub fn max_voters(&self) -> usize {
        let counts = self.voter_history.iter().map(|(_, ids)| ids.len());
        counts.max().unwrap_or(0)
    }

    /// Whether the voters are no majority without these members, at this moment. False if no line tells who votes.
    pub fn lacks_majority(&self, without: &[usize], at: Timestamp) -> bool {
        let known = self
            .voter_history
            .partition_point(|(since, _)| *since <= at);
        self.voter_history
            .get(known.max(1) - 1)
            .is_some_and(|(_, ids)| {
                let is_out = |id: &&u64| {
                    self.member_index(**id)
                        .is_some_and(|index| without.contains(&index))
                };
                2 * ids.iter().filter(is_out).count() >= ids.len()
            })
    }
}

/// The voters according to a member: it lists them when they change, and a candidate asks them all at once.
fn voter_lists(log: &MemberLog, metadata: &LogMetadata) -> Vec<(Timestamp, Vec<u64>)> {
    let mut lists: Vec<(Timestamp, Vec<u64>)> = Vec::new();
    let rounds = log
        .records
        .split(|line| matches!(line.event, LogEvent::Campaigns { .. }));
    let count = rounds.clone().count();
    for (round, lines) in rounds.enumerate() {
        let mut asked: BTreeSet<u64> = BTreeSet::from([log.id]);
        for line in lines {
            match line.event {
                LogEvent::Asks(ballot) if round > 0 => asked.extend([ballot.peer]),
                LogEvent::Voters(list) => {
                    // A starting process adds them one by one.
                    lists.pop_if(|(at, _)| line.at - *at < SECOND);
                    lists.push((line.at, parse_voters(metadata.texts.get(list))));
                }
                _ => {}
            }
        }
        // The lines may end in the middle of a round, and somebody may have left some out.
        let is_complete = asked.len() > 2 || asked.len() == 2 && round + 1 < count;
        if is_complete && lists.last().is_none_or(|(_, ids)| ids.len() < asked.len()) {
            lists.push((lines[0].at, asked.into_iter().collect()));
        }
    }
    lists.retain(|(_, ids)| !ids.is_empty());
    lists
}

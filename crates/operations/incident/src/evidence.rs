//! What the conclusions are drawn from: the members with their lines by one clock, their processes, what each is a witness
//! of, and who was leader when.

use super::leaders::{Leadership, leaderships};
use super::lives::{Life, lives};
use super::members::Writer;
use super::quote::gist;
use super::raft_words::voters;
use super::reader::{File, Reader};
use super::said::{Notes, Record, Said, Topic};
use super::stamp::{SECOND, Timestamp};
use super::witness::{Testimony, agreed, heard, testimonies};
use quorum_base::SharedSort;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The input of everything in `conclude`.
#[derive(Debug)]
pub struct Evidence<'a> {
    /// The members. The times of their lines are corrected to one clock.
    pub writers: &'a [Writer],
    /// The processes of each member, in order.
    pub lives: Vec<Vec<Life<'a>>>,
    /// Texts and settings that the lines refer to.
    pub notes: &'a Notes,
    files: &'a [File],
    /// For each topic in the order in which they begin.
    testimonies: BTreeMap<Topic, Vec<Testimony<'a>>>,
    /// The id of a member, and each time that another one heard from it.
    heard: BTreeSet<(u64, Timestamp)>,
    /// The ids of the voters, each time that a line tells them, in order.
    voters: Vec<(Timestamp, Vec<u64>)>,
    /// Who was leader, in order of time.
    pub leaderships: Vec<Leadership<'a>>,
    /// The election timeout, in microseconds: one second if no line names it.
    pub election: i64,
    /// The times of the first and the last line.
    pub from: Timestamp,
    pub to: Timestamp,
}

impl<'a> Evidence<'a> {
    pub fn new(writers: &'a [Writer], reader: &'a Reader) -> Evidence<'a> {
        let lines = writers.iter().flat_map(|writer| &writer.records);
        let (times, notes) = (lines.map(|line| line.at), &reader.notes);
        let from = times.clone().min().unwrap_or(0);
        let election = Some(notes.election).filter(|us| *us > 0).unwrap_or(SECOND);
        let mut all = Evidence {
            writers,
            lives: Vec::new(),
            notes,
            files: &reader.files,
            testimonies: BTreeMap::new(),
            heard: BTreeSet::new(),
            voters: Vec::new(),
            leaderships: leaderships(writers, election, from),
            election,
            from,
            to: times.max().unwrap_or(0),
        };
        for (by, writer) in writers.iter().enumerate() {
            all.lives.push(lives(&writer.records));
            for one in testimonies(writers, by, &all.lives[by], election) {
                all.testimonies.entry(one.topic).or_default().push(one);
            }
            let others =
                |line: &Record| Some((heard(line.said).filter(|id| *id != writer.id)?, line.at));
            all.heard.extend(writer.records.iter().filter_map(others));
            all.voters.extend(lists(writer, notes));
        }
        for topic in all.testimonies.values_mut() {
            topic.shared_sort_by_key(|one| one.from);
        }
        all.voters.shared_sort();
        all
    }

    pub fn members(&self) -> Range<usize> {
        0..self.writers.len()
    }

    pub fn has_log(&self, member: usize) -> bool {
        self.writers[member].member.has_log
    }

    /// The lines of a member between two moments, both included.
    pub fn lines(
        &self,
        member: usize,
        from: Timestamp,
        to: Timestamp,
    ) -> std::slice::Iter<'a, Record> {
        self.writers[member].between(from, to).iter()
    }

    /// What a line says: the text that was kept of it, or else that in its file.
    pub fn words(&self, line: &Record) -> String {
        if let Said::Fails(id) | Said::Exits(id) | Said::Rebooted(id) | Said::ToldToStop(id) =
            line.said
        {
            return self.notes.texts.get(id).to_owned();
        }
        let archive = &self.files[usize::from(line.file)].archive;
        let whole = archive.read(line.line, 1).concat();
        gist(&whole).map_or(whole, |gist| gist.words)
    }

    /// What single members say about a topic.
    pub fn about(&self, topic: Topic) -> impl Iterator<Item = &Testimony<'a>> + Clone {
        self.testimonies.get(&topic).into_iter().flatten()
    }

    /// What all of them say together about some topics.
    pub fn agreed(&self, is_wanted: impl Fn(Topic) -> bool) -> Vec<Testimony<'a>> {
        let all = self.testimonies.values();
        let wanted = all.filter(|all| is_wanted(all[0].topic));
        wanted.flat_map(|all| agreed(all)).collect()
    }

    /// Whether a member had no leader at any moment between these.
    pub fn was_leaderless(&self, member: usize, from: Timestamp, to: Timestamp) -> bool {
        let mut all = self.about(Topic::Leaderless);
        all.any(|one| one.by[0] == member && one.from <= to && one.sure_until() >= from)
    }

    /// The index of the member with this id.
    pub fn place(&self, id: u64) -> Option<usize> {
        self.writers.iter().position(|writer| writer.id == id)
    }

    pub fn has_all_lines(&self, member: usize) -> bool {
        self.writers[member].has_all_lines()
    }

    /// Whether others had heard from a member before this moment.
    pub fn was_heard_before(&self, member: usize, at: Timestamp) -> bool {
        let first = self.heard_after(member, Timestamp::MIN);
        first.is_some_and(|first| first < at)
    }

    /// When others first heard from a member after this moment.
    pub fn heard_after(&self, member: usize, at: Timestamp) -> Option<Timestamp> {
        let id = self.writers[member].id;
        Some(
            self.heard
                .range((id, at + 1)..(id, Timestamp::MAX))
                .next()?
                .1,
        )
    }

    /// The process of a member that wrote lines before and after this moment.
    pub fn process_at(&self, member: usize, at: Timestamp) -> Option<&Life<'a>> {
        let mut lives = self.lives[member].iter();
        lives.find(|life| (life.first().at..=life.last().at).contains(&at))
    }

    /// Who was elected last before this moment.
    pub fn leader_at(&self, at: Timestamp) -> Option<usize> {
        let mut before = self.leaderships.iter().rev();
        before.find(|one| one.from <= at).map(|one| one.leader)
    }

    /// The most voters that there were; 0 if no line tells.
    pub fn most_voters(&self) -> usize {
        let counts = self.voters.iter().map(|(_, ids)| ids.len());
        counts.max().unwrap_or(0)
    }

    /// Whether the voters are no majority without these members, at this moment. False if no line tells who votes.
    pub fn lacks_majority(&self, without: &[usize], at: Timestamp) -> bool {
        let known = self.voters.partition_point(|(since, _)| *since <= at);
        self.voters.get(known.max(1) - 1).is_some_and(|(_, ids)| {
            let is_out = |id: &&u64| self.place(**id).is_some_and(|one| without.contains(&one));
            2 * ids.iter().filter(is_out).count() >= ids.len()
        })
    }
}

/// The voters according to a member: it lists them when they change, and a candidate asks them all at once.
fn lists(writer: &Writer, notes: &Notes) -> Vec<(Timestamp, Vec<u64>)> {
    let mut lists: Vec<(Timestamp, Vec<u64>)> = Vec::new();
    let rounds = writer
        .records
        .split(|line| matches!(line.said, Said::Campaigns { .. }));
    let count = rounds.clone().count();
    for (round, lines) in rounds.enumerate() {
        let mut asked: BTreeSet<u64> = BTreeSet::from([writer.id]);
        for line in lines {
            match line.said {
                Said::Asks(ballot) if round > 0 => asked.extend([ballot.peer]),
                Said::Voters(list) => {
                    // A starting process adds them one by one.
                    lists.pop_if(|(at, _)| line.at - *at < SECOND);
                    lists.push((line.at, voters(notes.texts.get(list))));
                }
                _ => {}
            }
        }
        // The lines may end in the middle of a round, and somebody may have left some out.
        let is_whole = asked.len() > 2 || asked.len() == 2 && round + 1 < count;
        if is_whole && lists.last().is_none_or(|(_, ids)| ids.len() < asked.len()) {
            lists.push((lines[0].at, asked.into_iter().collect()));
        }
    }
    lists.retain(|(_, ids)| !ids.is_empty());
    lists
}

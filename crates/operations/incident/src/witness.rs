//! Who is a witness of what, from when to when. A member repeats a line as long as something lasts, and another line may
//! say that it is over: together they are one [`Testimony`]. The conclusions are drawn from these.

use super::lives::Life;
use super::members::Writer;
use super::said::{Answer, Record, Role, Said, Slow, Topic, Trouble};
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use std::collections::HashMap;

/// While something lasts, etcd says so at least this often, in microseconds.
pub const REPEATED: i64 = 7 * SECOND;
/// Connections that break this shortly before a long log ends, in microseconds, are ignored: members are often stopped to
/// save their logs.
pub const LAST_WORDS: i64 = 3 * SECOND;

#[derive(Clone, Debug)]
pub struct Testimony<'a> {
    pub topic: Topic,
    /// The witnesses: one, unless several agree.
    pub by: Vec<usize>,
    /// The member that it is about; `None` if it is about the cluster, or no line names the member.
    pub of: Option<usize>,
    /// The lines that say it, in order. There is at least one.
    pub lines: Vec<&'a Record>,
    /// The time of the first line, and until when it lasted for certain by these lines.
    pub from: Timestamp,
    pub last: Timestamp,
    /// The line that says that it is over.
    pub end: Option<&'a Record>,
    /// Until when a witness would have said more.
    pub watched: Timestamp,
    /// Whether a witness logs more than warnings. Otherwise a missing line proves nothing.
    pub has_all_lines: bool,
    /// Whether the process of the witness, or the cluster, had only just started. Then it has to find the others first.
    pub is_starting: bool,
    /// After this time without a line, in microseconds, it is over.
    apart: i64,
}

/// What a line is a witness of, and about whom. `own`: the id of its writer.
fn tells(said: Said, own: u64, has_leader: bool) -> Option<(Topic, u64)> {
    Some(match said {
        Said::Misses { peer, why } | Said::HasMissed { peer, why } if why != Trouble::Stopping => {
            (Topic::Unreached, peer)
        }
        Said::Closes | Said::Misses { .. } | Said::HasMissed { .. } => (Topic::Unknown(0), 0),
        Said::Unannounced if has_leader => (Topic::Stalled, own),
        Said::Unannounced
        | Said::Campaigns { .. }
        | Said::Becomes(Role::PreCandidate | Role::Candidate, _)
        | Said::Asks(_)
        | Said::StepsDown
        | Said::Follows { leader: 0, .. } => (Topic::Leaderless, own),
        Said::Answers(ballot, Answer::Ignored) => (Topic::Ignored, ballot.peer),
        Said::Answers(ballot, _) if !ballot.pre && !has_leader => (Topic::Leaderless, own),
        Said::Slow(Slow::Read, _) => (Topic::SlowReads, own),
        Said::Slow(..) => (Topic::Slow, own),
        Said::Lives { id, joins, .. } if joins && id != own => (Topic::Added, id),
        Said::Tells { topic, peer, .. } => match topic {
            Topic::Leaderless | Topic::Stalled | Topic::Defragmented => (topic, own),
            Topic::Full | Topic::Corrupt => (topic, 0),
            _ => (topic, peer),
        },
        _ => return None,
    })
}

/// The member from which a line has heard, so that its process ran.
pub fn heard(said: Said) -> Option<u64> {
    match said {
        Said::Reaches { peer }
        | Said::IsBehind { peer, .. }
        | Said::TakesOver { peer, .. }
        | Said::GotStore { peer, .. }
        | Said::Follows { leader: peer, .. } => Some(peer),
        Said::Answers(ballot, _) | Said::Hears(ballot, _) => Some(ballot.peer),
        _ => None,
    }
}

/// After this time without a line, in microseconds, the next one tells of something new.
fn apart(topic: Topic, election: i64) -> i64 {
    match topic {
        // Etcd checks a connection every 30 seconds, and every 5 seconds once it has failed.
        Topic::Unreached => 40 * SECOND,
        Topic::Added | Topic::Removed => 60 * SECOND,
        Topic::Stalled => 15 * SECOND,
        Topic::Ignored => 2 * election + SECOND,
        Topic::Slow => 5 * SECOND,
        Topic::Defragmented => 0,
        _ => i64::MAX / 2,
    }
}

/// When it began what a line tells of. Etcd logs a slow operation when it ends.
pub fn began(record: &Record) -> Timestamp {
    match record.said {
        Said::Slow(_, us) => record.at - us,
        _ => record.at,
    }
}

/// Why a line says that another member was not reached.
pub fn trouble(record: &Record) -> Trouble {
    match record.said {
        Said::Misses { why, .. } | Said::HasMissed { why, .. } => why,
        _ => Trouble::Other,
    }
}

impl<'a> Testimony<'a> {
    pub fn says(&self, said: Said) -> bool {
        self.lines.iter().any(|line| line.said == said)
    }

    /// When the witness asked for votes.
    pub fn tries(&self) -> impl Iterator<Item = Timestamp> {
        let is_try = |line: &&&Record| matches!(line.said, Said::Campaigns { .. });
        self.lines.iter().filter(is_try).map(|line| line.at)
    }

    /// Why a member was not reached: the first reason that is logged. Later ones can be those of new connections.
    pub fn why(&self) -> Trouble {
        let early = self
            .lines
            .iter()
            .take_while(|line| line.at - self.from <= SECOND);
        let why = early
            .map(|line| trouble(line))
            .find(|why| *why != Trouble::Other);
        why.unwrap_or(Trouble::Other)
    }

    /// When it was over; `None` if it lasts as long as it is watched. If no line tells when: the latest possible time,
    /// and the earliest one.
    pub fn until(&self) -> (Option<Timestamp>, Option<Timestamp>) {
        let last = self.last;
        // A new connection would be logged, but not that an old one works again.
        let would_tell = self.has_all_lines && self.why() <= Trouble::Refused;
        match self.end {
            Some(end) if matches!(end.said, Said::Misses { .. }) => (Some(end.at), Some(last)),
            Some(end) => (Some(end.at), None),
            None if would_tell || self.watched - last < REPEATED => (None, None),
            None => (Some(self.watched.min(last + self.apart)), Some(last)),
        }
    }

    /// Until when it lasted for certain.
    pub fn sure_until(&self) -> Timestamp {
        let (until, earliest) = self.until();
        earliest.or(until).unwrap_or(self.watched)
    }

    /// Takes the next line about the same. Returns false if that begins a new testimony.
    fn take(&mut self, line: &'a Record) -> bool {
        let silence = began(line) - self.lines[self.lines.len() - 1].at;

        // Only a connection that was made can break, so the member was back before. Nor does a machine that is away
        // show its certificate.
        let was_back = match trouble(line) {
            Trouble::Certificate => self.why() != Trouble::Certificate,
            why => why < Trouble::Refused && silence > 2 * SECOND,
        };
        match self.end {
            // Lines of the last moment come late.
            Some(end) => return line.at - end.at < SECOND && self.topic != Topic::Leaderless,
            None if silence > self.apart => return false,
            None if was_back => {
                self.end = Some(line);
                return false;
            }
            None => {}
        }
        // A check that is reported has failed up to 5 seconds earlier.
        let age = 5 * SECOND * i64::from(matches!(line.said, Said::HasMissed { .. }));
        self.last = self.last.max(line.at - age);
        self.lines.push(line);
        true
    }
}

/// Everything that one member is a witness of.
pub fn testimonies<'a>(
    writers: &[Writer],
    by: usize,
    lives: &[Life<'a>],
    election: i64,
) -> Vec<Testimony<'a>> {
    let (id, has_all_lines) = (writers[by].id, writers[by].has_all_lines());
    let alone = (Topic::Leaderless, id);
    let end = lives.last().map_or(0, |life| life.last().at);
    let mut all: Vec<Testimony<'a>> = Vec::new();
    // The latest testimony about each topic and member, and when it last heard from each member.
    let mut latest: HashMap<(Topic, u64), usize> = HashMap::new();
    let mut contacts: HashMap<u64, Timestamp> = HashMap::new();
    let lines = lives.iter().flat_map(|life| life.records);
    let last_contacts: HashMap<u64, Timestamp> = lines
        .filter_map(|line| Some((heard(line.said)?, line.at)))
        .collect();
    for life in lives {
        latest.remove(&alone);
        let (mut has_leader, ready) = (false, life.ready());
        let closes = life.find(|said| {
            matches!(
                said,
                Said::ToldToStop(_) | Said::Fails(_) | Said::GotStore { .. }
            )
        });
        for line in life.records {
            let over = match line.said {
                Said::Runs => continue,
                Said::Follows { leader: 1.., .. }
                | Said::Becomes(Role::Leader, _)
                | Said::Ready => Some(alone),
                Said::Disarmed(topic) => Some((topic, 0)),
                _ => None,
            };
            contacts.extend(heard(line.said).map(|peer| (peer, line.at)));
            let reached = heard(line.said).map(|peer| (Topic::Unreached, peer));
            for place in [over, reached]
                .map(|key| latest.get(&key?))
                .into_iter()
                .flatten()
            {
                all[*place].end.get_or_insert(line);
            }
            let told = tells(line.said, id, has_leader);
            has_leader = (has_leader || over == Some(alone)) && told != Some(alone);
            let Some((topic, about)) = told else { continue };
            let is_starting = life.has_begun && ready.is_none_or(|ready| ready > line.at);
            let is_old = match (topic, line.said) {
                // A process closes its connections when it stops, and after a snapshot.
                (_, Said::Closes) => closes.is_some() || is_starting,
                (Topic::Unknown(_), Said::Misses { peer, .. }) => {
                    let is_back = last_contacts.get(&peer) > Some(&(line.at - 10 * SECOND));
                    is_back || closes.is_some() || is_starting
                }
                // After a member is back, etcd repeats for some seconds that its checks have failed.
                (_, Said::HasMissed { .. }) => contacts
                    .get(&about)
                    .is_some_and(|at| line.at - at < 10 * SECOND),
                // A process that starts logs all earlier changes of the members again, until it is ready.
                (Topic::Added | Topic::Removed, _) => {
                    ready.map_or(life.has_begun, |ready| line.at <= ready + SECOND)
                }
                _ => false,
            };
            let open = latest.get(&(topic, about));
            if is_old || open.is_some_and(|open| all[*open].take(line)) {
                continue;
            }
            latest.insert((topic, about), all.len());
            let own_end = (topic == Topic::Leaderless).then_some(life.last().at);
            all.push(Testimony {
                topic,
                by: vec![by],
                of: writers.iter().position(|writer| writer.id == about),
                lines: vec![line],
                from: line.at,
                last: line.at,
                end: None,
                watched: own_end.unwrap_or(end),
                has_all_lines,
                apart: apart(topic, election),
                is_starting: is_starting || line.said == Said::Campaigns { term: 1 },
            });
        }
    }
    all.retain(|one| {
        let broke = matches!(one.why(), Trouble::Ended | Trouble::Left | Trouble::Other);
        let is_last = end - one.from < LAST_WORDS && end - lives[0].first().at > LAST_WORDS;
        !(is_last && broke && matches!(one.lines[0].said, Said::Misses { .. }))
    });
    all
}

/// Joins the testimonies of different witnesses about the same thing at the same time. They have one topic, and come in
/// order of time.
pub fn agreed<'a>(all: &[Testimony<'a>]) -> Vec<Testimony<'a>> {
    let mut joined: Vec<Testimony<'a>> = Vec::new();
    for one in all {
        let lasts = |known: &&mut Testimony<'_>| match (known.end, known.topic) {
            (Some(end), _) => one.from <= end.at,
            (None, Topic::Unreached) => one.from <= known.last + REPEATED,
            (None, _) => one.from <= known.last + known.apart,
        };
        let known = joined.iter_mut().rfind(|known| known.of == one.of);
        let Some(known) = known.filter(lasts).filter(|known| known.by != one.by) else {
            joined.push(one.clone());
            continue;
        };
        known.by.extend(&one.by);
        known.by.shared_sort();
        known.by.dedup();
        known.lines.extend(&one.lines);
        known.lines.shared_sort_by_key(|line| line.at);
        let ends = known.end.into_iter().chain(one.end);
        known.end = ends.min_by_key(|end| end.at);
        (known.last, known.watched) = (known.last.max(one.last), known.watched.max(one.watched));
        known.has_all_lines |= one.has_all_lines;
    }
    joined
}

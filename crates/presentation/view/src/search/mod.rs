//! Searches for a run in which something goes wrong, and shrinks it. Several threads can take part; each reports its
//! progress.

mod hunt;
#[cfg(test)]
mod tests;

pub use hunt::{Hunt, LOST_WRITE, MOST, Report, Wanted};

use super::rules;
use super::wording::Wording;
use super::wording::labels::{call_line, client_name};
use crate::member_names::Names;
use quorum_chaos::{Failure, Outcome, Profile, Stuck};
use quorum_cluster::{Operation, OperationId};
use quorum_script::{Condition, lost_write};
use quorum_sim::SimTime;
use quorum_timeline::{Saved, Session};
use quorum_words::{Key, key, tr, tr_with};

/// The name of a profile on the page.
pub const fn profile_name(profile: Profile) -> Key {
    words(profile).0
}

/// The name of a profile, and what happens in its runs.
const fn words(profile: Profile) -> (Key, Key) {
    match profile {
        Profile::Calm => (key!("search.calm"), key!("search.tried-calm")),
        Profile::Lossy => (key!("search.lossy"), key!("search.tried-lossy")),
        Profile::Partitions => (key!("search.partitions"), key!("search.tried-partitions")),
        Profile::Crashes => (key!("search.crashes"), key!("search.tried-crashes")),
        Profile::Disks => (key!("search.disks"), key!("search.tried-disks")),
        Profile::Clocks => (key!("search.clocks"), key!("search.tried-clocks")),
        Profile::Membership => (key!("search.membership"), key!("search.tried-membership")),
        Profile::Operators => (key!("search.operators"), key!("search.tried-operators")),
        Profile::Everything => (key!("search.everything"), key!("search.tried-everything")),
        Profile::Snapshots => (key!("search.snapshots"), key!("search.tried-snapshots")),
    }
}

/// Conditions that people look for, each with its name.
pub const SOUGHT: [(Key, &str); 5] = [
    (key!("search.lost-write"), LOST_WRITE),
    (key!("search.overwritten"), "log has lost write at any"),
    (key!("search.old-value"), "answer of any was stale"),
    (key!("search.own-write"), "answer of any lacks own write"),
    (key!("search.two-leaders"), "2 lead"),
];

/// The conditions of an earlier release.
#[deprecated(note = "now `SOUGHT`")]
pub const OFTEN: [(Key, &str); 4] = [SOUGHT[4], SOUGHT[2], SOUGHT[3], SOUGHT[1]];

/// Reads the condition that must never hold. An empty text means that all properties are checked.
///
/// # Errors
/// What is wrong with it.
pub fn condition(text: &str) -> Result<Option<Condition>, String> {
    let text = text.trim();
    let read = (!text.is_empty()).then(|| match text {
        // Whether it holds is decided by `Wanted::is_met`.
        LOST_WRITE => Ok(Condition {
            text: text.to_owned(),
            tests: Vec::new(),
        }),
        _ => Condition::parse(text),
    });
    read.transpose().map_err(|error| match error.help {
        Some(help) => format!("{} ({help})", error.message),
        None => error.message,
    })
}

#[derive(Debug)]
pub struct Search {
    wanted: Wanted,
    /// The latest report of each thread.
    reports: Vec<Report>,
    /// The thread that has found a run, and the outcome of the run.
    found: Option<(usize, Outcome)>,
    /// The acknowledged write that the run loses, if the search looks for one.
    lost_write: Option<Operation>,
    stopped: bool,
}

/// The progress of a search.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Progress {
    /// How many runs were tried.
    pub tried: u64,
    /// The steps of all these runs.
    pub steps: u64,
    pub found: Option<Found>,
}

/// A run that goes wrong, in words.
#[derive(Clone, PartialEq, Debug)]
pub struct Found {
    /// What goes wrong.
    pub failure: String,
    /// The size of the run, and whether it may still get shorter.
    pub size: String,
    /// The actions, and when they happen.
    pub steps: Vec<(SimTime, String)>,
    /// Whether no shorter one was found.
    pub is_shortest: bool,
}

impl Search {
    /// A search with this many threads.
    pub fn new(wanted: Wanted, threads: usize) -> Search {
        Search {
            wanted,
            reports: vec![Report::default(); threads],
            found: None,
            lost_write: None,
            stopped: false,
        }
    }

    pub fn wanted(&self) -> &Wanted {
        &self.wanted
    }

    /// The task of each thread.
    pub fn hunts(&self) -> impl Iterator<Item = Hunt> {
        let threads = self.reports.len() as u64;
        (0..threads).map(move |first| Hunt::new(self.wanted.clone(), first, threads))
    }

    /// Whether there is more to be tried.
    pub fn has_more(&self) -> bool {
        !self.stopped
            && match self.best() {
                Some(best) => !best.is_shortest,
                None => self.reports.iter().any(|report| report.next < MOST),
            }
    }

    pub fn stop(&mut self) {
        self.stopped = true;
    }

    /// The thread whose run is being shrunk. The others are not needed any more.
    pub fn finder(&self) -> Option<usize> {
        self.found.as_ref().map(|(thread, _)| *thread)
    }

    fn best(&self) -> Option<&hunt::Found> {
        self.reports[self.finder()?].found.as_ref()
    }

    pub fn take(&mut self, thread: usize, report: Report) {
        let is_news = self.reports[thread].found != report.found;
        self.reports[thread] = report;
        let finder = self.finder().or_else(|| self.first_finder());
        let is_news = is_news && finder == Some(thread) || finder != self.finder();
        let best = finder.and_then(|finder| self.reports[finder].found.as_ref());
        if let (Some(finder), Some(best), true) = (finder, best, is_news) {
            self.found = Some((finder, self.wanted.replay(&best.story)));
            let condition = self.wanted.condition.as_ref();
            let session = condition
                .filter(|it| it.text == LOST_WRITE)
                .and_then(|_| self.session());
            self.lost_write = session.and_then(|session| lost_write(session.moment()).cloned());
        }
    }

    /// The thread that has found the lowest failing seed, once all others are past that seed. So a search finds the
    /// same run on any number of threads.
    fn first_finder(&self) -> Option<usize> {
        let reports = self.reports.iter().enumerate();
        let found = reports.filter_map(|(thread, report)| {
            let seed = report.found.as_ref()?.seed;
            Some((seed, thread))
        });
        let (seed, thread) = found.min()?;
        let is_beyond = |report: &Report| report.found.is_some() || report.next > seed;
        self.reports.iter().all(is_beyond).then_some(thread)
    }

    /// Says that nothing was found, and what was tried.
    pub fn nothing(&self) -> String {
        let (_, tried) = words(self.wanted.profile);
        tr!("search.nothing", tried = tr(tried))
    }

    pub fn progress(&self) -> Progress {
        Progress {
            tried: self.reports.iter().map(|report| report.tried).sum(),
            steps: self.reports.iter().map(|report| report.steps).sum(),
            found: self.told(),
        }
    }

    /// The run that was found, at its end.
    pub fn session(&self) -> Option<Session> {
        let (_, outcome) = self.found.as_ref()?;
        Saved::from(outcome.recording.clone()).replay().ok()
    }

    /// Returns the acknowledged write that the run loses in its last step, if the search looks for one.
    pub fn lost_write(&self) -> Option<OperationId> {
        self.lost_write.as_ref().map(|lost| lost.id)
    }

    fn told(&self) -> Option<Found> {
        let (_, outcome) = self.found.as_ref()?;
        let is_shortest = self.best()?.is_shortest;
        let deeds = &outcome.story.deeds;
        let size: [(&str, &dyn std::fmt::Display); 2] = [
            ("members", &outcome.story.options.members),
            ("n", &deeds.len()),
        ];
        let size_key = match (is_shortest, self.stopped) {
            (true, _) => key!("search.shortest"),
            (_, true) => key!("search.size"),
            _ => key!("search.shortens"),
        };
        let steps = deeds.iter();
        let steps = steps.map(|timed| (timed.time, Names::default().action_words(&timed.action)));
        Some(Found {
            failure: self.failure(outcome.failure.as_ref()?),
            size: tr_with(size_key, &size),
            steps: steps.collect(),
            is_shortest,
        })
    }

    fn failure(&self, failure: &Failure) -> String {
        let key = match failure {
            Failure::Violated(violation) => {
                let demand = rules::demand(violation.property);
                return format!("{}. {demand}", violation.wording());
            }
            Failure::Met => {
                if let Some(lost) = &self.lost_write {
                    return tr!(
                        "search.write-lost",
                        client = client_name(lost.client),
                        command = call_line(&lost.call)
                    );
                }
                let condition = self.wanted.condition.as_ref();
                let condition = condition.map_or("", |condition| &condition.text);
                return tr!("search.met", condition = condition);
            }
            // A panic ends the thread, so it is never reported.
            Failure::Undecided | Failure::Panicked(_) => key!("search.undecided"),
            Failure::Uncertain(_) => key!("search.uncertain"),
            Failure::Stuck(Stuck::NoLeader { .. }) => key!("search.no-leader"),
            Failure::Stuck(Stuck::Unanswered { .. }) => key!("search.unanswered"),
            Failure::Stuck(Stuck::LogsDiffer { .. }) => key!("search.logs-differ"),
            Failure::Stuck(Stuck::WatchesBehind { .. }) => key!("search.watches-behind"),
        };
        tr(key).to_owned()
    }
}

//! Shows what another timeout, network or seed would have changed: the actions of a run are repeated under other
//! settings, with one seed or with many, and what clients and operators notice is measured in both. Several threads can
//! share the work.

mod figures;
mod member_map;
mod trial;

pub use figures::Figure;

use super::inspector::checks::{self, Broken};
use super::rules;
use super::settings::{Field, Input, Section};
use super::wording::Wording;
use crate::member_names::Names;
use crate::wording::names;
use figures::Figures;
use quorum_base::SharedSort;
use quorum_cluster::{Action, Property, WorldOptions};
use quorum_raft::rules::Rule;
use quorum_timeline::{Position, RecordedAction, Recording, Saved, Session};
use quorum_words::{key, tr};
use std::collections::BTreeMap;
use trial::{Course, Trial};

/// How many seeds are tried if one is not enough.
pub const MANY: usize = 100;

/// Compares a run with the same run under other settings.
#[derive(Debug)]
pub struct WhatIf {
    /// The original run, as it was when the comparison began.
    run: Recording,
    course: Course,
    /// The settings and seeds of the original run and of the other one.
    settings: [(WorldOptions, u64); 2],
    /// What was measured in both runs, by the distance of the seed from the first one; `None` if they cannot be compared.
    measured: BTreeMap<u64, Option<[Figures; 2]>>,
    /// How many seeds are to be tried.
    wanted: usize,
    /// The run that is being played. If it is the other one, what was measured in the original one comes with it.
    trial: Option<(Option<Option<Figures>>, Trial)>,
    /// The other run with the first seed, the actions that were impossible in it, and how much later the others came.
    first: Option<(Box<Session>, Vec<Action>, u64)>,
}

/// The results so far, in words.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Found {
    /// The settings that differ, one per line.
    pub changes: Vec<String>,
    /// What matters most: the promises that were broken, the first before the others.
    pub broken: Vec<BrokenPromise>,
    /// What else differs, in one sentence; empty as long as nothing is known.
    pub sentence: String,
    pub rows: Vec<Row>,
    /// Says how many of the writes with an unknown outcome were executed, if there are such writes and one seed was tried.
    pub executed: Option<String>,
    /// How many seeds were tried, and how many will be.
    pub runs: (usize, usize),
    /// Says that some runs are not compared, because not every action was possible in them.
    pub refused: Option<String>,
    /// Says that the actions came later in the other run, if they had to wait for its first leader.
    pub delayed: Option<String>,
}

/// A promise that was broken, in the original run, in the other one, or in both.
#[derive(Clone, PartialEq, Debug)]
pub struct BrokenPromise {
    /// `Leader Completeness is violated`
    pub sentence: String,
    /// What was promised.
    pub demand: &'static str,
    pub places: Vec<BrokenPlace>,
}

/// Where a promise was broken.
#[derive(Clone, PartialEq, Debug)]
pub struct BrokenPlace {
    /// `in the other run at`; `with the other settings in`, if several seeds were tried.
    pub name: &'static str,
    /// When it was; in how many runs, if several seeds were tried.
    pub text: String,
    pub moment: BrokenMoment,
}

/// The moment at which a run broke a promise; with several seeds, the first run that did.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BrokenMoment {
    /// Whether it was the original run (0) or the other one (1).
    side: usize,
    /// What was added to the seed.
    from_first: u64,
    broken: Broken,
}

/// Something that was measured, in the original run and in the other one.
#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    pub figure: Figure,
    /// The values as text, or the medians if there are several seeds.
    pub written: [String; 2],
    /// Whether the two texts differ.
    pub differs: bool,
    /// The values of all seeds, in thousandths of the largest one; empty if all are equal.
    pub spread: [Vec<u32>; 2],
}

impl BrokenMoment {
    /// The position of this moment in `session`, if that is the run that broke the promise.
    pub fn in_run(self, session: &Session) -> Option<Position> {
        let is_original = (self.side, self.from_first) == (0, 0);
        let is_there = is_original && checks::broken(session).contains(&self.broken);
        is_there.then_some(self.broken.at)
    }
}

impl WhatIf {
    /// Compares the run as it is with `chosen` settings. Options that the form of the settings does not have stay as
    /// they are in the run.
    ///
    /// # Errors
    /// A sentence that says why there is nothing to compare.
    pub fn new(session: &Session, chosen: &WorldOptions, seed: u64) -> Result<WhatIf, String> {
        let (options, own_seed) = (session.options().clone(), session.seed());
        let mut others = options.clone();
        others.members = chosen.members;
        others.raft.rules = chosen.raft.rules;
        for field in Field::ALL {
            field.copy(chosen, &mut others);
        }
        if (&options, own_seed) == (&others, seed) {
            return Err(tr!("what-if.same").to_owned());
        }
        let run = session.recording();
        let is_launch = |done: &RecordedAction| matches!(done.action, Action::Launch { .. });
        if others.members != options.members && run.actions.iter().any(is_launch) {
            return Err(tr!("what-if.flags").to_owned());
        }
        // Settings that are invalid are refused before anything is played.
        Session::new(others.clone(), seed).map_err(|error| error.wording())?;
        Ok(WhatIf {
            run,
            course: Course::of(session),
            settings: [(options, own_seed), (others, seed)],
            measured: BTreeMap::new(),
            wanted: 1,
            trial: None,
            first: None,
        })
    }

    /// Reads a comparison that [`WhatIf::code`] has written.
    ///
    /// # Errors
    /// A sentence that says why there is no comparison.
    pub fn open(session: &Session, code: &str) -> Result<WhatIf, String> {
        let (seeds, settings) = code.split_once(',').unwrap_or(("1", code));
        let others = Saved::from_text(settings).map_err(|error| error.wording())?;
        let mut what_if = WhatIf::new(session, &others.options, others.seed)?;
        what_if.want(seeds.parse().unwrap_or(1).clamp(1, MANY));
        Ok(what_if)
    }

    /// Writes the other settings, and how many seeds are tried, as a text.
    pub fn code(&self) -> String {
        let (options, seed) = self.settings[1].clone();
        let settings = Recording {
            options,
            seed,
            actions: Vec::new(),
            end: Position::START,
        };
        format!("{},{}", self.wanted, Saved::from(settings).to_base64url())
    }

    /// The same comparison for a run that has changed since.
    pub fn again(&self, session: &Session) -> Option<WhatIf> {
        let (options, seed) = &self.settings[1];
        WhatIf::new(session, options, *seed).ok()
    }

    /// A link to the run and this comparison, without the address of the page.
    /// # Errors
    /// The run is too long for a link.
    pub fn link(&self) -> Result<String, String> {
        let run = Saved::from(self.run.clone()).to_link();
        let run = run.map_err(|error| error.wording())?;
        Ok(format!("?workbench&compare={}{run}", self.code()))
    }

    /// Whether there are seeds left to try.
    pub fn has_more(&self) -> bool {
        self.measured.len() < self.wanted
    }

    /// Sets how many seeds are tried. Those that are done stay.
    pub fn want(&mut self, seeds: usize) {
        self.wanted = seeds.max(self.measured.len());
    }

    /// The seeds that are still to be tried, as distances from the first one.
    fn missing(&self) -> impl Iterator<Item = u64> {
        let all = 0..self.wanted as u64;
        all.filter(|seed| !self.measured.contains_key(seed))
    }

    /// Plays up to this many steps.
    pub fn go_on(&mut self, steps: u64) {
        let Some(seed) = self.missing().next() else {
            return;
        };
        let begun = self
            .trial
            .take()
            .or_else(|| Some((None, self.begin(seed, 0)?)));
        let Some((here, mut trial)) = begun else {
            return self.want(0);
        };
        if !trial.go_on(&self.course, steps) {
            self.trial = Some((here, trial));
            return;
        }
        let Some(here) = here else {
            let other = self.begin(seed, 1);
            self.trial = other.map(|other| (Some(trial.figures()), other));
            return;
        };
        self.measured.insert(seed, both([here, trial.figures()]));
        if seed == 0 {
            self.first = Some(trial.end());
        }
    }

    /// Begins the original run (`side` 0) or the other one (1). `from_first` is added to the seed.
    fn begin(&self, from_first: u64, side: usize) -> Option<Trial> {
        let (options, seed) = &self.settings[side];
        let is_same = (from_first, side) == (0, 0);
        Trial::new(options.clone(), seed.wrapping_add(from_first), is_same)
    }

    /// Whether the other run with the first seed is complete. Other threads can help from then on.
    pub fn has_first(&self) -> bool {
        self.first.is_some()
    }

    /// Divides the seeds that are missing among threads. Each text is the part of one thread, for [`WhatIf::work`].
    pub fn parts(&self, threads: usize) -> Vec<String> {
        let run = Saved::from(self.run.clone()).to_base64url();
        let others = self.code();
        let parts = (0..threads).map(|thread| {
            let seeds = self.missing().skip(thread).step_by(threads);
            let part = (&run, &others, seeds.collect::<Vec<u64>>());
            serde_json::to_string(&part).unwrap_or_default()
        });
        parts.collect()
    }

    /// Does a part from [`WhatIf::parts`], and calls `tell` with what was measured for each seed.
    pub fn work(part: &str, tell: &mut dyn FnMut(String)) -> Option<()> {
        let (run, others, seeds): (String, String, Vec<u64>) = serde_json::from_str(part).ok()?;
        let session = Saved::from_text(&run).ok()?.replay().ok()?;
        let what_if = WhatIf::open(&session, &others).ok()?;
        for seed in seeds {
            let play = |side| {
                let mut trial = what_if.begin(seed, side)?;
                trial.go_on(&what_if.course, u64::MAX);
                Some(trial.figures())
            };
            let measured = (seed, both([play(0)?, play(1)?]));
            tell(serde_json::to_string(&measured).unwrap_or_default());
        }
        Some(())
    }

    /// Takes what [`WhatIf::work`] told in another thread.
    pub fn take(&mut self, told: &str) {
        if let Ok((seed, measured)) = serde_json::from_str(told) {
            self.measured.insert(seed, measured);
        }
    }

    /// The other run with the first seed, at the same time as the playhead of `session`.
    pub fn other(&self, session: &Session) -> Option<Session> {
        let mut other = (*self.first.as_ref()?.0).clone();
        other.seek(session.now());
        Some(other)
    }

    pub fn found(&self) -> Found {
        let compared: Vec<&[Figures; 2]> = self.measured.values().flatten().collect();
        let all = Figure::ALL.map(|figure| row(figure, &compared));
        let rows: Vec<Row> = all
            .into_iter()
            .filter(|_| !compared.is_empty())
            .flatten()
            .collect();
        let broken = self.broken();
        let done = self.measured.len();
        let left_out = done - compared.len();
        let late_us = self.first.as_ref().map_or(0, |(_, _, late_us)| *late_us);
        Found {
            changes: changes(&self.settings),
            sentence: match compared.is_empty() {
                true => self.impossible().unwrap_or_default(),
                false => sentence(&rows, broken.is_empty()),
            },
            broken,
            executed: executed(&compared),
            runs: (done, self.wanted),
            refused: (left_out > 0 && !rows.is_empty())
                .then(|| tr!("what-if.left-out", n = left_out, all = done)),
            rows,
            delayed: (late_us > 0).then(|| match done {
                0 | 1 => tr!("what-if.delayed", time = names::duration(late_us)),
                _ => tr!("what-if.waited").to_owned(),
            }),
        }
    }

    /// Says which of the compared runs violate no safety property; `None` if both sides do, or nothing is compared yet.
    pub fn safety(&self) -> Option<&'static str> {
        let compared: Vec<&[Figures; 2]> = self.measured.values().flatten().collect();
        let is_safe = [0, 1].map(|side| {
            compared
                .iter()
                .all(|runs| runs[side].broken().next().is_none())
        });
        match (compared.len(), is_safe) {
            (0, _) | (_, [false, false]) => None,
            (_, [true, true]) => Some(tr!("what-if.safe-all")),
            (1, [true, false]) => Some(tr!("what-if.safe-here")),
            (1, [false, true]) => Some(tr!("what-if.safe-there")),
            (_, [true, false]) => Some(tr!("what-if.safe-these")),
            (_, [false, true]) => Some(tr!("what-if.safe-others")),
        }
    }

    /// The promises that were broken, the first before the others.
    fn broken(&self) -> Vec<BrokenPromise> {
        let compared = self.measured.iter();
        let compared = compared.filter_map(|(seed, both)| Some((*seed, both.as_ref()?)));
        let runs = compared.clone().count();
        let place = |property: Property, side: usize| {
            let moments = compared.clone().filter_map(|(from_first, both)| {
                let mut broken = both[side].broken();
                let broken = broken.find(|broken| broken.property == property)?;
                Some(BrokenMoment {
                    side,
                    from_first,
                    broken,
                })
            });
            let moment = moments.clone().next()?;
            let (name, text) = if runs == 1 {
                let name = [tr!("what-if.in-here"), tr!("what-if.in-there")][side];
                (name, names::seconds(moment.broken.at.time))
            } else {
                let name = [tr!("what-if.with-these"), tr!("what-if.with-others")][side];
                let text = tr!("what-if.broken-runs", n = moments.count(), all = runs);
                (name, text)
            };
            Some(BrokenPlace { name, text, moment })
        };
        let promises = Property::ALL.into_iter().filter_map(|property| {
            let places: Vec<BrokenPlace> = [0, 1]
                .into_iter()
                .filter_map(|side| place(property, side))
                .collect();
            let broken = places.first()?.moment.broken;
            let promise = BrokenPromise {
                sentence: broken.sentence(),
                demand: rules::demand(property),
                places,
            };
            Some((broken.at, promise))
        });
        let mut promises: Vec<_> = promises.collect();
        promises.shared_sort_by_key(|(at, _)| *at);
        promises.into_iter().map(|(_, promise)| promise).collect()
    }

    /// The run that broke a promise, at the moment when it did. All but the first other run are played again for that.
    pub fn run_at(&self, moment: BrokenMoment) -> Option<Session> {
        let BrokenMoment {
            side,
            from_first,
            broken,
        } = moment;
        let mut session = match &self.first {
            Some((first, ..)) if (side, from_first) == (1, 0) => first.clone(),
            _ => {
                let mut trial = self.begin(from_first, side)?;
                trial.go_on(&self.course, u64::MAX);
                trial.end().0
            }
        };
        session.seek_position(broken.at);
        Some(*session)
    }

    /// Says which actions were impossible in the other run with the first seed, if any were.
    fn impossible(&self) -> Option<String> {
        let (_, refused, _) = self.first.as_ref()?;
        let action = Names::default().action_words(refused.first()?);
        let (n, all) = (refused.len(), self.course.len());
        Some(tr!("what-if.refused", action = action, n = n, all = all))
    }
}

/// What was measured in two runs, if both can be compared.
fn both([here, there]: [Option<Figures>; 2]) -> Option<[Figures; 2]> {
    Some([here?, there?])
}

/// Returns `None` if it is rare, and zero in all runs.
fn row(figure: Figure, measured: &[&[Figures; 2]]) -> Option<Row> {
    let all = [0, 1].map(|side| {
        let runs = measured.iter();
        let runs = runs.filter_map(|runs| runs[side].get(figure));
        runs.collect::<Vec<u64>>()
    });
    let most = all.iter().flatten().max().copied()?;
    if most == 0 && figure.is_rare() {
        return None;
    }
    // Where nobody could ever write, the figure for the start says so.
    if figure == Figure::Leaderless && all.iter().any(Vec::is_empty) {
        return None;
    }
    let medians = all.each_ref().map(|runs| {
        let mut sorted = runs.clone();
        sorted.shared_sort();
        sorted.get(sorted.len() / 2).copied()
    });
    let none = match figure {
        Figure::Founding => tr!("what-if.never"),
        _ => "–",
    };
    let written = medians.map(|median| median.map_or(none.to_owned(), |it| figure.write(it)));
    let place = |value: &u64| (value * 1_000 / most.max(1)) as u32;
    let are_alike = all.iter().flatten().all(|value| *value == most);
    Some(Row {
        figure,
        differs: written[0] != written[1],
        written,
        spread: match are_alike {
            true => Default::default(),
            false => all.map(|runs| runs.iter().map(place).collect()),
        },
    })
}

/// What the clients of writes with an unknown outcome cannot know.
fn executed(compared: &[&[Figures; 2]]) -> Option<String> {
    let [both] = compared else {
        return None;
    };
    let [here, there] = both.each_ref().map(|run| run.executed);
    let is_unknown = |run: &Figures| run.get(Figure::Unknown) > Some(0);
    let told = || tr!("what-if.executed", here = here, there = there);
    both.iter().any(is_unknown).then(told)
}

/// `Nobody could write: 2.4 s instead of 0.9 s.`, for the first three rows that differ. `is_all`: nothing else is told.
fn sentence(rows: &[Row], is_all: bool) -> String {
    if rows.is_empty() {
        return String::new();
    }
    // Broken promises are told by their names.
    let different = rows
        .iter()
        .filter(|row| row.differs && row.figure != Figure::Violated)
        .take(3);
    let told = different.map(|row| instead(row.figure.name(), &row.written));
    let told: Vec<String> = told.collect();
    match told.is_empty() {
        true if is_all => tr!("what-if.nothing").to_owned(),
        true => String::new(),
        false => {
            let told = told.join("; ");
            let (first, rest) = told.split_at(told.chars().next().map_or(0, char::len_utf8));
            format!("{}{rest}.", first.to_uppercase())
        }
    }
}

fn instead(name: &str, [here, there]: &[String; 2]) -> String {
    tr!("what-if.instead", name = name, there = there, here = here)
}

/// Says which settings differ, and how.
fn changes([(here, seed), (there, other_seed)]: &[(WorldOptions, u64); 2]) -> Vec<String> {
    let mut changes = Vec::new();
    let mut compare = |name: &str, written: [String; 2]| {
        if written[0] != written[1] {
            changes.push(instead(name, &written));
        }
    };
    let members = [here, there].map(|options| options.members.to_string());
    compare(tr!("what-if.members"), members);
    compare(tr!("what-if.seed"), [seed, other_seed].map(u64::to_string));
    // The form has one field for both ends of the usual range, and so has this list.
    let is_usual = |options: &WorldOptions| {
        let raft = &options.raft;
        raft.election_timeout_max == raft.election_timeout.saturating_mul(2)
    };
    let one_timeout = is_usual(here) && is_usual(there);
    for section in Section::ALL {
        for field in section.fields() {
            let name = match field {
                Field::ElectionMost if one_timeout => continue,
                Field::ElectionLeast if one_timeout => key!("set.election"),
                _ => field.name(),
            };
            let name = format!("{}, {}", tr(section.title()), tr(name));
            let written =
                [here, there].map(|options| match (field.input(), field.written(options)) {
                    (Input::Switch(_), text) => on_or_off(text == "on").to_owned(),
                    (_, text) => text,
                });
            compare(&name, written);
        }
    }
    for rule in Rule::ALL {
        let written =
            [here, there].map(|options| on_or_off(options.raft.rules.is_on(rule)).to_owned());
        compare(rules::sentence(rule).trim_end_matches('.'), written);
    }
    changes
}

fn on_or_off(on: bool) -> &'static str {
    match on {
        true => tr!("what-if.on"),
        false => tr!("what-if.off"),
    }
}

#[cfg(test)]
mod tests;

//! Shows what another timeout, network or seed would have changed: the actions of a run are repeated under other
//! settings, with one seed or with many, and what clients and operators notice is measured in both. Several threads can
//! share the work.

mod member_map;
mod metrics;
mod replay;

pub use metrics::Metric;

use super::inspector::checks::{self, ViolatedProperty};
use super::rules;
use super::settings::{Field, FieldInput, Section};
use super::wording::Wording;
use crate::member_names::Names;
use crate::wording::names;
use metrics::RunMetrics;
use quorum_base::SharedSort;
use quorum_cluster::{Action, Property, WorldOptions};
use quorum_raft::rules::Rule;
use quorum_timeline::{Position, RecordedAction, Recording, Saved, Session};
use quorum_words::{key, tr};
use replay::{ActionSchedule, ScheduleReplay};
use std::collections::BTreeMap;

/// How many seeds are tried if one is not enough.
pub const MAX_SEEDS: usize = 100;

/// Compares a run with the same run under other settings.
#[derive(Debug)]
pub struct WhatIf {
    /// The original run, as it was when the comparison began.
    recording: Recording,
    schedule: ActionSchedule,
    /// The settings and seeds of the original run and of the other one.
    settings: [(WorldOptions, u64); 2],
    /// What was measured in both runs, by the distance of the seed from the first one; `None` if they cannot be compared.
    metrics_by_seed: BTreeMap<u64, Option<[RunMetrics; 2]>>,
    /// How many seeds are to be tried.
    seed_count: usize,
    /// The run that is being played. If it is the other one, what was measured in the original one comes with it.
    current_replay: Option<(Option<Option<RunMetrics>>, ScheduleReplay)>,
    /// The other run with the first seed, the actions that were impossible in it, and how much later the others came.
    first_variant: Option<(Box<Session>, Vec<Action>, u64)>,
}

/// The results so far, in words.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ComparisonReport {
    /// The settings that differ, one per line.
    pub changes: Vec<String>,
    /// What matters most: the promises that were broken, the first before the others.
    pub broken: Vec<ViolationReport>,
    /// What else differs, in one sentence; empty as long as nothing is known.
    pub sentence: String,
    pub rows: Vec<ComparisonRow>,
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
pub struct ViolationReport {
    /// `Leader Completeness is violated`
    pub sentence: String,
    /// What was promised.
    pub demand: &'static str,
    pub places: Vec<ViolationLink>,
}

/// Where a promise was broken.
#[derive(Clone, PartialEq, Debug)]
pub struct ViolationLink {
    /// `in the other run at`; `with the other settings in`, if several seeds were tried.
    pub name: &'static str,
    /// When it was; in how many runs, if several seeds were tried.
    pub text: String,
    pub moment: ViolationMoment,
}

/// The moment at which a run broke a promise; with several seeds, the first run that did.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ViolationMoment {
    /// Whether it was the original run (0) or the other one (1).
    run_index: usize,
    /// What was added to the seed.
    seed_offset: u64,
    violation: ViolatedProperty,
}

/// Something that was measured, in the original run and in the other one.
#[derive(Clone, PartialEq, Debug)]
pub struct ComparisonRow {
    pub figure: Metric,
    /// The values as text, or the medians if there are several seeds.
    pub written: [String; 2],
    /// Whether the two texts differ.
    pub differs: bool,
    /// The values of all seeds, in thousandths of the largest one; empty if all are equal.
    pub spread: [Vec<u32>; 2],
}

impl ViolationMoment {
    /// The position of this moment in `session`, if that is the run that broke the promise.
    pub fn position_in(self, session: &Session) -> Option<Position> {
        let is_original = (self.run_index, self.seed_offset) == (0, 0);
        let is_there =
            is_original && checks::violated_properties(session).contains(&self.violation);
        is_there.then_some(self.violation.at)
    }
}

impl WhatIf {
    /// Compares the run as it is with `chosen` settings. Options that the form of the settings does not have stay as
    /// they are in the run.
    ///
    /// # Errors
    /// A sentence that says why there is nothing to compare.
    pub fn new(session: &Session, chosen: &WorldOptions, seed: u64) -> Result<WhatIf, String> {
        let (options, base_seed) = (session.options().clone(), session.seed());
        let mut others = options.clone();
        others.members = chosen.members;
        others.raft.rules = chosen.raft.rules;
        for field in Field::ALL {
            field.copy(chosen, &mut others);
        }
        if (&options, base_seed) == (&others, seed) {
            return Err(tr!("what-if.same").to_owned());
        }
        let run = session.recording();
        let is_launch =
            |recorded: &RecordedAction| matches!(recorded.action, Action::Launch { .. });
        if others.members != options.members && run.actions.iter().any(is_launch) {
            return Err(tr!("what-if.flags").to_owned());
        }
        // Settings that are invalid are refused before anything is played.
        Session::new(others.clone(), seed).map_err(|error| error.wording())?;
        Ok(WhatIf {
            recording: run,
            schedule: ActionSchedule::from_session(session),
            settings: [(options, base_seed), (others, seed)],
            metrics_by_seed: BTreeMap::new(),
            seed_count: 1,
            current_replay: None,
            first_variant: None,
        })
    }

    /// Reads a comparison that [`WhatIf::encode`] has written.
    ///
    /// # Errors
    /// A sentence that says why there is no comparison.
    pub fn decode(session: &Session, code: &str) -> Result<WhatIf, String> {
        let (seeds, settings) = code.split_once(',').unwrap_or(("1", code));
        let others = Saved::from_text(settings).map_err(|error| error.wording())?;
        let mut what_if = WhatIf::new(session, &others.options, others.seed)?;
        what_if.set_seed_count(seeds.parse().unwrap_or(1).clamp(1, MAX_SEEDS));
        Ok(what_if)
    }

    /// Writes the other settings, and how many seeds are tried, as a text.
    pub fn encode(&self) -> String {
        let (options, seed) = self.settings[1].clone();
        let settings = Recording {
            options,
            seed,
            actions: Vec::new(),
            end: Position::START,
        };
        format!(
            "{},{}",
            self.seed_count,
            Saved::from(settings).to_base64url()
        )
    }

    /// The same comparison for a run that has changed since.
    pub fn rebuild_for(&self, session: &Session) -> Option<WhatIf> {
        let (options, seed) = &self.settings[1];
        WhatIf::new(session, options, *seed).ok()
    }

    /// A link to the run and this comparison, without the address of the page.
    /// # Errors
    /// The run is too long for a link.
    pub fn link(&self) -> Result<String, String> {
        let run = Saved::from(self.recording.clone()).to_link();
        let run = run.map_err(|error| error.wording())?;
        Ok(format!("?workbench&compare={}{run}", self.encode()))
    }

    /// Whether there are seeds left to try.
    pub fn has_more(&self) -> bool {
        self.metrics_by_seed.len() < self.seed_count
    }

    /// Sets how many seeds are tried. Those that are done stay.
    pub fn set_seed_count(&mut self, seeds: usize) {
        self.seed_count = seeds.max(self.metrics_by_seed.len());
    }

    /// The seeds that are still to be tried, as distances from the first one.
    fn remaining_seeds(&self) -> impl Iterator<Item = u64> {
        let all = 0..self.seed_count as u64;
        all.filter(|seed| !self.metrics_by_seed.contains_key(seed))
    }

    /// Plays up to this many steps.
    pub fn advance(&mut self, steps: u64) {
        let Some(seed) = self.remaining_seeds().next() else {
            return;
        };
        let pending = self
            .current_replay
            .take()
            .or_else(|| Some((None, self.start_replay(seed, 0)?)));
        let Some((baseline, mut replay)) = pending else {
            return self.set_seed_count(0);
        };
        if !replay.advance(&self.schedule, steps) {
            self.current_replay = Some((baseline, replay));
            return;
        }
        let Some(baseline) = baseline else {
            let other = self.start_replay(seed, 1);
            self.current_replay = other.map(|other| (Some(replay.metrics()), other));
            return;
        };
        self.metrics_by_seed
            .insert(seed, zip_metrics([baseline, replay.metrics()]));
        if seed == 0 {
            self.first_variant = Some(replay.finish());
        }
    }

    /// Begins the original run (`side` 0) or the other one (1). `seed_offset` is added to the seed.
    fn start_replay(&self, seed_offset: u64, side: usize) -> Option<ScheduleReplay> {
        let (options, seed) = &self.settings[side];
        let is_same = (seed_offset, side) == (0, 0);
        ScheduleReplay::new(options.clone(), seed.wrapping_add(seed_offset), is_same)
    }

    /// Whether the other run with the first seed is complete. Other threads can help from then on.
    pub fn is_first_seed_done(&self) -> bool {
        self.first_variant.is_some()
    }

    /// Divides the seeds that are missing among threads. Each text is the part of one thread, for [`WhatIf::run_task`].
    pub fn worker_tasks(&self, threads: usize) -> Vec<String> {
        let run = Saved::from(self.recording.clone()).to_base64url();
        let others = self.encode();
        let tasks = (0..threads).map(|thread| {
            let seeds = self.remaining_seeds().skip(thread).step_by(threads);
            let task = (&run, &others, seeds.collect::<Vec<u64>>());
            serde_json::to_string(&task).unwrap_or_default()
        });
        tasks.collect()
    }

    /// Does a part from [`WhatIf::worker_tasks`], and calls `emit` with what was measured for each seed.
    pub fn run_task(task: &str, emit: &mut dyn FnMut(String)) -> Option<()> {
        let (run, others, seeds): (String, String, Vec<u64>) = serde_json::from_str(task).ok()?;
        let session = Saved::from_text(&run).ok()?.replay().ok()?;
        let what_if = WhatIf::decode(&session, &others).ok()?;
        for seed in seeds {
            let play = |side| {
                let mut replay = what_if.start_replay(seed, side)?;
                replay.advance(&what_if.schedule, u64::MAX);
                Some(replay.metrics())
            };
            let measured = (seed, zip_metrics([play(0)?, play(1)?]));
            emit(serde_json::to_string(&measured).unwrap_or_default());
        }
        Some(())
    }

    /// Takes what [`WhatIf::run_task`] told in another thread.
    pub fn add_result(&mut self, json: &str) {
        if let Ok((seed, measured)) = serde_json::from_str(json) {
            self.metrics_by_seed.insert(seed, measured);
        }
    }

    /// The other run with the first seed, at the same time as the playhead of `session`.
    pub fn variant_session(&self, session: &Session) -> Option<Session> {
        let mut other = (*self.first_variant.as_ref()?.0).clone();
        other.seek(session.now());
        Some(other)
    }

    pub fn report(&self) -> ComparisonReport {
        let compared: Vec<&[RunMetrics; 2]> = self.metrics_by_seed.values().flatten().collect();
        let all = Metric::ALL.map(|metric| comparison_row(metric, &compared));
        let rows: Vec<ComparisonRow> = all
            .into_iter()
            .filter(|_| !compared.is_empty())
            .flatten()
            .collect();
        let broken = self.violated_properties();
        let done = self.metrics_by_seed.len();
        let left_out = done - compared.len();
        let late_us = self
            .first_variant
            .as_ref()
            .map_or(0, |(_, _, late_us)| *late_us);
        ComparisonReport {
            changes: describe_changed_settings(&self.settings),
            sentence: if compared.is_empty() {
                self.describe_rejected_actions().unwrap_or_default()
            } else {
                summarize_differences(&rows, broken.is_empty())
            },
            broken,
            executed: describe_unknown_writes(&compared),
            runs: (done, self.seed_count),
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
    pub fn safety_summary(&self) -> Option<&'static str> {
        let compared: Vec<&[RunMetrics; 2]> = self.metrics_by_seed.values().flatten().collect();
        let is_safe = [0, 1].map(|side| {
            compared
                .iter()
                .all(|runs| runs[side].violations().next().is_none())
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
    fn violated_properties(&self) -> Vec<ViolationReport> {
        let compared = self.metrics_by_seed.iter();
        let compared = compared.filter_map(|(seed, both)| Some((*seed, both.as_ref()?)));
        let runs = compared.clone().count();
        let link = |property: Property, side: usize| {
            let moments = compared.clone().filter_map(|(seed_offset, both)| {
                let mut broken = both[side].violations();
                let broken = broken.find(|broken| broken.property == property)?;
                Some(ViolationMoment {
                    run_index: side,
                    seed_offset,
                    violation: broken,
                })
            });
            let moment = moments.clone().next()?;
            let (name, text) = if runs == 1 {
                let name = [tr!("what-if.in-here"), tr!("what-if.in-there")][side];
                (name, names::seconds(moment.violation.at.time))
            } else {
                let name = [tr!("what-if.with-these"), tr!("what-if.with-others")][side];
                let text = tr!("what-if.broken-runs", n = moments.count(), all = runs);
                (name, text)
            };
            Some(ViolationLink { name, text, moment })
        };
        let violated = Property::ALL.into_iter().filter_map(|property| {
            let links: Vec<ViolationLink> = [0, 1]
                .into_iter()
                .filter_map(|side| link(property, side))
                .collect();
            let broken = links.first()?.moment.violation;
            let entry = ViolationReport {
                sentence: broken.description(),
                demand: rules::property_description(property),
                places: links,
            };
            Some((broken.at, entry))
        });
        let mut violated: Vec<_> = violated.collect();
        violated.shared_sort_by_key(|(at, _)| *at);
        violated.into_iter().map(|(_, entry)| entry).collect()
    }

    /// The run that broke a promise, at the moment when it did. All but the first other run are played again for that.
    pub fn session_at(&self, moment: ViolationMoment) -> Option<Session> {
        let ViolationMoment {
            run_index: side,
            seed_offset,
            violation: broken,
        } = moment;
        let mut session = match &self.first_variant {
            Some((first, ..)) if (side, seed_offset) == (1, 0) => first.clone(),
            _ => {
                let mut replay = self.start_replay(seed_offset, side)?;
                replay.advance(&self.schedule, u64::MAX);
                replay.finish().0
            }
        };
        session.seek_position(broken.at);
        Some(*session)
    }

    /// Says which actions were impossible in the other run with the first seed, if any were.
    fn describe_rejected_actions(&self) -> Option<String> {
        let (_, refused, _) = self.first_variant.as_ref()?;
        let action = Names::default().action_text(refused.first()?);
        let (n, all) = (refused.len(), self.schedule.len());
        Some(tr!("what-if.refused", action = action, n = n, all = all))
    }
}

/// What was measured in two runs, if both can be compared.
fn zip_metrics([baseline, variant]: [Option<RunMetrics>; 2]) -> Option<[RunMetrics; 2]> {
    Some([baseline?, variant?])
}

/// Returns `None` if it is rare, and zero in all runs.
fn comparison_row(metric: Metric, measured: &[&[RunMetrics; 2]]) -> Option<ComparisonRow> {
    let all = [0, 1].map(|side| {
        let runs = measured.iter();
        let runs = runs.filter_map(|runs| runs[side].get(metric));
        runs.collect::<Vec<u64>>()
    });
    let max = all.iter().flatten().max().copied()?;
    if max == 0 && metric.is_hidden_if_zero() {
        return None;
    }
    // Where nobody could ever write, the figure for the start says so.
    if metric == Metric::Leaderless && all.iter().any(Vec::is_empty) {
        return None;
    }
    let medians = all.each_ref().map(|runs| {
        let mut sorted = runs.clone();
        sorted.shared_sort();
        sorted.get(sorted.len() / 2).copied()
    });
    let none = match metric {
        Metric::Founding => tr!("what-if.never"),
        _ => "–",
    };
    let written =
        medians.map(|median| median.map_or(none.to_owned(), |value| metric.format_value(value)));
    let scale = |value: &u64| (value * 1_000 / max.max(1)) as u32;
    let are_alike = all.iter().flatten().all(|value| *value == max);
    Some(ComparisonRow {
        figure: metric,
        differs: written[0] != written[1],
        written,
        spread: if are_alike {
            Default::default()
        } else {
            all.map(|runs| runs.iter().map(scale).collect())
        },
    })
}

/// What the clients of writes with an unknown outcome cannot know.
fn describe_unknown_writes(compared: &[&[RunMetrics; 2]]) -> Option<String> {
    let [both] = compared else {
        return None;
    };
    let [baseline, variant] = both.each_ref().map(|run| run.executed);
    let is_unknown = |run: &RunMetrics| run.get(Metric::Unknown) > Some(0);
    let text = || tr!("what-if.executed", here = baseline, there = variant);
    both.iter().any(is_unknown).then(text)
}

/// `Nobody could write: 2.4 s instead of 0.9 s.`, for the first three rows that differ. `has_no_violations`: nothing else is told.
fn summarize_differences(rows: &[ComparisonRow], has_no_violations: bool) -> String {
    if rows.is_empty() {
        return String::new();
    }
    // Broken promises are told by their names.
    let different = rows
        .iter()
        .filter(|row| row.differs && row.figure != Metric::Violated)
        .take(3);
    let texts = different.map(|row| describe_difference(row.figure.name(), &row.written));
    let texts: Vec<String> = texts.collect();
    match texts.is_empty() {
        true if has_no_violations => tr!("what-if.nothing").to_owned(),
        true => String::new(),
        false => {
            let texts = texts.join("; ");
            let (first, rest) = texts.split_at(texts.chars().next().map_or(0, char::len_utf8));
            format!("{}{rest}.", first.to_uppercase())
        }
    }
}

fn describe_difference(name: &str, [baseline, variant]: &[String; 2]) -> String {
    tr!(
        "what-if.instead",
        name = name,
        there = variant,
        here = baseline
    )
}

/// Says which settings differ, and how.
fn describe_changed_settings(
    [(baseline, seed), (variant, other_seed)]: &[(WorldOptions, u64); 2],
) -> Vec<String> {
    let mut changes = Vec::new();
    let mut compare = |name: &str, written: [String; 2]| {
        if written[0] != written[1] {
            changes.push(describe_difference(name, &written));
        }
    };
    let members = [baseline, variant].map(|options| options.members.to_string());
    compare(tr!("what-if.members"), members);
    compare(tr!("what-if.seed"), [seed, other_seed].map(u64::to_string));
    // The form has one field for both ends of the usual range, and so has this list.
    let is_default_range = |options: &WorldOptions| {
        let raft = &options.raft;
        raft.election_timeout_max == raft.election_timeout.saturating_mul(2)
    };
    let one_timeout = is_default_range(baseline) && is_default_range(variant);
    for section in Section::ALL {
        for field in section.fields() {
            let name = match field {
                Field::ElectionMost if one_timeout => continue,
                Field::ElectionLeast if one_timeout => key!("set.election"),
                _ => field.name(),
            };
            let name = format!("{}, {}", tr(section.title()), tr(name));
            let written = [baseline, variant].map(|options| {
                match (field.input(), field.format_value(options)) {
                    (FieldInput::Switch(_), text) => on_off_label(text == "on").to_owned(),
                    (_, text) => text,
                }
            });
            compare(&name, written);
        }
    }
    for rule in Rule::ALL {
        let written = [baseline, variant]
            .map(|options| on_off_label(options.raft.rules.is_on(rule)).to_owned());
        compare(rules::description(rule).trim_end_matches('.'), written);
    }
    changes
}

fn on_off_label(on: bool) -> &'static str {
    if on {
        tr!("what-if.on")
    } else {
        tr!("what-if.off")
    }
}

#[cfg(test)]
mod tests;

quorum_base::deprecated_aliases! {
    "ComparisonReport" => pub type Found = ComparisonReport;
    "ComparisonRow" => pub type Row = ComparisonRow;
    "MAX_SEEDS" => pub const MANY: usize = MAX_SEEDS;
    "Metric" => pub use Metric as Figure;
    "ViolationLink" => pub type BrokenPlace = ViolationLink;
    "ViolationMoment" => pub type BrokenMoment = ViolationMoment;
    "ViolationReport" => pub type BrokenPromise = ViolationReport;
}

//! What-if comparison: replays the actions of a simulation run (the baseline) under different settings (the variant),
//! with one seed or many, and compares metrics and safety violations. The seeds can be divided among Web Workers.

mod member_map;
mod metrics;
mod replay;

pub use metrics::Metric;

use metrics::RunMetrics;
use quorum_base::SharedSort;
use quorum_cluster::{Action, Property, WorldOptions};
use quorum_raft::rules::Rule;
use quorum_timeline::{Position, RecordedAction, Recording, Saved, Session};
use quorum_view::Names;
use quorum_view::inspector::checks::{self, ViolatedProperty};
use quorum_view::rules;
use quorum_view::settings::{Field, FieldInput, Section};
use quorum_view::wording::ToLocalizedString;
use quorum_view::wording::names;
use quorum_words::{key, tr};
use replay::{ActionSchedule, FinishedReplay, ScheduleReplay};
use std::collections::BTreeMap;

/// The number of seeds that a many-seed comparison tries.
pub const MAX_SEEDS: usize = 100;

/// A comparison of a simulation run (the baseline) with a replay of its actions under different settings (the variant).
#[derive(Debug)]
pub struct WhatIf {
    /// The baseline run, as it was when the comparison started.
    recording: Recording,
    schedule: ActionSchedule,
    /// The options and seed of the baseline and of the variant.
    settings_by_side: [(WorldOptions, u64); 2],
    /// The `[baseline, variant]` metrics of each finished seed, keyed by its offset from the first seed. The value is
    /// `None` if a replayed action was invalid in either run.
    metrics_by_seed: BTreeMap<u64, Option<[RunMetrics; 2]>>,
    /// The total number of seeds to try.
    seed_count: usize,
    /// The replay in progress, as `(baseline result, replay)`. For each seed, the original settings are replayed first,
    /// with a result of `None`. While the changed settings are replayed, the result is `Some(the baseline's metrics)`.
    current_replay: Option<(Option<Option<RunMetrics>>, ScheduleReplay)>,
    /// The replay that used the changed settings and the first seed, or `None` until it has finished.
    first_seed_variant_run: Option<FinishedReplay>,
}

/// The results of a what-if comparison so far, as display text.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ComparisonReport {
    /// One line for each setting that differs between the two runs.
    pub changes: Vec<String>,
    /// The safety properties violated in either run, earliest first.
    pub violations: Vec<ViolationReport>,
    /// A one-sentence summary of the metrics that differ, or of why the runs cannot be compared. May be empty.
    pub summary: String,
    pub rows: Vec<ComparisonRow>,
    /// A note on how many indeterminate writes took effect. Only present if there are any and one seed was compared.
    pub indeterminate_writes_note: Option<String>,
    /// The number of seeds finished, and the total number to try.
    pub seed_progress: (usize, usize),
    /// A note that the results omit some seeds, because with those seeds the simulation rejected a replayed action.
    pub rejected: Option<String>,
    /// A note that the what-if run postponed the replayed user actions until it had elected its first leader.
    pub delay_note: Option<String>,
}

/// A safety property that was violated in the original run, the what-if run, or both.
#[derive(Clone, PartialEq, Debug)]
pub struct ViolationReport {
    /// The headline, such as "Leader Completeness is violated".
    pub title: String,
    /// A description of what the safety property requires.
    pub description: &'static str,
    /// One link for each side of the comparison that violates the property.
    pub links: Vec<ViolationLink>,
}

/// A link to the moment at which one side of a what-if comparison violated a safety property.
#[derive(Clone, PartialEq, Debug)]
pub struct ViolationLink {
    /// The label before the link, such as "in this run:" or, if several seeds were compared, "with these settings".
    pub label: &'static str,
    /// The link text: the time of the violation or, with several seeds, the number of runs that violate the property.
    pub text: String,
    pub moment: ViolationMoment,
}

/// The moment at which a run violated a safety property. With several seeds, refers to the first seed that violates it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ViolationMoment {
    /// The side of the comparison: 0 for the baseline, 1 for the variant.
    comparison_side: usize,
    /// The run's seed, as an offset from the first seed.
    seed_offset: u64,
    violation: ViolatedProperty,
}

/// A row of the what-if results table: one metric for the original run and for the run with changed settings.
#[derive(Clone, PartialEq, Debug)]
pub struct ComparisonRow {
    pub metric: Metric,
    /// The formatted values of the original run and the what-if run. With several seeds, these are the medians.
    pub formatted: [String; 2],
    /// Whether the two formatted values differ.
    pub differs: bool,
    /// The metric's value for every seed, as `[original, what-if]`, scaled so that the largest value is 1000. Both
    /// lists are empty if all values are equal.
    pub distribution: [Vec<u32>; 2],
}

impl ViolationMoment {
    /// Returns the violation's position on `session`'s timeline. Returns `None` if the violation comes from a run with
    /// other settings or another seed, or if `session` has since changed and no longer contains the violation.
    pub fn position_in(self, session: &Session) -> Option<Position> {
        let is_original = (self.comparison_side, self.seed_offset) == (0, 0);
        let is_there =
            is_original && checks::violated_properties(session).contains(&self.violation);
        is_there.then_some(self.violation.at)
    }
}

impl WhatIf {
    /// Prepares to compare `session` with a replay that uses the `chosen` options and `seed`. Only the options that the
    /// user can edit in the settings form are taken from `chosen`; the rest, and the etcd version, come from `session`.
    ///
    /// # Errors
    /// Returns a message if the settings are unchanged or invalid. The number of members also can't be changed if the
    /// run launched a member with explicit etcd flags.
    pub fn new(
        session: &Session,
        variant_options: &WorldOptions,
        seed: u64,
    ) -> Result<WhatIf, String> {
        let (options, base_seed) = (session.options().clone(), session.seed());
        let mut others = options.clone();
        others.members = variant_options.members;
        others.raft.rules = variant_options.raft.rules;
        for field in Field::ALL {
            field.copy_value(variant_options, &mut others);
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
        // Reject invalid settings before simulating anything.
        Session::new(others.clone(), seed).map_err(|error| error.localize())?;
        Ok(WhatIf {
            recording: run,
            schedule: ActionSchedule::from_session(session),
            settings_by_side: [(options, base_seed), (others, seed)],
            metrics_by_seed: BTreeMap::new(),
            seed_count: 1,
            current_replay: None,
            first_seed_variant_run: None,
        })
    }

    /// Creates a comparison for `session` from the output of `WhatIf::encode`.
    ///
    /// # Errors
    /// Returns a message if `code` cannot be decoded or [`WhatIf::new`] rejects its settings.
    pub fn decode(session: &Session, code: &str) -> Result<WhatIf, String> {
        let (seeds, settings) = code.split_once(',').unwrap_or(("1", code));
        let others = Saved::from_text(settings).map_err(|error| error.localize())?;
        let mut what_if = WhatIf::new(session, &others.options, others.seed)?;
        what_if.set_seed_count(seeds.parse().unwrap_or(1).clamp(1, MAX_SEEDS));
        Ok(what_if)
    }

    /// Encodes the number of seeds to try and the what-if run's options and seed, as `<count>,<base64url>`.
    pub(crate) fn encode(&self) -> String {
        let (options, seed) = self.settings_by_side[1].clone();
        let settings = Recording {
            options,
            seed,
            actions: Vec::new(),
            end: Position::START,
        };
        let code = Saved::from(settings).to_base64url();
        format!("{},{code}", self.seed_count)
    }

    /// Starts a new comparison of `session` with the same variant settings, after the original run has been edited.
    pub fn rebuild_for(&self, session: &Session) -> Option<WhatIf> {
        let (options, seed) = &self.settings_by_side[1];
        WhatIf::new(session, options, *seed).ok()
    }

    /// Returns the query string and fragment of a share link to the run and this comparison.
    ///
    /// # Errors
    /// Returns a message if the run is too long for a link.
    pub fn share_link(&self) -> Result<String, String> {
        let run = Saved::from(self.recording.clone()).to_link();
        let run = run.map_err(|error| error.localize())?;
        Ok(format!("?workbench&compare={}{run}", self.encode()))
    }

    /// Returns whether there are seeds left to try.
    pub fn has_remaining_seeds(&self) -> bool {
        self.metrics_by_seed.len() < self.seed_count
    }

    /// Sets the total number of seeds to try, but never below the number already finished.
    pub fn set_seed_count(&mut self, seeds: usize) {
        self.seed_count = seeds.max(self.metrics_by_seed.len());
    }

    /// Returns the seeds still to be tried, as offsets from the first seed.
    fn remaining_seeds(&self) -> impl Iterator<Item = u64> {
        let all = 0..self.seed_count as u64;
        all.filter(|seed| !self.metrics_by_seed.contains_key(seed))
    }

    /// Advances the comparison by simulating at most `steps` steps.
    pub fn advance(&mut self, steps: u64) {
        let Some(seed) = self.remaining_seeds().next() else {
            return;
        };
        let pending = self.current_replay.take();
        let pending = pending.or_else(|| Some((None, self.start_replay(seed, 0)?)));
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
            .insert(seed, both_metrics([baseline, replay.metrics()]));
        if seed == 0 {
            self.first_seed_variant_run = Some(replay.finish());
        }
    }

    /// Starts replaying the baseline (`side` 0) or the variant (`side` 1), with `seed_offset` added to its seed.
    fn start_replay(&self, seed_offset: u64, side: usize) -> Option<ScheduleReplay> {
        let (options, seed) = &self.settings_by_side[side];
        let is_same = (seed_offset, side) == (0, 0);
        let seed = seed.wrapping_add(seed_offset);
        ScheduleReplay::new(options.clone(), seed, &self.recording.actions, is_same)
    }

    /// Returns whether both runs have finished for the first seed. Web Workers can then take over the remaining seeds.
    pub fn is_first_seed_done(&self) -> bool {
        self.first_seed_variant_run.is_some()
    }

    /// Divides the remaining seeds among `threads` workers. Returns one JSON task per worker, for `WhatIf::run_task`.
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

    /// Runs a task from [`WhatIf::worker_tasks`], emitting a JSON result per seed. Returns `None` if `task` is invalid.
    pub(crate) fn run_task(task: &str, emit: &mut dyn FnMut(String)) -> Option<()> {
        let (run, others, seeds): (String, String, Vec<u64>) = serde_json::from_str(task).ok()?;
        let session = Saved::from_text(&run).ok()?.replay().ok()?;
        let what_if = WhatIf::decode(&session, &others).ok()?;
        for seed in seeds {
            let play = |side| {
                let mut replay = what_if.start_replay(seed, side)?;
                replay.advance(&what_if.schedule, u64::MAX);
                Some(replay.metrics())
            };
            let measured = (seed, both_metrics([play(0)?, play(1)?]));
            emit(serde_json::to_string(&measured).unwrap_or_default());
        }
        Some(())
    }

    /// Stores a result that `WhatIf::run_task` emitted in a worker. Ignores invalid JSON.
    pub fn add_result(&mut self, json: &str) {
        if let Ok((seed, measured)) = serde_json::from_str(json) {
            self.metrics_by_seed.insert(seed, measured);
        }
    }

    /// Returns a copy of the what-if run (changed settings, first seed), with its playhead at `session`'s current time.
    /// Returns `None` until that run has finished.
    pub fn variant_session(&self, session: &Session) -> Option<Session> {
        let mut other = (*self.first_seed_variant_run.as_ref()?.session).clone();
        other.seek(session.now());
        Some(other)
    }

    pub fn report(&self) -> ComparisonReport {
        let compared: Vec<&[RunMetrics; 2]> = self.metrics_by_seed.values().flatten().collect();
        let all = Metric::ALL.map(|metric| comparison_row(metric, &compared));
        let rows = all.into_iter().filter(|_| !compared.is_empty());
        let rows: Vec<ComparisonRow> = rows.flatten().collect();
        let violations = self.violation_reports();
        let done = self.metrics_by_seed.len();
        let omitted = done - compared.len();
        let delay_us = self
            .first_seed_variant_run
            .as_ref()
            .map_or(0, |run| run.leader_wait_us);
        ComparisonReport {
            changes: describe_changed_settings(&self.settings_by_side),
            summary: if compared.is_empty() {
                self.describe_rejected_actions().unwrap_or_default()
            } else {
                summarize_differences(&rows, violations.is_empty())
            },
            violations,
            indeterminate_writes_note: describe_indeterminate_writes(&compared),
            seed_progress: (done, self.seed_count),
            rejected: (omitted > 0 && !rows.is_empty())
                .then(|| tr!("what-if.left-out", n = omitted, all = done)),
            rows,
            delay_note: (delay_us > 0).then(|| match done {
                0 | 1 => tr!("what-if.delayed", time = names::format_duration(delay_us)),
                _ => tr!("what-if.waited").to_owned(),
            }),
        }
    }

    /// Returns a message that says which settings caused no safety violation: the original ones, the changed ones or
    /// both. Returns `None` if both caused violations, or if there are no results yet.
    pub fn no_violation_text(&self) -> Option<&'static str> {
        let compared: Vec<&[RunMetrics; 2]> = self.metrics_by_seed.values().flatten().collect();
        let is_safe = [0, 1].map(|side| {
            let mut runs = compared.iter().map(|both| &both[side]);
            runs.all(|run| run.violations().next().is_none())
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

    /// Returns the safety properties that were violated with the original or the changed settings, earliest first.
    fn violation_reports(&self) -> Vec<ViolationReport> {
        let compared = self.metrics_by_seed.iter();
        let compared = compared.filter_map(|(seed, both)| Some((*seed, both.as_ref()?)));
        let runs = compared.clone().count();
        let link = |property: Property, side: usize| {
            let moments = compared.clone().filter_map(|(seed_offset, both)| {
                let mut violations = both[side].violations();
                let violation = violations.find(|found| found.property == property)?;
                Some(ViolationMoment {
                    comparison_side: side,
                    seed_offset,
                    violation,
                })
            });
            let moment = moments.clone().next()?;
            let (label, text) = if runs == 1 {
                let name = [tr!("what-if.in-here"), tr!("what-if.in-there")][side];
                (name, names::format_seconds(moment.violation.at.time))
            } else {
                let name = [tr!("what-if.with-these"), tr!("what-if.with-others")][side];
                let text = tr!("what-if.broken-runs", n = moments.count(), all = runs);
                (name, text)
            };
            Some(ViolationLink {
                label,
                text,
                moment,
            })
        };
        let violated = Property::ALL.into_iter().filter_map(|property| {
            let links = [0, 1].into_iter().filter_map(|side| link(property, side));
            let links: Vec<ViolationLink> = links.collect();
            let violation = links.first()?.moment.violation;
            let entry = ViolationReport {
                title: violation.description(),
                description: rules::property_description(property),
                links,
            };
            Some((violation.at, entry))
        });
        let mut violated: Vec<_> = violated.collect();
        violated.shared_sort_by_key(|(at, _)| *at);
        violated.into_iter().map(|(_, entry)| entry).collect()
    }

    /// Returns the run in which a violation occurred, with the playhead at the violation. The run is simulated again,
    /// unless it is the cached one, which has the changed settings and the first seed.
    pub fn violation_session(&self, moment: ViolationMoment) -> Option<Session> {
        let (side, seed_offset) = (moment.comparison_side, moment.seed_offset);
        let mut session = match &self.first_seed_variant_run {
            Some(first) if (side, seed_offset) == (1, 0) => first.session.clone(),
            _ => {
                let mut replay = self.start_replay(seed_offset, side)?;
                replay.advance(&self.schedule, u64::MAX);
                replay.finish().session
            }
        };
        session.seek_position(moment.violation.at);
        Some(*session)
    }

    /// Returns a message about the replayed actions that were invalid under the changed settings, or `None` if all were
    /// valid. Only the run with the first seed is considered.
    fn describe_rejected_actions(&self) -> Option<String> {
        let rejected = &self.first_seed_variant_run.as_ref()?.rejected_actions;
        let action = Names::default().action_text(rejected.first()?);
        let (n, all) = (rejected.len(), self.schedule.len());
        Some(tr!("what-if.refused", action = action, n = n, all = all))
    }
}

/// Pairs the metrics of the baseline and the variant, or returns `None` if either is missing.
fn both_metrics([baseline, variant]: [Option<RunMetrics>; 2]) -> Option<[RunMetrics; 2]> {
    Some([baseline?, variant?])
}

/// Builds the results table's row for `metric`. Returns `None` if there are no values to compare, or if all values are
/// zero and [`Metric::is_hidden_if_zero`] holds.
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
    // If one side never became available, the startup time row already reports that.
    if metric == Metric::Downtime && all.iter().any(Vec::is_empty) {
        return None;
    }
    let medians = all.each_ref().map(|runs| {
        let mut sorted = runs.clone();
        sorted.shared_sort();
        sorted.get(sorted.len() / 2).copied()
    });
    let none = match metric {
        Metric::StartupTime => tr!("what-if.never"),
        _ => "–",
    };
    let formatted =
        medians.map(|median| median.map_or(none.to_owned(), |value| metric.format_value(value)));
    let scale = |value: &u64| (value * 1_000 / max.max(1)) as u32;
    let are_alike = all.iter().flatten().all(|value| *value == max);
    Some(ComparisonRow {
        metric,
        differs: formatted[0] != formatted[1],
        formatted,
        distribution: if are_alike {
            Default::default()
        } else {
            all.map(|runs| runs.iter().map(scale).collect())
        },
    })
}

/// Returns a note on how many indeterminate writes took effect, if there are any and exactly one seed was compared.
fn describe_indeterminate_writes(compared: &[&[RunMetrics; 2]]) -> Option<String> {
    let [both] = compared else {
        return None;
    };
    let [baseline, variant] = both
        .each_ref()
        .map(|run| run.indeterminate_writes_committed);
    let is_unknown = |run: &RunMetrics| run.get(Metric::IndeterminateWrites) > Some(0);
    let text = || tr!("what-if.executed", here = baseline, there = variant);
    both.iter().any(is_unknown).then(text)
}

/// Returns one sentence about the first three metrics that differ between the runs. If none differs, returns a "no
/// difference" message when `has_no_violations` is set, and an empty string otherwise.
fn summarize_differences(rows: &[ComparisonRow], has_no_violations: bool) -> String {
    if rows.is_empty() {
        return String::new();
    }
    // Safety violations are reported separately, by name.
    let is_reported = |row: &&ComparisonRow| row.differs && row.metric != Metric::Violations;
    let different = rows.iter().filter(is_reported).take(3);
    let texts = different.map(|row| describe_difference(row.metric.name(), &row.formatted));
    let texts: Vec<String> = texts.collect();
    if !texts.is_empty() {
        let texts = texts.join("; ");
        let (first, rest) = texts.split_at(texts.chars().next().map_or(0, char::len_utf8));
        format!("{}{rest}.", first.to_uppercase())
    } else if has_no_violations {
        tr!("what-if.nothing").to_owned()
    } else {
        String::new()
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

/// Returns one line for each setting that differs between the baseline and the variant.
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
    // Like the settings form, show a single election timeout if the maximum is twice the minimum.
    let is_default_range = |options: &WorldOptions| {
        let raft = &options.raft;
        raft.election_timeout_max == raft.election_timeout.saturating_mul(2)
    };
    let one_timeout = is_default_range(baseline) && is_default_range(variant);
    for section in Section::ALL {
        for field in section.fields() {
            let name = match field {
                Field::MaxElectionTimeout if one_timeout => continue,
                Field::MinElectionTimeout if one_timeout => key!("set.election"),
                _ => field.label_key(),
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

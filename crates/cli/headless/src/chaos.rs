//! `quorum-headless chaos`: runs many randomized simulations with injected faults, and checks safety and liveness.

use super::ExitResult;
use indicatif::{ProgressBar, ProgressStyle};
use quorum_chaos::{Campaign, CampaignResults, Case, Finding, Profile};
use quorum_history::count_of;
use quorum_raft::rules::{Rule, Rules};
use quorum_timeline::Saved;
use std::io::{self, Write};
use std::ops::Range;
use std::thread::available_parallelism;
use std::time::{Duration, Instant};

#[derive(clap::Args, Debug)]
pub(super) struct ChaosOptions {
    /// Range of seeds to test, excluding B
    #[arg(long, value_name = "A..B", value_parser = parse_seeds, default_value = "0..1000")]
    seeds: Range<u64>,
    /// Length of the fault injection phase of each run, in steps
    #[arg(long, value_name = "N", default_value_t = 2000)]
    events: u64,
    /// Initial cluster size, or a comma-separated list of sizes
    #[arg(
        long,
        value_name = "M",
        value_delimiter = ',',
        default_value = "5",
        value_parser = clap::value_parser!(u64).range(1..=quorum_cluster::MAX_MEMBERS as u64)
    )]
    members: Vec<u64>,
    /// Kinds of fault to inject
    #[arg(long, value_name = "P", default_value_t = Profile::Everything)]
    profile: Profile,
    /// Disable a Raft rule (see docs/rules.md)
    #[arg(long, value_name = "RULE", value_parser = parse_rule)]
    without: Option<Rule>,
    /// Number of threads; one per core by default
    #[arg(long, value_name = "N")]
    threads: Option<usize>,
    /// URL of the web app, used in links to counterexamples
    #[arg(long, value_name = "URL", default_value = "http://localhost:8080/")]
    page: String,
    /// Continue after a seed fails
    #[arg(long)]
    keep_going: bool,
}

pub(super) const HELP: &str = "\
Profiles:
  calm        clients only; no faults
  lossy       messages are lost, duplicated, delayed and reordered
  partitions  the network is partitioned, in one or both directions, and healed
  crashes     members crash, pause, slow down and restart
  disks       disks are slow, stall, tear writes and corrupt records
  clocks      clocks drift and jump
  membership  members are added, promoted and removed while the network and members fail
  operators   operators wipe disks, restore data directories and change flags
  everything  all network, process, disk and clock faults; the membership stays the same
  snapshots   the same with short logs, so that lagging members need a snapshot

Exit status:
  0  every run passed
  1  a run failed; its counterexample is printed";

const EXIT_PASSED: u8 = 0;
const EXIT_FAILED: u8 = 1;

/// Maximum number of failing seeds per cluster size that are shrunk and printed in full.
const MAX_PRINTED_FAILURES: usize = 3;

/// Tests the range of seeds with each requested cluster size, and prints a summary and any counterexamples per size.
pub(super) fn run(options: &ChaosOptions, out: &mut impl Write) -> ExitResult {
    let mut failed = false;
    for members in &options.members {
        let campaign = options.build_campaign(*members as usize);
        let started = Instant::now();
        let results = run_with_progress(&campaign);
        print_summary(&campaign, &results, started.elapsed(), out)?;
        for finding in results.findings.iter().take(MAX_PRINTED_FAILURES) {
            print_finding(finding, &options.page, out)?;
        }
        failed |= !results.findings.is_empty();
    }
    Ok(if failed { EXIT_FAILED } else { EXIT_PASSED })
}

impl ChaosOptions {
    fn build_campaign(&self, members: usize) -> Campaign {
        let all = Rules::all();
        let rules = self.without.map_or(all, |rule| all.without(rule));
        Campaign {
            case: Case {
                seed: 0,
                members,
                steps: self.events,
                profile: self.profile,
                rules,
            },
            seeds: self.seeds.clone(),
            threads: self.threads.unwrap_or_else(core_count),
            stop_at_failure: !self.keep_going,
        }
    }
}

pub(super) fn core_count() -> usize {
    available_parallelism().map_or(1, |cores| cores.get())
}

/// Runs one simulation for each seed in `campaign`, showing a progress bar if the output is a terminal.
fn run_with_progress(campaign: &Campaign) -> CampaignResults {
    let seeds = campaign.seeds.end.saturating_sub(campaign.seeds.start);
    let bar = ProgressBar::new(seeds);
    let style = ProgressStyle::with_template("{bar:40} {pos}/{len} seeds, {per_sec}, {eta} left");
    bar.set_style(style.expect("the template is valid"));
    let results = campaign.run(|_| bar.inc(1));
    bar.finish_and_clear();
    results
}

fn print_summary(
    campaign: &Campaign,
    results: &CampaignResults,
    elapsed: Duration,
    out: &mut impl Write,
) -> io::Result<()> {
    let (members, profile) = (campaign.case.members, campaign.case.profile);
    let seconds = elapsed.as_secs_f64().max(1e-9);
    writeln!(
        out,
        "{profile}, {}: {}, {} in {seconds:.1} s ({:.0} seeds/s, {:.0} events/s), {} failed",
        count_of(members, "member"),
        count_of(results.seeds, "seed"),
        count_of(results.steps, "event"),
        results.seeds as f64 / seconds,
        results.steps as f64 / seconds,
        results.findings.len(),
    )
}

/// Prints a failing seed, the command that reproduces it, and the shrunk counterexample with its replay link.
fn print_finding(finding: &Finding, app_url: &str, out: &mut impl Write) -> io::Result<()> {
    let case = &finding.case;
    writeln!(out, "\nseed {} fails: {}", case.seed, finding.failure)?;
    writeln!(out, "  reproduce: {}", repro_command(case))?;
    let Some(shrunk) = finding.shrink() else {
        return Ok(());
    };
    let faults = &shrunk.schedule;
    let members = count_of(faults.options.members, "member");
    let actions = count_of(faults.actions.len(), "action");
    writeln!(out, "  shrunk to {members}, {actions}, {}:", faults.end)?;
    for timed in &faults.actions {
        writeln!(out, "    {}  {:?}", timed.time, timed.action)?;
    }
    if let Some(failure) = &shrunk.failure {
        writeln!(out, "    {failure}")?;
    }
    match Saved::from(shrunk.recording).to_link() {
        Ok(link) => writeln!(out, "  replay: {app_url}{link}"),
        Err(error) => writeln!(out, "  no replay link: {error}"),
    }
}

/// Returns the `quorum-headless chaos` command line that reruns `case`.
pub(super) fn repro_command(case: &Case) -> String {
    let Case {
        seed,
        members,
        steps,
        profile,
        rules,
    } = case;
    let without = rules
        .switched_off()
        .map(|rule| format!(" --without {}", rule.info().name));
    format!(
        "quorum-headless chaos --seeds {seed}..{} --events {steps} --members {members} --profile {profile}{}",
        seed + 1,
        without.collect::<String>()
    )
}

fn parse_seeds(text: &str) -> Result<Range<u64>, String> {
    let range = text.split_once("..").and_then(|(start, end)| {
        let (start, end) = (start.parse().ok()?, end.parse().ok()?);
        (start < end).then_some(start..end)
    });
    range.ok_or_else(|| "expected an increasing range, such as 0..1000".to_owned())
}

pub(super) fn parse_rule(name: &str) -> Result<Rule, String> {
    Rule::by_name(name).ok_or_else(|| {
        let names = Rule::ALL.map(|rule| rule.info().name).join(", ");
        format!("unknown rule {name}; valid rules: {names}")
    })
}

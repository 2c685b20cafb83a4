//! `quorum-headless rules`: shows why each rule of the Raft algorithm is needed, by disabling it and searching for a
//! simulation run that fails.

use super::ExitResult;
use super::chaos::core_count;
use quorum_chaos::{Campaign, Case, Profile, scenario_for_rule};
use quorum_raft::rules::{Rule, Rules};
use std::io::{self, Write};

#[derive(clap::Args, Debug)]
pub(super) struct RulesOptions {
    /// Maximum number of seeds to test per rule
    #[arg(long, value_name = "N", default_value_t = 4000)]
    seeds: u64,
    /// Length of the fault injection phase of each run, in steps
    #[arg(long, value_name = "N", default_value_t = 2000)]
    events: u64,
    /// Test only this rule
    #[arg(value_parser = super::chaos::parse_rule)]
    rule: Option<Rule>,
}

pub(super) const HELP: &str = "\
docs/rules.md lists the rules. Those that random runs rarely or never need are searched only if
you name them; otherwise their rows point to unit tests.

Exit status:
  0  a counterexample was found for every rule that was searched
  1  none was found for some rule";

/// Cluster sizes to try in turn. Size 3 has the smallest majority, and size 4 can be partitioned into two halves that
/// both lack a majority.
const CLUSTER_SIZES: [usize; 3] = [3, 4, 5];

/// Number of consecutive seeds to try with one cluster size before moving to the next.
const SEEDS_PER_BATCH: u64 = 50;

/// Raft rules that randomized testing cannot show to be necessary. Disabling one causes a failure only after a very
/// rare coincidence, or after something that etcd never does. Each has a test in `crates/engine/raft/tests/rules` that
/// fails without the rule.
const UNIT_TESTED_ONLY: [Rule; 8] = [
    Rule::CommitWithinMatch,
    Rule::LeaseEndsOnTransfer,
    Rule::RestartedVoterWaits,
    Rule::OneChangeAtATime,
    Rule::ChangeAfterOwnCommit,
    Rule::JointMajorities,
    Rule::CampaignAfterConf,
    Rule::SnapshotOnlyNewer,
];

/// Returns the kinds of fault to inject in order to provoke a failure when `rule` is disabled.
fn profile_for(rule: Rule) -> Profile {
    match rule {
        Rule::LearnersDoNotCount | Rule::ConfAtApply => Profile::Membership,
        // As in Figure 8 of the Raft paper, successive leaders must crash.
        Rule::CommitOwnTerm => Profile::Crashes,
        _ => Profile::Everything,
    }
}

/// Number of seeds tried until a run failed, and a description of the failure.
type Counterexample = (u64, String);

/// Disables each Raft rule in turn and prints the resulting failure.
pub(super) fn run(options: &RulesOptions, out: &mut impl Write) -> ExitResult {
    let mut print = |name: &str, seeds: &str, failure: &str| -> io::Result<()> {
        writeln!(out, "{name:<24} {seeds:>6}  {failure}")?;
        out.flush()
    };
    print("rule", "seeds", "failure when disabled")?;
    let mut status = 0;
    let all = Rule::ALL.into_iter();
    for rule in all.filter(|rule| options.rule.is_none_or(|only| only == *rule)) {
        let (name, without) = (rule.info().name, rule.info().without);
        if UNIT_TESTED_ONLY.contains(&rule) && options.rule.is_none() {
            let failure = format!("{without} (see crates/engine/raft/tests/rules)");
            print(name, "test", &failure)?;
        } else if let Some((seeds, failure)) = options.find_counterexample(rule) {
            print(name, &seeds.to_string(), &failure)?;
        } else {
            status = 1;
            print(name, "-", "no counterexample found")?;
        }
    }
    Ok(status)
}

impl RulesOptions {
    fn find_counterexample(&self, rule: Rule) -> Option<Counterexample> {
        let rules = Rules::all().without(rule);
        match scenario_for_rule(rule) {
            Some(script) => (0..self.seeds).find_map(|seed| Some((seed + 1, script(seed, rules)?))),
            None => self.run_until_failure(rules, profile_for(rule)),
        }
    }

    /// Runs randomized simulations until one fails. Returns `None` if none has failed after `self.seeds` seeds.
    fn run_until_failure(&self, rules: Rules, profile: Profile) -> Option<Counterexample> {
        let mut seeds = 0;
        let mut start = 0;
        while seeds < self.seeds {
            for members in CLUSTER_SIZES {
                let campaign = Campaign {
                    case: Case {
                        seed: 0,
                        members,
                        steps: self.events,
                        profile,
                        rules,
                    },
                    seeds: start..start + SEEDS_PER_BATCH,
                    threads: core_count(),
                    stop_at_failure: true,
                };
                let results = campaign.run(|_| ());
                seeds += results.seeds;
                if let Some(finding) = results.findings.first() {
                    return Some((seeds, finding.failure.to_string()));
                }
            }
            start += SEEDS_PER_BATCH;
        }
        None
    }
}

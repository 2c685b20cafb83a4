//! `quorum-headless rules`: what each rule of Raft is good for, by experiment.

use super::Status;
use super::chaos::all_cores;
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
See docs/rules.md for the names of the rules. Random runs rarely or never need some of them. Unless
you name such a rule, it is not searched, and its row says `test` and points to its unit test.

Exit status:
  0  a counterexample was found for every rule that was searched
  1  none was found for some rule";

/// The sizes of cluster that are tried in turn. Half of four members is no majority, and three members have the
/// smallest majority.
const MEMBERS: [usize; 3] = [3, 4, 5];

/// Seeds of one size of cluster that are tried in a row.
const ROW: u64 = 50;

/// Rules for which random storms find nothing: that would take a coincidence which thousands of seeds do not bring, or
/// something that etcd never does. `crates/engine/raft/tests/rules` has a test with bare nodes for each of them, which fails
/// without the rule.
const OUT_OF_REACH: [Rule; 8] = [
    Rule::CommitWithinMatch,
    Rule::LeaseEndsOnTransfer,
    Rule::RestartedVoterWaits,
    Rule::OneChangeAtATime,
    Rule::ChangeAfterOwnCommit,
    Rule::JointMajorities,
    Rule::CampaignAfterConf,
    Rule::SnapshotOnlyNewer,
];

/// The faults under which a rule matters.
fn profile_for(rule: Rule) -> Profile {
    match rule {
        Rule::LearnersDoNotCount | Rule::ConfAtApply => Profile::Membership,
        // As in Figure 8, one leader after the other has to fail.
        Rule::CommitOwnTerm => Profile::Crashes,
        _ => Profile::Everything,
    }
}

/// How many seeds an experiment took, and what went wrong then.
type Found = (u64, String);

/// Switches off each rule in turn, and prints what goes wrong.
pub(super) fn run(options: &RulesOptions, out: &mut impl Write) -> Status {
    let mut line = |name: &str, seeds: &str, what: &str| -> io::Result<()> {
        writeln!(out, "{name:<24} {seeds:>6}  {what}")?;
        out.flush()
    };
    line("rule", "seeds", "failure when disabled")?;
    let mut status = 0;
    let all = Rule::ALL.into_iter();
    for rule in all.filter(|rule| options.rule.is_none_or(|only| only == *rule)) {
        let (name, without) = (rule.info().name, rule.info().without);
        if OUT_OF_REACH.contains(&rule) && options.rule.is_none() {
            let what = format!("{without} (see crates/engine/raft/tests/rules)");
            line(name, "test", &what)?;
        } else if let Some((seeds, what)) = options.experiment(rule) {
            line(name, &seeds.to_string(), &what)?;
        } else {
            status = 1;
            line(name, "-", "no counterexample found")?;
        }
    }
    Ok(status)
}

impl RulesOptions {
    fn experiment(&self, rule: Rule) -> Option<Found> {
        let rules = Rules::all().without(rule);
        match scenario_for_rule(rule) {
            Some(script) => (0..self.seeds).find_map(|seed| Some((seed + 1, script(seed, rules)?))),
            None => self.storms(rules, profile_for(rule)),
        }
    }

    /// Plays random runs until one fails.
    fn storms(&self, rules: Rules, profile: Profile) -> Option<Found> {
        let mut seeds = 0;
        let mut start = 0;
        while seeds < self.seeds {
            for members in MEMBERS {
                let campaign = Campaign {
                    case: Case {
                        seed: 0,
                        members,
                        events: self.events,
                        profile,
                        rules,
                    },
                    seeds: start..start + ROW,
                    threads: all_cores(),
                    stop_at_failure: true,
                };
                let tally = campaign.run(|_| ());
                seeds += tally.seeds;
                if let Some(finding) = tally.findings.first() {
                    return Some((seeds, finding.failure.to_string()));
                }
            }
            start += ROW;
        }
        None
    }
}

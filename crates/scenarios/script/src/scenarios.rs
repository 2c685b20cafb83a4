//! Scenarios: the built-in example scripts of the web app, each with a title, a description and search keywords.

use quorum_words::{Key, key};

/// The category under which the web app lists a [`Scenario`] (a built-in example script).
#[doc(alias = "Category")]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Theme {
    /// Scenarios about leader election.
    Elections,
    /// Scenarios about log replication, writes and reads.
    Writes,
    /// Scenarios about network partitions.
    #[doc(alias = "Partitions")]
    Cuts,
    /// Scenarios about operational problems, such as lost disks and expired certificates.
    Operators,
}

impl Theme {
    /// All themes, in display order.
    pub const ALL: [Theme; 4] = [
        Theme::Elections,
        Theme::Writes,
        Theme::Cuts,
        Theme::Operators,
    ];

    /// Returns the [`Key`] for looking up the theme's display name in the user's language.
    pub const fn name(self) -> Key {
        match self {
            Theme::Elections => key!("scenario.theme.elections"),
            Theme::Writes => key!("scenario.theme.writes"),
            Theme::Cuts => key!("scenario.theme.cuts"),
            Theme::Operators => key!("scenario.theme.operators"),
        }
    }
}

/// A built-in example script, with the metadata that the web app needs to list and replay it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Scenario {
    /// The scenario's identifier in URLs and tests, such as `leader-crash`.
    pub name: &'static str,
    /// The category under which the scenario is listed.
    pub theme: Theme,
    /// The translation [`Key`] of the scenario's title.
    pub title: Key,
    /// The translation [`Key`] of the scenario's one-paragraph description.
    #[doc(alias = "description")]
    pub text: Key,
    /// The translation [`Key`] of the scenario's search keywords. The web app matches searches against the keywords,
    /// but doesn't display them.
    #[doc(alias = "keywords")]
    pub words: Key,
    /// The source text of the scenario's script.
    pub script: &'static str,
    /// A recording of the script's run, which the web app replays instead of executing the script. It has two lines:
    ///
    /// 1. The saved [`Session`](quorum_timeline::Session), encoded as text.
    /// 2. A pair of numbers for the start of each statement, and a last pair for the end of the run. A pair gives the
    ///    number of steps and the number of microseconds since the previous pair. A step is one simulation event or
    ///    action, such as a crash.
    ///
    /// `view::scenarios` reads this format, and its tests regenerate the `.played` files.
    #[doc(alias = "recording")]
    pub played: &'static str,
}

/// Embeds the file `scenarios/<name><ending>` as a string.
macro_rules! include_scenario_file {
    ($name:literal, $ending:literal) => {
        include_str!(concat!("scenarios/", $name, $ending))
    };
}

macro_rules! define_scenarios {
    ($($theme:ident { $($name:literal, $title:literal, $text:literal, $words:literal;)* })*) => {
        /// All built-in example scripts, grouped by theme and in teaching order.
        pub const SCENARIOS: &[Scenario] = &[$($(Scenario {
            name: $name,
            theme: Theme::$theme,
            title: key!($title),
            text: key!($text),
            words: key!($words),
            script: include_scenario_file!($name, ".quorum"),
            played: include_scenario_file!($name, ".played"),
        },)*)*];
    };
}

define_scenarios! {
    Elections {
        "first-election", "scenario.first-election.title", "scenario.first-election.text", "scenario.first-election.words";
        "leader-crash", "scenario.leader-crash.title", "scenario.leader-crash.text", "scenario.leader-crash.words";
        "split-vote", "scenario.split-vote.title", "scenario.split-vote.text", "scenario.split-vote.words";
        "disruptive-member", "scenario.disruptive-member.title", "scenario.disruptive-member.text", "scenario.disruptive-member.words";
        "disruptive-member-with-pre-vote", "scenario.disruptive-member-with-pre-vote.title", "scenario.disruptive-member-with-pre-vote.text", "scenario.disruptive-member-with-pre-vote.words";
    }
    Writes {
        "write-through-a-follower", "scenario.write-through-a-follower.title", "scenario.write-through-a-follower.text", "scenario.write-through-a-follower.words";
        "majority-commit", "scenario.majority-commit.title", "scenario.majority-commit.text", "scenario.majority-commit.words";
        "return-and-catch-up", "scenario.return-and-catch-up.title", "scenario.return-and-catch-up.text", "scenario.return-and-catch-up.words";
        "two-writes-at-once", "scenario.two-writes-at-once.title", "scenario.two-writes-at-once.text", "scenario.two-writes-at-once.words";
        "figure-7", "scenario.figure-7.title", "scenario.figure-7.text", "scenario.figure-7.words";
        "figure-8", "scenario.figure-8.title", "scenario.figure-8.text", "scenario.figure-8.words";
        "figure-8e", "scenario.figure-8e.title", "scenario.figure-8e.text", "scenario.figure-8.words";
        "away-too-long", "scenario.away-too-long.title", "scenario.away-too-long.text", "scenario.away-too-long.words";
        "stale-read", "scenario.stale-read.title", "scenario.stale-read.text", "scenario.stale-read.words";
        "slow-disk-leader", "scenario.slow-disk-leader.title", "scenario.slow-disk-leader.text", "scenario.slow-disk-leader.words";
        "slow-disk-power-failure", "scenario.slow-disk-power-failure.title", "scenario.slow-disk-power-failure.text", "scenario.slow-disk-power-failure.words";
    }
    Cuts {
        "five-three-two", "scenario.five-three-two.title", "scenario.five-three-two.text", "scenario.five-three-two.words";
        "six-four-two", "scenario.six-four-two.title", "scenario.six-four-two.text", "scenario.six-four-two.words";
        "six-three-three", "scenario.six-three-three.title", "scenario.six-three-three.text", "scenario.six-three-three.words";
        "two-members", "scenario.two-members.title", "scenario.two-members.text", "scenario.two-members.words";
    }
    Operators {
        "one-disk-lost", "scenario.one-disk-lost.title", "scenario.one-disk-lost.text", "scenario.one-disk-lost.words";
        "two-disks-lost", "scenario.two-disks-lost.title", "scenario.two-disks-lost.text", "scenario.two-disks-lost.words";
        "removed-member", "scenario.removed-member.title", "scenario.removed-member.text", "scenario.removed-member.words";
        "mistyped-url", "scenario.mistyped-url.title", "scenario.mistyped-url.text", "scenario.mistyped-url.words";
        "restored-alone", "scenario.restored-alone.title", "scenario.restored-alone.text", "scenario.restored-alone.words";
        "old-images", "scenario.old-images.title", "scenario.old-images.text", "scenario.old-images.words";
        "disk-full", "scenario.disk-full.title", "scenario.disk-full.text", "scenario.disk-full.words";
        "old-certificates", "scenario.old-certificates.title", "scenario.old-certificates.text", "scenario.old-certificates.words";
        "kubeadm", "scenario.kubeadm.title", "scenario.kubeadm.text", "scenario.kubeadm.words";
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Runner, Script, Verdict};

    #[test]
    fn all_scenarios_pass() {
        let mut failures = Vec::new();
        for scenario in SCENARIOS {
            match Script::parse(scenario.script) {
                Err(errors) => failures.push(format!("{}: {errors}", scenario.name)),
                Ok(script) => {
                    let runner = Runner::new(script);
                    let mut session = runner.script().session(None).expect("valid options");
                    let verdict = { runner }.run(&mut session);
                    if !matches!(verdict, Verdict::Passed) {
                        failures.push(format!("{}: {verdict:?}", scenario.name));
                    }
                }
            }
        }
        assert!(failures.is_empty(), "{}", failures.join("\n"));
    }
}

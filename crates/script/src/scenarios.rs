//! The scenarios of the page: ready-made scripts, each with a title, a paragraph and words to find it by in the catalogue.

use quorum_words::{Key, key};

/// What a scenario is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Theme {
    /// Who leads, and how that is decided.
    Elections,
    /// What becomes of a write, and of a read.
    Writes,
    /// What a cut network can do.
    Cuts,
    /// Problems that operators meet.
    Operators,
}

impl Theme {
    /// All of them, in the order in which they are shown.
    pub const ALL: [Theme; 4] = [
        Theme::Elections,
        Theme::Writes,
        Theme::Cuts,
        Theme::Operators,
    ];

    /// The key of its name in the catalogue.
    pub const fn name(self) -> Key {
        match self {
            Theme::Elections => key!("scenario.theme.elections"),
            Theme::Writes => key!("scenario.theme.writes"),
            Theme::Cuts => key!("scenario.theme.cuts"),
            Theme::Operators => key!("scenario.theme.operators"),
        }
    }
}

/// A ready-made script.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Scenario {
    /// Its name, for links and tests.
    pub name: &'static str,
    pub theme: Theme,
    /// Its title in the catalogue.
    pub title: Key,
    /// Its paragraph in the catalogue.
    pub text: Key,
    /// Other words by which people look for it, in the catalogue. They are not shown.
    pub words: Key,
    pub script: &'static str,
    /// The recorded run: its code, and for each statement and the end, how many steps and microseconds after the
    /// previous one it begins. `view::scenarios` reads this, and its tests write it.
    pub played: &'static str,
}

impl Scenario {
    #[deprecated(note = "the field says the same")]
    pub fn script(&self) -> &'static str {
        self.script
    }

    #[deprecated(note = "the field says the same")]
    pub fn played(&self) -> &'static str {
        self.played
    }
}

/// A file of a scenario.
macro_rules! include_scenario_file {
    ($name:literal, $ending:literal) => {
        include_str!(concat!("scenarios/", $name, $ending))
    };
}

macro_rules! define_scenarios {
    ($($theme:ident { $($name:literal, $title:literal, $text:literal, $words:literal;)* })*) => {
        /// All scenarios, by theme, and in the order in which a course would show them.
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

//! Formatting of member names, roles, times and numbers for the UI.

use crate::model::frame::{OutcomeView, RoleView};
use quorum_base::CollectByInsert;
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::SimTime;
use quorum_words::{key, tr_with};
use std::collections::BTreeSet;

pub(crate) fn ascii_monogram(name: &str) -> String {
    let number = name
        .split(|c: char| !c.is_ascii_digit())
        .find(|digits| !digits.is_empty());
    match number {
        Some(number) => number.chars().take(3).collect(),
        None => name
            .chars()
            .take(1)
            .map(|it| it.to_ascii_uppercase())
            .collect(),
    }
}

/// Abbreviates member names to the rightmost number that tells them all apart, or else to their first number or their
/// initial. An initial outside ASCII keeps its case, which saves 5 kB of Unicode tables in the first download.
pub fn ascii_monograms(names: &[&str]) -> Vec<String> {
    let numbers = |name: &&str| -> Vec<String> {
        let digits = name.split(|c: char| !c.is_ascii_digit());
        let numbers = digits.filter(|digits| !digits.is_empty());
        numbers
            .map(|digits| digits.chars().take(3).collect())
            .collect()
    };
    let numbers: Vec<Vec<String>> = names.iter().map(numbers).collect();
    let column = |i: usize| -> Option<Vec<String>> {
        numbers.iter().map(|all| all.get(i).cloned()).collect()
    };
    let are_distinct = |values: &Vec<String>| {
        names.len() > 1 && values.iter().collect_by_insert::<BTreeSet<_>>().len() == names.len()
    };
    let indexes = 0..numbers.first().map_or(0, Vec::len);
    let distinct = indexes.filter_map(column).rfind(are_distinct);
    distinct.unwrap_or_else(|| names.iter().map(|name| ascii_monogram(name)).collect())
}

/// Returns the name that a member has unless it is launched with another, such as `infra1`.
pub fn default_member_name(id: NodeId) -> String {
    format!("infra{id}")
}

/// Returns a localized description of a role and term, such as `leader of term 3`.
pub fn role_and_term_text(role: RoleView, term: Term) -> String {
    let key = match role {
        RoleView::Follower => key!("role.follower-in"),
        RoleView::PreCandidate => key!("role.pre-candidate-in"),
        RoleView::Candidate => key!("role.candidate-for"),
        RoleView::Leader => key!("role.leader-of"),
        RoleView::Crashed => key!("role.crashed"),
    };
    tr_with(key, &[("term", &term)])
}

/// Returns the CSS class for a client operation's outcome, such as `pending` or `failed`.
pub fn outcome_class(outcome: &OutcomeView) -> &'static str {
    match outcome {
        OutcomeView::Pending => "pending",
        OutcomeView::Succeeded(_) => "done",
        OutcomeView::Failed(_) => "failed",
        OutcomeView::Indeterminate(_) => "unknown",
    }
}

/// Formats a follower's match index and next index, such as `7 · 8`.
pub fn format_match_and_next(progress: (Index, Index)) -> String {
    format!("{} · {}", progress.0, progress.1)
}

/// Formats a range of log indexes as `8–11`, or as `8` if it has only one.
pub(crate) fn format_index_range(first: Index, last: Index) -> String {
    if first == last {
        first.to_string()
    } else {
        format!("{first}–{last}")
    }
}

/// Formats `number / unit` as a decimal without trailing zeros. `unit` must be a power of ten.
pub fn format_decimal(number: u64, unit: u64) -> String {
    let digits = unit.ilog10() as usize;
    let text = format!("{}.{:0digits$}", number / unit, number % unit);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Formats a duration, rounded to milliseconds (`45 ms`) or, from one second, to tenths of a second (`4.1 s`).
pub fn format_duration(us: u64) -> String {
    match us {
        ..999_500 => format!("{} ms", (us + 500) / 1_000),
        _ => {
            let tenths = (us + 50_000) / 100_000;
            format!("{}.{} s", tenths / 10, tenths % 10)
        }
    }
}

/// Formats a time in seconds with three decimals and no unit, such as `12.346`.
pub fn format_seconds(time: SimTime) -> String {
    format!("{}.{:03}", time.0 / 1_000_000, time.0 / 1_000 % 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_rounded() {
        let written = [400, 44_500, 999_499, 999_500, 1_049_999, 4_991_000].map(format_duration);
        let expected = ["0 ms", "45 ms", "999 ms", "1.0 s", "1.0 s", "5.0 s"];
        assert_eq!(written, expected);
    }

    #[test]
    fn monograms_in_a_cluster_are_distinct() {
        for (names, expected) in [
            (["infra1-eu-2", "infra2-eu-2"], ["1", "2"]),
            (["ip-10-0-1-12.ec2", "ip-10-0-1-45.ec2"], ["12", "45"]),
            (["ip-10-0-1-12.ec2", "ip-10-0-2-45.ec2"], ["12", "45"]),
            (["blue", "etcd-0"], ["B", "0"]),
        ] {
            assert_eq!(ascii_monograms(&names), expected);
        }
        assert_eq!(ascii_monograms(&[]), [""; 0]);
    }

    #[test]
    fn monogram_is_the_number_or_initial_of_the_name() {
        assert_eq!(ascii_monograms(&["ágata", "bia"]), ["á", "B"]);
        let actual = ["infra3", "infra2-tokyo-b", "etcd-0", "newcomer", ""].map(ascii_monogram);
        assert_eq!(actual, ["3", "2", "0", "N", ""]);
    }
}

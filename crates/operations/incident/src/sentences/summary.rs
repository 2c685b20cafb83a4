//! What stands around the findings: how much was seen, whether clients could write, and what was not understood.

use super::{Describer, format_duration, may_have_duplicates};
use crate::Incident;
use crate::finding::{Finding, FindingKind};
use crate::stamp::{self, SECOND};
use quorum_base::CollectByInsert;
use quorum_words::{key, tr, tr_with};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct IncidentSummary {
    /// `1 of 3 logs, 2026-12-20 20:13:07 to 20:18:40 UTC`.
    pub seen: String,
    /// Whether clients could write, and for how long not.
    pub writes: String,
    /// That there was no trouble; empty if there was any.
    pub quiet: String,
    /// The heading of the lines that are not understood; empty if there are none.
    pub unknown: String,
}

pub fn summarize(incident: &Incident) -> IncidentSummary {
    let describer = Describer::new(incident);
    let unknown: u64 = incident
        .unrecognized_lines()
        .iter()
        .map(|(_, times)| u64::from(*times))
        .sum();
    let is_quiet = unknown == 0
        && incident
            .findings
            .iter()
            .all(|finding| finding.what == FindingKind::Began);
    IncidentSummary {
        seen: describer.describe_coverage(),
        writes: describer.describe_availability(),
        quiet: if is_quiet { tr!("incident.quiet") } else { "" }.to_owned(),
        unknown: match unknown {
            0 => String::new(),
            1 => tr!("incident.unknown-one").to_owned(),
            n => tr!("incident.unknown", n = n),
        },
    }
}

impl Describer<'_> {
    fn describe_coverage(&self) -> String {
        let Incident {
            members,
            voters,
            span: (from, to),
            ..
        } = self.incident;
        let n = members.iter().filter(|member| member.has_log).count();
        let has_duplicates = may_have_duplicates(members);
        let total = members
            .iter()
            .filter(|m| m.has_real_id() || !has_duplicates)
            .count();
        let total = total.max(n).max(*voters);
        let key = match (voters, total) {
            (_, 1) => key!("incident.seen-one"),
            (0, _) => key!("incident.seen-least"),
            _ => key!("incident.seen"),
        };
        let day = |at| format!("{} {}", stamp::format_date(at), stamp::format_time(at, 0));
        let end = if self.spans_days {
            day(*to)
        } else {
            stamp::format_time(*to, 0)
        };
        let span = match to {
            0 => tr!("incident.seen-no-times").to_owned(),
            _ if to - from < SECOND => format!("{} UTC", day(*from)),
            _ => tr!("incident.seen-span", from = day(*from), to = end),
        };
        tr_with(key, &[("n", &n), ("all", &total), ("span", &span)])
    }

    fn describe_availability(&self) -> String {
        let (incident, outages) = (self.incident, self.incident.outages());
        let (min, max) = (outages.min_downtime_us(), outages.max_downtime_us());
        if let Some((at, _)) = outages.certain.iter().max_by_key(|(from, to)| to - from) {
            let length = match max {
                Some(max) if max - min < SECOND / 5 => format_duration(min),
                Some(max) => tr!(
                    "incident.least-most",
                    least = format_duration(min),
                    most = format_duration(max)
                ),
                None => tr!("incident.least", least = format_duration(min)),
            };
            let key = match outages.certain[..] {
                [_] if max.is_none() && min < SECOND / 10 => key!("incident.writes-none-at"),
                [_] if outages.lasts => {
                    key!("incident.writes-none-lasts")
                }
                [_] => key!("incident.writes-none"),
                _ => key!("incident.writes-none-often"),
            };
            return tr_with(
                key,
                &[
                    ("for", &length),
                    ("at", &self.format_time(*at)),
                    ("n", &outages.certain.len()),
                ],
            );
        }
        // A term comes from a line of Raft, and so would the loss of its leader.
        let reigns = incident.reigns.iter().filter(|reign| reign.term > 0);
        let text = match (&outages.possible[..], reigns.clone().next(), max) {
            ([], Some(first), _) => {
                let leaders = self.format_sorted_names(reigns.map(|reign| reign.leader));
                tr!(
                    "incident.writes",
                    at = self.format_time(first.from),
                    who = leaders
                )
            }
            ([_, ..], _, Some(max @ 1..)) => {
                tr!("incident.writes-at-most", most = format_duration(max))
            }
            _ => tr!("incident.writes-unknown").to_owned(),
        };
        let serves_nobody = |finding: &&Finding| match finding.what {
            FindingKind::LeaderLost => finding.change.is_none(),
            FindingKind::LostContact
            | FindingKind::Defragmented { .. }
            | FindingKind::SlowRequests { longest: 0, .. } => true,
            _ => finding.what.makes_unavailable(),
        };
        let away = incident.findings.iter().filter(serves_nobody);
        let is_slow = |finding: &Finding| {
            matches!(
                finding.what,
                FindingKind::SlowDisk { .. }
                    | FindingKind::Starved { .. }
                    | FindingKind::SlowRequests { .. }
            )
        };
        match &self.format_sorted_names(away.flat_map(|finding| finding.members.clone()))[..] {
            "" if incident.findings.iter().any(is_slow) => {
                format!("{text} {}", tr!("incident.writes-slow"))
            }
            "" => text,
            who => format!("{text} {}", tr!("incident.writes-not-through", who = who)),
        }
    }

    fn format_sorted_names(&self, members: impl Iterator<Item = usize>) -> String {
        let members: std::collections::BTreeSet<usize> = members.collect_by_insert();
        self.format_names(&Vec::from_iter(members))
    }
}

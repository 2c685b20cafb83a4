//! The summary text of an incident: log coverage, write availability, and the count of unrecognized warnings.

use super::{Describer, format_duration, may_have_duplicate_members};
use crate::Incident;
use crate::finding::{Finding, FindingKind};
use crate::log_format::Level;
use crate::stamp::{self, SECOND};
use crate::warnings::WarningGroup;
use quorum_base::CollectByInsert;
use quorum_words::{key, tr, tr_with};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct IncidentSummary {
    /// A description of the members and time range that the logs cover.
    pub coverage: String,
    /// A sentence that says whether writes were available, and how long any outage lasted.
    pub availability: String,
    /// The "no problems found" message, or empty if there were problems.
    pub no_problems: String,
}

pub fn summarize(incident: &Incident) -> IncidentSummary {
    let describer = Describer::new(incident);
    let mut findings = incident.findings.iter();
    let observations = &incident.observations;
    let is_start = |finding: &Finding| {
        finding.kind == FindingKind::ClusterStarted && !finding.is_forced_new_cluster()
    };
    let is_quiet = observations.is_clean() && observations.is_serving && findings.all(is_start);
    IncidentSummary {
        coverage: describer.describe_coverage(),
        availability: describer.describe_availability(),
        no_problems: if is_quiet { tr!("incident.quiet") } else { "" }.to_owned(),
    }
}

impl Describer<'_> {
    fn describe_coverage(&self) -> String {
        let (members, voters) = (&self.incident.members, self.incident.max_voters);
        let (from, to) = self.span;
        let n = members.iter().filter(|member| member.has_log).count();
        let no_duplicates = !may_have_duplicate_members(members);
        let distinct = members.iter().filter(|m| m.has_real_id() || no_duplicates);
        // Members that replace each other are never in the cluster together.
        let known = distinct.count();
        let total = n.max(if voters == 0 { known } else { voters });
        let key = match total {
            _ if n == 0 => key!("incident.seen-none"),
            1 => key!("incident.seen-one"),
            _ if voters == 0 || known > total => key!("incident.seen-least"),
            _ => key!("incident.seen"),
        };
        let day = |at| format!("{} {}", stamp::format_date(at), stamp::format_time(at, 0));
        let end = if self.spans_days {
            day(to)
        } else {
            stamp::format_time(to, 0)
        };
        let span = match to {
            0 => tr!("incident.seen-no-times").to_owned(),
            _ if to - from < SECOND => format!("{} UTC", day(from)),
            _ => tr!("incident.seen-span", from = day(from), to = end),
        };
        let is_local = self.incident.observations.has_local_times;
        let span = span
            .strip_suffix(" UTC")
            .filter(|_| is_local)
            .unwrap_or(&span);
        tr_with(key, &[("n", &n), ("all", &total), ("span", &span)])
    }

    fn describe_availability(&self) -> String {
        let (incident, outages) = (self.incident, self.incident.outages());
        let (min, max) = (outages.min_downtime_us(), outages.max_downtime_us());
        if let Some((at, _)) = outages.certain.iter().max_by_key(|(from, to)| to - from) {
            let min_text = format_duration(min);
            let length = match max.map(|max| (max - min, format_duration(max))) {
                Some((spread, _)) if spread < SECOND / 5 => min_text,
                Some((_, max_text)) => {
                    tr!("incident.least-most", least = min_text, most = max_text)
                }
                None => tr!("incident.least", least = min_text),
            };
            let key = match outages.certain[..] {
                [_] if max.is_none() && min < SECOND / 10 => key!("incident.writes-none-at"),
                [_] if outages.is_ongoing => key!("incident.writes-none-lasts"),
                [_] => key!("incident.writes-none"),
                _ => key!("incident.writes-none-often"),
            };
            let (at, n) = (self.format_time(*at), outages.certain.len());
            return tr_with(key, &[("for", &length), ("at", &at), ("n", &n)]);
        }
        // A known term means that Raft's lines are present, so the loss of that leader would have been logged too.
        let leaderships = incident
            .leaderships
            .iter()
            .filter(|leadership| leadership.term > 0);
        let observations = &incident.observations;
        let text = match (&outages.possible[..], leaderships.clone().next(), max) {
            _ if let Some(line) = observations.contradiction => {
                let line = format!("{}:{}", incident.file_name_of(line), line.number);
                tr!("incident.writes-contradicted", line = line)
            }
            ([], Some(first), _) => {
                let leaders =
                    self.format_sorted_names(leaderships.map(|leadership| leadership.leader));
                let at = self.format_time(first.from);
                // Writes can fail under a stable leader, and any line that isn't understood may say so.
                let is_understood = |group: &WarningGroup| {
                    group.level == Level::Info || group.is_recognized && group.level < Level::Error
                };
                let is_known = observations.unparsed_lines.is_none()
                    && observations.warnings.iter().all(is_understood);
                // A paused member misses an outage.
                let logs = incident
                    .members
                    .iter()
                    .filter(|member| member.has_log)
                    .count();
                let has_majority = 2 * logs > incident.max_voters.max(incident.members.len());
                let key = if is_known && has_majority && observations.is_serving {
                    key!("incident.writes")
                } else {
                    key!("incident.writes-led")
                };
                tr_with(key, &[("at", &at), ("who", &leaders)])
            }
            ([_, ..], _, Some(max @ 1..)) => {
                tr!("incident.writes-at-most", most = format_duration(max))
            }
            _ => tr!("incident.writes-unknown").to_owned(),
        };
        let blocks_clients = |finding: &&Finding| match finding.kind {
            FindingKind::LeaderLost => {
                finding.leader_change.is_none() && !self.is_unfinished_election(finding)
            }
            FindingKind::LostContact
            | FindingKind::Defragmented { .. }
            | FindingKind::SlowRequests { longest_us: 0, .. } => true,
            _ => finding.kind.is_member_outage(),
        };
        let blocking_findings = incident.findings.iter().filter(blocks_clients);
        let was_slow = incident.findings.iter().any(|f| f.kind.is_latency());
        match &self
            .format_sorted_names(blocking_findings.flat_map(|finding| finding.members.clone()))[..]
        {
            "" if was_slow => format!("{text} {}", tr!("incident.writes-slow")),
            "" => text,
            who => format!("{text} {}", tr!("incident.writes-not-through", who = who)),
        }
    }

    pub(super) fn format_sorted_names(&self, members: impl Iterator<Item = usize>) -> String {
        let members: std::collections::BTreeSet<usize> = members.collect_by_insert();
        self.format_names(&Vec::from_iter(members))
    }
}

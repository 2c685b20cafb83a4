//! What stands around the findings: how much was seen, whether clients could write, and what was not understood.

use super::{Teller, duration, may_be_twice};
use crate::Incident;
use crate::finding::{Finding, What};
use crate::stamp::{self, SECOND};
use quorum_base::CollectByInsert;
use quorum_words::{key, tr, tr_with};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Answer {
    /// `1 of 3 logs, 2026-12-20 20:13:07 to 20:18:40 UTC`.
    pub seen: String,
    /// Whether clients could write, and for how long not.
    pub writes: String,
    /// That there was no trouble; empty if there was any.
    pub quiet: String,
    /// The heading of the lines that are not understood; empty if there are none.
    pub unknown: String,
}

pub fn answer(incident: &Incident) -> Answer {
    let teller = Teller::new(incident);
    let unknown: u64 = incident
        .unknown()
        .iter()
        .map(|(_, times)| u64::from(*times))
        .sum();
    let is_quiet = unknown == 0
        && incident
            .findings
            .iter()
            .all(|finding| finding.what == What::Began);
    Answer {
        seen: teller.seen(),
        writes: teller.writes(),
        quiet: if is_quiet { tr!("incident.quiet") } else { "" }.to_owned(),
        unknown: match unknown {
            0 => String::new(),
            1 => tr!("incident.unknown-one").to_owned(),
            n => tr!("incident.unknown", n = n),
        },
    }
}

impl Teller<'_> {
    fn seen(&self) -> String {
        let Incident {
            members,
            voters,
            span: (from, to),
            ..
        } = self.incident;
        let n = members.iter().filter(|member| member.has_log).count();
        let twice = may_be_twice(members);
        let all = members.iter().filter(|one| one.has_id() || !twice).count();
        let all = all.max(n).max(*voters);
        let key = match (voters, all) {
            (_, 1) => key!("incident.seen-one"),
            (0, _) => key!("incident.seen-least"),
            _ => key!("incident.seen"),
        };
        let day = |at| format!("{} {}", stamp::format_date(at), stamp::format_time(at, 0));
        let end = if self.has_days {
            day(*to)
        } else {
            stamp::format_time(*to, 0)
        };
        let span = match to {
            0 => tr!("incident.seen-no-times").to_owned(),
            _ if to - from < SECOND => format!("{} UTC", day(*from)),
            _ => tr!("incident.seen-span", from = day(*from), to = end),
        };
        tr_with(key, &[("n", &n), ("all", &all), ("span", &span)])
    }

    fn writes(&self) -> String {
        let (incident, outages) = (self.incident, self.incident.outages());
        let (least, most) = (outages.least(), outages.most());
        if let Some((at, _)) = outages.certain.iter().max_by_key(|(from, to)| to - from) {
            let length = match most {
                Some(most) if most - least < SECOND / 5 => duration(least),
                Some(most) => tr!(
                    "incident.least-most",
                    least = duration(least),
                    most = duration(most)
                ),
                None => tr!("incident.least", least = duration(least)),
            };
            let key = match outages.certain[..] {
                [_] if most.is_none() && least < SECOND / 10 => key!("incident.writes-none-at"),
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
                    ("at", &self.time(*at)),
                    ("n", &outages.certain.len()),
                ],
            );
        }
        // A term comes from a line of Raft, and so would the loss of its leader.
        let reigns = incident.reigns.iter().filter(|reign| reign.term > 0);
        let could = match (&outages.possible[..], reigns.clone().next(), most) {
            ([], Some(first), _) => {
                let leaders = self.sorted_names(reigns.map(|reign| reign.leader));
                tr!("incident.writes", at = self.time(first.from), who = leaders)
            }
            ([_, ..], _, Some(most @ 1..)) => {
                tr!("incident.writes-at-most", most = duration(most))
            }
            _ => tr!("incident.writes-unknown").to_owned(),
        };
        let serves_nobody = |finding: &&Finding| match finding.what {
            What::LeaderLost => finding.change.is_none(),
            What::LostContact
            | What::Defragmented { .. }
            | What::SlowRequests { longest: 0, .. } => true,
            _ => finding.what.takes_out(),
        };
        let away = incident.findings.iter().filter(serves_nobody);
        let is_slow = |finding: &Finding| {
            matches!(
                finding.what,
                What::SlowDisk { .. } | What::Starved { .. } | What::SlowRequests { .. }
            )
        };
        match &self.sorted_names(away.flat_map(|finding| finding.members.clone()))[..] {
            "" if incident.findings.iter().any(is_slow) => {
                format!("{could} {}", tr!("incident.writes-slow"))
            }
            "" => could,
            who => format!("{could} {}", tr!("incident.writes-not-through", who = who)),
        }
    }

    fn sorted_names(&self, members: impl Iterator<Item = usize>) -> String {
        let members: std::collections::BTreeSet<usize> = members.collect_by_insert();
        self.names(&Vec::from_iter(members))
    }
}

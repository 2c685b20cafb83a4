//! Describes the warnings, errors and fatal lines of an incident, and the lines that couldn't be read.

use super::{Describer, elide_middle, format_duration};
use crate::fatal_errors::{diagnose_error, explain_warning};
use crate::finding::{Finding, FindingKind, LineRef};
use crate::host_messages::unit_name;
use crate::quote::summarize_message;
use crate::warnings::WarningGroup;
use crate::{Incident, stamp};
use quorum_words::{key, tr, tr_with};

/// The localized list of an incident's warnings, errors and fatal lines.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WarningList {
    pub heading: String,
    /// One entry for each distinct message, most important first.
    pub entries: Vec<WarningText>,
    /// A sentence on the warnings that aren't listed, or empty if the list is complete.
    pub omitted: String,
    /// A sentence that counts the lines that couldn't be read, and the first of those lines.
    pub unparsed_lines: Option<(String, LineRef)>,
}

/// The description of the log lines that have the same message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WarningText {
    /// The first of the lines.
    pub line: LineRef,
    pub count: u32,
    /// The message of the first line, shortened if it is very long.
    pub message: String,
    /// The level, count, time range and members, such as `warning · 6× · 10:00:00 to 10:08:20 (8 min 20 s) · infra1`.
    pub details: String,
    /// An explanation of the message, or empty if there is none.
    pub hint: String,
}

pub fn describe_warnings(incident: &Incident) -> WarningList {
    let (describer, observations) = (Describer::new(incident), &incident.observations);

    let mut entries: Vec<WarningText> = Vec::new();
    for group in &observations.warnings {
        let mut entry = describer.describe_warning(group, observations.has_temporary_etcd);
        if entries.iter().any(|earlier| earlier.hint == entry.hint) {
            entry.hint.clear();
        }
        entries.push(entry);
    }
    WarningList {
        heading: match entries.len() {
            0 => tr!("incident.warnings-none").to_owned(),
            n => tr!("incident.warnings", n = n),
        },
        entries,
        omitted: match observations.omitted_line_count {
            0 => String::new(),
            n => tr!("incident.warnings-omitted", n = n),
        },
        unparsed_lines: observations
            .unparsed_lines
            .map(|(line, count)| match count {
                1 => (tr!("incident.unread-one").to_owned(), line),
                n => (tr!("incident.unread", n = n), line),
            }),
    }
}

impl Describer<'_> {
    fn describe_warning(&self, group: &WarningGroup, has_temporary_etcd: bool) -> WarningText {
        let (incident, line) = (self.incident, group.line);
        let raw = incident.quoted_line(line).unwrap_or_default();
        let summary = summarize_message(raw, group.position);
        let message = summary.map_or_else(|| raw.to_owned(), |summary| summary.message);
        let times = group.times.map(|(from, to)| match to - from {
            ..stamp::SECOND => self.format_time(from),
            us => tr!(
                "incident.warning-span",
                from = self.format_time(from),
                to = self.format_time(to),
                took = format_duration(us)
            ),
        });
        let logs = incident.members.iter().filter(|member| member.has_log);
        let members = self.format_sorted_names(group.members.iter().copied());
        let mut details = vec![group.level.name().to_owned(), format!("{}×", group.count)];
        details.extend(
            times
                .into_iter()
                .chain((logs.count() > 1).then_some(members)),
        );
        details.extend(
            group
                .is_harmless
                .then(|| tr!("incident.warning-harmless").into()),
        );
        details.retain(|part| !part.is_empty());
        // A finding about the same error has the advice already.
        let is_diagnosed = |finding: &Finding| match &finding.kind {
            FindingKind::Failed {
                message: error_text,
                ..
            } => {
                diagnose_error(error_text)
                    .is_some_and(|known| Some(known) == diagnose_error(&message))
                    || unit_name(&message).is_some() && finding.lines.contains(&line)
            }
            FindingKind::TlsRejected { error, .. } => {
                explain_warning(error) == explain_warning(&message)
            }
            FindingKind::ClusterIdMismatch => message.contains("cluster ID mismatch"),
            FindingKind::NoSpace => explain_warning(&message) == Some(key!("incident.hint-space")),
            FindingKind::ClusterStarted | FindingKind::Removed => finding.lines.contains(&line),
            _ => false,
        };
        let unit = unit_name(&message).unwrap_or_default();
        let of_temporary = [key!("incident.hint-forced"), key!("incident.hint-removed")];
        let hint = match explain_warning(&message) {
            _ if group.is_harmless || incident.findings.iter().any(is_diagnosed) => None,
            Some(hint) if has_temporary_etcd && of_temporary.contains(&hint) => {
                Some(key!("incident.hint-temporary"))
            }
            Some(hint) if hint == key!("incident.next-exited") && unit.is_empty() => None,
            hint => hint,
        };

        WarningText {
            line,
            count: group.count,
            details: details.join(" · "),
            hint: hint.map_or_else(String::new, |key| tr_with(key, &[("unit", &unit)])),
            message: elide_middle(&message),
        }
    }
}

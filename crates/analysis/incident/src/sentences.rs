//! Describes findings in localized text: what happened, what followed, and where to look next.

mod advice;
mod message_keys;
mod summary;
mod warnings;

pub use summary::{IncidentSummary, summarize};
pub use warnings::{WarningList, WarningText, describe_warnings};

use super::finding::{Finding, FindingKind, LeaderChange};
use super::host_messages::unit_name;
use super::log_event::PeerError;
use super::quote::summarize_line;
use super::stamp::{self, SECOND, Timestamp, round_to_zone_offset};
use super::{Incident, IncidentMember};
use message_keys::{duration_key, headline_key, peer_error_text, start_time_key};
use quorum_words::{Key, key, tr, tr_with};
use std::fmt::Display;

/// The localized description of a finding.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct FindingText {
    /// The headline, which says what happened.
    pub headline: String,
    /// The consequences, such as a leader change or the member's restart.
    pub consequences: String,
    /// Advice on what to check next, or empty if there is none.
    pub advice: String,
}

/// Returns a description of each finding, in the order of [`Incident::findings`].
pub fn describe_findings(incident: &Incident) -> Vec<FindingText> {
    let describer = Describer::new(incident);
    let findings = incident.findings.iter();
    findings.map(|f| describer.describe(f)).collect()
}

/// Recurrences of the same problem, which are described together.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct FindingGroup {
    /// The description that covers all recurrences of the problem.
    pub text: FindingText,
    /// Indices into [`Incident::findings`], most severe first.
    pub findings: Vec<usize>,
}

/// Groups recurring findings. The groups are ordered by their first finding in [`Incident::findings`].
pub fn group_findings(incident: &Incident) -> Vec<FindingGroup> {
    let (describer, findings) = (Describer::new(incident), &incident.findings);
    let mut groups: Vec<FindingGroup> = Vec::new();
    for (index, finding) in findings.iter().enumerate() {
        let is_alike = |group: &&mut FindingGroup| are_alike(&findings[group.findings[0]], finding);
        match groups.iter_mut().find(is_alike) {
            Some(group) => group.findings.push(index),
            None => groups.push(FindingGroup {
                findings: vec![index],
                ..FindingGroup::default()
            }),
        }
    }
    for group in &mut groups {
        let alike = group.findings.iter().map(|index| &findings[*index]);
        group.text = describer.describe_group(&alike.collect::<Vec<_>>());
    }
    groups
}

/// Returns whether two findings can be described together. They must report the same problem on the same members, and
/// cause no leader change. Either both must have ended, or neither.
fn are_alike(a: &Finding, b: &Finding) -> bool {
    use FindingKind::{Defragmented, LeaderLost, LostContact, Partitioned, Paused, Unreachable};
    let can_recur = match (&a.kind, &b.kind) {
        (Partitioned { others, .. }, Partitioned { others: again, .. }) => others == again,
        (Unreachable { .. }, _) => a.kind == b.kind,
        (LostContact | LeaderLost | Paused | Defragmented { .. }, _) => true,
        (kind, _) => kind.is_latency(),
    };
    can_recur
        && a.kind.name() == b.kind.name()
        && (&a.members, a.snapshot_catch_up) == (&b.members, b.snapshot_catch_up)
        && a.until.is_some() == b.until.is_some()
        && a.leader_change.is_none()
        && b.leader_change.is_none()
}

/// Returns notes on the input's limitations: missing logs, clock skew, files without etcd lines, and the time zone.
pub fn log_caveats(incident: &Incident) -> Vec<String> {
    let describer = Describer::new(incident);
    let mut remarks = Vec::new();
    let members = 0..incident.members.len();
    let missing: Vec<usize> = members.filter(|i| !incident.members[*i].has_log).collect();
    if !missing.is_empty() && missing.len() < incident.members.len() {
        let key = if may_have_duplicate_members(&incident.members) {
            key!("incident.no-log-known")
        } else {
            key!("incident.no-log")
        };
        remarks.push(tr_with(key, &[("who", &describer.format_names(&missing))]));
    }
    remarks.extend(incident.members.iter().filter_map(describe_clock_skew));
    for (name, _) in incident.files.iter().filter(|(_, used)| !used) {
        remarks.push(tr!("incident.no-etcd", file = name));
    }
    if !incident.has_no_etcd_logs() {
        if !incident.election_timeout.1 && missing.len() < incident.members.len() {
            let timeout = format_duration(incident.election_timeout.0);
            remarks.push(tr!("incident.no-timeout", timeout = timeout));
        }
        let is_local = incident.observations.has_local_times;
        remarks.push(
            tr(if is_local {
                key!("incident.no-zone")
            } else {
                key!("incident.utc")
            })
            .to_owned(),
        );
    }
    remarks
}

/// Returns whether `members` may list one member twice. If a member's own log doesn't state its ID, it is listed under
/// a placeholder ID. Another member's log or a list of peer URLs may then add it again under its real ID.
fn may_have_duplicate_members(members: &[IncidentMember]) -> bool {
    let logs = members.iter().filter(|member| member.has_log).count();
    let has_addresses = members.iter().any(|m| !m.peer_urls.is_empty());
    !members.iter().all(IncidentMember::has_real_id) && (logs > 1 || has_addresses)
}

/// Describes a member's clock skew, or returns `None` if it has none.
fn describe_clock_skew(member: &IncidentMember) -> Option<String> {
    // An offset of whole quarter-hours is a time zone rather than skew.
    let ahead = member.clock_ahead_us;
    let zone = round_to_zone_offset(ahead);
    let is_zone = zone != 0 && (ahead - zone).abs() < 30 * SECOND;
    let key = match (is_zone, ahead) {
        (_, 0) => return None,
        (true, _) => key!("incident.zone"),
        (false, 1..) => key!("incident.clock-ahead"),
        (false, _) => key!("incident.clock-behind"),
    };
    let by = format_duration(if is_zone { zone } else { ahead }.abs());
    let margin = format_duration(member.clock_margin_us);
    let args: [(_, &dyn Display); _] = [("who", &member.name), ("by", &by), ("unsure", &margin)];
    Some(tr_with(key, &args))
}

/// Formats a duration in microseconds for display: `350 ms`, `1.6 s`, `2 min 5 s`, `3 h 12 min`.
pub fn format_duration(us: i64) -> String {
    let seconds = us / SECOND;
    match us {
        us if us < 1_000 => format!("{us} µs"),
        us if us < SECOND => format!("{} ms", us / 1_000),
        us if us < 60 * SECOND => {
            let tenths = (us + SECOND / 20) / (SECOND / 10);
            format!("{}.{} s", tenths / 10, tenths % 10)
        }
        us if us < 3_600 * SECOND => format!("{} min {} s", seconds / 60, seconds % 60),
        _ => format!("{} h {} min", seconds / 3_600, seconds / 60 % 60),
    }
}

/// Formats a duration like [`format_duration`], but rounds it to whole seconds.
fn format_rough_duration(us: i64) -> String {
    match us {
        us if us < 60 * SECOND => format!("{} s", (us + SECOND / 2) / SECOND),
        us => format_duration(us),
    }
}

/// Returns a member's name. An unnamed member is shown by its ID prefix and host, as in `8e9e05c5 (10.0.0.1)`.
fn display_name(member: &IncidentMember) -> String {
    let is_unnamed = member.id.starts_with(&member.name);
    let url = member.peer_urls.first().filter(|_| is_unnamed);
    let host = url.and_then(|url| url.split("//").nth(1)?.split([':', '/']).next());
    match host {
        Some(host) => format!("{} ({host})", member.name),
        None => member.name.clone(),
    }
}

struct Describer<'a> {
    incident: &'a Incident,
    /// The display name of each member.
    names: Vec<String>,
    /// The incident's time span, extended to the warnings of other programs.
    span: (Timestamp, Timestamp),
    /// Whether the logs cover more than one day, so that times need a date.
    spans_days: bool,
}

impl FindingText {
    /// Returns the headline (`what`) followed by the consequences (`then`).
    pub fn full_text(&self) -> String {
        match &self.consequences[..] {
            "" => self.headline.clone(),
            then => format!("{} {then}", self.headline),
        }
    }
}

impl<'a> Describer<'a> {
    fn new(incident: &'a Incident) -> Describer<'a> {
        let (mut from, mut to) = incident.span;
        for at in incident.observations.times() {
            (from, to) = (from.min(at), to.max(at));
        }
        Describer {
            span: (from, to),
            incident,
            names: incident.members.iter().map(display_name).collect(),
            spans_days: stamp::format_date(from) != stamp::format_date(to),
        }
    }

    fn member_name(&self, member: usize) -> &str {
        self.names.get(member).map_or("", |name| name)
    }

    /// Formats the names of `members` as a list: `infra1, infra2 and infra3`.
    fn format_names(&self, members: &[usize]) -> String {
        let names: Vec<&str> = members.iter().map(|m| self.member_name(*m)).collect();
        match &names[..] {
            [] => String::new(),
            [name] => (*name).to_owned(),
            [first @ .., last] => tr!("incident.and", first = first.join(", "), last = last),
        }
    }

    fn format_time(&self, at: Timestamp) -> String {
        if at == 0 {
            return tr!("incident.no-time").to_owned();
        }
        let time = stamp::format_time(at, 1);
        if self.spans_days {
            return format!("{} {time}", stamp::format_date(at));
        }
        time
    }

    /// Returns whether the only evidence for `finding` is the start of an election whose result isn't logged.
    fn is_unfinished_election(&self, finding: &Finding) -> bool {
        let end = finding.earliest_end().unwrap_or(self.incident.span.1);
        let quotes = finding
            .lines
            .iter()
            .filter_map(|line| self.incident.quoted_line(*line));
        (finding.kind == FindingKind::LeaderLost && finding.leader_change.is_none())
            && end - finding.from < self.incident.election_timeout.0 / 2
            && !quotes
                .filter_map(summarize_line)
                .any(|line| line.is_warning)
    }

    /// Returns whether `finding` is a leader change whose start only the old leader logged. No follower is then known to
    /// have lost contact with it.
    fn is_logged_only_by_leader(&self, finding: &Finding) -> bool {
        let (Some(change), [lost, _elected]) = (finding.leader_change, &finding.lines[..]) else {
            return false;
        };
        let line = self.incident.quoted_line(*lost).and_then(summarize_line);
        let leader = self.incident.members.get(change.old_leader);
        change.new_leader.is_some()
            && line.zip(leader).is_some_and(|(line, leader)| {
                let text = line.message.trim_start_matches("raft.node: ");
                text.starts_with(&leader.id)
            })
    }

    fn describe(&self, finding: &Finding) -> FindingText {
        let then = [
            message_keys::heal_or_repeat_key(finding),
            self.leader_change_key(finding),
            self.restart_key(finding),
            message_keys::quorum_or_catch_up_key(finding, self.incident.max_voters),
        ];
        let render = |key| self.render_template(key, finding);
        let then: Vec<String> = then.into_iter().flatten().map(render).collect();
        if self.is_unfinished_election(finding) {
            return FindingText {
                headline: render(key!("incident.no-leader-at")),
                consequences: String::new(),
                advice: render(key!("incident.next-election")),
            };
        }
        let is_own_account = self.is_logged_only_by_leader(finding);
        FindingText {
            headline: render(headline_key(finding, self.names.len(), is_own_account)),
            consequences: then.join(" "),
            advice: self.advice_key(finding).map(render).unwrap_or_default(),
        }
    }

    /// Describes a group of recurring findings by its earliest finding and the number of occurrences.
    fn describe_group(&self, group: &[&Finding]) -> FindingText {
        let findings = || group.iter().copied();
        let first = findings().min_by_key(|finding| finding.from);
        let Some((first, last)) = first.zip(findings().max_by_key(|finding| finding.from)) else {
            return FindingText::default();
        };
        if group.len() == 1 || first.until.is_none() && !first.kind.is_latency() {
            return self.describe(first);
        }
        let end = |finding: &Finding| finding.until.unwrap_or(self.incident.span.1);
        let until = findings().map(end).max().unwrap_or(first.from);
        if let FindingKind::SlowRequests { .. } = first.kind {
            // Describe all slow requests as a single finding.
            let slow = group.iter().filter_map(|finding| match finding.kind {
                FindingKind::SlowRequests {
                    longest_us,
                    count: times,
                } => Some((longest_us, times)),
                _ => None,
            });
            let (longest, times): (Vec<i64>, Vec<u32>) = slow.unzip();
            let longest_us = longest.into_iter().max().unwrap_or(0);
            let times = times.into_iter().sum();
            let mut merged = first.clone().with_until(until);
            merged.kind = FindingKind::SlowRequests {
                longest_us,
                count: times,
            };
            return self.describe(&merged);
        }
        let mut text = self.describe(first);
        // Give the worst latency of the whole group.
        let latency = |finding: &&Finding| match finding.kind {
            FindingKind::SlowDisk { longest_us, .. } => longest_us,
            _ => 0,
        };
        if let Some(worst) = findings().max_by_key(latency).filter(|it| latency(it) > 0) {
            text = self.describe(worst);
        }
        // If a finding's end is uncertain, use the midpoint of its bounds.
        let durations = group.iter().map(|finding| {
            let until = end(finding);
            finding.until_earliest.unwrap_or(until).midpoint(until) - finding.from
        });
        let typical = durations.sum::<i64>() / group.len() as i64;
        let key = match typical {
            ..SECOND => key!("incident.again-at-once"),
            _ => key!("incident.again"),
        };
        let span = format_duration(end(last) - first.from);
        let (count, typical) = (group.len(), format_rough_duration(typical));
        let again = tr_with(key, &[("n", &count), ("span", &span), ("for", &typical)]);
        text.consequences = format!("{} {again}", text.consequences)
            .trim_start()
            .to_owned();
        text
    }

    /// Translates the message `key` and fills its placeholders with the details of `finding`.
    fn render_template(&self, key: Key, finding: &Finding) -> String {
        let (from, until) = (finding.from, finding.until.unwrap_or(self.incident.span.1));
        let earliest = finding.until_earliest.unwrap_or(until);
        let (first, second) = finding.members.split_at(finding.members.len().min(1));
        let mut args: Vec<(&str, String)> = vec![
            ("at", self.format_time(from)),
            ("latest", self.format_time(finding.from_latest)),
            ("earliest", self.format_time(earliest)),
            ("until", self.format_time(until)),
            ("for", format_duration(until - from)),
            ("who", self.format_names(&finding.members)),
            ("first", self.format_names(first)),
            ("second", self.format_names(second)),
            ("others", self.format_names(&finding.kind.other_members())),
        ];
        args.extend(template_args(&finding.kind));
        if let Some(change) = finding.leader_change {
            let is_meant = finding.members == [change.old_leader]
                && !matches!(finding.kind, FindingKind::Partitioned { .. });
            let before = self.member_name(change.old_leader);
            let leader = if is_meant { tr!("incident.it") } else { before };
            args.extend([
                ("before", before.to_owned()),
                ("leader", leader.to_owned()),
                ("next", self.format_names(change.new_leader.as_slice())),
                ("without", format_duration(change.leaderless_us)),
                ("then", self.format_time(change.at)),
            ]);
        }
        if let Some(caught_up) = finding.snapshot_catch_up {
            args.push(("entries", caught_up.entries.to_string()));
            args.push(("sender", self.format_names(caught_up.from.as_slice())));
        }
        let fill = |key: Key, args: &[(&str, String)]| {
            let args = args.iter().map(|(name, arg)| (*name, arg as &dyn Display));
            tr_with(key, &args.collect::<Vec<_>>())
        };
        let start = start_time_key(finding, self.incident.span.0);
        for (name, time_key) in [("when", start), ("during", duration_key(finding))] {
            let mut time = fill(time_key, &args);
            if tr(key).starts_with(&format!("{{{name}}}")) {
                let first = time.remove(0);
                time = format!("{}{time}", first.to_uppercase());
            }
            args.push((name, time));
        }
        fill(key, &args)
    }

    /// Returns the translation key of the sentence about the leader change that `finding` caused, if any.
    fn leader_change_key(&self, finding: &Finding) -> Option<Key> {
        let change = finding.leader_change?;
        let is_unknown = change.leaderless_us == LeaderChange::UNKNOWN_GAP;
        Some(match (&finding.kind, change.new_leader) {
            (FindingKind::ClusterStarted, _) => key!("incident.elected-first"),
            (FindingKind::LeadershipTransfer { .. }, _) => return None,
            (_, Some(_)) if finding.is_unexplained_leader_loss() => key!("incident.led-how-long"),
            (_, None) if self.names.len() == 1 => return None,
            (_, None) if is_unknown => key!("incident.led-last"),
            (_, None) => key!("incident.led-nobody"),
            _ if change.graceful => key!("incident.led-handed-over"),
            _ if is_unknown => key!("incident.led-unknown"),
            _ if finding.has_vague_start() => key!("incident.led-then"),
            (_, next) if next == Some(change.old_leader) => key!("incident.led-again"),
            _ => key!("incident.led"),
        })
    }

    /// Returns the translation key of the sentence that says whether an exited process was restarted, if any.
    fn restart_key(&self, finding: &Finding) -> Option<Key> {
        use FindingKind::{Exited, Failed, Killed, Stopped};
        let has_exited = matches!(
            finding.kind,
            Killed | Failed { .. } | Stopped { .. } | Exited(_)
        );
        if !has_exited || finding.kind == Exited(PeerError::Other) {
            return None;
        }
        Some(match finding.until {
            _ if finding.until_earliest.is_some() => key!("incident.back-unknown"),
            // The logs end with the exit, so they can't show a restart.
            None if self.incident.span.1 - finding.from <= SECOND => return None,
            None => key!("incident.not-back"),
            Some(_) if finding.has_vague_start() => key!("incident.back-at"),
            Some(_) => key!("incident.back"),
        })
    }
}

/// Shortens a long error message by eliding its middle. The end is kept because it has the root cause.
fn elide_middle(text: &str) -> String {
    const KEPT_BYTES: usize = 120;
    if text.len() <= 3 * KEPT_BYTES {
        return text.to_owned();
    }
    let head = &text[..text.floor_char_boundary(KEPT_BYTES)];
    let tail = &text[text.floor_char_boundary(text.len() - KEPT_BYTES)..];
    format!("{head} … {tail}")
}

/// Returns the placeholder values that are specific to one kind of finding.
fn template_args(kind: &FindingKind) -> Vec<(&'static str, String)> {
    match kind {
        FindingKind::Failed { message, count } => {
            let unit = unit_name(message).unwrap_or("etcd").to_owned();
            vec![
                ("words", elide_middle(message)),
                ("n", count.to_string()),
                ("unit", unit),
            ]
        }
        FindingKind::TlsRejected { address, error } => {
            vec![("address", address.clone()), ("why", error.clone())]
        }
        FindingKind::Unreachable { error, .. } => vec![("why", peer_error_text(*error).to_owned())],
        FindingKind::Stopped { signal } => vec![("signal", signal.clone())],
        FindingKind::SlowRequests { longest_us, count } => {
            let took = format_duration(*longest_us);
            vec![("took", took), ("n", count.to_string())]
        }
        FindingKind::SlowDisk { longest_us: us, .. }
        | FindingKind::CpuStarved { longest_us: us }
        | FindingKind::Defragmented { duration: us }
        | FindingKind::ClockSkew { by: us } => {
            vec![("took", format_duration(us.saturating_abs()))]
        }
        _ => Vec::new(),
    }
}

//! Puts findings into sentences, in the language of the page: what happened, what followed, and where to look next if
//! the lines do not show why.

mod advice;
mod message_keys;
mod summary;

pub use summary::{IncidentSummary, summarize};

use super::finding::{Finding, FindingKind, LeaderChange};
use super::log_event::PeerError;
use super::stamp::{self, SECOND, Timestamp};
use super::{Incident, IncidentMember};
use message_keys::describe_peer_error;
use quorum_words::{Key, key, tr, tr_with};
use std::fmt::Display;

/// A finding in words.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct FindingText {
    pub what: String,
    /// What followed: who was leader then, and whether the member came back.
    pub then: String,
    /// What to look for next, and where; empty if the lines show enough.
    pub next: String,
}

/// In the order of [`Incident::findings`].
pub fn describe_findings(incident: &Incident) -> Vec<FindingText> {
    let describer = Describer::new(incident);
    incident
        .findings
        .iter()
        .map(|finding| describer.describe(finding))
        .collect()
}

/// Findings that are told in one sentence, since the same happened again and again.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Group {
    pub told: FindingText,
    /// Their places in [`Incident::findings`]. The first one is the worst.
    pub findings: Vec<usize>,
}

/// In the order of [`Incident::findings`], by the first of each group.
pub fn group_findings(incident: &Incident) -> Vec<Group> {
    let describer = Describer::new(incident);
    let mut groups: Vec<Group> = Vec::new();
    for (index, finding) in incident.findings.iter().enumerate() {
        let same = groups
            .iter_mut()
            .find(|group| are_alike(&incident.findings[group.findings[0]], finding));
        match same {
            Some(group) => group.findings.push(index),
            None => groups.push(Group {
                findings: vec![index],
                ..Group::default()
            }),
        }
    }
    for group in &mut groups {
        let alike = group
            .findings
            .iter()
            .map(|index| &incident.findings[*index]);
        group.told = describer.describe_group(&alike.collect::<Vec<_>>());
    }
    groups
}

/// Whether the same happened to the same members, and no leader was lost by it. What is not over stands apart.
fn are_alike(a: &Finding, b: &Finding) -> bool {
    let can_recur = match (&a.what, &b.what) {
        (FindingKind::CutOff { others, .. }, FindingKind::CutOff { others: again, .. }) => {
            others == again
        }
        (FindingKind::Unreachable { .. }, _) => a.what == b.what,
        (
            FindingKind::LostContact
            | FindingKind::LeaderLost
            | FindingKind::Paused
            | FindingKind::Starved { .. }
            | FindingKind::SlowDisk { .. }
            | FindingKind::SlowRequests { .. }
            | FindingKind::Defragmented { .. },
            _,
        ) => true,
        _ => false,
    };
    can_recur
        && a.what.name() == b.what.name()
        && a.members == b.members
        && a.until.is_some() == b.until.is_some()
        && a.change.is_none()
        && b.change.is_none()
}

/// What to say if there is no finding.
#[deprecated(note = "now `sentences::answer`")]
pub fn quiet(incident: &Incident) -> String {
    let answer = summarize(incident);
    answer.quiet + &answer.unknown
}

/// What to know about the logs themselves: which are missing, whose clocks were wrong, which files have no lines of
/// etcd, and in which time zone all times are.
pub fn log_caveats(incident: &Incident) -> Vec<String> {
    let describer = Describer::new(incident);
    let mut remarks = Vec::new();
    let missing = incident
        .members
        .iter()
        .enumerate()
        .filter(|(_, member)| !member.has_log);
    let missing: Vec<usize> = missing.map(|(index, _)| index).collect();
    if !missing.is_empty() && missing.len() < incident.members.len() {
        let key = if may_have_duplicates(&incident.members) {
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
    if !incident.is_empty() && !incident.election.1 {
        let timeout = format_duration(incident.election.0);
        remarks.push(tr!("incident.no-timeout", timeout = timeout));
    }
    if !incident.is_empty() {
        remarks.push(tr!("incident.utc").to_owned());
    }
    remarks
}

/// Whether a log without an id may be that of a member which the lines name. A single log names its own member only in the
/// list of addresses.
fn may_have_duplicates(members: &[IncidentMember]) -> bool {
    let logs = members.iter().filter(|member| member.has_log).count();
    let has_addresses = members.iter().any(|m| !m.addresses.is_empty());
    !members.iter().all(IncidentMember::has_real_id) && (logs > 1 || has_addresses)
}

/// Says how far the clock of a member was wrong, if it was.
fn describe_clock_skew(member: &IncidentMember) -> Option<String> {
    // No clock is wrong by whole quarters of an hour: that is a time zone.
    let (ahead, zone) = (
        member.clock_ahead_us,
        stamp::round_to_zone_offset(member.clock_ahead_us),
    );
    let is_zone = zone != 0 && (ahead - zone).abs() < 30 * SECOND;
    let key = match (is_zone, ahead) {
        (_, 0) => return None,
        (true, _) => key!("incident.zone"),
        (false, 1..) => key!("incident.clock-ahead"),
        (false, _) => key!("incident.clock-behind"),
    };
    let by = format_duration(if is_zone { zone } else { ahead }.abs());
    let margin = format_duration(member.clock_unsure_us);
    Some(tr_with(
        key,
        &[("who", &member.name), ("by", &by), ("unsure", &margin)],
    ))
}

/// How long something took, for people: `350 ms`, `1.6 s`, `2 min 5 s`, `3 h 12 min`.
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

/// The same without tenths of a second.
fn format_rough_duration(us: i64) -> String {
    match us {
        us if us < 60 * SECOND => format!("{} s", (us + SECOND / 2) / SECOND),
        us => format_duration(us),
    }
}

/// The name of a member. If that is only the beginning of its id, its address says more.
fn display_name(member: &IncidentMember) -> String {
    let url = member
        .addresses
        .first()
        .filter(|_| member.id.starts_with(&member.name));
    let host = url.and_then(|url| url.split("//").nth(1)?.split([':', '/']).next());
    match host {
        Some(host) => format!("{} ({host})", member.name),
        None => member.name.clone(),
    }
}

struct Describer<'a> {
    incident: &'a Incident,
    /// What the members are called here.
    names: Vec<String>,
    /// Whether the logs cover more than one day, so that times need a date.
    spans_days: bool,
}

impl FindingText {
    /// `what` and `then` in one text.
    pub fn full_text(&self) -> String {
        match &self.then[..] {
            "" => self.what.clone(),
            then => format!("{} {then}", self.what),
        }
    }
}

impl<'a> Describer<'a> {
    fn new(incident: &'a Incident) -> Describer<'a> {
        let (from, to) = incident.span;
        Describer {
            incident,
            names: incident.members.iter().map(display_name).collect(),
            spans_days: stamp::format_date(from) != stamp::format_date(to),
        }
    }

    fn member_name(&self, member: usize) -> &str {
        self.names.get(member).map_or("", |name| name)
    }

    /// `infra1, infra2 and infra3`.
    fn format_names(&self, members: &[usize]) -> String {
        let names: Vec<&str> = members
            .iter()
            .map(|member| self.member_name(*member))
            .collect();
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
            format!("{} {time}", stamp::format_date(at))
        } else {
            time
        }
    }

    fn describe(&self, finding: &Finding) -> FindingText {
        let then = [
            message_keys::heal_or_repeat_key(finding),
            self.leader_change_key(finding),
            self.restart_key(finding),
            message_keys::quorum_or_catch_up_key(finding, self.incident.voters),
        ];
        let then: Vec<String> = then
            .into_iter()
            .flatten()
            .map(|key| self.render_template(key, finding))
            .collect();
        FindingText {
            what: self.render_template(
                message_keys::headline_key(finding, self.names.len()),
                finding,
            ),
            then: then.join(" "),
            next: self
                .advice_key(finding)
                .map(|key| self.render_template(key, finding))
                .unwrap_or_default(),
        }
    }

    /// Tells findings that are alike: the first one, and how often it happened.
    fn describe_group(&self, group: &[&Finding]) -> FindingText {
        let by_time = |finding: &&&Finding| finding.from;
        let (Some(first), Some(last)) = (
            group.iter().min_by_key(by_time),
            group.iter().max_by_key(by_time),
        ) else {
            return FindingText::default();
        };
        if group.len() == 1 {
            return self.describe(first);
        }
        let end = |finding: &Finding| finding.until.unwrap_or(self.incident.span.1);
        let until = group
            .iter()
            .map(|finding| end(finding))
            .max()
            .unwrap_or(first.from);
        if let FindingKind::SlowRequests { .. } = first.what {
            // Together they are as good as one.
            let slow = group.iter().filter_map(|finding| match finding.what {
                FindingKind::SlowRequests { longest, times } => Some((longest, times)),
                _ => None,
            });
            let (longest, times): (Vec<i64>, Vec<u32>) = slow.unzip();
            let longest = longest.into_iter().max().unwrap_or(0);
            let times = times.into_iter().sum();
            let mut merged = (*first).clone().until(until);
            merged.what = FindingKind::SlowRequests { longest, times };
            return self.describe(&merged);
        }
        let mut text = self.describe(first);
        // If nobody knows when one of them was over, it was halfway.
        let lasted = group.iter().map(|finding| {
            let until = end(finding);
            finding.until_earliest.unwrap_or(until).midpoint(until) - finding.from
        });
        let typical = lasted.sum::<i64>() / group.len() as i64;
        let key = match typical {
            ..SECOND => key!("incident.again-at-once"),
            _ => key!("incident.again"),
        };
        let again = tr_with(
            key,
            &[
                ("n", &group.len()),
                ("span", &format_duration(end(last) - first.from)),
                ("for", &format_rough_duration(typical)),
            ],
        );
        text.then = format!("{} {again}", text.then).trim_start().to_owned();
        text
    }

    /// Fills in a sentence about a finding.
    fn render_template(&self, key: Key, finding: &Finding) -> String {
        let (from, until) = (finding.from, finding.until.unwrap_or(self.incident.span.1));
        let mut args: Vec<(&str, String)> = vec![
            ("at", self.format_time(from)),
            ("latest", self.format_time(finding.from_latest)),
            (
                "earliest",
                self.format_time(finding.until_earliest.unwrap_or(until)),
            ),
            ("until", self.format_time(until)),
            ("for", format_duration(until - from)),
            ("who", self.format_names(&finding.members)),
            (
                "second",
                self.format_names(finding.members.get(1..).unwrap_or_default()),
            ),
            ("others", self.format_names(&finding.what.other_members())),
        ];
        args.extend(template_args(&finding.what));
        if let Some(change) = finding.change {
            let is_meant = finding.members == [change.before]
                && !matches!(finding.what, FindingKind::CutOff { .. });
            let before = self.member_name(change.before);
            args.extend([
                ("before", before.to_owned()),
                (
                    "leader",
                    if is_meant { tr!("incident.it") } else { before }.to_owned(),
                ),
                ("next", self.format_names(change.next.as_slice())),
                ("without", format_duration(change.without)),
                ("then", self.format_time(change.at)),
            ]);
        }
        if let Some(caught_up) = finding.caught_up {
            args.push(("entries", caught_up.entries.to_string()));
            args.push(("sender", self.format_names(caught_up.from.as_slice())));
        }
        let fill = |key: Key, args: &[(&str, String)]| {
            let args = args
                .iter()
                .map(|(name, value)| (*name, value as &dyn Display));
            tr_with(key, &args.collect::<Vec<_>>())
        };
        for (name, key_of_time) in [
            (
                "when",
                message_keys::start_time_key(finding, self.incident.span.0),
            ),
            ("during", message_keys::duration_key(finding)),
        ] {
            let mut time = fill(key_of_time, &args);
            if tr(key).starts_with(&format!("{{{name}}}")) {
                let first = time.remove(0);
                time = format!("{}{time}", first.to_uppercase());
            }
            args.push((name, time));
        }
        fill(key, &args)
    }

    /// Who was leader then.
    fn leader_change_key(&self, finding: &Finding) -> Option<Key> {
        let change = finding.change?;
        let is_unknown = change.without == LeaderChange::UNKNOWN_GAP;
        Some(match (&finding.what, change.next) {
            (FindingKind::Began, _) => key!("incident.elected-first"),
            (FindingKind::Moved { .. }, _) => return None,
            (_, Some(_)) if finding.is_bare_leader_loss() => key!("incident.led-how-long"),
            (_, None) if is_unknown => key!("incident.led-last"),
            (_, None) => key!("incident.led-nobody"),
            _ if change.in_order => key!("incident.led-handed-over"),
            _ if is_unknown => key!("incident.led-unknown"),
            _ if finding.has_vague_start() => key!("incident.led-then"),
            (_, next) if next == Some(change.before) => key!("incident.led-again"),
            _ => key!("incident.led"),
        })
    }

    /// Whether the process came back.
    fn restart_key(&self, finding: &Finding) -> Option<Key> {
        match finding.what {
            FindingKind::Gone(PeerError::Other) => return None,
            FindingKind::Killed
            | FindingKind::Failed { .. }
            | FindingKind::Stopped { .. }
            | FindingKind::Gone(_) => {}
            _ => return None,
        }
        Some(match finding.until {
            _ if finding.until_earliest.is_some() => key!("incident.back-unknown"),
            // If nothing was written after that, nobody can know.
            None if self.incident.span.1 - finding.from <= SECOND => return None,
            None => key!("incident.not-back"),
            Some(_) if finding.has_vague_start() => key!("incident.back-at"),
            Some(_) => key!("incident.back"),
        })
    }
}

/// The beginning and the end of a long message: the reason stands last.
fn elide_middle(text: &str) -> String {
    const KEPT_BYTES: usize = 120;
    if text.len() > 3 * KEPT_BYTES {
        format!(
            "{} … {}",
            &text[..text.floor_char_boundary(KEPT_BYTES)],
            &text[text.floor_char_boundary(text.len() - KEPT_BYTES)..]
        )
    } else {
        text.to_owned()
    }
}

/// What the sentences of single kinds of findings say besides.
fn template_args(kind: &FindingKind) -> Vec<(&'static str, String)> {
    match kind {
        FindingKind::Failed { words, times } => {
            vec![("words", elide_middle(words)), ("n", times.to_string())]
        }
        FindingKind::Certificate { address, why } => {
            vec![("address", address.clone()), ("why", why.clone())]
        }
        FindingKind::Unreachable { why, .. } => vec![("why", describe_peer_error(*why).to_owned())],
        FindingKind::Stopped { signal } => vec![("signal", signal.clone())],
        FindingKind::SlowRequests { longest, times } => {
            vec![
                ("took", format_duration(*longest)),
                ("n", times.to_string()),
            ]
        }
        FindingKind::SlowDisk { longest: us, .. }
        | FindingKind::Starved { longest: us }
        | FindingKind::Defragmented { took: us }
        | FindingKind::ClockWrong { by: us } => {
            vec![("took", format_duration(us.saturating_abs()))]
        }
        _ => Vec::new(),
    }
}

quorum_base::deprecated_aliases! {
    "FindingText" => pub type Told = FindingText;
    "IncidentSummary" => pub type Answer = IncidentSummary;
    "describe_findings" => pub fn findings(incident: &crate::Incident) -> Vec<crate::sentences::FindingText> { describe_findings(incident) }
    "format_duration" => pub fn duration(us: i64) -> String { format_duration(us) }
    "group_findings" => pub fn groups(incident: &crate::Incident) -> Vec<crate::sentences::Group> { group_findings(incident) }
    "log_caveats" => pub fn remarks(incident: &crate::Incident) -> Vec<String> { log_caveats(incident) }
    "summarize" => pub fn answer(incident: &crate::Incident) -> crate::sentences::IncidentSummary { summarize(incident) }
}

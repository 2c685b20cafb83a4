//! Puts findings into sentences, in the language of the page: what happened, what followed, and where to look next if
//! the lines do not show why.

mod answer;
mod choice;
mod next;

pub use answer::{Answer, answer};

use super::finding::{Change, Finding, What};
use super::said::Trouble;
use super::stamp::{self, SECOND, Timestamp};
use super::{Incident, Member};
use choice::trouble;
use quorum_words::{Key, key, tr, tr_with};
use std::fmt::Display;

/// A finding in words.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Told {
    pub what: String,
    /// What followed: who was leader then, and whether the member came back.
    pub then: String,
    /// What to look for next, and where; empty if the lines show enough.
    pub next: String,
}

/// In the order of [`Incident::findings`].
pub fn findings(incident: &Incident) -> Vec<Told> {
    let teller = Teller::new(incident);
    incident
        .findings
        .iter()
        .map(|finding| teller.tell(finding))
        .collect()
}

/// Findings that are told in one sentence, since the same happened again and again.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Group {
    pub told: Told,
    /// Their places in [`Incident::findings`]. The first one is the worst.
    pub findings: Vec<usize>,
}

/// In the order of [`Incident::findings`], by the first of each group.
pub fn groups(incident: &Incident) -> Vec<Group> {
    let teller = Teller::new(incident);
    let mut groups: Vec<Group> = Vec::new();
    for (place, finding) in incident.findings.iter().enumerate() {
        let same = groups
            .iter_mut()
            .find(|group| are_alike(&incident.findings[group.findings[0]], finding));
        match same {
            Some(group) => group.findings.push(place),
            None => groups.push(Group {
                findings: vec![place],
                ..Group::default()
            }),
        }
    }
    for group in &mut groups {
        let all = group
            .findings
            .iter()
            .map(|place| &incident.findings[*place]);
        group.told = teller.tell_all(&all.collect::<Vec<_>>());
    }
    groups
}

/// Whether the same happened to the same members, and no leader was lost by it. What is not over stands apart.
fn are_alike(one: &Finding, other: &Finding) -> bool {
    let can_recur = match (&one.what, &other.what) {
        (What::CutOff { others, .. }, What::CutOff { others: again, .. }) => others == again,
        (What::Unreachable { .. }, _) => one.what == other.what,
        (
            What::LostContact
            | What::LeaderLost
            | What::Paused
            | What::Starved { .. }
            | What::SlowDisk { .. }
            | What::SlowRequests { .. }
            | What::Defragmented { .. },
            _,
        ) => true,
        _ => false,
    };
    can_recur
        && one.what.name() == other.what.name()
        && one.members == other.members
        && one.until.is_some() == other.until.is_some()
        && one.change.is_none()
        && other.change.is_none()
}

/// What to say if there is no finding.
#[deprecated(note = "now `sentences::answer`")]
pub fn quiet(incident: &Incident) -> String {
    let answer = answer(incident);
    answer.quiet + &answer.unknown
}

/// What to know about the logs themselves: which are missing, whose clocks were wrong, which files have no lines of
/// etcd, and in which time zone all times are.
pub fn remarks(incident: &Incident) -> Vec<String> {
    let teller = Teller::new(incident);
    let mut remarks = Vec::new();
    let missing = incident
        .members
        .iter()
        .enumerate()
        .filter(|(_, member)| !member.has_log);
    let missing: Vec<usize> = missing.map(|(place, _)| place).collect();
    if !missing.is_empty() && missing.len() < incident.members.len() {
        let key = match may_be_twice(&incident.members) {
            true => key!("incident.no-log-known"),
            false => key!("incident.no-log"),
        };
        remarks.push(tr_with(key, &[("who", &teller.names(&missing))]));
    }
    remarks.extend(incident.members.iter().filter_map(clock));
    for (name, _) in incident.files.iter().filter(|(_, used)| !used) {
        remarks.push(tr!("incident.no-etcd", file = name));
    }
    if !incident.is_empty() && !incident.election.1 {
        let timeout = duration(incident.election.0);
        remarks.push(tr!("incident.no-timeout", timeout = timeout));
    }
    if !incident.is_empty() {
        remarks.push(tr!("incident.utc").to_owned());
    }
    remarks
}

/// Whether a log without an id may be that of a member which the lines name. A single log names its own member only in the
/// list of addresses.
fn may_be_twice(members: &[Member]) -> bool {
    let logs = members.iter().filter(|member| member.has_log).count();
    let has_addresses = members.iter().any(|one| !one.addresses.is_empty());
    !members.iter().all(Member::has_id) && (logs > 1 || has_addresses)
}

/// Says how far the clock of a member was wrong, if it was.
fn clock(member: &Member) -> Option<String> {
    // No clock is wrong by whole quarters of an hour: that is a time zone.
    let (ahead, zone) = (member.clock_ahead_us, stamp::zone(member.clock_ahead_us));
    let is_zone = zone != 0 && (ahead - zone).abs() < 30 * SECOND;
    let key = match (is_zone, ahead) {
        (_, 0) => return None,
        (true, _) => key!("incident.zone"),
        (false, 1..) => key!("incident.clock-ahead"),
        (false, _) => key!("incident.clock-behind"),
    };
    let by = duration(if is_zone { zone } else { ahead }.abs());
    let unsure = duration(member.clock_unsure_us);
    Some(tr_with(
        key,
        &[("who", &member.name), ("by", &by), ("unsure", &unsure)],
    ))
}

/// How long something took, for people: `350 ms`, `1.6 s`, `2 min 5 s`, `3 h 12 min`.
pub fn duration(us: i64) -> String {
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
fn roughly(us: i64) -> String {
    match us {
        us if us < 60 * SECOND => format!("{} s", (us + SECOND / 2) / SECOND),
        us => duration(us),
    }
}

/// The name of a member. If that is only the beginning of its id, its address says more.
fn called(member: &Member) -> String {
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

struct Teller<'a> {
    incident: &'a Incident,
    /// What the members are called here.
    names: Vec<String>,
    /// Whether the logs cover more than one day, so that times need a date.
    has_days: bool,
}

impl Told {
    /// `what` and `then` in one text.
    pub fn whole(&self) -> String {
        match &self.then[..] {
            "" => self.what.clone(),
            then => format!("{} {then}", self.what),
        }
    }
}

impl<'a> Teller<'a> {
    fn new(incident: &'a Incident) -> Teller<'a> {
        let (from, to) = incident.span;
        Teller {
            incident,
            names: incident.members.iter().map(called).collect(),
            has_days: stamp::format_date(from) != stamp::format_date(to),
        }
    }

    fn name(&self, member: usize) -> &str {
        self.names.get(member).map_or("", |name| name)
    }

    /// `infra1, infra2 and infra3`.
    fn names(&self, members: &[usize]) -> String {
        let names: Vec<&str> = members.iter().map(|member| self.name(*member)).collect();
        match &names[..] {
            [] => String::new(),
            [one] => (*one).to_owned(),
            [first @ .., last] => tr!("incident.and", first = first.join(", "), last = last),
        }
    }

    fn time(&self, at: Timestamp) -> String {
        if at == 0 {
            return tr!("incident.no-time").to_owned();
        }
        let time = stamp::format_time(at, 1);
        match self.has_days {
            true => format!("{} {time}", stamp::format_date(at)),
            false => time,
        }
    }

    fn tell(&self, finding: &Finding) -> Told {
        let then = [
            choice::mended(finding),
            self.lead(finding),
            self.back(finding),
            choice::more(finding, self.incident.voters),
        ];
        let then: Vec<String> = then
            .into_iter()
            .flatten()
            .map(|key| self.fill(key, finding))
            .collect();
        Told {
            what: self.fill(choice::what(finding, self.names.len()), finding),
            then: then.join(" "),
            next: self
                .next(finding)
                .map(|key| self.fill(key, finding))
                .unwrap_or_default(),
        }
    }

    /// Tells findings that are alike: the first one, and how often it happened.
    fn tell_all(&self, all: &[&Finding]) -> Told {
        let by_time = |finding: &&&Finding| finding.from;
        let (Some(first), Some(last)) = (
            all.iter().min_by_key(by_time),
            all.iter().max_by_key(by_time),
        ) else {
            return Told::default();
        };
        if all.len() == 1 {
            return self.tell(first);
        }
        let end = |finding: &Finding| finding.until.unwrap_or(self.incident.span.1);
        let until = all
            .iter()
            .map(|finding| end(finding))
            .max()
            .unwrap_or(first.from);
        if let What::SlowRequests { .. } = first.what {
            // Together they are as good as one.
            let slow = all.iter().filter_map(|finding| match finding.what {
                What::SlowRequests { longest, times } => Some((longest, times)),
                _ => None,
            });
            let (longest, times): (Vec<i64>, Vec<u32>) = slow.unzip();
            let longest = longest.into_iter().max().unwrap_or(0);
            let times = times.into_iter().sum();
            let mut whole = (*first).clone().until(until);
            whole.what = What::SlowRequests { longest, times };
            return self.tell(&whole);
        }
        let mut told = self.tell(first);
        // If nobody knows when one of them was over, it was halfway.
        let lasted = all.iter().map(|finding| {
            let until = end(finding);
            finding.until_earliest.unwrap_or(until).midpoint(until) - finding.from
        });
        let typical = lasted.sum::<i64>() / all.len() as i64;
        let key = match typical {
            ..SECOND => key!("incident.again-at-once"),
            _ => key!("incident.again"),
        };
        let again = tr_with(
            key,
            &[
                ("n", &all.len()),
                ("span", &duration(end(last) - first.from)),
                ("for", &roughly(typical)),
            ],
        );
        told.then = format!("{} {again}", told.then).trim_start().to_owned();
        told
    }

    /// Fills in a sentence about a finding.
    fn fill(&self, key: Key, finding: &Finding) -> String {
        let (from, until) = (finding.from, finding.until.unwrap_or(self.incident.span.1));
        let mut values: Vec<(&str, String)> = vec![
            ("at", self.time(from)),
            ("latest", self.time(finding.from_latest)),
            (
                "earliest",
                self.time(finding.until_earliest.unwrap_or(until)),
            ),
            ("until", self.time(until)),
            ("for", duration(until - from)),
            ("who", self.names(&finding.members)),
            (
                "second",
                self.names(finding.members.get(1..).unwrap_or_default()),
            ),
            ("others", self.names(&finding.what.others())),
        ];
        values.extend(details(&finding.what));
        if let Some(change) = finding.change {
            let is_meant =
                finding.members == [change.before] && !matches!(finding.what, What::CutOff { .. });
            let before = self.name(change.before);
            values.extend([
                ("before", before.to_owned()),
                (
                    "leader",
                    if is_meant { tr!("incident.it") } else { before }.to_owned(),
                ),
                ("next", self.names(change.next.as_slice())),
                ("without", duration(change.without)),
                ("then", self.time(change.at)),
            ]);
        }
        if let Some(caught_up) = finding.caught_up {
            values.push(("entries", caught_up.entries.to_string()));
            values.push(("sender", self.names(caught_up.from.as_slice())));
        }
        let fill = |key: Key, values: &[(&str, String)]| {
            let values = values
                .iter()
                .map(|(name, value)| (*name, value as &dyn Display));
            tr_with(key, &values.collect::<Vec<_>>())
        };
        for (name, key_of_time) in [
            ("when", choice::when(finding, self.incident.span.0)),
            ("during", choice::during(finding)),
        ] {
            let mut time = fill(key_of_time, &values);
            if tr(key).starts_with(&format!("{{{name}}}")) {
                let first = time.remove(0);
                time = format!("{}{time}", first.to_uppercase());
            }
            values.push((name, time));
        }
        fill(key, &values)
    }

    /// Who was leader then.
    fn lead(&self, finding: &Finding) -> Option<Key> {
        let change = finding.change?;
        let is_unknown = change.without == Change::UNKNOWN;
        Some(match (&finding.what, change.next) {
            (What::Began, _) => key!("incident.elected-first"),
            (What::Moved { .. }, _) => return None,
            (_, Some(_)) if finding.is_seen_late() => key!("incident.led-how-long"),
            (_, None) if is_unknown => key!("incident.led-last"),
            (_, None) => key!("incident.led-nobody"),
            _ if change.in_order => key!("incident.led-handed-over"),
            _ if is_unknown => key!("incident.led-unknown"),
            _ if finding.is_unsure() => key!("incident.led-then"),
            (_, next) if next == Some(change.before) => key!("incident.led-again"),
            _ => key!("incident.led"),
        })
    }

    /// Whether the process came back.
    fn back(&self, finding: &Finding) -> Option<Key> {
        match finding.what {
            What::Gone(Trouble::Other) => return None,
            What::Killed | What::Failed { .. } | What::Stopped { .. } | What::Gone(_) => {}
            _ => return None,
        }
        Some(match finding.until {
            _ if finding.until_earliest.is_some() => key!("incident.back-unknown"),
            // If nothing was written after that, nobody can know.
            None if self.incident.span.1 - finding.from <= SECOND => return None,
            None => key!("incident.not-back"),
            Some(_) if finding.is_unsure() => key!("incident.back-at"),
            Some(_) => key!("incident.back"),
        })
    }
}

/// The beginning and the end of a long message: the reason stands last.
fn short(words: &str) -> String {
    const END: usize = 120;
    match words.len() > 3 * END {
        true => format!(
            "{} … {}",
            &words[..words.floor_char_boundary(END)],
            &words[words.floor_char_boundary(words.len() - END)..]
        ),
        false => words.to_owned(),
    }
}

/// What the sentences of single kinds of findings say besides.
fn details(what: &What) -> Vec<(&'static str, String)> {
    match what {
        What::Failed { words, times } => vec![("words", short(words)), ("n", times.to_string())],
        What::Certificate { address, why } => {
            vec![("address", address.clone()), ("why", why.clone())]
        }
        What::Unreachable { why, .. } => vec![("why", trouble(*why).to_owned())],
        What::Stopped { signal } => vec![("signal", signal.clone())],
        What::SlowRequests { longest, times } => {
            vec![("took", duration(*longest)), ("n", times.to_string())]
        }
        What::SlowDisk { longest: us, .. }
        | What::Starved { longest: us }
        | What::Defragmented { took: us }
        | What::ClockWrong { by: us } => {
            vec![("took", duration(us.saturating_abs()))]
        }
        _ => Vec::new(),
    }
}

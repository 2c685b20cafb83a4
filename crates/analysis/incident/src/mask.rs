//! Anonymizes an incident for sharing: replaces member names, addresses and etcd keys, including in quoted log lines.

use super::Incident;
use super::envelope::unwrap_line;
use super::observations::QUOTES_KEY;
use quorum_base::SharedSort;
use regex_lite::{Captures, Regex};
use std::borrow::Cow;
use std::net::Ipv4Addr;
use std::sync::LazyLock;

/// Returns a copy of `incident` with fake names and addresses, and keys redacted. Member IDs are hashes and are kept.
pub fn mask(incident: &Incident) -> Incident {
    let mask = Anonymizer::new(incident);
    let mut masked = incident.clone();
    for (index, member) in masked.members.iter_mut().enumerate() {
        member.name = fake_name(index);
        for url in &mut member.addresses {
            *url = format!("http://{}:2380", fake_address(index));
        }
    }
    for (index, (file, _)) in masked.files.iter_mut().enumerate() {
        *file = format!("log-{}", index + 1);
    }
    let findings = masked.findings.iter_mut();
    let quoted = findings.flat_map(|finding| finding.what.quoted_texts_mut());
    let lines = masked.quotes.iter_mut();
    let lines = lines.filter_map(|(key, line)| (key != QUOTES_KEY).then_some(line));
    for text in lines.chain(quoted) {
        *text = mask.anonymize_line(text);
    }
    masked
}

fn fake_name(index: usize) -> String {
    format!("infra{}", index + 1)
}

/// Returns an IP address from the range reserved for documentation (RFC 5737).
fn fake_address(index: usize) -> String {
    format!("192.0.2.{}", index + 1)
}

/// An anonymizer for log text, which knows the names and addresses of one incident's members.
#[derive(Debug, Default)]
pub struct Anonymizer {
    /// Pairs of original and replacement, longest original first, because one name may be a prefix of another.
    replacements: Vec<(String, String)>,
}

impl Anonymizer {
    pub fn new(incident: &Incident) -> Anonymizer {
        let mut replacements = Vec::new();
        for (index, member) in incident.members.iter().enumerate() {
            replacements.push((member.name.clone(), fake_name(index)));
            for url in &member.addresses {
                replacements.push((url_host(url).to_owned(), fake_address(index)));
            }
        }
        // The host or pod that wrote a line needn't have the name of a member.
        for line in incident.quotes.values() {
            let host = unwrap_line(line).source_name.filter(|host| host != "etcd");
            replacements.extend(host.map(|host| (host, "host".to_owned())));
        }
        replacements.retain(|(from, _)| from.len() > 1);
        replacements.shared_sort_by_key(|(from, _)| std::cmp::Reverse(from.len()));
        replacements.dedup();
        Anonymizer { replacements }
    }

    /// Anonymizes a log line or part of one.
    pub fn anonymize_line(&self, line: &str) -> String {
        let mut originals = self.replacements.iter().map(|(from, _)| &from[..]);
        let has_known = originals.any(|from| line.contains(from));
        let replaced = has_known.then(|| self.replace_known(line));
        redact_etcd_keys(&mask_other_ips(replaced.as_deref().unwrap_or(line)))
    }

    /// Replaces the members' names and addresses in a single pass, so that a replacement is never replaced again.
    fn replace_known(&self, text: &str) -> String {
        let mut masked = String::with_capacity(text.len());
        let mut rest = text;
        while let Some(first) = rest.chars().next() {
            let is_inside = masked.ends_with(char::is_alphanumeric);
            let found = self.replacements.iter().find(|(from, _)| {
                let after = rest.strip_prefix(&from[..]);
                !is_inside && after.is_some_and(|after| !after.starts_with(char::is_alphanumeric))
            });
            if let Some((from, to)) = found {
                masked.push_str(to);
                rest = &rest[from.len()..];
            } else {
                masked.push(first);
                rest = &rest[first.len_utf8()..];
            }
        }
        masked
    }
}

fn url_host(url: &str) -> &str {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    match rest.strip_prefix('[') {
        Some(rest) => rest.split(']').next().unwrap_or(rest),
        None => rest.split([':', '/']).next().unwrap_or(rest),
    }
}

/// Replaces the IP addresses of machines that aren't members, such as clients.
fn mask_other_ips(text: &str) -> Cow<'_, str> {
    static ADDRESS_REGEX: LazyLock<Regex> = LazyLock::new(|| regex("[0-9A-Fa-f.:]+"));
    ADDRESS_REGEX.replace_all(text, |word: &Captures<'_>| {
        let word = &word[0];
        let (machine, port) = match word.matches(':').count() {
            1 => word.split_once(':').unwrap_or((word, "")),
            _ => (word, ""),
        };
        let is_v4 = machine.parse::<Ipv4Addr>().is_ok();
        let is_v6 = word.matches(':').count() >= 3 && word.len() > 8;
        match (is_v4, is_v6) {
            (true, _) if machine.starts_with("192.0.2.") => word.to_owned(),
            (true, _) if port.is_empty() => "198.51.100.1".to_owned(),
            (true, _) => format!("198.51.100.1:{port}"),
            (_, true) => "2001:db8::1".to_owned(),
            _ => word.to_owned(),
        }
    })
}

/// Redacts the etcd keys in logged requests, which appear as `key:"…"`, or as `{key:…;` in traces.
fn redact_etcd_keys(text: &str) -> String {
    static KEY_REGEX: LazyLock<Regex> = LazyLock::new(|| {
        let escaped = r#"((?:key|range_end):\\")(?:[^\\]|\\[^"])*"#;
        let quoted = r#"((?:key|range_end):")[^"]*"#;
        let traced = r"(\{key:|range_begin:)[^;}]*";
        regex(&[escaped, quoted, traced].join("|"))
    });
    KEY_REGEX.replace_all(text, "$1$2$3…").into_owned()
}

fn regex(pattern: &str) -> Regex {
    Regex::new(pattern).expect("hard-coded regex is valid")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::IncidentMember;

    #[test]
    fn names_addresses_and_keys_are_replaced() {
        let member = |name: &str, url: &str| IncidentMember {
            name: name.to_owned(),
            addresses: vec![url.to_owned()],
            ..IncidentMember::default()
        };
        let incident = Incident {
            members: vec![
                member("prod", "https://prod-1.example.com:2380"),
                member("prod-10", "https://10.1.2.3:2380"),
            ],
            files: vec![("prod-10.example.com.log".to_owned(), true)],
            ..Incident::default()
        };
        assert_eq!(mask(&incident).files[0].0, "log-1");
        let mask = Anonymizer::new(&incident);
        let check = |line: &str, masked: &str| assert_eq!(mask.anonymize_line(line), masked);
        check("prod-10 and prod, product", "infra2 and infra1, product");
        check(
            "dial tcp 10.1.2.3:2380: refused",
            "dial tcp 192.0.2.2:2380: refused",
        );
        check(
            "https://prod-1.example.com:2380/version",
            "https://192.0.2.1:2380/version",
        );
        check(
            "remote 172.16.0.9:41234 at 20:13:20.502",
            "remote 198.51.100.1:41234 at 20:13:20.502",
        );
        check("from [fe80::1:2:3:4]", "from [2001:db8::1]");
        check(
            "put key:\\\"/secret/é\\\" size:9",
            "put key:\\\"…\\\" size:9",
        );
        check("{key:job/20; req_size:12; }", "{key:…; req_size:12; }");
        let unchanged = "version 3.5.16 of 56e07ef9ac34367f";
        check(unchanged, unchanged);
    }
}

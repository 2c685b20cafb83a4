//! Anonymizes an incident for sharing: replaces member names, addresses and etcd keys, including in quoted log lines.

use super::Incident;
use super::addresses::{blank_escapes, find_addresses, is_public, regex};
use super::envelope::unwrap_line;
use regex_lite::Regex;
use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::LazyLock;

/// Returns a copy of `incident` with fake names and addresses, and keys redacted. Member IDs are hashes and are kept.
pub fn anonymize(incident: &Incident) -> Incident {
    let anonymizer = Anonymizer::new(incident);
    let mut anonymized = incident.clone();
    for (index, member) in anonymized.members.iter_mut().enumerate() {
        member.name = fake_name(index);
        for url in &mut member.peer_urls {
            *url = format!("http://{}:2380", fake_address(index));
        }
    }
    for (index, (file, _)) in anonymized.files.iter_mut().enumerate() {
        *file = format!("log-{}", index + 1);
    }
    let findings = anonymized.findings.iter_mut();
    let quoted = findings.flat_map(|finding| finding.kind.quoted_texts_mut());
    for text in anonymized.quotes.values_mut().chain(quoted) {
        *text = anonymizer.anonymize_line(text);
    }
    anonymized
}

fn fake_name(index: usize) -> String {
    format!("infra{}", index + 1)
}

/// Returns an IP address from the range reserved for documentation (RFC 5737).
fn fake_address(index: usize) -> String {
    format!("192.0.2.{}", index + 1)
}

/// An anonymizer for log text, which knows the names and addresses of one incident.
#[derive(Debug, Default)]
pub struct Anonymizer {
    /// The replacement of each name and address, by its lower-case form. A host has the same one in every line.
    replacements: BTreeMap<String, String>,
    /// The length of the longest original, in bytes.
    max_len: usize,
    /// The numbers of addresses and of names that aren't those of members.
    other_addresses: usize,
    other_names: usize,
}

impl Anonymizer {
    pub fn new(incident: &Incident) -> Anonymizer {
        let mut anonymizer = Anonymizer::default();
        for (index, member) in incident.members.iter().enumerate() {
            anonymizer.add(&member.name, fake_name(index));
            for url in &member.peer_urls {
                anonymizer.add(url_host(url), fake_address(index));
            }
        }
        for line in incident.quotes.values() {
            // The host or pod that wrote a line needn't have the name of a member.
            if let Some(host) = unwrap_line(line).source_name {
                anonymizer.add_other(&host);
            }
            let line = redact_etcd_keys(line);
            for range in find_addresses(&line) {
                anonymizer.add_other(&line[range]);
            }
        }
        anonymizer
    }

    /// Returns whether `original` is new. A single character would match too many words.
    fn add(&mut self, original: &str, replacement: String) -> bool {
        let original = original.to_ascii_lowercase();
        let is_new = original.len() > 1
            && !is_public(&original)
            && !self.replacements.contains_key(&original);
        if is_new {
            self.max_len = self.max_len.max(original.len());
            self.replacements.insert(original, replacement);
        }
        is_new
    }

    /// Returns the next replacement for a host that isn't a member. Like it, it is an IPv4 address, an IPv6 address or a name.
    fn fake_host(&self, host: &str) -> String {
        match host.parse() {
            Ok(IpAddr::V4(_)) => format!("198.51.100.{}", self.other_addresses % 254 + 1),
            Ok(IpAddr::V6(_)) => format!("2001:db8::{:x}", self.other_addresses % 0xffff + 1),
            Err(_) => format!("host-{}", self.other_names + 1),
        }
    }

    fn add_other(&mut self, host: &str) {
        let replacement = self.fake_host(host);
        let added = usize::from(self.add(host, replacement.clone()));
        match host.parse::<IpAddr>() {
            Ok(_) => self.other_addresses += added,
            Err(_) => self.other_names += added,
        }
        // Other lines may omit the domain. A plain word, such as `peer` in `peer.example.org`, also has other meanings.
        if let Some((name, _)) = host.split_once('.')
            && name.starts_with(|it: char| it.is_ascii_alphabetic())
            && name.contains(|it: char| it.is_ascii_digit())
        {
            self.add(name, replacement);
        }
    }

    /// Anonymizes a log line or part of one, in a single pass, so that a replacement is never replaced again.
    pub fn anonymize_line(&self, line: &str) -> String {
        let line = redact_etcd_keys(line);
        let lowercase_line = blank_escapes(&line).to_ascii_lowercase();
        let mut addresses = find_addresses(&line).into_iter().peekable();
        let (mut anonymized, mut copied) = (String::with_capacity(line.len()), 0);
        for (start, _) in line.char_indices() {
            let mut end = if start < copied {
                start
            } else {
                self.known_word_end(&lowercase_line, start)
            };
            while let Some(address) = addresses.next_if(|it| it.start == start) {
                end = end.max(address.end);
            }
            if end > start && start >= copied {
                anonymized += &line[copied..start];
                let host = &lowercase_line[start..end];
                let known = self.replacements.get(host).cloned();
                anonymized += &known.unwrap_or_else(|| self.fake_host(host));
            }
            // An address that overlaps the last one disappears with it.
            if end > start {
                copied = copied.max(end);
            }
        }
        anonymized + &line[copied..]
    }

    /// Returns the end of the longest known name or address that begins a word at `start`, or `start` if there is none.
    fn known_word_end(&self, lowercase_line: &str, start: usize) -> usize {
        let is_boundary = |at: usize| {
            let bytes = lowercase_line.as_bytes();
            let is_in_word = |byte: Option<&u8>| byte.is_some_and(u8::is_ascii_alphanumeric);
            lowercase_line.is_char_boundary(at)
                && !(is_in_word(bytes[..at].last()) && is_in_word(bytes.get(at)))
        };
        if !is_boundary(start) {
            return start;
        }
        let mut ends = (start + 1..=lowercase_line.len().min(start + self.max_len)).rev();
        let is_known = |end: &usize| {
            is_boundary(*end) && self.replacements.contains_key(&lowercase_line[start..*end])
        };
        ends.find(is_known).unwrap_or(start)
    }
}

fn url_host(url: &str) -> &str {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    match rest.strip_prefix('[') {
        Some(rest) => rest.split(']').next().unwrap_or(rest),
        None => rest.split([':', '/']).next().unwrap_or(rest),
    }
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::IncidentMember;

    #[test]
    fn names_addresses_and_keys_are_replaced() {
        let member = |name: &str, url: &str| IncidentMember {
            name: name.to_owned(),
            peer_urls: vec![url.to_owned()],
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
        assert_eq!(anonymize(&incident).files[0].0, "log-1");
        let anonymizer = Anonymizer::new(&incident);
        let check =
            |line: &str, anonymized: &str| assert_eq!(anonymizer.anonymize_line(line), anonymized);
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

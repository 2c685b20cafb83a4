//! Makes an incident that can be shown to others: names, addresses and keys are replaced, in the log lines as well.

use super::Incident;
use quorum_base::SharedSort;
use regex_lite::{Captures, Regex};
use std::borrow::Cow;
use std::net::Ipv4Addr;
use std::sync::LazyLock;

/// Returns the incident with invented names and addresses, and without keys. The ids of members stay: they are hashes.
pub fn mask(incident: &Incident) -> Incident {
    let mask = Mask::new(incident);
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
    for line in masked.quotes.values_mut() {
        *line = mask.line(line);
    }
    for text in masked
        .findings
        .iter_mut()
        .flat_map(|f| f.what.quoted_texts_mut())
    {
        *text = mask.line(text);
    }
    masked
}

fn fake_name(index: usize) -> String {
    format!("infra{}", index + 1)
}

/// An address that is reserved for examples (RFC 5737).
fn fake_address(index: usize) -> String {
    format!("192.0.2.{}", index + 1)
}

/// The names and addresses to replace, and their replacements.
#[derive(Debug, Default)]
pub struct Mask {
    /// The longest first, because one name may be the beginning of another.
    replacements: Vec<(String, String)>,
}

impl Mask {
    pub fn new(incident: &Incident) -> Mask {
        let mut known = Vec::new();
        for (index, member) in incident.members.iter().enumerate() {
            known.push((member.name.clone(), fake_name(index)));
            for url in &member.addresses {
                known.push((url_host(url).to_owned(), fake_address(index)));
            }
        }
        known.retain(|(from, _)| from.len() > 1);
        known.shared_sort_by_key(|(from, _)| std::cmp::Reverse(from.len()));
        known.dedup();
        Mask {
            replacements: known,
        }
    }

    /// Masks a line of a log, or a part of one.
    pub fn line(&self, line: &str) -> String {
        let is_known = self
            .replacements
            .iter()
            .any(|(from, _)| line.contains(&from[..]));
        let text: Cow<'_, str> = if is_known {
            self.replace_known(line).into()
        } else {
            line.into()
        };
        mask_keys(&mask_addresses(&text))
    }

    /// Replaces the known names and addresses in one pass from the left, so that nothing is replaced in the
    /// replacements.
    fn replace_known(&self, text: &str) -> String {
        let mut masked = String::with_capacity(text.len());
        let mut rest = text;
        while let Some(first) = rest.chars().next() {
            let is_inside = masked
                .chars()
                .next_back()
                .is_some_and(char::is_alphanumeric);
            let found = self.replacements.iter().find(|(from, _)| {
                let after = rest.strip_prefix(&from[..]).map(|rest| rest.chars().next());
                !is_inside && after.is_some_and(|next| !next.is_some_and(char::is_alphanumeric))
            });
            match found {
                Some((from, to)) => {
                    masked.push_str(to);
                    rest = &rest[from.len()..];
                }
                None => {
                    masked.push(first);
                    rest = &rest[first.len_utf8()..];
                }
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

/// Replaces the addresses of machines that are not members, such as clients.
fn mask_addresses(text: &str) -> Cow<'_, str> {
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

/// Replaces the keys of requests: etcd writes them as `key:"…"`, and in traces as `{key:…; `.
fn mask_keys(text: &str) -> String {
    static KEY_REGEX: LazyLock<Regex> = LazyLock::new(|| {
        let escaped = r#"((?:key|range_end):\\")(?:[^\\]|\\[^"])*"#;
        let quoted = r#"((?:key|range_end):")[^"]*"#;
        let traced = r"(\{key:|range_begin:)[^;}]*";
        regex(&[escaped, quoted, traced].join("|"))
    });
    KEY_REGEX.replace_all(text, "$1$2$3…").into_owned()
}

fn regex(pattern: &str) -> Regex {
    Regex::new(pattern).expect("the pattern is right")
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
        let mask = Mask::new(&incident);
        for (line, masked) in [
            ("prod-10 and prod, product", "infra2 and infra1, product"),
            (
                "dial tcp 10.1.2.3:2380: refused",
                "dial tcp 192.0.2.2:2380: refused",
            ),
            (
                "https://prod-1.example.com:2380/version",
                "https://192.0.2.1:2380/version",
            ),
            (
                "remote 172.16.0.9:41234 at 20:13:20.502",
                "remote 198.51.100.1:41234 at 20:13:20.502",
            ),
            ("from [fe80::1:2:3:4]", "from [2001:db8::1]"),
            (
                "put key:\\\"/secret/é\\\" size:9",
                "put key:\\\"…\\\" size:9",
            ),
            ("{key:job/20; req_size:12; }", "{key:…; req_size:12; }"),
            (
                "version 3.5.16 of 56e07ef9ac34367f",
                "version 3.5.16 of 56e07ef9ac34367f",
            ),
        ] {
            assert_eq!(mask.line(line), masked);
        }
    }
}

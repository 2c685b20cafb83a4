//! Makes the output of two clusters comparable: replaces ids, times and sizes, and sorts what has no defined order.
//! `docs/etcdctl.md` lists the rules.

mod order;
mod table;

use super::session::{Ran, Record};
use quorum_etcdctl::{Inspection, inspect};
use regex_lite::{Captures, Regex};
use std::collections::BTreeMap;

/// The ids of a cluster.
#[derive(Clone, Default, Debug)]
pub(super) struct Ids {
    /// The members, in the order of their names.
    pub members: Vec<u64>,
    /// The clusters, in the order in which they appeared.
    pub clusters: Vec<u64>,
}

/// Makes a session comparable, part by part.
pub(super) struct Normaliser {
    /// The leases, in the order in which they appeared.
    pub leases: Vec<u64>,
    hashes: Vec<u64>,
    /// Whether commands that name no endpoints talk to more than one.
    many: bool,
    /// The value of `ETCDCTL_API`.
    api: String,
    token: Regex,
    hash: Regex,
    values: Vec<(Regex, String)>,
}

/// Numbers that differ from run to run, by their names in JSON and in the output format `fields`.
const NUMBERS: [(&str, &str); 5] = [
    ("raft_term|raftTerm|RaftTerm", "<TERM>"),
    ("(?:raft|Raft)(?:Applied)?Index", "<INDEX>"),
    ("dbSize|dbSizeInUse|totalSize|DBSize|Size", "<SIZE>"),
    ("totalKey|Keys", "<KEYS>"),
    ("ttl", "<TTL>"),
];

/// Other values that differ from run to run.
const VALUES: [(&str, &str); 11] = [
    ("(Member|cluster) +", "$1 "),
    (r"took = \S+$", "took = <TOOK>"),
    (r#""took":"[^"]*""#, r#""took":"<TOOK>""#),
    (r#"^"Took" : .*$"#, r#""Took" : <TOOK>"#),
    (r#""expiration":"[^"]*""#, r#""expiration":"<TIME>""#),
    (r"^TTL: [1-9]\d*$", "TTL: <TTL>"),
    (r"remaining\(\d+s\)", "remaining(<TTL>s)"),
    (r"(tocommit|lastIndex)\(\d+\)", "$1(<INDEX>)"),
    (r"(validating peerURLs) \{.*\}: ", "$1 {...}: "),
    (r"(last resolver error) \(.*\)$", "$1 (...)"),
    ("(etcdserver: request timed out), possibly due to .*", "$1"),
];

fn regex(pattern: &str) -> Regex {
    Regex::new(pattern).expect("the pattern is right")
}

/// The number of an id among those that are known, from 1. A new one comes last.
pub(super) fn number_of(id: u64, known: &mut Vec<u64>) -> usize {
    let place = known.iter().position(|known| *known == id);
    let place = place.unwrap_or_else(|| {
        known.push(id);
        known.len() - 1
    });
    place + 1
}

/// The name of a hash that is written in this radix.
fn hash_name(hash: &str, radix: u32, known: &mut Vec<u64>) -> String {
    match u64::from_str_radix(hash, radix) {
        Ok(hash) => format!("<HASH{}>", number_of(hash, known)),
        Err(_) => hash.to_owned(),
    }
}

impl Normaliser {
    pub fn new() -> Normaliser {
        let numbers = NUMBERS.map(|(names, to)| {
            let pattern = format!(r#""({names})"(:| : )\d+"#);
            (regex(&pattern), format!(r#""$1"$2{to}"#))
        });
        let values = VALUES.map(|(pattern, to)| (regex(pattern), to.to_owned()));
        Normaliser {
            leases: Vec::new(),
            hashes: Vec::new(),
            many: false,
            api: "3".to_owned(),
            token: regex("[0-9A-Za-z]+"),
            hash: regex(r#"("[Hh]ash"(?::| : ))(\d+)"#),
            values: numbers.into_iter().chain(values).collect(),
        }
    }

    /// Applies the rules to one record of a session.
    ///
    /// # Errors
    /// If a table is not laid out as etcdctl prints it.
    pub fn apply(&mut self, record: &mut Record, ids: &Ids) -> Result<(), String> {
        match record {
            Record::Plain(line) => {
                if let Some(which) = line.strip_prefix("@endpoint ") {
                    self.many = which.contains(',') || which == "all";
                }
                Ok(())
            }
            Record::Command(ran) => self.command(ran, ids),
        }
    }

    fn command(&mut self, ran: &mut Ran, ids: &Ids) -> Result<(), String> {
        if let Some(version) = ran.line.trim().strip_prefix("export ETCDCTL_API=") {
            self.api = version.trim_matches(['"', '\'']).to_owned();
        }
        let asked = inspect(&ran.line, &self.api);
        let api = asked.api.clone().unwrap_or_else(|| self.api.clone());
        ran.err.retain(|line| !line.starts_with(r#"{"level":""#));
        let endpoints = asked.endpoints.as_ref();
        let many = endpoints.map_or(self.many, |all| all.len() > 1);
        let any = many && asked.path.first() != Some(&"endpoint");
        for lines in [&mut ran.out, &mut ran.err] {
            if !asked.help {
                hide_usage(lines);
            }
            *lines = self.lines(lines, &asked, ids, any)?;
            order::sort(lines, &asked, &api);
        }
        order::numbered_errors(&mut ran.err);
        Ok(())
    }

    /// Replaces what differs from run to run. `any`: whether any member may have answered.
    fn lines(
        &mut self,
        lines: &[String],
        asked: &Inspection,
        ids: &Ids,
        any: bool,
    ) -> Result<Vec<String>, String> {
        let names = id_names(ids);
        let mut done: Vec<String> = Vec::new();
        let mut at = 0;
        while at < lines.len() {
            if let Some(mut table) = table::read(&lines[at..])? {
                at += table.height;
                // `snapshot status` shows its hash in hexadecimal, and its size.
                let of_file = table.heading.iter().any(|heading| heading == "TOTAL SIZE");
                for (column, heading) in table.heading.iter().enumerate() {
                    let is_hex = of_file && heading == "HASH";
                    let heading = if is_hex { "HEX HASH" } else { heading };
                    for row in &mut table.rows {
                        let named = self.named(heading, &row[column]);
                        row[column] = named.unwrap_or_else(|| self.tokens(&row[column], &names));
                    }
                }
                if order::tables_are_sorted(asked) {
                    table.rows.sort_by_cached_key(|row| order::natural(&row[0]));
                }
                done.extend(table.draw());
                continue;
            }
            let line = self.tokens(&lines[at], &names);
            let line = self.columns(&line, asked);
            let mut line = self.line(line, any);
            at += 1;
            if let Some(before) = done.last_mut() {
                let follows =
                    |one: &str, other: &str| before.starts_with(one) && line.starts_with(other);
                if line.contains(" keepalived ") && *before == line {
                    continue;
                }
                if any && follows(r#""ClusterID" : "#, r#""MemberID" : "#) {
                    line = r#""MemberID" : <ANY>"#.to_owned();
                } else if follows(r#""TTL" : "#, r#""GrantedTTL" : "#) && !before.ends_with("-1") {
                    *before = r#""TTL" : <TTL>"#.to_owned();
                }
            }
            done.push(line);
        }
        Ok(done)
    }

    /// Replaces the ids of members, clusters and leases with names.
    fn tokens(&mut self, line: &str, names: &BTreeMap<u64, String>) -> String {
        let leases = &mut self.leases;
        let found = self.token.replace_all(line, |found: &Captures| {
            let token = &found[0];
            let hexadecimal = u64::from_str_radix(token, 16).ok();
            let decimal = token.parse::<u64>().ok();
            let mut ids = [hexadecimal, decimal].into_iter().flatten();
            if let Some(name) = ids.find_map(|id| names.get(&id)) {
                return name.clone();
            }
            let lease = match token.len() {
                _ if token.starts_with("0000") => None,
                14..=16 => hexadecimal,
                17..=20 => decimal,
                _ => None,
            };
            match lease.filter(|_| !token.contains(|c: char| c.is_ascii_uppercase())) {
                Some(lease) => format!("<LEASE{}>", number_of(lease, leases)),
                None => token.to_owned(),
            }
        });
        found.into_owned()
    }

    /// Replaces values in the columns of the `simple` output format.
    fn columns(&mut self, line: &str, asked: &Inspection) -> String {
        let mut cells: Vec<String> = line.split(", ").map(str::to_owned).collect();
        let names: &[(usize, &str)] = match (&asked.path[..], cells.len()) {
            (["endpoint", "status"], 10..) if cells[1].starts_with("<ID") => &[
                (3, "DB SIZE"),
                (6, "RAFT TERM"),
                (7, "RAFT INDEX"),
                (8, "RAFT INDEX"),
            ],
            (["endpoint", "hashkv"], 2) => &[(1, "HASH")],
            (["snapshot", "status"], 4) => &[(0, "HEX HASH"), (2, "TOTAL KEYS"), (3, "TOTAL SIZE")],
            _ => return line.to_owned(),
        };
        for (column, name) in names {
            let named = self.named(name, &cells[*column]);
            cells[*column] = named.unwrap_or_default();
        }
        cells.join(", ")
    }

    /// What stands in place of a cell in a column with this name; `None` if the cell stays as it is.
    fn named(&mut self, name: &str, cell: &str) -> Option<String> {
        let fixed = match name {
            "HASH" => return Some(hash_name(cell, 10, &mut self.hashes)),
            "HEX HASH" => return Some(hash_name(cell, 16, &mut self.hashes)),
            "DB SIZE" | "TOTAL SIZE" => "<SIZE>",
            "RAFT TERM" => "<TERM>",
            "RAFT INDEX" | "RAFT APPLIED INDEX" => "<INDEX>",
            "TOTAL KEYS" => "<KEYS>",
            "TOOK" => "<TOOK>",
            _ => return None,
        };
        Some(fixed.to_owned())
    }

    /// Replaces values that differ from run to run.
    fn line(&mut self, mut line: String, any: bool) -> String {
        for (pattern, to) in &self.values {
            line = pattern.replace_all(&line, to).into_owned();
        }
        let hashes = &mut self.hashes;
        let named = |found: &Captures| format!("{}{}", &found[1], hash_name(&found[2], 10, hashes));
        line = self.hash.replace_all(&line, named).into_owned();
        if any {
            let member = regex(r#""member_id":("?)[^,}"]+"#);
            line = member
                .replace_all(&line, r#""member_id":$1<ANY>"#)
                .into_owned();
        }
        line
    }
}

fn id_names(ids: &Ids) -> BTreeMap<u64, String> {
    let members = (1..).zip(&ids.members);
    let members = members.map(|(number, id)| (*id, format!("<ID{number}>")));
    let clusters = (1..).zip(&ids.clusters).map(|(number, id)| match number {
        1 => (*id, "<CLUSTER>".to_owned()),
        _ => (*id, format!("<CLUSTER{number}>")),
    });
    members.chain(clusters).collect()
}

/// Replaces each usage text with one line.
fn hide_usage(lines: &mut Vec<String>) {
    let mut within = false;
    lines.retain_mut(|line| {
        let begins = !within && (line == "NAME:" || line == "Usage:");
        if begins {
            *line = "<USAGE>".to_owned();
        }
        within = (within || begins) && !line.starts_with("Error: ");
        begins || !within
    });
}

#[cfg(test)]
mod tests {
    use super::super::session::read_transcript;
    use super::*;

    /// What is comparable already stays as it is.
    #[test]
    fn recorded_transcripts_are_comparable() {
        for (name, text) in super::super::tests::recorded("transcripts") {
            let mut normaliser = Normaliser::new();
            let mut written = String::new();
            for mut record in read_transcript(&text) {
                normaliser.apply(&mut record, &Ids::default()).unwrap();
                record.write(&mut written);
            }
            assert_eq!(written, text, "{name}");
        }
    }

    fn apply(line: &str, many: bool, out: &str) -> String {
        let mut normaliser = Normaliser::new();
        let ids = Ids {
            members: vec![0x8211_f1d0_f64f_3269, 0x91bc_3c39_8fb3_c146],
            clusters: vec![0xef37_ad9d_c622_a7c4],
        };
        if many {
            let mut all = Record::Plain("@endpoint all".to_owned());
            normaliser.apply(&mut all, &ids).unwrap();
        }
        let mut record = Record::Command(Ran {
            line: line.to_owned(),
            out: out.lines().map(str::to_owned).collect(),
            ..Ran::default()
        });
        normaliser.apply(&mut record, &ids).unwrap();
        let Record::Command(ran) = record else {
            unreachable!()
        };
        ran.out.join("\n")
    }

    #[test]
    fn ids_become_names() {
        for (line, many, out, expected) in [
            (
                "etcdctl member list",
                false,
                "91bc3c398fb3c146, started\n8211f1d0f64f3269, started",
                "<ID1>, started\n<ID2>, started",
            ),
            (
                "etcdctl get k -w json",
                false,
                r#"{"header":{"cluster_id":17237436991929493444,"member_id":9372538179322589801,"raft_term":2},"count":7587881837498}"#,
                r#"{"header":{"cluster_id":<CLUSTER>,"member_id":<ID1>,"raft_term":<TERM>},"count":7587881837498}"#,
            ),
            (
                "etcdctl get k -w json",
                true,
                r#"{"header":{"member_id":9372538179322589801,"lease":7587881837498734123}"#,
                r#"{"header":{"member_id":<ANY>,"lease":<LEASE1>}"#,
            ),
            (
                "etcdctl get k --endpoints=127.0.0.1:2379 -w json",
                true,
                r#"{"header":{"member_id":9372538179322589801}}"#,
                r#"{"header":{"member_id":<ID1>}}"#,
            ),
            (
                "etcdctl get m --prefix",
                false,
                "m/694d8a1b2c3d4e5f\n000000001234abcd\n694d8a1b2c3d4e5f 7587881837498734175",
                "m/<LEASE1>\n000000001234abcd\n<LEASE1> <LEASE2>",
            ),
            (
                "etcdctl member add x",
                false,
                "Member 8211f1d0f64f3269 added to cluster  ef37ad9dc622a7c4",
                "Member <ID1> added to cluster <CLUSTER>",
            ),
        ] {
            assert_eq!(apply(line, many, out), expected, "{line}");
        }
    }

    #[test]
    fn values_and_orders_become_fixed() {
        for (line, out, expected) in [
            (
                "etcdctl endpoint hashkv -w json",
                r#"[{"Endpoint":"a:22379","HashKV":{"hash":5}},{"Endpoint":"a:2379","HashKV":{"hash":6}},{"Endpoint":"b","HashKV":{"hash":5}}]"#,
                r#"[{"Endpoint":"a:22379","HashKV":{"hash":<HASH1>}},{"Endpoint":"a:2379","HashKV":{"hash":<HASH2>}},{"Endpoint":"b","HashKV":{"hash":<HASH1>}}]"#,
            ),
            (
                "etcdctl endpoint health",
                "127.0.0.1:22379 is healthy: successfully committed proposal: took = 1.2ms\n127.0.0.1:2379 is healthy: successfully committed proposal: took = 3s",
                "127.0.0.1:2379 is healthy: successfully committed proposal: took = <TOOK>\n127.0.0.1:22379 is healthy: successfully committed proposal: took = <TOOK>",
            ),
            (
                "etcdctl endpoint status",
                "127.0.0.1:2379, 8211f1d0f64f3269, 3.5.16, 20 kB, true, false, 2, 9, 9, ",
                "127.0.0.1:2379, <ID1>, 3.5.16, <SIZE>, true, false, <TERM>, <INDEX>, <INDEX>, ",
            ),
            (
                "etcdctl lease keep-alive 1",
                "lease 694d8a1b2c3d4e5f keepalived with TTL(3)\nlease 694d8a1b2c3d4e5f keepalived with TTL(3)\nlease 694d8a1b2c3d4e5f expired or revoked.",
                "lease <LEASE1> keepalived with TTL(3)\nlease <LEASE1> expired or revoked.",
            ),
            (
                "etcdctl lease timetolive 1 --keys -w fields",
                "\"ID\" : 1\n\"TTL\" : 55\n\"GrantedTTL\" : 60\n\"Key\" : \"b\"\n\"Key\" : \"a\"",
                "\"ID\" : 1\n\"TTL\" : <TTL>\n\"GrantedTTL\" : 60\n\"Key\" : \"a\"\n\"Key\" : \"b\"",
            ),
            (
                "etcdctl bogus --x",
                "Error: a\nNAME:\n\tx\n\nError: b",
                "Error: a\n<USAGE>\nError: b",
            ),
            ("etcdctl get --help", "NAME:\n\tx", "NAME:\n\tx"),
        ] {
            assert_eq!(apply(line, false, out), expected, "{line}");
        }
    }
}

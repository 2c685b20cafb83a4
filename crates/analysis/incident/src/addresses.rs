//! Finds the IP addresses and host names in a log line.
//!
//! A name with a domain counts anywhere, unless it is a file or a Go identifier. A name without one looks like any other
//! word, so it counts only where Go or etcd writes a host: in a URL, before a port, in a network error or in a TLS field.

use regex_lite::Regex;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::ops::Range;
use std::sync::LazyLock;

/// The length of the longest IPv6 address, which ends with an IPv4 address.
const MAX_IPV6_CHARS: usize = 45;
/// The endings of files and systemd units, which aren't part of a host name.
const FILE_EXTENSIONS: &str = "go s db snap wal tmp part broken etcd log gz txt json yaml yml conf crt key pem sock service scope slice";
/// Names that are the same in every cluster: hosts, Go modules, and variables that the Raft library logs.
const PUBLIC_NAMES: &str = "etcd localhost go.etcd.io go.uber.org google.golang.org golang.org github.com k8s.io \
    raft.node store.index unstable.offset runtime.main runtime.goexit main.main";
/// The names of counters in logged requests, whose values may look like ports.
const COUNTERS: &str = "size revision index term limit lease count";

/// Returns the byte ranges of the addresses and host names in `line`, by their start and the longest first. They may overlap.
pub(super) fn find_addresses(line: &str) -> Vec<Range<usize>> {
    let text = blank_escapes(line);
    let mut found = ipv6_addresses(&text);
    found.extend(ipv4_addresses(&text));
    found.extend(qualified_names(&text));
    found.extend(names_in_host_position(&text));
    found.retain(|range| !is_public(&text[range.clone()]));
    found.sort_unstable_by_key(|range| (range.start, std::cmp::Reverse(range.end)));
    found
}

/// Returns whether `host` says nothing about a particular cluster.
pub(super) fn is_public(host: &str) -> bool {
    match host.parse::<IpAddr>() {
        Ok(address) => address.is_unspecified() || ["127.0.0.1", "::1"].contains(&host),
        Err(_) => is_listed(PUBLIC_NAMES, host),
    }
}

/// Replaces the escapes of JSON, URLs and terminals with spaces, so that a word never includes the end of one. All
/// offsets stay.
pub(super) fn blank_escapes(line: &str) -> String {
    static ESCAPE: LazyLock<Regex> = LazyLock::new(|| {
        regex(r"(?:\x1b|\\u001b)\[[\d;]*m|\\+(?:u[0-9a-fA-F]{4}|[nrt])?|%[2-5][0-9A-Fa-f]")
    });
    let mut text = line.to_owned();
    for escape in ESCAPE.find_iter(line) {
        text.replace_range(escape.range(), &" ".repeat(escape.len()));
    }
    text
}

fn ipv4_addresses(text: &str) -> impl Iterator<Item = Range<usize>> {
    static CANDIDATE: LazyLock<Regex> = LazyLock::new(|| regex(r"\d{1,3}(?:\.\d{1,3}){3}"));
    let candidates = CANDIDATE.find_iter(text);
    let addresses = candidates.filter(|it| it.as_str().parse::<Ipv4Addr>().is_ok());
    addresses.map(|it| it.range())
}

/// A port, a full stop or a field name may touch an address, so this takes the longest part of a word that parses.
fn ipv6_addresses(text: &str) -> Vec<Range<usize>> {
    static CANDIDATE: LazyLock<Regex> =
        LazyLock::new(|| regex("[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*"));
    let mut found = Vec::new();
    for word in CANDIDATE.find_iter(text) {
        let mut start = word.start();
        while start < word.end() {
            let mut ends = (start + 2..=word.end().min(start + MAX_IPV6_CHARS)).rev();
            let end = ends.find(|end| text[start..*end].parse::<Ipv6Addr>().is_ok());
            found.extend(end.map(|end| start..end));
            start = end.unwrap_or(start + 1);
        }
    }
    found
}

/// Finds names such as `db.corp.example`, also in `/etc/ssl/db.corp.example.pem`.
fn qualified_names(text: &str) -> impl Iterator<Item = Range<usize>> {
    static CANDIDATE: LazyLock<Regex> =
        LazyLock::new(|| regex(r"[A-Za-z0-9][\w-]*(?:\.[A-Za-z0-9][\w-]*)+"));
    CANDIDATE.find_iter(text).filter_map(|word| {
        let mut name = word.as_str();
        while let Some((stem, extension)) = name.rsplit_once('.')
            && is_listed(FILE_EXTENSIONS, extension)
        {
            name = stem;
        }
        let (rest, last) = name.rsplit_once('.')?;
        // Go's identifiers have mixed case, as in `addrConn.createTransport` and `etcdserverpb.KV`.
        let is_identifier = !rest.contains('.')
            && last.contains(|it: char| it.is_ascii_uppercase())
            && name.contains(|it: char| it.is_ascii_lowercase());
        // A version or a duration has a digit there, as in `v3.5.16` and `1.5s`.
        let is_domain = last.len() > 1 && last.starts_with(|it: char| it.is_ascii_alphabetic());
        // A stack trace numbers its closures, as in `executeJob.func1`.
        let is_closure = last
            .strip_prefix("func")
            .is_some_and(|it| it.parse::<u8>().is_ok());
        let is_call = is_closure || text[word.end()..].starts_with('(');
        (is_domain && !is_identifier && !is_call).then(|| word.start()..word.start() + name.len())
    })
}

fn names_in_host_position(text: &str) -> Vec<Range<usize>> {
    static POSITIONS: LazyLock<Vec<Regex>> = LazyLock::new(|| {
        let field = r"(?:server[-_ ]?name|dns-?names|common-?name|authority|host(?:_?name)?|node_?name|pod_name|addr(?:ess)?|endpoints?|target)";
        [
            // A URL with any user and password, and a member's name in `--initial-cluster`.
            r#": */ */(?: */)?((?:[^\s/@"]+@)?HOST)"#,
            r"(HOST)=https?:",
            // Go's network errors.
            r"\b(?:tcp[46]?|udp[46]?|lookup|resolving host|wanted to match|CN=) ?\b(HOST)(?::| on |\W*$|[,\x22])",
            r"\baddress (HOST): ",
            r#"(?:connection from +"|:\d+-(?:>| {6}))(HOST)"#,
            // A field that is a host with any port.
            r#""(HOST):\d{2,5} *""#,
            // The ports of etcd and the Kubernetes API.
            r"(HOST):(?:[1-9]\d?3(?:79|8[0-2])|6443|[47]001)\b",
            // Certificate errors, and fields with one host or a list.
            r"\bvalid for (HOST(?:, HOST)*), not ",
            r"\bvalid for [^\x22]*, not (HOST)",
            r#""(HOST) *" does not match"#,
            &format!(r#"(?i){field}(?: *")? *[:=]? *"(HOST)"#),
            &format!(r#"(?i){field}(?: *")? *[:=]? *\[ *"(HOST(?::\d+)?(?: *"[ ,]*"HOST(?::\d+)?)*)"#),
            &format!(r"(?i){field}=(HOST)"),
            r#"(?:"name *": *"|"Name *": *"|\{Name:|--name[= ]|\bnode +")(HOST)"#,
        ]
        .map(|pattern| regex(&pattern.replace("HOST", r"[A-Za-z0-9](?:[\w.-]*[A-Za-z0-9])?")))
        .into()
    });
    static NAME: LazyLock<Regex> = LazyLock::new(|| regex(r#"[^\s/@"]+@|[\w.-]+"#));
    let lists = POSITIONS
        .iter()
        .flat_map(|it| it.captures_iter(text))
        .filter_map(|it| it.get(1));
    let mut found = Vec::new();
    for list in lists {
        for name in NAME.find_iter(list.as_str()) {
            let word = name.as_str().trim_end_matches('@');
            let start = list.start() + name.start();
            if is_host_name(word, &text[start + word.len()..]) {
                found.push(start..start + word.len());
            }
        }
    }
    found
}

/// Returns `false` for the other things that stand where a host may: a port, a member ID, a pointer, a counter, a source
/// file, a URL's scheme, or the start of an IPv6 address.
fn is_host_name(word: &str, following: &str) -> bool {
    let is_hex = word
        .trim_start_matches("0x")
        .bytes()
        .all(|it| it.is_ascii_hexdigit());
    let is_ipv6 = following.strip_prefix(':').is_some_and(|rest| {
        rest.trim_start_matches(|it: char| it.is_ascii_hexdigit())
            .starts_with(':')
            && !rest
                .trim_start_matches(|it: char| it.is_ascii_digit())
                .starts_with(": ")
    });
    let is_number =
        word.bytes().all(|it| it.is_ascii_digit()) || is_hex && (word.len() >= 12 || is_ipv6);
    let is_scheme = following
        .strip_prefix(':')
        .is_some_and(|it| it.trim_start().starts_with('/'));
    let is_counter = is_listed(COUNTERS, word.rsplit('_').next().unwrap_or(word));
    !(is_number || is_scheme || is_counter || word.ends_with(".go"))
}

fn is_listed(list: &str, word: &str) -> bool {
    list.split_ascii_whitespace().any(|it| it == word)
}

pub(super) fn regex(pattern: &str) -> Regex {
    Regex::new(pattern).expect("hard-coded regex is valid")
}

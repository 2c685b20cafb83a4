//! Tests that no address or host name is left in an anonymized report, file or link.

use crate::support;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use quorum_incident::{Anonymizer, Incident, anonymize, sentences, ticket};
use regex_lite::{Captures, Regex};
use std::net::{Ipv4Addr, Ipv6Addr};

/// Fields in which etcd, gRPC and Go's libraries write a host. `HOST` has brackets if it is an IPv6 address.
const FIELDS: [&str; 21] = [
    r#""error":"dial tcp HOST:2380: connect: connection refused""#,
    r#""error":"dial tcp HOST:8443: i/o timeout""#,
    r#""error":"read tcp 127.0.0.1:2380-\u003eHOST:2379: i/o timeout""#,
    r#""error":"read tcp 127.0.0.1:2380->HOST:51544: read: connection reset by peer""#,
    r#""error":"dial tcp: lookup BARE on 127.0.0.1:53: no such host""#,
    r#""error":"Get \"https://HOST:9443/version\": EOF""#,
    r#""error":"Get \"https:\/\/root:secret@HOST\/version\": EOF""#,
    r#""error":"x509: certificate is valid for localhost, BARE, not etcd""#,
    r#""error":"x509: certificate is valid for localhost, not BARE""#,
    r#""error":"x509: certificate is not valid for any names, but wanted to match BARE""#,
    r#""error":"tls: \"BARE\" does not match any of DNSNames [\"localhost\"]""#,
    r#""error":"tls: \"127.0.0.1\" does not match any of DNSNames [\"localhost\" \"BARE\"]""#,
    r#""error":"grpc: failed to connect to {Addr: \"HOST:443\", ServerName: \"BARE\", }""#,
    r#""error":"address BARE: missing port in address""#,
    r#""error":"remote error: tls: bad certificate","remote-addr":"HOST:51544","server-name":"BARE""#,
    r#""error":"EOF","dns-names":["localhost","BARE"]"#,
    r#""error":"EOF","target":"etcd-endpoints://0xc0001c6000/HOST:2379""#,
    r#""error":"EOF","target":"dns:///HOST:443""#,
    r#""error":"EOF","endpoints":["HOST:443"]"#,
    r#""error":"EOF","host":"HOST:443""#,
    r#""error":"EOF","remote":"HOST:42340""#,
];

fn host() -> impl Strategy<Value = String> {
    let sparse = any::<[Option<u16>; 6]>().prop_map(|groups| {
        let [a, b, c, d, e, f] = groups.map(Option::unwrap_or_default);
        Ipv6Addr::new(0xfd00 | a, b, c, 0, 0, d, e, f | 1)
    });
    prop_oneof![
        // The replacements come from ranges that begin with 192 and 198.
        (11..127_u8, any::<[u8; 3]>())
            .prop_map(|(a, [b, c, d])| Ipv4Addr::new(a, b, c, d).to_string()),
        any::<u128>().prop_map(|it| Ipv6Addr::from(it).to_string()),
        sparse.prop_map(|it| it.to_string()),
        "zq[a-z0-9]{3,8}(-[0-9]{1,2})?(\\.zq[a-z]{2,6}(-[a-z0-9]{2})?){0,3}",
        "ZQ[A-Z0-9]{3,8}(\\.ZQ[A-Z]{2,6}){0,2}",
    ]
}

fn with_brackets(host: &str) -> String {
    if host.contains(':') {
        format!("[{host}]")
    } else {
        host.to_owned()
    }
}

/// Returns everything that can be shared of the anonymized `incident`.
fn shared_texts(incident: &Incident) -> Vec<String> {
    let masked = anonymize(incident);
    let linked = masked
        .to_link()
        .map(|link| Incident::from_link(&link).unwrap().to_file());
    [
        ticket::markdown(&masked),
        ticket::html(&masked),
        masked.to_file(),
    ]
    .into_iter()
    .chain(linked)
    .collect()
}

fn config() -> Config {
    let seed = std::env::var("QUORUM_SEED").map_or(0, |it| it.parse().unwrap());
    let cases = std::env::var("PROPTEST_CASES").map_or(60, |it| it.parse().unwrap());
    Config {
        cases,
        rng_seed: RngSeed::Fixed(seed),
        failure_persistence: None,
        ..Config::default()
    }
}

proptest! {
    #![proptest_config(config())]

    /// The recorded hosts get random names, and further lines have a random host in each kind of field.
    #[test]
    fn planted_hosts_occur_in_nothing_that_is_shared(
        name in prop::sample::select(support::incident_names()),
        hosts in prop::collection::vec(host(), 8 + FIELDS.len()),
        excerpt in prop::option::weighted(0.7, (any::<prop::sample::Index>(), 1..40_usize)),
    ) {
        let recorded = Regex::new(r"10\.0\.0\.(\d+)").unwrap();
        let mut files = support::plain_logs(&name);
        for (_, text) in &mut files {
            let planted = recorded.replace_all(text, |it: &Captures| with_brackets(&hosts[it[1].parse::<usize>().unwrap() % 8]));
            let lines: Vec<&str> = planted.split_inclusive('\n').collect();
            let (start, count) = excerpt.map_or((0, lines.len()), |(start, count)| (start.index(lines.len()), count));
            *text = lines.into_iter().skip(start).take(count).collect();
        }
        for ((fields, host), kind) in FIELDS.iter().zip(&hosts[8..]).zip('a'..) {
            let fields = fields.replace("HOST", &with_brackets(host)).replace("BARE", host);
            files[0].1 += &format!("{{\"level\":\"error\",\"ts\":\"2026-12-20T20:13:45Z\",\"caller\":\"etcdserver/server.go:1\",\"msg\":\"{kind} failed\",{fields}}}\n");
        }
        let incident = support::analyze(&files, 1 << 16);
        let real = incident.to_file();
        prop_assert!(hosts[8..].iter().all(|host| real.contains(host)), "the test plants nothing");
        for text in shared_texts(&incident) {
            let text = text.to_lowercase();
            for secret in hosts.iter().map(|it| it.to_lowercase()).chain(["zq".into(), "root:secret".into()]) {
                prop_assert!(!text.contains(&secret), "{secret} in {:?}", text.split("\",\"").find(|it| it.contains(&secret)));
            }
        }
    }
}

#[test]
fn posted_excerpts_lose_their_hosts_and_keep_their_diagnosis() {
    let recorded = Regex::new(r"\b10\.\d+\.\d+\.\d+|kv-[0ab]\b|etcd-cp-a").unwrap();
    let folder = support::incidents_dir().with_file_name("posted");
    let paths = std::fs::read_dir(folder)
        .unwrap()
        .map(|it| it.unwrap().path());
    for path in paths.filter(|it| it.extension().unwrap() == "log") {
        let incident = support::analyze(
            &[("a.log".to_owned(), std::fs::read(&path).unwrap())],
            1 << 12,
        );
        for text in shared_texts(&incident) {
            assert_eq!(
                recorded.find(&text).map(|it| it.as_str()),
                None,
                "{path:?}: {text}"
            );
        }
        let hints = |incident: &Incident| -> Vec<String> {
            let entries = sentences::describe_warnings(incident).entries;
            entries.into_iter().map(|it| it.hint.to_string()).collect()
        };
        assert_eq!(hints(&anonymize(&incident)), hints(&incident), "{path:?}");
    }
}

#[test]
fn a_host_has_one_replacement_and_two_hosts_have_two() {
    let line = |kind, host| {
        format!(
            "{{\"level\":\"error\",\"ts\":\"2026-12-20T20:13:45Z\",\"caller\":\"etcdserver/server.go:1\",\"msg\":\"{kind} failed\",\"error\":\"dial tcp {host}:2380: EOF\"}}\n"
        )
    };
    let incident = support::analyze_text(&(line("a", "db1.corp.example") + &line("b", "backup")));
    assert_eq!(
        Anonymizer::new(&incident)
            .anonymize_line("backup, DB1.corp.example, db1, /ssl/db1.corp.example.pem"),
        "host-2, host-1, host-1, /ssl/host-1.pem"
    );
}

#[test]
fn only_the_host_of_a_field_changes() {
    for fields in FIELDS.iter().filter(|it| !it.contains("secret")) {
        let line = |host| {
            format!(r#"{{{fields},"reason":"none"}}"#)
                .replace("HOST", host)
                .replace("BARE", host)
        };
        assert_eq!(
            Anonymizer::default().anonymize_line(&line("backup")),
            line("host-1")
        );
    }
}

#[test]
fn times_versions_files_and_identifiers_stay() {
    for line in [
        "2026-12-20T20:13:20.502Z took 1.5s, version v3.5.16, go1.22.7",
        r#""caller":"etcdserver/server.go:2379","logger":"raft","path":"/var/lib/etcd/member/snap/0000-0001.snap.db""#,
        "raft.node: 56e07ef9ac34367f elected leader at term 2",
        "range_response_count:1 size:2379 response_revision:12380",
        "go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).run /etcdserverpb.KV/Range addrConn.createTransport executeJob.func1",
        "etcd.service: listen tcp 0.0.0.0:2379: bind: address already in use; no such host",
        "dial tcp [::1]:2379: https://127.0.0.1:2379 http://localhost:2380",
    ] {
        assert_eq!(Anonymizer::default().anonymize_line(line), line);
    }
}

//! Logs in all formats that people have give the same findings as the files that etcd wrote. The other formats are
//! generated from these files here.

mod support;

use quorum_incident::{Finding, Incident, Reader, What, stamp};
use serde_json::{Value, json};

type Files = Vec<(String, String)>;

/// The findings as text, without line numbers.
fn facts(incident: &Incident) -> Vec<String> {
    let name = |member: &usize| &incident.members[*member].name[..];
    let findings = incident.findings.iter().map(|finding| {
        let members: Vec<&str> = finding.members.iter().map(name).collect();
        let until = finding.until.map(|until| stamp::format_time(until, 0));
        format!(
            "{:?} {members:?} {} {until:?} {:?} {:?}",
            finding.what,
            stamp::format_time(finding.from, 0),
            finding.change,
            finding.caught_up
        )
    });
    findings.collect()
}

/// Checks that all incidents give the same findings if `write` has changed the format of their lines.
fn check(form: &str, write: impl Fn(&str, &str, &str) -> String) {
    check_files(form, |files| {
        let all = files.iter().map(|(name, text)| {
            let lines: Vec<String> = timed(text)
                .map(|(time, line)| write(name.trim_end_matches(".log"), &time, line))
                .collect();
            (name.clone(), lines.join("\n") + "\n")
        });
        all.collect()
    });
}

fn check_files<T: AsRef<[u8]>>(form: &str, write: impl Fn(&Files) -> Vec<(String, T)>) {
    for name in support::names() {
        let plain = support::texts(&name);
        let expected = facts(&support::read(&plain, 1 << 16));
        let found = facts(&support::read(&write(&plain), 1 << 12));
        assert_eq!(found, expected, "{name} as {form}");
    }
}

/// The lines with their times. A line that has none was written just after the one before.
fn timed(text: &str) -> impl Iterator<Item = (String, &str)> {
    text.lines().scan(String::new(), |time, line| {
        let value: Value = serde_json::from_str(line).unwrap_or_default();
        *time = time
            .clone()
            .max(value["ts"].as_str().unwrap_or_default().to_owned());
        Some((time.clone(), line))
    })
}

#[test]
fn behind_the_prefixes_of_others() {
    check("journald", |name, time, line| {
        let time = &time[11..19];
        format!("Dec 20 {time} {name} etcd[123]: {line}")
    });
    check("cri", |_, time, line| {
        format!("{}789+00:00 stderr F {line}", time.trim_end_matches('Z'))
    });
    check("kubectl", |name, _, line| {
        format!("[pod/{name}/etcd] {line}")
    });
    check("compose", |name, _, line| {
        format!("\x1b[36m{name}  | \x1b[0m{line}")
    });
    check("rsyslog", |name, time, line| {
        format!("{time} {name} etcd[832]: {line}")
    });
    check("a web page", |_, _, line| line.replace(' ', "\u{a0}"));
    check("colours and Windows", |_, _, line| {
        format!("\x1b[32m{line}\x1b[0m\r")
    });
}

#[test]
fn in_objects_and_tables() {
    check("docker", |_, time, line| {
        json!({ "log": format!("{line}\n"), "stream": "stderr", "time": time }).to_string()
    });
    check("table", |_, time, line| {
        format!("{time},\"{}\",x", line.replace('"', "\"\""))
    });
    check_files("list, newest first", |files| {
        let all = files.iter().map(|(name, text)| {
            let lines: Vec<Value> = text
                .lines()
                .rev()
                .map(|line| json!({ "line": line, "timestamp": "1" }))
                .collect();
            (name.clone(), serde_json::to_string_pretty(&lines).unwrap())
        });
        all.collect()
    });
}

#[test]
fn in_parts() {
    const PART: usize = 150;
    check("docker in parts", |_, time, line| {
        let parts: Vec<&[u8]> = line.as_bytes().chunks(PART).collect();
        let parts = parts.iter().enumerate().map(|(place, part)| {
            let end = if place + 1 == parts.len() { "\n" } else { "" };
            json!({ "log": format!("{}{end}", String::from_utf8_lossy(part)), "time": time })
                .to_string()
        });
        parts.collect::<Vec<_>>().join("\n")
    });
}

#[test]
fn in_other_letters_and_packed() {
    check_files("UTF-16", |files| {
        let all = files.iter().map(|(name, text)| {
            let units = format!("\u{feff}{text}").replace('\n', "\r\n");
            (
                name.clone(),
                units
                    .encode_utf16()
                    .flat_map(u16::to_le_bytes)
                    .collect::<Vec<u8>>(),
            )
        });
        all.collect()
    });
}

#[test]
fn all_members_in_one_file() {
    check_files("tail", |files| {
        let all = files
            .iter()
            .map(|(name, text)| format!("==> {name} <==\n{text}"));
        vec![("all.txt".to_owned(), all.collect::<String>())]
    });
    check_files("one after the other", |files| {
        let all = files.iter().map(|(_, text)| &text[..]);
        vec![("all.txt".to_owned(), all.collect::<String>())]
    });
    let labelled = |name: &str, _: &str, line: &str| format!("{name} {line}");
    in_one_file("put in order with labels", labelled, |all| all.join("\n"));
}

/// The lines of all members in one file, by time, each written by `write`, which gets the name of its member and its time.
fn in_one_file(
    form: &str,
    write: impl Fn(&str, &str, &str) -> String,
    join: impl Fn(Vec<String>) -> String,
) {
    check_files(form, |files| {
        let mut lines: Vec<(String, String)> = Vec::new();
        for (name, text) in files {
            let name = name.trim_end_matches(".log");
            lines.extend(timed(text).map(|(time, line)| (time.clone(), write(name, &time, line))));
        }
        lines.sort_by(|a, b| a.0.cmp(&b.0));
        vec![(
            "export.txt".to_owned(),
            join(lines.into_iter().map(|(_, line)| line).collect()),
        )]
    });
}

#[test]
fn as_log_servers_export_all_members() {
    let lines = |all: Vec<String>| all.join("\n");
    let list = |all: Vec<String>| {
        format!(
            "[\n{}\n]",
            Vec::from_iter(all.into_iter().rev()).join(",\n")
        )
    };
    let fluent_bit = |pod: &str, time: &str, line: &str| {
        json!({ "time": time, "_p": "F", "log": line, "kubernetes": { "host": "node", "pod_name": pod, "labels": { "tier": "x" } } }).to_string()
    };
    in_one_file("Fluent Bit", fluent_bit, lines);
    let merged = |pod: &str, time: &str, line: &str| match line.strip_suffix('}') {
        Some(open) => format!(r#"{open},"kubernetes":{{"pod_name":"{pod}"}}}}"#),
        None => fluent_bit(pod, time, line),
    };
    in_one_file("Fluent Bit, which adds to the fields", merged, lines);
    let filebeat = |pod: &str, time: &str, line: &str| {
        let source = json!({
            "@timestamp": time, "message": line, "log": { "offset": 7 }, "host": { "name": "filebeat" },
            "kubernetes": { "container": { "name": "etcd" }, "pod": { "name": pod } },
        });
        json!({ "_index": "logs", "_source": source }).to_string()
    };
    in_one_file("Filebeat", filebeat, lines);
    let google = |pod: &str, time: &str, line: &str| {
        let mut entry = json!({ "severity": "ERROR", "timestamp": time, "resource": { "labels": { "container_name": "etcd", "pod_name": pod } } });
        match serde_json::from_str::<Value>(line) {
            Ok(fields) => entry["jsonPayload"] = fields,
            Err(_) => entry["textPayload"] = line.into(),
        }
        format!("{entry:#}")
    };
    in_one_file("Google Cloud", google, list);
    let grafana = |pod: &str, time: &str, line: &str| {
        format!(
            "{:#}",
            json!({ "line": line, "date": time, "fields": { "app": "etcd", "pod": pod } })
        )
    };
    in_one_file("Grafana", grafana, list);
    let journal = |host: &str, time: &str, line: &str| {
        format!(
            "Sun {} {} UTC {host} etcd[7]: {line}",
            &time[..10],
            &time[11..19]
        )
    };
    in_one_file("short-full, with old Mac line ends", journal, |all| {
        all.join("\r")
    });
}

#[test]
fn lines_whose_member_nobody_knows_are_quoted_and_not_dropped() {
    let mixed = |name: &str| {
        let texts = support::texts(name);
        let mut lines: Vec<(String, &str)> =
            texts.iter().flat_map(|(_, text)| timed(text)).collect();
        lines.sort_by(|a, b| a.0.cmp(&b.0));
        let lines: Vec<&str> = lines.into_iter().map(|(_, line)| line).collect();
        support::read(&[("export.txt".to_owned(), lines.join("\n"))], 1 << 12)
    };
    assert_eq!(mixed("store-full").findings[0].what, What::NoSpace);
    let slow = mixed("slow-disk-of-follower");
    let (line, times) = slow.unknown()[0];
    assert!(slow.quote(line).unwrap().contains("took too long") && times > 10);
}

#[test]
fn files_of_the_kubelet_tell_their_members_apart() {
    let names = |path: fn(&str) -> String| {
        let ends = support::texts("leader-cut-off")
            .into_iter()
            .map(|(name, text)| {
                let lines = timed(&text)
                    .filter(|(time, _)| time[..] > *"2026-12-20T20:16:55")
                    .map(|(_, line)| line);
                (
                    path(name.trim_end_matches(".log")),
                    lines.collect::<Vec<_>>().join("\n"),
                )
            });
        let incident = support::read(&ends.collect::<Vec<_>>(), 1 << 12);
        assert!(matches!(incident.findings[0].what, What::CutOff { .. }));
        Vec::from_iter(incident.members.into_iter().map(|member| member.name))
    };
    let pods = names(|name| {
        format!(
            "/var/log/pods/kube-system_etcd-{name}_{}/etcd/0.log",
            "a".repeat(32)
        )
    });
    assert_eq!(pods, ["etcd-infra1", "etcd-infra2", "etcd-infra3"]);
    assert_eq!(
        names(|name| format!("{name}/etcd.log")),
        ["infra1", "infra2", "infra3"]
    );
    // A browser does not tell the folder.
    assert_eq!(
        names(|_| "0.log".to_owned()),
        ["56e07ef9", "64dc1671", "3946eed0"]
    );
}

#[test]
fn time_zones_are_quarters_of_an_hour() {
    let logs = [
        "Oct 06 10:20:13 node-a etcd[700]: 3f1c0a77be52d901 [logterm: 4, index: 26, vote: 0] rejected MsgVote from 9d44e6b01c7fa2e3 [logterm: 4, index: 19] at term 6",
        "Oct 06 14:20:13 node-b etcd[900]: 9d44e6b01c7fa2e3 [logterm: 4, index: 19] sent MsgVote request to 3f1c0a77be52d901 at term 6
Oct 06 14:20:13 node-b etcd[900]: 9d44e6b01c7fa2e3 received MsgVoteResp rejection from 3f1c0a77be52d901 at term 6",
    ];
    let incident = support::read(&logs.map(|log| ("a.log".to_owned(), log)), 1 << 12);
    let remarks = quorum_incident::sentences::remarks(&incident).join(" ");
    assert!(
        remarks.contains("time zone, offset by 4 h 0 min"),
        "{remarks}"
    );
    assert_eq!(incident.span.0, incident.span.1);
}

/// A line of a later version as version 3.3 writes it, if it has such a line.
fn as_old(line: &str) -> Option<String> {
    let value: Value = serde_json::from_str(line).ok()?;
    let text = |name: &str| value[name].as_str().unwrap_or_default().to_owned();
    let (message, peer) = (text("msg"), text("remote-peer-id") + &text("peer-id"));
    let own = text("local-member-id");
    let words = match &message[..] {
        "starting an etcd server" => {
            let cluster = text("initial-cluster");
            let lines = [
                "etcdmain: etcd Version: 3.3.27".to_owned(),
                format!("embed: name = {}", text("name")),
                format!("embed: election = {}", text("election-timeout")),
                format!("embed: initial cluster = {cluster}"),
            ];
            lines
                .into_iter()
                .filter(|line| !line.ends_with("= "))
                .collect::<Vec<_>>()
                .join("\n")
        }
        "restarting local member" => format!(
            "etcdserver: restarting member {own} in cluster a at commit index {}",
            value["commit-index"]
        ),
        "starting local member" => format!("etcdserver: starting member {own} in cluster a"),
        "published local member to cluster through raft" => {
            "embed: ready to serve client requests".to_owned()
        }
        "added member" => format!(
            "etcdserver/membership: added member {} {} to cluster a",
            text("added-peer-id"),
            value["added-peer-peer-urls"].to_string().replace('"', "")
        ),
        "message exceeded backend quota; raising alarm" => {
            "etcdserver: applying raft message exceeded backend quota".to_owned()
        }
        "alarm raised" => format!(
            "etcdserver: alarm {} raised by peer {}",
            text("alarm"),
            text("from")
        ),
        "removed member" => format!(
            "etcdserver/membership: removed member {} from cluster a",
            text("removed-remote-peer-id")
        ),
        "received signal; shutting down" => format!(
            "pkg/osutil: received {} signal, shutting down...",
            text("signal")
        ),
        "slow fdatasync" => format!(
            "wal: sync duration of {}, expected less than 1s",
            text("took")
        ),
        "apply request took too long" => format!(
            "etcdserver: request \"x\" with result \"y\" took too long ({}) to execute",
            text("took")
        ),
        "lost TCP streaming connection with remote peer" => format!(
            "rafthttp: lost the TCP streaming connection with peer {peer} (stream Message reader)"
        ),
        "peer became active" => format!("rafthttp: peer {peer} became active"),
        "peer became inactive (message send to peer failed)" => {
            format!("rafthttp: {}", text("error"))
        }
        "received and saved database snapshot" => format!(
            "rafthttp: successfully received and saved database snapshot [index: {}, from: {}, x]",
            value["incoming-snapshot-index"],
            text("remote-snapshot-sender-id")
        ),
        words if words.starts_with("leader failed to send out heartbeat") => format!(
            "etcdserver: failed to send out heartbeat on time (exceeded the {} timeout for {}, to {})",
            text("expected-duration"),
            text("exceeded-duration"),
            text("to")
        ),
        words if text("logger") == "raft" || text("caller").starts_with("raft/") => {
            format!("raft: {words}")
        }
        _ => return None,
    };
    let time = text("ts").replace('T', " ").replace('Z', "");
    Some(
        words
            .lines()
            .map(|words| format!("{time} I | {words}\n"))
            .collect(),
    )
}

#[test]
fn as_version_3_3_wrote_them() {
    for name in support::names() {
        let plain = support::texts(&name);
        let old = plain.iter().map(|(name, text)| {
            let lines: String = text.lines().filter_map(as_old).collect();
            (name.clone(), lines)
        });
        let (old, new) = (
            support::read(&old.collect::<Vec<_>>(), 1 << 12),
            support::read(&plain, 1 << 12),
        );
        // The findings are the same, except that 3.3 does not log when exactly a process stopped.
        let kinds = |incident: &Incident| {
            let mut kinds: Vec<String> = incident
                .findings
                .iter()
                .map(|finding| {
                    let what = match &finding.what {
                        What::Stopped { .. } => "stopped",
                        what => what.name(),
                    };
                    format!("{what} {:?} {:?}", finding.members, finding.caught_up)
                })
                .collect();
            kinds.sort();
            kinds
        };
        assert_eq!(kinds(&old), kinds(&new), "{name}");
    }
}

#[test]
fn times_without_a_year_are_the_latest_possible_ones() {
    let log = "Dec 31 23:59:59 node-a etcd[1]: 8e9e05c52164694d became leader at term 2
Jan  1 00:00:01 node-a etcd[1]: 8e9e05c52164694d became follower at term 3
";
    let mut reader = Reader::default();
    // The 2nd of January 2027.
    reader.now = Some(1798848000 * stamp::SECOND);
    reader.begin("journal").unwrap();
    reader.feed(log.as_bytes()).unwrap();
    reader.end().unwrap();
    let (from, to) = reader.finish().span;
    assert_eq!(stamp::format_date(from), "2026-12-31");
    assert_eq!(stamp::format_date(to), "2027-01-01");
}

#[test]
fn a_process_that_fails_again_and_again_is_away_until_it_stays() {
    let line = |second: u32, level: &str, words: &str| {
        let value = json!({
            "level": level,
            "ts": format!("2026-12-20T20:13:{second:02}.000000Z"),
            "msg": words,
            "local-member-id": "8e9e05c52164694d",
        });
        format!("{value}\n")
    };
    let mut log = String::new();
    for second in [0, 10, 20, 30] {
        log += &line(second, "info", "restarting local member");
        log += &match second {
            30 => line(31, "info", "ready to serve client requests"),
            _ => line(second + 1, "fatal", "discovery failed"),
        };
    }
    let incident = support::read(&[("a.log".to_owned(), log)], 1 << 12);
    let failed = |finding: &&Finding| matches!(finding.what, What::Failed { times: 3, .. });
    let finding = incident.findings.iter().find(failed).unwrap();
    let until = finding.until.map(|until| stamp::format_time(until, 0));
    assert_eq!(until.as_deref(), Some("20:13:30"));
}

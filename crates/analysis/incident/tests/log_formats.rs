//! Tests that etcd's logs give the same findings after conversion to each supported format (journald, Docker, CSV, …).

use crate::support;
use quorum_incident::{Finding, FindingKind, Incident, Reader, stamp};
use serde_json::{Value, json};

type Files = Vec<(String, String)>;

/// Formats each finding as text for comparison, omitting log line numbers.
fn format_findings(incident: &Incident) -> Vec<String> {
    let name = |member: &usize| &incident.members[*member].name[..];
    let findings = incident.findings.iter().map(|finding| {
        let members: Vec<&str> = finding.members.iter().map(name).collect();
        let until = finding.until.map(|until| stamp::format_time(until, 0));
        format!(
            "{:?} {members:?} {} {until:?} {:?} {:?}",
            finding.kind,
            stamp::format_time(finding.from, 0),
            finding.leader_change,
            finding.snapshot_catch_up
        )
    });
    findings.collect()
}

/// Asserts that every recorded incident gives the same findings after `write(member, time, line)` reformats each line.
fn check_line_format(label: &str, write: impl Fn(&str, &str, &str) -> String) {
    check_file_format(label, |files| {
        let all = files.iter().map(|(name, text)| {
            let lines: Vec<String> = timestamped_lines(text)
                .map(|(time, line)| write(name.trim_end_matches(".log"), &time, line))
                .collect();
            (name.clone(), lines.join("\n") + "\n")
        });
        all.collect()
    });
}

fn check_file_format<T: AsRef<[u8]>>(label: &str, write: impl Fn(&Files) -> Vec<(String, T)>) {
    for name in support::incident_names() {
        let plain = support::plain_logs(&name);
        let expected = format_findings(&support::analyze(&plain, 1 << 16));
        let found = format_findings(&support::analyze(&write(&plain), 1 << 12));
        assert_eq!(found, expected, "{name} as {label}");
    }
}

/// Pairs each log line with the latest timestamp so far, so a line without one inherits that of the previous line.
fn timestamped_lines(text: &str) -> impl Iterator<Item = (String, &str)> {
    text.lines().scan(String::new(), |time, line| {
        let value: Value = serde_json::from_str(line).unwrap_or_default();
        let logged = value["ts"].as_str().unwrap_or_default();
        *time = logged.max(time.as_str()).to_owned();
        Some((time.clone(), line))
    })
}

#[test]
fn line_prefixes_do_not_change_findings() {
    check_line_format("journald", |name, time, line| {
        let time = &time[11..19];
        format!("Dec 20 {time} {name} etcd[123]: {line}")
    });
    check_line_format("cri", |_, time, line| {
        format!("{}789+00:00 stderr F {line}", time.trim_end_matches('Z'))
    });
    check_line_format("kubectl", |name, _, line| {
        format!("[pod/{name}/etcd] {line}")
    });
    check_line_format("compose", |name, _, line| {
        format!("\x1b[36m{name}  | \x1b[0m{line}")
    });
    check_line_format("rsyslog", |name, time, line| {
        format!("{time} {name} etcd[832]: {line}")
    });
    check_line_format("a web page", |_, _, line| line.replace(' ', "\u{a0}"));
    check_line_format("colours and Windows", |_, _, line| {
        format!("\x1b[32m{line}\x1b[0m\r")
    });
}

#[test]
fn json_and_csv_wrappers_do_not_change_findings() {
    check_line_format("docker", |_, time, line| {
        json!({ "log": format!("{line}\n"), "stream": "stderr", "time": time }).to_string()
    });
    check_line_format("table", |_, time, line| {
        format!("{time},\"{}\",x", line.replace('"', "\"\""))
    });
    check_file_format("list, newest first", |files| {
        let all = files.iter().map(|(name, text)| {
            let wrap = |line: &str| json!({ "line": line, "timestamp": "1" });
            let lines: Vec<Value> = text.lines().rev().map(wrap).collect();
            (name.clone(), serde_json::to_string_pretty(&lines).unwrap())
        });
        all.collect()
    });
}

#[test]
fn split_docker_lines_are_reassembled() {
    const CHUNK_BYTES: usize = 150;
    check_line_format("docker in parts", |_, time, line| {
        let parts: Vec<&[u8]> = line.as_bytes().chunks(CHUNK_BYTES).collect();
        let parts = parts.iter().enumerate().map(|(index, part)| {
            let end = if index + 1 == parts.len() { "\n" } else { "" };
            json!({ "log": format!("{}{end}", String::from_utf8_lossy(part)), "time": time })
                .to_string()
        });
        parts.collect::<Vec<_>>().join("\n")
    });
}

#[test]
fn utf16_logs_give_same_findings() {
    check_file_format("UTF-16", |files| {
        let all = files.iter().map(|(name, text)| {
            let text = format!("\u{feff}{text}").replace('\n', "\r\n");
            let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
            (name.clone(), bytes)
        });
        all.collect()
    });
}

#[test]
fn concatenated_logs_give_same_findings() {
    check_file_format("tail", |files| {
        let all = files
            .iter()
            .map(|(name, text)| format!("==> {name} <==\n{text}"));
        vec![("all.txt".to_owned(), all.collect::<String>())]
    });
    check_file_format("one after the other", |files| {
        let all = files.iter().map(|(_, text)| &text[..]);
        vec![("all.txt".to_owned(), all.collect::<String>())]
    });
    let labelled = |name: &str, _: &str, line: &str| format!("{name} {line}");
    check_merged_format("put in order with labels", labelled, |all| all.join("\n"));
}

/// Asserts that the findings are unchanged when all members' logs are merged into one file, sorted by time.
/// `write(member, time, line)` formats each line, and `join` assembles the file.
fn check_merged_format(
    label: &str,
    write: impl Fn(&str, &str, &str) -> String,
    join: impl Fn(Vec<String>) -> String,
) {
    check_file_format(label, |files| {
        let mut lines: Vec<(String, String)> = Vec::new();
        for (name, text) in files {
            let name = name.trim_end_matches(".log");
            for (time, line) in timestamped_lines(text) {
                lines.push((time.clone(), write(name, &time, line)));
            }
        }
        lines.sort_by(|a, b| a.0.cmp(&b.0));
        let text = join(lines.into_iter().map(|(_, line)| line).collect());
        vec![("export.txt".to_owned(), text)]
    });
}

#[test]
fn log_aggregator_exports_give_same_findings() {
    let lines = |all: Vec<String>| all.join("\n");
    let list = |all: Vec<String>| {
        let newest_first = Vec::from_iter(all.into_iter().rev());
        format!("[\n{}\n]", newest_first.join(",\n"))
    };
    let fluent_bit = |pod: &str, time: &str, line: &str| {
        json!({ "time": time, "_p": "F", "log": line, "kubernetes": { "host": "node", "pod_name": pod, "labels": { "tier": "x" } } }).to_string()
    };
    check_merged_format("Fluent Bit", fluent_bit, lines);
    let merged = |pod: &str, time: &str, line: &str| match line.strip_suffix('}') {
        Some(open) => format!(r#"{open},"kubernetes":{{"pod_name":"{pod}"}}}}"#),
        None => fluent_bit(pod, time, line),
    };
    check_merged_format("Fluent Bit, which adds to the fields", merged, lines);
    let filebeat = |pod: &str, time: &str, line: &str| {
        let source = json!({
            "@timestamp": time, "message": line, "log": { "offset": 7 }, "host": { "name": "filebeat" },
            "kubernetes": { "container": { "name": "etcd" }, "pod": { "name": pod } },
        });
        json!({ "_index": "logs", "_source": source }).to_string()
    };
    check_merged_format("Filebeat", filebeat, lines);
    let google = |pod: &str, time: &str, line: &str| {
        let mut entry = json!({ "severity": "ERROR", "timestamp": time, "resource": { "labels": { "container_name": "etcd", "pod_name": pod } } });
        match serde_json::from_str::<Value>(line) {
            Ok(fields) => entry["jsonPayload"] = fields,
            Err(_) => entry["textPayload"] = line.into(),
        }
        format!("{entry:#}")
    };
    check_merged_format("Google Cloud", google, list);
    let grafana = |pod: &str, time: &str, line: &str| {
        let entry = json!({ "line": line, "date": time, "fields": { "app": "etcd", "pod": pod } });
        format!("{entry:#}")
    };
    check_merged_format("Grafana", grafana, list);
    let journal = |host: &str, time: &str, line: &str| {
        let (date, time) = (&time[..10], &time[11..19]);
        format!("Sun {date} {time} UTC {host} etcd[7]: {line}")
    };
    check_merged_format("short-full, with old Mac line ends", journal, |all| {
        all.join("\r")
    });
}

#[test]
fn csv_exports_with_a_header_keep_the_pod() {
    let quoted = |text: &str| format!("\"{}\"", text.replace('"', "\"\""));
    let with_header = |header: &'static str| {
        move |rows: Vec<String>| format!("{header}\r\n{}", rows.join("\r\n"))
    };
    // Loki keeps the line break at the end of a container's line.
    let pod_last = |pod: &str, time: &str, line: &str| {
        format!("{time},{},1,etcd,{pod}", quoted(&format!("{line}\n")))
    };
    check_merged_format(
        "Grafana's download",
        pod_last,
        with_header("\u{feff}sep=,\r\n\"Time\",\"Line\",\"id\",\"container\",\"pod\""),
    );
    let labels_first = |pod: &str, time: &str, line: &str| {
        format!(
            "{},{time},{}",
            quoted(&json!({ "app": "etcd", "pod": pod }).to_string()),
            quoted(line)
        )
    };
    check_merged_format(
        "Grafana's inspector",
        labels_first,
        with_header("labels,Time,Line"),
    );
}

#[test]
fn search_results_give_same_findings() {
    let hit = |pod: &str, time: &str, line: &str| {
        let source = json!({ "@timestamp": time, "message": line, "kubernetes": { "pod": { "name": pod } } });
        format!(
            "{:#}",
            json!({ "_index": "logs", "_source": source, "sort": [1] })
        )
    };
    check_merged_format("Elasticsearch", hit, |hits| {
        let head =
            r#""took" : 3, "_shards" : { "total" : 1 }, "hits" : { "total" : { "value" : 9 }"#;
        format!("{{\n  {head}, \"hits\" : [\n{}\n] }} }}", hits.join(",\n"))
    });
    check_file_format("Loki", |files| {
        let streams = files.iter().map(|(name, text)| {
            let nanos = |time: &str| {
                stamp::parse_any(time)
                    .map_or(1, |stamp| stamp.at * 1_000)
                    .to_string()
            };
            let mut values: Vec<Value> = timestamped_lines(text)
                .map(|(time, line)| json!([nanos(&time), line]))
                .collect();
            values.reverse();
            json!({ "stream": { "pod": name.trim_end_matches(".log") }, "values": values })
        });
        let data = json!({ "resultType": "streams", "result": streams.collect::<Vec<_>>(), "stats": { "a": { "b": { "c": 1 } } } });
        vec![(
            "loki.json".to_owned(),
            format!(r#"{{"status":"success","data":{data}}}"#),
        )]
    });
}

#[test]
fn truncated_export_keeps_its_last_entry() {
    for text in [
        r#"[{"line":"{\"level\":\"fatal\",\"caller\":\"etcdmain/etcd.go:1\",\"msg\":\"gave up\"}"#,
        "Time,Line\n2026-03-10 10:00:00,\"2026-03-10 10:00:00.000000 C | etcdmain: gave up",
    ] {
        support::assert_report(&support::analyze_text(text), &["gave up"], &["no problems"]);
    }
}

#[test]
fn deeply_nested_input_is_rejected_without_overflow() {
    for start in [
        "[{",
        r#"{"took":"#,
        r#"{"status":"success","data":{"result":[{"values":"#,
        "",
    ] {
        for level in ["[", r#"{"_source":"#, r#"{"log":"#] {
            let text = format!("{start}{}", level.repeat(300_000));
            assert!(
                support::analyze_text(&text).has_no_etcd_logs(),
                "{start}{level}"
            );
            assert_eq!(
                Incident::from_file(&format!("quorum incident 1\n{text}")),
                None
            );
        }
    }
}

#[test]
fn discarded_files_do_not_count_towards_the_size_limit() {
    let (mut reader, chunk) = (Reader::default(), vec![b' '; 16 << 20]);
    reader.begin_file("large").unwrap();
    while reader.feed(&chunk).is_ok() {}
    reader.keep_first_files(0);
    reader.begin_file("small").unwrap();
    assert_eq!(reader.feed(&chunk), Ok(()));
}

#[test]
fn unattributed_lines_are_quoted_not_dropped() {
    let mixed = |name: &str| {
        let texts = support::plain_logs(name);
        let lines = texts.iter().flat_map(|(_, text)| timestamped_lines(text));
        let mut lines: Vec<(String, &str)> = lines.collect();
        lines.sort_by(|a, b| a.0.cmp(&b.0));
        let lines: Vec<&str> = lines.into_iter().map(|(_, line)| line).collect();
        support::analyze(&[("export.txt".to_owned(), lines.join("\n"))], 1 << 12)
    };
    assert_eq!(mixed("store-full").findings[0].kind, FindingKind::NoSpace);
    let slow = mixed("slow-disk-of-follower");
    let is_slow = |(line, _): &(_, u32)| {
        let text = slow.quoted_line(*line).unwrap();
        text.contains("took too long") || text.contains("request stats")
    };
    let groups = slow.unrecognized_groups().into_iter().filter(is_slow);
    assert!(groups.map(|(_, times)| times).sum::<u32>() > 10);
}

#[test]
fn kubelet_log_paths_identify_members() {
    let names = |path: fn(&str) -> String| {
        let mut files = Files::new();
        for (name, text) in support::plain_logs("leader-cut-off") {
            let lines: Vec<&str> = timestamped_lines(&text)
                .filter(|(time, _)| time[..] > *"2026-12-20T20:16:55")
                .map(|(_, line)| line)
                .collect();
            files.push((path(name.trim_end_matches(".log")), lines.join("\n")));
        }
        let incident = support::analyze(&files, 1 << 12);
        let kind = &incident.findings[0].kind;
        assert!(matches!(kind, FindingKind::Partitioned { .. }));
        Vec::from_iter(incident.members.into_iter().map(|member| member.name))
    };
    let pods = names(|name| {
        let uid = "a".repeat(32);
        format!("/var/log/pods/kube-system_etcd-{name}_{uid}/etcd/0.log")
    });
    assert_eq!(pods, ["etcd-infra1", "etcd-infra2", "etcd-infra3"]);
    let by_folder = names(|name| format!("{name}/etcd.log"));
    assert_eq!(by_folder, ["infra1", "infra2", "infra3"]);
    // A browser's file picker omits the directory, so the members are named by ID.
    let by_id = names(|_| "0.log".to_owned());
    assert_eq!(by_id, ["56e07ef9", "64dc1671", "3946eed0"]);
}

#[test]
fn quarter_hour_clock_offsets_are_read_as_time_zones() {
    let logs = [
        "Oct 06 10:20:13 node-a etcd[700]: 3f1c0a77be52d901 [logterm: 4, index: 26, vote: 0] rejected MsgVote from 9d44e6b01c7fa2e3 [logterm: 4, index: 19] at term 6",
        "Oct 06 14:20:13 node-b etcd[900]: 9d44e6b01c7fa2e3 [logterm: 4, index: 19] sent MsgVote request to 3f1c0a77be52d901 at term 6
Oct 06 14:20:13 node-b etcd[900]: 9d44e6b01c7fa2e3 received MsgVoteResp rejection from 3f1c0a77be52d901 at term 6",
    ];
    let incident = support::analyze(&logs.map(|log| ("a.log".to_owned(), log)), 1 << 12);
    let remarks = quorum_incident::sentences::log_caveats(&incident).join(" ");
    assert!(
        remarks.contains("time zone, offset by 4 h 0 min"),
        "{remarks}"
    );
    assert_eq!(incident.span.0, incident.span.1);
}

/// Converts a JSON log line to the text format of etcd 3.3. Returns `None` if 3.3 has no equivalent message.
fn to_v3_3_line(line: &str) -> Option<String> {
    let value: Value = serde_json::from_str(line).ok()?;
    let text = |name: &str| value[name].as_str().unwrap_or_default().to_owned();
    let (message, peer) = (text("msg"), text("remote-peer-id") + &text("peer-id"));
    let local_id = text("local-member-id");
    let body = match &message[..] {
        "starting an etcd server" => {
            let cluster = text("initial-cluster");
            let lines = [
                "etcdmain: etcd Version: 3.3.27".to_owned(),
                format!("embed: name = {}", text("name")),
                format!("embed: election = {}", text("election-timeout")),
                format!("embed: initial cluster = {cluster}"),
            ];
            let lines = lines.into_iter().filter(|line| !line.ends_with("= "));
            lines.collect::<Vec<_>>().join("\n")
        }
        "restarting local member" => format!(
            "etcdserver: restarting member {local_id} in cluster a at commit index {}",
            value["commit-index"]
        ),
        "starting local member" => format!("etcdserver: starting member {local_id} in cluster a"),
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
        body if body.starts_with("leader failed to send out heartbeat") => format!(
            "etcdserver: failed to send out heartbeat on time (exceeded the {} timeout for {}, to {})",
            text("heartbeat-interval"),
            text("exceeded-duration"),
            text("to")
        ),
        body if text("logger") == "raft" || text("caller").starts_with("raft/") => {
            format!("raft: {body}")
        }
        _ => return None,
    };
    let time = text("ts").replace('T', " ").replace('Z', "");
    let lines = body.lines().map(|body| format!("{time} I | {body}\n"));
    Some(lines.collect())
}

#[test]
fn v3_3_logs_give_same_findings() {
    for name in support::incident_names() {
        let plain = support::plain_logs(&name);
        let old = plain.iter().map(|(name, text)| {
            let lines: String = text.lines().filter_map(to_v3_3_line).collect();
            (name.clone(), lines)
        });
        let old = support::analyze(&old.collect::<Vec<_>>(), 1 << 12);
        let new = support::analyze(&plain, 1 << 12);
        // Times aren't compared, because etcd 3.3 doesn't log exactly when a process stopped.
        let kinds = |incident: &Incident| {
            let mut kinds = Vec::from_iter(incident.findings.iter().map(|finding| {
                let kind = match &finding.kind {
                    FindingKind::Stopped { .. } => "stopped",
                    kind => kind.name(),
                };
                format!(
                    "{kind} {:?} {:?}",
                    finding.members, finding.snapshot_catch_up
                )
            }));
            kinds.sort();
            kinds
        };
        assert_eq!(kinds(&old), kinds(&new), "{name}");
    }
}

#[test]
fn missing_year_is_inferred_as_latest_possible() {
    let log = "Dec 31 23:59:59 node-a etcd[1]: 8e9e05c52164694d became leader at term 2
Jan  1 00:00:01 node-a etcd[1]: 8e9e05c52164694d became follower at term 3
";
    let mut reader = Reader::default();
    // 2 January 2027.
    reader.now = Some(1798848000 * stamp::SECOND);
    reader.begin_file("journal").unwrap();
    reader.feed(log.as_bytes()).unwrap();
    reader.end_file().unwrap();
    let (from, to) = reader.finish().span;
    assert_eq!(stamp::format_date(from), "2026-12-31");
    assert_eq!(stamp::format_date(to), "2027-01-01");
}

#[test]
fn crash_loop_lasts_until_successful_start() {
    let line = |second: u32, level: &str, message: &str| {
        let value = json!({
            "level": level,
            "ts": format!("2026-12-20T20:13:{second:02}.000000Z"),
            "msg": message,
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
    let incident = support::analyze(&[("a.log".to_owned(), log)], 1 << 12);
    let failed = |finding: &&Finding| matches!(finding.kind, FindingKind::Failed { count: 3, .. });
    let finding = incident.findings.iter().find(failed).unwrap();
    let until = finding.until.map(|until| stamp::format_time(until, 0));
    assert_eq!(until.as_deref(), Some("20:13:30"));
}

//! Reads the command-line flags of `etcd`.

use super::env::Env;
use super::flags::{Kind, read_go};
use super::go;
use super::version::{BUILD, VERSION};
use quorum_cluster::{Launch, check_url, default_data_dir, machine_listening_at};
use quorum_raft::NodeId;
use std::net::IpAddr;

/// etcd refuses longer election timeouts.
const MAX_ELECTION_MS: u64 = 50_000;

/// Why etcd exits before it has started: the exit code and the error message.
pub type Exit = (u8, String);

/// Flags of etcd 3.5.16 that have no effect in the simulation.
const IDLE: [(Kind, &[&str]); 4] = [
    (
        Kind::Bool,
        &[
            "auto-tls",
            "client-cert-auth",
            "enable-grpc-gateway",
            "enable-log-rotation",
            "enable-pprof",
            "enable-v2",
            "experimental-compact-hash-check-enabled",
            "experimental-enable-distributed-tracing",
            "experimental-enable-lease-checkpoint",
            "experimental-enable-lease-checkpoint-persist",
            "experimental-initial-corrupt-check",
            "experimental-memory-mlock",
            "experimental-peer-skip-client-san-verification",
            "experimental-stop-grpc-service-on-defrag",
            "experimental-txn-mode-write-with-shared-buffer",
            "initial-election-tick-advance",
            "peer-auto-tls",
            "peer-client-cert-auth",
            "socket-reuse-address",
            "socket-reuse-port",
            "strict-reconfig-check",
            "unsafe-no-fsync",
        ],
    ),
    (
        Kind::Text,
        &[
            "auth-token",
            "auto-compaction-mode",
            "auto-compaction-retention",
            "backend-bbolt-freelist-type",
            "cert-file",
            "cipher-suites",
            "client-cert-allowed-hostname",
            "client-cert-file",
            "client-crl-file",
            "client-key-file",
            "cors",
            "discovery-fallback",
            "experimental-distributed-tracing-address",
            "experimental-distributed-tracing-instance-id",
            "experimental-distributed-tracing-service-name",
            "host-whitelist",
            "key-file",
            "listen-client-http-urls",
            "listen-metrics-urls",
            "log-level",
            "log-outputs",
            "log-rotation-config-json",
            "logger",
            "metrics",
            "peer-cert-allowed-cn",
            "peer-cert-allowed-hostname",
            "peer-cert-file",
            "peer-client-cert-file",
            "peer-client-key-file",
            "peer-crl-file",
            "peer-key-file",
            "peer-trusted-ca-file",
            "tls-max-version",
            "tls-min-version",
            "trusted-ca-file",
            "v2-deprecation",
            "wal-dir",
        ],
    ),
    (
        Kind::Uint,
        &[
            "auth-token-ttl",
            "backend-batch-limit",
            "bcrypt-cost",
            "experimental-bootstrap-defrag-threshold-megabytes",
            "experimental-compaction-batch-limit",
            "experimental-distributed-tracing-sampling-rate",
            "experimental-snapshot-catchup-entries",
            "max-concurrent-streams",
            "max-request-bytes",
            "max-snapshots",
            "max-txn-ops",
            "max-wals",
            "proxy-dial-timeout",
            "proxy-failure-wait",
            "proxy-read-timeout",
            "proxy-refresh-interval",
            "proxy-write-timeout",
            "self-signed-cert-validity",
        ],
    ),
    (
        Kind::Span,
        &[
            "backend-batch-interval",
            "experimental-compact-hash-check-time",
            "experimental-compaction-sleep-interval",
            "experimental-corrupt-check-time",
            "experimental-downgrade-check-time",
            "experimental-warning-apply-duration",
            "experimental-watch-progress-notify-interval",
            "grpc-keepalive-interval",
            "grpc-keepalive-min-time",
            "grpc-keepalive-timeout",
            "raft-read-timeout",
            "raft-write-timeout",
        ],
    ),
];

/// Flags that would start etcd in a way that the simulation does not support. Only their default
/// values are accepted.
const ELSEWHERE: [(&str, &str); 7] = [
    ("config-file", ""),
    ("discovery", ""),
    ("discovery-proxy", ""),
    ("discovery-srv", ""),
    ("discovery-srv-name", ""),
    ("experimental-enable-v2v3", ""),
    ("proxy", "off"),
];

/// Parts of the names of flags that need no warning that they have no effect: a healthy etcd
/// behaves the same with and without them.
const SILENT: [&str; 5] = ["enable-v2", "log", "cert", "key-file", "trusted-ca-file"];

/// The flags with addresses at which etcd listens, in the order in which it checks them.
const BOUND: [&str; 4] = [
    "listen-peer-urls",
    "listen-client-urls",
    "listen-client-http-urls",
    "listen-metrics-urls",
];

/// What a typed `etcd` command does.
pub(super) enum Typed {
    /// Starts a member on this machine. The last field names the flags that have no effect here.
    Starts(NodeId, Box<Launch>, Vec<String>),
    /// Only prints this: the version or the help.
    Says(String),
}

/// Adds the flags that variables set (`ETCD_NAME` is `--name`), before those that were typed, which win.
fn with_variables(typed: &[String], env: &Env) -> Vec<String> {
    let flags = env.exported().filter_map(|(name, value)| {
        let flag = name.strip_prefix("ETCD_")?.to_lowercase().replace('_', "-");
        (kind(&flag).is_some() && !value.is_empty()).then(|| format!("--{flag}={value}"))
    });
    flags.chain(typed.iter().cloned()).collect()
}

/// Reads the arguments and the variables of a typed `etcd` command, and finds the machine on which the member runs.
///
/// # Errors
/// etcd's exit code and error message, or why it cannot run here.
pub(super) fn typed(words: &[String], env: &Env) -> Result<Typed, Exit> {
    let words = &with_variables(words, env)[..];
    let asks = |flag: &str| {
        let mut flags = words.iter().filter_map(|word| word.strip_prefix('-'));
        flags.any(|word| word.trim_start_matches('-') == flag)
    };
    if asks("version") {
        return Ok(Typed::Says(format!("etcd Version: {VERSION}\n{BUILD}")));
    }
    if asks("help") || asks("h") {
        return Ok(Typed::Says(HELP.to_owned()));
    }
    let mut launch = read_flags(Launch::default_flags(), words)?;
    let mut given = Vec::new();
    let _ = read_go(words, kind, |name, value| {
        given.push((name.to_owned(), value.to_owned()));
        Ok(())
    });
    let value = |flag: &str| {
        let found = given.iter().rev().find(|(name, _)| name == flag);
        found.map(|(_, value)| &value[..])
    };
    if value("listen-client-urls").is_some() && value("advertise-client-urls").is_none() {
        let why = "--advertise-client-urls is required when --listen-client-urls is set explicitly";
        return Err((1, format!("failed to verify flags: {why}")));
    }
    if launch.data_dir.is_empty() {
        launch.data_dir = default_data_dir(&launch.name);
    }
    launch.data_dir = env.name_of_data(&launch.data_dir);
    if launch.initial_cluster.is_empty() {
        let urls = launch.peer_urls.iter();
        let members = urls.map(|url| format!("{}={url}", launch.name));
        launch.initial_cluster = members.collect::<Vec<_>>().join(",");
    }
    let own = "initial-advertise-peer-urls";
    let addresses = [own, "listen-peer-urls", "listen-client-urls"];
    let address = addresses.into_iter().find_map(value);
    if let Some(url) = value("listen-peer-urls")
        && value(own).is_none()
        && env.is_in_use(&launch.data_dir).is_some()
    {
        // The data say which addresses the member has, as after a restore.
        launch.peer_urls = url.split(',').map(|url| url.trim().to_owned()).collect();
    }
    let first = address.map_or(&launch.peer_urls[0][..], |urls| {
        urls.split(',').next().unwrap_or_default()
    });
    let Some(machine) = machine_listening_at(first) else {
        let urls = address.map_or_else(|| launch.peer_urls.join(","), str::to_owned);
        let why = format!(
            "no simulated machine has the address {urls}; infra1 has http://127.0.0.1:2380, infra2 http://127.0.0.1:22380"
        );
        return Err((1, why));
    };
    let matters = |flag: &String| !SILENT.iter().any(|silent| flag.contains(silent));
    let given = given.into_iter().map(|(flag, _)| flag).filter(matters);
    let idle = given.filter(|flag| idle(flag).is_some());
    Ok(Typed::Starts(machine, Box::new(launch), idle.collect()))
}

/// What `etcd --help` prints.
const HELP: &str = "\
Starts a member on the machine that matches --initial-advertise-peer-urls, or else --listen-peer-urls or
--listen-client-urls. All etcd 3.5 flags are accepted; these affect the simulation:
--name, --data-dir, --initial-cluster, --initial-cluster-state, --initial-cluster-token, --initial-advertise-peer-urls,
--advertise-client-urls, --listen-client-urls, --heartbeat-interval, --election-timeout, --snapshot-count, --quota-backend-bytes,
--pre-vote, --force-new-cluster";

/// What value a flag has; `None` if etcd has no such flag.
fn kind(name: &str) -> Option<Kind> {
    match name {
        "force-new-cluster" | "pre-vote" => Some(Kind::Bool),
        name => idle(name).or_else(|| set(&mut Launch::default(), name, "").map(|_| Kind::Text)),
    }
}

/// What value a flag in [`IDLE`] has.
fn idle(name: &str) -> Option<Kind> {
    let found = IDLE.iter().find(|(_, names)| names.contains(&name));
    found.map(|(kind, _)| *kind)
}

/// Applies typed flags, such as `--name=infra1 --force-new-cluster`, to the settings of a member.
///
/// # Errors
/// etcd's exit code and error message for a flag or value that it does not accept.
pub fn read_flags(mut launch: Launch, words: &[String]) -> Result<Launch, Exit> {
    let mut bound = BOUND.map(|_| String::new());
    let args = read_go(words, kind, |name, value| {
        if let Some(place) = BOUND.iter().position(|flag| *flag == name) {
            value.clone_into(&mut bound[place]);
        }
        set(&mut launch, name, value).unwrap_or(Ok(()))
    });
    let verified = match args.map_err(|why| (2, why))?.first() {
        Some(word) => Err(format!("'{word}' is not a valid flag")),
        None => (bound.iter().flat_map(|urls| urls.split(',')))
            .try_for_each(|url| check_bound(url.trim()))
            .and_then(|()| verify(&launch)),
    };
    verified.map_err(|why| (1, format!("failed to verify flags: {why}")))?;
    Ok(launch)
}

/// Sets a flag; `None` if etcd has no flag with this name.
fn set(launch: &mut Launch, name: &str, value: &str) -> Option<Result<(), String>> {
    // The value of a switch has been checked.
    let on = go::parse_bool(value).unwrap_or_default();
    let number = |place: &mut u64| -> Result<(), String> {
        *place = value.parse().map_err(|_| "parse error")?;
        Ok(())
    };
    let text = |place: &mut String, value: &str| {
        value.clone_into(place);
        Ok(())
    };
    let urls = |place: &mut Vec<String>| {
        let urls: Vec<String> = value.split(',').map(|url| url.trim().to_owned()).collect();
        urls.iter().try_for_each(|url| check_url(url))?;
        *place = urls;
        Ok(())
    };
    let mut ignored = Vec::new();
    Some(match name {
        "force-new-cluster" => {
            launch.force_new_cluster = on;
            Ok(())
        }
        "pre-vote" => {
            launch.settings.no_pre_vote = !on;
            Ok(())
        }
        "name" => text(&mut launch.name, value),
        "data-dir" => text(&mut launch.data_dir, value.trim_end_matches('/')),
        "initial-cluster" => text(&mut launch.initial_cluster, value),
        "initial-cluster-token" => text(&mut launch.token, value),
        "initial-cluster-state" => match value {
            "new" | "existing" => {
                launch.existing = value == "existing";
                Ok(())
            }
            _ => Err("invalid value".to_owned()),
        },
        "initial-advertise-peer-urls" => urls(&mut launch.peer_urls),
        "advertise-client-urls" => urls(&mut launch.client_urls),
        "listen-client-urls" => urls(&mut launch.listen_client_urls),
        "listen-peer-urls" => urls(&mut ignored),
        "heartbeat-interval" => number(&mut launch.settings.heartbeat_ms),
        "election-timeout" => number(&mut launch.settings.election_ms),
        "snapshot-count" => number(&mut launch.settings.snapshot_count),
        "quota-backend-bytes" => number(&mut launch.settings.quota_bytes),
        name => match ELSEWHERE.iter().find(|(flag, _)| *flag == name) {
            Some((_, usual)) if value == *usual => Ok(()),
            Some(_) => Err("not supported in this console; list the members with --initial-cluster and use flags for other settings".to_owned()),
            None => return idle(name).map(|_| Ok(())),
        },
    })
}

/// Etcd listens only at IP addresses and at `localhost`, and looks up no other name (`checkBindURLs`).
fn check_bound(url: &str) -> Result<(), String> {
    let address = url.strip_prefix("http://").or(url.strip_prefix("https://"));
    let Some((host, _)) = address.and_then(|address| address.rsplit_once(':')) else {
        return Ok(());
    };
    let is_ip = host.trim_matches(['[', ']']).parse::<IpAddr>().is_ok();
    match is_ip || host == "localhost" {
        true => Ok(()),
        false => Err(format!("expected IP in URL for binding ({url})")),
    }
}

/// The checks that etcd makes once all flags are read (`Config.Validate`).
fn verify(launch: &Launch) -> Result<(), String> {
    let settings = &launch.settings;
    let of = |value: u64, usual: u64| if value > 0 { value } else { usual };
    let heartbeat = of(settings.heartbeat_ms, 100);
    let election = of(settings.election_ms, 1_000);
    if 5 * heartbeat > election {
        return Err(format!(
            "--election-timeout[{election}ms] should be at least as 5 times as --heartbeat-interval[{heartbeat}ms]"
        ));
    }
    if election > MAX_ELECTION_MS {
        return Err(format!(
            "--election-timeout[{election}ms] is too long, and should be set less than {MAX_ELECTION_MS}ms"
        ));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Result<Launch, Exit> {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        read_flags(Launch::default(), &words)
    }

    #[test]
    fn flags_are_read_as_go_does() {
        let launch = read("--listen-peer-urls http://127.0.0.1:2380 --client-cert-auth --logger zap --name infra1 -data-dir=/var/lib/etcd/ --force-new-cluster --initial-cluster-state=existing --snapshot-count 5").unwrap();
        assert_eq!(
            (&launch.name[..], &launch.data_dir[..]),
            ("infra1", "/var/lib/etcd")
        );
        assert!(launch.force_new_cluster && launch.existing);
        assert_eq!(launch.settings.snapshot_count, 5);
        for (line, code, why) in [
            (
                "--peer-urls=x",
                2,
                "flag provided but not defined: -peer-urls",
            ),
            ("--name", 2, "flag needs an argument: -name"),
            (
                "--snapshot-count=x",
                2,
                "invalid value \"x\" for flag -snapshot-count: parse error",
            ),
            (
                "--force-new-cluster=x",
                2,
                "invalid boolean value \"x\" for -force-new-cluster: parse error",
            ),
            (
                "infra1",
                1,
                "failed to verify flags: 'infra1' is not a valid flag",
            ),
            (
                "--experimental-watch-progress-notify-interval 5",
                2,
                "invalid value \"5\" for flag -experimental-watch-progress-notify-interval: parse error",
            ),
            (
                "--max-snapshots x",
                2,
                "invalid value \"x\" for flag -max-snapshots: parse error",
            ),
            (
                "--heartbeat-interval=500",
                1,
                "failed to verify flags: --election-timeout[1000ms] should be at least as 5 times as --heartbeat-interval[500ms]",
            ),
        ] {
            assert_eq!(read(line), Err((code, why.to_owned())), "{line}");
        }
    }

    #[test]
    fn etcd_listens_at_no_name_but_localhost() {
        for flag in ["peer", "client", "client-http", "metrics"] {
            let listen = |urls: &str| read(&format!("--listen-{flag}-urls {urls}")).map(|_| ());
            for url in ["http://infra1:2380", "https://:2380"] {
                let why = format!("failed to verify flags: expected IP in URL for binding ({url})");
                assert_eq!(
                    listen(&format!("http://10.0.0.1:2380,{url}")),
                    Err((1, why))
                );
            }
            let fine = "http://localhost:1,https://0.0.0.0:2,http://[::1]:3,unix://infra1:4";
            assert_eq!(listen(fine), Ok(()), "{flag}");
        }
        assert!(read("--initial-advertise-peer-urls http://infra1:2380").is_ok());
        let twice = "--listen-peer-urls http://infra1:2380 --listen-peer-urls http://0.0.0.0:2380";
        assert!(read(twice).is_ok(), "the last one counts");
    }

    #[test]
    fn kubeadms_own_flags_are_taken_and_those_without_effect_are_named() {
        let words = "--advertise-client-urls=http://127.0.0.1:2379 --cert-file=/etc/kubernetes/pki/etcd/server.crt --client-cert-auth=true \
            --data-dir=/var/lib/etcd --experimental-initial-corrupt-check=true --experimental-watch-progress-notify-interval=5s \
            --initial-advertise-peer-urls=http://127.0.0.1:2380 --initial-cluster=controlplane=http://127.0.0.1:2380 \
            --key-file=/etc/kubernetes/pki/etcd/server.key --listen-client-urls=http://127.0.0.1:2379 \
            --listen-metrics-urls=http://127.0.0.1:2381 --listen-peer-urls=http://127.0.0.1:2380 --name=controlplane \
            --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt --peer-client-cert-auth=true --peer-key-file=/etc/kubernetes/pki/etcd/peer.key \
            --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt --snapshot-count=10000 --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt \
            --auto-compaction-retention=8 --wal-dir= --max-request-bytes 1572864";
        let words: Vec<String> = words.split_whitespace().map(str::to_owned).collect();
        let Ok(Typed::Starts(machine, launch, idle)) = typed(&words, &Env::default()) else {
            panic!("kubeadm starts etcd like this");
        };
        assert_eq!((machine, &launch.name[..]), (NodeId(1), "controlplane"));
        assert!(idle.contains(&"listen-metrics-urls".to_owned()), "{idle:?}");
        assert!(!idle.contains(&"cert-file".to_owned()), "{idle:?}");
        let listens = ["--listen-client-urls=http://127.0.0.1:2379".to_owned()];
        let refused = typed(&listens, &Env::default()).err().unwrap();
        assert!(refused.1.contains("--advertise-client-urls is required"));
        assert!(matches!(
            typed(&["--version".to_owned()], &Env::default()),
            Ok(Typed::Says(_))
        ));
        assert!(typed(&["--discovery=https://x".to_owned()], &Env::default()).is_err());
    }
}

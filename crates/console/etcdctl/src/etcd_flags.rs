//! Parses the command-line flags and `ETCD_*` environment variables of the `etcd` server.

use super::env::Env;
use super::feature_gates::FeatureGates;
use super::flags::{FlagKind, parse_go_flags};
use super::go;
use super::output::HINT_PREFIX;
use super::timers::check_timers;
use super::version::Release;
use quorum_cluster::{EtcdVersion, Launch, check_url, default_data_dir, machine_listening_at};
use quorum_raft::NodeId;
use std::net::IpAddr;

/// The exit code and error message with which `etcd` fails at startup.
pub type ExitError = (u8, String);

/// The flags of all releases that have no effect in the simulation.
const IGNORED_FLAGS: [(FlagKind, &[&str]); 4] = [
    (
        FlagKind::Bool,
        &[
            "auto-tls",
            "client-cert-auth",
            "discovery-insecure-skip-tls-verify",
            "discovery-insecure-transport",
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
        FlagKind::Text,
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
            "discovery-cacert",
            "discovery-cert",
            "discovery-fallback",
            "discovery-key",
            "discovery-password",
            "discovery-user",
            "experimental-distributed-tracing-address",
            "experimental-distributed-tracing-instance-id",
            "experimental-distributed-tracing-service-name",
            "feature-gates",
            "host-whitelist",
            "key-file",
            "listen-client-http-urls",
            "listen-metrics-urls",
            "log-format",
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
        FlagKind::Uint,
        &[
            "auth-token-ttl",
            "backend-batch-limit",
            "bcrypt-cost",
            "experimental-bootstrap-defrag-threshold-megabytes",
            "experimental-compaction-batch-limit",
            "experimental-distributed-tracing-sampling-rate",
            "experimental-snapshot-catchup-entries",
            "max-concurrent-streams",
            "max-learners",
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
        FlagKind::Duration,
        &[
            "backend-batch-interval",
            "discovery-dial-timeout",
            "discovery-keepalive-time",
            "discovery-keepalive-timeout",
            "discovery-request-timeout",
            "experimental-compact-hash-check-time",
            "experimental-compaction-sleep-interval",
            "experimental-corrupt-check-time",
            "experimental-downgrade-check-time",
            "experimental-warning-apply-duration",
            "experimental-warning-unary-request-duration",
            "experimental-watch-progress-notify-interval",
            "grpc-keepalive-interval",
            "grpc-keepalive-min-time",
            "grpc-keepalive-timeout",
            "raft-read-timeout",
            "raft-write-timeout",
            "warning-unary-request-duration",
        ],
    ),
];

/// Flags that the simulation doesn't support, each with its default, which is the only accepted value.
const UNSUPPORTED_FLAGS: [(&str, &str); 9] = [
    ("config-file", ""),
    ("discovery", ""),
    ("discovery-endpoints", ""),
    ("discovery-proxy", ""),
    ("discovery-srv", ""),
    ("discovery-srv-name", ""),
    ("discovery-token", ""),
    ("experimental-enable-v2v3", ""),
    ("proxy", "off"),
];

/// Substrings of the names of flags that the simulation ignores without a warning. No warning is needed, because these
/// flags make no difference to a healthy real etcd either.
const SILENT_FLAG_SUBSTRINGS: [&str; 5] =
    ["enable-v2", "log", "cert", "key-file", "trusted-ca-file"];

/// The flags that set listen addresses, in the order in which etcd validates them.
const LISTEN_FLAGS: [&str; 4] = [
    "listen-peer-urls",
    "listen-client-urls",
    "listen-client-http-urls",
    "listen-metrics-urls",
];

/// A parsed `etcd` command line.
pub(super) enum EtcdCommand {
    /// Start a member. The fields are the machine to run on, the launch settings, and the names of flags to warn about
    /// because the simulation ignores them.
    Start(NodeId, Box<Launch>, Vec<String>),
    /// Print the version or help text, and exit.
    Print(String),
}

/// Prepends flags from environment variables (`ETCD_NAME` sets `--name`), so that explicit flags take precedence.
fn with_env_flags(args: &[String], env: &Env) -> Vec<String> {
    let flags = env.exported_vars().filter_map(|(name, value)| {
        let flag = name.strip_prefix("ETCD_")?.to_lowercase().replace('_', "-");
        (flag_kind(env.release(), &flag).is_some() && !value.is_empty())
            .then(|| format!("--{flag}={value}"))
    });
    flags.chain(args.iter().cloned()).collect()
}

/// Parses the arguments and environment variables of an `etcd` command, and picks the machine to run on. Fails with
/// etcd's exit code and message, or with the reason why the command can't be simulated.
pub(super) fn parse_command(args: &[String], env: &Env) -> Result<EtcdCommand, ExitError> {
    let release = env.release();
    if let [command, ..] = args
        && ["gateway", "grpc-proxy"].contains(&&command[..])
    {
        let message = format!(
            "`etcd {command}` exists in etcd {}, but is not simulated.",
            release.version
        );
        return Err((1, format!("{HINT_PREFIX}{message}")));
    }
    let args = &with_env_flags(args, env)[..];
    let has_flag = |flag: &str| {
        let mut flags = args.iter().filter_map(|word| word.strip_prefix('-'));
        flags.any(|word| word.trim_start_matches('-') == flag)
    };
    if has_flag("version") {
        // etcd parses all flags before it prints its version.
        let others = args
            .iter()
            .filter(|word| word.trim_start_matches('-') != "version");
        let others: Vec<String> = others.cloned().collect();
        if let Err(error @ (2, _)) = parse_flags(release, Launch::default_flags(), &others) {
            return Err(error);
        }
        let version = format!(
            "etcd Version: {}\n{}",
            release.version.release(),
            release.build_info
        );
        return Ok(EtcdCommand::Print(version));
    }
    if has_flag("help") || has_flag("h") {
        return Ok(EtcdCommand::Print(help_text(release.version)));
    }
    let (mut launch, given) = parse_flags(release, Launch::default_flags(), args)?;
    let value = |flag: &str| last_value(&given, flag);
    if value("listen-client-urls").is_some() && value("advertise-client-urls").is_none() {
        let message =
            "--advertise-client-urls is required when --listen-client-urls is set explicitly";
        return Err((1, format!("failed to verify flags: {message}")));
    }
    if launch.data_dir.is_empty() {
        launch.data_dir = default_data_dir(&launch.name);
    }
    launch.data_dir = env.data_dir_name(&launch.data_dir);
    if launch.initial_cluster.is_empty() {
        let urls = launch.peer_urls.iter();
        let members = urls.map(|url| format!("{}={url}", launch.name));
        launch.initial_cluster = members.collect::<Vec<_>>().join(",");
    }
    let advertise = "initial-advertise-peer-urls";
    let addresses = [advertise, "listen-peer-urls", "listen-client-urls"];
    let address = addresses.into_iter().find_map(value);
    if let Some(url) = value("listen-peer-urls")
        && value(advertise).is_none()
        && env.has_data_dir(&launch.data_dir)
    {
        // The existing data directory already defines the member's peer URLs, for example after a restore.
        launch.peer_urls = url.split(',').map(|url| url.trim().to_owned()).collect();
    }
    let first = address.map_or(&launch.peer_urls[0][..], |urls| {
        urls.split(',').next().unwrap_or_default()
    });
    let Some(machine) = machine_listening_at(first) else {
        let urls = address.map_or_else(|| launch.peer_urls.join(","), str::to_owned);
        let message = format!(
            "no simulated machine has the address {urls}; infra1 has http://127.0.0.1:2380, infra2 http://127.0.0.1:22380"
        );
        return Err((1, message));
    };
    let is_reported = |flag: &String| {
        !SILENT_FLAG_SUBSTRINGS
            .iter()
            .any(|silent| flag.contains(silent))
    };
    let given = given.into_iter().map(|(flag, _)| flag).filter(is_reported);
    let ignored = given.filter(|flag| ignored_flag_kind(release, flag).is_some());
    let launch = Box::new(launch);
    Ok(EtcdCommand::Start(machine, launch, ignored.collect()))
}

/// Returns the output of `etcd --help`.
fn help_text(version: EtcdVersion) -> String {
    format!("\
Starts a member on the machine that matches --initial-advertise-peer-urls, or else --listen-peer-urls or
--listen-client-urls. All etcd {version} flags are accepted; these affect the simulation:
--name, --data-dir, --initial-cluster, --initial-cluster-state, --initial-cluster-token, --initial-advertise-peer-urls,
--advertise-client-urls, --listen-client-urls, --heartbeat-interval, --election-timeout, --snapshot-count, --quota-backend-bytes,
--pre-vote, --force-new-cluster")
}

/// Returns the value type of the flag `name`, or `None` if `release` has no such flag.
pub(super) fn flag_kind(release: &Release, name: &str) -> Option<FlagKind> {
    match name {
        _ if !release.has_command_or_flag(&format!("etcd --{name}")) => None,
        "force-new-cluster" | "pre-vote" => Some(FlagKind::Bool),
        name => ignored_flag_kind(release, name)
            .or_else(|| set_flag(&mut Launch::default(), name, "").map(|_| FlagKind::Text)),
    }
}

fn ignored_flag_kind(release: &Release, name: &str) -> Option<FlagKind> {
    if release.graduated_flags.contains(&name) {
        return ignored_flag_kind(release, &format!("experimental-{name}"));
    }
    let mut groups = IGNORED_FLAGS.iter();
    let found = groups.find(|(_, names)| names.contains(&name));
    found.map(|(kind, _)| *kind)
}

/// Applies etcd's flags, such as `--name=infra1 --force-new-cluster`, to a member's launch settings.
///
/// # Errors
/// Returns etcd's exit code and error message if a flag or value is invalid.
pub fn apply_etcd_flags(
    version: EtcdVersion,
    launch: Launch,
    words: &[String],
) -> Result<Launch, ExitError> {
    parse_flags(Release::of(version), launch, words).map(|(launch, _)| launch)
}

/// The names and values of the flags on a command line, in order.
type GivenFlags = Vec<(String, String)>;

fn last_value<'a>(given: &'a GivenFlags, flag: &str) -> Option<&'a str> {
    let found = given.iter().rev().find(|(name, _)| name == flag);
    found.map(|(_, value)| &value[..])
}

/// Parses and validates `words`, and applies them to `launch`.
fn parse_flags(
    release: &Release,
    mut launch: Launch,
    words: &[String],
) -> Result<(Launch, GivenFlags), ExitError> {
    let (mut given, mut gates) = (Vec::new(), FeatureGates::default());
    let kind = |name: &str| flag_kind(release, name);
    let args = parse_go_flags(words, kind, |name, value| {
        given.push((name.to_owned(), value.to_owned()));
        match (name, value) {
            ("feature-gates", _) => gates.set(release, value),
            ("v2-deprecation", "not-yet") if !release.has_v2_api => {
                Err(format!("invalid value \"{value}\""))
            }
            _ => set_flag(&mut launch, name, value).unwrap_or(Ok(())),
        }
    });
    let quote = release.stray_argument_quote;
    let verified = match args.map_err(|message| (2, message))?.first() {
        Some(word) => Err(format!("{quote}{word}{quote} is not a valid flag")),
        None => (gates.validate(release, |flag| last_value(&given, flag)))
            .and_then(|()| validate_flags(release, &given))
            .and_then(|()| validate_timeouts(&launch)),
    };
    verified.map_err(|message| (1, format!("failed to verify flags: {message}")))?;
    Ok((launch, given))
}

/// Checks the flags that don't affect the launch settings, like etcd's `Config.Validate`.
fn validate_flags(release: &Release, given: &GivenFlags) -> Result<(), String> {
    let value = |flag: &str| last_value(given, flag);
    let has_both_names = |flag: &str| {
        value(flag)
            .and(value(&format!("experimental-{flag}")))
            .is_some()
    };
    let flag = "warning-unary-request-duration";
    if has_both_names(flag) {
        return Err(format!(
            "both --experimental-{flag} and --{flag} flags are set. Use only --{flag}"
        ));
    }
    if !release.has_v2_api && value("discovery-fallback") == Some("proxy") {
        let message =
            "v2 proxy is deprecated, and --discovery-fallback can't be configured as \"proxy\"";
        return Err(message.to_owned());
    }
    if let Some(flag) = release
        .graduated_flags
        .iter()
        .find(|flag| has_both_names(flag))
    {
        return Err(format!(
            "cannot set --experimental-{flag} and --{flag} at the same time, please use --{flag} only"
        ));
    }
    let listen_urls = LISTEN_FLAGS.into_iter().filter_map(value);
    (listen_urls.flat_map(|urls| urls.split(','))).try_for_each(|url| check_bind_url(url.trim()))
}

/// Applies one flag to `launch`. Returns `None` if the simulation ignores the flag, or etcd has none called `name`.
fn set_flag(launch: &mut Launch, name: &str, value: &str) -> Option<Result<(), String>> {
    // The parser has already validated the values of boolean flags.
    let on = go::parse_bool(value).unwrap_or_default();
    let number = |field: &mut u64| -> Result<(), String> {
        *field = value.parse().map_err(|_| "parse error")?;
        Ok(())
    };
    let text = |field: &mut String, value: &str| {
        value.clone_into(field);
        Ok(())
    };
    let urls = |field: &mut Vec<String>| {
        let urls: Vec<String> = value.split(',').map(|url| url.trim().to_owned()).collect();
        urls.iter().try_for_each(|url| check_url(url))?;
        *field = urls;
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
        name => match UNSUPPORTED_FLAGS.iter().find(|(flag, _)| *flag == name) {
            Some((_, default)) if value == *default => Ok(()),
            Some(_) => Err("not supported in this console; list the members with --initial-cluster and use flags for other settings".to_owned()),
            None => return None,
        },
    })
}

/// Rejects a listen URL unless its host is an IP address or `localhost`, like etcd's `checkBindURLs`.
fn check_bind_url(url: &str) -> Result<(), String> {
    let address = url.strip_prefix("http://").or(url.strip_prefix("https://"));
    let Some((host, _)) = address.and_then(|address| address.rsplit_once(':')) else {
        return Ok(());
    };
    let is_ip = host.trim_matches(['[', ']']).parse::<IpAddr>().is_ok();
    if is_ip || host == "localhost" {
        Ok(())
    } else {
        Err(format!("expected IP in URL for binding ({url})"))
    }
}

/// Checks the heartbeat interval and the election timeout, like etcd's `Config.Validate`.
fn validate_timeouts(launch: &Launch) -> Result<(), String> {
    let settings = &launch.settings;
    let or_default = |value: u64, default: u64| if value > 0 { value } else { default };
    let heartbeat = or_default(settings.heartbeat_ms, 100);
    let election = or_default(settings.election_ms, 1_000);
    check_timers(heartbeat, election)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<Launch, ExitError> {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        apply_etcd_flags(EtcdVersion::default(), Launch::default(), &words)
    }

    #[test]
    fn flag_parsing_matches_go() {
        let launch = parse("--listen-peer-urls http://127.0.0.1:2380 --client-cert-auth --logger zap --name infra1 -data-dir=/var/lib/etcd/ --force-new-cluster --initial-cluster-state=existing --snapshot-count 5").unwrap();
        assert_eq!(launch.name, "infra1");
        assert_eq!(launch.data_dir, "/var/lib/etcd");
        assert!(launch.force_new_cluster && launch.existing);
        assert_eq!(launch.settings.snapshot_count, 5);
        for (line, code, message) in [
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
            assert_eq!(parse(line), Err((code, message.to_owned())), "{line}");
        }
    }

    #[test]
    fn listen_urls_reject_hostnames_except_localhost() {
        for flag in ["peer", "client", "client-http", "metrics"] {
            let listen = |urls: &str| parse(&format!("--listen-{flag}-urls {urls}")).map(|_| ());
            for url in ["http://infra1:2380", "https://:2380"] {
                let message =
                    format!("failed to verify flags: expected IP in URL for binding ({url})");
                let result = listen(&format!("http://10.0.0.1:2380,{url}"));
                assert_eq!(result, Err((1, message)));
            }
            let fine = "http://localhost:1,https://0.0.0.0:2,http://[::1]:3,unix://infra1:4";
            assert_eq!(listen(fine), Ok(()), "{flag}");
        }
        assert!(parse("--initial-advertise-peer-urls http://infra1:2380").is_ok());
        let twice = "--listen-peer-urls http://infra1:2380 --listen-peer-urls http://0.0.0.0:2380";
        assert!(parse(twice).is_ok(), "the last value should win");
    }

    #[test]
    fn accepts_kubeadm_flags_and_reports_ignored_ones() {
        let words = "--advertise-client-urls=http://127.0.0.1:2379 --cert-file=/etc/kubernetes/pki/etcd/server.crt --client-cert-auth=true \
            --data-dir=/var/lib/etcd --experimental-initial-corrupt-check=true --experimental-watch-progress-notify-interval=5s \
            --initial-advertise-peer-urls=http://127.0.0.1:2380 --initial-cluster=controlplane=http://127.0.0.1:2380 \
            --key-file=/etc/kubernetes/pki/etcd/server.key --listen-client-urls=http://127.0.0.1:2379 \
            --listen-metrics-urls=http://127.0.0.1:2381 --listen-peer-urls=http://127.0.0.1:2380 --name=controlplane \
            --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt --peer-client-cert-auth=true --peer-key-file=/etc/kubernetes/pki/etcd/peer.key \
            --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt --snapshot-count=10000 --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt \
            --auto-compaction-retention=8 --wal-dir= --max-request-bytes 1572864";
        let words: Vec<String> = words.split_whitespace().map(str::to_owned).collect();
        let env = Env::default();
        let Ok(EtcdCommand::Start(machine, launch, ignored)) = parse_command(&words, &env) else {
            panic!("kubeadm's flags should be accepted");
        };
        assert_eq!((machine, &launch.name[..]), (NodeId(1), "controlplane"));
        let is_reported = |flag: &str| ignored.contains(&flag.to_owned());
        assert!(is_reported("listen-metrics-urls"), "{ignored:?}");
        assert!(!is_reported("cert-file"), "{ignored:?}");
        let run = |flag: &str| parse_command(&[flag.to_owned()], &env);
        let refused = run("--listen-client-urls=http://127.0.0.1:2379").err();
        let (_, message) = refused.unwrap();
        assert!(message.contains("--advertise-client-urls is required"));
        assert!(matches!(run("--version"), Ok(EtcdCommand::Print(_))));
        assert!(run("--discovery=https://x").is_err());
    }
}

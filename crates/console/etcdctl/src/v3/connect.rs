//! The global v3 flags, client setup (endpoints, credentials, TLS), and argument helpers shared by all v3 commands.

use crate::certificates::TlsConfig;
use crate::command::{Invocation, NextStep, inherited_flags};
use crate::flags::{Flag, FlagKind, WRITE_OUT_FLAG};
use crate::go;
use crate::output::{Format, StopReason, Stream, exit, fail};
use crate::printer::{Printer, Subcommand};
use crate::version::Release;
use bytes::Bytes;
use quorum_base::SharedSort;
use quorum_cluster::{self as cluster, ClientSubcommand, Login, Program, with_tls_prefix};
use quorum_kv::{Request, prefix_end};
use serde_json::Value;

pub(super) const GLOBAL_FLAGS: &[Flag] = &[
    Flag::new(
        "endpoints",
        FlagKind::List,
        DEFAULT_ENDPOINT,
        "comma-separated member endpoints",
    ),
    Flag::bool_off("debug", "enable client debug logging"),
    WRITE_OUT_FLAG,
    Flag::bool_off("hex", "print keys and values in hexadecimal"),
    Flag::duration("dial-timeout", "how long to wait for a connection").with_default("2s"),
    Flag::duration("command-timeout", "how long to wait for a response").with_default("5s"),
    Flag::duration("keepalive-time", "interval between keepalive probes").with_default("2s"),
    Flag::duration("keepalive-timeout", "timeout for a keepalive probe").with_default("6s"),
    Flag::int("max-request-bytes", "request size limit (not simulated)"),
    Flag::int("max-recv-bytes", "response size limit (not simulated)"),
    Flag::bool_on("insecure-transport", "connect without TLS"),
    Flag::bool_on("insecure-discovery", "accept insecure SRV records"),
    Flag::bool_off("insecure-skip-tls-verify", "trust any server certificate"),
    Flag::text("cert", "client certificate file"),
    Flag::text("key", "client key file"),
    Flag::text("cacert", "CA bundle for verifying server certificates"),
    Flag::text("user", "user name, or name:password"),
    Flag::text("password", "password for --user"),
    Flag::text("discovery-srv", "domain to query for SRV records").with_short('d'),
    Flag::text("discovery-srv-name", "service name for SRV discovery"),
];

const DEFAULT_ENDPOINT: &str = "127.0.0.1:2379";

/// The connection and output settings of a v3 command, taken from the global flags.
pub(super) struct Client {
    pub endpoints: Vec<String>,
    pub user: Option<Login>,
    pub format: Format,
    /// Whether to print keys and values in hexadecimal.
    pub hex: bool,
    pub tls: TlsConfig,
    pub release: &'static Release,
}

impl Client {
    /// Builds a simulated client with these settings, and a printer for its responses. `job` specifies the requests to
    /// send, and `subcommand` selects how the responses are printed.
    pub(crate) fn into_run_step(
        self,
        timeout_us: u64,
        job: ClientSubcommand,
        subcommand: Subcommand,
    ) -> Result<NextStep, StopReason> {
        let endpoints = self.endpoints.iter();
        let endpoints =
            endpoints.map(|end| with_tls_prefix(end, self.tls.connection_security(end)));
        let program = Program {
            endpoints: endpoints.collect(),
            user: self.user,
            command_timeout_us: timeout_us,
            job,
        };
        let printer = Printer {
            subcommand,
            format: self.format,
            hex: self.hex,
            release: self.release,
            ..Printer::default()
        };
        Ok(NextStep::RunClient(program.into(), printer.into()))
    }
}

/// Connects and runs `job` with the timeout from `--command-timeout`. As in etcdctl, `ETCDCTL_COMMAND_TIMEOUT` has no
/// effect, because the flag is read before [`connect`] applies the environment variables.
pub(super) fn run_with_timeout(
    call: &mut Invocation,
    job: ClientSubcommand,
    subcommand: Subcommand,
) -> Result<NextStep, StopReason> {
    let timeout = call.flag_micros("command-timeout");
    connect(call)?.into_run_step(timeout, job, subcommand)
}

pub(super) fn wrap_store_request(request: Request) -> ClientSubcommand {
    ClientSubcommand::Call(cluster::Call::Store(request))
}

/// Returns the positional arguments if there are exactly `N`. Otherwise, fails with the message `error`.
pub(super) fn exact_args<const N: usize>(
    call: &Invocation,
    error: &str,
) -> Result<[String; N], StopReason> {
    let args = call.args().to_vec().try_into();
    args.or_else(|_| fail(exit::BAD_ARGS, error))
}

/// Returns the `key` and `range_end` of a request, honoring `--prefix` and `--from-key`. The end is exclusive, and
/// empty for a single key.
pub(super) fn key_range(call: &Invocation, key: &str, end: Option<&String>) -> (Bytes, Bytes) {
    let (prefix, from_key) = (call.flag_bool("prefix"), call.flag_bool("from-key"));
    let first = Bytes::from(key.to_owned());
    let zero = Bytes::from_static(&[0]);
    match end {
        _ if (prefix || from_key) && key.is_empty() => (zero.clone(), zero),
        _ if prefix => (first, prefix_end(key.as_bytes())),
        _ if from_key => (first, zero),
        end => (first, end.cloned().unwrap_or_default().into()),
    }
}

/// Sets global flags from environment variables (`ETCDCTL_WRITE_OUT` sets `--write-out`). Like etcdctl, fails if both a
/// flag and its variable are set. The exception is a variable preset with `Env::export_overridable`, which the flag
/// overrides.
pub(super) fn set_flags_from_env(call: &mut Invocation) -> Result<(), StopReason> {
    let inherited = inherited_flags(call.release(), &call.command_path);
    for flag in GLOBAL_FLAGS {
        if inherited.iter().all(|known| known.name != flag.name) {
            continue;
        }
        let name = env_var_name(flag.name);
        let Some(value) = call.env.getenv(&name).map(str::to_owned) else {
            continue;
        };
        if !call.parsed.has_flag(flag.name) {
            // Invalid values are ignored.
            let _ = call.parsed.set(flag, value);
        } else if !call.env.flag_may_override(&name) {
            let message = "conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))";
            call.out.eprintln(&format!(
                r#"{{"level":"fatal","caller":"flags/flag.go","msg":"{message}","environment-variable":"{name}"}}"#
            ));
            return Err(StopReason::Exit(exit::ERROR));
        }
    }
    if !call.release().has_v2_api {
        warn_of_unused_variables(call);
    }
    Ok(())
}

/// Logs etcdctl's warning for each `ETCDCTL_` variable that sets no flag, such as `ETCDCTL_API`.
fn warn_of_unused_variables(call: &mut Invocation) {
    let flags = env_backed_flags(call);
    for (name, value) in call.env.exported_vars() {
        let is_used = !value.is_empty() && flags.iter().any(|(flag, _)| env_var_name(flag) == name);
        if name.starts_with("ETCDCTL_") && !is_used {
            let variable = Value::from(format!("{name}={value}"));
            call.out.eprintln(&format!(
                r#"{{"level":"warn","caller":"flags/flag.go","msg":"unrecognized environment variable","environment-variable":{variable}}}"#
            ));
            if name == "ETCDCTL_API" && value == "3" {
                call.out.hint("this warning is harmless: since 3.6, etcdctl always uses API 3. To avoid it, don't set ETCDCTL_API.");
            }
        }
    }
}

/// Returns the names and types of the flags for which the command reads an environment variable.
fn env_backed_flags(call: &Invocation) -> Vec<(&'static str, FlagKind)> {
    let inherited = inherited_flags(call.release(), &call.command_path);
    let mut flags: Vec<_> = inherited
        .iter()
        .map(|flag| (flag.name, flag.kind))
        .collect();
    if call.command().name() == "watch" {
        flags.extend(["watch-key", "watch-range-end"].map(|name| (name, FlagKind::Text)));
    }
    flags
}

/// Removes the brackets from `https://[127.0.0.1]:2379`, which many course notes use. If the release can't parse such a
/// URL, leaves it unreachable and prints a hint.
fn without_ipv4_brackets(endpoint: &str, call: &mut Invocation) -> String {
    let host = endpoint
        .split_once('[')
        .and_then(|(_, rest)| rest.split_once(']'));
    if host.is_none_or(|(host, _)| host.parse::<std::net::Ipv4Addr>().is_err()) {
        return endpoint.to_owned();
    }
    let plain = endpoint.replace(['[', ']'], "");
    let release = call.release();
    if release.accepts_bracketed_ipv4 || !endpoint.contains("://") {
        return plain;
    }
    call.out.hint(&format!(
        "etcdctl {} can't connect to an IPv4 address in brackets. Write {plain}.",
        release.version.release()
    ));
    endpoint.to_owned()
}

/// Returns the values of `--endpoints`, or else the default endpoint.
pub(super) fn endpoints(call: &Invocation) -> Vec<String> {
    if call.parsed.has_flag("endpoints") {
        return call.parsed.flag_list("endpoints");
    }
    let endpoint = call.env.default_endpoint().unwrap_or(DEFAULT_ENDPOINT);
    vec![endpoint.to_owned()]
}

/// Returns the credentials from `--user` and `--password`, prompting for a missing password. `None` means no login.
pub(super) fn read_login(call: &mut Invocation) -> Result<Option<Login>, StopReason> {
    let [name, password] = ["user", "password"].map(|flag| call.flag_text(flag).to_owned());
    if name.is_empty() {
        return Ok(None);
    }
    if !password.is_empty() {
        return Ok(Some(Login { name, password }));
    }
    // etcd's client only logs in if it has both a name and a password.
    let (name, password) = match name.split_once(':') {
        Some((name, password)) => (name.to_owned(), password.to_owned()),
        None => (name, prompt_password(call, "Password: ")?),
    };
    let both = !name.is_empty() && !password.is_empty();
    Ok(both.then_some(Login { name, password }))
}

pub(super) fn prompt_password(call: &mut Invocation, prompt: &str) -> Result<String, StopReason> {
    call.out.print(Stream::Stdout, prompt);
    let line = call.stdin.read_line()?.unwrap_or_default();
    call.out.print(Stream::Stdout, "\n");
    Ok(line.trim().to_owned())
}

/// Builds a client from the global flags, validating them in the same order as etcdctl.
pub(super) fn client_from_flags(call: &mut Invocation) -> Result<Client, StopReason> {
    set_flags_from_env(call)?;
    if !call.flag_text("discovery-srv").is_empty() {
        let reason = "DNS is not simulated; list the members with --endpoints";
        return fail(exit::ERROR, reason);
    }
    if call.flag_bool("debug") {
        print_debug_env(call);
    }
    for flag in ["max-request-bytes", "max-recv-bytes"] {
        if call.flag_int(flag) != 0 {
            call.out
                .hint(&format!("--{flag} is not simulated, and has no effect."));
        }
    }
    let untrimmed = endpoints(call);
    let endpoints = untrimmed
        .iter()
        .map(|end| without_ipv4_brackets(end.trim(), call));
    let endpoints = endpoints.collect();
    for flag in ["cert", "key", "cacert"] {
        if call.parsed.has_flag(flag) && call.flag_text(flag).is_empty() {
            let message = format!("empty string is passed to --{flag} option");
            return fail(exit::BAD_ARGS, message);
        }
    }
    let user = read_login(call)?;
    let format = call.output_format()?;
    let tls = TlsConfig::from_flags(call)?;
    Ok(Client {
        endpoints,
        user,
        format,
        hex: call.flag_bool("hex"),
        tls,
        release: call.release(),
    })
}

/// Prints the global flags as environment variables, for `--debug`. The timestamped gRPC connection logs that the real
/// etcdctl prints next are omitted.
fn print_debug_env(call: &mut Invocation) {
    let mut flags = env_backed_flags(call);
    flags.shared_sort_by_key(|(name, _)| *name);
    let mut text = String::new();
    for (name, kind) in flags {
        let value = call.flag_text(name);
        let value = match kind {
            FlagKind::List if call.parsed.has_flag(name) => {
                format!("[{}]", call.parsed.flag_list(name).join(","))
            }
            FlagKind::List => format!("[{value}]"),
            FlagKind::Bool => go::parse_bool(value).unwrap_or_default().to_string(),
            FlagKind::Duration => go::format_duration(
                go::parse_duration_us(value)
                    .unwrap_or_default()
                    .unsigned_abs(),
            ),
            _ => value.to_owned(),
        };
        text.push_str(&format!("{}={value}\n", env_var_name(name)));
    }
    call.out.print(Stream::Stderr, &text);
}

/// Returns the environment variable for a flag, such as `ETCDCTL_WRITE_OUT` for `write-out`.
fn env_var_name(flag: &str) -> String {
    format!("ETCDCTL_{}", flag.to_ascii_uppercase().replace('-', "_"))
}

/// Builds a client from the global flags. Like etcd's client, it fails if there are no endpoints.
pub(super) fn connect(call: &mut Invocation) -> Result<Client, StopReason> {
    let client = client_from_flags(call)?;
    if client.endpoints.is_empty() {
        return fail(exit::BAD_CONNECTION, "etcdclient: no available endpoints");
    }
    Ok(client)
}

//! What all commands share: the global flags, and how they set up a client.

use crate::certificates::Trust;
use crate::command::{Call, Step};
use crate::flags::{Flag, Kind, WRITE_OUT};
use crate::go;
use crate::output::{Format, Stop, Stream, exit, fail};
use crate::printer::{Printer, Subcommand};
use bytes::Bytes;
use quorum_base::SharedSort;
use quorum_cluster::{self as cluster, ClientSubcommand, Login, Program, with_tls_prefix};
use quorum_kv::{Request, prefix_end};

pub(super) const GLOBAL: &[Flag] = &[
    Flag::new(
        "endpoints",
        Kind::List,
        ENDPOINT,
        "comma-separated member endpoints",
    ),
    Flag::off("debug", "enable client debug logging"),
    WRITE_OUT,
    Flag::off("hex", "print keys and values in hexadecimal"),
    Flag::span("dial-timeout", "how long to wait for a connection").default("2s"),
    Flag::span("command-timeout", "how long to wait for a response").default("5s"),
    Flag::span("keepalive-time", "interval between keepalive probes").default("2s"),
    Flag::span("keepalive-timeout", "timeout for a keepalive probe").default("6s"),
    Flag::on("insecure-transport", "connect without TLS"),
    Flag::on("insecure-discovery", "accept insecure SRV records"),
    Flag::off("insecure-skip-tls-verify", "trust any server certificate"),
    Flag::text("cert", "client certificate file"),
    Flag::text("key", "client key file"),
    Flag::text("cacert", "CA bundle for verifying server certificates"),
    Flag::text("user", "user name, or name:password"),
    Flag::text("password", "password for --user"),
    Flag::text("discovery-srv", "domain to query for SRV records").short('d'),
    Flag::text("discovery-srv-name", "service name for SRV discovery"),
];

/// The default of `--endpoints`.
const ENDPOINT: &str = "127.0.0.1:2379";

/// What a command needs to talk to the cluster.
pub(super) struct Client {
    pub endpoints: Vec<String>,
    pub user: Option<Login>,
    pub format: Format,
    /// Whether to print keys and values as hexadecimal numbers.
    pub hex: bool,
    pub trust: Trust,
}

impl Client {
    /// Asks the cluster, and prints the answer as `subcommand` says.
    pub fn run(
        self,
        timeout_us: u64,
        job: ClientSubcommand,
        subcommand: Subcommand,
    ) -> Result<Step, Stop> {
        let endpoints = self.endpoints.iter();
        let endpoints = endpoints.map(|end| with_tls_prefix(end, self.trust.of(end)));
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
            ..Printer::default()
        };
        Ok(Step::Run(program.into(), printer.into()))
    }
}

/// Gives the cluster a job that has to be done within `--command-timeout`. As in etcdctl, the environment variable for
/// that flag does not count here: it is read later, by [`connect`].
pub(super) fn timed(
    call: &mut Call,
    job: ClientSubcommand,
    subcommand: Subcommand,
) -> Result<Step, Stop> {
    let limit = call.span("command-timeout");
    connect(call)?.run(limit, job, subcommand)
}

pub(super) fn store(request: Request) -> ClientSubcommand {
    ClientSubcommand::Call(cluster::Call::Store(request))
}

/// The arguments, if there are exactly `N` of them. Otherwise fails with the message `complaint`.
pub(super) fn exactly<const N: usize>(call: &Call, complaint: &str) -> Result<[String; N], Stop> {
    let args = call.args().to_vec().try_into();
    args.or_else(|_| fail(exit::BAD_ARGS, complaint))
}

/// The first key and the end of a range, as `--prefix` and `--from-key` say. The end is exclusive, and empty for a single
/// key.
pub(super) fn range(call: &Call, key: &str, end: Option<&String>) -> (Bytes, Bytes) {
    let (prefix, from_key) = (call.on("prefix"), call.on("from-key"));
    let first = Bytes::from(key.to_owned());
    let zero = Bytes::from_static(&[0]);
    match end {
        _ if (prefix || from_key) && key.is_empty() => (zero.clone(), zero),
        _ if prefix => (first, prefix_end(key.as_bytes())),
        _ if from_key => (first, zero),
        end => (first, end.cloned().unwrap_or_default().into()),
    }
}

/// Sets flags that are not given from the environment: `ETCDCTL_WRITE_OUT` is `--write-out`.
pub(super) fn flags_from_environment(call: &mut Call) -> Result<(), Stop> {
    for flag in GLOBAL {
        let name = variable(flag.name);
        let Some(value) = call.env.get(&name).map(str::to_owned) else {
            continue;
        };
        if !call.values.given(flag.name) {
            // Values that the flag does not accept are ignored.
            let _ = call.values.set(flag, value);
        } else if !call.env.is_soft(&name) {
            let message = "conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))";
            call.out.error(&format!(
                r#"{{"level":"fatal","caller":"flags/flag.go","msg":"{message}","environment-variable":"{name}"}}"#
            ));
            return Err(Stop::Exit(exit::ERROR));
        }
    }
    Ok(())
}

/// The members to talk to, as typed.
pub(super) fn endpoints(call: &Call) -> Vec<String> {
    if call.values.given("endpoints") {
        call.values.lists("endpoints")
    } else {
        vec![call.env.endpoint().unwrap_or(ENDPOINT).to_owned()]
    }
}

/// The user to log in as. Asks for the password if it is missing.
pub(super) fn user(call: &mut Call) -> Result<Option<Login>, Stop> {
    let [name, password] = ["user", "password"].map(|flag| call.text(flag).to_owned());
    if name.is_empty() {
        return Ok(None);
    }
    if !password.is_empty() {
        return Ok(Some(Login { name, password }));
    }
    // etcd's client only logs in if it has both a name and a password.
    let (name, password) = match name.split_once(':') {
        Some((name, password)) => (name.to_owned(), password.to_owned()),
        None => (name, ask(call, "Password: ")?),
    };
    let both = !name.is_empty() && !password.is_empty();
    Ok(both.then_some(Login { name, password }))
}

/// Prints a prompt and reads a password.
pub(super) fn ask(call: &mut Call, prompt: &str) -> Result<String, Stop> {
    call.out.print(Stream::Out, prompt);
    let password = call.input.line()?.unwrap_or_default().trim().to_owned();
    call.out.print(Stream::Out, "\n");
    Ok(password)
}

/// Reads and checks the global flags, in the same order as etcdctl.
pub(super) fn prepare(call: &mut Call) -> Result<Client, Stop> {
    flags_from_environment(call)?;
    if !call.text("discovery-srv").is_empty() {
        let why = "DNS is not simulated; list the members with --endpoints";
        return fail(exit::ERROR, why);
    }
    if call.on("debug") {
        print_settings(call);
    }
    let endpoints = endpoints(call)
        .iter()
        .map(|end| end.trim().to_owned())
        .collect();
    for flag in ["cert", "key", "cacert"] {
        if call.values.given(flag) && call.text(flag).is_empty() {
            let message = format!("empty string is passed to --{flag} option");
            return fail(exit::BAD_ARGS, message);
        }
    }
    let user = user(call)?;
    let format = call.format()?;
    let trust = Trust::read(call)?;
    Ok(Client {
        endpoints,
        user,
        format,
        hex: call.on("hex"),
        trust,
    })
}

/// Prints the global flags as environment variables, for `--debug`. (In etcdctl, log lines of the
/// gRPC library about its connections follow, with the time of day. We leave them out.)
fn print_settings(call: &mut Call) {
    let inherited = call.path[..call.path.len() - 1].iter();
    let mut flags: Vec<(&str, Kind, &str)> = inherited
        .flat_map(|command| command.persistent)
        .map(|flag| (flag.name, flag.kind, call.text(flag.name)))
        .collect();
    if call.command().name() == "watch" {
        flags.extend(["watch-key", "watch-range-end"].map(|name| (name, Kind::Text, "")));
    }
    flags.shared_sort_by_key(|(name, ..)| *name);
    let mut text = String::new();
    for (name, kind, value) in flags {
        let value = match kind {
            Kind::List if call.values.given(name) => {
                format!("[{}]", call.values.lists(name).join(","))
            }
            Kind::List => format!("[{value}]"),
            Kind::Bool => go::parse_bool(value).unwrap_or_default().to_string(),
            Kind::Span => {
                go::duration(go::parse_duration(value).unwrap_or_default().unsigned_abs())
            }
            _ => value.to_owned(),
        };
        text.push_str(&format!("{}={value}\n", variable(name)));
    }
    call.out.print(Stream::Err, &text);
}

/// The environment variable for a flag: `ETCDCTL_WRITE_OUT` for `write-out`.
fn variable(flag: &str) -> String {
    format!("ETCDCTL_{}", flag.to_ascii_uppercase().replace('-', "_"))
}

/// Like [`prepare`], but fails without endpoints, as etcd's client does when it is created.
pub(super) fn connect(call: &mut Call) -> Result<Client, Stop> {
    let client = prepare(call)?;
    if client.endpoints.is_empty() {
        return fail(exit::BAD_CONNECTION, "etcdclient: no available endpoints");
    }
    Ok(client)
}

//! Client setup (endpoints and credentials) and error helpers for v2 API commands.

use super::curl;
use crate::command::{Invocation, NextStep};
use crate::go;
use crate::output::{StopReason, exit, fail};
use crate::printer::v2::{V2Printer, V2Subcommand};
use crate::printer::{Printer, Subcommand};
use quorum_cluster::{ClientSubcommand, Login, Program, V2ClientSubcommand};

/// Fails with an error in the v2 style, which has two spaces after `Error:`.
pub(super) fn fail_v2<T>(code: u8, message: &str) -> Result<T, StopReason> {
    fail(code, format!(" {message}"))
}

/// Prints `message` to standard error without an `Error:` prefix, and exits with code 1.
pub(super) fn fail_without_prefix(
    call: &mut Invocation,
    message: &str,
) -> Result<NextStep, StopReason> {
    call.out.eprintln(message);
    Err(StopReason::Exit(exit::ERROR))
}

fn resolve_endpoints(call: &mut Invocation) -> Result<Vec<String>, StopReason> {
    let mut all = String::new();
    for (flag, variable) in [
        ("endpoints", "ETCDCTL_ENDPOINTS"),
        ("endpoint", "ETCDCTL_ENDPOINT"),
        ("peers", "ETCDCTL_PEERS"),
    ] {
        if all.is_empty() {
            all = call.flag_text(flag).to_owned();
        }
        if all.is_empty() {
            all = call.env.getenv(variable).unwrap_or_default().to_owned();
        }
    }
    if all.is_empty() {
        let endpoint = call.env.default_endpoint().unwrap_or("127.0.0.1:2379");
        all = format!("http://{endpoint},http://127.0.0.1:4001");
    }
    let mut endpoints = Vec::new();
    for endpoint in all.split(',') {
        let before = endpoint.split('/').next().unwrap_or_default();
        let scheme = before.split_once(':').map(|(scheme, _)| scheme);
        let starts_with_letter = before.starts_with(|c: char| c.is_ascii_alphabetic());
        if scheme.is_some() && !starts_with_letter {
            let quoted = go::quote(endpoint.as_bytes());
            let message = format!("parse {quoted}: first path segment in URL cannot contain colon");
            fail_without_prefix(call, &message)?;
        }
        endpoints.push(match scheme {
            Some(_) => endpoint.to_owned(),
            None => format!("http://{endpoint}"),
        });
    }
    Ok(endpoints)
}

/// Builds a simulated v2 client and a printer for its responses. `job` specifies the requests to send, and `subcommand`
/// selects how the responses are printed.
pub(super) fn build_run_step(
    call: &mut Invocation,
    job: V2ClientSubcommand,
    subcommand: V2Subcommand,
) -> Result<NextStep, StopReason> {
    let endpoints = resolve_endpoints(call)?;
    let user = call.flag_text("username").split_once(':');
    let user = user.map(|(name, password)| Login {
        name: name.to_owned(),
        password: password.to_owned(),
    });
    let debug_request = call.flag_bool("debug").then(|| curl::http_request(&job));
    if debug_request.is_some() {
        curl::print_before_sync(&mut call.out, &endpoints);
    }
    let tls_only = endpoints.iter().filter(|end| call.env.requires_tls_at(end));
    let printer = V2Printer {
        subcommand,
        debug_request,
        output_format: call.flag_text("output").to_owned(),
        tls_only_endpoints: tls_only.cloned().collect(),
        pending_spawns: Vec::new(),
    };
    let program = Program {
        user,
        command_timeout_us: call.flag_micros("total-timeout"),
        ..Program::new(endpoints, ClientSubcommand::V2(job))
    };
    let printer = Printer {
        subcommand: Subcommand::V2(printer),
        ..Printer::default()
    };
    Ok(NextStep::RunClient(program.into(), printer.into()))
}

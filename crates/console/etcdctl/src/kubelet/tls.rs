//! The checks that etcd makes on its TLS flags when it opens its listeners. The messages are those of etcd 3.5.16.

use super::volumes::Mounts;
use crate::env::Env;
use crate::pki::{Pem, is_etcd_ca, load_key_pair};

pub(super) enum TlsProblem {
    /// etcd exits with this error.
    Exits(String),
    /// etcd starts, but its clients or peers can't connect, for this reason.
    Untrusted(String),
}

/// Checks the TLS files that etcd's arguments name, first for its peer listener and then for its client listener.
pub(super) fn check(args: &[String], mounts: &Mounts, env: &Env) -> Result<(), TlsProblem> {
    let read = |path: &str| env.read_pem(&mounts.host_path(path).unwrap_or_default(), path);
    let mut untrusted = None;
    for (listener, prefix) in [("peer", "peer-"), ("client", "")] {
        let mut urls = flag_value(args, &format!("listen-{listener}-urls")).split(',');
        let Some(address) = urls.find_map(|url| url.strip_prefix("https://")) else {
            continue;
        };
        let value = |name: &str| flag_value(args, &format!("{prefix}{name}"));
        let is_on = |name: &str| matches!(value(name), "true" | "True" | "TRUE" | "t" | "T" | "1");
        let cert = load_key_pair(value("cert-file"), value("key-file"), &read)
            .map_err(TlsProblem::Exits)?;
        if cert.is_none() && !is_on("auto-tls") {
            return Err(TlsProblem::Exits(match listener {
                "peer" => format!(
                    "cannot listen on TLS for {address}: KeyFile and CertFile are not presented"
                ),
                _ => format!(
                    "TLS key/cert (--cert-file, --key-file) must be provided for client url https://{address} with HTTPS scheme"
                ),
            }));
        }
        let ca = value("trusted-ca-file");
        let has_etcd_ca = is_etcd_ca(ca, &read).map_err(TlsProblem::Exits)?;
        // A single member has no peer connections.
        if listener == "peer" && env.members().count() == 1 {
            continue;
        }
        if !cert.is_some_and(Pem::is_server_certificate) {
            untrusted = Some(format!(
                "--{prefix}cert-file must be a server certificate from etcd's CA"
            ));
        } else if !has_etcd_ca && (is_on("client-cert-auth") || !ca.is_empty()) {
            untrusted = Some(format!("--{prefix}trusted-ca-file must be etcd's ca.crt"));
        }
    }
    untrusted.map_or(Ok(()), |reason| Err(TlsProblem::Untrusted(reason)))
}

/// Returns the last value of the flag `name` in valid arguments: `true` if it has none, and empty if it is absent.
fn flag_value<'a>(args: &'a [String], name: &str) -> &'a str {
    let value = args.iter().enumerate().rev().find_map(|(index, arg)| {
        let flag = arg.strip_prefix('-')?.trim_start_matches('-');
        let next = args.get(index + 1).filter(|next| !next.starts_with('-'));
        match flag.strip_prefix(name)? {
            "" => Some(next.map_or("true", String::as_str)),
            rest => rest.strip_prefix('='),
        }
    });
    value.unwrap_or_default()
}

//! Client endpoints (the addresses in `--endpoints`), and the check whether an endpoint reaches a given member.
//!
//! A prefix on the endpoint records the client's TLS setup. For example, `tls+127.0.0.1:2379` means TLS with trusted
//! certificates.

use super::identity::parse_local_port;
use quorum_base::Behaviour;

/// The prefix for an endpoint that the client connects to over TLS with trusted certificates.
const TRUSTED_TLS_PREFIX: &str = "tls+";
/// The prefix for an endpoint that the client connects to over TLS without trusted certificates. Such a connection
/// always fails. The upper case distinguishes this prefix from an `https://` that the user typed, which
/// [`strip_tls_prefix`] must keep.
const UNTRUSTED_TLS_PREFIX: &str = "HTTPS://";

/// The transport security of a client's connections.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Security {
    /// Plaintext, without TLS.
    Plain,
    /// TLS, where the client and the member trust each other's certificates.
    Trusted,
    /// TLS, where at least one side doesn't trust the other's certificate.
    Untrusted,
}

/// Adds a prefix to `endpoint` that records the client's TLS setup, such as `tls+` for [`Security::Trusted`].
/// [`Program::endpoints`](crate::Program::endpoints) expects endpoints in this form.
pub fn with_tls_prefix(endpoint: &str, security: Security) -> String {
    match security {
        Security::Trusted => format!("{TRUSTED_TLS_PREFIX}{endpoint}"),
        Security::Untrusted if !endpoint.contains("://") => {
            format!("{UNTRUSTED_TLS_PREFIX}{endpoint}")
        }
        _ => endpoint.to_owned(),
    }
}

/// Copies the prefix for trusted TLS (`tls+`) from `endpoint` to `url`. Returns `url` unchanged if `endpoint` lacks
/// that prefix or `url` isn't an `https` URL.
///
/// With `etcdctl --cluster`, the client fetches the members' URLs from `endpoint`, and must connect to them with the
/// same certificates.
pub(super) fn inherit_tls_prefix(endpoint: &str, url: String) -> String {
    if endpoint.starts_with(TRUSTED_TLS_PREFIX) && url.starts_with("https://") {
        with_tls_prefix(&url, Security::Trusted)
    } else {
        url
    }
}

/// Removes the prefix added by [`with_tls_prefix`], returning the endpoint as the user typed it.
pub fn strip_tls_prefix(endpoint: &str) -> &str {
    let prefixes = [TRUSTED_TLS_PREFIX, UNTRUSTED_TLS_PREFIX].into_iter();
    let stripped = prefixes
        .filter_map(|prefix| endpoint.strip_prefix(prefix))
        .next();
    stripped.unwrap_or(endpoint)
}

/// Returns whether a client that dials `endpoint` can connect to a member listening on `url`.
pub(super) fn matches_listen_url(endpoint: &str, url: &str, behaviour: Behaviour) -> bool {
    let (is_trusted, address) = match endpoint.strip_prefix(TRUSTED_TLS_PREFIX) {
        Some(address) => (true, address),
        None => (false, endpoint),
    };
    let scheme = address.split_once("://").map_or("", |(scheme, _)| scheme);
    let speaks_tls = is_trusted || scheme.eq_ignore_ascii_case("https");
    let wants_tls = url.starts_with("https://");
    if speaks_tls != wants_tls || wants_tls && !is_trusted {
        return false;
    }
    let client_port = parse_local_port(url);
    if !behaviour.parses_endpoints_like_etcdctl() {
        return client_port.is_some() && parse_local_port(address) == client_port;
    }
    // An endpoint without a scheme can't have a path. An empty host means localhost.
    let port = match address.strip_prefix(':') {
        Some(port) => port.parse().ok(),
        None if scheme.is_empty() && address.contains('/') => None,
        None => parse_local_port(address),
    };
    // A member also serves clients on its peer port, which is the client port plus one.
    let peer_port = client_port.and_then(|port| port.checked_add(1));
    port.is_some() && (port == client_port || port == peer_port)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn endpoint_formats_resolve_like_etcdctl() {
        let plain = "http://127.0.0.1:2379";
        for (endpoint, reached) in [
            (":2379", true),
            ("localhost:2379", true),
            ("http://localhost:2379/", true),
            ("HTTP://127.0.0.1:2379", true),
            ("127.0.0.1:2380", true),
            ("127.0.0.1:2379/", false),
            ("https://127.0.0.1:2379", false),
            ("127.0.0.1", false),
            ("2379", false),
            ("nowhere.invalid:2379", false),
        ] {
            assert_eq!(
                matches_listen_url(endpoint, plain, Behaviour::of_edition(crate::EDITION)),
                reached,
                "{endpoint}"
            );
        }
        // The peer port must not wrap around from 65535 to 0.
        assert!(!matches_listen_url(
            ":0",
            "http://127.0.0.1:65535",
            Behaviour::of_edition(crate::EDITION)
        ));
    }

    #[test]
    fn tls_listener_accepts_only_trusted_clients() {
        let url = "https://127.0.0.1:2379";
        for typed in ["https://127.0.0.1:2379", "127.0.0.1:2379"] {
            for security in [Security::Plain, Security::Trusted, Security::Untrusted] {
                let endpoint = with_tls_prefix(typed, security);
                let reached =
                    matches_listen_url(&endpoint, url, Behaviour::of_edition(crate::EDITION));
                assert_eq!(reached, security == Security::Trusted, "{endpoint}");
                assert_eq!(strip_tls_prefix(&endpoint), typed);
            }
        }
    }
}

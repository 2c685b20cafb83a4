//! Endpoints as a client names them, and which member listens there.

use super::identity::parse_local_port;
use quorum_base::Behaviour;

/// Marks an endpoint that a client with valid certificates talks to with TLS.
const TRUSTED_TLS_PREFIX: &str = "tls+";
/// Marks an endpoint without a scheme that any other client talks to with TLS. No member answers that.
const UNTRUSTED_TLS_PREFIX: &str = "HTTPS://";

/// How a client talks to its endpoints.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Security {
    /// Without TLS.
    Plain,
    /// With TLS, and both sides trust each other.
    Trusted,
    /// With TLS, and one side does not trust the other.
    Untrusted,
}

/// Marks an endpoint for a program that talks to it in this way.
pub fn with_tls_prefix(endpoint: &str, security: Security) -> String {
    match security {
        Security::Trusted => format!("{TRUSTED_TLS_PREFIX}{endpoint}"),
        Security::Untrusted if !endpoint.contains("://") => {
            format!("{UNTRUSTED_TLS_PREFIX}{endpoint}")
        }
        _ => endpoint.to_owned(),
    }
}

/// Marks a URL that the member at `endpoint` has named, since the client shows the same certificates there.
pub(super) fn inherit_tls_prefix(endpoint: &str, url: String) -> String {
    match endpoint.starts_with(TRUSTED_TLS_PREFIX) && url.starts_with("https://") {
        true => with_tls_prefix(&url, Security::Trusted),
        false => url,
    }
}

/// The endpoint as it was typed, without the mark of [`with_tls_prefix`].
pub fn strip_tls_prefix(endpoint: &str) -> &str {
    let prefixes = [TRUSTED_TLS_PREFIX, UNTRUSTED_TLS_PREFIX].into_iter();
    let stripped = prefixes
        .filter_map(|prefix| endpoint.strip_prefix(prefix))
        .next();
    stripped.unwrap_or(endpoint)
}

/// Returns whether a client that calls this endpoint reaches the member that listens at this URL.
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
    // An endpoint without a scheme cannot have a path. An empty host means this machine.
    let port = match address.strip_prefix(':') {
        Some(port) => port.parse().ok(),
        None if scheme.is_empty() && address.contains('/') => None,
        None => parse_local_port(address),
    };
    // A member also takes calls at the port where it listens to other members, which is the next one.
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
        // There is no port after the last one.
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

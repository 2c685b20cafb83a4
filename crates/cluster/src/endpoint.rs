//! Endpoints as a client names them, and which member listens there.

use super::identity::port_of;
use quorum_base::Behaviour;

/// Marks an endpoint that a client with valid certificates talks to with TLS.
const SECURED: &str = "tls+";
/// Marks an endpoint without a scheme that any other client talks to with TLS. No member answers that.
const UNTRUSTED: &str = "HTTPS://";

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
pub fn secured(typed: &str, security: Security) -> String {
    match security {
        Security::Trusted => format!("{SECURED}{typed}"),
        Security::Untrusted if !typed.contains("://") => format!("{UNTRUSTED}{typed}"),
        _ => typed.to_owned(),
    }
}

/// Marks a URL that the member at `endpoint` has named, since the client shows the same certificates there.
pub(super) fn secured_like(endpoint: &str, url: String) -> String {
    match endpoint.starts_with(SECURED) && url.starts_with("https://") {
        true => secured(&url, Security::Trusted),
        false => url,
    }
}

/// The endpoint as it was typed, without the mark of [`secured`].
pub fn as_typed(endpoint: &str) -> &str {
    let marks = [SECURED, UNTRUSTED].into_iter();
    let typed = marks.filter_map(|mark| endpoint.strip_prefix(mark)).next();
    typed.unwrap_or(endpoint)
}

/// Returns whether a client that calls this endpoint reaches the member that listens at this URL.
pub(super) fn listens_at(endpoint: &str, url: &str, behaviour: Behaviour) -> bool {
    let (secured, address) = match endpoint.strip_prefix(SECURED) {
        Some(address) => (true, address),
        None => (false, endpoint),
    };
    let scheme = address.split_once("://").map_or("", |(scheme, _)| scheme);
    let speaks_tls = secured || scheme.eq_ignore_ascii_case("https");
    let wants_tls = url.starts_with("https://");
    if speaks_tls != wants_tls || wants_tls && !secured {
        return false;
    }
    let listens = port_of(url);
    if !behaviour.parses_endpoints_like_etcdctl() {
        return listens.is_some() && port_of(address) == listens;
    }
    // An endpoint without a scheme cannot have a path. An empty host means this machine.
    let port = match address.strip_prefix(':') {
        Some(port) => port.parse().ok(),
        None if scheme.is_empty() && address.contains('/') => None,
        None => port_of(address),
    };
    // A member also takes calls at the port where it listens to other members, which is the next one.
    let to_members = listens.and_then(|port| port.checked_add(1));
    port.is_some() && (port == listens || port == to_members)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_an_endpoint_lead_where_they_lead_with_etcdctl() {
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
                listens_at(endpoint, plain, Behaviour::of_edition(crate::EDITION)),
                reached,
                "{endpoint}"
            );
        }
        // There is no port after the last one.
        assert!(!listens_at(
            ":0",
            "http://127.0.0.1:65535",
            Behaviour::of_edition(crate::EDITION)
        ));
    }

    #[test]
    fn who_wants_tls_answers_nobody_else() {
        let url = "https://127.0.0.1:2379";
        for typed in ["https://127.0.0.1:2379", "127.0.0.1:2379"] {
            for security in [Security::Plain, Security::Trusted, Security::Untrusted] {
                let endpoint = secured(typed, security);
                let reached = listens_at(&endpoint, url, Behaviour::of_edition(crate::EDITION));
                assert_eq!(reached, security == Security::Trusted, "{endpoint}");
                assert_eq!(as_typed(&endpoint), typed);
            }
        }
    }
}

//! URL validation that matches etcd's.

use quorum_base::quote;

/// Validates a URL like etcd's `types.NewURLs`.
///
/// # Errors
/// Returns the same error message as etcd, or as Go's `net/url` if the URL can't be parsed.
pub fn check_url(url: &str) -> Result<(), String> {
    let quoted = quote(url.as_bytes());
    let (scheme, rest) = match url.split_once(':') {
        Some(("", _)) => return Err(format!("parse {quoted}: missing protocol scheme")),
        Some((scheme, rest)) if is_scheme(scheme) => (scheme, rest),
        Some((before, _)) if !before.contains('/') => {
            let message = "first path segment in URL cannot contain colon";
            return Err(format!("parse {quoted}: {message}"));
        }
        _ => ("", url),
    };
    if ["unix", "unixs"].contains(&scheme) {
        return Ok(());
    }
    if !["http", "https"].contains(&scheme) {
        return Err(format!(
            "URL scheme must be http, https, unix, or unixs: {url}"
        ));
    }
    let Some(rest) = rest.strip_prefix("//") else {
        return Err(format!(
            "URL address does not have the form \"host:port\": {url}"
        ));
    };
    let (host, path) = match rest.find('/') {
        Some(at) => rest.split_at(at),
        None => (rest, ""),
    };
    let port = host
        .rsplit_once(':')
        .filter(|(host, _)| !host.contains(':') || host.ends_with(']'));
    match port {
        Some((_, port)) if !port.chars().all(|c| c.is_ascii_digit()) => {
            let port = quote(format!(":{port}").as_bytes());
            Err(format!("parse {quoted}: invalid port {port} after host"))
        }
        None => Err(format!(
            "URL address does not have the form \"host:port\": {url}"
        )),
        Some(_) if !path.is_empty() => Err(format!("URL must not contain a path: {url}")),
        Some(_) => Ok(()),
    }
}

fn is_scheme(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_alphabetic())
        && text
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || "+-.".contains(c))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_urls_fail_with_etcd_messages() {
        assert_eq!(check_url("http://127.0.0.1:42380"), Ok(()));
        for (url, message) in [
            (
                "127.0.0.1:42380",
                "parse \"127.0.0.1:42380\": first path segment in URL cannot contain colon",
            ),
            (":1", "parse \":1\": missing protocol scheme"),
            (
                "localhost:1",
                "URL scheme must be http, https, unix, or unixs: localhost:1",
            ),
            (
                "http://host",
                "URL address does not have the form \"host:port\": http://host",
            ),
            (
                "http://host:1/x",
                "URL must not contain a path: http://host:1/x",
            ),
            (
                "http://host:x",
                "parse \"http://host:x\": invalid port \":x\" after host",
            ),
        ] {
            assert_eq!(check_url(url).unwrap_err(), message);
        }
    }
}

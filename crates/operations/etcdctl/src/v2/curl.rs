//! What `--debug` of version 2 prints: the endpoints, and each request as a command for `curl`.

use crate::go;
use crate::json::to_go_json;
use crate::output::Output;
use crate::paths::absolute;
use crate::printer::v2::HttpRequest;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use quorum_cluster::{self as cluster, MemberInfo, V2ClientSubcommand};
use quorum_kv::{Request, V2Method, V2Request};
use serde_json::json;
use std::slice::from_ref;

/// Prints the endpoints, and the request for the list of members.
pub(super) fn print_before_sync(out: &mut Output, endpoints: &[String]) {
    let all = endpoints.join(",");
    out.error(&format!("start to sync cluster using endpoints({all})"));
    if let Some(first) = endpoints.first() {
        print_curl(out, first, &("GET", "/v2/members".to_owned()));
    }
}

/// Prints the URLs of the members, and the request to the first of them.
pub(super) fn print_after_sync(out: &mut Output, members: &[MemberInfo], request: &HttpRequest) {
    let urls = members.iter().flat_map(|member| &member.client_urls);
    let urls: Vec<&str> = urls.map(String::as_str).collect();
    out.error(&format!("got endpoints({}) after sync", urls.join(",")));
    out.error(&format!("Cluster-Endpoints: {}", urls.join(", ")));
    if let Some(first) = urls.first() {
        print_curl(out, first, request);
    }
}

fn print_curl(out: &mut Output, endpoint: &str, (method, rest): &HttpRequest) {
    out.error(&format!("cURL Command: curl -X {method} {endpoint}{rest}"));
}

/// The first request of a job after the one for the list of members.
pub(super) fn http_request(job: &V2ClientSubcommand) -> HttpRequest {
    let get = |path: &str| ("GET", path.to_owned());
    let peers = |urls: &[String]| data_option(&to_go_json(&json!({ "peerURLs": urls })));
    match job {
        V2ClientSubcommand::Call(cluster::Call::V2Get(request)) => keys_request(request, false),
        V2ClientSubcommand::Call(cluster::Call::Store(Request::V2(request))) => {
            keys_request(request, true)
        }
        V2ClientSubcommand::Watch(wait) | V2ClientSubcommand::WatchForever(wait) => {
            let (path, index) = (key_path(&wait.key), wait.index.unwrap_or(0));
            let recursive = wait.recursive;
            get(&format!(
                "{path}?recursive={recursive}&wait=true&waitIndex={index}"
            ))
        }
        V2ClientSubcommand::Members => get("/v2/members/leader"),
        V2ClientSubcommand::ClusterHealth => get("/health"),
        V2ClientSubcommand::MemberAdd(url) => {
            ("POST", format!("/v2/members{}", peers(from_ref(url))))
        }
        V2ClientSubcommand::MemberUpdate(urls) => {
            let body = peers(&urls.peer_urls);
            ("PUT", format!("/v2/members/{:x}{body}", urls.id))
        }
        V2ClientSubcommand::MemberRemove(id) => ("DELETE", format!("/v2/members/{id:x}")),
        V2ClientSubcommand::Call(_) => get("/v2/members"),
    }
}

/// A request for keys. `quorum`: it goes through the raft log.
fn keys_request(request: &V2Request, quorum: bool) -> HttpRequest {
    let method = match request.method {
        V2Method::Get => "GET",
        V2Method::Delete => "DELETE",
        V2Method::Post => "POST",
        V2Method::Sync => "SYNC",
        V2Method::Put => "PUT",
    };
    let (gets, deletes) = (method == "GET", method == "DELETE");
    let writes = matches!(method, "PUT" | "POST");
    let dir = request.dir && matches!(method, "PUT" | "DELETE");
    let exists = request.prev_exist.map(|exists| exists.to_string());
    let value = if deletes || !request.dir {
        &request.prev_value
    } else {
        ""
    };
    let index = Some(request.prev_index).filter(|index| *index > 0);
    let recursive = Some(request.recursive).filter(|is| gets || deletes && *is);
    // Go sorts the parameters by name.
    let query = join_params([
        ("dir", dir.then(|| "true".to_owned())),
        ("prevExist", exists),
        ("prevIndex", index.map(|index| index.to_string())),
        (
            "prevValue",
            (!value.is_empty()).then(|| query_escape(value)),
        ),
        ("quorum", gets.then(|| quorum.to_string())),
        (
            "recursive",
            recursive.map(|recursive| recursive.to_string()),
        ),
        ("sorted", gets.then(|| request.sorted.to_string())),
    ]);
    let seconds = request.expiration / 1_000_000;
    let form = join_params([
        ("ttl", (request.expiration > 0).then(|| seconds.to_string())),
        (
            "value",
            (!request.dir).then(|| query_escape(&request.value)),
        ),
    ]);
    let path = key_path(&request.path);
    let separator = if query.is_empty() { "" } else { "?" };
    let body = if writes {
        data_option(&form)
    } else {
        String::new()
    };
    (method, format!("{path}{separator}{query}{body}"))
}

fn data_option(text: &str) -> String {
    format!(" -d {}", go::quote(text.as_bytes()))
}

/// Joins those parameters that have a value.
fn join_params<const N: usize>(pairs: [(&str, Option<String>); N]) -> String {
    let given = pairs
        .into_iter()
        .filter_map(|(name, value)| Some(format!("{name}={}", value?)));
    given.collect::<Vec<_>>().join("&")
}

fn key_path(key: &str) -> String {
    let slash = if key.starts_with('/') { "" } else { "/" };
    canonical_path(&format!("/v2/keys{slash}{key}"))
}

/// A path without `.`, `..` and repeated slashes. It begins with a slash, and keeps one at its end.
pub(super) fn canonical_path(path: &str) -> String {
    let plain = absolute(&format!("/{path}"));
    let slash = if path.ends_with('/') && plain != "/" {
        "/"
    } else {
        ""
    };
    plain + slash
}

/// What Go escapes in a URL.
const URL_ESCAPE_SET: AsciiSet = NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'~');

/// Escapes a text for a URL.
fn query_escape(text: &str) -> String {
    let escaped = utf8_percent_encode(text, &URL_ESCAPE_SET).to_string();
    escaped.replace("%20", "+")
}

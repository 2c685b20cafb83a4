//! The `--debug` output of v2 commands: the endpoints, and each request as a `curl` command.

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

/// Prints the configured endpoints and the `curl` command that fetches the member list.
pub(super) fn print_before_sync(out: &mut Output, endpoints: &[String]) {
    let all = endpoints.join(",");
    out.eprintln(&format!("start to sync cluster using endpoints({all})"));
    if let Some(first) = endpoints.first() {
        print_curl(out, first, &("GET", "/v2/members".to_owned()));
    }
}

/// Prints the members' client URLs, and `request` as a `curl` command for the first URL.
pub(super) fn print_after_sync(out: &mut Output, members: &[MemberInfo], request: &HttpRequest) {
    let urls = members.iter().flat_map(|member| &member.client_urls);
    let urls: Vec<&str> = urls.map(String::as_str).collect();
    out.eprintln(&format!("got endpoints({}) after sync", urls.join(",")));
    out.eprintln(&format!("Cluster-Endpoints: {}", urls.join(", ")));
    if let Some(first) = urls.first() {
        print_curl(out, first, request);
    }
}

fn print_curl(out: &mut Output, endpoint: &str, (method, rest): &HttpRequest) {
    out.eprintln(&format!("cURL Command: curl -X {method} {endpoint}{rest}"));
}

/// Returns the first HTTP request that `job` sends after it has fetched the member list.
pub(super) fn http_request(job: &V2ClientSubcommand) -> HttpRequest {
    let get = |path: &str| ("GET", path.to_owned());
    let peers = |urls: &[String]| format_data_option(&to_go_json(&json!({ "peerURLs": urls })));
    match job {
        V2ClientSubcommand::Call(cluster::Call::V2Get(request)) => {
            build_keys_request(request, false)
        }
        V2ClientSubcommand::Call(cluster::Call::Store(Request::V2(request))) => {
            build_keys_request(request, true)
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

/// Builds the HTTP request to `/v2/keys`. `quorum` is whether a read goes through the Raft log.
fn build_keys_request(request: &V2Request, quorum: bool) -> HttpRequest {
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
    let has_prev_value = (deletes || !request.dir) && !request.prev_value.is_empty();
    let prev_value = has_prev_value.then(|| query_escape(&request.prev_value));
    let index = Some(request.prev_index).filter(|index| *index > 0);
    let recursive = (gets || deletes && request.recursive).then(|| request.recursive.to_string());
    // Go sorts the parameters by name.
    let query = join_params([
        ("dir", dir.then(|| "true".to_owned())),
        ("prevExist", exists),
        ("prevIndex", index.map(|index| index.to_string())),
        ("prevValue", prev_value),
        ("quorum", gets.then(|| quorum.to_string())),
        ("recursive", recursive),
        ("sorted", gets.then(|| request.sorted.to_string())),
    ]);
    let seconds = request.expiration / 1_000_000;
    let ttl = (request.expiration > 0).then(|| seconds.to_string());
    let value = (!request.dir).then(|| query_escape(&request.value));
    let form = join_params([("ttl", ttl), ("value", value)]);
    let path = key_path(&request.path);
    let separator = if query.is_empty() { "" } else { "?" };
    let body = if writes {
        format_data_option(&form)
    } else {
        String::new()
    };
    (method, format!("{path}{separator}{query}{body}"))
}

fn format_data_option(text: &str) -> String {
    format!(" -d {}", go::quote(text.as_bytes()))
}

/// Joins parameters as `name=value&…`, skipping those that are `None`.
fn join_params<const N: usize>(pairs: [(&str, Option<String>); N]) -> String {
    let pairs = pairs.into_iter();
    let given = pairs.filter_map(|(name, value)| Some(format!("{name}={}", value?)));
    given.collect::<Vec<_>>().join("&")
}

fn key_path(key: &str) -> String {
    let slash = if key.starts_with('/') { "" } else { "/" };
    canonical_path(&format!("/v2/keys{slash}{key}"))
}

/// Normalizes a URL path: resolves `.`, `..` and repeated slashes, adds a leading slash, and keeps a trailing one.
pub(super) fn canonical_path(path: &str) -> String {
    let plain = absolute(&format!("/{path}"));
    let keeps_slash = path.ends_with('/') && plain != "/";
    if keeps_slash { plain + "/" } else { plain }
}

/// The characters that Go's `url.QueryEscape` escapes.
const URL_ESCAPE_SET: AsciiSet = NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'~');

/// Escapes a query parameter value like Go's `url.QueryEscape`.
fn query_escape(text: &str) -> String {
    let escaped = utf8_percent_encode(text, &URL_ESCAPE_SET).to_string();
    escaped.replace("%20", "+")
}

//! Formats v2 keys and directories (nodes) as text and JSON, and describes connection failures.

use crate::json::is_empty;
use crate::output::Output;
use quorum_base::calendar::rfc_3339;
use quorum_cluster::V2Failure;
use quorum_kv::V2Node;
use serde_json::{Value, json};

/// Recursively prints the key of each node. If `slash` is set, directory names end with `/`.
pub(super) fn print_nodes(nodes: &[V2Node], slash: bool, out: &mut Output) {
    for node in nodes {
        let slash_after = if node.dir && slash { "/" } else { "" };
        out.println(&format!("{}{slash_after}", node.key));
        print_nodes(&node.nodes, slash, out);
    }
}

pub(super) fn node_value(node: &V2Node) -> &str {
    node.value.as_deref().unwrap_or_default()
}

pub(super) fn node_json(node: &V2Node) -> Value {
    let nodes: Vec<Value> = node.nodes.iter().map(node_json).collect();
    let mut json = json!({
        "key": node.key,
        "dir": node.dir,
        "value": node_value(node),
        "nodes": Some(nodes).filter(|nodes| !nodes.is_empty()),
        "createdIndex": node.created_index,
        "modifiedIndex": node.modified_index,
        "expiration": (node.expiration > 0).then(|| format_timestamp(node.expiration)),
        "ttl": node.ttl,
    });
    if let Value::Object(fields) = &mut json {
        let omit_empty = ["dir", "expiration", "ttl"];
        fields.retain(|name, value| !omit_empty.contains(&&name[..]) || !is_empty(value));
    }
    json
}

/// Formats microseconds since the Unix epoch as RFC 3339. Like Go, it drops trailing zeros from the fraction.
fn format_timestamp(us: u64) -> String {
    let text = rfc_3339(us as i64);
    let text = text.trim_end_matches('Z').trim_end_matches('0');
    format!("{}Z", text.trim_end_matches('.'))
}

/// Returns the v2 client's error message for a failed request to `endpoint`.
pub(super) fn failure_text(endpoint: &str, failure: V2Failure) -> String {
    let host = endpoint.split("://").last().unwrap_or(endpoint);
    let host = host.split('/').next().unwrap_or(host);
    match failure {
        V2Failure::Refused => format!("dial tcp {host}: connect: connection refused"),
        V2Failure::HeaderTimeout => {
            format!("client: endpoint {endpoint} exceeded header timeout")
        }
        V2Failure::NoLeader => format!("client: etcd member {endpoint} has no leader"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamp_format_matches_go() {
        for (us, text) in [
            (0, "1970-01-01T00:00:00Z"),
            (951_827_696_500_000, "2000-02-29T12:34:56.5Z"),
            (1_726_056_672_000_001, "2024-09-11T12:11:12.000001Z"),
        ] {
            assert_eq!(format_timestamp(us), text);
        }
    }
}

//! The `etcd` command-line flags that would start a simulated member in a real cluster.

use super::identity::{MemberInfo, default_peer_url};
use super::launch::Launch;
use super::world::World;
use quorum_raft::{NodeId, Options};

/// Returns the `etcd` flags that would start `member` in a real cluster, as name-value pairs in the order of etcd's
/// documentation. Optional flags with default values are omitted. Returns an empty list if the member doesn't exist.
pub fn member_flags(world: &World, member: NodeId) -> Vec<(&'static str, String)> {
    let Some(found) = world.member(member) else {
        return Vec::new();
    };
    let is_unstarted_here = |(_, info): &&(NodeId, MemberInfo)| {
        info.name.is_empty() && info.peer_urls.contains(&default_peer_url(found.machine()))
    };
    let membership = world.membership();
    let unstarted = membership.iter().find(is_unstarted_here).map(|(id, _)| *id);
    let options = world.options();
    let launch = match (found.server(), unstarted, found.launch_config()) {
        // A new member was added for this machine but hasn't started, so use the flags that `member add` prints.
        (None, Some(new), _) => {
            let defaults = Launch::for_machine(found.machine(), options);
            Launch {
                initial_cluster: format_initial_cluster(&membership, new, &defaults.name),
                existing: true,
                ..defaults
            }
        }
        (_, _, Some(launch)) => launch.clone(),
        _ => {
            let mut launch = Launch::for_machine(member, options);
            launch.name = found.name();
            launch.listen_client_urls = vec![found.client_url().to_owned()];
            launch.client_urls = launch.listen_client_urls.clone();
            if let Some((_, info)) = membership.iter().find(|(id, _)| *id == member) {
                launch.peer_urls = info.peer_urls.clone();
            }
            if options.member_ids().all(|id| id != member) {
                launch.existing = true;
                launch.initial_cluster = format_initial_cluster(&membership, member, &launch.name);
            }
            launch
        }
    };
    let specific = launch_flags(&launch);
    let shared = non_default_flags(world).into_iter();
    let shared = shared.filter(|(flag, _)| specific.iter().all(|(specific, _)| specific != flag));
    let shared: Vec<_> = shared.collect();
    [specific, shared].concat()
}

/// Formats `membership` as an `--initial-cluster` value (`NAME=URL,NAME=URL`). Lists the newly added member `new` as
/// `new_name`, because a member has no name in `membership` until it starts.
fn format_initial_cluster(
    membership: &[(NodeId, MemberInfo)],
    new: NodeId,
    new_name: &str,
) -> String {
    let mut parts = Vec::new();
    for (id, info) in membership {
        let name = if *id == new { new_name } else { &info.name };
        parts.extend(info.peer_urls.iter().map(|url| format!("{name}={url}")));
    }
    parts.join(",")
}

/// Returns the `etcd` command-line flags in `launch` as name-value pairs, omitting `--data-dir`.
pub fn launch_flags(launch: &Launch) -> Vec<(&'static str, String)> {
    let state = if launch.existing { "existing" } else { "new" };
    let mut flags = vec![
        ("--name", launch.name.clone()),
        ("--listen-client-urls", launch.listen_client_urls.join(",")),
        ("--advertise-client-urls", launch.client_urls.join(",")),
        ("--listen-peer-urls", launch.peer_urls.join(",")),
        ("--initial-advertise-peer-urls", launch.peer_urls.join(",")),
        ("--initial-cluster-token", launch.token.clone()),
        ("--initial-cluster", launch.initial_cluster.clone()),
        ("--initial-cluster-state", state.to_owned()),
    ];
    let settings = &launch.settings;
    let overrides = [
        ("--heartbeat-interval", settings.heartbeat_ms),
        ("--election-timeout", settings.election_ms),
        ("--snapshot-count", settings.snapshot_count),
        ("--quota-backend-bytes", settings.quota_bytes),
    ];
    let non_zero = overrides.into_iter().filter(|(_, value)| *value > 0);
    flags.extend(non_zero.map(|(flag, value)| (flag, value.to_string())));
    for (flag, is_set, value) in [
        ("--pre-vote", settings.no_pre_vote, "false"),
        ("--force-new-cluster", launch.force_new_cluster, "true"),
    ] {
        flags.extend(is_set.then(|| (flag, value.to_owned())));
    }
    flags
}

/// Returns the flags for the cluster-wide options that differ from etcd's defaults.
fn non_default_flags(world: &World) -> Vec<(&'static str, String)> {
    let options = world.options();
    let (actual, default) = (&options.raft, Options::default());
    let differs =
        |flag, actual: u64, default: u64| (actual != default).then(|| (flag, actual.to_string()));
    let pre_vote = ("--pre-vote", actual.pre_vote.to_string());
    let flags = [
        differs(
            "--heartbeat-interval",
            actual.heartbeat_interval,
            default.heartbeat_interval,
        ),
        differs(
            "--election-timeout",
            actual.election_timeout,
            default.election_timeout,
        ),
        (actual.pre_vote != default.pre_vote).then_some(pre_vote),
        differs("--quota-backend-bytes", options.quota_bytes, 0),
    ];
    flags.into_iter().flatten().collect()
}

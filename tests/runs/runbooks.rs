//! Tests that typical backup scripts and runbook commands work in the console, on a simulated cluster.

use quorum::headless::run_etcdctl_session;

fn run_session(session: &str) -> String {
    run_etcdctl_session(session, false, 1).unwrap().0
}

#[test]
fn backups_have_the_date_in_their_names() {
    let backup = "etcdctl snapshot save /tmp/a-$(date +%F-%H%M).db";
    let lost = "etcdctl snapshot save /tmp/$(hostname).db";
    let session = format!("{backup}; sleep 60; {backup}\n{lost}\nls /tmp\n");
    let (printed, errors) = run_etcdctl_session(&session, false, 1).unwrap();
    let listed = "$ ls /tmp\na-2025-11-21-2000.db\na-2025-11-21-2001.db\n";
    assert!(printed.ends_with(listed), "{printed}");
    assert_eq!(errors.len(), 1, "{errors:?}");
}

#[test]
fn date_uses_the_same_clock_as_key_expiry() {
    let set = "ETCDCTL_API=2 etcdctl -o json set a b --ttl 3600";
    let printed = run_session(&format!("@sleep 90\n{set}\ndate -d '1 hour' +%FT%R\n"));
    assert_eq!(printed.matches("2025-11-21T21:01").count(), 2, "{printed}");
}

#[test]
fn background_command_never_prints_a_stale_date() {
    let printed = run_session(
        "@sleep 90\n@watch-begin d date +%R\n@watch-end d\n@watch-begin w etcdctl watch a -- date\netcdctl put a b\n@watch-end w\n",
    );
    assert!(
        printed.contains("\n20:01\n")
            && printed.contains("date: not available in a command started by another command"),
        "{printed}"
    );
}

#[test]
fn pipeline_passes_all_endpoints_to_container_etcdctl() {
    let printed = run_session(
        "E=$(docker exec etcd etcdctl member list | cut -d, -f5 | tr -d ' ' | paste -sd,)
crictl exec $(crictl ps --name etcd -q) etcdctl --endpoints=$E endpoint health 2>&1 | grep -c 'is healthy'
",
    );
    assert!(printed.ends_with("\n3\n"), "{printed}");
}

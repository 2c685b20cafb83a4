//! Tests that a conclusion is drawn from suggestive lines, and is withdrawn when one more line contradicts it.

use crate::support;
use crate::support::assert_report;
use quorum_incident::Incident;

const VOTERS: &str = "switched to configuration voters=(1885667171979194497 3115450110225449362 4345233048204317347)";

/// Analyses lines of the form `SECOND HOST LEVEL MESSAGE`, in which `<a>` to `<c>` stand for the members' IDs.
fn analyze(lines: &[&str]) -> Incident {
    let mut lines: Vec<Vec<&str>> = lines
        .iter()
        .map(|line| line.splitn(4, ' ').collect())
        .collect();
    let second = |words: &[&str]| words[0].parse::<u32>().unwrap();
    lines.sort_by_key(|words| second(words));
    let text = lines.iter().map(|words| {
        let (minute, second) = (second(words) / 60, second(words) % 60);
        format!(
            "{} 2026-03-10 10:{minute:02}:{second:02}.000001 {} | etcdserver: {}\n",
            words[1], words[2], words[3]
        )
    });
    let text = text
        .collect::<String>()
        .replace("<a>", "1a2b3c4d5e6f7081")
        .replace("<b>", "2b3c4d5e6f708192");
    support::analyze_text(
        &text
            .replace("<c>", "3c4d5e6f708192a3")
            .replace("VOTERS", VOTERS),
    )
}

/// Asserts that `lines` lead to `claim`, and that adding `contradiction` replaces it with `observation`.
#[track_caller]
fn check(lines: &[&str], claim: &str, contradiction: &str, observation: &str) {
    assert_report(&analyze(lines), &[claim], &[]);
    assert_report(
        &analyze(&[lines, &[contradiction]].concat()),
        &[observation],
        &[claim],
    );
}

/// `c` elects itself in a higher term, as on a copy of its data.
const SECOND_LEADER: &[&str] = &[
    "0 a I <a> became leader at term 7",
    "0 c I raft.node: <c> elected leader <a> at term 7",
    "20 c I <c> is starting a new election at term 7",
    "21 c I <c> became leader at term 8",
];

#[test]
fn leader_that_keeps_its_term_contradicts_its_loss() {
    for line in [
        "30 c I raft.node: <c> elected leader <a> at term 7",
        "90 a I store.index: compact 5",
    ] {
        check(
            SECOND_LEADER,
            "Writes were unavailable",
            line,
            "a.log:5 contradicts them",
        );
        assert_report(
            &analyze(&[SECOND_LEADER, &[line]].concat()),
            &[],
            &["was the leader", "No write outage"],
        );
    }
}

#[test]
fn leader_that_steps_down_contradicts_nothing() {
    let later = [
        "22 a I <a> became follower at term 8",
        "90 a I store.index: compact 5",
    ];
    assert_report(
        &analyze(&[SECOND_LEADER, &later].concat()),
        &["Writes were unavailable"],
        &["contradicts"],
    );
}

#[test]
fn lower_term_contradicts_a_leader_change() {
    let after = |line| analyze(&["0 c I <c> became leader at term 8", line]);
    assert_report(
        &after("9 c I raft.node: <c> elected leader <a> at term 9"),
        &["leadership moved"],
        &[],
    );
    assert_report(
        &after("9 c I raft.node: <c> elected leader <a> at term 7"),
        &["contradicts"],
        &["leadership moved"],
    );
}

/// `a` has no leader and can't reach `b`, so no quorum seems to be left.
const QUORUM_LOSS: &[&str] = &[
    "0 a I <a> VOTERS",
    "10 a W health check for peer <b> could not connect: connection refused",
    "10 a I <a> is starting a new election at term 4",
    "30 a W health check for peer <b> could not connect: connection refused",
    "30 a I <a> is starting a new election at term 4",
    "55 a W health check for peer <b> could not connect: connection refused",
    "55 a I <a> is starting a new election at term 4",
];

#[test]
fn commit_contradicts_quorum_loss() {
    check(
        QUORUM_LOSS,
        "had no quorum",
        "25 c I store.index: compact 5",
        "a was running but had no leader",
    );
}

#[test]
fn refused_connection_or_slow_disk_contradicts_a_partition() {
    let lines = [
        "0 a I raft.node: <a> elected leader <b> at term 4",
        "10 a I <a> is starting a new election at term 4",
        "12 a I <a> is starting a new election at term 4",
        "20 a I raft.node: <a> elected leader <b> at term 4",
    ];
    check(
        &lines,
        "network partition",
        "11 a W failed to dial <b> on stream Message (connection refused)",
        "the connection was refused",
    );
    check(
        &lines,
        "network partition",
        "11 a W sync duration of 3s, expected less than 1s",
        "slow disk",
    );
}

#[test]
fn one_broken_connection_does_not_prove_an_exit() {
    let lines = [
        "0 a E failed to read <b> on stream Message (unexpected EOF)",
        "9 a I store.index: compact 5",
    ];
    check(
        &lines,
        "could not reach",
        "1 a W failed to dial <b> on stream Message (connection refused)",
        "2b3c4d5e exited",
    );
}

#[test]
fn restart_leaves_the_end_of_an_alarm_open() {
    let lines = [
        "0 a W alarm NOSPACE raised by peer <a>",
        "30 a I store.index: compact 5",
    ];
    check(
        &lines,
        "to the end of the logs",
        "20 a I etcd Version: 3.4.23",
        "at its space quota",
    );
}

#[test]
fn removal_at_the_start_of_an_excerpt_may_be_a_replay() {
    let lines = ["30 a I removed member <b> from cluster cdf818194e3a8c32"];
    check(
        &lines,
        "either now or earlier",
        "0 a I store.index: compact 5",
        "2b3c4d5e was removed",
    );
    assert_report(&analyze(&lines), &[], &["2b3c4d5e was removed"]);
}

#[test]
fn fatal_error_is_dated_by_its_own_process() {
    let incident = analyze(&["0 a C gave up", "90 a I store.index: compact 5"]);
    assert_report(
        &incident,
        &["At 10:00:00.0, a exited after this error"],
        &[],
    );
}

#[test]
fn election_that_succeeds_at_once_is_no_finding() {
    let lines = ["0 a I <a> is starting a new election at term 4"];
    check(
        &lines,
        "had no leader",
        "0 a I <a> became leader at term 5",
        "led by a",
    );
}

#[test]
fn excerpt_that_begins_during_startup_shows_no_kill() {
    let start = "2 a I starting server... [version: 3.3.27]";
    assert_report(
        &analyze(&["0 a I store.index: compact 5", start]),
        &["killed"],
        &[],
    );
    assert_report(&analyze(&["0 a I <a> VOTERS", start]), &[], &["killed"]);
    assert_report(&analyze(&[start, start]), &[], &["killed"]);
}

#[test]
fn unnamed_caller_from_another_cluster_blames_no_member() {
    let incident = analyze(&[
        "0 a E request cluster ID mismatch (got cdf818194e3a8c32 want 2d3173185977a3e4)",
    ]);
    assert_report(
        &incident,
        &["belongs to a different cluster"],
        &["rejected each other"],
    );
}

#[test]
fn peer_that_rejects_a_removed_member_is_not_unreachable() {
    let line = "0 a E failed to dial <b> on stream Message (the member has been permanently removed from the cluster)";
    assert_report(
        &analyze(&[line]),
        &["permanently removed"],
        &["could not reach"],
    );
}

#[test]
fn refused_connection_alone_does_not_prove_an_exit() {
    let lines = [
        "0 a I peer <b> became active",
        "9 a W failed to dial <b> on stream Message (connection refused)",
        "30 a I store.index: compact 5",
    ];
    assert_report(
        &analyze(&lines),
        &["the connection was refused"],
        &["exited"],
    );
}

#[test]
fn vote_requests_of_a_longer_election_timeout_are_one_episode() {
    let line = |second| {
        format!(
            "{second} a I <a> [logterm: 2, index: 9, vote: 0] ignored MsgPreVote from <b> [logterm: 2, index: 4] at term 2"
        )
    };
    let lines = [0, 6, 15, 22].map(line);
    assert_report(
        &analyze(&lines.each_ref().map(String::as_str)),
        &["no contact with the leader"],
        &["This happened"],
    );
}

#[test]
fn removed_member_learns_of_a_removal_that_may_be_old() {
    let incident = analyze(&["0 a I the data-dir used by this member must be removed."]);
    assert_report(
        &incident,
        &["learned that it had been removed"],
        &["a was removed"],
    );
}

#[test]
fn repeated_slow_disk_gives_its_worst_latency() {
    let lines = [
        "10 a W sync duration of 1.5s, expected less than 1s",
        "90 a W sync duration of 2s, expected less than 1s",
    ];
    assert_report(&analyze(&lines), &["up to 2.0 s", "2 times"], &[]);
}

#[test]
fn warnings_about_different_members_stay_apart() {
    let lines = [
        "0 a W failed to find member <b> in cluster",
        "1 a W failed to find member <c> in cluster",
    ];
    assert_report(&analyze(&lines), &["Distinct warnings and errors: 2"], &[]);
}

#[test]
fn removal_explains_the_connections_that_it_closes() {
    let lines = ["0 a W failed to read <b> on stream Message (EOF)"];
    let removal = "0 a I removed member <a> from cluster cdf818194e3a8c32";
    assert_report(&analyze(&lines), &["could not reach"], &[]);
    assert_report(
        &analyze(&[removal, lines[0]]),
        &["A member was removed"],
        &["could not reach"],
    );
}

#[test]
fn member_that_loses_several_peers_is_suspected_first() {
    let lost = |error| {
        ["<b>", "<c>"].map(|id| format!("0 a W failed to dial {id} on stream Message ({error})"))
    };
    let report = |error| analyze(&lost(error).each_ref().map(String::as_str));
    assert_report(
        &report("i/o timeout"),
        &["check its own network first"],
        &[],
    );
    assert_report(
        &report("connection refused"),
        &["whether etcd was running"],
        &["own network"],
    );
}

#[test]
fn forced_start_in_the_text_format_is_one_start() {
    let lines = [
        "0 a I name = a",
        "0 a I force new cluster",
        "0 a I data dir = /data",
        "1 a I forcing restart of member <a> in cluster 1",
    ];
    for count in [3, 4] {
        assert_report(
            &analyze(&lines[..count]),
            &["a was started with --force-new-cluster"],
            &["killed"],
        );
    }
}

#[test]
fn commit_contradicts_the_length_of_a_leaderless_period() {
    let lines = [
        "0 a I <a> became leader at term 4",
        "10 a I <a> stepped down to follower since quorum is not active",
        "50 a I <a> became leader at term 5",
    ];
    check(
        &lines,
        "re-elected 40.0 s later",
        "30 c I store.index: compact 5",
        "don't show how long",
    );
}

#[test]
fn replayed_commit_contradicts_nothing() {
    let replay = [
        "25 c I etcd Version: 3.4.23",
        "25 c I store.index: compact 5",
    ];
    assert_report(
        &analyze(&[QUORUM_LOSS, &replay].concat()),
        &["had no quorum"],
        &["contradicts"],
    );
}

#[test]
fn forced_start_does_not_claim_earlier_removals() {
    let lines = [
        "0 a I <a> switched to configuration voters=(1885667171979194497 3115450110225449362)",
        "20 a I name = a",
        "20 a I data dir = /data",
        "20 a I forcing restart of member <a> in cluster 1",
        "21 a I removed member <c> from cluster 1",
        "21 a I removed member <b> from cluster 1",
    ];
    assert_report(&analyze(&lines), &["It removed 2b3c4d5e."], &[]);
}

#[test]
fn gap_in_an_ongoing_failure_is_no_recurrence() {
    let lines = [0, 300]
        .map(|at| format!("{at} a W failed to dial <b> on stream Message (connection refused)"));
    let lines = [&lines[0], &lines[1], "301 a I store.index: compact 5"];
    assert_report(
        &analyze(&lines),
        &["From 10:00:00.0 onwards"],
        &["This happened"],
    );
}

#[test]
fn one_slow_request_blames_no_disk() {
    let check = |count: u32, expected: &[&str], unexpected: &[&str]| {
        let slow = (1..=count)
            .map(|at| format!("{at} a W request \"x\" took too long (300ms) to execute"));
        let lines = Vec::from_iter(slow.chain(["0 b I store.index: compact 5".to_owned()]));
        assert_report(
            &analyze(&Vec::from_iter(lines.iter().map(String::as_str))),
            expected,
            unexpected,
        );
    };
    check(5, &["Only a was slow"], &[]);
    check(1, &["a slow request"], &["Only a"]);
}

#[test]
fn request_that_is_logged_twice_is_not_two_requests() {
    let log = r#"{"level":"warn","ts":"2026-03-10T10:00:03.0001Z","caller":"etcdserver/util.go:170","msg":"apply request took too long","took":"3s","prefix":"read-only range "}
{"level":"warn","ts":"2026-03-10T10:00:03.0002Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","time spent":"3.0001s","response type":"/etcdserverpb.KV/Range"}
"#;
    assert_report(
        &support::analyze_text(log),
        &["logged 2 warnings about slow requests"],
        &["2 slow requests"],
    );
}

#[test]
fn log_that_ends_during_an_election_shows_no_outage() {
    let first = "0 a I <a> is starting a new election at term 4";
    let outage = ["could not serve", "had to wait"];
    assert_report(&analyze(&[first]), &["don't show for how long"], &outage);
    let second = "2 a I <a> is starting a new election at term 5";
    assert_report(&analyze(&[first, second]), &outage, &["for how long"]);
    let warning = "0 a W /health error; no leader (status code 503)";
    assert_report(&analyze(&[warning]), &outage, &["for how long"]);
}

//! Tests that common faults are explained, and that a second member's log doesn't worsen the diagnosis.

use crate::support::{analyze, analyze_text, assert_report, posted_log};

#[test]
fn disruptive_member_is_blamed_with_and_without_its_own_log() {
    let [leader, laggard] = ["laggard-leader", "laggard-itself"].map(posted_log);
    let quiet_leader = leader.lines().skip(2).collect::<Vec<_>>().join("\n");
    let same_zone = laggard.replace(" 14:", " 10:");
    for logs in [
        &[&leader][..],
        &[&leader, &laggard],
        &[&same_zone, &leader],
        &[&quiet_leader, &laggard],
    ] {
        let files: Vec<_> = (1..)
            .zip(logs)
            .map(|(n, log)| (format!("{n}.log"), log))
            .collect();
        assert_report(
            &analyze(&files, 1 << 12),
            &[
                "node-a had to step down because",
                "Enable pre-vote",
                "unavailable for 3.0 s",
            ],
            &["last heard from", "paused"],
        );
    }
}

#[test]
fn certificate_advice_depends_on_which_date_is_wrong() {
    let log = posted_log("certificate-from-the-future");
    assert_report(
        &analyze_text(&log),
        &["… is before 2026-03-04T10:09:40Z", "Compare the clocks"],
        &["renew"],
    );
    assert_report(
        &analyze_text(&log.replace("before", "after")),
        &["renew the certificate"],
        &["NTP"],
    );
}

#[test]
fn only_its_own_recent_fatal_line_explains_an_exit_of_k3s() {
    let log = posted_log("k3s-fatal-then-exit");
    let reversed = log.lines().rev().collect::<Vec<_>>().join("\n");
    let other_zone = log.replace("T10:", "T08:");
    for log in [&log, &reversed, &other_zone] {
        assert_report(
            &analyze_text(log),
            &[
                "exited after this error: “ETCD join failed",
                "promote or remove",
            ],
            &["journalctl"],
        );
    }
    for log in [
        log.replace("k3s[", "dockerd["),
        log.replacen("10:00:00", "09:59:00", 2),
        log.replace("=fatal", "=error"),
    ] {
        assert_report(
            &analyze_text(&log),
            &["journalctl -u k3s"],
            &["after this error"],
        );
    }
}

#[test]
fn failed_lookups_and_rejected_changes_are_explained_in_both_formats() {
    let json = |message| {
        format!(
            r#"{{"level":"warn","ts":"2026-03-10T10:00:00Z","caller":"etcdserver/server.go:1","msg":"{message}"}}"#
        )
    };
    for (log, hint) in [
        (posted_log("own-name-unresolved"), "A DNS lookup"),
        (json("failed to resolve URL Host"), "A DNS lookup"),
        (posted_log("member-add-rejected"), "remove it first"),
        (
            json("rejecting member add request; not enough healthy members"),
            "remove it first",
        ),
        (
            json("rejecting member remove request; not enough healthy members"),
            "refused to remove",
        ),
    ] {
        assert_report(&analyze_text(&log), &[hint], &[]);
    }
}

#[test]
fn wait_for_the_database_file_is_explained_in_both_formats() {
    for name in ["slow-start", "slow-start-of-3-5"] {
        assert_report(
            &analyze_text(&posted_log(name)),
            &["holds the file's lock", "the database is large"],
            &["exited", "OOM"],
        );
    }
}

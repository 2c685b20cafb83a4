//! Tables of common fatal errors and warnings, with an explanation and advice for each.
//!
//! Some entries advise removing a member from the cluster. They must match only unambiguous text: whole phrases from
//! etcd or bbolt, never a single word that could occur in a path, an address or another error.

use super::raft_messages::matches_prefix;
use quorum_words::{Key, key};

/// The diagnosis of a fatal error: `(description, advice, removes_member)`. The first two are translation keys;
/// `description` is `None` if etcd's own message is clear enough. `removes_member` marks advice to remove the member
/// from the cluster, which applies only if the process never recovered.
pub(crate) type Diagnosis = (Option<Key>, Key, bool);

const IS_REMOVAL_ADVICE: bool = true;

const TOO_MANY_LEARNERS: &[&str] = &["*too many learner members"];

/// The errors with which etcd 3.6 rejects data that was written through API version 2.
const V2_DATA: &[&str] = &[
    "*disallowed custom content in v2store",
    "*disallowed v2 WAL",
];

/// Message patterns, in which `*` matches any text, and their diagnoses. The first match wins.
#[rustfmt::skip]
const KNOWN_ERRORS: &[(&[&str], Diagnosis)] = &[
    (&["-- Reboot --", "-- Boot "], (Some(key!("incident.rebooted")), key!("incident.next-rebooted"), false)),
    (&["*Killed process ", "*'oom-kill'"], (Some(key!("incident.out-of-memory")), key!("incident.next-memory"), false)),
    (&["*start operation timed out"], (Some(key!("incident.start-timed-out")), key!("incident.next-start"), false)),
    (&["*code=killed", "*code=dumped", "*atchdog timeout"], (Some(key!("incident.signal")), key!("incident.next-signal"), false)),
    (&["*code=exited"], (Some(key!("incident.exited")), key!("incident.next-exited"), false)),
    (&["*the member has been permanently removed from the cluster", "*data-dir used by this member must be removed"],
        (Some(key!("incident.was-removed")), key!("incident.next-was-removed"), IS_REMOVAL_ADVICE)),
    (&["*freepages: failed to get all reachable pages", "*failed to open database*invalid database", "*walpb: crc mismatch",
        "*cannot open database at *(invalid database)", "*backend from snapshot*snapshot file doesn't exist"],
        (None, key!("incident.next-damaged"), IS_REMOVAL_ADVICE)),
    (&["*tocommit(*) is out of range [lastIndex("], (None, key!("incident.next-lost-data"), IS_REMOVAL_ADVICE)),
    // The in-memory freelist was corrupt, but the one on disk may be intact.
    (&["*page * already freed"], (None, key!("incident.next-check-database"), false)),
    (&["*has already been bootstrapped"], (None, key!("incident.next-bootstrapped"), false)),
    (&["*member count is unequal", "*error validating peerURLs"], (None, key!("incident.next-member-list"), false)),
    (&["*couldn't find local name"], (None, key!("incident.next-name"), false)),
    (&["*invalid downgrade", "*cluster cannot be downgraded"], (None, key!("incident.next-downgrade"), false)),
    (V2_DATA, (None, key!("incident.next-v2-data"), false)),
    (TOO_MANY_LEARNERS, (None, key!("incident.next-learners"), false)),
    (&["*permission denied"], (None, key!("incident.next-permission"), false)),
    (&["*address already in use"], (None, key!("incident.next-port"), false)),
    (&["*no space left on device"], (None, key!("incident.next-disk-full"), false)),
    (&["flag provided but not defined"], (None, key!("incident.next-unknown-flag"), false)),
    (&["*verify flags", "*verifying flags"], (None, key!("incident.next-flags"), false)),
    (&["*cannot assign requested address"], (None, key!("incident.next-address"), false)),
    (&["*network is unreachable", "*no route to host"], (None, key!("incident.next-unreachable"), false)),
];

/// Returns the diagnosis for the error message `text`, if it is a known error.
pub(crate) fn diagnose_error(text: &str) -> Option<Diagnosis> {
    let matches = |pattern: &&str| matches_prefix(pattern, text);
    let mut known = KNOWN_ERRORS.iter();
    known.find_map(|(patterns, diagnosis)| patterns.iter().any(matches).then_some(*diagnosis))
}

/// Message patterns and their explanations, which must hold whichever program logged the message.
#[rustfmt::skip]
const KNOWN_WARNINGS: &[(&[&str], Key)] = &[
    (V2_DATA, key!("incident.next-v2-data")),
    (&["*Killed process ", "*'oom-kill'"], key!("incident.hint-memory")),
    (&["*.service*code=exited"], key!("incident.next-exited")),
    (&["*freepages: failed to get all reachable pages", "panic: page * already freed"], key!("incident.hint-bbolt")),
    (&["another etcd process is ", "waiting for it to exit before starting", "db file is flocked by another process"], key!("incident.hint-locked")),
    (&["*not a member of the etcd cluster"], key!("incident.hint-not-member")),
    (&["failed to find remote peer in cluster"], key!("incident.hint-unknown-peer")),
    (&["*mvcc: database space exceeded", "Alarm*NOSPACE"], key!("incident.hint-space")),
    (&["rejected connection*EOF"], key!("incident.hint-probe")),
    (&["prober *does not look like a TLS handshake"], key!("incident.hint-no-tls")),
    (&["removed member"], key!("incident.hint-removed")),
    (&["*cluster ID mismatch"], key!("incident.hint-foreign")),
    (&["forcing restart ", "force new cluster"], key!("incident.hint-forced")),
    (&["*x509: *current time * is before "], key!("incident.hint-not-yet-valid")),
    (&["*x509: *current time * is after "], key!("incident.hint-expired")),
    (&["failed resolving host ", "could not resolve host ", "failed to resolve URL Host"], key!("incident.hint-dns")),
    (&["*rejecting member add"], key!("incident.hint-add-rejected")),
    (&["*rejecting member remove"], key!("incident.hint-remove-rejected")),
    (TOO_MANY_LEARNERS, key!("incident.next-learners")),
];

/// Returns the translation key of an explanation of the warning `text`, if there is one.
pub(crate) fn explain_warning(text: &str) -> Option<Key> {
    let matches = |pattern: &&str| matches_prefix(pattern, text);
    let mut known = KNOWN_WARNINGS.iter();
    known.find_map(|(patterns, key)| patterns.iter().any(matches).then_some(*key))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_unambiguous_errors_advise_member_removal() {
        let removes = |text: &str| diagnose_error(text).is_some_and(|(.., is_drastic)| is_drastic);
        for text in [
            "freepages: failed to get all reachable pages (page 1184: multiple references (stack: [1184]))",
            "failed to open database: invalid database",
            "cannot open database at /var/lib/etcd/member/snap/db (invalid database)",
            "recovering backend from snapshot error: database snapshot file path error: snap: snapshot file doesn't exist",
            "tocommit(1184) is out of range [lastIndex(12)]. Was the raft log corrupted, truncated, or lost?",
            "server error: the member has been permanently removed from the cluster",
        ] {
            assert!(removes(text), "{text}");
        }
        for text in [
            "discovery failed: dial udp 10.0.0.53:53: connect: network is unreachable",
            "failed to open database: open /srv/freepages/member/snap/db: permission denied",
            "failed to open database: timeout",
            "freepages: failed to open read only tx",
            "page 1184 already freed",
            "failed to open snapshot backend: failed to find database snapshot file (snap: snapshot file doesn't exist)",
            "failed to recover v3 backend from snapshot: failed to rename database snapshot file (permission denied)",
            "listen tcp: lookup invalid database on 10.0.0.53:53: no such host",
            "Member permanently removed: 8211f1d0f64f3269",
            "",
        ] {
            assert!(!removes(text), "{text}");
        }
    }
}

//! The FAQ's repair advice, in every language. Commands that the console supports are run. Advice for k3s, RKE2 and
//! kubeadm can't be run here, so these tests check that it includes the steps without which a real repair fails.

use quorum_headless::run_etcdctl_session;
use quorum_lessons::{Block, Lesson, StyledSpan};
use std::fs;
use std::path::{Path, PathBuf};

/// One FAQ page in one language.
struct FaqPage {
    name: String,
    path: PathBuf,
    blocks: Vec<Block>,
}

impl FaqPage {
    fn read(name: &str, path: PathBuf) -> Self {
        let lesson = Lesson::parse(&fs::read_to_string(&path).unwrap()).unwrap();
        let steps = lesson.steps.iter();
        Self {
            name: name.to_owned(),
            path,
            blocks: steps.flat_map(|step| step.text.blocks.clone()).collect(),
        }
    }

    /// Returns the lines of the page's shell blocks.
    fn shell_lines(&self) -> Vec<&str> {
        let lines = self.blocks.iter().flat_map(|block| match block {
            Block::Code(code) => code.lines().collect(),
            _ => Vec::new(),
        });
        lines.collect()
    }

    /// Returns the inline code of each paragraph, list item and table cell.
    fn code_by_passage(&self) -> Vec<Vec<&str>> {
        let passages = self.blocks.iter().flat_map(|block| match block {
            Block::Paragraph(spans) => vec![spans],
            Block::List(_, items) => items.iter().collect(),
            Block::Table(rows) => rows.iter().flatten().collect(),
            Block::Code(_) => Vec::new(),
        });
        passages.map(|spans| inline_code(spans)).collect()
    }
}

fn inline_code(spans: &[StyledSpan]) -> Vec<&str> {
    let code = spans.iter().filter(|span| span.code);
    code.map(|span| span.text.as_str()).collect()
}

/// Returns every FAQ page in every language.
fn all_pages() -> Vec<FaqPage> {
    let list = |folder: &Path| {
        let entries = fs::read_dir(folder).unwrap();
        entries.map(|entry| entry.unwrap().path())
    };
    let mut pages = Vec::new();
    let faq = Path::new(env!("CARGO_MANIFEST_DIR")).join("questions");
    for folder in list(&faq).filter(|path| path.is_dir()) {
        let name = folder.file_name().unwrap().to_str().unwrap();
        let files = list(&folder).filter(|path| path.extension().is_some_and(|end| end == "md"));
        pages.extend(files.map(|path| FaqPage::read(name, path)));
    }
    pages
}

/// Returns the FAQ page `name` in every language.
fn translations(name: &str) -> Vec<FaqPage> {
    let mut pages = all_pages();
    pages.retain(|page| page.name == name);
    assert!(pages.len() >= 2, "{name} is missing or not translated");
    pages
}

/// Checks that every passage whose code contains `command` also has code that contains each of `required`.
#[track_caller]
fn check_advice(command: &str, required: &[&str]) {
    let mut found = false;
    for page in all_pages() {
        for passage in page.code_by_passage() {
            let mentions = |wanted: &str| passage.iter().any(|code| code.contains(wanted));
            if !mentions(command) {
                continue;
            }
            found = true;
            for wanted in required {
                let path = page.path.display();
                assert!(mentions(wanted), "{path}: `{command}` needs `{wanted}`");
            }
        }
    }
    assert!(found, "no page mentions `{command}`");
}

/// Runs lines in the console, and returns the transcript.
fn run_in_console(lines: &[&str]) -> String {
    let (transcript, errors) = run_etcdctl_session(&(lines.join("\n") + "\n"), false, 1).unwrap();
    assert!(errors.is_empty(), "{errors:?}");
    transcript
}

/// `endpoint status` prints one revision per endpoint, and `compact` takes exactly one.
#[test]
fn full_database_commands_free_space_with_one_or_several_endpoints() {
    let large_put = format!("etcdctl put report {}", "x".repeat(10_000));
    for page in translations("database-space-exceeded") {
        for endpoints in ["@endpoint 1", "@endpoint all"] {
            let mut lines = vec!["@server --quota-backend-bytes=200000", endpoints];
            lines.extend([large_put.as_str(); 30]);
            // The page tells users of standalone etcd to omit the three lines with certificates.
            lines.extend(&page.shell_lines()[3..]);
            lines.extend([large_put.as_str(); 5]);
            let transcript = run_in_console(&lines).replace(&large_put, "etcdctl put report …");

            let (before, after) = transcript.split_once("$ revision=").unwrap();
            let context = format!("{}, {endpoints}:\n{after}", page.path.display());
            assert!(before.contains("database space exceeded"), "{context}");
            assert!(after.contains("compacted revision"), "{context}");
            let defragmented = after.matches("Finished defragmenting").count();
            assert_eq!(defragmented, 3, "{context}");
            assert!(!after.contains("[exit"), "{context}");
        }
    }
}

#[test]
fn commands_with_certificates_succeed_on_a_kubeadm_cluster() {
    for name in ["database-space-exceeded", "etcdctl-api-3", "no-shell"] {
        for page in translations(name) {
            for version in ["@etcd 3.5", "@etcd 3.6"] {
                let lines = [vec![version, "@kubernetes"], page.shell_lines()].concat();
                let (transcript, path) = (run_in_console(&lines), page.path.display());
                assert!(!transcript.contains("[exit"), "{path}:\n{transcript}");
            }
        }
    }
}

#[test]
fn etcdctl_restore_fails_as_quoted_and_the_pages_commands_restore_the_key() {
    for page in translations("unknown-flag-data-dir") {
        let mut lines = vec![
            "@etcd 3.6",
            "@kubernetes",
            "P=/etc/kubernetes/pki/etcd",
            "export ETCDCTL_CACERT=$P/ca.crt ETCDCTL_CERT=$P/server.crt ETCDCTL_KEY=$P/server.key",
            "etcdctl put name joe",
            "etcdctl snapshot save backup.db",
            "etcdctl del name",
            "etcdctl snapshot restore backup.db --data-dir /var/lib/restored",
        ];
        lines.extend(page.shell_lines());
        lines.push("etcdctl get name");
        let transcript = run_in_console(&lines);
        let (before, after) = transcript.split_once("$ etcdutl").unwrap();
        assert!(before.contains("unknown flag: --data-dir"), "{before}");
        assert!(after.contains("\nname\njoe\n"), "{after}");
        assert!(!after.contains("[exit"), "{after}");
    }
}

#[test]
fn shell_in_the_etcd_pod_fails_as_quoted_and_the_backup_appears_on_the_node() {
    const ERROR: &str = r#"exec: "sh": executable file not found in $PATH"#;
    for page in translations("no-shell") {
        assert!(fs::read_to_string(&page.path).unwrap().contains(ERROR));
        let shell = "kubectl -n kube-system exec etcd-controlplane -- sh -c 'etcdctl version'";
        let mut lines = vec!["@etcd 3.6", "@kubernetes", shell];
        lines.extend(page.shell_lines());
        lines.push("etcdutl snapshot status /var/lib/etcd/backup.db");
        let transcript = run_in_console(&lines);
        assert!(transcript.contains(ERROR), "{transcript}");
        assert_eq!(transcript.matches("[exit").count(), 1, "{transcript}");
    }
}

/// A command typed by hand does not read the systemd unit, so without its flags the reset can store the wrong address
/// or use the wrong data directory. k3s also refuses to reset while a server URL is set.
#[test]
fn cluster_reset_uses_the_units_flags_without_the_server_url() {
    let required = ["systemctl cat k3s", "--server", "server:"];
    check_advice("--cluster-reset", &required);
}

/// With S3 configured, k3s looks for the snapshot in the bucket.
#[test]
fn k3s_restore_from_a_local_file_disables_s3() {
    check_advice("--cluster-reset-restore-path", &["--etcd-s3=false"]);
}

/// kubeadm skips the member's removal, and still succeeds, if it can't fetch the cluster's configuration.
#[test]
fn kubeadm_reset_is_followed_by_a_membership_check() {
    check_advice("kubeadm reset", &["member list", "member remove ID"]);
}

/// k3s and RKE2 reject etcd's own flags.
#[test]
fn etcd_tuning_flags_come_with_their_k3s_form() {
    check_advice(
        "--quota-backend-bytes",
        &["--etcd-arg=quota-backend-bytes="],
    );
    check_advice("--heartbeat-interval", &["--etcd-arg="]);
}

/// Restarting k3s does not compact, so its users need etcdctl too.
#[test]
fn full_database_page_names_the_k3s_certificates() {
    let directory = "/var/lib/rancher/k3s/server/tls/etcd";
    for page in translations("database-space-exceeded") {
        let code = page.code_by_passage().concat();
        for wanted in [directory, "server-ca.crt", "client.crt", "client.key"] {
            assert!(code.contains(&wanted), "{}: {wanted}", page.path.display());
        }
    }
}

/// Older versions print "is a not a member", and newer ones "is not a member".
#[test]
fn quoted_k3s_membership_error_matches_old_and_new_versions() {
    for page in translations("all-servers-lost-power") {
        let code = page.code_by_passage().concat();
        let is_quoted = code.contains(&"not a member of the etcd cluster");
        assert!(is_quoted, "{}", page.path.display());
    }
}

#[test]
fn commands_are_identical_in_every_language() {
    let pages = all_pages();
    for english in pages.iter().filter(|page| page.path.ends_with("en.md")) {
        for page in pages.iter().filter(|page| page.name == english.name) {
            let path = page.path.display();
            assert_eq!(page.shell_lines(), english.shell_lines(), "{path}");
            assert_eq!(page.code_by_passage(), english.code_by_passage(), "{path}");
        }
    }
}

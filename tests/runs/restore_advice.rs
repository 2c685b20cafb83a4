//! The restore commands that readers are told to copy. Without `--bump-revision` and `--mark-compacted`, a restore
//! leaves the caches of a real Kubernetes stale, while all its health checks pass.

use crate::support::files;
use quorum_etcdctl::{LineResult, Shell};
use quorum_headless::run_etcdctl_session;
use quorum_lessons::{Guide, Lesson, StepPhase, Submission, play};
use std::path::{Path, PathBuf};

const FLAGS: &str = " --bump-revision 1000000000 --mark-compacted";

/// The files and folders with text for readers.
const CONTENT: [&str; 9] = [
    "README.md",
    "crates/foundation/words/src",
    "crates/scenarios/script/src/scenarios",
    "docs",
    "embed",
    "examples",
    "lessons",
    "questions",
    "start",
];

/// Returns the restore commands in `text` that have arguments, each joined into one line.
fn restore_commands(text: &str) -> Vec<String> {
    let text = text.replace("\\\n", " ");
    let starts = text
        .match_indices("etcdutl ")
        .chain(text.match_indices("etcdctl "));
    let commands = starts.filter_map(|(start, _)| text[start..].split(['\n', '`']).next());
    let commands = commands.map(|command| command.split_whitespace().collect::<Vec<_>>());
    let restores = commands.filter(|words| {
        let mut words = words.iter().skip(1).filter(|word| !word.starts_with('-'));
        words.next() == Some(&"snapshot")
            && words.next() == Some(&"restore")
            && words.next().is_some()
    });
    restores.map(|words| words.join(" ")).collect()
}

fn has_flags(command: &str) -> bool {
    command.contains(" --bump-revision") && command.contains(" --mark-compacted")
}

/// Returns each restore command in the content, with its file.
fn published_commands() -> Vec<(PathBuf, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let (mut pending, mut found) = (CONTENT.map(|name| root.join(name)).to_vec(), Vec::new());
    while let Some(path) = pending.pop() {
        if path.is_dir() && !path.ends_with("node_modules") {
            pending.extend(path.read_dir().unwrap().map(|it| it.unwrap().path()));
        } else if let Ok(text) = std::fs::read_to_string(&path) {
            let commands = restore_commands(&text).into_iter();
            found.extend(commands.map(|command| (path.clone(), command)));
        }
    }
    found
}

fn run_session(session: &str) -> String {
    let (transcript, errors) = run_etcdctl_session(session, false, 1).unwrap();
    assert!(errors.is_empty(), "{errors:?}\n{transcript}");
    transcript
}

#[test]
fn commands_are_found_in_blocks_and_in_sentences_but_their_names_are_not() {
    let text = "Use `etcdutl snapshot restore`, as in `etcdctl --data-dir=d snapshot restore a.db`.
etcdutl snapshot restore b.db \\\n  --mark-compacted\nsnapshot restore c.db to d";
    let found = restore_commands(text);
    let expected = [
        "etcdutl snapshot restore b.db --mark-compacted",
        "etcdctl --data-dir=d snapshot restore a.db",
    ];
    assert_eq!(found, expected);
    assert!(!found.iter().any(|command| has_flags(command)));
}

#[test]
fn every_published_command_has_both_flags_and_runs_in_the_console() {
    let commands = published_commands();
    assert!(commands.len() >= 9, "{commands:#?}");
    for (path, command) in commands {
        assert!(
            has_flags(&command),
            "{}: add{FLAGS} to `{command}`",
            path.display()
        );
        for version in ["3.5", "3.6"] {
            let transcript = run_session(&format!(
                "@etcd {version}\netcdctl snapshot save backup.db; cp backup.db /opt\n{command}\n"
            ));
            assert!(
                !transcript.contains("[exit"),
                "{}:\n{transcript}",
                path.display()
            );
        }
    }
}

#[test]
fn procedure_in_the_manual_restores_at_a_higher_revision() {
    let manual = files::read(files::path("../docs/etcdctl.md"));
    let (_, rest) = manual.split_once("### Backup and restore").unwrap();
    let procedure = rest.split("```").nth(1).unwrap().trim_start_matches("sh");
    let transcript = run_session(&format!(
        "@kubernetes{procedure}P=/etc/kubernetes/pki/etcd
etcdctl get a --cacert $P/ca.crt --cert $P/server.crt --key $P/server.key -w json | jq .header.revision\n"
    ));
    assert!(transcript.ends_with("\n1000000001\n"), "{transcript}");
}

#[test]
fn hint_for_etcdctl_restore_has_the_flags_on_a_kubeadm_cluster() {
    let suggested = |setup: &str| {
        let transcript = run_session(&format!(
            "@etcd 3.6\n{setup}etcdctl snapshot restore a.db\n"
        ));
        let (_, hint) = transcript.split_once("! Quorum: ").unwrap();
        restore_commands(hint).remove(0)
    };
    assert!(has_flags(&suggested("@kubernetes\n")));
    assert!(!has_flags(&suggested("")));
}

#[test]
fn lesson_accepts_the_restore_as_homework_with_and_without_the_flags() {
    const STEP: usize = 2;
    for language in ["en", "pt"] {
        let text = files::read(files::path(&format!(
            "../lessons/backup-and-restore/{language}.md"
        )));
        let printed = restore_commands(&text).remove(0);
        for command in [printed.strip_suffix(FLAGS).unwrap(), &printed] {
            let lesson = Lesson::parse(&text).unwrap();
            let (mut session, played) = play(&lesson).unwrap();
            let mut guide = Guide::new(lesson, played, &mut session);
            guide.open_step(STEP, &mut session);
            assert_eq!(guide.phase(), StepPhase::Solving);

            let mut shell = Shell::new();
            shell.env.sync_with(session.world());
            let LineResult::Started(_, mut effects) = shell.enter(command) else {
                panic!("`{command}` doesn't run");
            };
            let (next, start) = (session.world().next_process_id(), |_| unreachable!());
            let errors =
                effects.apply_to_cluster(&mut Vec::new(), next, start, |it| session.act(it));
            assert_eq!(errors, []);
            for _ in 0..100 {
                guide.poll(&mut session);
                session.advance(10_000);
            }
            let run = guide.solved_run().expect(command);
            let submission = Submission::new("backup-and-restore", STEP, "", run);
            assert!(submission.passes_grading(guide.lesson()), "{command}");
        }
    }
}

#[test]
fn second_member_restored_with_default_flags_says_what_real_etcd_does() {
    let transcript = run_session(
        "etcdctl snapshot save b.db\n@stop 1\n@stop 2\n@stop 3\nrm -r infra1.etcd infra2.etcd
for i in 1 2; do etcdutl snapshot restore b.db --data-dir infra$i.etcd; done\n@launch 1,2\n",
    );
    let (_, error) = transcript
        .split_once("! infra2 exited 1: ")
        .expect(&transcript);
    for part in [
        "Real etcd would start",
        "separate one-member cluster",
        "--initial-cluster",
    ] {
        assert!(error.contains(part), "{error}");
    }
}

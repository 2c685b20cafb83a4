//! Tests that take the lesson *Back up and restore etcd* by typing its commands into the console.

use super::lesson::lesson_page;
use super::*;
use crate::ui::tools::console::EditorMessage;
use crate::ui::tools::lesson;
use quorum_lessons::{Block, StepPhase, Submission};

/// The zero-based steps that have a task.
const SAVE: usize = 0;
const RESTORE: usize = 2;
const SWITCH: usize = 5;
const CHECK: usize = 6;

const NAME: &str = "backup-and-restore";
const MANIFEST: &str = "/etc/kubernetes/manifests/etcd.yaml";
const SOLVED: StepPhase = StepPhase::Done { by_student: true };

fn page_at(step: usize) -> Page {
    let mut page = lesson_page(NAME);
    page.send(lesson::Message::GoToStep(step));
    page
}

impl Page {
    /// Runs a command, and plays until it has ended and etcd has had time to elect a leader.
    fn run_and_settle(&mut self, line: &str) {
        self.run_command(line);
        self.finish_command();
    }

    fn finish_command(&mut self) {
        let settled = self.player.session.now().after(700_000);
        for _ in 0..2_000 {
            if self.player.session.now() >= settled && !self.tools.console.is_busy() {
                return;
            }
            self.frame_after(100_000);
        }
        panic!("the command hangs: {}", self.console_text());
    }

    fn console_text(&self) -> String {
        self.text(".console .screen")
    }

    /// Returns the command in the current step's text.
    fn step_command(&self) -> String {
        let blocks = &self.tools.lesson.guide().unwrap().step().text.blocks;
        let code = blocks.iter().find_map(|block| match block {
            Block::Code(code) => Some(code.trim().to_owned()),
            _ => None,
        });
        code.unwrap()
    }

    /// Returns the command in the current task's last hint.
    fn last_hint_command(&self) -> String {
        let task = self.tools.lesson.guide().unwrap().task().unwrap();
        let mut spans = task.hints.last().unwrap().spans();
        spans.find(|span| span.code).unwrap().text.clone()
    }

    /// Opens etcd's manifest with the step's command, replaces text in the editor, and saves the file.
    fn edit_manifest(&mut self, from: &str, to: &str) {
        self.run_command(&self.step_command());
        let text: String = self.dom().find("#editor-text").text().collect();
        assert_contains(&text, from);
        let edited = EditorMessage::SetText(text.replace(from, to));
        self.send(console::Message::Editor(edited));
        self.send(console::Message::Editor(EditorMessage::Save));
        self.finish_command();
    }

    /// Does the current task as its text says.
    fn follow_the_text(&mut self) {
        let command = self.step_command();
        if command.starts_with("vi ") {
            self.edit_manifest("path: /var/lib/etcd", "path: /var/lib/restored");
        } else {
            self.run_and_settle(&command);
        }
    }

    #[track_caller]
    fn assert_phase(&self, phase: StepPhase) {
        assert_eq!(self.phase(), Some(phase), "{}", self.console_text());
    }
}

#[test]
fn commands_in_the_text_solve_every_task_and_count_as_homework() {
    let mut page = lesson_page(NAME);
    let mut solved = Vec::new();
    while let Some(phase) = page.phase().filter(|phase| *phase != StepPhase::Finished) {
        if phase == StepPhase::Solving {
            page.follow_the_text();
            page.assert_phase(SOLVED);
            let guide = page.tools.lesson.guide().unwrap();
            let (step, run) = (guide.step_index(), guide.solved_run().unwrap());
            let link = Submission::new(NAME, step, "", run).to_link().unwrap();
            let submission = Submission::from_link(&link).unwrap();
            assert!(submission.passes_grading(guide.lesson()), "step {step}");
            solved.push(step);
        }
        page.send(lesson::Message::Next);
    }
    assert_eq!(solved, [SAVE, RESTORE, SWITCH, CHECK]);
}

#[test]
fn every_task_can_be_solved_without_the_earlier_ones() {
    for step in [SAVE, RESTORE, SWITCH, CHECK] {
        let mut page = page_at(step);
        page.follow_the_text();
        page.assert_phase(SOLVED);
    }
}

#[test]
fn lesson_says_that_it_leaves_a_run_with_a_bumped_revision() {
    let mut page = page_at(SWITCH);
    page.run_and_settle("etcdutl snapshot restore backup.db --data-dir /var/lib/mine --bump-revision 1000 --mark-compacted");
    page.run_and_settle(
        "sed -i 's|/var/lib/.*|/var/lib/mine|' /etc/kubernetes/manifests/etcd.yaml",
    );
    page.assert_phase(SOLVED);
    page.send(lesson::Message::Next);
    assert!(page.dom().has(".rewind-notice"));
}

#[test]
fn other_file_and_directory_names_count_and_the_lesson_continues_with_its_own() {
    let mut page = page_at(SAVE);
    page.run_and_settle(&page.step_command().replace("backup.db", "/opt/mine.db"));
    page.assert_phase(SOLVED);
    for command in [
        "etcdutl snapshot restore /opt/mine.db --data-dir /opt/mine",
        "etcdutl snapshot restore backup.db",
    ] {
        page.send(lesson::Message::GoToStep(RESTORE));
        page.run_and_settle(command);
        page.assert_phase(SOLVED);
    }
    page.send(lesson::Message::GoToStep(SWITCH));
    page.follow_the_text();
    page.assert_phase(SOLVED);
}

#[test]
fn snapshot_without_certificates_does_not_count_and_can_be_interrupted() {
    let mut page = page_at(SAVE);
    page.run_command("etcdctl snapshot save backup.db");
    (0..100).for_each(|_| page.frame_after(100_000));
    assert!(page.tools.console.is_busy(), "{}", page.console_text());
    page.send(console::Message::Interrupt);
    page.finish_command();
    page.assert_phase(StepPhase::Solving);
    page.follow_the_text();
    page.assert_phase(SOLVED);
}

#[test]
fn failed_restores_print_the_errors_that_the_hints_explain() {
    let mut page = page_at(RESTORE);
    for (from, to, error) in [
        ("etcdutl", "etcdctl", "unknown flag: --data-dir"),
        ("/var/lib/restored", "/var/lib/etcd", "not empty"),
    ] {
        page.run_and_settle(&page.step_command().replace(from, to));
        assert_contains(&page.console_text(), error);
        page.assert_phase(StepPhase::Solving);
    }
    page.follow_the_text();
    page.assert_phase(SOLVED);
}

#[test]
fn wrong_path_starts_an_empty_etcd_and_the_last_hint_repairs_it() {
    for (from, to) in [
        ("data-dir=/var/lib/etcd", "data-dir=/var/lib/restored"),
        ("path: /var/lib/etcd", "path: /var/lib/restoerd"),
    ] {
        let mut page = page_at(SWITCH);
        page.edit_manifest(from, to);
        let leader = page.player.session.world().leader().unwrap();
        assert_eq!(leader.server().unwrap().store().iter().count(), 0, "{to}");
        page.assert_phase(StepPhase::Solving);
        page.run_and_settle(&page.last_hint_command());
        page.assert_phase(SOLVED);
    }
}

#[test]
fn invalid_manifest_stops_etcd_until_it_is_fixed() {
    let mut page = page_at(SWITCH);
    page.edit_manifest("  path: /var/lib/etcd", "path /var/lib/restored");
    assert!(page.player.session.world().leader().is_none());
    page.assert_phase(StepPhase::Solving);
    page.edit_manifest("path /var", "  path: /var");
    page.assert_phase(SOLVED);
}

#[test]
fn manifest_can_be_edited_while_it_is_moved_away() {
    let mut page = page_at(SWITCH);
    page.run_and_settle(&format!("mv {MANIFEST} /tmp"));
    page.run_and_settle(&page.last_hint_command().replace(MANIFEST, "/tmp/etcd.yaml"));
    page.assert_phase(StepPhase::Solving);
    page.run_and_settle(&format!("mv /tmp/etcd.yaml {MANIFEST}"));
    page.assert_phase(SOLVED);
}

#[test]
fn correct_edit_of_the_manifest_reveals_no_hint() {
    let mut page = page_at(SWITCH);
    page.run_command(&page.last_hint_command());
    while page.phase() == Some(StepPhase::Solving) {
        page.send(console::Message::SetInput(String::new()));
        assert!(!page.dom().has("[data-testid=hint]"));
        page.frame_after(500_000);
    }
}

#[test]
fn writing_the_key_again_does_not_count_as_a_restore() {
    let put = page_at(CHECK)
        .step_command()
        .replace("get name", "put name joe");
    let mut page = page_at(SWITCH);
    page.run_and_settle(&put);
    assert_contains(&page.console_text(), "OK");
    page.assert_phase(StepPhase::Solving);
}

#[test]
fn talk_to_etcd_lets_students_try_api_version_2() {
    let mut page = lesson_page("talk-to-etcd");
    page.send(lesson::Message::GoToStep(5));
    page.run_and_settle(&page.step_command());
    assert_contains(&page.console_text(), "Key not found");
    assert_contains(&page.text(".stage .client"), "Error");
}

//! Tests of saved work across tabs, reloads, imports and full storage.

use super::recent_runs::load_iframe;
use super::*;
use crate::ui::storage::{DraftMessage, StorageArea};
use crate::ui::tools::lesson::{FormMessage, Message as Lesson};
use crate::ui::tools::{notes, share, submissions, work_file};
use quorum_lessons::{Homework, SharedLesson, StepPhase};

/// A lesson with a question, a task with an explanation, and another question.
pub(super) const LESSON: &str = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members\n```\n\
    ## One\n```ask\nWhy?\n- No. | No.\n+ Yes. | Yes.\n```\n```quorum\nwait 1ms\n```\n\
    ## Two\n```do\ngoal 1 are crashed\n```\n```quorum\ncrash infra1\nwait 1ms\n```\n```explain\nWhy?\n```\n\
    ## Three\n```ask\nWhy?\n- No. | No.\n+ Yes. | Yes.\n```\n```quorum\nwait 1ms\n```\n";

pub(super) fn lesson_url(query: &str) -> String {
    format!("?lesson{query}{}", SharedLesson::new(LESSON).to_link())
}

pub(super) fn lesson_name() -> String {
    SharedLesson::new(LESSON).name()
}

impl Tab {
    pub(super) fn screen(&self) -> usize {
        self.tools.lesson.guide().unwrap().screen_index()
    }

    fn next_until(&mut self, screen: usize) {
        while self.screen() < screen {
            self.send(Lesson::Next);
        }
    }

    pub(super) fn solve(&mut self) {
        self.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(2)));
        self.frame_after(20_000);
        self.save_run();
    }

    pub(super) fn form(&mut self, message: FormMessage) {
        self.send(Lesson::Submission(message));
    }

    /// Answers the first question wrongly, solves the task and explains it.
    fn do_homework(&mut self) {
        self.choose(false);
        self.next_until(1);
        self.solve();
        self.form(FormMessage::SetExplanation(Some(1), "Because. ".to_owned()));
    }

    pub(super) fn export(&mut self) -> String {
        self.page.send(work_file::Message::Export);
        self.take_downloads().remove(0).1
    }

    pub(super) fn import(&mut self, text: &str) -> &'static str {
        self.page
            .send(work_file::Message::Import(Some(text.to_owned())));
        self.take_effects(|it| {
            if let Effect::ShowImportResult(text) = it {
                Some(*text)
            } else {
                None
            }
        })[0]
    }

    fn editor_text(&self) -> String {
        let dom = self.dom();
        dom.attributes(".own textarea", "value").concat() + &dom.text(".own textarea")
    }

    pub(super) fn type_draft(&mut self, text: &str) {
        match self.route.id() {
            RouteId::Notes => self.send(notes::Message::SetScript(text.to_owned())),
            _ => self.send(Lesson::SetDraft(text.to_owned())),
        }
    }

    pub(super) fn press_draft(&mut self, message: DraftMessage) {
        match self.route.id() {
            RouteId::Notes => self.send(notes::Message::Draft(message)),
            _ => self.send(Lesson::Draft(message)),
        }
    }

    fn stored(&self) -> Vec<(String, Option<String>)> {
        self.local
            .keys()
            .into_iter()
            .map(|key| (key.clone(), self.local.get(&key)))
            .collect()
    }
}

#[test]
fn second_tab_neither_erases_homework_nor_changes_a_first_answer() {
    let mut first = Tab::open(&lesson_url(""));
    let mut second = Tab::with_storage(&lesson_url(""), first.local.clone());
    first.do_homework();
    second.choose(true);
    second.next_until(3);
    second.form(FormMessage::SetOpen(true));
    first.reload();
    first.next_until(3);
    for tab in [&first, &second] {
        assert_contains(&tab.text(".my-proof"), "2 of 2 parts");
        assert_contains(&tab.text(".quiz-result h2"), "0 of 2");
    }
}

#[test]
fn clearing_removes_the_run_and_no_other_tab_brings_anything_back() {
    let mut first = Tab::open(&lesson_url(""));
    first.do_homework();
    first.run_command("echo mine > n.txt");
    first.form(FormMessage::SetName("Ana".to_owned()));
    let local = first.local.clone();
    let open = || Box::new(Tab::with_storage(&lesson_url(""), local.clone()));
    let (mut notified, mut stale, mut away) = (open(), open(), open());
    assert_eq!(notified.phase(), Some(StepPhase::Solving));
    away.follow_link("?proofs");
    first.form(FormMessage::ClearOrRestore);
    assert!(first.dom().has_text("dialog", "Restore my work"));
    notified.sync();
    stale.form(FormMessage::SetExplanation(
        Some(1),
        "Because. More".to_owned(),
    ));
    away.follow_link(&lesson_url("&step=2"));
    for tab in [
        &mut first,
        &mut *notified,
        &mut *stale,
        &mut *away,
        &mut *open(),
    ] {
        tab.frame_after(20_000);
        assert!(
            tab.player.saved_work.lesson(&lesson_name()).is_blank(),
            "{}",
            tab.url()
        );
        assert!(tab.runs.recent().is_empty() && tab.player.session.past_actions().count() == 0);
        assert_eq!(
            [&tab.local, &tab.session].map(|it| it.get("quorum.lesson.files")),
            [None, None]
        );
        tab.form(FormMessage::SetOpen(true));
        assert_eq!(tab.dom().attribute("#proof-by", "value"), "");
    }
}

#[test]
fn cleared_work_is_restored_by_its_button_or_by_an_import() {
    let mut tab = Tab::open(&lesson_url(""));
    tab.do_homework();
    let file = tab.export();
    tab.form(FormMessage::ClearOrRestore);
    assert_eq!((tab.screen(), &tab.stored_scores()[..]), (0, ""));
    tab.form(FormMessage::ClearOrRestore);
    assert_eq!((tab.screen(), tab.export()), (1, file.clone()));
    tab.form(FormMessage::ClearOrRestore);
    tab.import(&file);
    assert_eq!(tab.export(), file);
}

#[test]
fn export_carries_homework_and_drafts_and_import_adds_them() {
    let mut a = Tab::open(&lesson_url(""));
    a.do_homework();
    a.follow_link("?notes");
    a.type_draft("# From A");
    a.player.saved_work.finish_experiments(&["race"]);
    let mut b = Tab::open("?notes");
    b.type_draft("# From B");
    b.follow_link("");
    b.import("keys:done pods:3\nkeys:.1");
    assert_contains(b.import(&a.export()), "merged");
    b.import("keys:2\nkeys:.0");
    assert_eq!(
        b.stored_progress(),
        format!("keys:done pods:3 {}:2", lesson_name())
    );
    assert_eq!(b.stored_scores(), format!("keys:.1 {}:0.?", lesson_name()));
    assert_eq!(b.player.saved_work.finished_experiments(), ["race"]);
    let (stored, file) = (b.stored(), a.export());
    for (text, reason) in [
        ("A shopping list", "no saved progress"),
        (&file[..file.len() - 9], "damaged"),
    ] {
        assert_contains(b.import(text), reason);
        assert_eq!(b.stored(), stored);
    }
    b.follow_link(&lesson_url(""));
    assert_contains(&b.text(".my-proof"), "2 of 2 parts");
    b.follow_link("?notes");
    assert_eq!(
        b.dom().texts(".draft-bar option"),
        ["Draft 1: From B", "Draft 2: From A"]
    );
    b.local.is_full.set(true);
    assert_contains(b.import("one-member:done"), "storage is full");
}

#[test]
fn submission_without_a_name_asks_for_one() {
    let mut tab = Tab::open(&lesson_url(""));
    tab.do_homework();
    tab.form(FormMessage::SetOpen(true));
    tab.form(FormMessage::SetName("  ".to_owned()));
    tab.form(FormMessage::CopyLink);
    assert_contains(&tab.text("dialog [role=alert]"), "Enter your name");
    assert!(!tab.dom().has("#proof-link"));
    tab.form(FormMessage::SetName("Ana".to_owned()));
    tab.form(FormMessage::CopyLink);
    let link = tab.tools.lesson.submission_link().unwrap();
    assert!(
        Homework::time_in_link(&link) >= Some(1_800_000_000),
        "{link}"
    );
}

#[test]
fn puzzle_is_ticked_only_once_it_is_solved() {
    let mut tab = Tab::open("?lesson=stop-four");
    tab.send(Lesson::Next);
    assert_eq!(tab.stored_progress(), "stop-four:1");
    assert!(tab.dom().has_text(".lesson-hint", "not solved yet"));
    tab.send(Lesson::Back);
    for recorded in tab
        .tools
        .lesson
        .guide()
        .unwrap()
        .played_step()
        .actions
        .clone()
    {
        tab.player.session.act(recorded.action).unwrap();
    }
    tab.play_to_phase(StepPhase::Done { by_student: true });
    tab.send(Lesson::Next);
    assert_eq!(tab.stored_progress(), "stop-four:done");
    assert!(!tab.dom().has_text(".lesson-hint", "not solved yet"));
}

#[test]
fn summary_of_an_assigned_lesson_names_the_skipped_task() {
    let mut tab = Tab::open("?lesson=leader-crashes&alone");
    tab.next_until(3);
    assert_contains(&tab.text(".my-proof"), "Tasks solved: 0 of 1");
}

#[test]
fn reload_after_show_me_gives_no_credit() {
    let mut tab = Tab::open(&lesson_url(""));
    tab.next_until(1);
    tab.send(Lesson::ShowSolution);
    tab.play_to_phase(StepPhase::Done { by_student: false });
    tab.save_run();
    tab.reload();
    tab.frame_after(20_000);
    assert_eq!(tab.phase(), Some(StepPhase::Solving));
}

#[test]
fn looking_up_a_step_moves_neither_the_place_nor_an_unfinished_task() {
    let mut student = Tab::open("?lesson=leader-crashes&step=3");
    student.next_until(3);
    student.follow_link("?lesson=leader-crashes");
    student.send(Lesson::GoToStep(2));
    assert_eq!(student.stored_progress(), "leader-crashes:1");
    student.send(Lesson::GoToStep(0));
    student.next_until(2);
    student.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(2)));
    let attempt = student.player.session.last_action();
    Tab::with_storage("?lesson=leader-crashes&step=1", student.local.clone());
    let later = Tab::with_storage("?lesson=leader-crashes", student.local.clone());
    assert_eq!(
        (later.screen(), later.player.session.last_action()),
        (2, attempt)
    );
}

#[test]
fn reload_keeps_an_earlier_step_and_the_summary_also_in_an_iframe() {
    for is_framed in [false, true] {
        let mut tab = Tab::open("?proofs");
        let reload = |tab: &mut Tab| {
            if is_framed {
                load_iframe(tab, &lesson_url(""))
            } else {
                tab.reload()
            }
        };
        if is_framed {
            reload(&mut tab)
        } else {
            tab.follow_link(&lesson_url(""))
        }
        let send = |tab: &mut Tab, message| {
            if is_framed {
                tab.page.send(message);
                tab.save_before_leaving()
            } else {
                tab.send(message)
            }
        };
        for (message, screen) in [
            (Lesson::Next, 1),
            (Lesson::Back, 0),
            (Lesson::GoToStep(3), 3),
            (Lesson::GoToStep(1), 1),
        ] {
            send(&mut tab, message);
            reload(&mut tab);
            assert_eq!(tab.screen(), screen, "{is_framed}");
            assert!(!tab.tools.lesson.is_exploring(&tab.player));
        }
    }
}

#[test]
fn reload_keeps_what_the_student_has_tried_in_a_step_without_a_task() {
    let mut tab = Tab::open("?lesson=leader-crashes");
    tab.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(2)));
    tab.advance(100_000);
    tab.save_run();
    assert!(tab.dom().has(".exploring"));
    let hash = tab.player.session.trace_hash();
    tab.reload();
    assert_eq!(tab.player.session.trace_hash(), hash);
    assert!(tab.dom().has(".exploring"));
}

#[test]
fn another_tabs_write_is_never_answered_with_a_failing_one() {
    let mut tab = Tab::open(&lesson_url(""));
    tab.local.is_full.set(true);
    tab.do_homework();
    tab.follow_link("?lesson=");
    tab.type_draft("# Mine");
    let count = tab.local.attempted_writes.get();
    tab.page.sync_saved_work();
    assert!(tab.player.saved_work.has_unsaved_work());
    assert_eq!(tab.local.attempted_writes.get(), count);
}

#[test]
fn opened_file_leaves_the_draft_and_survives_a_reload() {
    let mut tab = Tab::open("?lesson=");
    tab.type_draft("title: Mine");
    tab.send(Lesson::FileLoaded(Ok("title: File".to_owned())));
    tab.type_draft("title: Edited file");
    assert_eq!(
        tab.dom().texts(".draft-bar option"),
        ["Draft 1: Edited file", "Draft 2: Mine"]
    );
    tab.press_draft(DraftMessage::Select(1));
    tab.follow_link("?lesson=keys");
    tab.send(share::Message::FileRead(Ok(
        "start 5 members\npartition S1 | S2".to_owned(),
    )));
    tab.send(Lesson::FileLoaded(Ok(LESSON.to_owned())));
    assert_eq!(tab.dom().buttons_named("Edit").len(), 1);
    tab.do_homework();
    tab.reload();
    assert_contains(&tab.text(".my-proof"), "2 of 2 parts");
    tab.follow_link("?lesson=");
    assert_eq!(tab.editor_text(), "title: Mine");
}

#[test]
fn each_editor_keeps_two_texts_undoes_a_discard_and_reports_full_storage() {
    for url in ["?notes", "?lesson="] {
        let mut first = Tab::open(url);
        let example = first.editor_text();
        first.type_draft("# One");
        let mut second = Tab::with_storage(url, first.local.clone());
        assert_eq!(second.editor_text(), "# One");
        second.type_draft("# Two");
        first.reload();
        second.reload();
        assert_eq!([&first, &second].map(Tab::editor_text), ["# One", "# Two"]);
        assert_eq!(
            Tab::with_storage(url, first.local.clone())
                .dom()
                .count(".draft-bar option"),
            2
        );

        first.press_draft(DraftMessage::Discard);
        assert_eq!(
            (
                first.editor_text(),
                first.player.saved_work.export().drafts.len()
            ),
            (example, 1)
        );
        first.press_draft(DraftMessage::Undo);
        assert_eq!(
            (
                &first.editor_text()[..],
                first.player.saved_work.export().drafts.len()
            ),
            ("# One", 2)
        );

        first.local.is_full.set(true);
        first.type_draft("# One, longer");
        first.reload();
        assert_eq!(first.editor_text(), "# One, longer");
        assert_contains(
            &first.text(".storage-warning"),
            "storage is full or blocked",
        );
        first.local.is_full.set(false);
        first.retry_saving();
        assert!(!first.dom().has(".storage-warning"));
    }
}

#[test]
fn explanation_that_does_not_fit_gives_a_warning_and_survives_a_reload() {
    let mut tab = Tab::open(&lesson_url(""));
    tab.local.is_full.set(true);
    tab.do_homework();
    tab.reload();
    assert!(tab.dom().has(".storage-warning"));
    assert_contains(&tab.text(".my-proof"), "2 of 2 parts");
}

fn released(name: &str) -> String {
    std::fs::read_to_string(format!("tests/released/stored/{name}"))
        .unwrap()
        .trim_end()
        .to_owned()
}

#[test]
fn storage_of_30e06466_gives_the_same_ticks_homework_drafts_and_runs() {
    let dump: serde_json::Value = serde_json::from_str(&released("storage-30e06466.json")).unwrap();
    let mut tab = Tab::open("?proofs");
    for (name, area) in [
        ("localStorage", &tab.local),
        ("sessionStorage", &tab.session),
    ] {
        for (key, value) in dump[name].as_object().unwrap() {
            area.insert(key, value.as_str().unwrap());
        }
    }
    tab.follow_link("");
    assert!(tab.shows("ann") && tab.player.has_cut_link());
    assert_eq!(tab.recent_labels().len(), 3);
    let mut importer = Tab::open("");
    importer.import(&released("progress-30e06466.txt"));
    for tab in [&tab, &importer] {
        assert_eq!(
            format!("{}\n{}", tab.stored_progress(), tab.stored_scores()),
            released("progress-30e06466.txt")
        );
    }
    importer.import(&tab.export());
    tab.follow_link(&released("lesson-link-30e06466.txt"));
    tab.frame_after(20_000);
    assert_eq!(
        (tab.screen(), tab.phase()),
        (1, Some(StepPhase::Done { by_student: true }))
    );
    importer.follow_link(&released("lesson-link-30e06466.txt"));
    for tab in [&mut tab, &mut importer] {
        tab.reload();
        tab.form(FormMessage::CopyLink);
        let links = [
            tab.tools.lesson.submission_link().unwrap(),
            released("submission-30e06466.txt"),
        ];
        let [new, old] = links.map(|it| Homework::from_link(&it).unwrap());
        assert_eq!(new, old);
        for (url, key) in [
            ("?lesson=", "quorum.own-lesson"),
            ("?notes", "quorum.notes.follower"),
        ] {
            tab.follow_link(url);
            assert_eq!(
                tab.tools
                    .lesson
                    .draft
                    .text()
                    .map_or_else(|| tab.text("textarea"), str::to_owned)
                    .split_whitespace()
                    .collect::<String>(),
                dump["localStorage"][key]
                    .as_str()
                    .unwrap()
                    .split_whitespace()
                    .collect::<String>()
            );
        }
    }
}

#[test]
fn links_and_the_submission_of_30e06466_open_with_the_same_results() {
    for (link, count) in released("links-30e06466.txt").lines().zip([4, 1]) {
        let tab = Tab::open(link);
        assert!(
            tab.shows("ann") && tab.player.session.past_actions().count() == count,
            "{link}"
        );
    }
    let mut teacher = Tab::open("?proofs");
    teacher.send(submissions::Message::FileRead(Ok(released(
        "submission-30e06466.txt",
    ))));
    teacher.send(submissions::Message::GradeBatch);
    assert_eq!(
        teacher.dom().texts("tbody th > *"),
        ["Ana Conceição", "Missing: the task in step 3."]
    );
    assert_eq!(teacher.dom().texts("tbody td small"), ["actions: 1"; 2]);
}

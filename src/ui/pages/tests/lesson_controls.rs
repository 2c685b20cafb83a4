//! Tests of a lesson's controls: the forward button, the marks on answers, and the tools that a task needs.

use super::lesson::lesson_page;
use super::quiz_result::{course, course_page};
use super::*;
use crate::ui::tools::lesson::Message as Lesson;
use quorum_cluster::Action;
use quorum_lessons::StepPhase;

#[test]
fn forward_button_reads_watch_exactly_when_it_plays_a_script() {
    let (mut watched, mut passed) = (0, 0);
    for listed in course() {
        let mut page = lesson_page(&listed.slug);
        while page.phase() != Some(StepPhase::Finished) {
            if let Some(question) = page.tools.lesson.guide().unwrap().question()
                && page.phase() == Some(StepPhase::Asking)
            {
                let right = question.choices.iter().position(|it| it.is_correct);
                page.send(Lesson::Answer(right.unwrap()));
                page.send(Lesson::SkipPlayback);
            }
            let (label, is_task) = (
                page.text("#lesson-next"),
                page.phase() == Some(StepPhase::Solving),
            );
            page.send(Lesson::Next);
            if page.phase().unwrap().is_playing() {
                assert_eq!(label, "Watch", "{}", listed.slug);
                watched += 1;
                page.send(Lesson::SkipPlayback);
            } else {
                assert_eq!(
                    label,
                    if is_task { "Skip" } else { "Next" },
                    "{}",
                    listed.slug
                );
                passed += 1;
            }
        }
    }
    assert!(watched > 20 && passed > 50);
}

#[test]
fn wrong_answer_gets_a_cross_and_a_word_once_the_result_is_shown() {
    let mut page = lesson_page("true-or-false");
    page.send(Lesson::GoToStep(4));
    page.send(Lesson::Answer(1));
    assert_eq!(page.dom().texts(".choice"), ["True", "Your guessFalse"]);
    page.send(Lesson::SkipPlayback);
    let dom = page.dom();
    assert_eq!(dom.texts(".choice-mark"), ["✓", "✕"]);
    assert_eq!(dom.text(".wrong .guess"), "Not quite");
    assert_eq!(dom.text("[data-right=true] .guess"), "Correct answer");
    assert!(page.tools.lesson.announcement.starts_with("Not quite. "));

    page.send(Lesson::Back);
    page.send(Lesson::Answer(0));
    page.send(Lesson::SkipPlayback);
    assert_eq!(page.dom().texts(".choice-mark"), ["✓", ""]);
    assert!(page.tools.lesson.announcement.starts_with("Correct."));
}

#[test]
fn serializable_read_is_a_button_only_in_the_tasks_that_need_it() {
    let mut with_button = Vec::new();
    for listed in course() {
        let mut page = lesson_page(&listed.slug);
        for step in 0..page.tools.lesson.guide().unwrap().lesson().steps.len() {
            page.send(Lesson::GoToStep(step));
            let dom = page.dom();
            if dom.has(".client-send [data-press=serializable-a]") {
                assert!(!dom.has(".client-more"), "the menu would be empty");
                with_button.push(listed.slug.clone());
            }
        }
    }
    assert_eq!(with_button, ["old-reads", "majority-lost", "old-answer"]);
}

#[test]
fn card_stalls_and_resumes_a_disk_only_in_the_task_that_needs_it() {
    for (name, step, has_button) in [
        ("slow-disks", 3, true),
        ("slow-disks", 2, false),
        ("read-a-log", 4, false),
    ] {
        let mut page = lesson_page(name);
        page.send(Lesson::GoToStep(step));
        let member = page.leader_id();
        page.click_members(&[member.0]);
        assert_eq!(
            page.text(".detail-card").contains("Stall disk"),
            has_button,
            "{name}"
        );
        page.player
            .session
            .act(Action::StallDisk { member })
            .unwrap();
        page.refresh();
        assert_eq!(
            page.text(".detail-card").contains("Resume disk"),
            has_button,
            "{name}"
        );
    }
}

#[test]
fn task_marks_the_panels_that_a_phone_can_do_without() {
    for (name, step, has_unused_console, needs_network) in [
        ("pods", 4, true, false),
        ("backup-and-restore", 5, false, false),
        ("split-network", 3, false, true),
        ("stop-four", 0, false, true),
        ("no-way", 0, false, true),
    ] {
        let mut page = lesson_page(name);
        page.send(Lesson::GoToStep(step));
        let classes = page.route.state_classes(&page);
        let actual = (
            classes.contains("unused-console"),
            classes.contains("needs-network"),
        );
        assert_eq!(actual, (has_unused_console, needs_network), "{name}");
        assert_eq!(classes.contains("optional-console"), has_unused_console);
    }
}

#[test]
fn step_hides_requests_that_a_later_action_has_outdated() {
    const B: ClientId = ClientId(1);
    for (name, step, clients) in [
        // A member has been removed, and then the leader has crashed.
        ("how-many-may-fail", 2, &[][..]),
        ("old-reads", 0, &[A]),
        ("old-reads", 1, &[B]),
        ("old-reads", usize::MAX, &[B]),
        // The status line is about this client's read.
        ("old-reads", 2, &[B]),
        ("two-writers", 1, &[A, B]),
        // The text is about the request that has just timed out.
        ("true-or-false", 4, &[A]),
    ] {
        let mut page = lesson_page(name);
        page.send(Lesson::GoToStep(step));
        let shown = page.player.latest_requests().iter().map(|it| it.client);
        assert_eq!(shown.collect::<Vec<_>>(), clients, "{name} {step}");
    }
}

#[test]
fn action_of_a_step_outdates_only_the_responses_of_earlier_steps() {
    for (name, step, after) in [
        // The scheduler that has lost power disappears when the other one writes.
        ("leases-and-watches", 1, &[ClientId(1)][..]),
        // The response arrives during the step, before a restart.
        ("when-certain", 1, &[A]),
    ] {
        let mut page = lesson_page(name);
        page.send(Lesson::GoToStep(step));
        assert_eq!(page.player.latest_requests()[0].client, A);
        page.send(Lesson::Answer(0));
        page.send(Lesson::SkipPlayback);
        let shown = page.player.latest_requests().iter().map(|it| it.client);
        assert_eq!(shown.collect::<Vec<_>>(), after, "{name}");
    }
}

#[test]
fn task_hides_requests_that_a_later_action_has_outdated() {
    let mut page = lesson_page("backup-and-restore");
    page.send(Lesson::GoToStep(5));
    assert_contains(&page.text(".stage .client"), "Key not found");
    // etcd has restarted with the key since then.
    page.send(Lesson::GoToStep(6));
    assert!(page.player.latest_requests().is_empty());

    let mut page = lesson_page("different-logs");
    page.send(Lesson::GoToStep(3));
    assert!(!page.dom().has(".requests li"));
    page.send(Navigation::Press(Control::Send(A, ClientCommand::Write)));
    page.advance(100_000);
    assert_eq!(page.dom().count(".requests li"), 1);
}

#[test]
fn client_card_without_room_for_the_key_names_the_write() {
    let mut page = lesson_page("keys");
    page.send(Lesson::GoToStep(2));
    assert_eq!(page.text(".client-result"), "Write Pending: ✓ OK");
}

#[test]
fn client_card_shows_no_result_while_the_next_command_connects() {
    let mut page = lesson_page("how-many-may-fail");
    page.send(Lesson::GoToStep(3));
    page.send(Lesson::Next);
    let mut texts = Vec::new();
    while page.phase() == Some(StepPhase::Playing) {
        texts.extend(page.dom().texts(".client-result"));
        page.frame_after(100_000);
    }
    texts.retain(|it| !it.ends_with("OK"));
    texts.dedup();
    assert_eq!(
        texts,
        ["running etcdctl", "remove member: Waiting…"].repeat(2)
    );
}

#[test]
fn trying_the_suggested_command_is_not_exploring() {
    let mut page = lesson_page("talk-to-etcd");
    page.send(Lesson::GoToStep(5));
    page.run_command("ETCDCTL_API=2 etcdctl get /registry/pods/default/web");
    page.run_command("etcdctl get name");
    page.advance(100_000);
    assert!(page.tools.lesson.is_exploring(&page.player));
    assert!(!page.dom().has(".exploring") && page.dom().has("#lesson-next.primary"));
}

#[test]
fn status_line_names_no_other_key_than_the_members_show() {
    let mut page = lesson_page("talk-to-etcd");
    page.send(Lesson::GoToStep(5));
    // The last write is to `name`, the last read is of the Pod's key, and this request is neither.
    page.run_command("etcdctl member list");
    page.advance(2_000_000);
    assert_eq!(
        page.player.frame().replication.key,
        "/registry/pods/default/web"
    );
    let status = page.text(".say");
    assert!(
        status.contains("is the leader") && !status.contains("joe"),
        "{status}"
    );
}

#[test]
fn conflicting_logs_shows_only_the_refusals_that_it_discusses() {
    let mut page = lesson_page("different-logs");
    assert!(!page.text(".logs-view").contains("denies"));
    page.send(Lesson::GoToStep(1));
    page.send(Lesson::Answer(0));
    assert!(!page.text(".logs-view").contains("denies"));
    page.send(Lesson::SkipPlayback);
    assert_eq!(page.text(".logs-view").matches("denies infra1").count(), 3);
}

#[test]
fn time_stands_still_during_a_question_only_if_a_follower_is_disconnected() {
    // The first has an isolated member, and the second has two crashed ones.
    for (step, stands_still) in [(9, true), (5, false)] {
        let mut page = lesson_page("true-or-false");
        page.send(Lesson::GoToStep(step));
        let start = page.player.session.now();
        (0..20).for_each(|_| page.frame_after(100_000));
        assert_eq!(page.player.session.now() == start, stands_still, "{step}");
        assert!(page.tools.lesson.is_asking(&page.player));
    }
}

#[test]
fn step_with_its_own_cluster_says_so() {
    let mut page = lesson_page("talk-to-etcd");
    let has_note = |step| {
        page.send(Lesson::GoToStep(step));
        page.dom().has(".new-cluster-note")
    };
    assert_eq!([0, 1, 2].map(has_note), [false, true, false]);
}

#[test]
fn editor_repeats_the_tasks_instruction() {
    let mut page = lesson_page("backup-and-restore");
    page.send(Lesson::GoToStep(5));
    page.run_command("vi /etc/kubernetes/manifests/etcd.yaml");
    let instruction = page.text("dialog .task-instruction");
    assert_contains(&instruction, "/var/lib/restored");
    assert!(!instruction.contains("vi /etc"));
}

#[test]
fn only_the_end_of_the_first_part_offers_the_other_parts() {
    for name in ["talk-to-etcd", "you-are-infra3"] {
        let mut page = course_page(name);
        page.send(Lesson::GoToStep(usize::MAX));
        assert!(!page.dom().has(".next-parts") && page.dom().has("#lesson-next.primary"));
    }
    let mut page = course_page("true-or-false");
    assert!(!page.dom().has(".next-parts"));
    page.send(Lesson::GoToStep(usize::MAX));
    assert_eq!(
        page.dom().texts(".next-parts button"),
        [
            "Raft in depth For a distributed systems course.",
            "Operating etcd For those who run a cluster, or take the CKA exam."
        ]
    );
    assert!(!page.dom().has("#lesson-next.primary"));
}

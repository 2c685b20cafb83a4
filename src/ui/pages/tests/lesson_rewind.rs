//! Tests of the rewind and the notice with which a lesson leaves the student's own run.

use super::lesson::lesson_page;
use super::*;
use crate::ui::browser::HostCall;
use crate::ui::tools::lesson::Message as Lesson;
use quorum_cluster::Action;
use quorum_lessons::StepPhase;

const NOTICE: &str = ".rewind-notice";

impl Page {
    /// Returns the members that have applied `name`.
    fn members_with_name(&self) -> Vec<u64> {
        let members = self.player.session.world().members();
        let has_name = |it: &&quorum_cluster::Member| {
            it.server()
                .is_some_and(|it| it.store().get(b"name").is_some())
        };
        members.filter(has_name).map(|it| it.id().0).collect()
    }

    /// Crashes a member, as its card does.
    fn crash(&mut self, member: u64) {
        let member = NodeId(member);
        assert!(
            self.player
                .try_action(Action::Crash { member }, ViewId::Stage)
        );
        self.refresh();
    }

    pub(super) fn play_rewind(&mut self) {
        for _ in 0..100 {
            if !self.tools.lesson.is_rewinding() {
                return;
            }
            self.frame_after(50_000);
        }
        panic!("the rewind doesn't end");
    }
}

/// Solves the task of *Network partitions* on the side that is the minority in the lesson's own run.
fn page_with_solved_partition() -> Page {
    let mut page = lesson_page("split-network");
    page.send(Lesson::GoToStep(3));
    page.cut_off(vec![NodeId(5), NodeId(6)]);
    page.advance(1_500_000);
    page.send(Client::SetEndpoint(A, NodeId(2)));
    page.send(Navigation::Press(Control::Send(A, ClientCommand::Write)));
    page.play_to_phase(StepPhase::Done { by_student: true });
    page.advance(200_000);
    assert_eq!(page.members_with_name(), [2, 3, 4]);
    page
}

fn untouched_page(name: &str, step: usize) -> Page {
    let mut page = lesson_page(name);
    page.send(Lesson::GoToStep(step));
    page
}

#[test]
fn next_rewinds_the_students_run_and_then_plays_the_lessons() {
    let mut page = page_with_solved_partition();
    let (left_at, task_start) = (
        page.position(),
        untouched_page("split-network", 3).position(),
    );
    page.send(Lesson::Next);
    assert_eq!(page.position(), left_at, "the picture doesn't jump");
    assert!(page.tools.lesson.announcement.starts_with("Rewound to"));
    let mut frames = Vec::new();
    while page.tools.lesson.is_rewinding() {
        let dom = page.dom();
        assert!(dom.has(NOTICE) && !dom.has(".exploring"));
        frames.push((
            dom.text(".rewind-label"),
            page.position().time,
            page.members_with_name(),
        ));
        page.frame_after(100_000);
    }
    let [back, forward] = frames.chunk_by(|a, b| a.0 == b.0).collect::<Vec<_>>()[..] else {
        panic!("{frames:?}");
    };
    assert_eq!(
        [&back[0].0, &forward[0].0],
        ["Rewinding your run", "Playing the lesson's run"]
    );
    assert!(
        back.len() > 5 && back.is_sorted_by(|a, b| a.1 >= b.1),
        "{back:?}"
    );
    assert!(back.last().unwrap().2.is_empty() && forward[0].1 == task_start.time);
    assert!(
        forward.len() > 5 && forward.is_sorted_by(|a, b| a.1 < b.1),
        "{forward:?}"
    );

    let scripted = untouched_page("split-network", 4);
    assert_eq!(
        page.player.session.trace_hash(),
        scripted.player.session.trace_hash()
    );
    assert_eq!(page.player.playback.hold, scripted.player.playback.hold);
    assert!(!scripted.dom().has(NOTICE) && !page.dom().has(".rewind-label"));
}

#[test]
fn notice_stays_until_the_next_action() {
    let actions: [&dyn Fn(&mut Page); 3] = [
        &|page| page.send(Lesson::Answer(0)),
        &|page| page.crash(2),
        &|page| page.send(Navigation::StepStatusLine(true)),
    ];
    for act in actions {
        let mut page = page_with_solved_partition();
        page.send(Lesson::Next);
        for _ in 0..300 {
            page.frame_after(100_000);
        }
        page.click_members(&[3]);
        assert_contains(&page.text(NOTICE), "Your changes aren't lost");
        act(&mut page);
        assert!(!page.dom().has(NOTICE));
    }
}

#[test]
fn students_write_is_still_in_their_run() {
    let mut page = page_with_solved_partition();
    let hash = page.player.session.trace_hash();
    page.send(Lesson::Next);
    page.frame_after(100_000);
    page.send(Lesson::ShowMyRun);
    assert_eq!(page.player.session.trace_hash(), hash);
    assert_eq!(page.members_with_name(), [2, 3, 4]);
    assert!(page.focus_selector().unwrap().starts_with(".exploring"));
    assert!(page.dom().has(".exploring") && !page.dom().has(NOTICE));
    page.send(Lesson::ReturnToLesson);
    assert!(page.tools.lesson.is_rewinding());
}

#[test]
fn input_during_the_rewind_applies_to_the_lessons_run() {
    let inputs: [&dyn Fn(&mut Page); 2] = [&|page| page.click_members(&[3]), &|page| {
        page.enqueue_host_call(HostCall {
            id: 0.0,
            method: "pause".to_owned(),
            argument: String::new(),
        })
    }];
    for input in inputs {
        let mut page = page_with_solved_partition();
        page.send(Lesson::Next);
        page.frame_after(100_000);
        input(&mut page);
        let scripted = untouched_page("split-network", 4);
        assert_eq!(
            page.player.session.trace_hash(),
            scripted.player.session.trace_hash()
        );
        assert!(page.tools.lesson.is_asking(&page.player));
    }
}

#[test]
fn every_way_out_of_the_students_run_rewinds() {
    for message in [
        Lesson::Next,
        Lesson::Back,
        Lesson::GoToStep(0),
        Lesson::Answer(0),
        Lesson::ReturnToLesson,
    ] {
        let mut page = untouched_page("majority-commit", 1);
        page.crash(2);
        page.send(message.clone());
        assert!(page.tools.lesson.is_rewinding(), "{message:?}");
        page.play_rewind();
        let mut expected = untouched_page("majority-commit", 1);
        expected.send(message.clone());
        assert_eq!(page.position(), expected.position(), "{message:?}");
        assert!(page.dom().has(NOTICE) && !expected.dom().has(NOTICE));
    }
}

#[test]
fn show_me_rewinds_the_attempt_and_then_narrates_the_solution() {
    let mut page = untouched_page("split-network", 3);
    page.crash(2);
    page.send(Lesson::ShowSolution);
    page.play_to_phase(StepPhase::Demonstrating);
    assert!(page.tools.lesson.is_rewinding());
    page.play_rewind();
    page.frame_after(100_000);
    assert!(page.dom().has(NOTICE), "there is time to read it");
    (0..32).for_each(|_| page.frame_after(100_000));
    assert_eq!(page.phase(), Some(StepPhase::Demonstrating));
    assert!(page.dom().has(".sentence") && !page.dom().has(NOTICE));
}

#[test]
fn run_that_looks_the_same_is_left_without_a_notice() {
    let mut page = lesson_page("backup-and-restore");
    page.run_command("P=/etc/kubernetes/pki/etcd; etcdctl snapshot save backup.db --cacert $P/ca.crt --cert $P/server.crt --key $P/server.key");
    page.play_to_phase(StepPhase::Done { by_student: true });
    page.send(Lesson::Next);
    assert!(!page.dom().has(NOTICE));
}

#[test]
fn recovery_that_follows_the_text_is_left_without_a_notice() {
    let mut page = untouched_page("majority-lost", 4);
    page.crash(1);
    page.frame_after(100_000);
    page.run_command("etcd --name infra1 --data-dir infra1.etcd --force-new-cluster");
    page.play_to_phase(StepPhase::Done { by_student: true });
    page.advance(300_000);
    page.send(Lesson::Next);
    assert!(!page.dom().has(NOTICE));
}

#[test]
fn last_task_keeps_the_students_run_and_start_again_needs_no_notice() {
    for (name, step, message) in [
        ("majority-commit", 3, Lesson::Next),
        ("stop-four", 0, Lesson::RestartPuzzle),
    ] {
        let mut page = untouched_page(name, step);
        page.crash(2);
        page.send(message);
        assert!(!page.dom().has(NOTICE), "{name}");
    }
}

#[test]
fn step_with_its_own_cluster_says_that_it_is_a_new_run() {
    let mut page = lesson_page("true-or-false");
    page.crash(2);
    page.send(Lesson::Next);
    assert!(!page.tools.lesson.is_rewinding());
    assert_eq!(
        page.text(NOTICE),
        "The lesson has started a new run. Your changes belong to the previous one."
    );
}

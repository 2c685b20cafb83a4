//! Tests of the scenes that FAQ pages play, and of their text rows.

use quorum_lesson_view::{ClientOutcome, FaqRole, KeyframeContent, animation_rows, faq_scenes};
use quorum_lessons::Lesson;
use quorum_timeline::Saved;
use quorum_view::{RoleView, frame};

/// Returns a lesson with the setup script `start` and one step per script in `steps`.
fn lesson(start: &str, steps: &[&str]) -> Lesson {
    let mut text = format!("---\ntitle: T\nminutes: 1\nlearn: L\n---\n```quorum\n{start}\n```\n");
    for step in steps {
        text += &format!("## Step\n\nText.\n\n```quorum\n{step}\n```\n");
    }
    Lesson::parse(&text).unwrap_or_else(|errors| panic!("{}", errors.render("test")))
}

/// Returns the animation rows of each scene of that lesson.
fn scenes(start: &str, steps: &[&str]) -> Vec<Vec<String>> {
    let lesson = lesson(start, steps);
    let text = animation_rows(&lesson).unwrap();
    let scenes = text.split("0 scene\n").skip(1);
    let rows = |scene: &str| scene.lines().map(str::to_owned).collect();
    scenes.map(rows).collect()
}

/// Returns whether `rows` contains rows with the suffixes `ends`, in that order.
fn appear_in_order(rows: &[String], ends: &[&str]) -> bool {
    let mut rows = rows.iter();
    ends.iter().all(|end| rows.any(|row| row.ends_with(end)))
}

const THREE_MEMBERS: &str =
    "start 3 members seed 1\nwait until infra1 leads\nwait until entry 1 is applied at all";

#[test]
fn client_gets_response_after_write_commits() {
    let step = "put name joe via infra1\nwait until answer is OK";
    let scenes = scenes(THREE_MEMBERS, &[step]);
    let expected = [
        "0 member 1 leader 1",
        "500 asks A 1 put name joe",
        "500 gets A nothing",
        "member 1 leader 1 -joe",
        "member 1 leader 1 =joe",
        "gets A ok OK",
    ];
    assert!(appear_in_order(&scenes[0], &expected), "{:#?}", scenes[0]);
}

#[test]
fn message_to_crashed_member_is_lost_even_after_scene_end() {
    let first = "crash infra3\nput name joe via infra1\nwait 6ms";
    let scenes = scenes(THREE_MEMBERS, &[first, "wait until answer is OK"]);
    let sent = |to: u32| {
        let mut rows = scenes[0].iter();
        let way = format!("sends 1 {to} ");
        rows.find(|row| row.contains(&way))
            .unwrap_or_else(|| panic!("{:#?}", scenes[0]))
    };
    assert!(sent(3).contains(" lost ") && sent(2).contains(" request "));
}

#[test]
fn scene_lists_only_changes_of_its_step() {
    let steps = ["crash infra2\nwait 1ms", "crash infra3\nwait 1ms"];
    let scenes = scenes(THREE_MEMBERS, &steps);
    let crashes = |scene: &Vec<String>| scene.iter().filter(|row| row.contains("crashed")).count();
    assert_eq!(scenes.iter().map(crashes).collect::<Vec<_>>(), [1, 1]);
    let repeats_leader = scenes[1].iter().any(|row| row.contains("member 1 leader"));
    assert!(!repeats_leader, "unchanged since the first scene");
}

#[test]
fn a_member_that_was_removed_is_gone() {
    let step = "crash infra3\nremove infra3 via infra1\nwait until answer is OK";
    let rows = &scenes(THREE_MEMBERS, &[step])[0];
    let expected = ["member 3 crashed 1", "member 3 gone 0"];
    assert!(appear_in_order(rows, &expected), "{rows:#?}");
}

#[test]
fn scene_link_opens_run_at_scene_end_without_later_actions() {
    let restart = "restart infra2\nwait until infra2 is follower";
    let scenes = scenes(THREE_MEMBERS, &["crash infra2\nwait 1ms", restart]);
    let link = scenes[0].last().unwrap().strip_prefix("0 link ").unwrap();
    let mut session = Saved::from_text(link).unwrap().replay().unwrap();
    session.advance(3_000_000);
    let role = frame(&session).members[1].role;
    assert_eq!(role, RoleView::Crashed, "the link omits the restart");
}

#[test]
fn scene_continues_from_the_end_of_the_previous_one() {
    let steps = [
        "put name joe via infra1\nwait until answer is OK",
        "crash infra2 infra3\nwait 1ms",
    ];
    let scenes = faq_scenes(&lesson(THREE_MEMBERS, &steps)).unwrap();
    let [write, crash] = &scenes[..] else {
        panic!("{scenes:?}")
    };
    assert_eq!(write.last_answered_client.as_deref(), Some("A"));
    let client = &write.end_state.clients["A"];
    assert_eq!(client.outcome, ClientOutcome::Ok("OK".to_owned()));
    assert!(!client.was_answered_earlier && crash.end_state.clients["A"].was_answered_earlier);
    assert_eq!(crash.last_answered_client, None);
    assert_eq!(
        crash.end_state.leader().unwrap().latest_writes,
        [("joe".to_owned(), true)]
    );
    let crashed_counts = crash
        .keyframes
        .iter()
        .filter_map(|keyframe| match &keyframe.content {
            KeyframeContent::State(state) => Some(
                state
                    .members
                    .values()
                    .filter(|member| member.role == FaqRole::Crashed)
                    .count(),
            ),
            _ => None,
        });
    assert_eq!(
        crashed_counts.collect::<Vec<_>>(),
        [0, 2],
        "simultaneous changes share a keyframe"
    );
}

//! Where the buttons lead, whatever the learner does in between.

use super::{LESSON, parse, put, run_until_event, start_lesson};
use crate::{
    ForwardLabel, Guide, GuideEvent, Highlight, HighlightedText, Lesson, StepPhase, UiPart, play,
};
use quorum_cluster::{Action, ClientId};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// A lesson at its question.
fn start_at_question() -> (Guide, Session) {
    let (mut guide, mut session) = start_lesson(LESSON);
    guide.next(&mut session);
    (guide, session)
}

/// A lesson at its task.
fn start_at_task() -> (Guide, Session) {
    let (mut guide, mut session) = start_lesson(LESSON);
    guide.open_step(2, &mut session);
    (guide, session)
}

#[test]
fn guide_passes_through_reading_question_playback_and_task() {
    let (mut guide, mut session) = start_lesson(LESSON);
    assert_eq!(
        (guide.phase(), guide.forward_label()),
        (StepPhase::Reading, ForwardLabel::Next)
    );
    assert!(!guide.can_go_back());
    let leader = Highlight::Members(vec![NodeId(3)]);
    let highlights = [
        &leader,
        &Highlight::Messages,
        &Highlight::Part(UiPart::Timeline),
    ];
    assert_eq!(guide.highlights(), highlights);

    guide.next(&mut session);
    assert_eq!(
        (guide.phase(), guide.forward_label()),
        (StepPhase::Asking, ForwardLabel::Skip)
    );
    assert_eq!(guide.us_to_next_moment(&session), None);
    guide.answer(0, &mut session);
    assert_eq!(
        (guide.phase(), guide.forward_label()),
        (StepPhase::Playing, ForwardLabel::Skip)
    );
    assert!(guide.feedback().is_none(), "the run answers first");
    assert!(
        guide
            .us_to_next_moment(&session)
            .is_some_and(|us| us > 100_000)
    );

    assert_eq!(
        run_until_event(&mut guide, &mut session),
        Some(GuideEvent::Stopped)
    );
    assert_eq!(session.position(), guide.played_step().stop);
    assert_eq!(
        (guide.phase(), guide.forward_label()),
        (StepPhase::Stopped, ForwardLabel::GoOn)
    );
    let [Highlight::Members(candidate)] = guide.feedback().unwrap().halos else {
        panic!("{:?}", guide.feedback());
    };
    assert_ne!(candidate, &[NodeId(3)], "who campaigns at the stop");

    guide.next(&mut session);
    assert_eq!(
        (guide.phase(), guide.forward_label()),
        (StepPhase::GoingOn, ForwardLabel::Skip)
    );
    assert_eq!(
        run_until_event(&mut guide, &mut session),
        Some(GuideEvent::Opened)
    );
    assert_eq!((guide.step_index(), guide.phase()), (2, StepPhase::Doing));
    assert_eq!(guide.forward_label(), ForwardLabel::Skip);

    let new = session.world().leader().unwrap().id();
    put(&mut session, "name", new.0);
    assert_eq!(
        run_until_event(&mut guide, &mut session),
        Some(GuideEvent::Done)
    );
    assert_eq!(guide.phase(), StepPhase::Done { by_learner: true });
    assert!(!guide.is_exploring(&session));
    guide.next(&mut session);
    assert_eq!(
        (guide.phase(), guide.forward_label()),
        (StepPhase::Finished, ForwardLabel::NextLesson)
    );
    guide.next(&mut session);
    assert_eq!(guide.phase(), StepPhase::Finished);
}

#[test]
fn time_to_next_moment_skips_the_current_one() {
    let (mut guide, mut session) = start_at_question();
    guide.answer(0, &mut session);
    let moments = guide.played_step().moments.clone();
    assert!(!moments.is_empty());
    for moment in moments {
        session.seek_position(moment);
        assert_ne!(guide.us_to_next_moment(&session), Some(0));
    }
}

#[test]
fn time_passes_during_a_question_without_running_the_script() {
    let (mut guide, mut session) = start_at_question();
    let from = guide.played_step().from;
    assert_eq!(session.position(), from);
    assert_eq!(
        run_until_event(&mut guide, &mut session),
        Some(GuideEvent::Rested)
    );
    assert!(session.now() >= from.time.after(3_000_000));
    assert!(
        session
            .world()
            .member(NodeId(3))
            .unwrap()
            .server()
            .is_some()
    );
    assert!(!guide.is_exploring(&session));
    guide.answer(1, &mut session);
    assert_eq!(session.position(), from);
    assert_eq!(session.branches().count(), 1, "nobody has done anything");
}

#[test]
fn exploring_student_returns_to_the_same_position() {
    let (mut guide, mut session) = start_at_question();
    let from = guide.played_step().from;
    session.act(Action::Crash { member: NodeId(1) }).unwrap();
    assert!(guide.is_exploring(&session));
    guide.return_to_lesson(&mut session);
    assert_eq!(
        (session.position(), guide.phase()),
        (from, StepPhase::Asking)
    );
    assert!(!guide.is_exploring(&session));
    assert!(
        session
            .world()
            .member(NodeId(1))
            .unwrap()
            .server()
            .is_some()
    );
    assert_eq!(session.branches().count(), 3, "what was done is kept");

    session.seek_step(from.step - 10);
    assert!(
        guide.is_exploring(&session),
        "the words speak of another moment"
    );
    guide.next(&mut session);
    assert_eq!(session.position(), guide.played_step().from);
}

#[test]
fn acting_during_playback_starts_exploring_and_skips_the_stop() {
    let (mut guide, mut session) = start_at_question();
    guide.answer(0, &mut session);
    session.advance(10_000);
    assert!(!guide.is_exploring(&session));
    session.act(Action::Crash { member: NodeId(1) }).unwrap();
    assert!(guide.is_exploring(&session));
    assert_eq!(run_until_event(&mut guide, &mut session), None);
    guide.return_to_lesson(&mut session);
    assert_eq!(guide.phase(), StepPhase::Playing);
    assert_eq!(
        run_until_event(&mut guide, &mut session),
        Some(GuideEvent::Stopped)
    );
}

#[test]
fn skip_jumps_to_the_end_of_playback() {
    let (mut guide, mut session) = start_at_question();
    guide.answer(0, &mut session);
    guide.next(&mut session);
    assert_eq!(
        (guide.phase(), session.position()),
        (StepPhase::Stopped, guide.played_step().stop)
    );
    guide.next(&mut session);
    guide.next(&mut session);
    assert_eq!((guide.step_index(), guide.phase()), (2, StepPhase::Doing));
    guide.back(&mut session);
    assert_eq!((guide.step_index(), guide.phase()), (1, StepPhase::Asking));
    assert_eq!(guide.chosen_answer(), None);
    guide.next(&mut session);
    assert_eq!(guide.step_index(), 2, "a question can be skipped");
}

#[test]
fn back_leads_to_the_beginning_of_the_step_and_then_to_the_step_before() {
    let (mut guide, mut session) = start_at_question();
    guide.answer(0, &mut session);
    guide.next(&mut session);
    for (number, phase) in [
        (1, StepPhase::Asking),
        (0, StepPhase::Reading),
        (0, StepPhase::Reading),
    ] {
        guide.back(&mut session);
        assert_eq!((guide.step_index(), guide.phase()), (number, phase));
        assert_eq!(session.position(), guide.played_step().from);
    }
}

#[test]
fn show_me_solves_the_task_and_lists_its_actions() {
    let (mut guide, mut session) = start_at_task();
    guide.show_me(&mut session);
    assert_eq!(guide.phase(), StepPhase::Showing);
    let [put] = &guide.played_step().actions[..] else {
        panic!("{:?}", guide.played_step().actions);
    };
    assert!(matches!(put.action, Action::Request { .. }));
    assert_eq!(session.next_action().as_ref(), Some(put));
    assert_eq!(
        run_until_event(&mut guide, &mut session),
        Some(GuideEvent::Done)
    );
    assert_eq!(guide.phase(), StepPhase::Done { by_learner: false });
    assert_eq!(guide.goals_reached(), 1);
    assert_eq!(guide.solved_run(), None, "there is nothing to prove");
    assert_eq!(guide.forward_label(), ForwardLabel::Next);
}

#[test]
fn show_me_marks_a_goal_only_once_the_script_reaches_it() {
    for (script, reached) in [
        ("put name joe via leader", 1),
        ("put nam joe via leader", 0),
    ] {
        let text = format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members seed 7\nwait until leader\n```\n\
             ## Write\n```do\nshow write\ngoal value name = joe at leader\n```\n```quorum\n{script}\nwait 1s\n```\n"
        );
        let lesson = Lesson::parse(&text).unwrap();
        let (mut session, played) = play(&lesson).unwrap();
        let mut guide = Guide::new(lesson, played, &mut session);
        guide.show_me(&mut session);
        assert_eq!(guide.goals_reached(), 0);
        session.advance(500_000);
        guide.poll(&mut session);
        assert_eq!(
            (guide.phase(), guide.goals_reached()),
            (StepPhase::Showing, reached)
        );
        guide.next(&mut session);
        assert_eq!(guide.goals_reached(), reached, "{script}");
    }
}

#[test]
fn task_allows_undo_and_retry() {
    let (mut guide, mut session) = start_at_task();
    put(&mut session, "nam", 1);
    assert_eq!(run_until_event(&mut guide, &mut session), None);
    assert!(session.undo());
    assert!(!guide.is_exploring(&session));
    put(&mut session, "name", 1);
    assert!(!guide.is_exploring(&session));
    assert_eq!(
        run_until_event(&mut guide, &mut session),
        Some(GuideEvent::Done)
    );
    let done = guide.solved_run().unwrap();
    let last = done.actions.last().unwrap();
    assert!(last.step > guide.played_step().from.step && done.end.step > last.step);

    let (mut guide, mut session) = start_at_task();
    session.seek_step(20);
    put(&mut session, "name", 1);
    assert!(
        guide.is_exploring(&session),
        "this is not the run of the task"
    );
    assert_eq!(run_until_event(&mut guide, &mut session), None);
}

#[test]
fn transient_goal_is_detected_between_polls() {
    let lesson = LESSON.replace("goal value name = joe at new", "goal any is pre-candidate");
    let lesson = lesson.replace("put name joe via leader\n", "time-out infra2\nwait 1s\n");
    let lesson = lesson.replace("wait until value name = joe at running\n", "");
    let (mut guide, mut session) = start_lesson(&lesson);
    guide.open_step(2, &mut session);
    session
        .act(Action::TimeOutNow { member: NodeId(2) })
        .unwrap();
    session.advance(2_000_000);
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::Done));
    assert!(guide.solved_run().unwrap().end.time < session.now());
}

#[test]
fn ui_parts_appear_when_mentioned_and_stay_visible() {
    let (mut guide, mut session) = start_lesson(LESSON);
    assert_eq!(guide.visible_parts(), [UiPart::Timeline]);
    guide.open_step(2, &mut session);
    assert_eq!(
        guide.visible_parts(),
        [UiPart::Write, UiPart::Log, UiPart::Timeline]
    );
    guide.open_step(0, &mut session);
    assert_eq!(guide.visible_parts(), [UiPart::Timeline]);
}

#[test]
fn lesson_continues_after_its_branch_is_deleted() {
    let (mut guide, mut session) = start_at_task();
    put(&mut session, "name", 1);
    let lesson = session.branches().next().unwrap().id;
    session.delete_branch(lesson).unwrap();
    guide.next(&mut session);
    assert_eq!(guide.phase(), StepPhase::Finished);
    guide.back(&mut session);
    assert_eq!(session.position(), guide.played_step().from);
}

#[test]
fn language_can_change_mid_lesson() {
    let (mut guide, mut session) = start_at_question();
    guide.answer(1, &mut session);
    run_until_event(&mut guide, &mut session);
    let highlights: Vec<Highlight> = guide.highlights().into_iter().cloned().collect();
    let position = session.position();
    let english = "Yes: [this one](#candidate:1) asks [the old leader](#old), too.";
    let other = "Sim: também [ao antigo líder](#old) pede o voto [este aqui](#candidate:1).";
    assert!(guide.translate(parse(&LESSON.replace(english, other))));
    assert_eq!(session.position(), position);
    assert!(
        guide.highlights().into_iter().eq(highlights.iter().rev()),
        "in the order of the words"
    );
    assert!(!guide.translate(parse(&LESSON.replace("seed 7", "seed 8"))));
}

#[test]
fn resume_restores_task_progress() {
    let (mut guide, mut session) = start_at_task();
    put(&mut session, "other", 1);
    session.advance(50_000);
    assert_eq!(guide.poll(&mut session), None);
    let position = session.position();
    let mut again = session.save().replay().unwrap();
    let mut resumed = Guide::resume(parse(LESSON), 2, &mut again).unwrap();
    assert_eq!(
        (resumed.phase(), again.position()),
        (StepPhase::Doing, position)
    );
    assert!(!resumed.is_exploring(&again));
    assert_eq!(
        again.branches().count(),
        2,
        "the lesson's and the learner's"
    );
    put(&mut again, "name", 1);
    assert_eq!(
        run_until_event(&mut resumed, &mut again),
        Some(GuideEvent::Done)
    );
    let actions = resumed.solved_run().unwrap().actions.iter();
    let since = actions.filter(|action| action.step > resumed.played_step().from.step);
    assert_eq!(since.count(), 2);

    let (_, session) = start_at_question();
    let mut again = session.save().replay().unwrap();
    Guide::resume(parse(LESSON), 1, &mut again).unwrap();
    assert_eq!(again.branches().count(), 2, "as before");

    let mut elsewhere = session.save().replay().unwrap();
    let changed = parse(&LESSON.replace("seed 7", "seed 8"));
    let resumed = Guide::resume(changed, 1, &mut elsewhere).unwrap();
    assert_eq!(elsewhere.position(), resumed.played_step().from);
    assert_eq!(elsewhere.seed(), 8);
}

#[test]
fn goals_are_reached_one_after_the_other() {
    let goals = "goal infra2 is crashed | Down.\ngoal infra2 is running | Up.\n";
    let lesson = LESSON.replace("goal value name = joe at new\n", goals);
    let lesson = lesson.replace(
        "put name joe via leader\n",
        "crash infra2\nrestart infra2\n",
    );
    let lesson = lesson.replace("wait until value name = joe at running\n", "");
    let (mut guide, mut session) = start_lesson(&lesson);
    guide.open_step(2, &mut session);
    assert_eq!((guide.poll(&mut session), guide.goals_reached()), (None, 0));
    session.act(Action::Crash { member: NodeId(2) }).unwrap();
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::Reached));
    assert_eq!(guide.goals_reached(), 1);
    assert_eq!(run_until_event(&mut guide, &mut session), None);
    session.act(Action::Restart { member: NodeId(2) }).unwrap();
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::Done));
    assert_eq!(guide.goals_reached(), 2);
}

#[test]
fn hints_are_revealed_one_at_a_time_with_their_highlights() {
    let (mut guide, _) = {
        let lesson = LESSON.replace("hint Second.", "hint Ask [infra1](#infra1).");
        let (mut guide, mut session) = start_lesson(&lesson);
        assert!(!guide.reveal_hint(), "there is no task yet");
        guide.open_step(2, &mut session);
        (guide, session)
    };
    assert!(guide.revealed_hints().is_empty());
    assert!(guide.reveal_hint() && guide.highlights().is_empty());
    assert!(guide.reveal_hint() && !guide.reveal_hint());
    assert_eq!(guide.revealed_hints().len(), 2);
    assert_eq!(guide.highlights(), [&Highlight::Members(vec![NodeId(1)])]);
}

#[test]
fn a_hint_belongs_to_the_goal_above_it() {
    let goals = "goal infra2 is crashed | Down.\ngoal infra2 is running | Up.\n";
    let script = |lesson: String| {
        let lesson = lesson.replace(
            "put name joe via leader\n",
            "crash infra2\nrestart infra2\n",
        );
        lesson.replace("wait until value name = joe at running\n", "")
    };
    let texts = |guide: &Guide| -> Vec<String> {
        let hints = guide.revealed_hints();
        let text =
            |hint: &HighlightedText<'_>| hint.text.spans().map(|span| span.text.as_str()).collect();
        hints.iter().map(text).collect()
    };
    let hints = "hint First.\nhint Second.\n";
    let task = format!("goal value name = joe at new\n{hints}");
    let (first, second) = goals.split_once('\n').unwrap();
    let apart = LESSON.replace(
        &task,
        &format!("{first}\nhint First.\n{second}hint Second.\n"),
    );
    let (mut guide, mut session) = start_lesson(&script(apart));
    guide.open_step(2, &mut session);
    assert!(guide.reveal_hint() && !guide.reveal_hint());
    assert_eq!(texts(&guide), ["First."]);
    session.act(Action::Crash { member: NodeId(2) }).unwrap();
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::Reached));
    assert!(guide.revealed_hints().is_empty(), "what is done needs none");
    assert!(guide.reveal_hint());
    assert_eq!(texts(&guide), ["Second."]);

    let together = LESSON.replace(&task, &format!("{goals}{hints}"));
    let (mut guide, mut session) = start_lesson(&script(together));
    guide.open_step(2, &mut session);
    assert!(guide.reveal_hint());
    session.act(Action::Crash { member: NodeId(2) }).unwrap();
    guide.poll(&mut session);
    assert!(guide.reveal_hint() && !guide.reveal_hint());
    assert_eq!(
        texts(&guide),
        ["First.", "Second."],
        "as in lessons of before"
    );
    guide.open_step(2, &mut session);
    assert!(
        guide.revealed_hints().is_empty(),
        "who begins again is told nothing"
    );
}

#[test]
fn time_is_frozen_until_the_condition_holds_or_it_is_advanced() {
    let goal = "goal value name = joe at new\n";
    let until =
        "still until answer to put name joe is pending and answer to put nam joe is pending\n";
    let lesson = LESSON.replace(goal, &format!("{until}{goal}"));
    let lesson = lesson.replace(
        "put name joe via leader\n",
        "put nam joe via leader\nput name joe via leader as B\n",
    );
    assert_eq!(crate::check(&parse(&lesson)), []);
    let (mut guide, mut session) = start_lesson(&lesson);
    guide.open_step(2, &mut session);
    put(&mut session, "name", 1);
    assert_eq!((guide.poll(&mut session), guide.is_frozen()), (None, true));
    let other = Action::Request {
        client: ClientId(3),
        member: NodeId(2),
        request: Request::put("nam".to_owned(), "joe"),
    };
    session.act(other).unwrap();
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::Moved));
    assert!(!guide.is_frozen());
    assert_eq!(
        run_until_event(&mut guide, &mut session),
        Some(GuideEvent::Done)
    );

    guide.back(&mut session);
    assert!(guide.is_frozen(), "it begins anew");
    session.advance(10);
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::Moved));

    let late = lesson.replace(
        "put nam joe via leader\n",
        "put nam joe via leader\nwait 5ms\n",
    );
    let lints = crate::check(&parse(&late));
    assert!(lints[0].message.contains("time is frozen"), "{lints:?}");
}

#[test]
fn finished_lesson_keeps_the_student_run() {
    let (mut guide, mut session) = start_at_task();
    put(&mut session, "name", 1);
    assert_eq!(
        run_until_event(&mut guide, &mut session),
        Some(GuideEvent::Done)
    );
    let position = (session.current_branch(), session.position());
    guide.next(&mut session);
    assert_eq!(guide.phase(), StepPhase::Finished);
    assert_eq!((session.current_branch(), session.position()), position);
    assert!(!guide.is_exploring(&session));
    session.seek_step(10);
    assert!(guide.is_exploring(&session));
    guide.return_to_lesson(&mut session);
    assert_eq!((session.current_branch(), session.position()), position);
}

#[test]
fn student_run_stays_reachable_for_one_step_after_a_task() {
    let lesson = format!("{LESSON}## Read on\nWords.\n## The end\nWords.\n");
    let (mut guide, mut session) = start_lesson(&lesson);
    guide.open_step(2, &mut session);
    assert!(!guide.has_student_run());
    put(&mut session, "name", 1);
    assert_eq!(
        run_until_event(&mut guide, &mut session),
        Some(GuideEvent::Done)
    );
    let position = (session.current_branch(), session.position());
    guide.next(&mut session);
    assert!(guide.has_student_run() && !guide.is_exploring(&session));
    assert_eq!(session.position(), guide.played_step().from);
    guide.show_student_run(&mut session);
    assert_eq!((session.current_branch(), session.position()), position);
    assert!(guide.is_exploring(&session));
    guide.return_to_lesson(&mut session);
    assert_eq!(session.position(), guide.played_step().from);
    guide.next(&mut session);
    assert!(!guide.has_student_run(), "once is enough");
}

#[test]
fn acting_after_the_last_step_is_not_exploring() {
    let (mut guide, mut session) = start_at_task();
    guide.next(&mut session);
    session.act(Action::Crash { member: NodeId(2) }).unwrap();
    assert!(!guide.is_exploring(&session));
}

#[test]
fn reading_auto_pauses_before_the_cluster_state_changes() {
    let text = "---
title: T
minutes: 1
learn: L.
---
```quorum
start 3 members seed 7
wait until leader
crash leader
wait 50ms
```
## Nobody leads
Who will be the next?
";
    let (mut guide, mut session) = start_lesson(text);
    let roles = |session: &Session| -> Vec<_> {
        let servers = session
            .world()
            .members()
            .filter_map(|member| member.server());
        servers
            .map(|server| (server.node().role(), server.node().term()))
            .collect()
    };
    let before = roles(&session);
    assert_eq!(
        run_until_event(&mut guide, &mut session),
        Some(GuideEvent::Rested)
    );
    assert!(session.position() > guide.played_step().from);
    assert_eq!(roles(&session), before, "nobody asks for votes yet");
    session.advance(1_700);
    assert_ne!(roles(&session), before, "it was about to");
    assert_eq!(guide.poll(&mut session), None, "who wants to see more does");
    assert!(!guide.is_exploring(&session));
}

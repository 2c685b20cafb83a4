//! Tests of lesson navigation: phases, buttons, hints, resuming and free exploration.

use super::{LESSON, assert_next_event, parse, put, run_until_event, start_lesson};
use crate::{ForwardLabel, Guide, GuideEvent, Highlight, StepPhase, UiPart};
use quorum_cluster::{Action, ClientId};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// Starts a lesson and opens its third step, which is the task in [`LESSON`] and its variants.
fn start_at_task(source: &str) -> (Guide, Session) {
    let (mut guide, mut session) = start_lesson(source);
    guide.open_step(2, &mut session);
    (guide, session)
}

fn start_at_question() -> (Guide, Session) {
    let (mut guide, mut session) = start_lesson(LESSON);
    guide.next(&mut session);
    (guide, session)
}

/// Replaces the solution script of the task in a variant of [`LESSON`].
fn with_solution(source: &str, script: &str) -> String {
    let source = source.replace("put name joe via leader\n", script);
    source.replace("wait until value name = joe at running\n", "")
}

fn is_running(session: &Session, member: u64) -> bool {
    let member = session.world().member(NodeId(member)).unwrap();
    member.server().is_some()
}

#[track_caller]
fn assert_phase(guide: &Guide, phase: StepPhase, label: ForwardLabel) {
    assert_eq!((guide.phase(), guide.forward_label()), (phase, label));
}

#[test]
fn guide_passes_through_reading_question_playback_and_task() {
    let (mut guide, mut session) = start_lesson(LESSON);
    assert_phase(&guide, StepPhase::Reading, ForwardLabel::Next);
    assert!(!guide.can_go_back());
    let leader = Highlight::Members(vec![NodeId(3)]);
    let timeline = Highlight::Part(UiPart::Timeline);
    let highlights = [&leader, &Highlight::Messages, &timeline];
    assert_eq!(guide.highlights(), highlights);

    guide.next(&mut session);
    assert_phase(&guide, StepPhase::Asking, ForwardLabel::Skip);
    assert_eq!(guide.us_until_key_moment(&session), None);
    guide.choose_answer(0, &mut session);
    assert_phase(&guide, StepPhase::Playing, ForwardLabel::Skip);
    assert!(guide.feedback().is_none(), "feedback waits for the stop");
    assert!(guide.us_until_key_moment(&session).unwrap() > 100_000);

    assert_next_event(&mut guide, &mut session, GuideEvent::PlaybackStopped);
    assert_eq!(session.position(), guide.played_step().stop);
    assert_phase(&guide, StepPhase::Stopped, ForwardLabel::Continue);
    let [Highlight::Members(candidate)] = guide.feedback().unwrap().highlights else {
        panic!("{:?}", guide.feedback());
    };
    assert_ne!(candidate, &[NodeId(3)], "resolved at the stop position");

    guide.next(&mut session);
    assert_phase(&guide, StepPhase::Continuing, ForwardLabel::Skip);
    assert_next_event(&mut guide, &mut session, GuideEvent::StepOpened);
    assert_eq!((guide.step_index(), guide.phase()), (2, StepPhase::Solving));
    assert_eq!(guide.forward_label(), ForwardLabel::Skip);

    let new = session.world().leader().unwrap().id();
    put(&mut session, "name", new.0);
    assert_next_event(&mut guide, &mut session, GuideEvent::TaskCompleted);
    assert_eq!(guide.phase(), StepPhase::Done { by_student: true });
    assert!(!guide.is_exploring(&session));
    guide.next(&mut session);
    assert_phase(&guide, StepPhase::Finished, ForwardLabel::NextLesson);
    guide.next(&mut session);
    assert_eq!(guide.phase(), StepPhase::Finished);
}

#[test]
fn time_to_next_moment_skips_the_current_one() {
    let (mut guide, mut session) = start_at_question();
    guide.choose_answer(0, &mut session);
    let moments = guide.played_step().key_moments.clone();
    assert!(!moments.is_empty());
    for moment in moments {
        session.seek_position(moment);
        assert_ne!(guide.us_until_key_moment(&session), Some(0));
    }
}

#[test]
fn time_passes_during_a_question_without_running_the_script() {
    let (mut guide, mut session) = start_at_question();
    let from = guide.played_step().start;
    assert_eq!(session.position(), from);
    assert_next_event(&mut guide, &mut session, GuideEvent::AutoPaused);
    assert!(session.now() >= from.time.after(3_000_000));
    assert!(is_running(&session, 3));
    assert!(!guide.is_exploring(&session));
    guide.choose_answer(1, &mut session);
    assert_eq!(session.position(), from);
    assert_eq!(session.branches().count(), 1, "the sandbox is deleted");
}

#[test]
fn exploring_student_returns_to_the_same_position() {
    let (mut guide, mut session) = start_at_question();
    let from = guide.played_step().start;
    session.act(Action::Crash { member: NodeId(1) }).unwrap();
    assert!(guide.is_exploring(&session));
    guide.return_to_lesson(&mut session);
    assert_eq!(session.position(), from);
    assert_eq!(guide.phase(), StepPhase::Asking);
    assert!(!guide.is_exploring(&session));
    assert!(is_running(&session, 1));
    assert_eq!(session.branches().count(), 3, "the used branch is kept");

    session.seek_step(from.step - 10);
    assert!(guide.is_exploring(&session), "rewound to before the step");
    guide.next(&mut session);
    assert_eq!(session.position(), guide.played_step().start);
}

#[test]
fn acting_during_playback_starts_exploring_and_skips_the_stop() {
    let (mut guide, mut session) = start_at_question();
    guide.choose_answer(0, &mut session);
    session.advance(10_000);
    assert!(!guide.is_exploring(&session));
    session.act(Action::Crash { member: NodeId(1) }).unwrap();
    assert!(guide.is_exploring(&session));
    assert_eq!(run_until_event(&mut guide, &mut session), None);
    guide.return_to_lesson(&mut session);
    assert_eq!(guide.phase(), StepPhase::Playing);
    assert_next_event(&mut guide, &mut session, GuideEvent::PlaybackStopped);
}

#[test]
fn skip_jumps_to_the_end_of_playback() {
    let (mut guide, mut session) = start_at_question();
    guide.choose_answer(0, &mut session);
    guide.next(&mut session);
    assert_eq!(guide.phase(), StepPhase::Stopped);
    assert_eq!(session.position(), guide.played_step().stop);
    guide.next(&mut session);
    guide.next(&mut session);
    assert_eq!((guide.step_index(), guide.phase()), (2, StepPhase::Solving));
    guide.back(&mut session);
    assert_eq!((guide.step_index(), guide.phase()), (1, StepPhase::Asking));
    assert_eq!(guide.chosen_answer(), None);
    guide.next(&mut session);
    assert_eq!(guide.step_index(), 2, "a question can be skipped");
}

#[test]
fn back_leads_to_the_beginning_of_the_step_and_then_to_the_step_before() {
    let (mut guide, mut session) = start_at_question();
    guide.choose_answer(0, &mut session);
    guide.next(&mut session);
    for (number, phase) in [
        (1, StepPhase::Asking),
        (0, StepPhase::Reading),
        (0, StepPhase::Reading),
    ] {
        guide.back(&mut session);
        assert_eq!((guide.step_index(), guide.phase()), (number, phase));
        assert_eq!(session.position(), guide.played_step().start);
    }
}

#[test]
fn show_me_solves_the_task_and_lists_its_actions() {
    let (mut guide, mut session) = start_at_task(LESSON);
    guide.play_solution(&mut session);
    assert_eq!(guide.phase(), StepPhase::Demonstrating);
    let [put] = &guide.played_step().actions[..] else {
        panic!("{:?}", guide.played_step().actions);
    };
    assert!(matches!(put.action, Action::Request { .. }));
    assert_eq!(session.next_action().as_ref(), Some(put));
    assert_next_event(&mut guide, &mut session, GuideEvent::TaskCompleted);
    assert_eq!(guide.phase(), StepPhase::Done { by_student: false });
    assert_eq!(guide.goals_reached(), 1);
    assert_eq!(guide.solved_run(), None, "there is nothing to submit");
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
        let (mut guide, mut session) = start_lesson(&text);
        guide.play_solution(&mut session);
        assert_eq!(guide.goals_reached(), 0);
        session.advance(500_000);
        guide.poll(&mut session);
        assert_eq!(guide.phase(), StepPhase::Demonstrating);
        assert_eq!(guide.goals_reached(), reached);
        guide.next(&mut session);
        assert_eq!(guide.goals_reached(), reached, "{script}");
    }
}

#[test]
fn task_allows_undo_and_retry() {
    let (mut guide, mut session) = start_at_task(LESSON);
    put(&mut session, "nam", 1);
    assert_eq!(run_until_event(&mut guide, &mut session), None);
    assert!(session.undo());
    assert!(!guide.is_exploring(&session));
    put(&mut session, "name", 1);
    assert!(!guide.is_exploring(&session));
    assert_next_event(&mut guide, &mut session, GuideEvent::TaskCompleted);
    let done = guide.solved_run().unwrap();
    let last = done.actions.last().unwrap();
    assert!(last.step > guide.played_step().start.step && done.end.step > last.step);

    let (mut guide, mut session) = start_at_task(LESSON);
    session.seek_step(20);
    put(&mut session, "name", 1);
    assert!(guide.is_exploring(&session), "forked before the task");
    assert_eq!(run_until_event(&mut guide, &mut session), None);
}

#[test]
fn transient_goal_is_detected_between_polls() {
    let lesson = LESSON.replace("goal value name = joe at new", "goal any is pre-candidate");
    let lesson = with_solution(&lesson, "time-out infra2\nwait 1s\n");
    let (mut guide, mut session) = start_at_task(&lesson);
    let member = NodeId(2);
    session.act(Action::TimeOutNow { member }).unwrap();
    session.advance(2_000_000);
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::TaskCompleted));
    assert!(guide.solved_run().unwrap().end.time < session.now());
}

#[test]
fn ui_parts_appear_when_mentioned_and_stay_visible() {
    let (mut guide, mut session) = start_lesson(LESSON);
    assert_eq!(guide.visible_parts(), [UiPart::Timeline]);
    guide.open_step(2, &mut session);
    let parts = [UiPart::Write, UiPart::Log, UiPart::Timeline];
    assert_eq!(guide.visible_parts(), parts);
    guide.open_step(0, &mut session);
    assert_eq!(guide.visible_parts(), [UiPart::Timeline]);
}

#[test]
fn lesson_continues_after_its_branch_is_deleted() {
    let (mut guide, mut session) = start_at_task(LESSON);
    put(&mut session, "name", 1);
    let lesson = session.branches().next().unwrap().id;
    session.delete_branch(lesson).unwrap();
    guide.next(&mut session);
    assert_eq!(guide.phase(), StepPhase::Finished);
    guide.back(&mut session);
    assert_eq!(session.position(), guide.played_step().start);
}

#[test]
fn language_can_change_mid_lesson() {
    let (mut guide, mut session) = start_at_question();
    guide.choose_answer(1, &mut session);
    run_until_event(&mut guide, &mut session);
    let highlights: Vec<Highlight> = guide.highlights().into_iter().cloned().collect();
    let position = session.position();
    let english = "Yes: [this one](#candidate:1) asks [the old leader](#old), too.";
    let other = "Sim: também [ao antigo líder](#old) pede o voto [este aqui](#candidate:1).";
    assert_eq!(
        guide.switch_translation(parse(&LESSON.replace(english, other)), &mut session),
        crate::SwitchOutcome::Continued
    );
    assert_eq!(session.position(), position);
    let is_reversed = guide.highlights().into_iter().eq(highlights.iter().rev());
    assert!(is_reversed, "highlights follow the order of the text");
    assert_eq!(
        guide.switch_translation(parse(&LESSON.replace("seed 7", "seed 8")), &mut session),
        crate::SwitchOutcome::Rejected
    );
}

#[test]
fn resume_restores_task_progress() {
    let (mut guide, mut session) = start_at_task(LESSON);
    put(&mut session, "other", 1);
    session.advance(50_000);
    assert_eq!(guide.poll(&mut session), None);
    let position = session.position();
    let mut again = session.save().replay().unwrap();
    let mut resumed = Guide::resume(parse(LESSON), 2, &mut again).unwrap();
    assert_eq!(resumed.phase(), StepPhase::Solving);
    assert_eq!(again.position(), position);
    assert!(!resumed.is_exploring(&again));
    assert_eq!(again.branches().count(), 2, "the lesson and the sandbox");
    put(&mut again, "name", 1);
    assert_next_event(&mut resumed, &mut again, GuideEvent::TaskCompleted);
    let actions = resumed.solved_run().unwrap().actions.iter();
    let since = actions.filter(|action| action.step > resumed.played_step().start.step);
    assert_eq!(since.count(), 2);

    let (_, session) = start_at_question();
    let mut again = session.save().replay().unwrap();
    Guide::resume(parse(LESSON), 1, &mut again).unwrap();
    assert_eq!(again.branches().count(), 2, "resuming adds no branch");

    let mut elsewhere = session.save().replay().unwrap();
    let changed = parse(&LESSON.replace("seed 7", "seed 8"));
    let resumed = Guide::resume(changed, 1, &mut elsewhere).unwrap();
    assert_eq!(elsewhere.position(), resumed.played_step().start);
    assert_eq!(elsewhere.seed(), 8);
}

#[test]
fn goals_are_reached_one_after_the_other() {
    let goals = "goal infra2 is crashed | Down.\ngoal infra2 is running | Up.\n";
    let lesson = LESSON.replace("goal value name = joe at new\n", goals);
    let lesson = with_solution(&lesson, "crash infra2\nrestart infra2\n");
    let (mut guide, mut session) = start_at_task(&lesson);
    assert_eq!((guide.poll(&mut session), guide.goals_reached()), (None, 0));
    session.act(Action::Crash { member: NodeId(2) }).unwrap();
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::GoalReached));
    assert_eq!(guide.goals_reached(), 1);
    assert_eq!(run_until_event(&mut guide, &mut session), None);
    session.act(Action::Restart { member: NodeId(2) }).unwrap();
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::TaskCompleted));
    assert_eq!(guide.goals_reached(), 2);
}

#[test]
fn hints_are_revealed_one_at_a_time_with_their_highlights() {
    let lesson = LESSON.replace("hint Second.", "hint Ask [infra1](#infra1).");
    let (mut guide, mut session) = start_lesson(&lesson);
    assert!(!guide.reveal_hint(), "there is no task yet");
    guide.open_step(2, &mut session);
    assert!(guide.revealed_hints().is_empty());
    assert!(guide.reveal_hint() && guide.highlights().is_empty());
    assert!(guide.reveal_hint() && !guide.reveal_hint());
    assert_eq!(guide.revealed_hints().len(), 2);
    assert_eq!(guide.highlights(), [&Highlight::Members(vec![NodeId(1)])]);
}

#[test]
fn a_hint_belongs_to_the_goal_above_it() {
    let goals = "goal infra2 is crashed | Down.\ngoal infra2 is running | Up.\n";
    let solution = "crash infra2\nrestart infra2\n";
    let texts = |guide: &Guide| -> Vec<String> {
        let hints = guide.revealed_hints().into_iter();
        let texts = hints.map(|hint| hint.text.spans().map(|span| &*span.text).collect());
        texts.collect()
    };
    let hints = "hint First.\nhint Second.\n";
    let task = format!("goal value name = joe at new\n{hints}");
    let (first, second) = goals.split_once('\n').unwrap();
    let interleaved = format!("{first}\nhint First.\n{second}hint Second.\n");
    let apart = LESSON.replace(&task, &interleaved);
    let (mut guide, mut session) = start_at_task(&with_solution(&apart, solution));
    assert!(guide.reveal_hint() && !guide.reveal_hint());
    assert_eq!(texts(&guide), ["First."]);
    session.act(Action::Crash { member: NodeId(2) }).unwrap();
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::GoalReached));
    assert!(guide.revealed_hints().is_empty(), "the goal is reached");
    assert!(guide.reveal_hint());
    assert_eq!(texts(&guide), ["Second."]);

    let together = LESSON.replace(&task, &format!("{goals}{hints}"));
    let (mut guide, mut session) = start_at_task(&with_solution(&together, solution));
    assert!(guide.reveal_hint());
    session.act(Action::Crash { member: NodeId(2) }).unwrap();
    guide.poll(&mut session);
    assert!(guide.reveal_hint() && !guide.reveal_hint());
    assert_eq!(texts(&guide), ["First.", "Second."], "goals share hints");
    guide.open_step(2, &mut session);
    assert!(guide.revealed_hints().is_empty(), "a restart clears hints");
}

#[test]
fn time_is_frozen_until_the_condition_holds_or_it_is_advanced() {
    let goal = "goal value name = joe at new\n";
    let until =
        "still until answer to put name joe is pending and answer to put nam joe is pending\n";
    let lesson = LESSON.replace(goal, &format!("{until}{goal}"));
    let both_puts = "put nam joe via leader\nput name joe via leader as B\n";
    let lesson = lesson.replace("put name joe via leader\n", both_puts);
    assert_eq!(crate::check(&parse(&lesson)), []);
    let (mut guide, mut session) = start_at_task(&lesson);
    put(&mut session, "name", 1);
    assert_eq!((guide.poll(&mut session), guide.is_frozen()), (None, true));
    let other = Action::Request {
        client: ClientId(3),
        member: NodeId(2),
        request: Request::put("nam".to_owned(), "joe"),
    };
    session.act(other).unwrap();
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::Unfrozen));
    assert!(!guide.is_frozen());
    assert_next_event(&mut guide, &mut session, GuideEvent::TaskCompleted);

    guide.back(&mut session);
    assert!(guide.is_frozen(), "a restart freezes time again");
    session.advance(10);
    assert_eq!(guide.poll(&mut session), Some(GuideEvent::Unfrozen));

    let first_put = "put nam joe via leader\n";
    let late = lesson.replace(first_put, &format!("{first_put}wait 5ms\n"));
    let lints = crate::check(&parse(&late));
    assert!(lints[0].message.contains("time is frozen"), "{lints:?}");
}

#[test]
fn finished_lesson_keeps_the_student_run() {
    let (mut guide, mut session) = start_at_task(LESSON);
    put(&mut session, "name", 1);
    assert_next_event(&mut guide, &mut session, GuideEvent::TaskCompleted);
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
    let (mut guide, mut session) = start_at_task(&lesson);
    assert!(!guide.has_previous_attempt());
    put(&mut session, "name", 1);
    assert_next_event(&mut guide, &mut session, GuideEvent::TaskCompleted);
    let position = (session.current_branch(), session.position());
    guide.next(&mut session);
    assert!(guide.has_previous_attempt() && !guide.is_exploring(&session));
    assert_eq!(session.position(), guide.played_step().start);
    guide.show_previous_attempt(&mut session);
    assert_eq!((session.current_branch(), session.position()), position);
    assert!(guide.is_exploring(&session));
    guide.return_to_lesson(&mut session);
    assert_eq!(session.position(), guide.played_step().start);
    guide.next(&mut session);
    assert!(
        !guide.has_previous_attempt(),
        "it is offered for one step only"
    );
}

#[test]
fn acting_after_the_last_step_is_not_exploring() {
    let (mut guide, mut session) = start_at_task(LESSON);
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
        let members = session.world().members();
        let nodes = members.filter_map(|member| Some(member.server()?.node()));
        nodes.map(|node| (node.role(), node.term())).collect()
    };
    let before = roles(&session);
    assert_next_event(&mut guide, &mut session, GuideEvent::AutoPaused);
    assert!(session.position() > guide.played_step().start);
    assert_eq!(roles(&session), before, "no election has started yet");
    session.advance(1_700);
    assert_ne!(roles(&session), before, "the election was imminent");
    assert_eq!(guide.poll(&mut session), None, "it auto-pauses only once");
    assert!(!guide.is_exploring(&session));
}

//! Where the buttons lead, whatever the learner does in between.

use super::{LESSON, begin, put, read, watch};
use crate::{Forward, Guide, GuideEvent, Halo, Lesson, Part, Phase, Read, play};
use quorum_cluster::{Action, ClientId};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// A lesson at its question.
fn asked() -> (Guide, Session) {
    let (mut guide, mut session) = begin(LESSON);
    guide.next(&mut session);
    (guide, session)
}

/// A lesson at its task.
fn busy() -> (Guide, Session) {
    let (mut guide, mut session) = begin(LESSON);
    guide.open(2, &mut session);
    (guide, session)
}

#[test]
fn a_lesson_is_read_guessed_watched_and_done() {
    let (mut guide, mut session) = begin(LESSON);
    assert_eq!(
        (guide.phase(), guide.forward()),
        (Phase::Reading, Forward::Next)
    );
    assert!(!guide.can_go_back());
    let leader = Halo::Members(vec![NodeId(3)]);
    let halos = [&leader, &Halo::Messages, &Halo::Part(Part::Timeline)];
    assert_eq!(guide.halos(), halos);

    guide.next(&mut session);
    assert_eq!(
        (guide.phase(), guide.forward()),
        (Phase::Asking, Forward::Skip)
    );
    assert_eq!(guide.until_moment(&session), None);
    guide.answer(0, &mut session);
    assert_eq!(
        (guide.phase(), guide.forward()),
        (Phase::Playing, Forward::Skip)
    );
    assert!(guide.reply().is_none(), "the run answers first");
    assert!(guide.until_moment(&session).is_some_and(|us| us > 100_000));

    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Stopped));
    assert_eq!(session.position(), guide.place().stop);
    assert_eq!(
        (guide.phase(), guide.forward()),
        (Phase::Stopped, Forward::GoOn)
    );
    let [Halo::Members(candidate)] = guide.reply().unwrap().halos else {
        panic!("{:?}", guide.reply());
    };
    assert_ne!(candidate, &[NodeId(3)], "who campaigns at the stop");

    guide.next(&mut session);
    assert_eq!(
        (guide.phase(), guide.forward()),
        (Phase::GoingOn, Forward::Skip)
    );
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Opened));
    assert_eq!((guide.number(), guide.phase()), (2, Phase::Doing));
    assert_eq!(guide.forward(), Forward::Skip);

    let new = session.world().leader().unwrap().id();
    put(&mut session, "name", new.0);
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Done));
    assert_eq!(guide.phase(), Phase::Done { by_learner: true });
    assert!(!guide.is_exploring(&session));
    guide.next(&mut session);
    assert_eq!(
        (guide.phase(), guide.forward()),
        (Phase::Finished, Forward::NextLesson)
    );
    guide.next(&mut session);
    assert_eq!(guide.phase(), Phase::Finished);
}

#[test]
fn at_a_decisive_moment_the_next_one_is_announced() {
    let (mut guide, mut session) = asked();
    guide.answer(0, &mut session);
    let moments = guide.place().moments.clone();
    assert!(!moments.is_empty());
    for moment in moments {
        session.seek_position(moment);
        assert_ne!(guide.until_moment(&session), Some(0));
    }
}

#[test]
fn while_somebody_thinks_time_passes_and_the_story_waits() {
    let (mut guide, mut session) = asked();
    let from = guide.place().from;
    assert_eq!(session.position(), from);
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Rested));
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
fn whoever_wanders_off_is_exploring_and_comes_back_to_the_same_moment() {
    let (mut guide, mut session) = asked();
    let from = guide.place().from;
    session.act(Action::Crash { member: NodeId(1) }).unwrap();
    assert!(guide.is_exploring(&session));
    guide.come_back(&mut session);
    assert_eq!((session.position(), guide.phase()), (from, Phase::Asking));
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
    assert_eq!(session.position(), guide.place().from);
}

#[test]
fn whoever_acts_while_the_lesson_plays_is_exploring_and_it_does_not_stop_for_them() {
    let (mut guide, mut session) = asked();
    guide.answer(0, &mut session);
    session.advance(10_000);
    assert!(!guide.is_exploring(&session));
    session.act(Action::Crash { member: NodeId(1) }).unwrap();
    assert!(guide.is_exploring(&session));
    assert_eq!(watch(&mut guide, &mut session), None);
    guide.come_back(&mut session);
    assert_eq!(guide.phase(), Phase::Playing);
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Stopped));
}

#[test]
fn skip_leads_to_where_the_run_was_going() {
    let (mut guide, mut session) = asked();
    guide.answer(0, &mut session);
    guide.next(&mut session);
    assert_eq!(
        (guide.phase(), session.position()),
        (Phase::Stopped, guide.place().stop)
    );
    guide.next(&mut session);
    guide.next(&mut session);
    assert_eq!((guide.number(), guide.phase()), (2, Phase::Doing));
    guide.back(&mut session);
    assert_eq!((guide.number(), guide.phase()), (1, Phase::Asking));
    assert_eq!(guide.answered(), None);
    guide.next(&mut session);
    assert_eq!(guide.number(), 2, "a question can be skipped");
}

#[test]
fn back_leads_to_the_beginning_of_the_step_and_then_to_the_step_before() {
    let (mut guide, mut session) = asked();
    guide.answer(0, &mut session);
    guide.next(&mut session);
    for (number, phase) in [(1, Phase::Asking), (0, Phase::Reading), (0, Phase::Reading)] {
        guide.back(&mut session);
        assert_eq!((guide.number(), guide.phase()), (number, phase));
        assert_eq!(session.position(), guide.place().from);
    }
}

#[test]
fn the_lesson_does_the_task_and_says_what_it_does() {
    let (mut guide, mut session) = busy();
    guide.show_me(&mut session);
    assert_eq!(guide.phase(), Phase::Showing);
    let [put] = &guide.place().actions[..] else {
        panic!("{:?}", guide.place().actions);
    };
    assert!(matches!(put.action, Action::Request { .. }));
    assert_eq!(session.next_action().as_ref(), Some(put));
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Done));
    assert_eq!(guide.phase(), Phase::Done { by_learner: false });
    assert_eq!(guide.reached(), 1);
    assert_eq!(guide.done(), None, "there is nothing to prove");
    assert_eq!(guide.forward(), Forward::Next);
}

#[test]
fn a_goal_has_its_tick_when_the_story_has_reached_it_and_not_before() {
    for (story, reached) in [
        ("put name joe via leader", 1),
        ("put nam joe via leader", 0),
    ] {
        let text = format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members seed 7\nwait until leader\n```\n\
             ## Write\n```do\nshow write\ngoal value name = joe at leader\n```\n```quorum\n{story}\nwait 1s\n```\n"
        );
        let lesson = Lesson::parse(&text).unwrap();
        let (mut session, played) = play(&lesson).unwrap();
        let mut guide = Guide::new(lesson, played, &mut session);
        guide.show_me(&mut session);
        assert_eq!(guide.reached(), 0);
        session.advance(500_000);
        guide.watch(&mut session);
        assert_eq!((guide.phase(), guide.reached()), (Phase::Showing, reached));
        guide.next(&mut session);
        assert_eq!(guide.reached(), reached, "{story}");
    }
}

#[test]
fn in_a_task_one_may_go_back_and_try_again() {
    let (mut guide, mut session) = busy();
    put(&mut session, "nam", 1);
    assert_eq!(watch(&mut guide, &mut session), None);
    assert!(session.undo());
    assert!(!guide.is_exploring(&session));
    put(&mut session, "name", 1);
    assert!(!guide.is_exploring(&session));
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Done));
    let done = guide.done().unwrap();
    let last = done.actions.last().unwrap();
    assert!(last.step > guide.place().from.step && done.end.step > last.step);

    let (mut guide, mut session) = busy();
    session.seek_step(20);
    put(&mut session, "name", 1);
    assert!(
        guide.is_exploring(&session),
        "this is not the run of the task"
    );
    assert_eq!(watch(&mut guide, &mut session), None);
}

#[test]
fn a_goal_that_lasts_for_a_moment_is_seen_even_between_two_frames() {
    let lesson = LESSON.replace("goal value name = joe at new", "goal any is pre-candidate");
    let lesson = lesson.replace("put name joe via leader\n", "time-out infra2\nwait 1s\n");
    let lesson = lesson.replace("wait until value name = joe at running\n", "");
    let (mut guide, mut session) = begin(&lesson);
    guide.open(2, &mut session);
    session
        .act(Action::TimeOutNow { member: NodeId(2) })
        .unwrap();
    session.advance(2_000_000);
    assert_eq!(guide.watch(&mut session), Some(GuideEvent::Done));
    assert!(guide.done().unwrap().end.time < session.now());
}

#[test]
fn parts_come_when_a_step_speaks_of_them_and_stay() {
    let (mut guide, mut session) = begin(LESSON);
    assert_eq!(guide.parts(), [Part::Timeline]);
    guide.open(2, &mut session);
    assert_eq!(guide.parts(), [Part::Write, Part::Log, Part::Timeline]);
    guide.open(0, &mut session);
    assert_eq!(guide.parts(), [Part::Timeline]);
}

#[test]
fn a_lesson_whose_run_was_deleted_goes_on() {
    let (mut guide, mut session) = busy();
    put(&mut session, "name", 1);
    let lesson = session.branches().next().unwrap().id;
    session.delete_branch(lesson).unwrap();
    guide.next(&mut session);
    assert_eq!(guide.phase(), Phase::Finished);
    guide.back(&mut session);
    assert_eq!(session.position(), guide.place().from);
}

#[test]
fn the_language_can_change_in_the_middle() {
    let (mut guide, mut session) = asked();
    guide.answer(1, &mut session);
    watch(&mut guide, &mut session);
    let halos: Vec<Halo> = guide.halos().into_iter().cloned().collect();
    let here = session.position();
    let english = "Yes: [this one](#candidate:1) asks [the old leader](#old), too.";
    let other = "Sim: também [ao antigo líder](#old) pede o voto [este aqui](#candidate:1).";
    assert!(guide.translate(read(&LESSON.replace(english, other))));
    assert_eq!(session.position(), here);
    assert!(
        guide.halos().into_iter().eq(halos.iter().rev()),
        "in the order of the words"
    );
    assert!(!guide.translate(read(&LESSON.replace("seed 7", "seed 8"))));
}

#[test]
fn after_a_break_the_task_goes_on_where_it_was() {
    let (mut guide, mut session) = busy();
    put(&mut session, "other", 1);
    session.advance(50_000);
    assert_eq!(guide.watch(&mut session), None);
    let here = session.position();
    let mut again = session.save().replay().unwrap();
    let mut resumed = Guide::resume(read(LESSON), 2, &mut again).unwrap();
    assert_eq!((resumed.phase(), again.position()), (Phase::Doing, here));
    assert!(!resumed.is_exploring(&again));
    assert_eq!(
        again.branches().count(),
        2,
        "the lesson's and the learner's"
    );
    put(&mut again, "name", 1);
    assert_eq!(watch(&mut resumed, &mut again), Some(GuideEvent::Done));
    let actions = resumed.done().unwrap().actions.iter();
    let since = actions.filter(|action| action.step > resumed.place().from.step);
    assert_eq!(since.count(), 2);

    let (_, session) = asked();
    let mut again = session.save().replay().unwrap();
    Guide::resume(read(LESSON), 1, &mut again).unwrap();
    assert_eq!(again.branches().count(), 2, "as before");

    let mut elsewhere = session.save().replay().unwrap();
    let changed = read(&LESSON.replace("seed 7", "seed 8"));
    let resumed = Guide::resume(changed, 1, &mut elsewhere).unwrap();
    assert_eq!(elsewhere.position(), resumed.place().from);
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
    let (mut guide, mut session) = begin(&lesson);
    guide.open(2, &mut session);
    assert_eq!((guide.watch(&mut session), guide.reached()), (None, 0));
    session.act(Action::Crash { member: NodeId(2) }).unwrap();
    assert_eq!(guide.watch(&mut session), Some(GuideEvent::Reached));
    assert_eq!(guide.reached(), 1);
    assert_eq!(watch(&mut guide, &mut session), None);
    session.act(Action::Restart { member: NodeId(2) }).unwrap();
    assert_eq!(guide.watch(&mut session), Some(GuideEvent::Done));
    assert_eq!(guide.reached(), 2);
}

#[test]
fn hints_come_one_by_one_with_halos_of_their_own() {
    let (mut guide, _) = {
        let lesson = LESSON.replace("hint Second.", "hint Ask [infra1](#infra1).");
        let (mut guide, mut session) = begin(&lesson);
        assert!(!guide.hint(), "there is no task yet");
        guide.open(2, &mut session);
        (guide, session)
    };
    assert!(guide.hints().is_empty());
    assert!(guide.hint() && guide.halos().is_empty());
    assert!(guide.hint() && !guide.hint());
    assert_eq!(guide.hints().len(), 2);
    assert_eq!(guide.halos(), [&Halo::Members(vec![NodeId(1)])]);
}

#[test]
fn a_hint_belongs_to_the_goal_above_it() {
    let goals = "goal infra2 is crashed | Down.\ngoal infra2 is running | Up.\n";
    let story = |lesson: String| {
        let lesson = lesson.replace(
            "put name joe via leader\n",
            "crash infra2\nrestart infra2\n",
        );
        lesson.replace("wait until value name = joe at running\n", "")
    };
    let texts = |guide: &Guide| -> Vec<String> {
        let hints = guide.hints();
        let text = |hint: &Read<'_>| hint.text.spans().map(|span| span.text.as_str()).collect();
        hints.iter().map(text).collect()
    };
    let hints = "hint First.\nhint Second.\n";
    let task = format!("goal value name = joe at new\n{hints}");
    let (one, other) = goals.split_once('\n').unwrap();
    let apart = LESSON.replace(&task, &format!("{one}\nhint First.\n{other}hint Second.\n"));
    let (mut guide, mut session) = begin(&story(apart));
    guide.open(2, &mut session);
    assert!(guide.hint() && !guide.hint());
    assert_eq!(texts(&guide), ["First."]);
    session.act(Action::Crash { member: NodeId(2) }).unwrap();
    assert_eq!(guide.watch(&mut session), Some(GuideEvent::Reached));
    assert!(guide.hints().is_empty(), "what is done needs none");
    assert!(guide.hint());
    assert_eq!(texts(&guide), ["Second."]);

    let together = LESSON.replace(&task, &format!("{goals}{hints}"));
    let (mut guide, mut session) = begin(&story(together));
    guide.open(2, &mut session);
    assert!(guide.hint());
    session.act(Action::Crash { member: NodeId(2) }).unwrap();
    guide.watch(&mut session);
    assert!(guide.hint() && !guide.hint());
    assert_eq!(
        texts(&guide),
        ["First.", "Second."],
        "as in lessons of before"
    );
    guide.open(2, &mut session);
    assert!(guide.hints().is_empty(), "who begins again is told nothing");
}

#[test]
fn time_stands_until_everything_is_sent_or_somebody_lets_it_pass() {
    let goal = "goal value name = joe at new\n";
    let until =
        "still until answer to put name joe is pending and answer to put nam joe is pending\n";
    let lesson = LESSON.replace(goal, &format!("{until}{goal}"));
    let lesson = lesson.replace(
        "put name joe via leader\n",
        "put nam joe via leader\nput name joe via leader as B\n",
    );
    assert_eq!(crate::check(&read(&lesson)), []);
    let (mut guide, mut session) = begin(&lesson);
    guide.open(2, &mut session);
    put(&mut session, "name", 1);
    assert_eq!((guide.watch(&mut session), guide.is_still()), (None, true));
    let other = Action::Request {
        client: ClientId(3),
        member: NodeId(2),
        request: Request::put("nam".to_owned(), "joe"),
    };
    session.act(other).unwrap();
    assert_eq!(guide.watch(&mut session), Some(GuideEvent::Moved));
    assert!(!guide.is_still());
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Done));

    guide.back(&mut session);
    assert!(guide.is_still(), "it begins anew");
    session.advance(10);
    assert_eq!(guide.watch(&mut session), Some(GuideEvent::Moved));

    let late = lesson.replace(
        "put nam joe via leader\n",
        "put nam joe via leader\nwait 5ms\n",
    );
    let flaws = crate::check(&read(&late));
    assert!(flaws[0].message.contains("time is frozen"), "{flaws:?}");
}

#[test]
fn at_the_end_whoever_has_done_something_keeps_it() {
    let (mut guide, mut session) = busy();
    put(&mut session, "name", 1);
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Done));
    let here = (session.current_branch(), session.position());
    guide.next(&mut session);
    assert_eq!(guide.phase(), Phase::Finished);
    assert_eq!((session.current_branch(), session.position()), here);
    assert!(!guide.is_exploring(&session));
    session.seek_step(10);
    assert!(guide.is_exploring(&session));
    guide.come_back(&mut session);
    assert_eq!((session.current_branch(), session.position()), here);
}

#[test]
fn after_a_task_in_the_middle_the_run_of_the_learner_is_a_step_away() {
    let lesson = format!("{LESSON}## Read on\nWords.\n## The end\nWords.\n");
    let (mut guide, mut session) = begin(&lesson);
    guide.open(2, &mut session);
    assert!(!guide.has_own_run());
    put(&mut session, "name", 1);
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Done));
    let here = (session.current_branch(), session.position());
    guide.next(&mut session);
    assert!(guide.has_own_run() && !guide.is_exploring(&session));
    assert_eq!(session.position(), guide.place().from);
    guide.show_own_run(&mut session);
    assert_eq!((session.current_branch(), session.position()), here);
    assert!(guide.is_exploring(&session));
    guide.come_back(&mut session);
    assert_eq!(session.position(), guide.place().from);
    guide.next(&mut session);
    assert!(!guide.has_own_run(), "once is enough");
}

#[test]
fn at_the_end_everything_may_be_tried() {
    let (mut guide, mut session) = busy();
    guide.next(&mut session);
    session.act(Action::Crash { member: NodeId(2) }).unwrap();
    assert!(!guide.is_exploring(&session));
}

#[test]
fn while_somebody_reads_time_passes_for_as_long_as_the_words_are_true() {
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
    let (mut guide, mut session) = begin(text);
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
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Rested));
    assert!(session.position() > guide.place().from);
    assert_eq!(roles(&session), before, "nobody asks for votes yet");
    session.advance(1_700);
    assert_ne!(roles(&session), before, "it was about to");
    assert_eq!(
        guide.watch(&mut session),
        None,
        "who wants to see more does"
    );
    assert!(!guide.is_exploring(&session));
}

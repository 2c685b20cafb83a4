//! Tests of the lesson API as students and teachers use it, without a UI, and their shared helpers.

mod decision;
mod edition;
mod explain_prompt;
mod guide;
mod parser;
mod puzzle;
mod script_syntax;
mod shared_lesson;
mod submission;

use super::{Guide, GuideEvent, Lesson, play};
use quorum_cluster::{Action, ClientId};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// A lesson with one step of each kind. The leader is infra3.
const LESSON: &str = r#"---
title: The leader crashes
minutes: 4
learn: A cluster replaces a lost leader by itself.
---
```quorum
start 5 members seed 7
wait until leader
wait until entry 1 is applied at all
let old be leader
wait 20ms
```
## Look
The [**leader**](#old) sends *heartbeats* to `all`.
```look
messages, timeline
```
## Guess
```ask
What if it crashes?
- Nothing. | Look at [this one](#candidate:1).
+ The others choose. | Yes: [this one](#candidate:1) asks [the old leader](#old), too.
```
```quorum
crash old
wait until any is candidate
```
```quorum
wait until leader within 2s
let new be leader
```
## Do
Write a name.
```do
show write, log
goal value name = joe at new
hint First.
hint Second.
```
```quorum
put name joe via leader
wait until value name = joe at running
```
"#;

fn parse(text: &str) -> Lesson {
    Lesson::parse(text).unwrap_or_else(|errors| panic!("{}", errors.render("lesson")))
}

fn start_lesson(text: &str) -> (Guide, Session) {
    let lesson = parse(text);
    let (mut session, played) = play(&lesson).unwrap();
    (Guide::new(lesson, played, &mut session), session)
}

/// Advances time one animation frame at a time, as the UI does, until the guide emits an event or 3.4 s have passed.
fn run_until_event(guide: &mut Guide, session: &mut Session) -> Option<GuideEvent> {
    for _ in 0..2_000 {
        session.advance(1_700);
        let event = guide.poll(session);
        if event.is_some() {
            return event;
        }
    }
    None
}

#[track_caller]
fn assert_next_event(guide: &mut Guide, session: &mut Session, expected: GuideEvent) {
    assert_eq!(run_until_event(guide, session), Some(expected));
}

fn put(session: &mut Session, name: &str, member: u64) {
    let request = Action::Request {
        client: ClientId(2),
        member: NodeId(member),
        request: Request::put(name.to_owned(), "joe"),
    };
    session.act(request).unwrap();
}

//! Calls from the host page, with the loading of lessons and the events that they cause.

use super::*;
use crate::ui::browser::HostCall;
use crate::ui::pages::ReportedState;
use crate::ui::tools::lesson;
use serde_json::Value;

fn send_call(page: &mut Page, id: f64, method: &str, argument: &str) {
    page.enqueue_host_call(HostCall {
        id,
        method: method.to_owned(),
        argument: argument.to_owned(),
    });
}

fn take_responses(page: &mut Page) -> Vec<(f64, Result<Value, String>)> {
    page.take_effects(|effect| match effect {
        Effect::RespondToHost(id, answer) => Some((*id, answer.clone())),
        _ => None,
    })
}

#[test]
fn host_calls_are_answered_in_order_and_changes_become_events() {
    let mut page = Page::new(Session::new(WorldOptions::with_members(3), 7).unwrap());
    page.player.session.advance(3_000_000);
    page.refresh();
    let before = ReportedState::capture(&page);
    send_call(&mut page, 1.0, "act", "crash leader");
    send_call(&mut page, 2.0, "act", "crush leader");
    send_call(&mut page, 3.0, "seek", "soon");
    send_call(&mut page, 4.0, "recording", "");
    send_call(&mut page, 5.0, "dance", "");
    let answers = take_responses(&mut page);
    let ids: Vec<f64> = answers.iter().map(|(id, _)| *id).collect();
    assert_eq!(ids, [1.0, 2.0, 3.0, 4.0, 5.0]);
    assert_eq!(answers[0].1, Ok(Value::Null));
    let error = |index: usize| answers[index].1.clone().unwrap_err();
    assert!(error(1).contains("crash"), "{}", error(1));
    assert!(error(2).contains("1.5") && error(4).contains("recording"));
    assert!(matches!(&answers[3].1, Ok(Value::String(link)) if link.starts_with("#r=")));
    let events = before.diff_events(&ReportedState::capture(&page));
    let leader = events.iter().find(|(event, _)| *event == "leader").unwrap();
    assert_eq!(leader.1["member"], Value::Null);
}

#[test]
fn calls_made_while_a_lesson_loads_wait_and_apply_to_it() {
    let mut page = Page::new(Session::new(WorldOptions::with_members(3), 7).unwrap());
    let finish_load = |page: &mut Page, text: Result<String, String>| {
        let wanted = page.take_effects(|effect| match effect {
            Effect::Fetch(address, _) => Some(address.clone()),
            _ => None,
        });
        let from = wanted.last().unwrap().clone();
        page.update(lesson::Message::Loaded(from, text).into());
        page.process_host_calls();
        take_responses(page)
    };
    let lesson = std::fs::read_to_string("lessons/leader-crashes/en.md").unwrap();
    send_call(&mut page, 1.0, "load", "leader-crashes");
    send_call(&mut page, 2.0, "act", "crash leader");
    send_call(&mut page, 3.0, "step", "99");
    send_call(&mut page, 4.0, "step", "2");
    assert_eq!(take_responses(&mut page), []);
    let results = finish_load(&mut page, Ok(lesson));
    assert_eq!(results[0], (1.0, Ok(Value::Null)));
    assert_eq!(results[1], (2.0, Ok(Value::Null)));
    let error = results[2].1.clone().unwrap_err();
    assert!(error.contains("from 1 to 3"), "{error}");
    assert_eq!(results[3], (4.0, Ok(Value::Null)));

    send_call(&mut page, 5.0, "load", "keyz");
    let results = finish_load(&mut page, Err("404".to_owned()));
    assert!(matches!(&results[..], [(5.0, Err(message))] if message.contains("keyz")));
    send_call(&mut page, 6.0, "load", "#r=nothing");
    assert!(matches!(&take_responses(&mut page)[..], [(6.0, Err(_))]));
    send_call(&mut page, 7.0, "load", "#s=K0gsKsnMzwMA");
    let results = take_responses(&mut page);
    assert!(matches!(&results[..], [(7.0, Err(it))] if it.contains("script attribute")));
}

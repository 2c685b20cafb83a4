//! What a person reads who asks why.

use super::shown::written;
use super::*;
use crate::raft::{Index, Term};

#[test]
fn a_committed_entry_tells_how_and_ends_in_the_rule() {
    let (mut page, leader) = written(3);
    page.send(Navigation::Why(Some(Topic::Entry(Index(2), Term(1)))));
    let drawn = page.drawn();
    assert!(drawn.text(".verdict").starts_with("Durable after "));
    let facts = drawn.text(".told");
    for fact in [
        "client A sends the write to infra".to_owned(),
        "persists the entry, making it durable".to_owned(),
        format!("infra{leader} commits the entry"),
        "client A receives OK".to_owned(),
    ] {
        assert!(facts.contains(&fact), "{facts}");
    }
    let rule = drawn.text("[data-testid=why-rule]");
    assert!(rule.contains("majority of the voters") && rule.contains("§5.1"));
    assert_eq!(drawn.all(".cell.asked").len(), 3, "the column stands out");
}

#[test]
fn an_entry_and_its_command_wait_because_of_the_cut() {
    let mut page = page(5);
    let leader = page.until_leader();
    let near = if leader == 1 { 2 } else { 1 };
    page.advance(500_000);
    page.send(stage::Message::CutOff(vec![NodeId(leader), NodeId(near)]));
    page.ask_for(Verb::Put, "name", "joe", leader);
    page.until(|page| {
        page.has(&format!(
            ".logrow[data-member='{near}'] .cell[data-index='2'][data-state=stored]"
        ))
    });
    page.advance(30_000);
    page.send(Navigation::Why(Some(Topic::Entry(Index(2), Term(1)))));
    let drawn = page.drawn();
    let question = drawn.text("[data-testid=why-question]");
    assert_eq!(question, "Why is entry 2 not committed?");
    let facts = page.chain();
    let of_majority =
        format!("A commit needs acknowledgements from 3 of 5 voters; infra{leader} has 2 so far");
    assert!(facts.contains(&of_majority), "{facts}");
    assert_eq!(facts.matches(" is cut").count(), 3, "{facts}");
    assert_eq!(
        drawn.attribute("[data-testid=certainty]", "data-verdict"),
        "open"
    );
    assert_eq!(drawn.all(".future").len(), 10);

    let command = Navigation::Why(Some(Topic::Operation(OperationId(1))));
    page.send(command);
    let question = page.text("[data-testid=why-question]");
    assert_eq!(question, "Why is put name joe pending?");
    assert_eq!(
        page.drawn().texts(".why h2")[0],
        question,
        "the reason comes first"
    );
    page.until_answered();
    page.send(command);
    let question = page.text("[data-testid=why-question]");
    assert_eq!(question, "Why did put name joe fail?");
    // The others have elected a leader meanwhile, whose own entry has that place.
    let facts = page.chain();
    assert!(
        facts.contains("Entry 2 is permanently lost because a later leader's log has replaced it"),
        "{facts}"
    );
    assert!(facts.contains("never applied and never will be"), "{facts}");
}

#[test]
fn the_line_of_an_entry_begins_with_the_question_and_says_what_an_empty_entry_is() {
    let (mut page, _) = written(3);
    for (index, what) in [(1, "A no-op entry. "), (2, "put name joe")] {
        page.send(Navigation::Why(Some(Topic::Entry(Index(index), Term(1)))));
        let drawn = page.drawn();
        let question = format!("Why is entry {index} committed?");
        assert_eq!(drawn.texts(".why h2")[0], question);
        assert!(drawn.texts(".certainty p")[0].starts_with(what));
        assert!(!drawn.has(".why-chain"), "the line tells it");
    }
}

#[test]
fn an_entry_that_is_certain_says_why_it_is_not_committed() {
    let (mut page, leader) = written(3);
    page.ask_for(Verb::Put, "name", "ann", leader);
    page.until(|drawn| drawn.all("[data-certain=true]").len() == 3);
    page.send(Navigation::Why(Some(Topic::Entry(Index(3), Term(1)))));
    let drawn = page.drawn();
    assert!(drawn.text(".verdict").starts_with("Durable after "));
    let question = drawn.text("[data-testid=why-question]");
    assert_eq!(question, "Why is entry 3 not committed?");
    let facts = page.chain();
    assert!(
        facts.contains("A commit needs acknowledgements from 2 of 3 voters"),
        "{facts}"
    );
}

#[test]
fn keys_go_from_mark_to_mark_and_begin_at_the_playhead() {
    let (mut page, leader) = written(3);
    page.press(&["M"]);
    assert_eq!(page.run.question, None, "a first write has no mark");
    for _ in 2..=12 {
        page.ask_for(Verb::Put, "name", "ann", leader);
        page.advance(200_000);
    }
    let selects = |page: &mut Page, key: &str, id: u64| {
        page.press(&[key]);
        assert_eq!(page.run.question, Some(Topic::Operation(OperationId(id))));
        let drawn = page.drawn();
        assert!(drawn.has(".tl-selected") && drawn.has(".certainty"));
    };
    for (key, id) in [("M", 12), ("M", 11), ("m", 12), ("m", 12)] {
        selects(&mut page, key, id);
    }
    assert_eq!(
        page.text("[data-testid=time-told]"),
        "No more matching events in that direction."
    );
    let fourth = page.run.session.summary().requests()[3];
    for (key, id) in [("m", 5), ("M", 4)] {
        page.run.go_to(fourth.called.after(100_000));
        page.press(&["y"]);
        selects(&mut page, key, id);
    }
    let told = |page: &Page| page.text("[data-testid=time-told]");
    assert!(told(&page).contains("put name ann · "), "{}", told(&page));
    page.press(&[" "]);
    assert_eq!(told(&page), "");
}

#[test]
fn without_a_majority_the_crashes_explain_that_nobody_leads() {
    let (mut page, leader) = written(3);
    let other = if leader == 1 { 2 } else { 1 };
    for member in [leader, other] {
        page.press(&[&member.to_string(), "c"]);
    }
    assert_eq!(page.drawn().vital("writes"), "unavailable for 0 ms");
    assert!(
        !page.drawn().has("[data-vital=can-lose]"),
        "there is nothing to lose"
    );
    page.press(&["y"]);
    assert_eq!(page.drawn().buttons("Why is there no leader?").len(), 1);
    page.send(Navigation::Why(Some(Topic::Leader)));
    let facts = page.chain();
    let few = "At most 1 of 3 voters are running and connected; the quorum is 2";
    assert!(facts.contains(few), "{facts}");
    assert!(facts.contains(&format!("infra{other} crashed")), "{facts}");
}

#[test]
fn entry_card_closes_when_the_view_changes_and_on_escape() {
    use crate::raft::{Index, Term};
    use crate::ui::tools::log::{Hovered, Message};
    let (mut page, _) = written(3);
    let entry = Hovered {
        index: Index(1),
        term: Term(1),
        at: (10, 10),
    };
    let has_card =
        |page: &Page| crate::ui::tools::log::card(&page.tools.log) != yew::Html::default();
    for keys in [&["Escape"][..], &["2", "b", "b"]] {
        page.send(Message::Hover(Some(entry)));
        assert!(has_card(&page));
        page.press(keys);
        assert!(!has_card(&page), "{keys:?}");
    }
}

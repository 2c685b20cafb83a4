//! What a person reads who asks why.

use super::rendering::page_after_put;
use super::*;
use crate::raft::{Index, Term};

#[test]
fn committed_entry_is_explained_by_its_events_and_the_rule() {
    let (mut page, leader) = page_after_put(3);
    page.send(Navigation::Explain(Some(Topic::Entry(Index(2), Term(1)))));
    let dom = page.dom();
    assert!(dom.text(".verdict").starts_with("Durable after "));
    let text = dom.text(".told");
    for part in [
        "client A sends the write to infra".to_owned(),
        "persists the entry, making it durable".to_owned(),
        format!("infra{leader} commits the entry"),
        "client A receives OK".to_owned(),
    ] {
        assert!(text.contains(&part), "{text}");
    }
    let rule = dom.text("[data-testid=why-rule]");
    assert!(rule.contains("majority of the voters") && rule.contains("§5.1"));
    assert_eq!(
        dom.find_all(".cell.asked").len(),
        3,
        "the column stands out"
    );
}

#[test]
fn pending_entry_and_request_are_explained_by_the_partition() {
    let mut page = new_page(5);
    let leader = page.await_leader();
    let near = if leader == 1 { 2 } else { 1 };
    page.advance(500_000);
    page.send(stage::Message::Isolate(vec![NodeId(leader), NodeId(near)]));
    page.send_request(Verb::Put, "name", "joe", leader);
    page.run_until(|page| {
        page.has(&format!(
            ".logrow[data-member='{near}'] .cell[data-index='2'][data-state=stored]"
        ))
    });
    page.advance(30_000);
    page.send(Navigation::Explain(Some(Topic::Entry(Index(2), Term(1)))));
    let dom = page.dom();
    let question = dom.text("[data-testid=why-question]");
    assert_eq!(question, "Why is entry 2 not committed?");
    let text = page.why_chain_text();
    let of_majority =
        format!("A commit needs acknowledgements from 3 of 5 voters; infra{leader} has 2 so far");
    assert!(text.contains(&of_majority), "{text}");
    assert_eq!(text.matches(" is cut").count(), 3, "{text}");
    assert_eq!(
        dom.attribute("[data-testid=certainty]", "data-verdict"),
        "open"
    );
    assert_eq!(dom.find_all(".future").len(), 10);

    let command = Navigation::Explain(Some(Topic::Operation(OperationId(1))));
    page.send(command);
    let question = page.text("[data-testid=why-question]");
    assert_eq!(question, "Why is put name joe pending?");
    assert_eq!(
        page.dom().texts(".why h2")[0],
        question,
        "the reason comes first"
    );
    page.await_response();
    page.send(command);
    let question = page.text("[data-testid=why-question]");
    assert_eq!(question, "Why did put name joe fail?");
    // The others have elected a leader meanwhile, whose own entry has that place.
    let text = page.why_chain_text();
    assert!(
        text.contains("Entry 2 is permanently lost because a later leader's log has replaced it"),
        "{text}"
    );
    assert!(text.contains("never applied and never will be"), "{text}");
}

#[test]
fn entry_explanation_starts_with_the_query_and_describes_a_no_op() {
    let (mut page, _) = page_after_put(3);
    for (index, prefix) in [(1, "A no-op entry. "), (2, "put name joe")] {
        page.send(Navigation::Explain(Some(Topic::Entry(
            Index(index),
            Term(1),
        ))));
        let dom = page.dom();
        let question = format!("Why is entry {index} committed?");
        assert_eq!(dom.texts(".why h2")[0], question);
        assert!(dom.texts(".certainty p")[0].starts_with(prefix));
        assert!(!dom.has(".why-chain"), "the line tells it");
    }
}

#[test]
fn certain_entry_explains_why_it_is_not_committed() {
    let (mut page, leader) = page_after_put(3);
    page.send_request(Verb::Put, "name", "ann", leader);
    page.run_until(|dom| dom.find_all("[data-certain=true]").len() == 3);
    page.send(Navigation::Explain(Some(Topic::Entry(Index(3), Term(1)))));
    let dom = page.dom();
    assert!(dom.text(".verdict").starts_with("Durable after "));
    let question = dom.text("[data-testid=why-question]");
    assert_eq!(question, "Why is entry 3 not committed?");
    let text = page.why_chain_text();
    assert!(
        text.contains("A commit needs acknowledgements from 2 of 3 voters"),
        "{text}"
    );
}

#[test]
fn shortcuts_step_between_request_markers_from_the_playhead() {
    let (mut page, leader) = page_after_put(3);
    page.press_keys(&["M"]);
    assert_eq!(page.player.why_topic, None, "a first write has no mark");
    for _ in 2..=12 {
        page.send_request(Verb::Put, "name", "ann", leader);
        page.advance(200_000);
    }
    let selects = |page: &mut Page, key: &str, id: u64| {
        page.press_keys(&[key]);
        assert_eq!(
            page.player.why_topic,
            Some(Topic::Operation(OperationId(id)))
        );
        let dom = page.dom();
        assert!(dom.has(".tl-selected") && dom.has(".certainty"));
    };
    for (key, id) in [("M", 12), ("M", 11), ("m", 12), ("m", 12)] {
        selects(&mut page, key, id);
    }
    assert_eq!(
        page.text("[data-testid=time-told]"),
        "No more matching events in that direction."
    );
    let fourth = page.player.session.summary().requests()[3];
    for (key, id) in [("m", 5), ("M", 4)] {
        page.player.seek_time(fourth.called.after(100_000));
        page.press_keys(&["y"]);
        selects(&mut page, key, id);
    }
    let status = |page: &Page| page.text("[data-testid=time-told]");
    assert!(
        status(&page).contains("put name ann · "),
        "{}",
        status(&page)
    );
    page.press_keys(&[" "]);
    assert_eq!(status(&page), "");
}

#[test]
fn crashed_majority_explains_the_missing_leader() {
    let (mut page, leader) = page_after_put(3);
    let other = if leader == 1 { 2 } else { 1 };
    for member in [leader, other] {
        page.press_keys(&[&member.to_string(), "c"]);
    }
    assert_eq!(page.dom().header_stat("writes"), "unavailable for 0 ms");
    assert!(
        !page.dom().has("[data-vital=can-lose]"),
        "there is nothing to lose"
    );
    page.press_keys(&["y"]);
    assert_eq!(page.dom().buttons_named("Why is there no leader?").len(), 1);
    page.send(Navigation::Explain(Some(Topic::Leader)));
    let text = page.why_chain_text();
    let few = "At most 1 of 3 voters are running and connected; the quorum is 2";
    assert!(text.contains(few), "{text}");
    assert!(text.contains(&format!("infra{other} crashed")), "{text}");
}

#[test]
fn entry_card_closes_when_the_view_changes_and_on_escape() {
    use crate::raft::{Index, Term};
    use crate::ui::tools::log::{HoveredEntry, Message};
    let (mut page, _) = page_after_put(3);
    let entry = HoveredEntry {
        index: Index(1),
        term: Term(1),
        anchor: (10, 10),
    };
    let has_card = |page: &Page| {
        crate::ui::tools::log::render_tooltip(&page.tools.log) != yew::Html::default()
    };
    for keys in [&["Escape"][..], &["2", "b", "b"]] {
        page.send(Message::Hover(Some(entry)));
        assert!(has_card(&page));
        page.press_keys(keys);
        assert!(!has_card(&page), "{keys:?}");
    }
}

//! Tests of the *Why?* explanations of log entries, requests and a missing leader.

use super::rendering::page_after_put;
use super::*;
use crate::ui::tools::{inspector, log};
use quorum_raft::{Index, Term};

const DETAILS: inspector::Message = inspector::Message::Why(inspector::why::Message::ToggleDetails);

#[test]
fn committed_entry_is_explained_by_its_events_and_the_rule() {
    let (mut page, leader) = page_after_put(3);
    page.explain(Topic::Entry(Index(2), Term(1)));
    assert!(!page.dom().has(".certainty"));
    page.send(DETAILS);
    let dom = page.dom();
    assert!(dom.text(".verdict").starts_with("Durable after "));
    let text = dom.text(".told");
    assert_contains(&text, "client A sends the write to infra");
    assert_contains(&text, "persists the entry, making it durable");
    assert_contains(&text, &format!("infra{leader} commits the entry"));
    assert_contains(&text, "client A receives OK");
    let rule = dom.text("[data-testid=why-rule]");
    assert!(rule.contains("majority of the voters") && rule.contains("§5.2, §5.3"));
    assert_eq!(dom.count(".cell.asked"), 3, "the column is highlighted");
}

#[test]
fn pending_entry_and_request_are_explained_by_the_partition() {
    let mut page = new_page(5);
    let leader = page.await_leader();
    let near = if leader == 1 { 2 } else { 1 };
    page.advance(500_000);
    page.cut_off(vec![NodeId(leader), NodeId(near)]);
    page.send_request(ClientCommand::Write, "name", "joe", leader);
    let persisted =
        format!(".logrow[data-member='{near}'] .cell[data-index='2'][data-state=stored]");
    page.run_until(|dom| dom.has(&persisted));
    page.advance(30_000);
    page.explain(Topic::Entry(Index(2), Term(1)));
    assert!(!page.dom().has(".certainty"));
    page.send(DETAILS);
    let dom = page.dom();
    let question = dom.text("[data-testid=why-question]");
    assert_eq!(question, "Why is entry 2 not committed?");
    let text = page.why_chain_text();
    let of_majority =
        format!("A commit needs acknowledgements from 3 of 5 voters; infra{leader} has 2 so far");
    assert!(text.contains(&of_majority), "{text}");
    assert_eq!(text.matches(" is cut").count(), 3, "{text}");
    let verdict = dom.attribute("[data-testid=certainty]", "data-verdict");
    assert_eq!(verdict, "open");
    assert_eq!(dom.count(".future"), 10);

    page.explain(Topic::Operation(OperationId(1)));
    let question = page.text("[data-testid=why-question]");
    assert_eq!(question, "Why is put name joe pending?");
    let headings = page.dom().texts(".why h2");
    assert_eq!(headings[0], question, "the reason comes first");
    page.await_response();
    page.explain(Topic::Operation(OperationId(1)));
    let question = page.text("[data-testid=why-question]");
    assert_eq!(question, "Why did put name joe fail?");
    // Meanwhile the majority side has elected a leader, whose no-op entry has the same index.
    let text = page.why_chain_text();
    let lost = "Entry 2 is permanently lost: a later leader's log is now durable without it";
    assert_contains(&text, lost);
    assert_contains(&text, "never applied and never will be");
}

#[test]
fn entry_explanation_starts_with_the_query_and_describes_a_no_op() {
    let (mut page, _) = page_after_put(3);
    page.send(DETAILS);
    for (index, question, prefix) in [
        (1, "What is a no-op entry for?", "A no-op entry. "),
        (2, "Why are 2 of 3 enough?", "put name joe"),
    ] {
        page.explain(Topic::Entry(Index(index), Term(1)));
        let dom = page.dom();
        assert_eq!(dom.texts(".why h2")[0], question);
        assert!(dom.texts(".certainty p")[0].starts_with(prefix));
        assert!(!dom.has(".why-chain"), "the milestones replace the chain");
    }
}

#[test]
fn certain_entry_explains_why_it_is_not_committed() {
    let (mut page, leader) = page_after_put(3);
    page.send_request(ClientCommand::Write, "name", "ann", leader);
    page.run_until(|dom| dom.count("[data-certain=true]") == 3);
    page.explain(Topic::Entry(Index(3), Term(1)));
    page.send(DETAILS);
    let dom = page.dom();
    assert!(dom.text(".verdict").starts_with("Durable after "));
    let question = dom.text("[data-testid=why-question]");
    assert_eq!(question, "Why is entry 3 not committed?");
    let text = page.why_chain_text();
    assert_contains(&text, "A commit needs acknowledgements from 2 of 3 voters");
}

#[test]
fn shortcuts_step_between_request_markers_from_the_playhead() {
    let (mut page, leader) = page_after_put(3);
    page.press_keys(&["M"]);
    assert_eq!(page.player.why.topic(), None, "a first write has no marker");
    for _ in 2..=12 {
        page.send_request(ClientCommand::Write, "name", "ann", leader);
        page.advance(200_000);
    }
    let selects = |page: &mut Page, key: &str, id: u64| {
        page.press_keys(&[key]);
        let expected = Topic::Operation(OperationId(id));
        assert_eq!(page.player.why.topic(), Some(expected));
        let dom = page.dom();
        assert!(dom.has(".tl-selected") && dom.has(".why-details"));
    };
    for (key, id) in [("M", 12), ("M", 11), ("m", 12), ("m", 12)] {
        selects(&mut page, key, id);
    }
    let status = |page: &Page| page.text("[data-testid=time-told]");
    assert_eq!(status(&page), "No more matching events in that direction.");
    let fourth = page.player.session.summary().requests()[3];
    for (key, id) in [("m", 5), ("M", 4)] {
        page.player.seek_time(fourth.called.after(100_000));
        page.press_keys(&["y"]);
        selects(&mut page, key, id);
    }
    assert_contains(&status(&page), "put name ann · ");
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
    assert!(!page.dom().has("[data-vital=can-lose]"), "quorum is lost");
    page.press_keys(&["y"]);
    assert_eq!(
        page.text("[data-testid=why-question]"),
        "Why is there no quorum?"
    );
    page.send(Navigation::Explain(None));
    assert_eq!(page.dom().buttons_named("Why is there no leader?").len(), 1);
    page.explain(Topic::Leader);
    let text = page.why_chain_text();
    let few = "At most 1 of 3 voters are running and connected; the quorum is 2";
    assert!(text.contains(few), "{text}");
    assert!(text.contains(&format!("infra{other} crashed")), "{text}");
}

#[test]
fn entry_card_closes_when_the_view_changes_and_on_escape() {
    let (mut page, _) = page_after_put(3);
    let entry = log::HoveredEntry {
        index: Index(1),
        term: Term(1),
        anchor_position: (10, 10),
    };
    let has_card = |page: &Page| log::view_tooltip(&page.tools.log) != yew::Html::default();
    for keys in [&["Escape"][..], &["2", "b", "b"]] {
        page.send(log::Message::Hover(Some(entry)));
        assert!(has_card(&page));
        page.press_keys(keys);
        assert!(!has_card(&page), "{keys:?}");
    }
}

#[test]
fn answer_pauses_the_workbench_and_follows_the_sentence() {
    let (mut page, leader) = page_after_put(3);
    page.advance(600_000);
    page.player.playback.is_playing = true;
    page.send(Navigation::ExplainStatusLine);
    assert!(!page.player.playback.is_playing);
    let question = |page: &Page| page.text("[data-testid=why-question]");
    assert_eq!(question(&page), format!("Why is infra{leader} the leader?"));
    page.press_keys(&[&leader.to_string(), "c", "y"]);
    assert_eq!(question(&page), "Why do the followers wait for a timeout?");
    page.player.session.undo();
    page.refresh();
    assert_eq!(question(&page), format!("Why is infra{leader} the leader?"));
    page.player.try_action(
        quorum_cluster::Action::StallDisk { member: NodeId(1) },
        ViewId::Stage,
    );
    page.refresh();
    assert!(
        !page.dom().has(".say-why, [data-testid=why-question]"),
        "an injected fault needs no explanation"
    );
}

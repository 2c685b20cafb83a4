//! Tests of the playground with the preset *Basic Raft (Figure 2)*.

use super::*;

fn visit() -> Harness {
    let mut visit = Harness::new();
    visit.page = embed(&[("paper", "")]);
    visit.render();
    visit
}

#[test]
fn timers_race_for_several_seconds_before_the_first_election() {
    let mut visit = visit();
    assert_eq!(visit.dom.member_roles(), ["follower"; 5]);
    assert!(!visit.dom.has(".pg-tour, .pg-guides, .cell"));
    let seconds = visit.wait_for(STATUS_LINE, "S3 is a candidate in term 1");
    assert!((3.0..8.0).contains(&seconds), "{seconds}");
    visit.wait_for(STATUS_LINE, "leader of term 1");
    assert!(quorum_view::playground::supports_session(
        &visit.page.player.session
    ));
    for button in ["more", "fewer"] {
        visit.click(button);
        assert!(visit.page.player.session.world().uses_paper_preset());
        assert_eq!(visit.page.position(), Position::START);
    }
}

#[test]
fn read_says_at_once_that_the_leader_has_committed_nothing() {
    let mut visit = visit();
    visit.wait_for(STATUS_LINE, "leader of term 1");
    visit.click("read-a");
    visit.assert_shows(
        STATUS_LINE,
        "S3 has committed nothing in term 1. That is why §8 adds a no-op entry.",
    );
    assert!(visit.wait_for(STATUS_LINE, "The read timed out. S3 has committed nothing") < 12.0);
    visit.click("write-a");
    visit.wait_for(".pg-response", "OK");
    visit.click("read-a");
    visit.wait_for(STATUS_LINE, "has read");
}

#[test]
fn repeated_elections_of_a_minority_dont_delay_a_timeout() {
    let mut visit = visit();
    visit.wait_for(STATUS_LINE, "leader of term 1");
    let via = visit.page.tools.client.settings.endpoint(A).0;
    for member in [3, 1, 2, 4].into_iter().filter(|it| *it != via).take(3) {
        visit.toggle_power(member);
    }
    visit.click("write-a");
    let seconds = visit.wait_for(".pg-response", "Timed out");
    assert!(seconds < 15.0, "{seconds}");
}

#[test]
fn paper_with_an_experiment_is_an_error() {
    let page = embed(&[("paper", ""), ("experiment", "unknown")]);
    assert_contains(&page.navigator.errors()[0], "Try ?playground&paper.");
}

#[test]
fn tour_leads_from_a_shared_run_back_to_the_usual_home_page() {
    let mut visit = Harness::new();
    visit.page.start_paper_cluster();
    visit.click("view:logs");
    assert_eq!(visit.dom.count(".pg-guides > button"), 1);
    visit.send(Play::RestartTour);
    assert!(visit.dom.has(".pg-tour") && !visit.dom.has(".pg-preset"));
    visit.click("network");
    assert_eq!(
        visit.page.tools.playground.notice, None,
        "the logs have no line to draw"
    );
    visit.send(tools::experiments::Message::Start("race".to_owned()));
    assert!(visit.dom.has(".stage"));
}

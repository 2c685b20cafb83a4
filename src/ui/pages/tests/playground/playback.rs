//! Tests of pausing, stepping, the rewind slider and *Undo*.

use super::*;
use quorum_view::playground::EventTrack;

#[test]
fn actions_in_a_pause_show_at_once_and_wait_for_play() {
    let mut visit = Harness::new();
    visit.click("play");
    let now = visit.page.player.session.now();
    ["write-a", "write-b"]
        .into_iter()
        .for_each(|it| visit.click(it));
    [1, 4].into_iter().for_each(|it| visit.toggle_power(it));
    visit.wait(2.0);
    assert_eq!(visit.page.player.session.now(), now);
    assert_eq!(visit.dom.texts(".flight[role=button]"), ["ann", "bob"]);
    assert_eq!(visit.dom.count(".member[data-role=crashed]"), 2);
    assert_eq!(visit.suggested_buttons(), ["play"]);
    visit.click("play");
    assert!(!visit.suggested_buttons().contains(&"play"));
    visit.wait_for(".first .pg-response", "OK");
    visit.wait_for(".second .pg-response", "OK");

    visit.click("play");
    visit.send(Play::Reset);
    assert_eq!(visit.speed_label(), "paused");
}

#[test]
fn one_step_decides_whether_a_write_survives_the_leaders_crash() {
    for (steps, state) in [(1, "Lost: forwarded to a crashed leader"), (2, "Committed")] {
        let mut visit = Harness::new();
        visit.click("write-a");
        (0..steps).for_each(|_| visit.click("step-forward"));
        visit.click("crash");
        visit.page.advance(4_000_000);
        assert_eq!(visit.page.text(".request-state"), state);
    }
}

#[test]
fn steps_reach_back_to_the_first_election_and_say_when_they_end() {
    let mut visit = Harness::new();
    visit.click("step-forward");
    visit.assert_shows(".pg-notice", "Nothing new happens");
    (0..25).for_each(|_| visit.click("step-back"));
    visit.assert_shows(".pg-notice", "start of the run");
    assert_eq!(visit.dom.member_roles(), ["follower"; 5]);
    visit.click("step-forward");
    visit.assert_shows(STATUS_LINE, "pre-vote");
    assert_eq!(visit.dom.text(".pg-notice"), "");
    visit.click("write-b");
    visit.assert_shows(".pg-response", "bob: Waiting");
}

#[test]
fn slider_gives_a_write_room_however_long_the_cluster_idles() {
    let mut page = Page::new_playground(false, true);
    page.advance(30_000_000);
    page.send(Client::Send(A, ClientCommand::Write));
    let sent = page.player.session.now();
    page.advance(30_000_000);
    let track = EventTrack::new(&page.player.session, None);
    let [start, end] = [sent, sent.after(50_000)].map(|it| track.percent_at(it));
    assert!(end - start > 15.0, "{start} to {end}");
    assert_eq!(track.action_markers, [start]);
    assert_eq!(
        [0.0, start, 100.0].map(|it| track.time_at(it).0),
        [0, sent.0, page.position().time.0]
    );
    assert_eq!(
        page.dom()
            .attribute(".pg-marks path", "d")
            .matches('M')
            .count(),
        1
    );
}

#[test]
fn action_in_the_past_names_the_replaced_ones_and_undo_restores_them() {
    let mut visit = Harness::new();
    let before = visit.page.player.session.now();
    for button in ["write-a", "write-b"] {
        visit.wait(0.5);
        visit.click(button);
    }
    let recording = visit.page.player.session.recording();
    visit.send(Play::Seek(before));
    visit.send(Navigation::Select(CommandTarget::Member(NodeId(1)), false));
    visit.click("crash");
    assert!(!visit.dom.has(".detail-card"), "it would cover the notice");
    visit.toggle_power(1);
    visit.assert_shows(".pg-notice", "replaced 2 later actions");
    visit.click("play");
    visit.wait(1.0);
    visit.send(Play::Undo);
    let session = &visit.page.player.session;
    assert_eq!(
        (session.recording(), session.now()),
        (recording.clone(), before)
    );
    assert_eq!(visit.dom.text(".pg-notice"), "");

    visit.page.advance(1_000_000);
    visit.send(Play::Seek(recording.end.time));
    visit.click("crash");
    assert_eq!(visit.dom.text(".pg-notice"), "", "no action came later");
}

#[test]
fn rewinding_past_a_crash_undoes_the_clients_failover() {
    let mut visit = Harness::new();
    visit.toggle_power(2);
    visit.assert_shows(".second option[selected]", "via infra1");
    visit.click("step-back");
    visit.assert_shows(".second option[selected]", "via infra2");
}

#[test]
fn last_step_without_a_quorum_says_that_elections_keep_failing() {
    let mut visit = Harness::new();
    (1..=3).for_each(|id| visit.toggle_power(id));
    (0..4).for_each(|_| visit.click("step-forward"));
    visit.assert_shows(".pg-notice", "only repeat campaigns");
}

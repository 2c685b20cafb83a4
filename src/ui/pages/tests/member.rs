//! *Be this member* in the workbench.

use super::shown::written;
use super::*;
use crate::ui::tools::knowledge;

/// A follower of a cluster with `name=joe`, and its leader.
fn follower() -> (Page, u64, u64) {
    let (mut page, leader) = written(5);
    let me = leader % 5 + 1;
    page.press(&[" ", &me.to_string()]);
    assert_eq!(page.text(".action-bar .be"), "View as this member");
    page.send(Navigation::Be);
    (page, me, leader)
}

#[test]
fn one_button_shows_what_a_member_knew_when_it_voted() {
    let (mut page, me, leader) = follower();
    assert_eq!(
        page.text("#know-who [selected]"),
        format!("You are infra{me}")
    );
    assert_eq!(page.drawn().texts(".has .cell"), ["no-op", "name=joe"]);
    assert_eq!(page.drawn().texts(".has .cloth"), ["state unknown"; 4]);
    assert_eq!(page.drawn().buttons("Jump to your vote").len(), 1);
    page.send(knowledge::Message::Vote);
    assert!(
        page.text(".mail")
            .starts_with(&format!("infra{leader} vote?"))
    );
    assert_eq!(
        page.text("[data-testid=deed]"),
        format!("infra{me} votes for infra{leader} in term 1")
    );
    assert!(!page.drawn().has(".has .cell"));

    let voted = page.run.session.position();
    page.press(&["Escape"]);
    assert_eq!(
        (page.drawn().roles().len(), page.run.session.position()),
        (5, voted)
    );
}

#[test]
fn the_page_does_not_change_when_the_others_crash() {
    let (mut page, me, _) = follower();
    let before = page.source();
    for other in (1..=5).filter(|other| *other != me) {
        page.send(Control::Switch(Command::Crash, NodeId(other)));
    }
    assert_eq!(page.run.session.world().leader().map(|it| it.id()), None);
    for key in ["y", "s", "x", "w", "/", "l", "n", "N"] {
        page.press(&[key]);
        assert_eq!(page.source(), before, "{key}");
    }
}

#[test]
fn keys_step_through_the_messages_of_the_member_and_choose_another() {
    let (mut page, _, leader) = follower();
    for key in ["ArrowRight", "ArrowRight", "ArrowLeft"] {
        let before = page.run.session.position();
        page.press(&[key]);
        assert_ne!(page.run.session.position(), before);
        assert_eq!(page.text(".mail .from"), format!("infra{leader} heartbeat"));
    }
    page.press(&[&leader.to_string()]);
    assert_eq!(page.text(".has dd"), "You are the leader of term 1.");
    assert_eq!(page.text(".has .cloth"), "acknowledged up to entry 2");
}

#[test]
fn the_page_follows_the_run_while_it_plays_and_into_another_branch() {
    let (mut page, me, _) = follower();
    page.press(&["c", " "]);
    page.frame_after(1_000_000);
    assert_eq!(page.text(".mail"), "You are down and receive no messages.");
    page.press(&["ctrl+z"]);
    page.send(Control::Switch(Command::Isolate, NodeId(me)));
    page.advance(5_000_000);
    assert!(page.text(".mail").starts_with("No messages for 5."));
}

#[test]
fn a_frame_in_another_page_has_no_such_button() {
    let (mut page, _) = written(3);
    page.turn_to(&Embedded);
    page.press(&["1", "b"]);
    assert!(page.drawn().has(".action-bar") && !page.drawn().has(".be, .knows"));
}

#[test]
fn in_a_large_cluster_the_logs_that_it_cannot_see_take_no_room() {
    let (mut page, leader) = written(9);
    page.press(&[&(leader % 9 + 1).to_string(), "b"]);
    let drawn = page.drawn();
    assert_eq!(
        (drawn.all(".knows li").len(), drawn.all(".has li").len()),
        (9, 1)
    );
    // What the others have told a leader stands behind its own facts.
    page.press(&[&leader.to_string()]);
    let drawn = page.drawn();
    assert_eq!(
        (
            drawn.all(".has h2 + ul li").len(),
            drawn.all(".has dl + ul li").len()
        ),
        (1, 8)
    );
}

#[test]
fn what_it_had_heard_in_another_branch_is_forgotten() {
    let (mut page, _, _) = follower();
    page.press(&["c", "c"]);
    assert!(!page.drawn().has(".peer .crown"), "it has just started");
    page.press(&["b", "ctrl+z", "ctrl+z", "i"]);
    page.advance(300_000);
    page.press(&["b"]);
    assert!(page.drawn().has(".peer .crown"));
}

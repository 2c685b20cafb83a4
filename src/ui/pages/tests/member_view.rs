//! Tests of the workbench's *View as this member* mode, which shows only what one member knows.

use super::rendering::page_after_put;
use super::*;
use crate::ui::tools::knowledge;

/// Writes `name=joe` to five members, pauses playback and opens a follower's view. Returns the page, the follower's ID
/// and the leader's ID.
fn follower_view() -> (Page, u64, u64) {
    let (mut page, leader) = page_after_put(5);
    let me = leader % 5 + 1;
    page.press_keys(&[" ", &me.to_string()]);
    page.send(Navigation::OpenView(ViewId::Selected));
    assert_eq!(page.text(".inspector .be"), "View as this member");
    page.send(Navigation::ToggleMemberView);
    (page, me, leader)
}

#[test]
fn jump_to_vote_shows_what_the_member_knew_then() {
    let (mut page, me, leader) = follower_view();
    let selected = page.text("#know-who [selected]");
    assert_eq!(selected, format!("You are infra{me}"));
    assert_eq!(page.dom().texts(".has .cell-value"), ["no-op", "joe"]);
    assert_eq!(page.dom().texts(".has .cloth"), ["state unknown"; 4]);
    assert_eq!(page.dom().buttons_named("Jump to your vote").len(), 1);
    page.send(knowledge::Message::SeekToVote);
    let message = page.text(".mail");
    assert!(message.starts_with(&format!("infra{leader} vote?")));
    let vote = format!("infra{me} votes for infra{leader} in term 1");
    assert_eq!(page.text("[data-testid=deed]"), vote);
    assert!(!page.dom().has(".has .cell"));

    let voted = page.position();
    page.press_keys(&["Escape"]);
    assert_eq!(page.dom().member_roles().len(), 5);
    assert_eq!(page.position(), voted);
}

#[test]
fn view_is_unchanged_when_other_members_crash() {
    let (mut page, me, _) = follower_view();
    let before = page.html();
    for other in (1..=5).filter(|other| *other != me) {
        page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(other)));
    }
    assert!(page.player.session.world().leader().is_none());
    for key in ["y", "s", "x", "w", "/", "l", "n", "N"] {
        page.press_keys(&[key]);
        assert_eq!(page.html(), before, "{key}");
    }
}

#[test]
fn shortcuts_step_through_messages_and_switch_the_member() {
    let (mut page, _, leader) = follower_view();
    for key in ["ArrowRight", "ArrowRight", "ArrowLeft"] {
        let before = page.position();
        page.press_keys(&[key]);
        assert_ne!(page.position(), before);
        assert_eq!(page.text(".mail .from"), format!("infra{leader} heartbeat"));
    }
    page.press_keys(&[&leader.to_string()]);
    assert_eq!(page.text(".has dd"), "You are the leader of term 1.");
    assert_eq!(page.text(".has .cloth"), "acknowledged up to entry 2");
}

#[test]
fn view_follows_playback_and_branch_changes() {
    let (mut page, me, _) = follower_view();
    page.press_keys(&["c", " "]);
    page.frame_after(1_000_000);
    assert_eq!(page.text(".mail"), "You are down and receive no messages.");
    page.press_keys(&["ctrl+z"]);
    page.send(PlayerMessage::ToggleFault(Command::Isolate, NodeId(me)));
    page.advance(5_000_000);
    assert!(page.text(".mail").starts_with("No messages for 5."));
}

#[test]
fn embed_has_no_member_view_button() {
    let (mut page, _) = page_after_put(3);
    page.set_route(&EmbedRoute);
    page.press_keys(&["1", "b"]);
    assert!(page.dom().has(".detail-card") && !page.dom().has(".be, .knows"));
}

#[test]
fn large_cluster_omits_rows_for_unknown_logs() {
    let (mut page, leader) = page_after_put(9);
    page.press_keys(&[&(leader % 9 + 1).to_string(), "b"]);
    let dom = page.dom();
    assert_eq!((dom.count(".knows li"), dom.count(".has li")), (9, 1));
    // A leader lists its followers' progress after its own state.
    page.press_keys(&[&leader.to_string()]);
    let dom = page.dom();
    assert_eq!(dom.count(".has h2 + ul li"), 1);
    assert_eq!(dom.count(".has dl + ul li"), 8);
}

#[test]
fn member_knowledge_is_reset_on_a_branch_change() {
    let (mut page, _, _) = follower_view();
    page.press_keys(&["c", "c"]);
    assert!(!page.dom().has(".peer .crown"), "it has just restarted");
    page.press_keys(&["b", "ctrl+z", "ctrl+z", "i"]);
    page.advance(300_000);
    page.press_keys(&["b"]);
    assert!(page.dom().has(".peer .crown"));
}

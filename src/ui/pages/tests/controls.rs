//! Tests of the controls that every screen shares: cards, *Partition*, the client and the playback bar.

use super::lesson::lesson_page;
use super::rendering::page_after_put;
use super::*;
use crate::ui::player::{PauseReason, Permission, Permissions};
use crate::ui::tools::client::Commands;
use crate::ui::tools::{cards, lesson};
use quorum_cluster::{Action, ClientId};
use quorum_lessons::StepPhase;

const NETWORK: Navigation = Navigation::Press(Control::PartitionOrHeal);
const PLAY: Navigation = Navigation::Press(Control::PlayOrPause);
const STEP: Navigation = Navigation::Press(Control::Step(true));
const SIDES: &str = "[data-testid=sides]";

fn task_page(name: &str, step: usize) -> Page {
    let mut page = lesson_page(name);
    page.send(lesson::Message::GoToStep(step - 1));
    assert_eq!(page.phase(), Some(StepPhase::Solving));
    page
}

#[test]
fn partition_button_leaves_the_sides_of_a_puzzle_to_the_student() {
    for (name, clicks) in [("stop-four", &[1, 2][..]), ("stop-five", &[1, 2, 3, 3])] {
        let mut page = lesson_page(name);
        page.send(NETWORK);
        page.send(NETWORK);
        assert_contains(&page.text("#stage-error"), "All members are on one side");
        page.click_members(clicks);
        assert_eq!(page.player.error, None);
        assert!(page.dom().has(".wall") && !page.player.has_cut_link());
        assert_eq!(page.text("[data-testid=moves]"), "Your moves: 0");
        page.send(cards::Message::PartitionOrHeal);
        assert!(!page.dom().has(".detail-card"));
        page.play_to_phase(StepPhase::Done { by_student: true });
        assert_contains(&page.text("[data-testid=moves]"), "Your moves: 1.");
    }
}

#[test]
fn clicks_and_gestures_edit_the_sides_until_they_are_applied_or_discarded() {
    let mut page = new_page(3);
    page.press_keys(&["x"]);
    page.click_members(&[1, 2, 2]);
    assert_eq!(
        page.text(SIDES),
        "Side X: infra3. Side Y: infra1. Side Z: infra2."
    );
    page.click_members(&[2]);
    page.send(stage::Message::ClickBackground);
    assert_eq!(page.text(SIDES), "Side X: infra2, infra3. Side Y: infra1.");
    page.cut_off(vec![NodeId(3)]);
    page.send(stage::Message::MoveMember {
        member: NodeId(2),
        peer: NodeId(3),
    });
    let sides = "Side X: infra1. Side Y: infra2, infra3.";
    assert_eq!(
        (&page.text(SIDES)[..], page.player.session.edits()),
        (sides, 0)
    );
    assert_contains(&page.text(".sides-card"), sides);
    page.send(NETWORK);
    page.press_keys(&["x"]);
    assert_eq!(page.text(SIDES), sides, "it starts from the partition");
    page.press_keys(&["3", "Escape"]);
    assert_eq!(page.text(SIDES), sides);
    page.send(NETWORK);
    assert_eq!(page.text(SIDES), "");
}

#[test]
fn fault_between_sides_follows_its_direction_and_is_one_action() {
    // Whether the links from and to the first side work, and the number of degraded links.
    let expected = [
        (false, false, 0),
        (false, true, 0),
        (true, false, 0),
        (true, true, 4),
        (true, true, 4),
    ];
    for (fault, expected) in expected.into_iter().enumerate() {
        let mut page = new_page(3);
        page.press_keys(&["x", "1"]);
        assert!(
            page.dom()
                .has_text(".sides-card option", "Cut only from infra2's side")
        );
        page.send(cards::Message::SetFault(fault));
        page.send(cards::Message::PartitionOrHeal);
        let world = page.player.session.world();
        let works = |from, to| world.connected(NodeId(from), NodeId(to));
        let degraded = world
            .links()
            .filter(|(_, it)| it.settings().options != *it.default_options());
        assert_eq!((works(3, 1), works(1, 3), degraded.count()), expected);
        assert!(works(2, 3));
        assert_eq!(page.player.session.recording().actions.len(), 1);
    }
}

#[test]
fn card_closes_when_the_lesson_moves_on() {
    let mut page = task_page("split-network", 4);
    page.press_keys(&["x"]);
    assert!(page.dom().has(".sides-card"));
    page.send(lesson::Message::GoToStep(4));
    assert!(!page.dom().has(".detail-card"));
}

#[test]
fn member_card_has_the_playgrounds_buttons_and_the_screens_additions() {
    let buttons = |mut page: Page| {
        page.click_members(&[page.leader_id().0 % 5 + 1]);
        page.dom().texts(".card-actions .btn").join(", ")
    };
    let shared = "Crash, Isolate, Force election timeout";
    assert_eq!(buttons(Page::new_playground(false, true)), shared);
    let in_lesson = buttons(task_page("choosing-a-leader", 4));
    assert_eq!(in_lesson, format!("{shared}, Pause process, More…"));
    let on_workbench = buttons(page_after_put(5).0);
    assert_eq!(
        on_workbench,
        format!("{shared}, Pause process, Remove member, More…")
    );
    let mut embed = page_after_put(5).0;
    embed.set_route(&EmbedRoute);
    embed.player.permissions = Permissions::only(vec![Permission::Partition]);
    assert!(!embed.dom().has(".power, .step-button, .speed-menu"));
    assert_eq!(buttons(embed), "Isolate");
}

#[test]
fn more_opens_the_inspector_and_keeps_the_task() {
    let mut page = task_page("choosing-a-leader", 4);
    page.click_members(&[2]);
    page.send(Navigation::OpenView(ViewId::Selected));
    assert!(page.dom().has(".inspector [data-member='2']") && !page.dom().has(".detail-card"));
    assert_eq!(
        (page.layout.sidebar_tab, page.phase()),
        (ViewId::Lesson, Some(StepPhase::Solving))
    );
}

#[test]
fn isolating_from_the_card_is_on_track_and_offers_rejoin() {
    let mut page = task_page("pre-vote", 5);
    let member = NodeId(page.leader_id().0 % 3 + 1);
    let action =
        quorum_view::commands::move_member_action(page.player.session.world(), member, None);
    page.send(cards::Message::Act(Box::new(action.unwrap())));
    assert!(!page.dom().has("[data-testid=hint]"));
    page.click_members(&[member.0]);
    assert_eq!(page.dom().buttons_named("Rejoin").len(), 1);
}

#[test]
fn power_button_crashes_its_member_while_a_worker_node_is_selected() {
    let mut page = lesson_page("nobody-helps");
    let worker = page.player.kubernetes().as_ref().unwrap().workers[0].client;
    page.send(Navigation::Select(CommandTarget::Client(worker), false));
    page.send(PlayerMessage::TogglePower(NodeId(2)));
    assert_eq!(
        page.player.session.last_action().unwrap().action,
        Action::Crash { member: NodeId(2) }
    );
}

#[test]
fn steps_follow_the_sentences_and_reach_a_tasks_goal() {
    let mut page = task_page("split-network", 4);
    page.send(PLAY);
    page.send(NETWORK);
    assert!(page.dom().has(".goal[data-reached=true]"));
    for key in [None, Some("ArrowRight")] {
        let before = page.player.status_line_text();
        match key {
            Some(key) => page.press_keys(&[key]),
            None => page.send(STEP),
        }
        assert_ne!(page.player.status_line_text(), before);
    }
}

#[test]
fn step_back_long_after_an_action_goes_to_the_previous_sentence() {
    let (mut page, _) = page_after_put(3);
    page.advance(11_000_000);
    page.send(Navigation::Press(Control::Step(false)));
    assert_contains(&page.player.status_line_text(), "has its OK");
}

#[test]
fn lesson_keeps_the_speed_from_the_menu_until_automatic_is_chosen() {
    let mut page = lesson_page("leader-crashes");
    let chosen = |page: &Page| page.text(".speed-menu option[selected]");
    assert_eq!(chosen(&page), "Automatic");
    page.send(fixed_speed(7));
    page.send(lesson::Message::Next);
    for _ in 0..30 {
        page.frame_after(100_000);
        assert_eq!(page.player.playback.speed.index(), 7);
    }
    assert_eq!(chosen(&page), "5× slower");
    page.send(PlayerMessage::SetSpeed(None));
    page.send(lesson::Message::GoToStep(0));
    assert_eq!(
        (&chosen(&page)[..], page.player.playback.speed),
        ("Automatic", Speed::default())
    );
}

#[test]
fn answer_to_why_pauses_a_lesson_until_play_closes_it() {
    let mut page = task_page("split-network", 4);
    page.send(Navigation::ExplainStatusLine);
    page.press_keys(&["]"]);
    assert!(page.player.playback.is_paused_for(PauseReason::Explanation));
    assert_eq!(
        (page.player.rate(), &page.text("[data-testid=speed]")[..]),
        (0.0, "paused")
    );
    page.send(PLAY);
    assert!(page.player.rate() > 0.0 && !page.dom().has(".lesson-why"));
}

#[test]
fn announcements_name_the_client_the_request_and_the_result() {
    let screens = [
        (Page::new_playground(false, true), ".pg-client", "ann"),
        (page_after_put(1).0, ".write", "ann"),
    ];
    for (mut page, place, value) in screens {
        let results = [
            (ClientCommand::Write, format!("name = {value}: ✓ OK")),
            (ClientCommand::Read, format!("get name: {value}")),
        ];
        for (command, result) in results {
            page.send(Navigation::Press(Control::Send(ClientId(0), command)));
            page.advance(500_000);
            assert_eq!(
                page.text(&format!("{place} [role=status]")),
                format!("client A, {result}")
            );
        }
    }
}

#[test]
fn list_has_console_requests_and_hides_progress_during_a_question() {
    let (mut page, _) = page_after_put(3);
    page.run_command("etcdctl get na --prefix");
    page.advance(500_000);
    assert_eq!(page.dom().texts(".request-state"), ["✓ OK", "Committed"]);
    assert_eq!(page.dom().texts(".request-output"), ["name joe"]);
    assert!(!dom::render(view_client(&page, Commands::IN_MENU, true)).contains("Committed"));
}

#[test]
fn client_fails_over_unless_the_user_chose_a_member_that_was_down() {
    let (mut page, _) = page_after_put(5);
    let choose = |page: &mut Page| page.send(Client::SetEndpoint(A, NodeId(1)));
    let write = |page: &mut Page| {
        let shown = page.text(".client-form option[selected]");
        page.send(Navigation::Press(Control::Send(
            ClientId(0),
            ClientCommand::Write,
        )));
        page.advance(4_000_000);
        (shown, page.text(".request-state"))
    };
    choose(&mut page);
    page.send(PlayerMessage::TogglePower(NodeId(1)));
    page.advance(4_000_000);
    assert_eq!(write(&mut page), ("via infra2".into(), "Committed".into()));
    assert_eq!(
        page.player.endpoint(),
        NodeId(1),
        "the console keeps its endpoint"
    );
    choose(&mut page);
    assert_eq!(
        write(&mut page),
        ("via infra1".into(), "Lost: never reached a leader".into())
    );
}

#[test]
fn list_says_how_many_keys_a_delete_removed() {
    let (mut page, _) = page_after_put(3);
    for count in [1, 0] {
        page.send(Navigation::Press(Control::Send(
            ClientId(0),
            ClientCommand::Delete,
        )));
        page.advance(500_000);
        assert_eq!(
            page.text(".request-output"),
            format!("keys deleted: {count}")
        );
    }
}

//! Tests that members, clients and log cells look the same on every screen, and that no mark misleads.

use super::rendering::page_after_put;
use super::*;
use crate::ui::tools::scenario_bar::Message as Bar;
use quorum_cluster::Action;
use quorum_raft::{Index, Term};

fn block(script: &str) -> Tab {
    Tab::open(&Location::of_script(script).to_url())
}

/// Returns a code block at the end of its first step.
fn played(script: &str) -> Tab {
    let mut tab = block(script);
    tab.send(Bar::Next);
    tab.send(Bar::Next);
    tab
}

fn write(page: &mut Page) {
    page.send(Navigation::Press(Control::Send(A, ClientCommand::Write)));
}

fn crash(page: &mut Page, member: u64) {
    page.send(PlayerMessage::TogglePower(NodeId(member)));
}

#[test]
fn every_fault_plays_in_the_scenario_layout_with_roles_and_share() {
    for step in [
        "cut infra1 <-> infra2",
        "pause follower:1",
        "delay 50ms infra1 <-> infra2",
        "lose 10% infra1 <-> infra2",
        "hold leader -> follower:1",
        "disk sync 50ms follower:1",
        "move-leader follower:1",
        "remove follower:1 via leader",
        "put x 2 as C",
    ] {
        let tab = played(&format!(
            "start 3 members\nput x 1\nwait 6s\n# Step\n{step}\nwait 1s"
        ));
        let dom = tab.dom();
        assert!(dom.has(".pg.with-scenario #share"), "{step}");
        assert!(
            dom.has_text(".member-label .note", "leader · term"),
            "{step}"
        );
    }
}

#[test]
fn block_with_the_embeds_panels_can_be_shared() {
    let mut tab = block("start 10 members\nput x 1");
    assert!(tab.is_on_route(RouteId::Embed) && tab.dom().has("#share"));
    tab.send(Navigation::ToggleView(ViewId::Share));
    assert!(tab.layout.is_sharing() && tab.is_on_route(RouteId::Embed));
}

#[test]
fn block_names_the_rules_that_it_turns_off() {
    assert!(!block("start 3 members\nput x 1").dom().has(".modified"));
    let tab = block("start 3 members with rule up-to-date-log off\nput x 1");
    assert!(tab.dom().has(".pg .modified"));
}

#[test]
fn client_without_a_form_has_a_card_with_its_endpoint_and_result() {
    let script = "start 3 members\nput x 1\n# Step\nput x 2 via infra2 as C";
    assert!(
        !block(script).dom().has(".stage .client"),
        "the setup is not shown"
    );
    let dom = played(script).dom();
    assert_eq!(
        dom.texts(".stage .client text"),
        ["Client C", "via infra2", "x = 2: ✓ OK"]
    );
    assert_eq!(
        dom.text(".pg-client.without-form .pg-response"),
        "x = 2: ✓ OK"
    );
    assert!(!dom.has(".without-form button"));
}

#[test]
fn only_the_playground_hides_the_write_that_it_starts_with() {
    let mut embedded = Tab::open("?playground");
    embedded.set_text_column(true);
    embedded.refresh();
    assert!(embedded.dom().has(".docked") && !embedded.dom().has(".stage .client"));
    let same_write = played("start 3 members seed 11\nput name joe");
    assert_eq!(same_write.text(".client-result"), "joe: ✓ OK");
}

#[test]
fn lesson_draws_clients_and_log_cells_as_the_home_page_does() {
    let mut home = Tab::open("");
    home.send(Client::SetValue(A, "joe".to_owned()));
    write(&mut home);
    let lesson = Tab::open("?lesson=majority-commit&step=2");
    assert_eq!(
        lesson.text(".client-result"),
        home.text(".first .pg-response")
    );
    let cells = |tab: &Tab| tab.dom().texts(".logrow[data-role=leader] .cell-value");
    assert_eq!(cells(&lesson), ["no-op", "joe"]);
    assert_eq!(cells(&home), cells(&lesson));
}

#[test]
fn roles_and_terms_appear_with_the_lesson_that_introduces_them() {
    for (lesson, has_roles) in [
        ("keys", false),
        ("one-member", false),
        ("choosing-a-leader", true),
    ] {
        let tab = Tab::open(&format!("?lesson={lesson}"));
        assert_eq!(tab.dom().has(".member-label .note"), has_roles, "{lesson}");
    }
}

#[test]
fn learner_is_labelled_at_every_size() {
    let tab = played(
        "start 3 members\nput x 1\nwait 6s\n# Step\nadd infra4 learner via leader\nwait until answer\njoin infra4\nwait 1s",
    );
    for size in [(900.0, 600.0), (300.0, 130.0)] {
        let html = dom::render(stage::view_static(&tab.player, size));
        let label = html.split("data-of=\"4\"").nth(1).unwrap();
        assert!(label.contains(">learner"), "{size:?}");
    }
}

#[test]
fn members_show_a_scripts_own_key_from_the_start_or_else_none() {
    let keys = |tab: &Tab| tab.dom().texts(".applied-key");
    let mut tab = played("start 3 members\nwait until leader\n# Step\nput age 1\nput city Lima");
    assert_eq!(keys(&tab)[0], "city =");
    tab.send(Bar::Reset);
    assert_eq!(keys(&tab), ["age ="; 3]);
    assert!(keys(&block("start 3 members\nwait until leader")).is_empty());
    assert_eq!(keys(&Tab::open("?lesson=any-member"))[0], "colour =");
    assert!(keys(&Tab::open("?lesson=choosing-a-leader")).is_empty());
}

#[test]
fn side_letters_skip_the_names_of_members_and_clients() {
    let tab = played(
        "start 3 members named A x Q\nput k 1\n# Step\npartition A | x | Q\nput k 2 via A as Y\nwait 10ms",
    );
    let mut letters = tab.dom().texts(".member-text .side-letter");
    letters.sort();
    assert_eq!(letters, ["V", "W", "Z"]);
    assert!(tab.text("[data-testid=sides]").starts_with("Side Z: "));
}

#[test]
fn footer_says_how_many_more_members_can_fail() {
    let mut tab = Tab::open("");
    let mut seen = vec![tab.text("[data-testid=tolerance]")];
    for member in [1, 2, 4] {
        crash(&mut tab, member);
        seen.push(tab.text("[data-testid=tolerance]"));
    }
    assert_eq!(
        seen,
        [
            "fault tolerance 2",
            "1 more can fail",
            "no more can fail",
            "too few to commit"
        ]
    );
}

#[test]
fn key_table_keeps_a_crashed_members_values() {
    let mut tab = Tab::open("?lesson=one-member&step=3");
    let before = tab.dom().texts(".stored td");
    assert!(!tab.dom().has(".stored .crashed"));
    crash(&mut tab, 1);
    let dom = tab.dom();
    assert_eq!(dom.texts(".stored td"), before);
    assert_eq!(dom.texts(".stored td.crashed"), ["Active", "Running", "3"]);
    assert_eq!(dom.text(".stored thead small"), "crashed");
}

#[test]
fn no_op_entry_is_explained_before_and_after_its_commit() {
    let mut page = new_page(3);
    while page.player.frame().health.leader.is_none() {
        page.send(Time::Step(StepFilter::Step, true));
    }
    for _ in 0..2 {
        page.explain(Topic::Entry(Index(1), Term(1)));
        assert!(
            page.text("[data-testid=why-answer]")
                .starts_with("A no-op is an empty entry")
        );
        page.advance(500_000);
    }
}

#[test]
fn timeline_names_its_lanes() {
    let mut page = new_page(3);
    page.send(Time::Gesture(Gesture::Resize(800.0, 76.0)));
    assert_eq!(
        page.dom().texts(".tl-names span"),
        ["infra1", "infra2", "infra3"]
    );
}

#[test]
fn workbench_has_several_writes_pending_with_a_client_for_each() {
    let (mut page, _) = page_after_put(3);
    for member in [1, 1, 2] {
        page.send(Client::SetEndpoint(A, NodeId(member)));
        write(&mut page);
    }
    let pending = page.player.session.world().pending_operations();
    let pending: Vec<_> = pending.map(|it| (it.client.0, it.member.0)).collect();
    assert_eq!(pending, [(0, 1), (1, 1), (2, 2)]);
    page.advance(500_000);
    assert_eq!(page.dom().texts(".request-state"), ["Committed"; 4]);
}

#[test]
fn task_with_two_writers_uses_the_lessons_two_clients() {
    let mut tab = Tab::open("?lesson=two-writers&step=3");
    for member in [1, 2] {
        tab.send(Client::SetEndpoint(A, NodeId(member)));
        write(&mut tab);
    }
    assert_eq!(tab.dom().texts(".client-via"), ["via infra1", "via infra2"]);
}

#[test]
fn client_sends_to_a_crashed_member_only_if_the_user_chooses_it() {
    for url in ["", "?workbench"] {
        let mut tab = Tab::open(url);
        let member = tab.tools.client.settings.endpoint(A);
        assert!(
            tab.player
                .try_action(Action::Crash { member }, ViewId::Stage)
        );
        let last_endpoint = |tab: &mut Tab| {
            write(tab);
            tab.player.session.operations().last().unwrap().member
        };
        assert_ne!(last_endpoint(&mut tab), member, "{url}");
        tab.send(Client::SetEndpoint(A, member));
        assert_eq!(last_endpoint(&mut tab), member, "{url}");
    }
}

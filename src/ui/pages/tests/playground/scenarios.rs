//! Tests of scenarios in the playground: `#s=` and `scenario`.

use super::*;
use crate::ui::browser::HostCall;
use crate::ui::pages::ReportedState;
use crate::ui::player::Tool as _;
use crate::ui::tools::scenario_bar::Message as Bar;
use quorum_view::scenarios::EXAMPLES;

const CAPTION: &str = ".pg-scenario p";
const BUTTON: &str = "#scenario-next";

fn open(script: &str) -> Tab {
    Tab::open(&Location::of_script(script).to_url())
}

fn fault_tolerance() -> Tab {
    open(&EXAMPLES[3].script())
}

/// Presses *Next*, and waits until playback pauses.
fn play_step(tab: &mut Tab) {
    tab.send(Bar::Next);
    wait_for_pause(tab);
}

fn wait_for_pause(tab: &mut Tab) {
    for _ in 0..1_000 {
        tab.frame_after(100_000);
    }
    assert!(!tab.player.playback.is_playing);
}

fn bar(tab: &Tab) -> [String; 2] {
    [CAPTION, BUTTON].map(|it| tab.text(it))
}

#[test]
fn button_plays_each_step_until_its_request_has_finished() {
    let mut tab = fault_tolerance();
    let first = "One member fails. Two of three are still a quorum.";
    assert_eq!(bar(&tab), [first, "Play"]);
    assert!(!tab.player.playback.is_playing);
    assert!(tab.tools.client.rows.is_empty(), "the setup isn't listed");
    let start = tab.position();

    play_step(&mut tab);
    assert_eq!(bar(&tab), [first, "Next"]);
    assert_eq!(tab.text(".pg-scenario-step"), "1 of 2");
    assert_eq!(tab.text(".pg-response"), "age = 11: ✓ OK");
    assert_eq!(tab.tools.client.rows.len(), 1);

    play_step(&mut tab);
    assert_eq!(
        bar(&tab),
        ["A second one fails. Can the leader still commit?", "Replay"]
    );
    assert_eq!(tab.text(".pg-response"), "age = 12: Timed out");

    tab.send(Bar::Replay);
    assert_eq!(
        (tab.position(), bar(&tab)),
        (start, [first, "Skip"].map(str::to_owned))
    );
    tab.send(Bar::Next);
    assert_eq!(bar(&tab), [first, "Next"]);
    tab.send(Play::Reset);
    assert_eq!(
        (tab.position(), tab.text(BUTTON)),
        (start, "Play".to_owned())
    );
}

#[test]
fn scenario_shows_its_names_its_key_and_only_its_clients() {
    let mut tab = fault_tolerance();
    play_step(&mut tab);
    let dom = tab.dom();
    assert_eq!(
        dom.texts(".member-label .name"),
        ["controller-0", "controller-1", "controller-2"]
    );
    assert_eq!(dom.texts(".pg-clients .pg-client > b"), ["Client A"]);
    assert_eq!(dom.attributes(".pg-client input", "value"), ["age", "12"]);
    assert_eq!(tab.tools.client.settings.endpoint(A), tab.leader_id());
    assert_eq!(
        dom.texts(".logrow[data-role=leader] .cell-value"),
        ["no-op", "10", "11"]
    );
    assert!(!dom.has(".pg-size, [data-press=crash]"));

    assert!(!open("start 3 members").dom().has(".pg-client"));
    let dom = open("start 3 members\nput color red as B").dom();
    assert_eq!(dom.texts(".pg-client > b"), ["Client B"]);
    assert_eq!(dom.attribute("[name=key]", "value"), "color");
}

#[test]
fn client_does_not_suggest_a_value_that_the_other_has_written() {
    let tab = open("start 3 members\nput owner bob\n# Read\nget owner as B");
    let values = tab.dom().attributes("[name=value]", "value").join(" ");
    assert!(
        values.starts_with("ann ") && !values.contains("bob"),
        "{values}"
    );
}

#[test]
fn reader_can_act_at_any_moment_and_return() {
    for steps in 0..=2 {
        let mut tab = fault_tolerance();
        (0..steps).for_each(|_| play_step(&mut tab));
        let (before, left_at) = (bar(&tab), tab.position());
        let scripted = tab.player.session.recording().actions;
        for _ in 0..2 {
            tab.write("mine");
            assert_eq!(bar(&tab), ["You have taken over.", "Back to the scenario"]);
            assert!(tab.player.playback.is_playing);
            assert!(!tab.dom().has(".pg-notice p"));
            tab.send(Bar::ReturnToScript);
            assert_eq!((bar(&tab), tab.position()), (before.clone(), left_at));
            assert!(!tab.player.playback.is_playing && !tab.shows("mine"));
        }
        tab.send(Bar::Replay);
        tab.advance(60_000_000);
        assert_eq!(tab.player.session.recording().actions, scripted);
    }
}

#[test]
fn action_during_the_readers_own_pause_keeps_it() {
    let mut tab = fault_tolerance();
    tab.send(Bar::Next);
    tab.frame_after(300_000);
    tab.press("play");
    tab.press("write-a");
    assert!(!tab.player.playback.is_playing);
}

#[test]
fn next_closes_an_explanation_that_would_hold_the_step() {
    let mut tab = fault_tolerance();
    play_step(&mut tab);
    tab.send(Navigation::ExplainStatusLine);
    play_step(&mut tab);
    assert_eq!(tab.text(BUTTON), "Replay");
}

#[test]
fn stepping_past_the_end_of_a_step_does_not_jump_back() {
    let mut tab = fault_tolerance();
    tab.send(Bar::Next);
    while tab.text(".pg-scenario-step") == "1 of 2" {
        tab.press("step-forward");
    }
    let stepped_to = tab.position();
    tab.press("play");
    tab.frame_after(100_000);
    assert!(tab.position() >= stepped_to && tab.player.playback.is_playing);
}

#[test]
fn slider_and_button_start_after_the_setup() {
    let mut tab = fault_tolerance();
    let start = tab.position();
    assert_eq!(tab.dom().attribute("[type=range]", "value"), "0");
    for _ in 0..3 {
        tab.press("step-back");
    }
    assert!(tab.position() < start);
    tab.send(Bar::Next);
    assert!(tab.position() >= start && tab.player.playback.is_playing);
}

#[test]
fn every_caption_is_shown_even_if_its_step_takes_no_time() {
    let mut tab = open(
        "# Title\nstart 3 members\n# One\nput a 1\n# Two\nexpect leader\n# Three\nput a 2\n# End",
    );
    assert_eq!(tab.text(".pg-scenario h2"), "Title");
    for expected in [
        ["One", "Next"],
        ["Two", "Next"],
        ["Three", "Next"],
        ["End", "Replay"],
    ] {
        play_step(&mut tab);
        assert_eq!(bar(&tab), expected);
    }
    tab.press("step-back");
    assert_eq!(tab.text(CAPTION), "Three");

    let mut tab = open("start 3 members\nput a 1\n# Crash\ncrash leader\n# End");
    for expected in [["Crash", "Next"], ["End", "Replay"]] {
        play_step(&mut tab);
        assert_eq!(bar(&tab), expected);
    }

    let mut tab = open("start 3 members\nput a 1\n# End");
    play_step(&mut tab);
    assert_eq!(bar(&tab), ["End", "Replay"]);
}

#[test]
fn captions_and_errors_stay_text() {
    let dom = open("# <b>&amp;</b>\nstart 3 members\n# <img src=x> **a** &r=1\nput a 1").dom();
    assert_eq!(dom.text(".pg-scenario h2"), "<b>&amp;</b>");
    assert_eq!(dom.text(CAPTION), "<img src=x> **a** &r=1");
    let dom = open("start 3 members\n<img src=x>").dom();
    assert_eq!(dom.text(".pg-script-error pre"), "<img src=x>");
    assert!(!dom.has("img"));
}

#[test]
fn error_takes_the_clusters_place_until_the_script_changes() {
    let mut tab = open("start 3 members\ncrash leader");
    let text = tab.text(".pg-script-error");
    assert_contains(&text, "Line 2: there is no leader");
    assert_contains(&text, "wait until leader");
    assert!(!tab.dom().has(".member") && !tab.player.playback.is_playing);
    let events = ReportedState::default().diff_events(&ReportedState::capture(&tab));
    assert_eq!(events.iter().map(|it| it.0).collect::<Vec<_>>(), ["error"]);

    tab.page
        .open_location(Location::of_script("start 3 members"));
    tab.page.sync_navigation();
    assert_eq!(tab.dom().count(".member"), 3);
}

#[test]
fn long_script_opens_in_slices_and_never_shows_another_cluster() {
    let mut tab = Tab::open("?playground");
    tab.start_loading(&Location::of_script("start 3 members\nwait 200s").to_url());
    let mut slices = 0;
    while let Some((message, _)) = tab.next_tool_work_message() {
        assert!(!tab.dom().has(".member"));
        tab.page.send(message);
        slices += 1;
    }
    assert!(slices > 1, "{slices}");
    assert_eq!(tab.player.session.end().time.0, 200_000_000);
    assert_eq!(tab.dom().count(".member"), 3);
}

#[test]
fn host_call_waits_until_the_script_has_opened() {
    let mut tab = Tab::open("?playground");
    tab.start_loading(&Location::of_script("start 3 members named a b c\nwait 200s").to_url());
    tab.page.enqueue_host_call(HostCall {
        id: 0.0,
        method: "act".to_owned(),
        argument: "crash b".to_owned(),
    });
    while let Some((message, _)) = tab.next_tool_work_message() {
        tab.page.send(message);
    }
    tab.page.process_host_calls();
    let results = tab.page.take_effects(|effect| match effect {
        Effect::RespondToHost(_, result) => Some(result.is_ok()),
        _ => None,
    });
    assert_eq!(results, [true]);
}

#[test]
fn another_url_ends_the_scenario() {
    let mut tab = fault_tolerance();
    tab.page
        .open_location(Location::parse("?playground", false));
    assert!(tab.effects.iter().any(|it| matches!(it, Effect::Reload(_))));

    tab.start_loading(&Location::of_script("start 3 members\nwait 200s").to_url());
    assert!(tab.tools.scenario_bar.is_opening());
    tab.page.open_location(Location::parse("?workbench", false));
    assert!(!tab.tools.scenario_bar.is_opening());
}

#[test]
fn show_parameter_keeps_the_embeds_panels() {
    let tab = Tab::open("?show=log#s=start%203%20members");
    assert!(tab.is_on_route(RouteId::Embed) && tab.dom().has(BUTTON));
}

#[test]
fn script_with_ten_members_opens_with_the_embeds_panels() {
    let mut tab =
        open("start 10 members\nput a 1\n# Paused\npause leader\nwait 1s\n# Write\nput a 2");
    for _ in 0..2 {
        assert!(tab.is_on_route(RouteId::Embed) && tab.dom().has(".logs"));
        assert_eq!(bar(&tab), ["Paused", "Play"]);
        assert!(tab.tools.client.rows.is_empty());
        play_step(&mut tab);
        assert_eq!(bar(&tab), ["Paused", "Next"]);
        tab.reload();
    }
}

#[test]
fn built_in_scenario_opens_at_its_usual_moment_with_its_captions() {
    let mut tab = Tab::open("?playground&scenario=figure-7");
    assert!(tab.is_on_route(RouteId::Playground) && tab.layout.is_open(ViewId::Logs));
    assert_contains(&tab.text(CAPTION), "The seven logs now match the figure");
    assert!(!tab.dom().has(".logs-caption") && tab.tools.client.rows.is_empty());
    play_step(&mut tab);
    assert_contains(&tab.text(CAPTION), "S1 wins without S4 and S5");
    assert_contains(
        &Tab::open("?playground&scenario=figure-9").text("[role=alert]"),
        "figure-9",
    );
}

#[test]
fn edited_script_stays_at_its_step_and_leaves_the_saved_playground_alone() {
    let mut tab = Tab::open("?playground");
    tab.write("kept");
    tab.follow_link(&Location::of_script(&EXAMPLES[3].script()).to_url());
    play_step(&mut tab);
    tab.page.open_location(Location::of_script(
        &EXAMPLES[3].script().replace("11", "21"),
    ));
    tab.page.sync_navigation();
    assert!(tab.shows("21"));
    assert_eq!(tab.text(BUTTON), "Next");
    tab.write("mine");
    tab.go(-1);
    assert!(tab.shows("kept") && !tab.dom().has(".pg-scenario"));
}

#[test]
fn only_an_embedded_playground_has_the_layout_for_a_text_column() {
    for (url, is_docked) in [("?playground", true), ("", false)] {
        let mut tab = Tab::open(url);
        assert!(!tab.dom().has(".docked"));
        assert_eq!(tab.set_text_column(true), is_docked);
        assert_eq!(
            tab.dom().count(".pg-side .pg-client"),
            2 * usize::from(is_docked)
        );
    }
}

#[test]
fn only_a_scenarios_run_ends_the_tour() {
    let mut page = Page::new_playground(false, false);
    page.tools.playground.start_run(&page.player);
    page.refresh();
    assert!(
        page.tools
            .playground
            .suggested_button(&page.player)
            .is_some()
    );
    let run = quorum_view::scenarios::CaptionedRun::built_in("figure-7");
    page.player.script = run.ok().map(|run| run.usage);
    page.tools.playground.start_run(&page.player);
    page.player.script = None;
    page.refresh();
    assert_eq!(page.tools.playground.suggested_button(&page.player), None);
}

#[test]
fn previous_run_pauses_while_a_long_script_is_recorded() {
    let mut page = Page::new_playground(true, false);
    assert!(page.player.playback.is_playing);
    let script = "start 5 members\n\n# Wait.\nwait 60s\n".to_owned();
    page.send(tools::scenario_bar::Message::OpenScript(script));
    assert!(page.tools.scenario_bar.is_opening() && !page.player.playback.is_playing);
}

const HEARTBEATS: &str =
    "start 3 members\nelect infra1\n# Heartbeats\nwait 300ms\n# Write\nput x 1\nwait 200ms";

/// Plays a step, and returns the number of tenths of a second for which a labelled heartbeat is on screen.
fn labelled_heartbeat_frames(tab: &mut Tab) -> usize {
    tab.send(Bar::Next);
    let frames = (0..400).filter(|_| {
        tab.frame_after(100_000);
        let mut flights = tab.player.frame().messages_in_flight.iter();
        tab.player.playback.is_playing && flights.any(|it| it.label == "heartbeat")
    });
    frames.count()
}

#[test]
fn only_a_step_in_which_only_time_passes_shows_labelled_heartbeats() {
    let mut tab = open(HEARTBEATS);
    let frames = labelled_heartbeat_frames(&mut tab);
    assert!((35..60).contains(&frames), "{frames}");
    assert_eq!(labelled_heartbeat_frames(&mut tab), 0);

    tab.send(Bar::Reset);
    tab.player
        .session
        .act(Action::Crash { member: NodeId(3) })
        .unwrap();
    tab.player.session.advance(50_000);
    let steps = &tab.player.script.as_ref().unwrap().heartbeat_steps;
    assert_eq!(
        steps.shown_until(&tab.player.session),
        None,
        "the reader has taken over"
    );
}

#[test]
fn host_can_show_the_end_of_a_step() {
    let mut tab = open(HEARTBEATS);
    let start = tab.position();
    let mut show = |argument: &str| {
        tab.page.enqueue_host_call(HostCall {
            id: 0.0,
            method: "step".to_owned(),
            argument: argument.to_owned(),
        });
        tab.page.process_host_calls();
        tab.frame_after(0);
        (
            tab.text(CAPTION),
            tab.player.session.operations().len(),
            tab.position() == start,
        )
    };
    assert_eq!(show("2"), ("Write".to_owned(), 1, false));
    assert_eq!(show("3"), ("Write".to_owned(), 1, false));
    assert_eq!(show("1"), ("Heartbeats".to_owned(), 0, false));
    assert_eq!(show("0"), ("Heartbeats".to_owned(), 0, true));
}

#[test]
fn caption_and_title_take_their_direction_from_their_text() {
    let tab = open("# Title\nstart 3 members\n# infra1 קורס עכשיו.\ncrash infra1");
    let direction = |selector| tab.dom().attribute(selector, "dir").to_owned();
    assert_eq!([".pg-scenario h2", CAPTION].map(direction), ["ltr", "rtl"]);
}

//! Tests of the *States* view, the quorum table, and a scenario's `view` and `hide controls` lines.

use super::*;
use crate::ui::tools::figures;
use crate::ui::tools::scenario_bar::Message as Bar;
use quorum_script::BlockView;

const SCRIPT: &str = "start 3 members\nelect infra1\n# Ring\nput a 1\n# States\nview states\ncrash infra1\nwait until leader\n\
    # Still states\nrestart infra1\n# Sequence\nview sequence\nput a 2\n# Table\nview quorum";
const PRESSED: &str = ".view-switch [aria-pressed=true]";

fn open(query: &str, script: &str) -> Tab {
    Tab::open(
        &Location::of_script(script)
            .to_url()
            .replace('#', &format!("{query}#")),
    )
}

/// Returns the class of each view that is drawn.
fn drawn(tab: &Tab) -> Vec<&'static str> {
    let all = [
        ".stage:not(.sequence)",
        ".logs-view",
        ".states",
        ".sequence",
        ".figure-view .quorum-table",
    ];
    let dom = tab.dom();
    BlockView::NAMES
        .into_iter()
        .zip(all)
        .filter(|it| dom.has(it.1))
        .map(|it| it.0)
        .collect()
}

#[test]
fn switch_changes_the_view_and_a_reload_keeps_it() {
    let mut tab = Tab::open("");
    assert_eq!(
        tab.dom().texts(".view-switch button"),
        ["Ring", "Logs", "States"]
    );
    for name in ["states", "logs", "ring", "states"] {
        tab.press(&format!("view:{name}"));
        assert_eq!(drawn(&tab), [name]);
        tab.reload();
        assert_eq!(drawn(&tab), [name]);
        assert!(tab.is_on_route(RouteId::Home) && tab.text(PRESSED).to_lowercase() == name);
    }
}

#[test]
fn view_parameter_takes_every_name_on_every_route() {
    for route in ["playground=home", "playground", "workbench", "show=log"] {
        for name in BlockView::NAMES {
            let tab = Tab::open(&format!("?{route}&view={name}"));
            assert_eq!(drawn(&tab), [name], "{route}");
            assert!(tab.navigator.errors().is_empty());
        }
    }
}

#[test]
fn embed_code_has_the_view_on_screen_unless_the_user_picks_another() {
    let mut tab = Tab::open("?playground=home&view=states");
    tab.send(Navigation::OpenView(ViewId::Embed));
    assert_contains(&tab.dom().find("dialog").html(), "view=states");
    tab.send(crate::ui::tools::embed::Message::SetView(BlockView::Quorum));
    assert_contains(&tab.dom().find("dialog").html(), "view=quorum");
}

#[test]
fn chip_opens_its_card_and_a_bar_seeks() {
    let mut tab = Tab::open("?playground=home&view=states");
    tab.send(Navigation::Select(CommandTarget::Member(NodeId(2)), false));
    assert_eq!(
        tab.dom()
            .attribute(".states .member[aria-pressed=true]", "data-member"),
        "2"
    );
    assert!(tab.dom().has(".pg-side .detail-card"));

    let end = tab.player.session.position();
    let elected = tab.player.session.summary().non_commit_markers()[0].at;
    tab.send(figures::Message::Seek(elected, 0));
    assert!(
        tab.player.session.position() == elected
            && elected < end
            && !tab.player.playback.is_playing
    );
    tab.send(figures::Message::Seek(elected, 5_000));
    assert_eq!(tab.player.session.now().0, elected.time.0 + 5_000);
}

#[test]
fn footer_opens_the_quorum_table_whose_rows_start_clusters() {
    let mut tab = Tab::open("");
    assert!(!tab.dom().has(".quorum-table"));
    tab.press("quorum-table");
    let current = |tab: &Tab| {
        tab.dom()
            .attribute(".pg-quorum [aria-current]", "aria-label")
            .to_owned()
    };
    assert_eq!(
        current(&tab),
        "Members: 5. Quorum: 3. Fault tolerance: 2. This is the current size."
    );
    tab.send(crate::ui::tools::playground::Message::StartCluster(4));
    assert_eq!(tab.player.frame().member_ids.len(), 4);
    assert!(current(&tab).starts_with("Members: 4. Quorum: 3. Fault tolerance: 1."));
    tab.send(layout::Message::Escape);
    assert!(!tab.dom().has(".quorum-table"));
}

#[test]
fn each_step_shows_its_view_and_the_url_stays_without_one() {
    let mut tab = open("", SCRIPT);
    for (step, name) in [
        (1, "ring"),
        (2, "states"),
        (3, "states"),
        (4, "sequence"),
        (5, "quorum"),
        (0, "ring"),
    ] {
        tab.send(Bar::ShowStep(step));
        assert_eq!(drawn(&tab), [name], "step {step}");
        assert!(!tab.url().contains("view="));
        assert_eq!(tab.dom().count(".view-switch button"), 5);
    }
}

#[test]
fn readers_choice_lasts_until_the_script_asks_for_another_view() {
    let mut tab = open("", SCRIPT);
    tab.send(Bar::ShowStep(2));
    tab.press("view:logs");
    tab.send(Bar::ShowStep(3));
    assert_eq!(drawn(&tab), ["logs"]);
    tab.send(Bar::ShowStep(4));
    assert_eq!(drawn(&tab), ["sequence"]);
    assert_eq!(
        tab.tools.sequence.step.unwrap().1,
        tab.player.session.position()
    );
}

#[test]
fn view_parameter_overrides_the_script_also_after_a_reload() {
    for name in ["ring", "logs"] {
        let mut tab = open(&format!("&view={name}"), SCRIPT);
        for _ in 0..2 {
            tab.send(Bar::ShowStep(2));
            assert_eq!(drawn(&tab), [name]);
            tab.reload();
        }
    }
}

#[test]
fn scenario_shows_no_term_ahead_of_the_playhead_and_does_not_seek_into_its_setup() {
    let mut tab = open("&view=states", SCRIPT);
    assert_eq!(tab.dom().texts(".term-title"), ["term 1"]);
    let start = tab.player.session.position();
    tab.send(figures::Message::Seek(quorum_timeline::Position::START, 10));
    assert_eq!(tab.player.session.position(), start);
}

#[test]
fn hidden_controls_leave_the_caption_the_picture_and_the_step_buttons() {
    for (query, members) in [("", 3), ("&show=log,write", 3), ("", 11)] {
        let mut tab = open(
            query,
            &format!(
                "hide controls\n{}",
                SCRIPT.replace("3 members", &format!("{members} members"))
            ),
        );
        for step in [1, 2] {
            tab.send(Bar::ShowStep(step));
            let dom = tab.dom();
            assert_eq!(
                dom.texts(".page :is(button, input, select)"),
                ["←", "Next"],
                "{query} {members}"
            );
            assert!(!dom.has(
                ".power, .pg-status, .sentence, .value-log, .logs, .term-segment[role=button]"
            ));
        }
        let edits = tab.player.session.edits();
        tab.send(PlayerMessage::TogglePower(NodeId(2)));
        assert_eq!(tab.player.session.edits(), edits);
    }
}

#[test]
fn block_without_controls_does_not_invite_the_reader_to_act() {
    assert_eq!(
        open("", "start 5 members\nview quorum\nhide controls").text(".pg-scenario p"),
        ""
    );
}

#[test]
fn lessons_show_the_figures_in_the_rings_place() {
    for (lesson, step, name) in [
        ("choosing-a-leader", 4, "states"),
        ("two-candidates", 3, "states"),
        ("how-many-may-fail", 6, "quorum"),
    ] {
        for language in ["en", "pt"] {
            assert_eq!(
                drawn(&Tab::open(&format!(
                    "?lesson={lesson}&step={step}&lang={language}"
                ))),
                [name]
            );
        }
    }
    quorum_words::set_language(Language::English);
}

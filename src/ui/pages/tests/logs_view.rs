//! Tests of the *Logs* view, the preset *Basic Raft (Figure 2)* and the paper's scenarios in the workbench.

use super::reload::{reloaded, saved_state};
use super::*;
use crate::ui::tools::scenarios::{self, SavedScenario};
use crate::ui::tools::share;
use quorum_script::{SCENARIOS, Scenario};

const SENTENCE: &str = "[data-testid=sentence]";

fn scenario(name: &str) -> &'static Scenario {
    SCENARIOS.iter().find(|it| it.name == name).unwrap()
}

fn open(name: &str) -> Page {
    let mut page = new_page(3);
    page.send(toggle(ViewId::Scenarios));
    page.send(scenarios::Message::Open(scenario(name)));
    page
}

#[test]
fn paper_scenarios_are_listed_first_and_open_paused_in_their_view() {
    let mut page = new_page(3);
    page.send(toggle(ViewId::Scenarios));
    let list = page.dom();
    assert_eq!(list.texts(".left section h2")[0], "From the Raft paper");
    let names = list.attributes(".left section:first-of-type .scenario", "data-scenario");
    assert_eq!(
        names,
        [
            "first-election",
            "split-vote",
            "figure-7",
            "figure-8",
            "figure-8e"
        ]
    );
    for name in names.into_iter().rev() {
        page.send(scenarios::Message::Open(scenario(name)));
        for dom in [page.dom(), reloaded(&page).dom()] {
            assert_eq!(dom.has(".logs-view"), name.starts_with("figure"), "{name}");
            assert_eq!(dom.has(".logs"), !dom.has(".logs-view"));
            assert!(!dom.has("[data-testid=modified], [data-vital=modified]"));
            assert!(!dom.text("main").contains("infra"), "{}", dom.text("main"));
        }
        assert!(!page.player.playback.is_playing);
    }
}

#[test]
fn arrow_key_and_clicker_step_by_sentence_and_show_the_checks() {
    let mut page = open("figure-7");
    page.send(Time::Step(StepFilter::Step, true));
    assert_contains(&page.text(SENTENCE), "denies S1 its vote");
    assert_contains(
        &page.text(".just-delivered [data-outcome=failed]"),
        "Is the candidate's log up to date?",
    );
    for _ in 0..7 {
        page.send(Time::SeekByTenthOfWindow(true));
    }
    let (sentence, card) = (page.text(SENTENCE), page.text(".just-delivered h2"));
    assert_contains(&sentence, "rejects S1's request");
    assert_contains(&card, &format!("S1 → {}", &sentence[..2]));
    assert_eq!(
        page.dom().attributes(".just-delivered li", "data-outcome"),
        [
            "passed",
            "failed",
            "not-reached",
            "not-reached",
            "not-reached"
        ]
    );
}

#[test]
fn figure_7_from_an_earlier_release_plays_without_todays_captions() {
    let mut old = new_page(7);
    old.advance(1_000_000);
    let (code, mut position) = saved_state(&old);
    let saved = SavedScenario {
        scenario: scenario("figure-7"),
        branch_number: 1,
        shows_list: false,
    };
    position.as_mut().unwrap().scenario = Some((saved, true));
    let mut page = new_page(3);
    page.restore_saved_run(code, position);
    page.send(share::Message::ContinueOpening(100_000));
    assert_eq!(
        page.player.session.trace_hash(),
        old.player.session.trace_hash()
    );
    assert!(!page.tools.scenarios.is_scenario_open());
}

#[test]
fn stored_figure_8_of_release_551ebc13_plays_without_captions() {
    const RECORDING: &str = "Ay2NvUoDQRSF99w7s7nOsnARAjKiSGy2CYxdakurfYW8gBFd8aeSBUGwMaDgE1iktlAQghbW1ja-gJLGB8jsZrtTnO_7Ctlc3yqSkNTIDyeTo-G4Gp5U4-PqinBD6R0lxT_C2-2uFBthZ_T0STzjhEpSyXSxgBclj_MB9kS29X7OJfoy0PcZ7-fOOAI565iNdfEJj4v2mev0mQJ6Qvp4ehB1th91vzVFiB2sS50BsWkg63HZQqnOHxBsT7CCRqASImv6MqWmmunfdScwncCKOP155SaVdpSNNRFpqTgy_aqjSsXrxzevemextwRCLndR";
    let saved = quorum_timeline::Saved::from_text(RECORDING).unwrap();
    let mut old = open("figure-8");
    assert!(reloaded(&old).tools.scenarios.is_scenario_open());
    old.player.session = saved.replay().unwrap();
    old.player.session.go_live();
    let page = reloaded(&old);
    assert_eq!(
        page.player.session.trace_hash(),
        old.player.session.trace_hash()
    );
    assert_eq!(terms(&page), "135 135 135 135 135");
    assert_eq!(page.text(".logs-caption"), "Basic Raft (Figure 2)");
    assert_eq!(figure_caption(&page), None);
    assert!(!page.tools.scenarios.is_scenario_open() && !page.dom().has(".figure-panels"));
}

/// Returns the terms in the five rows of the *Logs* view, from the top.
fn terms(page: &Page) -> String {
    let dom = page.dom();
    [1, 2, 3, 4, 5]
        .map(|row| {
            dom.texts(&format!(".logrow:nth-child({row}) .cell-term"))
                .concat()
        })
        .join(" ")
}

#[test]
fn each_panel_of_figure_8_is_one_click_from_any_other() {
    let panels = [
        ("(a)", "12 12 1 1 1"),
        ("(b)", "12 12 1 1 13"),
        ("(c)", "124 12 12 1 13"),
        ("(d)", "13 13 13 13 13"),
        ("(e)", "124 124 124 1 13"),
    ];
    let mut page = open("figure-8");
    for (from, _) in panels {
        for (label, logs) in panels {
            page.send(scenarios::Message::ShowPanel(from));
            page.player
                .session
                .act(quorum_cluster::Action::Partition {
                    groups: vec![vec![NodeId(2)]],
                })
                .unwrap();
            page.send(scenarios::Message::ShowPanel(label));
            assert_eq!(terms(&page), logs, "{from} to {label}");
            assert_eq!(page.text(".figure-panels [aria-current]"), label);
            assert!(figure_caption(&page).unwrap().starts_with(label));
        }
    }
    assert!(!open("figure-7").dom().has(".figure-panels"));
}

#[test]
fn narrator_names_an_entry_as_the_view_shows_it() {
    let mut page = open("figure-8");
    page.send(scenarios::Message::ShowPanel("(b)"));
    assert_contains(&page.text(SENTENCE), "entry 2 (term 3)");
    page.send(scenarios::Message::ShowPanel("(c)"));
    assert_contains(&page.text(SENTENCE), "Entry 2 is from term 2");
    page.send(Navigation::ExplainStatusLine);
    assert_contains(&page.text(".why-question"), "entry 2");
    page.send(Navigation::OpenView(ViewId::Stage));
    assert_contains(&page.text(SENTENCE), "y = 1 is from term 2");
}

#[test]
fn ring_returns_only_while_the_user_chooses_sides() {
    let mut page = open("figure-7");
    page.send(Navigation::ChooseSides);
    assert!(page.dom().has(".stage") && !page.dom().has(".logs-view"));
    page.send(layout::Message::Escape);
    assert!(page.dom().has(".logs-view"));
}

#[test]
fn link_embed_and_printout_keep_the_view() {
    let mut page = open("figure-7");
    page.send(toggle(ViewId::Share));
    assert_contains(&page.dom().find("#share-link").html(), "view=logs");
    page.send(tools::share::Message::SetPreferRun(true));
    assert_contains(&page.dom().find("#share-link").html(), "?view=logs#");
    page.send(toggle(ViewId::Embed));
    assert_contains(&page.dom().find("dialog").html(), "view=logs");
    page.set_printing(true);
    assert!(!page.dom().has(".printout .turns"));
    assert_eq!(
        page.dom()
            .texts(".printout [data-member='7'] .cell-term")
            .concat(),
        "11122233333"
    );
}

#[test]
fn new_cluster_offers_the_preset_without_warnings_and_can_leave_it() {
    let mut page = new_page(3);
    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::SetPaperPreset);
    assert_eq!(page.text("[data-testid=warnings]"), "");
    page.send(settings::Message::Start);
    assert_eq!(
        *page.player.session.options(),
        WorldOptions::with_members(3).with_paper_rules()
    );
    assert_eq!(page.dom().texts(".rowname b"), ["S1", "S2", "S3"]);

    page.send(toggle(ViewId::Settings));
    assert_eq!(
        page.text(".new-cluster [aria-pressed=true]"),
        "Basic Raft (Figure 2)"
    );
    page.send(settings::Message::ToggleRule(
        quorum_raft::rules::Rule::CommitOwnTerm,
    ));
    page.send(settings::Message::Start);
    assert_eq!(
        page.player.frame().health.disabled_rules,
        ["commit-own-term"]
    );

    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::SetPreset(Default::default()));
    page.send(settings::Message::Start);
    assert_eq!(
        page.player.frame().health.disabled_rules,
        ["commit-own-term"]
    );
    assert_eq!(page.dom().texts(".rowname b")[0], "infra1");
}

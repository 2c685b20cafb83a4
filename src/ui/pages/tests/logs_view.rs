//! Tests of the *Logs* view, the preset *Basic Raft (Figure 2)* and the paper's scenarios in the workbench.

use super::reload::{reloaded, saved_state};
use super::*;
use crate::script::{SCENARIOS, Scenario};
use crate::ui::tools::scenarios::{self, SavedScenario};
use crate::ui::tools::share;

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
        crate::raft::rules::Rule::CommitOwnTerm,
    ));
    page.send(settings::Message::Start);
    assert_eq!(page.player.frame().vitals.modified, ["commit-own-term"]);

    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::SetPreset(Default::default()));
    page.send(settings::Message::Start);
    assert_eq!(page.player.frame().vitals.modified, ["commit-own-term"]);
    assert_eq!(page.dom().texts(".rowname b")[0], "infra1");
}

//! Tests that no run with user actions is lost.

use super::*;
use crate::ui::storage::{RunStore, StorageArea};
use crate::ui::tools::log_editor::{Message as Edit, RunKind};
use crate::ui::tools::recent_runs::Message::{DismissNotice, Reopen, ReopenReplaced};
use crate::ui::tools::{experiments, lesson, playground, share};
use quorum_cluster::Action;
use quorum_timeline::{BranchId, Saved};

fn tab_with_write(url: &str) -> Tab {
    let mut tab = Tab::open(url);
    tab.write("mine");
    tab
}

pub(super) fn load_iframe(tab: &mut Tab, url: &str) {
    let store = RunStore::for_iframe(tab.session.clone(), tab.local.clone(), tab::fake_clock);
    tab.page = Page::start(Location::parse(url, true), store, true, false);
    tab.sync_navigation();
    tab.fetch_files();
}

fn write_in_iframe(tab: &mut Tab) {
    tab.page.send(Client::SetValue(A, "framed".into()));
    tab.page
        .send(crate::ui::pages::button_message("write-a").unwrap());
    tab.save_before_leaving();
}

#[test]
fn untouched_demo_never_replaces_the_workbenchs_run() {
    let mut tab = tab_with_write("?workbench");
    tab.follow_link("");
    for _ in 0..3 {
        tab.press("workbench");
        assert!(tab.shows("mine") && !tab.has_notice());
        tab.go(-1);
        tab.send(playground::Message::Reset);
    }
}

#[test]
fn workbench_continues_the_playgrounds_run_and_offers_the_one_that_it_replaces() {
    let mut tab = tab_with_write("?workbench");
    tab.follow_link("");
    tab.write("home");
    let position = tab.position();
    tab.press("workbench");
    assert!(tab.position() == position && tab.player.playback.is_auto_speed() && tab.has_notice());
    tab.write("more");
    tab.go(-1);
    assert!(tab.shows("home") && !tab.shows("more"));
    tab.press("workbench");
    assert!(tab.shows("more") && !tab.has_notice());
    assert_eq!(
        tab.recent_labels(),
        [
            "Workbench · 5 members · name = more",
            "Workbench · 5 members · name = mine"
        ]
    );
}

#[test]
fn every_replacement_has_a_notice_that_reopens_the_run_at_its_last_moment() {
    let file = || {
        Message::from(share::Message::FileRead(Ok(new_page(2)
            .player
            .session
            .save()
            .to_file())))
    };
    for (url, message) in [
        ("", playground::Message::Reset.into()),
        ("", playground::Message::GrowOrShrinkCluster(true).into()),
        ("", file()),
        (
            "?playground",
            experiments::Message::Start("race".into()).into(),
        ),
        ("?workbench", file()),
        ("?show=write", file()),
    ] {
        let mut untouched = Tab::open(url);
        untouched.send(message.clone());
        assert!(
            !untouched.has_notice() && untouched.runs.recent().is_empty(),
            "{url}"
        );
        let mut tab = tab_with_write(url);
        let hash = tab.player.session.trace_hash();
        tab.send(message);
        assert!(tab.has_notice() && !tab.shows("mine"), "{url}");
        assert_contains(&tab.text(".run-notice"), "was replaced");
        tab.send(ReopenReplaced);
        assert!(
            tab.player.session.trace_hash() == hash && !tab.has_notice(),
            "{url}"
        );
    }
}

#[test]
fn next_lesson_has_no_notice_and_keeps_the_run_in_the_list() {
    let mut tab = tab_with_write("?lesson=keys&step=4");
    let hash = tab.player.session.trace_hash();
    tab.send(lesson::Message::Open("one-member".into()));
    assert!(!tab.has_notice() && !tab.shows("mine"));
    assert_eq!(tab.recent_labels(), ["Lesson · 1 member · name = mine"]);
    tab.send(Reopen(0));
    assert_eq!(tab.player.session.trace_hash(), hash);
}

#[test]
fn generated_runs_and_links_displace_nothing_from_the_list_or_the_next_visit() {
    let mut tab = tab_with_write("?workbench");
    for members in 1..7 {
        tab.follow_link("?logs");
        tab.send(Edit::Run(RunKind::History));
        assert_eq!(tab.has_notice(), members == 1);
        tab.follow_link(&tab_with_write("").player.share_fragment().unwrap());
        tab.new_cluster(members);
    }
    assert_eq!(tab.recent_labels().len(), 1);
    assert!(Tab::with_storage("?workbench", tab.local).shows("mine"));
}

#[test]
fn list_has_each_run_once_with_the_time_of_its_last_action() {
    let mut tab = Tab::open("?workbench");
    for n in 1..=7 {
        tab.new_cluster(3);
        tab.write(&format!("first {n}"));
        tab.reload();
        tab.write(&format!("<b>|%{n}"));
    }
    for (index, n) in (1..=7).rev().enumerate() {
        let mut other = Tab::with_storage("", tab.local.clone());
        assert_eq!(other.recent_labels().len(), 7);
        other.send(Reopen(index));
        assert!(other.shows(&format!("<b>|%{n}")) && other.url() == "?workbench");
        other.send(Navigation::OpenView(ViewId::File));
        assert_contains(&other.text(".recent-runs [disabled]"), &format!("<b>|%{n}"));
        let times = other.dom().texts(".recent-runs time");
        assert!(
            times.len() == 7 && times.is_sorted_by(|a, b| a > b),
            "{times:?}"
        );
    }
}

#[test]
fn action_in_the_playgrounds_past_adds_no_second_entry() {
    let mut tab = tab_with_write("");
    tab.send(playground::Message::Seek(quorum_sim::SimTime(1_000)));
    tab.write("instead");
    assert_eq!(
        tab.recent_labels(),
        ["Playground · 5 members · name = instead"]
    );
}

#[test]
fn two_tabs_that_continue_one_run_keep_both_versions() {
    let mut first = tab_with_write("?workbench");
    let mut second = Tab::with_storage("?workbench", first.local.clone());
    first.write("left");
    second.write("right");
    first.reload();
    assert!(first.shows("left") && !first.has_notice());
    assert_eq!(first.recent_labels().len(), 2);
}

#[test]
fn run_that_has_left_the_list_returns_to_it_when_it_is_replaced() {
    let mut tab = tab_with_write("?workbench");
    tab.follow_link("");
    tab.write("home");
    let newest = tab
        .local
        .get("quorum.recent")
        .unwrap()
        .lines()
        .next()
        .unwrap()
        .to_owned();
    let filler = format!("quorum.|{}|\n", "x".repeat(1_000_000 - 15));
    let list = tab.local.get("quorum.recent").unwrap().replacen(
        &format!("{newest}\n"),
        &format!("{newest}\n{filler}"),
        1,
    );
    tab.local.insert("quorum.recent", &list);
    tab.write("more");
    assert_eq!(
        tab.recent_labels().len(),
        2,
        "the list is limited by its size"
    );
    assert!(!tab.recent_labels().concat().contains("mine"));
    tab.press("workbench");
    assert_contains(&tab.recent_labels()[0], "mine");
}

#[test]
fn cancelled_opening_keeps_the_saved_run_and_the_link() {
    let mut long = new_page(3);
    long.advance(60_000_000);
    for url in [
        "?workbench",
        &long.player.share_fragment().unwrap(),
        "#r=AAAA",
    ] {
        let mut tab = tab_with_write("?workbench");
        tab.advance(100_000_000);
        tab.start_loading(url);
        for _ in 0..2 {
            assert!(tab.tools.share.replay_progress().is_some());
            tab.send(share::Message::CancelOpening);
            assert!(!tab.shows("mine") && tab.has_notice());
            assert_contains(&tab.text(".run-notice"), "is still saved");
            assert_eq!(tab.url() == url, url != "#r=AAAA");
            tab.page.send(ReopenReplaced);
        }
        tab.follow_link("?workbench");
        assert!(tab.shows("mine"));
    }
}

#[test]
fn runs_under_released_keys_open_whole() {
    let kept = include_str!("../../../../tests/released/stored/kept.run").trim();
    let mut tab = Tab::open("?proofs");
    tab.local.insert("quorum.run", kept);
    let backups = [
        (2, "quorum.before"),
        (3, "quorum.lesson.before"),
        (4, "quorum.playground.home.before"),
    ]
    .map(|(members, key)| {
        let mut session = new_page(members).player.session;
        session.act(Action::Crash { member: NodeId(1) }).unwrap();
        session.fork();
        for area in [&tab.local, &tab.session] {
            area.insert(key, &session.save().to_base64url());
        }
        session.save()
    });
    tab.follow_link("?workbench");
    assert_eq!(tab.player.session.save(), Saved::from_text(kept).unwrap());
    tab.new_cluster(1);
    for (index, saved) in [Saved::from_text(kept).unwrap()]
        .into_iter()
        .chain(backups)
        .enumerate()
    {
        tab.reload();
        assert_eq!(tab.recent_labels().len(), 4);
        tab.send(Reopen(index));
        assert_eq!(tab.player.session.save(), saved);
    }
    assert!(!tab.local.keys().concat().contains("before"));
}

#[test]
fn full_storage_gives_a_notice_and_keeps_the_runs_in_memory() {
    for url in ["", "?workbench", "?lesson=keys&step=4"] {
        let mut tab = Tab::open(url);
        let set_full =
            |tab: &Tab, is_full| [&tab.local, &tab.session].map(|it| it.is_full.set(is_full));
        set_full(&tab, true);
        tab.write("mine");
        assert!(tab.shows("mine"));
        assert_contains(&tab.text(".run-notice"), "storage is full");
        tab.send(share::Message::OpenRun(
            new_page(2).player.share_fragment().unwrap(),
        ));
        tab.recent_labels();
        tab.send(Reopen(0));
        set_full(&tab, false);
        tab.write("more");
        assert_eq!(tab.text(".run-notice"), "");
        tab.reload();
        assert!(tab.shows("mine"), "{url}");
    }
}

#[test]
fn actions_beyond_the_limits_of_a_recording_are_undone_and_saving_continues() {
    for url in ["", "?workbench"] {
        let mut tab = tab_with_write(url);
        let count = tab.player.session.past_actions().count();
        for byte in 0..6 {
            let request = quorum_kv::Request::put("big", vec![byte; 1_000_000]);
            tab.player
                .session
                .act(Action::Request {
                    client: A,
                    member: NodeId(1),
                    request,
                })
                .unwrap();
        }
        tab.flush_actions();
        tab.save_run();
        assert_contains(&tab.text(".run-notice"), "latest actions were undone");
        let names: Vec<String> = tab.player.session.branches().map(|it| it.name).collect();
        assert_eq!(
            (tab.player.session.past_actions().count(), &names[..]),
            (count, &["main".to_owned()][..])
        );
        tab.write("more");
        tab.reload();
        assert!(tab.shows("mine") && tab.shows("more"), "{url}");
    }
}

#[test]
fn at_the_limit_of_branches_the_oldest_unnamed_one_goes_or_else_the_new_one() {
    let mut tab = tab_with_write("?workbench");
    (0..199).for_each(|_| tab.player.session.fork());
    tab.player
        .session
        .rename_branch(BranchId(1), "kept")
        .unwrap();
    let write_in_the_past = |tab: &mut Tab, value: &str| {
        tab.advance(10_000);
        tab.send(Navigation::Press(Control::Step(false)));
        tab.write(value);
    };
    write_in_the_past(&mut tab, "past");
    assert_contains(
        &tab.text(".run-notice"),
        "the oldest unnamed one, branch 3, was deleted",
    );
    tab.reload();
    let names: Vec<String> = tab.player.session.branches().map(|it| it.name).collect();
    assert!(tab.shows("past") && names.len() == 200 && names[..3] == ["main", "kept", "branch 4"]);

    (2..200).for_each(|id| {
        tab.player
            .session
            .rename_branch(BranchId(id), &id.to_string())
            .unwrap()
    });
    tab.save_run();
    write_in_the_past(&mut tab, "refused");
    assert_contains(&tab.text(".run-notice"), "latest actions were undone");
    assert!(tab.player.session.branches().count() == 200 && !tab.shows("refused"));
}

#[test]
fn labels_tell_a_crash_from_a_partition() {
    let mut tab = Tab::open("");
    tab.press("crash");
    tab.send(playground::Message::Reset);
    tab.press("network");
    assert_eq!(
        tab.recent_labels(),
        [
            "Playground · 5 members · name = joe · partition",
            "Playground · 5 members · name = joe · crash"
        ]
    );
}

#[test]
fn iframe_resumes_a_lesson_and_touches_no_other_key() {
    for (url, is_stored) in [
        ("?lesson=keys&step=4", true),
        ("", false),
        ("?playground", false),
        ("?show=write", false),
    ] {
        let mut tab = tab_with_write("?workbench");
        tab.local.insert("quorum.lesson.before", "backup");
        let others = |tab: &Tab| {
            ["quorum.run", "quorum.recent", "quorum.lesson.before"].map(|key| tab.local.get(key))
        };
        let before = others(&tab);
        load_iframe(&mut tab, url);
        write_in_iframe(&mut tab);
        assert_eq!(
            tab.runs
                .is_persistent(tab.runs.claimed_slot(&tab.player).unwrap()),
            is_stored,
            "{url}"
        );
        assert!(tab.shows("framed") && !tab.shows("mine"), "{url}");
        load_iframe(&mut tab, url);
        assert_eq!(tab.text(".run-notice"), "", "{url}");
        assert_eq!(
            (tab.shows("framed"), others(&tab)),
            (is_stored, before),
            "{url}"
        );
    }
}

#[test]
fn embedded_lesson_warns_once_about_full_storage_and_never_offers_reopen() {
    let mut tab = Tab::open("");
    load_iframe(&mut tab, "?lesson=keys&step=4");
    tab.local.is_full.set(true);
    write_in_iframe(&mut tab);
    assert_contains(
        &tab.text(".run-notice"),
        "full or blocked, so this run may be lost",
    );
    tab.page.send(DismissNotice);
    tab.page.send(lesson::Message::Open("one-member".into()));
    tab.fetch_files();
    assert!(!tab.shows("framed"));
    assert_eq!(tab.text(".run-notice"), "");
    write_in_iframe(&mut tab);
    assert!(tab.runs.has_user_actions(&tab.player));
    assert_eq!(tab.text(".run-notice"), "");
}

#[test]
fn link_to_a_members_view_offers_the_run_that_it_replaces() {
    let mut tab = tab_with_write("?workbench");
    let run = new_page(2).player.share_fragment().unwrap();
    tab.follow_link(&format!("?workbench&member=2{run}"));
    assert!(tab.route.id() == RouteId::Member && !tab.shows("mine"));
    assert_contains(&tab.text(".run-notice"), "was replaced");
    tab.send(ReopenReplaced);
    assert!(tab.shows("mine") && !tab.has_notice());
}

//! Tests that the URL names the screen, through reloads, *Back* and *Forward*.

use super::*;
use crate::ui::storage::StorageArea;
use crate::ui::tools::log_editor::{Message as Edit, RunKind};
use crate::ui::tools::{lesson, share};
use quorum_cluster::EtcdVersion;

#[test]
fn every_screen_of_a_visit_returns_with_back_and_forward_wherever_the_document_started() {
    for reloads in [false, true] {
        let mut tab = Tab::open("?playground=home&allow=all&utm_source=x");
        let mut urls = vec![tab.url().to_owned()];
        for (message, url) in [
            (
                Message::from(Navigation::OpenView(ViewId::Stage)),
                "?workbench",
            ),
            (Navigation::ToggleMemberView.into(), "?workbench&member=1"),
            (lesson::Message::Open("keys".into()).into(), "?lesson=keys"),
            (
                layout::Message::SetLessonOnly(false).into(),
                "?workbench=lesson&lesson=keys",
            ),
            (
                Navigation::ToggleMemberView.into(),
                "?workbench=lesson&lesson=keys&member=1",
            ),
            (
                Edit::OpenUrl {
                    logs: "1/1/-".into(),
                    hides_answers: true,
                }
                .into(),
                "?logs=1/1/-&answers=hidden",
            ),
            (Edit::Run(RunKind::FromHere).into(), "?workbench&view=logs"),
        ] {
            tab.send(message);
            urls.push(format!("{url}&allow=all"));
            assert_eq!(tab.url(), urls.last().unwrap());
        }
        let back = urls.iter().rev().skip(1).map(|url| (-1, url));
        for (offset, url) in back.chain(urls[1..].iter().map(|url| (1, url))) {
            if reloads {
                tab.reload();
            }
            tab.go(offset);
            assert_eq!(tab.url(), url);
        }
    }
}

#[test]
fn unknown_parameters_change_nothing_and_typos_get_a_hint() {
    let tab = Tab::open("?source=newsletter&campaign=raft&members=3");
    assert!(tab.is_on_route(RouteId::Home) && tab.navigator.errors().is_empty());
    assert_contains(
        &Tab::open("?lessons=keys").navigator.errors()[0],
        "Try lesson",
    );
    assert_contains(
        &Tab::open("?workbench&member=9").navigator.errors()[0],
        "Try member=1",
    );
}

#[test]
fn cluster_or_file_opened_from_a_lesson_survives_a_reload() {
    for is_file in [false, true] {
        let mut tab = Tab::open("?lesson=keys&step=4");
        tab.layout.sidebar_fits = true;
        tab.press("show-lesson:false");
        if is_file {
            tab.send(share::Message::FileRead(Ok(new_page(7)
                .player
                .session
                .save()
                .to_file())));
        } else {
            tab.new_cluster(7);
            tab.write("mine");
        }
        assert!(!tab.dom().has(".words"), "the lesson's panel is closed");
        tab.reload();
        assert_eq!(
            (
                tab.url(),
                tab.player.frame().members.len(),
                tab.shows("mine")
            ),
            ("?workbench", 7, !is_file)
        );
    }
}

#[test]
fn url_has_a_step_only_where_the_saved_progress_would_open_another() {
    let mut tab = Tab::open("?lesson=keys&step=2");
    assert_eq!(tab.url(), "?lesson=keys&step=2");
    tab.press("step:2");
    assert_eq!(tab.url(), "?lesson=keys&step=3");
    tab.press("step:0");
    assert_eq!(tab.url(), "?lesson=keys");
}

#[test]
fn view_survives_a_reload() {
    for (url, view) in [
        ("?workbench", ViewId::Logs),
        ("?workbench", ViewId::Sequence),
        ("", ViewId::Logs),
        ("?playground", ViewId::Logs),
    ] {
        let mut tab = Tab::open(url);
        tab.write("mine");
        tab.send(Navigation::OpenView(view));
        tab.reload();
        assert!(tab.layout.is_open(view) && tab.shows("mine"), "{url}");
        tab.send(Navigation::CloseView(view));
        assert_eq!(tab.url(), url);
    }
}

#[test]
fn routes_without_a_run_neither_show_nor_save_a_placeholder() {
    for url in ["?logs", "?incident", "?proofs"] {
        let mut tab = Tab::open(url);
        assert!(
            !tab.dom().has(".switch") && tab.dom().has("a[href$='?workbench']"),
            "{url}"
        );
        tab.reload();
        assert_eq!([tab.local.keys(), tab.session.keys()].concat(), [""; 0]);
    }
}

#[test]
fn run_from_given_logs_has_the_etcd_version_of_a_new_cluster() {
    let mut tab = Tab::open("?logs");
    tab.send(Edit::Run(RunKind::FromHere));
    assert_eq!(tab.player.session.etcd_version(), EtcdVersion::LATEST);
}

#[test]
fn file_opens_on_the_home_page_unless_it_needs_the_workbench() {
    for (members, url) in [(3, ""), (11, "?workbench")] {
        let mut tab = Tab::open("");
        tab.send(share::Message::FileRead(Ok(new_page(members)
            .player
            .session
            .save()
            .to_file())));
        tab.reload();
        assert_eq!(
            (tab.url(), tab.player.frame().members.len()),
            (url, members)
        );
    }
}

#[test]
fn iframe_adds_no_history_entries() {
    let mut page = Page::start(
        Location::parse("?lesson=keys&allow=write", true),
        Default::default(),
        true,
        false,
    );
    page.sync_navigation();
    page.fetch_files();
    page.send(lesson::Message::Open("one-member".into()));
    let changes = page.take_effects(|effect| match effect {
        Effect::PushUrl(url) => Some(format!("push {url}")),
        Effect::ReplaceUrl(url) => Some(url.clone()),
        _ => None,
    });
    assert_eq!(changes, ["?lesson=one-member&allow=write"]);
}

#[test]
fn link_to_the_step_in_progress_resumes_its_task() {
    let mut tab = Tab::open("?lesson=keys&step=4");
    tab.write("mine");
    tab.reload();
    assert!(tab.shows("mine") && !tab.has_notice());
}

#[test]
fn anchor_on_the_home_page_leaves_playback_suspended() {
    let mut tab = Tab::open("");
    tab.send(Navigation::ExplainStatusLine);
    tab.open_location(Location::parse("#course", false));
    tab.sync_navigation();
    assert!(tab.player.playback.is_suspended());
}

#[test]
fn unknown_view_is_reported_with_the_known_ones() {
    assert_contains(
        &Tab::open("?workbench&view=chart")
            .navigator
            .errors()
            .concat(),
        "view=ring, view=logs, view=states, view=sequence, view=quorum",
    );
}

#[test]
fn router_knows_every_embeddable_panel() {
    for (name, view) in ViewId::EMBEDDABLE {
        let tab = Tab::open(&format!("?show={name}"));
        assert!(tab.is_on_route(RouteId::Embed) && tab.layout.embed_views == [view]);
    }
}

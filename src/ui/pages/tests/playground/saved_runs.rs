//! Tests of saving, restoring and sharing the playground's run.

use super::*;
use crate::ui::storage::StorageArea;
use crate::ui::tools::experiments::Message as Experiments;

fn restored(run: String, state: String) -> Page {
    let mut tab = Tab::open("");
    assert_eq!(tab.session.keys(), [""; 0], "the demo is not saved");
    tab.session.insert("quorum.playground.home.run", &run);
    tab.session.insert("quorum.playground.home.at", &state);
    tab.reload();
    assert!(tab.is_on_route(RouteId::Home) && !tab.has_notice());
    tab.page
}

#[test]
fn restored_run_has_its_playhead_clients_pause_and_prompt() {
    for experiment in [None, Some("power-loss")] {
        let mut page = Page::new_playground(false, false);
        if let Some(name) = experiment {
            page.send(Experiments::Start(name.into()));
        }
        page.send(Client::SetKey(A, "paused 鍵".into()));
        page.send(Client::SetEndpoint(A, NodeId(1)));
        page.send(Client::Send(A, ClientCommand::Write));
        page.send(PlayerMessage::SetSpeed(Some(Speed::from_index(2))));
        page.advance(60_000_000);
        page.send(Play::Seek(quorum_sim::SimTime(5_000_000)));
        let (run, state) = page.run_encoder().encode(None);
        let again = restored(run, state);
        assert_eq!(
            again.run_encoder().encode(None),
            page.run_encoder().encode(None)
        );
        assert_eq!(again.position(), page.position());
        let shown = ".pg-tour, .pg-experiment, .requests, option[selected], [data-testid=speed]";
        assert_eq!(again.dom().texts(shown), page.dom().texts(shown));
        assert_eq!(
            again.dom().attribute(".client-fields input", "value"),
            "paused 鍵"
        );
    }
}

#[test]
fn damaged_state_keeps_the_run_and_a_damaged_run_is_reported() {
    let mut page = Page::new_playground(false, false);
    page.send(Play::CrashOrRestart);
    let (run, _) = page.run_encoder().encode(None);
    let state = String::from("via-a 99\nvia-b x\nspeed 9999\ntour -1\nexperiment ?\n\0");
    let dom = restored(run.clone(), state).dom();
    assert_eq!(dom.text("option[selected]"), "via infra5");
    assert_eq!(dom.member_roles()[2], "crashed");

    let page = restored(run[..run.len() / 2].into(), String::new());
    assert_contains(&page.text(".pg-notice"), "is damaged");
}

#[test]
fn any_sequence_of_controls_gives_a_run_that_is_restored_exactly() {
    use quorum_view::playground::experiments::EXPERIMENTS;
    let buttons = [
        "write-a",
        "write-b",
        "read-a",
        "read-b",
        "crash",
        "network",
        "play",
        "step-back",
        "step-forward",
    ];
    let mut state = 1_u64;
    let mut below = |limit: u64| {
        state = state
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1);
        (state >> 33) % limit
    };
    for experiment in EXPERIMENTS {
        let mut page = Page::new_playground(false, false);
        page.send(Experiments::Start(experiment.name.into()));
        for turn in 0..60 {
            let (member, peer) = (NodeId(1 + below(4)), NodeId(1 + below(4)));
            let end_us = page.player.session.end().time.0;
            match below(16) {
                0 => page.send(Play::Seek(quorum_sim::SimTime(
                    below(2) * below(end_us + 1),
                ))),
                1 => page.send(Play::Undo),
                2 => page.send(PlayerMessage::ToggleFault(Command::Crash, member)),
                3 => page.send(Navigation::Select(CommandTarget::Member(member), false)),
                4 => page.send(stage::Message::MoveMember { member, peer }),
                5 | 6 => page.advance(below(2_000_000)),
                other => page.send(button_message(buttons[other as usize - 7]).unwrap()),
            }
            page.frame_after(FRAME_US);
            if turn % 10 == 9 {
                page.refresh();
                let (run, saved) = page.run_encoder().encode(None);
                let again = restored(run, saved);
                assert_eq!(
                    again.player.session.trace_hash(),
                    page.player.session.trace_hash()
                );
                let shown = ".requests, .applied";
                assert_eq!(again.dom().texts(shown), page.dom().texts(shown));
            }
        }
    }
}

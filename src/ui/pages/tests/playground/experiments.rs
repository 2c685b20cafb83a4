//! Tests of the experiments as a student plays them. The narrator's oracle checks their conclusions.

use super::*;
use crate::ui::tools::experiments::Message as Experiments;

const PROMPT: &str = ".pg-experiment p";

impl Harness {
    /// Carries out the current prompt after two seconds, or waits for a frame if it asks for nothing.
    fn follow_prompt(&mut self) {
        let prompt = self.page.tools.experiments.prompt.clone().unwrap();
        let wants_move = self.dom.has_text(PROMPT, "Now make it 3 | 3");
        if prompt.button.is_none() && prompt.highlight.is_none() && !wants_move {
            return self.next_frame();
        }
        self.wait(2.0);
        if let Some((_, actions)) = prompt.button {
            self.send(Experiments::Act(actions));
        } else if wants_move {
            self.send(stage::Message::MoveMember {
                member: NodeId(4),
                peer: NodeId(5),
            });
        } else if self.dom.has(".suggests-power") {
            self.toggle_power(1 + self.dom.count(".member[data-role=crashed]") as u64);
        } else if self.suggested_buttons() == ["serializable-a"] {
            self.send(Client::RetrySerializable(A, "name".into()));
        } else {
            let name = self.suggested_buttons().concat();
            self.click(&name);
        }
    }
}

#[test]
fn each_experiment_takes_under_a_minute_and_links_to_its_lesson() {
    let mut visit = Harness::new();
    for (done, (name, conclusion, lesson)) in (1..).zip([
        (
            "minority-read",
            "returned joe after the majority had returned bob",
            "old-reads",
        ),
        ("race", "won", "two-writers"),
        (
            "mid-write",
            "lost ann, which was in no log; bob survived",
            "when-certain",
        ),
        (
            "fault-tolerance",
            "ann committed with two members down",
            "how-many-may-fail",
        ),
        (
            "four-members",
            "eve timed out with two down",
            "how-many-may-fail",
        ),
        (
            "even-split",
            "The side of four committed bob",
            "split-network",
        ),
        ("power-loss", "The read returned ann", "when-certain"),
        (
            "odd-split",
            "No: bob committed at 3 | 2, but kim timed out at 2 | 2 | 1",
            "split-network",
        ),
    ]) {
        visit.send(Experiments::Start(name.into()));
        assert!(!visit.dom.has(".pg-tour, .pg-experiments"));
        let start_us = visit.wall_us;
        while !visit.dom.has(".pg-experiment a") {
            visit.follow_prompt();
            assert!(
                visit.wall_us - start_us < 50_000_000,
                "{name}: {}",
                visit.dom.text(PROMPT)
            );
        }
        visit.assert_shows(PROMPT, conclusion);
        assert_eq!(
            visit.dom.attribute(".pg-experiment a", "href"),
            format!("?lesson={lesson}&lang=en")
        );
        visit.click("experiments");
        visit.assert_shows(".pg-experiments", &format!("{done} of 8 done"));
    }
    visit.click("more");
    assert!(!visit.dom.has(".pg-experiment, .pg-experiments"));
}

#[test]
fn prompt_follows_a_rewind_and_offers_to_start_again_after_a_detour() {
    let mut page = embed(&[("experiment", "minority-read"), ("play", "no")]);
    assert!(!page.player.playback.is_playing);
    let start = page.player.session.now();
    page.advance(1_000);
    page.send(Client::Send(B, ClientCommand::Read));
    assert_contains(&page.text(PROMPT), "Press Play");
    page.advance(100_000);
    assert_contains(&page.text(PROMPT), "on the minority side");
    page.send(Play::Seek(start));
    assert_contains(&page.text(PROMPT), "on the majority side");
    page.send(Client::SetEndpoint(B, NodeId(4)));
    assert_contains(&page.text(PROMPT), "Connect client A to infra1");
    page.send(Client::PartitionOrHeal);
    assert_contains(&page.text(PROMPT), "Start again");
    page.send(Play::Reset);
    assert_contains(&page.text(PROMPT), "on the majority side");
}

#[test]
fn url_reports_an_unknown_experiment_and_one_that_allow_prevents() {
    for (name, allow, error) in [
        ("rase", "all", "Try experiment=minority-read, race, "),
        ("power-loss", "cut", "Add write,crash to allow"),
        ("even-split", "write", "Add cut to allow"),
    ] {
        let dom = embed(&[("experiment", name), ("allow", allow)]).dom();
        assert_contains(&dom.text(".address-note"), error);
        assert!(!dom.has(".pg-experiment"));
    }
    let dom = embed(&[("experiment", "race"), ("allow", "write")]).dom();
    assert!(dom.has(".pg-experiment") && !dom.has("[data-press=experiments]"));
}

#[test]
fn time_stops_for_the_crash_even_if_frames_are_far_apart() {
    let mut page = embed(&[("experiment", "mid-write")]);
    page.send(Client::Send(A, ClientCommand::Write));
    page.frame_after(100_000);
    (0..4).for_each(|_| page.frame_after(1_500_000));
    assert_contains(&page.text(PROMPT), "Crash the leader now");
    page.send(Play::PlayOrPause);
    (0..6).for_each(|_| page.frame_after(1_500_000));
    assert_eq!(
        page.text(".request-state"),
        "Committed",
        "Play overrides it"
    );
}

#[test]
fn prompt_asks_for_a_restart_before_a_crash_would_cost_the_quorum() {
    let mut page = embed(&[("experiment", "mid-write")]);
    [1, 4]
        .into_iter()
        .for_each(|id| page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(id))));
    assert_contains(&page.text(PROMPT), "Restart all members first");
    assert_eq!(page.text(".suggested"), "Restart all");
}

#[test]
fn second_write_of_mid_write_has_another_value_than_the_lost_one() {
    let mut page = embed(&[("experiment", "mid-write"), ("play", "no")]);
    page.send(Client::Send(A, ClientCommand::Write));
    page.advance(8_000);
    page.send(Play::CrashOrRestart);
    page.advance(10_000_000);
    assert_contains(&page.text(PROMPT), "lost a write. Write with client B");
}

#[test]
fn conclusion_keeps_the_versions_of_long_values() {
    let mut page = embed(&[("experiment", "race"), ("play", "no")]);
    for (client, value) in [(A, "docker.io/nginx:1.25"), (B, "docker.io/nginx:1.26")] {
        page.send(Client::SetValue(client, value.into()));
        page.send(Client::Send(client, ClientCommand::Write));
    }
    page.advance(500_000);
    for text in ["won", "docker…:1.25", "docker…:1.26"] {
        assert_contains(&page.text(PROMPT), text);
    }
}

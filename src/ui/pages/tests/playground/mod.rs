//! Tests of the playground and its guided tour, with wall-clock time simulated frame by frame.

mod blocks;
mod cards;
mod client;
mod experiments;
mod figures;
mod paper;
mod playback;
mod saved_runs;
mod scenarios;

use super::super::button_message;
use super::*;
use crate::ui::player::{Chunk, PlaybackHold};
use crate::ui::tools::playground::Message as Play;
use quorum_cluster::{Action, ClientId};
use quorum_view::narrator::narrate;
use quorum_view::playground::{CLIENT_IDS, ClientCommand};

const B: ClientId = CLIENT_IDS[1];
const FRAME_US: u64 = 20_000;
const STATUS_LINE: &str = "[data-testid=status]";
const TOUR_TEXT: &str = ".pg-tour p";

/// Opens the standalone playground with these URL parameters.
fn embed(pairs: &[(&str, &str)]) -> Page {
    let parameters = UrlParameters::parse(
        pairs
            .iter()
            .map(|&(name, value)| (name.into(), value.into())),
    );
    assert_eq!(parameters.errors, [""; 0]);
    let mut page = Page::new_playground(true, false);
    page.player.permissions = parameters.permissions.clone();
    page.navigator.set_pending_parameters(Some(parameters));
    page.apply_url_parameters();
    page
}

/// A playground page with a simulated wall clock.
struct Harness {
    page: Page,
    wall_us: u64,
    /// Each text that the status line has shown, with the wall-clock microsecond at which it appeared.
    status_history: Vec<(String, u64)>,
    click_times: Vec<u64>,
    /// The most recent rendering of the page.
    dom: dom::Dom,
}

impl Harness {
    fn new() -> Harness {
        let page = Page::new_playground(false, false);
        let mut visit = Harness {
            dom: page.dom(),
            page,
            wall_us: 0,
            click_times: Vec::new(),
            status_history: Vec::new(),
        };
        visit.wait(2.0);
        visit
    }

    fn render(&mut self) {
        self.dom = self.page.dom();
        let status = self.dom.text(STATUS_LINE);
        // A sentence stays the same one when only its counts, its members or its last clause change.
        let status = status
            .replace(char::is_numeric, "")
            .replace(": its own", "")
            .replace(" Its no-op entry is committed.", "")
            .replace(", which forwards it to its leader, infra", "")
            .replace(
                "won  of  pre-votes, and is saving its own vote",
                "has  of the  votes it needs",
            );
        if self.status_history.last().map(|(last, _)| last) != Some(&status) {
            self.status_history.push((status, self.wall_us));
        }
    }

    fn send(&mut self, message: impl Into<Message>) {
        self.page.send(message);
        self.render();
    }

    fn click(&mut self, name: &str) {
        self.click_times.push(self.wall_us);
        self.send(button_message(name).unwrap());
    }

    fn toggle_power(&mut self, member: u64) {
        self.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(member)));
    }

    #[track_caller]
    fn assert_shows(&self, selector: &str, text: &str) {
        assert!(
            self.dom.has_text(selector, text),
            "no {text} in {:?}",
            self.dom.texts(selector)
        );
    }

    fn next_frame(&mut self) {
        self.page.elapse(FRAME_US);
        self.wall_us += FRAME_US;
        if self.page.refresh_if_due() {
            self.render();
        }
        let player = &self.page.player;
        assert_eq!(
            player.narration().text,
            narrate(&player.session).text,
            "the sentence trails the picture"
        );
    }

    fn wait(&mut self, seconds: f64) {
        (0..(seconds * 1e6) as u64 / FRAME_US).for_each(|_| self.next_frame());
    }

    /// Plays until an element that matches `selector` contains `text`. Returns the wall-clock seconds that this took.
    #[track_caller]
    fn wait_for(&mut self, selector: &str, text: &str) -> f64 {
        let start_us = self.wall_us;
        while !self.dom.has_text(selector, text) {
            assert!(
                self.wall_us - start_us < 30_000_000,
                "no {text} in {:?}",
                self.dom.texts(selector)
            );
            self.next_frame();
        }
        (self.wall_us - start_us) as f64 / 1e6
    }

    fn suggested_buttons(&self) -> Vec<&str> {
        self.dom.attributes(".suggested", "data-press")
    }

    fn speed_label(&self) -> String {
        self.dom.text("[data-testid=speed]")
    }

    /// Presses each highlighted button after `think_secs` seconds, until the tour ends. Returns the buttons' names.
    fn follow_tour(&mut self, think_secs: f64) -> Vec<String> {
        let mut presses = Vec::new();
        while !self.dom.text(TOUR_TEXT).starts_with("That's Raft") {
            assert!(
                self.wall_us < 90_000_000,
                "stuck at {}",
                self.dom.text(TOUR_TEXT)
            );
            if let [name] = self.suggested_buttons()[..] {
                let name = name.to_owned();
                self.wait(think_secs);
                self.click(&name);
                presses.push(name);
            }
            self.next_frame();
        }
        presses
    }
}

#[test]
fn write_through_a_follower_takes_three_to_six_seconds_with_a_hold_at_the_commit() {
    for idle in [0.0, 0.3, 0.6] {
        let mut visit = Harness::new();
        visit.wait(idle);
        assert_eq!(visit.speed_label(), "10× slower");
        visit.click("write-a");
        assert_eq!(visit.speed_label(), "70× slower");
        let to_commit = visit.wait_for(".meter", "Committed at 3 of 5");
        let committed = visit.page.position();
        visit.wait(0.7);
        assert_eq!(visit.page.position(), committed);
        // Messages sent at the moment of the commit are hidden, because they would cover the leader.
        let flights = &visit.page.player.frame().messages_in_flight;
        let hidden = flights
            .iter()
            .filter(|flight| flight.sent == committed.time);
        assert_eq!(visit.dom.count(".flight") + hidden.count(), flights.len());
        let seconds = to_commit + 0.7 + visit.wait_for(".pg-response", "OK");
        assert!((3.0..=6.0).contains(&seconds), "{seconds}");
        visit.wait(3.0);
        assert_eq!(visit.dom.texts(".applied"), ["ann"; 5]);
        assert!(!visit.dom.has(".meter[data-shown=true]"));
    }
}

#[test]
fn new_leader_is_elected_within_eight_seconds_and_heartbeats_glow_in_real_time() {
    let mut visit = Harness::new();
    visit.click("crash");
    assert_eq!(visit.speed_label(), "real time");
    assert_eq!(visit.dom.text("[data-press=crash]"), "Restart infra3");
    assert!(visit.wait_for(".meter", "Elected") <= 8.0);

    let mut visit = Harness::new();
    visit.send(PlayerMessage::SetSpeed(Some(Speed::from_index(9))));
    for _ in 0..10 {
        visit.next_frame();
        assert_eq!(visit.dom.count(".link.glow"), 4);
        assert_eq!(visit.dom.count(".flight"), 0);
    }
}

#[test]
fn frame_length_does_not_change_what_automatic_speed_plays() {
    let position_after = |frame_us: u64| {
        let mut page = Page::new_playground(false, true);
        page.send(Play::CrashOrRestart);
        (0..6_000_000 / frame_us).for_each(|_| page.elapse(frame_us));
        page.position()
    };
    assert_eq!(position_after(1_000), position_after(500_000));
}

#[test]
fn tour_takes_seven_clicks_and_every_status_stays_long_enough_to_read() {
    for think_secs in [0.0, 2.0, 6.0] {
        let mut visit = Harness::new();
        let presses = visit.follow_tour(think_secs);
        let expected = [
            "write-a", "crash", "crash", "network", "write-a", "write-b", "network",
        ];
        assert_eq!(presses, expected);
        visit.wait_for(STATUS_LINE, "eve was never committed");
        let states = visit.dom.texts(".request-state");
        assert_eq!(states, ["Committed", "Discarded", "Committed", "Committed"]);
        assert_eq!(visit.dom.texts(".applied"), ["bob"; 5]);
        // A click replaces the sentence at once, and a sentence that returns has been read already.
        for (i, pair) in visit.status_history.windows(2).enumerate() {
            let has_returned = visit.status_history[i.saturating_sub(8)..i]
                .iter()
                .any(|it| it.0 == pair[0].0);
            let is_exempt = has_returned || visit.click_times.contains(&pair[1].1);
            assert!(
                is_exempt || pair[1].1 - pair[0].1 >= 1_500_000 - FRAME_US,
                "{pair:?}"
            );
        }
        assert!(visit.page.tools.playground.has_finished_tour);
        (1..=3).for_each(|id| visit.toggle_power(id));
        visit.assert_shows(TOUR_TEXT, "keep exploring. Try an experiment");
    }
}

#[test]
fn time_waits_for_the_minority_write_only_in_the_tour() {
    let mut visit = Harness::new();
    visit.click("write-a");
    visit.wait_for(TOUR_TEXT, "crash the leader");
    visit.click("crash");
    visit.wait_for(TOUR_TEXT, "restart");
    visit.click("crash");
    visit.wait_for(TOUR_TEXT, "Partition");
    visit.click("network");
    let now = visit.page.player.session.now();
    visit.wait(10.0);
    assert_eq!(visit.page.player.session.now(), now);
    visit.click("play");
    visit.wait(0.5);
    assert!(visit.page.player.session.now() > now, "Play overrides it");

    let mut visit = Harness::new();
    visit.click("network");
    visit.wait(3.5);
    assert_eq!(visit.page.player.playback.hold, PlaybackHold::None);
    assert_eq!(visit.speed_label(), "10× slower");
    assert!((0.4..0.6).contains(&visit.wait_for("[data-testid=speed]", "real time")));
}

#[test]
fn writing_on_both_sides_at_once_leads_to_a_commit_within_twenty_seconds() {
    for pause in [0.0, 1.0, 3.0] {
        let mut visit = Harness::new();
        let start_us = visit.wall_us;
        visit.click("network");
        visit.wait(pause);
        visit.click("write-b");
        visit.click("write-a");
        visit.wait_for(".request-state", "Dropped: leader was unreachable");
        visit.wait_for(
            STATUS_LINE,
            "forwarded ann to infra3, but could not reach it",
        );
        let status = "ann reached no log, but the leader, infra5, is reachable now. Write again.";
        visit.wait_for(STATUS_LINE, status);
        assert_eq!(visit.suggested_buttons(), ["write-a"]);
        assert_eq!(visit.dom.count(".request-row"), 3, "nothing is resent");
        visit.wait(1.0);
        visit.click("write-a");
        visit.wait_for(".request-state", "Replicating");
        visit.wait_for(".meter", "Committed at 3 of 5");
        let elapsed_us = visit.wall_us - start_us;
        assert!(elapsed_us < 20_000_000, "{elapsed_us}");
        let titles = visit.dom.texts(".side-title");
        assert_eq!(titles, ["Majority: 3 of 5", "Minority: 2 of 5"]);
    }
}

#[test]
fn tour_is_hidden_at_another_size_or_once_finished_and_restarts_with_five_members() {
    let mut visit = Harness::new();
    visit.click("more");
    assert!(!visit.dom.has(".pg-tour"));
    assert_eq!(
        visit.dom.text(".pg-quorum-button"),
        "Quorum 4 fault tolerance 2"
    );
    assert!(visit.page.player.playback.is_auto_speed());
    visit.send(Play::RestartTour);
    assert_eq!(visit.dom.member_roles().len(), 5);
    assert_eq!(visit.suggested_buttons(), ["write-a"]);
    (0..9).for_each(|_| visit.click("fewer"));
    let error = visit.dom.text(".pg-error");
    assert_eq!(error, "The playground supports 1 to 9 members.");
    visit.click("network");
    assert!(visit.dom.text(".pg-error").starts_with("A single member"));
    visit.wait(5.1);
    assert_eq!(visit.dom.text(".pg-error"), "");

    let returning = Page::new_playground(false, true).dom();
    assert!(!returning.has(".pg-tour") && returning.buttons_named("Start the tour").len() == 1);
    let embedded = Page::new_playground(true, false).dom();
    assert!(!embedded.has(".pg-tour, .pg-guides"));
}

#[test]
fn markup_in_a_value_stays_text() {
    let mut visit = Harness::new();
    let value = "<i>**[x]**&1";
    visit.send(Client::SetValue(CLIENT_IDS[1], value.to_owned()));
    visit.click("write-b");
    visit.wait_for(STATUS_LINE, "it is committed");
    assert_eq!(visit.dom.text("[data-testid=status] code"), value);
    visit.wait(3.0);
    assert_eq!(
        visit.dom.texts(".cell[data-index='3'] .cell-value"),
        [value; 5]
    );
    assert_eq!(visit.dom.texts(".applied title"), [value; 5]);
    assert!(!visit.dom.has("code i, .cell i, .pg-status a"));
}

#[test]
fn fifty_quick_writes_all_commit() {
    let mut visit = Harness::new();
    for _ in 0..50 {
        visit
            .page
            .send(Client::Send(CLIENT_IDS[0], ClientCommand::Write));
        visit.page.elapse(100_000);
    }
    visit.page.elapse(1_000_000);
    visit.wait_for(".pg-response", "OK");
    assert_eq!(visit.dom.texts(".request-state"), ["Committed"; 51]);
}

#[test]
fn every_action_works_or_explains_itself_with_all_members_down() {
    let mut visit = Harness::new();
    (1..=5).for_each(|id| visit.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(id))));
    visit.wait_for(STATUS_LINE, "All members are down");
    assert_eq!(visit.dom.texts(".applied"), ["joe"; 5]);
    visit.click("write-b");
    let error = visit.dom.text(".pg-error");
    assert!(error.ends_with("Restart a member first."));
    visit.click("network");
    assert_eq!(visit.dom.texts(".side-verdict"), ["cannot commit"; 2]);
    visit.click("network");
    visit.wait(1.0);
    assert_eq!(visit.dom.text("[data-press=crash]"), "Restart all");
    visit.click("crash");
    assert_eq!(visit.dom.member_roles(), ["follower"; 5]);
    visit.wait_for(".meter", "Elected");
}

#[test]
fn replay_repeats_a_write_and_acting_in_the_past_starts_a_branch() {
    let mut visit = Harness::new();
    visit.click("write-a");
    let called = visit.page.player.session.now();
    visit.wait(7.0);
    visit.send(PlayerMessage::PlayFrom(called));
    assert_eq!(visit.dom.texts(".request-state"), ["Sending", "Committed"]);
    assert!(visit.wait_for(".pg-response", "OK") > 3.0);
    visit.send(Play::Seek(called.after(20_000)));
    assert_eq!(visit.speed_label(), "paused");
    visit.click("crash");
    assert_eq!(visit.speed_label(), "paused");
    assert_eq!(visit.page.player.session.branches().count(), 2);
}

#[test]
fn first_write_needs_no_other_chunk_and_respects_url_parameters() {
    Chunk::unload_all();
    let mut visit = Harness::new();
    visit.click("write-a");
    visit.wait_for(".pg-response", "OK");
    assert_eq!(chunks_to_load(&visit.page), [Chunk::Controls]);

    let dom = embed(&[("playground", ""), ("speed", "1/20"), ("allow", "write")]).dom();
    assert_eq!(dom.attribute(".play-button", "data-speed"), "1/20×");
    assert_eq!(
        dom.attributes(".playback-actions button", "data-press"),
        ["play"]
    );
}

#[test]
fn automatic_playback_continues_from_between_two_events_of_one_moment() {
    let mut page = Page::new_playground(false, true);
    page.send(Client::Send(CLIENT_IDS[0], ClientCommand::Write));
    page.send(Client::Send(CLIENT_IDS[1], ClientCommand::Write));
    let now = page.player.session.now();
    page.player.session.undo();
    let polls = std::cell::Cell::new(0);
    page.advance_time_slice(FRAME_US, &|| polls.replace(polls.get() + 1) > 100);
    assert!(page.player.session.now() > now);
}

#[test]
fn tour_follows_a_visitor_who_partitions_first() {
    let mut visit = Harness::new();
    visit.click("network");
    let presses = visit.follow_tour(1.0);
    assert_eq!(presses, ["write-b", "write-a", "network", "crash", "crash"]);
}

#[test]
fn first_action_replaces_the_initial_status_immediately() {
    let mut page = Page::new_playground(false, false);
    page.send(Play::CrashOrRestart);
    let status = page.text(STATUS_LINE);
    assert!(status.starts_with("The leader, infra3, is down"));
}

#[test]
fn messages_of_a_new_leader_are_not_drawn_ahead_of_the_hold() {
    let mut page = Page::new_playground(false, true);
    page.frame_schedule = FrameSchedule::new_throttled(false);
    page.send(Play::CrashOrRestart);
    let shows_no_op = |page: &Page| {
        let mut flights = page.player.frame().messages_in_flight.iter();
        flights.any(|flight| flight.label == "no-op")
    };
    while page.player.frame().health.leader.is_none() {
        assert!(!shows_no_op(&page));
        page.frame_after(FRAME_US);
    }
    assert!(shows_no_op(&page));
}

#[test]
fn action_soon_after_a_commit_or_an_election_gets_its_own_status() {
    let mut visit = Harness::new();
    visit.click("write-a");
    visit.wait_for(".pg-response", "OK");
    visit.wait(2.0);
    visit.click("crash");
    assert!(visit.dom.text(STATUS_LINE).contains("is down"));
    visit.wait_for(STATUS_LINE, "it is the leader");
    visit.wait(2.0);
    visit.click("crash");
    assert!(visit.dom.text(STATUS_LINE).contains("has restarted"));
}

#[test]
fn response_names_the_value_that_was_sent() {
    let mut visit = Harness::new();
    visit.click("write-a");
    visit.wait_for(".pg-response", "ann: ✓ OK");
    assert_eq!(
        visit
            .dom
            .attribute(".pg-client.first input + input", "value"),
        "eve"
    );
    let seconds = visit.wait_for(STATUS_LINE, "have name = ann");
    assert!(seconds > 5.0, "there is time to ask why it is committed");
}

#[test]
fn sentence_stays_while_its_answer_is_downloading() {
    Chunk::unload_all();
    let mut visit = Harness::new();
    visit.click("write-a");
    visit.wait_for(STATUS_LINE, "it is committed");
    visit.send(Navigation::ExplainStatusLine);
    visit.wait(10.0);
    futures::executor::block_on(Chunk::Workbench.load());
    visit.page.on_chunk_settled(Chunk::Workbench);
    assert_eq!(
        visit.page.text("[data-testid=why-question]"),
        "Why are 3 of 5 enough?"
    );
    visit.send(Navigation::CloseView(ViewId::Why));
    visit.wait_for(".pg-response", "OK");
}

#[test]
fn paused_workbench_shows_the_write_states_of_the_playgrounds_run() {
    let mut visit = Harness::new();
    visit.click("fewer");
    visit.click("write-a");
    visit.wait_for(".pg-response", "OK");
    visit.click("play");
    visit.page.send(button_message("workbench").unwrap());
    assert_eq!(visit.page.dom().count(".requests li .quorum-dots i"), 2 * 4);
}

#[test]
fn tour_agrees_with_a_status_line_that_suggests_writing_again() {
    let mut visit = Harness::new();
    visit.click("network");
    visit.click("write-a");
    visit.wait_for(STATUS_LINE, "Write again");
    visit.assert_shows(TOUR_TEXT, "Write again with client A");
}

#[test]
fn changing_the_size_says_that_it_replaces_the_users_run() {
    let mut visit = Harness::new();
    visit.click("more");
    assert_eq!(visit.dom.text(".run-notice"), "");
    visit.click("write-a");
    for _ in 0..2 {
        visit.click("more");
        visit.assert_shows(".run-notice", "was replaced");
    }
}

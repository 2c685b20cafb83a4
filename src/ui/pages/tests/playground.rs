//! The playground as a visitor uses it, with wall-clock time simulated in frames.

use super::super::{UrlParameters, pressed};
use super::*;
use crate::cluster::Action;
use crate::ui::run::{Chunk, Wait};
use crate::ui::tools::playground::Message as Play;
use crate::ui::tools::share;
use crate::view::playground::CLIENTS;

const FRAME_US: u64 = 20_000;
const STATUS: &str = "[data-testid=status]";
const TOUR: &str = ".pg-tour p";

/// A playground with a stopwatch.
struct Visit {
    page: Page,
    wall_us: u64,
    /// Each sentence of the status line, and when it appeared.
    sentences: Vec<(String, u64)>,
    /// The page as it was drawn last.
    drawn: drawn::Drawn,
}

impl Visit {
    fn new() -> Visit {
        let page = Page::new_playground(false, false);
        let mut visit = Visit {
            drawn: page.drawn(),
            page,
            wall_us: 0,
            sentences: Vec::new(),
        };
        visit.wait(2.0);
        visit
    }

    fn draw(&mut self) {
        self.drawn = self.page.drawn();
        let sentence = self.drawn.text(STATUS);
        if self.sentences.last().map(|(last, _)| last) != Some(&sentence) {
            self.sentences.push((sentence, self.wall_us));
        }
    }

    fn send(&mut self, message: impl Into<Message>) {
        self.page.send(message);
        self.draw();
    }

    fn press(&mut self, name: &str) {
        self.send(pressed(name).unwrap());
    }

    fn frame(&mut self) {
        self.page.pass(FRAME_US);
        self.wall_us += FRAME_US;
        if self.page.frame() {
            self.draw();
        }
    }

    fn wait(&mut self, seconds: f64) {
        (0..(seconds * 1e6) as u64 / FRAME_US).for_each(|_| self.frame());
    }

    /// Plays until an element contains a text. Returns the seconds that this took.
    #[track_caller]
    fn until(&mut self, selector: &str, text: &str) -> f64 {
        let began = self.wall_us;
        while !self
            .drawn
            .texts(selector)
            .iter()
            .any(|it| it.contains(text))
        {
            assert!(
                self.wall_us - began < 30_000_000,
                "no {text} in {:?}",
                self.drawn.texts(selector)
            );
            self.frame();
        }
        (self.wall_us - began) as f64 / 1e6
    }

    fn suggested(&self) -> Vec<&str> {
        self.drawn.attributes(".suggested", "data-press")
    }

    fn speed(&self) -> String {
        self.drawn.text("[data-testid=speed]")
    }

    /// Presses each highlighted button after `thinking` seconds, until the tour ends.
    fn follow_tour(&mut self, thinking: f64) -> Vec<String> {
        let mut presses = Vec::new();
        while !self.drawn.text(TOUR).starts_with("That's Raft") {
            assert!(
                self.wall_us < 90_000_000,
                "stuck at {}",
                self.drawn.text(TOUR)
            );
            if let [name] = self.suggested()[..] {
                let name = name.to_owned();
                self.wait(thinking);
                self.press(&name);
                presses.push(name);
            }
            self.frame();
        }
        presses
    }
}

#[test]
fn write_through_a_follower_takes_three_to_five_seconds_with_a_hold_at_the_commit() {
    for idle in [0.0, 0.3, 0.6] {
        let mut visit = Visit::new();
        visit.wait(idle);
        assert_eq!(visit.speed(), "10× slower");
        visit.press("write-a");
        assert_eq!(visit.speed(), "70× slower");
        let to_commit = visit.until(".meter", "3 of 5 · Committed");
        let committed = visit.page.run.session.position();
        visit.wait(0.7);
        assert_eq!(visit.page.run.session.position(), committed);
        let sent = visit
            .page
            .run
            .frame
            .flights
            .iter()
            .filter(|it| it.sent == committed.time);
        assert_eq!(
            visit.drawn.all(".flight").len() + sent.count(),
            visit.page.run.frame.flights.len(),
            "those that have not left would cover the leader"
        );
        let seconds = to_commit + 0.7 + visit.until(".pg-response", "OK");
        assert!((3.0..=5.0).contains(&seconds), "{seconds}");
        visit.wait(3.0);
        assert_eq!(visit.drawn.texts(".applied"), ["ann"; 5]);
        assert!(!visit.drawn.has(".meter[data-shown=true]"));
    }
}

#[test]
fn new_leader_is_elected_within_eight_seconds_and_heartbeats_glow_in_real_time() {
    let mut visit = Visit::new();
    visit.press("crash");
    assert_eq!(visit.speed(), "real time");
    assert_eq!(visit.drawn.buttons("Restart infra3").len(), 1);
    assert!(visit.until(".meter", "Elected") <= 8.0);

    let mut visit = Visit::new();
    visit.send(Play::SetSpeed(Some(Speed::at(9))));
    for _ in 0..10 {
        visit.frame();
        assert_eq!(
            (
                visit.drawn.all(".link.glow").len(),
                visit.drawn.all(".flight").len()
            ),
            (4, 0)
        );
    }
}

#[test]
fn frame_length_does_not_change_what_automatic_speed_plays() {
    let position_after = |frame_us: u64| {
        let mut page = Page::new_playground(false, true);
        page.send(Play::CrashOrRestart);
        (0..6_000_000 / frame_us).for_each(|_| page.pass(frame_us));
        page.run.session.position()
    };
    assert_eq!(position_after(1_000), position_after(500_000));
}

#[test]
fn tour_takes_seven_presses_and_every_sentence_can_be_read() {
    for thinking in [0.0, 2.0, 6.0] {
        let mut visit = Visit::new();
        let presses = visit.follow_tour(thinking);
        let expected = [
            "write-a", "crash", "crash", "network", "write-a", "write-b", "network",
        ];
        assert_eq!(presses, expected);
        visit.until(STATUS, "eve was never committed");
        assert_eq!(
            visit.drawn.texts(".pg-state"),
            ["Committed", "Discarded", "Committed", "Committed"]
        );
        assert_eq!(visit.drawn.texts(".applied"), ["bob"; 5]);
        for pair in visit.sentences[1..].windows(2) {
            assert!(pair[1].1 - pair[0].1 >= 1_500_000, "{pair:?}");
        }
        assert!(visit.page.tools.playground.has_finished_tour);
    }
}

#[test]
fn time_waits_for_the_minority_write_only_in_the_tour() {
    let mut visit = Visit::new();
    visit.press("write-a");
    visit.until(TOUR, "crash the leader");
    visit.press("crash");
    visit.until(TOUR, "restart");
    visit.press("crash");
    visit.until(TOUR, "Partition");
    visit.press("network");
    let now = visit.page.run.session.now();
    visit.wait(10.0);
    assert_eq!(visit.page.run.session.now(), now);
    visit.press("play");
    visit.wait(0.5);
    assert!(visit.page.run.session.now() > now, "Play overrides it");

    let mut visit = Visit::new();
    visit.press("network");
    visit.wait(3.5);
    assert_eq!(visit.page.run.playback.wait, Wait::Not);
    assert_eq!(visit.speed(), "10× slower");
    assert!((0.4..0.6).contains(&visit.until("[data-testid=speed]", "real time")));
}

#[test]
fn writing_on_both_sides_at_once_leads_to_a_commit_within_twenty_seconds() {
    for pause in [0.0, 1.0, 3.0] {
        let mut visit = Visit::new();
        let began = visit.wall_us;
        visit.press("network");
        visit.wait(pause);
        visit.press("write-b");
        visit.press("write-a");
        visit.until(".pg-state", "Lost: forwarded to the old leader");
        visit.until(STATUS, "forwarded ann to the old leader");
        visit.until(
            STATUS,
            "infra5 is now the leader on the majority side. Write again.",
        );
        assert_eq!(visit.suggested(), ["write-a"]);
        assert_eq!(visit.drawn.all(".pg-write").len(), 3, "nothing is resent");
        visit.wait(1.0);
        visit.press("write-a");
        visit.until(".pg-state", "Replicating");
        visit.until(".meter", "3 of 5 · Committed");
        assert!(
            visit.wall_us - began < 20_000_000,
            "{}",
            visit.wall_us - began
        );
        assert_eq!(
            visit.drawn.texts(".side-title"),
            ["Majority: 3 of 5", "Minority: 2 of 5"]
        );
    }
}

#[test]
fn tour_is_hidden_at_another_size_or_once_finished_and_restarts_with_five_members() {
    let mut visit = Visit::new();
    visit.press("more");
    assert!(!visit.drawn.has(".pg-tour"));
    assert_eq!(visit.drawn.text(".pg-size p"), "Quorum 4fault tolerance 2");
    assert!(visit.page.run.playback.is_automatic());
    visit.send(Play::RestartTour);
    assert_eq!(
        (visit.drawn.roles().len(), visit.suggested()),
        (5, vec!["write-a"])
    );
    (0..9).for_each(|_| visit.press("fewer"));
    assert_eq!(
        visit.drawn.text(".pg-error"),
        "The playground supports 1 to 9 members."
    );
    visit.press("network");
    assert!(visit.drawn.text(".pg-error").starts_with("A single member"));
    visit.wait(5.1);
    assert_eq!(visit.drawn.text(".pg-error"), "");

    let returning = Page::new_playground(false, true).drawn();
    assert!(!returning.has(".pg-tour") && returning.buttons("Start the tour").len() == 1);
    assert!(
        !Page::new_playground(true, false)
            .drawn()
            .has(".pg-tour, .pg-tour-again")
    );
}

#[test]
fn markup_in_a_value_stays_text() {
    let mut visit = Visit::new();
    let value = "<i>**[x]**=1";
    visit.send(Play::Type(CLIENTS[1], value.to_owned()));
    visit.press("write-b");
    visit.until(STATUS, "it is committed");
    assert_eq!(visit.drawn.text("[data-testid=status] code"), value);
    visit.wait(3.0);
    assert_eq!(visit.drawn.texts(".cell[data-index='3']"), [value; 5]);
    assert_eq!(visit.drawn.texts(".applied title"), [value; 5]);
    assert!(!visit.drawn.has("code i, .cell i, .pg-status a"));
}

#[test]
fn fifty_quick_writes_all_commit() {
    let mut visit = Visit::new();
    for _ in 0..50 {
        visit.page.send(Play::Write(CLIENTS[0]));
        visit.page.pass(100_000);
    }
    visit.page.pass(1_000_000);
    visit.until(".pg-response", "OK");
    assert_eq!(visit.drawn.texts(".pg-state"), ["Committed"; 51]);
}

#[test]
fn every_action_works_or_explains_itself_with_all_members_down() {
    let mut visit = Visit::new();
    (1..=5).for_each(|id| visit.send(Control::Switch(Command::Crash, NodeId(id))));
    visit.until(STATUS, "All members are down");
    assert_eq!(visit.drawn.texts(".applied"), ["joe"; 5]);
    visit.press("write-b");
    assert!(
        visit
            .drawn
            .text(".pg-error")
            .ends_with("Restart a member first.")
    );
    visit.press("network");
    assert_eq!(visit.drawn.texts(".side-verdict"), ["cannot commit"; 2]);
    visit.press("network");
    visit.wait(1.0);
    (0..3).for_each(|_| visit.press("crash"));
    visit.until(".meter", "Elected");
}

#[test]
fn replay_repeats_a_write_and_acting_in_the_past_starts_a_branch() {
    let mut visit = Visit::new();
    visit.press("write-a");
    let called = visit.page.run.session.now();
    visit.wait(7.0);
    visit.send(Play::Replay(called));
    assert_eq!(visit.drawn.texts(".pg-state"), ["Sending", "Committed"]);
    assert!(visit.until(".pg-response", "OK") > 3.0);
    visit.send(Play::Seek(called.after(20_000)));
    assert_eq!(visit.speed(), "paused");
    visit.press("crash");
    assert!(visit.page.run.playback.playing);
    assert_eq!(visit.page.run.session.branches().count(), 2);
}

#[test]
fn workbench_continues_the_run_and_keeps_the_saved_one() {
    let mut saved = page(3).run.session;
    saved.act(Action::Crash { member: NodeId(1) }).unwrap();
    let code = saved.save().to_base64url();
    let open_file = share::Message::File(Ok(page(2).run.session.save().to_file()));
    for leave in [pressed("workbench").unwrap(), open_file.into()] {
        let mut visit = Visit::new();
        visit.page.keep_last_visit(&code, None);
        visit.send(Play::Reset);
        visit.press("write-a");
        visit.wait(1.0);
        let position = visit.page.run.session.position();
        let is_same_run = matches!(leave, Message::Navigate(_));
        let mut page = visit.page;
        page.send(leave);
        assert_eq!(page.kind.name(), "workbench");
        assert_eq!(page.run.session.position() == position, is_same_run);
        assert!(page.run.playback.is_automatic() && page.run.key.is_none());
        assert_eq!(page.tools.share.before().map(|it| &it[..]), Some(&code[..]));
    }
}

#[test]
fn playground_needs_no_other_chunk_and_respects_url_parameters() {
    Chunk::forget_all();
    futures::executor::block_on(Chunk::Playground.load());
    let mut visit = Visit::new();
    visit.press("write-a");
    visit.until(".pg-response", "OK");
    assert_eq!(visit.page.wanted_chunks(), []);

    let pairs = [("playground", ""), ("speed", "1/20"), ("allow", "write")];
    let parameters = UrlParameters::read(pairs.map(|(name, value)| (name.into(), value.into())));
    assert_eq!(parameters.mistakes, [""; 0]);
    let mut page = Page::new_playground(true, false);
    page.run.allowed = parameters.allowed.clone();
    page.url_parameters = Some(parameters);
    page.apply_url_parameters();
    assert_eq!(page.drawn().attribute(".pg-play", "data-speed"), "1/20×");
    assert_eq!(
        page.drawn().attributes(".pg-actions button", "data-press"),
        ["play"]
    );
}

#[test]
fn automatic_playback_continues_from_between_two_events_of_one_moment() {
    let mut page = Page::new_playground(false, true);
    page.send(Play::Write(CLIENTS[0]));
    page.send(Play::Write(CLIENTS[1]));
    let now = page.run.session.now();
    page.run.session.undo();
    let turns = std::cell::Cell::new(0);
    page.pass_until(FRAME_US, &|| turns.replace(turns.get() + 1) > 100);
    assert!(page.run.session.now() > now);
}

#[test]
fn tour_follows_a_visitor_who_partitions_first() {
    let mut visit = Visit::new();
    visit.press("network");
    let presses = visit.follow_tour(1.0);
    assert_eq!(presses, ["write-b", "write-a", "network", "crash", "crash"]);
}

#[test]
fn first_action_replaces_the_opening_sentence_at_once() {
    let mut page = Page::new_playground(false, false);
    page.send(Play::CrashOrRestart);
    assert!(
        page.text(STATUS)
            .starts_with("The leader, infra3, has crashed")
    );
}

#[test]
fn messages_of_a_new_leader_are_not_drawn_ahead_of_the_hold() {
    let mut page = Page::new_playground(false, true);
    page.schedule = Schedule::watched(false);
    page.send(Play::CrashOrRestart);
    while page.run.frame.vitals.leader.is_none() {
        assert!(page.run.frame.flights.iter().all(|it| it.label != "no-op"));
        page.frame_after(FRAME_US);
    }
    assert!(page.run.frame.flights.iter().any(|it| it.label == "no-op"));
}

#[test]
fn action_soon_after_a_commit_or_an_election_gets_its_own_sentence() {
    let mut visit = Visit::new();
    visit.press("write-a");
    visit.until(".pg-response", "OK");
    visit.wait(2.0);
    visit.press("crash");
    assert!(visit.drawn.text(STATUS).contains("has crashed"));
    visit.until(STATUS, "it is the leader");
    visit.wait(2.0);
    visit.press("crash");
    assert!(visit.drawn.text(STATUS).contains("has restarted"));
}

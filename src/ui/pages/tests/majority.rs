//! The majority in the workbench, in lessons and in embeds: values, meters, sides, and automatic speed.

use super::super::{SavedPosition, UrlParameters};
use super::shown::written;
use super::*;
use crate::cluster::{Action, ClientId, Workload};
use crate::ui::tools::playground::Message as Play;
use crate::ui::tools::share;

const METER: &str = ".meter[data-shown=true] .meter-caption";
const STATE: &str = ".write-state b";

impl Page {
    /// Plays until an element contains a text. Returns the wall-clock time that this took, in seconds.
    #[track_caller]
    fn play_until(&mut self, selector: &str, text: &str) -> f64 {
        const FRAME_US: u64 = 50_000;
        for frame in 0..600 {
            let is_new = self.frame() || frame == 0;
            if is_new
                && self
                    .drawn()
                    .texts(selector)
                    .iter()
                    .any(|it| it.contains(text))
            {
                return (frame * FRAME_US) as f64 / 1e6;
            }
            self.pass(FRAME_US);
        }
        panic!("no {text} in {:?}", self.drawn().texts(selector));
    }

    fn act(&mut self, action: Action) {
        assert!(self.run.try_action(action, ViewId::Stage));
        self.refresh();
    }

    fn values(&self) -> Vec<String> {
        self.drawn().texts(".stage .applied")
    }

    fn open_url(&mut self, query: &str, link: String) {
        let pairs = query
            .split('&')
            .map(|it| it.split_once('=').unwrap_or((it, "")));
        let pairs = pairs.map(|(name, value)| (name.to_owned(), value.to_owned()));
        self.url_parameters = Some(UrlParameters::read(pairs));
        self.send(share::Message::Open(link));
    }
}

/// Returns a new visitor's workbench once infra3 leads and nothing is pending.
fn workbench() -> Page {
    let mut page = Page::first_workbench();
    page.advance(2_000_000);
    assert_eq!(page.run.frame.vitals.leader, Some(NodeId(3)));
    page
}

fn partition(minority: [u64; 2]) -> Action {
    let (minority, majority) = (1..=5).map(NodeId).partition(|id| minority.contains(&id.0));
    Action::Partition {
        groups: vec![majority, minority],
    }
}

fn load(per_second: u64) -> Action {
    Action::SetLoad {
        client: ClientId(5),
        load: Some(Workload {
            per_second,
            ..Workload::default()
        }),
    }
}

#[test]
fn write_and_failover_are_counted_within_the_playgrounds_waiting_times() {
    let mut page = workbench();
    assert!(page.drawn().has(".logs .cell"));
    page.ask_for(Verb::Put, "name", "joe", 1);
    let mut seconds = page.play_until(METER, "1 of 5 · needs 3");
    seconds += page.play_until(METER, "3 of 5 · Committed");
    assert_eq!(page.values(), ["–", "–", "joe", "–", "–"]);
    assert_eq!(page.drawn().texts(".unapplied text"), ["+joe"; 4]);
    seconds += page.play_until(".answers .outcome", "OK");
    assert!((3.0..5.5).contains(&seconds), "{seconds}");

    page.advance(500_000);
    page.act(Action::Crash { member: NodeId(3) });
    let seconds = page.play_until(METER, "3 of 5 · Elected");
    // This seed's first vote splits, and each round takes as long as the playground's only one.
    assert_eq!(page.drawn().vital("term"), "3");
    assert!((3.0..6.1).contains(&(seconds / 2.0)), "{seconds}");
    assert_eq!(
        page.values(),
        ["joe"; 5],
        "the crashed member shows its last value"
    );
}

#[test]
fn writes_on_both_sides_of_a_partition_are_explained() {
    let mut page = workbench();
    page.act(partition([2, 3]));
    assert_eq!(
        page.drawn().texts(".side-title"),
        ["Majority: 3 of 5", "Minority: 2 of 5"]
    );
    page.ask_for(Verb::Put, "name", "ann", 3);
    page.ask_for(Verb::Put, "name", "bob", 5);
    assert!(page.play_until(METER, "2 of 5 · needs 3") < 3.0);
    assert!(page.play_until(".write-state", "is now the leader. Send the request again.") < 13.0);
    assert_eq!(
        page.drawn().texts(STATE),
        ["No majority", "Lost: forwarded to the old leader"]
    );
    page.ask_for(Verb::Put, "name", "eve", 5);
    page.play_until(".stale", "stale");
    assert!(!page.text(".answers").contains("Send the request again"));
    page.act(Action::Heal);
    page.play_until(STATE, "Discarded");
    page.advance(500_000);
    assert_eq!(page.values(), ["eve"; 5]);
}

#[test]
fn cluster_without_a_quorum_says_so_and_fails_a_write_within_seconds() {
    let mut page = workbench();
    for member in [3, 4, 5].map(NodeId) {
        page.act(Action::Crash { member });
    }
    page.ask_for(Verb::Put, "name", "joe", 1);
    assert!(page.play_until(".answers .outcome", "deadline exceeded") < 12.0);
    for _ in 0..100 {
        page.advance(13_000);
        let sentence = page.run.sentence();
        assert!(!sentence.contains("vote"), "{sentence}");
    }
    assert!(
        page.run
            .sentence()
            .starts_with("No quorum: fewer than 3 of 5")
    );
    assert!(page.drawn().vital("writes").starts_with("unavailable for"));
    assert!(!page.text(".vitals").contains("safe"));
}

#[test]
fn members_show_the_key_that_was_last_written_or_selected() {
    let (mut page, leader) = written(3);
    page.ask_for(Verb::Put, "city", "oslo", leader);
    page.advance(200_000);
    assert_eq!(page.values(), ["oslo"; 3]);
    page.send(Navigation::Open(ViewId::Keys));
    page.send(inspector::Message::Keys(keys::Message::Open(Some(
        "name".into(),
    ))));
    assert_eq!(page.values(), ["joe"; 3]);
    page.act(load(100));
    page.advance(5_000_000);
    assert_eq!(
        page.values(),
        ["joe"; 3],
        "a workload does not replace the user's choice"
    );
    page.ask_for(Verb::Delete, "city", "", leader);
    page.advance(200_000);
    page.act(Action::Crash { member: NodeId(1) });
    assert_eq!(page.run.replication.key, "city");
    assert_eq!(
        page.values(),
        ["–"; 3],
        "a crashed member has the delete too"
    );
}

#[test]
fn members_follow_a_workload_until_the_user_writes() {
    let mut page = workbench();
    assert_eq!(
        page.drawn().texts(".stage .number"),
        ["1", "2", "3", "4", "5"]
    );
    page.act(load(100));
    page.advance(500_000);
    assert!(page.run.replication.key.starts_with("load/"));
}

#[test]
fn meter_counts_a_request_that_is_no_put() {
    let mut page = workbench();
    page.ask_for(Verb::Delete, "name", "", 3);
    page.play_until(METER, "3 of 5 · Committed");
    assert_eq!(page.text(".meter-title"), "Entry 2 acknowledged by:");
}

#[test]
fn outage_under_load_and_slow_links_do_not_play_in_slow_motion() {
    let mut page = workbench();
    page.act(load(20));
    assert_eq!(page.text("[data-testid=speed]"), "1/70×");
    page.act(Action::Crash { member: NodeId(3) });
    assert!(page.play_until(".vitals[data-leader]", "") < 8.0);

    let mut options = page.run.session.options().clone();
    options.network.latency_us = 150_000;
    page.adopt(Session::new(options, 7).unwrap(), true);
    page.advance(10_000_000);
    page.ask_for(Verb::Put, "name", "joe", 1);
    assert!((4.0..13.0).contains(&page.play_until(".answers .outcome", "OK")));
}

#[test]
fn automatic_playback_stops_at_the_position_that_it_plays_to() {
    let mut page = workbench();
    let end = page.run.session.position();
    page.run.go_to(crate::sim::SimTime(1_900_000));
    page.run.play_to(end);
    (0..5).for_each(|_| page.frame_after(500_000));
    assert_eq!(
        (page.run.session.position(), page.run.playback.playing),
        (end, false)
    );
}

#[test]
fn speed_is_automatic_unless_a_url_or_a_stored_position_names_one() {
    let link = workbench().run.link().unwrap();
    for (query, speed) in [("workbench", None), ("speed=1/50", Some(4))] {
        let mut page = Page::first_workbench();
        page.open_url(query, link.clone());
        let stored = SavedPosition::of(&page, &link).to_text();
        assert_eq!(SavedPosition::from_text(&stored).unwrap().speed, speed);
        let mut next_visit = Page::first_workbench();
        next_visit.restore(
            page.run.session.save().to_base64url(),
            SavedPosition::from_text(&stored),
        );
        assert_eq!(next_visit.run.playback.is_automatic(), speed.is_none());
    }
}

#[test]
fn lesson_shows_a_finished_meter_only_with_several_members_and_no_open_question() {
    for (members, asks, is_shown) in [(5, false, true), (5, true, false), (1, false, false)] {
        let mut page = Page::first_workbench();
        page.run.session = Session::new(WorldOptions::with_members(members), 7).unwrap();
        page.advance(3_000_000);
        page.ask_for(Verb::Put, "name", "ann", 1);
        page.advance(80_000);
        let html = drawn::render(stage::picture(&page.tools.stage, &page.run, asks));
        assert!(html.contains(">ann<"));
        assert_eq!(html.contains("Committed"), is_shown, "{members} {asks}");
    }
}

#[test]
fn open_question_hides_counts_and_the_verdicts_on_the_sides() {
    let mut page = workbench();
    page.act(partition([2, 3]));
    page.ask_for(Verb::Put, "name", "ann", 3);
    page.advance(200_000);
    for asks in [false, true] {
        let html = drawn::render(stage::picture(&page.tools.stage, &page.run, asks));
        for verdict in ["needs 3", "side-tint", "Minority"] {
            assert_eq!(html.contains(verdict), !asks, "{verdict}");
        }
        assert!(html.contains("+ann") && html.contains("wall-line"));
    }
}

#[test]
fn pressed_poster_plays_a_recording_unless_the_url_forbids_it() {
    let link = workbench().run.link().unwrap();
    for (query, plays) in [
        ("show=log", false),
        ("poster=ffLff", true),
        ("poster&play=no", false),
    ] {
        let mut page = Page::first_workbench();
        page.open_url(query, link.clone());
        assert_eq!(page.run.playback.playing, plays, "{query}");
    }
}

#[test]
fn embedded_playground_continues_a_recording_and_resets_to_it() {
    let mut teacher = workbench();
    teacher.act(partition([2, 3]));
    let (link, moment) = (teacher.run.link().unwrap(), teacher.run.session.position());
    let mut page = Page::new_playground(true, false);
    page.open_url("playground", link);
    assert!(page.is_playground() && page.run.playback.playing);
    assert_eq!(page.run.session.position(), moment);
    page.send(Play::PartitionOrHeal);
    page.play_until("[data-testid=status]", "Write a value");
    page.send(Play::Write(ClientId(0)));
    page.play_until(".pg-response", "OK");
    page.send(Play::Reset);
    assert_eq!(page.run.session.position(), moment);
    assert_eq!(page.drawn().all(".side-tint").len(), 2);
}

#[test]
fn recording_that_the_playground_cannot_continue_opens_with_log_and_form() {
    for fault in [load(5), Action::Pause { member: NodeId(1) }] {
        let mut teacher = workbench();
        teacher.act(fault);
        let mut page = Page::new_playground(true, false);
        page.open_url("playground", teacher.run.link().unwrap());
        assert_eq!(page.kind.name(), "embedded");
        assert!(page.drawn().has(".logs") && page.drawn().has(".write-form"));
    }
}

//! Tests of how the workbench, lessons and embeds show a majority: each member's applied value, the quorum meter, the
//! sides of a partition, and automatic playback speed.

use super::rendering::page_after_put;
use super::*;
use crate::ui::tools::playground::Message as Play;
use crate::ui::tools::share;
use quorum_cluster::{Action, ClientId, Workload};
use quorum_view::playground::ClientCommand;

const METER_CAPTION: &str = ".meter[data-shown=true] .meter-caption";
const WRITE_STATE: &str = ".request-state";

impl Page {
    /// Plays until an element that matches `selector` contains `text`. Returns the wall-clock seconds that this took.
    #[track_caller]
    fn play_until(&mut self, selector: &str, text: &str) -> f64 {
        const FRAME_US: u64 = 50_000;
        for frame in 0..600 {
            let is_new = self.refresh_if_due() || frame == 0;
            if is_new && self.dom().has_text(selector, text) {
                return (frame * FRAME_US) as f64 / 1e6;
            }
            self.elapse(FRAME_US);
        }
        panic!("no {text} in {:?}", self.dom().texts(selector));
    }

    fn apply_action(&mut self, action: Action) {
        assert!(self.player.try_action(action, ViewId::Stage));
        self.refresh();
    }

    fn applied_values(&self) -> Vec<String> {
        self.dom().texts(".stage .applied")
    }

    /// Opens the recording in `link` as if the page's URL had the query string `query`.
    fn open_url(&mut self, query: &str, link: String) {
        let pairs = query
            .split('&')
            .map(|pair| pair.split_once('=').unwrap_or((pair, "")));
        let pairs = pairs.map(|(name, value)| (name.to_owned(), value.to_owned()));
        self.navigator
            .set_pending_parameters(Some(UrlParameters::parse(pairs)));
        self.send(share::Message::OpenRun(link));
    }

    fn lesson_stage_html(&self, has_question: bool) -> String {
        let html = stage::view(&self.player, None, has_question);
        dom::render(html)
    }
}

/// Returns a new visitor's workbench once infra3 leads and nothing is pending.
fn workbench() -> Page {
    let mut page = Page::default_workbench();
    page.advance(2_000_000);
    assert_eq!(page.player.frame().health.leader, Some(NodeId(3)));
    page
}

fn partition(minority: [u64; 2]) -> Action {
    let (minority, majority) = (1..=5).map(NodeId).partition(|id| minority.contains(&id.0));
    let groups = vec![majority, minority];
    Action::Partition { groups }
}

fn set_load(per_second: u64) -> Action {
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
    assert!(page.dom().has(".logs .cell"));
    page.send_request(ClientCommand::Write, "name", "joe", 1);
    let mut seconds = page.play_until(METER_CAPTION, "1 of 5 · needs 3");
    seconds += page.play_until(METER_CAPTION, "Committed at 3 of 5");
    assert_eq!(page.applied_values(), ["–", "–", "joe", "–", "–"]);
    assert_eq!(page.dom().texts(".unapplied text"), ["+joe"; 4]);
    seconds += page.play_until(".requests li", "OK");
    assert!((3.0..5.5).contains(&seconds), "{seconds}");

    page.advance(500_000);
    page.apply_action(Action::Crash { member: NodeId(3) });
    let seconds = page.play_until(METER_CAPTION, "3 of 5 · Elected");
    // With this seed the first election is a split vote. Each of the two rounds takes as long as the playground's
    // single election.
    assert_eq!(page.dom().header_stat("term"), "3");
    assert!((3.0..6.5).contains(&(seconds / 2.0)), "{seconds}");
    // The crashed member shows its last value.
    assert_eq!(page.applied_values(), ["joe"; 5]);
}

#[test]
fn writes_on_both_sides_of_a_partition_are_explained() {
    let mut page = workbench();
    page.apply_action(partition([2, 3]));
    let titles = page.dom().texts(".side-title");
    assert_eq!(titles, ["Majority: 3 of 5", "Minority: 2 of 5"]);
    page.send_request(ClientCommand::Write, "name", "ann", 3);
    page.send_request(ClientCommand::Write, "name", "bob", 5);
    // Each of the two writes first gets time for its own sentence.
    assert!(page.play_until(METER_CAPTION, "2 of 5 · needs 3") < 5.0);
    assert!(page.play_until(".requests li", "is reachable now. Send the request again.") < 13.0);
    let states = page.dom().texts(WRITE_STATE);
    assert_eq!(states, ["Dropped: leader was unreachable", "No majority"]);
    page.send_request(ClientCommand::Write, "name", "eve", 5);
    page.play_until(".stale", "stale");
    assert!(!page.text(".requests").contains("Send the request again"));
    page.apply_action(Action::Heal);
    page.play_until(WRITE_STATE, "Discarded");
    page.advance(500_000);
    assert_eq!(page.applied_values(), ["eve"; 5]);
}

#[test]
fn cluster_without_a_quorum_says_so_and_fails_a_write_within_seconds() {
    let mut page = workbench();
    for member in [3, 4, 5].map(NodeId) {
        page.apply_action(Action::Crash { member });
    }
    page.send_request(ClientCommand::Write, "name", "joe", 1);
    assert!(page.play_until(".requests li", "deadline exceeded") < 12.0);
    for _ in 0..100 {
        page.advance(13_000);
        let status = page.player.status_line_text();
        assert!(!status.contains("vote"), "{status}");
    }
    let status = page.player.status_line_text();
    assert!(status.starts_with("No quorum: 2 of 5 members running"));
    let writes = page.dom().header_stat("writes");
    assert!(writes.starts_with("unavailable for"));
    assert!(!page.text(".vitals").contains("safe"));
}

#[test]
fn members_show_the_key_that_was_last_written_or_selected() {
    let (mut page, leader) = page_after_put(3);
    page.send_request(ClientCommand::Write, "city", "oslo", leader);
    page.advance(200_000);
    assert_eq!(page.applied_values(), ["oslo"; 3]);
    page.send(Navigation::OpenView(ViewId::Keys));
    let select = keys::Message::Select(Some("name".into()));
    page.send(inspector::Message::Keys(select));
    assert_eq!(page.applied_values(), ["joe"; 3]);
    page.apply_action(set_load(100));
    page.advance(5_000_000);
    // A workload does not replace the user's choice.
    assert_eq!(page.applied_values(), ["joe"; 3]);
    page.send_request(ClientCommand::Delete, "city", "", leader);
    page.advance(200_000);
    page.apply_action(Action::Crash { member: NodeId(1) });
    assert_eq!(page.player.frame().replication.key, "city");
    // The crashed member has applied the delete too.
    assert_eq!(page.applied_values(), ["–"; 3]);
}

#[test]
fn members_follow_a_workload_until_the_user_writes() {
    let mut page = workbench();
    let numbers = page.dom().texts(".stage .number");
    assert_eq!(numbers, ["1", "2", "3", "4", "5"]);
    page.apply_action(set_load(100));
    page.advance(500_000);
    assert!(page.player.frame().replication.key.starts_with("load/"));
}

#[test]
fn meter_counts_a_request_that_is_no_put() {
    let mut page = workbench();
    page.send_request(ClientCommand::Delete, "name", "", 3);
    page.play_until(METER_CAPTION, "Committed at 3 of 5");
    assert_eq!(page.text(".meter-title"), "Entry 2 acknowledged by:");
}

#[test]
fn outage_under_load_and_slow_links_do_not_play_in_slow_motion() {
    let mut page = workbench();
    page.apply_action(set_load(20));
    assert_eq!(page.text("[data-testid=speed]"), "70× slower");
    page.apply_action(Action::Crash { member: NodeId(3) });
    assert!(page.play_until(".vitals[data-leader]", "") < 8.0);

    let mut options = page.player.session.options().clone();
    options.network.latency_us = 150_000;
    page.replace_session(Session::new(options, 7).unwrap(), true, None);
    page.advance(10_000_000);
    page.send_request(ClientCommand::Write, "name", "joe", 1);
    assert!((4.0..13.0).contains(&page.play_until(".requests li", "OK")));
}

#[test]
fn automatic_playback_stops_at_the_position_that_it_plays_to() {
    let mut page = workbench();
    let end = page.position();
    page.player.seek_time(quorum_sim::SimTime(1_900_000));
    page.player.play_to(end);
    (0..5).for_each(|_| page.frame_after(500_000));
    assert_eq!(page.position(), end);
    assert!(!page.player.playback.is_playing);
}

#[test]
fn speed_is_automatic_unless_a_url_or_a_stored_position_names_one() {
    let link = workbench().player.share_fragment().unwrap();
    for (query, speed) in [("workbench", None), ("speed=1/50", Some(4))] {
        let mut page = Page::default_workbench();
        page.open_url(query, link.clone());
        let stored = page.run_encoder().position(&link).to_text();
        assert_eq!(
            SavedPosition::from_text(&stored).unwrap().speed_index,
            speed
        );
        let mut next_visit = Page::default_workbench();
        let code = page.player.session.save().to_base64url();
        next_visit.restore_saved_run(code, SavedPosition::from_text(&stored));
        assert_eq!(next_visit.player.playback.is_auto_speed(), speed.is_none());
    }
}

#[test]
fn lesson_shows_a_finished_meter_only_with_several_members_and_no_open_question() {
    for (members, has_question, is_shown) in [(5, false, true), (5, true, false), (1, false, false)]
    {
        let mut page = Page::default_workbench();
        page.player.session = Session::new(WorldOptions::with_members(members), 7).unwrap();
        page.advance(3_000_000);
        page.send_request(ClientCommand::Write, "name", "ann", 1);
        page.advance(80_000);
        let html = page.lesson_stage_html(has_question);
        assert!(html.contains(">ann<"));
        let has_meter = html.contains("Committed");
        assert_eq!(has_meter, is_shown, "{members} {has_question}");
    }
}

#[test]
fn open_question_hides_counts_and_the_verdicts_on_the_sides() {
    let mut page = workbench();
    page.apply_action(partition([2, 3]));
    page.send_request(ClientCommand::Write, "name", "ann", 3);
    page.advance(200_000);
    for has_question in [false, true] {
        let html = page.lesson_stage_html(has_question);
        for verdict in ["needs 3", "side-tint", "Minority"] {
            assert_eq!(html.contains(verdict), !has_question, "{verdict}");
        }
        assert!(html.contains("+ann") && html.contains("wall-line"));
    }
}

#[test]
fn pressed_poster_plays_a_recording_unless_the_url_forbids_it() {
    let link = workbench().player.share_fragment().unwrap();
    for (query, plays) in [
        ("show=log", false),
        ("poster=ffLff", true),
        ("poster&play=no", false),
    ] {
        let mut page = Page::default_workbench();
        page.open_url(query, link.clone());
        assert_eq!(page.player.playback.is_playing, plays, "{query}");
    }
}

#[test]
fn embedded_playground_continues_a_recording_and_resets_to_it() {
    let mut teacher = workbench();
    teacher.apply_action(partition([2, 3]));
    let (link, moment) = (teacher.player.share_fragment().unwrap(), teacher.position());
    let mut page = Page::new_playground(true, false);
    page.open_url("playground", link);
    assert!(page.is_on_route(RouteId::Playground) && page.player.playback.is_playing);
    assert_eq!(page.position(), moment);
    page.send(Client::PartitionOrHeal);
    page.play_until("[data-testid=status]", "All logs match");
    page.send(Client::Send(ClientId(0), ClientCommand::Write));
    page.play_until(".pg-response", "OK");
    page.send(Play::Reset);
    assert_eq!(page.position(), moment);
    assert_eq!(page.dom().count(".side-tint"), 2);
}

#[test]
fn recording_that_the_playground_cannot_continue_opens_with_log_and_form() {
    for fault in [set_load(5), Action::Pause { member: NodeId(1) }] {
        let mut teacher = workbench();
        teacher.apply_action(fault);
        let mut page = Page::new_playground(true, false);
        page.open_url("playground", teacher.player.share_fragment().unwrap());
        assert_eq!(page.route.id().name(), "embedded");
        assert!(page.dom().has(".logs") && page.dom().has(".client-form"));
    }
}

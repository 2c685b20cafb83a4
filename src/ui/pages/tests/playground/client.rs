//! Tests of the playground's key-value clients.

use super::*;

#[test]
fn read_through_a_follower_counts_the_quorum_and_adds_no_entry() {
    let mut visit = Harness::new();
    let cells = visit.dom.texts(".cell");
    visit.click("read-a");
    let mut seconds = visit.wait_for(".meter[data-shown=true]", "1 of 5 · needs 3");
    visit.assert_shows(STATUS_LINE, "infra3 checks that it still leads");
    seconds += visit.wait_for(".meter[data-state=reached]", "Confirmed by 3 of 5");
    seconds += visit.wait_for(".pg-response", "Read name: joe");
    assert!(seconds < 7.0, "{seconds}");
    visit.wait(3.0);
    visit.assert_shows(STATUS_LINE, "Client A has read name = joe from infra5.");
    assert_eq!(visit.dom.texts(".cell"), cells);
}

#[test]
fn read_without_a_quorum_times_out_soon_and_offers_a_stale_serializable_read() {
    let mut visit = Harness::new();
    visit.click("network");
    visit.click("read-b");
    let mut seconds = visit.wait_for(".meter[data-state=blocked]", "2 of 5");
    visit.assert_shows(STATUS_LINE, "infra2 can't reach a quorum");
    assert!(!visit.dom.has("[data-press=serializable-b]"));
    seconds += visit.wait_for(".pg-response", "Read name: Timed out");
    assert!(seconds < 30.0, "{seconds}");
    visit.assert_shows("[data-press=serializable-b]", "Try a serializable read");
    visit.send(Client::RetrySerializable(B, "name".into()));
    visit.wait_for(".pg-response[data-tone=good]", "Read name: joe");

    visit.send(Client::Send(A, ClientCommand::Delete));
    visit.wait_for(".pg-response", "del name: ✓ OK");
    assert_eq!(visit.dom.count(".stale"), 2);
    visit.send(Client::Send(B, ClientCommand::SerializableRead));
    visit.wait_for(".pg-response[data-tone=warning]", "joe · stale");
    visit.assert_shows(STATUS_LINE, "That is stale");
    assert_eq!(
        visit.dom.texts(".request-state")[..4],
        ["joe · stale", "Committed", "joe", "Timed out"]
    );
}

#[test]
fn members_show_the_last_used_key_and_count_the_others() {
    let mut visit = Harness::new();
    visit.send(Client::SetKey(A, "age ".into()));
    visit.click("read-a");
    visit.wait_for(".pg-response", "Read age: Key not found");
    visit.send(Client::SetValue(A, "9".into()));
    assert_eq!(visit.dom.texts(".pg-value"), ["age=9", "bob"]);
    visit.click("write-a");
    visit.wait_for(STATUS_LINE, "5 of 5 members have age = 9");
    assert_eq!(
        visit
            .dom
            .texts("[data-of='1'] > text, [data-of='1'] .applied"),
        ["age =", "9", "+1 key"]
    );
    assert_eq!(
        visit.dom.texts("[data-member='1'] .cell-value")[..3],
        ["no-op", "joe", "age=9"]
    );
    visit.click("read-b");
    visit.toggle_power(1);
    assert_eq!(visit.dom.texts(".applied"), ["joe"; 5]);
    assert_eq!(visit.dom.texts(".other-keys"), ["+1 key"; 5]);
}

#[test]
fn overwritten_entry_of_another_key_keeps_its_label() {
    let mut visit = Harness::new();
    visit.click("network");
    visit.send(Client::SetKey(B, "age".into()));
    visit.click("write-b");
    visit.page.advance(3_000_000);
    visit.click("read-a");
    visit.click("network");
    visit.wait_for(".cell.overwritten", "age=bob");
}

#[test]
fn bad_keys_are_rejected_and_the_typed_value_stays() {
    let mut visit = Harness::new();
    visit.send(Client::SetValue(A, "mine".into()));
    for (key, error) in [
        (" ".to_owned(), "Enter a key for client A"),
        ("鍵".repeat(201), "Shorten it to 200"),
    ] {
        visit.send(Client::SetKey(A, key));
        for button in ["write-a", "read-a"] {
            visit.click(button);
            visit.assert_shows(".pg-error", error);
        }
    }
    visit.send(Client::SetKey(A, "<i>**[鍵]**".into()));
    visit.click("read-a");
    visit.wait_for(STATUS_LINE, "found no key <i>**[鍵]**");
    visit.click("write-a");
    assert_eq!(
        visit.dom.texts(".request-command"),
        ["<i>**[鍵]** = mine", "get <i>**[鍵]**", "name = joe"]
    );
}

#[test]
fn value_with_an_equals_sign_is_never_shown_as_another_key() {
    let mut visit = Harness::new();
    visit.send(Client::SetValue(A, "age=10".into()));
    visit.click("write-a");
    visit.assert_shows(".pg-notice", "sent as part of the value");
    visit.assert_shows(STATUS_LINE, "name = age=10");
    visit.wait_for(".pg-response", "name = age=10: ✓ OK");
    assert_eq!(
        visit.dom.texts(".cell[data-index='3'] .cell-value"),
        ["name=age=10"; 5]
    );
}

#[test]
fn two_hundred_keys_are_counted_in_the_members_and_their_cards() {
    let mut page = Page::new_playground(false, true);
    for key in 1..200 {
        let request = quorum_kv::Request::put(format!("k{key}"), "v");
        page.player
            .session
            .act(Action::Request {
                client: A,
                member: NodeId(3),
                request,
            })
            .unwrap();
    }
    page.advance(1_000_000);
    page.send(Navigation::Select(CommandTarget::Member(NodeId(1)), false));
    let dom = page.dom();
    assert_eq!(dom.texts(".other-keys"), ["+199 keys"; 5]);
    assert_eq!(
        (dom.count(".card-keys dt"), &dom.text(".card-keys p")[..]),
        (12, "188 more")
    );
}

#[test]
fn lost_value_stays_in_the_field_until_it_is_written_again() {
    let mut page = Page::new_playground(false, true);
    page.send(Play::CrashOrRestart);
    for (status, value) in [("Write again", "ann"), ("is the leader", "eve")] {
        page.send(Client::Send(A, ClientCommand::Write));
        page.advance(10_000_000);
        assert_contains(&page.text(STATUS_LINE), status);
        assert_eq!(
            page.dom()
                .attribute(".pg-client.first input + input", "value"),
            value
        );
    }
}

#[test]
fn long_value_keeps_its_version_on_the_button_in_the_tour_and_in_a_read() {
    let mut visit = Harness::new();
    visit.send(Client::SetValue(A, "docker.io/nginx:1.26".into()));
    visit.assert_shows("[data-press=write-a]", "docker…:1.26");
    visit.click("write-a");
    visit.wait_for(TOUR_TEXT, "Is docke…1.26 lost?");
    visit.send(Client::Send(A, ClientCommand::Read));
    visit.wait_for(".pg-response", "Read name: docker.…x:1.26");
    visit.assert_shows(".request-state", "docker.io…inx:1.26");
}

#[test]
fn dots_of_a_write_count_acks_and_then_disks_once_its_leader_is_down() {
    let mut visit = Harness::new();
    let dots = |visit: &Harness| {
        let dots = visit.dom.find_all(".quorum-dots")[0];
        let marks = scraper::Selector::parse(".quorum").unwrap();
        (dom::text_content(dots), dots.select(&marks).count())
    };
    visit.click("write-a");
    visit.wait_for(".meter[data-shown=true]", "1 of 5");
    assert_eq!(dots(&visit), ("acks".to_owned(), 1));
    visit.click("crash");
    assert_eq!(dots(&visit), ("on disk".to_owned(), 0));
}

#[test]
fn write_repeated_through_another_member_is_listed_as_a_second_attempt() {
    let mut visit = Harness::new();
    visit.click("write-a");
    visit.send(Client::SetEndpoint(A, NodeId(1)));
    assert_eq!(visit.dom.texts(".pg-response")[0], "ann: Sent to infra5");
    visit.click("write-a");
    assert_eq!(
        visit.dom.texts(".request-command"),
        [
            "name = ann (attempt 2)",
            "name = ann (attempt 1)",
            "name = joe"
        ]
    );
}

//! Tests of the member card, the message card and the ways to choose a partition.

use super::*;
use crate::ui::tools::cards::Message as Card;
use quorum_view::inspector::cards::{MemberCard, MessageCard};

const BUTTONS: &str = ".card-actions button";

fn select(member: u64) -> Navigation {
    Navigation::Select(CommandTarget::Member(NodeId(member)), false)
}

impl Harness {
    fn press_on_card(&mut self, member: u64, label: &str) {
        self.send(select(member));
        self.assert_shows(BUTTONS, label);
        let player = &self.page.player;
        let card = MemberCard::new(
            &player.session,
            player.frame().member(NodeId(member)).unwrap(),
        );
        let action = card
            .actions
            .into_iter()
            .find(|it| it.label == label)
            .unwrap()
            .action;
        self.send(Card::Act(Box::new(action)));
        assert!(!self.dom.has(".detail-card"));
    }

    fn side_sizes(&self) -> Vec<usize> {
        self.page
            .player
            .frame()
            .partition_groups
            .iter()
            .map(Vec::len)
            .collect()
    }
}

#[test]
fn member_card_follows_the_member_and_shows_the_disk_of_a_crashed_one() {
    let mut visit = Harness::new();
    visit.send(select(1));
    assert_eq!(
        visit.dom.texts(".detail-card dd"),
        ["1", "infra3", "2", "joe"]
    );
    assert_eq!(
        visit.dom.texts(BUTTONS),
        ["Crash", "Isolate", "Force election timeout"]
    );
    visit.click("write-a");
    visit.wait_for(".card-keys", "ann");
    visit.toggle_power(1);
    assert_eq!(visit.dom.text(".card-keys"), "On its disk:nameann");
    assert_eq!(visit.dom.texts(BUTTONS), ["Restart", "Isolate"]);
    visit.send(layout::Message::Escape);
    assert!(!visit.dom.has(".detail-card"));
}

#[test]
fn forced_timeout_in_a_healthy_cluster_is_refused_and_explained() {
    for (member, idle) in [(1, 0.0), (2, 0.2), (4, 0.5), (5, 0.7), (1, 0.9)] {
        let mut visit = Harness::new();
        visit.wait(idle);
        visit.press_on_card(member, "Force election timeout");
        visit.wait_for(STATUS_LINE, "its pre-vote: it recently heard from infra3");
        visit.wait_for(STATUS_LINE, "infra3 is the leader");
        assert_eq!(visit.dom.attributes(".member", "data-term"), ["1"; 5]);
    }
}

#[test]
fn cards_and_lines_reach_any_partition_and_the_hint_appears_once() {
    let mut visit = Harness::new();
    visit.click("more");
    visit.press_on_card(6, "Isolate");
    visit.assert_shows(".pg-notice", "For another partition");
    for (member, label, sizes) in [
        (2, "Move to the other side", &[4, 2][..]),
        (3, "Isolate", &[3, 2, 1]),
        (3, "Move to the side of infra2", &[3, 3]),
    ] {
        visit.press_on_card(member, label);
        assert_eq!(visit.side_sizes(), sizes);
    }
    visit.send(stage::Message::Split(
        (2..=6).map(NodeId).collect(),
        vec![NodeId(1)],
    ));
    assert_eq!(visit.side_sizes(), [5, 1]);
    assert_eq!(visit.dom.text(".pg-notice"), "");
    visit.press_on_card(1, "Rejoin");
    assert_eq!(visit.side_sizes(), [6]);
}

#[test]
fn message_card_pauses_and_closes_when_the_message_moves_on_or_is_dropped() {
    let mut visit = Harness::new();
    visit.click("write-a");
    visit.wait_for(STATUS_LINE, "appends and sends");
    let mut flights = visit.page.player.frame().messages_in_flight.iter();
    let id = flights.find(|it| it.label == "ann").unwrap().id;
    let open = Navigation::Select(CommandTarget::Message(id), false);
    visit.send(open);
    assert_eq!(visit.speed_label(), "paused");
    assert_eq!(
        visit.dom.text(".card-body p"),
        "infra3 asks infra1 to store name=ann as entry 3."
    );
    visit.assert_shows(".card-body div", "prevLogIndex2");
    visit.click("play");
    assert!(!visit.dom.has(".detail-card, .flight.selected"));

    visit.send(open);
    let mut card = MessageCard::new(&visit.page.player.session, id).unwrap();
    visit.send(Card::Act(Box::new(card.actions.remove(0).action)));
    assert_eq!(
        (visit.dom.count(".loss"), visit.suggested_buttons()),
        (1, vec!["play"])
    );
}

#[test]
fn each_message_card_names_both_ends_and_has_a_sentence_for_its_kind() {
    let mut page = Page::new_playground(false, true);
    for button in ["read-a", "write-a", "crash", "crash"] {
        page.send(button_message(button).unwrap());
        page.advance(2_500_000);
    }
    let (session, mut seen) = (&mut page.player.session, String::new());
    session.seek_step(0);
    while !session.is_live() && session.step() {
        for (id, _) in session
            .world()
            .messages_in_flight()
            .filter(|it| it.1.sent == session.now())
        {
            let card = MessageCard::new(session, id).unwrap();
            let name = |end| {
                card.description
                    .find(&quorum_view::Names::default().address_name(end))
                    .unwrap()
            };
            assert!(name(card.message.from) < name(card.message.to));
            seen += &format!("{}: {}\n", card.message.kind, card.description);
        }
    }
    for line in [
        "PreVote RPC: infra3 asks whether infra1 would vote for it in term 1.",
        "RequestVote reply: infra1 votes for infra3 in term 1.",
        "AppendEntries reply: infra1 tells infra3 that their logs match up to entry 3.",
        "ReadIndex reply: infra3 lets infra5 serve the read once it has applied entry 2.",
        "(heartbeat): For a read, infra3 asks infra1 to confirm it as leader.",
        "forwarded proposal: infra5 forwards name=ann to infra3",
    ] {
        assert!(seen.contains(line), "{line}");
    }
}

#[test]
fn allow_values_grant_only_their_own_faults() {
    for (allow, member, has_drop) in [
        ("write", &[][..], false),
        ("time,write,crash,cut", &["Crash", "Isolate"], false),
        ("write,faults", &["Force election timeout"], true),
    ] {
        let mut page = embed(&[("allow", allow)]);
        page.send(select(1));
        let dom = page.dom();
        assert_eq!(dom.texts(BUTTONS), member);
        assert_eq!(
            (dom.has(".power"), dom.has(".step-button")),
            (allow.contains("crash"), allow.contains("time"))
        );
        page.send(Client::Send(A, ClientCommand::Read));
        let (id, _) = page
            .player
            .session
            .world()
            .messages_in_flight()
            .last()
            .unwrap();
        page.send(Navigation::Select(CommandTarget::Message(id), false));
        assert!(page.dom().has(".detail-card"));
        assert_eq!(page.dom().has(BUTTONS), has_drop);
    }
}

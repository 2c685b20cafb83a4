//! Faults by hand, as a person asks for them at the stage and in the inspector.

use super::shown::written;
use super::*;
use crate::cluster::{Address, ClientId, default_peer_url};
use crate::ui::tools::inspector::operations;
use crate::view::MessageState;
use crate::view::commands::{Direction, Parameter};

fn link(from: u64, to: u64) -> CommandTarget {
    CommandTarget::Link(Address::Member(NodeId(from)), Address::Member(NodeId(to)))
}

/// Selects something on the stage.
fn select(target: CommandTarget) -> Navigation {
    Navigation::Select(target, false)
}

/// Carries out a command on the selected thing, in the inspector.
fn control(command: Command) -> Control {
    Control::Do(command, ViewId::Selected)
}

/// Three members with a leader, to which another one is being added.
fn adding() -> Page {
    let mut page = page(3);
    page.advance(1_000_000);
    page.enter("etcdctl member add newcomer --peer-urls=http://127.0.0.1:42380");
    page
}

#[test]
fn a_member_that_was_added_is_offered_to_be_started() {
    let mut page = adding();
    assert!(page.run.frame.unstarted.is_empty());
    page.advance(1_000_000);
    assert_eq!(
        *page.run.frame.unstarted,
        [(NodeId(4), "newcomer".to_owned())]
    );
    assert_eq!(page.run.frame.ids.len(), 3);
    page.send(stage::Message::Join(NodeId(4)));
    assert!(page.run.frame.unstarted.is_empty());
    page.advance(1_000_000);
    assert_eq!(page.run.frame.members[3].name, "newcomer");
    let rows = page.run.frame.rows.iter();
    let logs: Vec<usize> = rows.map(|row| row.cells.len()).collect();
    assert_eq!(logs, [logs[0]; 4], "it has caught up");
    page.send(stage::Message::Join(NodeId(4)));
    assert!(page.run.notice_at(ViewId::Stage).is_some(), "only once");
}

#[test]
fn a_member_has_one_name_everywhere_that_of_member_list() {
    let mut page = adding();
    page.advance(1_000_000);
    let in_log = |page: &Page| {
        let cells = page.run.frame.rows[0].cells.iter();
        let added = cells.map(|cell| cell.label.clone());
        added
            .filter(|label| label.starts_with('+'))
            .collect::<Vec<_>>()
    };
    assert_eq!(in_log(&page), ["+ unstarted"]);
    let others = (1..=3).map(|id| format!("infra{id}={}", default_peer_url(NodeId(id))));
    let others: Vec<String> = others.collect();
    page.enter(&format!(
        "etcd --name newcomer --initial-cluster {},newcomer={url} --initial-advertise-peer-urls {url} \
         --listen-client-urls http://127.0.0.1:42379 --advertise-client-urls http://127.0.0.1:42379 \
         --initial-cluster-state existing",
        others.join(","),
        url = default_peer_url(NodeId(4)),
    ));
    page.advance(1_000_000);
    assert_eq!(in_log(&page), ["+ newcomer"]);
    assert_eq!(page.run.frame.members[3].name, "newcomer");
    page.run.talk_to(NodeId(4));
    assert_eq!(page.tools.console.prompt(&page.run), "newcomer $ ");
    page.send(select(CommandTarget::Member(NodeId(4))));
    page.send(Control::Do(Command::Crash, ViewId::Stage));
    let recent = page.run.frame.recent.iter();
    let said: String = recent
        .map(|event| page.run.frame.names.plain_text(&event.sentence))
        .collect();
    assert!(
        said.contains("newcomer crash") && !said.contains("infra4"),
        "{said}"
    );
}

#[test]
fn a_member_that_comes_while_a_cut_is_prepared_has_a_group() {
    let mut page = adding();
    page.advance(1_000_000);
    page.send(Navigation::Toggle(ViewId::Cut));
    assert_eq!(page.tools.stage.cut.voter_counts(), [2, 1]);
    page.send(stage::Message::Join(NodeId(4)));
    assert_eq!(page.tools.stage.cut.voter_counts(), [3, 1]);
    page.send(stage::Message::NextGroup(NodeId(4)));
    assert_eq!(page.tools.stage.cut.voter_counts(), [2, 2]);
}

#[test]
fn the_panel_that_cuts_closes_when_that_is_done_and_proposes_the_present_cut() {
    let mut page = page(5);
    page.send(Navigation::Toggle(ViewId::Cut));
    assert!(page.layout.is_open(ViewId::Cut));
    page.send(stage::Message::Groups(3));
    for _ in 0..2 {
        page.send(stage::Message::NextGroup(NodeId(5)));
    }
    let sides = page.tools.stage.cut.sides();
    page.send(stage::Message::Cut);
    assert_eq!(page.layout.panel, None);
    assert_eq!(page.focused(), Some("#cut"));
    page.send(Navigation::Toggle(ViewId::Cut));
    assert_eq!(page.run.frame.groups.len(), 3);
    assert_eq!(page.tools.stage.cut.sides(), sides, "with the same letters");
    page.send(stage::Message::Heal(ViewId::Cut));
    assert_eq!((page.layout.panel, page.run.frame.groups.len()), (None, 1));
}

#[test]
fn an_impossible_cut_is_refused_in_the_panel_and_nowhere_else() {
    let mut page = page(3);
    page.send(Navigation::Toggle(ViewId::Cut));
    page.send(stage::Message::NextGroup(NodeId(1)));
    page.send(stage::Message::Cut);
    assert!(page.run.notice_at(ViewId::Cut).is_some());
    assert_eq!(page.run.notice_at(ViewId::Stage), None);
    assert!(page.layout.is_open(ViewId::Cut));
    page.send(Navigation::Toggle(ViewId::Cut));
    assert_eq!(page.run.notice, None);
}

#[test]
fn a_fault_for_a_while_ends_and_one_at_a_time_waits() {
    let mut page = page(3);
    page.send(select(CommandTarget::Member(NodeId(3))));
    page.send(inspector::Message::Lasts("0.5".to_owned()));
    page.send(inspector::Message::At("0.1".to_owned()));
    page.send(Navigation::Open(ViewId::Selected));
    assert!(!page.drawn().buttons("Pause for 0.5 s").is_empty());
    page.send(control(Command::Pause));
    assert_eq!(page.run.notice, None);
    let paused = |page: &Page| {
        let member = page.run.frame.member(NodeId(3)).unwrap();
        member.machine.paused
    };
    assert!(!paused(&page) && page.run.frame.faults[0].planned);
    page.advance(200_000);
    assert!(paused(&page) && !page.run.frame.faults[0].planned);
    page.advance(500_000);
    assert!(!paused(&page) && page.run.frame.faults.is_empty());
}

#[test]
fn a_link_is_found_by_its_ends_slowed_down_and_set_back_to_usual() {
    let mut page = page(3);
    page.send(inspector::Message::Link(NodeId(2), NodeId(3)));
    assert_eq!(page.run.selection.link, (NodeId(2), NodeId(3)));
    page.send(Navigation::Select(link(2, 3), true));
    assert_eq!(
        page.focused(),
        Some(".action-bar .btn, .inspector-body .btn")
    );
    assert!(page.tools.stage.bar);

    let steps = page.run.session.steps();
    let latency = |text: &str| inspector::Message::Number(Parameter::Latency, text.to_owned());
    for (text, says) in [
        ("soon", "not a number"),
        ("-1", "0 to 60000"),
        ("1e9", "1e9"),
    ] {
        page.send(latency(text));
        page.send(control(Command::Delay));
        let notice = page.run.notice_at(ViewId::Selected).unwrap();
        assert!(notice.contains(says), "{notice}");
    }
    assert_eq!(page.run.session.steps(), steps, "nothing was done");
    page.send(latency("30"));
    page.send(control(Command::Delay));
    assert_eq!(page.run.notice, None);
    assert_eq!(page.run.frame.links.len(), 2, "there and back");
    page.send(inspector::Message::Usual(Command::Delay));
    assert!(page.run.frame.links.is_empty());
}

#[test]
fn a_link_from_a_member_to_itself_is_none() {
    let mut page = page(3);
    page.send(Navigation::Select(link(2, 2), true));
    assert!(page.run.notice_at(ViewId::Selected).is_some());
    assert_eq!(page.run.selection.target, CommandTarget::Member(NodeId(1)));
}

#[test]
fn a_link_is_cut_one_way_and_mended() {
    let mut page = page(3);
    let is_connected = |page: &Page, from, to| {
        let world = page.run.session.world();
        world.connected(NodeId(from), NodeId(to))
    };
    page.send(select(link(1, 2)));
    page.send(Control::Direction(Direction::Back));
    page.send(control(Command::Cut));
    assert!(is_connected(&page, 1, 2) && !is_connected(&page, 2, 1));
    assert_eq!(page.run.frame.links.len(), 1);
    page.send(control(Command::Mend));
    assert!(page.run.frame.links.is_empty());
}

#[test]
fn a_message_is_followed_from_one_end_to_the_other() {
    let mut page = page(3);
    while page.run.frame.flights.is_empty() {
        page.send(Time::Step(StepFilter::Step, true));
    }
    page.send(stage::Message::NextMessage);
    assert!(page.tools.stage.bar && page.run.message.is_some());
    assert!(!page.drawn().has(".flight.held"));
    page.send(Control::Do(Command::HoldMessage, ViewId::Stage));
    assert_eq!(page.drawn().all(".flight.held").len(), 1);
    page.send(Control::Do(Command::Deliver, ViewId::Stage));
    let message = page.run.message.as_ref().unwrap();
    assert!(matches!(message.state, MessageState::Arrived(_)));
    let commands = &page.run.selection.commands;
    assert!(commands.is_empty(), "nothing is left to be done");
}

#[test]
fn a_new_client_sends_by_itself_until_it_is_stopped() {
    let mut page = page(3);
    page.send(inspector::Message::NewClient);
    assert_eq!(
        page.run.selection.target,
        CommandTarget::Client(ClientId(0))
    );
    page.send(control(Command::StartLoad));
    assert_eq!(page.run.notice, None);
    page.send(inspector::Message::NewClient);
    let target = page.run.selection.target;
    assert_eq!(
        target,
        CommandTarget::Client(ClientId(1)),
        "before it has sent"
    );
    page.advance(2_000_000);
    let client = &page.run.frame.clients[0];
    assert_eq!((client.load, client.last.is_some()), (Some(20), true));
    page.send(select(CommandTarget::Client(ClientId(0))));
    page.send(Control::Do(Command::StopLoad, ViewId::Stage));
    assert_eq!(page.run.frame.clients[0].load, None);
}

#[test]
fn a_member_with_a_damaged_or_empty_disk_refuses_to_start() {
    let (mut page, leader) = written(3);
    let id = NodeId(leader);
    let is_crashed = |page: &Page| page.drawn().roles()[leader as usize - 1] == "crashed";
    page.send(select(CommandTarget::Member(id)));
    page.send(Navigation::Open(ViewId::Selected));
    for command in [Command::Damage, Command::Crash, Command::Restart] {
        page.send(control(command));
    }
    assert!(is_crashed(&page));
    let badge = format!(".member-text[data-of='{leader}'] .badge.refused");
    assert_eq!(page.drawn().all(&badge).len(), 1);
    let machine = page.text("[data-fact=machine]");
    assert!(machine.contains("refuses to start"), "{machine}");

    page.send(control(Command::Wipe));
    page.send(control(Command::Restart));
    assert!(is_crashed(&page));
    page.press(&["y"]);
    let question = format!("Why does infra{leader} refuse to start?");
    assert_eq!(page.drawn().buttons(&question).len(), 1);
    page.send(Navigation::Why(Some(Topic::Start(id))));
    let answer = page.text("[data-testid=why]");
    for part in [
        "already been bootstrapped",
        "Remove it from the cluster and add it again",
    ] {
        assert!(answer.contains(part), "{answer}");
    }
}

#[test]
fn leadership_is_transferred_to_the_selected_member() {
    let (mut page, leader) = written(3);
    let other = leader % 3 + 1;
    page.send(select(CommandTarget::Member(NodeId(other))));
    page.send(Navigation::Open(ViewId::Selected));
    assert_eq!(
        page.drawn()
            .buttons("Transfer leadership to this member")
            .len(),
        1
    );
    page.send(control(Command::Transfer));
    page.advance(200_000);
    assert_eq!(page.drawn().roles()[other as usize - 1], "leader");
}

#[test]
fn a_removed_member_leaves_the_stage_the_form_and_the_partition_panel() {
    let (mut page, leader) = written(5);
    let gone = leader % 5 + 1;
    // etcd refuses membership changes during a member's first seconds.
    page.advance(8_000_000);
    page.press(&[&gone.to_string(), "c"]);
    page.send(Control::TalkTo(NodeId(leader)));
    let endpoints = |page: &Page| page.drawn().texts(".write-form option");
    assert!(endpoints(&page).contains(&format!("infra{gone}")));
    page.enter(&format!(
        "etcdctl member remove $(etcdctl member list | grep infra{gone} | cut -d, -f1)"
    ));
    page.until(|page| page.roles().len() == 4);
    assert!(!page.drawn().has(&format!(".member[data-member='{gone}']")));
    assert!(!endpoints(&page).contains(&format!("infra{gone}")));
    page.send(toggle(ViewId::Cut));
    assert_eq!(page.drawn().all(".cut-panel .chip").len(), 4);
    assert_eq!(page.text(".cut-panel .primary"), "Partition 3 | 1");
}

#[test]
fn the_client_chart_shows_a_pending_write_beside_a_partition_and_a_crash() {
    let (mut page, leader) = written(3);
    page.send(stage::Message::CutOff(vec![NodeId(leader)]));
    page.ask_for(Verb::Put, "a", "1", leader);
    page.press(&[&(leader % 3 + 1).to_string(), "c"]);
    page.advance(200_000);
    page.send(Navigation::Open(ViewId::Operations));
    let size = operations::Message::Chart(Gesture::Size(900.0, 400.0));
    page.send(inspector::Message::Operations(size));
    let drawn = page.drawn();
    let labels = drawn.texts("[data-testid=clients] .sq-label");
    assert!(labels.iter().any(|text| text.ends_with('…')), "{labels:?}");
    for mark in ["open", "cut", "crash"] {
        let marks = drawn.all(&format!("[data-testid=clients] .sq-{mark}"));
        assert_eq!(marks.len(), 1, "{mark}");
    }
    assert!(drawn.has("[data-testid=answer][data-outcome=pending]"));
}

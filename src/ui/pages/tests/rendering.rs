//! Tests of the workbench's rendered HTML, driven by keyboard shortcuts where possible, and helpers for other tests.

use super::dom::{Dom, text_content};
use super::*;
use crate::ui::pages::{FocusKind, shortcut_message};
use crate::ui::tools::inspector::operations;
use quorum_raft::rules::{Rule, Rules};
use quorum_view::commands::Direction;

impl Page {
    /// Presses the given keyboard shortcuts in order. Panics if a key is not bound.
    pub(super) fn press_keys(&mut self, keys: &[&str]) {
        for key in keys {
            let action = shortcut_message(key, FocusKind::Page, self.player.selected_member());
            self.send(action.unwrap_or_else(|| panic!("{key} does nothing")));
        }
    }

    /// Advances the simulation until the rendered page satisfies `holds`. Panics after 10 s of simulated time.
    #[track_caller]
    pub(super) fn run_until(&mut self, mut holds: impl FnMut(&Dom) -> bool) {
        let mut drawn_at = None;
        for _ in 0..2_000 {
            // Rendering is slow, so render only after a new simulation step.
            let steps = Some(self.player.session.steps());
            if drawn_at != steps && holds(&self.dom()) {
                return;
            }
            drawn_at = steps;
            self.advance(5_000);
        }
        panic!("the condition does not hold within ten seconds");
    }

    /// Advances the simulation until there is a leader, and returns the leader's ID.
    pub(super) fn await_leader(&mut self) -> u64 {
        while self.player.frame().health.leader.is_none() {
            self.advance(10_000);
        }
        self.player.frame().health.leader.unwrap().0
    }

    /// Fills in and submits the request form. `endpoint` is the ID of the member that receives the request.
    pub(super) fn send_request(
        &mut self,
        command: ClientCommand,
        key: &str,
        value: &str,
        endpoint: u64,
    ) {
        self.send(Client::SetKey(A, key.to_owned()));
        self.send(Client::SetValue(A, value.to_owned()));
        self.send(PlayerMessage::SetEndpoint(NodeId(endpoint)));
        self.send(Client::Send(A, command));
    }

    pub(super) fn await_response(&mut self) {
        self.run_until(|page| !page.has(".requests li[data-outcome=pending]"));
    }

    /// Opens the *Why?* explanation of `topic`.
    pub(super) fn explain(&mut self, topic: Topic) {
        self.send(Navigation::Explain(Some(topic)));
    }

    /// Returns the chain of causes in the open *Why?* explanation, one per line.
    pub(super) fn why_chain_text(&self) -> String {
        self.dom().texts(".why-chain li").join("\n")
    }
}

/// Returns a page whose cluster has committed `name=joe`, and the leader's ID.
pub(super) fn page_after_put(members: usize) -> (Page, u64) {
    let mut page = new_page(members);
    let leader = page.await_leader();
    page.send_request(ClientCommand::Write, "name", "joe", leader);
    page.await_response();
    page.advance(100_000);
    (page, leader)
}

#[test]
fn election_shows_the_candidate_the_vote_meter_and_the_leader() {
    let mut page = new_page(5);
    assert_eq!(page.dom().count(".timer .arc"), 5);
    assert_eq!(page.dom().header_stat("writes"), "starting");
    let candidate = ".member[data-role=candidate]";
    page.run_until(|page| page.has(candidate));
    let dom = page.dom();
    assert_eq!(dom.count(".meter[data-shown=true] .slot"), 5);
    assert!(dom.text(".meter-title").starts_with("Votes for infra"));
    let name = dom.attribute(candidate, "aria-label");
    assert!(name.contains(", candidate for term 1, "), "{name}");
    page.run_until(|page| page.has(".member[data-role=leader]"));
    let dom = page.dom();
    assert_eq!(dom.header_stat("term"), "1");
    assert!(dom.text("[data-testid=sentence]").contains("infra"));
}

#[test]
fn entry_is_persisted_member_by_member_and_committed_by_a_majority() {
    let mut page = new_page(5);
    let leader = page.await_leader();
    page.advance(500_000);
    page.send_request(ClientCommand::Write, "name", "joe", leader);
    let mut seen = Vec::new();
    page.run_until(|page| {
        let states = page.attributes(".logrow .cell[data-index='2']", "data-state");
        let committed = states.iter().filter(|state| **state == "committed").count();
        let stored = states.iter().filter(|state| **state == "stored").count() + committed;
        assert!(committed == 0 || stored >= 3, "{states:?}");
        let done = page.has(".requests li[data-outcome=done]");
        assert!(committed > 0 || !done, "answered before the commit");
        seen.push((stored, committed));
        committed == 5
    });
    assert!(seen.iter().any(|(stored, _)| (1..3).contains(stored)));
    assert!(seen.iter().any(|(_, committed)| *committed == 1));
}

/// Returns a page on which an isolated leader has served a stale read, because `Rule::ReadFreshRound` is disabled.
fn stale_read_page() -> Page {
    let mut options = WorldOptions::with_members(3);
    options.raft.rules = Rules::all().without(Rule::ReadFreshRound);
    options.raft.check_quorum = false;
    let mut page = Page::new(Session::new(options, 7).unwrap());
    let old = page.await_leader();
    page.send_request(ClientCommand::Write, "name", "joe", old);
    page.await_response();
    page.cut_off(vec![NodeId(old)]);
    page.press_keys(&[&(old % 3 + 1).to_string(), "t"]);
    page.run_until(|dom| {
        let roles = dom.member_roles();
        roles.iter().filter(|role| **role == "leader").count() == 2
    });
    let new = page.await_leader();
    page.send_request(ClientCommand::Write, "name", "ann", new);
    page.await_response();
    page.send_request(ClientCommand::Read, "name", "", old);
    page.await_response();
    page
}

#[test]
fn properties_that_are_not_checked_after_a_recovery_have_no_tick() {
    use quorum_script::{Runner, Script};
    for (start, is_checked) in [("restart", true), ("start-alone", false)] {
        let text = format!(
            "start 1 member\nwait 1s\nput a 1 via infra1\nwait 1s\ncrash infra1\n{start} infra1"
        );
        let script = Script::parse(&text).unwrap();
        let mut session = script.session(None).unwrap();
        Runner::new(script).run(&mut session);
        let mut page = stale_read_page();
        page.player.replace_session(session, false);
        page.send(Navigation::OpenView(ViewId::Checks));
        let row = "[data-property='Election Safety']";
        let before = page.dom().text(row);
        page.advance(1_000_000);
        let dom = page.dom();
        assert_eq!(dom.text(row) != before, is_checked, "the count: {before}");
        assert_eq!(dom.attribute(row, "data-verdict") == "ok", is_checked);
        assert_eq!(
            dom.attribute("[data-property=Linearizability]", "data-verdict"),
            "ok"
        );
        assert_eq!(
            dom.text(".checks").contains("only what clients observe"),
            !is_checked
        );
    }
}

#[test]
fn violation_shows_its_evidence_and_the_disabled_rule() {
    let mut page = stale_read_page();
    page.send(Navigation::OpenView(ViewId::Checks));
    let dom = page.dom();
    assert_eq!(dom.header_stat("violated"), "✕ safety violated");
    let row = "[data-property=Linearizability]";
    assert_eq!(dom.attribute(row, "data-verdict"), "error");
    assert!(dom.text(row).contains("not linearizable"));
    let open = dom.attributes("details[data-property][open]", "data-verdict");
    assert!(!open.is_empty(), "violated properties are expanded");
    assert!(open.iter().all(|verdict| *verdict == "error"), "{open:?}");
    let evidence = dom.text(&format!("{row} [data-testid=evidence]"));
    assert_contains(&evidence, "put name ann → OK");
    assert_contains(&evidence, "Conflicting event");
    assert_contains(&evidence, "get name → name joe");
    let rule = dom.text(".rule-off");
    assert!(rule.contains("A leader that does not know it has been replaced"));

    page.press_keys(&["Home"]);
    let dom = page.dom();
    assert!(!dom.has("[data-vital=violated]"));
    assert_contains(&dom.text(row), "holds for now, but will be violated at");
}

#[test]
fn a_key_shows_its_value_its_numbers_and_its_revisions() {
    let (mut page, leader) = page_after_put(3);
    let target = CommandTarget::Member(NodeId(leader));
    page.send(Navigation::Select(target, false));
    for line in [
        r#"etcdctl put name '{"first":"joe","tags":[1,2]}'"#,
        "etcdctl put gone x",
        "etcdctl del gone",
        "etcdctl compact 2",
    ] {
        page.run_command(line);
        page.advance(200_000);
    }
    page.send(Navigation::OpenView(ViewId::Keys));
    let open = keys::Message::Select(Some("name".into()));
    page.send(inspector::Message::Keys(open));
    let dom = page.dom();
    let element = dom.find("[data-testid=key-page] .key-value");
    let value: String = element.text().collect();
    let formatted = "{\n  \"first\": \"joe\",\n  \"tags\": [\n    1,\n    2\n  ]\n}";
    assert_eq!(value, formatted);
    let numbers = dom.texts("[data-testid=key-page] .key-numbers dd");
    assert_eq!(numbers, ["2", "3", "2"]);
    assert_eq!(dom.count("[data-testid=key-history] tbody tr"), 2);
    assert_eq!(dom.attributes("#key-list [data-key]", "data-key"), ["name"]);
}

#[test]
fn a_member_that_lags_is_named_beside_the_key() {
    let (mut page, leader) = page_after_put(3);
    let lagging = leader % 3 + 1;
    page.press_keys(&[&lagging.to_string(), "p"]);
    page.send_request(ClientCommand::Write, "name", "ann", leader);
    page.await_response();
    page.press_keys(&[&leader.to_string()]);
    page.send(Navigation::OpenView(ViewId::Keys));
    let dom = page.dom();
    let stores = dom.text("[data-testid=stores]");
    assert_contains(&stores, &format!("infra{lagging} behind by 1"));
    let key = dom.text("#key-list [data-key=name]");
    let lags =
        format!("infra{lagging} has not applied this change yet (its copy: joe at revision 2)");
    assert!(key.contains(&lags), "{key}");
}

#[test]
fn header_shows_no_term_or_revision_while_all_members_are_down() {
    let (mut page, _) = page_after_put(2);
    let stats = |page: &Page| ["term", "revision"].map(|name| page.dom().header_stat(name));
    page.press_keys(&["1", "c"]);
    assert_eq!(stats(&page), ["1", "2"]);
    page.press_keys(&["2", "c"]);
    assert_eq!(stats(&page), ["–", "–"]);
}

#[test]
fn get_of_a_missing_key_shows_key_not_found() {
    let (mut page, leader) = page_after_put(3);
    let answers = |page: &Page| page.dom().texts(".requests li").join("\n");
    assert!(!answers(&page).contains("Key not found"));
    page.send_request(ClientCommand::Read, "nobody", "", leader);
    page.await_response();
    assert!(answers(&page).contains("Key not found"));
}

#[test]
fn empty_client_chart_explains_why_it_is_empty() {
    let mut page = new_page(3);
    page.send(Navigation::OpenView(ViewId::Operations));
    let mut send = |message| {
        page.send(inspector::Message::Operations(message));
        page.text(".clients-empty")
    };
    let text = send(operations::Message::ChartGesture(Gesture::Resize(
        900.0, 400.0,
    )));
    assert!(text.starts_with("No requests"), "{text}");
    let text = send(operations::Message::SetPrefix("x".to_owned()));
    assert_eq!(text, "No requests for keys with this prefix yet.");
}

#[test]
fn sidebar_has_no_tabs_for_unused_tools() {
    let mut page = new_page(3);
    page.press_keys(&["q"]);
    let dom = page.dom();
    let has_tab = |view: ViewId| dom.has(&format!("#{}", view.info().tab_id));
    assert!(has_tab(ViewId::Planner));
    for view in [ViewId::Search, ViewId::WhatIf, ViewId::Lesson] {
        assert!(!has_tab(view), "{view:?}");
    }
}

#[test]
fn the_lanes_of_both_charts_are_members_clients_and_keys() {
    let (mut page, leader) = page_after_put(3);
    page.send_request(ClientCommand::Read, "name", "", leader);
    page.await_response();
    page.send_request(ClientCommand::Write, "name", "ann", leader);
    page.await_response();
    page.press_keys(&["s"]);
    page.send(Gesture::Resize(900.0, 400.0));
    let dom = page.dom();
    let lanes = dom.texts("[data-testid=sequence] .sq-name");
    assert_eq!(lanes, ["client A", "infra1", "infra2", "infra3"]);
    assert!(dom.has(".sq-request") && dom.has(".sq-reply") && dom.has(".sq-commit"));

    page.send(Navigation::OpenView(ViewId::Operations));
    let size = operations::Message::ChartGesture(Gesture::Resize(900.0, 400.0));
    page.send(inspector::Message::Operations(size));
    let dom = page.dom();
    let lanes = dom.texts("[data-testid=clients] .sq-name");
    assert_eq!(lanes, ["infra1", "infra2", "infra3", "name"]);
    assert_eq!(dom.count("[data-testid=clients] .sq-write"), 2);
    assert_eq!(dom.count("[data-testid=clients] .sq-operation"), 1);
}

#[test]
fn member_faults_are_shown_as_badges() {
    let mut page = new_page(3);
    page.press_keys(&["2"]);
    page.send(Navigation::OpenView(ViewId::Selected));
    let remarks = "[data-fact=machine]";
    assert!(!page.dom().has(remarks));
    for (command, badge, expected) in [
        (Command::StallDisk, "disk", "disk stalled"),
        (Command::SlowProcess, "process", "20 ms"),
    ] {
        page.send(PlayerMessage::RunCommand(command, ViewId::Selected));
        let dom = page.dom();
        assert!(dom.has(&format!(".member-text[data-of='2'] [data-badge={badge}]")));
        let name = dom.attribute(".member[data-member='2']", "aria-label");
        assert!(name.contains(expected), "{name}");
        assert!(dom.text(remarks).contains(expected));
    }
    assert_eq!(page.dom().count(".badge"), 2, "no other member has one");
}

#[test]
fn a_link_that_is_cut_one_way_is_drawn_one_way() {
    let mut page = new_page(3);
    let [from, to] = [2, 3].map(|id| quorum_cluster::Address::Member(NodeId(id)));
    page.send(Navigation::Select(CommandTarget::Link(from, to), false));
    page.send(PlayerMessage::SetLinkDirection(Direction::Forward));
    page.send(PlayerMessage::RunCommand(Command::Cut, ViewId::Selected));
    let dom = page.dom();
    assert_eq!(dom.count("[data-link=infra2-infra3] .cross"), 1);
    assert!(!dom.has("[data-link=infra3-infra2]"));
    assert!(!dom.has("[data-testid=wall]"), "this is not a partition");
    // The arrow points at the cross.
    let numbers = |text: &str| -> Vec<f64> {
        let parts = text.split(|letter: char| !letter.is_ascii_digit() && letter != '.');
        parts.filter_map(|part| part.parse().ok()).collect()
    };
    let cross = numbers(dom.attribute(".trouble .cross", "transform"));
    let tip = &numbers(dom.attribute(".trouble .arrowhead", "d"))[2..4];
    assert!((cross[0] - tip[0]).hypot(cross[1] - tip[1]) < 10.0);
}

#[test]
fn link_cut_both_ways_is_one_line_unless_its_directions_differ() {
    let mut page = new_page(3);
    let [from, to] = [2, 3].map(|id| quorum_cluster::Address::Member(NodeId(id)));
    page.send(Navigation::Select(CommandTarget::Link(from, to), false));
    page.send(PlayerMessage::RunCommand(Command::Cut, ViewId::Selected));
    let dom = page.dom();
    let labels = dom.attributes(".trouble", "aria-label");
    assert_eq!(labels, ["infra2 ↔ infra3: cut"]);
    assert!(dom.has(".trouble .cross") && !dom.has(".arrowhead"));
    page.send(PlayerMessage::SetLinkDirection(Direction::Reverse));
    page.send(PlayerMessage::RunCommand(Command::Hold, ViewId::Selected));
    assert_eq!(page.dom().count(".trouble .arrowhead"), 2);
}

#[test]
fn planner_shows_quorum_fault_tolerance_and_availability() {
    let mut page = new_page(5);
    page.press_keys(&["q"]);
    for members in 1..=9 {
        page.send(planner::Message::SetMembers(members));
        let dom = page.dom();
        let quorum = members / 2 + 1;
        let number = |hook: &str| dom.text(&format!("[data-testid={hook}]"));
        assert_eq!(number("planner-quorum"), quorum.to_string());
        assert_eq!(number("planner-tolerated"), (members - quorum).to_string());
        let is_even = members % 2 == 0;
        let adds_nothing = number("planner-why").contains("The extra member can fail too");
        assert_eq!(adds_nothing, is_even, "{members}");
        for shape in dom.find_all("[data-shape]") {
            let value = |name| shape.value().attr(name).unwrap();
            let sizes = value("data-shape").split('-');
            let sides: Vec<usize> = sizes.map(|size| size.parse().unwrap()).collect();
            assert_eq!(sides.iter().sum::<usize>(), members);
            let has_quorum = sides.iter().any(|side| *side >= quorum);
            assert_eq!(value("data-stands"), has_quorum.to_string());
        }
    }
    let available = [1, 2, 3].map(|members| page.text(&format!("[data-available='{members}']")));
    assert_eq!(available, ["99 %", "98.01 %", "99.97 %"]);
}

#[test]
fn cluster_exports_as_procfile_compose_and_flags() {
    let mut page = new_page(3);
    page.press_keys(&["r"]);
    let files = |page: &Page| page.dom().texts("[data-testid=real] option");
    assert_eq!(files(&page), ["Procfile", "commands.sh"]);
    let notes = page.dom().texts("[data-testid=real] li").join("\n");
    let advice = "To reproduce partitions and slow links, choose Compose";
    assert_contains(&notes, advice);
    let shown = page.text("#real-text");
    assert_eq!(shown.matches("etcd --name infra").count(), 3, "{shown}");
    page.send(cluster_export::Message::SetTarget(ExportTarget::Compose));
    assert!(page.text("#real-text").contains("services: infra1:"));
    page.press_keys(&["2", "c"]);
    let file = "commands.sh".to_owned();
    page.send(cluster_export::Message::SelectFile(file));
    assert_contains(&page.text("#real-text"), "docker compose kill infra2");
    page.send(inspector::Message::ToggleStartCommand);
    let flags = page.text("[data-testid=flags]");
    assert!(flags.starts_with("etcd \\ --name infra2"), "{flags}");
}

#[test]
fn a_run_with_a_modified_rule_says_so_in_every_view() {
    let mut page = stale_read_page();
    assert_eq!(page.dom().header_stat("modified"), "1");
    for _ in 0..2 {
        let text = page.text("[data-testid=modified]");
        assert!(text.contains("modified rules: read-fresh-round"), "{text}");
        page.press_keys(&["s"]);
    }
}

#[test]
fn errors_have_the_alert_role() {
    let mut page = new_page(3);
    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::SetMembers("26".to_owned()));
    page.send(settings::Message::Start);
    let dom = page.dom();
    assert!(dom.text("#members-error").contains("between 1 and 25"));
    for error in dom.find_all(".error") {
        let role = error.value().attr("role");
        assert_eq!(role, Some("alert"), "{}", text_content(error));
    }
}

#[test]
fn goal_is_labelled_and_the_first_lesson_explains_only_the_symbol_that_it_shows() {
    let tab = Tab::open("?lesson=keys&step=4");
    assert_eq!(tab.text(".goal"), "Goal: etcd has stored name = joe.");
    let tab = Tab::open("?lesson=keys");
    assert_eq!(tab.dom().texts(".words .marks-list span > b"), ["Leader."]);
}

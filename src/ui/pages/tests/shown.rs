//! What a person reads on the page, drawn without a browser. They act with the keys of the page where there are some.

use super::drawn::{Drawn, text};
use super::*;
use crate::raft::rules::{Rule, Rules};
use crate::ui::elements::chart::Gesture;
use crate::ui::pages::{Focus, message};
use crate::ui::tools::inspector::operations;
use crate::view::commands::Direction;

impl Page {
    /// Presses keys of the page, one after the other.
    pub(super) fn press(&mut self, keys: &[&str]) {
        for key in keys {
            let asked = message(key, Focus::Page, self.run.member);
            self.send(asked.unwrap_or_else(|| panic!("{key} does nothing")));
        }
    }

    /// Lets the run go on until this holds of what is drawn.
    #[track_caller]
    pub(super) fn until(&mut self, mut holds: impl FnMut(&Drawn) -> bool) {
        let mut drawn_at = None;
        for _ in 0..2_000 {
            // Drawing is slow, so it waits for the next event.
            let steps = Some(self.run.session.steps());
            if drawn_at != steps && holds(&self.drawn()) {
                return;
            }
            drawn_at = steps;
            self.advance(5_000);
        }
        panic!("it does not happen within ten seconds");
    }

    /// Lets the run go on until a member leads, and returns its number.
    pub(super) fn until_leader(&mut self) -> u64 {
        while self.run.frame.vitals.leader.is_none() {
            self.advance(10_000);
        }
        self.run.frame.vitals.leader.unwrap().0
    }

    /// Sends a request with the form.
    pub(super) fn ask_for(&mut self, verb: Verb, key: &str, value: &str, through: u64) {
        self.send(write::Message::Key(key.to_owned()));
        self.send(write::Message::Value(value.to_owned()));
        self.send(Control::TalkTo(NodeId(through)));
        self.send(write::Message::Send(verb));
    }

    pub(super) fn until_answered(&mut self) {
        self.until(|page| !page.has("[data-testid=answer][data-outcome=pending]"));
    }

    /// The facts of the answer that is open.
    pub(super) fn chain(&self) -> String {
        self.drawn().texts(".why-chain li").join("\n")
    }
}

/// A cluster with a leader and `name=joe`, and the number of the leader.
pub(super) fn written(members: usize) -> (Page, u64) {
    let mut page = page(members);
    let leader = page.until_leader();
    page.ask_for(Verb::Put, "name", "joe", leader);
    page.until_answered();
    page.advance(100_000);
    (page, leader)
}

#[test]
fn an_election_is_seen_vote_by_vote() {
    let mut page = page(5);
    assert_eq!(page.drawn().all(".timer .arc").len(), 5);
    assert_eq!(page.drawn().vital("writes"), "starting");
    let candidate = ".member[data-role=candidate]";
    page.until(|page| page.has(candidate));
    let drawn = page.drawn();
    assert_eq!(drawn.all(".meter[data-shown=true] .slot").len(), 5);
    assert!(drawn.text(".meter-title").starts_with("Votes for infra"));
    let name = drawn.attribute(candidate, "aria-label");
    assert!(name.contains(", candidate for term 1, "), "{name}");
    page.until(|page| page.has(".member[data-role=leader]"));
    let drawn = page.drawn();
    assert_eq!(drawn.vital("term"), "1");
    assert!(drawn.text("[data-testid=sentence]").contains("infra"));
}

#[test]
fn an_entry_is_stored_by_one_after_the_other_and_committed_by_a_majority() {
    let mut page = page(5);
    let leader = page.until_leader();
    page.advance(500_000);
    page.ask_for(Verb::Put, "name", "joe", leader);
    let mut seen = Vec::new();
    page.until(|page| {
        let states = page.attributes(".logrow .cell[data-index='2']", "data-state");
        let committed = states.iter().filter(|state| **state == "committed").count();
        let stored = states.iter().filter(|state| **state == "stored").count() + committed;
        assert!(committed == 0 || stored >= 3, "{states:?}");
        let done = page.has("[data-testid=answer][data-outcome=done]");
        assert!(committed > 0 || !done, "answered before the commit");
        seen.push((stored, committed));
        committed == 5
    });
    assert!(seen.iter().any(|(stored, _)| (1..3).contains(stored)));
    assert!(seen.iter().any(|(_, committed)| *committed == 1));
}

/// A run in which a leader that was cut off has answered with an old value, since the rule against that is off.
fn stale_read() -> Page {
    let mut options = WorldOptions::with_members(3);
    options.raft.rules = Rules::all().without(Rule::ReadFreshRound);
    options.raft.check_quorum = false;
    let mut page = Page::new(Session::new(options, 7).unwrap());
    let old = page.until_leader();
    page.ask_for(Verb::Put, "name", "joe", old);
    page.until_answered();
    page.send(stage::Message::CutOff(vec![NodeId(old)]));
    page.press(&[&(old % 3 + 1).to_string(), "t"]);
    page.until(|page| {
        page.roles()
            .iter()
            .filter(|role| **role == "leader")
            .count()
            == 2
    });
    let now = page.until_leader();
    page.ask_for(Verb::Put, "name", "ann", now);
    page.until_answered();
    page.ask_for(Verb::Get, "name", "", old);
    page.until_answered();
    page
}

#[test]
fn a_violation_has_its_evidence_and_the_rule_that_is_off() {
    let mut page = stale_read();
    page.send(Navigation::Open(ViewId::Checks));
    let drawn = page.drawn();
    assert_eq!(drawn.vital("violated"), "✕ safety violated");
    let row = "[data-property=Linearizability]";
    assert_eq!(drawn.attribute(row, "data-verdict"), "error");
    assert!(drawn.text(row).contains("not linearizable"));
    let open = drawn.attributes("details[data-property][open]", "data-verdict");
    let is_violated = |verdict: &&str| *verdict == "error";
    assert!(
        !open.is_empty() && open.iter().all(is_violated),
        "only what is violated is open: {open:?}"
    );
    let evidence = drawn.text(&format!("{row} [data-testid=evidence]"));
    let parts = [
        "put name ann → OK",
        "Conflicting event",
        "get name → name joe",
    ];
    assert!(
        parts.iter().all(|part| evidence.contains(part)),
        "{evidence}"
    );
    let rule = drawn.text(".rule-off");
    assert!(rule.contains("A leader that does not know it has been replaced"));

    page.press(&["Home"]);
    let drawn = page.drawn();
    assert!(!drawn.has("[data-vital=violated]"));
    assert!(
        drawn
            .text(row)
            .contains("holds for now, but will be violated at")
    );
}

#[test]
fn a_key_shows_its_value_its_numbers_and_its_revisions() {
    let (mut page, leader) = written(3);
    page.send(Navigation::Select(
        CommandTarget::Member(NodeId(leader)),
        false,
    ));
    for line in [
        r#"etcdctl put name '{"first":"joe","tags":[1,2]}'"#,
        "etcdctl put gone x",
        "etcdctl del gone",
        "etcdctl compact 2",
    ] {
        page.enter(line);
        page.advance(200_000);
    }
    page.send(Navigation::Open(ViewId::Keys));
    let open = keys::Message::Open(Some("name".into()));
    page.send(inspector::Message::Keys(open));
    let drawn = page.drawn();
    let value: String = drawn
        .one("[data-testid=key-page] .key-value")
        .text()
        .collect();
    let formatted = "{\n  \"first\": \"joe\",\n  \"tags\": [\n    1,\n    2\n  ]\n}";
    assert_eq!(value, formatted);
    let numbers = drawn.texts("[data-testid=key-page] .key-numbers dd");
    assert_eq!(numbers, ["2", "3", "2"]);
    assert_eq!(drawn.all("[data-testid=key-history] tbody tr").len(), 2);
    assert_eq!(
        drawn.attributes("#key-list [data-key]", "data-key"),
        ["name"]
    );
}

#[test]
fn a_member_that_lags_is_named_beside_the_key() {
    let (mut page, leader) = written(3);
    let away = leader % 3 + 1;
    page.press(&[&away.to_string(), "p"]);
    page.ask_for(Verb::Put, "name", "ann", leader);
    page.until_answered();
    page.press(&[&leader.to_string()]);
    page.send(Navigation::Open(ViewId::Keys));
    let drawn = page.drawn();
    let stores = drawn.text("[data-testid=stores]");
    assert!(
        stores.contains(&format!("infra{away} behind by 1")),
        "{stores}"
    );
    let key = drawn.text("#key-list [data-key=name]");
    let lags = format!("infra{away} has not applied this change yet (its copy: joe at revision 2)");
    assert!(key.contains(&lags), "{key}");
}

#[test]
fn while_all_members_are_down_the_header_tells_no_term_and_no_revision() {
    let (mut page, _) = written(2);
    let told = |page: &Page| ["term", "revision"].map(|name| page.drawn().vital(name));
    page.press(&["1", "c"]);
    assert_eq!(told(&page), ["1", "2"]);
    page.press(&["2", "c"]);
    assert_eq!(told(&page), ["–", "–"]);
}

#[test]
fn a_missing_key_is_an_answer() {
    let (mut page, leader) = written(3);
    let answers = |page: &Page| page.drawn().texts("[data-testid=answer]").join("\n");
    assert!(!answers(&page).contains("key not found"));
    page.ask_for(Verb::Get, "nobody", "", leader);
    page.until_answered();
    assert!(answers(&page).contains("key not found"));
}

#[test]
fn an_empty_chart_of_the_clients_says_why() {
    let mut page = page(3);
    page.send(Navigation::Open(ViewId::Operations));
    let mut send = |message| {
        page.send(inspector::Message::Operations(message));
        page.text(".clients-empty")
    };
    let said = send(operations::Message::Chart(Gesture::Size(900.0, 400.0)));
    assert!(said.starts_with("No requests"), "{said}");
    let said = send(operations::Message::Prefix("x".to_owned()));
    assert_eq!(said, "No requests for keys with this prefix yet.");
}

#[test]
fn the_sidebar_has_no_tab_for_what_was_not_begun() {
    let mut page = page(3);
    page.press(&["q"]);
    let drawn = page.drawn();
    let has_tab = |view: ViewId| drawn.has(&format!("#{}", view.row().tab));
    assert!(has_tab(ViewId::Planner));
    for view in [ViewId::Search, ViewId::WhatIf, ViewId::Lesson] {
        assert!(!has_tab(view), "{view:?}");
    }
}

#[test]
fn the_lanes_of_both_charts_are_members_clients_and_keys() {
    let (mut page, leader) = written(3);
    page.ask_for(Verb::Get, "name", "", leader);
    page.until_answered();
    page.ask_for(Verb::Put, "name", "ann", leader);
    page.until_answered();
    page.press(&["s"]);
    page.send(Gesture::Size(900.0, 400.0));
    let drawn = page.drawn();
    let lanes = drawn.texts("[data-testid=sequence] .sq-name");
    assert_eq!(lanes, ["client A", "infra1", "infra2", "infra3"]);
    assert!(drawn.has(".sq-request") && drawn.has(".sq-reply") && drawn.has(".sq-commit"));

    page.send(Navigation::Open(ViewId::Operations));
    let size = operations::Message::Chart(Gesture::Size(900.0, 400.0));
    page.send(inspector::Message::Operations(size));
    let drawn = page.drawn();
    let lanes = drawn.texts("[data-testid=clients] .sq-name");
    assert_eq!(lanes, ["infra1", "infra2", "infra3", "name"]);
    assert_eq!(drawn.all("[data-testid=clients] .sq-write").len(), 2);
    assert_eq!(drawn.all("[data-testid=clients] .sq-operation").len(), 1);
}

#[test]
fn what_goes_wrong_at_a_member_is_seen_on_it() {
    let mut page = page(3);
    page.press(&["2"]);
    page.send(Navigation::Open(ViewId::Selected));
    let remarks = "[data-fact=machine]";
    assert!(!page.drawn().has(remarks));
    for (command, badge, said) in [
        (Command::Stall, "disk", "disk stalled"),
        (Command::Slow, "process", "20 ms"),
    ] {
        page.send(Control::Do(command, ViewId::Selected));
        let drawn = page.drawn();
        assert!(drawn.has(&format!(".member-text[data-of='2'] [data-badge={badge}]")));
        let name = drawn.attribute(".member[data-member='2']", "aria-label");
        assert!(name.contains(said), "{name}");
        assert!(drawn.text(remarks).contains(said));
    }
    assert_eq!(page.drawn().all(".badge").len(), 2, "and on no other");
}

#[test]
fn a_link_that_is_cut_one_way_is_drawn_one_way() {
    let mut page = page(3);
    let ends = [2, 3].map(|id| crate::cluster::Address::Member(NodeId(id)));
    page.send(Navigation::Select(
        CommandTarget::Link(ends[0], ends[1]),
        false,
    ));
    page.send(Control::Direction(Direction::There));
    page.send(Control::Do(Command::Cut, ViewId::Selected));
    let drawn = page.drawn();
    assert_eq!(drawn.all("[data-link=infra2-infra3] .cross").len(), 1);
    assert!(!drawn.has("[data-link=infra3-infra2]"));
    assert!(!drawn.has("[data-testid=wall]"), "one way is no wall");
    // The arrow points at the cross.
    let numbers = |text: &str| -> Vec<f64> {
        let parts = text.split(|letter: char| !letter.is_ascii_digit() && letter != '.');
        parts.filter_map(|part| part.parse().ok()).collect()
    };
    let cross = numbers(drawn.attribute(".trouble .cross", "transform"));
    let tip = &numbers(drawn.attribute(".trouble .arrowhead", "d"))[2..4];
    assert!((cross[0] - tip[0]).hypot(cross[1] - tip[1]) < 10.0);
}

#[test]
fn a_link_that_is_cut_both_ways_is_one_line_unless_more_is_wrong_with_it() {
    let mut page = page(3);
    let ends = [2, 3].map(|id| crate::cluster::Address::Member(NodeId(id)));
    page.send(Navigation::Select(
        CommandTarget::Link(ends[0], ends[1]),
        false,
    ));
    page.send(Control::Do(Command::Cut, ViewId::Selected));
    let drawn = page.drawn();
    assert_eq!(
        drawn.attributes(".trouble", "aria-label"),
        ["infra2 ↔ infra3: cut"]
    );
    assert!(drawn.has(".trouble .cross") && !drawn.has(".arrowhead"));
    page.send(Control::Direction(Direction::Back));
    page.send(Control::Do(Command::Hold, ViewId::Selected));
    assert_eq!(page.drawn().all(".trouble .arrowhead").len(), 2);
}

#[test]
fn the_planner_says_how_many_may_fail() {
    let mut page = page(5);
    page.press(&["q"]);
    for members in 1..=9 {
        page.send(planner::Message::Members(members));
        let drawn = page.drawn();
        let quorum = members / 2 + 1;
        let number = |hook: &str| drawn.text(&format!("[data-testid={hook}]"));
        assert_eq!(number("planner-quorum"), quorum.to_string());
        assert_eq!(number("planner-tolerated"), (members - quorum).to_string());
        let is_even = members % 2 == 0;
        let adds_nothing = number("planner-why").contains("The extra member can fail too");
        assert_eq!(adds_nothing, is_even, "{members}");
        for shape in drawn.all("[data-shape]") {
            let value = |name| shape.value().attr(name).unwrap();
            let sides = value("data-shape")
                .split('-')
                .map(|side| side.parse::<usize>().unwrap());
            let sides: Vec<usize> = sides.collect();
            assert_eq!(sides.iter().sum::<usize>(), members);
            let stands = sides.iter().any(|side| *side >= quorum);
            assert_eq!(value("data-stands"), stands.to_string());
        }
    }
    let available =
        |page: &Page, members: usize| page.text(&format!("[data-available='{members}']"));
    assert_eq!(
        [1, 2, 3].map(|members| available(&page, members)),
        ["99 %", "98.01 %", "99.97 %"]
    );
}

#[test]
fn the_cluster_is_written_for_real_in_three_forms() {
    let mut page = page(3);
    page.press(&["r"]);
    let files = |page: &Page| page.drawn().texts("[data-testid=real] option");
    assert_eq!(files(&page), ["Procfile", "commands.sh"]);
    let differs = page.drawn().texts("[data-testid=real] li").join("\n");
    assert!(
        differs.contains("To reproduce partitions and slow links, choose Compose"),
        "{differs}"
    );
    let shown = page.text("#real-text");
    assert_eq!(shown.matches("etcd --name infra").count(), 3, "{shown}");
    page.send(real::Message::Form(ExportTarget::Compose));
    assert!(page.text("#real-text").contains("services: infra1:"));
    page.press(&["2", "c"]);
    page.send(real::Message::File("commands.sh".to_owned()));
    let script = page.text("#real-text");
    assert!(script.contains("docker compose kill infra2"), "{script}");
    page.send(inspector::Message::Flags);
    let flags = page.text("[data-testid=flags]");
    assert!(flags.starts_with("etcd \\ --name infra2"), "{flags}");
}

#[test]
fn a_run_with_a_modified_rule_says_so_in_every_view() {
    let page = stale_read();
    assert_eq!(page.drawn().vital("modified"), "1");
    let mut page = page;
    for _ in 0..2 {
        let said = page.text("[data-testid=modified]");
        assert!(said.contains("modified rules: read-fresh-round"), "{said}");
        page.press(&["s"]);
    }
}

#[test]
fn errors_are_read_out_at_once() {
    let mut page = page(3);
    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::Members("26".to_owned()));
    page.send(settings::Message::Start);
    let drawn = page.drawn();
    assert!(drawn.text("#members-error").contains("between 1 and 25"));
    for error in drawn.all(".error") {
        assert_eq!(error.value().attr("role"), Some("alert"), "{}", text(error));
    }
}

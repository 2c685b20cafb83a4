//! Tests of the console, without a browser.

use super::panel::{by_key, edited};
use super::screen::joined;
use super::{Message, State, Style};
use crate::cluster::{Action, Certificates, DataChange, WorldOptions, default_peer_url};
use crate::raft::NodeId;
use crate::timeline::Session;
use crate::ui::run::{Allowed, Permission, Run, Tool};
use crate::view::inspector::checks::checks;
use crate::view::settings::set_up_by_kubeadm;

/// A run with its console.
struct Page {
    run: Run,
    console: State,
}

impl Page {
    fn new() -> Page {
        let session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let mut page = Page {
            run: Run::new(session),
            console: State::default(),
        };
        page.pass(1_000_000);
        page
    }

    fn refresh(&mut self) {
        self.console.follow(&mut self.run);
        self.run.refresh(0);
    }

    fn pass(&mut self, us: u64) {
        self.run.session.advance(us);
        self.refresh();
    }

    /// Plays some seconds of the run, frame by frame.
    fn play(&mut self, seconds: u64) {
        (0..seconds * 50).for_each(|_| self.pass(20_000));
    }

    fn send(&mut self, message: Message) {
        self.console.update(message, &mut self.run);
        self.refresh();
    }

    fn enter(&mut self, line: &str) {
        self.send(Message::Type(line.to_owned()));
        self.send(Message::Enter);
    }

    fn text(&self) -> String {
        let texts = joined(&self.console.screen.shown).into_iter();
        texts
            .map(|printed| printed.text.trim_end().to_owned() + "\n")
            .collect()
    }
}

#[test]
fn several_lines_are_pasted_at_once() {
    let mut page = Page::new();
    page.send(Message::Paste(
        "echo one \\\n  two\r\necho three\necho fo".to_owned(),
    ));
    assert!(
        page.text()
            .ends_with("one two\ninfra1 $ echo three\nthree\n"),
        "{}",
        page.text()
    );
    assert_eq!(page.console.line, "echo fo");
}

#[test]
fn kubeadm_renews_the_certificates_of_the_member_that_one_talks_to() {
    let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
    set_up_by_kubeadm(&mut session).unwrap();
    let certificates = Certificates {
        machine: 2,
        expired: true,
    };
    let change = Box::new(DataChange::Certificates(certificates));
    session.act(Action::Data { change }).unwrap();
    let mut page = Page::new();
    page.run = Run::new(session);
    page.enter("kubeadm certs check-expiration | grep -c invalid");
    assert!(page.text().ends_with("\n0\n[exit 1]\n"), "{}", page.text());
    page.run.talk_to(NodeId(2));
    page.enter("kubeadm certs check-expiration | grep -c invalid");
    assert!(page.text().ends_with("\n4\n"), "{}", page.text());
    let pki = "/etc/kubernetes/pki/etcd";
    let get = format!(
        "etcdctl --cacert={pki}/ca.crt --cert={pki}/server.crt --key={pki}/server.key get a"
    );
    page.enter(&get);
    page.pass(6_000_000);
    let expired = "x509: certificate has expired";
    assert!(page.text().contains(expired), "{}", page.text());
    page.enter("kubeadm certs renew all");
    assert!(!page.run.session.world().has_expired_certificates(NodeId(2)));
}

#[test]
fn a_refusal_calls_a_member_by_its_name() {
    let mut page = Page::new();
    page.enter("etcdctl member add --peer-urls http://127.0.0.1:42380 spare");
    page.pass(1_000_000);
    let member = NodeId(4);
    page.run.session.act(Action::Join { member }).unwrap();
    page.pass(1_000_000);
    page.enter("rm -rf spare.etcd");
    let why = "spare is running; crash it before replacing its disk\n[exit 1]\n";
    assert!(page.text().ends_with(why), "{}", page.text());
}

/// Loses a member and restores it, as courses teach it, all at the console.
#[test]
fn a_member_is_restored_from_a_snapshot_at_the_console() {
    let mut page = Page::new();
    page.enter("etcdctl put name joe");
    page.pass(1_000_000);
    page.enter("etcdctl snapshot save backup.db");
    page.pass(1_000_000);
    for member in page
        .run
        .session
        .world()
        .members()
        .map(|m| m.id())
        .collect::<Vec<_>>()
    {
        page.run.session.act(Action::Crash { member }).unwrap();
    }
    page.enter("rm -rf infra1.etcd");
    let urls = "--initial-cluster infra1=http://127.0.0.1:2380 --initial-advertise-peer-urls http://127.0.0.1:2380";
    page.enter(&format!(
        "etcdutl snapshot restore backup.db --data-dir infra1.etcd --name infra1 {urls}"
    ));
    page.enter("ls infra1.etcd/member");
    assert!(page.text().ends_with("snap\nwal\n"), "{}", page.text());
    page.enter(&format!("etcd --name infra1 {urls}"));
    page.pass(2_000_000);
    page.enter("etcdctl get name | tail -1");
    page.pass(1_000_000);
    assert!(page.text().ends_with("joe\n"), "{}", page.text());
    page.enter("etcd --name infra9 --initial-cluster-state existing");
    // infra9 would have the addresses of infra1.
    assert!(page.text().contains("infra1 is running"), "{}", page.text());
}

/// With the members and the token that the cluster had before, it has the same id again.
#[test]
fn restored_members_say_where_their_clients_find_them() {
    let mut page = Page::new();
    page.enter("etcdctl snapshot save backup.db");
    page.pass(1_000_000);
    let members: Vec<NodeId> = page.run.session.world().members().map(|m| m.id()).collect();
    for member in &members {
        let member = *member;
        page.run.session.act(Action::Crash { member }).unwrap();
    }
    let address = |member: &NodeId| default_peer_url(*member);
    let all = members
        .iter()
        .map(|id| format!("infra{id}={}", address(id)));
    let all = all.collect::<Vec<_>>().join(",");
    let flags = |member: &NodeId| {
        let url = address(member);
        format!(
            "--name infra{member} --initial-cluster {all} --initial-cluster-token etcd-cluster-1 \
            --initial-advertise-peer-urls {url}"
        )
    };
    for member in &members {
        let restore = format!("--data-dir infra{member}.etcd {}", flags(member));
        page.enter(&format!("rm -rf infra{member}.etcd"));
        page.enter(&format!("etcdutl snapshot restore backup.db {restore}"));
    }
    for member in &members {
        page.enter(&format!("etcd {}", flags(member)));
    }
    page.pass(5_000_000);
    page.enter("etcdctl endpoint health --cluster 2>&1 | grep -c 'is healthy'");
    page.pass(1_000_000);
    assert!(
        page.text().ends_with("'is healthy'\n3\n"),
        "{}",
        page.text()
    );
}

/// The lines of etcd's manual (Operations guide, Disaster recovery), with the addresses of the machines here.
#[test]
fn a_cluster_is_restored_as_the_manual_says() {
    let mut page = Page::new();
    page.enter("etcdctl put name joe");
    page.pass(1_000_000);
    page.enter("etcdctl snapshot save snapshot.db");
    page.pass(1_000_000);
    let members: Vec<NodeId> = page.run.session.world().members().map(|m| m.id()).collect();
    for member in &members {
        let member = *member;
        page.run.session.act(Action::Crash { member }).unwrap();
    }
    page.pass(1_000_000);
    let hosts = ["127.0.0.1:2", "127.0.0.1:22", "127.0.0.1:32"];
    let all = "m1=http://127.0.0.1:2380,m2=http://127.0.0.1:22380,m3=http://127.0.0.1:32380";
    for (host, name) in hosts.iter().zip(["m1", "m2", "m3"]) {
        page.send(Message::Paste(format!(
            "ETCDCTL_API=3 etcdctl snapshot restore snapshot.db \\\n  --name {name} \\\n  --initial-cluster {all} \\
  --initial-cluster-token etcd-cluster-1 \\\n  --initial-advertise-peer-urls http://{host}380\n"
        )));
    }
    for (host, name) in hosts.iter().zip(["m1", "m2", "m3"]) {
        page.send(Message::Paste(format!(
            "etcd \\\n  --name {name} \\\n  --listen-client-urls http://{host}379 \\
  --advertise-client-urls http://{host}379 \\\n  --listen-peer-urls http://{host}380 &\n"
        )));
    }
    page.play(5);
    page.enter("etcdctl endpoint health --cluster 2>&1 | grep -c 'is healthy'");
    page.play(1);
    page.enter("etcdctl get name | tail -1");
    page.play(1);
    let text = page.text();
    assert!(
        text.contains("'is healthy'\n3\n") && text.ends_with("\njoe\n"),
        "{text}"
    );
    let world = page.run.session.world();
    let machines = world.members().filter(|member| member.server().is_some());
    let mut machines: Vec<NodeId> = machines.map(|member| member.machine()).collect();
    machines.sort();
    assert_eq!(machines, members);
}

#[test]
fn commands_take_the_time_of_the_run() {
    let mut page = Page::new();
    page.enter("etcdctl put name joe");
    assert!(page.console.is_busy());
    assert_eq!(page.text(), "infra1 $ etcdctl put name joe\n");
    page.pass(500_000);
    page.enter("etcdctl get name");
    page.pass(500_000);
    assert_eq!(
        page.text(),
        "infra1 $ etcdctl put name joe\nOK\ninfra1 $ etcdctl get name\nname\njoe\n"
    );
    assert!(!page.console.is_busy());
}

#[test]
fn a_failure_shows_its_exit_code() {
    let mut page = Page::new();
    page.enter("etcdctl gte name");
    let mut shown = page.console.screen.shown.iter();
    assert!(shown.any(|printed| printed.style == Style::Err));
    let last = page
        .console
        .screen
        .shown
        .last()
        .expect("something was printed");
    assert_eq!(last.style, Style::Remark);
}

#[test]
fn a_watch_runs_in_the_background_and_prints_as_events_come() {
    let mut page = Page::new();
    page.enter("etcdctl watch name &");
    page.pass(300_000);
    assert!(!page.console.is_busy());
    page.enter("etcdctl put name ann");
    page.pass(500_000);
    assert!(page.text().contains("PUT\nname\nann"), "{}", page.text());
    page.send(Message::Interrupt);
    page.pass(300_000);
    let before = page.text();
    page.enter("etcdctl put name bob");
    page.pass(500_000);
    assert_eq!(page.text(), before + "infra1 $ etcdctl put name bob\nOK\n");
}

#[test]
fn what_is_typed_while_a_command_runs_is_run_after_it() {
    let mut page = Page::new();
    for line in ["etcdctl put name joe", "etcdctl get name", "echo done"] {
        page.enter(line);
    }
    assert!(page.console.is_busy());
    page.pass(500_000);
    page.pass(500_000);
    let printed = page.text();
    let ends = "OK\ninfra1 $ etcdctl get name\nname\njoe\ninfra1 $ echo done\ndone\n";
    assert!(printed.ends_with(ends), "{printed}");

    page.enter("etcdctl watch name");
    page.enter("echo never");
    page.send(Message::Interrupt);
    page.pass(300_000);
    assert!(!page.text().contains("$ echo never"), "Ctrl-C forgets it");
}

#[test]
fn version_2_talks_to_the_same_member() {
    let mut page = Page::new();
    page.enter("ETCDCTL_API=2 etcdctl set /a 1");
    page.pass(500_000);
    page.enter("export ETCDCTL_API=2");
    page.enter("etcdctl cluster-health");
    page.pass(500_000);
    let printed = page.text();
    assert!(printed.contains("set /a 1\n1\n"), "{printed}");
    assert!(printed.contains("cluster is healthy"), "{printed}");
}

#[test]
fn the_past_shows_what_was_printed_then() {
    let mut page = Page::new();
    page.enter("etcdctl put name joe");
    let step = page.run.session.steps();
    page.pass(500_000);
    assert!(page.text().ends_with("OK\n"));
    page.run.session.seek_step(step);
    page.refresh();
    assert_eq!(page.text(), "infra1 $ etcdctl put name joe\n");
    page.run.session.go_live();
    page.refresh();
    assert!(page.text().ends_with("OK\n"));
}

#[test]
fn another_branch_forgets_what_came_after_the_fork() {
    let mut page = Page::new();
    let step = page.run.session.steps();
    page.enter("etcdctl put name joe");
    page.pass(500_000);
    page.run.session.seek_step(step);
    page.enter("etcdctl put name ann");
    page.pass(500_000);
    assert_eq!(page.text(), "infra1 $ etcdctl put name ann\nOK\n");
}

#[test]
fn a_branch_of_a_branch_keeps_what_both_have_in_common() {
    let mut page = Page::new();
    let step = page.run.session.steps();
    page.pass(500_000);
    page.run.session.seek_step(step);
    page.enter("etcdctl put name joe");
    page.pass(500_000);
    let (step, before) = (page.run.session.steps(), page.text());
    page.enter("etcdctl put name ann");
    page.pass(500_000);
    page.run.session.seek_step(step);
    page.enter("etcdctl get name");
    page.pass(500_000);
    assert_eq!(page.run.session.branches().count(), 3);
    let expected = before + "infra1 $ etcdctl get name\nname\njoe\n";
    assert_eq!(page.text(), expected);
}

#[test]
fn another_run_has_an_empty_screen_and_the_same_history() {
    let mut page = Page::new();
    page.enter("echo a");
    page.console.reset();
    page.refresh();
    assert_eq!(page.text(), "");
    page.send(Message::Recall(true));
    assert_eq!(page.console.line, "echo a");
}

#[test]
fn words_are_completed_and_lines_recalled() {
    let mut page = Page::new();
    page.send(Message::Type("etcdctl endp".into()));
    page.send(Message::Complete);
    assert_eq!(page.console.line, "etcdctl endpoint ");
    page.enter("echo a");
    page.enter("echo b");
    page.send(Message::Recall(true));
    page.send(Message::Recall(true));
    assert_eq!(page.console.line, "echo a");
    page.send(Message::Recall(false));
    assert_eq!(page.console.line, "echo b");
}

#[test]
fn transactions_read_the_lines_that_follow() {
    let mut page = Page::new();
    page.enter("etcdctl txn -i");
    for line in ["", "put name joe", "", ""] {
        page.enter(line);
    }
    page.pass(500_000);
    assert!(page.text().contains("SUCCESS"), "{}", page.text());
    for line in ["etcdctl txn <<EOF", "", "put name ann", "", "", "EOF"] {
        page.enter(line);
    }
    page.pass(500_000);
    let typed = page.run.session.save().branches[0].actions.clone();
    let typed: Vec<String> = typed
        .iter()
        .filter_map(|done| match &done.action {
            Action::Run { typed, .. } => Some(typed.clone()),
            _ => None,
        })
        .collect();
    assert_eq!(
        typed,
        [
            "etcdctl txn -i\n\nput name joe\n\n",
            "etcdctl txn <<EOF\n\nput name ann\n\n\nEOF"
        ]
    );
}

#[test]
fn keys_of_the_line() {
    assert_eq!(by_key("Tab", false, "", false), None);
    assert_eq!(by_key("Tab", false, "e", false), Some(Message::Complete));
    assert_eq!(by_key("c", true, "x", false), Some(Message::Interrupt));
    assert_eq!(by_key("c", false, "x", false), None);
    for key in ["Escape", "ArrowRight"] {
        assert_eq!(by_key(key, false, "x", false), None);
        assert_eq!(by_key(key, false, "x", true), Some(Message::Take));
    }
    assert_eq!(by_key("g", true, "x", false), None);
    assert_eq!(by_key("g", true, "x", true), Some(Message::GiveUp));
}

#[test]
fn the_line_is_edited_as_in_a_terminal() {
    for (key, line, at, expected) in [
        ("a", "etcdctl get é", 5, ("etcdctl get é", 0)),
        ("e", "ab", 0, ("ab", 2)),
        ("u", "éa b", 3, ("b", 0)),
        ("k", "éa b", 2, ("éa", 2)),
        ("w", "etcdctl get foo ", 16, ("etcdctl get ", 12)),
        ("w", "foo bar", 3, (" bar", 0)),
    ] {
        let (line, at) = edited(key, line, at).unwrap();
        assert_eq!((&line[..], at), expected, "{key}");
    }
    assert_eq!(edited("x", "a", 1), None);
}

#[test]
fn lines_are_found_and_repeated() {
    let mut page = Page::new();
    for line in ["echo one", "echo two", "seq 1", "echo !! '!'"] {
        page.enter(line);
    }
    assert!(
        page.text().contains("$ echo seq 1 '!'\nseq 1 !"),
        "{}",
        page.text()
    );
    page.enter("echo !$:h");
    assert!(page.text().contains("!$: event not found"));
    page.enter("echo !$");
    assert!(page.text().ends_with("$ echo '!'\n!\n"), "{}", page.text());
}

/// Ctrl-R looks for what is typed after it, or was typed before it.
#[test]
fn the_history_is_searched_as_in_bash() {
    let mut page = Page::new();
    for line in ["echo one", "echo two", "seq 1", "echo three", "seq 2"] {
        page.enter(line);
    }
    let found = |page: &Page| page.console.search.as_ref().unwrap().found.clone();
    let seek = |page: &mut Page, text: &str| {
        page.send(Message::Seek);
        for end in 1..=text.len() {
            page.send(Message::Type(text[..end].to_owned()));
        }
    };
    seek(&mut page, "ech");
    assert_eq!(found(&page).unwrap(), "echo three");
    for older in ["echo two", "echo one", "echo one"] {
        page.send(Message::Seek);
        assert_eq!(found(&page).unwrap(), older);
    }
    page.send(Message::Type("echo".to_owned()));
    assert_eq!(found(&page).unwrap(), "echo one");
    page.send(Message::Type("e".to_owned()));
    assert_eq!(found(&page).unwrap(), "seq 2");
    page.send(Message::Type("echo t".to_owned()));
    page.send(Message::Enter);
    assert!(
        page.text().ends_with("$ echo three\nthree\n"),
        "{}",
        page.text()
    );
    assert_eq!(page.console.line, "");

    // What was typed before stays, and nothing runs that was not shown.
    let shown = page.text();
    for gives_up in [Message::GiveUp, Message::Interrupt, Message::Enter] {
        page.send(Message::Type("draft".to_owned()));
        seek(&mut page, "nothing");
        assert_eq!(found(&page), None);
        page.send(gives_up);
        assert_eq!(
            (&page.console.line[..], page.text()),
            ("draft", shown.clone())
        );
    }
    page.send(Message::Type("seq".to_owned()));
    page.send(Message::Seek);
    assert_eq!(found(&page).unwrap(), "seq 2");
    for takes in [Message::Take, Message::Recall(true), Message::Complete] {
        seek(&mut page, "two");
        page.send(takes);
        assert_eq!(page.console.line, "echo two");
    }
    page.send(Message::Recall(true));
    assert_eq!(page.console.line, "echo one");
    assert_eq!(page.text(), shown);
}

#[test]
fn who_may_not_write_cannot_do_so_in_the_console_either() {
    let mut page = Page::new();
    page.run.allowed = Allowed::only(vec![Permission::Crash]);
    page.enter("etcdctl put name joe");
    page.pass(1_000_000);
    assert!(
        page.text().contains("has disabled this action"),
        "{}",
        page.text()
    );
    assert!(page.run.session.operations().is_empty());
}

/// In a cluster that kubeadm has set up, etcd answers only clients with a certificate of its own authority.
#[test]
fn a_control_plane_is_asked_with_certificates() {
    let mut page = Page::new();
    for member in [1, 2, 3].map(crate::raft::NodeId) {
        page.run.session.act(Action::Crash { member }).unwrap();
    }
    let launch = Box::new(crate::cluster::Launch::kubeadm());
    let machine = crate::raft::NodeId(1);
    page.run
        .session
        .act(Action::Launch { machine, launch })
        .unwrap();
    page.pass(2_000_000);
    let pki = "/etc/kubernetes/pki/etcd";
    let secured = format!(
        "ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 --cacert={pki}/ca.crt --cert={pki}/server.crt --key={pki}/server.key"
    );
    page.enter(&format!("{secured} put a 1"));
    page.pass(1_000_000);
    assert!(page.text().ends_with("OK\n"), "{}", page.text());
    page.enter("etcdctl --endpoints=https://127.0.0.1:2379 get a");
    page.pass(6_000_000);
    assert!(
        page.text().contains("context deadline exceeded"),
        "{}",
        page.text()
    );
}

#[test]
fn a_command_is_told_what_another_has_printed() {
    let mut page = Page::new();
    page.enter("etcdctl put a 1 && etcdctl put b $(etcdctl get a --print-value-only)2; etcdctl get b | tail -1");
    page.play(2);
    assert!(page.text().ends_with("OK\nOK\n12\n"), "{}", page.text());
    page.enter("for i in 1 2 3; do etcdctl put k$i v; done | cat");
    page.play(1);
    assert!(page.text().ends_with("OK\nOK\nOK\n"), "{}", page.text());
    page.enter("for i in {1..20}; do etcdctl put k$i v > /dev/null; done; etcdctl get k --prefix --keys-only | grep -c k");
    page.play(5);
    assert!(page.text().ends_with("\n20\n"), "{}", page.text());
    page.enter("sleep 2; etcdctl get a");
    page.play(1);
    assert!(page.console.is_busy() && !page.text().ends_with("a\n1\n"));
    page.play(2);
    assert!(page.text().ends_with("a\n1\n"), "{}", page.text());
}

#[test]
fn a_command_finds_what_the_one_before_it_has_moved() {
    let mut page = Page::new();
    page.enter("cp -r infra1.etcd x.etcd && mv x.etcd y.etcd; ls");
    page.play(1);
    let text = page.text();
    assert!(text.ends_with("infra3.etcd\ny.etcd\n"), "{text}");
}

#[test]
fn a_text_without_an_end_of_line_stays_before_what_the_next_command_prints() {
    let mut page = Page::new();
    page.enter("etcdctl put a 1");
    page.play(1);
    for line in [
        "echo -n x; etcdctl get a --print-value-only",
        "printf x; sleep 1; echo 1",
    ] {
        page.enter(line);
        page.play(2);
        assert!(
            page.text().ends_with(&format!("{line}\nx1\n")),
            "{}",
            page.text()
        );
    }
}

/// Whoever has repaired a cluster reads that the restore is the cause, and not a mistake of Raft.
#[test]
fn after_a_restore_the_checks_say_what_it_has_lost() {
    let mut page = Page::new();
    page.enter("etcdctl put a 1 && etcdctl snapshot save s.db && etcdctl put a 2");
    page.play(1);
    let members = [1, 2, 3].map(NodeId);
    let all = members.map(|id| format!("infra{id}={}", default_peer_url(id)));
    for member in members {
        page.run.session.act(Action::Crash { member }).unwrap();
        page.enter(&format!(
            "rm -rf infra{member}.etcd; etcdutl snapshot restore s.db --name=infra{member} --data-dir=infra{member}.etcd \
             --initial-advertise-peer-urls={} --initial-cluster={}",
            default_peer_url(member),
            all.join(",")
        ));
    }
    for member in members {
        page.run.session.act(Action::Restart { member }).unwrap();
    }
    page.play(2);
    page.enter("etcdctl get a");
    page.play(1);
    assert!(page.text().ends_with("a\n1\n"), "{}", page.text());
    let checks = checks(&page.run.session);
    assert!(checks.violated > 0);
    for found in checks.rows.iter().flat_map(|row| &row.violations) {
        let said = &found.last().unwrap().claim;
        assert!(
            said.contains("an operator has restored a snapshot"),
            "{said}"
        );
    }
}

/// Each command in the background is a client of its own, which can be stopped, brought back and killed.
#[test]
fn commands_in_the_background_are_clients() {
    let mut page = Page::new();
    page.enter("etcdctl lock l");
    page.pass(500_000);
    page.send(Message::Suspend);
    assert!(page.text().contains("[1]+  Stopped"), "{}", page.text());
    page.enter("etcdctl watch a &");
    page.enter("etcdctl watch b &");
    page.pass(500_000);
    let clients = crate::view::client_views(&page.run.session);
    assert_eq!(clients.iter().filter(|client| client.busy).count(), 3);
    assert_eq!(clients.iter().filter(|client| client.paused).count(), 1);
    page.enter("jobs");
    assert!(
        page.text()
            .contains("[1]   Stopped                 etcdctl lock l\n[2]   Running"),
        "{}",
        page.text()
    );
    page.enter("kill -9 %2; kill %3");
    page.pass(500_000);
    assert!(page.text().contains("[2]   Killed"), "{}", page.text());
    assert!(page.text().contains("[3]+  Terminated"), "{}", page.text());
    page.enter("fg");
    page.pass(500_000);
    assert!(page.console.is_busy());
    page.send(Message::Interrupt);
    page.pass(500_000);
    assert!(!page.console.is_busy(), "{}", page.text());
    let clients = crate::view::client_views(&page.run.session);
    assert!(clients.iter().all(|client| !client.busy && !client.paused));
}

#[test]
fn the_date_goes_on_within_a_line() {
    let mut page = Page::new();
    page.enter("date +%T; sleep 3; date +%T");
    page.play(4);
    let text = page.text();
    assert!(text.contains("20:00:01\n20:00:04\n"), "{text}");
}

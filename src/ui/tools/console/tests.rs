//! Tests of the console, without a browser.

use super::panel::{apply_edit_key, message_for_key};
use super::screen::join_partial_lines;
use super::{Message, OutputStyle, State};
use crate::ui::player::{Permission, Permissions, Player, Tool};
use quorum_cluster::{Action, Certificates, DataChange, WorldOptions, default_peer_url};
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_view::inspector::checks::checks_view;
use quorum_view::settings::set_up_by_kubeadm;

/// A simulation run with its console.
pub(super) struct Harness {
    pub player: Player,
    pub console: State,
}

impl Harness {
    pub(crate) fn new() -> Harness {
        let session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let mut page = Harness {
            player: Player::new(session),
            console: State::default(),
        };
        page.advance(1_000_000);
        page
    }

    pub(crate) fn refresh(&mut self) {
        self.console.sync(&mut self.player);
        self.player.refresh(0);
    }

    pub(crate) fn advance(&mut self, us: u64) {
        self.player.session.advance(us);
        self.refresh();
    }

    /// Advances the simulation by `seconds`, in frames of 20 ms.
    pub(crate) fn play_secs(&mut self, seconds: u64) {
        (0..seconds * 50).for_each(|_| self.advance(20_000));
    }

    pub(crate) fn send(&mut self, message: Message) {
        self.console.update(message, &mut self.player);
        self.refresh();
    }

    pub(crate) fn run_line(&mut self, line: &str) {
        self.send(Message::SetInput(line.to_owned()));
        self.send(Message::Submit);
    }

    pub(crate) fn output(&self) -> String {
        let blocks = join_partial_lines(&self.console.screen.visible).into_iter();
        let lines = blocks.map(|block| block.text.trim_end().to_owned() + "\n");
        lines.collect()
    }

    #[track_caller]
    pub(crate) fn assert_output_contains(&self, part: &str) {
        let output = self.output();
        assert!(output.contains(part), "{output}");
    }

    #[track_caller]
    pub(crate) fn assert_output_ends_with(&self, end: &str) {
        let output = self.output();
        assert!(output.ends_with(end), "{output}");
    }

    /// Crashes every member and returns their IDs.
    pub(crate) fn crash_all(&mut self) -> Vec<NodeId> {
        let session = &mut self.player.session;
        let members: Vec<NodeId> = session.world().members().map(|m| m.id()).collect();
        for &member in &members {
            session.act(Action::Crash { member }).unwrap();
        }
        members
    }
}

#[test]
fn kubeadm_renews_the_certificates_of_the_current_endpoint() {
    let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
    set_up_by_kubeadm(&mut session).unwrap();
    let certificates = Certificates {
        machine: 2,
        expired: true,
    };
    let change = Box::new(DataChange::Certificates(certificates));
    session.act(Action::Data { change }).unwrap();
    let mut page = Harness::new();
    page.player = Player::new(session);
    page.run_line("kubeadm certs check-expiration | grep -c invalid");
    page.assert_output_ends_with("\n0\n[exit 1]\n");
    page.player.pin_endpoint(NodeId(2));
    page.run_line("kubeadm certs check-expiration | grep -c invalid");
    page.assert_output_ends_with("\n4\n");
    let pki = "/etc/kubernetes/pki/etcd";
    let get = format!(
        "etcdctl --cacert={pki}/ca.crt --cert={pki}/server.crt --key={pki}/server.key get a"
    );
    page.run_line(&get);
    page.advance(6_000_000);
    page.assert_output_contains("x509: certificate has expired");
    page.run_line("kubeadm certs renew all");
    let world = page.player.session.world();
    assert!(!world.has_expired_certificates(NodeId(2)));
}

#[test]
fn error_refers_to_a_member_by_its_name() {
    let mut page = Harness::new();
    page.run_line("etcdctl member add --peer-urls http://127.0.0.1:42380 spare");
    page.advance(1_000_000);
    let member = NodeId(4);
    page.player.session.act(Action::Join { member }).unwrap();
    page.advance(1_000_000);
    page.run_line("rm -rf spare.etcd");
    let error = "spare is running; crash it before replacing its disk\n[exit 1]\n";
    page.assert_output_ends_with(error);
}

/// Follows the restore procedure that etcd courses teach, using only console commands.
#[test]
fn a_member_is_restored_from_a_snapshot_at_the_console() {
    let mut page = Harness::new();
    page.run_line("etcdctl put name joe");
    page.advance(1_000_000);
    page.run_line("etcdctl snapshot save backup.db");
    page.advance(1_000_000);
    page.crash_all();
    page.run_line("rm -rf infra1.etcd");
    let urls = "--initial-cluster infra1=http://127.0.0.1:2380 --initial-advertise-peer-urls http://127.0.0.1:2380";
    page.run_line(&format!(
        "etcdutl snapshot restore backup.db --data-dir infra1.etcd --name infra1 {urls}"
    ));
    page.run_line("ls infra1.etcd/member");
    page.assert_output_ends_with("snap\nwal\n");
    page.run_line(&format!("etcd --name infra1 {urls}"));
    page.advance(2_000_000);
    page.run_line("etcdctl get name | tail -1");
    page.advance(1_000_000);
    page.assert_output_ends_with("joe\n");
    page.run_line("etcd --name infra9 --initial-cluster-state existing");
    // infra9 would use the same URLs as infra1.
    page.assert_output_contains("infra1 is running");
}

/// Restoring with the original members and cluster token gives the cluster its original ID.
#[test]
fn restored_members_advertise_their_client_urls() {
    let mut page = Harness::new();
    page.run_line("etcdctl snapshot save backup.db");
    page.advance(1_000_000);
    let members = page.crash_all();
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
        page.run_line(&format!("rm -rf infra{member}.etcd"));
        page.run_line(&format!("etcdutl snapshot restore backup.db {restore}"));
    }
    for member in &members {
        page.run_line(&format!("etcd {}", flags(member)));
    }
    page.advance(5_000_000);
    page.run_line("etcdctl endpoint health --cluster 2>&1 | grep -c 'is healthy'");
    page.advance(1_000_000);
    page.assert_output_ends_with("'is healthy'\n3\n");
}

/// Runs the commands from etcd's manual (Operations guide, Disaster recovery), with the simulated machines' addresses.
#[test]
fn a_cluster_is_restored_as_the_manual_says() {
    let mut page = Harness::new();
    page.run_line("etcdctl put name joe");
    page.advance(1_000_000);
    page.run_line("etcdctl snapshot save snapshot.db");
    page.advance(1_000_000);
    let members = page.crash_all();
    page.advance(1_000_000);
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
    page.play_secs(5);
    page.run_line("etcdctl endpoint health --cluster 2>&1 | grep -c 'is healthy'");
    page.play_secs(1);
    page.run_line("etcdctl get name | tail -1");
    page.play_secs(1);
    page.assert_output_contains("'is healthy'\n3\n");
    page.assert_output_ends_with("\njoe\n");
    let world = page.player.session.world();
    let machines = world.members().filter(|member| member.server().is_some());
    let mut machines: Vec<NodeId> = machines.map(|member| member.machine()).collect();
    machines.sort();
    assert_eq!(machines, members);
}

#[test]
fn commands_complete_in_simulated_time() {
    let mut page = Harness::new();
    page.run_line("etcdctl put name joe");
    assert!(page.console.is_busy());
    assert_eq!(page.output(), "infra1 $ etcdctl put name joe\n");
    page.advance(500_000);
    page.run_line("etcdctl get name");
    page.advance(500_000);
    assert_eq!(
        page.output(),
        "infra1 $ etcdctl put name joe\nOK\ninfra1 $ etcdctl get name\nname\njoe\n"
    );
    assert!(!page.console.is_busy());
}

#[test]
fn a_failure_shows_its_exit_code() {
    let mut page = Harness::new();
    page.run_line("etcdctl gte name");
    let blocks = &page.console.screen.visible;
    let mut styles = blocks.iter().map(|block| block.style);
    assert!(styles.any(|style| style == OutputStyle::Stderr));
    let last = blocks.last().expect("something was printed");
    assert_eq!(last.style, OutputStyle::Info);
}

#[test]
fn a_watch_runs_in_the_background_and_prints_as_events_come() {
    let mut page = Harness::new();
    page.run_line("etcdctl watch name &");
    page.advance(300_000);
    assert!(!page.console.is_busy());
    page.run_line("etcdctl put name ann");
    page.advance(500_000);
    page.assert_output_contains("PUT\nname\nann");
    page.send(Message::Interrupt);
    page.advance(300_000);
    let before = page.output();
    page.run_line("etcdctl put name bob");
    page.advance(500_000);
    let expected = before + "infra1 $ etcdctl put name bob\nOK\n";
    assert_eq!(page.output(), expected);
}

#[test]
fn typeahead_runs_after_the_current_command() {
    let mut page = Harness::new();
    for line in ["etcdctl put name joe", "etcdctl get name", "echo done"] {
        page.run_line(line);
    }
    assert!(page.console.is_busy());
    page.advance(500_000);
    page.advance(500_000);
    let ends = "OK\ninfra1 $ etcdctl get name\nname\njoe\ninfra1 $ echo done\ndone\n";
    page.assert_output_ends_with(ends);

    page.run_line("etcdctl watch name");
    page.run_line("echo never");
    page.send(Message::Interrupt);
    page.advance(300_000);
    assert!(!page.output().contains("$ echo never"), "Ctrl-C drops it");
}

#[test]
fn v2_api_uses_the_same_endpoint() {
    let mut page = Harness::new();
    page.run_line("ETCDCTL_API=2 etcdctl set /a 1");
    page.advance(500_000);
    page.run_line("export ETCDCTL_API=2");
    page.run_line("etcdctl cluster-health");
    page.advance(500_000);
    page.assert_output_contains("set /a 1\n1\n");
    page.assert_output_contains("cluster is healthy");
}

#[test]
fn seeking_back_hides_later_output() {
    let mut page = Harness::new();
    page.run_line("etcdctl put name joe");
    let step = page.player.session.steps();
    page.advance(500_000);
    page.assert_output_ends_with("OK\n");
    page.player.session.seek_step(step);
    page.refresh();
    assert_eq!(page.output(), "infra1 $ etcdctl put name joe\n");
    page.player.session.go_live();
    page.refresh();
    page.assert_output_ends_with("OK\n");
}

#[test]
fn new_branch_discards_output_after_the_fork() {
    let mut page = Harness::new();
    let step = page.player.session.steps();
    page.run_line("etcdctl put name joe");
    page.advance(500_000);
    page.player.session.seek_step(step);
    page.run_line("etcdctl put name ann");
    page.advance(500_000);
    assert_eq!(page.output(), "infra1 $ etcdctl put name ann\nOK\n");
}

#[test]
fn nested_branch_keeps_the_shared_output() {
    let mut page = Harness::new();
    let step = page.player.session.steps();
    page.advance(500_000);
    page.player.session.seek_step(step);
    page.run_line("etcdctl put name joe");
    page.advance(500_000);
    let (step, before) = (page.player.session.steps(), page.output());
    page.run_line("etcdctl put name ann");
    page.advance(500_000);
    page.player.session.seek_step(step);
    page.run_line("etcdctl get name");
    page.advance(500_000);
    assert_eq!(page.player.session.branches().count(), 3);
    let expected = before + "infra1 $ etcdctl get name\nname\njoe\n";
    assert_eq!(page.output(), expected);
}

#[test]
fn reset_clears_the_screen_and_keeps_the_history() {
    let mut page = Harness::new();
    page.run_line("echo a");
    page.console.reset();
    page.refresh();
    assert_eq!(page.output(), "");
    page.send(Message::RecallHistory(true));
    assert_eq!(page.console.input, "echo a");
}

#[test]
fn words_are_completed_and_lines_recalled() {
    let mut page = Harness::new();
    page.send(Message::SetInput("etcdctl endp".into()));
    page.send(Message::TabComplete);
    assert_eq!(page.console.input, "etcdctl endpoint ");
    page.run_line("echo a");
    page.run_line("echo b");
    page.send(Message::RecallHistory(true));
    page.send(Message::RecallHistory(true));
    assert_eq!(page.console.input, "echo a");
    page.send(Message::RecallHistory(false));
    assert_eq!(page.console.input, "echo b");
}

#[test]
fn transactions_read_the_lines_that_follow() {
    let mut page = Harness::new();
    page.run_line("etcdctl txn -i");
    for line in ["", "put name joe", "", ""] {
        page.run_line(line);
    }
    page.advance(500_000);
    page.assert_output_contains("SUCCESS");
    for line in ["etcdctl txn <<EOF", "", "put name ann", "", "", "EOF"] {
        page.run_line(line);
    }
    page.advance(500_000);
    let typed = page.player.session.save().branches[0].actions.clone();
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
fn keys_map_to_console_messages() {
    for (key, control, line, searching, expected) in [
        ("Tab", false, "", false, None),
        ("Tab", false, "e", false, Some(Message::TabComplete)),
        ("c", true, "x", false, Some(Message::Interrupt)),
        ("c", false, "x", false, None),
        ("Escape", false, "x", false, None),
        ("Escape", false, "x", true, Some(Message::AcceptSearch)),
        ("ArrowRight", false, "x", false, None),
        ("ArrowRight", false, "x", true, Some(Message::AcceptSearch)),
        ("g", true, "x", false, None),
        ("g", true, "x", true, Some(Message::CancelSearch)),
    ] {
        let message = message_for_key(key, control, line, searching);
        assert_eq!(message, expected, "{key}");
    }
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
        let (line, at) = apply_edit_key(key, line, at).unwrap();
        assert_eq!((&line[..], at), expected, "{key}");
    }
    assert_eq!(apply_edit_key("x", "a", 1), None);
}

#[test]
fn history_expansion_repeats_lines_and_arguments() {
    let mut page = Harness::new();
    for line in ["echo one", "echo two", "seq 1", "echo !! '!'"] {
        page.run_line(line);
    }
    page.assert_output_contains("$ echo seq 1 '!'\nseq 1 !");
    page.run_line("echo !$:h");
    page.assert_output_contains("!$: event not found");
    page.run_line("echo !$");
    page.assert_output_ends_with("$ echo '!'\n!\n");
}

/// Ctrl-R searches for the input line, whether it is typed before or after pressing Ctrl-R.
#[test]
fn the_history_is_searched_as_in_bash() {
    let mut page = Harness::new();
    for line in ["echo one", "echo two", "seq 1", "echo three", "seq 2"] {
        page.run_line(line);
    }
    let found = |page: &Harness| page.console.search.as_ref().unwrap().matched_line.clone();
    let search = |page: &mut Harness, text: &str| {
        page.send(Message::SearchHistory);
        for end in 1..=text.len() {
            page.send(Message::SetInput(text[..end].to_owned()));
        }
    };
    search(&mut page, "ech");
    assert_eq!(found(&page).unwrap(), "echo three");
    for older in ["echo two", "echo one", "echo one"] {
        page.send(Message::SearchHistory);
        assert_eq!(found(&page).unwrap(), older);
    }
    page.send(Message::SetInput("echo".to_owned()));
    assert_eq!(found(&page).unwrap(), "echo one");
    page.send(Message::SetInput("e".to_owned()));
    assert_eq!(found(&page).unwrap(), "seq 2");
    page.send(Message::SetInput("echo t".to_owned()));
    page.send(Message::Submit);
    page.assert_output_ends_with("$ echo three\nthree\n");
    assert_eq!(page.console.input, "");

    // Leaving a search that has no match restores the input and runs nothing.
    let shown = page.output();
    for cancel in [Message::CancelSearch, Message::Interrupt, Message::Submit] {
        page.send(Message::SetInput("draft".to_owned()));
        search(&mut page, "nothing");
        assert_eq!(found(&page), None);
        page.send(cancel);
        assert_eq!(page.console.input, "draft");
        assert_eq!(page.output(), shown);
    }
    page.send(Message::SetInput("seq".to_owned()));
    page.send(Message::SearchHistory);
    assert_eq!(found(&page).unwrap(), "seq 2");
    for accept in [
        Message::AcceptSearch,
        Message::RecallHistory(true),
        Message::TabComplete,
    ] {
        search(&mut page, "two");
        page.send(accept);
        assert_eq!(page.console.input, "echo two");
    }
    page.send(Message::RecallHistory(true));
    assert_eq!(page.console.input, "echo one");
    assert_eq!(page.output(), shown);
}

#[test]
fn console_requires_the_write_permission() {
    let mut page = Harness::new();
    page.player.permissions = Permissions::only(vec![Permission::Crash]);
    page.run_line("etcdctl put name joe");
    page.advance(1_000_000);
    page.assert_output_contains("has disabled this action");
    assert!(page.player.session.operations().is_empty());
}

/// In a kubeadm cluster, etcd serves only clients with a certificate signed by its own CA.
#[test]
fn kubeadm_cluster_requires_client_certificates() {
    let mut page = Harness::new();
    page.crash_all();
    let launch = Box::new(quorum_cluster::Launch::kubeadm());
    let (session, machine) = (&mut page.player.session, NodeId(1));
    session.act(Action::Launch { machine, launch }).unwrap();
    page.advance(2_000_000);
    let pki = "/etc/kubernetes/pki/etcd";
    let secured = format!(
        "ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 --cacert={pki}/ca.crt --cert={pki}/server.crt --key={pki}/server.key"
    );
    page.run_line(&format!("{secured} put a 1"));
    page.advance(1_000_000);
    page.assert_output_ends_with("OK\n");
    page.run_line("etcdctl --endpoints=https://127.0.0.1:2379 get a");
    page.advance(6_000_000);
    page.assert_output_contains("context deadline exceeded");
}

#[test]
fn substitutions_loops_and_sleep_wait_for_cluster_commands() {
    let mut page = Harness::new();
    page.run_line("etcdctl put a 1 && etcdctl put b $(etcdctl get a --print-value-only)2; etcdctl get b | tail -1");
    page.play_secs(2);
    page.assert_output_ends_with("OK\nOK\n12\n");
    page.run_line("for i in 1 2 3; do etcdctl put k$i v; done | cat");
    page.play_secs(1);
    page.assert_output_ends_with("OK\nOK\nOK\n");
    page.run_line("for i in {1..20}; do etcdctl put k$i v > /dev/null; done; etcdctl get k --prefix --keys-only | grep -c k");
    page.play_secs(5);
    page.assert_output_ends_with("\n20\n");
    page.run_line("sleep 2; etcdctl get a");
    page.play_secs(1);
    assert!(page.console.is_busy() && !page.output().ends_with("a\n1\n"));
    page.play_secs(2);
    page.assert_output_ends_with("a\n1\n");
}

#[test]
fn command_sees_file_changes_from_earlier_in_the_line() {
    let mut page = Harness::new();
    page.run_line("cp -r infra1.etcd x.etcd && mv x.etcd y.etcd; ls");
    page.play_secs(1);
    page.assert_output_ends_with("infra3.etcd\ny.etcd\n");
}

#[test]
fn output_without_a_newline_joins_the_next_commands_output() {
    let mut page = Harness::new();
    page.run_line("etcdctl put a 1");
    page.play_secs(1);
    for line in [
        "echo -n x; etcdctl get a --print-value-only",
        "printf x; sleep 1; echo 1",
    ] {
        page.run_line(line);
        page.play_secs(2);
        page.assert_output_ends_with(&format!("{line}\nx1\n"));
    }
}

/// A user who has restored a cluster must be told that the restore caused the violations, not a bug in Raft.
#[test]
fn violations_after_a_restore_name_the_restore_as_the_cause() {
    let mut page = Harness::new();
    page.run_line("etcdctl put a 1 && etcdctl snapshot save s.db && etcdctl put a 2");
    page.play_secs(1);
    let members = [1, 2, 3].map(NodeId);
    let all = members.map(|id| format!("infra{id}={}", default_peer_url(id)));
    for member in members {
        page.player.session.act(Action::Crash { member }).unwrap();
        page.run_line(&format!(
            "rm -rf infra{member}.etcd; etcdutl snapshot restore s.db --name=infra{member} --data-dir=infra{member}.etcd \
             --initial-advertise-peer-urls={} --initial-cluster={}",
            default_peer_url(member),
            all.join(",")
        ));
    }
    for member in members {
        page.player.session.act(Action::Restart { member }).unwrap();
    }
    page.play_secs(2);
    page.run_line("etcdctl get a");
    page.play_secs(1);
    page.assert_output_ends_with("a\n1\n");
    let checks = checks_view(&page.player.session);
    assert!(checks.violated_property_count > 0);
    for found in checks.rows.iter().flat_map(|row| &row.violations) {
        let claim = &found.last().unwrap().description;
        assert!(
            claim.contains("an operator has restored a snapshot"),
            "{claim}"
        );
    }
}

#[test]
fn background_jobs_are_clients_that_can_be_stopped_and_killed() {
    let mut page = Harness::new();
    page.run_line("etcdctl lock l");
    page.advance(500_000);
    page.send(Message::Suspend);
    page.assert_output_contains("[1]+  Stopped");
    page.run_line("etcdctl watch a &");
    page.run_line("etcdctl watch b &");
    page.advance(500_000);
    let clients = quorum_view::client_views(&page.player.session);
    assert_eq!(clients.iter().filter(|client| client.busy).count(), 3);
    assert_eq!(clients.iter().filter(|client| client.paused).count(), 1);
    page.run_line("jobs");
    page.assert_output_contains("[1]   Stopped                 etcdctl lock l\n[2]   Running");
    page.run_line("kill -9 %2; kill %3");
    page.advance(500_000);
    page.assert_output_contains("[2]   Killed");
    page.assert_output_contains("[3]+  Terminated");
    page.run_line("fg");
    page.advance(500_000);
    assert!(page.console.is_busy());
    page.send(Message::Interrupt);
    page.advance(500_000);
    assert!(!page.console.is_busy(), "{}", page.output());
    let clients = quorum_view::client_views(&page.player.session);
    assert!(clients.iter().all(|client| !client.busy && !client.paused));
}

#[test]
fn date_advances_within_a_line() {
    let mut page = Harness::new();
    page.run_line("date +%T; sleep 3; date +%T");
    page.play_secs(4);
    page.assert_output_contains("20:00:01\n20:00:04\n");
}

#[test]
fn background_sleep_ends() {
    let mut page = Harness::new();
    page.run_line("sleep 1 &");
    page.play_secs(2);
    page.assert_output_contains("Done");
}

#[test]
fn line_continues_at_once_after_commands_that_take_no_time() {
    let mut page = Harness::new();
    page.run_line("cp -r infra1.etcd a; cp -r a b; cp -r b c; cp -r c d; cp -r d e; echo copied");
    page.assert_output_ends_with("\ncopied\n");
}

#[test]
fn automatic_speed_is_real_time_only_while_a_command_is_waiting() {
    let mut page = Harness::new();
    page.player.playback.is_playing = true;
    page.player.playback.enable_auto_speed();
    let mut speed_after = |line: &str| {
        page.send(Message::Interrupt);
        page.play_secs(1);
        page.run_line(line);
        page.play_secs(1);
        page.player.advance_time_slice(1, &|| false);
        page.player.playback.speed_label()
    };
    assert_eq!(speed_after("sleep 30"), "1×");
    assert_eq!(speed_after("etcdctl --endpoints 127.0.0.1:9 get a"), "1×");
    assert_eq!(speed_after("etcdctl watch a"), "1/10×");
    assert_eq!(speed_after("echo"), "1/10×");
}

#[test]
fn exclamation_mark_in_a_comment_is_not_a_history_expansion() {
    let mut page = Harness::new();
    page.run_line("#!/bin/bash");
    page.run_line("echo a#b # done!x");
    page.assert_output_ends_with("#!/bin/bash\ninfra1 $ echo a#b # done!x\na#b\n");
}

#[test]
fn comparison_with_a_negative_number_is_no_violation() {
    for field in ["version", "create", "mod"] {
        for (operator, result) in [
            (">", "SUCCESS"),
            ("!=", "SUCCESS"),
            ("=", "FAILURE"),
            ("<", "FAILURE"),
        ] {
            let mut page = Harness::new();
            // The key is missing the first time, and exists the second time.
            page.run_line(&format!(
                r#"for i in 1 2; do printf '{field}("k") {operator} "-1"\n\nput k yes\n\nput k no\n\n' | etcdctl txn; etcdctl get k; done"#
            ));
            page.play_secs(1);
            assert_eq!(
                page.output().matches(result).count(),
                2,
                "{}",
                page.output()
            );
            assert!(
                !page.player.session.checker().is_violated(),
                "{field} {operator}"
            );
        }
    }
}

#[test]
fn prompt_names_the_working_directory_until_a_new_cluster() {
    let mut page = Harness::new();
    page.run_line("cd /var/lib");
    assert_eq!(page.console.prompt(&page.player), "infra1 lib $ ");
    page.console.reset();
    assert_eq!(page.console.prompt(&page.player), "infra1 $ ");
}

#[test]
fn background_backup_is_saved_where_it_was_started() {
    let mut page = Harness::new();
    page.run_line("cd /opt; etcdctl snapshot save s.db & cd /tmp");
    page.play_secs(1);
    page.run_line("echo /*/s.db");
    page.assert_output_ends_with("\n/opt/s.db\n");
}

//! Tests of the restore drill in the console: the editor, and the manifests as part of the run.

use super::tests::Harness;
use super::{EditorMessage, Message, OutputStyle, State};
use crate::ui::player::{Player, Tool};
use quorum_cluster::{Action, WorldOptions};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::Session;
use quorum_view::settings::set_up_by_kubeadm;

const MANIFEST: &str = "/etc/kubernetes/manifests/etcd.yaml";
const CERTIFICATES: &str = "export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key";

impl Harness {
    fn kubeadm(members: usize) -> Harness {
        let mut session = Session::new(WorldOptions::with_members(members), 1).unwrap();
        set_up_by_kubeadm(&mut session).unwrap();
        let mut page = Harness {
            player: Player::new(session),
            console: State::default(),
        };
        page.play_secs(2);
        page.run_and_wait(CERTIFICATES);
        page
    }

    fn run_and_wait(&mut self, line: &str) {
        self.run_line(line);
        self.play_secs(2);
    }

    fn edit(&mut self, from: &str, to: &str) {
        let text = self
            .console
            .shell
            .edited_file()
            .unwrap()
            .text
            .replace(from, to);
        self.send(Message::Editor(EditorMessage::SetText(text)));
    }

    fn is_running(&self, machine: u64) -> bool {
        let world = self.player.session.world();
        world
            .member_on_machine(NodeId(machine))
            .unwrap()
            .server()
            .is_some()
    }

    fn use_machine(&mut self, machine: u64) {
        let world = self.player.session.world();
        let member = world.member_on_machine(NodeId(machine)).unwrap().id();
        self.player.pin_endpoint(member);
        self.refresh();
    }

    #[track_caller]
    fn assert_no_violation(&self) {
        let checker = self.player.session.checker();
        assert!(!checker.is_violated(), "{}", self.output());
    }
}

#[test]
fn pasted_procedure_waits_for_the_editor() {
    let mut page = Harness::kubeadm(1);
    page.send(Message::Paste(format!(
        "etcdctl put a old\netcdctl snapshot save s.db\netcdctl put a new
etcdutl snapshot restore s.db --data-dir /var/lib/restored
sudo vi {MANIFEST} && echo saved\netcdctl get a\n"
    )));
    page.play_secs(3);
    assert!(!page.output().contains("\nsaved"));
    assert_eq!(page.output().matches("is queued").count(), 1);
    page.edit("path: /var/lib/etcd\n", "path: /var/lib/restored\n");
    page.send(Message::Editor(EditorMessage::Save));
    page.play_secs(3);
    page.assert_output_contains("the data in /var/lib/restored. Writes made after");
    page.assert_output_contains("\nsaved\n");
    page.assert_output_ends_with("\na\nold\n");
    let mut blocks = page.console.screen.visible.iter();
    assert!(blocks.any(|block| block.style == OutputStyle::Hint));
}

#[test]
fn escape_closes_the_editor_only_if_nothing_is_lost() {
    let mut page = Harness::kubeadm(1);
    page.run_line(&format!("nano {MANIFEST}"));
    page.edit("kind: Pod", "kind: Broken");
    page.send(Message::Editor(EditorMessage::Escape));
    assert!(page.console.shell.edited_file().is_some());
    page.send(Message::Editor(EditorMessage::Discard));
    page.run_and_wait(&format!("vim {MANIFEST}"));
    page.send(Message::Editor(EditorMessage::Escape));
    assert!(page.console.shell.edited_file().is_none());
    assert!(page.is_running(1) && page.player.session.world().kubelet(NodeId(1)).is_none());
}

#[test]
fn editor_creates_text_files_and_refuses_others() {
    let mut page = Harness::new();
    page.run_line("vi notes; cat notes notes");
    page.send(Message::Editor(EditorMessage::SetText("<b>".to_owned())));
    page.send(Message::Editor(EditorMessage::Save));
    page.assert_output_ends_with("\n<b>\n<b>\n");
    for (line, error) in [
        ("vi", "give one file"),
        ("vi /tmp", "Is a directory"),
        ("vi /no/file", "No such file or directory"),
        ("vi infra1.etcd/member/snap/db", "cannot display"),
        ("vi notes | cat > copy", "no terminal"),
    ] {
        page.run_line(line);
        assert!(page.console.shell.edited_file().is_none(), "{line}");
        page.assert_output_contains(error);
    }
}

#[test]
fn manifests_are_rewound_with_the_run() {
    let mut page = Harness::kubeadm(1);
    let before = page.player.session.now();
    page.advance(1_000);
    page.run_and_wait(&format!("mv {MANIFEST} /tmp"));
    assert!(!page.is_running(1));
    page.player.session.seek(before);
    page.refresh();
    page.run_and_wait(&format!("mv {MANIFEST} /opt; ls /tmp /opt"));
    page.assert_output_ends_with("/opt:\netcd.yaml\n\n/tmp:\n");
    assert!(!page.is_running(1));
}

#[test]
fn new_console_finds_the_moved_manifest_in_the_run() {
    let mut page = Harness::kubeadm(1);
    page.run_and_wait(&format!("mv {MANIFEST} /tmp"));
    let member = NodeId(1);
    page.player.session.act(Action::Restart { member }).unwrap();
    assert!(!page.is_running(1), "the kubelet has no Pod to start");
    page.console = State::default();
    page.run_and_wait(&format!("mv /tmp/etcd.yaml {MANIFEST}"));
    assert!(page.is_running(1));
}

#[test]
fn snapshot_of_a_script_is_a_file_in_the_console() {
    let mut page = Harness::kubeadm(1);
    let (member, path) = (NodeId(1), "/opt/backup.db".to_owned());
    page.player
        .session
        .act(Action::SaveSnapshot { member, path })
        .unwrap();
    page.run_line(
        "etcdutl snapshot restore /opt/backup.db --data-dir d && rm /opt/backup.db; ls -a /opt",
    );
    page.assert_output_ends_with("/opt\n.\n..\n");
    page.console.reset();
    page.run_line("ls /opt");
    page.assert_output_ends_with("backup.db\n");
}

#[test]
fn each_machine_of_a_control_plane_has_its_own_manifest() {
    let mut page = Harness::kubeadm(3);
    page.run_and_wait("etcdctl put a old; etcdctl snapshot save s.db; etcdctl put a new");
    for machine in 1..=3 {
        page.use_machine(machine);
        page.run_and_wait(&format!("mv {MANIFEST} /tmp"));
        assert!(!page.is_running(machine), "{}", page.output());
    }
    let peers = ["2380", "22380", "32380"].map(|port| format!("https://127.0.0.1:{port}"));
    let cluster = format!("cp1={},cp2={},cp3={}", peers[0], peers[1], peers[2]);
    for (machine, peer) in (1..).zip(peers) {
        page.use_machine(machine);
        page.run_and_wait(&format!(
            "etcdutl snapshot restore s.db --name cp{machine} --initial-cluster {cluster} --initial-advertise-peer-urls {peer} --data-dir /opt/{machine}
            sed -i 's|path: /var/lib/etcd.*|path: /opt/{machine}|' /tmp/etcd.yaml; mv /tmp/etcd.yaml {MANIFEST}"
        ));
    }
    page.run_and_wait("etcdctl get a");
    page.assert_output_ends_with("\na\nold\n");
    assert!((1..=3).all(|machine| page.is_running(machine)));
}

#[test]
fn mistyped_host_path_and_its_correction_violate_no_safety_property() {
    let mut page = Harness::kubeadm(1);
    page.run_and_wait(
        "etcdctl put a 1; etcdctl snapshot save s.db; etcdutl snapshot restore s.db --data-dir d",
    );
    page.run_and_wait(&format!(
        "sed -i 's|path: /var/lib/etcd$|&-typo|' {MANIFEST}"
    ));
    page.run_and_wait(&format!("sed -i s/-typo// {MANIFEST}; etcdctl get a"));
    page.assert_output_ends_with("\na\n1\n");
    page.assert_no_violation();
}

#[test]
fn shell_in_another_container_leaves_the_manifests_of_this_machine() {
    let mut page = Harness::kubeadm(3);
    page.run_and_wait(&format!(
        "docker exec cp2 sh -c 'sleep 0.1'; mv {MANIFEST} /tmp; grep -e --name= /tmp/etcd.yaml"
    ));
    page.assert_output_ends_with("--name=cp1\n");
}

/// Returns a console whose `systemctl restart etcd` is waiting for the leader to exit, and the time before it began.
fn waiting_for_shutdown() -> (Harness, SimTime) {
    let mut page = Harness::new();
    let member = page.player.session.world().leader().unwrap().id();
    page.player.pin_endpoint(member);
    let before = page.player.session.now();
    page.advance(100_000);
    page.run_line("systemctl restart etcd");
    assert!(page.console.is_busy());
    (page, before)
}

#[test]
fn restart_does_not_continue_on_another_branch() {
    let (mut page, before) = waiting_for_shutdown();
    page.player.session.seek(before);
    page.player.session.fork();
    page.play_secs(35);
    let member = page.player.session.world().member(page.player.endpoint());
    assert_eq!(member.unwrap().starts(), 1);
}

#[test]
fn interrupt_finishes_a_restart_at_once() {
    let (mut page, _) = waiting_for_shutdown();
    page.send(Message::Interrupt);
    let member = page.player.session.world().member(page.player.endpoint());
    assert_eq!(member.unwrap().starts(), 2);
    assert!(!page.console.is_busy());
}

#[test]
fn restore_accounts_for_a_lost_write_only_if_etcd_uses_its_data() {
    for (path, is_violated) in [("/root/d", false), ("/typo", true)] {
        let mut page = Harness::kubeadm(1);
        page.run_and_wait("etcdctl snapshot save s.db; etcdctl put a 1; etcdutl snapshot restore s.db --data-dir d");
        page.run_and_wait(&format!(
            "sed -i 's|path: /var/lib/etcd$|path: {path}|' {MANIFEST}; etcdctl get a"
        ));
        assert!(page.player.session.checker().is_violated());
        assert_eq!(page.player.frame().health.has_violation, is_violated);
    }
}

#[test]
fn kubectl_lists_the_pod_of_each_machine() {
    let mut page = Harness::kubeadm(3);
    page.run_and_wait(&format!(
        "sed -i s/server.key/peer.key/ {MANIFEST}; kubectl -n kube-system get pods"
    ));
    page.assert_output_contains(
        "etcd-cp1   0/1     Error\netcd-cp2   1/1     Running\netcd-cp3   1/1     Running\n",
    );
    page.run_and_wait("kubectl -n kube-system describe pod etcd-cp2 | grep -e --name");
    page.assert_output_ends_with("--name=cp2\n");
}

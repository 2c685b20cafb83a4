//! Tests of the Kubernetes demo: `kubectl` in the workbench's console, and the lessons that use the demo.

use super::lesson::lesson_page;
use super::*;
use crate::ui::player::{Permission, Permissions};
use crate::ui::tools::{lesson, settings};
use quorum_cluster::ClientId;
use quorum_lessons::StepPhase;
use quorum_view::settings::Preset;

const WORKER3: CommandTarget = CommandTarget::Client(ClientId::worker(3));

/// Returns the workbench after starting a new cluster with the Kubernetes demo enabled.
fn demo_page() -> Page {
    let mut page = new_page(3);
    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::SetPreset(Preset::Paper));
    page.send(settings::Message::ToggleKubernetesDemo);
    page.send(settings::Message::Start);
    page
}

/// Runs `line` in the console and returns what it prints within `seconds` of simulated time, without the echoed input.
fn output_of(page: &mut Page, line: &str, seconds: u64) -> String {
    page.send(console::Message::Clear);
    page.run_command(line);
    (0..10 * seconds).for_each(|_| page.advance(100_000));
    let blocks = page.tools.console.screen.visible.iter().skip(1);
    let lines = blocks.map(|block| block.text.trim_end().to_owned() + "\n");
    lines.collect()
}

#[test]
fn kubectl_lists_scales_and_deletes() {
    let page = &mut demo_page();
    for (line, expected) in [
        (
            "kubectl scale deployment shop --replicas=2",
            "deployment.apps/shop scaled\n",
        ),
        ("kubectl delete pod shop-1", "pod \"shop-1\" deleted\n"),
        (
            "kubectl get pods -o wide",
            "NAME     READY   STATUS    NODE\nshop-2   1/1     Running   worker2\nshop-7   1/1     Running   worker1\n",
        ),
        (
            "kubectl -n default get po/shop-2",
            "NAME     READY   STATUS\nshop-2   1/1     Running\n",
        ),
        (
            "kubectl get deploy",
            "NAME   READY   UP-TO-DATE   AVAILABLE\nshop   2/2     2            2\n",
        ),
        ("kubectl get nodes | grep -c Ready", "3\n"),
        (
            "etcdctl lock one kubectl get node worker1",
            "NAME      STATUS\nworker1   Ready\n",
        ),
        (
            "kubectl delete pod shop-1",
            "Error from server (NotFound): pods \"shop-1\" not found\n[exit 1]\n",
        ),
        (
            "kubectl get pod web",
            "Error from server (NotFound): pods \"web\" not found\n[exit 1]\n",
        ),
        ("etcdctl del /registry/deployments --prefix", "1\n"),
        (
            "kubectl get pods",
            "No resources found in default namespace.\n",
        ),
        (
            "kubectl scale deployment/shop --replicas 1",
            "error: no objects passed to scale deployments.apps \"shop\" not found\n[exit 1]\n",
        ),
    ] {
        assert_eq!(output_of(page, line, 1), expected, "{line}");
    }
}

#[test]
fn kubectl_reports_unsupported_usage() {
    let output = output_of(&mut new_page(3), "kubectl get pods", 0);
    let error = "demo is not running. Select it under \"New cluster\"";
    assert_contains(&output, error);
    let page = &mut demo_page();
    let steps = page.player.session.steps();
    for (line, expected) in [
        (
            "kubectl logs shop-1",
            "not simulate `kubectl logs shop-1`; supported commands: get pods",
        ),
        (
            "kubectl get services",
            "not simulate `kubectl get services`",
        ),
        ("kubectl get pods -A", "not simulate the flag -A"),
        ("kubectl get pods -o yaml", "not simulate the format yaml"),
        (
            "kubectl get pods -n kube-system",
            "not simulate the namespace kube-system",
        ),
        ("kubectl get pods -o", "flag needs an argument: -o"),
        ("kubectl get pods --replicas=1", "unknown flag: --replicas"),
        ("kubectl scale deployment shop", "\"replicas\" not set"),
        (
            "kubectl scale deployment web --replicas=1",
            "the only Deployment is shop",
        ),
        (
            "kubectl scale deployment shop --replicas=-1",
            "must be 0 to 12 in this demo, not -1",
        ),
        ("kubectl", "kubectl delete pod NAME"),
    ] {
        let output = output_of(page, line, 0);
        assert!(output.contains(expected), "{line}: {output}");
    }
    assert_eq!(page.player.session.steps(), steps, "no request was sent");
}

#[test]
fn kubectl_shows_only_the_state_stored_in_etcd() {
    let page = &mut demo_page();
    page.send(Navigation::Select(WORKER3, false));
    page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(1)));
    // The shortcut crashes the selected worker node, not the member.
    assert!(page.dom().has("[data-worker=worker3][data-runs=false]"));
    let line = "kubectl scale deployment shop --replicas=9; sleep 0.5; kubectl get pods -o wide | grep worker3";
    let output = output_of(page, line, 1);
    let rows = "shop-3   1/1     Running   worker3\nshop-6   1/1     Running   worker3\nshop-9   0/1     Pending   worker3\n";
    assert!(output.ends_with(rows), "{output}");
    page.advance(2_000_000);
    assert!(output_of(page, "kubectl get nodes", 1).ends_with("worker3   NotReady\n"));
    for (member, error) in [
        (1, ""),
        (
            2,
            "Error from server: etcdserver: request timed out\n[exit 1]\n",
        ),
        (3, "Unable to connect to the server: EOF\n[exit 1]\n"),
    ] {
        let member = NodeId(member);
        page.send(Navigation::Select(CommandTarget::Member(member), false));
        page.send(PlayerMessage::ToggleFault(Command::Crash, member));
        page.advance(1_000_000);
        let output = output_of(page, "kubectl get pods > /dev/null", 4);
        let is_kubectls = |line: &&str| !line.starts_with("Quorum: ");
        let printed: String = output.split_inclusive('\n').filter(is_kubectls).collect();
        assert_eq!(printed, error);
    }
}

#[test]
fn log_abbreviates_routine_entries() {
    let mut page = demo_page();
    page.send(Navigation::OpenView(ViewId::Log));
    let cells = page.dom().texts(".cell-value").concat();
    assert!(cells.contains("··") && cells.contains("worker1"), "{cells}");
}

#[test]
fn crash_permission_also_covers_worker_nodes() {
    let mut page = demo_page();
    for (permission, offered) in [(Permission::Crash, 1), (Permission::OtherFaults, 0)] {
        page.player.permissions = Permissions::only(vec![permission]);
        page.send(Navigation::Select(WORKER3, false));
        let commands = &page.player.selection().commands;
        assert_eq!(commands.len(), offered, "{permission:?}");
        page.send(layout::Message::Escape);
    }
}

#[test]
fn demo_and_kubeadm_options_are_mutually_exclusive() {
    let mut page = demo_page();
    // The demo is ready as soon as the cluster opens.
    assert_contains(&page.text(".shop"), "6/6 Pods ready");
    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::Start);
    assert!(page.dom().has(".shop"), "the next cluster has it too");
    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::ToggleKubeadm);
    page.send(settings::Message::Start);
    assert!(!page.dom().has(".shop"));
}

#[test]
fn lesson_highlights_the_demo_and_lists_its_limits() {
    let page = lesson_page("pods");
    assert!(page.dom().has(".api-server[data-spoken=true] .tag"));
    assert!(page.text("[data-worker=worker1]").starts_with("Pod"));
    let legend_of = |mut page: Page| {
        page.send(Navigation::OpenView(ViewId::Help));
        page.text(".help")
    };
    assert!(legend_of(page).contains("It doesn't simulate"));
    let legend = legend_of(lesson_page("keys"));
    assert!(!legend.contains("It doesn't simulate"));
}

#[test]
fn controller_status_messages_stay_long_enough_to_read() {
    let mut page = lesson_page("pods");
    page.send(lesson::Message::GoToStep(4));
    page.send(PlayerMessage::ToggleFault(Command::Restart, NodeId(2)));
    let mut statuses: Vec<String> = Vec::new();
    while page.phase() != Some(StepPhase::Done { by_student: true }) {
        page.frame_after(100_000);
        statuses.push(page.player.status_line_text());
        assert!(statuses.len() < 300, "the task takes over 30 s");
    }
    for prefix in ["worker3 is down", "worker3 no longer gets traffic"] {
        let matching = statuses.iter().filter(|text| text.starts_with(prefix));
        let tenths = matching.count();
        assert!(tenths >= 35, "{prefix}: {tenths} tenths of a second");
    }
}

#[test]
fn crashing_the_worker_first_leaves_time_for_the_next_moves() {
    let mut page = lesson_page("nobody-helps");
    page.send(Navigation::Select(WORKER3, false));
    page.send(PlayerMessage::RunCommand(Command::Crash, ViewId::Stage));
    for member in [1, 2].map(NodeId) {
        (0..35).for_each(|_| page.frame_after(100_000));
        page.send(Navigation::Select(CommandTarget::Member(member), false));
        (0..35).for_each(|_| page.frame_after(100_000));
        page.send(PlayerMessage::RunCommand(Command::Crash, ViewId::Stage));
    }
    page.play_to_phase(StepPhase::Done { by_student: true });
}

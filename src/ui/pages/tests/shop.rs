//! A shop as a person has it: in the workbench with its console, and in its lesson.

use super::lesson::learning;
use super::*;
use crate::cluster::ClientId;
use crate::lessons::StepPhase;
use crate::ui::run::{Allowed, Permission};
use crate::ui::tools::{lesson, settings};
use crate::view::settings::Preset;

const WORKER3: CommandTarget = CommandTarget::Client(ClientId::worker(3));

/// The workbench after *New cluster*, *With a shop*.
fn with_shop() -> Page {
    let mut page = page(3);
    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::Preset(Preset::Paper));
    page.send(settings::Message::Shop);
    page.send(settings::Message::Start);
    page
}

/// What a line prints within some seconds, without the line itself.
fn printed(page: &mut Page, line: &str, seconds: u64) -> String {
    page.send(console::Message::Clear);
    page.enter(line);
    (0..10 * seconds).for_each(|_| page.advance(100_000));
    let shown = page.tools.console.screen.shown.iter().skip(1);
    shown
        .map(|it| it.text.trim_end().to_owned() + "\n")
        .collect()
}

#[test]
fn kubectl_lists_scales_and_deletes() {
    let page = &mut with_shop();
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
            "Error from server (NotFound): deployments.apps \"shop\" not found\n[exit 1]\n",
        ),
    ] {
        assert_eq!(printed(page, line, 1), expected, "{line}");
    }
}

#[test]
fn kubectl_says_what_it_does_not_know() {
    let said = printed(&mut page(3), "kubectl get pods", 0);
    assert!(
        said.contains("demo is not running. Select it under \"New cluster\""),
        "{said}"
    );
    let page = &mut with_shop();
    let steps = page.run.session.steps();
    for (line, what) in [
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
        let said = printed(page, line, 0);
        assert!(said.contains(what), "{line}: {said}");
    }
    assert_eq!(page.run.session.steps(), steps, "nothing was asked");
}

#[test]
fn kubectl_knows_only_what_etcd_has() {
    let page = &mut with_shop();
    page.send(Navigation::Select(WORKER3, false));
    page.send(Control::Switch(Command::Crash, NodeId(1)));
    assert!(
        page.drawn().has("[data-worker=worker3][data-runs=false]"),
        "the key crashes what is selected"
    );
    let line = "kubectl scale deployment shop --replicas=9; sleep 0.5; kubectl get pods -o wide | grep worker3";
    let said = printed(page, line, 1);
    let rows = "shop-3   1/1     Running   worker3\nshop-6   1/1     Running   worker3\nshop-9   0/1     Pending   worker3\n";
    assert!(said.ends_with(rows), "{said}");
    page.advance(2_000_000);
    assert!(printed(page, "kubectl get nodes", 1).ends_with("worker3   NotReady\n"));
    for (member, error) in [
        (1, ""),
        (
            2,
            "Error from server: etcdserver: request timed out\n[exit 1]\n",
        ),
        (3, "Unable to connect to the server: EOF\n[exit 1]\n"),
    ] {
        page.send(Navigation::Select(
            CommandTarget::Member(NodeId(member)),
            false,
        ));
        page.send(Control::Switch(Command::Crash, NodeId(member)));
        page.advance(1_000_000);
        assert_eq!(printed(page, "kubectl get pods > /dev/null", 4), error);
    }
}

#[test]
fn in_the_log_only_what_matters_has_words() {
    let mut page = with_shop();
    page.send(Navigation::Open(ViewId::Log));
    let cells = page.drawn().texts(".cell").concat();
    assert!(cells.contains("··") && cells.contains("worker1"), "{cells}");
}

#[test]
fn who_may_crash_members_may_crash_workers() {
    let mut page = with_shop();
    for (permission, offered) in [(Permission::Crash, 1), (Permission::Faults, 0)] {
        page.run.allowed = Allowed::only(vec![permission]);
        page.send(Navigation::Select(WORKER3, false));
        assert_eq!(page.run.selection.commands.len(), offered, "{permission:?}");
    }
}

#[test]
fn a_cluster_has_a_shop_or_the_objects_of_kubeadm() {
    let mut page = with_shop();
    assert!(
        page.text(".shop").contains("6/6 Pods ready"),
        "nobody waits for it to open"
    );
    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::Start);
    assert!(page.drawn().has(".shop"), "the next cluster has one, too");
    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::Kubeadm);
    page.send(settings::Message::Start);
    assert!(!page.drawn().has(".shop"));
}

#[test]
fn the_lesson_points_at_the_shop_and_says_what_it_leaves_out() {
    let page = learning("pods");
    assert!(page.drawn().has(".api-server[data-spoken=true] .tag"));
    assert!(page.text("[data-worker=worker1]").starts_with("Pod"));
    assert!(page.text(".marks").contains("It doesn't simulate"));
    assert!(
        !learning("keys")
            .text(".marks")
            .contains("It doesn't simulate")
    );
}

#[test]
fn the_learner_waits_for_the_controllers_long_enough_to_read_why_and_no_longer() {
    let mut page = learning("pods");
    page.send(lesson::Message::Step(4));
    page.send(Control::Switch(Command::Restart, NodeId(2)));
    let mut sentences: Vec<String> = Vec::new();
    while page.tools.lesson.phase() != Some(StepPhase::Done { by_learner: true }) {
        page.frame_after(100_000);
        sentences.push(page.run.sentence());
        assert!(sentences.len() < 300, "half a minute has passed");
    }
    for words in ["worker3 is down", "worker3 no longer gets traffic"] {
        let tenths = sentences.iter().filter(|it| it.starts_with(words)).count();
        assert!(tenths >= 35, "{words}: {tenths} tenths of a second");
    }
}

#[test]
fn whoever_crashes_the_worker_first_has_time_for_the_next_moves() {
    let mut page = learning("nobody-helps");
    page.send(Navigation::Select(WORKER3, false));
    page.send(Control::Do(Command::Crash, ViewId::Stage));
    for member in [1, 2].map(NodeId) {
        (0..35).for_each(|_| page.frame_after(100_000));
        page.send(Navigation::Select(CommandTarget::Member(member), false));
        (0..35).for_each(|_| page.frame_after(100_000));
        page.send(Control::Do(Command::Crash, ViewId::Stage));
    }
    page.watch(StepPhase::Done { by_learner: true });
}

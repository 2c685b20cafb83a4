//! The Kubernetes demo under random faults and at its limits. `tests/scripts/shop-*.quorum` cover its normal behaviour.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use quorum_cluster::kubernetes::{Controllers, Kubectl, MAX_PODS, MAX_WORKERS, pod_name};
use quorum_cluster::{Action, ActionError, ClientId, Links, Signal, WorldOptions};
use quorum_raft::NodeId;
use quorum_script::{Runner, Script, Verdict};
use quorum_sim::SimTime;
use quorum_timeline::{Saved, Session};

fn run_script(text: &str) -> Session {
    let script = Script::parse(text).unwrap_or_else(|errors| panic!("{errors}"));
    let mut session = script.session(None).unwrap();
    if let Verdict::Failed(failure) = Runner::new(script).run(&mut session) {
        panic!("{failure}");
    }
    session
}

fn kill_action(client: ClientId) -> Action {
    let signal = Signal::Kill;
    Action::Signal { client, signal }
}

/// Returns a fault or `kubectl` command for a `kind` from 0 to 7. `target` selects the member, worker or pod, or the
/// replica count.
fn pick_action(session: &Session, kind: u8, target: u8, for_us: u64) -> Action {
    let options = session.options();
    let status = session.world().kubernetes_status().unwrap();
    let member = NodeId(1 + u64::from(target) % options.members as u64);
    let worker = &status.workers[usize::from(target) % status.workers.len()];
    let kubectl = |command: Kubectl| Action::Run {
        client: ClientId::KUBECTL,
        program: Box::new(command.program(options)),
        typed: String::new(),
    };
    let links = Links::Of(member);
    match kind {
        0 | 1 => Action::Crash { member }.during(for_us),
        2 => Action::Pause { member }.during(for_us),
        3 => Action::CutLinks { links }.during(for_us),
        4 => Action::SetLoss {
            links,
            loss_ppm: 300_000,
        }
        .during(for_us),
        5 => kill_action(worker.client).during(2 * for_us),
        6 => kubectl(Kubectl::Scale(target)),
        _ => kubectl(Kubectl::DeletePod(pod_name(target.into()))),
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn deployment_converges_after_random_faults_heal(
        (members, workers, as_etcd, seed) in (1_usize..=5, 1..=MAX_WORKERS, any::<bool>(), any::<u64>()),
        steps in prop::collection::vec((0_u64..1_000_000, 0_u8..8, 0..=MAX_PODS, 1_u64..4_000_000), 1..20),
    ) {
        let options = WorldOptions { as_etcd, ..WorldOptions::with_members(members) };
        let mut session = Session::new(options, seed).unwrap();
        session.act(Action::OpenShop { workers, pods: 6 }).unwrap();
        for (after_us, kind, target, for_us) in steps {
            session.advance(after_us);
            // Ignore actions that are impossible at this moment.
            let _ = session.act(pick_action(&session, kind, target, for_us));
        }
        session.advance(12_000_000);
        let status = session.world().kubernetes_status().unwrap();
        let wanted = status.wanted.expect("the deployment exists") as usize;
        let found = (status.running_pods(), status.serving_pods(), status.seen, status.dead_endpoints(), status.controllers);
        prop_assert_eq!(found, (wanted, wanted, wanted, 0, Controllers::Act));
        prop_assert!(!session.checker().is_violated());
    }
}

#[test]
fn link_and_seek_reproduce_kubernetes_status() {
    let mut session = run_script(include_str!("../scripts/shop-without-a-majority.quorum"));
    let (end, status) = (session.position(), session.world().kubernetes_status());
    let link = session.save().to_link().unwrap();
    let opened = Saved::from_text(&link).unwrap().replay().unwrap();
    assert_eq!(opened.position(), end);
    assert_eq!(opened.world().kubernetes_status(), status);
    session.seek(SimTime(8_000_000));
    let earlier = session.world().kubernetes_status().unwrap();
    assert_eq!(earlier.dead_endpoints(), 2);
    session.seek_position(end);
    assert_eq!(session.world().kubernetes_status(), status);
}

#[test]
fn timed_crash_does_not_end_a_later_crash() {
    run_script(
        "start 1 member\nshop 1 worker 1 pod\nwait until 1 pod runs\ncrash worker1 for 1s\nrestart worker1\ncrash worker1\n\
         wait 2s\nexpect worker1 is crashed",
    );
}

#[test]
fn let_names_shadow_kubernetes_keywords() {
    run_script(
        "start 3 members\nlet worker1 be infra2\nlet controllers be infra3\nshop 3 workers 6 pods\ncrash worker1 controllers\n\
         expect infra2 infra3 are crashed and worker1 is crashed and worker2 is running",
    );
}

#[test]
fn answer_refers_to_kubectl_until_client_a_sends_a_request() {
    run_script(
        "start 1 member\nshop 1 worker 0 pods\nwait 1s\nput a b via infra1\nkubectl get nodes\nwait 1s\nexpect not answer is OK\n\
         get a via infra1\nwait until answer is b",
    );
}

#[test]
fn controllers_act_on_direct_etcd_writes() {
    run_script(
        "start 1 member\nshop 2 workers 2 pods\nwait until 2 customers are served\n\
         put /registry/pods/default/shop-4294967295 worker1 via infra1\nwait 1s\nexpect 2 pods run\n\
         put /registry/deployments/default/shop 1000 via infra1\nwait until 12 customers are served\n\
         put /registry/pods/default/shop-1 nowhere via infra1\nwait until 11 pods run\nwait until 12 pods run\n\
         delete /registry/deployments/default/shop via infra1\nwait until 0 pods run\nwait 3s\nexpect 0 pods run",
    );
}

/// As after any restore, the checkers report the lost writes, hence `expect not safe`.
#[test]
fn snapshot_restore_brings_back_the_old_deployment() {
    run_script(
        "start 3 members\nshop 3 workers 6 pods\nwait until 6 customers are served\nwait 500ms\nkeep infra1\n\
         kubectl scale deployment shop --replicas=2\nwait until 2 pods run\nwait 5s\ncrash all\nwipe all\n\
         restore infra1 at all\nwait 1s\nexpect 2 customers are served\nrestart all\nwait until 6 customers are served\nexpect not safe",
    );
}

#[test]
fn script_cannot_delete_a_pod_while_the_database_is_full() {
    run_script(
        "start 3 members seed 4 with quota 60000\nshop 3 workers 6 pods\nwait until 6 customers are served\n\
         put big bytes 70000 via infra1\nwait until answer fails\nwait 2s\nkubectl delete pod shop-1\n\
         wait until answer fails with \"etcdserver: mvcc: database space exceeded\"\nwait 1s\nexpect 6 pods run",
    );
}

#[test]
fn impossible_actions_are_refused() {
    let mut session = run_script("start 1 member");
    let open = |workers: u8, pods: u8| Action::OpenShop { workers, pods };
    let (first, third) = (ClientId::worker(1), ClientId::worker(3));
    assert_eq!(session.act(kill_action(first)), Err(ActionError::NoShop));
    for invalid in [open(0, 1), open(MAX_WORKERS + 1, 1), open(1, MAX_PODS + 1)] {
        assert_eq!(session.act(invalid), Err(ActionError::ShopSize));
    }
    session.act(open(2, 2)).unwrap();
    let controllers = ClientId::CONTROLLERS;
    for (action, error) in [
        (open(2, 2), ActionError::HasShop),
        (kill_action(third), ActionError::NoSuchWorker(third)),
        (kill_action(controllers), ActionError::NoWorker(controllers)),
        (
            Action::RestartWorker { client: first },
            ActionError::WorkerRuns(first),
        ),
    ] {
        assert_eq!(session.act(action), Err(error));
    }
    session.act(kill_action(first)).unwrap();
    let second_kill = session.act(kill_action(first));
    assert_eq!(second_kill, Err(ActionError::WorkerIsDown(first)));
}

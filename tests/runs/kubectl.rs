//! The console's `kubectl`. The expected messages are those of a real Kubernetes 1.33.4 on etcd 3.5.16. Those for a
//! full database and a missing Deployment are from 1.34.3.

use quorum_cluster::{Action, ClientId, TraceEventKind, World, WorldOptions};
use quorum_etcdctl::{LineResult, Output, Shell};
use quorum_kv::{AlarmAction, AlarmRequest, AlarmType, Request};
use quorum_raft::NodeId;
use quorum_script::{Runner, Script, Verdict};
use quorum_timeline::Session;
use quorum_view::settings::set_up_by_kubeadm;

const DEMO: &str = "start 3 members seed 4 with quota 60000
shop 3 workers 6 pods
wait until 6 customers are served
";
const FILL_DATABASE: &str = "put big bytes 70000 via infra1\nwait until answer fails\nwait 2s\n";

const DELETE: &str = "kubectl delete pod shop-1";
const SCALE: &str = "kubectl scale deployment shop --replicas=4";
const DELETED: &str = "pod \"shop-1\" deleted\n";

fn world_after(script: &str) -> World {
    let script = Script::parse(script).unwrap_or_else(|errors| panic!("{errors}"));
    let mut session = script.session(None).unwrap();
    assert_eq!(Runner::new(script).run(&mut session), Verdict::Passed);
    session.world().clone()
}

/// Runs a line in a new console, and returns everything that it prints.
fn run(world: &mut World, line: &str) -> String {
    run_with_interruption(world, line, |_| {})
}

/// Like [`run`], but calls `interrupt` between the console's look at the cluster and the command's request.
fn run_with_interruption(world: &mut World, line: &str, interrupt: impl Fn(&mut World)) -> String {
    let (mut shell, mut output) = (Shell::new(), Output::default());
    shell.env.sync_with(world);
    let mut pending = Some(shell.enter(line));
    interrupt(world);
    while let Some(result) = pending {
        match result {
            LineResult::Done(printed, _) => output.append(printed),
            LineResult::Started(mut process, mut effects) => {
                output.append(effects.output);
                if let Some(action) = process.take_action() {
                    world.act(action).unwrap();
                }
                if let Some(program) = effects.programs_to_start.pop().map(Box::new) {
                    let (client, typed) = (ClientId::KUBECTL, line.to_owned());
                    let id = world.next_process_id();
                    world
                        .act(Action::Run {
                            client,
                            program,
                            typed,
                        })
                        .unwrap();
                    world.advance_to(world.now().after(5_000_000));
                    for event in world.take_trace() {
                        if let TraceEventKind::Ran { run, event, .. } = event.fact
                            && run == id
                        {
                            output.append(process.handle_event(0, &event).output);
                        }
                    }
                }
            }
            _ => panic!("`{line}` is not a foreground command"),
        }
        shell.env.sync_with(world);
        pending = shell.advance();
    }
    output.chunks.into_iter().map(|(_, text)| text).collect()
}

#[test]
fn full_database_allows_get_but_not_scale_or_delete_pod() {
    let world = &mut world_after(&[DEMO, FILL_DATABASE].concat());
    let error = "Error from server: etcdserver: mvcc: database space exceeded\n";
    assert_eq!(run(world, SCALE), error);
    assert_eq!(run(world, DELETE), error);
    assert_eq!(run(world, "kubectl get pods").matches("Running").count(), 6);
    assert_eq!(world.kubernetes_status().unwrap().running_pods(), 6);
    let not_found = "Error from server (NotFound): pods \"nope\" not found\n";
    assert_eq!(run(world, "kubectl delete pod nope"), not_found);
}

#[test]
fn delete_pod_succeeds_if_the_alarm_is_disarmed_before_it_arrives() {
    let world = &mut world_after(&[&DEMO.replace("60000", "69000"), FILL_DATABASE].concat());
    let disarm = |world: &mut World| {
        let member = NodeId(1);
        let alarm = world
            .member(member)
            .unwrap()
            .server()
            .unwrap()
            .store()
            .alarms()[0];
        let request = Request::Alarm(AlarmRequest {
            action: AlarmAction::Deactivate,
            member: alarm.member,
            alarm: AlarmType::NoSpace,
        });
        let client = ClientId(0);
        world
            .act(Action::Request {
                client,
                member,
                request,
            })
            .unwrap();
        world.advance_to(world.now().after(200_000));
    };
    assert_eq!(run_with_interruption(world, DELETE, disarm), DELETED);
    assert!(run(world, "kubectl get pod shop-1").contains("not found"));
}

#[test]
fn error_without_quorum_depends_on_the_command_and_names_its_version() {
    let world = &mut world_after(&format!("{DEMO}crash infra2 infra3\nwait 1s"));
    let from_server = "Error from server: etcdserver: request timed out";
    for (line, expected) in [
        ("kubectl get pods", from_server),
        ("kubectl get nodes", from_server),
        (DELETE, from_server),
        (
            SCALE,
            "error: no objects passed to scale etcdserver: request timed out",
        ),
    ] {
        let printed = run(world, line);
        let (error, hint) = printed.split_once("\nQuorum: ").expect(&printed);
        assert_eq!(error, expected);
        assert!(
            hint.contains("1.33") && hint.contains("INTERNAL_ERROR"),
            "{hint}"
        );
    }
}

#[test]
fn scale_without_the_deployment_has_no_objects() {
    let delete = "delete /registry/deployments/default/shop via infra1\nwait until 0 pods run";
    assert_eq!(
        run(&mut world_after(&[DEMO, delete].concat()), SCALE),
        "error: no objects passed to scale deployments.apps \"shop\" not found\n"
    );
}

#[test]
fn only_a_pod_on_a_crashed_node_gets_the_hint_about_terminating() {
    let script = format!("{DEMO}crash worker3");
    assert_eq!(run(&mut world_after(&script), DELETE), DELETED);
    let printed = run(&mut world_after(&script), "kubectl delete pod shop-3");
    let (result, hint) = printed.split_once("\nQuorum: ").expect(&printed);
    assert_eq!(result, "pod \"shop-3\" deleted");
    assert!(hint.contains("Terminating"), "{hint}");
}

#[test]
fn help_names_the_version_and_the_missing_terminating_state() {
    let help = run(&mut world_after(DEMO), "kubectl help");
    assert!(
        help.contains("1.33") && help.contains("Terminating"),
        "{help}"
    );
}

#[test]
fn load_balancer_of_three_kubeadm_nodes_needs_one_api_server_with_a_quorum() {
    const GET: &str = "kubectl -n kube-system get pods";
    let mut session = Session::new(WorldOptions::with_members(3), 1).unwrap();
    set_up_by_kubeadm(&mut session).unwrap();
    session.advance(2_000_000);
    let world = &mut session.world().clone();
    run(
        world,
        "mv /etc/kubernetes/manifests/kube-apiserver.yaml /tmp",
    );
    assert_eq!(run(world, GET).matches("Running").count(), 3);

    let mut crashed = world.clone();
    let ids: Vec<NodeId> = crashed
        .members()
        .filter(|it| it.server().is_some())
        .map(|it| it.id())
        .collect();
    crashed.act(Action::Crash { member: ids[1] }).unwrap();
    let exec = run(
        &mut crashed,
        "kubectl -n kube-system exec etcd-cp2 -- etcdctl version",
    );
    assert!(exec.contains("container not found"), "{exec}");
    crashed.act(Action::Crash { member: ids[2] }).unwrap();
    let printed = run(&mut crashed, GET);
    assert!(
        printed.starts_with("Unable to connect to the server: EOF\n"),
        "{printed}"
    );
    assert!(printed.contains("load balancer"), "{printed}");
}

//! Version 2 of etcd's API.

use super::TestCluster;
use crate::support::sessions::SECOND;
use quorum_cluster::{
    Call, CallResponseBody, ClientSubcommand, ProcessId, ProgramError, ProgramEvent, ProgramExit,
    V2ClientSubcommand, V2Failure, V2Wait,
};
use quorum_kv::{Request, ResponseBody, V2Event, V2Method, V2Request, V2Response};

fn set_call(path: &str, value: &str, ttl_us: u64) -> Call {
    Call::Store(Request::V2(V2Request {
        method: V2Method::Put,
        path: path.to_owned(),
        value: value.to_owned(),
        expiration: ttl_us,
        ..V2Request::default()
    }))
}

fn get_request(path: &str) -> V2Request {
    V2Request {
        path: path.to_owned(),
        ..V2Request::default()
    }
}

fn v2_responses(output: &[ProgramEvent]) -> Vec<V2Response> {
    let bodies = output.iter().filter_map(|event| match event {
        ProgramEvent::Answered {
            answer: call_response,
            ..
        } => Some(&call_response.body),
        _ => None,
    });
    let responses = bodies.filter_map(|body| match body {
        CallResponseBody::V2(response) => Some(response.clone()),
        CallResponseBody::Store(response) => match &response.body {
            ResponseBody::V2(response) => Some(response.clone()),
            _ => None,
        },
        _ => None,
    });
    responses.collect()
}

fn call_and_expect_event(etcd: &mut TestCluster, call: Call) -> V2Event {
    let (output, _) = etcd.run(&[1], ClientSubcommand::V2(V2ClientSubcommand::Call(call)));
    match &v2_responses(&output)[..] {
        [V2Response::Event(event)] => V2Event::clone(event),
        other => panic!("{other:?} {output:?}"),
    }
}

#[test]
fn first_write_in_three_member_cluster_gets_index_8() {
    let mut etcd = TestCluster::new();
    let event = call_and_expect_event(&mut etcd, set_call("/k", "v", 0));
    assert_eq!(event.node.modified_index, 8);
    let event = call_and_expect_event(&mut etcd, Call::V2Get(get_request("/k")));
    assert_eq!(event.node.value.as_deref(), Some("v"));
    let event = call_and_expect_event(&mut etcd, Call::Store(Request::V2(get_request("/k"))));
    assert_eq!(event.node.value.as_deref(), Some("v"));
}

#[test]
fn key_with_ttl_expires() {
    let mut etcd = TestCluster::new();
    let event = call_and_expect_event(&mut etcd, set_call("/x", "1", SECOND));
    assert_eq!(event.node.ttl, 1);
    etcd.advance(3 * SECOND);
    let (output, _) = etcd.run(
        &[1],
        ClientSubcommand::V2(V2ClientSubcommand::Call(Call::V2Get(get_request("/x")))),
    );
    let [V2Response::Error(error)] = &v2_responses(&output)[..] else {
        panic!("{output:?}");
    };
    assert_eq!((error.code, error.index), (100, 9));
}

#[test]
fn watch_ends_after_one_change_unless_forever() {
    let mut etcd = TestCluster::new();
    let wait = V2Wait {
        key: "/w".to_owned(),
        ..V2Wait::default()
    };
    let once = etcd.spawn(
        &[2],
        ClientSubcommand::V2(V2ClientSubcommand::Watch(wait.clone())),
    );
    let forever = etcd.spawn(
        &[2],
        ClientSubcommand::V2(V2ClientSubcommand::WatchForever(wait)),
    );
    etcd.advance(SECOND);
    for value in ["1", "2", "3"] {
        call_and_expect_event(&mut etcd, set_call("/w", value, 0));
    }
    etcd.advance(SECOND);
    let values = |process: ProcessId| -> Vec<String> {
        let events = v2_responses(&etcd.program_events(process)).into_iter();
        let values = events.map(|response| match response {
            V2Response::Event(event) => event.node.value.unwrap(),
            other => panic!("{other:?}"),
        });
        values.collect()
    };
    assert_eq!(values(once), ["1"]);
    assert_eq!(values(forever), ["1", "2", "3"]);
}

#[test]
fn each_unavailable_endpoint_is_reported() {
    let mut etcd = TestCluster::new();
    etcd.crash(2);
    etcd.crash(3);
    etcd.advance(4 * SECOND);
    let (output, took) = etcd.run(
        &[1],
        ClientSubcommand::V2(V2ClientSubcommand::Call(set_call("/k", "v", 0))),
    );
    let Some(ProgramEvent::Ended(ProgramExit::Failed(ProgramError::Unavailable {
        at_sync,
        endpoints,
    }))) = output.last()
    else {
        panic!("{output:?}");
    };
    let failure: Vec<V2Failure> = endpoints.iter().map(|(_, failure)| *failure).collect();
    assert!(!at_sync);
    assert_eq!(
        failure,
        [
            V2Failure::HeaderTimeout,
            V2Failure::Refused,
            V2Failure::Refused
        ]
    );
    assert_eq!(took, 2);
    etcd.crash(1);
    let (output, _) = etcd.run(&[1], ClientSubcommand::V2(V2ClientSubcommand::Members));
    let failed = |event: &ProgramEvent| {
        matches!(
            event,
            ProgramEvent::Ended(ProgramExit::Failed(ProgramError::Unavailable {
                at_sync: true,
                ..
            }))
        )
    };
    assert!(output.last().is_some_and(failed), "{output:?}");
}

#[test]
fn cluster_health_queries_each_member() {
    let mut etcd = TestCluster::new();
    etcd.crash(3);
    etcd.advance(SECOND);
    let (output, _) = etcd.run(
        &[1],
        ClientSubcommand::V2(V2ClientSubcommand::ClusterHealth),
    );
    let healthy = |event: &ProgramEvent| match event {
        ProgramEvent::Answered {
            answer: call_response,
            ..
        } => Some(call_response.body == CallResponseBody::Health(true)),
        ProgramEvent::Failed { error, .. } => {
            assert_eq!(*error, ProgramError::V2(V2Failure::Refused));
            None
        }
        _ => Some(false),
    };
    let health: Vec<Option<bool>> = output.iter().map(healthy).collect();
    let list = Some(false);
    assert_eq!(health, [list, Some(true), Some(true), None, Some(false)]);
}

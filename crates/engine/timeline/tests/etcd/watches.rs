//! Watches deliver all events in order, even if the client fails over to another member.

use super::TestCluster;
use crate::support::sessions::SECOND;
use quorum_cluster::{
    Action, Call, CallResponseBody, ClientSubcommand, Input, ProcessId, ProgramError, ProgramEvent,
    ProgramExit, WatchRequest, WatchResponse,
};
use quorum_kv::{CompactionRequest, EventType, Request};

fn watch_request(key: &'static str, start_revision: i64) -> WatchRequest {
    WatchRequest {
        key: key.into(),
        start_revision,
        ..WatchRequest::default()
    }
}

/// Formats each response of a watch as a line of events: `k=v@revision` for a put, `-k@revision` for a delete.
fn watch_lines(etcd: &TestCluster, process: ProcessId) -> Vec<String> {
    let events = etcd.program_events(process).into_iter();
    events
        .filter_map(|event| match event {
            ProgramEvent::Watched {
                answer: response, ..
            } => match response.body {
                CallResponseBody::Watch(watch_response) => {
                    Some(format_watch_response(&watch_response))
                }
                other => panic!("{other:?}"),
            },
            _ => None,
        })
        .collect()
}

fn format_watch_response(watch_response: &WatchResponse) -> String {
    if let Some(reason) = &watch_response.canceled {
        return format!("{reason} ({})", watch_response.compact_revision);
    }
    let events = watch_response.events.iter().map(|event| {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let (key, at) = (text(&event.kv.key), event.kv.mod_revision.0);
        match event.kind {
            EventType::Put => format!("{key}={}@{at}", text(&event.kv.value)),
            EventType::Delete => format!("-{key}@{at}"),
        }
    });
    events.collect::<Vec<_>>().join(" ")
}

#[test]
fn watch_reports_each_new_change_once() {
    let mut etcd = TestCluster::new();
    etcd.put(&[1], "k", "before").unwrap();
    let process = etcd.spawn(&[2], ClientSubcommand::Watch(vec![watch_request("k", 0)]));
    etcd.advance(SECOND);
    assert_eq!(etcd.program_events(process), [ProgramEvent::Ready]);
    etcd.put(&[1], "k", "1").unwrap();
    etcd.put(&[1], "other", "1").unwrap();
    etcd.call(&[3], Call::Store(Request::delete("k"))).unwrap();
    etcd.advance(SECOND);
    assert_eq!(watch_lines(&etcd, process), ["k=1@3", "-k@5"]);
}

#[test]
fn watch_from_past_revision_replays_history() {
    let mut etcd = TestCluster::new();
    for value in ["1", "2", "3"] {
        etcd.put(&[1], "k", value).unwrap();
    }
    let process = etcd.spawn(&[1], ClientSubcommand::Watch(vec![watch_request("k", 3)]));
    etcd.advance(SECOND);
    assert_eq!(watch_lines(&etcd, process), ["k=2@3 k=3@4"]);
}

#[test]
fn watch_on_compacted_revision_is_canceled() {
    let mut etcd = TestCluster::new();
    for value in ["1", "2", "3"] {
        etcd.put(&[1], "k", value).unwrap();
    }
    let compaction = CompactionRequest {
        revision: 4,
        physical: false,
    };
    etcd.call(&[1], Call::Store(Request::Compaction(compaction)))
        .unwrap();
    let (events, _) = etcd.run(&[1], ClientSubcommand::Watch(vec![watch_request("k", 2)]));
    let Some(ProgramEvent::Ended(ProgramExit::Failed(ProgramError::WatchCanceled))) = events.last()
    else {
        panic!("{events:?}");
    };
    assert_eq!(
        watch_lines(&etcd, ProcessId(5)),
        ["etcdserver: mvcc: required revision has been compacted (4)"]
    );
}

#[test]
fn watch_fails_over_without_missing_events() {
    let mut etcd = TestCluster::new();
    let process = etcd.spawn(
        &[2, 3],
        ClientSubcommand::Watch(vec![watch_request("k", 0)]),
    );
    etcd.advance(SECOND);
    etcd.put(&[1], "k", "1").unwrap();
    etcd.crash(2);
    etcd.put(&[1], "k", "2").unwrap();
    etcd.put(&[1], "k", "3").unwrap();
    etcd.advance(SECOND);
    assert_eq!(watch_lines(&etcd, process).join(" "), "k=1@2 k=2@3 k=3@4");
}

#[test]
fn progress_notification_lets_watch_resume_after_compaction() {
    let mut etcd = TestCluster::new();
    let process = etcd.spawn(
        &[2, 3],
        ClientSubcommand::Watch(vec![watch_request("k", 0)]),
    );
    etcd.advance(SECOND);
    for value in ["1", "2", "3"] {
        etcd.put(&[1], "other", value).unwrap();
    }
    let input = Input::Progress;
    etcd.act(Action::Feed {
        run: process,
        input,
    });
    etcd.advance(SECOND);
    let compaction = CompactionRequest {
        revision: 4,
        physical: false,
    };
    etcd.call(&[1], Call::Store(Request::Compaction(compaction)))
        .unwrap();
    etcd.crash(2);
    etcd.put(&[1], "k", "1").unwrap();
    etcd.advance(SECOND);
    assert_eq!(watch_lines(&etcd, process), ["", "k=1@5"]);
}

#[test]
fn watch_fails_over_when_link_is_cut() {
    use quorum_cluster::{Address, ClientId, Links};
    use quorum_raft::NodeId;
    let mut etcd = TestCluster::new();
    let process = etcd.spawn(
        &[2, 3],
        ClientSubcommand::Watch(vec![watch_request("k", 0)]),
    );
    etcd.advance(SECOND);
    let (client, member) = (Address::Client(ClientId(0)), Address::Member(NodeId(2)));
    let links = Links::between(client, member);
    etcd.act(Action::CutLinks { links });
    etcd.put(&[1], "k", "1").unwrap();
    etcd.advance(SECOND);
    assert!(watch_lines(&etcd, process).is_empty());
    etcd.advance(10 * SECOND);
    assert_eq!(watch_lines(&etcd, process), ["k=1@2"]);
}

#[test]
fn watch_survives_election_but_not_3s_without_leader() {
    let mut etcd = TestCluster::new();
    let process = etcd.spawn(&[2], ClientSubcommand::Watch(vec![watch_request("k", 0)]));
    etcd.advance(SECOND);
    etcd.crash(1);
    etcd.advance(5 * SECOND);
    etcd.put(&[2], "k", "1").unwrap();
    etcd.advance(SECOND);
    assert_eq!(watch_lines(&etcd, process), ["k=1@2"]);
    etcd.crash(3);
    etcd.advance(6 * SECOND);
    assert_eq!(
        watch_lines(&etcd, process),
        ["k=1@2", "etcdserver: no leader (0)"]
    );
    let (events, took) = etcd.run(&[2], ClientSubcommand::Watch(vec![watch_request("k", 0)]));
    assert_eq!(took, 0, "a new watch is rejected immediately");
    let failed = ProgramEvent::Ended(ProgramExit::Failed(ProgramError::WatchCanceled));
    assert_eq!(events.last(), Some(&failed));
}

#[test]
fn watch_stream_accepts_new_watches_and_progress_requests() {
    let mut etcd = TestCluster::new();
    let process = etcd.spawn(&[1], ClientSubcommand::Watch(vec![watch_request("a", 0)]));
    etcd.advance(SECOND);
    let input = Input::Watch(watch_request("b", 0));
    etcd.act(Action::Feed {
        run: process,
        input,
    });
    etcd.advance(SECOND);
    etcd.put(&[1], "b", "1").unwrap();
    etcd.advance(SECOND);
    etcd.act(Action::Feed {
        run: process,
        input: Input::Progress,
    });
    etcd.advance(SECOND);
    assert_eq!(watch_lines(&etcd, process), ["b=1@2", "", ""]);
    etcd.interrupt(process);
    let events = etcd.program_events(process);
    assert_eq!(
        events.last(),
        Some(&ProgramEvent::Ended(ProgramExit::Interrupted))
    );
}

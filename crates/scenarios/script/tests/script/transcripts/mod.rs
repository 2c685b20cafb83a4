//! Tests of the code blocks that are generated from runs.

mod errors;
mod random_runs;
mod statements;
mod typical_runs;

use crate::role_changes;
use quorum_cluster::{Action, ClientId, EtcdVersion, Outcome, TICK_US, WorldOptions};
use quorum_kv::{Request, ResponseBody};
use quorum_raft::{NodeId, Role};
use quorum_script::{Block, BlockRunner, Transcriber, Transcript, TranscriptError};
use quorum_timeline::{Session, Setup};

const SECOND_US: u64 = 1_000_000;

/// Returns a cluster as the playground opens it: with a leader and a first value, or else with the paper's preset.
fn playground(members: usize, is_paper: bool) -> Session {
    let mut options = WorldOptions::with_members(members);
    if is_paper {
        options = options.with_paper_rules();
    } else {
        let raft = &mut options.raft;
        raft.heartbeat_interval = 100;
        (raft.election_timeout, raft.election_timeout_max) = (1_000, 2_000);
        (options.client_timeout_us, options.request_timeout_us) = (5 * SECOND_US, 7 * SECOND_US);
    }
    let setup = Setup::new(EtcdVersion::LATEST).with_paper_preset(is_paper);
    let mut session = Session::with_setup(options, 11, setup).unwrap();
    if !is_paper {
        while session.world().leader().is_none() && session.step() {}
        session.advance(300_000);
        send(&mut session, 0, NodeId(1), Request::put("name", "joe"));
        session.advance(300_000);
    }
    session
}

fn send(session: &mut Session, client: u8, member: NodeId, request: Request) {
    let client = ClientId(client);
    let action = Action::Request {
        client,
        member,
        request,
    };
    session.act(action).unwrap();
}

fn leader(session: &Session) -> NodeId {
    session.world().leader().unwrap().id()
}

fn transcribe(session: &Session) -> Result<Transcript, TranscriptError> {
    let result = Transcriber::new(session).advance(&mut || false);
    result.expect("it never yields")
}

fn play(text: &str) -> Session {
    let block = Block::parse(text).unwrap_or_else(|error| panic!("{text}\n{error:?}"));
    let mut runner = BlockRunner::new(block).unwrap();
    while !runner
        .step()
        .unwrap_or_else(|error| panic!("{text}\n{error:?}"))
    {}
    runner.session().clone()
}

/// Lists the leaders, the request results and the final values. Unlike the transcriber, this reads the trace.
fn outcome(session: &Session) -> Vec<String> {
    let leaders = role_changes(session, Role::Leader).into_iter();
    let mut lines: Vec<String> = leaders.map(|(id, _)| format!("leader {id}")).collect();
    for operation in session
        .operations()
        .iter()
        .filter(|it| it.request().is_some())
    {
        let result = match &operation.returned {
            None => "pending".to_owned(),
            Some((_, Outcome::Failed(error))) => error.to_string(),
            Some((_, Outcome::Answered(response))) => match &response.response().unwrap().body {
                ResponseBody::Range(range) => {
                    format!("{:?}", range.kvs.first().map(|it| &it.value))
                }
                body => format!("{body:?}"),
            },
        };
        lines.push(format!(
            "{} {:?}: {result}",
            operation.client, operation.call
        ));
    }
    for member in session.world().members() {
        let pairs = member
            .server()
            .map(|it| it.store().iter().map(|it| (&it.key, &it.value)));
        lines.push(format!("{}: {:?}", member.id(), pairs.map(Vec::from_iter)));
    }
    lines
}

/// Returns the transcript of a run, after checking that it ends as the run does if it is left alone.
#[track_caller]
fn checked_transcript(session: &Session) -> Transcript {
    let actions = || session.recording().actions;
    let transcript =
        transcribe(session).unwrap_or_else(|error| panic!("{error:?}\n{:?}", actions()));
    let text = transcript.script(&[]);
    let mut settled = session.clone();
    settled.go_live();
    // Leaders that alternate can pause for seconds, so any change after twenty election timeouts counts.
    let timeout_us = session.options().raft.election_timeout_max * TICK_US;
    let early_us = (20 * timeout_us).min(15 * SECOND_US);
    settled.advance(early_us);
    let (played, expected) = (play(&text), outcome(&settled));
    settled.advance(20 * SECOND_US - early_us);
    if outcome(&settled) != expected {
        // The leaders alternate forever, so the script must have at least those that the user has seen.
        let leaders = |session: &Session| {
            Vec::from_iter(role_changes(session, Role::Leader).iter().map(|it| it.0))
        };
        assert!(leaders(&played).starts_with(&leaders(session)), "{text}");
        assert!(leaders(&settled).starts_with(&leaders(&played)), "{text}");
        if transcript.is_exact {
            settled.seek(played.now());
            assert_eq!(outcome(&played), outcome(&settled), "{text}");
        }
        return transcript;
    }
    assert_eq!(outcome(&played), outcome(&settled), "{text}");
    transcript
}

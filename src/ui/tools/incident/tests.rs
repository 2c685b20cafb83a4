//! Tests of the incident tool, with recorded etcd logs and without a browser.

use super::*;

const FIXTURES_DIR: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/crates/analysis/incident/tests/incidents"
);

fn fixture(incident: &str, name: &'static str) -> (&'static str, Vec<u8>) {
    let path = format!("{FIXTURES_DIR}/{incident}/{name}");
    (name, std::fs::read(path).unwrap())
}

fn send(state: &mut State, message: Message) {
    state.update(message, &mut Player::for_test());
}

/// Returns the tool's state after reading `files`.
fn read_logs(files: &[(&str, Vec<u8>)]) -> State {
    let mut state = State::default();
    add_logs(&mut state, files);
    state
}

fn add_logs(state: &mut State, files: &[(&str, Vec<u8>)]) {
    let handle = AbortHandle::default();
    send(state, Message::ReadStarted(handle.clone(), 1));
    let mut deliver = |event| send(state, Message::ReadProgress(handle.clone(), event));
    for (name, bytes) in files {
        deliver(FileEvent::FileStart((*name).to_owned()));
        for chunk in bytes.chunks(20_000) {
            deliver(FileEvent::Bytes(chunk.to_vec()));
        }
        deliver(FileEvent::FileEnd);
    }
    deliver(FileEvent::Finished);
}

/// Returns the headline of the first finding.
fn first_finding(state: &State) -> String {
    let findings = quorum_incident::sentences::describe_findings(&state.view_model.incident);
    findings[0].headline.clone()
}

fn leader_killed() -> State {
    let names = ["infra1.log.gz", "infra2.log.gz", "infra3.log.gz"];
    read_logs(&names.map(|name| fixture("leader-killed", name)))
}

#[test]
fn quoted_line_opens_scrollable_log_excerpt() {
    let mut state = leader_killed();
    let line = state.incident.findings[0].lines[0];
    send(&mut state, Message::ToggleFinding(0));
    send(&mut state, Message::OpenLogAt(line));
    let excerpt = state.excerpt.clone().unwrap();
    let mut lines = excerpt.lines.iter();
    assert!(lines.any(|(number, text)| *number == line.number && text.contains("unexpected EOF")));
    send(&mut state, Message::ScrollLog(false));
    assert!(state.excerpt.as_ref().unwrap().lines[0].0 < excerpt.lines[0].0);
    send(&mut state, Message::CloseLog);
    assert!(state.excerpt.is_none());
}

#[test]
fn members_can_be_renamed_and_shared_incident_is_masked() {
    let mut state = leader_killed();
    send(&mut state, Message::RenameMember(2, "blue".to_owned()));
    assert!(first_finding(&state).contains("blue exited"));
    let mut player = Player::for_test();
    state.update(Message::SaveIncident, &mut player);
    let Some(Effect::Download(name, text)) = player.take_effects().pop() else {
        panic!("expected a download");
    };
    assert!(
        name.starts_with("incident-2026-12-20") && !text.contains("10.0.0."),
        "{name}"
    );
    let opened = read_logs(&[(&name, text.into_bytes())]);
    assert_eq!(
        opened.incident.findings.len(),
        state.incident.findings.len()
    );
    let code = state.incident_to_share().to_link().expect("fits in a link");
    let mut linked = State::default();
    send(&mut linked, Message::OpenFromLink(code));
    assert_eq!(first_finding(&linked), first_finding(&opened));
    assert_ne!(first_finding(&linked), first_finding(&state));
}

#[test]
fn custom_member_names_survive_adding_logs() {
    let log = |name| fixture("leader-killed", name);
    let mut state = read_logs(&[log("infra1.log.gz")]);
    let index = state.member_names.iter().position(|name| name == "infra3");
    let rename = Message::RenameMember(index.unwrap(), "blue".to_owned());
    send(&mut state, rename);
    add_logs(&mut state, &[log("infra2.log.gz")]);
    let aliases = &state.member_names;
    let named = |name: &str| aliases.iter().filter(|alias| *alias == name).count();
    assert_eq!((named("blue"), named("infra3"), named("infra1")), (1, 0, 1));
}

#[test]
fn pasted_text_is_read_like_a_file() {
    let saved = leader_killed().incident_with_edited_names().to_file();
    let mut state = State::default();
    for (text, finds) in [("", false), ("Dear diary", false), (&saved, true)] {
        send(&mut state, Message::Paste(text.to_owned()));
        assert_eq!(state.has_incident(), finds, "{text}");
        assert_eq!(state.error.is_some(), text == "Dear diary", "{text}");
    }
}

#[test]
fn unreadable_input_shows_error() {
    let error = |name, bytes: &[u8]| read_logs(&[(name, bytes.to_vec())]).error.unwrap();
    assert!(error("notes.txt", b"Dear diary").contains("recognisable etcd log lines"));
    let corrupt = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff];
    assert!(error("x.gz", &corrupt).contains("x.gz"));
    let mut state = State::default();
    for code in ["", "x", "AAAA"] {
        send(&mut state, Message::OpenFromLink(code.to_owned()));
        assert!(state.error.take().is_some(), "{code}");
    }
}

#[test]
fn incident_is_replayed_in_simulated_cluster() {
    let mut state = leader_killed();
    let mut player = Player::for_test();
    state.update(Message::Simulate, &mut player);
    let mut effects = player.take_effects().into_iter();
    let Some(Effect::ReplaceSession(session, false)) = effects.next() else {
        panic!("{:?}", state.error);
    };
    let mut markers = session.summary().markers().iter();
    let crash = markers.find(|mark| matches!(mark.what, quorum_timeline::MarkerKind::Crashed(_)));
    let wait = crash.unwrap().at.time.since(session.now());
    assert_eq!(wait, 2_000_000, "the replay starts 2 s before the crash");
    assert!(session.branch_operations().len() > 20, "a client writes");
    let Some(Effect::SetStatus(text)) = effects.next() else {
        panic!("expected a status line with the differences");
    };
    assert!(text.contains("a client writes 2 times"), "{text}");
}

#[test]
fn replay_reproduces_member_replacement() {
    let names = [
        "infra1.log.gz",
        "infra2.log.gz",
        "infra3.log.gz",
        "infra4.log.gz",
    ];
    let state = read_logs(&names.map(|name| fixture("member-replaced", name)));
    let (mut session, _) = replay(&state.view_model, DEFAULT_WRITES_PER_SEC).unwrap();
    session.go_live();
    let leader = session.world().leader().unwrap();
    let voters = &leader.server().unwrap().node().conf().voters;
    let voters: Vec<u64> = voters.iter().map(|id| id.0).collect();
    assert_eq!(voters, [1, 3, 4]);
}

#[test]
fn added_logs_merge_with_loaded_logs() {
    let names = ["infra1.log.gz", "infra2.log.gz", "infra3.log.gz"];
    let file = |name| fixture("leader-killed", name);
    let mut state = read_logs(&[file(names[0])]);
    let missing = |state: &State| {
        let members = state.incident.members.iter();
        members.filter(|member| !member.has_log).count()
    };
    assert_eq!(missing(&state), 2);
    add_logs(&mut state, &[file(names[1]), file(names[2])]);
    assert_eq!(missing(&state), 0);
    assert_eq!(state.incident.findings, leader_killed().incident.findings);
    // Cancelling a read keeps the logs that were already loaded.
    let handle = AbortHandle::default();
    send(&mut state, Message::ReadStarted(handle.clone(), 9));
    let start = FileEvent::FileStart("x.log".to_owned());
    send(&mut state, Message::ReadProgress(handle, start));
    send(&mut state, Message::CancelRead);
    assert_eq!(state.log_reader.files.len(), 3);
}

#[test]
fn report_describes_findings_with_names_masked() {
    let mut state = leader_killed();
    send(&mut state, Message::RenameMember(2, "blue".to_owned()));
    send(&mut state, Message::CopyReport);
    let (text, _) = state.report.clone().unwrap();
    assert!(
        text.contains("infra3 exited without logging a shutdown"),
        "{text}"
    );
    assert!(
        !text.contains("blue") && !text.contains("10.0.0."),
        "{text}"
    );
    let mut player = Player::for_test();
    state.update(Message::SetAnonymized(false), &mut player);
    assert_eq!(state.report, None, "the masked report is outdated");
    state.update(Message::SaveReport, &mut player);
    let Some(Effect::Download(name, page)) = player.take_effects().pop() else {
        panic!("expected a download");
    };
    assert!(name.ends_with(".html") && page.contains("<svg") && page.contains("blue"));
}

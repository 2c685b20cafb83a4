use super::*;

const FIXTURES_DIR: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/crates/operations/incident/tests/incidents"
);
const LEADER_KILLED_DIR: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/crates/operations/incident/tests/incidents/leader-killed"
);

/// The page after these files were read.
fn read_logs(files: &[(&str, Vec<u8>)]) -> State {
    let mut state = State::default();
    add_logs(&mut state, files);
    state
}

fn add_logs(state: &mut State, files: &[(&str, Vec<u8>)]) {
    let handle = AbortHandle::default();
    state.update(
        Message::ReadStarted(handle.clone(), 1),
        &mut Player::for_test(),
    );
    let mut send = |piece| {
        state.update(
            Message::FileRead(handle.clone(), piece),
            &mut Player::for_test(),
        );
    };
    for (name, bytes) in files {
        send(FileEvent::FileStart((*name).to_owned()));
        for piece in bytes.chunks(20_000) {
            send(FileEvent::Bytes(piece.to_vec()));
        }
        send(FileEvent::FileEnd);
    }
    send(FileEvent::Finished);
}

/// What is said of the first finding.
fn first_finding(state: &State) -> String {
    let findings = crate::incident::sentences::describe_findings(&state.drawn.incident);
    findings[0].what.clone()
}

fn leader_killed() -> State {
    let names = ["infra1.log.gz", "infra2.log.gz", "infra3.log.gz"];
    read_logs(&names.map(|name| {
        (
            name,
            std::fs::read(format!("{LEADER_KILLED_DIR}/{name}")).unwrap(),
        )
    }))
}

#[test]
fn quoted_line_opens_scrollable_log_excerpt() {
    let mut state = leader_killed();
    let line = state.incident.findings[0].lines[0];
    state.update(Message::ToggleFinding(0), &mut Player::for_test());
    state.update(Message::OpenLogAt(line), &mut Player::for_test());
    let excerpt = state.excerpt.clone().unwrap();
    assert!(
        excerpt
            .lines
            .iter()
            .any(|(number, text)| *number == line.number && text.contains("unexpected EOF"))
    );
    state.update(Message::ScrollLog(false), &mut Player::for_test());
    assert!(state.excerpt.as_ref().unwrap().lines[0].0 < excerpt.lines[0].0);
    state.update(Message::CloseLog, &mut Player::for_test());
    assert!(state.excerpt.is_none());
}

#[test]
fn members_can_be_renamed_and_shared_incident_is_masked() {
    let mut state = leader_killed();
    state.update(
        Message::RenameMember(2, "blue".to_owned()),
        &mut Player::for_test(),
    );
    assert!(first_finding(&state).contains("blue exited"));
    let mut player = Player::for_test();
    state.update(Message::SaveIncident, &mut player);
    let Some(Effect::Download(name, text)) = player.effects.pop() else {
        panic!("nothing is saved");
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
    let code = state.incident_to_share().to_link().expect("it fits");
    let mut linked = State::default();
    linked.update(Message::OpenLink(code), &mut Player::for_test());
    assert_eq!(first_finding(&linked), first_finding(&opened));
    assert_ne!(first_finding(&linked), first_finding(&state));
}

#[test]
fn custom_member_names_survive_adding_logs() {
    let log = |name| {
        (
            name,
            std::fs::read(format!("{LEADER_KILLED_DIR}/{name}")).unwrap(),
        )
    };
    let mut state = read_logs(&[log("infra1.log.gz")]);
    let index = state.member_names.iter().position(|name| name == "infra3");
    let rename = Message::RenameMember(index.unwrap(), "blue".to_owned());
    state.update(rename, &mut Player::for_test());
    add_logs(&mut state, &[log("infra2.log.gz")]);
    let named = |name: &str| {
        state
            .member_names
            .iter()
            .filter(|alias| *alias == name)
            .count()
    };
    assert_eq!((named("blue"), named("infra3"), named("infra1")), (1, 0, 1));
}

#[test]
fn pasted_text_is_read_like_a_file() {
    let saved = leader_killed().renamed_incident().to_file();
    let mut state = State::default();
    for (text, finds) in [("", false), ("Dear diary", false), (&saved, true)] {
        state.update(Message::Paste(text.to_owned()), &mut Player::for_test());
        assert_eq!(state.has_incident(), finds, "{text}");
        assert_eq!(state.error.is_some(), text == "Dear diary", "{text}");
    }
}

#[test]
fn unreadable_input_shows_error() {
    let error = |state: State| state.error.unwrap_or_default();
    assert!(
        error(read_logs(&[("notes.txt", b"Dear diary".to_vec())]))
            .contains("recognisable etcd log lines")
    );
    assert!(
        error(read_logs(&[(
            "x.gz",
            vec![0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff]
        )]))
        .contains("x.gz")
    );
    let mut state = State::default();
    for code in ["", "x", "AAAA"] {
        state.update(Message::OpenLink(code.to_owned()), &mut Player::for_test());
        assert!(state.error.take().is_some(), "{code}");
    }
}

#[test]
fn incident_is_replayed_in_simulated_cluster() {
    let mut state = leader_killed();
    let mut player = Player::for_test();
    state.update(Message::Simulate, &mut player);
    let mut effects = player.effects.into_iter();
    let Some(Effect::ReplaceSession(session, false)) = effects.next() else {
        panic!("{:?}", state.error);
    };
    let crash = session
        .summary()
        .markers()
        .iter()
        .find(|mark| matches!(mark.what, crate::timeline::MarkerKind::Crashed(_)));
    let wait = crash.unwrap().at.time.since(session.now());
    assert_eq!(wait, 2_000_000, "it begins two seconds before");
    assert!(session.branch_operations().len() > 20, "a client writes");
    let Some(Effect::SetStatus(text)) = effects.next() else {
        panic!("it does not say how it differs");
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
    let file = |name| {
        (
            name,
            std::fs::read(format!("{FIXTURES_DIR}/member-replaced/{name}")).unwrap(),
        )
    };
    let state = read_logs(&names.map(file));
    let (mut session, _) = replay(&state.drawn, DEFAULT_WRITES_PER_SEC).unwrap();
    session.go_live();
    let leader = session.world().leader().unwrap();
    let voters: Vec<u64> = leader
        .server()
        .unwrap()
        .node()
        .conf()
        .voters
        .iter()
        .map(|id| id.0)
        .collect();
    assert_eq!(voters, [1, 3, 4]);
}

#[test]
fn added_logs_merge_with_loaded_logs() {
    let names = ["infra1.log.gz", "infra2.log.gz", "infra3.log.gz"];
    let file = |name: &'static str| {
        (
            name,
            std::fs::read(format!("{LEADER_KILLED_DIR}/{name}")).unwrap(),
        )
    };
    let mut state = read_logs(&[file(names[0])]);
    let missing = |state: &State| {
        let members = state.incident.members.iter();
        members.filter(|member| !member.has_log).count()
    };
    assert_eq!(missing(&state), 2);
    add_logs(&mut state, &[file(names[1]), file(names[2])]);
    assert_eq!(missing(&state), 0);
    assert_eq!(state.incident.findings, leader_killed().incident.findings);
    // Whoever stops keeps what was there.
    let handle = AbortHandle::default();
    state.update(
        Message::ReadStarted(handle.clone(), 9),
        &mut Player::for_test(),
    );
    state.update(
        Message::FileRead(handle, FileEvent::FileStart("x.log".to_owned())),
        &mut Player::for_test(),
    );
    state.update(Message::CancelRead, &mut Player::for_test());
    assert_eq!(state.log_reader.files.len(), 3);
}

#[test]
fn report_describes_findings_with_names_masked() {
    let mut state = leader_killed();
    state.update(
        Message::RenameMember(2, "blue".to_owned()),
        &mut Player::for_test(),
    );
    state.update(Message::CopyReport, &mut Player::for_test());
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
    state.update(Message::SetMasked(false), &mut player);
    assert_eq!(state.report, None, "it would be another one");
    state.update(Message::SaveReport, &mut player);
    let Some(Effect::Download(name, page)) = player.effects.pop() else {
        panic!("nothing is saved");
    };
    assert!(name.ends_with(".html") && page.contains("<svg") && page.contains("blue"));
}

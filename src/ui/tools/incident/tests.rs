use super::*;

const INCIDENTS: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/crates/operations/incident/tests/incidents"
);
const FOLDER: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/crates/operations/incident/tests/incidents/leader-killed"
);

/// The page after these files were read.
fn read(files: &[(&str, Vec<u8>)]) -> State {
    let mut state = State::default();
    add(&mut state, files);
    state
}

fn add(state: &mut State, files: &[(&str, Vec<u8>)]) {
    let reading = Reading::default();
    state.update(Message::Open(reading.clone(), 1), &mut Run::any());
    let mut tell = |piece| {
        state.update(Message::Piece(reading.clone(), piece), &mut Run::any());
    };
    for (name, bytes) in files {
        tell(Piece::Begins((*name).to_owned()));
        for piece in bytes.chunks(20_000) {
            tell(Piece::Bytes(piece.to_vec()));
        }
        tell(Piece::Ends);
    }
    tell(Piece::All);
}

/// What is said of the first finding.
fn told(state: &State) -> String {
    let findings = crate::incident::sentences::describe_findings(&state.drawn.incident);
    findings[0].what.clone()
}

fn killed() -> State {
    let names = ["infra1.log.gz", "infra2.log.gz", "infra3.log.gz"];
    read(&names.map(|name| (name, std::fs::read(format!("{FOLDER}/{name}")).unwrap())))
}

#[test]
fn a_line_leads_into_its_log_and_on_from_there() {
    let mut state = killed();
    let line = state.found.findings[0].lines[0];
    state.update(Message::ToggleFinding(0), &mut Run::any());
    state.update(Message::Read(line), &mut Run::any());
    let excerpt = state.excerpt.clone().unwrap();
    assert!(
        excerpt
            .lines
            .iter()
            .any(|(number, text)| *number == line.number && text.contains("unexpected EOF"))
    );
    state.update(Message::ReadOn(false), &mut Run::any());
    assert!(state.excerpt.as_ref().unwrap().lines[0].0 < excerpt.lines[0].0);
    state.update(Message::CloseLog, &mut Run::any());
    assert!(state.excerpt.is_none());
}

#[test]
fn members_are_called_as_somebody_wants_and_nothing_real_is_shared() {
    let mut state = killed();
    state.update(Message::Call(2, "blue".to_owned()), &mut Run::any());
    assert!(told(&state).contains("blue exited"));
    let mut run = Run::any();
    state.update(Message::Save, &mut run);
    let Some(Effect::Save(name, text)) = run.effects.pop() else {
        panic!("nothing is saved");
    };
    assert!(
        name.starts_with("incident-2026-12-20") && !text.contains("10.0.0."),
        "{name}"
    );
    let opened = read(&[(&name, text.into_bytes())]);
    assert_eq!(opened.found.findings.len(), state.found.findings.len());
    let code = state.shared().to_link().expect("it fits");
    let mut linked = State::default();
    linked.update(Message::Linked(code), &mut Run::any());
    assert_eq!(told(&linked), told(&opened));
    assert_ne!(told(&linked), told(&state));
}

#[test]
fn members_keep_the_names_that_somebody_gave_them_when_logs_are_added() {
    let log = |name| (name, std::fs::read(format!("{FOLDER}/{name}")).unwrap());
    let mut state = read(&[log("infra1.log.gz")]);
    let place = state.called.iter().position(|name| name == "infra3");
    let rename = Message::Call(place.unwrap(), "blue".to_owned());
    state.update(rename, &mut Run::any());
    add(&mut state, &[log("infra2.log.gz")]);
    let named = |name: &str| state.called.iter().filter(|one| *one == name).count();
    assert_eq!((named("blue"), named("infra3"), named("infra1")), (1, 0, 1));
}

#[test]
fn what_is_pasted_is_read_like_a_file() {
    let saved = killed().shown().to_file();
    let mut state = State::default();
    for (text, finds) in [("", false), ("Dear diary", false), (&saved, true)] {
        state.update(Message::Paste(text.to_owned()), &mut Run::any());
        assert_eq!(state.has_incident(), finds, "{text}");
        assert_eq!(state.error.is_some(), text == "Dear diary", "{text}");
    }
}

#[test]
fn what_cannot_be_read_is_told() {
    let told = |state: State| state.error.unwrap_or_default();
    assert!(
        told(read(&[("notes.txt", b"Dear diary".to_vec())]))
            .contains("recognisable etcd log lines")
    );
    assert!(
        told(read(&[(
            "x.gz",
            vec![0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff]
        )]))
        .contains("x.gz")
    );
    let mut state = State::default();
    for code in ["", "x", "AAAA"] {
        state.update(Message::Linked(code.to_owned()), &mut Run::any());
        assert!(state.error.take().is_some(), "{code}");
    }
}

#[test]
fn the_same_night_is_played_by_a_simulated_cluster() {
    let mut state = killed();
    let mut run = Run::any();
    state.update(Message::PlayHere, &mut run);
    let mut effects = run.effects.into_iter();
    let Some(Effect::Adopt(session, false)) = effects.next() else {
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
    let Some(Effect::Say(differs)) = effects.next() else {
        panic!("it does not say how it differs");
    };
    assert!(differs.contains("a client writes 2 times"), "{differs}");
}

#[test]
fn a_member_that_was_replaced_is_replaced_here_too() {
    let names = [
        "infra1.log.gz",
        "infra2.log.gz",
        "infra3.log.gz",
        "infra4.log.gz",
    ];
    let file = |name| {
        (
            name,
            std::fs::read(format!("{INCIDENTS}/member-replaced/{name}")).unwrap(),
        )
    };
    let state = read(&names.map(file));
    let (mut session, _) = replay(&state.drawn, WRITES).unwrap();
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
fn more_logs_are_added_to_those_that_are_there() {
    let names = ["infra1.log.gz", "infra2.log.gz", "infra3.log.gz"];
    let file = |name: &'static str| (name, std::fs::read(format!("{FOLDER}/{name}")).unwrap());
    let mut state = read(&[file(names[0])]);
    let missing = |state: &State| {
        let members = state.found.members.iter();
        members.filter(|member| !member.has_log).count()
    };
    assert_eq!(missing(&state), 2);
    add(&mut state, &[file(names[1]), file(names[2])]);
    assert_eq!(missing(&state), 0);
    assert_eq!(state.found.findings, killed().found.findings);
    // Whoever stops keeps what was there.
    let reading = Reading::default();
    state.update(Message::Open(reading.clone(), 9), &mut Run::any());
    state.update(
        Message::Piece(reading, Piece::Begins("x.log".to_owned())),
        &mut Run::any(),
    );
    state.update(Message::Stop, &mut Run::any());
    assert_eq!(state.reader.files.len(), 3);
}

#[test]
fn a_report_for_a_ticket_says_what_happened_and_names_nobody() {
    let mut state = killed();
    state.update(Message::Call(2, "blue".to_owned()), &mut Run::any());
    state.update(Message::Report, &mut Run::any());
    let (text, _) = state.report.clone().unwrap();
    assert!(
        text.contains("infra3 exited without logging a shutdown"),
        "{text}"
    );
    assert!(
        !text.contains("blue") && !text.contains("10.0.0."),
        "{text}"
    );
    let mut run = Run::any();
    state.update(Message::Mask(false), &mut run);
    assert_eq!(state.report, None, "it would be another one");
    state.update(Message::SaveReport, &mut run);
    let Some(Effect::Save(name, page)) = run.effects.pop() else {
        panic!("nothing is saved");
    };
    assert!(name.ends_with(".html") && page.contains("<svg") && page.contains("blue"));
}

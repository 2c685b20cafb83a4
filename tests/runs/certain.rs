//! Who can write, and when a write is certain, in the situations that people meet. The page answers both in several places,
//! and all have to say the same.

use quorum::chaos::{self, Case, Profile};
use quorum::cluster::{OperationId, TraceEventKind, World};
use quorum::raft::rules::Rules;
use quorum::raft::{Index, Term};
use quorum::script::{Runner, SCENARIOS, Script, Verdict};
use quorum::sim::SimTime;
use quorum::timeline::{EntryOutcome, Position, RequestEnd, Session};
use quorum::view::certainty::{self, certainty, latest_write};
use quorum::view::timeline::{Window, outage_summary, timeline};
use quorum::view::what_if::{Metric, WhatIf};
use quorum::view::{Names, WriteAvailability, frame, names::duration};

/// Plays a script to its end.
fn play(script: &str) -> Session {
    let script = Script::parse(script).unwrap_or_else(|errors| panic!("{}", errors.render(script)));
    let mut session = script.session(None).expect("its options make sense");
    assert_eq!(Runner::new(script).run(&mut session), Verdict::Passed);
    session
}

fn scenario(name: &str) -> &'static str {
    let found = SCENARIOS.iter().find(|it| it.name == name);
    found.expect("there is such a scenario").script
}

/// The outline of a run looks at the world only when something may have changed. A script asks the world itself.
fn scripts_agree_in_each_step(name: &str, session: &Session) {
    session.visit_range(Position::START, session.end(), &mut |world: &World| {
        let (step, time) = (world.steps(), world.now());
        let outage = session.summary().outage_at(Position { step, time });
        assert_eq!(
            world.is_write_available(),
            outage.is_none(),
            "{name}, step {step}"
        );
    });
}

/// Checks that the header, the bands, a comparison and scripts say the same. Returns how long nobody could write, in
/// microseconds.
fn all_agree(name: &str, session: &Session) -> u64 {
    let (mut session, end) = (session.clone(), session.end().time);
    let outages = session.summary().outages().to_vec();
    assert!(outages[0].is_startup(), "{name}");
    let lasted: u64 = outages[1..].iter().map(|it| it.duration_us(end)).sum();
    scripts_agree_in_each_step(name, &session);

    let mut options = session.options().clone();
    options.client_timeout_us += 1;
    let mut what_if = WhatIf::new(&session, &options, session.seed()).unwrap();
    while what_if.has_more() {
        what_if.advance(100_000);
    }
    let rows = what_if.report().rows;
    let row = rows.iter().find(|row| row.figure == Metric::Leaderless);
    assert_eq!(row.expect(name).written[0], duration(lasted), "{name}");

    let summary = outage_summary(session.summary(), end).unwrap_or_default();
    let told = format!("Writes unavailable for {} out of", duration(lasted));
    assert_eq!(summary.starts_with(&told), lasted > 0, "{name}: {summary}");
    // A pixel is a microsecond.
    let window = Window::whole(end);
    let bands = timeline(&session, window, window.span_us as u32).outages;
    let seen = outages.iter().filter(|it| it.duration_us(end) > 0);
    assert_eq!(bands.len(), seen.clone().count(), "{name}");
    for (outage, band) in seen.zip(&bands).skip(1) {
        let (from, us) = (outage.from.time, outage.duration_us(end));
        assert_eq!(u64::from(band.from), from.0, "{name}");
        assert!(band.label.ends_with(&duration(us)), "{name}: {band:?}");
        let header = |session: &Session| frame(session).vitals.writes;
        session.seek(from.after(us / 2));
        assert_eq!(
            header(&session),
            WriteAvailability::NoneFor(us / 2),
            "{name}"
        );
        session.seek_step(outage.from.step - 1);
        assert_eq!(header(&session), WriteAvailability::Possible, "{name}");
        if let Some(to) = outage.to {
            assert_eq!(u64::from(band.to), to.time.0, "{name}");
            session.seek_position(to);
            assert_eq!(header(&session), WriteAvailability::Possible, "{name}");
        }
    }
    lasted
}

/// What happens to a cluster, and how long nobody can write then, in milliseconds.
const OUTAGES: [(&str, &str, u64); 9] = [
    ("the leader crashes", "crash leader\nwait 2s", 200),
    ("the leader is cut off", "isolate leader\nwait 2s", 240),
    ("the leader is paused", "pause leader for 1s\nwait 2s", 200),
    (
        "answers to the leader are lost",
        "cut followers -> leader\nexpect nobody can write\nwait 2s\nmend followers -> leader\nwait 300ms",
        2_000,
    ),
    (
        "the majority is down",
        "crash followers\nwait 1s\nrestart crashed\nwait until somebody can write\nwait 1s",
        1_100,
    ),
    (
        "the lead is handed over",
        "let next be follower:1\nmove-leader next\nwait 1s",
        40,
    ),
    (
        "the disks of all followers stand still",
        "stall followers for 600ms\nwait 2s",
        600,
    ),
    (
        "the disk of the leader stands still, and somebody writes a second later",
        "stall leader for 3s\nwait 1s\nexpect somebody can write\nput a b via leader\nwait 2s",
        210,
    ),
    (
        "the disk of the leader is slow",
        "disk sync 700ms leader\nwait 1s\nput a b via leader\nwait 2s",
        10,
    ),
];

#[test]
fn the_header_the_bands_a_comparison_and_a_script_agree_when_nobody_can_write() {
    for (name, happens, expected) in OUTAGES {
        // Without check-quorum, a leader that gets no answers leads on.
        let check_quorum = if name.starts_with("answers") {
            "off"
        } else {
            "on"
        };
        let session = play(&format!(
            "start 3 members seed 7 with check-quorum {check_quorum}\nwait until leader\nwait 300ms\n{happens}\nexpect somebody can write"
        ));
        let lasted = all_agree(name, &session);
        assert!(
            lasted.abs_diff(expected * 1_000) <= 20_000,
            "{name}: {lasted} µs"
        );
    }
}

#[test]
fn nobody_can_write_from_the_alarm_of_a_full_database_until_it_is_disarmed() {
    let story = scenario("disk-full");
    let (full, rest) = story.split_once("disarm via").unwrap();
    let session = play(&format!(
        "{full}expect nobody can write\ndisarm via{rest}\nexpect somebody can write"
    ));
    assert!(all_agree("the database is full", &session) > 0);
}

#[test]
fn the_sentence_below_the_stage_says_why_nobody_can_write_although_somebody_leads() {
    let unheard = "can't reach a quorum, so no write can commit. 2 writes are already durable, but no member knows that yet";
    for (happens, expected) in [
        (
            "cut followers -> leader\nput a 1 via leader\nput b 1 via leader as B",
            unheard,
        ),
        (
            "crash followers\nput a 1 via leader",
            "Writes are blocked: infra3 has 1 of the 2 acks needed for entry 2",
        ),
        ("pause leader", "is paused, so writes are blocked."),
        (
            "stall leader\nput a 1 via leader",
            "is waiting for its disk, so writes are blocked.",
        ),
        (
            "stall followers",
            "can't reach enough members with working disks, so writes are blocked.",
        ),
        (
            "let next be follower:1\ndelay 200ms all <-> next\nmove-leader next",
            "so writes are briefly blocked.",
        ),
    ] {
        let session = play(&format!(
            "start 3 members seed 7\nwait until leader\nwait 300ms\n{happens}\nwait 60ms"
        ));
        let sentence = Names::default().plain_text(&frame(&session).sentence);
        assert!(sentence.contains(expected), "{happens}: {sentence}");
    }
}

/// When the last write of a run became certain, and when its client heard OK, in milliseconds after it was sent. `None` if it
/// never was, or did.
fn certain_and_heard(session: &Session) -> [Option<u64>; 2] {
    let (chronicle, requests) = (session.summary(), session.summary().requests());
    let writes = (1..=requests.len()).rev();
    let mut entries = writes.filter_map(|id| {
        Some((
            id,
            chronicle.write_outcome(OperationId(id as u64), session.end())?,
        ))
    });
    let (id, fate) = entries.next().expect("somebody has written");
    let request = requests[id - 1];
    let after = |at: SimTime| at.since(request.called) / 1_000;
    let certain = match fate {
        EntryOutcome::Certain(at) => Some(after(at.time)),
        EntryOutcome::Gone(_) | EntryOutcome::Open => None,
    };
    let answered = request.end == RequestEnd::Answered;
    [certain, request.returned.filter(|_| answered).map(after)]
}

/// What happens around a write, and the two moments.
const WRITES: [(&str, &str, [Option<u64>; 2]); 9] = [
    (
        "3 members",
        "start 3 members|put colour red via leader",
        [Some(20), Some(34)],
    ),
    (
        "5 members",
        "start 5 members|put colour red via leader",
        [Some(20), Some(34)],
    ),
    (
        "the leader crashes when it has sent it",
        "start 5 members|put colour red via leader\nwait 9ms\ncrash leader",
        [Some(20), None],
    ),
    (
        "the disks of followers are slow",
        "start 5 members|disk sync 150ms followers\nput colour red via leader",
        [Some(164), Some(179)],
    ),
    (
        "of four members, two are slow: two disks are enough",
        "start 4 members|let a be follower:1\nlet b be follower:2\ndisk sync 70ms a b\nput colour red via leader",
        [Some(19), Some(97)],
    ),
    (
        "a learner is quick, but does not count",
        "start 3 members|disk sync 60ms followers\nwait 6s\nadd infra4 learner via leader\nwait 1s\njoin infra4\nwait until logs equal\nwait 200ms\nput colour red via leader",
        [Some(75), Some(88)],
    ),
    (
        "a fourth voter is added meanwhile",
        "start 3 members|wait 6s\nadd infra4 via leader as B\nwait 2ms\nput colour red via leader",
        [Some(20), Some(34)],
    ),
    (
        "answers to the leader are lost for two seconds",
        "start 5 members|cut followers -> leader for 2s\nput colour red via leader",
        [Some(20), None],
    ),
    (
        "the leader is cut off with one follower",
        "start 5 members|let a be follower:1\nlet old be leader\ncut old a | others\nput colour red via old",
        [None, None],
    ),
];

#[test]
fn a_write_is_certain_before_its_client_knows_it() {
    for (name, happens, expected) in WRITES {
        let (start, happens) = happens.split_once('|').unwrap();
        let session = play(&format!(
            "{start} seed 6 with client-retries off check-quorum off\nwait until leader\nwait until entry 1 is applied at all\nwait 30ms\n{happens}\nwait 3s"
        ));
        all_agree(name, &session);
        let told = certain_and_heard(&session);
        let near = |(one, other): (&Option<u64>, &Option<u64>)| match (one, other) {
            (Some(one), Some(other)) => one.abs_diff(*other) <= 10,
            (one, other) => one == other,
        };
        assert!(told.iter().zip(&expected).all(near), "{name}: {told:?}");
    }
}

#[test]
fn without_a_rule_clients_hear_ok_before_a_write_is_certain() {
    let session = play(
        "start 5 members seed 6 with rule durable-ack off
wait until leader
wait until entry 1 is applied at all
disk sync 100ms all
put colour red via leader
wait 1s
expect not safe",
    );
    all_agree("without durable-ack", &session);
    let [certain, heard] = certain_and_heard(&session);
    assert!(heard < certain, "{heard:?}, {certain:?}");
}

/// Figure 8 of the Raft paper: a majority has an entry, and it is lost all the same.
#[test]
fn an_entry_of_an_older_term_is_open_although_a_majority_has_it() {
    let story = scenario("figure-8");
    let (until_copied, _) = story.split_once("wait 200ms\nexpect not entry 2").unwrap();
    let entry = (Index(2), Term(2));
    let fate = |script: &str| {
        let session = play(script);
        all_agree("Figure 8", &session);
        session
            .summary()
            .entry_outcome(entry, Position::START, session.end())
    };
    assert_eq!(fate(until_copied), EntryOutcome::Open);
    assert!(matches!(fate(story), EntryOutcome::Gone(_)));
    let careless = until_copied.replace(
        "noop-at-start off",
        "noop-at-start off rule commit-own-term off",
    );
    let careless = format!("{careless}\nwait until entry 2 is committed at infra1\nexpect safe");
    assert_eq!(
        fate(&careless),
        EntryOutcome::Open,
        "and infra1 believes that it is committed"
    );
}

/// A disk still writes the entry of a later leader.
#[test]
fn a_write_that_all_futures_keep_may_still_be_open() {
    let until_copied = "start 3 members seed 1 with election 20s..30s pre-vote off check-quorum off client-timeout 200ms rule noop-at-start off
time-out infra1
wait until infra1 leads
put x 1 via infra1
wait until entry 1 is committed at all
isolate infra1
put y 1 via infra1
wait until entry 2 is synced at infra1
time-out infra3
wait until infra3 leads
disk sync 1s infra3
rejoin infra1
cut infra3 | infra1 infra2
put z 1 via infra3
wait until term = 2 at infra1
time-out infra1
wait until infra1 leads
wait until entry 2 is synced at infra1 infra2";
    let told = |script: &str| certainty(&play(script), Index(2), Term(1)).unwrap();
    let open = told(until_copied);
    assert_eq!(
        open.answer,
        "Not yet durable: survives 3 of 3 failure scenarios"
    );
    assert!(
        open.remark.contains("could still overwrite it"),
        "{}",
        open.remark
    );
    let later = told(&format!(
        "{until_copied}\nwait until entry 2 is synced at infra3"
    ));
    assert_eq!(
        later.answer,
        "Not yet durable: survives 1 of 3 failure scenarios"
    );
}

#[test]
fn all_writes_of_a_replaced_leader_are_gone_although_the_new_log_is_shorter() {
    let session = play(
        "start 3 members seed 7 with check-quorum off
wait until leader
wait 300ms
let old be leader
isolate old
put a 1 via old
put b 1 via old as B
wait 1s
put c 1 via old as C
wait 100ms
expect last = 2 at leader",
    );
    let gone = [1, 2, 3].map(|id| {
        match session
            .summary()
            .write_outcome(OperationId(id), session.end())
        {
            Some(EntryOutcome::Gone(at)) => at.time,
            other => panic!("write {id}: {other:?}"),
        }
    });
    assert_eq!(gone[0], gone[1]);
    assert!(
        gone[2] > session.summary().requests()[2].called,
        "not before it was sent"
    );
    let (index, term) = latest_write(&session).unwrap();
    assert_eq!(
        certainty(&session, index, term).unwrap().verdict,
        certainty::CertaintyStatus::Gone
    );
}

#[test]
fn a_restored_cluster_decides_about_its_own_writes_only() {
    let session = play(
        "start 3 members seed 7
wait until leader
keep infra1
put a 1 via leader
wait until answer is OK
put b 1 via leader
wait until answer is OK
put c 1 via leader
wait until answer is OK
put d 1 via leader
wait until answer is OK
crash all
restore infra1 at all
restart all
wait until leader
put e 1 via leader
wait until answer is OK
expect not safe",
    );
    let chronicle = session.summary();
    for (request, id) in chronicle.requests().iter().zip(1..) {
        let Some(EntryOutcome::Certain(at)) =
            chronicle.write_outcome(OperationId(id), session.end())
        else {
            panic!("write {id} was certain in its cluster");
        };
        assert!(
            (request.called..request.returned.unwrap()).contains(&at.time),
            "write {id}"
        );
        let before = Position {
            step: at.step - 1,
            ..at
        };
        assert_eq!(
            chronicle.write_outcome(OperationId(id), before),
            Some(EntryOutcome::Open),
            "write {id}"
        );
    }
}

/// `quorum-headless chaos` tries to refute the rule itself. This tries what the page concludes from it.
/// `QUORUM_CERTAIN_RUNS=500` plays more runs of each profile.
#[test]
fn in_random_runs_what_is_told_of_outages_and_lost_writes_stays_true() {
    let runs = std::env::var("QUORUM_CERTAIN_RUNS").map_or(4, |runs| runs.parse().unwrap());
    let mut lost = [0, 0];
    for (profile, seed) in Profile::ALL
        .into_iter()
        .flat_map(|it| (0..runs).map(move |seed| (it, seed)))
    {
        let case = Case {
            seed,
            members: 3 + (seed % 3) as usize,
            events: 1_500,
            profile,
            rules: Rules::all(),
        };
        let session = chaos::play(&case, |_| ()).recording.replay().unwrap();
        let (name, chronicle) = (format!("{case:?}"), session.summary());
        scripts_agree_in_each_step(&name, &session);
        let requests = chronicle.requests().iter().zip((1..).map(OperationId));
        let unknown = requests.filter(|(request, _)| request.end == RequestEnd::Unknown);
        let mut unknown: Vec<(SimTime, OperationId)> = unknown
            .filter_map(|(it, id)| Some((it.returned?, id)))
            .collect();
        let mut never: Vec<OperationId> = Vec::new();
        session.visit_range(Position::START, session.end(), &mut |world: &World| {
            let (step, time) = (world.steps(), world.now());
            unknown.retain(|(returned, id)| {
                let fate = chronicle.write_outcome(*id, Position { step, time });
                let is_lost = *returned < time
                    && fate.map_or_else(
                        || !world.is_write_in_flight(*id),
                        |it| matches!(it, EntryOutcome::Gone(_)),
                    );
                if is_lost {
                    assert_eq!(
                        chronicle.write_outcome(*id, session.end()),
                        fate,
                        "{name}: {id:?}"
                    );
                    lost[usize::from(fate.is_some())] += 1;
                    never.push(*id);
                }
                !is_lost
            });
        });
        for event in session.branch_trace().iter() {
            if let TraceEventKind::Applied {
                operation: Some(id),
                ..
            } = event.fact
            {
                assert!(
                    !never.contains(&id),
                    "{name}: {id:?} was executed after all"
                );
            }
        }
    }
    assert!(
        lost.iter().all(|writes| *writes > 5),
        "without and with an entry: {lost:?}"
    );
}

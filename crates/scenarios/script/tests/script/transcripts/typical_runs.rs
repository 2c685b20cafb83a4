//! The scripts of typical runs, as an author would read them.

use super::{SECOND_US, checked_transcript, leader, play, playground, send, transcribe};
use quorum_cluster::Action;
use quorum_kv::Request;
use quorum_raft::{NodeId, Role};
use quorum_script::{SCENARIOS, Transcriber};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// Asserts the lines of a run's script. A `#` stands for a caption.
#[track_caller]
fn assert_script(session: &Session, expected: &str) {
    let transcript = checked_transcript(session);
    let parts = std::iter::once(&transcript.setup).chain(&transcript.steps);
    let parts: Vec<String> = parts.map(|it| it.join("; ")).collect();
    assert_eq!(parts.join(" # "), expected);
}

fn put_at_leader(session: &mut Session, value: &'static str) {
    let member = leader(session);
    send(session, 0, member, Request::put("x", value));
}

fn crash_leader(session: &mut Session) {
    let member = leader(session);
    session.act(Action::Crash { member }).unwrap();
}

fn write_crash_and_write() -> Session {
    let mut session = playground(5, false);
    put_at_leader(&mut session, "1");
    session.advance(SECOND_US);
    crash_leader(&mut session);
    session.advance(5 * SECOND_US);
    put_at_leader(&mut session, "2");
    session
}

#[test]
fn writes_around_a_leader_crash_are_plain_requests() {
    assert_script(
        &write_crash_and_write(),
        "start 5 members; elect infra3 \
         # put name joe via infra1 \
         # put x 1 \
         # crash infra3; elect infra5 \
         # put x 2",
    );
}

#[test]
fn crash_in_the_middle_of_a_write_has_the_seed_and_exact_waits() {
    let mut session = playground(3, false);
    put_at_leader(&mut session, "1");
    session.advance(21_500);
    crash_leader(&mut session);
    assert_script(
        &session,
        "start 3 members seed 11 with heartbeat 100ms election 1s..2s client-timeout 5s request-timeout 7s; wait 1378.147ms \
         # put name joe via infra1; wait 300ms \
         # put x 1 via infra3; wait 21.5ms \
         # crash infra3; wait 1.5s",
    );
}

#[test]
fn fault_during_a_write_is_exact_even_if_the_outcome_is_the_same() {
    let mut session = playground(5, false);
    put_at_leader(&mut session, "1");
    session.advance(10_000);
    let member = NodeId(leader(&session).0 % 5 + 1);
    session.act(Action::Crash { member }).unwrap();
    assert!(checked_transcript(&session).is_exact);
}

#[test]
fn fault_during_an_election_is_exact_even_if_the_outcome_is_the_same() {
    let mut session = playground(5, false);
    let member = leader(&session);
    crash_leader(&mut session);
    session.advance(10_000);
    session
        .act(Action::Pause {
            member: NodeId(member.0 % 5 + 1),
        })
        .unwrap();
    assert!(checked_transcript(&session).is_exact);
}

#[test]
fn write_that_is_stuck_in_a_minority_stays_readable() {
    let mut session = playground(5, true);
    session.advance(SECOND_US);
    let old = leader(&session);
    let groups = vec![vec![old, NodeId(1)]];
    session.act(Action::Partition { groups }).unwrap();
    session.advance(SECOND_US);
    send(&mut session, 1, old, Request::put("x", "lost"));
    session.advance(300_000);
    put_at_leader(&mut session, "kept");
    session.advance(2 * SECOND_US);
    session.act(Action::Heal).unwrap();
    assert_script(
        &session,
        "start 5 members with paper; elect S3 \
         # partition S1 S3 | others; elect S5 \
         # put x lost via S3 as B; wait 200ms \
         # put x kept; wait until answer of B; wait 200ms \
         # heal; wait 200ms",
    );
}

#[test]
fn simultaneous_actions_form_one_step() {
    let mut session = playground(5, false);
    send(&mut session, 0, NodeId(1), Request::put("x", "1"));
    send(&mut session, 1, NodeId(2), Request::put("y", "2"));
    session.advance(SECOND_US);
    for member in [NodeId(1), NodeId(2)] {
        session.act(Action::Crash { member }).unwrap();
    }
    assert_script(
        &session,
        "start 5 members; elect infra3 \
         # put name joe via infra1 \
         # put x 1 via infra1; put y 2 via infra2 as B \
         # crash infra1 infra2; wait 200ms",
    );
}

#[test]
fn run_without_actions_has_the_first_election_as_its_step() {
    assert_script(
        &playground(3, true),
        "start 3 members with paper # elect S3",
    );
}

#[test]
fn idle_time_and_the_playhead_do_not_change_the_script() {
    let mut session = write_crash_and_write();
    let expected = transcribe(&session);
    session.advance(600 * SECOND_US);
    session.seek(SimTime(SECOND_US));
    assert_eq!(transcribe(&session), expected);
}

#[test]
fn yielding_after_each_event_gives_the_same_script() {
    let session = write_crash_and_write();
    let mut transcriber = Transcriber::new(&session);
    let slices = (0..).find(|_| transcriber.advance(&mut || true).is_some());
    assert!(slices > Some(500));
    assert_eq!(
        transcriber.advance(&mut || true),
        Some(transcribe(&session))
    );
}

#[test]
fn captions_stay_on_one_line_and_missing_ones_are_numbered() {
    let session = play("start 1 member\nelect infra1\nput x 1\nget x");
    let text = transcribe(&session)
        .unwrap()
        .script(&["One\ncrash all".to_owned()]);
    let expected = "start 1 member\nelect infra1\n\n# One crash all\nput x 1\n\n# Step 2\nget x\n";
    assert_eq!(text, expected);
}

#[test]
fn exact_form_repeats_the_chosen_elections_of_a_block() {
    let mut session = play(
        "start 5 members named A B C D E\nelect B\nput x 1\ncrash B\nsplit-vote A C D\nelect D",
    );
    put_at_leader(&mut session, "2");
    session.advance(12_000);
    crash_leader(&mut session);
    assert_script(
        &session,
        "start 5 members named A B C D E; elect B \
         # put x 1 via B; wait 40.984ms \
         # crash B; split-vote A C D; wait 3.58ms; elect D \
         # put x 2 via D; wait 12ms \
         # crash D; wait 500ms",
    );
}

#[test]
fn history_of_initial_logs_becomes_start_logs() {
    let mut session = play("start logs 1 1 3 / 1 2 2 2 / 1 1 3 named A B C\nelect A");
    put_at_leader(&mut session, "new");
    assert_script(
        &session,
        "start logs 1 1 3 / 1 2 2 2 / 1 1 3 named A B C; elect A \
         # put x new",
    );
    session.advance(12_000);
    crash_leader(&mut session);
    let transcript = checked_transcript(&session);
    assert!(transcript.is_exact && transcript.steps.len() == 2);
}

#[test]
fn built_in_scenarios_get_a_script() {
    for scenario in SCENARIOS {
        let mut session = crate::pass(scenario.script);
        println!("{}", scenario.name);
        checked_transcript(&session);
        send(&mut session, 1, NodeId(1), Request::put("mine", "1"));
        checked_transcript(&session);
    }
}

#[test]
fn action_during_a_chosen_election_is_scheduled_before_it() {
    let mut session = play("start 5 members named A B C D E\nelect B\ncrash B\nelect D");
    let crashed_at = session.last_action().unwrap().time;
    session.seek(crashed_at.after(160_000));
    session.act(Action::Crash { member: NodeId(1) }).unwrap();
    assert_script(
        &session,
        "start 5 members named A B C D E; elect B # crash B; after 160ms crash A; elect D; wait 100ms",
    );
}

#[test]
fn chosen_election_that_the_user_has_prevented_becomes_a_wait() {
    let mut session = play("start 3 members named A B C\nelect B\ncrash B\nelect C");
    session.seek(session.last_action().unwrap().time.after(50_000));
    session.act(Action::Crash { member: NodeId(3) }).unwrap();
    assert_script(
        &session,
        "start 3 members named A B C; elect B # crash B; wait 50ms # crash C; wait 300ms",
    );
}

#[test]
fn member_that_wins_the_same_term_on_a_new_disk_is_elected_again() {
    let session =
        play("start 1 member\nelect infra1\ncrash infra1\nwipe infra1\nstart-kubeadm infra1");
    let transcript = checked_transcript(&session);
    assert_eq!(transcript.steps[0].last().unwrap(), "elect controlplane");
}

#[test]
fn election_long_after_the_last_action_is_included() {
    let session = play("start 3 members\nelect infra1\nlose 45% infra1 -> all\nwait 120s");
    let leaders = |session: &Session| crate::role_changes(session, Role::Leader);
    assert!(leaders(&session).len() > 1);
    checked_transcript(&session);
}

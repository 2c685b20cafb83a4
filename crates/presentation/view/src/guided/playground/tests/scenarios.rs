//! Playground scenario tests: writes, crashes, partitions, playback speed and the rewind track.

use super::*;
use crate::diagrams::replication;
use crate::model::replication::{MeterState, MeterSubject};
use quorum_cluster::{Links, Workload};
use quorum_raft::Index;

#[test]
fn new_cluster_of_any_size_has_a_leader_and_the_first_value_everywhere() {
    for size in CLUSTER_SIZES {
        let mut fixture = Fixture::new(size);
        let replication = fixture.replication();
        let values = replication.values.iter().map(|it| it.applied.as_deref());
        assert_eq!(values.collect::<Vec<_>>(), vec![Some("joe"); size]);
        assert_eq!(replication.quorum_meters, []);
        assert_eq!(speed(&fixture), SpeedLevel::Idle);
        let button = crash_button(&fixture.session);
        assert!(matches!(button, CrashButton::Crash(_)));
        let card = fixture.card(A);
        assert_eq!((card.input, card.response), ("ann".to_owned(), None));
    }
    let text = Fixture::new(5).status_text();
    assert_eq!(
        text,
        "infra3 is the leader. 5 of 5 members have name = joe."
    );
}

#[test]
fn meter_fills_in_order_of_arrival_and_disappears_after_the_commit() {
    let mut fixture = Fixture::new(5);
    fixture.write(A).unwrap();
    let (mut captions, mut order, mut labels) = (Vec::new(), Vec::new(), Vec::new());
    for _ in 0..60 {
        fixture.session.step();
        if let [meter] = &fixture.replication().quorum_meters[..] {
            assert!(meter.tallies[0].counted_voters.starts_with(&order));
            order = meter.tallies[0].counted_voters.clone();
            captions.push(meter.caption(true));
        }
        let frame = crate::scenes::message_labels::ValueLabeller::new(KEY, false)
            .build_narrated_frame(
                &fixture.session,
                &narrate(&fixture.session),
                &mut Default::default(),
            );
        for label in frame
            .messages_in_flight
            .into_iter()
            .map(|flight| flight.label)
        {
            if !label.is_empty() && !labels.contains(&label) {
                labels.push(label);
            }
        }
    }
    captions.dedup();
    let needs = (0..3).map(|n| format!("{n} of 5 · needs 3"));
    let done = ["Committed at 3 of 5".to_owned()];
    assert_eq!(captions, needs.chain(done).collect::<Vec<_>>());
    assert_eq!(order.len(), 5);
    assert_eq!(order[0], NodeId(3), "the leader's own disk is first");
    assert!(!order[1..].is_sorted(), "arrival differs from id order");
    assert_eq!(labels, ["ann", "✓", "OK"]);
    fixture.session.advance(200_000);
    assert_eq!(fixture.replication().quorum_meters, []);
}

#[test]
fn persisted_write_shows_as_unapplied_and_no_follower_is_stale() {
    let mut fixture = Fixture::new(5);
    fixture.write(A).unwrap();
    let mut shown = Vec::new();
    for _ in 0..60 {
        let values = fixture.replication().values;
        assert!(values.iter().all(|value| !value.is_stale));
        shown.push(values[0].description(KEY));
        fixture.session.step();
    }
    shown.dedup();
    let chip = "name = joe, ann is in the log but not yet applied";
    assert_eq!(shown, ["name = joe", chip, "name = ann"]);
}

#[test]
fn field_keeps_its_value_until_the_response() {
    let mut fixture = Fixture::new(5);
    fixture.clients.set_value(A, "日本".to_owned());
    fixture.write(A).unwrap();
    fixture.step_until_state("日本", WriteState::Committed);
    assert!(fixture.card(A).is_waiting() && fixture.card(A).input == "日本");
    fixture.step_until(|it| !it.card(A).is_waiting());
    assert_eq!(fixture.card(A).input, "ann");
    for expected in ["eve", "max", "liz", "sam", "ida", "ann2"] {
        fixture.write(A).unwrap();
        fixture.session.advance(200_000);
        assert_eq!(fixture.card(A).input, expected);
    }
}

#[test]
fn invalid_write_returns_an_error_and_sends_nothing() {
    let mut fixture = Fixture::new(3);
    for (value, error) in [
        (" ".to_owned(), "Enter a value"),
        ("é".repeat(1_001), "Shorten it"),
    ] {
        fixture.clients.set_value(A, value);
        assert!(fixture.write(A).unwrap_err().contains(error));
    }
    fixture.clients.set_value(A, "é".repeat(1_000));
    fixture.partition();
    let via = fixture.clients.endpoint(A);
    let side = fixture.replication().side_index(via).unwrap();
    for member in fixture.replication().partition_sides[side].members.clone() {
        fixture.crash(member.0);
    }
    assert!(fixture.write(A).unwrap_err().contains("on client A's side"));
    for member in fixture.replication().partition_sides[1 - side]
        .members
        .clone()
    {
        fixture.crash(member.0);
    }
    assert!(fixture.write(B).unwrap_err().contains("Restart a member"));
    fixture.assert_status_starts_with("All members are down");
    assert_eq!(fixture.writes().len(), 1);
}

#[test]
fn client_of_a_crashed_member_moves_within_its_side() {
    let mut fixture = Fixture::new(5);
    fixture.partition();
    fixture.write(B).unwrap();
    assert_eq!(fixture.card(B).pending_endpoint, None);
    fixture.crash(2);
    assert!(fixture.card(B).is_waiting() && fixture.card(B).pending_endpoint.is_some());
    // infra1 is equally near, but on the other side.
    assert_eq!(fixture.clients.endpoint(B), NodeId(3));
}

#[test]
fn partition_button_isolates_any_leader_with_one_client_on_each_side() {
    for size in 2..=9 {
        for leader in (1..=size as u64).map(NodeId) {
            for together in [false, true] {
                let mut fixture = Fixture::new(size);
                if let CrashButton::Crash(old) = crash_button(&fixture.session)
                    && old != leader
                {
                    // Followers refuse to vote while they hear from a leader.
                    let links = Links::Of(old);
                    fixture.act(Action::CutLinks { links });
                    fixture.session.advance(1_000_000);
                    fixture.act(Action::Heal);
                    fixture.act(Action::TimeOutNow { member: leader });
                    fixture.session.advance(200_000);
                }
                if together {
                    fixture.clients.set_endpoint(A, fixture.clients.endpoint(B));
                }
                let leader = fixture.session.world().leader().map(|it| it.id());
                fixture.partition();
                let replication = fixture.replication();
                let side = |member| replication.side_index(member).unwrap();
                let [a, b] = CLIENT_IDS.map(|client| side(fixture.clients.endpoint(client)));
                assert_ne!(a, b);
                if let Some(leader) = leader {
                    assert_eq!(
                        replication.partition_sides[side(leader)].members.len(),
                        size / 2
                    );
                }
                let with_quorum = replication
                    .partition_sides
                    .iter()
                    .filter(|it| it.has_quorum)
                    .count();
                assert_eq!(with_quorum, size % 2);
            }
        }
    }
    let action = partition_action(
        new_cluster(1, Default::default()).world(),
        &mut ClientSettings::new(1),
    );
    assert_eq!(action, None);
}

#[test]
fn sides_are_labelled_by_their_running_members() {
    let titles = |fixture: &Fixture| -> Vec<String> {
        let sides = fixture.replication().partition_sides.into_iter();
        sides
            .map(|side| format!("{}, {}", side.title(), side.can_commit_text()))
            .collect()
    };
    let mut fixture = Fixture::new(5);
    fixture.partition();
    assert_eq!(
        titles(&fixture),
        [
            "Majority: 3 of 5, no leader yet",
            "Minority: 2 of 5, cannot commit"
        ]
    );
    fixture.crash(4);
    assert_eq!(titles(&fixture)[0], "Running here: 2, cannot commit");
    let mut fixture = Fixture::new(4);
    fixture.partition();
    assert_eq!(titles(&fixture), ["Half: 2 of 4, cannot commit"; 2]);
    fixture.crash(1);
    assert_eq!(titles(&fixture)[0], "Running here: 1, cannot commit");
    let mut fixture = Fixture::new(5);
    let links = Links::From(NodeId(1));
    fixture.act(Action::CutLinks { links });
    assert_eq!(titles(&fixture), [""; 0], "a one-way cut has no sides");
}

#[test]
fn writing_on_both_sides_at_once_is_explained_and_never_resent() {
    let mut fixture = Fixture::new(5);
    fixture.partition();
    fixture.write(A).unwrap();
    fixture.write(B).unwrap();
    fixture.step_until_state(
        "ann",
        WriteState::RequestLost(DropCause::CutLinkToLeader(NodeId(3))),
    );
    fixture.assert_status_starts_with("infra5 forwarded ann to infra3, but could not reach it");
    fixture.step_until(|it| it.find_write("bob").persisted_count == 2);
    assert_eq!(fixture.find_write("bob").state_text(), "No majority");
    assert_eq!(
        fixture.replication().quorum_meters[0].state,
        MeterState::NoQuorum
    );

    fixture.step_until(|it| it.session.world().is_write_available());
    assert_eq!(
        fixture.status().retry_client,
        None,
        "the followers don't know the leader yet"
    );
    fixture.session.advance(50_000);
    assert_eq!(fixture.status().retry_client, Some(A));
    let status = fixture.status_text();
    assert!(status.ends_with("is reachable now. **Write again.**"));
    fixture.session.advance(6_000_000);
    let state = fixture.find_write("bob").state_text();
    assert_eq!(state, "Timed out: outcome unknown");
    assert_eq!(fixture.status().retry_client, Some(A));
    assert_eq!(fixture.writes().len(), 3);

    fixture.write(A).unwrap();
    assert_eq!(fixture.status().retry_client, None);
    fixture.step_until(|it| !it.card(A).is_waiting());
    let values = fixture.replication().values;
    let stale = values.iter().filter(|value| value.is_stale);
    assert_eq!(stale.map(|it| it.member.0).collect::<Vec<_>>(), [2, 3]);

    fixture.act(Action::Heal);
    fixture.step_until_state("bob", WriteState::Discarded);
    let overwritten = fixture.replication().overwritten;
    let member = fixture
        .replication()
        .member_value(overwritten[0].member)
        .cloned();
    assert!(member.unwrap().unapplied.unwrap().was_discarded);
    assert_eq!(overwritten[0].index, Index(3));
    assert_eq!(overwritten[0].value.as_deref(), Some("bob"));
    let mut frame = crate::frame(&fixture.session);
    frame.replication = fixture.replication();
    replication::show_values(&mut frame, KEY);
    let shown = &frame.log.rows[overwritten[0].member.0 as usize - 1].cells;
    assert_eq!([&shown[1].label, &shown[2].label], ["joe", "bob"]);
    fixture.session.advance(300_000);
    assert_eq!(fixture.replication().overwritten, []);
    fixture.assert_status_starts_with("The running members' logs match. bob was never committed");
}

#[test]
fn replaced_leader_is_stale_and_each_side_has_a_meter() {
    let mut fixture = Fixture::new(5);
    fixture.partition();
    fixture.write(B).unwrap();
    fixture.session.advance(1_000_000);
    fixture.act(Action::TimeOutNow { member: NodeId(5) });
    fixture.step_until(|it| it.session.world().is_write_available());
    let replication = fixture.replication();
    assert!(replication.member_value(NodeId(3)).unwrap().is_stale_leader);
    let captions = replication
        .quorum_meters
        .iter()
        .map(|meter| meter.caption(true));
    assert_eq!(
        captions.collect::<Vec<_>>(),
        ["3 of 5 · Elected", "2 of 5 · needs 3"]
    );
}

#[test]
fn write_without_a_quorum_commits_after_its_timeout() {
    let mut fixture = Fixture::new(5);
    for member in [1, 2, 4] {
        fixture.crash(member);
    }
    fixture.assert_status_starts_with("**No quorum:** 2 of 5");
    let button = crash_button(&fixture.session);
    assert_eq!(button, CrashButton::Restart(NodeId(4)));
    fixture.write(A).unwrap();
    fixture.step_until_state("ann", WriteState::Indeterminate);
    fixture.restart(4);
    fixture.step_until_state("ann", WriteState::CommittedLate);
    let state = fixture.find_write("ann").state_text();
    assert_eq!(state, "Committed after the timeout");
}

#[test]
fn election_counts_pre_votes_and_then_votes() {
    let mut fixture = Fixture::new(5);
    fixture.crash(3);
    let button = crash_button(&fixture.session);
    assert_eq!(button, CrashButton::Restart(NodeId(3)));
    let values = fixture.replication().values;
    assert_eq!(values[2].applied.as_deref(), Some("joe"));
    let mut subjects = Vec::new();
    while !fixture.session.world().is_write_available() {
        fixture.session.step();
        let meters = fixture.replication().quorum_meters;
        subjects.extend(meters.into_iter().map(|meter| meter.subject));
    }
    subjects.dedup();
    assert_eq!(subjects, [MeterSubject::PreVotes, MeterSubject::Votes]);
    assert!(fixture.status_text().contains("won 3 of 5 votes"));
}

#[test]
fn playback_is_slow_for_messages_and_real_time_for_timeouts() {
    let mut fixture = Fixture::new(5);
    fixture.write(A).unwrap();
    let mut holds = 0;
    while fixture.card(A).is_waiting() {
        let state = SpeedInputs::new(&fixture.session, None);
        let now = fixture.session.now();
        assert_eq!(state.speed(), SpeedLevel::SlowMotion);
        let predicted = state.next_change_time(&fixture.session, 100_000).unwrap();
        fixture.session.step();
        if state.elects_or_commits_by(fixture.session.world()) {
            holds += 1;
            assert!(now < predicted && predicted == fixture.session.now());
        }
    }
    assert_eq!(holds, 1);
    fixture.session.advance(20_000);
    assert_eq!(speed(&fixture), SpeedLevel::Idle);
    fixture.crash(3);
    assert_eq!(speed(&fixture), SpeedLevel::RealTime);
}

#[test]
fn only_the_first_pre_vote_of_a_minority_slows_playback() {
    use SpeedLevel::{Idle, RealTime, SlowMotion};
    let mut fixture = Fixture::new(5);
    for member in [1, 3, 4] {
        fixture.crash(member);
    }
    let (mut speeds, end) = (Vec::new(), fixture.session.now().after(15_000_000));
    while fixture.session.now() < end {
        speeds.push(speed(&fixture));
        fixture.session.step();
    }
    speeds.dedup();
    assert_eq!(speeds, [RealTime, SlowMotion, RealTime, Idle]);
}

#[test]
fn continuous_load_keeps_one_speed_and_never_pauses() {
    let mut fixture = Fixture::new(3);
    let load = Some(Workload::default());
    fixture.act(Action::SetLoad { client: A, load });
    for _ in 0..500 {
        let state = SpeedInputs::new(&fixture.session, None);
        fixture.session.step();
        assert_eq!(state.speed(), SpeedLevel::SlowMotion);
        assert!(!state.elects_or_commits_by(fixture.session.world()));
    }
}

#[test]
fn rewind_track_shows_terms_and_the_outage_between_them() {
    let mut fixture = Fixture::new(5);
    fixture.crash(3);
    fixture.session.advance(3_000_000);
    let bands = EventTrack::new(&fixture.session, None).segments;
    let terms = bands.iter().map(|band| band.term.map(|term| term.0));
    assert_eq!(terms.collect::<Vec<_>>(), [Some(1), Some(2), None]);
    assert!(
        (bands[2].start_percent + bands[2].length_percent - bands[1].start_percent).abs() < 1e-9
    );
}

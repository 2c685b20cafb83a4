//! Runs in which the words used to be wrong, with the right sentences and answers. The oracle checks each of their steps.

use super::random::CheckedRun;
use crate::explanations::inspector::why::{Topic, explain};
use crate::explanations::narrator::EntryNaming;
use crate::explanations::narrator::{Answer, answer, narrate};
use crate::guided::playground::{KEY, WriteTracker};
use crate::model::member_names::Names;
use crate::model::replication::ReplicationView;
use quorum_cluster::{
    Action, Certificates, ClientId, DataChange, Links, OperationId, Packet, Workload,
};
use quorum_raft::{Index, Message, NodeId, Term, VoteRefusal, VoteVerdict};
use quorum_script::{Runner, SCENARIOS, Script};

/// Options under which only the script starts elections.
const MANUAL: &str = "with election 20s..30s pre-vote off check-quorum off";

/// Plays `script` after infra1 has been elected and has replicated `name = joe`.
fn play(members: usize, script: &str) -> CheckedRun {
    CheckedRun::from_script(&format!(
        "start {members} members {MANUAL}\ntime-out infra1\nwait 100ms\nput name joe via infra1\nwait 300ms\n{script}"
    ))
}

fn scenario(name: &str) -> CheckedRun {
    CheckedRun::from_script(SCENARIOS.iter().find(|it| it.name == name).unwrap().script)
}

fn plain(spans: &[crate::TextSpan]) -> String {
    Names::default().plain_text(spans)
}

impl CheckedRun {
    fn sentence(&self) -> String {
        Names::from_world(self.session.world())
            .plain_text(&narrate(&self.session).without_emphasis())
    }

    /// Rewinds to the last sentence that contains `text`, and returns its answer. A newline matches the end.
    #[track_caller]
    fn rewind_to(&mut self, text: &str) -> Answer {
        let mut said = Vec::new();
        for (position, _) in self.claims.iter().rev() {
            self.session.seek_position(*position);
            if (self.sentence() + "\n").contains(text) {
                return answer(&self.session, EntryNaming::Value).unwrap();
            }
            said.push(self.sentence());
        }
        panic!("never said {text}: {said:#?}");
    }

    fn view(&self) -> ReplicationView {
        ReplicationView::new(&self.session, KEY, &mut Default::default())
    }

    fn write_state(&self) -> &'static str {
        crate::test_support::writes(&mut WriteTracker::default(), &self.session)[0].state_text()
    }

    fn side_labels(&self) -> Vec<&'static str> {
        self.view()
            .partition_sides
            .iter()
            .map(|it| it.can_commit_text())
            .collect()
    }

    fn details(&self, topic: Topic) -> String {
        let why = explain(&self.session, topic);
        why.reasons.iter().fold(plain(&why.question), |all, it| {
            all + "\n" + &plain(&it.text)
        })
    }
}

#[test]
fn commit_is_explained_by_overlapping_quorums() {
    let mut run = play(5, "");
    let all = run.rewind_to("A quorum, 3 of 5 members, has acknowledged joe, so it is committed.");
    assert_eq!(
        run.view().quorum_meters[0].tallies[0].counted_voters.len(),
        5
    );
    assert_eq!(plain(&all.overlap.unwrap().label), "First 3 to acknowledge");
    let answer = run.rewind_to("has its OK for joe. The commit needed only 3 of 5 members.");
    assert!(plain(&answer.text).contains("own term (its time as leader)"));
    assert_eq!(plain(&answer.question), "Why are 3 of 5 enough?");
    assert_eq!(answer.rule, "Leader Completeness · Raft paper §5.4");
    assert_eq!(answer.lesson.name, "majority-commit");
    assert_eq!(
        answer.overlap.unwrap().voters[2..],
        run.view().quorum_meters[0].tallies[0].counted_voters[..3]
    );
}

#[test]
fn write_in_all_logs_outlives_its_leader() {
    let mut run = play(
        5,
        "put name ann via infra5\nwait until entry 3 is synced at all\ncrash infra1\nwait 50ms\ntime-out infra2\nwait 200ms",
    );
    run.rewind_to(
        "ann is on 5 of 5 disks. It is not committed yet, but every future leader will have it.",
    );
    run.rewind_to(
        "ann is from term 1, so it commits only with entry 4, which has 2 of the 3 acks needed.",
    );
    let meter = run.view().quorum_meters.remove(0);
    assert_eq!(
        plain(&meter.title(str::to_owned)),
        "Entry 4 acknowledged by:"
    );
    assert_eq!(meter.caption(true), "2 of 5 · needs 3");
    assert_eq!(run.write_state(), "Not committed: earlier term");
    run.rewind_to("A quorum has acknowledged an entry from term 2, so ann is committed with it.");
}

#[test]
fn majority_can_commit_only_once_it_follows_a_leader() {
    let mut run = play(
        5,
        "partition infra1 infra2 | others\nwait 50ms\ntime-out infra3\nwait 200ms",
    );
    assert_eq!(run.side_labels(), ["can commit", "cannot commit"]);
    run.rewind_to("infra3 won 3 of 5 votes: it is the leader of term 2.\n");
    assert_eq!(run.side_labels(), ["has a leader", "cannot commit"]);
    run.rewind_to("The leader, infra1, reaches only 2 of 5 members");
    assert_eq!(run.side_labels(), ["no leader yet", "cannot commit"]);
}

#[test]
fn write_forwarded_into_a_partition_is_dropped_unlike_in_real_etcd() {
    let mut run = play(
        6,
        "partition infra5 infra6 | others\nput name ann via infra6\nwait 100ms",
    );
    let answer = run.rewind_to(
        "infra6 forwarded ann to infra1, but could not reach it. The write was dropped.",
    );
    assert!(plain(&answer.text).contains("In real etcd, TCP retransmits it"));
    let details = run.details(answer.details.unwrap());
    assert!(
        details.starts_with("Why was put name ann lost?") && details.contains("TCP"),
        "{details}"
    );
}

#[test]
fn restarted_member_keeps_its_value_without_a_quorum() {
    let run = play(
        5,
        "crash infra1 infra2 infra3 infra4\nrestart infra2\nwait 1s",
    );
    let value = &run.view().values[1];
    assert_eq!(value.description(KEY), "name = joe");
}

#[test]
fn missing_quorum_is_explained_while_there_is_still_a_leader() {
    for (members, fault, cause) in [
        (
            5,
            "crash infra3 infra4 infra5",
            "Running now: infra1, infra2.",
        ),
        (
            4,
            "partition infra1 infra2 | others",
            "(infra1, infra2) and (infra3, infra4)",
        ),
    ] {
        let answer = play(members, fault).rewind_to("No quorum");
        assert_eq!(plain(&answer.question), "Why is there no quorum?");
        assert!(plain(&answer.text).contains(cause));
        assert_eq!(answer.details, None);
    }
    assert!(
        play(3, "crash all")
            .details(Topic::Leader)
            .contains("No voter is running")
    );
}

#[test]
fn figure_7_narrates_the_repair_and_cites_the_election_restriction() {
    let mut run = scenario("figure-7");
    let answer = run.rewind_to("S7 rejects S1's request: it doesn't have entry 10 from term 6.");
    assert_eq!(answer.rule, "Log Matching · Raft paper §5.3");
    run.rewind_to("After S7's rejection, S1 goes back and retries from entry 4.");
    run.rewind_to("S7 discards its entries 4–11 to match S1's log.");
    let answer = run.rewind_to("denies S1 its vote: its own log is more up to date.");
    assert!(answer.rule.ends_with("§5.4.1"));

    run.session.advance(7_000);
    let mut flights = run.session.world().messages_in_flight();
    let denial = flights.find(|(_, it)| matches!(&*it.payload, Packet::Raft(sent)
        if matches!(sent.message, Message::VoteResponse { verdict: VoteVerdict::Refused(VoteRefusal::LogBehind { .. }) })));
    let why = explain(&run.session, Topic::Message(denial.unwrap().0));
    assert_eq!(why.rule.unwrap().section, "paper §5.4.1");
}

#[test]
fn figure_8_cites_the_rule_for_entries_from_earlier_terms() {
    let answer =
        scenario("figure-8").rewind_to("A majority has y = 1, but it is from term 2, so it");
    scenario("figure-8e").rewind_to("S5 rejects the entries: its entry 2 is from term 3, not 2.");
    assert!(answer.rule.ends_with("§5.4.2, Figure 8"));
}

#[test]
fn entry_from_an_earlier_term_never_waits_for_one_more_ack() {
    let run = CheckedRun::from_script(&format!(
        "start 5 members {MANUAL} rule noop-at-start off\ntime-out infra1\nwait until infra1 leads
        partition infra1 infra2 | others\nput y 1 via infra1\nwait 100ms\ncrash infra1\nheal
        time-out infra2\nwait until infra2 leads\npartition infra2 infra3 | others\nwait 300ms"
    ));
    assert_eq!(
        run.sentence(),
        "y = 1 is from term 1, so it can't commit until infra2 has an entry from term 2."
    );
    assert_eq!(
        run.view().quorum_meters[0].caption(true),
        "2 of 5 · earlier term"
    );
    let details = run.details(Topic::Entry(Index(1), Term(1)));
    assert!(
        details.contains("can't commit an earlier term's entry"),
        "{details}"
    );
}

#[test]
fn write_whose_only_holder_cannot_win_is_not_promised_a_chance() {
    let run = CheckedRun::from_script(&format!(
        "start 5 members {MANUAL} client-timeout 100ms\ntime-out infra2\nwait until entry 1 is committed at all
        partition infra2 | others\nput b 1 via infra2\ntime-out infra1\nwait until infra1 leads
        partition infra1 | infra2 | others\ntime-out infra4\nwait until infra4 leads
        partition infra1 | infra2 | infra5 | others\nwait 200ms\ncrash infra2\nrestart infra2"
    ));
    let details = run.details(Topic::Operation(OperationId(1)));
    assert!(
        details.contains("The write is not committed") && !details.contains("could"),
        "{details}"
    );
}

#[test]
fn split_vote_counts_every_candidate() {
    let mut run = play(
        5,
        "crash infra1\ncut infra2 <-> infra5\ncut infra3 <-> infra4\ntime-out infra2\ntime-out infra4\nwait 100ms",
    );
    run.rewind_to("Split vote in term 2: infra2 has 2, infra4 has 2.");
    let candidates = &run.view().quorum_meters[0].candidates;
    let voters: Vec<_> = candidates
        .iter()
        .map(|it| it.1.counted_voters.clone())
        .collect();
    assert_eq!(voters, [[2, 3].map(NodeId), [4, 5].map(NodeId)]);
}

#[test]
fn learner_does_not_count_in_a_partition() {
    let run = CheckedRun::from_script(
        "start 3 members\ntime-out infra1\nwait 3s\nadd infra4 learner via infra1\nwait until answer\njoin infra4\nwait 1s
        partition infra1 infra2 | infra3 infra4",
    );
    assert!(
        run.sentence()
            .starts_with("infra1 leads the majority side (2 of 3 voters).")
    );
}

#[test]
fn side_with_expired_certificates_cannot_commit() {
    let mut session =
        quorum_timeline::Session::new(quorum_cluster::WorldOptions::with_members(3), 1).unwrap();
    crate::forms::settings::set_up_by_kubeadm(&mut session).unwrap();
    session.advance(2_000_000);
    let ids = [1, 2].map(|machine| {
        let member = session
            .world()
            .member_on_machine(NodeId(machine))
            .unwrap()
            .id();
        let change = DataChange::Certificates(Certificates {
            machine,
            expired: true,
        })
        .into();
        for action in [
            Action::Data { change },
            Action::Crash { member },
            Action::Restart { member },
        ] {
            session.act(action).unwrap();
        }
        member
    });
    session
        .act(Action::Partition {
            groups: vec![vec![ids[0]]],
        })
        .unwrap();
    let run = CheckedRun::new(session);
    assert_eq!(run.side_labels(), ["cannot commit"; 2]);
    assert!(
        run.sentence()
            .starts_with("No quorum: too few members can reach each other.")
    );
}

#[test]
fn commit_is_counted_among_the_voters_of_its_time() {
    let run = CheckedRun::from_script(
        "start 3 members\ntime-out infra1\nwait 3s\nadd infra4 via infra1\nwait until answer\njoin infra4\nwait 3s
        put name joe via infra1\nwait 100ms\nremove infra4 via infra1\nwait 1s",
    );
    assert_eq!(run.session.world().conf_state().voters.len(), 3);
    let put = run
        .session
        .operations()
        .iter()
        .find(|it| it.request().is_some())
        .unwrap();
    let answer = crate::explanations::narrator::answer_for_commit(
        &run.session,
        Topic::Operation(put.id),
        EntryNaming::Value,
    );
    assert_eq!(plain(&answer.unwrap().question), "Why are 3 of 4 enough?");
}

#[test]
fn outage_is_reported_under_heavy_load() {
    let (mut session, leader) = crate::test_support::three_members();
    let load = Some(Workload {
        per_second: 1_000,
        ..Workload::default()
    });
    session
        .act(Action::SetLoad {
            client: ClientId(0),
            load,
        })
        .unwrap();
    session.advance(100_000);
    session
        .act(Action::CutLinks {
            links: Links::To(leader),
        })
        .unwrap();
    session.advance(60_000);
    assert!(
        plain(&narrate(&session).text)
            .ends_with("reaches only 1 of 3 members, which is not a quorum.")
    );
}

#[test]
fn wrong_flag_is_not_explained_as_a_lost_disk() {
    let script = SCENARIOS
        .iter()
        .find(|it| it.name == "mistyped-url")
        .unwrap();
    let (mut session, _) = crate::guided::scenarios::load_recording(script).unwrap();
    while session.world().members().all(|it| it.failure().is_none()) {
        assert!(!session.is_live(), "no member fails to start");
        session.seek_step(session.steps() + 1);
    }
    let text = plain(&answer(&session, EntryNaming::Value).unwrap().text);
    assert!(text.starts_with("Error message: "), "{text}");
}

#[test]
fn repeated_value_is_told_apart_from_the_committed_one() {
    let mut run = play(3, "crash infra1\nput name joe via infra2\nwait 50ms");
    let answer = run.rewind_to("infra2 forwarded joe (attempt 2) to infra1");
    assert_eq!(plain(&answer.question), "Why is joe (attempt 2) lost?");
    let view = play(3, "put name joe via infra1\nwait 20ms").view();
    assert_eq!(
        plain(&view.quorum_meters[0].title(str::to_owned)),
        "Acks: joe (attempt 2)"
    );
}

#[test]
fn retry_mentions_real_etcd_only_for_a_partition() {
    for (fault, is_partition) in [("crash infra1", false), ("partition infra1 | others", true)] {
        let script =
            format!("{fault}\nput name ann via infra2\nwait 50ms\ntime-out infra3\nwait 300ms");
        let answer = play(3, &script).rewind_to("Write again.");
        assert_eq!(plain(&answer.text).contains("partition"), is_partition);
    }
}

#[test]
fn commit_meter_leaves_a_side_that_cannot_commit() {
    let meters = |side| {
        let script = format!("put name ann via infra1\nwait 60ms\npartition {side} | others");
        play(5, &script).view().quorum_meters.len()
    };
    assert_eq!((meters("infra1 infra2"), meters("infra4 infra5")), (0, 1));
}

#[test]
fn unanswered_pre_vote_gives_way_to_one_in_progress() {
    let healed = "start 5 members with election 20s..30s\npartition infra1 infra2 | others\ntime-out infra1\nwait 200ms\nheal";
    let sentence = CheckedRun::from_script(healed).sentence();
    assert!(sentence.starts_with("There is no leader."), "{sentence}");
    let run = CheckedRun::from_script(&format!("{healed}\ntime-out infra4\nwait 1ms"));
    assert_eq!(run.view().quorum_meters[0].leader_or_candidate, NodeId(4));
}

#[test]
fn running_voters_are_counted_on_their_side() {
    let view = play(5, "partition infra1 infra2 | others\ncrash infra5").view();
    let side = &view.partition_sides[0];
    assert_eq!(side.title(), "Running here: 2");
    assert_eq!(
        [side.majority_label(), &side.voter_count_text()],
        ["Too few", "2 up"]
    );
}

#[test]
fn write_in_flight_from_a_crashed_leader_does_not_lack_a_majority() {
    let run = play(5, "put name ann via infra1\nwait 8ms\ncrash infra1");
    assert_eq!(run.write_state(), "Not committed");
}

#[test]
fn write_forwarded_to_a_former_leader_names_that_cause() {
    let mut run = play(
        3,
        "crash infra1\nrestart infra1\nput name ann via infra2\nwait 50ms",
    );
    assert_eq!(run.write_state(), "Lost: forwarded to a former leader");
    let answer = run.rewind_to("ann was forwarded to infra1, which was no longer the leader.");
    assert!(plain(&answer.text).contains("infra1 knew of no leader"));
}

#[test]
fn entry_that_a_new_leader_holds_back_is_only_appended() {
    let mut run = play(
        3,
        "crash infra1\ntime-out infra2\nwait until infra2 leads\nput name ann via infra2\nwait 100ms",
    );
    run.rewind_to("infra2 has appended ann. It has 1 of the 2");
    run.rewind_to("infra2 appends and sends ann. It has 1 of the 2");
}

#[test]
fn crash_of_a_waiting_member_is_not_blamed_on_the_missing_leader() {
    let state = |fault| {
        play(
            3,
            &format!(
                "crash all\nrestart infra2\nput name ann via infra2\nwait 50ms\n{fault}\nwait 10s"
            ),
        )
        .write_state()
    };
    assert_eq!(state(""), "Lost: no leader");
    assert_eq!(state("crash infra2"), "Lost: never reached a leader");
}

#[test]
fn pre_vote_for_a_used_term_is_explained_as_a_question() {
    let mut run = CheckedRun::from_script(
        "start 3 members with election 20s..30s\npartition infra3 | others\ntime-out infra1\nwait until infra1 leads\ncrash infra1 infra2\nwait 50ms\nrestart infra2\nheal\ntime-out infra3\nwait 50ms",
    );
    let answer = run.rewind_to("infra2 denies infra3 its pre-vote");
    assert!(
        plain(&answer.text).starts_with("infra3 asked whether infra2 would vote for it in term 1.")
    );
}

#[test]
fn rejected_request_without_entries_is_not_called_entries() {
    let mut run = play(
        3,
        "crash infra3\nput name ann via infra1\nwait 100ms\nrestart infra3\nwait 300ms",
    );
    let answer =
        run.rewind_to("infra3 rejects infra1's request: it doesn't have entry 3 from term 1.");
    assert!(plain(&answer.text).contains("carries no entries"));
}

#[test]
fn restored_member_is_not_stale() {
    let script = "start 1 member\nwait until leader\nput name joe via infra1\nwait 100ms\n\
        snapshot save /root/backup.db via infra1\nwait 100ms\nput name ann via infra1\nwait 100ms\n\
        snapshot restore /root/backup.db to /var/lib/restored\ncrash infra1\n\
        start-kubeadm infra1 at /var/lib/restored\nwait until leader\nwait 300ms";
    // The oracle doesn't support restores.
    let script = Script::parse(script).unwrap();
    let mut session = script.session(None).unwrap();
    Runner::new(script).run(&mut session);
    let value = &ReplicationView::new(&session, KEY, &mut Default::default()).values[0];
    assert_eq!(
        (value.applied.as_deref(), value.is_stale),
        (Some("joe"), false)
    );
}

#[test]
fn write_on_one_of_two_members_is_not_called_durable() {
    let mut run = play(2, "crash infra2\nput name ann via infra1\nwait 100ms");
    assert_eq!(
        run.sentence(),
        "infra1 cannot commit ann: it reaches only 1 of 2 members. It has 1 of 2 acks."
    );
    let text = plain(&run.rewind_to("cannot commit").text);
    assert!(text.contains("So ann is not committed") && !text.contains("Enough"));
}

#[test]
fn delete_says_whether_there_was_a_key() {
    let mut run = play(
        3,
        "delete name via infra2\nwait 300ms\ndelete city via infra2\nwait 100ms",
    );
    run.rewind_to("has acknowledged del name, so it is committed");
    run.rewind_to("has its OK: del name is committed, and has deleted the key.");
    let answer = run.rewind_to("has its OK: del city is committed, but there was no such key.");
    assert!(plain(&answer.text).contains("even a delete"));
}

#[test]
fn answer_for_a_missing_key_is_about_that_key() {
    let answer = play(3, "get city via infra2\nwait 100ms").rewind_to("found no key city");
    assert!(plain(&answer.text).contains("either never created city, or deleted it again"));
}

#[test]
fn dropped_message_is_named_by_its_content_and_a_timeout_stays_to_be_asked_about() {
    for (wait, expected, later) in [
        (
            "1ms",
            "The message with bob from client A to infra2 was dropped.",
            "gives up on bob",
        ),
        (
            "9ms",
            "The message with bob from infra2 to infra1 was dropped.",
            "gives up on bob",
        ),
        (
            "20ms",
            "The message with bob from infra1 to infra3 was dropped.",
            "has its OK",
        ),
    ] {
        let mut run = play(
            3,
            &format!("wait 55ms\nput name bob via infra2\nwait {wait}"),
        );
        let (flight, _) = run.session.world().messages_in_flight().last().unwrap();
        run.session.act(Action::DropMessage { flight }).unwrap();
        assert_eq!(run.sentence(), expected);
        assert!(answer(&run.session, EntryNaming::Value).is_some());
        while run.session.world().pending_operations().next().is_some() {
            run.session.step();
        }
        run.session.advance(400_000);
        assert!(run.sentence().contains(later), "{}", run.sentence());
    }
}

#[test]
fn first_commit_is_reported_as_long_as_later_ones_but_the_playground_starts_idle() {
    for earlier in ["", "put name bob via infra1\nwait 300ms\n"] {
        let sentence = play(3, earlier).sentence();
        assert!(sentence.contains("has its OK"), "{sentence}");
        assert!(narrate(&play(3, &format!("{earlier}wait 400ms")).session).is_steady);
    }
    for members in crate::guided::playground::CLUSTER_SIZES {
        assert!(
            narrate(&crate::guided::playground::new_cluster(
                members,
                Default::default()
            ))
            .is_steady
        );
    }
}

#[test]
fn timeout_replaces_the_sentence_about_an_earlier_commit() {
    let run = CheckedRun::from_script(&format!(
        "start 3 members {MANUAL} client-timeout 400ms client-retries off
        time-out infra1
        wait 100ms
        put name joe via infra2
        wait until log has put name joe at infra1
        crash infra2
        wait until answer fails and value name = joe at running within 2s
        wait 50ms"
    ));
    let sentence = run.sentence();
    assert!(sentence.contains("gives up on joe"), "{sentence}");
}

#[test]
fn restart_that_ends_the_history_of_given_logs_is_not_reported() {
    let start = "start logs 1 1 2 2 / 1 1 3 / 1 1 3";
    let run = CheckedRun::from_script(start);
    assert!(run.sentence().starts_with("There is no leader."));
    let run = CheckedRun::from_script(&format!("{start}\ncrash S2\nrestart S2"));
    assert!(run.sentence().starts_with("S2 has restarted"));
}

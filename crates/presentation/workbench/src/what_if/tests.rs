//! Tests of what-if comparisons: replaying actions under different settings, metrics and reports.

use super::*;
use crate::test_support::{run_with_leader, send, stale_read_session};
use crate::topology::{Arrangement, Placement};
use quorum_cluster::{
    Action, ClientId, ClientSubcommand, Links, Program, WatchRequest, Workload, default_client_url,
};
use quorum_kv::Request;
use quorum_raft::rules::{Rule, Rules};
use quorum_script::{Runner, SCENARIOS, Script};

/// Returns a run in which the leader crashes and restarts, with a write while it is down.
fn leader_crash_session(members: usize) -> Session {
    let (mut session, leader) = run_with_leader(WorldOptions::with_members(members));
    let other = session.world().members().map(|member| member.id());
    let other = { other }.find(|id| *id != leader).unwrap();
    session.act(Action::Crash { member: leader }).unwrap();
    send(&mut session, 0, other, Request::put("name", "joe"));
    session.advance(4_000_000);
    session.act(Action::Restart { member: leader }).unwrap();
    session.advance(2_000_000);
    session
}

fn compare_with(session: &Session, change: impl FnOnce(&mut WorldOptions), seeds: usize) -> WhatIf {
    let mut options = session.options().clone();
    change(&mut options);
    let mut what_if = WhatIf::new(session, &options, session.seed()).unwrap();
    what_if.set_seed_count(seeds);
    while what_if.has_remaining_seeds() {
        what_if.advance(1_000);
    }
    what_if
}

/// Returns a settings change that multiplies the election timeout by `factor`.
fn slower_elections(factor: u64) -> impl FnOnce(&mut WorldOptions) {
    move |options| {
        options.raft.election_timeout *= factor;
        options.raft.election_timeout_max *= factor;
    }
}

fn find_row(report: &ComparisonReport, metric: Metric) -> Option<&ComparisonRow> {
    report.rows.iter().find(|row| row.metric == metric)
}

fn first_seed_values(what_if: &WhatIf, metric: Metric) -> [u64; 2] {
    let both = what_if.metrics_by_seed[&0].as_ref();
    let both = both.unwrap_or_else(|| panic!("{}", what_if.report().summary));
    let first = |side: usize| both[side].get(metric).unwrap();
    [first(0), first(1)]
}

#[test]
fn longer_election_timeout_increases_downtime() {
    let session = leader_crash_session(5);
    let what_if = compare_with(&session, slower_elections(3), 1);
    let [baseline, variant] = first_seed_values(&what_if, Metric::Downtime);
    assert!(variant > baseline * 2, "{baseline} {variant}");
    let report = what_if.report();
    let changed = ["Elections, election timeout (ms): 450 instead of 150"];
    assert_eq!(report.changes, changed, "the form has one field for it");
    let summary = &report.summary;
    assert!(summary.contains(" instead of "), "{summary}");
    assert_eq!(report.rejected, None);
    assert_eq!(report.seed_progress, (1, 1));
}

#[test]
fn leader_crash_waits_for_variant_to_elect_a_leader() {
    let (mut session, member) = run_with_leader(WorldOptions::with_members(3));
    session.act(Action::Crash { member }).unwrap();
    session.advance(5_000_000);
    let what_if = compare_with(&session, slower_elections(10), 3);
    for [baseline, variant] in what_if.metrics_by_seed.values().flatten() {
        assert_eq!(baseline.get(Metric::Elections), Some(2));
        assert_eq!(variant.get(Metric::Elections), Some(2));
        let [baseline, variant] =
            [baseline, variant].map(|metrics| metrics.get(Metric::Downtime).unwrap());
        assert!(variant > 4 * baseline, "{baseline} {variant}");
    }
    assert!(what_if.report().delay_note.is_some());
}

#[test]
fn downtime_excludes_the_first_election() {
    let (mut session, leader) = run_with_leader(WorldOptions::with_members(3));
    session.advance(1_000_000);
    session.act(Action::Crash { member: leader }).unwrap();
    session.advance(1_000_000);
    let what_if = compare_with(&session, slower_elections(4), 1);
    let [baseline, variant] = first_seed_values(&what_if, Metric::Downtime);
    // The session's own outages agree.
    let outages = session.summary().outages().iter();
    let lasted: Vec<u64> = outages
        .map(|outage| outage.duration_us(session.now()))
        .collect();
    let [start, _] = first_seed_values(&what_if, Metric::StartupTime);
    assert_eq!(lasted, [start, baseline]);
    assert!(variant > baseline);
    // If no leader is ever elected, the table reports that instead of a downtime.
    let never = |options: &mut WorldOptions| options.network.latency_us = 2_000_000;
    let what_if = compare_with(&session, never, 1);
    let report = what_if.report();
    assert_eq!(find_row(&report, Metric::Downtime), None);
    let startup = find_row(&report, Metric::StartupTime);
    assert_eq!(startup.unwrap().formatted[1], "never");
}

#[test]
fn successfully_retried_request_is_not_counted_as_failed() {
    let (mut session, leader) = run_with_leader(WorldOptions::with_members(3));
    let load = Action::SetLoad {
        client: ClientId(0),
        load: Some(Workload::default()),
    };
    session.act(load).unwrap();
    session.advance(500_000);
    // A member that is down refuses the connection, and the client retries with the next one.
    let follower = session.options().member_ids().find(|id| *id != leader);
    let member = follower.unwrap();
    session.act(Action::Crash { member }).unwrap();
    session.advance(2_000_000);
    let refused = session.branch_operations().iter().filter(|operation| {
        matches!(&operation.returned, Some((_, quorum_cluster::Outcome::Failed(error))) if error.is_definite_failure())
    });
    assert!(refused.count() > 0);
    let what_if = compare_with(&session, |options| options.network.latency_us += 1, 1);
    assert_eq!(first_seed_values(&what_if, Metric::Failed)[0], 0);
}

#[test]
fn leader_crash_targets_the_variant_leader() {
    let session = leader_crash_session(5);
    let crash = session.recording().actions[0].action.clone();
    let what_if = compare_with(&session, |options| options.network.latency_us += 3_000, 20);
    // If a follower crashed, there would be no second election. The first one takes a second at most.
    let runs = &what_if.metrics_by_seed;
    let variants = runs.values().flatten().map(|[_, variant]| variant);
    let crashed = variants.filter(|run| run.get(Metric::Elections) >= Some(2));
    assert_eq!(crashed.count(), runs.len(), "{crash:?}");
}

#[test]
fn run_with_rejected_actions_is_not_compared() {
    let (mut session, _) = run_with_leader(WorldOptions::with_members(5));
    let leader = session.world().leader().unwrap().id();
    let members = session.options().member_ids();
    let others: Vec<_> = members.filter(|id| *id != leader).collect();
    let groups = vec![vec![leader], others.clone()];
    session.act(Action::Partition { groups }).unwrap();
    session.advance(100_000);
    for member in others {
        session.act(Action::Crash { member }).unwrap();
    }
    let report = compare_with(&session, |options| options.members = 3, 1).report();
    assert!(report.summary.contains("2 of 5"), "{}", report.summary);
    assert!(report.summary.contains(" crashes"), "{}", report.summary);
    assert_eq!(report.rows, []);
}

/// Mimics a replayed real incident: leadership is transferred, and the new leader crashes two seconds later.
#[test]
fn replayed_incident_keeps_its_crash_at_any_timeout() {
    let source = "start 3 members seed 7 with heartbeat 100ms election 1000ms..2000ms
        wait until leader within 60s
        move-leader infra3
        wait until leader is infra3 within 60s
        after 2s crash infra3 for 12s
        wait 19s";
    let script = Script::parse(source).unwrap();
    let mut session = script.session(None).unwrap();
    Runner::new(script).run(&mut session);
    session.seek_position(quorum_timeline::Position::START);
    for timeout in [2_000, 3_000, 4_000, 5_000] {
        let change = |options: &mut WorldOptions| {
            options.raft.election_timeout = timeout;
            options.raft.election_timeout_max = 2 * timeout;
        };
        let what_if = compare_with(&session, change, 1);
        let [baseline, variant] = first_seed_values(&what_if, Metric::Downtime);
        assert!(variant > baseline, "{timeout}: {baseline} {variant}");
    }
}

#[test]
fn stalled_majority_disks_count_as_downtime() {
    let (mut session, leader) = run_with_leader(WorldOptions::with_members(3));
    let followers = session.options().member_ids().filter(|id| *id != leader);
    let followers: Vec<_> = followers.collect();
    for member in followers.clone() {
        session.act(Action::StallDisk { member }).unwrap();
    }
    session.advance(50_000);
    for member in followers {
        session.act(Action::ResumeDisk { member }).unwrap();
    }
    session.advance(1_000_000);
    let what_if = compare_with(&session, |options| options.network.latency_us += 1, 1);
    let [baseline, _] = first_seed_values(&what_if, Metric::Downtime);
    assert_eq!(baseline, 50_000);
}

/// Returns the run of Figure 8 of the Raft paper, which shows why leaders only commit entries of their own term.
fn figure_8_session() -> Session {
    let scenario = SCENARIOS.iter().find(|entry| entry.name == "figure-8");
    let script = Script::parse(scenario.unwrap().script).unwrap();
    let mut session = script.session(None).unwrap();
    Runner::new(script).run(&mut session);
    session
}

fn disable_commit_own_term(options: &mut WorldOptions) {
    options.raft.rules = options.raft.rules.without(Rule::CommitOwnTerm);
}

#[test]
fn violations_are_listed_in_order_and_link_to_their_moment() {
    let session = figure_8_session();
    let what_if = compare_with(&session, disable_commit_own_term, 1);
    let report = what_if.report();
    let titles = report.violations.iter().map(|violated| &violated.title[..]);
    assert_eq!(
        titles.collect::<Vec<_>>(),
        [
            "Leader Completeness is violated",
            "Match Index Accuracy is violated",
            "State Machine Safety is violated"
        ]
    );
    for violated in &report.violations {
        let [link] = &violated.links[..] else {
            panic!("only the variant should violate it: {violated:?}");
        };
        assert_eq!(link.label, "in the other run:");
        assert_eq!(link.moment.position_in(&session), None);
        let variant = what_if.violation_session(link.moment).unwrap();
        assert_eq!(link.text, names::format_seconds(variant.now()));
        let checker = variant.checker();
        assert!(checker.count(link.moment.violation.property).violated > 0);
        // One step earlier, the property still held.
        let mut before = variant.clone();
        before.seek_step(variant.steps() - 1);
        let count = before.checker().count(link.moment.violation.property);
        assert_eq!(count.violated, 0);
    }
}

#[test]
fn actions_wait_for_a_leader_only_if_there_is_none() {
    // The script acts as soon as the first leader is elected, and the variant elects its leader at the same time.
    let report = compare_with(&figure_8_session(), disable_commit_own_term, 1).report();
    assert_eq!(report.delay_note, None);
    assert!(!find_row(&report, Metric::StartupTime).unwrap().differs);
}

#[test]
fn violation_only_in_baseline_is_reported() {
    let mut session = stale_read_session();
    let what_if = compare_with(&session, |options| options.raft.rules = Rules::all(), 1);
    let report = what_if.report();
    assert!(!report.violations.is_empty());
    for violated in &report.violations {
        let [link] = &violated.links[..] else {
            panic!("only the baseline should violate it: {violated:?}");
        };
        assert_eq!(link.label, "in this run:");
        let at = link.moment.position_in(&session).unwrap();
        assert_eq!(link.text, names::format_seconds(at.time));
    }
    // After the user edits the run, the moment still refers to the run as it was.
    let moment = report.violations[0].links[0].moment;
    session.seek(quorum_sim::SimTime(1_000_000));
    session.act(Action::Heal).unwrap_err();
    let member = quorum_raft::NodeId(1);
    session.act(Action::Crash { member }).unwrap();
    assert_eq!(moment.position_in(&session), None);
    let then = what_if.violation_session(moment).unwrap();
    assert_eq!(checks::violated_properties(&then)[0], moment.violation);
}

#[test]
fn violation_over_many_seeds_reports_run_count() {
    let session = figure_8_session();
    let what_if = compare_with(&session, disable_commit_own_term, 12);
    let report = what_if.report();
    let seeds = |property| {
        let runs = what_if.metrics_by_seed.iter();
        let runs = runs.filter_map(|(seed, both)| Some((*seed, both.as_ref()?)));
        let breaks = move |both: &[RunMetrics; 2]| {
            both[1].violations().any(|found| found.property == property)
        };
        runs.filter(|(_, both)| breaks(both))
            .map(|(seed, _)| seed)
            .collect::<Vec<u64>>()
    };
    let compared = what_if.metrics_by_seed.values().flatten().count();
    for violated in &report.violations {
        let link = &violated.links[0];
        let seeds = seeds(link.moment.violation.property);
        assert_eq!(link.text, format!("in {} of {compared} runs", seeds.len()));
        let variant = what_if.violation_session(link.moment).unwrap();
        assert_eq!(variant.seed(), session.seed() + seeds[0]);
        assert!(checks::violated_properties(&variant).contains(&link.moment.violation));
    }
    // Workers produce the same report.
    let mut shared = compare_with(&session, disable_commit_own_term, 1);
    shared.set_seed_count(12);
    for task in shared.worker_tasks(2) {
        WhatIf::run_task(&task, &mut |json| shared.add_result(&json)).unwrap();
    }
    assert_eq!(shared.report(), report);
}

#[test]
fn custom_election_timeout_range_reports_both_bounds() {
    let session = leader_crash_session(3);
    let change = |max| {
        let mut options = session.options().clone();
        options.raft.election_timeout += 100;
        options.raft.election_timeout_max = max;
        let what_if = WhatIf::new(&session, &options, session.seed()).unwrap();
        what_if.report().changes.len()
    };
    assert_eq!(change(5_000), 2);
}

#[test]
fn identical_or_invalid_settings_are_rejected() {
    let session = leader_crash_session(3);
    let options = session.options().clone();
    let same = WhatIf::new(&session, &options, session.seed());
    assert_eq!(same.unwrap_err(), tr!("what-if.same"));
    let mut invalid = options.clone();
    invalid.raft.heartbeat_interval = invalid.raft.election_timeout + 1;
    assert!(WhatIf::new(&session, &invalid, 1).is_err());
    let reseeded = WhatIf::new(&session, &options, session.seed() + 1).unwrap();
    assert_eq!(reseeded.report().changes.len(), 1);
}

#[test]
fn variant_session_opens_at_the_same_time() {
    let mut session = leader_crash_session(3);
    let what_if = compare_with(&session, |options| options.network.latency_us *= 2, 1);
    session.seek(quorum_sim::SimTime(1_500_000));
    let other = what_if.variant_session(&session).unwrap();
    assert_eq!(other.now(), session.now());
    assert_eq!(other.end().time, session.end().time);
    assert_eq!(other.recording().actions.len(), 3);
}

#[test]
fn workers_and_main_thread_measure_the_same() {
    let session = leader_crash_session(3);
    let change = |options: &mut WorldOptions| options.raft.pre_vote = !options.raft.pre_vote;
    let serial = compare_with(&session, change, 7);
    let mut shared = compare_with(&session, change, 1);
    shared.set_seed_count(7);
    for task in shared.worker_tasks(3) {
        WhatIf::run_task(&task, &mut |json| shared.add_result(&json)).unwrap();
    }
    assert!(!shared.has_remaining_seeds());
    assert_eq!(serial.metrics_by_seed, shared.metrics_by_seed);
}

#[test]
fn encode_and_decode_round_trip() {
    let session = leader_crash_session(3);
    let mut what_if = compare_with(&session, |options| options.disk.sync_us *= 9, 1);
    what_if.set_seed_count(MAX_SEEDS);
    let again = WhatIf::decode(&session, &what_if.encode()).unwrap();
    assert_eq!(again.settings_by_side, what_if.settings_by_side);
    assert_eq!(again.seed_count, MAX_SEEDS);
    assert!(WhatIf::decode(&session, "7,nonsense").is_err());
}

#[test]
fn unanswered_requests_count_towards_latency() {
    let (mut session, leader) = run_with_leader(WorldOptions::with_members(3));
    send(&mut session, 0, leader, Request::put("name", "joe"));
    session.advance(100_000);
    let others = session.options().member_ids().filter(|id| *id != leader);
    for member in others.collect::<Vec<_>>() {
        session.act(Action::Crash { member }).unwrap();
    }
    send(&mut session, 0, leader, Request::put("name", "ann"));
    session.advance(9_000_000);
    let metrics = RunMetrics::measure(&session, &metrics::MessageCounter::default());
    assert_eq!(metrics.get(Metric::IndeterminateWrites), Some(1));
    let (slowest, p99) = (metrics.get(Metric::MaxLatency), metrics.get(Metric::P99));
    assert!(slowest > Some(1_000_000), "{metrics:?}");
    assert_eq!(p99, slowest, "one of two is over 1 %");
}

#[test]
fn member_count_is_fixed_after_launch_with_flags() {
    let mut session = Session::new(WorldOptions::with_members(5), 7).unwrap();
    let plan = Placement::from_arrangement(Arrangement::World, 5);
    plan.apply_to_session(&mut session).unwrap();
    session.advance(9_000_000);
    let mut others = session.options().clone();
    others.members = 3;
    let fewer = WhatIf::new(&session, &others, session.seed());
    assert_eq!(fewer.unwrap_err(), tr!("what-if.flags"));
    others.members = 5;
    others.disk.sync_us *= 2;
    assert!(WhatIf::new(&session, &others, session.seed()).is_ok());
}

#[test]
fn only_writes_have_an_unknown_outcome() {
    let mut options = WorldOptions::with_members(3);
    options.raft.check_quorum = false;
    let (mut session, leader) = run_with_leader(options);
    let reads = Workload {
        reads: 100,
        swaps: 0,
        ..Workload::default()
    };
    let load = Action::SetLoad {
        client: ClientId(0),
        load: Some(reads),
    };
    session.act(load).unwrap();
    let links = Links::To(leader);
    session.act(Action::CutLinks { links }).unwrap();
    session.advance(5_000_000);
    let what_if = compare_with(&session, |options| options.network.latency_us += 1, 1);
    assert_eq!(
        first_seed_values(&what_if, Metric::IndeterminateWrites),
        [0, 0]
    );
    let [failed, _] = first_seed_values(&what_if, Metric::Failed);
    assert!(failed > 10, "{failed}");
    // Failed reads still count towards latency.
    let [longest, _] = first_seed_values(&what_if, Metric::MaxLatency);
    assert_eq!(longest, session.options().client_timeout_us);
}

#[test]
fn write_with_unknown_outcome_may_take_effect() {
    let mut options = WorldOptions::with_members(3);
    options.raft.check_quorum = false;
    let (mut session, leader) = run_with_leader(options);
    // The entry reaches all members, but their acknowledgements never reach the leader.
    send(&mut session, 0, leader, Request::put("name", "joe"));
    let links = Links::To(leader);
    session.act(Action::CutLinks { links }).unwrap();
    session.advance(5_000_000);
    let what_if = compare_with(&session, |options| options.network.latency_us += 1, 1);
    assert_eq!(
        first_seed_values(&what_if, Metric::IndeterminateWrites),
        [1, 1]
    );
    let expected =
        "Of the writes with unknown outcome, 1 took effect in this run and 1 in the other.";
    assert_eq!(
        what_if.report().indeterminate_writes_note.as_deref(),
        Some(expected)
    );
}

#[test]
fn watch_is_excluded_from_latency() {
    let (mut session, leader) = run_with_leader(WorldOptions::with_members(3));
    let watch = ClientSubcommand::Watch(vec![WatchRequest::default()]);
    let watch = Action::Run {
        client: ClientId(1),
        program: Box::new(Program::new(vec![default_client_url(leader)], watch)),
        typed: "etcdctl watch name".to_owned(),
    };
    session.act(watch).unwrap();
    send(&mut session, 0, leader, Request::put("name", "joe"));
    session.advance(9_000_000);
    let run = session.world().programs().next().unwrap().run;
    session.act(Action::Interrupt { run }).unwrap();
    session.advance(1_000_000);
    let what_if = compare_with(&session, |options| options.network.latency_us += 1, 1);
    assert!(first_seed_values(&what_if, Metric::MaxLatency)[0] < 100_000);
    assert_eq!(
        first_seed_values(&what_if, Metric::IndeterminateWrites),
        [0, 0]
    );
}

#[test]
fn variant_keeps_the_etcd_version() {
    let version = quorum_cluster::EtcdVersion::V3_6;
    let mut session =
        Session::with_etcd_version(WorldOptions::with_members(3), 1, version).unwrap();
    session.advance(2_000_000);
    let what_if = compare_with(&session, slower_elections(2), 1);
    assert_eq!(what_if.schedule.len(), 0);
    let variant = what_if.variant_session(&session).unwrap();
    assert_eq!(variant.etcd_version(), version);
}

use super::*;
use crate::places::{Arrangement, Plan};
use crate::trial::{ask, elected, stale};
use quorum_cluster::{
    Action, ClientId, ClientSubcommand, Links, Program, WatchRequest, Workload, default_client_url,
};
use quorum_kv::Request;
use quorum_raft::rules::{Rule, Rules};
use quorum_script::{Runner, SCENARIOS, Script};

/// The leader crashes and comes back, and somebody writes meanwhile.
fn crash(members: usize) -> Session {
    let (mut session, leader) = elected(WorldOptions::with_members(members));
    let other = session.world().members().map(|member| member.id());
    let other = { other }.find(|id| *id != leader).unwrap();
    session.act(Action::Crash { member: leader }).unwrap();
    ask(&mut session, 0, other, Request::put("name", "joe"));
    session.advance(4_000_000);
    session.act(Action::Restart { member: leader }).unwrap();
    session.advance(2_000_000);
    session
}

fn other(session: &Session, change: impl FnOnce(&mut WorldOptions), seeds: usize) -> WhatIf {
    let mut options = session.options().clone();
    change(&mut options);
    let mut what_if = WhatIf::new(session, &options, session.seed()).unwrap();
    what_if.want(seeds);
    while what_if.has_more() {
        what_if.go_on(1_000);
    }
    what_if
}

fn measured(what_if: &WhatIf, figure: Figure) -> [u64; 2] {
    let both = what_if.measured[&0].as_ref();
    let both = both.unwrap_or_else(|| panic!("{}", what_if.found().sentence));
    let first = |side: usize| both[side].get(figure).unwrap();
    [first(0), first(1)]
}

#[test]
fn a_longer_election_timeout_leaves_the_cluster_without_a_leader_for_longer() {
    let session = crash(5);
    let what_if = other(
        &session,
        |options| {
            options.raft.election_timeout *= 3;
            options.raft.election_timeout_max *= 3;
        },
        1,
    );
    let [here, there] = measured(&what_if, Figure::Leaderless);
    assert!(there > here * 2, "{here} {there}");
    let found = what_if.found();
    let changed = ["Elections, election timeout (ms): 450 instead of 150"];
    assert_eq!(found.changes, changed, "the form has one field for it");
    assert!(
        found.sentence.contains(" instead of "),
        "{}",
        found.sentence
    );
    assert_eq!(found.refused, None);
    assert_eq!(found.runs, (1, 1));
}

#[test]
fn the_crash_of_the_leader_waits_for_a_leader_of_the_other_cluster() {
    let (mut session, member) = elected(WorldOptions::with_members(3));
    session.act(Action::Crash { member }).unwrap();
    session.advance(5_000_000);
    let slower = |options: &mut WorldOptions| {
        options.raft.election_timeout *= 10;
        options.raft.election_timeout_max *= 10;
    };
    let what_if = other(&session, slower, 3);
    for [here, there] in what_if.measured.values().flatten() {
        assert_eq!(here.get(Figure::Elections), Some(2));
        assert_eq!(there.get(Figure::Elections), Some(2));
        let [here, there] = [here, there].map(|figures| figures.get(Figure::Leaderless).unwrap());
        assert!(there > 4 * here, "{here} {there}");
    }
    assert!(what_if.found().delayed.is_some());
}

#[test]
fn only_a_cluster_that_had_a_leader_is_without_one() {
    let (mut session, leader) = elected(WorldOptions::with_members(3));
    session.advance(1_000_000);
    session.act(Action::Crash { member: leader }).unwrap();
    session.advance(1_000_000);
    let slower = |options: &mut WorldOptions| {
        options.raft.election_timeout *= 4;
        options.raft.election_timeout_max *= 4;
    };
    let what_if = other(&session, slower, 1);
    let [here, there] = measured(&what_if, Figure::Leaderless);
    // The run itself says the same.
    let outages = session.summary().outages().iter();
    let lasted: Vec<u64> = outages.map(|it| it.duration_us(session.now())).collect();
    let [start, _] = measured(&what_if, Figure::Founding);
    assert_eq!(lasted, [start, here]);
    assert!(there > here);
    // If there never is a leader, the table says that, and no time.
    let never = |options: &mut WorldOptions| options.network.latency_us = 2_000_000;
    let what_if = other(&session, never, 1);
    let found = what_if.found();
    assert!(
        found
            .rows
            .iter()
            .all(|row| row.figure != Figure::Leaderless)
    );
    let founding = found.rows.iter().find(|row| row.figure == Figure::Founding);
    assert_eq!(founding.unwrap().written[1], "never");
}

#[test]
fn a_request_that_was_asked_again_with_success_was_not_refused() {
    let (mut session, leader) = elected(WorldOptions::with_members(3));
    let load = Action::SetLoad {
        client: ClientId(0),
        load: Some(Workload::default()),
    };
    session.act(load).unwrap();
    session.advance(500_000);
    // A member that is down refuses the request, and the client asks the next one.
    let follower = session.options().member_ids().find(|id| *id != leader);
    let member = follower.unwrap();
    session.act(Action::Crash { member }).unwrap();
    session.advance(2_000_000);
    let refused = session.branch_operations().iter().filter(|operation| {
        matches!(&operation.returned, Some((_, quorum_cluster::Outcome::Failed(error))) if error.is_definite_failure())
    });
    assert!(refused.count() > 0);
    let what_if = other(&session, |options| options.network.latency_us += 1, 1);
    assert_eq!(measured(&what_if, Figure::Failed)[0], 0);
}

#[test]
fn whoever_leads_there_is_the_one_that_crashes() {
    let session = crash(5);
    let led = session.recording().actions[0].action.clone();
    let what_if = other(&session, |options| options.network.latency_us += 3_000, 20);
    // If a follower crashed, there would be no second election. The first one takes a second at most.
    let runs = &what_if.measured;
    let crashed = runs
        .values()
        .flatten()
        .filter(|[_, run]| run.get(Figure::Elections) >= Some(2));
    assert_eq!(crashed.count(), runs.len(), "{led:?}");
}

#[test]
fn a_run_in_which_not_everything_can_be_repeated_is_not_compared() {
    let (mut session, _) = elected(WorldOptions::with_members(5));
    let led = session.world().leader().unwrap().id();
    let others: Vec<_> = session
        .options()
        .member_ids()
        .filter(|id| *id != led)
        .collect();
    let groups = vec![vec![led], others.clone()];
    session.act(Action::Partition { groups }).unwrap();
    session.advance(100_000);
    for member in others {
        session.act(Action::Crash { member }).unwrap();
    }
    let found = other(&session, |options| options.members = 3, 1).found();
    assert!(found.sentence.contains("2 of 5"), "{}", found.sentence);
    assert!(found.sentence.contains(" crashes"), "{}", found.sentence);
    assert_eq!(found.rows, []);
}

/// The incident of a real cluster, as it is played again: the leader is chosen, and crashes two seconds later.
#[test]
fn a_played_incident_is_compared_with_its_crash_at_any_timeout() {
    let story = "start 3 members seed 7 with heartbeat 100ms election 1000ms..2000ms
        wait until leader within 60s
        move-leader infra3
        wait until leader is infra3 within 60s
        after 2s crash infra3 for 12s
        wait 19s";
    let script = Script::parse(story).unwrap();
    let mut session = script.session(None).unwrap();
    Runner::new(script).run(&mut session);
    session.seek_position(quorum_timeline::Position::START);
    for timeout in [2_000, 3_000, 4_000, 5_000] {
        let what_if = other(
            &session,
            |options| {
                options.raft.election_timeout = timeout;
                options.raft.election_timeout_max = 2 * timeout;
            },
            1,
        );
        let [here, there] = measured(&what_if, Figure::Leaderless);
        assert!(there > here, "{timeout}: {here} {there}");
    }
}

#[test]
fn nobody_can_write_while_the_disks_of_a_majority_stand_still() {
    let (mut session, leader) = elected(WorldOptions::with_members(3));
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
    let what_if = other(&session, |options| options.network.latency_us += 1, 1);
    let [here, _] = measured(&what_if, Figure::Leaderless);
    assert_eq!(here, 50_000);
}

/// The run of Figure 8 of the paper, in which leaders commit only entries of their own term.
fn figure_8() -> Session {
    let scenario = SCENARIOS.iter().find(|it| it.name == "figure-8").unwrap();
    let script = Script::parse(scenario.script).unwrap();
    let mut session = script.session(None).unwrap();
    Runner::new(script).run(&mut session);
    session
}

fn without_own_term(options: &mut WorldOptions) {
    options.raft.rules = options.raft.rules.without(Rule::CommitOwnTerm);
}

#[test]
fn a_broken_promise_is_told_first_and_leads_to_its_moment() {
    let session = figure_8();
    let what_if = other(&session, without_own_term, 1);
    let found = what_if.found();
    let told = found.broken.iter().map(|promise| &promise.sentence[..]);
    assert_eq!(
        told.collect::<Vec<_>>(),
        [
            "Leader Completeness is violated",
            "Match Index Accuracy is violated",
            "State Machine Safety is violated"
        ]
    );
    for promise in &found.broken {
        let [place] = &promise.places[..] else {
            panic!("only the other run breaks it: {promise:?}");
        };
        assert_eq!(place.name, "in the other run:");
        assert_eq!(place.moment.in_run(&session), None);
        let there = what_if.run_at(place.moment).unwrap();
        assert_eq!(place.text, names::seconds(there.now()));
        let checker = there.checker();
        assert!(checker.count(place.moment.broken.property).violated > 0);
        // Just before, the promise still held.
        let mut before = there.clone();
        before.seek_step(there.steps() - 1);
        let count = before.checker().count(place.moment.broken.property);
        assert_eq!(count.violated, 0);
    }
}

#[test]
fn actions_wait_for_a_leader_only_if_there_is_none() {
    // In this run somebody acts as soon as the first leader is elected. The other one elects it at the same time.
    let found = other(&figure_8(), without_own_term, 1).found();
    assert_eq!(found.delayed, None);
    let start = found.rows.iter().find(|row| row.figure == Figure::Founding);
    assert!(!start.unwrap().differs);
}

#[test]
fn a_promise_that_only_this_run_breaks_is_told_too() {
    let mut session = stale();
    let what_if = other(&session, |options| options.raft.rules = Rules::all(), 1);
    let found = what_if.found();
    assert!(!found.broken.is_empty());
    for promise in &found.broken {
        let [place] = &promise.places[..] else {
            panic!("only this run breaks it: {promise:?}");
        };
        assert_eq!(place.name, "in this run:");
        let at = place.moment.in_run(&session).unwrap();
        assert_eq!(place.text, names::seconds(at.time));
    }
    // If somebody has changed the run since, the moment is in the run as it was.
    let moment = found.broken[0].places[0].moment;
    session.seek(quorum_sim::SimTime(1_000_000));
    session.act(Action::Heal).unwrap_err();
    session
        .act(Action::Crash {
            member: quorum_raft::NodeId(1),
        })
        .unwrap();
    assert_eq!(moment.in_run(&session), None);
    let then = what_if.run_at(moment).unwrap();
    assert_eq!(checks::broken(&then)[0], moment.broken);
}

#[test]
fn over_many_seeds_a_promise_is_told_with_the_runs_that_break_it() {
    let session = figure_8();
    let what_if = other(&session, without_own_term, 12);
    let found = what_if.found();
    let seeds = |property| {
        let runs = what_if.measured.iter();
        let runs = runs.filter_map(|(seed, both)| Some((*seed, both.as_ref()?)));
        let breaks = move |both: &[Figures; 2]| both[1].broken().any(|it| it.property == property);
        runs.filter(|(_, both)| breaks(both))
            .map(|(seed, _)| seed)
            .collect::<Vec<u64>>()
    };
    let compared = what_if.measured.values().flatten().count();
    for promise in &found.broken {
        let place = &promise.places[0];
        let seeds = seeds(place.moment.broken.property);
        assert_eq!(place.text, format!("in {} of {compared} runs", seeds.len()));
        let there = what_if.run_at(place.moment).unwrap();
        assert_eq!(there.seed(), session.seed() + seeds[0]);
        assert!(checks::broken(&there).contains(&place.moment.broken));
    }
    // Other threads tell the same.
    let mut shared = other(&session, without_own_term, 1);
    shared.want(12);
    for part in shared.parts(2) {
        WhatIf::work(&part, &mut |told| shared.take(&told)).unwrap();
    }
    assert_eq!(shared.found(), found);
}

#[test]
fn both_ends_of_an_unusual_range_of_election_timeouts_are_told() {
    let session = crash(3);
    let change = |most| {
        let mut options = session.options().clone();
        options.raft.election_timeout += 100;
        options.raft.election_timeout_max = most;
        let what_if = WhatIf::new(&session, &options, session.seed()).unwrap();
        what_if.found().changes.len()
    };
    assert_eq!(change(5_000), 2);
}

#[test]
fn the_same_settings_are_no_comparison_and_impossible_ones_are_refused() {
    let session = crash(3);
    let options = session.options().clone();
    let same = WhatIf::new(&session, &options, session.seed());
    assert_eq!(same.unwrap_err(), tr!("what-if.same"));
    let mut wrong = options.clone();
    wrong.raft.heartbeat_interval = wrong.raft.election_timeout + 1;
    assert!(WhatIf::new(&session, &wrong, 1).is_err());
    let reseeded = WhatIf::new(&session, &options, session.seed() + 1).unwrap();
    assert_eq!(reseeded.found().changes.len(), 1);
}

#[test]
fn the_other_run_can_be_watched_at_the_same_moment() {
    let mut session = crash(3);
    let what_if = other(&session, |options| options.network.latency_us *= 2, 1);
    session.seek(quorum_sim::SimTime(1_500_000));
    let other = what_if.other(&session).unwrap();
    assert_eq!(other.now(), session.now());
    assert_eq!(other.end().time, session.end().time);
    assert_eq!(other.recording().actions.len(), 3);
}

#[test]
fn threads_measure_what_is_measured_here() {
    let session = crash(3);
    let change = |options: &mut WorldOptions| options.raft.pre_vote = !options.raft.pre_vote;
    let alone = other(&session, change, 7);
    let mut shared = other(&session, change, 1);
    shared.want(7);
    for part in shared.parts(3) {
        WhatIf::work(&part, &mut |told| shared.take(&told)).unwrap();
    }
    assert!(!shared.has_more());
    assert_eq!(alone.measured, shared.measured);
}

#[test]
fn a_comparison_can_be_had_again_from_its_code() {
    let session = crash(3);
    let mut what_if = other(&session, |options| options.disk.sync_us *= 9, 1);
    what_if.want(MANY);
    let again = WhatIf::open(&session, &what_if.code()).unwrap();
    assert_eq!(again.settings, what_if.settings);
    assert_eq!(again.wanted, MANY);
    assert!(WhatIf::open(&session, "7,nonsense").is_err());
}

#[test]
fn a_cluster_that_answers_nobody_does_not_look_quick() {
    let (mut session, leader) = elected(WorldOptions::with_members(3));
    ask(&mut session, 0, leader, Request::put("name", "joe"));
    session.advance(100_000);
    let others = session.options().member_ids().filter(|id| *id != leader);
    for member in others.collect::<Vec<_>>() {
        session.act(Action::Crash { member }).unwrap();
    }
    ask(&mut session, 0, leader, Request::put("name", "ann"));
    session.advance(9_000_000);
    let figures = Figures::of(&session, &figures::Tally::default());
    assert_eq!(figures.get(Figure::Unknown), Some(1));
    assert!(
        figures.get(Figure::Slowest) > Some(1_000_000),
        "{figures:?}"
    );
    let most = figures.get(Figure::Most);
    assert_eq!(most, figures.get(Figure::Slowest), "one of two is over 1 %");
}

#[test]
fn members_that_were_started_with_flags_cannot_become_fewer() {
    let mut session = Session::new(WorldOptions::with_members(5), 7).unwrap();
    let plan = Plan::arranged(Arrangement::World, 5);
    plan.set_up(&mut session).unwrap();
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
    let (mut session, leader) = elected(options);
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
    let what_if = other(&session, |options| options.network.latency_us += 1, 1);
    assert_eq!(measured(&what_if, Figure::Unknown), [0, 0]);
    let [failed, _] = measured(&what_if, Figure::Failed);
    assert!(failed > 10, "{failed}");
    // Their clients have waited all the same.
    let [longest, _] = measured(&what_if, Figure::Slowest);
    assert_eq!(longest, session.options().client_timeout_us);
}

#[test]
fn a_write_may_be_carried_out_although_its_client_never_learns_that() {
    let mut options = WorldOptions::with_members(3);
    options.raft.check_quorum = false;
    let (mut session, leader) = elected(options);
    // Its entry comes to all members, and no answer comes back.
    ask(&mut session, 0, leader, Request::put("name", "joe"));
    let links = Links::To(leader);
    session.act(Action::CutLinks { links }).unwrap();
    session.advance(5_000_000);
    let what_if = other(&session, |options| options.network.latency_us += 1, 1);
    assert_eq!(measured(&what_if, Figure::Unknown), [1, 1]);
    let told = "Of the writes with unknown outcome, 1 took effect in this run and 1 in the other.";
    assert_eq!(what_if.found().executed.as_deref(), Some(told));
}

#[test]
fn a_watch_is_no_request_that_waits() {
    let (mut session, leader) = elected(WorldOptions::with_members(3));
    let watch = ClientSubcommand::Watch(vec![WatchRequest::default()]);
    let watch = Action::Run {
        client: ClientId(1),
        program: Box::new(Program::new(vec![default_client_url(leader)], watch)),
        typed: "etcdctl watch name".to_owned(),
    };
    session.act(watch).unwrap();
    ask(&mut session, 0, leader, Request::put("name", "joe"));
    session.advance(9_000_000);
    let run = session.world().programs().next().unwrap().run;
    session.act(Action::Interrupt { run }).unwrap();
    session.advance(1_000_000);
    let what_if = other(&session, |options| options.network.latency_us += 1, 1);
    assert!(measured(&what_if, Figure::Slowest)[0] < 100_000);
    assert_eq!(measured(&what_if, Figure::Unknown), [0, 0]);
}

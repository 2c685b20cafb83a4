//! Members keep their places whatever happens in a run, and requests take as long as predicted.

use super::*;
use quorum_cluster::{Action, ActionError, Outcome, WorldOptions};
use quorum_kv::Request;
use quorum_sim::LinkOptions;
use quorum_timeline::{Saved, Session};

const SECOND: u64 = 1_000_000;

/// Options for members in these places: timers as etcd advises, and clients that wait.
fn options(plan: &Plan) -> WorldOptions {
    let near = LinkOptions {
        latency_us: REGION_RTT_MS * 500,
        ..LinkOptions::default()
    };
    let mut options = WorldOptions {
        network: near,
        client_network: near,
        client_timeout_us: 30 * SECOND,
        request_timeout_us: 40 * SECOND,
        ..WorldOptions::with_members(plan.members.len())
    };
    let (heartbeat, timeout) = advised_timers(&plan.distances(&options).unwrap());
    let raft = &mut options.raft;
    raft.heartbeat_interval = heartbeat.max(raft.heartbeat_interval);
    raft.election_timeout = timeout.max(raft.election_timeout);
    raft.election_timeout_max = 2 * raft.election_timeout;
    options
}

fn begun(plan: &Plan) -> Session {
    let mut session = Session::new(options(plan), 7).unwrap();
    plan.set_up(&mut session).unwrap();
    session
}

/// A cluster in these places that has a leader and nothing to do.
fn at_rest(plan: &Plan) -> Session {
    let mut session = begun(plan);
    session.advance(60 * SECOND);
    assert!(session.world().leader().is_some(), "{plan:?}");
    session
}

/// How long the latest request took.
fn took(session: &mut Session) -> u64 {
    session.advance(3 * SECOND);
    let operations = session.operations();
    let last = operations.get(operations.len() - 1).unwrap();
    let (returned, outcome) = last.returned.as_ref().unwrap();
    assert!(matches!(outcome, Outcome::Answered(_)), "{outcome:?}");
    returned.since(last.called)
}

fn area(session: &Session, region: Region, zone: Option<Zone>) -> Area {
    let mut areas = areas(session.world()).into_iter();
    areas
        .find(|area| (area.region, area.zone) == (region, zone))
        .unwrap()
}

#[test]
fn requests_take_as_long_as_the_table_says() {
    for arrangement in Arrangement::ALL {
        for members in [3, 5] {
            let mut session = at_rest(&Plan::arranged(arrangement, members));
            let costs = costs(session.world()).unwrap();
            assert_eq!(costs.rows.len(), Region::ALL.len());
            for cost in &costs.rows {
                let actions = write_from(&session, cost);
                let Some(Action::Request { client, member, .. }) = actions.last().cloned() else {
                    panic!("it writes");
                };
                for action in actions {
                    session.act(action).unwrap();
                }
                let mut measured = vec![(cost.write, took(&mut session))];
                for (range, local) in [(cost.read, false), (cost.local, true)] {
                    let request = Request::get("from".to_owned(), local);
                    let ask = Action::Request {
                        client,
                        member,
                        request,
                    };
                    session.act(ask).unwrap();
                    measured.push((range, took(&mut session)));
                }
                for (range, us) in measured {
                    let range = range.least_us..=range.most_us;
                    assert!(
                        range.contains(&us),
                        "{members}, {arrangement:?}, {cost:?}: {us}"
                    );
                }
            }
        }
    }
}

#[test]
fn a_client_far_from_all_members_waits_for_the_whole_way() {
    let session = at_rest(&Plan::arranged(Arrangement::World, 3));
    let placed = members(session.world());
    let region_of = |id| placed.iter().find(|(it, _)| *it == id).unwrap().1.region;
    let is_empty = |region| placed.iter().all(|(_, place)| place.region != region);
    let costs = costs(session.world()).unwrap();
    let far: Vec<&Cost> = (costs.rows.iter())
        .filter(|cost| is_empty(cost.region))
        .collect();
    assert!(far.len() >= 2);
    for cost in far {
        let round_trip_us = cost.region.rtt_ms(region_of(cost.through)) * 1000;
        assert_eq!(cost.local, Range::new(round_trip_us, 0), "{cost:?}");
    }
}

#[test]
fn without_an_awake_majority_no_request_has_a_time() {
    let mut session = at_rest(&Plan::arranged(Arrangement::World, 3));
    let leader = session.world().leader().unwrap().id();
    let mut others = (1..=3).map(NodeId).filter(|id| *id != leader);
    for (member, has_times) in [(others.next(), true), (others.next(), false)] {
        let member = member.unwrap();
        session.act(Action::Pause { member }).unwrap();
        assert_eq!(costs(session.world()).is_some(), has_times);
    }
}

#[test]
fn a_write_costs_its_parts_and_a_second_one_comes_from_the_same_client() {
    let mut session = at_rest(&Plan::arranged(Arrangement::World, 3));
    let found = costs(session.world()).unwrap();
    let sydney = found
        .rows
        .iter()
        .find(|cost| cost.region == Region::Sydney)
        .unwrap();
    let parts = sydney
        .legs
        .iter()
        .fold(Range::default(), |sum, (_, leg)| sum + *leg);
    assert_eq!(parts, sydney.write);
    assert_eq!(sydney.through, NodeId(3), "Tokyo is the nearest");
    let first = write_from(&session, sydney);
    assert_eq!(first.len(), 2, "it is put there, and writes");
    for action in first {
        session.act(action).unwrap();
    }
    assert_eq!(measured(&session, sydney), None, "it waits");
    let took = took(&mut session);
    assert_eq!(measured(&session, sydney), Some(took));
    assert_eq!(write_from(&session, sydney).len(), 1);
}

#[test]
fn names_say_where_members_stand() {
    let names = |plan: &Plan| {
        let session = begun(plan);
        let names = session.world().members().map(|member| member.name());
        names.collect::<Vec<_>>()
    };
    let world = Plan::arranged(Arrangement::World, 3);
    assert_eq!(
        names(&world),
        ["infra1-frankfurt", "infra2-washington", "infra3-tokyo"]
    );
    let zones = Plan::arranged(Arrangement::DataCentres, 2);
    assert_eq!(names(&zones), ["infra1-frankfurt-a", "infra2-frankfurt-b"]);
    for name in [
        "infra1",
        "controlplane",
        "my-etcd",
        "infra1-tokyo-d",
        "infra1-tokyo-a-b",
    ] {
        assert_eq!(Place::named(name), None, "{name}");
    }
}

#[test]
fn the_cluster_knows_the_names_with_which_members_were_started() {
    let session = at_rest(&Plan::arranged(Arrangement::World, 3));
    let known = session.world().membership();
    let known: Vec<&str> = known.iter().map(|(_, info)| &info.name[..]).collect();
    let names = ["infra1-frankfurt", "infra2-washington", "infra3-tokyo"];
    assert_eq!(known, names);
}

#[test]
fn a_run_that_is_opened_from_its_link_has_its_places() {
    let mut plan = Plan::arranged(Arrangement::World, 5);
    let pair = (Region::Frankfurt, Region::Tokyo);
    plan.change(PlanChange::RoundTrip(pair, "301.5".to_owned()));
    plan.members[4].zone = Zone::C;
    let session = at_rest(&plan);
    let link = session.save_branch().to_link().unwrap();
    let opened = Saved::from_text(&link).unwrap().replay().unwrap();
    assert_eq!(Plan::of(&opened), Some(plan));
    assert_eq!(members(opened.world()), members(session.world()));
    assert_eq!(costs(opened.world()), costs(session.world()));
    let elsewhere = Session::new(WorldOptions::default(), 1).unwrap();
    assert_eq!(Plan::of(&elsewhere), None);
    assert_eq!(costs(elsewhere.world()), None);
    assert!(areas(elsewhere.world()).is_empty());
}

#[test]
fn a_region_is_cut_off_and_comes_back_while_another_stays_away() {
    let mut session = at_rest(&Plan::arranged(Arrangement::World, 5));
    let (tokyo, washington) = (Region::Tokyo, Region::Washington);
    let is_cut = |session: &Session, region| area(session, region, None).is_cut;
    for region in [tokyo, washington] {
        let before = session.recording().actions.len();
        let cut = area(&session, region, None).cut_off(&session);
        session.act(cut).unwrap();
        assert_eq!(
            session.recording().actions.len(),
            before + 1,
            "one action, one undo"
        );
    }
    assert!(is_cut(&session, tokyo) && is_cut(&session, washington));
    session
        .act(area(&session, tokyo, None).mend(&session))
        .unwrap();
    assert!(!is_cut(&session, tokyo) && is_cut(&session, washington));
    assert!(session.undo());
    assert!(is_cut(&session, tokyo));
    session
        .act(area(&session, washington, None).mend(&session))
        .unwrap();
    session
        .act(area(&session, tokyo, None).mend(&session))
        .unwrap();
    assert!(!is_cut(&session, tokyo) && !is_cut(&session, washington));
    let whole = session.act(Action::Heal);
    assert_eq!(whole, Err(ActionError::NothingToHeal));
}

#[test]
fn a_region_comes_back_whoever_cut_it_off() {
    let [frankfurt, washington, tokyo] = [Region::Frankfurt, Region::Washington, Region::Tokyo];
    let groups = |sizes: &[usize]| {
        let mut ids = (1..=5).map(NodeId);
        let groups = sizes.iter().map(|size| ids.by_ref().take(*size).collect());
        groups.collect::<Vec<Vec<NodeId>>>()
    };
    // As the panel that cuts names them: each member in one group.
    for (sizes, region) in [
        (vec![4, 1], tokyo),
        (vec![2, 3], frankfurt),
        (vec![2, 2, 1], tokyo),
        (vec![2, 2, 1], washington),
        (vec![2, 2, 1], frankfurt),
    ] {
        let mut session = at_rest(&Plan::arranged(Arrangement::World, 5));
        let groups = groups(&sizes);
        session.act(Action::Partition { groups }).unwrap();
        assert!(area(&session, region, None).is_cut);
        let mend = area(&session, region, None).mend(&session);
        session.act(mend).unwrap();
        assert!(!area(&session, region, None).is_cut, "{sizes:?} {region:?}");
    }
}

#[test]
fn links_that_were_cut_by_themselves_stay_cut() {
    let mut session = at_rest(&Plan::arranged(Arrangement::ThreeZones, 5));
    let (from, to) = (NodeId(1), NodeId(2));
    let links = quorum_cluster::Links::List(vec![(Address::Member(from), Address::Member(to))]);
    session.act(Action::CutLinks { links }).unwrap();
    let zone = |session: &Session| area(session, Region::Frankfurt, Some(Zone::C));
    assert_eq!(zone(&session).members, [NodeId(5)]);
    assert!(zone(&session).others_go_on());
    session.act(zone(&session).cut_off(&session)).unwrap();
    assert!(zone(&session).is_cut && !session.world().connected(from, to));
    session.act(zone(&session).mend(&session)).unwrap();
    assert!(!zone(&session).is_cut && !session.world().connected(from, to));
}

#[test]
fn distances_come_back_after_the_links_were_reset() {
    let mut session = at_rest(&Plan::arranged(Arrangement::World, 3));
    let before = costs(session.world());
    assert!(!are_reset(session.world()));
    session.act(Action::ResetNetwork).unwrap();
    assert!(are_reset(session.world()));
    assert_ne!(costs(session.world()), before);
    for action in put_back(&session) {
        session.act(action).unwrap();
    }
    assert_eq!(costs(session.world()), before);
}

#[test]
fn timers_that_are_too_short_for_the_distances_are_warned_of() {
    let world = Plan::arranged(Arrangement::World, 3);
    let etcd = |plan: &Plan| {
        let mut options = options(plan);
        options.raft.heartbeat_interval = 100;
        options.raft.election_timeout = 1_000;
        advice(&options, &plan.distances(&options).unwrap())
    };
    let said = etcd(&world).unwrap();
    assert!(said.contains("237") && said.contains("2370"), "{said}");
    assert_eq!(etcd(&Plan::arranged(Arrangement::Continent, 3)), None);
    let advised = options(&world);
    assert_eq!(advice(&advised, &world.distances(&advised).unwrap()), None);
}

#[test]
fn a_round_trip_that_makes_no_sense_is_refused_with_a_sentence() {
    let pair = (Region::Frankfurt, Region::Tokyo);
    for text in ["", "far", "-3", "999999999"] {
        let mut plan = Plan::arranged(Arrangement::World, 3);
        plan.change(PlanChange::RoundTrip(pair, text.to_owned()));
        let mut session = Session::new(WorldOptions::with_members(3), 1).unwrap();
        let Err(PlanError::RoundTrip(wrong, sentence)) = plan.set_up(&mut session) else {
            panic!("{text} is refused");
        };
        assert!(wrong == pair && !sentence.is_empty());
        assert!(session.recording().actions.is_empty(), "nothing was begun");
    }
}

#[test]
fn regions_are_as_far_apart_in_both_directions_and_farther_than_light_in_fibre() {
    for (number, a) in Region::ALL.into_iter().enumerate() {
        assert_eq!(a as usize, number);
        for b in Region::ALL {
            assert_eq!(a.rtt_ms(b), b.rtt_ms(a));
        }
    }
    // Great circles of 6,200 km, 9,300 km and 18,500 km, there and back at 200 km a millisecond.
    assert!(Region::Frankfurt.rtt_ms(Region::Washington) >= 62);
    assert!(Region::Frankfurt.rtt_ms(Region::Tokyo) >= 93);
    assert!(Region::SaoPaulo.rtt_ms(Region::Tokyo) >= 185);
}

#[test]
fn more_members_stand_in_the_same_places() {
    let mut plan = Plan::arranged(Arrangement::ThreeZones, 3);
    plan.fit(5);
    assert_eq!(plan, Plan::arranged(Arrangement::ThreeZones, 5));
    plan.members[0].region = Region::Tokyo;
    plan.fit(6);
    assert_eq!(plan.members[5].region, Region::Tokyo, "in turn");
    assert_eq!(plan.arrangement(), None);
    assert_eq!(plan.pairs(), [(Region::Frankfurt, Region::Tokyo)]);
}

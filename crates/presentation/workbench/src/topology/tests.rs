//! Tests of member placement, failure domains and latency estimates.

use super::*;
use quorum_cluster::{Action, ActionError, Outcome, WorldOptions};
use quorum_kv::Request;
use quorum_sim::LinkOptions;
use quorum_timeline::{Saved, Session};

const SECOND_US: u64 = 1_000_000;

/// Returns options with the timers that etcd recommends for `plan`, and long client and request timeouts.
fn advised_options(plan: &Placement) -> WorldOptions {
    let near = LinkOptions {
        latency_us: INTRA_REGION_RTT_MS * 500,
        ..LinkOptions::default()
    };
    let mut options = WorldOptions {
        network: near,
        client_network: near,
        client_timeout_us: 30 * SECOND_US,
        request_timeout_us: 40 * SECOND_US,
        ..WorldOptions::with_members(plan.members.len())
    };
    let (heartbeat, timeout) = advised_timers(&plan.quorum_and_max_latency(&options).unwrap());
    let raft = &mut options.raft;
    raft.heartbeat_interval = heartbeat.max(raft.heartbeat_interval);
    raft.election_timeout = timeout.max(raft.election_timeout);
    raft.election_timeout_max = 2 * raft.election_timeout;
    options
}

fn new_session(plan: &Placement) -> Session {
    let mut session = Session::new(advised_options(plan), 7).unwrap();
    plan.apply_to_session(&mut session).unwrap();
    session
}

/// Returns an idle cluster with the given placement that has elected a leader.
fn idle_cluster(plan: &Placement) -> Session {
    let mut session = new_session(plan);
    session.advance(60 * SECOND_US);
    assert!(session.world().leader().is_some(), "{plan:?}");
    session
}

fn three_continents(members: usize) -> Placement {
    Placement::from_arrangement(Arrangement::World, members)
}

/// Lets the latest request complete, and returns its latency.
fn last_request_latency_us(session: &mut Session) -> u64 {
    session.advance(3 * SECOND_US);
    let operations = session.operations();
    let last = operations.get(operations.len() - 1).unwrap();
    let (returned, outcome) = last.returned.as_ref().unwrap();
    assert!(matches!(outcome, Outcome::Answered(_)), "{outcome:?}");
    returned.since(last.called)
}

fn find_domain(session: &Session, region: Region, zone: Option<Zone>) -> FailureDomain {
    let mut domains = failure_domains(session.world()).into_iter();
    let found = domains.find(|domain| (domain.region, domain.zone) == (region, zone));
    found.unwrap()
}

#[test]
fn measured_latencies_match_estimates() {
    for arrangement in Arrangement::ALL {
        for members in [3, 5] {
            let mut session = idle_cluster(&Placement::from_arrangement(arrangement, members));
            let costs = estimate_latencies(session.world()).unwrap();
            assert_eq!(costs.rows.len(), Region::ALL.len());
            for cost in &costs.rows {
                let actions = write_from_region_actions(&session, cost);
                let Some(Action::Request { client, member, .. }) = actions.last().cloned() else {
                    panic!("the last action is not a request");
                };
                for action in actions {
                    session.act(action).unwrap();
                }
                let mut measured = vec![(cost.write, last_request_latency_us(&mut session))];
                for (range, local) in [(cost.read, false), (cost.local, true)] {
                    let request = Request::get("from".to_owned(), local);
                    let read = Action::Request {
                        client,
                        member,
                        request,
                    };
                    session.act(read).unwrap();
                    measured.push((range, last_request_latency_us(&mut session)));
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
fn remote_client_waits_a_full_round_trip() {
    let session = idle_cluster(&three_continents(3));
    let located = member_locations(session.world());
    let region_of = |id| located.iter().find(|(of, _)| *of == id).unwrap().1.region;
    let mut far = estimate_latencies(session.world()).unwrap().rows;
    far.retain(|row| located.iter().all(|(_, at)| at.region != row.region));
    assert!(far.len() >= 2);
    for row in far {
        let round_trip_us = row.region.rtt_ms(region_of(row.through)) * 1000;
        assert_eq!(
            row.local,
            LatencyRange::with_jitter(round_trip_us, 0),
            "{row:?}"
        );
    }
}

#[test]
fn no_latency_estimate_without_quorum() {
    let mut session = idle_cluster(&three_continents(3));
    let leader = session.world().leader().unwrap().id();
    let mut others = (1..=3).map(NodeId).filter(|id| *id != leader);
    for (member, has_times) in [(others.next(), true), (others.next(), false)] {
        let member = member.unwrap();
        session.act(Action::Pause { member }).unwrap();
        assert_eq!(estimate_latencies(session.world()).is_some(), has_times);
    }
}

#[test]
fn write_latency_sums_its_phases_and_client_is_reused() {
    let mut session = idle_cluster(&three_continents(3));
    let rows = estimate_latencies(session.world()).unwrap().rows;
    let sydney = rows.iter().find(|row| row.region == Region::Sydney);
    let sydney = sydney.unwrap();
    let [client, forwarded, commit] = sydney.legs.map(|(_, latency)| latency);
    assert_eq!(client + forwarded + commit, sydney.write);
    assert_eq!(sydney.through, NodeId(3), "Tokyo is the nearest");
    let first = write_from_region_actions(&session, sydney);
    assert_eq!(first.len(), 2, "a link delay, then the write");
    for action in first {
        session.act(action).unwrap();
    }
    assert_eq!(last_write_latency_us(&session, sydney), None, "pending");
    let took = last_request_latency_us(&mut session);
    assert_eq!(last_write_latency_us(&session, sydney), Some(took));
    assert_eq!(write_from_region_actions(&session, sydney).len(), 1);
}

#[test]
fn member_names_encode_locations() {
    let names = |plan: &Placement| {
        let session = new_session(plan);
        let names = session.world().members().map(|member| member.name());
        names.collect::<Vec<_>>()
    };
    let expected = ["infra1-frankfurt", "infra2-washington", "infra3-tokyo"];
    assert_eq!(names(&three_continents(3)), expected);
    let zones = Placement::from_arrangement(Arrangement::DataCentres, 2);
    assert_eq!(names(&zones), ["infra1-frankfurt-a", "infra2-frankfurt-b"]);
    for name in [
        "infra1",
        "controlplane",
        "my-etcd",
        "infra1-tokyo-d",
        "infra1-tokyo-a-b",
    ] {
        assert_eq!(Location::from_member_name(name), None, "{name}");
    }
}

#[test]
fn the_cluster_knows_the_names_with_which_members_were_started() {
    let session = idle_cluster(&three_continents(3));
    let known = session.world().membership();
    let known: Vec<&str> = known.iter().map(|(_, info)| &info.name[..]).collect();
    let names = ["infra1-frankfurt", "infra2-washington", "infra3-tokyo"];
    assert_eq!(known, names);
}

#[test]
fn placement_survives_link_round_trip() {
    let mut plan = three_continents(5);
    let pair = (Region::Frankfurt, Region::Tokyo);
    plan.change(PlacementChange::RoundTrip(pair, "301.5".to_owned()));
    plan.members[4].zone = Zone::C;
    let session = idle_cluster(&plan);
    let link = session.save_branch().to_link().unwrap();
    let opened = Saved::from_text(&link).unwrap().replay().unwrap();
    assert_eq!(Placement::from_session(&opened), Some(plan));
    let (replayed, original) = (opened.world(), session.world());
    assert_eq!(member_locations(replayed), member_locations(original));
    assert_eq!(estimate_latencies(replayed), estimate_latencies(original));
    let elsewhere = Session::new(WorldOptions::default(), 1).unwrap();
    assert_eq!(Placement::from_session(&elsewhere), None);
    assert_eq!(estimate_latencies(elsewhere.world()), None);
    assert!(failure_domains(elsewhere.world()).is_empty());
}

#[test]
fn reconnecting_one_region_keeps_another_isolated() {
    let mut session = idle_cluster(&three_continents(5));
    let (tokyo, washington) = (Region::Tokyo, Region::Washington);
    let is_cut = |session: &Session, region| find_domain(session, region, None).is_cut;
    let reconnect = |session: &mut Session, region| {
        let action = find_domain(session, region, None).reconnect_action(session);
        session.act(action).unwrap();
    };
    for region in [tokyo, washington] {
        let before = session.recording().actions.len();
        let cut = find_domain(&session, region, None).isolate_action(&session);
        session.act(cut).unwrap();
        let after = session.recording().actions.len();
        assert_eq!(after, before + 1, "one action, one undo");
    }
    assert!(is_cut(&session, tokyo) && is_cut(&session, washington));
    reconnect(&mut session, tokyo);
    assert!(!is_cut(&session, tokyo) && is_cut(&session, washington));
    assert!(session.undo());
    assert!(is_cut(&session, tokyo));
    reconnect(&mut session, washington);
    reconnect(&mut session, tokyo);
    assert!(!is_cut(&session, tokyo) && !is_cut(&session, washington));
    let healed = session.act(Action::Heal);
    assert_eq!(healed, Err(ActionError::NothingToHeal));
}

#[test]
fn region_reconnects_after_any_partition() {
    let [frankfurt, washington, tokyo] = [Region::Frankfurt, Region::Washington, Region::Tokyo];
    let groups = |sizes: &[usize]| {
        let mut ids = (1..=5).map(NodeId);
        let groups = sizes.iter().map(|size| ids.by_ref().take(*size).collect());
        groups.collect::<Vec<Vec<NodeId>>>()
    };
    // Like the partition panel, list every member in exactly one group.
    for (sizes, region) in [
        (vec![4, 1], tokyo),
        (vec![2, 3], frankfurt),
        (vec![2, 2, 1], tokyo),
        (vec![2, 2, 1], washington),
        (vec![2, 2, 1], frankfurt),
    ] {
        let mut session = idle_cluster(&three_continents(5));
        let groups = groups(&sizes);
        session.act(Action::Partition { groups }).unwrap();
        let domain = find_domain(&session, region, None);
        assert!(domain.is_cut);
        session.act(domain.reconnect_action(&session)).unwrap();
        let domain = find_domain(&session, region, None);
        assert!(!domain.is_cut, "{sizes:?} {region:?}");
    }
}

#[test]
fn individually_cut_links_stay_cut() {
    let mut session = idle_cluster(&Placement::from_arrangement(Arrangement::ThreeZones, 5));
    let (from, to) = (NodeId(1), NodeId(2));
    let links = quorum_cluster::Links::List(vec![(Address::Member(from), Address::Member(to))]);
    session.act(Action::CutLinks { links }).unwrap();
    let zone = |session: &Session| find_domain(session, Region::Frankfurt, Some(Zone::C));
    assert_eq!(zone(&session).members, [NodeId(5)]);
    assert!(zone(&session).has_quorum_outside());
    let isolate = zone(&session).isolate_action(&session);
    session.act(isolate).unwrap();
    assert!(zone(&session).is_cut && !session.world().connected(from, to));
    let reconnect = zone(&session).reconnect_action(&session);
    session.act(reconnect).unwrap();
    assert!(!zone(&session).is_cut && !session.world().connected(from, to));
}

#[test]
fn delays_are_restored_after_network_reset() {
    let mut session = idle_cluster(&three_continents(3));
    let before = estimate_latencies(session.world());
    assert!(!are_region_delays_reset(session.world()));
    session.act(Action::ResetNetwork).unwrap();
    assert!(are_region_delays_reset(session.world()));
    assert_ne!(estimate_latencies(session.world()), before);
    for action in restore_delay_actions(&session) {
        session.act(action).unwrap();
    }
    assert_eq!(estimate_latencies(session.world()), before);
}

#[test]
fn warns_when_timers_are_too_short_for_rtt() {
    let world = three_continents(3);
    let etcd = |plan: &Placement| {
        let mut options = advised_options(plan);
        options.raft.heartbeat_interval = 100;
        options.raft.election_timeout = 1_000;
        timer_warning(&options, &plan.quorum_and_max_latency(&options).unwrap())
    };
    let warning = etcd(&world).unwrap();
    assert!(
        warning.contains("237") && warning.contains("2370"),
        "{warning}"
    );
    let continent = Placement::from_arrangement(Arrangement::Continent, 3);
    assert_eq!(etcd(&continent), None);
    let advised = advised_options(&world);
    let distances = world.quorum_and_max_latency(&advised).unwrap();
    assert_eq!(timer_warning(&advised, &distances), None);
}

#[test]
fn invalid_rtt_is_rejected_with_a_message() {
    let pair = (Region::Frankfurt, Region::Tokyo);
    for text in ["", "far", "-3", "999999999"] {
        let mut plan = three_continents(3);
        plan.change(PlacementChange::RoundTrip(pair, text.to_owned()));
        let mut session = Session::new(WorldOptions::with_members(3), 1).unwrap();
        let Err(PlacementError::RoundTrip(invalid, message)) = plan.apply_to_session(&mut session)
        else {
            panic!("{text} should be rejected");
        };
        assert!(invalid == pair && !message.is_empty());
        assert!(session.recording().actions.is_empty(), "no partial setup");
    }
}

#[test]
fn rtts_are_symmetric_and_physically_possible() {
    for (number, a) in Region::ALL.into_iter().enumerate() {
        assert_eq!(a as usize, number);
        for b in Region::ALL {
            assert_eq!(a.rtt_ms(b), b.rtt_ms(a));
        }
    }
    // Round trips over great circles of 6,200 km, 9,300 km and 18,500 km, at 200 km per millisecond.
    assert!(Region::Frankfurt.rtt_ms(Region::Washington) >= 62);
    assert!(Region::Frankfurt.rtt_ms(Region::Tokyo) >= 93);
    assert!(Region::SaoPaulo.rtt_ms(Region::Tokyo) >= 185);
}

#[test]
fn resize_reuses_existing_locations() {
    let mut plan = Placement::from_arrangement(Arrangement::ThreeZones, 3);
    plan.resize(5);
    let expected = Placement::from_arrangement(Arrangement::ThreeZones, 5);
    assert_eq!(plan, expected);
    plan.members[0].region = Region::Tokyo;
    plan.resize(6);
    assert_eq!(plan.members[5].region, Region::Tokyo, "locations cycle");
    assert_eq!(plan.matching_arrangement(), None);
    assert_eq!(plan.region_pairs(), [(Region::Frankfurt, Region::Tokyo)]);
}

//! Every command does what its name says, is refused with a reason, or is not offered.

use super::*;
use quorum_cluster::{ActionError, ClientId, WorldOptions};

fn world(members: usize) -> World {
    World::new(WorldOptions::with_members(members), 7).unwrap()
}

const ONE: Target = Target::Member(NodeId(1));

fn offered(world: &World, target: Target) -> Vec<Command> {
    let views = commands(world, target, Way::Both);
    views.into_iter().map(|view| view.command).collect()
}

fn refused(world: &World, target: Target, command: Command) -> Option<String> {
    let views = commands(world, target, Way::Both);
    let view = views.into_iter().find(|view| view.command == command);
    view.expect("it is offered").refused
}

fn act(world: &mut World, target: Target, command: Command) {
    world
        .act(action(world, target, Way::Both, command, &[]))
        .unwrap_or_else(|error| panic!("{command:?}: {error}"));
}

#[test]
fn of_opposites_only_the_one_that_makes_sense_is_offered() {
    let opposites = [
        (Command::Crash, Command::Restart),
        (Command::Pause, Command::Resume),
        (Command::Isolate, Command::Rejoin),
        (Command::Stall, Command::ResumeDisk),
    ];
    for (one, other) in opposites {
        let mut world = world(3);
        for (offer, hide) in [(one, other), (other, one)] {
            let list = offered(&world, ONE);
            assert!(list.contains(&offer) && !list.contains(&hide), "{offer:?}");
            act(&mut world, ONE, offer);
        }
    }
}

#[test]
fn everything_that_is_offered_and_not_refused_is_possible() {
    let mut world = world(3);
    world.advance_to(quorum_sim::SimTime(400_000));
    let link = Target::Link(Address::Member(NodeId(1)), Address::Member(NodeId(2)));
    let wire = Target::Link(Address::Client(ClientId(0)), Address::Member(NodeId(2)));
    let flight = world
        .messages_in_flight()
        .next()
        .map(|(id, _)| Target::Message(id));
    let targets = [
        Some(ONE),
        Some(link),
        Some(wire),
        Some(Target::Network),
        flight,
    ];
    for target in targets.into_iter().flatten() {
        for view in commands(&world, target, Way::Both) {
            if view.refused.is_none() {
                act(&mut world.clone(), target, view.command);
            }
        }
    }
}

#[test]
fn what_is_impossible_says_why() {
    let mut world = world(3);
    let link = Target::Link(Address::Member(NodeId(1)), Address::Member(NodeId(2)));
    assert_eq!(
        refused(&world, link, Command::Mend),
        Some(ActionError::NotCut.to_string())
    );
    assert_eq!(refused(&world, link, Command::Cut), None);
    assert_eq!(
        refused(&world, Target::Network, Command::Heal),
        Some(ActionError::NothingToHeal.to_string())
    );
    act(&mut world, ONE, Command::Pause);
    assert_eq!(
        refused(&world, ONE, Command::TimeOut),
        Some(ActionError::IsPaused(NodeId(1)).to_string())
    );
}

#[test]
fn a_leader_has_no_timer_to_run_out_and_a_lone_member_nobody_to_leave() {
    let mut world = world(1);
    world.advance_to(quorum_sim::SimTime(1_000_000));
    let list = offered(&world, ONE);
    assert!(!list.contains(&Command::TimeOut) && !list.contains(&Command::Isolate));
}

#[test]
fn one_way_means_one_way() {
    let mut world = world(3);
    let (a, b) = (Address::Member(NodeId(1)), Address::Member(NodeId(2)));
    for (way, there, back) in [(Way::There, false, true), (Way::Back, false, false)] {
        let cut = action(&world, Target::Link(a, b), way, Command::Cut, &[]);
        world.act(cut).unwrap();
        assert_eq!(world.connected(NodeId(1), NodeId(2)), there);
        assert_eq!(world.connected(NodeId(2), NodeId(1)), back);
    }
}

#[test]
fn settings_go_back_to_what_they_were_at_the_start() {
    let link = Target::Link(Address::Member(NodeId(1)), Address::Member(NodeId(2)));
    let settings = [
        (ONE, Command::Slow),
        (ONE, Command::SlowDisk),
        (ONE, Command::ClockRate),
        (link, Command::Delay),
        (link, Command::Loss),
        (link, Command::Duplication),
        (Target::Network, Command::Delay),
    ];
    for (target, command) in settings {
        let mut world = world(3);
        assert_eq!(
            usual(&world, target, Way::Both, command),
            None,
            "{command:?}"
        );
        act(&mut world, target, command);
        let back = usual(&world, target, Way::Both, command).expect("something has changed");
        let undo = action(&world, target, Way::Both, command, &back);
        world.act(undo).unwrap();
        assert_eq!(
            usual(&world, target, Way::Both, command),
            None,
            "{command:?}"
        );
    }
}

#[test]
fn a_link_is_slow_at_one_press_and_as_usual_at_the_next() {
    let mut world = world(3);
    let link = Target::Link(Address::Member(NodeId(1)), Address::Member(NodeId(2)));
    let latency = |world: &World| {
        let ends = (Address::Member(NodeId(1)), Address::Member(NodeId(2)));
        let mut links = world.links();
        let (_, link) = links.find(|(ends_of, _)| *ends_of == ends).unwrap();
        link.settings().options.latency_us
    };
    let before = latency(&world);
    for (command, gone) in [
        (Command::SlowLink, Command::UsualSpeed),
        (Command::UsualSpeed, Command::SlowLink),
    ] {
        let list = offered(&world, link);
        assert!(list.contains(&command) && !list.contains(&gone));
        act(&mut world, link, command);
        let is_slow = latency(&world) > 10 * before;
        assert_eq!(is_slow, command == Command::SlowLink);
    }
    assert_eq!(latency(&world), before);
}

#[test]
fn numbers_are_read_exactly() {
    let knob = Parameter::Latency.knob();
    for (text, value) in [
        ("100", Ok(100_000)),
        (" 0.5 ", Ok(500)),
        ("12,25", Ok(12_250)),
        (".001", Ok(1)),
        ("60000", Ok(60_000_000)),
        ("60000.001", Err(KnobError::OutOfRange)),
        ("-1", Err(KnobError::OutOfRange)),
        ("", Err(KnobError::NoNumber)),
        (".", Err(KnobError::NoNumber)),
        ("ten", Err(KnobError::NoNumber)),
        ("0.0001", Err(KnobError::NoNumber)),
        ("99999999999999999999", Err(KnobError::OutOfRange)),
    ] {
        assert_eq!(parse_knob(text, &knob), value, "{text}");
    }
    let rate = Parameter::ClockRate.knob();
    assert_eq!(parse_knob("−10", &rate), Ok(-100_000));
    let whole = Parameter::RecordsBack.knob();
    assert_eq!(parse_knob("1.0", &whole), Ok(1));
    assert_eq!(parse_knob("1.5", &whole), Err(KnobError::NoNumber));
}

#[test]
fn numbers_are_written_as_they_are_read() {
    for parameter in Parameter::ALL {
        let knob = parameter.knob();
        for value in [knob.usual, knob.least, knob.most, 1.max(knob.least)] {
            assert_eq!(parse_knob(&knob.unit.write(value), &knob), Ok(value));
        }
    }
    assert_eq!(Unit::Millis.write(12_250), "12.25");
    assert_eq!(Unit::Millis.write(-5), "-0.005");
}

#[test]
fn a_client_starts_and_stops_a_load() {
    let mut world = world(3);
    let target = Target::Client(ClientId(2));
    assert_eq!(offered(&world, target), [Command::StartLoad]);
    act(&mut world, target, Command::StartLoad);
    world.advance_to(quorum_sim::SimTime(2_000_000));
    let load = world.workload_of(ClientId(2)).expect("it works");
    assert_eq!(
        (load.per_second, load.keys, load.reads, load.swaps),
        (20, 10, 50, 10)
    );
    assert_eq!((load.stale, load.leased), (0, 0));
    let typed = [(Parameter::StaleReads, 25), (Parameter::LeasedPuts, 75)];
    let asked = action(&world, target, Way::Both, Command::StartLoad, &typed);
    world.act(asked).unwrap();
    let load = world.workload_of(ClientId(2)).expect("it works");
    assert_eq!((load.per_second, load.stale, load.leased), (20, 25, 75));
    act(&mut world, target, Command::StopLoad);
    assert_eq!(world.workload_of(ClientId(2)), None);
}

#[test]
fn the_leadership_goes_to_the_member_that_shall_have_it() {
    let mut world = world(3);
    assert!(
        !offered(&world, ONE).contains(&Command::Transfer),
        "from whom?"
    );
    world.advance_to(quorum_sim::SimTime(1_000_000));
    let leader = world.leader().unwrap().id();
    let other = NodeId(leader.0 % 3 + 1);
    assert!(!offered(&world, Target::Member(leader)).contains(&Command::Transfer));
    act(&mut world, Target::Member(other), Command::Transfer);
    world.advance_to(quorum_sim::SimTime(2_000_000));
    assert_eq!(world.leader().unwrap().id(), other);
}

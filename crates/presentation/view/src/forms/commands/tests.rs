//! Tests of command availability, command effects and number parsing.

use super::*;
use quorum_cluster::{ActionError, ClientId, WorldOptions};

fn new_world(members: usize) -> World {
    World::new(WorldOptions::with_members(members), 7).unwrap()
}

const MEMBER_1: CommandTarget = CommandTarget::Member(NodeId(1));
const LINK: CommandTarget =
    CommandTarget::Link(Address::Member(NodeId(1)), Address::Member(NodeId(2)));

fn available(world: &World, target: CommandTarget) -> Vec<Command> {
    let views = command_views(world, target, Direction::Both);
    views.into_iter().map(|view| view.command).collect()
}

fn refusal(world: &World, target: CommandTarget, command: Command) -> Option<String> {
    let views = command_views(world, target, Direction::Both);
    let view = views.into_iter().find(|view| view.command == command);
    view.expect("the command should be offered").disabled_reason
}

fn execute(world: &mut World, target: CommandTarget, command: Command) {
    world
        .act(build_action(world, target, Direction::Both, command, &[]))
        .unwrap_or_else(|error| panic!("{command:?}: {error}"));
}

#[test]
fn only_one_of_two_opposite_commands_is_offered() {
    let opposites = [
        (Command::Crash, Command::Restart),
        (Command::Pause, Command::Resume),
        (Command::Isolate, Command::Rejoin),
        (Command::StallDisk, Command::ResumeDisk),
    ];
    for (first, second) in opposites {
        let mut world = new_world(3);
        for (offer, hide) in [(first, second), (second, first)] {
            let list = available(&world, MEMBER_1);
            assert!(list.contains(&offer) && !list.contains(&hide), "{offer:?}");
            execute(&mut world, MEMBER_1, offer);
        }
    }
}

#[test]
fn every_enabled_command_succeeds() {
    let mut world = new_world(3);
    world.advance_to(quorum_sim::SimTime(400_000));
    let client_link = CommandTarget::Link(Address::Client(ClientId(0)), Address::Member(NodeId(2)));
    let flight = world.messages_in_flight().next();
    let message = flight.map(|(id, _)| CommandTarget::Message(id));
    let targets = [MEMBER_1, LINK, client_link, CommandTarget::Network];
    for target in targets.into_iter().chain(message) {
        for view in command_views(&world, target, Direction::Both) {
            if view.disabled_reason.is_none() {
                execute(&mut world.clone(), target, view.command);
            }
        }
    }
}

#[test]
fn disabled_command_has_a_reason() {
    let mut world = new_world(3);
    let reason = refusal(&world, LINK, Command::RestoreLink);
    assert_eq!(reason, Some(ActionError::NotCut.to_string()));
    assert_eq!(refusal(&world, LINK, Command::Cut), None);
    let reason = refusal(&world, CommandTarget::Network, Command::Heal);
    assert_eq!(reason, Some(ActionError::NothingToHeal.to_string()));
    execute(&mut world, MEMBER_1, Command::Pause);
    let reason = refusal(&world, MEMBER_1, Command::TimeOut);
    assert_eq!(reason, Some(ActionError::IsPaused(NodeId(1)).to_string()));
}

#[test]
fn single_member_leader_cannot_time_out_or_be_isolated() {
    let mut world = new_world(1);
    world.advance_to(quorum_sim::SimTime(1_000_000));
    let list = available(&world, MEMBER_1);
    assert!(!list.contains(&Command::TimeOut) && !list.contains(&Command::Isolate));
}

#[test]
fn one_way_cut_blocks_only_that_direction() {
    let mut world = new_world(3);
    for (direction, forward, back) in [
        (Direction::Forward, false, true),
        (Direction::Reverse, false, false),
    ] {
        let cut = build_action(&world, LINK, direction, Command::Cut, &[]);
        world.act(cut).unwrap();
        assert_eq!(world.connected(NodeId(1), NodeId(2)), forward);
        assert_eq!(world.connected(NodeId(2), NodeId(1)), back);
    }
}

#[test]
fn reset_values_restore_initial_settings() {
    let settings = [
        (MEMBER_1, Command::SlowProcess),
        (MEMBER_1, Command::SlowDisk),
        (MEMBER_1, Command::ClockRate),
        (LINK, Command::Delay),
        (LINK, Command::Loss),
        (LINK, Command::Duplication),
        (CommandTarget::Network, Command::Delay),
    ];
    for (target, command) in settings {
        let mut world = new_world(3);
        let reset = |world: &World| values_to_reset_target(world, target, Direction::Both, command);
        assert_eq!(reset(&world), None, "{command:?}");
        execute(&mut world, target, command);
        let initial = reset(&world).expect("a setting should have changed");
        let undo = build_action(&world, target, Direction::Both, command, &initial);
        world.act(undo).unwrap();
        assert_eq!(reset(&world), None, "{command:?}");
    }
}

#[test]
fn slow_link_command_toggles_latency() {
    let mut world = new_world(3);
    let latency = |world: &World| {
        let ends = (Address::Member(NodeId(1)), Address::Member(NodeId(2)));
        let mut links = world.links();
        let (_, link) = links.find(|(ends_of, _)| *ends_of == ends).unwrap();
        link.settings().options.latency_us
    };
    let before = latency(&world);
    for (command, gone) in [
        (Command::SlowLink, Command::ResetLatency),
        (Command::ResetLatency, Command::SlowLink),
    ] {
        let list = available(&world, LINK);
        assert!(list.contains(&command) && !list.contains(&gone));
        execute(&mut world, LINK, command);
        let is_slow = latency(&world) > 10 * before;
        assert_eq!(is_slow, command == Command::SlowLink);
    }
    assert_eq!(latency(&world), before);
}

#[test]
fn numbers_parse_without_rounding() {
    let spec = Parameter::Latency.spec();
    for (text, value) in [
        ("100", Ok(100_000)),
        (" 0.5 ", Ok(500)),
        ("12,25", Ok(12_250)),
        (".001", Ok(1)),
        ("60000", Ok(60_000_000)),
        ("60000.001", Err(NumberError::OutOfRange)),
        ("-1", Err(NumberError::OutOfRange)),
        ("", Err(NumberError::NotANumber)),
        (".", Err(NumberError::NotANumber)),
        ("ten", Err(NumberError::NotANumber)),
        ("0.0001", Err(NumberError::NotANumber)),
        ("99999999999999999999", Err(NumberError::OutOfRange)),
    ] {
        assert_eq!(parse_number(text, &spec), value, "{text}");
    }
    let rate = Parameter::ClockRate.spec();
    assert_eq!(parse_number("−10", &rate), Ok(-100_000));
    let count = Parameter::RecordOffset.spec();
    assert_eq!(parse_number("1.0", &count), Ok(1));
    assert_eq!(parse_number("1.5", &count), Err(NumberError::NotANumber));
}

#[test]
fn formatted_numbers_round_trip() {
    for parameter in Parameter::ALL {
        let spec = parameter.spec();
        for value in [spec.default, spec.min, spec.max, 1.max(spec.min)] {
            assert_eq!(parse_number(&spec.unit.format(value), &spec), Ok(value));
        }
    }
    assert_eq!(Unit::Millis.format(12_250), "12.25");
    assert_eq!(Unit::Millis.format(-5), "-0.005");
}

#[test]
fn client_starts_and_stops_a_workload() {
    let mut world = new_world(3);
    let target = CommandTarget::Client(ClientId(2));
    assert_eq!(available(&world, target), [Command::StartLoad]);
    execute(&mut world, target, Command::StartLoad);
    world.advance_to(quorum_sim::SimTime(2_000_000));
    let load = world.workload_of(ClientId(2)).unwrap();
    assert_eq!((load.per_second, load.keys), (20, 10));
    assert_eq!((load.reads, load.swaps), (50, 10));
    assert_eq!((load.stale, load.leased), (0, 0));
    let typed = [(Parameter::StaleReads, 25), (Parameter::LeasedPuts, 75)];
    let start = build_action(&world, target, Direction::Both, Command::StartLoad, &typed);
    world.act(start).unwrap();
    let load = world.workload_of(ClientId(2)).unwrap();
    assert_eq!((load.per_second, load.stale, load.leased), (20, 25, 75));
    execute(&mut world, target, Command::StopLoad);
    assert_eq!(world.workload_of(ClientId(2)), None);
}

#[test]
fn transfer_makes_the_selected_member_leader() {
    let mut world = new_world(3);
    let list = available(&world, MEMBER_1);
    assert!(
        !list.contains(&Command::TransferLeadership),
        "there is no leader yet"
    );
    world.advance_to(quorum_sim::SimTime(1_000_000));
    let leader = world.leader().unwrap().id();
    let other = NodeId(leader.0 % 3 + 1);
    assert!(
        !available(&world, CommandTarget::Member(leader)).contains(&Command::TransferLeadership)
    );
    execute(
        &mut world,
        CommandTarget::Member(other),
        Command::TransferLeadership,
    );
    world.advance_to(quorum_sim::SimTime(2_000_000));
    assert_eq!(world.leader().unwrap().id(), other);
}

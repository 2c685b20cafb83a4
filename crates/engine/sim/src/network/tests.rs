use super::super::link::PPM;
use super::super::rng_stream;
use super::*;

const LAN: LinkOptions = LinkOptions {
    latency_us: 100,
    jitter_us: 50,
    loss_ppm: 0,
    duplicate_ppm: 0,
};

fn network() -> Network<u8, char> {
    let mut network = Network::default();
    network.add_link(1, 2, LAN, rng_stream(7, "link", [1, 2]));
    network.add_link(1, 3, LAN, rng_stream(7, "link", [1, 3]));
    network
}

fn send(network: &mut Network<u8, char>, at: u64, payload: char) -> FlightId {
    let sent = network.send(SimTime(at), 1, 2, payload);
    sent.expect("the link exists").flight
}

fn change_link(network: &mut Network<u8, char>, change: LinkChange) {
    network.change_link((1, 2), change, None);
}

fn deliver(network: &mut Network<u8, char>, id: FlightId) -> LinkVerdict {
    let verdict = network
        .handle_arrival(SimTime(500), id)
        .expect("the message is in flight");
    let taken = verdict == LinkVerdict::Held || network.take(id).is_some();
    assert!(taken, "a message stays in the network until taken");
    verdict
}

#[test]
fn delay_is_within_latency_plus_jitter() {
    let mut network = network();
    for _ in 0..1000 {
        let at = network.send(SimTime(10), 1, 2, 'x').unwrap().arrives;
        assert!((110..=160).contains(&at.0), "{at:?}");
    }
    change_link(
        &mut network,
        LinkChange::Delay {
            latency_us: 5,
            jitter_us: 0,
        },
    );
    assert_eq!(
        network.send(SimTime(10), 1, 2, 'x').unwrap().arrives,
        SimTime(15)
    );
}

#[test]
fn links_have_independent_randomness() {
    let (mut quiet, mut busy) = (network(), network());
    change_link(&mut busy, LinkChange::Duplication(500_000));
    for _ in 0..5 {
        send(&mut busy, 0, 'x');
    }
    let times = |network: &mut Network<u8, char>| {
        (0..20)
            .map(|_| network.send(SimTime(0), 1, 3, 'y').unwrap().arrives)
            .collect::<Vec<_>>()
    };
    assert_eq!(times(&mut quiet), times(&mut busy));
}

#[test]
fn reachability_is_checked_at_delivery() {
    let mut network = network();
    let before = send(&mut network, 0, 'a');
    change_link(&mut network, LinkChange::Cut(true));
    let during = send(&mut network, 0, 'b');
    assert_eq!(
        deliver(&mut network, before),
        LinkVerdict::Cut,
        "cut while the message was in flight"
    );
    change_link(&mut network, LinkChange::Cut(false));
    assert_eq!(
        deliver(&mut network, during),
        LinkVerdict::Open,
        "healed before the message arrived"
    );
    assert!(
        network.handle_arrival(SimTime(500), during).is_none(),
        "a message arrives only once"
    );
}

#[test]
fn send_without_link_returns_none() {
    assert!(network().send(SimTime(0), 2, 1, 'x').is_none());
}

#[test]
fn loss_and_duplication_match_configured_rates() {
    for (ppm, expected) in [(0, 0..=0), (250_000, 2_300..=2_700), (PPM, 10_000..=10_000)] {
        let mut network = network();
        change_link(&mut network, LinkChange::Loss(ppm));
        change_link(&mut network, LinkChange::Duplication(ppm));
        let (mut lost, mut copied) = (0, 0);
        for _ in 0..10_000 {
            let sent = network.send(SimTime(0), 1, 2, 'x').unwrap();
            copied += u32::from(sent.copy.is_some());
            lost += u32::from(deliver(&mut network, sent.flight) == LinkVerdict::Lost);
        }
        assert!(expected.contains(&lost), "{ppm}: {lost} lost");
        assert!(expected.contains(&copied), "{ppm}: {copied} duplicated");
    }
}

#[test]
fn duplicate_is_independent_of_original() {
    let mut network = network();
    change_link(&mut network, LinkChange::Duplication(PPM));
    let sent = network.send(SimTime(0), 1, 2, 'x').unwrap();
    let (copy, arrives) = sent.copy.unwrap();
    assert_ne!(copy, sent.flight);
    assert_ne!(arrives, sent.arrives, "the duplicate has its own delay");
    network.take(sent.flight).unwrap();
    assert_eq!(network.flight(copy).unwrap().payload, 'x');
    let (third, _) = network.duplicate(SimTime(500), copy).unwrap();
    assert!((600..=650).contains(&network.flight(third).unwrap().arrives.0));
    assert!(network.duplicate(SimTime(500), sent.flight).is_none());
    network.hold(SimTime(510), copy);
    let (fourth, _) = network.duplicate(SimTime(520), copy).unwrap();
    assert_eq!(
        network.flight(fourth).unwrap().held,
        None,
        "the duplicate is not held"
    );
}

#[test]
fn held_link_releases_messages_in_arrival_order() {
    let mut network = network();
    change_link(&mut network, LinkChange::Held(true));
    let mut flights: Vec<(SimTime, FlightId)> = (0..20)
        .map(|_| network.send(SimTime(0), 1, 2, 'x').unwrap())
        .map(|sent| (sent.arrives, sent.flight))
        .collect();
    flights.sort();
    for (at, id) in &flights {
        assert!(matches!(
            network.handle_arrival(*at, *id),
            Some(LinkVerdict::Held)
        ));
        assert!(network.flight(*id).unwrap().is_held_by(HeldBy::Link));
    }
    assert_eq!(
        network.release_from_unheld_links(SimTime(900)),
        [],
        "the link is still held"
    );
    change_link(&mut network, LinkChange::Held(false));
    let released = network.release_from_unheld_links(SimTime(900));
    let order: Vec<FlightId> = flights.iter().map(|(_, id)| *id).collect();
    assert_eq!(released, order);
    assert_eq!(network.flight(order[0]).unwrap().arrives, SimTime(900));
    change_link(&mut network, LinkChange::Cut(true));
    assert_eq!(
        deliver(&mut network, order[0]),
        LinkVerdict::Cut,
        "a released message is still subject to the cut"
    );
}

#[test]
fn released_message_keeps_remaining_delay() {
    let mut network = network();
    let early = network.send(SimTime(0), 1, 2, 'x').unwrap();
    network.hold(SimTime(30), early.flight);
    assert_eq!(
        network.release_from_unheld_links(SimTime(31)),
        [],
        "not held by its link"
    );
    let later = early.arrives.after(500);
    assert_eq!(network.release(SimTime(530), early.flight), Some(later));
    let flight = network.flight(early.flight).unwrap();
    assert_eq!((flight.sent, flight.departs), (SimTime(0), SimTime(500)));
    assert_eq!(
        network.release(SimTime(530), early.flight),
        None,
        "already released"
    );
    assert_eq!(deliver(&mut network, early.flight), LinkVerdict::Open);
}

#[test]
fn message_held_after_arrival_arrives_on_release() {
    let mut network = network();
    change_link(&mut network, LinkChange::Held(true));
    let id = send(&mut network, 0, 'x');
    assert_eq!(deliver(&mut network, id), LinkVerdict::Held);
    network.hold(SimTime(600), id);
    assert_eq!(network.release(SimTime(700), id), Some(SimTime(700)));
    assert_eq!(
        deliver(&mut network, id),
        LinkVerdict::Held,
        "held by its link"
    );
}

#[test]
fn held_message_does_not_grow_in_flight_queue() {
    let mut network = network();
    let held = send(&mut network, 0, 'h');
    network.hold(SimTime(1), held);
    for _ in 0..1000 {
        let id = send(&mut network, 0, 'x');
        assert_eq!(deliver(&mut network, id), LinkVerdict::Open);
    }
    assert!(network.in_flight.is_empty());
    assert_eq!(network.flights().count(), 1);
    assert_eq!(network.take(held).unwrap().payload, 'h');
}

#[test]
fn removing_fault_restores_all_its_links() {
    let mut network = network();
    let fault = FaultId(1);
    network.change_link((1, 2), LinkChange::Cut(true), Some(fault));
    network.change_link((1, 3), LinkChange::Loss(PPM), Some(fault));
    network.change_link((1, 3), LinkChange::Cut(true), None);
    assert!(network.contains(fault));
    assert!(network.remove_fault(fault));
    assert!(!network.contains(fault) && !network.remove_fault(fault));
    assert!(network.link(1, 2).unwrap().has_default_settings());
    let other = network.link(1, 3).unwrap().settings();
    assert_eq!((other.cut, other.options.loss_ppm), (true, 0));
}

#[test]
fn link_lookup_finds_only_added_links() {
    let mut network = Network::<u64, ()>::default();
    let addresses = [
        0,
        1,
        2,
        3,
        64,
        1 << 20,
        u64::MAX >> 1,
        1 << 63,
        1 << 63 | 255,
        u64::MAX,
    ];
    let has_link = |from: u64, to: u64| from != to && !(from ^ to).is_multiple_of(3);
    for (from, to) in addresses
        .iter()
        .flat_map(|from| addresses.map(|to| (*from, to)))
    {
        assert!(network.link(from, to).is_none());
        if has_link(from, to) {
            let options = LinkOptions {
                latency_us: from ^ to.rotate_left(9),
                ..LinkOptions::default()
            };
            network.add_link(from, to, options, rng_stream(1, "link", [from, to]));
        }
    }
    for (from, to) in addresses
        .iter()
        .flat_map(|from| addresses.map(|to| (*from, to)))
    {
        let found = network
            .link(from, to)
            .map(|link| link.default_options().latency_us);
        assert_eq!(found, has_link(from, to).then(|| from ^ to.rotate_left(9)));
    }
}

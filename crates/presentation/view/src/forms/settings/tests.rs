//! Tests of the settings form's fields, presets and warnings.

use super::*;
use quorum_timeline::Session;
use quorum_words::tr;

/// Returns whether `options` trigger the warning `key`, by searching for the longest literal part of its template.
fn has_warning(options: &WorldOptions, key: Key) -> bool {
    let pieces = tr(key).split(['{', '}']);
    let longest = pieces.max_by_key(|piece| piece.len()).unwrap_or_default();
    assert!(longest.len() > 12, "{longest}");
    warnings(options).iter().any(|text| text.contains(longest))
}

fn warnings(options: &WorldOptions) -> Vec<String> {
    option_warnings(options, &OneWayLatencies::uniform(options))
}

fn options_with(change: impl FnOnce(&mut WorldOptions)) -> WorldOptions {
    let mut options = WorldOptions::default();
    change(&mut options);
    options
}

#[test]
fn every_preset_is_valid_and_gives_no_warning() {
    for preset in Preset::ALL {
        let options = preset.options();
        options.validate().unwrap();
        assert_eq!(warnings(&options), Vec::<String>::new(), "{preset:?}");
    }
}

#[test]
fn every_preset_elects_a_stable_leader() {
    for preset in Preset::ALL {
        let mut session = Session::new(preset.options(), 1).unwrap();
        session.advance(30_000_000);
        let leader = session.world().leader().expect("no leader was elected");
        let term = leader.server().unwrap().node().term();
        session.advance(30_000_000);
        let after = session.world().leader().expect("the leader was lost");
        assert_eq!(after.server().unwrap().node().term(), term, "{preset:?}");
    }
}

#[test]
fn field_values_round_trip_through_text() {
    for preset in Preset::ALL {
        let options = preset.options();
        assert_eq!(Preset::from_options(&options), Some(preset));
        let mut read = options_with(|other| other.raft.pre_vote = false);
        assert_eq!(Preset::from_options(&read), None);
        for field in Field::ALL {
            field.set(&mut read, &field.format_value(&options)).unwrap();
        }
        assert_eq!(read, options);
    }
}

#[test]
fn each_field_changes_one_option_and_is_in_a_section() {
    let base = WorldOptions::default();
    for field in Field::ALL {
        let text = match (field.input(), field.format_value(&base).as_str()) {
            (FieldInput::Switch(_), "on") => "off",
            (FieldInput::Switch(_), _) => "on",
            _ => "77",
        };
        let options = options_with(|options| field.set(options, text).unwrap());
        let fields = Field::ALL.iter();
        let changed =
            fields.filter(|other| other.format_value(&options) != other.format_value(&base));
        assert!(changed.eq([field]), "{field:?}");
    }
    let sections = Section::ALL.iter().flat_map(|section| section.fields());
    assert!(sections.eq(Field::ALL));
}

#[test]
fn invalid_numbers_are_rejected_with_a_message() {
    for (field, text) in [
        (Field::Latency, "-1"),
        (Field::Latency, "soon"),
        (Field::Loss, "101"),
        (Field::Heartbeat, "0"),
        (Field::Heartbeat, "1.5"),
        (Field::InflightBytes, "0"),
    ] {
        let mut options = WorldOptions::default();
        let refused = field.set(&mut options, text).unwrap_err();
        assert!(refused.contains(text), "{refused}");
    }
    let unlimited = options_with(|options| Field::InflightBytes.set(options, "").unwrap());
    assert_eq!(unlimited.raft.max_inflight_bytes, u64::MAX);
}

#[test]
fn warns_when_latency_exceeds_election_timeout() {
    let slow = |us| options_with(|options| options.network.latency_us = us);
    assert!(has_warning(&slow(147_000), key!("warn.outlive")));
    assert!(!has_warning(&slow(60_000), key!("warn.outlive")));
    assert!(has_warning(&slow(140_000), key!("warn.slow-votes")));
    assert!(has_warning(&slow(150_000), key!("warn.no-election")));
    let single = options_with(|options| {
        options.members = 1;
        options.network.latency_us = 150_000;
    });
    assert!(!has_warning(&single, key!("warn.no-election")));
}

#[test]
fn no_leader_is_elected_when_warning_says_so() {
    let options = options_with(|options| {
        options.network.latency_us = 160_000;
        options.network.jitter_us = 0;
    });
    assert!(has_warning(&options, key!("warn.no-election")));
    let mut session = Session::new(options, 1).unwrap();
    session.advance(60_000_000);
    assert!(session.world().leader().is_none());
}

#[test]
fn warns_of_late_or_lost_heartbeats_and_narrow_timeouts() {
    let jitter = options_with(|options| {
        options.network.latency_us = 1_000;
        options.network.jitter_us = 110_000;
    });
    assert!(has_warning(&jitter, key!("warn.late-heartbeat")));
    let disk = |us| options_with(|options| options.disk.sync_us = us);
    assert!(has_warning(&disk(100_000), key!("warn.late-heartbeat")));
    assert!(!has_warning(&disk(80_000), key!("warn.late-heartbeat")));
    let narrow = options_with(|options| options.raft.election_timeout_max = 160);
    assert!(has_warning(&narrow, key!("warn.narrow")));
    let loss = |ppm| options_with(|options| options.network.loss_ppm = ppm);
    assert!(has_warning(&loss(200_000), key!("warn.loss")));
    let rare_loss = loss(50_000); // Rarely drops three heartbeats in a row.
    assert!(!has_warning(&rare_loss, key!("warn.loss")));
    let few = |ticks| options_with(|options| options.raft.heartbeat_interval = ticks);
    assert!(has_warning(&few(51), key!("warn.few-heartbeats")));
    assert!(!has_warning(&few(50), key!("warn.few-heartbeats")));
    let long = options_with(|options| {
        options.raft.election_timeout = 60_000;
        options.raft.election_timeout_max = 90_000;
    });
    assert!(has_warning(&long, key!("warn.etcd-most")));
}

#[test]
fn warns_of_short_client_timeout_and_risky_options() {
    let hasty = options_with(|options| options.client_timeout_us = 20_000);
    assert!(has_warning(&hasty, key!("warn.client-timeout")));
    let no_pre_vote = options_with(|options| options.raft.pre_vote = false);
    assert!(has_warning(&no_pre_vote, key!("warn.pre-vote")));
    let no_check_quorum = options_with(|options| options.raft.check_quorum = false);
    assert!(has_warning(&no_check_quorum, key!("warn.check-quorum")));
    let lease = options_with(|options| options.raft.read_mode = ReadMode::LeaseBased);
    assert!(has_warning(&lease, key!("warn.lease")));
    for (members, even, many) in [(1, false, false), (4, true, false), (9, false, true)] {
        let options = options_with(|options| options.members = members);
        let expected = usize::from(even) + usize::from(many);
        assert_eq!(warnings(&options).len(), expected);
    }
}

#[test]
fn warning_names_the_disabled_rule() {
    let rules = WorldOptions::default().raft.rules;
    let options = options_with(|options| options.raft.rules = rules.without(Rule::CommitOwnTerm));
    assert_eq!(disabled_rule_names(&options), ["commit-own-term"]);
    let all = warnings(&options);
    assert!(all[0].contains("commit-own-term"), "{all:?}");
    assert!(disabled_rule_names(&WorldOptions::default()).is_empty());
}

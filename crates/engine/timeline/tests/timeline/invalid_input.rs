//! Rejection of corrupt or malicious recordings.

use super::session_with_faults;
use crate::support::sessions::session;
use base64ct::{Base64UrlUnpadded, Encoding};
use quorum_base::varint;
use quorum_cluster::{Action, WorldOptionsError};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{
    MAX_ACTIONS, MAX_BRANCHES, MAX_STEPS, MAX_TEXT, OpenError, Position, RecordedAction, Replay,
    ReplayError, Replayer, Saved,
};
use xxhash_rust::xxh3::xxh3_64;

/// Encodes `body` as base64url text, with `kind` as the version byte and a valid checksum.
pub(crate) fn encode_body(kind: u8, body: &[u8]) -> String {
    let mut bytes = vec![kind];
    bytes.extend(body);
    let checksum = xxh3_64(&bytes).to_le_bytes();
    bytes.extend(&checksum[..4]);
    Base64UrlUnpadded::encode_string(&bytes)
}

/// Decodes base64url text and returns its decompressed body.
pub(crate) fn decode_body(code: &str) -> Vec<u8> {
    let bytes = Base64UrlUnpadded::decode_vec(code).unwrap();
    let body = &bytes[1..bytes.len() - 4];
    match bytes[0] % 2 {
        0 => body.to_vec(),
        _ => miniz_oxide::inflate::decompress_to_vec(body).unwrap(),
    }
}

#[test]
fn link_with_one_wrong_character_is_rejected() {
    let code = session_with_faults(1).save().to_base64url();
    for position in 0..code.len() {
        for character in ["A", "b", "_", "7"] {
            let mut wrong = code.clone();
            wrong.replace_range(position..=position, character);
            if wrong != code {
                assert!(
                    Saved::from_text(&wrong).is_err(),
                    "{character} at {position}"
                );
            }
        }
    }
}

#[test]
fn truncated_link_is_rejected() {
    let code = session_with_faults(1).save().to_base64url();
    for length in 1..code.len() {
        let rejected = Saved::from_text(&code[..length]);
        assert_eq!(rejected, Err(OpenError::Damaged), "{length} characters");
    }
}

#[test]
fn empty_foreign_or_oversized_text_is_rejected() {
    for text in ["", "  \n", "#", "#r="] {
        let rejected = Saved::from_text(text).unwrap_err();
        assert!(matches!(rejected, OpenError::Empty | OpenError::Damaged));
    }
    for text in [
        "hello world",
        "https://example.org/",
        "{}",
        "{\"format\":3}",
        "ä",
    ] {
        assert_eq!(Saved::from_text(text), Err(OpenError::Foreign), "{text}");
    }
    let long = "A".repeat(MAX_TEXT + 1);
    assert_eq!(Saved::from_text(&long), Err(OpenError::TooLong));
}

#[test]
fn newer_format_version_is_reported() {
    let body = decode_body(&session_with_faults(1).save().to_base64url());
    assert!(Saved::from_text(&encode_body(2, &body)).is_ok());
    assert_eq!(
        Saved::from_text(&encode_body(4, &body)),
        Err(OpenError::Newer(2))
    );
    assert_eq!(
        Saved::from_text(&encode_body(255, &[])),
        Err(OpenError::Newer(127))
    );
}

#[test]
fn unknown_field_is_rejected() {
    let mut body = decode_body(&session_with_faults(1).save().to_base64url());
    // Adds a field to the first message: number 15, value 1.
    body[0] += 2;
    let end = usize::from(body[0]) + 1 - 2;
    body.splice(end..end, [15 << 3, 1]);
    assert_eq!(
        Saved::from_text(&encode_body(2, &body)),
        Err(OpenError::Unknown)
    );
}

#[test]
fn oversized_body_is_rejected() {
    let stored = vec![0; 5 << 20];
    assert_eq!(
        Saved::from_text(&encode_body(2, &stored)),
        Err(OpenError::TooLong)
    );
}

/// A short text can decompress to a huge body, so decompression stops at the size limit.
#[test]
fn decompression_bomb_is_rejected() {
    for (length, expected) in [
        (4 << 20, OpenError::Damaged),
        ((4 << 20) + 1, OpenError::TooLong),
        (100 << 20, OpenError::TooLong),
    ] {
        // Bytes of 255 encode a length prefix that exceeds the remaining input.
        let compressed = miniz_oxide::deflate::compress_to_vec(&vec![255; length], 1);
        let text = encode_body(3, &compressed);
        assert_eq!(Saved::from_text(&text), Err(expected), "{length} bytes");
    }
}

/// Deeply nested actions would overflow the stack.
#[test]
fn deeply_nested_actions_are_rejected() {
    let framed = |mut body: Vec<u8>| {
        let mut all = Vec::new();
        varint::write(body.len() as u64, &mut all);
        all.append(&mut body);
        all
    };
    let nested = |depth| {
        // `Heal` inside `During` (1 µs) inside `During` …
        let heal = vec![9 << 3 | 2, 0];
        let placed = (0..depth).fold(heal, |inner, _| {
            let during = framed([vec![1 << 3, 1], inner].concat());
            [vec![11 << 3 | 2], during].concat()
        });
        // No options, and one branch with one action.
        let before = vec![2, 2 << 3 | 2, 0, 2, 5 << 3, 1];
        encode_body(2, &[before, framed(placed)].concat())
    };
    assert!(Saved::from_text(&nested(3)).is_ok());
    for depth in [100, 5_000] {
        let rejected = Saved::from_text(&nested(depth));
        assert_eq!(rejected, Err(OpenError::Damaged), "{depth} deep");
    }
}

/// An overlong varint may have a meaning in a later version, so it must not be accepted.
#[test]
fn overlong_varint_is_rejected() {
    let short = [2, 2 << 3 | 2, 0, 0];
    assert!(Saved::from_text(&encode_body(2, &short)).is_ok());
    let long = [2, 2 << 3 | 2, 0, 0x80, 0];
    assert_eq!(
        Saved::from_text(&encode_body(2, &long)),
        Err(OpenError::Unknown)
    );
}

#[test]
fn huge_branch_or_action_count_is_rejected() {
    // No options, and 2^63 more branches.
    let head = [11, 3 << 3, 255, 255, 255, 255, 255, 255, 255, 255, 255, 1];
    let rejected = Saved::from_text(&encode_body(2, &head));
    assert!(matches!(
        rejected,
        Err(OpenError::Value(_) | OpenError::Damaged)
    ));
    // One branch with 2^35 actions.
    let head = [2, 2 << 3 | 2, 0, 7, 5 << 3, 255, 255, 255, 255, 255, 1];
    let rejected = Saved::from_text(&encode_body(2, &head));
    assert!(matches!(rejected, Err(OpenError::Value(_))), "{rejected:?}");
}

/// Applies `change` to a valid saved session and returns the resulting replay error.
fn replay_error_after(change: impl Fn(&mut Saved)) -> ReplayError {
    let mut saved = session_with_faults(1).save();
    change(&mut saved);
    // Encoding and decoding must not panic, even for an invalid session.
    for text in [saved.to_file(), saved.to_base64url()] {
        if let Err(error) = Saved::from_text(&text) {
            assert!(!error.to_string().is_empty());
        }
    }
    Replayer::new(saved.clone()).map_or_else(|error| error, |_| saved.replay().unwrap_err())
}

#[test]
fn invalid_options_are_rejected() {
    for members in [0, 26, 1_000_000_000] {
        let error = replay_error_after(|saved| saved.options.members = members);
        let members = WorldOptionsError::Members(members);
        assert_eq!(error, ReplayError::Options(members));
    }
    let error = replay_error_after(|saved| saved.options.network.latency_us = u64::MAX);
    assert!(matches!(error, ReplayError::Options(_)));
    let error = replay_error_after(|saved| saved.options.raft.heartbeat_interval = 0);
    assert!(matches!(error, ReplayError::Options(_)));
}

#[test]
fn actions_at_invalid_positions_are_rejected() {
    type Mutation = fn(&mut Vec<RecordedAction>);
    let changes: [Mutation; 8] = [
        |actions| actions[0].step = 0,
        |actions| actions[0].step += 1,
        |actions| actions[0].step -= 1,
        |actions| actions[1].step = actions[0].step,
        |actions| actions[1].step = u64::MAX,
        |actions| actions[1].time = SimTime(actions[0].time.0 - 1),
        |actions| actions[0].time = SimTime(0),
        |actions| actions.swap(1, 2),
    ];
    for (number, change) in changes.into_iter().enumerate() {
        let error = replay_error_after(|saved| change(&mut saved.branches[0].actions));
        assert!(
            matches!(error, ReplayError::Place { .. }),
            "{number}: {error}"
        );
    }
}

#[test]
fn invalid_actions_are_rejected() {
    let error = replay_error_after(|saved| {
        saved.branches[0].actions[1].action = Action::Restart { member: NodeId(1) };
    });
    assert!(matches!(error, ReplayError::Action { .. }));
    assert!(
        error.to_string().contains("infra1 is already running"),
        "{error}"
    );
}

#[test]
fn invalid_end_fork_or_playhead_is_rejected() {
    let far = Position {
        step: 1_000,
        time: SimTime(1),
    };
    let error = replay_error_after(|saved| saved.branches[0].end = far);
    assert!(matches!(error, ReplayError::Place { .. }), "{error}");
    let error = replay_error_after(|saved| saved.playhead.step += 1);
    assert!(matches!(error, ReplayError::Place { .. }), "{error}");
    let error = replay_error_after(|saved| saved.branches[0].fork = far);
    assert!(matches!(error, ReplayError::Place { .. }), "{error}");
    let error = replay_error_after(|saved| {
        let mut branch = saved.branches[0].clone();
        (branch.name, branch.parent) = ("two".to_owned(), Some(0));
        branch.actions.clear();
        // The first branch has this step, but at another time.
        branch.fork = Position {
            step: 10,
            time: SimTime(1),
        };
        saved.branches.push(branch);
    });
    let position = ReplayError::Place {
        step: 10,
        time: SimTime(1),
    };
    assert_eq!(error, position);
    let error = replay_error_after(|saved| saved.current = 1);
    assert_eq!(error, ReplayError::Branches(1));
}

#[test]
fn session_over_limits_is_rejected_before_replay() {
    let error = replay_error_after(|saved| saved.branches[0].end.step = MAX_STEPS + 1);
    assert_eq!(error, ReplayError::TooManySteps(MAX_STEPS + 1));
    let error = replay_error_after(|saved| saved.branches[0].end.time = SimTime(u64::MAX));
    assert_eq!(error, ReplayError::TooLate(SimTime(u64::MAX)));
    let error = replay_error_after(|saved| {
        let one = saved.branches[0].actions[0].clone();
        saved.branches[0].actions = vec![one; MAX_ACTIONS + 1];
    });
    assert_eq!(error, ReplayError::TooManyActions(MAX_ACTIONS + 1));
    let error = replay_error_after(|saved| {
        saved.branches = vec![saved.branches[0].clone(); MAX_BRANCHES + 1];
    });
    assert_eq!(error, ReplayError::Branches(MAX_BRANCHES + 1));
}

#[test]
fn invalid_branch_parent_or_name_is_rejected() {
    let add_second_branch = |saved: &mut Saved| {
        let mut branch = saved.branches[0].clone();
        branch.name = "two".to_owned();
        saved.branches.push(branch);
    };
    for parent in [None, Some(1), Some(2)] {
        let error = replay_error_after(|saved| {
            add_second_branch(saved);
            saved.branches[1].parent = parent;
        });
        assert_eq!(error, ReplayError::Parent(1));
    }
    let error = replay_error_after(|saved| saved.branches[0].parent = Some(0));
    assert_eq!(error, ReplayError::Parent(0));
    for name in ["main", "", &"x".repeat(1_000)] {
        let error = replay_error_after(|saved| {
            add_second_branch(saved);
            saved.branches[1].parent = Some(0);
            saved.branches[1].name = name.to_owned();
        });
        assert!(matches!(error, ReplayError::Name(_)), "{name}: {error}");
    }
}

#[test]
fn replay_advances_incrementally() {
    let mut session = session(5, 3);
    session.advance(3_000_000);
    session.seek(SimTime(1_000_000));
    session.act(Action::Crash { member: NodeId(1) }).unwrap();
    session.advance(3_000_000);
    let saved = session.save();
    let mut replay = Replay::Running(Box::new(Replayer::new(saved).unwrap()));
    let (mut slices, mut done) = (0, 0);
    let opened = loop {
        match replay {
            Replay::Running(replayer) => {
                let progress = replayer.progress();
                assert!(progress.done >= done && progress.done - done <= 100);
                assert!(progress.done < progress.total);
                done = progress.done;
                slices += 1;
                replay = replayer.advance(100).unwrap();
            }
            Replay::Done(opened) => break opened,
        }
    };
    assert!(slices > 10, "{slices}");
    assert_eq!(opened.save(), session.save());
    assert_eq!(opened.trace_hash(), session.trace_hash());
}

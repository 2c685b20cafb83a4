//! Fuzzing with random mutations of valid links and files. Opening the result must return a session or an error
//! promptly, and never panic.

use super::invalid_input::{decode_body, encode_body};
use super::links::golden_links;
use proptest::prelude::*;
use proptest::sample::Index;
use quorum_timeline::{Replay, Replayer, Saved};

#[derive(Clone, Debug)]
enum Mutation {
    SetByte(Index, u8),
    FlipBit(Index, u8),
    Remove(Index, u8),
    Insert(Index, Vec<u8>),
    /// Inserts a copy of a byte range at another offset.
    Copy(Index, Index, u8),
}

fn random_mutation() -> impl Strategy<Value = Mutation> {
    let index = any::<Index>;
    let bytes = prop::collection::vec(any::<u8>(), 1..12);
    let huge = prop::sample::select(vec![
        b"18446744073709551615".to_vec(),
        b"1e999".to_vec(),
        b"[[[[[[[[".to_vec(),
        vec![0xff; 10],
        vec![0xff, 0xff, 0xff, 0xff, 0x0f],
    ]);
    prop_oneof![
        (index(), any::<u8>()).prop_map(|(at, byte)| Mutation::SetByte(at, byte)),
        (index(), 0..8_u8).prop_map(|(at, bit)| Mutation::FlipBit(at, bit)),
        (index(), 1..20_u8).prop_map(|(at, count)| Mutation::Remove(at, count)),
        (index(), bytes).prop_map(|(at, bytes)| Mutation::Insert(at, bytes)),
        (index(), huge).prop_map(|(at, bytes)| Mutation::Insert(at, bytes)),
        (index(), index(), any::<u8>())
            .prop_map(|(from, to, count)| Mutation::Copy(from, to, count)),
    ]
}

fn apply_mutations(changes: &[Mutation], bytes: &mut Vec<u8>) {
    for change in changes {
        if bytes.is_empty() {
            return;
        }
        let len = bytes.len();
        match change {
            Mutation::SetByte(at, byte) => bytes[at.index(len)] = *byte,
            Mutation::FlipBit(at, bit) => bytes[at.index(len)] ^= 1 << bit,
            Mutation::Remove(at, count) => {
                let at = at.index(len);
                bytes.drain(at..(at + usize::from(*count)).min(len));
            }
            Mutation::Insert(at, more) => {
                let at = at.index(len);
                bytes.splice(at..at, more.iter().copied());
            }
            Mutation::Copy(from, to, count) => {
                let (from, to) = (from.index(len), to.index(len));
                let part = bytes[from..(from + usize::from(*count)).min(len)].to_vec();
                bytes.splice(to..to, part);
            }
        }
    }
}

/// Parses `text` as the web app does, and replays the first steps of the session.
fn open_and_replay(text: &str) -> Result<(), TestCaseError> {
    let saved = match Saved::from_text(text) {
        Ok(saved) => saved,
        Err(error) => {
            prop_assert!(!error.to_string().is_empty());
            return Ok(());
        }
    };
    prop_assert_eq!(Saved::from_text(&saved.to_file()), Ok(saved.clone()));
    let mut replay = match Replayer::new(saved) {
        Ok(replayer) => Replay::Running(Box::new(replayer)),
        Err(_) => return Ok(()),
    };
    for _ in 0..20 {
        let Replay::Running(replayer) = replay else {
            return Ok(());
        };
        replay = match replayer.advance(500) {
            Ok(replay) => replay,
            Err(_) => return Ok(()),
        };
    }
    Ok(())
}

/// A valid recording in both of its text forms.
struct CorpusEntry {
    base64url: String,
    file: String,
}

/// Returns each link in `tests/links`, both as base64url text and as a file.
fn corpus() -> Vec<CorpusEntry> {
    let parts = golden_links().into_iter().map(|(_, text)| {
        let (link, _) = text
            .split_once('\n')
            .expect("the link is on the first line");
        let file = Saved::from_text(link)
            .expect("the golden link is valid")
            .to_file();
        CorpusEntry {
            base64url: link["#r=".len()..].to_owned(),
            file,
        }
    });
    parts.collect()
}

fn random_mutations() -> impl Strategy<Value = Vec<Mutation>> {
    prop::collection::vec(random_mutation(), 1..6)
}

/// Returns a proptest configuration with `default` cases, unless `PROPTEST_CASES` is set.
fn config_with_cases(default: u32) -> ProptestConfig {
    let mut config = ProptestConfig::default();
    if std::env::var_os("PROPTEST_CASES").is_none() {
        config.cases = default;
    }
    config.failure_persistence = None;
    config
}

proptest! {
    #![proptest_config(config_with_cases(500))]

    #[test]
    fn mutated_link_text_does_not_panic(which: Index, changes in random_mutations()) {
        let mut text = which.get(&corpus()).base64url.clone().into_bytes();
        apply_mutations(&changes, &mut text);
        open_and_replay(&String::from_utf8_lossy(&text))?;
    }

    /// The checksum is recomputed so that the mutated fields reach the decoder.
    #[test]
    fn mutated_link_fields_do_not_panic(which: Index, changes in random_mutations()) {
        let mut fields = decode_body(&which.get(&corpus()).base64url);
        apply_mutations(&changes, &mut fields);
        open_and_replay(&encode_body(2, &fields))?;
        open_and_replay(&encode_body(3, &fields))?;
    }

    #[test]
    fn mutated_file_does_not_panic(which: Index, changes in random_mutations()) {
        let mut text = which.get(&corpus()).file.clone().into_bytes();
        apply_mutations(&changes, &mut text);
        open_and_replay(&String::from_utf8_lossy(&text))?;
    }

    #[test]
    fn arbitrary_text_does_not_panic(text in ".{0,200}", bytes in prop::collection::vec(any::<u8>(), 0..200)) {
        open_and_replay(&text)?;
        open_and_replay(&encode_body(2, &bytes))?;
        open_and_replay(&encode_body(3, &bytes))?;
    }
}

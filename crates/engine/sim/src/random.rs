//! Independent random number streams derived from one seed.

use rand::{Rng, RngExt};
use rand_pcg::Pcg32;
use xxhash_rust::xxh3::xxh3_64_with_seed;

/// Derives a random number generator for one component from the run's `seed`.
///
/// `kind` and `numbers` identify the component, for example `"link"` and its two addresses. Streams are independent, so
/// consuming an extra number from one stream doesn't affect any other.
pub fn rng_stream(seed: u64, kind: &str, numbers: [u64; 2]) -> Pcg32 {
    let mut name = kind.as_bytes().to_vec();
    for number in numbers {
        name.extend(number.to_le_bytes());
    }
    let state = xxh3_64_with_seed(&name, seed);
    let increment = xxh3_64_with_seed(&name, !seed);
    Pcg32::new(state, increment)
}

/// Samples a duration uniformly from `shortest..=shortest + jitter`.
pub(super) fn jittered_duration(rng: &mut impl Rng, shortest: u64, jitter: u64) -> u64 {
    match jitter {
        0 => shortest,
        _ => shortest.saturating_add(rng.random_range(0..=jitter)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn streams_differ_by_seed_kind_and_numbers() {
        let firsts: BTreeSet<u32> = [
            rng_stream(1, "link", [1, 2]),
            rng_stream(2, "link", [1, 2]),
            rng_stream(1, "disk", [1, 2]),
            rng_stream(1, "link", [2, 1]),
        ]
        .iter_mut()
        .map(|rng| rng.next_u32())
        .collect();
        assert_eq!(firsts.len(), 4);
    }

    #[test]
    fn stream_matches_pinned_values() {
        let mut rng = rng_stream(42, "link", [1, 2]);
        assert_eq!(
            [rng.next_u32(), rng.next_u32()],
            [298_228_092, 4_269_587_722]
        );
    }
}

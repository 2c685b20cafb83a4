//! A compact set of operation indexes.

const BITS_PER_WORD: usize = 64;

/// A set of small integers, optimized for sets that contain nearly every integer up to some point and few beyond it.
///
/// Leading all-ones words are counted instead of stored. Equal sets have equal representations, so the derived `Eq` and
/// `Hash` are correct.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct BitSet {
    leading_full_words: usize,
    words: Vec<u64>,
}

impl BitSet {
    pub(crate) fn is_empty(&self) -> bool {
        self.leading_full_words == 0 && self.words.is_empty()
    }

    pub(crate) fn contains(&self, number: usize) -> bool {
        self.word_at(number / BITS_PER_WORD) >> (number % BITS_PER_WORD) & 1 == 1
    }

    pub(crate) fn insert(&mut self, number: usize) {
        let Some(index) = (number / BITS_PER_WORD).checked_sub(self.leading_full_words) else {
            return;
        };
        if index >= self.words.len() {
            self.words.resize(index + 1, 0);
        }
        self.words[index] |= 1 << (number % BITS_PER_WORD);
        let full = self.words.iter().take_while(|word| **word == !0).count();
        self.words.drain(..full);
        self.leading_full_words += full;
    }

    pub(crate) fn remove(&mut self, number: usize) {
        let word = number / BITS_PER_WORD;
        if word < self.leading_full_words {
            let more = self.leading_full_words - word;
            self.words.splice(0..0, std::iter::repeat_n(!0, more));
            self.leading_full_words = word;
        }
        if let Some(bits) = self.words.get_mut(word - self.leading_full_words) {
            *bits &= !(1 << (number % BITS_PER_WORD));
        }
        while self.words.last() == Some(&0) {
            self.words.pop();
        }
    }

    /// Returns whether `other` contains every element of this set.
    pub(crate) fn is_subset(&self, other: &BitSet) -> bool {
        let end = self.leading_full_words + self.words.len();
        let from = self.leading_full_words.min(other.leading_full_words);
        (from..end).all(|word| self.word_at(word) & !other.word_at(word) == 0)
    }

    /// Returns the union of this set and `other`, with `offset` added to each element of `other`.
    pub(crate) fn union_with_offset(&self, other: &BitSet, offset: usize) -> BitSet {
        let mut joined = self.clone();
        let end = (other.leading_full_words + other.words.len()) * BITS_PER_WORD;
        let numbers = (0..end).filter(|number| other.contains(*number));
        numbers.for_each(|number| joined.insert(number + offset));
        joined
    }

    fn word_at(&self, word: usize) -> u64 {
        match word.checked_sub(self.leading_full_words) {
            Some(index) => self.words.get(index).copied().unwrap_or(0),
            None => !0,
        }
    }

    pub(crate) fn from_indexes(numbers: impl Iterator<Item = usize>) -> BitSet {
        let mut bits = BitSet::default();
        numbers.for_each(|number| bits.insert(number));
        bits
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn random_inserts_and_removes_match_btreeset() {
        let mut bits = BitSet::default();
        let mut model = BTreeSet::new();
        let mut random = 7usize;
        for round in 0..20_000 {
            random = (random * 1103 + 12345) % 65_521;
            // Early rounds mostly insert, and later rounds mostly remove.
            let number = random % 400;
            if (random / 400) % 4 > round / 6_000 {
                bits.insert(number);
                model.insert(number);
            } else {
                bits.remove(number);
                model.remove(&number);
            }
            assert_eq!(bits.contains(number), model.contains(&number));
            if round % 100 == 0 {
                assert_eq!(bits, BitSet::from_indexes(model.iter().copied()));
                assert!((0..400).all(|n| bits.contains(n) == model.contains(&n)));
            }
        }
    }

    #[test]
    fn leading_full_words_are_not_stored() {
        let bits = BitSet::from_indexes(0..BITS_PER_WORD * 3);
        assert_eq!((bits.leading_full_words, bits.words.len()), (3, 0));
        let mut less = bits.clone();
        less.remove(70);
        assert!(less.is_subset(&bits) && !bits.is_subset(&less));
        less.insert(70);
        assert_eq!(less, bits);
    }

    #[test]
    fn is_subset_compares_all_words() {
        let set_of = |numbers: &[usize]| BitSet::from_indexes(numbers.iter().copied());
        assert!(set_of(&[1, 100]).is_subset(&set_of(&[1, 2, 100])));
        assert!(!set_of(&[1, 100]).is_subset(&set_of(&[1, 2])));
        assert!(!set_of(&[1]).is_subset(&set_of(&[2, 100])));
        assert!(BitSet::from_indexes(0..64).is_subset(&BitSet::from_indexes(0..130)));
        assert!(!BitSet::from_indexes(0..130).is_subset(&BitSet::from_indexes(0..64)));
    }
}

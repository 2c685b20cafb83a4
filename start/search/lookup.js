// Looks up one word of a query in the MiniSearch index, which scores it with BM25. Corrects a word that no document has.

import MiniSearch from 'minisearch';

import { FIELD_BOOSTS, indexOptions } from './index-options.js';
import { analyzer } from './terms.js';

/** @import { SearchOptions, SearchResult as Match } from 'minisearch' */

/** The length from which a word may have a typo. In shorter words, one other letter usually makes another word. */
const MIN_FUZZY_LENGTH = 6;
/** The length from which the last word of a query also matches longer words, although it is a word itself. */
const MIN_PREFIX_LENGTH = 3;
/** The longest ending that is cut off an unfinished word, and the shortest stem that may remain. */
const [MAX_ENDING_LENGTH, MIN_STEM_LENGTH] = [6, 5];

/** @typedef {{ matches: Match[], isKnown: boolean }} Lookup Unless the word is known, the matches are those of a correction. */

/**
 * @param {SearchData} data
 * @returns {(word: string, position: { isTyped: boolean, isLast: boolean }) => Lookup} A pasted word is only matched exactly.
 */
export function createLookup({ index: serialized, language }) {
  const index = MiniSearch.loadJS(serialized, indexOptions(language));
  const { term } = analyzer(language);
  /** @type {(terms: string[], options?: SearchOptions) => Match[]} */
  const find = (terms, options) => index.search('', { boost: FIELD_BOOSTS, tokenize: () => terms, combineWith: 'AND', ...options });

  /**
   * Yields the results for each correction of a word, from the most likely one.
   * @param {string} word
   * @param {boolean} isLast
   */
  function* corrections(word, isLast) {
    const stem = term(word);
    // A few letters start so many words that only titles are completed.
    if (isLast) yield find([stem], { prefix: true, ...word.length <= MIN_PREFIX_LENGTH && { fields: ['title'] } });
    if (word.length >= MIN_FUZZY_LENGTH) {
      // An unfinished ending, as in "replicati", is not recognized as one.
      if (isLast) for (const cut of [1, 2]) yield find([word.slice(0, -cut)]);
      yield find([stem], { fuzzy: stem.length > 8 ? 2 : 1 });
      for (let i = 1; i < word.length; i++) yield find([term(word.slice(0, i - 1) + word[i] + word[i - 1] + word.slice(i + 1))]);
    }
    // A longer unfinished ending, as in "availabili".
    const longestCut = isLast ? Math.min(MAX_ENDING_LENGTH, word.length - MIN_STEM_LENGTH) : 0;
    for (let cut = 3; cut <= longestCut; cut++) yield find([term(word.slice(0, -cut))]);
    // Two words without their hyphen or space, as in "prevote".
    for (let i = 2; i < word.length - 1; i++) {
      const halves = [word.slice(0, i), word.slice(i)].map(term);
      if (halves.every(Boolean)) yield find(halves);
    }
  }

  return (word, { isTyped, isLast }) => {
    const exact = find([term(word)]);
    const isKnown = exact.length > 0;
    const mayContinue = isTyped && isLast && word.length >= MIN_PREFIX_LENGTH && word === term(word);
    if (isKnown || !isTyped) return { matches: mayContinue ? find([word], { prefix: true }) : exact, isKnown };
    for (const matches of corrections(word, isLast)) if (matches.length > 0) return { matches, isKnown };
    return { matches: [], isKnown };
  };
}

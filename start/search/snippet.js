// Chooses the text that a search result shows, and marks the words that matched.

import { WORD } from './terms.js';

/** The length above which a sentence is cut, in characters. */
const MAX_LENGTH = 170;
/** The context that a cut sentence keeps before its first match, in characters. */
const LEAD = 50;

/** @typedef {(text: string) => string[]} MatchesIn Returns the terms of a text that the query matched. */

/**
 * Splits a text into the words that matched and the text between them.
 * @param {string} text
 * @param {MatchesIn} matchesIn
 * @returns {SnippetPart[]}
 */
export function markMatches(text, matchesIn) {
  const parts = [];
  let end = 0;
  for (const { 0: word, index } of text.matchAll(WORD)) {
    if (matchesIn(word).length === 0) continue;
    parts.push({ text: text.slice(end, index), isMatch: false }, { text: word, isMatch: true });
    end = index + word.length;
  }
  return [...parts, { text: text.slice(end), isMatch: false }].filter((part) => part.text);
}

/**
 * Counts the different matched terms in a text.
 * @param {string} text
 * @param {MatchesIn} matchesIn
 */
export const countMatches = (text, matchesIn) => new Set(matchesIn(text)).size;

/**
 * Returns the sentence with the most matches, shortened around the first of them. Questions come last, since they state nothing.
 * @param {string} text
 * @param {MatchesIn} matchesIn
 * @returns {string}
 */
export function bestSentence(text, matchesIn) {
  const worth = (/** @type {string} */ sentence) => (sentence.endsWith('?') ? -1 : countMatches(sentence, matchesIn));
  const best = text.split(/(?<=[.?!])\s+|\n/).reduce((first, other) => (worth(other) > worth(first) ? other : first));
  if (best.length <= MAX_LENGTH) return best;
  const [first] = markMatches(best, matchesIn);
  const wanted = Math.min(first.isMatch || first.text === best ? 0 : first.text.length - LEAD, best.length - MAX_LENGTH);
  const rest = wanted > 0 ? `…${best.slice(best.indexOf(' ', wanted) + 1)}` : best;
  return rest.length > MAX_LENGTH ? `${rest.slice(0, rest.lastIndexOf(' ', MAX_LENGTH))}…` : rest;
}

// The part of the search that loads on first use. It doesn't touch the DOM, so the tests run it under Node.

import { createRanker } from './rank.js';
import { bestSentence, countMatches, markMatches } from './snippet.js';
import { analyzer } from './terms.js';

/**
 * Returns the function that searches the index of one language.
 * @param {SearchData} data
 * @returns {Search}
 */
export function createSearch(data) {
  const [rank, { term }] = [createRanker(data), analyzer(data.language)];
  return (query) => rank(query).map(({ document, terms, keyword: phrase }) => {
    const { title, summary, text, keywords = [] } = document;
    const matchOf = (/** @type {string} */ word) => (terms.includes(term(word)) ? term(word) : undefined);
    const count = (/** @type {string} */ some) => countMatches(some, matchOf);
    const keyword = phrase ?? keywords.toSorted((a, b) => count(b) - count(a) || a.length - b.length)[0] ?? '';
    // A definition or a short answer is shown whole, unless only the rest of its page matches.
    const showsSummary = !text || (summary && count(`${title} ${summary} ${keyword}`) > 0);
    const shown = showsSummary ? summary ?? '' : bestSentence(text, matchOf);
    const [visible, explained] = [count(`${title} ${shown}`), count(`${title} ${shown} ${keyword}`)];
    const needsKeyword = explained > visible && (phrase || visible === 0);
    return { document, snippet: markMatches(shown, matchOf), keyword: needsKeyword ? keyword : undefined };
  });
}

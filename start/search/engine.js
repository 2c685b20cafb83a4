// The part of the search that loads on first use. It doesn't touch the DOM, so the tests run it under Node.

import { createRanker } from './rank.js';
import { bestSentence, countMatches, markMatches } from './snippet.js';
import { analyzer } from './terms.js';

/**
 * Returns the query string with which the app opens a document. The app has no page for a glossary term.
 * @param {SearchDocument} document
 * @returns {string | undefined}
 */
function appQueryOf({ kind, name, step, appQuery }) {
  switch (kind) {
    case 'glossary': return undefined;
    case 'tool': return appQuery;
    case 'faq': return `lesson=questions/${name}`;
    case 'figure': return `playground=home&view=${name}`;
    case 'experiment': return `playground=home&experiment=${name}`;
    case 'scenario': return `workbench=scenarios&scenario=${name}`;
    default: return `lesson=${name}${step ? `&step=${step}` : ''}`;
  }
}

/**
 * Returns the function that searches the index of one language.
 * @param {SearchData} data
 * @returns {Search}
 */
export function createSearch(data) {
  const [rank, { terms: termsOf }] = [createRanker(data), analyzer(data.language)];
  return (query) => rank(query).map(({ document, terms, keyword: phrase }) => {
    const { title, summary, text, keywords = [] } = document;
    const matchesIn = (/** @type {string} */ some) => termsOf(some).filter((term) => terms.includes(term));
    const count = (/** @type {string} */ some) => countMatches(some, matchesIn);
    const keyword = phrase ?? keywords.toSorted((a, b) => count(b) - count(a) || a.length - b.length)[0] ?? '';
    // A definition or a short answer is shown whole, unless only the rest of its page matches.
    const showsSummary = !text || (summary && count(`${title} ${summary} ${keyword}`) > 0);
    const shown = showsSummary ? summary ?? '' : bestSentence(text, matchesIn);
    const [visible, explained] = [count(`${title} ${shown}`), count(`${title} ${shown} ${keyword}`)];
    const needsKeyword = explained > visible && (phrase || visible === 0);
    return { document, appQuery: appQueryOf(document), snippet: markMatches(shown, matchesIn), keyword: needsKeyword ? keyword : undefined };
  });
}

// The options of the MiniSearch index. The build and the browser must use the same ones.

import { splitIdentifiers } from './identifiers.js';
import { analyzer } from './terms.js';

/** The indexed fields of a document, and the weight of a match in each. */
export const FIELD_BOOSTS = { title: 3, keywords: 2, summary: 1.5, text: 1, hidden: 1 };

/**
 * Returns the parts of names such as `AppendEntries`, so that "append entries" finds them too.
 * @param {string} text
 */
const camelCaseParts = (text) => splitIdentifiers((text.match(/\w*[a-z][A-Z]\w*/g) ?? []).join(' '));

/** @param {string} language A language tag. */
export function indexOptions(language) {
  const { terms } = analyzer(language);
  return {
    fields: Object.keys(FIELD_BOOSTS),
    tokenize: (/** @type {string} */ text) => terms(`${text} ${camelCaseParts(text)}`),
    processTerm: (/** @type {string} */ term) => term,
  };
}
